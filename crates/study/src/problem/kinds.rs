//! The kinds of problem that the labs set. Pages list and count them without loading any lab's code.
//!
//! A problem's number determines its kind. Saved results and homework links refer to a kind by its id.

use faultline_platform::content::{self, LISTING_EDITION, Topic};

use super::LETTERS;
use super::level::Level::{self, Beyond, Lesson, Story};
use super::teaching::Teaching::{self, Section, SectionOf, Step};

/// The largest number of a problem.
pub const NUMBER_MAX: u32 = 29_999_999;
/// The numbers below this one, and their kinds, are those that exams of edition 4 draw from.
const FIRST_LATER_NUMBER: u32 = 20_000_001;
/// The number of problems of each kind that links are made to.
const N_VARIANTS: u64 = 100_000;

/// A family of problems that ask the same questions about different systems.
#[derive(Debug, PartialEq, Eq)]
pub struct ProblemKind {
    pub id: &'static str,
    pub lab: &'static str,
    pub level: Level,
    pub title: &'static str,
    /// What its parts ask for.
    pub summary: &'static str,
    /// The number of parts that every problem of this kind has. An exam asks that many.
    pub n_parts: usize,
    /// The marks of each part that a problem may have, and where that part is taught.
    parts: &'static [(usize, Teaching)],
    /// The number of its first problem.
    first: u32,
    /// The distance between the numbers of its problems.
    step: u32,
}

const DIAGRAM_PARTS: &str = "the availability of a group and of the system, its downtime, and a minimal cut set";
const QUORUM_PARTS: &str = "the smallest R, a minimal write quorum, the crashes survived and the write availability";

/// A part earns one mark for a fact or a single step, two for several steps, and three if it has to go through cases.
///
/// Released exams draw from these in this order.
pub static KINDS: &[ProblemKind] = &[
    ProblemKind {
        id: "problem-spare",
        lab: "availability",
        level: Story,
        title: "A service with a spare",
        summary: "the availability of a pair and of the system, and its downtime",
        n_parts: 3,
        parts: &[(1, Step(6)), (1, Step(3)), (1, Step(2))],
        first: FIRST_LATER_NUMBER,
        step: 1,
    },
    ProblemKind {
        id: "problem-series-parallel",
        lab: "availability",
        level: Lesson,
        title: "Series and parallel",
        summary: DIAGRAM_PARTS,
        n_parts: 4,
        parts: &[
            (1, Section("parallel")),
            (1, Section("series")),
            (1, Section("availability")),
            (1, Section("cut-sets")),
        ],
        first: 1,
        step: 5,
    },
    ProblemKind {
        id: "problem-k-of-n",
        lab: "availability",
        level: Lesson,
        title: "A k-of-n group",
        summary: DIAGRAM_PARTS,
        n_parts: 4,
        parts: &[
            (2, Section("parallel")),
            (1, Section("series")),
            (1, Section("availability")),
            (1, Section("cut-sets")),
        ],
        first: 2,
        step: 5,
    },
    ProblemKind {
        id: "problem-mission",
        lab: "availability",
        level: Beyond,
        title: "Reliability over time",
        summary: "the reliability of a server and of the system, and the system’s MTTF",
        n_parts: 3,
        parts: &[(1, Section("mission")), (2, Section("mission")), (2, Section("mission")), (1, Section("cut-sets"))],
        first: 3,
        step: 5,
    },
    ProblemKind {
        id: "problem-two-chains",
        lab: "availability",
        level: Lesson,
        title: "Two chains in parallel",
        summary: DIAGRAM_PARTS,
        n_parts: 4,
        parts: &[
            (2, Section("parallel")),
            (1, Section("series")),
            (1, Section("availability")),
            (1, Section("cut-sets")),
        ],
        first: 4,
        step: 5,
    },
    ProblemKind {
        id: "problem-bridge",
        lab: "availability",
        level: Beyond,
        title: "A bridge network",
        summary: "the availability if the middle component works and overall, the downtime, and a minimal cut set",
        n_parts: 4,
        parts: &[
            (2, Section("cut-sets")),
            (3, Section("cut-sets")),
            (1, Section("availability")),
            (1, Section("cut-sets")),
        ],
        first: 5,
        step: 5,
    },
    ProblemKind {
        id: "problem-overlap",
        lab: "quorum",
        level: Story,
        title: "Quorum overlap",
        summary: "the smallest R, and the crashes that writes and reads survive",
        n_parts: 3,
        parts: &[(1, Step(5)), (1, Step(7)), (1, Step(7))],
        first: FIRST_LATER_NUMBER,
        step: 1,
    },
    ProblemKind {
        id: "problem-votes",
        lab: "quorum",
        level: Beyond,
        title: "Weighted voting",
        summary: QUORUM_PARTS,
        n_parts: 4,
        parts: &[
            (1, Section("weighted-voting")),
            (1, Section("weighted-voting")),
            (2, Section("weighted-voting")),
            (3, Section("weighted-voting")),
        ],
        first: 1,
        step: 2,
    },
    ProblemKind {
        id: "problem-n-r-w",
        lab: "quorum",
        level: Lesson,
        title: "N, R and W",
        summary: QUORUM_PARTS,
        n_parts: 4,
        parts: &[
            (1, Section("quorum")),
            (1, Section("quorum")),
            (1, Section("price")),
            (2, SectionOf("reliability", "parallel")),
        ],
        first: 2,
        step: 4,
    },
    ProblemKind {
        id: "problem-quorum-sets",
        lab: "quorum",
        level: Beyond,
        title: "Quorums as sets",
        summary: "a minimal write quorum, the crashes survived and the write availability",
        n_parts: 3,
        parts: &[(1, Section("weighted-voting")), (2, Section("weighted-voting")), (3, Section("weighted-voting"))],
        first: 4,
        step: 4,
    },
    ProblemKind {
        id: "problem-cut-off",
        lab: "cap",
        level: Story,
        title: "One server is cut off",
        summary: "a read under CP and under AP",
        n_parts: 2,
        parts: &[(1, Step(2)), (1, Step(3))],
        first: FIRST_LATER_NUMBER,
        step: 1,
    },
    ProblemKind {
        id: "problem-partition",
        lab: "cap",
        level: Lesson,
        title: "During a partition",
        summary: "the size of a majority, the servers that can write, and a read under CP and AP",
        n_parts: 4,
        parts: &[(1, Section("cp-ap")), (1, Section("cp-ap")), (1, Section("cp-ap")), (1, Section("cp-ap"))],
        first: 1,
        step: 1,
    },
    ProblemKind {
        id: "problem-pacelc",
        lab: "cap",
        level: Lesson,
        title: "Latency and PACELC",
        summary: "the time of a write under CP and AP, an early read, and the PACELC class",
        n_parts: 4,
        parts: &[
            (1, Section("pacelc-latency")),
            (1, Section("pacelc-latency")),
            (1, Section("pacelc-latency")),
            (1, Section("pacelc-classes")),
        ],
        first: 10_000_001,
        step: 2,
    },
    ProblemKind {
        id: "problem-healing",
        lab: "cap",
        level: Beyond,
        title: "After the partition heals",
        summary: "the writes that CP acknowledges, the final value under CP and AP, and the writes lost",
        n_parts: 4,
        parts: &[
            (1, Section("cp-ap")),
            (1, Section("cp-ap")),
            (1, Section("cp-ap-costs")),
            (1, Section("cp-ap-costs")),
        ],
        first: 10_000_002,
        step: 2,
    },
    ProblemKind {
        id: "problem-replicas",
        lab: "store",
        level: Story,
        title: "A key’s replicas",
        summary: "a key’s replicas, the confirmations needed, and whether a read can be stale",
        n_parts: 3,
        parts: &[(1, Step(3)), (1, Step(3)), (1, Step(7))],
        first: FIRST_LATER_NUMBER,
        step: 1,
    },
    ProblemKind {
        id: "problem-ring",
        lab: "store",
        level: Lesson,
        title: "A ring with a joining node",
        summary: "a key’s replicas, a node’s share, the range that moves, and the confirmations needed",
        n_parts: 4,
        parts: &[
            (1, Section("placement")),
            (2, Section("placement")),
            (1, Section("joining")),
            (1, Section("pending")),
        ],
        first: 1,
        step: 2,
    },
    ProblemKind {
        id: "problem-regions",
        lab: "store",
        level: Beyond,
        title: "Regions and zones",
        summary: "a key’s replicas, a node’s share, the confirmations needed, and whether a read can be stale",
        n_parts: 4,
        parts: &[(1, Section("zones")), (3, Section("zones")), (1, Section("levels")), (2, Section("overlap"))],
        first: 2,
        step: 2,
    },
    ProblemKind {
        id: "problem-happens-before",
        lab: "clocks",
        level: Story,
        title: "Happens-before",
        summary: "how two events of a diagram are related",
        n_parts: 1,
        parts: &[(1, Step(2))],
        first: 1,
        step: 6,
    },
    ProblemKind {
        id: "problem-lamport",
        lab: "clocks",
        level: Story,
        title: "Lamport timestamps",
        summary: "the Lamport timestamp of an event in a diagram",
        n_parts: 1,
        parts: &[(1, Step(3))],
        first: 2,
        step: 6,
    },
    ProblemKind {
        id: "problem-vector",
        lab: "clocks",
        level: Lesson,
        title: "Vector timestamps",
        summary: "the vector timestamp of an event in a diagram",
        n_parts: 1,
        parts: &[(2, Section("vector"))],
        first: 3,
        step: 6,
    },
    ProblemKind {
        id: "problem-inference",
        lab: "clocks",
        level: Lesson,
        title: "What timestamps prove",
        summary: "what follows from two Lamport timestamps",
        n_parts: 1,
        parts: &[(1, Section("lamport"))],
        first: 4,
        step: 6,
    },
    ProblemKind {
        id: "problem-cut",
        lab: "clocks",
        level: Lesson,
        title: "Consistent cuts",
        summary: "whether a cut through a diagram is consistent",
        n_parts: 1,
        parts: &[(1, Section("snapshots"))],
        first: 5,
        step: 6,
    },
    ProblemKind {
        id: "problem-delivery",
        lab: "clocks",
        level: Beyond,
        title: "Delivery order",
        summary: "the order of delivery under FIFO or causal broadcast",
        n_parts: 1,
        parts: &[(2, Section("broadcast"))],
        first: 6,
        step: 6,
    },
    ProblemKind {
        id: "problem-strongest-model",
        lab: "history",
        level: Story,
        title: "The strongest model",
        summary: "the strongest consistency model that allows a history",
        n_parts: 1,
        parts: &[(2, Step(3))],
        first: 1,
        step: 3,
    },
    ProblemKind {
        id: "problem-linearizable",
        lab: "history",
        level: Beyond,
        title: "Linearizability",
        summary: "whether a history with compare-and-set is linearizable",
        n_parts: 1,
        parts: &[(2, Section("compare-and-set"))],
        first: 2,
        step: 3,
    },
    ProblemKind {
        id: "problem-read-values",
        lab: "history",
        level: Lesson,
        title: "The values of a read",
        summary: "the values that a read may return under a model",
        n_parts: 1,
        parts: &[(2, Section("linearizability"))],
        first: 3,
        step: 3,
    },
];

impl ProblemKind {
    /// Iterates over a lab's kinds.
    pub fn of_lab(lab: &str) -> impl DoubleEndedIterator<Item = &'static ProblemKind> {
        KINDS.iter().filter(move |kind| kind.lab == lab)
    }

    /// Iterates over the kinds of a topic's labs.
    pub fn of_topic(topic: &Topic) -> impl Iterator<Item = &'static ProblemKind> + use<> {
        let labs = topic.labs;
        KINDS.iter().filter(move |kind| labs.contains(&kind.lab))
    }

    /// Returns the kind of a lab's problem. Where two kinds have a number in common, the one that starts later gets it.
    pub fn of_number(lab: &str, number: u32) -> Option<&'static ProblemKind> {
        let has_number = |kind: &&ProblemKind| number >= kind.first && (number - kind.first).is_multiple_of(kind.step);
        ProblemKind::of_lab(lab).filter(has_number).max_by_key(|kind| kind.first)
    }

    /// Returns the kind that has a part with this id.
    pub fn of_part(id: &str) -> Option<&'static ProblemKind> {
        let (kind_id, _) = id.rsplit_once('-')?;
        KINDS.iter().find(|kind| kind.id == kind_id)
    }

    pub fn topic(&self) -> &'static Topic {
        content::topic_of_lab(self.lab).expect("every lab belongs to a topic")
    }

    /// Returns the number of the problem that a seed picks.
    pub fn number(&self, seed: u64) -> u32 {
        self.first + self.step * (seed % N_VARIANTS) as u32
    }

    /// Returns the id under which the answer to a part is saved. `part` counts from 0.
    pub fn part_id(&self, part: usize) -> String {
        format!("{}-{}", self.id, LETTERS[part])
    }

    /// Returns the marks that a part earns.
    pub fn marks(&self, part: usize) -> usize {
        self.parts.get(part).map_or(1, |(marks, _)| *marks)
    }

    /// Returns where a part is taught.
    pub fn teaching(&self, part: usize) -> Option<Teaching> {
        self.parts.get(part).map(|(_, teaching)| *teaching)
    }

    /// Returns whether an exam of this edition can draw it, provided that it has problems at all.
    pub fn is_in_edition(&self, edition: u8) -> bool {
        edition >= LISTING_EDITION || self.first < FIRST_LATER_NUMBER
    }

    /// Returns the number of the problem of this kind that follows `number`, which may be of another kind.
    pub fn number_after(&self, number: u32) -> u32 {
        let variant = ProblemKind::of_number(self.lab, number).map_or(0, |kind| (number - kind.first) / kind.step);
        self.number(u64::from(variant) + 1)
    }

    /// Returns the lab's next kind of the same level, which may be this one.
    pub fn next_of_level(&'static self) -> &'static ProblemKind {
        let of_level = || ProblemKind::of_lab(self.lab).filter(|kind| kind.level == self.level);
        let later = of_level().skip_while(|kind| *kind != self).nth(1);
        later.or_else(|| of_level().next()).unwrap_or(self)
    }

    /// Returns the lab's first kind of the next level, if there is one.
    pub fn harder(&self) -> Option<&'static ProblemKind> {
        let level = self.level.next()?;
        ProblemKind::of_lab(self.lab).find(|kind| kind.level == level)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_owns_the_numbers_that_it_makes() {
        for kind in KINDS {
            for seed in [0, 1, 7, N_VARIANTS - 1, u64::MAX] {
                let number = kind.number(seed);
                assert!(number <= NUMBER_MAX);
                assert_eq!(ProblemKind::of_number(kind.lab, number), Some(kind), "{number}");
                assert_ne!(kind.number_after(number), number);
            }
            assert_eq!(ProblemKind::of_part(&kind.part_id(kind.n_parts - 1)), Some(kind));
            assert!(content::topic_of_card(kind.id).is_none() && kind.topic().is_published, "{}", kind.id);
        }
    }

    #[test]
    fn every_lab_leads_through_all_three_levels() {
        for kind in KINDS {
            let first = ProblemKind::of_lab(kind.lab).next();
            let levels: Vec<Level> = std::iter::successors(first, |kind| kind.harder()).map(|it| it.level).collect();
            assert_eq!(levels, [Story, Lesson, Beyond], "{}", kind.lab);
        }
    }

    #[test]
    fn further_problems_take_the_kinds_of_a_level_in_turn() {
        let first = ProblemKind::of_number("availability", 1);
        let chain = std::iter::successors(first, |kind| Some(kind.next_of_level())).map(|kind| kind.title);
        let expected = ["Series and parallel", "A k-of-n group", "Two chains in parallel", "Series and parallel"];
        assert_eq!(chain.take(4).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn every_part_is_taught_somewhere_and_those_of_the_first_level_in_the_story() {
        for kind in KINDS {
            assert!(kind.parts.len() >= kind.n_parts, "{}", kind.id);
            for (_, teaching) in kind.parts {
                assert!(teaching.exists(kind), "{}: {teaching:?}", kind.id);
                assert_eq!(matches!(teaching, Step(_)), kind.level == Story, "{}", kind.id);
            }
        }
    }
}
