//! The Quiz page's summary of today's cards, the coming week and the exam.

use yew::prelude::*;

use crate::content;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::progress::{Mastery, Progress, StudySettings};
use crate::study::scheduler::{Schedule, estimate_minutes};
use crate::ui::format::pluralise;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::chart::heatmap::date_name;

const WEEKDAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
/// Height of the week's tallest bar, in SVG units.
const BAR_HEIGHT: usize = 30;

/// Renders what is due and the button that starts it. Until the `schedule` is known, it shows a first visit.
pub fn summary(progress: &Progress, schedule: Option<&Schedule>) -> Html {
    let is_new_student = progress.reviews().is_empty();
    let plan = schedule.map(|schedule| schedule.plan(|_| true)).unwrap_or_default();
    let n_today = if schedule.is_some() { plan.queue.len() } else { StudySettings::default().new_per_day.into() };
    let week: Vec<usize> =
        schedule.map(|schedule| schedule.forecast(7)).unwrap_or_default().iter().map(|[due, new]| due + new).collect();
    let cards = pluralise(n_today, "card");
    let time = format!("About {}.", pluralise(estimate_minutes(progress, n_today) as usize, "minute"));
    let (heading, detail) = match (n_today, week.get(1).copied().unwrap_or(0)) {
        (0, 0) => ("All done for today".to_owned(), "Nothing is due tomorrow either.".to_owned()),
        (0, n_tomorrow) => ("All done for today".to_owned(), format!("Tomorrow: {}.", pluralise(n_tomorrow, "card"))),
        _ if is_new_student => (format!("Start with {cards}"), format!("{time} No background needed.")),
        _ if plan.n_postponed > 0 => (
            format!("Welcome back: {cards} today"),
            format!(
                "{time} The other {} are spread over the next days, and new cards wait until you have caught up.",
                plan.n_postponed
            ),
        ),
        _ => (format!("{cards} due today"), format!("{time} {}", queue_summary(progress, &plan.queue))),
    };
    let (class, name) = if n_today > 0 { ("button primary", "Start") } else { ("button", "Study more cards") };
    let today = schedule.filter(|_| !is_new_student).map(|schedule| schedule.today.weekday());
    html! {
        <>
            <h2>{ dynamic_text(heading) }</h2>
            <p>{ dynamic_text(detail) }</p>
            { today.map_or_else(placeholder, |weekday| week_chart(&week, weekday)) }
            <Link to={Route::Study} {class}>{ dynamic_text(name) }{ icon(icon::ARROW) }</Link>
        </>
    }
}

/// Describes today's queue: the numbers of reviews, missed cards and new cards, and the new cards' topics.
fn queue_summary(progress: &Progress, queue: &[&str]) -> String {
    let masteries = progress.masteries(queue);
    let count = |wanted: Mastery| masteries.iter().filter(|mastery| **mastery == wanted).count();
    let (n_missed, n_new) = (count(Mastery::Missed), count(Mastery::New));
    let n_seen = queue.len() - n_missed - n_new;
    let new_cards = queue.iter().zip(&masteries).filter(|(_, mastery)| **mastery == Mastery::New);
    let mut topics = new_cards.filter_map(|(card, _)| content::topic_of_card(card));
    let new = match topics.next().filter(|first| topics.all(|other| other == *first)) {
        Some(topic) => format!("{n_new} new on {}", topic.title),
        None => format!("{n_new} new"),
    };
    let parts = [(n_seen, format!("{n_seen} to review")), (n_missed, format!("{n_missed} you missed")), (n_new, new)];
    let parts: Vec<&str> = parts.iter().filter(|(n, _)| *n > 0).map(|(_, part)| part.as_str()).collect();
    parts.join(", ") + "."
}

/// Renders a bar for each of the next days, starting on `weekday`, as a link to the full forecast.
fn week_chart(counts: &[usize], weekday: usize) -> Html {
    let tallest = counts.iter().copied().max().unwrap_or(0).max(1);
    let day = |(ahead, n): (usize, &usize)| {
        let name = if ahead == 0 { "Today" } else { WEEKDAYS[(weekday + ahead) % 7] };
        let height = 2 + n * BAR_HEIGHT / tallest;
        html! {
            <span key={ahead}>
                { name }{ " " }
                <svg width="100%" height={height.to_string()} aria-hidden="true"><rect width="100%" height="100%" rx="2" /></svg>
                { dynamic_text(format!("{n} ")) }
            </span>
        }
    };
    html! {
        <Link to={Route::Progress} class="quiz-week">
            <i class="hidden-name">{ "Forecast of cards due: " }</i>
            <>{ for counts.iter().enumerate().map(day) }</>
        </Link>
    }
}

/// Renders how far the student is before an upcoming exam, and warns if not every card can be seen in time.
pub fn exam_status(schedule: &Schedule) -> Html {
    let Some(exam) = schedule.settings.exam.filter(|exam| *exam > schedule.today) else { return Html::default() };
    let (n_seen, n_cards) = schedule.n_seen();
    let advice = if schedule.is_exam_too_near() {
        " There is not enough time for all of them, so choose fewer topics."
    } else {
        ""
    };
    dynamic_text(format!(
        "Exam on {}: {n_seen} of {} tried so far.{advice}",
        date_name(exam),
        pluralise(n_cards, "card")
    ))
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
            "1 to review, 1 you missed, 1 new on CAP and consistency."
        );
        assert_eq!(queue_summary(&progress, &[second]), "1 to review.");
        assert_eq!(queue_summary(&progress, &[third, content::card_ids("quorums")[0]]), "2 new.");
    }
}
