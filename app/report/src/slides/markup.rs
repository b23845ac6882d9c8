//! Fills the XML templates in `assets/slides`, in which `{{name}}` stands for a value.

use muster_formats::slide_template::SlideFrame;

/// Replaces each `{{name}}` of `template` by its value. Values are XML.
pub(super) fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut out = String::with_capacity(template.len());
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) = after.split_once("}}").unwrap_or((after, ""));
        out.push_str(before);
        out.push_str(values.iter().find(|&&(key, _)| key == name).map_or("", |&(_, value)| value));
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Escapes `text` for XML, and removes characters that XML can't contain.
pub(super) fn escape_xml(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\t' => out.push(' '),
            '\u{FFFE}' | '\u{FFFF}' => {}
            it if it.is_control() => {}
            other => out.push(other),
        }
    }
    out
}

/// Format of a text. The layout decides all that is left open.
#[derive(Debug, Clone, Default)]
pub(super) struct TextStyle {
    /// Size in hundredths of a point.
    pub(super) size: Option<i64>,
    pub(super) is_bold: bool,
    /// Colour as XML.
    pub(super) color: Option<String>,
    /// Alignment: `l`, `ctr` or `r`; empty leaves it and the space above to the layout.
    pub(super) align: &'static str,
    /// In hundredths of a point.
    pub(super) space_above: i64,
    pub(super) language: &'static str,
}

/// Returns the paragraphs of `text`, one for each line.
pub(super) fn paragraphs(text: &str, style: &TextStyle) -> String {
    let size = style.size.map(|it| format!(" sz=\"{it}\"")).unwrap_or_default();
    let bold = if style.is_bold { " b=\"1\"" } else { "" };
    let format = format!("lang=\"{}\"{size}{bold}", style.language);
    let color = style
        .color
        .as_ref()
        .map(|it| format!("<a:solidFill>{it}</a:solidFill><a:latin typeface=\"+mn-lt\"/>"))
        .unwrap_or_default();
    let align = match style.align {
        "" => String::new(),
        align => format!(
            "<a:pPr algn=\"{align}\"><a:spcBef><a:spcPts val=\"{}\"/></a:spcBef></a:pPr>",
            style.space_above
        ),
    };
    let mut out = Vec::new();
    for line in text.lines().map(escape_xml) {
        out.push(if line.is_empty() {
            format!("<a:p>{align}<a:endParaRPr {format}/></a:p>")
        } else {
            let format = format!("<a:rPr {format}>{color}</a:rPr>");
            format!("<a:p>{align}<a:r>{format}<a:t>{line}</a:t></a:r></a:p>")
        });
    }
    if out.is_empty() {
        // Every text has at least one paragraph.
        out.push(format!("<a:p><a:endParaRPr {format}/></a:p>"));
    }
    out.concat()
}

/// Returns the position and size of a shape as XML.
pub(super) fn position(frame: SlideFrame) -> String {
    let SlideFrame { x, y, width, height } = frame;
    format!("<a:off x=\"{x}\" y=\"{y}\"/><a:ext cx=\"{width}\" cy=\"{height}\"/>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_never_read_as_a_template() {
        let values = [("a", "{{b}}"), ("b", "secret")];
        assert_eq!(fill("<x>{{a}}</x>{{c}}", &values), "<x>{{b}}</x>");
        assert_eq!(escape_xml("<a> & \u{1}\"b\""), "&lt;a&gt; &amp; &quot;b&quot;");
    }
}
