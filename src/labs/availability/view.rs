//! The availability lab's page: the diagram with its result, the story next to it, and the editor and tabs below.

use std::rc::Rc;

use faultline_model::block_diagram::{BlockKind, BlockPath, Diagram, Edit};
use faultline_model::maths::probability::Chance;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::add_block::{self, Spot};
use super::context::Bench;
use super::diagram::DiagramPicture;
use super::downtime_days::days;
use super::editor::{block_editor, notation_field, questions, toolbar};
use super::result_label;
use super::results::results;
use super::run::AvailabilityRun;
use super::settings::AvailabilityConfig;
use super::strings;
use super::tabs::{self, AvailabilityVisit};
use super::view_model::Direction;
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::use_session;
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::platform::browser;
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::hint;

later! { static DRAWERS: AvailabilityVisit = availability_below::availability_drawers(tabs::drawers); }

/// The availability lab.
#[component]
pub fn AvailabilityLab() -> Html {
    let session = use_session::<AvailabilityConfig>();
    // `None` until the user selects a block.
    let selection = use_state(|| None);
    let refusal = use_state(String::new);
    // Where the next block will be inserted.
    let spot = use_state(|| None::<Spot>);
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let direction = if frame.room.is_narrow { Direction::Down } else { Direction::Across };
    let config = session.config.clone();
    let run = use_memo(config.clone(), AvailabilityRun::of);

    let on_select = {
        let (selection, refusal, spot) = (selection.setter(), refusal.setter(), spot.setter());
        Callback::from(move |path| {
            spot.set(None);
            selection.set(Some(path));
            refusal.set(String::new());
        })
    };
    let on_edit = {
        let (session, selection, refusal) = (session.clone(), selection.setter(), refusal.setter());
        let spot = spot.setter();
        Callback::from(move |edit: Edit| match session.config.diagram.apply(&edit) {
            Ok(edited) => {
                let diagram = edited.diagram;
                session.edit(AvailabilityConfig { diagram, trace: None, ..session.config.clone() });
                selection.set(Some(edited.selection));
                spot.set(None);
                refusal.set(String::new());
            }
            Err(why) => refusal.set(why.to_string()),
        })
    };
    // Undo or navigation can remove the selected block.
    let chosen = selection.as_ref().filter(|path| config.diagram.block(path).is_some());
    let is_chosen = chosen.is_some();
    let selected = chosen.cloned().unwrap_or_else(|| first_component(&config.diagram));
    let system = run.exact.as_ref().ok().map(|exact| exact.system);
    let before = use_before(system);
    let weakest: Vec<String> = match &run.exact {
        Ok(exact) => strings::weakest(exact).map(ToString::to_string).collect(),
        Err(_) => Vec::new(),
    };
    // If all components tie, marking them says nothing.
    let n_parts = config.diagram.names().len();
    let weakest = if weakest.len() < n_parts { weakest } else { Vec::new() };
    let bench = Bench { session: session.clone(), selection: selected.clone(), direction, on_select, on_edit };
    let on_end = frame.opening(CHALLENGES_DRAWER);
    // The story has its own buttons. Selecting a block switches to editing.
    let is_own = is_chosen || spot.is_some() || !story.is_told();
    let on_add = is_own.then(|| {
        let spot = spot.setter();
        Callback::from(move |at: Spot| {
            spot.set(Some(at));
            Timeout::new(0, || browser::focus(".adding button")).forget();
        })
    });
    let on_close = {
        let spot = spot.setter();
        Callback::from(move |_: MouseEvent| spot.set(None))
    };
    let visit = AvailabilityVisit { bench: bench.clone(), run: run.clone(), frame: frame.clone() };
    let stage = html! {
        <div class="squared">
            <DiagramPicture diagram={config.diagram.clone()} {direction} selection={selected} {is_chosen}
                outcome={result_label::lines(system)} {weakest} on_select={bench.on_select.clone()}
                on_edit={bench.on_edit.clone()} {on_add} />
            { for system.map(|system| days(system, before.unwrap_or(system), direction)) }
        </div>
    };
    let controls = html! {
        <>
            { match &*spot {
                Some(spot) => add_block::kinds(&bench, spot, on_close),
                None if is_chosen => block_editor(&bench),
                None => hint(strings::PRESS),
            } }
            { for is_own.then(|| questions(&bench)) }
        </>
    };
    let page = Page {
        class: "availability",
        names: [strings::PICTURE_LABEL, strings::BESIDE],
        story: story.view(&session, None, on_end),
        fingerprint: Some(&|| run.fingerprint()),
        stage,
        controls,
        below: html! { <>{ changing(&bench, &refusal, &run) }{ drawers.of(&visit) }</> },
        ..Page::default()
    };
    frame.view(&session, page)
}

/// Renders the toolbar, the notation field and the results.
fn changing(bench: &Bench, refusal: &str, run: &Rc<AvailabilityRun>) -> Html {
    html! {
        <div class="bench changing">
            <section class="stage" aria-label={strings::CHANGE}>
                { toolbar(bench) }
                <p class="refusal" role="status">{ refusal }</p>
                { notation_field(bench) }
                <p class="hint keys">{ strings::PICTURE_HINT }</p>
            </section>
            { results(&bench.session.config, run) }
        </div>
    }
}

/// Returns the result before the last change, if any.
#[hook]
fn use_before(system: Option<Chance>) -> Option<Chance> {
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
