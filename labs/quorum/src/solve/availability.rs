//! The probability that a quorum is up, as a sum over the number of replicas that are up.

use faultline_model::statistics::probability::Probability;
use faultline_platform::digits::{precise_percent, six_digits, to_digits};
use faultline_platform::format::significant;
use faultline_study::problem::{Equation, Mistake, mistakes};
use faultline_study::solve::{Answer, Worked};

use super::Op;

/// Below this probability of blocking, six digits of each quorum's term would not show it.
const VISIBLE_MIN: f64 = 1e-4;
/// The largest number of sets that is written out.
const SETS_WRITTEN_MAX: f64 = 1e9;

/// The sets that have one number of replicas up.
struct Term {
    n_up: usize,
    n_sets: f64,
}

/// Replicas that fail independently, and how many sets of each size are quorums.
pub struct Chances {
    pub node: Probability,
    /// Indexed by size, from 0 to N.
    pub n_quorums: Vec<f64>,
    /// The model's result.
    pub availability: Probability,
}

/// Returns the number of sets of each size among `n` replicas.
pub fn binomials(n: usize) -> Vec<f64> {
    let mut row = vec![1.0];
    for size in 0..n {
        row.push((row[size] * (n - size) as f64 / (size + 1) as f64).round());
    }
    row
}

impl Chances {
    fn n(&self) -> usize {
        self.n_quorums.len() - 1
    }

    pub fn worked(&self, op: Op) -> Worked {
        let all = binomials(self.n());
        let with_quorum = terms(self.n_quorums.iter().copied());
        let without = terms(all.iter().zip(&self.n_quorums).map(|(all, quorums)| all - quorums));

        let subtracts = without.len() < with_quorum.len() || self.availability.down < VISIBLE_MIN;
        let summed = if subtracts { without } else { with_quorum };
        let values: Vec<String> = summed.iter().map(|term| small(self.value(term))).collect();
        let table = summed
            .iter()
            .zip(&values)
            .map(|(term, value)| vec![format!("{} up", term.n_up), self.formula(term), value.clone()]);

        let sum = values.join(" + ");
        let (title, rule, formula) = if subtracts {
            ("subtract the sets that are no quorum", "1 − Σ sets × a^(up) × (1 − a)^(down)", format!("1 − ({sum})"))
        } else {
            ("add up the sets that are quorums", "Σ sets × a^(up) × (1 − a)^(down)", sum)
        };
        let step =
            Equation::by_rule(format!("{}: {title}", op.plural()), rule, formula, precise_percent(self.availability));
        Answer::probability(self.availability, self.mistakes(op))
            .after(vec![Equation { table: table.collect(), ..step }])
    }

    /// Formats the probability that no quorum is up.
    pub fn blocking(&self) -> String {
        significant(self.availability.down)
    }

    fn value(&self, &Term { n_up, n_sets }: &Term) -> f64 {
        n_sets * self.node.up.powi(n_up as i32) * self.node.down.powi((self.n() - n_up) as i32)
    }

    fn formula(&self, &Term { n_up, n_sets }: &Term) -> String {
        let n_sets = match n_sets {
            1.0 => None,
            ..SETS_WRITTEN_MAX => Some((n_sets as u64).to_string()),
            _ => Some(format!("C({}, {n_up})", self.n())),
        };
        let factors = [n_sets, power(self.node.up, n_up), power(self.node.down, self.n() - n_up)];
        factors.into_iter().flatten().collect::<Vec<_>>().join(" × ")
    }

    fn mistakes(&self, op: Op) -> Vec<Mistake> {
        let n = self.n();
        let smallest = self.n_quorums.iter().position(|count| *count > 0.0).unwrap_or(n);
        let exactly = self.value(&Term { n_up: smallest, n_sets: self.n_quorums[smallest] });
        let majority = Probability::at_least(n / 2 + 1, &vec![self.node; n]);
        let kind = op.noun().to_lowercase();

        mistakes([
            (self.availability.down, &format!("That is the probability that {kind}s are blocked.")),
            (self.node.up.powi(n as i32), "You required every replica, but a quorum is enough."),
            (self.node.up.powi(smallest as i32), "You counted one quorum, but any quorum will do."),
            (exactly, &format!("That is exactly {smallest} up. Add the cases with more.")),
            (majority.up, &format!("You counted a majority of the replicas, but that is not the {kind} quorum here.")),
        ])
    }
}

/// Returns the terms that have any sets, from the most replicas up to the fewest.
fn terms(counts: impl Iterator<Item = f64>) -> Vec<Term> {
    let mut terms: Vec<Term> = counts.enumerate().map(|(n_up, n_sets)| Term { n_up, n_sets }).collect();
    terms.retain(|term| term.n_sets > 0.0);
    terms.reverse();
    terms
}

/// Formats a power as a factor, or returns `None` if the exponent is 0.
fn power(base: f64, exponent: usize) -> Option<String> {
    let base = to_digits(base, 9);
    match exponent {
        0 => None,
        1 => Some(base),
        _ => Some(format!("{base}^({exponent})")),
    }
}

/// Formats a probability, with a power of ten if it is tiny.
fn small(probability: f64) -> String {
    if probability >= 1e-7 || !probability.is_normal() {
        return six_digits(probability);
    }
    let exponent = probability.log10().floor() as i32;
    format!("{} × 10^(−{})", six_digits(probability / 10_f64.powi(exponent)), -exponent)
}

/// Says how likely each kind of request is to be blocked.
pub fn remark(writes: &Chances, reads: &Chances) -> String {
    format!("The probability of blocking is {} for a write, and {} for a read.", writes.blocking(), reads.blocking())
}
