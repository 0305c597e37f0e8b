//! Page component of the replication log lab: the log and the replicas' tables, with the script and settings beside
//! them.

use std::rc::Rc;

use faultline_model::replication_log::{BadLine, Column, Difference, ReplayOutcome, Script, Table};
use yew::prelude::*;

use super::settings::LogConfig;
use super::svg::render;
use super::{run, strings};
use crate::lab_kit::controls::{field, session_tools};
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::setting::Config;
use crate::lab_kit::tabs::{Tab, TabSet, section};
use crate::platform::query_values::parse_builtin;
use crate::ui::table::{Row, head, table, text};
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{dynamic_text, panel, select};

static TABS: TabSet<Session<LogConfig>> = TabSet {
    sections: &[
        section(Tab::Run, "The log · The tables", |session| text_view(&run::outcome(&session.config))),
        section(Tab::Settings, "Script · Followers · Seed", more_settings),
    ],
    condition: |_, _, _| None,
    report: |session| strings::report(&session.config, &run::outcome(&session.config)),
};

/// The lab's root component.
#[component]
pub fn ReplicationLogLab() -> Html {
    let session = use_session::<LogConfig>();
    let layout = use_layout(&session);
    let outcome = run::outcome(&session.config);
    let permalink = |Session { config, .. }: &Session<LogConfig>| {
        config.to_permalink_query(&run::fingerprint(&run::outcome(config)))
    };
    let caption = if layout.is_asking() { strings::ASKING.to_owned() } else { strings::caption(&outcome) };
    let stage = html! {
        <>
            <div class="squared">{ render(&outcome, layout.viewport.is_narrow, layout.is_asking()) }</div>
            <p class="stage-caption" role="status">{ dynamic_text(caption) }</p>
        </>
    };
    let controls = html! {
        <>
            { settings(&session) }
            <div class="tools">{ session_tools(&session, strings::RESET) }</div>
        </>
    };
    let page = PageSlots {
        class: "replication-log",
        aria_labels: [strings::VISUALISATION, strings::SETTINGS],
        fingerprint: Some(&|| run::fingerprint(&outcome)),
        stage,
        controls,
        below: layout.render_tabs(&session, &TABS, &session.memo_key(), permalink),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Renders the contents of the visualisation as accessible lists and tables.
fn text_view(outcome: &ReplayOutcome) -> Html {
    html! {
        <section class="panel twin" aria-label={strings::TEXT_VIEW}>
            <h2>{ strings::TEXT_VIEW }</h2>
            <ul>{ for strings::differences(outcome).into_iter().map(|line| html! { <li>{ dynamic_text(line) }</li> }) }</ul>
            <div class="log-and-tables">
                { log(outcome) }
                <div class="tables">
                    { replica_table(strings::LEADER, 0, &outcome.leader, outcome) }
                    { for (1..).zip(&outcome.followers).map(|(n, data)| replica_table(&strings::follower(n), n, data, outcome)) }
                </div>
            </div>
        </section>
    }
}

fn settings(session: &Session<LogConfig>) -> Html {
    let on_select = on_statements(session).reform(|text| InputValue { text, is_gesture: false });
    html! { <div class="fields">{ script_selector(session, on_select) }{ field(session, "log") }</div> }
}

fn more_settings(session: &Session<LogConfig>) -> Html {
    let validate: Validator =
        Rc::new(|text| text.parse().map(|script| format_script(&script)).map_err(error_sentence::<BadLine>));
    let fields = html! {
        <div class="fields">
            <TextField id="statements" label={strings::STATEMENTS_LABEL} hint={strings::STATEMENTS_NOTATION}
                value={format_script(&session.config.statements)} {validate} on_input={on_statements(session)}
                is_multiline=true chars_max=2000 />
            { field(session, "followers") }
            { field(session, "seed") }
        </div>
    };
    panel("script", strings::SCRIPT_AND_FOLLOWERS, vec![fields])
}

/// Returns the callback that sets the script, from either the list of examples or the text field.
fn on_statements(session: &Session<LogConfig>) -> Callback<InputValue> {
    let session = session.clone();
    Callback::from(move |InputValue { text, is_gesture }| {
        if let Ok(script) = text.parse() {
            session.change(is_gesture, move |config| config.statements = script);
        }
    })
}

/// Renders the selector of example scripts.
fn script_selector(session: &Session<LogConfig>, on_select: Callback<String>) -> Html {
    let current = session.config.statements.to_string();
    let mut options: Vec<(String, String)> = strings::SCRIPTS
        .iter()
        .map(|(name, text)| (parse_builtin::<Script>(text).to_string(), (*name).to_owned()))
        .collect();
    if !options.iter().any(|(text, _)| *text == current) {
        options.push((current.clone(), strings::OWN_SCRIPT.to_owned()));
    }
    select(strings::SCRIPT_LABEL, options, &current, on_select)
}

fn log(outcome: &ReplayOutcome) -> Html {
    let lines = outcome.log.iter().enumerate();
    html! {
        <div class="written" role="region" tabindex="0" aria-label={strings::LOG}>
            <h3>{ strings::LOG }</h3>
            if outcome.log.is_empty() {
                <p>{ strings::EMPTY }</p>
            } else {
                <p hidden=true></p>
            }
            <ol>{ for lines.map(|(at, line)| html! { <li key={at}><code>{ strings::log_line(line) }</code></li> }) }</ol>
        </div>
    }
}

/// Renders a replica's table, marking the cells that differ from the leader's.
fn replica_table(name: &str, replica: u8, data: &Table, outcome: &ReplayOutcome) -> Html {
    let find_difference = |row: u8, column: Column| {
        let is_match = |found: &&Difference| (found.replica, found.row, found.column) == (replica, row, column);
        outcome.differences.iter().find(is_match)
    };
    let row = |row: &faultline_model::replication_log::Row| {
        let cell = |column: Column| {
            let value = row.cell(column).to_string();
            match find_difference(row.id, column) {
                Some(_) => html! { <span class="differs">{ "≠ " }{ value }</span> },
                None => text(value),
            }
        };
        let [id, rest @ ..] = Column::ALL;
        Row { class: "", name: cell(id), cells: rest.map(cell).to_vec() }
    };
    let columns = head(&Column::ALL.map(Column::name));
    html! { <div key={replica}><h3>{ name }</h3>{ table(name, &columns, data.rows().iter().map(row).collect()) }</div> }
}

fn format_script(script: &Script) -> String {
    script.to_string().replace(';', "\n")
}
