//! Settings that stand in a page's link and are changed on the page.
//!
//! Two of them may be changed before the page is drawn again: each change is made to what is newest, not to what was
//! drawn last, or it would take the one before it back.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

/// The newest settings.
pub type Linked<T> = Rc<RefCell<T>>;

/// The settings that the link says, until somebody changes them. A page that is drawn again for another reason, while
/// the link has yet to follow, leaves them as they are.
#[hook]
pub fn use_linked<T: Clone + PartialEq + 'static>(from_link: &T) -> Linked<T> {
    let newest = use_mut_ref(|| from_link.clone());
    let drawn = use_mut_ref(|| from_link.clone());
    if *drawn.borrow() != *from_link {
        drawn.replace(from_link.clone());
        newest.replace(from_link.clone());
    }
    newest
}
