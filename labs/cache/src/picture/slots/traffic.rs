//! What passes between the rows. A hit turns round at the cache, and a miss goes on to the database.

use faultline_model::topics::caching::cache_aside::{Read, Step};
use faultline_platform::format::counted;
use faultline_viz::shapes::{Curve, Tone, arrow, chip, curve_path, disc, falling, stroke};
use yew::prelude::*;

use super::layout::mix;
use super::{LOOKUP, QUERY, REPLY, SlotsScene, wording};
use crate::run::slots::Outcome;

/// Renders the messages of the latest operation.
pub fn traffic(scene: &SlotsScene) -> Html {
    let Some(step) = scene.moment.step() else { return Html::default() };
    match step.read {
        Some(read) => html! { <><g>{ lookup(scene, step, read) }</g><g>{ queries(scene, step, read) }</g></> },
        None => invalidation(scene, step),
    }
}

/// Returns the middle of the slot that a read ends in, which a hit's entry may still be moving to.
fn slot_x(SlotsScene { moment, layout, .. }: &SlotsScene, step: &Step) -> i32 {
    let slot = step.entries.iter().position(|entry| entry.key == step.key).unwrap_or_default();
    let before = moment.slot_before(step.key).unwrap_or(slot);
    mix(layout.column(before), layout.column(slot), moment.phase(REPLY))
}

fn lookup(scene: &SlotsScene, step: &Step, read: Read) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    let from = [layout.key_x(step.key), layout.user_y + 21];
    let to = [slot_x(scene, step), layout.cache_y - layout.half_height() - 1];
    let tone = match Outcome::of(read) {
        Outcome::Hit => Tone::Pen,
        Outcome::StaleHit => Tone::Red,
        Outcome::Miss | Outcome::Stampede => Tone::Lit,
    };
    let y = mix(from[1], to[1] - layout.padding[1], 50) + 2;
    html! {
        <>
            { messages(scene, read.n_users, [from, to], Tone::Grey, moment.phase(LOOKUP)) }
            if moment.phase(LOOKUP) == 100 {
                { note(scene, y, tone, &wording::lookup_label(read)) }
            }
        </>
    }
}

fn queries(scene: &SlotsScene, step: &Step, read: Read) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    if read.is_hit || moment.phase(QUERY) == 0 {
        return Html::default();
    }
    let from = [slot_x(scene, step), layout.cache_y + layout.half_height()];
    let to = [layout.key_x(step.key), layout.database_y - layout.half_height() - 1];
    let is_stampede = Outcome::of(read) == Outcome::Stampede;
    let (line, label) = if is_stampede { (Tone::Red, Tone::Red) } else { (Tone::Grey, Tone::Plain) };
    html! {
        <>
            { messages(scene, read.n_queries, [from, to], line, moment.phase(QUERY)) }
            { note(scene, mix(from[1], to[1], 50), label, &counted(read.n_queries.into(), "query", "queries")) }
        </>
    }
}

/// Renders the message that deletes an edited photo's copy, if there is one.
fn invalidation(scene: &SlotsScene, step: &Step) -> Html {
    let SlotsScene { moment, layout, .. } = scene;
    let Some(slot) = step.removed.and_then(|entry| moment.slot_before(entry.key)) else { return Html::default() };
    let from = [layout.key_x(step.key), layout.database_y - layout.half_height()];
    let x = mix(layout.column(slot), layout.column(moment.run.n_slots), moment.phase(REPLY));
    let to = [x, layout.cache_y + layout.half_height() + 3];
    messages(scene, 1, [from, to], Tone::Pen, moment.phase([0, REPLY[0]]))
}

/// Renders an arrow, or a line for each of several messages. They are `percent` of the way along.
fn messages(scene: &SlotsScene, n: u32, [from, to]: [[i32; 2]; 2], tone: Tone, percent: i32) -> Html {
    let spacing = scene.layout.pick(48, 38);
    let message = |nth: i32| {
        let dx = (2 * nth + 1 - n as i32) * spacing / 20;
        let curve = falling([from[0] + dx, from[1]], [to[0] + dx, to[1]]);
        let (line, radius) = match n {
            1 => (arrow("thick", curve, tone), 5),
            _ => (stroke("thin", curve_path(curve), tone), 2),
        };
        html! {
            <g>
                { line }
                if percent < 100 {
                    { disc(along(curve, percent), radius, Tone::Solid) }
                }
            </g>
        }
    };
    html! { <g>{ for (0..n as i32).map(message) }</g> }
}

/// Returns the point at `percent` of a curve, by de Casteljau's algorithm.
fn along([a, b, c, d]: Curve, percent: i32) -> [i32; 2] {
    let between = |from: [i32; 2], to: [i32; 2]| [mix(from[0], to[0], percent), mix(from[1], to[1], percent)];
    let middle = between(b, c);
    between(between(between(a, b), middle), between(middle, between(c, d)))
}

/// Renders a label to the left of the columns.
fn note(SlotsScene { layout, .. }: &SlotsScene, y: i32, tone: Tone, label: &str) -> Html {
    let size = layout.pick([90, 23], [82, 19]);
    chip([layout.columns[0] - size[0] / 2, y], size, tone, layout.pick(14, 13), label)
}
