//! Draws a space-time diagram: a line for each process, its events, the messages between them, and the view's results.

use faultline_model::topics::logical_time::{DeliveryOrder, EventKind, LAST_TICK, Marker, Relation, Timestamp};
use faultline_viz::description::description;
use faultline_viz::shapes::{circle, path, rect, text};
use yew::prelude::*;

use super::settings::{ClocksView, Stamp};
use super::strings;
use super::view_model::{DiagramScene, Geometry};

/// The attributes with the index of an event, and of the process that a handle or a line belongs to.
pub const EVENT: &str = "data-event";
pub const HANDLE: &str = "data-handle";
pub const LINE: &str = "data-line";

/// The state of the editor.
pub struct Interaction {
    pub can_edit: bool,
    pub can_cut: bool,
}

/// Renders the picture. Without an `interaction`, it is a single image.
pub fn render(scene: &DiagramScene, geometry: Geometry, interaction: Option<&Interaction>) -> Html {
    let [width, height] = geometry.size;
    let (role, name) = match interaction {
        Some(_) => ("group", "The diagram: one line for each process, with time from left to right".to_owned()),
        None => ("img", text_alternative(scene)),
    };

    let picture = Picture { scene, geometry, interaction };
    let n_handles = if interaction.is_some_and(|it| it.can_cut) { scene.cut.len() } else { 0 };
    let svg = html! {
        <svg class="people-picture clocks-picture" {role} aria-label={name} viewBox={format!("0 0 {width} {height}")}
            aria-describedby={interaction.is_some_and(|it| it.can_edit).then_some("clocks-keys")}>
            <g class="overlay">{ for picture.regions() }</g>
            <g>{ for picture.lines() }</g>
            <g class="overlay">{ for picture.arrows() }</g>
            <g class="overlay">{ for scene.run.iter().flat_map(|run| picture.deliveries(run)) }</g>
            <g class="overlay">{ for picture.timestamps() }</g>
            <g>{ for (0..scene.diagram.events().len()).map(|event| picture.event(event)) }</g>
            <g>{ for (0..n_handles).map(|process| picture.handle(process)) }</g>
            <g class="overlay">{ for picture.notes() }</g>
        </svg>
    };
    if interaction.is_some() {
        html! { <>{ description(describe_events(scene)) }{ svg }</> }
    } else {
        svg
    }
}

fn text_alternative(scene: &DiagramScene) -> String {
    let caption = strings::caption(scene);
    format!("{} {} {}", describe_events(scene), caption.verdict, caption.reason)
}

/// Describes the events and the cut.
fn describe_events(scene: &DiagramScene) -> String {
    let events: Vec<String> = (0..scene.diagram.events().len()).map(|event| describe(scene, event)).collect();
    let ticks = scene
        .cut
        .iter()
        .enumerate()
        .map(|(process, tick)| format!(" The cut takes {} up to tick {tick}.", scene.process_name(process)));
    format!("A space-time diagram. {}.{}", events.join("; "), ticks.collect::<String>())
}

/// Describes an event with all that the picture shows about it.
fn describe(scene: &DiagramScene, event: usize) -> String {
    let diagram = scene.diagram;
    let mut text =
        format!("{}, {}, at tick {}", diagram.name(event), strings::action(scene, event), diagram.events()[event].tick);
    if scene.stamp != Stamp::None {
        text += &format!(", timestamp {}", strings::timestamp(&scene.stamps[event], scene.stamp));
    }
    let word = match scene.relation(event) {
        Some(Relation::Before) => "before",
        Some(Relation::After) => "after",
        Some(Relation::Concurrent) => "concurrent with",
        Some(Relation::Same) | None => return text,
    };
    format!("{text}, {word} {}", scene.config.pick)
}

/// Draws an arrow that stays `gap` away from both ends, with its name at `percent` of the way.
pub(super) fn arrow(class: &'static str, [from, to]: [[i32; 2]; 2], gap: i32, name: &str, percent: i32) -> Html {
    let dx = to[0] - from[0];
    let dy = to[1] - from[1];
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let at = |along: i32, side: i32| {
        [from[0] + (dx * along - dy * side) / length, from[1] + (dy * along + dx * side) / length]
    };
    let tip = length - gap - 1;
    let [start, end, tip, left, right] =
        [at(gap, 0), at(tip - 8, 0), at(tip, 0), at(tip - 11, 5), at(tip - 11, -5)].map(|[x, y]| format!("{x} {y}"));
    let [x, y] = at(length * percent / 100, if dy > 0 { -14 } else { 14 });
    html! {
        <g class={classes!("message-arrow", class)}>
            { path("shaft", format!("M{start}L{end}")) }
            { path("arrow-head", format!("M{tip}L{left}L{right}z")) }
            { for (!name.is_empty()).then(|| text("", [x, y + 4], 13, name.to_owned())) }
        </g>
    }
}

pub(super) struct Picture<'a> {
    pub scene: &'a DiagramScene<'a>,
    pub geometry: Geometry,
    interaction: Option<&'a Interaction>,
}

impl Picture<'_> {
    fn at(&self, event: usize) -> [i32; 2] {
        let event = &self.scene.diagram.events()[event];
        [self.geometry.x(event.tick), self.geometry.y(event.process)]
    }

    fn is_wrong(&self, arrow: [usize; 2]) -> bool {
        self.scene.is_backwards(arrow) || self.scene.crossings.orphans.contains(&arrow[1])
    }

    /// Returns a line from top to bottom that crosses each process at its `x`.
    fn outline(&self, xs: &[i32]) -> String {
        let Geometry { radius, size, .. } = self.geometry;
        let crossing =
            |(process, x): (usize, &i32)| format!("L{x} {}v{}", self.geometry.y(process) - radius, 2 * radius);
        format!("{} 0{}V{}", xs[0], xs.iter().enumerate().map(crossing).collect::<String>(), size[1])
    }

    /// Shades the inside of the cut, or the past and the future of the selected event.
    fn regions(&self) -> Vec<Html> {
        let scene = self.scene;
        if !scene.cut.is_empty() {
            let xs: Vec<i32> = scene.cut.iter().map(|tick| self.geometry.x_after(*tick)).collect();
            let class = if !scene.shows_results {
                "cut-edge unjudged"
            } else if scene.crossings.is_consistent() {
                "cut-edge"
            } else {
                "cut-edge at-fault"
            };
            return vec![self.region("causal-past", 0, &xs), path(class, format!("M{}", self.outline(&xs)))];
        }

        let Some(centre) = scene.centre() else { return Vec::new() };
        let edge = |relation: Relation| -> Vec<i32> {
            (0..scene.diagram.processes().len()).map(|process| self.region_edge(process, centre, relation)).collect()
        };
        vec![
            self.region("causal-past", 0, &edge(Relation::Before)),
            self.region("causal-future", self.geometry.size[0], &edge(Relation::After)),
        ]
    }

    /// Shades the area between one `side` of the picture and the outline through `xs`.
    fn region(&self, class: &'static str, side: i32, xs: &[i32]) -> Html {
        path(class, format!("M{side} 0L{}H{side}z", self.outline(xs)))
    }

    /// Returns where the edge of the past or the future of `centre` crosses a process's line.
    fn region_edge(&self, process: usize, centre: usize, relation: Relation) -> i32 {
        let lane = self.scene.diagram.lane(process);
        if lane.contains(&centre) {
            return self.at(centre)[0];
        }

        let half_tick = self.geometry.unit / 2;
        let mut xs = lane.filter(|event| self.scene.relation(*event) == Some(relation)).map(|event| self.at(event)[0]);
        if relation == Relation::Before {
            xs.next_back().map_or(0, |x| x + half_tick)
        } else {
            xs.next().map_or(self.geometry.size[0], |x| x - half_tick)
        }
    }

    fn lines(&self) -> impl Iterator<Item = Html> {
        let Geometry { left, size: [width, _], .. } = self.geometry;
        (0..self.scene.diagram.processes().len()).map(move |process| {
            let y = self.geometry.y(process);
            html! {
                <g data-line={process.to_string()}>
                    { rect("line-target", [left, y - 22], [width - left, 44]) }
                    { path("process-line", format!("M{} {y}H{}", left + 4, width - 4)) }
                    { self.process_name(process) }
                </g>
            }
        })
    }

    /// Writes a process's name left of its line. On a phone, a long name is turned on its side and cut to fit.
    fn process_name(&self, process: usize) -> Html {
        let Geometry { left, pitch, is_narrow, .. } = self.geometry;
        let name = self.scene.process_name(process);
        let y = self.geometry.y(process);
        match (name.chars().count(), is_narrow) {
            (1, _) => text("", [left / 2 + 2, y + 6], if is_narrow { 15 } else { 20 }, name.to_owned()),
            (_, false) => text("end", [left - 2, y + 5], 16, name.to_owned()),
            (2, true) => text("", [left / 2 + 2, y + 5], 13, name.to_owned()),
            (n_chars, true) => {
                let room = pitch as usize / 7;
                // The end of a name such as `Replica 2` is what tells it from the others.
                let cut = || name.chars().take(room - 2).chain(['…']).chain(name.chars().last()).collect();
                let name: String = if n_chars <= room { name.to_owned() } else { cut() };
                html! { <g transform={format!("translate({} {y}) rotate(-90)", left - 5)}>{ text("", [0, 0], 13, name) }</g> }
            }
        }
    }

    fn arrows(&self) -> Vec<Html> {
        let messages = self.scene.diagram.arrows().into_iter().map(|ends| self.message_arrow(ends));
        let markers = self.scene.markers.iter().map(|marker| self.marker_arrow(marker));
        messages.chain(markers).collect()
    }

    fn message_arrow(&self, ends @ [send, receive]: [usize; 2]) -> Html {
        let scene = self.scene;
        let class = if self.is_wrong(ends) {
            "at-fault"
        } else if scene.crossings.in_transit.contains(&receive) {
            "in-transit"
        } else {
            ""
        };

        let name = if scene.config.view == ClocksView::Broadcast { "" } else { scene.message(send) };
        let [from, to] = ends.map(|event| scene.diagram.events()[event].process);
        // The middle of an arrow that skips a process lies on that process's line.
        let name_percent = if from.abs_diff(to) == 2 { 25 } else { 50 };
        arrow(class, [self.at(send), self.at(receive)], self.geometry.radius, name, name_percent)
    }

    fn marker_arrow(&self, marker: &Marker) -> Html {
        // Only a process's first marker makes it record its state.
        let is_first = marker.received == self.scene.cut[marker.to];
        let class = if is_first { "control-message" } else { "control-message later-marker" };

        let from = [self.geometry.x_after(marker.sent), self.geometry.y(marker.from)];
        let to = [self.geometry.x_after(marker.received), self.geometry.y(marker.to)];
        arrow(class, [from, to], 3, "", 0)
    }

    /// Writes each timestamp on the side of its line where it does not run into the previous one.
    fn timestamps(&self) -> Vec<Html> {
        let scene = self.scene;
        if scene.stamp == Stamp::None {
            return Vec::new();
        }

        let is_narrow = self.geometry.is_narrow;
        let format = if is_narrow { short_timestamp } else { strings::timestamp };
        let char_width = if is_narrow { 6 } else { 7 };
        let font = if is_narrow { 13 } else { 14 };
        let arrows = scene.diagram.arrows();

        let mut parts = Vec::new();
        let mut is_flipped = false;
        for (index, event) in scene.diagram.events().iter().enumerate() {
            let words = format(&scene.stamps[index], scene.stamp);
            let width = words.len() as i32 * char_width;
            let has_previous = index > scene.diagram.lane(event.process).start;
            let is_crowded = has_previous && self.at(index)[0] - self.at(index - 1)[0] < width + 4;
            is_flipped = is_crowded && !is_flipped;

            let own_arrow = arrows.iter().copied().find(|ends| ends.contains(&index));
            let is_wrong = own_arrow.is_some_and(|ends| ends[1] == index && scene.is_backwards(ends));
            let class = if is_wrong { "timestamp at-fault" } else { "timestamp" };
            parts.push(text(class, self.timestamp_place(index, own_arrow, width, is_flipped), font, words));
        }
        parts
    }

    /// Places a timestamp beside its event, and out of the way of the event's own arrow. It is above the line, or for
    /// the last process below it, unless `is_flipped`.
    fn timestamp_place(&self, index: usize, own_arrow: Option<[usize; 2]>, width: i32, is_flipped: bool) -> [i32; 2] {
        let Geometry { radius, is_narrow, size, .. } = self.geometry;
        let events = self.scene.diagram.events();
        let process = events[index].process;
        let is_above = (process + 1 < self.scene.diagram.processes().len()) != is_flipped;

        let peer = own_arrow.map(|[send, receive]| if send == index { receive } else { send });
        let is_crossed = peer.is_some_and(|peer| (events[peer].process < process) == is_above);
        let may_shift = is_flipped || !(is_narrow && self.scene.stamp == Stamp::Vector);
        let shift = if is_crossed && may_shift { width / 3 } else { 0 };

        let [x, y] = self.at(index);
        let x = if events[index].kind == EventKind::Receive { x + shift } else { x - shift };
        let y = if is_above { y - radius - 8 } else { y + radius + 18 };
        [x.min(size[0] - width / 2 - 2), y]
    }

    fn event(&self, index: usize) -> Html {
        let scene = self.scene;
        let radius = self.geometry.radius;
        let [x, y] = self.at(index);
        let is_broadcast = scene.config.view == ClocksView::Broadcast;
        let name = if is_broadcast { scene.message(index).to_owned() } else { scene.diagram.name(index) };

        let is_selected = scene.selected == Some(index);
        let draggable = self.interaction.is_some_and(|it| it.can_edit).then_some("draggable");
        let if_live = |value: String| self.interaction.map(|_| value);
        html! {
            <g class={classes!("clock-event", self.event_class(index), draggable)}
                data-event={index.to_string()} tabindex={if_live("0".to_owned())} role={if_live("button".to_owned())}
                aria-pressed={if_live(is_selected.to_string())} aria-label={if_live(describe(scene, index))}>
                { circle("event-ring", [x, y], radius + 4) }
                { circle("event-dot", [x, y], radius) }
                { text("", [x, y + 4], 13, name) }
            </g>
        }
    }

    fn event_class(&self, index: usize) -> &'static str {
        let scene = self.scene;
        if scene.selected == Some(index) || scene.marked.contains(&index) {
            return "chosen";
        }

        let event = &scene.diagram.events()[index];
        let is_wrong = scene.diagram.origin(&event.message).is_some_and(|send| self.is_wrong([send, index]));
        match scene.relation(index) {
            Some(Relation::Before) => "earlier",
            Some(Relation::After) => "later",
            Some(_) => "unrelated",
            None if is_wrong => "at-fault",
            None if event.kind == EventKind::Broadcast => "earlier",
            None => "",
        }
    }

    fn handle(&self, process: usize) -> Html {
        let scene = self.scene;
        let geometry = self.geometry;
        let tick = self.scene.cut[process];
        let lane = &scene.diagram.events()[scene.diagram.lane(process)];
        let inside =
            format!("{} of {} events inside", lane.iter().filter(|event| event.tick <= tick).count(), lane.len());
        // On a phone the events are too close for a handle between them.
        let x = geometry.x_after(tick);
        let y = geometry.y(process) - if geometry.is_narrow { 25 } else { 0 };
        html! {
            <g class="cut-handle draggable" data-handle={process.to_string()} tabindex="0" role="slider"
                aria-label={format!("Cut on {}", scene.process_name(process))} aria-valuemin="0"
                aria-valuemax={LAST_TICK.to_string()} aria-valuenow={tick.to_string()} aria-valuetext={inside}>
                { rect("event-ring", [x - 13, y - 19], [26, 38]) }
                { rect("handle-knob", [x - 7, y - 14], [14, 28]) }
                { path("handle-grip", format!("M{} {}v12m4 0v-12", x - 2, y - 6)) }
            </g>
        }
    }

    fn notes(&self) -> Vec<Html> {
        let config = self.scene.config;
        let [width, height] = self.geometry.size;
        let key = match config.view {
            ClocksView::Cut if !self.scene.shows_results && config.has_markers => "",
            ClocksView::Cut => "inside the cut",
            ClocksView::Broadcast if self.scene.run.is_none() => "A filled circle is a broadcast.",
            ClocksView::Broadcast if self.geometry.is_narrow => "Circles: sent or arrived. Tags: delivered.",
            ClocksView::Broadcast => {
                "A circle is a broadcast (filled) or an arrival. A tag is a delivery to the application."
            }
            ClocksView::Causality => "",
        };
        let has_sequencer = config.view == ClocksView::Broadcast && config.order == DeliveryOrder::Total;
        let sequencer = has_sequencer
            .then(|| text("start soft", [8, 14], 13, format!("{} is the sequencer", self.scene.process_name(0))));
        [text("start soft", [8, height - 7], 13, key), text("end soft", [width - 8, height - 7], 13, "time →")]
            .into_iter()
            .chain(sequencer)
            .collect()
    }
}

/// Formats a timestamp without its unit, for a narrow picture.
fn short_timestamp(stamp: &Timestamp, kind: Stamp) -> String {
    if kind == Stamp::Wall { stamp.wall_ms.to_string() } else { strings::timestamp(stamp, kind) }
}
