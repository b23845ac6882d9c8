//! A score as a bar, with the possible range while answers are missing.

use super::scene::{ChartInk, ChartMark, ChartScene, clamp_share, point};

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

const BAR_HEIGHT: f32 = 8.0;
/// Height of a bar without texts: that of a line of text.
const TRACK_HEIGHT: f32 = 18.0;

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
        let full = draw_track(&bar("Govern", Some(1.0)), 500.0);
        assert_eq!(right_end(&full, ChartInk::Main), right_end(&full, ChartInk::Well));
        let none = draw_track(&bar("Govern", None), 500.0);
        assert_eq!(right_end(&none, ChartInk::Main), None);
        let odd = draw_track(&bar("Govern", Some(f32::NAN)), 500.0);
        assert_eq!(right_end(&odd, ChartInk::Main), None);
    }
}
