//! What the diagram comes to: the availability, its downtime, the target.

use std::rc::Rc;

use faultline_model::maths::availability::Evaluation;
use faultline_model::tick::Period;
use yew::prelude::*;

use super::run::{AvailabilityRun, shared};
use super::settings::AvailabilityConfig;
use super::words;
use crate::ui::panel::{changing, fault, hint, panel};
use crate::ui::table::{head, row, table};

/// The result.
pub fn results(config: &AvailabilityConfig, run: &Rc<AvailabilityRun>) -> Html {
    let result = match &run.exact {
        Ok(exact) => headline(config, exact),
        Err(why) => fault(why.to_string()),
    };
    let remarks = html! {
        <ul class="remarks">
            { for shared(&config.diagram).into_iter().map(|(name, n)| html! {
                <li key={name.clone()}>{ words::shared_remark(&name, n) }</li>
            }) }
        </ul>
    };
    panel("results", words::RESULT, vec![result, remarks])
}

fn headline(config: &AvailabilityConfig, exact: &Evaluation) -> Html {
    let system = exact.system;
    let is_met = words::is_met(system, config);
    let row = |period| row(words::per(period), vec![words::downtime(system, period)]);
    html! {
        <>
            <p class="headline" role="status">
                <output>{ changing(words::percent(system)) }</output>
                { changing(words::nines_sentence(system)) }
            </p>
            <p class={if is_met { "verdict met" } else { "verdict missed" }}>{ changing(words::target_verdict(system, config)) }</p>
            { table(words::DOWNTIME, &head(&[words::PERIOD, words::DOWNTIME]), Period::ALL.map(row).to_vec()) }
            { hint(words::YEAR_CONVENTION) }
        </>
    }
}
