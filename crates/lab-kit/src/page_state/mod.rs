//! The state of a lab page: its [`Mode`], the scene in the picture, and the undo history.
//!
//! [`PageState::reduce`] is the only way to change it, and uses no browser API. The mode is never inferred from the
//! scene: a press names the mode, and the mode brings its scene. `url` maps the state to the query string and back.

mod access;
pub mod address_bar;
mod at_playhead;
pub mod autoplay;
pub mod cues;
mod mode;
mod moves;
mod presses;
mod revealed;
pub mod scene;
pub mod session;
mod set;
mod tab;
mod url;

use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use faultline_model::sim::scenario::Action as Fault;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Answer, Exercise, LabExercises, OwnStory};
use faultline_platform::embed;
use faultline_platform::query::{self, QUERY_MAX, QueryWarning};
use faultline_ui::undo_step::UndoStep;
use faultline_viz::playback::Place;

pub use self::access::{Access, FAULTS_KEY, Shown};
pub use self::at_playhead::next_tenth;
pub use self::mode::{Help, Mode, Move, Phase};
pub use self::presses::{PressChange, PressableConfig};
pub use self::tab::Tab;
pub use self::url::{KEYS, scene_in_link, scene_query};
use crate::settings::setting::Config;

/// Maximum depth of the undo stack.
const UNDO_MAX: usize = 200;
/// Maximum length of an edited scene's query, in bytes. It leaves room for a playhead and a fingerprint.
const SCENE_QUERY_MAX: usize = QUERY_MAX - 100;

/// What surrounds a lab: an embed's options, or a lecturer's own material. The default is a standalone page.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct HostOptions {
    pub is_embedded: bool,
    /// Whether the page is in an iframe. A standalone page with a preset counts as embedded too.
    pub is_in_frame: bool,
    /// Whether the host has asked for something that replaces the story: a lock, a goal or a preset.
    pub replaces_story: bool,
    /// The keys of the locked settings, separated by commas.
    pub locked_keys: Option<String>,
    /// The id of the prediction to open.
    pub preset: Option<String>,
    /// The story that takes the place of the lab's own.
    pub own_story: Option<&'static OwnStory>,
    /// Whether the story editor is open.
    pub is_editing: bool,
}

impl HostOptions {
    fn exercises(&self, lab: &str) -> &'static LabExercises {
        self.own_story.map_or_else(|| content::exercises(lab), |story| &story.exercises)
    }
}

/// A mode with its scene. Undo restores both, so text and picture always belong together.
#[derive(Debug, Clone, PartialEq)]
pub struct Screen<C> {
    pub scene: C,
    pub mode: Mode,
}

/// A screen with its undo and redo stacks.
#[derive(Debug, Clone, PartialEq)]
struct History<C> {
    // First field, because states are compared on every edit and this one differs soonest.
    present: Screen<C>,
    past: Vec<Rc<Screen<C>>>,
    future: Vec<Rc<Screen<C>>>,
}

/// What made the latest change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// A URL was opened.
    Link,
    Move,
    /// The user changed the scene by hand.
    Edit,
}

/// Everything that a lab page shows.
#[derive(Debug, Clone, PartialEq)]
pub struct PageState<C> {
    history: History<C>,
    /// Play's scene and undo history, while the story or a challenge is open.
    parked_play: Option<Rc<History<C>>>,
    /// The scene that Play starts in.
    play_start: Rc<C>,
    /// Index of the step at which the story was left, and the answer that it showed.
    bookmark: (usize, Option<Option<usize>>),
    /// The number of steps from the start whose questions are behind the student.
    pub n_passed: usize,
    /// The indices of the steps that have been opened. A link resumes a story, so the steps before its own count too.
    opened_steps: BTreeSet<usize>,
    /// Whether the open goal was reached before the student's latest edits.
    pub was_goal_reached: bool,
    pub is_presented: bool,
    /// Whether the page has a story. An embed has none if its host asked for something specific.
    pub offers_story: bool,
    /// The challenges solved without being shown the answer, since the page was opened.
    pub solved: Vec<&'static Exercise>,
    /// Warnings about invalid parts of the URL.
    pub warnings: Vec<QueryWarning>,
    pub cause: Cause,
    /// Counts the changes after which playback starts afresh.
    pub(super) n_cues: u32,
    /// The cue of the latest press in the picture, and the part of the run that shows its effect.
    press_effect: Option<(u32, Range<Tick>)>,
    /// The cue of the latest setting that started a new run, and where the run before it ended.
    replaced_run: Option<(u32, Tick)>,
    revealed: Vec<&'static str>,
    host: HostOptions,
}

/// A change to the scene. It is applied to the latest state, which may be newer than the last render.
pub type Change<C> = Box<dyn FnOnce(&mut C)>;

/// Anything that changes a [`PageState`].
pub enum Action<C> {
    Move(Move),
    /// Gives a setting a value in its URL form.
    Set {
        key: &'static str,
        value: String,
        undo_step: UndoStep,
        /// `None` on a page whose controls do not follow a playhead.
        at: Option<Place>,
    },
    /// Adds a fault, a repair or a request to a simulator run.
    Inject {
        fault: Fault,
        at: Place,
    },
    /// Records that the playhead of a simulator run has come to rest.
    Pause(Place),
    /// Records that a live run has played to a time, and plays on.
    Advance(Tick),
    /// Changes the scene in a way that is particular to a lab's editor.
    Edit {
        undo_step: UndoStep,
        change: Change<C>,
    },
    /// Presses a part of a lab's own picture, with the playhead at `at`. The cluster picture sends [`Self::Inject`].
    Press {
        at: Tick,
        change: PressChange<C>,
    },
    /// Replaces the scene, and plays it afresh even if it is the same.
    Restart(C),
    /// Opens a scene in Play.
    OpenInPlay(C),
    /// Changes view state that does not affect the run, such as the playhead.
    UpdateView(Change<C>),
    /// Opens a query string.
    Open(String),
}

impl<C> History<C> {
    fn new(present: Screen<C>) -> History<C> {
        History { present, past: Vec::new(), future: Vec::new() }
    }
}

impl<C: Config> History<C> {
    /// Shows `next` as a new undo step.
    fn push(&mut self, next: Screen<C>) {
        if next != self.present {
            self.past.push(Rc::new(std::mem::replace(&mut self.present, next)));
            self.past.drain(..self.past.len().saturating_sub(UNDO_MAX));
            self.future.clear();
        }
    }

    fn undo(&mut self) {
        if let Some(before) = self.past.pop() {
            self.future.push(Rc::new(std::mem::replace(&mut self.present, Rc::unwrap_or_clone(before))));
        }
    }

    fn redo(&mut self) {
        if let Some(after) = self.future.pop() {
            self.past.push(Rc::new(std::mem::replace(&mut self.present, Rc::unwrap_or_clone(after))));
        }
    }
}

impl<C: Config> PageState<C> {
    pub fn screen(&self) -> &Screen<C> {
        &self.history.present
    }

    pub fn mode(&self) -> &Mode {
        &self.screen().mode
    }

    pub fn scene(&self) -> &C {
        &self.screen().scene
    }

    pub fn access(&self) -> Access {
        Access::new(self.mode(), &self.host)
    }

    /// Returns the scenes that Undo would bring back without leaving the mode, the latest first.
    pub fn earlier_scenes(&self) -> impl Iterator<Item = &C> {
        let screens = self.history.past.iter().rev();
        screens.take_while(|screen| screen.mode.is_same_place(self.mode())).map(|screen| &screen.scene)
    }

    pub fn can_undo(&self) -> bool {
        !self.history.past.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.history.future.is_empty()
    }

    /// Returns the step that the story's main button leads to, if there is such a button.
    pub fn next_step(&self) -> Option<(usize, &'static Exercise)> {
        if self.mode().awaits_answer() || self.mode().free_goal().is_some() {
            return None;
        }

        match *self.mode() {
            Mode::Story { index, phase, .. } if phase != Phase::TakenOver => {
                Some((index + 1, self.exercises().story.get(index + 1)?))
            }
            _ => None,
        }
    }

    /// Returns whether the story has yet to ask a question about the run on screen.
    pub fn has_question_ahead(&self) -> bool {
        let ahead = self.exercises().story.iter().skip(self.n_passed);
        let mut questions = ahead.filter(|step| step.is_question());
        matches!(self.mode(), Mode::Story { .. })
            && self.mode().is_scripted()
            && questions.any(|question| is_scene_of(self.scene(), question))
    }

    /// Returns whether the student has reached the summary, and has opened every step.
    pub fn is_story_finished(&self) -> bool {
        *self.mode() == Mode::Summary && self.opened_steps.len() == self.exercises().story.len()
    }

    /// Returns the state after `action`.
    pub fn reduce(&self, action: Action<C>) -> PageState<C> {
        let mut next = self.clone();
        next.apply(action);
        next.update_story_progress();

        let is_same_attempt = next.cause == Cause::Edit && next.bookmark.0 == self.bookmark.0;
        next.was_goal_reached = is_same_attempt && (self.was_goal_reached || self.mode().is_goal_reached());

        let mut next = next.enforce_locks(self);
        if next.screen() != self.screen() {
            next.update_revealed(self.mode());
        }
        next
    }

    fn apply(&mut self, action: Action<C>) {
        match action {
            Action::Move(pressed) => self.apply_move(pressed),
            Action::Set { key, value, undo_step, at } => self.set(key, value, undo_step, at),
            Action::Inject { fault, at } => self.inject(fault, at),
            Action::Pause(place) => self.pause(place),
            Action::Advance(to) => self.advance(to),
            Action::Edit { undo_step, change } => {
                let mut scene = self.scene().clone();
                scene.clear_fingerprint();
                change(&mut scene);
                self.edit(scene, undo_step);
            }
            Action::Press { at, change } => self.press(at, change),
            Action::Restart(scene) => {
                // A restart is exactly one cue, whether or not `edit` counts one.
                let n_cues = self.n_cues + 1;
                self.edit(scene, UndoStep::New);
                self.cause = Cause::Move;
                self.n_cues = n_cues;
            }
            Action::OpenInPlay(scene) => self.open_in_play(scene, Cause::Move),
            Action::UpdateView(change) => {
                let mut scene = self.scene().clone();
                change(&mut scene);
                self.update_view(scene);
            }
            Action::Open(query) => self.open(&query),
        }
    }

    /// Moves the bookmark to the open step, and counts the steps that are behind the student.
    fn update_story_progress(&mut self) {
        let Mode::Story { index, step, phase } = *self.mode() else { return };
        let answer = if let Phase::Answered(choice) = phase { Some(choice) } else { None };
        self.bookmark = (index, answer);
        self.opened_steps.insert(index);

        // Changing a question's scene does not answer it.
        let is_unanswered = step.is_question() && matches!(phase, Phase::Open | Phase::TakenOver);
        self.n_passed = self.n_passed.max(index + usize::from(!is_unanswered));
    }

    /// Returns the lab's exercises, with a lecturer's own story if there is one.
    pub fn exercises(&self) -> &'static LabExercises {
        self.host.exercises(C::LAB)
    }

    pub fn own_story(&self) -> Option<&'static OwnStory> {
        self.host.own_story
    }

    /// Applies a change of view, such as a moved playhead, without adding an undo step.
    ///
    /// While a text describes one run, a change that alters the run counts as an edit, and is ignored if it would move
    /// the end of a live run.
    fn update_view(&mut self, scene: C) {
        let may_run_change = self.mode().runs_on() && !self.mode().is_prediction();
        if may_run_change || scene::is_same(&scene, self.scene()) {
            self.history.present.scene = scene;
        } else if scene::live_until(&scene) == scene::live_until(self.scene()) {
            self.edit(scene, UndoStep::Same);
        }
    }

    /// Shows a scene that the user has made by hand. A gesture replaces the current screen, and adds no undo step.
    fn edit(&mut self, scene: C, undo_step: UndoStep) {
        if scene == *self.scene() || self.mode().forbids(self.scene(), &scene) {
            return;
        }
        // A reload would lose a scene whose link is too long to be read.
        if scene.to_query().len() > SCENE_QUERY_MAX {
            return;
        }
        let Some(mode) = self.mode_after_edit(&scene) else { return self.open_in_play(scene, Cause::Edit) };

        // A step plays again for its new scene, and one that has just been taken over plays to its end.
        let was_taken_over = matches!(self.mode(), Mode::Story { phase: Phase::TakenOver, .. });
        let is_played = mode.is_story() && mode.free_goal().is_none();
        if is_played && !(was_taken_over && mode == *self.mode()) {
            self.n_cues += 1;
        }

        if undo_step == UndoStep::Same {
            self.history.present = Screen { scene, mode }
        } else {
            self.history.push(Screen { scene, mode })
        }
        self.cause = Cause::Edit;
        self.warnings.clear();
    }

    /// Returns the mode in which the user carries on with an edited scene, or `None` if they have left for Play.
    fn mode_after_edit(&self, scene: &C) -> Option<Mode> {
        let is_live = scene::live_until(scene).is_some();
        let mut mode = match self.mode() {
            Mode::Play => Mode::Play,
            goal @ Mode::Story { .. } if goal.free_goal().is_some() => goal.clone(),
            &Mode::Story { index, step, phase } => self.story_after_edit(index, step, phase, scene),
            Mode::Summary | Mode::ChallengeList => return None,
            challenge @ Mode::Challenge { exercise, .. } => match exercise.answer {
                Answer::Spoken => challenge.clone(),
                Answer::Requirements(_) if !is_live => challenge.clone(),
                Answer::Count { .. } if is_live => challenge.clone(),
                _ => return None,
            },
        };

        // Conditions are judged afresh, whereas what has happened in a live run stays true.
        let is_counted = mode.goal().is_some_and(|goal| goal.requirements().is_empty());
        if let Some(Phase::Attempt { is_reached, .. }) = mode.phase_mut() {
            *is_reached &= is_counted;
        }
        Some(mode)
    }

    /// Returns the mode in which the story goes on after the user has edited a step's scene into `scene`.
    ///
    /// Doing by hand what a step's button says counts as pressing it. Making the scene of one of a task's outcomes
    /// counts as that attempt. A scene that fits neither this step nor the next is taken over.
    fn story_after_edit(&self, index: usize, step: &'static Exercise, phase: Phase, scene: &C) -> Mode {
        let in_phase = |phase| Mode::Story { index, step, phase };
        let advance = |step| Mode::Story { index: index + 1, step, phase: Phase::start(step) };
        let on_this_step = in_phase(if phase == Phase::TakenOver { Phase::start(step) } else { phase });
        let shown_step = on_this_step.outcome().map_or(step, |outcome| &outcome.shown);

        // A lecturer's goal may be scored, so it must be judged even if its solution is the next step's scene.
        let awaits_verdict = self.own_story().is_some() && step.is_goal() && !on_this_step.is_goal_reached();
        let may_advance = !on_this_step.awaits_answer() && !awaits_verdict;
        let next_step = if may_advance { self.exercises().story.get(index + 1) } else { None };

        // A step's very scene takes precedence over one that only fits its text.
        if is_scene_of(scene, shown_step) {
            return on_this_step;
        }
        if let Some(next_step) = next_step
            && is_scene_of(scene, next_step)
        {
            return advance(next_step);
        }

        if scene::fits(scene, shown_step) {
            return on_this_step;
        }
        if scene::fits(scene, step) || scene::is_part_way(scene, step) {
            return in_phase(Phase::start(step));
        }
        if step.is_task()
            && let Some(attempt) = step.outcomes.iter().position(|outcome| is_scene_of(scene, &outcome.shown))
        {
            return in_phase(Phase::Answered(Some(attempt)));
        }

        match next_step {
            Some(next_step) if !next_step.is_goal() && scene::fits(scene, next_step) => advance(next_step),
            _ => in_phase(Phase::TakenOver),
        }
    }

    /// Opens a screen of the story or a challenge. It has an undo history of its own, and Play's is kept for later.
    fn enter(&mut self, screen: Screen<C>) {
        let mut left = std::mem::replace(&mut self.history, History::new(screen));
        if matches!(left.present.mode, Mode::Play | Mode::ChallengeList) {
            left.present.mode = Mode::Play;
            self.parked_play = Some(Rc::new(left));
        }
    }

    /// Returns to Play as it was left, or opens its starting scene.
    fn return_to_play(&mut self) {
        if !matches!(self.mode(), Mode::Play | Mode::ChallengeList) {
            let start = || History::new(Screen { scene: (*self.play_start).clone(), mode: Mode::Play });
            self.history = self.parked_play.clone().map_or_else(start, Rc::unwrap_or_clone);
        }
        self.parked_play = None;
        self.history.present.mode = Mode::Play;
    }

    /// Shows a scene in Play. Undo returns to the scene that Play had before.
    fn open_in_play(&mut self, scene: C, cause: Cause) {
        self.return_to_play();
        self.history.push(Screen { scene, mode: Mode::Play });
        self.n_cues += u32::from(cause != Cause::Edit);
        self.cause = cause;
        self.warnings.clear();
    }

    /// Restores the settings that the embed's host has locked. Rejects the change if the result would be invalid.
    fn enforce_locks(mut self, before: &PageState<C>) -> PageState<C> {
        let Some(keys) = &self.host.locked_keys else { return self };
        let old = before.scene();
        let next = self.scene().to_query();
        let locked = || C::SETTINGS.iter().filter(|row| keys.split(',').any(|key| key == row.key));
        let mut kept = old.to_query();
        let (mut scene, mut warnings) = C::from_query(&embed::apply_locks(keys, &next, &kept));

        // A query omits a default, which may depend on other settings. If those have changed, it must name the value.
        for row in locked() {
            let value = row.value.write(old);
            if row.value.write(&scene) != value {
                kept = kept + "&" + &query::write(&[(row.key, value)]);
                (scene, warnings) = C::from_query(&embed::apply_locks(keys, &next, &kept));
            }
        }

        let is_kept =
            locked().all(|row| row.value.write(&scene) == row.value.write(old) && !scene.evades_lock(old, row.key));
        self.history.present.scene = scene;
        if warnings.is_empty() && is_kept { self } else { before.clone() }
    }
}

/// Returns whether a scene is the one that a step shows.
fn is_scene_of<C: Config>(scene: &C, step: &Exercise) -> bool {
    scene::is_same(scene, &scene::parse(&step.scene.query))
}
