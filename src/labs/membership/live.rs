//! Live mode of the failure-detector lab: nodes exchange heartbeats ten times a second and declare a peer dead after a
//! timeout. Simulated time runs ten times as fast as in the other labs.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Round, play};
use faultline_model::protocols::membership::{Beliefs, Message, State};
use faultline_model::scenario::{AT_MAX, Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::settings::MembershipConfig;
use crate::lab_kit::live::{
    Band, Board, End, Feeling, Felt, Frame, Goal, Living, Panel, Record, Server, Sign, Target, Track, What, Words,
    hops, name,
};

impl Living for MembershipConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Down", "Noticed", "Wrongly", "You"],
        picture: "Servers that send each other signs of life",
        hint: "Each server tells the others that it lives. Press one to crash it, and see who notices.",
        end: "Soon and sure is not to be had: a silence may be a crash, or only a slow message.",
        invite: (Target::Server(2), "Press to crash"),
        is_wide: true,
        has_news: true,
        haste: 10,
    };
    const RULES: &'static [&'static str] = &["silence"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Crash a server. How long until all others know?",
            hint: "Press a server, and wait for the mark in the row “Noticed”.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.feeling == Feeling::Fine)),
            solution: "do=1100 crash r2",
        },
        Goal {
            text: "Have a server taken for dead that lives.",
            hint: "Choose a short time-out. Or slow a server down: three dots lead to that.",
            key: "silence",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.feeling == Feeling::Wronged)),
            solution: "do=1100 slow r1 500",
        },
        Goal {
            text: "Choose a time-out that notices a crash, and wrongs nobody for five seconds.",
            hint: "A long time-out errs less, and notices later. Start all servers, then crash one.",
            key: "silence",
            n_needed: 1,
            n_reached: |tried| {
                let chosen =
                    tried.deeds.iter().rev().find(|deed| matches!(deed.what, What::Set(..)) && deed.at <= tried.now);
                let is_calm = |since: Tick| {
                    let is_wrong = |felt: &&Felt| felt.feeling == Feeling::Wronged && felt.heard > since;
                    tried.now > since + Tick(500_000)
                        && !tried.record.felt.iter().filter(|felt| felt.heard <= tried.now).any(|felt| is_wrong(&felt))
                        && tried.felt().any(|felt| felt.feeling == Feeling::Fine && felt.heard > since)
                };
                u32::from(chosen.is_some_and(|deed| is_calm(deed.at)))
            },
            solution: "set=1.1s silence=500ms&do=1200 crash r2",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let phases: Vec<Phase<_>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.protocol(), round: Round::default() })
            .collect();
        let setup = Setup { settle: AT_MAX, n_events_max: EVENTS_MAX, ..config.setup() };
        let run = play(&setup, &phases, until, &mut |_| {});
        let trace = run.trace;
        let beliefs = Beliefs::of(&trace);
        let hops = hops(&trace, |message| match message {
            Message::Beat | Message::Ack { .. } => Some((Sign::Yes, false)),
            Message::Ping { .. } => Some((Sign::Ask, false)),
            _ => None,
        });
        let servers = servers(&beliefs, &config.script.steps, config.servers);
        let panel = Panel { hops, servers, ..Panel::default() };
        let fingerprint = Rc::new(move || trace.fingerprint());
        let record = Record::of(vec![panel], felt(&beliefs, config.servers), fingerprint);
        Record { bands: downs(&config.script.steps), ..record }
    }

    fn board(&self, _: &Record, _: usize, _: Tick, is_tall: bool) -> Board {
        board(self.servers, is_tall)
    }

    fn sum(&self) -> String {
        format!(
            "Each server sends a sign of life every {} ms. The time-out is {} ms.",
            self.interval.0 / 1_000,
            self.silence.0 / 1_000
        )
    }

    fn changed(_: &str, value: &str) -> (String, String) {
        let sentence = format!("A server that is silent for {value} is now taken for dead.");
        (sentence, value.to_owned())
    }

    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[
            ("110ms", "0.11 s"),
            ("150ms", "0.15 s"),
            ("200ms", "0.2 s"),
            ("300ms", "0.3 s"),
            ("500ms", "0.5 s"),
            ("1s", "1 s"),
        ]
    }

    fn rare(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let is_slow = steps.iter().rev().find_map(|step| match step.deed {
            Action::Slow(slow, by) if slow == server => Some(by > Tick::ZERO),
            _ => None,
        });
        match is_slow {
            Some(true) => vec![("Make it quick again", Action::Slow(server, Tick::ZERO))],
            _ => vec![("Messages to it take 0.5 s longer", Action::Slow(server, Tick(500_000)))],
        }
    }

    fn summary(felt: &[Felt], _: Tick) -> Vec<(String, bool)> {
        let noticed: Vec<i64> =
            felt.iter().filter(|felt| felt.feeling == Feeling::Fine).filter_map(|felt| felt.values[0]).collect();
        let n_wrong = felt.iter().filter(|felt| felt.feeling == Feeling::Wronged).count();
        let crashes = match noticed.as_slice() {
            [] => "No crash was noticed so far".to_owned(),
            all => format!("All others knew of a crash after {} ms", all.iter().sum::<i64>() / all.len() as i64),
        };
        let wrong = match n_wrong {
            0 => "nobody was taken for dead wrongly".to_owned(),
            1 => "one server was taken for dead that lived".to_owned(),
            n => format!("{n} times a server was taken for dead that lived"),
        };
        vec![(crashes + ", and ", false), (wrong, n_wrong > 0), (".".to_owned(), false)]
    }
}

/// Returns a history-chart band for each interval in which a node was down.
fn downs(steps: &[Step]) -> Vec<Band> {
    let mut bands: Vec<(u8, Band)> = Vec::new();
    for step in steps {
        match step.deed {
            Action::Crash(server) if !bands.iter().any(|(of, band)| *of == server && band.to.is_none()) => {
                let text = name(End::Server(server)).to_owned();
                bands.push((server, Band { row: 0, from: step.at, to: None, text, is_fault: true }));
            }
            Action::Restart(server) => {
                for (_, band) in bands.iter_mut().filter(|(of, band)| *of == server && band.to.is_none()) {
                    band.to = Some(step.at);
                }
            }
            _ => {}
        }
    }
    bands.into_iter().map(|(_, band)| band).collect()
}

/// Returns a time series for each node: whether it is down, and which peers it considers dead.
fn servers(beliefs: &Beliefs, steps: &[Step], n: u8) -> Vec<Track<Server>> {
    let mut times: Vec<Tick> =
        beliefs.changes.iter().map(|change| change.at).chain(steps.iter().map(|step| step.at)).collect();
    times.push(Tick::ZERO);
    times.sort_unstable();
    times.dedup();
    let mut servers = vec![Track::default(); usize::from(n)];
    for at in times {
        let square = beliefs.at(at);
        for (place, server) in servers.iter_mut().enumerate() {
            let is_down = steps.iter().rev().filter(|step| step.at <= at).find_map(|step| match step.deed {
                Action::Crash(own) if usize::from(own) == place => Some(true),
                Action::Restart(own) if usize::from(own) == place => Some(false),
                _ => None,
            });
            let dead = (0..n).filter(|about| square[place * usize::from(n) + usize::from(*about)] == State::Dead);
            let notes = dead.map(|about| format!("{} is dead", name(End::Server(about)))).collect();
            server.push(at, Server { is_down: is_down.unwrap_or(false), notes, ..Server::default() });
        }
    }
    servers
}

/// Returns a history-chart mark for each crash that all nodes have detected, and for each false positive.
fn felt(beliefs: &Beliefs, n: u8) -> Vec<(Felt, String)> {
    let mark = |row, asked, heard, feeling, value, sentence: String| {
        let said_short = sentence.trim_end_matches('.').to_owned();
        let felt = Felt {
            row,
            is_read: false,
            asked,
            heard,
            feeling,
            values: [value, None],
            wait: None,
            gone: None,
            has_refusal: false,
            caption: said_short,
        };
        (felt, sentence)
    };
    let mut all = Vec::new();
    for death in &beliefs.deaths {
        if let Some(known) = death.known {
            let after = (known - death.at).0 / 1_000;
            let first = death.declared.map_or(after, |declared| (declared - death.at).0 / 1_000);
            let who = name(End::Server(death.replica));
            let sentence =
                format!("{who} crashed. The first server knew after {first} ms, and all of them after {after} ms.");
            all.push(mark(1, death.at, known, Feeling::Fine, Some(after as i64), sentence));
        }
    }
    // Mark only the first accusation of a live node, until all nodes consider it alive again.
    let is_up = |server: u8, at: Tick| {
        !beliefs.deaths.iter().any(|death| death.replica == server && death.at <= at && !death.is_over)
    };
    let mut accused = vec![0_u32; usize::from(n)];
    for change in &beliefs.changes {
        let bit = 1 << change.replica;
        let accusers = &mut accused[usize::from(change.about)];
        match change.state {
            State::Dead => {
                if *accusers == 0 && is_up(change.about, change.at) {
                    let (by, about) = (name(End::Server(change.replica)), name(End::Server(change.about)));
                    let sentence =
                        format!("{by} takes {about} for dead, but {about} lives. Its sign of life came too late.");
                    all.push(mark(2, change.at, change.at, Feeling::Wronged, None, sentence));
                }
                *accusers |= bit;
            }
            _ => *accusers &= !bit,
        }
    }
    all
}

/// Lays out the nodes in a ring, with a network link between every pair.
fn board(n: u8, is_tall: bool) -> Board {
    let mut board = Board { is_tall, n_cards: 1, ..Board::default() };
    let (size, frame) = if is_tall { ((390.0, 330.0), (104.0, 66.0)) } else { ((900.0, 360.0), (170.0, 76.0)) };
    board.size = size;
    let (middle_x, middle_y) = (size.0 / 2.0, size.1 / 2.0);
    let (wide, high) = (middle_x - frame.0 / 2.0 - 12.0, middle_y - frame.1 / 2.0 - 12.0);
    for server in 0..n {
        let turn = std::f64::consts::TAU * (f64::from(server) / f64::from(n) - 0.25);
        board.servers.push(Frame::new((middle_x + wide * turn.cos(), middle_y + high * turn.sin()), frame));
    }
    for one in 0..n {
        for other in one + 1..n {
            let (from, to) = (board.servers[usize::from(one)].at, board.servers[usize::from(other)].at);
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            // Clip the link to the borders of the two boxes.
            let edge = (frame.0 / 2.0 / dx.abs().max(1.0)).min(frame.1 / 2.0 / dy.abs().max(1.0));
            let point = |k: f64| (from.0 + dx * k, from.1 + dy * k);
            let third = (1.0 - 2.0 * edge) / 3.0;
            let curve = [point(edge), point(edge + third), point(1.0 - edge - third), point(1.0 - edge)];
            board.link(End::Server(one), End::Server(other), curve, true);
        }
    }
    board
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<MembershipConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<MembershipConfig>();
    }
}
