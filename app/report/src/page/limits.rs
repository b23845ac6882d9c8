//! The order in which the parts of a full page give way.

/// Maximum lengths of the parts of the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Open findings and actions.
    pub rows: usize,
    /// Rows that have their second line, and more than one action.
    pub details: usize,
    /// Lines of a list.
    pub lines: usize,
    /// Entries of a list that is set as one line.
    pub names: usize,
    pub essentials: usize,
    pub dimensions: usize,
    /// Length of a title or line, in steps of 20 characters.
    length: usize,
}

impl Limits {
    const WIDEST: Self = Self {
        rows: 8,
        details: 8,
        lines: 6,
        names: 4,
        essentials: 12,
        dimensions: 14,
        length: 12,
    };

    /// Each stage is reached before the next begins, so that no part vanishes while another is long.
    const STAGES: [Self; 6] = [
        Self { rows: 5, details: 3, lines: 4, names: 3, essentials: 8, dimensions: 14, length: 10 },
        Self { rows: 4, details: 2, lines: 3, names: 2, essentials: 5, dimensions: 14, length: 8 },
        Self { rows: 3, details: 1, lines: 2, names: 1, essentials: 5, dimensions: 10, length: 6 },
        Self { rows: 3, details: 0, lines: 1, names: 1, essentials: 3, dimensions: 6, length: 3 },
        Self { rows: 2, details: 0, lines: 1, names: 0, essentials: 2, dimensions: 5, length: 3 },
        Self { rows: 1, details: 0, lines: 0, names: 0, essentials: 0, dimensions: 1, length: 2 },
    ];

    /// Tightens the limits until the page `fits`, and then takes back the cuts that gained nothing.
    pub(super) fn widest(fits: impl Fn(Self) -> bool) -> Self {
        let mut limits = Self::WIDEST;
        while !fits(limits) && limits.tighten() {}
        for part in (0..limits.parts().len()).rev() {
            while let Some(wider) = limits.widened(part).filter(|it| fits(*it)) {
                limits = wider;
            }
        }
        limits
    }

    /// Raises one of the [parts](Self::parts) by one, unless it is at its widest.
    fn widened(mut self, part: usize) -> Option<Self> {
        let mut widest = Self::WIDEST;
        let (limit, _) = self
            .parts()
            .into_iter()
            .zip(widest.parts())
            .nth(part)
            .filter(|(now, most)| now < most)?;
        *limit += 1;
        Some(self)
    }

    /// Returns the maximum number of characters in a title or line.
    pub(super) fn characters(self) -> usize {
        20 * self.length
    }

    /// Lowers one limit by one. Returns `false` if all are at their lowest.
    fn tighten(&mut self) -> bool {
        for mut stage in Self::STAGES {
            if let Some((limit, _)) =
                self.parts().into_iter().zip(stage.parts()).find(|(now, lowest)| now > lowest)
            {
                *limit -= 1;
                return true;
            }
        }
        false
    }

    /// Returns the limits in the order in which they are lowered within a stage.
    fn parts(&mut self) -> [&mut usize; 7] {
        let Self { rows, details, lines, names, essentials, dimensions, length } = self;
        [names, lines, essentials, details, length, rows, dimensions]
    }
}
