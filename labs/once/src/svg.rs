//! The picture of one run: the queue, the first and the last consumer that get the message, and their database.
//!
//! Time runs to the right, or downwards on a phone, and is not to scale.

use faultline_model::topics::delivery_semantics::Step;
use faultline_ui::icon;
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::crash_points::{CrashPoint, CrashPoints, crash_mark};
use faultline_viz::shapes::{
    self, SMALL, Tone, arrow, chip, disc, lines, picture_size, rect, server_box_with_overshoot, straight, stroke, text,
    toned_glyph,
};
use yew::prelude::*;

use super::strings;
use super::view_model::{ConsumerVm, Lookup, PictureVm, PointVm, Removal, StepStatus};

// Times, as x coordinates of the wide picture.
const START: i32 = 92;
/// The start of the last consumer's box.
const REDELIVERY: i32 = 348;
/// The arrival of an ack from an earlier consumer, after the last delivery.
const LATE_ACK: i32 = 446;
const END: i32 = 586;
/// The times after the start of a consumer's box at which it gets the message, and at which its steps begin.
const DELIVERED: i32 = 13;
const FIRST_STEP: i32 = 28;
const STEP: i32 = 68;
/// The length of a span of time in the upright picture, in per cent of that in the wide one.
const UPRIGHT_SCALE: i32 = 47;

/// The direction of time, and the positions across it.
struct Frame {
    is_upright: bool,
    queue: i32,
    /// The edges of the consumers' boxes that face the queue and the database.
    consumers: [i32; 2],
    database: i32,
}

const WIDE: Frame = Frame { is_upright: false, queue: 40, consumers: [100, 166], database: 230 };
const UPRIGHT: Frame = Frame { is_upright: true, queue: 35, consumers: [114, 204], database: 264 };

/// Renders the picture. With `on_point`, its crash points are controls.
pub fn render(vm: &PictureVm, is_narrow: bool, on_point: Option<&Callback<usize>>) -> Html {
    let frame = if is_narrow { &UPRIGHT } else { &WIDE };
    let points = crash_points(vm, is_narrow);
    let content = html! {
        <>
            { points.pointer() }
            { frame.lanes() }
            { frame.message(vm) }
            { frame.consumer(vm, &vm.first) }
            { frame.sequel(vm) }
            { frame.removal(vm) }
            { frame.result(vm) }
            { points.render("row", on_point) }
        </>
    };
    shapes::picture(picture_size(is_narrow), vm.description.clone(), on_point.is_some(), content)
}

/// Places the crash points on the edge of the first consumer's box.
pub fn crash_points(vm: &PictureVm, is_upright: bool) -> CrashPoints {
    let frame = if is_upright { &UPRIGHT } else { &WIDE };
    let place = |PointVm { before, n_paid, label, name, .. }: &PointVm| CrashPoint {
        at: frame.at(gap_time(&vm.first, before.unwrap_or(vm.first.steps.len())), frame.consumers[1]),
        is_crash: before.is_some(),
        label: label.clone(),
        tone: n_paid.map_or(Tone::Ghost, |n| if n == 1 { Tone::Good } else { Tone::Bad }),
        name: name.clone(),
    };
    CrashPoints { points: vm.points.iter().map(place).collect(), chosen: vm.chosen, is_upright }
}

fn start_of(consumer: &ConsumerVm) -> i32 {
    if consumer.index == 0 { START } else { REDELIVERY }
}

/// Returns the time just before a consumer's step with this index.
fn gap_time(consumer: &ConsumerVm, step: usize) -> i32 {
    start_of(consumer) + FIRST_STEP + STEP * step as i32
}

fn step_time(consumer: &ConsumerVm, step: Step) -> Option<i32> {
    Some(gap_time(consumer, consumer.steps.iter().position(|(own, _)| *own == step)?) + STEP / 2)
}

/// Returns when a consumer's ack reaches the queue.
fn ack_time(consumer: &ConsumerVm) -> Option<i32> {
    if consumer.is_ack_late { Some(LATE_ACK) } else { step_time(consumer, Step::Ack) }
}

/// Returns when the message leaves the queue, unless that is hidden.
fn removal_time(vm: &PictureVm) -> Option<i32> {
    Some(match vm.removal? {
        Removal::Ack(index) => {
            let mut drawn = std::iter::once(&vm.first).chain(&vm.last);
            drawn.find(|consumer| consumer.index == index).and_then(ack_time).unwrap_or(LATE_ACK)
        }
        Removal::DeadLetter => END - 28,
    })
}

/// Breaks a text at the space nearest to its middle.
fn in_two_lines(text: &str) -> String {
    let spaces = text.match_indices(' ').map(|(at, _)| at);
    match spaces.min_by_key(|at| at.abs_diff(text.len() / 2)) {
        Some(at) => format!("{}\n{}", &text[..at], &text[at + 1..]),
        None => text.to_owned(),
    }
}

impl Frame {
    fn pick<T>(&self, wide: T, upright: T) -> T {
        if self.is_upright { upright } else { wide }
    }

    fn at(&self, time: i32, across: i32) -> [i32; 2] {
        self.pick([time, across], [across, 37 + (time - START) * UPRIGHT_SCALE / 100])
    }

    fn middle(&self) -> i32 {
        self.consumers[0].midpoint(self.consumers[1])
    }

    fn line(&self, class: &'static str, from: [i32; 2], to: [i32; 2], tone: Tone) -> Html {
        let [x0, y0] = self.at(from[0], from[1]);
        let [x1, y1] = self.at(to[0], to[1]);
        stroke(class, format!("M{x0} {y0}L{x1} {y1}"), tone)
    }

    /// Renders an arrow across the picture, with its label on the earlier side.
    fn labelled_arrow(&self, time: i32, [from, to]: [i32; 2], tone: Tone, label: &str) -> Html {
        let [x, y] = self.at(time, from.midpoint(to));
        let (class, at) = self.pick(("end haloed", [x - 6, y + 4]), ("haloed", [x, y - 6]));
        let line = straight(self.at(time, from), self.at(time, to));
        html! { <g>{ arrow("", line, tone) }{ text(class, at, SMALL, label.to_owned()) }</g> }
    }

    fn lanes(&self) -> Html {
        let name_at = |across| self.pick([44, across], [across, 15]);
        let lane = |name, across| {
            html! {
                <g>
                    { self.line("", [START - 4, across], [END, across], Tone::Ink) }
                    <g class="server">{ server_box_with_overshoot(name_at(across), [self.pick(76, 64), 24], 2) }</g>
                    { lines("", name_at(across), 13, name) }
                </g>
            }
        };
        html! {
            <>
                { lane("Queue", self.queue) }
                { lines("", name_at(self.middle()), 13, "Consumers") }
                { lane("Database", self.database) }
            </>
        }
    }

    /// Renders the message, and the time for which the queue keeps it.
    fn message(&self, vm: &PictureVm) -> Html {
        let from = START + DELIVERED;
        let until = removal_time(vm).unwrap_or(REDELIVERY - 24);
        let [x, y] = self.at(from, self.queue);
        let [_, outer_y] = self.at(from, self.queue - 22);
        let note = if self.is_upright {
            html! {
                <g transform={format!("translate({} {}) rotate(90)", x - 24, y + 16)}>
                    { text("start doubt haloed", [0, 0], SMALL, "kept until ack") }
                </g>
            }
        } else {
            text("start doubt haloed", [x - 13, outer_y + 2], SMALL, "message kept until an ack")
        };
        html! {
            <g>
                { self.line("locked", [from, self.queue], [until, self.queue], Tone::Lit) }
                { rect(Tone::Ink, [x - 13, y - 9], [26, 18]) }
                { stroke("", format!("M{} {}l11 9l11-9", x - 11, y - 7), Tone::Ink) }
                { note }
            </g>
        }
    }

    /// Renders what follows the first delivery: the timeout and the last delivery, or that there is none.
    fn sequel(&self, vm: &PictureVm) -> Html {
        let centre = self.at(REDELIVERY.midpoint(END), self.middle());
        let Some(last) = &vm.last else {
            let label = if vm.n_paid.is_some() { "not redelivered" } else { "?" };
            return chip(centre, [104, 40], Tone::Ghost, 13, label);
        };
        let timeout = self.at(REDELIVERY + DELIVERED, self.queue);
        let label = format!("no ack in\n{}", vm.visibility_timeout);
        let note = if self.is_upright {
            lines("soft", [self.queue.midpoint(self.database), 284], SMALL, &in_two_lines(&vm.note))
        } else {
            text("soft haloed", [REDELIVERY.midpoint(END), 264], SMALL, vm.note.clone())
        };
        html! {
            <g>
                { self.consumer(vm, last) }
                { chip(timeout, [self.pick(76, 58), 32], Tone::Ink, SMALL, &label) }
                { note }
            </g>
        }
    }

    /// Renders one delivery: the consumer's box with its steps, and its messages to the queue and the database.
    fn consumer(&self, vm: &PictureVm, consumer: &ConsumerVm) -> Html {
        let [near, far] = self.consumers;
        let start = start_of(consumer);
        let [left, top] = self.at(start, near);
        let [right, bottom] = self.at(gap_time(consumer, consumer.steps.len()), far);
        let centre = [left.midpoint(right), top.midpoint(bottom)];
        let size = [right - left, bottom - top];

        let delivered = start + DELIVERED;
        let name_at = self.at(delivered + self.pick(1, 3), self.middle());
        let is_first = consumer.index == 0;
        let verb = if is_first { "deliver" } else { "redeliver" };
        let gap = if is_first { self.pick(10, 14) } else { self.pick(17, 30) };

        html! {
            <g>
                <g class="server">{ server_box_with_overshoot(centre, size, 2) }</g>
                { lines("", name_at, self.pick(16, 13), &strings::server(consumer.index).to_string()) }
                <g>{ for vm.transaction.map(|first| self.transaction(consumer, first)) }</g>
                { self.labelled_arrow(delivered, [self.queue + gap, near - 3], Tone::Pen, verb) }
                <g>{ for consumer.lookup.map(|lookup| self.lookup(lookup, delivered)) }</g>
                <g>{ for consumer.steps.iter().map(|(step, status)| self.step(consumer, *step, *status)) }</g>
                <g>{ for consumer.crash_at.map(|step| self.crash(consumer, step)) }</g>
            </g>
        }
    }

    /// Renders the database's answer about the key of a message that is `delivered` at this time.
    fn lookup(&self, lookup: Lookup, delivered: i32) -> Html {
        let label = match lookup {
            Lookup::Missing => "no key",
            Lookup::Found => "key found",
            Lookup::FoundError => "error found",
        };
        let [_, far] = self.consumers;
        self.labelled_arrow(delivered + self.pick(-5, 17), [self.database - 3, far + 3], Tone::Grey, label)
    }

    /// Renders a consumer's crash before the step with this index.
    fn crash(&self, consumer: &ConsumerVm, step: usize) -> Html {
        let [near, far] = self.consumers;
        let time = gap_time(consumer, step);
        // The first consumer's crash is drawn with the crash points.
        let mark = (consumer.index > 0).then(|| crash_mark(self.at(time, far), Tone::Red));
        html! { <>{ self.line("thick", [time, near], [time, far], Tone::Red) }{ for mark }</> }
    }

    /// Renders the border around the two steps of a transaction, given the index of the first.
    fn transaction(&self, consumer: &ConsumerVm, first: usize) -> Html {
        let [near, far] = self.consumers;
        let [left, top] = self.at(gap_time(consumer, first) + 2, near + 4);
        let [right, bottom] = self.at(gap_time(consumer, first + 2) - 2, far - 4);
        let label_at = self.pick([left.midpoint(right), top + 9], [left.midpoint(right), top.midpoint(bottom)]);
        html! {
            <g class={Tone::Wash.class()}>
                { rect(Tone::Wash, [left, top], [right - left, bottom - top]) }
                { lines("toned", label_at, SMALL, "transaction") }
            </g>
        }
    }

    /// Renders a step, and its effect on the queue or the database.
    fn step(&self, consumer: &ConsumerVm, step: Step, status: StepStatus) -> Html {
        let name = strings::step_name(step);
        let time = step_time(consumer, step).unwrap_or_default();
        // An upright step has one line, which fits only the last word of its name beside a remark.
        let last_word = name.rsplit(' ').next().unwrap_or(name);
        let with_remark = |remark| self.pick(format!("{name}\n{remark}"), format!("{last_word} {remark}"));
        let (tone, label) = match status {
            StepStatus::Done => (Tone::Pen, name.to_owned()),
            StepStatus::Duplicate => (Tone::Red, name.to_owned()),
            StepStatus::Failed => (Tone::Bad, with_remark("fails")),
            StepStatus::RolledBack => (Tone::Ghost, with_remark("undone")),
            StepStatus::NotDone => (Tone::Ghost, name.to_owned()),
        };

        let is_done = matches!(status, StepStatus::Done | StepStatus::Duplicate);
        let effect = match step {
            Step::Pay if is_done => {
                Some(self.write(time, if tone == Tone::Red { Tone::Bad } else { Tone::Wash }, "−£80"))
            }
            Step::Note => consumer.record.as_ref().map(|record| self.write(time, Tone::Wash, record)),
            Step::Ack if is_done => Some(self.ack(time, consumer)),
            _ => None,
        };

        let at = self.at(time, self.middle() + self.pick(3, 0));
        html! { <g>{ chip(at, self.pick([58, 29], [78, 18]), tone, SMALL, &label) }<g>{ for effect }</g></g> }
    }

    /// Renders a write to the database.
    fn write(&self, time: i32, tone: Tone, record: &str) -> Html {
        let line = straight(self.at(time, self.consumers[1] + 3), self.at(time, self.database - self.pick(13, 25)));
        html! { <>{ arrow("", line, tone) }{ chip(self.at(time, self.database), [46, 22], tone, SMALL, record) }</> }
    }

    fn ack(&self, time: i32, consumer: &ConsumerVm) -> Html {
        let from = self.consumers[0] - 3;
        let to = self.queue + 12;
        if !consumer.is_ack_late {
            return self.labelled_arrow(time, [from, to], Tone::Grey, "ack");
        }
        let bend = self.at(LATE_ACK, from - self.pick(6, 24));
        arrow("dashed", [self.at(time, from), self.at(time, from - 14), bend, self.at(LATE_ACK, to)], Tone::Grey)
    }

    /// Renders the moment at which the message leaves the queue.
    fn removal(&self, vm: &PictureVm) -> Html {
        let Some((removal, time)) = vm.removal.zip(removal_time(vm)) else { return Html::default() };
        let at = self.at(time, self.queue);
        let Removal::Ack(index) = removal else {
            return html! { <g>{ disc(at, 10, Tone::Bad) }{ toned_glyph(icon::CROSS, at, Tone::Bad) }</g> };
        };
        let label = (time == LATE_ACK).then(|| {
            let label_at = self.pick([at[0] - 12, at[1] - 20], [at[0] - 6, at[1] + 24]);
            text("start haloed", label_at, SMALL, format!("{}’s late ack", strings::server(index)))
        });
        html! { <g>{ disc(at, 10, Tone::Wash) }{ toned_glyph(icon::TICK, at, Tone::Pen) }<g>{ for label }</g></g> }
    }

    /// Renders the final states of the queue and of Ana's account.
    fn result(&self, vm: &PictureVm) -> Html {
        let removal = if vm.n_paid.is_some() { vm.removal } else { None };
        let (queue, queue_tone) = match removal {
            None => ("?", Tone::Ghost),
            Some(Removal::Ack(_)) => ("message\ndeleted", Tone::Ink),
            Some(Removal::DeadLetter) => ("dead-letter\nqueue", Tone::Glow),
        };
        let (tone, expression) = match vm.n_paid {
            None => (Tone::Ghost, Expression::Calm),
            Some(1) => (Tone::Pen, Expression::Good),
            Some(_) => (Tone::Bad, Expression::Bad),
        };
        let account = vm.n_paid.map_or("?".to_owned(), |n| strings::charged(n).replacen(' ', "\n", 1));

        let place = |across| self.pick([638, across], [across, 284]);
        let size = self.pick([84, 40], [66, 30]);
        html! {
            <g>
                { chip(place(self.queue), size, queue_tone, self.pick(13, SMALL), queue) }
                { chip(place(self.database), size, tone, self.pick(13, SMALL), &account) }
                if !self.is_upright {
                    { avatar(0, [638, 126], ".6", expression) }
                    { text("", [638, 168], SMALL, "Ana") }
                }
            </g>
        }
    }
}
