//! The CAP lab's tab panels. Each answers a common question about CAP from runs of the current scenario.

use faultline_model::maths::latency::Latency;
use faultline_model::scenario::parse_steps;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::exact;
use super::settings::{CapConfig, Show, Side};
use super::strings;
use super::tabs::CapVisit;
use crate::lab_kit::controls::fields;
use crate::lab_kit::session::Session;
use crate::lab_kit::sim::client_stats::Account;
use crate::lab_kit::sim::strings as labels;
use crate::ui::slider::{Slider, slider};
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{button, hint, panel, paragraph, status};

/// The slider's maximum timeout, in milliseconds.
const SLIDER_MAX_MS: i32 = 200;

/// Renders the panel on "CA" systems, and what happens to one under a partition.
pub fn ca(shown: &CapVisit) -> Html {
    let ask = changing(shown.session(), |config| {
        config.show = Show::Only(Side::Ca);
        config.script.steps = config.calm().script.steps;
    });
    let cut = changing(shown.session(), |config| {
        config.show = Show::Only(Side::Ca);
        config.script.steps = parse_steps(&config.story.steps(config.nodes)).0;
    });
    let buttons = html! { <p class="actions">{ button(strings::ASK_FOR_CA, ask) }{ button(strings::CUT_CA, cut) }</p> };
    panel("ca", strings::CA, vec![hint(strings::CA_HINT), buttons, status(strings::ca(&shown.all().ca))])
}

/// Returns a click handler that changes the configuration and resets the playhead.
fn changing(session: &Session<CapConfig>, change: fn(&mut CapConfig)) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |_| {
        session.change(false, move |config| {
            config.script.at = None;
            change(config);
        });
    })
}

/// Renders the panel that shows a slow network or a short timeout acting like a partition.
pub fn delay(shown: &CapVisit) -> Html {
    let timeout = shown.session().config.timeout;
    let on_slide = {
        let session = shown.session().clone();
        Callback::from(move |(ms, is_gesture): (i32, bool)| {
            let timeout = Tick(u64::from(ms.unsigned_abs()) * 1_000);
            session.change(is_gesture, move |config| config.timeout = timeout);
        })
    };
    let value = (timeout.0 / 1_000).to_string();
    let field = Slider {
        id: "timeout-ms",
        label: strings::TIMEOUT_SLIDER,
        min: 5,
        max: SLIDER_MAX_MS,
        value,
        shown: labels::span(timeout),
    };
    let slow = changing(shown.session(), |config| {
        config.latency = Latency::Constant(Tick(20_000));
        config.script.steps = config.calm().script.steps;
    });
    panel(
        "delay",
        strings::DELAY,
        vec![
            hint(strings::DELAY_HINT),
            slider(field, &shown.session().drag, on_slide),
            status(strings::delay(&shown.session().config, &shown.all())),
            html! { <p class="actions">{ button(strings::SLOW_DOWN, slow) }</p> },
        ],
    )
}

/// Renders the PACELC panel: the latency of CP and AP without a partition.
pub fn pacelc(shown: &CapVisit) -> Html {
    let all = shown.all();
    let (cp, ap) = &all.calm;
    let line = |name: &'static str, of: fn(&Account) -> String| row(name, vec![of(&cp.account), of(&ap.account)]);
    let mut rows = vec![line(strings::MEDIAN, labels::median), line(strings::SLOWEST, labels::slowest)];
    if let Some((cp, ap)) = exact(&shown.session().config) {
        rows.push(row(strings::EXACT, vec![labels::span(cp), labels::span(ap)]));
    }
    let columns = head(&[strings::TIMES, strings::side(Side::Cp), strings::side(Side::Ap)]);
    panel("pacelc", strings::PACELC, vec![table(strings::PACELC, &columns, rows), hint(strings::PACELC_HINT)])
}

/// Renders the same scenario under weak, eventual and strong consistency.
pub fn levels(shown: &CapVisit) -> Html {
    use faultline_model::checks::Property;
    let line = |side: &Side| {
        let run = shown.all().side(*side);
        let counts = [
            run.account.n_violations(Property::NoStaleRead).to_string(),
            labels::answered(&run.account),
            run.account.conflicts.len().to_string(),
            labels::median(&run.account),
            labels::converged(&run.account).to_owned(),
        ];
        row(strings::side(*side), counts.to_vec())
    };
    let run = changing(shown.session(), |config| config.show = Show::Levels);
    panel(
        "levels",
        strings::LEVELS,
        vec![
            table(strings::LEVELS, &head(&strings::LEVEL_COLUMNS), Show::Levels.sides().iter().map(line).collect()),
            hint(strings::LEVELS_HINT),
            html! { <p class="actions">{ button(strings::RUN_LEVELS, run) }</p> },
        ],
    )
}

/// Renders C, A and P as commonly used, as the theorem defines them, and as observed in the runs.
pub fn definitions(shown: &CapVisit) -> Html {
    let (cp, ap) = (strings::shown(&shown.all().cp), strings::shown(&shown.all().ap));
    let line = |((words, cp), ap): ((&[&'static str; 3], String), String)| {
        row(words[0], vec![words[1].to_owned(), words[2].to_owned(), cp, ap])
    };
    let rows = strings::DEFINED.iter().zip(cp).zip(ap).map(line).collect();
    let columns = head(&strings::DEFINITION_COLUMNS);
    panel(
        "definitions",
        strings::DEFINITIONS,
        vec![
            table(strings::DEFINITIONS, &columns, rows),
            paragraph(format!("CP: {}. AP: {}.", strings::kept(&shown.all().cp), strings::kept(&shown.all().ap))),
            hint(strings::DEFINITIONS_HINT),
        ],
    )
}

/// Renders the table that classifies well-known systems.
pub fn known_systems() -> Html {
    let line = |[name, rest @ ..]: &[&'static str; 4]| row(*name, rest.map(str::to_owned).to_vec());
    let rows = strings::KNOWN.iter().map(line).collect();
    panel(
        "known",
        strings::SYSTEMS,
        vec![table(strings::SYSTEMS, &head(&strings::SYSTEM_COLUMNS), rows), hint(strings::SYSTEMS_HINT)],
    )
}

/// Renders the settings that have no control elsewhere.
pub fn settings(shown: &CapVisit) -> Html {
    let keys = ["nodes", "merge", "lat", "timeout", "sync", "seed"];
    panel("settings", strings::SETTINGS, vec![fields(shown.session(), "", &keys)])
}
