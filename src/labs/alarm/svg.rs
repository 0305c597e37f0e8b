//! SVG rendering of an alerting run: the on-call engineer (Ana) and her phone, the error budget as a draining jar, and
//! the error rate up to the playhead.

use std::rc::Rc;

use faultline_model::alerting::{AlertOutcome, Settings};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::run::AlertMetrics;
use super::strings;
use super::view_model::{BAR_OFFSETS, Curves, Layout, RuleStatus, Snapshot, TALL, WIDE, curves, snapshot};
use crate::viz::avatar::{Expression, SpeakerSide, ana, avatar, speech_bubble};
use crate::viz::playback::Playhead;
use crate::viz::playback::reveal::{MARGIN, reveal};
use crate::viz::primitives::text;

/// SVG paths of the phone and of the sound waves shown while it rings.
const PHONE: &str = "M-11-22H11V22H-11ZM-4 15H4";
const WAVES: &str = "M-19-12Q-24 0-19 12M-27-17Q-34 0-27 17M19-12Q24 0 19 12M27-17Q34 0 27 17";

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct AlertRenderer {
    settings: Settings,
    outcome: Rc<AlertOutcome>,
    layout: &'static Layout,
    curves: Curves,
}

impl AlertRenderer {
    pub fn new(
        settings: &Settings,
        outcome: &Rc<AlertOutcome>,
        metrics: &AlertMetrics,
        is_narrow: bool,
    ) -> AlertRenderer {
        let layout = if is_narrow { &TALL } else { &WIDE };
        let curves = curves(settings, outcome, metrics, layout);
        AlertRenderer { settings: settings.clone(), outcome: outcome.clone(), layout, curves }
    }

    /// Renders the run at time `at`. `playhead` animates the chart, and `overlay` renders on top of it.
    pub fn render(&self, at: Tick, playhead: Option<&Playhead>, overlay: impl FnOnce(&'static Layout) -> Html) -> Html {
        let Layout { width, height, is_tall, .. } = *self.layout;
        let snapshot = snapshot(&self.settings, &self.outcome, at);
        html! {
            <svg class="people-picture alarm-picture" role="img" aria-label={snapshot.description.clone()}
                viewBox={format!("0 0 {width} {height}")}>
                { ana(is_tall, snapshot.mood, snapshot.speech.map(AttrValue::from)) }
                { self.phone(snapshot.mood) }
                { self.budget_jar(&snapshot) }
                { for (0..).zip(&snapshot.rules).map(|(nth, status)| self.rule_status(nth, status)) }
                { self.ben(&snapshot) }
                { self.chart(at, playhead) }
                { overlay(self.layout) }
            </svg>
        }
    }

    fn phone(&self, mood: Expression) -> Html {
        let is_ringing = mood == Expression::Bad;
        let at = if self.layout.is_tall { "translate(94 74) scale(0.55)" } else { "translate(184 196)" };
        html! {
            <g class={if is_ringing { "phone rings" } else { "phone" }} transform={at}>
                <path d={PHONE} />
                <path class="waves" d={if is_ringing { WAVES } else { "" }} />
            </g>
        }
    }

    /// Renders the error budget as a jar.
    fn budget_jar(&self, snapshot: &Snapshot) -> Html {
        let Layout { jar: [x, y, width, height], is_tall, .. } = *self.layout;
        let size = if is_tall { 14 } else { 17 };
        let spent = height * (1_000 - snapshot.left_permille as i32) / 1_000;
        let (level, bottom, middle) = (y + spent, y + height, x + width / 2);
        let is_empty = snapshot.left_permille == 0;
        let (large, left) = (if is_tall { 30 } else { 42 }, strings::budget_left(snapshot.left_permille));
        html! {
            <g class={if is_empty { "jar empty" } else { "jar" }}>
                { text("start", [x, y - 30], size, strings::BUDGET) }
                { text("start soft", [x, y - 12], if is_tall { size } else { size - 2 }, strings::budget(&self.settings)) }
                <path class="liquid" d={if is_empty { String::new() } else { format!("M{x} {level}H{}V{bottom}H{x}z", x + width) }} />
                <path class="glass" d={format!("M{} {y}H{}M{x} {y}V{bottom}H{}V{y}", x - 5, x + width + 5, x + width)} />
                { text("left", [middle, y + height * 11 / 20], large, left) }
                { text("soft", [middle, y + height * 11 / 20 + size + 6], size, strings::LEFT) }
            </g>
        }
    }

    /// Renders a rule's condition and whether it is firing.
    fn rule_status(&self, nth: i32, rule_status: &RuleStatus) -> Html {
        let Layout { rules: [x, y], pitch, is_tall, .. } = *self.layout;
        let (size, y) = (if is_tall { 14 } else { 17 }, y + pitch * nth);
        let [condition, action] = &rule_status.label;
        html! {
            <g key={nth} class={if rule_status.is_firing { "watch ringing" } else { "watch" }}>
                { text("start", [x, y], size, condition.clone()) }
                { text("start does", [x, y + size + 4], size - 1, action.clone()) }
            </g>
        }
    }

    fn ben(&self, snapshot: &Snapshot) -> Html {
        let Layout { ben: [x, y], answer_at, is_tall, .. } = *self.layout;
        let ((mood, answer), lines_of) =
            (snapshot.answer, |answer: &'static str| [AttrValue::from(answer), AttrValue::default()]);
        let (scale, size, speaker) = match is_tall {
            true => ("0.8", [94, 32], SpeakerSide::Left),
            false => ("1.12", [140, 46], SpeakerSide::Below),
        };
        html! {
            <>
                { avatar(1, [x, y], scale, mood) }
                { speech_bubble(answer_at, size, speaker, mood, if is_tall { 14 } else { 20 }, lines_of(answer)) }
                { text("", [x, y + 74], 20, if is_tall { "" } else { strings::BEN }) }
            </>
        }
    }

    fn chart(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { chart: [left, right, top, bottom], is_tall, .. } = *self.layout;
        let Curves { errors, levels, times, allowed_y, .. } = &self.curves;
        let size = if is_tall { 13 } else { 16 };
        let ticket = if self.curves.tickets.is_empty() { "" } else { strings::TICKET };
        // Extend the revealed area to include the bars below the chart.
        let bounds = [left, right, top, bottom + BAR_OFFSETS[1] - MARGIN];
        let [lines, now] = reveal(playhead, [at, self.settings.end], bounds, self.lines());
        let level = |(label, y): &(String, i32)| {
            html! { <key={*y}>{ text("end soft", [left - 8, y + 5], size, label.clone()) }</> }
        };
        let time = |(label, x): &(String, i32)| {
            let class = if *x + 30 > right { "end soft" } else { "soft" };
            html! { <key={*x}>{ text(class, [*x, bottom + 46], size, label.clone()) }</> }
        };
        html! {
            <g class="over-time">
                { text("start soft", [left, top - 14], size, strings::FAILING) }
                <path class="errors" d={errors.clone()} />
                <path class="asked" d={format!("M{left} {allowed_y}H{right}")} />
                <path class="axis" d={format!("M{left} {bottom}H{right}")} />
                { lines }
                { text("end soft halo", [right - 6, allowed_y - 6], size, strings::MAY_FAIL) }
                { for levels.iter().map(level) }
                { text("end soft", [left - 8, bottom + BAR_OFFSETS[0] + 5], 13, strings::PAGE) }
                { text("end soft", [left - 8, bottom + BAR_OFFSETS[1] + 5], 13, ticket) }
                { for times.iter().map(time) }
                { now }
                { self.page_label(at, size) }
            </g>
        }
    }

    /// Labels the first page once the playhead has passed it, on whichever side of its marker has more space.
    fn page_label(&self, at: Tick, size: i32) -> Html {
        let Layout { chart: [_, right, top, bottom], .. } = *self.layout;
        let Some((_, x, label)) = self.curves.first_page.as_ref().filter(|(from, ..)| *from <= at) else {
            return text("", [0, 0], size, "");
        };
        let (class, label_x) = if x * 3 > right * 2 { ("end bad halo", x - 8) } else { ("start bad halo", x + 8) };
        text(class, [label_x, (top + bottom) / 2 + 18], size, label.clone())
    }

    /// Renders the paths that the playhead reveals.
    fn lines(&self) -> Html {
        let Curves { area, pages, tickets, page_markers, .. } = &self.curves;
        html! {
            <>
                <path class="area" d={area.clone()} />
                <path class="calls" d={pages.clone()} />
                <path class="tickets" d={tickets.clone()} />
                <path class="call" d={page_markers.clone()} />
            </>
        }
    }
}
