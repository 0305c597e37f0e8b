//! Maintains the permalink corpus: `tests/links/v<version>.txt` must list every lab URL in the content and the labs.
//!
//! `UPDATE_EXPECT=1` appends missing URLs with their fingerprints, and never changes existing lines.

use std::collections::BTreeSet;
use std::{env, fs};

use faultline::content::{self, Block, CardKind, Inline, Target, TextBundle};
use faultline::labs::{self, DESCRIPTORS};
use faultline::platform::query;

use crate::links::corpus;
use crate::project;

#[test]
fn the_corpus_lists_every_link_in_the_content_and_labs() {
    let path = project::root().join(format!("tests/links/v{}.txt", faultline_model::VERSION));
    let mut text = fs::read_to_string(&path).expect("the corpus is named after the model's version");
    let recorded: BTreeSet<String> = text.lines().filter_map(|line| Some(line.split_once(' ')?.0.to_owned())).collect();
    let links = known_links().into_iter().map(|(lab, query)| (format!("{lab}?{query}"), lab, query));
    let new: BTreeSet<(String, String, String)> = links.filter(|(link, ..)| !recorded.contains(link)).collect();
    if env::var_os("UPDATE_EXPECT").is_none() {
        let new: Vec<&str> = new.iter().map(|(link, ..)| link.as_str()).collect();
        assert!(new.is_empty(), "run this test with UPDATE_EXPECT=1 to record:\n{}", new.join("\n"));
        return;
    }
    for (link, lab, query) in new {
        let descriptor = labs::descriptor(&lab).expect("the content refers to existing labs");
        text += &format!("{link} {}\n", (descriptor.report)(&query).fingerprint);
    }
    fs::write(&path, text).expect("the file can be written");
}

#[test]
fn every_lab_has_pinned_links_and_twenty_links_in_all() {
    let recorded = corpus::links().map(|link| (link.lab.to_owned(), link.query.to_owned()));
    let links: BTreeSet<_> = known_links().into_iter().chain(recorded).collect();
    for descriptor in DESCRIPTORS {
        let id = descriptor.lab.id;
        let n = links.iter().filter(|(lab, _)| lab == id).count();
        assert!(n >= 20 && descriptor.pinned_links().count() > 0, "{n} links; add more to src/labs/{id}/links.txt");
    }
}

/// Returns every lab link in the labs and the content, as lab id and encoded query.
pub fn known_links() -> BTreeSet<(String, String)> {
    let mut links = BTreeSet::new();
    for descriptor in DESCRIPTORS {
        let id = descriptor.lab.id;
        let exercises = content::exercises(id);
        let outcomes = exercises.story.iter().flat_map(|step| &step.outcomes).map(|outcome| &outcome.shown);
        let all = exercises.story.iter().chain(outcomes).chain([&exercises.play]).chain(&exercises.challenges);
        let queries = all.flat_map(|exercise| std::iter::once(&exercise.scene.query).chain(&exercise.solution));
        links.extend(queries.map(|unencoded| (id.to_owned(), query::encode_query(unencoded))));
        links.extend(descriptor.pinned_links().map(|query| (id.to_owned(), query.to_owned())));
    }
    for texts in TextBundle::all().into_iter().filter_map(TextBundle::texts) {
        // A numeric card's scenario is only a template.
        let cards = texts.cards.iter().filter(|card| !matches!(card.kind, CardKind::Numeric(_)));
        let card_evidence = cards.clone().map(|card| &card.evidence);
        let refuting = cards.flat_map(|card| card.distractors.iter().map(|distractor| &distractor.refuted));
        let myths = texts.myths.iter().map(|myth| &myth.evidence);
        let evidence = card_evidence.chain(refuting).chain(myths).flatten();
        links.extend(evidence.map(|it| (it.lab.clone(), query::encode_query(&it.scenario))));
        texts.concept.iter().for_each(|block| add_links_of(block, &mut links));
    }
    links
}

fn add_links_of(block: &Block, links: &mut BTreeSet<(String, String)>) {
    if let Block::Figure(figure) = block {
        links.insert((figure.lab.clone(), query::encode_query(&figure.query)));
    }
    block.texts().into_iter().for_each(|text| add_links_in(text, links));
}

fn add_links_in(text: &[Inline], links: &mut BTreeSet<(String, String)>) {
    for part in text {
        match part {
            Inline::Text(_) | Inline::Code(_) => {}
            Inline::Emphasis(text) | Inline::Strong(text) => add_links_in(text, links),
            Inline::Link(Target::Lab(lab, query), _) => {
                links.insert((lab.clone(), query::encode_query(query)));
            }
            Inline::Link(_, label) => add_links_in(label, links),
        }
    }
}
