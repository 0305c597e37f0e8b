//! The parts of a Theory tab that explains its lab: numbered claims, each with one figure, and folded details.

use faultline_ui::term::with_emphasis;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::shapes::{Point, coord, view_box};
use yew::prelude::*;

/// A claim with its explanation and its figure.
pub struct Chapter {
    /// The name by which an embed's `hide=` removes it, or empty.
    pub part: &'static str,
    pub title: &'static str,
    /// They may link glossary terms, and mark bold text with asterisks. Empty ones are left out.
    pub paragraphs: Vec<String>,
    pub figure: Html,
    /// A caveat or a source, in small type.
    pub note: Html,
}

impl Chapter {
    fn view(self, number: Option<u8>) -> Html {
        let Chapter { part, title, paragraphs, figure, note } = self;
        let paragraphs = paragraphs.iter().filter(|text| !text.is_empty());
        let number = number.map(|number| html! { <><i>{ number.to_string() }</i>{ " " }</> });
        html! {
            <section class={classes!("chapter", part)} aria-label={title}>
                <div>
                    <h2>{ number.unwrap_or_default() }{ title }</h2>
                    { for paragraphs.map(|text| html! { <p>{ with_emphasis(text) }</p> }) }
                </div>
                <figure>{ figure }</figure>
                <p class="source">{ note }</p>
            </section>
        }
    }
}

/// Renders numbered chapters.
pub fn chapters(all: impl IntoIterator<Item = Chapter>) -> Html {
    let chapters = (1..).zip(all).map(|(number, chapter)| chapter.view(Some(number)));
    html! { <div class="theory">{ for chapters }</div> }
}

/// The summary of the section that [`main_idea`] renders.
pub const MAIN_IDEA: &str = "The main idea";

/// Renders the one chapter with which a Theory tab begins. The lab imports `static/css/theory.css`.
pub fn main_idea(chapter: Chapter) -> Html {
    html! { <div class="theory">{ chapter.view(None) }</div> }
}

/// Renders details that most readers do not need, folded under `summary`.
pub fn folded(summary: &'static str, details: Html) -> Html {
    html! { <details class="fold theory-details"><summary>{ summary }</summary>{ details }</details> }
}

/// Returns the width of a figure, in SVG units that are about a pixel.
pub fn figure_width(is_narrow: bool) -> f64 {
    if is_narrow { 350.0 } else { 700.0 }
}

/// Renders an SVG figure with its text alternative.
pub fn drawing(size: Point, description: String, content: Html) -> Html {
    html! { <svg class="people-picture" role="img" aria-label={description} viewBox={view_box(size)}>{ content }</svg> }
}

/// Renders a bar that fills a share of its row, followed by its value.
pub fn bar(share: f64, value: String) -> Html {
    html! {
        <span class="bar">
            <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
                <rect width={coord((share * 100.0).clamp(0.6, 100.0))} height="10" />
            </svg>
            { dynamic_text(value) }
        </span>
    }
}

/// A row of [`named_bars`].
pub struct NamedBar {
    pub name: String,
    pub length: f64,
    pub value: String,
    /// `own` to highlight the row, `wrong` to mark it as a fault, or empty.
    pub class: &'static str,
}

/// Renders bars on a common scale, below a title.
pub fn named_bars(title: impl Into<String>, rows: Vec<NamedBar>) -> Html {
    let longest = rows.iter().map(|row| row.length).fold(f64::MIN_POSITIVE, f64::max);
    let row = |NamedBar { name, length, value, class }| {
        html! { <li {class}>{ dynamic_text(name) }{ " " }{ bar(length / longest, value) }</li> }
    };
    html! { <><h3>{ dynamic_text(title.into()) }</h3><ul class="bar-rows named">{ for rows.into_iter().map(row) }</ul></> }
}
