//! The view model of a run that has ended, for any protocol.

use faultline_model::sim::scenario::Action;
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;

use super::actions::{UserAction, UserActionKind};
use super::holdings::{Holding, server_views};
use super::hops::message_hops;
use super::requests::Requests;
use super::responses::{REFUSED, Responses};
use super::view_model::{Hops, NEVER, Panel, TimeSeries};
use crate::names::Names;
use crate::playback::trace_index::TraceIndex;

/// Returns the panel of a run, given what each server holds over time.
pub fn finite_panel(index: &TraceIndex, holdings: &[TimeSeries<Vec<Holding>>], responses: &Responses) -> Panel {
    let recording = index.recording();
    let hops: Hops =
        message_hops(recording, responses.notation).filter(|hop| index.shows_routine() || !hop.is_routine).collect();

    // A scenario's client may have nothing more to say, so no bubble waits for a loss.
    let loss_duration = Tick::ZERO;
    Panel {
        linger: hops.typical_flight(),
        hops,
        servers: server_views(index, holdings),
        requests: Requests::from_operations(recording.operations()),
        speech: responses.speech(n_drawn_clients(recording), &REFUSED, loss_duration),
        server_names: Names::of(recording).0,
        ..Panel::default()
    }
}

/// Returns the number of clients to draw: those that send requests, and at least one for each side.
pub fn n_drawn_clients(recording: &dyn Recording) -> u8 {
    let n_active = recording.operations().iter().map(|operation| operation.client + 1).max().unwrap_or_default();
    n_active.max(2).min(recording.n_clients())
}

/// Returns a run's faults and repairs.
pub fn faults(index: &TraceIndex) -> Vec<UserAction> {
    let faults = index.steps_until(NEVER).filter(|(_, step)| !matches!(step.action, Action::Request(_)));
    faults.map(|(at, step)| UserAction { at, kind: UserActionKind::Step(step.action.clone()) }).collect()
}
