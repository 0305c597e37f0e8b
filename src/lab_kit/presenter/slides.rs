//! A lab's story as lecture slides: ask, vote, watch the run, reveal the answer.
//!
//! ```text
//! question ──Show it──▶ run ──(skip, or one moment back)──▶ answer ──▶ next question
//! ```
//!
//! One button always advances. Another goes back: first through the run, then to the question, then to the previous
//! step. So a two-key remote is enough. Outside the story, the slide shows the lecturer's own run below an editable
//! question.
use faultline_model::tick::Tick;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::votes::{Ballot, Votes};
use crate::content::{self, Step};
use crate::platform::navigation::Site;
use crate::platform::query;
use crate::ui::presenter_link;
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::playback::{PlaySegment, Playhead};

const SHOW_IT: &str = "Show it";
const SKIP: &str = "Skip";
const GO_ON: &str = "Go on";
const AGAIN: &str = "Play";
const BACK: &str = "Back";
const PAUSE: &str = "Pause";
const NEXT_QUESTION: &str = "Next question";
const YOUR_QUESTION: &str = "Your question to the hall";

/// Maximum headline lengths, in characters, for the large and medium font sizes.
const LARGE_CHARS_MAX: usize = 80;
const MEDIUM_CHARS_MAX: usize = 130;

/// The number of "back" presses that rewind a whole run.
const N_REWIND_STEPS: u64 = 5;

/// The lab-independent data needed to render a slide.
#[derive(Clone)]
pub struct Presentation {
    pub lab: &'static str,
    pub steps: Vec<&'static Step>,
    /// The current step, or `None` for the lecturer's own run.
    pub current: Option<usize>,
    /// Whether the step changed a setting, whose control is then shown in the sidebar.
    pub has_highlights: bool,
    pub votes: UseStateHandle<Votes>,
    pub site: Site,
    /// The playhead, if the visualisation is animated.
    pub playhead: Option<Playhead>,
    /// Returns the display order of a question's choices.
    pub choice_order: fn(&Step) -> Vec<usize>,
    /// The segment that the current step plays.
    pub segment: Option<PlaySegment>,
    /// Opens a step.
    pub on_go: Callback<usize>,
}

/// The playback state of the slide's run.
#[derive(Clone, Copy, PartialEq)]
enum RunState {
    Playing,
    Paused,
    Finished,
}

/// The content of a slide.
struct SlideContent {
    headline: Html,
    sidebar: Html,
    class: &'static str,
    next: Option<(&'static str, Callback<MouseEvent>)>,
    back: Option<Callback<MouseEvent>>,
    pause: Option<Callback<MouseEvent>>,
}

/// Renders the current slide.
pub fn render(presentation: &Presentation) -> Html {
    let content = match presentation.current {
        Some(at) if presentation.steps[at].is_question() => presentation.question(at),
        Some(at) => presentation.step(at),
        None => presentation.custom(),
    };
    presentation.view(content)
}

impl Presentation {
    fn open_step(&self, step: usize) -> Callback<MouseEvent> {
        self.on_go.reform(move |_| step)
    }

    fn question(&self, at: usize) -> SlideContent {
        SlideContent {
            headline: headline(self.steps[at].say),
            sidebar: self.choices(at, true, false),
            // Without a playhead, a preset's visualisation would reveal the answer.
            class: if at == 0 && self.playhead.is_none() { "hall asks unseen" } else { "hall asks" },
            next: Some((SHOW_IT, self.open_step(at + 1))),
            back: at.checked_sub(1).map(|before| self.open_step(before)),
            pause: None,
        }
    }

    fn step(&self, at: usize) -> SlideContent {
        let step = self.steps[at];
        let run = self.run_state();
        let question = at.checked_sub(1).filter(|before| self.steps[*before].is_question());
        let is_finished = run == RunState::Finished;
        let text = if is_finished && !step.then.is_empty() { step.then } else { step.say };
        let next = match run {
            RunState::Playing => Some((SKIP, self.skip_to_end())),
            RunState::Paused => Some((GO_ON, self.resume())),
            RunState::Finished if at + 1 < self.steps.len() => Some((step.next, self.open_step(at + 1))),
            RunState::Finished => self.next_after_last(),
        };
        SlideContent {
            headline: headline(text),
            sidebar: question.map_or_else(placeholder, |question| self.choices(question, false, is_finished)),
            class: "hall",
            next,
            back: self.rewind().or_else(|| at.checked_sub(1).map(|before| self.open_step(before))),
            pause: self.pause(run),
        }
    }

    /// Builds the slide for the lecturer's own run and question, or for a challenge.
    fn custom(&self) -> SlideContent {
        let run = self.run_state();
        let next = self.playhead.as_ref().map(|_| match run {
            RunState::Playing => (SKIP, self.skip_to_end()),
            RunState::Paused => (GO_ON, self.resume()),
            RunState::Finished => (AGAIN, self.resume()),
        });
        let slide = presenter_link::current_slide(&self.site).unwrap_or_default();
        let challenge = content::challenges_of(self.lab).iter().find(|challenge| challenge.id == slide);
        // Until the exercises have loaded, we cannot tell a challenge id from a custom question.
        let slide = if content::exercises(self.lab).is_some() { slide } else { presenter_link::ON.to_owned() };
        SlideContent {
            headline: challenge.map_or_else(|| self.custom_question(&slide), |challenge| headline(challenge.goal)),
            sidebar: placeholder(),
            class: "hall own",
            next,
            back: self.rewind(),
            pause: self.pause(run),
        }
    }

    fn custom_question(&self, slide: &str) -> Html {
        let site = self.site.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            let text = text.replace(char::is_control, " ");
            presenter_link::set_slide(&site, Some(if text.trim().is_empty() { presenter_link::ON } else { &text }));
        });
        let value = if slide == presenter_link::ON { String::new() } else { slide.to_owned() };
        let class = size_class(&value);
        html! {
            <textarea {class} rows="2" maxlength="200" aria-label={YOUR_QUESTION} placeholder={YOUR_QUESTION}
                {value} {oninput} />
        }
    }

    fn choices(&self, question: usize, is_open: bool, is_revealed: bool) -> Html {
        let step = self.steps[question];
        let order = (self.choice_order)(step);
        let ballot = Ballot {
            votes: &self.votes,
            question,
            texts: order.iter().map(|nth| step.choices[*nth]).collect(),
            correct: order.iter().position(|nth| *nth == 0).filter(|_| is_revealed),
            is_open,
        };
        ballot.view()
    }

    /// Returns the "next" button after the last step, which opens the next preset.
    fn next_after_last(&self) -> Option<(&'static str, Callback<MouseEvent>)> {
        let presets = content::presets_of(self.lab);
        let slide = presenter_link::current_slide(&self.site);
        let next = presets.iter().position(|preset| Some(preset.id) == slide.as_deref()).map_or(0, |at| at + 1);
        let preset = presets.get(next)?;
        Some((
            NEXT_QUESTION,
            presenter_link::present_callback(
                &self.site,
                preset.lab,
                || query::encode_query(preset.scenario),
                preset.id,
            ),
        ))
    }

    // --- Playback

    fn end_time(&self, playhead: &Playhead) -> Tick {
        self.segment.and_then(|segment| segment.until).unwrap_or(playhead.end).min(playhead.end)
    }

    fn start_time(&self) -> Tick {
        self.segment.and_then(|segment| segment.from).unwrap_or_default()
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

    /// Resumes playback at the segment's speed, or replays it if it has finished.
    fn resume(&self) -> Callback<MouseEvent> {
        let Some(playhead) = self.playhead.clone() else { return Callback::noop() };
        let (from, until, duration_ms) =
            (self.start_time(), self.end_time(&playhead), self.segment.and_then(|segment| segment.lasts_ms));
        Callback::from(move |_| {
            let at = playhead.now();
            let start = if at < until { at } else { from };
            let scale = |ms: u64| ms * (until.0 - start.0) / until.0.saturating_sub(from.0).max(1);
            playhead.request_segment(PlaySegment {
                from: Some(start),
                until: Some(until),
                lasts_ms: duration_ms.map(scale),
            });
        })
    }

    /// Returns a callback that rewinds the run by one step, or `None` at its start.
    fn rewind(&self) -> Option<Callback<MouseEvent>> {
        let playhead = self.playhead.clone()?;
        let (from, until) = (self.start_time(), self.end_time(&playhead));
        let by = Tick((until.0.saturating_sub(from.0) / N_REWIND_STEPS).max(1));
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

    fn view(&self, content: SlideContent) -> Html {
        let number = |nth: usize| {
            let (current, label) = ((self.current == Some(nth)).then_some("step"), format!("Step {}", nth + 1));
            html! {
                <li key={nth}>
                    <button type="button" aria-current={current} aria-label={label} onclick={self.open_step(nth)}>
                        { nth + 1 }
                    </button>
                </li>
            }
        };
        let (label, on_next) = content.next.unwrap_or_default();
        let is_last = label.is_empty();
        html! {
            <section class={classes!("story", content.class, self.has_highlights.then_some("has-control"))} aria-label="Story">
                <div class="say" aria-live="polite">{ content.headline }</div>
                <div class="votes">{ content.sidebar }</div>
                <div class="hall-bar">
                    <p class="story-moves">
                        <button type="button" class="primary" data-hall="next" hidden={is_last} onclick={on_next}>
                            { dynamic_text(label) }
                        </button>
                        <button type="button" data-hall="pause" hidden={content.pause.is_none()} onclick={content.pause}>
                            { PAUSE }
                        </button>
                        <button type="button" data-hall="back" hidden={content.back.is_none()} onclick={content.back}>
                            { BACK }
                        </button>
                    </p>
                    <ol class="story-steps" aria-label="Steps">{ for (0..self.steps.len()).map(number) }</ol>
                </div>
            </section>
        }
    }
}

fn headline(text: &'static str) -> Html {
    html! { <p class={size_class(text)}>{ with_terms(text) }</p> }
}

/// Returns the font size class for a headline: the longer, the smaller.
fn size_class(text: &str) -> &'static str {
    match text.chars().count() {
        n if n <= LARGE_CHARS_MAX => "large",
        n if n <= MEDIUM_CHARS_MAX => "medium",
        _ => "small",
    }
}
