//! Tests of the conversion: text that is shown, text that is hidden, and HTML that is too large.

use super::*;

fn shown(html: &str) -> String {
    convert(html).unwrap().shown
}

#[test]
fn the_head_ends_where_the_body_begins_even_without_an_end_tag() {
    assert_eq!(shown("<head><title>Re: Review</title><body><p>L1: 3</p>"), "L1: 3\n");
}

#[test]
fn text_that_a_style_hides_is_not_shown() {
    for style in ["display:none", "DISPLAY : None !important", "visibility:hidden", "mso-hide:all"]
    {
        let text = convert(&format!("<p>No</p><div style='{style}'><b>S2 5</b></div><p>time</p>"))
            .unwrap();
        assert_eq!(text.shown, "No\ntime\n", "{style}");
        assert!(text.with_hidden.contains("S2 5"), "{style}");
    }
}

#[test]
fn text_that_markup_hides_or_strikes_out_is_not_shown() {
    for html in [
        "<div hidden>S2 5</div>",
        "<div hidden/>S2 5",
        "<div hidden><div></div>S2 5</div>",
        "<span><div hidden></span>S2 5</div>",
        "<div hidden><table><td></div>S2 5",
        "<p><b hidden></p>S2 5",
        "<body hidden></body>S2 5",
        "<template>S2 5</template>",
        "<span style='text-decoration: underline line-through'>S2 5</span>",
    ] {
        assert_eq!(shown(html), "", "{html}");
    }
    assert_eq!(shown("Never <br hidden>S2 5"), "Never S2 5\n");
}

#[test]
fn styles_of_ordinary_mails_hide_nothing() {
    for html in [
        "<div style='font-size:0'><p style='font-size:11pt'>S2 5</p></div>",
        "<table bgcolor='#003366'><tr><td style='color:white'>S2 5</table>",
        "<div style='background:url(a.png)'><font color='#fff'>S2 5</font></div>",
        "<p style='height:0;background:transparent;font:700 12px/0 Arial'>S2 5",
        "<p hidden>Preview<p>S2 5",
        "<p style='color:windowtext;background:white;font-size:11.0pt;margin:0cm 0cm .0001pt'>S2 5",
        "<ul><li hidden>Preview<li>S2 5</ul>",
        "<img hidden><div><span hidden>Preview</div>S2 5",
        "<style>img + div, .other div, div:hover { display: none }</style><div>S2 5</div>",
        "<style>@media (prefers-color-scheme: dark) { p { color: #fff } }</style><p>S2 5",
    ] {
        assert_eq!(shown(html), "S2 5\n", "{html}");
    }
    assert_eq!(
        shown("<blockquote style='white-space:pre-wrap'>a\nb</blockquote>c"),
        "> a\n> b\nc\n"
    );
}

#[test]
fn html_that_would_take_too_much_time_or_memory_is_refused() {
    for html in [
        "<blockquote>".repeat(MAX_DEPTH + 1),
        "<blockquote>".repeat(MAX_DEPTH) + &"<br>".repeat(9000),
        "<s>".repeat(MAX_DEPTH) + &"</i>".repeat(1000),
    ] {
        assert_eq!(convert(&html).unwrap_err(), MailError::TooLarge);
    }
}
