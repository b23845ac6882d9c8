//! Requests to guests by mail or sheet.
//!
//! Each carries a code, by which a reply is assigned to its guest and review. Importing a reply
//! again changes nothing, and newer answers aren't replaced without a confirmation.

use std::{fs, path::Path};

use muster_sync::node::clock;

use muster_intake::response::{IntakeContext, preview::IntakePreview, record::RecordReplies};

use crate::support::{devices::Device, in_process::only_workspace};

/// Returns a review with two guests: Jana answers one dimension, Ben all of them. Their addresses
/// are known.
pub(crate) fn review_with_guests(folder: &Path) -> Device {
    let ana = Device::new(folder.join("ana"));
    ana.create_org("Harbour", "Ana Sommer");
    ana.create_assessment("five-dimensions", "Security");
    ana.ok(&["review", "open", "2026 H2", "--blind", "--due", "2099-01-31", "--assign", "me=all"]);
    ana.ok(&["member", "add", "Jana Novak", "--dimensions", "staffing"]);
    ana.ok(&["member", "add", "Ben Adler", "--dimensions", "all"]);
    ana.ok(&["ask", "Jana", "--address", "jana@example.com"]);
    ana.ok(&["ask", "Ben", "--address", "ben@example.com"]);
    ana
}

/// Decodes the quoted-printable text of an email.
fn decode_email(outgoing: &str) -> String {
    let (_, body) = outgoing.split_once("\r\n\r\n").unwrap();
    let joined = body.replace("=\r\n", "");
    let mut bytes = Vec::new();
    let mut rest = joined.as_bytes();
    while let Some((first, after)) = rest.split_first() {
        let code =
            after.get(..2).filter(|_| *first == b'=').and_then(|it| std::str::from_utf8(it).ok());
        if let Some(byte) = code.and_then(|it| u8::from_str_radix(it, 16).ok()) {
            bytes.push(byte);
            rest = &after[2..];
        } else {
            bytes.push(*first);
            rest = after;
        }
    }
    String::from_utf8(bytes).unwrap().replace("\r\n", "\n")
}

/// Returns a reply that quotes `request`. Each of `answers` is a question and the text typed after
/// its prompt, such as “S1 Budget:”.
fn reply(request: &str, from: &str, answers: &[(&str, &str)]) -> String {
    let mut quoted = String::new();
    for line in request.lines() {
        let is_answered = |(question, _): &&(&str, &str)| {
            line.starts_with(&format!("{question} ")) && line.ends_with(':')
        };
        let answer = answers.iter().find(is_answered).map_or("", |(_, text)| *text);
        quoted.extend(["> ", line, " ", answer, "\r\n"]);
    }
    format!(
        "From: {from}\r\nTo: Ana Sommer <ana@example.com>\r\nSubject: Re: Security\r\nDate: Mon, 2 Mar 2026 14:05:00 +0100\r\n\
         Content-Type: text/plain; charset=utf-8\r\n\r\nOn Mon, 2 Mar 2026, Ana Sommer <ana@example.com> wrote:\r\n{quoted}"
    )
}

#[test]
fn a_guest_answers_by_mail_and_a_reply_counts_once() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let outbox = temp_dir.path().join("drafts");
    let replies = temp_dir.path().join("replies");
    let out = outbox.to_str().unwrap();
    // The opening is remembered. Although it reads like an answer, a reply that quotes it has none.
    let opening = "The board meets in May.\nS3 4 was our goal for this year.";
    let text = crate::intake::asking::ask_by_email(&ana, "Jana", Some(opening));
    assert!(text.contains(opening) && text.contains("\nAna Sommer\n"), "{text}");
    ana.ok(&["ask", "Jana", "--out", out]);
    let outgoing = fs::read_to_string(outbox.join("Jana Novak.eml")).unwrap();
    assert!(decode_email(&outgoing).contains(opening), "{outgoing}");
    assert!(
        outgoing.contains("X-Unsent: 1\r\n") && outgoing.contains("<jana@example.com>"),
        "{outgoing}"
    );
    assert_eq!(outgoing.matches('\n').count(), outgoing.matches("\r\n").count());
    let request = decode_email(&outgoing);
    assert!(
        request.contains("Hello Jana Novak,")
            && request.contains("3 and 4.\nS1 Security roles:\n\nS2 "),
        "{request}"
    );
    assert!(request.contains("a percentage from 0 to 100\n"), "{request}");
    let prompts = request.lines().filter(|it| it.starts_with('S') && it.ends_with(':'));
    let prompts = prompts.filter(|it| !it.contains("optional")).count();
    assert!(outgoing.contains(&format!(" {prompts} questions")), "{outgoing}");
    assert!(request.contains("minutes. Please answer by 31 January 2099."), "{request}");
    let reminder = fs::read_to_string(outbox.join("2099-01-31.ics")).unwrap();
    assert!(
        reminder.contains("DTSTART;VALUE=DATE:20990131\r\n") && reminder.contains("Jana Novak"),
        "{reminder}"
    );

    // The name of the sender doesn't matter: the mail carries the code of the request, and has her
    // address.
    fs::create_dir(&replies).unwrap();
    let answers = [("S1", "3, two vacancies"), ("S2", "2 or 3")];
    fs::write(
        replies.join("Re Security.eml"),
        reply(&request, "J. N. <jana@example.com>", &answers),
    )
    .unwrap();
    fs::write(replies.join("nothing.eml"), reply(&request, "Jana Novak <jana@example.com>", &[]))
        .unwrap();
    let replies = replies.to_str().unwrap();
    let output = ana.ok(&["import", replies, "--dry-run"]);
    assert!(output.contains("1 answer from Jana Novak, 1 unclear"), "{output}");
    assert!(output.contains("“2 or 3”"), "{output}");
    assert!(output.contains("→ level 3, Defined, note “two vacancies”"), "{output}");
    assert!(ana.ok(&["answer", "S1", "--for", "Jana"]).contains("no answer"));
    let imported = ana.json(&["import", replies]);
    assert_eq!(imported["changed"], 1, "{imported}");
    let answer = ana.ok(&["answer", "S1", "--for", "Jana"]);
    assert!(
        answer.contains("two vacancies") && answer.contains("mail, recorded by Ana Sommer"),
        "{answer}"
    );
    assert!(ana.run(&["status"]).err.contains("“2 or 3” from Jana Novak"));
    ana.ok(&["answer", "S2", "3", "--for", "Jana", "--note", "by phone"]);
    assert!(!ana.run(&["status"]).err.contains("“2 or 3” from Jana Novak"));
    assert!(ana.ok(&["answer", "S2", "--for", "Jana"]).contains("by phone"));
    assert_eq!(ana.json(&["import", replies])["changed"], 0);
    assert!(
        !decode_email(&write_emails(&ana, "Jana Novak.eml")).contains("\nS1 "),
        "the next request has only open questions"
    );
}

/// Writes requests to all guests, and returns one of the emails.
fn write_emails(ana: &Device, name: &str) -> String {
    let files = ana.json(&["ask"]);
    let files = files["files"].as_array().unwrap();
    let path = files.iter().filter_map(|it| it["file"].as_str()).find(|it| it.ends_with(name));
    fs::read_to_string(path.unwrap()).unwrap()
}

#[test]
fn guests_with_many_questions_get_a_sheet_and_a_folder_of_sheets_can_be_imported() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let mail = write_emails(&ana, "Ben Adler.eml");
    assert!(mail.contains("spreadsheetml.sheet") && mail.contains("Ben Adler.xlsx"), "{mail}");
    let sheets = temp_dir.path().join("sheets");
    ana.ok(&["ask", "--sheets", sheets.to_str().unwrap()]);
    let names: Vec<String> = fs::read_dir(&sheets)
        .unwrap()
        .map(|it| it.unwrap().file_name().into_string().unwrap())
        .collect();
    assert_eq!(names.len(), 2, "{names:?}");
    // The sheets are still empty.
    let empty = ana.json(&["import", sheets.to_str().unwrap()]);
    assert_eq!(
        (empty["changed"].clone(), empty["responses"].as_array().unwrap().len()),
        (0.into(), 2),
        "{empty}"
    );
    assert_eq!(empty["problems"].as_array().map(Vec::len), Some(0), "{empty}");

    let code = request_code(&mail);
    let sheet = format!(
        "Code: {code}\n\nID,Level,Comment\nS1,3 – Defined,two vacancies\nS2,Don’t know,\nS3,9,\n"
    );
    fs::write(sheets.join("returned.csv"), sheet).unwrap();
    let imported = ana.json(&["import", sheets.to_str().unwrap()]);
    assert_eq!(imported["changed"], 2, "{imported}");
    assert!(imported.to_string().contains("no-such-level"), "{imported}");
    assert!(ana.ok(&["answer", "S1", "--for", "Ben"]).contains("sheet, recorded by Ana Sommer"));
}

#[test]
fn a_reply_that_answers_every_question_is_submitted_automatically() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let request = decode_email(&write_emails(&ana, "Jana Novak.eml"));
    let names =
        request.lines().filter(|it| it.ends_with(':')).filter_map(|it| it.split(' ').next());
    let answers: Vec<(&str, &str)> = names.map(|it| (it, "3")).collect();
    let replies = temp_dir.path().join("replies");
    fs::create_dir(&replies).unwrap();
    fs::write(replies.join("jana.eml"), reply(&request, "Jana Novak <jana@example.com>", &answers))
        .unwrap();
    // A mail in a format that can't be read.
    fs::write(replies.join("saved.msg"), b"\xd0\xcf\x11\xe0").unwrap();
    let output = ana.ok(&["import", replies.to_str().unwrap()]);
    assert!(
        output.contains("every question is answered, so the answers will count as sent"),
        "{output}"
    );
    assert!(output.contains("Save the email as .eml"), "{output}");
    ana.ok(&["review", "end", "--yes"]);
}

/// Returns a mail that Ben sent today, at this second of the day, in reply to the request with
/// `code`.
fn mail_of_today(code: &str, second: usize, text: &str) -> String {
    let today = clock::now().date().to_string();
    let [year, month, day] = today.split('-').collect::<Vec<_>>()[..] else { panic!("{today}") };
    let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec";
    let month = months.split(' ').nth(month.parse::<usize>().unwrap() - 1).unwrap();
    format!(
        "From: Ben Adler <ben@example.com>\r\nSubject: Re: [{code}]\r\nDate: {day} {month} {year} 00:00:0{second} +0000\r\n\r\n{text}\r\n"
    )
}

#[test]
fn a_reply_that_is_imported_again_changes_nothing() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    let replies = temp_dir.path().join("replies");
    fs::create_dir(&replies).unwrap();
    let sheet = format!("Code: {code}\n\nID,Level,Comment\nS1,1,two vacancies\nS4,,no idea\n");
    fs::write(replies.join("ben.csv"), sheet).unwrap();
    fs::write(replies.join("first.eml"), mail_of_today(&code, 1, "S2 1\r\nS3 2")).unwrap();
    fs::write(replies.join("second.eml"), mail_of_today(&code, 2, "S2 3")).unwrap();
    let import = || ana.json(&["import", replies.to_str().unwrap()]);
    let imported = import();
    assert_eq!(imported["changed"], 4, "{imported}");
    assert!(imported.to_string().contains("no-answer"), "{imported}");
    assert_eq!(import()["changed"], 0, "the second mail still counts");

    for question in ["S1", "S2", "S3"] {
        ana.ok(&["answer", question, "4", "--for", "Ben", "--note", "corrected by phone"]);
    }
    fs::copy(replies.join("ben.csv"), replies.join("ben (1).csv")).unwrap();
    let again = import();
    assert_eq!(again["changed"], 0, "{again}");
    for question in ["S1", "S2", "S3"] {
        let answer = ana.json(&["answer", question, "--for", "Ben"])["values"][0]["answer"].clone();
        assert_eq!(answer["value"]["option"], "level4", "{question}");
        assert_eq!(answer["note"], "corrected by phone", "{question}");
    }
}

fn unclear_lines(device: &Device) -> Vec<String> {
    device.review().dossier.unclear_lines.iter().map(|it| it.text.clone()).collect()
}

#[test]
fn an_unclear_line_is_backed_up_and_erased_like_a_note() {
    let erasures: [fn(&Device); 4] = [
        |it| {
            it.commit(&it.clear_intent(Some("Ben Adler")));
        },
        |it| drop(it.ok(&["answer", "S3", "--for", "Ben", "--erase-note", "--yes"])),
        |it| drop(it.ok(&["member", "erase", "Ben Adler", "--yes"])),
        |it| {
            it.ok(&["review", "finish", "--yes"]);
            it.erase_notes(&it.review().title);
        },
    ];
    for erase in erasures {
        let (folder, ana, recovery_code) = crate::storage::restore::lone_consultant();
        let backup = crate::storage::backup::add_backup(&ana);
        ana.ok(&["member", "add", "Ben Adler", "--dimensions", "staffing"]);
        ana.ok(&["ask", "Ben", "--address", "ben@example.com"]);
        let mail = folder.path().join("reply.eml");
        let text = "S2: 2, walnut\nS3: 2 or 3 hazel\n\nKind regards\nBen\nHead of Operations";
        fs::write(&mail, mail_of_today(&code_of(&ana, "Ben Adler"), 0, text)).unwrap();
        ana.ok(&["import", mail.to_str().unwrap()]);
        assert!(!ana.log().with_file_name("draft").exists() && !ana.record().contains("hazel"));

        let new = ana.restore_beside("new", &recovery_code, &[&backup]);
        assert!(new.ok(&["answer", "S2", "--for", "Ben"]).contains("walnut"));
        assert_eq!(unclear_lines(&new), ["2 or 3 hazel"]);
        erase(&new);
        assert_eq!(unclear_lines(&new), [""; 0]);
    }
}

#[test]
fn a_reply_after_the_end_of_collecting_counts_at_once() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    let mail = temp_dir.path().join("reply.eml");
    ana.ok(&["answer", "L1", "2"]);
    ana.ok(&["review", "end", "--yes"]);
    fs::write(&mail, mail_of_today(&code, 0, "S2: 1, no budget\nS3: 2 or 3")).unwrap();
    let output = ana.ok(&["import", mail.to_str().unwrap()]);
    assert!(!output.contains("late"), "{output}");
    assert_eq!(ana.review().lanes[&ana.member("Ben")].counted.len(), 1);
}

#[test]
fn a_reply_keeps_no_erased_words_and_brings_none_back() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    let mail = temp_dir.path().join("reply.eml");
    fs::write(&mail, mail_of_today(&code, 1, "S2: 1, walnut\r\nS3: 2 or 3 hazel")).unwrap();
    let import = || ana.json(&["import", mail.to_str().unwrap()]);
    assert_eq!(import()["changed"], 1);
    ana.ok(&["answer", "S2", "--for", "Ben", "--erase-note", "--yes"]);
    assert_eq!(import()["changed"], 0);
}

/// Reads a reply as the window does.
fn preview_reply(device: &Device, file: &Path) -> IntakePreview {
    let review = device.review().id;
    let today = muster_system::local_time::today();
    let now = clock::now();
    device.with_node(async |node| {
        let workspace = &only_workspace(node).workspace;
        let requests = &node.request_book(workspace.id).await.unwrap();
        let context =
            IntakeContext { workspace, requests, review, is_review_chosen: false, today, now };
        let responses = muster_intake::response::read_files(context, &[file.to_owned()]).responses;
        let history = node.guest_history(workspace.id).await.unwrap();
        IntakePreview::with_history(workspace, &history, responses, today)
    })
}

#[test]
fn the_original_of_a_reply_is_attached_on_request_and_only_once() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let mail = temp_dir.path().join("reply.eml");
    fs::write(&mail, mail_of_today(&code_of(&ana, "Ben Adler"), 1, "S1 3\r\nS2 2")).unwrap();
    for changes in [2, 0] {
        let preview = preview_reply(&ana, &mail);
        assert_eq!(preview.count_changes(), changes);
        ana.run_case(&RecordReplies { answers: preview, attaches_originals: true }).unwrap();
    }
    let answer = ana.ok(&["answer", "S1", "--for", "Ben"]);
    assert!(answer.contains("reply.eml") && answer.contains("mail, recorded by"), "{answer}");
    assert_eq!(crate::collect::evidence::stored_files(&ana).len(), 1);
}

#[test]
fn a_reply_replaces_only_older_answers() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    ana.ok(&["answer", "S1", "4", "--for", "Ben", "--note", "by phone"]);
    // S1 was recorded after the reply was written, S2 long before.
    let long_ago = ["--note", "by phone", "--on", "2026-01-05"];
    ana.ok(&[&["answer", "S2", "4", "--for", "Ben"][..], &long_ago].concat());
    let mail = temp_dir.path().join("reply.eml");
    fs::write(&mail, mail_of_today(&code_of(&ana, "Ben Adler"), 1, "S1 2\r\nS2 2")).unwrap();
    let output = ana.ok(&["import", mail.to_str().unwrap()]);
    assert!(
        output.contains("(The recorded answer is kept: level 4, Managed, “by phone”)"),
        "{output}"
    );
    assert!(output.contains("1 answer imported"), "{output}");
    let answer =
        |question| ana.json(&["answer", question, "--for", "Ben"])["values"][0]["answer"].clone();
    assert_eq!(answer("S1")["value"]["option"], "level4");
    assert_eq!(answer("S2")["value"]["option"], "level2");
    assert_eq!(answer("S2")["note"], "by phone");
    assert!(
        !ana.ok(&["export", "-", "--for", "Ben"]).contains("by phone"),
        "it is still an interview note"
    );
}

#[test]
fn a_sheet_that_may_be_older_than_a_correction_by_phone_replaces_it_only_on_request() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    ana.ok(&["answer", "S2", "5", "--for", "Ben", "--note", "by phone"]);
    let replies = temp_dir.path().join("replies");
    fs::create_dir(&replies).unwrap();
    let sheet = format!("Code: {code}\n\nID,Level,Comment,My remarks\nS1,3,,ask Tom\nS2,3,,\n");
    fs::write(replies.join("ben.csv"), sheet).unwrap();
    let level =
        || ana.json(&["answer", "S2", "--for", "Ben"])["values"][0]["answer"]["value"].clone();
    let import = ["import", replies.to_str().unwrap()];
    for options in [&["--dry-run"][..], &[]] {
        let output = ana.ok(&[&import[..], options].concat());
        let line = output.lines().find(|it| it.contains("[ ] S2 ")).unwrap_or_default();
        assert!(line.contains("is kept: level 5, Optimizing, “by phone”"), "{output}");
        assert!(output.contains("Column not read: My remarks"), "{output}");
        assert_eq!(level()["option"], "level5");
    }
    let output = ana.ok(&[&import[..], &["--yes"]].concat());
    assert!(
        output.contains("level 3, Defined (Replaces level 5, Optimizing, “by phone”)"),
        "{output}"
    );
    assert_eq!(level()["option"], "level3");
}

#[test]
fn an_exported_sheet_in_a_folder_is_asked_about_and_keeps_newer_answers() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let sheets = temp_dir.path().join("sheets");
    fs::create_dir(&sheets).unwrap();
    ana.ok(&["answer", "S1", "2", "--for", "Jana"]);
    let path = sheets.join("Ben Adler.csv");
    ana.ok(&["export", path.to_str().unwrap(), "--for", "Jana"]);
    ana.ok(&["answer", "S1", "4", "--for", "Jana"]);
    let import = ["import", sheets.to_str().unwrap()];
    let asked = ana.run(&import);
    assert!(asked.code == 3 && asked.err.contains("the name “Jana Novak”"), "{asked:?}");
    let output = ana.json(&[&import[..], &["--for", "Jana"]].concat());
    assert_eq!(output["changed"], 0);
    assert_eq!(output["responses"][0]["outdated"].as_array().map(Vec::len), Some(1));
    assert!(ana.ok(&["answer", "S1", "--for", "Ben"]).contains("no answer"));
}

#[test]
fn a_reply_is_recorded_only_for_its_sender() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    let write = |name: &str, text: String| {
        let path = temp_dir.path().join(name);
        fs::write(&path, text).unwrap();
        path.to_str().unwrap().to_owned()
    };
    let rows = "ID,Level,Comment\nS1,1,\n";
    let with_bens_code = write("coded.csv", format!("Code: {code}\n\n{rows}"));
    let with_unknown_code = write("elsewhere.csv", format!("Code: ZZZZ-99ZZ\n\n{rows}"));
    let with_other_name =
        write("named.csv", "question,level,respondent\nS1,1,Horst Maier\n".to_owned());
    for (file, options, reason) in [
        (&with_bens_code, &["--for", "Jana"][..], "from Ben Adler, not Jana Novak"),
        (&with_unknown_code, &[], "a request from another organisation"),
        (&with_unknown_code, &["--for", "Jana"], "a request from another organisation"),
        (&with_other_name, &[], "from “Horst Maier”, not Ana Sommer"),
    ] {
        let output = ana.run(&[&["import", file][..], options].concat());
        assert!(output.code == 3 && output.err.contains(reason), "{output:?}");
    }
    assert!(ana.ok(&["answer", "S1"]).contains("have not answered"));
    ana.ok(&["import", &with_unknown_code, "--for", "Jana", "--yes"]);
    assert!(!ana.ok(&["answer", "S1", "--for", "Jana"]).contains("no answer"));
}

#[test]
fn a_reply_without_a_code_needs_the_review_option_if_several_reviews_are_open() {
    let temp_dir = tempfile::tempdir().unwrap();
    let ana = review_with_guests(temp_dir.path());
    let code = code_of(&ana, "Ben Adler");
    let mail = temp_dir.path().join("reply.eml");
    fs::write(&mail, mail_of_today("", 1, "S1 3\r\n\r\nIt was a pleasure.")).unwrap();
    let import = ["import", mail.to_str().unwrap()];
    let for_ben = [&import[..], &["--for", "Ben"]].concat();
    let preview = ana.ok(&[&for_ben[..], &["--dry-run"]].concat());
    assert!(preview.contains("1 answer from Ben Adler, for “2026 H2”"), "{preview}");
    assert!(preview.contains("    It was a pleasure."), "{preview}");
    ana.ok(&["review", "open", "Plants", "--open"]);
    let output = ana.run(&for_ben);
    assert!(output.code == 3 && output.err.contains("which one it answers"), "{output:?}");
    assert!(ana.ok(&["answer", "S1", "--for", "Ben", "--review", "2026 H2"]).contains("no answer"));
    ana.ok(&[&for_ben[..], &["--review", "2026 H2"]].concat());

    // A code is enough, also while other assessments have reviews.
    ana.create_assessment("security-engineering", "Software");
    ana.ok(&["review", "open", "Q4", "--open", "--site", "Software"]);
    fs::write(&mail, mail_of_today(&code, 2, "S2 2")).unwrap();
    let output = ana.ok(&import);
    assert!(output.contains("1 answer from Ben Adler, for “2026 H2”"), "{output}");
    assert!(output.contains("1 answer imported"), "{output}");
}

/// Asks all guests, and returns the code of the one called `name`.
pub(crate) fn code_of(ana: &Device, name: &str) -> String {
    request_code(&write_emails(ana, &format!("{name}.eml"))).to_owned()
}

/// Returns the code of the request in the subject of an email.
fn request_code(outgoing: &str) -> &str {
    let (_, after) = outgoing.split_once("Subject:").unwrap();
    let (subject, _) = after.split_once("\r\nX-").or_else(|| after.split_once("\r\n\r\n")).unwrap();
    subject.split_once('[').unwrap().1.split_once(']').unwrap().0
}
