//! The results panel: availability, downtime per period, and whether the target is met.

use std::rc::Rc;

use faultline_model::maths::availability::Evaluation;
use faultline_model::tick::Period;
use yew::prelude::*;

use super::run::{AvailabilityRun, shared_components};
use super::settings::AvailabilityConfig;
use super::strings;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{dynamic_text, error_message, hint, panel};

/// Renders the results panel.
pub fn results(config: &AvailabilityConfig, run: &Rc<AvailabilityRun>) -> Html {
    let result = match &run.exact {
        Ok(exact) => headline(config, exact),
        Err(error) => error_message(error.to_string()),
    };
    let remarks = html! {
        <ul class="remarks">
            { for shared_components(&config.diagram).into_iter().map(|(name, n)| html! {
                <li key={name.clone()}>{ strings::shared_remark(&name, n) }</li>
            }) }
        </ul>
    };
    panel("results", strings::RESULT, vec![result, remarks])
}

fn headline(config: &AvailabilityConfig, exact: &Evaluation) -> Html {
    let system = exact.system;
    let is_met = strings::is_met(system, config);
    let row = |period| row(strings::per(period), vec![strings::downtime(system, period)]);
    html! {
        <>
            <p class="headline" role="status">
                <output>{ dynamic_text(strings::percent(system)) }</output>
                { dynamic_text(strings::nines_sentence(system)) }
            </p>
            <p class={if is_met { "verdict met" } else { "verdict missed" }}>{ dynamic_text(strings::target_verdict(system, config)) }</p>
            { table(strings::DOWNTIME, &head(&[strings::PERIOD, strings::DOWNTIME]), Period::ALL.map(row).to_vec()) }
            { hint(strings::YEAR_CONVENTION) }
        </>
    }
}
