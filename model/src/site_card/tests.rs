//! Tests of site cards: their format, and invalid cards.

use expect_test::expect;
use proptest::prelude::*;

use super::*;

fn result(date: &str, rank: usize, hash: u8) -> SiteResult {
    let name = ["Early-Stage", "Strategic", "Optimized"][rank];
    let id = name.to_lowercase().parse().unwrap();
    SiteResult {
        date: date.parse().unwrap(),
        tier: Some(Tier { id, name: name.to_owned(), rank }),
        framework: "five-dimensions".parse().unwrap(),
        title: "Five dimensions".to_owned(),
        version: "2.0".to_owned(),
        hash: FrameworkHash::from_bytes([hash; 32]),
    }
}

fn card() -> SiteCard {
    SiteCard {
        workspace: WorkspaceId::from_bytes([7; 32]),
        site: "Rotterdam".to_owned(),
        review_ordinal: 1,
        written: Timestamp(1_795_251_600_000),
        result: result("2026-11-21", 1, 0xf4),
        before: Some(result("2026-05-20", 0, 0xf4)),
        tiers: 3,
        answered: 48,
        applicable: 51,
        dimensions: vec![SiteDimension {
            id: "staffing".parse().unwrap(),
            title: "Staffing".to_owned(),
            score: Some("8/3".parse().unwrap()),
            before: Some("2".parse().unwrap()),
            range: Some(("1".parse().unwrap(), "5".parse().unwrap())),
        }],
    }
}

#[test]
fn the_format_is_stable() {
    let bytes = card().to_bytes();
    expect![[r#"
        muster site card 1
        {"workspace":"0707070707070707070707070707070707070707070707070707070707070707","site":"Rotterdam","review_ordinal":1,"written":1795251600000,"result":{"date":"2026-11-21","tier":{"id":"strategic","name":"Strategic","rank":1},"framework":"five-dimensions","title":"Five dimensions","version":"2.0","hash":"f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4"},"before":{"date":"2026-05-20","tier":{"id":"early-stage","name":"Early-Stage","rank":0},"framework":"five-dimensions","title":"Five dimensions","version":"2.0","hash":"f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4f4"},"tiers":3,"answered":48,"applicable":51,"dimensions":[{"id":"staffing","title":"Staffing","score":"8/3","before":"2","range":["1","5"]}]}"#]]
    .assert_eq(std::str::from_utf8(&bytes).unwrap());
    assert_eq!(SiteCard::parse(&bytes), Ok(card()));
    assert_eq!(card().dimensions[0].relative_score(), Some("5/12".parse().unwrap()));
}

#[test]
fn invalid_cards_are_refused() {
    type Change = fn(&mut SiteCard);
    let changes: [Change; 6] = [
        |it| it.site = "\u{200b}".to_owned(),
        |it| it.site = " ".to_owned(),
        |it| it.site = "Rotter\u{1b}[2Jdam".to_owned(),
        |it| it.answered = 52,
        |it| it.dimensions.push(it.dimensions[0].clone()),
        |it| it.result.title = "x".repeat(301),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let mut invalid = card();
        change(&mut invalid);
        assert_eq!(SiteCard::parse(&invalid.to_bytes()), Err(CardError::Invalid), "{index}");
    }
    let newer = b"muster site card 2\n{\"anything\":1}";
    assert_eq!(SiteCard::parse(newer), Err(CardError::Newer));
}

#[test]
fn the_later_review_decides_which_card_of_a_workspace_is_newer() {
    let newer = card();
    for date in ["2026-05-20", "2026-11-21", "2026-12-01"] {
        let (result, written) = (result(date, 0, 0xf4), Timestamp(newer.written.0 + 1));
        let older = SiteCard { review_ordinal: 0, result, written, ..card() };
        assert!(newer.is_newer_than(&older) && !older.is_newer_than(&newer), "{date}");
    }
}

#[test]
fn the_date_of_the_result_decides_between_cards_of_two_workspaces() {
    let newer = card();
    let mut older = SiteCard { result: result("2026-05-20", 0, 0xf4), ..card() };
    older.workspace = WorkspaceId::from_bytes([8; 32]);
    older.review_ordinal = 5;
    older.written = Timestamp(newer.written.0 + 1);
    assert!(newer.is_newer_than(&older) && !older.is_newer_than(&newer));
    let corrected = SiteCard { written: Timestamp(newer.written.0 + 1), ..card() };
    assert!(corrected.is_newer_than(&newer) && !newer.is_newer_than(&newer));
}

proptest! {
    #[test]
    fn any_bytes_can_be_read(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        assert!(SiteCard::parse(&bytes).is_err());
        let _card = SiteCard::parse(&[b"muster site card 1\n", &bytes[..]].concat());
    }
}
