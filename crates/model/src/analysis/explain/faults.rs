//! The faults among a scenario's steps, and their removal.

use crate::sim::scenario::{Action, Step};
use crate::units::tick::Tick;

/// Returns whether an action disturbs the system, rather than repairs it or asks it for something.
pub fn is_fault(action: &Action) -> bool {
    match action {
        Action::Crash(_) | Action::Partition(_) | Action::ElectionTimeout(_) => true,
        Action::Hold(_) | Action::Drop(_) | Action::Duplicate(_) => true,
        Action::Slow(_, by) => *by > Tick::ZERO,
        Action::Skew(_, by) => *by != 0,
        Action::Restart(_) | Action::Heal(_) | Action::Release(_) | Action::Request(_) => false,
    }
}

/// Returns the steps without the fault at `index`, and without its repair unless another fault needs that too.
///
/// # Panics
/// If there is no step at `index`.
pub fn without_fault(steps: &[Step], index: usize) -> Vec<Step> {
    let mut rest = steps.to_vec();
    let fault = rest.remove(index);
    let Some(repair) = first_repair(&rest, &fault) else { return rest };

    let is_shared = rest.iter().any(|other| first_repair(&rest, other) == Some(repair));
    // Healing some links may also end a part of a larger partition.
    let is_partition = |step: &Step| matches!(step.action, Action::Partition(_));
    let may_heal_another = is_partition(&fault) && rest.iter().any(|step| is_partition(step) && step.at <= fault.at);
    if !is_shared && !may_heal_another {
        rest.remove(repair);
    }
    rest
}

/// Returns the index of the earliest step that ends `fault`.
fn first_repair(steps: &[Step], fault: &Step) -> Option<usize> {
    let later = steps.iter().enumerate().filter(|(_, step)| step.at >= fault.at);
    let repairing = later.filter(|(_, step)| repairs(&step.action, &fault.action));
    repairing.min_by_key(|(_, step)| step.at).map(|(index, _)| index)
}

fn repairs(repair: &Action, fault: &Action) -> bool {
    match (repair, fault) {
        (Action::Restart(own), Action::Crash(replica)) => own == replica,
        (Action::Heal(links), Action::Partition(cut)) => links.as_ref().is_none_or(|links| links == cut),
        (Action::Release(target), Action::Hold(held)) => target.as_ref().is_none_or(|target| target == held),
        (Action::Slow(own, _), Action::Slow(replica, _)) | (Action::Skew(own, _), Action::Skew(replica, _)) => {
            own == replica && !is_fault(repair) && is_fault(fault)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::{parse_steps, write_steps};

    fn without(steps: &str, index: usize) -> String {
        write_steps(&without_fault(&parse_steps(steps).0, index))
    }

    #[test]
    fn a_fault_goes_with_its_own_repair() {
        assert_eq!(without("1 crash r1;2 restart r1;3 crash r1;4 restart r1", 0), "3 crash r1;4 restart r1");
        assert_eq!(without("1 crash r1;2 restart r1;3 crash r1;4 restart r1", 2), "1 crash r1;2 restart r1");
        assert_eq!(without("1 slow r0 5;2 crash r1;3 slow r0 0", 0), "2 crash r1");
    }

    #[test]
    fn a_repair_stays_if_another_fault_needs_it() {
        assert_eq!(without("1 partition r0 | r1;2 partition r0 | r2;3 heal", 0), "2 partition r0 | r2;3 heal");
    }
}
