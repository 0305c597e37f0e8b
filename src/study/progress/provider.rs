//! Keeps the progress in the browser's storage and shares it with every component.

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

/// The name of the file that a backup is saved as.
pub const FILE_NAME: &str = "faultline-progress.csv";
/// When the student last saved a backup, or wanted none.
const BACKED_UP_KEY: &str = "faultline.progress.backed-up";

/// The progress and what can be done with it.
#[derive(Clone, PartialEq)]
pub struct ProgressHandle {
    pub progress: Rc<Progress>,
    pub status: Rc<Status>,
    /// What could not be read and nobody has dealt with yet.
    pub aside: Rc<Aside>,
    /// Whether the student should save a backup: the browser may clear its data.
    pub is_backup_due: bool,
    /// The topics that the student learns, by their ids; none means all.
    pub aim: Rc<Aim>,
    state: UseReducerHandle<State>,
}

impl ProgressHandle {
    /// Adds a review and keeps it.
    pub fn record(&self, review: Review) {
        if self.progress.reviews().len() + 1 == backup_reminder::FIRST_ANSWERS {
            // Whatever comes of it, a week later it is asked again.
            spawn_local(async {
                browser::promises_to_keep().await;
            });
        }
        self.join(&[review]);
    }

    /// Adds reviews that may be there already, also as ones that were taken back; whether one was not.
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

    /// Takes a review back.
    pub fn take_back(&self, review: &Review) {
        self.record(Review { rating: None, ..review.clone() });
    }

    /// Keeps how the student wants to study.
    pub fn set_pace(&self, pace: Pace) {
        self.state.dispatch(Action::Join(Progress::with(pace), String::new()));
    }

    /// Keeps which topics the student learns.
    pub fn set_aim(&self, aim: Aim) {
        self.state.dispatch(Action::Aim(aim));
    }

    /// Adds the reviews of an exported file. Lines that cannot be read are set aside.
    ///
    /// # Errors
    /// [`ProgressError`]; then nothing has changed.
    pub fn import(&self, text: &str) -> Result<Imported, ProgressError> {
        let (imported, damaged) = Progress::parse(text)?;
        let result = (*self.progress).clone().join(&imported);
        self.state.dispatch(Action::Join(imported, damaged));
        if let Some(aim) = selected_topics::in_file(text) {
            self.set_aim(aim);
        }
        Ok(result)
    }

    /// Saves everything as a file, with what was set aside.
    ///
    /// # Errors
    /// The browser refused to make the file.
    pub fn back_up(&self) -> Result<(), JsValue> {
        browser::save_file(FILE_NAME, "text/csv", &(self.state.kept.to_file() + &selected_topics::to_line(&self.aim)))?;
        self.put_backup_off();
        Ok(())
    }

    /// Reminds of a backup in a week at the earliest.
    pub fn put_backup_off(&self) {
        self.state.dispatch(Action::BackedUp);
    }

    /// Forgets what was set aside.
    pub fn discard(&self, text: &'static KeptText) {
        self.state.dispatch(Action::Discard(text));
    }

    /// Forgets every review and the pace.
    pub fn forget(&self) {
        self.state.dispatch(Action::Forget);
    }
}

/// The progress, from its context.
#[hook]
pub fn use_progress() -> ProgressHandle {
    use_context::<ProgressHandle>().expect("each page that shows it stands in a keeper")
}

thread_local! {
    /// The last state, for the pages that follow: a lab has no use for it, and a browser that keeps nothing would
    /// forget the answers there.
    static LAST: RefCell<Option<State>> = const { RefCell::new(None) };
}

#[derive(Clone, PartialEq)]
struct State {
    kept: Kept,
    /// None as long as the browser was not asked whether it may clear its data.
    is_backup_due: Option<bool>,
    aim: Rc<Aim>,
}

enum Action {
    /// Take in what the storage holds.
    Refresh,
    /// Add a progress, and lines that could not be read.
    Join(Progress, String),
    Discard(&'static KeptText),
    Aim(Aim),
    Forget,
    BackedUp,
    /// The browser has said whether it may clear its data.
    Asked {
        is_backup_due: bool,
    },
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        // What was begun on one page may end on the next, whose state is newer.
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
                // Where nothing can be kept, it holds until the page is closed.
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

/// What stands above the pages of a keeper, by how well the answers are kept.
#[derive(Clone, Copy)]
pub struct Above(pub fn(&ProgressHandle) -> Html);

impl PartialEq for Above {
    /// A page never changes what stands above it.
    fn eq(&self, _: &Above) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
pub struct KeeperProps {
    /// Pages that ask cards have it.
    #[prop_or_default]
    pub above: Option<Above>,
    pub children: Html,
}

/// Provides the progress to what is in it. It is read when the page has been drawn, and whenever another tab keeps
/// something.
#[component]
pub fn Keeper(props: &KeeperProps) -> Html {
    let first = || State { kept: Kept::unread(), is_backup_due: None, aim: Rc::default() };
    let state = use_reducer_eq(|| LAST.with_borrow(Clone::clone).unwrap_or_else(first));
    {
        let state = state.dispatcher();
        use_effect_with((), move |()| {
            state.dispatch(Action::Refresh);
            let window = web_sys::window().expect("effects run in a browser");
            // A page that Back brings again was not told what other tabs did meanwhile.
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

/// Asks the browser once a visit, if a backup would be due, whether it needs one.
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
