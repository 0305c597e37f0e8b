//! Lazy-loaded chunk of the failure-detector lab: the verdicts, the action menu and the tabs.

pub mod large_cluster;
mod theory;
pub mod view_matrix;

use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::controls::advanced::{ADVANCED, advanced};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::frame::tabs::{TabSet, dynamic_section, section};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::scenario::actions::forked;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_model::protocols::membership::{CrashDetection, MembershipViews};
use faultline_model::sim::scenario::{Action, HoldTarget, Links};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::format::seconds;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{client_only, dynamic_text, hint, panel, placeholder};
use faultline_viz::fault_menu::{MenuOptions, Selection};
use faultline_viz::fault_state::ClusterState;
use faultline_viz::verdicts::{VerdictLine, VerdictStatus, guarantees_panel};
use yew::prelude::*;

use self::large_cluster::LargeCluster;
use self::theory::theory;
use self::view_matrix::{Snapshot, render_matrix};
use super::run::MembershipRun;
use super::run::challenge::measures;
use super::settings::{DetectorKind, MembershipConfig};
use super::strings;

/// Inputs of the tabs: the page and its finite run.
#[derive(Clone)]
struct MembershipTabProps {
    page: ClusterTabProps<MembershipConfig>,
    run: MembershipRun,
}

/// Renders the verdicts on completeness and accuracy.
fn guarantees(MembershipTabProps { page, run }: &MembershipTabProps) -> Html {
    let views = run.record.views.clone();
    page.memo(move |page| guarantees_panel(&verdicts(&views), &page.playhead))
}

/// Returns verdicts on the two properties of a failure detector: completeness and accuracy.
fn verdicts(views: &MembershipViews) -> Vec<VerdictLine> {
    vec![completeness_verdict(views), accuracy_verdict(views)]
}

fn completeness_verdict(views: &MembershipViews) -> VerdictLine {
    let (status, sentence) = match views.is_complete() {
        None => (VerdictStatus::NotTested, "No server has crashed for good."),
        Some(true) => (VerdictStatus::Holds, "Every running server detected every crash."),
        Some(false) => (VerdictStatus::Violated, "Not all servers knew of each crash when the run ended."),
    };
    let name = "Completeness: every crash is detected".to_owned();
    VerdictLine { name, status, sentence: sentence.to_owned(), show_at: None }
}

fn accuracy_verdict(views: &MembershipViews) -> VerdictLine {
    let name = "Accuracy: no false positives".to_owned();
    let Some((first, others)) = views.false_positives.split_first() else {
        let sentence = "No running server was declared dead.".to_owned();
        return VerdictLine { name, status: VerdictStatus::Holds, sentence, show_at: None };
    };

    let by = strings::node_name(first.by.into());
    let about = strings::node_name(first.about.into());
    let mut sentence = format!("{about} was running when {by} declared it dead.");
    if !others.is_empty() {
        sentence += &format!(" False positives about other servers: {}.", others.len());
    }
    VerdictLine { name, status: VerdictStatus::Violated, sentence, show_at: Some(first.at) }
}

thread_local! {
    static LAST_RUN: LastResult<MembershipConfig, MembershipRun> = const { LastResult::new() };
}

static TABS: TabSet<MembershipTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(props.page.layout.viewport.is_narrow)),
        section(Tab::Run, "Guarantees", guarantees),
        dynamic_section(Tab::Run, "Who believes what", views_tab),
        section(Tab::Theory, "Gossip in larger clusters", |props| {
            let is_open = props.page.layout.is_open(Tab::Theory);
            client_only(|| html! { <LargeCluster session={props.page.session.clone()} {is_open} /> })
        }),
        section(Tab::Settings, "Detector · Network", |props| settings_tab(&props.page)),
        section(Tab::Settings, ADVANCED, |props| advanced(&props.page.session)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, props.page.config(), &props.run),
    vocabulary: || measures().vocabulary,
    report: |props| strings::report(props.page.config(), &props.run),
};

pub fn render_tabs(page: &ClusterTabProps<MembershipConfig>) -> Html {
    let mut config = page.config().without_playhead();
    // A live run shows none of the sections that need this run, so its actions must not recompute it.
    if page.live().is_some() {
        config = MembershipConfig::default();
    }
    let run = LAST_RUN.with(|cache| cache.get_or_compute(&config, MembershipRun::compute));
    page.tabs(MembershipTabProps { page: page.clone(), run: (*run).clone() }, &TABS)
}

/// Renders the view matrix at the playhead, but only while its tab is open.
fn views_tab(MembershipTabProps { page, run }: &MembershipTabProps) -> Html {
    let Some(system) = page.system() else { return placeholder() };
    let index = &system.index;
    let at = page.playhead.at;
    let views = if page.layout.is_open(Tab::Run) {
        render_matrix(&Snapshot::new(&run.record.views, ClusterState::from_index(index, at), at))
    } else {
        placeholder()
    };
    panel("views", "Who believes what", vec![detection_times(&run.record.views, at), views])
}

/// Renders the times from the latest crash until it was first suspected, first declared and known to all.
fn detection_times(views: &MembershipViews, at: Tick) -> Html {
    let last = views.crashes.iter().rev().find(|crash| crash.at <= at);
    let after = |stage: fn(&CrashDetection) -> Option<Tick>| {
        let crash = last?;
        stage(crash).filter(|when| *when <= at).map(|when| when - crash.at)
    };
    let stages = [
        ("first suspected", after(|crash| crash.suspected)),
        ("first declared dead", after(|crash| crash.declared)),
        ("known to all", after(|crash| crash.known)),
    ];
    let stage = |(name, after): (&'static str, Option<Tick>)| {
        let label = after.map_or_else(|| strings::NOT_YET.to_owned(), |after| seconds(after, 1));
        html! { <div key={name} class={after.map(|_| "reached")}><dt>{ name }</dt><dd>{ dynamic_text(label) }</dd></div> }
    };
    html! {
        <section class="stages" aria-label={strings::STAGES}>
            <p>{ dynamic_text(since_text(last)) }</p>
            if !views.crashes.is_empty() { <dl>{ for stages.into_iter().map(stage) }</dl> }
        </section>
    }
}

/// Names the crash from which the detection times are measured.
fn since_text(last: Option<&CrashDetection>) -> String {
    last.map_or_else(
        || "No server has crashed.".to_owned(),
        |crash| format!("After {} crashed:", strings::node_name(crash.replica.into())),
    )
}

/// Renders the less common settings.
fn settings_tab(page: &ClusterTabProps<MembershipConfig>) -> Html {
    let session = &page.session;
    let config = page.config();
    let keys: &[&str] = match config.detector {
        _ if config.has_monitor() => &["every"],
        DetectorKind::Swim => &["way", "every", "answer", "fanout", "gossip"],
        _ => &["way", "every"],
    };
    html! {
        <div class="panels">
            { panel("detector", strings::DETECTOR, vec![ fields(session, "", keys), hint(messages_text(config))]) }
            { panel("network", strings::NETWORK, vec![fields(session, "", &["lat"])]) }
        </div>
    }
}

/// Describes the message load per interval in the absence of faults.
fn messages_text(config: &MembershipConfig) -> String {
    let n = u64::from(config.servers);
    match config.detector {
        _ if config.has_monitor() => "Each server sends the monitor one heartbeat in each interval.".to_owned(),
        DetectorKind::Swim => format!("{n} servers send {n} probes in each interval: one each."),
        _ => format!("{n} servers send {} heartbeats in each interval: {} each.", n * (n - 1), n - 1),
    }
}

/// Renders the menu of actions on the cluster at the playhead.
pub fn action_menu(page: &ClusterTabProps<MembershipConfig>) -> Html {
    let actions = MenuOptions { operations: &[], slow: Tick::from_secs(6), skew_us: None };
    let Some(system) = page.system() else { return placeholder() };
    let n = usize::from(page.config().servers);
    let hold = match page.controls(system).selected() {
        Some(Selection::Replica(replica)) if usize::from(replica) < n => hold_button(page, system, replica),
        _ => placeholder(),
    };
    page.action_menu(&actions, hold)
}

/// Renders the button that holds or releases all of a node's messages. Holding them simulates a long process pause.
fn hold_button(page: &ClusterTabProps<MembershipConfig>, system: &System, replica: u8) -> Html {
    let others: Vec<Endpoint> =
        (0..page.config().servers).filter(|other| *other != replica).map(Endpoint::Replica).collect();
    let me = Endpoint::Replica(replica);
    let is_held = ClusterState::from_index(&system.index, page.playhead.at).is_held(others[0], me);
    let links = HoldTarget::Links(Links::Between(vec![vec![me], others]));
    let (name, action) = if is_held {
        ("Deliver its messages", Action::Release(Some(links)))
    } else {
        ("Delay its messages", Action::Hold(links))
    };
    let session = page.session.clone();
    let playhead = page.playhead.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let playhead = playhead.clone();
        let action = action.clone();
        session.change(UndoStep::New, move |config| {
            let scenario = config.scenario_mut();
            scenario.steps = forked(&scenario.steps, playhead.at, action);
            scenario.at = Some(playhead.at);
        });
    });
    // The button is not keyed by its label, so it keeps the focus when it toggles.
    html! { <div class="deeds"><button type="button" {onclick}>{ name }</button></div> }
}
