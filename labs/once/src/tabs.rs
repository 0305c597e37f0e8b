//! Lazy-loaded chunk of the delivery semantics lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced_with, has_advanced};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::frame::tabs::{TabSet, optional_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::{Chapter, MAIN_IDEA, main_idea};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::topics::delivery_semantics::formulas::deliveries;
use faultline_model::topics::delivery_semantics::{
    DeliveryEventKind, DeliveryRun, ORDERS, Plan, Step, table as runs_of,
};
use faultline_platform::format::fixed;
use faultline_ui::table::{head, row, table};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, hint, panel, paragraph};
use faultline_viz::verdicts::guarantee_list;
use yew::prelude::*;

use super::challenge::measures;
use super::settings::{OnceConfig, TRANSACTIONS};
use super::view_model::{PictureVm, Reveal};
use super::{fingerprint, report, strings, svg};

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct OnceTabProps {
    pub session: Session<OnceConfig>,
    pub runs: Rc<Vec<DeliveryRun>>,
    pub layout: LabLayout,
}

const GUARANTEES: &str = "Guarantees";
const SETTINGS: &str = "Keys and timeouts";

static TABS: TabSet<OnceTabProps> = TabSet {
    sections: &[
        section(Tab::Run, GUARANTEES, guarantees_tab),
        section(Tab::Run, strings::EVENT_LOG, event_log_tab),
        section(Tab::Theory, MAIN_IDEA, |props| main_idea_tab(props.layout.viewport.is_narrow)),
        section(Tab::Theory, strings::ORDERS, |props| orders_tab(&props.session.config.plan)),
        section(Tab::Settings, SETTINGS, |props| settings_tab(&props.session)),
        optional_section(
            Tab::Settings,
            ADVANCED,
            |props| has_advanced(&props.session),
            |props| advanced_with(&props.session, || redeliveries(&props.session.config)),
        ),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &props.runs),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config, &props.runs),
};

pub fn render_tabs(props: &OnceTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&props.runs))
    })
}

const MAIN_IDEA_TEXT: [&str; 2] = [
    "A [queue](term:message-queue) that gets no ack cannot tell whether the work was done. If it redelivers, delivery \
     is [at-least-once](term:at-least-once). If it does not, delivery is [at-most-once](term:at-most-once).",
    "So redeliver, and make duplicates harmless. Here A stores an [idempotency key](term:idempotency-key) in the same \
     *transaction* as the charge, and then crashes. B finds the key and only acknowledges.",
];
const MAIN_IDEA_NOTE: &str =
    "This works only if every delivery has the same key, and the key is kept until the last redelivery.";

/// Renders the run in which an idempotent consumer skips a duplicate.
fn main_idea_tab(is_narrow: bool) -> Html {
    let mut config = OnceConfig { row: 2, ..OnceConfig::default() };
    config.plan.transaction = Some([Step::Pay, Step::Note]);
    main_idea(Chapter {
        part: "",
        title: "Exactly-once is at-least-once delivery plus an idempotent consumer",
        paragraphs: MAIN_IDEA_TEXT.map(str::to_owned).into(),
        figure: svg::render(&PictureVm::new(&config, &runs_of(&config.plan), Reveal::Everything), is_narrow, None),
        note: dynamic_text(MAIN_IDEA_NOTE),
    })
}

/// Renders the guarantees. They are about every crash point, also while the picture has no crash.
fn guarantees_tab(props: &OnceTabProps) -> Html {
    let plan = Plan { crashes: props.session.config.plan.crashes.max(1), ..props.session.config.plan };
    let runs = runs_of(&plan);
    let describe = |run: &&DeliveryRun| {
        let is_parked = run.n_paid == 0 && run.events.iter().any(|event| event.kind == DeliveryEventKind::DeadLettered);
        strings::line(&plan, run) + if is_parked { ", until someone takes it from the dead-letter queue" } else { "" }
    };
    let all = strings::guarantees(&runs).map(|(name, violations)| (name, violations.first().map(describe)));
    panel("guarantees", GUARANTEES, vec![guarantee_list(all)])
}

/// Renders a button for each run, and the event log of the selected one.
fn event_log_tab(props: &OnceTabProps) -> Html {
    let plan = &props.session.config.plan;
    let runs = &props.runs;
    let selected = props.session.config.selected_run(runs);
    let button = |(at, run): (usize, &DeliveryRun)| {
        let session = props.session.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| session.change(UndoStep::New, move |config| config.select(at as u8)));
        let is_selected = std::ptr::eq(selected, run).to_string();
        html! {
            <li key={at}><button type="button" {onclick} aria-pressed={is_selected}>{ strings::line(plan, run) }</button></li>
        }
    };
    let line = |(at, (when, sentence)): (usize, (String, String))| {
        html! { <li key={at}><span class="when">{ dynamic_text(when) }</span><span>{ dynamic_text(sentence) }</span></li> }
    };
    let lines = run_lines(plan, selected);
    panel(
        "happened",
        strings::EVENT_LOG,
        vec![
            hint("Choose a crash point here or in the picture."),
            html! { <ul class="presets">{ for runs.iter().enumerate().map(button) }</ul> },
            html! { <ol class="run-told" data-announce="">{ for lines.into_iter().enumerate().map(line) }</ol> },
        ],
    )
}

/// Returns a run's event log as (time, sentence).
fn run_lines(plan: &Plan, run: &DeliveryRun) -> Vec<(String, String)> {
    run.events.iter().map(|it| (it.at.to_string(), strings::event(plan, it))).collect()
}

/// Renders the worst outcome of every combination of step order and transaction.
fn orders_tab(plan: &Plan) -> Html {
    let line = |order| {
        let worst = |(_, transaction): &(&str, _)| strings::worst_of(plan, order, *transaction);
        row(order.map(strings::step_name).join(", "), TRANSACTIONS.iter().map(worst).collect())
    };
    let columns: Vec<&str> = std::iter::once("Ordering")
        .chain(TRANSACTIONS.iter().map(|(_, transaction)| strings::transaction(*transaction)))
        .collect();
    panel(
        "orders",
        strings::ORDERS,
        vec![
            hint(
                "How many times Ana is charged in the worst case, for each ordering of the steps (rows) and each \
                 transaction (columns), with your other settings.",
            ),
            table(strings::ORDERS, &head(&columns), ORDERS.into_iter().map(line).collect()),
            paragraph(safe_orders(plan)),
        ],
    )
}

/// Says how many orderings need no transaction.
fn safe_orders(plan: &Plan) -> String {
    format!("Without a transaction, {} of the 6 orderings always charge exactly once.", strings::n_safe_orders(plan))
}

fn settings_tab(session: &Session<OnceConfig>) -> Html {
    let keys = ["number", "error", "wait", "work", "keep", "tries"];
    panel("more-settings", SETTINGS, vec![fields(session, "many", &keys)])
}

/// Renders the effect of a link's message loss, which the picture does not show.
fn redeliveries(config: &OnceConfig) -> Html {
    let text = format!("Mean deliveries per message: {}.", fixed(deliveries(config.loss), 3));
    html! { <p class="chances" data-announce="">{ dynamic_text(text) }</p> }
}
