//! SVG rendering of an alerting run: the on-call engineer (Ana) and her phone, the error budget as a draining jar, a
//! gauge for each rule, and the error rate with the window that slides over it.

use std::rc::Rc;

use faultline_model::topics::alerting::{AlertOutcome, AlertRule, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::exact_percent;
use faultline_viz::avatar::{Expression, SpeakerSide, ana, avatar, speech_bubble};
use faultline_viz::playback::Playhead;
use faultline_viz::playback::reveal::{MARGIN, reveal, x_of};
use faultline_viz::shapes::{SMALL, Tone, rect, rounded_rect, stroke, text};
use yew::prelude::*;

use super::run::AlertMetrics;
use super::strings;
use super::view_model::{AlarmLayout, BAR_OFFSETS, Curves, NARROW, Snapshot, WIDE, curves, snapshot};
use super::windows::{RuleStatus, charted_rule};

/// SVG paths of the phone and of the sound waves shown while it rings.
const PHONE: &str = "M-11-22H11V22H-11ZM-4 15H4";
const WAVES: &str = "M-19-12Q-24 0-19 12M-27-17Q-34 0-27 17M19-12Q24 0 19 12M27-17Q34 0 27 17";

/// Renders Ana's phone, with her name.
fn phone(mood: Expression) -> Html {
    let is_ringing = mood == Expression::Bad;
    html! {
        <>
            <g class={if is_ringing { "phone rings" } else { "phone" }} transform="translate(96 78) scale(0.5)">
                <path d={PHONE} />
                <path class="waves" d={if is_ringing { WAVES } else { "" }} />
            </g>
            { text("start", [120, 82], SMALL, "Ana, on call") }
        </>
    }
}

/// Renders Ana, who is on call, and Ben, who uses the service.
fn people(snapshot: &Snapshot) -> Html {
    let (mood, answer) = snapshot.answer.clone();
    html! {
        <>
            { ana(true, snapshot.mood, snapshot.speech.map(AttrValue::from)) }
            { phone(snapshot.mood) }
            { avatar(1, [42, 124], "0.7", mood) }
            { speech_bubble([142, 122], [112, 28], SpeakerSide::Left, mood, 14, [answer.into(), AttrValue::default()]) }
            { text("start", [90, 154], SMALL, "Ben, a user") }
        </>
    }
}

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct AlertRenderer {
    settings: Settings,
    outcome: Rc<AlertOutcome>,
    layout: &'static AlarmLayout,
    curves: Curves,
    charted_rule: Option<&'static AlertRule>,
}

impl AlertRenderer {
    pub fn new(
        settings: &Settings,
        outcome: &Rc<AlertOutcome>,
        metrics: &AlertMetrics,
        is_narrow: bool,
    ) -> AlertRenderer {
        let layout = if is_narrow { &NARROW } else { &WIDE };
        let curves = curves(settings, outcome, metrics, layout);
        let charted_rule = charted_rule(settings, outcome);
        AlertRenderer { settings: settings.clone(), outcome: outcome.clone(), layout, curves, charted_rule }
    }

    /// Renders the run at time `at`. `playhead` animates the chart, and `overlay` renders on top of it. While the user
    /// `is_predicting`, no rule is singled out, because that would tell which one fires first.
    pub fn render(
        &self,
        at: Tick,
        playhead: Option<&Playhead>,
        is_predicting: bool,
        overlay: impl FnOnce(&'static AlarmLayout) -> Html,
    ) -> Html {
        let AlarmLayout { width, height, .. } = *self.layout;
        let snapshot = snapshot(&self.settings, &self.outcome, at);
        let charted = if is_predicting { None } else { self.charted_rule };
        let rules = (0..).zip(&snapshot.rules);
        let rules = rules.map(|(nth, status)| self.rule_status(nth, status, charted == Some(status.rule)));

        html! {
            <svg class="people-picture sketch alarm-picture" role="img" aria-label={snapshot.description.clone()}
                viewBox={format!("0 0 {width} {height}")}>
                { for (!self.layout.is_narrow).then(|| people(&snapshot)) }
                { self.budget_jar(&snapshot) }
                { for rules }
                { self.chart(at, playhead, charted) }
                { overlay(self.layout) }
            </svg>
        }
    }

    /// Renders the error budget as a jar.
    fn budget_jar(&self, snapshot: &Snapshot) -> Html {
        let [x, y, width, height] = self.layout.jar;
        let right = x + width;
        let bottom = y + height;
        let glass = format!("M{} {y}H{}M{x} {y}V{bottom}H{right}V{y}", x - 5, right + 5);

        let is_empty = snapshot.left_permille == 0;
        let level = y + height * (1_000 - snapshot.left_permille as i32) / 1_000;
        let liquid = if is_empty { String::new() } else { format!("M{x} {level}H{right}V{bottom}H{x}z") };

        let middle = x + width / 2;
        let label_y = y + height * 11 / 20;
        html! {
            <g class={if is_empty { "jar empty" } else { "jar" }}>
                { text("start", [x, y - 24], 14, "Error budget") }
                { text("start soft", [x, y - 8], SMALL, strings::budget(&self.settings)) }
                <path class="liquid" d={liquid} />
                <path class="glass" d={glass} />
                { rounded_rect("plate", [middle - 38, label_y - 24], [76, 47], 6) }
                { text("left", [middle, label_y], 26, strings::budget_left(snapshot.left_permille)) }
                { text("soft", [middle, label_y + 18], 13, "left") }
            </g>
        }
    }

    /// Renders a rule's condition, and a gauge that is full when its long window reaches the threshold.
    fn rule_status(&self, nth: i32, status: &RuleStatus, is_charted: bool) -> Html {
        let AlarmLayout { rules: [x, y], pitch, width, is_narrow, .. } = *self.layout;
        let gauge = if is_narrow { 44 } else { 100 };
        let y = y + pitch * nth;
        let [condition, state] = status.label.clone();
        let filled = gauge * status.fill_permille.min(1_000) as i32 / 1_000;
        html! {
            <g key={nth} class={if status.is_firing { "watch ringing" } else { "watch" }}>
                { rect(if is_charted { Tone::Glow } else { Tone::Paper }, [x - 6, y - 16], [width - x + 2, pitch - 3]) }
                { text("start", [x, y], 14, condition) }
                { rect(Tone::Plain, [x, y + 8], [gauge, 11]) }
                { rect(if status.is_firing { Tone::Red } else { Tone::Pen }, [x, y + 8], [filled, 11]) }
                { text("start does", [x + gauge + 6, y + 18], SMALL, state) }
            </g>
        }
    }

    /// Renders the charted rule's windows, which end at `at`: a band for the long one, and a bracket for the short one.
    /// A window that reaches back before the run has an open left end.
    fn windows(&self, at: Tick, charted: Option<&AlertRule>) -> Html {
        // The name of a window too narrow to see would seem to label the incident below it.
        let Some(rule) = charted.filter(|rule| rule.long.0 * 300 >= self.settings.end.0) else {
            return Html::default();
        };

        let [.., top, bottom] = self.layout.chart;
        let from = self.x(at - rule.long);
        html! {
            <>
                <path class="window" d={format!("M{from} {}H{}V{bottom}H{from}z", top - 26, self.x(at))} />
                { self.bracket(at, rule.long, top - 26) }
                { for self.settings.has_short.then(|| self.bracket(at, rule.short, top - 12)) }
            </>
        }
    }

    fn x(&self, at: Tick) -> i32 {
        let [left, right, ..] = self.layout.chart;
        x_of(at, self.settings.end, [left, right])
    }

    /// Renders a named bracket over the `window` that ends at `at`.
    fn bracket(&self, at: Tick, window: Tick, y: i32) -> Html {
        let from = self.x(at - window);
        let to = self.x(at);
        let start = if at < window {
            format!("M{} {}l-5 4 5 4m-5-4", from + 1, y - 4)
        } else {
            format!("M{from} {}V{y}", y + 5)
        };

        let [_, right, ..] = self.layout.chart;
        let has_room_on_right = to + 96 < right;
        // The name would cover a short bracket.
        let name_end = if to - from < 120 { from } else { to };
        let (class, name_x) = if has_room_on_right { ("start haloed", to + 6) } else { ("end haloed", name_end - 6) };

        html! {
            <>
                { stroke("", format!("{start}H{to}v5"), Tone::Glow) }
                { text(class, [name_x, y + 4], SMALL, format!("last {}", strings::window_name(window))) }
            </>
        }
    }

    /// Renders the error rate over time, with the bars for pages and tickets below it. The lines stop at `at`.
    fn chart(&self, at: Tick, playhead: Option<&Playhead>, charted: Option<&AlertRule>) -> Html {
        let [left, right, top, bottom] = self.layout.chart;
        let Curves { errors, levels, times, allowed_y, .. } = &self.curves;
        // Extend the revealed area to include the bars below the chart.
        let bounds = [left, right, top, bottom + BAR_OFFSETS[1] - MARGIN];
        let [lines, playhead_line] = reveal(playhead, [at, self.settings.end], bounds, self.lines());

        let levels = levels.iter().map(|(label, y)| {
            html! { <key={*y}>{ text("end soft", [left - 8, y + 4], SMALL, label.clone()) }</> }
        });
        let times = times.iter().map(|(label, x)| {
            let is_at_right_edge = *x + 30 > right;
            let class = if is_at_right_edge { "end soft" } else { "soft" };
            html! { <key={*x}>{ text(class, [*x, bottom + 39], SMALL, label.clone()) }</> }
        });
        let slo_limit = slo_limit_label(self.settings.allowed_ppm);
        let ticket = if self.curves.tickets.is_empty() { "" } else { "ticket" };

        html! {
            <g class="over-time">
                { text("end soft", [left - 8, top - 14], SMALL, "errors") }
                <g>{ self.windows(at, charted) }</g>
                <path class="errors" d={errors.clone()} />
                <path class="asked" d={format!("M{left} {allowed_y}H{right}")} />
                <path class="axis" d={format!("M{left} {bottom}H{right}")} />
                { lines }
                { text("end soft haloed", [right - 6, allowed_y + 4], SMALL, slo_limit) }
                { for levels }
                { text("end soft", [left - 8, bottom + BAR_OFFSETS[0] + 4], SMALL, "page") }
                { text("end soft", [left - 8, bottom + BAR_OFFSETS[1] + 4], SMALL, ticket) }
                { for times }
                { playhead_line }
                { self.page_label(at, SMALL) }
            </g>
        }
    }

    /// Labels the first page once the playhead has passed it, on whichever side of its marker has more space.
    fn page_label(&self, at: Tick, size: i32) -> Html {
        let AlarmLayout { chart: [_, right, top, bottom], .. } = *self.layout;
        let Some((_, x, label)) = self.curves.first_page.as_ref().filter(|(from, ..)| *from <= at) else {
            return text("", [0, 0], size, "");
        };
        let (class, label_x) = if x * 3 > right * 2 { ("end red haloed", x - 8) } else { ("start red haloed", x + 8) };
        text(class, [label_x, (top + bottom) / 2], size, label.clone())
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

/// Labels the line of the highest error rate that the SLO allows.
fn slo_limit_label(ppm: u32) -> String {
    format!("SLO limit: {}", exact_percent(ppm))
}
