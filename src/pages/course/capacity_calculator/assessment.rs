//! The model's results for one set of inputs. They involve simulations, so the page computes them once.

use faultline_model::topics::capacity::{Fleet, OutageResult, ResponseTimes};

use super::form::POLICIES;
use super::rounding::round_duration;

/// The results of one load-balancing policy.
pub struct PolicyResult {
    /// The described fleet with this policy.
    pub fleet: Fleet,
    pub times: ResponseTimes,
    /// The recommended number of servers, or `None` if no practical number meets the SLO.
    pub recommended: Option<u32>,
}

pub struct Assessment {
    /// The user's inputs.
    pub fleet: Fleet,
    /// The fleet that the findings describe: the user's, or the recommended one if that is overloaded.
    pub described: Fleet,
    /// The recommended fleet, which is never smaller than the user's. Its timeout is longer if the SLO needs that.
    pub recommended: Fleet,
    /// The fewest servers that meet the SLO.
    pub servers_for_slo: Option<u32>,
    /// The load above which the described fleet needs more servers.
    pub load_max: Option<f64>,
    /// The described fleet after an outage, without and with the recommended limits.
    pub outage: [OutageResult; 2],
    /// The recommended fleet after an outage, with the recommended limits.
    pub recommended_outage: OutageResult,
    pub policies: Vec<PolicyResult>,
}

impl Assessment {
    pub fn new(fleet: &Fleet) -> Assessment {
        let enlarged = fleet.with_servers(fleet.servers_recommended().max(fleet.service.servers));
        let described = if fleet.is_stable() { *fleet } else { enlarged };
        let recommended = with_sufficient_timeout(enlarged);

        let unmitigated = described.after_outage(false);
        let mitigated = described.after_outage(true);
        let policies = POLICIES.iter().filter_map(|&(_, balancing)| policy_result(Fleet { balancing, ..described }));

        Assessment {
            fleet: *fleet,
            described,
            recommended,
            servers_for_slo: fleet.servers_for_slo(),
            load_max: described.load_max(),
            outage: [unmitigated, mitigated],
            recommended_outage: if recommended == described { mitigated } else { recommended.after_outage(true) },
            policies: policies.collect(),
        }
    }

    /// Returns the response times of the described fleet.
    pub fn times(&self) -> &ResponseTimes {
        let own = self.policies.iter().find(|policy| policy.fleet == self.described);
        &own.expect("the described fleet is stable").times
    }
}

/// Raises the timeout if the fleet misses its SLO.
fn with_sufficient_timeout(mut fleet: Fleet) -> Fleet {
    if let Some(times) = fleet.response_times()
        && !fleet.meets_slo()
    {
        fleet.service.timeout = round_duration(times.quantile(1_000_000 - fleet.allowed_ppm));
    }
    fleet
}

fn policy_result(fleet: Fleet) -> Option<PolicyResult> {
    let recommended = fleet.servers_for_slo().is_some().then(|| fleet.servers_recommended());
    Some(PolicyResult { fleet, times: fleet.response_times()?, recommended })
}
