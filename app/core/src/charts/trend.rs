//! Trend chart: one value over successive reviews.

use super::scene::{
    ChartInk, ChartMark, ChartPoint, ChartScene, TextAnchor, characters_in, clamp_share, point,
    shorten, text_mark, to_f32,
};

/// One review.
#[derive(Debug, Clone, PartialEq)]
pub struct TrendReview {
    /// Its title.
    pub title: String,
    /// Its value, 0 to 1; `None` where there is none.
    pub share: Option<f32>,
    /// The value as text.
    pub value_label: String,
}

/// Distance of the highest possible value from the upper edge.
const TOP: f32 = 20.0;
/// Distance of the lowest possible value from the upper edge.
const BOTTOM: f32 = 110.0;
/// Distance of the first and the last value from the edges, for their texts.
const MARGIN: f32 = 48.0;

/// Draws `reviews` from left to right, `width` wide.
pub fn draw_trend(title: &str, reviews: &[TrendReview], width: f32) -> ChartScene {
    let distance = (width - 2.0 * MARGIN) / to_f32(reviews.len().saturating_sub(1).max(1));
    let point_of = |nth: usize, share: f32| -> ChartPoint {
        let y = (TOP - BOTTOM).mul_add(clamp_share(share), BOTTOM);
        point(distance.mul_add(to_f32(nth), MARGIN), y)
    };
    // A text is centred on its point, unless the edge of the chart would cut it.
    let inside = |at: ChartPoint, text: &str, ink| {
        let is_cut = |room: f32| text.chars().count() > characters_in(2.0 * room);
        let (x, anchor) = match (is_cut(at.x), is_cut(width - at.x)) {
            (true, _) => (0.0, TextAnchor::Start),
            (false, true) => (width, TextAnchor::End),
            (false, false) => (at.x, TextAnchor::Middle),
        };
        text_mark(point(x, at.y), text, anchor, 11.5, ink)
    };
    let axis = vec![point(0.0, BOTTOM), point(width, BOTTOM)];
    let mut marks = vec![ChartMark::Line { points: axis, ink: ChartInk::Grid, width: 1.0 }];
    let line: Vec<ChartPoint> =
        reviews.iter().enumerate().filter_map(|(nth, it)| Some(point_of(nth, it.share?))).collect();
    if line.len() > 1 {
        marks.push(ChartMark::Line { points: line, ink: ChartInk::Main, width: 2.0 });
    }
    for (nth, review) in reviews.iter().enumerate() {
        let below = point(point_of(nth, 0.0).x, BOTTOM + 13.0);
        let name = shorten(&review.title, characters_in(distance).max(16));
        let mut group = vec![inside(below, &name, ChartInk::Muted)];
        if let Some(share) = review.share {
            let centre = point_of(nth, share);
            group.push(ChartMark::Circle { centre, radius: 4.0, fill: ChartInk::Main });
            let above = point(centre.x, centre.y - 12.0);
            group.push(inside(above, &review.value_label, ChartInk::Text));
        }
        marks.push(ChartMark::Group {
            label: format!("{}: {}", review.title, review.value_label),
            marks: group,
        });
    }
    ChartScene { title: title.to_owned(), width, height: BOTTOM + 24.0, marks }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn review(title: &str, share: Option<f32>) -> TrendReview {
        let value_label = share.map_or("no result".to_owned(), |it| format!("{it}"));
        TrendReview { title: title.to_owned(), share, value_label }
    }

    #[test]
    fn a_review_without_a_result_has_no_point_but_is_described() {
        let points = [review("H1", Some(0.0)), review("H2", None), review("H3", Some(1.0))];
        let scene = draw_trend("Overall", &points, 296.0);
        assert_eq!(scene.describe(), "Overall: H1: 0; H2: no result; H3: 1");
        let Some(ChartMark::Line { points, .. }) = scene.marks.get(1) else { panic!() };
        assert_eq!(points, &[point(48.0, 110.0), point(248.0, 20.0)]);
    }
}
