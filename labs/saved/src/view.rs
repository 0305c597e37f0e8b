//! Page component of the crash recovery lab: the picture, with the story and controls beside it and the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::switch_field::switch_field;
use faultline_lab_kit::controls::{Controls, fields};
use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::layout::use_layout;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_ui::lazy::RenderFn;
use faultline_ui::term::with_emphasis;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, select};
use yew::prelude::*;

use super::caption::{caption, question};
use super::settings::{MOMENTS, SavedConfig};
use super::stage::use_stage;
use super::step_order::{PROGRAMS, StepOrder};
use super::tabs::{self, SavedTabProps};
use super::view_model::Snapshot;
use super::{crash_points, fingerprint, strings};

lazy_rest! { static REST: RenderFn<SavedTabProps> = saved_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn SavedLab() -> Html {
    let session = use_session::<SavedConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let config = &session.config;
    let snapshot = use_memo(config.clone(), Snapshot::new);
    let crash_points = Rc::new(crash_points(&snapshot.plan, config.has_cut));

    let picture = use_stage(&session, &snapshot, layout.viewport.is_narrow);
    let caption = if layout.is_asking() { question(&snapshot) } else { caption(config, &snapshot) };
    let props = SavedTabProps { session: session.clone(), crash_points: crash_points.clone(), layout: layout.clone() };
    let page = PageSlots {
        class: "saved simulated",
        aria_labels: ["Memory and disk at a power cut", strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&snapshot.plan, &crash_points)),
        picture,
        caption: caption_of(with_emphasis(&caption)),
        clock: (!layout.mode.is_scripted()).then(|| outcome_button(&session, &snapshot)),
        controls: controls(&session, &snapshot, layout.mode.goal().is_some()),
        tabs: rest.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

fn controls(session: &Session<SavedConfig>, snapshot: &Snapshot, has_goal: bool) -> Controls {
    let checksum = html! { <fieldset disabled={!snapshot.has_log()}>{ fields(session, "", &["checksum"]) }</fieldset> };
    let controls = Controls::default().with("moment", moment_switch(session)).with("checksum", checksum);

    // The menu of programs would solve a goal.
    if has_goal {
        return controls;
    }
    let menu = html! { <div role="group" aria-label={strings::ORDER_LABEL}>{ program_menu(session) }</div> };
    controls.with_first("order", menu)
}

/// Renders the menu of standard orders. Each opens at its most instructive power cut.
fn program_menu(session: &Session<SavedConfig>) -> Html {
    let current = session.config.order.format();
    let own = PROGRAMS.iter().all(|(order, _)| *order != current).then_some((current.as_str(), "Your own order"));
    let options = PROGRAMS.into_iter().chain(own).map(|(order, name)| (order.to_owned(), name.to_owned())).collect();
    let session = session.clone();
    let on_select = Callback::from(move |text: String| {
        let Ok(order) = StepOrder::parse(&text) else { return };
        session.change(UndoStep::New, move |config| {
            config.reorder(order);
            config.cut_after = None;
        });
    });
    select("Program", options, &current, on_select)
}

fn moment_switch(session: &Session<SavedConfig>) -> Html {
    let names: Vec<&str> = MOMENTS.iter().map(|(_, moment)| strings::moment(*moment)).collect();
    let current = MOMENTS.iter().position(|(_, moment)| *moment == session.config.shown_moment());
    let session = session.clone();
    let on_choose = Callback::from(move |nth: usize| {
        if Some(nth) != current {
            session.change(UndoStep::New, move |config| config.set_moment(MOMENTS[nth].1));
        }
    });
    html! { <div data-setting="moment">{ switch_field(strings::MOMENT_LABEL, &names, current, on_choose) }</div> }
}

/// Renders the button that shows the next disk state that this power cut can leave.
fn outcome_button(session: &Session<SavedConfig>, snapshot: &Snapshot) -> Html {
    let session = session.clone();
    let n = snapshot.disks().len();
    let onclick = (n > 1).then(|| {
        Callback::from(move |_: MouseEvent| {
            session
                .change(UndoStep::New, |config| config.arrived = Some(Snapshot::new(config).arrived_in_next_outcome()));
        })
    });
    html! {
        <Lockable setting="arrived">
            <div role="group" aria-label={strings::ARRIVED_LABEL}>
                <button type="button" class="flat outcomes" aria-disabled={onclick.is_none().to_string()} {onclick}>
                    { dynamic_text(next_outcome(snapshot.outcome(), n)) }
                </button>
            </div>
        </Lockable>
    }
}

/// Labels the button that leaves the outcome with this index.
fn next_outcome(index: usize, n_outcomes: usize) -> String {
    if n_outcomes > 1 {
        format!("Next outcome (showing {} of {n_outcomes})", index + 1)
    } else {
        "Only one outcome".to_owned()
    }
}
