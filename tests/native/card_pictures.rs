//! Checks every card that has a run: its picture can be drawn and played, and a picture that is drawn before the answer
//! shows the question's situation and not its outcome.

use faultline::labs;
use faultline_lab_kit::clip::{RunClip, pause_time};
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_tests::content::catalog;
use faultline_lab_tests::page::draw;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, Card, Evidence, TextBundle, plain};
use faultline_platform::query::{self, QueryParams};
use faultline_study::practice::NumericQuestion;
use faultline_ui::viewport::Viewport;

use crate::markup::Element;

/// A card's prompt and run, with a numeric card's values filled in.
struct Case {
    card: &'static Card,
    prompt: String,
    run: Evidence,
}

fn cases() -> impl Iterator<Item = Case> {
    catalog().cards().filter_map(|(_, card)| {
        let filled = NumericQuestion::from_card(card, 1).map_or(card, |question| question.card(card));
        let run = filled.evidence.clone().filter(|_| !card.picture.hidden)?;
        Some(Case { card, prompt: plain(&filled.prompt).replace('\u{a0}', " "), run })
    })
}

fn request(scenario: &str) -> StaticViewProps {
    StaticViewProps { query: query::encode_query(scenario), viewport: Viewport::default() }
}

fn frame(clip: &RunClip, at: Tick) -> Vec<Element> {
    let frame = clip.frame.clone();
    draw(move || frame(at))
}

/// Returns everything that a picture says, to the eye and to a screen reader.
fn words(elements: &[Element]) -> String {
    let texts = elements.iter().filter(|element| element.name == "text").map(|element| element.text.as_str());
    let labels = elements.iter().filter_map(|element| element.get("aria-label"));
    texts.chain(labels).collect::<Vec<_>>().join(" ").replace('\u{a0}', " ")
}

#[test]
fn every_run_is_drawn() {
    let mut n_drawn = 0;
    for Case { card, run, .. } in cases() {
        let request = request(&run.scenario);
        let elements = match labs::clip(&run.lab) {
            Some(lazy) => {
                let clip = (lazy.value)(&request);
                frame(&clip, *clip.stops.last().expect("a clip has a start"))
            }
            None => draw(move || (labs::static_view(&run.lab).expect("a lab").value)(&request)),
        };
        assert!(elements.iter().any(|element| element.name == "text"), "`{}` draws nothing; hide its picture", card.id);
        n_drawn += 1;
    }
    assert!(n_drawn > 250, "{n_drawn}");
}

#[test]
fn a_paused_picture_shows_the_situation_and_not_the_outcome() {
    let (mut n_checked, mut problems) = (0, Vec::new());
    for case in cases() {
        let (Some(pause_ms), Some(lazy)) = (case.card.picture.pause_ms, labs::clip(&case.run.lab)) else { continue };
        let (clip, pause) = ((lazy.value)(&request(&case.run.scenario)), pause_time(pause_ms));
        let mut found = match case.run.lab.as_str() {
            "availability" => diagram_problems(&case, &clip, pause),
            _ => cluster_problems(&case, &clip, pause),
        };
        if clip.stops.iter().all(|stop| *stop <= pause) {
            found.push("nothing happens after the pause".to_owned());
        }
        problems.extend(found.into_iter().map(|problem| format!("`{}`: {problem}", case.card.id)));
        n_checked += 1;
    }
    assert!(problems.is_empty(), "move or remove `pause_ms`:\n{}", problems.join("\n"));
    assert!(n_checked > 100, "{n_checked}");
}

/// A paused diagram has no result and no working, and each percentage in it is one of the question's.
fn diagram_problems(case: &Case, clip: &RunClip, pause: Tick) -> Vec<String> {
    let said = words(&frame(clip, pause)).replace(" %", "%");
    let percentages = said.split([' ', '(', ')']).filter_map(|word| Some(word.split_once('%')?.0));
    let unasked = percentages.filter(|number| !case.prompt.contains(&format!("{number} %")));
    let mut problems: Vec<String> = unasked.map(|number| format!("{number} % is not in the question")).collect();
    if !said.contains('?') || !(clip.caption)(pause).is_empty() {
        problems.push("the result or the working is visible".to_owned());
    }
    problems
}

/// A paused cluster stands at a scripted step, has the question's people, servers and values, and shows no anomaly. The last of
/// the events that the card cites is still to come.
fn cluster_problems(case: &Case, clip: &RunClip, pause: Tick) -> Vec<String> {
    let mut problems = Vec::new();
    let script = QueryParams::parse(&query::encode_query(&case.run.scenario)).take_text("do").unwrap_or_default();
    let whole_ms = |at: Tick| at.0 / Tick::MILLISECOND.0;
    if parse_steps(&script).0.iter().all(|step| whole_ms(step.at) != whole_ms(pause)) {
        problems.push("no step begins at the pause".to_owned());
    }
    let elements = frame(clip, pause);
    if elements.iter().any(|element| element.has_class("bad")) {
        problems.push("an anomaly is already visible".to_owned());
    }
    let said = words(&elements);
    for name in ["Ana", "Ben", "Cleo"].into_iter().filter(|name| case.prompt.contains(name) && !said.contains(name)) {
        problems.push(format!("{name} is in the question and not in the picture"));
    }
    let is_drawn = |server: &String| elements.iter().any(|it| it.name == "text" && it.text.trim() == server);
    let name = |(nth, letter): (u8, char)| if case.run.lab == "cap" { format!("S{nth}") } else { letter.to_string() };
    let n_drawn = (1..).zip('A'..='Z').map(name).take_while(is_drawn).count();
    let prompt = case.prompt.to_lowercase();
    for (n, word) in (2..).zip(["two", "three", "four", "five", "six"]).filter(|(n, _)| *n > n_drawn) {
        if [format!("{word} servers"), format!("{word} replicas"), format!("n = {n}")]
            .iter()
            .any(|it| prompt.contains(it))
        {
            problems.push(format!("the question has {word} servers, and the picture {n_drawn}"));
        }
    }
    for value in (0..10).filter(|value| case.prompt.contains(&format!("x = {value}"))) {
        if !script.contains(&format!("x={value}")) {
            problems.push(format!("nobody writes x = {value}"));
        }
    }
    let report = (labs::descriptor(&case.run.lab).expect("a lab").report)(&request(&case.run.scenario).query).text;
    let cited = report.lines().filter(|line| case.run.shows.iter().any(|cited| line.contains(cited.as_str())));
    if cited.filter_map(event_time).max().is_some_and(|last| last <= pause) {
        problems.push("every event that the card cites has already happened".to_owned());
    }
    problems
}

/// Returns the time of a report's event line, such as `CP: 112     c0 write x=2: refused`.
fn event_time(line: &str) -> Option<Tick> {
    let (before, _) = line.trim_start().split_once("  ")?;
    let ms: f64 = before.rsplit(' ').next()?.parse().ok()?;
    Some(Tick((ms * 1_000.0) as u64))
}

#[test]
fn event_lines_have_times() {
    let lines = ["CP: 112     c0 write x=2: refused", "  2.5     c1 read x: 1", "Stale reads: 1"];
    assert_eq!(lines.map(event_time), [Some(Tick(112_000)), Some(Tick(2_500)), None]);
}

/// The labs without clips are drawn by their static views, at `at=` or from another query.
#[test]
fn a_static_picture_changes_with_the_answer() {
    for Case { card, run, .. } in cases().filter(|case| labs::clip(&case.run.lab).is_none()) {
        let picture = &card.picture;
        let at = |ms: u32| format!("{}&at={ms}ms", run.scenario);
        let (first, last) = match (picture.pause_ms, picture.until_ms) {
            (pause_ms, Some(until_ms)) => (at(pause_ms.unwrap_or_default()), at(until_ms)),
            (Some(_), None) => panic!("`{}` needs `until_ms`, because its lab has no clips", card.id),
            (None, None) if picture.before.is_empty() => continue,
            (None, None) => {
                assert_eq!(picture.before, format!("{}&results=off", run.scenario), "`{}` shows another run", card.id);
                (picture.before.clone(), run.scenario.clone())
            }
        };
        let descriptor = labs::descriptor(&run.lab).expect("a lab");
        let [first, last] = [first, last].map(|scenario| {
            let request = request(&scenario);
            assert!((descriptor.report)(&request.query).warnings.is_empty(), "`{}`: {scenario}", card.id);
            words(&draw(move || (descriptor.static_view)(&request)))
        });
        assert_ne!(first, last, "`{}`", card.id);
    }
}

#[test]
fn a_timeline_has_the_times_of_its_question() {
    let bundles = content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts());
    for card in bundles.flat_map(|texts| &texts.cards) {
        let prompt = plain(&card.prompt).replace('\u{a0}', " ");
        for operation in &card.picture.timeline {
            let times = format!("from {} to {} ms", operation.from_ms, operation.to_ms);
            assert!(prompt.contains(&times), "`{}` does not say “{times}”", card.id);
        }
    }
}
