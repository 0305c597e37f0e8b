//! Pure view model of one change: the scheme's rule, each server's keys, and the lookup of one key.
//!
//! While a question is open, it holds nothing that the change causes, so no view can give the answer away.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::partitioning::placement::hash::hash_key;
use faultline_model::partitioning::placement::rebalance::{Change, Placement, Stage, State, nodes_after};
use faultline_model::partitioning::placement::ring::Node;

use super::rule::Rule;
use crate::run;
use crate::run::{RebalancingRun, SchemeResult};
use crate::settings::photos::PHOTOS;
use crate::settings::{RebalancingConfig, SchemeKind};

/// Everything that the picture shows. Pairs hold a value before and after the change.
#[derive(Debug, Clone, PartialEq)]
pub struct ViewModel {
    pub kind: SchemeKind,
    /// `None` if there is no placement to draw.
    pub rule: Option<Rule>,
    /// The servers that are present before or after the change, in order.
    pub servers: Vec<Server>,
    /// Empty for generated keys.
    pub photos: Vec<Photo>,
    pub lookup: Lookup,
    /// Number of keys after the change.
    pub n_keys: u32,
    pub tally: Tally,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Server {
    pub node: Node,
    pub is_present: [bool; 2],
    /// `None` if it is hidden, or if the scheme rejects the change.
    pub load: Option<Load>,
}

/// What a change does to a server's keys or shards.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Load {
    pub n_stayed: u32,
    pub n_arrived: u32,
    pub n_left: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Photo {
    pub hash: u16,
    pub owners: [u16; 2],
}

/// The selected key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lookup {
    pub name: String,
    /// From 0 to 59 for a photo.
    pub hash: u64,
    pub owners: Option<[u16; 2]>,
}

/// How much the change moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tally {
    NoChange,
    /// A question is open.
    Hidden,
    Rejected,
    Moved {
        n: u32,
        ppm: u32,
        ideal_ppm: u32,
    },
}

impl ViewModel {
    pub fn new(config: &RebalancingConfig, run: &RebalancingRun, outcomes: Outcomes) -> ViewModel {
        let result = run.result(config.kind);
        let tally = if outcomes == Outcomes::Hidden { Tally::Hidden } else { tally(result, config.at) };
        let photos = photos(config, result, matches!(tally, Tally::Moved { .. }));
        let placements = placements(config, result, outcomes);
        let lookup = match photos.get(config.photo) {
            Some(photo) => photo_lookup(PHOTOS[config.photo].0, photo),
            None => key_lookup(config, result, placements.as_ref(), outcomes),
        };
        let n_keys = result.states(config.at).map_or(result.n_keys, |[_, after]| after.n_keys);
        let servers = servers(config, result, outcomes);

        let vm = ViewModel { kind: config.kind, rule: None, servers, photos, lookup, n_keys, tally };
        ViewModel { rule: Rule::new(config, result, placements.as_ref(), &vm), ..vm }
    }

    pub fn has_photos(&self) -> bool {
        !self.photos.is_empty()
    }

    pub fn is_hidden(&self) -> bool {
        self.tally == Tally::Hidden
    }

    /// Returns a server's index in `servers`.
    pub fn index_of(&self, id: u16) -> Option<usize> {
        self.servers.binary_search_by_key(&id, |server| server.node.id).ok()
    }

    /// Returns whether a server is in the cluster whose keys are drawn. In a question, that is the one before.
    pub fn holds_keys(&self, server: &Server) -> bool {
        server.is_present[usize::from(!self.is_hidden())]
    }

    /// Returns the number of servers before and after the change.
    pub fn n_servers(&self) -> [usize; 2] {
        [0, 1].map(|when| self.servers.iter().filter(|server| server.is_present[when]).count())
    }

    /// Returns the number of keys that a server of weight 1 would hold after the change if all had their fair share.
    pub fn fair_share(&self) -> f64 {
        let present = self.servers.iter().filter(|server| server.is_present[1]);
        f64::from(self.n_keys) / f64::from(present.map(|server| u32::from(server.node.weight)).sum::<u32>().max(1))
    }

    pub fn moved_photos(&self) -> impl Iterator<Item = &Photo> {
        self.photos.iter().filter(|photo| photo.is_moved())
    }
}

impl Server {
    pub fn has_joined(&self) -> bool {
        !self.is_present[0]
    }

    pub fn has_left(&self) -> bool {
        !self.is_present[1]
    }
}

impl Load {
    /// Returns the number held after the change.
    pub fn n_held(self) -> u32 {
        self.n_stayed + self.n_arrived
    }

    /// Returns the number held before or after the change.
    pub fn n_drawn(self) -> u32 {
        self.n_held() + self.n_left
    }
}

impl Photo {
    pub fn is_moved(&self) -> bool {
        self.owners[0] != self.owners[1]
    }
}

fn tally(result: &SchemeResult, at: usize) -> Tally {
    match result.stage(at) {
        Some((before, stage, after)) => {
            Tally::Moved { n: stage.n_moved, ppm: stage.moved_ppm(), ideal_ppm: run::min_moved_ppm(before, after) }
        }
        None if result.outcome.is_err() => Tally::Rejected,
        None => Tally::NoChange,
    }
}

fn photo_lookup(name: &str, photo: &Photo) -> Lookup {
    Lookup { name: format!("{name}.jpg"), hash: photo.hash.into(), owners: Some(photo.owners) }
}

fn key_lookup(
    config: &RebalancingConfig,
    result: &SchemeResult,
    placements: Option<&[Placement; 2]>,
    outcomes: Outcomes,
) -> Lookup {
    // Without placements, the owners come from the run's states, which include the one after the change.
    let would_reveal_answer = outcomes == Outcomes::Hidden && placements.is_none();
    let owners = if would_reveal_answer { None } else { run::owners_of(&config.key, result, config.at, placements) };
    Lookup { name: config.key.clone(), hash: hash_key(config.key.as_bytes()), owners }
}

fn photos(config: &RebalancingConfig, result: &SchemeResult, has_moved: bool) -> Vec<Photo> {
    if !config.has_photos() {
        return Vec::new();
    }

    let tracked = result.outcome.iter().flat_map(|outcome| &outcome.tracked);
    let photos = tracked.zip(PHOTOS).filter_map(|(key, (_, hash))| {
        Some(Photo { hash, owners: [key.owners[0]?, key.owners[usize::from(has_moved)]?] })
    });
    photos.collect()
}

/// Returns the placements to draw. A rejected change leaves the initial one.
fn placements(config: &RebalancingConfig, result: &SchemeResult, outcomes: Outcomes) -> Option<[Placement; 2]> {
    let before = match &result.outcome {
        Ok(_) if outcomes == Outcomes::Shown => return run::placements(config, result, config.at),
        Ok(_) => run::placements(config, result, config.at).map(|[before, _]| before)?,
        Err(error) if error.at.is_none() || result.kind == SchemeKind::Dynamic => return None,
        Err(_) => Placement::new(config.scheme(result.kind), &config.nodes(), 0, config.seed),
    };
    Some([before.clone(), before])
}

fn servers(config: &RebalancingConfig, result: &SchemeResult, outcomes: Outcomes) -> Vec<Server> {
    let states = result.states(config.at);
    let clusters = match states {
        Some(states) => states.map(run::nodes),
        // A question must look the same whether or not the change is possible.
        None if outcomes == Outcomes::Hidden => [config.nodes(), nodes_after(&config.nodes(), &config.changes)],
        None => [config.nodes(), config.nodes()],
    };
    let is_in = |cluster: &[Node], id: u16| cluster.binary_search_by_key(&id, |node| node.id).is_ok();
    let joined = clusters[1].iter().filter(|node| !is_in(&clusters[0], node.id));

    let shown_states = if outcomes == Outcomes::Hidden { None } else { states };
    let stage = result.stage(config.at).map(|(_, stage, _)| stage);
    let servers = clusters[0].iter().chain(joined).enumerate().map(|(nth, node)| Server {
        node: *node,
        is_present: clusters.each_ref().map(|cluster| is_in(cluster, node.id)),
        load: shown_states.map(|[before, _]| load(before, stage, nth)),
    });
    servers.collect()
}

fn load(before: &State, stage: Option<&Stage>, nth: usize) -> Load {
    let Some(stage) = stage else { return Load { n_stayed: before.nodes[nth].1, ..Load::default() } };
    let load = stage.loads[nth];
    let n_stayed = load.n_after.unwrap_or_default() - load.n_received;
    // After a crash, servers also send copies of keys that were never theirs.
    let n_left = match stage.change {
        Change::Fail(_) => load.n_before.unwrap_or_default() - n_stayed,
        _ => load.n_sent,
    };
    Load { n_stayed, n_arrived: load.n_received, n_left }
}

#[cfg(test)]
pub mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    pub fn view_model(query: &str) -> ViewModel {
        view_model_with(query, Outcomes::Shown)
    }

    fn view_model_with(query: &str, outcomes: Outcomes) -> ViewModel {
        let (config, warnings) = RebalancingConfig::from_query(query);
        assert_eq!(warnings, [], "{query}");
        ViewModel::new(&config, &RebalancingRun::compute(&config), outcomes)
    }

    /// Returns every setting of the photos, with E at a few positions.
    pub fn photo_queries() -> Vec<String> {
        let schemes = ["scheme=mod", "scheme=fixed", "v=1", "v=2", "v=3", "v=4"];
        let changes = ["", "add", "remove+n0", "remove+n1", "remove+n2", "remove+n3"];
        let all = schemes.iter().flat_map(|scheme| changes.map(|change| format!("{scheme}&do={change}")));
        let dragged = ["pos=0", "pos=4", "pos=6", "pos=28", "v=4&pos=19+13+7+35"].map(str::to_owned);
        all.chain(dragged).map(|query| format!("data=photos&{query}")).collect()
    }

    #[test]
    fn the_photos_drawn_are_the_keys_counted() {
        for query in photo_queries() {
            let vm = view_model(&query);
            for Server { node, load, .. } in &vm.servers {
                let count = |wanted| vm.photos.iter().filter(|it| it.owners.map(|id| id == node.id) == wanted).count();
                let [n_stayed, n_arrived, n_left] =
                    [[true, true], [false, true], [true, false]].map(|it| count(it) as u32);
                assert_eq!(*load, Some(Load { n_stayed, n_arrived, n_left }), "{query}");
            }
            let n_moved = if let Tally::Moved { n, .. } = vm.tally { n } else { 0 };
            assert_eq!((vm.moved_photos().count() as u32, vm.photos.len() as u32), (n_moved, vm.n_keys), "{query}");
        }
    }

    #[test]
    fn wherever_e_lands_at_most_one_server_gives_up_keys() {
        for position in (0..60).filter(|position| ![5, 29, 44, 51].contains(position)) {
            let vm = view_model(&format!("data=photos&pos={position}"));
            assert!(vm.servers.iter().filter_map(|it| it.load).filter(|load| load.n_left > 0).count() <= 1);
        }
    }

    #[test]
    fn the_bars_of_generated_keys_add_up_to_the_tally() {
        for scheme in ["mod", "fixed", "dynamic", "per-node", "ring", "rendezvous", "jump"] {
            for change in ["add+2", "fail+n4", "remove+n4", "grow+3", "shrink+4", "add;+fail+n5"] {
                let vm = view_model(&format!("scheme={scheme}&keys=500&do={change}"));
                let sum = |of: fn(Load) -> u32| vm.servers.iter().filter_map(|it| it.load).map(of).sum::<u32>();
                let Tally::Moved { n, .. } = vm.tally else { panic!("{scheme} rejects {change}") };
                let sums = [sum(Load::n_held), sum(|load| load.n_arrived), sum(|load| load.n_left)];
                assert_eq!(sums, [vm.n_keys, n, n], "{scheme} {change}");
            }
        }
    }

    #[test]
    fn a_question_has_no_outcome() {
        let others = ["scheme=mod", "scheme=jump&do=remove+n1", "scheme=dynamic&do=grow+10", "scheme=fixed", "v=1&do="];
        for query in photo_queries().into_iter().chain(others.map(str::to_owned)) {
            let vm = view_model_with(&query, Outcomes::Hidden);
            assert!(vm.servers.iter().all(|server| server.load.is_none()) && vm.moved_photos().count() == 0, "{query}");
            assert!(vm.lookup.owners.is_none_or(|[before, after]| before == after), "{query}");
            match vm.rule {
                Some(Rule::Ring(ring)) => assert!(ring.moved.is_empty(), "{query}"),
                Some(Rule::ShardTable(owners)) => assert!(owners.iter().all(|[from, to]| from == to), "{query}"),
                Some(Rule::Shards(_)) => panic!("{query} shows where the shards are"),
                _ => {}
            }
        }
    }
}
