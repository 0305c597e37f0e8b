//! In-page editor for a deck's cards.
//!
//! Changes are saved automatically when a field loses focus and when the user leaves the page. Invalid input stays in
//! its field, with an error message.

mod fields;
mod pending;

use std::rc::Rc;

use faultline_platform::browser;
use faultline_study::decks::{CardDraft, DecksHandle, TITLE_MAX, UserDeck};
use faultline_ui::widgets::{button, hint, message, placeholder};
use gloo::events::EventListener;
use pending::{EditStatus, EditorContext, Flush};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Number of cards shown initially and added by "Show more cards". Rendering two thousand at once is too slow on a
/// phone.
const PAGE_SIZE: usize = 50;
/// Decks with more cards than this get a search field.
const SEARCH_THRESHOLD: usize = 10;

#[derive(Properties, PartialEq)]
pub struct DeckEditorProps {
    pub decks: DecksHandle,
    pub deck: UserDeck,
    pub on_close: Callback<()>,
}

/// The editor for a deck's cards. It saves a change when the focus leaves its field.
#[component]
pub fn DeckEditor(props: &DeckEditorProps) -> Html {
    let status = use_state(EditStatus::default);
    let pending_edits = use_mut_ref(Vec::new);
    let render = use_force_update();
    let n_visible = use_state(|| PAGE_SIZE);
    // The sorted ids that matched when the search was typed, so that a card does not vanish while it is being edited.
    let matching_ids = use_state(|| None::<Vec<String>>);

    let deck = Rc::new(props.deck.clone());
    let context = EditorContext {
        decks: props.decks.clone(),
        deck: deck.clone(),
        pending: pending_edits,
        set_message: status.setter(),
        render,
    };
    use_save_on_leave(&context);
    let name_field = use_name_field(&context);
    // The editor takes the focus, because it replaces the Edit button that opened it.
    use_effect_with((), |()| browser::focus(".editor"));

    let on_blur = {
        let context = context.clone();
        Callback::from(move |_: FocusEvent| {
            context.flush(Flush::ExistingCards);
        })
    };

    let is_match = |card: &CardDraft| matching_ids.as_ref().is_none_or(|ids| ids.binary_search(&card.id).is_ok());
    let cards: Vec<(usize, &CardDraft)> = deck.cards.iter().enumerate().filter(|(_, card)| is_match(card)).collect();

    html! {
        <div class="editor" tabindex="-1" onfocusout={on_blur}>
            { hint("A change is saved when you leave its field, and the card keeps its progress. For a different \
                    question, add a new card. For explanations, steps and units, save the deck as CSV or TOML, change \
                    the file, and open it again.") }
            { name_field }
            { fields::new_card(&context) }
            { if deck.cards.len() > SEARCH_THRESHOLD { search(&deck, &matching_ids.setter()) } else { placeholder() } }
            <ol>{ for cards.iter().take(*n_visible).map(|(at, card)| fields::stored_card(&context, *at, card)) }</ol>
            { if cards.len() > *n_visible { more_button(&n_visible) } else { placeholder() } }
            { status_bar(&context, &status, &props.on_close) }
        </div>
    }
}

#[hook]
fn use_name_field(context: &EditorContext) -> Html {
    let typed = use_state(|| context.deck.title.clone());
    let value = (*typed).clone();
    let text_of = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();

    let oninput = Callback::from(move |event: InputEvent| typed.set(text_of(&event)));
    let context = context.clone();
    let onchange = Callback::from(move |event: Event| context.rename(text_of(&event)));
    html! {
        <label class="field deck-name">
            <span>{ "Name of the deck" }</span>
            <input type="text" dir="auto" maxlength={TITLE_MAX.to_string()} {value} {oninput} {onchange} />
        </label>
    }
}

fn more_button(n_visible: &UseStateHandle<usize>) -> Html {
    let n_next = **n_visible + PAGE_SIZE;
    let n_visible = n_visible.setter();
    button("Show more cards", Callback::from(move |_| n_visible.set(n_next)))
}

/// Renders the message about the last change, with Undo and Done.
fn status_bar(context: &EditorContext, status: &EditStatus, on_close: &Callback<()>) -> Html {
    let undo = status.undo.clone().map_or_else(placeholder, |edit| {
        let context = context.clone();
        button("Undo", Callback::from(move |_| context.undo(edit.clone())))
    });
    let on_done = {
        let context = context.clone();
        let on_close = on_close.clone();
        Callback::from(move |_: MouseEvent| {
            if context.flush(Flush::All) {
                on_close.emit(());
            }
        })
    };

    html! {
        <div class="saying">
            <p data-announce="">{ message(&status.text) }</p>
            { undo }
            { button("Done", on_done) }
        </div>
    }
}

/// Saves pending edits on unmount and on `pagehide`.
#[hook]
fn use_save_on_leave(context: &EditorContext) {
    let latest = use_mut_ref(|| context.clone());
    latest.replace(context.clone());
    use_effect_with((), move |()| {
        let flush = move || {
            let context = latest.borrow().clone();
            context.flush(Flush::All);
            context.decks.refresh();
        };
        let window = web_sys::window().expect("effects run in a browser");
        let on_hide = flush.clone();
        let listener = EventListener::new(&window, "pagehide", move |_| on_hide());
        move || {
            drop(listener);
            flush();
        }
    });
}

/// Renders the search field, which matches cards containing all the words typed.
fn search(deck: &Rc<UserDeck>, matching_ids: &UseStateSetter<Option<Vec<String>>>) -> Html {
    let deck = deck.clone();
    let matching_ids = matching_ids.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let text = field.value().to_ascii_lowercase();
        let has_all = |card: &&CardDraft| {
            let card = card.all_text().to_ascii_lowercase();
            text.split_ascii_whitespace().all(|word| card.contains(word))
        };
        let mut ids: Vec<String> = deck.cards.iter().filter(has_all).map(|card| card.id.clone()).collect();
        ids.sort_unstable();
        matching_ids.set((!text.is_empty()).then_some(ids));
    });
    html! {
        <label class="field">
            <span>{ "Find a card" }</span>
            <input type="search" {oninput} />
        </label>
    }
}
