//! Layout of the lab's controls: keys, access pattern, nodes and shards.

use yew::prelude::*;

use super::settings::{AccessKind, PlacementConfig, Source, ZIPF_MAX, format_zipf};
use super::strings;
use crate::lab_kit::controls::{field, fields};
use crate::lab_kit::session::Session;
use crate::ui::slider::{Slider, slider};
use crate::ui::widgets::{panel, placeholder};

type PlacementSession = Session<PlacementConfig>;

/// Step of the Zipf exponent slider, in hundredths.
const ZIPF_STEP: u16 = 5;

/// Renders the controls beside the visualisation.
pub fn settings(session: &PlacementSession) -> Html {
    html! {
        <div class="fields">
            { field(session, "show") }
            { field(session, "hot") }
            { field(session, "data") }
            { if session.config.source == Source::Imported { placeholder() } else { field(session, "n") } }
            { field(session, "access") }
            { skew_slider(session) }
            { field(session, "nodes") }
            { field(session, "shards") }
        </div>
    }
}

/// Renders the slider for the access pattern's skew. It is custom because it formats its value differently from the
/// URL.
fn skew_slider(session: &PlacementSession) -> Html {
    let PlacementConfig { access, zipf, percent, .. } = session.config;
    let (id, label, max, value, value_label) = match access {
        AccessKind::Uniform => return placeholder(),
        AccessKind::Zipf => ("zipf", strings::ZIPF, ZIPF_MAX / ZIPF_STEP, zipf / ZIPF_STEP, format_zipf(&zipf)),
        AccessKind::Celebrity => ("percent", strings::CELEBRITY, 100, percent.into(), format!("{percent}\u{a0}%")),
    };
    let on_slide = {
        let session = session.clone();
        Callback::from(move |(number, is_gesture): (i32, bool)| {
            session.change(is_gesture, move |config| match access {
                AccessKind::Celebrity => config.percent = number as u8,
                _ => config.zipf = number as u16 * ZIPF_STEP,
            });
        })
    };
    slider(
        Slider { id, label, min: 0, max: max.into(), value: value.to_string(), value_text: value_label },
        &session.drag,
        on_slide,
    )
}

/// Renders the advanced settings.
pub fn more(session: &PlacementSession) -> Html {
    panel("more", strings::MORE, vec![fields(session, "", &["weights", "seed"])])
}
