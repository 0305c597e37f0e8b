//! The search for a linearization of one register's operations, in histories of any length.
//!
//! It is a depth-first search with just-in-time linearization (Lowe 2017): it goes through the responses in order, and
//! lets operations take effect only when a response forces it to. A state is the next response, the register's value,
//! how many open operations of each lane (see `lanes`) have taken effect, and the timed-out operations that have
//! been used up. These rules keep the search small and complete:
//!
//! - A read takes effect as soon as it fits.
//! - A write that need not take effect does so only if something then reads its value.
//! - Values that nothing compares with count as one, and timed-out operations that do the same are used oldest first.
//! - A state is skipped if an equal one that used up no more timed-out operations has been visited.
//! - A first pass may use each timed-out operation any number of times, which leaves few states. If even that pass gets
//!   stuck, the exact pass only has to reach the same response, and need not exhaust its states.

use std::ops::Range;

use super::Obstacle;
use super::lanes::{Lanes, OpenLane};
use super::timeline::sorted_by;
use super::visited::Visited;

/// The largest number of operations on one key that may be in progress at once, apart from those that time out.
pub const OPEN_MAX: usize = 64;
/// The register's initial value.
pub(super) const INITIAL: u32 = 0;
/// Stands for every value that nothing compares with.
const UNOBSERVED: u32 = u32::MAX;
/// How many cheap checks count as one step.
pub(super) const CHECKS_PER_STEP: usize = 16;

/// What an operation requires of the register's value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Test {
    Any,
    Is(u32),
    IsNot(u32),
}

impl Test {
    pub fn accepts(self, value: u32) -> bool {
        match self {
            Test::Any => true,
            Test::Is(expected) => value == expected,
            Test::IsNot(other) => value != other,
        }
    }
}

/// An operation as the search sees it, with numbered values.
#[derive(Clone, Copy)]
pub(super) struct Access {
    /// Its index in the history.
    pub op: usize,
    pub client: u32,
    pub test: Test,
    pub write: Option<u32>,
    /// The interval in which it can take effect. `to` is `u64::MAX` if it timed out.
    pub from: u64,
    pub to: u64,
    /// Whether it need not take effect.
    pub is_optional: bool,
    /// Whether it starts when its client's previous operation, on any key, ends.
    pub is_tied: bool,
    /// Whether an operation that it touches must wait for it. [`Lanes::new`] sets this.
    pub has_follower: bool,
}

impl Access {
    pub fn is_timed_out(&self) -> bool {
        self.to == u64::MAX
    }
}

/// The result of a search.
pub(super) enum Finding {
    Order(Vec<usize>),
    /// The earliest response that no order explains.
    Violation(Access),
    GaveUp(Obstacle),
}

/// A response, with the operations that are in progress just before it.
struct Response {
    /// Indices into `open`. The operation that responds is the first of the first lane.
    open: Range<usize>,
    /// Whether any of them may depend on the register's value.
    has_tests: bool,
}

/// Timed-out operations with the same test and value. Each can take effect whenever the next one can.
struct Alike {
    test: Test,
    value: u32,
    members: Vec<usize>,
}

#[derive(Clone, Copy)]
struct SearchState {
    response: usize,
    value: u32,
    /// For each open lane, the number of its operations that have taken effect (see [`OpenLane`]).
    done: u64,
    /// The offset in `counts` of how many members of each [`Alike`] are used up.
    used: u32,
    /// Whether an optional write has just taken effect, and nothing has read it yet.
    is_unread: bool,
}

struct SearchFrame {
    state: SearchState,
    /// The number of moves that have been tried.
    n_tried: usize,
    /// The length of `order` in this state.
    n_ordered: usize,
}

pub(super) struct RegisterSearch {
    lanes: Lanes,
    responses: Vec<Response>,
    /// The open lanes of every response.
    open: Vec<OpenLane>,
    timeouts: Vec<Alike>,
    /// For each value, whether a timed-out CAS expects it.
    is_awaited: Vec<bool>,
    /// Whether `responses` ends early, because too many operations were open.
    is_truncated: bool,
    reuses_timeouts: bool,
    /// The response at which the first pass got stuck.
    bound: Option<usize>,
    deepest: usize,
    stack: Vec<SearchFrame>,
    order: Vec<usize>,
    visited: Visited,
    counts: Vec<u16>,
    pub n_steps: u64,
    budget: u64,
}

impl RegisterSearch {
    /// Prepares to explain the responses up to time `until`. `accesses` must be sorted by `from`.
    pub fn new(mut accesses: Vec<Access>, until: u64, budget: u64) -> RegisterSearch {
        merge_unobserved(&mut accesses);
        let mut search = RegisterSearch {
            n_steps: accesses.len() as u64,
            lanes: Lanes::new(accesses),
            responses: Vec::new(),
            open: Vec::new(),
            timeouts: Vec::new(),
            is_awaited: Vec::new(),
            is_truncated: false,
            reuses_timeouts: false,
            bound: None,
            deepest: 0,
            stack: Vec::new(),
            order: Vec::new(),
            visited: Visited::default(),
            counts: Vec::new(),
            budget,
        };
        search.list_responses(until);
        search.group_timeouts();
        search.restart(!search.timeouts.is_empty());
        search
    }

    /// Lists the responses up to time `until` in order, each with the lanes that are open just before it.
    /// It stops early, and sets `is_truncated`, if too many lanes are open at once.
    fn list_responses(&mut self, until: u64) {
        let Lanes { accesses, by_start, .. } = &self.lanes;
        let answered = accesses.iter().filter(|access| !access.is_timed_out());
        let ends: Vec<u64> = answered.map(|access| access.to).filter(|end| *end <= until).collect();
        let ends_in_order = sorted_by(ends.len(), &|nth| (0, ends[nth])).into_iter().map(|nth| ends[nth]);

        let mut in_progress = Vec::<OpenLane>::new();
        let mut taken_bits = 0_u64;
        let mut n_started = 0;

        for at in ends_in_order {
            while let Some(&started) = by_start.get(n_started).filter(|started| accesses[**started].from <= at) {
                n_started += 1;
                if accesses[started].is_timed_out() {
                    continue;
                }
                // An operation that follows another (see `lanes`) joins its lane. Any other operation opens a lane,
                // which needs free bits.
                if self.lanes.leader(started).is_some() {
                    let is_its_lane = |lane: &&mut OpenLane| lane.first as usize + usize::from(lane.len) == started;
                    let lane = in_progress.iter_mut().find(is_its_lane);
                    lane.expect("a leader is open until its followers start").len += 1;
                } else if let Some(lane) = self.lanes.open(started, taken_bits) {
                    taken_bits |= lane.mask();
                    insert_by_response(&mut in_progress, lane, accesses);
                } else {
                    self.is_truncated = true;
                    return;
                }
            }

            let has_tests =
                in_progress.iter().any(|lane| lane.len > 1 || accesses[lane.first as usize].test != Test::Any);
            self.responses.push(Response { open: self.open.len()..self.open.len() + in_progress.len(), has_tests });
            self.open.extend(&in_progress);

            let responder = in_progress.remove(0);
            if responder.len == 1 {
                taken_bits &= !responder.mask();
            } else {
                let rest = OpenLane { first: responder.first + 1, len: responder.len - 1, ..responder };
                insert_by_response(&mut in_progress, rest, accesses);
            }
        }
    }

    fn group_timeouts(&mut self) {
        let lanes = &self.lanes;
        for &index in lanes.by_start.iter().filter(|index| lanes.accesses[**index].is_timed_out()) {
            let Access { test, write: Some(value), from, .. } = lanes.accesses[index] else { continue };
            let is_ready_first = |last: &usize| lanes.accesses[*last].from < from || lanes.leader(*last).is_none();
            let is_alike = |alike: &&mut Alike| {
                (alike.test, alike.value) == (test, value) && alike.members.last().is_some_and(is_ready_first)
            };
            match self.timeouts.iter_mut().find(is_alike) {
                Some(alike) => alike.members.push(index),
                // A CAS is tried before a write, which is of use in more states.
                None if test == Test::Any => self.timeouts.push(Alike { test, value, members: vec![index] }),
                None => self.timeouts.insert(0, Alike { test, value, members: vec![index] }),
            }
            if let Test::Is(expected) = test {
                mark(&mut self.is_awaited, expected);
            }
        }
    }

    fn restart(&mut self, reuses_timeouts: bool) {
        self.reuses_timeouts = reuses_timeouts;
        self.deepest = 0;
        self.visited = Visited::default();
        self.counts = vec![0; self.timeouts.len()];
        self.stack.clear();
        self.order.clear();
        self.enter(SearchState { response: 0, value: INITIAL, done: 0, used: 0, is_unread: false });
    }

    /// Returns the progress in thousandths.
    pub fn done_permille(&self) -> u64 {
        self.n_steps * 1_000 / self.budget.max(self.n_steps).max(1)
    }

    /// Searches for about `steps` steps. Returns the finding once there is one.
    pub fn advance(&mut self, steps: u64) -> Option<Finding> {
        let pause = self.n_steps.saturating_add(steps);
        while self.n_steps < pause {
            let goal = self.bound.unwrap_or(self.responses.len());
            let is_exhausted = self.stack.is_empty();
            if self.deepest >= goal || is_exhausted {
                self.bound = if self.deepest < goal { Some(self.deepest) } else { self.bound };
                if !self.reuses_timeouts {
                    return Some(self.finding(self.is_truncated.then_some(Obstacle::TooConcurrent)));
                }
                self.restart(false);
            } else if self.n_steps > self.budget {
                return Some(self.finding(Some(Obstacle::Budget)));
            } else {
                self.step();
            }
        }
        None
    }

    fn finding(&mut self, obstacle: Option<Obstacle>) -> Finding {
        match (self.bound, obstacle) {
            (Some(response), _) => Finding::Violation(self.responder(response)),
            (None, Some(obstacle)) => Finding::GaveUp(obstacle),
            (None, None) => Finding::Order(std::mem::take(&mut self.order)),
        }
    }

    fn responder(&self, response: usize) -> Access {
        self.lanes.accesses[self.open[self.responses[response].open.start].first as usize]
    }

    fn open_lanes(&self, state: SearchState) -> &[OpenLane] {
        &self.open[self.responses[state.response].open.clone()]
    }

    /// Returns the `nth` open lane's next operation, and the value of `done` once it has taken effect.
    fn next_in_lane(&self, state: SearchState, nth: usize) -> Option<(&Access, u64)> {
        let lane = self.open[self.responses[state.response].open.start + nth];
        Some((&self.lanes.accesses[lane.pending(state.done).next()?], state.done + (1 << lane.shift)))
    }

    /// Makes the next possible move from the top state, or backtracks if there is none.
    fn step(&mut self) {
        let Some(mut frame) = self.stack.pop() else { return };
        self.order.truncate(frame.n_ordered);
        let response = &self.responses[frame.state.response];
        let n_open = response.open.len();
        let n_alike = if response.has_tests { self.timeouts.len() } else { 0 };
        // Without ties, only the operation that responds is ever skipped.
        let n_skips = if self.lanes.has_ties() { n_open } else { 1 };
        let n_moves = n_skips + n_open + n_alike * if self.is_awaited.is_empty() { 1 } else { 2 };
        let first = frame.n_tried;
        let mut next = None;
        while next.is_none() && frame.n_tried < n_moves {
            next = match frame.n_tried.checked_sub(n_skips) {
                None => self.skip(frame.state, frame.n_tried),
                Some(nth) if nth < n_open => self.apply_open(frame.state, nth),
                Some(nth) => self.apply_timeout(frame.state, (nth - n_open) % n_alike, nth - n_open < n_alike),
            };
            frame.n_tried += 1;
        }
        self.n_steps += 1 + ((frame.n_tried - first + n_open) / CHECKS_PER_STEP) as u64;
        if let Some(next) = next {
            self.stack.push(frame);
            self.enter(next);
        }
    }

    /// Passes over the `nth` lane's next operation, if it is optional and responds now or holds up another.
    fn skip(&self, state: SearchState, nth: usize) -> Option<SearchState> {
        let (access, done) = self.next_in_lane(state, nth)?;
        let responds_now = nth == 0;
        let is_useful = access.has_follower || (responds_now && !state.is_unread);
        (access.is_optional && is_useful).then_some(SearchState { done, ..state })
    }

    /// Lets the `nth` lane's next operation take effect, if it is a write that fits.
    fn apply_open(&mut self, state: SearchState, nth: usize) -> Option<SearchState> {
        let (access, done) = self.next_in_lane(state, nth)?;
        let value = access.write?;
        if !fits(access.test, state) {
            return None;
        }
        let op = access.op;

        // An optional write needs a reader. The one that responds is exempt, because its reader may start later.
        let responds_now = nth == 0;
        let is_unread = access.is_optional && !responds_now;
        let has_reader = || self.is_wanted(state, value) || is_marked(&self.is_awaited, value);
        if is_unread && (value == state.value || !has_reader()) {
            return None;
        }
        self.order.push(op);
        Some(SearchState { value, done, is_unread, ..state })
    }

    /// Lets a timed-out operation take effect: for an open operation if `is_direct`, and otherwise for a timed-out CAS.
    fn apply_timeout(&mut self, state: SearchState, nth: usize, is_direct: bool) -> Option<SearchState> {
        let Alike { test, value, ref members } = self.timeouts[nth];
        let is_useful =
            || self.is_wanted(state, value) == is_direct && (is_direct || is_marked(&self.is_awaited, value));
        if value == state.value || !fits(test, state) || !is_useful() {
            return None;
        }
        let counts = state.used as usize;
        let mut used = state.used;
        let index = *members.get(usize::from(self.counts[counts + nth]))?;
        let member = &self.lanes.accesses[index];
        let is_pending = |leader| self.open_lanes(state).iter().any(|lane| lane.pending(state.done).contains(&leader));
        if member.from > self.responder(state.response).to || self.lanes.leader(index).is_some_and(is_pending) {
            return None;
        }
        self.order.push(member.op);
        if !self.reuses_timeouts {
            used = self.counts.len() as u32;
            self.counts.extend_from_within(counts..counts + self.timeouts.len());
            self.counts[used as usize + nth] += 1;
            self.n_steps += (self.timeouts.len() / CHECKS_PER_STEP) as u64;
        }
        Some(SearchState { value, used, is_unread: true, ..state })
    }

    /// Returns whether an open operation that has not taken effect could read `value`.
    fn is_wanted(&self, state: SearchState, value: u32) -> bool {
        self.open_lanes(state).iter().any(|lane| {
            let reads = |access: &Access| access.test != Test::Any && access.test.accepts(value);
            let mut pending = self.lanes.accesses[lane.pending(state.done)].iter();
            pending.find(|access| reads(access) || !access.is_optional).is_some_and(reads)
        })
    }

    /// Lets the reads that fit take effect, passes the responses that are explained, and pushes the state if it is new.
    fn enter(&mut self, state: SearchState) {
        let state = self.settle(state);
        self.deepest = self.deepest.max(state.response);
        if self.visit(state) {
            self.stack.push(SearchFrame { state, n_tried: 0, n_ordered: self.order.len() });
        }
    }

    /// Returns the state after the reads that fit, at the first response that is not yet explained.
    fn settle(&mut self, mut state: SearchState) -> SearchState {
        while let Some(response) = self.responses.get(state.response) {
            let open = &self.open[response.open.clone()];
            for lane in open {
                for access in &self.lanes.accesses[lane.pending(state.done)] {
                    if access.write.is_some() || !access.test.accepts(state.value) {
                        break;
                    }
                    state.done += 1 << lane.shift;
                    state.is_unread = false;
                    self.order.push(access.op);
                }
            }

            let responder = &open[0];
            if state.done & responder.mask() == 0 {
                break;
            }
            state.response += 1;
            state.done -= 1 << responder.shift;
        }
        state
    }

    /// Marks `state` as visited. Returns `false` if an earlier visit covers it, by having used no more timeouts.
    fn visit(&mut self, state: SearchState) -> bool {
        let counts = &self.counts;
        let n = self.timeouts.len();
        let n_steps = &mut self.n_steps;
        let covers = |other: u32| {
            *n_steps += (n / CHECKS_PER_STEP) as u64 + u64::from(other != state.used);
            counts[other as usize..][..n].iter().zip(&counts[state.used as usize..]).all(|(other, own)| other <= own)
        };

        // Skips can carry an unread write past a response, and such a state allows fewer moves than its twin.
        let is_restricted = state.is_unread && self.lanes.has_ties();
        let key = (state.done, u64::from(is_restricted) << 62 | (state.response as u64) << 32 | u64::from(state.value));
        self.visited.insert(key, state.used, covers)
    }
}

/// Returns whether a write with this test may come next. A plain write would make an unread one pointless.
fn fits(test: Test, state: SearchState) -> bool {
    test.accepts(state.value) && !(state.is_unread && test == Test::Any)
}

fn mark(values: &mut Vec<bool>, value: u32) {
    values.resize(values.len().max(value as usize + 1), false);
    values[value as usize] = true;
}

fn is_marked(values: &[bool], value: u32) -> bool {
    values.get(value as usize) == Some(&true)
}

/// Replaces the written values that nothing compares with by a single one.
pub(super) fn merge_unobserved(accesses: &mut [Access]) {
    let mut is_observed = Vec::new();
    for access in &*accesses {
        if let Test::Is(value) | Test::IsNot(value) = access.test {
            mark(&mut is_observed, value);
        }
    }
    for value in accesses.iter_mut().filter_map(|access| access.write.as_mut()) {
        *value = if is_marked(&is_observed, *value) { *value } else { UNOBSERVED };
    }
}

/// Inserts `lane` in order of response, because the lanes that respond soonest most likely took effect first.
fn insert_by_response(lanes: &mut Vec<OpenLane>, lane: OpenLane, accesses: &[Access]) {
    let to = accesses[lane.first as usize].to;
    let place = lanes.partition_point(|other| accesses[other.first as usize].to <= to);
    lanes.insert(place, lane);
}
