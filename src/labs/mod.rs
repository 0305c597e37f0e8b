//! The lab registry. Each entry in `content/labs.toml` has a module here, whose type `Spec` implements [`LabSpec`].
//!
//! The entry also makes the lab a lazily loaded chunk. Code that needs only a lab's metadata uses [`content`], and so
//! depends on no lab's code.

pub mod alarm;
pub mod availability;
pub mod balancing;
pub mod cache;
pub mod cap;
pub mod clocks;
pub mod commit;
pub mod families;
pub mod flips;
pub mod healing;
pub mod history;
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
pub mod store;
pub mod storm;
#[cfg(test)]
mod tests;

use crate::content;
pub use crate::lab_kit::descriptor::{
    EmbedOption, LabDescriptor, LabSpec, LazyClip, Numbers, Report, RunSummary, StaticViewProps,
};
use crate::ui::lazy::LazyView;

/// The predictions, which every lab has.
pub const PREDICTIONS: EmbedOption = ("predictions", crate::lab_kit::challenges::PREDICT_FIRST);
/// The goals in Challenges mode.
pub const CHALLENGES: EmbedOption = ("challenges", crate::lab_kit::challenges::CHALLENGES);
/// The share tab, which every lab has.
pub const SHARE: EmbedOption = ("take", crate::lab_kit::share::SHARE);
/// The recordings of real systems.
pub const REAL_SYSTEM: EmbedOption = ("real-system", crate::lab_kit::tabs::REAL_SYSTEM);
/// The settings that imitate real systems.
pub const NAMED_CONFIGS: EmbedOption = ("named-configs", crate::lab_kit::real_system::named_configs::TITLE);
/// The timeline, in labs that use the simulator.
pub const TIMELINE: EmbedOption = ("timeline", crate::viz::strings::TIMELINE);

/// The settings and elements that an embed of a lab can lock and hide. Used by the teachers' pages, and written to a
/// file that embeds fetch.
pub struct EmbedOptions {
    pub lab: &'static str,
    /// See [`LabDescriptor::lockable`].
    pub lockable: &'static [EmbedOption],
    /// See [`LabDescriptor::hideable`].
    pub hideable: &'static [EmbedOption],
}

/// A chunk being loaded.
#[cfg(feature = "split")]
pub type ChunkFuture<T> = std::pin::Pin<Box<dyn Future<Output = Result<T, wasm_split_helpers::SplitLoaderError>>>>;

macro_rules! labs {
    ($($lab:ident $row:ident $static_chunk:ident),*) => {
        $(mod $static_chunk {
            use super::$lab::Spec;
            use super::{EmbedOption, StaticViewProps};
            use crate::lab_kit::descriptor::static_view;
            use crate::lab_kit::setting::{Config, lockable, n_lockable};

            pub const LOCKABLE: &[EmbedOption] = &lockable::<_, { n_lockable(Spec::SETTINGS) }>(Spec::SETTINGS);
            crate::ui::lazy::lazy_view! {
                pub static VIEW: StaticViewProps = $static_chunk::$static_chunk(static_view::<Spec>);
            }
        })*

        /// Each lab's embed options, in teaching order.
        pub static EMBED_OPTIONS: &[EmbedOptions] = &[$(
            EmbedOptions { lab: stringify!($lab), lockable: $static_chunk::LOCKABLE, hideable: $lab::Spec::HIDEABLE }
        ),*];
        /// Each lab's static view for other pages, such as lessons. Each is a chunk of its own.
        static STATIC_VIEWS: &[(&str, &LazyView<StaticViewProps>)] = &[$((stringify!($lab), &$static_chunk::VIEW)),*];
        static CLIPS: &[(&str, Option<&LazyClip>)] = &[$((stringify!($lab), $lab::Spec::CLIP)),*];
        /// Every lab's descriptor, in teaching order.
        pub static DESCRIPTORS: &[LabDescriptor] = &[$(
            LabDescriptor::new::<$lab::Spec>(
                content::rows::$row,
                $static_chunk::LOCKABLE,
                include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/src/labs/", stringify!($lab), "/links.txt")),
            )
        ),*];

        /// Loads a lab's chunk and returns its interactive view.
        #[cfg(feature = "split")]
        pub fn fetch(id: &str) -> ChunkFuture<fn() -> yew::Html> {
            $(
                #[wasm_split_helpers::wasm_split($lab, fallible)]
                fn $lab() -> Result<fn() -> yew::Html, wasm_split_helpers::SplitLoaderError> {
                    Ok($lab::Spec::page)
                }
                if id == stringify!($lab) {
                    return Box::pin($lab());
                }
            )*
            unreachable!("routes only refer to existing labs")
        }
    };
}

content::with_labs!(labs);

impl EmbedOptions {
    /// Serialises the options for `frame.js`, as tab-separated lines of kind, name and label. They include the lab's
    /// presets, and its goals' conditions with an example value as the label.
    pub fn to_text(&self) -> String {
        let line = |kind: &str, (name, label): &EmbedOption| format!("{kind}\t{name}\t{label}\n");
        let keys = self.lockable.iter().map(|key| line("key", key));
        let parts = self.hideable.iter().map(|part| line("part", part));
        let exercises = content::exercises(self.lab);
        let presets = exercises.predictions().map(|preset| line("preset", &(&preset.id, &preset.title)));
        let conditions = exercises.goals().flat_map(|goal| goal.requirements());
        let conditions = conditions.map(|condition| line("condition", &(&condition.name, &condition.value)));
        keys.chain(parts).chain(presets).chain(conditions).collect()
    }
}

/// Returns a lab's embed options.
pub fn embed_options(id: &str) -> Option<&'static EmbedOptions> {
    EMBED_OPTIONS.iter().find(|options| options.lab == id)
}

/// Returns a lab's lazily loaded static view.
pub fn static_view(id: &str) -> Option<&'static LazyView<StaticViewProps>> {
    STATIC_VIEWS.iter().find(|(lab, _)| *lab == id).map(|(_, view)| *view)
}

/// Returns a lab's lazily loaded clips, if it has any. They share the chunk of its static view.
pub fn clip(id: &str) -> Option<&'static LazyClip> {
    CLIPS.iter().find(|(lab, _)| *lab == id)?.1
}

/// Returns a lab's descriptor.
pub fn descriptor(id: &str) -> Option<&'static LabDescriptor> {
    DESCRIPTORS.iter().find(|descriptor| descriptor.lab.id == id)
}
