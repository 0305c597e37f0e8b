//! Runs long computations, such as placing a million keys, in time slices so that the page stays responsive.
//!
//! A [`Job`] can be interrupted anywhere, and its result does not depend on how it is sliced. Each slice lasts 8 ms and
//! then yields to the event loop. The first slice runs during the render that requests the job, so small jobs never
//! flicker. Otherwise the previous result stays on the page, with a progress bar and a stop button. Changing the
//! settings drops the old job and starts a new one. If the previous job took several slices, the page paints before the
//! first slice, so that a slider does not wait for it in vain.
//!
//! A job can also be offloaded to Web Workers (`pool`), as the counterexample search, Raft's thousand runs and key
//! placement in both sharding labs are. Slicing continues until the workers have caught up, and resumes if they fail.
//! So no page depends on workers, and the result is the same without them. This module is in each lab's first chunk and
//! only polls the workers' progress. All other worker code is in the chunks that use an [`Offload`], which is why a
//! sharding lab's first run is computed on the main thread.
//!
//! The availability lab's simulated years are not a job, because they are capped at 100,000 events. Outside a browser
//! the clock stands still, so every job finishes in its first slice.

mod pool;
pub mod web_worker;

use std::any::Any;
use std::cell::RefCell;
use std::marker::PhantomData;
use std::rc::{Rc, Weak};

use faultline_model::job::Job;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::browser;

/// The duration of a slice, in milliseconds: half a frame.
const SLICE_MS: f64 = 8.0;
/// The duration of a slice in the first render. The prerendered page is still visible, and should be replaced by a
/// complete one if possible.
const FIRST_SLICE_MS: f64 = 40.0;
/// The delay before the progress bar appears, and the minimum interval between its updates.
const PROGRESS_INTERVAL_MS: f64 = 150.0;
/// The initial number of work units between clock checks. It adapts to take about [`STRIDE_MS`], but is capped because
/// a job's next units may cost far more than its last.
const UNITS_INITIAL: u32 = 1_000;
const UNITS_MIN: u32 = 16;
const UNITS_MAX: u32 = 1 << 14;
const STRIDE_MS: f64 = 2.0;
/// The interval at which the workers' progress is polled, in milliseconds.
const POLL_MS: u32 = 10;

/// The state of a job, as returned by [`use_job`].
pub struct JobState<T> {
    /// The latest result, if any. It belongs to earlier settings unless `is_settled`.
    pub output: Option<Rc<T>>,
    /// Whether `output` belongs to the current settings.
    pub is_settled: bool,
    /// Progress, for [`progress_bar`].
    pub progress: Progress,
    /// Offloads the current job to Web Workers.
    pub offload: Offload<T>,
}

/// A handle for offloading a job with result `T` to the worker pool.
pub struct Offload<T> {
    runner: Weak<RefCell<Runner>>,
    output: PhantomData<T>,
}

impl<T> Clone for Offload<T> {
    fn clone(&self) -> Offload<T> {
        Offload { runner: self.runner.clone(), output: PhantomData }
    }
}

/// A job's progress and its stop control.
#[derive(Clone)]
pub struct Progress {
    /// Progress in thousandths. 1000 once the job has finished.
    pub done_permille: u16,
    /// Whether the job has run long enough to show a progress bar.
    pub is_slow: bool,
    /// Whether the user has stopped the job.
    pub is_stopped: bool,
    /// Stops or resumes the job.
    pub on_toggle: Callback<MouseEvent>,
}

/// The UI strings of a progress bar.
pub struct ProgressStrings {
    /// The status while running: `Placing the keys …`.
    pub running: &'static str,
    /// The status when stopped, which should say what result the page shows instead.
    pub stopped: &'static str,
    /// The labels of the stop and resume buttons.
    pub stop: &'static str,
    pub resume: &'static str,
}

/// Runs the job for the settings `key` in time slices.
///
/// `make` is called once per key. It returns `None` if an input is not available yet; the key must change when it is.
#[hook]
pub fn use_job<K, J>(key: K, make: impl FnOnce() -> Option<J>) -> JobState<J::Output>
where
    K: PartialEq + 'static,
    J: Job + 'static,
    J::Output: 'static,
{
    use_job_if(true, key, make)
}

/// Like [`use_job`], but works only while the result `is_wanted`, as in an open tab. A finished result stays until the key
/// changes.
#[hook]
pub fn use_job_if<K, J>(is_wanted: bool, key: K, make: impl FnOnce() -> Option<J>) -> JobState<J::Output>
where
    K: PartialEq + 'static,
    J: Job + 'static,
    J::Output: 'static,
{
    let key = Key { value: Box::new(key), is_same: |one, other| same::<K>(one, other) };
    let make = || make().map(|job| -> Box<dyn DynJob> { Box::new(job) });
    let DynJobState { output, is_settled, progress, runner } = use_runner(is_wanted, key, Box::new(make));
    let output = output.map(|output| match output.downcast() {
        Ok(output) => output,
        Err(_) => unreachable!("a hook's output type never changes"),
    });
    JobState { output, is_settled, progress, offload: Offload { runner, output: PhantomData } }
}

/// Renders a progress bar and stop button once the job is slow. The status region is always present, so that screen
/// readers announce changes to it. The percentage is not announced.
pub fn progress_bar(progress: &Progress, strings: &ProgressStrings) -> Html {
    let Progress { done_permille, is_slow, is_stopped, on_toggle } = progress.clone();
    let is_shown = (is_slow || is_stopped) && done_permille < 1000;
    let (text, name) = match (is_shown, is_stopped) {
        (false, _) => ("", strings.stop),
        (true, false) => (strings.running, strings.stop),
        (true, true) => (strings.stopped, strings.resume),
    };
    html! {
        <div class="work">
            <span data-announce="">{ text }</span>
            if is_shown {
                <progress max="1000" value={done_permille.to_string()} aria-label={strings.running} />
                <button type="button" onclick={on_toggle}>{ name }</button>
            }
        </div>
    }
}

/// A type-erased job key.
struct Key {
    value: Box<dyn Any>,
    is_same: fn(&dyn Any, &dyn Any) -> bool,
}

fn same<K: PartialEq + 'static>(one: &dyn Any, other: &dyn Any) -> bool {
    matches!((one.downcast_ref::<K>(), other.downcast_ref::<K>()), (Some(one), Some(other)) if one == other)
}

/// A type-erased [`Job`].
trait DynJob {
    fn advance(&mut self, units: u32) -> Option<Rc<dyn Any>>;
    fn done_permille(&self) -> u16;
}

impl<J: Job> DynJob for J
where
    J::Output: 'static,
{
    fn advance(&mut self, units: u32) -> Option<Rc<dyn Any>> {
        Job::advance(self, units).map(|output| -> Rc<dyn Any> { Rc::new(output) })
    }

    fn done_permille(&self) -> u16 {
        Job::done_permille(self)
    }
}

/// The copy of a job that runs in workers. Dropping it cancels that copy.
trait RemoteJob {
    /// Returns the workers' status, `taken_ms` after the main thread started the job.
    fn poll(&mut self, taken_ms: f64) -> RemoteStatus;
    fn set_stopped(&mut self, is_stopped: bool);
}

/// The status of a [`RemoteJob`].
enum RemoteStatus {
    /// No worker is running the job, so the main thread must.
    Idle,
    /// Progress in thousandths.
    Running(u16),
    Done(Rc<dyn Any>),
}

type JobFactory<'a> = Box<dyn FnOnce() -> Option<Box<dyn DynJob>> + 'a>;

/// A type-erased [`JobState`].
struct DynJobState {
    output: Option<Rc<dyn Any>>,
    is_settled: bool,
    progress: Progress,
    runner: Weak<RefCell<Runner>>,
}

/// Drives a job slice by slice.
#[derive(Default)]
struct Runner {
    key: Option<Key>,
    job: Option<Box<dyn DynJob>>,
    /// The offloaded job, and its progress while the workers are ahead.
    remote: Option<Box<dyn RemoteJob>>,
    remote_permille: Option<u16>,
    output: Option<Rc<dyn Any>>,
    is_settled: bool,
    is_stopped: bool,
    is_slow: bool,
    /// The times at which the job started and its progress was last rendered.
    started_ms: f64,
    rendered_ms: f64,
    units: u32,
    n_slices: u32,
    /// The timer for the next slice. Dropped with the component.
    timer: Option<Timeout>,
}

#[hook]
fn use_runner(is_wanted: bool, key: Key, make: JobFactory<'_>) -> DynJobState {
    let rerender = use_state(|| ());
    let runner = use_mut_ref(Runner::default);

    if is_wanted {
        let needs_more_slices = runner.borrow_mut().start(key, make, &browser::clock_ms);
        if needs_more_slices {
            schedule_tick(&runner, rerender.setter());
        }
    } else {
        runner.borrow_mut().keep_only_result_of(&key);
    }

    let weak = Rc::downgrade(&runner);
    let on_toggle = {
        let runner = weak.clone();
        let rerender = rerender.setter();
        Callback::from(move |_| toggle(&runner, rerender.clone()))
    };

    let runner = runner.borrow();
    let done_permille = runner.shown_permille();
    let progress = Progress { done_permille, is_slow: runner.is_slow, is_stopped: runner.is_stopped, on_toggle };
    DynJobState { output: runner.output.clone(), is_settled: runner.is_settled, progress, runner: weak }
}

/// Schedules the next slice on the event loop.
fn schedule_tick(runner: &Rc<RefCell<Runner>>, rerender: UseStateSetter<()>) {
    let weak = Rc::downgrade(runner);
    let tick = move || {
        let Some(runner) = weak.upgrade() else { return };
        // Schedule first: browsers clamp nested timers to 4 ms, which then elapse during the slice.
        schedule_tick(&runner, rerender.clone());
        let should_render = runner.borrow_mut().tick(&browser::clock_ms);
        if !runner.borrow().is_running() {
            runner.borrow_mut().timer = None;
        }
        if should_render {
            rerender.set(());
        }
    };
    let mut runner = runner.borrow_mut();
    runner.timer = Some(Timeout::new(if runner.remote_permille.is_some() { POLL_MS } else { 0 }, tick));
}

fn toggle(runner: &Weak<RefCell<Runner>>, rerender: UseStateSetter<()>) {
    let Some(runner) = runner.upgrade() else { return };
    let is_running = {
        let mut runner = runner.borrow_mut();
        let is_stopped = !runner.is_stopped;
        runner.is_stopped = is_stopped;
        if let Some(remote) = &mut runner.remote {
            remote.set_stopped(is_stopped);
        }
        runner.timer = None;
        runner.is_running()
    };
    if is_running {
        schedule_tick(&runner, rerender.clone());
    }
    rerender.set(());
}

impl Runner {
    fn is_running(&self) -> bool {
        self.job.is_some() && !self.is_stopped
    }

    /// Returns the progress in thousandths. Only a finished job has 1000.
    fn shown_permille(&self) -> u16 {
        match &self.job {
            Some(job) => self.remote_permille.unwrap_or_else(|| job.done_permille()).min(999),
            None if self.is_settled => 1000,
            None => 0,
        }
    }

    fn has_key(&self, key: &Key) -> bool {
        self.key.as_ref().is_some_and(|current| (key.is_same)(&*current.value, &*key.value))
    }

    /// Drops an unfinished job, and a result that belongs to another key.
    fn keep_only_result_of(&mut self, key: &Key) {
        if !(self.is_settled && self.has_key(key)) {
            *self = Runner::default();
        }
    }

    /// Starts a new job if the key has changed. Returns whether that job needs more slices.
    fn start(&mut self, key: Key, make: JobFactory<'_>, clock_ms: &dyn Fn() -> f64) -> bool {
        let is_first = self.key.is_none();
        if self.has_key(&key) {
            return false;
        }
        let was_long = self.job.is_some() || self.n_slices > 1;
        let now = clock_ms();
        let job = make();
        *self = Runner {
            output: self.output.take(),
            job,
            started_ms: now,
            rendered_ms: now,
            units: UNITS_INITIAL,
            ..Runner::default()
        };
        self.key = Some(key);
        if !was_long {
            self.run_slice(if is_first { FIRST_SLICE_MS } else { SLICE_MS }, clock_ms);
        }
        self.job.is_some()
    }

    /// Runs one slice, unless the workers are ahead. Returns whether to re-render.
    fn tick(&mut self, clock_ms: &dyn Fn() -> f64) -> bool {
        self.remote_permille = None;
        let local_permille = self.job.as_ref().map_or(0, |job| job.done_permille());
        match self.remote.as_mut().map_or(RemoteStatus::Idle, |remote| remote.poll(clock_ms() - self.started_ms)) {
            RemoteStatus::Running(done_permille) if done_permille >= local_permille => {
                self.remote_permille = Some(done_permille)
            }
            RemoteStatus::Idle | RemoteStatus::Running(_) => self.run_slice(SLICE_MS, clock_ms),
            RemoteStatus::Done(output) => self.finish(output),
        }
        let now = clock_ms();
        self.is_slow = self.job.is_some() && now - self.started_ms >= PROGRESS_INTERVAL_MS;
        let should_render = self.job.is_none() || now - self.rendered_ms >= PROGRESS_INTERVAL_MS;
        if should_render {
            self.rendered_ms = now;
        }
        should_render
    }

    fn finish(&mut self, output: Rc<dyn Any>) {
        self.output = Some(output);
        self.is_settled = true;
        self.job = None;
        self.remote = None;
    }

    /// Runs the job until it finishes or `limit_ms` has passed. A clock that jumps backwards also ends the slice.
    fn run_slice(&mut self, limit_ms: f64, clock_ms: &dyn Fn() -> f64) {
        let Some(mut job) = self.job.take() else { return };
        self.n_slices += 1;
        let started = clock_ms();
        let mut now = started;
        while (0.0..limit_ms).contains(&(now - started)) {
            if let Some(output) = job.advance(self.units) {
                return self.finish(output);
            }
            let before = now;
            now = clock_ms();
            self.units = match now - before {
                took if took < STRIDE_MS / 2.0 => (self.units * 2).min(UNITS_MAX),
                took if took > STRIDE_MS => (self.units / 2).max(UNITS_MIN),
                _ => self.units,
            };
        }
        self.job = Some(job);
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// A job that counts to a number, one per unit.
    struct Count {
        done: u32,
        to: u32,
    }

    impl Job for Count {
        type Output = u32;

        fn advance(&mut self, units: u32) -> Option<u32> {
            self.done = self.done.saturating_add(units).min(self.to);
            (self.done == self.to).then_some(self.to)
        }

        fn done_permille(&self) -> u16 {
            (u64::from(self.done) * 1000 / u64::from(self.to)) as u16
        }
    }

    fn key(value: u32) -> Key {
        Key { value: Box::new(value), is_same: |one, other| same::<u32>(one, other) }
    }

    fn count(to: u32) -> JobFactory<'static> {
        Box::new(move || Some(Box::new(Count { done: 0, to })))
    }

    fn output(runner: &Runner) -> Option<u32> {
        runner.output.as_ref().and_then(|output| output.downcast_ref().copied())
    }

    /// Returns a fake clock that advances by `step_ms` on every read.
    fn clock(step_ms: f64) -> impl Fn() -> f64 {
        let now = Cell::new(0.0);
        move || now.replace(now.get() + step_ms)
    }

    #[test]
    fn a_job_that_fits_the_first_slice_finishes_synchronously() {
        let mut runner = Runner::default();
        assert!(!runner.start(key(1), count(5_000), &clock(1.0)));
        assert_eq!((output(&runner), runner.is_settled), (Some(5_000), true));
    }

    #[test]
    fn a_long_job_continues_in_later_slices() {
        let (mut runner, clock) = (Runner::default(), clock(1.0));
        assert!(runner.start(key(1), count(100_000), &clock), "40 clock reads cover 40,000 units");
        assert_eq!(output(&runner), None);
        let mut n_ticks = 0;
        while runner.is_running() {
            runner.tick(&clock);
            n_ticks += 1;
        }
        assert_eq!((output(&runner), n_ticks), (Some(100_000), 8), "8,000 units per slice");
    }

    #[test]
    fn the_stride_adapts_to_the_speed_of_the_job() {
        let mut quick = Runner::default();
        quick.start(key(1), count(u32::MAX), &clock(0.1));
        assert_eq!(quick.units, UNITS_MAX);
        let mut slow = Runner::default();
        slow.start(key(1), count(u32::MAX), &clock(5.0));
        assert_eq!(slow.units, UNITS_MIN.max(UNITS_INITIAL >> 8));
    }

    #[test]
    fn a_backwards_clock_jump_ends_the_slice() {
        let mut runner = Runner::default();
        assert!(runner.start(key(1), count(u32::MAX), &clock(-1000.0)));
    }

    #[test]
    fn a_new_key_restarts_the_job_and_keeps_the_last_result() {
        let (mut runner, clock) = (Runner::default(), clock(1.0));
        runner.start(key(1), count(10), &clock);
        assert!(runner.start(key(2), count(1_000_000), &clock));
        assert_eq!((output(&runner), runner.is_settled), (Some(10), false));
        assert!(!runner.start(key(2), count(7), &clock), "the same key does not restart the job");
        runner.start(key(3), count(20), &clock);
        runner.tick(&clock);
        assert_eq!((output(&runner), runner.is_settled), (Some(20), true));
        assert!(!runner.start(key(4), Box::new(|| None), &clock), "an input is missing");
        assert_eq!((output(&runner), runner.is_settled), (Some(20), false));
    }

    #[test]
    fn the_first_slice_is_deferred_only_after_a_long_job() {
        let (mut runner, clock) = (Runner::default(), clock(1.0));
        runner.start(key(1), count(50_000), &clock);
        while runner.is_running() {
            runner.tick(&clock);
        }
        assert!(runner.start(key(2), count(10), &clock), "even a tiny job is deferred");
        runner.tick(&clock);
        assert!(!runner.start(key(3), count(20), &clock));
        assert_eq!(output(&runner), Some(20));
    }

    #[test]
    fn progress_renders_are_throttled_and_end_with_the_job() {
        let (mut runner, clock) = (Runner::default(), clock(2.0));
        runner.start(key(1), count(1_000_000), &clock);
        let state = |runner: &Runner| (runner.is_slow, runner.job.is_some());
        assert_eq!(state(&runner), (false, true), "{} ms", clock());
        let mut n_renders = 0;
        while runner.is_running() {
            n_renders += u32::from(runner.tick(&clock));
        }
        assert!(clock() > 1_000.0 && (15..25).contains(&n_renders), "{n_renders} renders in {} ms", clock());
        assert_eq!(state(&runner), (false, false));
    }

    /// Fake workers that report one status per poll.
    impl RemoteJob for std::vec::IntoIter<RemoteStatus> {
        fn poll(&mut self, _: f64) -> RemoteStatus {
            self.next().unwrap_or(RemoteStatus::Idle)
        }

        fn set_stopped(&mut self, _: bool) {}
    }

    #[test]
    fn slices_run_until_workers_catch_up_and_resume_if_they_fail() {
        let (mut runner, clock) = (Runner::default(), clock(1.0));
        runner.start(key(1), count(1_000_000), &clock);
        let statuses = vec![
            RemoteStatus::Running(39),
            RemoteStatus::Running(500),
            RemoteStatus::Idle,
            RemoteStatus::Done(Rc::new(7_u32)),
        ];
        runner.remote = Some(Box::new(statuses.into_iter()));
        let turns = [(); 4].map(|()| {
            runner.tick(&clock);
            (runner.job.as_ref().map(|job| job.done_permille()), runner.remote_permille)
        });
        assert_eq!(turns, [(Some(48), None), (Some(48), Some(500)), (Some(56), None), (None, None)]);
        assert_eq!((output(&runner), runner.is_settled, runner.remote.is_none()), (Some(7), true, true));
    }

    #[test]
    fn a_stopped_job_stays_stopped_until_the_key_changes() {
        let (mut runner, clock) = (Runner::default(), clock(1.0));
        runner.start(key(1), count(1_000_000), &clock);
        runner.is_stopped = true;
        assert!(!runner.is_running());
        runner.start(key(2), count(1_000_000), &clock);
        assert!(runner.is_running());
    }

    #[test]
    fn an_unwanted_job_keeps_only_a_finished_result_of_the_same_key() {
        for (to, later_key, kept) in [(5_000, 1, Some(5_000)), (5_000, 2, None), (100_000, 1, None)] {
            let mut runner = Runner::default();
            runner.start(key(1), count(to), &clock(1.0));
            runner.keep_only_result_of(&key(later_key));
            assert_eq!((output(&runner), runner.is_running()), (kept, false));
            runner.start(key(later_key), count(7), &clock(1.0));
            assert_eq!(output(&runner), kept.or(Some(7)));
        }
    }
}
