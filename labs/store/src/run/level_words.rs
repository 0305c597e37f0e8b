//! Says in a sentence whether a consistency level is met, for the report.

use faultline_model::partitioning::store::{Client, Epoch, Level, Quota};
use faultline_model::protocols::quorum_system::members;

use crate::strings;

/// Works out whether a client's request for the selected key is served under the faults in force.
pub fn working(epoch: &Epoch, client: Client) -> String {
    let Epoch { cluster, key, faults, .. } = epoch;
    let level = cluster.level(client);
    if level == Level::Any {
        return "ANY needs one replica, or else a hint on the coordinator, so it is always met.".to_owned();
    }
    let plan = cluster.plan(client, key.position, faults);
    let steps: Vec<String> = plan.quotas.iter().map(|quota| step(epoch, client, quota, plan.reachable)).collect();
    let conclusion = match plan.shortfall() {
        Some(_) => "The level cannot be met.".to_owned(),
        None => format!("The level is met after {}.", strings::ms(plan.latency)),
    };
    format!("{} {conclusion}", steps.join(" "))
}

/// Compares one quota with the set of nodes that are `reachable`.
fn step(Epoch { cluster, key, .. }: &Epoch, client: Client, quota: &Quota, reachable: u32) -> String {
    let level = cluster.level(client).name();
    let n_replicas = quota.among.count_ones();
    if u32::from(quota.needed) > n_replicas {
        return format!("{level} needs {} replicas, but “{}” has only {n_replicas}.", quota.needed, key.name);
    }

    let place = strings::in_region(quota, cluster.topology());
    let needed = match n_replicas {
        1 => "the only replica".to_owned(),
        n => format!("{} of the {n} replicas", quota.needed),
    };
    let reached = match quota.among & reachable {
        0 => "none".to_owned(),
        set => format!("{} ({})", set.count_ones(), strings::named(cluster.topology(), members(set))),
    };
    let name = strings::client(client);
    format!("{level} needs {needed} of “{}”{place}, and {name} can reach {reached}.", key.name)
}
