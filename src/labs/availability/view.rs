//! The availability lab's page: the picture with its caption and simulated year, the controls and the tabs.

use std::cell::Cell;

use faultline_model::block_diagram::{BlockPath, Diagram, Edit, Edited};
use yew::prelude::*;

use super::context::{EditorContext, PlayProps};
use super::controls::controls;
use super::diagram::after_render;
use super::highlight::use_highlights;
use super::run::AvailabilityRun;
use super::scene::Scene;
use super::settings::AvailabilityConfig;
use super::sheet::Sheet;
use super::tabs::{self, AvailabilityTabProps};
use super::year_playback::{PLAYS_YEAR, use_year_playback};
use super::{curve, editor, mission_controls, play_bar, play_panels, strings, toolbar};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::page_state::Mode;
use crate::lab_kit::session::use_session;
use crate::ui::lazy::{lazy_view, use_lazy_fn, use_lazy_idle};
use crate::viz::playback::animated;

lazy_view! { static LAZY_TABS: AvailabilityTabProps = availability_tabs::availability_tabs(tabs::render_tabs); }
lazy_view! { static LAZY_TOOLBAR: EditorContext = availability_tabs::availability_toolbar(toolbar::toolbar); }
lazy_view! { static LAZY_FIELDS: EditorContext = availability_tabs::availability_fields(editor::block_editor); }
lazy_view! { static LAZY_PLAY: PlayProps = availability_tabs::availability_play(play_panels::play_panels); }
lazy_view! { static LAZY_BAR: PlayProps = availability_tabs::availability_bar(play_bar::play_bar); }
lazy_view! { static LAZY_CURVE: PlayProps = availability_tabs::availability_curve(curve::curve); }
lazy_view! {
    static LAZY_MISSION: PlayProps = availability_tabs::availability_mission(mission_controls::mission_controls);
}
lazy_view! {
    static LAZY_APPLY: (Diagram, Edit) => Result<Edited, String> = availability_tabs::availability_apply(toolbar::apply);
}

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    let selection = use_state_eq(|| None::<BlockPath>);
    let shows_fields = use_state(|| false);
    // The reason why an edit was refused, with the scene that it was tried on.
    let refusal = use_state(|| None::<(AvailabilityConfig, String)>);
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let (toolbar, fields, play) =
        (use_lazy_idle(&LAZY_TOOLBAR), use_lazy_idle(&LAZY_FIELDS), use_lazy_idle(&LAZY_PLAY));
    let (bar, curve, mission) = (use_lazy_idle(&LAZY_BAR), use_lazy_idle(&LAZY_CURVE), use_lazy_idle(&LAZY_MISSION));
    let apply = use_lazy_fn(&LAZY_APPLY, selection.is_some()).ok();
    let config = &session.config;
    // A step or challenge opens with nothing selected.
    let deselect = selection.setter();
    use_effect_with((session.state.n_cues, layout.mode.is_scripted()), move |(_, is_scripted)| {
        if *is_scripted {
            deselect.set(None);
        }
    });
    let run = use_memo(config.clone(), AvailabilityRun::new);
    let (highlights, axis) = (use_highlights(config, layout.mode == Mode::Play), use_memo((), |()| Cell::new(0.0)));
    let had_focus = use_mut_ref(|| false);
    {
        let had_focus = had_focus.clone();
        use_effect(move || after_render(had_focus.take()));
    }

    let on_select = {
        let (selection, refusal) = (selection.setter(), refusal.setter());
        Callback::from(move |path| {
            selection.set(path);
            refusal.set(None);
        })
    };
    let on_scene = {
        let (session, on_select, refusal) = (session.clone(), on_select.clone(), refusal.setter());
        Callback::from(move |next: Result<(AvailabilityConfig, Option<BlockPath>), String>| {
            match next.and_then(|next| next.0.check().map(|()| next)) {
                Ok((scene, selection)) => {
                    had_focus.replace(true);
                    on_select.emit(selection);
                    session.edit(AvailabilityConfig { trace: None, ..scene });
                }
                Err(error) => refusal.set(Some((session.config.clone(), error))),
            }
        })
    };
    let on_edit = {
        let (config, on_scene) = (config.clone(), on_scene.clone());
        Callback::from(move |edit: Edit| {
            let Some(apply) = apply else { return };
            on_scene.emit(apply(&(config.diagram.clone(), edit)).map(|edited| {
                let mut next = config.clone();
                next.set_diagram(edited.diagram);
                (next, Some(edited.selection))
            }));
        })
    };
    let context = EditorContext {
        session: session.clone(),
        // Undo or navigation can remove the selected block.
        selection: (*selection).clone().filter(|path| config.diagram.block(path).is_some()),
        is_narrow: layout.viewport.is_narrow,
        is_medium: layout.viewport.is_medium,
        shows_fields,
        on_select,
        on_edit,
        on_scene,
        highlights,
    };
    let props = PlayProps { context: context.clone(), run: run.clone(), axis };
    let (playback, playhead) = use_year_playback(&session, &run);
    let is_over = playback.time_of_year(playhead.at).is_none();
    let system = run.exact.as_ref().ok().filter(|_| is_over && !layout.is_asking()).map(|exact| exact.system);
    let sheet = Sheet {
        context: context.clone(),
        run: run.clone(),
        scene: Scene::new(&config.diagram, context.is_narrow, matches!(layout.mode, Mode::Play | Mode::ChallengeList)),
        toolbar: toolbar.render(&context),
        fields: fields.render(&context),
        bar: context.is_play().then(|| bar.render(&props)),
        curve: config.mission.map(|_| curve.render(&props)),
        refusal: (*refusal).clone().filter(|(scene, _)| scene == config).map(|(_, reason)| reason),
    };
    let stage = animated(&playhead, move |at| sheet.view(playback.time_of_year(at)));
    let page = PageSlots {
        class: "core availability",
        aria_labels: [strings::DIAGRAM_LABEL, strings::SIDE_PANEL],
        fingerprint: Some(&|| run.fingerprint()),
        stage,
        playhead: session.mode().has_view(PLAYS_YEAR).then_some(playhead),
        play: if context.is_play() { play.render(&props) } else { Html::default() },
        controls: if config.mission.is_some() { mission.render(&props) } else { controls(&context, system) },
        below: tabs.render(&AvailabilityTabProps {
            context: context.clone(),
            run: run.clone(),
            layout: layout.clone(),
        }),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}
