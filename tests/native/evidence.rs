//! Fact-checks the content: every claim that a card, myth, preset, story or lesson makes about a run is tested against
//! that run's report.

use faultline::labs;
use faultline_content::schema::{AnswerKind, StoryStep};
use faultline_content::term_links::strip_terms;
use faultline_content::types::Catalog;
use faultline_lab_kit::descriptor::{LabDescriptor, Report};
use faultline_lab_tests::content::{
    authored, catalog, claims, evidence, load, step_claim, stories, value_in, with_setting,
};
use faultline_platform::content::{self, Block, Card, CardKind, Evidence, Inline, Target, plain};
use faultline_platform::query;
use faultline_study::practice::NumericQuestion;

use crate::{project, reports};

pub fn descriptor(id: &str) -> &'static LabDescriptor {
    labs::descriptor(id).unwrap_or_else(|| panic!("there is no lab `{id}`"))
}

/// Runs an unencoded query and returns its report.
pub fn report(lab_id: &str, scenario: &str) -> Report {
    reports::report(descriptor(lab_id), &query::encode_query(scenario))
}

/// Runs a claim's scenario and returns its failed assertions.
fn failures(evidence: &Evidence) -> Vec<String> {
    failures_in(&report(&evidence.lab, &evidence.scenario), evidence)
}

/// Returns a claim's assertions that fail for `report`.
fn failures_in(report: &Report, evidence: &Evidence) -> Vec<String> {
    let warnings = report.warnings.iter().map(|warning| format!("its scenario is invalid: {warning}"));
    let absent = evidence.shows.iter().filter(|part| !report.text.contains(*part));
    let present = evidence.never_shows.iter().filter(|part| report.text.contains(*part));
    let missing = report.text.lines().filter(|line| line.contains("does nothing: there is no r")).map(str::to_owned);
    let failures = warnings
        .chain(missing)
        .chain(absent.map(|part| format!("does not show `{part}`")))
        .chain(present.map(|part| format!("shows `{part}` and must not")));
    failures.collect()
}

#[test]
fn every_claim_holds() {
    let failed = claims().into_iter().filter_map(|(source, evidence)| {
        let report = report(&evidence.lab, &evidence.scenario);
        let (failures, output) = (failures_in(&report, &evidence), &report.text);
        (!failures.is_empty()).then(|| {
            format!(
                "{source}: {}\n  {}\nThe report of {:?}:\n{output}\n",
                evidence.lab,
                failures.join("\n  "),
                evidence.scenario
            )
        })
    });
    let failed: Vec<String> = failed.collect();
    assert!(failed.is_empty(), "{} claims do not hold.\n\n{}", failed.len(), failed.join("\n"));
}

#[test]
fn story_questions_are_answered_by_the_next_run() {
    for (source, story) in stories() {
        let is_question = |step: &&StoryStep| {
            !step.choices.is_empty() || matches!(step.answer, Some(AnswerKind::Prediction | AnswerKind::Decision))
        };
        assert!(story.steps.iter().filter(is_question).count() >= 2, "{source} has fewer than two questions");
        for (question, answer) in story.steps.iter().zip(&story.steps[1..]) {
            let Some(right) = question.choices.first() else { continue };
            let output = report(story.lab.get_ref(), answer.scenario.as_deref().unwrap_or_default()).text;
            let seen: Vec<_> = question.choices.iter().filter(|choice| output.contains(&choice.shows)).collect();
            let seen: Vec<_> = seen.iter().map(|choice| &choice.text).collect();
            assert_eq!(seen, [&right.text], "{source}: “{}” The next run shows:\n{output}", question.say);
        }
    }
}

#[test]
fn every_story_names_its_key_terms_and_ends_with_a_summary() {
    let problems = stories().flat_map(|(source, story)| {
        let lab = authored().labs.iter().find(|lab| lab.id.get_ref() == story.lab.get_ref()).expect("the lab exists");
        let of_outcomes = story.steps.iter().flat_map(|step| &step.outcomes).map(|outcome| &outcome.then);
        let texts = story
            .steps
            .iter()
            .flat_map(|step| [&step.say, &step.then, &step.common.then])
            .chain(of_outcomes)
            .chain(&story.learned);
        let text = texts.map(|text| strip_terms(text).to_lowercase()).collect::<Vec<_>>().join("\n");
        let missing = lab.terms.iter().filter(|term| !text.contains(&term.to_lowercase()));
        let mut problems: Vec<String> = missing.map(|term| format!("never says “{term}”")).collect();
        problems.extend(lab.terms.is_empty().then(|| "has no `terms` in labs.toml".to_owned()));
        problems.extend(story.play.is_empty().then(|| "has no `play`".to_owned()));
        problems.extend((!(2..=3).contains(&story.learned.len())).then(|| "needs 2 or 3 `learned`".to_owned()));
        problems.into_iter().map(move |problem| format!("{source} {problem}"))
    });
    assert_eq!(problems.collect::<Vec<_>>(), Vec::<String>::new());
}

#[test]
fn the_setting_a_story_step_changes_causes_its_outcome() {
    for (source, story) in stories() {
        let with_scenario: Vec<_> =
            story.steps.iter().filter_map(|step| Some((step, step.scenario.as_deref()?))).collect();
        for pair in with_scenario.windows(2) {
            let [(_, before), (step, after)] = pair else { unreachable!("a window of two") };
            let holds_for_all = step.then.is_empty() && step.enough.is_empty();
            // The student makes a goal's change.
            if step.control.is_empty() || holds_for_all || !step.goal.is_empty() {
                continue;
            }
            let value = value_in(before, &step.control);
            assert_ne!(value, value_in(after, &step.control), "{source}: “{}” does not change its setting", step.say);
            let evidence = step_claim(story.lab.get_ref(), step, with_setting(after, &step.control, value));
            assert_ne!(
                failures(&evidence),
                Vec::<String>::new(),
                "{source}: “{}” also holds without the change",
                step.say
            );
        }
    }
}

#[test]
fn numeric_card_evidence_holds_for_twelve_seeds() {
    for (topic, card) in catalog().cards() {
        // Leaked, because a drawn question needs a `'static` card.
        let card: &'static Card = Box::leak(Box::new(card.clone()));
        let Some(template) = card.evidence.as_ref().filter(|_| matches!(card.kind, CardKind::Numeric(_))) else {
            continue;
        };
        for seed in 0..12 {
            let question = NumericQuestion::from_card(card, seed).expect("every template has an answer");
            let evidence = question.evidence(template);
            let report = report(&evidence.lab, &evidence.scenario);
            let at = format!("content/{topic}/cards.toml, `{}`, seed {seed}: {}", card.id, question.working());
            assert_eq!(failures_in(&report, &evidence), Vec::<String>::new(), "{at}\n{}", report.text);
        }
    }
}

#[test]
fn a_false_claim_is_detected() {
    let claim = |scenario, shows: &[&str], never_shows: &[&str]| {
        failures(&evidence("availability", scenario, shows, never_shows)).len()
    };
    assert_eq!(claim("d=a 99%", &["Availability: 99 %"], &["Availability: 99.9 %"]), 0);
    assert_eq!(claim("d=a 99%", &["Availability: 99.9 %"], &["Availability: 99 %"]), 2);
    assert_eq!(claim("d=a 99% >", &[], &[]), 1);
    assert_eq!(claim("d=a 99%&sede=7", &[], &[]), 1);
}

/// Returns all inline text in the content, with its source.
fn texts() -> Vec<(String, &'static [Inline])> {
    let mut texts: Vec<(String, &[Inline])> = Vec::new();
    for topic in &catalog().topics {
        let concept = topic.concept.iter().flat_map(Block::texts);
        texts.extend(concept.map(|text| (format!("content/{}/concept.md", topic.id), text)));
        for card in &topic.cards {
            let parts = [&card.prompt, &card.answer, &card.why].into_iter();
            let parts = parts.chain(card.distractors.iter().map(|distractor| &distractor.text));
            let source = format!("content/{}/cards.toml, `{}`", topic.id, card.id);
            texts.extend(parts.map(|text| (source.clone(), text.as_slice())));
            if let CardKind::Order(steps) = &card.kind {
                texts.extend(steps.iter().map(|text| (source.clone(), text.as_slice())));
            }
        }
    }
    let Catalog { terms, misconceptions, myths, .. } = catalog();
    texts.extend(terms.iter().map(|it| (format!("content/glossary.toml, `{}`", it.id), it.definition.as_slice())));
    let all_misconceptions = misconceptions.iter();
    texts.extend(
        all_misconceptions.map(|it| (format!("content/misconceptions.toml, `{}`", it.id), it.explanation.as_slice())),
    );
    texts.extend(myths.iter().map(|it| (format!("content/doubts.toml, `{}`", it.id), it.correction.as_slice())));
    texts
}

/// Returns the lab links in a text, as lab id, query and label.
fn lab_links(text: &'static [Inline]) -> Vec<(&'static str, &'static str, String)> {
    let links = text.iter().map(|part| match part {
        Inline::Text(_) | Inline::Code(_) => Vec::new(),
        Inline::Emphasis(text) | Inline::Strong(text) => lab_links(text),
        Inline::Link(Target::Lab(lab, query), label) => vec![(lab.as_str(), query.as_str(), plain(label))],
        Inline::Link(_, label) => lab_links(label),
    });
    links.flatten().collect()
}

/// Returns the percentages in a text, such as `99.9 %`.
fn percentages(label: &str) -> Vec<String> {
    let label = label.replace('\u{a0}', " ");
    let parts: Vec<&str> = label.split(' ').collect();
    let is_number = |part: &str| part.chars().all(|c| c.is_ascii_digit() || c == '.') && !part.is_empty();
    let pairs = parts.windows(2).filter(|pair| is_number(pair[0]) && pair[1].starts_with('%'));
    pairs.map(|pair| format!("{} %", pair[0])).collect()
}

#[test]
fn lab_links_are_valid_and_show_the_percentage_in_their_label() {
    let mut n_figures = 0;
    for (source, text) in texts() {
        for (lab, query, label) in lab_links(text) {
            let report = report(lab, query);
            assert_eq!(report.warnings, Vec::new(), "{source}: [{label}](lab:{lab}?{query})");
            let output = report.text.replace('\u{a0}', " ");
            for figure in percentages(&label) {
                n_figures += 1;
                let measure = if output.contains("\nMission time: ") { "Reliability" } else { "Availability" };
                let line = format!("{measure}: {figure}");
                assert!(output.contains(&line), "{source}: [{label}](lab:{lab}?{query}) shows no `{line}`:\n{output}");
            }
        }
    }
    assert!(n_figures > 0, "no figure in a text is linked to the run that shows it");
}

#[test]
fn presets_ask_a_question_and_have_distinct_runs() {
    for descriptor in labs::DESCRIPTORS {
        let mut seen: Vec<(&str, String)> = Vec::new();
        for preset in content::exercises(descriptor.lab.id).predictions() {
            let canonical = (descriptor.canonical)(&query::encode_query(&preset.scene.query));
            let duplicate = seen.iter().find(|(_, other)| *other == canonical);
            assert!(duplicate.is_none(), "`{}` runs the same as {duplicate:?}", preset.id);
            seen.push((&preset.id, canonical));
            assert!(preset.prompt.ends_with('?'), "`{}` has no question mark: {}", preset.id, preset.prompt);
        }
    }
}

#[test]
fn the_example_card_in_the_guide_is_valid() {
    let guide = std::fs::read_to_string(project::root().join("docs/content.md")).expect("the guide is there");
    let (_, rest) = guide.split_once("```toml\n[[cards]]").expect("the guide has a card");
    let (card, _) = rest.split_once("```").expect("the card ends");
    let content = project::TemporaryFolder::new("guide");
    for file in project::files() {
        if let Some(path) = file.path.strip_prefix("content/") {
            let added = if path == "reliability/cards.toml" { format!("\n[[cards]]{card}") } else { String::new() };
            content.write(path, &(file.text + &added));
        }
    }
    let loaded = load(content.path()).catalog();
    let mut cards = loaded.cards().map(|(_, copied)| copied);
    let copied = cards.find(|copied| card.contains(&format!("\"{}\"", copied.id))).expect("it is among the cards");
    assert_eq!(failures(copied.evidence.as_ref().expect("it has evidence")), Vec::<String>::new());
}
