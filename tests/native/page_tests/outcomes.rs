//! Story steps that answer their own question: predictions, decisions and tasks.

use faultline::content::{self, strip_terms};
use faultline::lab_kit::page_state::{Action, Mode, Move, PageState, Phase, scene};
use faultline::lab_kit::settings::setting::Config;
use faultline::labs::{availability, cap, commit, quorum};
use faultline::viz::cluster::actions::UserActionKind;
use faultline_model::tick::Tick;

use super::live::Probe;
use super::page::{Page, offered_values, open, press};

fn guide<C: Config>(state: &PageState<C>) -> String {
    Page::new(state).text_of(&["guide"])
}

/// Returns the words of a text, without terms, punctuation or special spaces.
fn words(text: &str) -> String {
    strip_terms(text).chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// Returns whether a page's guide has the first words of `text`, which come before any term or emphasis.
fn says<C: Config>(state: &PageState<C>, text: &str) -> bool {
    words(&guide(state)).contains(&words(text.split('[').next().unwrap_or(text)))
}

fn check<C: Config>() {
    let asking = || content::exercises(C::LAB).story.iter().enumerate().filter(|(_, step)| !step.ask.is_empty());
    for (index, goal) in asking().filter(|(_, step)| step.is_goal()) {
        let asked = press(&open::<C>(""), Move::OpenStep(index));
        assert!(says(&asked, &goal.ask), "step {}", index + 1);
    }
    for (index, step) in asking().filter(|(_, step)| !step.is_goal()) {
        let asked = press(&open::<C>(""), Move::OpenStep(index));
        assert!(says(&asked, &step.ask) && asked.next_step().is_none(), "step {}", index + 1);
        assert_eq!(Page::new(&asked).attribute("data-asking").is_some(), !step.is_task());
        for (nth, outcome) in step.outcomes.iter().enumerate() {
            let (answered, context) = (press(&asked, Move::Answer(Some(nth))), format!("step {}, {nth}", index + 1));
            let (page, text) = (Page::new(&answered), &outcome.shown.takeaway);
            assert!(says(&answered, text) && !says(&asked, text), "{context}: {}", guide(&answered));
            assert!(scene::is_same(answered.scene(), &scene::parse(&outcome.shown.scene.query)), "{context}");
            assert!(open::<C>(&answered.to_query()).screen() == answered.screen(), "{context}");
            assert_eq!(
                guide(&answered).contains(&outcome.shown.next),
                outcome.is_right || !step.is_task(),
                "{context}"
            );
            let is_marked = step.correct().is_some() || outcome.is_right && index > 0;
            assert_eq!(page.has_class("verdict"), is_marked, "{context}");
        }
        // "Show me" earns no praise.
        let shown = press(&asked, Move::Answer(None));
        assert!(!shown.mode().awaits_answer() && !Page::new(&shown).has_class("verdict"), "step {}", index + 1);
    }
}

#[test]
fn the_quorum_rule_leaves_out_writes_made_under_earlier_sizes() {
    let rule = |query| Page::new(&open::<quorum::Spec>(query)).text_of(&["quorum-rule"]);
    assert!(rule("live=200ms&w=3&r=1&do=").contains("every completed write"));
    assert!(rule("live=200ms&w=1&r=1&do=&set=150ms+w=3").contains("every new write"));
}

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    check::<quorum::Spec>();
    check::<cap::Spec>();
    check::<availability::Spec>();
    check::<faultline::labs::cache::Spec>();
    check::<commit::Spec>();
    check::<faultline::labs::healing::Spec>();
    check::<faultline::labs::placement::Spec>();
    check::<faultline::labs::store::Spec>();
    check::<faultline::labs::storm::Spec>();
}

fn slide(state: &PageState<quorum::Spec>, key: &'static str, value: &str) -> PageState<quorum::Spec> {
    let live = Probe::<quorum::Spec>::LIVE.expect("a live lab");
    (live.act)(state, Tick(68_000), UserActionKind::Set(key, value.to_owned()))
}

#[test]
fn every_slider_position_is_an_attempt_that_resets_the_one_before() {
    for (step, keys) in [("step=4", &["n", "w", "r"][..]), ("step=5", &["r"])] {
        let start = open::<quorum::Spec>(step);
        for before in [start.clone(), slide(&start, keys[0], if keys.len() > 1 { "9" } else { "5" })] {
            for row in quorum::Spec::SETTINGS.iter().filter(|row| keys.contains(&row.key)) {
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
    let shows_rule = |state: &PageState<quorum::Spec>| Page::new(state).is_shown("working");
    let first = open::<quorum::Spec>("");
    assert!(["n", "w", "r"].iter().all(|key| Page::new(&first).has_control(key)));
    assert!(!shows_rule(&slide(&first, "r", "2")));
    for step in 1..=6 {
        let state = open::<quorum::Spec>(&format!("step={step}"));
        assert!(!shows_rule(&state) && (step == 6 || !guide(&state).contains("> N")), "step {step}");
    }
    assert!(shows_rule(&open("step=6&guess=1")) && shows_rule(&open("mode=play")));
}

#[test]
fn the_rewind_shows_the_decision_that_was_not_taken() {
    for (guess, expected) in [(1, "side=ap"), (2, "side=cp")] {
        let rewound = press(&open::<cap::Spec>(&format!("step=2&guess={guess}")), Move::OpenStep(2));
        assert!(rewound.to_query().contains(expected), "{}", rewound.to_query());
    }
}

#[test]
fn s3_sees_nothing_of_the_other_side() {
    let page = Page::new(&open::<cap::Spec>("step=2"));
    assert_eq!(page.texts_of_each("held"), ["?", "?", "1"]);
    assert_eq!(page.texts_of_each("bubble"), ["?"]);
    assert!(!page.text_of(&["stage-caption"]).contains("Ana"));
}

#[test]
fn adding_the_spare_by_hand_solves_the_task() {
    let task = open::<availability::Spec>("step=4");
    let solution: availability::Spec = press(&task, Move::Answer(None)).scene().clone();
    let edited = task.reduce(Action::Edit { is_gesture: false, change: Box::new(move |config| *config = solution) });
    assert!(matches!(edited.mode(), Mode::Story { index: 3, phase: Phase::Answered(Some(1)), .. }));
}

#[test]
fn a_question_stays_above_its_verdict_when_the_next_step_answers_it() {
    let asked = press(&open::<faultline::labs::flips::Spec>(""), Move::OpenStep(1));
    assert!(Page::new(&asked).text_of(&["ask"]).starts_with("Does the checksum detect the error?"));
    assert!(
        Page::new(&press(&asked, Move::Answer(Some(1))))
            .text_of(&["asked"])
            .starts_with("Does the checksum detect the error?")
    );
}

#[test]
fn only_total_order_draws_a_sequence_number() {
    let draws = |order: &str| {
        let state = open::<faultline::labs::clocks::Spec>(&format!("mode=play&view=broadcast&order={order}"));
        Page::new(&state).has_class("control-message")
    };
    assert_eq!(["causal", "total"].map(draws), [false, true]);
}
