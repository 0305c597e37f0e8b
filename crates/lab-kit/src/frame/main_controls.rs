//! The choice of the few controls that the guide shows.

use faultline_platform::content::Exercise;
use faultline_platform::query::{QueryParams, differing_keys};
use yew::prelude::*;

use crate::controls::list::{ControlItem, Controls};
use crate::controls::lockable::lockable;
use crate::layout::LabLayout;
use crate::page_state::Mode;

/// The number of main controls, unless a step or a goal needs more.
const N_MAIN: usize = 3;

impl Controls {
    pub(super) fn mark_unused(&mut self, story_omits: &dyn Fn(&str) -> bool) {
        // A lab that says how many it wants gets them in its story too.
        if self.n_main.is_none() {
            for item in &mut self.items {
                item.is_unused = item.keys.split(' ').all(story_omits);
            }
        }
    }

    /// Renders the main controls, if the guide `has_main` ones, and the others.
    pub(super) fn split(&self, layout: &LabLayout, has_main: bool) -> [Vec<Html>; 2] {
        // In a small frame, the text of a step or a goal has the room of the controls that it does not need.
        let is_crowded = layout.viewport.is_medium
            && layout.own_story.is_none()
            && layout.mode != Mode::Play
            && layout.room.tab().is_none();
        let mut needed = needed_keys(layout);
        // A step that asks for nothing gets just one.
        if is_crowded && layout.mode.goal().is_none() && layout.mode.task().is_none() {
            needed.retain(|key| self.items.iter().any(|item| item.changes(key)));
            needed.truncate(1);
        }
        let is_needed = |item: &ControlItem| needed.iter().any(|key| item.changes(key));
        let brought = layout.brought.keys();
        let items = self.items.iter().filter(|item| !brought.contains(&item.keys));
        let n_taken = brought.len() + items.clone().filter(|item| is_needed(item)).count();
        let mut n_free = self.n_main.unwrap_or(if is_crowded { 0 } else { N_MAIN }).saturating_sub(n_taken);
        let board = self.board.as_ref().filter(|_| layout.room.tab().is_none());
        let mut main = Vec::new();
        let mut others = Vec::new();
        for item in items {
            let fills = !is_needed(item) && !item.is_unused && !layout.mode.locks(item.keys) && n_free > 0;
            n_free -= usize::from(fills);
            let is_on_board = board.is_some_and(|board| board.changes(item.keys));
            let list = if has_main && !is_on_board && (fills || is_needed(item)) { &mut main } else { &mut others };
            list.push(html! { <div key={item.keys} class="control">{ lockable(item.keys, item.view.clone()) }</div> });
        }
        [main, others]
    }
}

/// Returns the keys of the settings that the open goal changes, or the open step and the next one.
fn needed_keys(layout: &LabLayout) -> Vec<String> {
    let changed = |exercise: &Exercise| {
        let start = &exercise.scene.query;
        let mut keys = differing_keys(start, exercise.solution.as_ref().unwrap_or(start));
        // A live run's solution changes its settings at a time, as in `set=180ms acks=1`.
        let timed = exercise
            .solution
            .as_ref()
            .and_then(|solution| QueryParams::parse(solution).take_text("set"))
            .unwrap_or_default();
        keys.extend(timed.split([' ', ';']).filter_map(|word| Some(word.split_once('=')?.0.to_owned())));
        keys.extend(exercise.controls.iter().cloned());
        keys
    };
    match &layout.mode {
        Mode::Story { index, .. } => layout.exercises.story.iter().skip(*index).take(2).flat_map(changed).collect(),
        Mode::Challenge { exercise, .. } => changed(exercise),
        Mode::Summary | Mode::Play | Mode::ChallengeList => Vec::new(),
    }
}
