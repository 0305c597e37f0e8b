//! The lab registry. Each entry in `content/labs.toml` has a module here, whose type `Spec` implements [`LabSpec`].
//!
//! The entry also makes the lab a lazily loaded chunk. Code that needs only a lab's metadata uses [`content`], and so
//! depends on no lab's code. `cfg(lab)` is `all`, except under `cargo xtask serve --lab`.

#[cfg(any(lab = "all", lab = "alarm"))]
pub mod alarm;
#[cfg(any(lab = "all", lab = "availability"))]
pub mod availability;
#[cfg(any(lab = "all", lab = "balancing"))]
pub mod balancing;
#[cfg(any(lab = "all", lab = "cache"))]
pub mod cache;
#[cfg(any(lab = "all", lab = "cap"))]
pub mod cap;
#[cfg(any(lab = "all", lab = "clocks"))]
pub mod clocks;
#[cfg(any(lab = "all", lab = "commit"))]
pub mod commit;
#[cfg(any(lab = "all", lab = "families"))]
pub mod families;
#[cfg(any(lab = "all", lab = "flips"))]
pub mod flips;
#[cfg(any(lab = "all", lab = "healing"))]
pub mod healing;
#[cfg(any(lab = "all", lab = "history"))]
pub mod history;
#[cfg(any(lab = "all", lab = "membership"))]
pub mod membership;
#[cfg(any(lab = "all", lab = "multi_leader"))]
pub mod multi_leader;
#[cfg(any(lab = "all", lab = "once"))]
pub mod once;
#[cfg(any(lab = "all", lab = "placement"))]
pub mod placement;
#[cfg(any(lab = "all", lab = "queues"))]
pub mod queues;
#[cfg(any(lab = "all", lab = "quorum"))]
pub mod quorum;
#[cfg(any(lab = "all", lab = "raft"))]
pub mod raft;
#[cfg(any(lab = "all", lab = "rebalancing"))]
pub mod rebalancing;
#[cfg(any(lab = "all", lab = "replication_log"))]
pub mod replication_log;
#[cfg(any(lab = "all", lab = "saved"))]
pub mod saved;
#[cfg(any(lab = "all", lab = "single_leader"))]
pub mod single_leader;
#[cfg(any(lab = "all", lab = "store"))]
pub mod store;
#[cfg(any(lab = "all", lab = "storm"))]
pub mod storm;
#[cfg(test)]
mod tests;

use crate::content;
pub use crate::lab_kit::descriptor::{
    LabDescriptor, LabSpec, LazyClip, LazyProblems, Numbers, Report, RunSummary, StaticViewProps,
};
pub use crate::lab_kit::settings::setting::EmbedOption;
use crate::ui::lazy::LazyView;

/// The predictions, which every lab has.
pub const PREDICTIONS: EmbedOption = ("predictions", crate::lab_kit::guide::challenges::PREDICT_FIRST);
/// The goals in Challenges mode.
pub const CHALLENGES: EmbedOption = ("challenges", crate::lab_kit::guide::challenges::CHALLENGES);
/// The share tab, which every lab has.
pub const SHARE: EmbedOption = ("take", crate::lab_kit::frame::share::SHARE);
/// The recordings of real systems.
pub const REAL_SYSTEM: EmbedOption = ("real-system", crate::lab_kit::frame::tabs::REAL_SYSTEM);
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
            use crate::lab_kit::settings::setting::{Config, lockable, n_lockable};

            pub const LOCKABLE: &[EmbedOption] = &lockable::<_, { n_lockable(Spec::SETTINGS) }>(Spec::SETTINGS);
            crate::ui::lazy::lazy_view! {
                pub static VIEW: StaticViewProps = $static_chunk::$static_chunk(static_view::<Spec>);
            }
        })*

        /// Each lab's embed options, in teaching order.
        pub static EMBED_OPTIONS: &[EmbedOptions] = &[$(
            EmbedOptions {
                lab: stringify!($lab),
                lockable: $static_chunk::LOCKABLE,
                hideable: $lab::Spec::HIDEABLE,
            }
        ),*];
        /// Each lab's static view for other pages, such as lessons. Each is a chunk of its own.
        static STATIC_VIEWS: &[(&str, &LazyView<StaticViewProps>)] = &[$((stringify!($lab), &$static_chunk::VIEW)),*];
        static CLIPS: &[(&str, Option<&LazyClip>)] = &[$((stringify!($lab), $lab::Spec::CLIP)),*];
        static PROBLEMS: &[(&str, Option<&LazyProblems>)] = &[$((stringify!($lab), $lab::Spec::EXAM_PROBLEMS)),*];
        /// Every lab's descriptor, in teaching order.
        pub static DESCRIPTORS: &[LabDescriptor] = &[$(
            LabDescriptor::new::<$lab::Spec>(
                content::rows::$row,
                $static_chunk::LOCKABLE,
                include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/src/labs/", stringify!($lab), "/links.txt")),
            )
        ),*];

        /// Returns a lab's interactive view. It is not in the descriptor, so that the unit tests do not compile it.
        #[cfg(not(feature = "split"))]
        pub fn view(id: &str) -> Option<fn() -> yew::Html> {
            match id {
                $(stringify!($lab) => Some($lab::Spec::page),)*
                _ => None,
            }
        }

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

with_labs!(labs);

impl EmbedOptions {
    /// Serialises the options for `frame.js`, as tab-separated lines of kind, name and label. They include the lab's
    /// presets, and its goals' conditions with an example value as the label.
    ///
    /// Native only, because the descriptors would link every lab into the wasm.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn to_text(&self) -> String {
        let line = |kind: &str, (name, label): &(&str, &str)| format!("{kind}\t{name}\t{label}\n");
        let keys = self.lockable.iter().map(|key| line("key", key));
        let parts = self.hideable.iter().map(|part| line("part", part));
        let exercises = content::exercises(self.lab);
        let presets = exercises.predictions().map(|preset| line("preset", &(&preset.id, &preset.title)));
        let examples = descriptor(self.lab).into_iter().flat_map(|lab| (lab.goal_vocabulary)().examples());
        let conditions = examples.map(|example| line("condition", &(&example.name, &example.value)));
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

/// Returns a lab's lazily loaded problems, if it sets any.
pub fn problems(id: &str) -> Option<&'static LazyProblems> {
    PROBLEMS.iter().find(|(lab, _)| *lab == id)?.1
}

/// Returns a lab's descriptor.
pub fn descriptor(id: &str) -> Option<&'static LabDescriptor> {
    DESCRIPTORS.iter().find(|descriptor| descriptor.lab.id == id)
}
