//! Lights the nodes and the clients of one moment.

use faultline_model::store::Client;
use yew::prelude::*;

use super::layout::Layout;
use crate::viz::cluster::spotlight::{Spotlight, dimmed, tag_below};
use crate::viz::cluster::view_model::Participant;
use crate::viz::shapes::{Rect, rounded_path};

/// The room for a client with its bubble and its label.
const CLIENT_ROOM: (f64, f64) = (196.0, 130.0);

/// Dims a drawing, apart from the lit nodes and clients and the cables between them, and tags the nodes.
pub fn apply(spotlight: &Spotlight, layout: &Layout, drawing: Html) -> Html {
    let nodes = || layout.nodes.iter().filter(|node| spotlight.lights(Participant::Server(node.id)));
    let clients = || Client::BOTH.into_iter().filter(|client| spotlight.lights(Participant::Client(*client as u8)));
    let of_nodes = nodes().map(|node| Rect::new(node.rect.centre, (node.rect.size.0 + 8.0, node.rect.size.1 + 8.0)));
    let inwards = |client| if client == Client::Writer { 68.0 } else { -68.0 };
    let of_clients = clients().map(|client| Rect::new((layout.client(client).0 + inwards(client), 0.0), CLIENT_ROOM));
    let boxes: Vec<Rect> = of_nodes.chain(of_clients).collect();
    let routes = clients().flat_map(|client| nodes().map(move |node| rounded_path(&layout.route(client, node))));
    let tags = nodes().map(|node| tag_below(spotlight, node.rect, layout.metrics.font, layout.size.0));
    html! { <g>{ dimmed(drawing, &boxes, routes.collect()) }<g>{ for tags }</g></g> }
}
