//! Draws a round from the student's schedule: the cards that are due, new ones, or those that were missed.
//!
//! `?set=new` and `?set=mistakes` choose the latter two, and `?topic=quorums` limits any of them to one topic.

use yew::prelude::*;

use super::header::round_header;
use super::{Ending, RoundKind, RoundPlayer, SUMMARY, use_round};
use crate::content::{self, Topic};
use crate::pages::quiz::due::{StudyScope, use_study_scope};
use crate::platform::browser;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::query_values::{Choices, choice_name, take_choice};
use crate::platform::route::Route;
use crate::study::progress::{Mastery, Progress, use_progress};
use crate::study::round::ROUND_LENGTH;
use crate::study::scheduler::LocalTime;
use crate::ui::format::{format_interval, pluralise};
use crate::ui::notice::query_warnings;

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

    fn pairs(self, topic: Option<&Topic>) -> Vec<(&'static str, String)> {
        let set = (self != DailySet::Due).then(|| ("set", choice_name(self, SETS).to_owned()));
        set.into_iter().chain(topic.map(|topic| ("topic", topic.id.to_owned()))).collect()
    }
}

/// The page's query parameters.
struct Params {
    set: DailySet,
    topic: Option<&'static Topic>,
    card: Option<String>,
    is_summary: bool,
}

impl Params {
    fn parse(query: &str, all_topics: &[&'static Topic]) -> (Params, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let find = |id: &str| all_topics.iter().copied().find(|topic| topic.id == id);
        let topic =
            params.take_known("topic", find, |id| format!("there is no topic `{id}`; these are your usual cards"));
        let set = take_choice(&mut params, "set", DailySet::Due, SETS);
        let card = params.take_text("card");
        let is_summary = params.take_text("page").as_deref() == Some(SUMMARY);
        (Params { set, topic, card, is_summary }, params.finish(&["set", "topic"]))
    }
}

#[component]
pub fn DailyCards() -> Html {
    let site = use_site();
    let progress = use_progress().progress;
    let scope = use_study_scope();
    let (Params { set, topic, card, is_summary }, warnings) = Params::parse(&site.location.query, &scope.all_topics);
    let scope = scope.limited_to(topic);
    // A round belongs to the day on which the page was opened, even if the next one begins meanwhile.
    let opened = *use_state(|| browser::IS_BROWSER.then(browser::local_time));
    let now = opened.filter(|_| scope.is_loaded).map(|_| browser::local_time());
    let topics: Vec<&str> = scope.active.iter().map(|topic| topic.id).collect();
    let key = format!("study/?{} {:?} {}", set.query(topic), opened.map(LocalTime::day), topics.join(","));
    let draw = || Some(set.cards(&scope, &progress, now?).into_iter().take(ROUND_LENGTH).map(str::to_owned).collect());
    let handle = use_round(key, card.is_some() || is_summary, draw);
    let name = match set {
        DailySet::Due => "Today’s cards",
        DailySet::New => "New cards",
        DailySet::Mistakes => "My mistakes",
    };
    let title = topic.map_or_else(|| name.to_owned(), |topic| format!("{name}: {}", topic.title));
    let notices = query_warnings(if scope.is_loaded { &warnings } else { &[] });
    let without_round = |body: Html| {
        html! { <div class="page card-set">{ round_header(&title, Html::default(), &[], Html::default()) }{ notices.clone() }{ body }</div> }
    };
    let Some((handle, now)) = handle.zip(now) else {
        return without_round(html! { <p data-announce="">{ "Counting your cards …" }</p> });
    };
    let round = &handle.round;
    let outlook = Outlook { set, topic, scope: &scope, progress: &progress, now };
    // A deck's card may have been deleted since the round began.
    if round.cards.is_empty() || round.cards.iter().any(|id| content::topic_of_card(id).is_none()) {
        return without_round(outlook.nothing_to_ask());
    }
    // A bookmark may name a place in a round that is long gone.
    let is_summary = is_summary && (round.is_finished || round.latest().is_some() || site.navigation_id > 0);
    let at = (!is_summary).then(|| round.cards.iter().position(|id| Some(id) == card.as_ref()).unwrap_or(handle.start));
    let cards = round.cards.clone();
    let on_move = site.push_in_page.reform(move |to: Option<usize>| {
        let mut pairs = set.pairs(topic);
        pairs.push(to.map_or_else(|| ("page", SUMMARY.to_owned()), |at| ("card", cards[at].clone())));
        Location { route: Route::Study, query: query::write(&pairs) }
    });
    let ending = if is_summary { outlook.ending(&round.cards) } else { Ending::default() };
    html! { <RoundPlayer {title} kind={RoundKind::Cards} {handle} {at} {on_move} {notices} {ending} /> }
}

/// What is left to study.
struct Outlook<'a> {
    set: DailySet,
    topic: Option<&'static Topic>,
    scope: &'a StudyScope,
    progress: &'a Progress,
    now: LocalTime,
}

impl Outlook<'_> {
    fn cards(&self, set: DailySet) -> Vec<&'static str> {
        set.cards(self.scope, self.progress, self.now)
    }

    fn link(&self, set: DailySet, class: &'static str, text: String) -> Html {
        html! { <Link to={Route::Study} query={set.query(self.topic)} {class}>{ text }</Link> }
    }

    /// Returns the ending after a round of these cards.
    fn ending(&self, asked: &[String]) -> Ending {
        let is_other = |id: &&&str| asked.iter().all(|asked| asked != **id);
        let n_more = self.cards(self.set).iter().filter(is_other).count();
        if n_more > 0 {
            let note = match self.set {
                DailySet::Due => format!("Left for today: {}.", pluralise(n_more, "other card")),
                DailySet::New => format!("Not started yet: {}.", pluralise(n_more, "card")),
                DailySet::Mistakes => format!("Left to revise: {}.", pluralise(n_more, "other mistake")),
            };
            let next = self.link(self.set, "button primary", "Next round".to_owned());
            return Ending { note, next: Some(next), ..Ending::default() };
        }
        let due = self.cards(DailySet::Due);
        let (note, next) = match due.iter().filter(is_other).count() {
            0 if due.is_empty() => {
                let course =
                    html! { <Link to={Route::Course} class="button primary">{ "Next: continue the course" }</Link> };
                (format!("That is all for today. {}", self.next_day()), Some(course))
            }
            0 => ("A card stays due until you get it right.".to_owned(), None),
            _ => (
                String::new(),
                Some(self.link(DailySet::Due, "button primary", format!("{} due today", pluralise(due.len(), "card")))),
            ),
        };
        let n_new = self.cards(DailySet::New).len().min(ROUND_LENGTH);
        let others = (n_new > 0).then(|| self.link(DailySet::New, "button", pluralise(n_new, "new card")));
        Ending { note, next, others: others.unwrap_or_default() }
    }

    /// Says when the next cards come.
    fn next_day(&self) -> String {
        let n_tomorrow = self.scope.plan(self.progress, self.now.tomorrow()).queue.len();
        match self.scope.plan(self.progress, self.now).next {
            _ if n_tomorrow > 0 => format!("Tomorrow: {}.", pluralise(n_tomorrow, "card")),
            Some((days, n)) if n > 0 => format!("Next review: {} {}.", pluralise(n, "card"), format_interval(days)),
            _ => String::new(),
        }
    }

    fn nothing_to_ask(&self) -> Html {
        let heading = match self.set {
            DailySet::Due => "Nothing is due today",
            DailySet::New => "You have started all of these cards",
            DailySet::Mistakes => "No mistakes to revise",
        };
        let Ending { note, next, others } = self.ending(&[]);
        html! {
            <div class="set-summary">
                <div>
                    <h2 class="prompt" tabindex="-1">{ heading }</h2>
                    <p class="lead">{ note }</p>
                    <p class="actions">{ for next }{ others }</p>
                    <p class="to-quiz"><Link to={Route::Quiz}>{ "Back to Quiz" }</Link></p>
                </div>
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_topic_or_set_warns_and_falls_back() {
        let known: Vec<&'static Topic> = content::published_topics().collect();
        let (params, warnings) = Params::parse("set=new&topic=quorums", &known);
        assert_eq!((params.set.query(params.topic).as_str(), warnings.len()), ("set=new&topic=quorums", 0));
        let (params, warnings) = Params::parse("topic=no-such&set=all&colour=red", &known);
        assert_eq!((params.set.query(params.topic).as_str(), warnings.len()), ("", 3));
    }
}
