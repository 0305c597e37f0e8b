//! Labels that name what is happening in the picture, such as "stale read". Pressing one opens its definition.

use yew::prelude::*;

use super::draw::text_width;
use super::layout::{ClusterLayout, PictureStyle};
use super::rift::RiftState;
use super::snapshot::ClusterSnapshot;
use super::view_model::{Participant, Speech};
use crate::shapes::{Point, bezier_point, coord, translate};

pub const STALE_READ: Term = Term { text: "stale read", id: "stale-read", tone: Tone::Anomaly };
pub const STALE_BALANCE: Term = Term { text: "stale balance", ..STALE_READ };
pub const MISSED_OWN_WRITE: Term = Term { text: "missed own write", id: "read-your-writes", tone: Tone::Anomaly };
pub const LOST_WRITE: Term = Term { text: "lost write", id: "lost-write", tone: Tone::Anomaly };
pub const TIMEOUT: Term = Term { text: "timeout", id: "time-out", tone: Tone::Failure };
pub const REFUSAL: Term = Term { text: "refusal", id: "refused-request", tone: Tone::Failure };
pub const NON_MONOTONIC_READ: Term = Term { text: "non-monotonic read", id: "monotonic-reads", tone: Tone::Anomaly };
pub const NEW_OLD_INVERSION: Term = Term { text: "new-old inversion", id: "linearizable", tone: Tone::Anomaly };
pub const SPLIT_BRAIN: Term = Term { text: "split brain", id: "split-brain", tone: Tone::Anomaly };
pub const WRITE_CONFLICT: Term = Term { text: "write conflict", id: "write-conflict", tone: Tone::Highlight };
pub const PARTITION: Term = Term { text: "network partition", id: "network-partition", tone: Tone::Plain };
pub const SIBLINGS: Term = Term { text: "siblings", id: "sibling", tone: Tone::Highlight };
pub const CRASH: Term = Term { text: "crash fault", id: "crash", tone: Tone::Plain };

/// A glossary term as a label shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Term {
    pub text: &'static str,
    /// The id in `content/glossary.toml`.
    pub id: &'static str,
    pub tone: Tone,
}

/// The colour of a label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    Plain,
    /// Yellow: look here.
    Highlight,
    /// Dark: a request failed.
    Failure,
    /// Red: a guarantee was violated.
    Anomaly,
}

/// The part of the picture that a label belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Anchor {
    Client(u8),
    Server(u8),
    /// A link, by its index in the layout.
    Link(usize),
    /// A rift, by its index in the layout.
    Rift(usize),
}

/// A term at a part of the picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Label {
    pub term: &'static Term,
    pub anchor: Anchor,
}

/// Returns the labels to show: the lab's own, the clients', and one each for a crash and a partition. Each part of the
/// picture gets at most one.
pub fn visible_labels(
    own: &[Label],
    layout: &ClusterLayout,
    snapshot: &ClusterSnapshot,
    speeches: &[Speech],
) -> Vec<Label> {
    let of_clients = (0..).zip(speeches).filter_map(|(client, speech)| Some((speech.term?, Anchor::Client(client))));
    let crashed = (0..).zip(&snapshot.servers).find(|(_, server)| server.is_down);
    let crash = crashed.map(|(server, _)| (&CRASH, Anchor::Server(server)));
    let is_severing = |link: &usize| {
        snapshot.is_link_down.get(*link) == Some(&true)
            && snapshot.shows_link(layout, *link)
            && !has_detour(layout, snapshot, *link)
    };
    let partition = (0..layout.links.len()).rfind(is_severing).map(|link| (&PARTITION, Anchor::Link(link)));
    // A fault line's sides have headings, which leave no room for its name.
    let has_headings = |state: &RiftState| layout.style == PictureStyle::Sides && *state == RiftState::Open;
    let rifts = snapshot.rifts.iter().enumerate().filter(|(_, state)| !has_headings(state));
    let rifts = rifts.filter_map(|(nth, state)| Some((state.term()?, Anchor::Rift(nth))));
    let mut all = own.to_vec();
    for (term, anchor) in of_clients.chain(crash).chain(partition).chain(rifts) {
        if all.iter().all(|label| label.anchor != anchor) {
            all.push(Label { term, anchor });
        }
    }
    all
}

/// Returns whether a link joins two servers that can also reach each other through other running servers.
fn has_detour(layout: &ClusterLayout, snapshot: &ClusterSnapshot, link: usize) -> bool {
    let Some((from @ Participant::Server(_), to)) = layout.links.get(link).map(|link| link.ends) else { return false };
    let is_running = |end| matches!(end, Participant::Server(nth) if snapshot.servers.get(usize::from(nth)).is_some_and(|it| !it.is_down));
    let working =
        || layout.links.iter().map(|link| link.ends).zip(&snapshot.is_link_down).filter(|(_, is_down)| !**is_down);
    let mut reached = vec![from];
    while let Some(next) = working()
        .flat_map(|((one, other), _)| [(one, other), (other, one)])
        .find_map(|(near, far)| (reached.contains(&near) && is_running(far) && !reached.contains(&far)).then_some(far))
    {
        reached.push(next);
    }
    reached.contains(&to)
}

/// Renders labels at their anchors. Unless `is_interactive`, they are plain text.
pub fn render_labels(labels: &[Label], layout: &ClusterLayout, is_interactive: bool) -> Html {
    let font_size = layout.small_font();
    let pills = placed(labels, layout).into_iter().map(|PlacedLabel { term, from_x, at }| {
        pill(term, (from_x.midpoint(at.0), at.1), font_size, layout.size.0, is_interactive)
    });
    html! { <g>{ for pills }</g> }
}

/// A label that belongs to everything from `from_x` to the point `at`.
struct PlacedLabel {
    term: &'static Term,
    from_x: f64,
    at: Point,
}

/// Places the labels. Neighbours in a row share one if their equal labels would overlap.
fn placed(labels: &[Label], layout: &ClusterLayout) -> Vec<PlacedLabel> {
    let mut placed: Vec<PlacedLabel> = Vec::new();
    for &Label { term, anchor } in labels {
        let Some(at) = position(anchor, layout) else { continue };
        let width = text_width(term.text, layout.small_font()) + layout.small_font() * 1.2;
        let overlaps = |last: &PlacedLabel| last.at.1 == at.1 && (at.0 - last.at.0).abs() < width;

        match placed.last_mut() {
            Some(last) if layout.style.is_row() && last.term == term && overlaps(last) => last.at = at,
            _ => placed.push(PlacedLabel { term, from_x: at.0, at }),
        }
    }
    placed
}

/// Returns the centre of the label at an anchor, or `None` if the layout does not draw that part.
pub(super) fn position(anchor: Anchor, layout: &ClusterLayout) -> Option<Point> {
    if let Some((_, spot)) = layout.label_spots.iter().find(|(other, _)| *other == anchor) {
        return *spot;
    }
    let (x, y) = match anchor {
        Anchor::Client(client) => {
            let bubble = (*layout.clients.get(usize::from(client))?)?.bubble;
            let is_above = bubble.corner.1 > 32.0 && bubble.tail.1 >= bubble.corner.1;
            (
                bubble.corner.0 + bubble.size.0 / 2.0,
                bubble.corner.1 + if is_above { -19.0 } else { bubble.size.1 + 15.0 },
            )
        }
        Anchor::Server(server) => {
            layout.servers.get(usize::from(server)).map(|rect| (rect.centre.0, rect.bottom() + 3.0))?
        }
        Anchor::Rift(rift) => layout.rifts.get(rift)?.label?,
        Anchor::Link(link) => {
            let (x, y) = bezier_point(layout.links.get(link)?.curve, 0.5);
            (x, y + if y < layout.size.1 / 2.0 { -34.0 } else { 34.0 })
        }
    };
    Some((x, y.min(layout.size.1 - 14.0).max(14.0)))
}

/// Renders a label centred at `(x, y)`, moved sideways if it would leave a picture of width `max_x`.
pub fn term_label(term: &Term, at: Point, font_size: f64, max_x: f64) -> Html {
    let is_interactive = true;
    pill(term, at, font_size, max_x, is_interactive)
}

/// Like [`term_label`]. Unless `is_interactive`, it is plain text.
pub fn pill(term: &Term, (x, y): Point, font_size: f64, max_x: f64, is_interactive: bool) -> Html {
    let text_width = term.text.chars().count() as f64 * font_size * 0.475;
    let height = font_size * 1.75;
    let width = text_width + font_size * if is_interactive { 2.5 } else { 1.2 };
    let left = (x - width / 2.0).min(max_x - width - 3.0).max(3.0);
    let mark_x = coord(width - height / 2.0);
    let tone = ["plain", "highlight", "failure", "anomaly"][term.tone as usize];
    html! {
        <g class={classes!("term-label", tone)} role={is_interactive.then_some("button")}
            tabindex={is_interactive.then_some("0")} data-term={is_interactive.then_some(term.id)}
            aria-label={is_interactive.then(|| format!("{}: show the definition", term.text.trim_end()))}
            transform={translate((left, y))}>
            <rect x="0" y={coord(-height / 2.0)} width={coord(width)} height={coord(height)} rx={coord(height / 2.0)} />
            <text x={coord(font_size * 0.6 + text_width / 2.0)} y={coord(font_size * 0.34)} font-size={coord(font_size)}>{ term.text }</text>
            if is_interactive {
                <circle cx={mark_x.clone()} r={coord(font_size * 0.56)} />
                <text class="question-mark" x={mark_x} y={coord(font_size * 0.33)} font-size={coord(font_size)}>{ "?" }</text>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shared_label_is_in_the_glossary() {
        for term in [STALE_READ, LOST_WRITE, TIMEOUT, PARTITION, CRASH] {
            assert!(faultline_platform::content::terms().iter().any(|it| it.id == term.id), "{}", term.id);
        }
    }
}
