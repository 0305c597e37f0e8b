//! What a student has practised, by which their mock exam avoids repeats and problems that they are not ready for.

use faultline_platform::local_date::DAY_MS;

use super::askable::Askable;
use super::balanced::Reluctance;
use crate::problem::Level;
use crate::progress::Progress;
use crate::progress::activity::Activity;

/// For so long, a card's answer may be remembered rather than worked out.
const LATELY_MS: u64 = 3 * DAY_MS as u64;

/// A student's answers up to `now`, which is in Unix milliseconds.
#[derive(Clone, Copy)]
pub struct PracticeHistory<'a> {
    pub progress: &'a Progress,
    pub activity: &'a Activity,
    pub now: u64,
}

impl PracticeHistory<'_> {
    pub(super) fn reluctance(self, question: Askable) -> Reluctance {
        if let Askable::Problem(kind) = question {
            return match kind.level.cmp(&Level::reached(self.activity, kind.lab)) {
                std::cmp::Ordering::Less => Reluctance::Familiar,
                std::cmp::Ordering::Equal => Reluctance::None,
                std::cmp::Ordering::Greater => Reluctance::Untaught,
            };
        }

        let reviewed_at = self.progress.latest(question.id()).map(|review| review.at);
        let calculated_at = self.activity.result(question.topic().id, question.id()).map(|result| result.at);
        match reviewed_at.max(calculated_at).map(|at| self.now.saturating_sub(at)) {
            Some(age) if age < DAY_MS as u64 => Reluctance::JustSeen,
            Some(age) if age < LATELY_MS => Reluctance::Familiar,
            _ => Reluctance::None,
        }
    }
}
