//! The availability lab's page: the picture with its caption and simulated year, the controls and the tabs.

use faultline_model::block_diagram::{BlockPath, Diagram, Edit, Edited};
use yew::prelude::*;

use super::context::EditorContext;
use super::controls::controls;
use super::diagram::after_render;
use super::run::AvailabilityRun;
use super::scene::Scene;
use super::settings::AvailabilityConfig;
use super::sheet::Sheet;
use super::tabs::{self, AvailabilityTabProps};
use super::year_playback::{PLAYS_YEAR, use_year_playback};
use super::{editor, strings, toolbar};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::use_session;
use crate::ui::lazy::{lazy_view, use_lazy_fn, use_lazy_idle};
use crate::viz::playback::animated;

lazy_view! { static LAZY_TABS: AvailabilityTabProps = availability_tabs::availability_tabs(tabs::render_tabs); }
lazy_view! { static LAZY_TOOLBAR: EditorContext = availability_tabs::availability_toolbar(toolbar::toolbar); }
lazy_view! { static LAZY_FIELDS: EditorContext = availability_tabs::availability_fields(editor::block_editor); }
lazy_view! { static LAZY_PLAY: EditorContext = availability_tabs::availability_play(editor::play_panel); }
lazy_view! {
    static LAZY_APPLY: (Diagram, Edit) => Result<Edited, String> = availability_tabs::availability_apply(toolbar::apply);
}

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    let selection = use_state_eq(|| None::<BlockPath>);
    let shows_fields = use_state(|| false);
    // The reason why an edit was refused, with the diagram that it was tried on.
    let refusal = use_state(|| None::<(Diagram, String)>);
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let (toolbar, fields, play) =
        (use_lazy_idle(&LAZY_TOOLBAR), use_lazy_idle(&LAZY_FIELDS), use_lazy_idle(&LAZY_PLAY));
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
    let on_edit = {
        let (session, on_select, refusal) = (session.clone(), on_select.clone(), refusal.setter());
        Callback::from(move |edit: Edit| {
            let (Some(apply), diagram) = (apply, &session.config.diagram) else {
                return;
            };
            match apply(&(diagram.clone(), edit)) {
                Ok(edited) => {
                    let mut next = AvailabilityConfig { trace: None, ..session.config.clone() };
                    next.set_diagram(edited.diagram);
                    had_focus.replace(true);
                    on_select.emit(Some(edited.selection));
                    session.edit(next);
                }
                Err(error) => refusal.set(Some((diagram.clone(), error))),
            }
        })
    };
    let context = EditorContext {
        session: session.clone(),
        // Undo or navigation can remove the selected block.
        selection: (*selection).clone().filter(|path| config.diagram.block(path).is_some()),
        is_narrow: layout.viewport.is_narrow,
        shows_fields,
        on_select,
        on_edit,
    };
    let (playback, playhead) = use_year_playback(&session, &run);
    let is_over = playback.time_of_year(playhead.at).is_none();
    let system = run.exact.as_ref().ok().filter(|_| is_over && !layout.is_asking()).map(|exact| exact.system);
    let sheet = Sheet {
        context: context.clone(),
        run: run.clone(),
        scene: Scene::new(&config.diagram, context.is_narrow),
        toolbar: toolbar.render(&context),
        fields: fields.render(&context),
        refusal: (*refusal).clone().filter(|(diagram, _)| *diagram == config.diagram).map(|(_, reason)| reason),
    };
    let stage = animated(&playhead, move |at| sheet.view(playback.time_of_year(at)));
    let page = PageSlots {
        class: "core availability",
        aria_labels: [strings::DIAGRAM_LABEL, strings::SIDE_PANEL],
        fingerprint: Some(&|| run.fingerprint()),
        stage,
        playhead: session.mode().has_view(PLAYS_YEAR).then_some(playhead),
        play: play.render(&context),
        controls: controls(&context, system),
        below: tabs.render(&AvailabilityTabProps {
            context: context.clone(),
            run: run.clone(),
            layout: layout.clone(),
        }),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}
