//! The list of a lab's challenges, and the ways from one challenge to the list and to the next.

use faultline_platform::content::{self, Answer, Exercise, N_LISTED_MAX};
use faultline_platform::embed;
use faultline_study::progress::activity::{Activity, Kind};
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::layout::LabLayout;
use crate::next_link::next_story_link;
use crate::page_state::Move;

const ALL: &str = "All challenges";
const NEXT: &str = "Next challenge";
const UNSAVED: &str = "This embed saves nothing, so your ticks last only until you close or reload the page.";

/// Returns the challenges that the page offers. Live goals and predictions need scenes that an embed's locks would bend.
fn offered(layout: &LabLayout) -> Vec<&'static Exercise> {
    let is_offered = |challenge: &&Exercise| match challenge.answer {
        Answer::Requirements(_) => !embed::hides("challenges"),
        Answer::Count { .. } => !embed::hides("challenges") && layout.access.can_replace_scene,
        _ => !embed::hides("predictions") && layout.access.can_replace_scene,
    };
    let exercises = content::exercises(layout.lab);
    let listed: Vec<&Exercise> = exercises.listed().iter().filter(is_offered).collect();
    if listed.is_empty() {
        // Locks rule out the whole list of a lab whose listed goals are all live.
        return exercises.goals().filter(is_offered).take(N_LISTED_MAX).collect();
    }
    listed
}

/// The challenges on offer, each with whether it has been solved, on this visit or an earlier one.
pub struct ChallengeList<'a> {
    layout: &'a LabLayout,
    entries: Vec<(&'static Exercise, bool)>,
}

impl<'a> ChallengeList<'a> {
    pub fn new(layout: &'a LabLayout, saved: &Activity) -> ChallengeList<'a> {
        let is_solved = |challenge: &Exercise| {
            layout.solved.iter().any(|solved| solved.id == challenge.id)
                || saved.contains(Kind::of_challenge(challenge), layout.lab, &challenge.id)
        };
        let entries = offered(layout).into_iter().map(|challenge| (challenge, is_solved(challenge))).collect();
        ChallengeList { layout, entries }
    }

    /// Renders how many have been solved.
    fn score(&self) -> Html {
        let n_solved = self.entries.iter().filter(|(_, is_solved)| *is_solved).count();
        let n = self.entries.len();
        dynamic_text(format!("{n_solved} of {n} solved"))
    }

    pub fn view(&self) -> Html {
        let suggested = self.entries.iter().position(|(_, is_solved)| !is_solved);
        let rows = (0..self.entries.len()).map(|nth| self.row(nth, Some(nth) == suggested));
        let problem_link = self.layout.problems.as_ref().map(|links| links.random.clone());

        html! {
            <section key="list" class="guide challenges listing" aria-label={super::CHALLENGES}>
                <p class="where">{ self.score() }</p>
                <ol class="tasks">{ for rows }</ol>
                <div class="moves">{ self.main_button(suggested) }{ for problem_link }</div>
                <p class="hint" hidden={!embed::is_storage_disabled() || embed::is_in_package()}>{ UNSAVED }</p>
            </section>
        }
    }

    fn row(&self, nth: usize, is_suggested: bool) -> Html {
        let (challenge, is_solved) = self.entries[nth];
        let class = if challenge.is_goal() { "goal" } else { "predictions" };
        let kind = if challenge.is_goal() { "Goal" } else { "Predict" };
        let tick = is_solved.then(|| icon(icon::TICK));
        let onclick = self.layout.on_move.reform(move |_| Move::OpenChallenge(challenge));

        html! {
            <li key={challenge.id.as_str()} {class}>
                <button type="button" class={classes!(is_suggested.then_some("suggested"))} {onclick}>
                    <i class={classes!("tick", is_solved.then_some("solved"))}>{ for tick }</i>
                    <span>{ challenge.title.as_str() }</span>{ " " }
                    <small>{ kind }</small>
                    <span class="hidden-name">{ if is_solved { ", solved" } else { "" } }</span>
                </button>
            </li>
        }
    }

    /// Renders the button that opens the suggested challenge, or the link onwards if all are solved.
    fn main_button(&self, suggested: Option<usize>) -> Html {
        let Some(nth) = suggested else { return next_story_link(Some(self.layout.lab), "button primary") };

        let is_untried = self.entries.iter().all(|(_, is_solved)| !is_solved);
        let name = if is_untried { "Start with the first" } else { "Continue" };
        self.layout.move_button("primary", name, Move::OpenChallenge(self.entries[nth].0))
    }
}

/// Renders the heading of an open challenge, with the way back to the list.
pub fn heading(layout: &LabLayout, challenge: &Exercise) -> Html {
    html! {
        <div class="where">
            { layout.move_button("plain back", ALL, Move::ListChallenges) }
            <h2>{ dynamic_text(challenge.title.clone()) }</h2>
        </div>
    }
}

/// Renders the main button after a challenge: to the next one, or to the list after the last or an unlisted one.
pub fn onward(layout: &LabLayout, challenge: &Exercise) -> Option<Html> {
    // The host has asked for this one question.
    if embed::preset().is_some() {
        return None;
    }

    match offered(layout).into_iter().skip_while(|other| other.id != challenge.id).nth(1) {
        Some(next) => Some(layout.move_button("primary", NEXT, Move::OpenChallenge(next))),
        None => Some(layout.move_button("primary", "Back to the list", Move::ListChallenges)),
    }
}
