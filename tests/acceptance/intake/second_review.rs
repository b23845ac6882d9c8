//! The second review of a guest starts from the first.

use std::fs;

use muster_base::time::Timestamp;
use muster_core::discuss::discussion::confirm_unanimous;
use muster_system::local_time;
use tempfile::TempDir;

use super::{
    asking::write_form,
    mapped_tables::write,
    merging::{answers, saved_at},
    replies::{code_of, review_with_guests},
};
use crate::support::devices::Device;

const LAST: [&str; 4] = ["3", "2", "?", "n/a no staff"];

/// Returns a second review, and Jana's code of the first, in which she answered [`LAST`].
fn second_review() -> (TempDir, Device, String) {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let code = code_of(&ana, "Jana Novak");
    ana.ok(&[
        "import",
        &reply(&ana, &code, "\nS1 3, between us\nS2 2\nS3 don't know\nS4 n/a no staff"),
    ]);
    ana.ok(&["answer", "S1", "1", "--for", "Ben"]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--blind"]);
    (folder, ana, code)
}

/// Writes an email from Jana. `rest` may begin with further headers.
fn reply(ana: &Device, code: &str, rest: &str) -> String {
    write(
        ana,
        "reply.eml",
        format!(
            "From: jana@example.com\nSubject: Re: {code}\nContent-Type: text/plain; charset=utf-8\n{rest}\n"
        ),
    )
}

#[test]
fn a_quoted_request_records_nothing_until_the_user_keeps_last_times_answers() {
    let (_folder, ana, _) = second_review();
    let request = ana.ok(&["ask", "Jana", "--text"]);
    assert!(
        request.contains("\nS1 Security roles (last time 3):\n") && !request.contains("between us"),
        "{request}"
    );
    let quoted = request.replace('\n', "\n> ");
    let away =
        reply(&ana, "", &format!("Auto-Submitted: auto-replied\n\nBack in May.\n\n> {quoted}"));
    assert_eq!(ana.json(&["import", &away, "--keep-rest", "--for", "Jana"])["changed"], 0);

    let unchanged = reply(&ana, "", &format!("\nNothing new here.\n\n> {quoted}"));
    assert!(ana.run(&["import", &unchanged]).err.contains("--keep-rest --for \"Jana Novak\""));
    assert_eq!(ana.json_undecided(&["import", &unchanged, "--keep-rest"])["changed"], 0);
    assert_eq!(answers(&ana, "Jana"), [""; 4]);
    for changed in [4, 0] {
        assert_eq!(
            ana.json(&["import", &unchanged, "--keep-rest", "--for", "Jana"])["changed"],
            changed
        );
    }
    assert_eq!(answers(&ana, "Jana"), LAST);
    assert_eq!(answers(&ana, "Ben"), [""]);
}

#[test]
fn an_old_code_leads_to_the_unfinished_review_and_the_date_decides() {
    let (_folder, ana, code) = second_review();
    let old = "Date: 2 Mar 2020 12:00:00 +0000\n\nS5 1";
    let shown = ana.ok(&["import", &reply(&ana, &code, old), "--keep-rest", "--for", "Jana"]);
    assert!(shown.contains("1 from before this review") && shown.contains("[ ] S5"), "{shown}");
    ana.ok(&[
        "import",
        &reply(&ana, &code, "\nS1: 4, better now\nS2: 2, now 3"),
        "--keep-rest",
        "--for",
        "Jana",
    ]);
    assert_eq!(answers(&ana, "Jana"), ["4 better now", "", "?", "n/a no staff", ""]);
    assert_eq!(ana.json(&["import", &reply(&ana, &code, old), "--yes"])["changed"], 1);
}

#[test]
fn the_sheet_is_filled_in_and_counts_once_it_was_saved_during_the_review() {
    let (folder, ana, _) = second_review();
    let sheets = folder.path().join("sheets");
    ana.ok(&["ask", "Jana", "--sheets", sheets.to_str().unwrap()]);
    let sent = fs::read(sheets.join("Jana Novak.xlsx")).unwrap();
    let today = saved_at(&sent, &format!("{}T00:00:00", local_time::today()));
    for (sheet, changed) in [(&sent, 0), (&saved_at(&sent, "2020-03-02T09:00:00Z"), 0), (&today, 4)]
    {
        assert_eq!(ana.json(&["import", &write(&ana, "back.xlsx", sheet)])["changed"], changed);
    }
    assert_eq!(answers(&ana, "Jana"), LAST);
}

#[test]
fn a_sheet_that_was_never_saved_counts_once_the_user_says_that_nothing_changed() {
    let (folder, ana, _) = second_review();
    let sheets = folder.path().join("sheets");
    ana.ok(&["ask", "Jana", "--sheets", sheets.to_str().unwrap()]);
    let sheet = sheets.join("Jana Novak.xlsx");
    let sheet = sheet.to_str().unwrap();
    assert!(ana.run(&["import", sheet]).err.contains("--keep-rest --for \"Jana Novak\""));
    assert_eq!(answers(&ana, "Jana"), [""; 4]);
    ana.ok(&["import", sheet, "--keep-rest", "--for", "Jana"]);
    assert_eq!(answers(&ana, "Jana"), LAST);
}

#[test]
fn the_old_rows_of_a_form_count_only_on_request() {
    let (_folder, ana, _) = second_review();
    let rows = format!(
        "Timestamp,Name,S1,S2\n3/4/2020 9:00,Ben Adler,Ad hoc,\n2020-03-04,Jana Novak,Ad hoc,Ad hoc\n{},Jana Novak,Managed,\n",
        local_time::today()
    );
    let form = write(&ana, "form.csv", rows);
    assert_eq!(ana.json(&["import", &form])["changed"], 1);
    ana.ok(&["import", &form, "--keep-rest"]);
    assert_eq!(answers(&ana, "Jana"), ["4", "2"]);
    assert_eq!(answers(&ana, "Ben"), [""]);
    ana.ok(&["import", &form, "--map", "Use these rows", "--accept"]);
    assert_eq!(answers(&ana, "Ben"), ["1"]);
}

#[test]
fn the_lead_keeps_the_rest_only_of_those_who_gave_an_answer() {
    let today = local_time::today();
    for (cells, expected) in [(",", ["", ""]), ("No change,", ["", ""]), ("Managed,", ["4", "2"])] {
        let (_folder, ana, _) = second_review();
        let rows = format!(
            "Timestamp,Name,S1,S2\n{today},Jana Novak,{cells}\n{today},Ben Adler,Partial,\n{today},A stranger,,\n"
        );
        let form = write(&ana, "form.csv", rows);
        ana.ok(&["import", &form, "--keep-rest", "--accept", "--skip-open"]);
        assert_eq!(answers(&ana, "Jana"), expected, "{cells}");
        assert!(!ana.ok(&["member", "list"]).contains("stranger"));
    }
}

#[test]
fn a_form_asks_again_and_no_tick_in_it_confirms_the_rest() {
    let today = local_time::today();
    let (_folder, ana, _) = second_review();
    let form = String::from_utf8(write_form(&ana, "google", "txt")).unwrap();
    assert!(!form.contains("unchanged"), "{form}");
    let rows = format!(
        "Timestamp,Name,S1,What I left blank is unchanged\n{today},Jana Novak,Managed,Yes\n"
    );
    ana.ok(&["import", &write(&ana, "form.csv", rows), "--accept"]);
    assert_eq!(answers(&ana, "Jana"), ["4", ""]);
    let workspace = &ana.snapshot().workspace;
    assert!(workspace.awaited_members(&ana.review()).contains(&ana.member("Jana Novak")));
}

#[test]
fn a_calendar_is_no_reply() {
    let (_folder, ana, _) = second_review();
    let calendar = write(&ana, "due.ics", "BEGIN:VCALENDAR\nSUMMARY:S1 4\nEND:VCALENDAR\n");
    let output = ana.run(&["import", &calendar, "--for", "Jana"]);
    assert!(output.code == 1 && output.err.contains("isn’t an email"), "{output:?}");
}

#[test]
fn unasked_answers_and_unknown_people_count_only_on_request() {
    let today = local_time::today();
    let (_folder, ana, code) = second_review();
    let knows_network = || {
        ana.review()
            .answer_of(ana.member("Jana Novak"), &"technology.network".parse().unwrap())
            .is_some()
    };
    let email = reply(&ana, &code, "\nS1 4\nT7 3");
    let shown = ana.ok(&["import", &email]);
    assert!(shown.contains("1 not asked for") && !knows_network(), "{shown}");

    write_form(&ana, "google", "txt");
    let rows = format!(
        "Timestamp,Name,S2,T7\n{today},Jana Novak,Managed,Defined\n{today},Zoe Lind,Partial,\n"
    );
    let form = write(&ana, "form.csv", rows);
    assert_eq!(ana.json(&["import", &form, "--accept"])["changed"], 1);
    assert!(!knows_network() && !ana.ok(&["member", "list"]).contains("Zoe"));
    assert_eq!(ana.json(&["import", &form, "--yes"])["changed"], 1);
    assert!(knows_network());
    ana.ok(&["import", &form, "--map", "Use these rows", "--accept"]);
    assert_eq!(answers(&ana, "Zoe"), ["", "2"]);
}

#[test]
fn the_user_takes_over_the_single_questions_of_a_person_who_has_left() {
    let folder = tempfile::tempdir().unwrap();
    let ana = Device::new(folder.path().join("ana"));
    let count_unasked = || {
        let workspace = &ana.snapshot().workspace;
        let review = workspace.current_review().unwrap();
        let framework = workspace.framework_of(review).unwrap();
        framework.questions().len() - review.questions_of(framework, workspace.me.unwrap()).len()
    };
    ana.ok(&["init", "Harbour", "--me", "Ana Sommer", "--review", "First"]);
    ana.ok(&["member", "add", "Ben Adler, CFO"]);
    ana.ok(&["answer", "T1", "3"]);
    ana.ok(&["review", "finish", "--yes"]);
    assert!(count_unasked() > 0);
    ana.ok(&["member", "remove", "Ben Adler", "--yes"]);
    ana.ok(&["review", "open", "Second"]);
    assert_eq!(count_unasked(), 0);
}

#[test]
fn a_name_without_its_umlauts_makes_no_second_guest() {
    let (_folder, ana, _) = second_review();
    ana.ok(&["member", "add", "Jörg Weiß", "--dimensions", "staffing"]);
    let rows = format!("Timestamp,Name,S1\n{},joerg weiss,Managed\n", local_time::today());
    ana.ok(&["import", &write(&ana, "form.csv", rows)]);
    assert_eq!(answers(&ana, "Jörg"), ["4"]);
}

#[test]
fn an_empty_row_of_a_table_that_is_no_form_keeps_nothing() {
    let (_folder, ana, _) = second_review();
    let table = write(&ana, "table.csv", "Name,S1,S2\nJana Novak,,\nBen Adler,Partial,Partial\n");
    assert_eq!(ana.json(&["import", &table, "--keep-rest", "--accept"])["changed"], 2);
}

#[test]
fn a_level_from_last_time_never_replaces_a_change_in_either_order() {
    for uses_sheet in [true, false] {
        for change_comes_first in [true, false] {
            let (folder, ana, code) = second_review();
            let sheets = folder.path().join("sheets");
            ana.ok(&["ask", "Jana", "--sheets", sheets.to_str().unwrap()]);
            let midnight = local_time::moment_on(local_time::today(), [0; 3]).unwrap();
            let later = midnight.plus_millis(1000);
            let change = || {
                ana.ok(&[
                    "import",
                    &reply(&ana, &code, &format!("Date: {}\n\nS1: 4", mail_date(midnight))),
                ])
            };
            if change_comes_first {
                change();
            }
            let unchanged = if uses_sheet {
                write(
                    &ana,
                    "back.xlsx",
                    saved_at(&fs::read(sheets.join("Jana Novak.xlsx")).unwrap(), &later.to_iso()),
                )
            } else {
                reply(&ana, &code, &format!("Date: {}\n\nNothing else.", mail_date(later)))
            };
            ana.ok(&["import", &unchanged, "--keep-rest", "--for", "Jana"]);
            if !change_comes_first {
                change();
            }
            assert_eq!(answers(&ana, "Jana"), ["4", "2"], "{uses_sheet} {change_comes_first}");
        }
    }
}

fn mail_date(time: Timestamp) -> String {
    let (year, month, day) = time.date().parts();
    let month = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec"
        .split(' ')
        .nth(usize::from(month - 1))
        .unwrap();
    format!("{day} {month} {year} {} +0000", time.to_iso().split(['T', 'Z']).nth(1).unwrap())
}

#[test]
fn a_change_in_a_sentence_or_in_the_bracket_is_not_kept_as_last_time() {
    let (_folder, ana, _) = second_review();
    let request = ana.ok(&["ask", "Jana", "--text"]).replace("(last time 3):", "(last time 4):");
    let text = format!("\nWe hired two, so S2 is a 3.\n\n> {}", request.replace('\n', "\n> "));
    ana.ok(&["import", &reply(&ana, "", &text), "--keep-rest", "--for", "Jana"]);
    assert_eq!(answers(&ana, "Jana"), ["", "", "?"]);
}

#[test]
fn a_concern_is_neither_sent_out_nor_kept() {
    let (folder, ana, code) = second_review();
    ana.ok(&["import", &reply(&ana, &code, "\nL10: My manager"), "--keep-rest", "--for", "Jana"]);
    assert!(ana.ok(&["answer", "L10", "--for", "Jana"]).contains("My manager"));
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H2"]);
    ana.ok(&["ask", "Jana", "--sheets", folder.path().to_str().unwrap()]);
    let sheet = folder.path().join("Jana Novak.xlsx");
    let shown =
        ana.ok(&["import", sheet.to_str().unwrap(), "--yes", "--keep-rest", "--for", "Jana"]);
    assert!(shown.contains("S1") && !shown.contains("My manager"), "{shown}");
}

#[test]
fn the_latest_row_of_a_form_counts_in_either_order_of_rows_and_of_day_and_month() {
    for (name, clear, unclear) in
        [("Jana Novak", "2/13/2026", "3/4/2026"), ("Ben Adler", "13/2/2026", "4/3/2026")]
    {
        let folder = tempfile::tempdir().unwrap();
        let ana = review_with_guests(folder.path());
        let rows = format!(
            "Timestamp,Name,S1,S2\n{unclear} 15:00,{name},Managed,Managed\n{unclear} 9:00,{name},Ad hoc,\n{clear} 18:00,{name},,Ad hoc\n"
        );
        ana.ok(&["import", &write(&ana, "form.csv", rows), "--accept"]);
        assert_eq!(answers(&ana, name), ["4", "4"]);
    }
}

#[test]
fn a_list_of_levels_follows_the_order_of_the_quoted_request() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let quoted = ana.ok(&["ask", "Jana", "--text"]).replace('\n', "\n> ");
    assert!(quoted.contains("Level 4 includes 3"), "{quoted}");
    ana.ok(&["import", &reply(&ana, "", &format!("\n1, 2, 3, 4, 5, 4, 3, 2, 1\n\n> {quoted}"))]);
    assert_eq!(answers::<9>(&ana, "Jana").concat(), "123454321");
}

#[test]
fn an_answer_from_before_a_fix_is_not_kept() {
    let (_folder, ana, code) = second_review();
    let workspace = &ana.snapshot().workspace;
    let number = workspace
        .findings(&ana.review())
        .get(&"staffing.capacity".parse().unwrap())
        .unwrap()
        .number;
    ana.ok(&["finding", "edit", &number.to_string(), "--state", "fixed"]);
    let request = ana.ok(&["ask", "Jana", "--text"]);
    assert_eq!(request.matches("please don’t leave it empty.\n").count(), 1, "{request}");
    assert!(request.contains("leave it empty.\nS2 "), "{request}");
    // Some mail programs don't mark what they quote.
    for mark in ["> ", ""] {
        let quoted = request.replace('\n', &format!("\n{mark}"));
        let unchanged = reply(&ana, &code, &format!("\nNothing new.\n\n{mark}{quoted}"));
        ana.ok(&["import", &unchanged, "--keep-rest", "--for", "Jana"]);
        assert_eq!(answers(&ana, "Jana"), ["3", "", "?"]);
        assert_eq!(ana.review().dossier.unclear_lines.len(), 0);
    }
    let shown = ana.ok(&["answer", "--confirm", "--for", "Jana"]);
    assert!(shown.contains("A finding was fixed since, so please answer again: S2"), "{shown}");
    assert_eq!(ana.run(&["answer", "S2", "--confirm", "--for", "Jana"]).code, 2);
    assert_eq!(answers(&ana, "Jana"), ["3", "", "?"]);
}

#[test]
fn a_guest_is_awaited_until_nothing_from_last_time_is_open() {
    let (_folder, ana, code) = second_review();
    let is_awaited = || {
        let workspace = &ana.snapshot().workspace;
        let awaited = workspace.awaited_members(&ana.review());
        awaited.iter().any(|it| workspace.members[it].name == "Jana Novak")
    };
    let partial = reply(&ana, &code, "\nS1: 4\n\nThe others on Friday.");
    ana.ok(&["import", &partial]);
    assert!(is_awaited());
    ana.ok(&["import", &reply(&ana, &code, "\nThe rest is fine."), "--keep-rest", "--for", "Jana"]);
    assert!(!is_awaited());
}

#[test]
fn the_words_that_come_with_an_unchanged_sheet_keep_their_question_open() {
    let (folder, ana, code) = second_review();
    ana.ok(&["ask", "Jana", "--sheets", folder.path().to_str().unwrap()]);
    let sheet = fs::read(folder.path().join("Jana Novak.xlsx")).unwrap();
    let parts = format!(
        "From: jana@example.com\nSubject: Re: {code}\nContent-Type: multipart/mixed; boundary=b\n\n\
        --b\n\nI can't edit it on my phone, but staffing levels got worse.\n\
        --b\nContent-Type: application/octet-stream; name=back.xlsx\nContent-Transfer-Encoding: base64\n\n{}\n--b--\n",
        data_encoding::BASE64.encode(&sheet)
    );
    ana.ok(&["import", &write(&ana, "reply.eml", parts)]);
    assert_eq!(answers(&ana, "Jana"), ["3", "", "?", "n/a no staff"]);
}

#[test]
fn a_reply_that_a_rule_passed_on_is_read_despite_the_headers_of_an_absence_notice() {
    let (_folder, ana, code) = second_review();
    let headers = "Auto-Submitted: auto-generated\nX-Auto-Response-Suppress: All\n";
    ana.ok(&["import", &reply(&ana, &code, &format!("{headers}\nS1: 4"))]);
    assert_eq!(answers(&ana, "Jana"), ["4", ""]);
}

#[test]
fn a_request_for_twelve_unchanged_questions_is_short() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    ana.ok(&["member", "add", "Ida Berg, CEO, ida@example.com"]);
    let first = ana.ok(&["ask", "Ida", "--text"]);
    let prompts = first.lines().filter(|it| it.ends_with(':') && !it.contains("optional"));
    let codes = prompts.filter_map(|it| it.split(' ').next());
    let codes = codes.filter(|it| it.ends_with(char::is_numeric));
    let lines: Vec<_> = codes.map(|it| format!("{it}: 3")).collect();
    assert_eq!(lines.len(), 12, "{first}");
    let code = code_of(&ana, "Ida Berg");
    let mail = format!("From: ida@example.com\nSubject: Re: {code}\n\n{}\n", lines.join("\n"));
    ana.ok(&["import", &write(&ana, "ida.eml", mail)]);
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--blind"]);
    let request = ana.ok(&["ask", "Ida", "--text"]);
    let (_, text) = request.split_once("Hello").unwrap();
    let (above, below) = text.split_once("\nAna Sommer\n").unwrap();
    assert!(
        above.split_whitespace().count() < 400,
        "{}: {above}",
        above.split_whitespace().count()
    );
    assert!(below.contains("Optimizing") && below.contains("read your notes"), "{below}");
}

#[test]
fn answers_that_all_contradict_an_earlier_agreement_alike_are_confirmed_together() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let answer = |levels: [[&str; 2]; 2]| {
        for (question, levels) in ["S1", "S2"].into_iter().zip(levels) {
            for (name, level) in ["Jana", "Ben"].into_iter().zip(levels) {
                ana.ok(&["answer", question, level, "--for", name]);
            }
        }
        ana.ok(&["review", "end", "--yes"]);
    };
    answer([["1", "2"], ["1", "2"]]);
    for question in ["S1", "S2"] {
        ana.ok(&["agree", question, "1"]);
    }
    ana.ok(&["review", "finish", "--yes"]);
    ana.ok(&["review", "open", "2027 H1", "--blind"]);
    answer([["3", "3"], ["3", "4"]]);
    let workspace = &ana.snapshot().workspace;
    let confirmed = confirm_unanimous(workspace, workspace.current_review().unwrap());
    let [agree] = confirmed.as_slice() else { panic!("{confirmed:?}") };
    let level = agree.value.as_ref().and_then(|it| it.option()).unwrap();
    assert_eq!((agree.question.as_str(), level.as_str()), ("staffing.roles", "level3"));
}

#[test]
fn a_withdrawn_answer_stays_withdrawn_when_the_form_is_imported_again() {
    let folder = tempfile::tempdir().unwrap();
    let ana = review_with_guests(folder.path());
    let first = "Timestamp,Name,S1,S2\n2026-02-13 09:00,Jana Novak,Ad hoc,Partial\n";
    ana.ok(&["import", &write(&ana, "form.csv", first), "--accept"]);
    ana.ok(&["answer", "S1", "--clear", "--for", "Jana"]);
    let all = format!("{first}2026-02-14 09:00,Ben Adler,Managed,Managed\n");
    ana.ok(&["import", &write(&ana, "form.csv", all), "--accept"]);
    assert_eq!([answers(&ana, "Jana"), answers(&ana, "Ben")], [["", "2"], ["4", "4"]]);
}

#[test]
fn a_row_that_its_file_excludes_has_no_level_whatever_the_headings() {
    for table in [
        "question,level\nS1,Defined\nS2,N/A\n",
        "Ref,Maturity\nS1,Defined\nS2,N/A\n",
        "Ref,compliance_result,Maturity\nS1,,Defined\nS2,not_applicable,Managed\n",
    ] {
        let folder = tempfile::tempdir().unwrap();
        let ana = review_with_guests(folder.path());
        ana.ok(&["import", &write(&ana, "levels.csv", table), "--for", "Jana", "--accept"]);
        let [first, second] = answers(&ana, "Jana");
        assert!(first == "3" && second.starts_with("n/a"), "{table}: {first}, {second}");
    }
}
