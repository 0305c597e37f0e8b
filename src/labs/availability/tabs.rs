//! The availability lab's tabs, which are lazy-loaded after the diagram has rendered.

use std::rc::Rc;

use yew::prelude::*;

use super::challenge::condition;
use super::context::EditorContext;
use super::panels::{improve, nines, reliability_panel, replicas};
use super::run::AvailabilityRun;
use super::simulated_year::simulated_year;
use super::strings;
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::layout::LabLayout;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Tab, TabSet, challenges_section, dynamic_section, section};

/// Inputs of the tabs.
#[derive(Clone)]
pub struct AvailabilityTabProps {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub layout: LabLayout,
}

static TABS: TabSet<AvailabilityTabProps> = TabSet {
    sections: &[
        challenges_section(|props| {
            challenges(super::LAB.id, |name, value| condition(name, value, &props.context.session.config, &props.run))
        }),
        dynamic_section(Tab::Theory, strings::IMPROVE, |props| improve(&props.context, &props.run)),
        section(
            Tab::Run,
            strings::YEAR,
            |props| html! { <div class="panels">{ simulated_year(&props.context, &props.run) }</div> },
        ),
        dynamic_section(
            Tab::Theory,
            strings::REPLICAS,
            |props| html! { <div class="panels">{ replicas(&props.context) }</div> },
        ),
        section(
            Tab::Theory,
            strings::NINES,
            |props| html! { <div class="panels">{ reliability_panel(&props.run) }{ nines(&props.run) }</div> },
        ),
    ],
    report: |props| strings::report(&props.context.session.config, &props.run),
};

/// Renders the tabs.
pub fn render_tabs(props: &AvailabilityTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.context.session.memo_key(), |props| {
        props.context.session.config.to_permalink_query(&props.run.fingerprint())
    })
}
