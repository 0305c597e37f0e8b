//! The code of the labs: a folder here for each row of `content/labs.toml`.
//!
//! The row also makes a lab a part of the program that is fetched by itself. Whoever needs only its name asks
//! [`content`], and does not depend on any lab's code.

pub mod alarm;
pub mod availability;
pub mod balancing;
pub mod cache;
pub mod cap;
pub mod commit;
pub mod families;
pub mod flips;
pub mod healing;
pub mod membership;
pub mod multi_leader;
pub mod once;
pub mod placement;
pub mod queues;
pub mod quorum;
pub mod raft;
pub mod rebalancing;
pub mod replication_log;
pub mod saved;
pub mod single_leader;
pub mod storm;

use crate::content;
pub use crate::lab_kit::descriptor::{Exhibit, Knob, PictureQuery, Report};
use crate::ui::lazy::Later;

/// The panel of questions, in every lab.
pub const PREDICTIONS: Knob = ("predictions", crate::lab_kit::predictions::PREDICT_FIRST);
/// The goals, in every lab.
pub const CHALLENGES: Knob = ("challenges", crate::lab_kit::challenges::CHALLENGES);
/// What can be taken along, in every lab.
pub const TAKE: Knob = ("take", crate::lab_kit::share::TAKE);
/// The timeline, in labs on the simulator.
pub const TIMELINE: Knob = ("timeline", crate::viz::strings::TIMELINE);

/// What can be locked and hidden in one lab: for the pages for teachers, and in a file that frames fetch.
pub struct Knobs {
    pub lab: &'static str,
    /// See [`Exhibit::keys`].
    pub keys: &'static [Knob],
    /// See [`Exhibit::parts`].
    pub parts: &'static [Knob],
}

/// Code that is being fetched.
#[cfg(feature = "split")]
pub type Fetched<T> = std::pin::Pin<Box<dyn Future<Output = Result<T, wasm_split_helpers::SplitLoaderError>>>>;

macro_rules! labs {
    ($($lab:ident),* $(,)?) => {
        /// What can be locked and hidden in each lab, in teaching order.
        pub static KNOBS: &[Knobs] = &[$(
            Knobs { lab: $lab::EXHIBIT.lab.id, keys: $lab::EXHIBIT.keys, parts: $lab::EXHIBIT.parts }
        ),*];
        /// What draws a scenario of each lab on other pages, such as lessons: parts of the program by themselves.
        static PICTURES: &[(&str, &Later<PictureQuery>)] = &[$(($lab::EXHIBIT.lab.id, &$lab::PICTURE)),*];
        /// Every lab with its code, in teaching order.
        pub static EXHIBITS: &[Exhibit] = &[$($lab::EXHIBIT),*];

        /// Fetches the interactive part of the lab of that id; each lab is cut off the program by itself.
        #[cfg(feature = "split")]
        pub fn fetch(id: &str) -> Fetched<fn() -> yew::Html> {
            $(
                #[wasm_split_helpers::wasm_split($lab, fallible)]
                fn $lab() -> Result<fn() -> yew::Html, wasm_split_helpers::SplitLoaderError> {
                    Ok($lab::EXHIBIT.view)
                }
                if id == $lab::EXHIBIT.lab.id {
                    return Box::pin($lab());
                }
            )*
            unreachable!("routes know only labs that there are")
        }
    };
}

content::with_labs!(labs);

impl Knobs {
    /// As the script of a frame reads them: lines of a kind, a name and a label.
    pub fn to_text(&self) -> String {
        let line = |kind: &str, (name, label): &Knob| format!("{kind}\t{name}\t{label}\n");
        let keys = self.keys.iter().map(|key| line("key", key));
        keys.chain(self.parts.iter().map(|part| line("part", part))).collect()
    }
}

/// What can be locked and hidden in the lab of that id.
pub fn knobs(id: &str) -> Option<&'static Knobs> {
    KNOBS.iter().find(|knobs| knobs.lab == id)
}

/// What draws a scenario of the lab of that id.
pub fn picture(id: &str) -> Option<&'static Later<PictureQuery>> {
    PICTURES.iter().find(|(lab, _)| *lab == id).map(|(_, picture)| *picture)
}

/// The lab of that id with its code.
pub fn exhibit(id: &str) -> Option<&'static Exhibit> {
    EXHIBITS.iter().find(|exhibit| exhibit.lab.id == id)
}
