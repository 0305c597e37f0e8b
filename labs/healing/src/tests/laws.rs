//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{each, numbers};
use faultline_lab_tests::laws::{self, Law, given};

use crate::HealingConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[
    Law {
        statement: "A time lies in its formula's range, unless the run ends first",
        check: |case| {
            each(["Every request is answered:", "As many pods as wanted:"].iter().filter_map(|label| {
                let (result, formula) = case.line(label)?.split_once("(closed form:")?;
                let (min, max) = match numbers(formula)[..] {
                    [min, max] => (min, max),
                    [max] => (0.0, max),
                    _ => return Some(formula.contains("never") == result.contains("not within")),
                };
                Some(match result.contains("not within") {
                    true => max >= (case.number("run") - 1.0) * 60.0,
                    false => (min..=max).contains(numbers(result).first().unwrap_or(&0.0)),
                })
            }))
        },
    },
    Law {
        statement: "A cluster whose pods return by formula is not said never to recover",
        check: |case| {
            given(case.line("As many pods as wanted:")?.contains("closed form"))?;
            Some(!case.line("Who did it:")?.ends_with("does not recover"))
        },
    },
];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[HealingConfig::LAB], LAWS);
}
