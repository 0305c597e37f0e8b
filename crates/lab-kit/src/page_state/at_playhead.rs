//! What happens at the playhead of a simulator run: a fault, a repair, a timed change of a setting, or a pause.

use faultline_model::sim::scenario::{Action as Fault, Step, parse_steps};
use faultline_model::units::tick::Tick;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::playback::Place;

use super::{Move, PageState, scene};
use crate::scenario::Scenario;
use crate::scenario::actions::forked;
use crate::scenario::actions::user_actions;
use crate::scenario::limit::Limit;
use crate::scenario::live_params::{SettingChange, config_at};
use crate::settings::setting::Config;

impl<C: Config> PageState<C> {
    /// Adds a fault, a repair or a request. Doing what the story suggests counts as pressing its main button.
    pub(super) fn inject(&mut self, fault: Fault, place: Place) {
        if !self.scene().is_live() {
            let mut scene = with_scenario(self.scene(), |scenario| {
                scenario.steps = forked(&scenario.steps, place.at, fault);
                scenario.at = Some(place.at);
            });
            scene.clear_fingerprint();
            return self.edit(scene, UndoStep::New);
        }

        let action = UserActionKind::Step(fault);
        match self.story_move(&action) {
            Some(story_move) => self.apply_move(story_move),
            None => self.add_to_live_run(action, UndoStep::New, place),
        }
    }

    /// Returns the action that the story's main button would take.
    pub fn suggestion(&self) -> Option<UserActionKind> {
        let (_, next) = self.next_step()?;
        if let Some(step) = parse_steps(&format!("0 {}", next.opened_by)).0.pop() {
            return Some(UserActionKind::Step(step.action));
        }

        let next_actions = user_actions(&scene::parse::<C>(&next.scene.query));
        let n_done = user_actions(self.scene()).len();
        next_actions.into_iter().nth(n_done).map(|action| action.kind)
    }

    /// Returns the move that an action counts as, if the story suggests it or a task awaits it.
    pub(super) fn story_move(&self, action: &UserActionKind) -> Option<Move> {
        if let Some((next, _)) = self.next_step()
            && self.suggestion().as_ref() == Some(action)
        {
            return Some(Move::OpenStep(next));
        }

        let UserActionKind::Set(key, value) = action else { return None };
        self.mode().attempt(key, value)
    }

    /// Adds an action just after the playhead. A run that has reached a [`Limit`] stays as it is.
    pub(super) fn add_to_live_run(&mut self, action: UserActionKind, undo_step: UndoStep, place: Place) {
        let at = next_tenth(place.at);
        let mut scene = with_scenario(self.scene(), |scenario| continue_from(scenario, place, at));
        scene.clear_fingerprint();
        if Limit::of_time(place.at).is_some() || Limit::of_size(&scene).is_some() {
            return;
        }

        let scene = match action {
            UserActionKind::Step(fault) => with_scenario(&scene, |scenario| {
                let index = scenario.steps.partition_point(|step| step.at <= at);
                scenario.steps.insert(index, Step::once(at, fault));
            }),
            UserActionKind::Set(key, value) => with_change(scene, SettingChange { at, key, value }, undo_step),
        };

        // The open goal may have locked the setting.
        if !self.mode().forbids(&config_at(self.scene(), at), &config_at(&scene, at)) {
            self.mark_for_undo(place);
            self.edit(scene, undo_step);
        }
    }

    /// Records how far a live run has advanced, so that Undo returns there.
    pub(super) fn mark_for_undo(&mut self, place: Place) {
        self.update_view(with_scenario(self.scene(), |scenario| {
            scenario.live.until = Some(place.reached);
            scenario.at = scenario.at.filter(|paused| *paused == place.at);
        }));
    }

    /// Records where the playhead rests, so that the link opens paused there.
    pub(super) fn pause(&mut self, place: Place) {
        self.update_view(with_scenario(self.scene(), |scenario| {
            extend(scenario, place.reached);
            scenario.at = Some(place.at);
        }));
    }

    /// Lets a live run grow to a time that lies beyond its end, and play on from there.
    pub(super) fn advance(&mut self, to: Tick) {
        self.update_view(with_scenario(self.scene(), |scenario| extend(scenario, to)));
    }
}

/// Returns a copy of a simulator lab's scene with a changed scenario.
fn with_scenario<C: Config>(scene: &C, change: impl FnOnce(&mut Scenario)) -> C {
    let mut scene = scene.clone();
    if let Some(scenario) = scene.as_scenario_mut() {
        change(scenario);
    }
    scene
}

/// Makes a live run go on from `at`.
fn continue_from(scenario: &mut Scenario, place: Place, at: Tick) {
    // Only a rewound run loses its later actions. A goal's solution may have some that still lie in the future.
    if place.at < place.reached {
        scenario.steps.retain(|step| step.at < at);
        scenario.live.changes.retain(|change| change.at < at);
    }

    scenario.live.until = Some(at);
    scenario.at = None;
}

fn extend(scenario: &mut Scenario, to: Tick) {
    if scenario.live.until.is_some_and(|until| to > until) {
        scenario.live.until = Some(to);
        scenario.at = None;
        scenario.trace = None;
    }
}

/// Adds a timed change, if its value is valid then. A drag is coalesced into one change.
fn with_change<C: Config>(scene: C, mut change: SettingChange, undo_step: UndoStep) -> C {
    let scene = with_scenario(&scene, |scenario| {
        scenario.live.changes.pop_if(|last| undo_step == UndoStep::Same && last.key == change.key);
    });

    let mut changed = config_at(&scene, change.at);
    if !changed.set(change.key, &change.value) {
        return scene;
    }
    change.value = scene::value(&changed, change.key);

    with_scenario(&scene, |scenario| {
        let changes = &mut scenario.live.changes;
        changes.insert(changes.partition_point(|earlier| earlier.at <= change.at), change);
    })
}

/// Rounds up to the next tenth of a millisecond, the resolution of user actions.
pub fn next_tenth(at: Tick) -> Tick {
    Tick((at.0 / 100 + 1) * 100)
}
