//! The form for a ring from a textbook. Its fields depend on each other, so they are read together.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::query::{Invalid, value, with_values};
use super::settings::StoreConfig;
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::platform::browser;
use crate::ui::text_field::error_sentence;

pub const TITLE: &str = "Your own ring";

/// Each field's key and hint.
const FIELDS: [(&str, &str); 5] = [
    ("ring", "Their number, counted from 0, or the first and the last: 64 or -8..23."),
    (
        "tokens",
        "Commas separate nodes, and semicolons separate regions. 10/55@2 is a node with two tokens in zone 2. You can also write A: 5 8; B: 11 15.",
    ),
    ("n", "How many nodes store each key."),
    ("keys", "Hashes, with or without a name: 10, 24, cart:54."),
    ("join", "Optional: its tokens, such as 9/-4. In another region or zone: us:35@2."),
];

#[derive(Properties, PartialEq)]
pub struct RingFormProps {
    pub session: Session<StoreConfig>,
}

/// Reads the form's values into a configuration.
pub fn entered(config: &StoreConfig, texts: &[String; 5]) -> Result<StoreConfig, Invalid> {
    let values: Vec<(&str, &str)> = FIELDS.iter().zip(texts).map(|((key, _), text)| (*key, text.as_str())).collect();
    if texts[1].trim().is_empty() {
        return Err(("tokens", "enter each node’s position, such as `10, 40, 70`".to_owned()));
    }
    let mut next = with_values(&config.resumed(), &values)?;
    // The picture should stay with the question until the student runs it.
    (next.at, next.trace) = (next.scenario.topology.joiner().map(|_| Default::default()), None);
    Ok(next)
}

#[component]
pub fn RingForm(RingFormProps { session }: &RingFormProps) -> Html {
    let current = FIELDS.map(|(key, _)| value(&session.config, key));
    let (draft, error) = (use_state(|| current.clone()), use_state(|| None::<Invalid>));
    let (set_draft, set_error) = (draft.setter(), error.setter());
    use_effect_with(current, move |current| {
        set_draft.set(current.clone());
        set_error.set(None);
    });
    let onsubmit = {
        let (session, draft, error) = (session.clone(), draft.clone(), error.setter());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let result = entered(&session.config, &draft).map(|config| session.play(config));
            result.as_ref().err().into_iter().for_each(|(key, _)| browser::focus(&format!("#ring-{key}")));
            error.set(result.err());
        })
    };
    let field = |(nth, (key, hint)): (usize, (&'static str, &'static str))| {
        let label = StoreConfig::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label);
        let (texts, fault) = (draft.clone(), error.as_ref().filter(|(invalid, _)| *invalid == key));
        let oninput = Callback::from(move |event: InputEvent| {
            let mut next = (*texts).clone();
            next[nth] = event.target_unchecked_into::<HtmlInputElement>().value();
            texts.set(next);
        });
        let id = format!("ring-{key}");
        html! {
            <div {key} class={classes!("field", key)}>
                <label for={id.clone()}>{ if key == "n" { "Replication factor" } else { label } }</label>
                <input id={id.clone()} type="text" spellcheck="false" autocomplete="off" autocapitalize="off" value={draft[nth].clone()}
                    aria-invalid={fault.map(|_| "true")} aria-describedby={format!("{id}-fault {id}-hint")} data-key={key} {oninput} />
                <p id={format!("{id}-fault")} class="fault" role="status">{ for fault.map(|(_, text)| error_sentence(text.clone())) }</p>
                <p id={format!("{id}-hint")} class="hint">{ hint }</p>
            </div>
        }
    };
    html! {
        <form class="ring-form" {onsubmit}>
            { for FIELDS.into_iter().enumerate().map(field) }
            <p class="actions"><button type="submit" class="primary">{ "Use this ring" }</button></p>
        </form>
    }
}
