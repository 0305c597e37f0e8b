//! Exports, imports and deletes the student's progress.

use faultline_platform::browser;
use faultline_platform::file_import::delimited::split_cut_line;
use faultline_platform::file_import::{self, ImportBlocked};
use faultline_platform::format::{join_words, pluralise};
use faultline_study::backup::{self, Restored};
use faultline_study::decks::DecksHandle;
use faultline_study::exam::{ImportOutcome, Imported};
use faultline_study::progress::activity::is_in_backup;
use faultline_study::progress::storage::LocalStorage;
use faultline_study::progress::{BACKUP_FILE_NAME, Plan, ProgressHandle};
use faultline_ui::notice::notice;
use faultline_ui::widgets::{button, confirming_button, hint, paragraph, placeholder};
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::study_settings::update_settings;

const CUT_OFF: &str = " The file is cut off in the middle of a line, so the rest of your work is missing from it. Copy or \
                       export the backup again, and import that.";

/// Renders the section with the Export, Import and Delete buttons.
#[hook]
pub fn use_backup_section(handle: &ProgressHandle, decks: &DecksHandle, on_import: &Callback<()>) -> Html {
    let message = use_state(String::new);
    let is_confirming = use_state(|| false);
    let other_plan = use_state(|| None::<Plan>);

    let on_export = {
        let handle = handle.clone();
        let message = message.clone();
        Callback::from(move |_| message.set(export_backup(&handle)))
    };
    let on_file = importer(handle, decks, &message, other_plan.setter(), on_import);
    let on_delete_all = {
        let handle = handle.clone();
        let message = message.clone();
        let is_confirming = is_confirming.clone();
        Callback::from(move |()| {
            // The first press only asks for confirmation.
            if *is_confirming {
                handle.delete_all();
                message.set("All progress has been deleted.".to_owned());
            }
            is_confirming.set(!*is_confirming);
        })
    };
    let on_cancel = {
        let is_confirming = is_confirming.setter();
        Callback::from(move |_| is_confirming.set(false))
    };

    html! {
        <section>
            <h3>{ "Back up your progress" }</h3>
            <p>
                { "Your progress is kept in this browser and nowhere else. \
                   The backup is one file with your answers, study settings, progress in labs and lessons, own decks, stories, courses, \
                   programs, exams and homework. Importing it adds to your work. If you have continued a homework on both devices, the later answer to each question counts." }
            </p>
            <div class="transfer">
                <button type="button" onclick={on_export}>{ "Export" }</button>
                <label class="button file">
                    <span>{ "Import" }</span>
                    <input type="file" accept=".csv,.xlsx,text/csv" onchange={on_file} />
                </label>
                { confirming_button(["Delete all progress", "Yes, delete all progress"], *is_confirming, on_delete_all) }
                <button type="button" onclick={on_cancel} hidden={!*is_confirming}>{ "Cancel" }</button>
            </div>
            { hint("Deleting all progress also resets “How to study”. It keeps your decks, stories, courses, programs, exams and homework.") }
            <p class="message backup-message" tabindex="-1" data-announce="">{ &*message }</p>
            { plan_offer(handle, &other_plan, &message) }
        </section>
    }
}

/// Offers the plan of the backup that was imported last, if the student has another one.
fn plan_offer(
    handle: &ProgressHandle,
    other_plan: &UseStateHandle<Option<Plan>>,
    message: &UseStateHandle<String>,
) -> Html {
    let Some(plan) = (**other_plan).clone() else { return placeholder() };

    let n_topics = plan.topics.len();
    let topics = if n_topics == 0 { "no chosen topics".to_owned() } else { pluralise(n_topics, "topic") };
    let exam = plan.exam.map_or("no exam date".to_owned(), |day| format!("an exam on {day}"));
    let text = format!("Your own plan is unchanged. The backup’s plan has {topics} and {exam}.");

    let handle = handle.clone();
    let other_plan = other_plan.setter();
    let message = message.setter();
    let on_use = Callback::from(move |_: MouseEvent| {
        update_settings(&handle, |settings| settings.exam = plan.exam);
        handle.set_selected_topics(plan.topics.clone());
        other_plan.set(None);
        message.set("The backup’s plan has replaced yours.".to_owned());
        browser::focus_after_render(".transfer .file input".to_owned(), browser::focus);
    });

    let content = html! { <>{ paragraph(text) }<p class="actions">{ button("Use the backup’s plan", on_use) }</p></> };
    notice("The backup has another revision plan", content)
}

/// Saves the backup file, and says how that went.
fn export_backup(handle: &ProgressHandle) -> String {
    if backup::download(handle).is_err() {
        return "The browser did not let the page save a file.".to_owned();
    }
    format!("All your work is saved as {BACKUP_FILE_NAME}.")
}

/// Returns the handler of the file field, which imports the file and says in `message` how that went.
fn importer(
    handle: &ProgressHandle,
    decks: &DecksHandle,
    message: &UseStateHandle<String>,
    other_plan: UseStateSetter<Option<Plan>>,
    on_import: &Callback<()>,
) -> Callback<Event> {
    let handle = handle.clone();
    let decks = decks.clone();
    let message = message.clone();
    let on_import = on_import.clone();

    Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let Some(file) = field.files().and_then(|files| files.get(0)) else { return };

        let handle = handle.clone();
        let decks = decks.clone();
        let message = message.clone();
        let on_import = on_import.clone();
        let other_plan = other_plan.clone();
        spawn_local(async move {
            message.set(match read_backup(&file).await {
                Ok(text) => import_message(&file.name(), &handle, &decks, &text, &other_plan),
                Err(ImportBlocked::Invalid(error)) => format!("{} was not imported. {error}", file.name()),
                Err(ImportBlocked::Ambiguous(ambiguity)) => ambiguity.question.to_owned(),
            });
            on_import.emit(());
            browser::focus_after_render(".backup-message".to_owned(), browser::focus_into_view);
        });
        // Otherwise, choosing the same file again would fire no event.
        field.set_value("");
    })
}

/// Reads the text of a backup file, even if a spreadsheet application has re-saved it.
async fn read_backup(file: &File) -> Result<String, ImportBlocked> {
    let importers = file_import::load_importers().await.map_err(ImportBlocked::Invalid)?;
    let bytes = file_import::read_bytes(&(importers.first_sheet)(file.clone().into()).await?).await?;
    (importers.backup)(&bytes)
}

fn import_message(
    name: &str,
    handle: &ProgressHandle,
    decks: &DecksHandle,
    text: &str,
    other_plan: &UseStateSetter<Option<Plan>>,
) -> String {
    let (whole_lines, cut_line) = split_cut_line(text);
    let (progress, work) = backup::split(whole_lines);
    let (imported, plan) = match handle.import(&progress) {
        Ok(imported) => imported,
        Err(error) => return format!("{name} was not imported: {error}. Your progress is unchanged."),
    };
    other_plan.set(plan);
    let restored = backup::restore(&LocalStorage, &work, &mut |added| decks.restore(&added));

    let more = if is_in_backup(&progress) && cut_line.is_empty() {
        " Your progress in labs and lessons is restored."
    } else {
        ""
    };
    let exams: String = restored.attempts.iter().map(exam_sentence).collect();
    let work = work_sentences(&restored);
    let warning = if cut_line.is_empty() { "" } else { CUT_OFF };
    // A backup with only homework would otherwise start with "0 answers added".
    if imported.n_added == 0 && !exams.is_empty() {
        return format!("{name} is imported.{warning}{exams}{more}{work}");
    }

    let added = pluralise(imported.n_added, "answer");
    let known = match imported.n_known {
        0 => String::new(),
        1 => "; 1 was there already".to_owned(),
        n => format!("; {n} were there already"),
    };
    format!("{added} added from {name}{known}.{warning}{more}{work}{exams}")
}

/// Describes what happened to an attempt at an exam, after a space.
fn exam_sentence(Imported { title, outcome, n_answers }: &Imported) -> String {
    let exam = if title.is_empty() { "An exam".to_owned() } else { format!("“{title}”") };
    let answers = pluralise(*n_answers, "answer");
    let changed = pluralise(*n_answers, "new or changed answer");
    match outcome {
        ImportOutcome::Added => format!(" {exam} has been added, with {answers}."),
        ImportOutcome::AddedBeside => {
            format!(" {exam} has a separate attempt now, with {answers}. Its page leads to all of them.")
        }
        ImportOutcome::Merged => format!(" {exam} has {changed}."),
        ImportOutcome::MergedIntoResult => {
            format!(" {exam} has {changed}. If you have sent its report already, send the new one.")
        }
    }
}

/// Describes what happened to a backup's work. Each sentence starts with a space.
fn work_sentences(restored: &Restored) -> String {
    let Restored { n_decks, n_programs, n_stories, n_courses, .. } = *restored;
    let counts = [(n_decks, "deck"), (n_programs, "program"), (n_courses, "course")];
    let mut added: Vec<String> = counts.iter().filter(|(n, _)| *n > 0).map(|(n, noun)| pluralise(*n, noun)).collect();
    if n_stories > 0 {
        added.push(format!("{n_stories} {}", if n_stories == 1 { "story" } else { "stories" }));
    }

    let mut text = String::new();
    if !added.is_empty() {
        text += &format!(" {} added. Nothing that was here has been replaced.", join_words(&added, "and"));
    }
    if restored.has_unreadable {
        text += " Some decks, programs, stories or exam answers could not be read. If the file is complete and unchanged, \
                 it is from a newer Faultline: reload the page, and import it again.";
    }
    if restored.has_unsaved {
        text += " Not everything could be saved, because storage is full or blocked. Keep the file.";
    }
    text
}
