//! The space-time diagram of a run.
//!
//! All arrows of one message type share a path. Hover targets exist only while there are few enough to tell apart. A
//! click seeks to that time.

pub mod layout;

use std::rc::Rc;

use faultline_model::sim::scenario::ms;
use faultline_model::units::ids::Endpoint;
use faultline_ui::memo::{Deferred, Identity, Memo, MemoKey};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::captions::event_caption;
use super::cluster::draw::shorten;
use super::fault_menu::ClusterControls;
use super::fault_state::FaultKind;
use super::message_style::{MessageStyle, style_of};
use super::names::Names;
use super::playback::Playhead;
use super::playback::trace_index::TraceIndex;
use super::shapes::format_tenths;
use super::space_time::layout::{Arrow, ArrowEnd, Bar, FOOT, FaultBand, GUTTER, HEAD, SpaceTimeLayout, Window};
use super::strings;

/// Maximum number of messages with hover targets.
const HITS_MAX: usize = 120;
/// Maximum number of messages with labels.
const LABELS_MAX: usize = 14;
/// Width of a character, in tenths.
const CHAR_WIDTH: i32 = 64;
/// Height of a label.
const LINE_HEIGHT: i32 = 12;

/// Size of an arrowhead, in tenths.
const HEAD_LENGTH: i32 = 80;
const HEAD_HALF_WIDTH: i32 = 32;

/// Renders the diagram, `width` units wide, with its zoom buttons.
pub fn space_time(
    index: &Rc<TraceIndex>,
    styles: &'static [MessageStyle],
    playhead: &Playhead,
    controls: &ClusterControls,
    width: i32,
) -> Html {
    let window = if controls.is_whole() { Window::whole(index) } else { Window::near(index, playhead.at) };
    let memo_key = MemoKey::new((Identity::of(index), window.from, window.to, width));
    let layout = playhead.cached(memo_key.clone(), || SpaceTimeLayout::new(index, window, width));

    let onclick = seek_handler(layout.clone(), playhead.clone());
    let playhead_layer = playhead_overlay(&layout, playhead);
    let deferred = Deferred { selector: ".space-time-box", is_playing: playhead.is_playing };
    let view = {
        let index = index.clone();
        Callback::from(move |()| render(&index, styles, &layout))
    };

    html! {
        <div class="space-time-box" role="group" tabindex="0" aria-label={strings::SPACE_TIME}
            onkeydown={playhead.on_key()}>
            { zoom(index, controls) }
            <div class="stack" {onclick}>
                <Memo {memo_key} {view} {deferred} />
                { playhead_layer }
            </div>
        </div>
    }
}

/// Returns the handler that moves the playhead to the time under a click.
fn seek_handler(layout: Rc<SpaceTimeLayout>, playhead: Playhead) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        let Some(svg) = target.and_then(|target| target.closest(".space-time").ok()?) else { return };

        let area = svg.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        playhead.seek(layout.time_at(share));
    })
}

/// Renders the playhead and a veil over the future. It moves by CSS transform, so the browser does not repaint.
fn playhead_overlay(layout: &Rc<SpaceTimeLayout>, playhead: &Playhead) -> Html {
    let line = NodeRef::default();
    {
        let line = line.clone();
        let layout = layout.clone();
        playhead.on_frame(move |at, _| {
            if let Some(line) = line.cast::<HtmlElement>() {
                // In hundredths of a percent of the diagram's width.
                let share = i64::from(layout.x(at)) * 1_000 / i64::from(layout.width.max(1));
                let moved = format!("translateX({}.{:02}%)", share / 100, share % 100);
                // Fails only for read-only styles.
                let _ = line.style().set_property("transform", &moved);
            }
        });
    }
    html! { <div class="veil" aria-hidden="true"><div ref={line} class="now"></div></div> }
}

/// Renders the choice between a window and the whole run, hidden if they are the same.
fn zoom(index: &TraceIndex, controls: &ClusterControls) -> Html {
    let is_short = Window::near(index, index.end()) == Window::whole(index);
    let choice = |name: &'static str, is_whole: bool| {
        let onclick = {
            let controls = controls.clone();
            Callback::from(move |_| controls.set_whole(is_whole))
        };
        let is_pressed = (controls.is_whole() == is_whole).to_string();
        html! { <button key={name} type="button" {onclick} aria-pressed={is_pressed}>{ name }</button> }
    };
    html! {
        <div class="tools" hidden={is_short}>
            { choice(strings::NEAR, false) }
            { choice(strings::WHOLE, true) }
        </div>
    }
}

fn render(index: &Rc<TraceIndex>, styles: &[MessageStyle], layout: &SpaceTimeLayout) -> Html {
    let SpaceTimeLayout { width, height, .. } = *layout;
    let plot_width = width - GUTTER;
    let description = strings::space_time(index, layout);
    let is_sparse = layout.arrows.len() <= HITS_MAX;
    // The nested SVG clips whatever lies outside the window.
    html! {
        <svg class={if is_sparse { "space-time" } else { "space-time dense" }} role="img" aria-label={description}
            viewBox={format!("0 0 {width} {height}")}>
            { lane_lines(layout, Names::of(index.recording())) }
            <svg x={GUTTER.to_string()} width={plot_width.to_string()} height={height.to_string()}
                viewBox={format!("{GUTTER} 0 {plot_width} {height}")}>
                { for fault_bands(layout) }
                { arrows(index, styles, layout) }
                { for layout.bars.iter().map(|bar| operation(bar, index)) }
                { notes(index, layout) }
                if is_sparse {
                    <g class="hits">{ for layout.arrows.iter().map(|arrow| hit(arrow, index)) }</g>
                } else {
                    <g></g>
                }
            </svg>
            { axis(layout) }
        </svg>
    }
}

fn lane_lines(layout: &SpaceTimeLayout, names: Names) -> Html {
    let lines: String = layout.lanes.iter().map(|(_, y)| format!("M{GUTTER} {y}H{}", layout.width)).collect();
    let name = |(endpoint, y): &(Endpoint, i32)| {
        let name = names.name(*endpoint);
        let x = (GUTTER - 4).to_string();
        let y = (y + 4).to_string();
        html! { <text key={endpoint.index()} class="lane" {x} {y}>{ name }</text> }
    };
    html! { <g class="lanes"><path d={lines} />{ for layout.lanes.iter().map(name) }</g> }
}

fn axis(layout: &SpaceTimeLayout) -> Html {
    let y = layout.height - FOOT;
    let lines: String = layout.ticks.iter().map(|(_, x)| format!("M{} {y}v5", format_tenths(*x))).collect();
    let label = |(at, (tick, x)): (usize, &(faultline_model::units::tick::Tick, i32))| {
        let unit = if at + 1 == layout.ticks.len() { " ms" } else { "" };
        let x = format_tenths(*x);
        let y = (y + 18).to_string();
        let text = format!("{}{unit}", ms(*tick));
        html! { <text key={at} class="tick" {x} {y}>{ text }</text> }
    };
    html! {
        <g class="axis" aria-hidden="true">
            <path d={format!("M{GUTTER} {y}H{}{lines}", layout.width)} />
            { for layout.ticks.iter().enumerate().map(label) }
        </g>
    }
}

/// Renders the fault bands, those across all lanes below those of one lane.
fn fault_bands(layout: &SpaceTimeLayout) -> impl Iterator<Item = Html> {
    let is_wide = |band: &FaultBand| matches!(band.fault, FaultKind::Partition | FaultKind::Held);
    let (wide, narrow): (Vec<&FaultBand>, Vec<&FaultBand>) = layout.faults.iter().partition(|it| is_wide(it));
    wide.into_iter().chain(narrow).enumerate().map(|(at, band)| fault_band(at, band, layout))
}

/// Renders a fault. A crash shades one lane, and a partition all of them.
fn fault_band(at: usize, band: &FaultBand, layout: &SpaceTimeLayout) -> Html {
    let x = format_tenths(band.x);
    let width = format_tenths(band.width);
    let half = layout.lane_height / 2;
    let lane_extent = |replica: u8| (layout.lane(Endpoint::Replica(replica)) - half + 1, 2 * half - 2);
    let (class, name, (y, height)) = match band.fault {
        FaultKind::Down(replica) => ("down", strings::DOWN, lane_extent(replica)),
        FaultKind::Slow(replica) => ("slow", strings::SLOW, lane_extent(replica)),
        FaultKind::Partition => ("cut", strings::CUT, (0, layout.height - FOOT)),
        FaultKind::Held => ("held", strings::HELD, (0, HEAD)),
    };
    let text_y = if matches!(band.fault, FaultKind::Partition | FaultKind::Held) { 12 } else { y + 11 };
    let text_fits = band.width > name.len() as i32 * CHAR_WIDTH + 60;
    html! {
        <g key={at} class={classes!("trouble", class)}>
            <rect x={x.clone()} y={y.to_string()} {width} height={height.to_string()} />
            <text x={format_tenths(band.x + 40)} y={text_y.to_string()}>{ if text_fits { name } else { "" } }</text>
        </g>
    }
}

/// Renders the arrows, with one path for the lines and one for the heads of each message type.
fn arrows(index: &Rc<TraceIndex>, styles: &[MessageStyle], layout: &SpaceTimeLayout) -> Html {
    let mut groups: Vec<ArrowGroup> = Vec::new();
    let mut crosses = String::new();
    let mut waits = String::new();
    for arrow in &layout.arrows {
        let group = group_for(&mut groups, style_of(index, styles, arrow.message));
        group.lines.push_str(&line(arrow));
        if let Some(until) = arrow.waits_until {
            waits.push_str(&wait(arrow, until));
        }
        match arrow.end {
            ArrowEnd::Arrived => group.heads.push_str(&head(arrow)),
            ArrowEnd::Lost => crosses.push_str(&cross(arrow)),
            ArrowEnd::Open => {}
        }
    }

    html! {
        <g class="arrows">
            { for groups.into_iter().map(arrow_group) }
            <path key="waits" class="waits" d={waits} />
            <path key="crosses" class="crosses" d={crosses} />
            <g key="labels" class="labels">{ for labels(index, layout) }</g>
        </g>
    }
}

/// The paths of the arrows of one message type.
struct ArrowGroup {
    style: MessageStyle,
    lines: String,
    heads: String,
}

/// Returns the group with this style, which is added if there is none yet.
fn group_for(groups: &mut Vec<ArrowGroup>, style: MessageStyle) -> &mut ArrowGroup {
    let index = groups.iter().position(|group| group.style == style).unwrap_or(groups.len());
    if index == groups.len() {
        groups.push(ArrowGroup { style, lines: String::new(), heads: String::new() });
    }
    &mut groups[index]
}

fn arrow_group(ArrowGroup { style, lines, heads }: ArrowGroup) -> Html {
    html! {
        <g key={style.label} class={classes!("glyph", style.shape.class(), style.is_reply.then_some("hollow"))}>
            <path class="way" d={lines} />
            <path class="head" d={heads} />
        </g>
    }
}

/// Returns a pause sign at the end of a held message's arrow, and a line from there to its release.
fn wait(arrow: &Arrow, until: i32) -> String {
    let x = format_tenths(arrow.to.0);
    let y = arrow.to.1;
    format!("M{x} {y}H{}M{x} {}v10m4-10v10", format_tenths(until), y - 5)
}

fn cross(arrow: &Arrow) -> String {
    format!("M{} {}l8 8m0-8l-8 8", format_tenths(arrow.to.0 - 40), arrow.to.1 - 4)
}

fn line(arrow: &Arrow) -> String {
    let (x0, y0) = arrow.from;
    let (x1, y1) = arrow.to;
    format!("M{} {y0}L{} {y1}", format_tenths(x0), format_tenths(x1))
}

/// Returns the arrowhead, aligned with the arrow.
fn head(arrow: &Arrow) -> String {
    // Both coordinates are in tenths here. A held message arrives along its receiver's lane.
    let x = arrow.waits_until.unwrap_or(arrow.to.0);
    let y = arrow.to.1 * 10;
    let direction = if arrow.waits_until.is_some() { (10, 0) } else { (x - arrow.from.0, y - arrow.from.1 * 10) };

    let (back_x, back_y) = with_length(direction, HEAD_LENGTH);
    let (wing_x, wing_y) = with_length(direction, HEAD_HALF_WIDTH);
    let point = |x: i32, y: i32| format!("{} {}", format_tenths(x), format_tenths(y));
    let one_wing = point(x - back_x - wing_y, y - back_y + wing_x);
    let other_wing = point(x - back_x + wing_y, y - back_y - wing_x);
    format!("M{}L{one_wing}L{other_wing}z", point(x, y))
}

/// Scales a vector to a length.
fn with_length((dx, dy): (i32, i32), length: i32) -> (i32, i32) {
    let squared = i64::from(dx) * i64::from(dx) + i64::from(dy) * i64::from(dy);
    let own_length = i32::try_from(squared.isqrt()).unwrap_or(i32::MAX).max(1);
    let scaled = |part: i32| (i64::from(part) * i64::from(length) / i64::from(own_length)) as i32;
    (scaled(dx), scaled(dy))
}

/// Renders the label of each arrow that has room for one. The others name their message on hover.
fn labels(index: &TraceIndex, layout: &SpaceTimeLayout) -> Vec<Html> {
    if layout.arrows.len() > LABELS_MAX {
        return Vec::new();
    }

    let mut taken: Vec<_> = layout.bars.iter().map(|bar| (bar.x..bar.x + bar.label_width, bar.lane)).collect();
    let mut labels = Vec::new();
    for arrow in &layout.arrows {
        let text = Names::of(index.recording()).replace_ids(&index.recording().label(arrow.message));

        // Place the label before the midpoint, so that the labels of crossing arrows do not overlap.
        let x = arrow.from.0 + (arrow.to.0 - arrow.from.0) * 2 / 5 + 50;
        let y = arrow.from.1 + (arrow.to.1 - arrow.from.1) * 2 / 5;
        let end = x + text.chars().count() as i32 * CHAR_WIDTH;
        if taken.iter().any(|(span, other_y)| span.start < end && x < span.end && (y - other_y).abs() < LINE_HEIGHT) {
            continue;
        }

        taken.push((x..end, y));
        labels.push(html! { <text key={arrow.message.0} x={format_tenths(x)} y={(y + 3).to_string()}>{ text }</text> });
    }
    labels
}

fn hit(arrow: &Arrow, index: &TraceIndex) -> Html {
    let record = index.recording().message_record(arrow.message);
    let title = format!(
        "{} ms: {} ({})",
        ms(record.sent),
        strings::message_summary(index, arrow.message),
        strings::delivery_status(record, Names::of(index.recording()))
    );
    html! { <path key={arrow.message.0} class="hit" d={line(arrow)}><title>{ title }</title></path> }
}

fn operation(bar: &Bar, index: &TraceIndex) -> Html {
    let Some(operation) = index.recording().operations().get(bar.op.0 as usize) else { return Html::default() };
    let request = operation.command.describe(operation.key);
    let (class, sign) = if operation.outcome.is_answer() { ("bar", "") } else { ("bar failed", "✗ ") };
    let text = format!("{sign}{request} → {}", strings::answer(index.recording(), operation));
    let n_max = usize::try_from((bar.label_width - 60) / CHAR_WIDTH).unwrap_or_default();
    let label_text = if n_max < 3 { String::new() } else { shorten(&text, n_max) };
    html! {
        <g key={bar.op.0} {class}>
            <title>{ format!("{} ms: {text}", ms(operation.invoked)) }</title>
            <rect x={format_tenths(bar.x)} y={(bar.lane - 8).to_string()} width={format_tenths(bar.width)} height="16" rx="4" />
            <text x={format_tenths(bar.x + 50)} y={(bar.lane + 4).to_string()}>{ label_text }</text>
        </g>
    }
}

fn notes(index: &TraceIndex, layout: &SpaceTimeLayout) -> Html {
    let diamonds: String =
        layout.notes.iter().map(|(_, (x, y))| format!("M{} {}l4 4l-4 4l-4-4z", format_tenths(*x), y - 4)).collect();
    let hoverable = if layout.notes.len() <= HITS_MAX { &layout.notes[..] } else { &[] };
    let hits = hoverable.iter().filter_map(|&(line, at)| note_hit(index, line, at));
    html! { <g class="notes"><path d={diamonds} />{ for hits }</g> }
}

fn note_hit(index: &TraceIndex, line: usize, (x, y): (i32, i32)) -> Option<Html> {
    let event = index.line(line)?;
    let title = format!("{} ms: {}", ms(event.at), event_caption(index.recording(), event));
    let cx = format_tenths(x);
    let cy = y.to_string();
    Some(html! { <circle key={line} class="hit" {cx} {cy} r="6"><title>{ title }</title></circle> })
}
