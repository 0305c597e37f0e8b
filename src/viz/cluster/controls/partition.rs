//! The partition editor, in which every endpoint is assigned to one of two sides.

use faultline_model::ids::{CLIENTS_MAX, Endpoint};
use faultline_model::scenario::{Action, Links};
use yew::prelude::*;

use super::Desk;
use crate::ui::widgets::hint;
use crate::viz::cluster::layout::Place;
use crate::viz::strings;

/// A side of a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    A,
    B,
}

/// A partition that is being drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cut {
    /// One bit per endpoint on side B. All others are on side A.
    on_b: u64,
    pub is_one_way: bool,
    /// The line that the user drew, as long as it still determines the sides.
    pub line: Option<Line>,
}

/// A line segment in SVG units.
pub type Line = [(i32, i32); 2];

impl Cut {
    /// Returns the default partition: the last minority of the replicas, with their clients.
    pub fn proposed(n_replicas: u8, n_clients: u8) -> Cut {
        let n_apart = n_replicas / 2;
        let is_apart = |replica: u8| replica >= n_replicas - n_apart;
        let mut cut = Cut { on_b: 0, is_one_way: false, line: None };
        for endpoint in endpoints(n_replicas, n_clients) {
            let own = match endpoint {
                Endpoint::Replica(replica) => replica,
                Endpoint::Client(client) => client % n_replicas.max(1),
            };
            if is_apart(own) {
                cut = cut.toggled(endpoint);
            }
        }
        cut
    }

    /// Moves an endpoint to the other side.
    pub fn toggled(self, endpoint: Endpoint) -> Cut {
        Cut { on_b: self.on_b ^ 1 << endpoint.index(), line: None, ..self }
    }

    /// Assigns the sides by a line. The first node is on side A.
    pub fn along(self, line: Line, places: &[Place]) -> Cut {
        let [(x0, y0), (x1, y1)] = line;
        let is_left = |place: &Place| {
            let across = i64::from(x1 - x0) * i64::from(place.y - y0) - i64::from(y1 - y0) * i64::from(place.x - x0);
            across > 0
        };
        let is_first_left = places.first().is_some_and(is_left);
        let others = places.iter().filter(|place| is_left(place) != is_first_left);
        Cut { on_b: others.fold(0, |on_b, place| on_b | 1 << place.endpoint.index()), line: Some(line), ..self }
    }

    /// Returns an endpoint's side.
    pub fn side_of(self, endpoint: Endpoint) -> Option<Side> {
        Some(if self.on_b >> endpoint.index() & 1 == 1 { Side::B } else { Side::A })
    }

    /// Returns the links that the partition cuts, or `None` if a side is empty.
    pub fn links(self, n_replicas: u8, n_clients: u8) -> Option<Links> {
        let of_side = |side| endpoints(n_replicas, n_clients).filter(move |it| self.side_of(*it) == Some(side));
        let (a, b): (Vec<Endpoint>, Vec<Endpoint>) = (of_side(Side::A).collect(), of_side(Side::B).collect());
        match (a.is_empty() || b.is_empty(), self.is_one_way) {
            (true, _) => None,
            (_, true) => Some(Links::From(a, b)),
            (_, false) => Some(Links::Between(vec![a, b])),
        }
    }
}

/// Returns all endpoints of a cluster.
pub fn endpoints(n_replicas: u8, n_clients: u8) -> impl Iterator<Item = Endpoint> {
    (0..n_replicas).map(Endpoint::Replica).chain((0..n_clients.min(CLIENTS_MAX)).map(Endpoint::Client))
}

/// Renders each endpoint's side, and the buttons that apply or cancel the partition.
pub fn cut_editor(cut: Cut, (n_replicas, n_clients): (u8, u8), desk: &Desk, on_deed: &Callback<Action>) -> Html {
    let sides = endpoints(n_replicas, n_clients).map(|endpoint| side_toggle(endpoint, cut, desk));
    let set = |next: Option<Cut>| {
        let desk = desk.clone();
        Callback::from(move |_| desk.set_cut(next))
    };
    let one_way = set(Some(Cut { is_one_way: !cut.is_one_way, ..cut }));
    let is_one_way = cut.is_one_way.to_string();
    let links = cut.links(n_replicas, n_clients);
    let is_disabled = links.is_none().to_string();
    let go = {
        let (desk, on_deed) = (desk.clone(), on_deed.clone());
        Callback::from(move |_| {
            if let Some(links) = links.clone() {
                on_deed.emit(Action::Partition(links));
                desk.set_cut(None);
            }
        })
    };
    html! {
        <div class="act cut" role="group" aria-label={strings::DRAW_CUT}>
            { hint(strings::CUT_HINT) }
            <ul class="sides">{ for sides }</ul>
            <div class="deeds">
                <button type="button" onclick={one_way} aria-pressed={is_one_way}>{ strings::ONE_WAY }</button>
                <button type="button" class="primary" onclick={go} aria-disabled={is_disabled}>
                    { strings::CUT_HERE }
                </button>
                <button type="button" onclick={set(None)}>{ strings::CANCEL }</button>
            </div>
        </div>
    }
}

fn side_toggle(endpoint: Endpoint, cut: Cut, desk: &Desk) -> Html {
    let onclick = {
        let desk = desk.clone();
        Callback::from(move |_| desk.set_cut(Some(cut.toggled(endpoint))))
    };
    let is_b = cut.side_of(endpoint) == Some(Side::B);
    let (class, side) = if is_b { ("side-b", "2") } else { ("side-a", "1") };
    html! {
        <li key={endpoint.index()}>
            <button type="button" {class} {onclick} aria-label={strings::on_side(endpoint, is_b)}>
                { strings::called(endpoint) }{ " " }<b>{ side }</b>
            </button>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::cluster::layout::{Layout, Size};

    fn check(cut: Cut, (n_replicas, n_clients): (u8, u8), expected: &str) {
        let links = cut.links(n_replicas, n_clients);
        assert_eq!(links.map_or("nothing".to_owned(), |links| links.to_string()), expected);
    }

    #[test]
    fn the_first_proposal_parts_a_minority_with_its_clients() {
        check(Cut::proposed(3, 2), (3, 2), "r0 r1 c0 c1 | r2");
        check(Cut::proposed(5, 5), (5, 5), "r0 r1 r2 c0 c1 c2 | r3 r4 c3 c4");
        check(Cut::proposed(1, 1), (1, 1), "nothing");
    }

    #[test]
    fn a_cut_is_between_the_two_sides_or_one_way() {
        let cut = Cut::proposed(3, 1).toggled(Endpoint::Client(0));
        check(cut, (3, 1), "r0 r1 | r2 c0");
        check(Cut { is_one_way: true, ..cut }, (3, 1), "r0 r1 > r2 c0");
        check(cut.toggled(Endpoint::Client(0)).toggled(Endpoint::Replica(2)), (3, 1), "nothing");
    }

    #[test]
    fn a_line_through_the_picture_parts_who_stands_on_either_side() {
        let layout = Layout::new(3, 3, Size::WIDE);
        let middle = layout.size.height / 2;
        let below_the_first = [(0, middle), (layout.size.width, middle)];
        check(Cut::proposed(3, 3).along(below_the_first, &layout.places), (3, 3), "r0 c0 | r1 r2 c1 c2");
        let other_way = [below_the_first[1], below_the_first[0]];
        check(Cut::proposed(3, 3).along(other_way, &layout.places), (3, 3), "r0 c0 | r1 r2 c1 c2");
    }
}
