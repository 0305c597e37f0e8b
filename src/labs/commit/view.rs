//! Page component of the two-phase commit lab: the table of crash points, with the story and controls beside it and the
//! tabs below.

use yew::prelude::*;

use super::caption::caption;
use super::settings::CommitConfig;
use super::svg::render;
use super::tabs::{self, CommitTabProps};
use super::{fingerprint, runs, strings};
use crate::lab_kit::controls::fields;
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::use_session;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::term::with_terms;

lazy_view! { static LAZY_TABS: CommitTabProps = commit_tabs::commit_tabs(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn CommitLab() -> Html {
    let session = use_session::<CommitConfig>();
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let config = &session.config;
    let runs = runs(config);
    // Animate the rows when they change, but not on the first render.
    let rows_key = format!("{runs:?}");
    let initial_key = use_state(|| rows_key.clone());
    let changed = (*initial_key != rows_key).then_some("changed");
    let props = CommitTabProps { session: session.clone(), layout: layout.clone() };
    let is_asking = layout.is_asking();
    let caption = if is_asking { strings::ASKING.to_owned() } else { caption(&config.plan, &runs) };
    let stage = html! {
        <>
            <div key={rows_key} class={classes!("squared", changed)}>
                { render(&config.plan, &runs, layout.viewport.is_narrow, is_asking) }
            </div>
            <p key="caption" class="stage-caption" role="status">{ with_terms(&caption) }</p>
        </>
    };
    // The selected policy would give away the answer to the story's question.
    let class = if is_asking { "concealed" } else { "" };
    let controls = fields(&session, class, &["silence", "keeper", "crash"]);
    let page = PageSlots {
        class: "commit simulated",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&runs)),
        stage,
        controls,
        below: tabs.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}
