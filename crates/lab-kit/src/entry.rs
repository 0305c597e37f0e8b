//! The one value that a lab's crate exports, and the macro that declares it.

use faultline_study::solve::Exercise;
use faultline_ui::lazy::LazyView;
use yew::Html;

use crate::descriptor::{LabDescriptor, LazyClip, LazyProblems, StaticViewProps};
use crate::settings::setting::EmbedOption;

/// A lab's entry in the app's registry.
///
/// It only points to values in the lab's crate, so the lab's generic code is compiled there. The registry copies each
/// field into a list of its own, so a page that uses one list does not download what the others point to.
pub struct LabEntry {
    pub id: &'static str,
    pub descriptor: &'static LabDescriptor,
    pub embed_options: &'static EmbedOptions,
    pub page: LabPage,
    /// The picture for other pages, such as lessons. It is a chunk of its own.
    pub static_view: &'static LazyView<StaticViewProps>,
    pub clip: Option<&'static LazyClip>,
    pub problems: Option<&'static LazyProblems>,
    pub sheets: &'static [&'static Exercise],
}

/// The settings and elements that an embed of a lab can lock and hide.
pub struct EmbedOptions {
    pub lab: &'static str,
    /// See [`LabDescriptor::lockable`].
    pub lockable: &'static [EmbedOption],
    /// See [`LabDescriptor::hideable`].
    pub hideable: &'static [EmbedOption],
}

/// A lab's interactive view.
#[cfg(not(feature = "split"))]
pub type LabPage = fn() -> Html;

/// A function that loads a lab's chunk, and returns its interactive view.
#[cfg(feature = "split")]
pub type LabPage = fn() -> ChunkFuture<fn() -> Html>;

/// A chunk being loaded.
#[cfg(feature = "split")]
pub type ChunkFuture<T> =
    std::pin::Pin<Box<dyn Future<Output = Result<T, faultline_ui::lazy::splitter::SplitLoaderError>>>>;

/// Declares a lab's [`LabEntry`] as `ENTRY`, from its row in the content's index, its config and the names of two chunks:
/// the page's, which is the lab's id, and the static view's.
///
/// ```text
/// lab_entry!(LAB, CommitConfig, commit, commit_static);
/// ```
#[macro_export]
macro_rules! lab_entry {
    ($lab:expr, $spec:ty, $page_chunk:ident, $static_chunk:ident) => {
        /// The lab's entry in the app's registry.
        pub static ENTRY: $crate::entry::LabEntry = {
            use $crate::descriptor::{LabDescriptor, LabSpec, StaticViewProps, static_view};
            use $crate::entry::{EmbedOptions, LabEntry};
            use $crate::settings::setting::{Config, EmbedOption, lockable, n_lockable};

            const LOCKABLE: &[EmbedOption] = &lockable::<_, { n_lockable(<$spec>::SETTINGS) }>(<$spec>::SETTINGS);
            const LINKS: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/links.txt"));

            $crate::define_page!($spec, $page_chunk);
            faultline_ui::lazy_view! {
                static STATIC_VIEW: StaticViewProps = $static_chunk::$static_chunk(static_view::<$spec>);
            }

            LabEntry {
                id: $lab.id,
                descriptor: &LabDescriptor::new::<$spec>($lab, LOCKABLE, LINKS),
                embed_options: &EmbedOptions { lab: $lab.id, lockable: LOCKABLE, hideable: <$spec>::HIDEABLE },
                page,
                static_view: &STATIC_VIEW,
                clip: <$spec>::CLIP,
                problems: <$spec>::EXAM_PROBLEMS,
                sheets: <$spec>::SHEETS,
            }
        };
    };
}

/// Defines `page`, a lab's [`LabPage`].
#[cfg(not(feature = "split"))]
#[doc(hidden)]
#[macro_export]
macro_rules! define_page {
    ($spec:ty, $chunk:ident) => {
        fn page() -> yew::Html {
            <$spec>::page()
        }
    };
}

/// Defines `page`, a lab's [`LabPage`].
#[cfg(feature = "split")]
#[doc(hidden)]
#[macro_export]
macro_rules! define_page {
    ($spec:ty, $chunk:ident) => {
        use faultline_ui::lazy::splitter;

        #[splitter::wasm_split($chunk, fallible, wasm_split_path = splitter)]
        fn $chunk() -> Result<fn() -> yew::Html, splitter::SplitLoaderError> {
            Ok(<$spec>::page)
        }

        fn page() -> $crate::entry::ChunkFuture<fn() -> yew::Html> {
            Box::pin($chunk())
        }
    };
}
