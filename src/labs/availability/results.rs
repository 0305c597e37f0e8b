//! The expected downtime per period, as a table and as the days of a year.

use faultline_model::tick::Period;
use yew::prelude::*;

use super::context::EditorContext;
use super::downtime_days::DowntimeCalendar;
use super::run::{AvailabilityRun, shared_components};
use super::strings;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{error_message, hint, panel, paragraph};

/// Renders the downtime panel.
pub fn results(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let mut parts = match &run.exact {
        Ok(exact) => {
            let system = exact.system;
            let row = |period| row(strings::per(period), vec![strings::downtime(system, period)]);
            vec![
                paragraph(strings::nines_sentence(system)),
                table(strings::DOWNTIME, &head(&[strings::PERIOD, strings::DOWNTIME]), Period::ALL.map(row).to_vec()),
                hint(strings::YEAR_CONVENTION),
                html! { <DowntimeCalendar {system} is_narrow={context.is_narrow} /> },
            ]
        }
        Err(error) => vec![error_message(error.to_string())],
    };
    let shared = shared_components(&context.session.config.diagram);
    parts.push(html! { <div>{ for shared.iter().map(|(name, n)| hint(strings::shared_remark(name, *n))) }</div> });
    panel("results", strings::DOWNTIME, parts)
}
