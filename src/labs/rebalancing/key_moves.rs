//! Shows which keys a change moves, as Ana's photos in one row per server: hash mod N on the left and the selected
//! scheme on the right. Moved photos are filled.
//!
//! Each photo stands for several hashes, spaced evenly over the hash space to show the long-run behaviour. The model
//! determines their owners.

use faultline_model::placement::rebalance::State;
use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use super::run::{RebalancingRun, SchemeResult, placements};
use super::settings::{RebalancingConfig, SchemeKind};
use super::strings;
use crate::ui::widgets::placeholder;
use crate::viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use crate::viz::primitives::{server_box_with_overshoot, squares, text};

/// With more servers, the rows are too small to read.
const SERVERS_MAX: usize = 13;
/// Number of photos per server that a row is sized for.
const PHOTOS_PER_SERVER: usize = 15;
/// Hashes sampled for each photo. With only one, a ring of many small arcs would look less even than it is.
const SAMPLES_PER_PHOTO: usize = 20;
/// Moving more than one in this many photos counts as too much.
const TOO_MANY_ONE_IN: usize = 3;
/// Number of the photo in the worked example of hash mod N.
const EXAMPLE: u64 = 14;

/// Placement of the sample keys after a change.
#[derive(Debug, PartialEq, Eq)]
struct KeyMoves {
    /// Each server's id, and whether it is in the cluster before and after the change.
    servers: Vec<(u16, [bool; 2])>,
    /// For each server, the number of photos that stay and that arrive.
    rows: Vec<[usize; 2]>,
    n: usize,
    n_moved: usize,
    /// Whether the photos are shown before the change, while the user is asked to predict it.
    is_asking: bool,
}

/// Dimensions of one layout, in SVG units.
struct Geometry {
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
    font_size: i32,
}

const WIDE: Geometry = Geometry {
    is_tall: false,
    size: [900, 480],
    sides: [[14, 8], [466, 8]],
    side: 420,
    head: 104,
    row: 64,
    rows: 360,
    font_size: 19,
};
const TALL: Geometry = Geometry {
    is_tall: true,
    size: [358, 330],
    sides: [[2, 4], [184, 4]],
    side: 172,
    head: 74,
    row: 40,
    rows: 246,
    font_size: 13,
};

/// Renders the selected change under hash mod N and under the selected scheme. If `is_asking`, the photos stay where
/// they were. Returns `None` if there are too many servers.
pub fn render(config: &RebalancingConfig, run: &RebalancingRun, is_narrow: bool, is_asking: bool) -> Option<Html> {
    let geometry = if is_narrow { &TALL } else { &WIDE };
    let moves = |kind: SchemeKind| KeyMoves::new(config, run.result(kind), is_asking);
    let mod_n = moves(SchemeKind::ModN)?;
    let other = (config.kind != SchemeKind::ModN).then(|| moves(config.kind)).flatten();
    let describe = |kind: SchemeKind, photos: &KeyMoves| strings::photos(kind, photos.n_moved, photos.n);
    let second = other.as_ref().map(|photos| describe(config.kind, photos)).unwrap_or_default();
    let label =
        if is_asking { strings::ASKING.to_owned() } else { format!("{} {second}", describe(SchemeKind::ModN, &mod_n)) };
    let right = match &other {
        Some(photos) => geometry.rows(1, config.kind, photos),
        None if config.kind == SchemeKind::ModN && config.weights.is_empty() => geometry.mod_n_example(config, run),
        None => placeholder(),
    };
    Some(svg(geometry.size, label, html! { <>{ geometry.rows(0, SchemeKind::ModN, &mod_n) }{ right }</> }))
}

/// Renders the selected scheme alone, at half the width. Returns `None` if there are too many servers.
pub fn render_selected(config: &RebalancingConfig, run: &RebalancingRun) -> Option<Html> {
    let photos = KeyMoves::new(config, run.result(config.kind), false)?;
    let label = strings::photos(config.kind, photos.n_moved, photos.n);
    Some(svg([WIDE.size[0] / 2, WIDE.size[1]], label, WIDE.rows(0, config.kind, &photos)))
}

fn svg([width, height]: [i32; 2], label: String, content: Html) -> Html {
    html! {
        <svg class="people-picture photos" role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { content }
        </svg>
    }
}

impl KeyMoves {
    /// Returns `None` if there are too many servers or the scheme rejects the change.
    fn new(config: &RebalancingConfig, result: &SchemeResult, is_asking: bool) -> Option<KeyMoves> {
        let outcome = result.outcome.as_ref().ok()?;
        let before = outcome.states.get(config.at)?;
        let after = outcome.states.get(config.at + 1).unwrap_or(before);
        let has = |state: &State, id: u16| state.nodes.iter().any(|(node, _)| node.id == id);
        let mut ids: Vec<u16> =
            [before, after].iter().flat_map(|state| &state.nodes).map(|(node, _)| node.id).collect();
        ids.sort_unstable();
        ids.dedup();
        if ids.len().max(config.n.into()) > SERVERS_MAX {
            return None;
        }
        let n = n_photos(config.n.into());
        let placements = placements(config, result, config.at);
        let mut rows = vec![[0; 2]; ids.len()];
        for nth in 0..n * SAMPLES_PER_PHOTO {
            let hash = sample_hash(nth, n * SAMPLES_PER_PHOTO, result.kind);
            let [from, to] = match &placements {
                Some(placements) => placements.each_ref().map(|placement| placement.owner(hash)),
                None => [before.owner(hash)?, after.owner(hash)?],
            };
            let to = if is_asking { from } else { to };
            let row = ids.iter().position(|id| *id == to)?;
            rows[row][usize::from(from != to)] += 1;
        }
        // Round the running total, so that the rows still add up to `n`.
        let mut n_samples = 0;
        for count in rows.iter_mut().flatten() {
            let photos = |n_samples: usize| (n_samples + SAMPLES_PER_PHOTO / 2) / SAMPLES_PER_PHOTO;
            (*count, n_samples) = (photos(n_samples + *count) - photos(n_samples), n_samples + *count);
        }
        Some(KeyMoves {
            servers: ids.iter().map(|id| (*id, [has(before, *id), has(after, *id)])).collect(),
            n_moved: rows.iter().map(|[_, moved]| moved).sum(),
            rows,
            n,
            is_asking,
        })
    }
}

/// Returns the number of photos for a cluster that starts with `n_servers`. It is the same after every change, and
/// divides evenly both before and after one server joins.
fn n_photos(n_servers: usize) -> usize {
    n_servers * (n_servers + 1) * (PHOTOS_PER_SERVER / (n_servers + 1)).max(1)
}

/// Returns a sample key's hash: its index for hash mod N, otherwise the midpoint of its equal share of the hash space.
fn sample_hash(nth: usize, n: usize, kind: SchemeKind) -> u64 {
    match kind {
        SchemeKind::ModN => nth as u64,
        _ => (((nth as u128 * 2 + 1) << 63) / n as u128) as u64,
    }
}

impl Geometry {
    /// Renders one half: the rows of photos and the avatar that comments on them.
    fn rows(&self, at: usize, kind: SchemeKind, photos: &KeyMoves) -> Html {
        let Geometry { is_tall, side, head, rows, font_size: size, .. } = *self;
        let [left, top] = self.sides[at];
        let pitch = (rows / photos.servers.len() as i32).min(self.row);
        let n_max = photos
            .rows
            .iter()
            .map(|[n_stayed, n_arrived]| n_stayed + n_arrived)
            .max()
            .unwrap_or_default()
            .max(PHOTOS_PER_SERVER) as i32;
        let box_size = pitch * 4 / 5;
        let first = left + box_size + size * 2 / 3;
        let step = ((left + side - first) / n_max).min(pitch * 3 / 4);
        let square = step * 4 / 5;
        let row = |nth: usize| {
            let ((id, [before, after]), [n_stayed, n_arrived]) = (&photos.servers[nth], &photos.rows[nth]);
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
            let middle = [left + box_size / 2 + 3, y];
            html! {
                <g key={nth} {class}>
                    { server_box_with_overshoot(middle, [box_size; 2], if is_tall { 1 } else { 3 }) }
                    { text("name", [middle[0], y + box_size / 4], box_size * 2 / 3, node_label(*id)) }
                    <path class="photo" d={squares(0, *n_stayed)} />
                    <path class="photo moved" d={squares(*n_stayed, *n_arrived)} />
                </g>
            }
        };
        let is_bad = photos.n_moved * TOO_MANY_ONE_IN > photos.n;
        let mood = match photos.n_moved {
            0 => Expression::Calm,
            _ if is_bad => Expression::Bad,
            _ => Expression::Good,
        };
        let scale = if is_tall { "0.56" } else { "0.9" };
        let [x, bubble] = if is_tall { [left + 22, left + 113] } else { [left + 40, left + 204] };
        let caption_y = top + head - if is_tall { 8 } else { 4 };
        let speech = strings::must_move((!photos.is_asking).then_some(photos.n_moved), photos.n).map(AttrValue::from);
        let bubble_size = if is_tall { [112, 42] } else { [210, 62] };
        html! {
            <g>
                { avatar(at as u8, [x, top + if is_tall { 26 } else { 42 }], scale, mood) }
                { speech_bubble([bubble, top + bubble_size[1] / 2 + 4], bubble_size, SpeakerSide::Left, mood, size, speech) }
                { text("end soft", [left + side - 4, caption_y], size, strings::assignment(kind)) }
                { for (0..photos.servers.len()).map(row) }
            </g>
        }
    }

    /// Renders a worked example of why hash mod N moves a key.
    fn mod_n_example(&self, config: &RebalancingConfig, run: &RebalancingRun) -> Html {
        let Geometry { is_tall, font_size: size, side, .. } = *self;
        let [left, top] = self.sides[1];
        let top = top + if is_tall { 90 } else { 150 };
        let large = if is_tall { size } else { size * 5 / 4 };
        let Some(KeyMoves { servers, .. }) = KeyMoves::new(config, run.result(SchemeKind::ModN), false) else {
            return placeholder();
        };
        let counts = [0, 1].map(|state| servers.iter().filter(|(_, is_there)| is_there[state]).count() as u64);
        let owners = placements(config, run.result(SchemeKind::ModN), config.at);
        let line = |(nth, n): (usize, u64)| {
            let owner = owners.as_ref().map(|owners| node_label(owners[nth].owner(EXAMPLE))).unwrap_or_default();
            let y = top + size * 4 + nth as i32 * size * 4;
            let x = left + side - size * if is_tall { 3 } else { 6 } / 2;
            html! {
                <g key={nth} class="server">
                    { text("start soft", [left + 10, y], size, strings::servers(n)) }
                    { text("start", [left + 10, y + size * 3 / 2], large, strings::modulo(EXAMPLE, n)) }
                    { server_box_with_overshoot([x, y + size / 2], [size * 5 / 2; 2], 3) }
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

    fn moved(kind: SchemeKind, query: &str) -> Option<[usize; 2]> {
        let (config, warnings) = RebalancingConfig::from_query(query);
        assert!(warnings.is_empty(), "{warnings:?}");
        let config = RebalancingConfig { kind, ..config };
        let photos = KeyMoves::new(&config, RebalancingRun::compute(&config).result(kind), false)?;
        assert_eq!(photos.rows.iter().flatten().sum::<usize>(), photos.n);
        Some([photos.n_moved, photos.n])
    }

    #[test]
    fn adding_a_node_moves_most_keys_under_mod_n_and_few_on_a_ring() {
        let query = "n=10&keys=100000&do=add";
        assert_eq!(moved(SchemeKind::ModN, query), Some([100, 110]));
        let [ring, _] = moved(SchemeKind::Ring, query).expect("eleven servers can be drawn");
        assert!((5..=14).contains(&ring), "{ring}");
    }

    #[test]
    fn no_change_moves_nothing_and_large_clusters_are_not_drawn() {
        assert_eq!(moved(SchemeKind::ModN, "n=10&do="), Some([0, 110]));
        assert_eq!(moved(SchemeKind::Ring, "n=40&keys=10000&do=add"), None);
    }
}
