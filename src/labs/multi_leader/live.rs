//! Live mode of the multi-leader lab: Ana writes in one data centre, Cleo writes in the other shortly afterwards, and
//! Ben reads from each in turn.
//!
//! Both writers draw their values from one counter, so the higher value is the later write.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Request, Round, Turn, Whom, play};
use faultline_model::history::{Command, Value};
use faultline_model::ids::OpId;
use faultline_model::network::NetworkSetup;
use faultline_model::protocols::multi_leader::{Conflicts, Message, MultiLeader, losses};
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{Recording, Trace};
use faultline_model::world::Setup;

use super::settings::MultiConfig;
use crate::lab_kit::live::{
    Board, Bubble, Card, End, Feeling, Frame, Goal, Heard, Living, Look, Panel, People, Record, Seat, Server, Sign,
    Target, Track, What, Words, hops, in_a_row, listen, name, with_people,
};
use crate::platform::query_values::ours;

/// One-way latency between a client and a replica.
const NEAR: Tick = Tick(5_000);
const PATIENCE: Tick = Tick(24_000);
/// Client ids.
const ANA: u8 = 0;
const BEN: u8 = 1;
const CLEO: u8 = 2;

impl Living for MultiConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Ana saved", "Cleo saved", "Ben got", "You"],
        picture: "Two cities with a leader each, and Ben between them",
        hint: "Each city saves at once, and copies to the other city afterwards.",
        end: "The later write wins, if the clocks are right. Or somebody must choose.",
        invite: (Target::Cable(2), "Press to cut"),
        is_wide: false,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["gap", "conflicts"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Lose a saved write without breaking anything.",
            hint: "Let Ana and Cleo write at the same time.",
            key: "gap",
            n_needed: 1,
            n_reached: |tried| {
                let is_sound = tried.deeds.iter().all(|deed| matches!(deed.what, What::Set(..)));
                u32::from(is_sound && tried.has_lost(tried.since))
            },
            solution: "set=180ms gap=0&do=",
        },
        Goal {
            text: "Let them collide, and lose nothing three times in a row.",
            hint: "Keep all versions. Then Ben sees two cards, and nobody’s write is gone.",
            key: "conflicts",
            n_needed: 3,
            n_reached: |tried| {
                let felt = tried.felt().filter(|felt| felt.is_read || felt.gone.is_some());
                in_a_row(felt.map(|felt| felt.gone.is_none() && felt.values[1].is_some()))
            },
            solution: "set=180ms gap=0;180ms conflicts=siblings&do=",
        },
        Goal {
            text: "Let the older write win.",
            hint: "Let the last write win again. Then open the three dots of B, and set its clock 5 s back.",
            key: "conflicts",
            n_needed: 1,
            n_reached: |tried| {
                let has_skew = tried.deeds.iter().any(|deed| match deed.what {
                    What::Step(Action::Skew(_, by)) => by != 0 && deed.at >= tried.since,
                    _ => false,
                });
                u32::from(has_skew && tried.has_lost(tried.since))
            },
            solution: "set=180ms gap=0&do=185 skew r1 -5000",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let phases: Vec<Phase<MultiLeader>> = phases.iter().map(|(from, config)| config.phase(*from)).collect();
        let key = ours("x");
        let mut servers: Vec<Track<Server>> = vec![Track::default(); 2];
        servers.iter_mut().for_each(|server| server.push(Tick::ZERO, holds(&[], true)));
        let run = play(&config.goes_on(), &phases, until, &mut |moment| {
            if let Some(server) = servers.get_mut(usize::from(moment.replica)) {
                let mut values: Vec<i64> =
                    moment.state.held(key).iter().map(|version| Value::number(Some(&version.value))).collect();
                values.sort_unstable();
                server.push(moment.at, holds(&values, moment.is_up));
            }
        });
        record(run.trace, servers)
    }

    fn board(&self, _: &Record, _: usize, _: Tick, is_tall: bool) -> Board {
        board(is_tall)
    }

    fn sum(&self) -> String {
        let knows = match self.gap < Tick(10_000) {
            true => "A copy takes 10 ms. So Cleo writes before she knows of Ana’s write.",
            false => "A copy takes 10 ms. So Cleo knows of Ana’s write before she writes.",
        };
        let then = match self.conflicts {
            Conflicts::LastWriteWins => "If two writes collide, the later one wins.",
            _ => "Both are kept if they collide.",
        };
        format!("{knows} {then}")
    }

    fn changed(key: &str, value: &str) -> (String, String) {
        match (key, value) {
            ("gap", "0ms") => ("Ana and Cleo write at the same time now.".to_owned(), "0 ms after".to_owned()),
            ("gap", gap) => {
                let gap = gap.replace("ms", " ms");
                (format!("Cleo writes {gap} after Ana now."), format!("{gap} after"))
            }
            (_, "lww") => ("The later write wins again.".to_owned(), "Later wins".to_owned()),
            _ => ("From now on both writes are kept if they collide.".to_owned(), "Keep both".to_owned()),
        }
    }

    fn rare(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let skew = steps.iter().rev().find_map(|step| match step.deed {
            Action::Skew(skewed, by) if skewed == server => Some(by),
            _ => None,
        });
        match skew.unwrap_or_default() {
            0 => vec![
                ("Clock 5 s ahead", Action::Skew(server, 5_000_000)),
                ("Clock 5 s behind", Action::Skew(server, -5_000_000)),
            ],
            _ => vec![("Set the clock right", Action::Skew(server, 0))],
        }
    }
}

fn holds(values: &[i64], is_up: bool) -> Server {
    let cards = values.iter().map(|value| Some(Card { value: *value, look: Look::Firm })).collect();
    Server { is_down: !is_up, notes: vec!["leader".to_owned()], cards, ..Server::default() }
}

impl MultiConfig {
    fn phase(&self, from: Tick) -> Phase<MultiLeader> {
        let protocol = MultiLeader { conflicts: self.conflicts, retry: Tick(30_000), ..MultiLeader::new(2) };
        let key = ours("x");
        let turn = |client, whom, request, pause| Turn { client, whom, key, request, after: None, pause };
        let turns = vec![
            turn(ANA, Whom::Replica(0), Request::Count, Tick::ZERO),
            turn(CLEO, Whom::Replica(1), Request::Count, self.gap + Tick(100)),
            turn(BEN, Whom::InTurn(2), Request::Read, Tick(25_000)),
        ];
        Phase { from, protocol, round: Round { turns, pause: Tick(3_000), period: Tick(39_000), ..Round::default() } }
    }

    fn goes_on(&self) -> Setup {
        let setup = with_people(self.setup(), 3, NEAR, PATIENCE);
        Setup { n_replicas: 2, network: NetworkSetup { sites: None, ..setup.network }, ..setup }
    }
}

/// Cause of a lost write.
#[derive(Clone, Copy)]
struct Lost {
    /// Value of the write that won.
    by: i64,
    /// Whether the data centres were partitioned when the write was made.
    was_apart: bool,
}

/// Builds the view model of a live run.
fn record(trace: Trace<MultiLeader>, servers: Vec<Track<Server>>) -> Record {
    let hops = hops(&trace, |message| match message {
        Message::Update { entry, .. } => {
            let value = Value::number(Some(&entry.version.value));
            Some((Sign::Card(Card { value, look: Look::New }), true))
        }
        _ => None,
    });
    let losses = losses(&trace);
    let loss = |op: OpId| losses.iter().find(|loss| loss.lost == op);
    let gone = |op: usize| loss(trace.operations[op].id).map(|loss| loss.at);
    let row = |person| [0, 2, 1][usize::from(person)];
    let People { heard, felt, says, .. } = listen(&trace.operations, 3, row, &gone);
    let written = |op: OpId| match &trace.operations[op.0 as usize].action {
        Command::Write(value) => Value::number(Some(value)),
        _ => 0,
    };
    let cause = |heard: &Heard| {
        let loss = loss(trace.operations[heard.op].id)?;
        let was_apart = trace.operations[heard.op].received.is_some_and(|made| loss.at > made + Tick(20_000));
        Some(Lost { by: written(loss.kept), was_apart })
    };
    let answers: Vec<(Heard, u8, Option<Lost>)> =
        heard.iter().map(|heard| (*heard, trace.operations[heard.op].replica, cause(heard))).collect();
    Record {
        panels: vec![Panel { hops, servers, says, ..Panel::default() }],
        felt,
        bands: Vec::new(),
        why: Rc::new(move |place| why(&answers[place])),
        fingerprint: Rc::new(move || trace.fingerprint()),
    }
}

fn why((heard, server, lost): &(Heard, u8, Option<Lost>)) -> String {
    let (value, here) = (heard.value(), name(End::Server(*server)));
    let there = name(End::Server(1 - server));
    let (me, you) = if heard.person == ANA { ("Ana", "Cleo") } else { ("Cleo", "Ana") };
    if let Some(Lost { by, was_apart }) = lost {
        return match (*by < value, was_apart) {
            (true, _) => format!("{you}’s {by} is older than {me}’s {value}. But a clock is wrong, so the {by} wins."),
            (_, true) => format!(
                "While the cities could not hear each other, both went on. Now the later write wins, and {me}’s {value} is gone."
            ),
            _ => format!(
                "{me} and {you} wrote at nearly the same time. The later write won, and {me}’s {value} is gone."
            ),
        };
    }
    match (heard.is_read, heard.feeling) {
        (false, Feeling::Nothing) => {
            format!("{here} does not answer, so {me}’s {value} is not confirmed. The other city goes on.")
        }
        (false, _) => format!("{here} told {me} “saved” at once. The copy to {there} came later."),
        (true, Feeling::Nothing) => format!("Ben asked {here}, which does not answer."),
        (true, Feeling::Wronged) => format!("{here} does not have the {}, so Ben got {value}.", heard.newest),
        (true, Feeling::Fine) => match heard.values {
            [Some(one), Some(other)] => {
                format!("{here} kept both, and Ben sees {one} and {other}. The next write replaces them.")
            }
            _ => format!("{here} gave Ben the newest value, {value}."),
        },
    }
}

/// Lays out one data centre on each side, with Ben below and between them.
fn board(is_tall: bool) -> Board {
    let mut board = Board { is_tall, n_cards: 1, ..Board::default() };
    let (ana, ben, cleo) = (End::Person(ANA), End::Person(BEN), End::Person(CLEO));
    let (a, b) = (End::Server(0), End::Server(1));
    if is_tall {
        board.size = (390.0, 340.0);
        board.people = vec![
            Some(Seat {
                at: (34.0, 48.0),
                scale: 0.68,
                bubble: Bubble::new((72.0, 20.0), (112.0, 48.0), 15.0, (62.0, 46.0)),
            }),
            Some(Seat {
                at: (108.0, 300.0),
                scale: 0.72,
                bubble: Bubble::new((154.0, 278.0), (150.0, 50.0), 16.5, (142.0, 304.0)),
            }),
            Some(Seat {
                at: (232.0, 48.0),
                scale: 0.68,
                bubble: Bubble::new((270.0, 20.0), (112.0, 48.0), 15.0, (260.0, 46.0)),
            }),
        ];
        board.servers = vec![Frame::new((88.0, 156.0), (148.0, 76.0)), Frame::new((302.0, 156.0), (148.0, 76.0))];
        board.towns = vec![
            (Frame::new((96.0, 117.0), (182.0, 218.0)), "Oslo", false),
            (Frame::new((294.0, 117.0), (182.0, 218.0)), "Rome", true),
        ];
        board.link(ana, a, [(34.0, 80.0), (34.0, 92.0), (50.0, 100.0), (50.0, 118.0)], false);
        board.link(cleo, b, [(232.0, 80.0), (232.0, 92.0), (264.0, 100.0), (264.0, 118.0)], false);
        board.link(a, b, [(162.0, 160.0), (180.0, 160.0), (210.0, 160.0), (228.0, 160.0)], true);
        board.link(ben, a, [(98.0, 270.0), (98.0, 250.0), (98.0, 220.0), (98.0, 194.0)], false);
        board.link(ben, b, [(122.0, 270.0), (130.0, 240.0), (290.0, 256.0), (290.0, 194.0)], false);
        return board;
    }
    board.size = (900.0, 358.0);
    board.people = vec![
        Some(Seat {
            at: (86.0, 150.0),
            scale: 1.05,
            bubble: Bubble::new((18.0, 20.0), (150.0, 66.0), 21.0, (86.0, 100.0)),
        }),
        Some(Seat {
            at: (450.0, 302.0),
            scale: 1.05,
            bubble: Bubble::new((524.0, 272.0), (164.0, 66.0), 21.0, (502.0, 306.0)),
        }),
        Some(Seat {
            at: (814.0, 150.0),
            scale: 1.05,
            bubble: Bubble::new((732.0, 20.0), (150.0, 66.0), 21.0, (814.0, 92.0)),
        }),
    ];
    board.servers = vec![Frame::new((286.0, 132.0), (196.0, 108.0)), Frame::new((614.0, 132.0), (196.0, 108.0))];
    board.ports = vec![(146.0, 150.0), (754.0, 150.0), (424.0, 258.0), (476.0, 258.0)];
    board.towns = vec![
        (Frame::new((201.0, 124.0), (390.0, 232.0)), "Oslo", false),
        (Frame::new((699.0, 124.0), (390.0, 232.0)), "Rome", true),
    ];
    board.link(ana, a, [(146.0, 150.0), (160.0, 150.0), (174.0, 150.0), (188.0, 150.0)], false);
    board.link(cleo, b, [(754.0, 150.0), (740.0, 150.0), (726.0, 150.0), (712.0, 150.0)], false);
    board.link(a, b, [(384.0, 132.0), (420.0, 132.0), (480.0, 132.0), (516.0, 132.0)], true);
    board.link(ben, a, [(424.0, 258.0), (420.0, 214.0), (300.0, 262.0), (300.0, 186.0)], false);
    board.link(ben, b, [(476.0, 258.0), (480.0, 214.0), (600.0, 262.0), (600.0, 186.0)], false);
    board
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<MultiConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<MultiConfig>();
    }
}
