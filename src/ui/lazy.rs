//! Lazily loaded views: render functions that live in a separate wasm chunk.
//!
//! A lab's first chunk has only its visualisation, story and main controls. The rest (checks, server menus, and the
//! tabs with their diagrams and goals) is as much code again. It is fetched once the story is playing and the browser
//! is idle.
//!
//! ```text
//! lazy_view! { static LAZY_TABS: SimPage<QuorumConfig> = quorum_tabs::quorum_tabs(tabs::render_tabs); }
//! …
//! let tabs = use_lazy_idle(&LAZY_TABS);   and then   { tabs.render(&page) }
//! ```
//!
//! Several views can share a chunk, such as `quorum_tabs` here. In unsplit builds every view is available at once.

#[cfg(feature = "split")]
use std::sync::OnceLock;
#[cfg(not(feature = "split"))]
use std::sync::atomic::{AtomicBool, Ordering};

use yew::prelude::*;

use crate::platform::loader::FetchFuture;
#[cfg(feature = "split")]
use crate::platform::loader::{LoadState, PAGE_STYLES, load_stylesheet, use_fetch};

#[cfg(not(feature = "split"))]
use crate::ui::widgets::placeholder;

/// A render function for props `T`.
pub type RenderFn<T, R = Html> = fn(&T) -> R;

/// A view, or another function with result `R`, whose code is lazy-loaded. Declared with `lazy_view!`.
pub struct LazyView<T: 'static, R: 'static = Html> {
    #[cfg(not(feature = "split"))]
    pub view: RenderFn<T, R>,
    /// The render function, once its chunk has loaded.
    #[cfg(feature = "split")]
    pub loaded: OnceLock<RenderFn<T, R>>,
    #[cfg(feature = "split")]
    pub fetch: fn() -> FetchFuture,
}

impl<T, R> LazyView<T, R> {
    /// Unsplit build: the function is always available.
    #[cfg(not(feature = "split"))]
    pub fn get(&self) -> Option<RenderFn<T, R>> {
        Some(self.view)
    }

    /// Returns the function if its chunk has loaded.
    #[cfg(feature = "split")]
    pub fn get(&self) -> Option<RenderFn<T, R>> {
        self.loaded.get().copied()
    }

    /// Unsplit build: there is nothing to fetch.
    #[cfg(not(feature = "split"))]
    pub fn load(&self) -> FetchFuture {
        Box::pin(async { Ok(()) })
    }

    /// Fetches the function's chunk.
    #[cfg(feature = "split")]
    pub fn load(&self) -> FetchFuture {
        (self.fetch)()
    }

    /// Unsplit build: passes the function to `then` at once.
    #[cfg(not(feature = "split"))]
    pub fn when_loaded(&'static self, then: impl FnOnce(Option<RenderFn<T, R>>) + 'static) {
        then(Some(self.view));
    }

    /// Fetches the function's chunk if needed, and passes the function to `then`, or `None` if that failed.
    #[cfg(feature = "split")]
    pub fn when_loaded(&'static self, then: impl FnOnce(Option<RenderFn<T, R>>) + 'static) {
        match self.loaded.get() {
            Some(view) => then(Some(*view)),
            None => yew::platform::spawn_local(async move {
                let _ = (self.fetch)().await;
                then(self.loaded.get().copied());
            }),
        }
    }
}

/// Declares a [`LazyView`] in a wasm chunk. In `chunk::name`, the name must be unique within the chunk.
macro_rules! lazy_view {
    ($vis:vis static $lazy:ident: $props:ty = $chunk:ident::$name:ident($view:path);) => {
        $crate::ui::lazy::lazy_view! { $vis static $lazy: $props => yew::Html = $chunk::$name($view); }
    };
    ($vis:vis static $lazy:ident: $props:ty => $result:ty = $chunk:ident::$name:ident($view:path);) => {
        // Unlike a static, a constant compiles its view only if it is used. Unit tests and one-lab builds use few.
        #[cfg(not(feature = "split"))]
        $vis const $lazy: $crate::ui::lazy::LazyView<$props, $result> =
            $crate::ui::lazy::LazyView { view: $view };

        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($chunk, fallible)]
        fn $name() -> Result<$crate::ui::lazy::RenderFn<$props, $result>, wasm_split_helpers::SplitLoaderError> {
            Ok($view)
        }

        #[cfg(feature = "split")]
        $vis static $lazy: $crate::ui::lazy::LazyView<$props, $result> = $crate::ui::lazy::LazyView {
            loaded: std::sync::OnceLock::new(),
            fetch: || {
                Box::pin(async {
                    let styles = $crate::ui::lazy::load_styles();
                    let view = $name().await.map_err(|_| "a part of the program did not arrive")?;
                    styles.await?;
                    let _ = $lazy.loaded.set(view); // the chunk may have been fetched twice
                    Ok(())
                })
            },
        };
    };
}

pub(crate) use lazy_view;

/// Starts loading the style sheet that lazy views need, unless the page has it.
#[cfg(feature = "split")]
pub fn load_styles() -> FetchFuture {
    let loading = load_stylesheet(PAGE_STYLES);
    Box::pin(async {
        if let Some(loading) = loading {
            let _ = loading.await;
        }
        Ok(())
    })
}

/// Returns the render function of a view that is also prerendered.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy_prerendered<T: 'static>(lazy: &'static LazyView<T>) -> Option<RenderFn<T>> {
    Some(lazy.view)
}

/// Fetches a view that is also prerendered, and returns its render function once it has loaded.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy_prerendered<T: 'static>(lazy: &'static LazyView<T>) -> Option<RenderFn<T>> {
    use_chunk(lazy.fetch, lazy.loaded.get().is_some(), true);
    lazy.loaded.get().copied()
}

/// Handle to a lazily loaded view.
pub struct LazyHandle<T: 'static> {
    view: Option<RenderFn<T>>,
    #[cfg(feature = "split")]
    loading: LoadState,
}

impl<T> LazyHandle<T> {
    /// Renders the view. Renders nothing while the chunk loads, and an error if loading failed.
    pub fn render(&self, props: &T) -> Html {
        match self.view {
            Some(view) => view(props),
            #[cfg(feature = "split")]
            None => self.loading.error_view(),
            #[cfg(not(feature = "split"))]
            None => placeholder(),
        }
    }
}

/// Whether lazy views are omitted.
#[cfg(not(feature = "split"))]
static IS_OMITTED: AtomicBool = AtomicBool::new(false);

/// Omits lazy views from now on, as in a page's first render. In prerendered HTML they would be useless, and would
/// vanish and reappear when the app mounts.
#[cfg(not(any(feature = "split", target_arch = "wasm32")))]
pub fn omit_lazy_views() {
    IS_OMITTED.store(true, Ordering::Relaxed);
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy_idle<T: 'static>(lazy: &'static LazyView<T>) -> LazyHandle<T> {
    LazyHandle { view: (!IS_OMITTED.load(Ordering::Relaxed)).then_some(lazy.view) }
}

/// Fetches a view's chunk after the first render, once the browser is idle.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy_idle<T: 'static>(lazy: &'static LazyView<T>) -> LazyHandle<T> {
    let loading = use_chunk(lazy.fetch, lazy.loaded.get().is_some(), false);
    LazyHandle { view: lazy.loaded.get().copied(), loading }
}

/// Fetches a chunk, at once if `is_urgent` and otherwise when the browser is idle.
#[cfg(feature = "split")]
#[hook]
fn use_chunk(fetch: fn() -> FetchFuture, is_loaded: bool, is_urgent: bool) -> LoadState {
    use_fetch(is_urgent, is_loaded, move || if is_urgent { fetch() } else { when_idle(fetch) })
}

#[cfg(feature = "split")]
fn when_idle(fetch: fn() -> FetchFuture) -> FetchFuture {
    Box::pin(async move {
        crate::platform::browser::idle().await;
        fetch().await
    })
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy<T: 'static>(lazy: &'static LazyView<T>) -> LazyHandle<T> {
    use_lazy_idle(lazy)
}

/// Fetches a view's chunk immediately, for views that the user has asked for.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy<T: 'static>(lazy: &'static LazyView<T>) -> LazyHandle<T> {
    let loading = use_chunk(lazy.fetch, lazy.loaded.get().is_some(), true);
    LazyHandle { view: lazy.loaded.get().copied(), loading }
}

/// Unsplit build: the view is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy_if<T: 'static>(lazy: &'static LazyView<T>, _is_needed: bool) -> LazyHandle<T> {
    use_lazy_idle(lazy)
}

/// Fetches a view's chunk once it is needed.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy_if<T: 'static>(lazy: &'static LazyView<T>, is_needed: bool) -> LazyHandle<T> {
    let loading = use_chunk(lazy.fetch, !is_needed || lazy.loaded.get().is_some(), is_needed);
    LazyHandle { view: lazy.loaded.get().copied(), loading }
}

/// Unsplit build: the function is always available.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy_fn<T: 'static, R: 'static>(
    lazy: &'static LazyView<T, R>,
    _is_urgent: bool,
) -> Result<RenderFn<T, R>, Html> {
    Ok(lazy.view)
}

/// Fetches a function's chunk, at once if `is_urgent` and otherwise when the browser is idle. Returns the function, or
/// a loading or error message.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy_fn<T: 'static, R: 'static>(
    lazy: &'static LazyView<T, R>,
    is_urgent: bool,
) -> Result<RenderFn<T, R>, Html> {
    let loading = use_chunk(lazy.fetch, lazy.loaded.get().is_some(), is_urgent);
    lazy.loaded.get().copied().ok_or_else(|| loading.view())
}

/// Unsplit build: the function is always available, if there is one.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_optional_lazy_fn<T: 'static, R: 'static>(
    lazy: Option<&'static LazyView<T, R>>,
    _is_urgent: bool,
) -> Option<RenderFn<T, R>> {
    lazy.map(|lazy| lazy.view)
}

/// Like [`use_lazy_fn`], for a function that a page can do without.
#[cfg(feature = "split")]
#[hook]
pub fn use_optional_lazy_fn<T: 'static, R: 'static>(
    lazy: Option<&'static LazyView<T, R>>,
    is_urgent: bool,
) -> Option<RenderFn<T, R>> {
    let nothing: fn() -> FetchFuture = || Box::pin(async { Ok(()) });
    let is_loaded = lazy.is_none_or(|lazy| lazy.loaded.get().is_some());
    use_chunk(lazy.map_or(nothing, |lazy| lazy.fetch), is_loaded, is_urgent);
    lazy?.loaded.get().copied()
}

/// Properties of [`Deferred`].
#[derive(Properties)]
pub struct DeferredProps<T: 'static> {
    pub view: &'static LazyView<T>,
    pub input: T,
}

/// Never equal, because a view may read anything from its input.
impl<T> PartialEq for DeferredProps<T> {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Renders a lazy view where no hook can be called.
#[component]
pub fn Deferred<T: 'static>(props: &DeferredProps<T>) -> Html {
    use_lazy(props.view).render(&props.input)
}
