//! The faults that a live run has at one time, without their history.

use faultline_model::analysis::fault_state::FaultState;
use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use super::SimConfig;
use super::live_params::LiveParams;
use crate::page_state::next_tenth;

/// Returns the scene of a new run that opens at `start`, with the faults that `config`'s run has at `at`.
pub fn with_standing_faults<C: SimConfig>(mut config: C, at: Tick, start: Tick) -> C {
    // A fault that was pressed while the run was paused lies just after the playhead.
    let faults = standing_faults(&config.scenario().steps, next_tenth(at).max(start), config.n_replicas());

    let scenario = config.scenario_mut();
    scenario.steps = faults.into_iter().map(|fault| Step::once(start, fault)).collect();
    scenario.live = LiveParams { until: Some(start), changes: Vec::new() };
    scenario.at = None;
    config
}

/// Returns the fewest of `steps` that leave the same crashes, cuts, slowness and skew as those up to `at` do. Faults of
/// servers from `n_servers` on are left out.
pub fn standing_faults(steps: &[Step], at: Tick, n_servers: u8) -> Vec<Action> {
    let wanted = FaultState::at(steps, at);
    let mut faults: Vec<Action> = Vec::new();

    for step in steps.iter().filter(|step| step.at <= at) {
        let is_known = step.unknown_replica(n_servers).is_none();
        match &step.action {
            Action::Crash(server) if is_known && !wanted.is_up(*server) && !faults.contains(&step.action) => {
                faults.push(step.action.clone());
            }
            Action::Partition(links) => add_cuts(&mut faults, links, &wanted, n_servers),
            Action::Slow(server, by) if is_known => {
                faults.retain(|fault| !matches!(fault, Action::Slow(other, _) if other == server));
                faults.extend((*by > Tick::ZERO).then(|| step.action.clone()));
            }
            Action::Skew(server, by) if is_known => {
                faults.retain(|fault| !matches!(fault, Action::Skew(other, _) if other == server));
                faults.extend((*by != 0).then(|| step.action.clone()));
            }
            _ => {}
        }
    }
    faults
}

/// Adds what is left of a partition: all of it, or else each link that is still cut.
fn add_cuts(faults: &mut Vec<Action>, links: &Links, wanted: &FaultState, n_servers: u8) {
    let is_known = |end: Endpoint| end.replica().is_none_or(|server| server < n_servers);
    let known = FaultState::after(&*faults);

    let mut n_links = 0;
    let mut missing = Vec::new();
    for_each_link(links, &mut |from, to| {
        n_links += 1;
        if is_known(from) && is_known(to) && wanted.is_cut(from, to) && !known.is_cut(from, to) {
            missing.push((from, to));
        }
    });
    if missing.len() == n_links {
        return faults.push(Action::Partition(links.clone()));
    }

    for (nth, &(from, to)) in missing.iter().enumerate() {
        match missing.iter().position(|link| *link == (to, from)) {
            Some(reverse) if reverse < nth => {}
            Some(_) => faults.push(Action::Partition(Links::Between(vec![vec![from], vec![to]]))),
            None => faults.push(Action::Partition(Links::From(vec![from], vec![to]))),
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::scenario::{parse_steps, write_steps};

    use super::*;

    fn standing(steps: &str, n_servers: u8) -> String {
        let faults = standing_faults(&parse_steps(steps).0, Tick::from_millis(100), n_servers);
        write_steps(&faults.into_iter().map(|fault| Step::once(Tick::ZERO, fault)).collect::<Vec<_>>())
    }

    #[test]
    fn repaired_and_later_faults_are_dropped() {
        let steps = "1 crash r0;2 crash r1;3 restart r0;4 slow r2 9;5 slow r2 0;6 restart r1;7 crash r1;200 crash r2";
        assert_eq!(standing(steps, 3), "0 crash r1");
    }

    #[test]
    fn a_partition_keeps_only_the_links_that_are_still_cut_and_still_exist() {
        assert_eq!(standing("1 partition c0 | r1 r2", 3), "0 partition c0 | r1 r2");
        assert_eq!(standing("1 partition c0 | r1 r2;2 heal c0 | r1", 3), "0 partition c0 | r2");
        assert_eq!(standing("1 partition c0 | r1 r2;2 crash r2", 2), "0 partition c0 | r1");
        assert_eq!(standing("1 partition c0 | r2;2 heal;3 partition c0 | r2", 3), "0 partition c0 | r2");
    }
}
