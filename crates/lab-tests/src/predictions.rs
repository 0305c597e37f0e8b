//! Every question shows its own scene with the outcome hidden, whatever was open before. Nothing else hides one,
//! although a story's task withholds the theory. The picture of a listed prediction then shows its answer.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Action, Mode, Move, PageState, scene};
use faultline_platform::content::{self, Exercise};
use faultline_ui::undo_step::UndoStep;

use crate::content::presets;
use crate::page::{RenderedPage, open, press};

const STAGE: &[&str] = &["stage"];

const CAPTION: &[&str] = &["stage-caption"];

pub fn check<C: LabSpec>() {
    let exercises = content::exercises(C::LAB);
    let (first_step, play) = (open::<C>(""), open::<C>("mode=play"));
    let mut previous = press(&first_step, Move::OpenStep(exercises.story.len()));
    let mut problems = Vec::new();
    for question in exercises.predictions() {
        let asked = press(&previous, Move::OpenChallenge(question));
        for other in [&first_step, &play] {
            assert!(press(other, Move::OpenChallenge(question)).screen() == asked.screen(), "{}", question.id);
        }
        previous = press(&asked, Move::Answer(question.correct()));
        assert_eq!(previous.solved.last(), Some(&question));
        problems.extend(problem(question, &asked, &previous).map(|problem| format!("`{}` {problem}", question.id)));
    }
    for (index, question) in exercises.story.iter().enumerate().filter(|(_, step)| is_answered_by_next(step)) {
        let asked = press(&previous, Move::OpenStep(index));
        let answered = press(&asked, Move::Answer(Some(0)));
        assert!(RenderedPage::new(&answered).has_class("verdict"), "step {} does not mark the answer", index + 2);
        problems.extend(problem(question, &asked, &answered).map(|problem| format!("step {} {problem}", index + 1)));
        // Whoever builds the same scene in Play sees its outcome.
        let scene = asked.scene().clone();
        let built =
            play.reduce(Action::Edit { undo_step: UndoStep::New, change: Box::new(move |config| *config = scene) });
        let page = RenderedPage::new(&built);
        assert!(*built.mode() == Mode::Play && page.attribute("data-asking").is_none() && !page.has_class("withheld"));
    }
    for (index, _) in exercises.story.iter().enumerate().filter(|(_, step)| step.is_task()) {
        let task = RenderedPage::new(&press(&previous, Move::OpenStep(index)));
        assert!(task.has_class("withheld"), "the theory solves the task of step {}", index + 1);
    }
    assert!(problems.is_empty(), "{}:\n{}", C::LAB, problems.join("\n"));
}

/// `outcomes` tests the steps that answer their own question.
fn is_answered_by_next(step: &Exercise) -> bool {
    step.is_question() && step.outcomes.is_empty()
}

fn problem<C: LabSpec>(question: &Exercise, asked: &PageState<C>, answered: &PageState<C>) -> Option<String> {
    let is_own = |state: &PageState<C>| scene::is_same(state.scene(), &scene::parse(&question.scene.query));
    let (before, after) = (RenderedPage::new(asked), RenderedPage::new(answered));
    let outcome = after.text_of(CAPTION);
    let problem = match () {
        () if !is_own(asked) || !is_own(&open(&asked.to_query())) => "is asked beside another scene",
        () if before.attribute("data-asking").is_none() || !before.has_class("withheld") => "does not hide the tabs",
        () if before.has_class("takeaway") => "shows its takeaway before the answer",
        () if after.attribute("data-asking").is_some() || after.has_class("withheld") => {
            "stays hidden after the answer"
        }
        () if question.is_text_only => return text_only_problem(&before, &after).map(str::to_owned),
        () if before.text_of(STAGE) == after.text_of(STAGE) => "has the same picture before and after the answer",
        () if !outcome.is_empty() && before.text_of(CAPTION) == outcome => {
            "has its outcome's caption before the answer"
        }
        () => return picture_problem(C::LAB, question, &before, &after),
    };
    Some(format!("{problem}: {outcome}"))
}

fn text_only_problem(before: &RenderedPage, after: &RenderedPage) -> Option<&'static str> {
    if before.is_shown("stage") || after.is_shown("stage") {
        return Some("is `text_only`, but has a picture");
    }
    (!after.has_class("takeaway")).then_some("waits for a run that is not shown")
}

/// Checks that a preset's `picture_shows` appears in the picture, and only after the answer.
fn picture_problem(lab: &str, question: &Exercise, before: &RenderedPage, after: &RenderedPage) -> Option<String> {
    let (_, preset) = presets().find(|(own, preset)| *own == lab && *preset.id.get_ref() == question.id)?;
    let has_answer = |text: String| preset.picture_shows.iter().all(|part| text.contains(part));
    let problem = match preset.picture_shows.is_empty() {
        true if content::exercises(lab).listed().contains(question) => "is listed, so it needs `picture_shows`",
        false if !has_answer(after.picture_text()) => "does not end on its `picture_shows`",
        false if has_answer(before.picture_text()) => "has its `picture_shows` before the answer",
        _ => return None,
    };
    Some(format!("{problem}: {}", after.picture_text()))
}
