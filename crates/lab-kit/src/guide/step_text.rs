//! The text and the buttons of a story step: a plain one, one that waits for an answer, and one that shows an outcome.

use faultline_platform::content::{Answer, Exercise, Outcome};
use faultline_platform::embed;
use faultline_ui::term::with_emphasis;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use super::choices::{choice_buttons, goal_reached, own_choice, praise, say_and_ask, skip_button, verdict};
use crate::layout::LabLayout;
use crate::page_state::autoplay::has_played;
use crate::page_state::{Move, Phase};

const SHOW_ME: &str = "Show me";
const WATCH: &str = "Watch what happens …";
const SKIP_GOAL: &str = "Skip this goal";
const WAS_REACHED: &str = "You have already reached this step’s goal. Try what you like, or go on.";
const TRY_ANOTHER: &str = "Try another slider. This one will reset itself.";

/// An open story step.
pub struct StepView<'a> {
    pub layout: &'a LabLayout,
    pub index: usize,
    pub step: &'a Exercise,
    pub phase: Phase,
    /// Drives the picture, if it is animated.
    pub playhead: Option<&'a Playhead>,
}

impl StepView<'_> {
    pub fn text_and_buttons(&self) -> (Html, Vec<Html>) {
        let StepView { layout, step, .. } = *self;
        // No later step shows what the last one asks for, so its button must not look like the way on.
        let is_last = self.index + 1 == layout.exercises.story.len();
        // Nor must that of a goal which a package would count as wrong.
        let is_scored = layout.own_story.is_some() && embed::is_in_package();
        match (self.phase, layout.mode.outcome()) {
            (Phase::Answered(choice), Some(outcome)) => self.outcome(choice, outcome),
            _ if layout.mode.awaits_answer() => (words(None, step.premise(), &step.ask, &step.table), self.answers()),
            (Phase::Attempt { is_reached: false, .. }, _)
                if layout.was_goal_reached && is_last && !step.is_free_goal() =>
            {
                (words(None, WAS_REACHED, "", &[]), vec![self.next_button(step)])
            }
            (Phase::Attempt { is_reached: false, .. }, _) if step.is_free_goal() || is_last || is_scored => {
                let mut buttons = vec![layout.move_button("", SKIP_GOAL, Move::OpenStep(self.index + 1))];
                buttons.extend(step.solution.as_ref().map(|_| self.solution_button()));
                (self.plain_text(), buttons)
            }
            _ => (self.plain_text(), vec![self.skip_or_next_button()]),
        }
    }

    /// Renders a plain step's main button. If the step's only sentence follows its run, the button leads to that
    /// sentence first, so that nobody leaves the step without seeing it.
    fn skip_or_next_button(&self) -> Html {
        let step = self.step;
        let has_only_result = step.prompt.is_empty() && !step.takeaway.is_empty() && !step.is_goal();

        if let Some(playhead) = self.playhead
            && has_only_result
            && !has_played(step, Some(playhead))
        {
            return skip_button(step, playhead);
        }
        self.next_button(step)
    }

    /// Renders a step's sentence. Its result follows once the run has played, or once the student has done what it asks.
    fn plain_text(&self) -> Html {
        let step = self.step;
        let has_played = has_played(self.step, self.playhead);
        let question = self.index.checked_sub(1).map(|before| &self.layout.exercises.story[before]);
        let (above, is_shown) = match self.phase {
            Phase::Attempt { is_reached, .. } => (is_reached.then(goal_reached), is_reached),
            Phase::Answered(Some(choice)) => {
                (question.map(|question| answered(question, Some(choice), has_played)), has_played && !step.is_goal())
            }
            _ => (None, has_played),
        };
        let takeaway = if is_shown { step.takeaway.as_str() } else { "" };
        // A goal's instruction gives way to its result.
        let sentence = if is_shown && step.is_goal() { step.premise().trim_end() } else { &step.prompt };
        words(above, or_watch(format!("{sentence} {takeaway}").trim()), "", &step.table)
    }

    fn outcome(&self, choice: Option<usize>, Outcome { shown, is_right, .. }: &Outcome) -> (Html, Vec<Html>) {
        let StepView { layout, step, .. } = *self;
        let playing = self.playhead.filter(|playhead| !has_played(shown, Some(playhead)));
        let above = match (&step.answer, choice) {
            (Answer::Choice { .. }, _) => Some(answered(step, choice, playing.is_none())),
            (Answer::Task { praise: text, .. }, Some(_)) if *is_right && playing.is_none() && !text.is_empty() => {
                Some(praise(text))
            }
            _ => None,
        };
        if let Some(playhead) = playing {
            return (words(above, or_watch(&shown.prompt), "", &[]), vec![skip_button(shown, playhead)]);
        }
        if layout.mode.awaits_answer() {
            let ask = if step.controls.len() > 1 { TRY_ANOTHER } else { &step.ask };
            return (words(None, &shown.takeaway, ask, &shown.table), self.answers());
        }
        let buttons = std::iter::once(self.next_button(shown)).chain(self.other_decisions(choice));
        (words(above, &shown.takeaway, "", &shown.table), buttons.collect())
    }

    fn answers(&self) -> Vec<Html> {
        match self.step.choices() {
            [] => vec![self.layout.move_button("", SHOW_ME, Move::Answer(None))],
            _ => choice_buttons(self.step, &self.layout.on_move),
        }
    }

    /// Renders the decisions that were not taken, unless the story itself goes on to one of them.
    fn other_decisions(&self, taken: Option<usize>) -> Vec<Html> {
        let Answer::Decision { choices } = &self.step.answer else { return Vec::new() };
        if self.step.outcomes.iter().any(|outcome| outcome.leads_to.is_some()) {
            return Vec::new();
        }
        let others = choices.iter().enumerate().filter(|(nth, _)| *nth != taken.unwrap_or_default());
        others.map(|(nth, label)| self.layout.move_button("", label, Move::Answer(Some(nth)))).collect()
    }

    /// Keyed, or it would take over the focused button of the step before, and a second Enter would press it.
    fn solution_button(&self) -> Html {
        let onclick = self.layout.on_move.reform(|_| Move::ShowSolution);
        html! { <button key="solution" type="button" {onclick}>{ SHOW_ME }</button> }
    }

    fn next_button(&self, shown: &Exercise) -> Html {
        self.layout.move_button("primary", &shown.next, Move::OpenStep(self.index + 1))
    }
}

/// Repeats a question above the verdict on its answer.
fn answered(question: &Exercise, choice: Option<usize>, has_played: bool) -> Html {
    let response = if has_played { verdict } else { own_choice };
    html! {
        <>
            <p class="asked" dir="auto">{ dynamic_text(question.ask.clone()) }</p>
            { for choice.map(|choice| response(question, choice)) }
        </>
    }
}

/// Returns the text for a run that is playing. A lecturer's step may have one only for afterwards.
fn or_watch(text: &str) -> &str {
    if text.is_empty() { WATCH } else { text }
}

fn words(above: Option<Html>, sentence: &str, ask: &str, rows: &[Vec<String>]) -> Html {
    html! { <><div>{ for above }</div>{ say_and_ask(sentence, ask) }{ step_table(rows) }</> }
}

/// Renders a step's table. Each row begins with its header, and a table of three columns also has a header row.
pub fn step_table(rows: &[Vec<String>]) -> Html {
    let row = |(nth, cells): (usize, &Vec<String>)| {
        let cell = |(column, text): (usize, &String)| match (nth, column) {
            (0, _) if cells.len() > 2 => html! { <th scope="col">{ with_emphasis(text) }</th> },
            (_, 0) => html! { <th scope="row">{ with_emphasis(text) }</th> },
            _ => html! { <td>{ with_emphasis(text) }</td> },
        };
        html! { <tr>{ for cells.iter().enumerate().map(cell) }</tr> }
    };
    html! { <table class="step-table" hidden={rows.is_empty()}><tbody>{ for rows.iter().enumerate().map(row) }</tbody></table> }
}
