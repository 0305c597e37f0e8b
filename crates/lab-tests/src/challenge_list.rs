//! A lab lists only some of its challenges, but a link opens any that was ever released.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{HostOptions, PageState};

use crate::page::open;

const RELEASED: &str = include_str!("../../../tests/links/challenges.txt");

/// Opens each released challenge by each of its names. `goals` and `predictions` then play them.
pub fn check_released<C: LabSpec>() {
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
        assert!(faultline_platform::content::LABS.iter().any(|lab| line.split(' ').next() == Some(lab.id)), "{line}");
    }
}
