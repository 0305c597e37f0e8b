//! Warnings about the persistence of the student's answers: blocked or full storage, corrupt lines and an overdue
//! backup. They appear above every flashcard page until the student deals with them.

use yew::prelude::*;

use super::notice::notice;
use super::widgets::{button, nothing};
use crate::platform::browser;
use crate::platform::browser::storage::StorageError;
use crate::platform::embed;
use crate::study::progress::storage::{DECKS, KeptText, PROGRESS};
use crate::study::progress::{ProgressHandle, Status};

/// Maximum number of corrupt lines displayed. The downloaded file has them all.
const N_LINES_SHOWN: usize = 20;

/// Renders all current warnings; usually none.
pub fn keeping(handle: &ProgressHandle) -> Html {
    html! {
        <div class="keeping">
            { kept(handle) }
            { for handle.aside.iter().map(|(of, text)| set_aside(handle, of, text)) }
            { if handle.is_backup_due { reminder(handle) } else { nothing() } }
        </div>
    }
}

fn kept(handle: &ProgressHandle) -> Html {
    let (title, explanation) = match &*handle.status {
        Status::Unread | Status::Kept => return nothing(),
        // A host page that disables storage knows it, and an LMS stores the score itself.
        Status::OnlyThisPage(StorageError::Blocked) if embed::keeps_nothing() => return nothing(),
        Status::OnlyThisPage(StorageError::Blocked) => (
            "This browser keeps nothing here",
            "It blocks storage for this site, so your answers and decks last until you close the page. Save your \
             answers as a file to keep them.",
        ),
        Status::OnlyThisPage(StorageError::Full) => (
            "The browser's storage is full",
            "New answers last until you close the page. Save your answers as a file, then free some room.",
        ),
        Status::Beside(_) => (
            "A newer Faultline saved your answers",
            "This older version cannot read them and leaves them as they are. Reload the page to get the newer \
             version. Until then, new answers are saved beside the others.",
        ),
    };
    notice(title, html! { <><p>{ explanation }</p><p class="actions">{ save(handle) }</p></> })
}

/// Renders the button that downloads all answers as a file.
fn save(handle: &ProgressHandle) -> Html {
    let handle = handle.clone();
    button("Save my answers", Callback::from(move |_| drop(handle.back_up())))
}

fn reminder(handle: &ProgressHandle) -> Html {
    let later = handle.clone();
    let explanation = "You have studied for a week, and this browser may delete its data without asking. Save your \
                       answers as a file.";
    let buttons = html! {
        <p class="actions">
            { save(handle) }
            { button("Remind me in a week", Callback::from(move |_| later.put_backup_off())) }
        </p>
    };
    notice("Back up your answers", html! { <><p>{ explanation }</p>{ buttons }</> })
}

/// Renders the notice for quarantined lines that could not be parsed, with buttons to download or discard them.
fn set_aside(handle: &ProgressHandle, of: &'static KeptText, text: &str) -> Html {
    let (title, file) = match of {
        of if *of == PROGRESS => ("Some of your saved answers could not be read", "faultline-answers-damaged.txt"),
        of if *of == DECKS => ("Some cards of your own decks could not be read", "faultline-decks-damaged.txt"),
        _ => ("A part of your saved exam could not be read", "faultline-exam-damaged.txt"),
    };
    let whole = text.to_owned();
    let on_save = Callback::from(move |_| drop(browser::save_file(file, "text/plain", &whole)));
    let handle = handle.clone();
    let on_discard = Callback::from(move |_| handle.discard(of));
    let shown: Vec<&str> = text.lines().take(N_LINES_SHOWN).collect();
    notice(
        title,
        html! {
            <>
                <p>{ "They were set aside, and everything else is here." }</p>
                <details>
                    <summary>{ "Look at them" }</summary>
                    <pre>{ shown.join("\n") }</pre>
                    <p class="actions">
                        { button("Save them as a file", on_save) }
                        { button("Discard them", on_discard) }
                    </p>
                </details>
            </>
        },
    )
}
