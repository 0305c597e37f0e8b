//! Exports the course's cards for Anki, Moodle and other tools, or prints them as a worksheet. A narrower selection is
//! kept in the query string, where a link may also name other topics.

use faultline_platform::browser;
use faultline_platform::content::{TextBundle, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Site, use_site};
use faultline_platform::query::{QUERY_MAX, QueryParams, with_value};
use faultline_platform::query_values::choice_name;
use faultline_platform::route::Route;
use faultline_study::decks::{DecksHandle, StorageStatus};
use faultline_study::exam::Askable;
use faultline_study::export::{Export, Format};
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::{checkbox, dynamic_text, hint, select, status};
use yew::prelude::*;

use super::card_picker::{CardPicker, Offers};
use super::items::Contents;
use super::selection::{Entry, KINDS, KindFilter, Selection};
use super::worksheet::worksheet;
use crate::pages::common::query_state::{QueryState, use_query_state};
use crate::pages::teach::packages::CHALLENGES_QUERY;

/// Error shown if a change would make the query string too long.
const QUERY_TOO_LONG: &str = "That is too many individual cards for one link. Add their topic to your course, then \
                              untick the cards you do not want.";
/// More topics than this are counted rather than named.
const N_NAMED_TOPICS_MAX: usize = 3;

/// A way to take the cards away.
struct ExportOutput {
    name: &'static str,
    /// The file format, or `None` for paper.
    format: Option<Format>,
    /// The label of the button.
    action: &'static str,
    help: &'static str,
}

const OUTPUTS: [ExportOutput; 5] = [
    ExportOutput { name: "Paper", format: None, action: "Print", help: "A worksheet, with or without the answers." },
    ExportOutput {
        name: "Anki",
        format: Some(Format::Anki),
        action: "Download for Anki",
        help: "A text file for File › Import. Importing a newer file updates the cards and keeps their schedules. If \
               your Anki is not in English, choose its basic note type in the import dialogue.",
    },
    ExportOutput {
        name: "Moodle",
        format: Some(Format::Moodle),
        action: "Download for Moodle",
        help: "XML for the question bank, with a category for each topic. A calculation has its own, with up to five \
               variants to draw from. Recall cards become essay questions. Delete the old “Faultline” category before you import again.",
    },
    ExportOutput {
        name: "GIFT",
        format: Some(Format::Gift),
        action: "Download as GIFT",
        help: "Plain text that Moodle and other systems read, and that is easy to edit by hand.",
    },
    ExportOutput {
        name: "CSV",
        format: Some(Format::Csv),
        action: "Download as CSV",
        help: "One row per card, for a spreadsheet. Text that looks like a formula starts with an apostrophe. “Your own \
               decks” can open the file again.",
    },
];

#[derive(Properties, PartialEq)]
pub struct CardExportProps {
    pub contents: Contents,
    pub decks: DecksHandle,
}

/// The form that exports the chosen cards to a file, or prints them as a worksheet.
#[component]
pub fn CardExport(CardExportProps { contents, decks }: &CardExportProps) -> Html {
    let site = use_site();
    let query = &site.location.query;
    let mut all_topics = decks.all_topics();
    let course_topics = contents.topics_among(&all_topics);
    // The course's topics come first, in its order.
    all_topics.sort_by_key(|topic| course_topics.iter().position(|own| own == topic).unwrap_or(usize::MAX));

    let (mut selection, mut warnings) = Selection::from_query(query, &all_topics);
    let course_has_topics = !course_topics.is_empty();
    let follows_course = course_has_topics && !QueryParams::parse(query).has("topics");
    if follows_course {
        selection.topics.clone_from(&course_topics);
    }
    // A query that adds a story or opens a package is meant for the course builder, and is not a selection.
    let is_builder_query = query.starts_with(super::ADD) || query == CHALLENGES_QUERY;
    if is_builder_query || decks.status == StorageStatus::NotLoaded {
        warnings.clear();
    }

    let sources = selection.sources(&all_topics);
    let loading = use_text_bundles(sources.iter().copied().map(TextBundle::Cards).collect());
    let message = use_state(String::new);
    let output_index = use_state(|| 0);
    let latest = use_query_state(&selection);
    let change = selection_changer(latest, course_topics, site.replace_query.clone(), message.setter());

    let cards = selection.entries(&all_topics);
    let is_loaded = sources.iter().all(|topic| TextBundle::Cards(topic).texts().is_some());
    let output = &OUTPUTS[*output_index];
    let is_for_paper = output.format.is_none();
    let sheet = (is_loaded && is_for_paper).then(|| worksheet(&cards, &sources, selection.has_answers));

    html! {
        <div class="card-export">
            { query_warnings(&warnings) }
            { sources_note(&site, &sources, course_has_topics, follows_course) }
            { format_select(&output_index) }
            { hint(output.help) }
            { selection_form(&selection, &all_topics, is_for_paper, change) }
            <div class="actions">
                { export_button(&site, output, &cards, is_loaded, message.setter()) }
                { status(format!("{} chosen.", pluralise(cards.len(), "card"))) }
            </div>
            <p class="message" data-announce="">{ &*message }</p>
            { loading.error_view() }
            <div>{ for sheet }</div>
        </div>
    }
}

/// Returns the function that changes the selection and writes it to the URL, if it fits there.
fn selection_changer(
    latest: QueryState<Selection>,
    of_course: Vec<&'static Topic>,
    replace_query: Callback<String>,
    message: UseStateSetter<String>,
) -> impl Fn(&dyn Fn(&mut Selection)) + Clone {
    move |change| {
        let before = latest.borrow().clone();
        change(&mut latest.borrow_mut());

        let query = latest.borrow().to_query();
        let is_whole_course = !of_course.is_empty() && latest.borrow().topics == of_course;
        let query = if is_whole_course { with_value(&query, "topics", None) } else { query };
        if query.len() > QUERY_MAX {
            latest.replace(before);
            return message.set(QUERY_TOO_LONG.to_owned());
        }
        replace_query.emit(query);
    }
}

/// Says where the cards are from, unless they follow the course, and leads back to the course's if it `has_topics`.
fn sources_note(site: &Site, sources: &[&'static Topic], has_topics: bool, follows_course: bool) -> Html {
    let titles: Vec<&str> = sources.iter().map(|topic| topic.title).collect();
    let from = if titles.len() <= N_NAMED_TOPICS_MAX { titles.join("; ") } else { pluralise(titles.len(), "topic") };
    let onclick = site.replace_query.reform(|_: MouseEvent| String::new());

    html! {
        <p class="hint" hidden={follows_course || titles.is_empty() && !has_topics}>
            <span hidden={titles.is_empty()}>{ dynamic_text(format!("These cards are from {from}. ")) }</span>
            <button type="button" class="plain" hidden={!has_topics} {onclick}>{ "Use your course’s cards" }</button>
        </p>
    }
}

fn format_select(nth_output: &UseStateHandle<usize>) -> Html {
    let formats = OUTPUTS.iter().enumerate().map(|(nth, output)| (nth.to_string(), output.name.to_owned())).collect();
    let setter = nth_output.setter();
    let on_select = Callback::from(move |nth: String| setter.set(nth.parse().unwrap_or_default()));
    select("Format", formats, &nth_output.to_string(), on_select)
}

/// Renders the form for card kinds, individual cards and whether to print answers.
fn selection_form(
    selection: &Selection,
    all_topics: &[&'static Topic],
    is_for_paper: bool,
    change: impl Fn(&dyn Fn(&mut Selection)) + Clone + 'static,
) -> Html {
    let kind_select = {
        let change = change.clone();
        let options = [("all", "All"), ("choices", "With choices"), ("recall", "Without choices")];
        let options = options.map(|(word, name)| (word.to_owned(), name.to_owned())).to_vec();
        let on_select = Callback::from(move |word: String| {
            let chosen = KINDS.iter().find(|(known, _)| *known == word).map_or(KindFilter::All, |(_, kinds)| *kinds);
            change(&|selection| selection.kinds = chosen);
        });
        select("Cards", options, choice_name(selection.kinds, KINDS), on_select)
    };
    let on_toggle = {
        let change = change.clone();
        let all = all_topics.to_vec();
        Callback::from(move |(picked, is_on): (Vec<Askable>, bool)| {
            change(&|selection| selection.set_picked(&picked, is_on, &all));
        })
    };
    let answers_checkbox = checkbox("answers", "Print the answers".to_owned(), selection.has_answers, move |is_on| {
        change(&|selection| selection.has_answers = is_on);
    });

    html! {
        <div class="choosing">
            <div class="fields">{ kind_select }<div hidden={!is_for_paper}>{ answers_checkbox }</div></div>
            <CardPicker offers={Offers::AllCards} all_topics={all_topics.to_vec()} listed_topics={selection.sources(all_topics)}
                chosen={selection.ids(all_topics)} {on_toggle} />
        </div>
    }
}

fn export_button(
    site: &Site,
    output: &ExportOutput,
    cards: &[Entry],
    is_loaded: bool,
    message: UseStateSetter<String>,
) -> Html {
    let disabled = !is_loaded || cards.is_empty();
    let format = output.format;
    let cards = cards.to_vec();
    let root = site.href(&Route::Home, "");
    let onclick = Callback::from(move |_: MouseEvent| match format {
        Some(format) => message.set(save(format, &Export { cards: cards.clone(), root: browser::absolute_url(&root) })),
        None => browser::print(),
    });
    html! { <button type="button" class="primary" {onclick} {disabled}>{ dynamic_text(output.action) }</button> }
}

/// Saves the file, and says how that went.
fn save(format: Format, export: &Export) -> String {
    let (name, mime) = format.file();
    match browser::save_file(name, mime, &format.write(export)) {
        Ok(()) => format!("{} saved as {name}.", pluralise(export.cards.len(), "card")),
        Err(_) => "The browser did not let the page save a file.".to_owned(),
    }
}
