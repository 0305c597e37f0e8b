//! Page component of the crash recovery lab: the table of power cuts, with the story and verdicts beside it and the
//! tabs below.

use faultline_model::storage::power_cut::{CrashPoint, Plan};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::settings::SavedConfig;
use super::svg::render;
use super::tabs::{self, SavedTabProps};
use super::{cuts, fingerprint, strings};
use crate::lab_kit::controls::wrapper_classes;
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::Tab;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::viz::primitives::{RowSelection, guarantee_list};

lazy_view! { static LAZY_TABS: SavedTabProps = saved_tabs::saved_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn SavedLab() -> Html {
    let session = use_session::<SavedConfig>();
    let (layout, tabs) = (use_layout(super::LAB.id), use_lazy_idle(&LAZY_TABS));
    let story = use_story(&session);
    let config = &session.config;
    let inputs: (Plan, bool) = (config.plan(), config.has_cut);
    let cuts = use_memo(inputs.clone(), |(plan, has_cut)| -> Vec<CrashPoint> { cuts(plan, *has_cut) });
    // Animate the rows when they change, but not on the first render.
    let run_id = fingerprint(&inputs.0, &cuts);
    let initial_run = use_state(|| run_id.clone());
    let on_select = {
        let (session, open) = (session.clone(), layout.open_tab.clone());
        Callback::from(move |row: usize| {
            session.update_view_state(move |config| config.row = row as u8);
            open.set(Some(Tab::Run));
        })
    };
    let selected = layout.is_open(Tab::Run).then_some(usize::from(config.row));
    let rows = (!cuts.is_empty()).then(|| RowSelection { selected, on_select: on_select.clone() });
    let plan = &inputs.0;
    let props = SavedTabProps { session: session.clone(), cuts: cuts.clone(), on_select, layout: layout.clone() };
    let stage = html! {
        <div key={run_id.clone()} class={classes!("squared", (*initial_run != run_id).then_some("changed"))}>
            { render(plan, &cuts, layout.viewport.is_narrow, rows.as_ref()) }
        </div>
    };
    let controls = html! {
        <>
            <div class="fields" role="group" aria-label={strings::ORDER_LABEL}>{ ack_early_checkbox(&session) }</div>
            { guarantee_list(strings::guarantees(plan, &cuts)) }
        </>
    };
    let page = PageSlots {
        class: "saved simulated",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        story: story.view(&session, None, &layout),
        fingerprint: Some(&|| run_id.clone()),
        stage,
        controls,
        below: tabs.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Renders the checkbox that moves the acknowledgement before the first forced write.
fn ack_early_checkbox(session: &Session<SavedConfig>) -> Html {
    let onchange = {
        let session = session.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let is_early = field.checked();
            session.change(false, move |config| config.order = config.order.with_ack(is_early));
        })
    };
    html! {
        <div class={wrapper_classes(session, "order")}>
            <label class="field check">
                <input type="checkbox" checked={session.config.order.acks_early()} {onchange} />
                <span>{ strings::ACK_EARLY }</span>
            </label>
        </div>
    }
}
