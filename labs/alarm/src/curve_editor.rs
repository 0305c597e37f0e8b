//! Lets the user draw the error-rate curve by dragging across the chart. The curve can also be typed.

use std::cell::RefCell;

use faultline_lab_kit::page_state::session::Session;
use faultline_ui::undo_step::UndoStep;
use web_sys::Element;
use yew::prelude::*;

use super::settings::AlarmConfig;
use super::view_model::{AlarmLayout, edit_curve};

#[derive(Properties, PartialEq)]
pub struct CurveEditorProps {
    pub session: Session<AlarmConfig>,
    pub layout: &'static AlarmLayout,
}

/// Renders the transparent overlay that captures pointer events. Each stroke is one undo step.
#[component]
pub fn CurveEditor(&CurveEditorProps { ref session, layout }: &CurveEditorProps) -> Html {
    // A fast pointer crosses several columns between two events.
    let last_x = use_mut_ref(|| 0.0);
    let session = session.clone();
    let on_pointer = Callback::from(move |event: PointerEvent| draw(&event, &session, layout, &last_x));

    let [left, right, top, bottom] = layout.chart;
    html! {
        <rect class="paper" fill="none" pointer-events="all" x={left.to_string()} y={top.to_string()}
            width={(right - left).to_string()} height={(bottom - top).to_string()}
            onpointerdown={on_pointer.clone()} onpointermove={on_pointer} />
    }
}

/// Starts, continues or ends a stroke. `last_x` keeps the pointer's position as a fraction of the chart's width.
fn draw(event: &PointerEvent, session: &Session<AlarmConfig>, layout: &'static AlarmLayout, last_x: &RefCell<f64>) {
    let is_stroke_start = event.type_() == "pointerdown";
    let is_primary_button_down = event.buttons() & 1 != 0;
    let is_drawing = is_primary_button_down && (is_stroke_start || session.drag.get());
    if !is_drawing {
        return session.drag.set(false);
    }

    let Some(overlay) = event.target_dyn_into::<Element>() else { return };
    let area = overlay.get_bounding_client_rect();
    event.prevent_default();
    session.drag.set(true);

    let x_fraction = (f64::from(event.client_x()) - area.left()) / area.width();
    let y_fraction = (f64::from(event.client_y()) - area.top()) / area.height();
    let previous = last_x.replace(x_fraction);
    let from = if is_stroke_start { x_fraction } else { previous };
    session.change(UndoStep::same_if(!is_stroke_start), move |config| {
        config.run.curve = edit_curve(&config.run, layout, [from, x_fraction], y_fraction)
    });
}
