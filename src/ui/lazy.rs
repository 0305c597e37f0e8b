//! What stands below a lab's picture: a part of the program of its own.
//!
//! A lab's page starts with the picture and what is chosen most. Everything below it (diagrams, figures, texts,
//! goals) is as much code again, so it is fetched once the picture plays and the browser has time for it.
//!
//! ```text
//! later! { static BELOW: Scene<QuorumConfig> = quorum_below::quorum_panels(below::panels); }
//! …
//! let below = use_later(&BELOW);   and then   { below.of(&scene) }
//! ```
//!
//! Several functions can be in one part, as `quorum_below` is here.

#[cfg(feature = "split")]
use std::sync::OnceLock;
#[cfg(not(feature = "split"))]
use std::sync::atomic::{AtomicBool, Ordering};

use yew::prelude::*;

#[cfg(feature = "split")]
use crate::platform::loader::{Fetching, Loading, use_fetching};

#[cfg(not(feature = "split"))]
use crate::ui::widgets::nothing;

/// Draws a part of a page from what its lab shows.
pub type View<T> = fn(&T) -> Html;

/// A part that comes later.
pub struct Later<T: 'static> {
    #[cfg(not(feature = "split"))]
    pub view: View<T>,
    /// What draws it, once it has come.
    #[cfg(feature = "split")]
    pub here: OnceLock<View<T>>,
    #[cfg(feature = "split")]
    pub fetch: fn() -> Fetching,
}

/// Puts a function into a part of the program: `part::name`, a name that the part has once.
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
                    let _ = $later.here.set(view); // it may have come twice
                    Ok(())
                })
            },
        };
    };
}

pub(crate) use later;

/// What draws a part that stands in prerendered pages too.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_drawn<T: 'static>(later: &'static Later<T>) -> Option<View<T>> {
    Some(later.view)
}

/// What draws a part that stands in prerendered pages too, once it has been fetched.
#[cfg(feature = "split")]
#[hook]
pub fn use_drawn<T: 'static>(later: &'static Later<T>) -> Option<View<T>> {
    use_fetching((), later.here.get().is_some(), later.fetch);
    later.here.get().copied()
}

/// What there is of a part.
pub struct Coming<T: 'static> {
    view: Option<View<T>>,
    #[cfg(feature = "split")]
    loading: Loading,
}

impl<T> Coming<T> {
    /// The part. Until it is there nothing is drawn, or why it did not come.
    pub fn of(&self, shown: &T) -> Html {
        match self.view {
            Some(view) => view(shown),
            #[cfg(feature = "split")]
            None => self.loading.trouble(),
            #[cfg(not(feature = "split"))]
            None => nothing(),
        }
    }

    /// The same for a part that the reader waits for: until it is there, the page says so.
    pub fn awaited(&self, shown: &T) -> Html {
        #[cfg(feature = "split")]
        if self.view.is_none() {
            return self.loading.view();
        }
        self.of(shown)
    }
}

/// Whether such parts are left out.
#[cfg(not(feature = "split"))]
static IS_LEFT_OUT: AtomicBool = AtomicBool::new(false);

/// From now on pages are drawn as they are at first. In a prerendered page these parts would be of no use, and would go
/// and come again when the program takes over.
#[cfg(not(any(feature = "split", target_arch = "wasm32")))]
pub fn leave_out() {
    IS_LEFT_OUT.store(true, Ordering::Relaxed);
}

/// A part that is there at once.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_later<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    Coming { view: (!IS_LEFT_OUT.load(Ordering::Relaxed)).then_some(later.view) }
}

/// Fetches a part once the rest of the page stands, and the browser has time for it.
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

/// A part that is there at once.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_wanted<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    use_later(later)
}

/// Fetches a part that the reader has asked for, at once.
#[cfg(feature = "split")]
#[hook]
pub fn use_wanted<T: 'static>(later: &'static Later<T>) -> Coming<T> {
    let loading = use_fetching((), later.here.get().is_some(), later.fetch);
    Coming { view: later.here.get().copied(), loading }
}

/// A part that is there at once.
#[cfg(not(feature = "split"))]
#[hook]
pub fn use_ahead<T: 'static>(later: &'static Later<T>, _is_needed: bool) -> Coming<T> {
    use_later(later)
}

/// Fetches a part once it is needed, or ahead of that when the page has stood for a moment and nobody saves data.
#[cfg(feature = "split")]
#[hook]
pub fn use_ahead<T: 'static>(later: &'static Later<T>, is_needed: bool) -> Coming<T> {
    /// Until then the rest of the page arrives, and its story begins to play.
    const AHEAD_MS: u32 = 2_000;
    use_effect_with((), move |()| {
        // If it does not come, it is asked for again when it is needed.
        let fetch = move || yew::platform::spawn_local(async { drop((later.fetch)().await) });
        let timer =
            (!crate::platform::browser::saves_data()).then(|| gloo::timers::callback::Timeout::new(AHEAD_MS, fetch));
        move || drop(timer)
    });
    let loading = use_fetching(is_needed, !is_needed || later.here.get().is_some(), later.fetch);
    Coming { view: later.here.get().copied(), loading }
}
