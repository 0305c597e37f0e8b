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

use super::votes::{Choices, Votes};
use crate::content::{self, Step};
use crate::platform::navigation::Site;
use crate::platform::query;
use crate::ui::presenter_link;
use crate::ui::widgets::{changing, nothing};
use crate::viz::playback::{Part, Playhead};

const SHOW_IT: &str = "Show it";
const SKIP: &str = "Skip";
const GO_ON: &str = "Go on";
const AGAIN: &str = "Play";
const BACK: &str = "Back";
const PAUSE: &str = "Pause";
const NEXT_QUESTION: &str = "Next question";
const YOUR_QUESTION: &str = "Your question to the hall";

/// Maximum headline lengths, in characters, for the large and medium font sizes.
const LARGE: usize = 80;
const MEDIUM: usize = 130;

/// The number of "back" presses that rewind a whole run.
const N_MOMENTS: u64 = 5;

/// The lab-independent data needed to render a slide.
#[derive(Clone)]
pub struct Telling {
    pub lab: &'static str,
    pub steps: Vec<&'static Step>,
    /// The current step, or `None` for the lecturer's own run.
    pub at: Option<usize>,
    /// Whether the step changed a setting, whose control is then shown in the sidebar.
    pub has_marks: bool,
    pub votes: UseStateHandle<Votes>,
    pub site: Site,
    /// The playhead, if the visualisation is animated.
    pub playhead: Option<Playhead>,
    /// Returns the display order of a question's choices.
    pub order_of: fn(&Step) -> Vec<usize>,
    /// The segment that the current step plays.
    pub part: Option<Part>,
    /// Opens a step.
    pub on_go: Callback<usize>,
    /// Called after the last step. If `None`, the next preset follows instead.
    pub on_end: Option<Callback<()>>,
}

/// The playback state of the slide's run.
#[derive(Clone, Copy, PartialEq)]
enum RunState {
    Plays,
    Stands,
    IsOver,
}

/// The content of a slide.
struct Screen {
    headline: Html,
    beside: Html,
    class: &'static str,
    next: Option<(&'static str, Callback<MouseEvent>)>,
    back: Option<Callback<MouseEvent>>,
    pause: Option<Callback<MouseEvent>>,
}

/// Renders the current slide.
pub fn screen(telling: &Telling) -> Html {
    let screen = match telling.at {
        Some(at) if telling.steps[at].is_question() => telling.question(at),
        Some(at) => telling.step(at),
        None => telling.own(),
    };
    telling.view(screen)
}

impl Telling {
    fn to(&self, step: usize) -> Callback<MouseEvent> {
        self.on_go.reform(move |_| step)
    }

    fn question(&self, at: usize) -> Screen {
        Screen {
            headline: headline(self.steps[at].say),
            beside: self.choices(at, true, false),
            // Without a playhead, a preset's visualisation would reveal the answer.
            class: if at == 0 && self.playhead.is_none() { "hall asks unseen" } else { "hall asks" },
            next: Some((SHOW_IT, self.to(at + 1))),
            back: at.checked_sub(1).map(|before| self.to(before)),
            pause: None,
        }
    }

    fn step(&self, at: usize) -> Screen {
        let step = self.steps[at];
        let run = self.run();
        let question = at.checked_sub(1).filter(|before| self.steps[*before].is_question());
        let is_over = run == RunState::IsOver;
        let text = if is_over && !step.then.is_empty() { step.then } else { step.say };
        let next = match run {
            RunState::Plays => Some((SKIP, self.play_to_end())),
            RunState::Stands => Some((GO_ON, self.go_on())),
            RunState::IsOver if at + 1 < self.steps.len() => Some((step.next, self.to(at + 1))),
            RunState::IsOver => self.after_the_last(step),
        };
        Screen {
            headline: headline(text),
            beside: question.map_or_else(nothing, |question| self.choices(question, false, is_over)),
            class: "hall",
            next,
            back: self.moment_back().or_else(|| at.checked_sub(1).map(|before| self.to(before))),
            pause: self.pause(run),
        }
    }

    /// Builds the slide for the lecturer's own run and question, or for a challenge.
    fn own(&self) -> Screen {
        let run = self.run();
        let next = self.playhead.as_ref().map(|_| match run {
            RunState::Plays => (SKIP, self.play_to_end()),
            RunState::Stands => (GO_ON, self.go_on()),
            RunState::IsOver => (AGAIN, self.go_on()),
        });
        let shown = presenter_link::shown(&self.site).unwrap_or_default();
        let challenge = content::challenges_of(self.lab).iter().find(|challenge| challenge.id == shown);
        // Until the exercises have loaded, we cannot tell a challenge id from a custom question.
        let shown = if content::lessons(self.lab).is_some() { shown } else { presenter_link::ON.to_owned() };
        Screen {
            headline: challenge.map_or_else(|| self.own_question(&shown), |challenge| headline(challenge.goal)),
            beside: nothing(),
            class: "hall own",
            next,
            back: self.moment_back(),
            pause: self.pause(run),
        }
    }

    fn own_question(&self, shown: &str) -> Html {
        let site = self.site.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            let text = text.replace(char::is_control, " ");
            presenter_link::show(&site, Some(if text.trim().is_empty() { presenter_link::ON } else { &text }));
        });
        let value = if shown == presenter_link::ON { String::new() } else { shown.to_owned() };
        let class = size(&value);
        html! {
            <textarea {class} rows="2" maxlength="200" aria-label={YOUR_QUESTION} placeholder={YOUR_QUESTION}
                {value} {oninput} />
        }
    }

    fn choices(&self, question: usize, is_open: bool, is_known: bool) -> Html {
        let step = self.steps[question];
        let order = (self.order_of)(step);
        let choices = Choices {
            votes: &self.votes,
            question,
            texts: order.iter().map(|nth| step.choices[*nth]).collect(),
            right: order.iter().position(|nth| *nth == 0).filter(|_| is_known),
            is_open,
        };
        choices.view()
    }

    /// Returns the "next" button after the last step: the story's own ending if it has one, otherwise the next preset.
    fn after_the_last(&self, step: &'static Step) -> Option<(&'static str, Callback<MouseEvent>)> {
        if let Some(on_end) = &self.on_end {
            return Some((step.next, on_end.reform(|_| ())));
        }
        let presets = content::presets_of(self.lab);
        let shown = presenter_link::shown(&self.site);
        let next = presets.iter().position(|preset| Some(preset.id) == shown.as_deref()).map_or(0, |at| at + 1);
        let preset = presets.get(next)?;
        Some((
            NEXT_QUESTION,
            presenter_link::going(&self.site, preset.lab, || query::from_readable(preset.scenario), preset.id),
        ))
    }

    // --- Playback

    fn until(&self, playhead: &Playhead) -> Tick {
        self.part.and_then(|part| part.until).unwrap_or(playhead.end).min(playhead.end)
    }

    fn from(&self) -> Tick {
        self.part.and_then(|part| part.from).unwrap_or_default()
    }

    fn run(&self) -> RunState {
        match &self.playhead {
            Some(playhead) if playhead.at >= self.until(playhead) => RunState::IsOver,
            Some(playhead) if playhead.is_playing => RunState::Plays,
            Some(_) => RunState::Stands,
            None => RunState::IsOver,
        }
    }

    fn play_to_end(&self) -> Callback<MouseEvent> {
        let moved = self.playhead.clone().map(|playhead| (self.until(&playhead), playhead));
        Callback::from(move |_| {
            if let Some((until, playhead)) = &moved {
                playhead.go(*until);
            }
        })
    }

    /// Resumes playback at the segment's speed, or replays it if it has finished.
    fn go_on(&self) -> Callback<MouseEvent> {
        let Some(playhead) = self.playhead.clone() else { return Callback::noop() };
        let (from, until, lasts_ms) = (self.from(), self.until(&playhead), self.part.and_then(|part| part.lasts_ms));
        Callback::from(move |_| {
            let at = playhead.now();
            let begins = if at < until { at } else { from };
            let share = |ms: u64| ms * (until.0 - begins.0) / until.0.saturating_sub(from.0).max(1);
            playhead.ask_for_part(Part { from: Some(begins), until: Some(until), lasts_ms: lasts_ms.map(share) });
        })
    }

    /// Returns a callback that rewinds the run by one step, or `None` at its start.
    fn moment_back(&self) -> Option<Callback<MouseEvent>> {
        let playhead = self.playhead.clone()?;
        let (from, until) = (self.from(), self.until(&playhead));
        let by = Tick((until.0.saturating_sub(from.0) / N_MOMENTS).max(1));
        (playhead.at > from).then(|| Callback::from(move |_| playhead.go_back(by, from)))
    }

    fn pause(&self, run: RunState) -> Option<Callback<MouseEvent>> {
        let playhead = self.playhead.clone()?;
        match run {
            RunState::Plays => Some(Callback::from(move |_| playhead.go(playhead.now()))),
            RunState::Stands => Some(self.go_on()),
            RunState::IsOver => None,
        }
    }

    // --- Rendering

    fn view(&self, screen: Screen) -> Html {
        let number = |nth: usize| {
            let (current, label) = ((self.at == Some(nth)).then_some("step"), format!("Step {}", nth + 1));
            html! {
                <li key={nth}>
                    <button type="button" aria-current={current} aria-label={label} onclick={self.to(nth)}>
                        { nth + 1 }
                    </button>
                </li>
            }
        };
        let (name, on_next) = screen.next.unwrap_or_default();
        let is_last = name.is_empty();
        html! {
            <section class={classes!("story", screen.class, self.has_marks.then_some("has-control"))} aria-label="Story">
                <div class="say" aria-live="polite">{ screen.headline }</div>
                <div class="votes">{ screen.beside }</div>
                <div class="hall-bar">
                    <p class="story-moves">
                        <button type="button" class="primary" data-hall="next" hidden={is_last} onclick={on_next}>
                            { changing(name) }
                        </button>
                        <button type="button" data-hall="pause" hidden={screen.pause.is_none()} onclick={screen.pause}>
                            { PAUSE }
                        </button>
                        <button type="button" data-hall="back" hidden={screen.back.is_none()} onclick={screen.back}>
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
    html! { <p class={size(text)}>{ changing(text) }</p> }
}

/// Returns the font size class for a headline: the longer, the smaller.
fn size(text: &str) -> &'static str {
    match text.chars().count() {
        n if n <= LARGE => "large",
        n if n <= MEDIUM => "medium",
        _ => "small",
    }
}
