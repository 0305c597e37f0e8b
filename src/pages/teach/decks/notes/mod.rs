//! "Your notes": the text on the left, and the cards that were found in it on the right. A file of any format goes the
//! same way.

mod coverage;
mod preview;
mod source;

use faultline_platform::content::{self, TextBundle};
use faultline_platform::file_import::ImportBlocked;
use faultline_platform::format::pluralise;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_platform::{browser, file_import};
use faultline_study::decks::{CardDraft, DecksHandle, N_CARDS_MAX, ParsedDeck, card_to_draft};
use faultline_study::progress::{ProgressHandle, use_progress};
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy;
use faultline_ui::lazy_view;
use faultline_ui::widgets::dynamic_text;
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use self::coverage::Coverage;
use self::preview::{Adopted, Preview, offered_cards, usual_forms};
use self::source::{Source, source_field};
use super::adding::{Addition, Conflict, conflict_prompt, prepare};

const EXAMPLE: &str = include_str!("example.md");
/// Selector of the message about the last step.
const MESSAGE: &str = ".notes-found .message";

lazy_view! { static PARSER: Source => Result<ParsedDeck, ImportBlocked> = own_decks_parser::load_deck_parser(Source::parse); }

/// What has happened since the text last changed.
#[derive(Clone, Default, PartialEq)]
enum Outcome {
    #[default]
    None,
    /// A file could not be opened.
    Refused(String),
    Conflict(Conflict),
    Added(String),
}

#[derive(Properties, PartialEq)]
pub struct NotesProps {
    pub decks: DecksHandle,
}

#[component]
pub fn Notes(NotesProps { decks }: &NotesProps) -> Html {
    let progress = use_progress();
    let source = use_state(Source::kept);
    let outcome = use_state(Outcome::default);
    let adopted = use_state(Adopted::new);
    file_import::use_prefetch_importers();

    let parser = use_lazy(&PARSER);
    let parse = parser.get();
    let parsed = use_memo(((*source).clone(), parse.is_some()), |(source, _)| {
        parse.map_or_else(|| Ok(ParsedDeck::default()), |parse| parse(source))
    });
    let coverage = use_memo(TextBundle::Search.is_loaded(), |_| Coverage::new());
    let offered = (*parsed).as_ref().map(|deck| offered_cards(deck, &coverage)).unwrap_or_default();
    let course_cards = use_course_cards(offered.intersection(&adopted).copied().collect());

    let on_change = {
        let source = source.setter();
        let outcome = outcome.setter();
        Callback::from(move |changed: Source| {
            changed.keep();
            source.set(changed);
            outcome.set(Outcome::None);
        })
    };
    let on_file = file_opener(&on_change, outcome.setter());
    let is_complete = (*parsed).as_ref().is_ok_and(|deck| deck.n_skipped() == 0);
    let on_store = storer(decks, &progress, is_complete.then(|| on_change.clone()), outcome.setter());

    let on_adopt = {
        let adopted = adopted.setter();
        let outcome = outcome.setter();
        Callback::from(move |cards| {
            adopted.set(cards);
            outcome.set(Outcome::None);
        })
    };
    let found = match (&*outcome, &*parsed) {
        (Outcome::Conflict(conflict), _) => conflict_prompt(conflict, decks, &on_store),
        _ if parse.is_none() && !source.text.is_empty() => parser.message(),
        (_, Err(blocked)) => blocked_view(blocked, &source, &on_change),
        (_, Ok(deck)) if deck.n_questions() == 0 => no_questions(&source, &on_change),
        (_, Ok(deck)) => Preview { parsed: deck, coverage: &coverage, adopted: &adopted, on_adopt: &on_adopt }.view(),
    };
    let message = match &*outcome {
        Outcome::None => "",
        Outcome::Refused(message) | Outcome::Added(message) | Outcome::Conflict(Conflict { message, .. }) => message,
    };

    let main_button = match (&*outcome, (*parsed).as_ref().ok().zip(course_cards)) {
        (Outcome::Added(_), _) => {
            html! { <Link to={Route::Quiz} class="button primary">{ "Continue to Quiz" }{ icon(icon::ARROW) }</Link> }
        }
        (Outcome::Conflict(_), _) => Html::default(),
        (_, ready) => {
            add_button(ready.map(|(deck, more)| with_cards(deck, more)), &source, decks, on_store, outcome.setter())
        }
    };

    // A browser allows a drop only where `dragover` is cancelled.
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    let ondrop = {
        let on_file = on_file.clone();
        Callback::from(move |event: DragEvent| {
            if let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0)) {
                event.prevent_default();
                on_file.emit(file);
            }
        })
    };

    html! {
        <div class="notes-table" {ondragover} {ondrop}>
            { source_field(&source, (*parsed).as_ref().ok(), &on_change) }
            <section class="notes-found" tabindex="0" aria-label="Questions found">
                <p class="message" tabindex="-1" data-announce="" hidden={message.is_empty()}>{ dynamic_text(message.to_owned()) }</p>
                <div>{ found }</div>
            </section>
            <div class="notes-actions">{ file_picker(on_file) }<div>{ main_button }</div></div>
        </div>
    }
}

/// Returns the course's cards with these ids, once they have loaded. Also loads the questions that the course covers.
#[hook]
fn use_course_cards(ids: Vec<&'static str>) -> Option<Vec<CardDraft>> {
    let mut bundles = vec![TextBundle::Search];
    for bundle in ids.iter().filter_map(|id| content::topic_of_card(id)).map(TextBundle::Cards) {
        bundles.extend(Some(bundle).filter(|bundle| !bundles.contains(bundle)));
    }
    use_text_bundles(bundles);

    ids.into_iter().map(|id| content::card(id).and_then(card_to_draft)).collect()
}

fn with_cards(parsed: &ParsedDeck, more: Vec<CardDraft>) -> ParsedDeck {
    let mut all = parsed.clone();
    all.cards.extend(more.into_iter().filter(|card| parsed.cards.iter().all(|own| own.id != card.id)));
    all.cards.truncate(N_CARDS_MAX);
    all
}

fn add_button(
    parsed: Option<ParsedDeck>,
    source: &Source,
    decks: &DecksHandle,
    on_store: Callback<Addition>,
    set_outcome: UseStateSetter<Outcome>,
) -> Html {
    let Some(parsed) = parsed.filter(|parsed| !parsed.cards.is_empty()) else {
        return html! { <button type="button" class="primary" disabled=true>{ "Add cards" }</button> };
    };

    let name = format!("Add {}", pluralise(parsed.cards.len(), "card"));
    let file_name = source.file_name.clone();
    let collection = decks.collection.clone();
    let onclick = Callback::from(move |_: MouseEvent| match prepare(parsed.clone(), &file_name, &collection) {
        Ok(addition) => on_store.emit(addition),
        Err(conflict) => show(&set_outcome, Outcome::Conflict(conflict)),
    });
    html! { <button type="button" class="primary" {onclick}>{ dynamic_text(name) }</button> }
}

fn show(set_outcome: &UseStateSetter<Outcome>, outcome: Outcome) {
    set_outcome.set(outcome);
    browser::focus_after_render(MESSAGE.to_owned(), browser::focus_into_view);
}

/// Returns the callback that stores a deck, and makes it one of the student's topics. With `on_clear`, the text goes.
fn storer(
    decks: &DecksHandle,
    progress: &ProgressHandle,
    on_clear: Option<Callback<Source>>,
    set_outcome: UseStateSetter<Outcome>,
) -> Callback<Addition> {
    let decks = decks.clone();
    let progress = progress.clone();
    Callback::from(move |Addition { deck, message }| {
        // Until a student chooses topics, all decks are among them.
        let topic_id = deck.topic_id();
        if !progress.selected_topics.is_empty() && !progress.selected_topics.contains(&topic_id) {
            progress.set_selected_topics(progress.selected_topics.iter().cloned().chain([topic_id]).collect());
        }
        decks.put(deck);

        if let Some(on_clear) = &on_clear {
            on_clear.emit(Source::default());
        }
        show(&set_outcome, Outcome::Added(message));
    })
}

fn file_opener(on_change: &Callback<Source>, set_outcome: UseStateSetter<Outcome>) -> Callback<File> {
    let on_change = on_change.clone();
    Callback::from(move |file: File| {
        let on_change = on_change.clone();
        let set_outcome = set_outcome.clone();
        spawn_local(async move {
            let name = file.name();
            match Source::from_file(file).await {
                Ok(source) => on_change.emit(source),
                Err(ImportBlocked::Invalid(error)) => {
                    show(&set_outcome, Outcome::Refused(format!("{name} was not opened. {error}")))
                }
                Err(ImportBlocked::Ambiguous(ambiguity)) => {
                    show(&set_outcome, Outcome::Refused(ambiguity.question.to_owned()))
                }
            }
        });
    })
}

fn file_picker(on_file: Callback<File>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            on_file.emit(file);
        }
        // Otherwise, choosing the same file again would fire no event.
        field.set_value("");
    });

    html! {
        <label class="button file">
            <span>{ "Open a file" }</span>
            <input type="file" accept=".md,.txt,.xlsx,.csv,.toml,.tsv,.gift,text/csv" {onchange} />
        </label>
    }
}

/// Says why the text cannot be read, or asks how to read it.
fn blocked_view(blocked: &ImportBlocked, source: &Source, on_change: &Callback<Source>) -> Html {
    let source = source.clone();
    let (title, body) = match blocked {
        ImportBlocked::Invalid(error) => ("This text has no cards", html! { <p>{ *error }</p> }),
        ImportBlocked::Ambiguous(ambiguity) => {
            let on_choose = on_change.reform(move |options| {
                browser::focus(".notes-found");
                Source { options, ..source.clone() }
            });
            ("This text can be read in more than one way", ambiguity.view(&on_choose))
        }
    };
    html! { <div key={title} data-announce=""><h2>{ title }</h2>{ body }</div> }
}

fn no_questions(source: &Source, on_change: &Callback<Source>) -> Html {
    if !source.text.trim().is_empty() {
        return usual_forms("These notes ask no questions", html! { "Add questions in any of these three ways." });
    }

    let onclick = on_change.reform(|_: MouseEvent| {
        browser::focus(".notes-found");
        Source::from_text(EXAMPLE)
    });
    let example = html! { <button type="button" class="plain" {onclick}>{ "try an example" }</button> };
    usual_forms(
        "Each question becomes a card",
        html! { <>{ "Write them in any of these three ways, or " }{ example }{ "." }</> },
    )
}
