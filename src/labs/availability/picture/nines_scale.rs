//! The scale of nines: a logarithmic axis from one nine to five, with marks for systems.

use faultline_model::maths::probability::Probability;
use faultline_model::tick::Period;
use yew::prelude::*;

use crate::content;
use crate::lab_kit::page_state::scene;
use crate::lab_kit::sections::theory::drawing;
use crate::labs::availability::run::AvailabilityRun;
use crate::labs::availability::strings;
use crate::ui::format::{self, pluralise};
use crate::viz::shapes::{coord, text};

/// The vertical position of the axis.
const AXIS: f64 = 44.0;

/// Renders the scale of the story's last step: the shop as the story began, and as it is now.
pub fn story_scale(run: &AvailabilityRun, is_narrow: bool) -> Html {
    let first = content::exercises(crate::labs::availability::LAB.id).story.first();
    let before = first.and_then(|step| AvailabilityRun::new(&scene::parse(&step.scene.query)).exact.ok());
    let marks =
        before.iter().map(|it| ("before", it.system)).chain(run.exact.iter().map(|it| ("with spares", it.system)));
    nines_scale(if is_narrow { 390.0 } else { 856.0 }, &marks.collect::<Vec<_>>())
}

/// Renders the scale with a named mark for each availability. The last mark is the current system.
pub fn nines_scale(width: f64, marks: &[(&str, Probability)]) -> Html {
    let (font_size, margin) = if width < 400.0 { (13.0, 36.0) } else { (16.0, 70.0) };
    let x = |nines: f64| margin + (nines.clamp(0.7, 5.3) - 1.0) / 4.0 * (width - 2.0 * margin);
    let tick = |n: u32| {
        let availability = Probability::from_down(strings::ten_to_the_minus(n));
        let x = x(n.into());
        let line = |nth: f64| (x, AXIS + 5.0 + nth * (font_size + 4.0));
        html! {
            <>
                <path class="brace" d={format!("M{} {}v10", coord(x), coord(AXIS - 5.0))} />
                { text("", line(1.0), font_size + 1.0, format::probability(availability)) }
                { text("soft", line(2.0), font_size, strings::in_one_unit(availability.downtime(Period::Year))) }
                { text("soft", line(3.0), font_size, pluralise(n as usize, "nine")) }
            </>
        }
    };
    let name = |(name, availability): &(&str, Probability)| format!("{name}: {}", format::probability(*availability));
    let mark = |(nth, mark): (usize, &(&str, Probability))| {
        let class = if nth + 1 == marks.len() { "own" } else { "soft" };
        let x = x(mark.1.nines());
        let reach = (name(mark).chars().count() as f64 * (font_size + 2.0) * 0.25).min(width / 2.0);
        html! {
            <>
                <path class={classes!("pointer", class)} d={format!("M{} {}l-8-14h16z", coord(x), coord(AXIS - 1.0))} />
                { text(class, (x.clamp(reach, width - reach), AXIS - 21.0), font_size + 2.0, name(mark)) }
            </>
        }
    };
    let content = html! {
        <g class="nines-scale">
            <path class="brace" d={format!("M{} {}H{}", coord(x(0.0)), coord(AXIS), coord(x(6.0)))} />
            <g>{ for (1..=5).map(tick) }</g>
            <g>{ for marks.iter().enumerate().map(mark) }</g>
        </g>
    };
    let description = marks.iter().map(name).collect::<Vec<_>>().join("; ");
    drawing((width, AXIS + 24.0 + 3.0 * font_size), format!("The scale of nines. {description}."), content)
}
