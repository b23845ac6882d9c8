//! One reply: its text beside its answers, the question about its sender, and the parts that
//! weren't read.

use std::collections::BTreeSet;

use egui::{CornerRadius, Rect, RichText, Shape, Stroke, Ui};
use muster_core::{
    collect::contact::ContactState,
    import::merge::OlderValues,
    text::{
        i18n::{self, tr},
        labels,
    },
};
use muster_intake::response::{
    ReceivedResponse, describe,
    preview::{PreviewRow, PreviewedResponse},
};
use muster_intake::status::find_action;
use muster_model::snapshot::Workspace;

use super::{
    RepliesState,
    answer_row::AnswerRow,
    split_row::{self, RowKind},
};
use crate::{
    files,
    page::long_list::{LongList, RowNeed},
    theme::{self, icon},
    widgets::{Button, field, layout, picker, popup, text},
};

/// Largest number of lines above the answers. A longer text goes below them, so that they stay in
/// sight.
const MAX_LINES_ABOVE: usize = 4;
/// Height of the strips by which the parts of a reply that were in view are noted.
const STRIP: f32 = 8.0;

/// The part of a reply that is shown, and that has been in view.
#[derive(Debug, Clone, Default)]
struct Folding {
    shows_all_questions: bool,
    shows_whole_text: bool,
    seen_strips: BTreeSet<u16>,
}

impl Folding {
    /// Notes the strips of `card` that are in view. Returns whether all of them have been.
    fn note_view(&mut self, ui: &Ui, card: Rect) -> bool {
        let middle = |strip: u16| f32::from(strip).mul_add(STRIP, card.top() + STRIP / 2.0);
        let strips = || (0..=u16::MAX).take_while(|it| middle(*it) < card.bottom());
        // Behind a dialog, and while sizes are measured, nothing can be read.
        if !ui.is_sizing_pass() && ui.memory(|it| it.top_modal_layer().is_none()) {
            let view = ui.clip_rect().y_range();
            self.seen_strips.extend(strips().filter(|it| view.contains(middle(*it))));
        }
        strips().all(|it| self.seen_strips.contains(&it))
    }
}

/// A reply as it compares with the recorded answers.
#[derive(Debug, Clone, Copy)]
pub(super) struct ShownReply<'a> {
    pub previewed: &'a PreviewedResponse,
}

impl<'a> ShownReply<'a> {
    fn response(self) -> &'a ReceivedResponse {
        &self.previewed.response
    }

    /// Counts its clear answers, or names the state that it reports.
    fn summary(self) -> String {
        let n = self.previewed.changes.len() + self.previewed.same;
        if n == 0
            && let Some(outdated) = describe::outdated(self.previewed)
        {
            return outdated;
        }
        let notice = self.response().context.notices.iter().find(|it| it.is_ticked);
        notice.map_or_else(|| tr!("bundles-n-answers", n = n), |it| it.state.label().to_owned())
    }

    /// Says what needs the user's attention, if anything does.
    fn open_matter(self) -> Option<String> {
        if self.previewed.obstacle.is_some() && self.response().has_answers() {
            return Some(tr!("reply-on-hold").to_owned());
        }
        let n = self.previewed.count_open();
        (n > 0).then(|| tr!("reply-open-lines", n = n))
    }

    /// Draws the reply, and stores the user's decisions in `state`.
    pub(super) fn ui(self, ui: &mut Ui, state: &mut RepliesState, workspace: &Workspace) {
        let mut edited = self.response().clone();
        let id = ui.make_persistent_id(("reply", state.times_opened));
        let mut folding: Folding = ui.data(|it| it.get_temp(id)).unwrap_or_default();
        self.draw_doubt(ui, workspace, &mut edited);
        let colors = theme::colors(ui);
        let line = Stroke::new(1.0, colors.line);
        let card = layout::card_frame(colors).inner_margin(0).show(ui, |ui| {
            ui.spacing_mut().item_spacing.y = 0.0;
            let background = ui.painter().add(Shape::Noop);
            self.draw_head(ui, (state, &mut folding), workspace, &mut edited);
            layout::keyed(ui, "offer", |ui| self.draw_offer(ui, &mut edited));
            self.draw_body(ui, (state, &mut folding), workspace, &mut edited);
            let (left, _) = ui.min_rect().split_left_right_at_fraction(split_row::WORDS_SHARE);
            let corners = CornerRadius { ne: 0, se: 0, ..theme::CORNER_CARD.into() };
            ui.painter().set(background, Shape::rect_filled(left, corners, colors.page));
            ui.painter().vline(left.right(), left.y_range(), line);
        });
        edited.context.is_read |= folding.note_view(ui, card.response.rect);
        ui.data_mut(|it| it.insert_temp(id, folding));
        self.draw_rest(ui, workspace, &mut edited);
        if edited != *self.response() {
            state.replace(self.response(), Some(edited));
        }
    }

    /// Asks what it means that the reply leaves last time's answers open. Only the user can tell, so
    /// neither choice is preset, and neither records anything.
    fn draw_rest(self, ui: &mut Ui, workspace: &Workspace, edited: &mut ReceivedResponse) {
        let (n, context) = (self.previewed.rest, &edited.context);
        if n == 0 && !context.keeps_rest {
            return;
        }
        let chosen = [context.awaits_more, context.keeps_rest].iter().position(|it| *it);
        let count = if n > 0 { tr!("reply-unanswered", n = n) } else { String::new() };
        let name = describe::sender_name(workspace, edited);
        split_row::with_controls(
            ui,
            |ui| text::optional(ui, text::muted, &count),
            |ui| match picker::segmented(
                ui,
                &name,
                &[tr!("reply-wait"), tr!("reply-nothing-else")],
                chosen,
            ) {
                Some(0) => (edited.context.awaits_more, edited.context.keeps_rest) = (true, false),
                Some(_) => edited.keep_rest(),
                None => {}
            },
        );
    }

    /// Says why the reply can't be recorded, and asks who sent it.
    fn draw_doubt(self, ui: &mut Ui, workspace: &Workspace, edited: &mut ReceivedResponse) {
        let is_automatic = !edited.has_answers()
            && (!edited.context.unread.is_empty() || !edited.context.notices.is_empty());
        if is_automatic {
            return;
        }
        let Some(reason) = describe::obstacle(workspace, self.previewed) else { return };
        let confirms = |ui: &mut Ui, name: &str| {
            Button::secondary(&tr!("reply-give", name = name)).ui(ui).clicked()
        };
        layout::callout(ui, theme::colors(ui).warn, icon::CIRCLE_USER, |ui| {
            text::body(ui, &reason);
            ui.horizontal_wrapped(|ui| {
                if edited.respondent.is_none() || edited.is_foreign {
                    let mut candidates = self.response().context.candidates.iter();
                    if let Some(member) =
                        candidates.find(|it| confirms(ui, &labels::member_name(workspace, **it)))
                    {
                        edited.assign_to(*member);
                    }
                    let name = tr!("ask-whose-of", origin = describe::origin(edited));
                    let button = Button::secondary(tr!("ask-whose")).name(&name).ui(ui);
                    popup::show(&button, |ui| draw_people(ui, workspace, edited));
                }
            });
        });
    }

    /// Draws the button that takes older answers.
    fn draw_offer(self, ui: &mut Ui, edited: &mut ReceivedResponse) {
        let Some(reason) = describe::outdated(self.previewed)
            .filter(|_| edited.context.older == OlderValues::List)
        else {
            return;
        };
        let line = |ui: &mut Ui| text::optional(ui, text::small, &reason);
        let button = |ui: &mut Ui| {
            if Button::secondary(tr!("reply-take-older")).ui(ui).clicked() {
                edited.context.older = OlderValues::Take;
            }
        };
        split_row::draw(
            ui,
            RowKind::Plain,
            |_| {},
            |ui| split_row::with_controls(ui, line, button),
        );
    }

    fn draw_head(
        self,
        ui: &mut Ui,
        (state, folding): (&mut RepliesState, &mut Folding),
        workspace: &Workspace,
        edited: &mut ReceivedResponse,
    ) {
        let response = self.response();
        let sender = |ui: &mut Ui| {
            let name = describe::sender_name(workspace, response);
            let origin =
                if response.address.is_empty() { &response.source } else { &response.address };
            ui.spacing_mut().interact_size.y = 0.0;
            ui.horizontal(|ui| {
                text::strong_line(ui, &name);
                if *origin != name {
                    text::optional(ui, text::small_line, origin);
                }
            });
        };
        let menu = |ui: &mut Ui| {
            let button = Button::icon_only(icon::ELLIPSIS, tr!("reply-more")).ui(ui);
            popup::show(&button, |ui| self.draw_menu(ui, (state, folding), workspace, edited));
        };
        let title = |ui: &mut Ui| {
            ui.spacing_mut().interact_size.y = 0.0;
            ui.horizontal_wrapped(|ui| {
                text::strong(ui, &self.summary());
                if let Some(open) = self.open_matter() {
                    ui.label(RichText::new(open).color(theme::colors(ui).warn.ink));
                }
            });
        };
        split_row::draw(ui, RowKind::Head, sender, |ui| split_row::with_controls(ui, title, menu));
    }

    fn draw_menu(
        self,
        ui: &mut Ui,
        (state, folding): (&mut RepliesState, &mut Folding),
        workspace: &Workspace,
        edited: &mut ReceivedResponse,
    ) {
        let toggle = |ui: &mut Ui, label, is_on: &mut bool| {
            *is_on ^= picker::list_entry(ui, *is_on, label).clicked();
        };
        let is_new = edited.original.is_some();
        if !edited.context.text.is_empty() {
            toggle(ui, tr!("reply-whole"), &mut folding.shows_whole_text);
        }
        if picker::list_entry(ui, false, tr!("reply-discard")).clicked() {
            state.replace(self.response(), None);
        }
        if is_new {
            toggle(ui, tr!("ask-attach"), &mut state.attaches_originals);
            ui.add_space(theme::S);
            text::caption(ui, tr!("ask-whose"));
            draw_people(ui, workspace, edited);
        }
    }

    fn draw_body(
        self,
        ui: &mut Ui,
        (state, folding): (&mut RepliesState, &mut Folding),
        workspace: &Workspace,
        edited: &mut ReceivedResponse,
    ) {
        let context = &self.response().context;
        let count =
            if self.response().answers.iter().all(|it| it.words.is_empty()) && context.keeps_rest {
                // Last time's answers must not push the only words out of sight.
                context.remarks.len()
            } else if context.remarks_above > MAX_LINES_ABOVE {
                0
            } else {
                context.remarks_above
            };
        let (above, below) = context.remarks.split_at(count.min(context.remarks.len()));
        let [above, below] = [above, below].map(|it| self.lines_without_row(it));
        if !above.is_empty() {
            split_row::draw(ui, RowKind::Plain, |ui| draw_lines(ui, &above), |_| {});
        }
        draw_answers(ui, folding, workspace, self.previewed, edited);
        let has_nothing_else =
            context.remarks.is_empty() && edited.answers.is_empty() && edited.respondent.is_none();
        let below = if folding.shows_whole_text || has_nothing_else {
            std::slice::from_ref(&context.text)
        } else {
            &below
        };
        split_row::draw(
            ui,
            RowKind::Plain,
            |ui| draw_lines(ui, below),
            |ui| {
                ui.spacing_mut().item_spacing.y = theme::XS;
                ui.add_space(split_row::TEXT_OFFSET);
                self.draw_unread(ui, state);
                self.draw_overdue(ui, state, workspace);
                // A reply without answers is usual if nothing has changed.
                let is_usual = self.previewed.rest > 0 || context.keeps_rest;
                let notices = edited.context.notices.iter_mut();
                for notice in notices.filter(|it| !is_usual || it.state != ContactState::Declined) {
                    let label = notice.describe(workspace);
                    field::bare_tick(ui, &mut notice.is_ticked, &label);
                }
            },
        );
    }

    /// Draws a tick for each overdue action of the sender, because their words may report it done.
    fn draw_overdue(self, ui: &mut Ui, state: &mut RepliesState, workspace: &Workspace) {
        let ReceivedResponse { review, respondent: Some(sender), .. } = *self.response() else {
            return;
        };
        let actions = state.overdue.iter().filter_map(|it| find_action(workspace, review, *it));
        for action in actions.filter(|it| it.is_assigned_to(Some(sender)) && it.routine.is_none()) {
            let mut is_done = action.is_closed();
            layout::keyed(ui, action.id, |ui| {
                field::bare_tick(ui, &mut is_done, &tr!("plan-done-of", title = &action.title))
            });
            if is_done != action.is_closed() {
                state.ticked = Some((action.id, review));
            }
        }
    }

    /// Returns `lines` without those that a row shows already, because they mention its question.
    fn lines_without_row(self, lines: &[String]) -> Vec<String> {
        let has_row = |line: &String| self.previewed.rows.iter().any(|it| it.answer.words == *line);
        lines.iter().filter(|it| !has_row(it)).cloned().collect()
    }

    /// Names the parts that weren't read. Documents can be opened.
    fn draw_unread(self, ui: &mut Ui, state: &mut RepliesState) {
        let context = &self.response().context;
        for line in &self.previewed.unread {
            text::muted(ui, &describe::unread(line));
            if let Some(file) = context
                .attachments
                .iter()
                .find(|it| it.name == line.text && files::is_document(&it.name))
                && Button::link(&tr!("home-open", name = &file.name)).ui(ui).clicked()
            {
                state.opening = files::copy_read_only(ui.ctx(), &file.name, file.bytes.clone());
            }
        }
    }
}

fn draw_lines(ui: &mut Ui, lines: &[String]) {
    ui.spacing_mut().item_spacing.y = 2.0;
    for line in lines {
        text::optional(ui, text::body, line);
    }
}

/// Draws a menu entry for each person whom the reply can be recorded for.
fn draw_people(ui: &mut Ui, workspace: &Workspace, edited: &mut ReceivedResponse) {
    let is_me = |id| edited.can_be_own() && workspace.me == Some(id);
    let members = workspace.members.values().filter(|it| it.removed.is_none());
    let mut people: Vec<_> = members.filter(|it| it.guest || is_me(it.id)).collect();
    people.sort_by_key(|it| it.name.to_lowercase());
    for person in people {
        if picker::list_entry(ui, edited.respondent == Some(person.id), &person.name).clicked() {
            edited.assign_to(person.id);
            // The user knows their own words.
            edited.context.is_read |= !person.guest;
        }
    }
}

fn draw_answers(
    ui: &mut Ui,
    folding: &mut Folding,
    workspace: &Workspace,
    previewed: &PreviewedResponse,
    edited: &mut ReceivedResponse,
) {
    let review = workspace.reviews.get(&edited.review);
    let Some(framework) = review.and_then(|it| workspace.framework_of(it)) else { return };
    let framework = &framework.in_language(i18n::current_locale().code());
    let mut rows: Vec<&PreviewRow> = previewed.rows.iter().collect();
    // A reply in free words stands beside its open questions.
    let context = &edited.context;
    folding.shows_all_questions |= rows.is_empty()
        && previewed.rest == 0
        && !context.remarks.is_empty()
        && context.notices.is_empty();
    if folding.shows_all_questions {
        rows.extend(&previewed.blank_rows);
        let questions = framework.questions();
        rows.sort_by_cached_key(|row| questions.iter().position(|it| it.id == row.answer.question));
    }
    LongList::show(ui, "answers", rows.len(), |ui, list| {
        for row in rows {
            list.row(ui, RowNeed::InView, |ui| {
                let Some(question) = framework.node(&row.answer.question) else { return };
                let draw = |ui: &mut Ui| AnswerRow { framework, question, row }.ui(ui);
                let answer = layout::keyed(ui, &question.id, draw).inner;
                if answer != row.answer {
                    edited.set_answer(answer);
                }
            });
        }
    });
    // Words such as “2 on both” are answers that only the user can place.
    if !folding.shows_all_questions && !previewed.blank_rows.is_empty() {
        let link = |ui: &mut Ui| {
            folding.shows_all_questions = Button::link(tr!("reply-show-all")).ui(ui).clicked();
        };
        split_row::draw(ui, RowKind::Plain, |_| {}, link);
    }
}
