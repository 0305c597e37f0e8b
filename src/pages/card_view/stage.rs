//! Chooses what stands beside a question: the card's run, its timeline, or Cleo with an index card.
//!
//! A run is drawn before the answer only if the card says where it is safe to pause (see [`Picture`]). Until then
//! Cleo asks the question, so a new card cannot give its answer away by accident.
//!
//! [`Picture`]: crate::content::Picture

use yew::prelude::*;

use super::player::{self, RunProps};
use super::timeline;
use crate::content::{self, Card, Evidence, Inline, Term, plain};
use crate::pages::card_origin;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query;
use crate::platform::route::Route;
use crate::ui::lazy::{lazy_view, use_lazy};
use crate::ui::rich_text::{definition, rich_text};
use crate::ui::widgets::placeholder;
use crate::viz::avatar::{Expression, avatar};

lazy_view! { static PLAYER: RunProps = studying_player::studying_player(player::render); }

/// A longer text does not fit the speech bubble.
const SPEECH_CHARS_MAX: usize = 340;
const CLEO: u8 = 2;

/// A card as its picture needs it.
pub struct Stage<'a> {
    pub card: &'static Card,
    /// The card's run, with a numeric card's values filled in.
    pub evidence: Option<Evidence>,
    pub setup: &'a [Inline],
    pub question: &'a [Inline],
    pub term: Option<&'static Term>,
    pub is_answered: bool,
}

impl Stage<'_> {
    /// Returns whether Cleo states the situation, so that the heading need not repeat it.
    pub fn has_speech(&self) -> bool {
        let has_link = |text: &[Inline]| text.iter().any(|part| matches!(part, Inline::Link(..)));
        let is_plain = !has_link(self.speech()) && plain(self.speech()).len() <= SPEECH_CHARS_MAX;
        is_plain && !self.shows_run() && self.card.picture.timeline.is_empty()
    }

    fn speech(&self) -> &[Inline] {
        if self.setup.is_empty() { self.question } else { self.setup }
    }

    fn run(&self) -> Option<&Evidence> {
        self.evidence.as_ref().filter(|run| !self.card.picture.hidden && content::lab(&run.lab).is_some())
    }

    fn shows_run(&self) -> bool {
        self.run().is_some() && (self.is_answered || self.card.picture.is_shown_first())
    }

    pub fn view(&self) -> Html {
        let (picture, is_answered) = (&self.card.picture, self.is_answered);
        let scene = match self.run().filter(|_| self.shows_run()) {
            Some(run) => html! { <LazyRun run={RunProps { run: run.clone(), picture, is_answered }} /> },
            None if !picture.timeline.is_empty() => timeline::render(&picture.timeline, is_answered),
            None => self.desk(),
        };
        let lesson = content::topic_of_card(&self.card.id).filter(|topic| !content::is_user_topic(topic));
        let lesson = lesson.map_or_else(placeholder, |topic| {
            let text = if is_answered { "Read this in the lesson" } else { "Stuck? Read the lesson" };
            html! { <Link key={text} to={Route::Topic(topic)}>{ text }</Link> }
        });
        let lab = self.evidence.clone().filter(|_| is_answered).map_or_else(placeholder, |run| {
            html! { <LabLink {run} pause_ms={picture.pause_ms} question={plain(self.setup) + &plain(self.question)} /> }
        });
        html! {
            <div class="card-stage">
                { scene }
                <div class="card-links">{ lesson }{ lab }</div>
            </div>
        }
    }

    /// Renders Cleo and an index card, which turns over to the glossary term.
    fn desk(&self) -> Html {
        let topic = content::topic_of_card(&self.card.id).map_or("", |topic| topic.title);
        let index_card = match self.term.filter(|_| self.is_answered) {
            Some(term) => html! {
                <div key="term" class="index-card turned">
                    <small>{ "The term" }</small>
                    <strong><span>{ &term.title }</span></strong>
                    <p>{ definition(&term.definition) }</p>
                </div>
            },
            None => html! {
                <div key="topic" class="index-card">
                    <small>{ "The topic" }</small>
                    <strong>{ topic }</strong>
                    <p hidden={self.run().is_none()}>{ "Answer first. Then see it in a run." }</p>
                </div>
            },
        };
        let expression = if self.is_answered { Expression::Good } else { Expression::Calm };
        html! {
            <div class="card-scene squared desk">
                // The heading has the same words for screen readers.
                <p class="speech" aria-hidden="true">
                    { if self.has_speech() { rich_text(self.speech()) } else { html! { "Here is your question." } } }
                </p>
                <svg viewBox="-42 -50 84 116" aria-hidden="true">
                    { avatar(CLEO, [0, 0], "1", expression) }
                    <text y="62">{ "Cleo" }</text>
                </svg>
                { index_card }
            </div>
        }
    }
}

#[derive(Properties, PartialEq)]
struct LazyRunProps {
    run: RunProps,
}

/// The run's player. The card does not wait for it.
#[component]
fn LazyRun(props: &LazyRunProps) -> Html {
    let player = use_lazy(&PLAYER);
    html! { <div class="card-run">{ player.render(&props.run) }</div> }
}

#[derive(Properties, PartialEq)]
struct LabLinkProps {
    run: Evidence,
    pause_ms: Option<u32>,
    question: String,
}

/// A link that opens the run in its lab, where the card paused it. The lab repeats the question and links back.
#[component]
fn LabLink(LabLinkProps { run, pause_ms, question }: &LabLinkProps) -> Html {
    let site = use_site();
    let Some(lab) = content::lab(&run.lab) else { return placeholder() };
    let at = pause_ms.filter(|ms| *ms > 0).map(|ms| format!("&at={ms}ms")).unwrap_or_default();
    let question = question.clone();
    let onclick = Callback::from(move |_: MouseEvent| card_origin::remember(&site, lab, &question));
    html! {
        <span {onclick}>
            <Link to={Route::Lab(lab)} query={query::encode_scene(&(run.scenario.clone() + &at))}>
                { "Open this run in the lab" }
            </Link>
        </span>
    }
}
