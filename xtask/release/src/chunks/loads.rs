//! Measures what each chunk loads under a grouping, and lowers the largest excess over an allowance.
//!
//! A grouping minimises a weighted sum, so it may leave any one chunk far over its allowance. Which chunk that is
//! changes with the smallest edit. [`Loads::level`] therefore splits and joins the files of whichever is worst.

use super::grouping::{ChunkSet, ModuleGroup};

/// The packed bytes that joining two files saves, because they then compress together.
const JOINING_GAIN: u64 = 700;
/// The most files that are split or joined in one grouping.
const CHANGES_MAX: usize = 100;

/// A group of modules, with the packed size of its file.
#[derive(Clone)]
pub struct File<'a> {
    pub group: ModuleGroup<'a>,
    pub size: u64,
}

/// A grouping, and what the chunks may load.
pub struct Loads<'a, 'b> {
    pub files: Vec<File<'a>>,
    /// The packed bytes that each chunk may load, if there is a limit.
    pub allowances: &'b [Option<u64>],
    /// A file that one of these chunks loads is never joined with one that none of them loads.
    pub precached: &'b ChunkSet,
}

/// A change to a grouping: the indices of the files that go, and the files that come.
struct Change<'a> {
    removed: Vec<usize>,
    added: Vec<File<'a>>,
}

impl<'a> Loads<'a, '_> {
    /// Returns by how many bytes each chunk exceeds its allowance.
    pub fn excesses(&self) -> Vec<u64> {
        self.excesses_of(self.files.iter())
    }

    fn excesses_of<'f>(&self, files: impl Iterator<Item = &'f File<'f>>) -> Vec<u64> {
        let mut loaded = vec![0; self.allowances.len()];
        for file in files {
            file.group.chunks.ones().for_each(|chunk| loaded[chunk] += file.size);
        }

        let pairs = loaded.into_iter().zip(self.allowances);
        pairs.map(|(bytes, allowance)| allowance.map_or(0, |allowance| bytes.saturating_sub(allowance))).collect()
    }

    /// Changes the files of the chunk with the largest excess, for as long as that helps.
    pub fn level(&mut self) {
        for _ in 0..CHANGES_MAX {
            let Some(Change { removed, added }) = self.best_change() else { return };
            for index in removed.into_iter().rev() {
                self.files.remove(index);
            }
            self.files.extend(added);
        }
    }

    fn best_change(&self) -> Option<Change<'a>> {
        let excesses = self.excesses();
        let chunk = (0..excesses.len()).max_by_key(|chunk| excesses[*chunk])?;
        let loaded: Vec<usize> =
            (0..self.files.len()).filter(|index| self.files[*index].group.chunks.contains(chunk)).collect();

        let mut changes: Vec<Change> = loaded.iter().filter_map(|index| self.split(*index, chunk)).collect();
        for (nth, first) in loaded.iter().enumerate() {
            changes.extend(loaded[nth + 1..].iter().filter_map(|second| self.join(*first, *second)));
        }

        let ranked = changes.into_iter().map(|change| (largest_first(self.excesses_after(&change)), change));
        let (after, change) = ranked.min_by(|(one, _), (other, _)| one.cmp(other))?;
        (after < largest_first(excesses)).then_some(change)
    }

    fn excesses_after(&self, change: &Change) -> Vec<u64> {
        let kept = self.files.iter().enumerate().filter(|(index, _)| !change.removed.contains(index));
        self.excesses_of(kept.map(|(_, file)| file).chain(&change.added))
    }

    /// Moves the modules that `chunk` does not need into a file of their own, if there are any.
    fn split(&self, index: usize, chunk: usize) -> Option<Change<'a>> {
        let whole = &self.files[index];
        let modules = whole.group.modules.iter().cloned();
        let (needed, unneeded): (Vec<_>, Vec<_>) = modules.partition(|module| module.chunks.contains(chunk));
        if unneeded.is_empty() {
            return None;
        }

        let parts = [needed, unneeded].map(ModuleGroup::new).map(|group| {
            let size = whole.size * group.bytes / whole.group.bytes + JOINING_GAIN / 2;
            File { group, size }
        });
        Some(Change { removed: vec![index], added: parts.into() })
    }

    fn join(&self, first: usize, second: usize) -> Option<Change<'a>> {
        let [one, other] = [first, second].map(|index| &self.files[index]);
        if one.group.chunks.is_disjoint(self.precached) != other.group.chunks.is_disjoint(self.precached) {
            return None;
        }

        let group = ModuleGroup::new([&one.group.modules[..], &other.group.modules].concat());
        let size = (one.size + other.size).saturating_sub(JOINING_GAIN);
        Some(Change { removed: vec![first, second], added: vec![File { group, size }] })
    }
}

/// Orders excesses so that comparing two lists compares their worst chunks first.
fn largest_first(mut excesses: Vec<u64>) -> Vec<u64> {
    excesses.sort_unstable_by(|a, b| b.cmp(a));
    excesses
}

#[cfg(test)]
mod tests {
    use super::super::grouping::Module;
    use super::*;

    /// Levels files of modules, each given by its chunks and its size. Returns the excesses and the number of files.
    fn levelled(files: &[&[(usize, u64)]], allowances: [u64; 2], precached: usize) -> (Vec<u64>, usize) {
        let set = |bits| ChunkSet::with_capacity_and_blocks(2, [bits]);
        let file = |modules: &&[(usize, u64)]| {
            let modules = modules.iter().map(|&(bits, bytes)| Module { name: "", chunks: set(bits), bytes });
            let group = ModuleGroup::new(modules.collect());
            File { size: group.bytes, group }
        };

        let files = files.iter().map(file).collect();
        let mut loads = Loads { files, allowances: &allowances.map(Some), precached: &set(precached) };
        loads.level();
        (loads.excesses(), loads.files.len())
    }

    #[test]
    fn a_file_is_split_only_for_a_chunk_over_its_allowance() {
        let mixed: &[&[_]] = &[&[(0b11, 10_000), (0b10, 5_000)]];
        assert_eq!(levelled(mixed, [12_000, 20_000], 0b11), (vec![0, 0], 2));
        assert_eq!(levelled(mixed, [15_000, 20_000], 0b11), (vec![0, 0], 1));
    }

    #[test]
    fn files_are_joined_if_the_other_chunks_have_room_and_the_precache_gains_no_code() {
        let apart: &[&[_]] = &[&[(0b11, 10_000)], &[(0b01, 5_000)]];
        assert_eq!(levelled(apart, [14_500, 20_000], 0b11), (vec![0, 0], 1));
        assert_eq!(levelled(apart, [14_500, 10_000], 0b11), (vec![500, 0], 2));
        assert_eq!(levelled(apart, [14_500, 20_000], 0b10), (vec![500, 0], 2));
    }
}
