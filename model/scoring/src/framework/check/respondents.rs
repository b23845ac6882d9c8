//! Checks of the rules that combine the answers of several respondents.
//!
//! The *quorum* is the number of voices that a question needs for a value. With `self_excluded`, a
//! role has no voice in questions about itself, which carry a tag such as `about:ciso`.

use super::PackChecker;
use crate::framework::problem::ValuePath;

impl PackChecker<'_, '_, '_> {
    pub(super) fn check_respondents(&mut self) {
        let path = ValuePath::default().with_key("respondents");
        let rule = &self.pack().respondents;
        if rule.quorum == 0 || rule.quorum > 1000 {
            self.add_problem(
                &path.with_key("quorum"),
                "the number of answers that a question needs is out of range",
                "use 1 to 1000",
            );
        }
        if let Some(spread) = &rule.flag_spread {
            self.check_not_negative(&path.with_key("flag_spread"), spread);
        }
        if rule.self_excluded && !self.tags.iter().any(|it| it.starts_with("about:")) {
            let what = "no question says whom it is about";
            let hint = "tag questions or what is above them “about:ROLE”, or leave the key out";
            self.add_problem(&path.with_key("self_excluded"), what, hint);
        }
    }
}
