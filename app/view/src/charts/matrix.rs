//! Effort-impact matrix: a grid of 3 × 3 fields (low, medium and high), with a numbered dot for each action.

use crate::text::i18n::tr;

use super::scene::{
    ChartInk, ChartMark, ChartPoint, ChartScene, TextAnchor, point, text_mark, to_f32,
};

/// One action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MatrixDot {
    /// Its number in the list beside the chart.
    pub number: usize,
    pub title: String,
    /// Effort: 0 low, 1 medium, 2 high.
    pub effort: usize,
    /// Impact: 0 low, 1 medium, 2 high.
    pub impact: usize,
}

/// Width of the labels at the left.
const LABEL_WIDTH: f32 = 116.0;
/// Height of a field.
const FIELD_HEIGHT: f32 = 64.0;
const DOT_RADIUS: f32 = 10.0;
const DOT_DISTANCE: f32 = 25.0;
/// Rows of dots in a field.
const DOT_ROWS: usize = 2;

/// Draws `dots`, `width` wide: effort increases to the right, impact upwards. Quick wins are at the top left.
pub fn draw_matrix(title: &str, dots: &[MatrixDot], width: f32) -> ChartScene {
    let width = width.clamp(320.0, 640.0);
    let field_width = (width - LABEL_WIDTH) / 3.0;
    let mut marks = Vec::new();
    for impact in (0..3).rev() {
        let top = FIELD_HEIGHT * to_f32(2 - impact);
        let place = point(LABEL_WIDTH - 10.0, top + FIELD_HEIGHT / 2.0);
        marks.push(text_mark(place, grade_label(impact), TextAnchor::End, 12.0, ChartInk::Muted));
        for effort in 0..3 {
            let from = point(field_width.mul_add(to_f32(effort), LABEL_WIDTH), top);
            let dots_here: Vec<&MatrixDot> =
                dots.iter().filter(|it| it.effort == effort && it.impact == impact).collect();
            marks.push(matrix_field(from, field_width, &dots_here, effort, impact));
        }
    }
    let bottom = FIELD_HEIGHT * 3.0;
    for effort in 0..3 {
        let place = point(field_width.mul_add(to_f32(effort) + 0.5, LABEL_WIDTH), bottom + 14.0);
        marks.push(text_mark(
            place,
            grade_label(effort),
            TextAnchor::Middle,
            12.0,
            ChartInk::Muted,
        ));
    }
    let axis = point(LABEL_WIDTH + field_width * 1.5, bottom + 34.0);
    marks.push(text_mark(axis, tr!("charts-effort"), TextAnchor::Middle, 12.5, ChartInk::Text));
    marks.push(text_mark(
        point(0.0, FIELD_HEIGHT * 1.5),
        tr!("charts-impact"),
        TextAnchor::Start,
        12.5,
        ChartInk::Text,
    ));
    ChartScene { title: title.to_owned(), width, height: bottom + 44.0, marks }
}

/// Draws one field with its dots. If there are too many, the last place shows how many are left out.
fn matrix_field(
    from: ChartPoint,
    field_width: f32,
    dots: &[&MatrixDot],
    effort: usize,
    impact: usize,
) -> ChartMark {
    let background = ChartMark::Rect {
        from: point(from.x + 1.5, from.y + 1.5),
        to: point(from.x + field_width - 1.5, from.y + FIELD_HEIGHT - 1.5),
        fill: if impact > effort { ChartInk::MainSoft } else { ChartInk::Well },
        corner: 6.0,
    };
    let mut marks = vec![background];
    let per_row = dots_per_row(field_width);
    let places = per_row * DOT_ROWS;
    let shown = if dots.len() > places { places - 1 } else { dots.len() };
    for (nth, dot) in dots.iter().take(shown).enumerate() {
        let centre = dot_place(from, nth, per_row);
        marks.push(ChartMark::Circle { centre, radius: DOT_RADIUS, fill: ChartInk::Person(0) });
        let number = dot.number.to_string();
        marks.push(text_mark(centre, &number, TextAnchor::Middle, 11.0, ChartInk::OnPerson(0)));
    }
    let more = dots.len() - shown;
    if more > 0 {
        let place = dot_place(from, shown, per_row);
        marks.push(text_mark(place, &format!("+{more}"), TextAnchor::Middle, 11.0, ChartInk::Text));
    }
    ChartMark::Group { label: field_label(dots, effort, impact), marks }
}

fn grade_label(grade: usize) -> &'static str {
    match grade {
        0 => tr!("words-grade-low"),
        1 => tr!("words-grade-medium"),
        2 => tr!("words-grade-high"),
        _ => "",
    }
}

/// Returns the centre of dot `nth` in the field that begins at `from`.
fn dot_place(from: ChartPoint, nth: usize, per_row: usize) -> ChartPoint {
    let (row, column) = (nth / per_row, nth % per_row);
    point(
        DOT_DISTANCE.mul_add(to_f32(column), from.x + 18.0),
        DOT_DISTANCE.mul_add(to_f32(row), from.y + 19.0),
    )
}

/// Returns the number of dots that fit into a row.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a width in points is small and positive"
)]
fn dots_per_row(field_width: f32) -> usize {
    (((field_width - 11.0) / DOT_DISTANCE) as usize).max(2)
}

/// Describes a field for screen readers; empty without dots.
fn field_label(dots: &[&MatrixDot], effort: usize, impact: usize) -> String {
    if dots.is_empty() {
        return String::new();
    }
    let names: Vec<String> = dots.iter().map(|it| format!("{} {}", it.number, it.title)).collect();
    tr!(
        "charts-pair",
        impact = grade_label(impact),
        effort = grade_label(effort),
        what = names.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dot(number: usize, title: &str, effort: usize, impact: usize) -> MatrixDot {
        MatrixDot { number, title: title.to_owned(), effort, impact }
    }

    #[test]
    fn high_impact_for_low_effort_is_at_the_top_left_and_described_first() {
        let dots = [dot(2, "Rebuild it", 2, 0), dot(1, "Test backups", 0, 2)];
        let scene = draw_matrix("Effort and impact", &dots, 400.0);
        assert_eq!(
            scene.describe(),
            "Effort and impact: high impact for low effort: 1 Test backups; \
             low impact for high effort: 2 Rebuild it"
        );
        let circles: Vec<ChartPoint> = scene
            .marks
            .iter()
            .filter_map(
                |it| if let ChartMark::Group { marks, .. } = it { Some(marks) } else { None },
            )
            .flatten()
            .filter_map(|it| {
                if let ChartMark::Circle { centre, .. } = it { Some(*centre) } else { None }
            })
            .collect();
        let [first, second] = circles.as_slice() else { panic!("{circles:?}") };
        assert!(first.x < second.x && first.y < second.y);
    }

    #[test]
    fn too_many_dots_are_counted_and_stay_in_their_field() {
        let dots: Vec<MatrixDot> = (1..=60).map(|it| dot(it, "x", 1, 1)).collect();
        for width in [0.0, 260.0, 500.0, f32::INFINITY] {
            let scene = draw_matrix("", &dots, width);
            let field_width = (scene.width - LABEL_WIDTH) / 3.0;
            for mark in &scene.marks {
                let ChartMark::Group { marks, label } = mark else { continue };
                for it in marks {
                    if let ChartMark::Circle { centre, .. } = it {
                        assert!(
                            centre.x + DOT_RADIUS <= LABEL_WIDTH + field_width * 2.0,
                            "{width}"
                        );
                        assert!(centre.x - DOT_RADIUS >= LABEL_WIDTH + field_width, "{width}");
                        assert!(centre.y + DOT_RADIUS <= FIELD_HEIGHT * 2.0, "{width}");
                    }
                }
                assert!(label.is_empty() || label.contains("60 x"));
            }
        }
    }
}
