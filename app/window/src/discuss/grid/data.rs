//! Model of the grid: a row for each question with all answers, the current question, and the
//! notice of a blind phase.

use std::collections::BTreeMap;

use muster_base::ids::{MemberId, NodeId};
use muster_core::{
    collect::participation,
    discuss::discussion::{AgreementState, agreement_state, describe_disagreement},
    text::{
        i18n::tr,
        labels::{self, PersonLabel},
        recording, rich_text,
    },
};
use muster_model::snapshot::{
    LaneAccess, LaneView, Review, Workspace,
    visible::{Reading, has_private_text},
};
use muster_scoring::{
    advice::disagreement::Disagreement,
    answer::{Answer, AnswerValue, evidence::Evidence, judgement::Decision},
    framework::{Framework, Node},
};

use crate::widgets::table::RowOrder;

/// Whether the names of respondents are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameDisplay {
    /// They are shown.
    Shown,
    /// They are hidden.
    Hidden,
}

/// A column that the questions can be sorted by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GridColumn {
    /// Question, in the order of the framework.
    Question,
    /// Number of people who chose a level.
    Count,
    /// Median of their levels.
    Median,
    /// Distance between the lowest and the highest level.
    Range,
}

impl GridColumn {
    /// Returns its heading.
    pub fn title(self) -> &'static str {
        match self {
            Self::Question => tr!("compare-question"),
            // The statistical symbol is the same in every language.
            Self::Count => "n",
            Self::Median => tr!("compare-median"),
            Self::Range => tr!("compare-range"),
        }
    }
}

/// The page.
#[derive(Debug, Clone, PartialEq)]
pub struct GridPage {
    /// The people, a column each.
    pub people: Vec<PersonLabel>,
    /// Whether names are shown.
    pub shows_names: bool,
    /// The questions, those to discuss first at the top.
    pub rows: Vec<GridRow>,
}

/// A question.
#[derive(Debug, Clone, PartialEq)]
pub struct GridRow {
    pub id: NodeId,
    /// Reference and text.
    pub text: String,
    /// Reference and short title.
    pub subject: String,
    /// A cell for each person; sorted by level while names are hidden.
    pub cells: Vec<GridCell>,
    /// People who chose a level.
    pub n: usize,
    /// Median of their levels.
    pub median: String,
    /// Lowest and highest level; the label “same” if they are equal.
    pub range: String,
    /// Whether the lowest and the highest answer lead to different tiers.
    pub splits_tier: bool,
    /// Decision of the group, if no answer has changed since.
    pub agreement: Option<Decision>,
    /// States the level that a check found, which counts instead of the answers.
    pub check: Option<String>,
}

/// Answer of one person to one question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GridCell {
    /// Position of the level and number of levels, which decide the colour; `None` if the answer
    /// isn't a level.
    pub step: Option<(usize, usize)>,
    /// Character in the cell.
    pub symbol: String,
    /// Person and answer, as text.
    pub description: String,
}

/// The current question with all answers.
#[derive(Debug, Clone, PartialEq)]
pub struct GridCard {
    pub dimension: String,
    pub text: String,
    /// Numbers of the levels.
    pub numbers: Vec<usize>,
    /// People with the position of their level.
    pub dots: Vec<(PersonLabel, usize)>,
    /// People at each level, as text for screen readers.
    pub description: String,
    /// Each person's answer.
    pub answers: Vec<GridAnswer>,
    /// Sentences about the disagreement, and about missing answers.
    pub findings: Vec<String>,
}

/// Answer of one person, with the reasons.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GridAnswer {
    /// Person; without a name while names are hidden.
    pub who: PersonLabel,
    pub text: String,
    /// Basis and evidence, after the route of a guest's answer.
    pub basis: String,
    /// Attached files, with the respondent. While names are hidden, `basis` lists them instead, as
    /// their status names people.
    pub files: Vec<(MemberId, Evidence)>,
    /// Position of the level, if the answer is one.
    pub level: Option<usize>,
    /// The comment in quotation marks, and the evidence, on one line; may be empty.
    pub words: String,
    /// The comment; may be empty.
    pub note: String,
    /// Whether it has words from an interview, which only facilitators and owners read.
    pub is_private: bool,
    /// Whether it changed after the reveal.
    pub late: bool,
}

/// The review whose answers are compared.
#[derive(Clone, Copy)]
struct GridSource<'a> {
    workspace: &'a Workspace,
    review: &'a Review,
    framework: &'a Framework,
}

impl GridPage {
    /// Computes the page model.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        framework: &Framework,
        names: NameDisplay,
        order: RowOrder<GridColumn>,
    ) -> Self {
        let people = shown_people(workspace, review);
        let mut shown: Vec<&Disagreement> = review.disagreements.iter().collect();
        sort_questions(&mut shown, order, framework);
        let source = GridSource { workspace, review, framework };
        let mut rows: Vec<GridRow> =
            shown.into_iter().filter_map(|it| GridRow::new(source, &people, it, names)).collect();
        if order == RowOrder::Unsorted {
            rows.sort_by_key(|it| it.agreement.is_some());
        }
        Self { rows, shows_names: names == NameDisplay::Shown, people }
    }
}

fn sort_questions(shown: &mut [&Disagreement], order: RowOrder<GridColumn>, framework: &Framework) {
    match order.column() {
        None => {}
        Some(GridColumn::Question) => {
            let questions = framework.questions();
            let places: BTreeMap<&NodeId, usize> =
                questions.iter().enumerate().map(|(place, it)| (&it.id, place)).collect();
            order.sort_by_key(shown, |it| places.get(&it.question).copied());
        }
        Some(GridColumn::Count) => order.sort_by_key(shown, |it| Some(it.n)),
        Some(GridColumn::Median) => order.sort_by_key(shown, |it| it.median.clone()),
        Some(GridColumn::Range) => order.sort_by_key(shown, |it| {
            let (low, high) = it.range.as_ref().filter(|_| it.n > 1)?;
            Some(high - low)
        }),
    }
}

/// Returns the decision of the group about `question`, if no answer has changed since.
fn agreement(workspace: &Workspace, review: &Review, question: &Node) -> Option<Decision> {
    match agreement_state(workspace, review, &question.id) {
        AgreementState::Settled(decision) => Some(decision),
        AgreementState::Carried => {
            Some(review.dossier.agreed.get(&question.id)?.first()?.0.decision)
        }
        AgreementState::Checked => Some(Decision::Facilitator),
        AgreementState::Open | AgreementState::Outdated(_) | AgreementState::Conflicting(_) => None,
    }
}

/// Returns the sentence to show instead of answers before the reveal; `None` if they are visible.
pub fn blind_phase_notice(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    // A respondent gets the notice even if no answer is sealed yet. Otherwise the page would show
    // only their own.
    workspace.reading(review).is_err().then_some(tr!("compare-sealed"))
}

/// Returns a note on the answers shown: read early, or partly sealed.
pub fn review_note(workspace: &Workspace, review: &Review) -> Option<&'static str> {
    if workspace.reading(review) == Ok(Reading::Early) {
        return Some(tr!("compare-early"));
    }
    let has_sealed = review.lanes.values().any(|it| it.access == LaneAccess::Sealed);
    has_sealed.then_some(tr!("compare-some-sealed"))
}

/// Returns the members who take part in `review`, and former members with answers.
fn shown_people(workspace: &Workspace, review: &Review) -> Vec<PersonLabel> {
    let took_part = |it: &PersonLabel| review.lanes.contains_key(&it.id);
    let mut all: Vec<PersonLabel> = labels::all_members(workspace)
        .into_iter()
        .filter(took_part)
        .map(|it| labels::lane_label(workspace, review, it.id))
        .collect();
    let former = review.lanes.keys().filter(|it| !workspace.members.contains_key(*it));
    all.extend(former.map(|it| labels::member_label(workspace, *it)));
    all
}

impl GridRow {
    fn new(
        source: GridSource<'_>,
        people: &[PersonLabel],
        disagreement: &Disagreement,
        names: NameDisplay,
    ) -> Option<Self> {
        let GridSource { review, framework, .. } = source;
        let node = framework.node(&disagreement.question)?;
        let cell = |who| compare_cell(source, node, who, names);
        let mut cells: Vec<GridCell> = people.iter().map(cell).collect();
        if names == NameDisplay::Hidden {
            // A cell's column would identify its author, so the cells are sorted instead: levels
            // first, lowest first.
            cells.sort_by_cached_key(|it| (it.step.is_none(), it.step, it.symbol.clone()));
        }
        let range = match &disagreement.range {
            _ if disagreement.n < 2 => String::new(),
            Some((low, high)) if low == high => tr!("compare-same").to_owned(),
            Some((low, high)) => {
                format!("{}–{}", labels::format_figure(low), labels::format_figure(high))
            }
            None => String::new(),
        };
        Some(Self {
            id: disagreement.question.clone(),
            text: labels::question_title(framework, node),
            subject: labels::question_subject(framework, node),
            cells,
            n: disagreement.n,
            median: disagreement
                .median
                .as_ref()
                .map_or_else(|| "–".to_owned(), labels::format_figure),
            range,
            splits_tier: disagreement.splits_tier,
            agreement: agreement(source.workspace, review, node),
            check: review.check_of(&node.id).map(|it| {
                let number = labels::level_number(framework, node, &it.level);
                number.map_or_else(
                    || tr!("agree-state-checked").to_owned(),
                    |n| tr!("compare-checked", n = n),
                )
            }),
        })
    }
}

fn compare_cell(
    source: GridSource<'_>,
    node: &Node,
    who: &PersonLabel,
    names: NameDisplay,
) -> GridCell {
    let GridSource { workspace, review, framework } = source;
    let lane = review.lanes.get(&who.id);
    let name = match names {
        NameDisplay::Shown => who.name.as_str(),
        NameDisplay::Hidden => tr!("compare-somebody"),
    };
    if lane.is_some_and(|it| it.access == LaneAccess::Sealed) {
        let description = tr!("compare-cell-sealed", name = name);
        return GridCell { step: None, symbol: "·".to_owned(), description };
    }
    let answer = lane.and_then(|it| it.counted.get(&node.id)).and_then(|it| it.now.answer.as_ref());
    let Some(answer) = answer else {
        return GridCell {
            step: None,
            symbol: String::new(),
            description: tr!("compare-cell-none", name = name),
        };
    };
    let option = answer.value.option();
    let step = option.and_then(|it| labels::level_at(framework, node, it));
    let number = option.and_then(|it| labels::level_number(framework, node, it));
    let symbol = match (&answer.value, number) {
        (_, Some(number)) => number.to_string(),
        (AnswerValue::DontKnow, None) => "?".to_owned(),
        (AnswerValue::NotApplicable { .. }, None) => "N".to_owned(),
        (AnswerValue::Option(_) | AnswerValue::Text(_) | AnswerValue::Number(_), None) => {
            "…".to_owned()
        }
    };
    let text = labels::describe_statement(framework, node, &answer.value);
    let description = match describe_recording(workspace, answer, names) {
        Some(recording) => format!("{name} ({recording}): {text}"),
        None => format!("{name}: {text}"),
    };
    GridCell { step, symbol, description }
}

/// Describes how a guest's answer came; `None` while names are hidden, because the route could
/// identify the guest.
fn describe_recording(
    workspace: &Workspace,
    answer: &Answer,
    names: NameDisplay,
) -> Option<String> {
    let recorded = answer.recording.filter(|_| names == NameDisplay::Shown)?;
    Some(recording::describe_in_full(recorded, &|it| labels::member_label(workspace, it).name))
}

impl GridCard {
    /// Computes the card of `question`.
    pub fn new(
        workspace: &Workspace,
        review: &Review,
        question: &NodeId,
        names: NameDisplay,
    ) -> Option<Self> {
        let framework = workspace.framework_of(review)?;
        let node = framework.node(question)?;
        let scale = framework.scale_of(node);
        let numbers: Vec<usize> = scale
            .into_iter()
            .flat_map(|it| it.numbered_levels().map(|(number, _)| number))
            .collect();
        let mut respondents = shown_people(workspace, review);
        respondents.sort_by_key(|it| (it.seniority, it.id));
        let answers = respondents.into_iter().filter_map(|who| {
            let lane = review.lanes.get(&who.id)?;
            let who = match names {
                NameDisplay::Shown => who,
                NameDisplay::Hidden => PersonLabel { name: String::new(), seniority: 0, ..who },
            };
            compare_answer(GridSource { workspace, review, framework }, node, lane, who, names)
        });
        let mut answers: Vec<GridAnswer> = answers.collect();
        if names == NameDisplay::Hidden {
            answers.sort_by_cached_key(|it| (it.level, it.text.clone(), it.note.clone()));
        }
        let dots: Vec<(PersonLabel, usize)> =
            answers.iter().filter_map(|it| Some((it.who.clone(), it.level?))).collect();
        let disagreement = review.disagreements.iter().find(|it| it.question == *question);
        let mut findings =
            disagreement.map_or_default(|it| describe_disagreement(framework, node, it));
        let missing = participation::without_answer(workspace, review, question).into_iter();
        let missing: Vec<&str> = missing.map(|it| it.name.as_str()).collect();
        if names == NameDisplay::Shown && !missing.is_empty() {
            findings.push(tr!("compare-without-answer", names = labels::join_names(&missing)));
        } else if !missing.is_empty() {
            findings.push(tr!("compare-without-answer-people", n = missing.len()));
        }
        let (_, dimension) = framework.dimension_of(question)?;
        Some(Self {
            dimension: framework.localized(&dimension.text).to_owned(),
            text: labels::question_title(framework, node),
            description: describe_dots(&dots, &numbers),
            numbers,
            dots,
            answers,
            findings,
        })
    }
}

/// Returns the answer that counts in `lane`, or else its note without an answer.
fn compare_answer(
    source: GridSource<'_>,
    node: &Node,
    lane: &LaneView,
    who: PersonLabel,
    names: NameDisplay,
) -> Option<GridAnswer> {
    let GridSource { workspace, framework, .. } = source;
    let version = lane.counted.get(&node.id).map(|it| &it.now);
    let Some(answer) = version.and_then(|it| it.answer.as_ref()) else {
        let is_private = workspace.is_guest(lane.member);
        let written = lane.notes.get(&node.id)?.clone();
        let text = tr!("labels-no-answer").to_owned();
        let words = quote_on_one_line(&written)?;
        return Some(GridAnswer {
            who,
            text,
            basis: tr!("notes-note").to_owned(),
            files: Vec::new(),
            level: None,
            words: if is_private {
                format!("{} · {words}", tr!("notes-private-mark"))
            } else {
                words
            },
            note: written,
            is_private,
            late: false,
        });
    };
    let level = answer.value.option().and_then(|it| labels::level_at(framework, node, it));
    let mut basis = Vec::from_iter(describe_recording(workspace, answer, names));
    basis.push(labels::describe_basis(answer.basis, &answer.evidence));
    let evidence = answer.evidence.iter().map(labels::describe_evidence);
    let (files, listed): (Vec<_>, Vec<_>) = answer
        .evidence
        .iter()
        .partition(|it| names == NameDisplay::Shown && it.file_ref().is_some());
    basis.extend(listed.into_iter().map(labels::describe_evidence));
    let comment = quote_on_one_line(&answer.note);
    let changed_by =
        answer.recording.filter(|_| names == NameDisplay::Shown).and_then(|it| it.changed_by);
    let change =
        changed_by.map(|it| recording::describe_change(&labels::member_name(workspace, it)));
    let is_private = version.is_some_and(has_private_text);
    let mark = is_private.then(|| tr!("notes-private-mark").to_owned());
    let words: Vec<_> = mark.into_iter().chain(change).chain(comment).chain(evidence).collect();
    Some(GridAnswer {
        level: level.map(|(position, _)| position),
        words: words.join(" · "),
        who,
        text: labels::describe_statement(framework, node, &answer.value),
        basis: basis.join(" · "),
        files: files.into_iter().map(|it| (lane.member, it.clone())).collect(),
        note: answer.note.clone(),
        is_private,
        late: lane.late.contains(&node.id),
    })
}

fn quote_on_one_line(note: &str) -> Option<String> {
    let plain = rich_text::plain_text(note).split_whitespace().collect::<Vec<_>>().join(" ");
    (!plain.is_empty()).then(|| tr!("labels-quoted", text = &plain))
}

/// Returns the people at each level as text: `Mara at 1; Jonas and Li at 3`. `dots` are people with
/// the position of their level, `numbers` the numbers of the levels.
fn describe_dots(dots: &[(PersonLabel, usize)], numbers: &[usize]) -> String {
    let mut parts = Vec::new();
    for (position, number) in numbers.iter().enumerate() {
        let here = dots.iter().filter(|(_, level)| *level == position);
        let here: Vec<&str> = here.map(|(who, _)| who.name.as_str()).collect();
        match here.len() {
            0 => {}
            // Names are hidden.
            n if here.iter().any(|it| it.is_empty()) => {
                parts.push(tr!("compare-n-at", n = n, level = *number));
            }
            _ => {
                parts.push(tr!(
                    "compare-names-at",
                    names = labels::join_names(&here),
                    level = *number
                ));
            }
        }
    }
    if parts.is_empty() { tr!("compare-nobody-level").to_owned() } else { parts.join("; ") }
}
