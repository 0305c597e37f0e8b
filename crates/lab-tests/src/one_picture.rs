//! A lab draws every story step, listed challenge, lesson figure and card in its own picture.

use std::collections::BTreeSet;

use faultline_lab_kit::descriptor::{LabSpec, StaticViewProps, static_view};
use faultline_lab_kit::page_state::Move;
use faultline_model::units::ids::Endpoint;
use faultline_platform::content;
use faultline_platform::query::encode_query;
use faultline_strict_html::Element;
use faultline_ui::viewport::Viewport;

use crate::content::{claims, presets};
use crate::page::{RenderedPage, draw, open, press};

/// `picture` lists the classes that only the lab's own picture has, separated by spaces.
pub fn check_one_picture<C: LabSpec>(picture: &str) {
    let problems = [page_problems::<C>(picture), still_problems::<C>(picture)].concat();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn page_problems<C: LabSpec>(picture: &str) -> Vec<String> {
    let exercises = content::exercises(C::LAB);
    let start = open::<C>("");
    let steps = exercises.story.iter().enumerate().map(|(index, step)| (step, Move::OpenStep(index)));
    let challenges = exercises.listed().iter().map(|challenge| (challenge, Move::OpenChallenge(challenge)));
    let mut problems = Vec::new();
    for (exercise, opening) in steps.chain(challenges) {
        let opened = press(&start, opening);
        let pages = [RenderedPage::new(&opened), RenderedPage::new(&press(&opened, Move::Answer(exercise.correct())))];
        let mut found = Vec::new();
        for page in &pages {
            found.extend(
                (!picture.split(' ').any(|class| page.has_class(class))).then(|| "has another picture".to_owned()),
            );
            found.extend(undrawn_server(&page.text_of(&["stage-caption"]), &page.visible_text("canvas")));
            found.extend(raw_id(&(page.picture_text() + " " + &page.visible_text("guide"))));
        }
        let preset = presets().find(|(lab, preset)| *lab == C::LAB && *preset.id.get_ref() == exercise.id);
        let last_frame = pages[1].visible_text("canvas");
        let missing =
            preset.iter().flat_map(|(_, preset)| &preset.picture_shows).filter(|part| !last_frame.contains(*part));
        found.extend(missing.map(|part| format!("needs its caption to show “{part}”: {last_frame}")));
        problems.extend(found.iter().map(|problem| format!("{} {problem}", opened.to_query())));
    }
    problems
}

/// Checks every run of a card, a figure, a myth or a prediction, as a figure draws it and as a card plays it.
fn still_problems<C: LabSpec>(picture: &str) -> Vec<String> {
    let lab = C::LAB;
    let scenarios: BTreeSet<String> =
        claims().into_iter().filter(|(_, run)| run.lab == lab).map(|(_, run)| run.scenario).collect();
    assert!(scenarios.len() > 10);
    let mut problems = Vec::new();
    for scenario in scenarios {
        let request = StaticViewProps { query: encode_query(&scenario), viewport: Viewport::default() };
        let clip = (C::CLIP.expect("a clip").value)(&request);
        let end = *clip.stops.last().expect("a stop");
        let frame = clip.frame.clone();
        let card = draw(move || frame(end));
        let figure = draw(move || static_view::<C>(&request));
        let is_own = |element: &Element| picture.split(' ').any(|class| element.has_class(class));
        if ![&card, &figure].iter().all(|elements| elements.iter().any(is_own)) {
            problems.push(format!("{scenario} has another picture"));
        }
        let drawn = text(&card);
        let mut captions = clip.stops.iter().map(|at| (clip.caption)(*at));
        let problem = captions.find_map(|caption| {
            undrawn_server(&caption, &drawn).filter(|_| lab != "availability").or(raw_id(&caption))
        });
        problems.extend(problem.map(|problem| format!("{scenario} {problem}")));
    }
    problems
}

fn text(elements: &[Element]) -> String {
    elements.iter().filter(|element| element.name == "text").map(|element| element.text.clone() + " ").collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
}

/// Finds a server that a caption names and the picture lacks. "A" may be an article, and is the first to be drawn.
fn undrawn_server(caption: &str, drawn: &str) -> Option<String> {
    let is_server = |word: &&str| matches!(word.as_bytes(), [b'B'..=b'M'] | [b'S', b'1'..=b'9']);
    let name = words(caption).filter(is_server).find(|name| words(drawn).all(|word| word != *name))?;
    Some(format!("does not draw {name}: {caption}"))
}

fn raw_id(text: &str) -> Option<String> {
    words(text).find(|word| word.parse::<Endpoint>().is_ok()).map(|id| format!("says `{id}`: {text}"))
}

/// Checks that the picture of an unencoded query has a text.
#[track_caller]
pub fn check_drawn<C: LabSpec>(query: &str, evidence: &str) {
    let picture = RenderedPage::at::<C>(&encode_query(query)).visible_text("canvas");
    assert!(picture.contains(evidence), "{query} does not draw “{evidence}”: {picture}");
}
