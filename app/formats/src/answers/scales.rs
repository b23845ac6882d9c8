//! Frameworks whose questions have different scales. The number of a level means something only on
//! its own scale, so each scale has values of its own.

use std::collections::BTreeMap;

use muster_scoring::framework::{Framework, Node, Scale};

use super::{
    LevelChoice,
    levels::{self, LevelProposer},
};

/// The scale that most questions of a framework have.
pub(super) struct MainScale<'a> {
    framework: &'a Framework,
    pub(super) scale: Option<&'a Scale>,
}

impl<'a> MainScale<'a> {
    pub(super) fn new(framework: &'a Framework) -> Self {
        let mut counts: BTreeMap<_, Vec<&Node>> = BTreeMap::new();
        for question in framework.questions().into_iter().filter(|it| it.scale.is_some()) {
            counts.entry(&question.scale).or_default().push(question);
        }
        let most = counts.into_values().max_by_key(Vec::len);
        Self { framework, scale: most.and_then(|it| framework.scale_of(it.first()?)) }
    }

    /// Returns the scale of a question, or the main one for a group.
    pub(super) fn of(&self, node: &'a Node) -> Option<&'a Scale> {
        if node.is_question() { self.framework.scale_of(node) } else { self.scale }
    }

    /// Returns what follows a value to tell its scale: nothing if it has the levels of the main
    /// one.
    pub(super) fn suffix(&self, scale: &Scale) -> String {
        let levels = |scale: &Scale| -> Vec<String> {
            let all = scale.numbered_levels();
            all.map(|(number, it)| format!("{number} {}", self.framework.localized(&it.label)))
                .collect()
        };
        let own = levels(scale);
        if self.scale.is_none_or(|it| levels(it) == own) {
            String::new()
        } else {
            format!(" ({})", own.join(" / "))
        }
    }

    /// Corrects the `proposal` for a `value` on another scale by its reading on the main one, for
    /// which the user may have `chosen` a level. Returns the choice and whether it is certain, or
    /// `None` if the proposal stands.
    pub(super) fn carry_over(
        &self,
        proposer: &LevelProposer<'_>,
        value: (&Scale, &str),
        proposal: LevelChoice,
        chosen: Option<LevelChoice>,
    ) -> Option<(LevelChoice, bool)> {
        let (scale, text) = value;
        let main = self.scale?;
        let open = (LevelChoice::LeaveOut, false);
        match (chosen, proposal) {
            // Only this scale can tell what the value says, such as “partially”.
            (Some(LevelChoice::Level(_)), LevelChoice::Level(own))
                if counterpart(scale, own, main).is_none() =>
            {
                None
            }
            (Some(LevelChoice::Level(number)), _) => Some(
                counterpart(main, number, scale).map_or(open, |it| (LevelChoice::Level(it), true)),
            ),
            (Some(other), _) => Some((other, true)),
            // A “2” that is the best answer elsewhere may be meant so here too.
            (None, LevelChoice::Level(own)) if levels::named_level(scale, text).is_none() => {
                let (LevelChoice::Level(usual), _) = proposer.propose(main, text) else {
                    return None;
                };
                (is_highest(main, usual) != is_highest(scale, own)).then_some(open)
            }
            (None, _) => None,
        }
    }
}

fn is_highest(scale: &Scale, number: usize) -> bool {
    scale.numbered_levels().last().is_some_and(|(last, _)| last == number)
}

/// Returns the number of the level of `to` that means the same as the level of `from` with this
/// `number`.
fn counterpart(from: &Scale, number: usize, to: &Scale) -> Option<usize> {
    let (position, (_, level)) =
        from.numbered_levels().enumerate().find(|(_, (own, _))| *own == number)?;
    let named = to.numbered_levels().find(|(_, other)| other.label == level.label);
    let found = named.or_else(|| {
        if is_highest(from, number) {
            return to.numbered_levels().last();
        }
        let is_parallel = from.levels().map(|it| &it.value).eq(to.levels().map(|it| &it.value));
        to.numbered_levels().nth(position).filter(|_| position == 0 || is_parallel)
    });
    found.map(|(own, _)| own)
}
