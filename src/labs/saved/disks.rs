//! Draws disk states as small boxes with a bar per page: solid for new, empty for old, and crossed for garbage.
//!
//! All disks in a row share a few SVG paths, so 500 disks need no more elements than one.

use faultline_model::storage::power_cut::{Page, RecoveryResult};
use yew::prelude::*;

use super::view_model::RecoveredDisk;

/// Candidate widths of a disk, widest first. Its height is two thirds of its width.
const WIDTHS: [i32; 9] = [51, 42, 36, 27, 21, 15, 9, 6, 3];

/// Renders a row's disks in lines of equal length, starting at `left` and centred on `y`.
pub fn disks(recovered: &[RecoveredDisk], [left, y]: [i32; 2], [width, height]: [i32; 2]) -> Html {
    let n = recovered.len() as i32;
    let columns = |size: i32| (width / pitch(size)).max(1);
    let n_lines = |size: i32| (n + columns(size) - 1) / columns(size);
    let fits = |size: &i32| n_lines(*size) * pitch(size * 2 / 3) <= height + 6;
    let size = WIDTHS.into_iter().find(fits).unwrap_or(WIDTHS[WIDTHS.len() - 1]);
    let per_line = (n + n_lines(size) - 1) / n_lines(size).max(1);
    let (across, down) = (pitch(size), pitch(size * 2 / 3));
    let top = y - (n_lines(size) * down - (down - size * 2 / 3)) / 2;
    let mut outlines = Outlines::default();
    for (at, disk) in (0..).zip(recovered) {
        outlines.add(disk, [left + at % per_line * across, top + at / per_line * down], size);
    }
    outlines.view()
}

/// Returns the distance between disks of the given width or height.
fn pitch(size: i32) -> i32 {
    size + (size / 5).max(1)
}

#[derive(Default)]
struct Outlines {
    ok: String,
    violated: String,
    old: String,
    new: String,
    marks: String,
}

impl Outlines {
    fn add(&mut self, disk: &RecoveredDisk, [x, y]: [i32; 2], width: i32) {
        let height = width * 2 / 3;
        let border = if disk.result >= RecoveryResult::Half { &mut self.violated } else { &mut self.ok };
        *border += &outline([x, y], [width, height]);
        let n = disk.pages.len() as i32;
        let bar = (width - 1) / n.max(1);
        if bar < 3 {
            // Too narrow for one bar per page.
            if disk.result == RecoveryResult::New {
                self.new += &outline([x, y], [width, height]);
            }
            return;
        }
        let gap = if bar > 6 { 2 } else { 1 };
        let (first, top, bar_width, bar_height) =
            (x + (width - bar * n) / 2 + gap / 2, y + gap, bar - gap, height - 2 * gap);
        for (at, page) in (0..).zip(&disk.pages) {
            let left = first + bar * at;
            match page {
                Page::New => self.new += &outline([left, top], [bar_width, bar_height]),
                Page::Old => self.old += &outline([left, top], [bar_width, bar_height]),
                Page::Garbage => {
                    self.marks +=
                        &format!("M{left} {top}l{bar_width} {bar_height}m0 {}l{} {bar_height}", -bar_height, -bar_width)
                }
            }
        }
        if disk.result == RecoveryResult::Lost {
            self.marks += &format!("M{x} {}L{} {y}", y + height, x + width);
        }
    }

    fn view(self) -> Html {
        let Outlines { ok, violated, old, new, marks } = self;
        let layers = [("fine", ok), ("broken", violated), ("old", old), ("new", new), ("marks", marks)];
        let layer = |(class, d): (&'static str, String)| html! { <path key={class} {class} {d} /> };
        html! { <g class="disks">{ for layers.into_iter().filter(|(_, d)| !d.is_empty()).map(layer) }</g> }
    }
}

fn outline([x, y]: [i32; 2], [width, height]: [i32; 2]) -> String {
    format!("M{x} {y}h{width}v{height}h-{width}z")
}
