//! "Embed a few cards": chooses cards from the course's topics, and passes them to the Share dialogue.

use yew::prelude::*;

use super::card_picker::{CardPicker, Offers};
use super::selection::Selection;
use crate::content::Topic;
use crate::pages::teach::share::{Output, ShareDialog};
use crate::platform::query;
use crate::platform::route::{CHOSEN_KEY, Route};
use crate::platform::share_request::ShareRequest;
use crate::study::exam::Askable;
use crate::ui::dialog::Dialog;
use crate::ui::format::pluralise;
use crate::ui::widgets::status;

const TITLE: &str = "Embed a few cards";
const N_CARDS_MAX: usize = 30;

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Closed,
    Choosing,
    Sharing,
}

#[derive(Properties, PartialEq)]
pub struct EmbeddedCardsProps {
    pub topics: Vec<&'static Topic>,
}

#[component]
pub fn EmbeddedCards(EmbeddedCardsProps { topics }: &EmbeddedCardsProps) -> Html {
    let stage = use_state_eq(|| Stage::Closed);
    let selection = use_state(|| Selection::from_query("topics=", topics).0);
    let go = |to: Stage| {
        let stage = stage.setter();
        move || stage.set(to)
    };
    let ids = selection.ids(topics);
    let open = go(Stage::Choosing);
    let close = go(Stage::Closed);
    let share = go(Stage::Sharing);
    let dialog = match *stage {
        Stage::Closed => None,
        Stage::Choosing => {
            let on_toggle = {
                let selection = selection.clone();
                let topics = topics.clone();
                Callback::from(move |(picked, is_on): (Vec<Askable>, bool)| {
                    let mut next = (*selection).clone();
                    next.set_picked(&picked, is_on, &topics);
                    selection.set(next);
                })
            };
            let limit = if ids.len() > N_CARDS_MAX { format!(" Choose at most {N_CARDS_MAX}.") } else { String::new() };
            Some(html! {
                <Dialog key="choosing" title={TITLE} class="course-dialog" on_close={move |_| close()}>
                    <CardPicker offers={Offers::AllCards} all_topics={topics.clone()} chosen={ids.clone()} {on_toggle} is_open=true />
                    <form method="dialog" class="actions">
                        { status(format!("{} chosen.{limit}", pluralise(ids.len(), "card"))) }
                        <button class="plain">{ "Cancel" }</button>
                        <button type="button" class="primary" disabled={!(1..=N_CARDS_MAX).contains(&ids.len())} onclick={move |_| share()}>
                            { "Continue to Share" }
                        </button>
                    </form>
                </Dialog>
            })
        }
        Stage::Sharing => {
            let query = query::write(&[(CHOSEN_KEY, ids.join(","))]);
            let request = ShareRequest { route: Route::Cards, query, story: None, run: None };
            Some(html! { <ShareDialog key="sharing" {request} first={Output::Embed} on_close={move |()| close()} /> })
        }
    };
    html! {
        <div hidden={topics.is_empty()}>
            <button type="button" class="plain" aria-haspopup="dialog" onclick={move |_| open()}>{ TITLE }</button>
            <>{ for dialog }</>
        </div>
    }
}
