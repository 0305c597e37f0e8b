//! The answer to a prediction is not luck: it is right for twenty seeds.

use std::ops::RangeInclusive;

use faultline_content::schema::Preset;
use faultline_lab_kit::descriptor::{LabSpec, report};
use faultline_platform::query::encode_query;

use crate::content::{presets, with_setting};
use crate::sample::n_at_most;

const N_SEEDS: u32 = 20;

/// Checks a lab's predictions. A lab without a seed leaves nothing to chance.
pub fn check<C: LabSpec>() {
    let has_seed = C::SETTINGS.iter().any(|row| row.key == "seed");
    let seeds = || 1..=n_at_most(N_SEEDS);
    let general = presets().filter(|(own, preset)| has_seed && *own == C::LAB && !preset.this_seed_only);
    let problems: Vec<String> =
        general.filter_map(|(_, preset)| seeds().find_map(|seed| problem::<C>(preset, seed))).collect();
    assert!(problems.is_empty(), "Reword the question, or see `every_seed_shows`:\n{}", problems.join("\n"));
}

fn problem<C: LabSpec>(preset: &Preset, seed: u32) -> Option<String> {
    let scenario = with_setting(&preset.scenario, "seed", Some(&seed.to_string()));
    let text = report::<C>(&encode_query(&scenario)).text;
    let wanted = if preset.every_seed_shows.is_empty() { &preset.shows } else { &preset.every_seed_shows };
    let missing = wanted.iter().find(|pattern| !has_match(&text, pattern));
    let wrong = missing.or_else(|| preset.never_shows.iter().find(|part| text.contains(*part)))?;
    Some(format!("`{}` is wrong about `{wrong}` with seed {seed}", preset.id.get_ref()))
}

/// Returns whether `text` contains `pattern`, in which one `{low..high}` stands for a number in that range.
fn has_match(text: &str, pattern: &str) -> bool {
    let Some((before, range, after)) = split_at_range(pattern) else { return text.contains(pattern) };
    text.match_indices(before).any(|(start, _)| {
        let rest = &text[start + before.len()..];
        let numeral = rest.split(|c: char| !c.is_ascii_digit() && c != '.' && c != ',').next().unwrap_or_default();
        let numeral = numeral.trim_end_matches(['.', ',']);
        let is_in_range = numeral.replace(',', "").parse::<f64>().is_ok_and(|number| range.contains(&number));
        is_in_range && rest[numeral.len()..].starts_with(after)
    })
}

fn split_at_range(pattern: &str) -> Option<(&str, RangeInclusive<f64>, &str)> {
    let (before, rest) = pattern.split_once('{')?;
    let (range, after) = rest.split_once('}')?;
    let (low, high) = range.split_once("..")?;
    assert!(!before.is_empty(), "`{pattern}` needs text before its range");
    Some((before, low.parse().ok()?..=high.parse().ok()?, after))
}

#[test]
fn a_range_matches_a_whole_number_with_its_unit() {
    assert!(has_match("has 2 ×, has 1.08 ×", "has {1..1.1} ×"));
    assert!(!has_match("has 1.14 ×", "has {1..1.1} ×"));
    assert!(has_match("moved 1,200, then", "moved {1000..2000},"));
    assert!(!has_match("takes 2 ms", "takes {1..3} s"));
    assert!(has_match("cart: {milk}", "cart: {milk}"));
}
