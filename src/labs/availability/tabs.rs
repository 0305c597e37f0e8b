//! The availability lab's tabs, which are lazy-loaded after the diagram has rendered.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::context::EditorContext;
use super::notation::notation_panel;
use super::panels::{failure_settings, improve, nines, reliability_panel, replicas, target_panel};
use super::results::results;
use super::run::AvailabilityRun;
use super::simulated_year::simulated_year;
use super::strings;
use super::theory::theory;
use crate::lab_kit::layout::LabLayout;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Tab, TabSet, section};
use crate::lab_kit::theory::folded;

/// Inputs of the tabs.
#[derive(Clone)]
pub struct AvailabilityTabProps {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub layout: LabLayout,
}

static TABS: TabSet<AvailabilityTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, "Nines, what to improve first, the formula", theory),
        section(Tab::Theory, "", |props| folded(strings::DETAILS, details(props))),
        section(Tab::Run, "Downtime", |props| results(&props.context, &props.run)),
        section(Tab::Run, "Simulated year", |props| simulated_year(&props.context, &props.run)),
        section(Tab::Settings, "As text", |props| notation_panel(&props.context)),
        section(Tab::Settings, "Target", |props| target_panel(&props.context)),
        section(Tab::Settings, "Failures", |props| failure_settings(&props.context, &props.run)),
    ],
    condition: |props, name, value| condition(name, value, &props.context.session.config, &props.run),
    report: |props| strings::report(&props.context.session.config, &props.run),
};

fn details(AvailabilityTabProps { context, run, .. }: &AvailabilityTabProps) -> Html {
    html! { <>{ improve(run) }{ replicas(context) }{ nines(run) }{ reliability_panel(run) }</> }
}

/// Renders the tabs.
pub fn render_tabs(props: &AvailabilityTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.context.session.memo_key(), |props| {
        props.context.session.config.to_permalink_query(&props.run.fingerprint())
    })
}
