//! Live mode of the single-leader lab: Ana writes 1, 2, 3 and so on to the current leader, and Ben reads after each
//! write.
//!
//! With asynchronous replication the leader ships its log in batches, so a crash loses the entries that it has not sent
//! yet.

use faultline_model::closed_loop::{Phase, play};
use faultline_model::history::Value;
use faultline_model::protocols::single_leader::{Batched, Message};
use faultline_model::tick::Tick;

use super::settings::LeaderConfig;
use crate::lab_kit::live::{
    Asked, Board, Bubble, Card, End, Feeling, Felt, Frame, Goal, Living, Log, Logs, Look, Record, Seat, Sign, Target,
    Words, ask_leader, name, with_people,
};

/// Number of log entries shown in the wide and in the tall layout.
const N_CARDS: (usize, usize) = (4, 3);
/// Batching interval of asynchronous replication.
const BATCH: Tick = Tick(24_000);
const PATIENCE: Tick = Tick(30_000);
/// Time between rounds of one write and one read.
const PERIOD: Tick = Tick(30_000);

impl Living for LeaderConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Ana saved", "Ben got", "You"],
        picture: "Ana, Ben, the leader and its followers",
        hint: "A leads, and copies to the others. Press a server to crash it.",
        end: "You have lost a write, saved it, and paid for it.",
        invite: (Target::Server(0), "Press to crash"),
        is_wide: false,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["acks"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Lose a write that Ana believes is saved.",
            hint: "Crash the leader just after Ana hears “Saved”.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.has_lost(tried.since)),
            solution: "do=205 crash r0",
        },
        Goal {
            text: "Change the rule, crash the leader again, and lose nothing.",
            hint: "Let one follower confirm. Then crash the leader, and watch Ana go on.",
            key: "acks",
            n_needed: 1,
            n_reached: |tried| {
                let is_kept = |(at, server): (Tick, u8)| {
                    let panel = &tried.record.panels[0];
                    let led = panel.leader.at(Tick(at.0 - 1)) == Some(&server);
                    let goes_on =
                        tried.felt().any(|felt| !felt.is_read && felt.feeling == Feeling::Fine && felt.asked > at);
                    led && goes_on && !tried.has_lost(at) && tried.value_at(at, "acks").is_some_and(|acks| acks != "0")
                };
                u32::from(tried.crashes().any(is_kept))
            },
            solution: "set=180ms acks=1&do=240 crash r0",
        },
        Goal {
            text: "Every cure has its price. Crash one follower, and leave Ana without a confirmation.",
            hint: "Let both followers confirm. Then crash one of them.",
            key: "acks",
            n_needed: 1,
            n_reached: |tried| {
                let is_refused = |felt: &&Felt| !felt.is_read && felt.feeling == Feeling::Nothing;
                let has_leader = |at: Tick| {
                    let panel = &tried.record.panels[0];
                    let leader = panel.leader.at(at).and_then(|leader| panel.servers.get(usize::from(*leader)));
                    leader.and_then(|server| server.at(at)).is_some_and(|server| !server.is_down)
                };
                u32::from(tried.felt().filter(is_refused).any(|felt| has_leader(felt.asked) && has_leader(felt.heard)))
            },
            solution: "set=180ms acks=2&do=190 crash r2",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let phases: Vec<Phase<Batched>> = phases.iter().map(|(from, config)| config.phase(*from)).collect();
        let mut logs = Logs::led(config.followers + 1);
        let setup = with_people(config.setup(), 2, Tick(6_000), PATIENCE);
        let run = play(&setup, &phases, until, &mut |moment| {
            let replica = &moment.state.inner;
            let term = replica.leads().filter(|_| moment.is_up).map(|term| term.number);
            let entries = Log::newest(replica.newest_entries().map(|entry| Value::number(entry.value.as_ref())));
            let notes = term.map(|_| "leader".to_owned()).into_iter().collect();
            let log = Log { is_down: !moment.is_up, leads: term.is_some(), notes, entries };
            logs.see(moment.at, moment.replica, log, term, replica.entries().map(|(entry, _)| entry.op));
        });
        // An entry in the leader's log counts as committed unless another leader takes over.
        let firm = |felt: &[Felt]| {
            let writes = felt.iter().filter(|felt| !felt.is_read);
            writes.filter_map(|felt| Some((felt.values[0]?, felt.asked))).collect()
        };
        logs.record(run.trace, N_CARDS.0, shown, firm, why)
    }

    fn board(&self, record: &Record, _: usize, at: Tick, is_tall: bool) -> Board {
        board(self.followers + 1, record.panels[0].leader.at(at).copied().unwrap_or_default(), is_tall)
    }

    fn sum(&self) -> String {
        match self.acks {
            0 => "Ana hears “saved” at once. The followers get their copy later.".to_owned(),
            acks if acks < self.followers => "Ana waits longer, but one more server has her write.".to_owned(),
            _ => "All followers must have the write. If one is missing, nothing is confirmed.".to_owned(),
        }
    }

    fn changed(_: &str, value: &str) -> (String, String) {
        let sentence = match value {
            "0" => "The leader confirms at once now.".to_owned(),
            "1" => "One follower must have each write now.".to_owned(),
            n => format!("{n} followers must have each write now."),
        };
        (sentence, format!("Wait for {value}"))
    }
}

impl LeaderConfig {
    fn phase(&self, from: Tick) -> Phase<Batched> {
        let protocol = Batched { inner: self.protocol(), pause: if self.acks == 0 { BATCH } else { Tick::ZERO } };
        Phase { from, protocol, round: ask_leader(PERIOD) }
    }
}

/// Returns the glyph of a message between replicas, and whether it is part of a write.
fn shown(message: &Message) -> Option<(Sign, bool)> {
    let card = |value: Option<&Value>| Sign::Card(Card { value: Value::number(value), look: Look::New });
    match message {
        Message::Append { entries, .. } => Some((card(entries.last()?.value.as_ref()), true)),
        Message::Appended { .. } => Some((Sign::Yes, true)),
        Message::Canvass { .. } => Some((Sign::Ask, false)),
        Message::Position { .. } => Some((Sign::Yes, false)),
        _ => None,
    }
}

fn why((heard, at, gone): Asked, logs: &Logs) -> String {
    let value = heard.value();
    let leader = |at| name(End::Server(logs.leader_at(at)));
    if let Some(gone) = gone {
        let (old, new) = (leader(Tick(gone.0 - 1)), leader(gone));
        return format!(
            "{old} told Ana that {value} was saved, but stopped before copying it. {new} now leads without it."
        );
    }
    match (heard.is_read, heard.feeling) {
        (true, Feeling::Fine) => format!("{} leads, and gave Ben the newest value, {value}.", leader(at)),
        (true, Feeling::Wronged) => format!("The new leader never got the {}, so Ben got {value}.", heard.newest),
        (true, Feeling::Nothing) => {
            format!("{} did not answer Ben, and there was no new leader yet.", leader(at))
        }
        (false, Feeling::Nothing) => {
            format!("Ana’s {value} is not confirmed: the leader was silent, or too few followers had it in time.")
        }
        (false, _) => format!("{} leads, and told Ana that {value} is saved.", leader(at)),
    }
}

/// Lays out the first replica above the others, with the clients linked to the current leader.
fn board(n: u8, leader: u8, is_tall: bool) -> Board {
    let mut board = Board { is_tall, n_cards: if is_tall { N_CARDS.1 } else { N_CARDS.0 }, ..Board::default() };
    let n_below = f64::from(n - 1);
    let (ana, ben) = (End::Person(0), End::Person(1));
    let led = usize::from(leader);
    if is_tall {
        let width = if n <= 3 { 150.0 } else { 370.0 / n_below - 8.0 };
        let step = if n <= 3 { 190.0 } else { 370.0 / n_below };
        board.size = (390.0, 340.0);
        board.people = vec![
            Some(Seat {
                at: (42.0, 46.0),
                scale: 0.76,
                bubble: Bubble::new((6.0, 92.0), (116.0, 52.0), 16.5, (42.0, 82.0)),
            }),
            Some(Seat {
                at: (348.0, 46.0),
                scale: 0.76,
                bubble: Bubble::new((268.0, 92.0), (116.0, 52.0), 16.5, (348.0, 82.0)),
            }),
        ];
        board.servers.push(Frame::new((195.0, 60.0), (128.0, 78.0)));
        let below = |place: u8| (195.0 + (f64::from(place) - (n_below - 1.0) / 2.0) * step, 270.0);
        board.servers.extend((0..n - 1).map(|place| Frame::new(below(place), (width, 78.0))));
        for place in 1..n {
            let (x, from) = (
                board.servers[usize::from(place)].at.0,
                170.0 + 50.0 * f64::from(place - 1) / (n_below - 1.0).max(1.0),
            );
            let curve = [(from, 99.0), (from, 150.0), (x, 190.0), (x, 231.0)];
            board.link(End::Server(0), End::Server(place), curve, true);
        }
        let to = board.servers[led].at;
        let (left, right) = match leader {
            0 => (
                [(78.0, 52.0), (95.0, 52.0), (115.0, 52.0), (131.0, 52.0)],
                [(312.0, 52.0), (295.0, 52.0), (275.0, 52.0), (259.0, 52.0)],
            ),
            _ => (
                [(20.0, 142.0), (20.0, 180.0), (to.0 - 30.0, 190.0), (to.0 - 30.0, 231.0)],
                [(370.0, 142.0), (370.0, 180.0), (to.0 + 30.0, 190.0), (to.0 + 30.0, 231.0)],
            ),
        };
        board.link(ana, End::Server(leader), left, false);
        board.link(ben, End::Server(leader), right, false);
    } else {
        let (width, step) = if n <= 3 { (250.0, 320.0) } else { (880.0 / n_below - 16.0, 880.0 / n_below) };
        board.size = (900.0, 392.0);
        board.people = vec![
            Some(Seat {
                at: (96.0, 176.0),
                scale: 1.15,
                bubble: Bubble::new((16.0, 36.0), (160.0, 72.0), 23.0, (96.0, 122.0)),
            }),
            Some(Seat {
                at: (804.0, 176.0),
                scale: 1.15,
                bubble: Bubble::new((724.0, 36.0), (160.0, 72.0), 23.0, (804.0, 122.0)),
            }),
        ];
        board.servers.push(Frame::new((450.0, 76.0), (250.0, 88.0)));
        let below = |place: u8| (450.0 + (f64::from(place) - (n_below - 1.0) / 2.0) * step, 312.0);
        board.servers.extend((0..n - 1).map(|place| Frame::new(below(place), (width, 88.0))));
        for place in 1..n {
            let (x, from) = (
                board.servers[usize::from(place)].at.0,
                400.0 + 100.0 * f64::from(place - 1) / (n_below - 1.0).max(1.0),
            );
            let curve = [(from, 120.0), (from - 10.0, 180.0), (x, 200.0), (x, 268.0)];
            board.link(End::Server(0), End::Server(place), curve, true);
        }
        board.ports = vec![(162.0, 180.0), (738.0, 180.0)];
        let to = board.servers[led].at;
        let (left, right) = match leader {
            0 => (
                [(162.0, 180.0), (240.0, 180.0), (240.0, 76.0), (325.0, 76.0)],
                [(738.0, 180.0), (660.0, 180.0), (660.0, 76.0), (575.0, 76.0)],
            ),
            _ => (
                [(162.0, 180.0), (230.0, 180.0), (to.0 - 70.0, 170.0), (to.0 - 70.0, 268.0)],
                [(738.0, 180.0), (670.0, 180.0), (to.0 + 70.0, 170.0), (to.0 + 70.0, 268.0)],
            ),
        };
        board.link(ana, End::Server(leader), left, false);
        board.link(ben, End::Server(leader), right, false);
    }
    // Link adjacent replicas in the lower row.
    for place in 1..n - 1 {
        let (one, other) = (board.servers[usize::from(place)], board.servers[usize::from(place) + 1]);
        let y = one.at.1 + 8.0;
        let third = (other.left() - one.right()) / 3.0;
        let curve = [(one.right(), y), (one.right() + third, y), (other.left() - third, y), (other.left(), y)];
        board.link(End::Server(place), End::Server(place + 1), curve, true);
    }
    board
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<LeaderConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<LeaderConfig>();
    }
}
