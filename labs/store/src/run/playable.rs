//! A run with its pace on screen. Playback slows down while a message is inside a region, and rests after each result,
//! so that both 2 ms and 82 ms can be watched.

use faultline_model::analysis::explain::AnomalyKind;
use faultline_model::partitioning::store::{Client, Epoch, Hop, RequestRecord, Scenario, Status, StoreRun};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Timeline;

/// Screen time for one simulated millisecond, in milliseconds: by default, with a message inside a region, and at
/// either end of a journey between regions.
const QUICK_SCREEN_MS: u16 = 12;
const LOCAL_SCREEN_MS: u16 = 700;
const REMOTE_SCREEN_MS: u16 = 330;
/// The same after a request has succeeded, and after one has not.
const REST_SCREEN_MS: u16 = 800;
const LONG_REST_SCREEN_MS: u16 = 1_400;
const MS: u64 = Tick::MILLISECOND.0;

pub struct Playable {
    pub run: StoreRun,
    /// The set of nodes to which writes are sent late.
    pub delayed: u32,
    end: Tick,
    /// Screen time for each millisecond.
    pace: Vec<u16>,
    /// Whether something happens at the start of each millisecond.
    has_event: Vec<bool>,
}

impl Playable {
    /// Returns whether the request with this index is a read that goes back without being stale.
    pub fn goes_back(&self, index: usize) -> bool {
        let anomaly = self.run.facts().anomaly_of(OpId(index as u32), self.end);
        anomaly.is_some_and(|anomaly| anomaly.kind == AnomalyKind::NonMonotonicRead)
    }

    /// Simulates a scenario up to `end`.
    pub fn new(scenario: &Scenario, end: Tick) -> Playable {
        let run = StoreRun::new(scenario, end);
        let mut playable = Playable { run, delayed: scenario.delayed, end, pace: Vec::new(), has_event: Vec::new() };
        (playable.pace, playable.has_event) = playable.pace_and_events();
        playable
    }

    /// Returns the screen time of each millisecond, and whether something happens at its start.
    fn pace_and_events(&self) -> (Vec<u16>, Vec<bool>) {
        let n_ms = (self.end.0 / MS + 1) as usize;
        let mut pace = vec![QUICK_SCREEN_MS; n_ms];
        let mut has_event = vec![false; n_ms];
        let mut mark_event = |at: Tick| {
            if let Some(has_event) = has_event.get_mut((at.0 / MS) as usize) {
                *has_event = true;
            }
        };
        let mut slow_down = |at: Tick, screen_ms: u16| {
            if let Some(pace) = pace.get_mut((at.0 / MS) as usize) {
                *pace = screen_ms.max(*pace);
            }
        };

        // A message is slow in its first and in its last millisecond.
        for hop in self.run.hops() {
            let screen_ms = if hop.due - hop.sent > Tick::MILLISECOND { REMOTE_SCREEN_MS } else { LOCAL_SCREEN_MS };
            for (event_at, slow_at) in [(hop.sent, hop.sent), (hop.due, hop.due - Tick::MILLISECOND)] {
                if self.is_drawn(hop, slow_at) {
                    mark_event(event_at);
                    slow_down(slow_at, screen_ms);
                }
            }
        }

        for request in self.run.requests() {
            mark_event(request.invoked);
            if let Some((at, status)) = request.result.filter(|(at, _)| self.is_followed(request, *at)) {
                mark_event(at);
                slow_down(at, if status == Status::Ok { REST_SCREEN_MS } else { LONG_REST_SCREEN_MS });
            }
        }

        for epoch in self.run.epochs() {
            mark_event(epoch.from);
        }
        (pace, has_event)
    }

    /// Returns the states up to a time, ending with the one in force.
    pub fn epochs_until(&self, at: Tick) -> &[Epoch] {
        let epochs = self.run.epochs();
        &epochs[..epochs.partition_point(|epoch| epoch.from <= at)]
    }

    pub fn epoch(&self, at: Tick) -> &Epoch {
        &self.run.epochs()[self.epochs_until(at).len() - 1]
    }

    /// Returns the requests that have been sent by a time.
    pub fn requests_until(&self, at: Tick) -> &[RequestRecord] {
        let requests = self.run.requests();
        &requests[..requests.partition_point(|request| request.invoked <= at)]
    }

    /// Returns whether a request is for the key that is selected at a time.
    pub fn is_followed(&self, request: &RequestRecord, at: Tick) -> bool {
        request.key == self.epoch(at).key.name
    }

    /// Returns whether a message is in the picture. One that is lost is not, nor is one that nobody waits for any
    /// more, unless it carries a write to a replica.
    pub fn is_drawn(&self, hop: &Hop, at: Tick) -> bool {
        let request = &self.run.requests()[hop.request];
        let epoch = self.epoch(at);
        let topology = epoch.cluster.topology();
        let home = request.client.home(topology.n_regions());
        let is_linked = topology.node(hop.node).is_some_and(|node| epoch.faults.are_linked(home, node.region));
        let is_awaited = request.result.is_none_or(|(returned, _)| at < returned);
        let carries_write = request.client == Client::Writer && !hop.is_reply;
        let still_matters = is_awaited || carries_write;
        let is_in_flight = at < hop.due && is_linked;
        is_in_flight && still_matters && self.is_followed(request, at)
    }

    /// Returns the time of the first result of this client's that comes after a time.
    pub fn next_result(&self, client: Client, after: Tick) -> Tick {
        let request = self.run.requests().iter().find(|it| it.client == client && it.invoked > after);
        request.and_then(|it| it.result).map_or(self.end, |(at, _)| at)
    }

    fn stops(&self, ms: std::ops::Range<u64>) -> impl DoubleEndedIterator<Item = Tick> {
        ms.filter(|ms| self.has_event.get(*ms as usize) == Some(&true)).map(|ms| Tick(ms * MS))
    }
}

impl Timeline for Playable {
    fn end(&self) -> Tick {
        self.end
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.stops(at.0 / MS + 1..self.has_event.len() as u64).next()
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.stops(0..at.0.div_ceil(MS)).next_back()
    }

    /// Spans of time are screen time here.
    fn speed(&self) -> u64 {
        Tick::SECOND.0
    }

    fn after(&self, mut at: Tick, span: Tick) -> Tick {
        let mut left = span.0;
        while let Some(&pace) = self.pace.get((at.0 / MS) as usize) {
            let rest = MS - at.0 % MS;
            let pace = u64::from(pace);
            if left < rest * pace {
                return at + Tick(left.div_ceil(pace));
            }
            at = at + Tick(rest);
            left -= rest * pace;
        }
        at
    }

    fn is_open_ended(&self) -> bool {
        true
    }
}
