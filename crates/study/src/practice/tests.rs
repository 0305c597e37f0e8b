//! Tests for numeric questions: known answers for each formula, and every built-in template under many seeds.

use faultline_content::formulas::{Dimension, FORMULAS as SIGNATURES};
use faultline_platform::content::{self, TextBundle, Unit, plain};

use super::*;

/// Returns all built-in numeric cards.
fn templates() -> Vec<&'static Card> {
    let cards =
        content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts()).flat_map(|texts| &texts.cards);
    cards.filter(|card| matches!(card.kind, CardKind::Numeric(_))).collect()
}

/// Instantiates an ad hoc template.
fn instantiate(formula: &str, draw: &[(&str, &[&str])], unit: Unit, seed: u64) -> Option<NumericQuestion> {
    let draw = draw.iter().map(|(name, values)| faultline_platform::content::Draw {
        name: (*name).to_owned(),
        values: values.iter().map(|value| (*value).to_owned()).collect(),
    });
    let tolerance = faultline_platform::content::Tolerance::Relative(10_000);
    let numeric = Numeric { model: formula.to_owned(), draw: draw.collect(), unit, tolerance };
    NumericQuestion::generate(Box::leak(Box::new(numeric)), "test", seed)
}

/// Asserts a formula's worked solution for the given values.
fn check(formula: &str, unit: Unit, values: &[(&str, &str)], expect: &str) {
    let lists: Vec<(&str, [&str; 1])> = values.iter().map(|(name, value)| (*name, [*value])).collect();
    let draw: Vec<(&str, &[&str])> = lists.iter().map(|(name, value)| (*name, value.as_slice())).collect();
    let question = instantiate(formula, &draw, unit, 1);
    assert_eq!(question.map_or("refused".to_owned(), |question| question.working().to_owned()), expect, "{formula}");
}

#[test]
fn the_content_checker_and_the_app_list_the_same_formulas() {
    // `given` is only for cards in user decks.
    let known: Vec<&str> =
        formulas::FORMULAS.iter().map(|formula| formula.name).filter(|name| *name != FIXED_VALUE).collect();
    assert_eq!(known, SIGNATURES.iter().map(|signature| signature.name).collect::<Vec<_>>());
    for signature in SIGNATURES {
        let working = find_formula(signature.name).expect("the formula exists").working;
        for name in working.split('{').skip(1).filter_map(|part| part.split_once('}')).map(|(name, _)| name) {
            assert!(signature.parameters.contains(&name), "{} uses the unknown parameter {name}", signature.name);
        }
    }
}

#[test]
fn availability_formulas() {
    let (a, p) = (("availability", "99.9"), ("period", "month"));
    check("downtime", Unit::Duration, &[a, p], "(1 − 99.9 %) × 1 month = 43 min 49.7 s");
    check("availability_of_downtime", Unit::Percent, &[("downtime", "43m49.7s"), p], "1 − 43m49.7s / 1 month = 99.9 %");
    check(
        "availability_of_repair",
        Unit::Percent,
        &[("mtbf", "999 h"), ("mttr", "1 h")],
        "999 h / (999 h + 1 h) = 99.9 %",
    );
    check("mtbf_needed", Unit::Duration, &[a, ("mttr", "1 h")], "1 h × 99.9 % / (100 % − 99.9 %) = 999 h");
    check("outages", Unit::Count, &[a, ("mttr", "1 h")], "(1 − 99.9 %) × 1 year / 1 h = 8.766");
    check("reliability", Unit::Percent, &[("mtbf", "1000 h"), ("time", "1000 h")], "exp(−1000 h / 1000 h) = 36.79 %");
    check("series", Unit::Percent, &[a, ("n", "3")], "(99.9 %)³ = 99.7003 %");
    check("parallel", Unit::Percent, &[a, ("n", "2")], "1 − (1 − 99.9 %)² = 99.9999 %");
    let sum = "the sum of C(n, i) × pⁱ × (1 − p)ⁿ⁻ⁱ (for n = 3, p = 99 % and i from 2 to 3) = 99.9702 %";
    check("k_of_n", Unit::Percent, &[("availability", "99"), ("k", "2"), ("n", "3")], sum);
    check("failures_allowed", Unit::Count, &[a, ("requests", "1,000,000")], "(1 − 99.9 %) × 1,000,000 = 1000");
}

#[test]
fn quorum_formulas() {
    check("crashes_survived", Unit::Count, &[("n", "5"), ("quorum", "3")], "5 − 3 = 2");
    check("crashes_survived", Unit::Count, &[("n", "5"), ("quorum", "6")], "refused");
    check("overlap", Unit::Count, &[("n", "3"), ("r", "2"), ("w", "2")], "max(0, R + W − N) = max(0, 2 + 2 − 3) = 1");
    check("smallest_quorum", Unit::Count, &[("n", "5"), ("other", "2")], "5 − 2 + 1 = 4");
    check("majority", Unit::Count, &[("n", "6")], "floor(6 / 2) + 1 = 4");
    check("byzantine", Unit::Count, &[("faults", "2")], "3 × 2 + 1 = 7");
    check(
        "stale",
        Unit::Percent,
        &[("n", "3"), ("r", "1"), ("w", "1")],
        "(ways to choose 1 of the 3 − 1 stale replicas) / (ways to choose 1 of all 3) = 66.67 %",
    );
    check("stale", Unit::Percent, &[("n", "3"), ("r", "2"), ("w", "2")], "refused");
}

#[test]
fn placement_formulas() {
    let (before, after) = (("before", "4"), ("after", "5"));
    check(
        "mod_moved",
        Unit::Percent,
        &[before, after],
        "1 − (the share of hashes with the same remainder mod 4 and mod 5) = 80 %",
    );
    check("ring_moved", Unit::Share, &[before, after], "|5 − 4| / max(4, 5) = 0.2");
    let evenness = [("nodes", "10"), ("tokens", "1")];
    check("ring_unevenness", Unit::Percent, &evenness, "√((10 − 1) / (10 × 1 + 1)) = 90.453 %");
}

#[test]
fn throughput_and_latency_formulas() {
    check("speedup", Unit::Count, &[("n", "5"), ("writes", "10")], "1 / (10 % + (1 − 10 %) / 5) = 3.571");
    check("in_flight", Unit::Count, &[("rate", "200"), ("time", "50 ms")], "200 a second × 50 ms = 10");
    check("response_time", Unit::Ms, &[("service", "10 ms"), ("utilisation", "80")], "10 ms / (1 − 80 %) = 50 ms");
    check("slowest_of", Unit::Percent, &[("chance", "1"), ("n", "100")], "1 − (1 − 1 %)¹⁰⁰ = 63.4 %");
    let cached = [("hits", "90"), ("hit", "1 ms"), ("miss", "21 ms")];
    check("cached_time", Unit::Ms, &cached, "90 % × 1 ms + (1 − 90 %) × 21 ms = 3 ms");
    let drained = [("backlog", "6000"), ("arriving", "90"), ("served", "100")];
    check("drain_time", Unit::Duration, &drained, "6000 / (100 − 90) seconds = 10 min");
}

#[test]
fn retry_rate_limit_and_durability_formulas() {
    check("retries_in_layers", Unit::Count, &[("attempts", "3"), ("layers", "4")], "3⁴ = 81");
    check("backoff", Unit::Ms, &[("first", "100 ms"), ("retries", "3")], "100 ms × (2³ − 1) = 700 ms");
    check("admitted", Unit::Count, &[("rate", "10"), ("burst", "50"), ("time", "3 s")], "50 + 10 a second × 3 s = 80");
    check("storage_overhead", Unit::Count, &[("data", "10"), ("parity", "4")], "(10 + 4) / 10 = 1.4");
    check(
        "checkpoint_interval",
        Unit::Duration,
        &[("cost", "1 min"), ("mtbf", "30 min")],
        "√(2 × 1 min × 30 min) = 7 min 44.8 s",
    );
    check("gossip_rounds", Unit::Count, &[("n", "1000")], "log₂ 1000 + ln 1000 = 16.87");
    check("given", Unit::Percent, &[("value", "99.9 %")], "the answer = 99.9 %");
}

#[test]
fn the_seed_determines_the_question() {
    let draw: [(&str, &[&str]); 2] =
        [("n", &["3", "4", "5", "6", "7"]), ("quorum", &["1", "2", "3", "4", "5", "6", "7"])];
    let for_seed = |seed| instantiate("crashes_survived", &draw, Unit::Count, seed).expect("some values are valid");
    let texts: std::collections::BTreeSet<String> = (0..200).map(|seed| for_seed(seed).working().to_owned()).collect();
    assert!(texts.len() > 15, "{texts:?}");
    assert_eq!(for_seed(7), for_seed(7));
    assert_eq!(
        instantiate("crashes_survived", &[("n", &["3"]), ("quorum", &["4"])], Unit::Count, 1),
        None,
        "no values are valid"
    );
}

#[test]
fn placeholders_are_substituted_and_units_do_not_wrap() {
    let draw: [(&str, &[&str]); 2] = [("availability", &["99.9"]), ("period", &["week"])];
    let question = instantiate("downtime", &draw, Unit::Duration, 1).expect("the values are valid");
    let text = |text: &str| plain(&question.text(&[Inline::Strong(vec![Inline::Text(text.to_owned())])]));
    assert_eq!(text("Up {availability} % of a {period}: {answer}"), "Up 99.9\u{a0}% of a week: 10\u{a0}min 4.8\u{a0}s");
    assert_eq!(text("{unknown} and { a brace"), "{unknown} and { a brace");
}

#[test]
fn every_template_accepts_its_own_answer_under_1000_seeds() {
    for card in templates() {
        for seed in 0..1_000 {
            let question = NumericQuestion::from_card(card, seed)
                .unwrap_or_else(|| panic!("`{}` has no answer under seed {seed}", card.id));
            let answer_text = question.answer_text();
            let checked =
                question.check(&answer_text).unwrap_or_else(|error| panic!("`{}`, {answer_text}: {error}", card.id));
            assert_eq!(checked.1, NumberVerdict::Right, "`{}` shows {answer_text} for {:?}", card.id, question.answer);
            for text in [&card.prompt, &card.answer, &card.why] {
                let text = plain(&question.text(text));
                assert!(!text.contains(['{', '}']), "`{}`: {text}", card.id);
            }
        }
    }
}

#[test]
fn each_answer_has_the_dimension_of_its_unit() {
    let cards = templates();
    for card in cards {
        let question = NumericQuestion::from_card(card, 1).expect("the template has an answer");
        let dimension = match question.answer {
            Value::Time(_) => Dimension::Time,
            Value::Share(_) => Dimension::Fraction,
            Value::Count(_) => Dimension::Count,
        };
        assert_eq!(dimension, question.numeric.unit.dimension(), "{}", card.id);
    }
}

#[test]
fn every_exponent_in_a_working_is_a_number() {
    for formula in formulas::FORMULAS {
        assert!(formula.working.split('^').skip(1).all(|rest| rest.starts_with('{')), "{}", formula.working);
    }
}

#[test]
fn a_round_does_not_ask_for_the_same_answer_twice() {
    let card = templates().into_iter().find(|card| card.id == "number-checkpoint-interval").unwrap();
    let answer = |seed| NumericQuestion::from_card(card, seed).unwrap().answer;
    assert_eq!(answer(387_567), answer(387_573));
    assert_eq!(unrepeated_seed(card, [387_573].into_iter()), 387_573);
    assert_ne!(answer(unrepeated_seed(card, [387_567, 387_573].into_iter())), answer(387_567));
}

#[test]
fn an_answer_keeps_the_unit_of_its_question() {
    let card = content::card("number-mtbf-needed").expect("a card");
    let answers: Vec<String> =
        (0..200).filter_map(|seed| NumericQuestion::from_card(card, seed)).map(|it| it.answer_text()).collect();
    assert!(
        answers.iter().all(|answer| answer.ends_with(" h")) && answers.contains(&"39996 h".to_owned()),
        "{answers:?}"
    );
}
