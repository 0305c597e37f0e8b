//! Callbacks that pass on only some events.

use yew::Callback;

/// Returns a handler that passes on whatever `meaning` makes of its event, if anything.
///
/// Yew's `filter_reform` does the same, but its result cannot be an event listener.
pub fn filtered<E, T: 'static>(to: &Callback<T>, meaning: impl Fn(E) -> Option<T> + 'static) -> Callback<E> {
    let to = to.clone();
    Callback::from(move |event| meaning(event).into_iter().for_each(|value| to.emit(value)))
}
