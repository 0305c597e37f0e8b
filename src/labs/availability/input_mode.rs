//! The four ways to enter a component's availability, and conversion between them.

use faultline_model::block_diagram::Spec;
use faultline_model::maths::mtbf;
use faultline_model::maths::probability::Probability;
use faultline_model::tick::{Period, Tick};

use crate::ui::format::fixed;

/// The form in which a component's availability is entered.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum InputMode {
    Percent,
    Nines,
    Downtime,
    Mtbf,
}

impl InputMode {
    pub const ALL: [InputMode; 4] = [InputMode::Percent, InputMode::Nines, InputMode::Downtime, InputMode::Mtbf];

    /// Returns the mode in which `spec` is written.
    pub fn from_spec(spec: &Spec) -> InputMode {
        match spec {
            Spec::Percent { .. } => InputMode::Percent,
            Spec::Nines { .. } => InputMode::Nines,
            Spec::Down { .. } => InputMode::Downtime,
            Spec::Mtbf { .. } => InputMode::Mtbf,
        }
    }

    /// Returns the option value for the drop-down.
    pub fn id(self) -> &'static str {
        match self {
            InputMode::Percent => "percent",
            InputMode::Nines => "nines",
            InputMode::Downtime => "down",
            InputMode::Mtbf => "mtbf",
        }
    }

    /// Formats `spec` in this mode, rounded to a precision that a user would type.
    pub fn format(self, spec: &Spec, default_mttr: Tick) -> String {
        let availability = Probability::from_spec(spec);
        let mttr = spec.mttr().unwrap_or(default_mttr);
        let mttr_suffix = spec.mttr().map(|mttr| format!(" mttr {}", mttr.compact())).unwrap_or_default();
        match self {
            InputMode::Percent => format!("{}%{mttr_suffix}", availability.percent()),
            InputMode::Nines => format!("{} nines{mttr_suffix}", fixed(availability.nines().min(18.0), 2)),
            InputMode::Downtime => {
                format!("down {}/year{mttr_suffix}", rounded(availability.downtime(Period::Year)).compact())
            }
            InputMode::Mtbf => {
                let mtbf = mtbf::at_repair_time(availability, mttr).map_or(Tick::MAX_TYPED, |rates| rates.mtbf);
                format!("mtbf {} mttr {}", rounded(mtbf).compact(), mttr.compact())
            }
        }
    }
}

/// Rounds to a millisecond below one minute, and to a second above.
fn rounded(tick: Tick) -> Tick {
    let unit = if tick < Tick::MINUTE { Tick::MILLISECOND } else { Tick::SECOND };
    Tick((tick.0 + unit.0 / 2) / unit.0 * unit.0).max(Tick::MILLISECOND)
}
