//! Run file player: replays a run that the user's Rust program recorded with `faultline-model`.
//!
//! The user opens the file here, or `faultline play FILE` serves it to this page. The file contains the whole run
//! ([`Recorded`](faultline_model::recorded::Recorded)), so the page needs no knowledge of the protocol. Nothing is
//! uploaded.

use std::rc::Rc;

use faultline_model::run_file::Recorded;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use web_sys::{Blob, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::loader::text_at;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::Fields;
use crate::platform::route::{GIVEN_RUN, Route};
use crate::ui::notice::link_notes;
use crate::ui::viewport::use_room;
use crate::ui::widgets::{changing, fault, nothing};
use crate::viz::cluster::controls::Desk;
use crate::viz::cluster::{Cluster, cluster};
use crate::viz::event_log::event_log;
use crate::viz::playback::controls::{caption, timeline};
use crate::viz::playback::trace_index::Film;
use crate::viz::playback::use_playhead;

/// An example run file that shows a stale read.
const EXAMPLE: &str = include_str!("example.run");
/// Maximum file size in bytes.
const BYTES_MAX: f64 = 20_000_000.0;

/// Code sample that shows how to record a run.
const HOW: &str = "let recorded = Recorded::of(&my_cluster, &setup);
std::fs::write(\"my.run\", recorded.to_text())?;";

/// The run being displayed.
#[derive(Clone)]
struct OpenedRun {
    name: Rc<str>,
    run: Rc<Recorded>,
    film: Rc<Film>,
}

impl OpenedRun {
    fn of(name: &str, run: Recorded) -> OpenedRun {
        let run = Rc::new(run);
        OpenedRun { name: name.into(), film: Film::of(run.clone()), run }
    }

    fn example() -> OpenedRun {
        OpenedRun::of("an example", Recorded::from_text(EXAMPLE).unwrap_or_else(|_| Recorded::empty(3, 1)))
    }

    /// Returns the time of the last client response, or the end of the run if there is none.
    fn last_answer(&self) -> Tick {
        let answers = self.run.operations().iter().filter_map(|operation| operation.returned);
        answers.max().unwrap_or(self.run.end())
    }
}

/// Reads and parses a run file. The error is a message for the user.
async fn read(name: String, file: Blob) -> Result<OpenedRun, String> {
    if file.size() > BYTES_MAX {
        return Err(format!("{name} is larger than 20 MB. Record a shorter run."));
    }
    let bytes = browser::piece_of(&file, 0, file.size() as usize).await;
    let bytes = bytes.ok_or_else(|| format!("The browser could not read {name}. Open it again."))?;
    let run = Recorded::from_text(&String::from_utf8_lossy(&bytes));
    run.map(|run| OpenedRun::of(&name, run)).map_err(|why| format!("{name} was not opened: {why}."))
}

/// Fetches the run served by `faultline play`.
async fn given(address: String) -> Result<OpenedRun, String> {
    let text =
        text_at(&address).await.map_err(|why| format!("The run could not be fetched: {why}. Open its file here."))?;
    let run = Recorded::from_text(&text);
    run.map(|run| OpenedRun::of("your run", run)).map_err(|why| format!("Your run was not opened: {why}."))
}

#[component]
pub fn PlayPage() -> Html {
    let (site, room) = (use_site(), use_room());
    let notes = use_memo(site.n_moves, |_| {
        let mut fields = Fields::parse(&site.location.query);
        let is_given = fields.take_text(GIVEN_RUN[0]).is_some();
        (is_given, fields.finish(&GIVEN_RUN[..1]))
    });
    let run = use_state(OpenedRun::example);
    let at = use_state(|| run.last_answer());
    let trouble = use_state(String::new);
    let on_rest = {
        let at = at.setter();
        Callback::from(move |rest| at.set(rest))
    };
    let playhead = use_playhead(std::slice::from_ref(&run.film), *at, &on_rest);
    let take = {
        let (run, at, trouble) = (run.setter(), at.setter(), trouble.setter());
        Callback::from(move |read: Result<OpenedRun, String>| match read {
            Ok(shown) => {
                at.set(Tick::ZERO);
                run.set(shown);
                trouble.set(String::new());
            }
            Err(why) => trouble.set(why),
        })
    };
    {
        let (take, address) = (take.clone(), site.href(&Route::Play, "") + GIVEN_RUN[1]);
        use_effect_with(notes.0, move |is_given| {
            if *is_given {
                spawn_local(async move { take.emit(given(address).await) });
            }
        });
    }
    let open = Callback::from(move |(name, file): (String, Blob)| {
        let take = take.clone();
        spawn_local(async move { take.emit(read(name, file).await) });
    });
    let on_file = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Some(file) = field.files().and_then(|files| files.get(0)) {
                open.emit((file.name(), file.into()));
            }
            field.set_value("");
        })
    };
    let on_drop = Callback::from(move |event: DragEvent| {
        if let Some(file) = event.data_transfer().and_then(|data| data.files()?.get(0)) {
            event.prevent_default();
            open.emit((file.name(), file.into()));
        }
    });
    let on_over = Callback::from(|event: DragEvent| event.prevent_default());
    let held: Vec<Vec<String>> =
        (0..run.run.n_replicas()).map(|replica| run.run.held(replica, playhead.at).to_vec()).collect();
    let picture = Cluster {
        film: &run.film,
        kinds: &[],
        holdings: &held,
        size: room.picture(),
        wrong: &run.run.wrong,
        sites: None,
        label: "The servers of the run",
    };
    html! {
        <div class="page simulated" ondragover={on_over} ondrop={on_drop}>
            <h1 tabindex="-1">{ Route::Play.title() }</h1>
            <p class="lead">
                { "Write a protocol in Rust, record a run of it, and watch here what each server did. The file stays in this \
                   browser." }
            </p>
            { link_notes(&notes.1) }
            <p class="transfer">
                <label class="button file primary">
                    <span>{ "Open a run" }</span>
                    <input type="file" accept=".run,.txt,text/plain" onchange={on_file} />
                </label>
            </p>
            { if trouble.is_empty() { nothing() } else { fault((*trouble).clone()) } }
            <h2>{ changing(format!("What happens in {}", run.name)) }</h2>
            { cluster(&picture, &playhead, &Desk::default()) }
            { caption(&playhead, &run.film) }
            { timeline(&playhead, std::slice::from_ref(&run.film)) }
            { verdicts(&run.run) }
            <details>
                <summary>{ "Everything that happened, line by line" }</summary>
                { event_log("log", "", &run.film, &playhead) }
            </details>
            <h2>{ "Record a run" }</h2>
            <p>
                { "The package " }<code>{ "faultline-model" }</code>{ " runs your protocol and writes the file:" }
            </p>
            <pre><code>{ HOW }</code></pre>
            <p>
                { "Open the file above, or let the installed program do it: " }<code>{ "faultline play my.run" }</code>{ "." }
            </p>
            <p>
                { "Is ten lines in the browser enough for you? " }<Link to={Route::Write}>{ "Write it yourself" }</Link>
                { " needs no Rust." }
            </p>
        </div>
    }
}

/// Lists the checked guarantees and marks those that were violated.
fn verdicts(run: &Recorded) -> Html {
    if run.verdicts.is_empty() {
        return nothing();
    }
    let verdict = |verdict: &String| {
        let is_broken = verdict.contains(": broken");
        html! { <li>{ if is_broken { "✗ " } else { "" } }{ changing(verdict.clone()) }</li> }
    };
    html! { <ul aria-label="Promises">{ for run.verdicts.iter().map(verdict) }</ul> }
}

#[cfg(test)]
mod tests {
    use expect_test::expect_file;
    use faultline_model::prelude::*;

    #[test]
    fn the_example_is_a_run_of_today_and_breaks_a_promise() {
        let cluster = Leaderless::new(3, 1, 1);
        let setup = Setup::of(&cluster, "0 partition r0 | r2; 5 write c0 r0 x=1; 20 read c1 r2 x").expect("steps");
        let recorded = Recorded::of(&cluster, &setup);
        expect_file!["example.run"].assert_eq(&recorded.to_text());
        assert!(recorded.verdicts.iter().any(|verdict| verdict.starts_with("no stale read: broken")));
    }
}
