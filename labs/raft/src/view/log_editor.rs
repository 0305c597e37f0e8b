//! "Set up the logs": an editor for the logs of an exam question. It shows who can win and what may be committed, and
//! starts a live run from the logs. Its table takes the place of the picture.

use faultline_lab_kit::controls::field;
use faultline_lab_kit::layout::room::CANVAS_ID;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::scenario::live_params::initial_config;
use faultline_model::protocols::raft::{ImpossibleLogs, InitialLogs, LogPosition};
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_ui::term::with_terms;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, message, select};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::run::log_analysis::{
    OUTLOOKS, blamed_entries, comparison, impossibility, outlook_strings, paper_name, scope, summary,
};
use crate::run::narration::name;
use crate::settings::{EXAMPLES, RaftConfig};

/// When the chosen server times out in the live run, which is before any election timer can expire.
const FIRST_TIMEOUT: Tick = Tick::from_millis(2);

#[derive(Properties, PartialEq)]
struct LogEditorProps {
    session: Session<RaftConfig>,
    logs: InitialLogs,
}

/// The editor's state in one render.
#[derive(Clone)]
struct Editor {
    session: Session<RaftConfig>,
    logs: InitialLogs,
    problem: Option<ImpossibleLogs>,
    /// The server whose election is explained.
    candidate: UseStateHandle<u8>,
    /// The field in which the user is typing, and its text.
    draft: UseStateHandle<Option<(u8, String)>>,
}

pub fn render(session: &Session<RaftConfig>) -> Html {
    html! { <>{ for session.config.logs.clone().map(|logs| html! { <LogEditor session={session.clone()} {logs} /> }) }</> }
}

#[component]
fn LogEditor(LogEditorProps { session, logs }: &LogEditorProps) -> Html {
    let candidate = use_state(|| 0);
    let draft = use_state(|| None);
    let stage = use_state(|| None);
    let set_stage = stage.setter();
    use_effect_with((), move |()| set_stage.set(gloo::utils::document().get_element_by_id(CANVAS_ID)));
    // The button that opened the editor is gone.
    let is_user_edit = session.is_user_edit;
    use_effect_with(stage.is_some(), move |_| {
        if is_user_edit {
            faultline_platform::browser::focus_if_lost(".log-editor .outcome");
        }
    });
    let editor = Editor { session: session.clone(), logs: logs.clone(), problem: logs.check().err(), candidate, draft };
    html! {
        <>
            { editor.sidebar() }
            { for (*stage).clone().map(|stage| create_portal(editor.table(), stage)) }
        </>
    }
}

/// Applies a field's text, which is one server's log or all logs at once.
fn with_text(logs: &InitialLogs, server: u8, text: &str) -> Result<InitialLogs, String> {
    let mut logs = logs.clone();
    let parsed = if text.contains(';') || text.matches(':').count() > 1 {
        text.parse().map(|all| logs = all)
    } else {
        InitialLogs::parse_log(text).map(|log| logs.set_log(server, &log))
    };
    parsed.map(|()| logs).map_err(|error| format!("{}’s log: {error}.", name(server)))
}

impl Editor {
    fn candidate(&self) -> u8 {
        (*self.candidate).min(self.logs.n_servers() - 1)
    }

    /// Returns why the text being typed cannot be read.
    fn draft_error(&self) -> Option<String> {
        self.draft.as_ref().and_then(|(server, text)| with_text(&self.logs, *server, text).err())
    }

    fn set_logs(&self, logs: InitialLogs, undo_step: UndoStep) {
        self.session.change(undo_step, move |config| config.set_logs(Some(logs)));
    }

    /// Returns a click handler that changes one server's log.
    fn edit(&self, server: u8, change: impl Fn(&mut Vec<u16>) + 'static) -> Callback<MouseEvent> {
        let editor = self.clone();
        Callback::from(move |_| {
            let mut logs = editor.logs.clone();
            let mut log = editor.logs.log(server).to_vec();
            change(&mut log);
            logs.set_log(server, &log);
            editor.set_logs(logs, UndoStep::New);
        })
    }

    fn table(&self) -> Html {
        let longest = self.logs.logs().iter().map(Vec::len).max().unwrap_or_default();
        let key = |outlook| {
            let (class, text) = outlook_strings(outlook);
            html! { <li><i class={classes!("cell", class)}></i>{ text }</li> }
        };
        let caption = match (self.draft_error(), self.problem) {
            (Some(error), _) => message(&error),
            (None, Some(_)) => dynamic_text("Raft cannot produce these logs. Change one of the marked entries."),
            (None, None) => dynamic_text(summary(&self.logs)),
        };
        html! {
            <div class={classes!("log-editor", (longest > 7).then_some("long"))} role="group" aria-label="Set up the logs">
                <div class="log-line head" aria-hidden="true">
                    <span></span>
                    <span>{ "Entries’ terms" }</span>
                    <span class="cells">{ for (1..=longest).map(|index| html! { <i>{ index }</i> }) }<em>{ "index" }</em></span>
                    <span>{ "Would get votes from" }</span>
                </div>
                { for (0..self.logs.n_servers()).map(|server| self.row(server)) }
                <ul class="outlooks">{ for OUTLOOKS.map(key) }</ul>
                <p class="summary" data-announce="">{ caption }</p>
                <p class="hint scope">{ dynamic_text(scope(&self.logs, self.session.config.rules)) }</p>
            </div>
        }
    }

    fn row(&self, server: u8) -> Html {
        let log = self.logs.log(server);
        let me = name(server);
        let blamed = self.problem.map(blamed_entries).unwrap_or_default();
        let is_picked = self.problem.is_none() && server == self.candidate();
        let cells = (1..)
            .zip(log)
            .map(|(index, &term)| self.cell(server, LogPosition { term, index }, blamed.contains(&(server, index))));

        let is_full = log.len() >= InitialLogs::ENTRIES_MAX;
        let on_add = self.edit(server, |log| log.push(log.last().copied().unwrap_or(1)));
        let on_remove = self.edit(server, |log| log.truncate(log.len().saturating_sub(1)));

        html! {
            <div class={classes!("log-line", is_picked.then_some("picked"))}>
                <b>{ me }</b>
                { self.text_field(server, blamed.iter().any(|(other, _)| *other == server)) }
                <span class="cells">
                    <span>{ for cells }</span>
                    <button type="button" class="cell tool" aria-label={format!("Add an entry to {me}")}
                        aria-disabled={is_full.to_string()} onclick={on_add}>{ "+" }</button>
                    <button type="button" class="cell tool" aria-label={format!("Remove the last entry of {me}")}
                        aria-disabled={log.is_empty().to_string()} onclick={on_remove}>{ "−" }</button>
                </span>
                { self.outcome(server) }
            </div>
        }
    }

    /// Renders an entry as a button that changes its term.
    fn cell(&self, server: u8, entry: LogPosition, is_blamed: bool) -> Html {
        let LogPosition { term, index } = entry;
        let (class, outlook) = match self.problem {
            Some(_) if is_blamed => ("blamed", "part of the problem"),
            Some(_) => ("", "not part of the problem"),
            None => outlook_strings(self.logs.outlook(entry)),
        };
        let label = format!("{}, index {index}: term {term}. {outlook}. Change the term", name(server));

        // Terms cycle up to one more than the highest term of any other entry.
        let n_at_least = self.logs.logs().iter().flatten().filter(|other| **other >= term).count();
        let next = if n_at_least == 1 && term > 1 { 1 } else { term + 1 };
        let onclick = self.edit(server, move |log| log[index as usize - 1] = next);

        html! { <button type="button" class={classes!("cell", class)} aria-label={label} {onclick}>{ term }</button> }
    }

    fn text_field(&self, server: u8, is_blamed: bool) -> Html {
        let draft = self.draft.as_ref().filter(|(other, _)| *other == server);
        let terms: Vec<String> = self.logs.log(server).iter().map(u16::to_string).collect();
        let value = draft.map_or_else(|| terms.join(" "), |(_, text)| text.clone());
        let is_invalid = is_blamed || draft.is_some() && self.draft_error().is_some();
        let editor = self.clone();
        let set_draft = self.draft.setter();
        let oninput = Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let parsed = with_text(&editor.logs, server, &text);
            let is_done = parsed.is_ok() && event.input_type() == "insertFromPaste";
            if let Ok(logs) = parsed {
                editor.set_logs(logs, UndoStep::same_if(editor.draft.is_some()));
            }
            editor.draft.set((!is_done).then_some((server, text)));
        });
        html! {
            <input type="text" {value} {oninput} onblur={move |_| set_draft.set(None)} placeholder="empty" maxlength="400"
                autocomplete="off" spellcheck="false" aria-invalid={is_invalid.to_string()}
                aria-label={format!("{}’s log, as a list of terms", name(server))} />
        }
    }

    /// Renders who would vote for a server, as a button that explains each vote.
    fn outcome(&self, server: u8) -> Html {
        let logs = &self.logs;
        let set_candidate = self.candidate.setter();
        let voter =
            |voter| html! { <i class={classes!(logs.would_vote(voter, server).then_some("yes"))}>{ name(voter) }</i> };
        let verdict = if logs.can_win(server) { "can win" } else { "cannot win" };
        let text = format!("{} of {}: {verdict}", logs.n_votes(server), logs.n_servers());
        html! {
            <button type="button" class="outcome" hidden={self.problem.is_some()}
                aria-pressed={(server == self.candidate()).to_string()}
                aria-label={format!("{} gets {text}. Why?", name(server))} onclick={move |_| set_candidate.set(server)}>
                <span class="voters">{ for (0..logs.n_servers()).map(voter) }</span>
                <b class={classes!(logs.can_win(server).then_some("good"))}>{ dynamic_text(text) }</b>
                <u>{ "Why?" }</u>
            </button>
        }
    }

    /// Says how an election would end, or why the logs are impossible, with the buttons that leave the editor.
    fn sidebar(&self) -> Html {
        let logs = &self.logs;
        let candidate = self.candidate();
        let sentence = match self.problem {
            Some(problem) => impossibility(logs, problem),
            None => election_outcome(logs, candidate),
        };
        let votes = (0..logs.n_servers()).map(|voter| vote(logs, voter, candidate));

        let is_ready = self.problem.is_none() && self.draft_error().is_none();
        let editor = self.clone();
        let session = self.session.clone();
        let play_on = Callback::from(move |_| {
            if is_ready {
                editor.play_on()
            }
        });
        let leave =
            Callback::from(move |_| session.edit(RaftConfig { rules: session.config.rules, ..initial_config() }));

        html! {
            <div class="log-guide">
                <p class="say" data-announce="guide">{ with_terms(&sentence) }</p>
                <ul class="votes" hidden={self.problem.is_some()}>{ for votes }</ul>
                <button type="button" class="primary" aria-disabled={(!is_ready).to_string()} onclick={play_on}>
                    { dynamic_text(format!("Start an election at {}", name(candidate))) }
                </button>
                <div class="fields">{ self.examples() }{ field(&self.session, "servers") }</div>
                <button type="button" class="leave" onclick={leave}>{ "Start a running cluster" }</button>
            </div>
        }
    }

    fn examples(&self) -> Html {
        let current = self.logs.to_string();
        let editor = self.clone();
        let own = EXAMPLES.iter().all(|(logs, _)| *logs != current).then_some((current.as_str(), "Your own logs"));
        let options =
            EXAMPLES.iter().copied().chain(own).map(|(logs, name)| (logs.to_owned(), name.to_owned())).collect();
        let on_select = Callback::from(move |text: String| {
            text.parse().into_iter().for_each(|logs| editor.set_logs(logs, UndoStep::New))
        });
        html! { <div key="example" class="setting">{ select("Example", options, &current, on_select) }</div> }
    }

    /// Starts a live run from the logs, without pre-vote, as exam questions assume.
    fn play_on(&self) {
        let mut config = RaftConfig { rules: self.session.config.rules, has_pre_vote: false, ..initial_config() };
        config.set_logs(Some(self.logs.clone()));
        config.scenario.steps = vec![Step::once(FIRST_TIMEOUT, Action::ElectionTimeout(self.candidate()))];
        config.scenario.live.until = Some(Tick::ZERO);
        self.session.restart(config);
        browser::focus_after_render(".living .play".to_owned(), browser::focus_if_lost);
    }
}

fn election_outcome(logs: &InitialLogs, candidate: u8) -> String {
    format!(
        "{}{} {} win. It needs {} votes, and a server refuses if its own log is more up to date.",
        name(candidate),
        paper_name(logs, candidate).map(|name| format!(", {name} in the paper,")).unwrap_or_default(),
        if logs.can_win(candidate) { "can" } else { "cannot" },
        logs.majority()
    )
}

/// Renders whether a server would vote for a candidate, and why.
fn vote(logs: &InitialLogs, voter: u8, candidate: u8) -> Html {
    let (class, answer) = if logs.would_vote(voter, candidate) { ("good", "✓ yes") } else { ("", "✗ no") };
    html! {
        <li>
            <b>{ name(voter) }</b>
            <b {class}>{ answer }</b>
            { dynamic_text(comparison(logs, voter, candidate)) }
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_takes_one_log_or_all_of_them() {
        let logs: InitialLogs = "1;1;1".parse().expect("valid logs");
        let typed = |text| with_text(&logs, 1, text).map(|logs| logs.to_string());
        assert_eq!(typed("1, 2 2").as_deref(), Ok("1;1 2 2;1"));
        assert_eq!(typed("").as_deref(), Ok("1;-;1"));
        assert_eq!(typed("S1: 1 2 S2: 1 S3: 3 S4: 1").as_deref(), Ok("1 2;1;3;1"));
        assert_eq!(typed("1 x"), Err("B’s log: expected a term from 1 to 99, not `x`.".to_owned()));
    }
}
