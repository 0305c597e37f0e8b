//! [`RunClip`]: a run that another page can play, such as a card.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use yew::Html;

/// A finished run as frames and captions. It is computed once, unlike a static view, which simulates for each frame.
#[derive(Clone)]
pub struct RunClip {
    /// The times at which something happens, in ascending order.
    pub stops: Vec<Tick>,
    /// Draws the run at a time.
    pub frame: Rc<dyn Fn(Tick) -> Html>,
    /// Describes the latest event at a time, in plain text.
    pub caption: Rc<dyn Fn(Tick) -> String>,
    /// Returns when a client last got a result, up to a time, and describes that result.
    pub result: Rc<ResultFn>,
}

type ResultFn = dyn Fn(Tick) -> Option<(Tick, String)>;

impl PartialEq for RunClip {
    fn eq(&self, other: &RunClip) -> bool {
        Rc::ptr_eq(&self.frame, &other.frame)
    }
}

/// Returns the time to draw for a pause at a scripted step. A request is then under way, and has not yet arrived.
pub fn pause_time(step_ms: u32) -> Tick {
    Tick(u64::from(step_ms) * Tick::MILLISECOND.0 + 450)
}
