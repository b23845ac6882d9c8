//! Files that ask members for their answers: a mail for each member, and a calendar reminder for
//! the due day.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs, io,
    path::{Path, PathBuf},
};

use muster_base::{ids::MemberId, time::Timestamp};
use muster_core::{
    collect::participation::MissingRespondent,
    import::file_kind::{FileKind, client_file_name},
    text::{i18n::tr, labels},
};
use muster_report::CalendarReminder;
use muster_sync::{format::request_book::Letter, store::disk};
use muster_system::output_files::is_device_name;

use super::request::{RequestContext, RequestText};
use crate::{
    form::uses_form,
    mail::{AttachedFile, outgoing::OutgoingMail},
};

/// A file that is ready to be written.
#[derive(Debug, Clone)]
pub struct OutgoingFile {
    pub name: String,
    pub bytes: Vec<u8>,
    /// The recipients; none for the calendar entry, and for a copy of an attachment.
    pub members: Vec<MemberId>,
    /// The mail, if the file is one.
    pub mail: Option<OutgoingMail>,
}

/// Sync files, by the recipients of the email that carries each.
pub type SyncFiles = BTreeMap<Vec<MemberId>, Vec<u8>>;

/// Returns the folder for requests in the folder of a workspace. Its files are replaced each time.
pub fn folder(workspace: &Path) -> PathBuf {
    workspace.join(muster_sync::node::REQUESTS_FOLDER)
}

/// Composes a mail for each of `respondents`, and a reminder if the review has a due day.
pub fn compose(
    context: RequestContext<'_>,
    respondents: &[MissingRespondent<'_>],
    sync_files: &SyncFiles,
    now: Timestamp,
) -> io::Result<Vec<OutgoingFile>> {
    let mut files = Vec::new();
    let mut names = BTreeSet::new();
    let book = context.requests;
    let review = context.review.id;
    let (by_form, by_mail): (Vec<_>, Vec<_>) =
        respondents.iter().partition(|it| uses_form(book, it.member));
    if let Some(form) = book.form(review) {
        for letter in [Letter::Request, Letter::Reminder] {
            let members: Vec<_> = by_form
                .iter()
                .filter(|it| it.letter(book, review) == letter)
                .map(|it| it.member.id)
                .collect();
            files.extend(compose_shared(
                context,
                &SharedText { text: context.write_for_form(form, letter), postscript: None },
                &members,
                sync_files,
                &mut names,
            ));
        }
    }
    for respondent in by_mail {
        let member = respondent.member;
        let name = unique_name(&member.name, &mut names);
        let attachment = if context.attaches_sheet(respondent) {
            Some(AttachedFile { name: format!("{name}.xlsx"), bytes: context.sheet(respondent)? })
        } else {
            sync_files.get(&vec![member.id]).map(|it| name_sync_file(context, &name, it))
        };
        let mail = OutgoingMail {
            name: member.name.clone(),
            address: context.requests.address(context.review.id, member.id).to_owned(),
            text: context.write(respondent),
            attachment,
        };
        files.extend(files_of_mail(&name, mail, vec![member.id]));
    }
    if let Some(due) = context.due().filter(|it| *it >= context.today && !files.is_empty()) {
        let names: Vec<&str> = respondents.iter().map(|it| it.member.name.as_str()).collect();
        let title = context.title();
        let review = &context.review.title;
        let title = tr!("ask-reminder", title = title, review = review);
        let about = tr!("ask-reminder-about", names = names.join(", "));
        let id = format!("{CALENDAR_ID}{}", context.review.id);
        let reminder = CalendarReminder { id: &id, due, now, title: &title, about: &about };
        files.push(OutgoingFile {
            name: format!("{due}.ics"),
            bytes: reminder.to_text().into_bytes(),
            members: Vec::new(),
            mail: None,
        });
    }
    Ok(files)
}

/// Beginning of the id of a request's calendar entry.
const CALENDAR_ID: &str = "muster-request-";

/// Returns whether the file at `path` is the calendar entry of a request.
pub(crate) fn is_calendar_entry(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "ics")
        && fs::read_to_string(path).is_ok_and(|it| it.contains(&format!("UID:{CALENDAR_ID}")))
}

fn name_sync_file(context: RequestContext<'_>, recipient: &str, bytes: &[u8]) -> AttachedFile {
    let parts = [context.workspace.name.as_str(), &context.review.title, recipient];
    AttachedFile {
        name: client_file_name(&parts, FileKind::Bundle.extension()),
        bytes: bytes.to_vec(),
    }
}

/// Returns the file of `mail`, and then a copy of its attachment for programs that can't send that
/// file.
pub(crate) fn files_of_mail(
    name: &str,
    mail: OutgoingMail,
    members: Vec<MemberId>,
) -> Vec<OutgoingFile> {
    let copy = mail.attachment.clone().map(|it| OutgoingFile {
        name: it.name,
        bytes: it.bytes,
        members: Vec::new(),
        mail: None,
    });
    let file = OutgoingFile {
        name: format!("{name}.eml"),
        bytes: mail.to_text().into_bytes(),
        members,
        mail: Some(mail),
    };
    [file].into_iter().chain(copy).collect()
}

/// Composes the thanks to `members`.
pub fn compose_thanks(
    context: RequestContext<'_>,
    members: &[MemberId],
    sync_files: &SyncFiles,
) -> Vec<OutgoingFile> {
    let Some(text) = context.write_thanks() else { return Vec::new() };
    let shared = SharedText { text, postscript: Some(tr!("ask-result-attached")) };
    compose_shared(context, &shared, members, sync_files, &mut BTreeSet::new())
}

/// Composes a mail with the same `text` to `members`.
pub(super) fn compose_news(
    context: RequestContext<'_>,
    text: RequestText,
    members: &[MemberId],
    sync_files: &SyncFiles,
) -> Vec<OutgoingFile> {
    let shared = SharedText { text, postscript: None };
    compose_shared(context, &shared, members, sync_files, &mut BTreeSet::new())
}

/// Groups `members` into the recipients of one text: guests, those with Muster, and each one
/// without an address.
pub(crate) fn group_recipients(
    context: RequestContext<'_>,
    members: &[MemberId],
) -> Vec<Vec<MemberId>> {
    let (unknown, known): (Vec<MemberId>, Vec<MemberId>) =
        members.iter().partition(|it| context.requests.address(context.review.id, **it).is_empty());
    let (guests, with_muster) = known.into_iter().partition(|it| context.workspace.is_guest(*it));
    let groups = [guests, with_muster].into_iter().chain(unknown.into_iter().map(|it| vec![it]));
    groups.filter(|it| !it.is_empty()).collect()
}

/// A text that is the same for many people.
struct SharedText {
    text: RequestText,
    /// A last line for those who get a sync file.
    postscript: Option<&'static str>,
}

/// Composes a mail for each [group](group_recipients) of `members`.
fn compose_shared(
    context: RequestContext<'_>,
    shared: &SharedText,
    members: &[MemberId],
    sync_files: &SyncFiles,
    names: &mut BTreeSet<String>,
) -> Vec<OutgoingFile> {
    let address_of = |it: &MemberId| context.requests.address(context.review.id, *it);
    let mut files = Vec::new();
    for members in group_recipients(context, members) {
        let name = match members.as_slice() {
            [only] => labels::member_name(context.workspace, *only),
            several => tr!("ask-people", n = several.len()),
        };
        let stem = unique_name(&name, names);
        let address = members.iter().map(address_of).collect::<Vec<_>>().join(", ");
        let attachment = sync_files.get(&members).map(|it| name_sync_file(context, &stem, it));
        let mut text = shared.text.clone();
        if let Some(postscript) = shared.postscript
            && attachment.is_some()
        {
            text.body.extend(["\n", postscript, "\n"]);
        }
        files.extend(files_of_mail(
            &stem,
            OutgoingMail { name, address, text, attachment },
            members,
        ));
    }
    files
}

/// Returns a file for each of `mails`, named after its recipient.
pub fn mail_files(mails: &[OutgoingMail]) -> Vec<OutgoingFile> {
    let mut names = BTreeSet::new();
    let to_file = |it: &OutgoingMail| OutgoingFile {
        name: format!("{}.eml", unique_name(&it.name, &mut names)),
        bytes: it.to_text().into_bytes(),
        members: Vec::new(),
        mail: Some(it.clone()),
    };
    mails.iter().map(to_file).collect()
}

/// Composes a workbook for each guest.
pub fn compose_sheets(
    context: RequestContext<'_>,
    respondents: &[MissingRespondent<'_>],
) -> io::Result<Vec<OutgoingFile>> {
    let mut names = BTreeSet::new();
    let guests = respondents.iter().filter(|it| it.member.guest);
    guests
        .map(|it| {
            let name = format!("{}.xlsx", unique_name(&it.member.name, &mut names));
            Ok(OutgoingFile {
                name,
                bytes: context.sheet(it)?,
                members: vec![it.member.id],
                mail: None,
            })
        })
        .collect()
}

/// Writes files to the folder for requests and removes those written before. One that a mail
/// program holds open stays, and a new file of its name gets a number.
pub fn replace(folder: &Path, files: &[OutgoingFile]) -> io::Result<Vec<PathBuf>> {
    fs::create_dir_all(folder)?;
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let remove = if entry.file_type()?.is_dir() { fs::remove_dir_all } else { fs::remove_file };
        remove(entry.path())
            .or_else(|err| if disk::is_in_use(&err) { Ok(()) } else { Err(err) })?;
    }
    let write = |it: &OutgoingFile| {
        let mut path = folder.join(&it.name);
        let mut number = 1;
        while path.exists() {
            number += 1;
            path = folder.join(format!("({number}) {}", it.name));
        }
        fs::write(&path, &it.bytes).map(|()| path)
    };
    files.iter().map(write).collect()
}

/// Returns a file name for a member, without characters that a system refuses.
fn unique_name(member: &str, taken: &mut BTreeSet<String>) -> String {
    let is_kept = |it: &char| it.is_alphanumeric() || matches!(it, ' ' | '-' | '\'' | '’');
    let plain: String = member.chars().filter(is_kept).take(60).collect();
    let plain = if plain.trim().is_empty() { "muster" } else { plain.trim() };
    // The names of sync files differ even less.
    let key = |name: &str| name.to_lowercase().replace(['-', '\'', '’'], " ");
    let candidates =
        std::iter::once(plain.to_owned()).chain((2..).map(|it| format!("{plain} {it}")));
    let free = candidates.into_iter().find(|it| !taken.contains(&key(it)) && !is_device_name(it));
    let name = free.unwrap_or_else(|| plain.to_owned());
    taken.insert(key(&name));
    name
}
