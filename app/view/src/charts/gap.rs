//! Gap chart: current value and target of each item, joined by a line.

use super::scene::{
    ChartInk, ChartMark, ChartScene, TextAnchor, characters_in, clamp_share, point, shorten,
    text_mark, to_f32,
};

/// One item.
#[derive(Debug, Clone, PartialEq)]
pub struct ChartGap {
    pub title: String,
    /// Current value, 0 to 1; `None` if there is none.
    pub current: Option<f32>,
    /// Target, 0 to 1; `None` if there is none.
    pub target: Option<f32>,
    /// Both values as text: `2.6, aimed at 4`.
    pub value_label: String,
}

const ROW_HEIGHT: f32 = 30.0;

/// Draws `gaps` from top to bottom, `width` wide: a disc for the current value, a vertical line for the target.
pub fn draw_gaps(title: &str, gaps: &[ChartGap], width: f32) -> ChartScene {
    let width = width.max(240.0);
    let left = (width * 0.34).min(220.0);
    let right = width - (width * 0.3).min(150.0);
    let x = |share: f32| (right - left).mul_add(clamp_share(share), left);
    let mut marks = Vec::new();
    for (nth, gap) in gaps.iter().enumerate() {
        let middle = ROW_HEIGHT.mul_add(to_f32(nth), ROW_HEIGHT / 2.0);
        let horizontal = |from: f32, to: f32| vec![point(from, middle), point(to, middle)];
        let line = |points, ink, width| ChartMark::Line { points, ink, width };
        let name = shorten(&gap.title, characters_in(left));
        let mut group =
            vec![text_mark(point(0.0, middle), &name, TextAnchor::Start, 13.0, ChartInk::Text)];
        group.push(line(horizontal(left, right), ChartInk::Grid, 1.0));
        if let (Some(current), Some(target)) = (gap.current, gap.target) {
            group.push(line(horizontal(x(current), x(target)), ChartInk::MainSoft, 6.0));
        }
        if let Some(target) = gap.target {
            let target_line = vec![point(x(target), middle - 9.0), point(x(target), middle + 9.0)];
            group.push(line(target_line, ChartInk::Main, 2.5));
        }
        if let Some(current) = gap.current {
            group.push(ChartMark::Circle {
                centre: point(x(current), middle),
                radius: 5.5,
                fill: ChartInk::Main,
            });
        }
        let value_position = point(width, middle);
        group.push(text_mark(
            value_position,
            &gap.value_label,
            TextAnchor::End,
            12.5,
            ChartInk::Muted,
        ));
        marks.push(ChartMark::Group {
            label: format!("{}: {}", gap.title, gap.value_label),
            marks: group,
        });
    }
    let height = ROW_HEIGHT * to_f32(gaps.len().max(1));
    ChartScene { title: title.to_owned(), width, height, marks }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn gap(title: &str, current: Option<f32>, target: Option<f32>) -> ChartGap {
        ChartGap { title: title.to_owned(), current, target, value_label: "in words".to_owned() }
    }

    /// Returns the horizontal positions of the discs, and the number of lines.
    fn discs_and_lines(scene: &ChartScene) -> (Vec<f32>, usize) {
        let [ChartMark::Group { marks, .. }] = scene.marks.as_slice() else { panic!() };
        let discs = marks.iter().filter_map(|it| {
            let ChartMark::Circle { centre, .. } = it else { return None };
            Some(centre.x)
        });
        let lines = marks.iter().filter(|it| matches!(it, ChartMark::Line { .. })).count();
        (discs.collect(), lines)
    }

    #[test]
    fn value_and_target_are_joined_and_described() {
        let scene = draw_gaps("Gaps", &[gap("Staffing", Some(0.0), Some(1.0))], 600.0);
        assert_eq!(discs_and_lines(&scene), (vec![204.0], 3));
        assert_eq!(scene.describe(), "Gaps: Staffing: in words");
    }

    #[test]
    fn without_a_value_or_a_target_nothing_is_joined() {
        assert_eq!(
            discs_and_lines(&draw_gaps("", &[gap("a", None, Some(0.5))], 600.0)),
            (vec![], 2)
        );
        assert_eq!(
            discs_and_lines(&draw_gaps("", &[gap("a", Some(f32::NAN), None)], 600.0)),
            (vec![204.0], 1)
        );
    }
}
