//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_kit::page_state::{Action, Mode, Move, Phase};
use faultline_lab_tests::page::{open, press};
use faultline_ui::undo_step::UndoStep;

use crate::AvailabilityConfig;

#[test]
fn adding_the_spare_by_hand_solves_the_task() {
    let task = open::<AvailabilityConfig>("step=4");
    let solution: AvailabilityConfig = press(&task, Move::Answer(None)).scene().clone();
    let edited =
        task.reduce(Action::Edit { undo_step: UndoStep::New, change: Box::new(move |config| *config = solution) });
    assert!(matches!(edited.mode(), Mode::Story { index: 3, phase: Phase::Answered(Some(1)), .. }));
}
