//! The page: the log and the tables first, what makes them beside it.

use std::rc::Rc;

use faultline_model::statements::{BadLine, Column, Difference, Outcome, Script, Table};
use yew::prelude::*;

use super::drawing::drawing;
use super::settings::LogConfig;
use super::{run, words};
use crate::experiment::words as said;
use crate::kit::drawers::{PREDICTIONS_DRAWER, drawer, drawers, opening, use_open};
use crate::kit::fields::{field, session_tools, undo_keys};
use crate::kit::session::{Session, use_session};
use crate::kit::setting::Config;
use crate::kit::story::use_story;
use crate::loading::use_lessons;
use crate::site::use_site;
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::panel::select;
use crate::ui::predictions::{PICTURE_ID, PREDICT_FIRST, Predictions};
use crate::ui::table::{Row, head, table, text};
use crate::ui::take::{Said, take, trace_note};
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::values::ours;

/// The lab.
#[component]
pub fn ReplicationLogLab() -> Html {
    let session = use_session::<LogConfig>();
    let waiting = use_lessons(super::LAB.id);
    let copied = use_state(Said::default);
    let site = use_site();
    let room = use_room();
    let (story, open) = (use_story(&session), use_open());
    let outcome = run::outcome(&session.config);
    let query = {
        let config = session.config.clone();
        move || config.to_signed_query(&run::fingerprint(&run::outcome(&config)))
    };
    let config = session.config.clone();
    let report = move || words::report(&config, &run::outcome(&config));
    html! {
        <div class="replication-log" onkeydown={undo_keys(&session)}>
            { link_notes(&session.notes) }
            { trace_note(session.config.trace.as_deref(), || run::fingerprint(&outcome)) }
            <div class="bench">
                <section id={PICTURE_ID} class="stage" aria-label={words::STAGE}>
                    <div class="squared">{ drawing(&outcome, room.is_narrow) }</div>
                    { lines(words::differences(&outcome)) }
                </section>
                <section class="beside" aria-label={words::SETTINGS}>
                    { story.view(&session, None, opening(&open, PREDICTIONS_DRAWER)) }
                    { settings(&session) }
                    <div class="tools">{ session_tools(&session, words::RESET) }</div>
                </section>
            </div>
            { drawers(&open, vec![
                drawer(PREDICTIONS_DRAWER, PREDICT_FIRST, html! { <Predictions lab={super::LAB.id} {waiting} /> }),
                drawer("drawer-twin", words::TWIN, html! { <div class="panels">{ twin(&outcome) }</div> }),
                drawer("drawer-share", said::SHARE, take(super::LAB.id, query, report, &site, &copied)),
            ]) }
        </div>
    }
}

/// What the picture shows, as lists and tables.
fn twin(outcome: &Outcome) -> Html {
    html! {
        <section class="panel twin" aria-label={words::TWIN}>
            <h2>{ words::TWIN }</h2>
            <div class="log-and-tables">
                { log(outcome) }
                <div class="tables">
                    { table_of(words::LEADER, 0, &outcome.leader, outcome) }
                    { for (1..).zip(&outcome.followers).map(|(n, own)| table_of(&words::follower(n), n, own, outcome)) }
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
            <TextField id="statements" label={words::STATEMENTS_LABEL} hint={words::STATEMENTS_NOTATION}
                value={show_lines(&session.config.statements)} {read} {on_give} is_long=true chars_max=2000 />
            { field(session, "seed") }
        </div>
    }
}

/// Takes other statements, from the list or from the field.
fn on_statements(session: &Session<LogConfig>) -> Callback<Given> {
    let session = session.clone();
    Callback::from(move |Given { text, is_gesture }| {
        if let Ok(script) = text.parse() {
            session.change(is_gesture, move |config| config.statements = script);
        }
    })
}

/// A choice of scripts that each make a point.
fn named(session: &Session<LogConfig>, on_select: Callback<String>) -> Html {
    let now = session.config.statements.to_string();
    let mut options: Vec<(String, String)> =
        words::SCRIPTS.iter().map(|(name, text)| (ours::<Script>(text).to_string(), (*name).to_owned())).collect();
    if !options.iter().any(|(text, _)| *text == now) {
        options.push((now.clone(), words::OWN_SCRIPT.to_owned()));
    }
    select(words::SCRIPT_LABEL, options, &now, on_select)
}

fn log(outcome: &Outcome) -> Html {
    let lines = outcome.log.iter().enumerate();
    html! {
        <div class="written" role="region" tabindex="0" aria-label={words::WRITTEN}>
            <h3>{ words::WRITTEN }</h3>
            if outcome.log.is_empty() {
                <p>{ words::EMPTY }</p>
            } else {
                <p hidden=true></p>
            }
            <ol>{ for lines.map(|(at, line)| html! { <li key={at}><code>{ words::log_line(line) }</code></li> }) }</ol>
        </div>
    }
}

/// A replica's table; what its leader has otherwise is marked.
fn table_of(name: &str, replica: u8, own: &Table, outcome: &Outcome) -> Html {
    let differs = |row: u8, column: Column| {
        let is_it = |found: &&Difference| (found.replica, found.row, found.column) == (replica, row, column);
        outcome.differences.iter().find(is_it)
    };
    let row = |row: &faultline_model::statements::Row| {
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
