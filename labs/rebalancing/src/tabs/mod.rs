//! Lazy-loaded chunk of the rebalancing lab: the tabs.

mod curves;
pub mod overload;
mod panels;
pub mod sampling;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{TabSet, section, side_section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_platform::jobs::Offload;
use faultline_ui::memo::{Identity, MemoKey, memo};
use faultline_ui::widgets::{client_only, panel};
use yew::prelude::*;

use self::curves::{balance_chart, moved_chart, tokens_table};
use self::overload::AUTOMATION;
use self::panels::{clients, comparison, loads, metrics};
use self::sampling::Curves;
use self::theory::main_idea;
use super::run::challenge::measures;
use super::run::{RebalancingRun, setups};
use super::settings::{RebalancingConfig, SchemeKind};
use super::strings;
use super::view::controls::more;

type RebalancingSession = Session<RebalancingConfig>;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct RebalancingTabProps {
    pub session: RebalancingSession,
    /// Configuration of the displayed run, which may lag behind the session's.
    pub displayed: RebalancingConfig,
    pub run: Rc<RebalancingRun>,
    pub curves: Option<Rc<Curves>>,
    pub layout: LabLayout,
    /// Handle for offloading the current run to Web Workers. It is used in this chunk, so that the initial load has no
    /// worker code.
    pub offload: Offload<RebalancingRun>,
}

static TABS: TabSet<RebalancingTabProps> = TabSet {
    sections: &[
        section(Tab::Run, "All schemes", comparison_tab),
        section(Tab::Run, "Servers", |RebalancingTabProps { displayed, run, .. }| {
            let clients = (!displayed.has_photos()).then(|| clients(displayed, run));
            html! { <div class="panels">{ loads(run.result(displayed.kind), displayed.at) }{ for clients }</div> }
        }),
        side_section("Automation", |props| AUTOMATION.is_revealed(&props.session), automation_tab),
        section(Tab::Theory, MAIN_IDEA, |props| main_idea(props.layout.viewport.is_narrow)),
        section(Tab::Theory, "Formulae", |props| metrics(&props.displayed, &props.run)),
        section(Tab::Theory, "Virtual nodes", balance_tab),
        section(Tab::Settings, "Keys and servers", |props| {
            client_only(|| panel("more", strings::MORE, vec![more(&props.session)]))
        }),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.session)),
    ],
    condition: |props, name, value| {
        measures().evaluate(name, value, &props.displayed, props.run.result(props.displayed.kind))
    },
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(&props.displayed, &props.run),
};

pub fn render_tabs(props: &RebalancingTabProps) -> Html {
    let config = props.session.config.clone();
    let config_for_join = props.session.config.clone();
    if !config.has_photos() {
        let join = move |outcomes| RebalancingRun::from_outcomes(&config_for_join, outcomes);
        props.offload.parallel(move |_| setups(&config), join);
    }
    let curves = props.curves.as_ref().map(Identity::of);
    let memo_key = MemoKey::new((props.displayed.clone(), Identity::of(&props.run), curves));
    props
        .layout
        .render_tabs(props, &TABS, &memo_key, |props| props.displayed.to_permalink_query(&props.run.fingerprint()))
}

fn comparison_tab(RebalancingTabProps { session, displayed, run, .. }: &RebalancingTabProps) -> Html {
    let session = session.clone();
    let on_select = Callback::from(move |kind: SchemeKind| session.update_view_state(move |config| config.kind = kind));
    comparison(displayed, run, &on_select)
}

fn balance_tab(RebalancingTabProps { displayed, curves, layout, .. }: &RebalancingTabProps) -> Html {
    let curves = curves.as_deref();
    html! {
        <div class="panels">
            { client_only(|| tokens_table(displayed, curves)) }
            { client_only(|| moved_chart(curves, layout.viewport.is_narrow)) }
            { client_only(|| balance_chart(displayed, curves, layout.viewport.is_narrow)) }
        </div>
    }
}

/// Renders the lesson's figure. It has a separate simulation, so it is memoised on its own settings.
fn automation_tab(RebalancingTabProps { session, layout, .. }: &RebalancingTabProps) -> Html {
    let inputs = (session.config.overload(), layout.viewport.is_narrow);
    AUTOMATION.view(session, memo(inputs, |(settings, is_narrow)| overload::figure(settings, *is_narrow)))
}
