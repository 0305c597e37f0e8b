//! The home page: an interactive demo, then the topics in teaching order with the student's progress.

use yew::prelude::*;

use super::home_demo::view::HomeDemo;
use super::welcome_back::WELCOME_BACK;
use crate::content::{self, Pillar, Topic};
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::progress::{CardCounts, Progress, use_progress};
use crate::ui::lazy::use_lazy_prerendered;

/// A course unit, as (title, tagline, topic ids in teaching order).
type CourseUnit = (&'static str, &'static str, &'static [&'static str]);

const UNITS: [CourseUnit; 4] = [
    ("Parts fail", "What a spare buys you", &["reliability", "fault-tolerance", "membership"]),
    ("Keep copies", "And keep them honest", &["single-leader", "multi-leader", "quorums", "cap", "consensus"]),
    ("Spread the work", "When one server is too small", &["sharding", "rebalancing", "traffic", "scaling"]),
    ("Keep it running", "On a bad day, too", &["messaging", "durability", "operations"]),
];

#[component]
pub fn Home() -> Html {
    let progress = use_progress().progress;
    let all = progress.count(content::TOPICS.iter().flat_map(|topic| content::card_ids(topic.id).iter().copied()));
    let has_answers = all.n_answered > 0;
    html! {
        <div class="page home">
            if has_answers {
                <ReturningStudent />
            } else {
                <HomeDemo />
            }
            { progress_line(all) }
            if !has_answers {
                { interview_prep_teaser() }
            }
            <div class="blocks" id="map">
                { for UNITS.iter().map(|unit| unit_view(unit, &progress)) }
            </div>
            { protocol_editor_teaser() }
            <h2 id="pillars">{ "Ten pillars, and where they are taught" }</h2>
            <ol class="pillars">{ for content::PILLARS.iter().map(pillar) }</ol>
        </div>
    }
}

/// Shows a returning student what is due. Falls back to the demo until that chunk has loaded.
#[component]
fn ReturningStudent() -> Html {
    use_lazy_prerendered(&WELCOME_BACK).map_or_else(|| html! { <HomeDemo /> }, |render| render(&()))
}

/// Renders the teaser for interview preparation.
fn interview_prep_teaser() -> Html {
    html! {
        <section class="tonight">
            <h2>{ "Interview tonight?" }</h2>
            <p>{ "12 predictions in 20 minutes: say what will happen, watch the run, and learn what to say aloud." }</p>
            <Link to={Route::InterviewPrep} class="button">{ "Start the 20 minutes" }</Link>
        </section>
    }
}

/// Renders the teaser for the protocol editor.
fn protocol_editor_teaser() -> Html {
    html! {
        <section class="tonight">
            <h2>{ "Write it yourself" }</h2>
            <p>{ "Say in ten lines what a server does, and see the run that breaks it." }</p>
            <Link to={Route::ProtocolEditor} class="button">{ "Write a server" }</Link>
        </section>
    }
}

fn unit_view((title, tagline, topics): &CourseUnit, progress: &Progress) -> Html {
    let topics = content::TOPICS.iter().filter(|topic| topics.contains(&topic.id));
    let entry = |topic: &'static Topic| topic_entry(topic, progress.count(content::card_ids(topic.id).iter().copied()));
    html! {
        <section key={*title}>
            <h2>{ *title }</h2>
            <p class="line">{ *tagline }</p>
            <ol>{ for topics.map(entry) }</ol>
        </section>
    }
}

fn progress_line(counts: CardCounts) -> Html {
    let CardCounts { n_cards, n_answered, n_known } = counts;
    html! {
        <p class="progress-line">
            <progress max={n_cards.to_string()} value={n_known.to_string()} aria-label="Cards known" />
            <span>
                { format!("{n_known} of {n_cards} cards known, {n_answered} tried") }
                { " · " }
                <Link to={Route::Progress}>{ "Your progress" }</Link>
            </span>
        </p>
    }
}

fn topic_entry(topic: &'static Topic, counts: CardCounts) -> Html {
    let labs = topic.labs.iter().filter_map(|id| content::lab(id));
    html! {
        <li key={topic.id} class={classes!("map-entry", (!topic.is_published).then_some("planned"))}>
            <h3>
                if topic.is_published {
                    <Link to={Route::Topic(topic)}>{ topic.title }</Link>
                } else {
                    <span>{ topic.title }</span>
                }
            </h3>
            <p class="question">{ content::outline(topic).question }</p>
            if topic.is_published {
                <p class="meta">
                    { for labs.map(|lab| html! {
                        <span key={lab.id}><Link to={Route::Lab(lab)}>{ format!("{} lab", lab.title) }</Link>{ " · " }</span>
                    }) }
                    <Link to={Route::TopicCards(topic)}>{ format!("{} cards", counts.n_cards) }</Link>
                    { format!(", {} known", counts.n_known) }
                </p>
            } else {
                <p class="meta">{ "Planned" }</p>
            }
        </li>
    }
}

fn pillar(pillar: &'static Pillar) -> Html {
    let topics = content::TOPICS.iter().filter(|topic| content::outline(topic).pillars.contains(&pillar.id));
    let names = topics.map(|topic| match topic.is_published {
        true => html! { <Link key={topic.id} to={Route::Topic(topic)}>{ topic.title }</Link> },
        false => html! { <span key={topic.id}>{ topic.title }</span> },
    });
    html! {
        <li key={pillar.id}>
            <strong>{ pillar.title }</strong>
            <span>{ pillar.line }</span>
            <span class="taught">{ for names }</span>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_topic_belongs_to_exactly_one_unit() {
        let mut placed: Vec<&str> = UNITS.iter().flat_map(|(_, _, topics)| topics.iter().copied()).collect();
        let mut all: Vec<&str> = content::TOPICS.iter().map(|topic| topic.id).collect();
        placed.sort_unstable();
        all.sort_unstable();
        assert_eq!(placed, all);
    }
}
