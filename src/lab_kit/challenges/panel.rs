//! The panel of Challenges mode: the menu of tasks, the selected task and its buttons.
//!
//! It is part of a lab's lazily loaded tabs, and is rendered into the sidebar through a portal.

use std::rc::Rc;

use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

use super::checklist::{HOST_GOAL, Selected};
use super::goal::{Goal, LiveGoals, live_query};
use super::{PREDICT_FIRST, prediction};
use crate::content::{self, Challenge, Preset};
use crate::lab_kit::layout::{LabLayout, Mode, next_link};
use crate::platform::browser::IS_BROWSER;
use crate::platform::navigation::Location;
use crate::platform::route::Route;
use crate::platform::{browser, embed, query};
use crate::study::progress::activity::{self, Activity, Kind, use_activity};
use crate::ui::icon::{self, icon};
use crate::ui::presenter_link::{present_button, present_callback};
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, placeholder};

const START: &str = "Start";
const CHECK: &str = "Check my current run";
const HINT: &str = "Give me a hint";
const SHOW: &str = "Show me";
const RESTART: &str = "Restart";
const NEXT: &str = "Next challenge";
const REPLAY: &str = "Replay";
const REACHED: &str = "Goal reached.";

/// An entry of the menu.
#[derive(Clone, Copy)]
enum Task {
    Goal(&'static Goal),
    Challenge(&'static Challenge),
    Prediction(&'static Preset),
}

/// How far the user is with the selected task.
#[derive(Clone, Copy, Default, PartialEq)]
enum Attempt {
    #[default]
    NotStarted,
    /// The starting run has been requested. The previous run may still be on screen, and must not count.
    Loading,
    Running,
    Solved,
}

#[derive(Clone, Default, PartialEq)]
struct State {
    /// Index of the selected task, once the user has selected one.
    selected: Option<usize>,
    attempt: Attempt,
    is_hinted: bool,
    /// Indices of the tasks solved on this visit.
    solved: Vec<usize>,
    /// The index of each answered prediction, and of the choice made.
    answers: Vec<(usize, usize)>,
}

/// An update to the latest state. It is a closure because a checklist may report after later events.
struct Update(Box<dyn FnOnce(&mut State)>);

impl Reducible for State {
    type Action = Update;

    fn reduce(self: Rc<Self>, Update(change): Update) -> Rc<Self> {
        let mut next = (*self).clone();
        change(&mut next);
        Rc::new(next)
    }
}

impl State {
    /// Records whether the run meets the goal of the task with index `nth`.
    fn judge(&mut self, nth: usize, is_met: bool) {
        self.attempt = match (self.attempt, is_met) {
            (Attempt::Loading, false) => Attempt::Running,
            (Attempt::Running, true) => Attempt::Solved,
            (attempt, _) => attempt,
        };
        if self.attempt == Attempt::Solved && !self.solved.contains(&nth) {
            self.solved.push(nth);
        }
    }
}

/// Renders the panel. `checklists` are the lab's evaluated challenges.
pub fn challenge_panel(layout: &LabLayout, goals: LiveGoals, checklists: Html) -> Html {
    // A server-side render has no portals.
    if IS_BROWSER {
        html! { <Panel layout={layout.clone()} {goals} {checklists} /> }
    } else {
        checklists
    }
}

#[derive(Properties)]
struct PanelProps {
    layout: LabLayout,
    goals: LiveGoals,
    checklists: Html,
}

/// Never equal, because a goal follows the playhead.
impl PartialEq for PanelProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
fn Panel(PanelProps { layout, goals, checklists }: &PanelProps) -> Html {
    let state = use_reducer_eq(State::default);
    let tasks = tasks(layout.lab, goals.goals);
    let is_preset =
        |task: &Task| matches!(task, Task::Prediction(preset) if embed::preset().as_deref() == Some(preset.id));
    let nth = state.selected.or_else(|| tasks.iter().position(is_preset)).unwrap_or_default();
    let saved = use_activity();
    let menu = Rc::new(Menu { layout: layout.clone(), base_query: goals.base_query, tasks, nth, state, saved });
    let just_solved = menu.state.solved.last().and_then(|nth| menu.saved_as(*nth));
    use_effect_with((layout.lab, just_solved), |&(lab, just_solved)| {
        if let Some((kind, id)) = just_solved {
            activity::record(kind, lab, id);
        }
    });
    let task = menu.tasks.get(nth).copied();
    let on_judged = use_callback((nth, menu.state.dispatcher()), |is_met, (nth, state)| {
        let nth = *nth;
        state.dispatch(Update(Box::new(move |state| state.judge(nth, is_met))));
    });
    let is_started = menu.state.attempt != Attempt::NotStarted;
    let n_reached = match task {
        Some(Task::Goal(goal)) if is_started => Some(goals.n_reached(goal)).map(|n| (n, n >= goal.n_needed)),
        _ => None,
    };
    {
        let on_judged = on_judged.clone();
        use_effect_with((n_reached, nth, menu.state.attempt), move |(n_reached, ..)| {
            n_reached.iter().for_each(|(_, is_met)| on_judged.emit(*is_met));
        });
    }
    {
        let menu = menu.clone();
        use_effect_with((*layout.mode, task.is_some()), move |(mode, _)| match mode {
            Some(Mode::Challenges { starts: true }) => menu.select(menu.nth),
            _ => menu.update(|state| state.attempt = Attempt::NotStarted),
        });
    }
    // A pressed button may have been replaced.
    let has_interacted = layout.shows_challenges() && menu.state.selected.is_some();
    use_effect_with((has_interacted, menu.state.clone()), |(has_interacted, _)| {
        if *has_interacted {
            browser::focus_if_lost(".challenge-host .moves > :first-child");
        }
    });
    let id = if let Some(Task::Challenge(challenge)) = task { challenge.id } else { "" };
    let selected = Selected { id, is_started, is_loading: menu.state.attempt == Attempt::Loading, on_judged };
    let panel = html! {
        <section class={classes!("guide", matches!(task, Some(Task::Prediction(_))).then_some("predictions"))}
            aria-label={super::CHALLENGES}>
            { menu.select_field() }
            <div class="words" aria-live="polite">{ menu.text(n_reached.map_or(0, |(n, _)| n)) }</div>
            <ContextProvider<Selected> context={selected}>{ checklists.clone() }</ContextProvider<Selected>>
            <p class="hint nudge" aria-live="polite">{ with_terms(menu.hint().filter(|_| menu.state.is_hinted).unwrap_or_default()) }</p>
            <div class="moves">{ for menu.buttons() }</div>
        </section>
    };
    let portal = |content, host: &NodeRef| host.cast::<Element>().map(|host| create_portal(content, host));
    html! { <>{ for portal(panel, &layout.challenge_host) }{ for portal(menu.score(), &layout.score_host) }</> }
}

/// Returns the tasks in menu order: goals, easiest first, and then predictions.
fn tasks(lab: &str, goals: &'static [Goal]) -> Vec<Task> {
    let mut all = Vec::new();
    if !embed::hides("challenges") {
        // A live goal and a prediction load settings of their own, which locks would change.
        all.extend(goals.iter().filter(|_| !embed::has_locks()).map(Task::Goal));
        all.extend(content::challenges_of(lab).iter().filter(|it| it.id != HOST_GOAL).map(Task::Challenge));
    }
    if !embed::hides("predictions") && !embed::has_locks() {
        all.extend(content::presets_of(lab).iter().map(Task::Prediction));
    }
    all
}

/// The tasks and the user's progress, as of the current render.
struct Menu {
    layout: LabLayout,
    /// The lab's initial live run.
    base_query: &'static str,
    tasks: Vec<Task>,
    /// Index of the selected task.
    nth: usize,
    state: UseReducerHandle<State>,
    /// Includes the tasks solved on earlier visits.
    saved: Rc<Activity>,
}

impl Menu {
    fn update(&self, change: impl FnOnce(&mut State) + 'static) {
        self.state.dispatch(Update(Box::new(change)));
    }

    /// Loads an unencoded query into the lab.
    fn load(&self, query: &str) {
        let location = Location { route: Route::lab(self.layout.lab), query: query::encode_query(query) };
        self.layout.site.push_in_page.emit(location);
    }

    /// Selects a task and loads its starting run. A prediction's run stays hidden until it has been answered.
    fn select(&self, nth: usize) {
        let attempt = match self.tasks.get(nth) {
            Some(Task::Goal(goal)) => {
                self.load(&live_query(self.base_query, goal.start));
                Attempt::Loading
            }
            Some(Task::Challenge(challenge)) if !embed::has_locks() => {
                self.load(challenge.start);
                Attempt::Loading
            }
            _ => Attempt::NotStarted,
        };
        self.update(move |state| (state.selected, state.attempt, state.is_hinted) = (Some(nth), attempt, false));
    }

    fn play(&self, preset: &Preset) {
        self.layout.on_run.emit(());
        self.load(preset.scenario);
    }

    fn answer(&self) -> Option<usize> {
        self.state.answers.iter().find(|(nth, _)| *nth == self.nth).map(|(_, choice)| *choice)
    }

    /// Returns the kind and id under which a task is saved once it is solved.
    fn saved_as(&self, nth: usize) -> Option<(Kind, &'static str)> {
        Some(match self.tasks.get(nth)? {
            // Live goals come first in the menu.
            Task::Goal(_) => (Kind::Goal, *activity::live_goal_ids(self.layout.lab).get(nth)?),
            Task::Challenge(challenge) => (Kind::Goal, challenge.id),
            Task::Prediction(preset) => (Kind::Prediction, preset.id),
        })
    }

    fn is_solved(&self, nth: usize) -> bool {
        self.state.solved.contains(&nth)
            || self.saved_as(nth).is_some_and(|(kind, id)| self.saved.contains(kind, self.layout.lab, id))
    }

    fn n_goals(&self) -> usize {
        self.tasks.iter().filter(|task| !matches!(task, Task::Prediction(_))).count()
    }

    /// Renders how many goals have been reached.
    fn score(&self) -> Html {
        let n_goals = self.n_goals();
        let n_solved = (0..n_goals).filter(|nth| self.is_solved(*nth)).count();
        dynamic_text(if n_goals == 0 { String::new() } else { format!(" {n_solved}/{n_goals}") })
    }

    fn select_field(self: &Rc<Self>) -> Html {
        let n_goals = self.n_goals();
        let option = |(nth, task): (usize, &Task)| {
            let tick = if self.is_solved(nth) { "✓ " } else { "" };
            let text = match task {
                Task::Goal(Goal { title, .. }) | Task::Challenge(Challenge { title, .. }) => {
                    format!("{tick}Goal {} of {n_goals}: {title}", nth + 1)
                }
                Task::Prediction(preset) => format!("{tick}Predict: {}", preset.title),
            };
            // The key recreates the selected option, because `selected` is only an initial value.
            let key = format!("{nth} {}", nth == self.nth);
            html! { <option {key} value={nth.to_string()} selected={nth == self.nth}>{ text }</option> }
        };
        let options = || self.tasks.iter().enumerate().map(option);
        let menu = self.clone();
        let onchange = Callback::from(move |event: Event| {
            if let Ok(nth) = event.target_unchecked_into::<HtmlSelectElement>().value().parse() {
                menu.select(nth);
            }
        });
        html! {
            <select aria-label="Challenge" hidden={self.tasks.is_empty()} {onchange}>
                <optgroup label="Goals" hidden={n_goals == 0}>{ for options().take(n_goals) }</optgroup>
                <optgroup label={PREDICT_FIRST} hidden={n_goals == self.tasks.len()}>{ for options().skip(n_goals) }</optgroup>
            </select>
        }
    }

    /// Renders the selected task's text. `n_reached` is the progress towards a live goal.
    fn text(&self, n_reached: u32) -> Html {
        let is_solved = self.state.attempt == Attempt::Solved;
        let (text, n_needed) = match self.tasks.get(self.nth) {
            None => return html! { <p>{ self.layout.loading_text.clone() }</p> },
            Some(Task::Prediction(preset)) => return prediction::text(preset, self.answer()),
            Some(Task::Goal(goal)) if is_solved => (goal.why, 0),
            Some(Task::Goal(goal)) => (goal.text, goal.n_needed),
            Some(Task::Challenge(challenge)) => (challenge.goal, 0),
        };
        let pip = |nth: u32| html! { <i class={if nth < n_reached { "on" } else { "" }}></i> };
        html! {
            <>
                <p class="verdict right" hidden={!is_solved}>{ icon(icon::TICK) }{ REACHED }</p>
                <p class="say">{ with_terms(text) }</p>
                <p class="pips" role="img" hidden={n_needed < 2} aria-label={format!("{n_reached} of {n_needed}")}>
                    { for (0..n_needed).map(pip) }
                </p>
            </>
        }
    }

    /// Returns the selected task's hint while it is unsolved.
    fn hint(&self) -> Option<&'static str> {
        let hint = match self.tasks.get(self.nth)? {
            Task::Goal(Goal { hint, .. }) | Task::Challenge(Challenge { hint, .. }) => *hint,
            Task::Prediction(_) => "",
        };
        (!hint.is_empty() && self.state.attempt != Attempt::Solved).then_some(hint)
    }

    fn buttons(self: &Rc<Self>) -> Vec<Html> {
        let (nth, Some(&task)) = (self.nth, self.tasks.get(self.nth)) else { return Vec::new() };
        let restart = |class, name| self.button(class, name, move |menu| menu.select(nth));
        let mut buttons = match (task, self.state.attempt) {
            (Task::Prediction(preset), _) if self.answer().is_none() => {
                let menu = self.clone();
                prediction::choices(preset, &Callback::from(move |choice| menu.predict(preset, choice)))
            }
            (Task::Prediction(preset), _) => vec![self.onward(), self.button("", REPLAY, |menu| menu.play(preset))],
            (_, Attempt::Solved) => vec![self.onward()],
            (Task::Goal(_), Attempt::NotStarted) => vec![restart("primary", START)],
            (_, Attempt::NotStarted) => {
                let check = self.button("", CHECK, move |menu| {
                    menu.update(move |state| (state.selected, state.attempt) = (Some(nth), Attempt::Running));
                });
                (!embed::has_locks()).then(|| restart("primary", START)).into_iter().chain([check]).collect()
            }
            _ if embed::has_locks() => Vec::new(),
            _ => self.help(task).into_iter().chain([restart("", RESTART)]).collect(),
        };
        let present = |id, query: &'static str| {
            let encoded = move || query::encode_query(query);
            present_button(present_callback(&self.layout.site, self.layout.lab, encoded, id))
        };
        buttons.push(match task {
            Task::Goal(_) => placeholder(),
            Task::Challenge(challenge) => present(challenge.id, challenge.start),
            Task::Prediction(preset) => present(preset.id, preset.scenario),
        });
        buttons
    }

    fn predict(&self, preset: &'static Preset, choice: usize) {
        let nth = self.nth;
        self.update(move |state| {
            state.selected = Some(nth);
            state.answers.push((nth, choice));
            state.solved.extend((choice == preset.correct).then_some(nth));
        });
        self.play(preset);
    }

    /// Returns the button for the hint, and then the one for the solution.
    fn help(self: &Rc<Self>, task: Task) -> Option<Html> {
        if self.hint().is_some() && !self.state.is_hinted {
            return Some(self.button("", HINT, |menu| menu.update(|state| state.is_hinted = true)));
        }
        let solution = match task {
            Task::Goal(goal) => live_query(self.base_query, goal.solution),
            Task::Challenge(challenge) if !challenge.solution.is_empty() => challenge.solution.to_owned(),
            _ => return None,
        };
        Some(self.button("", SHOW, move |menu| menu.load(&solution)))
    }

    /// Renders the way to the next task, or to the next lab after the last one.
    fn onward(self: &Rc<Self>) -> Html {
        let next = self.nth + 1;
        match next < self.tasks.len() {
            _ if embed::preset().is_some() => placeholder(),
            true => self.button("primary", NEXT, move |menu| menu.select(next)),
            false => next_link(self.layout.lab),
        }
    }

    fn button(self: &Rc<Self>, class: &'static str, name: &'static str, act: impl Fn(&Menu) + 'static) -> Html {
        let menu = self.clone();
        html! { <button type="button" {class} onclick={move |_| act(&menu)}>{ dynamic_text(name) }</button> }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(attempt: Attempt, verdicts: &[bool]) -> State {
        let mut state = State { attempt, ..State::default() };
        verdicts.iter().for_each(|is_met| state.judge(2, *is_met));
        state
    }

    #[test]
    fn a_challenge_is_not_judged_before_it_is_started() {
        assert_eq!(after(Attempt::NotStarted, &[false, true]).solved, [0; 0]);
    }

    #[test]
    fn the_run_before_the_start_does_not_solve_a_challenge() {
        assert_eq!(after(Attempt::Loading, &[true]).solved, [0; 0]);
        assert_eq!(after(Attempt::Loading, &[true, false, true, true]).solved, [2]);
    }
}
