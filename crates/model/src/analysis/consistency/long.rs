//! Checks a history of any length for linearizability, key by key, and narrows its first violation to a conflict.
//!
//! Linearizability is local: a history is linearizable if each key's history is (Herlihy and Wing 1990). Program
//! order between equal times is the exception. Where it does not fit the keys' orders, `across_keys` looks for a
//! conflict, and `joint_search` for an order. If neither finds one, the history is undecided.

use std::rc::Rc;

use super::joint_search::JointSearch;
use super::register_search::{Access, Finding, INITIAL, RegisterSearch, Test, merge_unobserved};
use super::shrink::Shrinker;
use super::timeline::{Interner, sorted_by};
use super::{
    Assessment, Completion, Conflict, Evidence, FULL_BUDGET, History, Model, Obstacle, OpKind, Verdict, across_keys,
    explain,
};
use crate::job::Job;

/// The steps per operation that a key may take even if other keys have used up the budget.
const RESERVED_STEPS: u64 = 50;
/// How many operations may be looked at in all for violations across keys. Each crossing looks at every operation.
const CROSSING_BUDGET: usize = 2_000_000;

/// The job that checks linearizability. If it holds, so do the other models; otherwise they stay undecided.
pub struct LongCheck {
    history: Rc<History>,
    /// Each key's operations, by start time.
    keys: Vec<Vec<Access>>,
    n_checked: usize,
    search: Option<RegisterSearch>,
    steps_left: u64,
    orders: Vec<Vec<usize>>,
    obstacle: Option<Obstacle>,
    /// The earliest violation so far, with its key.
    violation: Option<(usize, Access)>,
    /// Once all keys are checked, shrinks the violation. Its suspects are indices into the key's operations.
    shrinker: Option<Shrinker>,
    /// Once all keys are checked, the instants that are left to check across keys, latest first.
    crossings: Option<Vec<Vec<usize>>>,
    /// Whether the keys' orders do not fit together.
    has_cycle: bool,
    joint_search: Option<JointSearch>,
}

impl LongCheck {
    pub fn new(history: Rc<History>) -> LongCheck {
        let keys = if history.is_timed { accesses_by_key(&history) } else { Vec::new() };
        LongCheck {
            keys,
            crossings: None,
            obstacle: (!history.is_timed).then_some(Obstacle::NoTimes),
            history,
            n_checked: 0,
            search: None,
            steps_left: FULL_BUDGET,
            orders: Vec::new(),
            violation: None,
            shrinker: None,
            has_cycle: false,
            joint_search: None,
        }
    }

    /// Returns the next search, or `None` if the result is known.
    fn next_search(&mut self) -> Option<RegisterSearch> {
        if let Some(accesses) = self.keys.get(self.n_checked) {
            let until = self.violation.map_or(u64::MAX, |(_, culprit)| culprit.to);
            let budget = self.steps_left.max(RESERVED_STEPS * accesses.len() as u64);
            return Some(RegisterSearch::new(accesses.clone(), until, budget));
        }
        let (key, culprit) = self.violation?;
        let started = &self.keys[key][..self.keys[key].partition_point(|access| access.from <= culprit.to)];
        let shrinker = self.shrinker.get_or_insert_with(|| {
            self.steps_left = FULL_BUDGET;
            Shrinker::new(0..started.len())
        });
        let kept = shrinker.trial()?;
        if self.steps_left == 0 {
            shrinker.is_minimal = false;
            return None;
        }
        Some(RegisterSearch::new(relaxed(started, &kept), culprit.to, self.steps_left.div_ceil(4)))
    }

    fn record(&mut self, finding: Finding) {
        match (&mut self.shrinker, finding) {
            (Some(shrinker), Finding::GaveUp(_)) => return shrinker.record(None),
            (Some(shrinker), finding) => return shrinker.record(Some(matches!(finding, Finding::Violation(_)))),
            (None, Finding::Order(order)) => self.orders.push(order),
            (None, Finding::Violation(culprit)) => self.violation = Some((self.n_checked, culprit)),
            (None, Finding::GaveUp(obstacle)) => self.obstacle = Some(obstacle),
        }
        self.n_checked += 1;
    }

    /// Once the keys are done, does the next piece of work across keys. Returns the result if it is then known.
    fn check_across_keys(&mut self, units: u32) -> Option<Assessment> {
        if self.violation.is_some() {
            return Some(self.assessment());
        }

        if self.crossings.is_none() {
            self.list_crossings();
        }
        if let Some(crossing) = self.crossings.as_mut().and_then(Vec::pop) {
            return across_keys::conflict(&self.history, &crossing).map(forbidden);
        }

        if self.has_cycle && self.obstacle.is_none() {
            let search =
                self.joint_search.get_or_insert_with(|| JointSearch::new(&self.history, &self.keys, &self.orders));
            if !search.advance(units.max(1).into()) {
                return None;
            }
            match search.key_orders() {
                Some(orders) => self.orders = orders,
                None => self.obstacle = Some(Obstacle::EqualTimes),
            }
        }
        Some(self.assessment())
    }

    /// Lists the earliest crossings at which the keys' orders are not known to fit together.
    fn list_crossings(&mut self) {
        let mut crossings = Vec::new();
        if self.keys.len() > 1 {
            let is_held_up = across_keys::held_up(&self.history, &self.orders);
            let lacks_an_order = self.orders.len() < self.keys.len();
            self.has_cycle = is_held_up.contains(&true);

            crossings = across_keys::crossings(&self.history);
            crossings.retain(|crossing| lacks_an_order || crossing.iter().any(|op| is_held_up[*op]));
            crossings.drain(..crossings.len().saturating_sub(CROSSING_BUDGET / self.history.ops.len()));
        }
        self.crossings = Some(crossings);
    }

    fn assessment(&mut self) -> Assessment {
        let model = Model::Linearizable;
        if let (Some((key, culprit)), Some(shrinker)) = (self.violation, &self.shrinker) {
            let ops: Vec<usize> = shrinker.conflict().into_iter().map(|nth| self.keys[key][nth].op).collect();
            return forbidden(explain::conflict(&self.history, model, &ops, culprit.op, shrinker.is_minimal));
        }

        if let Some(obstacle) = self.obstacle {
            let mut verdicts = [Verdict::Undecided(Obstacle::TooLong); 6];
            verdicts[model as usize] = Verdict::Undecided(obstacle);
            return Assessment { verdicts, model, evidence: Evidence::None };
        }

        let evidence = Evidence::KeyOrders(std::mem::take(&mut self.orders));
        Assessment { verdicts: [Verdict::Allowed; 6], model, evidence }
    }
}

impl Job for LongCheck {
    type Output = Assessment;

    fn advance(&mut self, units: u32) -> Option<Assessment> {
        let Some(mut search) = self.search.take().or_else(|| self.next_search()) else {
            return self.check_across_keys(units);
        };
        match search.advance(units.max(1).into()) {
            Some(finding) => {
                self.steps_left = self.steps_left.saturating_sub(search.n_steps);
                self.record(finding);
            }
            None => self.search = Some(search),
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let current_key = match &self.search {
            Some(search) if self.shrinker.is_none() => search.done_permille(),
            _ => 0,
        };
        let all_keys = self.n_checked as u64 * 1_000 + current_key;
        // The keys make up the first nine tenths.
        (all_keys * 9 / (10 * self.keys.len().max(1) as u64)) as u16
    }
}

fn forbidden(conflict: Conflict) -> Assessment {
    let mut verdicts = [Verdict::Undecided(Obstacle::TooLong); 6];
    verdicts[0] = Verdict::Forbidden;
    Assessment { verdicts, model: Model::Linearizable, evidence: Evidence::Conflict(conflict) }
}

fn accesses_by_key(history: &History) -> Vec<Vec<Access>> {
    let intervals = history.intervals();
    let mut key_ids = Interner::default();
    let mut keys = Vec::<(Interner, Vec<Access>)>::new();
    for index in sorted_by(intervals.len(), &|index| (0, intervals[index][0])) {
        let key = key_ids.id(&history.ops[index].key);
        if key == keys.len() {
            let mut values = Interner::default();
            assert_eq!(values.id(&history.initial), INITIAL as usize);
            keys.push((values, Vec::new()));
        }
        let (values, accesses) = &mut keys[key];
        accesses.push(access(history, index, intervals[index], values));
    }
    keys.into_iter().map(|(_, accesses)| accesses).collect()
}

/// Converts operation `index` for the search. `values` numbers the values of its key.
fn access<'a>(history: &'a History, index: usize, [from, to]: [u64; 2], values: &mut Interner<'a>) -> Access {
    let op = &history.ops[index];
    let test = match (op.kind, op.completion) {
        (OpKind::Write, _) => Test::Any,
        (OpKind::Read, _) => Test::Is(values.id(&op.value) as u32),
        (OpKind::Cas, Completion::Failed) => Test::IsNot(values.id(&op.expected) as u32),
        (OpKind::Cas, _) => Test::Is(values.id(&op.expected) as u32),
    };
    let write = op.writes().then(|| values.id(&op.value) as u32);

    let previous = history.ops[..index].last();
    let is_tied = previous.is_some_and(|previous| previous.end == op.start && previous.client == op.client);
    let client = op.client as u32;
    Access { op: index, client, test, write, from, to, is_optional: op.is_timed_out(), is_tied, has_follower: false }
}

/// Relaxes the accesses whose indices are not in `kept`, which is sorted.
fn relaxed(accesses: &[Access], kept: &[usize]) -> Vec<Access> {
    let relax = |(nth, access): (usize, &Access)| match kept.binary_search(&nth) {
        Ok(_) => Some(*access),
        Err(_) => access.write.map(|_| Access { test: Test::Any, is_optional: true, ..*access }),
    };
    let mut relaxed: Vec<Access> = accesses.iter().enumerate().filter_map(relax).collect();
    merge_unobserved(&mut relaxed);
    // Of the writes that end before anything kept starts, one for each value is enough.
    let start = kept.first().map_or(u64::MAX, |first| accesses[*first].from);
    let mut early = Vec::new();
    relaxed.retain(|access| {
        let is_new = access.to >= start || !early.contains(&access.write);
        early.extend((is_new && access.to < start).then_some(access.write));
        is_new
    });
    relaxed
}
