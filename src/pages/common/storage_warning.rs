//! Warnings about the persistence of the student's answers: blocked or full storage, corrupt lines, another site's
//! frame and an overdue backup. They appear above every flashcard page until the student deals with them.

use faultline_platform::browser::storage::StorageError;
use faultline_platform::{browser, embed};
use faultline_study::backup;
use faultline_study::progress::storage::{ACTIVITY, DECKS, PROGRESS, StoredDocument};
use faultline_study::progress::{ProgressHandle, StorageStatus};
use faultline_ui::notice::notice;
use faultline_ui::widgets::{button, placeholder};
use yew::prelude::*;

/// Maximum number of corrupt lines displayed. The downloaded file has them all.
const N_LINES_SHOWN: usize = 20;
const SAVE_ANSWERS: &str = "Save my answers";
const SAVE_PROGRAMS: &str = "Save my programs";

/// Renders all current warnings; usually none.
pub fn storage_warnings(handle: &ProgressHandle) -> Html {
    html! {
        <div class="keeping">
            { status_warning(handle) }
            { for handle.quarantined.iter().map(|(store, text)| corrupt_lines_notice(handle, store, text)) }
            { loss_warning(handle, "Back up your answers", SAVE_ANSWERS) }
        </div>
    }
}

/// Renders those that concern the protocol editor, which reports blocked or full storage itself.
pub fn program_warnings(handle: &ProgressHandle) -> Html {
    html! { <div class="keeping">{ loss_warning(handle, "Back up your programs", SAVE_PROGRAMS) }</div> }
}

fn status_warning(handle: &ProgressHandle) -> Html {
    let (title, explanation) = match handle.status {
        StorageStatus::NotLoaded | StorageStatus::Persisted => return placeholder(),
        // A host page that disables storage knows it, and an LMS stores the score itself.
        StorageStatus::MemoryOnly(StorageError::Blocked) if embed::is_storage_disabled() => return placeholder(),
        StorageStatus::MemoryOnly(StorageError::Blocked) => (
            "This browser keeps nothing here",
            "It blocks storage for this site, so your answers, decks and lab progress last until you close the page. \
             Save your answers as a file, which includes your decks and lab progress.",
        ),
        StorageStatus::MemoryOnly(StorageError::Full) => (
            "The browser's storage is full",
            "New answers last until you close the page. Save your answers as a file, then free some room.",
        ),
        StorageStatus::NewerVersion(_) => (
            "A newer Faultline saved your answers",
            "This older version cannot read them and leaves them as they are. Reload the page to get the newer \
             version. Until then, new answers are saved beside the others.",
        ),
    };
    notice(title, html! { <><p>{ explanation }</p><p class="actions">{ backup_button(handle, SAVE_ANSWERS) }</p></> })
}

/// Renders the button that downloads a backup.
fn backup_button(handle: &ProgressHandle, name: &'static str) -> Html {
    let handle = handle.clone();
    button(name, Callback::from(move |_| drop(backup::download(&handle))))
}

/// Says so if the browser may delete work that has been saved.
fn loss_warning(handle: &ProgressHandle, reminder_title: &'static str, button_name: &'static str) -> Html {
    if let Some(link) = embed::framed_link() {
        return new_tab_offer(link, backup_button(handle, button_name));
    }
    let reminder = handle.is_backup_due.then(|| backup_reminder(handle, reminder_title, button_name));
    html! { <div class="reminder">{ reminder }</div> }
}

fn new_tab_offer(link: String, backup_button: Html) -> Html {
    let explanation = "Your browser keeps work that you do here apart from your other work, and may delete it when it \
                       closes. Work in a new tab instead. If you have already begun here, save your work as a file, and \
                       import it there under Quiz, Change, Settings and backup.";
    let actions = html! {
        <p class="actions">
            <a key="new-tab" class="button primary" href={link} target="_blank" rel="noopener">{ "Open in a new tab" }</a>
            { backup_button }
        </p>
    };
    notice("This page is inside another site", html! { <><p>{ explanation }</p>{ actions }</> })
}

fn backup_reminder(handle: &ProgressHandle, title: &'static str, button_name: &'static str) -> Html {
    let later = handle.clone();
    let on_postpone = Callback::from(move |_| {
        later.postpone_backup();
        browser::focus("h1");
    });
    let explanation =
        "Your work is stored only in this browser, which may delete it without asking. Save it as a file.";
    let buttons = html! {
        <p class="actions">
            { backup_button(handle, button_name) }
            { button("Remind me in a week", on_postpone) }
        </p>
    };
    notice(title, html! { <><p>{ explanation }</p>{ buttons }</> })
}

/// Renders the notice for quarantined lines that could not be parsed, with buttons to download or discard them.
fn corrupt_lines_notice(handle: &ProgressHandle, store: &'static StoredDocument, text: &str) -> Html {
    let (title, file) = title_and_file_name(store);
    let contents = text.to_owned();
    let on_save = Callback::from(move |_| drop(browser::save_file(file, "text/plain", &contents)));
    let handle = handle.clone();
    let on_discard = Callback::from(move |_| handle.discard(store));

    let visible_lines: Vec<&str> = text.lines().take(N_LINES_SHOWN).collect();
    let body = html! {
        <>
            <p>{ "They were set aside, and everything else is here." }</p>
            <details>
                <summary>{ "Look at them" }</summary>
                <pre>{ visible_lines.join("\n") }</pre>
                <p class="actions">
                    { button("Save them as a file", on_save) }
                    { button("Discard them", on_discard) }
                </p>
            </details>
        </>
    };
    notice(title, body)
}

/// Returns the title of the notice about a document's corrupt lines, and the name of the file that they are saved as.
fn title_and_file_name(store: &StoredDocument) -> (&'static str, &'static str) {
    if *store == PROGRESS {
        ("Some of your saved answers could not be read", "faultline-answers-damaged.txt")
    } else if *store == ACTIVITY {
        ("Some of your progress in labs and lessons could not be read", "faultline-activity-damaged.txt")
    } else if *store == DECKS {
        ("Some cards of your own decks could not be read", "faultline-decks-damaged.txt")
    } else {
        ("A part of your saved exam could not be read", "faultline-exam-damaged.txt")
    }
}
