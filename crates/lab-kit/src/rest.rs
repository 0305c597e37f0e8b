//! A lab's one lazy boundary. The first chunk has the lab's first screen, and the chunk `<lab>_rest` has the rest.
//!
//! ```text
//! lazy_rest! { static REST: ClocksRest = clocks_rest(ClocksRest { tabs: tabs::render_tabs, … }); }
//! …
//! let rest = use_rest(&REST, &layout);   and then   rest.view(|rest| (rest.tabs)(&props))
//! ```
//!
//! Only [`use_rest`] decides when the rest is fetched.

use faultline_platform::content::Answer;
use faultline_platform::embed;
use faultline_platform::script_flags::{ScriptFlag, use_script_flag};
use faultline_ui::lazy::{Fetch, Lazy, LazyHandle, RenderFn, use_lazy_when};
use yew::prelude::*;

use crate::layout::LabLayout;
use crate::page_state::{Mode, Phase};

/// The rest of a lab: a struct of functions, or the function that renders its tabs if it has nothing else.
pub type LazyRest<T> = Lazy<&'static T>;

/// Declares a [`LazyRest`] from the name of its chunk and its value.
#[macro_export]
macro_rules! lazy_rest {
    ($vis:vis static $lazy:ident: $type:ty = $chunk:ident($value:expr);) => {
        faultline_ui::lazy! {
            $vis static $lazy: &'static $type = $chunk::load_rest({
                const FUNCTIONS: $type = $value;
                &FUNCTIONS
            });
        }
    };
}

/// The rest of a lab in one render.
pub struct Rest<T: 'static> {
    handle: LazyHandle<&'static T>,
    was_missed: UseStateSetter<bool>,
    /// Whether the panel has nothing to show until the rest has loaded.
    is_awaited: bool,
}

impl<T> Clone for Rest<T> {
    fn clone(&self) -> Self {
        Rest { handle: self.handle.clone(), was_missed: self.was_missed.clone(), is_awaited: self.is_awaited }
    }
}

impl<T> Rest<T> {
    /// Returns the functions if they have loaded.
    pub fn get(&self) -> Option<&'static T> {
        self.handle.get()
    }

    /// Like [`Self::get`], for something that belongs on screen now. It is fetched at once if it is missing.
    pub fn require(&self) -> Option<&'static T> {
        let functions = self.handle.get_prerendered();
        if functions.is_none() {
            self.was_missed.set(true);
        }
        functions
    }

    /// Renders a tab or a menu with `view`. Until then, a user who has opened one is told that it is loading, or has failed to.
    pub fn view(&self, view: impl FnOnce(&'static T) -> Html) -> Html {
        if self.is_awaited && self.get().is_none() {
            return self.message();
        }
        self.handle.view(view)
    }

    /// Renders the message that stands in for a picture while the rest loads.
    pub fn message(&self) -> Html {
        self.handle.message()
    }
}

impl<P> Rest<RenderFn<P>> {
    /// Renders the tabs of a lab whose rest has nothing else.
    pub fn render(&self, props: &P) -> Html {
        self.view(|render| render(props))
    }
}

/// Fetches the rest of a lab once the page needs it, or the user turns to an embed. The site also does so when idle.
#[hook]
pub fn use_rest<T: 'static>(lazy: &'static LazyRest<T>, layout: &LabLayout) -> Rest<T> {
    let was_missed = use_state_eq(|| false);
    let is_wanted = use_script_flag(ScriptFlag::RestWanted);

    let fetch = if *was_missed || is_wanted || needs_rest(layout) {
        Fetch::Now
    } else if embed::is_in_frame() {
        // A course page may have a dozen embeds, of which a reader uses few.
        Fetch::NotYet
    } else {
        Fetch::WhenIdle
    };

    let is_awaited = layout.room.tab().is_some() || layout.mode.is_challenges();
    Rest { handle: use_lazy_when(lazy, fetch), was_missed: was_missed.setter(), is_awaited }
}

/// Returns whether the frame shows something that comes with a lab's tabs.
fn needs_rest(layout: &LabLayout) -> bool {
    let has_tab = layout.room.tab().is_some() || layout.renders_closed_tabs;
    let has_guest = layout.own_story.is_some() || layout.is_editing();

    has_tab || has_guest || embed::goal_text().is_some() || !is_first_screen(&layout.mode)
}

/// Returns whether a mode is one that a lab opens in: Play, or a first step that nothing has to judge.
fn is_first_screen(mode: &Mode) -> bool {
    match mode {
        Mode::Play => true,
        Mode::Story { index: 0, step, phase: Phase::Open } => !matches!(step.answer, Answer::Number { .. }),
        _ => false,
    }
}
