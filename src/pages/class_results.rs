//! Class results page: aggregates the exam reports that students sent to their teacher.

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;
use crate::platform::file_import;
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::exam::class_results::{ClassResults, Mistake, Submission, parse_results};
use crate::ui::evidence_link::run_link;
use crate::ui::table::{Row, head, row, table, text};
use crate::ui::widgets::{button, client_only, hint};

/// Maximum number of bytes read from a file. A report takes a few thousand.
const FILE_MAX: usize = 2_000_000;

#[component]
pub fn ClassResultsPage() -> Html {
    let pasted = use_state(String::new);
    let files = use_state(Vec::<(String, String)>::new);
    let on_input = {
        let pasted = pasted.setter();
        Callback::from(move |event: InputEvent| {
            pasted.set(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        })
    };
    let on_open = {
        let files = files.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let chosen = field.files();
            let chosen = (0..chosen.as_ref().map_or(0, web_sys::FileList::length))
                .filter_map(|at| chosen.as_ref()?.get(at))
                .collect::<Vec<_>>();
            field.set_value("");
            let files = files.clone();
            spawn_local(async move {
                let mut all = (*files).clone();
                for file in chosen {
                    let bytes = browser::read_slice(&file, 0, FILE_MAX).await.unwrap_or_default();
                    all.push((file.name(), file_import::plain_text(&bytes)));
                }
                files.set(all);
            });
        })
    };
    let texts: Vec<(String, String)> =
        files.iter().cloned().chain(std::iter::once((String::new(), (*pasted).clone()))).collect();
    let has_text = texts.iter().any(|(_, text)| !text.trim().is_empty());
    let (classes, notes) = parse_results(&texts);
    html! {
        <div class="page class-results">
            <h1 tabindex="-1">{ "Results of a class" }</h1>
            <p class="lead">
                { "See what your students believe, and which lab puts it right." }
            </p>
            <p>
                { "Send them the link of an " }<Link to={Route::Exam}>{ "exam" }</Link>
                { ". At its end they press “Copy the report” and send you the text. Put all texts here." }
            </p>
            { client_only(|| html! {
                <div class="opening">
                    <div class="field">
                        <label for="reports">{ "Paste the reports, one below the other" }</label>
                        <textarea id="reports" rows="6" spellcheck="false" oninput={on_input} />
                    </div>
                    <label class="button file">
                        <span>{ "Or open files" }</span>
                        <input type="file" multiple=true accept=".txt,.eml,.md,text/*" onchange={on_open} />
                    </label>
                    { hint("Nothing leaves this computer, and nothing is kept: closing the page forgets all names.") }
                </div>
            }) }
            <div role="status">{ classes_sentence(has_text, &classes) }</div>
            <ul class="notes" hidden={notes.is_empty()}>
                { for notes.iter().map(|note| html! { <li>{ note.clone() }</li> }) }
            </ul>
            { for classes.iter().map(class_view) }
            <h2>{ "How it counts" }</h2>
            <ul>
                <li>{ "The same report counts once, also if it came in two mails. Of two different reports of one student the first counts." }</li>
                <li>{ "A report that was cut off on its way is named and left out." }</li>
                <li>{ "Students write their name above “Copy the report”. If one has not, the name of the file stands in, or a number." }</li>
                <li>{ "A mistake is common if at least a fifth of the class made it. Each leads to the run that shows what is right." }</li>
                <li>{ "Reports of different exams are kept apart. Send the same link to everybody." }</li>
            </ul>
        </div>
    }
}

/// Summarises how many reports were found.
fn classes_sentence(has_text: bool, classes: &[ClassResults]) -> String {
    let n: usize = classes.iter().map(|class| class.submissions.len()).sum();
    match (has_text, n, classes.len()) {
        (false, ..) => String::new(),
        (true, 0, _) => {
            "There is no report in this text. A report begins with “Faultline: 6 of 8 right in 9 min”.".to_owned()
        }
        (true, 1, _) => "1 report.".to_owned(),
        (true, n, 1) => format!("{n} reports."),
        (true, n, exams) => format!("{n} reports of {exams} different exams."),
    }
}

fn class_view(class: &ClassResults) -> Html {
    let (n, average) = (class.submissions.len(), class.average());
    let mistakes = class.mistakes();
    let questions = class.questions();
    let question_rows = questions
        .iter()
        .enumerate()
        .map(|(at, (question, n_right))| row(format!("{}. {question}", at + 1), vec![format!("{n_right} of {n}")]));
    let csv = class.csv();
    let on_save = Callback::from(move |_: MouseEvent| {
        // The browser shows its own message if it blocks the download.
        let _ = browser::save_file("faultline-class.csv", "text/csv", &csv);
    });
    html! {
        <section key={class.exam.clone()}>
            <h2>{ format!("Exam {}", class.exam) }</h2>
            <p>{ format!("On average {}.{} of {} answers were right.", average / 10, average % 10, questions.len()) }</p>
            if mistakes.is_empty() {
                <p>{ "No mistake was common." }</p>
            } else {
                <ol class="mistakes">{ for mistakes.iter().map(|mistake| mistake_view(mistake, n)) }</ol>
            }
            { table("Right answers by question", &head(&["Question", "Right"]), question_rows.collect()) }
            { table("Answers by student", &student_columns(questions.len()), class.submissions.iter().map(student_row).collect()) }
            <p>{ button("Save as a table (CSV)", on_save) }</p>
        </section>
    }
}

/// Renders a common mistake: how many made it, the correct answer and a link to the run that shows it.
fn mistake_view(mistake: &Mistake, n: usize) -> Html {
    let answer = &mistake.answer;
    let heading = match (answer.misconception.is_empty(), answer.given.is_empty()) {
        (false, _) => format!("{} of {n} think: “{}”", mistake.n, answer.misconception),
        (true, false) => format!("{} of {n} answered: “{}”", mistake.n, answer.given),
        (true, true) => format!("{} of {n} had no answer", mistake.n),
    };
    html! {
        <li>
            <strong>{ heading }</strong>
            <p>{ format!("{} Right: {}", answer.question, answer.right) }</p>
            { run_link(answer.run.as_ref(), "Show it in the lab") }
        </li>
    }
}

fn student_columns(n_questions: usize) -> Vec<Html> {
    let names = ["Name", "Right", "Time"].map(str::to_owned).into_iter();
    names.chain((1..=n_questions).map(|at| at.to_string())).map(text).collect()
}

fn student_row(submission: &Submission) -> Row {
    let marks = submission.answers.iter().map(|answer| match (answer.is_right, answer.given.is_empty()) {
        (true, _) => "✓ right",
        (false, false) => "✗ wrong",
        (false, true) => "– none",
    });
    let totals = [format!("{} of {}", submission.n_right, submission.n), submission.time.clone()];
    row(submission.name.clone(), totals.into_iter().chain(marks.map(str::to_owned)).collect())
}
