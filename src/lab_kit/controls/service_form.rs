//! The form for the user's own service: a sentence with blanks, and what follows from its numbers.

use faultline_model::tick::Tick;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::Controls;
use super::lockable::lockable;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::arrivals::{Arrivals, DECIMALS, RANGE_HUNDREDTHS};
use crate::lab_kit::settings::service_inputs::{DerivedMetrics, LOAD, NumberInput, SentencePart, ServiceInputs};
use crate::lab_kit::settings::setting::Config;
use crate::platform::browser;
use crate::platform::number::Quantity;
use crate::ui::inline_input::InlineInput;
use crate::ui::widgets::{button, client_only, dynamic_text, hint, panel, placeholder, select_options};

const LOAD_NAME: &str = "Requests per second";
const LABEL: &str = "Your own service";
const BEGIN: &str = "Use your own numbers";
/// Heading of the section in the Settings tab.
pub const SUMMARY: &str = "Your own numbers";
const INACTIVE_HINT: &str = "Enter the figures of a service that you know. The form appears beside the picture, and \
                             starts from the current load, rounded.";
const ACTIVE_HINT: &str = "Your numbers are in the form beside the picture.";
const UNIT_NAME: &str = "Unit of the arrival rate";

/// Returns the controls for `keys`. An active service form comes first, in place of the controls that it replaces.
pub fn service_controls<C: Config>(session: &Session<C>, keys: &[&'static str]) -> Controls {
    let Some(inputs) = C::SERVICE_INPUTS.filter(|inputs| (inputs.is_active)(&session.config)) else {
        return Controls::default().fields(session, keys);
    };
    let remaining = keys.iter().filter(|key| !inputs.replaces.contains(key));
    let extra = inputs.extra_keys.iter().filter(|key| !keys.contains(key));
    let keys: Vec<&str> = remaining.chain(extra).copied().collect();
    Controls::default().with("service", sentence(session, inputs)).fields(session, &keys).with_n_main(3)
}

/// Renders the section of the Settings tab that activates the service form.
pub fn own_numbers<C: Config>(session: &Session<C>) -> Html {
    let Some(inputs) = C::SERVICE_INPUTS else { return placeholder() };
    let parts = match (inputs.is_active)(&session.config) {
        true => vec![hint(ACTIVE_HINT)],
        // The form's numbers would take the place of locked settings.
        false if !session.access.can_replace_scene => return placeholder(),
        false => vec![hint(INACTIVE_HINT), activate_button(session, inputs)],
    };
    client_only(|| panel("own-service", SUMMARY, parts))
}

fn activate_button<C: Config>(session: &Session<C>, inputs: &'static ServiceInputs<C>) -> Html {
    let session = session.clone();
    let on_begin = Callback::from(move |_| {
        session.change(false, inputs.activate);
        // The button disappears, so move the focus to the first input of the sentence.
        browser::focus_after_render(".own-numbers input".to_owned(), browser::focus_into_view);
    });
    html! { <p class="own-numbers-begin">{ button(BEGIN, on_begin) }</p> }
}

fn sentence<C: Config>(session: &Session<C>, inputs: &'static ServiceInputs<C>) -> Html {
    let name = |key: &str| match key {
        // A lab's own label may use another time unit; here it is always per second.
        LOAD => LOAD_NAME,
        _ => C::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label),
    };
    let part = |(at, part): (usize, &'static SentencePart<C>)| match part {
        SentencePart::Text(text) => html! { <>{ *text }</> },
        SentencePart::Noun(singular, plural) => match &inputs.sentence[..at] {
            [.., SentencePart::Input(count)] if (count.get)(&session.config) == 1 => html! { <>{ *singular }</> },
            _ => html! { <>{ *plural }</> },
        },
        SentencePart::Arrivals(lens) => {
            let Some(arrivals) = (lens.get)(&session.config) else { return placeholder() };
            let session = session.clone();
            let on_change = Callback::from(move |(arrivals, is_gesture)| {
                session.change(is_gesture, move |config| (lens.set)(config, Some(arrivals)));
            });
            lockable(LOAD, arrival_inputs(arrivals, on_change))
        }
        SentencePart::Input(NumberInput { key, range, get, set }) => {
            let number = get(&session.config);
            let session = session.clone();
            let on_change = Callback::from(move |(number, is_gesture): (u32, bool)| {
                session.change(is_gesture, move |config| set(config, number));
            });
            let unit = match inputs.sentence.get(at + 1) {
                Some(SentencePart::Text(text) | SentencePart::Noun(_, text)) => {
                    text.split('.').next().unwrap_or_default()
                }
                _ => "",
            };
            lockable(key, html! { <InlineInput name={name(key)} {unit} range={*range} {number} {on_change} /> })
        }
        SentencePart::Duration { key, range_ms, lens } => {
            let us = (lens.get)(&session.config).0 as u32;
            let session = session.clone();
            let on_change = Callback::from(move |(us, is_gesture): (u32, bool)| {
                session.change(is_gesture, move |config| (lens.set)(config, Tick(us.into())));
            });
            let range = range_ms.map(|ms| ms * 1_000);
            lockable(
                key,
                html! { <InlineInput name={name(key)} quantity={Quantity::Duration} decimals=3 {range} number={us}
                {on_change} /> },
            )
        }
    };
    let DerivedMetrics { headline, is_bad, detail } = (inputs.result)(&session.config);
    html! {
        <section class="own-numbers" aria-label={LABEL}>
            <div class="blanks">{ for inputs.sentence.iter().enumerate().map(part) }</div>
            <p class="follows" data-announce="">
                <strong class={is_bad.then_some("bad")}>{ dynamic_text(headline) }</strong>{ " " }{ dynamic_text(detail) }
            </p>
        </section>
    }
}

/// Renders the words "300 requests a second", with a field and a choice of unit. `on_change` also receives whether
/// the change continues a burst of typing.
fn arrival_inputs(arrivals: Arrivals, on_change: Callback<(Arrivals, bool)>) -> Html {
    let on_number = on_change.reform(move |(hundredths, is_gesture)| (Arrivals { hundredths, ..arrivals }, is_gesture));
    let on_unit = on_change.reform(move |event: Event| {
        let is_per_minute = event.target_unchecked_into::<HtmlSelectElement>().value() == "minute";
        (Arrivals { is_per_minute, ..arrivals }, false)
    });
    let (name, unit) =
        if arrivals.is_per_minute { ("Requests per minute", "minute") } else { ("Requests per second", "second") };
    let units = ["second", "minute"].map(|unit| (unit.to_owned(), unit.to_owned()));
    html! {
        <>
            <InlineInput {name} quantity={Quantity::Rate} decimals={u32::from(DECIMALS)}
                range={RANGE_HUNDREDTHS} number={arrivals.hundredths} on_change={on_number} />
            { if arrivals.hundredths == 100 { " request a " } else { " requests a " } }
            <select aria-label={UNIT_NAME} onchange={on_unit}>{ select_options(units.into(), unit) }</select>
        </>
    }
}
