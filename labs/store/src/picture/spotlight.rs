//! Lights the nodes and the clients of one moment.

use faultline_model::partitioning::store::Client;
use faultline_viz::cluster::spotlight::{Spotlight, dimmed, tag_below};
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::shapes::{Rect, rounded_path};
use yew::prelude::*;

use super::layout::StoreLayout;

/// The room for a client with its bubble and its label.
const CLIENT_ROOM: (f64, f64) = (196.0, 130.0);

/// What the lit area adds to the width and the height of a node's box.
const NODE_HALO: f64 = 8.0;

/// Dims a drawing, apart from the lit nodes and clients and the cables between them, and tags the nodes.
pub fn apply(spotlight: &Spotlight, layout: &StoreLayout, drawing: Html) -> Html {
    let nodes = || layout.nodes.iter().filter(|node| spotlight.lights(Participant::Server(node.id)));
    let clients = || Client::BOTH.into_iter().filter(|client| spotlight.lights(Participant::Client(*client as u8)));

    let node_areas = nodes().map(|node| node_area(node.rect));
    let client_areas = clients().map(|client| client_area(client, layout));
    let areas: Vec<Rect> = node_areas.chain(client_areas).collect();
    let routes = clients().flat_map(|client| nodes().map(move |node| rounded_path(&layout.route(client, node))));
    let tags = nodes().map(|node| tag_below(spotlight, node.rect, layout.metrics.font, layout.size.0));

    html! { <g>{ dimmed(drawing, &areas, routes.collect()) }<g>{ for tags }</g></g> }
}

fn node_area(Rect { centre, size: (width, height) }: Rect) -> Rect {
    Rect::new(centre, (width + NODE_HALO, height + NODE_HALO))
}

fn client_area(client: Client, layout: &StoreLayout) -> Rect {
    let towards_bubble = if client == Client::Writer { 68.0 } else { -68.0 };
    Rect::new((layout.client(client).0 + towards_bubble, 0.0), CLIENT_ROOM)
}
