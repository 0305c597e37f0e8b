//! A brute-force checker, written from the definitions of the six models. It shares no code with the real one: it tries
//! every subset of the optional operations, every choice of sources and every permutation.

use faultline_model::analysis::consistency::{Completion, History, Model, Op, OpKind};

/// A history in which some operations are relaxed, and the optional ones that take effect have been chosen.
struct Case<'a> {
    history: &'a History,
    kept: &'a [usize],
    effective: Vec<usize>,
}

/// Returns whether `model` allows the history when the operations outside `kept` are relaxed.
pub fn allows(history: &History, model: Model, kept: &[usize]) -> bool {
    let n = history.ops.len();
    let is_optional = |op: usize| history.ops[op].completion == Completion::TimedOut || !kept.contains(&op);
    (0..1_u32 << n).filter(|subset| (0..n).all(|op| subset >> op & 1 == 1 || is_optional(op))).any(|subset| {
        let effective = (0..n).filter(|op| subset >> op & 1 == 1).collect();
        Case { history, kept, effective }.is_allowed(model)
    })
}

/// Returns whether `order` is legal and keeps program order and, for linearizability, real time.
pub fn is_witness(history: &History, model: Model, order: &[usize]) -> bool {
    let kept: Vec<usize> = (0..history.ops.len()).collect();
    let case = Case { history, kept: &kept, effective: order.to_vec() };
    let times = |op: usize| order.iter().filter(|it| **it == op).count();
    kept.iter().all(|op| times(*op) == 1 || times(*op) == 0 && history.ops[*op].completion == Completion::TimedOut)
        && keeps(order, &|a, b| case.must_precede(model, a, b))
        && case.is_legal(order, &|_| true)
}

fn keeps(order: &[usize], precedes: &dyn Fn(usize, usize) -> bool) -> bool {
    order.iter().enumerate().all(|(nth, a)| order[nth + 1..].iter().all(|b| !precedes(*b, *a)))
}

/// Returns whether any permutation of `left` that keeps `precedes` passes `test`, when appended to `order`.
fn any_order(
    order: &mut Vec<usize>,
    left: &[usize],
    precedes: &dyn Fn(usize, usize) -> bool,
    test: &dyn Fn(&[usize]) -> bool,
) -> bool {
    left.is_empty() && test(order)
        || left.iter().filter(|next| left.iter().all(|other| !precedes(*other, **next))).any(|next| {
            order.push(*next);
            let rest: Vec<usize> = left.iter().copied().filter(|op| op != next).collect();
            let is_found = any_order(order, &rest, precedes, test);
            order.pop();
            is_found
        })
}

/// Each read with the write that it returned; `None` is the initial value.
type Sources = [(usize, Option<usize>)];

impl Case<'_> {
    fn op(&self, op: usize) -> &Op {
        &self.history.ops[op]
    }

    fn is_write(&self, op: usize) -> bool {
        self.op(op).kind != OpKind::Read && self.op(op).completion != Completion::Failed
    }

    fn is_read(&self, op: usize) -> bool {
        self.op(op).kind != OpKind::Write && self.kept.contains(&op)
    }

    fn returns(&self, read: usize, source: Option<usize>) -> bool {
        let (op, value) = (self.op(read), source.map_or(&self.history.initial, |write| &self.op(write).value));
        match (op.kind, op.completion) {
            (OpKind::Cas, Completion::Failed) => *value != op.expected,
            (OpKind::Cas, _) => *value == op.expected,
            _ => *value == op.value,
        }
    }

    fn in_program(&self, a: usize, b: usize) -> bool {
        a < b && self.op(a).client == self.op(b).client && self.op(a).completion != Completion::TimedOut
    }

    fn must_precede(&self, model: Model, a: usize, b: usize) -> bool {
        let in_time = self.op(a).completion != Completion::TimedOut && self.op(a).end < self.op(b).start;
        self.in_program(a, b) || model == Model::Linearizable && in_time
    }

    fn latest_write(&self, order: &[usize], nth: usize) -> Option<usize> {
        order[..nth].iter().copied().rfind(|op| self.is_write(*op) && self.op(*op).key == self.op(order[nth]).key)
    }

    fn is_legal(&self, order: &[usize], is_checked: &dyn Fn(usize) -> bool) -> bool {
        let fits = |(nth, op): (usize, &usize)| self.returns(*op, self.latest_write(order, nth));
        order.iter().enumerate().filter(|(_, op)| self.is_read(**op) && is_checked(**op)).all(fits)
    }

    fn visible_to(&self, client: usize) -> Vec<usize> {
        self.effective.iter().copied().filter(|op| self.is_write(*op) || self.op(*op).client == client).collect()
    }

    fn is_allowed(&self, model: Model) -> bool {
        let precedes = |a, b| self.must_precede(model, a, b);
        match model {
            Model::Linearizable | Model::Sequential => {
                any_order(&mut Vec::new(), &self.effective, &precedes, &|order| self.is_legal(order, &|_| true))
            }
            Model::Pram => (0..self.history.clients.len()).all(|client| {
                let is_legal = |order: &[usize]| self.is_legal(order, &|op| self.op(op).client == client);
                any_order(&mut Vec::new(), &self.visible_to(client), &precedes, &is_legal)
            }),
            Model::Causal => self.any_sources(&mut Vec::new(), &|sources| self.is_causal(sources)),
            _ => self.any_sources(&mut Vec::new(), &|sources| self.keeps_sessions(model, sources)),
        }
    }

    fn any_sources(&self, sources: &mut Vec<(usize, Option<usize>)>, test: &dyn Fn(&Sources) -> bool) -> bool {
        let Some(read) = self.effective.iter().copied().filter(|op| self.is_read(*op)).nth(sources.len()) else {
            return test(sources);
        };
        let is_source = |op: &usize| *op != read && self.is_write(*op) && self.op(*op).key == self.op(read).key;
        let candidates = self.effective.iter().copied().filter(is_source).map(Some).chain([None]);
        candidates.filter(|source| self.returns(read, *source)).any(|source| {
            sources.push((read, source));
            let is_found = self.any_sources(sources, test);
            sources.pop();
            is_found
        })
    }

    fn is_causal(&self, sources: &Sources) -> bool {
        let mut pairs: Vec<(usize, usize)> =
            sources.iter().filter_map(|(read, write)| Some(((*write)?, *read))).collect();
        for &a in &self.effective {
            pairs.extend(self.effective.iter().filter(|b| self.in_program(a, **b)).map(|b| (a, *b)));
        }
        while let Some(implied) = pairs
            .iter()
            .find_map(|&(a, b)| pairs.iter().find(|&&(c, d)| b == c && !pairs.contains(&(a, d))).map(|&(_, d)| (a, d)))
        {
            pairs.push(implied);
        }
        let has_view = |client: usize| {
            let is_legal = |order: &[usize]| {
                let mut own =
                    order.iter().enumerate().filter(|(_, op)| self.is_read(**op) && self.op(**op).client == client);
                own.all(|(nth, read)| sources.contains(&(*read, self.latest_write(order, nth))))
            };
            any_order(&mut Vec::new(), &self.visible_to(client), &|a, b| pairs.contains(&(a, b)), &is_legal)
        };
        pairs.iter().all(|(a, b)| a != b) && (0..self.history.clients.len()).all(has_view)
    }

    fn keeps_sessions(&self, model: Model, sources: &Sources) -> bool {
        sources.iter().all(|&(any_read, _)| {
            let Op { client, key, .. } = self.op(any_read);
            let writes: Vec<usize> =
                self.effective.iter().copied().filter(|op| self.is_write(*op) && self.op(*op).key == *key).collect();
            let reads =
                || sources.iter().filter(|(read, _)| (&self.op(*read).client, &self.op(*read).key) == (client, key));
            let is_version_order = |order: &[usize]| {
                let age = |write: Option<usize>| write.and_then(|write| order.iter().position(|it| *it == write));
                reads().all(|&(read, source)| {
                    let mut later = writes.iter().filter(|write| **write == read || self.in_program(read, **write));
                    let earlier: Vec<Option<usize>> = match model {
                        Model::ReadYourWrites => {
                            writes.iter().filter(|it| self.in_program(**it, read)).map(|it| Some(*it)).collect()
                        }
                        _ => reads().filter(|(other, _)| self.in_program(*other, read)).map(|(_, it)| *it).collect(),
                    };
                    later.all(|write| age(Some(*write)) > age(source))
                        && earlier.iter().all(|it| age(*it) <= age(source))
                })
            };
            any_order(&mut Vec::new(), &writes, &|a, b| self.in_program(a, b), &is_version_order)
        })
    }
}
