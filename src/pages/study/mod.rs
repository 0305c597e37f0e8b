//! The spaced repetition quiz: asks today's due cards one at a time, then shows when the next ones are due.
//!
//! The queue is recomputed from the review log before each card (`study::scheduler`). The page keeps only the current
//! card and an undo stack of reviews. The query string can restrict it to one topic (`?topic=quorums`).

mod done;
mod onboarding;

use std::rc::Rc;

use yew::prelude::*;

use self::done::Done;
use self::onboarding::{First, is_first_visit};
use super::due::schedule;
use crate::content::{self, Pack, Topic};
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader::{Loading, use_loading};
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::query::{self, Fields, Note};
use crate::platform::route::Route;
use crate::study::decks::{self, use_deck_keeper};
use crate::study::progress::{How, Progress, ProgressHandle, Review, Status, use_progress};
use crate::study::scheduler::{Day, Moment, Plan};
use crate::ui::flashcard::Question;
use crate::ui::notice::link_notes;
use crate::ui::widgets::{nothing, select, tool};

/// State of the study session at the current card.
#[derive(Clone)]
struct Turn {
    /// Counts the questions shown. It serves as a key, because the same card can be asked twice.
    n: usize,
    now: Moment,
    /// `None` once today's queue is empty.
    card: Option<&'static str>,
    /// This visit's reviews, each with the `n` at which it was given.
    given: Vec<(usize, Review)>,
    more: More,
}

/// Extra study that the student requested beyond the daily queue.
#[derive(Clone, Default, PartialEq)]
struct More {
    /// A raised new-card limit and the day it applies to.
    new: Option<(Day, usize)>,
    /// Missed cards to repeat, taken from the end.
    mistakes: Vec<&'static str>,
}

#[component]
pub fn Study() -> Html {
    let site = use_site();
    let decks = use_deck_keeper();
    let known = Rc::new(decks.all_topics());
    let (topic, notes) = asked_topic(&site.location.query, &known);
    let is_read = decks.status != decks::Status::Unread;
    let notes = if is_read { notes } else { Vec::new() };
    let desk = Desk { handle: use_progress(), turn: use_state(|| None), topic, known: known.clone() };
    {
        let desk = desk.clone();
        let is_read = is_read && *desk.handle.status != Status::Unread;
        let chosen = (desk.handle.aim.clone(), desk.handle.progress.pace);
        use_effect_with((topic, is_read, known.clone(), chosen), move |(_, is_read, ..)| {
            if *is_read {
                // The queued mistakes may belong to another topic.
                let more = More { mistakes: Vec::new(), ..desk.more() };
                desk.go_on(&desk.handle.progress, desk.given(), more);
            }
        });
    }
    let plan = {
        let at = desk.turn.as_ref().map(|turn| (turn.now, turn.more.clone()));
        let of = (desk.handle.progress.clone(), desk.handle.aim.clone());
        use_memo((of, at, topic, known.clone()), |((progress, aim), at, topic, known)| {
            at.as_ref().map(|(now, more)| plan(progress, *now, more, *topic, known, aim))
        })
    };
    let card = desk.turn.as_ref().and_then(|turn| turn.card);
    let loading = use_loading(card.and_then(content::topic_of_card).map(Pack::Cards).into_iter().collect());
    // Move focus to each question, because the card's keyboard shortcuts need it.
    let is_there = card.is_none_or(|id| content::card(id).is_some());
    use_effect_with((desk.turn.as_ref().map(|turn| turn.n), is_there), |(asked, is_there)| {
        if asked.is_some() && *is_there {
            browser::lead_to(".prompt");
        }
    });
    let onkeydown = {
        let desk = desk.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_undo = event.key() == "z" && (event.ctrl_key() || event.meta_key());
            if is_undo && !browser::is_in_field(&event) && desk.can_undo() {
                event.prevent_default();
                desk.undo();
            }
        })
    };
    let now = desk.turn.as_ref().map(|turn| turn.now);
    // Skip onboarding if the URL names a topic or the page is embedded.
    let is_first = is_first_visit(&desk.handle.progress, now) && topic.is_none() && !embed::is_on();
    let work = || {
        html! {
            <>
                <div class="study-head">
                    { choose_topic(&site, topic, &known) }
                    { desk.head(plan.as_ref().as_ref()) }
                </div>
                <div class="session">{ desk.view(plan.as_ref().as_ref(), &loading) }</div>
            </>
        }
    };
    html! {
        <div class="page" {onkeydown}>
            <h1 tabindex="-1">{ "Quiz yourself" }</h1>
            <p class="lead">{ "A few cards a day, each asked again shortly before you would forget it." }</p>
            { link_notes(&notes) }
            { match now.filter(|_| is_first) {
                Some(now) => html! { <First known={known.clone()} today={now.day()} /> },
                None => work(),
            } }
            <p class="study-more">
                <Link to={Route::Cards}>{ "All cards" }</Link>
                { " · " }
                <Link to={Route::Practice}>{ "Practice with numbers" }</Link>
                { " · " }
                <Link to={Route::Exam}>{ "Exam" }</Link>
                { " · " }
                <Link to={Route::Deck}>{ "Your own decks" }</Link>
                { " · " }
                <Link to={Route::Progress}>{ "Calendar, forecast and settings" }</Link>
            </p>
        </div>
    }
}

/// Returns the topic named by the query, and any query warnings.
fn asked_topic(query: &str, known: &[&'static Topic]) -> (Option<&'static Topic>, Vec<Note>) {
    let mut fields = Fields::parse(query);
    let find = |id: &str| known.iter().copied().find(|topic| topic.id == id);
    let topic = fields.take_known("topic", find, |id| format!("there is no topic `{id}`; these are the cards of all"));
    (topic, fields.finish(&["topic"]))
}

fn choose_topic(site: &Site, topic: Option<&'static Topic>, known: &[&'static Topic]) -> Html {
    let all = std::iter::once((String::new(), "All topics".to_owned()));
    let options = all.chain(known.iter().map(|topic| (topic.id.to_owned(), topic.title.to_owned())));
    let write_query = site.write_query.clone();
    let on_select = Callback::from(move |id: String| {
        write_query.emit(if id.is_empty() { String::new() } else { query::write(&[("topic", id)]) });
    });
    select("Topic", options.collect(), topic.map_or("", |topic| topic.id), on_select)
}

/// Computes the queue for the day of `now`, for all topics or only `topic`.
fn plan(
    progress: &Progress,
    now: Moment,
    more: &More,
    topic: Option<&'static Topic>,
    known: &[&'static Topic],
    aim: &[String],
) -> Plan<'static> {
    // An explicitly chosen topic supplies new cards even if it is not among the selected topics.
    let chosen = topic.filter(|_| !aim.is_empty()).map(|topic| topic.id.to_owned());
    let aim: Vec<String> = aim.iter().cloned().chain(chosen).collect();
    let schedule = schedule(known, &aim, progress, now);
    let n_new = more.new.filter(|(day, _)| *day == schedule.today).map_or(0, |(_, n)| n);
    schedule.allowing(n_new).plan(|id| topic.is_none_or(|topic| content::is_of(topic, id)))
}

/// The session's state and the actions that advance it.
#[derive(Clone)]
struct Desk {
    handle: ProgressHandle,
    turn: UseStateHandle<Option<Turn>>,
    topic: Option<&'static Topic>,
    /// The built-in topics and the user's decks.
    known: Rc<Vec<&'static Topic>>,
}

impl Desk {
    fn given(&self) -> Vec<(usize, Review)> {
        self.turn.as_ref().map_or_else(Vec::new, |turn| turn.given.clone())
    }

    fn more(&self) -> More {
        self.turn.as_ref().map_or_else(More::default, |turn| turn.more.clone())
    }

    fn plan(&self, progress: &Progress, now: Moment, more: &More) -> Plan<'static> {
        plan(progress, now, more, self.topic, &self.known, &self.handle.aim)
    }

    /// Shows the next card according to `progress`, which may be newer than the last render.
    fn go_on(&self, progress: &Progress, given: Vec<(usize, Review)>, mut more: More) {
        let now = browser::moment();
        let next = || self.plan(progress, now, &more).queue.first().copied();
        let card = more.mistakes.last().copied().or_else(next);
        more.mistakes.pop();
        self.ask(card, now, given, more);
    }

    /// Shows the next card.
    fn next(&self) {
        self.go_on(&self.handle.progress, self.given(), self.more());
    }

    fn ask(&self, card: Option<&'static str>, now: Moment, given: Vec<(usize, Review)>, more: More) {
        let n = self.turn.as_ref().map_or(0, |turn| turn.n + 1);
        self.turn.set(Some(Turn { n, now, card, given, more }));
    }

    /// Handles a review. A self-graded card advances immediately. An auto-graded one stays, so that the student can
    /// read the feedback.
    fn on_review(&self, review: Review) {
        let n = self.turn.as_ref().map_or(0, |turn| turn.n);
        let mut given = self.given();
        // Re-rating the same question replaces the earlier review.
        given.pop_if(|(turn, _)| *turn == n);
        given.push((n, review.clone()));
        match (review.how, &*self.turn) {
            (How::Choice | How::Number | How::Order | How::Prediction, Some(turn)) => {
                self.turn.set(Some(Turn { given, ..turn.clone() }))
            }
            _ => {
                let mut progress = (*self.handle.progress).clone();
                progress.merge(&[review]);
                self.go_on(&progress, given, self.more());
            }
        }
    }

    fn can_undo(&self) -> bool {
        self.turn.as_ref().is_some_and(|turn| !turn.given.is_empty())
    }

    /// Undoes the last review and asks its card again.
    fn undo(&self) {
        let mut given = self.given();
        if let Some((_, review)) = given.pop() {
            self.handle.take_back(&review);
            let mut ids = self.known.iter().flat_map(|topic| content::card_ids(topic.id));
            let card = ids.find(|id| **id == review.card).copied();
            self.ask(card, browser::moment(), given, self.more());
        }
    }

    /// Renders the remaining counts and the progress bar.
    fn head(&self, plan: Option<&Plan>) -> Html {
        let Some((turn, plan)) = self.turn.as_ref().zip(plan) else { return nothing() };
        let n_again = turn.more.mistakes.len();
        let again = if n_again > 0 { format!(" · {n_again} to repeat") } else { String::new() };
        let (n_done, n_left) = (turn.given.len(), plan.queue.len() + n_again);
        let waiting = match plan.n_waiting {
            0 => String::new(),
            n => format!("Welcome back. {n} more wait for the next days. New cards come after that."),
        };
        html! {
            <>
                <p>{ format!("{} due · {} new{again}", plan.n_due, plan.n_new) }</p>
                <p class="meta" hidden={waiting.is_empty()}>{ &waiting }</p>
                <progress aria-label="Done in this visit" value={n_done.to_string()} max={(n_done + n_left).max(1).to_string()} />
            </>
        }
    }

    fn view(&self, plan: Option<&Plan<'static>>, loading: &Loading) -> Html {
        let (Some(turn), Some(plan)) = (&*self.turn, plan) else {
            return html! { <p role="status">{ "Counting the cards that are due …" }</p> };
        };
        let is_answered = turn.given.last().is_some_and(|(n, _)| *n == turn.n);
        let (for_next, for_undo) = (self.clone(), self.clone());
        let onclick = Callback::from(move |_| for_next.next());
        let on_undo = Callback::from(move |_| for_undo.undo());
        html! {
            <>
                { self.asked(turn, plan, loading) }
                <p class="session-moves">
                    { tool("Undo", self.can_undo(), on_undo) }
                    <button type="button" class="primary" hidden={turn.card.is_none() || !is_answered} {onclick}>
                        { "Next card" }
                    </button>
                </p>
                <p class="keys" hidden={turn.card.is_none()}>
                    { "Keys: 1 to 4 choose and rate, Enter reveals and goes on, Ctrl+Z takes back." }
                </p>
            </>
        }
    }

    fn asked(&self, turn: &Turn, plan: &Plan<'static>, loading: &Loading) -> Html {
        let Some(id) = turn.card else { return self.done(plan, turn) };
        let Some(card) = content::card(id) else { return loading.view() };
        let place = content::topic_of_card(id).map_or("", |topic| topic.title);
        let (for_review, for_next) = (self.clone(), self.clone());
        let on_review = Callback::from(move |review| for_review.on_review(review));
        let on_next = Callback::from(move |()| for_next.next());
        html! { <Question key={turn.n} {card} {place} {on_review} {on_next} /> }
    }

    /// Renders the end-of-day screen, with the next due date and options for extra study.
    fn done(&self, plan: &Plan<'static>, turn: &Turn) -> Html {
        let mut mistakes = plan.missed.clone();
        mistakes.reverse();
        let (n_more, n_missed) = (plan.n_more(), mistakes.len());
        let offer = |name: String, more: More| {
            let desk = self.clone();
            let onclick =
                Callback::from(move |_: MouseEvent| desk.go_on(&desk.handle.progress, desk.given(), more.clone()));
            html! { <button type="button" {onclick}>{ name }</button> }
        };
        let new = Some((turn.now.day(), plan.with_more()));
        let more = html! {
            <>
                if n_more > 0 {
                    { offer(format!("{n_more} more new cards"), More { new, ..More::default() }) }
                }
                if n_missed > 0 {
                    { offer(format!("Today’s mistakes again ({n_missed})"), More { mistakes, ..turn.more.clone() }) }
                }
            </>
        };
        let progress = self.handle.progress.clone();
        let tomorrow = self.plan(&progress, turn.now.tomorrow(), &More::default()).queue;
        let tomorrow = tomorrow.first().map(|first| (*first, tomorrow.len()));
        html! { <Done {progress} n_done={plan.n_done} {n_missed} {tomorrow} next={plan.next} {more} /> }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known() -> Vec<&'static Topic> {
        content::open_topics().collect()
    }

    #[test]
    fn a_link_to_no_topic_is_named_and_means_all() {
        let (topic, notes) = asked_topic("topic=quorums", &known());
        assert_eq!((topic.map(|topic| topic.id), notes.len()), (Some("quorums"), 0));
        let (topic, notes) = asked_topic("topic=no-such&colour=red", &known());
        assert_eq!((topic.is_none(), notes.len()), (true, 2));
    }

    #[test]
    fn a_topic_that_is_chosen_brings_its_first_cards_whatever_the_exam_is_on() {
        let now = Moment { at: 1_764_000_000_000, zone_min: 0 };
        for aim in [vec![], vec!["cap".to_owned()]] {
            let topic = content::topic("quorums");
            let plan = plan(&Progress::default(), now, &More::default(), topic, &known(), &aim);
            assert_eq!(plan.queue, content::card_ids("quorums")[..10]);
            assert_eq!(plan.next, Some((1, 0)));
        }
    }
}
