//! The picture of the slots: a user, the cache and the database in three rows, with the latest requests beside them.
//!
//! It draws the photos that the student presses, and keys that are typed. `run` has the facts and `wording` the
//! sentences. `rows` draws the three rows, `traffic` what passes between them, and `history` the latest requests.

mod art;
pub mod clock;
mod history;
mod layout;
mod rows;
mod traffic;
pub mod wording;

use faultline_lab_kit::editing::presses::Presses;
use faultline_model::topics::caching::cache_aside::Operation;
use faultline_viz::shapes::{self, picture_size};
use yew::prelude::*;

use self::layout::SlotsLayout;
use crate::run::slots::SlotsMoment;

/// What the picture shows besides its run.
#[derive(Clone)]
pub struct Options {
    pub is_narrow: bool,
    /// Whether a second policy is drawn beside the chosen one.
    pub compares: bool,
    /// Whether a question is open, which the mark of a stale entry would answer.
    pub is_asking: bool,
    /// The number of users who make the next request.
    pub n_users: u32,
    pub presses: Presses<Operation>,
}

/// Everything that the parts of the picture draw from.
struct SlotsScene<'a> {
    moment: SlotsMoment<'a>,
    options: &'a Options,
    layout: SlotsLayout,
}

/// The phases of an operation, as ranges of [`SlotsMoment::progress`].
const LOOKUP: [i32; 2] = [0, 25];
const QUERY: [i32; 2] = [30, 60];
const REPLY: [i32; 2] = [60, 100];

pub fn picture(moment: SlotsMoment, options: &Options) -> Html {
    let scene = SlotsScene { moment, options, layout: SlotsLayout::new(moment, options.is_narrow) };
    // Each layer keeps its own group, so that a button is not recreated while it has the focus.
    let content = html! {
        <g class="cache-slots">
            <g>{ rows::boxes(&scene) }</g>
            <g>{ rows::request_buttons(&scene) }</g>
            <g>{ rows::database_tiles(&scene) }</g>
            <g class="passive">{ traffic::traffic(&scene) }</g>
            <g class="passive">{ rows::removed_entry(&scene) }</g>
            <g class="passive">{ rows::entries(&scene) }</g>
            <g>{ rows::users(&scene) }</g>
            <g>{ history::history(&scene) }</g>
        </g>
    };
    let description = wording::describe(moment, options);
    shapes::picture(picture_size(options.is_narrow), description, options.presses.are_offered(), content)
}
