//! The CAP lab's tab panels. Each answers a common question about CAP from runs of the current scenario.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::live_params::initial_config;
use faultline_model::analysis::checks::Property;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::units::tick::Tick;
use faultline_ui::slider::{Slider, slider};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{button, dynamic_text, hint, panel, paragraph, select, status};
use yew::prelude::*;

use super::CapTabProps;
use crate::run::{SideRun, exact_latency};
use crate::settings::{CapConfig, LIVE_NODES, NODE_CHOICES, Show, Side, Story, Workload};
use crate::strings;

/// The slider's maximum timeout, in milliseconds.
const SLIDER_MAX_MS: i32 = 200;

const QUOTES_EXAMPLE: &str = "These tables quote a fixed example, not the picture above: \
    clients send requests before, during and after one partition.";
const QUOTES_PICTURE: &str = "These tables run the requests and faults of the picture above under each system.";

/// Says which run the other panels quote. Beside a live run, that is an example which is not on screen yet.
pub fn example(props: &CapTabProps) -> Html {
    let is_live = props.session().config.scenario.live.until.is_some();
    let show =
        button("Show the example in the picture", change_config(props.session(), |config| config.show = Show::Both));
    html! {
        <div class="quoted-run">
            { paragraph(if is_live { QUOTES_EXAMPLE } else { QUOTES_PICTURE }) }
            <p class="actions" hidden={!is_live}>{ show }</p>
        </div>
    }
}

/// Renders the panel on "CA" systems, and what happens to one under a partition.
pub fn ca(props: &CapTabProps) -> Html {
    let choose_ca = change_config(props.session(), |config| {
        config.show = Show::Only(Side::Ca);
        config.scenario.steps = config.without_faults().scenario.steps;
    });
    let add_partition = change_config(props.session(), |config| {
        config.show = Show::Only(Side::Ca);
        config.scenario.steps = parse_steps(&config.story.steps(config.nodes)).0;
    });
    let buttons = html! {
        <p class="actions">
            { button("1. Try a “CA” system", choose_ca) }
            { button("2. Partition its network", add_partition) }
        </p>
    };

    // The outcome belongs to the "CA" system's run, so it waits until the picture shows that run.
    let config = &props.session().config;
    let is_shown = config.show == Show::Only(Side::Ca) && config.scenario.live.until.is_none();
    let outcome = if is_shown { strings::ca(&props.all_runs().ca) } else { String::new() };
    panel(
        "ca",
        strings::CA,
        vec![hint("Every write waits for all servers, so any server can answer reads."), buttons, status(outcome)],
    )
}

/// Returns a click handler that opens a changed finite scenario.
fn change_config(session: &Session<CapConfig>, change: fn(&mut CapConfig)) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |_| {
        let mut scene = session.config.finite();
        scene.scenario.at = None;
        scene.scenario.trace = None;
        change(&mut scene);
        session.play_in_view(scene);
    })
}

/// Renders the panel that shows a slow network or a short timeout acting like a partition.
pub fn delay(props: &CapTabProps) -> Html {
    let slow = change_config(props.session(), |config| {
        config.latency = Latency::Constant(Tick::from_millis(20));
        config.scenario.steps = config.without_faults().scenario.steps;
    });
    panel(
        "delay",
        strings::DELAY,
        vec![
            hint(
                "Here there is no partition, and no message is lost. But a waiting server cannot tell a late message \
                 from a lost one. The timeout decides.",
            ),
            lockable("timeout", timeout_slider(props.session())),
            status(strings::delay(&props.session().config, &props.all_runs())),
            html! { <p class="actions">{ button("Try slow messages without a partition", slow) }</p> },
        ],
    )
}

fn timeout_slider(session: &Session<CapConfig>) -> Html {
    let timeout = session.config.timeout;
    let field = Slider {
        id: "timeout-ms",
        label: "Timeout",
        min: 5,
        max: SLIDER_MAX_MS,
        value: (timeout.0 / Tick::MILLISECOND.0).to_string(),
        value_text: labels::duration(timeout),
    };

    let own = session.clone();
    let on_slide = Callback::from(move |(ms, undo_step): (i32, UndoStep)| {
        own.set("timeout", InputValue { text: format!("{ms}ms"), undo_step });
    });
    slider(field, &session.drag, on_slide)
}

const PACELC_HINT: &str = "PACELC (Abadi, 2012): if there is a partition, choose availability or consistency; \
    else, choose latency or consistency. The formula holds if requests for the same key do not overlap.";

/// Renders the PACELC panel: the latency of CP and AP without a partition.
pub fn pacelc(props: &CapTabProps) -> Html {
    let runs = props.all_runs();
    let (cp, ap) = &runs.fault_free;
    let line =
        |name: &'static str, metric: fn(&ClientStats) -> String| row(name, vec![metric(&cp.stats), metric(&ap.stats)]);
    let mut rows = vec![line("Median latency", labels::median), line("Maximum latency", labels::slowest)];
    if let Some((cp, ap)) = exact_latency(&props.session().config.finite()) {
        rows.push(row("By formula", vec![labels::duration(cp), labels::duration(ap)]));
    }
    let columns = head(&["Time", strings::side(Side::Cp), strings::side(Side::Ap)]);
    panel("pacelc", strings::PACELC, vec![table(strings::PACELC, &columns, rows), hint(PACELC_HINT)])
}

/// Renders the same scenario under weak, eventual and strong consistency.
pub fn levels(props: &CapTabProps) -> Html {
    let runs = props.all_runs();
    let rows = Show::Levels.sides().iter().map(|side| level_row(&runs.side(*side))).collect();
    let run = change_config(props.session(), |config| config.rewrite(|config| config.show = Show::Levels));
    panel(
        "levels",
        strings::LEVELS,
        vec![
            table(
                strings::LEVELS,
                &head(&["Model", "Stale reads", "Answered", "Conflicts", "Median latency", "Converged"]),
                rows,
            ),
            hint(
                "The same requests run under three consistency models. Weak: servers that missed a write never catch \
                 up. Eventual: they catch up later. Strong: a majority agrees first.",
            ),
            html! { <p class="actions">{ button("Compare all three", run) }</p> },
        ],
    )
}

fn level_row(SideRun { side, stats }: &SideRun) -> Row {
    let cells = vec![
        stats.n_violations(Property::NoStaleRead).to_string(),
        labels::answered(stats),
        stats.conflicts.len().to_string(),
        labels::median(stats),
        labels::converged(stats).to_owned(),
    ];
    row(strings::side(*side), cells)
}

const DEFINITION_COLUMNS: [&str; 5] =
    ["Property", "In plain words", "In the theorem", "CP, in the example", "AP, in the example"];
const DEFINED: [[&str; 3]; 3] = [
    ["Consistency", "every read gets the latest write", "linearizability: the system behaves like a single copy"],
    [
        "Availability",
        "every request gets a response",
        "every request received by a replica that does not fail is answered",
    ],
    ["Partition tolerance", "the system copes when the network splits", "the network may lose any number of messages"],
];

/// Renders C, A and P as commonly used, as the theorem defines them, and as observed in the runs.
pub fn definitions(props: &CapTabProps) -> Html {
    let cp = strings::cap_evidence(&props.all_runs().cp);
    let ap = strings::cap_evidence(&props.all_runs().ap);
    let line = |((terms, cp), ap): ((&[&'static str; 3], String), String)| {
        stackable_row(terms[0], &DEFINITION_COLUMNS, vec![terms[1].to_owned(), terms[2].to_owned(), cp, ap])
    };
    let rows = DEFINED.iter().zip(cp).zip(ap).map(line).collect();
    let columns = head(&DEFINITION_COLUMNS);
    panel(
        "definitions",
        strings::DEFINITIONS,
        vec![
            table(strings::DEFINITIONS, &columns, rows),
            paragraph(format!(
                "CP: {}. AP: {}.",
                strings::cap_summary(&props.all_runs().cp),
                strings::cap_summary(&props.all_runs().ap)
            )),
            hint("In the theorem: Gilbert and Lynch, 2002."),
        ],
    )
}

/// Creates a row whose cells carry the names of their columns, which a phone shows in place of the header.
fn stackable_row(name: &'static str, columns: &[&'static str], cells: Vec<String>) -> Row {
    let cell = |(column, text): (&&'static str, String)| {
        html! { <><span class="column-name">{ *column }{ ": " }</span>{ dynamic_text(text) }</> }
    };
    Row { cells: columns[1..].iter().zip(cells).map(cell).collect(), ..row(name, Vec::new()) }
}

const SYSTEM_COLUMNS: [&str; 4] = ["System", "During a partition, by default", "What changes that", "Source"];
const KNOWN_SYSTEMS: [[&str; 4]; 7] = [
    [
        "ZooKeeper",
        "C: writes need a majority; any server answers reads, which may be stale",
        "sync before a read",
        "Programmer’s Guide",
    ],
    [
        "etcd",
        "C: writes and reads need a majority, and otherwise time out",
        "serializable reads (--consistency=s): any member answers",
        "API guarantees",
    ],
    [
        "HBase",
        "C: one server per region; without it the region waits",
        "Consistency.TIMELINE: read-only copies answer",
        "Reference Guide",
    ],
    ["MongoDB, majority", "C: a primary without a majority steps down", "w: 1, or reading from secondaries", "Manual"],
    [
        "Cassandra",
        "A at ONE: both sides carry on, and the last write wins",
        "QUORUM; SERIAL for one order",
        "Documentation",
    ],
    [
        "DynamoDB",
        "default reads may be stale",
        "ConsistentRead; global tables accept writes everywhere",
        "Developer Guide",
    ],
    [
        "Riak",
        "A: sloppy quorums let both sides carry on",
        "pr and pw count primary replicas only; allow_mult keeps siblings",
        "Riak KV documentation",
    ],
];

/// Renders the table that classifies well-known systems.
pub fn known_systems() -> Html {
    let line =
        |[name, rest @ ..]: &[&'static str; 4]| stackable_row(name, &SYSTEM_COLUMNS, rest.map(str::to_owned).to_vec());
    let rows = KNOWN_SYSTEMS.iter().map(line).collect();
    panel(
        "known",
        strings::SYSTEMS,
        vec![
            table(strings::SYSTEMS, &head(&SYSTEM_COLUMNS), rows),
            hint("The letters belong to a request and its settings, not to a product."),
        ],
    )
}

const AS_SCENARIO: &str = "Open as a scenario with editable steps";

/// Renders the settings that have no control elsewhere.
pub fn settings(props: &CapTabProps) -> Html {
    let session = props.session();
    let parts = match session.config.scenario.live.until {
        Some(_) => vec![
            live_example(session),
            live_servers(session),
            fields(session, "", &["merge", "lat", "timeout", "sync"]),
            html! { <p class="actions">{ button(AS_SCENARIO, change_config(session, |_| {})) }</p> },
        ],
        None => vec![fields(session, "", &["story", "nodes", "merge", "lat", "timeout", "sync"])],
    };
    panel("settings", strings::SETTINGS, parts)
}

const LIVE_NODES_HINT: &str = "A live run has three servers. Any other number opens a scenario with editable steps.";

/// Renders the number of servers in a live run. Any other number exists only as a finite scenario.
fn live_servers(session: &Session<CapConfig>) -> Html {
    let options = NODE_CHOICES.map(|nodes| (nodes.to_owned(), nodes.to_owned())).into();
    let session = session.clone();
    let on_select = Callback::from(move |value: String| {
        let Ok(nodes) = value.parse() else { return };
        let scene = session.config.finite();
        session.play_in_view(scene.with(nodes, scene.story));
    });
    let servers = select(strings::NODES, options, &LIVE_NODES.to_string(), on_select);
    lockable("nodes", html! { <><div class="fields">{ servers }</div>{ hint(LIVE_NODES_HINT) }</> })
}

/// Renders the choice of example in a live run. The cart exists only as a finite scenario.
fn live_example(session: &Session<CapConfig>) -> Html {
    let stories = [("value", Story::Register), ("bank", Story::Bank), ("cart", Story::Cart)];
    let options = stories.map(|(value, story)| (value.to_owned(), strings::story(story).to_owned())).into();
    let selected = if session.config.workload == Workload::Bank { "bank" } else { "value" };
    let session = session.clone();
    let on_select = Callback::from(move |value: String| {
        let start = CapConfig { show: session.config.show, ..initial_config() };
        match value.as_str() {
            "cart" => session.edit(CapConfig::default().with(start.nodes, Story::Cart)),
            "bank" => session.restart(CapConfig { workload: Workload::Bank, ..start }),
            _ => session.restart(start),
        }
    });
    html! { <div class="fields">{ select(strings::STORY, options, selected, on_select) }</div> }
}
