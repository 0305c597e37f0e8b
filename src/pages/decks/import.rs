//! Deck import UI. A file and pasted text go through the same parser.

use web_sys::{Blob, File, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::file_import::{self, Doubt, Reading, Unread};
use crate::study::decks::{self, BYTES_MAX, DecksHandle, Fault, OwnDeck, Read, Shelf, TITLE_MAX};
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::{button, hint, message, nothing};

/// A file or pasted text to import.
#[derive(Debug, Clone, PartialEq)]
pub struct Source {
    /// Name of the source in messages.
    called: String,
    /// File name, which also names the deck unless the text has a title.
    file: String,
    blob: Blob,
    /// The paste area and the deck name field. Both are cleared after an import without errors.
    fields: [NodeRef; 2],
}

impl Source {
    pub fn file(file: File) -> Source {
        let name = file.name();
        Source { called: name.clone(), file: name, blob: file.into(), fields: Default::default() }
    }
}

/// Result of the last import.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Opened {
    message: String,
    faults: Vec<Fault>,
    n_faults: usize,
    /// Notes about content that was deliberately skipped.
    notes: Vec<String>,
    /// Set if the source is ambiguous and the user has to choose an interpretation.
    doubt: Option<(Source, Doubt)>,
    /// The imported deck, if its name is taken and the user has to choose between replacing and keeping both.
    rival: Option<OwnDeck>,
    fields: [NodeRef; 2],
}

impl Opened {
    /// Clears the paste fields, unless their text has errors to fix.
    fn finish(&self) {
        if self.n_faults > 0 {
            return;
        }
        let [text, name] = &self.fields;
        if let (Some(text), Some(name)) = (text.cast::<HtmlTextAreaElement>(), name.cast::<HtmlInputElement>()) {
            text.set_value("");
            name.set_value("");
        }
    }
}

/// Verb phrase for the message shown when a deck is replaced.
const REPLACED: &str = "replaced, with what you know of its cards";

/// Builds the message for a replaced deck, including how many cards are new.
fn told_replaced(deck: &OwnDeck, shelf: &Shelf) -> String {
    let summary = deck_sentence(deck, REPLACED);
    match shelf.deck(&deck.id).map_or(0, |known| decks::n_new(deck, known)) {
        0 => summary,
        1 => format!("{summary} 1 is new to you."),
        n => format!("{summary} {n} are new to you."),
    }
}

/// Parses `source` asynchronously, stores the deck and reports the outcome.
pub fn open(source: Source, reading: Reading, decks: DecksHandle, opened: UseStateSetter<Opened>) {
    spawn_local(async move {
        let called = &source.called;
        let outcome = match read(&source, reading).await {
            Ok(read) => take(&source, read, &decks),
            Err(Unread::Fault(why)) => {
                Opened { message: format!("{called} was not opened. {why}"), ..Opened::default() }
            }
            Err(Unread::Doubt(doubt)) => {
                let message = format!("{called} can be read in more than one way.");
                Opened { message, doubt: Some((source, doubt)), ..Opened::default() }
            }
        };
        opened.set(outcome);
    });
}

async fn read(source: &Source, reading: Reading) -> Result<Read, Unread> {
    // UTF-16 text takes twice as many bytes.
    if source.blob.size() > 2.0 * BYTES_MAX as f64 {
        return Err(Unread::Fault("It is larger than 1 MB. Put its cards into several files."));
    }
    let readers = file_import::readers().await?;
    let bytes = file_import::bytes_of(&(readers.sheets)(source.blob.clone()).await).await?;
    decks::read(&source.file, &(readers.text)(&bytes, reading)?, reading)
}

/// Stores the parsed deck, unless it is empty or conflicts with an existing deck.
fn take(source: &Source, read: Read, decks: &DecksHandle) -> Opened {
    let (faults, n_faults, n, notes) = (read.faults.clone(), read.n_faults, read.cards.len(), read.notes.clone());
    let has_title = read.title.is_some();
    let mut deck = read.into_deck(&source.file, browser::moment().at);
    let known = decks.shelf.deck(&deck.id);
    let fields = source.fields.clone();
    let opened = |message, rival| Opened { message, faults, n_faults, notes, rival, doubt: None, fields };
    if let Some(known) = known {
        decks::recognise(&mut deck, known);
        // CSV has no place for a title, so keep the existing one.
        if !has_title {
            deck.title.clone_from(&known.title);
        }
    }
    if n == 0 {
        let message = format!("{} has no card that could be read; nothing has changed.", source.called);
        return opened(message, None);
    }
    if let Some(known) = known.filter(|known| known.cards != deck.cards) {
        let message = format!("You already have a deck of this name. {}", deck_sentence(known, "is unchanged"));
        return opened(message, Some(deck));
    }
    let opened = opened(deck_sentence(&deck, if known.is_some() { REPLACED } else { "opened" }), None);
    decks.put(deck);
    opened.finish();
    opened
}

/// Formats a deck's title, what happened to it and its card count.
fn deck_sentence(deck: &OwnDeck, verb: &str) -> String {
    match deck.cards.len() {
        1 => format!("“{}” {verb}: 1 card.", deck.title),
        n => format!("“{}” {verb}: {n} cards.", deck.title),
    }
}

/// Renders the file picker and the paste area.
pub fn opening(decks: &DecksHandle, opened: &UseStateSetter<Opened>, fields: &[NodeRef; 2]) -> Html {
    let [text, name] = fields;
    let on_file = {
        let (decks, opened) = (decks.clone(), opened.clone());
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = field.files().and_then(|files| files.get(0)) {
                open(Source::file(file), Reading::default(), decks.clone(), opened.clone());
            }
            field.set_value("");
        })
    };
    let on_paste = {
        let (decks, opened, fields) = (decks.clone(), opened.clone(), fields.clone());
        Callback::from(move |_: MouseEvent| {
            let [text, name] = &fields;
            let text = text.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            let name = name.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
            if let Some(blob) = browser::blob_of(&text) {
                // Add an extension, or the text after the name's last dot would be taken for one.
                let file = if name.trim().is_empty() { name } else { format!("{name}.txt") };
                let source = Source { called: "The text".to_owned(), file, blob, fields: fields.clone() };
                open(source, Reading::default(), decks.clone(), opened.clone());
            }
        })
    };
    html! {
        <div class="opening">
            <div>
                <label class="button file primary">
                    <span>{ "Open a file" }</span>
                    <input type="file" accept=".xlsx,.csv,.toml,.tsv,.txt,.gift,text/csv" onchange={on_file} />
                </label>
                { hint("A table (.xlsx or CSV), TOML, GIFT, Aiken, or a text file from Anki or Quizlet, up to 1 MB and 2,000 cards. You can \
                       also drop it on this page.") }
            </div>
            <div>
                <div class="field">
                    <label for="pasted">{ "Or paste cards" }</label>
                    <textarea ref={text.clone()} id="pasted" rows="4" spellcheck="false" aria-describedby="pasted-hint" />
                    <p id="pasted-hint" class="hint">
                        { "Two columns of a spreadsheet, lines from Quizlet or Anki, or texts with Q: and A: before them." }
                    </p>
                </div>
                <div class="transfer">
                    <label class="field">
                        <span>{ "Name of the deck" }</span>
                        <input ref={name.clone()} type="text" maxlength={TITLE_MAX.to_string()} placeholder="My deck" />
                    </label>
                    <button type="button" onclick={on_paste}>{ "Add the deck" }</button>
                </div>
            </div>
        </div>
    }
}

/// Renders the outcome of the last import, with its errors.
pub fn account(opened: &Opened, decks: &DecksHandle, setter: &UseStateSetter<Opened>) -> Html {
    let doubt = opened.doubt.as_ref().map_or_else(nothing, |(source, doubt)| {
        let (source, decks, setter) = (source.clone(), decks.clone(), setter.clone());
        doubt.view(&Callback::from(move |reading| open(source.clone(), reading, decks.clone(), setter.clone())))
    });
    let fault = |fault: &Fault| {
        let place = format!("{}:{}", fault.place.line, fault.place.column);
        Row { class: "", name: text(place), cells: vec![message(&fault.what)] }
    };
    let n_more = opened.n_faults - opened.faults.len();
    html! {
        <div>
            <p class="message" role="status">{ &opened.message }{ match opened.n_faults {
                0 => String::new(),
                1 => " One thing could not be used as it stands.".to_owned(),
                n => format!(" {n} things could not be used as they stand."),
            } }</p>
            { for opened.notes.iter().map(|note| html! { <p class="hint">{ message(note) }</p> }) }
            { doubt }
            { rivals(opened, decks, setter) }
            if opened.faults.is_empty() {
                { nothing() }
            } else {
                { table("What could not be used", &head(&["Line:column", "What, and what would be right"]),
                    opened.faults.iter().map(fault).collect()) }
            }
            { if n_more > 0 { hint(format!("and {n_more} more")) } else { nothing() } }
        </div>
    }
}

/// Asks whether to replace the existing deck or keep both.
fn rivals(opened: &Opened, decks: &DecksHandle, set: &UseStateSetter<Opened>) -> Html {
    let Some(rival) = &opened.rival else { return nothing() };
    let put = |name: &'static str, deck: OwnDeck, message: String| {
        let (decks, set) = (decks.clone(), set.clone());
        let next = Opened { message, rival: None, ..opened.clone() };
        let onclick = Callback::from(move |_| {
            decks.put(deck.clone());
            next.finish();
            set.set(next.clone());
        });
        button(name, onclick)
    };
    let beside = decks.shelf.beside(rival);
    let message = deck_sentence(&beside, "opened");
    html! {
        <p class="actions">
            { put("Replace it", rival.clone(), told_replaced(rival, &decks.shelf)) }
            { put("Keep both", beside, message) }
        </p>
    }
}
