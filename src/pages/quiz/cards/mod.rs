//! Rounds of cards. One [`RoundPlayer`] asks them, wherever they come from: the day's schedule ([`daily`]), a list
//! such as a topic, a deck or the interview questions ([`list`]), or generated calculations.

mod daily;
mod header;
mod interview;
mod list;
mod player;
mod revision;
mod selection;
mod state;
mod summary;
mod topic_list;

use faultline_platform::content::{self, Topic};
use faultline_platform::navigation::use_site;
use faultline_platform::query;
use faultline_platform::route::{REVISION_SHEET_QUERY, Route};
use faultline_study::decks;
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use yew::prelude::*;

pub use self::daily::{DailyCards, DailySet};
pub use self::header::{ProgressMark, progress_line, round_header};
pub use self::list::CardList;
pub use self::player::{RoundKind, RoundPlayer};
pub use self::state::{RoundHandle, use_round};
pub use self::summary::Ending;

/// The value of `page=` that shows the summary of a round.
pub const SUMMARY: &str = "summary";

lazy_view! { static REVISION: () = studying_revision::load_revision_sheet(revision::render); }

/// The cards of all topics or of a deck, or the revision sheet if the URL asks for it.
#[component]
pub fn AllCards() -> Html {
    let is_sheet = query::Query::new(&use_site().location.query).pairs().any(|pair| pair == REVISION_SHEET_QUERY);
    let sheet = use_lazy_if(&REVISION, is_sheet);
    if is_sheet {
        sheet.render(&())
    } else {
        html! { <CardList route={Route::Cards} texts={None} /> }
    }
}

/// Returns the route and query of the cards of a topic or user deck.
pub fn cards_location(topic: &'static Topic) -> (Route, String) {
    match topic.id.strip_prefix(decks::PREFIX) {
        Some(deck) if content::is_user_topic(topic) => (Route::Cards, query::write(&[("deck", deck.to_owned())])),
        _ => (Route::TopicCards(topic), String::new()),
    }
}

/// Builds the query that opens a card.
pub fn card_query(id: &str) -> String {
    query::write(&[("card", id.to_owned())])
}
