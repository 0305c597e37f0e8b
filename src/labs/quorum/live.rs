//! Live mode of the quorum lab: Ana writes 1, 2, 3 and so on, and Ben reads after each write.
//!
//! Every request goes to all servers, and the first R or W replies count. The protocol needs a coordinator for that, so
//! each client has its own, a replica that stores no data. A client's links in the view are therefore real links of the
//! run: those of its coordinator.
//!
//! A server that missed a write has less to do and replies first, as an idle server would.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Request, Round, Turn, Whom, play};
use faultline_model::history::Value;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocols::leaderless::{Leaderless, Message, Version};
use faultline_model::scenario::{Action, Links, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{Fate, Journey, Payload, Recording, Trace};
use faultline_model::world::Setup;

use super::settings::{N_MAX, QuorumConfig};
use crate::lab_kit::live::{
    Board, Bubble, Card, End, Feeling, Felt, Frame, Goal, Heard, Hop, Living, Look, Panel, People, Record, Seat,
    Server, Sign, Target, Track, Words, in_a_row, list, listen, lost_at, with_people,
};
use crate::platform::query_values::ours;

/// The replicas that coordinate for Ana and Ben.
const COORDINATORS: [u8; 2] = [N_MAX, N_MAX + 1];

impl Living for QuorumConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Ana saved", "Ben got", "You"],
        picture: "Ana, Ben and the servers",
        hint: "Press a server to crash it. Press a cable to cut it.",
        end: "You have seen the fault, the cure and its price.",
        invite: (Target::Cable(4), "Press to cut"),
        is_wide: false,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["r", "w", "n"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Make Ben read an old value.",
            hint: "Cut a cable between Ana and a server. Then watch what Ben gets.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.feeling == Feeling::Wronged)),
            solution: "do=200 partition c0 | r2",
        },
        Goal {
            text: "Keep one of Ana’s cables cut. Can Ben get 5 new values in a row?",
            hint: "Raise R to 2.",
            key: "r",
            n_needed: 5,
            n_reached: |tried| {
                let is_cut = |felt: &Felt| {
                    (0..N_MAX).any(|server| tried.is_cut(felt.heard, End::Person(0), End::Server(server)))
                };
                in_a_row(
                    tried.felt().filter(|felt| felt.is_read).map(|felt| felt.feeling == Feeling::Fine && is_cut(felt)),
                )
            },
            solution: "do=200 partition c0 | r2&set=201ms r=2",
        },
        Goal {
            text: "Every cure has its price. Crash two servers, and leave Ben without an answer.",
            hint: "With R = 1 Ben still gets an answer. With R = 2 he does not.",
            key: "r",
            n_needed: 1,
            n_reached: |tried| {
                let is_it =
                    |felt: &Felt| felt.is_read && felt.feeling == Feeling::Nothing && tried.n_down(felt.heard) <= 2;
                u32::from(tried.felt().any(is_it))
            },
            solution: "do=200 crash r0;200 crash r1&set=199ms r=2",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let phases: Vec<Phase<Leaderless>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.coordinated(), round: round() })
            .collect();
        let key = ours("x");
        let mut servers: Vec<Track<Server>> = vec![Track::default(); N_MAX.into()];
        servers.iter_mut().for_each(|server| server.push(Tick::ZERO, holds(0, true)));
        let run = play(&config.goes_on(), &phases, until, &mut |moment| {
            if let Some(server) = servers.get_mut(usize::from(moment.replica)) {
                let value = moment.state.newest(key).map_or(0, |version| Value::number(Some(&version.value)));
                server.push(moment.at, holds(value, moment.is_up));
            }
        });
        let needs: Vec<_> = phases.iter().map(|phase| (phase.from, phase.protocol.r, phase.protocol.w)).collect();
        record(run.trace, servers, &needs)
    }

    fn board(&self, _: &Record, _: usize, _: Tick, is_tall: bool) -> Board {
        board(self.n, is_tall)
    }

    fn sum(&self) -> String {
        match self.r + self.w > self.n {
            true => "R + W is more than N. Each read meets at least one server that has the latest write.".to_owned(),
            false => "R + W is not more than N. A read can miss the latest write.".to_owned(),
        }
    }

    fn changed(key: &str, value: &str) -> (String, String) {
        let s = if value == "1" { "" } else { "s" };
        let (sentence, name) = match key {
            "r" => (format!("A read now needs {value} repl{}.", if value == "1" { "y" } else { "ies" }), "R"),
            "w" => (format!("A write now needs {value} confirmation{s}."), "W"),
            _ => (format!("There {} {value} server{s} now.", if value == "1" { "is" } else { "are" }), "N"),
        };
        (sentence, format!("{name} = {value}"))
    }
}

fn holds(value: i64, is_up: bool) -> Server {
    let card = (value > 0).then_some(Card { value, look: Look::New });
    Server { is_down: !is_up, cards: card.into_iter().map(Some).collect(), ..Server::default() }
}

/// Returns the workload: Ana writes, then Ben reads as soon as she has her response.
fn round() -> Round {
    let key = ours("x");
    let turn = |client: u8, request, after, pause| Turn {
        client,
        whom: Whom::Replica(COORDINATORS[usize::from(client)]),
        key,
        request,
        after,
        pause,
    };
    Round {
        turns: vec![turn(0, Request::Count, None, Tick::ZERO), turn(1, Request::Read, Some(0), Tick(2_000))],
        pause: Tick(4_000),
        period: Tick(30_000),
        // A server that missed a write has less to do, so it replies first.
        work: Tick(1_200),
        n_workers: N_MAX,
    }
}

impl QuorumConfig {
    /// Returns the protocol with enough spare replicas to include the coordinators, for any N.
    fn coordinated(&self) -> Leaderless {
        Leaderless { spares: COORDINATORS[1] + 1 - self.n, ..self.protocol() }
    }

    fn goes_on(&self) -> Setup {
        Setup {
            n_replicas: COORDINATORS[1] + 1,
            steps: self.script.steps.iter().map(through_coordinators).collect(),
            ..with_people(self.setup(), 2, Tick::ZERO, self.timeout + Tick(2_000))
        }
    }
}

/// Redirects a partition or heal of a client's link to its coordinator's link.
fn through_coordinators(step: &Step) -> Step {
    let end = |end: &Endpoint| match end {
        Endpoint::Client(client) => COORDINATORS.get(usize::from(*client)).map_or(*end, |own| Endpoint::Replica(*own)),
        replica => *replica,
    };
    let group = |ends: &Vec<Endpoint>| ends.iter().map(end).collect::<Vec<_>>();
    let links = |links: &Links| match links {
        Links::Between(groups) => Links::Between(groups.iter().map(group).collect()),
        Links::From(from, to) => Links::From(group(from), group(to)),
    };
    let deed = match &step.deed {
        Action::Partition(cut) => Action::Partition(links(cut)),
        Action::Heal(Some(cut)) => Action::Heal(Some(links(cut))),
        other => other.clone(),
    };
    Step { deed, ..step.clone() }
}

/// The facts needed to explain an operation's result.
struct Told {
    heard: Heard,
    /// The servers that replied in time, in order.
    by: Vec<u8>,
    /// The quorum size.
    n_needed: usize,
    /// For a stale read, why the first server to reply lacked the latest value.
    cause: &'static str,
}

/// Builds the view model. `quorums` lists R and W with the time from which they apply.
fn record(trace: Trace<Leaderless>, servers: Vec<Track<Server>>, needs: &[(Tick, u8, u8)]) -> Record {
    let mut by: Vec<Vec<u8>> = vec![Vec::new(); trace.operations.len()];
    let mut hops = Vec::new();
    for (journey, payload) in trace.journeys.iter().zip(&trace.parcels) {
        let (Payload::Peer(message), Some((from, to))) = (payload, ends(journey)) else { continue };
        let Some((sign, is_write, task)) = shown(message) else { continue };
        // A reply that arrives after the operation has returned is not used.
        let operation = task.and_then(|task| trace.operations.get(task.0 as usize));
        let counts = journey.fate == Fate::Delivered
            && operation.is_some_and(|operation| operation.returned.is_none_or(|returned| journey.due <= returned));
        if let (Some(task), End::Server(server), true) = (task, from, counts) {
            by[task.0 as usize].push(server);
        }
        let lost = lost_at(journey, &trace.steps);
        hops.push(Hop {
            from,
            to,
            sent: journey.sent,
            due: journey.due,
            lost,
            sign,
            is_write,
            counts: counts && !is_write,
        });
    }
    let People { heard, felt, says, newest } = listen(&trace.operations, 2, |person| person, &|_| None);
    let explain = |heard: Heard| {
        let asked = trace.operations[heard.op].invoked;
        let (_, r, w) = needs.iter().rev().find(|(from, ..)| *from <= asked).copied().unwrap_or((Tick::ZERO, 1, 1));
        let by = std::mem::take(&mut by[heard.op]);
        let missed = by.first().filter(|_| heard.feeling == Feeling::Wronged);
        let cause = missed.map_or("", |server| cause(&trace, *server, heard.newest));
        Told { heard, n_needed: usize::from(if heard.is_read { r } else { w }), by, cause }
    };
    let explained: Vec<Told> = heard.into_iter().map(explain).collect();
    Record {
        panels: vec![Panel { hops, servers, says, newest, ..Panel::default() }],
        felt,
        bands: Vec::new(),
        why: Rc::new(move |place| why(&explained[place])),
        fingerprint: Rc::new(move || trace.fingerprint()),
    }
}

/// Returns a message's glyph, whether it belongs to a write, and the operation that it replies to.
fn shown(message: &Message) -> Option<(Sign, bool, Option<OpId>)> {
    let card = |versions: &[Version]| Sign::Card(Card { value: number(versions), look: Look::New });
    Some(match message {
        Message::Store { versions, .. } | Message::Repair { versions, .. } | Message::HandOff { versions, .. } => {
            (card(versions), true, None)
        }
        Message::Stored { task, .. } => (Sign::Yes, true, Some(*task)),
        Message::Fetch { .. } => (Sign::Ask, false, None),
        Message::Fetched { task, versions, .. } => (card(versions), false, Some(*task)),
        _ => return None,
    })
}

fn number(versions: &[Version]) -> i64 {
    versions.iter().map(|version| Value::number(Some(&version.value))).max().unwrap_or_default()
}

/// Returns a message's sender and receiver as drawn, or `None` if it is not between a coordinator and a server.
fn ends(journey: &Journey) -> Option<(End, End)> {
    let end = |endpoint| match endpoint {
        Endpoint::Replica(replica) if replica < N_MAX => Some(End::Server(replica)),
        Endpoint::Replica(replica) => Some(End::Person(replica - N_MAX)),
        Endpoint::Client(_) => None,
    };
    let (from, to) = (end(journey.from)?, end(journey.to)?);
    matches!((from, to), (End::Person(_), End::Server(_)) | (End::Server(_), End::Person(_))).then_some((from, to))
}

/// Explains why a server did not have a value.
fn cause(trace: &Trace<Leaderless>, server: u8, value: i64) -> &'static str {
    let sent = trace.journeys.iter().zip(&trace.parcels).rev().find(|(journey, payload)| {
        journey.to == Endpoint::Replica(server)
            && matches!(payload, Payload::Peer(Message::Store { versions, .. }) if number(versions) == value)
    });
    match sent.map(|(journey, _)| journey.fate) {
        None => "because it had only just joined",
        Some(Fate::Cut) => "because its cable to Ana was cut",
        Some(Fate::Down) => "because it was down",
        Some(Fate::Lost) => "because the message got lost",
        Some(_) => "because it came too late",
    }
}

fn why(Told { heard, by, n_needed, cause }: &Told) -> String {
    let (value, newest) = (heard.value(), heard.newest);
    let first = list(&by[..by.len().min(*n_needed)]);
    let replied = if *n_needed > 1 { "replied" } else { "replied first" };
    let few = if by.is_empty() { "No server".to_owned() } else { format!("Only {first}") };
    match (heard.is_read, heard.feeling) {
        (false, Feeling::Nothing) => {
            format!("{few} confirmed the {value}, but W = {n_needed}. So Ana does not know whether it is saved.")
        }
        (false, _) => format!("{first} confirmed the {value}. That is enough, because W = {n_needed}."),
        (true, Feeling::Fine) => format!("{first} {replied}. Ben got {value}, the newest value."),
        (true, Feeling::Wronged) => format!("{first} {replied}, but had missed the {newest} {cause}."),
        (true, Feeling::Nothing) => format!("{few} replied, but R = {n_needed}. So Ben has no answer."),
    }
}

/// Returns the layout: Ana on the left or at the top, Ben opposite, and the servers between them.
fn board(n: u8, is_tall: bool) -> Board {
    let n_servers = f64::from(n);
    let mut board = Board { is_tall, n_cards: 1, ..Board::default() };
    let offset = |server: u8, step: f64| (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
    let ana = End::Person(0);
    let ben = End::Person(1);
    if is_tall {
        let width = match n {
            0..=3 => 108.0,
            4 => 84.0,
            _ => 340.0 / n_servers,
        };
        let step = (width + 16.0).min(378.0 / n_servers);
        board.size = (390.0, 340.0);
        board.people = vec![
            Some(Seat {
                at: (56.0, 46.0),
                scale: 0.8,
                bubble: Bubble::new((104.0, 14.0), (150.0, 56.0), 18.0, (91.0, 44.0)),
            }),
            Some(Seat {
                at: (56.0, 296.0),
                scale: 0.8,
                bubble: Bubble::new((104.0, 272.0), (150.0, 56.0), 18.0, (91.0, 298.0)),
            }),
        ];
        board.servers = (0..n).map(|server| Frame::new((195.0 + offset(server, step), 172.0), (width, 74.0))).collect();
        for (server, frame) in (0..n).zip(board.servers.clone()) {
            let x = frame.at.0 + 10.0_f64.min(width / 4.0);
            board.link(ana, End::Server(server), [(296.0, 42.0), (320.0, 92.0), (x, 88.0), (x, frame.top())], true);
            board.link(
                ben,
                End::Server(server),
                [(296.0, 300.0), (320.0, 252.0), (x, 256.0), (x, frame.bottom())],
                true,
            );
        }
        board.ports = vec![(296.0, 42.0), (296.0, 300.0)];
        board.stems = "M254 42H296M254 300H296";
        return board;
    }
    let (height, step) = match n {
        0..=3 => (88.0, 122.0),
        4 => (70.0, 92.0),
        _ => (374.0 / n_servers - 14.0, 374.0 / n_servers),
    };
    board.size = (900.0, 392.0);
    board.people = vec![
        Some(Seat {
            at: (100.0, 232.0),
            scale: 1.15,
            bubble: Bubble::new((20.0, 92.0), (160.0, 72.0), 23.0, (100.0, 178.0)),
        }),
        Some(Seat {
            at: (800.0, 232.0),
            scale: 1.15,
            bubble: Bubble::new((720.0, 92.0), (160.0, 72.0), 23.0, (800.0, 178.0)),
        }),
    ];
    board.servers = (0..n).map(|server| Frame::new((450.0, 196.0 + offset(server, step)), (190.0, height))).collect();
    for (server, frame) in (0..n).zip(board.servers.clone()) {
        let y = frame.at.1;
        board.link(ana, End::Server(server), [(166.0, 232.0), (250.0, 232.0), (260.0, y), (355.0, y)], true);
        board.link(ben, End::Server(server), [(734.0, 232.0), (650.0, 232.0), (640.0, y), (545.0, y)], true);
    }
    board.ports = vec![(166.0, 232.0), (734.0, 232.0)];
    board
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<QuorumConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<QuorumConfig>();
    }
}
