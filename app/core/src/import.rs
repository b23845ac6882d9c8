//! Opening a file of any kind, and importing the tables of other tools.

pub mod file_kind;
pub mod import_table;
pub mod mapping;
pub(crate) mod mapping_memory;
pub mod merge;
pub mod open_file;
pub mod table_import;
