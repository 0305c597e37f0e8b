//! The example's controls beside the picture.

use faultline_model::placement::example::KeySet;
use yew::prelude::*;

use super::super::settings::PlacementConfig;
use super::strings;
use crate::lab_kit::controls::{field, wrapper_classes};
use crate::lab_kit::editor_controls::switch;
use crate::lab_kit::session::Session;
use crate::ui::text_field::InputValue;

/// Renders the controls. They are disabled while the story asks a question, since a change would show its answer.
pub fn controls(session: &Session<PlacementConfig>) -> Html {
    let (example, mode) = (&session.config.example, session.mode());
    let strategies = [false, true].map(strings::shard_by);
    let is_timestamps = example.keys == KeySet::Timestamps;
    html! {
        <fieldset class="fields example-controls" disabled={mode.is_story() && mode.is_asking()}>
            { two_way(session, "by", strings::SHARD_BY, ["range", "hash"], strategies, example.is_hashed()) }
            { two_way(session, "example", strings::KEYS, ["names", "times"], strings::KEY_SET_NAMES, is_timestamps) }
            { field(session, "requests") }
            <fieldset disabled={example.hot().is_none()}>{ field(session, "subkeys") }</fieldset>
        </fieldset>
    }
}

/// Renders a switch between two values of the setting `key`.
fn two_way(
    session: &Session<PlacementConfig>,
    key: &'static str,
    label: &'static str,
    values: [&'static str; 2],
    names: [&'static str; 2],
    is_second: bool,
) -> Html {
    let on_choose = {
        let session = session.clone();
        Callback::from(move |nth: usize| {
            session.set(key, InputValue { text: values[nth].to_owned(), is_gesture: false })
        })
    };
    html! {
        <div class={classes!(wrapper_classes(session, key), "sheet-row")} data-setting={key} data-key={key}>
            <span aria-hidden="true">{ label }</span>
            { switch(label, &names, Some(is_second.into()), Some(on_choose)) }
        </div>
    }
}
