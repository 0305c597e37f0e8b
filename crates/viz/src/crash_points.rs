//! The crash points of a picture: a crash to drag between them, and the verdict of each.
//!
//! A lab that draws them imports `static/css/crash_points.css`, and gets their input from the lab kit's `crash_drag`.

use faultline_ui::icon;
use yew::prelude::*;

use super::shapes::{
    Handle, SMALL, Tone, arrow, chip, disc, draggable, grips, lines, pressable, rounded_rect, straight, stroke, text,
    toned_glyph,
};

/// The centre of the first verdict in an upright picture, and the distance to the next. The crash points themselves are
/// too close together to have their verdicts level with them.
const FIRST_VERDICT: [i32; 2] = [327, 49];
const VERDICT_PITCH: i32 = 37;

/// A point at which a server can crash.
pub struct CrashPoint {
    pub at: [i32; 2],
    /// Whether a crash here prevents any step. The point after the last step stands for no crash.
    pub is_crash: bool,
    /// The verdict, in one or two short lines.
    pub label: String,
    pub tone: Tone,
    /// The point and its verdict in full, for screen readers.
    pub name: String,
}

impl CrashPoint {
    /// Renders the crash at this point. One that prevents no step is not red.
    fn mark(&self) -> Html {
        crash_mark(self.at, if self.is_crash { Tone::Red } else { Tone::Ink })
    }

    /// Returns a name that includes the visible label, so that voice control finds the button (WCAG 2.5.3).
    fn button_name(&self) -> String {
        let label = self.label.replace('\n', " ");
        if self.name.contains(&label) { self.name.clone() } else { format!("{} ({label})", self.name) }
    }
}

/// All crash points in order of time, which runs to the right or, if `is_upright`, downwards.
pub struct CrashPoints {
    pub points: Vec<CrashPoint>,
    /// The index of the point whose run is drawn, unless a question hides it.
    pub chosen: Option<usize>,
    pub is_upright: bool,
}

impl CrashPoints {
    /// Renders the dotted line from the crash to its verdict. It belongs behind the rest of the picture.
    pub fn pointer(&self) -> Html {
        let line = |index: usize| {
            let [x0, y0] = self.points[index].at;
            let [x1, y1] = self.verdict_position(index);
            let path = if self.is_upright {
                format!("M{x0} {y0}H{}V{y1}H{x1}", x1 - 36)
            } else {
                format!("M{x0} {y0}L{x1} {y1}")
            };
            stroke("thin dotted", path, Tone::Ink)
        };
        html! { <g>{ for self.chosen.map(line) }</g> }
    }

    /// Renders the points, their verdicts and the crash. With `on_choose`, they are the control of `setting`.
    pub fn render(&self, setting: &'static str, on_choose: Option<&Callback<usize>>) -> Html {
        let crash = |at: usize| match (on_choose, &self.points[at]) {
            (Some(_), _) => self.handle(at),
            (None, point) => point.mark(),
        };
        html! {
            <g data-setting={on_choose.map(|_| setting)}>
                { self.headings() }
                <g>{ for (0..self.points.len()).map(|at| self.point(at, on_choose)) }</g>
                <g>{ for self.chosen.map(crash) }</g>
            </g>
        }
    }

    fn verdict_position(&self, index: usize) -> [i32; 2] {
        if self.is_upright {
            [FIRST_VERDICT[0], FIRST_VERDICT[1] + VERDICT_PITCH * index as i32]
        } else {
            [self.points[index].at[0], 295]
        }
    }

    fn headings(&self) -> Html {
        if self.is_upright {
            return lines("soft", [FIRST_VERDICT[0], 14], SMALL, "Crash\npoints:");
        }
        html! {
            <>
                { lines("soft", [38, 295], SMALL, "Crash\npoints:") }
                { text("end soft", [622, 307], SMALL, "time") }
                { text("end soft", [678, 291], SMALL, "not to scale") }
                { arrow("", straight([628, 303], [678, 303]), Tone::Plain) }
            </>
        }
    }

    fn point(&self, index: usize, on_choose: Option<&Callback<usize>>) -> Html {
        let point = &self.points[index];
        let is_chosen = self.chosen == Some(index);
        let [x, y] = self.verdict_position(index);
        let dot = disc(point.at, 4, Tone::Plain);
        let outline = is_chosen.then(|| rounded_rect(Tone::Solid, [x - 30, y - 19], [60, 38], 5));
        // The space keeps the words of two lines apart for assistive technology.
        let label = point.label.replace('\n', " \n");
        let note = (!point.is_crash).then(|| {
            if self.is_upright {
                text("soft", [x, y + 32], SMALL, "no crash")
            } else {
                text("start soft", [x + 35, y + 4], SMALL, "(no crash)")
            }
        });
        let dot = html! { <>{ dot }<g>{ for note }</g></> };
        let verdict = html! { <><g>{ for outline }</g>{ chip([x, y], [56, 34], point.tone, SMALL, &label) }</> };
        let Some(on_choose) = on_choose else { return html! { <g>{ dot }{ verdict }</g> } };
        let [cx, cy] = point.at.map(|n| n.to_string());
        html! {
            <g>
                { dot }
                <circle class="touch-target crash-dot" data-handle="0" {cx} {cy} r="12" />
                { pressable(point.button_name(), Some(is_chosen), on_choose.reform(move |()| index), verdict) }
            </g>
        }
    }

    fn handle(&self, index: usize) -> Html {
        let CrashPoint { at, ref name, .. } = self.points[index];
        let handle = Handle {
            index: 0,
            label: "Crash point".to_owned(),
            range: 1..=self.points.len() as i32,
            value: index as i32 + 1,
            value_text: name.clone(),
            at,
        };
        // Above and below the crash, the grips would cover the neighbouring steps.
        let grips = if self.is_upright { grips([at[0] + 20, at[1]], 2, 90) } else { grips(at, 15, 0) };
        draggable(handle, html! { <>{ self.points[index].mark() }{ grips }</> })
    }
}

/// Renders a crash.
pub fn crash_mark(at: [i32; 2], tone: Tone) -> Html {
    html! { <g class="crash-mark">{ disc(at, 13, tone) }{ toned_glyph(icon::CRASH, at, tone) }</g> }
}
