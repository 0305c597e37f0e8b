//! The example's controls beside the picture.

use faultline_lab_kit::controls::switch_field::setting_switch;
use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::partitioning::placement::example::KeySet;
use yew::prelude::*;

use super::super::settings::PlacementConfig;
use crate::picture::example::strings;

pub fn controls(session: &Session<PlacementConfig>) -> Controls {
    let has_no_hot_key = session.config.example.hot().is_none();
    let sub_keys = html! { <fieldset disabled={has_no_hot_key}>{ field(session, "subkeys") }</fieldset> };
    let controls = Controls { lacks: &[Tab::Run], ..Controls::default() };
    controls
        .with("by", strategy_switch(session))
        .fields(session, &["requests"])
        .with("example", keys_switch(session))
        .with("subkeys", sub_keys)
}

pub fn strategy_switch(session: &Session<PlacementConfig>) -> Html {
    let strategies = [("range", strings::shard_by(false)), ("hash", strings::shard_by(true))];
    let (current, _) = strategies[usize::from(session.config.example.is_hashed())];
    setting_switch(session, ["by", strings::SHARD_BY], &strategies, current)
}

const KEY_SET_NAMES: [&str; 2] = ["Names", "Timestamps"];

pub fn keys_switch(session: &Session<PlacementConfig>) -> Html {
    let key_sets = [("names", KEY_SET_NAMES[0]), ("times", KEY_SET_NAMES[1])];
    let (current, _) = key_sets[usize::from(session.config.example.keys == KeySet::Timestamps)];
    setting_switch(session, ["example", "Keys"], &key_sets, current)
}
