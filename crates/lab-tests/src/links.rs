//! The links to labs that the project has: in the content, in each lab's `links.txt`, and in the corpus.

use std::collections::BTreeSet;
use std::fs;

use faultline_platform::content::{self, Block, CardKind, Inline, Target, TextBundle};
use faultline_platform::query;

fn read(path: &str) -> String {
    fs::read_to_string(crate::root().join(path)).expect(path)
}

/// Returns the queries in a lab's `links.txt`.
pub fn pinned(lab: &str) -> Vec<String> {
    read(&format!("labs/{lab}/links.txt")).lines().map(|line| line.trim_start_matches('?').to_owned()).collect()
}

/// Returns a lab's queries among the first `n_links` of the corpus.
pub fn in_corpus(lab: &str, n_links: usize) -> Vec<String> {
    let corpus = read(&format!("tests/links/v{}.txt", faultline_model::VERSION));
    let queries =
        corpus.lines().take(n_links).filter_map(|line| line.strip_prefix(lab)?.strip_prefix('?')?.split_once(' '));
    queries.map(|(query, _fingerprint)| query.to_owned()).collect()
}

/// Returns every lab link in the labs and the content, as lab id and encoded query.
pub fn known_links() -> BTreeSet<(String, String)> {
    let mut links = BTreeSet::new();
    for id in content::LABS.iter().map(|lab| lab.id) {
        let exercises = content::exercises(id);
        let outcomes = exercises.story.iter().flat_map(|step| &step.outcomes).map(|outcome| &outcome.shown);
        let all = exercises.story.iter().chain(outcomes).chain([&exercises.play]).chain(&exercises.challenges);
        let queries = all.flat_map(|exercise| std::iter::once(&exercise.scene.query).chain(&exercise.solution));
        links.extend(queries.map(|unencoded| (id.to_owned(), query::encode_query(unencoded))));
        links.extend(pinned(id).into_iter().map(|query| (id.to_owned(), query)));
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
