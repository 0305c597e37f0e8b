//! The scorecard's verdicts: how each design comes out of each case.

use faultline_model::tick::Tick;

use super::comparison::Comparison;
use crate::labs::families::picture::view_model::{Client, Frame, LaneFrame, Role, Status, written};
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
    Frame::at(&comparison, comparison.end(), false).lanes.each_ref().map(|lane| score(lane, case))
}

fn score(lane: &LaneFrame, case: Case) -> Score {
    let those = |is_meant: fn(&Client) -> bool| lane.clients.iter().flatten().filter(|it| is_meant(it)).collect();
    let [lost, failed, waiting]: [Vec<&Client>; 3] =
        [those(|it| it.status.is_anomaly()), those(|it| it.status.is_failure()), those(|it| it.waits_for_peer)];
    let (text, grade) = match (&lost[..], &failed[..], &waiting[..]) {
        ([one], ..) => (format!("{} lost", written(one.operation())), Grade::Harm),
        ([_, ..], ..) => ("both lost".to_owned(), Grade::Harm),
        (_, [one], _) => (failure(one.status).to_owned(), Grade::Cost),
        (_, [_, ..], _) => ("both fail".to_owned(), Grade::Cost),
        _ if lane.clients.iter().flatten().any(|it| it.status == Status::Waiting) => ("no end".to_owned(), Grade::Cost),
        _ if lane.servers.iter().any(|it| it.items != lane.servers[0].items) => {
            ("carts differ".to_owned(), Grade::Cost)
        }
        _ if lane.has_role(Role::Siblings) => ("two carts".to_owned(), Grade::Cost),
        _ if case != Case::NoFault => ("both kept".to_owned(), Grade::Good),
        (.., []) => ("no wait".to_owned(), Grade::Good),
        (.., [one]) => (format!("{} waits", client_name(one.operation().client)), Grade::Cost),
        _ => ("both wait".to_owned(), Grade::Cost),
    };
    Score { text, grade }
}
