//! Caption of the two-phase commit lab: what the current policy leads to, and why.

use faultline_model::two_phase_commit::{CommitRun, DecisionStore, InDoubtPolicy, Plan, STEPS, TxnState};

/// Returns the index of the first run that violates atomicity. If a bank refuses, it is the last, which shows that vote.
pub fn focus(plan: &Plan, runs: &[CommitRun]) -> Option<usize> {
    let violates = |run: &CommitRun| !run.is_atomic();
    if plan.has_refusal { runs.iter().rposition(violates) } else { runs.iter().position(violates) }
}

/// Explains the runs in one or two sentences, which may link to the glossary.
pub fn caption(plan: &Plan, runs: &[CommitRun]) -> String {
    let n_blocked = runs.iter().filter(|run| run.has_waiting()).count();
    let blocked = format!("{n_blocked} of the {} crash points", STEPS.len());
    if let Some(at) = focus(plan, runs) {
        let [commits, aborts] = if runs[at].fates[0] == TxnState::Changed { ["A", "B"] } else { ["B", "A"] };
        let cause = match plan.silence {
            InDoubtPolicy::Abort => format!("bank {commits} is told to commit, but bank {aborts} times out and aborts"),
            _ => format!("bank {commits} times out and commits, but bank {aborts} never voted yes and aborts"),
        };
        return format!("Atomicity is violated: in the highlighted row, {cause}.");
    }
    match (runs.len(), plan.keeper) {
        (1, _) if plan.has_refusal => "Bank B votes no, so the coordinator tells both banks to abort.".to_owned(),
        (1, _) => "Both banks vote yes, so the coordinator tells both banks to commit.".to_owned(),
        (_, DecisionStore::Majority) if plan.silence != InDoubtPolicy::Wait => {
            "With a [majority](term:majority), replica 2 can take over. Here it does so before any bank times out, so the banks’ policy is never used."
                .to_owned()
        }
        (_, DecisionStore::Majority) => {
            "No bank is blocked: a [majority](term:majority) stores the votes and the decision, so replica 2 can take over."
                .to_owned()
        }
        _ if n_blocked == 0 => {
            "Bank B never votes yes, so abort is the only possible decision and bank A can safely abort.".to_owned()
        }
        _ if plan.silence == InDoubtPolicy::Ask => {
            format!("Asking helps only if the other bank knows the outcome, so {blocked} still block both banks.")
        }
        _ => format!("At {blocked}, a bank has voted yes but never hears the decision, so it is blocked."),
    }
}

#[cfg(test)]
mod tests {
    use super::super::{runs, settings::CommitConfig};
    use super::*;
    use crate::lab_kit::setting::Config;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("crash=off&refuse=on", "Bank B votes no"),
            ("", "At 4 of the 5 crash points"),
            ("silence=ask", "2 of the 5 crash points still block"),
            ("silence=abort", "bank B times out and aborts"),
            ("silence=commit", "bank A times out and commits"),
            ("silence=abort&refuse=on", "abort is the only possible decision"),
            ("silence=abort&keeper=majority", "replica 2 can take over"),
            ("silence=commit&keeper=majority", "policy is never used"),
        ] {
            let config = CommitConfig::from_query(query).0;
            let caption = caption(&config.plan, &runs(&config));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
