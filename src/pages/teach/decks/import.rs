//! Deck import UI. A file and pasted text go through the same parser.

use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::file_import::{self, Ambiguity, ImportBlocked, ImportOptions};
use faultline_study::decks::matching::{self, DeckMatching, Tally};
use faultline_study::decks::{
    self, DeckCollection, DecksHandle, ImportError, ParsedDeck, SAVED_BYTES_MAX, TITLE_MAX, UserDeck,
};
use faultline_study::own::sent_deck::is_sent;
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::{hint, message, placeholder};
use web_sys::{Blob, File, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::replacement::{Replacement, tally_sentence};

/// Verb phrase for the message shown when a deck is replaced.
const REPLACED: &str = "replaced, with what you know of its cards";
const SKIPPED_CARDS: &str = "A card with a problem is skipped, so replacing the deck keeps the old cards that the file \
                             lacks. To remove them, fix the problems first.";
/// Selector of the message about the last import.
const MESSAGE: &str = ".decks .message";

/// The paste area and the deck name field. Both are cleared after an import without errors.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct PasteFields {
    pub text: NodeRef,
    pub name: NodeRef,
}

/// A file or pasted text to import.
#[derive(Debug, Clone, PartialEq)]
pub struct ImportSource {
    /// Name of the source in messages.
    display_name: String,
    /// File name, which also names the deck unless the text has a title.
    file_name: String,
    blob: Blob,
    fields: PasteFields,
}

impl ImportSource {
    pub fn from_file(file: File) -> ImportSource {
        let name = file.name();
        ImportSource { display_name: name.clone(), file_name: name, blob: file.into(), fields: PasteFields::default() }
    }

    fn from_pasted(fields: &PasteFields) -> Option<ImportSource> {
        let text = fields.text.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
        let name = fields.name.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
        let blob = browser::text_blob(&text)?;

        // Add an extension, or the text after the name's last dot would be taken for one.
        let file_name = if name.trim().is_empty() { name } else { format!("{name}.txt") };
        Some(ImportSource { display_name: "The text".to_owned(), file_name, blob, fields: fields.clone() })
    }
}

/// Result of the last import.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ImportOutcome {
    message: String,
    errors: Vec<ImportError>,
    n_errors: usize,
    /// Notes about content that was deliberately skipped.
    notes: Vec<String>,
    /// Set if the source is ambiguous and the user has to choose an interpretation.
    ambiguity: Option<(ImportSource, Ambiguity)>,
    conflict: Option<Conflict>,
    fields: PasteFields,
}

/// An imported deck that may be another version of a stored one. The user chooses between replacing and keeping both.
#[derive(Debug, Clone, PartialEq)]
struct Conflict {
    /// The stored deck at the time of the import.
    earlier: Rc<UserDeck>,
    imported: Rc<UserDeck>,
    /// The title after replacing. A table has no place for one, so it leaves the earlier title.
    title: String,
}

impl ImportOutcome {
    /// Clears the paste fields, unless their text has errors to fix.
    fn clear_fields(&self) {
        if self.n_errors == 0
            && let Some(text) = self.fields.text.cast::<HtmlTextAreaElement>()
            && let Some(name) = self.fields.name.cast::<HtmlInputElement>()
        {
            text.set_value("");
            name.set_value("");
        }
    }
}

/// Parses `source`, stores the deck and reports the outcome. Each stage is a task of its own, so that a large deck does
/// not block the page.
pub fn import_deck(
    source: ImportSource,
    options: ImportOptions,
    decks: DecksHandle,
    set_outcome: UseStateSetter<ImportOutcome>,
) {
    spawn_local(async move {
        let display_name = &source.display_name;
        let parsed = parse_source(&source, options).await;
        browser::yield_now().await;
        let outcome = match parsed {
            Ok(parsed) => store_deck(&source, parsed, &decks),
            Err(ImportBlocked::Invalid(error)) => {
                ImportOutcome { message: format!("{display_name} was not opened. {error}"), ..ImportOutcome::default() }
            }
            Err(ImportBlocked::Ambiguous(ambiguity)) => {
                let message = format!("{display_name} can be read in more than one way.");
                ImportOutcome { message, ambiguity: Some((source, ambiguity)), ..ImportOutcome::default() }
            }
        };
        set_outcome.set(outcome);
        browser::focus_after_render(MESSAGE.to_owned(), browser::focus_into_view);
    });
}

async fn parse_source(source: &ImportSource, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    // The parser of each format has a limit of its own.
    if source.blob.size() > SAVED_BYTES_MAX as f64 {
        return Err(ImportBlocked::Invalid("It is too large for a deck. Put its cards into several files."));
    }
    let importers = file_import::load_importers().await.map_err(ImportBlocked::Invalid)?;
    let bytes = file_import::read_bytes(&(importers.all_sheets)(source.blob.clone()).await?).await?;
    let text = (importers.text)(&bytes)?;
    browser::yield_now().await;
    decks::parse(&source.file_name, &text, options)
}

/// Stores the parsed deck, unless it is empty or may be another version of a stored deck.
fn store_deck(source: &ImportSource, parsed: ParsedDeck, decks: &DecksHandle) -> ImportOutcome {
    let report = ImportOutcome {
        errors: parsed.errors.clone(),
        n_errors: parsed.n_errors,
        notes: parsed.notes.clone(),
        fields: source.fields.clone(),
        ..ImportOutcome::default()
    };
    if parsed.cards.is_empty() {
        let message = format!("{} has no card that could be read; nothing has changed.", source.display_name);
        return ImportOutcome { message, ..report };
    }

    let has_title = parsed.title.is_some();
    let deck = parsed.into_deck(&source.file_name, browser::local_time().at);
    let Some(earlier) = earlier_version(&deck, &decks.collection) else {
        return put(deck_sentence(&deck, "opened"), deck, decks, &report);
    };

    let title = if has_title { deck.title.clone() } else { earlier.title.clone() };
    let has_same_name = earlier.id == deck.id;
    if has_same_name && has_same_cards(earlier, &deck) {
        let deck = UserDeck { title, at: deck.at, ..earlier.clone() };
        return put(deck_sentence(&deck, REPLACED), deck, decks, &report);
    }

    let unchanged = deck_sentence(earlier, "is unchanged");
    let message = if has_same_name {
        format!("You already have a deck of this name. {unchanged}")
    } else {
        format!("You already have a deck with many of these cards. {unchanged}")
    };
    let conflict = Conflict { earlier: Rc::new(earlier.clone()), imported: Rc::new(deck), title };
    ImportOutcome { message, conflict: Some(conflict), ..report }
}

/// Returns the stored deck of which `deck` may be another version. A download or a paste easily gets another name, so a
/// deck with many of its cards counts too.
fn earlier_version<'a>(deck: &UserDeck, collection: &'a DeckCollection) -> Option<&'a UserDeck> {
    let namesake = collection.deck(&deck.id);
    if namesake.is_some_and(|namesake| matching::overlap(namesake, deck).is_some()) {
        return namesake;
    }

    // A deck that came in a link is its sender's to replace.
    let own = collection.decks().iter().filter(|stored| !is_sent(stored));
    let similar = own.filter_map(|stored| Some((matching::overlap(stored, deck)?, stored)));
    let most_similar = similar.max_by_key(|(n_shared, stored)| (*n_shared, stored.at));
    most_similar.map(|(_, stored)| stored).or(namesake)
}

/// Returns whether replacing `earlier` would change none of its cards.
fn has_same_cards(earlier: &UserDeck, deck: &UserDeck) -> bool {
    // Matching is slow for a large deck whose questions have changed.
    if !earlier.cards.iter().map(|card| &card.prompt).eq(deck.cards.iter().map(|card| &card.prompt)) {
        return false;
    }

    let replaced = DeckMatching::new(earlier, deck).apply(earlier, deck);
    replaced.is_some_and(|replaced| replaced.cards == earlier.cards)
}

/// Stores a deck, and returns the `report` of its import with a closing `message`.
fn put(message: String, deck: UserDeck, decks: &DecksHandle, report: &ImportOutcome) -> ImportOutcome {
    decks.put(deck);
    report.clear_fields();
    ImportOutcome { message, conflict: None, ..report.clone() }
}

/// Formats a deck's title, what happened to it and its card count.
fn deck_sentence(deck: &UserDeck, verb: &str) -> String {
    match deck.cards.len() {
        1 => format!("“{}” {verb}: 1 card.", deck.title),
        n => format!("“{}” {verb}: {n} cards.", deck.title),
    }
}

/// Renders the file picker and the paste area.
pub fn import_form(decks: &DecksHandle, set_outcome: &UseStateSetter<ImportOutcome>, fields: &PasteFields) -> Html {
    let decks = decks.clone();
    let set_outcome = set_outcome.clone();
    let on_source =
        Callback::from(move |source| import_deck(source, ImportOptions::default(), decks.clone(), set_outcome.clone()));

    html! {
        <div class="opening">
            { file_picker(on_source.clone()) }
            { paste_form(fields, on_source) }
        </div>
    }
}

fn file_picker(on_source: Callback<ImportSource>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            on_source.emit(ImportSource::from_file(file));
        }
        field.set_value("");
    });

    html! {
        <div>
            <label class="button file primary">
                <span>{ "Open a file" }</span>
                <input type="file" accept=".xlsx,.csv,.toml,.tsv,.txt,.gift,text/csv" {onchange} />
            </label>
            { hint("A table (.xlsx or CSV), TOML, GIFT, Aiken, or a text file from Anki or Quizlet, up to 1 MB and \
                    2,000 cards. You can also drop it on this page.") }
        </div>
    }
}

/// Renders the fields for pasted cards and their deck's name.
fn paste_form(fields: &PasteFields, on_source: Callback<ImportSource>) -> Html {
    let onclick = {
        let fields = fields.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(source) = ImportSource::from_pasted(&fields) {
                on_source.emit(source);
            }
        })
    };

    html! {
        <div>
            <div class="field">
                <label for="pasted">{ "Or paste cards" }</label>
                <textarea ref={fields.text.clone()} id="pasted" rows="4" spellcheck="false"
                    aria-describedby="pasted-hint" />
                <p id="pasted-hint" class="hint">
                    { "Two columns of a spreadsheet, lines from Quizlet or Anki, or texts with Q: and A: before them." }
                </p>
            </div>
            <div class="transfer">
                <label class="field">
                    <span>{ "Name of the deck" }</span>
                    <input ref={fields.name.clone()} type="text" maxlength={TITLE_MAX.to_string()}
                        placeholder="My deck" />
                </label>
                <button type="button" {onclick}>{ "Add the deck" }</button>
            </div>
        </div>
    }
}

/// Renders the outcome of the last import, with its errors.
pub fn import_report(outcome: &ImportOutcome, decks: &DecksHandle, setter: &UseStateSetter<ImportOutcome>) -> Html {
    let problems = match outcome.n_errors {
        0 => String::new(),
        1 => " There is one problem, listed below.".to_owned(),
        n => format!(" There are {n} problems, listed below."),
    };
    let n_more = outcome.n_errors - outcome.errors.len();

    html! {
        <div>
            <p class="message" tabindex="-1" data-announce="">{ &outcome.message }{ problems }</p>
            { for outcome.notes.iter().map(|note| html! { <p class="hint">{ message(note) }</p> }) }
            { ambiguity_prompt(outcome, decks, setter) }
            { conflict_prompt(outcome, decks, setter) }
            if outcome.errors.is_empty() {
                { placeholder() }
            } else {
                { error_table(&outcome.errors) }
            }
            { if n_more > 0 { hint(format!("and {n_more} more")) } else { placeholder() } }
        </div>
    }
}

fn error_table(errors: &[ImportError]) -> Html {
    let rows = errors.iter().map(|error| {
        let position = format!("Line {}, column {}", error.position.line, error.position.column);
        Row { class: "", name: text(position), cells: vec![message(&error.message)] }
    });
    table("What could not be used", &head(&["Where", "The problem, and how to fix it"]), rows.collect())
}

/// Asks how to read an ambiguous source, and imports it again with the answer.
fn ambiguity_prompt(outcome: &ImportOutcome, decks: &DecksHandle, setter: &UseStateSetter<ImportOutcome>) -> Html {
    let Some((source, ambiguity)) = &outcome.ambiguity else { return placeholder() };
    let source = source.clone();
    let decks = decks.clone();
    let setter = setter.clone();
    ambiguity.view(&Callback::from(move |options| import_deck(source.clone(), options, decks.clone(), setter.clone())))
}

/// Asks whether to replace the earlier deck or keep both.
fn conflict_prompt(outcome: &ImportOutcome, decks: &DecksHandle, setter: &UseStateSetter<ImportOutcome>) -> Html {
    let Some(conflict) = &outcome.conflict else { return placeholder() };
    let on_store = {
        let outcome = outcome.clone();
        let decks = decks.clone();
        let setter = setter.clone();
        Callback::from(move |(message, deck)| {
            setter.set(put(message, deck, &decks, &outcome));
            // The pressed button goes, together with all the cards above it.
            browser::focus_after_render(MESSAGE.to_owned(), browser::focus_into_view);
        })
    };

    let title = conflict.title.clone();
    let on_replace = on_store.reform(move |(deck, tally): (UserDeck, Tally)| {
        let deck = UserDeck { title: title.clone(), ..deck };
        (format!("{} {}", deck_sentence(&deck, REPLACED), tally_sentence(tally)), deck)
    });

    let imported = conflict.imported.clone();
    let collection = decks.collection.clone();
    let on_keep_both = on_store.reform(move |_| {
        let is_id_taken = collection.deck(&imported.id).is_some();
        let deck = if is_id_taken { collection.with_unique_id(&imported) } else { (*imported).clone() };
        (deck_sentence(&deck, "opened"), deck)
    });

    // The editor or another tab may have changed the deck since the import.
    let old = decks.collection.deck(&conflict.earlier.id).unwrap_or(&conflict.earlier);
    // A new key makes `Replacement` match the cards afresh. The pointer (`:p`) tells one import from another.
    let key = format!("{} {} {:p}", old.id, old.at, conflict.imported);

    html! {
        <div>
            { if outcome.n_errors > 0 { hint(SKIPPED_CARDS) } else { placeholder() } }
            <div>
                <Replacement {key} old={Rc::new(old.clone())} new={conflict.imported.clone()}
                    is_incomplete={outcome.n_errors > 0} {on_replace} {on_keep_both} />
            </div>
        </div>
    }
}
