//! Page component of the replication log lab: the log and the replicas' tables, with the script and settings beside
//! them.

use std::rc::Rc;

use faultline_model::replication_log::{BadLine, Column, Difference, ReplayOutcome, Script, Table};
use yew::prelude::*;

use super::settings::LogConfig;
use super::svg::drawing;
use super::{run, strings};
use crate::lab_kit::controls::{field, session_tools};
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::setting::Config;
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::{PREDICTIONS_DRAWER, Panels, drawer};
use crate::platform::query_values::ours;
use crate::ui::table::{Row, head, table, text};
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::select;

static PANELS: Panels<LogConfig> = Panels {
    drawers: &[drawer(
        "drawer-twin",
        strings::TWIN,
        |of| html! { <div class="panels">{ twin(&run::outcome(of)) }</div> },
    )],
    report: |of| strings::report(of, &run::outcome(of)),
};

/// The lab's root component.
#[component]
pub fn ReplicationLogLab() -> Html {
    let session = use_session::<LogConfig>();
    let (frame, story) = (use_frame(super::LAB.id), use_story(&session));
    let outcome = run::outcome(&session.config);
    let link = |config: &LogConfig| config.to_signed_query(&run::fingerprint(&run::outcome(config)));
    let stage = html! {
        <>
            <div class="squared">{ drawing(&outcome, frame.room.is_narrow) }</div>
            { lines(strings::differences(&outcome)) }
        </>
    };
    let controls = html! {
        <>
            { settings(&session) }
            <div class="tools">{ session_tools(&session, strings::RESET) }</div>
        </>
    };
    let page = Page {
        class: "replication-log",
        names: [strings::STAGE, strings::SETTINGS],
        story: story.view(&session, None, frame.opening(PREDICTIONS_DRAWER)),
        fingerprint: Some(&|| run::fingerprint(&outcome)),
        stage,
        controls,
        below: frame.drawers(&session.config, &PANELS, &session.stamp(), link),
        ..Page::default()
    };
    frame.view(&session, page)
}

/// Renders the contents of the visualisation as accessible lists and tables.
fn twin(outcome: &ReplayOutcome) -> Html {
    html! {
        <section class="panel twin" aria-label={strings::TWIN}>
            <h2>{ strings::TWIN }</h2>
            <div class="log-and-tables">
                { log(outcome) }
                <div class="tables">
                    { table_of(strings::LEADER, 0, &outcome.leader, outcome) }
                    { for (1..).zip(&outcome.followers).map(|(n, own)| table_of(&strings::follower(n), n, own, outcome)) }
                </div>
            </div>
        </section>
    }
}

fn settings(session: &Session<LogConfig>) -> Html {
    let on_give = on_statements(session);
    let read: Read = Rc::new(|text| text.parse().map(|script| show_lines(&script)).map_err(sentence::<BadLine>));
    html! {
        <div>
            <div class="fields">
                { named(session, on_give.reform(|text| Given { text, is_gesture: false })) }
                { field(session, "log") }
                { field(session, "followers") }
            </div>
            <TextField id="statements" label={strings::STATEMENTS_LABEL} hint={strings::STATEMENTS_NOTATION}
                value={show_lines(&session.config.statements)} {read} {on_give} is_long=true chars_max=2000 />
            { field(session, "seed") }
        </div>
    }
}

/// Returns the callback that sets the script, from either the list of examples or the text field.
fn on_statements(session: &Session<LogConfig>) -> Callback<Given> {
    let session = session.clone();
    Callback::from(move |Given { text, is_gesture }| {
        if let Ok(script) = text.parse() {
            session.change(is_gesture, move |config| config.statements = script);
        }
    })
}

/// Renders the selector of example scripts.
fn named(session: &Session<LogConfig>, on_select: Callback<String>) -> Html {
    let now = session.config.statements.to_string();
    let mut options: Vec<(String, String)> =
        strings::SCRIPTS.iter().map(|(name, text)| (ours::<Script>(text).to_string(), (*name).to_owned())).collect();
    if !options.iter().any(|(text, _)| *text == now) {
        options.push((now.clone(), strings::OWN_SCRIPT.to_owned()));
    }
    select(strings::SCRIPT_LABEL, options, &now, on_select)
}

fn log(outcome: &ReplayOutcome) -> Html {
    let lines = outcome.log.iter().enumerate();
    html! {
        <div class="written" role="region" tabindex="0" aria-label={strings::WRITTEN}>
            <h3>{ strings::WRITTEN }</h3>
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
fn table_of(name: &str, replica: u8, own: &Table, outcome: &ReplayOutcome) -> Html {
    let differs = |row: u8, column: Column| {
        let is_it = |found: &&Difference| (found.replica, found.row, found.column) == (replica, row, column);
        outcome.differences.iter().find(is_it)
    };
    let row = |row: &faultline_model::replication_log::Row| {
        let cell = |column: Column| {
            let shown = row.cell(column).to_string();
            match differs(row.id, column) {
                Some(_) => html! { <span class="differs">{ "≠ " }{ shown }</span> },
                None => text(shown),
            }
        };
        let [id, rest @ ..] = Column::ALL;
        Row { class: "", name: cell(id), cells: rest.map(cell).to_vec() }
    };
    let columns = head(&Column::ALL.map(Column::name));
    html! { <div key={replica}><h3>{ name }</h3>{ table(name, &columns, own.rows().iter().map(row).collect()) }</div> }
}

fn lines(lines: Vec<String>) -> Html {
    html! {
        <div role="status">
            <ul>{ for lines.into_iter().enumerate().map(|(at, line)| html! { <li key={at}>{ line }</li> }) }</ul>
        </div>
    }
}

fn show_lines(script: &Script) -> String {
    script.to_string().replace(';', "\n")
}
