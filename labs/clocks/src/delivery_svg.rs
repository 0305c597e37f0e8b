//! Draws when each process delivers a broadcast, and for how long it holds the message back.

use faultline_model::topics::logical_time::{Awaited, BroadcastRun, Delivery};
use faultline_viz::shapes::{rect, text};
use yew::prelude::*;

use super::svg::{Picture, arrow};

/// The height of a delivery's tag.
const TAG_HEIGHT: i32 = 17;

impl Picture<'_> {
    /// Draws a tag for each delivery, and a band for the time that the message was held back.
    pub(super) fn deliveries(&self, run: &BroadcastRun) -> Vec<Html> {
        let geometry = self.geometry;
        let breach = run.against_fifo.or(run.against_causal);
        let mut parts = Vec::new();

        for (process, deliveries) in run.deliveries.iter().enumerate() {
            let mut row_ends = Vec::new();
            for delivery in deliveries {
                let row = self.take_tag_row(delivery, &mut row_ends);
                let top = self.tag_top(process, row);

                if delivery.awaited == Some(Awaited::SequenceNumber) {
                    let from = [geometry.x(delivery.delivered - 1), geometry.y(0)];
                    let to = [geometry.x(delivery.delivered), geometry.y(process)];
                    parts.push(arrow("control-message", [from, to], geometry.radius / 2, "", 0));
                }
                if let Some(awaited) = delivery.awaited {
                    parts.extend(self.held_band(delivery, awaited, top));
                }

                let is_early = breach.is_some_and(|it| (it.process, it.early) == (process, delivery.message));
                parts.extend(self.tag(delivery, is_early, top));
            }
        }
        parts
    }

    fn half_tag_width(&self) -> i32 {
        if self.geometry.is_narrow { 12 } else { 16 }
    }

    /// Returns the first row with room for a delivery, and updates `row_ends`, the right end of each row of tags.
    fn take_tag_row(&self, delivery: &Delivery, row_ends: &mut Vec<i32>) -> usize {
        let left = self.geometry.x(delivery.arrived) - self.half_tag_width();
        let right = self.geometry.x(delivery.delivered) + self.half_tag_width();
        // Deliveries at the same tick are stacked in their order.
        let is_free = |row: &usize| row_ends[*row] <= left + 4 && !row_ends[*row..].contains(&right);
        let row = (0..row_ends.len()).find(is_free).unwrap_or(row_ends.len());

        row_ends.resize(row_ends.len().max(row + 1), 0);
        row_ends[row] = right;
        row
    }

    /// Returns the top of a row of tags. The first process has its tags above its line, and the others below theirs.
    fn tag_top(&self, process: usize, row: usize) -> i32 {
        let offset = self.geometry.radius + 12 + row as i32 * (TAG_HEIGHT + 1);
        let middle = self.geometry.y(process) + if process == 0 { -offset } else { offset };
        (middle - TAG_HEIGHT / 2).clamp(0, self.geometry.size[1] - TAG_HEIGHT)
    }

    /// Draws the time from a message's arrival to its delivery, with as many words as fit.
    fn held_band(&self, delivery: &Delivery, awaited: Awaited, top: i32) -> [Html; 2] {
        let from = self.geometry.x(delivery.arrived);
        let to = self.geometry.x(delivery.delivered);
        let words = match (to - from, awaited) {
            (..50, _) => String::new(),
            (50..170, _) => "held".to_owned(),
            (_, Awaited::Message(message)) => format!("held back for {}", self.scene.message(message)),
            (_, Awaited::SequenceNumber) => "awaits sequence number".to_owned(),
        };

        let middle = (from + to - self.half_tag_width()) / 2;
        [rect("held-back", [from, top], [to - from, TAG_HEIGHT]), text("soft", [middle, top + 13], 13, words)]
    }

    fn tag(&self, delivery: &Delivery, is_early: bool, top: i32) -> [Html; 2] {
        let x = self.geometry.x(delivery.delivered);
        let half = self.half_tag_width();
        let class = if is_early { "delivery at-fault" } else { "delivery" };
        let name = format!("{}{}", self.scene.message(delivery.message), if is_early { "!" } else { "" });
        [rect(class, [x - half, top], [2 * half, TAG_HEIGHT]), text("on-delivery", [x, top + 13], 13, name)]
    }
}
