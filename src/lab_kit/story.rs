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

use super::presenter::{self, Telling, Votes};
use super::session::{Session, from_start};
use super::setting::Config;
use crate::content::{self, Step};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Site, use_site};
use crate::platform::query;
use crate::platform::query_values::parse_span;
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::shortcuts::{Key, pressed};
use crate::ui::presenter_link::{self, present_button};
use crate::ui::widgets::{changing, nothing};
use crate::viz::playback::{Part, Playhead};

const AGAIN: &str = "Again";
/// The button for skipping a prediction.
const SHOW: &str = "Just show me";
const GUESSED: &str = "Your guess:";
const RIGHT: &str = "✓ Right:";
const WRONG: &str = "✗ Not quite:";
const OWN_RUN: &str = "This run is your own. The story waits.";
const RETURN: &str = "Back to the story";
const BEGIN: &str = "Start with the story";

/// Estimated reading time of a caption, in milliseconds: a fixed cost plus a cost per word. Generous, because many
/// students are not native speakers.
const FIND_MS: u64 = 1_500;
const WORD_MS: u64 = 300;

/// A lab's story and the user's position in it.
pub struct Story<C: Config> {
    steps: Rc<Vec<(C, &'static Step)>>,
    place: UseStateHandle<Place>,
    /// The current step, or `None` if the user has left the story.
    at: Option<usize>,
    /// The audience's votes in presenter mode.
    votes: UseStateHandle<Votes>,
    site: Site,
}

/// The user's position in a story.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Place {
    /// The last step opened. `None` if the page was opened with a query that matches no step.
    reached: Option<usize>,
    /// The choice made in the preceding question.
    guess: Option<usize>,
    /// Counts openings, so that reopening the same step replays it.
    n_opened: u32,
}

impl Place {
    fn open(self, step: usize, guess: Option<usize>) -> Place {
        Place { reached: Some(step), guess, n_opened: self.n_opened + 1 }
    }
}

impl<C: Config> Clone for Story<C> {
    fn clone(&self) -> Self {
        Story {
            steps: self.steps.clone(),
            place: self.place.clone(),
            at: self.at,
            votes: self.votes.clone(),
            site: self.site.clone(),
        }
    }
}

/// Creates the story for the lab on this page. In presenter mode, a preset's question may take its place.
#[hook]
pub fn use_story<C: Config>(session: &Session<C>) -> Story<C> {
    let site = use_site();
    let asked = content::presets_of(C::LAB).iter().find(|preset| Some(preset.id) == session.shown.as_deref());
    // An embed shows the story only if its host asked for nothing specific.
    let is_told =
        *use_memo(site.n_moves, |_| !embed::is_on() || embed::tells_story() && site.location.query.is_empty());
    let steps = use_memo((asked.map(|preset| preset.id), is_told), |_| {
        let story = || content::story(C::LAB).filter(|_| is_told).unwrap_or_default();
        let story_steps = asked.map_or_else(story, content::asked);
        let run = |step: &Step| {
            let run = C::from_query(&query::from_readable(step.scenario)).0;
            // A preset's question is asked before the run starts.
            if asked.is_some() && step.is_question() { from_start(run) } else { run }
        };
        story_steps.iter().map(|step| (run(step), step)).collect::<Vec<_>>()
    });
    let place = use_state(|| {
        let nth = presenter::nth_step(session.shown.as_ref());
        let nth = nth.filter(|nth| steps.get(*nth).is_some_and(|(run, _)| session.config.is_same_run(run, "")));
        // A preset opens on its question, not its answer.
        let nth = nth.or(asked.map(|_| 0));
        Place { reached: nth.or_else(|| shown(&steps, None, &session.config)), ..Place::default() }
    });
    let votes = use_state(Votes::default);
    use_asked(session, asked.map(|preset| preset.id), &steps, &place, &votes);
    let at = shown(&steps, place.reached, &session.config);
    let story = Story { steps, place, at, votes, site };
    // The controls render later in this pass and read it.
    session.marked.set(story.marked());
    story
}

/// In presenter mode, opens a preset at its question, before any of its run is visible.
#[hook]
fn use_asked<C: Config>(
    session: &Session<C>,
    asked: Option<&'static str>,
    steps: &Rc<Vec<(C, &'static Step)>>,
    place: &UseStateHandle<Place>,
    votes: &UseStateHandle<Votes>,
) {
    let (session, steps, place, votes) = (session.clone(), steps.clone(), place.clone(), votes.clone());
    let was_asked = use_mut_ref(|| false);
    use_effect_with(asked, move |asked| {
        if let (Some(_), Some((run, _))) = (asked, steps.first()) {
            session.edit(run.clone());
            place.set(place.open(0, None));
        } else if *was_asked.borrow() {
            place.set(Place::default());
        }
        if was_asked.replace(asked.is_some()) || asked.is_some() {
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
pub fn use_played<C: Config>(story: &Story<C>, session: &Session<C>, playhead: Playhead) -> Playhead {
    let step = story.at.map(|at| story.steps[at].1);
    let value = step.map(|step| value_of(&session.config, step.control));
    let opening = Opening { at: story.at, value, n_opened: story.place.n_opened };
    let last = use_mut_ref(Opening::default);
    let before = last.replace(opening);
    match step {
        _ if before == *last.borrow() => playhead,
        Some(step) if step.is_question() => playhead,
        Some(step) => playhead.playing(part_of(step)),
        None if before.at.is_some() && session.is_by_hand => {
            playhead.playing(Part { from: None, until: None, lasts_ms: None })
        }
        None => playhead,
    }
}

/// The state whose change restarts a step's playback.
#[derive(Default, PartialEq)]
struct Opening {
    at: Option<usize>,
    /// The value of the setting that the step changes.
    value: Option<String>,
    n_opened: u32,
}

/// Returns the segment that a step plays. It lasts as long as the caption takes to read.
fn part_of(step: &Step) -> Part {
    let n_words = step.say.split_whitespace().count() as u64;
    Part { from: Some(step.from), until: end_of(step), lasts_ms: Some(FIND_MS + n_words * WORD_MS) }
}

/// Returns the time at which a step's playback stops, or `None` for the end of the run.
fn end_of(step: &Step) -> Option<Tick> {
    let at = step.scenario.split('&').find_map(|pair| pair.strip_prefix("at="))?;
    parse_span(at, Tick::ZERO, Tick(u64::MAX)).ok()
}

/// Finds the step that matches `config`. If several do, prefers the last one opened, then the nearest before it. A
/// question shares the previous step's run, so it matches only if it was opened explicitly.
fn shown<C: Config>(steps: &[(C, &'static Step)], reached: Option<usize>, config: &C) -> Option<usize> {
    let last = reached.unwrap_or_default();
    let order = || (0..steps.len()).take(last + 1).rev().chain(last + 1..steps.len());
    let is_told = |at: &usize| Some(*at) == reached || !steps[*at].1.is_question();
    let has_run = |at: &usize| config.is_same_run(&steps[*at].0, "");
    let holds = |at: &usize| {
        let (of, step) = &steps[*at];
        step.holds_with(&value_of(config, step.control)) && config.is_same_run(of, step.control)
    };
    order().filter(is_told).find(has_run).or_else(|| order().filter(is_told).find(holds))
}

/// Returns the values of the settings with these space-separated keys.
fn value_of<C: Config>(config: &C, keys: &str) -> String {
    let rows = C::SETTINGS.iter().filter(|row| keys.split(' ').any(|key| key == row.key));
    rows.map(|row| row.value.write(config)).collect::<Vec<_>>().join(" ")
}

impl<C: Config> Story<C> {
    /// Returns the keys of the settings that the current and the next step change.
    fn marked(&self) -> [&'static str; 2] {
        let control = |at: usize| self.steps.get(at).map_or("", |(_, step)| step.control);
        self.at.map_or_else(Default::default, |at| [control(at), control(at + 1)])
    }

    /// Returns whether the page shows one of the story's steps.
    pub fn is_told(&self) -> bool {
        self.at.is_some()
    }

    /// Renders the current step's caption and buttons. `playhead` drives the visualisation, if it is animated. `on_end`
    /// is called when the user finishes the story.
    pub fn view(&self, session: &Session<C>, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        if session.shown.is_some() {
            return html! { <presenter::Screen telling={self.telling(session, playhead, on_end)} /> };
        }
        if self.steps.is_empty() {
            return nothing();
        }
        let on_go = {
            let (session, story) = (session.clone(), self.clone());
            Callback::from(move |(to, guess): (usize, Option<usize>)| story.go(&session, to, guess))
        };
        let telling = Told {
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            place: *self.place,
            at: self.at,
            has_marks: self.marked().iter().any(|keys| !keys.is_empty()),
            on_go,
            on_present: self.on_present(),
        };
        telling.view(playhead, on_end)
    }

    fn go(&self, session: &Session<C>, to: usize, guess: Option<usize>) {
        session.edit(self.steps[to].0.clone());
        self.place.set(self.place.open(to, guess));
    }

    /// Returns a callback that enters presenter mode on the current step or the user's own run.
    fn on_present(&self) -> Callback<MouseEvent> {
        let (site, at) = (self.site.clone(), self.at);
        Callback::from(move |_: MouseEvent| {
            browser::fill_screen(true);
            presenter_link::show(
                &site,
                Some(&at.map_or_else(|| presenter_link::ON.to_owned(), |at| (at + 1).to_string())),
            );
        })
    }

    fn telling(&self, session: &Session<C>, playhead: Option<&Playhead>, on_end: Callback<()>) -> Telling {
        let is_asked = |shown: &str| content::presets_of(C::LAB).iter().any(|preset| preset.id == shown);
        let is_asked = session.shown.as_deref().is_some_and(is_asked);
        let is_step = presenter::nth_step(session.shown.as_ref()).is_some()
            || session.shown.as_deref() == Some(presenter_link::ON);
        // A challenge or a custom question is not a step, even if its run matches one.
        let at = self.at.filter(|_| is_asked || is_step);
        let on_go = {
            let (session, story) = (session.clone(), self.clone());
            Callback::from(move |to: usize| {
                story.go(&session, to, None);
                // The URL identifies a preset by id and a story step by number.
                if !is_asked {
                    presenter_link::show(&story.site, Some(&(to + 1).to_string()));
                }
            })
        };
        // Without live mode the story ends in the tabs, which presenter mode hides.
        let goes_on = C::SETTINGS.iter().any(|row| row.key == "live");
        Telling {
            lab: C::LAB,
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            at,
            has_marks: !self.marked()[0].is_empty(),
            votes: self.votes.clone(),
            site: self.site.clone(),
            playhead: playhead.cloned(),
            order_of,
            part: at.map(|at| part_of(self.steps[at].1)),
            on_go,
            on_end: Some(on_end)
                .filter(|_| goes_on && self.steps.last().is_some_and(|(_, step)| !step.next.is_empty())),
        }
    }
}

/// The lab-independent data needed to render a story.
struct Told {
    steps: Vec<&'static Step>,
    place: Place,
    /// The current step, or `None` if the user has left the story.
    at: Option<usize>,
    has_marks: bool,
    /// Opens a step, with the choice that led to it.
    on_go: Callback<(usize, Option<usize>)>,
    on_present: Callback<MouseEvent>,
}

/// The buttons below a caption. The first is the same DOM element in every step, so it keeps the focus: keyboard users
/// can step through, and a question's shortcuts work at once.
struct Moves {
    class: &'static str,
    name: &'static str,
    on_lead: Callback<MouseEvent>,
    again: Option<Callback<MouseEvent>>,
}

impl Told {
    fn view(&self, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        match (self.at, self.place.reached) {
            (Some(at), _) if self.steps[at].is_question() => self.question(at),
            (Some(at), _) => self.step(at, playhead, on_end),
            (None, Some(reached)) => {
                let sentence = html! { <span class="said">{ changing(OWN_RUN) }</span> };
                self.section(
                    sentence,
                    nothing(),
                    Moves { class: "primary", name: RETURN, on_lead: self.to(reached), again: None },
                )
            }
            (None, None) => html! {
                <section class="story left" aria-label="Story">
                    <p>
                        <button type="button" class="plain" onclick={self.to(0)}>{ BEGIN }</button>{ " " }
                        { present_button(self.on_present.clone()) }
                    </p>
                </section>
            },
        }
    }

    /// Returns a click handler that opens a step.
    fn to(&self, step: usize) -> Callback<MouseEvent> {
        self.on_go.reform(move |_| (step, None))
    }

    fn step(&self, at: usize, playhead: Option<&Playhead>, on_end: Callback<()>) -> Html {
        let step = self.steps[at];
        let is_over =
            playhead.is_none_or(|playhead| playhead.at >= end_of(step).unwrap_or(playhead.end).min(playhead.end));
        let guess = self.place.guess.filter(|_| self.place.reached == Some(at));
        let guess = guess.zip(at.checked_sub(1)).map(|(guess, question)| (guess, self.steps[question].choices[guess]));
        let narration = html! {
            <span class="said">
                { for guess.map(|(guess, text)| guessed(guess == 0, is_over, text)) }
                { changing(step.say) }
                { for (is_over && !step.then.is_empty()).then(|| html! { <>{ " " }{ changing(step.then) }</> }) }
            </span>
        };
        let on_lead = match at + 1 < self.steps.len() {
            true => self.to(at + 1),
            false => on_end.reform(|_: MouseEvent| ()),
        };
        let again = playhead.map(|_| self.on_go.reform(move |_: MouseEvent| (at, guess.map(|(guess, _)| guess))));
        self.section(narration, nothing(), Moves { class: "primary", name: step.next, on_lead, again })
    }

    fn question(&self, at: usize) -> Html {
        let step = self.steps[at];
        let prompt = html! { <span class="said">{ changing(step.say) }</span> };
        let choice = |guess: usize| {
            let onclick = self.on_go.reform(move |_: MouseEvent| (at + 1, Some(guess)));
            html! { <li key={guess}><button type="button" {onclick}>{ changing(step.choices[guess]) }</button></li> }
        };
        let choices = html! { <ol class="guesses">{ for order_of(step).into_iter().map(choice) }</ol> };
        self.section(prompt, choices, Moves { class: "show", name: SHOW, on_lead: self.to(at + 1), again: None })
    }

    /// Renders the step numbers, caption, choices and buttons.
    fn section(&self, narration: Html, choices: Html, moves: Moves) -> Html {
        let number = |nth: usize| {
            let onclick = self.to(nth);
            let (current, label) = ((self.at == Some(nth)).then_some("step"), format!("Step {}", nth + 1));
            html! {
                <li key={nth}>
                    <button type="button" aria-current={current} aria-label={label} {onclick}>{ nth + 1 }</button>
                </li>
            }
        };
        let question = self.at.filter(|at| self.steps[*at].is_question());
        let onkeydown = {
            let on_go = self.on_go.clone();
            let order = question.map(|at| order_of(self.steps[at])).unwrap_or_default();
            Callback::from(move |event: KeyboardEvent| {
                let nth = if let Some(Key::Digit(nth)) = pressed(&event) { order.get(nth) } else { None };
                if let Some((guess, question)) = nth.zip(question) {
                    on_go.emit((question + 1, Some(*guess)));
                }
            })
        };
        let asks = question.map(|_| "asks");
        let class = classes!("story", self.has_marks.then_some("has-control"), asks);
        html! {
            <section {class} aria-label="Story" {onkeydown}>
                <ol class="story-steps" aria-label="Steps">{ for (0..self.steps.len()).map(number) }</ol>
                <p class="say" aria-live="polite" data-room={self.longest()}>{ narration }</p>
                { choices }
                <p class="story-moves">
                    <button type="button" class={moves.class} onclick={moves.on_lead}>{ changing(moves.name) }</button>
                    <button type="button" class="plain" hidden={moves.again.is_none()} onclick={moves.again}>{ AGAIN }</button>
                    { present_button(self.on_present.clone()) }
                </p>
            </section>
        }
    }

    /// Returns the longest text of any step. Its space is reserved to avoid layout shift.
    fn longest(&self) -> String {
        let texts = self.steps.iter().enumerate().map(|(at, step)| {
            let asked = at.checked_sub(1).map(|before| &self.steps[before].choices);
            let choice = asked.and_then(|choices| choices.iter().max_by_key(|choice| choice.len()));
            let guess = choice.map(|choice| format!("{WRONG} {choice}\n")).unwrap_or_default();
            format!("{guess}{} {}", step.say, step.then)
        });
        texts.max_by_key(|text| text.chars().count()).unwrap_or_default()
    }
}

/// Returns the display order of a question's choices.
fn order_of(question: &Step) -> Vec<usize> {
    shuffled(question.choices.len(), question.say)
}

/// Renders the user's prediction, marked right or wrong once the run has finished.
fn guessed(is_right: bool, is_over: bool, text: &'static str) -> Html {
    let (class, sign) = match (is_over, is_right) {
        (false, _) => ("guess", GUESSED),
        (true, true) => ("guess right", RIGHT),
        (true, false) => ("guess wrong", WRONG),
    };
    html! { <span {class}>{ changing(sign) }{ " " }{ changing(text) }</span> }
}
