//! Which of C, A and P a system shows at one instant. The triangle and the rule box both ask here.
//!
//! A live run judges each client's latest request. A failure counts if it ended after the last fault or repair, and a
//! success only if it also began after it. A finite run tells one story, so its failures count until its end, and its
//! earlier successes are set aside only during a partition.

use faultline_lab_kit::cluster::{Panel, UserActionKind};
use faultline_model::analysis::fault_state::FaultState;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::{UserAction, fault_labels};
use faultline_viz::cluster::instant::Instant;
use faultline_viz::cluster::view_model::LabData;

use crate::picture::measures::Measures;
use crate::settings::Side;

/// How a request ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reply {
    Correct,
    Stale,
    /// The write was acknowledged, and has now been lost.
    LostWrite,
    /// No single copy could have given this answer together with the earlier ones.
    Conflicting,
    /// Like `Conflicting`, for a withdrawal from a balance that another one had used.
    SpentTwice,
    Refused,
    /// The write found no majority, but may still take effect.
    Failed,
    TimedOut,
}

/// A finished request.
#[derive(Debug, Clone, Copy)]
pub struct Response {
    pub client: u8,
    pub server: u8,
    /// Whether the answer depends on the stored value.
    pub is_read: bool,
    pub invoked: Tick,
    pub returned: Tick,
    pub reply: Reply,
}

/// What a system has done with its requests. It is the lab data of a panel.
pub struct Responses {
    side: Side,
    rules: Rules,
    /// Sorted by the time of the response.
    all: Vec<Response>,
    pub measures: Measures,
}

/// The rules by which a run is judged.
#[derive(Clone, Copy)]
enum Rules {
    /// With the server of each client.
    Live {
        homes: &'static [u8],
    },
    Finite,
}

impl Responses {
    /// Wraps a system's responses. `homes` has the server of each client of a live run, and is empty for a finite run.
    pub fn lab_data(side: Side, homes: &'static [u8], mut all: Vec<Response>, measures: Measures) -> LabData {
        all.sort_by_cached_key(|response| response.returned);
        let rules = if homes.is_empty() { Rules::Finite } else { Rules::Live { homes } };
        LabData::new(Responses { side, rules, all, measures })
    }

    /// Returns the responses up to and including `at`.
    fn until(&self, at: Tick) -> &[Response] {
        &self.all[..self.all.partition_point(|response| response.returned <= at)]
    }

    fn answers_alone(&self) -> bool {
        matches!(self.side, Side::Ap | Side::Weak | Side::Eventual)
    }
}

/// The state of consistency or availability.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Corner {
    Untested,
    /// Nobody has been harmed, but a request to the cut-off side would be.
    AtRisk,
    Kept,
    /// With the client that was harmed, and how.
    Lost(u8, Reply),
}

impl Corner {
    /// `harmed` is the response that cost the guarantee, if any did.
    fn new(harmed: Option<Response>, is_tested: bool, is_at_risk: bool) -> Corner {
        match harmed {
            Some(response) => Corner::Lost(response.client, response.reply),
            None if !is_tested => Corner::Untested,
            None if is_at_risk => Corner::AtRisk,
            None => Corner::Kept,
        }
    }
}

/// The state of the network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Network {
    Connected,
    /// A link is cut, but there is a way round it.
    CutLink,
    /// So many servers are down, and the rest are connected.
    Crashed(u8),
    /// The links are split, but only one side has running servers.
    OneSideDown,
    /// A partition is over, but the verdict includes requests that met it.
    Healed,
    Partitioned,
}

/// The three corners of one system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CapVerdict {
    pub network: Network,
    pub consistency: Corner,
    pub availability: Corner,
    /// A client whose latest answer does not count, because its request began before the last fault or repair.
    pub early_client: Option<u8>,
    /// A client that has had no answer since the last fault or repair, although the other has.
    pub unserved_client: Option<u8>,
    /// Whether a fault or a repair has set earlier results aside.
    pub has_changed: bool,
    /// Whether consistency, and whether availability, was lost at any time so far.
    pub was_lost: [bool; 2],
    /// Whether the servers answer without asking each other.
    pub answers_alone: bool,
    /// Whether consistency was lost by a request that began after the partition had healed.
    pub is_lost_after_healing: bool,
}

impl CapVerdict {
    /// Judges the system in `panel`, which has `n_servers`. Returns `None` if the panel has no [`Responses`].
    pub fn at(instant: &Instant, panel: &Panel, n_servers: u8) -> Option<CapVerdict> {
        let responses = panel.lab_data.get::<Responses>()?;
        let faults = faults_at(&instant.run.actions, instant.at);
        let network = network(&faults, n_servers);

        let evidence = Evidence { instant, responses, n_servers, faults, network };
        let findings = match responses.rules {
            Rules::Live { homes } => evidence.judge_live(homes),
            Rules::Finite => evidence.judge_finite(),
        };

        let answers_alone = responses.answers_alone();
        let is_partitioned = network == Network::Partitioned;
        let so_far = responses.until(instant.at);
        let was_inconsistent = so_far.iter().any(|it| matches!(it.reply, Reply::Stale | Reply::SpentTwice));
        let was_unavailable = so_far.iter().any(|it| it.reply == Reply::Refused);
        Some(CapVerdict {
            network: if findings.is_healed { Network::Healed } else { network },
            consistency: Corner::new(findings.inconsistent, findings.is_read, is_partitioned && answers_alone),
            availability: Corner::new(findings.unanswered, findings.is_served, is_partitioned && !answers_alone),
            early_client: findings.early_client,
            unserved_client: findings.unserved_client,
            has_changed: responses.all.first().is_some_and(|first| instant.has_changed_since(first.returned)),
            was_lost: [was_inconsistent, was_unavailable],
            answers_alone,
            is_lost_after_healing: findings.is_healed
                && findings.inconsistent.is_some_and(|it| !evidence.began_in_partition(&it)),
        })
    }
}

/// What one set of [`Rules`] finds in the responses that count.
struct Findings {
    /// The response that cost consistency.
    inconsistent: Option<Response>,
    /// The response that cost availability.
    unanswered: Option<Response>,
    /// Whether a read has tested consistency.
    is_read: bool,
    /// Whether enough requests were answered to test availability.
    is_served: bool,
    /// Whether the findings are due to a partition that is over.
    is_healed: bool,
    early_client: Option<u8>,
    unserved_client: Option<u8>,
}

/// One system's responses and faults at one instant. Its methods take responses latest first.
struct Evidence<'a> {
    instant: &'a Instant<'a>,
    responses: &'a Responses,
    n_servers: u8,
    faults: FaultState,
    network: Network,
}

impl Evidence<'_> {
    /// Judges each client's latest response since the last fault or repair.
    fn judge_live(&self, homes: &[u8]) -> Findings {
        let judged = self.latest_of_each_client(homes.len());
        let tested = self.begun_since_change(&judged);
        let answered = without_timeouts(&tested);
        let inconsistent = gravest_inconsistency(&judged);
        let unanswered = self.unanswered(&judged, &tested);
        let unserved_client = if answered.is_empty() { None } else { self.unserved_client(homes, &answered) };

        let is_due_to_partition = inconsistent.is_some_and(|it| self.began_in_partition(&it) || self.missed_write(&it))
            || unanswered.is_some_and(|it| self.began_in_partition(&it));
        Findings {
            inconsistent,
            unanswered,
            is_read: answered.iter().any(|it| it.is_read),
            is_served: !answered.is_empty() && unserved_client.is_none(),
            is_healed: self.can_be_healed() && is_due_to_partition,
            early_client: judged.iter().find(|it| self.is_early(it)).map(|it| it.client),
            unserved_client,
        }
    }

    /// Judges every response so far.
    fn judge_finite(&self) -> Findings {
        let newest_first: Vec<Response> = self.responses.until(self.instant.at).iter().rev().copied().collect();
        let is_partitioned = self.network == Network::Partitioned;
        // During a partition, only requests that began since the last fault or repair put the system to the test.
        let tested = if is_partitioned { self.begun_since_change(&newest_first) } else { newest_first.clone() };
        let answered = without_timeouts(&tested);
        let inconsistent = gravest_inconsistency(&newest_first);
        let unanswered = self.unanswered(&newest_first, &tested);

        // Reads from before a partition say nothing about what the sides of an AP system have stored since.
        let last_in_partition = newest_first.iter().find(|it| self.began_in_partition(it));
        let reads_count_from = match last_in_partition {
            Some(response) if self.responses.answers_alone() && !is_partitioned => response.invoked,
            _ => Tick::ZERO,
        };

        // Earlier successes say nothing about a request that meets a fault and is still waiting.
        let last_returned = newest_first.first().map_or(Tick::ZERO, |it| it.returned);
        let is_waiting = self.instant.has_changed_since(last_returned) && self.instant.latest_pending().is_some();

        let has_other_cause = inconsistent.is_none() && unanswered.is_some_and(|it| !self.met_partition(&it));
        Findings {
            inconsistent,
            unanswered,
            is_read: answered.iter().any(|it| it.is_read && it.invoked >= reads_count_from),
            is_served: !answered.is_empty() && !is_waiting,
            is_healed: self.can_be_healed() && last_in_partition.is_some() && !has_other_cause,
            early_client: None,
            unserved_client: None,
        }
    }

    /// Returns whether the links are not split now, so that any partition is over.
    fn can_be_healed(&self) -> bool {
        !matches!(self.network, Network::Partitioned | Network::OneSideDown)
    }

    /// Returns each client's latest response, if it came after the last fault or repair.
    fn latest_of_each_client(&self, n_clients: usize) -> Vec<Response> {
        let mut latest: Vec<Response> = Vec::new();
        for response in self.responses.until(self.instant.at).iter().rev() {
            if latest.len() == n_clients || self.instant.has_changed_since(response.returned) {
                break;
            }
            if latest.iter().all(|later| later.client != response.client) {
                latest.push(*response);
            }
        }
        latest
    }

    /// Returns the responses to requests that began after the last fault or repair.
    fn begun_since_change(&self, judged: &[Response]) -> Vec<Response> {
        judged.iter().filter(|it| !self.instant.has_changed_since(it.invoked)).copied().collect()
    }

    /// Finds a refusal, or else a timeout at a server that should have answered.
    fn unanswered(&self, judged: &[Response], tested: &[Response]) -> Option<Response> {
        if let Some(refused) = judged.iter().find(|it| matches!(it.reply, Reply::Refused | Reply::Failed)) {
            return Some(*refused);
        }
        let is_timeout = |it: &&Response| it.reply == Reply::TimedOut;
        let is_split = self.network == Network::Partitioned;
        // A further fault does not excuse a request that the partition had already held up.
        let held_up = judged.iter().filter(is_timeout).filter(|it| is_split && self.began_in_partition(it));
        tested.iter().filter(is_timeout).chain(held_up).find(|it| self.should_answer(it)).copied()
    }

    /// Returns whether the server was healthy and within its client's reach, at both ends of the request.
    fn should_answer(&self, response: &Response) -> bool {
        [response.invoked, response.returned].into_iter().all(|at| {
            let faults = faults_at(self.actions(), at);
            // The theorem sets no time limit, so it does not count a slow server.
            faults.is_up(response.server)
                && fault_labels(self.actions(), at, response.server).is_empty()
                && !faults.is_link_down(Endpoint::Client(response.client), Endpoint::Replica(response.server))
        })
    }

    /// Finds a client that has had no answer, although its server is up.
    fn unserved_client(&self, homes: &[u8], answered: &[Response]) -> Option<u8> {
        let has_answer = |client: u8| answered.iter().any(|it| it.client == client);
        let unserved = (0..).zip(homes).find(|(client, home)| self.faults.is_up(**home) && !has_answer(*client));
        unserved.map(|(client, _)| client)
    }

    /// Returns whether a response does not count, because its request began before the last fault or repair.
    fn is_early(&self, response: &Response) -> bool {
        self.faults.is_up(response.server)
            && matches!(response.reply, Reply::Correct | Reply::TimedOut)
            && self.instant.has_changed_since(response.invoked)
    }

    /// Returns whether the latest write before a read met a partition, which can make the read stale after the repair.
    fn missed_write(&self, read: &Response) -> bool {
        let write = self.responses.until(read.invoked).iter().rfind(|it| it.client != read.client);
        write.is_some_and(|it| self.began_in_partition(it) || self.was_partitioned(it.returned))
    }

    /// Returns whether there was a partition at any time during a request.
    fn met_partition(&self, response: &Response) -> bool {
        let duration = response.invoked..=response.returned;
        let mut meanwhile = self.actions().iter().filter(|action| duration.contains(&action.at));
        self.began_in_partition(response) || meanwhile.any(|action| self.was_partitioned(action.at))
    }

    fn began_in_partition(&self, response: &Response) -> bool {
        self.was_partitioned(response.invoked)
    }

    fn was_partitioned(&self, at: Tick) -> bool {
        is_partitioned(self.actions(), at, self.n_servers)
    }

    fn actions(&self) -> &[UserAction] {
        &self.instant.run.actions
    }
}

fn without_timeouts(responses: &[Response]) -> Vec<Response> {
    responses.iter().filter(|it| it.reply != Reply::TimedOut).copied().collect()
}

fn gravest_inconsistency(judged: &[Response]) -> Option<Response> {
    let gravest_first = [Reply::LostWrite, Reply::SpentTwice, Reply::Stale, Reply::Conflicting];
    gravest_first.into_iter().find_map(|harm| judged.iter().find(|it| it.reply == harm)).copied()
}

fn network(faults: &FaultState, n_servers: u8) -> Network {
    let n_down = (0..n_servers).filter(|server| !faults.is_up(*server)).count() as u8;
    if faults.is_partitioned(n_servers) {
        Network::Partitioned
    } else if n_down < n_servers && groups(faults, n_servers).len() > 1 {
        Network::OneSideDown
    } else if n_down > 0 {
        Network::Crashed(n_down)
    } else if is_any_link_cut(faults, n_servers) {
        Network::CutLink
    } else {
        Network::Connected
    }
}

/// Returns the crashes and cut links that are in force at `at`.
fn faults_at(actions: &[UserAction], at: Tick) -> FaultState {
    let so_far = actions.iter().filter(|action| action.at <= at);
    FaultState::after(so_far.filter_map(|action| match &action.kind {
        UserActionKind::Step(step) => Some(step),
        UserActionKind::Set(..) => None,
    }))
}

fn is_any_link_cut(faults: &FaultState, n_servers: u8) -> bool {
    let servers = || (0..n_servers).map(Endpoint::Replica);
    servers().any(|sender| servers().any(|receiver| faults.is_cut(sender, receiver)))
}

fn groups(faults: &FaultState, n_servers: u8) -> Vec<u32> {
    faults.groups((1 << n_servers) - 1)
}

/// Returns whether any link between servers is cut at `at`.
pub fn has_cut_link(actions: &[UserAction], at: Tick, n_servers: u8) -> bool {
    is_any_link_cut(&faults_at(actions, at), n_servers)
}

/// Returns whether some running servers cannot reach each other by any route at `at`.
pub fn is_partitioned(actions: &[UserAction], at: Tick, n_servers: u8) -> bool {
    faults_at(actions, at).is_partitioned(n_servers)
}

/// Returns the sets of servers that the links connect at `at`, whether they are up or not. S1 is in the first.
pub fn connected_groups(actions: &[UserAction], at: Tick, n_servers: u8) -> Vec<u32> {
    groups(&faults_at(actions, at), n_servers)
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use faultline_lab_kit::cluster::ClusterLab;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::actions::user_actions;
    use faultline_viz::cluster::instant::RunKind;
    use faultline_viz::cluster::view_model::{ClusterRun, NEVER};

    use super::Corner::{AtRisk, Kept, Lost, Untested};
    use super::*;
    use crate::settings::CapConfig;

    fn live_run(workload: &str, steps: &str) -> ClusterRun {
        let config: CapConfig = scene::parse(&format!("live=1s&workload={workload}&lat=3ms&timeout=14ms&do={steps}"));
        let model = Rc::new(CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(400_000)));
        let (actions, kind) = (Rc::new(user_actions(&config)), RunKind::Live { time_scale: 1 });
        ClusterRun { model, actions, stale_from: NEVER, kind }
    }

    /// Returns the network, C and A of the CP and the AP system.
    fn corners(run: &ClusterRun, ms: u64) -> [(Network, Corner, Corner); 2] {
        let instant = Instant::at(run, Tick(ms * 1_000), false);
        let verdict = |system: usize| CapVerdict::at(&instant, &run.model.panels[system], 3).expect("it has responses");
        [0, 1].map(verdict).map(|it| (it.network, it.consistency, it.availability))
    }

    #[test]
    fn a_partition_costs_cp_availability_and_ap_consistency_until_it_heals() {
        let (run, split) = (live_run("value", "47 partition r0 r1 | r2;144 heal"), Network::Partitioned);
        assert_eq!(corners(&run, 0), [(Network::Connected, Untested, Untested); 2]);
        assert_eq!(corners(&run, 46), [(Network::Connected, Kept, Kept); 2]);
        assert_eq!(corners(&run, 70), [(split, Untested, Untested); 2]);
        let lost = [(split, Kept, Lost(1, Reply::Refused)), (split, Lost(1, Reply::Stale), Kept)];
        assert_eq!(corners(&run, 95), lost);
        // Ben's next read is in flight.
        assert_eq!(corners(&run, 124), lost);
        assert_eq!(corners(&run, 145), [(Network::Connected, Untested, Untested); 2]);
        assert_eq!(corners(&run, 190), [(Network::Connected, Kept, Kept); 2]);
    }

    #[test]
    fn a_timeout_during_a_partition_counts_even_if_a_server_has_crashed_meanwhile() {
        let mut n_timeouts = 0;
        for crash_ms in (41..140).step_by(3) {
            let run = live_run("value", &format!("40 partition r0 r1 | r2;{crash_ms} crash r1"));
            let panel = &run.model.panels[0];
            let responses = panel.lab_data.get::<Responses>().expect("it has responses");
            let is_held_up = |it: &&Response| it.reply == Reply::TimedOut && it.invoked > Tick(40_000);
            for response in responses.all.iter().filter(is_held_up).filter(|it| it.returned.0 > crash_ms * 1_000) {
                let verdict = CapVerdict::at(&Instant::at(&run, response.returned, false), panel, 3);
                assert!(verdict.is_some_and(|it| matches!(it.availability, Corner::Lost(..))), "crash at {crash_ms}");
                n_timeouts += 1;
            }
        }
        assert!(n_timeouts > 0);
    }

    #[test]
    fn an_answer_to_a_request_from_before_the_partition_is_named_as_too_early() {
        let at = |run: &ClusterRun, ms: u64| {
            CapVerdict::at(&Instant::at(run, Tick(ms * 1_000), false), &run.model.panels[1], 3)
                .expect("it has responses")
        };
        let mut n_early = 0;
        for cut_ms in 40..140 {
            let run = live_run("value", &format!("{cut_ms} partition r0 r1 | r2"));
            let verdict = at(&run, cut_ms + 8);
            if verdict.early_client.is_some() {
                n_early += 1;
                assert_eq!(verdict.availability, Untested, "cut at {cut_ms}");
            }
            assert_eq!(at(&run, 350).early_client, None, "cut at {cut_ms}");
        }
        assert!(n_early > 0);
    }

    #[test]
    fn a_stale_read_after_the_repair_is_blamed_on_the_partition() {
        let mut n_stale = 0;
        for heal_ms in (100..200).step_by(3) {
            let run = live_run("value", &format!("47 partition r0 r1 | r2;{heal_ms} heal"));
            for (network, consistency, _) in (heal_ms..300).step_by(5).map(|ms| corners(&run, ms)[1]) {
                if matches!(consistency, Lost(..)) {
                    n_stale += 1;
                    assert_eq!(network, Network::Healed, "healed at {heal_ms}");
                }
            }
        }
        assert!(n_stale > 0);
    }

    #[test]
    fn siblings_leave_consistency_untested_until_they_are_read() {
        let steps = "0 write c0 r0 x=1;20 read c1 r1 x;30 partition r0 c0 | r1 r2 c1;40 write c0 r0 x=2;41 write c1 r1 x=3;90 heal;220 read c0 r0 x";
        let run = super::super::finite::finite_run(&scene::parse(&format!("merge=siblings&do={steps}")), false).run;
        assert_eq!([200, 222].map(|ms| corners(&run, ms)[1].1), [Untested, Lost(0, Reply::Conflicting)]);
    }

    #[test]
    fn a_finite_run_keeps_what_its_partition_cost() {
        let steps = "0 write c0 r0 x=1;30 partition r0 c0 | r1 r2 c1;40 write c0 r0 x=2;41 write c1 r1 x=3;110 heal;220 read c0 r0 x";
        let run = |steps: &str| super::super::finite::finite_run(&scene::parse(&format!("do={steps}")), false).run;
        let cp = (Network::Healed, Kept, Lost(0, Reply::Refused));
        // One copy would have overwritten the 2 as well. Only a read of it during the partition breaks C.
        assert_eq!(corners(&run(steps), 300), [cp, (Network::Healed, Kept, Kept)]);
        assert_eq!(corners(&run(steps), 100)[1], (Network::Partitioned, Untested, Kept));
        let seen = run(&steps.replace("110 heal", "80 read c0 r0 x;80 read c1 r1 x;110 heal"));
        assert!(matches!(corners(&seen, 300)[1], (Network::Healed, Lost(_, Reply::Conflicting | Reply::Stale), Kept)));
    }

    #[test]
    fn a_finite_run_that_is_not_linearizable_loses_c_even_without_a_stale_read() {
        let cut = "30 partition r0 c0 | r1 r2 c1";
        let bank =
            format!("side=ap&story=bank&do=0 write c0 r0 b=100;{cut};40 withdraw c0 r0 b=80;50 withdraw c1 r1 b=80");
        let reads = "150 read c0 r0 x;160 read c1 r1 x;170 read c0 r0 x";
        for query in [bank, format!("side=ca&do={cut};60 write c0 r0 x=2;60 write c1 r1 x=3;{reads}")] {
            let run = super::super::finite::finite_run(&scene::parse(&query), false).run;
            let at = |ms: u64| CapVerdict::at(&Instant::at(&run, Tick(ms * 1_000), false), &run.model.panels[0], 3);
            assert!(matches!(at(172).unwrap().consistency, Lost(..)), "{query}");
            assert!(!matches!(at(45).unwrap().consistency, Lost(..)), "{query}");
        }
    }

    #[test]
    fn a_request_that_waits_after_a_fault_leaves_availability_open() {
        let config = scene::parse("do=0 write c0 r0 x=1;30 slow r1 60;30 slow r2 60;40 write c0 r0 x=2");
        let run = super::super::finite::finite_run(&config, false).run;
        assert_eq!([29, 40, 92].map(|ms| corners(&run, ms)[0].2), [Kept, Untested, Lost(0, Reply::Refused)]);
    }

    #[test]
    fn a_merged_cart_loses_c_when_a_read_lacks_an_item() {
        let steps = "30 partition r0 c0 | r1 r2 c1;40 add c0 r0 cart=bread;41 add c1 r1 cart=eggs;70 read c1 r1 cart";
        let config = scene::parse(&format!("story=cart&merge=merge&do={steps}"));
        let run = super::super::finite::finite_run(&config, false).run;
        assert_eq!([60, 72].map(|ms| corners(&run, ms)[1].1), [Untested, Lost(1, Reply::Stale)]);
    }

    #[test]
    fn a_refusal_that_arrives_after_the_repair_is_blamed_on_the_partition() {
        let run = live_run("value", "47 partition r0 r1 | r2;92 heal");
        assert_eq!(corners(&run, 95)[0], (Network::Healed, Untested, Lost(1, Reply::Refused)));
    }

    #[test]
    fn faults_that_harm_nobody_or_are_no_partition_are_told_apart() {
        let settled = |steps| corners(&live_run("value", steps), 300);
        let split = Network::Partitioned;
        assert_eq!(settled("47 partition r1 | r0 r2"), [(split, Kept, AtRisk), (split, AtRisk, Kept)]);
        assert_eq!(settled("47 partition r0 | r2")[0], (Network::CutLink, Kept, Kept));
        assert_eq!(settled("47 partition r0 | r2;47 crash r1")[0].0, split);
        let all_down = "47 partition r0 r1 | r2;47 crash r0;47 crash r1;47 crash r2";
        assert_eq!(settled(all_down)[0].0, Network::Crashed(3));
        assert_eq!(settled("47 crash r2"), [(Network::Crashed(1), Untested, Kept); 2]);
        assert_eq!(settled("47 crash r0;47 crash r1")[0], (Network::Crashed(2), Kept, Lost(1, Reply::Refused)));
    }

    /// States what the settled triangle must show, from the topology alone. `is_cut` is for S1–S2, S1–S3 and S2–S3.
    fn expected(is_ap: bool, is_cut: [bool; 3], is_down: [bool; 3]) -> (Network, Corner, Corner) {
        let running: Vec<usize> = (0..3).filter(|server| !is_down[*server]).collect();
        let linked = |a: usize, b: usize| a != b && !is_down[a] && !is_down[b] && !is_cut[a + b - 1];
        let has_peer = |server: usize| (0..3).any(|other| linked(server, other));
        let is_split = running.len() > 1 && !running.iter().all(|server| has_peer(*server));
        let network = match 3 - running.len() as u8 {
            _ if is_split => Network::Partitioned,
            ..3 if is_cut.iter().filter(|is_cut| **is_cut).count() > 1 => Network::OneSideDown,
            0 if is_cut.contains(&true) => Network::CutLink,
            0 => Network::Connected,
            n_down => Network::Crashed(n_down),
        };
        let unharmed = |is_tested: bool, is_given_up: bool| match is_tested {
            true if is_split && is_given_up => AtRisk,
            true => Kept,
            false => Untested,
        };
        // AP sends each write straight from S1 to S3, and S2 does not pass it on.
        let is_stale = is_ap && !is_down[0] && !is_down[2] && !linked(0, 2);
        let consistency = if is_stale { Lost(1, Reply::Stale) } else { unharmed(!is_down[2], is_ap) };
        // Ben's request is the later one.
        let refused =
            [(1, 2), (0, 0)].into_iter().find(|(_, server)| !is_ap && !is_down[*server] && !has_peer(*server));
        let availability = match refused {
            Some((client, _)) => Lost(client, Reply::Refused),
            None => unharmed(!is_down[0] || !is_down[2], !is_ap),
        };
        (network, consistency, availability)
    }

    #[test]
    fn every_combination_of_cuts_and_crashes_settles_as_its_topology_says() {
        for chosen in 0..64 {
            let has = |nth: usize| chosen >> nth & 1 == 1;
            let (run, is_cut, is_down) = (live_run("value", &steps(chosen)), [0, 1, 2].map(has), [3, 4, 5].map(has));
            // Just before Ana's next write, when both clients have had their answers.
            assert_eq!(
                corners(&run, 241),
                [false, true].map(|is_ap| expected(is_ap, is_cut, is_down)),
                "{}",
                steps(chosen)
            );
        }
    }

    /// Returns the steps for the cuts and crashes whose bits are set.
    fn steps(chosen: u8) -> String {
        let faults =
            ["partition r0 | r1", "partition r0 | r2", "partition r1 | r2", "crash r0", "crash r1", "crash r2"];
        let steps = (0..6).filter(|nth| chosen >> nth & 1 == 1).map(|nth| format!("47 {}", faults[nth]));
        steps.collect::<Vec<_>>().join(";")
    }

    #[test]
    fn no_combination_of_cuts_and_crashes_lights_all_three_corners() {
        for (workload, chosen) in ["value", "bank"].into_iter().flat_map(|it| (0..64).map(move |chosen| (it, chosen))) {
            let steps = steps(chosen);
            let run = live_run(workload, &steps);
            for ms in (0..300).step_by(7) {
                let [cp, ap] = corners(&run, ms);
                assert!(![cp, ap].contains(&(Network::Partitioned, Kept, Kept)), "{workload} {steps} at {ms}");
                assert!(!matches!(cp.1, Lost(..)) && !matches!(ap.2, Lost(..)), "{workload} {steps} at {ms}");
            }
        }
    }

    #[test]
    fn cp_refuses_on_each_side_without_a_majority_for_every_size_and_split() {
        for (n, k) in (2..=7_u8).flat_map(|n| (1..n).map(move |k| (n, k))) {
            let side = |servers: std::ops::Range<u8>| servers.map(|it| format!("r{it} ")).collect::<String>();
            let partition = format!("partition {}c0 | {}c1", side(0..k), side(k..n));
            let query =
                format!("nodes={n}&do=0 write c0 r0 x=10;40 {partition};50 write c0 r0 x=20;300 read c1 r{} x", n - 1);
            let run = super::super::finite::finite_run(&scene::parse(&query), false).run;
            let at = |ms: u64, system: usize| {
                let verdict = CapVerdict::at(&Instant::at(&run, Tick(ms * 1_000), false), &run.model.panels[system], n);
                verdict.map(|it| (it.network, it.consistency, it.availability)).expect("it has responses")
            };
            let after_write = if 2 * k > n { AtRisk } else { Lost(0, Reply::Refused) };
            let after_read = if 2 * (n - k) > n { after_write } else { Lost(1, Reply::Refused) };
            assert_eq!(at(200, 0), (Network::Partitioned, Untested, after_write), "{query}");
            assert_eq!(at(400, 0), (Network::Partitioned, Kept, after_read), "{query}");
            assert_eq!(at(400, 1), (Network::Partitioned, Lost(1, Reply::Stale), Kept), "{query}");
        }
    }

    #[test]
    fn a_refusal_after_crashes_is_not_blamed_on_an_earlier_partition() {
        let steps = "30 partition r0 r1 | r2;40 write c0 r0 x=1;100 heal;110 crash r1;110 crash r2;120 write c0 r0 x=2";
        let run = super::super::finite::finite_run(&scene::parse(&format!("do={steps}")), false).run;
        assert_eq!(corners(&run, 105)[0].0, Network::Healed);
        assert!(matches!(corners(&run, 300)[0], (Network::Crashed(2), _, Lost(0, _))));
    }
}
