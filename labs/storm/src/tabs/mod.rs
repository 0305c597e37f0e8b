//! Lazy-loaded chunk of the retry storm lab: the tabs.

mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::{fields, service_form};
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::run_pages::timeline_page::{LOG, RESULTS, TimelineTabProps};
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_model::statistics::confidence::Mean;
use faultline_model::topics::retry_storm::contention::BackoffStrategy;
use faultline_model::topics::retry_storm::{Incident, Recovery, SLOT};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{fixed, format_thousands, percent_rounded_down, short_seconds};
use faultline_platform::jobs::{self, use_job_if};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{button, client_only, hint, panel};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus, verdicts};
use yew::prelude::*;

use self::theory::theory;
use super::run::challenge::measures;
use super::run::mitigations::{MITIGATIONS, Mitigation, TrialResult, TrialsJob, contention_results};
use super::run::{Run, run_settings, stays_stalled};
use super::settings::StormConfig;
use super::strings;

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: "Running each remedy ten times …",
    stopped: strings::STOPPED,
    stop: strings::STOP,
    resume: strings::RESUME,
};

/// A run together with its session.
#[derive(Clone)]
pub struct StormRun {
    pub session: Session<StormConfig>,
    /// The latest run, which may lag behind the session's settings.
    pub run: Rc<Run>,
}

/// Props of the lazy-loaded views.
pub type StormTabProps = TimelineTabProps<StormRun>;

const GUARANTEES: &str = "Guarantees";

fn guarantees(StormTabProps { run, page }: &StormTabProps) -> Html {
    let lines = verdict_lines(&run.run);
    panel("guarantees", GUARANTEES, vec![verdicts(&lines, &page.playhead)])
}

/// Returns a verdict for each guarantee, violations first.
fn verdict_lines(run: &Run) -> Vec<VerdictLine> {
    let mut lines = vec![recovery_verdict(run), waste_verdict(run), load_verdict(run)];
    if run.settings().breaker.is_some() {
        lines.push(breaker_verdict(run));
    }

    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// A recovery within this time after the incident counts as immediate.
const RECOVERY_TIME_MAX: Tick = Tick::from_secs(5);

/// Judges whether goodput returns in time after the incident, and adds the likely reasons if it does not.
fn recovery_verdict(run: &Run) -> VerdictLine {
    let settings = run.settings();
    let is_chance = run.recovers_by_chance();
    let is_quick = match run.goodput_recovery() {
        Recovery::NeverDown => true,
        Recovery::After(after) => after <= RECOVERY_TIME_MAX,
        Recovery::StillDown => false,
    };
    let has_recovered = is_quick && !is_chance;

    let sentence = format!("Recovered: {}.", run_recovered(run));
    let mut line = verdict(run, "The service recovers when the incident ends", has_recovered, sentence);
    if settings.incident_end() >= settings.end {
        line.status = VerdictStatus::NotTested;
        line.sentence = "The run ends before the incident does.".to_owned();
    }
    if has_recovered {
        return line;
    }

    if !is_chance && matches!(run.outcome.recovery, Recovery::After(_)) {
        line.sentence += &format!(" The limit for this guarantee is {}.", short_seconds(RECOVERY_TIME_MAX));
    }
    if run.times_out_when_healthy() {
        line.sentence += &format!(" {}", strings::timeout_too_short(settings));
    }
    if run.sheds_when_healthy() {
        line.sentence += " The queue limit is so low that requests were rejected even before the incident.";
    }
    line
}

fn run_recovered(run: &Run) -> String {
    if run.recovers_by_chance() {
        strings::NEVER_HEALTHY.to_owned()
    } else {
        strings::recovered(run.goodput_recovery())
    }
}

/// Builds a verdict. A violation is shown at the end of the incident, if the run gets that far.
fn verdict(run: &Run, name: &str, holds: bool, sentence: String) -> VerdictLine {
    let end = run.settings().incident_end();
    VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: (!holds && end < run.settings().end).then_some(end),
    }
}

/// Highest acceptable share of wasted work or of needlessly blocked calls, in thousandths.
const WASTE_MAX: u32 = 100;

fn waste_verdict(run: &Run) -> VerdictLine {
    let wasted = run.outcome.wasted_permille();
    let share = percent_rounded_down(wasted, 1_000);
    let sentence = format!("{share} of the work went on requests that had already timed out.");
    verdict(run, "Little work is wasted", wasted <= WASTE_MAX, sentence)
}

/// Highest acceptable load amplification, in attempts per 1,000 requests.
const LOAD_MAX: u32 = 1_200;

fn load_verdict(run: &Run) -> VerdictLine {
    let load = run.outcome.load_permille();
    let limit = strings::times(LOAD_MAX);
    let sentence =
        format!("Clients made {} attempts per request. The limit for this guarantee is {limit}.", strings::times(load));
    verdict(run, "Retries add little load", load <= LOAD_MAX, sentence)
}

fn breaker_verdict(run: &Run) -> VerdictLine {
    let blocked = blocked_permille(run);
    let share = percent_rounded_down(blocked, 1_000);
    let sentence = format!("It blocked {share} of all requests while the service was up.");
    verdict(run, "The circuit breaker blocks only requests that would fail", blocked <= WASTE_MAX, sentence)
}

/// Returns the share of calls, in thousandths, that the circuit breaker blocked while the service was at least partly
/// available.
fn blocked_permille(run: &Run) -> u32 {
    let outcome = &run.outcome;
    let is_down =
        |at: usize| matches!(run.incident_at(Tick(at as u64 * SLOT.0)), Some(Incident::Stopped | Incident::Down));
    let slots = outcome.slots.iter().enumerate().filter(|(at, _)| !is_down(*at));
    let blocked: u64 = slots.map(|(_, slot)| u64::from(slot.n_short_circuited)).sum();
    (blocked * 1_000 / outcome.sum(|slot| slot.n_arrivals).max(1)) as u32
}

static TABS: TabSet<StormTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(props.run.run.settings())),
        section(Tab::Theory, strings::MITIGATIONS, mitigations_tab),
        section(Tab::Run, GUARANTEES, guarantees),
        section(Tab::Run, RESULTS, results_tab),
        section(Tab::Run, LOG, |props| props.page.log(short_seconds)),
        section(Tab::Settings, "Clients · Incident", |props| client_only(|| settings_tab(&props.run.session))),
        section(Tab::Settings, service_form::SUMMARY, |props| service_form::own_numbers(&props.run.session)),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.run.session)),
    ],
    condition: |StormTabProps { run, .. }, name, value| measures().evaluate(name, value, run.run.settings(), &run.run),
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(&props.run.run),
};

pub fn render_tabs(props: &StormTabProps) -> Html {
    props.render_tabs(&TABS)
}

fn mitigations_tab(StormTabProps { run, page }: &StormTabProps) -> Html {
    let is_open = page.layout.is_open(Tab::Theory);
    let base = StormConfig { at: None, trace: None, ..run.session.config.clone() };
    client_only(|| html! { <Mitigations session={run.session.clone()} {base} {is_open} /> })
}

fn results_tab(StormTabProps { run, .. }: &StormTabProps) -> Html {
    let rows = result_rows(&run.run).into_iter().map(|[name, result]| row(name, vec![result]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&["Measure", "Result"]), rows.collect())])
}

/// Returns the rows of the results table as (name, value).
fn result_rows(run: &Run) -> Vec<[String; 2]> {
    let settings = run.settings();
    let outcome = &run.outcome;
    let [asked, answered, failed, rest @ .., by_formula, shortest] =
        strings::measures(run).map(|(name, _, value)| [name.to_owned(), value]);
    let n_open =
        outcome.sum(|slot| slot.n_arrivals).saturating_sub(outcome.sum(|slot| slot.n_answered + slot.n_failed));
    let waiting = ["Clients still waiting when the run ends".to_owned(), format_thousands(n_open)];
    let has_incident = settings.reaches_incident();
    let recovered = if has_incident { run_recovered(run) } else { strings::NO_INCIDENT.to_owned() };
    let by_formula = has_incident.then_some(by_formula);
    let rest = rest.into_iter().chain(by_formula).chain([shortest]);
    [["Recovered".to_owned(), recovered], asked, answered, failed, waiting].into_iter().chain(rest).collect()
}

fn settings_tab(session: &Session<StormConfig>) -> Html {
    let all = |keys: &[&str]| vec![fields(session, "", keys)];
    // If the user entered a service time, the capacity is derived from it.
    let capacity = if session.config.service_time.is_some() { "work" } else { "capacity" };
    let callers = all(&["timeout"]);
    html! {
        <div class="panels">
            { panel("callers", strings::CALLERS, callers) }
            <div class="column">
                { panel("trouble-settings", strings::OUTAGE_TITLE, all(&["trouble", "for"])) }
                { panel("service", strings::SERVICE, all(&[capacity, "order", "forget"])) }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct MitigationsProps {
    session: Session<StormConfig>,
    base: StormConfig,
    /// Whether the tab is open. The trials only run if it is.
    is_open: bool,
}

const MITIGATIONS_NEED_OUTAGE: &str = "To compare the remedies, make an outage: press the server to stall it, and \
    press it again to resume it.";
const MITIGATIONS_HINT: &str = "The same incident with one remedy at a time, best first. \
    Each remedy is run ten times with different seeds. ± gives the 95 % confidence interval of the mean.";

/// Table of mitigations, best first, each with a button that applies it.
#[component]
fn Mitigations(MitigationsProps { session, base, is_open }: &MitigationsProps) -> Html {
    let settings = run_settings(base);
    // Without an end of the outage, there is no time to recover.
    let can_compare = !stays_stalled(&settings);
    let lacks_outage = !can_compare || settings.incident_duration == Tick::ZERO;
    let job = use_job_if(*is_open && can_compare, base.clone(), || Some(TrialsJob::new(base)));
    let contention = use_memo(*is_open, |is_open| contention_panel(*is_open));

    let mut ranked = Vec::new();
    if can_compare && let Some(results) = &job.output {
        ranked.extend(MITIGATIONS.iter().zip(results.iter()));
    }
    ranked.sort_by_key(|(_, result)| result.rank());
    let rows = ranked.into_iter().map(|(mitigation, result)| mitigation_row(session, mitigation, result)).collect();

    let children = vec![
        hint(if lacks_outage { MITIGATIONS_NEED_OUTAGE } else { MITIGATIONS_HINT }),
        jobs::progress_bar(&job.progress, &JOB_STRINGS),
        table(strings::MITIGATIONS, &head(&["Remedy", "Time to recover"]), rows),
    ];
    html! { <>{ panel("cures", strings::MITIGATIONS, children) }{ (*contention).clone() }</> }
}

fn mitigation_row(session: &Session<StormConfig>, mitigation: &'static Mitigation, result: &TrialResult) -> Row {
    let session = session.clone();
    let on_try = Callback::from(move |_| {
        session.change(UndoStep::New, |config| *config = mitigation.apply_alone(config));
    });
    let name = html! { <>{ mitigation.name }{ " " }{ button("Try it", on_try) }</> };

    let [recovery, more] = strings::trial_result(result);
    let recovery = html! { <><strong>{ recovery }</strong>{ " " }<span class="soft">{ more }</span></> };
    Row { class: "", name, cells: vec![recovery] }
}

const CONTENTION_HINT: &str = "Jitter helps when a fixed group of clients competes. Here 100 clients update the same \
    row at the same moment, and each retries until it succeeds. In a retry storm new clients keep arriving, so \
    back-off only delays the retries.";

/// Renders the effect of backoff on a fixed set of contending clients. The table is empty unless `should_run`.
fn contention_panel(should_run: bool) -> Html {
    let samples = should_run.then(contention_results).into_iter().flatten();
    let rows = samples.map(|(backoff, means)| row(contention_backoff(backoff), contention_cells(means)));
    let children = vec![
        hint(CONTENTION_HINT),
        table(strings::CONTENTION, &head(&["Back-off", "Writes sent", "Seconds until all succeed"]), rows.collect()),
    ];
    panel("crowd", strings::CONTENTION, children)
}

fn contention_backoff(strategy: BackoffStrategy) -> &'static str {
    match strategy {
        BackoffStrategy::None => "None",
        BackoffStrategy::Doubling => "Exponential, from 10 ms",
        BackoffStrategy::Jitter => "Exponential with full jitter",
        BackoffStrategy::Decorrelated => "Decorrelated jitter: up to 3 times the last pause",
    }
}

/// Formats a row of the contention table: writes sent and seconds taken.
fn contention_cells([writes, seconds]: [Option<Mean>; 2]) -> Vec<String> {
    vec![mean_text(writes, 0), mean_text(seconds, 1)]
}

fn mean_text(mean: Option<Mean>, decimals: u32) -> String {
    match mean {
        Some(mean) => format!("{} ± {}", fixed(mean.value, decimals), fixed(mean.half_width, decimals)),
        None => "one run only".to_owned(),
    }
}
