//! Design briefs: the conditions that they can set, and the drills that test a design against them.

use std::rc::Rc;

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_lab_kit::page_state::scene;
use faultline_model::partitioning::store::formulas::{from_percent, weaker_client};
use faultline_model::partitioning::store::{
    Client, Cluster, Failure, FaultKind, NODE_CAPACITY_GB, REMOTE_ROUND_TRIP_MAX, Requirement, Scenario,
};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Exercise};
use faultline_platform::format::{capitalised, pluralise, with_percent_sign};
use faultline_platform::query_values::{parse_availability, parse_duration_in};

use crate::settings::{StoreConfig, Test};
use crate::strings;
use crate::strings::{stored_gb, terabytes};
use crate::view::exhibit::{Drills, Exhibit};

/// Returns the lab's table of goal measures. Each gives a requirement and its text, which need no design.
pub fn measures() -> Table<(), (), (Requirement, String)> {
    let mut table = Table::<(), (), (Requirement, String)>::default();

    for kind in FaultKind::ALL {
        let name = format!("survives_{}", kind.name());
        table.parsed(&name, "on", parse_optional_latency, move |_, _, limit| {
            (Requirement::Survives(kind, limit.unwrap_or(REMOTE_ROUND_TRIP_MAX)), survives_text(kind, limit))
        });
    }
    table.parsed("regions_min", "2", whole::<u8>, |_, _, n| {
        (Requirement::Regions(n), format!("Runs in at least {}", pluralise(n.into(), "region")))
    });
    table.parsed("data_gb", "2000", whole::<u32>, |_, _, gb| {
        let text = format!("Stores {}, at {} per node", terabytes(gb.into()), terabytes(NODE_CAPACITY_GB.into()));
        (Requirement::Fits(gb), text)
    });
    table.flag("no_stale_reads", "on", |_, _| (Requirement::NoStaleReads, "No stale reads".to_owned()));
    table.parsed("read_latency_max", "10ms", parse_latency, |_, _, limit| {
        (Requirement::ReadsWithin(limit), format!("Reads take at most {}", strings::ms(limit)))
    });
    table.parsed("availability_min", "99.999", parse_availability, |_, _, percent| {
        (Requirement::Available(from_percent(percent)), format!("At least {} available", with_percent_sign(percent)))
    });
    table
}

fn parse_latency(text: &str) -> Result<Tick, String> {
    parse_duration_in(text, Tick::MILLISECOND, Tick::SECOND)
}

/// Parses a latency limit, or `on` for none.
fn parse_optional_latency(text: &str) -> Result<Option<Tick>, String> {
    if text == "on" {
        return Ok(None);
    }
    parse_latency(text).map(Some).map_err(|_| "expected `on`, or a time from 1ms to 1s".to_owned())
}

fn survives_text(kind: FaultKind, limit: Option<Tick>) -> String {
    match (kind, limit) {
        (FaultKind::Partition, None) => "Serves both sides of a partition".to_owned(),
        (FaultKind::Partition, Some(limit)) => format!("Within {} on both sides of a partition", strings::ms(limit)),
        (_, None) => format!("Survives the loss of any {}", kind.name()),
        (_, Some(limit)) => format!("Within {} with any {} down", strings::ms(limit), kind.name()),
    }
}

/// Parses a condition into a requirement and its text.
pub fn requirement(name: &str, value: &str) -> Option<(Requirement, String)> {
    measures().evaluate(name, value, &(), &())
}

/// Evaluates one condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &StoreConfig) -> Option<Condition> {
    let (requirement, text) = requirement(name, value)?;
    let design = config.resumed().scenario.design();
    Some(Condition::new(text, requirement.test(&design, &design.cluster(), config.parts).is_none()))
}

/// Returns the fewest nodes with which a brief can be met, or `None` if it is impossible. A test checks that the
/// brief's solution is such a design.
pub fn par(brief: &Exercise) -> Option<usize> {
    let solution: StoreConfig = scene::parse(brief.solution.as_deref()?);
    (!matches!(solution.test, Test::Impossible(_))).then(|| solution.scenario.topology.nodes().len())
}

/// Two of a brief's requirements with their texts, which a student may blame for making it impossible.
pub struct Pair(pub [(Requirement, String); 2]);

impl Pair {
    /// Returns whether no design meets both: the CAP theorem. A test tries every design against the briefs' pairs.
    pub fn is_conflict(&self) -> bool {
        let has = |test: fn(&Requirement) -> bool| self.0.iter().any(|(requirement, _)| test(requirement));
        has(|it| *it == Requirement::NoStaleReads)
            && has(|it| matches!(it, Requirement::Survives(FaultKind::Partition, _)))
    }
}

/// Returns every pair of the requirements that a brief lists.
pub fn pairs(brief: &Exercise) -> Vec<Pair> {
    let listed = brief.requirements().iter().filter(|it| !it.is_kept);
    let listed: Vec<_> = listed.filter_map(|it| requirement(&it.name, &it.value)).collect();
    let mut pairs = Vec::new();
    for (nth, first) in listed.iter().enumerate() {
        pairs.extend(listed[nth + 1..].iter().map(|second| Pair([first.clone(), second.clone()])));
    }
    pairs
}

/// Tests a design against each of a brief's conditions.
pub fn run_drills(config: &StoreConfig, conditions: &[content::Requirement]) -> Drills {
    let design = config.scenario.design();
    let cluster = design.cluster();
    let mut drills = Drills { tour: Vec::new(), failures: Vec::new() };
    for (index, condition) in conditions.iter().enumerate() {
        let Some((requirement, text)) = requirement(&condition.name, &condition.value) else {
            drills.failures.push(None);
            continue;
        };
        if !condition.is_kept {
            drills.tour.push((index, Rc::new(tour_stop(requirement, &text, &design))));
        }
        let failure = requirement.test(&design, &cluster, config.parts);
        drills.failures.push(failure.map(|Failure { drill, witness, .. }| {
            let note = explain(requirement, &drill, witness, &cluster, config);
            Rc::new(Exhibit { scenario: drill, note, witness, data_gb: data_gb(requirement) })
        }));
    }
    drills
}

fn data_gb(requirement: Requirement) -> Option<u32> {
    if let Requirement::Fits(gb) = requirement { Some(gb) } else { None }
}

/// Returns the picture for a requirement that is being tested: the design, under the first of its faults.
fn tour_stop(requirement: Requirement, text: &str, design: &Scenario) -> Exhibit {
    let mut scenario = design.clone();
    if let Requirement::Survives(kind, _) = requirement {
        scenario.faults = kind.instances(&design.topology).into_iter().next().unwrap_or_default();
    }
    Exhibit { scenario, note: format!("Checking: {text}."), witness: None, data_gb: data_gb(requirement) }
}

/// Says why a design fails, as far as its run does not.
fn explain(
    requirement: Requirement,
    drill: &Scenario,
    witness: Option<Client>,
    cluster: &Cluster,
    config: &StoreConfig,
) -> String {
    match requirement {
        Requirement::Fits(gb) => explain_full_disk(cluster, gb),
        Requirement::Available(target) => explain_low_availability(cluster, config, target),
        Requirement::NoStaleReads if drill.delayed == 0 => "Drill: the replicas are down while Ana writes.".to_owned(),
        Requirement::NoStaleReads if !drill.events.is_empty() => {
            "Drill: the replicas that confirm Ana’s write crash before the others have it.".to_owned()
        }
        Requirement::NoStaleReads => "Drill: Ana’s write to Ben’s replicas is delayed.".to_owned(),
        Requirement::ReadsWithin(_) if !cluster.has_replicas_for(Client::Reader) => "Too few replicas.".to_owned(),
        Requirement::ReadsWithin(_) => "Too slow.".to_owned(),
        Requirement::Survives(_, limit) if drill.faults != Default::default() => {
            explain_fault_drill(drill, witness, cluster, limit)
        }
        _ => "This brief has users on more than one continent. Add a region.".to_owned(),
    }
}

fn explain_full_disk(cluster: &Cluster, data_gb: u32) -> String {
    let (node, n_stored) = cluster.fullest_node();
    let name = cluster.topology().name(node);
    let share = strings::share(n_stored, cluster.topology().positions().count());
    let needed = terabytes(stored_gb(cluster, node, data_gb));
    let disk = terabytes(NODE_CAPACITY_GB.into());
    format!("{name} would store {share} of the keys. That is {needed} on a {disk} disk.")
}

fn explain_low_availability(cluster: &Cluster, config: &StoreConfig, target: Probability) -> String {
    let (client, available) = weaker_client(cluster, config.parts);
    let operation = strings::operation(client);
    let available = strings::availability(available);
    let target = with_percent_sign(target.percent());
    capitalised(format!("{operation}s succeed {available} of the time, which is below {target}."))
}

/// Names a drill's faults. If the witness is served despite them, adds that it waits for longer than `limit`.
fn explain_fault_drill(drill: &Scenario, witness: Option<Client>, cluster: &Cluster, limit: Tick) -> String {
    let served = witness.filter(|client| cluster.serves(*client, drill.selected_key().position, &drill.faults));
    let too_slow = match served {
        Some(client) if cluster.latency(client) > limit => {
            format!(" The limit is {limit}, which this design misses even without a fault.")
        }
        Some(_) => format!(" Over the limit of {limit}."),
        None => String::new(),
    };
    format!("Drill: {}.{too_slow}", strings::faults(&drill.faults, &drill.topology))
}
