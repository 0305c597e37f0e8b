//! Asks a list of cards in order, in rounds: a topic, all topics, an own deck or the interview questions.
//!
//! The query holds the card (`?card=nines-week`), so a question can be shared and the Back button works.
//! `?page=summary` ends that card's round, or the last one. `?deck=week-3` opens a deck of this browser, `?round=quorum`
//! the five cards that follow that lab's story, and `?cards=a,b,c` the cards with these ids, in that order.

use faultline_platform::content::{self, ListEntry, TextBundle, Texts, Topic};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::QueryParams;
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use faultline_study::decks;
use faultline_study::progress::{self, Mastery, ProgressHandle, use_progress};
use faultline_study::round::round_around;
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::client_only;
use yew::prelude::*;

use super::interview::{self, AnswerSheet};
use super::selection::{ANSWERS, CardSelection};
use super::topic_list::TopicList;
use super::{RoundKind, RoundPlayer, SUMMARY, use_round};
use crate::pages::quiz::card_view::top_bar;
use crate::pages::quiz::deck_topics::use_deck_topics;

#[derive(Properties, PartialEq)]
pub struct CardListProps {
    pub route: Route,
    /// The route's cards. `None` for all topics and for a deck.
    pub texts: Option<&'static Texts>,
}

/// The cards of a topic, a deck, the interview or all topics, asked in rounds.
#[component]
pub fn CardList(CardListProps { route, texts }: &CardListProps) -> Html {
    let site = use_site();
    let progress = use_progress();
    let decks = use_deck_topics();

    let mut params = QueryParams::parse(&site.location.query);
    let deck_id = if *route == Route::Cards { params.take_text("deck") } else { None };
    let deck = deck_id.as_deref().and_then(|id| find_deck(decks.as_deref()?, id));
    let is_all_topics = texts.is_none() && deck_id.is_none();

    let lists_loading = use_text_bundles(if is_all_topics { vec![TextBundle::Lists] } else { Vec::new() });
    let available = match texts.or_else(|| TextBundle::Cards(deck?).texts()) {
        Some(texts) => entries(texts),
        None if is_all_topics => all_entries(),
        None => Vec::new(),
    };
    let (list, warnings) = CardSelection::parse(route, deck_id.clone(), available, params);
    use_text_bundles(list.tier.map(TopicList::bundles).unwrap_or_default());

    let round = list.round();
    let ids: Vec<String> = list.entries[round.clone()].iter().map(|entry| entry.id.clone()).collect();
    let round_key = format!("{} {}", route.path(), ids.join(","));
    let handle = use_round(round_key, list.names_position, || (!ids.is_empty()).then(|| ids.clone()));

    use_effect_with(site.location.query.clone(), |_| {
        close_card_list();
    });
    let is_whole_topic_or_deck = list.story.is_none() && !list.is_chosen && !is_all_topics && !embed::is_embedded();
    use_resume(&list, &progress, &site.replace_query, is_whole_topic_or_deck && warnings.is_empty());

    let is_deck = deck_id.is_some();
    let are_decks_loading = decks.is_none();
    let Some(handle) = handle else { return no_cards(is_deck, are_decks_loading) };
    let interview_texts = if *route == Route::InterviewPrep { *texts } else { None };
    if let Some(texts) = interview_texts
        && list.page == Some(ANSWERS)
    {
        return html! { <AnswerSheet questions={texts.interview_questions.as_slice()} /> };
    }

    let tools = if interview_texts.is_some() {
        interview::sheet_link("")
    } else if !is_all_topics {
        list.view(&progress.progress)
    } else if content::prompts().is_empty() {
        lists_loading.view()
    } else {
        // The list of all topics' cards is too long to prerender. Each topic's page prerenders its own.
        client_only(|| list.view(&progress.progress))
    };
    let title = match deck {
        Some(deck) => deck.title.to_owned(),
        None if is_all_topics && list.is_chosen => "Cards".to_owned(),
        None => list.title(),
    };
    let is_at_summary = list.page == Some(SUMMARY);
    let at = (!is_at_summary).then_some(list.at - round.start);
    let aside =
        interview_texts.map(|texts| interview::spoken_answer(texts, &list.entries[list.at].id)).unwrap_or_default();

    html! {
        <RoundPlayer
            {title}
            kind={RoundKind::Cards}
            {handle}
            {at}
            on_move={list.on_move(&site.push_in_page)}
            part={list.round_name()}
            {tools}
            notices={query_warnings(&warnings)}
            {aside}
            ending={list.ending(round.end, &site.push_in_page)}
        />
    }
}

fn find_deck(topics: &[&'static Topic], id: &str) -> Option<&'static Topic> {
    topics.iter().copied().find(|topic| topic.id.strip_prefix(decks::PREFIX) == Some(id))
}

/// Takes a student who returns to a topic or deck to its first round that has a new card.
#[hook]
fn use_resume(list: &CardSelection, saved: &ProgressHandle, replace_query: &Callback<String>, is_resumable: bool) {
    let is_loaded = saved.status != progress::StorageStatus::NotLoaded;
    let can_resume = is_resumable && !list.names_position && is_loaded;
    let list = list.clone();
    let progress = saved.progress.clone();
    let replace_query = replace_query.clone();

    use_effect_with((can_resume, list.entries.len()), move |&(can_resume, n_cards)| {
        if can_resume
            && let Some(first_new) = list.masteries(&progress).iter().position(|mastery| *mastery == Mastery::New)
            && round_around(first_new, n_cards).start > 0
        {
            replace_query.emit(list.card_location(first_new).query);
        }
    });
}

fn entries(texts: &Texts) -> Vec<ListEntry> {
    texts.cards.iter().map(|card| ListEntry { id: card.id.clone(), text: card.title() }).collect()
}

/// Lists every card. The question texts are empty until the card index has loaded, which happens after the current
/// card.
fn all_entries() -> Vec<ListEntry> {
    let ids = content::published_topics().flat_map(|topic| content::card_ids(topic.id));
    match content::prompts() {
        [] => ids.map(|id| ListEntry { id: (*id).to_owned(), text: String::new() }).collect(),
        prompts => prompts.to_vec(),
    }
}

fn close_card_list() -> Option<()> {
    browser::document()?.query_selector(".all-cards").ok()??.remove_attribute("open").ok()
}

fn no_cards(is_deck: bool, is_loading: bool) -> Html {
    html! {
        <div class="page card-set">
            { top_bar("Cards", Html::default()) }
            if !is_deck {
                <p>{ "There are no cards here yet." }</p>
            } else if is_loading {
                <p data-announce="">{ "Looking for the deck …" }</p>
            } else {
                <p>
                    { "This browser has no such deck. Decks are kept where they were opened: " }
                    <Link to={Route::Deck}>{ "open its file here" }</Link>{ "." }
                </p>
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the ids that a URL selects, the position and the number of warnings.
    fn parse(path: &str, query: &str) -> (Vec<String>, usize, usize) {
        let route = Route::parse(path);
        let Route::TopicCards(topic) = route else { panic!("{path} is no topic") };
        let available = entries(TextBundle::Cards(topic).texts().expect("always loaded in native builds"));
        let (list, warnings) = CardSelection::parse(&route, None, available, QueryParams::parse(query));
        (list.entries.into_iter().map(|entry| entry.id).collect(), list.at, warnings.len())
    }

    #[test]
    fn chosen_cards_keep_their_order_and_unknown_ones_are_reported() {
        let (ids, at, n_warnings) =
            parse("cards/cap/", "cards=cap-proof,+interview-cap,x,cap-proof,&card=interview-cap");
        assert_eq!((ids.join(" ").as_str(), at, n_warnings), ("cap-proof interview-cap", 1, 1));
    }

    #[test]
    fn an_unknown_card_or_round_warns_and_falls_back_to_the_first_card() {
        let (ids, at, n_warnings) = parse("cards/cap/", "card=no-such&round=quorum&colour=red");
        assert_eq!((ids.len(), at, n_warnings), (content::topic("cap").unwrap().n_essential, 0, 3));
    }

    #[test]
    fn a_link_to_any_card_opens_it_among_cards_of_its_tier() {
        for topic in content::published_topics() {
            for id in content::card_ids(topic.id) {
                let (ids, at, n_warnings) = parse(&format!("cards/{}/", topic.id), &format!("card={id}"));
                assert_eq!((ids[at].as_str(), n_warnings), (*id, 0));
                assert!(ids == content::essential_cards(topic) || ids == content::extra_cards(topic) || ids == [*id]);
            }
        }
    }

    #[test]
    fn every_lab_has_a_round_of_five_cards() {
        for topic in content::published_topics() {
            for lab in topic.labs {
                let (ids, _, n_warnings) = parse(&format!("cards/{}/", topic.id), &format!("round={lab}"));
                assert_eq!((ids.len(), n_warnings), (5, 0), "{lab}");
            }
        }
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
