//! The partition editor, in which every endpoint is assigned to one of two sides.

use faultline_model::sim::scenario::{Action, Links};
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::{CLIENTS_MAX, Endpoint};
use faultline_ui::widgets::hint;
use yew::prelude::*;

use super::ClusterControls;
use crate::names::Names;
use crate::strings;

/// A side of a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    A,
    B,
}

/// A partition that is being edited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PartitionDraft {
    /// One bit per endpoint on side B. All others are on side A.
    on_b: u64,
    pub is_one_way: bool,
}

impl PartitionDraft {
    /// Returns the default partition: the last minority of the replicas, with their clients.
    pub fn proposed(n_replicas: u8, n_clients: u8) -> PartitionDraft {
        let n_apart = n_replicas / 2;
        let is_apart = |replica: u8| replica >= n_replicas - n_apart;
        let mut partition = PartitionDraft { on_b: 0, is_one_way: false };
        for endpoint in endpoints(n_replicas, n_clients) {
            let replica_id = match endpoint {
                Endpoint::Replica(replica) => replica,
                Endpoint::Client(client) => client % n_replicas.max(1),
            };
            if is_apart(replica_id) {
                partition = partition.toggled(endpoint);
            }
        }
        partition
    }

    /// Moves an endpoint to the other side.
    pub fn toggled(self, endpoint: Endpoint) -> PartitionDraft {
        PartitionDraft { on_b: self.on_b ^ 1 << endpoint.index(), ..self }
    }

    /// Returns an endpoint's side.
    pub fn side_of(self, endpoint: Endpoint) -> Option<Side> {
        Some(if self.on_b >> endpoint.index() & 1 == 1 { Side::B } else { Side::A })
    }

    /// Returns the links that the partition cuts, or `None` if a side is empty.
    pub fn links(self, n_replicas: u8, n_clients: u8) -> Option<Links> {
        let of_side = |side| endpoints(n_replicas, n_clients).filter(move |it| self.side_of(*it) == Some(side));
        let a: Vec<Endpoint> = of_side(Side::A).collect();
        let b: Vec<Endpoint> = of_side(Side::B).collect();
        if a.is_empty() || b.is_empty() {
            return None;
        }
        Some(if self.is_one_way { Links::From(a, b) } else { Links::Between(vec![a, b]) })
    }
}

/// Returns all endpoints of a cluster.
pub fn endpoints(n_replicas: u8, n_clients: u8) -> impl Iterator<Item = Endpoint> {
    (0..n_replicas).map(Endpoint::Replica).chain((0..n_clients.min(CLIENTS_MAX)).map(Endpoint::Client))
}

/// Renders each endpoint's side, and the buttons that apply or cancel the partition.
pub fn partition_editor(
    partition: PartitionDraft,
    recording: &dyn Recording,
    controls: &ClusterControls,
    on_action: &Callback<Action>,
) -> Html {
    let n_replicas = recording.n_replicas();
    let n_clients = recording.n_clients();
    let names = Names::of(recording);
    let sides = endpoints(n_replicas, n_clients).map(|endpoint| side_toggle(endpoint, names, partition, controls));

    let on_one_way = draft_handler(controls, Some(PartitionDraft { is_one_way: !partition.is_one_way, ..partition }));
    let is_one_way = partition.is_one_way.to_string();

    html! {
        <div class="act cut" role="group" aria-label={strings::DRAW_CUT}>
            { hint(strings::CUT_HINT) }
            <ul class="sides">{ for sides }</ul>
            <div class="deeds">
                <button type="button" onclick={on_one_way} aria-pressed={is_one_way}>{ strings::ONE_WAY }</button>
                { apply_button(partition.links(n_replicas, n_clients), controls, on_action) }
                <button type="button" onclick={draft_handler(controls, None)}>{ strings::CANCEL }</button>
            </div>
        </div>
    }
}

/// Returns the handler that replaces the draft. `None` closes the editor.
fn draft_handler(controls: &ClusterControls, next: Option<PartitionDraft>) -> Callback<MouseEvent> {
    let controls = controls.clone();
    Callback::from(move |_| controls.set_partition(next))
}

/// Renders the button that cuts `links` and closes the editor.
fn apply_button(links: Option<Links>, controls: &ClusterControls, on_action: &Callback<Action>) -> Html {
    let is_disabled = links.is_none().to_string();
    let controls = controls.clone();
    let on_action = on_action.clone();
    let onclick = Callback::from(move |_| {
        if let Some(links) = links.clone() {
            on_action.emit(Action::Partition(links));
            controls.set_partition(None);
        }
    });
    html! { <button type="button" class="primary" {onclick} aria-disabled={is_disabled}>{ strings::CUT_HERE }</button> }
}

fn side_toggle(endpoint: Endpoint, names: Names, partition: PartitionDraft, controls: &ClusterControls) -> Html {
    let onclick = draft_handler(controls, Some(partition.toggled(endpoint)));
    let is_b = partition.side_of(endpoint) == Some(Side::B);
    let (class, side) = if is_b { ("side-b", "2") } else { ("side-a", "1") };
    html! {
        <li key={endpoint.index()}>
            <button type="button" {class} {onclick} aria-label={strings::on_side(endpoint, is_b, names)}>
                { names.name(endpoint) }{ " " }<b>{ side }</b>
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(partition: PartitionDraft, (n_replicas, n_clients): (u8, u8), expected: &str) {
        let links = partition.links(n_replicas, n_clients);
        assert_eq!(links.map_or("nothing".to_owned(), |links| links.to_string()), expected);
    }

    #[test]
    fn the_default_isolates_a_minority_with_its_clients() {
        check(PartitionDraft::proposed(3, 2), (3, 2), "r0 r1 c0 c1 | r2");
        check(PartitionDraft::proposed(5, 5), (5, 5), "r0 r1 r2 c0 c1 c2 | r3 r4 c3 c4");
        check(PartitionDraft::proposed(1, 1), (1, 1), "nothing");
    }

    #[test]
    fn a_partition_is_symmetric_or_one_way() {
        let partition = PartitionDraft::proposed(3, 1).toggled(Endpoint::Client(0));
        check(partition, (3, 1), "r0 r1 | r2 c0");
        check(PartitionDraft { is_one_way: true, ..partition }, (3, 1), "r0 r1 > r2 c0");
        check(partition.toggled(Endpoint::Client(0)).toggled(Endpoint::Replica(2)), (3, 1), "nothing");
    }
}
