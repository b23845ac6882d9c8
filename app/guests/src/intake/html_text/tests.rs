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
    for style in [
        "display:none",
        "DISPLAY : /* on */ None !important",
        "displ\\61y:none",
        "visibility:hidden",
        "opacity:0",
        "opacity:2%",
        "font-size:0",
        "font-size:1px",
        "font-size:0.01em",
        "font:0/0 a",
        "max-height:0;overflow:hidden",
        "position:absolute;left:-9999px",
        "transform:scale(0)",
        "mso-hide:all",
        "color:#fff",
        "color:rgb(250, 250, 250)",
        "color:transparent",
        "color:rgba(0,0,0,0)",
        "background:black",
        "color:navy;background:navy",
        "color:hsl(0, 0%, 100%)",
        "color:rgb(100%,100%,100%)",
        "color:mintcream",
        "color:rgba(230,230,230,.5)",
        "color:var(--a)",
        "background:currentcolor",
        "background:0 0 no-repeat #000 url(a.png)",
        "background-image:linear-gradient(#000,#000);background-color:#fff",
        "color:#fff!important;color:#000",
        "color:#fff;color:x",
        "color:#fff;color:#000!x",
        "color:#fff;co/**/lor:#000",
        "color:#fff;a:(;color:#000;)",
        "color:#fff;background:#000;background:none",
        "color:#fff;background:rgba(0,0,0,.05)",
        "-webkit-text-fill-color:#fff;color:#000",
        "transform:translateX(-9999px)",
        "-webkit-transform:rotateY(90deg)",
        "margin-left:calc(-9999px)",
        "opacity:calc(0)",
        "font-size:calc(0px)",
        "font-size:0;font-size:12x",
        "font-size:0!important;font-size:12px",
        "color:#123456;background-color:#123457",
    ] {
        let inline = format!("<p>No</p><div style='{style}'><b>S2 5</b></div><p>time</p>");
        let by_class = format!("<p>No<div class='a X'>S2 5</div>time<style>.x{{{style}}}</style>");
        for html in [inline, by_class] {
            let text = convert(&html).unwrap();
            assert_eq!(text.shown.split_whitespace().collect::<Vec<_>>(), ["No", "time"], "{html}");
            assert!(text.with_hidden.contains("S2 5"), "{html}");
        }
    }
}

#[test]
fn text_that_markup_hides_or_strikes_out_is_not_shown() {
    for html in [
        "<div hidden>S2 5</div>",
        "<div hidden/>S2 5",
        "<div popover>S2 5</div>",
        "<p style='color:#fff'><span style='background:x'>S2 5",
        "<p style='opacity:.3'><span style='opacity:.3'>S2 5",
        "<style>p { color: #fff !important }</style><p style='color:#000'>S2 5",
        "<style>#a { color: #fff } p { color: #000 }</style><p id=a>S2 5",
        "<div hidden><div></div>S2 5</div>",
        "<span><div hidden></span>S2 5</div>",
        "<div hidden><table><td></div>S2 5",
        "<p><b hidden></p>S2 5",
        "<body hidden></body>S2 5",
        "<template>S2 5</template>",
        "<font color=white>S2 5</font>",
        "<span style='text-decoration: underline line-through'>S2 5</span>",
        "<style><!-- @media screen { #a > p, i { display: none } } --></style><div id=a><p>S2 5",
        "<style>.a:not(.b) { display: none }</style><p class=a>S2 5",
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
        "<p style='color:auto;font-size:small;text-transform:none;transform:none;zoom:1'>S2 5",
        "<p style='background:none 0% 0% / auto repeat scroll padding-box rgb(255, 255, 255)'>S2 5",
        "<p style='background-image:initial;background-color:initial;color:inherit;font:inherit'>S2 5",
        "<p style='color:rgba(0, 0, 0, 0.87) !important;color:#fff;font-size:inherit'>S2 5",
        "<p style='color:var(--a)'><font color=1F497D>S2 5",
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
    let rules = ".a .b { display: none }".repeat(500);
    for html in [
        "<blockquote>".repeat(MAX_DEPTH + 1),
        "<blockquote>".repeat(MAX_DEPTH) + &"<br>".repeat(9000),
        "<s>".repeat(MAX_DEPTH) + &"</i>".repeat(1000),
        format!("<style>{rules}</style>{}", "<br>".repeat(1000)),
    ] {
        assert_eq!(convert(&html).unwrap_err(), MailError::TooLarge);
    }
}
