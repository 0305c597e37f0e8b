//! UI state of the live-mode page. The run does not depend on it.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

/// Goal progress, selection and open menu.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct LiveUiState {
    /// Number of goals solved.
    pub n_solved: usize,
    /// When the last goal was solved.
    pub since: Tick,
    pub is_hinted: bool,
    /// Index of the selected result in the history chart.
    pub selected: Option<usize>,
    /// The server whose menu is open.
    pub menu_server: Option<u8>,
}

/// An update to the latest state. It is a closure because memoised callbacks may have captured an older state.
pub struct UiUpdate(Box<dyn FnOnce(&mut LiveUiState)>);

impl Reducible for LiveUiState {
    type Action = UiUpdate;

    fn reduce(self: Rc<Self>, UiUpdate(change): UiUpdate) -> Rc<Self> {
        let mut next = *self;
        change(&mut next);
        Rc::new(next)
    }
}

/// Dispatcher for updates to [`LiveUiState`].
pub type UiDispatcher = UseReducerDispatcher<LiveUiState>;

pub fn update_ui(dispatcher: &UiDispatcher, change: impl FnOnce(&mut LiveUiState) + 'static) {
    dispatcher.dispatch(UiUpdate(Box::new(change)));
}
