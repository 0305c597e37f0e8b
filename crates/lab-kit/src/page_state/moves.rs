//! The transitions between the modes of a lab page, and between the phases of an exercise.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_platform::content::{Answer, Exercise};
use faultline_ui::undo_step::UndoStep;

use super::mode::ExerciseRef;
use super::{Cause, Help, Mode, Move, PageState, Phase, Screen, scene};
use crate::settings::setting::Config;

impl<C: Config> PageState<C> {
    pub(super) fn apply_move(&mut self, pressed: Move) {
        match pressed {
            // These five cue playback themselves, or leave it as it is.
            Move::GoalReached => return self.reach_goal(),
            Move::Hint => return self.give_hint(),
            Move::Ask(prompt) => return self.ask(prompt),
            Move::EndPresentation => return self.end_presentation(),
            Move::Show(exercise) => return self.show(exercise),
            Move::OpenStep(index) => self.open_step(index, self.outcome_led_to(index)),
            Move::ResumeStory => self.open_step(self.bookmark.0, self.bookmark.1),
            Move::Play => self.play(),
            Move::Explore => self.open_in_play(self.scene().clone(), Cause::Move),
            Move::ListChallenges => {
                self.play();
                self.history.present.mode = Mode::ChallengeList;
            }
            Move::OpenChallenge(exercise) => self.open_challenge(exercise),
            Move::Answer(choice) => self.answer(choice),
            Move::Replay => {}
            Move::ShowSolution => self.show_solution(),
            Move::StartAgain => self.start_again(),
            Move::Undo => self.history.undo(),
            Move::Redo => self.history.redo(),
        }

        self.cause = Cause::Move;
        self.n_cues += 1;
        self.warnings.clear();
    }

    /// Returns the screen of the step with this index, or of the summary if there is no such step.
    /// `answer` is the choice in the step's own question, or else in that of the step before.
    pub(super) fn step_screen(
        story: &'static [Exercise],
        index: usize,
        answer: Option<Option<usize>>,
    ) -> Option<Screen<C>> {
        let Some(step) = story.get(index) else { return story.last().map(Self::summary_screen) };

        let answer = answer.filter(|choice| choice.is_some() || !step.outcomes.is_empty());
        let mode = Mode::Story { index, step, phase: answer.map_or(Phase::start(step), Phase::Answered) };
        Some(Screen { scene: scene::parse(&mode.shown()?.scene.query), mode })
    }

    /// Returns the screen of the summary, which follows the step `last`.
    fn summary_screen(last: &'static Exercise) -> Screen<C> {
        // A question's own run stops before its answer, and a task's before its presses.
        let has_outcome = last.is_question() || scene::pressed_solution::<C>(last).is_some();
        let shown = match last.outcome(None) {
            Some(outcome) if has_outcome => &outcome.shown,
            _ => last,
        };
        Screen { scene: scene::parse(&shown.scene.query), mode: Mode::Summary }
    }

    /// Returns the answer with which a step opens, if it follows the outcome on screen and that outcome names one.
    fn outcome_led_to(&self, next: usize) -> Option<Option<usize>> {
        let follows = matches!(*self.mode(), Mode::Story { index, .. } if index + 1 == next);
        if !follows {
            return None;
        }
        self.mode().outcome()?.leads_to.map(Some)
    }

    /// Returns the screen on which a challenge opens.
    pub(super) fn challenge_screen(exercise: &'static Exercise) -> Screen<C> {
        let mut scene = scene::parse(&exercise.scene.query);
        if let Some(until_ms) = exercise.scene.until_ms {
            scene = scene::with_playhead(scene, Tick::from_millis(until_ms));
        }
        Screen {
            scene,
            mode: Mode::Challenge { exercise: ExerciseRef::Listed(exercise), phase: Phase::start(exercise) },
        }
    }

    fn open_step(&mut self, index: usize, answer: Option<Option<usize>>) {
        if !self.offers_story {
            return;
        }
        let Some(mut screen) = Self::step_screen(&self.exercises().story, index, answer) else { return };

        // Undo leads back to what the student had made of a step.
        if matches!(self.mode(), Mode::Story { phase: Phase::TakenOver, .. }) {
            return self.history.push(screen);
        }

        // The student's own solution of the last step stays beside the summary.
        if screen.mode == Mode::Summary && self.is_at_last_goal() && self.mode().is_goal_reached() {
            screen.scene = self.scene().clone();
        }
        self.enter(screen);
    }

    fn is_at_last_goal(&self) -> bool {
        let is_last = matches!(*self.mode(), Mode::Story { index, .. } if index + 1 == self.exercises().story.len());
        is_last && self.mode().goal().is_some()
    }

    /// Opens Play. What the student has made of a story step comes along, and so does any scene that has locks.
    fn play(&mut self) {
        if matches!(self.mode(), Mode::Story { phase: Phase::TakenOver, .. }) || self.host.locked_keys.is_some() {
            self.open_in_play(self.scene().clone(), Cause::Move)
        } else {
            self.return_to_play()
        }
    }

    fn open_challenge(&mut self, exercise: &'static Exercise) {
        let mut screen = Self::challenge_screen(exercise);
        // Locks would bend the challenge's own scene, so it is set in the host's.
        if self.host.locked_keys.is_some() {
            screen.scene = self.scene().clone();
        }
        if self.mode().is_same_place(&screen.mode) && exercise.is_goal() {
            self.history.push(screen)
        } else {
            self.enter(screen)
        }
    }

    fn answer(&mut self, choice: Option<usize>) {
        let Some((question, _)) = self.mode().exercise() else { return };
        if !(self.mode().is_asking() || matches!(question.answer, Answer::Decision { .. } | Answer::Task { .. })) {
            return;
        }
        let choice = choice.filter(|choice| *choice < question.n_answers());
        match *self.mode() {
            Mode::Story { index, step, .. } => {
                self.open_step(index + usize::from(step.outcomes.is_empty()), Some(choice))
            }
            _ => {
                if choice.is_some() && choice == question.correct() {
                    self.mark_solved();
                }
                self.set_phase(Phase::Answered(choice));
            }
        }
    }

    fn give_hint(&mut self) {
        if let Mode::Challenge { phase: Phase::Attempt { help: help @ Help::None, .. }, .. } =
            &mut self.history.present.mode
        {
            *help = Help::Hint;
        }
    }

    fn show_solution(&mut self) {
        if let Mode::Story { step: Exercise { solution: Some(solution), .. }, .. } = *self.mode() {
            return self.edit(scene::parse(solution), UndoStep::New);
        }
        let Mode::Challenge { exercise, .. } = self.mode() else { return };
        let Some(solution) = &exercise.solution else { return };
        let phase = Phase::Attempt { help: Help::Solution, is_reached: false };
        let screen =
            Screen { scene: scene::parse(solution), mode: Mode::Challenge { exercise: exercise.clone(), phase } };
        self.history.push(screen);
    }

    /// A solution that was shown, or that came in a link, earns no tick.
    fn reach_goal(&mut self) {
        let help = match self.mode().exercise() {
            Some((_, Phase::Attempt { help, .. })) => help,
            // A story step can answer a question and set a goal.
            Some((step, Phase::Answered(_))) if step.is_goal() => Help::None,
            _ => return,
        };
        self.set_phase(Phase::Attempt { help, is_reached: true });
        if help != Help::Solution && self.cause != Cause::Link {
            self.mark_solved();
        }
    }

    fn start_again(&mut self) {
        match *self.mode() {
            Mode::Story { .. } | Mode::Summary => self.open_step(0, None),
            Mode::Challenge { exercise: ExerciseRef::Listed(exercise), .. } if self.host.locked_keys.is_none() => {
                self.open_challenge(exercise);
            }
            _ => self.open_in_play((*self.play_start).clone(), Cause::Move),
        }
    }

    fn ask(&mut self, prompt: String) {
        if !self.is_presented {
            return;
        }
        if self.mode().own_prompt().is_none() {
            self.open_in_play(self.scene().clone(), Cause::Edit);
        }
        self.history.present.mode = if prompt.trim().is_empty() { Mode::Play } else { Mode::own_question(prompt) };
        self.cause = Cause::Edit;
    }

    fn show(&mut self, exercise: Rc<Exercise>) {
        self.open_in_play(scene::parse(&exercise.scene.query), Cause::Link);
        if exercise.is_question() {
            self.history.present.mode = Mode::Challenge { exercise: ExerciseRef::Own(exercise), phase: Phase::Open };
        }
    }

    fn end_presentation(&mut self) {
        // A lecturer's question exists only on a slide, so Undo must not bring one back.
        if self.mode().own_prompt().is_some() {
            self.history.present.mode = Mode::Play;
        }
        for stack in [&mut self.history.past, &mut self.history.future] {
            stack.retain(|screen| screen.mode.own_prompt().is_none());
        }

        if *self.mode() == Mode::Play {
            self.parked_play = None;
        }
        self.is_presented = false;
        self.cause = Cause::Move;
    }

    fn set_phase(&mut self, phase: Phase) {
        if let Some(current) = self.history.present.mode.phase_mut() {
            *current = phase;
        }
    }

    fn mark_solved(&mut self) {
        if let Mode::Challenge { exercise: ExerciseRef::Listed(exercise), .. } = *self.mode()
            && !self.solved.contains(&exercise)
        {
            self.solved.push(exercise);
        }
    }
}
