//! Chooses a card's picture, which is its run or its timeline, and its links.
//!
//! A run is drawn before the answer only if the card says where it is safe to pause (see [`Picture`]), so a new card
//! cannot give its answer away by accident.
//!
//! [`Picture`]: faultline_platform::content::Picture

use faultline_platform::content::{self, Card, CardKind, Evidence, Inline, plain};
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query;
use faultline_platform::route::{Route, section_query};
use faultline_ui::lazy::use_lazy;
use faultline_ui::lazy_view;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use super::player::{self, RunProps};
use super::{CardPhase, timeline};
use crate::pages::common::sketches;
use crate::pages::labs::card_origin;

lazy_view! { static PLAYER: RunProps = studying_player::studying_player(player::render); }

/// A card as its picture needs it.
pub struct CardStage<'a> {
    pub card: &'static Card,
    /// The card's run, with a numeric card's values filled in.
    pub evidence: Option<Evidence>,
    pub prompt: &'a [Inline],
    pub phase: CardPhase,
}

impl CardStage<'_> {
    /// Renders the picture, if the card has one in this phase.
    pub fn picture(&self) -> Option<Html> {
        let picture = &self.card.picture;
        let is_answered = self.phase == CardPhase::Answered;
        let is_shown = !picture.hidden && (is_answered || picture.is_shown_first());
        match self.evidence.clone().filter(|run| is_shown && content::lab(&run.lab).is_some()) {
            Some(run) => Some(html! { <LazyRun run={RunProps { run, picture, is_answered }} /> }),
            None => (!picture.timeline.is_empty()).then(|| timeline::render(&picture.timeline, is_answered)),
        }
    }

    /// Renders the back of a card that has no picture yet.
    pub fn face_down(&self) -> Html {
        let text = match (self.phase, &self.card.kind) {
            (CardPhase::Exam, _) => "You see the answer after you hand in.",
            (_, CardKind::Choice | CardKind::Predict(_)) => "Choose an answer to see why.",
            _ => "Check your answer to see why.",
        };
        html! { <div class="face-down">{ sketches::person(0) }<p>{ text }</p></div> }
    }

    /// Renders the link to the section that teaches the card. An exam has none.
    pub fn lesson_link(&self) -> Option<Html> {
        let text = match self.phase {
            CardPhase::Exam => return None,
            CardPhase::Open => "Stuck? Read the lesson",
            CardPhase::Answered => "Read this in the lesson",
        };
        let section = self.card.section.as_ref()?;
        let topic = content::topic(&section.topic)?;
        let query = section_query(&section.anchor);
        Some(html! { <Link key={text} to={Route::Topic(topic)} {query}>{ text }</Link> })
    }

    pub fn lab_link(&self) -> Option<Html> {
        let run = self.evidence.clone()?;
        let picture = &self.card.picture;
        let question = plain(self.prompt);
        Some(html! { <LabLink {run} pause_ms={picture.pause_ms} {question} is_drawn={!picture.hidden} /> })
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
    /// Whether the lab's picture shows what the card is about.
    is_drawn: bool,
}

/// A link that opens the run in its lab, where the card paused it. The lab repeats the question and links back.
#[component]
fn LabLink(LabLinkProps { run, pause_ms, question, is_drawn }: &LabLinkProps) -> Html {
    let site = use_site();
    let Some(lab) = content::lab(&run.lab) else { return placeholder() };
    let at = pause_ms.filter(|ms| *ms > 0).map(|ms| format!("&at={ms}ms")).unwrap_or_default();
    let (name, pointer) = if *is_drawn {
        ("See it run in the lab", "")
    } else {
        ("Look it up in the lab", " (The picture may not show this: see the tabs Theory and This run.)")
    };
    let question = format!("{question}{pointer}");
    let onclick = Callback::from(move |_: MouseEvent| card_origin::remember(&site, lab, &question));
    html! {
        <span {onclick}>
            <Link to={Route::Lab(lab)} query={query::encode_scene(&(run.scenario.clone() + &at))}>
                { name }
            </Link>
        </span>
    }
}
