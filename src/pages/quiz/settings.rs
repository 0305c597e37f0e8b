//! "Settings and backup" on the Quiz page.

use faultline_platform::browser;
use faultline_study::decks::use_decks;
use faultline_study::progress::use_progress;
use yew::prelude::*;

use super::backup::use_backup_section;
use super::due::use_study_scope_with;
use super::study_settings::settings_form;

pub fn render(on_import: &Callback<()>) -> Html {
    html! { <Settings {on_import} /> }
}

#[derive(Properties, PartialEq)]
struct SettingsProps {
    on_import: Callback<()>,
}

#[component]
fn Settings(SettingsProps { on_import }: &SettingsProps) -> Html {
    let handle = use_progress();
    let decks = use_decks();
    let scope = use_study_scope_with(&decks);
    let schedule = scope.is_loaded.then(|| scope.schedule(&handle.progress, browser::local_time()));
    let backup = use_backup_section(&handle, &decks, on_import);
    // The section opens at the foot of the page.
    use_effect_with((), |()| browser::scroll_to("settings"));
    html! { <>{ settings_form(&handle, schedule.as_ref()) }{ backup }</> }
}
