//! Picker for individual cards and problems: a search field and a checkbox for each match.

use faultline_platform::content::{TextBundle, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::loader::{LoadState, use_text_bundles};
use faultline_study::exam::Askable;
use faultline_study::export;
use faultline_ui::widgets::{button, placeholder};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::question_list::{CardAnswers, label, question_answers, question_text};
use super::selection::entries;

/// Number of cards shown initially and added by "Show more".
const PAGE_SIZE: usize = 50;

/// What the picker lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Offers {
    AllCards,
    /// The problems, and the cards that a page can mark.
    ExamQuestions,
}

impl Offers {
    fn in_topics(self, topics: &[&'static Topic]) -> Vec<Askable> {
        match self {
            Offers::AllCards => entries(topics).into_iter().map(|(topic, card)| Askable::Card(topic, card)).collect(),
            Offers::ExamQuestions => Askable::in_topics(topics),
        }
    }

    fn noun(self) -> &'static str {
        match self {
            Offers::AllCards => "card",
            Offers::ExamQuestions => "question",
        }
    }
}

#[derive(Properties)]
pub struct CardPickerProps {
    pub offers: Offers,
    pub all_topics: Vec<&'static Topic>,
    /// The topics that are listed until something is searched for. If there are none, all are.
    #[prop_or_default]
    pub listed_topics: Vec<&'static Topic>,
    /// The ids of what is ticked.
    pub chosen: Vec<&'static str>,
    /// Picks the numbers of the calculations. By default they are those of the worksheet.
    #[prop_or(export::SEED)]
    pub seed: u64,
    /// Ticks or unticks the given offers.
    pub on_toggle: Callback<(Vec<Askable>, bool)>,
    /// Whether the list is shown at once, without the button that opens it.
    #[prop_or_default]
    pub is_open: bool,
}

/// Never equal, because the callback is recreated with new behaviour on every render.
impl PartialEq for CardPickerProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The search field and its results. A separate component, so that typing does not re-render the worksheet.
#[component]
pub fn CardPicker(props: &CardPickerProps) -> Html {
    let is_open = use_state(|| props.is_open);
    let search_text = use_state(String::new);
    let n_visible = use_state(|| PAGE_SIZE);
    // What is ticked when a dialogue opens comes first. Later ticks do not move a row.
    let ticked_at_opening = use_state(|| if props.is_open { props.chosen.clone() } else { Vec::new() });
    let topics_to_load = if *is_open { props.all_topics.as_slice() } else { &[] };
    let loading = use_text_bundles(topics_to_load.iter().copied().map(TextBundle::Cards).collect());

    let on_fold = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let list = if *is_open {
        let found = matching(props.offers, &search_text, props.seed, &props.listed_topics, &props.all_topics);
        let on_search = on_search_input(&search_text.setter(), &n_visible.setter());
        result_list(props, &with_first(found, &ticked_at_opening), &n_visible, on_search, &loading)
    } else {
        placeholder()
    };

    html! {
        <div class="picking">
            <button type="button" hidden={props.is_open} onclick={on_fold} aria-expanded={is_open.to_string()}>
                { "Choose individual cards" }
            </button>
            { list }
        </div>
    }
}

/// Moves the offers with the ids in `first` to the front, in that order.
fn with_first(found: Vec<Askable>, first: &[&'static str]) -> Vec<Askable> {
    let mut ordered: Vec<Askable> =
        first.iter().filter_map(|id| found.iter().copied().find(|it| it.id() == *id)).collect();
    ordered.extend(found.into_iter().filter(|it| !first.contains(&it.id())));
    ordered
}

/// Renders the search field and its results.
fn result_list(
    props: &CardPickerProps,
    results: &[Askable],
    n_visible: &UseStateHandle<usize>,
    on_search: Callback<InputEvent>,
    loading: &LoadState,
) -> Html {
    let CardPickerProps { offers, all_topics, chosen, seed, on_toggle, .. } = props;
    let n = results.len();
    let noun = offers.noun();
    let rows = results.iter().take(**n_visible).map(|it| row(*it, *seed, chosen.contains(&it.id()), on_toggle));
    let is_loaded = all_topics.iter().all(|topic| TextBundle::Cards(topic).texts().is_some());

    html! {
        <div>
            <label class="field">
                <span>{ format!("Find {noun}s that mention") }</span>
                <input type="search" oninput={on_search} />
            </label>
            <p data-announce="">{ format!("{} found.", pluralise(n, noun)) }</p>
            <p class="transfer" hidden={n < 2}>
                { toggle_all_button(results, Toggle::Tick, on_toggle) }
                { toggle_all_button(results, Toggle::Untick, on_toggle) }
            </p>
            <ul>{ for rows }</ul>
            { if n > **n_visible { more_button(n_visible) } else { placeholder() } }
            { if is_loaded { placeholder() } else { loading.view() } }
        </div>
    }
}

/// What a button does to all results.
#[derive(Clone, Copy, PartialEq)]
enum Toggle {
    Tick,
    Untick,
}

fn toggle_all_button(results: &[Askable], toggle: Toggle, on_toggle: &Callback<(Vec<Askable>, bool)>) -> Html {
    let is_on = toggle == Toggle::Tick;
    let name = format!("{} all {}", if is_on { "Tick" } else { "Untick" }, results.len());
    let results = results.to_vec();
    let onclick = on_toggle.reform(move |_: MouseEvent| (results.clone(), is_on));
    html! { <button type="button" {onclick}>{ name }</button> }
}

fn more_button(n_visible: &UseStateHandle<usize>) -> Html {
    let n_next = **n_visible + PAGE_SIZE;
    let n_visible = n_visible.setter();
    button("Show more", Callback::from(move |_| n_visible.set(n_next)))
}

fn on_search_input(search_text: &UseStateSetter<String>, n_visible: &UseStateSetter<usize>) -> Callback<InputEvent> {
    let search_text = search_text.clone();
    let n_visible = n_visible.clone();
    Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        search_text.set(field.value());
        n_visible.set(PAGE_SIZE);
    })
}

/// Returns the offers that contain all search words. An empty search lists those of `listed`, or of all topics if
/// there are none.
fn matching(
    offers: Offers,
    search_text: &str,
    seed: u64,
    listed: &[&'static Topic],
    all_topics: &[&'static Topic],
) -> Vec<Askable> {
    if search_text.trim().is_empty() {
        return offers.in_topics(if listed.is_empty() { all_topics } else { listed });
    }

    let search_text = folded(search_text);
    let mut found = offers.in_topics(all_topics);
    found.retain(|offer| {
        let text = folded(&visible_text(*offer, seed));
        search_text.split_whitespace().all(|word| text.contains(word))
    });
    found
}

/// Returns everything that a question's row shows when it is unfolded, and the lab of a problem.
fn visible_text(question: Askable, seed: u64) -> String {
    let more = match question {
        Askable::Problem(kind) => kind.lab.to_owned(),
        Askable::Card(_, card) => {
            let CardAnswers { right, wrong } = CardAnswers::new(card, seed);
            [right, wrong].concat().join(" ")
        }
    };
    format!("{} {} {more}", question.summary(seed), label(question))
}

/// Returns a text as it is compared: in lower case, with the quotation marks, dashes and per cent sign of a keyboard.
fn folded(text: &str) -> String {
    let text = text.to_lowercase().replace(['‘', '’'], "'").replace(['“', '”'], "\"");
    text.replace(['–', '−'], "-").replace("\u{a0}%", "%")
}

fn row(question: Askable, seed: u64, is_on: bool, on_toggle: &Callback<(Vec<Askable>, bool)>) -> Html {
    let onchange = on_toggle
        .reform(move |event: Event| (vec![question], event.target_unchecked_into::<HtmlInputElement>().checked()));
    html! {
        <li key={question.id()}>
            <label class="check">
                <input type="checkbox" checked={is_on} {onchange} />
                { question_text(question, seed) }
            </label>
            { question_answers(question, seed) }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;

    use super::super::selection::Selection;
    use super::*;

    #[test]
    fn cards_are_found_by_their_words_and_their_topic() {
        let all_topics: Vec<&'static Topic> = content::published_topics().collect();
        let n = |search_text: &str, query: &str| {
            let listed = Selection::from_query(query, &all_topics).0.sources(&all_topics);
            matching(Offers::AllCards, search_text, 1, &listed, &all_topics).len()
        };
        let [all, of_cap] = ["", "topics=cap"].map(|query| n(" ", query));
        assert_eq!((of_cap, n("", "topics=")), (content::card_ids("cap").len(), all));
        assert!((of_cap..all).contains(&n("CAP theorem", "topics=")));
        assert_eq!(n("a-word-that-no-card-has", ""), 0);
    }

    #[test]
    fn every_question_is_found_by_the_words_that_its_row_shows() {
        for topic in content::published_topics() {
            for question in Askable::in_topics(&[topic]) {
                let typed = question.summary(7).replace('\u{a0}', " ").replace('’', "'");
                assert!(matching(Offers::ExamQuestions, &typed, 7, &[], &[topic]).contains(&question), "{typed}");
            }
        }
    }

    #[test]
    fn an_exam_is_offered_problems_and_no_card_that_students_mark_themselves() {
        let quorums = [content::topic("quorums").expect("a topic")];
        let found = |search_text| matching(Offers::ExamQuestions, search_text, 1, &[], &quorums);
        assert_eq!(found("problem weighted").iter().map(|it| it.id()).collect::<Vec<_>>(), ["problem-votes"]);
        assert!(found("").iter().all(|it| !label(*it).starts_with("Explanation")));
    }
}
