//! Layout of the lab's controls: keys, access pattern, nodes and shards.

use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::controls::{Controls, field, fields};
use faultline_lab_kit::page_state::session::Session;
use faultline_platform::format::with_percent_sign;
use faultline_ui::slider::{Slider, slider};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, panel, placeholder};
use yew::prelude::*;

use super::example_controls;
use crate::run::Measure;
use crate::settings::{AccessKind, PlacementConfig, Source, ZIPF_MAX, format_zipf};
use crate::strings;

type PlacementSession = Session<PlacementConfig>;

/// Step of the Zipf exponent slider, in hundredths.
const ZIPF_STEP: u16 = 5;

/// Returns the controls of the example, or of a large run that shows `measure`.
pub fn settings(session: &PlacementSession, measure: Measure) -> Controls {
    if session.config.example.is_shown {
        return example_controls::controls(session);
    }
    Controls::default()
        .with("measure", measure_choice("Load to show", session, measure))
        .fields(session, &["show", "data", "access", "nodes", "hot"])
}

/// Renders the slider for the access pattern's skew. It is custom because it formats its value differently from the
/// URL.
fn skew_slider(session: &PlacementSession) -> Html {
    let PlacementConfig { access, zipf, percent, .. } = session.config;
    let (id, label, max, value, value_label) = match access {
        AccessKind::Uniform => return placeholder(),
        AccessKind::Zipf => ("zipf", strings::ZIPF, ZIPF_MAX / ZIPF_STEP, zipf / ZIPF_STEP, format_zipf(&zipf)),
        AccessKind::Celebrity => ("percent", strings::CELEBRITY, 100, percent.into(), with_percent_sign(percent)),
    };
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(number, undo_step): (i32, UndoStep)| {
            session.change(undo_step, move |config| match access {
                AccessKind::Celebrity => config.percent = number as u8,
                _ => config.zipf = number as u16 * ZIPF_STEP,
            });
        })
    };
    lockable(
        id,
        slider(
            Slider { id, label, min: 0, max: max.into(), value: value.to_string(), value_text: value_label },
            &session.drag,
            on_slide,
        ),
    )
}

const SIZE_HINT: &str = "With twelve keys you can follow each key to its server. A large run has up to a million keys, \
    64 servers and five strategies, and draws the load on each server.";

/// Renders the choice between the example and a large run.
pub fn size(session: &PlacementSession) -> Html {
    let parts = vec![fields(session, "", &["example"]), hint(SIZE_HINT)];
    panel("more", "Size of the run", parts)
}

/// Renders the settings of a large run that are not beside the visualisation.
pub fn more(session: &PlacementSession) -> Html {
    if session.config.example.is_shown {
        return placeholder();
    }
    let fields = html! {
        <div class="fields">
            { if session.config.source == Source::Imported { placeholder() } else { field(session, "n") } }
            { skew_slider(session) }
            { for ["shards", "weights"].map(|key| field(session, key)) }
        </div>
    };
    panel("more", strings::MORE, vec![fields])
}

/// Renders the buttons that select which measure of the load is shown.
pub fn measure_choice(label: &'static str, session: &PlacementSession, selected: Measure) -> Html {
    let button = |measure: Measure| {
        let session = session.clone();
        let onclick = Callback::from(move |_| session.update_view_state(move |config| config.measure = Some(measure)));
        html! {
            <button key={strings::measure(measure)} type="button" {onclick} aria-pressed={(measure == selected).to_string()}>
                { strings::measure(measure) }
            </button>
        }
    };
    html! { <div class="measures" role="group" aria-label={label}>{ for Measure::ALL.map(button) }</div> }
}
