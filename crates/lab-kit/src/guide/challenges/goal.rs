//! An open goal: its sentence, what is left to do, its controls and, once it is reached, the takeaway.

use faultline_platform::content::{Exercise, Requirement};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::list::{heading, onward};
use crate::controls::brought_controls;
use crate::goals::{Condition, Judgement};
use crate::guide::choices::goal_reached;
use crate::layout::LabLayout;
use crate::page_state::{Help, Move};

pub const HINT: &str = "Give me a hint";
pub const SHOW: &str = "Show me";
const SHOWN: &str = "One way to do it";
const RESUME: &str = "This is set up for you: resume the run to watch it.";
const TRY: &str = "Try it myself";

/// A goal, and how far the student is with it.
pub struct GoalView<'a> {
    pub layout: &'a LabLayout,
    pub goal: &'a Exercise,
    pub help: Help,
    pub judgement: &'a Judgement,
    pub is_reached: bool,
    /// Whether the judgement still lacks the results of the current settings, or is ahead of the picture.
    pub is_pending: bool,
}

/// Renders the controls that the open goal brings, and the lab's own `sections`.
pub fn goal_controls(layout: &LabLayout, sections: Html) -> Html {
    html! { <div class="goal-controls">{ brought_controls(&layout.brought) }{ sections }</div> }
}

impl GoalView<'_> {
    pub fn view(&self) -> Html {
        let GoalView { layout, goal, help, is_reached, .. } = *self;
        // A live solution schedules its faults, so a paused run shows nothing of it.
        let is_paused = layout.playhead().is_some_and(|playhead| playhead.is_open_ended() && !playhead.is_playing);
        let hint = match help {
            _ if is_reached => String::new(),
            Help::None => String::new(),
            Help::Solution if is_paused => format!("{} {RESUME}", goal.hint),
            Help::Hint | Help::Solution => goal.hint.clone(),
        };
        html! {
            <section key="goal" class="guide challenges goal" aria-label={super::CHALLENGES}>
                { heading(layout, goal) }
                <p class="say" tabindex="-1">{ with_terms(&goal.prompt) }</p>
                { checks(self.judgement, self.is_pending, is_reached) }
                { pips(self.judgement, is_reached) }
                <div class="words" data-announce="guide">
                    <p class="hint nudge" hidden={hint.is_empty()}>{ with_terms(&hint) }</p>
                    <div>{ for is_reached.then(|| self.takeaway()) }</div>
                </div>
                <div class="moves">{ for self.buttons() }</div>
            </section>
        }
    }

    fn takeaway(&self) -> Html {
        let verdict = match self.help {
            Help::Solution => html! { <p class="verdict right">{ dynamic_text(SHOWN) }</p> },
            _ => goal_reached(),
        };
        html! { <div class="takeaway">{ verdict }<p>{ with_terms(&self.goal.takeaway) }</p></div> }
    }

    fn buttons(&self) -> Vec<Html> {
        let GoalView { layout, goal, help, is_reached, .. } = *self;
        // An embed's locks would bend the goal's own start and solution.
        let loading = |name, to| layout.access.can_replace_scene.then(|| layout.move_button("", name, to));
        let first = match help {
            _ if is_reached => onward(layout, goal),
            Help::None if !goal.hint.is_empty() => Some(layout.move_button("", HINT, Move::Hint)),
            Help::None | Help::Hint => loading(SHOW, Move::ShowSolution),
            Help::Solution => None,
        };
        let retry = if help == Help::Solution { loading(TRY, Move::StartAgain) } else { None };
        first.into_iter().chain(retry).collect()
    }
}

/// Renders the conditions that the student must bring about, and then the guards that they have broken. A live run's
/// goal has its steps instead, and what the attempt has missed.
pub fn checks(judgement: &Judgement, is_pending: bool, is_reached: bool) -> Html {
    let of_kind = |is_kept| judgement.conditions.iter().filter(move |(it, _)| it.is_kept == is_kept);
    let conditions = of_kind(false).chain(of_kind(true));
    let mut rows: Vec<Html> =
        conditions.map(|(requirement, condition)| check(Some(requirement), condition, is_pending)).collect();

    if let Some(attempt) = &judgement.attempt {
        let is_pending = false;
        for step in &attempt.checklist {
            // The run goes on after its goal, and may undo a step.
            let step = Condition { is_met: step.is_met || is_reached, ..step.clone() };
            rows.push(check(None, &step, is_pending));
        }
        rows.extend(attempt.missed.filter(|_| !is_reached).map(missed));
    }
    html! { <ul class="checks" data-announce="verdict" aria-busy={is_pending.to_string()}>{ for rows }</ul> }
}

fn check(requirement: Option<&Requirement>, condition: &Condition, is_pending: bool) -> Html {
    let is_guard = requirement.is_some_and(|requirement| requirement.is_kept);
    let (class, sign, state) = match (condition.is_met, is_guard) {
        _ if is_pending => ("open", "○", "Checking: "),
        (true, true) => ("kept", "✓", "Still true: "),
        (true, false) => ("met", "✓", "Done: "),
        (false, true) => ("broken", "✗", "Must stay true: "),
        (false, false) => ("open", "○", "To do: "),
    };
    let key = requirement.map_or(&condition.text.wanted, |requirement| &requirement.name).clone();

    html! {
        <li {key} {class} hidden={is_guard && condition.is_met} data-condition={requirement.map(Requirement::to_option)}>
            <span aria-hidden="true">{ sign }</span>
            <span>
                <span class={(class != "broken").then_some("hidden-name")}>{ state }</span>
                <span class="goal-text">{ dynamic_text(condition.text.wanted.clone()) }</span><span class="measured">{ dynamic_text(condition.text.suffix()) }</span>
            </span>
        </li>
    }
}

fn missed(clause: &str) -> Html {
    html! {
        <li key="missed" class="broken missed">
            <span aria-hidden="true">{ "✗" }</span>
            <span>{ dynamic_text(format!("Not yet: {clause}.")) }</span>
        </li>
    }
}

/// Renders the progress of a goal that must be met several times in a row.
pub fn pips(judgement: &Judgement, is_reached: bool) -> Html {
    let (n, needed) = judgement.count.unwrap_or_default();
    let n = if is_reached { needed } else { n };
    let pip = |nth: u32| html! { <i class={if nth < n { "on" } else { "" }}></i> };
    html! {
        <p class="pips" role="img" hidden={needed < 2} aria-label={format!("{n} of {needed}")}>{ for (0..needed).map(pip) }</p>
    }
}
