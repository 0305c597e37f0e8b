//! A mock exam's written questions: while they are answered, and when the student marks them.

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_study::exam::{Sitting, WrittenQuestion};
use faultline_study::points;
use faultline_study::progress::{AnswerMode, Review, use_progress};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::storage::AttemptHandle;
use crate::pages::quiz::card_view::{CardFrame, CardPhase, Footer, onward_button, recall, single_click};
use crate::pages::quiz::cards::{ProgressMark, round_header};

pub fn open_question(
    question: WrittenQuestion,
    sitting: &Sitting,
    handle: &AttemptHandle,
    name: String,
    footer: Footer,
) -> Html {
    let handle = handle.clone();
    let on_type = Callback::from(move |text| {
        handle.update(|attempt| attempt.edit_written(question, |answer| answer.text = text));
    });
    let typed = sitting.attempt.written_answer(question).text;
    let note = AttrValue::from(format!("Explain · {}", pluralise(question.n_marks(), "mark")));
    let back = recall::covered_points(question.card, "You see it after you hand in.");

    html! {
        <CardFrame key={question.card.id.clone()} card={question.card} numeric={None} phase={CardPhase::Exam}
            {name} {note} {back} {footer}>
            { recall::answer_field(&typed, "Write your answer as you would in the exam.", &on_type) }
        </CardFrame>
    }
}

/// Renders the written answer at a position beside the model answer, whose ticks are saved as they change.
pub fn marked_question(sitting: &Sitting, at: usize, handle: &AttemptHandle, name: String, footer: Footer) -> Html {
    let Some(question) = sitting.written_at(at) else { return Html::default() };
    let answer = sitting.attempt.written_answer(question);

    let handle = handle.clone();
    let on_tick = Callback::from(move |ticks| {
        handle.annotate(|attempt| attempt.edit_written(question, |answer| answer.ticks = ticks));
    });
    let back = recall::point_list(question.card, &answer.ticks, (!answer.is_blank()).then_some(&on_tick));

    let score = format!("{} of {}", n_earned(sitting, question), pluralise(question.n_marks(), "mark"));
    let footer = Footer { status: html! { <b>{ dynamic_text(score) }</b> }, ..footer };
    let note = AttrValue::from(format!("Question {}", sitting.label(at)));

    html! {
        <CardFrame key={question.card.id.clone()} card={question.card} numeric={None} phase={CardPhase::Answered}
            {name} {note} {back} {footer}>
            { recall::own_answer(&answer.text, "You left this answer blank, so it earns no marks.") }
        </CardFrame>
    }
}

/// Counts the marks that the student has given their answer.
pub fn n_earned(sitting: &Sitting, question: WrittenQuestion) -> usize {
    question.marks(&sitting.attempt.written_answer(question)).into_iter().filter(|is_earned| *is_earned).count()
}

/// Returns the position of the first written answer that the student has yet to mark.
pub fn first_unmarked(sitting: &Sitting) -> Option<usize> {
    let awaits_marking = |question: &WrittenQuestion| sitting.attempt.written_answer(*question).awaits_marking();
    sitting.written().iter().position(awaits_marking).map(|nth| sitting.items().len() + nth)
}

#[derive(Properties, PartialEq)]
pub struct MarkingProps {
    pub handle: AttemptHandle,
    /// The position of the written question.
    pub at: usize,
}

/// The step between handing in and the result.
#[component]
pub fn Marking(MarkingProps { handle, at }: &MarkingProps) -> Html {
    let progress = use_progress();
    let Some(sitting) = handle.sitting.as_deref() else { return Html::default() };
    let Some(question) = sitting.written_at(*at) else { return Html::default() };

    let has_text = |question: &&WrittenQuestion| !sitting.attempt.written_answer(**question).is_blank();
    let to_mark: Vec<_> = sitting.written().iter().filter(has_text).collect();
    let nth = to_mark.iter().position(|other| **other == question).unwrap_or_default() + 1;
    let position = format!("{nth} of {}", to_mark.len());
    let marks: Vec<_> =
        (0..to_mark.len()).map(|other| if other < nth { ProgressMark::Current } else { ProgressMark::Open }).collect();

    // The marks also tell the schedule how well the card is known.
    let rating = points::rating(n_earned(sitting, question), question.n_marks());
    let finish = {
        let handle = handle.clone();
        Callback::from(move |()| {
            progress.record(Review::new(&question.card.id, rating, AnswerMode::Recall, browser::local_time()));
            handle.annotate(|attempt| attempt.edit_written(question, |answer| answer.is_marked = true));
        })
    };
    let buttons =
        onward_button(if nth == to_mark.len() { "See the result" } else { "Next answer" }, single_click(finish));

    html! {
        <div class="page card-set exam">
            { round_header("Mark your answers", dynamic_text(position.clone()), &marks, Html::default()) }
            <div>{ marked_question(sitting, *at, handle, format!("Answer {position}"), Footer { buttons, ..Footer::default() }) }</div>
        </div>
    }
}
