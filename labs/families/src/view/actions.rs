//! What a press in the picture does: run a case, crash a server, or change a live run at the playhead.

use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::live_params::config_at;
use faultline_model::sim::scenario::{Action, Links, STEPS_MAX, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::{PlaySegment, Playhead};
use yew::Callback;

use crate::settings::FamiliesConfig;
use crate::settings::cases::Case;

/// The page's state as of the current render, with the ways to change its run.
#[derive(Clone)]
pub struct Actions {
    pub session: Session<FamiliesConfig>,
    pub playhead: Playhead,
}

impl Actions {
    pub fn handler<T: 'static>(&self, handle: fn(&Actions, T)) -> Callback<T> {
        let actions = self.clone();
        Callback::from(move |value| handle(&actions, value))
    }

    /// Returns the session as the controls see it. In a live run, they show and change the settings at the playhead.
    pub fn session_at_playhead(&self) -> Session<FamiliesConfig> {
        let Actions { session, playhead } = self;
        let config =
            if playhead.is_open_ended() { config_at(&session.config, playhead.at) } else { session.config.clone() };
        session.at_playhead(config, Some(playhead.clone()))
    }

    pub fn run_case(&self, case: Case) {
        self.replay(case.applied_to(&config_at(&self.session.config, self.playhead.now())));
    }

    /// Crashes or restarts a server: in a live run at the playhead, and otherwise for the whole run.
    pub fn toggle_server(&self, (server, is_down): (u8, bool)) {
        let fault = if is_down { Action::Restart(server) } else { Action::Crash(server) };
        match self.session.config.scenario.live.until {
            Some(_) => self.session_at_playhead().inject(fault),
            None => self.replay(with_server(&self.session.config, server, is_down)),
        }
    }

    /// Cuts A off from the other servers of a live run, or heals all partitions.
    pub fn toggle_partition(&self, is_partitioned: bool) {
        let sides = vec![vec![Endpoint::Replica(0)], vec![Endpoint::Replica(1), Endpoint::Replica(2)]];
        let fault = if is_partitioned { Action::Heal(None) } else { Action::Partition(Links::Between(sides)) };
        self.session_at_playhead().inject(fault);
    }

    fn replay(&self, scene: FamiliesConfig) {
        self.playhead.request_segment(PlaySegment { from: Some(Tick::ZERO), until: None, lasts_ms: None });
        self.session.edit(scene);
    }
}

/// Returns a finite scenario in which a server is up, or down, from start to end.
pub fn with_server(config: &FamiliesConfig, server: u8, is_up: bool) -> FamiliesConfig {
    let mut next = config.clone();
    let scenario = &mut next.scenario;
    scenario.steps.retain(|step| step.action != Action::Crash(server) && step.action != Action::Restart(server));
    if !is_up && scenario.steps.len() < STEPS_MAX {
        scenario.steps.insert(0, Step::once(Tick::ZERO, Action::Crash(server)));
    }
    scenario.at = None;
    scenario.trace = None;
    next
}
