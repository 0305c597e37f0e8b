//! A lab's controls with their result, and the choice of the few that the guide shows.

use yew::prelude::*;

use super::layout::LabLayout;
use crate::content::Exercise;
use crate::lab_kit::page_state::Mode;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::controls::{basic_field, field};
use crate::lab_kit::settings::lockable::lockable;
use crate::lab_kit::settings::setting::Config;
use crate::platform::query::{QueryParams, differing_keys};
use crate::ui::memo::{Memo, MemoKey};

/// The number of main controls, unless a step or a goal needs more.
const N_MAIN: usize = 3;

/// A lab's controls, the most important first. Those that the guide has no room for begin the Settings tab.
#[derive(Clone, Default)]
pub struct Controls {
    items: Vec<Item>,
    n_main: Option<usize>,
    /// What the settings lead to, in one sentence or formula.
    pub result: Option<Html>,
    /// The result's figure. Only a large frame has it in the guide.
    pub figure: Option<Html>,
    /// What follows the controls under Settings.
    pub settings: Html,
    /// What follows the result under Working.
    pub working: Option<Html>,
    /// Whether the scene names a part of the working, so that its link opens that tab.
    pub opens_working: bool,
    /// An editor that replaces the guide, and draws into the empty canvas.
    pub editor: Option<Html>,
}

#[derive(Clone)]
struct Item {
    /// The keys of the settings that it changes, separated by spaces.
    keys: &'static str,
    view: Html,
    /// Whether the open story never uses it.
    is_unused: bool,
}

impl Item {
    fn changes(&self, key: &str) -> bool {
        self.keys.split(' ').any(|own| own == key)
    }
}

impl Controls {
    /// Adds a control of the lab's own. `keys` names its settings, separated by spaces.
    pub fn with(mut self, keys: &'static str, view: Html) -> Controls {
        self.items.push(Item { keys, view, is_unused: false });
        self
    }

    /// Like [`Self::with`], for a control that comes before all others.
    pub fn with_first(mut self, keys: &'static str, view: Html) -> Controls {
        self.items.insert(0, Item { keys, view, is_unused: false });
        self
    }

    /// Adds the usual control of each setting.
    pub fn fields<C: Config>(self, session: &Session<C>, keys: &[&'static str]) -> Controls {
        keys.iter().fold(self, |all, key| all.with(key, field(session, key)))
    }

    /// Like [`Self::fields`], for settings that need no typing. This keeps the text fields out of a lab's first chunk.
    pub fn basic_fields<C: Config>(self, session: &Session<C>, keys: &[&'static str]) -> Controls {
        keys.iter().fold(self, |all, key| all.with(key, basic_field(session, key)))
    }

    /// Sets the number of main controls: fewer if they are wide, or more for a brief that needs them all.
    pub fn with_n_main(self, n: usize) -> Controls {
        Controls { n_main: Some(n), ..self }
    }

    pub fn with_result(self, result: Html) -> Controls {
        Controls { result: Some(result), ..self }
    }

    /// Lets every part skip rendering while `memo_key` stays the same.
    pub fn memoised(mut self, memo_key: &MemoKey) -> Controls {
        let optional = [&mut self.result, &mut self.figure, &mut self.working].into_iter().flatten();
        for part in self.items.iter_mut().map(|item| &mut item.view).chain(optional).chain([&mut self.settings]) {
            let view = std::mem::take(part);
            *part = html! { <Memo memo_key={memo_key.clone()} view={Callback::from(move |()| view.clone())} /> };
        }
        self
    }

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
        let is_needed = |item: &Item| needed.iter().any(|key| item.changes(key));
        let brought = layout.brought.keys();
        let items = self.items.iter().filter(|item| !brought.contains(&item.keys));
        let n_taken = brought.len() + items.clone().filter(|item| is_needed(item)).count();
        let mut n_free = self.n_main.unwrap_or(if is_crowded { 0 } else { N_MAIN }).saturating_sub(n_taken);
        let mut main = Vec::new();
        let mut others = Vec::new();
        for item in items {
            let fills = !is_needed(item) && !item.is_unused && !layout.mode.locks(item.keys) && n_free > 0;
            n_free -= usize::from(fills);
            let list = if has_main && (fills || is_needed(item)) { &mut main } else { &mut others };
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
