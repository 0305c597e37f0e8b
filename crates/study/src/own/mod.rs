//! A lecturer's own stories and courses: their files, their links and their drafts.
//!
//! ```text
//! editor ⇄ draft (localStorage) ──▶ TOML file ──pack──▶ link ──▶ checked, and compiled like the course's own stories
//! ```
//!
//! Whatever arrives in a link or a file is the sender's: it is checked against limits, shown as plain text, and stored
//! beside the user's own work and never over it.

pub mod course;
pub mod draft_tab;
pub mod drafts;
pub mod edit_time;
pub mod homework;
pub mod joined;
pub mod pack;
pub mod received_decks;
pub mod sent_deck;
pub mod story_copy;
pub mod story_file;
pub mod story_ids;
pub mod story_step;
pub mod story_text;

use faultline_model::units::prng::short_hash;
use faultline_platform::query::truncate;
use serde::Deserialize;
use serde::de::DeserializeOwned;

/// The version of story files, and of a course as students get it. Files give it as `format`.
const FORMAT: u32 = 2;
/// The version of a lecturer's course file that has a list of homeworks.
const FORMAT_WITH_HOMEWORKS: u32 = 3;
/// The version whose files have no ids. Material in it is known by hashes of its text in that version.
const FORMAT_WITHOUT_IDS: u32 = 1;

/// Parses a story or course file whose format is at most `newest`. `noun` names it in errors.
fn parse_toml<T: DeserializeOwned>(text: &str, noun: &str, newest: u32) -> Result<T, String> {
    #[derive(Deserialize)]
    struct Header {
        format: Option<u32>,
    }
    let describe = |error: toml::de::Error| {
        let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
        let problem = truncate(error.message().split(", expected one of").next().unwrap_or_default());
        format!("This is not a valid {noun} file. Line {}: {problem}.", before.matches('\n').count() + 1)
    };
    match toml::from_str::<Header>(text).map_err(describe)?.format {
        Some(format) if format > newest => Err(newer_version(noun)),
        _ => toml::from_str(text).map_err(describe),
    }
}

fn newer_version(noun: &str) -> String {
    format!("This {noun} is from a newer version of Faultline. Reload the page, or open it on the sender’s site.")
}

/// Returns an id from a file in the form that keys and file names allow. An empty one stays empty.
pub fn normalised_id(id: &str) -> String {
    if id.is_empty() || drafts::is_id(id) { id.to_owned() } else { hashed_id(id) }
}

/// Returns `id` unless it is taken, and otherwise a free one that depends only on it.
pub fn unused_id(id: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut id = id.to_owned();
    while is_taken(&id) {
        id = hashed_id(&id);
    }
    id
}

/// Returns a short, stable id for a text.
pub fn hashed_id(text: &str) -> String {
    short_hash(text)
}
