//! What a reader looks at, beside the time: nothing that a run depends on.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

/// What is kept between renderings.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Glance {
    /// How many goals were reached, and when the last one was.
    pub n_solved: usize,
    pub since: Tick,
    pub is_hinted: bool,
    /// The mark whose moment is shown.
    pub picked: Option<usize>,
    /// The server whose rare deeds are shown.
    pub more: Option<u8>,
}

/// A change to it, whatever it is by then: some parts of the page are older than others.
pub struct Turn(Box<dyn FnOnce(&mut Glance)>);

impl Reducible for Glance {
    type Action = Turn;

    fn reduce(self: Rc<Self>, Turn(change): Turn) -> Rc<Self> {
        let mut next = *self;
        change(&mut next);
        Rc::new(next)
    }
}

/// The way to change it.
pub type Turner = UseReducerDispatcher<Glance>;

pub fn turn(to: &Turner, change: impl FnOnce(&mut Glance) + 'static) {
    to.dispatch(Turn(Box::new(change)));
}
