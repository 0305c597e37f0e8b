//! The four ways to enter a component's availability, and conversion between them.

use faultline_model::block_diagram::Spec;
use faultline_model::maths::mtbf;
use faultline_model::maths::probability::Chance;
use faultline_model::tick::{Period, Tick};

use crate::ui::format::fixed;

/// The form in which a component's availability is entered.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Way {
    Percent,
    Nines,
    Down,
    Mtbf,
}

impl Way {
    pub const ALL: [Way; 4] = [Way::Percent, Way::Nines, Way::Down, Way::Mtbf];

    /// Returns the mode in which `spec` is written.
    pub fn of(spec: &Spec) -> Way {
        match spec {
            Spec::Percent { .. } => Way::Percent,
            Spec::Nines { .. } => Way::Nines,
            Spec::Down { .. } => Way::Down,
            Spec::Mtbf { .. } => Way::Mtbf,
        }
    }

    /// Returns the option value for the drop-down.
    pub fn id(self) -> &'static str {
        match self {
            Way::Percent => "percent",
            Way::Nines => "nines",
            Way::Down => "down",
            Way::Mtbf => "mtbf",
        }
    }

    /// Formats `spec` in this mode, rounded to a precision that a user would type.
    pub fn say(self, spec: &Spec, default_mttr: Tick) -> String {
        let chance = Chance::of(spec);
        let mttr = spec.mttr().unwrap_or(default_mttr);
        let own = spec.mttr().map(|mttr| format!(" mttr {}", mttr.compact())).unwrap_or_default();
        match self {
            Way::Percent => format!("{}%{own}", chance.percent()),
            Way::Nines => format!("{} nines{own}", fixed(chance.nines().min(18.0), 2)),
            Way::Down => format!("down {}/year{own}", rounded(chance.downtime(Period::Year)).compact()),
            Way::Mtbf => {
                let mtbf = mtbf::at_repair_time(chance, mttr).map_or(Tick::MAX_TYPED, |rhythm| rhythm.mtbf);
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
