//! The main idea of the logical clocks lab: only vector timestamps tell ordered events from concurrent ones.

use faultline_lab_kit::sections::theory::{Chapter, main_idea};
use faultline_model::topics::logical_time::{Diagram, Relation};
use faultline_ui::table::{head, row, table};
use yew::prelude::*;

use super::settings::{ClocksConfig, ClocksView, Stamp};
use super::strings::timestamp;

pub fn theory(config: &ClocksConfig) -> Html {
    let is_open = config.shows_results && config.exam == 0 && config.view != ClocksView::Broadcast;
    let own_pairs = if is_open { example_pairs(config.diagram()) } else { None };
    let note = match own_pairs {
        Some(_) => "Two pairs of events in your diagram.",
        None => "Two pairs of events in the story’s diagram.",
    };
    let pairs = own_pairs.or_else(|| example_pairs(ClocksConfig::default().diagram())).unwrap_or_default();
    let rows = pairs.into_iter().map(|[name, lamport, vector]| row(name, vec![lamport, vector])).collect();

    main_idea(Chapter {
        part: "",
        title: "A smaller Lamport timestamp does not imply happens-before",
        paragraphs: vec![
            "One event happens before another if a chain of local steps and messages leads from it to the other. \
             Without such a chain in either direction, the two are *concurrent*."
                .to_owned(),
            "Lamport timestamps grow along every chain, but they order concurrent events too. Vector timestamps tell the \
             cases apart: an event happens before another *if and only if* its vector is smaller in some entry and \
             larger in none."
                .to_owned(),
        ],
        figure: table("Ordered and concurrent events", &head(&["Events", "Lamport", "Vector"]), rows),
        note: note.into(),
    })
}

/// Returns a row for an ordered and for a concurrent pair of events on different processes, whose Lamport times look
/// alike. Returns `None` if the diagram lacks either.
fn example_pairs(diagram: &Diagram) -> Option<[[String; 3]; 2]> {
    let stamps = diagram.timestamps();
    let events = diagram.events();
    let pair = |relation: Relation, words: &str, sign: &str| {
        let mut pairs = (0..stamps.len()).flat_map(|a| (0..stamps.len()).map(move |b| (a, b)));
        let (a, b) = pairs.find(|&(a, b)| {
            events[a].process != events[b].process
                && stamps[a].lamport < stamps[b].lamport
                && stamps[a].relation_to(&stamps[b]) == relation
        })?;
        let both = |kind, sign: &str| format!("{} {sign} {}", timestamp(&stamps[a], kind), timestamp(&stamps[b], kind));
        Some([
            format!("{} {words} {}", diagram.name(a), diagram.name(b)),
            both(Stamp::Lamport, "<"),
            both(Stamp::Vector, sign),
        ])
    };
    Some([
        pair(Relation::Before, "happens before", "<")?,
        pair(Relation::Concurrent, "is concurrent with", "is incomparable with")?,
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_storys_diagram_has_both_kinds_of_pair() {
        let [ordered, concurrent] = example_pairs(ClocksConfig::default().diagram()).expect("both pairs");
        assert_eq!(ordered, ["a1 happens before b2", "1 < 3", "[1,0,0] < [2,2,0]"]);
        assert!(concurrent[1].contains('<') && concurrent[2].contains("incomparable"), "{concurrent:?}");
    }
}
