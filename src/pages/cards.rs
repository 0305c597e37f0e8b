//! Card browser: shows cards one at a time in teaching order, for one topic, all topics or a user-created deck.
//!
//! The query string holds the card (`?card=nines-week`), so a question can be shared and the Back button works. It also
//! holds the deck (`?deck=week-3`), which exists only in this browser. `?page=summary` ends the set.
//! `?round=quorum` limits a topic to five cards that follow up on that lab's story, and `?cards=a,b,c` to the
//! cards with these ids, in that order.

use yew::prelude::*;

use super::card_view::set::{Mark, key_terms, set_header};
use super::card_view::{CardMode, CardView};
use crate::content::{self, Card, Lab, ListEntry, TextBundle, Texts, Topic};
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::{CHOSEN_KEY, ROUND_KEY, Route};
use crate::platform::{browser, embed};
use crate::study::decks::{self, StorageStatus, use_decks};
use crate::study::progress::{Mastery, Review, use_progress};
use crate::ui::next_link::{after_story_link, next_link};
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{client_only, placeholder};

/// The value of `page=` that shows the summary of the set.
const SUMMARY: &str = "summary";

const ROUND_LENGTH: usize = 5;

/// The rounds of the core labs. Their topics' first cards assume the lesson, and these need only the story.
const CORE_ROUNDS: [(&str, [&str; ROUND_LENGTH]); 3] = [
    (
        "quorum",
        [
            "leaderless-back-with-old-data",
            "leaderless-which-answer",
            "quorum-half-and-half",
            "quorum-w-equals-n",
            "quorum-two-and-two-of-five",
        ],
    ),
    ("cap", ["interview-cap", "cp-who-is-served", "ap-accepts-what", "cap-in-a-sound-network", "pacelc-stale"]),
    (
        "availability",
        [
            "series-two-at-three-nines",
            "parallel-two-at-three-nines",
            "nines-three-a-year",
            "predict-doubled-web-server",
            "parallel-same-database",
        ],
    ),
];

/// Renders the browser for one topic's cards.
pub fn topic_cards(topic: &'static Topic, texts: &'static Texts) -> Html {
    let list_entry = |card: &Card| ListEntry { id: card.id.clone(), text: card.title() };
    let prompts: Vec<ListEntry> = texts.cards.iter().map(list_entry).collect();
    html! {
        <div class="page card-set">
            <CardBrowser route={Route::TopicCards(topic)} {prompts} />
        </div>
    }
}

/// Renders the browser for all cards.
pub fn all_cards() -> Html {
    html! {
        <div class="page card-set">
            <CardBrowser route={Route::Cards} prompts={Vec::new()} />
        </div>
    }
}

/// Lists every card. The question texts are empty until the card index has loaded, which happens after the current
/// card.
fn all_prompts() -> Vec<ListEntry> {
    let ids = content::published_topics().flat_map(|topic| content::card_ids(topic.id));
    match content::prompts() {
        [] => ids.map(|id| ListEntry { id: (*id).to_owned(), text: String::new() }).collect(),
        prompts => prompts.to_vec(),
    }
}

#[derive(Properties, PartialEq)]
struct CardBrowserProps {
    route: Route,
    /// The topic's questions in teaching order. A full card is loaded when it is shown.
    prompts: Vec<ListEntry>,
}

#[component]
fn CardBrowser(props: &CardBrowserProps) -> Html {
    let site = use_site();
    let progress = use_progress().progress;
    let is_all_cards = props.route == Route::Cards;
    let decks = use_decks();
    let deck = deck_from_query(&site.location.query).filter(|_| is_all_cards);
    let user_topic = deck.as_deref().and_then(|id| decks.topic(id));
    let listing = use_text_bundles(if is_all_cards && deck.is_none() { vec![TextBundle::Lists] } else { Vec::new() });
    let round =
        QueryParams::parse(&site.location.query).take_text(ROUND_KEY).and_then(|id| round_lab(&id, &props.route));
    let available = match (user_topic, &deck, round) {
        (Some(topic), _, _) => deck_prompts(topic),
        (None, None, _) if is_all_cards => all_prompts(),
        (_, _, Some(lab)) => round_prompts(lab, &props.prompts),
        _ => Vec::new(),
    };
    let order = if is_all_cards || round.is_some() { &available } else { &props.prompts };
    let chosen_ids = QueryParams::parse(&site.location.query).take_text(CHOSEN_KEY);
    let (chosen, unknown) = chosen_prompts(chosen_ids.as_deref().unwrap_or_default(), order);
    let order = if chosen.is_empty() { order } else { &chosen };
    let (requested, mut warnings) = card_from_query(&site.location.query, order, &props.route);
    warnings.extend(unknown);
    let at = requested.unwrap_or(0);
    let current_id = order.get(at).map(|prompt| prompt.id.as_str()).unwrap_or_default();
    let loading = use_text_bundles(content::topic_of_card(current_id).map(TextBundle::Cards).into_iter().collect());
    let card = content::card(current_id);
    let is_summary = QueryParams::parse(&site.location.query).take_text("page").as_deref() == Some(SUMMARY);
    let last_answered = use_state_eq(String::new);
    // While the student retries the missed cards, Previous and Next skip the others.
    let retried = use_state_eq(Vec::<usize>::new);
    // Move focus to the question after navigating, for keyboard and screen reader users, but not on the first card.
    let position = (at, is_summary);
    let previous_position = use_mut_ref(|| position);
    {
        let (last_answered, retried) = (last_answered.setter(), retried.setter());
        use_effect_with((position, card.is_some()), move |(position, is_loaded)| {
            close_card_list();
            last_answered.set(String::new());
            if is_summary {
                retried.set(Vec::new());
            }
            if *is_loaded && previous_position.replace(*position) != *position {
                browser::focus_and_scroll_up(".prompt");
            }
        });
    }
    let _ = use_text_bundles(if is_summary { vec![TextBundle::Glossary] } else { Vec::new() });
    if order.is_empty() {
        return match (deck, &decks.status) {
            (Some(_), StorageStatus::NotLoaded) => html! { <p role="status">{ "Looking for the deck …" }</p> },
            (Some(_), _) => no_deck(),
            (None, _) => html! { <p>{ "There are no cards here yet." }</p> },
        };
    }
    let location = |key: &'static str, value: &str| {
        let set = deck.clone().map(|deck| ("deck", deck)).or_else(|| round.map(|lab| (ROUND_KEY, lab.id.to_owned())));
        let pairs: Vec<_> = set
            .into_iter()
            .chain(chosen_ids.clone().map(|ids| (CHOSEN_KEY, ids)))
            .chain([(key, value.to_owned())])
            .collect();
        Location { route: props.route.clone(), query: query::write(&pairs) }
    };
    let go_to = |location: Location| site.push_in_page.reform(move |_: MouseEvent| location.clone());
    let go_to_card = |at: usize| go_to(location("card", &order[at].id));
    let is_included = |other: &usize| !retried.contains(&at) || retried.contains(other);
    let on_previous = (0..at).rfind(is_included).map(go_to_card);
    let (next_name, on_next) = match (at + 1..order.len()).find(is_included) {
        Some(next) => ("Next card", go_to_card(next)),
        None => ("Finish", go_to(location("page", SUMMARY))),
    };
    let buttons = Callback::from(move |is_finished: bool| {
        html! {
            <>
                <button type="button" disabled={on_previous.is_none()} onclick={on_previous.clone()}>{ "Previous" }</button>
                <button type="button" class={classes!(is_finished.then_some("primary"))} onclick={on_next.clone()}>{ next_name }</button>
            </>
        }
    });
    let ids: Vec<&str> = order.iter().map(|prompt| prompt.id.as_str()).collect();
    let masteries = progress.masteries(&ids);
    let entry = |(prompt, mastery): (&ListEntry, &Mastery)| {
        let to = location("card", &prompt.id);
        let is_current = requested.is_some() && prompt.id == current_id;
        html! {
            <li key={prompt.id.clone()} class={classes!(is_current.then_some("current"))}>
                <span class="mark">{ mastery_icon(*mastery) }</span>
                <Link to={to.route} query={to.query}>{ &prompt.text }</Link>
            </li>
        }
    };
    // The list of all topics' cards is too long to prerender. Each topic's page prerenders its own.
    let card_list = || {
        html! {
            <details class="all-cards">
                <summary>{ format!("All {} questions", order.len()) }</summary>
                <ol>{ for order.iter().zip(&masteries).map(entry) }</ol>
            </details>
        }
    };
    let tools = if !is_all_cards {
        card_list()
    } else if deck.is_none() && content::prompts().is_empty() {
        listing.view()
    } else {
        client_only(card_list)
    };
    let mark = |(index, mastery): (usize, &Mastery)| match mastery {
        _ if index == at && !is_summary && last_answered.as_str() != current_id => Mark::Current,
        Mastery::New => Mark::Open,
        mastery => Mark::from_result(*mastery != Mastery::Missed),
    };
    let marks: Vec<Mark> = masteries.iter().enumerate().map(mark).collect();
    let position = if is_summary { "Finished".to_owned() } else { format!("{} of {}", at + 1, order.len()) };
    let body = match card {
        _ if is_summary => {
            let missed: Vec<usize> = (0..marks.len()).filter(|at| marks[*at] == Mark::Missed).collect();
            let on_retry = missed.first().map(|first| {
                let (retried, missed) = (retried.setter(), missed.clone());
                go_to_card(*first).reform(move |event| {
                    retried.set(missed.clone());
                    event
                })
            });
            let next = match round {
                Some(lab) => after_story_link(lab.id, "button primary"),
                None => next_link(&props.route),
            };
            summary(next, &ids, &marks, on_retry)
        }
        Some(card) => {
            let last_answered = last_answered.setter();
            let on_review = Callback::from(move |review: Review| last_answered.set(review.card));
            html! {
                <CardView key={card.id.clone()} {card} mode={CardMode::Browse} position={position.clone()} {buttons}
                    on_marked={on_review.clone()} on_rated={on_review} />
            }
        }
        None => loading.view(),
    };
    let title = match (&props.route, user_topic) {
        (Route::TopicCards(topic), _) => format!("Cards: {}", topic.title),
        (_, Some(topic)) => topic.title.to_owned(),
        _ if !chosen.is_empty() => "Cards".to_owned(),
        _ => "All cards".to_owned(),
    };
    html! {
        <>
            { set_header(html! { <h1 tabindex="-1">{ title }</h1> }, position, &marks, tools) }
            { query_warnings(&warnings) }
            <div>{ body }</div>
            { user_topic.map_or_else(placeholder, |_| html! { <p class="study-more"><Link to={Route::Deck}>{ "Your own decks" }</Link></p> }) }
        </>
    }
}

fn close_card_list() -> Option<()> {
    browser::document()?.query_selector(".all-cards").ok()??.remove_attribute("open").ok()
}

/// Renders the end of the set: the score by each card's latest answer, the terms, a retry and the next step.
fn summary(next: Html, ids: &[&str], marks: &[Mark], on_retry: Option<Callback<MouseEvent>>) -> Html {
    let answered = ids.iter().zip(marks).filter(|(_, mark)| **mark != Mark::Open);
    let results: Vec<(&str, bool)> = answered.map(|(id, mark)| (*id, *mark == Mark::Correct)).collect();
    let n_correct = results.iter().filter(|(_, is_right)| *is_right).count();
    let note = match ids.len() - results.len() {
        0 if embed::is_storage_disabled() => "You have answered them all.".to_owned(),
        0 => "These cards are now part of your daily quiz.".to_owned(),
        n_skipped => format!("You have not answered {n_skipped} of them yet."),
    };
    let retry = on_retry.map(|onclick| {
        html! { <button type="button" {onclick}>{ format!("Retry the {} you missed", results.len() - n_correct) }</button> }
    });
    html! {
        <div class="set-summary">
            <div>
                <h2 class="prompt" tabindex="-1">{ format!("{n_correct} of {} correct", ids.len()) }</h2>
                <p class="lead">{ note }</p>
                <p class="actions">{ next }{ for retry }</p>
                <p><Link to={Route::Quiz}>{ "Back to Quiz" }</Link></p>
            </div>
            { key_terms(&results) }
        </div>
    }
}

fn no_deck() -> Html {
    html! {
        <div>
            <h1 tabindex="-1">{ "Questions of a deck" }</h1>
            <p>
                { "This browser has no such deck. Decks are kept where they were opened: " }
                <Link to={Route::Deck}>{ "open its file here" }</Link>{ "." }
            </p>
        </div>
    }
}

/// Reads the deck id from the query.
fn deck_from_query(query: &str) -> Option<String> {
    QueryParams::parse(query).take_text("deck")
}

/// Returns the lab with this id, if `route` shows the cards of its topic.
fn round_lab(id: &str, route: &Route) -> Option<&'static Lab> {
    content::lab(id).filter(|_| matches!(route, Route::TopicCards(topic) if topic.labs.contains(&id)))
}

/// Selects a lab's round from its topic's questions, preferring the cards whose evidence runs in that lab.
fn round_prompts(lab: &Lab, prompts: &[ListEntry]) -> Vec<ListEntry> {
    if let Some((_, ids)) = CORE_ROUNDS.iter().find(|(core, _)| *core == lab.id) {
        return ids.iter().filter_map(|id| prompts.iter().find(|prompt| prompt.id == *id)).cloned().collect();
    }
    let is_about_lab = |prompt: &&ListEntry| {
        content::card(&prompt.id).and_then(|card| card.evidence.as_ref()).is_some_and(|evidence| evidence.lab == lab.id)
    };
    let others = prompts.iter().filter(|prompt| !is_about_lab(prompt));
    prompts.iter().filter(is_about_lab).chain(others).take(ROUND_LENGTH).cloned().collect()
}

/// Selects the questions with the comma-separated `ids`, in that order, and warns about ids that are not `available`.
fn chosen_prompts(ids: &str, available: &[ListEntry]) -> (Vec<ListEntry>, Vec<QueryWarning>) {
    let (mut chosen, mut params) = (Vec::new(), QueryParams::parse(""));
    for id in ids.split(',').map(str::trim).filter(|id| !id.is_empty()) {
        match available.iter().find(|prompt| prompt.id == id) {
            Some(prompt) if chosen.contains(prompt) => {}
            Some(prompt) => chosen.push(prompt.clone()),
            None => {
                params.warn(CHOSEN_KEY, format!("there is no card `{}` here; it was left out", query::truncate(id)))
            }
        }
    }
    (chosen, params.finish(&[]))
}

/// Lists the questions of a user-created deck.
fn deck_prompts(topic: &'static Topic) -> Vec<ListEntry> {
    let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
    cards.iter().map(|card| ListEntry { id: card.id.clone(), text: card.title() }).collect()
}

/// Returns the route and query of the card browser for a topic or user deck.
pub fn cards_location(topic: &'static Topic) -> (Route, String) {
    match topic.id.strip_prefix(decks::PREFIX) {
        Some(deck) if content::is_user_topic(topic) => (Route::Cards, query::write(&[("deck", deck.to_owned())])),
        _ => (Route::TopicCards(topic), String::new()),
    }
}

/// Builds the query that opens a card.
pub fn card_query(id: &str) -> String {
    query::write(&[("card", id.to_owned())])
}

/// Returns the index in `order` of the card named by the query, and any query warnings.
fn card_from_query(query: &str, order: &[ListEntry], route: &Route) -> (Option<usize>, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    if *route == Route::Cards {
        params.take_text("deck");
    }
    params.take_text(CHOSEN_KEY);
    params.take_known(
        ROUND_KEY,
        |id| round_lab(id, route),
        |id| format!("there is no round `{id}` here; these are all the cards"),
    );
    params.take_known("page", |page| (page == SUMMARY).then_some(()), |page| format!("there is no page `{page}`"));
    let find = |id: &str| order.iter().position(|prompt| prompt.id == id);
    let at = params.take_known("card", find, |id| format!("there is no card `{id}` here; this is the first one"));
    (at, params.finish(&["card"]))
}

/// Renders a card's mastery as a symbol, with a label for screen readers.
fn mastery_icon(mastery: Mastery) -> Html {
    let (symbol, label) = match mastery {
        Mastery::New => ("○", "not tried"),
        Mastery::Missed => ("✗", "not yet known"),
        Mastery::RightOnce => ("◐", "right once"),
        Mastery::Known => ("✓", "known"),
    };
    html! { <><span aria-hidden="true">{ symbol }</span><span class="hidden-name">{ label }</span></> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chosen_cards_keep_their_order_and_unknown_ones_are_reported() {
        let available = ["a", "b", "c"].map(|id| ListEntry { id: id.to_owned(), text: String::new() });
        let (chosen, warnings) = chosen_prompts("c, a,x,c,", &available);
        assert_eq!(chosen, [available[2].clone(), available[0].clone()]);
        assert_eq!(warnings.len(), 1);
    }

    #[test]
    fn unknown_card_warns_and_falls_back_to_the_first() {
        let prompts = content::prompts();
        let (at, warnings) = card_from_query(&card_query(&prompts[2].id), prompts, &Route::Cards);
        assert_eq!((at, warnings.len()), (Some(2), 0));
        let (at, warnings) = card_from_query("card=no-such&colour=red", prompts, &Route::Cards);
        assert_eq!((at, warnings.len()), (None, 2));
    }

    #[test]
    fn every_lab_has_a_round_of_five_cards() {
        for topic in content::published_topics() {
            for id in topic.labs {
                let lab = round_lab(id, &Route::TopicCards(topic)).expect("a lab of the topic");
                assert_eq!(round_prompts(lab, &deck_prompts(topic)).len(), ROUND_LENGTH, "{id}");
            }
        }
    }

    #[test]
    fn a_round_of_another_topic_warns() {
        let route = Route::parse("cards/cap/");
        assert!(card_from_query("round=cap", &[], &route).1.is_empty());
        assert_eq!(card_from_query("round=quorum", &[], &route).1.len(), 1);
    }

    #[test]
    fn every_indexed_card_is_in_its_topic_bundle() {
        for prompt in content::prompts() {
            let topic = content::topic_of_card(&prompt.id).expect("every card has a topic");
            let texts = TextBundle::Cards(topic).texts().expect("always loaded in native builds");
            let card = texts.cards.iter().find(|card| card.id == prompt.id).expect("the card is in its topic's bundle");
            assert_eq!(card.title(), prompt.text);
        }
    }
}
