//! In-page editor for a deck's cards.
//!
//! Changes are saved automatically when a field loses focus and when the user leaves the page. Invalid input stays in
//! its field, with an error message.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::query::shortened;
use crate::study::decks::{DecksHandle, Draft, Edit, OwnDeck, texts_of};
use crate::ui::widgets::{button, hint, message, nothing};

/// Number of cards shown initially and added by "Show more cards". Rendering two thousand at once is too slow on a
/// phone.
const N_SHOWN: usize = 50;
/// Decks with more cards than this get a search field.
const N_SEARCHED: usize = 10;

#[derive(Properties, PartialEq)]
pub struct DeckEditorProps {
    pub decks: DecksHandle,
    pub deck: OwnDeck,
    pub on_close: Callback<()>,
}

/// Unsaved input for a card's question and answer. `card` is `None` for a new card.
#[derive(Clone, PartialEq)]
struct Typed {
    card: Option<Draft>,
    texts: [String; 2],
    is_faulty: bool,
}

/// Status message for the last change.
#[derive(Clone, Default, PartialEq)]
struct Said {
    text: String,
    /// The removed card and its index, for Undo.
    removed: Option<(usize, Draft)>,
}

/// State shared by the editor's callbacks.
#[derive(Clone)]
struct Desk {
    decks: DecksHandle,
    /// The deck as last rendered.
    deck: Rc<OwnDeck>,
    typed: Rc<RefCell<Vec<Typed>>>,
    set_message: UseStateSetter<Said>,
}

impl Desk {
    /// Returns the unsaved input for a card.
    fn typed(&self, card: Option<&Draft>) -> Option<Typed> {
        let is_it = |typed: &&Typed| typed.card.as_ref().map(|card| &card.id) == card.map(|card| &card.id);
        self.typed.borrow().iter().find(is_it).cloned()
    }

    /// Records the current text of a field: `n` is 0 for the question and 1 for the answer.
    fn note(&self, card: Option<&Draft>, n: usize, text: String) {
        let saved = || card.map_or_else(Default::default, |card| texts_of(card).map(str::to_owned));
        let mut typed =
            self.typed(card).unwrap_or_else(|| Typed { card: card.cloned(), texts: saved(), is_faulty: false });
        (typed.texts[n], typed.is_faulty) = (text, false);
        self.forget(card);
        self.typed.borrow_mut().push(typed);
    }

    fn forget(&self, card: Option<&Draft>) {
        let id = card.map(|card| &card.id);
        self.typed.borrow_mut().retain(|typed| typed.card.as_ref().map(|card| &card.id) != id);
    }

    /// Saves pending edits and returns whether none remain. A new card is saved only if `is_closing`.
    fn settle(&self, is_last: bool) -> bool {
        // Saving re-renders synchronously and reads `pending`, so no borrow may be held meanwhile.
        let all = self.typed.borrow().clone();
        for typed in all.iter().filter(|typed| is_last || typed.card.is_some()) {
            self.save(typed);
        }
        self.typed.borrow().is_empty()
    }

    fn save(&self, typed: &Typed) {
        let texts = typed.texts.clone();
        let is_empty = texts.iter().all(|text| text.trim().is_empty());
        let edit = match &typed.card {
            None if is_empty => return self.forget(None),
            None => Edit::Add(texts),
            Some(card) if texts_of(card) == [&texts[0], &texts[1]] => return self.forget(Some(card)),
            Some(card) => Edit::Rewrite(card.clone(), texts),
        };
        let text = match self.decks.edit(&self.deck, edit) {
            Ok(confirmation) => {
                self.forget(typed.card.as_ref());
                confirmation.to_owned()
            }
            Err(fault) => {
                let mut all = self.typed.borrow_mut();
                all.iter_mut().filter(|other| other.card == typed.card).for_each(|typed| typed.is_faulty = true);
                match typed.texts[0].trim() {
                    "" => format!("Not saved: {fault}."),
                    question => format!("Not saved: “{}”: {fault}.", shortened(question)),
                }
            }
        };
        self.set_message.set(Said { text, removed: None });
    }

    fn remove(&self, at: usize, card: &Draft) {
        self.forget(Some(card));
        let _ = self.decks.edit(&self.deck, Edit::Remove(card.id.clone())); // removal cannot fail
        self.set_message.set(Said { text: "Card removed.".to_owned(), removed: Some((at, card.clone())) });
    }

    fn put_back(&self, (at, card): (usize, Draft)) {
        let text = self.decks.edit(&self.deck, Edit::PutBack(at, card)).map_or_else(|fault| fault, str::to_owned);
        self.set_message.set(Said { text, removed: None });
    }
}

#[component]
pub fn DeckEditor(props: &DeckEditorProps) -> Html {
    let status = use_state(Said::default);
    let typed = use_mut_ref(Vec::new);
    let n_shown = use_state(|| N_SHOWN);
    // Ids that matched when the search was typed, so that a card does not vanish while it is being edited.
    let found = use_state(|| None::<Vec<String>>);
    let deck = Rc::new(props.deck.clone());
    let desk = Desk { decks: props.decks.clone(), deck: deck.clone(), typed, set_message: status.setter() };
    use_settling(&desk);
    // The focused Edit button has just been removed.
    use_effect_with((), |()| browser::focus(".editor"));
    let on_leave = {
        let desk = desk.clone();
        Callback::from(move |_: FocusEvent| {
            desk.settle(false);
        })
    };
    let on_close = {
        let (desk, on_close) = (desk.clone(), props.on_close.clone());
        Callback::from(move |_: MouseEvent| {
            if desk.settle(true) {
                on_close.emit(());
            }
        })
    };
    let cards: Vec<(usize, &Draft)> = deck.cards.iter().enumerate().collect();
    let cards = match &*found {
        None => cards,
        Some(found) => cards.into_iter().filter(|(_, card)| found.binary_search(&card.id).is_ok()).collect(),
    };
    let undo = status.removed.clone().map_or_else(nothing, |removed| {
        let desk = desk.clone();
        button("Undo", Callback::from(move |_| desk.put_back(removed.clone())))
    });
    let more = {
        let (n_shown, n) = (n_shown.setter(), *n_shown + N_SHOWN);
        Callback::from(move |_| n_shown.set(n))
    };
    html! {
        <div class="editor" tabindex="-1" onfocusout={on_leave}>
            { hint("A change is saved when you leave its field, and the card keeps what you know of it. For choices, steps and \
                    units, save the deck as CSV or TOML, change the file, and open it again.") }
            { new_card(&desk) }
            { if deck.cards.len() > N_SEARCHED { search(&deck, &found.setter()) } else { nothing() } }
            <ol>{ for cards.iter().take(*n_shown).map(|(at, card)| entry(&desk, *at, card)) }</ol>
            { if cards.len() > *n_shown { button("Show more cards", more) } else { nothing() } }
            <div class="saying">
                <p role="status">{ message(&status.text) }</p>
                { undo }
                { button("Done", on_close) }
            </div>
        </div>
    }
}

/// Saves pending edits on unmount and on `pagehide`.
#[hook]
fn use_settling(desk: &Desk) {
    let latest = use_mut_ref(|| desk.clone());
    latest.replace(desk.clone());
    use_effect_with((), move |()| {
        let settle = move || {
            let desk = latest.borrow().clone();
            desk.settle(true);
            desk.decks.refresh();
        };
        let window = web_sys::window().expect("effects run in a browser");
        let on_hide = settle.clone();
        let listener = EventListener::new(&window, "pagehide", move |_| on_hide());
        move || {
            drop(listener);
            settle();
        }
    });
}

/// Renders the search field, which matches cards containing all the words typed.
fn search(deck: &Rc<OwnDeck>, found: &UseStateSetter<Option<Vec<String>>>) -> Html {
    let (deck, found) = (deck.clone(), found.clone());
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let text = field.value().to_ascii_lowercase();
        let has_all = |card: &&Draft| {
            let card = card.all_words().to_ascii_lowercase();
            text.split_ascii_whitespace().all(|word| card.contains(word))
        };
        let mut ids: Vec<String> = deck.cards.iter().filter(has_all).map(|card| card.id.clone()).collect();
        ids.sort_unstable();
        found.set((!text.is_empty()).then_some(ids));
    });
    html! {
        <label class="field">
            <span>{ "Find a card" }</span>
            <input type="search" {oninput} />
        </label>
    }
}

fn entry(desk: &Desk, at: usize, card: &Draft) -> Html {
    let on_remove = {
        let (desk, card) = (desk.clone(), card.clone());
        Callback::from(move |_: MouseEvent| desk.remove(at, &card))
    };
    let name = format!("Card {}", at + 1);
    html! {
        <li key={card.id.clone()} value={(at + 1).to_string()}>
            <div role="group" aria-label={name.clone()}>
                { field(desk, Some(card), 0) }
                // An ordering card has steps instead of an answer.
                { if card.answer.is_empty() { nothing() } else { field(desk, Some(card), 1) } }
                <button type="button" onclick={on_remove} aria-label={format!("Remove {name}")}>{ "Remove" }</button>
            </div>
        </li>
    }
}

fn new_card(desk: &Desk) -> Html {
    let onclick = {
        let desk = desk.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(typed) = desk.typed(None) {
                desk.save(&typed);
            }
            browser::focus(".editor textarea");
        })
    };
    html! {
        <div role="group" aria-label="New card">
            { field(desk, None, 0) }
            { field(desk, None, 1) }
            <button type="button" {onclick}>{ "Add card" }</button>
        </div>
    }
}

/// Renders a card's question or answer field. Unsaved input survives re-renders.
fn field(desk: &Desk, card: Option<&Draft>, n: usize) -> Html {
    let typed = desk.typed(card);
    // If the question is empty the error belongs to it, otherwise to the answer.
    let is_at_fault = |typed: &Typed| typed.is_faulty && typed.texts[0].trim().is_empty() == (n == 0);
    let is_invalid = typed.as_ref().is_some_and(is_at_fault).to_string();
    let value = match (typed, card) {
        (Some(typed), _) => typed.texts[n].clone(),
        (None, Some(card)) => texts_of(card)[n].to_owned(),
        (None, None) => String::new(),
    };
    let oninput = {
        let (desk, card) = (desk.clone(), card.cloned());
        Callback::from(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            desk.note(card.as_ref(), n, field.value());
        })
    };
    let name = match (card, n) {
        (None, 0) => "New question",
        (None, _) => "New answer",
        (_, 0) => "Question",
        _ => "Answer",
    };
    html! {
        <label class="field">
            <span>{ name }</span>
            <textarea rows="2" {value} {oninput} aria-invalid={is_invalid} />
        </label>
    }
}
