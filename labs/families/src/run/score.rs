//! The scorecard's verdicts: how each design comes out of each case.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Timeline;

use super::comparison::Comparison;
use crate::picture::view_model::{Client, ComparisonFrame, LaneFrame, Role, Status, written};
use crate::picture::words::{client_name, failure};
use crate::settings::FamiliesConfig;
use crate::settings::cases::Case;

/// One design's result in one case.
#[derive(Debug, Clone, PartialEq)]
pub struct Score {
    /// One or two short words.
    pub text: String,
    pub grade: Grade,
    pub has_siblings: bool,
    /// How long Ana waited for her answer.
    pub ana_waited: Tick,
}

/// By case, and then by design.
pub type Scores = [[Score; 3]; 4];

impl Score {
    fn new(lane: &LaneFrame, case: Case) -> Score {
        let (grade, text) = verdict(lane, case);
        let ana_waited = lane.clients[0].map_or(Tick::ZERO, |ana| ana.waited);
        Score { text, grade, has_siblings: lane.has_role(Role::Siblings), ana_waited }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Grade {
    Good,
    /// A client waited or failed, but was told the truth.
    Cost,
    /// An acknowledged write was lost.
    Harm,
}

/// Runs a case with the settings of `config`, and scores each design once every fault has been repaired.
pub fn scores(config: &FamiliesConfig, case: Case) -> [Score; 3] {
    let comparison = Comparison::new(&case.applied_to(config), Tick::ZERO);
    ComparisonFrame::at(&comparison, comparison.end(), Outcomes::Shown)
        .lanes
        .each_ref()
        .map(|lane| Score::new(lane, case))
}

/// Names the worst thing that a design does in a case.
fn verdict(lane: &LaneFrame, case: Case) -> (Grade, String) {
    let clients_with = |is_meant: fn(&Client) -> bool| -> Vec<&Client> {
        lane.clients.iter().flatten().filter(|client| is_meant(client)).collect()
    };

    match clients_with(|client| client.status.is_anomaly())[..] {
        [] => {}
        [one] => return (Grade::Harm, format!("{} lost", written(one.operation()))),
        _ => return (Grade::Harm, "both lost".to_owned()),
    }
    match clients_with(|client| client.status.is_failure())[..] {
        [] => {}
        [one] => return (Grade::Cost, failure(one.status).to_owned()),
        _ => return (Grade::Cost, "both fail".to_owned()),
    }
    if lane.clients.iter().flatten().any(|client| client.status == Status::Waiting) {
        return (Grade::Cost, "no end".to_owned());
    }

    if lane.servers.iter().any(|server| server.items != lane.servers[0].items) {
        return (Grade::Cost, "carts differ".to_owned());
    }
    if lane.has_role(Role::Siblings) {
        return (Grade::Cost, "two carts".to_owned());
    }
    if case != Case::NoFault {
        return (Grade::Good, "both kept".to_owned());
    }

    match clients_with(|client| client.waits_for_peer)[..] {
        [] => (Grade::Good, "no wait".to_owned()),
        [one] => (Grade::Cost, format!("{} waits", client_name(one.operation().client))),
        _ => (Grade::Cost, "both wait".to_owned()),
    }
}
