//! Home page section for returning students: cards due, estimated time and days until the exam. After a break it shows
//! how the backlog is spread over the next days.
//!
//! It needs the FSRS scheduler, so it lives in the study chunk and is lazy-loaded after the home page has rendered.

use yew::prelude::*;

use super::due::{active_topics, schedule};
use crate::content::{self, Topic};
use crate::platform::browser;
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::decks::use_decks;
use crate::study::progress::{Mastery, Progress, use_progress};
use crate::study::scheduler::{Day, LocalTime, Schedule, estimate_minutes};
use crate::ui::format::pluralise;
use crate::ui::lazy::lazy_view;
use crate::ui::widgets::placeholder;
use crate::viz::chart::heatmap::date_name;

lazy_view! { pub static WELCOME_BACK: () = studying::welcome_back(render); }

fn render(_: &()) -> Html {
    html! { <WelcomeBack /> }
}

/// Number of days shown in the catch-up plan after a break.
const N_DAYS: u32 = 4;
/// Number of card squares per column in a day's chart.
const N_ROWS: usize = 4;

/// Summary of the student's workload.
#[component]
fn WelcomeBack() -> Html {
    let handle = use_progress();
    let topics = use_decks().all_topics();
    let now = use_state(browser::local_time);
    let schedule = schedule(&topics, &handle.selected_topics, &handle.progress, *now);
    let plan = schedule.plan(|_| true);
    let n_today = plan.queue.len();
    let time = pluralise(estimate_minutes(&handle.progress, n_today) as usize, "minute");
    html! {
        <div class="coming-back">
            <section class="due">
                if plan.n_postponed > 0 {
                    <h1 tabindex="-1">{ format!("Welcome back. {n_today} today, the rest over the next days.") }</h1>
                    { catch_up_plan(&schedule) }
                    <p class="lead">{ "New cards wait until you have caught up." }</p>
                } else if n_today > 0 {
                    <h1 tabindex="-1">{ format!("{} today. {}.", pluralise(n_today, "card"), time) }</h1>
                    <p class="lead">{ queue_summary(&handle.progress, &plan.queue) }</p>
                } else {
                    <h1 tabindex="-1">{ "Done for today." }</h1>
                    <p class="lead">{ tomorrow(&topics, &handle.selected_topics, &handle.progress, *now) }</p>
                }
                if n_today > 0 {
                    <p class="row">
                        <Link to={Route::Study} class="button primary">{ "Start" }</Link>
                        if plan.n_postponed > 0 {
                            <span class="meta">{ &time }</span>
                        }
                    </p>
                }
            </section>
            { exam_countdown(&schedule, &active_topics(&topics, &handle.selected_topics)) }
            <p class="onwards">
                <a href="#map">{ "All topics" }</a>
                <Link to={Route::InterviewPrep}>{ "Interview tonight?" }</Link>
                <Link to={Route::Cards}>{ "Cards without a plan" }</Link>
            </p>
        </div>
    }
}

/// Describes today's queue: the numbers of reviews, missed cards and new cards, and the new cards' topics.
fn queue_summary(progress: &Progress, queue: &[&str]) -> String {
    let masteries = progress.masteries(queue);
    let count = |predicate: fn(&Mastery) -> bool| masteries.iter().filter(|mastery| predicate(mastery)).count();
    let (n_missed, n_new) = (count(|it| *it == Mastery::Missed), count(|it| *it == Mastery::New));
    let n_seen = queue.len() - n_missed - n_new;
    let mut topics: Vec<&str> = Vec::new();
    for (card, _) in queue.iter().zip(&masteries).filter(|(_, mastery)| **mastery == Mastery::New) {
        let title = content::topic_of_card(card).map_or("", |topic| topic.title);
        if !topics.contains(&title) {
            topics.push(title);
        }
    }
    let new = format!("{n_new} new on {}", join_with_and(&topics));
    let parts = [(n_seen, format!("{n_seen} to repeat")), (n_missed, format!("{n_missed} you missed")), (n_new, new)];
    let parts: Vec<&str> = parts.iter().filter(|(n, _)| *n > 0).map(|(_, part)| part.as_str()).collect();
    join_with_and(&parts) + "."
}

/// Joins items as `a`, `a and b` or `a, b and c`.
fn join_with_and(parts: &[&str]) -> String {
    match parts {
        [] => String::new(),
        [one] => (*one).to_owned(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

fn tomorrow(topics: &[&'static Topic], selected_ids: &[String], progress: &Progress, now: LocalTime) -> String {
    match schedule(topics, selected_ids, progress, now.tomorrow()).plan(|_| true).queue.len() {
        0 => "Nothing is due tomorrow either.".to_owned(),
        n => format!(
            "Tomorrow, {}, {}.",
            pluralise(n, "card"),
            pluralise(estimate_minutes(progress, n) as usize, "minute")
        ),
    }
}

/// Renders the forecast with one square per card. Today's squares are solid.
fn catch_up_plan(schedule: &Schedule) -> Html {
    let day = |(ahead, [n_due, n_new]): (u32, [usize; 2])| {
        let n = n_due + n_new;
        let name = if ahead == 0 { "Today" } else { weekday(schedule.today.plus(ahead)) };
        let square = |at: usize| {
            let (x, y) = (at / N_ROWS * 17 + 2, (N_ROWS - 1 - at % N_ROWS) * 17 + 2);
            format!("M{x} {y}h13v13h-13z")
        };
        let width = n.div_ceil(N_ROWS) * 17 + 2;
        html! {
            <li key={ahead}>
                <svg class={if ahead == 0 { "today" } else { "" }} width={width.to_string()} height="70"
                    viewBox={format!("0 0 {width} 70")} aria-hidden="true">
                    <path d={(0..n).map(square).collect::<String>()} />
                </svg>
                <strong>{ name }</strong>
                <span class="meta">{ pluralise(n, "card") }</span>
            </li>
        }
    };
    html! { <ol class="next-days">{ for (0..).zip(schedule.forecast(N_DAYS)).map(day) }</ol> }
}

fn weekday(day: Day) -> &'static str {
    ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"][day.weekday()]
}

/// Renders a timeline to the exam with one tick per day, and warns if not every card can be seen in time.
fn exam_countdown(schedule: &Schedule, active_topics: &[&'static Topic]) -> Html {
    let n_days = schedule.settings.exam.map_or(0, |exam| exam.since(schedule.today));
    let Some(exam) = schedule.settings.exam.filter(|_| n_days > 0) else { return placeholder() };
    const WIDTH: u32 = 560;
    let x = |at: u32| 6 + at * (WIDTH - 12) / n_days;
    // More than 100 ticks would merge into a grey bar.
    let step = n_days.div_ceil(100);
    let tick_mark = |at: u32| format!("M{} 30V{}", x(at), if (at / step).is_multiple_of(5) { 14 } else { 20 });
    let tick_marks: String = (1..n_days).filter(|at| at.is_multiple_of(step)).map(tick_mark).collect();
    let (n_seen, n_cards) = schedule.n_seen();
    let topics: Vec<&str> = active_topics.iter().map(|topic| topic.title).collect();
    let topics = if topics.len() > 4 { pluralise(topics.len(), "topic") } else { join_with_and(&topics) };
    let days = format!("{} until your exam", pluralise(n_days as usize, "day"));
    html! {
        <section class="until-exam">
            <h2>{ &days }</h2>
            <svg viewBox={format!("0 0 {WIDTH} 34")} aria-hidden="true">
                <path d={format!("{tick_marks}M6 30H{}", WIDTH - 6)} />
                <path class="today" d="M6 30V4" />
                <path class="flag" d={format!("M{} 30V4h-18l5 5.5-5 5.5h18z", WIDTH - 6)} />
            </svg>
            <p class="meta">
                { format!("{}, on {topics}. You have seen {n_seen} of {}. ", date_name(exam), pluralise(n_cards, "card")) }
                if schedule.is_exam_too_near() {
                    { "There are too many for the time that is left. Fewer topics help. " }
                }
                <Link to={Route::Progress}>{ "Change" }</Link>
            </p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_summary_counts_reviews_missed_and_new_cards() {
        let [first, second, third] = [0, 1, 2].map(|at| content::card_ids("cap")[at]);
        let text = format!("faultline-progress,2\n{first},1,again,choice,,0\n{second},2,good,choice,,0\n");
        let (progress, _) = Progress::parse(&text).expect("valid progress file");
        assert_eq!(
            queue_summary(&progress, &[first, second, third]),
            "1 to repeat, 1 you missed and 1 new on CAP and consistency."
        );
        assert_eq!(queue_summary(&progress, &[second]), "1 to repeat.");
    }
}
