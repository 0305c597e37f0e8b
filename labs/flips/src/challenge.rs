//! Challenge conditions of the error-codes lab: which codes miss, detect or correct the errors, and how many bits are
//! flipped.

use faultline_lab_kit::goals::values::{one_of, whole};
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::topics::error_codes::{CODES, CheckOutcome, Code};
use faultline_platform::format::{join_words, pluralise_large};

use super::run::decode;
use super::settings::FlipsConfig;
use super::strings;

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<FlipsConfig> {
    let mut table = Table::<FlipsConfig>::default();

    table.parsed("fooled", "parity sum", parse_codes, |config, _, codes| {
        let is_met = codes.iter().all(|code| decode(config, *code).0.is_silent_corruption());
        on_short_message(config, goal_fooled(&codes), is_met)
    });
    table.parsed("repaired", "reed-solomon", parse_codes, |config, _, codes| {
        let is_met = codes.iter().all(|code| decode(config, *code).0 == CheckOutcome::Repaired);
        on_short_message(config, goal_repaired(&codes), is_met)
    });
    table.parsed("noticed", "crc", parse_codes, |config, _, codes| {
        let is_met = codes.iter().all(|code| decode(config, *code).0 == CheckOutcome::Detected);
        on_short_message(config, goal_detected(&codes), is_met)
    });
    table.bound("flips_*", "2", whole, |config, _, bound| {
        let text = if bound.is_max { goal_max_flips(bound.value) } else { goal_min_flips(bound.value) };
        on_short_message(config, text, bound.admits(config.arriving_flips().count_ones()))
    });
    table
}

/// Describes the challenge condition that `codes` accept a corrupt message.
fn goal_fooled(codes: &[Code]) -> String {
    format!("A wrong message gets past {}", names(codes))
}

fn names(codes: &[Code]) -> String {
    let name = |it: &Code| match it {
        Code::Parity | Code::Sum => format!("the {}", strings::code(*it).to_lowercase()),
        _ => strings::code(*it).to_owned(),
    };
    join_words(&codes.iter().map(name).collect::<Vec<_>>(), "and")
}

fn goal_repaired(codes: &[Code]) -> String {
    format!("The error is corrected by {}", names(codes))
}

fn goal_detected(codes: &[Code]) -> String {
    format!("The error is detected, but not corrected, by {}", names(codes))
}

fn goal_max_flips(n: u32) -> String {
    format!("At most {}", pluralise_large(n.into(), "flipped bit"))
}

fn goal_min_flips(n: u32) -> String {
    format!("At least {}", pluralise_large(n.into(), "flipped bit"))
}

/// Returns a condition that a long message never meets.
fn on_short_message(config: &FlipsConfig, text: String, is_met: bool) -> Condition {
    Condition::new(text, is_met && !config.is_long())
}

/// Parses the names of codes: `parity sum`.
fn parse_codes(text: &str) -> Result<Vec<Code>, String> {
    let options: Vec<_> = ["parity", "sum", "crc", "ecc", "reed-solomon"].into_iter().zip(CODES).collect();
    text.split(' ').map(|name| one_of(name, &options)).collect()
}
