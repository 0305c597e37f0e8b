//! The space-time diagram of a live run's last moments, with a lane for each client and server.

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::view_model::{Expression, MessageHop, Panel, Participant, ServerView, Speech, TimeSeries};
use faultline_viz::shapes::{arrowhead, coord};
use faultline_viz::strings::format_time_rounded;
use yew::prelude::*;

/// The interval that the diagram shows, for a time scale of 1.
const WINDOW: Tick = Tick::from_millis(45);

/// The distance between two lanes, and the width of their names, in SVG units.
const LANE: f64 = 34.0;
const LEFT: f64 = 52.0;
const RIGHT_MARGIN: f64 = 8.0;
/// The room below the lanes for the times.
const FOOTER_HEIGHT: f64 = 30.0;
const WIDE_WIDTH: f64 = 620.0;
const NARROW_WIDTH: f64 = 340.0;

const OUTAGE_WIDTH_MIN: f64 = 6.0;
/// An outage must be wider than this to be labelled.
const OUTAGE_LABEL_WIDTH: f64 = 42.0;
/// The least distance from the middle of a client's words to the right edge.
const REMARK_MARGIN: f64 = 34.0;
/// A cross around the current point of a path.
const CROSS: &str = "m-5-5l10 10m0-10-10 10";

/// One system's diagram.
pub struct LiveDiagram<'a> {
    system: &'a Panel,
    layout: &'a ClusterLayout,
    /// From top to bottom.
    lanes: Vec<Participant>,
    is_narrow: bool,
    width: f64,
    /// The time at the left edge.
    from: Tick,
    window: Tick,
    playhead: Tick,
}

impl<'a> LiveDiagram<'a> {
    pub fn new(system: &'a Panel, layout: &'a ClusterLayout, playhead: Tick, time_scale: u64, is_narrow: bool) -> Self {
        let window = Tick(WINDOW.0 * time_scale);
        LiveDiagram {
            system,
            layout,
            lanes: lanes(layout),
            is_narrow,
            width: if is_narrow { NARROW_WIDTH } else { WIDE_WIDTH },
            from: Tick(playhead.0.saturating_sub(window.0)),
            window,
            playhead,
        }
    }

    /// Renders the outages, messages and remarks of the latest window of time, with a lane for each participant.
    pub fn view(&self) -> Html {
        let LiveDiagram { system, width, from, window, playhead, .. } = *self;
        let height = LANE * self.lanes.len() as f64 + FOOTER_HEIGHT;
        let time_labels_y = height - 3.0;

        let lanes = self.lanes.iter().map(|participant| self.lane(*participant));
        let outages = (0..).zip(&system.servers).flat_map(|(server, views)| {
            downtimes(views, [from, playhead]).into_iter().filter_map(move |span| self.outage(server, span))
        });
        let arrows = system.hops_near(playhead, window).filter_map(|(_, hop)| self.arrow(hop));
        let remarks = (0..).zip(&system.speech).flat_map(|(client, speech)| {
            new_words(speech, [from, playhead]).filter_map(move |at| self.remark(client, at))
        });

        html! {
            <figure class="message-diagram">
                <figcaption>{ system.title }</figcaption>
                <svg class="people-picture" role="img" viewBox={format!("0 0 {} {}", coord(width), coord(height))}
                    aria-label="The latest messages over time. The log describes their results in words.">
                    <g>{ for lanes }</g>
                    <g>{ for outages }</g>
                    <g>{ for arrows }</g>
                    <g>{ for remarks }</g>
                    <text class="start soft" x={coord(LEFT)} y={coord(time_labels_y)} font-size="14">
                        { format_time_rounded(from) }
                    </text>
                    <text class="end soft" x={coord(width)} y={coord(time_labels_y)} font-size="14">
                        { format_time_rounded(from + window) }
                    </text>
                </svg>
            </figure>
        }
    }

    fn x(&self, at: Tick) -> f64 {
        LEFT + (at.0 - self.from.0) as f64 / self.window.0 as f64 * (self.width - LEFT - RIGHT_MARGIN)
    }

    fn y(&self, participant: Participant) -> Option<f64> {
        let index = self.lanes.iter().position(|lane| *lane == participant)?;
        Some(LANE * (index as f64 + 0.7))
    }

    fn lane(&self, participant: Participant) -> Html {
        let y = self.y(participant).unwrap_or_default();
        html! {
            <g>
                <text class="start" y={coord(y + 5.0)} font-size="15">{ self.layout.name(participant) }</text>
                <path class="cable" d={format!("M{} {}H{}", coord(LEFT), coord(y), coord(self.width))} />
            </g>
        }
    }

    fn outage(&self, server: u8, [start, end]: [Tick; 2]) -> Option<Html> {
        let left = self.x(start);
        let right = self.x(end).max(left + OUTAGE_WIDTH_MIN);
        let y = self.y(Participant::Server(server))?;
        let label = if right - left > OUTAGE_LABEL_WIDTH { "down" } else { "" };

        Some(html! {
            <g class="outage">
                <path d={format!("M{} {}H{}v16H{}z", coord(left), coord(y - 8.0), coord(right), coord(left))} />
                <text class="start" x={coord(left + 5.0)} y={coord(y + 4.5)} font-size="13">{ label }</text>
            </g>
        })
    }

    /// Draws a message as far as it has travelled.
    fn arrow(&self, hop: &MessageHop) -> Option<Html> {
        let ends = hop.lost.unwrap_or(hop.due).min(self.playhead);
        let is_lost = hop.lost == Some(ends);
        let start_y = self.y(hop.from)?;
        let progress = ends.0.checked_sub(hop.sent.0)? as f64 / (hop.due.0 - hop.sent.0).max(1) as f64;
        let rise = self.y(hop.to)? - start_y;

        // A loss is marked just before its receiver's lane, where it cannot seem to happen at a third participant.
        let risen = if is_lost { rise - (LANE / 2.0).copysign(rise) } else { rise * progress.min(1.0) };
        let start_x = self.x(hop.sent);
        let end_x = coord(self.x(ends));
        let end_y = coord(start_y + risen);
        let tip = if is_lost { CROSS.to_owned() } else { arrowhead(self.x(hop.due.max(self.from)) - start_x, rise) };

        let d = format!("M{} {}L{end_x} {end_y}{tip}", coord(start_x), coord(start_y));
        Some(html! { <path class={if hop.is_write { "trail write" } else { "trail" }} {d} /> })
    }

    /// Draws what a client begins to say at `at`.
    fn remark(&self, client: u8, at: Tick) -> Option<Html> {
        let speech = self.system.speech.get(usize::from(client))?.at(at)?;
        let is_result = self.system.requests.latest_of(client, at).is_some_and(|request| !request.is_pending(at));

        // A phone has room only for the results.
        if self.is_narrow && !is_result {
            return None;
        }

        // The first client's lane is at the top, and the other clients' lanes are at the bottom.
        let y = self.y(Participant::Client(client))? + if client == 0 { -7.0 } else { 17.0 };
        let x = self.x(at).min(self.width - REMARK_MARGIN);
        let class = classes!((!is_result).then_some("soft"), (speech.expression == Expression::Bad).then_some("wrong"));
        Some(html! { <text {class} x={coord(x)} y={coord(y)} font-size="14">{ words(speech) }</text> })
    }
}

/// Returns the first client, the servers, and then the other clients.
fn lanes(layout: &ClusterLayout) -> Vec<Participant> {
    let present = (0..).zip(&layout.clients).filter(|(_, slot)| slot.is_some());
    let mut clients = present.map(|(nth, _)| Participant::Client(nth));
    let servers = (0..layout.servers.len() as u8).map(Participant::Server);
    clients.next().into_iter().chain(servers).chain(clients).collect()
}

fn words(speech: &Speech) -> String {
    let values = speech.cards.iter().flatten().map(|card| format!(" {}", card.value));
    speech.text.to_owned() + &values.collect::<String>()
}

/// Returns the moments between two times at which a client's words change, and not only their look.
fn new_words(speech: &TimeSeries<Speech>, [from, until]: [Tick; 2]) -> impl Iterator<Item = Tick> {
    let before = |at: Tick| speech.at(Tick(at.0.checked_sub(1)?));
    speech.times().filter(move |at| (from..=until).contains(at) && before(*at).map(words) != speech.at(*at).map(words))
}

/// Returns the intervals between two times in which a server is down.
fn downtimes(views: &TimeSeries<ServerView>, [from, until]: [Tick; 2]) -> Vec<[Tick; 2]> {
    let mut spans = Vec::new();
    let mut since = None;
    for at in std::iter::once(from).chain(views.times().filter(|at| from < *at && *at <= until)) {
        if views.at(at).is_some_and(|server| server.is_down) {
            since = since.or(Some(at))
        } else {
            spans.extend(since.take().map(|since| [since, at]))
        }
    }
    spans.extend(since.map(|since| [since, until]));
    spans
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downtimes_are_cut_to_the_window() {
        let mut views = TimeSeries::default();
        for (at, is_down) in [(0, false), (10, true), (30, false), (50, true), (90, false)] {
            views.push(Tick(at), ServerView { is_down, ..ServerView::default() });
        }
        assert_eq!(downtimes(&views, [Tick(20), Tick(60)]), [[Tick(20), Tick(30)], [Tick(50), Tick(60)]]);
        assert_eq!(downtimes(&views, [Tick(40), Tick(50)]), [[Tick(50); 2]], "a crash in a paused run");
    }

    #[test]
    fn words_that_are_said_again_get_no_second_label() {
        use faultline_viz::cluster::view_model::ValueStyle;
        let mut speech = TimeSeries::default();
        for (at, text, mood) in
            [(0, "Write", Expression::Calm), (10, "Write", Expression::Bad), (12, "Saved", Expression::Good)]
        {
            speech.push(Tick(at), Speech::with_value(text, 7, ValueStyle::Latest, mood));
        }
        assert_eq!(new_words(&speech, [Tick(0), Tick(20)]).collect::<Vec<_>>(), [Tick(0), Tick(12)]);
    }
}
