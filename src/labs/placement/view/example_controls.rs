//! The example's controls beside the picture.

use faultline_model::placement::example::KeySet;
use yew::prelude::*;

use super::super::settings::PlacementConfig;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::field;
use crate::lab_kit::controls::switch_field::setting_switch;
use crate::lab_kit::page_state::session::Session;
use crate::labs::placement::picture::example::strings;

pub fn controls(session: &Session<PlacementConfig>) -> Controls {
    let example = &session.config.example;
    let strategies = [("range", strings::shard_by(false)), ("hash", strings::shard_by(true))];
    let key_sets = [("names", strings::KEY_SET_NAMES[0]), ("times", strings::KEY_SET_NAMES[1])];
    let is_timestamps = example.keys == KeySet::Timestamps;
    let strategy = strategies[usize::from(example.is_hashed())].0;
    let key_set = key_sets[usize::from(is_timestamps)].0;
    Controls::default()
        .with("by", setting_switch(session, ["by", strings::SHARD_BY], &strategies, strategy))
        .fields(session, &["requests"])
        .with("example", setting_switch(session, ["example", strings::KEYS], &key_sets, key_set))
        .with(
            "subkeys",
            html! { <fieldset disabled={example.hot().is_none()}>{ field(session, "subkeys") }</fieldset> },
        )
}
