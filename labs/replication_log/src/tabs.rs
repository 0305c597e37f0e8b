//! Lazy-loaded chunk of the replication log lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::field;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::topics::replication_log::{BadLine, Cell, Column, Entry, OLDER_ID, ReplayOutcome, Script, Table};
use faultline_platform::format::format_thousands;
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::widgets::{dynamic_text, hint, panel, placeholder};
use yew::prelude::*;

use super::challenge::measures;
use super::settings::{LOG_FORMATS, LogConfig, LogFormat};
use super::view_model::cell_text;
use super::{report, run, strings, theory};

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct LogTabProps {
    pub session: Session<LogConfig>,
    pub layout: LabLayout,
}

static TABS: TabSet<LogTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory::main_idea(props.layout.viewport.is_narrow)),
        section(Tab::Run, "The log · The tables", |props| text_view(&props.session.config)),
        section(Tab::Run, "All formats", |props| formats(&props.session.config)),
        section(Tab::Settings, "Script", |props| more_settings(&props.session)),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &()),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config, &run::replication(&props.session.config)),
};

pub fn render_tabs(props: &LogTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        let config = &props.session.config;
        config.to_permalink_query(&run::fingerprint(&run::replication(config).outcome))
    })
}

/// Renders the whole log and every replica's final table.
fn text_view(config: &LogConfig) -> Html {
    let run = run::replication(config);
    let outcome = &run.outcome;
    let differences = report::differences(outcome, Cell::readable);
    let follower = |(n, data): (u8, &Table)| replica_table(&strings::follower(n), n, data, outcome);
    html! {
        <section class="panel twin" aria-label={strings::TEXT_VIEW}>
            <h2>{ strings::TEXT_VIEW }</h2>
            <ul>{ for differences.into_iter().map(|line| html! { <li>{ dynamic_text(line) }</li> }) }</ul>
            <div class="log-and-tables">
                { log(&run.entries) }
                <div class="tables">
                    { replica_table("Leader A", 0, &outcome.leader, outcome) }
                    { for (1..).zip(&outcome.followers).map(follower) }
                </div>
            </div>
        </section>
    }
}

const LOG: &str = "The log";

fn log(entries: &[Entry]) -> Html {
    let records = |entry: &Entry| {
        let texts = entry.logged_sql.as_ref().map_or(&entry.records[..], std::slice::from_ref);
        texts.iter().map(|text| report::in_transaction(entry.transaction, text)).collect::<Vec<_>>()
    };
    let lines: Vec<String> = entries.iter().flat_map(records).collect();
    html! {
        <div class="written" role="region" tabindex="0" aria-label={LOG}>
            <h3>{ LOG }</h3>
            <p hidden={!lines.is_empty()}>{ strings::EMPTY }</p>
            <ol>{ for lines.into_iter().enumerate().map(|(at, line)| html! { <li key={at}><code>{ line }</code></li> }) }</ol>
        </div>
    }
}

/// Renders a replica's table, marking the cells that differ from the leader's.
fn replica_table(name: &str, replica: u8, data: &Table, outcome: &ReplayOutcome) -> Html {
    let row = |row: &faultline_model::topics::replication_log::Row| {
        let cell = |column: Column| {
            let value = match (column, row.id) {
                (Column::Id, OLDER_ID) => {
                    format!("{} (× {})", strings::OLD, format_thousands(data.weight(row.id).into()))
                }
                _ => cell_text(row, column),
            };
            if outcome.differences.iter().any(|it| (it.replica, it.row, it.column) == (replica, row.id, column)) {
                html! { <span class="differs">{ value }{ " (differs)" }</span> }
            } else {
                text(value)
            }
        };
        let [id, rest @ ..] = Column::ALL;
        Row { class: "", name: cell(id), cells: rest.map(cell).to_vec() }
    };
    let columns = head(&Column::ALL.map(Column::name));
    html! { <div key={replica}><h3>{ name }</h3>{ table(name, &columns, data.rows().iter().map(row).collect()) }</div> }
}

const SIZES_HINT: &str = "A statement counts as its SQL text, and a row as its values. \
    Real logs add headers, and may compress their entries.";

/// Renders the size and the result of the same script in every log format.
fn formats(config: &LogConfig) -> Html {
    let line = |&(_, format): &(&str, LogFormat)| {
        let runs =
            [false, true].map(|is_upgraded| run::replication(&LogConfig { format, is_upgraded, ..config.clone() }));
        let results = runs.iter().map(|run| {
            if run.outcome.is_unreadable {
                "B cannot read the log".to_owned()
            } else {
                strings::verdict(run::n_differing_rows(&run.outcome, 1))
            }
        });
        let cells = std::iter::once(strings::bytes(runs[0].n_bytes())).chain(results).collect();
        Row { class: if format == config.format { "here" } else { "" }, ..row(strings::log_format(format), cells) }
    };
    let table = table(
        strings::FORMATS,
        &head(&["Log format", "Log size", "If B has the same storage format", "If it has a newer one"]),
        LOG_FORMATS.iter().map(line).collect(),
    );
    panel("formats", strings::FORMATS, vec![table, hint(SIZES_HINT)])
}

const STATEMENTS_LABEL: &str = "Script as text, one line per second";
const STATEMENTS_NOTATION: &str =
    "insert author=ana at=NOW(); update likes=likes+1 where id=1; delete; T1: …; commit T1";
const SETTINGS_HINT: &str = "In a script, at counts milliseconds from 12:00:00. The older rows are identical posts by \
    Ben, and a condition sees their id as 0.";

fn more_settings(session: &Session<LogConfig>) -> Html {
    let validate: Validator =
        Rc::new(|text| text.parse().map(|script| format_script(&script)).map_err(error_sentence::<BadLine>));
    let on_input = {
        let session = session.clone();
        Callback::from(move |input: InputValue| session.set("script", input))
    };
    let skew = if session.config.lag_s == 0 {
        hint("This run has a lag of 0\u{a0}s, which gives each follower a random clock skew instead.")
    } else {
        placeholder()
    };
    let fields = html! {
        <div class="fields">
            <Lockable setting="script">
                <TextField id="statements" label={STATEMENTS_LABEL} hint={STATEMENTS_NOTATION}
                    value={format_script(&session.config.statements)} {validate} {on_input}
                    is_multiline=true chars_max=2000 />
            </Lockable>
            { field(session, "older") }
        </div>
    };
    panel("script", "Script and rows", vec![fields, hint(SETTINGS_HINT), skew])
}

fn format_script(script: &Script) -> String {
    script.to_string().replace(';', "\n")
}
