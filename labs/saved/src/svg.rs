//! SVG of the lab: the program's steps with the power cut, the memory above the disk, and Ana with the total.

use faultline_model::topics::storage::power_cut::{Block, CrashPoint, Plan, RecoveryResult, Step};
use faultline_ui::icon;
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{
    self, Handle, SMALL, Tone, chip, disc, draggable, gliding, grips, picture_size, stroke, text, toned_glyph,
};
use yew::prelude::*;

use super::geometry::{Geometry, LEFT, STEPS_Y, TRACK_Y};
use super::payment::{self, TOTAL};
use super::settings::CrashPhase;
use super::step_order::STEPS;
use super::view_model::{Snapshot, is_violation};
use super::{caption, strings};

/// The `data-handle` of the power cut. That of a step is its index in [`STEPS`].
pub const CUT_HANDLE: usize = STEPS.len();

/// A snapshot and how to draw it.
pub struct Picture<'a> {
    pub snapshot: &'a Snapshot,
    pub geometry: Geometry,
    /// Whether everything that depends on the outcome shows a question mark.
    pub is_asking: bool,
    /// Receives the block whose tag was pressed. Without it, the picture has no controls.
    pub on_toggle: Option<Callback<Block>>,
}

const SAFE: &str = "safe";

impl Picture<'_> {
    pub fn render(&self) -> Html {
        let description = if self.is_asking { caption::question(self.snapshot) } else { describe(self.snapshot) };
        let ana = (!self.geometry.is_narrow).then(|| self.ana());
        let content = html! {
            <>
                { self.steps() }
                { self.track() }
                { self.power_cut() }
                { self.storage() }
                { for ana }
                { self.total() }
            </>
        };
        shapes::picture(picture_size(self.geometry.is_narrow), description, self.has_controls(), content)
    }

    fn has_controls(&self) -> bool {
        self.on_toggle.is_some()
    }

    /// Returns the moment to draw. An open question stops before the recovery that would answer it.
    pub(super) fn moment(&self) -> CrashPhase {
        if self.is_asking { CrashPhase::PowerCut } else { self.snapshot.moment }
    }

    /// Makes `content` a slider along the steps, if the picture has controls.
    fn handle(&self, index: usize, label: String, (position, value_text): (usize, String), content: Html) -> Html {
        let range = 1..=self.snapshot.plan.steps.len() as i32;
        let value = position as i32 + 1;
        if self.has_controls() {
            draggable(Handle { index, label, range, value, value_text, at: [0, 0] }, content)
        } else {
            content
        }
    }

    /// Renders the steps. Their elements keep one order, so that a moved step keeps the focus.
    fn steps(&self) -> Html {
        by_key(STEPS.iter().enumerate().filter_map(|(index, &(key, step))| self.step_card(index, key, step)))
    }

    /// Renders one of [`STEPS`] at its place in the program, if the program has it.
    fn step_card(&self, index: usize, key: &'static str, step: Step) -> Option<Html> {
        let Geometry { step_pitch, is_narrow, .. } = self.geometry;
        let steps = &self.snapshot.plan.steps;
        let position = steps.iter().position(|other| *other == step)?;

        let tone = if position <= self.snapshot.at { Tone::Wash } else { Tone::Ghost };
        let name = strings::step_card(step);
        let width = step_pitch - if is_narrow { 4 } else { 10 };
        let label = if is_narrow { name.replace(' ', "\n") } else { name.to_owned() };
        let content = html! {
            <>
                { chip([0, 0], [width, 34], tone, if is_narrow { SMALL } else { 13 }, &label) }
                if self.has_controls() && !is_narrow {
                    { stroke("grip-dots", format!("M{} -5v11m3-11v11", 5 - width / 2), Tone::Plain) }
                }
            </>
        };

        let value = (position, format!("step {} of {}", position + 1, steps.len()));
        let at = [self.geometry.cut_x(position) - step_pitch / 2, STEPS_Y];
        Some(gliding(key, at, self.handle(index, name.to_owned(), value, content)))
    }

    /// Renders the line of crash points, each with the worst that a power cut there can do. Pressing it moves the cut.
    fn track(&self) -> Html {
        let Snapshot { crash_points, at, has_cut, .. } = self.snapshot;
        let line_to = |step| format!("M{} {TRACK_Y}H{}", LEFT + 2, self.geometry.cut_x(step));
        let reach = format!("M{LEFT} {}H{}v48H{LEFT}Z", TRACK_Y - 16, self.geometry.cut_x(crash_points.len() - 1) + 20);
        html! {
            <g>
                { stroke("thin dashed", line_to(crash_points.len() - 1), Tone::Plain) }
                { stroke("thick", line_to(*at), Tone::Pen) }
                { by_key(crash_points.iter().enumerate().map(|(step, cut)| self.crash_point(step, cut))) }
                if *has_cut && !self.geometry.is_narrow {
                    { text("start soft", [LEFT + 2, TRACK_Y + 28], SMALL, "Power cut:") }
                }
                if self.has_controls() {
                    <path class="draggable reach" d={reach} data-handle={CUT_HANDLE.to_string()} />
                }
            </g>
        }
    }

    fn crash_point(&self, step: usize, cut: &CrashPoint) -> Html {
        let Snapshot { plan, has_cut, .. } = self.snapshot;
        let x = self.geometry.cut_x(step);
        let verdict = if self.is_asking { "?" } else { verdict_label(plan, cut) };
        let is_harmful = *has_cut && !self.is_asking && verdict != SAFE;
        let (tone, class) = if is_harmful { (Tone::Bad, "red") } else { (Tone::Plain, "soft") };
        html! {
            <g key={step}>
                { disc([x, TRACK_Y], 5, tone) }
                { for has_cut.then(|| text(class, [x, TRACK_Y + 28], SMALL, verdict)) }
            </g>
        }
    }

    fn power_cut(&self) -> Html {
        let Snapshot { plan, crash_points, at, has_cut, .. } = self.snapshot;
        let (tone, bolt) = if self.moment() == CrashPhase::Before { (Tone::Ink, "") } else { (Tone::Red, "on-red") };
        let content = html! {
            <>
                { stroke("", format!("M0 {}V-13", 7 - TRACK_Y), tone) }
                { disc([0, 0], 13, tone) }
                <g class={classes!(bolt)}>{ toned_glyph(icon::CRASH, [0, 0], Tone::Ink) }</g>
                { for self.has_controls().then(|| grips([0, 0], 15, 0)) }
            </>
        };
        let verdict = has_cut.then(|| format!(": {}", verdict_label(plan, &crash_points[*at])));
        let value_text = format!("after “{}”{}", strings::step(plan.steps[*at]), verdict.unwrap_or_default());
        let handle = self.handle(CUT_HANDLE, strings::POWER_CUT.to_owned(), (*at, value_text), content);
        gliding("cut", [self.geometry.cut_x(*at), TRACK_Y], handle)
    }

    fn ana(&self) -> Html {
        let is_recovered = self.moment() == CrashPhase::Recovered;
        let expression = if is_recovered && is_violation(self.snapshot.result()) {
            Expression::Bad
        } else if self.snapshot.disk.is_acked && !self.is_asking {
            Expression::Good
        } else {
            Expression::Calm
        };
        let words = ana_says(self.snapshot, is_recovered).map(AttrValue::from);
        html! {
            <g>
                { avatar(0, [608, 186], "0.6", expression) }
                { text("", [608, 228], SMALL, "Ana") }
                { speech_bubble([608, 121], [136, 44], SpeakerSide::Below, expression, 14, words) }
            </g>
        }
    }

    /// Renders the sum of the balances on the disk.
    fn total(&self) -> Html {
        let pages = self.snapshot.pages();
        let total = if self.is_asking { None } else { payment::total(&pages) };
        let tone = if self.is_asking {
            Tone::Ghost
        } else if total == Some(TOTAL) {
            Tone::Ink
        } else if self.moment() == CrashPhase::Recovered {
            Tone::Bad
        } else {
            Tone::Glow
        };

        if self.geometry.is_narrow {
            let total = total.map_or("?".to_owned(), |total| total.to_string());
            return chip([316, 283], [62, 18], tone, SMALL, &format!("total {total}"));
        }

        let sum = if self.is_asking { "?".to_owned() } else { payment::format_sum(&pages) };
        let [x, y] = [608, 290];
        let font_size = [17, 17, 14, SMALL][pages.len() - 1];
        html! {
            <g>
                { text("soft", [x, y - 25], SMALL, format!("On disk: should total {TOTAL}")) }
                { chip([x, y], [150, 34], tone, font_size, &sum) }
            </g>
        }
    }
}

/// Describes the visualisation for screen readers.
fn describe(snapshot: &Snapshot) -> String {
    let steps: Vec<&str> = snapshot.plan.steps.iter().copied().map(strings::step).collect();
    let [pages, log, ..] = strings::disk(&snapshot.plan, snapshot.disk);
    let power = if snapshot.moment == CrashPhase::Before { "is still on" } else { "fails" };
    let recovered =
        (snapshot.moment == CrashPhase::Recovered).then(|| format!(" Recovery: {}.", strings::recovery(snapshot)));
    format!(
        "The steps: {}. The power {power} after “{}”. Pages on disk: {pages}. Log on disk: {log}.{} Balances: {}.",
        steps.join(", "),
        steps[snapshot.at],
        recovered.unwrap_or_default(),
        payment::format_sum(&snapshot.pages())
    )
}

/// Names the harm that a power cut can do.
fn verdict_label(plan: &Plan, cut: &CrashPoint) -> &'static str {
    match [RecoveryResult::Torn, RecoveryResult::Lost].map(|result| strings::can_end_as(plan, cut, result)) {
        [false, false] => SAFE,
        [true, false] => "can tear",
        [false, true] => "can lose",
        [true, true] => "tear/lose",
    }
}

/// Returns the two lines of Ana's speech bubble.
fn ana_says(snapshot: &Snapshot, is_recovered: bool) -> [&'static str; 2] {
    if !is_recovered {
        return if snapshot.disk.is_acked {
            ["It said “Saved”", ""]
        } else {
            payment_request(snapshot.plan.n_pages)
        };
    }

    match (snapshot.result(), payment::total(&snapshot.pages())) {
        (RecoveryResult::New, _) => ["My payment", "went through"],
        (RecoveryResult::Old, _) => ["No answer.", "I’ll try again"],
        (RecoveryResult::Lost, _) => ["It said “Saved”,", "but it is gone"],
        (RecoveryResult::Torn, None) => ["The data", "is corrupt"],
        (RecoveryResult::Torn, Some(..TOTAL)) => ["Money has", "vanished"],
        (RecoveryResult::Torn, Some(_)) => ["Money appeared", "from nowhere"],
    }
}

fn payment_request(n_pages: u8) -> [&'static str; 2] {
    match n_pages {
        ..=2 => ["Pay Ben 30", ""],
        3 => ["Pay Ben and Cleo", "15 each"],
        _ => ["Pay Ben, Cleo and", "Dev 10 each"],
    }
}
