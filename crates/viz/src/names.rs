//! The names by which the page calls a run's servers and clients.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::Endpoint;

use super::narrated::Narrated;

/// Display names of the clients, by number.
const CLIENT_NAMES: [&str; 10] = ["Ana", "Ben", "Cleo", "Dev", "Eva", "Finn", "Gita", "Hugo", "Iris", "Jon"];

/// A lab's own server names. Servers beyond them have letters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Names(pub &'static [&'static str]);

impl Names {
    pub const LETTERS: Names = Names(&[]);

    /// Returns the names that a recording carries, or else letters.
    pub fn of(recording: &dyn Recording) -> Names {
        Narrated::of(recording).map_or(Names::LETTERS, |narrated| narrated.names)
    }

    /// Returns the name of a client or server: `Ana`, `A`.
    pub fn name(self, endpoint: Endpoint) -> String {
        match endpoint {
            Endpoint::Client(client) => CLIENT_NAMES[usize::from(client) % CLIENT_NAMES.len()].to_owned(),
            Endpoint::Replica(replica) => self.server(replica),
        }
    }

    pub fn server(self, replica: u8) -> String {
        self.0.get(usize::from(replica)).map_or_else(|| node_label(replica.into()), |name| (*name).to_owned())
    }

    /// Replaces ids such as `r0` and `c0` with names. Text after an equals sign is a value and is left alone.
    pub fn replace_ids(self, text: &str) -> String {
        let mut with_names = String::with_capacity(text.len());
        for word in text.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
            let bare = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
            match bare.parse::<Endpoint>() {
                Ok(endpoint) if !with_names.ends_with('=') => {
                    with_names += &(self.name(endpoint) + &word[bare.len()..])
                }
                _ => with_names += word,
            }
        }
        with_names
    }
}
