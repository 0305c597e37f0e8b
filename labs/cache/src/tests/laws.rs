//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{each, numbers};
use faultline_lab_tests::laws::{self, Law};

use crate::CacheConfig;

/// Runs are slow, so there is only one case for each setting.
const N_CASES: usize = CacheConfig::SETTINGS.len();

const LAWS: &[Law] = &[
    Law {
        statement: "No policy beats the best possible, and each is within three points of its formula",
        check: |case| {
            let best = case.figure("Best possible:").filter(|_| case.value("show") == "rules")?;
            each(["FIFO:", "LRU:", "CLOCK:", "SIEVE:", "S3-FIFO:", "LFU:"].iter().filter_map(|label| {
                let hits = case.figure(label)?;
                let formula = case.line(label)?.split_once("formula").map_or(hits, |(_, rest)| numbers(rest)[0]);
                Some(hits <= best && (hits - formula).abs() <= 3.0)
            }))
        },
    },
    Law {
        statement: "The hit ratio with a time to live is within two points of its formula",
        check: |case| {
            let (formula, simulated) = case.line("Read every")?.split_once("by the formula")?;
            Some((numbers(formula).last()? - numbers(simulated)[0]).abs() <= 2.0)
        },
    },
];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[CacheConfig::LAB], LAWS);
}
