//! Reveals a time-series drawing up to the playhead.

use faultline_model::units::tick::Tick;
use web_sys::Element;
use yew::prelude::*;

use super::Playhead;
use crate::shapes::translate;

/// Margin above and below the plot, so that thick lines are not clipped.
pub const MARGIN: i32 = 10;

/// Maps a time to an x coordinate between `left` and `right`.
pub fn x_of(at: Tick, end: Tick, [left, right]: [i32; 2]) -> i32 {
    left + (u64::from((right - left) as u32) * at.0 / end.0.max(1)) as i32
}

/// Returns the drawing clipped at the playhead, and the playhead line. The bounds are left, right, top and bottom.
pub fn reveal(
    playhead: Option<&Playhead>,
    [at, end]: [Tick; 2],
    [left, right, top, bottom]: [i32; 4],
    drawing: Html,
) -> [Html; 2] {
    let clip = NodeRef::default();
    let line = NodeRef::default();
    if let Some(playhead) = playhead {
        let clip = clip.clone();
        let line = line.clone();
        playhead.on_frame(move |at, _| {
            let x = x_of(at, end, [left, right]);
            set_attribute(&clip, "width", &(x - left).max(1).to_string());
            set_attribute(&line, "transform", &translate([x, 0]));
        });
    }

    let x = x_of(at, end, [left, right]);
    let width = (x - left).max(1);
    let height = bottom - top + 3 * MARGIN;
    let view_box = format!("{left} {} {} {height}", top - MARGIN, right - left);
    // A nested `<svg>` clips its content, and `slice` keeps the scale as its width changes.
    let clipped = html! {
        <svg ref={clip} x={left.to_string()} y={(top - MARGIN).to_string()} width={width.to_string()}
            height={height.to_string()} viewBox={view_box} preserveAspectRatio="xMinYMin slice">
            { drawing }
        </svg>
    };

    let d = format!("M0 {}V{}", top - MARGIN, bottom + MARGIN);
    [clipped, html! { <path ref={line} class="playhead" transform={translate([x, 0])} {d} /> }]
}

/// Sets an attribute directly in the DOM, bypassing Yew.
pub fn set_attribute(node: &NodeRef, name: &str, value: &str) {
    if let Some(element) = node.cast::<Element>() {
        // Fails only for an invalid attribute name.
        let _ = element.set_attribute(name, value);
    }
}
