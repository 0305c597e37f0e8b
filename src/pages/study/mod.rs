//! The spaced repetition quiz: asks today's due cards one at a time, then shows when the next ones are due.
//!
//! The queue is recomputed from the review log before each card (`study::scheduler`). The page keeps only the current
//! card and an undo stack of reviews. The query string can restrict it to one topic (`?topic=quorums`).

mod done;

use std::rc::Rc;

use yew::prelude::*;

use self::done::Done;
use super::card_view::set::{Mark, key_terms, set_header};
use super::card_view::{CardMode, CardView};
use super::due::schedule;
use crate::content::{self, TextBundle, Topic};
use crate::platform::browser;
use crate::platform::loader::{LoadState, use_text_bundles};
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::Route;
use crate::study::decks::{self, use_decks};
use crate::study::progress::{Progress, ProgressHandle, Review, StorageStatus, use_progress};
use crate::study::scheduler::{DailyPlan, Day, LocalTime};
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{select, tool_button};

/// State of the study session at the current card.
#[derive(Clone)]
struct SessionState {
    /// Counts the questions shown. It serves as a key, because the same card can be asked twice.
    n: usize,
    now: LocalTime,
    /// `None` once today's queue is empty.
    card: Option<&'static str>,
    /// This visit's reviews, each with the `n` at which it was given.
    undo_stack: Vec<(usize, Review)>,
    extra: ExtraStudy,
}

/// Extra study that the student requested beyond the daily queue.
#[derive(Clone, Default, PartialEq)]
struct ExtraStudy {
    /// A raised new-card limit and the day it applies to.
    new: Option<(Day, usize)>,
    /// Missed cards to repeat, taken from the end.
    mistakes: Vec<&'static str>,
}

#[component]
pub fn StudyPage() -> Html {
    let site = use_site();
    let decks = use_decks();
    let all_topics = Rc::new(decks.all_topics());
    let (topic, warnings) = topic_from_query(&site.location.query, &all_topics);
    let is_loaded = decks.status != decks::StorageStatus::NotLoaded;
    let warnings = if is_loaded { warnings } else { Vec::new() };
    let controller =
        SessionController { handle: use_progress(), state: use_state(|| None), topic, all_topics: all_topics.clone() };
    {
        let controller = controller.clone();
        let is_loaded = is_loaded && *controller.handle.status != StorageStatus::NotLoaded;
        let settings = (controller.handle.selected_topics.clone(), controller.handle.progress.settings);
        use_effect_with((topic, is_loaded, all_topics.clone(), settings), move |(_, is_loaded, ..)| {
            if *is_loaded {
                // The queued mistakes may belong to another topic.
                let extra = ExtraStudy { mistakes: Vec::new(), ..controller.extra() };
                controller.advance(&controller.handle.progress, controller.undo_stack(), extra);
            }
        });
    }
    let plan = {
        let at = controller.state.as_ref().map(|state| (state.now, state.extra.clone()));
        let inputs = (controller.handle.progress.clone(), controller.handle.selected_topics.clone());
        use_memo((inputs, at, topic, all_topics.clone()), |((progress, selected_ids), at, topic, all_topics)| {
            at.as_ref().map(|(now, extra)| plan(progress, *now, extra, *topic, all_topics, selected_ids))
        })
    };
    let card = controller.state.as_ref().and_then(|state| state.card);
    let loading = use_text_bundles(card.and_then(content::topic_of_card).map(TextBundle::Cards).into_iter().collect());
    // Move focus to each question, so that screen readers read it.
    let is_card_loaded = card.is_none_or(|id| content::card(id).is_some());
    use_effect_with(
        (controller.state.as_ref().map(|state| state.n), is_card_loaded),
        |(question_n, is_card_loaded)| {
            if question_n.is_some() && *is_card_loaded {
                browser::focus_and_scroll_up(".prompt");
            }
        },
    );
    let onkeydown = {
        let controller = controller.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_undo = event.key() == "z" && (event.ctrl_key() || event.meta_key());
            if is_undo && !browser::is_in_field(&event) && controller.can_undo() {
                event.prevent_default();
                controller.undo();
            }
        })
    };
    let plan = plan.as_ref().as_ref();
    html! {
        <div class="page card-set" {onkeydown}>
            { controller.header(plan, topic_select(&site, topic, &all_topics)) }
            { query_warnings(&warnings) }
            <div>{ controller.view(plan, &loading) }</div>
            <p class="study-more">
                { "Keys: letters answer, 1 to 4 rate, Enter continues, Ctrl+Z undoes. " }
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
fn topic_from_query(query: &str, all_topics: &[&'static Topic]) -> (Option<&'static Topic>, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    let find = |id: &str| all_topics.iter().copied().find(|topic| topic.id == id);
    let topic = params.take_known("topic", find, |id| format!("there is no topic `{id}`; these are the cards of all"));
    (topic, params.finish(&["topic"]))
}

fn topic_select(site: &Site, topic: Option<&'static Topic>, all_topics: &[&'static Topic]) -> Html {
    let all = std::iter::once((String::new(), "All topics".to_owned()));
    let options = all.chain(all_topics.iter().map(|topic| (topic.id.to_owned(), topic.title.to_owned())));
    let write_query = site.replace_query.clone();
    let on_select = Callback::from(move |id: String| {
        write_query.emit(if id.is_empty() { String::new() } else { query::write(&[("topic", id)]) });
    });
    select("Topic", options.collect(), topic.map_or("", |topic| topic.id), on_select)
}

/// Computes the queue for the day of `now`, for all topics or only `topic`.
fn plan(
    progress: &Progress,
    now: LocalTime,
    extra: &ExtraStudy,
    topic: Option<&'static Topic>,
    all_topics: &[&'static Topic],
    selected_ids: &[String],
) -> DailyPlan<'static> {
    // An explicitly chosen topic supplies new cards even if it is not among the selected topics.
    let chosen = topic.filter(|_| !selected_ids.is_empty()).map(|topic| topic.id.to_owned());
    let selected_ids: Vec<String> = selected_ids.iter().cloned().chain(chosen).collect();
    let schedule = schedule(all_topics, &selected_ids, progress, now);
    let n_new = extra.new.filter(|(day, _)| *day == schedule.today).map_or(0, |(_, n)| n);
    schedule.with_quota(n_new).plan(|id| topic.is_none_or(|topic| content::topic_has_card(topic, id)))
}

/// The session's state and the actions that advance it.
#[derive(Clone)]
struct SessionController {
    handle: ProgressHandle,
    state: UseStateHandle<Option<SessionState>>,
    topic: Option<&'static Topic>,
    /// The built-in topics and the user's decks.
    all_topics: Rc<Vec<&'static Topic>>,
}

impl SessionController {
    fn undo_stack(&self) -> Vec<(usize, Review)> {
        self.state.as_ref().map_or_else(Vec::new, |state| state.undo_stack.clone())
    }

    fn extra(&self) -> ExtraStudy {
        self.state.as_ref().map_or_else(ExtraStudy::default, |state| state.extra.clone())
    }

    fn plan(&self, progress: &Progress, now: LocalTime, extra: &ExtraStudy) -> DailyPlan<'static> {
        plan(progress, now, extra, self.topic, &self.all_topics, &self.handle.selected_topics)
    }

    /// Shows the next card according to `progress`, which may be newer than the last render.
    fn advance(&self, progress: &Progress, undo_stack: Vec<(usize, Review)>, mut extra: ExtraStudy) {
        let now = browser::local_time();
        let next = || self.plan(progress, now, &extra).queue.first().copied();
        let card = extra.mistakes.last().copied().or_else(next);
        extra.mistakes.pop();
        self.show_card(card, now, undo_stack, extra);
    }

    /// Shows the next card.
    fn next(&self) {
        self.advance(&self.handle.progress, self.undo_stack(), self.extra());
    }

    fn show_card(
        &self,
        card: Option<&'static str>,
        now: LocalTime,
        undo_stack: Vec<(usize, Review)>,
        extra: ExtraStudy,
    ) {
        let n = self.state.as_ref().map_or(0, |state| state.n + 1);
        self.state.set(Some(SessionState { n, now, card, undo_stack, extra }));
    }

    /// Returns the undo stack with `review` on top. Rating a marked answer replaces its earlier review.
    fn undo_stack_with(&self, review: Review) -> Vec<(usize, Review)> {
        let n = self.state.as_ref().map_or(0, |state| state.n);
        let mut undo_stack = self.undo_stack();
        undo_stack.pop_if(|(question_n, _)| *question_n == n);
        undo_stack.push((n, review));
        undo_stack
    }

    /// Handles a marked answer. The card stays, so that the student can read the feedback.
    fn on_marked(&self, review: Review) {
        let undo_stack = self.undo_stack_with(review);
        self.state.set(self.state.as_ref().map(|state| SessionState { undo_stack, ..state.clone() }));
    }

    /// Handles a rating by showing the next card.
    fn on_rated(&self, review: Review) {
        let mut progress = (*self.handle.progress).clone();
        progress.merge(std::slice::from_ref(&review));
        self.advance(&progress, self.undo_stack_with(review), self.extra());
    }

    fn can_undo(&self) -> bool {
        self.state.as_ref().is_some_and(|state| !state.undo_stack.is_empty())
    }

    /// Undoes the last review and asks its card again.
    fn undo(&self) {
        let mut undo_stack = self.undo_stack();
        if let Some((_, review)) = undo_stack.pop() {
            self.handle.undo(&review);
            let mut ids = self.all_topics.iter().flat_map(|topic| content::card_ids(topic.id));
            let card = ids.find(|id| **id == review.card).copied();
            self.show_card(card, browser::local_time(), undo_stack, self.extra());
        }
    }

    /// Renders the title, the remaining counts and the progress line.
    fn header(&self, plan: Option<&DailyPlan>, tools: Html) -> Html {
        let title = html! { <h1 tabindex="-1">{ "Due today" }</h1> };
        let Some((state, plan)) = self.state.as_ref().zip(plan) else {
            return set_header(title, String::new(), &[], tools);
        };
        let n_again = state.extra.mistakes.len();
        let again = if n_again > 0 { format!(" · {n_again} to repeat") } else { String::new() };
        let postponed = match plan.n_postponed {
            0 => String::new(),
            n => format!(" · {n} more spread over the next days"),
        };
        let mut marks: Vec<Mark> =
            state.undo_stack.iter().map(|(_, review)| Mark::from_result(review.is_right())).collect();
        let is_asking = state.card.is_some() && state.undo_stack.last().is_none_or(|(n, _)| *n != state.n);
        let n_left = (plan.queue.len() + n_again).max(usize::from(is_asking));
        marks.extend((0..n_left).map(|nth| if nth == 0 && is_asking { Mark::Current } else { Mark::Open }));
        set_header(title, format!("{} due · {} new{again}{postponed}", plan.n_due, plan.n_new), &marks, tools)
    }

    fn view(&self, plan: Option<&DailyPlan<'static>>, loading: &LoadState) -> Html {
        let (Some(state), Some(plan)) = (&*self.state, plan) else {
            return html! { <p role="status">{ "Counting the cards that are due …" }</p> };
        };
        let Some(id) = state.card else { return self.done(plan, state) };
        let Some(card) = content::card(id) else { return loading.view() };
        let position = content::topic_of_card(id).map_or("", |topic| topic.title);
        let (for_marked, for_rated, controller) = (self.clone(), self.clone(), self.clone());
        let on_marked = Callback::from(move |review| for_marked.on_marked(review));
        let on_rated = Callback::from(move |review| for_rated.on_rated(review));
        let buttons = Callback::from(move |is_finished: bool| {
            let for_next = controller.clone();
            html! {
                <>
                    { controller.undo_button() }
                    <button type="button" class="primary" hidden={!is_finished} onclick={move |_: MouseEvent| for_next.next()}>
                        { "Next card" }
                    </button>
                </>
            }
        });
        html! { <CardView key={state.n} {card} mode={CardMode::Study} {position} {on_marked} {on_rated} {buttons} /> }
    }

    fn undo_button(&self) -> Html {
        let controller = self.clone();
        tool_button("Undo", self.can_undo(), Callback::from(move |_| controller.undo()))
    }

    /// Renders the end-of-day screen, with the next due date and options for extra study.
    fn done(&self, plan: &DailyPlan<'static>, state: &SessionState) -> Html {
        let mut mistakes = plan.missed.clone();
        mistakes.reverse();
        let (n_more, n_missed) = (plan.n_extra(), mistakes.len());
        let extra_button = |name: String, extra: ExtraStudy| {
            let controller = self.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                controller.advance(&controller.handle.progress, controller.undo_stack(), extra.clone())
            });
            html! { <button type="button" {onclick}>{ name }</button> }
        };
        let new = Some((state.now.day(), plan.raised_quota()));
        let extra = html! {
            <>
                if n_more > 0 {
                    { extra_button(format!("{n_more} more new cards"), ExtraStudy { new, ..ExtraStudy::default() }) }
                }
                if n_missed > 0 {
                    { extra_button(format!("Today’s mistakes again ({n_missed})"), ExtraStudy { mistakes, ..state.extra.clone() }) }
                }
                { self.undo_button() }
            </>
        };
        let progress = self.handle.progress.clone();
        let tomorrow = self.plan(&progress, state.now.tomorrow(), &ExtraStudy::default()).queue;
        let tomorrow = tomorrow.first().map(|first| (*first, tomorrow.len()));
        let results: Vec<_> =
            state.undo_stack.iter().map(|(_, review)| (review.card.as_str(), review.is_right())).collect();
        html! {
            <div class="set-summary">
                <Done {progress} n_done={plan.n_done} {n_missed} {tomorrow} next={plan.next} {extra} />
                { key_terms(&results) }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known() -> Vec<&'static Topic> {
        content::published_topics().collect()
    }

    #[test]
    fn unknown_topic_warns_and_falls_back_to_all() {
        let (topic, warnings) = topic_from_query("topic=quorums", &known());
        assert_eq!((topic.map(|topic| topic.id), warnings.len()), (Some("quorums"), 0));
        let (topic, warnings) = topic_from_query("topic=no-such&colour=red", &known());
        assert_eq!((topic.is_none(), warnings.len()), (true, 2));
    }

    #[test]
    fn a_chosen_topic_supplies_new_cards_even_if_not_selected() {
        let now = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };
        for selected_ids in [vec![], vec!["cap".to_owned()]] {
            let topic = content::topic("quorums");
            let plan = plan(&Progress::default(), now, &ExtraStudy::default(), topic, &known(), &selected_ids);
            assert_eq!(plan.queue, content::card_ids("quorums")[..10]);
            assert_eq!(plan.next, Some((1, 0)));
        }
    }
}
