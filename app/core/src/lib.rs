//! The application layer, shared by the window, the command line and reports.
//!
//! [`people`], [`collect`], [`discuss`], [`result`], [`plan`], [`setup`] and [`import`] each hold the views, use cases and
//! sentences of one part of the product. The other modules serve all of them.
//!
//! **Invariant:** nothing here depends on a toolkit or on a parser of arguments.

pub mod charts;
pub mod collect;
pub mod discuss;
pub mod import;
pub mod navigation;
pub mod people;
pub mod plan;
pub mod result;
pub mod setup;
pub mod text;
pub mod use_case;
