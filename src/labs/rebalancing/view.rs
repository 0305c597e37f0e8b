//! Page component of the rebalancing lab: the moved keys and the comparison of schemes, with the settings beside them
//! and the tabs below.

use std::rc::Rc;

use yew::prelude::*;

use super::controls::{deeds, settings};
use super::key_moves::photos;
use super::panels::compared;
use super::run::{self, Compare, RebalancingRun};
use super::sampling::use_curves;
use super::settings::{Kind, RebalancingConfig};
use super::strings;
use super::tabs::{self, RebalancingVisit};
use super::view_model::{PictureVm, Shape, picture};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{Page, unfinished, use_first_picture, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::platform::jobs::{self, Work, use_work};
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::{nothing, once_running};
use crate::viz::hash_ring::{Ring, ring};
use crate::viz::shard_grid;

/// UI strings of the progress bar.
const WORK: jobs::Words =
    jobs::Words { doing: strings::DOING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };

type Rebalancing = Session<RebalancingConfig>;

later! { static DRAWERS: RebalancingVisit = rebalancing_below::rebalancing_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn RebalancingLab() -> Html {
    let session = use_session::<RebalancingConfig>();
    let config = &session.config;
    let work = use_work(config.scenario(), || Some(Compare::new(config)));
    let curves = use_curves(config);
    let story = use_story(&session);
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    // Until the new run finishes, keep displaying the old one with its own configuration.
    let shown = work.output.as_ref().map(|run| if work.is_settled { config.clone() } else { run.shown_as(config) });
    let both = work.output.clone().zip(shown);
    let cause = both.as_ref().map(|(run, of)| (Rc::as_ptr(run) as usize, of.kind, of.at, of.key.clone()));
    let scene = use_memo(cause, |_| both.as_ref().map(|(run, shown)| Scene::of(shown, run)));
    let first = use_first_picture();
    let story = story.view(&session, None, frame.opening(CHALLENGES_DRAWER));
    let page = Page { class: "rebalancing", names: [strings::STAGE, strings::SETTINGS], story, ..Page::default() };
    let (Some((run, shown)), Some(scene)) = (both, &*scene) else {
        return frame.view(&session, Page { stage: unfinished(first, jobs::bar(&work.progress, &WORK)), ..page });
    };
    let visit = RebalancingVisit {
        session: session.clone(),
        shown: shown.clone(),
        run: run.clone(),
        curves: curves.output.clone(),
        frame: frame.clone(),
        offer: work.offer.clone(),
    };
    let stage = stage(&session, &shown, &run, scene, &work, frame.room.is_narrow);
    let controls = settings(&session);
    let page = Page {
        fingerprint: Some(&|| run.fingerprint()),
        is_behind: !work.is_settled,
        stage,
        controls,
        below: drawers.of(&visit),
        ..page
    };
    frame.view(&session, page)
}

/// Renders the moved keys, their description and the action buttons.
fn stage(
    session: &Rebalancing,
    shown: &RebalancingConfig,
    run: &RebalancingRun,
    scene: &Scene,
    work: &Work<RebalancingRun>,
    is_narrow: bool,
) -> Html {
    let on_choose = {
        let session = session.clone();
        Callback::from(move |kind: Kind| session.note(move |config| config.kind = kind))
    };
    let [figure, rest] = strings::outcome(run.side(shown.kind), shown.at);
    html! {
        <>
            { photos(shown, run, is_narrow) }
            <div class={classes!("scene", (!work.is_settled && work.progress.is_slow).then_some("stale"))}>
                { drawn(session, shown, run, scene) }
                <div class="told">
                    <p role="status"><strong>{ figure }</strong>{ " " }{ rest }</p>
                    { jobs::bar(&work.progress, &WORK) }
                    { deeds(session) }
                    { changes(session, shown) }
                    { compared(shown, run, &on_choose) }
                </div>
                { asked(session, shown, scene.owners) }
            </div>
        </>
    }
}

/// Renders the visualisation with its caption.
fn drawn(session: &Rebalancing, shown: &RebalancingConfig, run: &RebalancingRun, scene: &Scene) -> Html {
    let vm = scene.picture.as_ref();
    let on_select = {
        let session = session.clone();
        Callback::from(move |name: String| session.note(move |config| config.key = name))
    };
    let caption = vm.map(|vm| strings::drawn(vm.drawn)).unwrap_or_default();
    html! {
        <figure class="drawn">
            { vm.map_or_else(nothing, |vm| shape(shown, run, vm, Some(&on_select))) }
            <figcaption>{ caption }</figcaption>
        </figure>
    }
}

/// Renders the key lookup: the input field and the explanation of the key's owner.
fn asked(session: &Rebalancing, shown: &RebalancingConfig, owners: Option<[u16; 2]>) -> Html {
    html! {
        <div class="asked">
            { once_running(|| field(session, "key")) }
            <p role="status">{ strings::key_said(shown.kind, &shown.key, owners) }</p>
        </div>
    }
}

/// The view model and the owners of the looked-up key. Memoised, because both are expensive with many tokens.
struct Scene {
    owners: Option<[u16; 2]>,
    picture: Option<PictureVm>,
}

impl Scene {
    fn of(shown: &RebalancingConfig, run: &RebalancingRun) -> Scene {
        let side = run.side(shown.kind);
        let owners = run::owners_of(&shown.key, side, shown.at, run::placements(shown, side, shown.at).as_ref());
        Scene { owners, picture: picture(side, shown.at, &shown.key, owners) }
    }
}

fn shape(
    shown: &RebalancingConfig,
    run: &RebalancingRun,
    vm: &PictureVm,
    on_select: Option<&Callback<String>>,
) -> Html {
    let side = run.side(shown.kind);
    let label = format!("{} {}", strings::outcome(side, shown.at).join(" "), strings::drawn(vm.drawn));
    match &vm.shape {
        Shape::Cells(cells) => {
            // On the lab's own page, the text beside the visualisation replaces this caption.
            let below = on_select.is_none().then(|| strings::below(side, shown.at, vm.drawn)).flatten();
            shard_grid::picture(cells, label, below.as_ref())
        }
        Shape::Ring(vm, names) => {
            let middle = strings::middle(side, shown.at);
            let drawn = Ring { vm, label, middle: &middle, keys: names, selected: Some(0) };
            let on_select = on_select.map(|on_select| {
                let (on_select, names) = (on_select.clone(), names.clone());
                Callback::from(move |at: usize| on_select.emit(names[at].clone()))
            });
            ring(&drawn, on_select.as_ref())
        }
    }
}

/// Renders the list of changes, from which the user selects one.
fn changes(session: &Rebalancing, shown: &RebalancingConfig) -> Html {
    let entry = |(at, change): (usize, &faultline_model::placement::rebalance::Change)| {
        let session = session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.note(move |config| config.at = at));
        let is_drawn = (at == shown.at).to_string();
        html! {
            <li key={at}><button type="button" {onclick} aria-pressed={is_drawn}>{ strings::nth(at, *change) }</button></li>
        }
    };
    let is_alone = shown.changes.len() < 2;
    html! {
        <ol class="changes" hidden={is_alone} aria-label={strings::CHANGES_LIST}>
            { for shown.changes.iter().enumerate().map(entry) }
        </ol>
    }
}

/// Renders the static visualisation for a configuration.
pub fn still_picture(config: &RebalancingConfig) -> Html {
    let run = RebalancingRun::of(config);
    let side = run.side(config.kind);
    match Scene::of(config, &run).picture {
        Some(vm) => shape(config, &run, &vm, None),
        None => {
            let [label, _] = strings::outcome(side, config.at);
            html! { <svg role="img" aria-label={label} viewBox="0 0 1 1"></svg> }
        }
    }
}
