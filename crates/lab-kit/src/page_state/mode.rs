//! What a lab page is showing, apart from its scene, and the presses that change that.

use std::ops::Deref;
use std::rc::Rc;

use faultline_platform::content::{Answer, Exercise, Outcome, ViewOption};

use crate::settings::setting::Config;

/// The part of a lab that is open.
#[derive(Debug, Clone, PartialEq)]
pub enum Mode {
    /// The story's step with this index.
    Story {
        index: usize,
        step: &'static Exercise,
        phase: Phase,
    },
    /// "What you learned", beside the last step's run.
    Summary,
    Play,
    /// The list of challenges, beside Play's scene.
    ChallengeList,
    /// A goal, a prediction, or the question that a lecturer has typed in presenter mode.
    Challenge {
        exercise: ExerciseRef,
        phase: Phase,
    },
}

/// The exercise of an open challenge, by where it comes from.
#[derive(Debug, Clone, PartialEq)]
pub enum ExerciseRef {
    /// One of the lab's challenges.
    Listed(&'static Exercise),
    /// One that a lecturer has made.
    Own(Rc<Exercise>),
}

impl Deref for ExerciseRef {
    type Target = Exercise;

    fn deref(&self) -> &Exercise {
        match self {
            ExerciseRef::Listed(exercise) => exercise,
            ExerciseRef::Own(exercise) => exercise,
        }
    }
}

/// How far the student is with an exercise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// A step is playing, or a question waits for its answer.
    Open,
    /// The run answers a question, with the index of the student's choice. In a story step without outcomes of its
    /// own, the question was the step before.
    Answered(Option<usize>),
    /// The student works on a goal.
    Attempt { help: Help, is_reached: bool },
    /// The student has changed a story step's scene, so that its text no longer applies.
    TakenOver,
}

/// The help that the student has had with a goal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Help {
    None,
    Hint,
    Solution,
}

/// A press that needs no knowledge of the lab's settings.
#[derive(Debug, Clone, PartialEq)]
pub enum Move {
    /// Opens the step with this index, or the summary if there is no such step.
    OpenStep(usize),
    /// Opens the step at which the story was left.
    ResumeStory,
    Play,
    /// Takes the scene on screen into Play.
    Explore,
    ListChallenges,
    OpenChallenge(&'static Exercise),
    /// Answers the open question or task with the index of a choice or outcome, or with `None` just reveals its run.
    Answer(Option<usize>),
    Replay,
    Hint,
    ShowSolution,
    /// Returns to the beginning of the story, of Play or of the challenge.
    StartAgain,
    /// Reports that the run on screen meets the open goal.
    GoalReached,
    /// Sets the lecturer's own question. An empty one removes it.
    Ask(String),
    EndPresentation,
    /// Shows an exercise's scene for the story editor: in Play, or without its outcome if it is a question.
    Show(Rc<Exercise>),
    Undo,
    Redo,
}

impl Phase {
    /// Returns the phase in which an exercise opens.
    pub fn start(exercise: &Exercise) -> Phase {
        if exercise.is_goal() { Phase::Attempt { help: Help::None, is_reached: false } } else { Phase::Open }
    }
}

impl Mode {
    /// Creates the mode of a lecturer's own question, before its run is revealed.
    pub(super) fn own_question(prompt: String) -> Mode {
        let exercise = ExerciseRef::Own(Rc::new(Exercise { prompt, answer: Answer::Spoken, ..Exercise::default() }));
        Mode::Challenge { exercise, phase: Phase::Open }
    }

    /// Returns the exercise whose text is on screen, with its phase.
    pub fn exercise(&self) -> Option<(&Exercise, Phase)> {
        match self {
            Mode::Story { phase: Phase::TakenOver, .. } | Mode::Summary | Mode::Play | Mode::ChallengeList => None,
            Mode::Story { step, phase, .. } => Some((step, *phase)),
            Mode::Challenge { exercise, phase } => Some((exercise, *phase)),
        }
    }

    /// Returns the outcome that a story step shows.
    pub fn outcome(&self) -> Option<&'static Outcome> {
        if let Mode::Story { step, phase: Phase::Answered(choice), .. } = *self { step.outcome(choice) } else { None }
    }

    /// Returns the exercise whose run is on screen: a step's outcome if it shows one.
    pub fn shown(&self) -> Option<&Exercise> {
        self.outcome().map(|outcome| &outcome.shown).or(self.exercise().map(|(exercise, _)| exercise))
    }

    /// Returns whether the exercise on screen has this option for the picture and the controls.
    pub fn has_view(&self, option: ViewOption) -> bool {
        self.shown().is_some_and(|shown| shown.has_view(option))
    }

    /// Like [`Self::has_view`], but a step that has been taken over keeps its options. So the control with which the
    /// student has taken it over stays under their finger.
    pub fn step_has_view(&self, option: ViewOption) -> bool {
        match self {
            Mode::Story { step, phase: Phase::TakenOver, .. } => step.has_view(option),
            _ => self.has_view(option),
        }
    }

    /// Returns the story's task, solved or not.
    pub fn task(&self) -> Option<&Exercise> {
        self.exercise().map(|(step, _)| step).filter(|step| step.is_task())
    }

    /// Returns the move that a changed setting makes, if it is an attempt at the story's task.
    pub fn attempt(&self, key: &str, value: &str) -> Option<Move> {
        let mut outcomes = self.task()?.outcomes.iter();
        outcomes
            .position(|outcome| outcome.change.split_once('=') == Some((key, value)))
            .map(|nth| Move::Answer(Some(nth)))
    }

    /// Returns whether the story waits for an answer, or for a better attempt at its task.
    pub fn awaits_answer(&self) -> bool {
        let is_solved = || self.outcome().is_some_and(|outcome| outcome.is_right);
        self.is_asking() || (self.task().is_some() && !is_solved())
    }

    /// Returns whether the text decides what is played, so that the user needs no player.
    pub fn is_scripted(&self) -> bool {
        match self {
            Mode::Summary | Mode::ChallengeList => true,
            Mode::Play | Mode::Story { phase: Phase::TakenOver, .. } => false,
            Mode::Story { .. } => self.free_goal().is_none(),
            Mode::Challenge { .. } => self.is_prediction(),
        }
    }

    pub(super) fn phase_mut(&mut self) -> Option<&mut Phase> {
        match self {
            Mode::Story { phase, .. } | Mode::Challenge { phase, .. } => Some(phase),
            Mode::Summary | Mode::Play | Mode::ChallengeList => None,
        }
    }

    /// Returns whether a question is open. Its outcome must then be hidden, and at no other time.
    pub fn is_asking(&self) -> bool {
        self.exercise().is_some_and(|(exercise, phase)| exercise.is_question() && phase == Phase::Open)
    }

    /// Returns whether a question is open outside the story. Unlike a story's, it does not build on the run so far.
    pub fn is_asking_alone(&self) -> bool {
        self.is_asking() && !self.is_story()
    }

    /// Returns the goal that the student is working on.
    pub fn goal(&self) -> Option<&Exercise> {
        self.exercise().map(|(exercise, _)| exercise).filter(|exercise| exercise.is_goal())
    }

    /// Returns the story's goal, if the student may reach it by any means.
    pub fn free_goal(&self) -> Option<&Exercise> {
        self.goal().filter(|goal| self.is_story() && goal.is_free_goal())
    }

    /// Returns the goal of a challenge, or the story's free goal.
    fn unscripted_goal(&self) -> Option<&Exercise> {
        if self.is_story() { self.free_goal() } else { self.goal() }
    }

    /// Returns whether the scene is the student's own work: in Play, or on the way to a goal.
    pub fn invites_edits(&self) -> bool {
        *self == Mode::Play || self.unscripted_goal().is_some()
    }

    /// Returns the keys of the settings that the open goal has locked.
    pub fn locked(&self) -> &[String] {
        self.unscripted_goal().map_or(&[], |goal| &goal.locked)
    }

    pub fn locks(&self, key: &str) -> bool {
        self.locked().iter().any(|locked| locked == key)
    }

    /// Returns whether the change from `before` to `after` alters a locked setting.
    pub fn forbids<C: Config>(&self, before: &C, after: &C) -> bool {
        let mut locked = C::SETTINGS.iter().filter(|row| self.locks(row.key));
        locked.any(|row| row.value.write(before) != row.value.write(after))
    }

    pub fn is_goal_reached(&self) -> bool {
        matches!(self.exercise(), Some((_, Phase::Attempt { is_reached: true, .. })))
    }

    /// Returns whether one of the lab's predictions is open, answered or not.
    pub fn is_prediction(&self) -> bool {
        matches!(self, Mode::Challenge { exercise, .. } if !exercise.choices().is_empty())
    }

    /// Returns whether the open prediction is asked without the picture.
    pub fn is_text_only(&self) -> bool {
        self.shown().is_some_and(|shown| shown.is_text_only)
    }

    /// Returns the text of the lecturer's own question.
    pub fn own_prompt(&self) -> Option<&str> {
        self.exercise().filter(|(exercise, _)| exercise.answer == Answer::Spoken).map(|(own, _)| own.prompt.as_str())
    }

    /// Returns the keys of the settings that the open challenge brings beside the picture.
    pub fn brought_controls(&self) -> &[String] {
        if let Mode::Challenge { exercise, .. } = self { &exercise.controls } else { &[] }
    }

    pub fn is_story(&self) -> bool {
        matches!(self, Mode::Story { .. } | Mode::Summary)
    }

    pub fn is_challenges(&self) -> bool {
        matches!(self, Mode::ChallengeList | Mode::Challenge { .. })
    }

    /// Returns whether a live run carries on by itself, instead of stopping where the text has got to.
    pub fn runs_on(&self) -> bool {
        match self {
            Mode::Story { phase, .. } => *phase == Phase::TakenOver || self.free_goal().is_some(),
            Mode::Summary | Mode::ChallengeList => false,
            Mode::Play => true,
            Mode::Challenge { phase, .. } => *phase != Phase::Open,
        }
    }

    /// Returns whether the browser's Back button treats both modes as one page: the story is one, whatever its step.
    pub fn is_same_place(&self, other: &Mode) -> bool {
        match (self, other) {
            (Mode::Challenge { exercise, .. }, Mode::Challenge { exercise: other, .. }) => exercise.id == other.id,
            _ => self == other || (self.is_story() && other.is_story()),
        }
    }
}
