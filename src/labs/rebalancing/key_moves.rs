//! Shows which keys a change moves, as Ana's photos in one row per server: hash mod N on the left and the selected
//! scheme on the right. Moved photos are filled.
//!
//! Only a few keys are drawn, spaced evenly over the hash space to show the long-run behaviour. The model determines
//! their owners.

use faultline_model::placement::rebalance::State;
use faultline_model::placement::ring::letters;
use yew::prelude::*;

use super::run::{RebalancingRun, Side, placements};
use super::settings::{Kind, RebalancingConfig};
use super::strings;
use crate::ui::widgets::nothing;
use crate::viz::avatar::{Mood, Speaker, person, says};
use crate::viz::primitives::{machine_of_lines, squares, text};

/// With more servers, the rows are too small to read.
const SERVERS_MAX: usize = 13;
/// Photos per server when evenly distributed over the larger of the two clusters.
const EACH: usize = 10;
/// Moving more than one in this many photos counts as too much.
const MANY: usize = 3;
/// Number of the photo in the worked example of hash mod N.
const EXAMPLE: u64 = 23;

/// Placement of the sample keys after a change.
#[derive(Debug, PartialEq, Eq)]
struct Photos {
    /// Each server's id, and whether it is in the cluster before and after the change.
    servers: Vec<(u16, [bool; 2])>,
    /// For each server, the number of photos that stay and that arrive.
    rows: Vec<[usize; 2]>,
    n: usize,
    n_moved: usize,
}

/// Dimensions of one layout, in SVG units.
struct Frame {
    is_tall: bool,
    size: [i32; 2],
    /// Top left corner of each half. `side` is the width of a half.
    sides: [[i32; 2]; 2],
    side: i32,
    /// Height of the header with the avatar. `row` is the maximum row height, and `rows` the height of all rows
    /// together.
    head: i32,
    row: i32,
    rows: i32,
    letters: i32,
}

const WIDE: Frame = Frame {
    is_tall: false,
    size: [900, 566],
    sides: [[14, 8], [466, 8]],
    side: 420,
    head: 92,
    row: 42,
    rows: 462,
    letters: 19,
};
const TALL: Frame = Frame {
    is_tall: true,
    size: [358, 408],
    sides: [[2, 4], [184, 4]],
    side: 172,
    head: 74,
    row: 29,
    rows: 322,
    letters: 13,
};

/// Renders the selected change, or nothing if there are too many servers.
pub fn photos(config: &RebalancingConfig, run: &RebalancingRun, is_narrow: bool) -> Html {
    let frame = if is_narrow { &TALL } else { &WIDE };
    let Some(numbered) = Photos::of(config, run.side(Kind::ModN)) else { return nothing() };
    let other = (config.kind != Kind::ModN).then(|| Photos::of(config, run.side(config.kind))).flatten();
    let describe = |kind: Kind, photos: &Photos| strings::photos(kind, photos.n_moved, photos.n);
    let label = other.as_ref().map(|photos| describe(config.kind, photos)).unwrap_or_default();
    let [width, height] = frame.size;
    html! {
        <svg class="people-picture photos squared" role="img"
            aria-label={format!("{} {label}", describe(Kind::ModN, &numbered))}
            viewBox={format!("0 0 {width} {height}")}>
            { frame.rows(0, Kind::ModN, &numbered) }
            { match &other {
                Some(photos) => frame.rows(1, config.kind, photos),
                None if config.kind == Kind::ModN && config.weights.is_empty() => frame.why(config, run),
                None => nothing(),
            } }
        </svg>
    }
}

impl Photos {
    /// Returns `None` if there are too many servers or the scheme rejects the change.
    fn of(config: &RebalancingConfig, side: &Side) -> Option<Photos> {
        let outcome = side.outcome.as_ref().ok()?;
        let before = outcome.states.get(config.at)?;
        let after = outcome.states.get(config.at + 1).unwrap_or(before);
        let has = |state: &State, id: u16| state.nodes.iter().any(|(node, _)| node.id == id);
        let mut ids: Vec<u16> =
            [before, after].iter().flat_map(|state| &state.nodes).map(|(node, _)| node.id).collect();
        ids.sort_unstable();
        ids.dedup();
        if ids.len() > SERVERS_MAX {
            return None;
        }
        let n = EACH * before.nodes.len().max(after.nodes.len());
        let placements = placements(config, side, config.at);
        let mut rows = vec![[0; 2]; ids.len()];
        for nth in 0..n {
            let hash = place_of(nth, n, side.kind);
            let [from, to] = match &placements {
                Some(placements) => placements.each_ref().map(|placement| placement.owner(hash)),
                None => [before.owner(hash)?, after.owner(hash)?],
            };
            let row = ids.iter().position(|id| *id == to)?;
            rows[row][usize::from(from != to)] += 1;
        }
        Some(Photos {
            servers: ids.iter().map(|id| (*id, [has(before, *id), has(after, *id)])).collect(),
            n_moved: rows.iter().map(|[_, moved]| moved).sum(),
            rows,
            n,
        })
    }
}

/// Returns a sample key's hash: its index for hash mod N, otherwise the midpoint of its equal share of the hash space.
fn place_of(nth: usize, n: usize, kind: Kind) -> u64 {
    match kind {
        Kind::ModN => nth as u64,
        _ => (((nth as u128 * 2 + 1) << 63) / n as u128) as u64,
    }
}

impl Frame {
    /// Renders one half: the rows of photos and the avatar that comments on them.
    fn rows(&self, at: usize, kind: Kind, photos: &Photos) -> Html {
        let Frame { is_tall, side, head, rows, letters: size, .. } = *self;
        let [left, top] = self.sides[at];
        let pitch = (rows / photos.servers.len() as i32).min(self.row);
        let most = photos.rows.iter().map(|[stay, come]| stay + come).max().unwrap_or_default().max(EACH) as i32;
        let case = pitch * 4 / 5;
        let first = left + case + size * 2 / 3;
        let step = ((left + side - first) / most).min(pitch * 3 / 4);
        let square = step * 4 / 5;
        let row = |nth: usize| {
            let ((id, [before, after]), [stay, come]) = (&photos.servers[nth], &photos.rows[nth]);
            let y = top + head + nth as i32 * pitch + pitch / 2;
            let squares = |from: usize, n: usize| {
                let corner = |nth: usize| [first + nth as i32 * step, y - square / 2];
                squares(&mut (from..from + n).map(corner), square)
            };
            let class = match (before, after) {
                (false, true) => "server fresh",
                (true, false) => "server gone",
                _ => "server",
            };
            let middle = [left + case / 2 + 3, y];
            html! {
                <g key={nth} {class}>
                    { machine_of_lines(middle, [case; 2], if is_tall { 1 } else { 3 }) }
                    { text("name", [middle[0], y + case / 4], case * 2 / 3, letters(*id)) }
                    <path class="photo" d={squares(0, *stay)} />
                    <path class="photo moved" d={squares(*stay, *come)} />
                </g>
            }
        };
        let is_bad = photos.n_moved * MANY > photos.n;
        let mood = match photos.n_moved {
            0 => Mood::Calm,
            _ if is_bad => Mood::Bad,
            _ => Mood::Good,
        };
        let scale = if is_tall { "0.56" } else { "0.9" };
        let [x, bubble] = if is_tall { [left + 22, left + 113] } else { [left + 40, left + 204] };
        // On a phone, the caption goes below the speech bubble.
        let how = if is_tall { top + head - 8 } else { top + size };
        let speech = strings::must_move(photos.n_moved, photos.n).map(AttrValue::from);
        let room = if is_tall { [112, 42] } else { [210, 62] };
        html! {
            <g>
                { person(at as u8, [x, top + if is_tall { 26 } else { 42 }], scale, mood) }
                { says([bubble, top + room[1] / 2 + 4], room, Speaker::Left, mood, size, speech) }
                { text("end soft", [left + side - 4, how], size, strings::how(kind)) }
                { for (0..photos.servers.len()).map(row) }
            </g>
        }
    }

    /// Renders a worked example of why hash mod N moves a key.
    fn why(&self, config: &RebalancingConfig, run: &RebalancingRun) -> Html {
        let Frame { is_tall, letters: size, side, .. } = *self;
        let [left, top] = self.sides[1];
        let top = top + if is_tall { 90 } else { 150 };
        let large = if is_tall { size } else { size * 5 / 4 };
        let Some(Photos { servers, .. }) = Photos::of(config, run.side(Kind::ModN)) else { return nothing() };
        let counts = [0, 1].map(|state| servers.iter().filter(|(_, is_there)| is_there[state]).count() as u64);
        let owners = placements(config, run.side(Kind::ModN), config.at);
        let line = |(nth, n): (usize, u64)| {
            let owner = owners.as_ref().map(|owners| letters(owners[nth].owner(EXAMPLE))).unwrap_or_default();
            let y = top + size * 4 + nth as i32 * size * 4;
            let x = left + side - size * if is_tall { 3 } else { 6 } / 2;
            html! {
                <g key={nth} class="server">
                    { text("start soft", [left + 10, y], size, strings::servers(n)) }
                    { text("start", [left + 10, y + size * 3 / 2], large, strings::divided(EXAMPLE, n)) }
                    { machine_of_lines([x, y + size / 2], [size * 5 / 2; 2], 3) }
                    { text("name", [x, y + size], size * 3 / 2, owner) }
                </g>
            }
        };
        // Show a single line if the number of servers is unchanged.
        let n_lines = if counts[0] == counts[1] { 1 } else { 2 };
        html! {
            <g>
                { text("start", [left + 10, top + size], large, strings::where_is(EXAMPLE)) }
                { for counts.into_iter().enumerate().take(n_lines).map(line) }
            </g>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;

    fn moved(kind: Kind, query: &str) -> Option<[usize; 2]> {
        let (config, notes) = RebalancingConfig::from_query(query);
        assert!(notes.is_empty(), "{notes:?}");
        let config = RebalancingConfig { kind, ..config };
        let photos = Photos::of(&config, RebalancingRun::of(&config).side(kind))?;
        assert_eq!(photos.rows.iter().flatten().sum::<usize>(), photos.n);
        Some([photos.n_moved, photos.n])
    }

    #[test]
    fn a_new_server_moves_nearly_all_numbered_photos_and_few_on_a_ring() {
        let query = "n=10&keys=100000&do=add";
        assert_eq!(moved(Kind::ModN, query), Some([100, 110]));
        let [ring, _] = moved(Kind::Ring, query).expect("eleven servers can be drawn");
        assert!((5..=14).contains(&ring), "{ring}");
    }

    #[test]
    fn nothing_moves_before_a_change_and_nothing_is_drawn_for_very_many_servers() {
        assert_eq!(moved(Kind::ModN, "n=10&do="), Some([0, 100]));
        assert_eq!(moved(Kind::Ring, "n=40&keys=10000&do=add"), None);
    }
}
