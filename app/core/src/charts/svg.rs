//! Writes a chart as an SVG document in the colours for paper.

use std::fmt::Write as _;

use super::{ChartInk, ChartMark, ChartPoint, ChartScene, scene::TextAnchor};
use crate::{charts::colors::PAPER, text::escape_xml};

/// Returns `scene` as SVG with its description.
pub(super) fn scene_svg(scene: &ChartScene) -> String {
    let mut out = String::new();
    let width = scene.width;
    let height = scene.height;
    write_formatted(
        &mut out,
        format_args!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" font-family=\"Inter, sans-serif\">\
             <title>{}</title><desc>{}</desc>",
            escape_xml(&scene.title),
            escape_xml(&scene.describe())
        ),
    );
    write_marks(&mut out, &scene.marks);
    out.push_str("</svg>\n");
    out
}

fn write_marks(out: &mut String, all: &[ChartMark]) {
    for mark in all {
        write_mark(out, mark);
    }
}

fn write_mark(out: &mut String, mark: &ChartMark) {
    match mark {
        ChartMark::Line { points, ink, width } => {
            let points = point_list(points);
            let stroke = color_attributes("stroke", *ink);
            write_formatted(
                out,
                format_args!(
                    "<polyline points=\"{points}\" fill=\"none\" {stroke} stroke-width=\"{width}\"/>"
                ),
            );
        }
        ChartMark::Rect { from, to, fill, corner } => {
            let width = to.x - from.x;
            let height = to.y - from.y;
            write_formatted(
                out,
                format_args!(
                    "<rect x=\"{}\" y=\"{}\" width=\"{width}\" height=\"{height}\" rx=\"{corner}\" {}/>",
                    from.x,
                    from.y,
                    color_attributes("fill", *fill)
                ),
            );
        }
        ChartMark::Circle { centre, radius, fill } => write_formatted(
            out,
            format_args!(
                "<circle cx=\"{}\" cy=\"{}\" r=\"{radius}\" {}/>",
                centre.x,
                centre.y,
                color_attributes("fill", *fill)
            ),
        ),
        ChartMark::Text { .. } => write_text(out, mark),
        ChartMark::Group { label, marks: inner } => {
            write_formatted(out, format_args!("<g><title>{}</title>", escape_xml(label)));
            write_marks(out, inner);
            out.push_str("</g>");
        }
    }
}

fn write_text(out: &mut String, mark: &ChartMark) {
    let ChartMark::Text { at, text, anchor, size, ink } = mark else { return };
    let weight = if *ink == ChartInk::Strong { 600 } else { 400 };
    let anchor = match anchor {
        TextAnchor::Start => "start",
        TextAnchor::Middle => "middle",
        TextAnchor::End => "end",
    };
    write_formatted(
        out,
        format_args!(
            "<text x=\"{}\" y=\"{}\" text-anchor=\"{anchor}\" dominant-baseline=\"central\" \
             font-size=\"{size}\" font-weight=\"{weight}\" {}>{}</text>",
            at.x,
            at.y,
            color_attributes("fill", *ink),
            escape_xml(text)
        ),
    );
}

/// Appends to `out`. Writing to a string can't fail.
fn write_formatted(out: &mut String, arguments: std::fmt::Arguments<'_>) {
    if out.write_fmt(arguments).is_err() {
        tracing::error!("a string could not grow");
    }
}

fn point_list(points: &[ChartPoint]) -> String {
    let each: Vec<String> = points.iter().map(|it| format!("{:.2},{:.2}", it.x, it.y)).collect();
    each.join(" ")
}

/// Returns the colour as the attribute `name`, which is `fill` or `stroke`, with the opacity of a
/// soft colour.
fn color_attributes(name: &str, ink: ChartInk) -> String {
    let opacity = ink.opacity().map_or_else(String::new, |it| format!(" {name}-opacity=\"{it}\""));
    format!("{name}=\"{}\"{opacity}", ink.color(&PAPER))
}

#[cfg(test)]
mod tests {
    use crate::charts::{
        ChartInk, ChartMark, ChartScene,
        trend::{TrendReview, draw_trend},
    };

    /// Returns a chart whose items are called `title`.
    fn chart(title: &str) -> ChartScene {
        let point = TrendReview {
            title: title.to_owned(),
            share: Some(0.5),
            value_label: "half".to_owned(),
        };
        draw_trend("Trend", &[point.clone(), point], 400.0)
    }

    #[test]
    fn a_chart_has_a_drawing_and_a_description() {
        let scene = chart("Staffing");
        let description = scene.describe();
        assert!(description.contains("Staffing") && description.contains("half"), "{description}");
        let svg = scene.svg();
        assert!(svg.contains(&format!("<desc>{description}</desc>")), "{svg}");
        assert_eq!(svg.matches("<g>").count(), svg.matches("</g>").count());
        assert!(!svg.contains("NaN") && !svg.contains("inf"), "{svg}");
    }

    #[test]
    fn a_line_has_the_opacity_of_its_ink() {
        let ink = ChartInk::Band { step: 0, steps: 3 };
        let line = ChartMark::Line { points: Vec::new(), ink, width: 1.0 };
        let scene = ChartScene { title: String::new(), width: 9.0, height: 9.0, marks: vec![line] };
        assert!(scene.svg().contains("stroke-opacity=\"0.6\""));
    }

    #[test]
    fn a_hostile_title_stays_text() {
        let scene = chart("<script>\u{1}\"&");
        let svg = scene.svg();
        assert!(svg.starts_with("<svg "));
        assert!(svg.contains("&lt;script&gt;&quot;&amp;"), "{svg}");
        assert!(!svg.contains("<script"));
        assert!(!svg.contains('\u{1}'));
    }
}
