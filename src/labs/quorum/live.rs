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
use faultline_model::trace::{DeliveryStatus, MessageRecord, Payload, Recording, Trace};
use faultline_model::world::Setup;

use super::settings::{N_MAX, QuorumConfig};
use crate::lab_kit::live::{
    Bubble, ClientHistory, ClientResult, ClientSlot, ClusterLayout, CompletedOp, Goal, LiveLab, LiveStrings,
    LiveViewModel, MessageGlyph, MessageHop, OpStatus, Panel, Participant, READ_WRITE_GUARANTEES, Rect, ServerView,
    TimeSeries, ValueCard, ValueStyle, client_history, lost_at, server_list, streak, with_clients,
};
use crate::platform::query_values::parse_builtin;

/// The replicas that coordinate for Ana and Ben.
const COORDINATORS: [u8; 2] = [N_MAX, N_MAX + 1];

impl LiveLab for QuorumConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Ben got", "You"],
        label: "Ana, Ben and the servers",
        hint: "Press a server to crash it. Press a cable to cut it.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const SETTING_KEYS: &'static [&'static str] = &["r", "w", "n"];
    const GOALS: &'static [Goal] = &[
        Goal {
            title: "",
            text: "Make Ben read an old value.",
            hint: "Cut a cable between Ana and a server. Then watch what Ben gets.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |context| u32::from(context.results().any(|result| result.status == OpStatus::Anomaly)),
            solution: "do=200 partition c0 | r2",
        },
        Goal {
            title: "",
            text: "Keep one of Ana’s cables cut. Can Ben get 5 new values in a row?",
            hint: "Raise R to 2.",
            why: "",
            start: "",
            n_needed: 5,
            n_reached: |context| {
                let is_partitioned = |result: &ClientResult| {
                    (0..N_MAX).any(|server| {
                        context.is_link_down(result.returned, Participant::Client(0), Participant::Server(server))
                    })
                };
                streak(
                    context
                        .results()
                        .filter(|result| result.is_read)
                        .map(|result| result.status == OpStatus::Ok && is_partitioned(result)),
                )
            },
            solution: "do=200 partition c0 | r2&set=201ms r=2",
        },
        Goal {
            title: "",
            text: "Every cure has its price. Crash two servers, and leave Ben without an answer.",
            hint: "With R = 1 Ben still gets an answer. With R = 2 he does not.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |context| {
                let is_unanswered = |result: &ClientResult| {
                    result.is_read && result.status == OpStatus::Failed && context.n_down(result.returned) <= 2
                };
                u32::from(context.results().any(is_unanswered))
            },
            solution: "do=200 crash r0;200 crash r1&set=199ms r=2",
        },
    ];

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

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        cluster_layout(self.n, is_narrow)
    }

    fn explain_settings(&self) -> String {
        match self.r + self.w > self.n {
            true => "R + W is more than N. Each read meets at least one server that has the latest write.".to_owned(),
            false => "R + W is not more than N. A read can miss the latest write.".to_owned(),
        }
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        let s = if value == "1" { "" } else { "s" };
        let (sentence, name) = match key {
            "r" => (format!("A read now needs {value} repl{}.", if value == "1" { "y" } else { "ies" }), "R"),
            "w" => (format!("A write now needs {value} confirmation{s}."), "W"),
            _ => (format!("There {} {value} server{s} now.", if value == "1" { "is" } else { "are" }), "N"),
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
    /// The servers that replied in time, in order.
    repliers: Vec<u8>,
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
    let mut repliers: Vec<Vec<u8>> = vec![Vec::new(); trace.operations.len()];
    let mut hops = Vec::new();
    for (record, payload) in trace.journeys.iter().zip(&trace.parcels) {
        let (Payload::Peer(message), Some((from, to))) = (payload, participants(record)) else { continue };
        let Some((glyph, is_write, task)) = message_glyph(message) else { continue };
        // A reply that arrives after the operation has returned is not used.
        let operation = task.and_then(|task| trace.operations.get(task.0 as usize));
        let is_used = record.fate == DeliveryStatus::Delivered
            && operation.is_some_and(|operation| operation.returned.is_none_or(|returned| record.due <= returned));
        if let (Some(task), Participant::Server(server), true) = (task, from, is_used) {
            repliers[task.0 as usize].push(server);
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
    let ClientHistory { ops, results, speech, newest } =
        client_history(&trace.operations, 2, |client| client, &|_| None);
    let explain = |op: CompletedOp| {
        let invoked = trace.operations[op.op].invoked;
        let (_, r, w) = quorums.iter().rev().find(|(from, ..)| *from <= invoked).copied().unwrap_or((Tick::ZERO, 1, 1));
        let repliers = std::mem::take(&mut repliers[op.op]);
        let missed = repliers.first().filter(|_| op.status == OpStatus::Anomaly);
        let cause = missed.map_or("", |server| cause(&trace, *server, op.newest));
        Explanation { op, n_needed: usize::from(if op.is_read { r } else { w }), repliers, cause }
    };
    let explained: Vec<Explanation> = ops.into_iter().map(explain).collect();
    LiveViewModel {
        panels: vec![Panel { hops, servers, speech, newest, ..Panel::default() }],
        results,
        bands: Vec::new(),
        explain: Rc::new(move |index| explanation_text(&explained[index])),
        fingerprint: Rc::new(move || trace.fingerprint()),
    }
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

/// Explains why a server did not have a value.
fn cause(trace: &Trace<Leaderless>, server: u8, value: i64) -> &'static str {
    let sent = trace.journeys.iter().zip(&trace.parcels).rev().find(|(record, payload)| {
        record.to == Endpoint::Replica(server)
            && matches!(payload, Payload::Peer(Message::Store { versions, .. }) if number(versions) == value)
    });
    match sent.map(|(record, _)| record.fate) {
        None => "because it had only just joined",
        Some(DeliveryStatus::Cut) => "because its cable to Ana was cut",
        Some(DeliveryStatus::Down) => "because it was down",
        Some(DeliveryStatus::Lost) => "because the message got lost",
        Some(_) => "because it came too late",
    }
}

fn explanation_text(Explanation { op, repliers, n_needed, cause }: &Explanation) -> String {
    let (value, newest) = (op.value(), op.newest);
    let first = server_list(&repliers[..repliers.len().min(*n_needed)]);
    let replied = if *n_needed > 1 { "replied" } else { "replied first" };
    let few = if repliers.is_empty() { "No server".to_owned() } else { format!("Only {first}") };
    match (op.is_read, op.status) {
        (false, OpStatus::Failed) => {
            format!("{few} confirmed the {value}, but W = {n_needed}. So Ana does not know whether it is saved.")
        }
        (false, _) => format!("{first} confirmed the {value}. That is enough, because W = {n_needed}."),
        (true, OpStatus::Ok) => format!("{first} {replied}. Ben got {value}, the newest value."),
        (true, OpStatus::Anomaly) => format!("{first} {replied}, but had missed the {newest} {cause}."),
        (true, OpStatus::Failed) => format!("{few} replied, but R = {n_needed}. So Ben has no answer."),
    }
}

/// Returns the layout: Ana on the left or at the top, Ben opposite, and the servers between them.
fn cluster_layout(n: u8, is_narrow: bool) -> ClusterLayout {
    let n_servers = f64::from(n);
    let mut layout = ClusterLayout { is_narrow, n_cards: 1, ..ClusterLayout::default() };
    let offset = |server: u8, step: f64| (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
    let ana = Participant::Client(0);
    let ben = Participant::Client(1);
    if is_narrow {
        let width = match n {
            0..=3 => 108.0,
            4 => 84.0,
            _ => 340.0 / n_servers,
        };
        let step = (width + 16.0).min(378.0 / n_servers);
        layout.size = (390.0, 340.0);
        layout.clients = vec![
            Some(ClientSlot {
                at: (56.0, 46.0),
                scale: 0.8,
                bubble: Bubble::new((104.0, 14.0), (150.0, 56.0), 18.0, (91.0, 44.0)),
            }),
            Some(ClientSlot {
                at: (56.0, 296.0),
                scale: 0.8,
                bubble: Bubble::new((104.0, 272.0), (150.0, 56.0), 18.0, (91.0, 298.0)),
            }),
        ];
        layout.servers = (0..n).map(|server| Rect::new((195.0 + offset(server, step), 172.0), (width, 74.0))).collect();
        for (server, rect) in (0..n).zip(layout.servers.clone()) {
            let x = rect.centre.0 + 10.0_f64.min(width / 4.0);
            layout.add_link(
                ana,
                Participant::Server(server),
                [(296.0, 42.0), (320.0, 92.0), (x, 88.0), (x, rect.top())],
                true,
            );
            layout.add_link(
                ben,
                Participant::Server(server),
                [(296.0, 300.0), (320.0, 252.0), (x, 256.0), (x, rect.bottom())],
                true,
            );
        }
        layout.ports = vec![(296.0, 42.0), (296.0, 300.0)];
        layout.stems = "M254 42H296M254 300H296";
        return layout;
    }
    let (height, step) = match n {
        0..=3 => (88.0, 122.0),
        4 => (70.0, 92.0),
        _ => (374.0 / n_servers - 14.0, 374.0 / n_servers),
    };
    layout.size = (900.0, 392.0);
    layout.clients = vec![
        Some(ClientSlot {
            at: (100.0, 232.0),
            scale: 1.15,
            bubble: Bubble::new((20.0, 92.0), (160.0, 72.0), 23.0, (100.0, 178.0)),
        }),
        Some(ClientSlot {
            at: (800.0, 232.0),
            scale: 1.15,
            bubble: Bubble::new((720.0, 92.0), (160.0, 72.0), 23.0, (800.0, 178.0)),
        }),
    ];
    layout.servers = (0..n).map(|server| Rect::new((450.0, 196.0 + offset(server, step)), (190.0, height))).collect();
    for (server, rect) in (0..n).zip(layout.servers.clone()) {
        let y = rect.centre.1;
        layout.add_link(
            ana,
            Participant::Server(server),
            [(166.0, 232.0), (250.0, 232.0), (260.0, y), (355.0, y)],
            true,
        );
        layout.add_link(
            ben,
            Participant::Server(server),
            [(734.0, 232.0), (650.0, 232.0), (640.0, y), (545.0, y)],
            true,
        );
    }
    layout.ports = vec![(166.0, 232.0), (734.0, 232.0)];
    layout
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_run_cache};

    #[test]
    fn each_goal_needs_its_solution() {
        check_goals::<QuorumConfig>();
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<QuorumConfig>();
    }
}
