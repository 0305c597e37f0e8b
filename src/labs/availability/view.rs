//! The availability lab's page: the diagram with its result, the story next to it, and the editor and tabs below.

use std::rc::Rc;

use faultline_model::block_diagram::{BlockKind, BlockPath, Diagram, Edit};
use faultline_model::maths::probability::Probability;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::add_block::{self, InsertPoint};
use super::context::EditorContext;
use super::diagram::DiagramView;
use super::downtime_days::downtime_calendar;
use super::editor::{block_editor, notation_field, prompts_panel, toolbar};
use super::result_label;
use super::results::results;
use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use super::strings;
use super::tabs::{self, AvailabilityTabProps};
use super::view_model::Direction;
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::use_session;
use crate::lab_kit::story::use_story;
use crate::platform::browser;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::widgets::hint;

lazy_view! { static LAZY_TABS: AvailabilityTabProps = availability_tabs::availability_tabs(tabs::render_tabs); }

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    // `None` until the user selects a block.
    let selection = use_state(|| None);
    let edit_error = use_state(String::new);
    // Where the next block will be inserted.
    let insert_point = use_state(|| None::<InsertPoint>);
    let (layout, tabs) = (use_layout(super::LAB.id), use_lazy_idle(&LAZY_TABS));
    let story = use_story(&session);
    let direction = if layout.viewport.is_narrow { Direction::Down } else { Direction::Across };
    let config = session.config.clone();
    let run = use_memo(config.clone(), AvailabilityRun::new);

    let on_select = {
        let (selection, edit_error, insert_point) = (selection.setter(), edit_error.setter(), insert_point.setter());
        Callback::from(move |path| {
            insert_point.set(None);
            selection.set(Some(path));
            edit_error.set(String::new());
        })
    };
    let on_edit = {
        let (session, selection, edit_error) = (session.clone(), selection.setter(), edit_error.setter());
        let insert_point = insert_point.setter();
        Callback::from(move |edit: Edit| match session.config.diagram.apply(&edit) {
            Ok(edited) => {
                let diagram = edited.diagram;
                session.edit(AvailabilityConfig { diagram, trace: None, ..session.config.clone() });
                selection.set(Some(edited.selection));
                insert_point.set(None);
                edit_error.set(String::new());
            }
            Err(error) => edit_error.set(error.to_string()),
        })
    };
    // Undo or navigation can remove the selected block.
    let chosen = selection.as_ref().filter(|path| config.diagram.block(path).is_some());
    let is_chosen = chosen.is_some();
    let selected = chosen.cloned().unwrap_or_else(|| first_component(&config.diagram));
    let system = run.exact.as_ref().ok().map(|exact| exact.system);
    let before = use_previous_result(system);
    let weakest: Vec<String> = match &run.exact {
        Ok(exact) => strings::weakest(exact).map(ToString::to_string).collect(),
        Err(_) => Vec::new(),
    };
    // If all components tie, marking them says nothing.
    let n_components = config.diagram.names().len();
    let weakest = if weakest.len() < n_components { weakest } else { Vec::new() };
    let context =
        EditorContext { session: session.clone(), selection: selected.clone(), direction, on_select, on_edit };
    // The story has its own buttons. Selecting a block switches to editing.
    let is_editing = is_chosen || insert_point.is_some() || !story.is_active();
    let on_add = is_editing.then(|| {
        let insert_point = insert_point.setter();
        Callback::from(move |at: InsertPoint| {
            insert_point.set(Some(at));
            Timeout::new(0, || browser::focus(".adding button")).forget();
        })
    });
    let on_close = {
        let insert_point = insert_point.setter();
        Callback::from(move |_: MouseEvent| insert_point.set(None))
    };
    let tab_props = AvailabilityTabProps { context: context.clone(), run: run.clone(), layout: layout.clone() };
    let stage = html! {
        <div class="squared">
            <DiagramView diagram={config.diagram.clone()} {direction} selection={selected} {is_chosen}
                outcome={result_label::lines(system)} {weakest} on_select={context.on_select.clone()}
                on_edit={context.on_edit.clone()} {on_add} />
            { for system.map(|system| downtime_calendar(system, before.unwrap_or(system), direction)) }
        </div>
    };
    let controls = html! {
        <>
            { match &*insert_point {
                Some(insert_point) => add_block::component_picker(&context, insert_point, on_close),
                None if is_chosen => block_editor(&context),
                None => hint(strings::SELECT_HINT),
            } }
            { for is_editing.then(|| prompts_panel(&context)) }
        </>
    };
    let page = PageSlots {
        class: "availability",
        aria_labels: [strings::DIAGRAM_LABEL, strings::SIDE_PANEL],
        story: story.view(&session, None, &layout),
        fingerprint: Some(&|| run.fingerprint()),
        stage,
        controls,
        below: html! { <>{ editor_and_results(&context, &edit_error, &run) }{ tabs.render(&tab_props) }</> },
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Renders the toolbar, the notation field and the results.
fn editor_and_results(context: &EditorContext, edit_error: &str, run: &Rc<AvailabilityRun>) -> Html {
    html! {
        <div class="bench changing">
            <section class="stage" aria-label={strings::CHANGE}>
                { toolbar(context) }
                <p class="refusal" role="status">{ edit_error }</p>
                { notation_field(context) }
                <p class="hint keys">{ strings::DIAGRAM_HINT }</p>
            </section>
            { results(&context.session.config, run) }
        </div>
    }
}

/// Returns the result before the last change, if any.
#[hook]
fn use_previous_result(system: Option<Probability>) -> Option<Probability> {
    let last = use_mut_ref(|| [None, system]);
    let mut last = last.borrow_mut();
    if last[1] != system {
        *last = [last[1], system];
    }
    last[0]
}

/// Returns the default selection.
fn first_component(diagram: &Diagram) -> BlockPath {
    let blocks = diagram.blocks();
    let first = blocks.into_iter().find(|at| at.block.kind() == BlockKind::Component);
    first.map(|at| at.path).unwrap_or_default()
}
