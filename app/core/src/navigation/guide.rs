//! Short guides in Markdown, one for each kind of user. The window shows them behind `?`.

use muster_base::include_languages;

use crate::text::i18n::Locale;

/// A guide, named after its reader or their task.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guide {
    /// A member who answers their questions with Muster.
    Respondent,
    /// A person who answers by mail, sheet or form.
    Guest,
    /// A member who prepares a review and leads the discussion.
    Facilitator,
    /// A facilitator who works for several clients.
    Consultant,
    /// A manager who reads, presents and signs results.
    Leader,
    /// A person who leads a tabletop exercise.
    Exercise,
    /// An administrator who runs a relay for the organisation.
    Relay,
    /// An administrator who restricts Muster on the organisation's computers.
    It,
    /// An administrator who looks after a team that uses Muster.
    Admin,
}

/// A guide in one language, as it is stored.
#[derive(Debug, Clone, Copy)]
struct GuideFiles {
    markdown: &'static str,
    picture: Option<&'static [u8]>,
}

/// Content of a guide below its title.
#[derive(Debug, Clone, Copy)]
pub struct GuideBody {
    /// Markdown above the picture: the introduction and the steps.
    pub above: &'static str,
    /// Description of the picture.
    pub caption: &'static str,
    /// The picture, a PNG file. Without one, the whole text is in `above`.
    pub picture: Option<&'static [u8]>,
    /// Markdown below the picture.
    pub below: &'static str,
}

/// Returns the files of a guide in the language `$locale`. A guide that is `text_only` has no
/// picture.
macro_rules! guide_files {
    ($locale:expr, $name:literal) => {{
        let pictures: [&[u8]; Locale::COUNT] =
            include_languages!(include_bytes, "../../../../assets/guides", concat!($name, ".png"));
        GuideFiles {
            picture: Some($locale.pick(pictures)),
            ..guide_files!($locale, $name, text_only)
        }
    }};
    ($locale:expr, $name:literal, text_only) => {{
        let texts =
            include_languages!(include_str, "../../../../assets/guides", concat!($name, ".md"));
        GuideFiles { markdown: $locale.pick(texts), picture: None }
    }};
}

impl Guide {
    /// Every guide.
    pub const ALL: [Self; 9] = [
        Self::Respondent,
        Self::Guest,
        Self::Facilitator,
        Self::Consultant,
        Self::Leader,
        Self::Exercise,
        Self::Relay,
        Self::It,
        Self::Admin,
    ];

    fn files(self, locale: Locale) -> GuideFiles {
        match self {
            Self::Respondent => guide_files!(locale, "respondent"),
            Self::Guest => guide_files!(locale, "guest", text_only),
            Self::Facilitator => guide_files!(locale, "facilitator"),
            Self::Consultant => guide_files!(locale, "consultant"),
            Self::Leader => guide_files!(locale, "leader"),
            Self::Exercise => guide_files!(locale, "exercise", text_only),
            Self::Relay => guide_files!(locale, "relay", text_only),
            Self::It => guide_files!(locale, "it", text_only),
            Self::Admin => guide_files!(locale, "admin", text_only),
        }
    }

    /// Returns the title.
    pub fn title(self, locale: Locale) -> &'static str {
        self.split_title(locale).0
    }

    /// Returns the content below the title.
    pub fn body(self, locale: Locale) -> GuideBody {
        let text = self.split_title(locale).1;
        // The picture has a line of its own: `![caption](file)`.
        let (above, rest) = text.split_once("\n![").unwrap_or((text, ""));
        let (line, below) = rest.split_once('\n').unwrap_or((rest, ""));
        let caption = line.split_once("](").map_or("", |(text, _)| text);
        let picture = self.files(locale).picture;
        GuideBody { above: above.trim(), caption, picture, below: below.trim() }
    }

    fn split_title(self, locale: Locale) -> (&'static str, &'static str) {
        let text = self.files(locale).markdown;
        let (title, body) = text.split_once('\n').unwrap_or((text, ""));
        (title.trim_start_matches("# "), body.trim())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::rich_text::{FormattedText, LineMarker};

    #[test]
    fn the_administrator_is_told_of_every_public_relay() {
        for locale in Locale::ALL {
            for relay in muster_sync::transport::net::public_relays() {
                let url = relay.to_string();
                let host = url.trim_start_matches("https://").trim_end_matches(['.', '/']);
                assert!(Guide::Admin.files(locale).markdown.contains(host), "{host}");
            }
        }
    }

    #[test]
    fn each_guide_is_short_and_has_numbered_steps() {
        for guide in Guide::ALL {
            for locale in Locale::ALL {
                let name = format!("{guide:?}").to_lowercase();
                assert!(guide.files(locale).markdown.starts_with("# "), "{name}");
                let pages = if guide == Guide::Exercise { 3 } else { 1 };
                assert!(
                    guide.body(locale).above.len() + guide.body(locale).below.len() < pages * 2_500,
                    "{name} is too long"
                );
                let body = guide.body(locale);
                let links_picture =
                    guide.files(locale).markdown.contains(&format!("]({name}.png)"));
                assert_eq!(
                    [links_picture, !body.caption.is_empty()],
                    [body.picture.is_some(); 2],
                    "{name}"
                );
                let steps = FormattedText::new(body.above).lines;
                let steps = steps.iter().filter(|it| matches!(it.marker, LineMarker::Number(_)));
                assert!((4..=8).contains(&steps.count()), "{name}");
            }
        }
    }
}
