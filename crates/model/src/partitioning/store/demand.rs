//! What a consistency level demands of sites with any numbers of replicas, as an exercise gives them.

use super::level::Level;

/// A number of replies from one site, or from anywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Demand {
    /// The index of the site whose replies count, or `None` if all do.
    pub site: Option<usize>,
    pub needed: u32,
}

impl Demand {
    /// Adds up a count for each site over the sites whose replies count.
    pub fn total(self, counts: &[u32]) -> u32 {
        self.site.map_or_else(|| counts.iter().sum(), |site| counts[site])
    }
}

impl Level {
    /// Returns the demands of a request from the site `home`, all of which must be met. `replicas` has each site's
    /// replication factor.
    ///
    /// # Panics
    /// If `home` is not a site.
    pub fn demands(self, replicas: &[u32], home: usize) -> Vec<Demand> {
        let n: u32 = replicas.iter().sum();
        let anywhere = |needed| vec![Demand { site: None, needed }];
        let local_majority = |site: usize| Demand { site: Some(site), needed: replicas[site] / 2 + 1 };

        match self {
            Level::Any => anywhere(0),
            Level::One => anywhere(1),
            Level::Two => anywhere(2),
            Level::Three => anywhere(3),
            Level::Quorum => anywhere(n / 2 + 1),
            Level::All => anywhere(n),
            Level::LocalOne => vec![Demand { site: Some(home), needed: 1 }],
            Level::LocalQuorum => vec![local_majority(home)],
            Level::EachQuorum => (0..replicas.len()).map(local_majority).collect(),
        }
    }
}
