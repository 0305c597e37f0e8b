//! A lab's story as lecture slides: ask, vote, watch the run, reveal the answer.
//!
//! ```text
//! question ──Show it──▶ run ──(Skip)──▶ answer ──▶ … ──▶ What you learned ──▶ the predictions
//! ```
//!
//! One button always advances and another always opens the previous slide, so a two-key remote is enough. Outside the
//! story, the slide shows the lecturer's own run below an editable question.

use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::content::{self, Answer, Exercise, LabExercises};
use faultline_ui::term::with_terms;
use faultline_ui::widgets::{dynamic_text, placeholder};
use faultline_viz::playback::{PlaySegment, Playhead};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::Presentation;
use super::votes::{self, Ballot};
use super::wake_lock::use_wake_lock;
use crate::guide::choices::{choice_buttons, choice_order};
use crate::guide::step_text::step_table;
use crate::guide::story::{step_numbers, summary};
use crate::page_state::{Mode, Move, Phase, autoplay};

const SHOW_IT: &str = "Show it";
const SKIP: &str = "Skip";
const RESUME: &str = "Resume";
const AGAIN: &str = "Play";
const BACK: &str = "Back";
const PAUSE: &str = "Pause";
const REWIND: &str = "Rewind";
const NEXT_QUESTION: &str = "Next question";
const YOUR_QUESTION: &str = "Your question for the audience";

/// Maximum headline lengths, in characters, for the large and medium font sizes.
const LARGE_CHARS_MAX: usize = 80;
const MEDIUM_CHARS_MAX: usize = 130;

/// The number of presses that rewind a whole step or finite run.
const N_REWIND_STEPS: u64 = 5;
/// How far one press rewinds a run that has no end, in seconds of playback at normal speed.
const LIVE_REWIND_S: u64 = 2;

/// The playback state of the slide's run.
#[derive(Clone, Copy, PartialEq)]
enum RunState {
    Playing,
    Paused,
    Finished,
}

/// The label and the handler of the button that advances.
type NextButton = (&'static str, Callback<MouseEvent>);

/// The content of a slide.
struct SlideContent {
    headline: Html,
    sidebar: Html,
    class: &'static str,
    next: Option<NextButton>,
    back: Option<Callback<MouseEvent>>,
    pause: Option<Callback<MouseEvent>>,
    rewind: Option<Callback<MouseEvent>>,
}

/// Renders the current slide.
pub fn render(presentation: &Presentation) -> Html {
    html! { <SlideView ..presentation.clone() /> }
}

#[component]
fn SlideView(presentation: &Presentation) -> Html {
    use_wake_lock();
    // Focus "next", for keyboard users and for remotes that send Space.
    use_effect(|| browser::focus_if_idle("[data-hall=next]:not([hidden])"));

    let rerender = use_force_update();
    let on_vote = Callback::from(move |()| rerender.force_update());
    presentation.view(presentation.content(&on_vote))
}

impl Presentation {
    fn exercises(&self) -> &'static LabExercises {
        self.layout.exercises
    }

    fn go(&self, to: Move) -> Callback<MouseEvent> {
        self.layout.on_move.reform(move |_| to.clone())
    }

    fn content(&self, on_vote: &Callback<()>) -> SlideContent {
        let mode = &self.layout.mode;
        if let Some((exercise, _)) = mode.exercise()
            && (mode.is_story() || mode.is_prediction())
        {
            if mode.awaits_answer() && mode.outcome().is_none() {
                return self.question(exercise, on_vote);
            }
            return self.run(mode.shown().unwrap_or(exercise), on_vote);
        }

        if *mode == Mode::Summary { self.summary() } else { self.custom() }
    }

    fn question(&self, question: &Exercise, on_vote: &Callback<()>) -> SlideContent {
        SlideContent {
            headline: headline(&question.prompt),
            sidebar: self.ballot(false, on_vote).unwrap_or_else(|| self.table_and_choices(question)),
            class: if question.is_task() { "hall" } else { "hall asks" },
            next: Some((SHOW_IT, self.go(Move::Answer(None)))),
            back: self.previous_slide(),
            pause: None,
            rewind: None,
        }
    }

    /// Builds the slide for a story step, or for the run that answers a prediction.
    fn run(&self, exercise: &Exercise, on_vote: &Callback<()>) -> SlideContent {
        let run = self.run_state();
        let is_finished = run == RunState::Finished;
        let shows_result = if exercise.is_goal() { self.layout.mode.is_goal_reached() } else { is_finished };
        let ballot = self.ballot(is_finished, on_vote);

        SlideContent {
            headline: cause_and_result(exercise, shows_result),
            class: if ballot.is_some() { "hall polls" } else { "hall" },
            sidebar: ballot.unwrap_or_else(|| self.sidebar_without_votes(exercise, is_finished)),
            next: self.next_in_run(run),
            back: self.previous_slide(),
            pause: self.pause(run),
            rewind: self.rewind(),
        }
    }

    fn next_in_run(&self, run: RunState) -> Option<NextButton> {
        let mode = &self.layout.mode;
        if let Mode::Story { index, step, .. } = *mode
            && step.is_free_goal()
        {
            return Some((step.next.as_str(), self.go(Move::OpenStep(index + 1))));
        }

        match run {
            RunState::Playing => Some((SKIP, self.skip_to_end())),
            RunState::Paused => Some((RESUME, self.resume())),
            RunState::Finished => self.next_after_run(),
        }
    }

    fn next_after_run(&self) -> Option<NextButton> {
        let mode = &self.layout.mode;
        if mode.awaits_answer() {
            return Some((SHOW_IT, self.go(Move::Answer(None))));
        }

        let Mode::Story { index, step, .. } = *mode else { return self.next_question() };
        let shown = mode.outcome().map_or(step, |outcome| &outcome.shown);
        Some((shown.next.as_str(), self.go(Move::OpenStep(index + 1))))
    }

    fn sidebar_without_votes(&self, exercise: &Exercise, is_finished: bool) -> Html {
        if self.has_extras() {
            return html! { <div class="step-host" ref={&self.layout.step_host}></div> };
        }
        if is_finished { self.table_and_choices(exercise) } else { placeholder() }
    }

    /// Returns whether the tabs' chunk adds to the step: a goal's checks, or the number that answers a question.
    fn has_extras(&self) -> bool {
        let mode = &self.layout.mode;
        mode.free_goal().is_some()
            || mode.exercise().is_some_and(|(step, _)| matches!(step.answer, Answer::Number { .. }))
    }

    /// Renders a step's table, and the buttons of a decision or a task, on which the class does not vote.
    fn table_and_choices(&self, shown: &Exercise) -> Html {
        let step = self.layout.mode.exercise().map(|(step, _)| step).filter(|step| step.correct().is_none());
        let buttons = step.map(|step| choice_buttons(step, &self.layout.on_move)).unwrap_or_default();
        html! { <>{ step_table(&shown.table) }<p class="decisions">{ for buttons }</p></> }
    }

    fn summary(&self) -> SlideContent {
        SlideContent {
            headline: summary(&self.layout),
            sidebar: placeholder(),
            class: "hall sums-up",
            next: self.next_question(),
            back: self.previous_slide(),
            pause: None,
            rewind: None,
        }
    }

    /// Builds the slide for the lecturer's own run and question, or for a goal.
    fn custom(&self) -> SlideContent {
        let run = self.run_state();
        let mode = &self.layout.mode;
        let can_pause = !self.is_endless() && !mode.is_asking();

        let mut content = SlideContent {
            headline: mode.goal().map_or_else(|| self.own_question(), |goal| headline(&goal.prompt)),
            sidebar: placeholder(),
            class: "hall own",
            next: self.next_in_own_run(run),
            back: None,
            pause: if can_pause { self.pause(run) } else { None },
            rewind: None,
        };

        // Without a step to return to, "back" rewinds.
        if let Mode::Story { index, .. } = *mode {
            content.back = Some(self.go(Move::OpenStep(index)));
            content.rewind = self.rewind();
        } else {
            content.back = self.rewind();
        }
        content
    }

    fn next_in_own_run(&self, run: RunState) -> Option<NextButton> {
        if self.layout.mode.is_asking() {
            return Some((SHOW_IT, self.go(Move::Answer(None))));
        }

        // A live run has no end to skip to.
        let playhead = self.playhead.clone()?;
        if playhead.is_open_ended() {
            let label = if playhead.is_playing { PAUSE } else { RESUME };
            return Some((label, Callback::from(move |_| playhead.toggle())));
        }

        Some(match run {
            RunState::Playing => (SKIP, self.skip_to_end()),
            RunState::Paused => (RESUME, self.resume()),
            RunState::Finished => (AGAIN, self.resume()),
        })
    }

    fn own_question(&self) -> Html {
        let oninput = self.layout.on_move.reform(|event: InputEvent| {
            Move::Ask(event.target_unchecked_into::<HtmlTextAreaElement>().value().replace(char::is_control, " "))
        });
        let value = self.layout.mode.own_prompt().unwrap_or_default().to_owned();
        let class = size_class(&value);
        html! {
            <textarea {class} rows="2" maxlength="200" aria-label={YOUR_QUESTION} placeholder={YOUR_QUESTION}
                {value} {oninput} />
        }
    }

    /// Renders the votes on the question that is open, or that the run on screen answers.
    fn ballot(&self, is_revealed: bool, on_vote: &Callback<()>) -> Option<Html> {
        let (question, key) = self.voted_question()?;
        let order = choice_order(question);
        let correct = question.correct()?;

        let ballot = Ballot {
            key,
            on_change: on_vote,
            texts: order.iter().map(|nth| question.choices()[*nth].as_str()).collect(),
            correct: if is_revealed { order.iter().position(|nth| *nth == correct) } else { None },
            is_open: self.layout.is_asking(),
        };
        Some(ballot.view())
    }

    /// Returns the exercise that the slide's votes would be about, and their storage key.
    fn voted_question(&self) -> Option<(&'static Exercise, String)> {
        let lab = self.layout.lab;
        let Mode::Story { index, step, .. } = self.layout.mode else {
            let prediction = self.prediction()?;
            return Some((prediction, votes::storage_key(lab, Some(&prediction.id), 0)));
        };

        let story_id = self.layout.own_story.map(|story| story.link.as_str());
        if step.is_question() {
            return Some((step, votes::storage_key(lab, story_id, index)));
        }

        // A question without outcomes of its own is answered by the next step.
        let before = self.exercises().story.get(index.checked_sub(1)?)?;
        before.outcomes.is_empty().then(|| (before, votes::storage_key(lab, story_id, index - 1)))
    }

    /// Returns the prediction that is being presented.
    fn prediction(&self) -> Option<&'static Exercise> {
        let Mode::Challenge { exercise, .. } = &self.layout.mode else { return None };
        self.exercises().predictions().find(|prediction| prediction.id == exercise.id)
    }

    /// Returns the listed predictions, which are the slides after the story.
    fn questions(&self) -> impl Iterator<Item = &'static Exercise> {
        self.exercises().listed().iter().filter(|challenge| challenge.is_question())
    }

    /// Returns the index of the open prediction, if it is listed.
    fn question_index(&self) -> Option<usize> {
        let open = self.prediction()?;
        self.questions().position(|question| question.id == open.id)
    }

    /// Returns the "next" button after the summary or a prediction's answer, which opens the next prediction.
    fn next_question(&self) -> Option<NextButton> {
        if self.layout.own_story.is_some() {
            return None;
        }

        let next = self.questions().nth(self.question_index().map_or(0, |at| at + 1))?;
        Some((NEXT_QUESTION, self.go(Move::OpenChallenge(next))))
    }

    /// Returns a callback that opens the slide before this one: a step, a question or the story's last step.
    fn previous_slide(&self) -> Option<Callback<MouseEvent>> {
        let last_step = || Some(Move::OpenStep(self.exercises().story.len().checked_sub(1)?));
        let to = match (&self.layout.mode, self.prediction()) {
            (Mode::Story { index, step, phase: Phase::Answered(_) }, _) if step.is_question() || step.is_task() => {
                Move::OpenStep(*index)
            }
            (Mode::Story { index, .. }, _) => Move::OpenStep(index.checked_sub(1)?),
            (Mode::Challenge { phase: Phase::Answered(_), .. }, Some(open)) => Move::OpenChallenge(open),
            _ => match self.question_index() {
                Some(at) if at > 0 => Move::OpenChallenge(self.questions().nth(at - 1)?),
                _ => last_step()?,
            },
        };
        Some(self.go(to))
    }

    // --- Playback

    fn segment(&self) -> Option<PlaySegment> {
        autoplay::segment(&self.exercises().story, &self.layout.mode)
    }

    /// Returns whether the slide shows a live run that no step bounds.
    fn is_endless(&self) -> bool {
        self.segment().is_none() && self.playhead.as_ref().is_some_and(Playhead::is_open_ended)
    }

    fn end_time(&self, playhead: &Playhead) -> Tick {
        self.segment().and_then(|segment| segment.until).unwrap_or(playhead.end).min(playhead.end)
    }

    fn start_time(&self) -> Tick {
        self.segment().and_then(|segment| segment.from).unwrap_or_default()
    }

    fn run_state(&self) -> RunState {
        match &self.playhead {
            Some(playhead) if playhead.at >= self.end_time(playhead) => RunState::Finished,
            Some(playhead) if playhead.is_playing => RunState::Playing,
            Some(_) => RunState::Paused,
            None => RunState::Finished,
        }
    }

    fn skip_to_end(&self) -> Callback<MouseEvent> {
        let target = self.playhead.clone().map(|playhead| (self.end_time(&playhead), playhead));
        Callback::from(move |_| {
            if let Some((until, playhead)) = &target {
                playhead.seek(*until);
            }
        })
    }

    fn resume(&self) -> Callback<MouseEvent> {
        let resume = |playhead| autoplay::resume(&self.exercises().story, &self.layout.mode, playhead);
        self.playhead.clone().map(resume).unwrap_or_default()
    }

    /// Returns a callback that rewinds the run by one step, or `None` at its start.
    fn rewind(&self) -> Option<Callback<MouseEvent>> {
        let playhead = self.playhead.clone()?;
        let from = self.start_time();
        let until = self.end_time(&playhead);
        let by = Tick(if self.is_endless() {
            LIVE_REWIND_S * playhead.normal_speed()
        } else {
            (until.0.saturating_sub(from.0) / N_REWIND_STEPS).max(1)
        });
        (playhead.at > from).then(|| Callback::from(move |_| playhead.go_back(by, from)))
    }

    fn pause(&self, run: RunState) -> Option<Callback<MouseEvent>> {
        let playhead = self.playhead.clone()?;
        match run {
            RunState::Playing => Some(Callback::from(move |_| playhead.seek(playhead.now()))),
            RunState::Paused => Some(self.resume()),
            RunState::Finished => None,
        }
    }

    // --- Rendering

    /// Renders a slide: its headline and sidebar, above the buttons that move through the presentation.
    fn view(&self, content: SlideContent) -> Html {
        let mode = &self.layout.mode;
        let has_control =
            mode.is_story() && mode.exercise().is_some_and(|(step, _)| !step.controls.is_empty() || step.is_goal());
        // While the run is paused, "next" resumes it, and only the P key presses this button.
        let shows_pause = content.pause.is_some() && self.run_state() == RunState::Playing;
        let (next_label, on_next) = content.next.unwrap_or_default();
        let is_last = next_label.is_empty();

        html! {
            <section class={classes!("story", content.class, has_control.then_some("has-control"))} aria-label="Story">
                <div class="say" data-announce="guide" dir="auto">{ content.headline }</div>
                <div class="votes">{ content.sidebar }</div>
                <div class="hall-bar">
                    <p class="story-moves">
                        <button type="button" class="primary" data-hall="next" hidden={is_last} onclick={on_next}>
                            { dynamic_text(next_label) }
                        </button>
                        <button type="button" data-hall="pause" hidden={!shows_pause} disabled={content.pause.is_none()}
                            onclick={content.pause}>
                            { PAUSE }
                        </button>
                        <button type="button" data-hall="rewind" hidden={content.rewind.is_none()} onclick={content.rewind}>
                            { REWIND }
                        </button>
                        <button type="button" data-hall="back" hidden={content.back.is_none()} onclick={content.back}>
                            { BACK }
                        </button>
                    </p>
                    { step_numbers(&self.layout) }
                </div>
            </section>
        }
    }
}

fn headline(text: &str) -> Html {
    html! { <p class={size_class(text)}>{ with_terms(text) }</p> }
}

/// Renders a step's two sentences. The result's space is reserved while the run plays, so that nothing moves.
fn cause_and_result(step: &Exercise, is_finished: bool) -> Html {
    html! {
        <p class={size_class(&[step.prompt.as_str(), &step.takeaway].concat())}>
            { with_terms(&step.prompt) }{ " " }
            <span class={classes!("result", (!is_finished).then_some("pending"))}>{ with_terms(&step.takeaway) }</span>
        </p>
    }
}

/// Returns the font size class for a headline: the longer, the smaller.
fn size_class(text: &str) -> &'static str {
    match content::split_terms(text).map(|(words, _)| words.chars().count()).sum::<usize>() {
        n if n <= LARGE_CHARS_MAX => "large",
        n if n <= MEDIUM_CHARS_MAX => "medium",
        _ => "small",
    }
}
