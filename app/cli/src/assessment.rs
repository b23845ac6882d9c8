//! `muster assessment`: one framework applied to one scope.

mod migrate;
mod set;

use std::sync::Arc;

use clap::Subcommand;
use muster_model::{ids::AssessmentId, intent::CreateAssessment, rights::Permission};
use muster_view::{review::defaults, text::labels};

use super::{
    UserConsent, correct, failure::Failure, framework, json, out::CliOutput, session::CliSession,
};

#[derive(Debug, Subcommand)]
pub(super) enum AssessmentCommand {
    /// Apply a framework to a scope
    Create {
        /// A framework by id, or a pack on disk
        #[arg(long, value_name = "ID|FILE", default_value = defaults::FRAMEWORK)]
        framework: String,
        /// Title [default: “Security programme” for the first, then that of the framework]
        #[arg(long)]
        title: Option<String>,
        /// Scope: the assessed unit, site or programme
        #[arg(long, default_value = "")]
        scope: String,
    },
    /// Correct the title or the scope of an assessment
    ///
    /// Only facilitators and owners can do this. Future reports use the new title; `muster history` keeps the previous
    /// one.
    Rename {
        /// New title
        #[arg(required_unless_present = "scope")]
        title: Option<String>,
        /// New scope: the assessed unit, site or programme; an empty text removes it
        #[arg(long)]
        scope: Option<String>,
        /// Assessment, by its current title or id [default: the only one]
        #[arg(long, value_name = "TITLE|ID")]
        assessment: Option<String>,
    },
    Migrate(migrate::MigrateCommand),
    /// List the assessments
    List,
    /// Show the settings of an assessment: baseline, numbers counted outside the questions, targets
    Show {
        #[command(flatten)]
        assessment: AssessmentArgument,
    },
    Set(set::SetAssessment),
}

/// The assessment that a command is about.
#[derive(Debug, clap::Args)]
pub(super) struct AssessmentArgument {
    /// Title or id of the assessment [default: the only one]
    #[arg(value_name = "TITLE|ID")]
    assessment: Option<String>,
    /// Alternative to the positional argument, for consistency with commands that take --assessment
    #[arg(
        long = "assessment",
        value_name = "TITLE|ID",
        hide = true,
        conflicts_with = "assessment"
    )]
    named: Option<String>,
}

impl AssessmentArgument {
    fn name(&self) -> Option<&str> {
        self.assessment.as_deref().or(self.named.as_deref())
    }
}

impl AssessmentCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::Create { framework, title, scope } => {
                let synced = session.synced_workspace()?;
                synced.workspace.may(Permission::CreateAssessment)?;
                let framework = framework::find_framework(Some(session), &framework)?;
                let name = framework.pack().in_english(&framework.pack().title);
                let title = title
                    .unwrap_or_else(|| defaults::assessment_title(&synced.workspace, &framework));
                let create = CreateAssessment {
                    framework: Arc::clone(&framework),
                    title: title.clone(),
                    scope,
                };
                let saved = session
                    .commit(&synced.workspace, &create, UserConsent::Missing)
                    .await?
                    .envelopes;
                let synced = session.synced_workspace()?;
                // An assessment has the id of the operation that created it, which is one of the saved ones.
                let mut created = saved.into_iter().map(AssessmentId::of_op);
                let created = created.rfind(|it| synced.workspace.assessments.contains_key(it));
                let questions = framework.questions();
                let scored = questions.iter().filter(|it| framework.scale_of(it).is_some()).count();
                let n = labels::count(scored, "question", "questions");
                out.line(format!("“{title}” began with {name}: {n}"))?;
                if let Some(note) = labels::unscored_questions(&framework, &questions) {
                    out.line(note)?;
                }
                out.json(json::AssessmentCreated {
                    assessment: created,
                    framework: framework.hash(),
                })
            }
            Self::Rename { title, scope, assessment } => {
                let (title, scope) = (title.as_deref(), scope.as_deref());
                correct::rename_assessment(session, assessment.as_deref(), title, scope, out).await
            }
            Self::Migrate(migrate) => migrate.run(session, out).await,
            Self::List => list_assessments(session, out),
            Self::Show { assessment } => set::show_settings(session, assessment.name(), out),
            Self::Set(set) => set.run(session, out).await,
        }
    }
}

fn list_assessments(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let workspace = &synced.workspace;
    let header = ["title", "id", "scope", "framework", "reviews", ""];
    let mut rows = vec![header.map(str::to_owned).into()];
    let mut assessments = Vec::new();
    for assessment in workspace.assessments.values() {
        let framework = workspace.frameworks.get(&assessment.framework);
        let name = framework.map_or_else(
            || format!("{} (not here yet)", assessment.framework.short()),
            |it| it.pack().in_english(&it.pack().title).to_owned(),
        );
        let version = framework.map_or("", |it| it.pack().version.as_str());
        let reviews = workspace.reviews.values().filter(|it| it.assessment == assessment.id);
        let reviews = reviews.count();
        let successor = workspace.successor(assessment);
        rows.push(vec![
            assessment.title.clone(),
            assessment.id.short(),
            assessment.scope.clone(),
            format!("{name} {version}").trim_end().to_owned(),
            reviews.to_string(),
            successor.map_or_else(String::new, |it| format!("goes on as {}", it.id.short())),
        ]);
        assessments.push(json::ListedAssessment {
            id: assessment.id,
            title: &assessment.title,
            scope: &assessment.scope,
            framework: json::FrameworkTitle { hash: assessment.framework, title: name },
            reviews,
            created: assessment.created,
            successor: successor.map(|it| it.id),
        });
    }
    if assessments.is_empty() {
        out.line("There is no assessment yet.")?;
    } else {
        out.table(&rows)?;
    }
    out.json(json::AssessmentList { assessments })
}
