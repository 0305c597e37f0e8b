//! Memoised and deferred views, which skip re-rendering while the rest of the page updates. Playback renders ten times
//! a second.
//!
//! A deferred view renders after the rest of the page has been painted, so that the visualisation responds first.
//! During a drag it updates at the first pause, and during playback only while it is visible.

use std::any::Any;
use std::rc::Rc;

use faultline_platform::browser;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// Delay before a deferred view renders, in milliseconds: one frame.
const DEFER_MS: u32 = 20;
/// Additional delay for a hidden view, in milliseconds. Longer than the interval between drag or playback updates.
const HIDDEN_MS: u32 = 200;

/// All the inputs of a view, as a value of any type. Keys of different types are unequal.
///
/// The type is erased, so that all memoised views share one component's code.
#[derive(Clone)]
pub struct MemoKey(Rc<dyn Comparable>);

impl MemoKey {
    pub fn new(inputs: impl PartialEq + 'static) -> MemoKey {
        MemoKey(Rc::new(inputs))
    }
}

impl PartialEq for MemoKey {
    fn eq(&self, other: &MemoKey) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || (*self.0).equals(&*other.0)
    }
}

trait Comparable: Any {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: PartialEq + 'static> Comparable for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<T>() == Some(self)
    }
}

/// A shared value that is equal only to itself, for a run that is too large to compare.
///
/// Unlike an address, it keeps the value alive, so no later value can be mistaken for it.
pub struct Identity<T>(Rc<T>);

impl<T> Identity<T> {
    pub fn of(value: &Rc<T>) -> Identity<T> {
        Identity(value.clone())
    }
}

impl<T> Clone for Identity<T> {
    fn clone(&self) -> Identity<T> {
        Identity::of(&self.0)
    }
}

impl<T> PartialEq for Identity<T> {
    fn eq(&self, other: &Identity<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Properties)]
pub struct MemoProps {
    /// Identifies all inputs of the view. `None` disables memoisation.
    pub memo_key: Option<MemoKey>,
    /// Renders the view.
    pub view: Callback<(), Html>,
    #[prop_or_default]
    pub deferred: Option<Deferred>,
}

/// Options for a deferred view.
#[derive(Clone, Copy)]
pub struct Deferred {
    /// CSS selector of the view or one of its ancestors.
    pub selector: &'static str,
    /// Whether playback is running. The view then changes again soon, so it may stay outdated while off screen.
    pub is_playing: bool,
}

/// Ignores `view`, which is a new closure on every render.
impl PartialEq for MemoProps {
    fn eq(&self, other: &Self) -> bool {
        let is_playing = |props: &MemoProps| props.deferred.is_some_and(|deferred| deferred.is_playing);
        self.memo_key.is_some() && (&self.memo_key, is_playing(self)) == (&other.memo_key, is_playing(other))
    }
}

/// A view that re-renders only when its key changes.
#[derive(Default)]
pub struct Memo {
    timer: Option<Timeout>,
}

impl Component for Memo {
    /// Whether the additional delay for a hidden view has elapsed.
    type Message = bool;
    type Properties = MemoProps;

    fn create(_: &Context<Memo>) -> Memo {
        Memo::default()
    }

    fn changed(&mut self, context: &Context<Memo>, _: &MemoProps) -> bool {
        let link = context.link().clone();
        let deferred = context.props().deferred;
        self.timer = deferred.map(|_| Timeout::new(DEFER_MS, move || link.send_message(false)));
        deferred.is_none()
    }

    /// Called when a deferral timer fires.
    fn update(&mut self, context: &Context<Memo>, has_waited: bool) -> bool {
        let Some(Deferred { selector, is_playing }) = context.props().deferred else { return true };
        if !has_waited && browser::is_hidden(selector) {
            let link = context.link().clone();
            self.timer = Some(Timeout::new(HIDDEN_MS, move || link.send_message(true)));
            return false;
        }
        !is_playing || browser::is_panel_visible(selector)
    }

    fn view(&self, context: &Context<Memo>) -> Html {
        context.props().view.emit(())
    }
}

/// Memoises `view` on `value`. Anything else that `view` captures must be constant for the life of the page.
pub fn memo<T: PartialEq + 'static>(value: T, view: impl Fn(&T) -> Html + 'static) -> Html {
    let value = Rc::new(value);
    let memo_key = MemoKey(value.clone());
    html! { <Memo {memo_key} view={Callback::from(move |()| view(&value))} /> }
}

/// Returns a callback that never changes and forwards to the latest `callback`, so that a memoised view may capture it.
#[hook]
pub fn use_stable_callback<T: 'static>(callback: Callback<T>) -> Callback<T> {
    let latest = use_mut_ref(Callback::noop);
    latest.replace(callback);
    use_callback((), move |value, ()| {
        let callback = latest.borrow().clone();
        callback.emit(value);
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_equal_if_their_types_and_values_are() {
        assert!(MemoKey::new((1_u8, "a")) == MemoKey::new((1_u8, "a")));
        assert!(MemoKey::new((1_u8, "a")) != MemoKey::new((2_u8, "a")));
        assert!(MemoKey::new(1_u8) != MemoKey::new(1_u16));
        assert!(MemoKey::new((MemoKey::new(1), true)) == MemoKey::new((MemoKey::new(1), true)));
    }

    #[test]
    fn a_new_run_never_has_the_identity_of_a_dropped_one() {
        let run = Rc::new(7);
        let identity = Identity::of(&run);
        assert!(identity == Identity::of(&run));

        drop(run);
        assert!(identity != Identity::of(&Rc::new(7)));
    }
}
