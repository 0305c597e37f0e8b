//! The controls for the photos in Play: the scheme and the virtual nodes, each with its gain and its price.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::read_out::{Glyph, ReadOut, trade_off};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::partitioning::placement::rebalance::{Change, write_changes};
use faultline_model::partitioning::placement::ring::node_label;
use faultline_ui::icon;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::select;
use yew::prelude::*;

use super::controls::{change_switch, scheme_switch, vnodes_slider};
use crate::picture::rule::Rule;
use crate::picture::view_model::ViewModel;
use crate::settings::RebalancingConfig;
use crate::settings::photos::N_SERVERS;

pub fn controls(session: &Session<RebalancingConfig>, vm: &ViewModel) -> Controls {
    let vnodes = match &vm.rule {
        Some(Rule::Ring(ring)) => trade_off(vnodes_slider(session), &ring_figures(vm, ring.n_tokens)),
        _ => vnodes_slider(session),
    };
    let is_leaving = matches!(session.config.changes[..], [Change::Remove(_)]);
    let change = html! {
        <div class="change-choice whole-row">{ change_switch(session) }{ for is_leaving.then(|| leaver_list(session)) }</div>
    };

    Controls::default()
        .with("scheme", trade_off(scheme_switch(session), &scheme_figures(vm)))
        .with("do", change)
        .with("v", vnodes)
}

fn scheme_figures(vm: &ViewModel) -> [ReadOut; 2] {
    let n_keys = vm.photos.len();
    let n_moved = vm.moved_photos().count();
    let moved = ReadOut::new(
        Glyph::Share(n_moved as f64 / n_keys as f64),
        "Keys that move",
        format!("{n_moved} of {n_keys}"),
        "",
    );

    let n_fullest = vm.servers.iter().filter_map(|server| Some(server.load?.n_held())).max().unwrap_or_default();
    let share = f64::from(n_fullest) / n_keys as f64;
    let fullest = ReadOut::new(Glyph::Share(share), "Fullest server", n_fullest.to_string(), " keys");
    [moved.bad_if(n_moved * 2 > n_keys), fullest.bad_if(share > 0.5)]
}

fn ring_figures(vm: &ViewModel, n_tokens: usize) -> [ReadOut; 2] {
    let staying = vm.servers.iter().filter(|server| !server.has_joined() && !server.has_left());
    let n_staying = staying.clone().count();
    let n_working =
        staying.filter(|server| vm.moved_photos().any(|photo| photo.owners.contains(&server.node.id))).count();

    let share = n_working as f64 / n_staying as f64;
    [
        ReadOut::new(Glyph::Share(share), "Work shared by", format!("{n_working} of {n_staying}"), " servers"),
        ReadOut::new(Glyph::Icon(icon::MENU), "Ring to keep", n_tokens.to_string(), " positions"),
    ]
}

fn leaver_list(session: &Session<RebalancingConfig>) -> Html {
    let options = (0..N_SERVERS).map(|id| (write_changes(&[Change::Remove(id)]), node_label(id))).collect();
    let selected = write_changes(&session.config.changes);

    let session = session.clone();
    let on_select = Callback::from(move |text| session.set("do", InputValue { text, undo_step: UndoStep::New }));
    select("Which", options, &selected, on_select)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::layout::Outcomes;
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::run::RebalancingRun;

    fn view_model(query: &str) -> ViewModel {
        let config: RebalancingConfig = scene::parse(&format!("data=photos&{query}"));
        ViewModel::new(&config, &RebalancingRun::compute(&config), Outcomes::Shown)
    }

    #[test]
    fn a_ring_moves_fewer_keys_and_spreads_them_less_evenly() {
        let figures = |query| scheme_figures(&view_model(query)).map(|figure| figure.value);
        assert_eq!(figures("scheme=mod&do=add"), ["16 of 20", "4"]);
        assert_eq!(figures("do=add"), ["4 of 20", "6"]);
    }

    #[test]
    fn virtual_nodes_share_the_work_of_a_change() {
        let sharing = |query| ring_figures(&view_model(query), 0)[0].value.clone();
        assert_eq!([sharing("do=remove n1"), sharing("v=4&do=remove n1")], ["1 of 3", "3 of 3"]);
    }
}
