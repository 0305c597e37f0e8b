//! The controls beside the Raft picture: the safety rules, or the log editor while it is open.

use faultline_lab_kit::controls::{Controls, fields};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::settings::setting::Config;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{placeholder, select};
use yew::prelude::*;

use crate::settings::{RULES, RaftConfig};
use crate::strings;

/// [`RULES`], as the keys of one control.
pub const RULE_KEYS: &str = "majority newest own first match log vote";

/// Returns the controls. While the logs are set up, [`super::play::controls`] fills in the editor.
pub fn controls(session: &Session<RaftConfig>) -> Controls {
    let mut controls = Controls::default();
    if session.config.is_setting_up() {
        controls.editor = Some(placeholder());
        return controls;
    }
    let switches = html! {
        <div class="whole-row" role="group" aria-label={strings::RULES}>{ fields(session, "rules", RULES) }</div>
    };
    // The list changes all rules at once, so a lock on one of them needs the switches.
    if !session.access.can_replace_scene || RULES.iter().any(|key| session.is_fixed(key)) {
        return controls.with(RULE_KEYS, switches);
    }
    controls.settings = html! { <section class="panel rules"><h2>{ strings::RULES }</h2>{ switches }</section> };
    if !RULES.iter().any(|key| session.is_brought(key)) {
        controls = controls.with(RULE_KEYS, rule_list(session));
    }
    controls
}

/// Returns the keys of the rules that are switched off.
pub fn rules_off(config: &RaftConfig) -> Vec<&'static str> {
    let is_off =
        |key: &&str| RaftConfig::SETTINGS.iter().any(|row| row.key == *key && row.value.write(config) == "off");
    RULES.iter().copied().filter(is_off).collect()
}

/// Renders the list that switches one rule off and all others on.
pub fn rule_list(session: &Session<RaftConfig>) -> Html {
    let rows = RULES.iter().filter_map(|key| RaftConfig::SETTINGS.iter().find(|row| row.key == *key));
    let off = rules_off(&session.config);
    let selected = off.join(" ");
    let mut options = vec![(String::new(), "None".to_owned())];
    options.extend(rows.map(|row| (row.key.to_owned(), row.label.to_owned())));
    if off.len() > 1 {
        options.push((selected.clone(), format!("{} rules: see Settings", off.len())));
    }
    let class = classes!("setting", "rules", RULES.iter().any(|key| session.is_highlighted(key)).then_some("marked"));
    let session = session.clone();
    let on_select = Callback::from(move |chosen: String| {
        let changed = RULES.iter().filter(|key| off.contains(key) != (**key == chosen));
        for (nth, key) in changed.enumerate() {
            let text = if *key == chosen { "off" } else { "on" }.to_owned();
            // All changes are one undo step.
            session.set(key, InputValue { text, undo_step: UndoStep::same_if(nth > 0) });
        }
    });
    html! { <div {class} data-setting={RULE_KEYS}>{ select("Rule to switch off", options, &selected, on_select) }</div> }
}
