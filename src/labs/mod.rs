//! The lab registry. Each entry in `content/labs.toml` has a module here.
//!
//! The entry also makes the lab a lazily loaded chunk. Code that needs only a lab's metadata uses [`content`], and so
//! depends on no lab's code.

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

/// The predictions tab, which every lab has.
pub const PREDICTIONS: Knob = ("predictions", crate::lab_kit::predictions::PREDICT_FIRST);
/// The challenges tab, which every lab has.
pub const CHALLENGES: Knob = ("challenges", crate::lab_kit::challenges::CHALLENGES);
/// The share tab, which every lab has.
pub const TAKE: Knob = ("take", crate::lab_kit::share::TAKE);
/// The timeline, in labs that use the simulator.
pub const TIMELINE: Knob = ("timeline", crate::viz::strings::TIMELINE);

/// The settings and elements that an embed of a lab can lock and hide. Used by the teachers' pages, and written to a
/// file that embeds fetch.
pub struct Knobs {
    pub lab: &'static str,
    /// See [`LabDescriptor::lockable`].
    pub keys: &'static [Knob],
    /// See [`LabDescriptor::hideable`].
    pub parts: &'static [Knob],
}

/// A chunk being loaded.
#[cfg(feature = "split")]
pub type Fetched<T> = std::pin::Pin<Box<dyn Future<Output = Result<T, wasm_split_helpers::SplitLoaderError>>>>;

macro_rules! labs {
    ($($lab:ident),* $(,)?) => {
        /// Each lab's embed options, in teaching order.
        pub static KNOBS: &[Knobs] = &[$(
            Knobs { lab: $lab::EXHIBIT.lab.id, keys: $lab::EXHIBIT.keys, parts: $lab::EXHIBIT.parts }
        ),*];
        /// Each lab's static view for other pages, such as lessons. Each is a chunk of its own.
        static PICTURES: &[(&str, &Later<PictureQuery>)] = &[$(($lab::EXHIBIT.lab.id, &$lab::PICTURE)),*];
        /// Every lab's descriptor, in teaching order.
        pub static EXHIBITS: &[Exhibit] = &[$($lab::EXHIBIT),*];

        /// Loads a lab's chunk and returns its interactive view.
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
    /// Serialises the options for `frame.js`, as tab-separated lines of kind, name and label.
    pub fn to_text(&self) -> String {
        let line = |kind: &str, (name, label): &Knob| format!("{kind}\t{name}\t{label}\n");
        let keys = self.keys.iter().map(|key| line("key", key));
        keys.chain(self.parts.iter().map(|part| line("part", part))).collect()
    }
}

/// Returns a lab's embed options.
pub fn knobs(id: &str) -> Option<&'static Knobs> {
    KNOBS.iter().find(|knobs| knobs.lab == id)
}

/// Returns a lab's lazily loaded static view.
pub fn picture(id: &str) -> Option<&'static Later<PictureQuery>> {
    PICTURES.iter().find(|(lab, _)| *lab == id).map(|(_, picture)| *picture)
}

/// Returns a lab's descriptor.
pub fn exhibit(id: &str) -> Option<&'static Exhibit> {
    EXHIBITS.iter().find(|exhibit| exhibit.lab.id == id)
}
