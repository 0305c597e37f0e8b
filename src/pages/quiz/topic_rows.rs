//! A topic as a row, with one cell for each essential card.

use faultline_platform::content::{self, Topic};
use faultline_platform::format::pluralise;
use faultline_platform::navigation::Link;
use faultline_platform::route::{REVISION_SHEET_QUERY, Route};
use faultline_study::progress::{CardCounts, Progress};
use faultline_ui::widgets::{dynamic_text, hint};
use yew::prelude::*;

use super::cards::cards_location;
use super::plan::Student;

/// A longer deck has no gaps between its cells.
const N_SEPARATE_CELLS_MAX: usize = 60;

/// Renders "Your topics" on the Quiz page.
pub fn topics_section(student: &Student, on_change: &Callback<MouseEvent>) -> Html {
    let topics = &student.scope.active;
    let cards: Vec<_> = topics.iter().map(|topic| content::essential_cards(topic)).collect();
    let row = |(topic, counts): (&&'static Topic, CardCounts)| {
        let (route, query) = cards_location(topic);
        let cells = topic_cells(topic, counts, 0);
        html! { <li key={topic.id}><Link to={route} {query} class="topic-row">{ cells }</Link></li> }
    };

    html! {
        <section class="your-topics" aria-labelledby="your-topics">
            <header>
                <h2 id="your-topics">{ "Your topics" }</h2>
                <button type="button" class="plain" onclick={on_change}>
                    { "Change" }<span class="hidden-name">{ " topics, date or settings" }</span>
                </button>
            </header>
            <ul>{ for topics.iter().zip(student.progress.count_each(&cards)).map(row) }</ul>
            if student.progress.reviews().is_empty() {
                { hint("Each card that you know fills one cell.") }
            } else {
                <footer>
                    <p class="cell-key" aria-hidden="true"><i />{ "Known" }<i class="learning" />{ "Learning" }</p>
                    <Link to={Route::Cards} query={REVISION_SHEET_QUERY}>{ "Revision sheet" }</Link>
                </footer>
            }
        </section>
    }
}

pub fn essential_counts(progress: &Progress, topic: &Topic) -> CardCounts {
    progress.count(content::essential_cards(topic).iter().copied())
}

/// Renders the inside of a row. Of the known cards, `n_gained` are new.
pub fn topic_cells(topic: &Topic, counts: CardCounts, n_gained: usize) -> Html {
    let CardCounts { n_cards, n_answered, n_known } = counts;
    let (figures, unseen_words) = match n_answered {
        0 => (pluralise(n_cards, "card"), String::new()),
        _ => (format!("{n_known} of {n_cards}"), format!(" known, {} being learnt", n_answered - n_known)),
    };

    let width = if n_cards > N_SEPARATE_CELLS_MAX { "1" } else { ".88" };
    let stretches = [
        ("known", 0..n_known - n_gained),
        ("gained", n_known - n_gained..n_known),
        ("learning", n_known..n_answered),
        ("new", n_answered..n_cards),
    ];
    let paths = stretches.map(|(class, cells)| {
        html! { <path {class} d={cells.map(|at| format!("M{at} 1h{width}")).collect::<String>()} /> }
    });

    html! {
        <>
            <span class="title" dir="auto">{ topic.title }</span>{ " " }
            <span class="figures">
                <b class="cards-gained" hidden={n_gained == 0}>{ dynamic_text(format!("+{n_gained}")) }</b>{ " " }
                { dynamic_text(figures) }<span class="hidden-name">{ unseen_words }</span>
            </span>
            <svg class="cells" viewBox={format!("0 0 {} 2", n_cards.max(1))} preserveAspectRatio="none" aria-hidden="true">
                { for paths }
            </svg>
        </>
    }
}
