//! Live mode of the failure-detector lab: nodes exchange heartbeats ten times a second and declare a peer dead after a
//! timeout. Simulated time runs ten times as fast as in the other labs.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Round, play};
use faultline_model::protocols::membership::{MembershipViews, Message, State};
use faultline_model::scenario::{AT_MAX, Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::settings::MembershipConfig;
use crate::lab_kit::live::{
    Band, ClientResult, ClusterLayout, Goal, LiveLab, LiveStrings, LiveViewModel, MessageGlyph, OpStatus, Panel,
    Participant, READ_WRITE_GUARANTEES, Rect, ServerView, TimeSeries, UserActionKind, message_hops, participant_name,
};

impl LiveLab for MembershipConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Down", "Noticed", "Wrongly", "You"],
        label: "Servers that send each other signs of life",
        hint: "Each server tells the others that it lives. Press one to crash it, and see who notices.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: true,
        explains_every_result: true,
        time_scale: 10,
    };
    const SETTING_KEYS: &'static [&'static str] = &["silence"];
    const GOALS: &'static [Goal] = &[
        Goal {
            title: "",
            text: "Crash a server. How long until all others know?",
            hint: "Press a server, and wait for the mark in the row “Noticed”.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| u32::from(attempt.results().any(|result| result.status == OpStatus::Ok)),
            solution: "do=1100 crash r2",
        },
        Goal {
            title: "",
            text: "Have a server taken for dead that lives.",
            hint: "Choose a short time-out. Or slow a server down: three dots lead to that.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| u32::from(attempt.results().any(|result| result.status == OpStatus::Anomaly)),
            solution: "do=1100 slow r1 500",
        },
        Goal {
            title: "",
            text: "Choose a time-out that notices a crash, and wrongs nobody for five seconds.",
            hint: "A long time-out errs less, and notices later. Start all servers, then crash one.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| {
                let last_change = attempt
                    .actions
                    .iter()
                    .rev()
                    .find(|action| matches!(action.kind, UserActionKind::Set(..)) && action.at <= attempt.now);
                let is_accurate_since = |since: Tick| {
                    let is_wrong =
                        |result: &&ClientResult| result.status == OpStatus::Anomaly && result.returned > since;
                    attempt.now > since + Tick(500_000)
                        && !attempt
                            .model
                            .results
                            .iter()
                            .filter(|result| result.returned <= attempt.now)
                            .any(|result| is_wrong(&result))
                        && attempt.results().any(|result| result.status == OpStatus::Ok && result.returned > since)
                };
                u32::from(last_change.is_some_and(|action| is_accurate_since(action.at)))
            },
            solution: "set=1.1s silence=500ms&do=1200 crash r2",
        },
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let phases: Vec<Phase<_>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.protocol(), round: Round::default() })
            .collect();
        let setup = Setup { settle: AT_MAX, n_events_max: EVENTS_MAX, ..config.setup() };
        let run = play(&setup, &phases, until, &mut |_| {});
        let trace = run.trace;
        let views = MembershipViews::from_trace(&trace);
        let hops = message_hops(&trace, |message| match message {
            Message::Beat | Message::Ack { .. } => Some((MessageGlyph::Ack, false)),
            Message::Ping { .. } => Some((MessageGlyph::Request, false)),
            _ => None,
        });
        let servers = servers(&views, &config.scenario.steps, config.servers);
        let panel = Panel { hops, servers, ..Panel::default() };
        let fingerprint = Rc::new(move || trace.fingerprint());
        let view_model = LiveViewModel::new(vec![panel], marks(&views, config.servers), fingerprint);
        LiveViewModel { bands: downtime_bands(&config.scenario.steps), ..view_model }
    }

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_tall: bool) -> ClusterLayout {
        ring_layout(self.servers, is_tall)
    }

    fn explain_settings(&self) -> String {
        format!(
            "Each server sends a sign of life every {} ms. The time-out is {} ms.",
            self.interval.0 / 1_000,
            self.heartbeat_timeout.0 / 1_000
        )
    }

    fn describe_change(_: &str, value: &str) -> (String, String) {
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

    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let is_slow = steps.iter().rev().find_map(|step| match step.deed {
            Action::Slow(slow, by) if slow == server => Some(by > Tick::ZERO),
            _ => None,
        });
        match is_slow {
            Some(true) => vec![("Make it quick again", Action::Slow(server, Tick::ZERO))],
            _ => vec![("Messages to it take 0.5 s longer", Action::Slow(server, Tick(500_000)))],
        }
    }

    fn summarise_results(results: &[ClientResult], _: Tick) -> Vec<(String, bool)> {
        let detection_times_ms: Vec<i64> = results
            .iter()
            .filter(|result| result.status == OpStatus::Ok)
            .filter_map(|result| result.values[0])
            .collect();
        let n_false_positives = results.iter().filter(|result| result.status == OpStatus::Anomaly).count();
        let crashes = match detection_times_ms.as_slice() {
            [] => "No crash was noticed so far".to_owned(),
            all => format!("All others knew of a crash after {} ms", all.iter().sum::<i64>() / all.len() as i64),
        };
        let false_positives = match n_false_positives {
            0 => "nobody was taken for dead wrongly".to_owned(),
            1 => "one server was taken for dead that lived".to_owned(),
            n => format!("{n} times a server was taken for dead that lived"),
        };
        vec![(crashes + ", and ", false), (false_positives, n_false_positives > 0), (".".to_owned(), false)]
    }
}

/// Returns a history-chart band for each interval in which a node was down.
fn downtime_bands(steps: &[Step]) -> Vec<Band> {
    let mut bands: Vec<(u8, Band)> = Vec::new();
    for step in steps {
        match step.deed {
            Action::Crash(server) if !bands.iter().any(|(node, band)| *node == server && band.to.is_none()) => {
                let text = participant_name(Participant::Server(server)).to_owned();
                bands.push((server, Band { row: 0, from: step.at, to: None, text, is_fault: true }));
            }
            Action::Restart(server) => {
                for (_, band) in bands.iter_mut().filter(|(node, band)| *node == server && band.to.is_none()) {
                    band.to = Some(step.at);
                }
            }
            _ => {}
        }
    }
    bands.into_iter().map(|(_, band)| band).collect()
}

/// Returns a time series for each node: whether it is down, and which peers it considers dead.
fn servers(views: &MembershipViews, steps: &[Step], n: u8) -> Vec<TimeSeries<ServerView>> {
    let mut times: Vec<Tick> =
        views.changes.iter().map(|change| change.at).chain(steps.iter().map(|step| step.at)).collect();
    times.push(Tick::ZERO);
    times.sort_unstable();
    times.dedup();
    let mut servers = vec![TimeSeries::default(); usize::from(n)];
    for at in times {
        let matrix = views.at(at);
        for (node, server) in servers.iter_mut().enumerate() {
            let is_down = steps.iter().rev().filter(|step| step.at <= at).find_map(|step| match step.deed {
                Action::Crash(target) if usize::from(target) == node => Some(true),
                Action::Restart(target) if usize::from(target) == node => Some(false),
                _ => None,
            });
            let dead = (0..n).filter(|about| matrix[node * usize::from(n) + usize::from(*about)] == State::Dead);
            let notes = dead.map(|about| format!("{} is dead", participant_name(Participant::Server(about)))).collect();
            server.push(at, ServerView { is_down: is_down.unwrap_or(false), notes, ..ServerView::default() });
        }
    }
    servers
}

/// Returns a history-chart mark for each crash that all nodes have detected, and for each false positive.
fn marks(views: &MembershipViews, n: u8) -> Vec<(ClientResult, String)> {
    let mark = |row, start, end, status, value, sentence: String| {
        let caption = sentence.trim_end_matches('.').to_owned();
        let result = ClientResult {
            row,
            is_read: false,
            invoked: start,
            returned: end,
            status,
            values: [value, None],
            wait: None,
            lost_at: None,
            has_refusal: false,
            caption,
        };
        (result, sentence)
    };
    let mut all = Vec::new();
    for crash in &views.deaths {
        if let Some(known) = crash.known {
            let after = (known - crash.at).0 / 1_000;
            let first = crash.declared.map_or(after, |declared| (declared - crash.at).0 / 1_000);
            let crashed = participant_name(Participant::Server(crash.replica));
            let sentence =
                format!("{crashed} crashed. The first server knew after {first} ms, and all of them after {after} ms.");
            all.push(mark(1, crash.at, known, OpStatus::Ok, Some(after as i64), sentence));
        }
    }
    // Mark only the first accusation of a live node, until all nodes consider it alive again.
    let is_up = |server: u8, at: Tick| {
        !views.deaths.iter().any(|crash| crash.replica == server && crash.at <= at && !crash.is_over)
    };
    let mut accused = vec![0_u32; usize::from(n)];
    for change in &views.changes {
        let bit = 1 << change.replica;
        let accusers = &mut accused[usize::from(change.about)];
        match change.state {
            State::Dead => {
                if *accusers == 0 && is_up(change.about, change.at) {
                    let (by, about) = (
                        participant_name(Participant::Server(change.replica)),
                        participant_name(Participant::Server(change.about)),
                    );
                    let sentence =
                        format!("{by} takes {about} for dead, but {about} lives. Its sign of life came too late.");
                    all.push(mark(2, change.at, change.at, OpStatus::Anomaly, None, sentence));
                }
                *accusers |= bit;
            }
            _ => *accusers &= !bit,
        }
    }
    all
}

/// Lays out the nodes in a ring, with a network link between every pair.
fn ring_layout(n: u8, is_tall: bool) -> ClusterLayout {
    let mut layout = ClusterLayout { is_narrow: is_tall, n_cards: 1, ..ClusterLayout::default() };
    let (size, node_size) = if is_tall { ((390.0, 330.0), (104.0, 66.0)) } else { ((900.0, 360.0), (170.0, 76.0)) };
    layout.size = size;
    let (middle_x, middle_y) = (size.0 / 2.0, size.1 / 2.0);
    let (radius_x, radius_y) = (middle_x - node_size.0 / 2.0 - 12.0, middle_y - node_size.1 / 2.0 - 12.0);
    for server in 0..n {
        let angle = std::f64::consts::TAU * (f64::from(server) / f64::from(n) - 0.25);
        layout
            .servers
            .push(Rect::new((middle_x + radius_x * angle.cos(), middle_y + radius_y * angle.sin()), node_size));
    }
    for one in 0..n {
        for other in one + 1..n {
            let (from, to) = (layout.servers[usize::from(one)].centre, layout.servers[usize::from(other)].centre);
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            // Clip the link to the borders of the two boxes.
            let edge = (node_size.0 / 2.0 / dx.abs().max(1.0)).min(node_size.1 / 2.0 / dy.abs().max(1.0));
            let point = |k: f64| (from.0 + dx * k, from.1 + dy * k);
            let third = (1.0 - 2.0 * edge) / 3.0;
            let curve = [point(edge), point(edge + third), point(1.0 - edge - third), point(1.0 - edge)];
            layout.add_link(Participant::Server(one), Participant::Server(other), curve, true);
        }
    }
    layout
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_run_cache};

    #[test]
    fn each_goal_needs_its_solution() {
        check_goals::<MembershipConfig>();
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<MembershipConfig>();
    }
}
