//! Lazy-loaded chunk of the delivery semantics lab: the tabs below the visualisation.

use std::rc::Rc;

use faultline_model::delivery_semantics::{DeliveryRun, ORDERS, Plan};
use faultline_model::maths::delivery::{deliveries, handed_out_again, sample_again, sample_deliveries};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::{OnceConfig, TIES};
use super::{fingerprint, strings};
use crate::lab_kit::challenges::challenges;
use crate::lab_kit::controls::{field, fields, session_tools};
use crate::lab_kit::layout::Frame;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Panels, SETTINGS_DRAWER, challenges_drawer, drawer};
use crate::ui::format::fixed;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{changing, hint, nothing, panel, paragraph};

/// Id of the tab with the selected run's event log.
pub const HAPPENED_DRAWER: &str = "drawer-happened";
const CHANCES_DRAWER: &str = "drawer-chances";
/// Number of messages in each Monte Carlo estimate.
const N_MESSAGES: u32 = 50_000;

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct OnceVisit {
    pub session: Session<OnceConfig>,
    pub runs: Rc<Vec<DeliveryRun>>,
    /// Called with the index of the row that the user selects.
    pub on_choose: Callback<usize>,
    pub frame: Frame,
}

static PANELS: Panels<OnceVisit> = Panels {
    drawers: &[
        challenges_drawer(|of| {
            challenges(super::LAB.id, |name, value| condition(name, value, &of.session.config, &of.runs))
        }),
        drawer(HAPPENED_DRAWER, strings::HAPPENED, happened),
        drawer("drawer-orders", strings::ORDERS, |of| orders(&of.session.config.plan)),
        drawer(CHANCES_DRAWER, strings::CHANCES, |of| chances(&of.session, of.frame.has_open(CHANCES_DRAWER))),
        drawer(SETTINGS_DRAWER, strings::SETTINGS, |of| settings(&of.session)),
    ],
    report: |of| strings::report(&of.session.config, &of.runs),
};

pub fn drawers(of: &OnceVisit) -> Html {
    of.frame.drawers(of, &PANELS, &of.session.stamp(), |of| of.session.config.to_signed_query(&fingerprint(&of.runs)))
}

/// Renders a button for each run, and the event log of the selected one.
fn happened(of: &OnceVisit) -> Html {
    let (plan, runs) = (&of.session.config.plan, &of.runs);
    let chosen = of.session.config.chosen_run(runs);
    let button = |(at, run): (usize, &DeliveryRun)| {
        let on_choose = of.on_choose.clone();
        let onclick = Callback::from(move |_: MouseEvent| on_choose.emit(at));
        let is_told = chosen.is_some_and(|chosen| std::ptr::eq(chosen, run)).to_string();
        html! {
            <li key={at}><button type="button" {onclick} aria-pressed={is_told}>{ strings::line(plan, run) }</button></li>
        }
    };
    let line = |(at, (when, sentence)): (usize, (String, String))| {
        html! { <li key={at}><span class="when">{ changing(when) }</span><span>{ changing(sentence) }</span></li> }
    };
    let lines = chosen.map(|run| strings::run_lines(plan, run)).unwrap_or_default();
    panel(
        "happened",
        strings::HAPPENED,
        vec![
            hint(strings::HAPPENED_HINT),
            html! { <ul class="presets">{ for runs.iter().enumerate().map(button) }</ul> },
            html! { <ol class="run-told" aria-live="polite">{ for lines.into_iter().enumerate().map(line) }</ol> },
        ],
    )
}

/// Renders the worst outcome of every combination of step order and transaction.
fn orders(plan: &Plan) -> Html {
    let line = |order| {
        let worst = |(_, tied): &(&str, _)| strings::worst_of(plan, order, *tied);
        row(order.map(strings::short).join(", "), TIES.iter().map(worst).collect())
    };
    let columns: Vec<&str> = std::iter::once("Order").chain(TIES.iter().map(|(_, tied)| strings::tie(*tied))).collect();
    panel(
        "orders",
        strings::ORDERS,
        vec![
            hint(strings::ORDERS_HINT),
            table(strings::ORDERS, &head(&columns), ORDERS.into_iter().map(line).collect()),
            paragraph(strings::safe_orders(plan)),
        ],
    )
}

/// Renders the probability of redelivery. The simulation takes several milliseconds, so it only runs while the tab is
/// open.
fn chances(session: &Session<OnceConfig>, is_open: bool) -> Html {
    panel(
        "chances",
        strings::CHANCES,
        vec![
            hint(strings::CHANCES_HINT),
            html! { <div class="fields inline">{ field(session, "loss") }</div> },
            if is_open { figures(&session.config) } else { nothing() },
        ],
    )
}

/// Renders the closed forms next to the Monte Carlo estimates.
fn figures(&OnceConfig { plan, loss, .. }: &OnceConfig) -> Html {
    let mean = sample_deliveries(loss, N_MESSAGES, 1).map_or_else(String::new, |mean| {
        format!("{} to {}", fixed(mean.value - mean.half, 3), fixed(mean.value + mean.half, 3))
    });
    let percent = |share: f64| format!("{}\u{a0}%", fixed(share * 100.0, 2));
    // Mean processing times of a sixth, a third and two thirds of the visibility timeout.
    let slow = [1, 2, 4].map(|sixths| {
        let work = Tick(plan.hidden.0 * sixths / 6);
        let (low, high) = sample_again(plan.hidden, work, N_MESSAGES, 1).interval95();
        let exact = percent(handed_out_again(plan.hidden, work));
        row(strings::two_at_once(work), vec![exact, format!("{} to {}", percent(low.up), percent(high.up))])
    });
    let rows = std::iter::once(row(strings::DELIVERIES, vec![fixed(deliveries(loss), 3), mean])).chain(slow);
    table(strings::CHANCES, &head(&strings::CHANCES_HEAD), rows.collect())
}

fn settings(session: &Session<OnceConfig>) -> Html {
    let keys = ["number", "error", "wait", "work", "keep", "tries", "crashes"];
    html! {
        <div class="panel">
            { fields(session, "many", &keys) }
            <p class="tools">{ session_tools(session, strings::RESET) }</p>
        </div>
    }
}
