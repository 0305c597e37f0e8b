//! The availability lab's page: the picture with its caption and simulated year, the controls and the tabs.

use faultline_model::block_diagram::{BlockPath, Diagram, Edit, Edited};
use yew::prelude::*;

use super::context::EditorContext;
use super::controls::controls;
use super::diagram::{SELECTED_BLOCK, after_render};
use super::run::AvailabilityRun;
use super::scene::Scene;
use super::settings::AvailabilityConfig;
use super::tabs::{self, AvailabilityTabProps};
use super::year_strip::year_strip;
use super::{editor, strings, toolbar};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::use_session;
use crate::platform::browser;
use crate::ui::lazy::{lazy_view, use_lazy_fn, use_lazy_idle};
use crate::ui::term::with_terms;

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
    let selection = use_state(|| None::<BlockPath>);
    let shows_fields = use_state(|| false);
    // The reason why an edit was refused, with the diagram that it was tried on.
    let refusal = use_state(|| None::<(Diagram, String)>);
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let (toolbar, fields, play) =
        (use_lazy_idle(&LAZY_TOOLBAR), use_lazy_idle(&LAZY_FIELDS), use_lazy_idle(&LAZY_PLAY));
    let apply = use_lazy_fn(&LAZY_APPLY, selection.is_some()).ok();
    let config = &session.config;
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
    // A question shows the change, and hides only its outcome.
    let exact = run.exact.as_ref().ok().filter(|_| !layout.is_asking());
    let system = exact.map(|exact| exact.system);
    let caption = match (&*refusal, &run.exact) {
        (Some((diagram, reason)), _) if *diagram == config.diagram => strings::refusal(reason),
        (_, Err(error)) => strings::refusal(&error.to_string()),
        _ => strings::caption(config, exact, context.selected().map(|(_, block)| block)),
    };
    let on_restart = {
        let context = context.clone();
        Callback::from(move |_: MouseEvent| {
            context.change(false, |config| config.crashed.clear());
            // The pressed button is about to be hidden.
            browser::focus(SELECTED_BLOCK);
        })
    };
    let onkeydown = {
        let (on_select, is_open) = (context.on_select.clone(), context.selection.is_some());
        Callback::from(move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                browser::focus(SELECTED_BLOCK);
                on_select.emit(None);
            }
        })
    };
    let scene = Scene::new(&config.diagram, context.is_narrow);
    let stage = html! {
        <div class="diagram-sheet" data-setting="d down" {onkeydown}>
            { scene.view(&context, system, toolbar.render(&context)) }
            { fields.render(&context) }
            <div class="caption">
                <p role="status">{ with_terms(&caption) }</p>
                <button type="button" hidden={config.crashed.is_empty()} onclick={on_restart}>{ strings::RESTART_ALL }</button>
            </div>
            { year_strip(&context, &run, layout.is_asking()) }
        </div>
    };
    let page = PageSlots {
        class: "availability",
        aria_labels: [strings::DIAGRAM_LABEL, strings::SIDE_PANEL],
        fingerprint: Some(&|| run.fingerprint()),
        stage,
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
