//! What is fetched once the picture stands: all that the lab offers below it.

use std::rc::Rc;

use faultline_model::delivery::{ORDERS, Plan, Run};
use faultline_model::maths::delivery::{deliveries, handed_out_again, sample_again, sample_deliveries};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::challenge::condition;
use super::settings::{OnceConfig, TIES};
use super::{fingerprint, words};
use crate::experiment::words as labels;
use crate::kit::drawers::{self as kit, CHALLENGES_DRAWER, Open, PREDICTIONS_DRAWER, drawer, predictions};
use crate::kit::fields::{field, fields, session_tools};
use crate::kit::session::Session;
use crate::kit::setting::Config;
use crate::promise::signed;
use crate::site::Site;
use crate::ui::challenges::{CHALLENGES, challenges};
use crate::ui::number::fixed;
use crate::ui::panel::{changing, hint, nothing, panel, paragraph};
use crate::ui::predictions::PREDICT_FIRST;
use crate::ui::table::{head, row, table};
use crate::ui::take::{Said, take};

/// The drawer with the run that was chosen.
pub const HAPPENED_DRAWER: &str = "drawer-happened";
const CHANCES_DRAWER: &str = "drawer-chances";
/// So many messages are played for each figure that needs luck.
const N_MESSAGES: u32 = 50_000;

/// What the panels below the picture are made from.
pub struct Below {
    pub session: Session<OnceConfig>,
    pub runs: Rc<Vec<Run>>,
    /// Hears which row is to be told.
    pub on_choose: Callback<usize>,
    pub open: Open,
    /// What stands in the place of lessons that are not there yet.
    pub waiting: AttrValue,
    pub site: Site,
    /// What was said of what was copied.
    pub said: UseStateHandle<Said>,
}

/// All that the lab offers.
pub fn drawers(of: &Below) -> Html {
    let Below { session, runs, .. } = of;
    let config = &session.config;
    let marked = challenges(super::LAB.id, |name, value| condition(name, value, config, runs));
    let all = vec![
        drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, predictions(super::LAB.id, &of.waiting)),
        drawer(CHALLENGES_DRAWER, CHALLENGES, marked),
        drawer(HAPPENED_DRAWER, words::HAPPENED, happened(of)),
        drawer("drawer-orders", words::ORDERS, orders(&config.plan)),
        drawer(CHANCES_DRAWER, words::CHANCES, chances(session, *of.open == Some(CHANCES_DRAWER))),
        drawer("drawer-settings", words::SETTINGS, settings(session)),
        drawer("drawer-share", labels::SHARE, take_along(of)),
    ];
    kit::drawers(&of.open, all)
}

/// The rows as buttons, and the run of the chosen one, step by step.
fn happened(of: &Below) -> Html {
    let (plan, runs) = (&of.session.config.plan, &of.runs);
    let told = of.session.config.told(runs);
    let button = |(at, run): (usize, &Run)| {
        let on_choose = of.on_choose.clone();
        let onclick = Callback::from(move |_: MouseEvent| on_choose.emit(at));
        let is_told = told.is_some_and(|told| std::ptr::eq(told, run)).to_string();
        html! {
            <li key={at}><button type="button" {onclick} aria-pressed={is_told}>{ words::line(plan, run) }</button></li>
        }
    };
    let line = |(at, (when, what)): (usize, (String, String))| {
        html! { <li key={at}><span class="when">{ changing(when) }</span><span>{ changing(what) }</span></li> }
    };
    let lines = told.map(|run| words::told(plan, run)).unwrap_or_default();
    panel(
        "happened",
        words::HAPPENED,
        vec![
            hint(words::HAPPENED_HINT),
            html! { <ul class="presets">{ for runs.iter().enumerate().map(button) }</ul> },
            html! { <ol class="run-told" aria-live="polite">{ for lines.into_iter().enumerate().map(line) }</ol> },
        ],
    )
}

/// The worst of every order, with every transaction.
fn orders(plan: &Plan) -> Html {
    let line = |order| {
        let worst = |(_, tied): &(&str, _)| words::worst_of(plan, order, *tied);
        row(order.map(words::short).join(", "), TIES.iter().map(worst).collect())
    };
    let columns: Vec<&str> = std::iter::once("Order").chain(TIES.iter().map(|(_, tied)| words::tie(*tied))).collect();
    panel(
        "orders",
        words::ORDERS,
        vec![
            hint(words::ORDERS_HINT),
            table(words::ORDERS, &head(&columns), ORDERS.into_iter().map(line).collect()),
            paragraph(words::safe_orders(plan)),
        ],
    )
}

/// How often a message comes again by bad luck. Playing messages takes some milliseconds, so it waits until somebody
/// looks.
fn chances(session: &Session<OnceConfig>, is_open: bool) -> Html {
    panel(
        "chances",
        words::CHANCES,
        vec![
            hint(words::CHANCES_HINT),
            html! { <div class="fields inline">{ field(session, "loss") }</div> },
            if is_open { figures(&session.config) } else { nothing() },
        ],
    )
}

/// The closed forms, and simulated messages beside them.
fn figures(&OnceConfig { plan, loss, .. }: &OnceConfig) -> Html {
    let mean = sample_deliveries(loss, N_MESSAGES, 1).map_or_else(String::new, |mean| {
        format!("{} to {}", fixed(mean.value - mean.half, 3), fixed(mean.value + mean.half, 3))
    });
    let percent = |share: f64| format!("{}\u{a0}%", fixed(share * 100.0, 2));
    // Work that takes a sixth, a third and two thirds of the time for which the queue waits.
    let slow = [1, 2, 4].map(|sixths| {
        let work = Tick(plan.hidden.0 * sixths / 6);
        let (low, high) = sample_again(plan.hidden, work, N_MESSAGES, 1).interval95();
        let exact = percent(handed_out_again(plan.hidden, work));
        row(words::two_at_once(work), vec![exact, format!("{} to {}", percent(low.up), percent(high.up))])
    });
    let rows = std::iter::once(row(words::DELIVERIES, vec![fixed(deliveries(loss), 3), mean])).chain(slow);
    table(words::CHANCES, &head(&words::CHANCES_HEAD), rows.collect())
}

fn settings(session: &Session<OnceConfig>) -> Html {
    let keys = ["number", "error", "wait", "work", "keep", "tries", "crashes"];
    html! {
        <div class="panel">
            { fields(session, "many", &keys) }
            <p class="tools">{ session_tools(session, words::RESET) }</p>
        </div>
    }
}

fn take_along(of: &Below) -> Html {
    let (config, runs) = (of.session.config.clone(), of.runs.clone());
    let query = {
        let (config, runs) = (config.clone(), runs.clone());
        move || OnceConfig { trace: Some(signed(&fingerprint(&runs))), ..config.clone() }.to_query()
    };
    take(super::LAB.id, query, move || words::report(&config, &runs), &of.site, &of.said)
}
