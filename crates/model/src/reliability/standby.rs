//! Cold standby: one unit runs, and the spares do not age until a perfect switch starts them.
//!
//! Without repair, the group's life is the sum of n exponential lives, which has an Erlang distribution. With a repair
//! for every unit, the number under repair is that of the busy servers in an M/M/n/n queue, so the group's
//! unavailability is Erlang's loss formula. See Trivedi 2002, *Probability and Statistics with Reliability, Queuing and
//! Computer Science Applications*, chapters 3 and 8.

use crate::statistics::probability::Probability;

/// Returns xⁱ/i! for i = 0, 1, 2, ….
pub(super) fn poisson_terms(x: f64) -> impl Iterator<Item = f64> {
    (1..).scan(1.0, move |term: &mut f64, i: u32| Some(std::mem::replace(term, *term * x / f64::from(i))))
}

/// Returns the probability that `n` units last for `x` mean lives of one unit: e⁻ˣ Σ xⁱ/i! over i < n.
pub fn reliability(n: u8, x: f64) -> Probability {
    // Beyond this, e⁻ˣ underflows.
    if x > 700.0 {
        return Probability::DOWN;
    }
    let mut terms = poisson_terms(x);
    let none_fails = libm::exp(-x);
    let up = (none_fails * terms.by_ref().take(n.into()).sum::<f64>()).min(1.0);
    // While the group is likely to last, x is below n and the remaining terms fall quickly.
    let down = if up > 0.5 { none_fails * terms.take(40 + usize::from(n)).sum::<f64>() } else { 1.0 - up };
    Probability { up, down }
}

/// Returns the availability of `n` units, each of which alone would have the availability `unit`.
pub fn availability(n: u8, unit: Probability) -> Probability {
    if unit.up <= 0.0 {
        return Probability::DOWN;
    }
    let mut terms = poisson_terms(unit.down / unit.up);
    let up: f64 = terms.by_ref().take(n.into()).sum();
    let down = terms.next().unwrap_or_default();
    Probability { up: up / (up + down), down: down / (up + down) }
}
