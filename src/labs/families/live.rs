//! Live mode of the replication strategies lab: the same clients and user actions under single-leader, multi-leader and
//! leaderless replication.
//!
//! Ana writes to replica A, and Ben reads from B as soon as her write returns. The length of a mark in the history
//! chart is her write latency.

use faultline_model::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::protocol::Protocol;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::run::FAMILIES;
use super::settings::FamiliesConfig;
use super::strings;
use crate::lab_kit::live::{
    ClientHistory, ClientResult, ClusterLayout, CompletedOp, Goal, LiveLab, LiveStrings, LiveViewModel, OpStatus,
    Panel, READ_WRITE_GUARANTEES, ServerView, TimeSeries, ValueStyle, client_history, combined_fingerprint,
    labelled_hops, single_value_server,
};
use crate::platform::query_values::parse_builtin;

impl LiveLab for FamiliesConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["One leader", "Several", "None", "You"],
        label: "Three data centres",
        hint: "The longer a mark, the longer Ana waited. Press a server to crash it in all three.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const SETTING_KEYS: &'static [&'static str] = &["acks", "w", "r"];
    const GOALS: &'static [Goal] = &[
        Goal {
            title: "",
            text: "Make Ben read an old value from the store with one leader.",
            hint: "Let the leader wait for no follower.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| {
                u32::from(attempt.results().any(|result| result.row == 0 && result.status == OpStatus::Anomaly))
            },
            solution: "set=410ms acks=0&do=",
        },
        Goal {
            title: "",
            text: "Crash a server that only one of the three stores cannot do without.",
            hint: "Crash C, and see who goes on. Then start it, and crash A.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| {
                let is_available = |row| {
                    let last = attempt.results().filter(|result| result.row == row).last();
                    last.is_some_and(|result| result.status != OpStatus::Failed)
                };
                let has_crash = attempt.crashes().next().is_some();
                u32::from(
                    has_crash
                        && attempt.n_down(attempt.now) > 0
                        && (0..3).filter(|row| is_available(*row)).count() == 2,
                )
            },
            solution: "set=410ms acks=2&do=420 crash r2",
        },
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let setup = Setup { n_clients: 2, n_events_max: EVENTS_MAX, ..config.setup() };
        let runs = [
            run_family(&setup, phases, until, FamiliesConfig::single_leader),
            run_family(&setup, phases, until, FamiliesConfig::multi_leader),
            run_family(&setup, phases, until, FamiliesConfig::leaderless),
        ];
        let mut panels = Vec::new();
        let mut marks = Vec::new();
        let mut fingerprints = Vec::new();
        for (row, (family, run)) in (0..).zip(FAMILIES.into_iter().zip(runs)) {
            panels.push(Panel { title: strings::family(family), ..run.panel });
            marks.extend(rounds(row, &run.clients));
            fingerprints.push(run.fingerprint);
        }
        LiveViewModel::new(panels, marks, combined_fingerprint(fingerprints))
    }

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_tall: bool) -> ClusterLayout {
        if is_tall { ClusterLayout::three_servers_in_a_row() } else { ClusterLayout::three_servers(false, true) }
    }

    fn explain_settings(&self) -> String {
        format!("A message takes {} ms from one data centre to another.", self.wan_latency.0 / 1_000)
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        match key {
            "acks" => (format!("The leader now waits for {value} of its followers."), format!("Wait for {value}")),
            "w" => (format!("Without a leader, a write now needs {value} confirmations."), format!("W = {value}")),
            _ => (format!("Without a leader, a read now needs {value} replies."), format!("R = {value}")),
        }
    }

    fn summarise_results(results: &[ClientResult], _: Tick) -> Vec<(String, bool)> {
        const N_RECENT: usize = 10;
        let mut spans = vec![("Ana waited ".to_owned(), false)];
        for (row, name) in ["one leader", "several", "none"].into_iter().enumerate() {
            let recent = || results.iter().rev().filter(|result| usize::from(result.row) == row).take(N_RECENT);
            let n = recent().count().max(1) as u64;
            let waited = recent().filter_map(|result| result.wait).map(|wait| wait.0).sum::<u64>() / n / 1_000;
            let n_stale = recent().filter(|result| result.status == OpStatus::Anomaly).count();
            spans.push((format!("{}{waited} ms with {name}", ["", ", ", " and "][row]), false));
            if n_stale > 0 {
                spans.push((format!(" ({n_stale} reads were old)"), true));
            }
        }
        spans.push((".".to_owned(), false));
        spans
    }
}

/// Live run of one replication strategy.
struct FamilyRun {
    panel: Panel,
    clients: ClientHistory,
    fingerprint: String,
}

fn run_family<P: Protocol + Clone>(
    setup: &Setup,
    phases: &[(Tick, FamiliesConfig)],
    until: Tick,
    protocol: fn(&FamiliesConfig) -> P,
) -> FamilyRun {
    let phases: Vec<Phase<P>> =
        phases.iter().map(|(from, config)| Phase { from: *from, protocol: protocol(config), round: round() }).collect();
    let reader = phases[0].protocol.clone();
    let mut servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];
    servers.iter_mut().for_each(|server| server.push(Tick::ZERO, ServerView::default()));
    let run = play(setup, &phases, until, &mut |moment| {
        servers[usize::from(moment.replica)].push(moment.at, single_value_server(&reader, moment, ValueStyle::Latest));
    });
    let trace = run.trace;
    let clients = client_history(&trace.operations, 2, |client| client, &|_| None);
    let panel = Panel {
        hops: labelled_hops(&trace),
        servers,
        speech: clients.speech.clone(),
        newest: clients.newest.clone(),
        ..Panel::default()
    };
    FamilyRun { panel, clients, fingerprint: trace.fingerprint() }
}

fn round() -> Round {
    let key = parse_builtin("x");
    let round_request = |client, request, after| RoundRequest {
        client,
        whom: RequestTarget::Replica(client),
        key,
        request,
        after,
        pause: Tick(2_000),
    };
    Round {
        turns: vec![round_request(0, Request::Count, None), round_request(1, Request::Read, Some(0))],
        pause: Tick(10_000),
        period: Tick(110_000),
        ..Round::default()
    }
}

/// Returns a history-chart mark and an explanation for each round of one write and one read.
fn rounds(row: u8, clients: &ClientHistory) -> Vec<(ClientResult, String)> {
    let mut all = Vec::new();
    let mut write: Option<(&CompletedOp, &ClientResult)> = None;
    for (response, result) in clients.ops.iter().zip(&clients.results) {
        if !response.is_read {
            write = Some((response, result));
            continue;
        }
        let Some((write_response, write_result)) = write.take() else { continue };
        let wait = write_result.returned - write_result.invoked;
        let status = match (write_response.status, response.status) {
            (OpStatus::Failed, _) | (_, OpStatus::Failed) => OpStatus::Failed,
            (_, OpStatus::Anomaly) => OpStatus::Anomaly,
            _ => OpStatus::Ok,
        };
        let value = write_response.value();
        let explanation = match (write_response.status, response.status) {
            (OpStatus::Failed, _) => format!("Ana’s {value} was not confirmed within {} ms.", wait.0 / 1_000),
            (_, OpStatus::Failed) => format!("Ana’s {value} was saved, but Ben got no answer."),
            (_, OpStatus::Anomaly) => {
                format!(
                    "Ana’s {value} was saved after {} ms. Ben asked B before the copy was there, and got {}.",
                    wait.0 / 1_000,
                    response.value()
                )
            }
            _ => format!("Ana waited {} ms for her {value}. Then Ben read it at B.", wait.0 / 1_000),
        };
        let result = ClientResult {
            row,
            is_read: false,
            invoked: write_result.invoked,
            returned: result.returned,
            status,
            values: [(status != OpStatus::Failed).then_some(response.value()), None],
            wait: Some(wait),
            lost_at: None,
            has_refusal: false,
            caption: explanation.trim_end_matches('.').to_owned(),
        };
        all.push((result, explanation));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_run_cache};

    #[test]
    fn each_goal_needs_its_solution() {
        check_goals::<FamiliesConfig>();
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<FamiliesConfig>();
    }
}
