//! Class results page: aggregates the exam reports that students sent to their teacher.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::file_import::mail;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::class_results::Source;
use faultline_ui::lazy::{Fetch, use_lazy_fn, use_lazy_if};
use faultline_ui::lazy_view;
use faultline_ui::widgets::{button, client_only, error_message, hint, placeholder};
use web_sys::{File, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::class_tables::{self, ClassTablesProps};

/// Maximum size of a file, in bytes. A report takes a few thousand, but an email may carry photos.
const FILE_MAX: usize = 50_000_000;

/// The contents of a file or of the text area.
type Bytes = Rc<[u8]>;
/// A file's name and contents.
type NamedFile = (String, Bytes);

thread_local! {
    /// The pasted text and the files, so that Back from a lab returns to them. They hold names, so they are never stored.
    static LAST_INPUT: RefCell<(String, Vec<NamedFile>)> = RefCell::default();
}

lazy_view! { static TABLES: ClassTablesProps = teaching_tables::load_class_tables(class_tables::render); }
lazy_view! { static READER: NamedFile => Source = teaching_reader::teaching_reader(read_file); }

fn read_file((file, bytes): &NamedFile) -> Source {
    if mail::needs_reader(bytes) {
        Source { file: file.clone(), texts: mail::read_mail(bytes) }
    } else {
        Source::from_bytes(file, bytes)
    }
}

/// The page that turns students' reports into the results of the class.
#[component]
pub fn ClassResultsPage() -> Html {
    // The input is kept in memory, so that it is still there after a visit to another page.
    let pasted = use_state(|| LAST_INPUT.with_borrow(|(pasted, _)| pasted.clone()));
    let files = use_state(|| LAST_INPUT.with_borrow(|(_, files)| files.clone()));
    let input = ((*pasted).clone(), (*files).clone());
    use_effect(move || LAST_INPUT.set(input));

    let results = use_results(&pasted, &files);
    let truncation_errors = files.iter().filter(|(_, bytes)| bytes.len() > FILE_MAX).map(|(file, _)| {
        error_message(format!("Only the first 50 MB of {file} were read. Save its emails as separate files."))
    });

    html! {
        <div class="page class-results">
            <h1 tabindex="-1">{ "Class results" }</h1>
            <p class="lead">
                { "See what your students believe, and which lab puts it right." }
            </p>
            <p>
                { "Send your students a homework link from " }<Link to={Route::OwnCourse}>{ "your course" }</Link>
                { ". At its end they copy their report or save it as a file, and send it to you. Paste or open all \
                   the reports here." }
            </p>
            { client_only(|| input_form(&pasted, &files)) }
            <div>{ for truncation_errors }</div>
            <div>{ results }</div>
            <h2>{ "How it counts" }</h2>
            { counting_rules() }
        </div>
    }
}

/// Decodes the input and renders its tables, once the code for both has loaded.
#[hook]
fn use_results(pasted: &str, files: &[NamedFile]) -> Html {
    let has_input = !files.is_empty() || !pasted.trim().is_empty();
    let reader = use_lazy_fn(&READER, if has_input { Fetch::Now } else { Fetch::WhenIdle });
    let tables = use_lazy_if(&TABLES, has_input);

    let loaded_reader = reader.as_ref().ok().copied();
    let decoded = use_memo((files.to_vec(), loaded_reader.is_some()), |(files, _)| -> Vec<Source> {
        loaded_reader.map(|read| files.iter().map(read).collect()).unwrap_or_default()
    });

    match reader {
        _ if !has_input => placeholder(),
        Err(loading) => loading,
        Ok(read) => {
            let mut sources = decoded.to_vec();
            sources.push(read(&(String::new(), pasted.as_bytes().into())));
            tables.render(&ClassTablesProps { sources })
        }
    }
}

/// Renders the text area for pasted reports and the field that opens files.
fn input_form(pasted: &UseStateHandle<String>, files: &UseStateHandle<Vec<NamedFile>>) -> Html {
    let oninput = {
        let pasted = pasted.setter();
        Callback::from(move |event: InputEvent| {
            pasted.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        })
    };
    let on_open = {
        let files = files.clone();
        Callback::from(move |event: Event| {
            let chosen = take_files(&event.target_unchecked_into());
            spawn_local(add_files(files.clone(), chosen));
        })
    };
    let on_remove = {
        let files = files.setter();
        Callback::from(move |_: MouseEvent| files.set(Vec::new()))
    };

    html! {
        <div class="opening">
            <div class="field">
                <label for="reports">{ "Paste the reports, one below the other" }</label>
                <textarea id="reports" rows="6" spellcheck="false" value={(**pasted).clone()} {oninput} />
            </div>
            <div>
                <div class="tools">
                    <label class="button file">
                        <span>{ "Or open text files or saved emails" }</span>
                        <input type="file" multiple=true accept=".txt,.eml,.mbox,.md,.csv,.tsv,.html,.htm,text/*"
                            onchange={on_open} />
                    </label>
                    if !files.is_empty() {
                        { button("Remove the files", on_remove) }
                    }
                </div>
                { hint("Nothing leaves this computer, and nothing is kept: closing or reloading the page forgets all \
                        names.") }
            </div>
        </div>
    }
}

/// Returns the files that are chosen in a field, and clears it.
fn take_files(field: &HtmlInputElement) -> Vec<File> {
    let chosen = match field.files() {
        Some(list) => (0..list.length()).filter_map(|at| list.get(at)).collect(),
        None => Vec::new(),
    };
    field.set_value("");
    chosen
}

async fn add_files(files: UseStateHandle<Vec<NamedFile>>, chosen: Vec<File>) {
    let mut all = (*files).clone();
    for file in chosen {
        // The extra byte shows that a file is too large.
        let bytes = browser::read_slice(&file, 0, FILE_MAX + 1).await.unwrap_or_default();
        all.push((file.name(), bytes.into()));
    }
    files.set(all);
}

fn counting_rules() -> Html {
    html! {
        <ul>
            <li>
                { "A report counts once, even if it arrived twice. A student’s report after a correction or with extra \
                   time replaces their earlier one. Other reports with the same name all count, and are numbered." }
            </li>
            <li>{ "Saved emails (.eml or .mbox) are read with their text attachments and forwarded messages." }</li>
            <li>
                { "A form’s responses (CSV), a copied column, a chat log and Moodle’s text submissions (HTML) are read \
                   too." }
            </li>
            <li>
                { "Every answer is marked again here, so an edited score or mark is pointed out and does not count. An \
                   incomplete report is listed, but not counted." }
            </li>
            <li>
                { "Students write their name above “Copy the report”. A report without a name takes that of its \
                   sender, its row or its file, or else a number." }
            </li>
            <li>
                { "A mistake is common if at least a fifth of the class, and two students, gave the same wrong answer. \
                   A question that half of the class missed in different ways is listed too. If a lab can show what is \
                   right, the mistake links to that run." }
            </li>
            <li>{ "Each part of a problem counts as one answer." }</li>
            <li>{ "Each homework has one table, even if you have corrected it or given a student more time." }</li>
        </ul>
    }
}
