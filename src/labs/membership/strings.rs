//! UI strings and text report of the failure-detector lab.

use faultline_model::ids::Endpoint;
use faultline_model::maths::membership::{Intervals, accused, between_accusations, rounds_until_asked};
use faultline_model::maths::probability::Chance;
use faultline_model::protocols::membership::{Beliefs, Death, State};
use faultline_model::scenario::ms;
use faultline_model::tick::Tick;
use faultline_model::trace::Event;

use super::large_cluster::{Means, sampled};
use super::run::Watched;
use super::settings::{MembershipConfig, Way};
use super::svg::Moment;
use crate::lab_kit::sim::{scenario, strings as labels};
use crate::platform::jobs::Words;
use crate::platform::query_values::millionths;
use crate::ui::format::{fixed, grouped};
use crate::viz::strings::called;
use crate::viz::verdicts::{Standing, VerdictLine};

pub const STAGE: &str = "What the servers believe";
pub const CONTROLS: &str = "Story and settings";
pub const STAGES: &str = "How soon a crash is known";
pub const CROWD: &str = "More servers";
pub const DETECTOR: &str = "How servers notice a silence";
pub const NETWORK: &str = "Network";

pub const SERVERS: &str = "Servers";
pub const WAY: &str = "Who watches whom";
pub const HELPERS: &str = "Helpers that also ask";
pub const PATIENCE: &str = "Patience with a suspect (× interval)";
pub const EVERY: &str = "Ask, or send a heartbeat, every";
pub const ANSWER: &str = "Ask the helpers after";
pub const SILENCE: &str = "Taken for dead after a silence of";
pub const PHI: &str = "Taken for dead at φ";
pub const INTERVALS: &str = "Times between heartbeats are assumed to be";
pub const LATENCY: &str = "A message takes";
pub const LATENCY_HINT: &str = "10ms, 5ms..40ms (even), exp 10ms (exponential)";
pub const LOSS: &str = "Messages lost, in percent";
pub const CROWD_SIZE: &str = "Servers in the larger cluster";

// Labels in the visualisation.
pub const SUSPECTS: &str = "suspects";
pub const SAYS_DEAD: &str = "says: it is dead";
pub const IS_WRONG: &str = "is wrong";
pub const HERE: &str = "I’m here!";
/// Title of the tab with the view matrix.
pub const BELIEFS: &str = "Who believes what";
pub const EACH_ROW: &str = "Each row is what one server believes";
pub const ALIVE: &str = "alive";
pub const SUSPECTED: &str = "suspected";
pub const DEAD: &str = "dead";
pub const WRONG: &str = "wrong";
pub const STUCK: &str = "stuck";
pub const SLOW: &str = "slow";

pub const FIRST_SUSPECTED: &str = "first suspected";
pub const FIRST_DECLARED: &str = "first declared dead";
pub const ALL_KNOW: &str = "known to all";
pub const NOT_YET: &str = "–";

pub const HOLD: &str = "Hold up its messages";
pub const RELEASE: &str = "Let its messages through";

pub const TRYING: &str = "Crashing a server again and again …";
pub const ONLY_SWIM: &str = "Only the servers that ask each other are tried in a larger cluster.";
pub const WORK: Words =
    Words { doing: "Running …", stopped: "Stopped: not all runs are done.", stop: "Stop", go_on: "Go on" };

pub const GOAL_WRONG: &str = "Living servers taken for dead";
pub const GOAL_CRASHES: &str = "Crashes";
pub const GOAL_KNOWN: &str = "Crashes known to all, in ms";
pub const GOAL_STUCK: &str = "A server’s messages held up, in ms";

pub fn way(way: Way) -> &'static str {
    match way {
        Way::Swim => "Each asks one other at a time (SWIM)",
        Way::TimeOut => "All listen to all, with a time-out",
        Way::Accrual => "All listen to all, with φ",
    }
}

pub fn intervals(intervals: Intervals) -> &'static str {
    match intervals {
        Intervals::Normal => "near their mean (normal)",
        Intervals::Exponential => "anything (exponential)",
    }
}

fn letter(server: usize) -> String {
    called(Endpoint::Replica(server as u8))
}

/// Formats a duration in seconds with one decimal: `6.2 s`.
pub fn seconds(time: Tick) -> String {
    let tenths = (time.0 + 50_000) / 100_000;
    format!("{}.{} s", tenths / 10, tenths % 10)
}

/// Formats a count out of a total: `3 of 9`.
pub fn n_of(n: usize, all: usize) -> String {
    format!("{n} of {all}")
}

/// Returns the caption under the count of nodes that declare `server` dead.
pub fn take_for_dead(server: usize) -> String {
    format!("say: {} is dead", letter(server))
}

/// Names the crash from which the detection times are measured.
pub fn since(last: Option<&Death>) -> String {
    last.map_or_else(
        || "No server has crashed.".to_owned(),
        |death| format!("After {} crashed:", letter(death.replica.into())),
    )
}

/// Describes a node and how the others see it: `D is down. Suspected by 3 of the others, taken for dead by 2`.
pub fn server(moment: &Moment, at: usize) -> String {
    let name = letter(at);
    let is = match (moment.is_up(at), moment.trouble(at)) {
        (false, _) => "is down".to_owned(),
        (true, "") => "is up".to_owned(),
        (true, trouble) => format!("is {trouble}"),
    };
    let count = |state| moment.believed(at).filter(|believed| *believed == state).count();
    match (count(State::Suspected), count(State::Dead)) {
        (0, 0) => format!("{name} {is}. Nobody suspects it"),
        (suspects, 0) => format!("{name} {is}. Suspected by {suspects} of the others"),
        (0, dead) => format!("{name} {is}. Taken for dead by {dead} of the others"),
        (suspects, dead) => format!("{name} {is}. Suspected by {suspects} of the others, taken for dead by {dead}"),
    }
}

/// Describes the visualisation for screen readers.
pub fn picture(moment: &Moment) -> String {
    let is_plain = |at: &usize| {
        moment.is_up(*at) && moment.trouble(*at).is_empty() && moment.believed(*at).all(|it| it == State::Alive)
    };
    let others: Vec<String> = (0..moment.n).filter(|at| !is_plain(at)).map(|at| server(moment, at)).collect();
    match others.len() {
        0 => format!("{} servers take each other for alive.", moment.n),
        n if n == moment.n => others.join(". ") + ".",
        _ => others.join(". ") + ". The rest are up, and nobody suspects them.",
    }
}

// --- Verdicts and the report

/// Returns verdicts on the two properties of a failure detector: completeness and accuracy.
pub fn verdicts(beliefs: &Beliefs) -> Vec<VerdictLine> {
    let (complete, known) = match beliefs.is_complete() {
        None => (Standing::NotTested, "No server has crashed for good.".to_owned()),
        Some(true) => (Standing::Kept, "All others took each crashed server for dead.".to_owned()),
        Some(false) => (Standing::Broken, "Not all servers knew of each crash when the run ended.".to_owned()),
    };
    let first = beliefs.alarms.first();
    let wrong = first.map_or_else(
        || "No living server was taken for dead.".to_owned(),
        |alarm| {
            let (by, about) = (letter(alarm.by.into()), letter(alarm.about.into()));
            let others = match beliefs.alarms.len() {
                1 => String::new(),
                n => format!(" So were {} others.", n - 1),
            };
            format!("{about} was alive when {by} took it for dead.{others}")
        },
    );
    let accurate = if first.is_some() { Standing::Broken } else { Standing::Kept };
    vec![
        VerdictLine {
            name: "Every crash is noticed by all".to_owned(),
            standing: complete,
            sentence: known,
            show_at: None,
        },
        VerdictLine {
            name: "Nobody is buried alive".to_owned(),
            standing: accurate,
            sentence: wrong,
            show_at: first.map(|alarm| alarm.at),
        },
    ]
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(config: &MembershipConfig, watched: &Watched) -> String {
    let Watched { experiment, beliefs, n_asked, n_sent } = watched;
    let recording = &*experiment.recording;
    let mut lines = vec![format!("Servers: {}", config.servers)];
    lines.extend(scenario::missing(recording.steps(), config.servers));
    lines.extend(beliefs.deaths.iter().map(death));
    let complete = match beliefs.is_complete() {
        None => "not tested",
        Some(true) => "yes",
        Some(false) => "no",
    };
    lines.push(format!("Every crash known to all: {complete}"));
    let wrong: Vec<String> = beliefs.alarms.iter().map(|alarm| format!("r{}", alarm.about)).collect();
    let names = if wrong.is_empty() { String::new() } else { format!(" ({})", wrong.join(", ")) };
    lines.push(format!("Living servers taken for dead: {}{names}", wrong.len()));
    lines.push(format!("Living servers suspected: {} times", beliefs.n_false_suspicions));
    let (asked, sent) = (watched.a_second(*n_asked), watched.a_second(*n_sent));
    lines.push(format!("Questions and heartbeats: {asked} a second; messages in all: {sent} a second"));
    lines.extend(sampled(config).map(|means| crowd(config.crowd, &means)));
    if config.way == Way::Swim {
        lines.push(closed_forms(config));
    }
    lines.push("Log:".to_owned());
    let is_told = |event: &&Event| {
        let is_routine = event.what.message().is_some_and(|message| recording.is_routine(message));
        recording.is_told(event) && !is_routine
    };
    lines.extend(
        recording
            .events()
            .iter()
            .filter(is_told)
            .map(|event| format!("{:<7} {}", ms(event.at), recording.sentence(event))),
    );
    if recording.is_cut_short() {
        lines.push(labels::CUT_SHORT.to_owned());
    }
    lines.join("\n")
}

/// Formats the detection of a crash: `r3 crashed: suspected after 2.0 s, declared dead after 6.0 s, known to all after
/// 6.2 s`.
fn death(death: &Death) -> String {
    let after = |stage: Option<Tick>, name: &str| match stage {
        Some(at) => format!("{name} after {}", seconds(Tick(at.0.saturating_sub(death.at.0)))),
        None => format!("not {name}"),
    };
    format!(
        "r{} crashed: {}, {}, {}",
        death.replica,
        after(death.suspected, "suspected"),
        after(death.declared, "declared dead"),
        after(death.known, "known to all")
    )
}

// --- Large clusters and closed forms

/// Describes the mean detection times in a cluster of `n` nodes, with their 95 % confidence intervals.
pub fn crowd(n: u32, means: &Means) -> String {
    let [suspected, declared, known, in_step] =
        means.map(|mean| format!("{} s (±{})", fixed(mean.value, 1), fixed(mean.half, 1)));
    format!(
        "Among {} servers, a crash is suspected after {suspected}, declared after {declared}, and known to all after \
         {known}. The servers pass the news on at different moments. If all did so at the same moments, all would know \
         after {in_step}.",
        grouped(n.into())
    )
}

/// Describes the closed forms for the time until a crashed node is first probed and the time between false accusations.
pub fn closed_forms(config: &MembershipConfig) -> String {
    let loss = Chance::from_up(f64::from(millionths(config.loss)) / 1e6);
    let every = between_accusations(accused(loss, config.helpers), config.crowd, config.interval);
    let healthy = match every.is_finite() {
        true => format!("some healthy server is accused every {}", lasts(every)),
        false => "no healthy server is accused, because no message is lost".to_owned(),
    };
    format!(
        "By the formulas for {} servers: somebody asks a crashed one within {} intervals on average, and {healthy}.",
        grouped(config.crowd.into()),
        fixed(rounds_until_asked(config.crowd), 2)
    )
}

/// Formats a duration: `0.5 s`, `13 s`, `2 h 17 min`, `140 days`.
fn lasts(seconds: f64) -> String {
    let whole = (seconds + 0.5) as u64;
    match whole {
        0..10 => format!("{} s", fixed(seconds, 1)),
        10..120 => format!("{whole} s"),
        120..7_200 => format!("{} min", (whole + 30) / 60),
        7_200..172_800 => format!("{} h {} min", (whole + 30) / 3_600, (whole + 30) % 3_600 / 60),
        _ => format!("{} days", grouped(whole / 86_400)),
    }
}

/// Describes the message load per interval in the absence of faults.
pub fn messages(config: &MembershipConfig) -> String {
    let n = u64::from(config.servers);
    match config.way {
        Way::Swim => format!("{n} servers ask {n} questions in each interval: one each."),
        _ => format!("{n} servers send {} heartbeats in each interval: {} each.", n * (n - 1), n - 1),
    }
}
