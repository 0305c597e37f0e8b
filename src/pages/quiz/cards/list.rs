//! Asks a list of cards in order, in rounds: a topic, all topics, an own deck or the interview questions.
//!
//! The query holds the card (`?card=nines-week`), so a question can be shared and the Back button works.
//! `?page=summary` ends that card's round, or the last one. `?deck=week-3` opens a deck of this browser, `?round=quorum`
//! the five cards that follow that lab's story, and `?cards=a,b,c` the cards with these ids, in that order.

use yew::prelude::*;

use super::interview::{self, AnswerSheet};
use super::topic_list::TopicList;
use super::{Ending, RoundKind, RoundPlayer, SUMMARY, card_query, use_round};
use crate::content::{self, Lab, ListEntry, TextBundle, Texts};
use crate::pages::quiz::deck_topics::use_deck_topics;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::{CHOSEN_KEY, ROUND_KEY, Route};
use crate::platform::{browser, embed};
use crate::study::decks;
use crate::study::progress::{self, Mastery, Progress, use_progress};
use crate::study::round::{ROUND_LENGTH, round_around};
use crate::ui::format::pluralise;
use crate::ui::next_link::{after_story_link, next_link};
use crate::ui::notice::query_warnings;
use crate::ui::widgets::client_only;

/// The value of `page=` that shows the interview's answer sheet.
const ANSWERS: &str = "answers";

#[derive(Properties, PartialEq)]
pub struct CardListProps {
    pub route: Route,
    /// The route's cards. `None` for all topics and for a deck.
    pub texts: Option<&'static Texts>,
}

#[component]
pub fn CardList(CardListProps { route, texts }: &CardListProps) -> Html {
    let site = use_site();
    let saved = use_progress();
    let decks = use_deck_topics();
    let progress = saved.progress;
    let is_loaded = *saved.status != progress::StorageStatus::NotLoaded;
    let mut params = QueryParams::parse(&site.location.query);
    let deck = (*route == Route::Cards).then(|| params.take_text("deck")).flatten();
    let own = decks
        .iter()
        .flatten()
        .find(|topic| deck.is_some() && topic.id.strip_prefix(decks::PREFIX) == deck.as_deref())
        .copied();
    let is_everything = texts.is_none() && deck.is_none();
    let listing = use_text_bundles(if is_everything { vec![TextBundle::Lists] } else { Vec::new() });
    let available = match texts.or_else(|| TextBundle::Cards(own?).texts()) {
        Some(texts) => entries(texts),
        None if is_everything => all_entries(),
        None => Vec::new(),
    };
    let (list, warnings) = List::parse(route, deck.clone(), available, params);
    use_text_bundles(list.tier.map(TopicList::bundles).unwrap_or_default());
    let range = round_around(list.at, list.entries.len());
    let ids: Vec<String> = list.entries[range.clone()].iter().map(|entry| entry.id.clone()).collect();
    let key = format!("{} {}", route.path(), ids.join(","));
    let handle = use_round(key, list.names_position, || (!ids.is_empty()).then(|| ids.clone()));
    use_effect_with(site.location.query.clone(), |_| {
        close_card_list();
    });
    use_former_interview_question(&site.location, &site.push_in_page, warnings.is_empty());
    {
        // A student who returns to a topic or deck continues with its first round that has a new card.
        let is_whole = list.story.is_none() && !list.is_chosen && !is_everything && !embed::is_embedded();
        let list = list.clone();
        let progress = progress.clone();
        let replace_query = site.replace_query.clone();
        let can_resume = is_whole && !list.names_position && warnings.is_empty() && is_loaded;
        use_effect_with((can_resume, list.entries.len()), move |(can_resume, n)| {
            let first_new = list.masteries(&progress).iter().position(|mastery| *mastery == Mastery::New);
            if let Some(at) = first_new.filter(|at| *can_resume && round_around(*at, *n).start > 0) {
                replace_query.emit(list.location(Some(at), false).query);
            }
        });
    }
    let Some(handle) = handle else { return no_cards(deck.is_some(), decks.is_none()) };
    let interview = texts.filter(|_| *route == Route::InterviewPrep);
    if let Some(texts) = interview.filter(|_| list.page == Some(ANSWERS)) {
        return html! { <AnswerSheet questions={texts.interview_questions.as_slice()} /> };
    }
    let at = (list.page != Some(SUMMARY)).then_some(list.at - range.start);
    let on_move = {
        let list = list.clone();
        let range = range.clone();
        site.push_in_page.reform(move |to: Option<usize>| match to {
            Some(at) => list.location(Some(range.start + at), false),
            None => {
                let needs_card = range.end < list.entries.len() || matches!(list.tier, Some(TopicList::Extra(_)));
                list.location(needs_card.then_some(range.start), true)
            }
        })
    };
    let n_rounds = round_around(list.entries.len(), list.entries.len()).start / ROUND_LENGTH + 1;
    let part =
        if n_rounds > 1 { format!("round {} of {n_rounds}", range.start / ROUND_LENGTH + 1) } else { String::new() };
    // The list of all topics' cards is too long to prerender. Each topic's page prerenders its own.
    let tools = match is_everything {
        _ if interview.is_some() => interview::sheet_link(""),
        true if content::prompts().is_empty() => listing.view(),
        true => client_only(|| list.view(&progress)),
        false => list.view(&progress),
    };
    let title = match own {
        Some(topic) => topic.title.to_owned(),
        None if is_everything && list.is_chosen => "Cards".to_owned(),
        None => match (list.story, list.tier) {
            (Some(lab), _) => format!("Cards: {}", lab.title),
            (_, Some(tier @ TopicList::Extra(topic))) => format!("{}: {}", tier.name(), topic.title),
            _ => route.title(),
        },
    };
    let aside = interview.map(|texts| interview::spoken_answer(texts, &list.entries[list.at].id)).unwrap_or_default();
    let ending = list.ending(range.end, &site.push_in_page);
    let notices = query_warnings(&warnings);
    html! { <RoundPlayer {title} kind={RoundKind::Cards} {handle} {at} {on_move} {part} {tools} {notices} {aside} {ending} /> }
}

/// Opens a question that an earlier release had among the interview questions. It still exists as a card.
#[hook]
fn use_former_interview_question(location: &Location, navigate: &Callback<Location>, is_listed: bool) {
    let card = QueryParams::parse(&location.query).take_text("card");
    let navigate = navigate.clone();
    use_effect_with(card.filter(|_| location.route == Route::InterviewPrep && !is_listed), move |card| {
        if let Some((id, topic)) = card.as_ref().and_then(|id| Some((id, content::topic_of_card(id)?))) {
            navigate.emit(Location { route: Route::TopicCards(topic), query: card_query(id) });
        }
    });
}

/// The cards that a URL selects, and the position in them.
#[derive(Clone)]
struct List {
    route: Route,
    /// The parameters that select the cards.
    selection: Vec<(&'static str, String)>,
    /// The lab whose story these cards follow.
    story: Option<&'static Lab>,
    is_chosen: bool,
    /// Which of a topic's cards these are.
    tier: Option<TopicList>,
    entries: Vec<ListEntry>,
    at: usize,
    page: Option<&'static str>,
    names_position: bool,
}

impl List {
    fn parse(
        route: &Route,
        deck: Option<String>,
        available: Vec<ListEntry>,
        mut params: QueryParams,
    ) -> (List, Vec<QueryWarning>) {
        let lab = |id: &str| {
            content::lab(id).filter(|_| matches!(route, Route::TopicCards(topic) if topic.labs.contains(&id)))
        };
        let story = params
            .take_known(ROUND_KEY, lab, |id| format!("there is no round `{id}` here; these are the topic’s cards"));
        let find = |id: &str| available.iter().find(|entry| entry.id == id).cloned();
        let card_id = params.take_text("card");
        let mut chosen_ids = params.take_text(CHOSEN_KEY);
        let mut tier = None;
        // An embed asks every card of the topic's file, and a package scores them all.
        if let (Route::TopicCards(topic), None, None, false) = (route, story, &chosen_ids, embed::is_embedded()) {
            tier = TopicList::with_card(topic, card_id.as_deref().unwrap_or_default());
            chosen_ids = card_id.clone().filter(|_| tier.is_none());
        }
        let mut chosen = Vec::new();
        for id in chosen_ids.iter().flat_map(|ids| ids.split(',')).map(str::trim).filter(|id| !id.is_empty()) {
            match find(id) {
                Some(entry) if chosen.contains(&entry) => {}
                Some(entry) => chosen.push(entry),
                None => {
                    params.warn(CHOSEN_KEY, format!("there is no card `{}` here; it was left out", query::truncate(id)))
                }
            }
        }
        let is_chosen = !chosen.is_empty();
        let entries = match story {
            _ if is_chosen => chosen,
            Some(lab) => lab.story_cards().iter().filter_map(|id| find(id)).collect(),
            None => tier.map_or(available, TopicList::entries),
        };
        let pages = if *route == Route::InterviewPrep { &[SUMMARY, ANSWERS][..] } else { &[SUMMARY] };
        let page = |name: &str| pages.iter().copied().find(|page| *page == name);
        let page = params.take_known("page", page, |page| format!("there is no page `{page}`"));
        let position = |id: &str| entries.iter().position(|entry| entry.id == id);
        let card = card_id.as_deref().and_then(position);
        if let (Some(id), None) = (&card_id, card) {
            params.warn("card", format!("there is no card `{}` here; this is the first one", query::truncate(id)));
        }
        let at = card.unwrap_or(if page.is_some() { entries.len().saturating_sub(1) } else { 0 });
        let selection = [("deck", deck), (ROUND_KEY, story.map(|lab| lab.id.to_owned())), (CHOSEN_KEY, chosen_ids)];
        let selection = selection.into_iter().filter_map(|(key, value)| Some((key, value?))).collect();
        let names_position = card.is_some() || page.is_some();
        (
            List { route: route.clone(), selection, story, is_chosen, tier, entries, at, page, names_position },
            params.finish(&["card"]),
        )
    }

    fn location(&self, card: Option<usize>, is_summary: bool) -> Location {
        let mut pairs = self.selection.clone();
        pairs.extend(card.map(|at| ("card", self.entries[at].id.clone())));
        pairs.extend(is_summary.then(|| ("page", SUMMARY.to_owned())));
        Location { route: self.route.clone(), query: query::write(&pairs) }
    }

    /// Returns the ending of the round that stops before the card at `end`.
    fn ending(&self, end: usize, navigate: &Callback<Location>) -> Ending {
        let mut note =
            if embed::is_embedded() { "" } else { "The daily quiz brings back each card that you answer. " }.to_owned();
        let next = match self.story {
            _ if end < self.entries.len() => {
                note += &format!("This list has {} more.", self.entries.len() - end);
                let to = self.location(Some(end), false);
                html! { <button type="button" class="primary" onclick={navigate.reform(move |_: MouseEvent| to.clone())}>{ "Next round" }</button> }
            }
            _ if self.route == Route::InterviewPrep => interview::sheet_link("button primary"),
            Some(lab) => after_story_link(lab.id, "button primary"),
            None => next_link(&self.route),
        };
        let ends_essentials = end == self.entries.len() && matches!(self.tier, Some(TopicList::Essential(_)));
        let others = self.other_tier_link("button").filter(|_| ends_essentials).unwrap_or_default();
        Ending { note, next: Some(next), others }
    }

    /// Renders the link from a topic's essential cards to its extra practice, or back.
    fn other_tier_link(&self, class: &'static str) -> Option<Html> {
        let other = self.tier?.other();
        let query = card_query(other.ids().first()?);
        let text = format!("{}: {}", other.name(), pluralise(other.ids().len(), "card"));
        Some(html! { <Link to={self.route.clone()} {query} {class}>{ text }</Link> })
    }

    fn masteries(&self, progress: &Progress) -> Vec<Mastery> {
        progress.masteries(&self.entries.iter().map(|entry| entry.id.as_str()).collect::<Vec<_>>())
    }

    /// Renders a link to every card, with how well it is known.
    fn view(&self, progress: &Progress) -> Html {
        let row = |(at, (entry, mastery)): (usize, (&ListEntry, Mastery))| {
            let to = self.location(Some(at), false);
            html! {
                <li key={entry.id.clone()} class={classes!((self.page.is_none() && at == self.at).then_some("current"))}>
                    <span class="mark">{ mastery_icon(mastery) }</span>
                    <Link to={to.route} query={to.query}>{ &entry.text }</Link>
                </li>
            }
        };
        html! {
            <details class="all-cards">
                <summary>{ match self.entries.len() { 1 => "The question".to_owned(), 2 => "Both questions".to_owned(), n => format!("All {n} questions") } }</summary>
                <ol>
                    { for self.entries.iter().zip(self.masteries(progress)).enumerate().map(row) }
                    if let Some(link) = self.other_tier_link("") {
                        <li>{ link }</li>
                    }
                </ol>
            </details>
        }
    }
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
            <h1 tabindex="-1">{ "Cards" }</h1>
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

    /// Returns the ids that a URL selects, the position and the number of warnings.
    fn parse(path: &str, query: &str) -> (Vec<String>, usize, usize) {
        let route = Route::parse(path);
        let Route::TopicCards(topic) = route else { panic!("{path} is no topic") };
        let available = entries(TextBundle::Cards(topic).texts().expect("always loaded in native builds"));
        let (list, warnings) = List::parse(&route, None, available, QueryParams::parse(query));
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
