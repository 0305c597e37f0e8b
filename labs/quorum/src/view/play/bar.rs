//! The switch between replicas, votes and sets, and the examples.

use faultline_lab_kit::controls::switch_field::switch_field;
use faultline_lab_kit::page_state::scene;
use faultline_model::protocols::quorum_system::{Family, first, letters};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{placeholder, select};
use yew::prelude::*;

use super::{QuorumSession, scenes};
use crate::run::analysis::Analysis;
use crate::settings::counting::{Counting, Sets};
use crate::settings::{N_MAX, QuorumConfig};

/// A textbook quorum system.
pub struct Example {
    title: &'static str,
    query: &'static str,
    /// It may link glossary terms.
    pub prompt: &'static str,
}

static EXAMPLES: [Example; 7] = [
    Example {
        title: "Majority of five",
        query: "n=5&w=3&r=3",
        prompt: "Any three of five replicas form a quorum, so Ana notices nothing until you crash a third.",
    },
    Example {
        title: "Read one, write all",
        query: "n=4&w=4&r=1",
        prompt: "Reads are as cheap as they can be, but a single crash stops every write.",
    },
    Example {
        title: "Weighted voting",
        query: "votes=2 1 1&w=3&r=2",
        prompt: "With [weighted voting](term:weighted-voting), quorums count votes. A can answer a read alone, and no \
                 write succeeds without A.",
    },
    Example {
        title: "Twelve replicas",
        query: "n=12&w=6&r=7",
        prompt: "Every read overlaps every write. Textbooks still reject this choice, because two writes can miss each other.",
    },
    Example {
        title: "Grid quorum",
        query: "reads=ABC | DEF | GHI",
        prompt: "In this [grid quorum](term:grid-quorum), a read needs a whole row, and a write needs one replica from \
                 each row. So they overlap with only three replicas each.",
    },
    Example {
        title: "Row and column",
        query: "reads=grid 4x4&writes=grid 4x4",
        prompt: "Sixteen replicas stand in four rows, A to D first. A quorum is one row and one column, so any two quorums \
                 overlap. Its size and load are under Working, in Load.",
    },
    Example {
        title: "Near and far replicas",
        query: "rtt=4 70 160&w=2&r=2",
        prompt: "A, B and C answer in 4, 70 and 160 ms. A write waits for the W-th quickest of them, so change W and \
                 compare.",
    },
];

impl Example {
    fn config(&self) -> QuorumConfig {
        scene::parse(&format!("live=on&{}", self.query))
    }
}

/// Returns the example that has these quorums and round trips. Stand-ins would falsify its text.
pub fn current_example(config: &QuorumConfig) -> Option<&'static Example> {
    thread_local! {
        static CONFIGS: Vec<QuorumConfig> = EXAMPLES.iter().map(Example::config).collect();
    }
    if config.is_sloppy() {
        return None;
    }
    let is_same = |other: &QuorumConfig| other.quorums() == config.quorums() && other.round_trips == config.round_trips;
    CONFIGS.with(|configs| EXAMPLES.get(configs.iter().position(is_same)?))
}

/// Renders the switch and the examples, unless an embed has locked settings that they would replace.
pub fn bar(session: &QuorumSession, example: Option<&Example>) -> Html {
    if !session.access.can_replace_scene {
        return placeholder();
    }
    html! {
        <div class="quorum-bar">
            { counting_switch(session) }
            { example_select(session, example) }
        </div>
    }
}

fn counting_switch(session: &QuorumSession) -> Html {
    let current = match session.config.counting {
        Counting::Replicas => 0,
        Counting::Votes(_) => 1,
        Counting::Sets(_) => 2,
    };

    let session = session.clone();
    let on_choose = Callback::from(move |chosen: usize| {
        if chosen != current {
            // The controls are memoised, so their scene may have an outdated playhead.
            let current = session.config.clone();
            session.change(UndoStep::New, move |config| {
                *config = QuorumConfig { scenario: config.scenario.clone(), ..current };
                [count_replicas, count_votes, list_sets][chosen](config);
                config.forget_earlier_quorums();
            });
        }
    });
    switch_field("What makes a quorum", &["Count replicas", "Count votes", "List the sets"], Some(current), on_choose)
}

fn example_select(session: &QuorumSession, current: Option<&Example>) -> Html {
    let session = session.clone();
    let on_select = Callback::from(move |title: String| {
        let Some(example) = EXAMPLES.iter().find(|example| example.title == title) else { return };
        let mut config = QuorumConfig { open_panel: session.config.open_panel, ..example.config() };
        if let Some(distances) = session.config.distances
            && config.allows_distances()
        {
            config.set_distances(distances);
        }
        session.restart(scenes::from_start(&config));
    });

    let prompt = current.is_none().then_some("Examples");
    let titles = prompt.into_iter().chain(EXAMPLES.iter().map(|example| example.title));
    let options = titles.map(|title| (title.to_owned(), title.to_owned())).collect();
    select("Examples", options, current.map_or("Examples", |example| example.title), on_select)
}

fn count_replicas(config: &mut QuorumConfig) {
    recount(config, Counting::Replicas);
}

fn count_votes(config: &mut QuorumConfig) {
    recount(config, Counting::Votes(vec![1; config.n.min(N_MAX).into()]));
}

/// Changes what is counted, and keeps R and W if their total stays the same.
fn recount(config: &mut QuorumConfig, counting: Counting) {
    let total = config.total();
    let r = config.r;
    let w = config.w;
    config.set_counting(counting);
    if config.total() == total {
        config.r = r;
        config.w = w;
    }
}

/// Writes the current quorums as sets. Weighted quorums that are too many to list become majorities.
fn list_sets(config: &mut QuorumConfig) {
    let analysis = Analysis::of(config);
    let sides = [as_sets(config, &analysis.reads, config.r), as_sets(config, &analysis.writes, config.w)];
    config.set_counting(Counting::Sets(sides));
}

/// Writes the read or the write quorums as sets. `size` is their R or W.
fn as_sets(config: &QuorumConfig, family: &Family, size: u8) -> Option<Sets> {
    if config.counts_replicas() && config.n > 3 {
        return any_of(size, config.n);
    }
    let listed: Vec<String> = family.minimal().iter().map(|set| letters(*set)).collect();
    Sets::parse(&listed.join(" | ")).ok().or_else(|| any_of(config.n / 2 + 1, config.n))
}

/// Returns the sets of any `size` of `n` replicas: `2 of (A | B | C)`.
fn any_of(size: u8, n: u8) -> Option<Sets> {
    let all: Vec<String> = letters(first(n)).chars().map(String::from).collect();
    Sets::parse(&format!("{size} of ({})", all.join(" | "))).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_is_recognised_and_keeps_its_quorums_as_sets() {
        for example in &EXAMPLES {
            let mut config = example.config();
            assert_eq!(current_example(&config).map(|found| found.title), Some(example.title));
            let before = Analysis::of(&config);
            list_sets(&mut config);
            let after = Analysis::of(&config);
            assert!(before.reads == after.reads && before.writes == after.writes, "{}", example.title);
        }
    }
}
