//! The note above a lab that was opened from a card: the card's question, and a link back.

use std::cell::RefCell;

use faultline_platform::content::Lab;
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::route::Route;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

struct Origin {
    /// The navigation that opens the lab. The note disappears with the next one.
    navigation_id: u32,
    lab: &'static Lab,
    cards: Location,
    question: String,
}

thread_local! {
    static ORIGIN: RefCell<Option<Origin>> = const { RefCell::new(None) };
}

/// Remembers that the next navigation opens `lab` from a card on the current page.
pub fn remember(site: &Site, lab: &'static Lab, question: &str) {
    let navigation_id = site.navigation_id + 1;
    let cards = site.location.clone();
    ORIGIN.set(Some(Origin { navigation_id, lab, cards, question: question.to_owned() }));
}

/// Renders the note, or nothing if the lab was not opened from a card.
#[component]
pub fn CardOrigin() -> Html {
    let site = use_site();
    ORIGIN.with_borrow(|origin| {
        let is_current =
            |it: &&Origin| it.navigation_id == site.navigation_id && site.location.route == Route::Lab(it.lab);
        origin.as_ref().filter(is_current).map_or_else(placeholder, |Origin { cards, question, .. }| {
            html! {
                <p class="card-origin">
                    { question.clone() }{ " " }
                    <Link to={cards.route.clone()} query={cards.query.clone()}>{ "Back to the question" }</Link>
                </p>
            }
        })
    })
}
