//! These labs draw every story step, listed challenge, lesson figure and card in their own picture.

use std::collections::BTreeSet;

use faultline::content;
use faultline::lab_kit::page_state::Move;
use faultline::lab_kit::settings::setting::Config;
use faultline::labs::{self, StaticViewProps, availability, cap, multi_leader, quorum, raft, single_leader};
use faultline::platform::query::encode_query;
use faultline::ui::viewport::Viewport;
use faultline_model::ids::Endpoint;

use crate::card_pictures::draw;
use crate::evidence::{claims, presets};
use crate::markup::Element;
use crate::page_tests::page::{Page, open, press};

#[test]
fn quorum() {
    // Only coordinators and stand-ins keep the column.
    check::<quorum::Spec>("replica-row replica-column");
}

#[test]
fn cap() {
    check::<cap::Spec>("two-sides");
}

#[test]
fn single_leader() {
    check::<single_leader::Spec>("replica-logs");
}

#[test]
fn multi_leader() {
    check::<multi_leader::Spec>("city-leaders");
}

#[test]
fn raft() {
    check::<raft::Spec>("log-table");
}

#[test]
fn availability() {
    check::<availability::Spec>("wires");
}

#[test]
fn the_quorum_story_and_every_live_challenge_have_the_row() {
    let exercises = content::exercises("quorum");
    let steps = (0..exercises.story.len()).map(Move::OpenStep);
    let live = exercises.listed().iter().filter(|challenge| challenge.scene.query.contains("live="));
    for opening in steps.chain(live.map(Move::OpenChallenge)).chain([Move::Play]) {
        let state = press(&open::<quorum::Spec>(""), opening);
        assert!(Page::new(&state).has_class("replica-row"), "{}", state.to_query());
    }
}

/// `picture` lists the classes that only the lab's own picture has, separated by spaces.
fn check<C: Config>(picture: &str) {
    let problems = [page_problems::<C>(picture), still_problems(C::LAB, picture)].concat();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn page_problems<C: Config>(picture: &str) -> Vec<String> {
    let exercises = content::exercises(C::LAB);
    let start = open::<C>("");
    let steps = exercises.story.iter().enumerate().map(|(index, step)| (step, Move::OpenStep(index)));
    let challenges = exercises.listed().iter().map(|challenge| (challenge, Move::OpenChallenge(challenge)));
    let mut problems = Vec::new();
    for (exercise, opening) in steps.chain(challenges) {
        let opened = press(&start, opening);
        let pages = [Page::new(&opened), Page::new(&press(&opened, Move::Answer(exercise.correct())))];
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
fn still_problems(lab: &'static str, picture: &str) -> Vec<String> {
    let scenarios: BTreeSet<String> =
        claims().into_iter().filter(|(_, run)| run.lab == lab).map(|(_, run)| run.scenario).collect();
    assert!(scenarios.len() > 10);
    let mut problems = Vec::new();
    for scenario in scenarios {
        let request = StaticViewProps { query: encode_query(&scenario), viewport: Viewport::default() };
        let clip = (labs::clip(lab).expect("a clip").value)(&request);
        let end = *clip.stops.last().expect("a stop");
        let frame = clip.frame.clone();
        let card = draw(move || frame(end));
        let figure = draw(move || (labs::static_view(lab).expect("a lab").value)(&request));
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

#[test]
fn the_pictures_show_what_decided_the_outcome() {
    let quorum = |query: &str| Page::at::<quorum::Spec>(&encode_query(query)).visible_text("canvas");
    let cap = |query: &str| Page::at::<cap::Spec>(&encode_query(query)).visible_text("canvas");
    let leader = |query: &str| Page::at::<single_leader::Spec>(&encode_query(query)).visible_text("canvas");
    let live = "lat=6ms..7ms&timeout=24ms";
    let fenced =
        "0 write c0 r0 x=7;5 partition r0 c0 | r1 r2 c1;60 write c0 r0 x=8;62 write c1 r1 x=9;70 heal;110 read c0 r0 x";
    let cases = [
        (quorum(&format!("live=75ms&hints=on&sloppy=on&{live}&do=33.1 crash r0;33.1 crash r1")), "hint for A 2"),
        (quorum(&format!("live=26ms&ben=writes&conflicts=siblings&{live}&do=")), "1 Ana 2 Ben"),
        (quorum("lat=2ms&do=0 skew r0 50;1 write c0 r0 x=1;20 write c0 r1 x=2;40 read c1 r2 x"), "1 t=52"),
        (quorum("repair=async&lat=2ms&do=0 crash r2;1 write c0 r0 x=2;40 restart r2;41 read c1 r1 x"), "read repair"),
        (quorum(&format!("live=36ms&{live}&do=0 partition c0 | r2;0 partition c1 | r0 r1")), "C 0"),
        (cap("live=48ms&side=ap&workload=value&lat=3ms&timeout=14ms&do=0 partition r0 r1 | r2"), "S3 0"),
        (cap("lat=50ms&timeout=500ms&do=0 write c0 r0 x=1;300 read c1 r1 x&at=502ms"), "Ben waited 202 ms"),
        (cap("story=cart&at=492ms"), "Ana’s write is gone"),
        (cap("story=cart&at=492ms"), "lost write"),
        (cap("story=cart&merge=merge&at=492ms"), "C by luck"),
        (cap("story=bank&at=140ms"), "stale balance"),
        (cap("live=45ms&side=ap&story=bank&lat=3ms&timeout=14ms&do=0 partition r0 | r1 r2"), "Ben Withdrew 80"),
        (leader("failover=off&reads=own&do=0 write c1 x=1;8 read c1 x"), "Got 1 answered by A"),
        (leader(&format!("lag=0ms&at=113ms&do={fenced}")), "Ana Got 9 8 is gone"),
        (cap("story=bank&at=140ms"), "160 of 100 paid out"),
        (cap("side=cp&do=0 write c0 r0 x=1;30 partition r0 > r1 r2&at=31ms"), "one-way partition"),
    ];
    let failures: Vec<_> = cases.iter().filter(|(picture, evidence)| !picture.contains(evidence)).collect();
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn an_outdated_balance_or_cart_is_marked_like_any_old_value() {
    let n_old = |steps: &str| {
        let query = encode_query(&format!("side=ap&merge=merge&at=60ms&do={steps}"));
        Page::at::<cap::Spec>(&query).texts_of_each("old").len()
    };
    assert_eq!(n_old("0 write c0 r0 b=100;30 partition r0 | r1 r2;40 withdraw c0 r0 b=80;90 heal"), 2);
    assert_eq!(n_old("0 add c0 r0 cart=milk;30 partition r0 r1 | r2;40 add c0 r0 cart=eggs;90 heal"), 1);
    assert_eq!(n_old("0 add c0 r0 cart=milk;0 add c1 r2 cart=eggs;90 read c0 r0 cart"), 0);
}

#[test]
fn an_example_of_strict_quorums_is_not_claimed_for_sloppy_ones() {
    let has_claim = |more: &str| {
        let page = Page::at::<quorum::Spec>(&format!("live=on&n=4&w=4&r=1{more}"));
        page.shows(&["more-controls"], "a single crash stops every write")
    };
    assert_eq!(["", "&hints=on&sloppy=on"].map(has_claim), [true, false]);
}
