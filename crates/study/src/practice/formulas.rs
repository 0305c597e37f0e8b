//! The formulas that compute the answers to numeric questions.
//!
//! The mathematics and its sources are in the model crate. This module gives each formula its name, its arguments and a
//! template for the worked solution. `crates/content/src/formulas.rs` has the same list for checking content, and a
//! test compares the two.

use faultline_model::partitioning::placement::formulas as placement;
use faultline_model::protocols::leaderless::staleness;
use faultline_model::protocols::quorum_system::formulas as quorum;
use faultline_model::reliability::mtbf::{self, MeanTimes};
use faultline_model::statistics::probability::Probability;
use faultline_model::topics::{estimates, throughput};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::{Period, Tick, parse_duration};
use faultline_platform::content::Unit;

use super::answer;
use super::value::{MILLION, Value};

/// Upper bound on integer arguments, above anything a question uses.
const N_MAX: u32 = 100_000;

/// A formula's arguments: the generated values by name, as they appear in the text.
#[derive(Debug, Clone)]
pub struct Args {
    pub values: Vec<(&'static str, &'static str)>,
    /// The unit of the answer.
    pub unit: Unit,
}

/// A named formula that a numeric card can refer to.
pub struct Formula {
    pub name: &'static str,
    /// Computes the answer. Returns `None` if the arguments are invalid.
    pub answer: fn(&Args) -> Option<Value>,
    /// Template of the worked solution, with `{name}` placeholders.
    pub working: &'static str,
}

/// Looks up a formula by name.
pub fn find_formula(name: &str) -> Option<&'static Formula> {
    FORMULAS.iter().find(|formula| formula.name == name)
}

/// Name of the formula for user cards, whose answer is a fixed value.
pub const FIXED_VALUE: &str = "given";

const fn formula(name: &'static str, answer: fn(&Args) -> Option<Value>, working: &'static str) -> Formula {
    Formula { name, answer, working }
}

/// All formulas, under the names that content files use. In a working, `^` may precede only a whole number.
pub const FORMULAS: &[Formula] = &[
    // U·T: the mean downtime in a period; see `Probability::downtime`.
    formula(
        "downtime",
        |args| time(args.share("availability")?.downtime(args.period()?)),
        "(1 − {availability} %) × 1 {period}",
    ),
    // 1 − D/T.
    formula("availability_of_downtime", availability_of_downtime, "1 − {downtime} / 1 {period}"),
    // MTBF/(MTBF + MTTR); see `reliability::mtbf`.
    formula("availability_of_repair", availability_of_repair, "{mtbf} / ({mtbf} + {mttr})"),
    // MTTR·A/U; see `mtbf::at_repair_time`.
    formula("mtbf_needed", mtbf_needed, "{mttr} × {availability} % / (100 % − {availability} %)"),
    // A year over MTBF + MTTR, which equals a year's downtime over MTTR; see `mtbf::outages_per_year`.
    formula("outages", outages, "(1 − {availability} %) × 1 year / {mttr}"),
    // e^(−t/MTBF); see `mtbf::reliability`.
    formula("reliability", reliability, "exp(−{time} / {mtbf})"),
    // Aⁿ and 1 − Uⁿ; see `statistics::probability`.
    formula("series", |args| share(Probability::series(args.members()?)), "({availability} %)^{n}"),
    formula("parallel", |args| share(Probability::parallel(args.members()?)), "1 − (1 − {availability} %)^{n}"),
    // Σ C(n,i)·Aⁱ·Uⁿ⁻ⁱ from i = k; see `Probability::at_least`.
    formula(
        "k_of_n",
        k_of_n,
        "the sum of C(n, i) × pⁱ × (1 − p)ⁿ⁻ⁱ (for n = {n}, p = {availability} % and i from {k} to {n})",
    ),
    formula("failures_allowed", failures_allowed, "(1 − {availability} %) × {requests}"),
    // N − K; see `quorum::n_crashes_survived`.
    formula("crashes_survived", crashes_survived, "{n} − {quorum}"),
    // R + W − N; see `quorum::min_overlap`.
    formula("overlap", overlap, "max(0, R + W − N) = max(0, {r} + {w} − {n})"),
    // The least W with R + W > N (Gifford 1979).
    formula("smallest_quorum", smallest_quorum, "{n} − {other} + 1"),
    // ⌊N/2⌋ + 1 (Thomas 1979).
    formula("majority", |args| whole(args.n("n")? / 2 + 1), "floor({n} / 2) + 1"),
    // 3f + 1 (Lamport, Shostak and Pease 1982).
    formula("byzantine", |args| whole(3 * args.n("faults")? + 1), "3 × {faults} + 1"),
    // C(N − W, R)/C(N, R); see `staleness::is_current`.
    formula("stale", stale, "(ways to choose {r} of the {n} − {w} stale replicas) / (ways to choose {r} of all {n})"),
    // See `placement::mod_moved`, exact by the Chinese remainder theorem.
    formula("mod_moved", mod_moved, "1 − (the share of hashes with the same remainder mod {before} and mod {after})"),
    // The nodes that join or leave move their fair share of keys (Karger et al. 1997).
    formula("ring_moved", ring_moved, "|{after} − {before}| / max({before}, {after})"),
    // √((N − 1)/(NV + 1)); see `placement::ring_cv`.
    formula("ring_unevenness", ring_unevenness, "√(({nodes} − 1) / ({nodes} × {tokens} + 1))"),
    // 1/(w + (1 − w)/n); see `throughput::speedup`.
    formula("speedup", speedup, "1 / ({writes} % + (1 − {writes} %) / {n})"),
    // See `estimates` for all that follow.
    formula(
        "in_flight",
        |args| count(estimates::in_flight(args.number("rate")?, args.time("time")?)),
        "{rate} a second × {time}",
    ),
    formula("response_time", response_time, "{service} / (1 − {utilisation} %)"),
    formula("slowest_of", slowest_of, "1 − (1 − {chance} %)^{n}"),
    formula("cached_time", cached_time, "{hits} % × {hit} + (1 − {hits} %) × {miss}"),
    formula("drain_time", drain_time, "{backlog} / ({served} − {arriving}) seconds"),
    formula("retries_in_layers", retries_in_layers, "{attempts}^{layers}"),
    formula("backoff", backoff, "{first} × (2^{retries} − 1)"),
    formula("admitted", admitted, "{burst} + {rate} a second × {time}"),
    formula("storage_overhead", storage_overhead, "({data} + {parity}) / {data}"),
    formula("checkpoint_interval", checkpoint_interval, "√(2 × {cost} × {mtbf})"),
    formula("gossip_rounds", |args| count(estimates::gossip_rounds(args.n("n")?)), "log₂ {n} + ln {n}"),
    // The fixed answer of a user card.
    formula(FIXED_VALUE, |args| answer::parse(args.text("value")?, args.unit).ok(), "the answer"),
];

fn time(time: Tick) -> Option<Value> {
    Some(Value::Time(time))
}

fn share(share: Probability) -> Option<Value> {
    Some(Value::Share(share))
}

fn whole(n: u32) -> Option<Value> {
    Some(Value::Count(u64::from(n) * MILLION))
}

/// Converts a fractional count to millionths.
fn count(n: f64) -> Option<Value> {
    let millionths = n * MILLION as f64;
    (0.0..1e18).contains(&millionths).then_some(Value::Count((millionths + 0.5) as u64))
}

fn availability_of_downtime(args: &Args) -> Option<Value> {
    let down = args.time("downtime")?;
    let period = args.period()?.length();
    share(Probability::from_parts(period.0.checked_sub(down.0)?.into(), down.0.into()))
}

fn availability_of_repair(args: &Args) -> Option<Value> {
    share(Probability::from_parts(args.time("mtbf")?.0.into(), args.time("mttr")?.0.into()))
}

fn mtbf_needed(args: &Args) -> Option<Value> {
    time(mtbf::at_repair_time(args.share("availability")?, args.time("mttr")?)?.mtbf)
}

fn outages(args: &Args) -> Option<Value> {
    let times: MeanTimes = mtbf::at_repair_time(args.share("availability")?, args.time("mttr")?)?;
    count(mtbf::outages_per_year(times))
}

fn reliability(args: &Args) -> Option<Value> {
    share(mtbf::reliability(args.time("mtbf")?, args.time("time")?))
}

fn k_of_n(args: &Args) -> Option<Value> {
    let members: Vec<Probability> = args.members()?.collect();
    let k = args.n("k")? as usize;
    (k <= members.len()).then(|| Value::Share(Probability::at_least(k, &members)))
}

fn failures_allowed(args: &Args) -> Option<Value> {
    count(estimates::failures_allowed(args.share("availability")?, args.number("requests")?))
}

fn crashes_survived(args: &Args) -> Option<Value> {
    let n = args.replicas("n")?;
    let quorum = args.replicas("quorum")?;
    (quorum <= n).then(|| quorum::n_crashes_survived(n as u8, quorum as u8)).and_then(|n| whole(n.into()))
}

fn overlap(args: &Args) -> Option<Value> {
    let (n, r, w) = args.quorums()?;
    whole(quorum::min_overlap(n, r, w).into())
}

fn smallest_quorum(args: &Args) -> Option<Value> {
    let n = args.replicas("n")?;
    let other = args.replicas("other")?;
    (other <= n).then(|| n - other + 1).and_then(whole)
}

/// Computes the probability of a stale read. Returns `None` if the quorums overlap, since the answer is then trivial.
fn stale(args: &Args) -> Option<Value> {
    let (n, r, w) = args.quorums()?;
    (r + w <= n).then(|| Value::Share(staleness::is_current(n, r, w).inverted()))
}

fn mod_moved(args: &Args) -> Option<Value> {
    let slots = |n: u32| (0..n as u16).collect::<Vec<u16>>();
    let (before, after) = args.sizes()?;
    share(Probability::from_up(placement::mod_moved(&slots(before), &slots(after))))
}

fn ring_moved(args: &Args) -> Option<Value> {
    let (before, after) = args.sizes()?;
    let less = before.min(after);
    let more = before.max(after);
    share(Probability::from_parts((more - less).into(), less.into()))
}

fn ring_unevenness(args: &Args) -> Option<Value> {
    share(Probability::from_up(placement::ring_cv(args.n("nodes")?, args.n("tokens")?)))
}

fn speedup(args: &Args) -> Option<Value> {
    let writes: Decimal = args.text("writes")?.parse().ok()?;
    writes.complement(100)?;
    count(throughput::speedup(args.n("n")?, writes))
}

fn response_time(args: &Args) -> Option<Value> {
    time(estimates::response_time(args.time("service")?, args.share("utilisation")?)?)
}

fn slowest_of(args: &Args) -> Option<Value> {
    share(estimates::slowest_of(args.share("chance")?, args.n("n")?))
}

fn cached_time(args: &Args) -> Option<Value> {
    time(estimates::cached_time(args.share("hits")?, args.time("hit")?, args.time("miss")?))
}

fn drain_time(args: &Args) -> Option<Value> {
    time(estimates::drain_time(args.number("backlog")?, args.number("arriving")?, args.number("served")?)?)
}

fn retries_in_layers(args: &Args) -> Option<Value> {
    let n = estimates::retries_in_layers(args.n("attempts")?, args.n("layers")?)?;
    n.checked_mul(MILLION).map(Value::Count)
}

fn backoff(args: &Args) -> Option<Value> {
    time(estimates::backoff(args.time("first")?, args.n("retries")?)?)
}

fn admitted(args: &Args) -> Option<Value> {
    count(estimates::admitted(args.number("rate")?, args.number("burst")?, args.time("time")?))
}

fn storage_overhead(args: &Args) -> Option<Value> {
    count(estimates::storage_overhead(args.n("data")?, args.n("parity")?)?)
}

fn checkpoint_interval(args: &Args) -> Option<Value> {
    time(estimates::checkpoint_interval(args.time("cost")?, args.time("mtbf")?))
}

impl Args {
    fn text(&self, name: &str) -> Option<&'static str> {
        self.values.iter().find(|(other, _)| *other == name).map(|(_, value)| *value)
    }

    /// Parses an integer argument.
    fn n(&self, name: &str) -> Option<u32> {
        self.text(name)?.replace(',', "").parse().ok().filter(|n| *n <= N_MAX)
    }

    /// Parses a replica count.
    fn replicas(&self, name: &str) -> Option<u32> {
        self.n(name).filter(|n| (1..=u32::from(quorum::N_MAX)).contains(n))
    }

    /// Parses a decimal argument, which may have commas between thousands.
    fn number(&self, name: &str) -> Option<f64> {
        let number: Decimal = self.text(name)?.replace(',', "").parse().ok()?;
        Some(number.digits() as f64 / number.unit() as f64)
    }

    /// Parses a percentage into a probability with an exact complement.
    fn share(&self, name: &str) -> Option<Probability> {
        let percent: Decimal = self.text(name)?.parse().ok()?;
        Some(Probability::from_parts(percent.digits().into(), percent.complement(100)?))
    }

    fn time(&self, name: &str) -> Option<Tick> {
        parse_duration(self.text(name)?).ok()
    }

    fn period(&self) -> Option<Period> {
        let word = self.text("period")?;
        Period::ALL.into_iter().find(|period| period.word() == word)
    }

    /// Returns `n` components with the given `availability`.
    fn members(&self) -> Option<impl Iterator<Item = Probability> + use<>> {
        Some(std::iter::repeat_n(self.share("availability")?, self.n("n")? as usize))
    }

    /// Returns N, R and W, if R and W are at most N.
    fn quorums(&self) -> Option<(u8, u8, u8)> {
        let n = self.replicas("n")?;
        let r = self.replicas("r")?;
        let w = self.replicas("w")?;
        (r <= n && w <= n).then_some((n as u8, r as u8, w as u8))
    }

    /// Returns the cluster sizes before and after a resize, if they differ.
    fn sizes(&self) -> Option<(u32, u32)> {
        let before = self.n("before")?;
        let after = self.n("after")?;
        (before != after && before.min(after) > 0 && before.max(after) <= 1_000).then_some((before, after))
    }
}
