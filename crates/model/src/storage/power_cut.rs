//! A change of several pages, and a power cut at any moment.
//!
//! A program writes pages, and perhaps a log first. What it writes waits in memory until the program *forces* it to
//! disk. Until then, each block may be on the disk or not, by itself and in any order.
//!
//! ```text
//! write pages, force        the power fails before “force”: 2 1 1 is on the disk, and nobody can read that
//! ```
//!
//! [`cuts`] takes every step as the last one, finds every disk that can be left then, and starts the machine again: if
//! the log has a whole entry, recovery copies it over the pages. No luck is involved, so what holds for all these disks
//! always holds. The simulator is not used here: it knows when a machine crashes, but not which blocks its disk has
//! written by then.
//!
//! After a failed force, Linux file systems call the pages clean, so the next force has nothing to do and succeeds
//! (Rebello and others, *Can Applications Recover from fsync Failures?*, 2020). Which of the blocks had reached the
//! disk by then is open, and so it stays.
//!
//! What is left out: undoing what was never committed (the other half of ARIES), file systems' own journals, and
//! pages of which only some bytes have changed. A page here is a block that a disk writes completely or not at all.

use std::collections::BTreeSet;

/// Something that the program does to save the change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// It writes the new pages to the log, and then a mark that the entry ends here.
    Log,
    ForceLog,
    /// It tells the client that the change is saved.
    Tell,
    /// It writes the new pages to their places.
    Pages,
    ForcePages,
    /// It removes the mark from the log, so that recovery no longer finds the entry.
    Clear,
}

/// What comes of a force.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Force {
    /// It ends when all is on the disk.
    Works,
    /// The first one that has something to do fails. The program repeats it, and that succeeds without writing
    /// anything.
    FailsOnce,
    /// The disk says “done” and has everything in a cache that needs power.
    Lies,
}

/// How a change is saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// In their order, each once at most.
    pub steps: Vec<Step>,
    /// So many pages change, from 1 to [`PAGES_MAX`].
    pub n_pages: u8,
    /// Whether recovery compares a checksum, and so notices an entry that is not all there.
    pub has_checksum: bool,
    pub force: Force,
}

/// The most pages that a change has. Each block more doubles the number of disks.
pub const PAGES_MAX: u8 = 4;

/// What a power cut has left on the disk, and what the client had been told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Disk {
    /// Whether the client had been told that the change is saved.
    pub is_told: bool,
    /// A bit for each page that is new.
    pages: u8,
    /// A bit for each page that the log has, and [`END`] for the mark at its end.
    log: u8,
}

/// The mark at the end of a log entry, among the bits of its pages.
const END: u8 = 1 << PAGES_MAX;

/// A page, once the machine has started again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    Old,
    New,
    /// What stood in the log before, copied from a place that the new page never reached.
    Garbage,
}

/// What has become of the change, once the machine has started again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// Nothing has changed, and nobody was told that it had.
    Old,
    New,
    /// Some pages are not what the others are.
    Half,
    /// Nothing has changed, although the client was told that it is saved.
    Lost,
}

/// A power cut during or after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    pub after: Step,
    /// Every disk that can be left, each once.
    pub disks: Vec<Disk>,
}

impl Disk {
    /// Whether the page of that number, from 0, is new on the disk.
    pub fn has_page(self, page: u8) -> bool {
        self.pages >> page & 1 == 1
    }

    /// Whether the log has the page of that number, from 0.
    pub fn has_logged(self, page: u8) -> bool {
        self.log >> page & 1 == 1
    }

    /// Whether the log has the mark that its entry ends.
    pub fn has_end(self) -> bool {
        self.log & END != 0
    }

    /// The pages after recovery.
    pub fn recovered(self, plan: &Plan) -> impl Iterator<Item = Page> {
        let is_whole = self.log == blocks(plan) | END;
        let is_copied = self.has_end() && (is_whole || !plan.has_checksum);
        (0..plan.n_pages).map(move |page| match (is_copied, self.has_logged(page), self.has_page(page)) {
            (true, true, _) | (false, _, true) => Page::New,
            (true, false, _) => Page::Garbage,
            (false, _, false) => Page::Old,
        })
    }

    /// What recovery makes of the change.
    pub fn fate(self, plan: &Plan) -> Fate {
        let is_all = |page: Page| self.recovered(plan).all(|other| other == page);
        match (is_all(Page::New), is_all(Page::Old)) {
            (true, _) => Fate::New,
            (_, true) if self.is_told => Fate::Lost,
            (_, true) => Fate::Old,
            _ => Fate::Half,
        }
    }
}

/// A bit for each page.
fn blocks(plan: &Plan) -> u8 {
    (1 << plan.n_pages.min(PAGES_MAX)) - 1
}

/// A block that was written.
struct Write {
    is_log: bool,
    bit: u8,
    is_set: bool,
    state: State,
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    /// It may be on the disk or not, until it is forced.
    Open,
    OnDisk,
    /// It may be on the disk or not, and no force will change that.
    GivenUp,
}

/// A power cut after each step, with every disk that it can leave.
pub fn cuts(plan: &Plan) -> Vec<Cut> {
    let mut writes: Vec<Write> = Vec::new();
    let (mut is_told, mut will_fail) = (false, plan.force == Force::FailsOnce);
    let cut = |step: &Step| {
        let pages = (0..PAGES_MAX).map(|page| 1 << page).filter(|bit| blocks(plan) & bit != 0);
        let write = |is_log, is_set| move |bit| Write { is_log, bit, is_set, state: State::Open };
        match step {
            Step::Log => writes.extend(pages.chain([END]).map(write(true, true))),
            Step::Pages => writes.extend(pages.map(write(false, true))),
            Step::Clear => writes.push(write(true, false)(END)),
            Step::Tell => is_told = true,
            Step::ForceLog | Step::ForcePages if plan.force == Force::Lies => {}
            Step::ForceLog | Step::ForcePages => {
                let is_log = *step == Step::ForceLog;
                let state = if will_fail { State::GivenUp } else { State::OnDisk };
                for write in writes.iter_mut().filter(|write| write.is_log == is_log && write.state == State::Open) {
                    write.state = state;
                    will_fail = false;
                }
            }
        }
        Cut { after: *step, disks: left(&writes, is_told) }
    };
    plan.steps.iter().map(cut).collect()
}

/// All disks that these writes can leave: whatever is not forced may have arrived or not.
fn left(writes: &[Write], is_told: bool) -> Vec<Disk> {
    let mut disks = BTreeSet::from([Disk { is_told, pages: 0, log: 0 }]);
    for write in writes {
        let written = disks.iter().map(|disk| {
            let mut disk = *disk;
            let bits = if write.is_log { &mut disk.log } else { &mut disk.pages };
            *bits = if write.is_set { *bits | write.bit } else { *bits & !write.bit };
            disk
        });
        let written: BTreeSet<Disk> = written.collect();
        match write.state {
            State::OnDisk => disks = written,
            State::Open | State::GivenUp => disks.extend(written),
        }
    }
    disks.into_iter().collect()
}

/// Every disk that a power cut can leave at any moment, each once.
pub fn all_disks(cuts: &[Cut]) -> BTreeSet<Disk> {
    cuts.iter().flat_map(|cut| cut.disks.iter().copied()).collect()
}

#[cfg(test)]
mod tests {
    use super::Step::{Clear, ForceLog, ForcePages, Log, Pages, Tell};
    use super::*;

    const IN_PLACE: &[Step] = &[Pages, ForcePages, Tell];
    const LOGGED: &[Step] = &[Log, ForceLog, Tell, Pages, ForcePages, Clear];

    fn plan(steps: &[Step]) -> Plan {
        Plan { steps: steps.to_vec(), n_pages: 3, has_checksum: true, force: Force::Works }
    }

    /// How many disks can be left; in how many the change is half there; in how many it is lost.
    fn count(plan: &Plan) -> [usize; 3] {
        let disks = all_disks(&cuts(plan));
        let with = |fate| disks.iter().filter(|disk| disk.fate(plan) == fate).count();
        [disks.len(), with(Fate::Half), with(Fate::Lost)]
    }

    /// The figures of an independent enumeration in Python, which knows blocks as a list and not as bits.
    #[test]
    fn every_order_leaves_as_many_disks_as_an_independent_count_finds() {
        let table: &[(&str, Plan, [usize; 3])] = &[
            ("in place", plan(IN_PLACE), [9, 6, 0]),
            ("a log without a checksum", Plan { has_checksum: false, ..plan(LOGGED) }, [25, 7, 0]),
            ("a log", plan(LOGGED), [25, 0, 0]),
            ("told before the force", plan(&[Log, Tell, ForceLog, Pages, ForcePages, Clear]), [40, 0, 15]),
            ("pages before the force", plan(&[Log, Pages, ForceLog, Tell, ForcePages, Clear]), [137, 90, 0]),
            ("cleared too early", plan(&[Log, ForceLog, Tell, Pages, Clear, ForcePages]), [32, 6, 1]),
            ("a disk that lies", Plan { force: Force::Lies, ..plan(LOGGED) }, [144, 90, 15]),
            ("a force that fails once", Plan { force: Force::FailsOnce, ..plan(LOGGED) }, [144, 90, 15]),
        ];
        for (name, plan, expected) in table {
            assert_eq!(count(plan), *expected, "{name}");
        }
    }

    /// The same count has 24 disks, 6 of them half changed and 1 without the saved change, where a failed force writes
    /// nothing at all. Here some blocks may have arrived before it.
    #[test]
    fn a_force_that_fails_before_anything_has_arrived_leaves_fewer_disks() {
        let plan = Plan { force: Force::FailsOnce, ..plan(LOGGED) };
        let disks: Vec<Disk> =
            all_disks(&cuts(&plan)).into_iter().filter(|disk| !disk.is_told || disk.log == 0).collect();
        let with = |fate| disks.iter().filter(|disk| disk.fate(&plan) == fate).count();
        assert_eq!([disks.len(), with(Fate::Half), with(Fate::Lost)], [24, 6, 1]);
    }

    #[test]
    fn written_in_place_all_mixtures_are_half_changed() {
        for n_pages in 1..=PAGES_MAX {
            let plan = Plan { n_pages, ..plan(&[Pages]) };
            let n = 1 << n_pages;
            assert_eq!(count(&plan), [n, n - 2, 0], "{n_pages} pages: 2^k disks, and all but two are mixed");
        }
    }

    /// Every way to choose some of the steps and put them in order.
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

    #[test]
    fn an_order_that_forces_the_log_first_and_clears_it_last_is_safe() {
        let mut n_safe = 0;
        orders(&mut Vec::new(), &mut |steps| {
            let place = |step| steps.iter().position(|other| *other == step);
            let is_before = |first, then| place(then).is_none_or(|then| place(first).is_some_and(|at| at < then));
            let is_in_log = |then| is_before(Log, ForceLog) && is_before(ForceLog, then);
            let is_in_place = is_before(Pages, ForcePages);
            let [_, n_half, n_lost] = count(&plan(steps));
            // Pages may be touched only once the log is safe, and the log only be cleared once the pages are.
            let is_cleared_late = is_in_place && is_before(ForcePages, Clear);
            if is_in_log(Pages) && is_in_log(Tell) && is_cleared_late {
                assert_eq!((n_half, n_lost), (0, 0), "{steps:?}");
                n_safe += 1;
            }
            if place(Tell)
                .is_some_and(|tell_at| !steps[..tell_at].iter().any(|step| matches!(step, ForceLog | ForcePages)))
            {
                assert!(n_lost > 0, "nothing was forced before “saved”: {steps:?}");
            }
        });
        assert!(n_safe > 10);
    }
}
