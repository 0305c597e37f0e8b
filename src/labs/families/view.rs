//! Page component of the replication strategies lab: the strategies side by side on one timeline, with the story beside
//! them and the tabs below.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::FamiliesRun;
use super::settings::FamiliesConfig;
use super::snapshot::Moment;
use super::strings;
use super::svg::{self, View, layout, longest};
use super::tabs;
use crate::lab_kit::layout::Page;
use crate::lab_kit::live;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::replay::{Scene, System, Visit, end, films, use_run, use_scene};
use crate::lab_kit::sim::scenario::Scripted;
use crate::lab_kit::sim::strings as labels;
use crate::platform::browser::IS_LIVE;
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::Room;
use crate::ui::widgets::nothing;
use crate::viz::cluster::{Cluster, animated, still_marks};

type FamiliesScene = Scene<FamiliesConfig>;

later! { static DEEDS: FamiliesScene = families_below::families_deeds(tabs::deeds); }
later! { static JUDGED: FamiliesScene = families_below::families_judged(tabs::judged); }
later! { static DRAWERS: FamiliesScene = families_below::families_drawers(tabs::drawers); }

later! { static LIVING: Session<FamiliesConfig> = families_living::families_living(live::page); }

/// The lab's root component. Chooses between replay mode and live mode.
#[component]
pub fn FamiliesLab() -> Html {
    use_run(&LIVING, |session| html! { <Staged {session} /> })
}

#[component]
fn Staged(Visit { session }: &Visit<FamiliesConfig>) -> Html {
    let systems = use_memo(session.config.scenario(), |config| FamiliesRun::without_conflicts(config).systems(config));
    let scene = use_scene(session, systems);
    let (deeds, judged, drawers) = (use_later(&DEEDS), use_later(&JUDGED), use_later(&DRAWERS));
    // Run the checks first, because the visualisation marks the violations they find.
    let judged = judged.of(&scene);
    let pictures = html! { <>{ pictures(&scene, deeds.of(&scene)) }{ judged }</> };
    scene.view(Page {
        class: "simulated families side-by-side",
        names: [strings::STAGE, labels::BESIDE],
        stage: pictures,
        below: drawers.of(&scene),
        ..Page::default()
    })
}

/// Returns whether to use the compact layout, in which the data centres are side by side instead of stacked.
pub fn is_small(room: Room) -> bool {
    room.is_narrow || room.is_low
}

/// Renders the strategies side by side. Only the first has the action menu, but actions apply to all.
fn pictures(scene: &FamiliesScene, menu: Html) -> Html {
    let menus = std::iter::once(menu).chain(std::iter::repeat_with(nothing));
    let longest = longest(&scene.systems);
    let sides = scene.systems.iter().zip(menus);
    html! {
        <div class="systems n3">
            { for sides.map(|(system, menu)| picture(scene, system, longest, menu)) }
        </div>
    }
}

fn picture(scene: &FamiliesScene, system: &System, longest: Tick, menu: Html) -> Html {
    let (playhead, desk) = (&scene.playhead, scene.desk(system));
    let System { film, kinds, name, .. } = system;
    let is_small = is_small(scene.frame.room);
    let layout = layout(film.recording().n_clients(), is_small);
    let (moment, at) = (Moment::of(system, playhead.at), playhead.at);
    let view = View { name, at, longest, is_small, desk: &desk, playhead: Some(playhead) };
    let cluster = Cluster { film, kinds, holdings: &[], size: layout.size, wrong: &[], sites: None, label: name };
    // When prerendering, draw the messages into the SVG itself.
    let marks = if IS_LIVE { nothing() } else { still_marks(film, kinds, &layout, at) };
    let drawn = svg::picture(&moment, &view, marks);
    html! {
        <section key={*name} class="system" aria-label={*name}>
            <h2>{ *name }</h2>
            <div class="with-menu">{ animated(&cluster, &layout, playhead, &desk, drawn) }{ menu }</div>
        </section>
    }
}

/// Renders the static visualisation for a configuration.
pub fn still_picture(config: &FamiliesConfig, room: Room) -> Html {
    let systems = FamiliesRun::of(config).systems(config);
    let at = config.shown_at(end(&films(&systems)));
    svg::beside_each_other(&systems, at, is_small(room))
}
