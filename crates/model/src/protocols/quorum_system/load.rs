//! The load of a quorum system: the busiest replica's share of the requests, under the best strategy.
//!
//! A strategy says how often a request chooses each quorum (Naor and Wool, "The load, capacity, and availability of
//! quorum systems", SIAM J. Comput. 1998). The best one solves a linear program: use the quorums as much as possible,
//! but no replica more than once. The load is the reciprocal of that total.
//!
//! The dual solution is the proof. It weights the replicas so that every quorum has at least the load's share of the
//! total weight. Under any strategy, the weighted average of the replicas' shares is therefore at least the load.

use super::{Family, members};

/// The exact load of some quorums, with a strategy that achieves it and weights that rule out a better one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    strategy: Vec<(u32, u32)>,
    weights: Vec<u32>,
}

impl Load {
    /// Finds the load, or returns `None` if no set is a quorum or the empty set is one.
    pub fn new(family: &Family) -> Option<Load> {
        let quorums = family.minimal();
        let n = family.n_replicas();
        let size = quorums.first().map(|quorum| quorum.count_ones()).filter(|size| *size > 0)?;
        let smallest = quorums.iter().filter(|quorum| quorum.count_ones() == size);
        // The simplex method would find as good a strategy, but not the one that a person would write down.
        let uniform = Load { strategy: smallest.map(|quorum| (*quorum, 1)).collect(), weights: vec![1; n.into()] };
        let is_balanced = uniform.n_busiest() * u32::from(n) == size * uniform.n_requests();
        Some(if is_balanced { uniform } else { Tableau::new(n).solve(quorums) })
    }

    /// Returns the quorums to use, each with how many of [`Self::n_requests`] choose it.
    pub fn strategy(&self) -> &[(u32, u32)] {
        &self.strategy
    }

    /// Returns the number of requests after which the strategy repeats. It is the load's denominator.
    pub fn n_requests(&self) -> u32 {
        self.strategy.iter().map(|(_, n_uses)| n_uses).sum()
    }

    /// Returns how many of [`Self::n_requests`] reach the busiest replica. It is the load's numerator.
    pub fn n_busiest(&self) -> u32 {
        let n_served = |replica: usize| -> u32 {
            self.strategy.iter().map(|(quorum, n_uses)| (quorum >> replica & 1) * n_uses).sum()
        };
        (0..self.weights.len()).map(n_served).max().unwrap_or(0)
    }

    /// Returns a weight for each replica, such that the lightest quorum's share of the total weight is the load.
    pub fn weights(&self) -> &[u32] {
        &self.weights
    }

    /// Returns the weight of the lightest quorum.
    pub fn lightest(&self) -> u32 {
        // By complementary slackness, the strategy uses only the lightest quorums.
        members(self.strategy[0].0).map(|replica| self.weights[usize::from(replica)]).sum()
    }
}

/// A variable of the linear program.
#[derive(Clone, Copy)]
enum Variable {
    /// How much this quorum is used.
    Quorum(u32),
    /// How much of this replica's capacity is unused.
    Slack(u8),
}

/// The state of the revised simplex method.
///
/// Every entry is multiplied by `scale`, the determinant of the basis, which keeps it whole (Bareiss's method). The
/// determinant of a 20 × 20 matrix of zeros and ones is below 10⁸, so products of two entries fit easily.
struct Tableau {
    basis: Vec<Variable>,
    /// For each basic variable, its value and then its row of the inverse of the basis.
    rows: Vec<Vec<i64>>,
    /// The total use, and then each replica's price.
    objective: Vec<i64>,
    scale: i64,
}

impl Tableau {
    /// Creates the solution that uses no quorum.
    fn new(n: u8) -> Tableau {
        let row = |replica: u8| (0..=n).map(|column| i64::from(column == 0 || column == replica + 1)).collect();
        Tableau {
            basis: (0..n).map(Variable::Slack).collect(),
            rows: (0..n).map(row).collect(),
            objective: vec![0; usize::from(n) + 1],
            scale: 1,
        }
    }

    fn solve(mut self, quorums: &[u32]) -> Load {
        while let Some(entering) = self.most_profitable(quorums) {
            self.pivot(entering);
        }
        let use_of = |quorum: &u32| {
            let row = self.basis.iter().position(|it| matches!(it, Variable::Quorum(basic) if basic == quorum))?;
            Some((*quorum, self.rows[row][0])).filter(|(_, amount)| *amount > 0)
        };
        let (used, amounts): (Vec<u32>, Vec<i64>) = quorums.iter().filter_map(use_of).unzip();
        let strategy = used.into_iter().zip(in_lowest_terms(&amounts)).collect();
        Load { strategy, weights: in_lowest_terms(&self.objective[1..]) }
    }

    /// Returns the variable's reduced cost. Using more of it helps if that is negative.
    fn cost(&self, variable: Variable) -> i64 {
        let profit = if matches!(variable, Variable::Quorum(_)) { self.scale } else { 0 };
        entry(&self.objective, variable) - profit
    }

    fn most_profitable(&self, quorums: &[u32]) -> Option<Variable> {
        let slacks = (0..self.basis.len() as u8).map(Variable::Slack);
        let variables = quorums.iter().copied().map(Variable::Quorum).chain(slacks);
        variables.min_by_key(|variable| self.cost(*variable)).filter(|variable| self.cost(*variable) < 0)
    }

    /// Brings a variable into the basis. The lexicographic ratio test chooses which one leaves, so no basis recurs.
    fn pivot(&mut self, entering: Variable) {
        let column: Vec<i64> = self.rows.iter().map(|row| entry(row, entering)).collect();
        let times = |row: usize, other: usize| {
            let factor = column[other];
            self.rows[row].iter().map(move |value| value * factor)
        };
        let candidates = (0..column.len()).filter(|row| column[*row] > 0);
        let leaving = candidates.min_by(|a, b| times(*a, *b).cmp(times(*b, *a))).expect("every quorum has a replica");
        let pivot_row = self.rows[leaving].clone();
        let pivot = column[leaving];
        let cost = self.cost(entering);
        let scale = self.scale;
        let eliminate = |row: &mut [i64], factor: i64| {
            for (value, in_pivot_row) in row.iter_mut().zip(&pivot_row) {
                *value = (*value * pivot - factor * in_pivot_row) / scale;
            }
        };
        for (nth, row) in self.rows.iter_mut().enumerate().filter(|(nth, _)| *nth != leaving) {
            eliminate(row, column[nth]);
        }
        eliminate(&mut self.objective, cost);
        self.basis[leaving] = entering;
        self.scale = pivot;
    }
}

/// Multiplies a row of the tableau by a variable's column of the constraints.
fn entry(row: &[i64], variable: Variable) -> i64 {
    match variable {
        Variable::Quorum(quorum) => members(quorum).map(|replica| row[usize::from(replica) + 1]).sum(),
        Variable::Slack(replica) => row[usize::from(replica) + 1],
    }
}

/// Divides numbers that are not negative, and not all 0, by their greatest common divisor.
fn in_lowest_terms(numbers: &[i64]) -> Vec<u32> {
    fn gcd(a: i64, b: i64) -> i64 {
        if b == 0 { a } else { gcd(b, a % b) }
    }
    let divisor = numbers.iter().copied().fold(0, gcd);
    numbers.iter().map(|number| (number / divisor) as u32).collect()
}
