//! The state of a lab page as a query string: the keys that name the mode, followed by the scene's settings.
//!
//! ```text
//! (empty)                          the story's first step
//! step=3&guess=2                   its third step, after the second choice in its question or the one before it
//! step=summary                     "What you learned"
//! r=1    mode=play                 Play, in this scene or in its starting scene
//! mode=challenges                  the list of challenges
//! challenge=stale-read&help=hint   a goal or a prediction
//! ```
//!
//! Without settings, a mode opens its own scene. `scene=default` stands for a scene whose settings are all defaults.
//! `present=` turns on presenter mode, and can name a step or a challenge itself.

use std::rc::Rc;

use faultline_model::partitioning::placement::hash::hash_key;
use faultline_model::units::prng::base32_id;
use faultline_model::units::tick::Tick;
use faultline_platform::attachment;
use faultline_platform::content::{Exercise, LabExercises};
use faultline_platform::query::{self, DEFAULT_SCENE, Query, QueryParams, QueryWarning};
use faultline_ui::presenter_link;

use super::{Cause, Help, History, HostOptions, Mode, PageState, Phase, Screen, scene};
use crate::settings::setting::Config;

/// The query keys that name the mode. No lab may use one for a setting.
pub const KEYS: [&str; 7] = ["step", "mode", "challenge", "guess", "help", "scene", presenter_link::KEY];

const SUMMARY: &str = "summary";
/// The value of `guess` for a question whose run was revealed without a choice.
const NO_GUESS: &str = "none";

/// The mode that a URL names.
enum Target {
    /// A step's index, or the number of steps for the summary.
    Step(usize),
    Play,
    ChallengeList,
    Challenge(&'static Exercise),
    OwnQuestion(String),
}

impl Target {
    fn step(exercises: &LabExercises, name: &str) -> Option<Target> {
        let n_steps = exercises.story.len();
        if name == SUMMARY {
            return Some(Target::Step(n_steps));
        }

        // A story may have been shortened, so a number beyond its end opens the last step.
        let number = name.parse::<usize>().ok()?.min(n_steps);
        number.checked_sub(1).map(Target::Step)
    }

    fn challenge(exercises: &'static LabExercises, name: &str) -> Option<Target> {
        let by_neutral_name = || exercises.predictions().find(|prediction| neutral_name(prediction) == name);
        exercises.challenge(name).or_else(by_neutral_name).map(Target::Challenge)
    }

    fn mode(name: &str) -> Option<Target> {
        match name {
            "play" => Some(Target::Play),
            "challenges" => Some(Target::ChallengeList),
            _ => None,
        }
    }

    /// Reads the value of `present=` as a step's number, a challenge's name, or else the lecturer's own question.
    fn slide(exercises: &'static LabExercises, text: &str) -> Target {
        let is_step = text.parse().is_ok_and(|number: usize| number <= exercises.story.len());
        if is_step && let Some(step) = Target::step(exercises, text) {
            return step;
        }
        Target::challenge(exercises, text).unwrap_or_else(|| Target::OwnQuestion(text.to_owned()))
    }
}

/// Splits a query into the pairs that name the mode and those that describe the scene.
fn split(query: &str) -> [String; 2] {
    let is_foreign = |pair: &str| query::is_tracking(pair) || attachment::is_own(pair);
    let own = Query::new(query).without(&is_foreign);
    Query::new(&own).partition(&|pair| KEYS.contains(&query::key_of(pair)))
}

/// Returns the part of a lab's query that describes the scene.
pub fn scene_query(query: &str) -> String {
    let [_, scene] = split(query);
    scene
}

/// Returns the run that a lab's query describes. Without a mode, an empty query stands for the lab's defaults.
pub fn scene_in_link<C: Config>(query: &str) -> (C, Vec<QueryWarning>) {
    if split(query)[0].is_empty() {
        return C::from_query(query);
    }
    let state = PageState::<C>::new(query, HostOptions::default());
    (state.history.present.scene, state.warnings)
}

impl<C: Config> PageState<C> {
    /// Creates the state that a query names. Never fails: invalid input produces warnings.
    pub fn new(query: &str, host: HostOptions) -> PageState<C> {
        let [mode_query, scene_query] = split(query);
        let mut params = QueryParams::parse(&mode_query);
        let exercises = host.exercises(C::LAB);

        let names_default_scene =
            params.take_known("scene", |name| (name == "default").then_some(()), unknown("default")).is_some();
        let (parsed, mut warnings) = C::from_query(&scene_query);
        let mut linked_scene = (!scene_query.is_empty() || names_default_scene).then_some(parsed);
        let slide = params.take_text(presenter_link::KEY);
        let named_target = target(exercises, &mut params, slide.as_deref(), &host);

        // A lock or a goal sets a task, so its run waits at the start unless the link says otherwise.
        let has_time = query::value_of(&scene_query, "at").is_some() || query::is_live(&scene_query);
        if host.replaces_story && named_target.is_none() && !has_time {
            linked_scene = linked_scene.map(|linked| scene::with_playhead(linked, Tick::ZERO));
        }

        let offers_story = offers_story(&host, named_target.as_ref(), linked_scene.is_some());
        let play_start = match &linked_scene {
            Some(linked_scene) if host.is_embedded && named_target.is_none() => linked_scene.clone(),
            _ if host.replaces_story => scene::with_playhead(C::default(), Tick::ZERO),
            _ => scene::parse(&exercises.play.scene.query),
        };
        let target =
            named_target.unwrap_or(if linked_scene.is_none() && offers_story { Target::Step(0) } else { Target::Play });
        let mut screen = Self::screen_of(&exercises.story, target, linked_scene, &play_start, &mut params);
        if screen.mode.is_story() && !offers_story {
            screen.mode = Mode::Play;
        }

        // Whatever is left of the mode's keys does not apply to this mode.
        params.take_all(&KEYS);
        warnings.extend(params.finish(&KEYS));
        warnings.extend(own_story_warnings::<C>(&host));

        let mut state = PageState {
            is_presented: slide.is_some(),
            offers_story,
            warnings,
            ..Self::opening(screen, play_start, host)
        };
        state.reveal(&scene_query);
        state
    }

    /// Returns a state on whose first screen nothing has happened yet.
    fn opening(screen: Screen<C>, play_start: C, host: HostOptions) -> PageState<C> {
        let bookmark = if let Mode::Story { index, .. } = screen.mode { index } else { 0 };
        PageState {
            bookmark: (bookmark, None),
            n_passed: bookmark + usize::from(screen.mode.is_story() && !screen.mode.is_asking()),
            opened_steps: (0..bookmark + usize::from(matches!(screen.mode, Mode::Story { .. }))).collect(),
            was_goal_reached: false,
            history: History::new(screen),
            parked_play: None,
            play_start: Rc::new(play_start),
            is_presented: false,
            offers_story: true,
            solved: Vec::new(),
            warnings: Vec::new(),
            cause: Cause::Link,
            n_cues: 0,
            press_effect: None,
            replaced_run: None,
            revealed: Vec::new(),
            host,
        }
    }

    /// Returns the screen for a mode, in the URL's scene if it has one and the mode allows it.
    fn screen_of(
        story: &'static [Exercise],
        target: Target,
        given: Option<C>,
        play_start: &C,
        params: &mut QueryParams,
    ) -> Screen<C> {
        let free = |given: Option<C>, mode| Screen { scene: given.unwrap_or_else(|| play_start.clone()), mode };
        match target {
            Target::Play => free(given, Mode::Play),
            Target::ChallengeList => free(given, Mode::ChallengeList),
            Target::OwnQuestion(prompt) => {
                let given = given.or_else(|| Some(Self::step_screen(story, 0, None)?.scene));
                with_phase(free(given, Mode::own_question(prompt)), params)
            }
            Target::Challenge(exercise) => Self::linked_challenge(exercise, given, params),
            Target::Step(index) => {
                let guess = guessed_question(story, index).and_then(|question| take_guess(params, question));
                match Self::step_screen(story, index, guess) {
                    Some(own) => in_scene(own, given, story),
                    None => free(given, Mode::Play),
                }
            }
        }
    }

    /// Returns the screen for a link to a challenge.
    fn linked_challenge(exercise: &'static Exercise, given: Option<C>, params: &mut QueryParams) -> Screen<C> {
        let own = Self::challenge_screen(exercise);
        let given = match given.filter(|given| suits_challenge(given, exercise, &own.scene)) {
            // A link from before the goal locked a setting keeps its run, but cannot win with it.
            Some(scene) if own.mode.forbids(&own.scene, &scene) => return Screen { scene, mode: Mode::Play },
            given => given,
        };

        let own = with_phase(own, params);
        let shows_solution = matches!(own.mode.exercise(), Some((_, Phase::Attempt { help: Help::Solution, .. })));
        let solution = if shows_solution { exercise.solution.as_deref() } else { None };
        let scene = given.or_else(|| solution.map(scene::parse)).unwrap_or(own.scene);
        Screen { scene, mode: own.mode }
    }

    /// Follows a navigation. Play keeps its scene and undo history, so nothing that the user has made is lost.
    pub(super) fn open(&mut self, query: &str) {
        if query == self.to_query() {
            return;
        }
        let opened = Self::new(query, self.host.clone());
        let Screen { scene, mode } = opened.history.present;
        match mode {
            Mode::Play | Mode::ChallengeList => {
                self.open_in_play(scene, Cause::Link);
                self.history.present.mode = mode;
            }
            _ => self.enter(Screen { scene, mode }),
        }

        self.opened_steps.extend(opened.opened_steps);
        self.play_start = opened.play_start;
        self.offers_story = opened.offers_story;
        self.is_presented = opened.is_presented;
        self.warnings = opened.warnings;
        self.revealed = opened.revealed;
        self.cause = Cause::Link;
        self.n_cues += 1;
    }

    /// Returns whether opening `query` would show what this state shows.
    pub fn is_named_by(&self, query: &str) -> bool {
        Self::new(query, self.host.clone()).to_query() == self.to_query()
    }

    /// Formats the state as a query string.
    pub fn to_query(&self) -> String {
        let scene = Some(self.scene().to_query()).filter(|scene| !scene.is_empty());
        let scene = scene.unwrap_or_else(|| DEFAULT_SCENE.to_owned());
        let mut pairs = self.mode_pairs();
        let slide = self.is_presented.then(|| match (self.mode().own_prompt(), pairs.first()) {
            (Some(prompt), _) => prompt.to_owned(),
            (None, Some(("step" | "challenge", name))) if name != SUMMARY => pairs.remove(0).1,
            _ => presenter_link::ON.to_owned(),
        });
        let slide = slide.map(|slide| query::write(&[(presenter_link::KEY, slide)])).unwrap_or_default();
        let parts = [query::write(&pairs), scene, slide];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
    }

    /// Returns the part of the query that names the mode, to which a link adds its scene. Usually empty in Play.
    pub fn mode_query(&self) -> String {
        query::write(&self.mode_pairs())
    }

    fn mode_pairs(&self) -> Vec<(&'static str, String)> {
        let (key, name) = match self.mode() {
            Mode::Story { index, .. } => ("step", (index + 1).to_string()),
            Mode::Summary => ("step", SUMMARY.to_owned()),
            // Settings alone open Play, unless the host has asked for a preset. In an embed, they also drop the story.
            Mode::Play if self.host.preset.is_none() && !(self.host.is_embedded && self.offers_story) => {
                return Vec::new();
            }
            Mode::ChallengeList => ("mode", "challenges".to_owned()),
            Mode::Challenge { exercise, .. } if self.mode().own_prompt().is_none() => {
                // A host page and a slide deck know an exercise by its id.
                let is_veiled = self.mode().is_prediction() && !self.host.is_embedded && !self.is_presented;
                ("challenge", if is_veiled { neutral_name(exercise) } else { exercise.id.clone() })
            }
            Mode::Play | Mode::Challenge { .. } => ("mode", "play".to_owned()),
        };
        let phase = match self.mode().exercise().map(|(_, phase)| phase) {
            Some(Phase::Answered(Some(choice))) => Some(("guess", (choice + 1).to_string())),
            Some(Phase::Answered(None)) => Some(("guess", NO_GUESS.to_owned())),
            Some(Phase::Attempt { help: Help::Hint, .. }) => Some(("help", "hint".to_owned())),
            Some(Phase::Attempt { help: Help::Solution, .. }) => Some(("help", "solution".to_owned())),
            _ => None,
        };
        std::iter::once((key, name)).chain(phase).collect()
    }
}

/// Returns a prediction's name in the address bar, where its id would often give the answer away.
fn neutral_name(prediction: &Exercise) -> String {
    format!("q-{}", base32_id(hash_key(prediction.id.as_bytes())))
}

/// Returns the mode that the keys name, or else the one that the slide or the host's preset does.
fn target(
    exercises: &'static LabExercises,
    params: &mut QueryParams,
    slide: Option<&str>,
    host: &HostOptions,
) -> Option<Target> {
    let no_challenge = |id: &str| format!("this lab has no challenge `{id}`; choose one under Challenges");
    let named = [
        params.take_known("challenge", |name| Target::challenge(exercises, name), no_challenge),
        params.take_known("step", |name| Target::step(exercises, name), unknown("a step’s number or summary")),
        params.take_known("mode", Target::mode, unknown("play or challenges")),
    ];
    let named = named.into_iter().flatten().next();
    let slide = slide.filter(|slide| !slide.trim().is_empty() && *slide != presenter_link::ON);

    match (named, slide) {
        (Some(Target::Play), Some(prompt)) => Some(Target::OwnQuestion(prompt.to_owned())),
        (Some(named), _) => Some(named),
        (None, Some(slide)) => Some(Target::slide(exercises, slide)),
        (None, None) => Target::challenge(exercises, host.preset.as_deref()?),
    }
}

/// Returns whether the page has a story. `has_scene` says whether the link describes a scene.
fn offers_story(host: &HostOptions, named: Option<&Target>, has_scene: bool) -> bool {
    // An embed of settings alone shows just that scene.
    let names_mode = named.is_some_and(|named| !matches!(named, Target::OwnQuestion(_)));
    let is_wanted = !host.is_embedded || !has_scene || names_mode || host.own_story.is_some();
    is_wanted && !host.replaces_story && !host.is_editing
}

/// Checks the scenes of a lecturer's own story, which nothing else has done.
fn own_story_warnings<C: Config>(host: &HostOptions) -> Vec<QueryWarning> {
    let Some(own) = host.own_story else { return Vec::new() };

    let mut warnings = Vec::new();
    for step in &own.exercises.story {
        warnings.extend(C::from_query(&query::encode_query(&step.scene.query)).1);
    }
    warnings
}

/// Returns whether a challenge whose own scene is `own` can open in the scene `given`.
fn suits_challenge<C: Config>(given: &C, challenge: &Exercise, own: &C) -> bool {
    if challenge.is_goal() {
        scene::live_until(given).is_some() == scene::live_until(own).is_some()
    } else {
        scene::is_same(given, own)
    }
}

/// Returns the step that `guess` answers in a link to a step: that step if it has outcomes, or else the one before.
fn guessed_question(story: &[Exercise], index: usize) -> Option<&Exercise> {
    if let Some(own) = story.get(index)
        && !own.outcomes.is_empty()
    {
        return Some(own);
    }
    story.get(index.checked_sub(1)?).filter(|before| before.outcomes.is_empty())
}

/// Returns the warning for a value that is not the expected one.
fn unknown(expected: &'static str) -> impl FnOnce(&str) -> String {
    move |value| format!("expected {expected}, not `{value}`; ignored")
}

/// Takes the choice that the URL has for a question. The inner `None` means that the run was revealed without one.
fn take_guess(params: &mut QueryParams, question: &Exercise) -> Option<Option<usize>> {
    let choice = |text: &str| match text {
        NO_GUESS => Some(None),
        number => number.parse::<usize>().ok()?.checked_sub(1).filter(|at| *at < question.n_answers()).map(Some),
    };
    params.take_known("guess", choice, unknown("the number of a choice"))
}

/// Sets a challenge's phase from `guess` or `help`. Whether a goal is reached is judged again from its run.
fn with_phase<C>(mut screen: Screen<C>, params: &mut QueryParams) -> Screen<C> {
    if let Mode::Challenge { exercise, phase } = &mut screen.mode {
        let help = |name: &str| match name {
            "hint" => Some(Phase::Attempt { help: Help::Hint, is_reached: false }),
            "solution" => Some(Phase::Attempt { help: Help::Solution, is_reached: false }),
            _ => None,
        };
        let named = if exercise.is_goal() {
            params.take_known("help", help, unknown("hint or solution"))
        } else {
            take_guess(params, exercise).map(Phase::Answered)
        };
        *phase = named.unwrap_or(*phase);
    }
    screen
}

/// Shows a step in the URL's scene. If the step's text is not true of that scene, the step has been taken over.
fn in_scene<C: Config>(own: Screen<C>, given: Option<C>, story: &[Exercise]) -> Screen<C> {
    let Some(scene) = given else { return own };
    if is_text_true_of(&own, &scene, story) {
        return Screen { scene, ..own };
    }

    let was_copied_while_playing = scene.fingerprint().is_some() && scene::is_prefix_of(&scene, &own.scene);
    if was_copied_while_playing {
        return own;
    }

    match own.mode {
        Mode::Story { index, step, .. } => Screen { scene, mode: Mode::Story { index, step, phase: Phase::TakenOver } },
        _ => Screen { scene, mode: Mode::Play },
    }
}

/// Returns whether the text of a step or of the summary is also true of another scene.
fn is_text_true_of<C: Config>(own: &Screen<C>, scene: &C, story: &[Exercise]) -> bool {
    if own.mode.shown().is_some_and(|shown| scene::fits(scene, shown)) {
        return true;
    }

    match own.mode {
        Mode::Story { step, phase: Phase::Open, .. } => scene::is_part_way(scene, step),
        Mode::Summary => {
            scene::is_same(scene, &own.scene)
                || story.last().is_some_and(|last| last.is_goal() && scene::fits(scene, last))
        }
        _ => false,
    }
}
