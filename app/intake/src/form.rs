//! The questions of a review as a file from which the company's form tool makes one form for all
//! guests.
//!
//! A form has one section for each set of questions, the shortest first, and repeats those that sections share. Each
//! title begins with the question's reference, by which the import finds it in the form's export.

mod google;
mod limesurvey;
mod microsoft;

use std::{path::PathBuf, sync::Arc};

use muster_base::{
    ids::{EnvelopeId, MemberId, NodeId},
    names::spoken_name,
};
use muster_core::{
    people::assignment,
    text::{
        advice::Advice,
        i18n::{self, Locale, tr},
        labels, promise,
    },
    use_case::{CaseContext, CaseError, Outcome, Preview, UseCase},
};
use muster_model::{
    control::Member,
    rights::Permission,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::AnswerRoute,
    framework::{self, Framework, Node},
};
use muster_sync::{
    format::request_book::{
        AskedMember, FormOutline, FormPart, FormTool, RequestBook, RequestSettings,
    },
    node::NodeHandle,
};
use muster_system::output_files::Overwrite;

use crate::ask::{self, Ask, RequestFile, RequestsWritten, outbox::OutgoingFile, question_text};

/// Returns the name of `tool`.
pub fn tool_name(tool: FormTool) -> &'static str {
    match tool {
        FormTool::Microsoft => "Microsoft Forms",
        FormTool::Google => "Google Forms",
        FormTool::LimeSurvey => "LimeSurvey",
    }
}

/// Returns the proposed name of the file for `tool`.
pub fn file_name(tool: FormTool) -> String {
    format!("{}.{}", tool_name(tool), extensions(tool)[0])
}

/// Returns the extensions that the file may have, the usual one first. Every computer can open a
/// script that is a `.txt`.
fn extensions(tool: FormTool) -> [&'static str; 2] {
    match tool {
        FormTool::Microsoft => ["docx"; 2],
        FormTool::Google => ["txt", "gs"],
        FormTool::LimeSurvey => ["txt"; 2],
    }
}

/// Explains how the user makes the form from its file.
pub fn describe_steps(form: &FormOutline) -> String {
    match form.tool {
        FormTool::Microsoft => tr!("ask-form-microsoft").to_owned(),
        FormTool::Google => tr!("ask-form-google").to_owned(),
        FormTool::LimeSurvey => tr!("ask-form-limesurvey").to_owned(),
    }
}

/// Tells respondents who can read their answers, at the provider and in Muster.
pub(crate) fn describe_readers(tool: FormTool, review: &Review) -> String {
    format!(
        "{} {}",
        tr!("ask-form-readers", tool = tool_name(tool)),
        promise::describe(review.current_secrecy())
    )
}

/// Returns whether `member` is to answer in the form.
pub fn uses_form(book: &RequestBook, member: &Member) -> bool {
    member.guest && member.removed.is_none() && book.route(member.id) == Some(AnswerRoute::WebPage)
}

/// Returns the reason why respondents can't use `link`, if there is an evident one.
pub(crate) fn find_link_problem(link: &str) -> Option<&'static str> {
    let link = link.trim().to_lowercase();
    let rest =
        link.strip_prefix("https://").or_else(|| link.strip_prefix("http://")).unwrap_or_default();
    if rest.is_empty() || rest.contains(|it: char| it.is_whitespace() || it.is_control()) {
        return Some(tr!("ask-form-no-link"));
    }
    // The link to the editor can give its holders all answers.
    let is_editor = rest
        .split(['/', '?', '#', '=', '.'])
        .skip(1)
        .any(|it| ["edit", "designpage", "designpagev2", "surveyadministration"].contains(&it));
    is_editor.then(|| tr!("ask-form-editor-link"))
}

/// The texts of a form, in one language.
#[derive(Debug)]
struct FormContent {
    title: String,
    description: String,
    /// The title and the questions of each section.
    sections: Vec<(String, Vec<FormQuestion>)>,
}

impl FormContent {
    /// Returns whether people have to find their section.
    fn has_choice(&self) -> bool {
        self.sections.len() > 1
    }
}

#[derive(Debug, PartialEq, Eq)]
struct FormQuestion {
    reference: String,
    title: String,
    /// Code and text of each choice; none for an open question.
    choices: Vec<(String, String)>,
    /// Title of the field for a comment. An open question has none.
    comment: Option<String>,
}

impl FormQuestion {
    fn new(framework: &Framework, question: &Node, reference: &str) -> Self {
        let one_line = |it: &str| it.split_whitespace().collect::<Vec<_>>().join(" ");
        let mut choices = Vec::new();
        let mut comment = None;
        if let Some(scale) = framework.scale_of(question) {
            for (number, level) in scale.numbered_levels() {
                let text = question_text::level_line(framework, question, number, level);
                choices.push((format!("L{number}"), one_line(&text)));
            }
            choices.push(("DK".to_owned(), tr!("ask-sheet-unknown").to_owned()));
            if scale.na == framework::Permission::Allow {
                choices.push(("NA".to_owned(), tr!("ask-sheet-applies").to_owned()));
            }
            comment = Some(format!("[{reference}] {}", tr!("page-note")));
        }
        let hint = framework
            .level_note(question)
            .or(question_text::expected_number(question))
            .unwrap_or_default();
        let title =
            one_line(&format!("[{reference}] {} {hint}", framework.localized(&question.text)));
        Self { reference: reference.to_owned(), title, choices, comment }
    }
}

/// Writes the file for a form, and notes that its guests answer there.
#[derive(Debug)]
pub struct WriteForm {
    workspace: Arc<Workspace>,
    review: Arc<Review>,
    framework: Arc<Framework>,
    book: Arc<RequestBook>,
    /// The guests among them join those who answer by form already.
    members: Vec<MemberId>,
    tool: FormTool,
    path: PathBuf,
    overwrite: Overwrite,
    language: Locale,
}

impl WriteForm {
    /// Creates the form for the recipients of `ask`.
    pub fn new(ask: Ask, tool: FormTool, path: PathBuf) -> Self {
        let Ask { workspace, review, framework, book, members, overwrite, language, .. } = ask;
        let members = members.into_iter().map(|(member, _)| member).collect();
        Self { workspace, review, framework, book, members, tool, path, overwrite, language }
    }

    fn guests(&self) -> Vec<MemberId> {
        let is_asked =
            |it: &&Member| uses_form(&self.book, it) || (it.guest && self.members.contains(&it.id));
        self.workspace.members_by_seniority().filter(is_asked).map(|it| it.id).collect()
    }

    /// Returns the form. It keeps its link if it is the same as before.
    fn to_outline(&self, framework: &Framework) -> FormOutline {
        let mut parts: Vec<FormPart> = Vec::new();
        for guest in self.guests() {
            let asked = self.review.questions_asked_of(framework, guest);
            let questions: Vec<NodeId> = asked.iter().map(|it| it.id.clone()).collect();
            if questions.is_empty() || parts.iter().any(|it| it.questions == questions) {
                continue;
            }
            let nodes = assignment::nodes_of(framework, &self.review, guest);
            let area =
                assignment::area_of(framework, &self.review, &nodes).map(assignment::area_name);
            // Two sets can differ only in questions without levels, and then have the same area.
            let title = match area.filter(|area| parts.iter().all(|it| it.title != *area)) {
                Some(area) => area.to_owned(),
                None => spoken_name(&labels::member_name(&self.workspace, guest)),
            };
            parts.push(FormPart { title, questions });
        }
        // In a form without branching, people scroll past all sections above their own.
        parts.sort_by_key(|it| it.questions.len());
        let has_choice = parts.len() > 1;
        let same =
            self.book.form(self.review.id).filter(|it| it.tool == self.tool && it.parts == parts);
        let link = same.map_or_default(|it| it.link.clone());
        FormOutline { review: self.review.id, tool: self.tool, parts, has_choice, link }
    }

    fn compose(&self) -> Result<(FormOutline, Vec<u8>), Advice> {
        let framework = &self.framework.in_language(self.language.code());
        let outline = self.to_outline(framework);
        let names = question_text::question_names(framework);
        if outline.parts.is_empty() {
            return Err(Advice::new(tr!("ask-form-nobody"), ""));
        }
        let question =
            |id: &NodeId| Some(FormQuestion::new(framework, framework.node(id)?, names.get(id)?));
        let sections = outline
            .parts
            .iter()
            .map(|it| (it.title.clone(), it.questions.iter().filter_map(question).collect()));
        let assessment = self.workspace.assessments.get(&self.review.assessment);
        let description = [
            if outline.has_choice { tr!("ask-form-own-section") } else { "" },
            tr!("ask-form-how"),
            &describe_readers(self.tool, &self.review),
        ];
        let content = FormContent {
            title: format!("{}, {}", assessment.map_or("", |it| &it.title), self.review.title),
            description: labels::join_filled(&description, " "),
            sections: sections.collect(),
        };
        let bytes = match self.tool {
            FormTool::Microsoft => microsoft::write(&content)?,
            FormTool::Google => google::write(&content).into_bytes(),
            FormTool::LimeSurvey => limesurvey::write(&content).into_bytes(),
        };
        Ok((outline, bytes))
    }
}

impl UseCase for WriteForm {
    type Done = RequestsWritten;
    type Facts = RequestsWritten;

    fn preview(&self, context: CaseContext<'_>) -> Result<Preview, CaseError> {
        context.seen()?.may(Permission::Ask(self.review.id))?;
        let given = self.path.extension().unwrap_or_default();
        let allowed = extensions(self.tool);
        if !allowed.iter().any(|it| given.eq_ignore_ascii_case(it)) {
            return Err(Advice::new(tr!("ask-form-extension", extension = allowed[0]), "").into());
        }
        Ok(Preview::default())
    }

    async fn run(&self, node: &NodeHandle) -> Result<RequestsWritten, CaseError> {
        let (form, bytes) = i18n::with_locale(self.language, || self.compose())?;
        let name = self.path.file_name().unwrap_or_default().display().to_string();
        let file = OutgoingFile { name, bytes, members: self.guests(), mail: None };
        let path = ask::save(self.path.clone(), &file, self.overwrite)?;
        let route = Some(AnswerRoute::WebPage);
        let asked = file
            .members
            .iter()
            .map(|it| AskedMember { member: *it, address: None, route, entry: None })
            .collect();
        let settings = RequestSettings { opening: None, form: Some(form) };
        let book = node.record_requests(self.workspace.id, self.review.id, asked, settings).await?;
        Ok(RequestsWritten {
            files: vec![RequestFile::new(file, path)],
            book,
            submissions: Vec::new(),
        })
    }

    fn outcome(
        &self,
        _context: CaseContext<'_>,
        done: RequestsWritten,
        _saved: &[EnvelopeId],
    ) -> Result<Outcome<RequestsWritten>, CaseError> {
        let mut details = Vec::from_iter(done.book.form(self.review.id).map(describe_steps));
        details.push(tr!("ask-form-vouches").to_owned());
        let headline = tr!("ask-form-saved", name = self.path.display().to_string());
        Ok(Outcome { details, ..Outcome::new(done, headline) })
    }
}
