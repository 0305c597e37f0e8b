//! The controls beside the Raft picture: the safety rules, or the log editor while it is open.

use faultline_model::protocols::raft::InitialLogs;
use yew::prelude::*;

use super::settings::{EXAMPLES, RULES, RaftConfig};
use super::{log_editor, strings};
use crate::lab_kit::controls::basic_fields;
use crate::lab_kit::page_state::Mode;
use crate::lab_kit::session::Session;
use crate::platform::embed;
use crate::ui::lazy::{lazy_view, use_lazy};
use crate::ui::widgets::button;

lazy_view! { static LOG_EDITOR: Session<RaftConfig> = raft_tabs::raft_log_editor(log_editor::render); }

#[derive(Properties, PartialEq)]
struct LazyLogEditorProps {
    session: Session<RaftConfig>,
}

#[component]
fn LazyLogEditor(LazyLogEditorProps { session }: &LazyLogEditorProps) -> Html {
    use_lazy(&LOG_EDITOR).render(session)
}

pub fn controls(session: &Session<RaftConfig>) -> Html {
    if session.config.is_setting_up() {
        return html! { <LazyLogEditor session={session.clone()} /> };
    }
    let set_up = (!embed::has_locks()).then(|| {
        let session = session.clone();
        button(strings::SET_UP, Callback::from(move |_| open_editor(&session)))
    });
    let hidden = RULES.iter().all(|key| session.state.story_omits(key));
    html! {
        <div role="group" aria-label={strings::RULES} {hidden}>
            <div class="rules-heading"><b>{ strings::RULES }</b>{ for set_up }</div>
            { basic_fields(session, "rules", RULES) }
        </div>
    }
}

/// Opens the editor with the logs from which the run started, or with the first example.
fn open_editor(session: &Session<RaftConfig>) {
    let given = session.config.logs.clone().filter(|logs: &InitialLogs| logs.highest_term() > 0);
    let mut config = RaftConfig { rules: session.config.rules, ..RaftConfig::default() };
    config.set_logs(given.or_else(|| EXAMPLES[0].0.parse().ok()));
    // The editor takes the place of a story's or a goal's text.
    if *session.mode() == Mode::Play { session.edit(config) } else { session.play(config) }
}
