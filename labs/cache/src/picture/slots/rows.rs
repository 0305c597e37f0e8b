//! The three rows of the picture: the users with their buttons, the cache with its entries, and the database.

use faultline_lab_kit::editing::presses::PressTarget;
use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::{Entry, HIT_TIME, Operation, QUERY_TIME, Read};
use faultline_platform::format::milliseconds;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{
    SMALL, Tone, arrow, chip, curve_path, disc, falling, lines, rounded_rect, server_box, straight, stroke, text,
};
use yew::prelude::*;

use super::art::art;
use super::layout::mix;
use super::{QUERY, REPLY, SlotsScene, wording};
use crate::run::slots::Outcome;
use crate::strings;

const BUTTON_HEIGHT: i32 = 44;
/// The width of the label "next out".
const NEXT_OUT_WIDTH: i32 = 48;

/// Renders the cache with its empty slots, and the database with its queue.
pub fn boxes(scene: &SlotsScene) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    let slot = |index| tile_rect(scene, [layout.column(index), layout.cache_y], Tone::Well);
    let n_keys = moment.run.names.len();
    let stampede = moment.read().filter(|read| Outcome::of(*read) == Outcome::Stampede && moment.phase(QUERY) == 100);
    let speed = |time| format!("answers in {}", milliseconds(time));
    let database_notes = match stampede {
        Some(read) => [wording::timeouts(read), String::new()],
        None if layout.keys.len() < n_keys => [speed(QUERY_TIME), format!("{} of {n_keys} keys", layout.keys.len())],
        None => [speed(QUERY_TIME), String::new()],
    };
    let cache_notes = [speed(HIT_TIME), wording::order(moment.policy).to_owned()];
    let invites_edit = scene.options.compares && moment.run.has_photos && scene.options.presses.are_offered();
    html! {
        <>
            { tier(scene, layout.cache_y, moment.run.n_slots, strings::CACHE, cache_notes) }
            <g>{ for (0..moment.run.n_slots).map(slot) }</g>
            { tier(scene, layout.database_y, layout.keys.len(), strings::DATABASE, database_notes) }
            if let Some(read) = stampede {
                { queue(scene, read) }
            } else if invites_edit {
                { text("start pen", [layout.left + 9, layout.database_y + 21], SMALL, "press to edit") }
            }
        </>
    }
}

/// Renders a server's box around a row of tiles, with its name and two notes.
fn tier(
    SlotsScene { layout, .. }: &SlotsScene,
    y: i32,
    n_tiles: usize,
    name: &'static str,
    notes: [String; 2],
) -> Html {
    let half_width = (layout.box_right(n_tiles) - layout.left) / 2;
    let size = [2 * half_width, layout.tile[1] + 2 * layout.padding[1]];
    let x = layout.left + 9;
    let [first, second] = notes;
    html! {
        <g>
            <g class="server">{ server_box([layout.left + half_width, y], size) }</g>
            { text("start", [x, y - layout.pick(12, 10)], layout.pick(18, 15), name) }
            { text("start soft", [x, y + 6], SMALL, first) }
            { text("start soft", [x, y + 21], SMALL, second) }
        </g>
    }
}

/// Renders a square for each query of a stampede. Those that time out are last.
fn queue(SlotsScene { layout, .. }: &SlotsScene, read: Read) -> Html {
    let (pitch, size) = layout.pick((11, [8, 15]), (9, [6, 11]));
    let query = |nth: u32| {
        let tone = if nth + read.n_timeouts < read.n_queries { Tone::Wait } else { Tone::Red };
        rounded_rect(tone, [layout.left + 9 + nth as i32 * pitch, layout.database_y + 12], size, 1)
    };
    html! { <g>{ for (0..read.n_queries).map(query) }</g> }
}

/// Renders a "get" button for each key.
pub fn request_buttons(SlotsScene { moment, options, layout }: &SlotsScene) -> Html {
    let size = [layout.tile[0] + layout.padding[0].min(4), BUTTON_HEIGHT];
    let font_size = if size[0] < 40 { SMALL } else { layout.pick(15, 13) };
    let verb = if options.n_users > 1 { format!("get ×{}", options.n_users) } else { "get".to_owned() };
    let button = |key: u32| {
        let centre = [layout.key_x(key), layout.user_y - 2];
        let is_latest = moment.step().is_some_and(|step| step.key == key && step.read.is_some());
        let tone = if is_latest { Tone::Pen } else { Tone::Wash };
        let face = chip(centre, size, tone, font_size, &format!("{verb}\n{}", moment.run.name(key)));
        let label = wording::request_label(moment.run, key, options.n_users);
        options.presses.button(target(Operation::read(key, options.n_users), label, centre, size), face)
    };
    layout.keys.clone().map(button).collect()
}

/// Renders the database's version of each key. A press on a photo edits it.
pub fn database_tiles(scene: &SlotsScene) -> Html {
    let SlotsScene { moment, options, layout } = scene;
    let stored = |key: u32| {
        let centre = [layout.key_x(key), layout.database_y];
        let is_edited = moment.step().is_some_and(|step| step.key == key && step.read.is_none());
        let tone = if is_edited { Tone::Wash } else { Tone::Ink };
        let face = tile(scene, centre, key, moment.version(key), tone);
        if !moment.run.has_photos {
            return face;
        }
        let label = format!("Edit {}", wording::noun(moment.run, key));
        options.presses.button(target(Operation::write(key), label, centre, layout.tile), face)
    };
    layout.keys.clone().map(stored).collect()
}

/// Returns a target that is a little larger than its shape, so that the story's ring surrounds the shape.
fn target(press: Operation, label: String, [x, y]: [i32; 2], [width, height]: [i32; 2]) -> PressTarget<Operation> {
    let size = [(width + 4).min(width * 8 / 7), height + 4];
    PressTarget { press, label, corner: [x - size[0] / 2, y - size[1] / 2], size }
}

/// Renders the cached copies. They slide to their new slots, and a new one rises from the database.
pub fn entries(scene: &SlotsScene) -> Html {
    let entries = scene.moment.entries().iter().enumerate();
    entries
        .filter_map(|(slot, entry)| match scene.moment.slot_before(entry.key) {
            Some(before) => Some(sliding_entry(scene, *entry, [before, slot])),
            None => rising_entry(scene, *entry, slot),
        })
        .collect()
}

fn rising_entry(scene: &SlotsScene, entry: Entry, slot: usize) -> Option<Html> {
    let SlotsScene { moment, layout, .. } = scene;
    let risen = moment.phase(REPLY);
    let x = mix(layout.key_x(entry.key), layout.column(slot), risen);
    let y = mix(layout.database_y, layout.cache_y, risen);
    (risen > 0).then(|| tile(scene, [x, y], entry.key, entry.version, Tone::New))
}

fn sliding_entry(scene: &SlotsScene, entry: Entry, [from, to]: [usize; 2]) -> Html {
    let SlotsScene { moment, options, layout } = scene;
    let x = mix(layout.column(from), layout.column(to), shift(scene));
    let is_marked = moment.is_stale(entry) && !options.is_asking;
    let tone = if is_marked { Tone::Bad } else { Tone::Ink };
    html! {
        <g>
            if is_marked && !moment.is_miss() {
                { stale_link(scene, x, entry.key) }
            }
            { tile(scene, [x, layout.cache_y], entry.key, entry.version, tone) }
        </g>
    }
}

/// Returns how far the entries have moved, in per cent. After a miss, they make room while the query is under way.
fn shift(scene: &SlotsScene) -> i32 {
    scene.moment.phase(if scene.moment.is_miss() { QUERY } else { REPLY })
}

/// Renders "≠" on a line from a stale entry to its newer version.
fn stale_link(SlotsScene { layout, .. }: &SlotsScene, entry_x: i32, key: u32) -> Html {
    let from = [entry_x, layout.cache_y + layout.half_height()];
    let to = [layout.key_x(key), layout.database_y - layout.half_height()];
    let [x, y] = [mix(from[0], to[0], 50), mix(from[1], to[1], 50)];
    html! {
        <g>
            { stroke("dashed", curve_path(falling(from, to)), Tone::Bad) }
            { disc([x, y], 10, Tone::Bad) }
            { stroke("", format!("M{} {}h10m0 4h-10m2 4l6-12", x - 5, y - 2), Tone::Bad) }
        </g>
    }
}

/// Renders the entry that falls off the end of the cache, or else points to where the next one will.
pub fn removed_entry(scene: &SlotsScene) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    let Some(entry) = moment.step().and_then(|step| step.removed) else { return next_out(scene) };
    let moved = shift(scene);
    let from = layout.column(moment.slot_before(entry.key).unwrap_or_default());
    let outside = layout.column(moment.run.n_slots) + layout.padding[0] / 2;
    let [x, y] = [mix(from, outside, moved), layout.cache_y];
    let tone = if moved > 0 { Tone::Ghost } else { Tone::Ink };
    let label = if moment.is_miss() { "evicted" } else { "invalidated" };
    let label_at = [outside.min(layout.columns[1] - 25), y - layout.half_height() - layout.pick(13, 9)];
    html! {
        <g>
            <g transform={format!("rotate({} {x} {y})", mix(0, 9, moved))}>
                { tile(scene, [x, y], entry.key, entry.version, tone) }
            </g>
            if moment.is_done() {
                { text("removal haloed", label_at, layout.pick(14, SMALL), label) }
            }
        </g>
    }
}

fn next_out(SlotsScene { moment, layout, .. }: &SlotsScene) -> Html {
    let evicts_last = matches!(moment.policy, EvictionPolicy::Lru | EvictionPolicy::Fifo | EvictionPolicy::Lfu);
    let left = layout.box_right(moment.run.n_slots) + 6;
    let right = left + NEXT_OUT_WIDTH;
    if !evicts_last || moment.entries().len() < moment.run.n_slots || right > layout.columns[1] {
        return Html::default();
    }
    let y = layout.cache_y + 6;
    html! {
        <g>
            { text("start soft", [left, y - 11], SMALL, "next out") }
            { arrow("dashed thin", straight([left, y], [right - 4, y]), Tone::Plain) }
        </g>
    }
}

fn tile_rect(SlotsScene { layout, .. }: &SlotsScene, [x, y]: [i32; 2], tone: Tone) -> Html {
    let [width, height] = layout.tile;
    rounded_rect(tone, [x - width / 2, y - height / 2], layout.tile, 4)
}

/// Renders a version of a key around its centre. A photo has a label, with its version once it has been edited.
fn tile(scene: &SlotsScene, [x, y]: [i32; 2], key: u32, version: u32, tone: Tone) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    let shape = tile_rect(scene, [x, y], tone);
    let name = moment.run.name(key);
    if !moment.run.has_photos {
        let font_size = (layout.tile[0] * 2 / 5).clamp(SMALL, 18);
        return html! { <g class={tone.class()}>{ shape }{ lines("toned", [x, y], font_size, name) }</g> };
    }

    let label = if tone == Tone::New {
        "copied".to_owned()
    } else if moment.version(key) == 1 {
        name.to_owned()
    } else if layout.is_narrow && version > 9 {
        format!("v{version}")
    } else {
        format!("{name} v{version}")
    };
    html! {
        <g class={tone.class()}>
            { shape }
            { art(moment.run, key, version, [x, y - 7], layout.pick(115, 85)) }
            { text("toned", [x, y + layout.half_height() - 5], SMALL, label) }
        </g>
    }
}

/// Renders who made the latest request, or else who will make the next one.
pub fn users(scene: &SlotsScene) -> Html {
    match scene.moment.read().map_or(scene.options.n_users, |read| read.n_users) {
        1 => ana(scene),
        n_users => crowd(scene, n_users),
    }
}

/// Renders Ana, with what she got in a speech bubble.
fn ana(SlotsScene { moment, layout, .. }: &SlotsScene) -> Html {
    let size = layout.tile[1];
    let y = layout.user_y;
    let face = |expression| avatar(0, [layout.left + size / 2, y], layout.pick("0.7", "0.52"), expression);
    let finished = if moment.is_done() { moment.step().zip(moment.read()) } else { None };
    let Some((step, read)) = finished else {
        return html! { <>{ face(Expression::Calm) }{ text("start", [layout.left + size + 8, y + 6], 14, "Ana") }</> };
    };

    let expression = if read.is_stale { Expression::Bad } else { Expression::Good };
    let centre = [layout.left + size * 3 / 2 + 15, y];
    html! {
        <>
            { face(expression) }
            { speech_bubble(centre, [size, size], SpeakerSide::Left, expression, SMALL, Default::default()) }
            { art(moment.run, step.key, read.version, centre, layout.pick(135, 105)) }
        </>
    }
}

fn crowd(SlotsScene { moment, layout, .. }: &SlotsScene, n_users: u32) -> Html {
    const PER_ROW: i32 = 6;

    let [dx, dy] = layout.pick([24, 29], [18, 24]);
    let finished = if moment.is_done() { moment.read() } else { None };
    let users = (0..n_users).map(|nth| {
        let expression = match finished {
            None => Expression::Calm,
            Some(read) if read.is_stale || nth + read.n_timeouts >= n_users => Expression::Bad,
            Some(_) => Expression::Good,
        };
        let x = layout.left + 9 + nth as i32 % PER_ROW * dx;
        let y = layout.user_y - 13 + nth as i32 / PER_ROW * dy;
        avatar(nth as u8 % 3, [x, y], layout.pick("0.31", "0.24"), expression)
    });
    users.collect()
}
