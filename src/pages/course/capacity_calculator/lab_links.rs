//! Links that reproduce a result in a lab. A lab is linked only if it accepts exactly these numbers.

use faultline_lab_kit::sections::prometheus_rules::percent;
use faultline_lab_kit::settings::service_inputs::LOAD_RANGE;
use faultline_model::topics::capacity::{BUDGET_PERCENT, Balancing, Fleet, Method, SERVERS_MAX, Service};
use faultline_model::units::tick::Tick;
use faultline_platform::format::format_thousands;

// The labs' limits. A test opens the links at each of them.
const TIMEOUTS: std::ops::RangeInclusive<Tick> = Tick::from_millis(10)..=Tick::from_secs(30);
const WORKERS_MAX: u32 = 20;
const DATABASE_MAX: u32 = 10_000;
const ERROR_BUDGETS_PPM: [u32; 5] = [10_000, 5_000, 1_000, 500, 100];

pub struct LabLink {
    pub text: String,
    pub lab: &'static str,
    pub query: String,
}

fn link(text: &str, lab: &'static str, query: String) -> LabLink {
    LabLink { text: text.to_owned(), lab, query }
}

/// Returns the keys that all queueing labs share, if the labs can simulate the service.
fn common_query(service: &Service) -> Option<String> {
    let Service { load, servers, service_time, timeout, .. } = *service;
    let fits = load <= LOAD_RANGE[1]
        && servers <= SERVERS_MAX
        && service_time >= Tick::MILLISECOND
        && TIMEOUTS.contains(&timeout);
    fits.then(|| format!("load={load}&servers={servers}&work={}&timeout={}", service_time.compact(), timeout.compact()))
}

/// Links to the queueing lab with one shared queue, which grows under overload whatever the policy.
pub fn overload(fleet: &Fleet) -> Option<LabLink> {
    Some(link("Watch the queue grow", "queues", common_query(&fleet.pooled())?))
}

/// Links to the labs that show the response times.
pub fn response_times(fleet: &Fleet) -> Vec<LabLink> {
    let mut links = Vec::new();

    let is_one_queue = fleet.balancing == Balancing::SharedQueue || fleet.service.servers == 1;
    if is_one_queue && let Some(query) = common_query(&fleet.pooled()) {
        links.push(link("Watch the queue", "queues", query));
    }

    let fits_balancing_lab = fleet.service.servers > 1 && fleet.workers <= WORKERS_MAX;
    if fits_balancing_lab && let Some(query) = common_query(&fleet.service) {
        let rule = match fleet.balancing {
            Balancing::SharedQueue => "",
            Balancing::LeastConnections => "&rule=fewest",
            Balancing::RoundRobin => "&rule=turns",
            Balancing::Random => "&rule=chance",
        };
        links.push(link("Simulate the load balancer", "balancing", format!("{query}&workers={}{rule}", fleet.workers)));
    }
    links
}

/// Links to the simulated outage of the fleet as it is.
pub fn unmitigated_outage(fleet: &Fleet) -> Option<LabLink> {
    outage(fleet, false)
}

/// Links to the simulated outage with the recommended limits.
pub fn mitigated_outage(fleet: &Fleet) -> Option<LabLink> {
    outage(fleet, true)
}

/// Links to the simulated outage. The lab offers only round queue limits, so the link names the one that it uses.
fn outage(fleet: &Fleet, is_mitigated: bool) -> Option<LabLink> {
    let service = fleet.pooled();
    let common = common_query(&service)?;
    if fleet.outage_method() != Method::Simulation {
        return None;
    }

    let run = service.outage(is_mitigated);
    let mut query =
        format!("{common}&tries={}&from={}&run={}", run.n_tries, run.incident_start.compact(), run.end.compact());
    let Some(queue) = run.queue_max else { return Some(link("Watch the outage", "storm", query)) };

    if service.tries > 1 {
        query += &format!("&budget={BUDGET_PERCENT}");
    }
    let text = format!("Watch it with a queue limit of {}", format_thousands(queue.into()));
    Some(link(&text, "storm", format!("{query}&queue={queue}")))
}

pub fn cold_cache(service: &Service) -> Option<LabLink> {
    let Service { load, hits_percent, database, .. } = *service;
    (load <= LOAD_RANGE[1] && database <= DATABASE_MAX)
        .then(|| link("Empty the cache", "cache", format!("load={load}&hits={hits_percent}&db={database}")))
}

pub fn alerts(fleet: &Fleet) -> Option<LabLink> {
    let load = fleet.service.load;
    let objective = percent(1_000_000 - fleet.allowed_ppm);
    (load <= LOAD_RANGE[1] && ERROR_BUDGETS_PPM.contains(&fleet.allowed_ppm))
        .then(|| link("Watch the alerts fire", "alarm", format!("load={load}/s&objective={objective}")))
}
