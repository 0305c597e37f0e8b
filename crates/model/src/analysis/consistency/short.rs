//! The six checks for histories of up to [`SHORT_MAX`] operations, in which a set of operations is a bitmask.
//!
//! Linearizability and sequential consistency search for one order, and remember the states that they have tried. The
//! weaker models try every choice of a source for each read, and check the readers' views after each choice. Only the
//! session guarantees are split by key: store buffering is sequentially consistent on each key, but not on both.

use super::shrink::Shrinker;
use super::timeline::sorted_by;
use super::{Assessment, Evidence, History, Model, Obstacle, SHORT_MAX, Verdict, View, explain};
use crate::lookup::LookupSet;

/// A set of operations.
type Set = u32;
/// A set for each operation.
type Relation = [Set; SHORT_MAX];
/// The initial value, as a member of a set of writes.
const INITIAL: Set = 1 << SHORT_MAX;
const EVERYTHING: Set = Set::MAX;
/// The cost of checking one choice of sources, in steps of the search for an order.
const SOURCE_STEPS: u64 = 8;

/// The budget has run out.
struct GaveUp;

/// Judges a short history, and explains the verdict of `model`. Each search takes at most `budget` steps.
///
/// # Panics
/// If the history has more than [`SHORT_MAX`] operations.
pub fn assess_short(history: &History, model: Model, budget: u64) -> Assessment {
    assert!(!history.is_long(), "a long history needs `LongCheck`");
    let mut checker = Checker::new(history);
    let mut verdicts = [Verdict::Undecided(Obstacle::NoTimes); 6];
    let mut evidence = Evidence::None;

    // The first model, linearizability, needs times.
    for candidate in Model::ALL.into_iter().skip(usize::from(!history.is_timed)) {
        let is_implied =
            Model::ALL.iter().any(|it| it.implies(candidate) && verdicts[*it as usize] == Verdict::Allowed);
        checker.steps_left = budget;
        // A stronger model has settled an implied verdict, so only `model` is still searched, for its witness.
        let skips_search = is_implied && candidate != model;
        let found = if skips_search { Err(GaveUp) } else { checker.witness(candidate, EVERYTHING) };
        verdicts[candidate as usize] = match found {
            Ok(Some(witness)) => {
                if candidate == model {
                    evidence = witness;
                }
                Verdict::Allowed
            }
            Ok(None) => Verdict::Forbidden,
            Err(GaveUp) if is_implied => Verdict::Allowed,
            Err(GaveUp) => Verdict::Undecided(Obstacle::Budget),
        };
    }

    // A model that is undecided by itself forbids whatever a weaker one forbids.
    let searched = verdicts;
    for candidate in Model::ALL {
        if forbidder(candidate, &searched).is_some() {
            verdicts[candidate as usize] = Verdict::Forbidden;
        }
    }

    if let Some(forbidder) = forbidder(model, &searched) {
        checker.steps_left = budget;
        evidence = checker.conflict(forbidder);
    }
    Assessment { verdicts, model, evidence }
}

/// Returns the first model that forbids the history, among `model` and those that it implies.
fn forbidder(model: Model, verdicts: &[Verdict; 6]) -> Option<Model> {
    let mut implied = Model::ALL.into_iter().filter(|other| *other == model || model.implies(*other));
    implied.find(|other| verdicts[*other as usize] == Verdict::Forbidden)
}

fn members(mut set: Set) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let lowest = (set != 0).then(|| set.trailing_zeros() as usize);
        set &= set.wrapping_sub(1);
        lowest
    })
}

fn has(set: Set, op: usize) -> bool {
    set >> op & 1 == 1
}

struct Checker<'a> {
    history: &'a History,
    /// The operations by start time. Trying them in this order gives witnesses that are close to real time.
    by_start: Vec<usize>,
    /// Each operation's predecessors.
    program_order: Relation,
    real_time: Relation,
    same_key: Relation,
    same_client: Relation,
    /// The writes that each operation may have read from.
    candidates: Relation,
    writes: Set,
    /// The operations whose results must be explained, and those that need not take effect. Relaxing changes both.
    reads: Set,
    optional: Set,
    steps_left: u64,
}

/// The constraints on an order, and the state of the search for it.
struct OrderSearch {
    ops: Set,
    predecessors: Relation,
    /// The writes that may be the latest to an operation's key when it takes effect.
    latest_allowed: Relation,
    skippable: Set,
    order: Vec<usize>,
    visited: LookupSet<(Set, Set)>,
}

impl<'a> Checker<'a> {
    fn new(history: &'a History) -> Checker<'a> {
        let ops = &history.ops;
        let intervals = history.intervals();
        let set = |is_in: &dyn Fn(usize) -> bool| (0..ops.len()).fold(0, |set, a| set | Set::from(is_in(a)) << a);
        let relation = |holds: &dyn Fn(usize, usize) -> bool| -> Relation {
            std::array::from_fn(|b| if b < ops.len() { set(&|a| holds(a, b)) } else { 0 })
        };
        let mut candidates = relation(&|write, read| ops[read].can_read_from(&ops[write]));
        for (op, candidates) in ops.iter().zip(&mut candidates) {
            *candidates |= if op.accepts(&history.initial) { INITIAL } else { 0 };
        }
        Checker {
            history,
            by_start: sorted_by(ops.len(), &|index| (0, ops[index].start.into())),
            program_order: relation(&|a, b| history.in_program_order(a, b)),
            real_time: relation(&|a, b| intervals[a][1] < intervals[b][0] || history.in_program_order(a, b)),
            same_key: relation(&|a, b| ops[a].key == ops[b].key),
            same_client: relation(&|a, b| ops[a].client == ops[b].client),
            candidates,
            writes: set(&|op| ops[op].writes()),
            reads: 0,
            optional: 0,
            steps_left: 0,
        }
    }

    fn spend(&mut self, steps: u64) -> Result<(), GaveUp> {
        self.steps_left = self.steps_left.checked_sub(steps).ok_or(GaveUp)?;
        Ok(())
    }

    /// Searches for a witness, with the operations outside `kept` relaxed. Returns `None` if there is none.
    fn witness(&mut self, model: Model, kept: Set) -> Result<Option<Evidence>, GaveUp> {
        self.reads = 0;
        self.optional = !kept;
        for (index, op) in self.history.ops.iter().enumerate() {
            self.reads |= Set::from(op.reads()) << index & kept;
            self.optional |= Set::from(op.is_timed_out()) << index;
        }
        let all = self.reads | self.writes;
        if let Model::Linearizable | Model::Sequential = model {
            let predecessors = if model == Model::Linearizable { self.real_time } else { self.program_order };
            let allowed = std::array::from_fn(|op| if has(self.reads, op) { self.candidates[op] } else { EVERYTHING });
            return Ok(self.find_order(all, predecessors, allowed, self.optional)?.map(Evidence::Order));
        }
        let mut views = Vec::new();
        let mut sources = [0; SHORT_MAX];
        let mut rest = all;
        while let Some(first) = members(rest).next() {
            let part = if let Model::Causal | Model::Pram = model { rest } else { rest & self.same_key[first] };
            let Some(found) = self.choose_sources(model, part, &mut sources)? else { return Ok(None) };
            views.extend(found);
            rest &= !part;
        }
        let source_of = |read: usize| Some((read, members(sources[read] & !INITIAL).next()?));
        Ok(Some(Evidence::Views { views, sources: members(all).filter_map(source_of).collect() }))
    }

    fn find_order(
        &mut self,
        ops: Set,
        predecessors: Relation,
        latest_allowed: Relation,
        skippable: Set,
    ) -> Result<Option<Vec<usize>>, GaveUp> {
        // Most searches are so short that growing an empty table would be a large part of their cost.
        let visited = LookupSet::with_capacity(64);
        let mut search = OrderSearch { ops, predecessors, latest_allowed, skippable, order: Vec::new(), visited };
        Ok(self.extend(&mut search, ops, 0)?.then_some(search.order))
    }

    /// Extends the order by the operations in `left`, and returns whether that is possible. `latest` has the last write
    /// so far to each key.
    fn extend(&mut self, search: &mut OrderSearch, left: Set, latest: Set) -> Result<bool, GaveUp> {
        if left == 0 {
            return Ok(true);
        }
        if !search.visited.insert((left, latest)) {
            return Ok(false);
        }
        self.spend(1)?;

        for nth in 0..self.by_start.len() {
            let op = self.by_start[nth];
            let is_ready = has(left, op) && search.predecessors[op] & search.ops & left == 0;
            if !is_ready {
                continue;
            }
            let rest = left & !(1 << op);
            if has(search.skippable, op) && self.extend(search, rest, latest)? {
                return Ok(true);
            }

            let latest_to_key = latest & self.same_key[op];
            let source = if latest_to_key == 0 { INITIAL } else { latest_to_key };
            let fits_now = search.latest_allowed[op] & source != 0;
            if !fits_now {
                continue;
            }

            let is_write = has(self.writes, op);
            let latest_after = if is_write { (latest & !latest_to_key) | (1 << op) } else { latest };
            search.order.push(op);
            if self.extend(search, rest, latest_after)? {
                return Ok(true);
            }
            search.order.pop();

            // A read that fits now gains nothing by waiting.
            if !is_write {
                break;
            }
        }
        Ok(false)
    }

    /// Gives a source to each read in `ops` that has none in `sources`, and returns the views that result.
    fn choose_sources(&mut self, model: Model, ops: Set, sources: &mut Relation) -> Result<Option<Vec<View>>, GaveUp> {
        self.spend(SOURCE_STEPS)?;

        // An optional write takes effect only if somebody reads it.
        let effective = ops & sources.iter().fold(!self.optional, |set, source| set | source);
        let sourced = members(effective).filter(|op| sources[*op] != 0).fold(0, |set, op| set | 1 << op);
        let views = match model {
            Model::Causal | Model::Pram => self.views(model, effective, sourced, sources)?,
            _ => self.version_orders(model, effective, sourced, sources),
        };
        if views.is_none() {
            return Ok(None);
        }

        // The read with the fewest candidates fails soonest.
        let next = members(effective & self.reads & !sourced).min_by_key(|read| self.candidates[*read].count_ones());
        let Some(read) = next else { return Ok(views) };
        let candidates = self.candidates[read];
        for source in members(candidates & INITIAL).chain(members(candidates & !INITIAL)) {
            sources[read] = 1 << source;
            if let Some(views) = self.choose_sources(model, ops, sources)? {
                return Ok(Some(views));
            }
        }
        sources[read] = 0;
        Ok(None)
    }

    /// Splits a set of reads by client.
    fn by_client(&self, reads: Set) -> Vec<(usize, Set)> {
        let own = |read: usize| reads & self.same_client[read];
        let firsts = members(reads).filter(|read| own(*read).trailing_zeros() as usize == *read);
        firsts.map(|read| (self.history.ops[read].client, own(read))).collect()
    }

    /// Orders all writes and its own reads for each client, under causal consistency or PRAM.
    fn views(&mut self, model: Model, ops: Set, reads: Set, sources: &Relation) -> Result<Option<Vec<View>>, GaveUp> {
        let mut before = self.program_order;
        if model == Model::Causal {
            members(ops).for_each(|op| before[op] = (before[op] | sources[op]) & ops);
            // Warshall's transitive closure.
            for via in members(ops) {
                for op in members(ops) {
                    before[op] |= if has(before[op], via) { before[via] } else { 0 };
                }
            }
            if members(ops).any(|op| has(before[op], op)) {
                return Ok(None);
            }
        }
        let mut views = Vec::new();
        for (client, own) in self.by_client(reads) {
            let allowed = std::array::from_fn(|op| if has(own, op) { sources[op] } else { EVERYTHING });
            let Some(order) = self.find_order(ops & self.writes | own, before, allowed, 0)? else { return Ok(None) };
            views.push(View { client, key: None, order });
        }
        Ok(Some(views))
    }

    /// Orders the writes to one key for each client, under a session guarantee.
    fn version_orders(&self, model: Model, ops: Set, reads: Set, sources: &Relation) -> Option<Vec<View>> {
        let writes = ops & self.writes;
        let views = self.by_client(reads).into_iter().map(|(client, own)| {
            let older = self.older_versions(model, writes, own, sources)?;
            let order = self.oldest_first(writes, &older)?;
            let key = self.history.ops[own.trailing_zeros() as usize].key.clone();
            Some(View { client, key: Some(key), order })
        });
        views.collect()
    }

    /// Returns what must be older than each write, given one client's `reads`. Returns `None` if a read returns the
    /// initial value although the guarantee requires a write.
    fn older_versions(&self, model: Model, writes: Set, reads: Set, sources: &Relation) -> Option<Relation> {
        let mut older = self.program_order;
        for read in members(reads) {
            let source = sources[read];
            for write in members(writes).filter(|write| *write == read || has(self.program_order[*write], read)) {
                older[write] |= source;
            }

            let earlier = self.program_order[read];
            let seen = match model {
                Model::ReadYourWrites => earlier & writes,
                _ => members(earlier & reads).fold(0, |seen, other| seen | sources[other]),
            };
            if source != INITIAL {
                older[source.trailing_zeros() as usize] |= seen & !source;
            } else if seen & !INITIAL != 0 {
                return None;
            }
        }
        Some(older)
    }

    /// Sorts `writes` topologically. Returns `None` if `older` has a cycle among them.
    fn oldest_first(&self, writes: Set, older: &Relation) -> Option<Vec<usize>> {
        let mut order = Vec::new();
        let mut left = writes;
        while left != 0 {
            let oldest = *self.by_start.iter().find(|write| has(left, **write) && older[**write] & left == 0)?;
            order.push(oldest);
            left &= !(1 << oldest);
        }
        Some(order)
    }

    /// Finds a minimal conflict in a history that `model` forbids. Late reads are relaxed first, and writes last.
    fn conflict(&mut self, model: Model) -> Evidence {
        let latest_first = |set: Set| self.by_start.iter().rev().copied().filter(move |op| has(set, *op));
        let mut shrinker = Shrinker::new(latest_first(!self.writes).chain(latest_first(self.writes)));
        while let Some(kept) = shrinker.trial() {
            let found = self.witness(model, kept.into_iter().fold(0, |set, op| set | 1 << op));
            shrinker.record(found.ok().map(|witness| witness.is_none()));
        }
        let ops = shrinker.conflict();
        let culprit = ops.iter().copied().max_by_key(|op| self.history.ops[*op].end).unwrap_or_default();
        Evidence::Conflict(explain::conflict(self.history, model, &ops, culprit, shrinker.is_minimal))
    }
}
