//! The ways to enter a component's availability, and conversion between them.

use faultline_model::block_diagram::{Rating, Spec};
use faultline_model::calendar::Calendar;
use faultline_model::maths::mission::hours;
use faultline_model::maths::mtbf;
use faultline_model::maths::probability::Probability;
use faultline_model::tick::{Period, Tick};

use super::digits::six_digits;
use crate::ui::format::fixed;

/// The form in which a component's availability is entered.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum InputMode {
    Percent,
    Nines,
    Downtime,
    Mtbf,
    Mttf,
    Rate,
}

impl InputMode {
    pub const ALL: [InputMode; 6] =
        [InputMode::Percent, InputMode::Nines, InputMode::Downtime, InputMode::Mtbf, InputMode::Mttf, InputMode::Rate];

    /// Returns the mode in which `rating` is written.
    pub fn from_rating(rating: &Rating) -> InputMode {
        match rating {
            Rating::Spec(Spec::Percent { .. }) => InputMode::Percent,
            Rating::Spec(Spec::Nines { .. }) => InputMode::Nines,
            Rating::Spec(Spec::Down { .. }) => InputMode::Downtime,
            Rating::Spec(Spec::Mtbf { .. }) => InputMode::Mtbf,
            Rating::Rate { .. } => InputMode::Rate,
            _ => InputMode::Mttf,
        }
    }

    /// Returns the option value for the drop-down.
    pub fn id(self) -> &'static str {
        match self {
            InputMode::Percent => "percent",
            InputMode::Nines => "nines",
            InputMode::Downtime => "down",
            InputMode::Mtbf => "mtbf",
            InputMode::Mttf => "mttf",
            InputMode::Rate => "rate",
        }
    }

    /// Formats `spec` in this mode, rounded to a precision that a user would type.
    pub fn format(self, spec: &Spec, default_mttr: Tick, calendar: Calendar) -> String {
        let availability = Probability::from_spec(spec);
        let mttr = spec.mttr().unwrap_or(default_mttr);
        let mttr_suffix = spec.mttr().map(|mttr| format!(" mttr {}", mttr.compact())).unwrap_or_default();
        let mtbf = mtbf::at_repair_time(availability, mttr).map_or(Tick::MAX_TYPED, |rates| rates.mtbf);
        match self {
            InputMode::Percent => format!("{}%{mttr_suffix}", availability.percent()),
            InputMode::Nines => format!("{} nines{mttr_suffix}", fixed(availability.nines().min(18.0), 2)),
            InputMode::Downtime => {
                format!(
                    "down {}/year{mttr_suffix}",
                    rounded(availability.downtime_in(Period::Year, calendar)).compact()
                )
            }
            InputMode::Mtbf => format!("mtbf {} mttr {}", rounded(mtbf).compact(), mttr.compact()),
            InputMode::Mttf => format!("mttf {}{mttr_suffix}", rounded(mtbf).compact()),
            InputMode::Rate => format!("rate {}/h{mttr_suffix}", six_digits(1.0 / hours(rounded(mtbf)))),
        }
    }
}

/// Rounds to a millisecond below one minute, and to a second above.
fn rounded(tick: Tick) -> Tick {
    let unit = if tick < Tick::MINUTE { Tick::MILLISECOND } else { Tick::SECOND };
    Tick((tick.0 + unit.0 / 2) / unit.0 * unit.0).max(Tick::MILLISECOND)
}
