//! Opens an exercise's ring in the lab, if the lab has room for it.

use faultline_model::partitioning::store::{
    KEYS_MAX, Key, NewNode, Positions, REPLICAS_PER_REGION_MAX, StoreError, Topology,
};
use faultline_platform::query;
use faultline_study::solve::Run;

use super::ring::{Placed, Ring};

/// What happens to the ring in the run.
pub enum Change {
    None,
    Join(Placed),
    Leave(Placed),
}

pub fn run(ring: &Ring, keys: &[Placed], n: usize, change: Change) -> Result<Run, String> {
    if keys.len() > KEYS_MAX || n > REPLICAS_PER_REGION_MAX.into() {
        return Err(format!("The lab runs up to {KEYS_MAX} keys, with up to {REPLICAS_PER_REGION_MAX} replicas each."));
    }
    let mut pairs = lab_keys(ring, keys, change).map_err(|error| format!("The lab cannot run this ring: {error}."))?;
    pairs.extend([("n", n.to_string()), ("at", "0s".to_owned())]);
    Ok(Run { lab: "store", query: query::write(&pairs), adds: "two clients" })
}

/// Returns the keys of the lab's link. The model parses each, so that its own limits decide.
fn lab_keys(ring: &Ring, keys: &[Placed], change: Change) -> Result<Vec<(&'static str, String)>, StoreError> {
    let ends = ring.tokens.positions();
    let size = format!("{}..{}", ends.start(), ends.end());
    let positions: Positions = size.parse()?;

    let tokens = ring.nodes().iter().map(node_text).collect::<Vec<_>>().join(",");
    let topology = Topology::parse(&tokens, positions, None)?;
    let mut pairs = vec![("ring", size), ("tokens", tokens)];
    pairs.extend((topology.n_zones() == 1).then(|| ("place", "ring".to_owned())));

    // The lab takes fewer names for keys, but a position always names one.
    let key_text = |key: &Placed| {
        let named = format!("{}:{}", key.name, key.positions[0]);
        Key::parse(&named, positions).map_or(key.positions[0].to_string(), |key| key.to_string())
    };
    let mut key_texts: Vec<String> = keys.iter().map(key_text).collect();
    key_texts.sort_by_key(|text| text.split(':').next().map(str::to_owned));
    key_texts.dedup_by_key(|text| text.split(':').next().map(str::to_owned));
    pairs.extend((!keys.is_empty()).then(|| ("keys", key_texts.join(","))));

    match change {
        Change::None => {}
        Change::Join(node) => {
            let text = node_text(&node);
            topology.with_joiner(&text.parse::<NewNode>()?)?;
            pairs.push(("join", text));
        }
        Change::Leave(node) => pairs.push(("leave", node.name)),
    }
    Ok(pairs)
}

fn node_text(node: &Placed) -> String {
    let tokens: Vec<String> = node.positions.iter().map(i64::to_string).collect();
    let zone = node.zone.map(|zone| format!("@{zone}")).unwrap_or_default();
    format!("{}:{}{zone}", node.name, tokens.join("/"))
}
