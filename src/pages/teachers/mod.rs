//! The page for teachers: exports a selection of cards for Anki, Moodle and other tools, or as a printable worksheet.
//! The selection is kept in the query string.

mod card_picker;
mod lecture_list;
mod selection;

use yew::prelude::*;

use super::downloads::{packages, single_file};
use super::query_state::use_query_state;
use super::topic_checkboxes::{checkbox, topic_checkboxes};
use crate::content::{Card, Inline, TextBundle, Topic};
use crate::platform::browser;
use crate::platform::loader::{LoadState, use_text_bundles};
use crate::platform::markup::html;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::QUERY_MAX;
use crate::platform::query_values::choice_name;
use crate::platform::route::Route;
use crate::study::decks::{StorageStatus, use_decks};
use crate::study::export::{self, Export, Format};
use crate::study::practice::NumericQuestion;
use crate::study::shuffle::shuffled;
use crate::ui::format::pluralise;
use crate::ui::notice::query_warnings;
use crate::ui::rich_text::definition;
use crate::ui::widgets::{client_only, select};
use card_picker::CardPicker;
use selection::{Entry, KINDS, KindFilter, Selection};

/// Help text for each export format.
const FORMAT_HELP: [(&str, &str); 5] = [
    (
        "Anki",
        "a text file for File, Import. Every card keeps its id, so importing a later file updates the cards that are \
         there and leaves their schedules alone.",
    ),
    (
        "Moodle",
        "an XML file for the question bank, with a category a topic. Cards with choices become multiple-choice \
         questions in which each wrong choice says what is wrong with it; cards without become essays, with the answer \
         for the teacher who marks them. Moodle adds every question again when you import a second file, so delete the old \
         category “Faultline” first.",
    ),
    ("GIFT", "the same as plain text, which Moodle and other systems read, and which is easily edited by hand."),
    (
        "Spreadsheet",
        "a table of plain words, a line a card. An apostrophe stands before a text that a spreadsheet would compute. \
         “Your own decks” opens the table again.",
    ),
    ("Paper", "the questions below, with or without their answers. Links in the files lead back to this site."),
];

#[component]
pub fn TeachersPage() -> Html {
    let site = use_site();
    let decks = use_decks();
    let all_topics = decks.all_topics();
    let (selection, warnings) = Selection::from_query(&site.location.query, &all_topics);
    let warnings = if decks.status == StorageStatus::NotLoaded { Vec::new() } else { warnings };
    let sources = selection.sources(&all_topics);
    let loading = use_text_bundles(sources.iter().copied().map(TextBundle::Cards).collect());
    let message = use_state(String::new);
    let latest = use_query_state(&selection);
    let change = {
        let (site, message) = (site.clone(), message.setter());
        move |change: &dyn Fn(&mut Selection)| {
            let before = latest.borrow().clone();
            change(&mut latest.borrow_mut());
            let query = latest.borrow().to_query();
            if query.len() > QUERY_MAX {
                latest.replace(before);
                return message.set(QUERY_TOO_LONG.to_owned());
            }
            site.replace_query.emit(query);
        }
    };
    let cards = selection.entries(&all_topics);
    let is_loaded = sources.iter().all(|topic| TextBundle::Cards(topic).texts().is_some());
    let root = site.href(&Route::Home, "");
    let save = {
        let (cards, message, root) = (cards.clone(), message.setter(), root.clone());
        move |format: Format| {
            let export = Export { cards: cards.clone(), root: browser::absolute_url(&root) };
            let (name, mime) = format.file();
            message.set(match browser::save_file(name, mime, &format.write(&export)) {
                Ok(()) => format!("{} saved as {name}.", pluralise(export.cards.len(), "card")),
                Err(_) => "The browser did not let the page save a file.".to_owned(),
            });
        }
    };
    html! {
        <div class="page teachers">
            <h1 tabindex="-1">{ "For teachers" }</h1>
            <p class="lead">{ "Show it in the lecture, set it as homework, ask it in an exam." }</p>
            { overview() }
            { packages(&root) }
            { single_file(&root) }
            <h2>{ "Cards for other programs" }</h2>
            { query_warnings(&warnings) }
            <ul>{ for FORMAT_HELP.iter().map(|(name, meaning)| html! {
                <li key={*name}><strong>{ *name }</strong>{ ": " }{ *meaning }</li>
            }) }</ul>
            { client_only(|| html! {
                <>
                    { selection_form(&selection, &all_topics, change) }
                    <p role="status">{ format!("{} chosen.", pluralise(cards.len(), "card")) }</p>
                    { export_buttons(is_loaded && !cards.is_empty(), save) }
                    <p class="message" role="status">{ &*message }</p>
                    { worksheet(&cards, &sources, selection.has_answers, if is_loaded { None } else { Some(&loading) }) }
                </>
            }) }
            { terms(&root) }
        </div>
    }
}

/// Renders an overview of the features, in the order a lecturer would use them.
fn overview() -> Html {
    html! {
        <dl class="week">
            <dt>{ "Show" }</dt>
            <dd>
                { "Choose a lab below. Its story fills the screen, the hall raises hands for A, B or C, and the run answers. The \
                   keys of a remote lead on and back. Every lab also has a button “Present”: for each of its questions and \
                   challenges, and under “Share” for a run that you have prepared. The address then leads to that screen." }
                { lecture_list::lecture_list() }
            </dd>
            <dt>{ "Set as homework" }</dt>
            <dd>
                { "Every link to a lab keeps its settings and its run. " }
                <Link to={Route::EmbedBuilder}>{ "Make an embed" }</Link>
                { " for a page of your own, or see " }
                <Link to={Route::Embedding}>{ "where it goes, step by step" }</Link>
                { ". Packages for course systems are below." }
            </dd>
            <dt>{ "Examine" }</dt>
            <dd>
                { "Make an " }<Link to={Route::Exam}>{ "exam" }</Link>
                { " and send its link: everybody gets the same questions. Then put the reports of your students into " }
                <Link to={Route::ClassResults}>{ "Results of a class" }</Link>
                { ". It is good for practice. Those who look into the program of a page can find the answers, so do not grade by it." }
            </dd>
            <dt>{ "Print, or take to other programs" }</dt>
            <dd>{ "All cards are below, for Anki, Moodle, a spreadsheet or paper." }</dd>
        </dl>
    }
}

/// Renders the statements on licences, browsers, privacy and accessibility.
fn terms(root: &str) -> Html {
    html! {
        <section aria-labelledby="terms">
            <h2 id="terms">{ "Licence, privacy, accessibility" }</h2>
            <p>
                <strong>{ "Licence. " }</strong>
                { "Our texts, pictures and code are under the MIT licence. You may use, change and print them, also in your slides. \
                   The libraries and fonts that Faultline includes have " }
                <a href={format!("{root}LICENSE.txt")}>{ "their own licences" }</a>{ "." }
            </p>
            <p>
                <strong>{ "Browsers. " }</strong>
                { "Labs and cards need Safari or iOS 16.4, Firefox 121 or Chrome 111, or a later version." }
            </p>
            <p>
                <strong>{ "Privacy. " }</strong>
                { "There is no account, no cookie and no tracking. Answers and decks stay in the reader’s browser, and pages load \
                   nothing from other hosts. Like every web server, the host of this site may log which addresses asked for pages." }
            </p>
            <p>
                <strong>{ "Accessibility. " }</strong>
                { "We aim at WCAG 2.2, level AA. Every kind of page is tested in both themes. Labs can be used by keyboard alone, \
                   their pictures are also told in words, and nothing moves by itself where less motion is asked for." }
            </p>
        </section>
    }
}

/// Error shown if a change would make the query string too long.
const QUERY_TOO_LONG: &str =
    "A link has no room for so many single cards. Tick their topic, and untick the cards you do not want.";

/// Renders the form for topics, card kinds, individual cards and whether to print answers.
fn selection_form(
    selection: &Selection,
    all_topics: &[&'static Topic],
    change: impl Fn(&dyn Fn(&mut Selection)) + Clone + 'static,
) -> Html {
    let topics = {
        let (change, all) = (change.clone(), all_topics.to_vec());
        topic_checkboxes(all_topics, &selection.topics, move |topic, is_on| {
            change(&|selection| selection.set_topic(topic, is_on, &all));
        })
    };
    let kinds = {
        let change = change.clone();
        let options = [("all", "All"), ("choices", "With choices"), ("recall", "Without choices")];
        let options = options.map(|(word, name)| (word.to_owned(), name.to_owned())).to_vec();
        let on_select = Callback::from(move |word: String| {
            let chosen = KINDS.iter().find(|(known, _)| *known == word).map_or(KindFilter::All, |(_, kinds)| *kinds);
            change(&|selection| selection.kinds = chosen);
        });
        select("Cards", options, choice_name(selection.kinds, KINDS), on_select)
    };
    let on_toggle_cards = {
        let (change, all) = (change.clone(), all_topics.to_vec());
        Callback::from(move |(entries, is_on): (Vec<Entry>, bool)| {
            change(&|selection| selection.set_cards(&entries, is_on, &all));
        })
    };
    let answers = checkbox("answers", "Answers on the sheet".to_owned(), selection.has_answers, move |is_on| {
        change(&|selection| selection.has_answers = is_on);
    });
    html! {
        <div class="choosing">
            { topics }
            <div class="fields">{ kinds }{ answers }</div>
            <CardPicker selection={selection.clone()} all_topics={all_topics.to_vec()} {on_toggle_cards} />
        </div>
    }
}

/// Renders a download button for each format, and the print button.
fn export_buttons(is_enabled: bool, save: impl Fn(Format) + Clone + 'static) -> Html {
    let file = |format: Format| {
        let save = save.clone();
        let onclick = Callback::from(move |_: MouseEvent| save(format));
        let name = match format {
            Format::Anki => "Anki (text)",
            Format::Moodle => "Moodle (XML)",
            Format::Gift => "GIFT",
            Format::Csv => "Spreadsheet (CSV)",
        };
        html! { <button key={name} type="button" {onclick} disabled={!is_enabled}>{ name }</button> }
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    html! {
        <div class="transfer">
            { for Format::ALL.into_iter().map(file) }
            <button type="button" onclick={print} disabled={!is_enabled}>{ "Print the sheet" }</button>
        </div>
    }
}

/// Renders the printable worksheet.
fn worksheet(cards: &[Entry], sources: &[&'static Topic], has_answers: bool, loading: Option<&LoadState>) -> Html {
    if let Some(loading) = loading {
        return loading.view();
    }
    let section = |topic: &&'static Topic| {
        let in_topic = cards.iter().filter(|(card_topic, _)| card_topic == topic);
        let entries: Vec<Html> = in_topic.map(|(_, card)| entry(card, has_answers)).collect();
        html! {
            <section key={topic.id} hidden={entries.is_empty()}>
                <h2>{ topic.title }</h2>
                <ol>{ for entries }</ol>
            </section>
        }
    };
    html! {
        <div class="sheet">
            <p class="for-name" hidden={has_answers}><span>{ "Name" }</span><span>{ "Date" }</span></p>
            { for sources.iter().map(section) }
        </div>
    }
}

fn entry(card: &'static Card, has_answers: bool) -> Html {
    let order = if card.distractors.is_empty() { Vec::new() } else { shuffled(card.distractors.len() + 1, &card.id) };
    let choice = |at: &usize| {
        let text = if *at == 0 { &card.answer } else { &card.distractors[*at - 1].text };
        let mark = if has_answers && *at == 0 { "✓ " } else { "" };
        html! { <li key={*at}>{ mark }{ definition(text) }</li> }
    };
    // A printed numeric card uses the same fixed seed as the exported files.
    let numeric = NumericQuestion::from_card(card, export::SEED);
    let render_text = |text: &[Inline]| match &numeric {
        Some(numeric) => definition(&numeric.text(text)),
        None => definition(text),
    };
    let steps = export::steps(card);
    let step = |(_, text): &(usize, &'static [Inline])| html! { <li>{ definition(text) }</li> };
    html! {
        <li key={card.id.clone()}>
            <p>{ render_text(&card.prompt) }</p>
            <ol type="A" hidden={order.is_empty()}>{ for order.iter().map(choice) }</ol>
            <ul hidden={steps.is_empty()}>{ for steps.iter().map(step) }</ul>
            <p class="room" hidden={has_answers || !order.is_empty() || !steps.is_empty()} />
            <p class="answer" hidden={!has_answers || !order.is_empty()}>{ render_text(&card.answer) }</p>
            <p class="why" hidden={!has_answers || card.why.is_empty()}>{ render_text(&card.why) }</p>
        </li>
    }
}
