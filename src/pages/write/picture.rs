//! The picture of a run whose protocol is the user's own: a program's, or that of a run file.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_model::sim::history::Command;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_ui::memo::{Identity, use_stable_callback};
use faultline_ui::viewport::use_viewport;
use faultline_viz::cluster::canvas::{Canvas, CanvasInput, Press};
use faultline_viz::cluster::description::{describe, describe_system};
use faultline_viz::cluster::finite::{faults, finite_panel};
use faultline_viz::cluster::general_layout::{Format, layout_of};
use faultline_viz::cluster::holdings::Holding;
use faultline_viz::cluster::instant::RunKind;
use faultline_viz::cluster::responses::{Flaw, Responses};
use faultline_viz::cluster::view_model::{ClusterRun, NEVER, RunViewModel, TimeSeries, ValueCard, ValueStyle};
use faultline_viz::description::description;
use faultline_viz::playback::trace_index::TraceIndex;
use faultline_viz::playback::{Playhead, animated};
use faultline_viz::strings;
use yew::prelude::*;

/// Returns the view model of a run. `changes` lists what a server stores from a time on, as lines such as `x=1`.
/// `violations` lists the operations that violate a guarantee, each with the time at which that shows.
pub fn view_model<'a>(
    index: &TraceIndex,
    changes: impl Iterator<Item = (Tick, u8, &'a [String])>,
    violations: &[(OpId, Tick)],
) -> ClusterRun {
    let operations = index.recording().operations();
    let mut responses = Responses::new(operations);
    for &(op, at) in violations {
        responses.add_violation(op, at, Flaw::default());
    }

    let mut unwritten = operations.iter().peekable();
    let mut written = BTreeMap::new();
    let mut holdings = vec![TimeSeries::default(); index.recording().n_replicas().into()];
    for (at, server, lines) in changes {
        while let Some(operation) = unwritten.next_if(|operation| operation.invoked <= at) {
            if let Command::Write(value) = &operation.command {
                written.insert(format!("{}={value}", operation.key), (operation.key, operation.invoked));
            }
        }

        // A program may store more than the clients' key.
        let is_value =
            |line: &str| operations.first().is_some_and(|it| line.split('=').next() == Some(it.key.as_str()));
        let holding = |line: &String| Holding {
            card: ValueCard::new(if is_value(line) { responses.notation.line(line) } else { line }, ValueStyle::Latest),
            written: written.get(line).copied(),
            siblings: Vec::new(),
        };
        if let Some(series) = holdings.get_mut(usize::from(server)) {
            series.push(at, lines.iter().map(holding).collect());
        }
    }

    let model = RunViewModel::new(vec![finite_panel(index, &holdings, &responses)], Vec::new(), Vec::new());
    ClusterRun { model: Rc::new(model), actions: Rc::new(faults(index)), stale_from: NEVER, kind: RunKind::Finite }
}

#[derive(Properties)]
pub struct RunPictureProps {
    pub index: Rc<TraceIndex>,
    pub run: ClusterRun,
    pub playhead: Playhead,
    /// The accessible name.
    pub label: &'static str,
    /// `None` if nothing can be pressed.
    #[prop_or_default]
    pub on_press: Option<Callback<Press>>,
}

/// Never equal, because the playhead's frame callbacks must be registered again on each render of its owner.
impl PartialEq for RunPictureProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The picture of a run at the playhead. Space and the arrow keys control playback.
#[component]
pub fn RunPicture(RunPictureProps { index, run, playhead, label, on_press }: &RunPictureProps) -> Html {
    let format = Format::for_stage(1, use_viewport().is_narrow);
    let layout = use_memo((Identity::of(index), format), |_| layout_of(index, format));

    let stable = use_stable_callback(on_press.clone().unwrap_or_default());
    let input = on_press.is_some().then_some(CanvasInput { on_press: stable, suggested: None });
    let canvas = Canvas { input, ..Canvas::new(run.clone(), vec![layout], label, |_| Html::default()) };

    html! {
        <div class="cluster" role="group" tabindex="0" aria-label={strings::CLUSTER} onkeydown={playhead.on_key()}>
            { description(describe(&canvas, playhead.at, describe_system)) }
            { animated(playhead, move |at| canvas.svg(0, at)) }
        </div>
    }
}
