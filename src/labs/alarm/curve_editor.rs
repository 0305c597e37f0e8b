//! Lets the user draw the error-rate curve by dragging across the chart. The curve can also be typed.

use web_sys::Element;
use yew::prelude::*;

use super::settings::AlarmConfig;
use super::view_model::{Layout, drawn};
use crate::lab_kit::session::Session;

/// Renders the transparent overlay that captures pointer events. Each stroke is one undo step.
pub fn canvas(session: &Session<AlarmConfig>, layout: &'static Layout) -> Html {
    let [left, right, top, bottom] = layout.chart;
    let draws = {
        let session = session.clone();
        Callback::from(move |event: PointerEvent| {
            let is_begun = event.type_() == "pointerdown";
            if event.buttons() & 1 == 0 || !(is_begun || session.drag.get()) {
                return session.drag.set(false);
            }
            let Some(area) = event.target_dyn_into::<Element>().map(|paper| paper.get_bounding_client_rect()) else {
                return;
            };
            event.prevent_default();
            session.drag.set(true);
            let across = (f64::from(event.client_x()) - area.left()) / area.width();
            let down = (f64::from(event.client_y()) - area.top()) / area.height();
            session.change(!is_begun, move |config| config.run.curve = drawn(&config.run, layout, [across, down]));
        })
    };
    html! {
        <rect class="paper" fill="none" pointer-events="all" x={left.to_string()} y={top.to_string()}
            width={(right - left).to_string()} height={(bottom - top).to_string()}
            onpointerdown={draws.clone()} onpointermove={draws} />
    }
}
