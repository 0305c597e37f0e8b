//! The page "Your notes": turns notes and files into decks, and lists those to study, edit, export and delete.
//!
//! Decks are stored in this browser and are studied alongside the built-in cards.

mod adding;
mod editor;
mod notes;
mod replacement;

use editor::DeckEditor;
use faultline_platform::browser::storage::StorageError;
use faultline_platform::content::{self, TextBundle};
use faultline_platform::format::format_thousands;
use faultline_platform::loader::{LoadState, use_text_bundles};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_platform::{browser, course_path, query};
use faultline_study::decks::import::toml;
use faultline_study::decks::{DecksHandle, StorageStatus, UserDeck, csv, topic_to_deck, use_decks};
use faultline_ui::notice::notice;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{button, client_only, confirming_button, placeholder, select};
use notes::Notes;
use yew::prelude::*;

const TOML_MIME: &str = "application/toml";
const CSV_MIME: &str = "text/csv";
/// Starter deck with one card of each kind.
const TEMPLATE_TOML: &str = include_str!("../../../../crates/study/src/decks/template.toml");
const TEMPLATE_CSV: &str = include_str!("../../../../crates/study/src/decks/template.csv");

/// The action in progress on one of the decks.
#[derive(Debug, Clone, Default, PartialEq)]
enum DeckAction {
    #[default]
    None,
    /// Waiting for a second click to confirm removal of the deck with this id.
    Removing(String),
    Editing(String),
}

/// The page that imports, lists and edits the user's own decks.
#[component]
pub fn DecksPage() -> Html {
    let decks = use_decks();
    let action = use_state(DeckAction::default);
    let template_topic = use_state(|| content::published_topics().next());
    let loading = use_text_bundles(template_topic.iter().map(|topic| TextBundle::Cards(topic)).collect());

    html! {
        <div class="page decks">
            <header>
                <div class="page-title"><Link to={Route::Quiz}>{ "Quiz" }</Link><h1 tabindex="-1">{ "Your notes" }</h1></div>
                <p>{ "They stay in this browser, and are sent nowhere." }</p>
            </header>
            { status_notice(&decks.status) }
            <Notes decks={decks.clone()} />
            { deck_list(&decks, &action) }
            <details class="page-fold">
                <summary>{ "Cards with choices, steps or numbers" }</summary>
                { how_to() }
                { client_only(|| templates(*template_topic, &template_topic.setter(), &loading)) }
            </details>
        </div>
    }
}

/// Renders a notice about deck storage, if needed. Blocked storage and corrupt cards are reported above the page
/// instead.
fn status_notice(status: &StorageStatus) -> Html {
    match status {
        StorageStatus::MemoryOnly(StorageError::Full) => notice(
            "The browser's storage is full",
            html! { <p>{ "What you opened last lasts until you close the page. Remove a deck to make room; keep the files." }</p> },
        ),
        StorageStatus::NewerVersion(_) => notice(
            "A newer Faultline saved your decks",
            html! { <p>{ "They were left as they are, and new decks are saved beside them. Reload the page to get the newer version." }</p> },
        ),
        _ => placeholder(),
    }
}

/// Lists the stored decks.
fn deck_list(decks: &DecksHandle, action: &UseStateHandle<DeckAction>) -> Html {
    if decks.collection.decks().is_empty() {
        return placeholder();
    }
    let entry = |deck: &UserDeck| html! { <li key={deck.id.clone()}>{ deck_view(deck, decks, action) }</li> };
    html! { <ul class="shelf">{ for decks.collection.decks().iter().map(entry) }</ul> }
}

fn deck_view(deck: &UserDeck, decks: &DecksHandle, action: &UseStateHandle<DeckAction>) -> Html {
    let actions = if **action == DeckAction::Editing(deck.id.clone()) {
        let action = action.setter();
        let on_close = Callback::from(move |()| {
            action.set(DeckAction::None);
            browser::focus("h1");
        });
        html! { <DeckEditor decks={decks.clone()} deck={deck.clone()} {on_close} /> }
    } else {
        actions(deck, decks, action)
    };
    let title = decks.collection.distinct_title(deck);
    let n = deck.cards.len();
    let size = if n == 1 { "1 card".to_owned() } else { format!("{} cards", format_thousands(n as u64)) };

    html! {
        <section aria-label={title.clone()}>
            <h2>{ title }</h2>
            <p class="soft">{ size }</p>
            { actions }
        </section>
    }
}

fn actions(deck: &UserDeck, decks: &DecksHandle, action: &UseStateHandle<DeckAction>) -> Html {
    let on_edit = {
        let action = action.setter();
        let id = deck.id.clone();
        Callback::from(move |_| action.set(DeckAction::Editing(id.clone())))
    };
    let query = |key: &str| query::write(&[(key, deck.topic_id())]);

    html! {
        <p class="transfer">
            <Link to={Route::Study} query={query("topic")}>{ "Study" }</Link>
            <Link to={Route::Cards} query={query::write(&[("deck", deck.id.clone())])}>{ "All its cards" }</Link>
            <Link to={Route::Exam} query={query("topics")}>{ "Exam" }</Link>
            <Link to={Route::CardExport} query={query("topics")}>{ "Anki, Moodle, paper" }</Link>
            { button("Edit", on_edit) }
            { save_button(deck, "toml", TOML_MIME, toml::write) }
            { save_button(deck, "csv", CSV_MIME, |deck| csv::for_spreadsheets(&deck.cards)) }
            { remove_button(deck, decks, action) }
        </p>
    }
}

fn save_button(deck: &UserDeck, extension: &'static str, mime: &'static str, write: fn(&UserDeck) -> String) -> Html {
    let format = extension.to_ascii_uppercase();
    let name = format!("Save “{}” as {format}", deck.title);
    let deck = deck.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let _ = browser::save_file(&format!("{}.{extension}", deck.id), mime, &write(&deck));
    });
    html! { <button type="button" {onclick} aria-label={name}>{ format }</button> }
}

fn remove_button(deck: &UserDeck, decks: &DecksHandle, action: &UseStateHandle<DeckAction>) -> Html {
    let is_confirming = **action == DeckAction::Removing(deck.id.clone());
    let decks = decks.clone();
    let action = action.setter();
    let id = deck.id.clone();
    let on_press = Callback::from(move |()| {
        if is_confirming {
            decks.remove(&id);
            browser::focus("h1");
            action.set(DeckAction::None);
        } else {
            action.set(DeckAction::Removing(id.clone()));
        }
    });
    confirming_button(["Remove", "Yes, remove it"], is_confirming, on_press)
}

/// Renders the guide to writing a deck, with the table of its columns.
fn how_to() -> Html {
    let column = |name: &'static str, meaning: &'static str| row(name, vec![meaning.to_owned()]);
    html! {
        <div class="prose">
            <p>
                { "When you open or paste a deck again, its cards are matched to the old ones and keep their progress. \
                   The page asks about any card that is in doubt, and whether to replace the deck. \
                   A card with an error is skipped and listed, and the others are imported." }
            </p>
            <p>{ "Homework asks only the cards that the page can mark: those with wrong choices, steps or a unit." }</p>
            <p>
                { "Texts may use " }<code>{ "*emphasis*" }</code>{ ", " }<code>{ "**strong**" }</code>{ " and " }
                <code>{ "`code`" }</code>{ ". HTML and web addresses are shown as plain text." }
            </p>
            { table("Columns of a CSV file, and keys of TOML", &head(&["CSV", "TOML and meaning"]), vec![
                column("question", "prompt: the question. Required."),
                column("answer", "answer: the correct answer. Required, unless the card has steps."),
                column("id", "id: lower-case letters, digits and hyphens. Without one, the question identifies the card."),
                column("why", "why: shown with the answer."),
                column("wrong 1, wrong 2 …", "distractors = [{ text = … }]: wrong choices, up to eight."),
                column("answer position", "answer_position: the answer’s place among the choices, which are then not shuffled."),
                column("why wrong 1 …", "wrong_because: why that choice is wrong."),
                column("belief 1 …", "belief: the misconception behind that choice, as a sentence."),
                column("step 1, step 2 …", "order = [ … ]: three to seven steps in their right order."),
                column("unit", "numeric = { unit = … }: the answer is a number in duration, percent, count, share or ms."),
                column("tolerance", "numeric = { tolerance = … }: 1%, exact, or an amount in the answer’s unit."),
                column("lab, scenario", "evidence = { lab = …, scenario = … }: opens a lab at that state."),
            ]) }
        </div>
    }
}

/// Renders download buttons for the templates and for a built-in topic's cards as TOML.
fn templates(
    selected: Option<&'static content::Topic>,
    set_selected: &UseStateSetter<Option<&'static content::Topic>>,
    loading: &LoadState,
) -> Html {
    let options = course_path::topics().map(|topic| (topic.id.to_owned(), topic.title.to_owned()));
    let on_select = {
        let set_selected = set_selected.clone();
        Callback::from(move |id: String| set_selected.set(content::topic(&id)))
    };

    let loaded = selected.and_then(|topic| Some((topic, TextBundle::Cards(topic).texts()?)));
    let onclick = Callback::from(move |_: MouseEvent| {
        let Some((topic, texts)) = loaded else { return };
        let text = toml::write(&topic_to_deck(topic, texts));
        let _ = browser::save_file(&format!("{}.toml", topic.id), TOML_MIME, &text);
    });

    html! {
        <div>
            <p class="transfer">
                { template_button("A template in TOML", "deck.toml", TOML_MIME, TEMPLATE_TOML) }
                { template_button("A template in CSV", "deck.csv", CSV_MIME, TEMPLATE_CSV) }
            </p>
            <div class="transfer">
                { select("Or the cards of", options.collect(), selected.map_or("", |topic| topic.id), on_select) }
                <button type="button" {onclick} disabled={loaded.is_none()}>{ "Save them as TOML" }</button>
            </div>
            { if loaded.is_none() { loading.view() } else { placeholder() } }
        </div>
    }
}

fn template_button(name: &'static str, file: &'static str, mime: &'static str, text: &'static str) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| {
        let _ = browser::save_file(file, mime, text);
    });
    html! { <button type="button" {onclick}>{ name }</button> }
}

#[cfg(test)]
mod tests {
    use faultline_study::decks;

    use super::*;

    #[test]
    fn templates_import_without_errors() {
        for (name, text) in [("deck.toml", TEMPLATE_TOML), ("deck.csv", TEMPLATE_CSV)] {
            let parsed = decks::parse(name, text, Default::default()).expect("the template is unambiguous");
            assert_eq!(parsed.errors, [], "{name}");
            assert!(parsed.cards.len() >= 3, "{name}");
        }
    }
}
