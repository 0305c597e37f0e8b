//! The size and the load of the quorums, with the working.

use faultline_model::protocols::quorum_system::{Family, Load, letters, members};
use faultline_platform::format::{join_words, percent_number, pluralise, with_percent_sign};

use super::analysis::Analysis;
use super::report::strict;
use crate::settings::QuorumConfig;

/// The size and the load of the read quorums or of the write quorums.
pub struct Figures<'a> {
    family: &'a Family,
    load: Load,
    names: Vec<String>,
}

/// Formats a set of named replicas as one word: `AB` or `Oslo+Rome`.
pub fn set_name(names: &[String], set: u32) -> String {
    let are_letters = names.iter().all(|name| name.len() == 1 && name.starts_with(char::is_alphabetic));
    let members: Vec<&str> = members(set).map(|replica| names[usize::from(replica)].as_str()).collect();
    members.join(if are_letters { "" } else { "+" })
}

impl Figures<'_> {
    pub fn new(family: &Family) -> Figures<'_> {
        let names = (0..family.n_replicas()).map(|replica| letters(1 << replica)).collect();
        Figures { family, names, load: Load::new(family).expect("the lab's quorums exist, and need a replica") }
    }

    pub fn with_names(self, names: &[String]) -> Self {
        Figures { names: names.to_vec(), ..self }
    }

    fn name(&self, set: u32) -> String {
        set_name(&self.names, set)
    }

    /// Formats the load as a fraction: `7 / 16`.
    pub fn fraction(&self) -> String {
        format!("{} / {}", self.load.n_busiest(), self.load.n_requests())
    }

    /// Returns the number of replicas in the smallest quorum.
    pub fn smallest(&self) -> u32 {
        self.family.minimal()[0].count_ones()
    }

    /// Returns the load, from 0 to 1.
    pub fn share(&self) -> f64 {
        f64::from(self.load.n_busiest()) / f64::from(self.load.n_requests())
    }

    /// Formats the sizes of the minimal quorums: `7 replicas` or `1 to 2 replicas`.
    pub fn size(&self) -> String {
        let largest = self.family.minimal().last().map_or(0, |quorum| quorum.count_ones());
        let replicas = pluralise(largest as usize, "replica");
        if self.smallest() == largest { replicas } else { format!("{} to {replicas}", self.smallest()) }
    }

    /// Formats the load: `43.75 %`.
    pub fn percent(&self) -> String {
        let number = percent_number(self.share(), 2);
        let is_decimal = number.contains('.');
        with_percent_sign(if is_decimal { number.trim_end_matches('0').trim_end_matches('.') } else { &number })
    }

    /// Gives the best strategy and its load, and shows that there is no better one.
    pub fn working(&self) -> String {
        let n_busiest = self.load.n_busiest();
        let n_requests = self.load.n_requests();
        let load = self.percent();
        let in_all = self.family.minimal().iter().fold(u32::MAX, |shared, quorum| shared & quorum);
        if in_all != 0 {
            let name = self.name(1 << in_all.trailing_zeros());
            return format!("{name} is in every quorum, so the load is {load} under any strategy.");
        }
        let result = format!("The busiest replica serves {n_busiest} of every {n_requests} requests, or {load}.");
        format!("{} {result} {}", self.strategy(), self.lower_bound())
    }

    fn strategy(&self) -> String {
        let strategy = self.load.strategy();
        let minimal = self.family.minimal();
        let n_requests = self.load.n_requests();
        let is_uniform = n_requests as usize == strategy.len();
        let is_smallest = |quorum: &u32| quorum.count_ones() == self.smallest();
        let n_smallest = minimal.iter().filter(|quorum| is_smallest(quorum)).count();
        if is_uniform && strategy.len() == minimal.len() {
            return format!("Choose each of the {n_requests} minimal quorums equally often.");
        }
        if is_uniform && strategy.len() == n_smallest && strategy.iter().all(|(quorum, _)| is_smallest(quorum)) {
            return format!("Choose each of the {n_requests} smallest quorums equally often.");
        }
        let shares: Vec<String> =
            strategy.iter().map(|(quorum, n_uses)| format!("{n_uses} to {}", self.name(*quorum))).collect();
        format!("Of every {n_requests} requests, send {}.", join_words(&shares, "and"))
    }

    fn lower_bound(&self) -> String {
        let weights = self.load.weights();
        let lightest = self.load.lightest();
        let total = weights.iter().sum::<u32>();
        let weighted = (0..).zip(weights).filter(|(_, weight)| **weight > 0);
        let premise = if weights.iter().all(|weight| *weight == 1) {
            format!("every quorum has at least {lightest} of the {total} replicas")
        } else if weights.iter().all(|weight| *weight <= 1) {
            let names: Vec<String> = weighted.map(|(replica, _)| self.name(1 << replica)).collect();
            format!("every quorum has at least {lightest} of {}", join_words(&names, "and"))
        } else {
            let each: Vec<String> =
                weighted.map(|(replica, weight)| format!("{}={weight}", self.name(1 << replica))).collect();
            format!("with the weights {}, every quorum weighs at least {lightest} of {total}", each.join(", "))
        };
        format!("No strategy does better: {premise}, so some replica serves at least {lightest}/{total}.")
    }
}

/// Returns the report's lines about size and load, as labels and values.
pub fn lines(config: &QuorumConfig) -> Vec<(&'static str, String)> {
    let analysis = Analysis::of(config);
    let writes = Figures::new(&analysis.writes);
    if analysis.reads == analysis.writes {
        return vec![
            ("Quorum size", strict(config, writes.size())),
            ("Load", strict(config, writes.percent())),
            ("Load working", writes.working()),
        ];
    }
    let reads = Figures::new(&analysis.reads);
    vec![
        ("Quorum size", strict(config, format!("reads {}, writes {}", reads.size(), writes.size()))),
        ("Load", strict(config, format!("reads {}, writes {}", reads.percent(), writes.percent()))),
        ("Read load working", reads.working()),
        ("Write load working", writes.working()),
    ]
}
