//! The space-time diagram of a run (Lamport 1978): a lane for each client and server, time from left to right, and
//! messages as arrows between the lanes.

mod player;
mod window;

use faultline_model::sim::scenario::{Action, ms};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use yew::prelude::*;

pub use self::player::{LazyPanel, with_playhead};
pub use self::window::Window;
use crate::chart::axis;
use crate::cluster::actions::{UserAction, UserActionKind, is_link_down};
use crate::cluster::draw::{name_among, text_width};
use crate::cluster::view_model::{Expression, MessageGlyph, MessageHop, Panel, Participant, Speech, TimeSeries};
use crate::shapes::{Point, arrowhead, coord, rect, text, view_box};
use crate::strings::format_time_rounded;

/// The width of the lanes' names, in SVG units.
const LEFT: f64 = 52.0;
const RIGHT_MARGIN: f64 = 8.0;
/// The room above the lanes for a partition's name, and below them for the times.
const HEAD: f64 = 16.0;
const FOOT: f64 = 24.0;
const FONT_SIZE: f64 = 13.0;

/// The most arrows that are labelled.
const LABELS_MAX: usize = 24;
/// With more arrows than this, they are thin.
const DENSE_FROM: usize = 120;
/// A cross around the current point of a path.
const CROSS: &str = "m-5-5l10 10m0-10-10 10";

/// One system's diagram.
pub struct SpaceTime<'a> {
    pub panel: &'a Panel,
    pub actions: &'a [UserAction],
    pub n_servers: u8,
    pub n_clients: u8,
    pub window: Window,
    /// The time up to which the run is known.
    pub until: Tick,
    pub width: f64,
}

/// Returns the width of a diagram in a narrow or in a wide panel.
pub fn diagram_width(is_narrow: bool) -> f64 {
    if is_narrow { 340.0 } else { 620.0 }
}

/// Returns the x coordinate of a time. A time outside the window lies outside the plot.
fn x_of(at: Tick, window: Window, width: f64) -> f64 {
    let share = (at.0 as f64 - window.from.0 as f64) / (window.to - window.from).0.max(1) as f64;
    LEFT + share * (width - LEFT - RIGHT_MARGIN)
}

impl SpaceTime<'_> {
    pub fn view(&self) -> Html {
        let hops: Vec<&MessageHop> =
            self.panel.hops.between(self.window.from, self.end()).map(|(_, hop)| hop).collect();
        let height = self.bottom() + FOOT;
        let plot = [LEFT, 0.0, self.width - LEFT, height].map(coord);

        let mut words = Words::default();
        (0..self.n_clients).for_each(|client| self.add_remarks(client, &mut words));
        if hops.len() <= LABELS_MAX {
            hops.iter().for_each(|hop| self.add_label(hop, &mut words));
        }

        html! {
            <svg class={classes!("people-picture", "space-time", (hops.len() > DENSE_FROM).then_some("dense"))}
                role="img" aria-label={self.description(&hops)} viewBox={view_box((self.width, height))}>
                <g>{ for self.partitions() }</g>
                <g>{ for self.lanes().map(|participant| self.lane(participant)) }</g>
                // The nested picture clips whatever lies outside the window.
                <svg x={plot[0].clone()} width={plot[2].clone()} height={plot[3].clone()} viewBox={plot.join(" ")}>
                    <g>{ for (0..self.n_servers).flat_map(|server| self.outages(server)) }</g>
                    <path class="waiting" d={self.waits()} />
                    <path class="trail write" d={self.arrows(hops.iter().filter(|hop| hop.glyph.is_write()))} />
                    <path class="trail" d={self.arrows(hops.iter().filter(|hop| !hop.glyph.is_write()))} />
                    <g>{ for words.views }</g>
                </svg>
                { self.axis() }
            </svg>
        }
    }

    fn description(&self, hops: &[&MessageHop]) -> String {
        let [from, to] = [self.window.from, self.end()].map(format_time_rounded);
        let n_lost = hops.iter().filter(|hop| hop.lost.is_some_and(|lost| lost <= self.end())).count();
        let messages = pluralise(hops.len(), "message");
        format!("From {from} to {to}: {messages}, {n_lost} of them lost. The log describes the results in words.")
    }

    /// Returns the last time that is drawn.
    fn end(&self) -> Tick {
        self.window.to.min(self.until)
    }

    fn x(&self, at: Tick) -> f64 {
        x_of(at, self.window, self.width)
    }

    /// Returns the first client, the servers, and then the other clients.
    fn lanes(&self) -> impl Iterator<Item = Participant> + use<> {
        let mut clients = (0..self.n_clients).map(Participant::Client);
        clients.next().into_iter().chain((0..self.n_servers).map(Participant::Server)).chain(clients)
    }

    fn lane_height(&self) -> f64 {
        if self.n_servers + self.n_clients <= 12 { 34.0 } else { 22.0 }
    }

    fn bottom(&self) -> f64 {
        HEAD + self.lane_height() * f64::from(self.n_servers + self.n_clients)
    }

    fn y(&self, participant: Participant) -> Option<f64> {
        let index = self.lanes().position(|lane| lane == participant)?;
        Some(HEAD + self.lane_height() * (index as f64 + 0.5))
    }

    fn lane(&self, participant: Participant) -> Html {
        let y = self.y(participant).unwrap_or_default();
        html! {
            <g>
                { text("start", (0.0, y + 5.0), 15.0, name_among(self.panel.server_names, participant)) }
                <path class="cable" d={format!("M{} {}H{}", coord(LEFT), coord(y), coord(self.width))} />
            </g>
        }
    }

    /// Renders round times, about one per 90 units.
    fn axis(&self) -> Html {
        let times = axis::ticks(self.window.from.0 as i64, self.window.to.0 as i64, (self.width / 90.0) as u32);
        let places = times.into_iter().map(|us| (Tick(us as u64), self.x(Tick(us as u64))));
        let labels = places.filter(|(_, x)| (LEFT..self.width - 16.0).contains(x));
        let y = self.bottom() + FOOT - 5.0;
        html! {
            <g>
                { text("start soft", (0.0, y), FONT_SIZE, "ms") }
                <g>{ for labels.map(|(at, x)| text("soft", (x, y), FONT_SIZE, ms(at))) }</g>
            </g>
        }
    }

    /// Shades the times in which any link is cut.
    fn partitions(&self) -> impl Iterator<Item = Html> {
        let is_link_change =
            |it: &&UserAction| matches!(it.kind, UserActionKind::Step(Action::Partition(_) | Action::Heal(_)));
        let changes = self.actions.iter().filter(is_link_change).map(|action| action.at);
        let has_cut = |at| self.lanes().any(|a| self.lanes().any(|b| a < b && is_link_down(self.actions, at, a, b)));

        // Only the window's times are looked at, because each takes a search through all links.
        let times = changes.filter(|at| (self.window.from..=self.end()).contains(at));
        let is_cut: TimeSeries<bool> =
            [self.window.from].into_iter().chain(times).map(|at| (at, has_cut(at))).collect();
        let spans = intervals(&is_cut, [self.window.from, self.end()]);
        spans.into_iter().map(|span| self.band("partition", span, [0.0, self.bottom()]))
    }

    fn outages(&self, server: u8) -> Vec<Html> {
        let Some(views) = self.panel.servers.get(usize::from(server)) else { return Vec::new() };
        let y = self.y(Participant::Server(server)).unwrap_or_default();
        let spans = intervals(&views.map(|view| view.is_down), [self.window.from, self.end()]);
        spans.into_iter().map(|span| self.band("down", span, [y - 8.0, 16.0])).collect()
    }

    /// Renders a fault's interval, with its name if that fits.
    fn band(&self, name: &'static str, [start, end]: [Tick; 2], [top, height]: [f64; 2]) -> Html {
        let left = self.x(start);
        let width = (self.x(end) - left).max(6.0);
        let label = if width > text_width(name, FONT_SIZE) + 14.0 { name } else { "" };
        html! {
            <g class={classes!("outage", format!("of-{name}"))}>
                { rect("", (left, top), (width, height)) }
                { text("start", (left + 5.0, top + 12.5), FONT_SIZE, label) }
            </g>
        }
    }

    /// Returns the path along the clients' lanes on which they wait for a response.
    fn waits(&self) -> String {
        let waits = self.panel.requests.until(self.end()).iter().filter(|it| it.is_pending(self.window.from));
        let paths = waits.filter_map(|request| {
            let end = request.returned.unwrap_or(self.end()).min(self.end());
            let y = self.y(Participant::Client(request.client))?;
            Some(format!("M{} {}H{}", coord(self.x(request.invoked)), coord(y), coord(self.x(end))))
        });
        paths.collect()
    }

    fn arrows<'h>(&self, hops: impl Iterator<Item = &'h &'h MessageHop>) -> String {
        hops.filter_map(|hop| self.arrow(hop)).collect()
    }

    /// Returns the path of a message, as far as it has travelled. A held one takes until its release.
    fn arrow(&self, hop: &MessageHop) -> Option<String> {
        let [start, end] = self.ends(hop)?;
        let tip = if hop.lost.is_some_and(|lost| lost <= self.until) {
            CROSS.to_owned()
        } else {
            arrowhead(end.0 - start.0, end.1 - start.1)
        };
        Some(format!("M{} {}L{} {}{tip}", coord(start.0), coord(start.1), coord(end.0), coord(end.1)))
    }

    fn ends(&self, hop: &MessageHop) -> Option<[Point; 2]> {
        let start_y = self.y(hop.from)?;
        let rise = self.y(hop.to)? - start_y;

        // A message that has not arrived stops just before its receiver's lane, where it cannot seem to have reached
        // a third participant.
        let short_of_lane = rise - (self.lane_height() / 2.0).copysign(rise);
        let risen = match (hop.end() <= self.until, hop.lost, hop.held_until) {
            (true, None, _) => rise,
            (true, Some(_), _) => short_of_lane,
            (false, _, Some(_)) => short_of_lane * hop.progress(self.until),
            (false, _, None) => rise * hop.progress(self.until),
        };
        Some([(self.x(hop.sent), start_y), (self.x(hop.end().min(self.until)), start_y + risen)])
    }

    /// Labels an arrow before its middle, where it is clear of those that cross it.
    fn add_label(&self, hop: &MessageHop, words: &mut Words) {
        let label = match &hop.glyph {
            MessageGlyph::Value(card) | MessageGlyph::Reply(card) => card.text.clone(),
            MessageGlyph::Name(name) => name.clone(),
            MessageGlyph::Request => "?".to_owned(),
            MessageGlyph::Ack => "ok".to_owned(),
            MessageGlyph::Nack => "no".to_owned(),
            MessageGlyph::Heartbeat => return,
        };
        if let Some([start, end]) = self.ends(hop).filter(|_| hop.end() <= self.until || hop.held_until.is_some()) {
            let place = (start.0 + (end.0 - start.0) * 0.4 + 5.0, start.1 + (end.1 - start.1) * 0.4 + 4.0);
            words.add("start soft", place, if hop.held_until.is_some() { label + " (held)" } else { label });
        }
    }

    /// Adds what a client says. Its results come first, in case there is no room for all.
    fn add_remarks(&self, client: u8, words: &mut Words) {
        let Some(said) = self.panel.speech.get(usize::from(client)) else { return };

        // The first client's lane is at the top, and the other clients' lanes are at the bottom.
        let lane = self.y(Participant::Client(client)).unwrap_or_default();
        let [above, below] = [lane - 8.0, lane + 18.0];
        let [outside, inside] = if client == 0 { [above, below] } else { [below, above] };

        let mut remarks = new_words(said, [self.window.from, self.end()]);
        remarks.sort_by_cached_key(|(_, speech)| speech.expression == Expression::Calm);

        for (at, speech) in remarks {
            let class = match speech.expression {
                Expression::Calm => "start soft",
                Expression::Bad => "start wrong",
                Expression::Good | Expression::Failed => "start",
            };
            let remark = speech_in_words(speech);

            // A remark ends at its time, so that a playhead that stops there does not veil half of it.
            let [before, after] = [self.x(at) - text_width(&remark, FONT_SIZE), self.x(at)];
            let x = if before >= LEFT { before } else { after };
            let is_crowded_result = speech.expression != Expression::Calm && words.is_taken((x, outside), &remark);
            words.add(class, (x, if is_crowded_result { inside } else { outside }), remark);
        }
    }
}

/// Texts that do not cover each other.
#[derive(Default)]
struct Words {
    /// The start of each text's baseline, and its width.
    taken: Vec<(Point, f64)>,
    views: Vec<Html>,
}

impl Words {
    /// Adds a text, unless its place is taken.
    fn add(&mut self, class: &'static str, start: Point, words: String) {
        if !self.is_taken(start, &words) {
            self.taken.push((start, Words::room(&words)));
            self.views.push(text(class, start, FONT_SIZE, words));
        }
    }

    fn is_taken(&self, (x, y): Point, words: &str) -> bool {
        self.taken.iter().any(|((other_x, other_y), other_width)| {
            (y - other_y).abs() < FONT_SIZE && x < other_x + other_width && *other_x < x + Words::room(words)
        })
    }

    fn room(words: &str) -> f64 {
        text_width(words, FONT_SIZE) + 8.0
    }
}

fn speech_in_words(speech: &Speech) -> String {
    speech.cards.iter().fold(speech.text.to_owned(), |words, card| format!("{words} {}", card.text))
}

/// Returns the bubbles between two times in which a client's words change, and not only their look.
fn new_words(said: &TimeSeries<Speech>, [from, until]: [Tick; 2]) -> Vec<(Tick, &Speech)> {
    let is_new = |(at, speech): &(Tick, &Speech)| {
        let before = at.0.checked_sub(1).and_then(|before| said.at(Tick(before)));
        !speech.text.is_empty() && before.map(speech_in_words) != Some(speech_in_words(speech))
    };
    said.times().zip(said.values()).filter(|(at, _)| (from..=until).contains(at)).filter(is_new).collect()
}

/// Returns the intervals between two times in which something holds.
fn intervals(holds: &TimeSeries<bool>, [from, until]: [Tick; 2]) -> Vec<[Tick; 2]> {
    let mut spans = Vec::new();
    let mut since = None;
    for at in std::iter::once(from).chain(holds.times().filter(|at| from < *at && *at <= until)) {
        if holds.at(at) == Some(&true) {
            since = since.or(Some(at));
        } else {
            spans.extend(since.take().map(|since| [since, at]));
        }
    }
    spans.extend(since.map(|since| [since, until]));
    spans
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::finite::{faults, finite_panel};
    use crate::cluster::responses::Responses;
    use crate::cluster::view_model::ValueStyle;
    use crate::test_trace::{ms, small_run};

    #[test]
    fn intervals_are_cut_to_the_window() {
        let changes = [(0, false), (10, true), (30, false), (50, true), (90, false)];
        let is_down: TimeSeries<bool> = changes.into_iter().map(|(at, is_down)| (Tick(at), is_down)).collect();
        assert_eq!(intervals(&is_down, [Tick(20), Tick(60)]), [[Tick(20), Tick(30)], [Tick(50), Tick(60)]]);
        assert_eq!(intervals(&is_down, [Tick(40), Tick(50)]), [[Tick(50); 2]], "a crash in a paused run");
    }

    #[test]
    fn words_that_are_said_again_get_no_second_label() {
        let bubbles = [(0, "Write", Expression::Calm), (10, "Write", Expression::Bad), (12, "Saved", Expression::Good)];
        let said = bubbles.map(|(at, text, mood)| (Tick(at), Speech::with_value(text, 7, ValueStyle::Latest, mood)));
        let said = TimeSeries::from_iter(said);
        let times: Vec<Tick> = new_words(&said, [Tick(0), Tick(20)]).into_iter().map(|(at, _)| at).collect();
        assert_eq!(times, [Tick(0), Tick(12)]);
    }

    #[test]
    fn arrows_end_as_their_messages_did() {
        let index = small_run().index();
        let panel = finite_panel(&index, &[], &Responses::new(index.recording().operations()));
        let diagram = SpaceTime {
            panel: &panel,
            actions: &faults(&index),
            n_servers: 3,
            n_clients: 2,
            window: Window::whole(&index),
            until: index.end(),
            width: 700.0,
        };

        let end = |hop: &MessageHop| diagram.ends(hop).expect("two lanes")[1];
        let fates = panel.hops.iter().map(|hop| match diagram.arrow(hop).expect("two lanes") {
            arrow if arrow.ends_with(CROSS) => "lost",
            _ if Some(end(hop).1) == diagram.y(hop.to) => "arrived",
            _ => "open",
        });
        assert_eq!(fates.collect::<Vec<_>>(), ["arrived", "arrived", "lost", "arrived", "lost", "open", "arrived"]);
        assert_eq!(end(&panel.hops[3]).0, diagram.x(ms(9)), "it was held");
        assert_eq!(end(&panel.hops[2]).0, diagram.x(ms(4)), "lost at the midpoint");
        assert_eq!(diagram.partitions().count(), 1);
    }
}
