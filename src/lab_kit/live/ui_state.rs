//! UI state of the live-mode page. The run does not depend on it.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

/// Goal progress, selection and open menu.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Glance {
    /// Number of goals solved.
    pub n_solved: usize,
    /// When the last goal was solved.
    pub since: Tick,
    pub is_hinted: bool,
    /// Index of the selected result in the history chart.
    pub picked: Option<usize>,
    /// The server whose menu is open.
    pub more: Option<u8>,
}

/// An update to the latest state. It is a closure because memoised callbacks may have captured an older state.
pub struct Turn(Box<dyn FnOnce(&mut Glance)>);

impl Reducible for Glance {
    type Action = Turn;

    fn reduce(self: Rc<Self>, Turn(change): Turn) -> Rc<Self> {
        let mut next = *self;
        change(&mut next);
        Rc::new(next)
    }
}

/// Dispatcher for updates to [`LiveUiState`].
pub type Turner = UseReducerDispatcher<Glance>;

pub fn turn(to: &Turner, change: impl FnOnce(&mut Glance) + 'static) {
    to.dispatch(Turn(Box::new(change)));
}
