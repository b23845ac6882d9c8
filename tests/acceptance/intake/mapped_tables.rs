//! One import for the questions, ratings and actions of a table, and for Muster's own files.

use std::{fmt::Write as _, fs};

use muster_core::plan::{PlanAction, PlanView};
use muster_model::content::action::ActionState;
use muster_scoring::framework::shipped_framework;
use muster_system::local_time;

use crate::support::devices::{Device, FRAMEWORK, start_review};

pub(super) fn write(device: &Device, name: &str, content: impl AsRef<[u8]>) -> String {
    let path = device.dir.with_file_name(name);
    fs::write(&path, content).unwrap();
    path.display().to_string()
}

fn as_review<'a>(file: &'a str, options: &[&'a str]) -> Vec<&'a str> {
    [&["review", "import", file, "--date", "2020-03-31"], options].concat()
}

#[test]
fn a_gap_analysis_gives_questions_ratings_and_actions_at_once() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(
        &ana,
        "ours.csv",
        "No,Area,Question,Score (1-5),Finding,Priority,Recommendation,Owner,Internal\n\
        K1,Yard,Is it locked?,3,,P3,,,\nK2,Yard,Is it lit?,1,The lamp is broken,P1,Buy a lamp,Ana,hush\nK3,Shed,Is it dry?,2,,P2,N/A,,\n",
    );
    let shown = ana.ok(&as_review(&table, &["--accept"]));
    assert!(shown.contains("2.0 of 5") && shown.contains("3 answers, 1 action"), "{shown}");
    assert!(ana.ok(&["result", "--review", "2020 H1"]).contains("2.0 of 5"));
    let workspace = &ana.snapshot().workspace;
    let review = workspace.reviews.values().find(|it| it.is_imported()).unwrap();
    let action = workspace.plans[&review.assessment].actions.values().next().unwrap();
    assert_eq!((action.title.as_str(), action.node.clone()), ("Buy a lamp", "K2".parse().ok()));
    let stored = format!("{:?} {action:?}", review.lanes);
    assert!(stored.contains("The lamp is broken") && !stored.contains("hush"));
    let pack =
        String::from_utf8(workspace.framework_of(review).unwrap().canonical_bytes()).unwrap();
    assert!(!pack.contains("lamp") && !pack.contains("hush"), "{pack}");

    let copy = format!("{table}.yaml");
    for command in [
        &["framework", "export", "ours", &copy][..],
        &["config", "frameworks", "ours"],
        &["init", "Other", "--me", "Ana", "--framework", "ours"],
    ] {
        let refused = ana.run(command);
        assert!(refused.code == 1 && refused.err.contains("stays in this"), "{refused:?}");
    }
}

#[test]
fn the_user_says_which_numbers_mean_implemented_and_sees_the_headline_first() {
    let (_folder, ana) = start_review("iso-27001-2022");
    let mut text = "Control,Maturity\n".to_owned();
    for (question, number) in
        shipped_framework("iso-27001-2022").unwrap().questions().iter().zip([3, 4].iter().cycle())
    {
        writeln!(text, "{},{number}", question.id).unwrap();
    }
    let table = write(&ana, "iso.csv", text);
    let asked = ana.run(&as_review(&table, &["--scale", "0-5", "--accept", "--skip-open"]));
    assert!(asked.code == 3 && asked.out.contains("“3–4: Implemented”"), "{asked:?}");
    let read = ana.json(&as_review(&table, &["--map", "3-5=implemented"]));
    let headline = read["headline"].as_str().unwrap();
    assert!(headline.starts_with("100") && headline.contains("Ready for audit"), "{headline}");
    let result = ana.ok(&["result", "--review", "2020 H1"]).replace('\n', " ");
    assert!(result.contains(headline), "{result}");
}

#[test]
fn clauses_that_a_table_marks_as_out_of_scope_rule_out_the_top_status() {
    let (_folder, ana) = start_review("iso-27001-2022");
    let mut text = "Ref,In scope,Status\n".to_owned();
    for question in shipped_framework("iso-27001-2022").unwrap().questions() {
        let in_scope = if question.is_clause() { "No" } else { "Yes" };
        writeln!(text, "{},{in_scope},Implemented", question.reference).unwrap();
    }
    let table = write(&ana, "iso.csv", text);
    ana.ok(&as_review(&table, &["--accept"]));
    assert_eq!(ana.json(&["result", "--review", "2020 H1"])["tier"], "Annex A implemented");
}

#[test]
fn cmmc_level_1_has_the_15_identifiers_of_32_cfr_170() {
    let (_folder, ana) = start_review("cmmc-2-l1");
    let mut text = "Requirement,Status\nPE.L1-b.1.ix,NOT MET\n".to_owned();
    for (family, numbers) in [
        ("AC", "i ii iii iv"),
        ("IA", "v vi"),
        ("MP", "vii"),
        ("PE", "viii"),
        ("SC", "x xi"),
        ("SI", "xii xiii xiv xv"),
    ] {
        for number in numbers.split(' ') {
            writeln!(text, "{family}.L1-b.1.{number},MET").unwrap();
        }
    }
    let imported = ana.ok(&["import", &write(&ana, "level-1.csv", text), "--yes"]);
    assert!(imported.contains("15 rows, 15 questions recognised"), "{imported}");
    let result = ana.json(&["result"]);
    assert_eq!(result["brief"]["headline"], "14 of 15 CMMC Level 1 requirements are met");
    assert_eq!(result["tier"], "Not met");
}

#[test]
fn the_export_of_a_form_gives_its_headings_as_questions_and_never_its_people() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(
        &ana,
        "ours.csv",
        "ID,Name,Is it locked?,Is it lit?\n1,Ben Adler,4,3\n2,Eva Roth,2,2\n",
    );
    assert_eq!(
        ana.run(&["framework", "import", &table, "--yes"]).code,
        3,
        "the scale is asked for"
    );
    ana.ok(&["framework", "import", &table, "--scale", "0-5"]);
    let questions = ana.ok(&["questions", "ours"]);
    assert!(questions.contains("Is it lit?") && !questions.contains("Ben"), "{questions}");
}

#[test]
fn actions_are_tied_to_their_questions_also_after_a_first_import_without_them() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(
        &ana,
        "plan.csv",
        "No,Control,Action,Team\nM1,l-01,Name a deputy,IT\nM2,on-call cover,Write a rota,IT\nM3,X9,Oil the gate,IT\n",
    );
    assert!(ana.ok(&["import", &table, "--map", "B=skip"]).contains("3 new"));
    assert!(ana.ok(&["import", &table]).contains("0 new, 3 changed"));
    assert_eq!(ana.action("Name a deputy").node.unwrap().as_str(), "leadership.ownership");
    assert!(ana.action("Write a rota").node.unwrap().as_str().starts_with("staffing."));
    assert_eq!(ana.action("Oil the gate").node, None);
    assert!(ana.action("Oil the gate").description.contains("X9"));
}

#[test]
fn actions_without_headings_are_mapped_by_hand() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(&ana, "plan.csv", "7,Oil the gate,Running\n8,Lock the shed,\n");
    assert_eq!(ana.run(&["import", &table, "--accept"]).code, 3);
    let map = "import as=actions,headings=none,B=action,C=status,running=in progress";
    assert!(ana.ok(&["import", &table, "--map", map]).contains("2 new"));
    assert_eq!(ana.action("Oil").status.status_name(), "in progress");
}

#[test]
fn the_report_and_the_actions_of_version_0_2_need_no_option() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let report = write(&ana, "review.xlsx", include_bytes!("mapped_tables/report-0.2.0.xlsx"));
    assert_eq!(ana.json(&as_review(&report, &[]))["answers"], 46);
    let result = ana.ok(&["result", "--review", "2020 H1"]);
    assert!(result.contains("Strategic") && result.contains("3.1"), "{result}");

    let actions = write(
        &ana,
        "actions.csv",
        format!(
            "id,title,status,closed,owner,due,effort,impact,node,description,origin,origin_of,cost,about,overdue,review\n\
        {},Write a rota,done,2020-04-03,Ida,2020-04-30,low,high,staffing.roles,For nights,finding,Cover,500 EUR,S1 Roles,,Spring\n",
            "05".repeat(16)
        ),
    );
    assert!(ana.ok(&["import", &actions]).contains("1 new"));
    assert_eq!(ana.action("rota").status.closed_on(), "2020-04-03".parse().ok());
    assert_eq!(ana.json(&["import", &actions])["actions"], 0);
}

#[test]
fn typos_in_musters_own_sheet_are_errors_with_their_lines() {
    let (_folder, ana) = start_review(FRAMEWORK);
    for rows in ["L2,7", "L2,7\nL3,Defnied\nX9,2"] {
        let sheet = write(&ana, "answers.csv", format!("question,level\nL1,3\n{rows}\n"));
        for command in [vec!["import", &sheet], as_review(&sheet, &[])] {
            let refused = ana.run(&command);
            assert!(
                refused.code == 1
                    && refused.out.is_empty()
                    && refused.err.to_lowercase().contains("line 3"),
                "{refused:?}"
            );
        }
    }
}

#[test]
fn a_damaged_or_huge_table_is_one_error_for_every_use_and_changes_nothing() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let before = ana.timeline();
    let huge = write(&ana, "huge.csv", "");
    fs::File::create(&huge).unwrap().set_len(100 << 20).unwrap();
    for file in [
        huge,
        write(&ana, "cut.xlsx", &include_bytes!("mapped_tables/report-0.2.0.xlsx")[..9000]),
        write(&ana, "wide.csv", "title,".repeat(3000)),
        write(&ana, "quote.csv", "title,status\n\"Oil,open\n"),
        write(&ana, "letter.xlsx", "%PDF-1.7"),
    ] {
        for command in [
            vec!["import", &file],
            vec!["import", &file, "--map", "import as=actions"],
            vec!["framework", "import", &file],
            as_review(&file, &["--accept"]),
        ] {
            let refused = ana.run(&command);
            assert_eq!(
                (refused.code, refused.out.as_str(), refused.err.lines().count()),
                (1, "", 2),
                "{refused:?}"
            );
        }
    }
    assert_eq!(ana.timeline(), before);
}

#[test]
fn no_day_is_made_up_for_an_action_that_was_done_without_a_date() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let text = "ID,Level,Action,Action status,Closed\nS1,Ad hoc,Oil the gate,Done,\nS2,Defined,Buy a lamp,Done,2020-05-04\n";
    let table = write(&ana, "old.csv", text);
    ana.ok(&as_review(&table, &["--accept"]));
    assert_eq!(ana.action("lamp").status.closed_on().unwrap().to_string(), "2020-05-04");
    assert_eq!(ana.action("Oil").status, ActionState::Done(None));
}

#[test]
fn work_without_a_closing_date_is_recent_only_if_it_was_open_here() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(&ana, "old.csv", "ID,Level\nS1,Defined\nS2,Defined\n");
    ana.ok(&as_review(&table, &["--accept"]));
    ana.ok(&["answer", "S1", "3"]);
    ana.ok(&["action", "add", "Buy a lamp"]);
    let text = "Action,Status\nOil the gate,Done\nPaint the gate,Dropped\nBuy a lamp,Done\n";
    let plan = write(&ana, "plan.csv", text);
    for _ in 0..2 {
        ana.ok(&["import", &plan, "--accept"]);
        let workspace = &ana.snapshot().workspace;
        let review = workspace.reviews.values().find(|it| !it.is_imported()).unwrap();
        let view = PlanView::new(workspace, review, local_time::today());
        let titles = |actions: &[PlanAction]| -> Vec<String> {
            actions.iter().map(|it| it.title.clone()).collect()
        };
        assert_eq!(titles(&view.other_actions), ["Buy a lamp"]);
        assert_eq!(titles(&view.earlier_actions), ["Oil the gate", "Paint the gate"]);
    }
}

#[test]
fn imported_actions_keep_the_order_of_their_table() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let titles: Vec<String> = (0..20).map(|it| format!("Fix door {}", it * 7 % 20)).collect();
    let table = write(&ana, "plan.csv", format!("Action,Owner\n{},Ana\n", titles.join(",Ana\n")));
    ana.ok(&["import", &table, "--accept"]);
    let workspace = &ana.snapshot().workspace;
    let actions = workspace.plans.values().next().unwrap().actions_as_added();
    assert_eq!(actions.iter().map(|it| it.title.clone()).collect::<Vec<_>>(), titles);
}

/// Writes a table that rates every `step`th question of NIST CSF.
fn write_csf_table(device: &Device, step: usize) -> String {
    let mut table = "ID,Level\n".to_owned();
    for question in shipped_framework("nist-csf-2.0").unwrap().questions().iter().step_by(step) {
        writeln!(table, "{},Repeatable", question.id).unwrap();
    }
    write(device, "csf.csv", table)
}

/// Returns the number of questions that each review leaves out, the oldest first.
fn count_left_out(device: &Device) -> Vec<usize> {
    let workspace = &device.snapshot().workspace;
    let mut reviews: Vec<_> = workspace.reviews.values().collect();
    reviews.sort_by_key(|it| it.ordinal);
    reviews.iter().map(|it| it.settings.left_out().len()).collect()
}

#[test]
fn a_partial_table_can_set_the_scope_until_a_full_one_follows() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    let table = write_csf_table(&ana, 6);
    let shown = ana.ok(&as_review(&table, &["--dry-run"]));
    assert!(shown.contains("no overall result") && shown.contains("18 of 106"), "{shown}");
    ana.ok(&as_review(&table, &["--accept", "--map", "Assess only these"]));
    let result = ana.ok(&["result", "--review", "2020 H1"]);
    assert!(result.contains("Estimate: ") && result.contains("3.0 of 4"), "{result}");
    assert_eq!(count_left_out(&ana), [88, 88]);

    ana.ok(&["review", "import", &write_csf_table(&ana, 1), "--date", "2021-03-31", "--accept"]);
    assert_eq!(count_left_out(&ana), [88, 0, 0]);
}

#[test]
fn scores_of_groups_count_in_full_after_a_partial_table() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    ana.ok(&as_review(&write_csf_table(&ana, 6), &["--accept", "--map", "Assess only these"]));
    let mut table = "ID,Level\n".to_owned();
    for function in shipped_framework("nist-csf-2.0").unwrap().dimensions() {
        for category in &function.children {
            writeln!(table, "{},3", category.id).unwrap();
        }
    }
    let table = write(&ana, "categories.csv", table);
    ana.ok(&["review", "import", &table, "--date", "2021-03-31", "--accept"]);
    assert_eq!(count_left_out(&ana), [88, 0, 0]);
}

#[test]
fn a_partial_table_takes_no_question_from_a_review_with_answers() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    ana.ok(&["answer", "GV.OC-02", "2"]);
    ana.ok(&as_review(&write_csf_table(&ana, 6), &["--accept", "--map", "Assess only these"]));
    assert_eq!(count_left_out(&ana), [88, 0]);
}

#[test]
fn whole_numbers_on_a_short_scale_are_whole_levels() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    let levels = fs::read_to_string(write_csf_table(&ana, 1)).unwrap();
    for (number, scale, score) in [("2", "0-4", "2.0"), ("4", "1-5", "3.0"), ("5", "0-10", "2.5")] {
        let table = write(&ana, "numbers.csv", levels.replace("Repeatable", number));
        let read = ana.json(&as_review(&table, &["--scale", scale, "--dry-run"]));
        assert!(read["headline"].as_str().unwrap().contains(score), "{scale}: {read}");
    }
}

#[test]
fn an_imported_action_joins_the_finding_about_any_of_its_questions() {
    let (_folder, ana) = start_review("nist-csf-2.0");
    let levels = fs::read_to_string(write_csf_table(&ana, 1)).unwrap().to_uppercase();
    let table = write(&ana, "old.csv", levels.replace("DS-11,REPEATABLE", "DS-11,Partial"));
    ana.ok(&as_review(&table, &["--accept"]));
    let plan = "Function,References,Action\nProtect,\"PR.DS-01, PR.DS-11\",Test the backups\nDetect,DE.CM-01,Watch the network\n";
    ana.import_actions(&ana.read_actions(plan));
    assert!(ana.action("backups").finding.is_some() && ana.action("network").finding.is_none());
    assert_eq!(ana.read_actions(plan).plan_changes.unwrap().same, 2);
}

#[test]
fn an_action_beside_a_failed_essential_joins_the_finding_that_the_import_brings() {
    let (_folder, ana) = start_review(FRAMEWORK);
    let table = write(
        &ana,
        "old.csv",
        "ID,Level,Action\ntechnology.backup,Ad hoc,Test the backups\nS2,Defined,\n",
    );
    ana.ok(&as_review(&table, &["--accept"]));
    let workspace = &ana.snapshot().workspace;
    assert!(workspace.findings(&ana.review()).finding_of(&ana.action("backups")).is_some());
}
