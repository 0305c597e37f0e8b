//! What the page's scripts ask of the app.
//!
//! A script sets an attribute of the root element, and then sends `faultline-flags` to the document. The attribute
//! keeps a request that is made before the app has started.

use gloo::events::EventListener;
use yew::prelude::*;

use crate::browser;

/// The name of the DOM event that follows the change of a flag.
const CHANGED: &str = "faultline-flags";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScriptFlag {
    /// The user has pointed at an embed or focused it, or its host has asked for the result.
    RestWanted,
    /// A script is about to read the closed tabs.
    AllTabs,
}

impl ScriptFlag {
    fn is_set(self) -> bool {
        browser::has_root_attribute(match self {
            ScriptFlag::RestWanted => "data-rest-wanted",
            ScriptFlag::AllTabs => "data-all-tabs",
        })
    }
}

/// Returns whether a flag is set, and renders again when that changes.
#[hook]
pub fn use_script_flag(flag: ScriptFlag) -> bool {
    let is_set = use_state_eq(|| flag.is_set());

    let setter = is_set.setter();
    use_effect_with((), move |()| {
        // A render can take several tasks, and a script may have run in between.
        setter.set(flag.is_set());

        let document = browser::document();
        let listener = document.map(|it| EventListener::new(&it, CHANGED, move |_| setter.set(flag.is_set())));
        move || drop(listener)
    });

    *is_set
}
