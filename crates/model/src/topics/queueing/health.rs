//! Servers that crash, and the health checks through which the balancer finds out.
//!
//! A crash fails the requests that a server has. Until it restarts, it refuses new ones at once. The balancer checks
//! all servers at a fixed interval, and leaves out those that failed their latest check. If all did, it uses all.

use std::ops::Range;

use super::{Request, Setup};
use crate::units::tick::Tick;

/// The outages and health checks of a run. Its times count from the end of the warm-up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Health {
    /// Each outage with its queue, whose servers are down together.
    outages: Vec<(u16, Range<Tick>)>,
    check_interval: Option<Tick>,
}

impl Health {
    /// A time after the end of every run.
    pub const NEVER: Tick = Tick(u64::MAX / 2);

    /// Creates a run without outages. Without an interval, or with one of zero, there are no health checks.
    pub fn new(check_interval: Option<Tick>) -> Health {
        Health { outages: Vec::new(), check_interval: check_interval.filter(|interval| *interval > Tick::ZERO) }
    }

    /// Adds an outage of a queue's servers. It may last until [`Health::NEVER`].
    pub fn add_outage(&mut self, queue: u16, span: Range<Tick>) {
        if !span.is_empty() {
            self.outages.push((queue, span));
        }
    }

    /// Returns the time between two health checks, if there are any.
    pub fn check_interval(&self) -> Option<Tick> {
        self.check_interval
    }

    /// Returns whether any server crashes during the run.
    pub fn has_outages(&self) -> bool {
        !self.outages.is_empty()
    }

    /// Returns whether a queue's servers are down at a time.
    pub fn is_down(&self, queue: u16, at: Tick) -> bool {
        self.outages_of(queue).any(|span| span.contains(&at))
    }

    /// Returns the time of the latest health check up to `at`.
    pub fn latest_check(&self, at: Tick) -> Option<Tick> {
        self.check_interval.map(|interval| Tick(at.0 - at.0 % interval.0))
    }

    /// Returns whether a queue failed its latest health check, because it was down or returns errors.
    pub fn has_failed_check(&self, setup: &Setup, queue: u16, at: Tick) -> bool {
        self.latest_check(at).is_some_and(|check| setup.is_failing && queue == 0 || self.is_down(queue, check))
    }

    /// Returns the queues that the balancer uses at a time.
    pub fn in_service(&self, setup: &Setup, at: Tick) -> Vec<u16> {
        let passed: Vec<u16> = (0..setup.n_queues).filter(|queue| !self.has_failed_check(setup, *queue, at)).collect();
        if passed.is_empty() { (0..setup.n_queues).collect() } else { passed }
    }

    /// Returns whether an outage failed a request of the run whose warm-up ended at `origin`.
    pub fn has_failed(&self, request: &Request, origin: Tick) -> bool {
        self.first_downtime(request, origin).is_some()
    }

    /// Ends a request when its server goes down, or at once if that is down already.
    pub(super) fn cut_short(&self, request: Request, origin: Tick) -> Request {
        let Some(done) = self.first_downtime(&request, origin) else { return request };
        Request { done, began: request.began.min(done), ..request }
    }

    /// Returns the first time during a request at which its server is down.
    fn first_downtime(&self, request: &Request, origin: Tick) -> Option<Tick> {
        let spans = self.outages_of(request.queue).map(|span| origin + span.start..origin + span.end);
        let overlapping = spans.filter(|span| span.start <= request.done && request.arrived < span.end);
        overlapping.map(|span| span.start.max(request.arrived)).min()
    }

    fn outages_of(&self, queue: u16) -> impl Iterator<Item = &Range<Tick>> {
        self.outages.iter().filter(move |(other, _)| *other == queue).map(|(_, span)| span)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::Job;
    use crate::topics::queueing::{BalancingPolicy, QueueOutcome, Simulation, Workload, run};

    const POLICIES: [BalancingPolicy; 7] = {
        use BalancingPolicy::*;
        [RoundRobin, Weighted, Random, TwoChoices, LeastConnections, LeastResponseTime, Sticky]
    };
    const SETUP: Setup = Setup { n_queues: 5, utilisation_percent: 50, n_requests: 5_000, ..Setup::DEFAULT };
    const fn ms(ms: u64) -> Tick {
        Tick(ms * 1_000)
    }

    fn run_with(setup: &Setup, health: &Health) -> (QueueOutcome, u32) {
        let mut simulation = Simulation::new(setup).with_health(health.clone());
        let outcome = std::iter::repeat_with(|| simulation.advance(1_000)).flatten().next().expect("the job finishes");
        (outcome, simulation.n_failed())
    }

    #[test]
    fn health_checks_do_not_change_a_healthy_run() {
        for setup in POLICIES.map(|policy| Setup { policy, ..SETUP }) {
            assert_eq!(run_with(&setup, &Health::new(Some(Tick::SECOND))), (run(&setup), 0));
        }
    }

    #[test]
    fn a_crashed_server_gets_requests_only_until_a_check_notices_and_again_after_it_passes_one() {
        let mut health = Health::new(Some(Tick::SECOND));
        health.add_outage(2, ms(1_100)..ms(4_500));
        for policy in POLICIES {
            let (outcome, n_failed) = run_with(&Setup { policy, ..SETUP }, &health);
            let origin = outcome.counted_from;
            let sent = || outcome.window.iter().filter(|request| request.queue == 2 && request.arrived >= origin);
            assert!(sent().all(|request| !(ms(2_000)..ms(5_000)).contains(&(request.arrived - origin))), "{policy:?}");
            assert!(sent().any(|request| request.arrived - origin >= ms(5_000)), "{policy:?}");
            assert_eq!(sent().filter(|request| health.has_failed(request, origin)).count(), n_failed as usize);
            assert_eq!(outcome.n_counted() + n_failed, outcome.served.iter().sum());
        }
    }

    #[test]
    fn without_checks_a_crashed_server_keeps_its_share_and_holds_no_request() {
        let mut health = Health::new(None);
        health.add_outage(2, Tick::ZERO..Health::NEVER);
        let (outcome, n_failed) =
            run_with(&Setup { policy: BalancingPolicy::RoundRobin, utilisation_percent: 95, ..SETUP }, &health);
        assert_eq!(n_failed, 900);
        let held = outcome.window.iter().filter(|request| request.queue == 2);
        assert!(held.into_iter().all(|request| request.done == request.arrived.max(outcome.counted_from)));
    }

    #[test]
    fn leaving_a_server_out_can_overload_the_others() {
        let health = Health::new(Some(Tick::SECOND));
        let is_stable = |utilisation_percent| {
            Workload::from(Setup { utilisation_percent, is_failing: true, ..SETUP }).is_stable_with(&health)
        };
        assert_eq!([79, 80].map(is_stable), [true, false]);
    }
}
