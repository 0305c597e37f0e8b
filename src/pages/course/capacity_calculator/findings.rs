//! Puts an [`Assessment`] into words: one finding each for capacity, latency, outages and the database, and a verdict.

use faultline_lab_kit::settings::service_inputs::{servers_text, utilisation_percent};
use faultline_model::topics::capacity::{Balancing, Fleet, Method, OutageResult, Service};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{exact_duration, exact_percent, format_thousands};

use super::assessment::Assessment;
use super::form::policy_names;
use super::lab_links::{self, LabLink};
use super::recommendations::limits;
use super::rounding::{self, duration, duration_against, percent_against};

/// Database utilisation, in per cent, above which it has too little headroom.
const DATABASE_UTILISATION_MAX: u64 = 85;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Fine,
    /// The service works until something goes wrong.
    AtRisk,
    /// The service fails in normal operation.
    Failing,
}

impl Severity {
    /// Returns the CSS class.
    pub fn class(self) -> Option<&'static str> {
        match self {
            Severity::Fine => None,
            Severity::AtRisk => Some("at-risk"),
            Severity::Failing => Some("failing"),
        }
    }
}

/// One result derived from the inputs.
pub struct Finding {
    pub severity: Severity,
    /// The result in one sentence, which also makes sense as the page's verdict.
    pub headline: String,
    pub explanation: String,
    /// Whether the result comes from a formula or a simulation.
    pub method: &'static str,
    pub links: Vec<LabLink>,
}

/// The worst result on the page.
pub struct OverallVerdict {
    pub severity: Severity,
    pub headline: String,
}

pub fn findings(assessment: &Assessment) -> [Finding; 4] {
    [capacity(assessment), latency(assessment), outage(assessment), database(&assessment.described.service)]
}

/// Returns the verdict, and a text that lists the other problems.
pub fn verdict(assessment: &Assessment, findings: &[Finding]) -> (OverallVerdict, String) {
    let with = |severity| findings.iter().filter(move |finding: &&Finding| finding.severity == severity);
    let problems: Vec<&Finding> = with(Severity::Failing).chain(with(Severity::AtRisk)).collect();

    let fleet = &assessment.fleet;
    if !fleet.is_stable() {
        let headline = format!("{} cannot keep up.", servers_text(fleet.service.servers));
        let needed = servers_text(fleet.servers_min());
        let described = servers_text(assessment.described.service.servers);
        let text = format!("The queue grows without limit. It takes {needed} just to keep up with the load.")
            + &list_problems(&format!(" Even {described} would leave a risk."), &problems);
        return (OverallVerdict { severity: Severity::Failing, headline }, text);
    }

    let Some((worst, others)) = problems.split_first() else {
        let text = "It meets the SLO, and survives a failed server, a short outage and a cold cache.";
        return (
            OverallVerdict { severity: Severity::Fine, headline: "Your service holds.".to_owned() },
            text.to_owned(),
        );
    };
    (OverallVerdict { severity: worst.severity, headline: worst.headline.clone() }, list_problems("Also:", others))
}

/// Joins the headlines after `lead_in`. The text is empty if there are none.
fn list_problems(lead_in: &str, problems: &[&Finding]) -> String {
    if problems.is_empty() {
        return String::new();
    }
    let headlines: Vec<&str> = problems.iter().map(|finding| finding.headline.as_str()).collect();
    format!("{lead_in} {}", headlines.join(" "))
}

/// Reports whether the servers keep up with the load, and when to add more.
fn capacity(assessment: &Assessment) -> Finding {
    let fleet = &assessment.described;
    let servers = fleet.service.servers;
    // If the SLO is missed already, the latency finding says so, and spares can only keep the queue stable.
    let needed_for_slo = assessment.servers_for_slo.filter(|needed| *needed <= servers);
    let spares = servers - needed_for_slo.unwrap_or_else(|| fleet.servers_min());

    let risk = capacity_risk(fleet, spares);
    let severity = if risk.is_some() { Severity::AtRisk } else { Severity::Fine };
    let headline = risk.unwrap_or("The servers keep up with the load.").to_owned();

    let work_us = fleet.service.service_time.0 as f64;
    let capacity_per_second = f64::from(fleet.pooled().servers) * 1e6 / work_us;
    let mut explanation = format!(
        "Utilisation is {}, and the capacity is {} requests a second.",
        utilisation_percent(fleet),
        rounding::load(capacity_per_second)
    );
    if spares > 0 && needed_for_slo.is_some() {
        explanation += &format!(" You can lose {} and still meet the SLO.", servers_text(spares));
    }
    if spares > 0
        && let Some(load) = assessment.load_max
    {
        explanation += &format!(" Add servers above {} requests a second.", rounding::load(load));
    } else if risk.is_some() {
        explanation += " Add servers now.";
    }

    let method = match assessment.times().method {
        Method::Simulation => "Formula for the capacity, simulation for the SLO",
        Method::Formula | Method::UpperBound => "Formula",
    };
    Finding { severity, headline, explanation, method, links: Vec::new() }
}

/// Says what is at risk in a fleet that can lose `spares` servers, if anything.
fn capacity_risk(fleet: &Fleet, spares: u32) -> Option<&'static str> {
    if spares > 0 {
        return (!fleet.has_headroom()).then_some("The servers have too little headroom.");
    }

    let servers = fleet.service.servers;
    Some(if servers == 1 {
        "The only server is a single point of failure."
    } else if servers == fleet.servers_min() {
        "If one server fails, the rest cannot keep up."
    } else {
        "If one server fails, the rest miss the SLO."
    })
}

fn latency(assessment: &Assessment) -> Finding {
    let fleet = &assessment.described;
    let times = assessment.times();
    let method = match (times.method, fleet.balancing) {
        (Method::Simulation, _) => "Simulation of the queue lengths",
        (Method::UpperBound, _) => "Formula for round robin, as an upper bound",
        (Method::Formula, Balancing::RoundRobin) => "Formula (GI/M/c queue), not a simulation",
        (Method::Formula, _) => "Formula (M/M/c queue), not a simulation",
    };
    let links = lab_links::response_times(fleet);

    let percentiles = percentiles_sentence(assessment);
    let timeouts_ppm = times.slower_ppm(fleet.service.timeout);
    let timeouts = percent_against(timeouts_ppm, fleet.allowed_ppm);
    let allowed = exact_percent(fleet.allowed_ppm);

    if timeouts_ppm <= fleet.allowed_ppm {
        let headline = "Response times meet the SLO.".to_owned();
        let explanation =
            format!("{percentiles} Timeouts affect {timeouts} of requests, and the SLO allows {allowed}.");
        return Finding { severity: Severity::Fine, headline, explanation, method, links };
    }

    let bound = if times.method == Method::UpperBound { "Up to " } else { "" };
    let headline = format!("{bound}{timeouts} of requests time out, but the SLO allows {allowed}.");
    let explanation = format!("{percentiles} Retries are not counted. {}", latency_advice(assessment));
    Finding { severity: Severity::Failing, headline, explanation, method, links }
}

fn percentiles_sentence(assessment: &Assessment) -> String {
    let fleet = &assessment.described;
    let times = assessment.times();
    let [_, policy] = policy_names(fleet.balancing);
    let bound = if times.method == Method::UpperBound { "at most " } else { "" };
    let [median, p95, p99] =
        [500_000, 950_000, 990_000].map(|ppm| duration_against(times.quantile(ppm), fleet.service.timeout));
    format!("With {policy}, the median response time is {bound}{median}, p95 is {bound}{p95} and p99 is {bound}{p99}.")
}

/// Says how a fleet with too many timeouts can meet its SLO.
fn latency_advice(assessment: &Assessment) -> String {
    let fleet = &assessment.described;
    let longer = duration(assessment.times().quantile(1_000_000 - fleet.allowed_ppm));
    match assessment.servers_for_slo {
        Some(servers) => format!("Meeting the SLO takes {}, or a timeout of {longer}.", servers_text(servers)),
        None => format!(
            "More servers shorten the queue, but for {} of requests the work alone takes longer than {}. Make requests \
             faster, or raise the timeout to {longer}.",
            percent_against(fleet.unavoidable_timeouts_ppm(), fleet.allowed_ppm),
            exact_duration(fleet.service.timeout)
        ),
    }
}

fn outage(assessment: &Assessment) -> Finding {
    let fleet = &assessment.described;
    let [unmitigated, _] = assessment.outage;
    let headline = format!("After a 10-second outage, the service {}.", recovery(unmitigated));
    let method = match fleet.outage_method() {
        Method::Simulation => "Simulation, with one shared queue",
        _ => "Formula (fluid model), because the simulator cannot run these numbers",
    };
    let mut links: Vec<LabLink> = lab_links::unmitigated_outage(fleet).into_iter().collect();

    if unmitigated == OutageResult::Recovers(Tick::ZERO) {
        let explanation = "The servers clear the backlog in time.".to_owned();
        return Finding { severity: Severity::Fine, headline, explanation, method, links };
    }

    links.extend(lab_links::mitigated_outage(fleet));
    Finding { severity: Severity::AtRisk, headline, explanation: slow_recovery(assessment), method, links }
}

/// Says why the service does not recover at once, and whether the recommended limits help.
fn slow_recovery(assessment: &Assessment) -> String {
    let fleet = &assessment.described;
    let cause = match fleet.service.tries {
        1 => "The servers work through a backlog of requests that have already timed out.".to_owned(),
        tries => format!(
            "Clients make up to {tries} attempts, and the servers work on requests that have already timed out: a retry \
             storm."
        ),
    };

    let [unmitigated, mitigated] = assessment.outage;
    let limits_help = match (unmitigated, mitigated) {
        (OutageResult::Recovers(without), OutageResult::Recovers(with)) => with < without,
        (_, result) => matches!(result, OutageResult::Recovers(_)),
    };
    if limits_help {
        format!("{cause} With {}, the service {}.", limits(fleet), recovery(mitigated))
    } else {
        format!("{cause} It does no better with {}. Add servers or raise the timeout.", limits(fleet))
    }
}

/// Describes what the service does after an outage, as a predicate.
pub fn recovery(result: OutageResult) -> String {
    match result {
        OutageResult::Recovers(Tick::ZERO) => "recovers at once".to_owned(),
        OutageResult::Recovers(time) => format!("needs {} to recover", duration(time)),
        OutageResult::StillDown(time) => format!("is still down {} later", exact_duration(time)),
        OutageResult::Never => "stays down".to_owned(),
    }
}

fn database(service: &Service) -> Finding {
    let misses = service.misses();
    let capacity = u64::from(service.database);
    let (severity, headline) = if misses > capacity {
        (Severity::Failing, "The database is overloaded, even with a warm cache.")
    } else if service.load > service.database {
        (Severity::AtRisk, "A cold cache overloads the database.")
    } else if misses * 100 > capacity * DATABASE_UTILISATION_MAX {
        (Severity::AtRisk, "The database has too little headroom.")
    } else {
        (Severity::Fine, "The database survives a cold cache.")
    };
    let explanation = format!(
        "It can handle {} queries a second. It gets {} with a warm cache, and {} with a cold one.",
        format_thousands(capacity),
        format_thousands(misses),
        format_thousands(service.load.into())
    );
    let links = lab_links::cold_cache(service).into_iter().collect();
    Finding { severity, headline: headline.to_owned(), explanation, method: "Formula: one query per cache miss", links }
}

/// Says what to do about the database, as (action, detail), if anything.
pub fn database_advice(service: &Service) -> Option<[String; 2]> {
    let misses = service.misses();
    if misses * 100 > u64::from(service.database) * DATABASE_UTILISATION_MAX {
        let needed = format_thousands((misses * 100).div_ceil(DATABASE_UTILISATION_MAX));
        let detail = "or raise the cache hit ratio. More servers do not help the database.";
        return Some([format!("Scale the database to at least {needed} queries a second"), detail.to_owned()]);
    }
    (service.load > service.database).then(|| {
        let limit = format_thousands(service.database.into());
        let detail = format!("after a restart, or admit fewer than {limit} requests a second until it has filled.");
        ["Warm the cache".to_owned(), detail]
    })
}
