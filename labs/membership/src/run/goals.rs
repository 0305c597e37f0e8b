//! What the goals of the failure detector lab's live run count.

use faultline_lab_kit::cluster::{Counter, GoalContext, GoalStep, OpStatus, UserActionKind};
use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;

use super::monitor::Monitor;
use super::observations::LATE;

pub const COUNTERS: &[Counter] = &[
    Counter {
        name: "detected_crashes",
        count: |context| u32::from(context.results().any(|result| result.status == OpStatus::Ok)),
        steps: &[CRASH],
        wanted: "The server is declared dead",
        missed: "the crash has not been detected",
    },
    Counter {
        name: "false_positives",
        count: |context| u32::from(context.has_anomaly()),
        steps: &[],
        wanted: "A healthy server is declared dead",
        missed: "no healthy server has been declared dead",
    },
    Counter {
        name: "false_positives_without_loss",
        count: |context| u32::from(context.results().any(|result| result.caption.ends_with(LATE))),
        steps: &[GoalStep {
            is_done: |context| context.has_anomaly(),
            wanted: "A healthy server is declared dead",
            missed: "no healthy server has been declared dead",
        }],
        wanted: "Its heartbeat was late, and not lost",
        missed: "its heartbeats were lost, and not just late",
    },
    Counter {
        name: "quick_careful_detections",
        count: |context| u32::from(detects_with_right_timeout(context)),
        steps: &[
            GoalStep {
                is_done: |context| has_right_timeout(context, context.now),
                wanted: "The timeout is quick and careful",
                missed: "this timeout is too long, or has too many false positives",
            },
            CRASH,
        ],
        wanted: "The monitor detects it with that timeout",
        missed: "no crash has been detected with this timeout",
    },
];

const CRASH: GoalStep = GoalStep {
    is_done: |context| context.moves().any(|action| matches!(action.kind, UserActionKind::Step(Action::Crash(_)))),
    wanted: "A server crashes",
    missed: "no server has crashed",
};

fn detects_with_right_timeout(context: &GoalContext) -> bool {
    context.results().any(|result| result.status == OpStatus::Ok && has_right_timeout(context, result.invoked))
}

/// Returns whether the timeout at `at` is under four heartbeat intervals, and outlasts two lost heartbeats.
fn has_right_timeout(context: &GoalContext, at: Tick) -> bool {
    let Some(monitor) = context.model.panels[0].lab_data.get::<Monitor>() else { return false };
    monitor.timeout.at(at).is_some_and(|timeout| timeout.0 / monitor.interval.0 == 3)
}
