//! The order in which the parts of a full page give way.

/// Maximum lengths of the parts of the page.
#[derive(Debug, Clone, Copy)]
pub(super) struct Limits {
    /// Open findings and actions.
    pub rows: usize,
    /// Rows up to which those are listed in which no person wrote anything.
    pub stock_rows: usize,
    /// Rows that have the framework's sentence on what is missing.
    pub stock_details: usize,
    /// Rows that have the framework's advice.
    pub stock_advice: usize,
    /// Essentials that are met.
    pub passed: usize,
    /// Rows that have their second line, and more than one action.
    pub details: usize,
    /// Rows whose second line has the outcome of a check as well as the consequence.
    pub evidence: usize,
    /// Lines of a list.
    pub lines: usize,
    /// Lines of the list of strengths.
    pub strengths: usize,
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
        stock_rows: 8,
        stock_details: 8,
        stock_advice: 8,
        passed: 12,
        details: 8,
        evidence: 8,
        lines: 6,
        strengths: 3,
        names: 4,
        essentials: 12,
        dimensions: 14,
        length: 12,
    };

    /// Values of the [parts](Self::parts). Each stage is reached before the next begins, so that no part vanishes while
    /// another is long. The first three cut nothing that a person wrote.
    const STAGES: [[usize; 13]; 10] = [
        [0, 0, 5, 5, 8, 8, 8, 3, 6, 8, 12, 8, 14],
        [0, 0, 3, 3, 8, 8, 8, 2, 6, 8, 12, 8, 14],
        [0, 0, 3, 3, 0, 0, 8, 2, 6, 8, 12, 8, 14],
        [0, 0, 3, 3, 0, 0, 2, 2, 4, 5, 10, 6, 14],
        [0, 0, 3, 3, 0, 0, 0, 2, 3, 3, 10, 5, 10],
        [0, 0, 3, 3, 0, 0, 0, 2, 3, 2, 8, 4, 10],
        [0, 0, 3, 3, 0, 0, 0, 1, 2, 1, 6, 3, 10],
        [0, 0, 3, 3, 0, 0, 0, 1, 1, 0, 3, 3, 6],
        [0, 0, 2, 2, 0, 0, 0, 0, 1, 0, 3, 2, 5],
        [0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 2, 1, 1],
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
        for stage in Self::STAGES {
            if let Some((limit, _)) =
                self.parts().into_iter().zip(stage).find(|(now, lowest)| **now > *lowest)
            {
                *limit -= 1;
                return true;
            }
        }
        false
    }

    /// Returns the limits in the order in which they are lowered within a stage.
    fn parts(&mut self) -> [&mut usize; 13] {
        [
            &mut self.strengths,
            &mut self.passed,
            &mut self.essentials,
            &mut self.stock_rows,
            &mut self.stock_details,
            &mut self.stock_advice,
            &mut self.evidence,
            &mut self.names,
            &mut self.lines,
            &mut self.details,
            &mut self.length,
            &mut self.rows,
            &mut self.dimensions,
        ]
    }
}
