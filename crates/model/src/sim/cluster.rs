//! High-level entry point: set up a cluster, run a scenario and check its guarantees.
//!
//! The crate's README has an example. [`Setup::from_steps`] parses the steps, takes the number of replicas from the
//! cluster and the number of clients from the steps, and rejects steps that the simulator would skip.
//!
//! This prints the trace of a Raft cluster in which a server crashes:
//!
//! ```
//! use faultline_model::sim::latency::Latency;
//! use faultline_model::protocols::raft::Raft;
//! use faultline_model::units::tick::Tick;
//! use faultline_model::sim::trace::Recording;
//! use faultline_model::sim::world::{Setup, run};
//!
//! let cluster = Raft::new(3);
//! let mut setup = Setup::from_steps(&cluster, "0 write c0 x=1; 10 crash r0; 500 write c1 x=2")?;
//! setup.seed = 7; // determines every random choice
//! setup.network.latency = Latency::Uniform { min: Tick(1_000), max: Tick(10_000) }; // in microseconds
//! let run = run(&cluster, &setup);
//! println!("{}", run.trace.story()); // every message, election and response, with its time
//! # assert!(run.trace.story().contains("r1 leads") || run.trace.story().contains("r2 leads"), "{}", run.trace.story());
//! # Ok::<(), faultline_model::sim::cluster::SetupError>(())
//! ```

use std::fmt;

use crate::analysis::checks::{Verdict, check_with_awaited};
use crate::protocols::{leaderless::Leaderless, multi_leader::MultiLeader, raft::Raft, single_leader::SingleLeader};
use crate::sim::history::Operation;
use crate::sim::protocol::Protocol;
use crate::sim::scenario::{Action, BadStep, Step, parse_steps};
use crate::sim::world::{Run, Setup};

/// A protocol whose configuration includes its number of replicas.
pub trait Cluster: Protocol {
    fn n_replicas(&self) -> u8;

    /// Returns the number of home replicas, counted from `r0`, which store every key. The rest are sloppy-quorum
    /// spares.
    fn n_homes(&self) -> u8 {
        self.n_replicas()
    }
}

impl Cluster for Leaderless {
    fn n_replicas(&self) -> u8 {
        self.n + self.spares
    }

    fn n_homes(&self) -> u8 {
        self.n
    }
}

impl Cluster for SingleLeader {
    fn n_replicas(&self) -> u8 {
        self.n
    }
}

impl Cluster for MultiLeader {
    fn n_replicas(&self) -> u8 {
        MultiLeader::n_replicas(self)
    }
}

impl Cluster for Raft {
    fn n_replicas(&self) -> u8 {
        self.n
    }
}

/// Error returned when a scenario is invalid for a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupError {
    /// The first line that does not parse.
    Step(BadStep),
    /// The first step that names a replica outside the cluster.
    Replica { step: Step, replica: u8, n_replicas: u8 },
}

impl fmt::Display for SetupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SetupError::Step(bad) => write!(f, "step {}, `{}`: {}", bad.line, bad.text, bad.error),
            SetupError::Replica { step, replica, n_replicas } => {
                write!(f, "`{step}`: there is no r{replica}, only r0 to r{}", n_replicas.saturating_sub(1))
            }
        }
    }
}

impl std::error::Error for SetupError {}

impl Setup {
    /// Builds a setup for `cluster` from steps in the scenario notation, separated by newlines or semicolons. The other
    /// fields come from [`Setup::default`] and can be changed before the run.
    ///
    /// # Errors
    /// Returns the first line that does not parse or that names a replica outside the cluster.
    pub fn from_steps(cluster: &impl Cluster, steps: &str) -> Result<Setup, SetupError> {
        let n_replicas = cluster.n_replicas();
        let (steps, bad) = parse_steps(steps);
        if let Some(bad) = bad.into_iter().next() {
            return Err(SetupError::Step(bad));
        }
        let missing = steps.iter().find_map(|step| Some((step.clone(), step.unknown_replica(n_replicas)?)));
        if let Some((step, replica)) = missing {
            return Err(SetupError::Replica { step, replica, n_replicas });
        }
        let client_counts = steps.iter().filter_map(|step| match &step.action {
            Action::Request(request) => Some(request.client + 1),
            _ => None,
        });
        let n_clients = client_counts.max().unwrap_or(1);
        Ok(Setup { n_replicas, n_clients, steps, ..Setup::default() })
    }
}

impl<C: Cluster> Run<C> {
    /// Checks the run against every guarantee. `cluster` must be the one that produced the run.
    pub fn check(&self, cluster: &C) -> Vec<Verdict> {
        let origins = self.origins(cluster);
        let awaited = cluster.awaited(&self.replicas);
        check_with_awaited(&self.trace, &origins, &self.stored_values(cluster), &awaited, cluster.n_homes().into())
    }
}

impl Verdict {
    /// Describes the verdict: `no stale read: broken, c1 read x at 50 saw nothing, though …`. `operations` must be the
    /// history that was checked.
    pub fn sentence(&self, operations: &[Operation]) -> String {
        match self.violations.first() {
            Some(violation) => format!("{}: broken, {}", self.property, violation.sentence(operations)),
            None if !self.is_tested(operations) => format!("{}: not tested", self.property),
            None if self.holds() => format!("{}: kept", self.property),
            None => format!("{}: not decided, too much happened at once", self.property),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::world::run;

    #[test]
    fn all_replicas_and_clients_take_part() {
        let cluster = Leaderless { spares: 1, ..Leaderless::new(5, 3, 3) };
        let setup = Setup::from_steps(&cluster, "0 write c0 x=1;5 read c3 r4 x").expect("valid steps");
        assert_eq!((setup.n_replicas, setup.n_clients), (6, 4));
        let run = run(&cluster, &setup);
        assert_eq!(run.trace.operations.len(), 2);
        assert!(run.check(&cluster).iter().all(|verdict| verdict.holds()));
    }

    #[test]
    fn invalid_steps_are_rejected() {
        let check = |steps: &str, expect: &str| {
            let error = Setup::from_steps(&Raft::new(3), steps).expect_err(steps);
            assert_eq!(error.to_string(), expect);
        };
        check("0 crash r3", "`0 crash r3`: there is no r3, only r0 to r2");
        check(
            "0 write c0 x=1\n5 crash",
            "step 2, `5 crash`: expected a replica such as `r0` or a client such as `c0`, not ``",
        );
    }
}
