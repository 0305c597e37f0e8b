//! This tab's activity log, which outlives navigation, and the hook that keeps a component up to date with it.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser::{self, storage};
use yew::prelude::*;

use super::log::{Activity, from_backup};
use super::recorder::RECORDED;
use super::sync::ActivityState;
use crate::progress::storage::{ACTIVITY, LocalStorage, StorageStatus};
use crate::progress::storage_events::use_storage_listener;
use crate::progress::synced::Trigger;

thread_local! {
    static STATE: RefCell<ActivityState> = RefCell::default();
}

fn sync(trigger: Trigger) {
    let now = browser::now_ms() as u64;
    STATE.with_borrow_mut(|state| state.sync(&LocalStorage, &RECORDED.take(), trigger, now));
}

fn current() -> Rc<Activity> {
    STATE.with_borrow(|state| state.activity.value.clone())
}

/// Returns the activity log, which is empty while prerendering. It is read before the first render, and again whenever
/// another tab writes to storage.
#[hook]
pub fn use_activity() -> Rc<Activity> {
    let update = use_force_update();
    use_state(|| browser::IS_BROWSER.then(|| sync(Trigger::Refresh)));
    use_storage_listener(move || {
        sync(Trigger::OtherTab);
        update.force_update();
    });
    current()
}

/// Returns whether the activity log was saved when it was last synchronised.
pub fn storage_status() -> StorageStatus {
    STATE.with_borrow(|state| state.activity.status)
}

/// Returns the activity log's lines for a backup, including quarantined ones.
pub fn to_backup() -> String {
    sync(Trigger::Refresh);
    current().to_backup(&storage::read(&ACTIVITY.quarantine_key()).ok().flatten().unwrap_or_default())
}

/// Merges in the activity from a backup, and quarantines its unreadable lines.
///
/// # Errors
/// Returns the version of a newer format, and changes nothing.
pub fn import(backup: &str) -> Result<(), u32> {
    let text = from_backup(backup);
    Activity::default().merge_text(&text)?;
    sync(Trigger::Import(&text));
    Ok(())
}

/// Deletes the activity log. Other tabs follow once the review log's deletion marker has been written.
pub fn delete_all() {
    ACTIVITY.delete(&LocalStorage);
    RECORDED.take();
    STATE.take();
}
