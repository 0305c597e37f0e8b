//! The two scores of a result. They are never added up: one is a fact, and the other the student's own judgement.

use faultline_study::exam::{ExamTask, Report, Sitting};
use faultline_ui::icon::{self, icon};
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::{dynamic_text, message};
use yew::prelude::*;

use super::part_view::part_rows;
use super::written::n_earned;
use crate::pages::quiz::card_view::{answer_rows, prompt_view, telling_part};

/// A question in a score's list.
struct Row {
    position: usize,
    label: String,
    topic: &'static str,
    question: Html,
    /// Whether each of its marks was earned.
    marks: Vec<bool>,
    /// The whole question with its answers, for paper.
    printed: Html,
}

/// Renders the marks that the page has given, with a sentence about them.
pub fn automatic_score(report: &Report, note: &str, go_to: &Callback<Option<usize>>) -> Html {
    let n_rows = if report.shows_key() { report.grades.len() } else { 0 };
    let rows = (0..n_rows).map(|position| automatic_row(report, position).view(go_to));
    score("automatic", "Marked automatically", report.marks(None), note, rows.collect())
}

/// Renders the marks that the student has given their written answers.
pub fn own_score(sitting: &Sitting, go_to: &Callback<Option<usize>>) -> Html {
    let written = sitting.written();
    let n_earned = written.iter().map(|question| n_earned(sitting, *question)).sum();
    let n_marks = written.iter().map(|question| question.n_marks()).sum();

    let rows = (sitting.items().len()..).zip(written).map(|(position, question)| {
        let answer = sitting.attempt.written_answer(*question);
        let row = Row {
            position,
            label: sitting.label(position),
            topic: question.topic.short,
            question: definition(&telling_part(&question.card.prompt)),
            marks: question.marks(&answer),
            printed: html! { <><p>{ prompt_view(&question.card.prompt, definition) }</p><p class="typed">{ answer.text }</p></> },
        };
        row.view(go_to)
    });

    let note = if sitting.items().is_empty() {
        ""
    } else {
        "The two scores are not added up, because you marked these answers yourself."
    };
    score("own", "Marked by you", (n_earned, n_marks), note, rows.collect())
}

fn score(
    class: &'static str,
    title: &'static str,
    (n_earned, n_marks): (usize, usize),
    note: &str,
    rows: Vec<Html>,
) -> Html {
    let unit = if n_marks == 1 { "mark" } else { "marks" };
    html! {
        <section class={classes!("marks-column", class)} aria-label={title}>
            <p class="eyebrow">{ title }</p>
            <h2 class="prompt" tabindex="-1"><b>{ dynamic_text(n_earned.to_string()) }</b>{ format!(" of {n_marks} {unit}") }</h2>
            <p class="aside">{ dynamic_text(note.to_owned()) }</p>
            <ul>{ for rows }</ul>
        </section>
    }
}

fn automatic_row(report: &Report, position: usize) -> Row {
    let item = &report.questions.items[position];
    let response = report.answers[position].response.as_ref();

    let (question, whole, answers) = match &item.task {
        ExamTask::Card(question) => {
            let prompt = question.text(&question.card.prompt);
            let blank = response.is_none().then(|| html! { <p class="no-answer">{ "✗ You gave no answer." }</p> });
            let answers = html! { <>{ blank }{ answer_rows(question, response) }</> };
            (definition(&telling_part(&prompt)), prompt_view(&prompt, definition), answers)
        }
        ExamTask::Part(part) => {
            let asked = &part.part().question;
            let statement = (part.index == 0).then(|| message(&part.problem.statement));
            (html! { { asked } }, html! { <>{ statement }{ " " }<b>{ asked }</b></> }, part_rows(part.part(), response))
        }
    };

    Row {
        position,
        label: item.label.clone(),
        topic: item.topic().short,
        question,
        marks: vec![report.grades[position].is_right; item.marks()],
        printed: html! { <><p>{ whole }</p>{ answers }</> },
    }
}

impl Row {
    fn view(self, go_to: &Callback<Option<usize>>) -> Html {
        let Row { position, label, topic, question, marks, printed } = self;
        let n_earned = marks.iter().filter(|is_earned| **is_earned).count();
        let mark = |is_earned: &bool| {
            html! { <i class={classes!(is_earned.then_some("earned"))}>{ icon(if *is_earned { icon::TICK } else { icon::CROSS }) }</i> }
        };

        html! {
            <li key={position} class="marked-question">
                <button type="button" onclick={go_to.reform(move |_: MouseEvent| Some(position))}>
                    <span class="number"><span class="hidden-name">{ "Review question " }</span>{ label }</span>{ " " }
                    <span class="asked"><b>{ topic }</b>{ " " }<small dir="auto">{ question }</small></span>{ " " }
                    <span class="mark-boxes" role="img" aria-label={format!("{n_earned} of {}", marks.len())}>{ for marks.iter().map(mark) }</span>
                </button>
                <div class="whole">{ printed }</div>
            </li>
        }
    }
}
