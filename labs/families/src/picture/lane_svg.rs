//! Draws one lane: its servers, the arrows between them, and its clients.

use faultline_ui::icon;
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::goods::{good, placed};
use faultline_viz::shapes::{
    self, SMALL, Tone, arrow, chip, curve_path, disc, rect, rounded_rect, server_box_with_overshoot, stroke, text,
    toned_glyph,
};
use yew::prelude::*;

use super::geometry::{Geometry, SERVER_HEIGHT, along, chip_width, fitted, middle, top};
use super::view_model::{ArrowFrame, Client, ComparisonFrame, Item, LaneFrame, Role, Server, Status};
use super::words::{self, Wording};
use crate::strings::family;

/// The width of the bar that grows while a client waits, and the number of hops that fill it.
const BAR_WIDTH: i32 = 46;
const BAR_HOPS: u64 = 6;
/// The space between two items of a server.
const ITEM_GAP: i32 = 2;
/// The size of the milk and the eggs, and their distance from the middle of a server.
const GOOD_PERCENT: i32 = 68;
const GOOD_OFFSET: i32 = 15;

/// A lane with its place in the picture.
pub struct LaneView<'a> {
    pub frame: &'a ComparisonFrame<'a>,
    pub geometry: Geometry,
    pub index: i32,
}

impl LaneView<'_> {
    fn lane(&self) -> &LaneFrame<'_> {
        &self.frame.lanes[self.index as usize]
    }

    pub fn view(&self) -> Html {
        let lane = self.lane();
        html! {
            <g class="lane">
                { stroke("thin", format!("M0 {}H{}", top(self.index), self.geometry.width), Tone::Paper) }
                { text("start haloed", [5, top(self.index) + 15], 13, family(lane.family)) }
                <g>{ for (0..).zip(&lane.servers).map(|(server, view)| self.server(server, view)) }</g>
                <g>{ for lane.arrows.iter().map(|arrow| self.arrow(arrow)) }</g>
                { for [0, 1].map(|site| html! { <g>{ self.wire(site) }{ self.client(site) }</g> }) }
            </g>
        }
    }

    fn server(&self, server: u8, Server { role, items, .. }: &Server) -> Html {
        let [x, y] = [self.geometry.server_x(server), middle(self.index)];
        let width = self.geometry.server_width;
        let band = |tone| chip([x, y - 12], [width, 15], tone, SMALL, words::role(*role));
        let heading = match role {
            Role::Leader => band(Tone::Solid),
            Role::StaleLeader | Role::Siblings => band(Tone::Lit),
            Role::Merged => band(Tone::Wash),
            _ => text("soft", [x, y - 7], SMALL, words::role(*role)),
        };
        html! {
            <g>
                <g class={classes!("server", (*role == Role::Down).then_some("down"))}>
                    { server_box_with_overshoot([x, y], [width, SERVER_HEIGHT], if width < 82 { 0 } else { 2 }) }
                </g>
                { heading }
                <g class={classes!("cart", (*role == Role::Down).then_some("faded"))}>{ cart(items, [x, y + 8], width - 2) }</g>
            </g>
        }
    }

    fn arrow(&self, view: &ArrowFrame) -> Html {
        let side = if view.client % 3 == 1 { 1 } else { -1 };
        let lost_x = view.is_lost.then(|| self.geometry.gap_x(self.obstacle(view)));
        let curve = self.geometry.arch([view.from, view.to], middle(self.index), side, lost_x);
        let dot = view.dot.map(|dot| disc(along(curve, dot), 4, Tone::Pen));
        if self.lane().followed != Some(view.request) {
            return html! { <g class="faded">{ for dot }</g> };
        }

        let class = if view.is_awaited { "thick" } else { "thin dashed" };
        let line = match (view.has_ended, view.is_lost) {
            (false, _) => html! { <g class="faded">{ stroke(class, curve_path(curve), Tone::Pen) }</g> },
            (true, true) => html! { <>{ stroke(class, curve_path(curve), Tone::Pen) }{ cross(curve[3]) }</> },
            (true, false) => arrow(class, curve, Tone::Pen),
        };
        let back = along(curve, 20);
        html! {
            <g>
                { line }
                { for view.has_reply.then(|| arrow("", [along(curve, 90), along(curve, 90), back, back], Tone::Pen)) }
                { for dot }
            </g>
        }
    }

    /// Returns the outer server in whose gap a lost message ends.
    fn obstacle(&self, &ArrowFrame { from, to, .. }: &ArrowFrame) -> u8 {
        let faults = &self.frame.faults;
        match (from, to) {
            (2, outer) | (outer, 2) => outer,
            _ if faults.was_cut(from, 2) && !faults.is_down(to) => from,
            _ => to,
        }
    }

    /// Draws the way from Ana or Ben to the server that has their request.
    fn wire(&self, site: u8) -> Html {
        let [x, y] = self.geometry.client(site, self.index);
        let client = self.lane().clients[usize::from(site)];
        let server = client.map_or(site, |client| client.operation().replica);
        let server_x = self.geometry.server_x(server);
        let direction = if site == 0 { 1 } else { -1 };
        let is_lost = client.is_some_and(|it| it.status == Status::TimedOut && it.operation().received.is_none());
        let (line, end) = if server == site {
            let edge = server_x - direction * self.geometry.server_width / 2;
            (stroke("thin", format!("M{} {y}H{edge}", x + direction * 15), Tone::Plain), [edge - direction * 9, y])
        } else {
            let end = [server_x - direction * 24, y + 22];
            let curve = [[x + direction * 16, y], [x + direction * 44, y + 46], [end[0] - direction * 26, y + 38], end];
            (arrow("thick", curve, Tone::Pen), end)
        };
        html! { <g>{ line }{ for is_lost.then(|| cross(end)) }</g> }
    }

    /// Draws the client of a data centre, with a bar for the wait and the result.
    pub fn client(&self, site: u8) -> Html {
        let [x, y] = self.geometry.client(site, self.index);
        let client = self.lane().clients[usize::from(site)];
        let id = client.map_or(site, |client| client.operation().client);
        let expression = match client.map(|client| client.status) {
            Some(Status::Answered) => Expression::Good,
            Some(status) if status.is_anomaly() => Expression::Bad,
            _ => Expression::Calm,
        };
        let has_failed = client.is_some_and(|client| client.status.is_failure());
        // The third client has no wire.
        let detour = client.map(|client| client.operation().replica).filter(|server| site == 2 && *server != site);
        let detour = detour.map(|server| format!(" at {}", words::server_name(server))).unwrap_or_default();
        let room = if self.geometry.is_narrow { 60 } else { 76 };
        let status = client.map(|client| fitted(&words::status(&client, self.geometry.wording()), room));
        let filled = client.map_or(0, |client| self.bar_length(&client));
        html! {
            <g class={classes!("client", has_failed.then_some("failed"))}>
                { avatar(id, [x, y - 14], "0.36", expression) }
                { text("", [x, y + 16], SMALL, words::client_name(id) + &detour) }
                { rounded_rect(Tone::Well, [x - BAR_WIDTH / 2, y + 20], [BAR_WIDTH, 4], 1) }
                { rounded_rect(if has_failed { Tone::Grey } else { Tone::Pen }, [x - BAR_WIDTH / 2, y + 20], [filled, 4], 1) }
                { text(if expression == Expression::Bad { "red" } else { "" }, [x, y + 38], SMALL, status.unwrap_or_default()) }
            </g>
        }
    }

    /// Writes the result of data centre C's client opposite the lane's name.
    pub fn third_client_line(&self) -> Html {
        let Some(client) = self.lane().clients[2] else { return Html::default() };
        let name = words::client_name(client.operation().client);
        let server = words::server_name(client.operation().replica);
        let status = fitted(&words::status(&client, Wording::Short), 76);
        let class = if client.status.is_anomaly() { "end haloed red" } else { "end haloed" };
        text(class, [self.geometry.width - 5, top(self.index) + 15], SMALL, format!("{name} at {server}: {status}"))
    }

    fn bar_length(&self, client: &Client) -> i32 {
        let full = BAR_WIDTH as u64;
        (client.waited.0 * full).div_ceil(BAR_HOPS * self.frame.hop.0).min(full) as i32
    }
}

/// Draws the mark of a lost message.
fn cross(at: [i32; 2]) -> Html {
    html! { <g class="dropped">{ disc(at, 7, Tone::Ink) }{ toned_glyph(icon::CROSS, at, Tone::Ink) }</g> }
}

/// An item of a server, or the count of those that do not fit.
struct CartChip {
    label: String,
    tone: Tone,
}

/// Draws a server's items in a row. Those that do not fit are counted, oldest first.
fn cart(items: &[Item], [x, y]: [i32; 2], room: i32) -> Html {
    if items.iter().all(|item| ["milk", "eggs"].contains(&item.label.as_str())) {
        return items.iter().map(|item| cart_good(item, [x, y])).collect();
    }

    let chips = (0..items.len())
        .map(|n_hidden| cart_chips(items, n_hidden, room))
        .find(|chips| row_width(chips) - ITEM_GAP <= room)
        .unwrap_or_default();

    let width = row_width(&chips);
    let fits_in_half = 2 * width <= room;
    let mut left = match items {
        // A lone item stays on its writer's side, so that a missing one leaves a gap.
        [item] if fits_in_half && item.client % 3 == 0 => x - width,
        [item] if fits_in_half && item.client % 3 == 1 => x,
        _ => x - width / 2,
    };

    let drawn = chips.iter().map(|chip| {
        let step = chip_width(&chip.label) + ITEM_GAP;
        let centre = left + step / 2;
        left += step;
        draw_chip(chip, [centre, y])
    });
    drawn.collect()
}

/// Draws the milk on Ana's side of a server, or the eggs on Ben's.
fn cart_good(item: &Item, [x, y]: [i32; 2]) -> Html {
    let side = if item.label == "milk" { -1 } else { 1 };
    let at = [x + side * GOOD_OFFSET, y];
    let drawn = placed(at, GOOD_PERCENT, good(&item.label));
    if !item.is_discarded {
        return html! { <g>{ drawn }</g> };
    }
    html! { <g><g class="faded">{ drawn }</g>{ shapes::cross("thick", at, 8, Tone::Bad) }</g> }
}

/// Returns the chips of a row in which the `n_hidden` oldest items are only counted.
fn cart_chips(items: &[Item], n_hidden: usize, room: i32) -> Vec<CartChip> {
    let count = (n_hidden > 0).then(|| CartChip { label: format!("+{n_hidden}"), tone: Tone::Well });
    let label_room = room - 7 - row_width(count.as_slice());
    let shown = items[n_hidden..].iter().map(|it| CartChip { label: fitted(&it.label, label_room), tone: tone(it) });
    count.into_iter().chain(shown).collect()
}

/// Returns the width of a row, with a gap after each chip.
fn row_width(chips: &[CartChip]) -> i32 {
    chips.iter().map(|chip| chip_width(&chip.label) + ITEM_GAP).sum()
}

fn draw_chip(CartChip { label, tone }: &CartChip, [x, y]: [i32; 2]) -> Html {
    let width = chip_width(label);
    let strike = (*tone == Tone::Bad).then(|| rect(Tone::Red, [x - width / 2 + 2, y], [width - 4, 1]));
    html! { <g>{ chip([x, y], [width, 16], *tone, SMALL, label) }<g class="strike">{ for strike }</g></g> }
}

fn tone(item: &Item) -> Tone {
    if item.is_discarded { Tone::Bad } else { [Tone::Pen, Tone::Wash, Tone::Ink][usize::from(item.client % 3)] }
}
