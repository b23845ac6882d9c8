//! A series of reviews: its assessments and their settings, editions of its framework, and
//! comparisons over time.

mod assessment;
pub mod carry_over;
pub mod causes;
mod change_settings;
pub mod crosswalk;
pub mod retrospect;

pub use self::{
    assessment::{CreateAssessment, Migrate},
    change_settings::ChangeSettings,
};
