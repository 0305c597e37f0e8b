//! The protocol editor ("Write it yourself"): the user scripts a server in about ten lines, and the page searches for a
//! counterexample.
//!
//! ```text
//! params (URL) ──request──▶ script service in a Web Worker ──transcript──▶ cluster view, history, results
//!    └──▶ localStorage, one entry per task
//! ```
//!
//! The language and the challenges live in `faultline_script`. This page's chunk does not include the interpreter. It
//! sends requests through [`worker_client`] and displays the resulting run as a lab would ([`run_view`],
//! [`history_table`]).
//!
//! A challenge can also be set as [`homework`]: a URL with the teacher's own wording, an iframe in a course page, or an
//! LMS package. The host page is notified when it is solved.
//!
//! The code editor is a native `<textarea>` over a syntax-highlighted copy of its text; [`editor`] explains why.

mod editor;
mod help;
mod history_table;
mod homework;
mod params;
mod results;
mod run_view;
mod storage;
mod strings;
mod worker_client;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::scenario::Step;
use faultline_model::tick::Tick;
use faultline_script::Fault;
use faultline_script::challenges::Scenario;
use faultline_script::rpc::{Answer, Question, write};
use faultline_script::search::Hunted;
use faultline_script::transcript::Transcript;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;
use yew::prelude::*;

use self::editor::Editor;
use self::homework::Homework;
use self::params::{Draft, Task};
use self::run_view::{ProgramRun, Stage};
use self::storage::{Kept, standings};
use self::worker_client::Servers;
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader::{self, WRITING_LOOKS};
use crate::platform::navigation::{Site, use_site};
use crate::platform::query::Note;
use crate::platform::route::Route;
use crate::ui::notice::{link_notes, notice};
use crate::ui::viewport::use_room;
use crate::ui::widgets::{button, changing, nothing, paragraph};
use crate::viz::cluster::controls::DeskState;
use crate::viz::playback::use_playhead;

/// Debounce delay after typing, in milliseconds, before the program is run and the URL is updated.
const PAUSE_MS: u32 = 300;

/// DOM id of the run view.
const PICTURE: &str = "what-happens";

/// State of the counterexample search.
#[derive(Clone, PartialEq)]
enum Hunting {
    Idle,
    /// Progress in thousandths.
    Underway(u16),
    Over(Rc<Hunted>),
}

/// State updated from the worker's responses.
#[derive(Clone)]
struct Answers {
    shown: UseStateHandle<ProgramRun>,
    /// Error in the latest program. The last successful run stays on screen.
    fault: UseStateHandle<Option<Fault>>,
    /// Whether the worker is reachable.
    are_there: UseStateHandle<bool>,
}

/// The page's initial state, from the URL and localStorage.
struct Opened {
    draft: Draft,
    notes: Vec<Note>,
    kept: Kept,
}

impl Opened {
    fn of(query: &str) -> Opened {
        let (mut draft, notes) = Draft::from_query(query);
        let mut kept = Kept::of(&draft.task);
        // A URL without a program loads the saved one. A URL with a different program keeps the saved one as a backup.
        match kept.program.clone() {
            Some(program) if draft.program == draft.task.starter() => draft.program = program,
            Some(program) if draft.program != program => kept.before = Some(program),
            _ => {}
        }
        Opened { draft, notes, kept }
    }
}

/// Returns the run to show before the worker's first response. Prerendering computes the real one.
fn first(draft: &Draft) -> ProgramRun {
    #[cfg(not(target_arch = "wasm32"))]
    if let Ok(servers) = draft.task.challenge.servers(&draft.program) {
        return ProgramRun::of(Transcript::of(&draft.task.challenge, &servers, &draft.scenario));
    }
    let _ = draft;
    ProgramRun::of(Transcript::empty())
}

#[component]
pub fn WritePage() -> Html {
    let (site, room) = (use_site(), use_room());
    let opened = use_memo(site.n_moves, |_| Opened::of(&site.location.query));
    let draft = use_state(|| opened.draft.clone());
    let kept = use_state(|| opened.kept.clone());
    let ladder = use_state(standings);
    let answers = Answers {
        shown: use_state(|| first(&opened.draft)),
        fault: use_state_eq(|| None),
        are_there: use_state_eq(|| true),
    };
    let at = use_state(|| answers.shown.transcript.last_answer());
    let servers = use_memo((), |()| Servers::default());
    let hunting = use_state_eq(|| Hunting::Idle);
    let selection = use_state_eq(DeskState::default);
    let copy_status = use_state(|| "");
    use_effect_with((), |()| drop(loader::looks(WRITING_LOOKS)));
    let on_rest = {
        let at = at.setter();
        Callback::from(move |rest| at.set(rest))
    };
    let playhead = use_playhead(std::slice::from_ref(&answers.shown.film), *at, &on_rest);

    // Reload the state on navigation: to another challenge, or Back to an earlier program.
    {
        let (draft, kept, servers, hunting) = (draft.setter(), kept.setter(), servers.clone(), hunting.setter());
        let (opened, ladder) = (opened.clone(), ladder.setter());
        use_effect_with(site.n_moves, move |_| {
            servers.stop();
            hunting.set(Hunting::Idle);
            kept.set(opened.kept.clone());
            ladder.set(standings());
            draft.set(opened.draft.clone());
        });
    }
    use_written(&draft, &site);
    use_run(&draft, &servers, &answers, &at);

    let task = &draft.task;
    // Every edit is saved immediately.
    let remember = {
        let (kept, task) = (kept.setter(), task.clone());
        move |next: Kept| {
            next.keep(&task);
            kept.set(next);
        }
    };
    let change = {
        let (draft, kept, servers, hunting) = (draft.clone(), kept.clone(), servers.clone(), hunting.clone());
        let remember = remember.clone();
        Callback::from(move |program: String| {
            servers.stop();
            hunting.set(Hunting::Idle);
            remember(Kept { program: Some(program.clone()), ..(*kept).clone() });
            draft.set(Draft { program, ..(*draft).clone() });
        })
    };
    // Replaces the program, keeping the user's own as a backup.
    let replace = {
        let (draft, kept, change) = (draft.clone(), kept.clone(), change.clone());
        Callback::from(move |program: String| {
            let task = &draft.task;
            let is_own = ![task.starter(), task.challenge.solution, program.as_str()].contains(&draft.program.as_str());
            let before = if is_own { Some(draft.program.clone()) } else { kept.before.clone() };
            // The textarea fires its own input event, whose handler does not know about the backup. So save last.
            editor::put(&program);
            change.emit(program.clone());
            remember(Kept { program: Some(program), before, ..(*kept).clone() });
        })
    };
    let on_steps = {
        let draft = draft.clone();
        Callback::from(move |steps: Vec<Step>| {
            let scenario = Scenario { steps, ..draft.scenario };
            draft.set(Draft { scenario, ..(*draft).clone() });
        })
    };
    let on_hunt = {
        let (draft, servers, hunting) = (draft.clone(), servers.clone(), hunting.clone());
        let on_run = playhead.on_run();
        Callback::from(move |_: MouseEvent| {
            if matches!(*hunting, Hunting::Underway(_)) {
                servers.stop();
                return hunting.set(Hunting::Idle);
            }
            hunting.set(Hunting::Underway(0));
            let (setter, draft, on_run) = (hunting.setter(), draft.clone(), on_run.clone());
            let question = write(&draft.task.challenge, &draft.program, &Question::Hunt(draft.task.run.clone()));
            let on_answer = Callback::from(move |answer: Option<Answer>| match answer {
                Some(Answer::Underway(permille)) => setter.set(Hunting::Underway(permille)),
                Some(Answer::Hunted(hunted)) => {
                    if let Some(find) = &hunted.found {
                        on_run.emit(());
                        draft.set(Draft { scenario: find.scenario.clone(), ..(*draft).clone() });
                    }
                    setter.set(Hunting::Over(hunted.into()));
                }
                _ => setter.set(Hunting::Idle),
            });
            servers.ask(&question, true, on_answer);
        })
    };
    let on_calm = {
        let draft = draft.clone();
        Callback::from(move |_: MouseEvent| {
            draft.set(Draft { scenario: draft.task.challenge.opens(), ..(*draft).clone() });
        })
    };
    let transcript = &answers.shown.transcript;
    let is_calm = draft.scenario == task.challenge.opens();
    let on_watch = {
        let (on_run, is_narrow) = (playhead.on_run(), room.is_narrow);
        Callback::from(move |_: MouseEvent| {
            on_run.emit(());
            // On narrow screens the run view is below the editor.
            if is_narrow {
                browser::scroll_to(PICTURE);
            }
        })
    };
    let results = results::Results { task, is_calm, transcript, hunting: &hunting, on_watch };
    use_solved(results.is_solved(), task, &kept, &ladder);

    let challenge = task.challenge;
    let stage = Stage { challenge, shown: &answers.shown, playhead: &playhead, selection: &selection, room, on_steps };
    let is_hunting = matches!(*hunting, Hunting::Underway(_));
    // Runtime errors are shown at their line too.
    let stopped = transcript.trouble.as_ref().filter(|(line, _)| *line > 0);
    let fault = (*answers.fault).clone().or(stopped.map(|(line, text)| Fault::new(*line, text.clone())));
    // An embed shows only the chosen challenge, and no tools for teachers.
    let is_alone = embed::is_on();
    html! {
        <div class="page write simulated">
            <div class="head-of-task">
                <h1 tabindex="-1">{ Route::Write.title() }</h1>
                if !is_alone { { results::ladder(task, &ladder) } } else { { nothing() } }
            </div>
            { link_notes(&opened.notes) }
            <h2 class="question">{ changing(task.question().to_owned()) }</h2>
            if !*answers.are_there {
                { notice("There are no servers", paragraph(strings::NO_WORKER)) }
            } else {
                { nothing() }
            }
            <div class="bench">
                <section class="code" aria-label={strings::PROGRAM}>
                    <Editor program={draft.program.clone()} {fault} on_input={change} />
                    <p class="actions">
                        <button type="button" class="primary" onclick={on_hunt}>
                            { changing(if is_hunting { strings::STOP } else { strings::HUNT }) }
                        </button>
                        { help::again(&draft, &kept, &replace) }
                    </p>
                    { results.view() }
                    { help::help(&draft, &replace) }
                </section>
                <div class="run" id={PICTURE}>
                    { stage.view() }
                    { stage.story() }
                    <p class="actions">{ button(strings::CALM, on_calm) }{ copy(&draft, &site, &copy_status) }</p>
                    <p role="status" class="hint">{ changing(*copy_status) }</p>
                    <details class="kept"><summary>{ strings::KEPT }</summary>{ stage.kept() }</details>
                    if !is_alone {
                        <details class="for-teachers">
                            <summary>{ strings::HOMEWORK }</summary>
                            <Homework draft={(*draft).clone()} />
                        </details>
                    } else {
                        { nothing() }
                    }
                </div>
            </div>
        </div>
    }
}

/// Writes the parameters to the URL, debounced.
#[hook]
fn use_written(draft: &UseStateHandle<Draft>, site: &Site) {
    let write = site.write_query.clone();
    // The query currently in the URL.
    let written = use_memo(site.n_moves, |_| RefCell::new(site.location.query.clone()));
    use_effect_with((**draft).clone(), move |draft| {
        let query = draft.to_query();
        let is_same = Draft::from_query(&written.borrow()).0 == *draft;
        let follow = move || {
            written.replace(query.clone());
            write.emit(query);
        };
        let timer = (!is_same).then(|| Timeout::new(PAUSE_MS, follow));
        move || drop(timer)
    });
}

/// Runs the program in the worker, debounced while the user is typing.
#[hook]
fn use_run(draft: &UseStateHandle<Draft>, servers: &Rc<Servers>, answers: &Answers, at: &UseStateHandle<Tick>) {
    let last = use_mut_ref(|| None::<Draft>);
    let (servers, answers, at) = (servers.clone(), answers.clone(), at.setter());
    use_effect_with((**draft).clone(), move |draft| {
        let before = last.replace(Some(draft.clone()));
        // A scenario change comes from a click, so it runs immediately.
        let is_typing = before.as_ref().is_some_and(|before| before.scenario == draft.scenario);
        let is_new = before.is_none_or(|before| before.task != draft.task);
        let question = write(&draft.task.challenge, &draft.program, &Question::Play(draft.scenario.clone()));
        let on_answer = Callback::from(move |answer: Option<Answer>| {
            answers.are_there.set(answer.is_some());
            match answer {
                Some(Answer::Run(transcript)) => {
                    if is_new {
                        at.set(transcript.last_answer());
                    }
                    answers.fault.set(None);
                    answers.shown.set(ProgramRun::of(*transcript));
                }
                Some(Answer::Fault(fault)) => answers.fault.set(Some(fault)),
                _ => {}
            }
        });
        let ask = move || servers.ask(&question, false, on_answer);
        let timer = Timeout::new(if is_typing { PAUSE_MS } else { 0 }, ask);
        move || drop(timer)
    });
}

/// Saves that the task is solved and notifies the host page.
#[hook]
fn use_solved(is_solved: bool, task: &Task, kept: &UseStateHandle<Kept>, ladder: &UseStateHandle<Vec<Kept>>) {
    let (task, kept, ladder) = (task.clone(), kept.clone(), ladder.setter());
    use_effect_with(is_solved, move |is_solved| {
        if !is_solved {
            return;
        }
        let next = Kept { is_solved: true, ..(*kept).clone() };
        next.keep(&task);
        kept.set(next);
        ladder.set(standings());
        let goal = JsValue::from_str(task.challenge.name);
        embed::tell("goal", &[("goal", goal), ("reached", JsValue::TRUE)]);
    });
}

fn copy(draft: &Draft, site: &Site, copy_status: &UseStateHandle<&'static str>) -> Html {
    let (address, copy_status) = (site.href(&Route::Write, &draft.to_query()), copy_status.setter());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (address, copy_status) = (browser::absolute(&address), copy_status.clone());
        spawn_local(async move {
            copy_status.set(if browser::copy(&address).await.is_ok() { strings::COPIED } else { strings::NOT_COPIED });
        });
    });
    button(strings::COPY, onclick)
}
