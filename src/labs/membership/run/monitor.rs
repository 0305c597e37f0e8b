//! The live run in which one monitor watches three servers: what it has heard, what it concludes, and why.
//!
//! The monitor is the fourth server of an ordinary run with fixed-timeout heartbeats. Only its own view is shown.

use faultline_model::ids::Endpoint;
use faultline_model::protocols::membership::{MembershipViews, State};
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{DeliveryStatus, MessageRecord};

use super::observations::{Mark, Verdict, cause, detection, false_positive, last_transition, name};
use crate::lab_kit::live::{TimeSeries, lost_at};
use crate::labs::membership::settings::MembershipConfig;
use crate::viz::time_order::sort_by_time;

/// The monitor's index, which is also the number of servers that it watches.
pub const MONITOR: u8 = 3;

/// The monitor's knowledge of one server over time.
#[derive(Default)]
pub struct Watched {
    /// The time from which the server's silence is counted.
    pub silent_since: TimeSeries<Tick>,
    /// The timeout with which the server's timer was last set.
    pub timeout: TimeSeries<Tick>,
    pub verdict: TimeSeries<Verdict>,
}

/// The monitor's knowledge over time. It is the lab data of the panel.
pub struct Monitor {
    pub servers: Vec<Watched>,
    pub interval: Tick,
    pub timeout: TimeSeries<Tick>,
    /// The probability that a heartbeat is lost.
    pub loss: f64,
}

/// Returns the silence after which a heartbeat counts as overdue.
pub fn overdue_after(interval: Tick) -> Tick {
    Tick(interval.0 * 5 / 4)
}

/// An event that may change the monitor's verdict on a server.
#[derive(Clone, Copy)]
enum Event {
    Heard,
    /// The monitor has started, or has crashed and forgotten everything.
    Reset,
    Overdue,
    Lost,
    Declared(usize),
}

/// Derives the monitor's knowledge, the marks of the history chart and the captions from a run up to `until`.
pub fn observe(
    phases: &[(Tick, MembershipConfig)],
    views: &MembershipViews,
    messages: &[MessageRecord],
    until: Tick,
) -> (Monitor, Vec<Mark>, TimeSeries<String>) {
    let config = &phases[0].1;
    let steps = &config.scenario.steps[..];
    let interval = config.interval;
    let mut servers = Vec::new();
    let mut marks = Vec::new();
    let mut sentences = Vec::new();
    let mut timeout = TimeSeries::default();
    phases.iter().for_each(|(from, config)| timeout.push(*from, config.heartbeat_timeout));
    for server in 0..MONITOR {
        let mut watched = Watched::default();
        let mut verdict = Verdict::Alive;
        let who = name(server);
        let mut previous = Event::Reset;
        for (at, event) in events(server, views, messages, steps, (interval, until)) {
            let (next, sentence) = match (event, verdict) {
                // The loss no longer shows in the picture, so its caption must go.
                (Event::Heard, Verdict::Alive) if matches!(previous, Event::Lost) => {
                    (verdict, Some(format!("Each heartbeat that arrives from {who} sets its bar back to zero.")))
                }
                (Event::Reset, _) | (Event::Heard, Verdict::Alive) => (Verdict::Alive, None),
                (Event::Heard, Verdict::Suspected) => (
                    Verdict::Alive,
                    Some(format!("A heartbeat from {who} arrived before the timeout, so the suspicion is dropped.")),
                ),
                (Event::Heard, _) => (
                    Verdict::Alive,
                    Some(format!("A heartbeat from {who} has arrived, so the monitor counts it as alive again.")),
                ),
                (Event::Overdue, Verdict::Alive) => {
                    (Verdict::Suspected, Some(format!("{who}’s heartbeat is overdue, so the monitor suspects {who}.")))
                }
                (Event::Lost, Verdict::Alive) if !last_transition(steps, MONITOR, at).1 => {
                    (verdict, Some(format!("One of {who}’s recent heartbeats was lost on the way.")))
                }
                (Event::Overdue | Event::Lost, _) => continue,
                (Event::Declared(change), _) => {
                    let change = &views.changes[change];
                    let (crashed, is_down) = last_transition(steps, server, at);
                    let mut mark = if is_down {
                        let ms = (at - crashed).0 / 1_000;
                        detection(crashed, at, format!("The monitor has declared {who} dead, {ms} ms after the crash."))
                    } else {
                        false_positive(change, &cause(change, messages, steps))
                    };
                    // A new timeout does not change a timer that is already running.
                    let [then, now] =
                        [&watched.timeout, &timeout].map(|timeout| timeout.at(at).copied().unwrap_or_default());
                    if is_down && last_transition(steps, MONITOR, at).0 > crashed {
                        mark.1 += " It began to count only when it restarted.";
                    } else if then != now {
                        mark.1 += &format!(" Its timer still had the earlier timeout of {} ms.", then.0 / 1_000);
                    }
                    let sentence = mark.1.clone();
                    marks.push(mark);
                    (if is_down { Verdict::Dead } else { Verdict::FalsePositive }, Some(sentence))
                }
            };
            match event {
                Event::Heard => watched.silent_since.push(at, at),
                // The protocol allows one extra interval for the first heartbeat.
                Event::Reset => watched.silent_since.push(at, at + interval),
                _ => {}
            }
            if matches!(event, Event::Heard | Event::Reset) {
                watched.timeout.push(at, timeout.at(at).copied().unwrap_or_default());
            }
            verdict = next;
            previous = event;
            watched.verdict.push(at, verdict);
            sentences.extend(sentence.map(|sentence| (at, sentence)));
        }
        servers.push(watched);
    }
    sentences.extend(steps.iter().filter_map(|step| Some((step.at, about_monitor(step, steps)?.to_owned()))));
    let changes = phases.iter().map(|(at, _)| *at).filter(|at| last_transition(steps, MONITOR, *at).1);
    sentences.extend(changes.map(|at| (at, MONITOR_DOWN.to_owned())));
    sort_by_time(&mut sentences, |(at, _)| *at);
    let mut narration = TimeSeries::default();
    sentences.into_iter().for_each(|(at, sentence)| narration.restate(at, sentence));
    (Monitor { servers, interval, timeout, loss: config.loss_probability() }, marks, narration)
}

const MONITOR_DOWN: &str = "The monitor itself is down, so it can detect nothing.";

/// Describes an action if it happens to the monitor itself, or while the monitor is down.
fn about_monitor(step: &Step, steps: &[Step]) -> Option<&'static str> {
    match step.deed {
        _ if last_transition(steps, MONITOR, step.at).1 => Some(MONITOR_DOWN),
        Action::Restart(MONITOR) => Some("The monitor has restarted, and listens for heartbeats again."),
        _ => None,
    }
}

/// Returns the events that concern one server, in order.
fn events(
    server: u8,
    views: &MembershipViews,
    messages: &[MessageRecord],
    steps: &[Step],
    (interval, until): (Tick, Tick),
) -> Vec<(Tick, Event)> {
    let ends = (Endpoint::Replica(server), Endpoint::Replica(MONITOR));
    let heartbeats = || messages.iter().filter(|record| (record.from, record.to) == ends);
    let resets = steps.iter().filter(|step| {
        matches!(step.deed, Action::Crash(MONITOR) | Action::Restart(MONITOR))
            && last_transition(steps, MONITOR, step.at).0 == step.at
    });
    let mut all = vec![(Tick::ZERO, Event::Reset)];
    all.extend(resets.map(|step| (step.at, Event::Reset)));
    let delivered = heartbeats().filter(|record| record.fate == DeliveryStatus::Delivered);
    all.extend(delivered.filter_map(|record| Some((record.ended?, Event::Heard))));
    sort_by_time(&mut all, |(at, _)| *at);
    for nth in 0..all.len() {
        let grace = if matches!(all[nth].1, Event::Reset) { interval } else { Tick::ZERO };
        let overdue = all[nth].0 + grace + overdue_after(interval);
        let next = all.get(nth + 1).filter(|(_, event)| !matches!(event, Event::Overdue)).map_or(until, |(at, _)| *at);
        if overdue < next && !last_transition(steps, MONITOR, overdue).1 {
            all.push((overdue, Event::Overdue));
        }
    }
    let lost = heartbeats().filter(|record| record.fate == DeliveryStatus::Lost);
    all.extend(lost.filter_map(|record| Some((lost_at(record, steps)?, Event::Lost))));
    let declared = views.changes.iter().enumerate();
    let declared =
        declared.filter(|(_, change)| (change.replica, change.about, change.state) == (MONITOR, server, State::Dead));
    all.extend(declared.map(|(nth, change)| (change.at, Event::Declared(nth))));
    sort_by_time(&mut all, |(at, _)| *at);
    all
}
