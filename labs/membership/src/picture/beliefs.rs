//! Draws a cluster in which each server shows what it believes about one of them.

use faultline_model::protocols::membership::{Belief, State};
use faultline_viz::shapes::{
    self, SMALL, Tone, along, chip, curve_path, picture_size, rounded_rect, straight, stroke, text,
};
use yew::prelude::*;

use super::focus::Focus;
use super::inputs::{Inputs, ServerPlace, link_fault};
use super::messages::messages;
use super::ring::{Ring, Scale};
use super::tally::tally;
use super::{Style, tone_of};
use crate::run::observations::{WatchVerdict, name};

/// A server's box that is taller than this has larger text.
const ROOMY_HEIGHT: i32 = 50;

pub fn beliefs_picture(focus: Focus, style: Style, inputs: &Inputs, label: String) -> Html {
    let n = focus.record.protocol.n;
    let ring = Ring::new(n, focus.subject, style.is_narrow);
    let is_numbered = style.shows_incarnations || focus.belief(focus.subject).incarnation > 0;
    let scene = BeliefRing { focus, ring: &ring, inputs, is_narrow: style.is_narrow, is_numbered };
    let [arrows, labels] = messages(focus, &ring);
    let content = html! {
        <g class="beliefs">
            <g>{ for focus.observers().map(|observer| scene.spoke(observer)) }</g>
            { arrows }
            <g>{ for scene.partition_line() }</g>
            <g>{ for (0..n).map(|server| scene.server(server)) }</g>
            <g>{ for focus.observers().map(|observer| scene.handle(observer)) }</g>
            <g aria-hidden="true">{ labels }{ tally(focus, style.is_narrow) }</g>
        </g>
    };
    shapes::picture(picture_size(style.is_narrow), label, inputs.are_offered(), content)
}

/// Returns a belief as one word.
pub fn state_word(state: State) -> &'static str {
    match state {
        State::Alive => "alive",
        State::Suspected => "suspect",
        State::Dead => "dead",
    }
}

struct BeliefRing<'a> {
    focus: Focus<'a>,
    ring: &'a Ring,
    inputs: &'a Inputs,
    is_narrow: bool,
    /// Whether incarnation numbers are shown.
    is_numbered: bool,
}

impl BeliefRing<'_> {
    fn spoke(&self, observer: u8) -> Html {
        let [from, to] = self.ring.wire(observer, self.focus.subject, 0);
        stroke("thin dashed", curve_path(straight(from, to)), Tone::Paper)
    }

    /// Draws the handle of an observer's link to the subject. In the largest clusters, only a fault has room.
    fn handle(&self, observer: u8) -> Html {
        let link = [observer, self.focus.subject];
        let centre = self.ring.handle(observer);
        match self.ring.scale {
            Scale::Large => self.inputs.link(self.focus.faults, link, centre, 32),
            Scale::Medium => self.inputs.link(self.focus.faults, link, centre, 24),
            Scale::Small => link_fault(self.focus.faults, link, centre).unwrap_or_default(),
        }
    }

    /// Draws the line of a partition into two groups of neighbours. A server alone has the marks on its links instead.
    fn partition_line(&self) -> Option<Html> {
        let n = self.focus.record.protocol.n;
        let faults = self.focus.faults;
        let ends: Vec<u8> = (0..n).filter(|server| faults.is_cut([*server, (server + 1) % n])).collect();
        let [first, last] = ends[..] else { return None };
        let (inside, outside): (Vec<u8>, Vec<u8>) = (0..n).partition(|server| (first + 1..=last).contains(server));
        let is_divided = inside.iter().all(|one| outside.iter().all(|other| faults.is_cut([*one, *other])));
        if !is_divided || inside.len().min(outside.len()) < 2 || self.ring.scale != Scale::Large {
            return None;
        }
        let gaps = [first, last].map(|server| along(self.ring.wire(server, (server + 1) % n, 0), 50));
        let line = stroke("thick dashed", curve_path(straight(along(gaps, -12), along(gaps, 112))), Tone::Red);
        Some(html! { <>{ line }{ chip(along(gaps, 80), [62, 17], Tone::Red, SMALL, "partition") }</> })
    }

    fn server(&self, server: u8) -> Html {
        let faults = self.focus.faults;
        let centre = self.ring.centre(server);
        let size = self.ring.size(server);
        let is_subject = server == self.focus.subject;
        let place = ServerPlace { centre, size, has_menu: is_subject || self.ring.scale == Scale::Large };
        let verdict = if is_subject { None } else { self.focus.verdict(server) };

        if self.ring.scale == Scale::Small && !is_subject {
            return self.inputs.server_button(faults, server, centre, size, sign(server, verdict, place));
        }
        let content = match verdict {
            Some(verdict) => self.observer(server, verdict, place),
            None => self.status(server, place),
        };
        self.inputs.server(faults, server, place, content)
    }

    /// Draws what the subject or a crashed server is really doing.
    fn status(&self, server: u8, ServerPlace { centre: [x, y], size: [_, height], .. }: ServerPlace) -> Html {
        let faults = self.focus.faults;
        let is_down = faults.is_down(server);
        let status = if is_down {
            "crashed".to_owned()
        } else {
            self.numbered(if faults.is_slow(server) { "slow" } else { "running" }, server)
        };
        let status_size = if height > ROOMY_HEIGHT { 14 } else { SMALL };

        html! {
            <>
                { text("", [x, y - 1], height * 2 / 5, name(server)) }
                { text(if is_down { "red" } else { "pen" }, [x, y + height / 2 - 6], status_size, status) }
            </>
        }
    }

    /// Appends the incarnation number that `observer` knows, if those are shown.
    fn numbered(&self, label: &str, observer: u8) -> String {
        if self.is_numbered {
            format!("{label} #{}", self.focus.belief(observer).incarnation)
        } else {
            label.to_owned()
        }
    }

    fn observer(&self, server: u8, verdict: WatchVerdict, place: ServerPlace) -> Html {
        let ServerPlace { centre: [x, y], size: [width, height], .. } = place;
        let is_roomy = height > ROOMY_HEIGHT;
        let left = x - width / 2 + 5;
        let baseline = y - height / 2 + if is_roomy { 18 } else { 14 };
        let remark = if self.focus.faults.is_slow(server) {
            "(slow)"
        } else if self.ring.scale == Scale::Large {
            "thinks"
        } else {
            ""
        };

        let belief = self.focus.belief(server);
        let font_size = if is_roomy && !self.is_numbered { 14 } else { SMALL };
        let chip_size @ [chip_width, chip_height] = [width - 6, height * 2 / 5];
        let chip_y = y + height / 2 - chip_height / 2 - 3;
        let timer = self.timer(belief, [x - chip_width / 2, chip_y - chip_height / 2 - 4], chip_width);

        html! {
            <>
                { text("start", [left, baseline], if is_roomy { 16 } else { 13 }, name(server)) }
                <g class={Tone::Ghost.class()}>{ text("start toned", [left + 13, baseline], SMALL, remark) }</g>
                { chip([x, chip_y], chip_size, tone_of(verdict), font_size, &self.belief_label(server, belief)) }
                <g>{ for timer }</g>
            </>
        }
    }

    /// Words an observer's belief, as fully as its box has room for.
    fn belief_label(&self, observer: u8, belief: Belief) -> String {
        let word = state_word(belief.state);
        match self.ring.scale {
            Scale::Large if self.is_narrow && self.is_numbered => self.numbered(word, observer),
            Scale::Large => self.numbered(&format!("{} {word}", name(self.focus.subject)), observer),
            _ => word.to_owned(),
        }
    }

    /// Draws the bar that runs out when a suspect is declared dead.
    fn timer(&self, belief: Belief, corner: [i32; 2], width: i32) -> Option<Html> {
        let suspicion = belief.suspicion?;
        let left = suspicion.until.0.saturating_sub(self.focus.at.0);
        let whole = (suspicion.until - suspicion.since).0.max(left).max(1);
        Some(rounded_rect(Tone::Solid, corner, [(width as u64 * left / whole) as i32, 2], 0))
    }
}

/// Draws a server of the largest clusters: its name, with a sign for its belief.
fn sign(server: u8, verdict: Option<WatchVerdict>, place: ServerPlace) -> Html {
    let sign = match verdict {
        None | Some(WatchVerdict::Alive) => "",
        Some(WatchVerdict::Suspected) => "?",
        Some(WatchVerdict::Dead | WatchVerdict::FalsePositive) => "×",
    };
    chip(place.centre, place.size, verdict.map_or(Tone::Ghost, tone_of), 13, &format!("{}{sign}", name(server)))
}
