//! The lab's pictures: one monitor that watches three servers, and a cluster whose servers watch each other.

mod beliefs;
pub mod captions;
pub mod focus;
mod gaps;
pub mod hosts;
mod inputs;
mod messages;
mod monitor;
mod ring;
mod tally;

pub use beliefs::beliefs_picture;
use faultline_viz::shapes::Tone;
pub use inputs::Inputs;
pub use monitor::{monitor_description, monitor_picture};

use super::run::observations::WatchVerdict;

/// How a picture is drawn.
#[derive(Clone, Copy)]
pub struct Style {
    pub is_narrow: bool,
    /// Whether the monitor has the histogram of the gaps between heartbeats.
    pub shows_gaps: bool,
    /// Whether beliefs show their incarnation numbers even while all of those are 0.
    pub shows_incarnations: bool,
}

impl Style {
    /// Returns the style of a picture that no story step changes.
    pub fn new(is_narrow: bool) -> Style {
        Style { is_narrow, shows_gaps: true, shows_incarnations: false }
    }
}

fn tone_of(verdict: WatchVerdict) -> Tone {
    match verdict {
        WatchVerdict::Alive => Tone::Wash,
        WatchVerdict::Suspected => Tone::Wait,
        WatchVerdict::Dead => Tone::Solid,
        WatchVerdict::FalsePositive => Tone::Red,
    }
}
