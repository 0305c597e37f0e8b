//! The live run of the lab: the same clients and faults under single-leader, multi-leader and leaderless replication.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, play};
use faultline_model::leadership::leadership_intervals_in;
use faultline_model::protocol::Protocol;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::single_leader::SingleLeader;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::Run;
use yew::Html;

use super::live_layout::cluster_layout;
use super::lost_writes::{self, Losses};
use super::run::{FAMILIES, Family};
use super::scoreboard::scoreboard;
use super::settings::{Clients, FamiliesConfig, SITES};
use super::strings;
use crate::lab_kit::live::{
    ClientHistory, ClientResult, ClusterLayout, CompletedOp, Counter, Essential, LiveLab, LiveStrings, LiveViewModel,
    OpStatus, Panel, Participant, READ_WRITE_GUARANTEES, ServerView, TimeSeries, ValueStyle, client_history,
    combined_fingerprint, essential_hops, participant_name, single_value_server, trace_fingerprint,
};
use crate::lab_kit::sim::live_params::config_at;
use crate::viz::cluster::clients::Summarise;
use crate::viz::cluster::view_model::AnyTrace;
use crate::viz::cluster::view_model::ClusterRun;

const STRINGS: LiveStrings = LiveStrings {
    rows: &[
        "Single-leader, Ana",
        "Single-leader, Ben",
        "Multi-leader, Ana",
        "Multi-leader, Ben",
        "Leaderless, Ana",
        "Leaderless, Ben",
        "You",
    ],
    label: "Three data centres",
    hint: "Ana writes at A. Ben reads and writes at B. Press a server to crash it in all three designs.",
    guarantees: READ_WRITE_GUARANTEES,
    has_wide_marks: false,
    explains_every_result: false,
    // A round of requests, with its timeouts, takes under three seconds on screen.
    time_scale: 7,
};

impl LiveLab for FamiliesConfig {
    const STRINGS: &'static LiveStrings = &STRINGS;
    const SETTING_KEYS: &'static [&'static str] = &["acks", "w", "r"];
    const COUNTERS: &'static [Counter] = &[
        ("fresh_single_leader_reads", |context| {
            let reads = context.results().filter(|result| result.is_read && design_and_client(result).0 == 0);
            crate::lab_kit::live::streak(reads.map(|read| read.status == OpStatus::Ok))
        }),
        ("multi_leader_only_writes", |context| {
            let status = |row| context.results().filter(|result| result.row == row).last().map(|write| write.status);
            u32::from(status(2) == Some(OpStatus::Ok) && status(4) == Some(OpStatus::Failed))
        }),
    ];

    /// Links that predate the `clients` setting have a fingerprint that depends on a time scale of 1.
    fn strings(&self) -> &'static LiveStrings {
        if self.clients == Clients::Fixed { &LiveStrings { time_scale: 1, ..STRINGS } } else { &STRINGS }
    }

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let runs = [
            run_design(config, until, Family::SingleLeader, FamiliesConfig::single_leader, lost_writes::single_leader),
            run_design(config, until, Family::MultiLeader, FamiliesConfig::multi_leader, lost_writes::multi_leader),
            run_design(config, until, Family::Leaderless, FamiliesConfig::leaderless, lost_writes::leaderless),
        ];
        let (mut panels, mut marks, mut traces) = (Vec::new(), Vec::new(), Vec::new());
        for ((design, family), DesignRun { panel, ops, results, trace }) in (0..).zip(FAMILIES).zip(runs) {
            marks.extend(ops.iter().zip(results).map(|(op, result)| {
                let explanation = explain(family, op, &result);
                (ClientResult { row: 2 * design + op.client, ..result }, explanation)
            }));
            panels.push(panel);
            traces.push(trace);
        }
        LiveViewModel::new(panels, marks, traces)
    }

    fn hash_traces(traces: &[AnyTrace]) -> String {
        combined_fingerprint([
            trace_fingerprint::<SingleLeader>(&*traces[0]),
            trace_fingerprint::<MultiLeader>(&*traces[1]),
            trace_fingerprint::<Leaderless>(&*traces[2]),
        ])
    }

    fn layout(&self, model: &LiveViewModel, panel: usize, at: Tick, is_narrow: bool) -> ClusterLayout {
        let is_down = |server: usize| model.panels[panel].servers[server].at(at).is_some_and(|server| server.is_down);
        cluster_layout([0, 1].map(|client| self.clients != Clients::Fixed && is_down(client)), is_narrow)
    }

    fn history() -> Option<fn(&ClusterRun, Tick) -> Html> {
        Some(scoreboard)
    }

    fn explain_settings(&self) -> String {
        format!("A message takes {} ms from one data centre to another.", self.wan_latency.0 / 1_000)
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        match key {
            "acks" => {
                (format!("The single leader now waits for {value} of its followers."), format!("Wait for {value}"))
            }
            "w" => (format!("The leaderless write quorum is now {value}."), format!("W = {value}")),
            _ => (format!("The leaderless read quorum is now {value}."), format!("R = {value}")),
        }
    }

    fn summariser(&self) -> Summarise {
        |_, _| vec![("Each server is in its own data centre.".to_owned(), false)]
    }
}

/// Returns the index of the design and of the client that a result belongs to.
pub fn design_and_client(result: &ClientResult) -> (u8, u8) {
    (result.row / 2, result.row % 2)
}

/// The live run of one design.
struct DesignRun {
    panel: Panel,
    ops: Vec<CompletedOp>,
    /// Parallel to `ops`.
    results: Vec<ClientResult>,
    trace: AnyTrace,
}

/// Returns the times at which the settings change or a client may turn to another server, starting with zero.
fn phase_starts(config: &FamiliesConfig) -> Vec<Tick> {
    let mut starts: Vec<Tick> = config.scenario.live.changes.iter().map(|change| change.at).collect();
    for step in config.scenario.steps.iter().filter(|_| config.clients != Clients::Fixed) {
        starts.insert(starts.partition_point(|start| *start <= step.at), step.at);
    }
    starts.insert(0, Tick::ZERO);
    starts
}

fn run_design<P: Protocol<Message: Essential> + Clone + 'static>(
    config: &FamiliesConfig,
    until: Tick,
    family: Family,
    protocol: fn(&FamiliesConfig) -> P,
    find_losses: fn(&P, &Run<P>) -> Losses,
) -> DesignRun {
    let phase = |from| Phase { from, protocol: protocol(&config_at(config, from)), round: config.round(from) };
    let mut phases: Vec<Phase<P>> = phase_starts(config).into_iter().map(phase).collect();
    // A change at time zero is a phase of its own.
    phases[0].protocol = protocol(config);
    let mut stored = vec![TimeSeries::default(); SITES.into()];
    stored.iter_mut().for_each(|server| server.push(Tick::ZERO, ServerView::default()));
    let run = play(&config.live_setup(), &phases, until, &mut |snapshot| {
        let server = single_value_server(&phases[0].protocol, snapshot, ValueStyle::Latest);
        stored[usize::from(snapshot.replica)].push(snapshot.at, server);
    });
    let (losses, trace) = (find_losses(&phases[0].protocol, &run), &run.trace);
    let lost_at = |op: usize| losses.iter().find(|(lost, _)| lost.0 as usize == op).map(|(_, at)| *at);
    let ClientHistory { ops, results, requests, speech, newest } =
        client_history(&trace.operations, 2, |client| client, &lost_at);
    let servers = with_roles(&stored, trace);
    let panel = Panel {
        title: strings::family(family),
        hops: essential_hops(trace),
        servers,
        requests,
        speech,
        newest,
        ..Panel::default()
    };
    DesignRun { panel, ops, results, trace: Rc::new(run.trace) }
}

/// Marks each server as a leader while it is one.
fn with_roles(servers: &[TimeSeries<ServerView>], trace: &impl Recording) -> Vec<TimeSeries<ServerView>> {
    let terms = leadership_intervals_in(trace);
    let with_role = |(server, series): (u8, &TimeSeries<ServerView>)| {
        let mut result = TimeSeries::default();
        // A server's role changes only when it handles an event, but its value may stay the same.
        let mut times: Vec<Tick> = series.times().collect();
        for at in
            terms.iter().filter(|term| term.replica == server).flat_map(|term| [Some(term.from), term.to]).flatten()
        {
            times.insert(times.partition_point(|other| *other <= at), at);
        }
        for at in times {
            let is_leader = terms.iter().any(|term| term.replica == server && term.is_at(at));
            let notes = is_leader.then(|| "leader".to_owned()).into_iter().collect();
            result.push(at, ServerView { is_leader, notes, ..series.at(at).cloned().unwrap_or_default() });
        }
        result
    };
    (0..).zip(servers).map(with_role).collect()
}

fn explain(family: Family, op: &CompletedOp, result: &ClientResult) -> String {
    let (who, value) = (participant_name(Participant::Client(op.client)), op.value());
    let ms = (result.returned - result.invoked).0 / 1_000;
    let sentence = match (op.is_read, op.status, family) {
        (false, _, Family::SingleLeader) if result.lost_at.is_some() => {
            format!("{who}’s {value} is lost, because the new leader never received it.")
        }
        (false, ..) if result.lost_at.is_some() => {
            format!("{who}’s {value} is lost to a concurrent write with a later timestamp.")
        }
        (_, OpStatus::Failed, Family::SingleLeader) => {
            format!("{who}’s request timed out while waiting for a working leader or its followers.")
        }
        (_, OpStatus::Failed, Family::MultiLeader) => {
            format!("{who}’s request timed out, because the leader that got it was down or slow.")
        }
        (_, OpStatus::Failed, Family::Leaderless) => {
            format!("{who}’s request timed out, because it did not reach a quorum.")
        }
        (true, OpStatus::Anomaly, _) => {
            format!("Ben got {value} because the {} had not reached his replica: a stale read.", op.newest)
        }
        (true, ..) => format!("Ben read {value} in {ms} ms."),
        (false, ..) => format!("{who}’s write of {value} took {ms} ms."),
    };
    format!("{}: {sentence}", strings::family(family))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::check_run_cache;

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<FamiliesConfig>();
    }
}
