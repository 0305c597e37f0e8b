//! Marks the reports on the page Class results, and shows a table for each exam.

use std::collections::BTreeSet;

use faultline_platform::browser;
use faultline_platform::content::{TextBundle, Topic};
use faultline_platform::format::join_words;
use faultline_platform::loader::use_text_bundles;
use faultline_study::class_results::{
    ClassResults, Column, Correction, Inbox, Marker, Mistake, ReportedAnswer, Rewording, Source,
};
use faultline_study::decks::{DeckCollection, UserDeck, use_decks};
use faultline_study::own::course::Course;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_study::own::edit_time;
use faultline_study::own::sent_deck::Channel;
use faultline_study::progress::storage::LocalStorage;
use faultline_ui::evidence_link::run_link;
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::{button, checkbox, hint, paragraph, status};
use yew::prelude::*;

use super::share::file_stem;
use crate::pages::quiz::exam::problem_code::{pose, use_problem_code};

#[derive(Properties, Clone, PartialEq)]
pub struct ClassTablesProps {
    pub sources: Vec<Source>,
}

pub fn render(props: &ClassTablesProps) -> Html {
    html! { <ClassTables ..props.clone() /> }
}

#[component]
fn ClassTables(ClassTablesProps { sources }: &ClassTablesProps) -> Html {
    let inbox = use_memo(sources.clone(), |sources| Inbox::read(sources));
    let loading = use_questions(&inbox);
    let marker = use_mut_ref(|| Marker::new(pose));
    let confirmed = use_state(BTreeSet::<Rewording>::new);
    let decks = use_decks();
    use_memo(decks.collection, |decks| marker.borrow_mut().set_own_decks(&decks_of_courses(decks)));
    if let Some(loading) = loading {
        return loading;
    }

    marker.borrow_mut().confirmed = (*confirmed).clone();
    let (classes, notes) = inbox.results(&mut marker.borrow_mut());
    html! {
        <div>
            { status(classes_sentence(&classes)) }
            <ul class="notes" hidden={notes.is_empty()}>
                { for notes.iter().map(|note| html! { <li>{ note.clone() }</li> }) }
            </ul>
            { for classes.iter().map(|class| class_view(class, &confirmed)) }
        </div>
    }
}

/// Loads the cards and the problems that the reports ask. Until they are there, returns a loading or error message.
#[hook]
fn use_questions(inbox: &Inbox) -> Option<Html> {
    let mut topics: Vec<&'static Topic> = Vec::new();
    let mut labs = Vec::new();
    for config in inbox.submissions.iter().filter_map(|submission| submission.config()) {
        labs.extend(config.problem_labs());
        topics.extend(config.topics);
    }
    topics.sort_by_key(|topic| topic.id);
    topics.dedup();
    labs.sort_unstable();
    labs.dedup();

    let bundles: Vec<TextBundle> = topics.into_iter().map(TextBundle::Cards).collect();
    let has_cards = bundles.iter().all(|bundle| bundle.is_loaded());
    let loading_cards = use_text_bundles(bundles);
    let (has_problems, loading_problems) = use_problem_code(labs);

    if !has_cards {
        return Some(loading_cards.view());
    }
    if has_problems { None } else { Some(loading_problems.view()) }
}

/// Returns the decks of the courses in this browser, with the ids and the times that new links would give them.
fn decks_of_courses(decks: &DeckCollection) -> Vec<UserDeck> {
    let drafts = DraftStorage::list(Kind::Course);
    let oldest_first = drafts.iter().rev().filter_map(|draft| Course::parse_as(&draft.text, &draft.id).ok());

    let mut sent = Vec::new();
    for course in oldest_first {
        // Later than any link that was made here, but not than one from a browser in which the lecturer has gone on.
        let at = edit_time::latest(&LocalStorage, &course.id) + 1;
        for (id, ids) in &course.deck_ids {
            sent.extend(decks.deck(id).map(|deck| UserDeck { id: ids.sent_id(Channel::Link), at, ..deck.clone() }));
        }
    }
    sent
}

/// Summarises how many reports were found.
fn classes_sentence(classes: &[ClassResults]) -> String {
    let n: usize = classes.iter().map(|class| class.submissions.len()).sum();
    match (n, classes.len()) {
        (0, _) => {
            "There is no report in this text. A report begins with a line such as “Faultline: 6 of 8 right in 9 min”, \
                   and must keep its line breaks."
                .to_owned()
        }
        (1, _) => "1 report.".to_owned(),
        (n, 1) => format!("{n} reports."),
        (n, exams) => format!("{n} reports of {exams} different exams."),
    }
}

fn class_view(class: &ClassResults, confirmed: &UseStateHandle<BTreeSet<Rewording>>) -> Html {
    let csv = class.csv();
    let file = format!("{}-results.csv", file_stem(&class.title()));
    let on_save = Callback::from(move |_: MouseEvent| {
        // The browser shows its own message if it blocks the download.
        let _ = browser::save_file(&file, "text/csv", &csv);
    });

    html! {
        <section>
            <h2 dir="auto">{ class.title() }</h2>
            { hint(format!("Code: {}", class.code())) }
            { for summary(class).into_iter().map(paragraph) }
            <div>{ for class.rewordings().into_iter().map(|rewording| rewording_view(rewording, confirmed)) }</div>
            <h3>{ "By student" }</h3>
            { student_table(class) }
            <p>{ button("Save as a table (CSV)", on_save) }</p>
            { mistakes_view(class) }
            <h3>{ "By question" }</h3>
            { question_table(class) }
        </section>
    }
}

/// Asks whether a card with a new wording and a new right answer still asks the same.
fn rewording_view(rewording: Rewording, confirmed: &UseStateHandle<BTreeSet<Rewording>>) -> Html {
    let Rewording { asked, latest, .. } = &rewording;
    let question = format!(
        "“{asked}” has become “{latest}”, and has another right answer. Is it the same question? If not, earlier \
         answers keep their marks."
    );
    let label = format!("Mark the answers to “{asked}” by the new right answer");
    let is_confirmed = confirmed.contains(&rewording);

    let confirmed = confirmed.clone();
    let on_change = move |is_same: bool| {
        let mut all = (*confirmed).clone();
        if is_same {
            all.insert(rewording.clone());
        } else {
            all.remove(&rewording);
        }
        confirmed.set(all);
    };

    html! {
        <div>
            <p>{ question }</p>
            <p>{ checkbox("same-question", label, is_confirmed, on_change) }</p>
        </div>
    }
}

/// Gives the class's average, and says what a reader of its table must know.
fn summary(class: &ClassResults) -> Vec<String> {
    let average = format!("{}.{}", class.average() / 10, class.average() % 10);
    let mut sentences = vec![match class.n_versions {
        1 => format!("On average {average} of {} answers were right.", class.columns.len()),
        n => format!(
            "On average {average} answers were right. Students answered {n} versions, and each is marked on the \
             questions that they were asked. The questions are numbered as in the latest version."
        ),
    }];

    sentences.extend(correction_sentences(class));

    let unchecked = class.submissions.iter().filter(|submission| submission.has_unchecked_marks);
    let names: Vec<String> = unchecked.map(|submission| submission.name.clone()).collect();
    if !names.is_empty() {
        sentences.push(format!(
            "Some answers of {} could not be marked again, because a question differs from this site’s. Those count as \
             the report says.",
            join_words(&names, "and")
        ));
    }

    let unmarked = class.submissions.iter().filter(|submission| submission.answers.iter().any(|it| it.is_unmarked));
    let names: Vec<String> = unmarked.map(|submission| submission.name.clone()).collect();
    if !names.is_empty() {
        sentences.push(format!(
            "Some answers of {} are not marked, because the report’s link is damaged. Ask for the report as a file, or \
             add another student’s report.",
            join_words(&names, "and")
        ));
    }
    sentences
}

/// Says how the questions were marked whose right answers the lecturer has changed.
fn correction_sentences(class: &ClassResults) -> Vec<String> {
    let effects = [
        (
            Correction::Applied,
            "Earlier answers are marked by the corrected one, so a score may differ from its report.",
        ),
        (Correction::NotApplied, "An earlier answer that is no longer among its choices keeps its mark."),
    ];

    let mut sentences = Vec::new();
    for (correction, effect) in effects {
        for label in class.labels_with(correction) {
            sentences.push(format!("The right answer to question {label} has changed. {effect}"));
        }
    }
    sentences
}

fn student_table(class: &ClassResults) -> Html {
    let mut header = head(&["Name", "Right", "Time"]);
    header.extend(class.columns.iter().map(|column| text(column.label.clone())));

    let mut rows = Vec::new();
    for (student, submission) in class.submissions.iter().enumerate() {
        let limit = if class.has_different_limits() { limit_note(&submission.limit) } else { String::new() };
        let score = format!("{} of {}", submission.n_right, submission.n);

        let mut cells = vec![text(score), text(format!("{}{limit}", submission.time))];
        cells.extend(class.columns.iter().map(|column| mark(column.answers[student].as_ref())));
        rows.push(Row { class: "", name: text(submission.name.clone()), cells });
    }
    table(format!("Answers by student, {}", class.title()), &header, rows)
}

fn limit_note(limit: &str) -> String {
    if limit.ends_with("min") { format!(" (limit {limit})") } else { format!(" ({limit})") }
}

fn mark(answer: Option<&ReportedAnswer>) -> Html {
    let (class, mark) = match answer {
        None => ("soft", "not asked"),
        Some(answer) if answer.is_unmarked => ("soft", "not marked"),
        Some(answer) if answer.is_right => ("right", "✓ right"),
        Some(answer) if answer.given.is_empty() => ("", "– none"),
        Some(_) => ("wrong", "✗ wrong"),
    };
    html! { <span {class}>{ mark }</span> }
}

fn question_table(class: &ClassResults) -> Html {
    let rows = class.columns.iter().map(question_row).collect();
    table(format!("Right answers by question, {}", class.title()), &head(&["Question", "Right"]), rows)
}

fn question_row(column: &Column) -> Row {
    let n = column.n_asked();
    let n_right = column.n_right();
    let share = html! {
        <><meter aria-hidden="true" max={n.to_string()} value={n_right.to_string()} />{ format!(" {n_right} of {n}") }</>
    };
    Row { class: "question", name: text(format!("Q{}: {}", column.label, column.question())), cells: vec![share] }
}

fn mistakes_view(class: &ClassResults) -> Html {
    if class.submissions.len() < 2 {
        return paragraph("It takes at least two reports to find common mistakes.");
    }
    let mistakes = class.mistakes();
    if mistakes.is_empty() {
        return paragraph("No mistake was common.");
    }

    html! {
        <div>
            <h3>{ "Common mistakes" }</h3>
            <ul class="mistakes">{ for mistakes.iter().map(|mistake| mistake_view(mistake, &class.columns[mistake.at])) }</ul>
        </div>
    }
}

/// Renders a common mistake: how many made it, the correct answer and a link to the run that shows it.
fn mistake_view(mistake: &Mistake, column: &Column) -> Html {
    let n = column.n_asked();
    let answer = &mistake.answer;
    let heading = if !mistake.is_same_answer {
        format!("{} of {n} missed this question. One example:", mistake.n)
    } else if !answer.misconception.is_empty() {
        format!("{} of {n} think: “{}”", mistake.n, answer.misconception)
    } else if !answer.given.is_empty() {
        format!("{} of {n} answered: “{}”", mistake.n, answer.given)
    } else {
        format!("{} of {n} left it blank", mistake.n)
    };
    let shows_given = !answer.given.is_empty() && (!answer.misconception.is_empty() || !mistake.is_same_answer);

    html! {
        <li>
            <strong>{ heading }</strong>
            <p>{ format!("Question {}: {}", column.label, column.question_beside(answer)) }</p>
            <p hidden={!shows_given}>{ format!("✗ Answered: {}", answer.given) }</p>
            <p>{ format!("✓ Right answer: {}", answer.right) }</p>
            { run_link(answer.run.as_ref(), "Show it in the lab") }
        </li>
    }
}
