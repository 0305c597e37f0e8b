//! What floats over the picture: the ghost of a previewed addition, the card with its gain, and the place of a card.

use faultline_model::reliability::block_diagram::BlockPath;
use faultline_platform::format::pluralise;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::shapes::{Point, Rect, centred_rect, path, rounded_path};
use yew::prelude::*;

use super::Offer;
use super::editor::{Preview, Remark};
use super::edits::Addition;
use super::handles::Handles;
use crate::picture::draw::{box_text, count, words};
use crate::picture::layout::Layout;
use crate::picture::metrics::Width;
use crate::picture::text_fit::width_of;
use crate::picture::tree::Header;
use crate::run::gain::{Gain, Standing};
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};

/// The distance of a card from what it belongs to, and from the picture's edge.
const CLEARANCE: f64 = 6.0;
const GAIN_HEIGHT: f64 = 46.0;

fn preview<'a>(handles: &Handles<'a>) -> Option<&'a Preview> {
    handles.editor.preview.as_ref().as_ref().filter(|_| *handles.offer == Offer::Editing)
}

/// Returns where a previewed component would stand, if its "+" is in the picture. Nothing moves until the press.
fn ghost_place(handles: &Handles, addition: &Addition) -> Option<Rect> {
    let Layout { columns, metrics, ledger_top, .. } = handles.layout;
    let (width, height) = metrics.part;

    if let Some(column) = columns.iter().find(|column| *addition == Addition::Beside(column.path.clone())) {
        let top = column.body.bottom() + metrics.row_gap;
        let height = (ledger_top - top - 3.0).clamp(24.0, height);
        return Some(Rect::new((column.body.centre.0, top + height / 2.0), (width, height)));
    }

    let (_, spot) = (0..=columns.len()).map(|nth| handles.wire_spot(nth)).find(|(other, _)| other == addition)?;
    let free = 2.0 * (columns[0].body.left() - columns[0].from) - 12.0;
    Some(Rect::new(spot.centre, (free.clamp(36.0, width), height)))
}

pub fn ghost(handles: &Handles) -> Option<Html> {
    let Preview { addition, scene, added, .. } = preview(handles)?;
    let Layout { columns, metrics, wire_y, .. } = handles.layout;
    let place = ghost_place(handles, addition)?;

    let wire = columns.iter().find(|column| *addition == Addition::Beside(column.path.clone())).map(|column| {
        let reach = (column.body.size.0 / 2.0).max(place.size.0 / 2.0 + metrics.rail);
        let [left, right] = [place.centre.0 - reach, place.centre.0 + reach];
        rounded_path(&[(left, *wire_y), (left, place.centre.1), (right, place.centre.1), (right, *wire_y)])
    });
    let label = match &scene.diagram.block(added)?.drawn_components()[..] {
        [name] if place.size.0 >= metrics.part.0.min(70.0) => {
            box_text(&strings::component_label(name), ("", strings::box_value(scene, name)), place, metrics)
        }
        _ => words("", place.centre, 13.0, "new"),
    };
    Some(html! { <g class="ghost">{ path("", wire.unwrap_or_default()) }{ centred_rect("", place, 3.0) }{ label }</g> })
}

/// Renders what the previewed addition gains, or what a finger has just gained. The caption says the same.
pub fn gain_card(handles: &Handles) -> Option<Html> {
    let config = &handles.drawing.config;
    let now = Standing::new(config, handles.drawing.stages.as_ref()?.system);

    match (preview(handles), handles.editor.remark()) {
        (Some(preview), _) => {
            let anchor = ghost_place(handles, &preview.addition)?;
            Some(card(handles, "previewed", anchor, config, Gain { before: now, after: preview.standing }))
        }
        // A phone has no free space for the card.
        (None, Some(Remark::Tapped(added, before))) if handles.layout.metrics.width != Width::Narrow => {
            let anchor = last_part(handles.layout, added)?;
            Some(card(handles, "tapped", anchor, config, Gain { before: *before, after: now }))
        }
        _ => None,
    }
}

fn last_part(layout: &Layout, block: &BlockPath) -> Option<Rect> {
    layout.parts.iter().rfind(|(part, _)| part.at.path.0.starts_with(&block.0)).map(|(_, place)| *place)
}

fn card(handles: &Handles, class: &'static str, anchor: Rect, config: &AvailabilityConfig, gain: Gain) -> Html {
    let Standing { system, n_machines } = gain.after;
    let gained = gain.words(config);
    let result = format!("{} with {}", figures::percent(config, system), pluralise(n_machines, "machine"));

    let width = width_of(&gained, 15.0).max(width_of(&result, 13.0)) + 20.0;
    let style = handles.style(place_beside(handles, anchor, (width, GAIN_HEIGHT)));
    html! {
        <div key={format!("{class} {result}")} class={classes!("gain", class)} aria-hidden="true" data-css={style}>
            <b class={gain.class()}>{ dynamic_text(gained) }</b>{ " " }{ dynamic_text(result) }
        </div>
    }
}

/// Returns the place for a card that is nearest to `anchor` and covers least.
pub fn place_beside(handles: &Handles, anchor: Rect, size: Point) -> Rect {
    /// The covered area that weighs as much as a unit of distance.
    const AREA_PER_UNIT: f64 = 300.0;
    const ANCHOR_WEIGHT: f64 = 50.0;

    let reach = ((anchor.size.0 + size.0) / 2.0 + CLEARANCE + 4.0, (anchor.size.1 + size.1) / 2.0 + CLEARANCE);
    let mut offsets = Vec::new();
    for far in [0.0, 14.0, 32.0, 56.0] {
        for slide in [0.0_f64, -0.4, 0.4, -0.8, 0.8] {
            let (across, down) = (reach.0 + far, reach.1 + far);
            let around = [
                (slide * reach.0, -down),
                (across, slide * reach.1),
                (-across, slide * reach.1),
                (slide * reach.0, down),
            ];
            offsets.extend(around.map(|offset| (offset, far + 20.0 * slide.abs())));
        }
    }

    let obstacles = obstacles(handles);
    let in_view = (handles.in_view)();
    let inside =
        |at: f64, length: f64, [from, to]: [f64; 2]| at.min(to - length / 2.0 - 3.0).max(from + length / 2.0 + 3.0);
    let rated = offsets.into_iter().map(|((dx, dy), far)| {
        let centre = (
            inside(anchor.centre.0 + dx, size.0, [in_view.left(), in_view.right()]),
            inside(anchor.centre.1 + dy, size.1, [in_view.top(), in_view.bottom()]),
        );
        let place = Rect::new(centre, size);
        let covered: f64 = obstacles.iter().map(|(other, weight)| weight * overlap(place, *other)).sum();
        (place, far * AREA_PER_UNIT + ANCHOR_WEIGHT * overlap(place, anchor) + covered)
    });
    rated.min_by(|(_, one), (_, other)| one.total_cmp(other)).map_or(anchor, |(place, _)| place)
}

/// Lists what a card should not cover, each with its weight.
fn obstacles(handles: &Handles) -> Vec<(Rect, f64)> {
    let Layout { parts, groups, columns, metrics, size: (width, height), ledger_top, wire_y, .. } = handles.layout;
    let counts = groups.iter().filter_map(|group| match group.header {
        Header::Count { k, n } => Some(count(group, [k, n], metrics).1),
        _ => None,
    });
    let on_wires = (0..=columns.len()).map(|nth| handles.wire_spot(nth).1);
    let controls = counts.chain(on_wires).chain(columns.iter().map(|column| handles.stage_spot(column)));

    let ledger = Rect::new((width / 2.0, ledger_top.midpoint(*height)), (*width, height - ledger_top));
    let ana = Rect::new(
        (handles.layout.ends().0 - metrics.before * 0.6, wire_y - 20.0),
        (metrics.before * 0.8, metrics.before),
    );
    let boxes = parts.iter().map(|(_, place)| (*place, 10.0));
    boxes.chain(controls.map(|place| (place, 4.0))).chain([(ledger, 1.0), (ana, 1.5)]).collect()
}

fn overlap(one: Rect, other: Rect) -> f64 {
    let across = one.right().min(other.right()) - one.left().max(other.left());
    let down = one.bottom().min(other.bottom()) - one.top().max(other.top());
    across.max(0.0) * down.max(0.0)
}
