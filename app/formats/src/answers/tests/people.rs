//! Exports of forms, and the matching of people.

use super::*;

fn voices(reading: &TableReading) -> String {
    let people = reading.content.answers.iter().map(|(name, answers)| {
        let levels = answers
            .values()
            .map(|it| format!("{}{}", it.value.option().map_or("?", |id| id.as_str()), it.note));
        format!(
            "{}: {}",
            name.as_deref().unwrap_or_default(),
            levels.collect::<Vec<_>>().join(" ").replace("level", "")
        )
    });
    people.collect::<Vec<_>>().join("; ")
}

#[test]
fn the_exports_of_three_tools_in_two_languages_need_no_question() {
    let titles = "[S1] Roles?,[S1] Comment (optional) (Part B: Finance),[S3] Skills?";
    let answers = "3 = Defined: tasks are named or listed,!,Don’t know";
    let titel = "[S1] Rollen?,[S1] Kommentar (optional)2,[S3] Wissen?";
    let antworten = "C. 3 = Definiert: benannt,!,Weiß nicht";
    for text in [
        format!(
            "ID,Start time,Completion time,Email,Name,{titles}\n1,3/21/26 9:00,3/21/26 9:09,BEN@example.org,Benjamin,{answers}"
        ),
        format!(
            "ID,Startzeit,Fertigstellungszeit,E-Mail,Name,Ihr Name,{titel}\n1,21.03.26 9:00,21.03.26 9:09,anonymous,,\"Adler, Ben\",{antworten}"
        ),
        format!(
            "Timestamp,Username,{titles},[S1] Roles?\n2026/03/21 9:09:00 AM CET,ben@example.org,{answers},"
        ),
        format!(
            "Zeitstempel,Vorname,Name,Personal [S1 Rollen],S1 Kommentar,Personal [Specialist skills]\n21.03.2026 09:09:00,Ben,Adler,{antworten}"
        ),
        format!(
            "id,submitdate,lastpage,startlanguage,seed,name,S1,S1comment,S3\n4,2026-03-21 09:09:00,2,en,81723,Ben Adler,{answers}"
        ),
        format!(
            "id. Antwort ID,submitdate. Datum Abgeschickt,lastpage. Letzte Seite,email. Adresse,S1. Rollen?,S1[comment]. Rollen? [Kommentar],S3. Wissen?\n4,2026-03-21 09:09:00,2,ben@example.org,{antworten}"
        ),
    ] {
        let reading = read("five-dimensions", &text);
        assert_eq!(
            (voices(&reading).as_str(), doubts(&reading)),
            ("Ben Adler: 3! ?", vec![]),
            "{text}"
        );
        assert_eq!(reading.people[0].day, "2026-03-21".parse().ok(), "{text}");
    }
}

#[test]
fn namesakes_stay_apart_and_only_the_last_finished_form_of_a_person_counts() {
    let text = "Date submitted,Name,Email,S1\n2026-03-01,Ben Adler,other@example.org,Ad hoc\n2026-03-01,Ben Adler,ben@example.org,Partial\n\
                2026-03-02,Ben,ben@example.org,Defined\n,Ben Adler,ben@example.org,Managed\n2026-03-02,,,Managed\n2026-03-02,Cleo Marsh,,Managed\n";
    let reading = read("five-dimensions", text);
    assert_eq!(voices(&reading), "Ben Adler: 3; Ben Adler (other@example.org): 1; Response 5: 4");
    let rows = [SkipReason::Unfinished, SkipReason::NotRecordable].map(TableDoubt::Rows);
    assert_eq!(doubts(&reading), [[TableDoubt::NewPeople, TableDoubt::Resubmitted], rows].concat());
    let first =
        read_with("five-dimensions", text.as_bytes(), |it| it.keeps_first_submission = true);
    assert!(voices(&first).starts_with("Ben Adler: 2;"));
}

#[test]
fn another_survey_with_the_same_codes_gives_no_answers() {
    let text = "Timestamp,S1. Taste of lunch,S2. Size of portions,S3. Choice of drinks\n2026-03-01,4,3,5\n";
    assert_eq!(describe(&read("five-dimensions", text)), "OtherTitle[2]");
}

#[test]
fn notes_follow_their_people_and_an_agreed_level_is_asked_about() {
    for headings in [
        "ID,Ben,Comment Ben,Tom’s level,Tom’s note,Agreed level",
        "ID,Ben Adler,,Tom Berg,,Agreed\n,Level,Note,Level,Note,Level",
    ] {
        let reading = read("five-dimensions", &format!("{headings}\nS1,4,a,1,b,2\n"));
        assert_eq!(
            (voices(&reading).as_str(), &reading.rival_columns[..]),
            ("Ben Adler: 4a; Tom Berg: 1b", &[5][..])
        );
    }
}

#[test]
fn codes_of_answers_are_not_taken_for_the_ids_of_questions() {
    let text =
        "submitdate,name,S1,S3\n2026-03-01,Ben,L1,DK\n2026-03-01,Eva,L2,L4\n2026-03-01,Tom,L3,L5\n";
    assert_eq!(
        voices(&read("five-dimensions", text)),
        "Ben Adler: 1 ?; Eva Roth: 2 4; Tom Berg: 3 5"
    );
}

#[test]
fn a_name_is_found_with_or_without_its_accents() {
    for (typed, member) in [("Éva Róth", "Eva Roth"), ("Cléo Marsh", "Cleo Marsh")] {
        let plain =
            read("five-dimensions", &format!("Name,S1\n{member},Partial\nBen Adler,Ad hoc\n"));
        let accented =
            read("five-dimensions", &format!("Name,S1\n{typed},Partial\nBen Adler,Ad hoc\n"));
        let found = |reading: &TableReading| -> Vec<_> {
            reading.people.iter().map(|it| (it.name.clone(), it.found)).collect()
        };
        assert_eq!(found(&accented), found(&plain));
    }
}
