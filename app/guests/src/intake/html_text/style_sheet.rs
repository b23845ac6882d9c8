//! The rules in the `style` elements of an HTML mail, and the elements that they apply to.
//!
//! Names, classes, ids and ancestors in a selector are compared. A rule with other conditions, or in `@media`, may or
//! may not apply. Such a rule can hide text, but it changes no colours.

use std::{cmp::Reverse, collections::BTreeSet};

use html5gum::StartTag;

use super::style::{self, StyleDeclaration, StyleEffect};

/// Maximum length of all style sheets of a mail, in bytes.
const MAX_CSS: usize = 1 << 20;

/// Name, `.classes` and `#id` of an element, or those that a selector requires.
#[derive(Debug, Default)]
pub(super) struct ElementKeys(BTreeSet<String>);

impl ElementKeys {
    pub(super) fn new(name: &str, tag: &StartTag<()>) -> Self {
        let classes = style::attribute(tag, "class").unwrap_or_default();
        let classes = classes.split_whitespace().map(|it| format!(".{it}"));
        let id = style::attribute(tag, "id").map(|it| format!("#{it}"));
        Self(classes.chain(id).chain([name.to_owned()]).collect())
    }

    /// Parses a selector without combinators, such as `p.note`, up to its first other condition.
    fn parse(selector: &str) -> Self {
        let known = selector.split(['[', ':']).next().unwrap_or_default();
        let spaced = known.replace('*', "").replace('.', " .").replace('#', " #");
        Self(spaced.split_whitespace().map(str::to_owned).collect())
    }

    fn matches(&self, element: &Self, steps: &mut usize) -> bool {
        *steps += 1 + self.0.len();
        self.0.iter().all(|it| element.0.contains(it))
    }
}

/// A selector.
#[derive(Debug)]
struct StyleSelector {
    element: ElementKeys,
    /// Elements around it, from the outermost one on.
    ancestors: Vec<ElementKeys>,
    /// Whether the selector has no conditions besides these.
    is_certain: bool,
}

impl StyleSelector {
    /// Parses a selector; `None` if it styles no text of the mail, or if too little of it is understood.
    fn parse(selector: &str) -> Option<Self> {
        if ["::", ":before", ":after", ":hover", ":empty"].iter().any(|it| selector.contains(it)) {
            return None;
        }
        let is_certain = !selector.contains(['[', ':', '+', '~']);
        let after_siblings = selector.rsplit(['+', '~']).next()?;
        let parts = after_siblings.split(|it: char| it.is_whitespace() || it == '>');
        let mut ancestors: Vec<ElementKeys> =
            parts.filter(|it| !it.is_empty()).map(ElementKeys::parse).collect();
        let element = ancestors.pop()?;
        // Without its condition, `img + div` would hide every `div`.
        let is_specific = element.0.iter().any(|it| it.starts_with(['.', '#']));
        // These elements exist even if the mail has no tags for them.
        ancestors.retain(|it| !it.0.iter().all(|key| key == "html" || key == "body"));
        (is_certain || is_specific).then_some(Self { element, ancestors, is_certain })
    }

    /// Returns the numbers of ids, classes and names. Of two rules, the one with the greater numbers prevails.
    fn specificity(&self) -> [usize; 3] {
        let keys = self.ancestors.iter().chain([&self.element]).flat_map(|it| &it.0);
        let count = |prefix: &str| keys.clone().filter(|it| it.starts_with(prefix)).count();
        ["#", ".", ""].map(count)
    }

    fn matches<'a>(
        &self,
        element: &ElementKeys,
        mut ancestors: impl Iterator<Item = &'a ElementKeys>,
        steps: &mut usize,
    ) -> bool {
        self.element.matches(element, steps)
            && self.ancestors.iter().all(|wanted| ancestors.any(|it| wanted.matches(it, steps)))
    }
}

/// A rule with effects on the visibility of text.
#[derive(Debug)]
struct StyleRule {
    selectors: Vec<StyleSelector>,
    effects: Vec<StyleDeclaration>,
    /// Whether the rule is in a block such as `@media`.
    is_conditional: bool,
}

/// The rules of a mail, in their order.
#[derive(Debug)]
pub(super) struct StyleSheet(Vec<StyleRule>);

impl StyleSheet {
    /// Parses CSS; `None` if it is too long.
    pub(super) fn parse(css: &str) -> Option<Self> {
        if css.len() > MAX_CSS {
            return None;
        }
        let css = style::without_comments(css).replace("<!--", " ").replace("-->", " ");
        let (mut rules, mut depth) = (Vec::new(), 0_usize);
        for block in css.split('}') {
            let Some((head, declarations)) = block.rsplit_once('{') else {
                depth = depth.saturating_sub(1);
                continue;
            };
            depth += head.matches('{').count();
            let selectors = head.rsplit(['{', ';']).next().unwrap_or_default().split(',');
            let mut selectors: Vec<StyleSelector> =
                selectors.filter_map(StyleSelector::parse).collect();
            selectors.sort_by_cached_key(|it| Reverse((it.is_certain, it.specificity())));
            let effects = style::parse_declarations(declarations);
            if !selectors.is_empty() && !effects.is_empty() {
                rules.push(StyleRule { selectors, effects, is_conditional: depth > 0 });
            }
        }
        Some(Self(rules))
    }

    /// Returns the declarations for an element, the weakest first, and adds the number of comparisons to `steps`.
    pub(super) fn effects_on<'a>(
        &self,
        element: &ElementKeys,
        ancestors: &(impl Iterator<Item = &'a ElementKeys> + Clone),
        steps: &mut usize,
    ) -> Vec<StyleDeclaration> {
        let mut effects = Vec::new();
        for rule in &self.0 {
            let mut selectors = rule.selectors.iter();
            let Some(selector) = selectors.find(|it| it.matches(element, ancestors.clone(), steps))
            else {
                continue;
            };
            let is_certain = selector.is_certain && !rule.is_conditional;
            let applying = rule.effects.iter().filter(|it| is_certain || !is_color(it.effect));
            let specificity = selector.specificity();
            effects.extend(applying.map(|it| (specificity, *it)));
            *steps += rule.effects.len();
        }
        effects.sort_by_key(|it| it.0);
        effects.into_iter().map(|it| it.1).collect()
    }
}

fn is_color(effect: StyleEffect) -> bool {
    matches!(
        effect,
        StyleEffect::Color(_)
            | StyleEffect::Fill(_)
            | StyleEffect::Background(_)
            | StyleEffect::Picture
    )
}
