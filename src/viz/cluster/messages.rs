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
use super::controls::{ClusterControls, Selection};
use super::layout::Layout;
use super::message_path::{Glyph, MessagePath, Phase};
use super::nodes::{is_overwritten, shorten_after};
use crate::viz::message_style::{MessageStyle, format_tenths, push_tenths, style_of};
use crate::viz::playback::Playhead;
use crate::viz::playback::trace_index::TraceIndex;

/// CSS classes of the mark styles, in paint order.
const LOOKS: [&str; 9] = ["way", "way write", "word", "value old", "value", "lost", "crack", "held", "ring"];
const WAY: usize = 0;
const WAY_WRITE: usize = 1;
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
const LETTER: i32 = 72;
/// Hit radius of a mark.
const REACH: i32 = 14;

/// The style and text of a message's mark.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Sign {
    look: usize,
    /// A value, `no`, `?` or `!`; empty for a tick.
    text: String,
}

impl Sign {
    fn of(recording: &dyn Recording, message: MessageId, is_answer: bool) -> Sign {
        let label = recording.label(message);
        let journey = recording.journey(message);
        let carried = label.split(' ').find(|word| word.contains('=')).map(str::to_owned);
        // A read response has no key in its label.
        let read = match journey.to {
            Endpoint::Client(client) if label != "done" && !label.contains(':') => {
                let asked =
                    recording.operations().iter().rev().find(|op| op.client == client && op.invoked <= journey.sent);
                asked.map(|operation| format!("{}={label}", operation.key))
            }
            _ => None,
        };
        match carried.or(read) {
            Some(value) => {
                let look = if is_overwritten(recording, &value, journey.sent) { OLD } else { NEW };
                Sign { look, text: shorten_after(&value, "=", 7) }
            }
            None if label.contains(':') => Sign { look: WORD, text: "!".to_owned() },
            None if label.ends_with(" no") || label == "Refused" => Sign { look: WORD, text: "no".to_owned() },
            None => Sign { look: WORD, text: if is_answer { "" } else { "?" }.to_owned() },
        }
    }

    /// Returns half the width, in tenths.
    fn half_width(&self) -> i32 {
        if self.look == WORD { 95 } else { (self.text.chars().count() as i32 * LETTER + 100).max(220) / 2 }
    }
}

/// The message marks at one time.
struct Marks {
    film: Rc<TraceIndex>,
    kinds: &'static [MessageStyle],
    layout: Layout,
    /// Per slot, the cached path and sign of the message last shown.
    known: Vec<Option<(MessagePath, Sign)>>,
    /// SVG path data for each style.
    paths: [String; LOOKS.len()],
    texts: Vec<Text>,
}

/// The text on a mark.
#[derive(Clone, PartialEq)]
struct Text {
    message: MessageId,
    class: &'static str,
    /// In tenths.
    place: (i32, i32),
    text: String,
}

impl Marks {
    fn new(film: &Rc<TraceIndex>, kinds: &'static [MessageStyle], layout: &Layout) -> Marks {
        Marks {
            film: film.clone(),
            kinds,
            layout: layout.clone(),
            known: vec![None; film.n_slots()],
            paths: Default::default(),
            texts: Vec::new(),
        }
    }

    /// Computes the marks at `at`. `is_still` (reduced motion) pins moving messages to the midpoint.
    fn draw(&mut self, at: Tick, is_still: bool, chosen: Option<MessageId>) {
        self.paths.iter_mut().for_each(String::clear);
        self.texts.clear();
        let seen: Vec<_> =
            (0..self.known.len()).filter_map(|slot| Some((slot, self.film.message_in_slot(slot, at)?))).collect();
        for (slot, message) in &seen {
            let (flight, sign) = self.look_up(*slot, *message);
            let glyph = flight.glyph(at, is_still);
            let is_small = seen.len() > TEXTS_MAX && chosen != Some(*message);
            self.mark(&flight, &sign, glyph, is_small);
            if chosen == Some(*message) {
                circle(&mut self.paths[RING], (glyph.x, glyph.y), 160);
            }
        }
    }

    fn look_up(&mut self, slot: usize, message: MessageId) -> (MessagePath, Sign) {
        if let Some(known) = self.known[slot].as_ref().filter(|(flight, _)| flight.message == message) {
            return known.clone();
        }
        let is_answer = style_of(&self.film, self.kinds, message).is_reply;
        let sign = Sign::of(self.film.recording(), message, is_answer);
        let known = (self.layout.message_path(&self.film, message), sign);
        self.known[slot] = Some(known.clone());
        known
    }

    fn mark(&mut self, flight: &MessagePath, sign: &Sign, glyph: Glyph, is_small: bool) {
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
                let [(from_x, from_y), (x, y)] = flight.behind((x, y));
                let way = if sign.look == NEW { WAY_WRITE } else { WAY };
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
        let class = if is_lost { LOOKS[LOST] } else { LOOKS[sign.look] };
        self.texts.push(Text { message, class, place: (x, y + 45), text: sign.text.clone() });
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
pub fn static_marks(film: &Rc<TraceIndex>, kinds: &'static [MessageStyle], layout: &Layout, at: Tick) -> Html {
    let mut marks = Marks::new(film, kinds, layout);
    marks.draw(at, false, None);
    let path =
        |(class, data): (&&'static str, &String)| html! { <path key={*class} class={*class} d={data.clone()} /> };
    let paths = LOOKS.iter().zip(&marks.paths).filter(|(_, data)| !data.is_empty());
    let text = |text: &Text| {
        let ((x, y), class) = (text.place, text.class);
        html! { <text key={text.message.0} {class} x={format_tenths(x)} y={format_tenths(y)}>{ text.text.clone() }</text> }
    };
    html! { <g class="flying">{ for paths.map(path) }{ for marks.texts.iter().map(text) }</g> }
}

/// Renders the animated marks in a layer above the cluster.
pub fn moving_marks(cluster: &ClusterView, layout: &Layout, playhead: &Playhead, desk: &ClusterControls) -> Html {
    let ClusterView { index: film, styles: kinds, label, .. } = *cluster;
    let chosen = match desk.selected() {
        Some(Selection::Message(message)) => Some(message),
        _ => None,
    };
    let layer = NodeRef::default();
    let size = layout.size;
    // The layer's state persists across renders, which never touch its elements.
    let layers = playhead.cached(format!("marks {label}"), || RefCell::new(Layer::of(film, kinds, layout)));
    layers.borrow_mut().turn_to(film, kinds, layout);
    {
        let layer = layer.clone();
        playhead.on_frame(move |at, is_still| layers.borrow_mut().show(&layer, at, is_still, chosen));
    }
    html! {
        <svg class="cluster-picture above" aria-hidden="true" viewBox={format!("0 0 {} {}", size.width, size.height)}>
            <g class="flying" ref={layer}>
                { for LOOKS.iter().map(|class| html! { <path key={*class} class={*class} /> }) }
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
    is_drawn: [bool; LOOKS.len()],
    /// The message and class of each text element.
    shown: Vec<Option<(MessageId, &'static str)>>,
}

impl Layer {
    fn of(film: &Rc<TraceIndex>, kinds: &'static [MessageStyle], layout: &Layout) -> Layer {
        let shown = vec![None; TEXTS_MAX + 1];
        let marks = Marks::new(film, kinds, layout);
        Layer { marks, layer: None, elements: Vec::new(), is_drawn: [true; LOOKS.len()], shown }
    }

    /// Switches to another run or layout.
    fn turn_to(&mut self, film: &Rc<TraceIndex>, kinds: &'static [MessageStyle], layout: &Layout) {
        if !Rc::ptr_eq(&self.marks.film, film) || self.marks.layout != *layout {
            self.marks = Marks::new(film, kinds, layout);
            // Invalidate the texts, which belong to the old run.
            self.shown.fill(Some((MessageId(u32::MAX), "")));
        }
    }

    fn show(&mut self, layer: &NodeRef, at: Tick, is_still: bool, chosen: Option<MessageId>) {
        let Some(layer) = layer.cast::<Element>() else { return };
        if self.layer.as_ref() != Some(&layer) {
            self.elements = children(&layer);
            self.layer = Some(layer);
            self.is_drawn = [true; LOOKS.len()];
            self.shown.fill(Some((MessageId(u32::MAX), "")));
        }
        self.marks.draw(at, is_still, chosen);
        let (paths, texts) = self.elements.split_at(LOOKS.len().min(self.elements.len()));
        for ((data, is_drawn), element) in self.marks.paths.iter().zip(&mut self.is_drawn).zip(paths) {
            if !data.is_empty() || *is_drawn {
                set(element, "d", data);
            }
            *is_drawn = !data.is_empty();
        }
        let mut new_texts = self.marks.texts.iter();
        for (shown, element) in self.shown.iter_mut().zip(texts) {
            write(element, shown, new_texts.next());
        }
    }
}

/// Updates or clears a text element.
fn write(element: &Element, shown: &mut Option<(MessageId, &'static str)>, text: Option<&Text>) {
    if let Some(text) = text {
        set(element, "x", &format_tenths(text.place.0));
        set(element, "y", &format_tenths(text.place.1));
    }
    let next = text.map(|text| (text.message, text.class));
    if *shown != next {
        *shown = next;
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
pub fn message_at(film: &TraceIndex, layout: &Layout, at: Tick, (x, y): (i32, i32)) -> Option<MessageId> {
    let glyphs = (0..film.n_slots()).filter_map(|slot| layout.glyph(film, slot, at, false));
    let distance = |glyph: &Glyph| {
        let (dx, dy) = (glyph.x / 10 - x, glyph.y / 10 - y);
        dx * dx + dy * dy
    };
    glyphs.filter(|glyph| distance(glyph) <= REACH * REACH).min_by_key(distance).map(|glyph| glyph.message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::cluster::layout::Size;
    use crate::viz::message_style::Shape;
    use crate::viz::test_trace::{ms, small_run};

    const KINDS: &[MessageStyle] = &[MessageStyle { label: "Fetched", shape: Shape::Diamond, is_reply: true }];

    fn drawn(at: Tick, chosen: Option<MessageId>) -> Marks {
        let film = small_run().index();
        let mut marks = Marks::new(&film, KINDS, &Layout::new(3, 2, Size::WIDE));
        marks.draw(at, false, chosen);
        marks
    }

    /// Counts the marks of each class.
    fn count(marks: &Marks) -> Vec<(&'static str, usize)> {
        let counts = LOOKS.iter().zip(&marks.paths).map(|(class, data)| (*class, data.matches('M').count()));
        counts.filter(|(_, n)| *n > 0).collect()
    }

    #[test]
    fn messages_of_a_look_are_one_path_and_say_in_a_word_what_they_are() {
        let marks = drawn(ms(3), None);
        assert_eq!(count(&marks), [("way", 2), ("word", 2)]);
        let texts: Vec<(&str, &str)> = marks.texts.iter().map(|text| (text.class, text.text.as_str())).collect();
        assert_eq!(texts, [("word", "?"), ("word", "?")]);
        let marks = drawn(Tick(4_100), None);
        assert!(count(&marks).contains(&("lost", 1)) && count(&marks).contains(&("crack", 1)), "{:?}", count(&marks));
    }

    #[test]
    fn what_waits_and_what_is_chosen_is_marked() {
        let marks = drawn(ms(8), Some(MessageId(3)));
        let counts = count(&marks);
        assert!(counts.contains(&("held", 1)) && counts.contains(&("ring", 1)), "{counts:?}");
        assert!(marks.texts.iter().any(|text| text.text == "x=7" && text.class == "value"), "data are a card");
    }

    #[test]
    fn a_message_is_found_where_its_mark_is() {
        let film = small_run().index();
        let layout = Layout::new(3, 2, Size::WIDE);
        let glyph = layout.message_path(&film, MessageId(1)).glyph(ms(2), false);
        let (x, y) = (glyph.x / 10, glyph.y / 10);
        assert_eq!(message_at(&film, &layout, ms(2), (x + 5, y - 5)), Some(MessageId(1)));
        assert_eq!(message_at(&film, &layout, ms(2), (x + 40, y)), None);
        assert_eq!(message_at(&film, &layout, ms(13), (x, y)), None);
    }
}
