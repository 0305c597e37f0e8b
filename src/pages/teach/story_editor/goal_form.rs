//! The fields of a step that sets a goal: its limits, in the lab's own words, and the settings that stay fixed.

use std::rc::Rc;

use yew::prelude::*;

use super::bench::Desk;
use super::state::Editor;
use crate::content::{Answer, Requirement, strip_terms};
use crate::lab_kit::goals::{Condition, Judge};
use crate::lab_kit::layout::run_handle::RunHandle;
use crate::labs::EmbedOption;
use crate::pages::teach::own_work::{icon_button, lockable};
use crate::study::own::story_file::StoryStep;
use crate::study::own::story_step::{Limit, add_limit, scene};
use crate::study::practice::answer::authored::{self, Amount};
use crate::ui::icon::{self, icon};
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{dynamic_text, hint, select};

/// The task of a goal with conditions, which students see below it.
const MEET_CONDITIONS: &str = "Change the system until it meets this goal.";

/// Returns the limits that can be judged on this run, in words. They are those of the lab's challenges. A count is met
/// if the run reaches it by itself.
fn offered(RunHandle { layout, judge, shared }: &RunHandle) -> Vec<(Limit, Condition)> {
    let mut limits: Vec<(Limit, Condition)> = Vec::new();
    for Requirement { name, value, .. } in layout.exercises.goals().flat_map(|goal| goal.requirements()) {
        // The author types a number, so one example of it is enough.
        let is_known = |(limit, _): &(Limit, Condition)| matches!(limit, Limit::Condition(other, known) if other == name && (is_number(value) || known == value));
        if !limits.iter().any(is_known) {
            limits.extend(judge.condition(name, value).map(|it| (Limit::Condition(name.clone(), value.clone()), it)));
        }
    }
    let Some(unaided) = shared.unaided_counts.as_ref().map(|count| count()) else { return limits };
    for goal in layout.exercises.goals() {
        if let Answer::Count { of, needed } = goal.answer.clone() {
            let is_met = unaided.iter().any(|(name, n)| *name == of && *n >= needed);
            limits.push((Limit::Count(of, needed), Condition::new(strip_terms(&goal.prompt), is_met)));
        }
    }
    limits
}

/// Returns the limit with which a goal starts, and its task: if possible, one that the run does not meet.
pub fn first_limit(run: &RunHandle) -> Option<(Limit, String)> {
    let (limit, condition) = offered(run).into_iter().min_by_key(|(_, condition)| condition.is_met)?;
    let task = if matches!(limit, Limit::Count(..)) { condition.text.to_string() } else { MEET_CONDITIONS.to_owned() };
    Some((limit, task))
}

/// Changes a goal's limits. Its task follows them, unless the author has reworded it.
type ChangeGoal = Rc<dyn Fn(&mut StoryStep, &dyn Fn(&mut StoryStep))>;

fn goal_changer(offered: Rc<Vec<(Limit, Condition)>>) -> ChangeGoal {
    let task = move |step: &StoryStep| {
        let count = offered.iter().find(|(limit, _)| Some(limit) == counted(step).as_ref());
        count.map_or_else(|| MEET_CONDITIONS.to_owned(), |(_, it)| it.text.to_string())
    };
    Rc::new(move |step, change| {
        let is_proposed = step.say == task(step);
        change(step);
        if is_proposed {
            step.say = task(step);
        }
    })
}

fn counted(step: &StoryStep) -> Option<Limit> {
    step.count.as_ref().map(|count| Limit::Count(count.of.clone(), count.needed))
}

fn text_of(value: &toml::Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn is_number(value: &str) -> bool {
    Amount::parse(value).is_ok()
}

#[derive(Properties)]
pub struct GoalFormProps {
    pub desk: Desk,
    pub step: StoryStep,
}

/// Never equal, because the limits follow the run.
impl PartialEq for GoalFormProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn GoalForm(GoalFormProps { desk: Desk { editor, run, .. }, step }: &GoalFormProps) -> Html {
    let of_run = if let Judge::Finished { memo_key, .. } = &run.judge { Some(memo_key.clone()) } else { None };
    // Some conditions run the simulation again.
    let offered = use_memo((run.layout.state_key.clone(), of_run.clone()), |_| offered(run));
    let judged = use_memo((run.layout.state_key.clone(), of_run, step.goal.clone()), |(.., goal)| {
        let judge = |(name, value): (&String, &toml::Value)| {
            (name.clone(), text_of(value), run.judge.condition(name, &text_of(value)))
        };
        goal.iter().map(judge).collect::<Vec<_>>()
    });
    let change_goal = goal_changer(offered.clone());
    let condition = |(name, value, condition): &(String, String, Option<Condition>)| {
        let text =
            condition.as_ref().map_or_else(|| format!("{name}: not known for this run"), |it| it.text.to_string());
        let removed = name.clone();
        let change = change_goal.clone();
        let on_remove = editor.callback(move |editor, _| {
            editor.change_step(|step| change(step, &|step| drop(step.goal.remove(&removed))));
        });
        html! {
            <li key={name.clone()}>
                <span>{ dynamic_text(text.clone()) }</span>
                { for is_number(value).then(|| number_field(editor, &run.judge, change_goal.clone(), name, value)) }
                { icon_button(icon::CROSS, format!("Remove the condition: {text}"), (judged.len() > 1).then_some(on_remove)) }
            </li>
        }
    };
    let counted = counted(step);
    let count = offered.iter().find(|(limit, _)| Some(limit) == counted.as_ref());
    let reaches_itself = count.is_some_and(|(_, it)| it.is_met);
    let count = count.map(|(_, it)| html! { <li key="count"><span>{ dynamic_text(it.text.to_string()) }</span></li> });
    let is_free = |(_, (limit, _)): &(usize, &(Limit, Condition))| match limit {
        Limit::Condition(name, value) => !judged.iter().any(|it| it.0 == *name && (is_number(value) || it.1 == *value)),
        Limit::Count(..) => Some(limit) != counted.as_ref(),
    };
    // A goal has either conditions or one count, so any other choice replaces it.
    let options = |replaces: bool| {
        let is_listed = |limit: &Limit| replaces == (counted.is_some() || matches!(limit, Limit::Count(..)));
        let listed = offered.iter().enumerate().filter(is_free).filter(|(_, (limit, _))| is_listed(limit));
        listed.map(|(nth, (_, it))| (nth.to_string(), it.text.to_string())).collect()
    };
    let on_add = {
        let offered = offered.clone();
        let change = change_goal.clone();
        editor.callback(move |editor, nth: String| {
            if let Some((limit, _)) = nth.parse().ok().and_then(|nth: usize| offered.get(nth)) {
                editor.change_step(|step| change(step, &|step| add_limit(step, limit)));
            }
        })
    };
    let is_met =
        !judged.is_empty() && judged.iter().all(|(.., condition)| condition.as_ref().is_some_and(|it| it.is_met));
    let warning = match () {
        () if is_met => "The picture meets this goal already, so students would have nothing to do.",
        () if reaches_itself => {
            "The run reaches this goal by itself, so students would only have to wait. Change the picture, or choose another goal."
        }
        () => "",
    };
    html! {
        <>
            <div class="step-limits" role="group" aria-label="Goal">
                <b>{ "The goal" }</b>
                <ul>{ for judged.iter().map(condition).chain(count) }</ul>
                <p class="step-message" data-announce="" hidden={warning.is_empty()}>{ dynamic_text(warning) }</p>
                <div hidden={counted.is_none() || reaches_itself}>{ hint("Only what students do after this picture counts. Try the goal with Preview.") }</div>
                { menu("Add a condition", options(false), on_add.clone()) }
                { menu("Choose another goal", options(true), on_add) }
            </div>
            { locks(editor, &lockable(run.layout.lab, scene(step)), &step.lock) }
        </>
    }
}

/// Renders a list whose choice is an action. It is rebuilt when its options change, and so returns to its label.
fn menu(label: &'static str, options: Vec<(String, String)>, on_select: Callback<String>) -> Html {
    let key: String = options.iter().map(|(value, _)| value.as_str()).collect();
    let hidden = options.is_empty();
    let options = [(String::new(), format!("{label} …"))].into_iter().chain(options).collect();
    html! { <><div {key} class="add-menu" {hidden}>{ select(label, options, "", on_select) }</div></> }
}

fn number_field(editor: &Editor, judge: &Judge, change: ChangeGoal, name: &str, value: &str) -> Html {
    let judge = judge.clone();
    let condition = name.to_owned();
    let unit = authored::unit(value);
    let refusal = format!("The lab cannot check that value. Type one such as {value}.");
    let validate: Validator = Rc::new(move |text| {
        let Amount { value: number, unit: typed_unit, .. } = Amount::parse(text).map_err(error_sentence)?;
        let value = format!("{number}{}", if unit.is_empty() || typed_unit.is_empty() { &unit } else { &typed_unit });
        judge.condition(&condition, &value).map(|_| value).ok_or_else(|| error_sentence(refusal.clone()))
    });
    let condition = name.to_owned();
    let on_input = editor.on_step_input(name, move |step, value| {
        change(step, &|step| drop(step.goal.insert(condition.clone(), value.clone().into())));
    });
    let on_input = on_input.reform(|input: InputValue| input.text);
    html! { <TextField id={format!("limit-{name}")} label="Limit" value={value.to_owned()} {validate} {on_input} is_live=true /> }
}

fn locks(editor: &Editor, settings: &[EmbedOption], locked: &str) -> Html {
    let (fixed, free): (Vec<EmbedOption>, Vec<EmbedOption>) =
        settings.iter().partition(|(key, _)| locked.split(' ').any(|it| it == *key));
    let chip = |&(key, label): &EmbedOption| {
        let onclick = editor.callback(move |editor, _| {
            editor.change_step(|step| {
                step.lock = step.lock.split(' ').filter(|it| *it != key).collect::<Vec<_>>().join(" ")
            });
        });
        html! { <button {key} type="button" class="chip own" aria-label={format!("Unlock: {label}")} {onclick}>{ label }{ icon(icon::CROSS) }</button> }
    };
    let on_lock = editor.callback(|editor, key: String| {
        editor.change_step(|step| step.lock = format!("{} {key}", step.lock).trim().to_owned())
    });
    let options = free.iter().map(|(key, label)| ((*key).to_owned(), (*label).to_owned())).collect();
    html! {
        <div class="step-limits" role="group" aria-label="Students cannot change">
            <p hidden={fixed.is_empty()}><b>{ "Students cannot change" }</b><>{ for fixed.iter().map(chip) }</></p>
            { menu("Keep students from changing", options, on_lock) }
        </div>
    }
}
