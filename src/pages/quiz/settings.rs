//! "Settings and backup" as a dialog of the Quiz page.

use faultline_platform::browser;
use faultline_study::decks::use_decks;
use faultline_study::progress::use_progress;
use faultline_ui::dialog::Dialog;
use yew::prelude::*;

use super::backup::use_backup_section;
use super::due::use_study_scope_with;
use super::study_settings::settings_form;

pub fn render(props: &SettingsProps) -> Html {
    html! { <Settings ..props.clone() /> }
}

#[derive(Properties, Clone, PartialEq)]
pub struct SettingsProps {
    pub on_import: Callback<()>,
    pub on_close: Callback<Event>,
}

#[component]
fn Settings(SettingsProps { on_import, on_close }: &SettingsProps) -> Html {
    let handle = use_progress();
    let decks = use_decks();
    let scope = use_study_scope_with(&decks);
    let schedule = scope.is_loaded.then(|| scope.schedule(&handle.progress, browser::local_time()));
    let backup = use_backup_section(&handle, &decks, on_import);

    html! {
        <Dialog title="Settings and backup" class="settings-dialog" {on_close}>
            { settings_form(&handle, schedule.as_ref()) }
            { backup }
            <form method="dialog" class="actions"><button>{ "Close" }</button></form>
        </Dialog>
    }
}
