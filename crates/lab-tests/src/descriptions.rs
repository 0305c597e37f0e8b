//! What a screen reader gets in place of a lab's picture.

use std::collections::BTreeSet;

use faultline_lab_kit::descriptor::{LabSpec, StaticViewProps, static_view};
use faultline_platform::content;
use faultline_platform::query::encode_query;
use faultline_ui::viewport::Viewport;

use crate::page::{RenderedPage, draw, open};

/// Markup, and notation that cannot be followed by ear.
const NOTATION: [&str; 8] = ["](", "**", "`", " | ", "% >", "→", "{", "}"];

/// Checks that each step of the story and each prediction has a plain description, and that it follows the scene.
pub fn check<C: LabSpec>() {
    let exercises = content::exercises(C::LAB);
    let described = |query: String| {
        let text = RenderedPage::new(&open::<C>(&query)).description();
        assert!(text.split(' ').count() >= 5, "{query} has no description: “{text}”");
        assert!(NOTATION.iter().all(|sign| !text.contains(sign)), "{query} has notation: {text}");
        text
    };
    for step in 1..=exercises.story.len() {
        described(format!("step={step}"));
    }
    let scenes = exercises.predictions().take(4).map(|question| &question.scene.query);
    let in_play: BTreeSet<String> =
        scenes.map(|scene| described(encode_query(&format!("{scene}&mode=play")))).collect();
    assert!(in_play.len() > 1, "other settings and faults have the same description: {in_play:?}");
}

/// Opens a query that is not encoded.
pub fn page<C: LabSpec>(query: &str) -> RenderedPage {
    RenderedPage::new(&open::<C>(&encode_query(query)))
}

/// Returns the name of a lab's picture as a lesson shows it.
pub fn figure<C: LabSpec>(query: &str) -> String {
    let request = StaticViewProps { query: encode_query(query), viewport: Viewport::default() };
    let elements = draw(move || static_view::<C>(&request));
    elements.iter().find_map(|element| element.get("aria-label")).expect("a name").replace('\u{a0}', " ")
}

#[track_caller]
pub fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "“{part}” is not in: {text}");
    }
}
