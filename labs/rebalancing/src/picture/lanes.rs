//! The rules without a ring. Each server has a lane with what leads to it: remainders, shards or its score.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::pluralise_large;
use faultline_ui::widgets::by_key;
use faultline_viz::shapes::{SMALL, Tone, arrow, chip, gliding, lines, rect, straight, text};
use yew::prelude::*;

use super::frame::Rows;
use super::rule::{Rule, SHARD_WIDTH};
use super::view_model::{Load, Photo, Server, Tally, ViewModel};
use super::{CHIP, PictureFrame, Spot, strings};
use crate::settings::SchemeKind;
use crate::settings::photos::N_POSITIONS;
use crate::strings::scheme;

/// Maximum number of boxes in a lane. With more shards, a box stands for several.
const BOXES_MAX: u32 = 40;
const SHARD_HEIGHT: i32 = 31;

const PPM_PER_PERCENT: i32 = 10_000;

pub fn view(vm: &ViewModel, rule: Option<&Rule>, frame: &PictureFrame) -> Html {
    let lanes = frame.lanes(vm.servers.len());
    let per_box = if let Some(Rule::Shards(loads)) = rule { shards_per_box(loads) } else { 1 };
    let content = match rule {
        _ if !lanes.are_legible() => moved_share(vm, frame),
        Some(Rule::Remainders(slots)) => remainders(vm, slots, frame),
        Some(Rule::ShardTable(owners)) => shard_table(owners, frame),
        Some(Rule::Shards(loads)) => shard_boxes(loads, per_box, frame),
        Some(Rule::Slots(slots)) => labelled(vm, frame, |nth| slots_text(vm.kind, slots, vm.servers[nth].node.id)),
        Some(Rule::Scores(scores)) => labelled(vm, frame, |nth| scores[nth].map(score_text).unwrap_or_default()),
        Some(Rule::Ring(_)) | None => labelled(vm, frame, |_| strings::unknown(vm).to_owned()),
    };
    let x = frame.panel[0] / 2;
    let [first, second] = if frame.is_upright { [17, 37] } else { [24, 47] };
    let drawn = vm.servers.iter().enumerate().filter(|(_, server)| lanes.are_legible() && vm.holds_keys(server));
    html! {
        <>
            { text("soft", [x, first], 13, rule_text(vm, if lanes.are_legible() { per_box } else { 1 })) }
            { text("", [x, second], 14, strings::working(vm)) }
            <g>{ for drawn.map(|(nth, server)| lane(server, lanes, nth, frame)) }</g>
            <g>{ content }</g>
        </>
    }
}

/// Formats the remainders or buckets that lead to a server.
fn slots_text(kind: SchemeKind, slots: &[u16], server: u16) -> String {
    let noun = if kind == SchemeKind::ModN { "remainder" } else { "bucket" };
    match (slots.iter().position(|id| *id == server), slots.iter().rposition(|id| *id == server)) {
        (Some(first), Some(last)) if first < last => format!("{noun}s {first} to {last}"),
        (first, _) => first.map(|first| format!("{noun} {first}")).unwrap_or_default(),
    }
}

fn score_text(thousandths: u32) -> String {
    format!("score 0.{thousandths:03}")
}

/// Returns the heading of a rule without a ring. Each of its boxes stands for up to `per_box` shards.
fn rule_text(vm: &ViewModel, per_box: u32) -> String {
    match (&vm.rule, vm.kind) {
        (Some(Rule::Remainders(slots)), _) => format!("Hashes 0 to 59 are dealt to {} servers in turn", slots.len()),
        (Some(Rule::ShardTable(owners)), _) => format!("{} fixed shards. A key never changes its shard", owners.len()),
        (Some(Rule::Shards(loads)), _) => {
            let shards = pluralise_large(loads.iter().map(|load| u64::from(load.n_held())).sum(), "shard");
            match per_box {
                1 => format!("{shards}. Only whole shards move"),
                n => format!("{shards}. Each box stands for up to {n}"),
            }
        }
        (_, SchemeKind::ModN) => "The remainder of the hash picks the server".to_owned(),
        (_, SchemeKind::Jump) => "The hash jumps to a numbered bucket".to_owned(),
        (_, SchemeKind::Rendezvous) => "The server with the highest score gets the key".to_owned(),
        (_, kind) => scheme(kind).to_owned(),
    }
}

/// Renders an empty lane, with its server's name or an arrow to its server.
fn lane(server: &Server, lanes: Rows, nth: usize, frame: &PictureFrame) -> Html {
    let y = lanes.y(nth);
    let width = frame.panel[0];
    let height = lanes.pitch * 9 / 10;
    let pointer = if frame.is_upright {
        lines("", [15, y], 13, &node_label(server.node.id))
    } else {
        arrow("thin", straight([width - 4, y], [width + 14, y]), Tone::Plain)
    };
    html! { <g>{ rect(Tone::Paper, [4, y - height / 2], [width - 8, height]) }{ pointer }</g> }
}

// --- The photos

/// Returns a hash's place when all hashes are dealt to the servers in turn.
pub fn remainder_spot(hash: u16, slots: &[u16], frame: &PictureFrame) -> Spot {
    let [left, width] = frame.lane_span();
    let n = slots.len() as i32;
    let hash = i32::from(hash);
    let n_columns = i32::from(N_POSITIONS) / n;
    let y = frame.lanes(5).y(slots[(hash % n) as usize].into());
    Spot {
        at: [left + width * (hash / n * 2 + 1) / (n_columns * 2), y],
        size: [CHIP[0].min(width / n_columns - 1), CHIP[1]],
    }
}

/// Renders the hashes that no photo has, and arrows that show the order of dealing.
fn remainders(vm: &ViewModel, slots: &[u16], frame: &PictureFrame) -> Html {
    let at = |hash: u16| remainder_spot(hash, slots, frame).at;
    let arrows = (1..slots.len() as u16).map(|hash| {
        let [x, from] = at(hash - 1);
        let [_, to] = at(hash);
        arrow("thin", straight([x, from + 13], [x, to - 12]), Tone::Plain)
    });

    let unused = (0..N_POSITIONS).filter(|hash| vm.photos.iter().all(|photo| photo.hash != *hash));
    let numbers = unused.map(|hash| gliding(hash, at(hash), lines("soft", [0, 0], SMALL, &hash.to_string())));
    html! { <><g>{ for arrows }</g>{ by_key(numbers) }</> }
}

/// Returns a shard's place before (`when` is 0) or after the change. Shards that arrive follow a server's own.
fn shard_box(shard: usize, when: usize, owners: &[[u16; 2]], frame: &PictureFrame) -> Spot {
    let row = |id: u16| {
        let own = (0..owners.len()).filter(move |other| owners[*other][0] == id);
        own.chain((0..owners.len()).filter(move |other| owners[*other][0] != id && owners[*other][1] == id))
    };
    let n_columns = owners.iter().flatten().map(|id| row(*id).count()).max().unwrap_or(1) as i32;
    let [left, width] = frame.lane_span();
    let id = owners[shard][when];
    let pitch = width / n_columns;
    let column = row(id).position(|other| other == shard).unwrap_or_default() as i32;
    Spot { at: [left + pitch * column + pitch / 2, frame.lanes(5).y(id.into())], size: [pitch - 4, CHIP[1]] }
}

/// Returns a photo's place in its shard, which has room for two.
pub fn shard_spot(vm: &ViewModel, photo: &Photo, owners: &[[u16; 2]], frame: &PictureFrame) -> Spot {
    let shard = photo.hash / SHARD_WIDTH;
    let Spot { at: [x, y], size: [box_width, _] } = shard_box(shard.into(), 1, owners, frame);
    let is_second = vm.photos.iter().any(|other| other.hash / SHARD_WIDTH == shard && other.hash < photo.hash);
    let width = CHIP[0].min((box_width - 44) / 2);
    Spot { at: [x + box_width / 2 - 4 - width / 2 - if is_second { 0 } else { width + 2 }, y], size: [width, CHIP[1]] }
}

fn shard_table(owners: &[[u16; 2]], frame: &PictureFrame) -> Html {
    let moved = (0..owners.len()).filter(|shard| is_moved(owners[*shard]));
    let outlines = moved.map(|shard| former_place(shard, owners, frame));
    let shards = (0..owners.len()).map(|shard| placed_shard(shard, owners, frame));
    html! { <><g>{ for outlines }</g>{ by_key(shards) }</> }
}

fn is_moved([before, after]: [u16; 2]) -> bool {
    before != after
}

/// Renders the outline that a shard leaves where it was before the change.
fn former_place(shard: usize, owners: &[[u16; 2]], frame: &PictureFrame) -> Html {
    let Spot { at, size: [width, _] } = shard_box(shard, 0, owners, frame);
    chip(at, [width, SHARD_HEIGHT], Tone::Ghost, SMALL, &strings::shard_range(shard as u16))
}

fn placed_shard(shard: usize, owners: &[[u16; 2]], frame: &PictureFrame) -> Html {
    let Spot { at, size: [width, _] } = shard_box(shard, 1, owners, frame);
    let tone = if is_moved(owners[shard]) { Tone::Wash } else { Tone::Plain };
    let outline = rect(tone, [-width / 2, -SHARD_HEIGHT / 2], [width, SHARD_HEIGHT]);
    let range = text("start soft", [3 - width / 2, 4], SMALL, strings::shard_range(shard as u16));
    gliding(shard, at, html! { <g class="shard">{ outline }{ range }</g> })
}

// --- Generated keys

fn shards_per_box(loads: &[Load]) -> u32 {
    let most = loads.iter().map(|load| load.n_drawn()).max().unwrap_or_default();
    let round_numbers = [1, 10, 100, 1_000].into_iter().flat_map(|power| [power, 2 * power, 5 * power]);
    round_numbers.into_iter().find(|per_box| most <= per_box * BOXES_MAX).unwrap_or(most)
}

/// Renders each server's shards as boxes.
fn shard_boxes(loads: &[Load], per_box: u32, frame: &PictureFrame) -> Html {
    let rows: Vec<Vec<Tone>> = loads.iter().map(|load| box_tones(load, per_box)).collect();
    let n_columns = rows.iter().map(Vec::len).max().unwrap_or_default().max(1);

    let lanes = frame.lanes(loads.len());
    let [left, width] = frame.lane_span();
    let pitch = (width / n_columns as i32).min(34);
    let size = [pitch - 3, lanes.pitch * 3 / 5];

    let drawn = rows.iter().enumerate().map(|(nth, tones)| {
        let top = lanes.y(nth) - size[1] / 2;
        let boxes = (0..).zip(tones).map(|(column, tone): (i32, _)| rect(*tone, [left + column * pitch, top], size));
        html! { <g class="shards">{ for boxes }</g> }
    });
    drawn.collect()
}

/// Returns the tone of each of a server's boxes: for the shards that stay, that arrive and that leave.
fn box_tones(load: &Load, per_box: u32) -> Vec<Tone> {
    let parts = [(load.n_stayed, Tone::Grey), (load.n_arrived, Tone::Pen), (load.n_left, Tone::Ghost)];
    parts.into_iter().flat_map(|(n, tone)| std::iter::repeat_n(tone, n.div_ceil(per_box) as usize)).collect()
}

/// Renders a label in each server's lane, and the selected key in the lanes of its old and new server.
fn labelled(vm: &ViewModel, frame: &PictureFrame, label: impl Fn(usize) -> String) -> Html {
    let lanes = frame.lanes(vm.servers.len());
    let [left, width] = frame.lane_span();
    let labels = (0..vm.servers.len()).filter(|nth| vm.holds_keys(&vm.servers[*nth]));
    let labels = labels.map(|nth| lines("start soft", [left + 6, lanes.y(nth)], 13, &label(nth)));
    let key = |(id, tone): (u16, Tone)| {
        let at = [left + width - 56, lanes.y(vm.index_of(id)?)];
        Some(chip(at, [96, CHIP[1].min(lanes.pitch - 1)], tone, SMALL, &strings::short_name(vm)))
    };
    let owners = vm
        .lookup
        .owners
        .into_iter()
        .flat_map(|[from, to]| [(from, Tone::Ghost), (to, Tone::Lit)].into_iter().skip(usize::from(from == to)));
    html! { <><g>{ for labels }</g><g>{ for owners.filter_map(key) }</g></> }
}

/// Renders the share of keys that move as a hundred squares, for a cluster with too many servers for lanes.
fn moved_share(vm: &ViewModel, frame: &PictureFrame) -> Html {
    let ppm = if let Tally::Moved { ppm, .. } = vm.tally { ppm as i32 } else { 0 };
    let [x, y] = [frame.panel[0] / 2, frame.panel[1] / 2 + 14];
    if vm.is_hidden() || vm.tally == Tally::Rejected {
        return lines("soft", [x, y], 40, strings::unknown(vm));
    }

    let n_columns = if frame.is_upright { 20 } else { 10 };
    let pitch = if frame.is_upright { 17 } else { 19 };
    let side = pitch - 3;
    let half_width = n_columns * pitch / 2 - 1;
    let half_height = 100 / n_columns * pitch / 2 - 1;
    let squares = (0..100).map(|nth| {
        let corner = [x - half_width + nth % n_columns * pitch, y - half_height + nth / n_columns * pitch];
        percent_square(corner, side, ppm - nth * PPM_PER_PERCENT)
    });

    html! {
        <>
            <g>{ for squares }</g>
            { text("soft", [x, y + half_height + 18], SMALL, "Each square is 1\u{a0}% of the keys. Filled ones move.") }
        </>
    }
}

/// Renders a square that stands for 1 %, and fills as much of it as `ppm` covers.
fn percent_square(corner: [i32; 2], side: i32, ppm: i32) -> Html {
    let filled = (ppm.clamp(0, PPM_PER_PERCENT) as u32 * side as u32).div_ceil(PPM_PER_PERCENT as u32) as i32;
    let fill = (filled > 0).then(|| rect(Tone::Pen, corner, [filled, side]));
    html! { <g>{ rect(Tone::Plain, corner, [side, side]) }{ for fill }</g> }
}
