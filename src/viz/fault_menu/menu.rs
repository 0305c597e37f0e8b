//! The popup menu next to the selection in a visualisation.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::ClusterControls;
use crate::platform::browser;

const CLOSE: &str = "Close";

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub controls: ClusterControls,
    /// Position in percent of the visualisation's width and height; `None` places it below.
    pub position: Option<(i32, i32)>,
    /// The menu's content.
    pub children: Html,
}

/// The popup menu. Escape closes it.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let menu_ref = use_node_ref();
    {
        let menu_ref = menu_ref.clone();
        use_effect_with(props.position, move |position| {
            if let (Some(menu), Some((x, y))) = (menu_ref.cast::<HtmlElement>(), position) {
                // Fails only for read-only styles.
                let _ = menu.style().set_property("--x", &format!("{x}%"));
                let _ = menu.style().set_property("--y", &format!("{y}%"));
            }
        });
    }
    {
        // Move keyboard focus into the menu.
        use_effect_with(props.position.is_some(), |_| browser::focus(".menu :is(select, button)"));
    }
    let close = {
        let controls = props.controls.clone();
        Callback::from(move |()| {
            controls.deselect();
            browser::focus(".cluster");
        })
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    let side = match props.position {
        None => "below",
        Some((_, y)) if y > 55 => "above-it",
        _ => "",
    };
    html! {
        <div ref={menu_ref} class={classes!("menu", "deeds-of-lab", side)} {onkeydown}>
            { props.children.clone() }
            <button type="button" class="close" onclick={close.reform(|_| ())} aria-label={CLOSE}>{ "×" }</button>
        </div>
    }
}
