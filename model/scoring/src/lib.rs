//! Frameworks, answers and scoring: the part of Muster's model that needs neither members nor
//! documents.
//!
//! Every command parses a framework and scores a review, so this package is optimised in a
//! development build too. Unit tests have everything that they call optimised a second time, so
//! tests that parse or score are in `tests`.
//!
//! **Invariant:** no input or output, no clock and no randomness. No result depends on
//! floating-point numbers or on the order of a hash map.
//!
//! # From answers to a tier
//!
//! 1. A [`Framework`](framework::Framework) is a checked pack: a tree of questions, their scales,
//!    and the rules for scores and tiers. The rules are data, so a new framework needs no code.
//! 2. [`ScoringInputs`](self::score::ScoringInputs) holds everything else that a result depends on:
//!    answers, decisions, checks, targets, and the day on which evidence is judged.
//! 3. [`score_review`](self::score::score_review) gives each question one value. A check outranks a
//!    decision, and a decision outranks the answers. Scores and tiers follow from those values, as
//!    [exact fractions](muster_base::exact::Exact).
//!
//! Scoring can't fail. If answers are missing, the outcome says so. [`advice`] reads an
//! outcome to find out what to improve and what to discuss.
//!
//! # Example
//!
//! Two people disagree on every question, and then settle on the higher level.
//!
//! ```
//! use muster_base::{exact::Exact, ids::MemberId};
//! use muster_scoring::{
//!     answer::{Answer, AnswerValue},
//!     framework::shipped_framework,
//!     score::{ScoringInputs, score_review},
//! };
//!
//! let framework = shipped_framework("five-dimensions").ok_or("no such framework")?;
//! let mut questions = framework.questions();
//! questions.retain(|it| it.scale.is_some());
//! let (ana, ben) = (MemberId::from_bytes([1; _]), MemberId::from_bytes([2; _]));
//! let partial = AnswerValue::Option("level2".parse()?);
//! let defined = AnswerValue::Option("level3".parse()?);
//!
//! let mut inputs = ScoringInputs::new("2027-01-15".parse()?);
//! for question in &questions {
//!     let answers = inputs.answers_mut(question.id.clone());
//!     answers.insert(ana, Answer::new(partial.clone()).into());
//!     answers.insert(ben, Answer::new(defined.clone()).into());
//! }
//! let outcome = score_review(&framework, &inputs);
//! assert_eq!(outcome.overall().ok_or("no score")?.value, Some("2.5".parse::<Exact>()?));
//! assert_eq!(outcome.tier.ok_or("no tier")?.name, "Early-Stage");
//!
//! inputs.agreed.extend(questions.iter().map(|it| (it.id.clone(), defined.clone())));
//! assert_eq!(score_review(&framework, &inputs).tier.ok_or("no tier")?.name, "Strategic");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod advice;
pub mod answer;
pub mod framework;
pub mod score;
