//! The animated messages of the cluster view.
//!
//! Square cards carry values, solid for new and dashed for stale; circles are requests and acknowledgements. Nothing
//! relies on colour alone.
//!
//! All marks of one style share a path whose data is rewritten on every frame without Yew, so a hundred messages cost
//! no more than twenty elements. With many messages the marks are small, and only the selected one keeps its text.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use web_sys::Element;
use yew::prelude::*;

use super::ClusterView;
use super::layout::Layout;
use super::message_path::{Glyph, MessagePath, Phase};
use super::nodes::{is_overwritten, shorten_after};
use crate::viz::fault_menu::{ClusterControls, Selection};
use crate::viz::message_style::{MessageStyle, format_tenths, push_tenths, style_of};
use crate::viz::playback::Playhead;
use crate::viz::playback::trace_index::TraceIndex;

/// CSS classes of the mark styles, in paint order.
const CLASSES: [&str; 9] = ["way", "way write", "word", "value old", "value", "lost", "crack", "held", "ring"];
const TRAIL: usize = 0;
const TRAIL_WRITE: usize = 1;
const WORD: usize = 2;
const OLD: usize = 3;
const NEW: usize = 4;
const LOST: usize = 5;
const CRACK: usize = 6;
const HELD: usize = 7;
const RING: usize = 8;

/// With more messages than this at once, marks are small.
const TEXTS_MAX: usize = 6;
/// Width of a character, in tenths.
const CHAR_WIDTH: i32 = 72;
/// Hit radius of a mark.
const HIT_RADIUS: i32 = 14;

/// The style and text of a message's mark.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Sign {
    look: usize,
    /// A value, `no`, `?` or `!`; empty for a tick.
    text: String,
}

impl Sign {
    fn new(recording: &dyn Recording, message: MessageId, is_reply: bool) -> Sign {
        let label = recording.label(message);
        let record = recording.journey(message);
        let carried = label.split(' ').find(|word| word.contains('=')).map(str::to_owned);
        // A read response has no key in its label.
        let read = match record.to {
            Endpoint::Client(client) if label != "done" && !label.contains(':') => {
                let request =
                    recording.operations().iter().rev().find(|op| op.client == client && op.invoked <= record.sent);
                request.map(|operation| format!("{}={label}", operation.key))
            }
            _ => None,
        };
        match carried.or(read) {
            Some(value) => {
                let look = if is_overwritten(recording, &value, record.sent) { OLD } else { NEW };
                Sign { look, text: shorten_after(&value, "=", 7) }
            }
            None if label.contains(':') => Sign { look: WORD, text: "!".to_owned() },
            None if label.ends_with(" no") || label == "Refused" => Sign { look: WORD, text: "no".to_owned() },
            None => Sign { look: WORD, text: if is_reply { "" } else { "?" }.to_owned() },
        }
    }

    /// Returns half the width, in tenths.
    fn half_width(&self) -> i32 {
        if self.look == WORD { 95 } else { (self.text.chars().count() as i32 * CHAR_WIDTH + 100).max(220) / 2 }
    }
}

/// The message marks at one time.
struct Marks {
    index: Rc<TraceIndex>,
    styles: &'static [MessageStyle],
    layout: Layout,
    /// Per slot, the cached path and sign of the message last shown.
    cache: Vec<Option<(MessagePath, Sign)>>,
    /// SVG path data for each style.
    paths: [String; CLASSES.len()],
    texts: Vec<Text>,
}

/// The text on a mark.
#[derive(Clone, PartialEq)]
struct Text {
    message: MessageId,
    class: &'static str,
    /// In tenths.
    position: (i32, i32),
    text: String,
}

impl Marks {
    fn new(index: &Rc<TraceIndex>, styles: &'static [MessageStyle], layout: &Layout) -> Marks {
        Marks {
            index: index.clone(),
            styles,
            layout: layout.clone(),
            cache: vec![None; index.n_slots()],
            paths: Default::default(),
            texts: Vec::new(),
        }
    }

    /// Computes the marks at `at`. Under reduced motion, moving messages are pinned to the midpoint.
    fn draw(&mut self, at: Tick, is_reduced_motion: bool, selected: Option<MessageId>) {
        self.paths.iter_mut().for_each(String::clear);
        self.texts.clear();
        let seen: Vec<_> =
            (0..self.cache.len()).filter_map(|slot| Some((slot, self.index.message_in_slot(slot, at)?))).collect();
        for (slot, message) in &seen {
            let (path, sign) = self.look_up(*slot, *message);
            let glyph = path.glyph(at, is_reduced_motion);
            let is_small = seen.len() > TEXTS_MAX && selected != Some(*message);
            self.mark(&path, &sign, glyph, is_small);
            if selected == Some(*message) {
                circle(&mut self.paths[RING], (glyph.x, glyph.y), 160);
            }
        }
    }

    fn look_up(&mut self, slot: usize, message: MessageId) -> (MessagePath, Sign) {
        if let Some(known) = self.cache[slot].as_ref().filter(|(path, _)| path.message == message) {
            return known.clone();
        }
        let is_reply = style_of(&self.index, self.styles, message).is_reply;
        let sign = Sign::new(self.index.recording(), message, is_reply);
        let known = (self.layout.message_path(&self.index, message), sign);
        self.cache[slot] = Some(known.clone());
        known
    }

    fn mark(&mut self, path: &MessagePath, sign: &Sign, glyph: Glyph, is_small: bool) {
        let Glyph { x, y, phase, message } = glyph;
        let is_lost = phase == Phase::Lost;
        let (half, height) = if is_small { (60, 60) } else { (sign.half_width(), 100) };
        let outline = &mut self.paths[if is_lost { LOST } else { sign.look }];
        match sign.look {
            WORD => circle(outline, (x, y), half),
            _ => push(
                outline,
                &[('M', x - half), (' ', y - height), ('h', 2 * half), ('v', 2 * height), ('h', -2 * half)],
            ),
        }
        match phase {
            Phase::Lost => {
                push(&mut self.paths[CRACK], &[('M', x + half + 60), (' ', y - 110)]);
                self.paths[CRACK].push_str("l-7 9l9 3l-6 10");
            }
            Phase::Held => {
                push(&mut self.paths[HELD], &[('M', x + half + 40), (' ', y - 50)]);
                self.paths[HELD].push_str("v10m4-10v10");
            }
            Phase::Moving if !is_small => {
                let [(from_x, from_y), (x, y)] = path.trail((x, y));
                let way = if sign.look == NEW { TRAIL_WRITE } else { TRAIL };
                push(&mut self.paths[way], &[('M', from_x), (' ', from_y), ('L', x), (' ', y)]);
            }
            Phase::Moving => {}
        }
        if is_small {
            return;
        }
        if sign.text.is_empty() {
            let outline = &mut self.paths[if is_lost { LOST } else { WORD }];
            push(outline, &[('M', x - 40), (' ', y + 5)]);
            outline.push_str("l3 3l5.5-6");
        }
        let class = if is_lost { CLASSES[LOST] } else { CLASSES[sign.look] };
        self.texts.push(Text { message, class, position: (x, y + 45), text: sign.text.clone() });
    }
}

/// Appends path commands, each with one number in tenths.
fn push(data: &mut String, commands: &[(char, i32)]) {
    for (command, number) in commands {
        data.push(*command);
        push_tenths(data, *number);
    }
}

fn circle(data: &mut String, (x, y): (i32, i32), radius: i32) {
    push(data, &[('M', x - radius), (' ', y)]);
    for way in [2 * radius, -2 * radius] {
        push(data, &[('a', radius), (' ', radius)]);
        data.push_str(" 0 1 0 ");
        push(data, &[(' ', way)]);
        data.push_str(" 0");
    }
}

/// Renders the marks at `at` without animation.
pub fn static_marks(index: &Rc<TraceIndex>, styles: &'static [MessageStyle], layout: &Layout, at: Tick) -> Html {
    let mut marks = Marks::new(index, styles, layout);
    marks.draw(at, false, None);
    let path =
        |(class, data): (&&'static str, &String)| html! { <path key={*class} class={*class} d={data.clone()} /> };
    let paths = CLASSES.iter().zip(&marks.paths).filter(|(_, data)| !data.is_empty());
    let text = |text: &Text| {
        let ((x, y), class) = (text.position, text.class);
        html! { <text key={text.message.0} {class} x={format_tenths(x)} y={format_tenths(y)}>{ text.text.clone() }</text> }
    };
    html! { <g class="flying">{ for paths.map(path) }{ for marks.texts.iter().map(text) }</g> }
}

/// Renders the animated marks in a layer above the cluster.
pub fn moving_marks(cluster: &ClusterView, layout: &Layout, playhead: &Playhead, controls: &ClusterControls) -> Html {
    let ClusterView { index, styles, label, .. } = *cluster;
    let selected = match controls.selected() {
        Some(Selection::Message(message)) => Some(message),
        _ => None,
    };
    let layer = NodeRef::default();
    let size = layout.size;
    // The layer's state persists across renders, which never touch its elements.
    let layers = playhead.cached(format!("marks {label}"), || RefCell::new(Layer::new(index, styles, layout)));
    layers.borrow_mut().switch_to(index, styles, layout);
    {
        let layer = layer.clone();
        playhead
            .on_frame(move |at, is_reduced_motion| layers.borrow_mut().show(&layer, at, is_reduced_motion, selected));
    }
    html! {
        <svg class="cluster-picture above" aria-hidden="true" viewBox={format!("0 0 {} {}", size.width, size.height)}>
            <g class="flying" ref={layer}>
                { for CLASSES.iter().map(|class| html! { <path key={*class} class={*class} /> }) }
                { for (0..=TEXTS_MAX).map(|at| html! { <text key={at}></text> }) }
            </g>
        </svg>
    }
}

/// The marks and the DOM elements that display them.
struct Layer {
    marks: Marks,
    layer: Option<Element>,
    elements: Vec<Element>,
    /// Whether each path has data.
    is_drawn: [bool; CLASSES.len()],
    /// The message and class of each text element.
    text_keys: Vec<Option<(MessageId, &'static str)>>,
}

impl Layer {
    fn new(index: &Rc<TraceIndex>, styles: &'static [MessageStyle], layout: &Layout) -> Layer {
        let text_keys = vec![None; TEXTS_MAX + 1];
        let marks = Marks::new(index, styles, layout);
        Layer { marks, layer: None, elements: Vec::new(), is_drawn: [true; CLASSES.len()], text_keys }
    }

    /// Switches to another run or layout.
    fn switch_to(&mut self, index: &Rc<TraceIndex>, styles: &'static [MessageStyle], layout: &Layout) {
        if !Rc::ptr_eq(&self.marks.index, index) || self.marks.layout != *layout {
            self.marks = Marks::new(index, styles, layout);
            // Invalidate the texts, which belong to the old run.
            self.text_keys.fill(Some((MessageId(u32::MAX), "")));
        }
    }

    fn show(&mut self, layer: &NodeRef, at: Tick, is_reduced_motion: bool, selected: Option<MessageId>) {
        let Some(layer) = layer.cast::<Element>() else { return };
        if self.layer.as_ref() != Some(&layer) {
            self.elements = children(&layer);
            self.layer = Some(layer);
            self.is_drawn = [true; CLASSES.len()];
            self.text_keys.fill(Some((MessageId(u32::MAX), "")));
        }
        self.marks.draw(at, is_reduced_motion, selected);
        let (paths, texts) = self.elements.split_at(CLASSES.len().min(self.elements.len()));
        for ((data, is_drawn), element) in self.marks.paths.iter().zip(&mut self.is_drawn).zip(paths) {
            if !data.is_empty() || *is_drawn {
                set(element, "d", data);
            }
            *is_drawn = !data.is_empty();
        }
        let mut new_texts = self.marks.texts.iter();
        for (text_keys, element) in self.text_keys.iter_mut().zip(texts) {
            write(element, text_keys, new_texts.next());
        }
    }
}

/// Updates or clears a text element.
fn write(element: &Element, text_keys: &mut Option<(MessageId, &'static str)>, text: Option<&Text>) {
    if let Some(text) = text {
        set(element, "x", &format_tenths(text.position.0));
        set(element, "y", &format_tenths(text.position.1));
    }
    let next = text.map(|text| (text.message, text.class));
    if *text_keys != next {
        *text_keys = next;
        set(element, "class", text.map_or("", |text| text.class));
        element.set_text_content(text.map(|text| text.text.as_str()));
    }
}

fn children(layer: &Element) -> Vec<Element> {
    let mut all = Vec::new();
    let mut next = layer.first_element_child();
    while let Some(element) = next {
        next = element.next_element_sibling();
        all.push(element);
    }
    all
}

fn set(element: &Element, name: &str, value: &str) {
    // Fails only for an invalid attribute name.
    let _ = element.set_attribute(name, value);
}

/// Returns the message whose mark is at a position, if any.
pub fn message_at(index: &TraceIndex, layout: &Layout, at: Tick, (x, y): (i32, i32)) -> Option<MessageId> {
    let glyphs = (0..index.n_slots()).filter_map(|slot| layout.glyph(index, slot, at, false));
    let distance = |glyph: &Glyph| {
        let (dx, dy) = (glyph.x / 10 - x, glyph.y / 10 - y);
        dx * dx + dy * dy
    };
    glyphs.filter(|glyph| distance(glyph) <= HIT_RADIUS * HIT_RADIUS).min_by_key(distance).map(|glyph| glyph.message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::message_style::Shape;
    use crate::viz::replay_cluster::layout::Size;
    use crate::viz::test_trace::{ms, small_run};

    const STYLES: &[MessageStyle] = &[MessageStyle { label: "Fetched", shape: Shape::Diamond, is_reply: true }];

    fn marks_at(at: Tick, selected: Option<MessageId>) -> Marks {
        let index = small_run().index();
        let mut marks = Marks::new(&index, STYLES, &Layout::new(3, 2, Size::WIDE));
        marks.draw(at, false, selected);
        marks
    }

    /// Counts the marks of each class.
    fn count(marks: &Marks) -> Vec<(&'static str, usize)> {
        let counts = CLASSES.iter().zip(&marks.paths).map(|(class, data)| (*class, data.matches('M').count()));
        counts.filter(|(_, n)| *n > 0).collect()
    }

    #[test]
    fn marks_of_one_style_share_a_path_and_have_labels() {
        let marks = marks_at(ms(3), None);
        assert_eq!(count(&marks), [("way", 2), ("word", 2)]);
        let texts: Vec<(&str, &str)> = marks.texts.iter().map(|text| (text.class, text.text.as_str())).collect();
        assert_eq!(texts, [("word", "?"), ("word", "?")]);
        let marks = marks_at(Tick(4_100), None);
        assert!(count(&marks).contains(&("lost", 1)) && count(&marks).contains(&("crack", 1)), "{:?}", count(&marks));
    }

    #[test]
    fn held_and_selected_messages_are_marked() {
        let marks = marks_at(ms(8), Some(MessageId(3)));
        let counts = count(&marks);
        assert!(counts.contains(&("held", 1)) && counts.contains(&("ring", 1)), "{counts:?}");
        assert!(
            marks.texts.iter().any(|text| text.text == "x=7" && text.class == "value"),
            "a value is drawn as a card"
        );
    }

    #[test]
    fn a_message_is_found_where_its_mark_is() {
        let index = small_run().index();
        let layout = Layout::new(3, 2, Size::WIDE);
        let glyph = layout.message_path(&index, MessageId(1)).glyph(ms(2), false);
        let (x, y) = (glyph.x / 10, glyph.y / 10);
        assert_eq!(message_at(&index, &layout, ms(2), (x + 5, y - 5)), Some(MessageId(1)));
        assert_eq!(message_at(&index, &layout, ms(2), (x + 40, y)), None);
        assert_eq!(message_at(&index, &layout, ms(13), (x, y)), None);
    }
}
