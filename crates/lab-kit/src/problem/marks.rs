//! The marks of a problem's parts, and those that a student has earned.

use faultline_platform::embed;
use faultline_platform::format::pluralise;
use faultline_study::problem::ProblemKind;
use faultline_study::problem::marking::Attempt;

/// What each part is worth.
#[derive(Clone, Copy)]
pub struct MarkScheme {
    /// `None` if every part is worth one mark.
    kind: Option<&'static ProblemKind>,
}

impl MarkScheme {
    pub fn new(kind: Option<&'static ProblemKind>) -> MarkScheme {
        // The page must agree with the LMS, which counts parts.
        MarkScheme { kind: kind.filter(|_| !embed::is_in_package()) }
    }

    /// Formats a part's worth: `2 marks`.
    pub fn worth(self, part: usize) -> String {
        pluralise(self.of(part), "mark")
    }

    /// Formats the total so far: `3 of 7 marks`.
    pub fn total(self, attempts: &[Attempt]) -> String {
        let parts = || 0..attempts.len();
        let earned: usize = parts().filter(|part| attempts[*part].has_mark()).map(|part| self.of(part)).sum();
        format!("{earned} of {}", pluralise(parts().map(|part| self.of(part)).sum(), "mark"))
    }

    fn of(self, part: usize) -> usize {
        self.kind.map_or(1, |kind| kind.marks(part))
    }
}
