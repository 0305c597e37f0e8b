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
use faultline_model::units::tick::Tick;
use faultline_platform::format::short_seconds;
use faultline_platform::jobs::{self, use_job_if};
use faultline_ui::table::{Row, head, row, table};
use faultline_ui::widgets::{button, client_only, hint, panel};
use faultline_viz::verdicts::verdicts;
use yew::prelude::*;

use self::theory::theory;
use super::run::challenge::measures;
use super::run::mitigations::{MITIGATIONS, Mitigation, TrialResult, TrialsJob, contention_results};
use super::run::{Run, run_settings, stays_stalled};
use super::settings::StormConfig;
use super::strings;

const JOB_STRINGS: jobs::ProgressStrings = jobs::ProgressStrings {
    running: strings::MITIGATIONS_PROGRESS,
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

fn guarantees(StormTabProps { run, page }: &StormTabProps) -> Html {
    let lines = strings::verdicts(&run.run);
    panel("guarantees", strings::GUARANTEES, vec![verdicts(&lines, &page.playhead)])
}

static TABS: TabSet<StormTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(props.run.run.settings())),
        section(Tab::Theory, strings::MITIGATIONS, mitigations_tab),
        section(Tab::Run, strings::GUARANTEES, guarantees),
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
    let rows = strings::results(&run.run).into_iter().map(|[name, result]| row(name, vec![result]));
    panel("results", RESULTS, vec![table(RESULTS, &head(&strings::RESULTS_HEAD), rows.collect())])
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
        hint(if lacks_outage { strings::MITIGATIONS_NEED_OUTAGE } else { strings::MITIGATIONS_HINT }),
        jobs::progress_bar(&job.progress, &JOB_STRINGS),
        table(strings::MITIGATIONS, &head(&strings::MITIGATIONS_HEAD), rows),
    ];
    html! { <>{ panel("cures", strings::MITIGATIONS, children) }{ (*contention).clone() }</> }
}

fn mitigation_row(session: &Session<StormConfig>, mitigation: &'static Mitigation, result: &TrialResult) -> Row {
    let session = session.clone();
    let on_try = Callback::from(move |_| {
        session.change(false, |config| *config = mitigation.apply_alone(config));
    });
    let name = html! { <>{ mitigation.name }{ " " }{ button(strings::TRY_IT, on_try) }</> };

    let [recovery, more] = strings::trial_result(result);
    let recovery = html! { <><strong>{ recovery }</strong>{ " " }<span class="soft">{ more }</span></> };
    Row { class: "", name, cells: vec![recovery] }
}

/// Renders the effect of backoff on a fixed set of contending clients. The table is empty unless `should_run`.
fn contention_panel(should_run: bool) -> Html {
    let samples = should_run.then(contention_results).into_iter().flatten();
    let rows =
        samples.map(|(backoff, means)| row(strings::contention_backoff(backoff), strings::contention_cells(means)));
    let children = vec![
        hint(strings::CONTENTION_HINT),
        table(strings::CONTENTION, &head(&strings::CONTENTION_HEAD), rows.collect()),
    ];
    panel("crowd", strings::CONTENTION, children)
}
