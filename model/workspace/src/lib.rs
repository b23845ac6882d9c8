//! Domain model of Muster: everything that users enter, the frameworks that they answer, and
//! everything that is computed from both. The code map in `docs/architecture.md` says what each module
//! holds.
//!
//! **Invariant:** no input or output, no clock and no randomness. No result depends on
//! floating-point numbers or on the order of a hash map.
//!
//! # Reading and writing
//!
//! Two kinds of data are stored. The [`control`] history decides who is a member, with which role,
//! and which reviews are open. Each [`document`] holds content: one person's answers, or the
//! decisions and the plan of an assessment.
//!
//! A [`Workspace`](self::snapshot::Workspace) is a snapshot of both, with the result of each
//! review. Front ends read nothing else. [`series`] compares its reviews.
//!
//! A change begins as an [`Intent`](intent::Intent), which holds what the user asked for. Preparing
//! it against a snapshot gives a [`Refusal`](rights::refusal::Refusal), or
//! [edits](content::edit::Edit) with cautions for the user to accept. `muster_sync` stores the
//! edits and publishes a new snapshot; its front page shows this round trip.
//!
//! # Example
//!
//! The score rises by one level between two reviews. That is progress if the same person answered
//! both, and not otherwise.
//!
//! ```
//! use muster_base::{
//!     exact::Exact,
//!     ids::{MemberId, OptionId},
//! };
//! use muster_model::{
//!     content::retrospect::{Cause, Causes},
//!     series::causes::ComparedAnswers,
//! };
//! use muster_scoring::{
//!     answer::{Answer, AnswerValue},
//!     framework::shipped_framework,
//!     score::{ScoringInputs, score_review},
//! };
//!
//! let framework = shipped_framework("five-dimensions").ok_or("no such framework")?;
//! let (ana, ben) = (MemberId::from_bytes([1; _]), MemberId::from_bytes([2; _]));
//! let day = "2027-01-15".parse()?;
//! let review = |person, level: OptionId| {
//!     let mut inputs = ScoringInputs::new(day);
//!     for question in framework.questions().into_iter().filter(|it| it.scale.is_some()) {
//!         let answer = Answer::new(AnswerValue::Option(level.clone()));
//!         inputs.answers_mut(question.id.clone()).insert(person, answer.into());
//!     }
//!     (score_review(&framework, &inputs), inputs)
//! };
//!
//! let (judgements, checks) = (&Default::default(), &Default::default());
//! let first = review(ana, "level2".parse()?);
//! for (person, cause) in [(ana, Cause::Answers), (ben, Cause::People)] {
//!     let second = review(person, "level3".parse()?);
//!     let [before, after] = [&first, &second].map(|(outcome, inputs)| {
//!         ComparedAnswers { framework: &framework, inputs, outcome, recalculated: None, is_imported: false, judgements, checks }
//!     });
//!     assert_eq!(Causes::new(before, after).parts[&cause], Exact::whole(1));
//!     assert_eq!(cause.is_progress(), person == ana);
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod content;
pub mod control;
pub mod document;
pub mod editions;
pub mod findings;
pub mod intent;
mod legacy;
pub mod people;
pub mod plan;
pub mod review;
pub mod rights;
pub mod series;
pub mod snapshot;
