//! Caption of the crash recovery lab: what has happened at the moment in the picture, and why.

use faultline_model::topics::storage::power_cut::{self, FsyncMode, Page, Plan, RecoveryResult, Step};

use super::settings::{CrashPhase, SavedConfig};
use super::view_model::{Snapshot, is_violation};
use super::{payment, strings};

/// Describes the power cut without giving away what it does.
pub fn question(snapshot: &Snapshot) -> String {
    let step = match snapshot.plan.steps[snapshot.at] {
        Step::Ack => "the acknowledgement (“Saved”)".to_owned(),
        step => format!("“{}”", strings::step(step)),
    };
    format!("The power fails after {step}, and memory is wiped.")
}

/// Explains the picture in a sentence or two, which may link to the glossary and have bold text.
pub fn caption(config: &SavedConfig, snapshot: &Snapshot) -> String {
    match snapshot.moment {
        CrashPhase::Before => before_the_cut(snapshot).to_owned(),
        CrashPhase::PowerCut => {
            let total = payment::format_balance(payment::total(&snapshot.pages()));
            let invitation = if snapshot.disks().len() > 1 { " Press a yellow tag for another outcome." } else { "" };
            format!("Memory is wiped. Before any recovery, the balances on disk total {total}.{invitation}")
        }
        CrashPhase::Recovered if is_violation(snapshot.result()) => violation(snapshot),
        CrashPhase::Recovered if config.group_size > 1 && config.order.n_forces_before_ack() > Some(0) => format!(
            "With *group commit*, {} changes share each fsync: {} changes per second.",
            config.group_size,
            strings::per_second(config)
        ),
        CrashPhase::Recovered => safe_recovery(snapshot).to_owned(),
    }
}

fn before_the_cut(snapshot: &Snapshot) -> &'static str {
    let with_working_fsync = Plan { fsync: FsyncMode::Works, ..snapshot.plan.clone() };
    match snapshot.disks().len() {
        1 if snapshot.done().iter().any(|step| matches!(step, Step::Log | Step::Pages)) => {
            "Everything written so far is on the disk."
        }
        1 => "The program has not written anything yet.",
        n if n > power_cut::crash_points(&with_working_fsync)[snapshot.at].disks.len() => {
            "[fsync](term:fsync) reported success, but the blocks still may or may not be on the disk."
        }
        _ => "A write changes only memory. Until [fsync](term:fsync), each block may or may not be on the disk.",
    }
}

fn safe_recovery(snapshot: &Snapshot) -> &'static str {
    let Snapshot { plan, disk, .. } = snapshot;
    match snapshot.result() {
        RecoveryResult::New if disk.is_redone(plan) => {
            "Recovery finds the commit record and *redoes* the log, so the payment is complete."
        }
        RecoveryResult::New => "The whole change reached the data pages, so the payment is complete.",
        _ if disk.has_end() => {
            "The [checksum](term:checksum) does not match, so recovery discards the entry. Ana never heard “Saved”."
        }
        _ => "The payment never happened, and Ana was never told that it had. That is safe.",
    }
}

fn violation(snapshot: &Snapshot) -> String {
    let violated = match snapshot.result() {
        RecoveryResult::Lost => "The payment is lost, which violates *durability*",
        _ if snapshot.pages().contains(&Page::Garbage) => "A torn log corrupts the data, which violates *atomicity*",
        _ => "The payment is torn, which violates *atomicity*",
    };
    format!("{violated}: {}.", cause(snapshot))
}

/// Explains why the disk state in the picture violates a guarantee.
fn cause(snapshot: &Snapshot) -> &'static str {
    let with_working_fsync = Plan { fsync: FsyncMode::Works, ..snapshot.plan.clone() };
    let position = |step| snapshot.done().iter().position(|done| *done == step);
    let is_logged = position(Step::Log).is_some();
    if snapshot.pages().contains(&Page::Garbage) {
        "without a [checksum](term:checksum), recovery redid an incomplete log, and mistook old bytes for a log record"
    } else if !power_cut::crash_points(&with_working_fsync)[snapshot.at].disks.contains(&snapshot.disk) {
        "[fsync](term:fsync) reported success without flushing the data"
    } else if is_logged && position(Step::Clear) > position(Step::Log) && !snapshot.disk.has_end() {
        "the log was cleared before the pages were on disk"
    } else if snapshot.result() == RecoveryResult::Lost {
        "Ana heard “Saved” before it was on disk"
    } else if !is_logged && snapshot.plan.steps.contains(&Step::Log) {
        "the log had not been written yet"
    } else if !is_logged {
        "there is no log to recover from"
    } else {
        "a page reached the disk before the log did"
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    #[test]
    fn caption_describes_the_outcome_in_the_picture() {
        for (query, expected) in [
            ("", "*redoes* the log"),
            ("row=0", "never happened"),
            ("row=0&arrived=log1-commit", "discards the entry"),
            ("row=0&arrived=log1-commit&checksum=off", "redid an incomplete log"),
            ("row=0&arrived=commit&checksum=off", "corrupts the data"),
            ("order=pages-forcepages-saved", "*atomicity*: there is no log"),
            ("order=pages-forcepages-saved&arrived=page1-page2-page3", "reached the data pages"),
            ("order=pages-forcepages-saved&pages=2&moment=cut", "total 70."),
            ("order=log-saved-forcelog", "*durability*: Ana heard “Saved” before"),
            ("order=log-pages-forcelog-saved", "before the log did"),
            ("order=log-forcelog-saved-pages-clear", "the log was cleared"),
            ("force=lies", "reported success without"),
            ("force=fails&row=1&moment=before", "reported success, but"),
            ("row=0&moment=before", "changes only memory"),
            ("cut=off&row=4", "Everything written so far"),
            ("order=saved&moment=before", "not written anything"),
            ("together=50", "10,000 changes per second"),
        ] {
            let config = SavedConfig::from_query(query).0;
            let caption = caption(&config, &Snapshot::new(&config));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }

    #[test]
    fn garbage_violates_durability_only_after_the_acknowledgement() {
        for (query, is_durable) in [("order=pages-forcepages-saved-log&checksum=off", false), ("checksum=off", true)] {
            let plan = SavedConfig::from_query(query).0.plan();
            let [_, (_, durability)] = strings::guarantees(&plan, &power_cut::crash_points(&plan));
            assert_eq!(durability.is_none(), is_durable, "{query}");
        }
    }
}
