//! Writes the mails of the dialog, hands them to the user's mail program, and notes which were
//! opened and sent.

use std::{sync::Arc, time::Duration};

use egui::Context;
use muster_core::{
    collect::contact::ContactStatus,
    text::i18n::{self, tr},
    use_case::node_calls::NoteBundleSaved,
};
use muster_intake::{
    ask::{Ask, AskPurpose, AskTarget, RequestFile, answers::EmailAnswers},
    status::request::{self, AskStatus},
};
use muster_model::content::edit::Contact;
use muster_sync::format::request_book::{
    AskedMember, AskedOwner, ContactEntry, ContactEvent, Letter,
};
use muster_system::{local_time, output_files::Overwrite};

use super::{
    AskDialog,
    data::{self, AskRow, MailPart, RequestMedium},
};
use crate::{
    collect::{PageState, action::record_contacts},
    command::Effect,
    files,
    page::PageContext,
    state::{settings::MailWay, toasts::ToastKind},
};

/// Time after which a mail program that hasn't failed counts as started. Some run until the user
/// quits them.
const START_TIME: Duration = Duration::from_secs(2);

impl AskDialog {
    /// Returns the use case that writes to respondents.
    pub(super) fn to_case(&self, cx: &PageContext<'_, PageState>) -> Option<Ask> {
        let shown = cx.shown()?;
        let is_sheets = self.medium == RequestMedium::Sheets;
        let (target, overwrite) = if is_sheets {
            (AskTarget::Sheets(cx.page_state.ask.folder.value()?.clone()), Overwrite::Never)
        } else {
            (AskTarget::Outbox(cx.state.workspace_folder().unwrap_or_default()), Overwrite::Allowed)
        };
        Some(Ask {
            workspace: Arc::clone(&cx.synced_workspace()?.workspace),
            review: Arc::clone(shown.review),
            framework: Arc::clone(shown.framework),
            members: self
                .rows
                .iter()
                .filter_map(|it| Some((it.member?, Some(it.address.clone()))))
                .collect(),
            opening: self.opening.clone(),
            book: Arc::clone(&self.book),
            purpose: match (&self.form, self.medium) {
                (Some(form), _) => AskPurpose::AnswersAt(form.link.clone()),
                (None, RequestMedium::Thanks) => AskPurpose::Thanks,
                (None, RequestMedium::Update) => AskPurpose::Update,
                (None, RequestMedium::NewRelay) => AskPurpose::NewRelay,
                (None, RequestMedium::Mails) => AskPurpose::AnswersByMail,
                (None, RequestMedium::Sheets | RequestMedium::Status | RequestMedium::Work(_)) => {
                    AskPurpose::Answers
                }
            },
            tracks_opening: !is_sheets,
            target,
            overwrite,
            language: i18n::current_locale(),
            now: cx.now,
        })
    }

    /// Returns the reason why the files can't be written, if there is one.
    pub(super) fn find_problem(&self, cx: &PageContext<'_, PageState>) -> Option<String> {
        if self.rows.is_empty() {
            return Some(tr!("ask-nobody").to_owned());
        }
        if self.needs_form_file() {
            return Some(tr!("ask-form-unsaved").to_owned());
        }
        data::wrong_address(&self.rows).or_else(|| self.to_case(cx)?.find_form_problem())
    }

    /// Begins to write the files.
    pub(super) fn write(&mut self, cx: &mut PageContext<'_, PageState>) {
        let Some(case) = self.to_case(cx) else { return };
        self.written = if self.medium == RequestMedium::Status {
            let to_owner =
                |it: &AskRow| Some(AskedOwner { address: it.address.clone(), ..it.owner.clone()? });
            let Ask { workspace, review, target, overwrite, language, .. } = case;
            let owners = self.rows.iter().filter_map(to_owner).collect();
            cx.start_quietly(AskStatus {
                workspace,
                review: review.id,
                owners,
                target,
                overwrite,
                language,
            })
        } else if let (RequestMedium::Work(work), [row]) = (self.medium, self.rows.as_slice()) {
            let recipient =
                Contact { name: row.name.clone(), address: row.address.trim().to_owned() };
            let Ask { workspace, review, target, language, .. } = case;
            cx.start_quietly(EmailAnswers { work, workspace, review, recipient, target, language })
        } else {
            cx.start_quietly(case)
        };
    }

    /// Returns the file for the row at `index`, once it is written.
    pub(super) fn file_of(&self, index: usize) -> Option<&RequestFile> {
        let files = &self.written.value()?.facts.files;
        match self.rows.get(index)?.member {
            Some(member) => files.iter().find(|it| it.members.contains(&member)),
            None => files.get(index),
        }
    }

    /// Takes over the written files, hands over the wanted one, and follows the mail programs that
    /// were started.
    pub(super) fn advance(&mut self, ctx: &Context, cx: &mut PageContext<'_, PageState>) {
        if self.written.is_running()
            && let Some(outcome) = self.written.poll().value()
        {
            self.book = Arc::clone(&outcome.facts.book);
            cx.page_state.page.show_requests(Arc::clone(&self.book));
            for row in &mut self.rows {
                row.is_opened |= self.medium == RequestMedium::Sheets;
            }
        }
        if !self.written.is_running()
            && let Some((index, part)) = self.wanted.take()
        {
            self.hand_over(ctx, cx, index, part);
        }
        for (index, since, mut launch) in std::mem::take(&mut self.launches) {
            match launch.take() {
                Some(Err(_)) => self.failure = Some(tr!("ask-no-program")),
                None if ctx.input(|it| it.time) - since < START_TIME.as_secs_f64() => {
                    self.launches.push((index, since, launch));
                    ctx.request_repaint_after(START_TIME);
                }
                Some(Ok(())) | None => self.tick(cx, index),
            }
        }
    }

    fn hand_over(
        &mut self,
        ctx: &Context,
        cx: &mut PageContext<'_, PageState>,
        index: usize,
        part: MailPart,
    ) {
        let Some(RequestFile { path, mail, .. }) = self.file_of(index).cloned() else { return };
        let Some(mail) = mail else { return cx.push_effect(Effect::OpenFile(path)) };
        self.current = index;
        self.failure = None;
        let link = mail.to_link();
        let copy = |it| Effect::Copy(it, tr!("ask-copied"));
        if part == MailPart::Whole
            && cx.state.settings.mail_way != MailWay::File
            && let Some(file) = &mail.attachment
        {
            cx.push_effect(Effect::ShowInFolder(path.with_file_name(&file.name)));
        }
        match (part, cx.state.settings.mail_way) {
            (MailPart::Address, _) => cx.push_effect(copy(mail.address)),
            (MailPart::Subject, _) => cx.push_effect(copy(mail.text.subject)),
            (MailPart::Whole, MailWay::File | MailWay::NewMail)
                if self.launches.iter().any(|&(launched, ..)| launched == index) => {}
            (MailPart::Whole, MailWay::File) => {
                self.launches.push((index, ctx.input(|it| it.time), files::launch_file(ctx, path)));
            }
            (MailPart::Whole, MailWay::NewMail) if link.is_too_long() => {
                self.failure = Some(tr!("ask-link-long"));
            }
            (MailPart::Whole, MailWay::NewMail) => {
                if !link.has_text {
                    ctx.copy_text(mail.text.body);
                    let headline = tr!("ask-paste").to_owned();
                    let remedy = tr!("ask-paste-about").to_owned();
                    cx.show(ToastKind::Done, headline, remedy);
                }
                let launch = files::launch_mail_link(ctx, link.url);
                self.launches.push((index, ctx.input(|it| it.time), launch));
            }
            (MailPart::Whole, MailWay::Copy) => {
                cx.push_effect(copy(mail.text.body));
                self.tick(cx, index);
            }
        }
    }

    /// Notes that the user has the mail of the row at `index`.
    pub(super) fn tick(&mut self, cx: &mut PageContext<'_, PageState>, index: usize) {
        let recipients = data::recipients(&self.rows, index);
        self.note(cx, recipients.iter().filter_map(|it| self.rows.get(*it)), ContactEvent::Opened);
        for (index, row) in self.rows.iter_mut().enumerate() {
            row.is_opened |= recipients.contains(&index);
        }
    }

    fn note<'a>(
        &self,
        cx: &mut PageContext<'_, PageState>,
        rows: impl Iterator<Item = &'a AskRow>,
        event: fn(Letter) -> ContactEvent,
    ) {
        // A member's waiting mail is a request or the thanks, which this mail doesn't send.
        if matches!(self.medium, RequestMedium::NewRelay | RequestMedium::Update) {
            return;
        }
        let Some(review) = cx.review() else { return };
        let to_change = |member| {
            let letter = ContactStatus::new(&self.book.contacts, review.id, member).unsent_letter?;
            Some(AskedMember::noting(member, ContactEntry::new(event(letter), cx.now)))
        };
        let changes = rows.filter_map(|it| it.member).filter_map(to_change).collect();
        record_contacts(cx, review.id, changes);
    }

    /// Notes that the user has sent the mails that they opened.
    pub(super) fn mark_as_sent(&self, cx: &mut PageContext<'_, PageState>) {
        self.note(cx, self.rows.iter().filter(|it| it.is_opened), ContactEvent::Sent);
        if matches!(self.medium, RequestMedium::Work(_))
            && let Some((workspace, written)) = cx.state.workspace.zip(self.written.value())
        {
            cx.run(NoteBundleSaved { workspace, submissions: written.facts.submissions.clone() });
        }
        if self.medium == RequestMedium::Status
            && let Some(workspace) = cx.workspace()
        {
            let sent = request::last_written(&self.book)
                .iter()
                .zip(&self.rows)
                .filter(|(_, row)| row.is_opened);
            let today = local_time::local_day(cx.now);
            let intents: Vec<_> = sent
                .filter_map(|(request, _)| request::mark_as_sent(workspace, request, today))
                .collect();
            cx.apply(&intents);
        }
    }
}
