//! A reply belongs to the person who was asked: by their secret code and, for a mail, by their
//! address. When in doubt, the import asks and changes nothing.

use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::{
    intake::replies::{code_of, review_with_guests},
    support::devices::{Device, Team},
};

const BEN: &str = "From: Ben Adler <ben@example.com>\r\n";

/// A review in which Ana has asked Ben and Jana, and has imported Ben's level 4 for S1.
struct Inbox {
    folder: TempDir,
    ana: Device,
    /// Ben's code.
    code: String,
}

impl Inbox {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let ana = review_with_guests(folder.path());
        let code = code_of(&ana, "Ben Adler");
        let inbox = Self { folder, ana, code };
        let mail = inbox.mail("From: B. <Ben@Example.com>\r\n", "S1 4");
        let output = inbox.ana.ok(&["import", &mail]);
        assert!(output.contains("sent from Ben@Example.com (“B.”)"), "{output}");
        inbox
    }

    fn write(&self, name: &str, text: &str) -> String {
        let path = self.folder.path().join(name);
        fs::write(&path, text).unwrap();
        path.to_str().unwrap().to_owned()
    }

    /// Writes a mail with Ben's code in its subject.
    fn mail(&self, headers: &str, text: &str) -> String {
        self.write("reply.eml", &format!("{headers}Subject: Re: [{}]\r\n\r\n{text}\r\n", self.code))
    }

    /// Returns the levels of Ben, Jana and Ana for S1.
    fn levels(&self) -> Value {
        json!([&["--for", "Ben"][..], &["--for", "Jana"], &[]].map(|it| level(&self.ana, it)))
    }

    /// Checks that the import of `file` asks with `words` and changes nothing, even with `--yes`.
    fn assert_asks(&self, file: &str, words: &str) {
        let output = self.ana.run(&["import", file, "--yes"]);
        assert!(output.code == 3 && output.err.contains(words), "{words}: {output:?}");
        assert_eq!(self.levels(), json!(["level4", null, null]), "{words}");
    }
}

fn level(device: &Device, options: &[&str]) -> Value {
    let answer = device.json(&[&["answer", "S1"], options].concat());
    answer["values"][0]["answer"]["value"]["option"].clone()
}

#[test]
fn a_mail_without_the_code_or_from_another_address_replaces_nothing() {
    let inbox = Inbox::new();
    let without_code = inbox.write("Ben Adler.eml", &format!("{BEN}Subject: Hi\r\n\r\nS1 1\r\n"));
    inbox.assert_asks(&without_code, "no reference code");
    let forged = inbox.mail("From: Ben Adler <ben@example.net>\r\n", "S1 1");
    inbox.assert_asks(&forged, "sent from ben@example.net");
    let shown = inbox.ana.json_undecided(&["import", &forged]);
    assert!(shown.to_string().contains(r#""address":"ben@example.net""#), "{shown}");
    let failed = format!("{BEN}Authentication-Results: mx.example.com;\r\n DMARC = fail\r\n");
    inbox.assert_asks(&inbox.mail(&failed, "S1 1"), "may be forged");
    inbox.assert_asks(&inbox.mail("To: ana@example.com\r\n", "S1 1"), "no sender’s address");
    let copied = inbox.write("copied.txt", &format!("S2 1\n\n{}", inbox.code));
    assert_eq!(inbox.ana.json(&["import", &copied])["changed"], 1, "the user made this file");
    let inner = fs::read_to_string(inbox.mail(BEN, "S1 1")).unwrap();
    let outer = format!(
        "From: tom@example.com\r\nSubject: Fw\r\nContent-Type: message/rfc822\r\n\r\n{inner}"
    );
    inbox.assert_asks(&inbox.write("outer.eml", &outer), "forwarded from tom@example.com");
}

#[test]
fn a_mail_with_several_senders_or_a_commented_failure_replaces_nothing() {
    let inbox = Inbox::new();
    for from in [
        "ben@example.com\r\nFrom: tom@example.com",
        "ben@example.com\r\nfrom : tom@example.com",
        "Ben <ben@example.com>, tom@example.com",
        "Ben <ben@example.com> <tom@example.com>",
    ] {
        inbox.assert_asks(&inbox.mail(&format!("From: {from}\r\n"), "S1 1"), "several senders");
    }
    for result in ["dmarc (p=reject; (a\\))) =fail", "dmarc=(a)fail", "a=(; dmarc=fail"] {
        let headers = format!("{BEN}Authentication-Results: mx.example.com; {result}\r\n");
        inbox.assert_asks(&inbox.mail(&headers, "S1 1"), "may be forged");
    }
    let mail = inbox.mail("From: \"Adler, Ben @ Harbour\" <ben@example.com>\r\n", "S2 1");
    assert_eq!(inbox.ana.json(&["import", &mail])["changed"], 1);
}

#[test]
fn a_long_list_of_guesses_does_not_find_the_code() {
    let inbox = Inbox::new();
    let guesses: Vec<String> = (1000..1200).map(|it| format!("AAAA-{it}")).collect();
    let text = format!("{BEN}Subject: Hi\r\n\r\nS1 1\r\n\r\n{} {}", guesses.join(" "), inbox.code);
    inbox.assert_asks(&inbox.write("guesses.eml", &text), "no reference code");
}

#[test]
fn the_reply_of_a_colleague_to_a_forwarded_request_counts_for_the_person_named() {
    let inbox = Inbox::new();
    let mail = inbox.mail("From: Jana Novak <jana@example.com>\r\n", "S1 1");
    inbox.assert_asks(&mail, "but they were asked at another address: ben@example.com");
    let own = inbox.write("own.eml", &format!("{BEN}Subject: Hi\r\n\r\nS2 1\r\n"));
    let both = inbox.ana.run(&["import", &mail, &own, "--for", "Ben"]);
    assert!(both.code == 3 && both.err.contains("different people"), "{both:?}");
    inbox.ana.ok(&["import", &mail, "--for", "Jana"]);
    assert_eq!(inbox.levels(), json!(["level4", "level1", null]));
}

#[test]
fn a_mail_from_a_guest_who_was_asked_without_an_address_is_asked_about() {
    let mut inbox = Inbox::new();
    inbox.ana.ok(&["member", "add", "Tom Berg", "--dimensions", "staffing"]);
    inbox.code = code_of(&inbox.ana, "Tom Berg");
    let mail = inbox.mail("From: Tom Berg <tom@example.com>\r\n", "S1 1");
    inbox.assert_asks(&mail, "but their address isn’t known");
    inbox.ana.ok(&["ask", "Tom", "--address", "tom@example.com"]);
    assert_eq!(inbox.ana.json(&["import", &mail])["changed"], 1);
}

#[test]
fn a_sheet_without_a_code_is_neither_the_users_nor_that_of_the_guest_it_names() {
    let inbox = Inbox::new();
    let sheet = inbox.write("Ben Adler.csv", "ID,Level,Comment\nS1,1,\n");
    inbox.assert_asks(&sheet, "neither a code nor a name");
    let named =
        |name| inbox.write("named.csv", &format!("question,level,respondent\nS1,2,{name}\n"));
    inbox.assert_asks(&named("Ben Adler"), "no personal code");
    inbox.assert_asks(&named("Horst Maier"), "--for me --yes");
    let folder = inbox.folder.path().join("sheets");
    fs::create_dir(&folder).unwrap();
    fs::copy(&sheet, folder.join("Ben Adler.csv")).unwrap();
    inbox.assert_asks(folder.to_str().unwrap(), "no reference code");

    inbox.ana.ok(&["import", &sheet, "--for", "me"]);
    assert_eq!(inbox.levels(), json!(["level4", null, "level1"]));
    inbox.ana.ok(&["import", &named("Ana Sommer"), "--yes"]);
    inbox.ana.ok(&["import", &sheet, "--for", "Jana"]);
    assert_eq!(inbox.levels(), json!(["level4", "level1", "level2"]));
}

#[test]
fn a_later_facilitator_opens_replies_and_no_address_outlives_an_erasure() {
    let team = Team::new(&["--blind"]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["member", "add", "Dora", "--dimensions", "staffing"]);
    ana.ok(&["ask", "Dora", "--address", "dora@example.org"]);
    let code = code_of(ana, "Dora");
    let reply = ana.dir.with_extension("eml");
    fs::write(&reply, format!("From: dora@example.org\nSubject: Re: [{code}]\n\nS1 1")).unwrap();
    let import = ["import", reply.to_str().unwrap()];
    ben.sync_with(ana);
    let refused = ben.run(&import);
    assert!(
        refused.code == 1 && refused.err.contains("Only facilitators and owners can import"),
        "{refused:?}"
    );
    assert_eq!(ben.run(&["ask", "Dora"]).code, 1);
    ana.ok(&["member", "edit", "Ben", "--role", "facilitator"]);
    ben.sync_with(ana);
    ben.ok(&import);
    assert_eq!(level(ben, &["--for", "Dora"]), "level1");
    ben.sync_with(ana);

    ana.ok(&["review", "finish", "--yes"]);
    ana.erase_notes("2026 H2");
    for (path, bytes) in crate::support::devices::read_files(&ana.dir) {
        assert!(!String::from_utf8_lossy(&bytes).contains("dora@example"), "{path:?}");
    }
    ana.ok(&["review", "open", "2027", "--open", "--assign", "Dora=all"]);
    assert!(ana.ok(&["ask", "Dora"]).contains("without an address"));
}
