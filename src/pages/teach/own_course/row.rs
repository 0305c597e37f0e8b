//! One item of a course's list, as the lecturer and the students see it.

use faultline_platform::format::pluralise;
use faultline_platform::{content, course_path};
use faultline_ui::icon::{self, icon};
use yew::prelude::*;

use super::items::Entry;
use crate::pages::common::sketches::Sketch;
use crate::pages::common::thumbnail::thumbnail;

const CARDS: Sketch = Sketch {
    view_box: "0 0 170 104",
    paths: &[
        ("paper", "M22 23 135 13 141 83 28 93Z"),
        ("paper", "M24 17H140V88H24Z"),
        ("faint", "M42 34h80M42 46h60M44 60h18v18H44ZM102 60h18v18h-18Z"),
        ("solid", "M73 60h18v18H73Z"),
    ],
    labels: &[],
};

/// Renders an item's number, picture and title, with `detail` below the title.
pub fn row(index: usize, entry: &Entry, detail: Html) -> Html {
    let lab = match entry {
        Entry::Topic(topic) => course_path::labs_of(topic).next(),
        Entry::Story { story, .. } => content::lab(story.lab.get_ref()),
        Entry::Deck(_) => None,
    };
    let picture =
        lab.map_or_else(|| html! { <div class="thumbnail" aria-hidden="true">{ CARDS.view() }</div> }, thumbnail);
    html! {
        <>
            <i>{ index + 1 }</i>
            <div class="course-picture">{ picture }</div>
            <div class="course-text"><h3><bdi>{ entry.title().to_owned() }</bdi></h3><p>{ detail }</p></div>
        </>
    }
}

/// Renders whose story or deck it is, and its size.
pub fn own_detail(entry: &Entry, whose: &str) -> Html {
    let (kind, size) = match entry {
        Entry::Story { story, .. } => ("story", pluralise(story.steps.len(), "step")),
        _ => ("deck", pluralise(entry.n_cards(), "card")),
    };
    html! { <><span class="own-mark">{ icon(icon::PEN) }{ format!("{whose} {kind}") }</span><span>{ size }</span></> }
}
