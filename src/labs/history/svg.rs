//! Draws a history: a lane for each client, a bar for each operation, and the witness or the conflict on top.

use faultline_model::consistency::{Completion, Evidence, Model, OpKind, POINTS_PER_TICK};
use yew::prelude::*;

use super::strings;
use super::view_model::Scene;
use crate::ui::format::pluralise;
use crate::viz::description::description;
use crate::viz::shapes::{circle, label, path, rect, text};

/// The attributes with an operation's index, and with 0 or 1 for the start or the end of its bar.
pub const OP: &str = "data-op";
pub const GRIP: &str = "data-grip";
/// The most keys whose values the strip shows.
const STRIP_KEYS_MAX: usize = 3;

/// The state of the editor.
#[derive(Default)]
pub struct Interaction {
    pub selected: Option<usize>,
    /// The read whose value a problem asks for.
    pub blank: Option<usize>,
    pub can_edit: bool,
}

pub fn render(scene: &Scene, interaction: &Interaction) -> Html {
    let [width, height] = scene.geometry.size;
    let (role, name) = if scene.is_interactive {
        ("group", "The history: one lane for each client, with time from left to right".to_owned())
    } else {
        ("img", text_alternative(scene, interaction))
    };
    let svg = html! {
        <svg class="people-picture history-picture" {role} aria-label={name} viewBox={format!("0 0 {width} {height}")}
            aria-describedby={interaction.can_edit.then_some("history-keys")}>
            <g>{ for gap(scene) }</g>
            <g>{ for lanes(scene) }</g>
            <g class="value-strip">{ for value_strip(scene) }</g>
            <g>{ for scene.shown.iter().map(|(op, row)| bar(scene, interaction, *op, *row)) }</g>
            <g class="overlay">{ for arrows(scene) }</g>
            <g class="overlay">{ for numbers(scene) }</g>
            <g>{ for notes(scene) }</g>
        </svg>
    };
    if scene.is_interactive {
        html! { <>{ description(describe_operations(scene, interaction)) }{ svg }</> }
    } else {
        svg
    }
}

fn text_alternative(scene: &Scene, interaction: &Interaction) -> String {
    let (verdict, reason) =
        scene.assessment.map(|it| strings::caption(scene.history, it, it.model)).unwrap_or_default();
    format!("{} {verdict} {reason}", describe_operations(scene, interaction))
}

/// Describes the operations in view, each in a sentence.
fn describe_operations(scene: &Scene, interaction: &Interaction) -> String {
    let describe = |(index, _): &(usize, usize)| {
        let op = &scene.history.ops[*index];
        let action = match op.kind {
            OpKind::Read if interaction.blank == Some(*index) => format!("reads an unknown value of {}", op.key),
            OpKind::Read => format!("reads {} as {}", op.key, op.value),
            OpKind::Write => format!("writes {} to {}", op.value, op.key),
            OpKind::Cas => format!("sets {} to {} if it is {}", op.key, op.value, op.expected),
        };
        format!(" {}.", strings::describe(scene.history, op, &action))
    };
    format!("A history of operations.{}", scene.shown.iter().map(describe).collect::<String>())
}

/// Shades the time between two operations whose real-time order is the conflict.
fn gap(scene: &Scene) -> Option<Html> {
    let is_timed = scene.history.is_timed && scene.assessment?.model == Model::Linearizable;
    let [a, b] = scene.conflict().filter(|_| is_timed)?.ops[..] else { return None };
    let a = &scene.history.ops[a];
    let b = &scene.history.ops[b];
    let geometry = &scene.geometry;
    let (first, second) = if a.start < b.start { (a, b) } else { (b, a) };
    let [from, to] = [first.end, second.start].map(|tick| geometry.x(tick));
    let top = geometry.y(0) - geometry.pitch / 2;
    (from < to && !first.is_timed_out())
        .then(|| rect("time-gap", [from, top], [to - from, geometry.strip() + 16 - top]))
}

fn lanes(scene: &Scene) -> Vec<Html> {
    let geometry = &scene.geometry;
    let x = if scene.is_narrow { 3 } else { 14 };
    let mut parts = Vec::new();
    for (row, client) in scene.rows.iter().enumerate() {
        let y = geometry.y(row);
        let Some(client) = client else {
            let is_first = row == 0 || scene.rows[row - 1].is_some();
            parts.extend(is_first.then(|| text("start soft", [x, y + 5], 15, if row == 0 { "All" } else { "Other" })));
            continue;
        };
        // A long name keeps its end, which tells numbered clients apart.
        let name: Vec<char> = scene.history.clients[*client].chars().collect();
        let name: String = if name.len() > 6 {
            ['…'].iter().chain(&name[name.len() - 5..]).collect()
        } else {
            name.iter().collect()
        };
        parts.push(path("lane", format!("M{} {y}H{}", geometry.left, geometry.size[0])));
        parts.push(text("start", [x, y + 5], if scene.is_narrow || name.len() > 5 { 13 } else { 16 }, name));
    }
    for &(op, row) in
        scene.shown.iter().filter(|(op, row)| scene.history.ops[*op].is_timed_out() && scene.rows[*row].is_some())
    {
        let x = geometry.x(scene.history.ops[op].end);
        let y = geometry.y(row) - geometry.bar / 2;
        parts.push(path("open-end", format!("M{x} {y}H{}", geometry.size[0])));
    }
    parts
}

/// Returns the linearization points in view, as operation, position in its order and x.
fn visible_points(scene: &Scene) -> Vec<(usize, usize, i32)> {
    let window = scene.geometry.window;
    let range = u64::from(window.from) * POINTS_PER_TICK..=u64::from(window.to() + 1) * POINTS_PER_TICK;
    let points =
        scene.points.iter().flat_map(|points| points.iter().enumerate()).filter(|(_, (_, at))| range.contains(at));
    points.map(|(nth, (op, at))| (*op, nth, scene.geometry.x_of_point(*at))).collect()
}

/// Draws what a single copy would hold, with a thread down from each linearization point.
fn value_strip(scene: &Scene) -> Vec<Html> {
    let history = scene.history;
    let geometry = &scene.geometry;
    let top = scene.geometry.strip();
    // The keys of a long history have separate orders, so the strip shows the first key in view.
    let Some(points) = scene.points.iter().find(|points| points.iter().any(|(op, _)| scene.y(*op).is_some())) else {
        return Vec::new();
    };
    let mut held: Vec<(&str, &str)> = Vec::new();
    for op in points.iter().map(|(op, _)| &history.ops[*op]) {
        if held.len() < STRIP_KEYS_MAX && held.iter().all(|(key, _)| *key != op.key) {
            held.push((&op.key, &history.initial));
        }
    }
    let mut parts = vec![text("start soft", [if scene.is_narrow { 3 } else { 14 }, top + 16], 15, "Value")];
    let writes =
        points.iter().filter(|(op, _)| history.ops[*op].writes()).map(|(op, at)| (Some(*op), geometry.x_of_point(*at)));
    let mut from = geometry.left;
    let mut is_odd = false;
    for (write, to) in writes.chain([(None, geometry.right)]) {
        if to > from {
            let long = held.iter().map(|(key, value)| format!("{key} = {value}")).collect::<Vec<_>>().join(", ");
            let short = held.iter().map(|(_, value)| *value).collect::<Vec<_>>().join(",");
            let words = [long, short].into_iter().find(|words| words.len() as i32 * 7 < to - from).unwrap_or_default();
            parts.push(rect(if is_odd { "odd" } else { "even" }, [from, top], [to - from, 22]));
            parts.push(text("", [(from + to) / 2, top + 16], 15, words));
            from = to;
            is_odd = !is_odd;
        }
        if let Some(write) = write.map(|write| &history.ops[write]) {
            held.iter_mut().filter(|(key, _)| *key == write.key).for_each(|(_, value)| *value = &write.value);
        }
    }
    let thread = |(op, _, x)| Some(path("thread", format!("M{x} {}V{top}", scene.y(op)? - geometry.bar / 2)));
    parts.extend(visible_points(scene).into_iter().filter_map(thread));
    parts
}

fn op_name(scene: &Scene, interaction: &Interaction, index: usize) -> String {
    let op = &scene.history.ops[index];
    if interaction.blank == Some(index) { format!("R({}) ?", op.key) } else { op.to_string() }
}

fn bar(scene: &Scene, interaction: &Interaction, index: usize, row: usize) -> Html {
    let op = &scene.history.ops[index];
    let geometry = &scene.geometry;
    let is_blank = interaction.blank == Some(index);
    let x = geometry.x(op.start);
    let y = geometry.y(row);
    let height = geometry.bar;
    let width = (geometry.x(op.end) - x).max(6);
    let top = y - height / 2;
    let name = op_name(scene, interaction, index);
    let role = scene.conflict().map_or("", |conflict| {
        match (conflict.ops.contains(&index), conflict.sources.contains(&index)) {
            (true, _) => "in-conflict",
            (false, true) => "",
            (false, false) => "pale",
        }
    });
    let kind = match (op.completion, op.kind) {
        (Completion::TimedOut, _) => "op-timeout",
        (Completion::Failed, _) => "op-failed",
        (_, OpKind::Read) => "op-read",
        (_, OpKind::Write) => "op-write",
        (_, OpKind::Cas) => "op-cas",
    };
    let is_selected = interaction.selected == Some(index) || is_blank;
    let class =
        classes!("op", kind, role, is_selected.then_some("selected"), interaction.can_edit.then_some("draggable"));
    let size = if scene.is_narrow || scene.history.is_long() { 13 } else { 16 };
    let lines = bar_lines(&name, op.kind, op.completion, width * 2 / size, height >= 30);
    let line = |(nth, words): (usize, &String)| match lines.len() {
        1 => text("", [x + width / 2, y + size / 3], size, words.clone()),
        _ => text("", [x + width / 2, y - 2 + 14 * nth as i32], 15, words.clone()),
    };
    let body =
        html! { <>{ rect("op-bar", [x, top], [width, height]) }<g>{ for lines.iter().enumerate().map(line) }</g></> };
    if !scene.is_interactive {
        return html! { <g key={index} {class}>{ body }</g> };
    }
    let has_notches = interaction.can_edit && width > name.chars().count() as i32 * size / 2 + 24;
    let notches = format!("M{} {}v12M{} {}v12", x + 6, y - 6, x + width - 6, y - 6);
    let reach = (width / 4).min(12);
    let grip = |(nth, x): (usize, i32)| html! { <g data-grip={nth.to_string()}>{ rect("op-grip", [x, top], [reach + 8, height]) }</g> };
    let grips = [x - 8, x + width - reach].into_iter().enumerate().filter(|_| interaction.can_edit);
    let name =
        strings::describe(scene.history, op, &name) + if role == "in-conflict" { ", part of the conflict" } else { "" };
    html! {
        <g key={index} {class} data-op={index.to_string()} tabindex="0" role="button" aria-label={name}
            aria-pressed={is_selected.to_string()}>
            { rect("op-ring", [x - 4, top - 4], [width + 8, height + 8]) }
            { body }
            { path("op-notch", if has_notches { notches } else { String::new() }) }
            <g>{ for grips.map(grip) }</g>
        </g>
    }
}

/// Chooses the fullest label that fits a bar with room for `room` narrow characters on a line.
fn bar_lines(name: &str, kind: OpKind, completion: Completion, room: i32, has_two_lines: bool) -> Vec<String> {
    let (mark, note) = [("", ""), ("!", "failed"), ("?", "timed out")][completion as usize];
    let (head, value) = name.split_at(name.find(')').map_or(0, |at| at + 1));
    let short = format!("{}{value}{mark}", if kind == OpKind::Cas { "" } else { &name[..1] });
    let options = [
        vec![name.to_owned(), note.to_owned()],
        vec![format!("{name}{mark}")],
        vec![head.to_owned(), format!("{value}{mark}")],
        vec![short],
        vec![format!("{}{mark}", &name[..1])],
    ];
    // Arrows and capitals are wider than the average.
    let fits = |line: &String| !line.is_empty() && (line.len() as i32) < room + i32::from(line.len() < 3);
    options.into_iter().find(|lines| (has_two_lines || lines.len() == 1) && lines.iter().all(fits)).unwrap_or_default()
}

/// Draws an arrow from each write to the reads that returned it: in a witness, or in a short history's conflict.
fn arrows(scene: &Scene) -> Vec<Html> {
    let ops = &scene.history.ops;
    match scene.assessment.map(|assessment| &assessment.evidence) {
        Some(Evidence::Views { sources, .. }) => {
            sources.iter().filter_map(|(read, write)| arrow(scene, *write, *read, "read-from")).collect()
        }
        Some(Evidence::Conflict(conflict)) if !scene.history.is_long() => {
            let to = |&read: &usize| {
                let mut writes =
                    conflict.ops.iter().chain(&conflict.sources).filter(|it| ops[read].can_read_from(&ops[**it]));
                let write = writes.next().filter(|_| writes.next().is_none())?;
                (ops[read].reads() && ops[read].completion != Completion::Failed).then_some(())?;
                arrow(scene, *write, read, "read-from in-conflict")
            };
            conflict.ops.iter().filter_map(to).collect()
        }
        _ => Vec::new(),
    }
}

/// Routes an arrow along the gutter beside the write, and then across the lanes where no other bar is in the way.
/// If a bar shields the whole read, the arrow passes to its left and enters from the side.
fn arrow(scene: &Scene, write: usize, read: usize, class: &'static str) -> Option<Html> {
    let geometry = &scene.geometry;
    let ops = &scene.history.ops;
    let from_y = scene.y(write)?;
    let to_y = scene.y(read)?;
    let down = (to_y - from_y).signum();
    let extent = |op: usize| [ops[op].start, ops[op].end].map(|tick| geometry.x(tick));
    let is_clear = |x: &i32| {
        let mut between =
            scene.shown.iter().filter(|(_, row)| (geometry.y(*row) - from_y) * (to_y - geometry.y(*row)) > 0);
        between.all(|(op, _)| *x < extent(*op)[0] - 8 || *x > extent(*op)[1] + 8)
    };
    let [read_start, read_end] = extent(read);
    let [write_start, write_end] = extent(write);
    let direct = (read_start + 14..read_end - 8).step_by(4).find(is_clear);
    let is_free = |x: &i32| {
        let mut beside = scene.shown.iter().filter(|(_, row)| geometry.y(*row) == to_y);
        is_clear(x) && beside.all(|(op, _)| *x < extent(*op)[0] || *x > extent(*op)[1])
    };
    let side = [12 + write as i32 % 2 * 6, 12].map(|gap| read_start - gap).into_iter().find(is_free);
    let to_x = direct.or(side).unwrap_or((read_start + 14).min(read_end));
    let from_x = to_x.min(write_end - 10).max(write_start + 3);
    let start = from_y + down * geometry.bar / 2;
    let tip = to_y - down * (geometry.bar / 2 + 2);
    let gutter = start + down * (geometry.pitch - geometry.bar) * (3 + write as i32 % 2 * 2) / 14;
    let (last_leg, head) = match (direct, side) {
        (None, Some(_)) => (format!("V{to_y}H{}", read_start - 7), format!("M{} {to_y}l-8-4.5v9z", read_start - 1)),
        _ => (format!("V{}", tip - down * 7), format!("M{to_x} {tip}l-4.5 {}h9z", -down * 9)),
    };
    (down != 0).then(|| {
        html! {
            <g {class}>
                { path("", format!("M{from_x} {start}V{gutter}H{to_x}{last_leg}")) }
                { path("arrow-head", head) }
            </g>
        }
    })
}

/// Draws the linearization points, or the positions in a sequential order.
fn numbers(scene: &Scene) -> Vec<Html> {
    let geometry = &scene.geometry;
    let is_long = scene.history.is_long();
    let marks = match scene.assessment.map(|it| (it.model, &it.evidence)) {
        Some((Model::Sequential, Evidence::Order(order))) => {
            order.iter().enumerate().map(|(nth, op)| (*op, nth, geometry.x(scene.history.ops[*op].start) + 2)).collect()
        }
        _ => visible_points(scene),
    };
    let mark = |(op, nth, x): (usize, usize, i32)| {
        let y = scene.y(op)? - geometry.bar / 2 - if is_long { 0 } else { 2 };
        Some(html! {
            <g class="order-mark">
                { circle("", [x, y], if is_long { 5 } else { 10 }) }
                { text("", [x, y + 4], 15, if is_long { String::new() } else { (nth + 1).to_string() }) }
            </g>
        })
    };
    marks.into_iter().filter_map(mark).collect()
}

/// Draws the footer, and in a figure the verdict.
fn notes(scene: &Scene) -> Vec<Html> {
    let history = scene.history;
    let [width, height] = scene.geometry.size;
    let x = if scene.is_narrow { 3 } else { 14 };
    let n_pending = history.ops.iter().filter(|op| op.is_timed_out() && op.end < scene.geometry.window.from).count();
    let key = match n_pending {
        0 if history.is_long() && history.ops.iter().any(|op| op.is_timed_out()) => {
            format!("?: timed out. Keys start as {}.", history.initial)
        }
        0 if history.is_long() || !history.is_timed => format!("Keys start as {}.", history.initial),
        0 if history.ops.iter().any(|op| op.kind == OpKind::Cas) => {
            if scene.is_narrow {
                format!("CAS: compare-and-set. Start: {}.", history.initial)
            } else {
                format!("CAS(x)a→b finds a in x and sets it to b. Keys start as {}.", history.initial)
            }
        }
        0 if scene.is_narrow => format!("W: write. R: read. Keys start as {}.", history.initial),
        0 => format!("W(x)1 writes 1 to x. R(x)0 is a read that returned 0. Keys start as {}.", history.initial),
        n => format!("{} may still take effect", pluralise(n, "earlier timeout")),
    };
    let axis = if history.is_timed { "time →" } else { "no times: program order only" };
    let mut notes =
        vec![text("start soft", [x, height - 7], 15, key), text("axis-end soft", [width - 8, height - 7], 15, axis)];
    if let Some(assessment) = scene.assessment.filter(|_| !scene.is_interactive) {
        let class =
            if assessment.conflict().is_some() { "start figure-verdict forbids" } else { "start figure-verdict" };
        notes.push(label(class, [x, 20], strings::caption(history, assessment, assessment.model).0));
    }
    notes
}
