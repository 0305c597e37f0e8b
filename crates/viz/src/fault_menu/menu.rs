//! The menu of actions for the selection, which opens in the panel.

use faultline_platform::browser;
use yew::prelude::*;

use super::ClusterControls;

const CLOSE: &str = "Close";

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub controls: ClusterControls,
    /// The menu's content.
    pub children: Html,
}

/// The menu. Escape closes it.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    use_effect_with((), |()| browser::focus(".menu :is(select, button)"));
    let close = {
        let controls = props.controls.clone();
        Callback::from(move |()| {
            controls.close();
            browser::focus(":is([data-hand], .pressable)[tabindex='0']");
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
    html! {
        <div class="menu deeds-of-lab" {onkeydown}>
            { props.children.clone() }
            <button type="button" class="close" onclick={close.reform(|_| ())} aria-label={CLOSE}>{ "×" }</button>
        </div>
    }
}
