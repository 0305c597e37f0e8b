//! The live run in which one monitor watches three servers: what it has heard, what it concludes, and why.
//!
//! The monitor is the fourth server of an ordinary run with fixed-timeout heartbeats. Only its own view is shown.

use faultline_lab_kit::cluster::TimeSeries;
use faultline_model::protocols::membership::{MembershipViews, State, StateChange};
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::hops::lost_at;

use super::observations::{Mark, Transition, WatchVerdict, cause, detection, false_positive, last_transition, name};
use crate::settings::MembershipConfig;

/// The monitor's index, which is also the number of servers that it watches.
pub const MONITOR: u8 = 3;

/// The monitor's knowledge of one server over time.
#[derive(Default)]
pub struct Watched {
    /// The time from which the server's silence is counted.
    pub silent_since: TimeSeries<Tick>,
    /// The timeout with which the server's timer was last set.
    pub timeout: TimeSeries<Tick>,
    pub verdict: TimeSeries<WatchVerdict>,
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
    let (_, initial) = &phases[0];
    let steps = &initial.scenario.steps[..];
    let interval = initial.interval;
    let mut timeout = TimeSeries::default();
    for (from, config) in phases {
        timeout.push(*from, config.heartbeat_timeout);
    }

    let run = MonitoredRun { views, messages, steps, interval, timeout: &timeout, until };
    let mut marks = Vec::new();
    let mut sentences = Vec::new();
    let servers = (0..MONITOR).map(|server| run.watch(server, &mut marks, &mut sentences)).collect();

    sentences.extend(steps.iter().filter_map(|step| Some((step.at, about_monitor(step, steps)?.to_owned()))));
    let changes_while_down = phases.iter().map(|(at, _)| *at).filter(|at| is_monitor_down(steps, *at));
    sentences.extend(changes_while_down.map(|at| (at, MONITOR_DOWN.to_owned())));
    sentences.sort_by_cached_key(|(at, _)| *at);
    let mut narration = TimeSeries::default();
    for (at, sentence) in sentences {
        narration.restate(at, sentence);
    }

    (Monitor { servers, interval, timeout, loss: initial.loss_probability() }, marks, narration)
}

/// What the monitor's knowledge is derived from.
struct MonitoredRun<'a> {
    views: &'a MembershipViews,
    messages: &'a [MessageRecord],
    steps: &'a [Step],
    interval: Tick,
    timeout: &'a TimeSeries<Tick>,
    until: Tick,
}

impl MonitoredRun<'_> {
    /// Follows one server through the run, and adds the marks and the sentences about it.
    fn watch(&self, server: u8, marks: &mut Vec<Mark>, sentences: &mut Vec<(Tick, String)>) -> Watched {
        let who = name(server);
        let mut watched = Watched::default();
        let mut verdict = WatchVerdict::Alive;
        let mut previous = Event::Reset;

        for (at, event) in self.events(server) {
            match event {
                Event::Reset => {
                    // The protocol allows one extra interval for the first heartbeat.
                    self.restart_timer(&mut watched, at, at + self.interval);
                    verdict = WatchVerdict::Alive;
                }
                Event::Heard => {
                    sentences.extend(about_heartbeat(who, verdict, previous).map(|sentence| (at, sentence)));
                    self.restart_timer(&mut watched, at, at);
                    verdict = WatchVerdict::Alive;
                }
                Event::Overdue if verdict == WatchVerdict::Alive => {
                    sentences.push((at, format!("{who}’s heartbeat is overdue, so the monitor suspects {who}.")));
                    verdict = WatchVerdict::Suspected;
                }
                Event::Lost if verdict == WatchVerdict::Alive && !is_monitor_down(self.steps, at) => {
                    sentences.push((at, format!("One of {who}’s recent heartbeats was lost on the way.")));
                }
                Event::Overdue | Event::Lost => continue,
                Event::Declared(index) => {
                    let (result, sentence) = self.declaration(&self.views.changes[index], &watched);
                    sentences.push((at, sentence.clone()));
                    marks.push((result, sentence));
                    let is_down = last_transition(self.steps, server, at).is_down;
                    verdict = if is_down { WatchVerdict::Dead } else { WatchVerdict::FalsePositive };
                }
            }
            previous = event;
            watched.verdict.push(at, verdict);
        }
        watched
    }

    fn restart_timer(&self, watched: &mut Watched, at: Tick, silent_since: Tick) {
        watched.silent_since.push(at, silent_since);
        watched.timeout.push(at, self.timeout.at(at).copied().unwrap_or_default());
    }

    /// Returns the mark for a `change` by which the monitor declares a server dead.
    fn declaration(&self, change: &StateChange, watched: &Watched) -> Mark {
        let at = change.at;
        let Transition { at: crashed, is_down } = last_transition(self.steps, change.about, at);
        let (result, mut sentence) = if is_down {
            let who = name(change.about);
            let ms = (at - crashed).0 / 1_000;
            detection(crashed, at, format!("The monitor has declared {who} dead, {ms} ms after the crash."))
        } else {
            false_positive(change, &cause(change, self.messages, self.steps))
        };

        // A new timeout does not change a timer that is already running.
        let [then, now] = [&watched.timeout, self.timeout].map(|timeout| timeout.at(at).copied().unwrap_or_default());
        if is_down && last_transition(self.steps, MONITOR, at).at > crashed {
            sentence += " It began to count only when it restarted.";
        } else if then != now {
            sentence += &format!(" Its timer still had the earlier timeout of {} ms.", then.0 / 1_000);
        }
        (result, sentence)
    }

    /// Returns the events that concern one server, in order.
    fn events(&self, server: u8) -> Vec<(Tick, Event)> {
        let steps = self.steps;
        let ends = (Endpoint::Replica(server), Endpoint::Replica(MONITOR));
        let heartbeats = || self.messages.iter().filter(|record| (record.from, record.to) == ends);

        let resets = steps.iter().filter(|step| {
            matches!(step.action, Action::Crash(MONITOR) | Action::Restart(MONITOR))
                && last_transition(steps, MONITOR, step.at).at == step.at
        });
        let delivered = heartbeats().filter(|record| record.status == DeliveryStatus::Delivered);
        let mut all = vec![(Tick::ZERO, Event::Reset)];
        all.extend(resets.map(|step| (step.at, Event::Reset)));
        all.extend(delivered.filter_map(|record| Some((record.ended?, Event::Heard))));
        all.sort_by_cached_key(|(at, _)| *at);
        all.extend(self.overdue_events(&all));

        let lost = heartbeats().filter(|record| record.status == DeliveryStatus::Lost);
        all.extend(lost.filter_map(|record| Some((lost_at(record, steps)?, Event::Lost))));
        for (index, change) in self.views.changes.iter().enumerate() {
            if change.replica == MONITOR && change.about == server && change.state == State::Dead {
                all.push((change.at, Event::Declared(index)));
            }
        }
        all.sort_by_cached_key(|(at, _)| *at);
        all
    }

    /// Returns when a heartbeat becomes overdue, given the events that restart the timer, in order.
    fn overdue_events(&self, restarts: &[(Tick, Event)]) -> Vec<(Tick, Event)> {
        let mut events = Vec::new();
        for (nth, &(at, event)) in restarts.iter().enumerate() {
            let grace = if matches!(event, Event::Reset) { self.interval } else { Tick::ZERO };
            let overdue = at + grace + overdue_after(self.interval);
            let next_restart = restarts.get(nth + 1).map_or(self.until, |(at, _)| *at);
            if overdue < next_restart && !is_monitor_down(self.steps, overdue) {
                events.push((overdue, Event::Overdue));
            }
        }
        events
    }
}

/// Describes the arrival of a heartbeat, if that is news after the verdict and the event before it.
fn about_heartbeat(who: &str, verdict: WatchVerdict, previous: Event) -> Option<String> {
    Some(match verdict {
        // The loss no longer shows in the picture, so its caption must go.
        WatchVerdict::Alive if matches!(previous, Event::Lost) => {
            format!("Each heartbeat that arrives from {who} sets its bar back to zero.")
        }
        WatchVerdict::Alive => return None,
        WatchVerdict::Suspected => {
            format!("A heartbeat from {who} arrived before the timeout, so the suspicion is dropped.")
        }
        WatchVerdict::Dead | WatchVerdict::FalsePositive => {
            format!("A heartbeat from {who} has arrived, so the monitor counts it as alive again.")
        }
    })
}

fn is_monitor_down(steps: &[Step], at: Tick) -> bool {
    last_transition(steps, MONITOR, at).is_down
}

const MONITOR_DOWN: &str = "The monitor itself is down, so it can detect nothing.";

/// Describes an action if it happens to the monitor itself, or while the monitor is down.
fn about_monitor(step: &Step, steps: &[Step]) -> Option<&'static str> {
    if is_monitor_down(steps, step.at) {
        return Some(MONITOR_DOWN);
    }
    let is_restart = matches!(step.action, Action::Restart(MONITOR));
    is_restart.then_some("The monitor has restarted, and listens for heartbeats again.")
}
