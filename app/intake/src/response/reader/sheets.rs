//! Reads the answers in a sheet that was sent back.

use std::sync::Arc;

use muster_base::names::is_same_name;
use muster_core::{collect::last_time::last_answers, text::explain::row_problem};
use muster_formats::answers::sheet::{self, AnswerEntry, AnswerSheet};
use muster_model::snapshot::Review;
use muster_scoring::{answer::AnswerRoute, framework::Framework};
use muster_sync::format::request_book::SentRequest;
use muster_system::local_time;

use super::{FileProblemReason, ResponseOrigin, ResponseReader};
use crate::{
    ask::request_code::contains_code,
    response::{
        AnswerDoubt, ReceivedAnswer, ReceivedResponse, UnreadLine, UnreadReason,
        sender::SenderDoubt,
    },
};

impl ResponseReader<'_> {
    /// Reads the response in a sheet, which may be a file or attached to a mail.
    pub(super) fn read_sheet_response(&mut self, origin: &ResponseOrigin<'_>, bytes: &[u8]) {
        if !self.budget.spend_on_sheet(bytes) {
            return self.add_problem(origin.source, FileProblemReason::TooLarge);
        }
        let titles = sheet::read_titles(bytes);
        let request = titles.iter().find_map(|it| self.codes.find(it)).map(|(request, _)| request);
        let review = request.map_or(self.context.review, |it| self.asked_review(it));
        let Some(questions) = self.questions(review) else {
            return self.add_problem(origin.source, FileProblemReason::NoFramework);
        };
        match sheet::read_valid_rows(bytes, &questions.framework) {
            Ok((read, mut problems)) => {
                let mut response = self.empty_sheet_response(origin, request, bytes);
                if request.is_none() {
                    response.is_foreign = titles.iter().any(|it| contains_code(it));
                    self.add_named_origin(&mut response, &read, &questions.framework);
                }
                response.answers = read
                    .entries
                    .into_iter()
                    .map(|(id, entry)| ReceivedAnswer::new(id, entry))
                    .collect();
                for (question, words, entry) in read.unclear {
                    problems.retain(|it| it.line != entry.line);
                    response.answers.extend(questions.read_cell(&question, &words, entry.note));
                }
                let line = |text, reason| UnreadLine { text, reason };
                let columns =
                    read.unread_columns.into_iter().map(|it| line(it, UnreadReason::UnknownColumn));
                let rows = problems.iter().map(|it| line(row_problem(it), UnreadReason::SheetRow));
                let sheets =
                    read.unread_sheets.into_iter().map(|it| line(it, UnreadReason::OtherSheet));
                let struck =
                    read.struck_out.into_iter().map(|it| line(it, UnreadReason::StruckOut));
                response.context.unread = sheets.chain(columns).chain(rows).chain(struck).collect();
                for (question, rows) in read.differing {
                    let words = rows.join(" … ");
                    let doubt = Some(AnswerDoubt::Twice);
                    response.set_answer(ReceivedAnswer {
                        words,
                        doubt,
                        ..ReceivedAnswer::blank(question)
                    });
                }
                for (cell, text, question) in read.comments {
                    match question {
                        Some(question) => response.add_comment(question, &text),
                        None => response.context.remarks.push(format!("{cell}: {text}")),
                    }
                }
                if request.is_some() {
                    self.hold_back_unsaved(&mut response, bytes);
                }
                self.list_changed_questions(&mut response, &questions.framework);
                self.add_response(response);
            }
            Err(_)
                if request.is_none()
                    && muster_formats::answers::names_questions(bytes, &questions.framework) =>
            {
                self.add_problem(origin.source, FileProblemReason::Table);
            }
            Err(problems) => self.add_problem(origin.source, FileProblemReason::Sheet(problems)),
        }
    }

    /// Like [`Self::empty_response`]. Outside a mail, a workbook is dated by the time of its last
    /// saving.
    fn empty_sheet_response(
        &self,
        origin: &ResponseOrigin<'_>,
        request: Option<&SentRequest>,
        bytes: &[u8],
    ) -> ReceivedResponse {
        let stated = sheet::read_saving_time(bytes).unwrap_or_default();
        let is_unsaved = stated == sheet::NEVER_SAVED;
        let saved =
            local_time::parse_moment(&stated).filter(|it| !is_unsaved && *it <= self.context.now);
        let dated = ResponseOrigin { sent: origin.sent.or(saved), ..*origin };
        self.empty_response(&dated, request, AnswerRoute::Sheet)
    }

    /// Holds back the answers of a requested sheet that no one has saved or sent back by email.
    /// Muster may have filled them in, and the file may be the user's own copy.
    fn hold_back_unsaved(&self, response: &mut ReceivedResponse, bytes: &[u8]) {
        let is_unsaved = sheet::read_saving_time(bytes).is_some_and(|it| it == sheet::NEVER_SAVED);
        if !is_unsaved || !response.address.is_empty() || self.first_day(response.review).is_none()
        {
            return;
        }
        let workspace = self.context.workspace;
        let last = workspace.reviews.get(&response.review).zip(response.respondent);
        let last = last.map_or_default(|(review, it)| last_answers(workspace, review, it));
        let repeats_last = |answer: &ReceivedAnswer| {
            let AnswerEntry { value, note, .. } = &answer.entry;
            last.get(&answer.question).is_some_and(|it| value.as_ref() == Some(it))
                && note.as_deref().is_none_or(str::is_empty)
        };
        if !response.context.predates_review && response.answers.iter().all(repeats_last) {
            // Like an email without answers: the user says whether it means that nothing changed.
            response.answers.clear();
        } else {
            response.context.predates_review = true;
        }
    }

    /// Adds the name and the review that an exported sheet gives. The review must be in this
    /// workspace.
    fn add_named_origin(
        &self,
        response: &mut ReceivedResponse,
        sheet: &AnswerSheet,
        framework: &Framework,
    ) {
        if let Some(name) = &sheet.respondent {
            response.doubt = Some(SenderDoubt::NoCode { name: name.clone() });
            let me = self.context.workspace.own_member();
            if response.address.is_empty() && me.is_some_and(|it| is_same_name(&it.name, name)) {
                response.respondent = self.context.workspace.me;
            }
        }
        let Some(title) = &sheet.review else { return };
        let workspace = self.context.workspace;
        let is_meant = |candidate: &&Arc<Review>| {
            let hash = workspace.framework_of(candidate).map(|it| it.hash());
            candidate.title == *title && hash == Some(framework.hash())
        };
        match workspace.reviews.values().find(is_meant) {
            Some(review) => (response.review, response.is_review_named) = (review.id, true),
            None => response.is_foreign = true,
        }
    }
}
