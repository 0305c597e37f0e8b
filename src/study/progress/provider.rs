//! The Yew context provider for the student's progress. It persists changes in localStorage and syncs them between
//! tabs.
//!
//! On pages that ask cards, it also renders a banner above the content. The banner reports quarantined data until the
//! student has viewed, saved or discarded it, as well as storage failures and due backups.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::backup_reminder;
use super::review::Review;
use super::review_log::{Imported, Progress, ProgressError};
use super::selected_topics::{self, Aim};
use super::settings::Pace;
use super::storage::{Browser, KeptText, Status};
use super::tab_sync::{Aside, Kept};
use crate::platform::browser::{self, storage};

/// File name of a backup.
pub const FILE_NAME: &str = "faultline-progress.csv";
/// Storage key for the time at which the student last saved or postponed a backup.
const BACKED_UP_KEY: &str = "faultline.progress.backed-up";

/// Handle for reading and updating the student's progress.
#[derive(Clone, PartialEq)]
pub struct ProgressHandle {
    pub progress: Rc<Progress>,
    pub status: Rc<Status>,
    /// Unreadable data that the student has not dealt with yet.
    pub aside: Rc<Aside>,
    /// Whether to show the backup reminder, because the browser may evict the data.
    pub is_backup_due: bool,
    /// Ids of the topics being studied. Empty means all.
    pub aim: Rc<Aim>,
    state: UseReducerHandle<State>,
}

impl ProgressHandle {
    /// Records a review and saves it.
    pub fn record(&self, review: Review) {
        if self.progress.reviews().len() + 1 == backup_reminder::FIRST_ANSWERS {
            // Request persistent storage. The result is ignored, because the reminder checks again in a week.
            spawn_local(async {
                browser::promises_to_keep().await;
            });
        }
        self.join(&[review]);
    }

    /// Records reviews that may already be in the log, possibly as undone. Returns whether any was new.
    pub fn record_all(&self, reviews: &[Review]) -> bool {
        let known = self.progress.reviews();
        let is_known = |review: &Review| {
            known.binary_search_by(|known| (known.at, &known.card).cmp(&(review.at, &review.card))).is_ok()
        };
        let is_new = !reviews.iter().all(is_known);
        if is_new {
            self.join(reviews);
        }
        is_new
    }

    fn join(&self, reviews: &[Review]) {
        let mut added = Progress::default();
        added.merge(reviews);
        self.state.dispatch(Action::Join(added, String::new()));
    }

    /// Undoes a review by recording a tombstone.
    pub fn take_back(&self, review: &Review) {
        self.record(Review { rating: None, ..review.clone() });
    }

    /// Saves the study settings.
    pub fn set_pace(&self, pace: Pace) {
        self.state.dispatch(Action::Join(Progress::with(pace), String::new()));
    }

    /// Saves which topics the student is studying.
    pub fn set_aim(&self, aim: Aim) {
        self.state.dispatch(Action::Aim(aim));
    }

    /// Merges in a backup file. Unreadable lines are quarantined.
    ///
    /// # Errors
    /// Returns a [`ProgressError`] and changes nothing if the file is not a usable backup.
    pub fn import(&self, text: &str) -> Result<Imported, ProgressError> {
        let (imported, damaged) = Progress::parse(text)?;
        let result = (*self.progress).clone().join(&imported);
        self.state.dispatch(Action::Join(imported, damaged));
        if let Some(aim) = selected_topics::in_file(text) {
            self.set_aim(aim);
        }
        Ok(result)
    }

    /// Downloads a backup, including any quarantined lines.
    ///
    /// # Errors
    /// Fails if the browser cannot create the file.
    pub fn back_up(&self) -> Result<(), JsValue> {
        browser::save_file(FILE_NAME, "text/csv", &(self.state.kept.to_file() + &selected_topics::to_line(&self.aim)))?;
        self.put_backup_off();
        Ok(())
    }

    /// Postpones the backup reminder by at least a week.
    pub fn put_backup_off(&self) {
        self.state.dispatch(Action::BackedUp);
    }

    /// Deletes a document's quarantined data.
    pub fn discard(&self, text: &'static KeptText) {
        self.state.dispatch(Action::Discard(text));
    }

    /// Deletes all reviews and the study settings.
    pub fn forget(&self) {
        self.state.dispatch(Action::Forget);
    }
}

/// Returns the progress handle from the enclosing [`ProgressProvider`].
#[hook]
pub fn use_progress() -> ProgressHandle {
    use_context::<ProgressHandle>().expect("each page that shows it stands in a keeper")
}

thread_local! {
    /// The latest state, carried across navigation. Labs have no provider, so without this a visit to one would lose
    /// the answers when storage is unavailable.
    static LAST: RefCell<Option<State>> = const { RefCell::new(None) };
}

#[derive(Clone, PartialEq)]
struct State {
    kept: Kept,
    /// `None` until the browser has been asked for persistent storage.
    is_backup_due: Option<bool>,
    aim: Rc<Aim>,
}

enum Action {
    /// Reload from storage.
    Refresh,
    /// Merge in progress, and quarantine the given unreadable lines.
    Join(Progress, String),
    Discard(&'static KeptText),
    Aim(Aim),
    Forget,
    BackedUp,
    /// The browser has answered the request for persistent storage.
    Asked {
        is_backup_due: bool,
    },
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        // An action dispatched on one page may be reduced after navigation, when the shared state is newer.
        let mut next = LAST.take().unwrap_or_else(|| (*self).clone());
        let (mut added, mut damaged) = (Progress::default(), String::new());
        match action {
            Action::Refresh => {
                if let Some(aim) = selected_topics::read(&Browser).ok().filter(|aim| *aim != *next.aim) {
                    next.aim = Rc::new(aim);
                }
            }
            Action::Join(progress, lines) => (added, damaged) = (progress, lines),
            Action::Discard(text) => drop(storage::remove(&text.aside_key())),
            Action::Forget => {
                let kept = next.kept.forget(&Browser, browser::moment().at);
                next = State { kept, is_backup_due: None, aim: Rc::default() };
                let _ = selected_topics::keep(&Browser, &next.aim);
            }
            Action::Aim(aim) => {
                // If saving fails, the selection lasts until the page is closed.
                let _ = selected_topics::keep(&Browser, &aim);
                next.aim = Rc::new(aim);
            }
            Action::BackedUp => {
                let _ = storage::write(BACKED_UP_KEY, &browser::moment().at.to_string());
                next.is_backup_due = Some(false);
            }
            Action::Asked { is_backup_due } => next.is_backup_due = Some(is_backup_due),
        }
        next.kept = next.kept.with(&Browser, &added, &damaged);
        LAST.set(Some(next.clone()));
        Rc::new(next)
    }
}

/// Renders the storage status banner above a provider's children.
#[derive(Clone, Copy)]
pub struct Above(pub fn(&ProgressHandle) -> Html);

impl PartialEq for Above {
    /// Always equal, because a page never changes its banner.
    fn eq(&self, _: &Above) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
pub struct KeeperProps {
    /// Set by pages that ask cards.
    #[prop_or_default]
    pub above: Option<Above>,
    pub children: Html,
}

/// Provides a [`ProgressHandle`] to its children. Progress is loaded after the first render, and again whenever another
/// tab writes to storage.
#[component]
pub fn Keeper(props: &KeeperProps) -> Html {
    let first = || State { kept: Kept::unread(), is_backup_due: None, aim: Rc::default() };
    let state = use_reducer_eq(|| LAST.with_borrow(Clone::clone).unwrap_or_else(first));
    {
        let state = state.dispatcher();
        use_effect_with((), move |()| {
            state.dispatch(Action::Refresh);
            let window = web_sys::window().expect("effects run in a browser");
            // A page restored from the back/forward cache has missed other tabs' `storage` events.
            let listeners = ["storage", "pageshow"].map(|name| {
                let state = state.clone();
                EventListener::new(&window, name, move |_| state.dispatch(Action::Refresh))
            });
            move || drop(listeners)
        });
    }
    use_reminder(&state, props.above.is_some());
    let State { kept: Kept { progress, status, aside, .. }, is_backup_due, aim } = (*state).clone();
    let handle = ProgressHandle { progress, status, aside, is_backup_due: is_backup_due == Some(true), aim, state };
    html! {
        <ContextProvider<ProgressHandle> context={handle.clone()}>
            { props.above.map(|above| (above.0)(&handle)) }
            { props.children.clone() }
        </ContextProvider<ProgressHandle>>
    }
}

/// If a backup would be due, requests persistent storage once per visit and enables the reminder if that is refused.
#[hook]
fn use_reminder(state: &UseReducerHandle<State>, is_shown: bool) {
    let is_open = is_shown && state.kept.status.is_kept() && state.is_backup_due.is_none();
    let state = state.clone();
    use_effect_with(is_open, move |is_open| {
        let backed_up_at = storage::read(BACKED_UP_KEY).ok().flatten().and_then(|at| at.parse().ok());
        if *is_open && backup_reminder::is_due(&state.kept.progress, backed_up_at.unwrap_or(0), browser::moment().at) {
            spawn_local(async move {
                let is_backup_due = !browser::promises_to_keep().await;
                state.dispatch(Action::Asked { is_backup_due });
            });
        }
    });
}
