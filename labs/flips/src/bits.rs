//! Toggle buttons that overlay the bits in the visualisation and flip them.

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::error_codes::N_BITS;
use faultline_platform::browser;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::settings::{FlipsConfig, mask};
use super::strings;

/// The grid of bit buttons. It uses a roving tabindex: Tab enters the grid once, and the arrow keys move between bits.
#[component]
pub fn Bits(props: &BitsProps) -> Html {
    let session = &props.session;
    let focused = use_state(|| 0_u32);
    let n_bits = N_BITS - 8 * u32::from(session.config.lost);
    let buttons = (0..n_bits).map(|number| bit_button(session, &focused, number, n_bits));
    let on_key = {
        let focused = focused.clone();
        Callback::from(move |event: KeyboardEvent| move_focus(&event, &focused, n_bits))
    };

    // Highlight the grid when a story step changes the bits, as for any other setting.
    let is_marked = session.is_highlighted("flips").then_some("marked");
    html! {
        <>
            <Lockable setting="flips">
                <div class={classes!("bit-keys", is_marked)} role="group" aria-label={strings::FLIPS_LABEL}
                    aria-describedby="bit-keys-hint" data-setting="flips" onkeydown={on_key}>
                    { for buttons }
                </div>
            </Lockable>
            <p id="bit-keys-hint" hidden=true>{ "Bits of the message. The arrow keys move, and Enter flips a bit." }</p>
        </>
    }
}

fn move_focus(event: &KeyboardEvent, focused: &UseStateHandle<u32>, n_bits: u32) {
    let to = match event.key().as_str() {
        "ArrowLeft" => focused.checked_sub(1),
        "ArrowRight" => Some(**focused + 1),
        "ArrowUp" => focused.checked_sub(8),
        "ArrowDown" => Some(**focused + 8),
        _ => return,
    };

    event.prevent_default();
    if let Some(to) = to.filter(|to| *to < n_bits) {
        focused.set(to);
        browser::focus(&format!("#bit-{to}"));
    }
}

fn bit_button(session: &Session<FlipsConfig>, focused: &UseStateHandle<u32>, number: u32, n_bits: u32) -> Html {
    let onclick = {
        let session = session.clone();
        let focused = focused.clone();
        Callback::from(move |_: MouseEvent| {
            focused.set(number);
            session.change(UndoStep::New, move |config| config.flips ^= mask(number));
        })
    };

    let is_flipped = session.config.flips & mask(number) != 0;
    let tabindex = if number == (**focused).min(n_bits - 1) { "0" } else { "-1" };
    html! {
        <button key={number} type="button" id={format!("bit-{number}")} {tabindex} {onclick}
            aria-label={bit_label(session.config.message, number)} aria-pressed={is_flipped.to_string()} />
    }
}

/// Returns a bit's accessible name: `Bit 4 of character 6, “1”`.
fn bit_label(message: u64, number: u32) -> String {
    let at = number / 8;
    let bit = number % 8;
    let character = strings::character(message.to_be_bytes()[at as usize]);
    format!("Bit {} of character {}, “{character}”", bit + 1, at + 1)
}

#[derive(Properties, PartialEq)]
pub struct BitsProps {
    pub session: Session<FlipsConfig>,
}
