//! UI strings of the availability lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_model::reliability::availability::{ComponentResult, Evaluation};
use faultline_model::reliability::block_diagram::{Block, Name, Rating, Spec};
use faultline_model::reliability::mtbf::at_repair_time;
use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::statistics::confidence::Interval;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::digits::{in_hours, precise_percent};
use faultline_platform::format::{self, fixed, join_words, pluralise, significant};

use super::run::causes::{Cause, has_unequal_members};
use super::run::crashes::{instance_ids, is_single_point_of_failure, survives};
use super::run::working::Dependence;
use super::run::{AvailabilityRun, MissionRun, reference_component, working};
use super::settings::input_mode::InputMode;
use super::settings::{AvailabilityConfig, Panel};

pub const SIDE_PANEL: &str = "Beside the diagram";
pub const DIAGRAM_LABEL: &str = "Block diagram";
pub const DIAGRAM_HINT: &str = "In the picture, Up and Down visit every block, Left and Right follow the wires, and Page Up selects the group. Enter goes to the toolbar and Esc closes it. Alt with an arrow key moves the selection, and Delete removes it.";
pub const NOTATION: &str = "Type your own system";
pub const NOTATION_LABEL: &str = "The same diagram as text";
pub const NOTATION_HINT: &str = "Give each component a name and an availability, such as 99.9% or 3 nines, or a lifetime, such as mttf 2000h. Press an example to try it.";
pub const PICTURE_LABEL: &str = "The system’s components";
pub const ADD_IN_SERIES: &str = "Add in series";
pub const ADD_IN_PARALLEL: &str = "Add in parallel";
pub const ADD_BEFORE: &str = "Add in front";
pub const CHOOSE: &str = "Choose…";
pub const CRASH: &str = "Crash";
pub const RESTART: &str = "Restart";
pub const RESTART_ALL: &str = "Restart all";
pub const MORE: &str = "More: rename, k of n, move";
pub const SELECT_GROUP: &str = "Select its group";
pub const REPLICATE: &str = "Replicate";
pub const UNWRAP: &str = "Ungroup";
pub const EARLIER: &str = "Move earlier";
pub const LATER: &str = "Move later";
pub const REMOVE: &str = "Remove";

pub const ADD_COLD_SPARE: &str = "Add a cold spare";
pub const MAKE_BRIDGE: &str = "Make it a bridge";
pub const PLAY_BAR: &str = "Repair switch and examples";
pub const PLAY_PANELS: &str = "Working, cut sets and solving";
pub const MISSION_TIME: &str = "Mission time (t)";
pub const SOLVE_FOR: &str = "Solve for";
pub const FLEET_LABEL: &str = "Fleet size";
pub const FLEET_HINT: &str = "Counts the failures among this many units of the component, such as 10000.";
pub const MONTH_LABEL: &str = "A month is";

/// Names a calendar by its month.
pub fn month_name(calendar: Calendar) -> &'static str {
    if calendar == Calendar::Average { "average (30.44 days)" } else { "30 days" }
}

/// States the lengths of a year and a month.
pub fn year_convention(calendar: Calendar) -> &'static str {
    match calendar {
        Calendar::Average => "A year has 365.2425 days, and a month is a twelfth of it.",
        _ => "A year has 365 days, and a month has 30.",
    }
}

/// Names what the lab computes for a configuration.
pub fn measure(config: &AvailabilityConfig) -> &'static str {
    if config.mission.is_some() { "reliability" } else { "availability" }
}

/// Returns the symbol of what the lab computes.
pub fn symbol(config: &AvailabilityConfig) -> &'static str {
    if config.mission.is_some() { "R" } else { "A" }
}

pub const BETA_LABEL: &str = "Common cause β, in percent";
pub const BETA_HINT: &str = "Some failures hit all redundant components at once, such as a power cut, a bad release or an expired certificate. β is their share of each component’s unavailability (Fleming 1975, used in IEC 61508-6). For unequal components it uses their geometric mean, which overstates the harm if they differ greatly.";
pub const MTTR_LABEL: &str = "Mean time to repair (MTTR)";
pub const SEED_LABEL: &str = "Seed";

/// Returns a block's accessible name.
pub fn block_name(config: &AvailabilityConfig, block: &Block, is_root: bool) -> String {
    if let Some((name, n)) = config.diagram.as_standby(block) {
        return format!("{n} units of {} in cold standby", component_label(name));
    }
    if block.as_bridge().is_some() {
        return format!("a bridge of {}", join_names(&block.drawn_components()));
    }

    match block {
        Block::Component(name) => name_with_rating(config, name),
        Block::Series(members) if is_root => {
            format!("the whole system, {} blocks in series", members.len())
        }
        Block::Series(members) => format!("{} blocks in series", members.len()),
        Block::Parallel(members) => format!("{} blocks in parallel, one is enough", members.len()),
        Block::KOfN { k, members } => format!("{k} of {} blocks needed", members.len()),
        Block::Replicas { k, n, of } => match of.as_ref() {
            Block::Component(name) => {
                format!("{k} of {n} replicas of {} needed", component_label(name))
            }
            _ => format!("{k} of {n} replicas of a group needed"),
        },
    }
}

fn name_with_rating(config: &AvailabilityConfig, name: &Name) -> String {
    let label = component_label(name);
    let Some(spec) = entered_spec(config, name) else { return format!("{label}, {}", box_value(config, name)) };

    // Start with the visible text, so that voice control can address the block.
    let short = spec_short(spec);
    let long = spec_long(spec);
    if long == short { format!("{label}, {short}") } else { format!("{label}, {short}: {long}") }
}

/// Returns a component's availability as it was entered, or `None` if its box shows a lifetime instead.
fn entered_spec<'a>(config: &'a AvailabilityConfig, name: &Name) -> Option<&'a Spec> {
    match config.diagram.rating(name)? {
        Rating::Spec(spec) if config.mission.is_none() || config.life(name).mttf().is_none() => Some(spec),
        Rating::Fails { .. } => config.diagram.spec(name),
        _ => None,
    }
}

/// Formats a component's rating to fit its box.
pub fn box_value(config: &AvailabilityConfig, name: &Name) -> String {
    match (entered_spec(config, name), config.diagram.rating(name)) {
        (Some(spec), _) => spec_short(spec),
        (_, Some(Rating::Rate { failures, per, .. })) => format!("λ = {failures}/{}", per.map_or("h", Period::word)),
        (_, Some(Rating::Spans { is_mtbf: true, life, mttr: Some(mttr), .. })) if config.mission.is_none() => {
            format!("{life} up, {mttr} down")
        }
        _ => format!("MTTF {}", in_hours(config.life(name).mttf().unwrap_or_default())),
    }
}

/// Formats a component's rating without symbols.
pub fn rating_in_words(config: &AvailabilityConfig, name: &Name) -> String {
    match (entered_spec(config, name), config.diagram.rating(name)) {
        (Some(spec), _) => spec_long(spec),
        (_, Some(Rating::Rate { failures, per, .. })) => {
            format!("failure rate {failures} per {}", per.map_or("hour", Period::word))
        }
        _ => box_value(config, name),
    }
}

/// Formats a component's availability in full.
fn spec_long(spec: &Spec) -> String {
    match spec {
        Spec::Percent { up, .. } => format::with_percent_sign(up),
        Spec::Nines { nines, .. } => format!("{nines} nines"),
        Spec::Down { down, per, .. } => format!("down {down} a {}", per.word()),
        Spec::Mtbf { mtbf, mttr } => format!("MTBF {mtbf}, MTTR {mttr}"),
    }
}

/// Formats a component's availability to fit its box.
fn spec_short(spec: &Spec) -> String {
    match spec {
        Spec::Percent { up, .. } => format::with_percent_sign(up),
        Spec::Nines { nines, .. } => format!("{nines} nines"),
        Spec::Down { down, per, .. } => format!("↓ {}/{}", down.compact(), per.word()),
        Spec::Mtbf { mtbf, mttr } => format!("{} up, {} down", mtbf.compact(), mttr.compact()),
    }
}

/// Formats the number of nines, or `∞` for a system that never fails.
pub fn nines(probability: Probability) -> String {
    // Rounding must not award a nine that is missed. The tolerance lets what is shown as 99.9 % count as three.
    let just_short = (probability.nines() + 2e-4).floor() + 0.99;
    if probability.down > 0.0 { fixed(probability.nines().min(just_short), 2) } else { "∞".to_owned() }
}

/// Returns the components with the highest gain; several if they tie.
pub fn weakest(exact: &Evaluation) -> impl Iterator<Item = &Name> {
    let is_first = |component: &&ComponentResult| component.gain_rank == 1 && component.gain > 0.0;
    exact.components.iter().filter(is_first).map(|component| &component.name)
}

/// Formats a component's name for display, with spaces for underscores.
pub fn component_label(name: &Name) -> String {
    name.as_str().replace('_', " ")
}

/// Formats the id of a component or of one of its replicas for display: `web server #2`.
pub fn instance_label(id: &str) -> String {
    id.replace('_', " ").replace('#', " #")
}

/// Returns whether the configured target is met.
pub fn is_met(system: Probability, config: &AvailabilityConfig) -> bool {
    system.reaches(target(config))
}

/// Formats the yearly downtime by which `system` misses `target`.
fn shortfall(system: Probability, target: Probability) -> String {
    format!("{} a year", downtime(Probability::from_down(system.down - target.down), Period::Year, Calendar::Average))
}

/// Returns the shortfall if `system` misses `target` although both round to the same percentage.
pub fn hidden_shortfall(system: Probability, target: Probability) -> Option<String> {
    (!system.reaches(target) && system.percent() == target.percent()).then(|| shortfall(system, target))
}

/// Returns the target as a probability if the user has entered one. [`target`] falls back on a default instead.
pub fn entered_target(config: &AvailabilityConfig) -> Option<Probability> {
    config.target.is_some().then(|| target(config))
}

/// Returns the target as a probability.
pub fn target(config: &AvailabilityConfig) -> Probability {
    Spec::percent(config.target_or_default()).map_or(Probability::UP, |spec| Probability::from_spec(&spec))
}

/// Formats the simulated mean with its confidence interval.
pub fn interval(simulation: &Simulation) -> String {
    let mean = format::probability(simulation.mean());
    let outages = pluralise(usize::try_from(simulation.n_outages).unwrap_or(usize::MAX), "outage");
    match simulation.interval {
        Interval::Student { low, high } => {
            format!(
                "{outages}, mean {mean}, 95 % interval {} to {}",
                format::probability(low),
                format::probability(high)
            )
        }
        Interval::NoOutageSeen { rate_max_per_year } => {
            format!(
                "no outage seen; with 95 % confidence there are fewer than {} a year",
                significant(rate_max_per_year)
            )
        }
        Interval::OneYearOnly => format!("{outages}, mean {mean}; one year alone has no interval"),
    }
}

/// Says whether the closed form lies within the simulated interval.
pub fn agreement(exact: Probability, simulation: &Simulation) -> &'static str {
    match simulation.interval {
        Interval::Student { low, high } if exact.down <= low.down && exact.down >= high.down => {
            "The formula’s result lies within the interval."
        }
        Interval::Student { .. } if simulation.is_rough() => {
            "The formula’s result lies outside the interval. But the interval is rough, with fewer than 30 outages."
        }
        Interval::Student { .. } => {
            "The formula’s result lies outside the interval. That happens with 1 seed in 20. Try another seed."
        }
        Interval::NoOutageSeen { .. } => "Outages are too rare for a simulation. Trust the formula.",
        Interval::OneYearOnly => "",
    }
}

/// Formats the expected downtime per period, which may be none.
pub fn downtime(probability: Probability, period: Period, calendar: Calendar) -> String {
    match probability.downtime_in(period, calendar) {
        Tick::ZERO if probability.down > 0.0 => "under 1 µs".to_owned(),
        Tick::ZERO => "none".to_owned(),
        tick => tick.to_string(),
    }
}

/// Formats the downtime in its two largest units: `17 h 31 min`. It is that of a month if months have 30 days, and
/// otherwise that of a year.
pub fn headline_downtime(system: Probability, calendar: Calendar) -> String {
    let exact = system.downtime_in(if calendar == Calendar::Average { Period::Year } else { Period::Month }, calendar);
    if exact == Tick::ZERO && system.down > 0.0 {
        return "under 1 µs".to_owned();
    }
    format::leading_units(exact)
}

/// Formats the downtime as a phrase: `down 17 h 31 min a year`.
pub fn downtime_phrase(system: Probability, calendar: Calendar) -> String {
    let period = if calendar == Calendar::Average { "a year" } else { "in 30 days" };
    if system.down > 0.0 {
        format!("down {} {period}", headline_downtime(system, calendar))
    } else {
        "never down".to_owned()
    }
}

// --- The picture and the controls

pub const WORKING: &str = "Working";
pub const THE_SYSTEM: &str = "the system";
pub const THE_SHOP: &str = "the shop";
pub const DOWN_SO_FAR: &str = "Down so far: ";
pub const YEAR_PAUSED: &str = "Paused on 1 January, until you answer.";
pub const ANOTHER_YEAR: &str = "Simulate another year";
pub const SKIP_YEAR: &str = "Skip to the year’s end";
pub const YEAR_PLAYING: &str = "A year passes. It pauses only at its worst failures.";
pub const OF_THE_SYSTEM: &str = "[availability](term:availability) of the system";
pub const PER_YEAR: &str = "mean system downtime a year";
pub const PER_MONTH: &str = "system downtime in 30 days";
/// The labels of the slider for one component, a group and all components, and of its field: with and without repair.
pub const PERCENT_LABELS: [[&str; 4]; 2] = [
    [
        "Availability of this component",
        "Availability of each in this group",
        "Component availability",
        "Availability in percent",
    ],
    [
        "Reliability of this component",
        "Reliability of each in this group",
        "Reliability of every component",
        "Reliability in percent",
    ],
];
pub const MIXED: &str = "different values";
pub const PERCENT_EXPECTED: &str = "Enter a number from 0 to 100, such as 99.9.";

/// Truncates text with an ellipsis.
pub fn shorten(text: &str, chars_max: usize) -> String {
    if text.chars().count() > chars_max {
        text.chars().take(chars_max - 1).chain(['…']).collect()
    } else {
        text.to_owned()
    }
}

/// Says how many of a component's `n` instances have crashed.
pub fn n_down(n_down: usize, n: usize) -> String {
    if n == 1 { "down".to_owned() } else { format!("{n_down} of {n} down") }
}

/// Names a group's arrangement: `in series`, `in parallel` or `2 of 3`.
pub fn arrangement(config: &AvailabilityConfig, group: &Block) -> String {
    match (group, working::k_of_n(group)) {
        _ if group.as_bridge().is_some() => "bridge".to_owned(),
        (_, (_, n)) if config.diagram.as_standby(group).is_some() => format!("{n} in cold standby"),
        (Block::Series(_), _) => "in series".to_owned(),
        (Block::Parallel(_), _) => "in parallel".to_owned(),
        (_, (k, n)) => format!("{k} of {n}"),
    }
}

/// Names a group by its components: `web and db, in series`.
pub fn group_name(config: &AvailabilityConfig, group: &Block) -> String {
    let names = join_names(&group.drawn_components());
    match group {
        Block::Series(members) if members.iter().any(|member| !matches!(member, Block::Component(_))) => {
            format!("The branch with {names}")
        }
        _ => format!("{names}, {}", arrangement(config, group)),
    }
}

/// States the rule behind a block's formula.
pub fn rule(config: &AvailabilityConfig, block: &Block) -> String {
    if let Some([.., middle]) = block.as_bridge() {
        return format!("Weight two cases: {0} works, or {0} has failed.", component_label(&middle));
    }
    match working::k_of_n(block) {
        (_, 1) => "There is only one component.".to_owned(),
        (_, n) if config.diagram.as_standby(block).is_some() => {
            format!("A spare cannot fail while it waits. The group fails only when all {n} units are broken.")
        }
        (1, _) if config.mission.is_some() => "Any one is enough, so their chances of failing multiply.".to_owned(),
        (k, n) if k == n && config.mission.is_some() => {
            "Every stage is needed, so their reliabilities multiply.".to_owned()
        }
        (1, _) => "Any one is enough, so their unavailabilities multiply.".to_owned(),
        (k, n) if k == n => "Every stage is needed, so their availabilities multiply.".to_owned(),
        (k, n) => format!("Add up the cases in which at least {k} of the {n} are up."),
    }
}

/// Explains why the formulas do not apply. `by_formula` is the result that they would give, unless it is hidden.
pub fn dependence(dependence: &Dependence, config: &AvailabilityConfig, by_formula: Option<Probability>) -> String {
    let (cause, instead) = match dependence {
        Dependence::Shared(name) => (
            format!(
                "“{}” is shared, so failures are not independent and the simple product does not apply.",
                name.replace('_', " ")
            ),
            "It would give",
        ),
        Dependence::CommonCause => (
            format!("{}. It links {}.", beta_share(config), linked_groups(config).join("; another links ")),
            "Independent failures would give",
        ),
    };
    let wrong = by_formula.map(|value| format!(" {instead} {}.", working::digits(config)(value))).unwrap_or_default();
    cause + &wrong
}

/// Names the members of each group that has a common cause.
fn linked_groups(config: &AvailabilityConfig) -> Vec<String> {
    let structure = config.diagram.structure();
    let members = |group: &Vec<usize>| {
        let mut names: Vec<String> = group.iter().map(|it| component_label(&structure.instances[*it].name)).collect();
        names.dedup();
        match &names[..] {
            [only] => format!("the replicas of {only}"),
            _ => join_words(&names, "and"),
        }
    };
    structure.groups.iter().map(members).collect()
}

/// Says how much of the downtime is due to the causes that are drawn. `system` is `None` while it is hidden.
pub fn cause_share(config: &AvailabilityConfig, causes: &[Cause], system: Option<Probability>) -> String {
    let root = config.diagram.root();
    let stages = if matches!(root, Block::Series(_)) { root.children() } else { std::slice::from_ref(root) };
    let stops_system = causes.iter().all(|cause| stages.contains(&cause.group));
    let active = Probability::series(causes.iter().map(|cause| cause.availability)).down;
    let share = match system {
        Some(system) if stops_system && system.down > 0.0 => {
            format!(", and about {}\u{a0}% of the system’s", format::fixed(100.0 * active / system.down, 0))
        }
        _ => String::new(),
    };
    format!("{}{share}.", beta_share(config))
}

/// Says what β is a share of.
fn beta_share(config: &AvailabilityConfig) -> String {
    let whole = if has_unequal_members(config) {
        "the geometric mean of its components’ downtimes (an approximation)"
    } else {
        "each linked component’s downtime"
    };
    format!("A [common cause](term:common-cause) accounts for {}\u{a0}% of {whole}", config.beta)
}

/// Turns an error from the model into a sentence.
pub fn refusal(reason: &str) -> String {
    format!("That is not possible: {}.", reason.replace('`', ""))
}

/// Returns the caption. `exact` is `None` while a question hides the outcome.
pub fn caption(config: &AvailabilityConfig, exact: Option<&Evaluation>, selected: Option<&Block>) -> String {
    if let Some(last) = config.crashed.last() {
        return crash_caption(config, last);
    }
    let Some(exact) = exact else {
        return "Make your prediction to see the result.".to_owned();
    };

    let detail = match selected {
        Some(block) => about_selection(config, block),
        None => advice(exact),
    };
    format!("The system is up {} of the time. {detail}", format::probability(exact.system))
}

/// Says what has crashed, and whether the system survives. `last` is the id of the latest instance to crash.
fn crash_caption(config: &AvailabilityConfig, last: &str) -> String {
    let subject = match config.crashed.len() {
        1 => format!("“{}” has", instance_label(last)),
        n => format!("{n} components have"),
    };
    if !survives(&config.diagram, &config.crashed) {
        return format!("{subject} crashed and no spare can take over. Ana sees an [outage](term:downtime).");
    }

    let standby = standby_state(config, last);
    let why = standby.as_deref().unwrap_or(", but [redundancy](term:redundancy) keeps the system up");
    format!("{subject} crashed{why}.")
}

/// Names the idea that a selected block shows.
fn about_selection(config: &AvailabilityConfig, block: &Block) -> String {
    let diagram = &config.diagram;
    let sentence = match block {
        Block::Component(name) if is_single_point_of_failure(diagram, name) => {
            "This component is a [single point of failure](term:single-point-of-failure)."
        }
        Block::Component(_) => "This component has [redundancy](term:redundancy).",
        Block::Series(_) => "These blocks are [in series](term:series).",
        Block::Parallel(_) => "These blocks are [in parallel](term:parallel).",
        group if group.as_bridge().is_some() => "These blocks form a [bridge](term:bridge).",
        group if diagram.as_standby(group).is_some() => "These units are in [cold standby](term:cold-standby).",
        group => return format!("This group needs [{}](term:k-of-n) to be up.", arrangement(config, group)),
    };
    sentence.to_owned()
}

/// Says what to do next while nothing is selected.
fn advice(exact: &Evaluation) -> String {
    match weakest(exact).collect::<Vec<_>>()[..] {
        [name] if exact.components.len() > 1 => format!("Improve “{}” first.", component_label(name)),
        _ => "Press a component to change it.".to_owned(),
    }
}

/// Continues a sentence about a crash with the unit that runs, if the crashed one is in a standby group that has any.
fn standby_state(config: &AvailabilityConfig, crashed: &str) -> Option<String> {
    let name = config.diagram.instances().into_iter().find(|instance| instance.id == crashed)?.name;
    let units = config.diagram.standby_units(&name).map(|_| instance_ids(&config.diagram, &name))?;
    let running = units.iter().position(|id| !config.crashed.contains(id))?;
    Some(match (running, instance_label(&units[running])) {
        (0, label) => format!(", but the active unit, “{label}”, carries on"),
        (_, label) => format!(", so “{label}” leaves [cold standby](term:cold-standby) and starts to age"),
    })
}

/// Returns the caption of a mission, which compares the system with one component where their curves cross.
pub fn mission_caption(config: &AvailabilityConfig, mission: &MissionRun, selected: Option<&Block>) -> String {
    let name = reference_component(config, selected);
    let one = config.life(&name);
    let name = component_label(&name);
    let is_ahead = mission.reliability.down < one.reliability(mission.hours).down;
    match mission.model.crossover(one) {
        _ if !config.depends_on_time() => format!(
            "The system works with a probability of {}. For R(t), press a component and give it an MTTF under “…”.",
            precise_percent(mission.reliability)
        ),
        Some(at) if mission.hours < at && is_ahead => {
            format!("The system beats one “{name}” on this mission, but not on a mission longer than {}.", in_hours(at))
        }
        Some(at) if mission.hours >= at && !is_ahead => {
            format!("After {}, one “{name}” alone is more reliable than the whole system.", in_hours(at))
        }
        _ => format!(
            "Nothing is repaired. The system survives {} with a probability of {}.",
            in_hours(mission.hours),
            precise_percent(mission.reliability)
        ),
    }
}

/// Says how an open panel works together with the picture.
pub fn panel_caption(panel: Panel) -> &'static str {
    match panel {
        Panel::Replicas => "Press a component to count its replicas.",
        Panel::Mttf | Panel::Time | Panel::Fleet => "The working is about the diagram as it is drawn.",
        Panel::Working | Panel::Downtime => "Point at a step, or press it, to see its part of the diagram.",
        Panel::Cuts => "Press a component to crash it. The system is down once a whole [cut set](term:cut-set) is.",
        Panel::Solve => "Press a component to solve for it.",
    }
}

/// Explains the assumption of a step of the working.
pub fn assumption(name: &Name, works: bool) -> String {
    if works {
        format!("Suppose that {} works. You can then treat it as a plain wire.", component_label(name))
    } else {
        format!("Suppose that {} has failed. You can then leave it out of the diagram.", component_label(name))
    }
}

/// Says whether Ana's order goes through, in words that name none of the ideas that the story has yet to teach.
pub fn shop_state(config: &AvailabilityConfig) -> String {
    let down = crashed_names(config);
    match (config.crashed.len(), survives(&config.diagram, &config.crashed)) {
        (0, _) => "Every part is running, so Ana’s order goes through.".to_owned(),
        (1, true) => format!("{down} is down, but Ana’s order takes another path."),
        (1, false) => format!("{down} is down, so the shop is down."),
        (_, true) => format!("{down} are down, but Ana’s order takes another path."),
        (_, false) => format!("{down} are down, so the shop is down."),
    }
}

/// Says what has crashed, but not what follows from it.
pub fn crashes_so_far(config: &AvailabilityConfig) -> String {
    format!("{} {} crashed.", crashed_names(config), if config.crashed.len() == 1 { "has" } else { "have" })
}

fn crashed_names(config: &AvailabilityConfig) -> String {
    join_words(&config.crashed.iter().map(|id| format!("“{}”", instance_label(id))).collect::<Vec<_>>(), "and")
}

/// Sums up a simulated year. `subject` names the whole system.
pub fn year_summary(year: &Simulation, subject: &str) -> String {
    let n_failures: u64 = year.instances.iter().map(|instance| instance.n_outages).sum();
    let outcome = match year.system.down_total {
        Tick::ZERO => "never down".to_owned(),
        downtime => format!("down for {}", in_one_unit(downtime)),
    };
    let failed =
        if n_failures == 1 { "one part failed".to_owned() } else { format!("parts failed {n_failures} times") };
    format!("In this year, {failed}, and {subject} was {outcome}.")
}

/// Formats a duration in days, with one decimal place.
pub fn in_days(span: Tick) -> String {
    format!("{}\u{a0}days", fixed(span.0 as f64 / Tick::DAY.0 as f64, 1))
}

/// Formats a duration in its largest unit, with two or three significant digits: `3.65 days`, `53 min`.
pub fn in_one_unit(span: Tick) -> String {
    let units = [(Tick::DAY.0, "days"), (Tick::HOUR.0, "hours"), (Tick::MINUTE.0, "min"), (Tick::SECOND.0, "s")];
    // Up to two of a unit read better in the next smaller one.
    let Some((unit, name)) = units.into_iter().find(|(unit, _)| span.0 >= 2 * unit) else { return span.to_string() };
    let number = span.0 as f64 / unit as f64;
    let decimals = u32::from(number < 10.0) + u32::from(unit == Tick::DAY.0);
    format!("{}\u{a0}{name}", fixed(number, decimals))
}

/// Labels a row whose outages are not drawn one by one.
pub fn too_many_to_draw(timeline: &OutageTimeline) -> String {
    format!("{} short outages", format::format_thousands(timeline.n_outages))
}

/// Counts the system's outages in the simulated year, unless they are hidden.
pub fn year_tally(system: Option<&OutageTimeline>) -> String {
    let Some(system) = system else {
        return "One simulated year".to_owned();
    };
    if system.n_outages == 0 {
        return "One simulated year: no outages".to_owned();
    }
    let outages = pluralise(system.n_outages as usize, "outage").replace(' ', "\u{a0}");
    let omitted = if system.n_omitted() > 0 { ", too many to draw" } else { "" };
    format!("One simulated year: [{outages}](term:downtime){omitted}")
}

/// Gives the time to repair, on which the number of outages depends, if all components share the default one.
pub fn repair_note(config: &AvailabilityConfig) -> String {
    // A component that is never up is never repaired either.
    let ignores_default = |name: &Name| {
        config.own_mttr(name).is_some()
            || config.diagram.spec(name).is_some_and(|spec| Probability::from_spec(spec).up == 0.0)
    };
    if config.diagram.names().iter().any(ignores_default) {
        String::new()
    } else {
        format!(" (MTTR\u{a0}{})", config.mttr)
    }
}

/// Names the components whose own time to repair takes the place of the default one, if there are any.
pub fn own_repair_times(config: &AvailabilityConfig) -> Option<String> {
    let own_time = |name: &Name| Some(format!("“{}” ({})", component_label(name), config.own_mttr(name)?));
    let own: Vec<String> = config.diagram.names().iter().filter_map(own_time).collect();
    let has = if own.len() == 1 { "has its own MTTR" } else { "have their own MTTRs" };
    let names = join_words(&own, "and");
    (!own.is_empty()).then(|| format!("This does not apply to {names}, which {has}. Press a component to change it."))
}

// --- Redundancy prompts

pub const PROMPTS: &str = "Is the redundancy real?";
pub const CACHE_WARNING: &str = "A cache holds only data that was requested before.";
pub const QUEUE_WARNING: &str = "A queue stores requests, but cannot answer them.";

/// Joins names for a sentence: `a, b and c`.
fn join_names(names: &[Name]) -> String {
    join_words(&names.iter().map(component_label).collect::<Vec<_>>(), "and")
}

pub fn ask_members(members: &[String]) -> String {
    let names = if members.len() > 4 { format!("the {} branches", members.len()) } else { join_words(members, "and") };
    format!("How many of {names} must be up to carry the load?")
}

pub fn ask_replicas(name: &str) -> String {
    format!("How many replicas of {name} must be up to carry the load?")
}

pub fn ask_spare(one: &Name, other: &Name) -> String {
    let [one, other] = [one, other].map(component_label);
    format!("Is {one} a spare for {other}, or does {other} need it?")
}

/// Returns the label of an answer to a redundancy prompt.
pub fn answer(needed: u8, n: u8, is_about_spare: bool) -> String {
    match (needed, n) {
        (1, _) if is_about_spare => "It is a spare: one of them is enough".to_owned(),
        (1, _) => "One is enough".to_owned(),
        (2, 2) => "Both are needed".to_owned(),
        (k, n) if k == n => format!("All {n} are needed"),
        (k, _) => format!("{k} are needed"),
    }
}

pub const TOOLBAR_LABEL: &str = "Edit the diagram";
pub const SELECTED: &str = "Selected";
pub const SERIES_HINT: &str =
    "A series is up only while every block in it is up. Select a block in the picture to change it.";
pub const BRIDGE_HINT: &str =
    "A bridge has two lines and a link between them. Select a component in the picture to change it.";
pub const N_UNITS: &str = "Units, including the active one";
pub const NEEDED: &str = "How many are needed";
pub const N_REPLICAS: &str = "Replicas";
pub const NAME: &str = "Name";
pub const INPUT_MODE: &str = "Enter as";
pub const VALUE: &str = "Value";
pub const SAME_COMPONENT: &str = "Same component as";
pub const NO_OTHER: &str = "no other";

/// Returns the text after a group's k field.
pub fn of_members(n: u8) -> String {
    format!("of {n} blocks")
}

/// Returns the label of an input mode.
pub fn input_mode(input_mode: InputMode) -> &'static str {
    match input_mode {
        InputMode::Percent => "Percentage",
        InputMode::Nines => "Number of nines",
        InputMode::Downtime => "Downtime",
        InputMode::Mtbf => "MTBF and MTTR",
        InputMode::Mttf => "MTTF",
        InputMode::Rate => "Failure rate",
        InputMode::Log => "Log of outages",
    }
}

/// Returns example input for a mode.
pub fn input_mode_hint(mode: InputMode) -> &'static str {
    match mode {
        InputMode::Percent => "such as 99.9% mttr 30m",
        InputMode::Nines => "such as 3 or 3.5",
        InputMode::Downtime => "such as 5m/week; year, month, week or day",
        InputMode::Mtbf => "such as mtbf 1000h mttr 4h",
        InputMode::Mttf => "such as 2000h",
        InputMode::Rate => "such as 0.0002/h; h, d or year",
        InputMode::Log => "such as 1h, 2h, 5h in 200h",
    }
}

/// Formats a component's availability in all input modes.
pub fn same_as(config: &AvailabilityConfig, name: &Name, spec: &Spec) -> String {
    if config.mission.is_some() {
        return match config.life(name).mttf() {
            Some(mttf) => format!("MTTF {}. For a fixed probability, enter only a percentage.", in_hours(mttf)),
            None => "A fixed probability, whatever the mission time.".to_owned(),
        };
    }
    let probability = Probability::from_spec(spec);
    let mttr = spec.mttr().unwrap_or(config.mttr);
    let failure_text = match at_repair_time(probability, mttr) {
        Some(_) if probability.up <= 0.0 => "never works".to_owned(),
        Some(failure_text) => format!("fails every {}, repaired in {mttr} on average", failure_text.mtbf),
        None => return format!("{} · {} nines · never fails", format::probability(probability), nines(probability)),
    };
    let down = downtime(probability, Period::Year, config.calendar);
    format!("{} · {} nines · down {down} a year · {failure_text}", format::probability(probability), nines(probability))
}

/// Formats a notation error with its position.
pub fn notation_error(at: usize, problem: &str) -> String {
    format!("Character {}: {problem}. The picture shows the last valid diagram.", at + 1)
}

pub const RESULT: &str = "Result";
pub const DETAILS: &str = "Detailed tables: importance, nines and reliability";
pub const AVAILABILITY: &str = "Availability";
pub const PERIOD: &str = "Period";
pub const DOWNTIME: &str = "Expected downtime";
pub const IMPROVE: &str = "Which component to improve first";
pub const COMPONENT: &str = "Component";
pub const GAIN: &str = "Downtime saved per year if it never failed";
pub const IMPORTANCE: &str = "Birnbaum importance";
pub const IMPROVE_HINT: &str = "The importance is the chance that the whole system depends on this component at a given moment (Birnbaum 1969). Multiply it by the component’s unavailability to get the downtime saved.";
pub const YEAR: &str = "A simulated year";
pub const AS_DAYS: &str = "The average downtime as days of a year (the dates are only an illustration; after a change, the days that it saved are dashed)";
pub const YEAR_HINT: &str = "This is the year under the diagram, with a row for every replica. The times between failures and the repair times are random, with exponential distributions. The same link always gives the same year. Each year starts in the steady state.";
pub const YEAR_TABLE: &str = "The first year as a table";
pub const OUTAGES: &str = "Outages";
pub const DOWN: &str = "Total downtime";
pub const REPLICAS: &str = "How many replicas do you need?";
pub const TARGET: &str = "Target";
pub const TARGET_HINT: &str = "Such as 99.99. Leave it empty for no target.";
pub const FAILURES: &str = "Failures and repairs";
pub const TARGET_PERCENT: &str = "Target, in percent";
pub const RELIABILITY: &str = "Reliable or available?";
pub const MTTR_EACH: &str = "Each outage lasts (MTTR)";
pub const MTBF_BETWEEN: &str = "Time between outages (MTBF)";
pub const MONTH_WITHOUT: &str = "Chance of a month without failure";
pub const RELIABILITY_HINT: &str = "All rows have the same availability, A = MTBF / (MTBF + MTTR). But their reliability differs: R(t) = e^(−t/MTBF) at a constant failure rate.";
pub const NONE: &str = "–";
pub const NINES: &str = "The table of nines";
pub const HERE: &str = " ← this system";
pub const NINES_HINT: &str =
    "* Some tables say 1 min 5 s a week for four nines. But 604,800 s × 0.0001 is 60.48 s: 1 min 0.5 s.";

/// Outage frequencies for the reliability table, each with its outages in a period.
pub const RATES: [(&str, f64, Period); 6] = [
    ("1 in 10 years", 0.1, Period::Year),
    ("1 a year", 1.0, Period::Year),
    ("1 a month", 1.0, Period::Month),
    ("1 a week", 1.0, Period::Week),
    ("1 a day", 1.0, Period::Day),
    ("1 an hour", 24.0, Period::Day),
];

/// Returns the table heading for a period.
pub fn per(period: Period) -> String {
    format!("per {}", period.word())
}

/// Formats the result's number of nines.
pub fn nines_sentence(probability: Probability) -> String {
    if probability.down > 0.0 {
        format!(
            "An availability of {} is {} nines: −log₁₀ of the unavailability.",
            format::probability(probability),
            nines(probability)
        )
    } else {
        "The system is never down.".to_owned()
    }
}

/// Says whether the target is met, and gives its downtime budget.
pub fn target_verdict(system: Probability, config: &AvailabilityConfig) -> String {
    let is_met = is_met(system, config);
    let verb = if is_met { "✓ Meets" } else { "✗ Misses" };
    let verdict = format!("{verb} the target of {}\u{a0}%", config.target_or_default());
    if config.mission.is_some() {
        return verdict;
    }

    let target = target(config);
    let period = if config.calendar == Calendar::Average { Period::Year } else { Period::Month };
    if is_met {
        format!("{verdict} ({} a {})", downtime(target, period, config.calendar), period.word())
    } else {
        let excess = downtime(Probability::from_down(system.down - target.down), period, config.calendar);
        format!("{verdict} by {excess} a {}", period.word())
    }
}

/// Explains that a component which appears several times is one component.
pub fn shared_remark(name: &str, n: usize) -> String {
    format!(
        "{name} appears {n} times and is one component. When it is down, it is down everywhere. If you mean two components, rename one."
    )
}

/// Formats the yearly downtime saved if the component never failed.
pub fn gain(component: &ComponentResult, calendar: Calendar) -> String {
    if component.gain > 0.0 {
        downtime(Probability::from_down(component.gain), Period::Year, calendar)
    } else {
        "none".to_owned()
    }
}

/// Explains β, and says how many groups it applies to.
pub fn beta_hint(n_groups: usize) -> String {
    match n_groups {
        0 => format!(
            "β changes nothing here. It links only replicas, and single components in parallel. For two copies of a \
             whole branch, write “1 of 2 (app 99.9% > db 99.5%)”. {BETA_HINT}"
        ),
        n => format!("{BETA_HINT} It applies to {} here.", pluralise(n, "redundant group")),
    }
}

/// Formats a component's name with its number of replicas.
pub fn component_name(component: &ComponentResult) -> String {
    match component.n_instances {
        1 => component_label(&component.name),
        n => format!("{} × {n}", component_label(&component.name)),
    }
}

/// Formats a row header of the table of nines.
pub fn nines_row(probability: Probability, is_here: bool) -> String {
    format!("{}{}", format::probability(probability), if is_here { HERE } else { "" })
}

/// Formats a cell of the table of nines, with an asterisk on the one that is often misprinted.
pub fn nines_cell(n: u32, probability: Probability, period: Period, calendar: Calendar) -> String {
    let mark = if n == 4 && period == Period::Week { "*" } else { "" };
    format!("{}{mark}", downtime(probability, period, calendar))
}

/// Formats a row label of the simulated year.
pub fn bars_name(name: &str) -> String {
    match name {
        "" => THE_SYSTEM.to_owned(),
        name => shorten(&instance_label(name), 13),
    }
}

/// Returns the text alternative of the simulated year.
pub fn year_label(simulation: &Simulation) -> String {
    let system = &simulation.system;
    let outages = pluralise(usize::try_from(system.n_outages).unwrap_or(usize::MAX), "outage");
    format!("One simulated year: the system has {outages} and is down for {} in all", system.down_total)
}

/// Summarises all simulated years.
pub fn years_sentence(simulation: &Simulation) -> String {
    format!("{}: {}.", pluralise(simulation.n_years() as usize, "simulated year"), interval(simulation))
}

/// States the exact result, for comparison with the simulation.
pub fn closed_form(run: &AvailabilityRun) -> String {
    match &run.exact {
        Ok(exact) => format!("The formula gives {} (rounded).", format::probability(exact.system)),
        Err(error) => error.to_string(),
    }
}

/// Introduces the reliability table.
pub fn reliability_intro(system: Probability, calendar: Calendar) -> String {
    format!(
        "There are many ways to reach {}. Each row is down for {} a year:",
        format::probability(system),
        downtime(system, Period::Year, calendar)
    )
}

/// Returns 10⁻ⁿ, for the rows of the table of nines.
pub fn ten_to_the_minus(n: u32) -> f64 {
    [1.0, 1e-1, 1e-2, 1e-3, 1e-4, 1e-5, 1e-6].get(n as usize).copied().unwrap_or(1e-7)
}

/// Describes the `availability_min` condition.
pub fn goal_availability(percent: &str, shortfall: Option<String>) -> String {
    let missed = shortfall.map(|shortfall| format!(" (missed by {shortfall})")).unwrap_or_default();
    format!("At least {percent}\u{a0}% available{missed}")
}

/// Describes the `needs` condition.
pub fn goal_needs(stems: &[&str]) -> String {
    match stems {
        [stem] => format!("A component whose name starts with “{stem}” is needed"),
        _ => format!("Every path needs {}", stems.join(" and ")),
    }
}

/// Describes the `crashes_survived_min` condition.
pub fn goal_crashes(min: usize) -> String {
    format!("Crash {}, and keep the system up", pluralise(min, "component"))
}

/// Describes the `components_max` condition, with the current count.
pub fn goal_components(max: usize, n: usize) -> ConditionText {
    ConditionText::now(format!("At most {max} components"), n)
}

/// Describes the `component_availability_max` condition.
pub fn goal_component(percent: &str) -> String {
    format!("No component better than {percent}\u{a0}%")
}

/// Describes the `beta_min` condition.
pub fn goal_beta(percent: &str) -> String {
    format!("Common cause β of at least {percent}\u{a0}%")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn a_component_that_never_fails_or_never_works_has_no_mean_times() {
        for (query, expected) in [("d=web 0%", "a year · never works"), ("d=web 100%", "nines · never fails")] {
            let config: AvailabilityConfig = scene::parse(query);
            let names = config.diagram.root().drawn_components();
            let text = same_as(&config, &names[0], config.diagram.spec(&names[0]).expect("a rated component"));
            assert!(text.ends_with(expected), "{query}: {text}");
        }
    }
}
