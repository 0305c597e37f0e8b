//! The controls beside the picture of the replication log lab.

use yew::prelude::*;

use super::scripts::{EXAMPLES, Example};
use super::settings::{LOG_FORMATS, LogConfig, VERSIONS};
use super::strings;
use crate::lab_kit::frame::Controls;
use crate::lab_kit::session::Session;
use crate::lab_kit::switch_field::setting_switch;
use crate::platform::embed;
use crate::platform::query_values::{Choices, choice_name};
use crate::ui::widgets::select;

pub fn controls(session: &Session<LogConfig>) -> Controls {
    let LogConfig { format, is_upgraded, .. } = session.config;
    let version = choice(session, ["version", strings::VERSION_LABEL], VERSIONS, is_upgraded, strings::version);
    Controls::default()
        .with("log", choice(session, ["log", strings::FORMAT_LABEL], LOG_FORMATS, format, strings::format_button))
        .basic_fields(session, &["lag"])
        .with("examples", html! { <div class="setting" data-setting="script">{ examples(session) }</div> })
        // `log=upgrade` sets the version too, so a lock on `log` covers it.
        .with("version", html! { <fieldset disabled={embed::locks("log")}>{ version }</fieldset> })
}

/// Renders a setting as a row of buttons.
fn choice<T: Copy + PartialEq>(
    session: &Session<LogConfig>,
    key_and_label: [&'static str; 2],
    choices: Choices<T>,
    current: T,
    name: fn(T) -> &'static str,
) -> Html {
    let options: Vec<(&str, &str)> = choices.iter().map(|(word, value)| (*word, name(*value))).collect();
    setting_switch(session, key_and_label, &options, choice_name(current, choices))
}

/// Renders the list of example scripts.
fn examples(session: &Session<LogConfig>) -> Html {
    let loaded = EXAMPLES.iter().find(|example| example.is_loaded(&session.config));
    let own = loaded.is_none().then_some(("", strings::OWN_SCRIPT));
    let options = EXAMPLES.iter().map(|example| (example.id, example.name)).chain(own);
    let options = options.map(|(id, name)| (id.to_owned(), name.to_owned())).collect();
    let session = session.clone();
    let on_select = Callback::from(move |id: String| {
        if let Some(example) = Example::find(&id) {
            session.change(false, |config| example.load(config));
        }
    });
    select(strings::SCRIPT_LABEL, options, loaded.map_or("", |example| example.id), on_select)
}
