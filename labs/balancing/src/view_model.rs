//! What the picture says about the load balancer at one instant: its latest decision, and what it compared.

use faultline_model::topics::queueing::{BalancingPolicy, Decision};
use faultline_model::units::tick::Tick;
use faultline_platform::format;

use super::queue_layout::QUEUES_SHOWN;
use super::run::PolicyResult;

/// The number of earlier decisions that are drawn faintly, so that a herd shows in a still picture.
const N_EARLIER: usize = 5;

/// The part that a server plays in the latest decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Ignored,
    Candidate,
    Chosen,
    /// It has failed its latest health check.
    LeftOut,
}

#[derive(Debug, Clone, PartialEq)]
pub struct BalancerView {
    /// For each server drawn, its role, and its load as the balancer sees it if the algorithm looks at load.
    pub servers: Vec<(Role, Option<String>)>,
    /// What those loads are.
    pub heading: &'static str,
    /// The arrival of the latest request.
    pub latest: Option<Tick>,
    /// The time at which to draw the queues. Loads that the balancer compared match them only at its decision.
    pub time_shown: Tick,
    /// The servers that the requests before it went to.
    pub earlier: Vec<u16>,
    /// The reason for the decision, and a remark about it.
    pub reason: [String; 2],
}

/// Returns the number of recorded decisions up to `at`, which counts from the end of the warm-up.
fn n_decided(result: &PolicyResult, at: Tick) -> usize {
    let now = result.outcome.counted_from + at.min(result.setup.window_length());
    result.decisions.partition_point(|decision| decision.at <= now)
}

/// Returns the time of the first recorded decision after `at`. After the last one, it starts again.
pub fn next_decision(result: &PolicyResult, at: Tick) -> Option<Tick> {
    let next = result.decisions.get(n_decided(result, at)).or(result.decisions.first())?;
    Some(next.at - result.outcome.counted_from)
}

impl BalancerView {
    pub fn new(result: &PolicyResult, at: Tick) -> BalancerView {
        let setup = &result.setup;
        let decided = &result.decisions[..n_decided(result, at)];
        let latest = decided.last();
        let time_shown = latest.filter(|it| !it.scores.is_empty()).map_or(at, |it| it.at - result.outcome.counted_from);

        let in_service = result.in_service(at);
        let queues = 0..setup.n_queues.min(QUEUES_SHOWN);
        let servers = queues.map(|queue| role_and_load(setup.policy, latest, queue, in_service.contains(&queue)));
        let heading = match setup.policy {
            BalancingPolicy::TwoChoices | BalancingPolicy::LeastConnections => "known load",
            BalancingPolicy::LeastResponseTime => "score",
            _ => "",
        };

        BalancerView {
            servers: servers.collect(),
            heading,
            latest: latest.map(|decision| decision.at),
            time_shown,
            earlier: decided.iter().rev().skip(1).take(N_EARLIER).map(|decision| decision.queue).collect(),
            reason: explain_latest(result, decided, at),
        }
    }
}

/// Returns a server's role in the latest decision, and the load to show for it.
fn role_and_load(
    policy: BalancingPolicy,
    latest: Option<&Decision>,
    queue: u16,
    is_in_service: bool,
) -> (Role, Option<String>) {
    let is_chosen = latest.is_some_and(|decision| decision.queue == queue);
    if !is_in_service && !is_chosen {
        return (Role::LeftOut, Some("out".to_owned()));
    }
    let Some(decision) = latest else { return (Role::Ignored, None) };

    let score = decision.scores.get(usize::from(queue)).map(|score| score_text(policy, *score));
    let is_compared = decision.rival.map_or(score.is_some(), |rival| rival == queue);
    if is_chosen {
        (Role::Chosen, score)
    } else if is_compared {
        (Role::Candidate, score)
    } else {
        (Role::Ignored, None)
    }
}

/// Returns the reason for the last of the `decided`, and a remark about it.
fn explain_latest(result: &PolicyResult, decided: &[Decision], at: Tick) -> [String; 2] {
    let Some(decision) = decided.last() else {
        return ["No new request has gone to these servers yet.".to_owned(), String::new()];
    };

    let are_all_shown = result.setup.n_queues <= QUEUES_SHOWN;
    let remark =
        health_remark(result, at).unwrap_or_else(|| remark(result.setup.policy, decision, decided, are_all_shown));
    [reason(result, decision), remark]
}

fn score_text(policy: BalancingPolicy, score: u64) -> String {
    match if policy == BalancingPolicy::LeastResponseTime { score.div_ceil(1_000) } else { score } {
        shown @ 0..100_000 => shown.to_string(),
        shown => format!("{}k", shown / 1_000),
    }
}

fn reason(result: &PolicyResult, decision: &Decision) -> String {
    let in_service = result.health.in_service(&result.setup, decision.at - result.outcome.counted_from);
    let server = decision.queue + 1;
    if in_service.len() == 1 {
        return format!("Only server {server} is left.");
    }
    if let Some(rival) = decision.rival {
        return two_choices_reason(decision, rival);
    }

    match result.setup.policy {
        BalancingPolicy::RoundRobin | BalancingPolicy::Weighted => format!("It is the turn of server {server}."),
        BalancingPolicy::Sticky => {
            format!("Client {} sticks to server {server}.", decision.client.unwrap_or_default() + 1)
        }
        BalancingPolicy::LeastConnections | BalancingPolicy::LeastResponseTime if is_tie(decision, &in_service) => {
            format!("Compares all: a tie, so server {server} at random.")
        }
        BalancingPolicy::LeastConnections => format!("Compares all: server {server} seems the emptiest."),
        BalancingPolicy::LeastResponseTime => format!("Compares all: server {server} seems the fastest."),
        _ => format!("Picks server {server} at random."),
    }
}

fn two_choices_reason(decision: &Decision, rival: u16) -> String {
    let server = decision.queue + 1;
    let pair = format!("Picks servers {} and {}", server.min(rival + 1), server.max(rival + 1));
    if decision.scores[usize::from(rival)] == decision.scores[usize::from(decision.queue)] {
        format!("{pair}: a tie, so server {server}.")
    } else if decision.age > Tick::ZERO {
        format!("{pair}: server {server} seems emptier.")
    } else {
        format!("{pair}: server {server} is emptier.")
    }
}

/// Returns whether several of the servers in service have the chosen server's score.
fn is_tie(decision: &Decision, in_service: &[u16]) -> bool {
    let compared = (0..).zip(&decision.scores).filter(|(queue, _)| in_service.contains(queue));
    compared.filter(|(_, score)| **score == decision.scores[usize::from(decision.queue)]).count() > 1
}

/// Says what the balancer knows about the first server that is down or left out, if there is one.
fn health_remark(result: &PolicyResult, at: Tick) -> Option<String> {
    let health = &result.health;
    let servers = || 0..result.setup.n_queues.min(QUEUES_SHOWN);
    let is_unnoticed = |queue: &u16| health.is_down(*queue, at) && !health.has_failed_check(&result.setup, *queue, at);
    if let Some(queue) = servers().find(is_unnoticed) {
        let server = queue + 1;
        return Some(match health.latest_check(at).zip(health.check_interval()) {
            Some((latest, interval)) => {
                format!("Server {server} is down. Next health check in {}.", format::seconds(latest + interval - at, 1))
            }
            None => format!("Server {server} is down, but nothing checks it."),
        });
    }
    let queue = servers().find(|queue| health.has_failed_check(&result.setup, *queue, at))?;
    Some(format!("Server {} failed its latest health check.", queue + 1))
}

fn remark(policy: BalancingPolicy, decision: &Decision, decided: &[Decision], are_all_shown: bool) -> String {
    if decision.scores.is_empty() {
        return "The balancer ignores the queues.".to_owned();
    }
    let age = format::response_time(decision.age.0 as f64);
    match (policy, decision.age) {
        (BalancingPolicy::LeastResponseTime, Tick::ZERO) => {
            return "Score = recent response time × (load + 1).".to_owned();
        }
        (BalancingPolicy::LeastResponseTime, _) => return format!("Score = response time × (load + 1), {age} ago."),
        (_, Tick::ZERO) => return "The load data is up to date.".to_owned(),
        _ => {}
    }
    let since = decided.iter().rev().take_while(|earlier| earlier.at >= decision.at - decision.age);
    let n_sent = since.filter(|earlier| earlier.queue == decision.queue).count();
    // The count would be too low if any decision since the refresh were missing from the record.
    let is_complete = are_all_shown || decision.rival.is_none();
    if is_complete && decided.first().is_some_and(|first| first.at <= decision.at - decision.age) {
        format!("The data is {age} old; {n_sent} sent there since.")
    } else {
        format!("The data is {age} old.")
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content;

    use super::*;
    use crate::run::BalancingRun;
    use crate::settings::{BalancingConfig, RULES};

    #[test]
    fn each_algorithm_marks_the_servers_that_it_compares() {
        let run = BalancingRun::compute(&scene::parse("requests=10000"));
        let n_marked = RULES.iter().map(|(_, policy)| {
            let view = BalancerView::new(run.result(*policy), Tick::SECOND);
            assert_eq!(view.servers.iter().filter(|(role, _)| *role == Role::Chosen).count(), 1);
            view.servers.iter().filter(|(_, load)| load.is_some()).count()
        });
        assert_eq!(n_marked.collect::<Vec<_>>(), [0, 0, 0, 0, 2, 10, 10]);
    }

    #[test]
    fn the_story_stops_on_decisions_that_fit_its_text() {
        let reasons = content::exercises(BalancingConfig::LAB).story.iter().map(|step| {
            let config: BalancingConfig = scene::parse(&step.scene.query);
            BalancerView::new(BalancingRun::compute(&config).result(config.policy), config.at).reason.join(" ")
        });
        expect![[r#"
            Picks server 6 at random. The balancer ignores the queues.
            It is the turn of server 6. The balancer ignores the queues.
            Picks servers 2 and 4: server 4 is emptier. The load data is up to date.
            Picks servers 2 and 4: server 4 is emptier. The load data is up to date.
            Compares all: a tie, so server 10 at random. The load data is up to date.
            Compares all: server 4 seems the emptiest. The data is 709 ms old; 88 sent there since.
            Picks servers 2 and 4: server 2 seems emptier. The data is 709 ms old; 15 sent there since.
            It is the turn of server 1. The balancer ignores the queues."#]]
        .assert_eq(&reasons.collect::<Vec<_>>().join("\n"));
    }

    #[test]
    fn stepping_follows_round_robin_from_server_to_server() {
        let run = BalancingRun::compute(&scene::parse("n=3&requests=10000"));
        let result = run.result(BalancingPolicy::RoundRobin);
        let times = std::iter::successors(Some(Tick::SECOND), |at| next_decision(result, *at)).take(7);
        let chosen = times.map(|at| BalancerView::new(result, at).servers.iter().position(|it| it.0 == Role::Chosen));
        let chosen: Vec<usize> = chosen.flatten().collect();
        assert_eq!(chosen, (0..7).map(|nth| (chosen[0] + nth) % 3).collect::<Vec<_>>());
    }

    #[test]
    fn fresh_loads_match_the_requests_in_the_picture() {
        use crate::queue_layout::{QueueGeometry, queue_view_model};
        let run = BalancingRun::compute(&scene::parse("busy=10&requests=10000"));
        let result = run.result(BalancingPolicy::LeastConnections);
        for at in (10..40).map(|tenths| Tick(tenths * 100_000)) {
            let view = BalancerView::new(result, at);
            let queues = queue_view_model(
                &result.setup,
                &result.outcome,
                view.time_shown,
                Tick::SECOND,
                QueueGeometry::new(false),
            );
            let known: usize =
                view.servers.iter().map(|(_, load)| load.as_ref().unwrap().parse::<usize>().unwrap()).sum();
            assert_eq!(queues.cards.len(), known + 1, "at {at}");
            assert!(view.reason[0].contains("a tie"), "at {at}");
        }
    }
}
