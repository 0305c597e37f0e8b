//! The laws of the labs that step through one mechanism.

use super::case::{each, numbers};
use super::{Law, given};

pub const LAWS: &[Law] = &[
    Law {
        labs: &["commit"],
        statement: "Two-phase commit is atomic unless a bank guesses",
        check: |case| {
            given(["wait", "ask"].contains(&case.value("silence")))?;
            Some(case.says("Both banks change, or neither: kept"))
        },
    },
    Law {
        labs: &["once"],
        statement: "A crash point that charges twice breaks the guarantee",
        check: |case| given(case.says(": twice")).map(|()| case.says("Nobody pays twice: broken")),
    },
    Law {
        labs: &["saved"],
        statement: "A guarantee is broken exactly if some disk shows it",
        check: |case| {
            let [_, n_torn, n_lost] = numbers(case.line("Different disks:")?)[..] else { return None };
            let is_torn = case.says("or not at all: broken");
            let is_lost = case.says("saved is there: broken");
            Some(is_torn == (n_torn > 0.0) && is_lost == (n_lost > 0.0))
        },
    },
    Law {
        labs: &["flips"],
        statement: "If no byte is lost, no code is fooled by a single flipped bit",
        check: |case| {
            given(case.keeps(&["lost"]))?;
            let (_, shares) = case.report.split_once("ways to change 1 bit:\n")?;
            each(shares.lines().take(5).map(|line| line.ends_with(": 0 %")))
        },
    },
    Law {
        labs: &["replication_log"],
        statement: "A row-based log keeps the followers equal to the leader",
        check: |case| given(case.value("log") == "row").map(|()| case.says("the same data as the leader")),
    },
    Law {
        labs: &["clocks"],
        statement: "A Lamport timestamp lies between its vector's largest entry and their sum",
        check: |case| {
            each(case.all_after(": Lamport ").filter_map(|stamps| {
                let stamps = numbers(&stamps.split_once(']')?.0.replace(',', " "));
                let (lamport, vector) = stamps.split_first()?;
                Some(vector.iter().all(|entry| entry <= lamport) && *lamport <= vector.iter().sum())
            }))
        },
    },
    Law {
        labs: &["history"],
        statement: "A history that meets a consistency model meets every weaker one",
        check: |case| {
            let models = ["Linearizable:", "Sequential:", "Causal:", "PRAM:", "Read your writes:"];
            let is_met = models.map(|label| case.line(label) == Some("yes"));
            each(is_met.windows(2).filter(|pair| pair[0]).map(|pair| pair[1]))
        },
    },
];
