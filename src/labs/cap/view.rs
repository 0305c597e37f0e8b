//! The CAP lab's page: the systems side by side with a shared playhead, and the tabs below.

use std::rc::Rc;

use faultline_model::protocol::Holding;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::{CapRun, SideRun};
use super::settings::{CapConfig, Side, Story};
use super::strings;
use super::tabs;
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::message_styles::{CONSENSUS, LEADERLESS};
use crate::lab_kit::sim::replay::{Scene, System, Visit, end, films, still_pictures, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::lab_kit::sim::strings::{self as shared_words, holding};
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::Room;
use crate::ui::widgets::nothing;
use crate::viz::cluster::Kind;

type CapScene = Scene<CapConfig>;

later! { static DEEDS: CapScene = cap_below::cap_deeds(tabs::deeds); }
later! { static SCORES: CapScene = cap_below::cap_scores(tabs::scores); }
later! { static DRAWERS: CapScene = cap_below::cap_drawers(tabs::drawers); }

later! { static LIVING: Session<CapConfig> = cap_living::cap_living(live::page); }

/// The CAP lab, in replay or live mode.
#[component]
pub fn CapLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<CapConfig>) -> Html {
    let config = &session.config;
    let run = use_memo((config.scenario(), config.show), |(config, show)| {
        CapRun::unjudged(&CapConfig { show: *show, ..config.clone() })
    });
    let systems = use_memo((*run).clone(), |run| systems(config, run));
    let scene = use_scene(session, systems);
    let (deeds, scores, drawers) = (use_later(&DEEDS), use_later(&SCORES), use_later(&DRAWERS));
    let chosen = scene.still("beside", |scene| fields(&scene.session, "", &["story", "side"]));
    // Render the scores first: that computes the verdicts, which the cluster views mark.
    let scores = scores.of(&scene);
    let pictures = html! { <>{ pictures(&scene, &run, deeds.of(&scene)) }{ scores }</> };
    scene.view(Page {
        class: "simulated cap side-by-side",
        names: [strings::STAGE, shared_words::BESIDE],
        stage: pictures,
        controls: chosen,
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Returns the displayed systems.
fn systems(config: &CapConfig, run: &CapRun) -> Vec<System> {
    let system = |side: &SideRun| {
        let (own, config) = (side.clone(), config.clone());
        let held_at = Rc::new(move |at| own.held_at(&config, at));
        System::with(strings::side(side.side), side.account.experiment.clone(), kinds(side.side), held_at)
    };
    run.sides.iter().map(system).collect()
}

/// Renders the systems side by side. Actions apply to all of them, and the first shows the menu.
fn pictures(scene: &CapScene, run: &CapRun, menu: Html) -> Html {
    let menus = std::iter::once(menu).chain(std::iter::repeat_with(nothing));
    let sides = run.sides.iter().zip(scene.systems.iter()).zip(menus);
    html! {
        <div class={format!("systems n{}", run.sides.len())}>
            { for sides.map(|((side, system), menu)| picture(scene, side, system, menu)) }
        </div>
    }
}

fn picture(scene: &CapScene, side: &SideRun, system: &System, menu: Html) -> Html {
    let (config, name) = (scene.config(), system.name);
    let held = held(side, config, scene.playhead.at);
    // The bank story is about the money, so show the total.
    let paid = (config.story == Story::Bank).then(|| {
        let [paid, most] = side.paid_out_of(scene.playhead.at);
        html! { <strong class={if paid > most { "paid bad" } else { "paid" }}>{ strings::paid(paid, most) }</strong> }
    });
    html! {
        <section key={name} class="system" aria-label={name}>
            <h2>
                { strings::heading(side.side) }
                { for paid }
                <small>{ strings::protocol(config, side.side) }</small>
            </h2>
            { scene.picture(system, &held, scene.frame.room.picture_beside(config.nodes), menu) }
        </section>
    }
}

/// Returns the values that each replica serves, without hints.
fn held(side: &SideRun, config: &CapConfig, at: Tick) -> Vec<Vec<String>> {
    let of_replica = |(holdings, _): &(Vec<Holding>, bool)| {
        holdings.iter().filter(|holding| !holding.is_hint).map(holding).collect()
    };
    side.held_at(config, at).iter().map(of_replica).collect()
}

fn kinds(side: Side) -> &'static [Kind] {
    match side {
        Side::Cp | Side::Strong => CONSENSUS,
        _ => LEADERLESS,
    }
}

/// Renders a scenario without interaction.
pub fn still_picture(config: &CapConfig, room: Room) -> Html {
    let run = CapRun::of(config);
    let systems = systems(config, &run);
    let at = config.shown_at(end(&films(&systems)));
    let held: Vec<_> = run.sides.iter().map(|side| held(side, config, at)).collect();
    still_pictures(strings::STAGE, &systems, &held, room, at)
}
