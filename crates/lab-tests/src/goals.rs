//! Every goal starts unmet, and its solution reaches it through the reducer, using only the controls on screen. So does
//! "Show me".

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::cluster::live::counters::GoalContext;
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::goals::Attempt;
use faultline_lab_kit::page_state::{Move, PageState, scene};
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Answer, Exercise, Requirement};
use faultline_platform::{embed, query};
use faultline_viz::cluster::actions::UserActionKind;

use crate::live::{LiveControls, presses_for};
use crate::page::{RenderedPage, offered_values, open, press, set};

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
fn judged<C: LabSpec>(state: &PageState<C>) -> (RenderedPage, bool) {
    // This completes the sampling that a browser does in the background.
    if C::LAB == "quorum" {
        state.scene().summary();
    }
    if state.mode().is_challenges() {
        let page = RenderedPage::new(state);
        let is_reached = page.has_class("takeaway");
        return (page, is_reached);
    }
    // A story learns of its goal in an effect, which only a browser runs. An embed's goal has the same judge.
    let options = state.mode().goal().into_iter().flat_map(Exercise::requirements).map(Requirement::to_option);
    embed::init(&query::write(&[("embed", "1".to_owned()), ("goal", options.collect::<Vec<_>>().join(","))]));
    let page = RenderedPage::new(state);
    embed::init("");
    let is_reached = page.has_class("won");
    (page, is_reached)
}

/// Checks that the lab knows every condition, and that the page starts with just those that the student must change.
fn check_checks(goal: &Exercise, page: &RenderedPage) -> Result<(), String> {
    let checks = page.checks();
    require(checks.len() == goal.requirements().len(), || "has a condition that the lab does not know".to_owned())?;
    let met: Vec<&str> = checks.iter().filter(|(_, is_met, _)| *is_met).map(|(name, ..)| *name).collect();
    let kept: Vec<&str> = goal.requirements().iter().filter(|it| it.is_kept).map(|it| it.name.as_str()).collect();
    require(met == kept && checks.iter().all(|(_, is_met, is_shown)| is_met != is_shown), || {
        format!("needs keep = {met:?}")
    })
}

/// Changes each setting in which the solution differs.
fn solve<C: LabSpec>(start: &PageState<C>, solution: &C, mut page: RenderedPage) -> Result<PageState<C>, String> {
    let mut state = start.clone();
    for row in C::SETTINGS.iter().filter(|row| row.key != "at") {
        let wanted = row.value.write(solution);
        if row.value.write(state.scene()) == wanted {
            continue;
        }
        // One setting may reveal the control of another.
        if !page.has_control(row.key) {
            page = RenderedPage::new(&state);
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
    page: &RenderedPage,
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

/// Checks that these changes break a condition that must stay true.
pub fn check_unreached<C: LabSpec>(id: &str, changes: &[(&str, &str)]) {
    let start = open::<C>(&format!("challenge={id}"));
    let page = RenderedPage::new(&changes.iter().fold(start, |state, (key, value)| set(&state, key, value)));
    assert!(page.shows(&["checks"], "Must stay true") && !page.has_class("takeaway"), "{id}: {changes:?}");
}

/// Checks that a challenge locks a setting which Play leaves free.
pub fn check_fixed<C: LabSpec>(id: &str, key: &str, value: &str) {
    let start = open::<C>(&format!("challenge={id}"));
    assert!(set(&start, key, value).scene() == start.scene(), "{id}");
    assert!(set(&press(&start, Move::Explore), key, value).scene() != start.scene(), "{id}, in Play");
}

/// Plays a goal's scene with further moves, up to `now_ms`.
pub fn attempt<C: ClusterLab>(goal: &str, moves: &str, now_ms: u64) -> Attempt {
    let goal = content::exercises(C::LAB).goals().find(|it| it.id == goal).unwrap();
    let Answer::Count { of, .. } = &goal.answer else { panic!("not a live goal") };
    let config: C = scene::parse(&goal.scene.query.replace("do=", moves));
    let now = Tick::from_millis(now_ms);

    let (model, actions) = (C::simulate(&phases(&config), now), user_actions(&config));
    let context = GoalContext { model: &model, actions: &actions, since: scene::end_time(&goal.scene).unwrap(), now };
    C::COUNTERS.iter().find(|it| it.name == of).unwrap().attempt(&context, config.strings().time_scale)
}
