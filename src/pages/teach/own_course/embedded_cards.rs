//! "Embed a few cards": chooses cards from the course's topics, and passes them to the Share dialogue.

use faultline_platform::content::Topic;
use faultline_platform::format::pluralise;
use faultline_platform::query;
use faultline_platform::route::{CHOSEN_KEY, Route};
use faultline_platform::share_request::ShareRequest;
use faultline_study::exam::Askable;
use faultline_ui::dialog::Dialog;
use faultline_ui::widgets::status;
use yew::prelude::*;

use super::card_picker::{CardPicker, Offers};
use super::selection::Selection;
use crate::pages::teach::share::{Output, ShareDialog};

const TITLE: &str = "Embed a few cards";
const N_CARDS_MAX: usize = 30;

#[derive(Clone, Copy, PartialEq)]
enum DialogStage {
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
    let stage = use_state_eq(|| DialogStage::Closed);
    let selection = use_state(|| Selection::from_query("topics=", topics).0);

    let setter = stage.setter();
    let go_to = Callback::from(move |to| setter.set(to));
    let dialog = match *stage {
        DialogStage::Closed => None,
        DialogStage::Choosing => Some(choosing_dialog(topics, &selection, &go_to)),
        DialogStage::Sharing => Some(sharing_dialog(&selection.ids(topics), &go_to)),
    };
    let onclick = go_to.reform(|_: MouseEvent| DialogStage::Choosing);

    html! {
        <div hidden={topics.is_empty()}>
            <button type="button" class="plain" aria-haspopup="dialog" {onclick}>{ TITLE }</button>
            <>{ for dialog }</>
        </div>
    }
}

/// Renders the dialogue in which the teacher picks the cards to embed.
fn choosing_dialog(
    topics: &[&'static Topic],
    selection: &UseStateHandle<Selection>,
    go_to: &Callback<DialogStage>,
) -> Html {
    let chosen = selection.ids(topics);
    let n = chosen.len();
    let limit_note = if n > N_CARDS_MAX { format!(" Choose at most {N_CARDS_MAX}.") } else { String::new() };

    let on_toggle = {
        let selection = selection.clone();
        let topics = topics.to_vec();
        Callback::from(move |(picked, is_on): (Vec<Askable>, bool)| {
            let mut next = (*selection).clone();
            next.set_picked(&picked, is_on, &topics);
            selection.set(next);
        })
    };
    let on_close = go_to.reform(|_: Event| DialogStage::Closed);
    let on_share = go_to.reform(|_: MouseEvent| DialogStage::Sharing);

    html! {
        <Dialog key="choosing" title={TITLE} class="course-dialog" {on_close}>
            <CardPicker offers={Offers::AllCards} all_topics={topics.to_vec()} {chosen} {on_toggle} is_open=true />
            <form method="dialog" class="actions">
                { status(format!("{} chosen.{limit_note}", pluralise(n, "card"))) }
                <button class="plain">{ "Cancel" }</button>
                <button type="button" class="primary" disabled={!(1..=N_CARDS_MAX).contains(&n)} onclick={on_share}>
                    { "Continue to Share" }
                </button>
            </form>
        </Dialog>
    }
}

fn sharing_dialog(ids: &[&str], go_to: &Callback<DialogStage>) -> Html {
    let query = query::write(&[(CHOSEN_KEY, ids.join(","))]);
    let request = ShareRequest { route: Route::Cards, query, story: None, run: None };
    let on_close = go_to.reform(|()| DialogStage::Closed);
    html! { <ShareDialog key="sharing" {request} first={Output::Embed} {on_close} /> }
}
