//! Lazy-loaded chunk of the lab: the tabs, and the open brief.

mod history;
mod theory;

use std::rc::Rc;

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::frame::tabs::{TabSet, dynamic_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::history_link;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::solve::tab::WorkingTab;
use faultline_lab_kit::why::Why;
use faultline_model::partitioning::store::formulas::PartAvailability;
use faultline_model::partitioning::store::{Epoch, Placement};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{capitalised, time_in_ms};
use faultline_ui::memo::MemoKey;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{dynamic_text, hint, panel, placeholder};
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use self::history::history;
use super::run::brief::{condition, measures};
use super::run::playable::Playable;
use super::run::report;
use super::settings::StoreConfig;
use super::solve::tab::offers;
use super::view::brief_view::open_brief;
use super::view::exhibit::Testing;
use super::{LAB, strings};

pub const LOG: &str = "Log";
pub const RATES: &str = "Failure rates and latency";
pub const WORKING: &str = "The working of the levels and the ring";
const DATA: &str = "Data on each node";
const UNTESTED: &str = "The results appear once you press “Test my design”.";
/// The number of lines that the log keeps.
const LOG_LINES: usize = 10;

#[derive(Clone)]
pub struct StoreTabProps {
    pub session: Session<StoreConfig>,
    /// The session as the controls see it, at the playhead.
    pub current: Session<StoreConfig>,
    pub layout: LabLayout,
    /// The run in the picture, which may be a drill.
    pub playable: Rc<Playable>,
    pub playhead: Playhead,
    pub testing: Testing,
    pub why: Why,
}

impl StoreTabProps {
    pub fn epoch(&self) -> &Epoch {
        self.playable.epoch(self.playhead.at)
    }

    /// Returns the configuration that shows this moment.
    fn moment(&self) -> StoreConfig {
        let at = self.playhead.at;
        // A drill has its own time.
        let is_own_run = self.testing.exhibit().is_none();
        StoreConfig { at: (is_own_run && at > Tick::ZERO).then_some(at), ..self.session.config.clone() }
    }

    fn awaits_test(&self) -> bool {
        self.session.config.awaits_test(self.session.mode())
    }

    /// Renders a section that judges the design, or only its title while a brief's design is untested.
    fn once_tested(&self, title: &'static str, view: fn(&Epoch, PartAvailability) -> Html) -> Html {
        if self.awaits_test() {
            panel("untested", title, vec![hint(UNTESTED)])
        } else {
            view(self.epoch(), self.session.config.parts)
        }
    }

    /// Returns the latest state in which a node was joining, or else the current one.
    fn latest_join(&self) -> &Epoch {
        let mut epochs = self.playable.epochs_until(self.playhead.at).iter();
        epochs.rfind(|epoch| epoch.cluster.topology().joiner().is_some()).unwrap_or(self.epoch())
    }
}

static TABS: TabSet<StoreTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory::main_idea(props.epoch(), props.layout.viewport.is_narrow)),
        section(Tab::Theory, theory::LEVELS, |props| {
            theory::levels(props.epoch(), props.session.config.parts, props.awaits_test())
        }),
        section(Tab::Theory, "", |props| props.once_tested(theory::AVAILABILITY, theory::availability)),
        dynamic_section(Tab::Run, LOG, log),
        section(Tab::Run, DATA, |props| props.once_tested(DATA, |epoch, _| data(epoch))),
        section(Tab::Settings, RATES, rates),
        section(Tab::Working, "", working),
    ],
    condition: |props, name, value| condition(name, value, &props.moment()),
    vocabulary: || measures().vocabulary,
    report: |props| if props.awaits_test() { UNTESTED.to_owned() } else { report::report(&props.moment()) },
};

pub fn render_tabs(props: &StoreTabProps) -> Html {
    let layout = props.layout.with_own_goal(open_brief(&props.session, &props.layout, &props.testing));
    let n_epochs = props.playable.epochs_until(props.playhead.at).len();
    layout.render_tabs(props, &TABS, &MemoKey::new((props.session.memo_key(), n_epochs, props.epoch().key)), |props| {
        props.moment().to_permalink_query(&props.session.config.run_fingerprint())
    })
}

fn log(props: &StoreTabProps) -> Html {
    let lines = report::log(&props.playable, props.playhead.at);
    let line = |(at, text): &(Tick, String)| {
        html! { <li><span class="time">{ dynamic_text(time_in_ms(*at)) }</span>{ dynamic_text(text.clone()) }</li> }
    };
    let list = if lines.is_empty() {
        hint("No request has ended yet.")
    } else {
        html! { <ol class="live-log">{ for lines[lines.len().saturating_sub(LOG_LINES)..].iter().map(line) }</ol> }
    };
    let omitted = html! { <p class="hint" hidden={lines.len() <= LOG_LINES}>{ "Earlier events are left out." }</p> };
    let chart = props.layout.is_open(Tab::Run).then(|| history(&props.playable, &props.playhead, &props.why));
    panel(
        "log-panel",
        LOG,
        vec![
            chart.unwrap_or_else(placeholder),
            omitted,
            list,
            history_link::links(LAB.id, &[("", props.playable.run.operations())], props.playhead.at),
        ],
    )
}

fn data(Epoch { cluster, .. }: &Epoch) -> Html {
    let n_positions = cluster.topology().positions().count();
    let rows = cluster.topology().nodes().iter().map(|node| {
        let tokens: Vec<String> = node.tokens.iter().map(|token| strings::position(*token)).collect();
        let n_stored = cluster.n_stored(node.id);
        let share = format!("{} ({n_stored} of {n_positions} positions)", strings::share(n_stored, n_positions));
        let zone = capitalised(strings::part(node.parts()[1], cluster.topology()));
        row(node.name().to_owned(), vec![zone, tokens.join(", "), share])
    });

    let replication = cluster.replication();
    let n_zones = cluster.topology().n_zones();
    let note = if replication.placement == Placement::Zone && replication.n == n_zones {
        "With one replica in each zone, the nodes of a zone share one full copy. They share it evenly only if \
                 that zone’s own tokens are evenly spaced round the ring."
    } else {
        "Each replica of a key counts, so a region’s shares add up to 100 % for each replica."
    };

    let columns = head(&["Node", "Zone", "Tokens (ring positions)", "Share of the keys"]);
    panel("held", DATA, vec![table(DATA, &columns, rows.collect()), hint(note)])
}

fn working(props: &StoreTabProps) -> Html {
    if props.layout.is_asking() {
        return placeholder();
    }
    if props.awaits_test() {
        return hint(UNTESTED);
    }
    let offers = offers(&props.session.config, props.epoch(), &props.latest_join().cluster);
    html! { <div class="own-ring"><WorkingTab {offers} /></div> }
}

fn rates(props: &StoreTabProps) -> Html {
    let content = match props.session.mode().goal() {
        Some(_) => hint("A brief has fixed failure rates and latencies. To change them, open Play."),
        None => fields(&props.current, "inline", &["node", "zone", "region", "rtt"]),
    };
    panel("failure-rates", RATES, vec![content])
}
