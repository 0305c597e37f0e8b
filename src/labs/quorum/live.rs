//! Live mode of the quorum lab: Ana writes 1, 2, 3 and so on, and Ben reads after each write.
//!
//! Every request goes to all servers, and the first R or W replies count. The protocol needs a coordinator for that, so
//! each client has its own, a replica that stores no data. A client's links in the view are therefore real links of the
//! run: those of its coordinator.
//!
//! A server that missed a write has less to do and replies first, as an idle server would.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::history::Value;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocols::leaderless::{Leaderless, Message, Version};
use faultline_model::scenario::{Action, Links, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{DeliveryStatus, MessageRecord, Payload, Trace};
use faultline_model::world::Setup;

use super::goals::COUNTERS;
use super::live_layout::cluster_layout;
use super::settings::{N_MAX, QuorumConfig};
use crate::lab_kit::live::{
    ClientHistory, ClientResult, ClusterLayout, CompletedOp, Counter, LiveLab, LiveStrings, LiveViewModel,
    MessageGlyph, MessageHop, OpStatus, Panel, Participant, READ_WRITE_GUARANTEES, ServerView, TimeSeries, ValueCard,
    ValueStyle, client_history, lost_at, participant_name, server_list, trace_fingerprint, with_clients,
};
use crate::platform::query_values::parse_builtin;
use crate::viz::cluster::labels::{Anchor, Label, Term, Tone};
use crate::viz::cluster::view_model::AnyTrace;
use crate::viz::cluster::view_model::Quorums;

/// The replicas that coordinate for Ana and Ben.
const COORDINATORS: [u8; 2] = [N_MAX, N_MAX + 1];

const OVERLAP: Term = Term { text: "quorum overlap", id: "quorum-overlap", tone: Tone::Highlight };

impl LiveLab for QuorumConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Ben got", "You"],
        label: "Ana writes to the replicas, and Ben reads from them",
        hint: "Press a server to crash it, or a link to cut it.",
        guarantees: &[READ_WRITE_GUARANTEES[0], READ_WRITE_GUARANTEES[2]],
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const SETTING_KEYS: &'static [&'static str] = &["n", "w", "r"];
    const COUNTERS: &'static [Counter] = COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let phases: Vec<Phase<Leaderless>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.live_protocol(), round: workload() })
            .collect();
        let key = parse_builtin("x");
        let mut servers: Vec<TimeSeries<ServerView>> = vec![TimeSeries::default(); N_MAX.into()];
        servers.iter_mut().for_each(|server| server.push(Tick::ZERO, server_view(0, true)));
        let run = play(&config.live_setup(), &phases, until, &mut |snapshot| {
            if let Some(server) = servers.get_mut(usize::from(snapshot.replica)) {
                let value = snapshot.state.newest(key).map_or(0, |version| Value::number(Some(&version.value)));
                server.push(snapshot.at, server_view(value, snapshot.is_up));
            }
        });
        let quorums: Vec<_> = phases.iter().map(|phase| (phase.from, phase.protocol.r, phase.protocol.w)).collect();
        view_model(run.trace, servers, &quorums)
    }

    fn hash_traces(traces: &[AnyTrace]) -> String {
        trace_fingerprint::<Leaderless>(&*traces[0])
    }

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        cluster_layout(self.n, is_narrow)
    }

    fn explain_settings(&self) -> String {
        match self.r + self.w > self.n {
            true => "Even in the worst case, writes and reads [overlap](term:quorum-overlap).".to_owned(),
            false => "In the worst case there is no overlap, and a read is [stale](term:stale-read).".to_owned(),
        }
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        let s = if value == "1" { "" } else { "s" };
        let (sentence, name) = match key {
            "r" => (format!("A read now needs {value} repl{}.", if value == "1" { "y" } else { "ies" }), "R"),
            "w" => (format!("A write now needs {value} confirmation{s}."), "W"),
            _ => (format!("The data now has {value} replica{s}."), "N"),
        };
        (sentence, format!("{name} = {value}"))
    }
}

fn server_view(value: i64, is_up: bool) -> ServerView {
    let card = (value > 0).then_some(ValueCard { value, style: ValueStyle::Latest });
    ServerView { is_down: !is_up, cards: card.into_iter().map(Some).collect(), ..ServerView::default() }
}

/// Returns the workload: Ana writes, then Ben reads as soon as she has her response.
fn workload() -> Round {
    let key = parse_builtin("x");
    let round_request = |client: u8, request, after, pause| RoundRequest {
        client,
        whom: RequestTarget::Replica(COORDINATORS[usize::from(client)]),
        key,
        request,
        after,
        pause,
    };
    Round {
        turns: vec![
            round_request(0, Request::Count, None, Tick::ZERO),
            round_request(1, Request::Read, Some(0), Tick(2_000)),
        ],
        pause: Tick(4_000),
        period: Tick(30_000),
        // A server that missed a write has less to do, so it replies first.
        work: Tick(1_200),
        n_workers: N_MAX,
    }
}

impl QuorumConfig {
    /// Returns the protocol with enough spare replicas to include the coordinators, for any N.
    fn live_protocol(&self) -> Leaderless {
        Leaderless { spares: COORDINATORS[1] + 1 - self.n, ..self.protocol() }
    }

    fn live_setup(&self) -> Setup {
        Setup {
            n_replicas: COORDINATORS[1] + 1,
            steps: self.scenario.steps.iter().map(through_coordinators).collect(),
            ..with_clients(self.setup(), 2, Tick::ZERO, self.timeout + Tick(2_000))
        }
    }
}

/// Redirects a partition or heal of a client's link to its coordinator's link.
fn through_coordinators(step: &Step) -> Step {
    let end = |end: &Endpoint| match end {
        Endpoint::Client(client) => {
            COORDINATORS.get(usize::from(*client)).map_or(*end, |coordinator| Endpoint::Replica(*coordinator))
        }
        replica => *replica,
    };
    let group = |ends: &Vec<Endpoint>| ends.iter().map(end).collect::<Vec<_>>();
    let links = |links: &Links| match links {
        Links::Between(groups) => Links::Between(groups.iter().map(group).collect()),
        Links::From(from, to) => Links::From(group(from), group(to)),
    };
    let action = match &step.deed {
        Action::Partition(affected) => Action::Partition(links(affected)),
        Action::Heal(Some(affected)) => Action::Heal(Some(links(affected))),
        other => other.clone(),
    };
    Step { deed: action, ..step.clone() }
}

/// The facts needed to explain an operation's result.
struct Explanation {
    op: CompletedOp,
    /// The servers that replied in time, in order, each with the value that it returned to a read.
    replies: Vec<(u8, i64)>,
    /// The quorum size.
    n_needed: usize,
    /// For a stale read, why the first server to reply lacked the latest value.
    cause: &'static str,
}

/// Builds the view model. `quorums` lists R and W with the time from which they apply.
fn view_model(
    trace: Trace<Leaderless>,
    servers: Vec<TimeSeries<ServerView>>,
    quorums: &[(Tick, u8, u8)],
) -> LiveViewModel {
    let mut replies: Vec<Vec<(u8, i64)>> = vec![Vec::new(); trace.operations.len()];
    let mut hops = Vec::new();
    for (record, payload) in trace.journeys.iter().zip(&trace.parcels) {
        let (Payload::Peer(message), Some((from, to))) = (payload, participants(record)) else { continue };
        let Some((glyph, is_write, task)) = message_glyph(message) else { continue };
        // A reply that arrives after the operation has returned is not used.
        let operation = task.and_then(|task| trace.operations.get(task.0 as usize));
        let is_used = record.fate == DeliveryStatus::Delivered
            && operation.is_some_and(|operation| operation.returned.is_none_or(|returned| record.due <= returned));
        if let (Some(task), Participant::Server(server), true) = (task, from, is_used) {
            let value = if let MessageGlyph::Value(card) = glyph { card.value } else { 0 };
            let replies = &mut replies[task.0 as usize];
            // A duplicate does not count twice.
            if replies.iter().all(|(other, _)| *other != server) {
                replies.push((server, value));
            }
        }
        let lost = lost_at(record, &trace.steps);
        hops.push(MessageHop {
            from,
            to,
            sent: record.sent,
            due: record.due,
            lost,
            glyph,
            is_write,
            is_used: is_used && !is_write,
        });
    }
    let ClientHistory { ops, results, requests, speech, newest } =
        client_history(&trace.operations, 2, |client| client, &|_| None);
    let explain = |op: CompletedOp| {
        let invoked = trace.operations[op.op].invoked;
        let (_, r, w) = quorums.iter().rev().find(|(from, ..)| *from <= invoked).copied().unwrap_or((Tick::ZERO, 1, 1));
        let (mut replies, n_needed) =
            (std::mem::take(&mut replies[op.op]), usize::from(if op.is_read { r } else { w }));
        replies.truncate(n_needed);
        let missed = replies.first().filter(|_| op.status == OpStatus::Anomaly && n_needed == 1);
        let cause = missed.map_or("", |(server, _)| cause(&trace, *server, op.newest));
        Explanation { op, n_needed, replies, cause }
    };
    let explained: Vec<Explanation> = ops.into_iter().map(explain).collect();
    let (quorums, labels) = quorum_marks(&explained, &results);
    LiveViewModel {
        panels: vec![Panel { hops, servers, requests, speech, newest, quorums, labels, ..Panel::default() }],
        results,
        bands: Vec::new(),
        explain: Rc::new(move |index| explanation_text(&explained[index])),
        traces: vec![Rc::new(trace)],
    }
}

/// Returns the servers in each round's write and read quorum, and a label wherever their overlap saved a read from an
/// older reply. Both disappear when the next write starts.
fn quorum_marks(explained: &[Explanation], results: &[ClientResult]) -> (TimeSeries<Quorums>, TimeSeries<Vec<Label>>) {
    let (mut marks, mut labels, mut current) = (TimeSeries::default(), TimeSeries::default(), Quorums::default());
    for (Explanation { op, replies, .. }, result) in explained.iter().zip(results) {
        let servers = replies.iter().map(|(server, _)| *server).filter(|_| op.status != OpStatus::Failed).collect();
        if op.is_read {
            current.read = servers;
            let was_needed = op.status == OpStatus::Ok && replies.iter().any(|(_, value)| *value < op.newest);
            let shared = current.read.iter().find(|server| was_needed && current.write.contains(server));
            let label = shared.map(|server| Label { term: &OVERLAP, anchor: Anchor::Server(*server) });
            labels.push(result.returned, label.into_iter().collect());
        } else {
            marks.push(result.invoked, Quorums::default());
            labels.push(result.invoked, Vec::new());
            current = Quorums { write: servers, read: Vec::new() };
        }
        marks.push(result.returned, current.clone());
    }
    (marks, labels)
}

/// Returns a message's glyph, whether it belongs to a write, and the operation that it replies to.
fn message_glyph(message: &Message) -> Option<(MessageGlyph, bool, Option<OpId>)> {
    let card =
        |versions: &[Version]| MessageGlyph::Value(ValueCard { value: number(versions), style: ValueStyle::Latest });
    Some(match message {
        Message::Store { versions, .. } | Message::Repair { versions, .. } | Message::HandOff { versions, .. } => {
            (card(versions), true, None)
        }
        Message::Stored { task, .. } => (MessageGlyph::Ack, true, Some(*task)),
        Message::Fetch { .. } => (MessageGlyph::Request, false, None),
        Message::Fetched { task, versions, .. } => (card(versions), false, Some(*task)),
        _ => return None,
    })
}

fn number(versions: &[Version]) -> i64 {
    versions.iter().map(|version| Value::number(Some(&version.value))).max().unwrap_or_default()
}

/// Returns a message's sender and receiver as drawn, or `None` if it is not between a coordinator and a server.
fn participants(record: &MessageRecord) -> Option<(Participant, Participant)> {
    let end = |endpoint| match endpoint {
        Endpoint::Replica(replica) if replica < N_MAX => Some(Participant::Server(replica)),
        Endpoint::Replica(replica) => Some(Participant::Client(replica - N_MAX)),
        Endpoint::Client(_) => None,
    };
    let (from, to) = (end(record.from)?, end(record.to)?);
    matches!(
        (from, to),
        (Participant::Client(_), Participant::Server(_)) | (Participant::Server(_), Participant::Client(_))
    )
    .then_some((from, to))
}

/// Explains why a server did not have a value, as the end of a sentence.
fn cause(trace: &Trace<Leaderless>, server: u8, value: i64) -> &'static str {
    let sent = trace.journeys.iter().zip(&trace.parcels).rev().find(|(record, payload)| {
        record.to == Endpoint::Replica(server)
            && matches!(payload, Payload::Peer(Message::Store { versions, .. }) if number(versions) == value)
    });
    match sent.map(|(record, _)| record.fate) {
        None => " because it had only just joined",
        Some(DeliveryStatus::Cut) => " because its link to Ana was cut",
        Some(DeliveryStatus::Down) => " while it was down",
        Some(DeliveryStatus::Lost) => " because the message was lost",
        Some(_) => ", which was still on its way",
    }
}

fn explanation_text(Explanation { op, replies, n_needed, cause }: &Explanation) -> String {
    let (value, newest) = (op.value(), op.newest);
    let has_replied = |server: &u8| replies.iter().any(|(other, _)| other == server);
    let servers = server_list(&(0..N_MAX).filter(has_replied).collect::<Vec<_>>());
    let replied = if *n_needed > 1 { "replied" } else { "replied first" };
    let few = if replies.is_empty() { "No replica".to_owned() } else { format!("Only {servers}") };
    let older = replies.iter().find(|(_, returned)| *returned < value);
    let newer = replies.iter().find(|(_, returned)| *returned == value);
    let name = |server: &u8| participant_name(Participant::Server(*server));
    match (op.is_read, op.status, older.zip(newer)) {
        (false, OpStatus::Failed, _) => {
            format!("{few} confirmed the {value}, but W\u{a0}=\u{a0}{n_needed}, so Ana’s write timed out.")
        }
        (false, ..) => format!("{servers} confirmed the {value}. That meets W\u{a0}=\u{a0}{n_needed}, so it is saved."),
        (true, OpStatus::Ok, Some(((behind, old), (current, _)))) => {
            format!(
                "{} returned {old} and {} returned {value}. Ben keeps the newer value, {value}.",
                name(behind),
                name(current)
            )
        }
        (true, OpStatus::Ok, None) => format!("{servers} {replied}, with the latest value: {value}."),
        (true, OpStatus::Anomaly, _) => format!("{servers} {replied}, but had missed the {newest}{cause}."),
        (true, OpStatus::Failed, _) => format!("{few} replied, but R\u{a0}=\u{a0}{n_needed}, so Ben’s read timed out."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::check_run_cache;
    use crate::lab_kit::setting::Config;

    #[test]
    fn reads_are_stale_only_without_overlap_and_tags_match_the_quorum_sizes() {
        for (r, w) in [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1), (3, 2)] {
            let query = format!("live=1s&r={r}&w={w}&lat=6ms..7ms&timeout=24ms&do=0+partition+c0+|+r2");
            let config = QuorumConfig::from_query(&query).0;
            let model = QuorumConfig::simulate(&[(Tick::ZERO, config)], Tick(2_000_000));
            let has_stale_read = model.results.iter().any(|result| result.status == OpStatus::Anomaly);
            assert!(!has_stale_read || r + w <= 3, "{query}");
            assert!(has_stale_read || r > 1, "{query}");
            for read in model.results.iter().filter(|result| result.is_read) {
                let Quorums { write, read: answered } = model.panels[0].quorums.at(read.returned).expect("a quorum");
                assert_eq!((write.len(), answered.len()), (w, r), "{query}");
            }
        }
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<QuorumConfig>();
    }
}
