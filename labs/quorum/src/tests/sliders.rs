//! The sliders in Play: their read-outs, and the new run that each of them starts.

use faultline_lab_kit::cluster::{ClusterLab, OpStatus, UserActionKind};
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Move, PageState};
use faultline_lab_kit::scenario::live_params::phases;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::why::{Explained, explain_query};
use faultline_lab_tests::live::{LiveControls, Probe};
use faultline_lab_tests::page::{RenderedPage, open, press};
use faultline_model::sim::scenario::parse_steps;
use faultline_model::units::prng::{between, pick, stream};
use faultline_model::units::tick::Tick;
use faultline_platform::query::encode_query;

use crate::QuorumConfig;

const QUORUM: LiveControls<QuorumConfig> = Probe::<QuorumConfig>::LIVE.expect("a live lab");

/// The simulated time that ten seconds show.
const TEN_SECONDS: Tick = Tick::from_millis(600);

fn play() -> PageState<QuorumConfig> {
    open("mode=play")
}

fn slide(state: &PageState<QuorumConfig>, at_ms: u32, key: &'static str, size: u32) -> PageState<QuorumConfig> {
    (QUORUM.act)(state, Tick::from_millis(at_ms.into()), UserActionKind::Set(key, size.to_string()))
}

fn fault(text: &str) -> UserActionKind {
    UserActionKind::Step(parse_steps(&format!("0 {text}")).0.remove(0).action)
}

fn all_sizes() -> impl Iterator<Item = [u32; 3]> {
    (1..=9).flat_map(|n| (1..=n).flat_map(move |w| (1..=n).map(move |r| [n, w, r])))
}

fn with_sizes(state: &PageState<QuorumConfig>, sizes: [u32; 3]) -> PageState<QuorumConfig> {
    ["n", "w", "r"].into_iter().zip(sizes).fold(state.clone(), |state, (key, size)| slide(&state, 0, key, size))
}

fn has_stale_read(scene: &QuorumConfig, until: Tick) -> bool {
    QuorumConfig::simulate(&phases(scene), until).results.iter().any(|result| result.status == OpStatus::Anomaly)
}

/// Returns the number in a line of the report, or `None` if it has a word instead.
fn figure(report: &str, label: &str) -> Option<f64> {
    let line = report.lines().find_map(|line| line.strip_prefix(label)).expect(label);
    line.split(' ').next()?.parse().ok()
}

#[test]
fn the_prices_agree_with_an_independent_simulation() {
    // N, W, R, the two waits, the share of stale reads and the crashes survived, from 20,000 rounds in JavaScript.
    let table = [
        (3, 1, 1, 13.0, 10.0, Some(89.0), "2 crashes"),
        (3, 2, 1, 62.0, 10.0, Some(33.0), "1 crash"),
        (3, 1, 2, 13.0, 50.0, Some(18.0), "1 crash"),
        (3, 2, 2, 62.0, 50.0, None, "1 crash"),
        (3, 3, 1, 112.0, 10.0, None, "0 crashes"),
        (3, 1, 3, 13.0, 90.0, None, "0 crashes"),
        (5, 2, 2, 37.0, 30.0, Some(19.0), "3 crashes"),
        (5, 3, 2, 61.0, 30.0, Some(3.0), "2 crashes"),
        (5, 3, 3, 61.0, 50.0, None, "2 crashes"),
    ];
    for (n, w, r, write_ms, read_ms, percent, crashes) in table {
        let query = format!("distance=5ms..45ms&n={n}&w={w}&r={r}");
        let report = QuorumConfig::from_query(&query).0.summary().text;
        let is_near = |label, expected: f64| figure(&report, label).is_some_and(|it| (it - expected).abs() <= 1.0);

        assert!(is_near("Mean write wait: ", write_ms) && is_near("Mean read wait: ", read_ms), "{query}: {report}");
        match percent {
            Some(percent) => assert!(is_near("Stale read share: ", percent), "{query}: {report}"),
            None => assert!(report.contains("Stale read share: never"), "{query}: {report}"),
        }
        let description = RenderedPage::at::<QuorumConfig>(&query).description();
        assert!(description.contains(&format!("Both quorums survive {crashes}.")), "{query}: {description}");
    }
}

#[test]
fn without_a_fault_no_read_is_stale_while_the_screen_says_that_the_quorums_overlap() {
    let mut rng = stream(116, "sliders", "");
    for [n, w, r] in all_sizes() {
        // Random moves at random times, of which the last three reach these sizes.
        let mut state = play();
        for _ in 0..3 {
            let size = between(&mut rng, 1, 9);
            state = slide(&state, between(&mut rng, 0, 400), pick(&mut rng, &["n", "w", "r"]), size);
        }
        for (key, size) in [("n", n), ("w", w), ("r", r)] {
            state = slide(&state, between(&mut rng, 0, 400), key, size);
        }

        let query = state.to_query();
        let report = state.scene().summary().text;
        assert!(report.contains(&format!("N={n}, R={r}, W={w}")) && !query.contains("set="), "{query}");
        assert_eq!(report.contains("Stale read share: never"), r + w > n, "{query}");
        assert!(r + w <= n || !has_stale_read(state.scene(), Tick::from_secs(3)), "{query}");

        // Rendering costs far more than a run.
        if between(&mut rng, 0, 15) == 0 {
            let page = RenderedPage::new(&state);
            assert_eq!(page.visible_text("lab-result").contains("R + W > N"), r + w > n, "{query}");
            assert_eq!(page.spoken_text("lab-result").contains("No read is stale"), r + w > n, "{query}");
        }
    }
}

#[test]
fn a_likely_stale_read_comes_within_ten_seconds() {
    let mut n_likely = 0;
    for sizes in all_sizes() {
        let state = with_sizes(&play(), sizes);
        if figure(&state.scene().summary().text, "Stale read share: ").is_some_and(|percent| percent > 15.0) {
            n_likely += 1;
            assert!(has_stale_read(state.scene(), TEN_SECONDS), "{}", state.to_query());
        }
    }
    assert!(n_likely > 40, "{n_likely}");
}

#[test]
fn a_slider_keeps_the_last_saved_value_and_the_faults_and_undo_returns_to_the_old_run() {
    let mut state = play();
    for (at_ms, step) in [(50, "crash r1"), (60, "partition c0 | r2"), (70, "crash r0"), (80, "restart r0")] {
        state = (QUORUM.act)(&state, Tick::from_millis(at_ms), fault(step));
    }

    let slid = slide(&state, 300, "r", 2);
    assert_eq!(slid.to_query(), "live=0s&distance=5ms..45ms&w=1&initial=4&seed=6653&do=0+crash+r1;0+partition+c0+|+r2");
    assert!(RenderedPage::new(&slid).description().contains("A and C hold 4. B is down, and holds 4."));
    assert!(
        RenderedPage::new(&slid)
            .visible_text("stage-caption")
            .contains("Every replica starts with the last saved value, 4.")
    );

    let shrunk = slide(&slid, 10, "n", 2);
    assert!(shrunk.to_query().ends_with("do=0+crash+r1"), "{}", shrunk.to_query());
    assert!(press(&slid, Move::Undo).to_query().starts_with("live=300ms&distance=5ms..45ms&w=1&r=1&seed"));
}

#[test]
fn the_read_outs_follow_the_faults() {
    let result = |query: &str| {
        RenderedPage::at::<QuorumConfig>(&encode_query(&format!("distance=5ms..45ms&{query}"))).description()
    };
    assert!(result("w=1&r=1&do=0 crash r0").contains("Ana waits 62 ms on average."));
    assert!(result("w=1&r=1&do=0 crash r0").contains("Both quorums survive 1 more crash."));
    assert!(result("w=3&r=1&do=0 crash r0").contains("Ana times out."));
    assert!(result("w=2&r=1&do=0 partition c0 | r2").contains("100 % are stale."));
}

#[test]
fn play_pauses_only_at_what_the_read_outs_had_not_announced() {
    let n_surprises = |query: &str| {
        let scene = QuorumConfig::from_query(&encode_query(&format!("live=2s&distance=5ms..45ms&seed=6653&{query}"))).0;
        scene.surprises(&scene.facts()[0]).expect("the scene has read-outs").len()
    };

    assert_eq!(n_surprises("w=1&r=1"), 0, "no fault");
    assert_eq!(n_surprises("w=1&r=1&do=200 partition c0 | r2"), 0, "most reads were stale already");
    assert_eq!(n_surprises("w=2&r=1&do=0 partition c0 | r2"), 0, "the fault is older than the run");
    assert_eq!(n_surprises("w=1&r=2&do=200 partition c1 | r0"), 0, "the fault has nothing to do with it");
    assert!(n_surprises("w=2&r=1&do=200 partition c0 | r2") > 0);
    assert!(n_surprises("w=3&r=1&do=200 crash r2") > 0);
    assert!(n_surprises("w=3&r=1&do=181 crash r2;240 crash r0") > 0, "a second fault comes before the timeout");
    assert!(n_surprises("w=3&r=1&do=181 crash r2;380 restart r2") > 0, "the repair comes before the timeout");
}

#[test]
fn a_released_link_keeps_its_timed_changes_and_says_when_they_came_too_late() {
    let query = "live=184.361ms&r=1&lat=6ms..7ms&timeout=24ms&race=fair&do=&at=184.361ms\
        &set=163.4ms+n=5;168.5ms+w=3;173.6ms+r=3";
    let state = open::<QuorumConfig>(query);
    assert!(slide(&state, 190, "r", 4).to_query().contains("190.1ms+r=4"));

    let notice = RenderedPage::new(&state).visible_text("why-notice");
    assert!(notice.contains("That round began under the earlier settings."), "{notice}");
    let explanation = explain_query::<QuorumConfig>(query).remove(0);
    assert!(explanation.rule.is_some_and(|rule| rule.starts_with("You changed the quorums")));
    assert!(explanation.changes.iter().all(|change| change.title.ends_with("from the start")));
}

#[test]
fn no_caption_answers_the_question_about_a_timeout() {
    let caption = RenderedPage::at::<QuorumConfig>("challenge=failed-write-surfaces").visible_text("stage-caption");
    assert!(caption.ends_with("so Ana’s write timed out."), "{caption}");
}
