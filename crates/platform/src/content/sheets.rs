//! The sheets of Solve, as far as routes and titles need them. `faultline_study::solve::catalogue` has the rest.

/// The page on which one kind of exercise is solved.
#[derive(Debug, PartialEq, Eq)]
pub struct Sheet {
    /// Its id in URLs.
    pub id: &'static str,
    pub title: &'static str,
    /// The id of the lab that solves it.
    pub lab: &'static str,
}

/// The sheets, in the order of their list.
pub static SHEETS: [Sheet; 12] = [
    Sheet { id: "availability", title: "Availability of a system", lab: "availability" },
    Sheet { id: "downtime", title: "Downtime and error budgets", lab: "availability" },
    Sheet { id: "reliability", title: "Reliability over time", lab: "availability" },
    Sheet { id: "quorums", title: "Quorum sizes (N, W, R)", lab: "quorum" },
    Sheet { id: "votes", title: "Votes, sets and partitions", lab: "quorum" },
    Sheet { id: "levels", title: "Consistency levels", lab: "store" },
    Sheet { id: "ring", title: "A hash ring", lab: "store" },
    Sheet { id: "mod-n", title: "Hash mod N", lab: "rebalancing" },
    Sheet { id: "queue", title: "A queue", lab: "queues" },
    Sheet { id: "history", title: "Consistency of a history", lab: "history" },
    Sheet { id: "clocks", title: "Timestamps of events", lab: "clocks" },
    Sheet { id: "raft", title: "Raft logs", lab: "raft" },
];

/// Returns the sheet with this id.
pub fn sheet(id: &str) -> Option<&'static Sheet> {
    SHEETS.iter().find(|sheet| sheet.id == id)
}
