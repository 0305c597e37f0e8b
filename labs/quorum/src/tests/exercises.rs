//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_kit::page_state::PageState;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::live::Probe;
use faultline_lab_tests::outcomes::guide;
use faultline_lab_tests::page::{RenderedPage, offered_values, open};
use faultline_model::units::tick::Tick;
use faultline_platform::{content, embed};
use faultline_viz::cluster::actions::UserActionKind;

use crate::QuorumConfig;

fn quorum_page(query: &str) -> RenderedPage {
    RenderedPage::new(&open::<QuorumConfig>(query))
}

#[test]
fn the_list_and_its_score_have_only_the_listed_challenges() {
    let exercises = content::exercises("quorum");
    let page = quorum_page("mode=challenges");
    for challenge in &exercises.challenges {
        let is_on_page = page.text_of(&["listing"]).contains(&challenge.title);
        assert_eq!(is_on_page, exercises.listed().contains(challenge), "{}", challenge.id);
    }
    assert!(page.shows(&["challenge-host"], "0 of 8 solved"));
}

#[test]
fn next_challenge_stays_within_the_list() {
    for (id, button) in
        [("sloppy-quorum", "Next challenge"), ("new-then-old", "Back to the list"), ("read-repair", "Back to the list")]
    {
        assert!(quorum_page(&format!("challenge={id}&guess=1")).shows(&["moves"], button), "{id}");
    }
}

#[test]
fn an_embed_whose_locks_rule_out_the_whole_list_keeps_its_goals() {
    embed::init("embed=1&lock=seed");
    let page = quorum_page("mode=challenges");
    embed::init("");
    assert!(page.shows(&["tasks"], "A catalogue"));
}

fn slide(state: &PageState<QuorumConfig>, key: &'static str, value: &str) -> PageState<QuorumConfig> {
    let live = Probe::<QuorumConfig>::LIVE.expect("a live lab");
    (live.act)(state, Tick(68_000), UserActionKind::Set(key, value.to_owned()))
}

#[test]
fn the_quorum_rule_leaves_out_writes_made_under_earlier_sizes() {
    let rule = |query| RenderedPage::new(&open::<QuorumConfig>(query)).text_of(&["quorum-rule"]);
    assert!(rule("live=200ms&w=3&r=1&do=").contains("every completed write"));
    assert!(rule("live=200ms&w=1&r=1&do=&set=150ms+w=3").contains("every new write"));
}

#[test]
fn every_slider_position_is_an_attempt_that_resets_the_one_before() {
    for (step, keys) in [("step=4", &["n", "w", "r"][..]), ("step=5", &["r"])] {
        let start = open::<QuorumConfig>(step);
        for before in [start.clone(), slide(&start, keys[0], if keys.len() > 1 { "9" } else { "5" })] {
            for row in QuorumConfig::SETTINGS.iter().filter(|row| keys.contains(&row.key)) {
                for value in offered_values(&row.value.control(before.scene())).expect("a slider") {
                    let attempt = slide(&before, row.key, &value);
                    assert!(attempt.mode().outcome().is_some(), "{step} {}={value}", row.key);
                    assert!(attempt.screen() == slide(&start, row.key, &value).screen());
                }
            }
        }
    }
}

#[test]
fn the_sliders_work_from_the_first_screen_and_the_rule_waits_for_its_step() {
    let shows_rule = |state: &PageState<QuorumConfig>| RenderedPage::new(state).is_shown("working");
    let first = open::<QuorumConfig>("");
    assert!(["n", "w", "r"].iter().all(|key| RenderedPage::new(&first).has_control(key)));
    assert!(!shows_rule(&slide(&first, "r", "2")));
    for step in 1..=6 {
        let state = open::<QuorumConfig>(&format!("step={step}"));
        assert!(!shows_rule(&state) && (step == 6 || !guide(&state).contains("> N")), "step {step}");
    }
    assert!(shows_rule(&open("step=6&guess=1")) && shows_rule(&open("mode=play")));
}
