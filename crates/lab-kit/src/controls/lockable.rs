//! Disables the controls of a setting that an embed's host or the open goal has locked.

use std::rc::Rc;

use yew::prelude::*;

use crate::page_state::Access;

#[derive(Properties, PartialEq)]
pub struct LockableProps {
    /// The key of the setting that the children change.
    pub setting: &'static str,
    pub children: Html,
}

/// Wraps a lab's own controls. The usual fields and the main controls are wrapped already.
#[component]
pub fn Lockable(LockableProps { setting, children }: &LockableProps) -> Html {
    let access = use_context::<Rc<Access>>();
    if !access.is_some_and(|access| access.locks(setting)) {
        return children.clone();
    }
    html! { <fieldset data-locked={*setting} disabled=true>{ children.clone() }</fieldset> }
}

/// Wraps `controls` in a [`Lockable`].
pub fn lockable(setting: &'static str, controls: Html) -> Html {
    html! { <Lockable {setting}>{ controls }</Lockable> }
}
