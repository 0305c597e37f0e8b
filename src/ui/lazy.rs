//! Lazily loaded views: render functions that live in a separate wasm chunk.
//!
//! A lab's first chunk has only its visualisation, story and main controls. The rest (checks, server menus, and the
//! tabs with their diagrams and goals) is as much code again. It is fetched once the story is playing and the browser
//! is idle.
//!
//! ```text
//! lazy_view! { static LAZY_TABS: ReplayPage<QuorumConfig> = quorum_below::quorum_panels(tabs::render_tabs); }
//! …
//! let tabs = use_lazy_idle(&LAZY_TABS);   and then   { tabs.render(&page) }
//! ```
//!
//! Several views can share a chunk, such as `quorum_below` here. In unsplit builds every view is available at once.

#[cfg(feature = "split")]
use std::sync::OnceLock;
#[cfg(not(feature = "split"))]
use std::sync::atomic::{AtomicBool, Ordering};

use yew::prelude::*;

#[cfg(feature = "split")]
use crate::platform::loader::{Fetching, Loading, use_fetching};

#[cfg(not(feature = "split"))]
use crate::ui::widgets::nothing;

/// A render function for props `T`.
pub type View<T> = fn(&T) -> Html;

/// A view whose code is lazy-loaded. Declared with `lazy_view!`.
pub struct Later<T: 'static> {
    #[cfg(not(feature = "split"))]
    pub view: View<T>,
    /// The render function, once its chunk has loaded.
    #[cfg(feature = "split")]
    pub here: OnceLock<View<T>>,
    #[cfg(feature = "split")]
    pub fetch: fn() -> Fetching,
}

/// Declares a [`LazyView`] in a wasm chunk. In `chunk::name`, the name must be unique within the chunk.
macro_rules! later {
    ($visible:vis static $later:ident: $shown:ty = $part:ident::$name:ident($view:path);) => {
        #[cfg(not(feature = "split"))]
        $visible static $later: $crate::ui::lazy::Later<$shown> =
            $crate::ui::lazy::Later { view: $view };

        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        fn $name() -> Result<$crate::ui::lazy::View<$shown>, wasm_split_helpers::SplitLoaderError> {
            Ok($view)
        }

        #[cfg(feature = "split")]
        $visible static $later: $crate::ui::lazy::Later<$shown> = $crate::ui::lazy::Later {
            here: std::sync::OnceLock::new(),
            fetch: || {
                Box::pin(async {
                    let view = $name().await.map_err(|_| "a part of the program did not arrive")?;
                    let _ = $later.here.set(view); // the chunk may have been fetched twice
                    Ok(())
                })
            },
        };
    };
}

pub(crate) use later;

/// Returns the render function of a view that is also prerendered.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_drawn<T: 'static>(later: &'static Later<T>) -> Option<View<T>> {
    Some(later.view)
}

/// Fetches a view that is also prerendered, and returns its render function once it has loaded.
#[cfg(feature = "split")]
#[hook]
pub fn use_drawn<T: 'static>(later: &'static Later<T>) -> Option<View<T>> {
    use_fetching((), later.here.get().is_some(), later.fetch);
    later.here.get().copied()
}

/// Handle to a lazily loaded view.
pub struct Coming<T: 'static> {
    view: Option<View<T>>,
    #[cfg(feature = "split")]
    loading: Loading,
}

impl<T> Coming<T> {
    /// Renders the view. Renders nothing while the chunk loads, and an error if loading failed.
    pub fn of(&self, shown: &T) -> Html {
        match self.view {
            Some(view) => view(shown),
            #[cfg(feature = "split")]
            None => self.loading.trouble(),
            #[cfg(not(feature = "split"))]
            None => nothing(),
        }
    }

    /// Like `render`, but shows a loading message, for views that the user is waiting for.
    pub fn awaited(&self, shown: &T) -> Html {
        #[cfg(feature = "split")]
        if self.view.is_none() {
            return self.loading.view();
        }
        self.of(shown)
    }
}

/// Whether lazy views are omitted.
#[cfg(not(feature = "split"))]
static IS_LEFT_OUT: AtomicBool = AtomicBool::new(false);

/// Omits lazy views from now on, as in a page's first render. In prerendered HTML they would be useless, and would
/// vanish and reappear when the app mounts.
#[cfg(not(any(feature = "split", target_arch = "wasm32")))]
pub fn leave_out() {
    IS_LEFT_OUT.store(true, Ordering::Relaxed);
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_later<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    Coming { view: (!IS_LEFT_OUT.load(Ordering::Relaxed)).then_some(later.view) }
}

/// Fetches a view's chunk after the first render, once the browser is idle.
#[cfg(feature = "split")]
#[hook]
pub fn use_later<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    let fetch = later.fetch;
    let loading = use_fetching((), later.here.get().is_some(), move || once_idle(fetch));
    Coming { view: later.here.get().copied(), loading }
}

#[cfg(feature = "split")]
fn once_idle(fetch: fn() -> Fetching) -> Fetching {
    Box::pin(async move {
        crate::platform::browser::idle().await;
        fetch().await
    })
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_wanted<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    use_later(later)
}

/// Fetches a view's chunk immediately, for views that the user has asked for.
#[cfg(feature = "split")]
#[hook]
pub fn use_wanted<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    let loading = use_fetching((), later.here.get().is_some(), later.fetch);
    Coming { view: later.here.get().copied(), loading }
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_ahead<T: 'static>(later: &'static Later<T>, _is_needed: bool) -> Coming<T> {
    use_later(later)
}

/// Fetches a view's chunk when it is needed, and prefetches it after a short delay unless Save-Data is on.
#[cfg(feature = "split")]
#[hook]
pub fn use_ahead<T: 'static>(later: &'static Later<T>, is_needed: bool) -> Coming<T> {
    /// Gives the rest of the page time to load and its story time to start.
    const AHEAD_MS: u32 = 2_000;
    use_effect_with((), move |()| {
        // A failed prefetch is retried when the view is needed.
        let fetch = move || yew::platform::spawn_local(async { drop((later.fetch)().await) });
        let timer =
            (!crate::platform::browser::saves_data()).then(|| gloo::timers::callback::Timeout::new(AHEAD_MS, fetch));
        move || drop(timer)
    });
    let loading = use_fetching(is_needed, !is_needed || later.here.get().is_some(), later.fetch);
    Coming { view: later.here.get().copied(), loading }
}
