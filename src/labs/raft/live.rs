//! Live mode of the Raft lab: Ana writes 1, 2, 3, … to the leader, Ben reads after each write, and the user can disable
//! safety rules.

use std::collections::BTreeMap;

use faultline_model::closed_loop::{Phase, play};
use faultline_model::history::Value;
use faultline_model::leadership::reigns;
use faultline_model::protocols::raft::{Message, Raft, Reply, Role, Rule, Rules};
use faultline_model::tick::Tick;
use faultline_model::trace::Trace;

use super::settings::RaftConfig;
use crate::lab_kit::live::{
    Asked, Band, Board, Bubble, Card, End, Feeling, Felt, Frame, Goal, Living, Log, Logs, Look, Record, Seat, Sign,
    Target, Tried, Words, ask_leader, name, with_people,
};

/// Number of log entries shown on a wide screen and on a phone.
const N_CARDS: (usize, usize) = (6, 5);
/// The client timeout. `PERIOD` is the interval between rounds.
const PATIENCE: Tick = Tick(40_000);
const PERIOD: Tick = Tick(36_000);
/// The safety rules offered in live mode: URL key, rule, and label in the timeline.
const RULES: [(&str, Rule, &str); 4] = [
    ("majority", Rule::Majority, "majority"),
    ("newest", Rule::NewestLog, "newest log"),
    ("log", Rule::KeepLog, "log"),
    ("vote", Rule::KeepVote, "vote"),
];

impl Living for RaftConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Ana saved", "Ben got", "Leads", "Missing", "You"],
        picture: "Ana, Ben and three servers with their logs",
        hint: "The servers choose their leader. Press it to crash it.",
        end: "Each rule is there for a fault that you have seen.",
        invite: (Target::Server(0), "Press to crash"),
        is_wide: false,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["majority", "newest", "log", "vote"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Crash the leader. Is anything lost?",
            hint: "Press the server that leads. Then watch who takes over.",
            key: "",
            n_needed: 1,
            n_reached: |tried| {
                let goes_on = |(at, server): (Tick, u8)| {
                    let led = tried.record.panels[0].leader.at(Tick(at.0 - 1)) == Some(&server);
                    let is_served =
                        tried.felt().any(|felt| felt.is_read && felt.feeling == Feeling::Fine && felt.asked > at);
                    led && is_served && !tried.has_lost(at)
                };
                u32::from(tried.crashes().any(goes_on))
            },
            solution: "do=205 crash r0",
        },
        Goal {
            text: "Take one rule away, and lose a write that was saved.",
            hint: "Switch off “A crash doesn’t erase the log”. Then crash two servers, start them again, and crash the third.",
            key: "log",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.has_lost(tried.since)),
            solution: "set=160ms log=off&do=250 crash r1;250 crash r2;254 crash r0;260 restart r1;260 restart r2",
        },
        Goal {
            text: "Put all rules back. Crash two servers, and start them again. What is lost?",
            hint: "While two are down, nothing can be saved. Start one, and go on.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(recovers(tried)),
            solution: "do=200 crash r1;200 crash r2;300 restart r1;300 restart r2",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let rules: Vec<(Tick, Rules)> = phases.iter().map(|(from, config)| (*from, config.rules)).collect();
        let phases: Vec<Phase<Raft>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.protocol(), round: ask_leader(PERIOD) })
            .collect();
        let mut logs = Logs::new(config.servers);
        let mut firm: BTreeMap<i64, Tick> = BTreeMap::new();
        let setup = with_people(config.setup(), 2, Tick(6_000), PATIENCE);
        let run = play(&setup, &phases, until, &mut |moment| {
            let replica = moment.state;
            let committed = &replica.entries()[..(replica.n_committed() as usize).min(replica.entries().len())];
            // Scan from the newest entry back to the first that was already known to be committed.
            for value in committed.iter().rev().filter_map(|entry| entry.value.as_ref()) {
                let value = Value::number(Some(value));
                if firm.contains_key(&value) {
                    break;
                }
                firm.insert(value, moment.at);
            }
            let leads = moment.is_up && matches!(replica.role(), Role::Leader { .. });
            let term = replica.term();
            let values = replica.entries().iter().rev().filter_map(|entry| entry.value.as_ref());
            let entries = Log::newest(values.map(|value| Value::number(Some(value))));
            let notes = leads.then(|| "leads".to_owned()).into_iter().chain([format!("term {term}")]).collect();
            let log = Log { is_down: !moment.is_up, leads, notes, entries };
            let held = replica.entries().iter().map(|entry| entry.op);
            logs.see(moment.at, moment.replica, log, leads.then_some(term), held);
        });
        let bands = bands(&run.trace, &rules);
        Record { bands, ..logs.record(run.trace, N_CARDS.0, shown, |_| firm, why) }
    }

    fn board(&self, record: &Record, _: usize, at: Tick, is_tall: bool) -> Board {
        board(self.servers, record.panels[0].leader.at(at).copied().unwrap_or_default(), is_tall)
    }

    fn sum(&self) -> String {
        match RULES.iter().filter(|(_, rule, _)| !self.rules.has(*rule)).count() {
            0 => "With all rules a saved write is never lost.".to_owned(),
            1 => "One rule is missing. A saved write can be lost.".to_owned(),
            n => format!("{n} rules are missing. A saved write can be lost."),
        }
    }

    fn changed(key: &str, value: &str) -> (String, String) {
        let is_on = value == "on";
        let sentence = match (key, is_on) {
            ("majority", false) => "One server is enough now, for a vote and for a write.",
            ("majority", true) => "It takes a majority again.",
            ("newest", false) => "Any server may lead now, even with an old log.",
            ("newest", true) => "Only the newest log may lead again.",
            ("log", false) => "A crash erases the log now.",
            ("log", true) => "A crash no longer erases the log.",
            (_, false) => "After a crash a server forgets its vote now.",
            (_, true) => "A crash no longer erases the vote.",
        };
        let name = RULES.iter().find(|(own, ..)| *own == key).map_or(key, |(_, _, name)| name);
        (sentence.to_owned(), format!("{}{name}", if is_on { "+ " } else { "− " }))
    }
}

/// Returns whether writes resumed without loss, with all rules enabled, after two servers had been down.
fn recovers(tried: &Tried) -> bool {
    let is_whole = |at| RULES.iter().all(|(key, ..)| tried.value_at(at, key) != Some("off"));
    let stood = tried
        .felt()
        .find(|felt| felt.feeling == Feeling::Nothing && is_whole(felt.asked) && tried.n_down(felt.heard) > 1);
    stood.is_some_and(|stood: &Felt| {
        let mut writes = tried.felt().filter(|felt| !felt.is_read && felt.asked > stood.heard && is_whole(felt.heard));
        writes.any(|felt| felt.feeling == Feeling::Fine) && !tried.has_lost(stood.asked)
    })
}

/// Returns the timeline bands that show the leader and the disabled rules.
fn bands(trace: &Trace<Raft>, rules: &[(Tick, Rules)]) -> Vec<Band> {
    let reign = |reign: &faultline_model::leadership::Reign| Band {
        row: 2,
        from: reign.from,
        to: reign.to,
        text: format!("{} term {}", name(End::Server(reign.replica)), reign.term),
        is_fault: false,
    };
    let mut bands: Vec<Band> = reigns(trace).iter().map(reign).collect();
    // Where two leaders overlap, show the newer one.
    for place in 1..bands.len() {
        let from = bands[place].from;
        if bands[place - 1].to.is_none_or(|to| to > from) {
            bands[place - 1].to = Some(from);
        }
    }
    for (place, (from, now)) in rules.iter().enumerate() {
        let missing: Vec<&str> =
            RULES.iter().filter(|(_, rule, _)| !now.has(*rule)).map(|(_, _, name)| *name).collect();
        if !missing.is_empty() {
            let to = rules.get(place + 1).map(|(to, _)| *to);
            bands.push(Band { row: 3, from: *from, to, text: missing.join(", "), is_fault: true });
        }
    }
    bands
}

/// Returns the glyph for a message between servers, and whether the message is part of a write.
fn shown(message: &Message) -> Option<(Sign, bool)> {
    match message {
        Message::Append { entries, .. } => {
            let value = entries.iter().rev().find_map(|entry| entry.value.as_ref());
            Some(match value {
                Some(value) => (Sign::Card(Card { value: Value::number(Some(value)), look: Look::New }), true),
                None if entries.is_empty() => return None,
                None => (Sign::Ask, false),
            })
        }
        Message::Appended { reply: Reply::Stored, .. } => Some((Sign::Yes, true)),
        Message::Ask { .. } => Some((Sign::Ask, false)),
        Message::Vote { is_yes, .. } => Some((if *is_yes { Sign::Yes } else { Sign::No }, false)),
        _ => None,
    }
}

fn why((heard, at, gone): Asked, logs: &Logs) -> String {
    let value = heard.value();
    let leader = |at| name(End::Server(logs.leader_at(at)));
    if let Some(gone) = gone {
        return format!(
            "{} leads now, and does not have the {value}. So it is gone, though Ana was told that it is saved.",
            leader(gone)
        );
    }
    match (heard.is_read, heard.feeling) {
        (true, Feeling::Fine) => format!("{} leads, and gave Ben the newest value, {value}.", leader(at)),
        (true, Feeling::Wronged) => format!("{} leads without the {}, so Ben got {value}.", leader(at), heard.newest),
        (true, Feeling::Nothing) => "Ben got no answer: no leader could reach a majority in time.".to_owned(),
        (false, Feeling::Nothing) => {
            format!("Ana’s {value} is not confirmed: no leader could reach a majority in time. Nothing older is lost.")
        }
        (false, _) => format!("Two of three servers have the {value}, so {} told Ana that it is saved.", leader(at)),
    }
}

/// Lays out the cluster: clients on the left, a row per server's log, and replication links on the right.
fn board(n: u8, leader: u8, is_tall: bool) -> Board {
    let mut board = Board { is_tall, n_cards: if is_tall { N_CARDS.1 } else { N_CARDS.0 }, ..Board::default() };
    let (ana, ben, led) = (End::Person(0), End::Person(1), End::Server(leader));
    let n_servers = f64::from(n);
    if is_tall {
        let (step, height) = if n <= 3 { (70.0, 56.0) } else { (212.0 / n_servers, 212.0 / n_servers - 8.0) };
        board.size = (390.0, 344.0);
        board.people = vec![
            Some(Seat {
                at: (36.0, 36.0),
                scale: 0.72,
                bubble: Bubble::new((82.0, 10.0), (158.0, 50.0), 17.0, (70.0, 35.0)),
            }),
            Some(Seat {
                at: (36.0, 308.0),
                scale: 0.72,
                bubble: Bubble::new((82.0, 284.0), (158.0, 50.0), 17.0, (70.0, 309.0)),
            }),
        ];
        let y = |server: u8| 172.0 + (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
        board.servers = (0..n).map(|server| Frame::new((203.0, y(server)), (266.0, height))).collect();
        board.ports = vec![(364.0, 35.0), (364.0, 309.0)];
        board.stems = "M240 35H364M240 309H364";
        let to = y(leader);
        board.link(ana, led, [(364.0, 35.0), (372.0, 60.0), (374.0, to - 9.0), (336.0, to - 9.0)], false);
        board.link(ben, led, [(364.0, 309.0), (372.0, 284.0), (374.0, to + 9.0), (336.0, to + 9.0)], false);
        for (one, other) in pairs(n) {
            let out = 70.0 - 36.0 * f64::from(other - one);
            let shift = 8.0 - 16.0 * f64::from(u8::from(other - one > 1));
            let (a, b) = (y(one) + shift, y(other) - shift);
            board.link(End::Server(one), End::Server(other), [(70.0, a), (out, a), (out, b), (70.0, b)], true);
        }
        return board;
    }
    let (step, height) = if n <= 3 { (121.0, 86.0) } else { (350.0 / n_servers, 350.0 / n_servers - 10.0) };
    board.size = (900.0, 358.0);
    board.people = vec![
        Some(Seat {
            at: (92.0, 126.0),
            scale: 0.98,
            bubble: Bubble::new((14.0, 12.0), (156.0, 62.0), 21.0, (92.0, 83.0)),
        }),
        Some(Seat {
            at: (92.0, 304.0),
            scale: 0.98,
            bubble: Bubble::new((14.0, 190.0), (156.0, 62.0), 21.0, (92.0, 261.0)),
        }),
    ];
    let y = |server: u8| 179.0 + (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
    board.servers = (0..n).map(|server| Frame::new((474.0, y(server)), (440.0, height))).collect();
    board.ports = vec![(152.0, 130.0), (152.0, 308.0)];
    let to = y(leader);
    board.link(ana, led, [(152.0, 130.0), (206.0, 130.0), (200.0, to - 12.0), (254.0, to - 12.0)], false);
    board.link(ben, led, [(152.0, 308.0), (206.0, 308.0), (200.0, to + 14.0), (254.0, to + 14.0)], false);
    for (one, other) in pairs(n) {
        let out = 694.0 + 96.0 + 132.0 * f64::from(other - one - 1).min(1.3);
        let shift = if other - one > 1 { -14.0 } else { 11.0 };
        let (a, b) = (y(one) + shift, y(other) - shift);
        board.link(End::Server(one), End::Server(other), [(694.0, a), (out, a), (out, b), (694.0, b)], true);
    }
    board
}

/// Returns all unordered pairs of `n` servers.
fn pairs(n: u8) -> impl Iterator<Item = (u8, u8)> {
    (0..n).flat_map(move |one| (one + 1..n).map(move |other| (one, other)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<RaftConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<RaftConfig>();
    }
}
