//! What the goals of the CAP lab's live runs count.

use faultline_lab_kit::cluster::{ClientResult, Counter, GoalContext, GoalStep, OpStatus, streak};

use super::verdict::{has_cut_link, is_partitioned};
use crate::settings::{LIVE_NODES, Side};
use crate::strings;

pub const COUNTERS: &[Counter] = &[
    Counter {
        name: "stale_reads",
        count: |context| u32::from(context.has_anomaly()),
        steps: &[],
        wanted: "Ben gets a stale read",
        missed: "Ben has got no old value",
    },
    Counter {
        name: "refused_writes",
        count: |context| u32::from(context.results().any(|result| result.has_refusal && !result.is_read)),
        steps: &[],
        wanted: "Ana’s write is refused",
        missed: "no write has been refused",
    },
    Counter {
        name: "cp_answers_in_partition",
        count: |context| streak_in_partition(context, strings::heading(Side::Cp), true),
        steps: &[PARTITION],
        wanted: "The CP system answers Ben",
        missed: "the CP system has not answered Ben’s latest read",
    },
    Counter {
        name: "cp_successes_in_partition",
        count: cp_successes_in_partition,
        steps: &[PARTITION],
        wanted: "The CP system alone answers every request",
        missed: "not every request is answered by the CP system",
    },
    Counter {
        name: "overdrafts",
        count: |context| u32::from(context.has_anomaly()),
        steps: &[],
        wanted: "The account is overdrawn",
        missed: "the account has not been overdrawn",
    },
    Counter {
        name: "ap_months_in_partition",
        count: |context| streak_in_partition(context, strings::bank_heading(Side::Ap), false),
        steps: &[PARTITION],
        wanted: "The AP bank serves both without a loss",
        missed: "the latest month had an overdraft or a failed request",
    },
    Counter {
        name: "unanswered_ap_reads",
        count: |context| u32::from(has_unanswered_ap_read(context)),
        steps: &[],
        wanted: "Ben gets no answer from the AP system",
        missed: "no read has gone unanswered in the AP system",
    },
    Counter {
        name: "refused_reads_without_a_cut",
        count: |context| u32::from(has_refused_read_without_a_cut(context)),
        steps: &[GoalStep {
            is_done: |context| !has_cut_link(context.actions, context.now, LIVE_NODES),
            wanted: "No link is cut",
            missed: "a link is cut",
        }],
        wanted: "Ben’s read is refused",
        missed: "Ben has not been refused while every link worked",
    },
];

const PARTITION: GoalStep = GoalStep {
    is_done: |context| is_partitioned(context.actions, context.now, LIVE_NODES),
    wanted: "The network is partitioned",
    missed: "no server is cut off from both others",
};

fn cp_successes_in_partition(context: &GoalContext) -> u32 {
    let has_cp = panel_index(context, strings::heading(Side::Cp)).is_some();
    let is_only_cp = has_cp && context.model.panels.len() == 1;
    streak(context.results().map(|result| {
        is_only_cp && result.status == OpStatus::Ok && is_partitioned(context.actions, result.invoked, LIVE_NODES)
    }))
}

fn has_unanswered_ap_read(context: &GoalContext) -> bool {
    let row = panel_index(context, strings::heading(Side::Ap)).map(|index| index + 1);
    let mut reads = context.results().filter(|result| result.is_read && Some(usize::from(result.row)) == row);
    reads.any(|read| read.status == OpStatus::Failed)
}

fn has_refused_read_without_a_cut(context: &GoalContext) -> bool {
    let is_uncut = |read: &ClientResult| {
        [read.invoked, read.returned].iter().all(|at| !has_cut_link(context.actions, *at, LIVE_NODES))
    };
    context.results().any(|result| result.is_read && result.has_refusal && is_uncut(result))
}

/// Returns the index of the system with this title, if it is displayed.
fn panel_index(context: &GoalContext, title: &str) -> Option<usize> {
    context.model.panels.iter().position(|panel| panel.title == title)
}

/// Counts the good results in a row that a system gave during a partition: Ben's reads, or else a bank's months.
fn streak_in_partition(context: &GoalContext, title: &str, is_read: bool) -> u32 {
    let Some(index) = panel_index(context, title) else { return 0 };
    // Ana's writes have a row above those of the reads.
    let row = usize::from(is_read) + index;
    let results = context.results().filter(|result| usize::from(result.row) == row && result.is_read == is_read);
    streak(results.map(|result| {
        let is_good = result.status == OpStatus::Ok && !result.has_refusal;
        is_partitioned(context.actions, result.invoked, LIVE_NODES) && is_good
    }))
}
#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::ClusterLab;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::actions::user_actions;
    use faultline_model::units::tick::Tick;

    use super::*;
    use crate::settings::CapConfig;

    #[test]
    fn refusals_of_ana_do_not_interrupt_the_answers_to_ben() {
        let config: CapConfig = scene::parse("live=1s&workload=value&lat=3ms&timeout=14ms&do=49 partition r0 | r1 r2");
        let (now, actions) = (Tick(250_000), user_actions(&config));
        let model = CapConfig::simulate(&[(Tick::ZERO, config)], now);
        let context = GoalContext { model: &model, actions: &actions, since: Tick(48_000), now };
        assert_eq!(streak_in_partition(&context, strings::heading(Side::Cp), true), 4);
    }
}
