//! The form for a ring from a textbook. Its fields depend on each other, so they are read together.

use faultline_model::store::REPLICAS_PER_REGION_MAX;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::setting::Config;
use crate::labs::store::settings::StoreConfig;
use crate::labs::store::settings::query::{Invalid, is_even, value, with_values};
use crate::platform::browser;
use crate::ui::text_field::error_sentence;
use crate::ui::widgets::select_options;

pub const TITLE: &str = "Your own ring";

/// Each field's key and hint. Backticks enclose an example.
const FIELDS: [(&str, &str); 7] = [
    (
        "ring",
        "The first and the last, such as `-8..23`, or their number, such as `64`. A power of two also gets Chord’s finger tables.",
    ),
    (
        "tokens",
        "`8, 14, 21` is three nodes, and there may be 12.\n\
         `n1: 5 8, n2: 11 15` gives each a name and two tokens.\n\
         `10@1, 30@2; 20@1, 60@2` is two regions with two zones. Each may have 6 nodes.",
    ),
    ("names", "For nodes without a name. A position is used if each node has one token, of up to 3 digits."),
    ("n", "How many nodes in each region store each key."),
    ("keys", "Hashes, with or without a name: `10, 24, cart:54`."),
    ("join", "Optional: its tokens, such as `9, -4` or `n5: 9`. In another region or zone: `us:35@2`."),
    ("leave", "Optional: its name. The tables below show the ring without it."),
];

#[derive(Properties, PartialEq)]
pub struct RingFormProps {
    pub session: Session<StoreConfig>,
}

/// Reads the form's values into a configuration.
pub fn entered(config: &StoreConfig, texts: &[String; 7]) -> Result<StoreConfig, Invalid> {
    let mut values: Vec<(&str, &str)> =
        FIELDS.iter().zip(texts).map(|((key, _), text)| (*key, text.as_str())).collect();
    if texts[1].trim().is_empty() {
        return Err(("tokens", "enter each node’s position, such as `10, 40, 70`".to_owned()));
    }
    // The sample keys are spread over the new ring, instead of being refused by it.
    if texts[4] == value(&StoreConfig::default(), "keys") {
        values[4].1 = "";
    }
    let mut next = with_values(&config.resumed(), &values).or_else(|invalid| {
        // The form offers positions as names by default, so a ring that they do not suit is no error.
        if invalid.0 != "names" {
            return Err(invalid);
        }
        values.retain(|(key, _)| *key != "names");
        with_values(&config.resumed(), &values)
    })?;
    if let Some(id) = next.leaver {
        next.scenario.cluster().departure(id).map_err(|error| ("leave", error.to_string()))?;
    }
    // The picture should stay with the question until the student runs it.
    next.at = next.scenario.topology.joiner().map(|_| Default::default());
    next.trace = None;
    Ok(next)
}

fn hint_piece((nth, text): (usize, &'static str)) -> Html {
    if nth % 2 == 1 {
        html! { <code>{ text }</code> }
    } else {
        html! { <span>{ text }</span> }
    }
}

/// Returns the values and labels of a field that is a list.
fn options(key: &str) -> Option<Vec<(String, String)>> {
    match key {
        "n" => Some((1..=REPLICAS_PER_REGION_MAX).map(|n| (n.to_string(), n.to_string())).collect()),
        "names" => Some(vec![("position".into(), "Their positions".into()), ("letters".into(), "A, B, C…".into())]),
        _ => None,
    }
}

/// Renders a field's list or text box.
fn control(key: &'static str, text: &str, is_invalid: bool, on_text: &Callback<String>) -> Html {
    let id = format!("ring-{key}");
    let invalid = is_invalid.then_some("true");
    let notes = format!("{id}-fault {id}-hint");
    if let Some(options) = options(key) {
        let onchange = on_text.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
        return html! {
            <select {id} aria-invalid={invalid} aria-describedby={notes} {onchange}>
                { select_options(options, text) }
            </select>
        };
    }
    let oninput = on_text.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <input {id} type="text" spellcheck="false" autocomplete="off" autocapitalize="off" value={text.to_owned()}
            aria-invalid={invalid} aria-describedby={notes} {oninput} />
    }
}

/// Renders the form in which a ring is typed in. Its draft is replaced whenever the scene's ring changes.
#[component]
pub fn RingForm(RingFormProps { session }: &RingFormProps) -> Html {
    let current = field_texts(&session.config);
    let draft = use_state(|| current.clone());
    let error = use_state(|| None::<Invalid>);

    let set_draft = draft.setter();
    let set_error = error.setter();
    use_effect_with(current, move |current| {
        set_draft.set(current.clone());
        set_error.set(None);
    });

    let onsubmit = {
        let session = session.clone();
        let draft = draft.clone();
        let error = error.setter();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let result = entered(&session.config, &draft).map(|config| session.play(config));
            if let Err((key, _)) = &result {
                browser::focus_into_view(&format!("#ring-{key}"));
            }
            error.set(result.err());
        })
    };

    html! {
        <form class="ring-form" {onsubmit}>
            { for (0..FIELDS.len()).map(|nth| field(nth, &draft, error.as_ref())) }
            <p class="actions"><button type="submit" class="primary">{ "Use this ring" }</button></p>
        </form>
    }
}

/// Returns the text that each field has for a configuration.
fn field_texts(config: &StoreConfig) -> [String; 7] {
    let topology = &config.scenario.topology;
    let positions = topology.positions();
    FIELDS.map(|(key, _)| match key {
        "ring" => format!("{}..{}", positions.first(), positions.last()),
        // A new exercise usually knows its nodes by their positions.
        "names" if is_even(topology) => "position".to_owned(),
        _ => value(config, key),
    })
}

/// Renders one of the [`FIELDS`], with the form's error if it is about this field.
fn field(nth: usize, draft: &UseStateHandle<[String; 7]>, error: Option<&Invalid>) -> Html {
    let (key, hint) = FIELDS[nth];
    let id = format!("ring-{key}");
    let label = match key {
        "n" => "Replication factor",
        _ => StoreConfig::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label),
    };
    let fault = error.filter(|(invalid, _)| *invalid == key).map(|(_, text)| error_sentence(text.clone()));

    let texts = draft.clone();
    let on_text = Callback::from(move |text: String| {
        let mut next = (*texts).clone();
        next[nth] = text;
        texts.set(next);
    });

    html! {
        <Lockable {key} setting={key}>
            <div class={classes!("field", key)}>
                <label for={id.clone()}>{ label }</label>
                { control(key, &draft[nth], fault.is_some(), &on_text) }
                <p id={format!("{id}-fault")} class="fault" data-announce="">{ for fault }</p>
                <p id={format!("{id}-hint")} class="hint">{ for hint.split('`').enumerate().map(hint_piece) }</p>
            </div>
        </Lockable>
    }
}
