//! Live mode of the replication strategies lab: the same clients and user actions under single-leader, multi-leader and
//! leaderless replication.
//!
//! Ana writes to replica A, and Ben reads from B as soon as her write returns. The length of a mark in the history
//! chart is her write latency.

use faultline_model::closed_loop::{Phase, Request, Round, Turn, Whom, play};
use faultline_model::protocol::Protocol;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::run::FAMILIES;
use super::settings::FamiliesConfig;
use super::strings;
use crate::lab_kit::live::{
    Board, Feeling, Felt, Goal, Heard, Living, Look, Panel, People, Record, Server, Target, Track, Words, holds,
    labelled_hops, listen, named_together,
};
use crate::platform::query_values::ours;

impl Living for FamiliesConfig {
    const WORDS: &'static Words = &Words {
        rows: &["One leader", "Several", "None", "You"],
        picture: "Three data centres",
        hint: "The longer a mark, the longer Ana waited. Press a server to crash it in all three.",
        end: "A database that waits for others is slower. One that doesn’t can be wrong.",
        invite: (Target::Server(0), "Press to crash"),
        is_wide: false,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["acks", "w", "r"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Make Ben read an old value from the store with one leader.",
            hint: "Let the leader wait for no follower.",
            key: "acks",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.row == 0 && felt.feeling == Feeling::Wronged)),
            solution: "set=410ms acks=0&do=",
        },
        Goal {
            text: "Crash a server that only one of the three stores cannot do without.",
            hint: "Crash C, and see who goes on. Then start it, and crash A.",
            key: "",
            n_needed: 1,
            n_reached: |tried| {
                let goes_on = |row| {
                    let last = tried.felt().filter(|felt| felt.row == row).last();
                    last.is_some_and(|felt| felt.feeling != Feeling::Nothing)
                };
                let is_hurt = tried.crashes().next().is_some();
                u32::from(is_hurt && tried.n_down(tried.now) > 0 && (0..3).filter(|row| goes_on(*row)).count() == 2)
            },
            solution: "set=410ms acks=2&do=420 crash r2",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let setup = Setup { n_clients: 2, n_events_max: EVENTS_MAX, ..config.setup() };
        let sides = [
            side(&setup, phases, until, FamiliesConfig::single_leader),
            side(&setup, phases, until, FamiliesConfig::multi_leader),
            side(&setup, phases, until, FamiliesConfig::leaderless),
        ];
        let mut panels = Vec::new();
        let mut marks = Vec::new();
        let mut names = Vec::new();
        for (row, (family, side)) in (0..).zip(FAMILIES.into_iter().zip(sides)) {
            panels.push(Panel { title: strings::family(family), ..side.panel });
            marks.extend(rounds(row, &side.people));
            names.push(side.fingerprint);
        }
        Record::of(panels, marks, named_together(names))
    }

    fn board(&self, _: &Record, _: usize, _: Tick, is_tall: bool) -> Board {
        if is_tall { Board::three_in_a_row() } else { Board::three(false, true) }
    }

    fn sum(&self) -> String {
        format!("A message takes {} ms from one data centre to another.", self.between.0 / 1_000)
    }

    fn changed(key: &str, value: &str) -> (String, String) {
        match key {
            "acks" => (format!("The leader now waits for {value} of its followers."), format!("Wait for {value}")),
            "w" => (format!("Without a leader, a write now needs {value} confirmations."), format!("W = {value}")),
            _ => (format!("Without a leader, a read now needs {value} replies."), format!("R = {value}")),
        }
    }

    fn summary(felt: &[Felt], _: Tick) -> Vec<(String, bool)> {
        const LATELY: usize = 10;
        let mut parts = vec![("Ana waited ".to_owned(), false)];
        for (row, name) in ["one leader", "several", "none"].into_iter().enumerate() {
            let lately = || felt.iter().rev().filter(|felt| usize::from(felt.row) == row).take(LATELY);
            let n = lately().count().max(1) as u64;
            let waited = lately().filter_map(|felt| felt.wait).map(|wait| wait.0).sum::<u64>() / n / 1_000;
            let wrong = lately().filter(|felt| felt.feeling == Feeling::Wronged).count();
            parts.push((format!("{}{waited} ms with {name}", ["", ", ", " and "][row]), false));
            if wrong > 0 {
                parts.push((format!(" ({wrong} reads were old)"), true));
            }
        }
        parts.push((".".to_owned(), false));
        parts
    }
}

/// Live run of one replication strategy.
struct Side {
    panel: Panel,
    people: People,
    fingerprint: String,
}

fn side<P: Protocol + Clone>(
    setup: &Setup,
    phases: &[(Tick, FamiliesConfig)],
    until: Tick,
    protocol: fn(&FamiliesConfig) -> P,
) -> Side {
    let phases: Vec<Phase<P>> =
        phases.iter().map(|(from, config)| Phase { from: *from, protocol: protocol(config), round: round() }).collect();
    let reader = phases[0].protocol.clone();
    let mut servers = vec![Track::default(); usize::from(setup.n_replicas)];
    servers.iter_mut().for_each(|server| server.push(Tick::ZERO, Server::default()));
    let run = play(setup, &phases, until, &mut |moment| {
        servers[usize::from(moment.replica)].push(moment.at, holds(&reader, moment, Look::New));
    });
    let trace = run.trace;
    let people = listen(&trace.operations, 2, |person| person, &|_| None);
    let panel = Panel {
        hops: labelled_hops(&trace),
        servers,
        says: people.says.clone(),
        newest: people.newest.clone(),
        ..Panel::default()
    };
    Side { panel, people, fingerprint: trace.fingerprint() }
}

fn round() -> Round {
    let key = ours("x");
    let turn =
        |client, request, after| Turn { client, whom: Whom::Replica(client), key, request, after, pause: Tick(2_000) };
    Round {
        turns: vec![turn(0, Request::Count, None), turn(1, Request::Read, Some(0))],
        pause: Tick(10_000),
        period: Tick(110_000),
        ..Round::default()
    }
}

/// Returns a history-chart mark and an explanation for each round of one write and one read.
fn rounds(row: u8, people: &People) -> Vec<(Felt, String)> {
    let mut all = Vec::new();
    let mut write: Option<(&Heard, &Felt)> = None;
    for (heard, felt) in people.heard.iter().zip(&people.felt) {
        if !heard.is_read {
            write = Some((heard, felt));
            continue;
        }
        let Some((written, wrote)) = write.take() else { continue };
        let wait = wrote.heard - wrote.asked;
        let feeling = match (written.feeling, heard.feeling) {
            (Feeling::Nothing, _) | (_, Feeling::Nothing) => Feeling::Nothing,
            (_, Feeling::Wronged) => Feeling::Wronged,
            _ => Feeling::Fine,
        };
        let value = written.value();
        let why = match (written.feeling, heard.feeling) {
            (Feeling::Nothing, _) => format!("Ana’s {value} was not confirmed within {} ms.", wait.0 / 1_000),
            (_, Feeling::Nothing) => format!("Ana’s {value} was saved, but Ben got no answer."),
            (_, Feeling::Wronged) => {
                format!(
                    "Ana’s {value} was saved after {} ms. Ben asked B before the copy was there, and got {}.",
                    wait.0 / 1_000,
                    heard.value()
                )
            }
            _ => format!("Ana waited {} ms for her {value}. Then Ben read it at B.", wait.0 / 1_000),
        };
        let felt = Felt {
            row,
            is_read: false,
            asked: wrote.asked,
            heard: felt.heard,
            feeling,
            values: [(feeling != Feeling::Nothing).then_some(heard.value()), None],
            wait: Some(wait),
            gone: None,
            has_refusal: false,
            caption: why.trim_end_matches('.').to_owned(),
        };
        all.push((felt, why));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<FamiliesConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<FamiliesConfig>();
    }
}
