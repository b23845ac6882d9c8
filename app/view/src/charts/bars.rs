//! Bar chart: one row per item, with the possible range while answers are missing.

use super::scene::{
    ChartInk, ChartMark, ChartScene, TextAnchor, characters_in, clamp_share, point, shorten,
    text_mark, to_f32,
};

/// One bar.
#[derive(Debug, Clone, PartialEq)]
pub struct ChartBar {
    pub title: String,
    /// Length, 0 to 1; `None` if there is no value.
    pub share: Option<f32>,
    /// Lowest and highest possible value while answers are missing, 0 to 1.
    pub possible: Option<(f32, f32)>,
    /// The value as text: `2.6 of 5`.
    pub value_label: String,
}

const ROW_HEIGHT: f32 = 30.0;
const BAR_HEIGHT: f32 = 8.0;
/// Maximum width of the titles at the left.
const MAX_TITLE_WIDTH: f32 = 220.0;
/// Width of the values at the right.
const VALUE_WIDTH: f32 = 76.0;
/// Height of a bar without texts: that of a line of text.
const TRACK_HEIGHT: f32 = 18.0;

/// Draws `bars` from top to bottom, `width` wide.
pub fn draw_bars(title: &str, bars: &[ChartBar], width: f32) -> ChartScene {
    let width = width.max(200.0);
    let left = (width * 0.38).min(MAX_TITLE_WIDTH);
    let right = width - VALUE_WIDTH;
    let title_length = characters_in(left);
    let mut marks = Vec::new();
    for (nth, bar) in bars.iter().enumerate() {
        let middle = ROW_HEIGHT.mul_add(to_f32(nth), ROW_HEIGHT / 2.0);
        let title = shorten(&bar.title, title_length);
        let mut group =
            vec![text_mark(point(0.0, middle), &title, TextAnchor::Start, 13.0, ChartInk::Text)];
        group.extend(bar_marks(bar, left, right, middle));
        let value_position = point(width, middle);
        group.push(text_mark(
            value_position,
            &bar.value_label,
            TextAnchor::End,
            12.5,
            ChartInk::Muted,
        ));
        marks.push(ChartMark::Group {
            label: format!("{}: {}", bar.title, bar.value_label),
            marks: group,
        });
    }
    let height = ROW_HEIGHT * to_f32(bars.len().max(1));
    ChartScene { title: title.to_owned(), width, height, marks }
}

/// Draws `bar` without its texts, `width` wide, for a table row that shows the texts itself.
pub fn draw_track(bar: &ChartBar, width: f32) -> ChartScene {
    let width = width.max(24.0);
    let marks = bar_marks(bar, 0.0, width, TRACK_HEIGHT / 2.0);
    let group = ChartMark::Group { label: bar.value_label.clone(), marks };
    ChartScene { title: bar.title.clone(), width, height: TRACK_HEIGHT, marks: vec![group] }
}

/// Returns the track from `left` to `right`, the possible range on it and its filled part.
fn bar_marks(bar: &ChartBar, left: f32, right: f32, middle: f32) -> Vec<ChartMark> {
    let x = |share: f32| (right - left).mul_add(clamp_share(share), left);
    let piece = |from: f32, to: f32, fill| ChartMark::Rect {
        from: point(from, middle - BAR_HEIGHT / 2.0),
        to: point(to, middle + BAR_HEIGHT / 2.0),
        fill,
        corner: BAR_HEIGHT / 2.0,
    };
    let mut marks = vec![piece(left, right, ChartInk::Well)];
    if let Some((worst, best)) = bar.possible {
        marks.push(piece(x(worst.min(best)), x(worst.max(best)), ChartInk::MainSoft));
    }
    if let Some(share) = bar.share.filter(|it| clamp_share(*it) > 0.0) {
        marks.push(piece(left, x(share).max(left + BAR_HEIGHT), ChartInk::Main));
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bar(title: &str, share: Option<f32>) -> ChartBar {
        let value_label = share.map_or("no value".to_owned(), |it| format!("{it:.1}"));
        ChartBar { title: title.to_owned(), share, possible: None, value_label }
    }

    fn right_end(scene: &ChartScene, ink: ChartInk) -> Option<f32> {
        let Some(ChartMark::Group { marks, .. }) = scene.marks.first() else { return None };
        marks.iter().find_map(|it| {
            let ChartMark::Rect { to, fill, .. } = it else { return None };
            (*fill == ink).then_some(to.x)
        })
    }

    #[test]
    fn a_full_bar_fills_its_track_and_no_value_draws_none() {
        let full = draw_bars("", &[bar("Govern", Some(1.0))], 500.0);
        assert_eq!(right_end(&full, ChartInk::Main), right_end(&full, ChartInk::Well));
        let none = draw_bars("", &[bar("Govern", None)], 500.0);
        assert_eq!(right_end(&none, ChartInk::Main), None);
        let odd = draw_bars("", &[bar("Govern", Some(f32::NAN))], 500.0);
        assert_eq!(right_end(&odd, ChartInk::Main), None);
    }

    #[test]
    fn the_description_lists_the_bars_in_their_order() {
        let scene =
            draw_bars("Dimensions", &[bar("Govern", Some(0.5)), bar("Recover", None)], 500.0);
        assert_eq!(scene.describe(), "Dimensions: Govern: 0.5; Recover: no value");
        assert_eq!(
            draw_bars("Dimensions", &[], 500.0).describe(),
            "Dimensions: nothing to show yet"
        );
    }
}
