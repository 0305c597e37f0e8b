//! Pressing things in a live run: only what its picture and its menus offer, as the page passes it to the reducer.

use std::rc::Rc;

use std::marker::PhantomData;

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::page_state::{Action, PageState};
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::{config_at, phases};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::sim::scenario::{Action as Fault, Links};
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::actions::{UserAction, UserActionKind, is_partitioned};
use faultline_viz::cluster::canvas::Press;
use faultline_viz::cluster::hit_targets::hit_targets;
use faultline_viz::cluster::snapshot::ClusterSnapshot;
use faultline_viz::cluster::view_model::NEVER;
use faultline_viz::playback::Place;

/// What the tests can do in a lab that has a live run.
pub struct LiveControls<C> {
    /// The settings whose change applies from the playhead on.
    pub timed_keys: &'static [&'static str],
    pub actions: fn(&C) -> Vec<UserAction>,
    /// Lists the faults and repairs that can be pressed at a time.
    pub pressable: fn(&C, Tick) -> Vec<Fault>,
    /// Acts with the playhead at a time.
    pub act: fn(&PageState<C>, Tick, UserActionKind) -> PageState<C>,
    /// Lets the run play on for two seconds of simulated time.
    pub wait: fn(&PageState<C>) -> PageState<C>,
    /// Simulates the run as far as it has advanced.
    pub traces: fn(&C) -> Vec<Rc<dyn Recording>>,
}

/// Selects [`LiveControls`] by type: an inherent constant takes precedence over that of [`NotLive`].
pub struct Probe<C>(PhantomData<C>);

pub trait NotLive<C> {
    const LIVE: Option<LiveControls<C>> = None;
}

impl<C> NotLive<C> for Probe<C> {}

impl<C: ClusterLab> Probe<C> {
    pub const LIVE: Option<LiveControls<C>> =
        Some(LiveControls { timed_keys: C::TIMED_KEYS, actions: user_actions, pressable, act, wait, traces });
}

fn pressable<C: ClusterLab>(scene: &C, at: Tick) -> Vec<Fault> {
    let (model, actions, current) = (C::simulate(&phases(scene), at), user_actions(scene), config_at(scene, at));
    let layout = current.layout(&model, 0, at, false);
    let snapshot = ClusterSnapshot::at(&model.panels[0], &layout, &actions, at, NEVER);
    let is_divided = layout.partition_links.as_ref().is_some_and(|links| is_partitioned(&actions, at, links));
    let targets = hit_targets(&layout, &snapshot, is_divided, false).into_iter();
    let menus =
        (0..layout.servers.len() as u8).flat_map(|server| current.menu_actions(server, &scene.scenario().steps));
    let in_picture = targets.filter_map(|target| if let Press::Act(fault) = target.press { Some(fault) } else { None });
    in_picture.chain(menus.map(|(_, fault)| fault)).collect()
}

/// Returns the state after a user's action at a place in the run.
pub fn act_at<C: Config>(state: &PageState<C>, at: Place, kind: UserActionKind) -> PageState<C> {
    state.reduce(match kind {
        UserActionKind::Set(key, value) => Action::Set { key, value, undo_step: UndoStep::New, at: Some(at) },
        UserActionKind::Step(fault) => Action::Inject { fault, at },
    })
}

fn act<C: ClusterLab>(state: &PageState<C>, at: Tick, kind: UserActionKind) -> PageState<C> {
    act_at(state, Place::latest(at), kind)
}

fn wait<C: ClusterLab>(state: &PageState<C>) -> PageState<C> {
    let until = Tick(2_000_000 * state.scene().strings().time_scale);
    state.reduce(Action::UpdateView(Box::new(move |scene| scene.scenario_mut().live.until = Some(until))))
}

fn traces<C: ClusterLab>(scene: &C) -> Vec<Rc<dyn Recording>> {
    C::simulate(&phases(scene), scene.scenario().live.until.unwrap_or_default()).traces
}

/// Returns the presses that bring about `wanted`: itself, or for a partition each link that it cuts.
pub fn presses_for(wanted: &Fault, pressable: Vec<Fault>) -> Vec<Fault> {
    match wanted {
        _ if pressable.contains(wanted) => vec![wanted.clone()],
        Fault::Partition(Links::Between(sides)) => {
            let side_of = |end: &_| sides.iter().position(|side| side.contains(end));
            let is_across = |fault: &Fault| match fault {
                Fault::Partition(Links::Between(ends)) if ends.iter().all(|end| end.len() == 1) => {
                    side_of(&ends[0][0]).zip(side_of(&ends[1][0])).is_some_and(|(one, other)| one != other)
                }
                _ => false,
            };
            pressable.iter().filter(|fault| is_across(fault)).cloned().collect()
        }
        _ => Vec::new(),
    }
}
