//! The availability lab's tabs, which are lazy-loaded after the diagram has rendered.

mod downtime_days;
mod mission_theory;
mod nines_scale;
mod notation;
mod panels;
mod results;
mod simulated_year;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::sections::theory::folded;
use faultline_lab_kit::settings::setting::Config;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use self::mission_theory::mission_theory;
use self::notation::notation_panel;
use self::panels::{failure_settings, improve, nines, reliability_panel, target_panel};
use self::results::{analysis, results};
use self::simulated_year::simulated_year;
use self::theory::theory;
use super::run::AvailabilityRun;
use super::run::challenge::measures;
use super::run::report::report;
use super::view::context::EditorContext;

/// Inputs of the tabs.
#[derive(Clone)]
pub struct AvailabilityTabProps {
    pub context: EditorContext,
    pub run: Rc<AvailabilityRun>,
    pub layout: LabLayout,
}

impl AvailabilityTabProps {
    fn has_repair(&self) -> bool {
        self.context.session.config.mission.is_none()
    }

    /// Renders a section that is about availability, and so means nothing on a mission.
    fn with_repair(&self, view: impl FnOnce() -> Html) -> Html {
        if self.has_repair() { view() } else { placeholder() }
    }
}

static TABS: TabSet<AvailabilityTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, "Nines, what to improve first, the formula", |props| {
            if props.has_repair() { theory(props) } else { mission_theory() }
        }),
        section(Tab::Theory, "", |props| {
            props.with_repair(|| folded("Detailed tables: importance, nines and reliability", details(props)))
        }),
        section(Tab::Run, "Downtime", |props| props.with_repair(|| results(&props.context, &props.run))),
        section(Tab::Run, "Simulated year", |props| props.with_repair(|| simulated_year(&props.context, &props.run))),
        section(Tab::Run, "", |props| analysis(&props.context, &props.run)),
        section(Tab::Settings, "As text", |props| notation_panel(&props.context)),
        section(Tab::Settings, "Target", |props| target_panel(&props.context)),
        section(Tab::Settings, "Failures", |props| failure_settings(&props.context, &props.run)),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.context.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.context.session.config, &props.run),
    vocabulary: || measures().vocabulary,
    report: |props| report(&props.context.session.config, &props.run),
};

fn details(AvailabilityTabProps { context, run, .. }: &AvailabilityTabProps) -> Html {
    let calendar = context.session.config.calendar;
    html! {
        <>
            { improve(run, calendar) }
            { nines(run, calendar) }
            { reliability_panel(run, calendar) }
        </>
    }
}

/// Renders the tabs.
pub fn render_tabs(props: &AvailabilityTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.context.session.memo_key(), |props| {
        props.context.session.config.to_permalink_query(&props.run.fingerprint())
    })
}
