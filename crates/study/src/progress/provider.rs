//! The Yew context provider for the student's progress. It persists changes in localStorage and syncs them between
//! tabs.
//!
//! On pages that ask cards, it also renders a banner above the content. The banner reports quarantined data until the
//! student has viewed, saved or discarded it, as well as storage failures and due backups.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser::{self, storage};
use faultline_platform::content::Topic;
use faultline_platform::embed;
use faultline_platform::navigation::Site;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::plan::{Plan, ProgressImport};
use super::review::Review;
use super::review_log::{MergeStats, Progress, ProgressError};
use super::selected_topics::{self, SelectedTopics};
use super::settings::StudySettings;
use super::storage::{LocalStorage, StorageStatus, StoredDocument};
use super::storage_events::{StoreHandle, use_store};
use super::synced::Trigger;
use super::tab_sync::{Quarantined, TabState};
use super::{activity, backup_reminder};

/// File name of a backup.
pub const BACKUP_FILE_NAME: &str = "faultline-progress.csv";

/// Handle for reading and updating the student's progress.
#[derive(Clone, PartialEq)]
pub struct ProgressHandle {
    pub progress: Rc<Progress>,
    pub status: StorageStatus,
    /// Unreadable data that the student has not dealt with yet.
    pub quarantined: Rc<Quarantined>,
    /// Whether to show the backup reminder, because the browser may evict the data.
    pub is_backup_due: bool,
    /// Ids of the topics being studied. Empty until the student chooses some.
    pub selected_topics: Rc<SelectedTopics>,
    store: StoreHandle<ProviderState>,
}

impl ProgressHandle {
    /// Returns whether progress counts a topic: the student has chosen it, or has chosen none.
    pub fn counts(&self, topic: &Topic) -> bool {
        self.selected_topics.is_empty() || self.selected_topics.iter().any(|id| id == topic.id)
    }

    /// Records a review and saves it.
    pub fn record(&self, review: Review) {
        if self.progress.reviews().len() + 1 == backup_reminder::PERSIST_AFTER_ANSWERS {
            backup_reminder::request_persistence();
        }
        self.join(&[review]);
    }

    /// Records reviews that may already be in the log, possibly as undone.
    pub fn record_all(&self, reviews: &[Review]) {
        let known = self.progress.reviews();
        let is_known = |review: &Review| {
            known.binary_search_by(|known| (known.at, &known.card).cmp(&(review.at, &review.card))).is_ok()
        };
        if !reviews.iter().all(is_known) {
            self.join(reviews);
        }
    }

    fn join(&self, reviews: &[Review]) {
        let mut added = Progress::default();
        added.merge(reviews);
        self.add(Trigger::Edit, &added);
    }

    fn add(&self, trigger: Trigger, added: &Progress) {
        self.store.update(|state| state.tab.add(&LocalStorage, trigger, added));
    }

    /// Undoes a review by recording a tombstone.
    pub fn undo(&self, review: &Review) {
        self.record(Review { rating: None, ..review.clone() });
    }

    /// Saves the study settings.
    pub fn set_settings(&self, settings: StudySettings) {
        self.add(Trigger::Edit, &Progress::from_settings(settings));
    }

    /// Saves which topics the student is studying.
    pub fn set_selected_topics(&self, selected_ids: SelectedTopics) {
        // If saving fails, the selection lasts until the page is closed.
        let _ = selected_topics::save(&LocalStorage, &selected_ids);
        self.store.update(|state| state.selected_topics = Rc::new(selected_ids));
    }

    /// Merges in a backup file. Unreadable lines are quarantined. Also returns the backup's plan if the student has
    /// another one, which stays.
    ///
    /// # Errors
    /// Returns a `ProgressError` and changes nothing if the file is not a usable backup.
    pub fn import(&self, text: &str) -> Result<(MergeStats, Option<Plan>), ProgressError> {
        let ProgressImport { progress, topics, other_plan } =
            ProgressImport::parse(text, self.progress.settings, &self.selected_topics)?;
        activity::import(text).map_err(ProgressError::TooNew)?;

        let stats = (*self.progress).clone().join(&progress);
        self.add(Trigger::Import(text), &progress);
        self.set_selected_topics(topics);
        Ok((stats, other_plan))
    }

    /// Downloads a backup, including any quarantined lines. `work` holds the lines of the other documents.
    ///
    /// # Errors
    /// Fails if the browser cannot create the file.
    pub fn back_up(&self, work: &str) -> Result<(), JsValue> {
        browser::save_file(
            BACKUP_FILE_NAME,
            "text/csv",
            &(self.store.state.tab.to_backup()
                + &selected_topics::to_line(&self.selected_topics)
                + &activity::to_backup()
                + work),
        )?;
        self.postpone_backup();
        Ok(())
    }

    /// Postpones the backup reminder by at least a week.
    pub fn postpone_backup(&self) {
        let _ = storage::write(backup_reminder::BACKED_UP_KEY, &browser::local_time().at.to_string());
        self.store.update(|state| state.is_backup_due = Some(false));
    }

    /// Deletes a document's quarantined data.
    pub fn discard(&self, document: &'static StoredDocument) {
        let _ = storage::remove(&document.quarantine_key());
        self.store.update(|state| state.tab.refresh(&LocalStorage));
    }

    /// Deletes all reviews, the study settings and the activity in labs and lessons.
    pub fn delete_all(&self) {
        activity::delete_all();
        self.set_selected_topics(SelectedTopics::new());
        self.store.update(|state| {
            state.tab.delete_all(&LocalStorage, browser::local_time().at);
            state.is_backup_due = None;
        });
    }
}

/// Returns the progress handle from the enclosing [`ProgressProvider`].
#[hook]
pub fn use_progress() -> ProgressHandle {
    use_context::<ProgressHandle>().expect("use_progress must be called inside a ProgressProvider")
}

thread_local! {
    static STATE: RefCell<ProviderState> = RefCell::default();
}

#[derive(Clone, Default, PartialEq)]
struct ProviderState {
    tab: TabState,
    /// `None` until the browser has been asked for persistent storage.
    is_backup_due: Option<bool>,
    selected_topics: Rc<SelectedTopics>,
}

impl ProviderState {
    fn refresh(&mut self) {
        if let Ok(selected_ids) = selected_topics::load(&LocalStorage)
            && selected_ids != *self.selected_topics
        {
            self.selected_topics = Rc::new(selected_ids);
        }
        self.tab.refresh(&LocalStorage);
    }
}

/// Renders the storage status banner above a provider's children.
#[derive(Clone, Copy)]
pub struct StorageBanner(pub fn(&ProgressHandle) -> Html);

impl PartialEq for StorageBanner {
    /// Always equal, because a page never changes its banner.
    fn eq(&self, _: &StorageBanner) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
pub struct ProgressProviderProps {
    /// Set by pages that ask cards, and by the protocol editor.
    #[prop_or_default]
    pub banner: Option<StorageBanner>,
    pub children: Html,
}

/// Provides a [`ProgressHandle`] to its children. Progress is loaded after the first render, and again whenever another
/// tab writes to storage.
#[component]
pub fn ProgressProvider(props: &ProgressProviderProps) -> Html {
    let store = use_store(&STATE, ProviderState::refresh);
    use_backup_reminder(&store, props.banner.is_some());

    let ProviderState { tab, is_backup_due, selected_topics } = (*store.state).clone();
    let handle = ProgressHandle {
        progress: tab.progress.value,
        status: tab.progress.status,
        quarantined: tab.quarantined,
        is_backup_due: is_backup_due == Some(true),
        selected_topics,
        store,
    };
    html! {
        <ContextProvider<ProgressHandle> context={handle.clone()}>
            { props.banner.map(|banner| (banner.0)(&handle)) }
            { props.children.clone() }
        </ContextProvider<ProgressHandle>>
    }
}

/// If a backup would be due, requests persistent storage once per visit and enables the reminder if that is refused.
///
/// It checks on each navigation, so that the reminder never moves a question or a program that is being worked on. An
/// embed has no room for it, and no page that could import the backup.
#[hook]
fn use_backup_reminder(store: &StoreHandle<ProviderState>, is_shown: bool) {
    let navigation_id = use_context::<Site>().map(|site| site.navigation_id);
    let is_unchecked = store.state.tab.progress.status.is_persisted() && store.state.is_backup_due.is_none();
    let should_check = is_shown && !embed::is_in_frame() && is_unchecked;
    let store = store.clone();

    use_effect_with((should_check, navigation_id), move |&(should_check, _)| {
        let now = browser::local_time().at;
        if should_check
            && backup_reminder::is_due(&LocalStorage, &storage::keys(), &store.state.tab.progress.value, now)
        {
            spawn_local(async move {
                let is_backup_due = !browser::request_persistent_storage().await;
                store.update(|state| state.is_backup_due = Some(is_backup_due));
            });
        }
    });
}
