//! Lazy-loaded chunk of the self-healing lab: the tabs.

mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::run_pages::timeline_page::{LOG, RESULTS, TimelineTabProps};
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_model::topics::kubernetes::Incident;
use faultline_platform::format;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{client_only, hint, panel, placeholder};
use faultline_viz::verdicts::verdicts;
use yew::prelude::*;

use self::theory::theory;
use super::run::challenge::measures;
use super::run::{Run, report};
use super::settings::HealingConfig;
use super::strings;
use super::view::sidebar_keys;

/// A run together with the session that produced it.
#[derive(Clone)]
pub struct HealingRun {
    pub session: Session<HealingConfig>,
    pub finished: Rc<Run>,
}

/// Props of the lazy-loaded views.
pub type HealingTabProps = TimelineTabProps<HealingRun>;

const GUARANTEES: &str = "Guarantees";

static TABS: TabSet<HealingTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.run.session.config.run)),
        section(Tab::Run, GUARANTEES, guarantees_tab),
        section(Tab::Run, RESULTS, results_tab),
        section(Tab::Run, LOG, |props| props.page.log(format::whole_seconds)),
        section(Tab::Settings, "Cluster · Probes", |props| client_only(|| settings_tab(&props.run.session))),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.run.session)),
    ],
    condition: |HealingTabProps { run, .. }, name, value| measures().evaluate(name, value, &(), &run.finished),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.run.finished),
};

pub fn render_tabs(props: &HealingTabProps) -> Html {
    props.render_tabs(&TABS)
}

fn guarantees_tab(HealingTabProps { run, page }: &HealingTabProps) -> Html {
    let lines = strings::verdicts(&run.finished);
    panel("guarantees", GUARANTEES, vec![verdicts(&lines, &page.playhead)])
}

fn results_tab(HealingTabProps { run, .. }: &HealingTabProps) -> Html {
    let rows = strings::results(&run.finished).into_iter();
    let rows = rows.map(|[name, result, closed_form]| row(name, vec![result, closed_form]));
    let origin = run.finished.result.disturbed_s.map_or_else(placeholder, |at_s| {
        hint(format!("These times count from the first incident or press, which is at {at_s}\u{a0}s in the log."))
    });
    panel("results", RESULTS, vec![table(RESULTS, &head(&["Measure", "This run", "Formula"]), rows.collect()), origin])
}

const PROBES_HINT: &str = "The liveness probe has an initial delay that covers the start-up time. \
    Without a delay or a startup probe, Kubernetes would keep restarting a pod that starts slowly.";
const CHANGES_HINT: &str = "The autoscaler has a “behavior” section with the default policy: \
    each step may double the pods or add four. Without that section, a step may double them or reach four in total.";

/// Renders the settings that are not beside the picture. Those that describe another incident are left out.
fn settings_tab(session: &Session<HealingConfig>) -> Html {
    let incident = session.config.incident();
    let details = [("times", Incident::Load), ("version", Incident::Update), ("slow", Incident::Database)];
    let details = details.into_iter().filter(|(key, of)| Some(*of) == incident || session.reveals(key));
    let details: Vec<&str> = details.map(|(key, _)| key).collect();
    let group = |part: &'static str, title, keys: &[&'static str], note: Option<&'static str>| {
        let keys: Vec<&str> = keys.iter().copied().filter(|key| !sidebar_keys(incident).contains(key)).collect();
        if keys.is_empty() {
            return html! { <div class={part} hidden=true></div> };
        }
        panel(part, title, vec![fields(session, "", &keys), note.map_or_else(placeholder, hint)])
    };
    html! {
        <div class="panels">
            <div class="column">
                { group("what-happens", strings::INCIDENT_PANEL, &details, None) }
                { group("nodes-and-pods", strings::CLUSTER, &["nodes", "pods", "start"], None) }
            </div>
            <div class="column">
                { group("silence", strings::NODE_FAILURE, &["grace", "tolerate"], None) }
                { group("probes", strings::PROBES, &["ready", "asks"], Some(PROBES_HINT)) }
                { group("changes", strings::CHANGES, &["missing", "scale"], Some(CHANGES_HINT)) }
            </div>
        </div>
    }
}
