//! What every lab's page has: a visit with undo ([`session`]), settings as rows ([`setting`]) with their controls
//! ([`fields`]), the story that the page opens with ([`story`]), the same before a lecture hall ([`hall`]), what it
//! offers below the picture ([`drawers`]), and what is fetched once the picture stands ([`later`]). Labs that
//! developers bring numbers to ask for them in the same way ([`numbers`]). Labs on queues also share their whole page
//! ([`queue_page`]), as do labs whose run plays without a cluster ([`film_page`]). Where a run takes a moment to be
//! worked out, the story is there before it ([`unfinished`]). The kit knows no lab.

pub mod drawers;
pub mod exhibit;
pub mod fields;
pub mod film_page;
pub mod hall;
pub mod later;
pub mod newest;
pub mod numbers;
pub mod queue_page;
pub mod session;
pub mod setting;
pub mod story;
pub mod unfinished;
