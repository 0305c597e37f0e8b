//! A run that has reached a limit takes no more presses, names that limit, and keeps a link that opens.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::PageState;
use faultline_lab_kit::scenario::SimConfig;
use faultline_model::sim::scenario::{AT_MAX, Action, STEPS_MAX};
use faultline_model::units::tick::Tick;
use faultline_platform::query::encode_query;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::playback::Place;

use crate::live::act_at;
use crate::page::{RenderedPage, open};

pub const LATER: Tick = Tick::from_millis(200);

/// Opens the lab's live run, advanced to `until`, with these further settings.
pub fn open_live<C: LabSpec + SimConfig>(until: Tick, settings: &str) -> PageState<C> {
    let (mut config, warnings) = C::from_query(&encode_query(&format!("live=on&{settings}")));
    assert_eq!(warnings, [], "{}", C::LAB);
    config.scenario_mut().live.until = Some(until);
    open(&config.to_query())
}

pub fn crash<C: LabSpec + SimConfig>(state: &PageState<C>, at: Tick) -> PageState<C> {
    act_at(state, Place::latest(at), UserActionKind::Step(Action::Crash(0)))
}

pub fn assert_caption<C: LabSpec + SimConfig>(state: &PageState<C>, limit: &str) {
    let caption = RenderedPage::new(state).text_of(&["stage-caption"]);
    assert!(caption.contains(limit), "{}: {caption}", C::LAB);
}

fn check_time_limit<C: LabSpec + SimConfig>() {
    let just_before = Tick(AT_MAX.0 - 1);
    let crashed = crash(&open_live::<C>(just_before, "do="), just_before);
    assert_eq!(crashed.scene().scenario().steps.len(), 1, "{}", C::LAB);
    assert_eq!(open::<C>(&crashed.to_query()).warnings, [], "{}", C::LAB);

    let ended = open_live::<C>(AT_MAX, "do=");
    assert_eq!(crash(&ended, AT_MAX).to_query(), ended.to_query());
}

fn check_step_limit<C: LabSpec + SimConfig>() {
    let steps = vec!["150 heal"; STEPS_MAX].join(";");
    let full = open_live::<C>(LATER, &format!("do={steps}"));
    assert_eq!(crash(&full, LATER).to_query(), full.to_query());
    assert_caption(&full, "limit of 200 steps");

    // A press in the past discards the later steps, and so has room.
    let rewound = Place { at: Tick::from_millis(100), reached: LATER };
    let forked = act_at(&full, rewound, UserActionKind::Step(Action::Crash(0)));
    assert_eq!(forked.scene().scenario().steps.len(), 1, "{}", C::LAB);
}

pub fn check_limits<C: LabSpec + SimConfig>() {
    check_time_limit::<C>();
    check_step_limit::<C>();
}
