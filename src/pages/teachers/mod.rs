//! The page for teachers: exports a selection of cards for Anki, Moodle and other tools, or as a printable worksheet.
//! The selection is kept in the query string.

mod card_picker;
mod lecture_list;
mod selection;

use yew::prelude::*;

use super::downloads::{one_file, packages};
use super::query_state::use_linked;
use super::topic_checkboxes::{checkbox, topic_boxes};
use crate::content::{Card, Inline, Pack, Topic};
use crate::platform::browser;
use crate::platform::loader::{Loading, use_loading};
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::QUERY_MAX;
use crate::platform::query_values::choice_word;
use crate::platform::route::Route;
use crate::study::decks::{Status, use_deck_keeper};
use crate::study::export::{self, Export, Format};
use crate::study::practice::Asked;
use crate::study::shuffle::shuffled;
use crate::ui::format::counted;
use crate::ui::notice::link_notes;
use crate::ui::rich_text::definition;
use crate::ui::widgets::{once_running, select};
use card_picker::Picker;
use selection::{Entry, KINDS, Kinds, Selection};

/// Help text for each export format.
const WHAT_THEY_ARE: [(&str, &str); 5] = [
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
    let decks = use_deck_keeper();
    let known = decks.all_topics();
    let (selection, notes) = Selection::from_query(&site.location.query, &known);
    let notes = if decks.status == Status::Unread { Vec::new() } else { notes };
    let sources = selection.sources(&known);
    let loading = use_loading(sources.iter().copied().map(Pack::Cards).collect());
    let message = use_state(String::new);
    let newest = use_linked(&selection);
    let change = {
        let (site, message) = (site.clone(), message.setter());
        move |change: &dyn Fn(&mut Selection)| {
            let before = newest.borrow().clone();
            change(&mut newest.borrow_mut());
            let query = newest.borrow().to_query();
            if query.len() > QUERY_MAX {
                newest.replace(before);
                return message.set(NO_ROOM.to_owned());
            }
            site.write_query.emit(query);
        }
    };
    let cards = selection.entries(&known);
    let is_whole = sources.iter().all(|topic| Pack::Cards(topic).texts().is_some());
    let root = site.href(&Route::Home, "");
    let save = {
        let (cards, message, root) = (cards.clone(), message.setter(), root.clone());
        move |format: Format| {
            let export = Export { cards: cards.clone(), root: browser::absolute(&root) };
            let (name, kind) = format.file();
            message.set(match browser::save_file(name, kind, &format.write(&export)) {
                Ok(()) => format!("{} saved as {name}.", counted(export.cards.len(), "card")),
                Err(_) => "The browser did not let the page save a file.".to_owned(),
            });
        }
    };
    html! {
        <div class="page teachers">
            <h1 tabindex="-1">{ "For teachers" }</h1>
            <p class="lead">{ "Show it in the lecture, set it as homework, ask it in an exam." }</p>
            { week() }
            { packages(&root) }
            { one_file(&root) }
            <h2>{ "Cards for other programs" }</h2>
            { link_notes(&notes) }
            <ul>{ for WHAT_THEY_ARE.iter().map(|(name, meaning)| html! {
                <li key={*name}><strong>{ *name }</strong>{ ": " }{ *meaning }</li>
            }) }</ul>
            { once_running(|| html! {
                <>
                    { choosing(&selection, &known, change) }
                    <p role="status">{ format!("{} chosen.", counted(cards.len(), "card")) }</p>
                    { formats(is_whole && !cards.is_empty(), save) }
                    <p class="message" role="status">{ &*message }</p>
                    { sheet(&cards, &sources, selection.has_answers, if is_whole { None } else { Some(&loading) }) }
                </>
            }) }
            { terms() }
        </div>
    }
}

/// Renders an overview of the features, in the order a lecturer would use them.
fn week() -> Html {
    html! {
        <dl class="week">
            <dt>{ "Show" }</dt>
            <dd>
                { "Choose a lab below. Its story fills the screen, the hall raises hands for A, B or C, and the run answers. The \
                   keys of a remote lead on and back. Every lab also has a button “Present”: for each of its questions and \
                   challenges, and under “Share” for a run that you have prepared. The address then leads to that screen." }
                { lecture_list::halls() }
            </dd>
            <dt>{ "Set as homework" }</dt>
            <dd>
                { "Every link to a lab keeps its settings and its run. " }
                <Link to={Route::Builder}>{ "Make an embed" }</Link>
                { " for a page of your own, or see " }
                <Link to={Route::Embedding}>{ "where it goes, step by step" }</Link>
                { ". Packages for course systems are below." }
            </dd>
            <dt>{ "Examine" }</dt>
            <dd>
                { "Make an " }<Link to={Route::Exam}>{ "exam" }</Link>
                { " and send its link: everybody gets the same questions. Then put the reports of your students into " }
                <Link to={Route::Class}>{ "Results of a class" }</Link>
                { ". It is good for practice. Those who look into the program of a page can find the answers, so do not grade by it." }
            </dd>
            <dt>{ "Print, or take to other programs" }</dt>
            <dd>{ "All cards are below, for Anki, Moodle, a spreadsheet or paper." }</dd>
        </dl>
    }
}

/// Renders the licence, privacy and accessibility statements.
fn terms() -> Html {
    html! {
        <section aria-labelledby="terms">
            <h2 id="terms">{ "Licence, privacy, accessibility" }</h2>
            <p>
                <strong>{ "Licence. " }</strong>
                { "Texts, pictures and program are under the MIT licence. You may use, change and print them, also in your slides." }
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
const NO_ROOM: &str =
    "A link has no room for so many single cards. Tick their topic, and untick the cards you do not want.";

/// Renders the form for topics, card kinds, individual cards and whether to print answers.
fn choosing(
    selection: &Selection,
    known: &[&'static Topic],
    change: impl Fn(&dyn Fn(&mut Selection)) + Clone + 'static,
) -> Html {
    let topics = {
        let (change, all) = (change.clone(), known.to_vec());
        topic_boxes(known, &selection.topics, move |topic, is_on| {
            change(&|selection| selection.tick_topic(topic, is_on, &all));
        })
    };
    let kinds = {
        let change = change.clone();
        let options = [("all", "All"), ("choices", "With choices"), ("recall", "Without choices")];
        let options = options.map(|(word, name)| (word.to_owned(), name.to_owned())).to_vec();
        let on_select = Callback::from(move |word: String| {
            let chosen = KINDS.iter().find(|(known, _)| *known == word).map_or(Kinds::All, |(_, kinds)| *kinds);
            change(&|selection| selection.kinds = chosen);
        });
        select("Cards", options, choice_word(selection.kinds, KINDS), on_select)
    };
    let on_tick = {
        let (change, all) = (change.clone(), known.to_vec());
        Callback::from(move |(entries, is_on): (Vec<Entry>, bool)| {
            change(&|selection| selection.tick(&entries, is_on, &all));
        })
    };
    let answers = checkbox("answers", "Answers on the sheet".to_owned(), selection.has_answers, move |is_on| {
        change(&|selection| selection.has_answers = is_on);
    });
    html! {
        <div class="choosing">
            { topics }
            <div class="fields">{ kinds }{ answers }</div>
            <Picker selection={selection.clone()} known={known.to_vec()} {on_tick} />
        </div>
    }
}

/// Renders a download button for each format, and the print button.
fn formats(is_possible: bool, save: impl Fn(Format) + Clone + 'static) -> Html {
    let file = |format: Format| {
        let save = save.clone();
        let onclick = Callback::from(move |_: MouseEvent| save(format));
        let name = match format {
            Format::Anki => "Anki (text)",
            Format::Moodle => "Moodle (XML)",
            Format::Gift => "GIFT",
            Format::Csv => "Spreadsheet (CSV)",
        };
        html! { <button key={name} type="button" {onclick} disabled={!is_possible}>{ name }</button> }
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    html! {
        <div class="transfer">
            { for Format::ALL.into_iter().map(file) }
            <button type="button" onclick={print} disabled={!is_possible}>{ "Print the sheet" }</button>
        </div>
    }
}

/// Renders the printable worksheet.
fn sheet(cards: &[Entry], sources: &[&'static Topic], has_answers: bool, loading: Option<&Loading>) -> Html {
    if let Some(loading) = loading {
        return loading.view();
    }
    let of = |topic: &&'static Topic| {
        let own = cards.iter().filter(|(of, _)| of == topic);
        let entries: Vec<Html> = own.map(|(_, card)| entry(card, has_answers)).collect();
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
            { for sources.iter().map(of) }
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
    let asked = Asked::of(card, export::SEED);
    let shown = |text: &[Inline]| match &asked {
        Some(asked) => definition(&asked.text(text)),
        None => definition(text),
    };
    let steps = export::steps(card);
    let step = |(_, text): &(usize, &'static [Inline])| html! { <li>{ definition(text) }</li> };
    html! {
        <li key={card.id.clone()}>
            <p>{ shown(&card.prompt) }</p>
            <ol type="A" hidden={order.is_empty()}>{ for order.iter().map(choice) }</ol>
            <ul hidden={steps.is_empty()}>{ for steps.iter().map(step) }</ul>
            <p class="room" hidden={has_answers || !order.is_empty() || !steps.is_empty()} />
            <p class="answer" hidden={!has_answers || !order.is_empty()}>{ shown(&card.answer) }</p>
            <p class="why" hidden={!has_answers || card.why.is_empty()}>{ shown(&card.why) }</p>
        </li>
    }
}
