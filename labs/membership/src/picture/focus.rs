//! One server as the others see it at one time. The picture, its caption and its description all ask here.

use faultline_model::protocols::membership::{Belief, State};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::UserAction;

use crate::run::faults::Faults;
use crate::run::observations::WatchVerdict;
use crate::run::record::{ClusterRecord, Hop, Probe, Rumour};

/// The server that is followed if nothing singles one out: D.
const DEFAULT_SUBJECT: u8 = 3;

#[derive(Clone, Copy)]
pub struct Focus<'a> {
    pub record: &'a ClusterRecord,
    pub faults: Faults<'a>,
    /// The server that is followed.
    pub subject: u8,
    pub at: Tick,
}

/// The messages about the subject that matter at one time.
pub enum Activity<'a> {
    Idle,
    Probe(&'a Probe),
    /// How the latest news has spread. A refutation comes with the accusation that caused it.
    Gossip {
        spread: Vec<&'a Rumour>,
        accusation: Option<&'a Rumour>,
    },
    Heartbeats(Vec<&'a Hop>),
}

/// The gravest verdict on the subject, and how many of the running observers share it.
#[derive(Clone, Copy, PartialEq)]
pub struct Tally {
    pub verdict: WatchVerdict,
    pub count: usize,
    pub total: usize,
}

impl<'a> Focus<'a> {
    /// Follows the server that the faults single out. Without faults, that is the one most recently suspected.
    pub fn new(record: &'a ClusterRecord, actions: &'a [UserAction], at: Tick) -> Focus<'a> {
        let n = record.protocol.n;
        let faults = Faults { actions, at };
        let initial = DEFAULT_SUBJECT.min(n - 1);
        let subject = if actions.is_empty() {
            let mut changes = record.views.changes.iter();
            changes.rfind(|it| it.at <= at && it.is_own && it.state != State::Alive).map_or(initial, |it| it.about)
        } else {
            faults.singled_out(n, initial)
        };
        Focus { record, faults, subject, at }
    }

    /// Looks at the same server at another time.
    pub fn moved_to(self, at: Tick) -> Focus<'a> {
        Focus { faults: Faults { at, ..self.faults }, at, ..self }
    }

    pub fn observers(self) -> impl Iterator<Item = u8> {
        (0..self.record.protocol.n).filter(move |server| *server != self.subject)
    }

    pub fn is_subject_down(self) -> bool {
        self.faults.is_down(self.subject)
    }

    pub fn belief(self, observer: u8) -> Belief {
        self.record.belief(observer, self.subject, self.at)
    }

    /// Returns an observer's verdict on the subject, or `None` if the observer is down.
    pub fn verdict(self, observer: u8) -> Option<WatchVerdict> {
        let verdict = match self.belief(observer).state {
            State::Alive => WatchVerdict::Alive,
            State::Suspected => WatchVerdict::Suspected,
            State::Dead if self.is_subject_down() => WatchVerdict::Dead,
            State::Dead => WatchVerdict::FalsePositive,
        };
        (!self.faults.is_down(observer)).then_some(verdict)
    }

    /// Counts the running observers that have a verdict.
    pub fn count(self, verdict: WatchVerdict) -> usize {
        self.observers().filter(|observer| self.verdict(*observer) == Some(verdict)).count()
    }

    pub fn tally(self) -> Tally {
        let verdicts = || self.observers().filter_map(|observer| self.verdict(observer));
        let verdict = verdicts().max().unwrap_or(WatchVerdict::Alive);
        Tally { verdict, count: self.count(verdict), total: verdicts().count() }
    }

    /// Returns the subject's own gravest belief about the others, and about how many it has it.
    pub fn own_doubts(self) -> Option<(State, usize)> {
        let states = || self.observers().map(|other| self.record.belief(self.subject, other, self.at).state);
        let gravest = states().max().filter(|state| *state != State::Alive && !self.is_subject_down())?;
        Some((gravest, states().filter(|state| *state == gravest).count()))
    }

    pub fn activity(self) -> Activity<'a> {
        if !self.record.heartbeats.is_empty() {
            return Activity::Heartbeats(self.latest_heartbeats());
        }
        self.gossip().or_else(|| self.probe().map(Activity::Probe)).unwrap_or(Activity::Idle)
    }

    /// Returns whether something that ended at `end` is still shown.
    fn lingers(self, end: Tick) -> bool {
        self.at.0 <= end.0 + self.record.protocol.interval.0 * 3 / 2
    }

    fn latest_heartbeats(self) -> Vec<&'a Hop> {
        let all = &self.record.heartbeats;
        let sent = &all[..all.partition_point(|hop| hop.record.sent <= self.at)];
        let recent = sent.iter().rev().take_while(|hop| hop.record.sent + self.record.protocol.interval > self.at);
        recent.filter(|hop| hop.from == self.subject).collect()
    }

    /// Returns the rumours about the subject that have been sent, in the order received.
    fn sent_rumours(self) -> impl DoubleEndedIterator<Item = &'a Rumour> {
        self.record.rumours.iter().filter(move |rumour| {
            // A delayed message would hide what happens meanwhile.
            rumour.about == self.subject
                && rumour.hop.record.sent <= self.at
                && rumour.hop.end() <= self.at + self.record.protocol.interval
        })
    }

    fn gossip(self) -> Option<Activity<'a>> {
        let latest = self.sent_rumours().rfind(|rumour| rumour.hop.end() <= self.at)?;
        if !self.lingers(latest.hop.end()) {
            return None;
        }
        let is_accusation = |rumour: &Rumour| rumour.hop.to == self.subject;
        if is_accusation(latest) {
            return Some(Activity::Gossip { spread: Vec::new(), accusation: Some(latest) });
        }

        let spread = self.sent_rumours().filter(|it| !is_accusation(it) && it.is_same_news(latest)).collect();
        let is_refutation = latest.state == State::Alive;
        let accusation = if is_refutation {
            self.sent_rumours().find(|it| is_accusation(it) && it.incarnation + 1 == latest.incarnation)
        } else {
            None
        };
        Some(Activity::Gossip { spread, accusation })
    }

    /// Returns the probe to show. Probes overlap, so one that needs helpers or fails stays until it can have been read.
    fn probe(self) -> Option<&'a Probe> {
        let interval = self.record.protocol.interval;
        let started = self.record.probes.iter().take_while(|probe| probe.start <= self.at);
        let mut shown: Option<&Probe> = None;
        for probe in started.filter(|probe| probe.about == self.subject) {
            let is_busy = shown.is_some_and(|shown| {
                let is_eventful = !shown.is_answered || !shown.helpers(shown.end).is_empty();
                is_eventful && probe.start.0 < shown.end.0 + interval.0 / 2
            });
            if !is_busy {
                shown = Some(probe);
            }
        }
        // The acks of a server that has since crashed would say that it is running.
        let is_outdated = |probe: &Probe| probe.is_answered && probe.end <= self.at && self.is_subject_down();
        shown.filter(|probe| self.lingers(probe.end) && !is_outdated(probe))
    }
}
