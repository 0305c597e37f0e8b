//! The picture as one server knows it, for a story in which the student plays that server.

use faultline_model::units::tick::Tick;
use yew::Html;

use super::draw;
use super::layout::ClusterLayout;
use super::snapshot::ClusterSnapshot;
use super::view_model::{Panel, Participant, Speech, ValueCard, ValueStyle};

/// Removes what `server` cannot know: the other servers' values, what their clients say, and that its own value is old.
pub fn restrict(server: u8, layout: &ClusterLayout, snapshot: &mut ClusterSnapshot, speeches: &mut [Speech]) {
    for (index, view) in (0..).zip(&mut snapshot.servers) {
        if index == server {
            view.cards.iter_mut().for_each(|card| card.style = ValueStyle::Latest);
        } else {
            view.cards = vec![ValueCard::new("?", ValueStyle::Stale)];
        }
    }

    for (client, speech) in (0..).zip(speeches) {
        if !is_own_client(server, Participant::Client(client), layout) {
            *speech = Speech::default();
        }
    }
}

/// Renders the messages that `server` knows of: those that it has sent, and those from its own clients.
pub fn messages(server: u8, panel: &Panel, layout: &ClusterLayout, at: Tick) -> Html {
    draw::messages_where(panel, layout, at, &|hop| {
        hop.from == Participant::Server(server) || is_own_client(server, hop.from, layout)
    })
}

fn is_own_client(server: u8, other: Participant, layout: &ClusterLayout) -> bool {
    let link = layout.find_link(other, Participant::Server(server));
    matches!(other, Participant::Client(_)) && link.is_some_and(|(link, _)| !link.is_quiet)
}
