//! `muster assessment migrate`: continues an assessment with another version of its framework.
//!
//! Migration creates a second assessment, the successor of the first; such a chain of assessments is a *series*.
//! Targets, the baseline and open actions are copied to it. The answers of the last review aren't copied: they are
//! offered to each person in the next review.

use std::sync::Arc;

use muster_model::{
    compare::{
        carry_over::{CarryOver, carry_over},
        succession::{MigratedAssignments, migrate_assignments},
        versions::{self, AnswerMigration, MigrationRow, QuestionChange, SkippedAnswer},
    },
    framework::Framework,
    ids::ReviewId,
    intent::{Migrate, OpenReview, ReviewedAssessment},
    refusal::Refusal,
    rights::Permission,
    scoring::ScoringInputs,
    setting::Setting,
    time::Date,
    workspace::{Assessment, Review, Workspace},
};
use muster_view::text::{
    i18n::tr,
    labels,
    migration::{changed_rule_names, skip_reason},
};

use super::AssessmentArgument;
use crate::{
    arguments,
    failure::Failure,
    find,
    framework::{
        self,
        diff::{self, MatchCounts},
    },
    json,
    out::CliOutput,
    review::SecrecyArguments,
    session::CliSession,
};

/// Continue an assessment with another version of its framework, and show the effect on questions and answers
///
/// Earlier reviews keep their answers and their version of the framework. The next review offers each person's last
/// answers, to be confirmed with `muster answer QUESTION --confirm`.
#[derive(Debug, clap::Args)]
// `--open` takes the title here, so the flag for a review without secrecy needs another name.
#[command(mut_arg("not_blind", |it| it.long("not-blind")), mut_group("secrecy", |it| it.requires("open")))]
pub(crate) struct MigrateCommand {
    #[command(flatten)]
    assessment: AssessmentArgument,
    /// New version: a framework by id or hash, or a pack on disk
    #[arg(long, value_name = "ID|FILE")]
    to: String,
    /// Only print how questions and answers would be affected
    #[arg(long)]
    dry_run: bool,
    /// Also open the next review, with the secrecy and the assignments of the last one
    #[arg(long, value_name = "TITLE")]
    open: Option<String>,
    #[command(flatten)]
    secrecy: SecrecyArguments,
    /// Next review: due date of the answers
    #[arg(long, value_name = "DAY", value_parser = arguments::parse_due_day, requires = "open")]
    due: Option<Date>,
    /// Open the next review even if its due date has passed
    #[arg(long, requires = "open")]
    yes: bool,
}

/// Assessment to migrate, and the new version.
struct MigrationPlan<'a> {
    workspace: &'a Workspace,
    assessment: &'a Assessment,
    /// Framework version that the assessment uses.
    before: &'a Framework,
    /// Framework version to migrate to.
    after: Arc<Framework>,
    last_review: Option<&'a Review>,
    /// The assessment that continues this one with the other version, if it exists already.
    successor: Option<&'a Assessment>,
}

impl MigrateCommand {
    pub(crate) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let synced = session.synced_workspace()?;
        let workspace = synced.workspace.as_ref();
        if !self.dry_run {
            workspace.may(Permission::CreateAssessment)?;
        }
        let assessment = find::assessment(workspace, self.assessment.name())?;
        let to = framework::find_framework(Some(session), &self.to)?;
        let migrate = Migrate { from: assessment.id, to };
        let plan = MigrationPlan::new(workspace, assessment, &migrate)?;
        let suggested =
            OpenReview::suggested(workspace, ReviewedAssessment::Migrated(migrate.clone()));
        let title = self.open.clone().unwrap_or_default();
        let open = OpenReview { title, due: self.due, ..self.secrecy.apply(suggested) };
        if self.open.is_some() {
            open.check_names(workspace)?;
        }
        let answers = plan.answer_migration();
        let assignments = plan.assignments(&open);
        let carried_over = plan.carried_over();
        plan.print_plan(&answers, &assignments, out)?;
        let mut created = json::MigrationIds { assessment: None, review: None };
        if self.dry_run {
            out.note(tr!("bundles-nothing-changed"))?;
        } else {
            let saved = match self.open {
                Some(_) => session.commit(workspace, &open, self.yes.into()).await?,
                None => session.commit(workspace, &migrate, self.yes.into()).await?,
            };
            let after = session.synced_workspace()?;
            let next = migrate.successor(&after.workspace)?.ok_or(Refusal::NoAssessment)?;
            let mut saved = saved.envelopes.into_iter().map(ReviewId::of_op);
            let review = saved.find_map(|it| after.workspace.reviews.get(&it)).map(AsRef::as_ref);
            plan.print_outcome(&after.workspace, next, review, out)?;
            created =
                json::MigrationIds { assessment: Some(next.id), review: review.map(|it| it.id) };
        }
        out.json(json::Migration {
            from: framework::framework_json(plan.before),
            to: framework::framework_json(&plan.after),
            counts: diff::counts_json(&diff::count_changes(&question_matches(&answers))),
            answers: answers.rows.iter().map(|it| it.answers).sum::<usize>(),
            offered: answers.rows.iter().map(|it| it.taken_over).sum::<usize>(),
            rows: &answers.rows,
            skipped_answers: answers.skipped_answers.iter().map(skipped_json).collect(),
            rules_changed: changed_rule_names(plan.before, &plan.after),
            carried_over: json::CarriedCounts {
                settings: carried_over.settings.len(),
                actions: carried_over.actions,
                dropped_settings: carried_over.dropped_settings.len(),
            },
            assigned: &assignments.assigned,
            dropped_assignments: &assignments.gone,
            sealed: plan.last_review.is_some_and(Review::is_partial),
            dry_run: self.dry_run,
            created,
        })
    }
}

impl<'a> MigrationPlan<'a> {
    fn new(
        workspace: &'a Workspace,
        assessment: &'a Assessment,
        migrate: &Migrate,
    ) -> Result<Self, Refusal> {
        let successor = migrate.successor(workspace)?;
        let before = workspace
            .frameworks
            .get(&assessment.framework)
            .ok_or_else(|| workspace.why_no_pack(assessment.framework))?;
        let reviews = workspace.reviews.values().filter(|it| it.assessment == assessment.id);
        let last_review = reviews.max_by_key(|it| it.ordinal).map(AsRef::as_ref);
        Ok(Self {
            workspace,
            assessment,
            before,
            after: Arc::clone(&migrate.to),
            last_review,
            successor,
        })
    }

    /// Prints that the assessment continues as `next`, and the `review` that was opened, or how to open one. `updated` is
    /// the snapshot after the migration.
    fn print_outcome(
        &self,
        updated: &Workspace,
        next: &Assessment,
        review: Option<&Review>,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let (title, pack) = (&self.assessment.title, self.after.pack());
        if self.before.pack().id == pack.id {
            out.line(format!("“{title}” continues with version {}", pack.version))?;
        } else {
            out.line(format!("“{title}” continues with {} {}", pack.id, pack.version))?;
        }
        let Some(review) = review else {
            let option = match updated.successor(next) {
                None => String::new(),
                Some(_) => format!(" --assessment {}", next.id.short()),
            };
            return out.note(format!("`muster review open TITLE{option}` opens its next review."));
        };
        let n = labels::count(
            review.assignments.values().flatten().count(),
            "assignment",
            "assignments",
        );
        let secrecy = labels::secrecy_within(review.secrecy);
        out.line(format!("Opened “{}” ({secrecy}), {n} taken over", review.title))?;
        out.note("Previous answers count once they are confirmed.")
    }

    /// Returns the questions of both versions with their matches, and what becomes of the answers of the last review.
    fn answer_migration(&self) -> AnswerMigration {
        let inputs = self.last_review.and_then(|it| it.inputs.as_deref()).cloned();
        // Without a review there are no answers, so the date doesn't matter.
        let empty = || ScoringInputs::new(Date::of_days(0));
        versions::migrate_answers(self.before, &self.after, &inputs.unwrap_or_else(empty))
    }

    /// Returns the targets, the baseline and the actions that the next assessment takes over; none if it
    /// exists already.
    fn carried_over(&self) -> CarryOver {
        if self.successor.is_some() {
            return CarryOver::default();
        }
        let settings = self.workspace.settings.get(&self.assessment.id).cloned();
        let plan = self.workspace.plans.get(&self.assessment.id).map(AsRef::as_ref);
        carry_over(self.before, &self.after, &settings.unwrap_or_default(), plan)
    }

    fn print_carried_over(&self, out: &mut CliOutput) -> Result<(), Failure> {
        let carried_over = self.carried_over();
        if !carried_over.is_empty() {
            let settings = carried_over.settings.len();
            let targets = labels::count(settings, "target or baseline", "targets and baselines");
            let actions = labels::count(carried_over.actions, "open action", "open actions");
            out.line(format!("\n{targets} and {actions} go along"))?;
        }
        for it in &carried_over.dropped_settings {
            out.line(format!(
                "  {} stays behind: there is no such place or level",
                setting_name(self.before, it)
            ))?;
        }
        match carried_over.actions_without_node.len() {
            0 => Ok(()),
            n => {
                let n = labels::count(n, "action goes", "actions go");
                out.line(format!("  {n} along without a place: the new version has none like it"))
            }
        }
    }

    /// Returns the assignments of the review `next`, and those of its respondents whose questions are gone.
    fn assignments(&self, next: &OpenReview) -> MigratedAssignments {
        let migrated = self
            .last_review
            .map(|it| migrate_assignments(self.before, &self.after, &it.assignments));
        let mut gone = migrated.unwrap_or_default().gone;
        gone.retain(|(member, _)| self.workspace.may_be_assigned(*member).is_ok());
        MigratedAssignments { assigned: next.assignments.clone(), gone }
    }

    /// Prints what becomes of questions, answers, assignments, settings and actions.
    fn print_plan(
        &self,
        answers: &AnswerMigration,
        assignments: &MigratedAssignments,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        let (old_pack, new_pack) = (self.before.pack(), self.after.pack());
        let version = if old_pack.id == new_pack.id {
            format!("version {} → {}", old_pack.version, new_pack.version)
        } else {
            format!("{} {} → {} {}", old_pack.id, old_pack.version, new_pack.id, new_pack.version)
        };
        out.line(format!("“{}”: {version}\n", self.assessment.title))?;
        if let Some(note) = framework::same_version_note(self.before, &self.after) {
            out.line(format!("{note}\n"))?;
        }
        let counts = diff::count_changes(&question_matches(answers));
        let header = ["", "questions", "answers last time", "offered again"];
        let mut rows = vec![header.map(str::to_owned).into()];
        for change in QuestionChange::ALL {
            let Some(&MatchCounts { before, after, .. }) = counts.get(&change) else { continue };
            let matching: Vec<&MigrationRow> = answers.rows_with(change).collect();
            let questions =
                if before == after { before.to_string() } else { format!("{before} → {after}") };
            let offered = matching.iter().map(|it| it.taken_over).sum::<usize>();
            let suffix = if change == QuestionChange::Same || offered == 0 {
                ""
            } else {
                ", to be looked at"
            };
            rows.push(vec![
                change.change_name().to_owned(),
                questions,
                matching.iter().map(|it| it.answers).sum::<usize>().to_string(),
                format!("{offered}{suffix}"),
            ]);
        }
        out.table(&rows)?;
        if let Some(matched) = diff::describe_matching(&question_matches(answers)) {
            out.line(matched)?;
        }
        for row in answers.rows.iter().filter(|it| it.found.change != QuestionChange::Same) {
            let change = row.found.change.change_name();
            let description = diff::describe_match(self.before, &self.after, &row.found);
            out.line(format!("  {change:<9}  {description}"))?;
        }
        self.print_left_behind(answers, assignments, out)?;
        self.print_carried_over(out)?;
        let rules = changed_rule_names(self.before, &self.after);
        if !rules.is_empty() {
            let rules = rules.join(", ");
            out.line(tr!("new-review-rules-changed", rules = rules))?;
        }
        Ok(())
    }

    /// Prints the answers that aren't offered again, and the assignments to questions that don't exist any more.
    fn print_left_behind(
        &self,
        answers: &AnswerMigration,
        assignments: &MigratedAssignments,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        if let (Some(last_review), false) = (self.last_review, answers.skipped_answers.is_empty()) {
            let n = labels::count(answers.skipped_answers.len(), "answer stays", "answers stay");
            out.line(format!("\n{n} in {} only:", last_review.title))?;
            for it in &answers.skipped_answers {
                let who = it.member.map(|id| labels::member_name(self.workspace, id));
                let who = who.unwrap_or_else(|| "agreed".to_owned());
                let question =
                    diff::question_names(self.before, std::slice::from_ref(&it.question));
                out.line(format!("  {question} ({who}): {}", skip_reason(it.why)))?;
            }
        }
        for (member, node) in &assignments.gone {
            let who = labels::member_name(self.workspace, *member);
            let what = self.before.node(node).map_or_else(|| node.to_string(), labels::short_name);
            out.line(format!("  {who} was asked {what}, of which nothing is left"))?;
        }
        if self.last_review.is_some_and(Review::is_partial) {
            out.line(
                "Answers that are sealed here are not counted; their own devices offer them.",
            )?;
        }
        Ok(())
    }
}

fn setting_name(before: &Framework, setting: &Setting) -> String {
    match setting {
        Setting::Target { node, .. } => {
            let name = before.node(node).map_or_else(|| node.to_string(), labels::short_name);
            tr!("targets-the-target-of", place = name)
        }
        Setting::Baselines(_) => "The baseline".to_owned(),
        Setting::Fact { id, .. } => format!("The number {id}"),
        Setting::Judgement { key, .. } => labels::capitalize(labels::judgement_part(key)),
    }
}

fn question_matches(answers: &AnswerMigration) -> Vec<versions::QuestionMatch> {
    answers.rows.iter().map(|it| it.found.clone()).collect()
}

fn skipped_json(it: &SkippedAnswer) -> json::UnmigratedAnswer<'_> {
    json::UnmigratedAnswer {
        question: &it.question,
        member: it.member,
        answer: &it.answer,
        reason: skip_reason(it.why),
    }
}
