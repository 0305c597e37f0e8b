//! Fact-checks the content: every claim that a card, myth, preset, story or lesson makes about a run is tested against
//! that run's report.

use std::sync::LazyLock;

use faultline::app::{App, AppProps};
use faultline::content::{self, Block, Card, Challenge, Evidence, Figure, Inline, Kind, Target, plain};
use faultline::labs::{self, Exhibit, Report};
use faultline::platform::navigation::{Location, Root};
use faultline::platform::query;
use faultline::platform::route::Route;
use faultline::ssg::render;
use faultline::study::practice::Asked;
use faultline_content::schema::{Story, StoryStep};
use faultline_content::types::Words;

use crate::reports;
use crate::{markup, project};

/// A claim and its source, such as ``content/reliability/cards.toml, `nines-of-995` ``.
type Claim = (String, Evidence);

fn claims() -> Vec<Claim> {
    // A numeric card's evidence is a template. It is tested separately, with drawn values.
    let cards = all_words().cards().flat_map(|(topic, card)| {
        let place = format!("content/{topic}/cards.toml, `{}`", card.id);
        let own = if matches!(card.kind, Kind::Numeric(_)) { None } else { card.evidence.clone() };
        let refuting = card.distractors.iter().map({
            let place = place.clone();
            move |wrong| (format!("{place}, refuting “{}”", plain(&wrong.text)), wrong.refuted.clone())
        });
        std::iter::once((place, own)).chain(refuting)
    });
    let doubts = all_words().doubts.iter().map(|doubt| {
        let place = format!("content/doubts.toml, `{}`", doubt.id);
        (place, doubt.evidence.clone())
    });
    let presets = authored().topics.iter().flat_map(|entry| {
        entry.presets.iter().map(|preset| {
            let topic = entry.topic.id.get_ref();
            let evidence = Evidence {
                lab: preset.lab.clone().unwrap_or_else(|| entry.topic.labs[0].clone()),
                scenario: preset.scenario.clone(),
                shows: preset.shows.clone(),
                never_shows: preset.never_shows.clone(),
            };
            (format!("content/{topic}/presets.toml, `{}`", preset.id.get_ref()), Some(evidence))
        })
    });
    let stories = stories().flat_map(|(place, story)| {
        let steps = (1..).zip(&story.steps);
        steps.flat_map(move |(nth, step)| {
            let place = format!("{place}, step {nth}");
            claims_of(story.lab.get_ref(), step).map(move |evidence| (place.clone(), Some(evidence)))
        })
    });
    let figures = all_words().topics.iter().flat_map(|topic| {
        let figures = topic.concept.iter().filter_map(|block| match block {
            Block::Figure(figure) => Some(figure),
            _ => None,
        });
        figures.flat_map(move |figure| {
            let place = format!("content/{}/concept.md, the figure “{}”", topic.id, plain(&figure.caption));
            proofs(figure).into_iter().map(move |evidence| (place.clone(), Some(evidence)))
        })
    });
    let all = cards.chain(doubts).chain(presets).chain(stories).chain(figures);
    all.filter_map(|(place, evidence)| Some((place, evidence?))).collect()
}

/// Returns a figure's claims, for its initial state and for other values of its setting.
fn proofs(figure: &Figure) -> Vec<Evidence> {
    let own = evidence(&figure.lab, &figure.query, &[], &[]);
    let key = figure.control.as_ref().map_or("", |control| control.key.as_str());
    let others = figure.shows_with.iter().map(|(value, line)| {
        let others = figure.query.split('&').filter(|pair| !pair.starts_with(&format!("{key}=")));
        let pairs: Vec<&str> = others.collect();
        evidence(&figure.lab, &format!("{}&{key}={value}", pairs.join("&")), &[line], &[])
    });
    std::iter::once(Evidence { shows: figure.shows.clone(), ..own }).chain(others).collect()
}

/// Returns all stories, each with its source.
fn stories() -> impl Iterator<Item = (String, &'static Story)> {
    authored().topics.iter().flat_map(|entry| {
        let topic = entry.topic.id.get_ref();
        entry.stories.iter().map(move |story| (format!("content/{topic}/stories.toml, {}", story.lab.get_ref()), story))
    })
}

/// Returns a story step's claims, for its own setting value and each value in `enough`. A question has none.
fn claims_of<'a>(lab: &'a str, step: &'a StoryStep) -> impl Iterator<Item = Evidence> + 'a {
    step.scenario.iter().flat_map(move |own| {
        let others = step.enough.iter().map(move |value| with(own, &step.control, Some(value)));
        std::iter::once(own.clone()).chain(others).map(move |scenario| claimed(lab, step, scenario))
    })
}

/// Returns a step's assertions as a claim about `scenario`.
fn claimed(lab: &str, step: &StoryStep, scenario: String) -> Evidence {
    Evidence { lab: lab.to_owned(), scenario, shows: step.shows.clone(), never_shows: step.never_shows.clone() }
}

/// Returns a setting's value in an unencoded query.
fn value_in<'a>(scenario: &'a str, key: &str) -> Option<&'a str> {
    scenario.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

/// Sets or removes a setting in an unencoded query.
fn with(scenario: &str, key: &str, value: Option<&str>) -> String {
    let others = scenario.split('&').filter(|pair| !pair.is_empty() && !pair.starts_with(&format!("{key}=")));
    others.map(str::to_owned).chain(value.map(|value| format!("{key}={value}"))).collect::<Vec<_>>().join("&")
}

/// Returns the content as authored. The app's bundles lack the assertions.
fn authored() -> &'static faultline_content::Content {
    static CONTENT: LazyLock<faultline_content::Content> =
        LazyLock::new(|| faultline_content::load(&project::root().join("content")).expect("the content is sound"));
    &CONTENT
}

fn all_words() -> &'static Words {
    static WORDS: LazyLock<Words> = LazyLock::new(|| authored().words());
    &WORDS
}

fn evidence(lab: &str, scenario: &str, shows: &[&str], never_shows: &[&str]) -> Evidence {
    let owned = |parts: &[&str]| parts.iter().map(|part| (*part).to_owned()).collect();
    Evidence {
        lab: lab.to_owned(),
        scenario: scenario.to_owned(),
        shows: owned(shows),
        never_shows: owned(never_shows),
    }
}

fn exhibit(id: &str) -> &'static Exhibit {
    labs::exhibit(id).unwrap_or_else(|| panic!("there is no lab `{id}`"))
}

/// Runs an unencoded query and returns its report.
fn report(lab_id: &str, scenario: &str) -> Report {
    reports::report(exhibit(lab_id), &query::from_readable(scenario))
}

/// Runs a claim's scenario and returns its failed assertions.
fn faults(evidence: &Evidence) -> Vec<String> {
    faults_in(&report(&evidence.lab, &evidence.scenario), evidence)
}

/// Returns a claim's assertions that fail for `report`.
fn faults_in(report: &Report, evidence: &Evidence) -> Vec<String> {
    let notes = report.notes.iter().map(|note| format!("its scenario is not understood: {note}"));
    let absent = evidence.shows.iter().filter(|part| !report.text.contains(*part));
    let present = evidence.never_shows.iter().filter(|part| report.text.contains(*part));
    let missing = report.text.lines().filter(|line| line.contains("does nothing: there is no r")).map(str::to_owned);
    let faults = notes
        .chain(missing)
        .chain(absent.map(|part| format!("does not show `{part}`")))
        .chain(present.map(|part| format!("shows `{part}` and must not")));
    faults.collect()
}

#[test]
fn every_claim_holds() {
    let wrong = claims().into_iter().filter_map(|(place, evidence)| {
        let report = report(&evidence.lab, &evidence.scenario);
        let (faults, shown) = (faults_in(&report, &evidence), &report.text);
        (!faults.is_empty()).then(|| {
            format!(
                "{place}: {}\n  {}\nThe report of {:?}:\n{shown}\n",
                evidence.lab,
                faults.join("\n  "),
                evidence.scenario
            )
        })
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{} claims do not hold.\n\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn what_a_story_asks_is_answered_by_the_next_run() {
    for (place, story) in stories() {
        assert!(story.steps.iter().any(|step| !step.choices.is_empty()), "{place} asks its reader nothing");
        for (question, answer) in story.steps.iter().zip(&story.steps[1..]) {
            let Some(right) = question.choices.first() else { continue };
            let shown = report(story.lab.get_ref(), answer.scenario.as_deref().unwrap_or_default()).text;
            let seen: Vec<_> = question.choices.iter().filter(|choice| shown.contains(&choice.shows)).collect();
            let seen: Vec<_> = seen.iter().map(|choice| &choice.text).collect();
            assert_eq!(seen, [&right.text], "{place}: “{}” The next run shows:\n{shown}", question.say);
        }
    }
}

#[test]
fn what_a_button_moves_in_a_story_is_what_changes_the_outcome() {
    for (place, story) in stories() {
        let with_scenario: Vec<_> =
            story.steps.iter().filter_map(|step| Some((step, step.scenario.as_deref()?))).collect();
        for pair in with_scenario.windows(2) {
            let [(_, before), (step, own)] = pair else { unreachable!("a window of two") };
            let is_about_all = step.then.is_empty() && step.enough.is_empty();
            if step.control.is_empty() || is_about_all {
                continue;
            }
            let value = value_in(before, &step.control);
            assert_ne!(value, value_in(own, &step.control), "{place}: “{}” moves nothing", step.say);
            let evidence = claimed(story.lab.get_ref(), step, with(own, &step.control, value));
            assert_ne!(faults(&evidence), Vec::<String>::new(), "{place}: “{}” holds without it, too", step.say);
        }
    }
}

#[test]
fn what_numeric_cards_ask_is_shown_by_their_runs_under_a_dozen_seeds() {
    for (topic, card) in all_words().cards() {
        // Leaked, because a drawn question needs a `'static` card.
        let card: &'static Card = Box::leak(Box::new(card.clone()));
        let Some(proof) = card.evidence.as_ref().filter(|_| matches!(card.kind, Kind::Numeric(_))) else { continue };
        for seed in 0..12 {
            let asked = Asked::of(card, seed).expect("every template has an answer");
            let evidence = asked.evidence(proof);
            let report = report(&evidence.lab, &evidence.scenario);
            let at = format!("content/{topic}/cards.toml, `{}`, seed {seed}: {}", card.id, asked.working());
            assert_eq!(faults_in(&report, &evidence), Vec::<String>::new(), "{at}\n{}", report.text);
        }
    }
}

#[test]
fn a_claim_that_does_not_hold_is_noticed() {
    let claim = |scenario, shows: &[&str], never_shows: &[&str]| {
        faults(&evidence("availability", scenario, shows, never_shows)).len()
    };
    assert_eq!(claim("d=a 99%", &["Availability: 99 %"], &["Availability: 99.9 %"]), 0);
    assert_eq!(claim("d=a 99%", &["Availability: 99.9 %"], &["Availability: 99 %"]), 2);
    assert_eq!(claim("d=a 99% >", &[], &[]), 1);
    assert_eq!(claim("d=a 99%&sede=7", &[], &[]), 1);
}

/// Returns all inline text in the content, with its source.
fn texts() -> Vec<(String, &'static [Inline])> {
    let mut texts: Vec<(String, &[Inline])> = Vec::new();
    for topic in &all_words().topics {
        let concept = topic.concept.iter().flat_map(Block::texts);
        texts.extend(concept.map(|text| (format!("content/{}/concept.md", topic.id), text)));
        for card in &topic.cards {
            let parts = [&card.prompt, &card.answer, &card.why].into_iter();
            let parts = parts.chain(card.distractors.iter().map(|distractor| &distractor.text));
            let place = format!("content/{}/cards.toml, `{}`", topic.id, card.id);
            texts.extend(parts.map(|text| (place.clone(), text.as_slice())));
            if let Kind::Order(steps) = &card.kind {
                texts.extend(steps.iter().map(|text| (place.clone(), text.as_slice())));
            }
        }
    }
    let Words { terms, misconceptions, doubts, .. } = all_words();
    texts.extend(terms.iter().map(|it| (format!("content/glossary.toml, `{}`", it.id), it.definition.as_slice())));
    let beliefs = misconceptions.iter();
    texts.extend(beliefs.map(|it| (format!("content/misconceptions.toml, `{}`", it.id), it.explanation.as_slice())));
    texts.extend(doubts.iter().map(|it| (format!("content/doubts.toml, `{}`", it.id), it.holds.as_slice())));
    texts
}

/// Returns the lab links in a text, as lab id, query and label.
fn lab_links(text: &'static [Inline]) -> Vec<(&'static str, &'static str, String)> {
    let links = text.iter().map(|part| match part {
        Inline::Text(_) | Inline::Code(_) => Vec::new(),
        Inline::Emphasis(text) | Inline::Strong(text) => lab_links(text),
        Inline::Link(Target::Lab(lab, query), words) => vec![(lab.as_str(), query.as_str(), plain(words))],
        Inline::Link(_, words) => lab_links(words),
    });
    links.flatten().collect()
}

/// Returns the percentages in a text, such as `99.9 %`.
fn percentages(words: &str) -> Vec<String> {
    let words = words.replace('\u{a0}', " ");
    let parts: Vec<&str> = words.split(' ').collect();
    let is_number = |part: &str| part.chars().all(|c| c.is_ascii_digit() || c == '.') && !part.is_empty();
    let pairs = parts.windows(2).filter(|pair| is_number(pair[0]) && pair[1].starts_with('%'));
    pairs.map(|pair| format!("{} %", pair[0])).collect()
}

#[test]
fn every_lab_link_in_a_text_opens_as_written_and_shows_the_figure_it_stands_on() {
    let mut n_figures = 0;
    for (place, text) in texts() {
        for (lab, query, words) in lab_links(text) {
            let report = report(lab, query);
            assert_eq!(report.notes, Vec::new(), "{place}: [{words}](lab:{lab}?{query})");
            let shown = report.text.replace('\u{a0}', " ");
            for figure in percentages(&words) {
                n_figures += 1;
                let line = format!("Availability: {figure}");
                assert!(shown.contains(&line), "{place}: [{words}](lab:{lab}?{query}) shows no `{line}`:\n{shown}");
            }
        }
    }
    assert!(n_figures > 0, "no figure in a text is linked to the run that shows it");
}

/// Renders a lab at `scenario`, and returns the number of the challenge's conditions listed and whether it is solved.
fn marked(challenge: &Challenge, scenario: &str) -> (usize, bool) {
    let query = query::from_readable(scenario);
    let route = Route::Lab(&exhibit(challenge.lab).lab);
    let page = render::<App>(AppProps { root: Root::Relative("../../"), location: Location { route, query } });
    let elements = markup::parse(&page).expect("the page is well-formed");
    let is_title = |text: &str| text.trim() == challenge.title;
    let heading = elements.iter().find(|element| element.name == "h3" && is_title(&element.text));
    let article = heading.and_then(|heading| heading.parent);
    let article = article.unwrap_or_else(|| panic!("the page of {} does not offer `{}`", challenge.lab, challenge.id));
    let is_condition = |at: &usize| elements[*at].name == "li" && markup::is_within(&elements, *at, article);
    let n_conditions = (0..elements.len()).filter(is_condition).count();
    (n_conditions, elements[article].has_class("won"))
}

#[test]
fn every_challenge_starts_unsolved_and_its_lab_knows_its_conditions() {
    let challenges: Vec<_> = content::LABS.iter().flat_map(|lab| content::challenges_of(lab.id)).collect();
    let n_authored: usize = authored().topics.iter().map(|entry| entry.challenges.len()).sum();
    assert_eq!(challenges.len(), n_authored, "every challenge is that of a lab");
    for challenge in challenges {
        let place = format!("presets.toml of the {} lab, challenge `{}`", challenge.lab, challenge.id);
        assert_eq!(report(challenge.lab, challenge.start).notes, Vec::new(), "{place}");
        let (n_conditions, is_solved) = marked(challenge, challenge.start);
        assert_eq!(n_conditions, challenge.conditions.len(), "{place}: the lab knows not all of its conditions");
        assert!(n_conditions > 0 && !is_solved, "{place}: is solved at its start");
    }
}

#[test]
fn the_challenges_on_failures_can_be_solved() {
    // A solution for each challenge in the self-healing, retry storm and failure detection labs.
    let table = [
        ("healing-nobody-feels-the-five-minutes", "pods=9&busy=80&nodes=9&run=8"),
        ("healing-two-minutes", "pods=9&tolerate=30&run=8"),
        ("healing-update-unnoticed", "trouble=update&busy=85&missing=0&run=5"),
        ("healing-ready-for-the-rush", "trouble=load&pods=3&busy=67&scale=80&limit=4&run=10"),
        ("storm-refuse-nobody", "order=newest&run=120s"),
        ("storm-shortest-outage", "for=1.1s"),
        ("storm-four-tries", "tries=4&queue=100"),
        ("membership-bury-the-living", "do=1300 hold r3 | r0 r1 r2 r4 r5 r6 r7 r8 r9;10300 release"),
        (
            "membership-quick-and-right",
            "every=600ms&patience=6&do=1300 crash r3;12000 hold r5 | r0 r1 r2 r4 r6 r7 r8 r9;16000 release",
        ),
    ];
    for challenge in ["healing", "storm", "membership"].into_iter().flat_map(content::challenges_of) {
        let way = table.iter().find(|(id, _)| *id == challenge.id);
        let (id, scenario) = way.unwrap_or_else(|| panic!("nobody has solved `{}`", challenge.id));
        assert!(marked(challenge, scenario).1, "{id}: `{scenario}` does not solve it");
    }
}

#[test]
fn a_preset_predicts_something_and_two_presets_are_never_the_same_run() {
    for exhibit in labs::EXHIBITS {
        let mut seen: Vec<(&str, String)> = Vec::new();
        for preset in content::presets_of(exhibit.lab.id) {
            let canonical = (exhibit.canonical)(&query::from_readable(preset.scenario));
            let twin = seen.iter().find(|(_, other)| *other == canonical);
            assert!(twin.is_none(), "`{}` runs the same as {twin:?}", preset.id);
            seen.push((preset.id, canonical));
            assert!(preset.question.ends_with('?'), "`{}` asks nothing: {}", preset.id, preset.question);
        }
    }
}

#[test]
fn the_card_in_the_guide_can_be_copied() {
    let guide = std::fs::read_to_string(project::root().join("CONTRIBUTING.md")).expect("the guide is there");
    let (_, rest) = guide.split_once("```toml\n[[cards]]").expect("the guide has a card");
    let (card, _) = rest.split_once("```").expect("the card ends");
    let content = project::TemporaryFolder::new("guide");
    for file in project::files() {
        if let Some(path) = file.path.strip_prefix("content/") {
            let added = if path == "reliability/cards.toml" { format!("\n[[cards]]{card}") } else { String::new() };
            content.write(path, &(file.text + &added));
        }
    }
    let loaded = match faultline_content::load(content.path()) {
        Ok(loaded) => loaded.words(),
        Err(problems) => panic!("{}", problems.iter().map(|problem| format!("{problem}\n")).collect::<String>()),
    };
    let mut cards = loaded.cards().map(|(_, copied)| copied);
    let copied = cards.find(|copied| card.contains(&format!("\"{}\"", copied.id))).expect("it is among the cards");
    assert_eq!(faults(copied.evidence.as_ref().expect("it has evidence")), Vec::<String>::new());
}
