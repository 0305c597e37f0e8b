//! Network latency distributions: constant, uniform, exponential, and published fits to production systems.
//!
//! A quorum write and read have four legs, the WARS model (Bailis et al., "Probabilistically Bounded Staleness for
//! Practical Partial Quorums", VLDB 2012): the write W to a replica, its acknowledgement A, the read R to a replica,
//! and its reply S. The simple distributions treat all legs alike. The published fits (the paper's table 3) are
//! mixtures of a Pareto body and an exponential tail, some with a separate fit for the write:
//!
//! | name        | write                             | acknowledgement, read, reply      |
//! |-------------|-----------------------------------|-----------------------------------|
//! | `lnkd-ssd`  | as the others                     | 91.22 % P(0.235, 10) + E(1.66)    |
//! | `lnkd-disk` | 38 % P(1.05, 1.51) + E(0.183)     | as `lnkd-ssd`                     |
//! | `ymmr`      | 93.9 % P(3, 3.5) + E(0.0028)      | 98.2 % P(1.5, 3.8) + E(0.0217)    |
//! | `wan`       | as `lnkd-disk`, and 75 ms more each way to a replica outside the local data centre |
//!
//! P(x, α) is Pareto with minimum x in milliseconds, and E(λ) is exponential with rate λ per millisecond. For the
//! `ymmr` write the paper prints α = 3.35, but the authors' simulator uses 3.5, and only 3.5 reproduces their figures.
//!
//! Every draw consumes exactly one word of the RNG, and in every distribution smaller words give slower messages. Two
//! settings with the same seed are therefore compared on common random numbers. Pareto and exponential are sampled by
//! inverse transform: with L = −ln u, the exponential is L/λ and the Pareto x·e^(L/α).
//!
//! Not modelled: correlation between legs, and dependence on load or time of day.

use std::fmt;
use std::str::FromStr;

use crate::units::prng::{SimRng, uniform_53};
use crate::units::tick::{DurationError, Tick, parse_duration};

/// The four legs of one write and one read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leg {
    /// W: the write to a replica.
    Write,
    /// A: the replica's acknowledgement back.
    Ack,
    /// R: the read to a replica.
    Read,
    /// S: the replica's reply back.
    Reply,
}

/// Whether a replica is in the coordinator's data centre. It affects only [`Latency::Wan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Locality {
    Local,
    Remote,
}

/// A distribution of one-way message latency. Notation: `5ms`, `2ms..8ms`, `exp 5ms`, `lnkd-ssd`, `lnkd-disk`, `ymmr`,
/// `wan`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Latency {
    /// Constant, from 0 to [`LATENCY_MAX`].
    Constant(Tick),
    /// Uniform between two bounds, both from 0 to [`LATENCY_MAX`], with `min` at most `max`.
    Uniform {
        /// The lower bound.
        min: Tick,
        /// The upper bound.
        max: Tick,
    },
    /// Exponential: most are short, and a few are several times the mean.
    Exponential {
        /// The mean, 0 to [`LATENCY_MAX`].
        mean: Tick,
    },
    /// The fit to LinkedIn's Voldemort on solid-state disks.
    LnkdSsd,
    /// The fit to LinkedIn's Voldemort on spinning disks: writes are the slow ones.
    LnkdDisk,
    /// The fit to Yammer's Riak, with a long tail.
    Ymmr,
    /// [`Latency::LnkdDisk`] across data centres: 75 ms more each way to a remote replica.
    Wan,
}

/// Error from parsing a [`Latency`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LatencyError {
    /// Neither a duration nor a known name; contains the text.
    Unknown(String),
    /// An invalid duration.
    Duration(DurationError),
    /// A duration above [`LATENCY_MAX`]; contains the text.
    TooLong(String),
    /// The bounds are reversed; contains the corrected range.
    Backwards(Latency),
}

/// Maximum duration that the notation accepts.
pub const LATENCY_MAX: Tick = Tick::MINUTE;

/// Cap on a sampled latency, however heavy the tail.
pub const SAMPLE_MAX: Tick = Tick::HOUR;

/// Extra latency of `wan` on each leg to or from a remote replica, in milliseconds.
pub(crate) const REMOTE_MS: f64 = 75.0;

const UNIT_53: f64 = (1u64 << 53) as f64;

/// A Pareto body and an exponential tail.
struct Mixture {
    /// Weight of the exponential component, which is chosen by small random words.
    tail_share: f64,
    /// The Pareto's minimum in milliseconds.
    minimum_ms: f64,
    /// The Pareto's α; all of them are above 1, so the mean exists.
    shape: f64,
    /// The exponential's λ, per millisecond.
    rate_per_ms: f64,
}

const SSD: Mixture = Mixture { tail_share: 0.0878, minimum_ms: 0.235, shape: 10.0, rate_per_ms: 1.66 };
const DISK_WRITE: Mixture = Mixture { tail_share: 0.62, minimum_ms: 1.05, shape: 1.51, rate_per_ms: 0.183 };
const YMMR_WRITE: Mixture = Mixture { tail_share: 0.061, minimum_ms: 3.0, shape: 3.5, rate_per_ms: 0.0028 };
const YMMR_OTHER: Mixture = Mixture { tail_share: 0.018, minimum_ms: 1.5, shape: 3.8, rate_per_ms: 0.0217 };

impl Latency {
    /// Returns the published fits, which are written by name.
    pub(crate) fn all_named() -> [Latency; 4] {
        [Latency::LnkdSsd, Latency::LnkdDisk, Latency::Ymmr, Latency::Wan]
    }

    /// Returns whether this is a published fit.
    pub fn is_published(self) -> bool {
        self.name().is_some()
    }

    /// Samples the latency of a leg in milliseconds (finite and non-negative), consuming one word of the RNG.
    pub(crate) fn draw_ms(self, leg: Leg, locality: Locality, rng: &mut SimRng) -> f64 {
        let u = uniform_53(rng) as f64 / UNIT_53;
        match self {
            Latency::Constant(latency) => milliseconds(latency),
            Latency::Uniform { min, max } => milliseconds(max) - milliseconds(max - min) * u,
            Latency::Exponential { mean } => -libm::log(u) * milliseconds(mean),
            Latency::LnkdSsd | Latency::LnkdDisk | Latency::Ymmr | Latency::Wan => {
                self.mixture(leg).inverse(u) + self.extra_ms(locality)
            }
        }
    }

    /// Samples the latency of a leg in whole microseconds, consuming one word of the RNG.
    ///
    /// The result is at most [`SAMPLE_MAX`], and at least a microsecond unless the latency is a constant zero.
    pub fn draw(self, leg: Leg, locality: Locality, rng: &mut SimRng) -> Tick {
        let ms = self.draw_ms(leg, locality, rng);
        match self {
            Latency::Constant(latency) => latency,
            _ => Tick((libm::round(ms * 1000.0) as u64).clamp(1, SAMPLE_MAX.0)),
        }
    }

    /// Returns the mean latency of a leg in milliseconds: α·x/(α − 1) for the Pareto, 1/λ for the exponential.
    pub fn mean_ms(self, leg: Leg, locality: Locality) -> f64 {
        match self {
            Latency::Constant(latency) => milliseconds(latency),
            Latency::Uniform { min, max } => milliseconds(min + max) / 2.0,
            Latency::Exponential { mean } => milliseconds(mean),
            Latency::LnkdSsd | Latency::LnkdDisk | Latency::Ymmr | Latency::Wan => {
                self.mixture(leg).mean() + self.extra_ms(locality)
            }
        }
    }

    /// Returns the fit for a leg. Meaningful only for published fits.
    fn mixture(self, leg: Leg) -> &'static Mixture {
        match (self, leg) {
            (Latency::LnkdDisk | Latency::Wan, Leg::Write) => &DISK_WRITE,
            (Latency::Ymmr, Leg::Write) => &YMMR_WRITE,
            (Latency::Ymmr, _) => &YMMR_OTHER,
            _ => &SSD,
        }
    }

    fn extra_ms(self, locality: Locality) -> f64 {
        if locality == Locality::Remote && self == Latency::Wan { REMOTE_MS } else { 0.0 }
    }

    fn name(self) -> Option<&'static str> {
        match self {
            Latency::LnkdSsd => Some("lnkd-ssd"),
            Latency::LnkdDisk => Some("lnkd-disk"),
            Latency::Ymmr => Some("ymmr"),
            Latency::Wan => Some("wan"),
            Latency::Constant(_) | Latency::Uniform { .. } | Latency::Exponential { .. } => None,
        }
    }
}

impl Mixture {
    /// Maps a uniform `u` in (0, 1] to a latency in milliseconds.
    fn inverse(&self, u: f64) -> f64 {
        if u <= self.tail_share {
            -libm::log(u / self.tail_share) / self.rate_per_ms
        } else {
            // Rescaled, the rest of the interval is again uniform.
            let u = (u - self.tail_share) / (1.0 - self.tail_share);
            self.minimum_ms * libm::exp(-libm::log(u) / self.shape)
        }
    }

    fn mean(&self) -> f64 {
        let body = self.minimum_ms * self.shape / (self.shape - 1.0);
        (1.0 - self.tail_share) * body + self.tail_share / self.rate_per_ms
    }
}

fn milliseconds(tick: Tick) -> f64 {
    tick.0 as f64 / 1000.0
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Latency::Constant(latency) => f.write_str(&latency.compact()),
            Latency::Uniform { min, max } => write!(f, "{}..{}", min.compact(), max.compact()),
            Latency::Exponential { mean } => write!(f, "exp {}", mean.compact()),
            named => f.write_str(named.name().unwrap_or_default()),
        }
    }
}

impl FromStr for Latency {
    type Err = LatencyError;

    fn from_str(text: &str) -> Result<Latency, LatencyError> {
        let text = text.trim();
        if let Some(named) = Latency::all_named().into_iter().find(|latency| latency.name() == Some(text)) {
            return Ok(named);
        }
        if let Some(mean) = text.strip_prefix("exp ") {
            return Ok(Latency::Exponential { mean: duration(mean)? });
        }
        if !text.starts_with(|c: char| c.is_ascii_digit()) {
            return Err(LatencyError::Unknown(text.into()));
        }
        match text.split_once("..") {
            None => Ok(Latency::Constant(duration(text)?)),
            Some((min, max)) => match (duration(min)?, duration(max)?) {
                (max, min) if max > min => Err(LatencyError::Backwards(Latency::Uniform { min, max })),
                (min, max) => Ok(Latency::Uniform { min, max }),
            },
        }
    }
}

fn duration(text: &str) -> Result<Tick, LatencyError> {
    match parse_duration(text).map_err(LatencyError::Duration)? {
        latency if latency > LATENCY_MAX => Err(LatencyError::TooLong(text.trim().into())),
        latency => Ok(latency),
    }
}

impl fmt::Display for LatencyError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LatencyError::Unknown(text) => {
                let names = "`lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`";
                write!(f, "expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of {names}, not `{text}`")
            }
            LatencyError::Duration(error) => error.fmt(f),
            LatencyError::TooLong(text) => write!(f, "expected a latency of at most a minute, not `{text}`"),
            LatencyError::Backwards(latency) => write!(f, "expected the shorter end first, as in `{latency}`"),
        }
    }
}

impl std::error::Error for LatencyError {}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::units::prng;

    const LEGS: [Leg; 4] = [Leg::Write, Leg::Ack, Leg::Read, Leg::Reply];

    fn check(input: &str, latency: Latency, canonical: &str) {
        assert_eq!(input.parse(), Ok(latency), "{input}");
        assert_eq!(latency.to_string(), canonical, "{input}");
        assert_eq!(canonical.parse(), Ok(latency), "{canonical} round-trips");
    }

    fn check_error(input: &str, expect: &str) {
        assert_eq!(input.parse::<Latency>().expect_err(input).to_string(), expect);
    }

    /// Returns one distribution of each kind, including boundary values.
    fn samples() -> Vec<Latency> {
        let ms = |n: u64| Tick(n * 1000);
        let mut all = vec![
            Latency::Constant(Tick::ZERO),
            Latency::Constant(ms(5)),
            Latency::Uniform { min: ms(2), max: ms(8) },
            Latency::Uniform { min: Tick::ZERO, max: Tick::ZERO },
            Latency::Exponential { mean: ms(5) },
            Latency::Exponential { mean: Tick::ZERO },
            Latency::Exponential { mean: LATENCY_MAX },
        ];
        all.extend(Latency::all_named());
        all
    }

    #[test]
    fn notation_round_trips() {
        check("5ms", Latency::Constant(Tick(5000)), "5ms");
        check(" 0 s ", Latency::Constant(Tick::ZERO), "0s");
        check("60s", Latency::Constant(LATENCY_MAX), "1m");
        check("2ms..8ms", Latency::Uniform { min: Tick(2000), max: Tick(8000) }, "2ms..8ms");
        check("0.5 ms .. 0.5ms", Latency::Uniform { min: Tick(500), max: Tick(500) }, "0.5ms..0.5ms");
        check("exp  5ms", Latency::Exponential { mean: Tick(5000) }, "exp 5ms");
        check("lnkd-ssd", Latency::LnkdSsd, "lnkd-ssd");
        check("lnkd-disk", Latency::LnkdDisk, "lnkd-disk");
        check("ymmr", Latency::Ymmr, "ymmr");
        check("wan", Latency::Wan, "wan");
    }

    #[test]
    fn invalid_latencies_are_reported() {
        let names = "or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`";
        let unknown =
            |text: &str| format!("expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, {names}, not `{text}`");
        for text in ["", "exp", "fast", "LNKD-SSD", "..5ms", "-5ms"] {
            check_error(text, &unknown(text));
        }
        check_error("5", "expected a duration with its unit, such as `8h45m` or `1.5h`, not `5`");
        check_error("exp x", "expected a duration with its unit, such as `8h45m` or `1.5h`, not `x`");
        check_error("2ms..", "expected a duration with its unit, such as `8h45m` or `1.5h`, not ``");
        check_error("61s", "expected a latency of at most a minute, not `61s`");
        check_error("2ms..61s", "expected a latency of at most a minute, not `61s`");
        check_error("8ms..2ms", "expected the shorter end first, as in `2ms..8ms`");
    }

    #[test]
    fn every_sample_consumes_one_rng_word() {
        for latency in samples() {
            let (mut sampled, mut reference) = (prng::stream(1, "test", "words"), prng::stream(1, "test", "words"));
            for leg in LEGS.into_iter().cycle().take(1000) {
                latency.draw(leg, Locality::Remote, &mut sampled);
                uniform_53(&mut reference);
                assert_eq!(sampled, reference, "{latency}");
            }
        }
    }

    #[test]
    fn samples_are_bounded_and_positive_unless_constant_zero() {
        for latency in samples() {
            let mut rng = prng::stream(2, "test", "range");
            for leg in LEGS.into_iter().cycle().take(40_000) {
                let sampled = latency.draw(leg, Locality::Local, &mut rng);
                let least = u64::from(latency != Latency::Constant(Tick::ZERO));
                assert!((least..=SAMPLE_MAX.0).contains(&sampled.0), "{latency} gave {sampled}");
            }
        }
        assert!(DISK_WRITE.inverse(1.0 / UNIT_53).is_finite());
        assert!(DISK_WRITE.inverse(0.62 + 1e-16).is_finite());
    }

    /// The CDF, written from the definitions independently of the sampler.
    fn cdf(latency: Latency, leg: Leg, ms: f64) -> f64 {
        let pareto = |min: f64, shape: f64| if ms < min { 0.0 } else { 1.0 - libm::pow(min / ms, shape) };
        let exponential = |rate: f64| 1.0 - libm::exp(-rate * ms);
        match (latency, leg) {
            (Latency::Constant(latency), _) => f64::from(ms >= milliseconds(latency)),
            (Latency::Uniform { min, max }, _) => {
                ((ms - milliseconds(min)) / milliseconds(max - min).max(1e-9)).clamp(0.0, 1.0)
            }
            (Latency::Exponential { mean }, _) => exponential(1.0 / milliseconds(mean)),
            (Latency::LnkdDisk | Latency::Wan, Leg::Write) => 0.38 * pareto(1.05, 1.51) + 0.62 * exponential(0.183),
            (Latency::Ymmr, Leg::Write) => 0.939 * pareto(3.0, 3.5) + 0.061 * exponential(0.0028),
            (Latency::Ymmr, _) => 0.982 * pareto(1.5, 3.8) + 0.018 * exponential(0.0217),
            _ => 0.9122 * pareto(0.235, 10.0) + 0.0878 * exponential(1.66),
        }
    }

    #[test]
    fn draws_follow_their_distribution() {
        const N: usize = 40_000;
        let spread = |latency: &Latency| {
            !matches!(latency, Latency::Constant(_)) && latency.mean_ms(LEGS[0], Locality::Local) > 0.0
        };
        for latency in samples().into_iter().filter(spread) {
            for leg in LEGS {
                let mut rng = prng::stream(3, "test", "distribution");
                let mut sampled: Vec<f64> = (0..N).map(|_| latency.draw_ms(leg, Locality::Local, &mut rng)).collect();
                sampled.sort_by(f64::total_cmp);
                let gap = |(i, &ms): (usize, &f64)| (cdf(latency, leg, ms) - i as f64 / N as f64).abs();
                let greatest = sampled.iter().enumerate().map(gap).fold(0.0, f64::max);
                // Kolmogorov–Smirnov test: the statistic exceeds 1.95/√n with probability 0.001.
                assert!(greatest < 1.95 / (N as f64).sqrt(), "{latency} {leg:?}: off by {greatest}");
            }
        }
    }

    #[test]
    fn means_agree_with_the_draws() {
        const N: usize = 200_000;
        for latency in samples() {
            // The spinning-disk write has infinite variance, so only the distribution test covers it.
            let checked = LEGS.into_iter().filter(|&leg| !std::ptr::eq(latency.mixture(leg), &DISK_WRITE));
            for leg in checked {
                let mut rng = prng::stream(4, "test", "mean");
                let sampled: Vec<f64> = (0..N).map(|_| latency.draw_ms(leg, Locality::Remote, &mut rng)).collect();
                let mean = sampled.iter().sum::<f64>() / N as f64;
                let variance = sampled.iter().map(|ms| (ms - mean) * (ms - mean)).sum::<f64>() / N as f64;
                let error = (variance / N as f64).sqrt();
                let predicted = latency.mean_ms(leg, Locality::Remote);
                assert!(
                    (mean - predicted).abs() <= 4.0 * error + 1e-9,
                    "{latency} {leg:?}: {mean} against {predicted}"
                );
            }
        }
        assert!((Latency::LnkdDisk.mean_ms(Leg::Write, Locality::Local) - 4.569_331_083).abs() < 1e-6);
    }

    #[test]
    fn wan_adds_75_ms_each_way_to_remote_replicas_only() {
        for leg in LEGS {
            let draw = |latency: Latency, locality| latency.draw(leg, locality, &mut prng::stream(5, "test", "wan"));
            assert_eq!(draw(Latency::Wan, Locality::Local), draw(Latency::LnkdDisk, Locality::Local));
            assert_eq!(draw(Latency::Wan, Locality::Remote), draw(Latency::LnkdDisk, Locality::Remote) + Tick(75_000));
        }
    }

    #[test]
    fn samples_match_golden_values() {
        let mut text = String::new();
        for latency in samples() {
            let mut rng = prng::stream(7, "link", "r0-r1");
            let sampled = LEGS.map(|leg| latency.draw(leg, Locality::Remote, &mut rng).0.to_string());
            text.push_str(&format!("{latency}: {} µs\n", sampled.join(", ")));
        }
        expect![[r#"
            0s: 0, 0, 0, 0 µs
            5ms: 5000, 5000, 5000, 5000 µs
            2ms..8ms: 3550, 7918, 7656, 5136 µs
            0s..0s: 1, 1, 1, 1 µs
            exp 5ms: 1494, 21474, 14294, 3698 µs
            exp 0s: 1, 1, 1, 1 µs
            exp 1m: 17929086, 257690249, 171528209, 44375129 µs
            lnkd-ssd: 243, 1122, 257, 256 µs
            lnkd-disk: 2232, 1122, 257, 256 µs
            ymmr: 3289, 12786, 3498, 1832 µs
            wan: 77232, 76122, 75257, 75256 µs
        "#]]
        .assert_eq(&text);
    }
}
