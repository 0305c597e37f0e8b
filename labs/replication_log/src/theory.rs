//! The main idea of the replication log lab, with a figure of one statement in the three log formats.

use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_model::topics::replication_log::Replication;
use faultline_platform::format::format_thousands;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::shapes::{self, Tone, arrow, chip, straight, text};
use yew::prelude::*;

use super::scripts::N_BULK_ROWS;
use super::settings::{LogConfig, LogFormat};
use super::svg::{ENTRY_SIZE, entry};
use super::view_model::Line;
use super::{run, strings};

const FORMATS: [(LogFormat, &str); 3] =
    [(LogFormat::Statement, "Statement-based"), (LogFormat::Row, "Row-based"), (LogFormat::WriteAhead, "WAL shipping")];
const VERSIONS: [&str; 2] = ["Same storage format", "Newer storage format"];
const RESULT_WIDTH: i32 = 156;

/// Renders the chapter.
pub fn main_idea(is_narrow: bool) -> Html {
    let paragraphs = [
        "A follower has only the [replication log](term:replication-log) to go by. The log can hold the request or its \
         result.",
        "A *statement* is short, but the follower must run it again. If it is non-deterministic, the replicas diverge.",
        "*Rows* are results, so the follower computes nothing. The price is one entry for every changed row.",
        "The *write-ahead log* (WAL) also holds results, as bytes on the leader’s disk. Only a follower with the same \
         storage format can use them.",
    ];
    theory::main_idea(Chapter {
        part: "",
        title: "Log the request, or log its result",
        paragraphs: paragraphs.map(str::to_owned).to_vec(),
        figure: figure(is_narrow),
        note: html! { "Source: Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5." },
    })
}

fn figure(is_narrow: bool) -> Html {
    let title = format!("One UPDATE with NOW() changes {} rows", format_thousands(N_BULK_ROWS.into()));
    let width = if is_narrow { 330 } else { 600 };
    let pitch = if is_narrow { 128 } else { 76 };

    let (descriptions, lanes): (Vec<String>, Vec<Html>) =
        (0..).zip(FORMATS).map(|(nth, (format, name))| lane(format, name, 30 + nth * pitch, is_narrow)).unzip();
    let content = html! { <g class="log-picture">{ text("start", [2, 16], 15, title.clone()) }{ for lanes }</g> };
    shapes::picture([width, 30 + 3 * pitch], format!("{title}. {}", descriptions.join(" ")), false, content)
}

/// Returns the description and the drawing of one format: its entry, and the result on either kind of follower.
fn lane(format: LogFormat, name: &'static str, top: i32, is_narrow: bool) -> (String, Html) {
    let runs = [false, true].map(|is_upgraded| bulk_update(format, is_upgraded));
    let results = runs.each_ref().map(result_on_b);
    let [same_version_run, _] = &runs;
    let line = Line::new(format, same_version_run, &same_version_run.entries[0]);

    // The results are below the entry on a phone, and otherwise beside it.
    let [results_left, y] = if is_narrow { [4, top + 102] } else { [274, top + 42] };
    let entry_end = ENTRY_SIZE[0] + 10;
    let chips = results.iter().enumerate().map(|(nth, (verdict, tone))| {
        let x = results_left + RESULT_WIDTH / 2 + nth as i32 * (RESULT_WIDTH + 10);
        html! {
            <>
                { text("soft", [x, y - 19], 13, VERSIONS[nth]) }
                { chip([x, y], [RESULT_WIDTH, 26], *tone, 14, verdict) }
            </>
        }
    });
    let drawing = html! {
        <>
            { text("start", [2, top + 16], 14, name) }
            { entry([2 + ENTRY_SIZE[0] / 2, top + 42], &line) }
            if !is_narrow {
                { arrow("", straight([entry_end, y], [results_left - 5, y]), Tone::Pen) }
            }
            { for chips }
        </>
    };

    let [(on_same_version, _), (on_newer_version, _)] = &results;
    let [same_version, newer_version] = VERSIONS;
    let description =
        format!("{name}: {}. {same_version}: {on_same_version}. {newer_version}: {on_newer_version}.", line.size);
    (description, drawing)
}

/// Replicates the figure's statement.
fn bulk_update(format: LogFormat, is_upgraded: bool) -> Replication {
    let statements = parse_builtin("update at=NOW()");
    let n_older_rows = N_BULK_ROWS;
    run::replication(&LogConfig { format, is_upgraded, statements, n_older_rows, lag_s: 3, ..LogConfig::default() })
}

fn result_on_b(run: &Replication) -> (String, Tone) {
    if run.outcome.is_unreadable {
        return ("B cannot read the log".to_owned(), Tone::Bad);
    }

    let n_differing = run::n_differing_rows(&run.outcome, 1);
    (strings::verdict(n_differing), if n_differing == 0 { Tone::Good } else { Tone::Bad })
}
