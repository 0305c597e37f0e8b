//! Stories: the guided sequence of steps that a lab opens with.
//!
//! Authors write each step as a caption and a query string in `content/<topic>/stories.toml`. If the next step changes
//! a setting, the "next" button names it and its control is highlighted. A step may also ask the user to predict the
//! next run: choosing an answer advances, and the run shows the result.
//!
//! A step is just a lab configuration. So changing a setting by hand jumps to the step that matches. Any other change
//! leaves the story and plays the new run to its end, and one button leads back. A URL with a non-empty query opens
//! that configuration instead of the story.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::presenter::{self, Presentation, Votes};
use super::session::{Session, rewound};
use super::setting::Config;
use crate::content::{self, Step};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Site, use_site};
use crate::platform::query;
use crate::platform::query_values::parse_duration_in;
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};
use crate::ui::presenter_link::{self, present_button};
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::playback::{PlaySegment, Playhead};

const AGAIN: &str = "Again";
/// The button for skipping a prediction.
const SHOW: &str = "Just show me";
const GUESSED: &str = "Your guess:";
const RIGHT: &str = "✓ Right:";
const WRONG: &str = "✗ Not quite:";
const LEFT_STORY: &str = "This run is your own. The story waits.";
const RETURN: &str = "Back to the story";
const BEGIN: &str = "Start with the story";

/// Estimated reading time of a caption, in milliseconds: a fixed cost plus a cost per word. Generous, because many
/// students are not native speakers.
const READING_BASE_MS: u64 = 1_500;
const READING_PER_WORD_MS: u64 = 300;

/// A lab's story and the user's position in it.
pub struct Story<C: Config> {
    steps: Rc<Vec<(C, &'static Step)>>,
    position: UseStateHandle<Position>,
    /// The current step, or `None` if the user has left the story.
    current: Option<usize>,
    /// The audience's votes in presenter mode.
    votes: UseStateHandle<Votes>,
    site: Site,
}

/// The user's position in a story.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Position {
    /// The last step opened. `None` if the page was opened with a query that matches no step.
    last_opened: Option<usize>,
    /// The choice made in the preceding question.
    guess: Option<usize>,
    /// Counts openings, so that reopening the same step replays it.
    n_opened: u32,
}

impl Position {
    fn open(self, step: usize, guess: Option<usize>) -> Position {
        Position { last_opened: Some(step), guess, n_opened: self.n_opened + 1 }
    }
}

impl<C: Config> Clone for Story<C> {
    fn clone(&self) -> Self {
        Story {
            steps: self.steps.clone(),
            position: self.position.clone(),
            current: self.current,
            votes: self.votes.clone(),
            site: self.site.clone(),
        }
    }
}

/// Creates the story for the lab on this page. In presenter mode, a preset's question may take its place.
#[hook]
pub fn use_story<C: Config>(session: &Session<C>) -> Story<C> {
    let site = use_site();
    let preset_question = content::presets_of(C::LAB).iter().find(|preset| Some(preset.id) == session.slide.as_deref());
    // An embed shows the story only if its host asked for nothing specific.
    let is_enabled = *use_memo(site.navigation_id, |_| {
        !embed::is_embedded() || embed::allows_story() && site.location.query.is_empty()
    });
    let steps = use_memo((preset_question.map(|preset| preset.id), is_enabled), |_| {
        let story = || content::story(C::LAB).filter(|_| is_enabled).unwrap_or_default();
        let story_steps = preset_question.map_or_else(story, content::preset_story);
        let run = |step: &Step| {
            let run = C::from_query(&query::encode_query(step.scenario)).0;
            // A preset's question is asked before the run starts.
            if preset_question.is_some() && step.is_question() { rewound(run) } else { run }
        };
        story_steps.iter().map(|step| (run(step), step)).collect::<Vec<_>>()
    });
    let position = use_state(|| {
        let nth = presenter::step_index(session.slide.as_ref());
        let nth = nth.filter(|nth| steps.get(*nth).is_some_and(|(run, _)| session.config.is_same_run(run, "")));
        // A preset opens on its question, not its answer.
        let nth = nth.or(preset_question.map(|_| 0));
        Position { last_opened: nth.or_else(|| matching_step(&steps, None, &session.config)), ..Position::default() }
    });
    let votes = use_state(Votes::default);
    use_preset_question(session, preset_question.map(|preset| preset.id), &steps, &position, &votes);
    let current = matching_step(&steps, position.last_opened, &session.config);
    let story = Story { steps, position, current, votes, site };
    // The controls render later in this pass and read it.
    session.highlighted.set(story.highlighted_keys());
    story
}

/// In presenter mode, opens a preset at its question, before any of its run is visible.
#[hook]
fn use_preset_question<C: Config>(
    session: &Session<C>,
    preset_question: Option<&'static str>,
    steps: &Rc<Vec<(C, &'static Step)>>,
    position: &UseStateHandle<Position>,
    votes: &UseStateHandle<Votes>,
) {
    let (session, steps, position, votes) = (session.clone(), steps.clone(), position.clone(), votes.clone());
    let had_question = use_mut_ref(|| false);
    use_effect_with(preset_question, move |preset_question| {
        if let (Some(_), Some((run, _))) = (preset_question, steps.first()) {
            session.edit(run.clone());
            position.set(position.open(0, None));
        } else if *had_question.borrow() {
            position.set(Position::default());
        }
        if had_question.replace(preset_question.is_some()) || preset_question.is_some() {
            votes.set(Votes::default());
        }
    });
}

/// Autoplays a step's run when the step is opened or matched by a setting. A change that leaves the story plays to the
/// end.
///
/// Returns the updated playhead. Moving it in an effect would first render the end of the run, and a slow device would
/// flash the answer.
#[hook]
pub fn use_autoplay<C: Config>(story: &Story<C>, session: &Session<C>, playhead: Playhead) -> Playhead {
    let step = story.current.map(|at| story.steps[at].1);
    let value = step.map(|step| setting_values(&session.config, step.control));
    let key = PlaybackKey { step: story.current, value, n_opened: story.position.n_opened };
    let last = use_mut_ref(PlaybackKey::default);
    let before = last.replace(key);
    match step {
        _ if before == *last.borrow() => playhead,
        Some(step) if step.is_question() => playhead,
        Some(step) => playhead.playing(playback_segment(step)),
        None if before.step.is_some() && session.is_user_edit => {
            playhead.playing(PlaySegment { from: None, until: None, lasts_ms: None })
        }
        None => playhead,
    }
}

/// The state whose change restarts a step's playback.
#[derive(Default, PartialEq)]
struct PlaybackKey {
    step: Option<usize>,
    /// The value of the setting that the step changes.
    value: Option<String>,
    n_opened: u32,
}

/// Returns the segment that a step plays. It lasts as long as the caption takes to read.
fn playback_segment(step: &Step) -> PlaySegment {
    let n_words = step.say.split_whitespace().count() as u64;
    PlaySegment {
        from: Some(step.from),
        until: end_time(step),
        lasts_ms: Some(READING_BASE_MS + n_words * READING_PER_WORD_MS),
    }
}

/// Returns the time at which a step's playback stops, or `None` for the end of the run.
fn end_time(step: &Step) -> Option<Tick> {
    let at = step.scenario.split('&').find_map(|pair| pair.strip_prefix("at="))?;
    parse_duration_in(at, Tick::ZERO, Tick(u64::MAX)).ok()
}

/// Finds the step that matches `config`. If several do, prefers the last one opened, then the nearest before it. A
/// question shares the previous step's run, so it matches only if it was opened explicitly.
fn matching_step<C: Config>(steps: &[(C, &'static Step)], last_opened: Option<usize>, config: &C) -> Option<usize> {
    let last = last_opened.unwrap_or_default();
    let order = || (0..steps.len()).take(last + 1).rev().chain(last + 1..steps.len());
    let is_eligible = |at: &usize| Some(*at) == last_opened || !steps[*at].1.is_question();
    let is_same_run = |at: &usize| config.is_same_run(&steps[*at].0, "");
    let text_holds = |at: &usize| {
        let (step_config, step) = &steps[*at];
        step.holds_with(&setting_values(config, step.control)) && config.is_same_run(step_config, step.control)
    };
    order().filter(is_eligible).find(is_same_run).or_else(|| order().filter(is_eligible).find(text_holds))
}

/// Returns the values of the settings with these space-separated keys.
fn setting_values<C: Config>(config: &C, keys: &str) -> String {
    let rows = C::SETTINGS.iter().filter(|row| keys.split(' ').any(|key| key == row.key));
    rows.map(|row| row.value.write(config)).collect::<Vec<_>>().join(" ")
}

impl<C: Config> Story<C> {
    /// Returns the keys of the settings that the current and the next step change.
    fn highlighted_keys(&self) -> [&'static str; 2] {
        let control = |at: usize| self.steps.get(at).map_or("", |(_, step)| step.control);
        self.current.map_or_else(Default::default, |at| [control(at), control(at + 1)])
    }

    /// Returns whether the page shows one of the story's steps.
    pub fn is_active(&self) -> bool {
        self.current.is_some()
    }

    /// Renders the current step's caption and buttons. `playhead` drives the visualisation, if it is animated. `on_end`
    /// is called when the user finishes the story.
    pub fn view(&self, session: &Session<C>, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        if session.slide.is_some() {
            return html! { <presenter::Slide presentation={self.presentation(session, playhead, on_end)} /> };
        }
        if self.steps.is_empty() {
            return placeholder();
        }
        let on_go = {
            let (session, story) = (session.clone(), self.clone());
            Callback::from(move |(to, guess): (usize, Option<usize>)| story.go_to(&session, to, guess))
        };
        let view = StoryView {
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            position: *self.position,
            current: self.current,
            has_highlights: self.highlighted_keys().iter().any(|keys| !keys.is_empty()),
            on_go,
            on_present: self.on_present(),
        };
        view.view(playhead, on_end)
    }

    fn go_to(&self, session: &Session<C>, to: usize, guess: Option<usize>) {
        session.edit(self.steps[to].0.clone());
        self.position.set(self.position.open(to, guess));
    }

    /// Returns a callback that enters presenter mode on the current step or the user's own run.
    fn on_present(&self) -> Callback<MouseEvent> {
        let (site, at) = (self.site.clone(), self.current);
        Callback::from(move |_: MouseEvent| {
            browser::set_fullscreen(true);
            presenter_link::set_slide(
                &site,
                Some(&at.map_or_else(|| presenter_link::ON.to_owned(), |at| (at + 1).to_string())),
            );
        })
    }

    fn presentation(&self, session: &Session<C>, playhead: Option<&Playhead>, on_end: Callback<()>) -> Presentation {
        let is_preset = |slide: &str| content::presets_of(C::LAB).iter().any(|preset| preset.id == slide);
        let is_preset = session.slide.as_deref().is_some_and(is_preset);
        let is_step = presenter::step_index(session.slide.as_ref()).is_some()
            || session.slide.as_deref() == Some(presenter_link::ON);
        // A challenge or a custom question is not a step, even if its run matches one.
        let current = self.current.filter(|_| is_preset || is_step);
        let on_go = {
            let (session, story) = (session.clone(), self.clone());
            Callback::from(move |to: usize| {
                story.go_to(&session, to, None);
                // The URL identifies a preset by id and a story step by number.
                if !is_preset {
                    presenter_link::set_slide(&story.site, Some(&(to + 1).to_string()));
                }
            })
        };
        // Without live mode the story ends in the tabs, which presenter mode hides.
        let has_live_mode = C::SETTINGS.iter().any(|row| row.key == "live");
        Presentation {
            lab: C::LAB,
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            current,
            has_highlights: !self.highlighted_keys()[0].is_empty(),
            votes: self.votes.clone(),
            site: self.site.clone(),
            playhead: playhead.cloned(),
            choice_order,
            segment: current.map(|current| playback_segment(self.steps[current].1)),
            on_go,
            on_end: Some(on_end)
                .filter(|_| has_live_mode && self.steps.last().is_some_and(|(_, step)| !step.next.is_empty())),
        }
    }
}

/// The lab-independent data needed to render a story.
struct StoryView {
    steps: Vec<&'static Step>,
    position: Position,
    /// The current step, or `None` if the user has left the story.
    current: Option<usize>,
    has_highlights: bool,
    /// Opens a step, with the choice that led to it.
    on_go: Callback<(usize, Option<usize>)>,
    on_present: Callback<MouseEvent>,
}

/// The buttons below a caption. The first is the same DOM element in every step, so it keeps the focus: keyboard users
/// can step through, and a question's shortcuts work at once.
struct StepButtons {
    class: &'static str,
    label: &'static str,
    on_next: Callback<MouseEvent>,
    on_replay: Option<Callback<MouseEvent>>,
}

impl StoryView {
    fn view(&self, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        match (self.current, self.position.last_opened) {
            (Some(at), _) if self.steps[at].is_question() => self.question(at),
            (Some(at), _) => self.step(at, playhead, on_end),
            (None, Some(last_opened)) => {
                let sentence = html! { <span class="said">{ dynamic_text(LEFT_STORY) }</span> };
                self.section(
                    sentence,
                    placeholder(),
                    StepButtons {
                        class: "primary",
                        label: RETURN,
                        on_next: self.open_step(last_opened),
                        on_replay: None,
                    },
                )
            }
            (None, None) => html! {
                <section class="story left" aria-label="Story">
                    <p>
                        <button type="button" class="plain" onclick={self.open_step(0)}>{ BEGIN }</button>{ " " }
                        { present_button(self.on_present.clone()) }
                    </p>
                </section>
            },
        }
    }

    /// Returns a click handler that opens a step.
    fn open_step(&self, step: usize) -> Callback<MouseEvent> {
        self.on_go.reform(move |_| (step, None))
    }

    fn step(&self, at: usize, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        let step = self.steps[at];
        let is_finished =
            playhead.is_none_or(|playhead| playhead.at >= end_time(step).unwrap_or(playhead.end).min(playhead.end));
        let guess = self.position.guess.filter(|_| self.position.last_opened == Some(at));
        let guess = guess.zip(at.checked_sub(1)).map(|(guess, question)| (guess, self.steps[question].choices[guess]));
        let narration = html! {
            <span class="said">
                { for guess.map(|(guess, text)| guess_label(guess == 0, is_finished, text)) }
                { dynamic_text(step.say) }
                { for (is_finished && !step.then.is_empty()).then(|| html! { <>{ " " }{ dynamic_text(step.then) }</> }) }
            </span>
        };
        let on_next = match at + 1 < self.steps.len() {
            true => self.open_step(at + 1),
            false => on_end.reform(|_: MouseEvent| ()),
        };
        let on_replay = playhead.map(|_| self.on_go.reform(move |_: MouseEvent| (at, guess.map(|(guess, _)| guess))));
        self.section(narration, placeholder(), StepButtons { class: "primary", label: step.next, on_next, on_replay })
    }

    fn question(&self, at: usize) -> Html {
        let step = self.steps[at];
        let prompt = html! { <span class="said">{ dynamic_text(step.say) }</span> };
        let choice = |guess: usize| {
            let onclick = self.on_go.reform(move |_: MouseEvent| (at + 1, Some(guess)));
            html! { <li key={guess}><button type="button" {onclick}>{ dynamic_text(step.choices[guess]) }</button></li> }
        };
        let choices = html! { <ol class="guesses">{ for choice_order(step).into_iter().map(choice) }</ol> };
        self.section(
            prompt,
            choices,
            StepButtons { class: "show", label: SHOW, on_next: self.open_step(at + 1), on_replay: None },
        )
    }

    /// Renders the step numbers, caption, choices and buttons.
    fn section(&self, narration: Html, choices: Html, buttons: StepButtons) -> Html {
        let number = |nth: usize| {
            let onclick = self.open_step(nth);
            let (current, label) = ((self.current == Some(nth)).then_some("step"), format!("Step {}", nth + 1));
            html! {
                <li key={nth}>
                    <button type="button" aria-current={current} aria-label={label} {onclick}>{ nth + 1 }</button>
                </li>
            }
        };
        let question = self.current.filter(|at| self.steps[*at].is_question());
        let onkeydown = {
            let on_go = self.on_go.clone();
            let order = question.map(|at| choice_order(self.steps[at])).unwrap_or_default();
            Callback::from(move |event: KeyboardEvent| {
                let nth = if let Some(Shortcut::Digit(nth)) = shortcut_for(&event) { order.get(nth) } else { None };
                if let Some((guess, question)) = nth.zip(question) {
                    on_go.emit((question + 1, Some(*guess)));
                }
            })
        };
        let question_class = question.map(|_| "asks");
        let class = classes!("story", self.has_highlights.then_some("has-control"), question_class);
        html! {
            <section {class} aria-label="Story" {onkeydown}>
                <ol class="story-steps" aria-label="Steps">{ for (0..self.steps.len()).map(number) }</ol>
                <p class="say" aria-live="polite" data-room={self.longest_text()}>{ narration }</p>
                { choices }
                <p class="story-moves">
                    <button type="button" class={buttons.class} onclick={buttons.on_next}>{ dynamic_text(buttons.label) }</button>
                    <button type="button" class="plain" hidden={buttons.on_replay.is_none()} onclick={buttons.on_replay}>{ AGAIN }</button>
                    { present_button(self.on_present.clone()) }
                </p>
            </section>
        }
    }

    /// Returns the longest text of any step. Its space is reserved to avoid layout shift.
    fn longest_text(&self) -> String {
        let texts = self.steps.iter().enumerate().map(|(at, step)| {
            let previous_choices = at.checked_sub(1).map(|before| &self.steps[before].choices);
            let choice = previous_choices.and_then(|choices| choices.iter().max_by_key(|choice| choice.len()));
            let guess = choice.map(|choice| format!("{WRONG} {choice}\n")).unwrap_or_default();
            format!("{guess}{} {}", step.say, step.then)
        });
        texts.max_by_key(|text| text.chars().count()).unwrap_or_default()
    }
}

/// Returns the display order of a question's choices.
fn choice_order(question: &Step) -> Vec<usize> {
    shuffled(question.choices.len(), question.say)
}

/// Renders the user's prediction, marked right or wrong once the run has finished.
fn guess_label(is_right: bool, is_finished: bool, text: &'static str) -> Html {
    let (class, label) = match (is_finished, is_right) {
        (false, _) => ("guess", GUESSED),
        (true, true) => ("guess right", RIGHT),
        (true, false) => ("guess wrong", WRONG),
    };
    html! { <span {class}>{ dynamic_text(label) }{ " " }{ dynamic_text(text) }</span> }
}
