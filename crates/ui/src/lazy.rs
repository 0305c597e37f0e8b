//! Lazily loaded code: functions that live in a separate wasm chunk.
//!
//! ```text
//! lazy_view! { static SETTINGS: Callback<()> = quiz_settings::load_quiz_settings(settings::render); }
//! …
//! let settings = use_lazy_if(&SETTINGS, is_open);   and then   { settings.render(&on_import) }
//! ```
//!
//! Whatever only that function reaches is in the chunk `quiz_settings`. In unsplit builds, everything is available at
//! once. A lab's page does not use these hooks, but `faultline_lab_kit::rest`.

#[cfg(feature = "split")]
use std::sync::OnceLock;
#[cfg(not(feature = "split"))]
use std::sync::atomic::{AtomicBool, Ordering};

use faultline_platform::loader::FetchFuture;
#[cfg(feature = "split")]
use faultline_platform::loader::{LoadState, PAGE_STYLES, load_stylesheet, use_fetch};
/// The splitter, for the macros that other crates expand.
#[cfg(feature = "split")]
pub use wasm_split_helpers as splitter;
use yew::prelude::*;

#[cfg(not(feature = "split"))]
use crate::widgets::placeholder;

/// A render function for props `T`.
pub type RenderFn<T, R = Html> = fn(&T) -> R;

/// A view, or another function with result `R`, whose code is lazy-loaded. Declared with `lazy_view!`.
pub type LazyView<T, R = Html> = Lazy<RenderFn<T, R>>;

/// A function, or a reference to a struct of functions, whose code is lazy-loaded. Declared with `lazy!`.
pub struct Lazy<T> {
    #[cfg(not(feature = "split"))]
    pub value: T,
    /// The value, once its chunk has loaded.
    #[cfg(feature = "split")]
    pub loaded: OnceLock<T>,
    #[cfg(feature = "split")]
    pub fetch: fn() -> FetchFuture,
}

/// In an unsplit build, the value is always available.
#[cfg(not(feature = "split"))]
impl<T: Copy> Lazy<T> {
    pub fn get(&self) -> Option<T> {
        Some(self.value)
    }

    pub fn load(&self) -> FetchFuture {
        Box::pin(async { Ok(()) })
    }

    pub fn when_loaded(&'static self, then: impl FnOnce(Option<T>) + 'static) {
        then(Some(self.value));
    }
}

#[cfg(feature = "split")]
impl<T: Copy> Lazy<T> {
    /// Returns the value if its chunk has loaded.
    pub fn get(&self) -> Option<T> {
        self.loaded.get().copied()
    }

    /// Fetches the value's chunk.
    pub fn load(&self) -> FetchFuture {
        (self.fetch)()
    }

    /// Fetches the value's chunk if needed, and passes the value to `then`, or `None` if that failed.
    pub fn when_loaded(&'static self, then: impl FnOnce(Option<T>) + 'static) {
        match self.get() {
            Some(value) => then(Some(value)),
            None => yew::platform::spawn_local(async move {
                let _ = self.load().await;
                then(self.get());
            }),
        }
    }
}

/// Declares a [`Lazy`] value in a wasm chunk. In `chunk::name`, the name must be unique within the chunk.
#[cfg(not(feature = "split"))]
#[macro_export]
macro_rules! lazy {
    ($vis:vis static $lazy:ident: $type:ty = $chunk:ident::$name:ident($value:expr);) => {
        // Unlike a static, a constant compiles its code only if it is used. Unit tests use few.
        $vis const $lazy: $crate::lazy::Lazy<$type> = $crate::lazy::Lazy { value: $value };
    };
}

/// Declares a [`Lazy`] value in a wasm chunk. In `chunk::name`, the name must be unique within the chunk.
#[cfg(feature = "split")]
#[macro_export]
macro_rules! lazy {
    ($vis:vis static $lazy:ident: $type:ty = $chunk:ident::$name:ident($value:expr);) => {
        #[$crate::lazy::splitter::wasm_split($chunk, fallible, wasm_split_path = $crate::lazy::splitter)]
        fn $name() -> Result<$type, $crate::lazy::splitter::SplitLoaderError> {
            Ok($value)
        }

        $vis static $lazy: $crate::lazy::Lazy<$type> = $crate::lazy::Lazy {
            loaded: std::sync::OnceLock::new(),
            fetch: || {
                Box::pin(async {
                    let styles = $crate::lazy::load_styles();
                    let value = $name().await.map_err(|_| "a part of the program did not arrive")?;
                    styles.await?;
                    let _ = $lazy.loaded.set(value); // the chunk may have been fetched twice
                    Ok(())
                })
            },
        };
    };
}

/// Declares a [`LazyView`] from the type of its props, and optionally that of its result.
#[macro_export]
macro_rules! lazy_view {
    ($vis:vis static $lazy:ident: $props:ty = $chunk:ident::$name:ident($view:path);) => {
        $crate::lazy_view! { $vis static $lazy: $props => yew::Html = $chunk::$name($view); }
    };
    ($vis:vis static $lazy:ident: $props:ty => $result:ty = $chunk:ident::$name:ident($view:path);) => {
        $crate::lazy! {
            $vis static $lazy: $crate::lazy::RenderFn<$props, $result> = $chunk::$name($view);
        }
    };
}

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

/// When a chunk is to be fetched.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fetch {
    NotYet,
    WhenIdle,
    Now,
}

/// A [`Lazy`] value in one render.
#[derive(Clone)]
pub struct LazyHandle<T> {
    value: Option<T>,
    #[cfg(feature = "split")]
    state: LoadState,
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

impl<T: Copy> LazyHandle<T> {
    /// Returns the value if it has loaded. A prerendered page does without it.
    pub fn get(&self) -> Option<T> {
        #[cfg(not(feature = "split"))]
        if IS_OMITTED.load(Ordering::Relaxed) {
            return None;
        }
        self.value
    }

    /// Like [`Self::get`], for something that a prerendered page has too.
    pub fn get_prerendered(&self) -> Option<T> {
        self.value
    }

    /// Renders a loading message, or the error if loading has failed.
    pub fn message(&self) -> Html {
        #[cfg(feature = "split")]
        return self.state.view();
        #[cfg(not(feature = "split"))]
        placeholder()
    }

    /// Renders `view` from the value. Renders nothing while the chunk loads, and an error if loading has failed.
    pub fn view(&self, view: impl FnOnce(T) -> Html) -> Html {
        match self.get() {
            Some(value) => view(value),
            #[cfg(feature = "split")]
            None => self.state.error_view(),
            #[cfg(not(feature = "split"))]
            None => placeholder(),
        }
    }
}

impl<T> LazyHandle<RenderFn<T>> {
    /// Renders the view, as [`Self::view`] does.
    pub fn render(&self, props: &T) -> Html {
        self.view(|render| render(props))
    }
}

/// Unsplit build: there is nothing to fetch.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_lazy_when<T: Copy + 'static>(lazy: &'static Lazy<T>, _fetch: Fetch) -> LazyHandle<T> {
    LazyHandle { value: lazy.get() }
}

/// Fetches a value's chunk after this render, as `fetch` says, and renders again once it has loaded.
#[cfg(feature = "split")]
#[hook]
pub fn use_lazy_when<T: Copy + 'static>(lazy: &'static Lazy<T>, fetch: Fetch) -> LazyHandle<T> {
    let value = lazy.get();
    let state = use_chunk(lazy.fetch, value.is_some(), fetch);
    LazyHandle { value, state }
}

/// Non-generic body of [`use_lazy_when`], so that it is compiled only once.
#[cfg(feature = "split")]
#[hook]
fn use_chunk(load: fn() -> FetchFuture, is_loaded: bool, fetch: Fetch) -> LoadState {
    use_fetch(fetch, is_loaded || fetch == Fetch::NotYet, move || {
        Box::pin(async move {
            if fetch == Fetch::WhenIdle {
                faultline_platform::browser::idle().await;
            }
            load().await
        })
    })
}

/// Fetches a view's chunk immediately, for views that the user has asked for.
#[hook]
pub fn use_lazy<T: Copy + 'static>(lazy: &'static Lazy<T>) -> LazyHandle<T> {
    use_lazy_when(lazy, Fetch::Now)
}

/// Fetches a view's chunk once it is needed.
#[hook]
pub fn use_lazy_if<T: Copy + 'static>(lazy: &'static Lazy<T>, is_needed: bool) -> LazyHandle<T> {
    use_lazy_when(lazy, if is_needed { Fetch::Now } else { Fetch::NotYet })
}

/// Fetches a function's chunk. Returns the function, also in a prerendered page, or else a loading or error message.
#[hook]
pub fn use_lazy_fn<T: Copy + 'static>(lazy: &'static Lazy<T>, fetch: Fetch) -> Result<T, Html> {
    let handle = use_lazy_when(lazy, fetch);
    handle.get_prerendered().ok_or_else(|| handle.message())
}
