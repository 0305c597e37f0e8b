//! The scale of nines: a logarithmic axis from one nine to five, with a mark for the system.

use faultline_lab_kit::sections::theory::drawing;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Period;
use faultline_platform::format::{self, pluralise};
use faultline_viz::shapes::{coord, text};
use yew::prelude::*;

use crate::strings;

/// The vertical position of the axis.
const AXIS: f64 = 44.0;

/// Renders the scale with a mark for the system.
pub fn nines_scale(width: f64, system: Probability, percent: &str) -> Html {
    let scale = NinesAxis::new(width);
    let name = format!("Your system: {percent}");
    let description = format!("The scale of nines. {name}.");

    let content = html! {
        <g class="nines-scale">
            <path class="brace" d={format!("M{} {}H{}", coord(scale.x(0.0)), coord(AXIS), coord(scale.x(6.0)))} />
            <g>{ for (1..=5).map(|n| scale.tick(n)) }</g>
            { scale.pointer(system, name) }
        </g>
    };
    drawing((width, AXIS + 24.0 + 3.0 * scale.font_size), description, content)
}

struct NinesAxis {
    width: f64,
    /// The distance of one nine from the left, and of five nines from the right.
    margin: f64,
    font_size: f64,
}

impl NinesAxis {
    fn new(width: f64) -> NinesAxis {
        if width < 400.0 {
            NinesAxis { width, margin: 36.0, font_size: 13.0 }
        } else {
            NinesAxis { width, margin: 70.0, font_size: 16.0 }
        }
    }

    /// Returns the position of a number of nines. The axis reaches a little beyond one and five.
    fn x(&self, nines: f64) -> f64 {
        self.margin + (nines.clamp(0.7, 5.3) - 1.0) / 4.0 * (self.width - 2.0 * self.margin)
    }

    /// Renders the tick for `n` nines, above its availability and its downtime a year.
    fn tick(&self, n: u32) -> Html {
        let availability = Probability::from_down(strings::ten_to_the_minus(n));
        let font_size = self.font_size;
        let x = self.x(n.into());
        let line = |nth: f64| (x, AXIS + 5.0 + nth * (font_size + 4.0));

        html! {
            <>
                <path class="brace" d={format!("M{} {}v10", coord(x), coord(AXIS - 5.0))} />
                { text("", line(1.0), font_size + 1.0, format::probability(availability)) }
                { text("soft", line(2.0), font_size, strings::in_one_unit(availability.downtime(Period::Year))) }
                { text("soft", line(3.0), font_size, pluralise(n as usize, "nine")) }
            </>
        }
    }

    /// Renders a system's pointer. Its name moves sideways if it would leave the picture.
    fn pointer(&self, availability: Probability, name: String) -> Html {
        let font_size = self.font_size + 2.0;
        let x = self.x(availability.nines());
        let half_name = (name.chars().count() as f64 * font_size * 0.25).min(self.width / 2.0);

        html! {
            <>
                <path class="pointer own" d={format!("M{} {}l-8-14h16z", coord(x), coord(AXIS - 1.0))} />
                { text("own", (x.clamp(half_name, self.width - half_name), AXIS - 21.0), font_size, name) }
            </>
        }
    }
}
