//! The lab registry. Each entry in `content/labs.toml` has a crate in `labs/`, which exports a [`LabEntry`].
//!
//! Code that needs only a lab's title or topic uses [`content`], and so depends on no lab's code.
//!
//! [`LabEntry`]: faultline_lab_kit::entry::LabEntry
//! [`content`]: faultline_platform::content

use faultline_lab_kit::descriptor::{LabDescriptor, LazyClip, LazyProblems, StaticViewProps};
use faultline_lab_kit::entry::{EmbedOptions, LabPage};
use faultline_platform::with_labs;
use faultline_ui::lazy::LazyView;

macro_rules! registry {
    ($($lab:ident),*) => {
        /// Every lab's descriptor, in teaching order.
        pub static DESCRIPTORS: &[&LabDescriptor] = &[$($lab::ENTRY.descriptor),*];
        /// Each lab's embed options, in teaching order.
        pub static EMBED_OPTIONS: &[&EmbedOptions] = &[$($lab::ENTRY.embed_options),*];

        static PAGES: &[(&str, LabPage)] = &[$(($lab::ENTRY.id, $lab::ENTRY.page)),*];
        static STATIC_VIEWS: &[(&str, &LazyView<StaticViewProps>)] = &[$(($lab::ENTRY.id, $lab::ENTRY.static_view)),*];
        static CLIPS: &[(&str, Option<&LazyClip>)] = &[$(($lab::ENTRY.id, $lab::ENTRY.clip)),*];
        static PROBLEMS: &[(&str, Option<&LazyProblems>)] = &[$(($lab::ENTRY.id, $lab::ENTRY.problems)),*];
    };
}

with_labs!(registry);

/// Returns a lab's descriptor.
pub fn descriptor(id: &str) -> Option<&'static LabDescriptor> {
    DESCRIPTORS.iter().copied().find(|descriptor| descriptor.lab.id == id)
}

/// Returns a lab's embed options.
pub fn embed_options(id: &str) -> Option<&'static EmbedOptions> {
    EMBED_OPTIONS.iter().copied().find(|options| options.lab == id)
}

/// Returns a lab's interactive view, or in a split build the function that loads it.
pub fn page(id: &str) -> Option<LabPage> {
    find(PAGES, id)
}

/// Returns a lab's lazily loaded static view.
pub fn static_view(id: &str) -> Option<&'static LazyView<StaticViewProps>> {
    find(STATIC_VIEWS, id)
}

/// Returns a lab's lazily loaded clips, if it has any. They share the chunk of its static view.
pub fn clip(id: &str) -> Option<&'static LazyClip> {
    find(CLIPS, id)?
}

/// Returns a lab's lazily loaded problems, if it sets any.
pub fn problems(id: &str) -> Option<&'static LazyProblems> {
    find(PROBLEMS, id)?
}

fn find<T: Copy>(list: &[(&str, T)], id: &str) -> Option<T> {
    list.iter().find(|(lab, _)| *lab == id).map(|(_, value)| *value)
}
