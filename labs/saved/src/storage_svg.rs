//! SVG of the memory above the disk. Each block falls from one to the other, past a tag that says whether it got there.

use faultline_model::topics::storage::power_cut::{Block, Page};
use faultline_ui::widgets::by_key;
use faultline_viz::shapes::{
    SMALL, Tone, arrow, chip, lines, pressable, rounded_rect, server_box, straight, stroke, text,
};
use yew::prelude::*;

use super::geometry::{BLOCK_HEIGHT, Column, Geometry, LEFT, TAG_SIZE};
use super::payment::{self, accounts, format_balance};
use super::settings::CrashPhase;
use super::strings;
use super::svg::Picture;
use super::view_model::{Flush, Snapshot, is_violation};

/// The least width of a block that has room for larger type and longer words.
const ROOMY: i32 = 52;
/// Keeps the log's heading clear of the memory's name, which is on the same line on a phone.
const HEADING_X_MIN: i32 = 132;

impl Picture<'_> {
    pub(super) fn storage(&self) -> Html {
        let columns = self.geometry.columns(self.snapshot.plan.n_pages);
        let (log, pages) = columns.split_at(usize::from(self.snapshot.plan.n_pages) + 1);
        let heading = |file: &[Column], name: &'static str| {
            let x = (file[0].x + file[file.len() - 1].x) / 2;
            text("soft", [x.max(HEADING_X_MIN), self.geometry.cached_y() - 25], SMALL, name)
        };
        let shown = columns.iter().enumerate().filter(|(_, column)| self.snapshot.has_log() || !column.block.is_log());
        html! {
            <g>
                { self.devices() }
                { heading(log, if self.snapshot.has_log() { "Write-ahead log" } else { "No log" }) }
                { heading(pages, if pages.len() > 1 { "Data pages" } else { "Data page" }) }
                { by_key(shown.map(|(nth, column)| html! { <g key={nth}>{ self.column(column) }</g> })) }
                if self.moment() == CrashPhase::Recovered {
                    { self.recovery(log, pages) }
                }
            </g>
        }
    }

    /// Renders the memory and the disk, with their names.
    fn devices(&self) -> Html {
        let Geometry { is_narrow, width, memory, disk, .. } = self.geometry;
        let (tone, state) =
            if self.moment() == CrashPhase::Before { (Tone::Ink, "page cache") } else { (Tone::Ghost, "wiped") };
        let memory_y = memory[0] + if is_narrow { 15 } else { 34 };
        let disk_y = disk[0] + if is_narrow { 82 } else { 32 };
        html! {
            <>
                { rounded_rect(tone, [LEFT, memory[0]], [width, memory[1]], 6) }
                <g class="server">{ server_box([LEFT + width / 2, disk[0] + disk[1] / 2], [width, disk[1]]) }</g>
                { text("start", [14, memory_y], 15, "Memory") }
                { text("start", [14, disk_y], 15, "Disk") }
                if !is_narrow {
                    { text("start soft", [14, memory_y + 16], SMALL, state) }
                    { text("start soft", [14, disk_y + 16], SMALL, "survives") }
                }
            </>
        }
    }

    /// Renders a block in memory, its way down, and the block on the disk.
    fn column(&self, column: &Column) -> Html {
        let block = column.block;
        let flush = self.snapshot.flush(column.block);
        let fall = html! { <>{ for flush.map(|flush| self.fall(column, flush)) }</> };
        let fall = match (&self.on_toggle, flush) {
            (Some(on_toggle), Some(flush @ (Flush::Arrived | Flush::Pending))) => {
                let label = format!("{}: {}", block_text(self.snapshot, block), flush_label(flush, self.moment()));
                // A press anywhere from the tag to the foot of the block counts.
                let left = column.x - column.width / 2;
                let bottom = self.geometry.stored_y() + BLOCK_HEIGHT / 2;
                let reach = format!("M{left} {}h{}V{bottom}H{left}Z", column.tag_y, column.width);
                let content = html! { <><path class="reach" d={reach} />{ fall }</> };
                pressable(label, None, on_toggle.reform(move |()| block), content)
            }
            _ => fall,
        };
        html! { <>{ self.cached(column) }{ self.stored(column) }{ fall }</> }
    }

    /// Renders a block in the page cache. The pages are there from the start, and the log once it is written.
    fn cached(&self, column: &Column) -> Html {
        let cached = column.block.cached_after(self.snapshot.done());
        if cached.is_none() && column.block.is_log() {
            return Html::default();
        }
        let is_new = cached == Some(true);
        let y = self.geometry.cached_y();
        let tone = if self.moment() == CrashPhase::Before { tone(column.block, is_new) } else { Tone::Ghost };
        let class = (self.moment() != CrashPhase::Before).then_some("wiped");
        html! { <g {class}>{ block_chip(column, y, tone, &self.label(column, is_new)) }</g> }
    }

    /// Renders the arrow from the memory to the disk with its tag. It stops short if the block has not arrived.
    fn fall(&self, &Column { x, tag_y, .. }: &Column, flush: Flush) -> Html {
        let [top, bottom] = [self.geometry.cached_y() + 21, self.geometry.stored_y() - 21];
        let whole_way = |class| arrow(class, straight([x, top], [x, bottom]), Tone::Pen);
        let half_way = stroke("thin dashed", format!("M{x} {top}V{tag_y}"), Tone::Plain);
        let (line, tone) = match flush {
            _ if self.is_asking => (half_way, Tone::Plain),
            Flush::Synced => (whole_way("thick"), Tone::Wash),
            Flush::Arrived => (whole_way("thin dashed"), Tone::Lit),
            Flush::Pending => (half_way, Tone::Lit),
        };
        let word = if self.is_asking { "?" } else { flush_label(flush, self.moment()) };
        html! {
            <g class={tone.class()}>
                { line }
                { rounded_rect(tone, [x - TAG_SIZE[0] / 2, tag_y - TAG_SIZE[1] / 2], TAG_SIZE, TAG_SIZE[1] / 2) }
                { lines("toned", [x, tag_y], SMALL, word) }
            </g>
        }
    }

    /// Renders a block on the disk.
    fn stored(&self, column: &Column) -> Html {
        let block = column.block;
        let y = self.geometry.stored_y();
        if self.is_asking && self.snapshot.flush(block).is_some() {
            return block_chip(column, y, Tone::Ghost, "?");
        }

        let is_new = self.snapshot.disk.has(block);
        match block.page() {
            Some(page) if !block.is_log() && self.moment() == CrashPhase::Recovered => {
                self.recovered_page(column, page)
            }
            // Recovery reads such a block if the commit record is there, and cannot tell that it was never written.
            Some(_) if block.is_log() && !is_new && self.snapshot.disk.has(Block::COMMIT) => {
                block_chip(column, y, tone(block, is_new), if column.width < 40 { "old" } else { "old\nbytes" })
            }
            _ => block_chip(column, y, tone(block, is_new), &self.label(column, is_new)),
        }
    }

    /// Renders a data page after recovery. If the redo has changed its balance, the old one is struck out.
    fn recovered_page(&self, column: &Column, page: u8) -> Html {
        let contents = self.snapshot.pages()[usize::from(page)];
        let y = self.geometry.stored_y();
        let tone = if contents == Page::New {
            Tone::Pen
        } else if is_violation(self.snapshot.result()) {
            Tone::Bad
        } else {
            Tone::Ink
        };

        let is_repaired = contents == Page::New && !self.snapshot.disk.has_page(page);
        let account = match accounts(self.snapshot.plan.n_pages, page)[..] {
            [account] if is_repaired => account,
            _ => return block_chip(column, y, tone, &self.page_label(page, contents)),
        };

        let size = font_size(column);
        let offset = size * 2 / 3;
        let baseline = y + size * 17 / 20 + 1;
        html! {
            <g class={tone.class()}>
                { block_chip(column, y, tone, &format!("{}\n", account.owner)) }
                { text("toned struck", [column.x - offset, baseline], size, account.old.to_string()) }
                { text("toned", [column.x + offset, baseline], size, account.new.to_string()) }
            </g>
        }
    }

    /// Returns what a block says, with or without its part of the change.
    fn label(&self, column: &Column, is_new: bool) -> String {
        let is_roomy = column.width >= ROOMY;
        match column.block.page() {
            Some(page) if !column.block.is_log() => self.page_label(page, if is_new { Page::New } else { Page::Old }),
            _ if !is_new => if column.width < 40 { "–" } else { "empty" }.to_owned(),
            None => "commit".to_owned(),
            Some(page) => match accounts(self.snapshot.plan.n_pages, page)[..] {
                [one] if is_roomy => format!("set {}\nto {}", one.owner, one.new),
                [one] => format!("{}\n= {}", one.owner, one.new),
                ref all => all.iter().map(|it| format!("{} = {}", it.owner, it.new)).collect::<Vec<_>>().join("\n"),
            },
        }
    }

    fn page_label(&self, page: u8, contents: Page) -> String {
        let accounts = accounts(self.snapshot.plan.n_pages, page);
        let separator = if accounts.len() > 1 { ' ' } else { '\n' };
        let lines =
            accounts.iter().map(|it| format!("{}{separator}{}", it.owner, format_balance(it.balance(contents))));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Renders what recovery does: an arrow from each log record to its page, or the reason why it does nothing.
    fn recovery(&self, log: &[Column], pages: &[Column]) -> Html {
        let Snapshot { plan, disk, .. } = self.snapshot;
        let y = self.geometry.stored_y() + 21;
        let is_redone = disk.is_redone(plan);

        let redone_pages = if is_redone { pages } else { &[] };
        let arrows = log.iter().zip(redone_pages).map(|(record, page)| {
            let curve = [[record.x, y], [record.x + 10, y + 31], [page.x - 10, y + 31], [page.x, y]];
            arrow("", curve, if disk.has(record.block) { Tone::Pen } else { Tone::Bad })
        });

        let lift = if self.geometry.is_narrow { 5 } else { 0 };
        let label_x = (log[0].x + pages[pages.len() - 1].x) / 2;
        let label_y = y - lift + if is_redone { 40 } else { 26 };
        html! {
            <g class="recovery">
                { for arrows }
                { text(if is_redone { "pen" } else { "soft" }, [label_x, label_y], 13, strings::recovery(self.snapshot)) }
            </g>
        }
    }
}

/// Names a block's latest write.
fn block_text(snapshot: &Snapshot, block: Block) -> String {
    match block.page().map(|page| payment::accounts(snapshot.plan.n_pages, page)[0].owner) {
        Some(owner) => format!("{owner}’s {}", if block.is_log() { "log record" } else { "page" }),
        None if block.cached_after(snapshot.done()) == Some(true) => "The commit record".to_owned(),
        None => "The clearing of the log".to_owned(),
    }
}

/// Returns the text of a block's tag.
fn flush_label(flush: Flush, moment: CrashPhase) -> &'static str {
    match flush {
        Flush::Synced => "fsynced",
        Flush::Arrived => "arrived",
        Flush::Pending if moment == CrashPhase::Before => "not yet",
        Flush::Pending => "too late",
    }
}

fn tone(block: Block, is_new: bool) -> Tone {
    if is_new {
        Tone::Pen
    } else if block.is_log() {
        Tone::Ghost
    } else {
        Tone::Ink
    }
}

fn font_size(column: &Column) -> i32 {
    match column.width {
        ..ROOMY => SMALL,
        _ if column.block.is_log() => 13,
        _ => 15,
    }
}

fn block_chip(column: &Column, y: i32, tone: Tone, label: &str) -> Html {
    chip([column.x, y], [column.width, BLOCK_HEIGHT], tone, font_size(column), label)
}
