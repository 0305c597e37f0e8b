//! The controls beside the picture of the replication log lab.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::switch_field::setting_switch;
use faultline_lab_kit::page_state::session::Session;
use faultline_platform::query_values::choice_name;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::select;
use yew::prelude::*;

use super::scripts::{EXAMPLES, Example};
use super::settings::{LogConfig, VERSIONS};
use super::strings;

pub fn controls(session: &Session<LogConfig>) -> Controls {
    let versions: Vec<(&str, &str)> = VERSIONS.iter().map(|(word, value)| (*word, strings::version(*value))).collect();
    let current = choice_name(session.config.is_upgraded, VERSIONS);
    let version = setting_switch(session, ["version", strings::VERSION_LABEL], &versions, current);
    Controls::default()
        .fields(session, &["log", "lag"])
        .with("script", html! { <div class="setting" data-setting="script">{ examples(session) }</div> })
        .with("version", version)
}

/// Renders the list of example scripts.
fn examples(session: &Session<LogConfig>) -> Html {
    let loaded = EXAMPLES.iter().find(|example| example.is_loaded(&session.config));
    let own = loaded.is_none().then_some(("", "The writes in the picture"));
    let options = EXAMPLES.iter().map(|example| (example.id, example.name)).chain(own);
    let options = options.map(|(id, name)| (id.to_owned(), name.to_owned())).collect();
    let session = session.clone();
    let on_select = Callback::from(move |id: String| {
        if let Some(example) = Example::find(&id) {
            session.change(UndoStep::New, |config| example.load(config));
        }
    });
    select(strings::SCRIPT_LABEL, options, loaded.map_or("", |example| example.id), on_select)
}
