//! Text for people: translations, and values of the model as labels and sentences. The window, the command line and
//! reports share it.

pub mod advice;
pub mod day;
pub(crate) mod explain;
pub mod file_status;
pub mod guide;
pub mod help;
pub mod i18n;
pub mod labels;
pub(crate) mod late;
pub(crate) mod marked_devices;
pub(crate) mod migration;
pub mod network_mode;
pub(crate) mod news;
pub(crate) mod number;
pub(crate) mod recording;
pub(crate) mod remarks;
pub(crate) mod restore;
pub(crate) mod result_json;
pub mod rich_text;
pub mod screen;
pub(crate) mod sign_off;
pub mod workspace_language;
pub(crate) mod xray;
