//! Named configurations: the settings under which the model behaves like a product.
//!
//! Choosing one sets the lab's ordinary settings, so a link does not depend on it.

use faultline_platform::query::Query;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, panel, select};
use yew::{Callback, Html};

use crate::page_state::session::Session;
use crate::settings::setting::{Config, Setting};

pub const TITLE: &str = "Named configurations";
const LABEL: &str = "Configure the cluster";
const CUSTOM: &str = "with your own settings";

/// Values for some of a lab's settings.
#[derive(Debug, Clone, Copy)]
pub struct NamedConfig {
    pub name: &'static str,
    /// Keys and values in their URL form.
    pub settings: &'static [(&'static str, &'static str)],
    pub description: &'static str,
}

pub const TEXTBOOK_SINGLE_LEADER: NamedConfig = NamedConfig {
    name: "like a textbook",
    settings: &[("visible", "once"), ("majority", "on"), ("fencing", "on"), ("rivals", "replicate"), ("kafka", "off")],
    description: "The leader shows each write at once. A majority elects its successor, and fencing stops an old \
                  leader.",
};
pub const POSTGRES: NamedConfig = NamedConfig {
    name: "like PostgreSQL",
    settings: &[("visible", "acked"), ("majority", "off"), ("fencing", "off"), ("rivals", "ignore"), ("kafka", "off")],
    description: "The primary hides a write until its synchronous standbys have it. Promotion needs no majority, and \
                  nothing stops an old primary: PostgreSQL leaves both to a tool such as Patroni.",
};
pub const VALKEY: NamedConfig = NamedConfig {
    name: "like Valkey with Sentinel",
    settings: &[("visible", "once"), ("majority", "off"), ("fencing", "on"), ("rivals", "ignore"), ("kafka", "off")],
    description: "The primary shows each write at once. A failover needs a majority of the Sentinels, not of the \
                  servers that hold the data. The Sentinels demote an old primary when they reach it again.",
};
pub const KAFKA: NamedConfig = NamedConfig {
    name: "like Kafka",
    settings: &[("visible", "acked"), ("majority", "on"), ("fencing", "on"), ("rivals", "replicate"), ("kafka", "all")],
    description: "With acks=all, a write waits for every in-sync replica, and is refused if too few are in sync. A \
                  controller elects any in-sync replica that is up. Set the minimum under Advanced, and see who is in \
                  sync under Working.",
};
pub const BASIC_RAFT: NamedConfig = NamedConfig {
    name: "like basic Raft",
    settings: &[("prevote", "off"), ("sticky", "off")],
    description: "Any candidate with a newer term deposes the leader.",
};
pub const ETCD: NamedConfig = NamedConfig {
    name: "like etcd",
    settings: &[("prevote", "on"), ("sticky", "on")],
    description: "Servers ignore candidates while they hear from a leader. Pre-vote is on, as it is by default since \
                  etcd 3.5. The timers stay as you have set them.",
};
pub const TEXTBOOK_LEADERLESS: NamedConfig = NamedConfig {
    name: "like a textbook",
    settings: &[("repair", "off"), ("hints", "off"), ("sloppy", "off"), ("detect", "off"), ("causal", "off")],
    description: "The coordinator asks every replica, and waits for a quorum or its timeout. There is no read repair \
                  and no hinted handoff.",
};
pub const RIAK: NamedConfig = NamedConfig {
    name: "like Riak",
    settings: &[("repair", "async"), ("hints", "on"), ("sloppy", "on"), ("detect", "on"), ("causal", "on")],
    description: "Quorums are sloppy: any server stands in for the replicas that it cannot reach, so even a lone server \
                  answers.",
};
pub const RIAK_STRICT: NamedConfig = NamedConfig {
    name: "like Riak with strict quorums",
    settings: &[("repair", "async"), ("sloppy", "off"), ("detect", "on"), ("causal", "on")],
    description: "With Riak’s PR and PW, only a key’s own replicas count. A coordinator that cannot reach enough of \
                  them refuses the request.",
};

impl NamedConfig {
    /// Returns `query` with those of these settings that it does not set itself.
    pub fn extend(&self, query: &str) -> String {
        let missing = self.settings.iter().filter(|(key, _)| !Query::new(query).has(key));
        missing.map(|(key, value)| format!("{key}={value}&")).collect::<String>() + query
    }

    fn rows<C: Config>(&self) -> impl Iterator<Item = (&'static Setting<C>, &'static str)> {
        let row = |(key, value): &(&str, &'static str)| Some((C::SETTINGS.iter().find(|row| row.key == *key)?, *value));
        self.settings.iter().filter_map(row)
    }
}

/// Renders a drop-down of named configurations, with the description of the one that the settings match.
pub fn named_configs_panel<C: Config>(session: &Session<C>, configs: &'static [NamedConfig]) -> Html {
    let current =
        configs.iter().find(|named| named.rows::<C>().all(|(row, value)| row.value.write(&session.config) == value));
    let names = configs.iter().map(|named| named.name).chain(current.is_none().then_some(CUSTOM));
    let options = names.map(|name| (name.to_owned(), name.to_owned())).collect();
    let session = session.clone();
    let on_select = Callback::from(move |name: String| {
        let Some(named) = configs.iter().find(|named| named.name == name) else { return };
        // The comparison with the recordings checks that these values are valid.
        session.change(UndoStep::New, |config| {
            named.rows::<C>().for_each(|(row, value)| drop(row.value.read(config, value)))
        });
    });
    let (selected, description) = current.map_or((CUSTOM, ""), |named| (named.name, named.description));
    panel("named-configs", TITLE, vec![select(LABEL, options, selected, on_select), hint(description)])
}
