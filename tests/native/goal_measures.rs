//! Every lab's table of goal measures: its examples evaluate, and an embed warns about any other name or a bad value.

use faultline::labs::{self, DESCRIPTORS};
use faultline_lab_kit::goals::{Example, GoalError, Vocabulary};
use faultline_lab_tests::page::RenderedPage;
use faultline_platform::content::{self, Exercise};
use faultline_platform::{embed, query};

/// Values that no condition takes, except for those in [`NOT_JUNK`].
const JUNK: [&str; 6] = ["abc", "", "-1", "?!", "NaN", "99999999999999999999999"];

/// The free texts that look like junk: names that a student can give, and empty lists.
const NOT_JUNK: &[(&str, &[&str])] =
    &[("needs", &["abc", "NaN"]), ("in_transit", &["abc", "NaN"]), ("settings", &[""]), ("logs", &[""]), ("do", &[""])];

fn vocabulary(lab: &str) -> Vocabulary {
    (labs::descriptor(lab).expect(lab).goal_vocabulary)()
}

fn is_bad_value(vocabulary: &Vocabulary, name: &str, value: &str) -> bool {
    matches!(vocabulary.check(name, value), Err(GoalError::BadValue { .. }))
}

fn embedded_page(lab: &'static str, scene: &str, goal: &str) -> RenderedPage {
    embed::init(&query::write(&[("embed", "1".to_owned()), ("goal", goal.to_owned())]));
    let page = RenderedPage::of_view(lab, labs::page(lab).expect(lab), scene);
    embed::init("");
    page
}

fn warnings(page: &RenderedPage) -> String {
    page.spoken_text("notice")
}

#[test]
fn every_example_evaluates_in_an_embed() {
    for descriptor in DESCRIPTORS {
        let lab = descriptor.lab.id;
        let examples: Vec<String> = vocabulary(lab).examples().iter().map(Example::to_string).collect();
        let page = embedded_page(lab, query::DEFAULT_SCENE, &examples.join(","));

        let n_judged = page.spoken_text("embed-goal").matches(['✓', '○']).count();
        assert_eq!(warnings(&page), "", "{lab}");
        assert_eq!(n_judged, examples.len(), "{lab}");
    }
}

#[test]
fn every_condition_rejects_junk() {
    let mut accepted = Vec::new();
    for descriptor in DESCRIPTORS {
        let vocabulary = (descriptor.goal_vocabulary)();
        assert_eq!(vocabulary.check("luck_min", "1"), Err(GoalError::UnknownName));

        for Example { name, .. } in vocabulary.examples() {
            for value in JUNK {
                let is_valid = NOT_JUNK.iter().any(|(other, values)| *other == name && values.contains(&value));
                if !is_valid && !is_bad_value(&vocabulary, &name, value) {
                    accepted.push(format!("{} {name}:{value}", descriptor.lab.id));
                }
            }
        }
    }
    assert_eq!(accepted, [""; 0]);
}

#[test]
fn plausible_mistakes_are_bad_values() {
    for (lab, name, value) in [
        ("alarm", "objective_min", "0.999"),
        ("availability", "availability_min", "101"),
        ("availability", "availability_min", "0.9999"),
        ("balancing", "trouble", "none"),
        ("cache", "refuses", "yes"),
        ("cap", "ap_converged", "maybe"),
        ("cap", "breaks", "CP one leader"),
        ("clocks", "concurrent", "A"),
        ("clocks", "only_cut", "no-such-challenge"),
        ("commit", "crash", "no"),
        ("families", "run", "off"),
        ("healing", "healed_max", "2m"),
        ("membership", "patience", "11"),
        ("placement", "hot_key", "nobody"),
        ("placement", "query", "gus cleo"),
        ("quorum", "latency", "fast"),
        ("quorum", "n_max", "256"),
        ("quorum", "read_p99_ms_max", "5ms"),
        ("quorum", "settings", "r=2&nose=1"),
        ("raft", "missing", "prevote"),
        ("rebalancing", "gone", "n5000"),
        ("saved", "takes", "1h"),
        ("single_leader", "nothing_lost", "broken"),
        ("store", "survives_node", "off"),
        ("storm", "back_max", "5m"),
    ] {
        assert!(is_bad_value(&vocabulary(lab), name, value), "{lab} {name}:{value}");
    }
}

#[test]
fn an_availability_may_have_the_percent_sign_that_its_warning_suggests() {
    for (lab, name) in [("alarm", "objective_min"), ("availability", "availability_min"), ("store", "availability_min")]
    {
        assert_eq!(vocabulary(lab).check(name, "99.9%"), Ok(()), "{lab}");
    }
}

#[test]
fn an_embed_warns_in_finite_and_live_runs() {
    for descriptor in DESCRIPTORS {
        let lab = descriptor.lab.id;
        let example = vocabulary(lab).examples().remove(0);
        let bad = format!("{}:?!", example.name);

        // A lab without a live run ignores the key.
        for scene in [query::DEFAULT_SCENE, "live=on"] {
            let warnings = warnings(&embedded_page(lab, scene, &format!("{bad},nose:1")));
            for part in [format!("cannot use “{bad}”: expected"), format!("try “{example}”")] {
                assert!(warnings.contains(&part), "{lab} {scene}: {warnings}");
            }
            assert!(warnings.contains(&format!("no “nose:1” here; there is {example}")), "{lab} {scene}: {warnings}");
        }
    }
}

#[test]
fn a_warning_names_the_problem_and_the_fix() {
    assert_eq!(
        vocabulary("cap").warnings("nodes_max:abc,operations_min:1"),
        ["cannot use “nodes_max:abc”: expected a whole number from 0 up, without a unit; try “nodes_max:3”"]
    );
    assert!(vocabulary("quorum").warnings("n_max")[0].ends_with("try “n_max:4”"));
    assert!(vocabulary("quorum").warnings("settings")[0].starts_with("there is no “settings” here"));
}

#[test]
fn a_setting_may_be_spelt_as_in_a_link() {
    assert!(embedded_page("membership", query::DEFAULT_SCENE, "every:1000ms").has_class("won"));
}

#[test]
fn a_goal_with_an_unreadable_condition_is_never_reached() {
    let is_reached = |goal: &str| embedded_page("membership", query::DEFAULT_SCENE, goal).has_class("won");
    assert!(is_reached("every:1000ms,"));
    for unreadable in ["nose:1", "patience:11", "patience"] {
        assert!(!is_reached(&format!("every:1000ms,{unreadable}")), "{unreadable}");
    }
}

#[test]
fn every_condition_in_the_content_is_in_its_table() {
    for descriptor in DESCRIPTORS {
        let lab = descriptor.lab.id;
        let vocabulary = vocabulary(lab);
        let exercises = content::exercises(lab);

        for condition in exercises.story.iter().chain(&exercises.challenges).flat_map(Exercise::requirements) {
            assert_eq!(vocabulary.check(&condition.name, &condition.value), Ok(()), "{lab} {}", condition.to_option());
        }
    }
}
