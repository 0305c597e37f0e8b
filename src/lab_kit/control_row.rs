//! A lab's main controls. In the medium layout they share one row, and those that do not fit open upwards from a button.
//!
//! The style sheet (`static/css/medium_controls.css`) wraps the controls into lines, and shows only the first. This
//! component counts the others, and brings the control that the story or the goal needs into the row.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::platform::browser;
use crate::ui::icon::{self, icon};
use crate::ui::widgets::dynamic_text;

/// The delay before measuring, in milliseconds. By then, the browser has laid the page out anyway.
const MEASURE_DELAY_MS: u32 = 50;
/// A little less than the height of the row.
const LINE_HEIGHT_PX: f64 = 56.0;
/// Marks the cell that has been moved to the front of the row. It stays there until the next step, so that it
/// cannot vanish during a drag.
const PROMOTED: &str = "data-promoted";

#[derive(Properties)]
pub struct ControlRowProps {
    pub is_medium: bool,
    /// Whether the controls wait for an answer, which a similar run would give away.
    pub is_frozen: bool,
    /// The element into which an open goal renders its own controls.
    pub goal_host: NodeRef,
    /// The keys of the settings that the open goal needs.
    pub needed: Vec<String>,
    /// Changes with the step or challenge, which closes the further controls.
    pub place: u32,
    pub children: Html,
}

/// Never equal, because comparing the controls would cost as much as rendering them.
impl PartialEq for ControlRowProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn ControlRow(
    &ControlRowProps { is_medium, is_frozen, ref goal_host, ref needed, place, ref children }: &ControlRowProps,
) -> Html {
    let (row, n_further, is_open) = (use_node_ref(), use_state_eq(|| 0), use_state_eq(|| false));
    let measure = {
        let (row, n_further) = (row.clone(), n_further.setter());
        let wanted: String =
            needed.iter().map(|key| format!("[data-setting~={key:?}], ")).chain([".marked".to_owned()]).collect();
        move || n_further.set(row.cast::<Element>().filter(|_| is_medium).map_or(0, |row| arrange(&row, &wanted)))
    };
    use_effect(move || {
        let timer = is_medium.then(|| Timeout::new(MEASURE_DELAY_MS, measure.clone()));
        let window = web_sys::window().filter(|_| is_medium);
        let listener = window.map(|window| EventListener::new(&window, "resize", move |_| measure()));
        move || drop((timer, listener))
    });
    let (setter, node) = (is_open.setter(), row.clone());
    use_effect_with(place, move |_| {
        setter.set(false);
        let promoted = || node.cast::<Element>()?.query_selector(&format!("[{PROMOTED}]:not(.marked *)")).ok()?;
        while promoted().is_some_and(|cell| cell.remove_attribute(PROMOTED).is_ok()) {}
    });
    // The keyboard reaches every control in turn, so one outside the row opens the rest.
    let (for_focus, for_key, for_click, node) = (is_open.setter(), is_open.clone(), is_open.clone(), row.clone());
    let onfocusin = Callback::from(move |event: FocusEvent| {
        let (target, row) = (event.target_dyn_into::<Element>(), node.cast::<Element>());
        if is_medium && target.zip(row).is_some_and(|(target, row)| is_above_row(&target, &row)) {
            for_focus.set(true);
        }
    });
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if *for_key && event.key() == "Escape" {
            browser::focus(".further-controls");
            for_key.set(false);
        }
    });
    let onclick = Callback::from(move |_| for_click.set(!*for_click));
    let is_shown = is_medium && (*n_further > 0 || *is_open);
    html! {
        <>
            <fieldset class="controls" ref={row} disabled={is_frozen} data-open={(is_shown && *is_open).then_some("")} {onfocusin} onkeydown={onkeydown.clone()}>
                <div class="goal-host" ref={goal_host}></div>
                { children.clone() }
            </fieldset>
            <button type="button" class="further-controls" hidden={!is_shown} aria-expanded={is_open.to_string()} {onclick} {onkeydown}>
                <span class="count">{ dynamic_text(format!("+{}", *n_further)) }{ " " }<small>{ "more" }</small></span>
                <span class="hidden-name">{ " controls" }</span>
                { icon(if *is_open { icon::DOWN } else { icon::UP }) }
            </button>
        </>
    }
}

/// Moves the controls that match the selector `wanted` into the row, and returns the number of cells that stay outside.
fn arrange(row: &Element, wanted: &str) -> usize {
    let mut all = Vec::new();
    collect_cells(row, &mut all);
    let is_marked = |cell: &&Element| cell.closest(wanted).is_ok_and(|marked| marked.is_some());
    let is_checkbox = |cell: &Element| cell.matches(".check").unwrap_or_default();
    // One checkbox alone would give a goal's solution away, so the others come with it if they fit.
    for with_checkboxes in [all.iter().filter(is_marked).any(is_checkbox), false] {
        if all.iter().filter(is_marked).any(|cell| is_above_row(cell, row)) {
            for cell in &all {
                // Cannot fail for a valid name.
                let _ = cell
                    .toggle_attribute_with_force(PROMOTED, is_marked(&cell) || with_checkboxes && is_checkbox(cell));
            }
        }
    }
    all.iter().filter(|cell| is_above_row(cell, row)).count()
}

/// Collects the row's flex items. A wrapper has no box of its own, and an empty one no height.
fn collect_cells(parent: &Element, cells: &mut Vec<Element>) {
    for child in std::iter::successors(parent.first_element_child(), Element::next_element_sibling) {
        let rect = child.get_bounding_client_rect();
        match rect.width() > 0.0 && rect.height() > 0.0 {
            true => cells.push(child),
            false => collect_cells(&child, cells),
        }
    }
}

/// Returns whether an element lies above the first line, which is at the bottom of the row.
fn is_above_row(element: &Element, row: &Element) -> bool {
    element.get_bounding_client_rect().bottom() <= row.get_bounding_client_rect().bottom() - LINE_HEIGHT_PX
}
