//! Tests of the parser: the lines and spans of typed Markdown, and the limits for expensive texts.

use expect_test::{Expect, expect};
use proptest::prelude::*;

use super::*;

/// Writes each line as its marker and its text. Spans are marked: b bold, i italic, c code, l link.
fn describe(text: &str) -> String {
    let span = |span: &TextSpan| {
        let SpanStyle { strong, italic, code } = span.style;
        let marks = [(strong, "b"), (italic, "i"), (code, "c"), (span.link.is_some(), "l")];
        let marks: String =
            marks.into_iter().filter(|&(is_set, _)| is_set).map(|(_, mark)| mark).collect();
        let link = span.link.as_ref().map_or_else(String::new, |it| format!(" -> {it}"));
        if marks.is_empty() { span.text.clone() } else { format!("[{marks}:{}{link}]", span.text) }
    };
    let line = |it: &FormattedLine| {
        let content: String = it.spans.iter().map(span).collect();
        format!("{}{:?} {content}", " ".repeat(it.depth), it.marker)
    };
    FormattedText::new(text).lines.iter().map(line).collect::<Vec<_>>().join("\n")
}

fn check(text: &str, expected: &Expect) {
    expected.assert_eq(&describe(text));
}

#[test]
fn text_without_markup_is_unchanged() {
    for text in
        ["two vacancies since May", "one line\nand another", "2 * 3 * 4 = 24, see snake_case_name"]
    {
        let parsed = FormattedText::new(text);
        assert_eq!(parsed.as_plain_text(), Some(text));
        assert_eq!(plain_text(text), text);
    }
}

#[test]
fn markup_is_recognised() {
    check(
        "# Why\nIt is **bold**, *slanted* and `code`.\n\n- one\n- two\n  1. deep\n\n> said",
        &expect![[r"
            None [b:Why]
            None It is [b:bold], [i:slanted] and [c:code].
            Bullet one
            Bullet two
             Number(1) deep
            Quote said"]],
    );
}

#[test]
fn a_link_shows_its_address_and_opens_only_safe_ones() {
    check(
        "[the rota](https://example.org/rota), https://example.org/a. <mailto:ana@example.org> [bad](javascript:x) [f](file:///etc/passwd)",
        &expect![[r"
            None [l:the rota -> https://example.org/rota], [l:https://example.org/a -> https://example.org/a]. [l:mailto:ana@example.org -> mailto:ana@example.org] bad f"]],
    );
    assert_eq!(
        plain_text("[the rota](https://example.org/rota)"),
        "the rota (https://example.org/rota)"
    );
}

#[test]
fn images_become_description_and_address_and_html_stays_text() {
    check(
        "![a map](https://example.org/map.png) and <b onclick=x>this</b>",
        &expect![[r"None a map (https://example.org/map.png) and <b onclick=x>this</b>"]],
    );
}

#[test]
fn expensive_text_is_not_parsed() {
    let long = "**a** ".repeat(10_000);
    assert_eq!(FormattedText::new(&long).as_plain_text(), Some(long.trim_end()));
    let many = "*a* `b` ".repeat(1_500);
    assert_eq!(FormattedText::new(&many).as_plain_text(), Some(many.trim_end()));
}

#[test]
fn deep_nesting_is_flat_enough_to_draw() {
    for text in
        [">".repeat(9_000) + "x", "- ".repeat(3_000) + "x", "[".repeat(9_000), "*_".repeat(5_000)]
    {
        let parsed = FormattedText::new(&text);
        assert!(parsed.lines.len() <= MAX_SPANS);
        assert!(parsed.lines.iter().all(|it| it.depth <= MAX_DEPTH));
    }
}

proptest! {
    #[test]
    fn no_input_causes_a_panic(text in "[ -~\n]{0,300}") {
        let parsed = FormattedText::new(&text);
        let length: usize = parsed.lines.iter().flat_map(|it| &it.spans).map(|it| it.text.len()).sum();
        // Entities may be longer when written out, and addresses of images appear once.
        prop_assert!(length <= text.len() * 3 + 100);
        prop_assert!(parsed.lines.iter().flat_map(|it| &it.spans).filter_map(|it| it.link.as_deref()).all(may_open));
    }
}
