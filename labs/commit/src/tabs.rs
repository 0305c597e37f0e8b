//! Lazy-loaded chunk of the two-phase commit lab: the tabs.

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced_with, has_advanced};
use faultline_lab_kit::frame::tabs::{TabSet, optional_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::{Chapter, MAIN_IDEA, main_idea};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::topics::two_phase_commit::{InDoubtPolicy, Plan};
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{dynamic_text, hint, panel, paragraph};
use faultline_viz::crash_points::crash_mark;
use faultline_viz::shapes::{self, Tone};
use faultline_viz::verdicts::guarantee_list;
use yew::prelude::*;

use super::challenge::measures;
use super::diagram::{Diagram, Frame};
use super::settings::{CRASH_POINTS, CommitConfig, IN_DOUBT_POLICIES, Recovery};
use super::view_model::Reveal;
use super::{fingerprint, report, runs, strings};

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct CommitTabProps {
    pub session: Session<CommitConfig>,
    pub layout: LabLayout,
}

const GUARANTEES: &str = "Guarantees";

static TABS: TabSet<CommitTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |_| main_idea_tab()),
        section(Tab::Theory, strings::RULES, |props| policies_tab(&props.session.config)),
        section(Tab::Run, GUARANTEES, |props| {
            let list = guarantee_list(strings::guarantees(&props.session.config.execute_all()));
            panel("guarantees", GUARANTEES, vec![list])
        }),
        section(Tab::Run, strings::EVENT_LOG, |props| event_log_tab(&props.session.config)),
        optional_section(
            Tab::Settings,
            ADVANCED,
            |props| has_advanced(&props.session),
            |props| advanced_with(&props.session, || in_doubt(&props.session)),
        ),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &()),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config, &runs(&props.session.config)),
};

pub fn render_tabs(props: &CommitTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&runs(&props.session.config)))
    })
}

const MAIN_IDEA_TEXT: [&str; 2] = [
    "In [two-phase commit](term:two-phase-commit), a yes vote is a promise to follow the coordinator’s decision. \
     Until that decision arrives, the participant is *in doubt* and keeps its locks.",
    "In both of these runs, bank B votes yes and then hears nothing. One run must abort and the other must commit, so \
     either guess can be wrong. B has to wait: the protocol is *blocking*.",
];
const MAIN_IDEA_SOURCE: &str = "Only the coordinator crashes here, and no message is lost. Source: \
    Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7.";

/// Renders two runs that look the same to bank B until the coordinator restarts, and have opposite outcomes.
fn main_idea_tab() -> Html {
    let config = CommitConfig { restarts: true, ..CommitConfig::default() };
    // Indices into the steps, as in `CRASH_POINTS`.
    let before_deciding = 2;
    let before_telling_b = 4;
    let draw = |crash| {
        let run = config.execute(Some(crash));
        let diagram = Diagram { frame: Frame::UPRIGHT, run: &run, reveal: Reveal::Everything, is_view_of_b: false };
        let content =
            html! { <>{ diagram.render(None) }{ crash_mark(diagram.frame.crash_point(run.crash()), Tone::Red) }</> };
        html! {
            <div>
                <p>{ dynamic_text(strings::crash_point(run.crash())) }</p>
                { shapes::inert_picture(Frame::UPRIGHT_SIZE, strings::line(&run), content) }
            </div>
        }
    };
    main_idea(Chapter {
        part: "",
        title: "A participant that has voted yes cannot decide alone",
        paragraphs: MAIN_IDEA_TEXT.map(str::to_owned).into(),
        figure: html! { <div class="look-alikes">{ draw(before_deciding) }{ draw(before_telling_b) }</div> },
        note: dynamic_text(MAIN_IDEA_SOURCE),
    })
}

const RULES_HINT: &str = "The outcome for each crash point (rows). In the first four columns, the coordinator stays \
    down and a bank in doubt follows the policy named. In the last two, the bank waits.";

/// Renders the outcome of every policy and every kind of recovery at every crash point.
fn policies_tab(config: &CommitConfig) -> Html {
    let variant = |in_doubt_policy, recovery| {
        let mut variant = CommitConfig { plan: Plan { in_doubt_policy, ..config.plan }, ..config.clone() };
        variant.set_recovery(recovery);
        variant
    };
    let policies = IN_DOUBT_POLICIES
        .iter()
        .map(|(_, policy)| (strings::in_doubt_policy(*policy), variant(*policy, Recovery::StaysDown)));
    let recoveries = [("coordinator restarts", Recovery::Restarts), ("replica takes over", Recovery::Replicas)]
        .map(|(name, recovery)| (name, variant(InDoubtPolicy::Wait, recovery)));
    let (names, variants): (Vec<&str>, Vec<CommitConfig>) = policies.chain(recoveries).unzip();
    let columns: Vec<&str> = std::iter::once("Crash point").chain(names).collect();
    let outcomes = |crash| variants.iter().map(|variant| strings::outcome(&variant.execute(crash))).collect();
    let rows = CRASH_POINTS.iter().map(|(_, crash)| row(strings::crash_point(*crash), outcomes(*crash))).collect();
    let vote = if config.plan.has_refusal { "no" } else { "yes" };
    let text = format!("{RULES_HINT} Bank B votes {vote}, as in your run.");
    panel("rules", strings::RULES, vec![hint(text), table(strings::RULES, &head(&columns), rows)])
}

/// Renders the events of the run in the picture.
fn event_log_tab(config: &CommitConfig) -> Html {
    let run = config.execute(config.crash());
    let events = run.events().iter().map(|event| html! { <li>{ dynamic_text(strings::event(*event)) }</li> });
    let summary = paragraph(format!("{}.", strings::line(&run)));
    panel("happened", strings::EVENT_LOG, vec![summary, html! { <ol>{ for events }</ol> }])
}

/// Renders the effect of a link's rate and delays, which the picture does not show.
fn in_doubt(session: &Session<CommitConfig>) -> Html {
    let is_linked = ["rate", "journey", "force"].iter().any(|key| session.reveals(key));
    let [mean, any] = strings::in_doubt_closed_forms(&session.config);
    let text = format!("Transactions in doubt per crash: {mean}. Crashes that block at least one: {any}.");
    html! { <p class="chances" data-announce="" hidden={!is_linked}>{ dynamic_text(text) }</p> }
}
