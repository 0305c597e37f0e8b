//! The scorecard's verdicts: how each design comes out of each case.

use faultline_model::tick::Tick;

use super::comparison::Comparison;
use crate::labs::families::picture::view_model::{Client, ComparisonFrame, LaneFrame, Role, Status, written};
use crate::labs::families::picture::words::{client_name, failure};
use crate::labs::families::settings::FamiliesConfig;
use crate::labs::families::settings::cases::Case;
use crate::viz::playback::Timeline;

/// One design's result in one case.
#[derive(Debug, Clone, PartialEq)]
pub struct Score {
    /// One or two short words.
    pub text: String,
    pub grade: Grade,
}

impl Score {
    fn new(grade: Grade, text: &str) -> Score {
        Score { text: text.to_owned(), grade }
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
    let is_asking = false;
    ComparisonFrame::at(&comparison, comparison.end(), is_asking).lanes.each_ref().map(|lane| score(lane, case))
}

/// Names the worst thing that a design does in a case.
fn score(lane: &LaneFrame, case: Case) -> Score {
    let clients_with = |is_meant: fn(&Client) -> bool| -> Vec<&Client> {
        lane.clients.iter().flatten().filter(|client| is_meant(client)).collect()
    };

    match clients_with(|client| client.status.is_anomaly())[..] {
        [] => {}
        [one] => return Score::new(Grade::Harm, &format!("{} lost", written(one.operation()))),
        _ => return Score::new(Grade::Harm, "both lost"),
    }
    match clients_with(|client| client.status.is_failure())[..] {
        [] => {}
        [one] => return Score::new(Grade::Cost, failure(one.status)),
        _ => return Score::new(Grade::Cost, "both fail"),
    }
    if lane.clients.iter().flatten().any(|client| client.status == Status::Waiting) {
        return Score::new(Grade::Cost, "no end");
    }

    if lane.servers.iter().any(|server| server.items != lane.servers[0].items) {
        return Score::new(Grade::Cost, "carts differ");
    }
    if lane.has_role(Role::Siblings) {
        return Score::new(Grade::Cost, "two carts");
    }
    if case != Case::NoFault {
        return Score::new(Grade::Good, "both kept");
    }

    match clients_with(|client| client.waits_for_peer)[..] {
        [] => Score::new(Grade::Good, "no wait"),
        [one] => Score::new(Grade::Cost, &format!("{} waits", client_name(one.operation().client))),
        _ => Score::new(Grade::Cost, "both wait"),
    }
}
