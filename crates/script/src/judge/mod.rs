//! The judge: runs a scenario and decides, from what the clients observed, whether the servers passed.
//!
//! The page, the `faultline` command and the Rust challenges all use it. It never looks at a server's stored data.
//! Instead it ends each run by repairing the network and reading from every server that is up. A run fails if:
//!
//! - a server throws, exhausts its budget or floods the network;
//! - a read returns a value that nobody wrote;
//! - the challenge's guarantee is violated; or
//! - a request goes unanswered although the challenge requires an answer.
//!
//! Convergence, durability and recovery take time. If only the final reads are wrong, the judge waits and reads again,
//! for more than three seconds in all.

mod final_reads;
mod leaders;
mod reads;

use faultline_model::analysis::checks::Property;
use faultline_model::sim::history::{Command, Operation};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::{Action, parse_steps};
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::{Setup, run};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use self::final_reads::{FinalPhase, PAUSES_MS, last_time};
use self::reads::KeyHistory;
use crate::challenges::{Challenge, Checkable, CheckedRun, Failure, FinalReads, N_CLIENTS, Scenario};

const CLIENT_TIMEOUT: Tick = Tick::from_millis(50);
/// How long timers keep firing after the last response.
const SETTLE: Tick = Tick::from_millis(5);
/// The message loss rate in runs with a random network, in parts per million.
const LOSS_PPM: u32 = 200_000;
/// The event limit, above which a run is a message storm. It allows every server to gossip once a millisecond.
const EVENTS_BASE: usize = 5_000;
const EVENTS_PER_MS: usize = 20;
const EVENTS_MAX: usize = 120_000;

/// A broken rule.
struct Violation {
    sentence: String,
    /// The operations to highlight, each with the time at which it returned.
    operations: Vec<(OpId, Tick)>,
}

impl Violation {
    fn of(operation: &Operation, sentence: String) -> Violation {
        Violation::of_all([operation], sentence)
    }

    fn of_all<'a>(operations: impl IntoIterator<Item = &'a Operation>, sentence: String) -> Violation {
        let with_time = |operation: &Operation| (operation.id, operation.returned.unwrap_or(operation.invoked));
        Violation { sentence, operations: operations.into_iter().map(with_time).collect() }
    }
}

impl Challenge {
    /// Returns the simulator setup for exactly these steps, without the final reads.
    pub(crate) fn setup(&self, scenario: &Scenario) -> Setup {
        let duration_ms = scenario.steps.iter().map(last_time).max().unwrap_or_default().0 / 1_000;
        let mut setup = Setup {
            seed: scenario.seed,
            n_replicas: self.n_servers,
            n_clients: N_CLIENTS,
            client_timeout: CLIENT_TIMEOUT,
            settle: SETTLE,
            n_events_max: (EVENTS_BASE + EVENTS_PER_MS * duration_ms as usize).min(EVENTS_MAX),
            steps: scenario.steps.clone(),
            ..Setup::default()
        };
        if scenario.seed > 0 {
            setup.network.latency = Latency::Uniform { min: Tick::from_millis(1), max: Tick::from_millis(10) };
            setup.network.loss_ppm = if self.has_losses { LOSS_PPM } else { 0 };
        }
        setup
    }

    /// Runs a scenario followed by the final reads, and judges it.
    pub fn run_scenario<P: Checkable>(&self, servers: &P, scenario: &Scenario) -> CheckedRun<P> {
        let phase = FinalPhase::new(self, &scenario.steps);
        let (first, mut may_recover) = self.run_rounds(servers, scenario, &phase, 1);
        if !may_recover && matches!(first.failure, Some(Failure::Violated(_))) {
            // Leave out the final reads if the run fails in the same way without them.
            let (shorter, _) = self.run_rounds(servers, scenario, &phase, 0);
            return if shorter.failure == first.failure { shorter } else { first };
        }
        for n_rounds in 2..=PAUSES_MS.len() {
            if !may_recover {
                break;
            }
            let longer;
            (longer, may_recover) = self.run_rounds(servers, scenario, &phase, n_rounds);
            if !may_recover {
                return longer;
            }
        }
        // If waiting did not help, the shortest run is the easiest to follow.
        first
    }

    /// Runs a scenario with `n_rounds` of final reads. Also returns whether it failed in a way that waiting may fix.
    fn run_rounds<P: Checkable>(
        &self,
        servers: &P,
        scenario: &Scenario,
        phase: &FinalPhase,
        n_rounds: usize,
    ) -> (CheckedRun<P>, bool) {
        let steps = [scenario.steps.clone(), phase.steps(n_rounds)].concat();
        let mut run = run(servers, &self.setup(&Scenario { steps, seed: scenario.seed }));
        let error = run.replicas.iter().find_map(|(server, _)| P::error(server)).cloned().map(Failure::Program);
        if let Some(failure) = error.or(run.trace.is_truncated.then_some(Failure::Storm)) {
            return (CheckedRun { run, failure: Some(failure), violations: Vec::new() }, false);
        }
        reads::attribute_reads(&mut run.trace.operations);
        let permanent = self.permanent_violation(&run.trace, scenario, phase);
        let is_permanent = permanent.is_some();
        let Some(Violation { sentence, operations }) =
            permanent.or_else(|| self.final_violation(&run.trace.operations, scenario, phase))
        else {
            return (CheckedRun { run, failure: None, violations: Vec::new() }, false);
        };
        // A lost write becomes visible only in the final reads.
        let last_response = run.trace.operations.iter().filter_map(|operation| operation.returned).max();
        let when_visible = |(op, at)| (op, if is_permanent { at } else { last_response.unwrap_or(at) });
        let violations = operations.into_iter().map(when_visible).collect();
        (CheckedRun { run, failure: Some(Failure::Violated(sentence)), violations }, !is_permanent)
    }

    /// Finds a violation that no later event can undo.
    fn permanent_violation(&self, run: &dyn Recording, scenario: &Scenario, phase: &FinalPhase) -> Option<Violation> {
        let operations = run.operations();
        let in_reads = phase.keys.iter().find_map(|key| {
            let history = KeyHistory::new(operations, *key, self.has_likes());
            history.invented_read().or_else(|| match self.guarantee {
                Property::NoStaleRead => history.stale_read(),
                Property::Linearizable => history.stale_read().or_else(|| history.non_linearizable(operations)),
                _ => None,
            })
        });
        let among_leaders = || match self.guarantee {
            Property::OneLeader => leaders::write_without_leader(run).or_else(|| leaders::split_brain(run)),
            _ if self.final_reads == FinalReads::AfterElections => leaders::shared_term(run),
            _ => None,
        };
        in_reads.or_else(among_leaders).or_else(|| self.unanswered_request(operations, scenario, phase))
    }

    /// Finds a violation in the last round of final reads.
    fn final_violation(&self, operations: &[Operation], scenario: &Scenario, phase: &FinalPhase) -> Option<Violation> {
        let must_tolerate_faults = !self.must_answer.is_empty();
        let n_crashed_max = if must_tolerate_faults { usize::from(self.n_servers / 2) } else { 0 };
        // On a random network, lost or slow messages can make any read time out.
        let is_network_random = scenario.seed != 0;
        let must_answer = !is_network_random && phase.crashed.len() <= n_crashed_max;
        let is_one_answer_enough = self.final_reads == FinalReads::AfterElections;

        phase.keys.iter().find_map(|key| {
            let history = KeyHistory::new(operations, *key, self.has_likes());
            let reads = phase.reads(operations, *key);
            let has_answer = reads.iter().any(|read| read.outcome.is_done());
            let may_time_out = !must_answer || (is_one_answer_enough && has_answer);
            let unanswered = reads.iter().find(|read| !may_time_out && !read.outcome.is_done());
            unanswered.map(|read| timeout(read, phase)).or_else(|| match self.guarantee {
                Property::Converged => history.divergence(&reads, &phase.crashed),
                Property::NoAckedWriteLost => history.lost_write(&reads),
                _ => None,
            })
        })
    }

    /// Finds a request that timed out in one of the scenarios in which the challenge requires answers. Of simultaneous
    /// requests, only one needs an answer: that is how a client finds the leader.
    fn unanswered_request(
        &self,
        operations: &[Operation],
        scenario: &Scenario,
        phase: &FinalPhase,
    ) -> Option<Violation> {
        let requests = scenario.steps.iter().filter(|step| matches!(step.action, Action::Request(_)));
        let unanswered = requests.map(|step| step.at).find_map(|at| unanswered_at(operations, at))?;

        let mut required = self.must_answer.iter().chain([&self.happy_path]);
        let is_required = scenario.seed == 0 && required.any(|steps| parse_steps(steps).0 == scenario.steps);
        is_required.then(|| timeout(unanswered, phase))
    }
}

fn timeout(request: &Operation, phase: &FinalPhase) -> Violation {
    let crashed: Vec<String> = phase.crashed.iter().map(|server| format!("r{server}")).collect();
    let reason = if crashed.is_empty() { String::new() } else { format!(" with only {} down", crashed.join(" and ")) };
    let sentence = format!("{} at r{} timed out{reason}", describe(request), request.replica);
    Violation { sentence, operations: Vec::new() }
}

/// Names a request, such as `c0’s write of 7`.
fn describe(request: &Operation) -> String {
    let client = request.client;
    match &request.command {
        Command::Read => format!("c{client}’s read"),
        Command::Write(value) => format!("c{client}’s write of {value}"),
        Command::Increment(by) => format!("c{client}’s increment by {by}"),
        other => format!("c{client}’s request to {}", other.describe(request.key)),
    }
}

/// Returns the first operation that was invoked at `at`, unless any of them was answered.
fn unanswered_at(operations: &[Operation], at: Tick) -> Option<&Operation> {
    let mut simultaneous = operations.iter().filter(|operation| operation.invoked == at);
    let has_answer = simultaneous.clone().any(|operation| operation.outcome.is_answer());
    if has_answer { None } else { simultaneous.next() }
}
