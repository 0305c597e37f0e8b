//! Page component of the crash recovery lab: the table of power cuts, with the story and controls beside it and the
//! tabs below.

use faultline_model::storage::power_cut::{CrashPoint, Plan, Step};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::caption::caption;
use super::settings::SavedConfig;
use super::step_order::StepOrder;
use super::svg::render;
use super::tabs::{self, SavedTabProps};
use super::{cuts, fingerprint, strings};
use crate::lab_kit::controls::{fields, wrapper_classes};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::tabs::Tab;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::term::with_terms;
use crate::viz::primitives::RowSelection;

lazy_view! { static LAZY_TABS: SavedTabProps = saved_tabs::saved_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn SavedLab() -> Html {
    let session = use_session::<SavedConfig>();
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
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
    let is_asking = layout.is_asking();
    let rows = (!cuts.is_empty() && !is_asking).then(|| RowSelection { selected, on_select: on_select.clone() });
    let plan = &inputs.0;
    let props = SavedTabProps { session: session.clone(), cuts: cuts.clone(), on_select, layout: layout.clone() };
    let caption = if is_asking { strings::ASKING.to_owned() } else { caption(plan, &cuts) };
    let stage = html! {
        <>
            <div key={run_id.clone()} class={classes!("squared", (*initial_run != run_id).then_some("changed"))}>
                { render(plan, &cuts, layout.viewport.is_narrow, rows.as_ref(), is_asking) }
            </div>
            <p key="caption" class="stage-caption" role="status">{ with_terms(&caption) }</p>
        </>
    };
    // A goal that brings the whole list of steps does without these two shortcuts, which would solve it.
    let controls = html! {
        <>
            <div class="fields" role="group" aria-label={strings::ORDER_LABEL} hidden={session.is_brought("order")}>
                <div class={wrapper_classes(&session, "order")}>
                    { order_checkbox(&session, strings::USE_LOG, plan.steps.contains(&Step::Log), StepOrder::with_log) }
                    { order_checkbox(&session, strings::ACK_EARLY, config.order.acks_early(), StepOrder::with_ack) }
                </div>
            </div>
            { fields(&session, "", &["cut"]) }
        </>
    };
    let page = PageSlots {
        class: "saved simulated",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        fingerprint: Some(&|| run_id.clone()),
        stage,
        controls,
        below: tabs.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Renders a checkbox that rearranges the steps with `reorder`.
fn order_checkbox(
    session: &Session<SavedConfig>,
    label: &'static str,
    checked: bool,
    reorder: fn(&StepOrder, bool) -> StepOrder,
) -> Html {
    let session = session.clone();
    let onchange = Callback::from(move |event: Event| {
        let is_checked = event.target_unchecked_into::<HtmlInputElement>().checked();
        session.change(false, move |config| config.order = reorder(&config.order, is_checked));
    });
    html! { <label class="field check"><input type="checkbox" {checked} {onchange} /><span>{ label }</span></label> }
}
