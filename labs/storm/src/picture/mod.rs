//! The picture of a retry storm. Above, a wire joins Ana's page, the circuit breaker, the queue and the server. Below,
//! a small run has a strip of what each user got, and a large one has a chart.

mod breaker;
pub mod caption;
pub mod chart;
mod client;
mod curves;
mod geometry;
mod lanes;
mod service;
mod shapes;
mod strip;
pub mod view_model;
mod wire;

use std::rc::Rc;

use faultline_lab_kit::editing::presses::Presses;
use faultline_model::topics::retry_storm::Incident;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, pluralise_large};
use faultline_viz::playback::{Playhead, animated};
use faultline_viz::shapes::{Tone, picture, picture_size, rect};
use yew::prelude::*;

use self::geometry::Geometry;
use self::view_model::{ServerState, Snapshot, UserResult, drawn_time, sum_last_second};
use super::run::{Run, is_small};
use super::settings::presses::Press;
use super::strings;

/// A run, and how to draw it.
#[derive(Clone)]
pub struct Picture {
    pub run: Rc<Run>,
    pub geometry: &'static Geometry,
    pub presses: Presses<Press>,
    /// Whether a fallback that is switched off is drawn, as a button that adds it.
    pub offers_fallback: bool,
    /// Whether a question is open. The breaker's other states would hint at its answer.
    pub is_asking: bool,
}

impl Picture {
    /// Creates a picture that cannot be pressed.
    pub fn new(run: Rc<Run>, is_narrow: bool) -> Picture {
        let geometry = Geometry::new(is_narrow);
        Picture { run, geometry, presses: Presses::default(), offers_fallback: false, is_asking: false }
    }

    /// Renders the run at a time. `playhead` animates it from there, and `chart` renders the chart if it needs one.
    pub fn render(
        &self,
        at: Tick,
        playhead: Option<&Playhead>,
        chart: impl FnOnce(&chart::ChartProps) -> Html,
    ) -> Html {
        let Picture { run, geometry, .. } = self;
        let [width, height] = picture_size(geometry.is_narrow);
        let frame = match playhead {
            Some(playhead) => {
                let picture = self.clone();
                animated(playhead, move |at| picture.frame(at))
            }
            None => self.frame(at),
        };
        let props = chart::ChartProps { run: run.clone(), geometry, at, playhead: playhead.cloned() };
        let content = html! {
            <g class="storm-picture">
                { rect(Tone::Paper, [1, geometry.band_top], [width - 2, height - geometry.band_top - 1]) }
                <g>{ frame }</g>
                <g>{ for (!is_small(run.settings())).then(|| chart(&props)) }</g>
            </g>
        };
        picture([width, height], describe(run, at), self.presses.are_offered(), content)
    }

    /// Renders everything that changes from one animation frame to the next.
    fn frame(&self, at: Tick) -> Html {
        let Picture { run, geometry, .. } = self;
        let snapshot = Snapshot::new(run, at);
        let at = drawn_time(run, at);
        let over_time = if is_small(run.settings()) {
            strip::strip(run, geometry, at)
        } else {
            let [.., bottom] = geometry.chart(lanes::n_lanes(run));
            lanes::lanes(run, geometry, bottom + 4, Tick::ZERO..run.settings().end, at)
        };
        html! {
            <>
                { service::queue(geometry, &snapshot.queue) }
                { wire::wire(self, &snapshot, at) }
                <g>{ for snapshot.breaker.map(|view| breaker::breaker(self, &view)) }</g>
                { client::page(geometry, snapshot.page) }
                { service::server(self, &snapshot) }
                { client::detour(self, &snapshot) }
                <g>{ over_time }</g>
            </>
        }
    }
}

/// Describes the picture at one instant for screen readers.
fn describe(run: &Run, at: Tick) -> String {
    let snapshot = Snapshot::new(run, at);
    let server = match snapshot.server {
        ServerState::Healthy => "The server is up.",
        ServerState::Wasting => "The server is working on requests that have timed out.",
        ServerState::Impaired(Incident::Stopped) => "The server is stalled.",
        ServerState::Impaired(Incident::Slow) => "The server runs at half speed.",
        ServerState::Impaired(Incident::Shard) => "The server is up, but one shard is failing.",
        ServerState::Impaired(Incident::Down) => "The server rejects every request.",
    };
    let ana = match snapshot.page {
        UserResult::Answered => "Ana gets her recommendations.",
        UserResult::TimedOut => "Ana gets a timeout.",
        UserResult::FailedFast => "Ana gets an error at once.",
        UserResult::Fallback => "Ana gets the fallback: best sellers.",
        UserResult::Waiting => "Ana is waiting.",
    };
    let breaker =
        snapshot.breaker.map(|view| format!(" The circuit breaker is {}.", strings::breaker_state(view.state)));
    let breaker = breaker.unwrap_or_default();

    let requests = pluralise_large(run.settings().arrival_rate.into(), "new request");
    let retries = counted(snapshot.n_retries.into(), "retry", "retries");
    let replies = counted(sum_last_second(run, at, |slot| slot.n_answered).into(), "reply", "replies");
    let queued = counted(snapshot.queue.n_requests.into(), "request is", "requests are");
    let expired = counted(snapshot.queue.n_expired.into(), "of them has", "of them have");
    format!(
        "{server}{breaker} Each second brings {requests}, {retries} and {replies} in time. \
         {queued} queued, and {expired} timed out. {ana}"
    )
}
