//! Run file player: replays a run that the user's Rust program recorded with `faultline-model`.
//!
//! The user opens the file here, or `faultline play FILE` serves it to this page. The file contains the whole run
//! ([`RecordedRun`]), so the page needs no knowledge of the protocol. Nothing is uploaded.

use std::rc::Rc;

use faultline_model::sim::run_file::RecordedRun;
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_platform::file_import::{DecodeError, load_importers};
use faultline_platform::loader::{EDITOR_STYLES, fetch_text, load_stylesheet};
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::QueryParams;
use faultline_platform::route::{CLI_RUN, Route};
use faultline_platform::{browser, embed};
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::{dynamic_text, error_message, placeholder};
use faultline_viz::cluster::view_model::ClusterRun;
use faultline_viz::event_log::event_log;
use faultline_viz::playback::Place;
use faultline_viz::playback::controls::{caption, playback_controls};
use faultline_viz::playback::trace_index::TraceIndex;
use faultline_viz::playback::use_playhead;
use web_sys::{Blob, File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::picture::{RunPicture, view_model};
use super::results::challenge_nav;
use super::storage::load_all;

/// An example run file that shows a stale read.
const EXAMPLE: &str = include_str!("example.run");
/// Maximum file size in bytes.
const BYTES_MAX: f64 = 20_000_000.0;

/// Code sample that shows how to record a run.
const RECORDING_SAMPLE: &str = "let recorded = RecordedRun::record(&my_cluster, &setup);
std::fs::write(\"my.run\", recorded.to_text())?;";

/// The run being displayed.
#[derive(Clone)]
struct OpenedRun {
    name: Rc<str>,
    run: Rc<RecordedRun>,
    trace_index: Rc<TraceIndex>,
    picture: ClusterRun,
}

impl OpenedRun {
    fn new(name: &str, run: RecordedRun) -> OpenedRun {
        let run = Rc::new(run);
        let trace_index = TraceIndex::new(run.clone());
        let picture = view_model(&trace_index, run.stored_changes(), &run.violating_ops);
        OpenedRun { name: name.into(), run, trace_index, picture }
    }

    fn example() -> OpenedRun {
        OpenedRun::new("an example", RecordedRun::from_text(EXAMPLE).unwrap_or_else(|_| RecordedRun::empty(3, 1)))
    }

    /// Returns the time of the last client response, or the end of the run if there is none.
    fn last_answer(&self) -> Tick {
        let answers = self.run.operations().iter().filter_map(|operation| operation.returned);
        answers.max().unwrap_or(self.run.end())
    }
}

/// Reads and parses a run file. The error is a message for the user.
async fn read_run(name: String, file: Blob) -> Result<OpenedRun, String> {
    if file.size() > BYTES_MAX {
        return Err(format!("{name} is larger than 20 MB. Record a shorter run."));
    }
    let bytes = browser::read_slice(&file, 0, file.size() as usize).await;
    let bytes = bytes.ok_or_else(|| format!("The browser could not read {name}. Open it again."))?;
    let text = match (load_importers().await?.decode)(&bytes) {
        Err(error @ DecodeError::NotUtf8) => return Err(format!("{name} was not opened. {}", error.message())),
        text => text.unwrap_or_default(),
    };
    let run = RecordedRun::from_text(&text);
    run.map(|run| OpenedRun::new(&name, run)).map_err(|error| format!("{name} was not opened: {error}."))
}

/// Fetches the run served by `faultline play`.
async fn fetch_run(url: String) -> Result<OpenedRun, String> {
    let text = fetch_text(&url)
        .await
        .map_err(|error| format!("The run could not be fetched: {error}. Open its file here."))?;
    let run = RecordedRun::from_text(&text);
    run.map(|run| OpenedRun::new("your run", run)).map_err(|error| format!("Your run was not opened: {error}."))
}

/// The page that plays a recorded run, from a file or from `faultline play`.
#[component]
pub fn PlayPage() -> Html {
    let site = use_site();
    let [served_key, served_file] = CLI_RUN;
    let parsed_query = use_memo(site.navigation_id, |_| {
        let mut params = QueryParams::parse(&site.location.query);
        let is_served = params.take_text(served_key).is_some();
        (is_served, params.finish(&[served_key]))
    });
    let (is_served, warnings) = &*parsed_query;
    let challenge_progress = use_state(load_all);
    use_effect_with((), |()| drop(load_stylesheet(EDITOR_STYLES)));

    let run = use_state(OpenedRun::example);
    let paused_at = use_state(|| run.last_answer());
    let error_text = use_state(String::new);
    let on_pause = {
        let paused_at = paused_at.setter();
        Callback::from(move |place: Place| paused_at.set(place.at))
    };
    let playhead = use_playhead(std::slice::from_ref(&run.trace_index), *paused_at, &on_pause);

    let on_loaded = on_loaded(run.setter(), paused_at.setter(), error_text.setter());
    use_served_run(*is_served, site.href(&Route::Play, "") + served_file, on_loaded.clone());
    let on_file = on_file(on_loaded.clone());
    let on_drop = on_drop(on_loaded);
    // A browser allows a drop only where `dragover` is cancelled.
    let on_drag_over = Callback::from(|event: DragEvent| event.prevent_default());

    html! {
        <div class="page write simulated" ondragover={on_drag_over} ondrop={on_drop}>
            <div class="head-of-task">
                <h1 tabindex="-1">{ Route::Play.title() }</h1>
                { if embed::is_embedded() { placeholder() } else { challenge_nav(None, &challenge_progress) } }
            </div>
            <p class="lead">
                { "Write a protocol in Rust, record a run of it, and watch here what each server did. The file stays in this \
                   browser." }
            </p>
            { query_warnings(warnings) }
            <p class="transfer">
                <label class="button file primary">
                    <span>{ "Open a run" }</span>
                    <input type="file" accept=".run,.txt,text/plain" onchange={on_file} />
                </label>
            </p>
            { if error_text.is_empty() { placeholder() } else { error_message((*error_text).clone()) } }
            <h2>{ dynamic_text(format!("What happens in {}", run.name)) }</h2>
            <RunPicture index={run.trace_index.clone()} run={run.picture.clone()} playhead={playhead.clone()}
                label="The servers of the run" />
            { caption(&playhead, &run.trace_index) }
            { playback_controls(&playhead, std::slice::from_ref(&run.trace_index)) }
            { verdicts(&run.run) }
            <details>
                <summary>{ "Everything that happened, line by line" }</summary>
                { event_log("log", "", &run.trace_index, &playhead) }
            </details>
            { for recording_help() }
        </div>
    }
}

/// Receives a run that has been read, or the message that says why it could not be.
type OnLoaded = Callback<Result<OpenedRun, String>>;

fn on_loaded(run: UseStateSetter<OpenedRun>, at: UseStateSetter<Tick>, error_text: UseStateSetter<String>) -> OnLoaded {
    Callback::from(move |result| match result {
        Ok(opened) => {
            at.set(Tick::ZERO);
            run.set(opened);
            error_text.set(String::new());
        }
        Err(error) => error_text.set(error),
    })
}

/// Fetches the run at `url` if `faultline play` has opened the page.
#[hook]
fn use_served_run(is_served: bool, url: String, on_loaded: OnLoaded) {
    use_effect_with(is_served, move |is_served| {
        if *is_served {
            spawn_local(async move { on_loaded.emit(fetch_run(url).await) });
        }
    });
}

fn on_file(on_loaded: OnLoaded) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            open_file(file, on_loaded.clone());
        }
        field.set_value("");
    })
}

fn on_drop(on_loaded: OnLoaded) -> Callback<DragEvent> {
    Callback::from(move |event: DragEvent| {
        if let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0)) {
            event.prevent_default();
            open_file(file, on_loaded.clone());
        }
    })
}

fn open_file(file: File, on_loaded: OnLoaded) {
    spawn_local(async move { on_loaded.emit(read_run(file.name(), file.into()).await) });
}

/// Renders the instructions for recording a run.
fn recording_help() -> [Html; 5] {
    [
        html! { <h2>{ "Record a run" }</h2> },
        html! {
            <p>{ "The package " }<code>{ "faultline-model" }</code>{ " runs your protocol and writes the file:" }</p>
        },
        html! { <pre><code>{ RECORDING_SAMPLE }</code></pre> },
        html! {
            <p>
                { "Open the file above, or let the installed program do it: " }
                <code>{ "faultline play my.run" }</code>{ "." }
            </p>
        },
        html! {
            <p>
                { "To program a server in JavaScript instead, see " }
                <Link to={Route::ProtocolEditor}>{ "Write it yourself" }</Link>{ "." }
            </p>
        },
    ]
}

/// Lists the checked guarantees and marks those that were violated.
fn verdicts(run: &RecordedRun) -> Html {
    if run.verdicts.is_empty() {
        return placeholder();
    }
    let verdict = |verdict: &String| {
        let is_violated = verdict.contains(": broken");
        html! { <li>{ if is_violated { "✗ " } else { "" } }{ dynamic_text(verdict.clone()) }</li> }
    };
    html! { <ul aria-label="Guarantees">{ for run.verdicts.iter().map(verdict) }</ul> }
}

#[cfg(test)]
mod tests {
    use expect_test::expect_file;
    use faultline_model::prelude::*;

    #[test]
    fn the_released_format_loads_whole() {
        let text = include_str!("../../../../tests/saved/run-1.run");
        assert_eq!(RecordedRun::from_text(text).expect("a released format parses").to_text(), text);
    }

    #[test]
    fn example_run_is_up_to_date_and_violates_a_guarantee() {
        let cluster = Leaderless::new(3, 1, 1);
        let setup =
            Setup::from_steps(&cluster, "0 partition r0 | r2; 5 write c0 r0 x=1; 20 read c1 r2 x").expect("steps");
        let recorded = RecordedRun::record(&cluster, &setup);
        expect_file!["example.run"].assert_eq(&recorded.to_text());
        assert!(recorded.verdicts.iter().any(|verdict| verdict.starts_with("no stale read: broken")));
    }
}
