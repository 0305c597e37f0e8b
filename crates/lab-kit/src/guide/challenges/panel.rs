//! The part of Challenges mode that loads with a lab's tabs: it judges the open goal, and renders the open challenge or
//! the list into the sidebar through a portal.

use std::rc::Rc;

use faultline_platform::browser::{self, IS_BROWSER};
use faultline_platform::content::Exercise;
use faultline_platform::embed;
use faultline_study::progress::activity::use_activity;
use faultline_ui::portal::Portal;
use faultline_ui::widgets::{placeholder, use_is_mounted};
use web_sys::Element;
use yew::prelude::*;

use super::goal::{GoalView, goal_controls};
use super::host_goal::use_host_goal;
use super::list::ChallengeList;
use super::prediction::prediction_panel;
use super::story_step::use_step_extras;
use crate::goals::{Judge, Judgement};
use crate::layout::LabLayout;
use crate::page_state::{Mode, Move, Phase};

/// Whether the picture has caught up with the settings. The page provides it as a context.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct RunStatus {
    /// Whether the run is still that of earlier settings.
    pub is_stale: bool,
    /// Whether a finished run is still being played.
    pub is_playing: bool,
    /// Whether figures that a goal may need are still being estimated.
    pub is_estimating: bool,
}

/// Renders the panel. `sections` are the lab's own additions to an open goal.
pub fn challenge_panel(layout: &LabLayout, judge: Judge, sections: Html) -> Html {
    html! { <Panel layout={layout.clone()} {judge} {sections} /> }
}

#[derive(Properties)]
struct PanelProps {
    layout: LabLayout,
    judge: Judge,
    sections: Html,
}

/// Never equal, because a goal follows the playhead.
impl PartialEq for PanelProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Judges the open goal, and renders the challenge, its controls and its banner into their hosts on the page.
#[component]
fn Panel(PanelProps { layout, judge, sections }: &PanelProps) -> Html {
    let status = use_context::<RunStatus>().unwrap_or_default();
    // An `own_goal` brings its verdict with it.
    let goal_to_judge = if layout.own_goal.is_none() { layout.mode.goal() } else { None };
    let judgement = use_judgement(judge, goal_to_judge, status);

    // New settings with the old run could meet a goal that neither meets alone, and the picture must show it first.
    let is_judged_met = layout.own_goal.as_ref().map_or(judgement.is_met(), |own| own.is_met);
    let is_met = is_judged_met && !status.is_stale && !status.is_playing;
    use_report_goal_reached(layout, is_met);
    let banner = use_host_banner(layout, judge, status);

    // The sidebar's elements exist only after the first render.
    use_is_mounted();
    let is_pending = status.is_stale || status.is_estimating || status.is_playing;
    let step_extras = use_step_extras(layout, &judgement, is_pending);
    use_challenge_focus(layout);
    let saved_activity = use_activity();

    let has_goal = layout.mode.is_challenges() && layout.mode.goal().is_some();
    let controls = if has_goal { goal_controls(layout, sections.clone()) } else { placeholder() };
    let content = match (&layout.mode, &layout.own_goal) {
        (Mode::ChallengeList, _) => ChallengeList::new(layout, &saved_activity).view(),
        (_, Some(own)) => own.view.clone(),
        (Mode::Challenge { exercise, phase }, _) if exercise.is_question() && !layout.is_presented => {
            prediction_panel(layout, exercise, *phase, layout.playhead().as_ref())
        }
        (Mode::Challenge { exercise: goal, phase: Phase::Attempt { help, .. } }, None) => {
            let is_reached = layout.mode.is_goal_reached() || is_met;
            GoalView { layout, goal, help: *help, judgement: &judgement, is_reached, is_pending }.view()
        }
        _ => placeholder(),
    };

    html! {
        <>
            { for portal(content, &layout.challenge_host) }
            { for portal(controls, &layout.goal_host) }
            { for portal(step_extras, &layout.step_host) }
            { for portal(banner, &layout.banner_host) }
        </>
    }
}

/// Renders `content` into `host`, once that exists.
fn portal(content: Html, host: &NodeRef) -> Option<Html> {
    // A server-side render has no portals.
    if !IS_BROWSER {
        return Some(html! { <div class="challenge-host">{ content }</div> });
    }
    host.cast::<Element>().map(|host| html! { <Portal {host}>{ content }</Portal> })
}

/// Tells the page when the open goal has just been met.
#[hook]
fn use_report_goal_reached(layout: &LabLayout, is_met: bool) {
    let is_new = is_met && !layout.mode.is_goal_reached();
    let on_move = layout.on_move.clone();

    // An edit can reopen a goal and meet it again in one render.
    use_effect_with((is_new, layout.state_key.clone()), move |(is_new, _)| {
        if *is_new {
            on_move.emit(Move::GoalReached);
        }
    });
}

/// Judges the goal of an embed's host, and renders its banner.
#[hook]
fn use_host_banner(layout: &LabLayout, judge: &Judge, status: RunStatus) -> Html {
    let host_goal = use_memo((), |()| embed::goal());

    // A host's conditions are about finished runs.
    let can_judge = matches!(judge, Judge::Finished { .. }) && !layout.is_asking() && !status.is_stale;
    let host_goal = if can_judge { host_goal.as_ref().as_ref() } else { None };
    let judgement = use_judgement(judge, host_goal, status);
    use_host_goal(layout, judge.vocabulary(), host_goal.and(Some(judgement)))
}

/// Keeps the keyboard in the challenges after a press that replaces their buttons.
#[hook]
fn use_challenge_focus(layout: &LabLayout) {
    let is_asking = layout.is_asking();
    let is_in_use = layout.mode.is_challenges() && layout.has_moved;
    let open_id = layout.mode.exercise().map(|(challenge, _)| challenge.id.clone());
    let place = (open_id.clone(), layout.state_key.clone());

    let previous_id = use_mut_ref(|| None);
    use_effect_with((place, layout.mode.is_goal_reached()), move |_| {
        let is_new = previous_id.replace(open_id.clone()) != open_id && open_id.is_some();
        if !is_in_use {
            return;
        }

        if is_asking || is_new {
            // Not one of the buttons, or a second press of Enter would answer or show the hint.
            browser::focus(".challenge-host .say");
        } else {
            browser::focus_if_lost(".challenge-host :is(.goal.guide > .say, .suggested, .predictions .moves > *)");
        }
    });
}

/// Judges `goal`. Some conditions run the simulation again, so a finished run is judged only when it changes.
#[hook]
fn use_judgement(judge: &Judge, goal: Option<&Exercise>, status: RunStatus) -> Rc<Judgement> {
    let memo_key = if let Judge::Finished { memo_key, .. } = judge { Some(memo_key.clone()) } else { None };
    let evaluate = || goal.map(|goal| judge.judge(goal)).unwrap_or_default();
    let cached = use_memo((memo_key.clone(), goal.map(|goal| goal.answer.clone()), status.is_stale), |_| evaluate());
    if memo_key.is_some() { cached } else { Rc::new(evaluate()) }
}
