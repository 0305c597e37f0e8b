//! The panel "Minimal sets": the minimal write and read quorums, the fewest crashes that stop each, and their load.

use faultline_model::quorum_system::{Family, first, letters};
use faultline_model::scenario::Action;
use yew::prelude::*;

use super::{QuorumSession, scenes};
use crate::labs::quorum::run::analysis::Analysis;
use crate::labs::quorum::run::load::Figures;
use crate::labs::quorum::run::report;
use crate::labs::quorum::settings::QuorumConfig;
use crate::labs::quorum::strings;
use crate::labs::quorum::tabs::metrics::strict_note;
use crate::ui::format::pluralise;
use crate::ui::term::with_terms;
use crate::ui::widgets::{dynamic_text, hint, paragraph};

/// The number of quorums that are listed until the user asks for all.
const SHOWN_MAX: usize = 8;

const LOAD: &str = "The load is the busiest replica’s share of the requests, if each request goes only to one quorum and \
                    the quorums are chosen in the best way. In the picture, a request goes to every replica.";

pub fn panel(session: &QuorumSession) -> Html {
    html! {
        <>
            { strict_note(&session.config) }
            { paragraph("Press a quorum to crash every other replica.") }
            <Quorums session={session.clone()} is_write=true />
            <Quorums session={session.clone()} is_write=false />
            { hint(LOAD) }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct QuorumsProps {
    session: QuorumSession,
    is_write: bool,
}

/// Lists the minimal write or read quorums. Pressing one crashes all the other replicas.
#[component]
fn Quorums(QuorumsProps { session, is_write }: &QuorumsProps) -> Html {
    let analysis = Analysis::of(&session.config);
    let family = if *is_write { &analysis.writes } else { &analysis.reads };
    let completing = if *is_write { &analysis.writes } else { &analysis.completed_reads };
    let kind = if *is_write { "write" } else { "read" };

    // “Show all” lapses when the number of quorums changes, so that a drag never renders hundreds of buttons.
    let n_when_expanded = use_state(|| 0);
    let n = family.minimal().len();
    let n_shown = if *n_when_expanded == n { n } else { SHOWN_MAX };
    let shows_all = n_shown == n;
    let onclick = Callback::from(move |_| n_when_expanded.set(if shows_all { 0 } else { n }));

    let all_replicas = first(session.config.n);
    let chip = |set: &u32| crash_button(session, letters(*set), *set, all_replicas & !set);
    let title = pluralise(n, &format!("minimal {kind} quorum"));

    html! {
        <div role="group" aria-label={format!("Minimal {kind} quorums")}>
            <h2>{ with_terms(&format!("[{title}](term:minimal-quorum)")) }</h2>
            <div class="quorum-chips">
                { family.minimal().iter().take(n_shown).map(chip).collect::<Html>() }
                <button type="button" class="plain" hidden={n <= SHOWN_MAX} {onclick}>
                    { dynamic_text(if shows_all { "Show fewer" } else { "Show all" }) }
                </button>
            </div>
            { crashes_survived(session, completing, *is_write) }
            { size_and_load(family) }
        </div>
    }
}

/// Says how many crashes writes or reads survive, with a button that crashes enough replicas to stop them.
fn crashes_survived(session: &QuorumSession, family: &Family, is_write: bool) -> Html {
    let requests = match (session.config.is_sloppy(), is_write) {
        (true, true) => "Without stand-ins, writes",
        (true, false) => "Without stand-ins, reads",
        (false, true) => strings::WRITES,
        (false, false) => strings::READS,
    };
    let sentence = match family.n_crashes_survived() {
        0 => format!("{requests} can stop after 1 crash."),
        n => format!("{requests} survive any {}, but {} can stop them.", report::crashes(n), n + 1),
    };

    let button =
        family.smallest_blocking().map(|down| crash_button(session, format!("Crash {}", letters(down)), down, down));
    html! { <p class="quorum-chips">{ dynamic_text(sentence) }{ for button }</p> }
}

fn size_and_load(family: &Family) -> Html {
    let figures = Figures::new(family);
    html! {
        <div class="quorum-result">
            <b>{ dynamic_text(format!("Size: {}. Load: {}", figures.size(), figures.percent())) }</b>
            { paragraph(figures.working()) }
        </div>
    }
}

/// Renders a button that crashes exactly the replicas in `down`. A second press restarts them.
fn crash_button(session: &QuorumSession, name: String, lit: u32, down: u32) -> Html {
    let crashed = session.config.scenario.steps.iter().fold(0_u32, |crashed, step| match step.deed {
        Action::Crash(replica) => crashed | 1 << replica,
        Action::Restart(replica) => crashed & !(1 << replica),
        _ => crashed,
    });
    let is_pressed = crashed == down && down != 0;
    let scene = move |config: &QuorumConfig| scenes::with_crashed(config, if is_pressed { 0 } else { down });
    scenes::play_button(session, name, lit, Some(is_pressed), scene)
}
