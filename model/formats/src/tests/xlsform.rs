//! Tests of `XLSForm` surveys.

use expect_test::expect;

use super::{check, describe_import, import_texts};
use crate::{ImportOptions, SourceFile, import_framework, workbook};

const SURVEY: &str = "type,name,label::English (en),label::Deutsch (de),hint,relevant,required
start,start,,,,,
begin_group,shed,Shed,Schuppen,,,
select_one yesno,lock,Is there a lock?,Gibt es ein Schloss?,Any lock,,yes
select_one how,kind,How good is it?,,,${lock} = 'yes',
integer,keys,How many keys?,,,selected(${lock}, 'yes'),
end_group,,,,,,
begin group,fence,Fence,,,${lock} = 'yes',
note,remark,Walk around it,,,,
select_multiple how,parts,Which parts?,,,,
text,why,Why?,,,count(${parts}) > 1,
end group,,,,,,
";
const CHOICES: &str = "list_name,name,label::English (en),score
yesno,yes,Yes,
yesno,no,No,
how,good,Good,2
how,bad,Bad,1
";
const SETTINGS: &str =
    "form_title,form_id,version,default_language\nGarden,garden,7,English (en)\n";

#[test]
fn a_form_keeps_groups_choices_languages_and_simple_conditions() {
    let survey = SURVEY.replace("selected(${lock}, 'yes')", "\"selected(${lock}, 'yes')\"");
    let files = [
        ("f/survey.csv", survey.as_str()),
        ("f/choices.csv", CHOICES),
        ("f/settings.csv", SETTINGS),
    ];
    let found = import_texts(&files);
    check(
        &found,
        &expect![[r#"
            XLSForm “garden” 7 by ; 8 nodes, 5 assessable, 5 questions, 4 choices, 0 withdrawn, 2 groups
              dimension shed | de: Schuppen | en: Shed
                ? question lock | de: Gibt es ein Schloss? | en: Is there a lock? | en: Any lock (yesno) #unscored
                ? question kind | en: How good is it? (how) if lock is [Name("yes")]
                ? question keys | en: How many keys? (Number) if lock is [Name("yes")]
              dimension fence | en: Fence
                i note remark | en: Walk around it
                ? question parts | en: Which parts? | en: - Bad⏎- Good (Text) if lock is [Name("yes")]
                ? question why | en: Why? (Text)
            scale how: bad good
            scale yesno: yes no
            measure part Mean
            measure overall Mean
            note parts: several choices at once are answered as text; they stand in the guidance
            note why: the condition “${lock} = 'yes' and count(${parts}) > 1” is kept as a remark; it is always asked
            note survey: 1 row that ask nobody anything left out (calculations, times, devices)
        "#]],
    );

    let sheets: Vec<(String, Vec<Vec<String>>)> = files
        .iter()
        .map(|(path, text)| {
            let mut reader =
                csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
            let rows = reader.records().map(|it| it.unwrap().iter().map(str::to_owned).collect());
            (path.trim_start_matches("f/").trim_end_matches(".csv").to_owned(), rows.collect())
        })
        .collect();
    let bytes = workbook::write_workbook(&sheets).unwrap();
    let from_workbook = import_framework(
        &[SourceFile { path: "form.xlsx", bytes: &bytes }],
        &ImportOptions::default(),
    );
    assert_eq!(describe_import(&from_workbook), describe_import(&found));
}

#[test]
fn errors_in_a_form_have_their_line() {
    let form = |survey: &str| import_texts(&[("survey.csv", survey), ("choices.csv", CHOICES)]);
    check(
        &form("type,name,label\nbegin_group,g,G\ntext,t,T\n"),
        &expect![[r"
        refused: survey.csv: line 2: the group “g” is not ended (add a row “end_group”)
    "]],
    );
    check(
        &form("type,name,label\ntext,t,T\nend_group,,\n"),
        &expect![[r"
        refused: survey.csv: line 3: a group ends here that did not begin (remove the row)
    "]],
    );
    check(
        &form("type,name,label\nselect_one nothing,t,T\n"),
        &expect![[r"
        refused: survey.csv: line 2: there is no list of choices “nothing” (add it to the sheet “choices”)
    "]],
    );
    check(
        &form("type,name,label\ntext,t,T\ntext,t,T\n"),
        &expect![[r"
            refused: survey.csv: line 3: “t” is there twice in its group, first in line 2 (give each row of a group its own name)
        "]],
    );
}

#[test]
fn filtered_choices_and_other_answers_are_supported() {
    let survey = "type,name,label,choice_filter
select one from port,a,Which port?,${land}=land
select_one yn or_other,b,Is there a list?,
select_multiple yn,c,Which of them?,
select_one_from_file ports.csv,d,Which other port?,
";
    let choices = "list_name,name,label,land
port,quay,Quay,north
port,pier,Pier,north
port,quay,Quay,south
yn,yes,Yes,
yn,no,No,
";
    let form = |choices: &str, settings: &str| {
        import_texts(&[
            ("survey.csv", survey),
            ("choices.csv", choices),
            ("settings.csv", settings),
        ])
    };
    check(
        &form(choices, "form_title\nPorts\n"),
        &expect![[r"
        XLSForm “survey” 1 by ; 4 nodes, 4 assessable, 4 questions, 5 choices, 0 withdrawn, 0 groups
          ? question a | en: Which port? (port) #unscored
          ? question b | en: Is there a list? (yn or other) #unscored
          ? question c | en: Which of them? | en: - Yes⏎- No (Text)
          ? question d | en: Which other port? (Text)
        scale port: quay pier
        scale yn: yes no
        scale yn or other: yes no other
        note a: the filter “${land}=land” is kept as a remark; all choices are offered
        note c: several choices at once are answered as text; they stand in the guidance
        note d: its choices are not in this form (“ports.csv”); it is answered as text
    "]],
    );
    let other = choices.replace("Quay,south", "Long quay,south");
    check(
        &form(&other, "form_title\nPorts\n"),
        &expect![[r"
        refused: survey.csv: line 4: sheet “choices”: “quay” is in the list “port” twice, first in line 2 (give it another name, or set allow_choice_duplicates to “yes” in the sheet “settings”)
    "]],
    );
    let found = form(&other, "form_title,allow_choice_duplicates\nPorts,yes\n").unwrap();
    let label = &found.framework.pack().scales[&"port".parse().unwrap()].options[0].label["en"];
    assert_eq!(label, "Quay / Long quay");
}
