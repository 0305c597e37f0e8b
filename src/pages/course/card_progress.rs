//! The student's cards on the course page: mastery per topic, misconceptions, review history and forecast.

use faultline_platform::content::{self, ListEntry, TextBundle, Topic};
use faultline_platform::course_path::in_course_order;
use faultline_platform::format::pluralise;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::Link;
use faultline_platform::route::{CHOSEN_KEY, PLAN_QUERY, Route, SETTINGS_QUERY};
use faultline_platform::{browser, query};
use faultline_study::progress::{CardCounts, Progress, use_progress};
use faultline_study::scheduler::forecast::reviews_per_day;
use faultline_study::scheduler::{LocalTime, Schedule};
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::{dynamic_text, hint, placeholder};
use yew::prelude::*;

use super::problem_progress::ProblemProgress;
use crate::pages::course::heatmap::{days_of_weeks, heatmap};
use crate::pages::course::review_forecast::review_forecast;
use crate::pages::quiz::cards::cards_location;
use crate::pages::quiz::due::use_study_scope;

const N_WEEKS: usize = 26;
const N_DAYS_AHEAD: u32 = 30;

pub fn render((): &()) -> Html {
    html! { <CardProgress /> }
}

#[component]
fn CardProgress() -> Html {
    let handle = use_progress();
    // Re-render once the misconception names have loaded.
    let has_misconceptions = handle.progress.reviews().iter().any(|review| review.misconception.is_some());
    let _ = use_text_bundles(if has_misconceptions { vec![TextBundle::Lists] } else { Vec::new() });
    let now = use_state(|| None::<LocalTime>);
    {
        let now = now.setter();
        use_effect_with((), move |()| now.set(Some(browser::local_time())));
    }
    let scope = use_study_scope();
    let mut topics = in_course_order(&scope.all_topics);
    topics.retain(|topic| handle.counts(topic));
    let n_left_out = scope.all_topics.len() - topics.len();
    let schedule = now.map(|now| scope.schedule(&handle.progress, now));
    html! {
        <div class="progress">
            { overview(&handle.progress, schedule.as_ref(), &topics) }
            <p hidden={n_left_out == 0}>
                { dynamic_text(format!("This counts your {}. ", pluralise(topics.len(), "ticked topic"))) }
                <Link to={Route::Quiz} query={PLAN_QUERY}>{ "Choose topics" }</Link>
            </p>
            <p id="settings">
                <Link to={Route::Quiz} query={SETTINGS_QUERY}>{ "Settings and backup" }</Link>{ " are on the Quiz page." }
            </p>
            { misconceptions(&handle.progress) }
            { topics_table(&handle.progress, &topics) }
            <ProblemProgress />
            { history_and_forecast(&handle.progress, schedule.as_ref().zip(*now)) }
        </div>
    }
}

/// Renders the overall mastery bar and today's workload.
fn overview(progress: &Progress, schedule: Option<&Schedule>, topics: &[&'static Topic]) -> Html {
    let essential = topics.iter().flat_map(|topic| content::essential_cards(topic));
    let [n_cards, n_learning, n_known, _] = breakdown(progress.count(essential.copied()));
    let plan = schedule.map(|schedule| schedule.plan(|_| true));
    let today = match plan.as_ref().map(|plan| (plan.n_due, plan.n_new)) {
        None => String::new(),
        Some((0, 0)) => "You are done for today.".to_owned(),
        Some((n_due, n_new)) => format!("Today: {n_due} due · {n_new} new."),
    };
    // Round up, so that one card in a thousand is still visible.
    let width = |n: usize| (n * 1_000).div_ceil(n_cards.max(1)).to_string();
    html! {
        <section class="standing">
            <p>
                <strong>{ format!("You have started {} of {n_cards} essential cards.", n_known + n_learning) }</strong>
                { format!(" You know {n_known}, and are still learning {n_learning}.") }
            </p>
            <p class="hint">{ "A card counts as known after one right answer, or after two in a row if it is multiple-choice." }</p>
            <svg viewBox="0 0 1000 24" preserveAspectRatio="none" aria-hidden="true">
                <rect class="learning" width={width(n_known + n_learning)} height="24" />
                <rect class="known" width={width(n_known)} height="24" />
            </svg>
            <p>{ today }{ " " }<Link to={Route::Study}>{ "Quiz yourself" }</Link></p>
        </section>
    }
}

/// Returns the card counts as [total, learning, known, new].
fn breakdown(CardCounts { n_cards, n_answered, n_known }: CardCounts) -> [usize; 4] {
    [n_cards, n_answered - n_known, n_known, n_cards - n_answered]
}

fn topics_table(progress: &Progress, topics: &[&'static Topic]) -> Html {
    let topic_row = |topic: &'static Topic| {
        let counts = breakdown(progress.count(content::essential_cards(topic).iter().copied()));
        let extra = progress.count(content::extra_cards(topic).iter().copied());
        let mut cells = counts.map(|n| text(n.to_string())).to_vec();
        cells.push(text(format!("{} of {}", extra.n_known, extra.n_cards)));
        let (route, query) = cards_location(topic);
        let name = html! { <Link to={route} {query}>{ topic.title }</Link> };
        Row { name, cells, ..Row::default() }
    };
    let columns = head(&["Topic", "Essential", "Learning", "Known", "New", "Extra known"]);
    html! {
        <>
            { table("Cards by topic", &columns, topics.iter().map(|topic| topic_row(topic)).collect()) }
            { hint("A card that you know comes back shortly before you would forget it.") }
        </>
    }
}

/// Renders the review heatmap for the past six months and the forecast for the next month.
fn history_and_forecast(progress: &Progress, at: Option<(&Schedule, LocalTime)>) -> Html {
    let Some((schedule, now)) = at else { return placeholder() };
    let reviews = reviews_per_day(progress, now, days_of_weeks(N_WEEKS, schedule.today));
    html! {
        <section>
            <h2>{ "Reviews in the last six months" }</h2>
            { heatmap("Reviews a day", &reviews, schedule.today) }
            <h2>{ "The next 30 days" }</h2>
            { review_forecast(&schedule.forecast(N_DAYS_AHEAD), schedule.today, progress.settings.exam) }
            { hint("Filled: reviews. Outlined: new cards. The forecast assumes that you study every day and answer \
                    correctly. A card that you miss comes back more often.") }
        </section>
    }
}

/// Lists the misconceptions behind the latest wrong answers, most frequent first.
fn misconceptions(progress: &Progress) -> Html {
    let held = held_misconceptions(progress);
    html! {
        <section hidden={held.is_empty()}>
            <h2>{ "Misconceptions to review" }</h2>
            <p>{ "Your wrong answers suggest that you may believe the following." }</p>
            <ul>{ for held.iter().map(misconception_item) }</ul>
        </section>
    }
}

/// A misconception, with the cards whose latest answer shows it.
struct HeldMisconception<'a> {
    name: &'static ListEntry,
    cards: Vec<&'a str>,
}

fn held_misconceptions(progress: &Progress) -> Vec<HeldMisconception<'_>> {
    let cards = content::published_topics().flat_map(|topic| content::card_ids(topic.id));
    let answers = cards.filter_map(|card| progress.latest(card));
    let wrong: Vec<(&str, &str)> =
        answers.filter_map(|answer| Some((answer.misconception.as_deref()?, answer.card.as_str()))).collect();

    let mut ranked: Vec<HeldMisconception> = Vec::new();
    for name in content::misconception_names() {
        let cards: Vec<&str> = wrong.iter().filter(|(id, _)| *id == name.id).map(|(_, card)| *card).collect();
        if !cards.is_empty() {
            let position = ranked.partition_point(|before| before.cards.len() >= cards.len());
            ranked.insert(position, HeldMisconception { name, cards });
        }
    }
    ranked
}

fn misconception_item(HeldMisconception { name, cards }: &HeldMisconception) -> Html {
    html! {
        <li key={name.id.clone()}>
            { format!("“{}”: ", name.text) }
            <Link to={Route::Cards} query={query::write(&[(CHOSEN_KEY, cards.join(","))])}>
                { format!("try {} again", pluralise(cards.len(), "card")) }
            </Link>
        </li>
    }
}
