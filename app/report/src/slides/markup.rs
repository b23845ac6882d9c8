//! The XML of texts and positions on a slide.

use muster_core::text::escape_xml;
use muster_formats::slide_template::SlideFrame;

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
    let size = style.size.map_or_default(|it| format!(" sz=\"{it}\""));
    let bold = if style.is_bold { " b=\"1\"" } else { "" };
    let format = format!("lang=\"{}\"{size}{bold}", style.language);
    let color = style.color.as_ref().map_or_default(|it| {
        format!("<a:solidFill>{it}</a:solidFill><a:latin typeface=\"+mn-lt\"/>")
    });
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
