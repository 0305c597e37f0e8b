//! Hooks for the *cues* of a page: the changes after which playback starts afresh, such as a new step, a link or Undo.

use yew::prelude::*;

use super::session::Session;
use crate::settings::setting::Config;

/// Returns whether this is the first render since a cue, or the page's first.
#[hook]
pub fn use_is_cued<C: Config>(session: &Session<C>) -> bool {
    use_has_moved(session, ())
}

/// Returns whether a run must go to the time in its configuration: after a cue, and whenever `position` has changed.
#[hook]
pub fn use_has_moved<C: Config, P: PartialEq + 'static>(session: &Session<C>, position: P) -> bool {
    let previous = use_mut_ref(|| None);
    let current = Some((session.state.n_cues, position));

    let has_moved = *previous.borrow() != current;
    previous.replace(current);
    has_moved
}

/// Runs `effect` after a cue, and when the text starts or stops describing the scene.
#[hook]
pub fn use_on_cue<C: Config>(session: &Session<C>, effect: impl FnOnce() + 'static) {
    use_effect_with((session.state.n_cues, session.mode().is_scripted()), move |_| effect());
}
