//! Parses a rate as exercises give it: `2/min`, `120 requests per hour`, `50 rps` or `one every 30 s`.

use faultline_platform::digits::six_digits;
use faultline_platform::query::truncate;
use faultline_study::solve::Refusal;
use faultline_study::solve::read::{self, SECOND, TimeUnit};

/// What a rate may count.
const NOUNS: [&str; 12] = [
    "request",
    "req",
    "job",
    "customer",
    "packet",
    "message",
    "query",
    "queries",
    "arrival",
    "call",
    "transaction",
    "op",
];

#[derive(Clone, Copy)]
pub struct Rate {
    pub amount: f64,
    pub unit: TimeUnit,
}

impl Rate {
    pub fn parse(typed: &str) -> Result<Rate, Refusal> {
        let text = typed.to_lowercase();
        if let Some(gap) = ["one every ", "1 every ", "every "].iter().find_map(|start| text.strip_prefix(start)) {
            let gap = read::time(gap, None)?;
            return Ok(Rate { amount: 1.0 / gap.amount, unit: gap.unit });
        }

        const WANTED: &str = "a rate with its unit, such as `2/min` or `50 per second`";
        let unclear = || format!("expected {WANTED}, not `{}`", truncate(typed));
        let (amount, unit) = split(&text).ok_or_else(unclear)?;

        let without_noun = |noun: &&str| amount.trim_end().trim_end_matches('s').strip_suffix(noun);
        let amount = NOUNS.iter().find_map(without_noun).unwrap_or(amount);
        Ok(Rate { amount: read::positive(amount.trim(), &[], WANTED)?, unit })
    }

    /// Returns whether a text is meant as a rate, rather than as a time.
    pub fn is_meant(text: &str) -> bool {
        split(&text.to_lowercase()).is_some()
    }

    pub fn per(self, unit: TimeUnit) -> f64 {
        self.amount * unit.seconds / self.unit.seconds
    }

    pub fn text(self) -> String {
        format!("{} per {}", six_digits(self.amount), self.unit.word)
    }
}

/// Splits a rate into its amount and its unit.
fn split(text: &str) -> Option<(&str, TimeUnit)> {
    if let Some(amount) = ["rps", "qps", "tps", "hz"].iter().find_map(|symbol| text.strip_suffix(symbol)) {
        return Some((amount, SECOND));
    }
    let (amount, unit) = ["/", " per ", " a ", " an "].iter().find_map(|sign| text.split_once(sign))?;
    Some((amount, TimeUnit::parse(unit.trim())?))
}
