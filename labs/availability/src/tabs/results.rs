//! The results in the tab "This run": the expected downtime per period, and the further figures of the report.

use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Period;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{error_message, hint, panel, paragraph};
use yew::prelude::*;

use super::downtime_days::DowntimeCalendar;
use crate::run::report::{Figure, analysis_figures, mission_figures};
use crate::run::{AvailabilityRun, shared_components};
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};
use crate::view::context::EditorContext;

const DOWNTIME: &str = "Expected downtime";

/// Renders the downtime panel.
pub fn results(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let calendar = context.session.config.calendar;
    let mut parts = match &run.exact {
        Ok(exact) => {
            let system = exact.system;
            let row = |period| row(strings::per(period), vec![strings::downtime(system, period, calendar)]);
            vec![
                paragraph(nines_sentence(&context.session.config, system)),
                table(DOWNTIME, &head(&["Period", DOWNTIME]), Period::ALL.map(row).to_vec()),
                hint(strings::year_convention(calendar)),
                html! { <DowntimeCalendar {system} is_narrow={context.is_narrow} /> },
            ]
        }
        Err(error) => vec![error_message(error.to_string())],
    };
    let shared = shared_components(&context.session.config.diagram);
    parts.push(html! { <div>{ for shared.iter().map(|(name, n)| hint(shared_remark(name, *n))) }</div> });
    panel("results", DOWNTIME, parts)
}

/// Formats the result's number of nines.
fn nines_sentence(config: &AvailabilityConfig, probability: Probability) -> String {
    if probability.down > 0.0 {
        format!(
            "An availability of {} is {} nines: −log₁₀ of the unavailability.",
            figures::percent(config, probability),
            figures::nines(config, probability)
        )
    } else {
        "The system is never down.".to_owned()
    }
}

/// Explains that a component which appears several times is one component.
fn shared_remark(name: &str, n: usize) -> String {
    format!(
        "{name} appears {n} times and is one component. When it is down, it is down everywhere. \
         If you mean two components, rename one."
    )
}

/// Renders the report's figures about the mission, the minimal sets, the error budget and the component to solve for.
pub fn analysis(context: &EditorContext, run: &AvailabilityRun) -> Html {
    const TITLE: &str = "Further figures";
    let config = &context.session.config;
    let mission = run.mission.iter().flat_map(|mission| mission_figures(config, mission));
    let row = |figure: Figure| row(figure.label, vec![figure.value]);
    let rows = mission.chain(analysis_figures(config, run)).map(row).collect();
    panel("results analysis", TITLE, vec![table(TITLE, &head(&["Quantity", "Value"]), rows)])
}
