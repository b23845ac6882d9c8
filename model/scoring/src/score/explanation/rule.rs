//! Description of a measure's rule, such as “weighted mean of 8 questions”.

use muster_base::exact::Exact;

use crate::framework::{BlankPolicy, Operator};

/// Description of a measure's rule at a node.
#[derive(Debug, Clone, PartialEq)]
pub struct MeasureRule {
    pub op: Operator,
    /// Whether the value comes from an imported file's scores for groups instead.
    pub is_imported: bool,
    /// Whether its inputs have weights.
    pub is_weighted: bool,
    /// Number of inputs.
    pub n: usize,
    /// Whether all inputs are questions.
    pub of_questions: bool,
    /// Start value of a deduction.
    pub start: Option<Exact>,
    /// Factor that the result is multiplied by.
    pub times: Option<Exact>,
    /// Effect of missing answers.
    pub blank: BlankPolicy,
}
