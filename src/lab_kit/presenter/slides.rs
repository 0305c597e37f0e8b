//! A lab's story as lecture slides: ask, vote, watch the run, reveal the answer.
//!
//! ```text
//! question ──Show it──▶ run ──(Skip)──▶ answer ──▶ … ──▶ What you learned ──▶ the presets' questions
//! ```
//!
//! One button always advances and another always opens the previous slide, so a two-key remote is enough. Outside the
//! story, the slide shows the lecturer's own run below an editable question.

use faultline_model::tick::Tick;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::SlideProps;
use super::votes::{self, Ballot};
use super::wake_lock::use_wake_lock;
use crate::content::{self, Preset, Step};
use crate::platform::browser;
use crate::platform::navigation::{Location, Site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::icon::{self, icon};
use crate::ui::presenter_link;
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::playback::{PlaySegment, Playhead};

const SHOW_IT: &str = "Show it";
const SKIP: &str = "Skip";
const RESUME: &str = "Resume";
const AGAIN: &str = "Play";
const BACK: &str = "Back";
const PAUSE: &str = "Pause";
const REWIND: &str = "Rewind";
const LEARNED: &str = "What you learned";
const NEXT_QUESTION: &str = "Next question";
const YOUR_QUESTION: &str = "Your question for the audience";

/// Maximum headline lengths, in characters, for the large and medium font sizes.
const LARGE_CHARS_MAX: usize = 80;
const MEDIUM_CHARS_MAX: usize = 130;

/// The number of presses that rewind a whole step or finite run.
const N_REWIND_STEPS: u64 = 5;
/// How far one press rewinds a run that has no end, in seconds of playback at normal speed.
const LIVE_REWIND_S: u64 = 2;

/// The lab-independent data needed to render a slide.
#[derive(Clone)]
pub struct Presentation {
    pub lab: &'static str,
    pub steps: Vec<&'static Step>,
    /// The current step, or `None` for the lecturer's own run.
    pub current: Option<usize>,
    /// The step at which the lecturer left the story, if any.
    pub last_opened: Option<usize>,
    /// Whether the summary is open, beside the last step's run.
    pub is_at_summary: bool,
    /// Whether the step changed a setting, whose control is then shown in the sidebar.
    pub has_highlights: bool,
    pub site: Site,
    /// The playhead, if the visualisation is animated.
    pub playhead: Option<Playhead>,
    /// Returns the display order of a question's choices.
    pub choice_order: fn(&Step) -> Vec<usize>,
    /// The segment that the current step plays.
    pub segment: Option<PlaySegment>,
    /// Opens a step, or the summary for the index after the last step.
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
    rewind: Option<Callback<MouseEvent>>,
}

/// Renders the current slide.
pub fn render(presentation: &Presentation) -> Html {
    html! { <SlideView presentation={presentation.clone()} /> }
}

#[component]
fn SlideView(SlideProps { presentation }: &SlideProps) -> Html {
    use_wake_lock();
    // Focus "next", for keyboard users and for remotes that send Space.
    use_effect(|| browser::focus_if_idle("[data-hall=next]:not([hidden])"));
    let rerender = use_force_update();
    let on_vote = Callback::from(move |()| rerender.force_update());
    let content = match presentation.current {
        Some(at) if presentation.is_at_summary => presentation.summary(at),
        Some(at) if presentation.steps[at].is_question() => presentation.question(at, &on_vote),
        Some(at) => presentation.step(at, &on_vote),
        None => presentation.custom(),
    };
    presentation.view(content)
}

impl Presentation {
    fn open_step(&self, step: usize) -> Callback<MouseEvent> {
        self.on_go.reform(move |_| step)
    }

    fn question(&self, at: usize, on_vote: &Callback<()>) -> SlideContent {
        // A preset's question is about its own run, which is already loaded. Only a paused playhead hides the result.
        let is_hidden = self.preset_index().is_some() && self.playhead.is_none();
        SlideContent {
            headline: headline(self.steps[at].say),
            sidebar: self.choices(at, true, false, on_vote),
            class: if is_hidden { "hall asks unseen" } else { "hall asks" },
            next: Some((SHOW_IT, self.open_step(at + 1))),
            back: self.before_step(at),
            pause: None,
            rewind: None,
        }
    }

    fn step(&self, at: usize, on_vote: &Callback<()>) -> SlideContent {
        let step = self.steps[at];
        let run = self.run_state();
        let question = at.checked_sub(1).filter(|before| self.steps[*before].is_question());
        let is_finished = run == RunState::Finished;
        let next = match run {
            RunState::Playing => Some((SKIP, self.skip_to_end())),
            RunState::Paused => Some((RESUME, self.resume())),
            RunState::Finished if self.preset_index().is_some() => self.next_question(),
            RunState::Finished => Some((step.next, self.open_step(at + 1))),
        };
        SlideContent {
            headline: cause_and_result(step, is_finished),
            sidebar: question.map_or_else(placeholder, |question| self.choices(question, false, is_finished, on_vote)),
            class: if question.is_some() { "hall polls" } else { "hall" },
            next,
            back: self.before_step(at),
            pause: self.pause(run),
            rewind: self.rewind(),
        }
    }

    fn summary(&self, last: usize) -> SlideContent {
        let sentences = content::story(self.lab).into_iter().flat_map(|story| &story.learned);
        SlideContent {
            headline: html! {
                <div class="learned">
                    <h2>{ LEARNED }</h2>
                    <ol>{ for sentences.map(|sentence| html! { <li>{ with_terms(sentence) }</li> }) }</ol>
                </div>
            },
            sidebar: placeholder(),
            class: "hall sums-up",
            next: self.next_question(),
            back: Some(self.open_step(last)),
            pause: None,
            rewind: None,
        }
    }

    /// Builds the slide for the lecturer's own run and question, or for a challenge.
    fn custom(&self) -> SlideContent {
        let run = self.run_state();
        let next = self.playhead.clone().map(|playhead| match run {
            // A live run has no end to skip to.
            _ if playhead.is_open_ended() => {
                (if playhead.is_playing { PAUSE } else { RESUME }, Callback::from(move |_| playhead.toggle()))
            }
            RunState::Playing => (SKIP, self.skip_to_end()),
            RunState::Paused => (RESUME, self.resume()),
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
            back: self.last_opened.map(|step| self.open_step(step)).or_else(|| self.rewind()),
            pause: self.pause(run).filter(|_| !self.is_endless()),
            rewind: self.last_opened.and_then(|_| self.rewind()),
        }
    }

    fn custom_question(&self, slide: &str) -> Html {
        let site = self.site.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            let text = text.replace(char::is_control, " ");
            presenter_link::set_slide(&site, Some(if text.trim().is_empty() { presenter_link::ON } else { &text }));
        });
        // The number of the step that the lecturer has left is not a question.
        let is_blank = slide == presenter_link::ON || self.last_opened.is_some() && slide.parse::<usize>().is_ok();
        let value = if is_blank { String::new() } else { slide.to_owned() };
        let class = size_class(&value);
        html! {
            <textarea {class} rows="2" maxlength="200" aria-label={YOUR_QUESTION} placeholder={YOUR_QUESTION}
                {value} {oninput} />
        }
    }

    fn choices(&self, question: usize, is_open: bool, is_revealed: bool, on_vote: &Callback<()>) -> Html {
        let preset = self.preset_index().map(|at| content::presets_of(self.lab)[at].id);
        let step = self.steps[question];
        let order = (self.choice_order)(step);
        let ballot = Ballot {
            key: votes::storage_key(self.lab, preset, question),
            on_change: on_vote,
            texts: order.iter().map(|nth| step.choices[*nth]).collect(),
            correct: order.iter().position(|nth| *nth == 0).filter(|_| is_revealed),
            is_open,
        };
        ballot.view()
    }

    /// Returns the index of the preset whose question is being presented, if any.
    fn preset_index(&self) -> Option<usize> {
        let slide = presenter_link::current_slide(&self.site)?;
        content::presets_of(self.lab).iter().position(|preset| preset.id == slide)
    }

    /// Returns a callback that navigates to a slide. `query` is unencoded.
    fn open_slide(&self, query: &'static str, slide: String) -> Callback<MouseEvent> {
        let lab = self.lab;
        self.site.push_in_page.reform(move |_| Location {
            route: Route::lab(lab),
            query: presenter_link::with_slide(&query::encode_query(query), Some(&slide)),
        })
    }

    fn open_preset(&self, preset: &Preset) -> Callback<MouseEvent> {
        self.open_slide(preset.scenario, preset.id.to_owned())
    }

    /// Returns the "next" button after the summary or a preset's answer, which opens the next preset.
    fn next_question(&self) -> Option<(&'static str, Callback<MouseEvent>)> {
        let preset = content::presets_of(self.lab).get(self.preset_index().map_or(0, |at| at + 1))?;
        Some((NEXT_QUESTION, self.open_preset(preset)))
    }

    /// Returns a callback that opens the slide before the step `at`: a step, a preset or the story's last step.
    fn before_step(&self, at: usize) -> Option<Callback<MouseEvent>> {
        if let Some(before) = at.checked_sub(1) {
            return Some(self.open_step(before));
        }
        Some(match self.preset_index()?.checked_sub(1) {
            Some(before) => self.open_preset(&content::presets_of(self.lab)[before]),
            None => self.open_slide("", content::story_steps(self.lab).len().to_string()),
        })
    }

    // --- Playback

    /// Returns whether the slide shows a live run that no step bounds.
    fn is_endless(&self) -> bool {
        self.segment.is_none() && self.playhead.as_ref().is_some_and(Playhead::is_open_ended)
    }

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
        let by = Tick(match self.is_endless() {
            true => LIVE_REWIND_S * playhead.normal_speed(),
            false => (until.0.saturating_sub(from.0) / N_REWIND_STEPS).max(1),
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

    fn view(&self, content: SlideContent) -> Html {
        let open = if self.is_at_summary { Some(self.steps.len()) } else { self.current };
        let number = |nth: usize| {
            let (label, face) = match nth < self.steps.len() {
                true => (format!("Step {}", nth + 1), dynamic_text((nth + 1).to_string())),
                false => (LEARNED.to_owned(), icon(icon::TICK)),
            };
            html! {
                <li key={nth}>
                    <button type="button" aria-current={(open == Some(nth)).then_some("step")} aria-label={label}
                        onclick={self.open_step(nth)}>
                        <i>{ face }</i>
                    </button>
                </li>
            }
        };
        let n_slides = self.steps.len() + usize::from(self.preset_index().is_none());
        // While the run is paused, "next" resumes it, and only the P key presses this button.
        let shows_pause = content.pause.is_some() && self.run_state() == RunState::Playing;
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
                    <ol class="story-steps" aria-label="Steps">{ for (0..n_slides).map(number) }</ol>
                </div>
            </section>
        }
    }
}

fn headline(text: &'static str) -> Html {
    html! { <p class={size_class(text)}>{ with_terms(text) }</p> }
}

/// Renders a step's two sentences. The result's space is reserved while the run plays, so that nothing moves.
fn cause_and_result(step: &Step, is_finished: bool) -> Html {
    html! {
        <p class={size_class(&[step.say, step.then].concat())}>
            { with_terms(step.say) }{ " " }
            <span class={classes!("result", (!is_finished).then_some("pending"))}>{ with_terms(step.then) }</span>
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
