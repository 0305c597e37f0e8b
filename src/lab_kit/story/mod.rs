//! Stories: the guided sequence of steps that a lab opens with.
//!
//! Authors write each step as a caption and a query string in `content/<topic>/stories.toml`. If the next step changes
//! a setting, the "next" button names it and its control is highlighted. A step may also ask the user to predict the
//! next run: choosing an answer advances, and the run shows the result.
//!
//! A step is just a lab configuration. So changing a setting by hand jumps to the step that matches. Any other change
//! leaves the story and plays the new run to its end, and one button leads back. A URL with a non-empty query opens
//! that configuration instead of the story. A summary follows the last step. The query `step=3` opens the third step.

mod panel;

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use self::panel::{StoryView, choice_order};
pub use self::panel::{choice_buttons, verdict};
use super::layout::LabLayout;
use super::presenter::{self, Presentation};
use super::session::{Session, rewound};
use super::setting::Config;
use crate::content::{self, Step};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Site, use_site};
use crate::platform::query;
use crate::platform::query_values::parse_duration_in;
use crate::study::progress::activity::{self, Kind};
use crate::ui::presenter_link;
use crate::ui::widgets::placeholder;
use crate::viz::playback::{PlaySegment, Playhead};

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
    site: Site,
}

/// The rendered story, and what the layout needs to know about it.
#[derive(Clone, Default)]
pub struct StoryPanel {
    pub html: Html,
    /// Whether the page offers a story. An embed may have none.
    pub is_available: bool,
    /// Whether a step has been open. A URL with another run opens in Play mode instead.
    pub has_started: bool,
    /// Whether the picture shows one of the steps.
    pub is_active: bool,
    /// Whether presenter mode is on.
    pub is_presented: bool,
    /// Reopens the last step, or the first if none was open.
    pub on_resume: Callback<()>,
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
    /// Whether the summary is open, beside the last step's run.
    is_at_summary: bool,
}

impl Position {
    fn open(self, step: usize, guess: Option<usize>) -> Position {
        Position { last_opened: Some(step), guess, n_opened: self.n_opened + 1, is_at_summary: false }
    }
}

impl<C: Config> Clone for Story<C> {
    fn clone(&self) -> Self {
        Story {
            steps: self.steps.clone(),
            position: self.position.clone(),
            current: self.current,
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
        let story = || if is_enabled { content::story_steps(C::LAB) } else { &[] };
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
        let nth = nth.or_else(|| activity::step_in_query(&site.location.query, steps.len()));
        let nth = nth.filter(|nth| steps.get(*nth).is_some_and(|(run, _)| session.config.is_same_run(run, "")));
        // A preset opens on its question, not its answer.
        let nth = nth.or(preset_question.map(|_| 0));
        Position { last_opened: nth.or_else(|| matching_step(&steps, None, &session.config)), ..Position::default() }
    });
    use_preset_question(session, preset_question.map(|preset| preset.id), &steps, &position);
    // The pressed button may have been replaced by a question's choices, or the other way round.
    use_effect_with((position.n_opened, position.is_at_summary), |&(n_opened, is_at_summary)| {
        if is_at_summary {
            // On a phone, the summary is taller than a step.
            browser::focus_into_view(".story .moves > :first-child");
        } else if n_opened > 0 {
            browser::focus_if_lost(".story .moves > :first-child");
        }
    });
    let current = matching_step(&steps, position.last_opened, &session.config);
    // Changing a setting by hand can reach a step too.
    let is_user_edit = session.is_user_edit;
    use_effect_with(current, move |current| {
        if let Some(at) = current.filter(|_| is_user_edit) {
            record_step(C::LAB, Some(at));
        }
    });
    let story = Story { steps, position, current, site };
    // The controls render later in this pass and read it.
    session.highlighted.set(story.highlighted_keys());
    story
}

/// Saves the index of the step that the user has opened, or with `None` that they have reached the summary.
fn record_step(lab: &str, step: Option<usize>) {
    match step {
        Some(at) => activity::record(Kind::Step, lab, &(at + 1).to_string()),
        None => activity::record(Kind::Story, lab, ""),
    }
}

/// In presenter mode, opens a preset at its question, before any of its run is visible.
#[hook]
fn use_preset_question<C: Config>(
    session: &Session<C>,
    preset_question: Option<&'static str>,
    steps: &Rc<Vec<(C, &'static Step)>>,
    position: &UseStateHandle<Position>,
) {
    let (session, steps, position) = (session.clone(), steps.clone(), position.clone());
    let had_question = use_mut_ref(|| false);
    use_effect_with(preset_question, move |preset_question| {
        if let (Some(_), Some((run, _))) = (preset_question, steps.first()) {
            session.edit(run.clone());
            position.set(position.open(0, None));
        } else if *had_question.borrow() {
            position.set(Position::default());
        }
        had_question.replace(preset_question.is_some());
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
        Some(step) if step.is_question() && !story.has_own_run() => playhead,
        Some(step) => playhead.playing(playback_segment(step)),
        None if before.step.is_some() && session.is_user_edit && !playhead.is_open_ended() => {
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

/// Returns the segment that a step plays. A finite run lasts as long as the caption takes to read; a live run has its
/// own pace.
fn playback_segment(step: &Step) -> PlaySegment {
    let n_words = step.say.split_whitespace().count() as u64;
    let is_finite = time_in(step, "live=").is_none();
    PlaySegment {
        from: Some(step.from),
        until: end_time(step),
        lasts_ms: is_finite.then_some(READING_BASE_MS + n_words * READING_PER_WORD_MS),
    }
}

/// Returns the time at which a step's playback stops, or `None` for the end of the run.
fn end_time(step: &Step) -> Option<Tick> {
    time_in(step, "at=").or_else(|| time_in(step, "live="))
}

/// Returns the time that follows `prefix` in a step's query string.
fn time_in(step: &Step, prefix: &str) -> Option<Tick> {
    let time = step.scenario.split('&').find_map(|pair| pair.strip_prefix(prefix))?;
    parse_duration_in(time, Tick::ZERO, Tick(u64::MAX)).ok()
}

/// Finds the step that matches `config`. If several do, prefers the last one opened, then the nearest before it. A
/// question shares the previous step's run, so it matches only if it was opened explicitly.
fn matching_step<C: Config>(steps: &[(C, &'static Step)], last_opened: Option<usize>, config: &C) -> Option<usize> {
    let last = last_opened.unwrap_or_default();
    let order = || (0..steps.len()).take(last + 1).rev().chain(last + 1..steps.len());
    // A live run's length and timed changes are not settings with a control, so `is_same_run` ignores them.
    let live_part = |config| setting_values(config, "live set");
    let is_eligible = |at: &usize| {
        (Some(*at) == last_opened || !steps[*at].1.is_question()) && live_part(config) == live_part(&steps[*at].0)
    };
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

    /// Returns whether the current step has a different run from the step before it.
    fn has_own_run(&self) -> bool {
        let before = self.current.and_then(|at| at.checked_sub(1));
        before.is_some_and(|before| self.steps[before].1.scenario != self.steps[before + 1].1.scenario)
    }

    /// Returns the configuration that the main button leads to, if there is such a button.
    pub fn next_config(&self) -> Option<&C> {
        let at = self.current.filter(|at| !self.steps[*at].1.is_question())?;
        self.steps.get(at + 1).map(|(config, _)| config)
    }

    /// Returns whether the current step is a question, whose answer the picture must not give away.
    pub fn is_asking(&self) -> bool {
        self.current.is_some_and(|at| self.steps[at].1.is_question())
    }

    /// Returns whether a step is or has been open.
    pub fn has_started(&self) -> bool {
        self.current.or(self.position.last_opened).is_some()
    }

    /// Opens the first step.
    pub fn restart(&self, session: &Session<C>) {
        self.go_to(session, 0, None);
    }

    /// Opens the next step, as the main button does.
    pub fn advance(&self, session: &Session<C>) {
        if let Some(at) = self.current {
            self.go_to(session, at + 1, None);
        }
    }

    /// Renders the current step's text and buttons. `playhead` drives the picture, if it is animated.
    pub fn view(&self, session: &Session<C>, playhead: Option<&Playhead>, layout: &LabLayout) -> StoryPanel {
        let on_go = {
            let (session, story) = (session.clone(), self.clone());
            Callback::from(move |(to, guess): (usize, Option<usize>)| story.go_to(&session, to, guess))
        };
        let last_step = self.current.or(self.position.last_opened);
        let view = StoryView {
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            position: *self.position,
            current: self.current,
            on_go: on_go.clone(),
            layout,
            playhead,
        };
        let html = match session.slide {
            Some(_) => html! { <presenter::Slide presentation={self.presentation(session, playhead)} /> },
            None if self.steps.is_empty() => placeholder(),
            None => view.view(),
        };
        StoryPanel {
            html,
            is_available: !self.steps.is_empty(),
            has_started: self.has_started(),
            is_active: self.is_active(),
            is_presented: session.slide.is_some(),
            on_resume: on_go.reform(move |()| (last_step.unwrap_or_default(), None)),
        }
    }

    /// Opens the step with index `to`, or the summary if that is beyond the last step.
    fn go_to(&self, session: &Session<C>, to: usize, guess: Option<usize>) {
        let Some(last) = self.steps.len().checked_sub(1) else { return };
        session.edit(self.steps[to.min(last)].0.clone());
        record_step(C::LAB, (to <= last).then_some(to));
        let opened = self.position.open(to.min(last), guess);
        self.position.set(match to > last {
            // The run is not replayed for the summary.
            true => Position { is_at_summary: true, n_opened: self.position.n_opened, ..opened },
            false => opened,
        });
    }

    fn presentation(&self, session: &Session<C>, playhead: Option<&Playhead>) -> Presentation {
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
                    presenter_link::set_slide(&story.site, Some(&(to + 1).min(story.steps.len()).to_string()));
                }
            })
        };
        Presentation {
            lab: C::LAB,
            steps: self.steps.iter().map(|(_, step)| *step).collect(),
            current,
            last_opened: self.position.last_opened.filter(|_| is_step),
            is_at_summary: self.position.is_at_summary && current.is_some() && !is_preset,
            has_highlights: !self.highlighted_keys()[0].is_empty(),
            site: self.site.clone(),
            playhead: playhead.cloned(),
            choice_order,
            segment: current.map(|current| playback_segment(self.steps[current].1)),
            on_go,
        }
    }
}
