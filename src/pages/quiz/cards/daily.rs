//! Draws a round from the student's schedule: the cards that are due, new ones, or those that were missed.
//!
//! `?set=new` and `?set=mistakes` choose the latter two, and `?topic=quorums` limits any of them to one topic.

use faultline_platform::browser;
use faultline_platform::content::{self, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location, use_site};
use faultline_platform::query::{self, QueryParams, QueryWarning};
use faultline_platform::query_values::{Choices, choice_name, take_choice};
use faultline_platform::route::Route;
use faultline_study::progress::{Mastery, Progress, use_progress};
use faultline_study::round::ROUND_LENGTH;
use faultline_study::scheduler::LocalTime;
use faultline_ui::notice::query_warnings;
use yew::prelude::*;

use super::header::round_header;
use super::summary::step_back;
use super::{Ending, RoundKind, RoundPlayer, SUMMARY, use_round};
use crate::pages::quiz::card_view::{CardTable, Footer};
use crate::pages::quiz::due::{StudyScope, use_study_scope};
use crate::pages::quiz::onward::{continue_link, use_next_step};

/// Which of the student's cards a round asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DailySet {
    /// Today's reviews, and then today's new cards.
    Due,
    /// New cards, even beyond today's quota.
    New,
    /// The cards whose last answer was wrong.
    Mistakes,
}

const SETS: Choices<DailySet> = &[("due", DailySet::Due), ("new", DailySet::New), ("mistakes", DailySet::Mistakes)];

impl DailySet {
    /// Returns all cards of the set, in the order they are asked.
    pub fn cards(self, scope: &StudyScope, progress: &Progress, now: LocalTime) -> Vec<&'static str> {
        let with_mastery = |ids: Vec<&'static str>, wanted: Mastery| {
            let masteries = progress.masteries(&ids);
            ids.into_iter().zip(masteries).filter(|(_, mastery)| *mastery == wanted).map(|(id, _)| id).collect()
        };
        match self {
            DailySet::Due => scope.plan(progress, now).queue,
            DailySet::New => with_mastery(scope.teaching_order(), Mastery::New),
            DailySet::Mistakes => with_mastery(scope.all_cards(), Mastery::Missed),
        }
    }

    /// Returns the query of a round of this set.
    pub fn query(self, topic: Option<&Topic>) -> String {
        query::write(&self.pairs(topic))
    }

    /// Returns the location of a card in a round of this set, or of its summary.
    fn location(self, topic: Option<&Topic>, card: Option<&str>) -> Location {
        let mut pairs = self.pairs(topic);
        pairs.push(match card {
            Some(id) => ("card", id.to_owned()),
            None => ("page", SUMMARY.to_owned()),
        });
        Location { route: Route::Study, query: query::write(&pairs) }
    }

    fn pairs(self, topic: Option<&Topic>) -> Vec<(&'static str, String)> {
        let set = (self != DailySet::Due).then(|| ("set", choice_name(self, SETS).to_owned()));
        set.into_iter().chain(topic.map(|topic| ("topic", topic.id.to_owned()))).collect()
    }

    fn title(self, topic: Option<&Topic>) -> String {
        let name = match self {
            DailySet::Due => "Today’s cards",
            DailySet::New => "New cards",
            DailySet::Mistakes => "My mistakes",
        };
        topic.map_or_else(|| name.to_owned(), |topic| format!("{name}: {}", topic.title))
    }
}

/// The page's query parameters.
struct DailyParams {
    set: DailySet,
    topic: Option<&'static Topic>,
    card: Option<String>,
    is_summary: bool,
}

impl DailyParams {
    fn parse(query: &str, all_topics: &[&'static Topic]) -> (DailyParams, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let find = |id: &str| all_topics.iter().copied().find(|topic| topic.id == id);
        let topic =
            params.take_known("topic", find, |id| format!("there is no topic `{id}`; these are your usual cards"));
        let set = take_choice(&mut params, "set", DailySet::Due, SETS);
        let card = params.take_text("card");
        let is_summary = params.take_text("page").as_deref() == Some(SUMMARY);
        (DailyParams { set, topic, card, is_summary }, params.finish(&["set", "topic"]))
    }
}

/// A round of today's cards, or of another set that the query names.
#[component]
pub fn DailyCards() -> Html {
    let site = use_site();
    let progress = use_progress().progress;
    let scope = use_study_scope();
    let (params, warnings) = DailyParams::parse(&site.location.query, &scope.all_topics);
    let DailyParams { set, topic, .. } = params;
    let scope = scope.limited_to(topic);

    // A round belongs to the day on which the page was opened, even if the next one begins meanwhile.
    let opened_at = *use_state(|| browser::IS_BROWSER.then(browser::local_time));
    let now = (opened_at.is_some() && scope.is_loaded).then(browser::local_time);
    let topic_ids: Vec<&str> = scope.active.iter().map(|topic| topic.id).collect();
    let round_key = format!("study/?{} {:?} {}", set.query(topic), opened_at.map(LocalTime::day), topic_ids.join(","));
    let draw_cards =
        || Some(set.cards(&scope, &progress, now?).into_iter().take(ROUND_LENGTH).map(str::to_owned).collect());
    let names_position = params.card.is_some() || params.is_summary;
    let handle = use_round(round_key, names_position, draw_cards);

    let title = set.title(topic);
    let notices = query_warnings(if scope.is_loaded { &warnings } else { &[] });
    let Some((handle, now)) = handle.zip(now) else {
        return without_round(&title, notices, html! { <p data-announce="">{ "Counting your cards …" }</p> });
    };

    let round = &handle.round;
    // A deck's card may have been deleted since the round began.
    if round.cards.is_empty() || round.cards.iter().any(|id| content::topic_of_card(id).is_none()) {
        return without_round(&title, notices, html! { <NothingToAsk {set} /> });
    }

    // A bookmark may name a place in a round that is long gone.
    let has_navigated = site.navigation_id > 0;
    let can_show_summary = || round.is_finished || round.latest().is_some() || has_navigated;
    let is_summary = params.is_summary && can_show_summary();
    let named_position = round.cards.iter().position(|id| Some(id) == params.card.as_ref());
    let at = if is_summary { None } else { Some(named_position.unwrap_or(handle.start)) };

    let cards = round.cards.clone();
    let on_move = site.push_in_page.reform(move |to: Option<usize>| set.location(topic, to.map(|at| &*cards[at])));
    let ending = if is_summary {
        ending(set, topic, &set.cards(&scope, &progress, now), &round.cards)
    } else {
        Ending::default()
    };
    html! { <RoundPlayer {title} kind={RoundKind::Cards} {handle} {at} {on_move} {notices} {ending} /> }
}

fn without_round(title: &str, notices: Html, body: Html) -> Html {
    html! {
        <div class="page card-set">
            { round_header(title, Html::default(), &[], Html::default()) }
            { notices }
            { body }
        </div>
    }
}

/// Returns the ending after the `asked` cards. A student who has chosen a topic or their mistakes stays with the cards that
/// are `left` of those, and any other goes on with the plan.
fn ending(set: DailySet, topic: Option<&Topic>, left: &[&str], asked: &[String]) -> Ending {
    let n_more = left.iter().filter(|id| asked.iter().all(|asked| asked != **id)).count();
    if n_more == 0 || topic.is_none() && set != DailySet::Mistakes {
        return Ending::default();
    }

    let next =
        html! { <Link to={Route::Study} query={set.query(topic)} class="button primary">{ "Next round" }</Link> };
    Ending { next: Some((next, pluralise(n_more, "more card"))), ..Ending::default() }
}

#[derive(Properties, PartialEq)]
struct NothingToAskProps {
    set: DailySet,
}

#[component]
fn NothingToAsk(NothingToAskProps { set }: &NothingToAskProps) -> Html {
    let step = use_next_step(true);
    let heading = match set {
        DailySet::Due => "No cards are due today",
        DailySet::New => "You have started all of these cards",
        DailySet::Mistakes => "No mistakes to revise",
    };

    let front = html! { <h2 class="prompt set-headline" tabindex="-1">{ heading }</h2> };
    let back = step.as_ref().map(step_back).unwrap_or_default();
    let footer = Footer { buttons: step.as_ref().map(continue_link).unwrap_or_default(), ..Footer::default() };
    CardTable { name: "Summary".into(), class: classes!("set-summary"), front, back, footer }.view()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_topic_or_set_warns_and_falls_back() {
        let known: Vec<&'static Topic> = content::published_topics().collect();
        let (params, warnings) = DailyParams::parse("set=new&topic=quorums", &known);
        assert_eq!((params.set.query(params.topic).as_str(), warnings.len()), ("set=new&topic=quorums", 0));
        let (params, warnings) = DailyParams::parse("topic=no-such&set=all&colour=red", &known);
        assert_eq!((params.set.query(params.topic).as_str(), warnings.len()), ("", 3));
    }
}
