//! Steps that several commands take in a session, grouped by subject.

pub(crate) mod answer;
pub(crate) mod area;
pub(crate) mod bundle;
pub(crate) mod erasure;
pub(crate) mod framework;
pub(crate) mod invitation;
pub(crate) mod invite;
pub(crate) mod late;
pub(crate) mod member_table;
pub(crate) mod network;
pub(crate) mod next_step;
pub(crate) mod plan;
pub(crate) mod profile;
pub(crate) mod removal;
pub(crate) mod report_file;
pub(crate) mod safety;
pub(crate) mod waiting;
