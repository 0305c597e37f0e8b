//! Pauses Play at an anomaly, and puts its notice on the page.

use std::cell::Cell;

use yew::prelude::*;

use super::inquiry::Subject;
use super::notice::{self, Notice};
use super::open_inquiry::run_identity;
use super::page::{RunOnScreen, Why, WhyContext};
use super::state::WhyState;
use crate::lab_kit::layout::LabLayout;
use crate::lab_kit::settings::setting::Config;
use crate::platform::browser;
use crate::ui::format::capitalised;
use crate::ui::term::with_terms;
use crate::viz::playback::Playhead;
use crate::viz::wording::Wording;

const PAUSE_LABEL: &str = "Pause when something goes wrong";

thread_local! {
    /// Whether Play pauses at anomalies. The choice holds for every lab, until the page is reloaded.
    static PAUSES_AT_ANOMALIES: Cell<bool> = const { Cell::new(true) };
}

/// Shows the notice that stands, and sets the next pause.
pub fn show_notice<C: Config>(context: &WhyContext<C>, state: &WhyState, on_ask: &Callback<Subject>) -> Why {
    let WhyContext { session, layout, playhead, run, .. } = context;
    let anomalies: Vec<_> = run.systems.iter().map(|facts| facts.anomalies()).collect();
    let notices = notice::notices(&anomalies, &run.moves);

    let next = notices.iter().find(|notice| notice.pauses && notice.anomaly.at > run.reached);
    if PAUSES_AT_ANOMALIES.get()
        && let Some(next) = next
    {
        let drag = session.drag.clone();
        playhead.pause_at(next.anomaly.at, Callback::from(move |()| !drag.get()));
    }

    let Some(standing) = notice::current(&notices, &run.moves, run.reached) else { return Why::default() };
    let is_paused = !playhead.is_playing && playhead.at == standing.anomaly.at;
    if is_paused && run.is_live {
        state.paused_run.replace(Some(run_identity(&session.config.to_query())));
    }
    notice_parts(standing, is_paused, run, layout, playhead, on_ask)
}

/// Renders the notice of an anomaly, with its "Why?" button. `is_paused` says whether the playhead rests there.
fn notice_parts(
    Notice { system, anomaly, pauses }: Notice,
    is_paused: bool,
    run: &RunOnScreen,
    layout: &LabLayout,
    playhead: &Playhead,
    on_ask: &Callback<Subject>,
) -> Why {
    let facts = run.systems[system].clone();
    let wording = Wording { facts: &facts, names: run.names, is_live: run.is_live };
    let term = wording.term(&anomaly);
    let statement = wording.statement(&anomaly);

    let in_system = run.titles.get(system).map(|title| format!(" ({title})")).unwrap_or_default();
    let lead_in = if is_paused {
        format!("[{}](term:{}){in_system}:", capitalised(term.text.to_owned()), term.id)
    } else if anomaly.kind.is_failure() {
        // The statement of a failure already names it.
        format!("Earlier{in_system}:")
    } else {
        format!("Earlier, a [{}](term:{}){in_system}:", term.text, term.id)
    };

    let onclick =
        on_ask.reform(move |_| Subject { system, facts: facts.clone(), op: anomaly.op, anomaly: Some(anomaly) });
    let ask_button = html! { <button type="button" class="primary" {onclick}>{ "Why?" }</button> };
    // Only the first notice of a kind pauses, and at the end of a run there is nothing to resume.
    let is_paused_by_notice = is_paused && pauses && playhead.at < playhead.end;
    let notice = html! {
        <div class="why-notice">
            <p class="say"><b>{ with_terms(&lead_in) }</b>{ " " }{ with_terms(&statement) }</p>
            <p class="hidden-name" hidden={!is_paused_by_notice}>{ "The run is paused." }</p>
            <div class="why-offer">
                { ask_button.clone() }
                { resume_button(playhead, is_paused_by_notice) }
                <div class="if-roomy">{ pause_switch(playhead) }</div>
            </div>
        </div>
    };

    Why {
        caption: is_paused_by_notice.then(|| format!("Paused at the first {}.", term.text)),
        offer: (is_paused_by_notice && layout.room.tab().is_some()).then_some(ask_button),
        notice: Some(notice),
        ..Why::default()
    }
}

fn resume_button(playhead: &Playhead, is_shown: bool) -> Html {
    let playhead = playhead.clone();
    let onclick = Callback::from(move |_| {
        playhead.toggle();
        browser::focus(".player .play");
    });
    html! { <button type="button" hidden={!is_shown} {onclick}>{ "Keep playing" }</button> }
}

pub fn pause_switch(playhead: &Playhead) -> Html {
    let playhead = playhead.clone();
    let onchange = Callback::from(move |_: Event| {
        PAUSES_AT_ANOMALIES.set(!PAUSES_AT_ANOMALIES.get());
        playhead.redraw();
    });

    html! {
        <label class="check why-pausing" data-unspoken="">
            <input type="checkbox" checked={PAUSES_AT_ANOMALIES.get()} {onchange} />{ PAUSE_LABEL }
        </label>
    }
}
