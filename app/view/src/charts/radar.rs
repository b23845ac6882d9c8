//! Radar chart with at most eight axes. It is always shown beside a bar chart.

use super::scene::{
    ChartInk, ChartMark, ChartPoint, ChartScene, TextAnchor, clamp_share, point, shorten,
    text_mark, to_f32,
};

/// Maximum number of axes of a readable radar.
pub const MAX_AXES: usize = 8;

/// Number of rings of the grid.
const RINGS: u8 = 4;
/// Maximum number of characters of a label.
const MAX_LABEL_LENGTH: usize = 20;

/// One axis.
#[derive(Debug, Clone, PartialEq)]
pub struct RadarAxis {
    /// Its title.
    pub title: String,
    /// Value between lowest and highest, 0 to 1; `None` if there is none.
    pub share: Option<f32>,
    /// The value as text: `2.6 of 5`.
    pub value_label: String,
}

/// Draws `axes` on a radar `height` high, with labels at both sides. `None` with fewer than three axes or more than
/// [`MAX_AXES`].
pub fn draw_radar(title: &str, axes: &[RadarAxis], height: f32) -> Option<ChartScene> {
    if !(3..=MAX_AXES).contains(&axes.len()) {
        return None;
    }
    let radius = height * 0.38;
    let centre = point(radius + label_width(axes), height / 2.0);
    let mut marks = Vec::new();
    for ring in 1..=RINGS {
        let share = f32::from(ring) / f32::from(RINGS);
        let mut points: Vec<ChartPoint> = (0..axes.len())
            .map(|nth| spoke_point(centre, radius * share, nth, axes.len()))
            .collect();
        points.extend(points.first().copied());
        marks.push(ChartMark::Line { points, ink: ChartInk::Grid, width: 1.0 });
    }
    for nth in 0..axes.len() {
        let points = vec![centre, spoke_point(centre, radius, nth, axes.len())];
        marks.push(ChartMark::Line { points, ink: ChartInk::Grid, width: 1.0 });
    }
    let points: Vec<ChartPoint> = axes
        .iter()
        .enumerate()
        .map(|(nth, axis)| {
            spoke_point(centre, radius * clamp_share(axis.share.unwrap_or(0.0)), nth, axes.len())
        })
        .collect();
    let dot =
        |it: &ChartPoint| ChartMark::Circle { centre: *it, radius: 3.0, fill: ChartInk::Main };
    let dots: Vec<ChartMark> = points.iter().map(dot).collect();
    marks.push(ChartMark::Polygon {
        points,
        centre,
        fill: ChartInk::MainSoft,
        line: ChartInk::Main,
    });
    marks.extend(dots);
    for (nth, axis) in axes.iter().enumerate() {
        marks.push(axis_label(centre, radius, nth, axes.len(), axis));
    }
    Some(ChartScene { title: title.to_owned(), width: 2.0 * centre.x, height, marks })
}

/// Writes the title of an axis outside the radar, beside the end of its spoke.
fn axis_label(
    centre: ChartPoint,
    radius: f32,
    nth: usize,
    axis_count: usize,
    axis: &RadarAxis,
) -> ChartMark {
    let end = spoke_point(centre, radius + 14.0, nth, axis_count);
    let anchor = if (end.x - centre.x).abs() < radius * 0.2 {
        TextAnchor::Middle
    } else if end.x > centre.x {
        TextAnchor::Start
    } else {
        TextAnchor::End
    };
    let label = format!("{}: {}", axis.title, axis.value_label);
    ChartMark::Group {
        label,
        marks: vec![text_mark(
            end,
            &shorten(&axis.title, MAX_LABEL_LENGTH),
            anchor,
            12.0,
            ChartInk::Muted,
        )],
    }
}

/// Returns the width that the longest label needs on either side.
fn label_width(axes: &[RadarAxis]) -> f32 {
    let longest = axes.iter().map(|it| it.title.chars().count().min(MAX_LABEL_LENGTH)).max();
    to_f32(longest.unwrap_or(0)).mul_add(6.6, 18.0)
}

/// Returns the point `radius` from `centre` on spoke `nth`. The first spoke points up; the others follow clockwise.
fn spoke_point(centre: ChartPoint, radius: f32, nth: usize, axis_count: usize) -> ChartPoint {
    let angle = std::f32::consts::TAU * to_f32(nth) / to_f32(axis_count);
    point(centre.x + radius * angle.sin(), centre.y - radius * angle.cos())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn axes(shares: &[f32]) -> Vec<RadarAxis> {
        let axis = |(nth, share): (usize, &f32)| RadarAxis {
            title: format!("Dimension {}", nth + 1),
            share: Some(*share),
            value_label: format!("{share}"),
        };
        shares.iter().enumerate().map(axis).collect()
    }

    #[test]
    fn a_full_radar_touches_the_rim_and_an_empty_one_the_centre() {
        let scene = draw_radar("Dimensions", &axes(&[1.0, 0.0, 0.5, 0.5]), 200.0).unwrap();
        let polygon = scene.marks.iter().find_map(|it| {
            let ChartMark::Polygon { points, .. } = it else { return None };
            Some(points)
        });
        let points = polygon.unwrap();
        let middle = scene.width / 2.0;
        assert_eq!(points[0], point(middle, 100.0 - 76.0));
        assert!((points[1].x - middle).abs() < 0.01 && (points[1].y - 100.0).abs() < 0.01);
    }

    #[test]
    fn too_few_or_too_many_axes_make_no_radar() {
        assert!(draw_radar("", &axes(&[1.0; 2]), 200.0).is_none());
        assert!(draw_radar("", &axes(&[1.0; 9]), 200.0).is_none());
        assert!(draw_radar("", &axes(&[f32::NAN; 8]), 200.0).is_some());
    }

    #[test]
    fn a_radar_describes_every_dimension() {
        let scene = draw_radar("Where we stand", &axes(&[0.2, 0.4, 0.6]), 200.0).unwrap();
        let description = "Where we stand: Dimension 1: 0.2; Dimension 2: 0.4; Dimension 3: 0.6";
        assert_eq!(scene.describe(), description);
    }
}
