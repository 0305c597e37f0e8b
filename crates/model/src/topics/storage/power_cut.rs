//! Crash consistency of a multi-page update, with or without a write-ahead log, for a power cut at any step.
//!
//! A program writes pages, optionally logging them first. Writes stay in the page cache until the program *forces* them
//! to disk with fsync. Until then each block may or may not be on disk, independently and in any order.
//!
//! ```text
//! write pages, fsync        a power cut before the fsync can leave versions 2 1 1 on disk: a torn update
//! ```
//!
//! [`crash_points`] treats each step as the last and enumerates every disk state that is possible then. Each state is
//! recovered: if the log has a complete entry, it is redone over the pages. There is no randomness, so a property that
//! holds for all these states always holds. The simulator is not used because it knows when a machine crashes, but not
//! which blocks have reached the disk.
//!
//! After a failed fsync, Linux file systems mark the pages clean, so a retry succeeds without writing anything (Rebello
//! and others, *Can Applications Recover from fsync Failures?*, 2020). Which of those blocks reached the disk remains
//! undetermined.
//!
//! Not modelled: undo of uncommitted changes (the other half of ARIES), file system journals, and torn writes within a
//! page. A page here is a block that the disk writes atomically.

use std::collections::BTreeSet;

/// A step in saving the update.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Writes the new pages to the log, followed by an end marker (the commit record).
    Log,
    /// Fsyncs the log.
    FsyncLog,
    /// Acknowledges the update to the client.
    Ack,
    /// Writes the new pages in place.
    Pages,
    /// Fsyncs the pages.
    FsyncPages,
    /// Removes the end marker from the log, so that recovery ignores the entry.
    Clear,
}

/// Behaviour of fsync.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FsyncMode {
    /// Returns once everything is on disk.
    Works,
    /// The first fsync with dirty blocks fails. The program retries, and the retry succeeds without writing anything.
    FailsOnce,
    /// The disk reports success while the data is still in a volatile cache.
    Lies,
}

/// The procedure for saving an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The steps in order, each at most once.
    pub steps: Vec<Step>,
    /// Number of pages updated, from 1 to [`PAGES_MAX`].
    pub n_pages: u8,
    /// Whether recovery verifies a checksum, and so detects an incomplete log entry.
    pub has_checksum: bool,
    /// Behaviour of fsync.
    pub fsync: FsyncMode,
}

/// Maximum number of pages in an update. Each further block doubles the number of disk states.
pub const PAGES_MAX: u8 = 4;

/// A disk state after a power cut, and whether the client had been acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Disk {
    /// Whether the update had been acknowledged to the client.
    pub is_acked: bool,
    /// Bit mask of the pages that are new on disk.
    pages: u8,
    /// Bit mask of the pages in the log, plus [`END`] for the end marker.
    log: u8,
}

/// The bit of `Disk::log` that represents the end marker.
const END: u8 = 1 << PAGES_MAX;

/// Contents of a page after recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    Old,
    New,
    /// Stale log contents, copied from a log block that the new page never reached.
    Garbage,
}

/// State of the update after recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecoveryResult {
    /// The update is absent, and was not acknowledged.
    Old,
    /// The update is complete.
    New,
    /// A torn update: the pages are inconsistent.
    Torn,
    /// The update is absent, although it was acknowledged.
    Lost,
}

/// A power cut during or just after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CrashPoint {
    pub after: Step,
    /// All distinct disk states that are possible.
    pub disks: Vec<Disk>,
}

/// A block of the disk: a log record, the log's commit record, or a data page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Block {
    is_log: bool,
    /// The index of the page that it holds or logs, or `None` for the commit record.
    page: Option<u8>,
}

impl Block {
    /// The end marker of the log.
    pub const COMMIT: Block = Block { is_log: true, page: None };

    /// Returns the blocks of an update of `n_pages` pages: the log records, the commit record, and then the pages.
    pub fn all(n_pages: u8) -> impl Iterator<Item = Block> {
        let each_page = |is_log| (0..n_pages.min(PAGES_MAX)).map(move |page| Block { is_log, page: Some(page) });
        each_page(true).chain([Block::COMMIT]).chain(each_page(false))
    }

    /// Returns whether the block is part of the log.
    pub fn is_log(self) -> bool {
        self.is_log
    }

    /// Returns the index of the page that the block holds or logs, or `None` for the commit record.
    pub fn page(self) -> Option<u8> {
        self.page
    }

    /// Returns whether the block holds its part of the update in the page cache once `steps` have run, or `None` if
    /// they have not changed it. Only a commit record that has been cleared is changed and does not hold it.
    pub fn cached_after(self, steps: &[Step]) -> Option<bool> {
        steps.iter().fold(None, |cached, step| match step {
            Step::Log if self.is_log => Some(true),
            Step::Pages if !self.is_log => Some(true),
            Step::Clear if self == Block::COMMIT => cached.and(Some(false)),
            _ => cached,
        })
    }
}

impl CrashPoint {
    /// Returns whether the block differs between the possible disk states, because no fsync has flushed its last write.
    pub fn is_uncertain(&self, block: Block) -> bool {
        self.disks.windows(2).any(|pair| pair[0].has(block) != pair[1].has(block))
    }
}

impl Disk {
    /// Returns whether the block holds its part of the update.
    pub fn has(self, block: Block) -> bool {
        match block.page {
            Some(page) if block.is_log => self.has_logged(page),
            Some(page) => self.has_page(page),
            None => self.has_end(),
        }
    }

    /// Returns whether recovery redoes the log: it has its end marker, and no checksum shows that it is incomplete.
    pub fn is_redone(self, plan: &Plan) -> bool {
        let is_complete = self.log == page_mask(plan) | END;
        self.has_end() && (is_complete || !plan.has_checksum)
    }

    /// Returns whether the page with this index is new on disk.
    pub fn has_page(self, page: u8) -> bool {
        self.pages >> page & 1 == 1
    }

    /// Returns whether the log contains the page with this index.
    pub fn has_logged(self, page: u8) -> bool {
        self.log >> page & 1 == 1
    }

    /// Returns whether the log has its end marker.
    pub fn has_end(self) -> bool {
        self.log & END != 0
    }

    /// Returns the pages after recovery.
    pub fn recovered(self, plan: &Plan) -> impl Iterator<Item = Page> {
        let is_redone = self.is_redone(plan);
        (0..plan.n_pages).map(move |page| match (is_redone, self.has_logged(page), self.has_page(page)) {
            (true, true, _) | (false, _, true) => Page::New,
            (true, false, _) => Page::Garbage,
            (false, _, false) => Page::Old,
        })
    }

    /// Returns the state of the update after recovery.
    pub fn recovery_result(self, plan: &Plan) -> RecoveryResult {
        let is_all = |page: Page| self.recovered(plan).all(|other| other == page);
        match (is_all(Page::New), is_all(Page::Old)) {
            (true, _) => RecoveryResult::New,
            (_, true) if self.is_acked => RecoveryResult::Lost,
            (_, true) => RecoveryResult::Old,
            _ => RecoveryResult::Torn,
        }
    }
}

/// Returns a mask with one bit per page.
fn page_mask(plan: &Plan) -> u8 {
    (1 << plan.n_pages.min(PAGES_MAX)) - 1
}

/// A block write issued by the program.
struct Write {
    is_log: bool,
    bit: u8,
    is_set: bool,
    state: SyncState,
}

#[derive(Clone, Copy, PartialEq)]
enum SyncState {
    /// Not yet fsynced, so it may or may not be on disk.
    Dirty,
    OnDisk,
    /// Marked clean by a failed fsync: it may or may not be on disk, and later fsyncs skip it.
    Abandoned,
}

/// Returns the possible disk states for a power cut after each step.
pub fn crash_points(plan: &Plan) -> Vec<CrashPoint> {
    let mut writes: Vec<Write> = Vec::new();
    let mut is_acked = false;
    let mut will_fail = plan.fsync == FsyncMode::FailsOnce;
    let crash_point = |step: &Step| {
        let pages = (0..PAGES_MAX).map(|page| 1 << page).filter(|bit| page_mask(plan) & bit != 0);
        let log_write = |bit| Write { is_log: true, bit, is_set: true, state: SyncState::Dirty };
        let page_write = |bit| Write { is_log: false, bit, is_set: true, state: SyncState::Dirty };
        match step {
            Step::Log => writes.extend(pages.chain([END]).map(log_write)),
            Step::Pages => writes.extend(pages.map(page_write)),
            Step::Clear => writes.push(Write { is_set: false, ..log_write(END) }),
            Step::Ack => is_acked = true,
            Step::FsyncLog | Step::FsyncPages if plan.fsync == FsyncMode::Lies => {}
            Step::FsyncLog | Step::FsyncPages => {
                let is_log = *step == Step::FsyncLog;
                let state = if will_fail { SyncState::Abandoned } else { SyncState::OnDisk };
                for write in writes.iter_mut().filter(|write| write.is_log == is_log && write.state == SyncState::Dirty)
                {
                    write.state = state;
                    // Only an fsync that had something to write uses up the one failure.
                    will_fail = false;
                }
            }
        }
        CrashPoint { after: *step, disks: possible_disks(&writes, is_acked) }
    };
    plan.steps.iter().map(crash_point).collect()
}

/// Enumerates the disk states that these writes can leave, with every subset of the unsynced ones applied.
fn possible_disks(writes: &[Write], is_acked: bool) -> Vec<Disk> {
    let mut disks = BTreeSet::from([Disk { is_acked, pages: 0, log: 0 }]);
    for write in writes {
        let written = disks.iter().map(|disk| {
            let mut disk = *disk;
            let bits = if write.is_log { &mut disk.log } else { &mut disk.pages };
            *bits = if write.is_set { *bits | write.bit } else { *bits & !write.bit };
            disk
        });
        let written: BTreeSet<Disk> = written.collect();
        match write.state {
            SyncState::OnDisk => disks = written,
            SyncState::Dirty | SyncState::Abandoned => disks.extend(written),
        }
    }
    disks.into_iter().collect()
}

/// Returns the distinct disk states over all crash points.
pub fn all_disks(cuts: &[CrashPoint]) -> BTreeSet<Disk> {
    cuts.iter().flat_map(|crash_point| crash_point.disks.iter().copied()).collect()
}

#[cfg(test)]
mod tests {
    use super::Step::{Ack, Clear, FsyncLog, FsyncPages, Log, Pages};
    use super::*;

    const IN_PLACE: &[Step] = &[Pages, FsyncPages, Ack];
    const LOGGED: &[Step] = &[Log, FsyncLog, Ack, Pages, FsyncPages, Clear];

    fn plan(steps: &[Step]) -> Plan {
        Plan { steps: steps.to_vec(), n_pages: 3, has_checksum: true, fsync: FsyncMode::Works }
    }

    /// Counts the possible disk states: all, the torn ones, and those with a lost update.
    fn count(plan: &Plan) -> [usize; 3] {
        let disks = all_disks(&crash_points(plan));
        let with = |result| disks.iter().filter(|disk| disk.recovery_result(plan) == result).count();
        [disks.len(), with(RecoveryResult::Torn), with(RecoveryResult::Lost)]
    }

    /// The figures come from an independent enumeration in Python, which uses lists of blocks instead of bit masks.
    #[test]
    fn disk_state_counts_match_an_independent_enumeration() {
        let table: &[(&str, Plan, [usize; 3])] = &[
            ("in place", plan(IN_PLACE), [9, 6, 0]),
            ("a log without a checksum", Plan { has_checksum: false, ..plan(LOGGED) }, [25, 7, 0]),
            ("a log", plan(LOGGED), [25, 0, 0]),
            ("ack before the fsync", plan(&[Log, Ack, FsyncLog, Pages, FsyncPages, Clear]), [40, 0, 15]),
            ("pages before the fsync", plan(&[Log, Pages, FsyncLog, Ack, FsyncPages, Clear]), [137, 90, 0]),
            ("cleared too early", plan(&[Log, FsyncLog, Ack, Pages, Clear, FsyncPages]), [32, 6, 1]),
            ("a disk that lies", Plan { fsync: FsyncMode::Lies, ..plan(LOGGED) }, [144, 90, 15]),
            ("an fsync that fails once", Plan { fsync: FsyncMode::FailsOnce, ..plan(LOGGED) }, [144, 90, 15]),
        ];
        for (name, plan, expected) in table {
            assert_eq!(count(plan), *expected, "{name}");
        }
    }

    /// If a failed fsync writes nothing at all, the independent enumeration finds 24 states, 6 of them torn and 1 lost.
    /// Our model also allows some blocks to have arrived, so filter those out.
    #[test]
    fn failed_fsync_that_wrote_nothing_leaves_fewer_states() {
        let plan = Plan { fsync: FsyncMode::FailsOnce, ..plan(LOGGED) };
        let disks: Vec<Disk> =
            all_disks(&crash_points(&plan)).into_iter().filter(|disk| !disk.is_acked || disk.log == 0).collect();
        let with = |result| disks.iter().filter(|disk| disk.recovery_result(&plan) == result).count();
        assert_eq!([disks.len(), with(RecoveryResult::Torn), with(RecoveryResult::Lost)], [24, 6, 1]);
    }

    #[test]
    fn in_place_update_is_torn_in_every_mixed_state() {
        for n_pages in 1..=PAGES_MAX {
            let plan = Plan { n_pages, ..plan(&[Pages]) };
            let n = 1 << n_pages;
            assert_eq!(count(&plan), [n, n - 2, 0], "{n_pages} pages: 2^k disks, and all but two are mixed");
        }
    }

    /// Visits every ordered selection of the steps.
    fn orders(chosen: &mut Vec<Step>, visit: &mut dyn FnMut(&[Step])) {
        visit(chosen);
        for step in LOGGED {
            if !chosen.contains(step) {
                chosen.push(*step);
                orders(chosen, visit);
                chosen.pop();
            }
        }
    }

    /// Restates the rule without disk states: a changed block is certain once an fsync of its file follows the change.
    #[test]
    fn a_block_is_uncertain_from_its_write_until_its_fsync() {
        orders(&mut Vec::new(), &mut |steps| {
            let Some(cut) = crash_points(&plan(steps)).pop() else { return };
            for block in Block::all(3) {
                let (write, fsync) = if block.is_log() { (Log, FsyncLog) } else { (Pages, FsyncPages) };
                let position = |step| steps.iter().position(|other| *other == step);
                let cleared = position(Clear).filter(|at| block == Block::COMMIT && Some(*at) > position(write));
                let cached = position(write).map(|_| cleared.is_none());
                assert_eq!(block.cached_after(steps), cached, "{steps:?} {block:?}");
                let is_dirty = cached.is_some() && position(fsync) < position(write).max(cleared);
                assert_eq!(cut.is_uncertain(block), is_dirty, "{steps:?} {block:?}");
                assert!(is_dirty || cut.disks.iter().all(|disk| disk.has(block) == (cached == Some(true))));
            }
            // Blocks reach the disk independently, so every combination is possible.
            assert_eq!(cut.disks.len(), 1 << Block::all(3).filter(|block| cut.is_uncertain(*block)).count());
        });
    }

    #[test]
    fn a_checksum_stops_the_redo_of_an_incomplete_log() {
        let disks = &crash_points(&plan(&[Log]))[0].disks;
        let n_redone = |has_checksum| {
            let plan = Plan { has_checksum, ..plan(&[Log]) };
            disks.iter().filter(|disk| disk.is_redone(&plan)).count()
        };
        // Of the 16 subsets of four log blocks, one is complete and eight have the commit record.
        assert_eq!([n_redone(true), n_redone(false)], [1, 8]);
    }

    #[test]
    fn syncing_the_log_first_and_clearing_it_last_is_safe() {
        let mut n_safe = 0;
        orders(&mut Vec::new(), &mut |steps| {
            let position = |step| steps.iter().position(|other| *other == step);
            let is_before = |first, then| position(then).is_none_or(|then| position(first).is_some_and(|at| at < then));
            let is_in_log = |then| is_before(Log, FsyncLog) && is_before(FsyncLog, then);
            let is_in_place = is_before(Pages, FsyncPages);
            let [_, n_torn, n_lost] = count(&plan(steps));
            // Write pages only once the log is durable, and clear the log only once the pages are.
            let is_cleared_late = is_in_place && is_before(FsyncPages, Clear);
            if is_in_log(Pages) && is_in_log(Ack) && is_cleared_late {
                assert_eq!((n_torn, n_lost), (0, 0), "{steps:?}");
                n_safe += 1;
            }
            if position(Ack)
                .is_some_and(|ack_at| !steps[..ack_at].iter().any(|step| matches!(step, FsyncLog | FsyncPages)))
            {
                assert!(n_lost > 0, "no fsync before the ack: {steps:?}");
            }
        });
        assert!(n_safe > 10);
    }
}
