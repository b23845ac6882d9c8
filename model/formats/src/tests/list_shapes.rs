//! Tests of the shapes in which published lists mark baselines, withdrawn rows and groups.

use muster_model::framework::{Framework, Node};

use super::import_text;
use crate::{ImportOptions, ListDoubt, SourceFile, import_framework, workbook};

/// Describes the tree as `Heading(a b)`.
fn outline(framework: &Framework, nodes: &[Node]) -> String {
    let describe = |it: &Node| match it.children.as_slice() {
        [] => it.reference.clone(),
        children => format!("{}({})", framework.localized(&it.text), outline(framework, children)),
    };
    nodes.iter().map(describe).collect::<Vec<_>>().join(" ")
}

#[test]
fn overlapping_ticks_are_baselines_and_a_ticked_answer_is_none() {
    let text = "id,requirement,L1,L2\na,Lock it,✓,✓\nb,Bolt it,,✓\nc,Oil it,,✓\nd,Air it,,✓\ne,Paint it,,yearly\n";
    let found = import_text("shed.csv", text).unwrap().framework;
    let ticked = |tag: &String| found.questions().iter().filter(|it| it.tags.contains(tag)).count();
    let sizes: Vec<usize> =
        found.pack().baselines.values().flat_map(|it| &it.tags).map(ticked).collect();
    assert_eq!(sizes, [1, 5]);
    assert_eq!(found.localized(&found.questions()[4].guidance), "L2: yearly");
    assert!(found.pack().scales.contains_key(&"compliance".parse().unwrap()));
    let answered =
        import_text("shed.csv", "id,question,Met,Open\na,Locked?,x,\nb,Dry?,,x\n").unwrap();
    assert!(answered.framework.pack().baselines.is_empty());
}

#[test]
fn rows_that_are_struck_in_any_language_are_named_and_not_asked() {
    let text = "id,question,status\na,[Shed] is locked [daily],\nb,[已移除],\nc,ENTFALLEN,\nd,Is it dry?,deprecated\n";
    let found = import_text("shed.csv", text).unwrap();
    assert_eq!(found.counts.assessable, 1);
    assert!(
        found.skipped.iter().any(|it| it.what.ends_with("not asked: b, c, d")),
        "{:?}",
        found.skipped
    );
}

#[test]
fn questions_are_found_in_a_script_without_spaces() {
    let found =
        import_text("shed.csv", "编号,内容\nA1,每天晚上锁好工具房的门\nA2,每周给花园里的树浇水\n")
            .unwrap();
    assert_eq!(found.counts.assessable, 2);
}

#[test]
fn groups_are_found_wherever_a_list_has_them() {
    for (text, expected) in [
        (
            "id,question\nTL-1,Sharp?\nTL-2,Dry?\nPA-1,Swept?\nPA-2,Lit?\n",
            "TL(TL-1 TL-2) PA(PA-1 PA-2)",
        ),
        (
            "Garden area,id,question\n\"Tools\nSaws\",a,Sharp?\n,b,Dry?\n\"Tools\nRakes\",c,Whole?\n\"Paths\nGravel\",d,Raked?\n",
            "Tools(Saws(a b) Rakes(c)) Paths(Gravel(d))",
        ),
        (
            "chapter id,chapter name,id,question\nC1,Tools,a,Sharp?\nC1,,b,Dry?\nC2,,c,Swept?\n",
            "Tools(a b) C2(c)",
        ),
        (
            "Function,Category,Subcategory\nKeep,,\n,Tools,\n,,K-1: Saws are sharp\n,Paths,\n,,K-2: Paths are swept\n",
            "Keep(Tools(K-1) Paths(K-2))",
        ),
        (
            "Garden form,,\nTools,,Answer\nT1,Sharp?,yes\nT2,Dry?,\nPath questions,,Answer\nP1,Swept?,no\nP2,Lit?,\n",
            "Tools(T1 T2) Path questions(P1 P2)",
        ),
    ] {
        let found = import_text("garden.csv", text).unwrap().framework;
        assert_eq!(outline(&found, found.dimensions()), expected);
    }
}

#[test]
fn a_sheet_that_repeats_the_ids_of_a_part_and_has_more_is_proposed() {
    let sheet = |name: &str, text: &str| {
        (
            name.to_owned(),
            text.lines().map(|it| it.split(',').map(str::to_owned).collect()).collect(),
        )
    };
    let sheets = [
        sheet("Tools", "id,question,guidance\nT1,Sharp?,Try it"),
        sheet("All", "id,question\nT1,Sharp?\nP1,Swept?"),
    ];
    let bytes = workbook::write_workbook(&sheets).unwrap();
    let found =
        import_framework(&SourceFile { path: "a.xlsx", bytes: &bytes }, &ImportOptions::default());
    assert_eq!(found.unwrap().doubts, [ListDoubt::Sheet("All".to_owned())]);
}
