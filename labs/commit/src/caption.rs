//! Caption of the two-phase commit lab: how the run in the picture ends, and why.

use faultline_model::topics::two_phase_commit::Participant::{A, B};
use faultline_model::topics::two_phase_commit::{CommitEvent, Decision, Execution, Resolution, Verdict};

use super::strings::{crash_time, letter, message, only_blocked_bank, verb};
use super::view_model::{PictureVm, Reveal};

/// Explains the run in one or two sentences, which may have bold text and link to the glossary.
pub fn caption(PictureVm { run, reveal, is_view_of_b, .. }: &PictureVm) -> String {
    match (reveal, run.verdict()) {
        (Reveal::UpToCrash, _) if run.crash().is_some() => {
            format!("The coordinator crashes {}.", crash_time(run.crash()))
        }
        (Reveal::UpToCrash | Reveal::ProtocolOnly, _) => {
            "These are the messages without a crash. The coordinator may crash between any two of its steps.".to_owned()
        }
        (_, Verdict::NotAtomic) => {
            let cause = match run.outcome(A) {
                Some((_, Resolution::Guessed)) => "A commits on a timeout, but B never voted yes.",
                _ => "A is told to commit, but B aborts on a timeout.",
            };
            format!("{cause} Ana’s £80 is gone: *atomicity* is violated.")
        }
        (_, Verdict::AgainstLog(Decision::Abort)) => {
            "Both banks abort on a timeout, although the coordinator has logged commit.".to_owned()
        }
        (_, Verdict::AgainstLog(Decision::Commit)) => {
            "Both banks commit on a timeout, but the restarted coordinator finds no decision and logs abort.".to_owned()
        }
        (_, Verdict::Agreed(decision)) => agreed(run, decision),
        _ => blocked(run, *is_view_of_b),
    }
}

fn has_logged(run: &Execution) -> bool {
    run.events().iter().any(|event| matches!(event, CommitEvent::Log(_)))
}

fn blocked(run: &Execution, is_view_of_b: bool) -> String {
    if run.events().iter().any(|event| matches!(event, CommitEvent::AskPeer { .. })) {
        return "B asks A, but A is *in doubt* too. Both banks must keep their locks.".to_owned();
    }
    if is_view_of_b && run.outcome(B).is_none() {
        let unseen = match run.outcome(A) {
            Some(_) => "A has committed",
            None if has_logged(run) => "the log says commit",
            None => "nothing is decided",
        };
        return format!("B sees PREPARE, then silence. It cannot tell that {unseen}.");
    }
    let banks = only_blocked_bank(run).unwrap_or("Both banks");
    format!("{banks} voted yes and heard no decision. A bank *in doubt* must keep its lock.")
}

fn agreed(run: &Execution, decision: Decision) -> String {
    let bank_that = |reason| [A, B].into_iter().find(|bank| run.outcome(*bank) == Some((decision, reason)));
    if run.blocks() {
        let found = if has_logged(run) { format!("“{}”", verb(decision)) } else { "no decision".to_owned() };
        return format!("The coordinator restarts, finds {found} in its log and sends {}.", message(decision));
    }
    if bank_that(Resolution::Recovered).is_some() {
        return format!(
            "A [majority](term:majority) stores the votes, so a replica takes over and {}s. This assumes that no bank in doubt times out first.",
            verb(decision)
        );
    }
    if let Some(bank) = bank_that(Resolution::AskedPeer) {
        let [bank, peer] = [bank, bank.peer()].map(letter);
        return format!("{bank} is in doubt, and learns the outcome from {peer}: *cooperative termination*.");
    }
    match decision {
        _ if bank_that(Resolution::Guessed).is_some() => {
            "The guess after the timeout happens to be safe here, but a bank in doubt cannot know that."
        }
        Decision::Commit => "Both banks vote yes, the coordinator logs commit, and both commit.",
        Decision::Abort if has_logged(run) => "One NO is enough: the coordinator logs abort, and no money moves.",
        Decision::Abort => "Neither bank has voted, so each can safely abort on its own.",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::super::settings::CommitConfig;
    use super::*;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("crash=off", "and both commit"),
            ("point=none&refuse=on", "One NO is enough"),
            ("point=ask-a&keeper=majority", "Neither bank has voted"),
            ("", "B voted yes and heard no decision"),
            ("point=decide", "Both banks voted yes"),
            ("point=decide&refuse=on&view=b", "A voted yes"),
            ("point=tell-a&view=b", "cannot tell that the log says commit"),
            ("view=b", "cannot tell that A has committed"),
            ("silence=ask", "B is in doubt, and learns the outcome from A"),
            ("silence=ask&point=ask-b", "A is in doubt, and learns the outcome from B"),
            ("silence=ask&point=decide", "A is *in doubt* too"),
            ("silence=abort", "B aborts on a timeout"),
            ("silence=abort&point=tell-a", "although the coordinator has logged commit"),
            ("silence=commit", "happens to be safe"),
            ("silence=commit&point=ask-b", "A commits on a timeout"),
            ("silence=commit&point=decide&keeper=restart", "finds no decision and logs abort"),
            ("keeper=restart&point=decide", "finds no decision in its log and sends ABORT"),
            ("keeper=restart&point=tell-a&refuse=on", "finds “abort” in its log"),
            ("silence=abort&keeper=majority", "a replica takes over and commits"),
        ] {
            let caption = caption(&PictureVm::new(&CommitConfig::from_query(query).0, Reveal::Everything));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
