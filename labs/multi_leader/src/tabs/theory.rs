//! The main idea of the multi-leader lab: two writes conflict if neither has reached the other's leader.

use faultline_lab_kit::sections::sequence_figure::{Sent, Sequence};
use faultline_lab_kit::sections::theory::{Chapter, main_idea};
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_viz::shapes::Tone;
use yew::prelude::*;

pub fn theory(conflicts: Conflicts, is_narrow: bool) -> Html {
    main_idea(Chapter {
        part: "",
        title: "Concurrent means that neither knew of the other",
        paragraphs: vec![
            "Each leader acknowledges a write at once, and replicates it later. Until the copy arrives, the other leader \
             can accept a write to the same key: a [write conflict](term:write-conflict). A partition stretches that time."
                .to_owned(),
            resolution(conflicts).to_owned(),
        ],
        figure: crossing_writes().view(is_narrow),
        note: "Time runs to the right, and is not to scale.".into(),
    })
}

fn resolution(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriteWins => {
            "With [last write wins](term:last-write-wins), both leaders keep the value with the later timestamp. They \
             agree, but *an acknowledged write is lost*."
        }
        Conflicts::Siblings => {
            "With [siblings](term:sibling), both leaders keep both values. Nothing is lost, but *the application must \
             merge them*."
        }
        Conflicts::Merge => {
            "A merge combines both writes, as a union does for a cart. That works only for *data whose updates commute*, \
             so not for two overwrites of a number."
        }
    }
}

fn crossing_writes() -> Sequence {
    Sequence {
        description: "Ana writes in Oslo. Before that write reaches Rome, Ben writes there, and the two copies cross."
            .to_owned(),
        lanes: ["Ana", "Oslo", "Rome", "Ben"].map(str::to_owned).into(),
        messages: vec![
            Sent::new((0, 2), (1, 14), "write"),
            Sent::new((1, 14), (2, 70), ""),
            Sent::new((3, 26), (2, 38), "write"),
            Sent::new((2, 38), (1, 94), "copies cross"),
        ],
        interval: [14, 70],
        interval_label: "A write in Rome is concurrent",
        interval_tone: Tone::Glow,
    }
}
