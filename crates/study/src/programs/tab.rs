//! One tab's copy of a task's saved programs.
//!
//! Every change reads storage first. If another tab has saved a program that this tab has not shown, that program
//! becomes one of the [other versions](SavedProgram::others) before it is overwritten.

use faultline_platform::browser::storage::StorageError;

use super::saved::migrate;
use super::{Program, SavedProgram};
use crate::progress::storage::Storage;

/// A task's saved state, as one tab knows it.
#[derive(Debug, Clone, Default)]
pub struct ProgramTab {
    id: String,
    /// The state, including any changes that could not be saved.
    pub saved: SavedProgram,
    /// The contents of storage when it was last read.
    seen: SavedProgram,
    /// The stored program from which the text in this tab's editor descends.
    base: Option<Program>,
    /// The other version that holds this tab's edits of a program from a link.
    linked_copy: Option<Program>,
    /// Why the last change was not saved.
    pub error: Option<StorageError>,
}

impl ProgramTab {
    /// Loads the task with this id, together with the work that is saved under its `former_ids`.
    pub fn open(storage: &dyn Storage, mut id: String, former_ids: &[String]) -> ProgramTab {
        // If there is no room to move the work, it stays in use where it is.
        if let Some(unmoved) = former_ids.iter().find(|former_id| migrate(storage, former_id, &id).is_err()) {
            id.clone_from(unmoved);
        }

        let saved = SavedProgram::read(storage, &id);
        ProgramTab { id, seen: saved.clone(), base: saved.program.clone(), saved, linked_copy: None, error: None }
    }

    /// Reads what other tabs have saved. Returns their program if it can replace `shown`, the text in the editor,
    /// because that has no unsaved changes.
    pub fn adopt(&mut self, storage: &dyn Storage, shown: &Program, starter: &Program) -> Option<Program> {
        self.refresh(storage);
        let is_saved = self.base.as_ref().unwrap_or(starter) == shown;
        let newer = self.seen.program.clone().filter(|stored| is_saved && stored != shown)?;
        self.base = Some(newer.clone());
        Some(newer)
    }

    /// Saves an edit. Returns whether it displaced another tab's program, which is then one of the other versions.
    pub fn edit(&mut self, storage: &dyn Storage, program: Program) -> bool {
        self.set_program(storage, program, |_, _| {})
    }

    /// Saves an edit of a program from a link as one of the other versions, in place of this tab's last such edit.
    pub fn edit_linked(&mut self, storage: &dyn Storage, program: Program) {
        self.refresh(storage);
        let outdated = self.linked_copy.take();
        self.saved.others.retain(|other| Some(other) != outdated.as_ref());

        // A version that is there already is not this tab's to replace.
        if !self.saved.others.contains(&program) {
            self.saved.keep(program.clone());
            self.linked_copy = Some(program);
        }
        self.save(storage);
    }

    /// Saves a different program. If the current one `is_own_work`, it becomes the previous one, and the previous one
    /// joins the other versions. Returns the same as [`edit`](Self::edit).
    pub fn replace(&mut self, storage: &dyn Storage, program: Program, is_own_work: &dyn Fn(&Program) -> bool) -> bool {
        self.refresh(storage);
        self.saved.others.retain(|other| *other != program);
        self.set_program(storage, program, |saved, replaced| {
            if is_own_work(&replaced)
                && let Some(older) = saved.previous.replace(replaced)
                && ![&saved.program, &saved.previous].into_iter().flatten().any(|kept| *kept == older)
            {
                saved.keep(older);
            }
        })
    }

    /// Exchanges the current program with one of the other versions.
    pub fn switch_to(&mut self, storage: &dyn Storage, version: Program) {
        self.refresh(storage);
        self.saved.others.retain(|other| *other != version);
        self.set_program(storage, version, SavedProgram::keep);
    }

    /// Deletes one of the other versions.
    pub fn delete(&mut self, storage: &dyn Storage, version: &Program) {
        self.refresh(storage);
        self.saved.others.retain(|other| other != version);
        self.save(storage);
    }

    /// Saves that the task is solved.
    pub fn mark_solved(&mut self, storage: &dyn Storage) {
        self.refresh(storage);
        self.saved.is_solved = true;
        self.save(storage);
    }

    /// Saves `program`, and passes the one that it replaces to `on_replaced`, unless another tab wrote that.
    fn set_program(
        &mut self,
        storage: &dyn Storage,
        program: Program,
        on_replaced: impl FnOnce(&mut SavedProgram, Program),
    ) -> bool {
        self.refresh(storage);
        let replaced = self.saved.program.replace(program.clone()).filter(|replaced| *replaced != program);
        let is_conflict = replaced.is_some() && replaced == self.seen.program && replaced != self.base;
        match replaced {
            Some(theirs) if is_conflict => self.saved.keep(theirs),
            Some(own) => on_replaced(&mut self.saved, own),
            None => {}
        }
        self.save(storage);
        if self.error.is_none() {
            self.base.clone_from(&self.seen.program);
        }
        is_conflict
    }

    fn refresh(&mut self, storage: &dyn Storage) {
        let stored = SavedProgram::read(storage, &self.id);
        if stored != self.seen {
            self.saved = stored.clone();
            self.seen = stored;
        }
    }

    fn save(&mut self, storage: &dyn Storage) {
        self.error = self.saved.write(storage, &self.id).err();
        self.seen = SavedProgram::read(storage, &self.id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::FakeStorage;

    fn js(source: &str) -> Program {
        Program::new(source)
    }

    fn stored(disk: &FakeStorage) -> SavedProgram {
        SavedProgram::read(&disk.view(), "a")
    }

    /// Opens two tabs, writes in the second, and returns the first.
    fn older_tab(disk: &FakeStorage) -> ProgramTab {
        let [older, mut newer] = [(); 2].map(|()| ProgramTab::open(&disk.view(), "a".to_owned(), &[]));
        assert!(!newer.edit(&disk.view(), js("newer")));
        older
    }

    #[test]
    fn an_older_tab_keeps_the_newer_program_once() {
        let disk = FakeStorage::default();
        let mut tab = older_tab(&disk);
        assert!(tab.edit(&disk.view(), js("starter ")));
        for source in ["newer", "starter x"] {
            assert!(!tab.edit(&disk.view(), js(source)));
        }
        assert_eq!((stored(&disk).program, stored(&disk).others), (Some(js("starter x")), vec![js("newer")]));
        tab.switch_to(&disk.view(), js("newer"));
        assert_eq!((stored(&disk).program, stored(&disk).others), (Some(js("newer")), vec![js("starter x")]));
        tab.delete(&disk.view(), &js("starter x"));
        assert_eq!(disk.dump(), "[faultline.write.a]\nfaultline-program,2\nnewer");
    }

    #[test]
    fn a_tab_adopts_the_newer_program_unless_it_shows_unsaved_text() {
        let disk = FakeStorage::default();
        let mut tab = older_tab(&disk);
        assert_eq!(tab.adopt(&disk.view(), &js("unsaved"), &js("starter")), None);
        assert_eq!(tab.adopt(&disk.view(), &js("starter"), &js("starter")), Some(js("newer")));
        assert!(!tab.edit(&disk.view(), js("newer still")));
        assert_eq!(stored(&disk).others, []);
    }

    #[test]
    fn solving_and_starting_again_in_an_older_tab_lose_nothing() {
        let disk = FakeStorage::default();
        let mut tab = older_tab(&disk);
        tab.mark_solved(&disk.view());
        assert_eq!((stored(&disk).program, stored(&disk).is_solved), (Some(js("newer")), true));
        assert!(tab.replace(&disk.view(), js("starter"), &|_| true));
        assert_eq!((stored(&disk).others, stored(&disk).is_solved), (vec![js("newer")], true));
    }

    #[test]
    fn replacing_twice_keeps_both_programs() {
        let disk = FakeStorage::default();
        let mut tab = ProgramTab::open(&disk.view(), "a".to_owned(), &[]);
        let is_own = |program: &Program| program.source != "starter";
        for (typed, replacement) in [("mine", "solution"), ("tweaked solution", "starter")] {
            tab.edit(&disk.view(), js(typed));
            tab.replace(&disk.view(), js(replacement), &is_own);
        }
        assert_eq!((stored(&disk).previous, stored(&disk).others), (Some(js("tweaked solution")), vec![js("mine")]));
        tab.edit(&disk.view(), js("third"));
        tab.replace(&disk.view(), js("tweaked solution"), &is_own);
        assert_eq!((stored(&disk).previous, stored(&disk).others), (Some(js("third")), vec![js("mine")]));
    }

    #[test]
    fn a_program_is_not_overwritten_if_there_is_no_room_to_keep_it() {
        let disk = FakeStorage::default();
        let mut tab = older_tab(&disk);
        disk.bytes_max.replace(Some(30));
        for source in ["x", "xy"] {
            tab.edit(&disk.view(), js(source));
            assert_eq!((stored(&disk).program, tab.error), (Some(js("newer")), Some(StorageError::Full)));
        }
        disk.bytes_max.take();
        tab.edit(&disk.view(), js("xyz"));
        assert_eq!((stored(&disk).program, stored(&disk).others), (Some(js("xyz")), vec![js("newer")]));
    }

    #[test]
    fn edits_of_a_linked_program_are_saved_as_one_other_version() {
        let disk = FakeStorage::with(&[
            ("faultline.write.a", "faultline-program,2\nmine"),
            ("faultline.write.a.other.1", "faultline-program,2\nolder"),
        ]);
        let mut tab = ProgramTab::open(&disk.view(), "a".to_owned(), &[]);
        for source in ["old", "older", "older still"] {
            tab.edit_linked(&disk.view(), js(source));
        }
        assert_eq!(stored(&disk).program, Some(js("mine")));
        assert_eq!(stored(&disk).others, [js("older"), js("older still")]);

        tab.replace(&disk.view(), js("older still"), &|_| true);
        assert_eq!((stored(&disk).previous, stored(&disk).others), (Some(js("mine")), vec![js("older")]));
    }

    #[test]
    fn work_under_a_former_id_opens_even_if_there_is_no_room_to_move_it() {
        let disk = FakeStorage::with(&[("faultline.write.former", "faultline-program,2\nmine")]);
        let open = || ProgramTab::open(&disk.view(), "a".to_owned(), &["former".to_owned()]).saved.program;
        disk.bytes_max.replace(Some(10));
        assert_eq!((open(), stored(&disk).program), (Some(js("mine")), None));

        disk.bytes_max.take();
        assert_eq!(open(), Some(js("mine")));
        assert_eq!(disk.dump(), "[faultline.write.a]\nfaultline-program,2\nmine");
    }

    #[test]
    fn without_storage_the_previous_program_stays_in_memory() {
        let disk = FakeStorage { is_blocked: true, ..FakeStorage::default() };
        let mut tab = ProgramTab::open(&disk.view(), "a".to_owned(), &[]);
        tab.edit(&disk.view(), js("mine"));
        assert!(!tab.replace(&disk.view(), js("starter"), &|_| true));
        assert_eq!(tab.saved.previous, Some(js("mine")));
    }
}
