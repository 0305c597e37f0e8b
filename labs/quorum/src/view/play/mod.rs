//! What Play adds to the controls: the choice of what a quorum counts, examples, the working and the two rules.
//!
//! It loads with the tabs.

mod bar;
mod latency;
mod pair_map;
mod priced;
mod rules;
pub mod scenes;

use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::controls::{Controls, field, fields};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::Session;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::hint;
use yew::prelude::*;

use super::controls::sizes;
use crate::settings::counting::Counting;
use crate::settings::{OpenPanel, QuorumConfig};
use crate::solve::tab::working_tab;
use crate::strings::{GRID_NOTATION, NUMBERED_SETS, SETS_HINT};

type QuorumSession = Session<QuorumConfig>;

/// Renders the fields of the sets. A lock on W or R disables them too.
fn sets_editor(session: &QuorumSession) -> Html {
    let side = |(size, sets): (&'static str, &str)| lockable(size, field(session, sets));
    html! { <div class="fields quorum-notation">{ for [("w", "writes"), ("r", "reads")].map(side) }</div> }
}

/// Returns the sliders, with the notation for votes or sets, and with what Play adds.
pub fn controls(session: &QuorumSession) -> Controls {
    let part = |part: Part| html! { <PlayPart session={session.clone()} {part} /> };

    let priced = priced::controls(session);
    let has_read_outs = priced.is_some();
    let mut controls = match session.config.counting {
        Counting::Replicas => priced.unwrap_or_else(|| sizes(session)),
        Counting::Votes(_) => sizes(session).with_first("votes", part(Part::Notation)),
        Counting::Sets(_) => sizes(session).with("writes reads", part(Part::Notation)),
    };

    if *session.mode() == Mode::Play {
        if !has_read_outs {
            controls.result = Some(part(Part::Rules));
        }
        controls.settings = part(Part::Systems);
        controls.working = Some(part(Part::Analysis));
        controls.opens_working = session.config.open_panel != OpenPanel::None;
    }
    controls
}

/// A part of the panel that only Play has.
#[derive(Clone, Copy)]
enum Part {
    /// The votes or the sets, as text.
    Notation,
    Rules,
    /// What a quorum counts, and the examples.
    Systems,
    Analysis,
}

#[derive(Properties)]
struct PlayPartProps {
    session: QuorumSession,
    part: Part,
}

/// Never equal, because the page memoises its controls.
impl PartialEq for PlayPartProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// A component, so that a part in a closed tab is not worked out.
#[component]
fn PlayPart(PlayPartProps { session, part }: &PlayPartProps) -> Html {
    let config = &session.config;
    let example = bar::current_example(config);
    match part {
        Part::Notation if matches!(config.counting, Counting::Sets(_)) => sets_editor(session),
        Part::Notation => fields(session, "quorum-notation", &["votes"]),
        Part::Rules => {
            // A drag can pass through the common examples, and a further rule would then move the slider.
            let asks_about_writes = example.is_some() && 2 * config.w <= config.n;
            let is_analysed = config.open_panel != OpenPanel::None;
            rules::rules(session, is_analysed || asks_about_writes || !config.counts_replicas() || config.ben_writes)
        }
        Part::Systems => {
            let text =
                example.map(|example| html! { <section aria-label="Example">{ with_terms(example.prompt) }</section> });
            // The main controls have no room for their hints.
            let has_sets = matches!(config.counting, Counting::Sets(_));
            let notation = has_sets.then(|| hint([SETS_HINT, NUMBERED_SETS, GRID_NOTATION].join(" ")));
            html! { <>{ bar::bar(session, example) }<div>{ for text }</div><div>{ for notation }</div></> }
        }
        Part::Analysis => {
            // Beside the read-outs, there is room for only the rule about reads.
            let write_rule = config.has_read_outs().then(|| rules::write_rule(session));
            html! {
                <>
                    { working_tab(session) }
                    <div>{ for write_rule }</div>
                    <div>{ latency::working(config) }</div>
                </>
            }
        }
    }
}
