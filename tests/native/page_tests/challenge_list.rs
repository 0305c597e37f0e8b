//! A lab lists only some of its challenges, but a link opens any that was ever released.

use faultline::content;
use faultline::lab_kit::page_state::{HostOptions, PageState};
use faultline::lab_kit::settings::setting::Config;
use faultline::labs::quorum;
use faultline::platform::embed;

use super::page::{Page, open};

const RELEASED: &str = include_str!("../../links/challenges.txt");

/// Opens each released challenge by each of its names. `goals` and `predictions` then play them.
pub fn check_released<C: Config>() {
    let lines: Vec<&str> = RELEASED.lines().filter_map(|line| line.strip_prefix(C::LAB)?.strip_prefix(' ')).collect();
    for line in lines {
        let (id, code) = line.split_once(' ').map_or((line, None), |(id, code)| (id, Some(code)));
        let mut states = vec![open::<C>(&format!("challenge={id}")), open(&format!("present={id}"))];
        if let Some(code) = code {
            states.push(open(&format!("challenge={code}")));
            states.push(PageState::new("", HostOptions { preset: Some(id.into()), ..HostOptions::default() }));
        }
        for state in states {
            // A tick is saved under the challenge's kind as well as its id.
            let opened = state.mode().exercise().map(|(it, _)| (it.id.as_str(), it.is_question()));
            assert_eq!(opened, Some((id, code.is_some())));
            assert!(state.warnings.is_empty(), "{id}: {:?}", state.warnings);
        }
    }
}

#[test]
fn every_released_challenge_has_a_lab() {
    for line in RELEASED.lines().filter(|line| !line.starts_with('#')) {
        assert!(content::LABS.iter().any(|lab| line.split(' ').next() == Some(lab.id)), "{line}");
    }
}

fn quorum_page(query: &str) -> Page {
    Page::new(&open::<quorum::Spec>(query))
}

#[test]
fn the_list_and_its_score_have_only_the_listed_challenges() {
    let exercises = content::exercises("quorum");
    let page = quorum_page("mode=challenges");
    for challenge in &exercises.challenges {
        let is_on_page = page.text_of(&["listing"]).contains(&challenge.title);
        assert_eq!(is_on_page, exercises.listed().contains(challenge), "{}", challenge.id);
    }
    assert!(page.shows(&["challenge-host"], "0 of 8 solved"));
}

#[test]
fn next_challenge_stays_within_the_list() {
    for (id, button) in
        [("sloppy-quorum", "Next challenge"), ("new-then-old", "Back to the list"), ("read-repair", "Back to the list")]
    {
        assert!(quorum_page(&format!("challenge={id}&guess=1")).shows(&["moves"], button), "{id}");
    }
}

#[test]
fn an_embed_whose_locks_rule_out_the_whole_list_keeps_its_goals() {
    embed::init("embed=1&lock=seed");
    let page = quorum_page("mode=challenges");
    embed::init("");
    assert!(page.shows(&["tasks"], "A catalogue"));
}
