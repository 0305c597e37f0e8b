//! Measures what each chunk loads under a grouping, and lowers the largest excess over an allowance.
//!
//! A grouping minimises a weighted sum, so it may leave any one chunk far over its allowance. Which chunk that is
//! changes with the smallest edit. [`Loads::level`] therefore splits and joins the files of those that are over.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::grouping::{ChunkSet, Module, ModuleGroup};

/// The packed bytes that joining two files saves, because they then compress together.
const JOINING_GAIN: u64 = 700;
/// The most files that are split or joined in one grouping.
const CHANGES_MAX: usize = 300;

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

/// Which of a file's modules a [`Piece`] has.
#[derive(Clone, Copy)]
enum Selection {
    All,
    NeededBy(usize),
    UnneededBy(usize),
}

/// A file or a part of one. A change is judged by these, because copying its modules would be slow.
#[derive(Clone)]
struct Piece {
    file: usize,
    selection: Selection,
    chunks: ChunkSet,
    size: u64,
}

/// A change to a grouping: the files that come, each as its pieces. The files from which those are taken go.
struct Change(Vec<Vec<Piece>>);

impl Selection {
    fn has(self, module: &Module) -> bool {
        match self {
            Selection::All => true,
            Selection::NeededBy(chunk) => module.chunks.contains(chunk),
            Selection::UnneededBy(chunk) => !module.chunks.contains(chunk),
        }
    }
}

impl Change {
    /// Returns the indices of the files that go, in ascending order.
    fn removed(&self) -> BTreeSet<usize> {
        self.0.iter().flatten().map(|piece| piece.file).collect()
    }
}

fn joined_size(pieces: &[Piece]) -> u64 {
    let apart: u64 = pieces.iter().map(|piece| piece.size).sum();
    apart.saturating_sub(JOINING_GAIN * (pieces.len() as u64 - 1))
}

impl<'a> Loads<'a, '_> {
    /// Returns by how many bytes each chunk exceeds its allowance.
    pub fn excesses(&self) -> Vec<u64> {
        self.excesses_of(&self.loaded()).collect()
    }

    /// Returns the bytes that each chunk loads.
    pub fn loaded(&self) -> Vec<u64> {
        let mut loaded = vec![0; self.allowances.len()];
        for file in &self.files {
            file.group.chunks.ones().for_each(|chunk| loaded[chunk] += file.size);
        }
        loaded
    }

    fn excesses_of(&self, loaded: &[u64]) -> impl Iterator<Item = u64> {
        let pairs = loaded.iter().zip(self.allowances);
        pairs.map(|(bytes, allowance)| allowance.map_or(0, |allowance| bytes.saturating_sub(allowance)))
    }

    /// Sums the squares of the excesses, so that one large excess is worse than several small ones.
    fn badness(&self, loaded: &[u64]) -> u64 {
        self.excesses_of(loaded).map(|excess| excess * excess).sum()
    }

    /// Changes the files of the chunks that exceed their allowances, the worst first, for as long as that helps.
    pub fn level(&mut self) {
        for _ in 0..CHANGES_MAX {
            let excesses = self.excesses();
            let mut exceeding: Vec<usize> = (0..excesses.len()).filter(|chunk| excesses[*chunk] > 0).collect();
            exceeding.sort_by_key(|chunk| Reverse(excesses[*chunk]));

            // A chunk that needs all that it loads must not keep the others from being helped.
            let Some(change) = exceeding.into_iter().find_map(|chunk| self.best_change(chunk)) else { return };
            self.apply(&change);
        }
    }

    fn best_change(&self, chunk: usize) -> Option<Change> {
        let before = self.loaded();
        let ranked = self.changes(chunk).into_iter().map(|change| {
            let after = self.loaded_after(&before, &change);
            ((self.badness(&after), after.iter().sum::<u64>()), change)
        });
        let ((badness, _), change) = ranked.min_by_key(|(rank, _)| *rank)?;
        (badness < self.badness(&before)).then_some(change)
    }

    /// Lists the changes after which `chunk` loads fewer files, or fewer modules that it does not need.
    fn changes(&self, chunk: usize) -> Vec<Change> {
        let wholes = (0..self.files.len()).filter_map(|file| self.piece(file, Selection::All));
        let (loaded, others): (Vec<Piece>, Vec<Piece>) = wholes.partition(|whole| whole.chunks.contains(chunk));

        let mut changes = Vec::new();
        for whole in &loaded {
            let later = loaded.iter().filter(|other| other.file > whole.file);
            changes.extend(later.filter_map(|other| Some(Change(vec![self.join(whole, other)?]))));

            let Some(needed) = self.piece(whole.file, Selection::NeededBy(chunk)) else { continue };
            let Some(unneeded) = self.piece(whole.file, Selection::UnneededBy(chunk)) else { continue };
            changes.push(Change(vec![vec![needed.clone()], vec![unneeded.clone()]]));

            // A split costs every chunk that needs both halves a file more, unless one half joins a file that it has.
            let moves = others.iter().filter_map(|other| Some([vec![needed.clone()], self.join(&unneeded, other)?]));
            changes.extend(moves.map(|files| Change(files.into())));
            let kept = loaded.iter().filter(|other| other.file != whole.file);
            let moves = kept.filter_map(|other| Some([vec![unneeded.clone()], self.join(&needed, other)?]));
            changes.extend(moves.map(|files| Change(files.into())));
        }
        changes
    }

    /// Returns some of a file's modules, unless there are none.
    fn piece(&self, file: usize, selection: Selection) -> Option<Piece> {
        let File { group, size } = &self.files[file];
        if let Selection::All = selection {
            return Some(Piece { file, selection, chunks: group.chunks.clone(), size: *size });
        }

        let mut chunks = ChunkSet::new();
        let mut bytes = 0;
        for module in group.modules.iter().filter(|module| selection.has(module)) {
            chunks |= &module.chunks;
            bytes += module.bytes;
        }
        (bytes > 0).then(|| Piece { file, selection, chunks, size: size * bytes / group.bytes + JOINING_GAIN / 2 })
    }

    fn join(&self, one: &Piece, other: &Piece) -> Option<Vec<Piece>> {
        let is_allowed = one.chunks.is_disjoint(self.precached) == other.chunks.is_disjoint(self.precached);
        is_allowed.then(|| vec![one.clone(), other.clone()])
    }

    fn loaded_after(&self, before: &[u64], change: &Change) -> Vec<u64> {
        let mut loaded = before.to_vec();
        for file in change.removed().into_iter().map(|index| &self.files[index]) {
            file.group.chunks.ones().for_each(|chunk| loaded[chunk] -= file.size);
        }
        for pieces in &change.0 {
            let chunks = pieces.iter().fold(ChunkSet::new(), |all, piece| &all | &piece.chunks);
            let size = joined_size(pieces);
            chunks.ones().for_each(|chunk| loaded[chunk] += size);
        }
        loaded
    }

    fn apply(&mut self, change: &Change) {
        let modules_of = |piece: &Piece| {
            let all = self.files[piece.file].group.modules.iter();
            all.filter(|module| piece.selection.has(module)).cloned().collect::<Vec<_>>()
        };
        let file = |pieces: &Vec<Piece>| File {
            group: ModuleGroup::new(pieces.iter().flat_map(modules_of).collect()),
            size: joined_size(pieces),
        };
        let added: Vec<File<'a>> = change.0.iter().map(file).collect();

        for index in change.removed().into_iter().rev() {
            self.files.remove(index);
        }
        self.files.extend(added);
    }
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
