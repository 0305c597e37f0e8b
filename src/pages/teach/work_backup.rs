//! Reminds an author to back up their stories, courses and decks, by the rules for a student's answers.

use faultline_platform::browser;
use faultline_study::backup;
use faultline_study::decks::{UserDeck, use_decks};
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_study::own::sent_deck::is_sent;
use faultline_study::progress::backup_reminder::{backed_up_at, is_overdue};
use faultline_study::progress::storage::LocalStorage;
use faultline_study::progress::use_progress;
use faultline_ui::notice::notice;
use faultline_ui::widgets::button;
use yew::platform::spawn_local;
use yew::prelude::*;

const EXPLANATION: &str = "Your stories, courses and decks are stored only in this browser, which may delete them without \
                           asking. Save them as one file. Restore it under Quiz, Change, Settings and backup.";

/// The reminder, while a backup is due and the browser refuses persistent storage. It needs a `ProgressProvider`.
#[component]
pub fn WorkBackupReminder() -> Html {
    let progress = use_progress();
    let decks = use_decks();
    let needs_reminder = use_state_eq(|| false);
    let setter = needs_reminder.setter();
    // The reminder about answers saves the same file, so one of the two is enough.
    use_effect_with(decks.status.is_persisted() && !progress.is_backup_due, move |should_check| {
        if *should_check && is_due(decks.collection.decks()) {
            spawn_local(async move { setter.set(!browser::request_persistent_storage().await) });
        } else {
            setter.set(false);
        }
    });

    let on_save = {
        let progress = progress.clone();
        let setter = needs_reminder.setter();
        Callback::from(move |_| setter.set(backup::download(&progress).is_err()))
    };
    let is_visible = *needs_reminder && !progress.is_backup_due;
    let on_postpone = Callback::from(move |_| {
        progress.postpone_backup();
        needs_reminder.set(false);
        browser::focus("h1");
    });

    let body = html! {
        <>
            <p>{ EXPLANATION }</p>
            <p class="actions">{ button("Save my work", on_save) }{ button("Remind me in a week", on_postpone) }</p>
        </>
    };
    html! { <div class="keeping">{ for is_visible.then(|| notice("Back up your work", body)) }</div> }
}

fn is_due(decks: &[UserDeck]) -> bool {
    let drafts = [Kind::Story, Kind::Course].into_iter().flat_map(DraftStorage::list).map(|draft| draft.saved_at);
    let own_decks = decks.iter().filter(|deck| !is_sent(deck)).map(|deck| deck.at);
    let backed_up_at = backed_up_at(&LocalStorage);
    let now = browser::local_time().at;
    drafts.chain(own_decks).any(|changed_at| is_overdue(changed_at, backed_up_at, now))
}
