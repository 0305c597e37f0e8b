//! The picture in plain sentences: the rule, what each leader holds, the cut links and what the clients say.

use faultline_model::protocols::multi_leader::Conflicts;
use faultline_platform::format::join_words;
use faultline_viz::cluster::instant::UNKNOWN;
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::description::holding;

use super::{CityScene, clients, links};
use crate::run::record::Stored;
use crate::strings::{self, city, person};

impl CityScene<'_> {
    pub fn description(&self) -> String {
        let rule = match self.record.rule(self.at) {
            Conflicts::LastWriteWins => "Of two conflicting writes, the last write wins.",
            Conflicts::Siblings => "Conflicting writes are kept as siblings.",
            Conflicts::Merge => "Conflicting carts and counters are merged.",
        };
        let mut sentences = vec![rule.to_owned()];
        sentences.extend((0..self.n_sites()).map(|site| self.describe_leader(site)));
        let cut = links::pairs(self).into_iter().filter(|pair| links::is_cut(self, *pair));
        sentences.extend(cut.map(|[one, other]| format!("The link between {} and {} is cut.", city(one), city(other))));
        for site in 0..self.n_sites() {
            let residents = clients::residents(self, site, usize::MAX);
            sentences.extend(residents.into_iter().filter_map(|client| self.describe_client(client, site)));
        }
        sentences.join(" ")
    }

    fn describe_leader(&self, site: u8) -> String {
        let leader = self.record.leader(site);
        let state = self.record.replica(leader, self.at);
        let value = |stored: &Stored| {
            let (name, metadata) = self.metadata(stored);
            let metadata = metadata.trim_matches(['[', ']']);
            format!("{} for key {} ({name} {metadata})", strings::value(&stored.value), stored.key)
        };
        let values: Vec<String> = state.values.iter().map(value).collect();
        let values = if values.is_empty() { "nothing".to_owned() } else { join_words(&values, "and") };
        let [predicate, _] = holding(&values, state.is_down);
        let is_lit = self.spotlight.is_some_and(|spotlight| spotlight.lights(Participant::Server(leader)));
        let highlight = if is_lit { " It is highlighted." } else { "" };
        format!("The leader in {} {predicate}.{highlight}", city(site))
    }

    fn describe_client(&self, client: u8, site: u8) -> Option<String> {
        let (words, _) = clients::remark(self, client, site)?;
        let name = person(client);
        Some(match words.as_str() {
            UNKNOWN => format!("{name} has no answer yet."),
            _ if words.ends_with(['?', '!']) => format!("{name} says: {words}"),
            _ => format!("{name} says: {}.", words.trim_end_matches([' ', '…'])),
        })
    }
}
