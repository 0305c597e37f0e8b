//! Page component of the delivery semantics lab: the table of crash points, with the story and step controls beside it
//! and the tabs below.

use faultline_model::delivery_semantics::table;
use yew::prelude::*;

use super::caption::caption;
use super::controls::steps;
use super::settings::OnceConfig;
use super::svg::render;
use super::tabs::{self, OnceTabProps};
use super::{fingerprint, strings};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::use_session;
use crate::lab_kit::tabs::Tab;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::term::with_terms;
use crate::viz::primitives::RowSelection;

lazy_view! { static LAZY_TABS: OnceTabProps = once_tabs::once_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn OnceLab() -> Html {
    let session = use_session::<OnceConfig>();
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let config = &session.config;
    let runs = use_memo(config.plan, table);
    // Animate the rows when they change, but not on the first render.
    let initial_plan = use_state(|| config.plan);
    let on_select = {
        let (session, open) = (session.clone(), layout.open_tab.clone());
        Callback::from(move |row: usize| {
            session.update_view_state(move |config| config.row = row as u8);
            open.set(Some(Tab::Run));
        })
    };
    let selected = layout.is_open(Tab::Run).then_some(usize::from(config.row));
    let rows = RowSelection { selected, on_select: on_select.clone() };
    let props = OnceTabProps { session: session.clone(), runs: runs.clone(), on_select, layout: layout.clone() };
    let is_asking = layout.is_asking();
    let caption = if is_asking { strings::ASKING.to_owned() } else { caption(&config.plan, &runs) };
    let stage = html! {
        <>
            <div key={format!("{:?}", config.plan.order)}
                class={classes!("squared", (*initial_plan != config.plan).then_some("changed"))}>
                { render(&config.plan, &runs, layout.viewport.is_narrow, (!is_asking).then_some(&rows), is_asking) }
            </div>
            <p key="caption" class="stage-caption" role="status">{ with_terms(&caption) }</p>
        </>
    };
    let controls = steps(&session);
    let page = PageSlots {
        class: "once simulated",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&runs)),
        stage,
        controls,
        below: tabs.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}
