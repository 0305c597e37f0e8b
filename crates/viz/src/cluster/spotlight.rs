//! Lights the participants of one moment in a picture, and dims the rest.

use faultline_model::analysis::explain::{Fact, Moment, Needs, Reason, Replies, RunFacts};
use faultline_model::protocols::quorum_system::members;
use yew::prelude::*;

use super::hops::to_participant;
use super::labels::{self, Anchor, Label, Term, Tone};
use super::layout::{Bubble, ClientSlot, ClusterLayout};
use super::view_model::Participant;
use crate::shapes::{Rect, curve_path, rounded_rect};

/// The room around a lit box, for its badges and notes.
const MARGIN: f64 = 13.0;

/// What a moment lights.
#[derive(Debug, Clone, PartialEq)]
pub struct Spotlight {
    /// The index of the system.
    pub system: usize,
    /// The set of servers that the moment is about. Each gets the tag.
    pub servers: u32,
    pub tag: &'static Term,
    /// Those with whom these servers exchanged messages.
    pub peers: Vec<Participant>,
}

const MISSED: Term = tag("missed it");
const ERASED: Term = tag("lost it");
const UNAPPLIED: Term = tag("not applied");
const UNHEARD: Term = tag("not heard");
const CONFIRMED: Term = tag("confirmed");
const REPLIED: Term = tag("replied");
const STORED: Term = tag("has it");
const ASKED: Term = tag("asked");
const ELECTED: Term = tag("new leader");
const CANDIDATE: Term = tag("candidate");
const DEPOSED: Term = tag("stepped down");
const DISCARDED: Term = tag("discarded it");
const LAST_COPY: Term = tag("last copy");

const fn tag(text: &'static str) -> Term {
    Term { text, id: "", tone: Tone::Highlight }
}

/// Returns the tag of the servers that a fact is about.
fn tag_of(fact: &Fact) -> &'static Term {
    let is_alone = |replies: &Replies| replies.coordinator.is_some_and(|server| replies.servers == 1 << server);
    match fact {
        Fact::Missed(misses) if misses.iter().any(|miss| miss.is_reply || miss.reason == Reason::Unconfirmed) => {
            &UNHEARD
        }
        Fact::Missed(misses) if misses.iter().all(|miss| miss.reason == Reason::Erased) => &ERASED,
        Fact::Missed(misses)
            if misses.iter().all(|miss| matches!(miss.reason, Reason::Unapplied | Reason::NotKept)) =>
        {
            &UNAPPLIED
        }
        Fact::Missed(misses) if misses.iter().all(|miss| miss.reason == Reason::Outranked) => &DISCARDED,
        Fact::Missed(_) => &MISSED,
        Fact::Acknowledged(_) => &CONFIRMED,
        Fact::Failed { replies, .. } | Fact::Answered { replies, .. } if is_alone(replies) => &ASKED,
        // The leader is among these servers, and it is the one that has not replied.
        Fact::Failed { replies: Replies { needs: Needs::Followers(_) | Needs::InSync(_), .. }, .. } => &STORED,
        Fact::Failed { .. } | Fact::Answered { .. } => &REPLIED,
        Fact::Elected { .. } => &ELECTED,
        Fact::Candidacy { .. } => &CANDIDATE,
        Fact::Deposed { .. } => &DEPOSED,
        Fact::Overwritten { .. } => &DISCARDED,
        _ => &LAST_COPY,
    }
}

impl Spotlight {
    pub fn new(system: usize, facts: &RunFacts, moment: &Moment) -> Spotlight {
        let client = Participant::Client(facts.operation(moment.op).client);
        let peers = match &moment.fact {
            Fact::Missed(misses) => misses.iter().filter_map(|miss| miss.peer).map(to_participant).collect(),
            Fact::Acknowledged(replies) | Fact::Failed { replies, .. } | Fact::Answered { replies, .. } => {
                replies.coordinator.map(Participant::Server).into_iter().chain([client]).collect()
            }
            Fact::Candidacy { leader: peer, .. } | Fact::Deposed { candidate: peer, .. } => {
                vec![Participant::Server(*peer)]
            }
            _ => vec![client],
        };
        Spotlight { system, servers: moment.fact.servers(), tag: tag_of(&moment.fact), peers }
    }

    pub fn lights(&self, participant: Participant) -> bool {
        let is_subject = matches!(participant, Participant::Server(server) if self.servers >> server & 1 == 1);
        is_subject || self.peers.contains(&participant)
    }

    fn lights_link(&self, (one, other): (Participant, Participant)) -> bool {
        let leads_to_peer = || self.peers.contains(&one) || self.peers.contains(&other);
        self.lights(one) && self.lights(other) && leads_to_peer()
    }

    /// Returns the tags, and those of a picture's `labels` that belong to a lit client.
    pub fn labels(&self, labels: &[Label]) -> Vec<Label> {
        let is_kept =
            |label: &&Label| matches!(label.anchor, Anchor::Client(client) if self.lights(Participant::Client(client)));
        let tags = members(self.servers).map(|server| Label { term: self.tag, anchor: Anchor::Server(server) });
        labels.iter().filter(is_kept).copied().chain(tags).collect()
    }

    /// Dims a cluster's drawing, apart from the lit participants and the links to their peers.
    pub fn apply(&self, layout: &ClusterLayout, drawing: Html) -> Html {
        let mut boxes: Vec<Rect> = Vec::new();
        for (server, rect) in (0..).zip(&layout.servers) {
            if self.lights(Participant::Server(server)) {
                boxes.push(server_box(*rect, layout));
                boxes.extend(layout.arms.iter().filter(|arm| arm.overlaps(*rect, (0.0, 0.0))));
            }
        }
        for (client, slot) in (0..).zip(&layout.clients) {
            if let Some(slot) = slot
                && self.lights(Participant::Client(client))
            {
                boxes.extend(client_boxes(slot));
            }
        }

        let links = layout.links.iter().filter(|link| self.lights_link(link.ends)).map(|link| curve_path(link.curve));
        dimmed(drawing, &boxes, links.collect())
    }
}

/// Returns a box around a server and its badges.
fn server_box(rect: Rect, layout: &ClusterLayout) -> Rect {
    let (width, height) = rect.size;
    if layout.style.is_row() {
        return Rect::new(rect.centre, (width + 6.0, height + 2.0 * MARGIN));
    }
    let room = if height < 40.0 { 4.0 } else { MARGIN };
    Rect::new(rect.centre, (width + 2.0 * MARGIN, height + room))
}

/// Returns a box around a client's avatar, and one around its bubble.
fn client_boxes(slot: &ClientSlot) -> [Rect; 2] {
    let avatar = Rect::new(slot.at, (104.0 * slot.scale + 16.0, 104.0 * slot.scale + 44.0));
    let Bubble { corner: (left, top), size: (width, height), .. } = slot.bubble;
    let bubble = Rect::new((left + width / 2.0, top + height / 2.0), (width + 20.0, height + 20.0));
    [avatar, bubble]
}

/// Dims a drawing, apart from `boxes` and a band along `path`.
pub fn dimmed(drawing: Html, boxes: &[Rect], path: String) -> Html {
    let hole = |rect: &Rect| rounded_rect("", (rect.left(), rect.top()), rect.size, 8);
    html! {
        <g>
            <mask id="spotlight" maskUnits="userSpaceOnUse" x="-99" y="-99" width="1999" height="1999">
                <rect class="shade" x="-99" y="-99" width="1999" height="1999" />
                <g>{ for boxes.iter().map(hole) }</g>
                <path d={path} />
            </mask>
            <g mask="url(#spotlight)">{ drawing }</g>
        </g>
    }
}

/// Renders a tag below a box, in a picture of this width.
pub fn tag_below(spotlight: &Spotlight, rect: Rect, font_size: f64, width: f64) -> Html {
    let is_interactive = false;
    labels::pill(spotlight.tag, (rect.centre.0, rect.bottom() + 5.0), font_size, width, is_interactive)
}
