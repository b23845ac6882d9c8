//! Printing a recovery code.

use muster_core::use_case::Outcome;
use serde::Serialize;

use crate::output::{CliOutput, failure::Failure};

pub(crate) fn print(code: &str, out: &mut CliOutput) -> Result<(), Failure> {
    out.line("Recovery code, shown only now. Write it down and store it separately:")?;
    out.line(format!("  {code}"))
}

/// Prints and returns `new_code`, if an edit has replaced the recovery code.
pub(crate) fn print_new_code(
    new_code: Option<String>,
    out: &mut CliOutput,
) -> Result<Option<String>, Failure> {
    if let Some(code) = &new_code {
        out.line("Copies made earlier, such as sync files, still need the old recovery code.")?;
        print(code, out)?;
    }
    Ok(new_code)
}

/// Prints an outcome with the code that it made. Its warnings are steps that remain unfinished.
pub(crate) fn print_outcome<F: Serialize>(
    outcome: &Outcome<F>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    #[derive(Serialize)]
    struct WithCode<'a, F> {
        #[serde(flatten)]
        outcome: &'a Outcome<F>,
        recovery: Option<String>,
    }
    out.describe(outcome)?;
    let recovery = print_new_code(outcome.recovery_code.clone(), out)?;
    out.json(WithCode { outcome, recovery })?;
    if outcome.warnings.is_empty() { Ok(()) } else { Err(Failure::Unfinished) }
}
