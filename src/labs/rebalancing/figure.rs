//! Renders a change as a hash ring, or as a grid of shards or keys.

use yew::prelude::*;

use super::run::{self, RebalancingRun};
use super::settings::RebalancingConfig;
use super::strings;
use super::view_model::{Shape, ViewModel, view_model};
use crate::viz::hash_ring::{RingView, ring};
use crate::viz::shard_grid;

/// The view model and the owners of the looked-up key. Both are expensive with many virtual nodes.
pub struct ChangeView {
    pub owners: Option<[u16; 2]>,
    pub view_model: Option<ViewModel>,
}

impl ChangeView {
    pub fn new(displayed: &RebalancingConfig, run: &RebalancingRun) -> ChangeView {
        let result = run.result(displayed.kind);
        let placements = run::placements(displayed, result, displayed.at);
        let owners = run::owners_of(&displayed.key, result, displayed.at, placements.as_ref());
        ChangeView { owners, view_model: view_model(result, displayed.at, &displayed.key, owners) }
    }
}

/// Renders the ring or the grid. `on_select` receives the name of a key that is pressed on the ring.
pub fn shape(
    displayed: &RebalancingConfig,
    run: &RebalancingRun,
    vm: &ViewModel,
    on_select: Option<&Callback<String>>,
) -> Html {
    let result = run.result(displayed.kind);
    let label = format!("{} {}", strings::outcome(result, displayed.at), strings::caption(vm.detail));
    match &vm.shape {
        Shape::Cells(cells) => {
            // On the lab's own page, the stage's caption replaces this one.
            let below = on_select.is_none().then(|| strings::grid_caption(result, displayed.at, vm.detail)).flatten();
            shard_grid::render(cells, label, below.as_ref())
        }
        Shape::Ring(vm, names) => {
            let middle = strings::ring_centre(result, displayed.at);
            let ring_view = RingView { vm, label, middle: &middle, keys: names, selected: Some(0) };
            let on_select = on_select.map(|on_select| {
                let (on_select, names) = (on_select.clone(), names.clone());
                Callback::from(move |at: usize| on_select.emit(names[at].clone()))
            });
            ring(&ring_view, on_select.as_ref())
        }
    }
}
