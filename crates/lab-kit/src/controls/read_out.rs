//! [`ReadOut`]: one figure that follows the controls at once, such as what a setting costs.

use faultline_ui::icon;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::cluster::draw::ring;
use faultline_viz::shapes::{circle, path, rect};
use yew::prelude::*;

const RING_RADIUS: f64 = 12.5;
/// The line of so small a ring reaches its centre, which makes it a pie chart.
const PIE_RADIUS: f64 = 7.0;
/// The least share that a pie chart shows, because a smaller one would look like none.
const SLICE_MIN: f64 = 0.025;

/// A named figure with a small picture.
#[derive(Clone)]
pub struct ReadOut {
    pub glyph: Glyph,
    pub name: &'static str,
    pub value: String,
    /// Small print after the value.
    pub qualifier: &'static str,
    /// Whether the value is a failure or an anomaly.
    pub is_bad: bool,
    /// The same as a sentence, for screen readers.
    pub sentence: String,
}

/// The picture of a [`ReadOut`].
#[derive(Clone, Copy)]
pub enum Glyph {
    Crash,
    /// The ring of a writer, filled by a share of the timeout.
    WriteWait(f64),
    /// The ring of a reader, filled by a share of the timeout.
    ReadWait(f64),
    /// The share of requests that go wrong.
    Risk(f64),
    NoRisk,
    /// A share that is neither a wait nor a risk.
    Share(f64),
    /// One of the paths in [`icon`].
    Icon(&'static str),
}

/// Renders a control with the two figures that it trades against each other.
pub fn trade_off(control: Html, figures: &[ReadOut; 2]) -> Html {
    html! {
        <div class="trade-off">
            <div>{ control }</div>
            <div class="figures">{ for figures.iter().map(ReadOut::view) }</div>
        </div>
    }
}

impl ReadOut {
    /// Creates a read-out that a screen reader speaks as its name and its value.
    pub fn new(glyph: Glyph, name: &'static str, value: impl Into<String>, qualifier: &'static str) -> ReadOut {
        let value = value.into();
        let sentence = format!("{name}: {value}{qualifier}.");
        ReadOut { glyph, name, value, qualifier, is_bad: false, sentence }
    }

    pub fn bad_if(self, is_bad: bool) -> ReadOut {
        ReadOut { is_bad, ..self }
    }

    pub fn view(&self) -> Html {
        // A new value is a new element, which its animation then highlights.
        let value = html! {
            <b key={self.value.clone()} class={self.is_bad.then_some("bad")}>
                { dynamic_text(self.value.clone()) }<small>{ self.qualifier }</small>
            </b>
        };

        html! {
            <div class="read-out">
                <span class="hidden-name" data-announce="verdict">{ dynamic_text(self.sentence.clone() + " ") }</span>
                <svg viewBox="-16 -16 32 32" aria-hidden="true">{ self.glyph.view() }</svg>
                <span aria-hidden="true">{ dynamic_text(self.name) }</span>
                <span aria-hidden="true">{ for [value] }</span>
            </div>
        }
    }

    /// Renders a control with this read-out as its price.
    pub fn beside(&self, control: Html) -> Html {
        html! { <div class="priced">{ control }{ self.view() }</div> }
    }
}

impl Glyph {
    /// Returns the picture of `n` bad cases among `n_all`.
    pub fn risk(n: usize, n_all: usize) -> Glyph {
        if n == 0 { Glyph::NoRisk } else { Glyph::Risk(n as f64 / n_all as f64) }
    }

    fn view(self) -> Html {
        let centre = (0.0, 0.0);
        match self {
            Glyph::Crash => html! { <>{ rect("", (-10, -13), (20, 26)) }{ path("", icon::CRASH.to_owned()) }</> },
            Glyph::WriteWait(share) => ring("write", centre, RING_RADIUS, share),
            Glyph::ReadWait(share) => ring("read", centre, RING_RADIUS, share),
            Glyph::Risk(share) => ring("pie", centre, PIE_RADIUS, share.max(SLICE_MIN)),
            Glyph::Share(share) => ring("read", centre, RING_RADIUS, share),
            Glyph::Icon(outline) => path("", outline.to_owned()),
            Glyph::NoRisk => html! { <>{ circle("", centre, 14) }{ path("", icon::TICK.to_owned()) }</> },
        }
    }
}
