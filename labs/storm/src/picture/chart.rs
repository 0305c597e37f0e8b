//! The chart of a large run: goodput and load over time, revealed up to the playhead.

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::topics::retry_storm::Settings;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Playhead;
use faultline_viz::playback::reveal::reveal;
use faultline_viz::shapes::{SMALL, path, text};
use yew::prelude::*;

use super::curves::{Curves, Note};
use super::geometry::{Geometry, LANE_PITCH};
use super::lanes::n_lanes;
use crate::run::Run;
use crate::strings;

thread_local! {
    static LAST_CURVES: LastResult<(Settings, [i32; 4]), Curves> = const { LastResult::new() };
}

pub struct ChartProps {
    pub run: Rc<Run>,
    pub geometry: &'static Geometry,
    pub at: Tick,
    /// Reveals more of the chart on every animation frame.
    pub playhead: Option<Playhead>,
}

pub fn chart(ChartProps { run, geometry, at, playhead }: &ChartProps) -> Html {
    let bounds = geometry.chart(n_lanes(run));
    let [left, right, _, bottom] = bounds;
    let curves =
        LAST_CURVES.with(|last| last.get_or_compute(&(run.settings().clone(), bounds), |_| Curves::new(run, bounds)));
    let [drawing, now] = reveal(playhead.as_ref(), [*at, run.settings().end], bounds, drawing(&curves));

    let times_y = bottom + n_lanes(run) * LANE_PITCH + 15;
    let levels = curves.levels.iter().map(|(value, y)| text("end soft", [left - 6, y + 3], SMALL, value.clone()));
    let times = curves.times.iter().map(|(time, x)| text("soft", [*x, times_y], SMALL, time.clone()));

    let across = |y: i32| format!("M{left} {y}H{right}");
    html! {
        <g class="over-time">
            { legend(geometry, curves.capacity_y.is_some()) }
            { path("asked", across(curves.demand_y)) }
            { path("axis", across(bottom)) }
            { path("capacity", curves.capacity_y.map(across).unwrap_or_default()) }
            { drawing }
            <g>{ for levels }</g>
            <g>{ for times }</g>
            { now }
        </g>
    }
}

fn drawing(Curves { answered_area, missing, sent, answered, notes, .. }: &Curves) -> Html {
    let note = |note: &Note| text(if note.is_bad { "red haloed" } else { "pen haloed" }, note.at, SMALL, note.text);
    html! {
        <>
            { path("good-area", answered_area.clone()) }
            { path("missing", missing.clone()) }
            { path("sent", sent.clone()) }
            { path("answered", answered.clone()) }
            { for notes.iter().map(note) }
        </>
    }
}

fn legend(geometry: &Geometry, has_capacity: bool) -> Html {
    let y = geometry.band_top + 15;
    let lines = [("answered", strings::IN_TIME), ("sent", "all attempts"), ("capacity", "capacity")];
    let entry = |(x, (class, name)): (i32, (&'static str, &'static str))| {
        html! { <>{ path(class, format!("M{x} {}h19", y - 4)) }{ text("start soft", [x + 24, y], SMALL, name) }</> }
    };
    let places = geometry.pick([160, 260, 380], [82, 168, 272]);
    html! {
        <g>
            { text("start soft", [8, y], SMALL, geometry.pick("Requests per second", "Requests/s")) }
            { for places.into_iter().zip(lines).take(2 + usize::from(has_capacity)).map(entry) }
        </g>
    }
}
