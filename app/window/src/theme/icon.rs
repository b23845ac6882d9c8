//! The icons of the window, named as in Lucide.
//!
//! **Invariant:** each is one glyph of `assets/fonts/lucide.ttf`; a test compares them with
//! `lucide.tsv`. That table also lists the glyphs that are available for new icons.

/// One glyph of the icon font.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Icon(pub char);

impl Icon {
    /// Returns the glyph as text.
    pub fn text(self) -> String {
        self.0.to_string()
    }
}

/// `arrow-down`.
pub const ARROW_DOWN: Icon = Icon('\u{e042}');

/// `arrow-left`.
pub const ARROW_LEFT: Icon = Icon('\u{e048}');

/// `arrow-up`.
pub const ARROW_UP: Icon = Icon('\u{e04a}');

/// `badge-check`.
pub const BADGE_CHECK: Icon = Icon('\u{e241}');

/// `book-open`.
pub const BOOK_OPEN: Icon = Icon('\u{e05f}');

/// `building-2`.
pub const BUILDING_2: Icon = Icon('\u{e290}');

/// `calendar`.
pub const CALENDAR: Icon = Icon('\u{e063}');

/// `check`.
pub const CHECK: Icon = Icon('\u{e06c}');

/// `chevron-down`.
pub const CHEVRON_DOWN: Icon = Icon('\u{e06d}');

/// `chevron-left`.
pub const CHEVRON_LEFT: Icon = Icon('\u{e06e}');

/// `chevron-right`.
pub const CHEVRON_RIGHT: Icon = Icon('\u{e06f}');

/// `chevron-up`.
pub const CHEVRON_UP: Icon = Icon('\u{e070}');

/// `circle`.
pub const CIRCLE: Icon = Icon('\u{e076}');

/// `circle-alert`.
pub const CIRCLE_ALERT: Icon = Icon('\u{e077}');

/// `circle-check`.
pub const CIRCLE_CHECK: Icon = Icon('\u{e226}');

/// `circle-dashed`.
pub const CIRCLE_DASHED: Icon = Icon('\u{e4b0}');

/// `circle-dot`.
pub const CIRCLE_DOT: Icon = Icon('\u{e345}');

/// `circle-help`.
pub const CIRCLE_HELP: Icon = Icon('\u{e082}');

/// `circle-user`.
pub const CIRCLE_USER: Icon = Icon('\u{e461}');

/// `circle-x`.
pub const CIRCLE_X: Icon = Icon('\u{e084}');

/// `clipboard-list`.
pub const CLIPBOARD_LIST: Icon = Icon('\u{e086}');

/// `clock`.
pub const CLOCK: Icon = Icon('\u{e087}');

/// `command`.
pub const COMMAND: Icon = Icon('\u{e09a}');

/// `contrast`.
pub const CONTRAST: Icon = Icon('\u{e09d}');

/// `copy`.
pub const COPY: Icon = Icon('\u{e09e}');

/// `download`.
pub const DOWNLOAD: Icon = Icon('\u{e0b2}');

/// `ellipsis`.
pub const ELLIPSIS: Icon = Icon('\u{e0b6}');

/// `eye`.
pub const EYE: Icon = Icon('\u{e0ba}');

/// `eye-off`.
pub const EYE_OFF: Icon = Icon('\u{e0bb}');

/// `file-check`.
pub const FILE_CHECK: Icon = Icon('\u{e0c1}');

/// `file-text`.
pub const FILE_TEXT: Icon = Icon('\u{e0cc}');

/// `flag`.
pub const FLAG: Icon = Icon('\u{e0d1}');

/// `folder`.
pub const FOLDER: Icon = Icon('\u{e0d7}');

/// `folder-open`.
pub const FOLDER_OPEN: Icon = Icon('\u{e247}');

/// `gauge`.
pub const GAUGE: Icon = Icon('\u{e1bf}');

/// `git-merge`.
pub const GIT_MERGE: Icon = Icon('\u{e0e4}');

/// `globe`.
pub const GLOBE: Icon = Icon('\u{e0e8}');

/// `handshake`.
pub const HANDSHAKE: Icon = Icon('\u{e5c0}');

/// `hard-drive`.
pub const HARD_DRIVE: Icon = Icon('\u{e0ed}');

/// `history`.
pub const HISTORY: Icon = Icon('\u{e1f5}');

/// `home`.
pub const HOME: Icon = Icon('\u{e0f5}');

/// `import`.
pub const IMPORT: Icon = Icon('\u{e22f}');

/// `info`.
pub const INFO: Icon = Icon('\u{e0f9}');

/// `key-round`.
pub const KEY_ROUND: Icon = Icon('\u{e4a3}');

/// `laptop`.
pub const LAPTOP: Icon = Icon('\u{e1cd}');

/// `layers`.
pub const LAYERS: Icon = Icon('\u{e529}');

/// `life-buoy`.
pub const LIFE_BUOY: Icon = Icon('\u{e101}');

/// `link`.
pub const LINK: Icon = Icon('\u{e102}');

/// `list`.
pub const LIST: Icon = Icon('\u{e106}');

/// `list-checks`.
pub const LIST_CHECKS: Icon = Icon('\u{e1d0}');

/// `loader`.
pub const LOADER: Icon = Icon('\u{e109}');

/// `lock`.
pub const LOCK: Icon = Icon('\u{e10b}');

/// `mail`.
pub const MAIL: Icon = Icon('\u{e10f}');

/// `message-square`.
pub const MESSAGE_SQUARE: Icon = Icon('\u{e117}');

/// `message-square-plus`.
pub const MESSAGE_SQUARE_PLUS: Icon = Icon('\u{e40c}');

/// `minus`.
pub const MINUS: Icon = Icon('\u{e11c}');

/// `monitor`.
pub const MONITOR: Icon = Icon('\u{e11d}');

/// `moon`.
pub const MOON: Icon = Icon('\u{e11e}');

/// `package`.
pub const PACKAGE: Icon = Icon('\u{e129}');

/// `panel-right`.
pub const PANEL_RIGHT: Icon = Icon('\u{e431}');

/// `paperclip`.
pub const PAPERCLIP: Icon = Icon('\u{e12d}');

/// `pencil`.
pub const PENCIL: Icon = Icon('\u{e1f9}');

/// `plug`.
pub const PLUG: Icon = Icon('\u{e37f}');

/// `plus`.
pub const PLUS: Icon = Icon('\u{e13d}');

/// `power`.
pub const POWER: Icon = Icon('\u{e140}');

/// `redo-2`.
pub const REDO_2: Icon = Icon('\u{e2a0}');

/// `refresh-cw`.
pub const REFRESH_CW: Icon = Icon('\u{e145}');

/// `rotate-ccw`.
pub const ROTATE_CCW: Icon = Icon('\u{e148}');

/// `route`.
pub const ROUTE: Icon = Icon('\u{e53e}');

/// `save`.
pub const SAVE: Icon = Icon('\u{e14d}');

/// `search`.
pub const SEARCH: Icon = Icon('\u{e151}');

/// `settings`.
pub const SETTINGS: Icon = Icon('\u{e154}');

/// `shield-check`.
pub const SHIELD_CHECK: Icon = Icon('\u{e1ff}');

/// `split`.
pub const SPLIT: Icon = Icon('\u{e440}');

/// `sprout`.
pub const SPROUT: Icon = Icon('\u{e1eb}');

/// `sun`.
pub const SUN: Icon = Icon('\u{e178}');

/// `ticket`.
pub const TICKET: Icon = Icon('\u{e20f}');

/// `trash-2`.
pub const TRASH_2: Icon = Icon('\u{e18e}');

/// `trending-down`.
pub const TRENDING_DOWN: Icon = Icon('\u{e190}');

/// `trending-up`.
pub const TRENDING_UP: Icon = Icon('\u{e191}');

/// `triangle-alert`.
pub const TRIANGLE_ALERT: Icon = Icon('\u{e193}');

/// `type`.
pub const TYPE: Icon = Icon('\u{e198}');

/// `undo-2`.
pub const UNDO_2: Icon = Icon('\u{e2a1}');

/// `users`.
pub const USERS: Icon = Icon('\u{e1a4}');

/// `x`.
pub const X: Icon = Icon('\u{e1b2}');

/// `zap`.
pub const ZAP: Icon = Icon('\u{e1b4}');

#[cfg(test)]
mod tests {
    #[test]
    fn every_icon_has_the_code_point_that_the_font_table_lists() {
        let table = include_str!("../../../../assets/fonts/lucide.tsv");
        let source = include_str!("icon.rs");
        let names = source.lines().filter_map(|it| it.strip_prefix("/// `"));
        for name in names.filter_map(|it| it.strip_suffix("`.")) {
            let row = table.lines().find_map(|it| it.strip_prefix(&format!("{name}\t")));
            let code = row.unwrap_or_else(|| panic!("the font has no {name}"));
            let constant = name.to_uppercase().replace('-', "_");
            let wanted = format!("pub const {constant}: Icon = Icon('\\u{{{code}}}');");
            assert!(source.contains(&wanted), "{wanted}");
        }
    }
}
