//! The form for the user's own service: a sentence with blanks, and what follows from its numbers.

use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::number::Quantity;
use faultline_ui::inline_input::InlineInput;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{button, client_only, dynamic_text, hint, panel, placeholder, select_options};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::Controls;
use super::lockable::lockable;
use crate::page_state::session::Session;
use crate::settings::arrivals::{Arrivals, DECIMALS, RANGE_HUNDREDTHS};
use crate::settings::service_inputs::{DerivedMetrics, LOAD, NumberInput, SentencePart, ServiceInputs};
use crate::settings::setting::{Config, Lens};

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
    let is_active = (inputs.is_active)(&session.config);

    // The form's numbers would take the place of locked settings.
    if !is_active && !session.access.can_replace_scene {
        return placeholder();
    }

    let parts =
        if is_active { vec![hint(ACTIVE_HINT)] } else { vec![hint(INACTIVE_HINT), activate_button(session, inputs)] };
    client_only(|| panel("own-service", SUMMARY, parts))
}

fn activate_button<C: Config>(session: &Session<C>, inputs: &'static ServiceInputs<C>) -> Html {
    let session = session.clone();
    let on_begin = Callback::from(move |_| {
        session.change(UndoStep::New, inputs.activate);
        // The button disappears, so move the focus to the first input of the sentence.
        browser::focus_after_render(".own-numbers input".to_owned(), browser::focus_into_view);
    });
    html! { <p class="own-numbers-begin">{ button(BEGIN, on_begin) }</p> }
}

fn sentence<C: Config>(session: &Session<C>, inputs: &'static ServiceInputs<C>) -> Html {
    let parts = (0..inputs.sentence.len()).map(|at| sentence_part(session, inputs.sentence, at));
    let DerivedMetrics { headline, is_bad, detail } = (inputs.result)(&session.config);

    html! {
        <section class="own-numbers" aria-label={LABEL}>
            <div class="blanks">{ for parts }</div>
            <p class="follows" data-announce="">
                <strong class={is_bad.then_some("bad")}>{ dynamic_text(headline) }</strong>
                { " " }
                { dynamic_text(detail) }
            </p>
        </section>
    }
}

fn sentence_part<C: Config>(session: &Session<C>, sentence: &'static [SentencePart<C>], at: usize) -> Html {
    match &sentence[at] {
        SentencePart::Text(text) => html! { <>{ *text }</> },
        SentencePart::Noun(singular, plural) => match &sentence[..at] {
            [.., SentencePart::Input(count)] if (count.get)(&session.config) == 1 => html! { <>{ *singular }</> },
            _ => html! { <>{ *plural }</> },
        },
        SentencePart::Arrivals(lens) => arrivals_blank(session, lens),
        SentencePart::Input(input) => number_blank(session, input, sentence.get(at + 1)),
        SentencePart::Duration { key, range_ms, lens } => duration_blank(session, key, *range_ms, lens),
    }
}

fn arrivals_blank<C: Config>(session: &Session<C>, lens: &'static Lens<C, Option<Arrivals>>) -> Html {
    let Some(arrivals) = (lens.get)(&session.config) else { return placeholder() };

    let session = session.clone();
    let on_change = Callback::from(move |(arrivals, undo_step)| {
        session.change(undo_step, move |config| (lens.set)(config, Some(arrivals)));
    });
    lockable(LOAD, arrival_inputs(arrivals, on_change))
}

/// Renders the field for a number, whose unit is the text that follows it.
fn number_blank<C: Config>(
    session: &Session<C>,
    NumberInput { key, range, get, set }: &'static NumberInput<C>,
    following: Option<&'static SentencePart<C>>,
) -> Html {
    let number = get(&session.config);
    let unit = match following {
        Some(SentencePart::Text(text) | SentencePart::Noun(_, text)) => text.split('.').next().unwrap_or_default(),
        _ => "",
    };

    let session = session.clone();
    let on_change = Callback::from(move |(number, undo_step): (u32, UndoStep)| {
        session.change(undo_step, move |config| set(config, number));
    });
    lockable(key, html! { <InlineInput name={blank_name::<C>(key)} {unit} range={*range} {number} {on_change} /> })
}

fn duration_blank<C: Config>(
    session: &Session<C>,
    key: &'static str,
    range_ms: [u32; 2],
    lens: &'static Lens<C, Tick>,
) -> Html {
    let micros = (lens.get)(&session.config).0 as u32;
    let range = range_ms.map(|ms| ms * 1_000);

    let session = session.clone();
    let on_change = Callback::from(move |(micros, undo_step): (u32, UndoStep)| {
        session.change(undo_step, move |config| (lens.set)(config, Tick::from_micros(micros.into())));
    });
    let input = html! {
        <InlineInput name={blank_name::<C>(key)} quantity={Quantity::Duration} decimals=3 {range} number={micros}
            {on_change} />
    };
    lockable(key, input)
}

/// Returns the accessible name of a setting's field.
fn blank_name<C: Config>(key: &str) -> &'static str {
    // A lab's own label may use another time unit; here it is always per second.
    if key == LOAD {
        return LOAD_NAME;
    }
    C::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label)
}

/// Renders the words "300 requests a second", with a field and a choice of unit. `on_change` also receives the
/// undo step.
fn arrival_inputs(arrivals: Arrivals, on_change: Callback<(Arrivals, UndoStep)>) -> Html {
    let on_number = on_change.reform(move |(hundredths, undo_step)| (Arrivals { hundredths, ..arrivals }, undo_step));
    let on_unit = on_change.reform(move |event: Event| {
        let is_per_minute = event.target_unchecked_into::<HtmlSelectElement>().value() == "minute";
        (Arrivals { is_per_minute, ..arrivals }, UndoStep::New)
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
