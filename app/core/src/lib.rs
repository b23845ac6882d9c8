//! The application layer, shared by the window, the command line and reports.
//!
//! [`setup`], [`people`], [`collect`], [`plan`], [`result`], [`discuss`] and [`import`] each hold
//! the views, use cases and sentences of one part of the product, [`finding`] words findings and
//! checks, and [`brief`] is the one view of a result. The other modules serve all of them.
//!
//! **Invariant:** nothing here depends on a toolkit or on a parser of arguments.

pub mod brief;
pub mod caution;
pub mod charts;
pub mod collect;
pub mod discuss;
pub mod finding;
pub mod import;
pub mod navigation;
pub mod next_step;
pub mod people;
pub mod plan;
pub mod result;
pub mod setup;
pub mod text;
pub mod use_case;
