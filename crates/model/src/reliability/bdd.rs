//! Reduced ordered binary decision diagrams (BDDs; Bryant 1986), for exact availability when components repeat.
//!
//! A component that appears twice makes the branches of a block diagram dependent, so their probabilities cannot simply
//! be multiplied. A BDD tests one variable at a time in a fixed order and shares equal subfunctions. The Shannon
//! expansion P(f) = p·P(f | x up) + q·P(f | x down) is then exact regardless of repetition.
//!
//! P(up) and P(down) are both computed as sums of positive terms, so an unavailability of 10⁻³⁰ keeps full precision.
//!
//! The caller chooses the variable order. A bad one can make the BDD large, hence [`NODES_MAX`]. Reordering, complement
//! edges and garbage collection are not implemented, since diagrams of this size do not need them.

use std::fmt;

use crate::lookup::LookupMap;
use crate::statistics::probability::Probability;

/// Maximum number of nodes in one BDD. Memo tables may hold four times as many entries.
pub const NODES_MAX: usize = 50_000;

/// A memo table from three indices to one.
type Memo = LookupMap<(u32, u32, u32), u32>;

/// A Boolean function, identified by the index of its root node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ref(u32);

/// The constant false function.
pub const DOWN: Ref = Ref(0);
/// The constant true function.
pub const UP: Ref = Ref(1);

/// Error for a BDD that would need more than [`NODES_MAX`] nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLarge;

/// A node store for Boolean functions over the variables 0, 1, …, tested in that order.
#[derive(Clone, Debug)]
pub struct Bdd {
    /// The first two nodes are the terminals. A node's children always precede it.
    nodes: Vec<Node>,
    /// The unique table, which maps each node to its index.
    unique: Memo,
    /// Memoised results of [`Bdd::ite`].
    memo: Memo,
}

#[derive(Clone, Copy, Debug)]
struct Node {
    variable: u32,
    if_down: Ref,
    if_up: Ref,
}

/// Variable index of the terminals, which sorts after every real variable.
const NO_VARIABLE: u32 = u32::MAX;

impl Bdd {
    /// Creates a store that contains only the two terminals.
    pub fn new() -> Bdd {
        let constant = |at| Node { variable: NO_VARIABLE, if_down: at, if_up: at };
        Bdd { nodes: vec![constant(DOWN), constant(UP)], unique: Memo::default(), memo: Memo::default() }
    }

    /// Returns the function that is up exactly when `variable` is.
    pub fn variable(&mut self, variable: u32) -> Result<Ref, TooLarge> {
        self.node(variable, DOWN, UP)
    }

    /// Builds the if-then-else function: `g` where `f` is up, otherwise `h`.
    ///
    /// # Errors
    /// Fails if the store would grow beyond [`NODES_MAX`].
    pub(crate) fn ite(&mut self, f: Ref, g: Ref, h: Ref) -> Result<Ref, TooLarge> {
        match (f, g, h) {
            (UP, ..) => return Ok(g),
            (DOWN, ..) => return Ok(h),
            (_, UP, DOWN) => return Ok(f),
            _ if g == h => return Ok(g),
            _ => {}
        }
        let key = (f.0, g.0, h.0);
        if let Some(&known) = self.memo.get(&key) {
            return Ok(Ref(known));
        }
        let top = [f, g, h].map(|at| self.at(at).variable).into_iter().min().unwrap_or(NO_VARIABLE);
        // The depth of this recursion is at most the number of variables.
        let [(f_down, f_up), (g_down, g_up), (h_down, h_up)] = [f, g, h].map(|at| self.cofactors(at, top));
        let if_down = self.ite(f_down, g_down, h_down)?;
        let if_up = self.ite(f_up, g_up, h_up)?;
        let result = self.node(top, if_down, if_up)?;
        if self.memo.len() >= 4 * NODES_MAX {
            return Err(TooLarge);
        }
        self.memo.insert(key, result.0);
        Ok(result)
    }

    /// Builds the function that is up when at least `k` of the members are.
    ///
    /// # Errors
    /// Fails if the store would grow beyond [`NODES_MAX`].
    pub fn at_least(&mut self, k: usize, members: &[Ref]) -> Result<Ref, TooLarge> {
        // `row[j]` means "at least j of the members from the i-th on are up".
        //
        // At most i earlier members are up, so only j ≥ k − i is needed.
        let mut row = vec![DOWN; k + 1];
        row[0] = UP;
        for (i, &member) in members.iter().enumerate().rev() {
            for j in (k.saturating_sub(i).max(1)..=k).rev() {
                row[j] = self.ite(member, row[j - 1], row[j])?;
            }
        }
        Ok(row[k])
    }

    /// Returns the number of non-terminal nodes reachable from `root`.
    pub fn size(&self, root: Ref) -> usize {
        let mut is_needed = vec![false; root.0 as usize + 1];
        is_needed[root.0 as usize] = true;
        for i in (2..is_needed.len()).rev() {
            if is_needed[i] {
                is_needed[self.nodes[i].if_down.0 as usize] = true;
                is_needed[self.nodes[i].if_up.0 as usize] = true;
            }
        }
        is_needed.iter().skip(2).filter(|needed| **needed).count()
    }

    /// Returns the probability that the function is up, given the probability of each variable.
    ///
    /// # Panics
    /// Panics if `variables` has no entry for a variable of the function.
    pub fn probability(&self, root: Ref, variables: &[Probability]) -> Probability {
        self.probabilities(root, variables)[root.0 as usize]
    }

    /// Returns each variable's Birnbaum importance: the probability that the function is up if and only if the variable
    /// is.
    ///
    /// ∂A/∂Aᵢ is the sum over the variable's nodes of P(reached) · P(high branch up and low branch down). The second
    /// factor is computed as a sum over cases, not as a difference, so that small importances keep their precision.
    ///
    /// # Errors
    /// Fails if the memo table exceeds its limit.
    pub(crate) fn importances(&self, root: Ref, variables: &[Probability]) -> Result<Vec<f64>, TooLarge> {
        let mut gains = Gains::new(self, root, root, variables, &[]);
        let mut reached = vec![0.0; root.0 as usize + 1];
        reached[root.0 as usize] = 1.0;
        let mut importances = vec![0.0; variables.len()];
        for i in (2..reached.len()).rev() {
            if reached[i] == 0.0 {
                continue;
            }
            let Node { variable, if_down, if_up } = self.nodes[i];
            let probability = variables[variable as usize];
            importances[variable as usize] += reached[i] * gains.gain(if_up, if_down)?;
            reached[if_up.0 as usize] += reached[i] * probability.up;
            reached[if_down.0 as usize] += reached[i] * probability.down;
        }
        Ok(importances)
    }

    /// Returns the probability that `better` is up when the `perfect` variables are forced up, while `worse` is down
    /// without that change.
    ///
    /// `better` must be up wherever `worse` is. The result is a sum over cases, not a difference, to keep its
    /// precision.
    ///
    /// # Errors
    /// Fails if the memo table exceeds its limit.
    pub fn gain(&self, better: Ref, worse: Ref, variables: &[Probability], perfect: &[usize]) -> Result<f64, TooLarge> {
        Gains::new(self, better, worse, variables, perfect).gain(better, worse)
    }

    /// Returns the probabilities of all nodes up to `root`.
    fn probabilities(&self, root: Ref, variables: &[Probability]) -> Vec<Probability> {
        let n = (root.0 as usize + 1).max(2);
        let mut probabilities = vec![Probability::DOWN, Probability::UP];
        for node in &self.nodes[2..n] {
            let probability = variables[node.variable as usize];
            let low = probabilities[node.if_down.0 as usize];
            let high = probabilities[node.if_up.0 as usize];
            probabilities.push(Probability {
                up: (probability.down * low.up + probability.up * high.up).min(1.0),
                down: (probability.down * low.down + probability.up * high.down).min(1.0),
            });
        }
        probabilities
    }

    fn at(&self, at: Ref) -> Node {
        self.nodes[at.0 as usize]
    }

    /// Returns the function's cofactors with the variable down and up.
    fn cofactors(&self, at: Ref, variable: u32) -> (Ref, Ref) {
        match self.at(at) {
            node if node.variable == variable => (node.if_down, node.if_up),
            _ => (at, at),
        }
    }

    /// Returns the unique node with these children, creating it if necessary.
    fn node(&mut self, variable: u32, if_down: Ref, if_up: Ref) -> Result<Ref, TooLarge> {
        if if_down == if_up {
            return Ok(if_up);
        }
        let key = (variable, if_down.0, if_up.0);
        if let Some(&known) = self.unique.get(&key) {
            return Ok(Ref(known));
        }
        if self.nodes.len() >= NODES_MAX {
            return Err(TooLarge);
        }
        let at = Ref(self.nodes.len() as u32);
        self.nodes.push(Node { variable, if_down, if_up });
        self.unique.insert(key, at.0);
        Ok(at)
    }
}

/// Memoised computation of the probability that one function is up while a weaker one is down.
struct Gains<'a> {
    bdd: &'a Bdd,
    variables: &'a [Probability],
    is_perfect: Vec<bool>,
    /// No variable from this index on is perfect.
    imperfect_from: u32,
    better: Vec<Probability>,
    worse: Vec<Probability>,
    /// Maps a pair of nodes to its index in `results`.
    memo: Memo,
    results: Vec<f64>,
}

impl Gains<'_> {
    fn new<'a>(bdd: &'a Bdd, better: Ref, worse: Ref, variables: &'a [Probability], perfect: &[usize]) -> Gains<'a> {
        let mut improved = variables.to_vec();
        perfect.iter().for_each(|&variable| improved[variable] = Probability::UP);
        Gains {
            bdd,
            variables,
            is_perfect: (0..variables.len()).map(|variable| perfect.contains(&variable)).collect(),
            imperfect_from: perfect.iter().max().map_or(0, |&last| last as u32 + 1),
            better: bdd.probabilities(better, &improved),
            worse: bdd.probabilities(worse, variables),
            memo: Memo::default(),
            results: Vec::new(),
        }
    }

    fn gain(&mut self, better: Ref, worse: Ref) -> Result<f64, TooLarge> {
        let top = self.bdd.at(better).variable.min(self.bdd.at(worse).variable);
        match (better, worse) {
            (DOWN, _) | (_, UP) => return Ok(0.0),
            (UP, _) => return Ok(self.worse[worse.0 as usize].down),
            (_, DOWN) => return Ok(self.better[better.0 as usize].up),
            _ if better == worse && top >= self.imperfect_from => return Ok(0.0),
            _ => {}
        }
        let key = (better.0, worse.0, 0);
        if let Some(&i) = self.memo.get(&key) {
            return Ok(self.results[i as usize]);
        }
        let (better_down, better_up) = self.bdd.cofactors(better, top);
        let (worse_down, worse_up) = self.bdd.cofactors(worse, top);
        let better_down = if self.is_perfect[top as usize] { better_up } else { better_down };
        let probability = self.variables[top as usize];
        let gain =
            probability.down * self.gain(better_down, worse_down)? + probability.up * self.gain(better_up, worse_up)?;
        if self.results.len() >= 4 * NODES_MAX {
            return Err(TooLarge);
        }
        self.memo.insert(key, self.results.len() as u32);
        self.results.push(gain);
        Ok(gain)
    }
}

impl Default for Bdd {
    fn default() -> Bdd {
        Bdd::new()
    }
}

impl fmt::Display for TooLarge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "more than {NODES_MAX} cases to tell apart")
    }
}

impl std::error::Error for TooLarge {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_functions_are_one_node() {
        let mut bdd = Bdd::new();
        let [a, b] = [0, 1].map(|i| bdd.variable(i).expect("small"));
        let one = bdd.ite(a, b, DOWN).expect("small");
        let other = bdd.ite(b, a, DOWN).expect("small");
        assert_eq!(one, other);
        assert_eq!(bdd.ite(a, UP, UP), Ok(UP));
        assert_eq!(bdd.size(one), 2);
    }

    #[test]
    fn at_least_agrees_with_counting() {
        let mut bdd = Bdd::new();
        let members: Vec<Ref> = (0..5).map(|i| bdd.variable(i).expect("small")).collect();
        for k in 0..=6 {
            let f = bdd.at_least(k, &members).expect("small");
            for states in 0u32..32 {
                let is_up: Vec<Probability> =
                    (0..5).map(|i| if states >> i & 1 == 1 { Probability::UP } else { Probability::DOWN }).collect();
                let expect = if states.count_ones() as usize >= k { Probability::UP } else { Probability::DOWN };
                assert_eq!(bdd.probability(f, &is_up), expect, "{k} of {states:05b}");
            }
        }
    }

    #[test]
    fn too_many_nodes_is_an_error() {
        // Σ xᵢ·yᵢ with all x before all y: 2ⁿ nodes in this order.
        let mut bdd = Bdd::new();
        let pairs = (0..20).try_fold(DOWN, |sum, i| {
            let (x, y) = (bdd.variable(i)?, bdd.variable(20 + i)?);
            let both = bdd.ite(x, y, DOWN)?;
            bdd.ite(sum, UP, both)
        });
        assert_eq!(pairs, Err(TooLarge));
    }
}
