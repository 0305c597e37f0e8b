//! The picture as one server knows it, for a story in which the student plays that server.

use faultline_model::units::tick::Tick;
use yew::Html;

use super::draw::{self, Utterance};
use super::layout::ClusterLayout;
use super::snapshot::ClusterSnapshot;
use super::view_model::{Panel, Participant, TextCard, ValueStyle};

/// Removes what `server` cannot know: the other servers' values, what their clients say, and that its own value is old.
/// Returns the messages that it knows of: those that it has sent, and those from its own clients.
pub fn restrict(
    server: u8,
    (panel, layout, at): (&Panel, &ClusterLayout, Tick),
    snapshot: &mut ClusterSnapshot,
    utterances: &mut [Utterance],
) -> Html {
    let own = Participant::Server(server);
    let is_own_client = |other| {
        matches!(other, Participant::Client(_)) && layout.find_link(other, own).is_some_and(|(link, _)| !link.is_quiet)
    };
    for (index, other) in (0..).zip(&mut snapshot.servers) {
        if index != server {
            other.cards.clear();
            other.values = vec![TextCard::new("?", ValueStyle::Stale)];
        }
        other.cards.iter_mut().flatten().for_each(|card| card.style = ValueStyle::Latest);
    }
    for (_, utterance) in (0..).zip(utterances).filter(|(client, _)| !is_own_client(Participant::Client(*client))) {
        *utterance = Utterance::default();
    }
    draw::messages_where(panel, layout, at, &|hop| hop.from == own || is_own_client(hop.from))
}
