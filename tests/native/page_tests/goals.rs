//! Every goal starts unmet, and its solution reaches it through the reducer, using only the controls on screen. So does
//! "Show me".

use faultline::content::{self, Answer, Exercise, Requirement};
use faultline::lab_kit::descriptor::LabSpec;
use faultline::lab_kit::page_state::{Move, PageState, scene};
use faultline::platform::{embed, query};
use faultline::viz::cluster::actions::UserActionKind;
use faultline_model::tick::Tick;

use super::live::{LiveControls, presses_for};
use super::page::{Page, offered_values, open, press, set};

pub fn check<C: LabSpec>(live: Option<LiveControls<C>>) {
    let exercises = content::exercises(C::LAB);
    let challenges = exercises.goals().map(|goal| (goal, Move::OpenChallenge(goal)));
    let steps = exercises.story.iter().enumerate().filter(|(_, step)| step.is_goal());
    let check = |(goal, opening): (&Exercise, Move)| {
        let result = check_goal(goal, &press(&open::<C>(""), opening), live.as_ref());
        result.err().map(|problem| format!("{} `{}` {problem}", C::LAB, goal.id))
    };
    let problems: Vec<String> =
        challenges.chain(steps.map(|(index, step)| (step, Move::OpenStep(index)))).filter_map(check).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn check_goal<C: LabSpec>(goal: &Exercise, start: &PageState<C>, live: Option<&LiveControls<C>>) -> Result<(), String> {
    let solution = goal.solution.as_deref().unwrap_or_default();
    for unencoded in [&goal.scene.query, solution] {
        let warnings = C::from_query(&query::encode_query(unencoded)).1;
        require(warnings.is_empty(), || format!("has an invalid scenario: {warnings:?}"))?;
    }
    let (page, is_reached) = judged(start);
    require(!is_reached, || "is reached at its start".to_owned())?;
    let is_listed = content::exercises(C::LAB).listed().contains(goal);
    require(!(is_listed && page.offers_script()), || "is listed, but is edited as a script".to_owned())?;
    let is_setting = |key: &String| C::SETTINGS.iter().any(|row| row.key == key);
    require(goal.locked.iter().all(is_setting), || "locks an unknown setting".to_owned())?;
    if start.mode().is_challenges() && goal.solution.is_some() {
        let shown = press(&press(start, Move::Hint), Move::ShowSolution);
        let shown = match (&goal.answer, live) {
            (Answer::Count { .. }, Some(live)) => (live.wait)(&shown),
            _ => shown,
        };
        require(judged(&shown).1, || "is not reached by “Show me”".to_owned())?;
    }
    let before = page.goal_texts();
    let solved = match (&goal.answer, live) {
        (Answer::Count { .. }, Some(live)) => {
            require(!judged(&(live.wait)(start)).1, || "is reached by waiting".to_owned())?;
            (live.wait)(&solve_live(start, &scene::parse(solution), &page, live)?)
        }
        _ => {
            if start.mode().is_challenges() {
                check_checks(goal, &page)?;
            }
            solve(start, &scene::parse(solution), page)?
        }
    };
    require(solved.mode().goal() == Some(goal), || "is left by its own solution".to_owned())?;
    let (page, is_reached) = judged(&solved);
    let after = page.goal_texts();
    require(after == before, || format!("has a measured value that cannot be hidden: {before:?}, {after:?}"))?;
    require(is_reached, || format!("is not reached by {}", solved.to_query()))
}

fn require(holds: bool, problem: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(problem()) }
}

/// Renders the page, and returns whether it shows the goal as reached.
fn judged<C: LabSpec>(state: &PageState<C>) -> (Page, bool) {
    // This completes the sampling that a browser does in the background.
    if C::LAB == "quorum" {
        state.scene().summary();
    }
    if state.mode().is_challenges() {
        let page = Page::new(state);
        let is_reached = page.has_class("takeaway");
        return (page, is_reached);
    }
    // A story learns of its goal in an effect, which only a browser runs. An embed's goal has the same judge.
    let options = state.mode().goal().into_iter().flat_map(Exercise::requirements).map(Requirement::to_option);
    embed::init(&query::write(&[("embed", "1".to_owned()), ("goal", options.collect::<Vec<_>>().join(","))]));
    let page = Page::new(state);
    embed::init("");
    let is_reached = page.has_class("won");
    (page, is_reached)
}

/// Checks that the lab knows every condition, and that the page starts with just those that the student must change.
fn check_checks(goal: &Exercise, page: &Page) -> Result<(), String> {
    let checks = page.checks();
    require(checks.len() == goal.requirements().len(), || "has a condition that the lab does not know".to_owned())?;
    let met: Vec<&str> = checks.iter().filter(|(_, is_met, _)| *is_met).map(|(name, ..)| *name).collect();
    let kept: Vec<&str> = goal.requirements().iter().filter(|it| it.is_kept).map(|it| it.name.as_str()).collect();
    require(met == kept && checks.iter().all(|(_, is_met, is_shown)| is_met != is_shown), || {
        format!("needs keep = {met:?}")
    })
}

/// Changes each setting in which the solution differs.
fn solve<C: LabSpec>(start: &PageState<C>, solution: &C, mut page: Page) -> Result<PageState<C>, String> {
    let mut state = start.clone();
    for row in C::SETTINGS.iter().filter(|row| row.key != "at") {
        let wanted = row.value.write(solution);
        if row.value.write(state.scene()) == wanted {
            continue;
        }
        // One setting may reveal the control of another.
        if !page.has_control(row.key) {
            page = Page::new(&state);
        }
        require(page.has_control(row.key), || format!("needs `{}` in `controls`", row.key))?;
        let next = |text: &String| set(&state, row.key, text);
        let offered = offered_values(&row.value.control(state.scene())).unwrap_or_else(|| vec![wanted.clone()]);
        let reached = offered.iter().map(next).find(|next| row.value.write(next.scene()) == wanted);
        state = reached.ok_or_else(|| format!("needs {}={wanted}, which its control does not offer", row.key))?;
    }
    Ok(state)
}

/// Does by hand, and on time, each action that the solution has and the start lacks.
fn solve_live<C: LabSpec>(
    start: &PageState<C>,
    solution: &C,
    page: &Page,
    live: &LiveControls<C>,
) -> Result<PageState<C>, String> {
    let (mut state, given) = (start.clone(), (live.actions)(start.scene()));
    for action in (live.actions)(solution).into_iter().filter(|action| !given.contains(action)) {
        // A press takes effect at the next tenth of a millisecond.
        let at = Tick(action.at.0 - 1);
        require(Some(at) >= scene::live_until(start.scene()), || "has an action before its start".to_owned())?;
        let presses = match &action.kind {
            UserActionKind::Set(key, _) => {
                require(page.has_control(key) && live.timed_keys.contains(key), || {
                    format!("needs `{key}` in `controls`")
                })?;
                vec![action.kind.clone()]
            }
            UserActionKind::Step(fault) => {
                presses_for(fault, (live.pressable)(state.scene(), at)).into_iter().map(UserActionKind::Step).collect()
            }
        };
        require(!presses.is_empty(), || format!("needs {:?}, which cannot be pressed", action.kind))?;
        state = presses.into_iter().fold(state, |state, kind| (live.act)(&state, at, kind));
    }
    Ok(state)
}

#[test]
fn the_last_goal_of_a_story_shows_its_solution() {
    use faultline::labs::replication_log::Spec;
    let story = &content::exercises("replication_log").story;
    let (last, start) = (&story[story.len() - 1], press(&open::<Spec>(""), Move::OpenStep(story.len() - 1)));
    assert!(Page::new(&start).text_of(&["moves"]).contains("Show me"));
    let shown = press(&start, Move::ShowSolution);
    assert_eq!(shown.mode().goal(), Some(last));
    assert!(*shown.scene() == scene::parse::<Spec>(last.solution.as_ref().expect("a solution")));
    let summary = press(&press(&shown, Move::GoalReached), Move::OpenStep(story.len()));
    assert!(summary.scene() == shown.scene(), "the summary keeps it");
    assert!(open::<Spec>(&summary.to_query()).screen() == summary.screen(), "and so does its link");
    assert!(press(&start, Move::OpenStep(story.len())).scene() == start.scene(), "a skipped goal stays unsolved");
}

#[test]
fn a_run_that_misses_the_point_reaches_no_goal() {
    use faultline::labs::{healing, storm};
    fn check<C: LabSpec>(id: &str, changes: &[(&str, &str)]) {
        let start = open::<C>(&format!("challenge={id}"));
        let page = Page::new(&changes.iter().fold(start, |state, (key, value)| set(&state, key, value)));
        assert!(page.shows(&["checks"], "Must stay true") && !page.has_class("takeaway"), "{id}: {changes:?}");
    }
    check::<storm::Spec>("storm-shortest-outage", &[("queue", "1")]);
    check::<storm::Spec>("storm-shortest-outage", &[("load", "400")]);
    check::<healing::Spec>("healing-update-unnoticed", &[("surge", "0"), ("missing", "0")]);
}

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    use faultline::labs::{alarm, balancing, cache, flips, healing, once, single_leader};
    fn check<C: LabSpec>(id: &str, key: &str, value: &str) {
        let start = open::<C>(&format!("challenge={id}"));
        assert!(set(&start, key, value).scene() == start.scene(), "{id}");
        assert!(set(&press(&start, Move::Explore), key, value).scene() != start.scene(), "{id}, in Play");
    }
    check::<alarm::Spec>("alarm-under-the-radar", "six", "off");
    check::<alarm::Spec>("alarm-let-her-sleep", "errors", "10m 10%");
    check::<balancing::Spec>("balancing-around-the-failure", "n", "100");
    check::<cache::Spec>("cache-back-without-refusing", "db", "10000");
    check::<flips::Spec>("three-are-too-many", "lost", "5");
    check::<healing::Spec>("healing-update-unnoticed", "pods", "1");
    check::<healing::Spec>("healing-nobody-feels-the-five-minutes", "limit", "10");
    check::<once::Spec>("once-whatever-happens", "error", "forgotten");
    check::<once::Spec>("lost-though-done-is-last", "tries", "1");
    check::<single_leader::Spec>("the-right-time-out", "fencing", "off");
}

#[test]
fn moving_nearly_every_key_does_not_replace_a_server_in_time() {
    let start = open::<faultline::labs::rebalancing::Spec>("challenge=rebalancing-in-time");
    let page = Page::new(&set(&start, "n", "14"));
    let unmet: Vec<&str> = page.checks().into_iter().filter(|(_, is_met, _)| !is_met).map(|(name, ..)| name).collect();
    assert_eq!(unmet, ["moved_max"]);
}

#[test]
fn an_unlisted_goal_keeps_its_step_editor() {
    assert!(Page::new(&open::<faultline::labs::multi_leader::Spec>("challenge=overtake")).offers_script());
}

#[test]
fn a_crash_says_if_a_switched_rule_did_not_apply_yet() {
    use faultline::labs::raft::Spec;
    let caption = |rule: &str, until: &str, steps: &str| {
        let run = format!("live={until}ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do={steps}");
        Page::at::<Spec>(&format!("challenge=lose-committed-entry&{run}&set=164ms+{rule}=off"))
            .text_of(&["stage-caption"])
    };
    for rule in ["majority", "newest", "own", "first", "match", "log", "vote"] {
        let (switched, crashed) = (caption(rule, "164", ""), caption(rule, "170.1", "170.1+crash+r0"));
        assert!(switched.contains("From the next request on"), "{rule}: {switched}");
        assert!(crashed.contains("did not apply yet"), "{rule}: {crashed}");
    }
    let later = caption("log", "250", "250+crash+r1");
    assert!(later.contains("B has crashed") && !later.contains("did not apply"), "{later}");
    let restarted = caption("log", "251", "250+crash+r1;251+restart+r1");
    assert!(restarted.contains("whatever its disk still holds"), "{restarted}");
}

#[test]
fn the_overdraft_goal_names_no_amount_that_a_control_changes() {
    let run = "live=200ms&side=ap&lat=3ms&timeout=14ms&workload=bank&do=50+partition+r0+c0+|+r1+r2+c1&set=49ms+each=60";
    let page = Page::at::<faultline::labs::cap::Spec>(&format!("challenge=overdraw-ap-bank&{run}"));
    assert!(page.has_class("takeaway") && page.shows(&["goal"], "pay both") && !page.shows(&["goal"], "pay 80"));
}

#[test]
fn a_safe_failover_after_a_lossy_one_claims_only_the_latest() {
    let run = "live=500ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&set=164ms+acks=1\
               &do=165+crash+r0;240+restart+r0;380+crash+r1";
    let page = Page::at::<faultline::labs::single_leader::Spec>(&format!("challenge=safe-failover&{run}"));
    assert!(page.sentences().any(|text| text.contains("1 lost write")));
    assert!(page.shows(&["takeaway"], "The latest failover lost nothing"));
}

#[test]
fn the_headroom_must_cover_the_fullest_node() {
    let is_reached = |(nodes, pods): (u8, u8)| {
        let query = format!("challenge=healing-nobody-feels-the-five-minutes&busy=80&nodes={nodes}&pods={pods}&run=8");
        Page::at::<faultline::labs::healing::Spec>(&query).has_class("takeaway")
    };
    assert_eq!([(4, 7), (5, 9), (1, 9), (5, 10), (6, 11)].map(is_reached), [false, false, false, true, true]);
}

#[test]
fn a_bank_that_is_set_to_guess_misses_the_non_blocking_goal() {
    let is_reached = |policy| {
        let query = format!("challenge=nobody-waits&keeper=majority&silence={policy}");
        Page::at::<faultline::labs::commit::Spec>(&query).has_class("takeaway")
    };
    assert_eq!(["wait", "ask", "abort", "commit"].map(is_reached), [true, true, false, false]);
}

#[test]
fn a_range_of_short_outages_starts_a_storm() {
    let start = open::<faultline::labs::storm::Spec>("challenge=storm-shortest-outage");
    let is_reached = |length| Page::new(&set(&start, "for", length)).has_class("takeaway");
    assert_eq!(["1s", "2s", "3s", "4s", "5s", "6s"].map(is_reached), [true, true, true, true, true, false]);
}
