//! The cards of a list that a URL selects: reads them from the query, and links to each card and round.

use std::ops::Range;

use faultline_lab_kit::next_link::{course_link, follows_course};
use faultline_platform::content::{self, Lab, ListEntry};
use faultline_platform::embed;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location};
use faultline_platform::query::{self, QueryParams, QueryWarning};
use faultline_platform::route::{CHOSEN_KEY, ROUND_KEY, Route};
use faultline_study::progress::{Mastery, Progress};
use faultline_study::round::{ROUND_LENGTH, round_around};
use yew::prelude::*;

use super::topic_list::TopicList;
use super::{Ending, SUMMARY, card_query, interview};

/// The value of `page=` that shows the interview's answer sheet.
pub const ANSWERS: &str = "answers";

/// The cards that a URL selects, and the position in them.
#[derive(Clone)]
pub struct CardSelection {
    route: Route,
    /// The parameters that select the cards.
    selection: Vec<(&'static str, String)>,
    /// The lab whose story these cards follow.
    pub story: Option<&'static Lab>,
    /// Whether the URL picks the cards by their ids.
    pub is_chosen: bool,
    /// Which of a topic's cards these are.
    pub tier: Option<TopicList>,
    pub entries: Vec<ListEntry>,
    /// The position of the current card in `entries`.
    pub at: usize,
    /// The page that is shown in place of a card: the summary or the answer sheet.
    pub page: Option<&'static str>,
    /// Whether the URL names a card or a page.
    pub names_position: bool,
}

impl CardSelection {
    /// Selects among the `available` cards by the query, and returns the warnings about it.
    pub fn parse(
        route: &Route,
        deck: Option<String>,
        available: Vec<ListEntry>,
        mut params: QueryParams,
    ) -> (CardSelection, Vec<QueryWarning>) {
        let story = take_story(&mut params, route);
        let card_id = params.take_text("card");
        let mut chosen_ids = params.take_text(CHOSEN_KEY);

        let mut tier = None;
        // An embed asks every card of the topic's file, and a package scores them all.
        let is_tiered = story.is_none() && chosen_ids.is_none() && !embed::is_embedded();
        if is_tiered && let Route::TopicCards(topic) = route {
            tier = TopicList::with_card(topic, card_id.as_deref().unwrap_or_default());
            // A card that is in neither tier is asked by itself.
            if tier.is_none() {
                chosen_ids = card_id.clone();
            }
        }

        let chosen = chosen_entries(chosen_ids.as_deref().unwrap_or_default(), &available, &mut params);
        let is_chosen = !chosen.is_empty();
        let entries = if is_chosen {
            chosen
        } else if let Some(lab) = story {
            lab.story_cards().iter().filter_map(|id| find_entry(&available, id)).collect()
        } else {
            tier.map_or(available, TopicList::entries)
        };

        let page = take_page(&mut params, route);
        let named_position = card_id.and_then(|id| card_position(&id, &entries, &mut params));
        // Without a card, a page belongs to the last round.
        let at = named_position.unwrap_or(if page.is_some() { entries.len().saturating_sub(1) } else { 0 });
        let names_position = named_position.is_some() || page.is_some();

        let selection = [("deck", deck), (ROUND_KEY, story.map(|lab| lab.id.to_owned())), (CHOSEN_KEY, chosen_ids)];
        let selection = selection.into_iter().filter_map(|(key, value)| Some((key, value?))).collect();
        let list = CardSelection {
            route: route.clone(),
            selection,
            story,
            is_chosen,
            tier,
            entries,
            at,
            page,
            names_position,
        };
        (list, params.finish(&["card"]))
    }

    /// Returns the positions of the current round's cards.
    pub fn round(&self) -> Range<usize> {
        round_around(self.at, self.entries.len())
    }

    /// Returns "round 2 of 5", or nothing if there is only one round.
    pub fn round_name(&self) -> String {
        let last_round = round_around(self.entries.len(), self.entries.len());
        let n_rounds = last_round.start / ROUND_LENGTH + 1;
        if n_rounds == 1 {
            return String::new();
        }
        format!("round {} of {n_rounds}", self.round().start / ROUND_LENGTH + 1)
    }

    pub fn title(&self) -> String {
        match (self.story, self.tier) {
            (Some(lab), _) => format!("Cards: {}", lab.title),
            (_, Some(tier @ TopicList::Extra(topic))) => format!("{}: {}", tier.name(), topic.title),
            _ => self.route.title(),
        }
    }

    /// Returns the callback that navigates to a position in the current round, or to its summary.
    pub fn on_move(&self, navigate: &Callback<Location>) -> Callback<Option<usize>> {
        let list = self.clone();
        let round = self.round();
        navigate.reform(move |to: Option<usize>| match to {
            Some(at) => list.card_location(round.start + at),
            None => {
                // Without a card, the URL would open the last round, and never a topic's extra practice.
                let needs_card = round.end < list.entries.len() || matches!(list.tier, Some(TopicList::Extra(_)));
                list.summary_location(needs_card.then_some(round.start))
            }
        })
    }

    /// Returns the location of the card at position `at` in the list.
    pub fn card_location(&self, at: usize) -> Location {
        self.location(Some(at), false)
    }

    /// Returns the location of the summary of the round that has `card`, or else of the last round.
    fn summary_location(&self, card: Option<usize>) -> Location {
        self.location(card, true)
    }

    fn location(&self, card: Option<usize>, is_summary: bool) -> Location {
        let mut pairs = self.selection.clone();
        pairs.extend(card.map(|at| ("card", self.entries[at].id.clone())));
        pairs.extend(is_summary.then(|| ("page", SUMMARY.to_owned())));
        Location { route: self.route.clone(), query: query::write(&pairs) }
    }

    /// Returns the ending of the round that stops before the card at `end`.
    pub fn ending(&self, end: usize, navigate: &Callback<Location>) -> Ending {
        let ending = Ending { has_retry: true, ..Ending::default() };
        if end < self.entries.len() {
            let to = self.card_location(end);
            let onclick = navigate.reform(move |_: MouseEvent| to.clone());
            let next = html! { <button type="button" class="primary" {onclick}>{ "Next round" }</button> };
            return Ending { next: Some((next, pluralise(self.entries.len() - end, "more card"))), ..ending };
        }

        let next = if self.route == Route::InterviewPrep {
            Some((interview::sheet_link("button primary"), "The model answers, on one page".to_owned()))
        } else {
            follows_course().then(|| (course_link("button primary"), "Your course".to_owned()))
        };
        let others = match self.tier {
            Some(TopicList::Essential(_)) => self.other_tier_link().unwrap_or_default(),
            _ => Html::default(),
        };
        Ending { next, others, ..ending }
    }

    /// Renders the link from a topic's essential cards to its extra practice, or back.
    fn other_tier_link(&self) -> Option<Html> {
        let other = self.tier?.other();
        let query = card_query(other.ids().first()?);
        let text = format!("{}: {}", other.name(), pluralise(other.ids().len(), "card"));
        Some(html! { <Link to={self.route.clone()} {query}>{ text }</Link> })
    }

    pub fn masteries(&self, progress: &Progress) -> Vec<Mastery> {
        progress.masteries(&self.entries.iter().map(|entry| entry.id.as_str()).collect::<Vec<_>>())
    }

    /// Renders a link to every card, with how well it is known.
    pub fn view(&self, progress: &Progress) -> Html {
        let summary = match self.entries.len() {
            1 => "The question".to_owned(),
            2 => "Both questions".to_owned(),
            n => format!("All {n} questions"),
        };
        let rows = self.masteries(progress).into_iter().enumerate().map(|(at, mastery)| self.row(at, mastery));

        html! {
            <details class="all-cards">
                <summary>{ summary }</summary>
                <ol>
                    { for rows }
                    if let Some(link) = self.other_tier_link() {
                        <li>{ link }</li>
                    }
                </ol>
            </details>
        }
    }

    fn row(&self, at: usize, mastery: Mastery) -> Html {
        let entry = &self.entries[at];
        let is_current = self.page.is_none() && at == self.at;
        let to = self.card_location(at);
        html! {
            <li key={entry.id.clone()} class={classes!(is_current.then_some("current"))}>
                <span class="mark">{ mastery_icon(mastery) }</span>
                <Link to={to.route} query={to.query}>{ &entry.text }</Link>
            </li>
        }
    }
}

/// Reads which of the topic's labs the cards follow.
fn take_story(params: &mut QueryParams, route: &Route) -> Option<&'static Lab> {
    let find = |id: &str| match route {
        Route::TopicCards(topic) if topic.labs.contains(&id) => content::lab(id),
        _ => None,
    };
    params.take_known(ROUND_KEY, find, |id| format!("there is no round `{id}` here; these are the topic’s cards"))
}

fn take_page(params: &mut QueryParams, route: &Route) -> Option<&'static str> {
    let pages = if *route == Route::InterviewPrep { &[SUMMARY, ANSWERS][..] } else { &[SUMMARY] };
    let find = |name: &str| pages.iter().copied().find(|page| *page == name);
    params.take_known("page", find, |page| format!("there is no page `{page}`"))
}

/// Returns the cards with the comma-separated `ids`, each once. Warns of unknown ones.
fn chosen_entries(ids: &str, available: &[ListEntry], params: &mut QueryParams) -> Vec<ListEntry> {
    let mut chosen = Vec::new();
    for id in ids.split(',').map(str::trim).filter(|id| !id.is_empty()) {
        let Some(entry) = find_entry(available, id) else {
            params.warn(CHOSEN_KEY, format!("there is no card `{}` here; it was left out", query::truncate(id)));
            continue;
        };
        if !chosen.contains(&entry) {
            chosen.push(entry);
        }
    }
    chosen
}

/// Returns the position of a card. Warns if it is not listed.
fn card_position(id: &str, entries: &[ListEntry], params: &mut QueryParams) -> Option<usize> {
    let position = entries.iter().position(|entry| entry.id == id);
    if position.is_none() {
        params.warn("card", format!("there is no card `{}` here; this is the first one", query::truncate(id)));
    }
    position
}

fn find_entry(entries: &[ListEntry], id: &str) -> Option<ListEntry> {
    entries.iter().find(|entry| entry.id == id).cloned()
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
