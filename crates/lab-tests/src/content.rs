//! The content as authored, and the claims that it makes about runs.

use std::path::Path;
use std::sync::LazyLock;

use faultline_content::outcomes::complete_outcomes;
use faultline_content::schema::{Preset, Story, StoryStep};
use faultline_content::types::Catalog;
use faultline_platform::content::{Block, CardKind, Evidence, Figure, plain};

/// A claim and its source, such as ``content/reliability/cards.toml, `nines-of-995` ``.
pub type Claim = (String, Evidence);

pub fn claims() -> Vec<Claim> {
    // A numeric card's evidence is a template. It is tested separately, with drawn values.
    let cards = catalog().cards().flat_map(|(topic, card)| {
        let source = format!("content/{topic}/cards.toml, `{}`", card.id);
        let card_evidence = if matches!(card.kind, CardKind::Numeric(_)) { None } else { card.evidence.clone() };
        let refuting = card.distractors.iter().map({
            let source = source.clone();
            move |distractor| (format!("{source}, refuting “{}”", plain(&distractor.text)), distractor.refuted.clone())
        });
        std::iter::once((source, card_evidence)).chain(refuting)
    });
    let myths = catalog().myths.iter().map(|myth| {
        let source = format!("content/doubts.toml, `{}`", myth.id);
        (source, myth.evidence.clone())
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
    let stories = stories().flat_map(|(source, story)| {
        let steps = (1..).zip(&story.steps);
        steps.flat_map(move |(nth, step)| {
            let source = format!("{source}, step {nth}");
            step_claims(story.lab.get_ref(), step).map(move |evidence| (source.clone(), Some(evidence)))
        })
    });
    let figures = catalog().topics.iter().flat_map(|topic| {
        let figures = topic.concept.iter().filter_map(|block| match block {
            Block::Figure(figure) => Some(figure),
            _ => None,
        });
        figures.flat_map(move |figure| {
            let source = format!("content/{}/concept.md, the figure “{}”", topic.id, plain(&figure.caption));
            figure_claims(figure).into_iter().map(move |evidence| (source.clone(), Some(evidence)))
        })
    });
    let all = cards.chain(myths).chain(presets).chain(stories).chain(figures);
    all.filter_map(|(source, evidence)| Some((source, evidence?))).collect()
}

/// Returns a figure's claims, for its initial state and for other values of its setting.
fn figure_claims(figure: &Figure) -> Vec<Evidence> {
    let initial = evidence(&figure.lab, &figure.query, &[], &[]);
    let key = figure.control.as_ref().map_or("", |control| control.key.as_str());
    let others = figure.shows_with.iter().map(|(value, line)| {
        let others = figure.query.split('&').filter(|pair| !pair.starts_with(&format!("{key}=")));
        let pairs: Vec<&str> = others.collect();
        evidence(&figure.lab, &format!("{}&{key}={value}", pairs.join("&")), &[line], &[])
    });
    std::iter::once(Evidence { shows: figure.shows.clone(), ..initial }).chain(others).collect()
}

/// Returns all presets, each with its lab's id.
pub fn presets() -> impl Iterator<Item = (&'static str, &'static Preset)> {
    authored().topics.iter().flat_map(|entry| {
        entry.presets.iter().map(|preset| (preset.lab.as_deref().unwrap_or(&entry.topic.labs[0]), preset))
    })
}

/// Returns all stories, each with its source.
pub fn stories() -> impl Iterator<Item = (String, &'static Story)> {
    authored().topics.iter().flat_map(|entry| {
        let topic = entry.topic.id.get_ref();
        entry.stories.iter().map(move |story| (format!("content/{topic}/stories.toml, {}", story.lab.get_ref()), story))
    })
}

/// Returns a story step's claims, for its own setting value, each value in `enough` and each outcome.
fn step_claims<'a>(lab: &'a str, step: &'a StoryStep) -> impl Iterator<Item = Evidence> + 'a {
    let own = step.scenario.iter().flat_map(move |base| {
        let others = step.enough.iter().map(move |value| with_setting(base, &step.control, Some(value)));
        std::iter::once(base.clone()).chain(others).map(move |scenario| step_claim(lab, step, scenario))
    });
    own.chain(complete_outcomes(step).into_iter().map(move |outcome| Evidence {
        lab: lab.to_owned(),
        scenario: outcome.scenario.unwrap_or_default(),
        shows: outcome.shows,
        never_shows: outcome.never_shows,
    }))
}

/// Returns a step's assertions as a claim about `scenario`.
pub fn step_claim(lab: &str, step: &StoryStep, scenario: String) -> Evidence {
    Evidence { lab: lab.to_owned(), scenario, shows: step.shows.clone(), never_shows: step.never_shows.clone() }
}

/// Returns a setting's value in an unencoded query.
pub fn value_in<'a>(scenario: &'a str, key: &str) -> Option<&'a str> {
    scenario.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='))
}

/// Sets or removes a setting in an unencoded query.
pub fn with_setting(scenario: &str, key: &str, value: Option<&str>) -> String {
    let others = scenario.split('&').filter(|pair| !pair.is_empty() && !pair.starts_with(&format!("{key}=")));
    others.map(str::to_owned).chain(value.map(|value| format!("{key}={value}"))).collect::<Vec<_>>().join("&")
}

/// Returns the content as authored. The app's bundles lack the assertions.
pub fn authored() -> &'static faultline_content::Content {
    static CONTENT: LazyLock<faultline_content::Content> = LazyLock::new(|| load(&crate::root().join("content")));
    &CONTENT
}

pub fn load(folder: &Path) -> faultline_content::Content {
    faultline_content::load(folder).unwrap_or_else(|errors| panic!("{}", faultline_content::error_lines(errors)))
}

pub fn catalog() -> &'static Catalog {
    static CATALOG: LazyLock<Catalog> = LazyLock::new(|| authored().catalog());
    &CATALOG
}

pub fn evidence(lab: &str, scenario: &str, shows: &[&str], never_shows: &[&str]) -> Evidence {
    let owned = |parts: &[&str]| parts.iter().map(|part| (*part).to_owned()).collect();
    Evidence {
        lab: lab.to_owned(),
        scenario: scenario.to_owned(),
        shows: owned(shows),
        never_shows: owned(never_shows),
    }
}
