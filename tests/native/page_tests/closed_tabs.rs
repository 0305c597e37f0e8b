//! A closed tab starts no long computation. Outside a browser, one that started would finish during the render.

use faultline::labs::{membership, raft};

use super::page::{Page, open};

#[test]
fn trials_wait_for_their_tab() {
    let raft = Page::new(&open::<raft::Spec>("seed=1")).text_of(&["trials-said"]);
    assert!(!raft.is_empty() && !raft.contains("lost"), "{raft}");
    let membership = Page::new(&open::<membership::Spec>("seed=1")).text_of(&["drawers"]);
    assert!(membership.contains("Gossip in larger clusters") && !membership.contains("Among "), "{membership}");
}
