//! Few files for the many pieces into which the program is cut.
//!
//! The splitter makes a module for each set of parts that share code: a hundred parts become two thousand modules, most
//! of them tiny. A page would ask for hundreds of them. So they are merged: modules that the same pages need become
//! one, and a small one is taken along by a page without need rather than asked for by itself.
//!
//! The splitter's own script fetches each module by itself. `xtask/tools/parts.js` takes its place.

use crate::{
    bundle_tools, precache, shell,
    sizes::{about_gzip, gzip},
    wasm::{FOLDER, MAIN, PART_LOADER},
};
use anyhow::{Context, Result, ensure};
use std::{array::from_fn, collections::BTreeMap, fmt::Write as _, fs, path::Path};

/// Which modules each part consists of, by the splitter.
const LIST: &str = "parts.txt";
/// Which modules become one, for the bundler.
const MERGE: &str = "merge.txt";
/// What our script relies on in that of the splitter.
const CONTRACT: [&str; 3] = [
    "return async (callbackIndex, callbackData) =>",
    "sharedImports.__wasm_split.__indirect_function_table.get(callbackIndex)(callbackData, success)",
    "initSync(undefined, undefined)",
];
/// The first loads that packing aims at, with gzip: of any page, of a lab or a page that is read, and of labs that need
/// more. Where parts share much it misses them by up to a tenth, so the tests have [`limits`](crate::size_budget) of their
/// own.
const AIM: u64 = 325_000;
const AIM_OF_LAB: u64 = 305_000;
const LARGER: [(&str, u64); 2] = [("families", 320_000), ("cap", 315_000)];
/// What another request is worth, in bytes before compression.
const REQUEST: u64 = 2_500;
/// What a page loads beside the program, with gzip and without its texts: HTML, style sheet, scripts.
const BESIDE: u64 = 37_500;
/// The texts of the pages that show many, by their part of the program.
const TEXTS: [(&str, u64); 2] = [("reading", 29_500), ("studying", 22_000)];
/// How often the weights are put right.
const ROUNDS: usize = 12;
/// The weight of a byte that a page loads without need: at first, at least, at most, and where nobody waits for the
/// part.
const WEIGHTS: [u64; 4] = [1_000, 1_000, 10_000, 150];
/// What is left of modules once they are merged and packed tightly, in percent of what they weigh behind each other.
const MERGED_PERCENT: u64 = 93;
/// Parts of a lab by how their names end, each with one that is always there before it.
const AFTER: [(&str, &str); 3] = [("_below", ""), ("_living", ""), ("_search", "_below")];

/// Parts of the program, a bit for each.
type Set = u128;

/// Modules that become one.
#[derive(Debug, Clone, PartialEq)]
struct Pack {
    /// The parts that need it.
    parts: Set,
    modules: Vec<String>,
    bytes: u64,
}

/// Puts the modules in a program's folder together; gives the files of each part, a line each.
///
/// # Errors
/// The splitter works otherwise than its version that we know.
pub fn pack(folder: &Path) -> Result<String> {
    let read = |name: &str| fs::read_to_string(folder.join(name)).with_context(|| format!("cannot read {name}"));
    // The splitter's script, and ours with the same name and the same exports.
    let loader = PART_LOADER.replace(FOLDER, "");
    let script = read(&loader)?;
    for part in CONTRACT {
        ensure!(script.contains(part), "the splitter's script has no `{part}`: compare xtask/tools/parts.js with it");
    }
    let list = read(LIST)?;
    let bytes = |module: &str| fs::read(folder.join(module)).with_context(|| format!("cannot read {module}"));
    let (names, packs) = planned(&list, bytes, about_gzip(&bytes(&MAIN.replace(FOLDER, ""))?))?;
    let mut files: BTreeMap<&str, Vec<String>> = names.iter().map(|name| (*name, Vec::new())).collect();
    let mut merge = String::new();
    for (at, pack) in packs.iter().enumerate() {
        let own = (0..names.len()).find(|bit| with_followers(1 << bit, &names) == pack.parts).map(|bit| names[bit]);
        let mut parts = names.iter().enumerate().filter(|(bit, _)| pack.parts & 1 << bit != 0);
        let kind =
            if parts.all(|(_, name)| precache::is_later_part(name)) { precache::SHARED_LATER } else { "shared_" };
        let file = own.map_or_else(|| format!("{kind}{at}.bin"), |name| format!("{name}.bin"));
        writeln!(merge, "{file} {}", pack.modules.join(" "))?;
        for (_, name) in names.iter().enumerate().filter(|(bit, _)| pack.parts & 1 << bit != 0) {
            files.entry(name).or_default().push(file.clone());
        }
    }
    fs::write(folder.join(MERGE), &merge)?;
    let mut cut = shell::command(bundle_tools::path(bundle_tools::CUT)?);
    shell::run(cut.arg("--merge").arg(folder), "merging the program's modules")?;
    for file in merge.lines().filter_map(|line| line.split_whitespace().next()) {
        compress(&folder.join(file))?;
    }
    fs::remove_file(folder.join(LIST))?;
    let template = fs::read_to_string(crate::root().join("xtask/tools/parts.js")).context("cannot read parts.js")?;
    fs::write(folder.join(loader), our_script(&template, &files)?)?;
    Ok(files.iter().map(|(name, files)| format!("{name} {}\n", files.join(" "))).collect())
}

/// The names of the parts, and the files to make. `main` is the size of the main module, with gzip.
fn planned(list: &str, bytes: impl Fn(&str) -> Result<Vec<u8>>, main: u64) -> Result<(Vec<&str>, Vec<Pack>)> {
    let mut names = Vec::new();
    let mut parts_of: BTreeMap<&str, Set> = BTreeMap::new();
    for line in list.lines() {
        let mut words = line.split_whitespace();
        let Some(name) = words.next() else { continue };
        ensure!(names.len() < Set::BITS as usize, "there are more than {} parts", Set::BITS);
        words.for_each(|module| *parts_of.entry(module).or_default() |= 1 << names.len());
        names.push(name);
    }
    let modules: BTreeMap<&str, Vec<u8>> =
        parts_of.keys().map(|module| Ok((*module, bytes(module)?))).collect::<Result<_>>()?;
    let pack = |(module, parts): (&str, Set)| {
        let bytes = modules[module].len() as u64;
        Pack { parts: with_followers(parts, &names), modules: vec![module.to_string()], bytes }
    };
    let packs: Vec<Pack> = parts_of.into_iter().map(pack).collect();
    let room: Vec<Option<u64>> = names.iter().map(|name| room(name, &names, main)).collect();
    let size = |pack: &Pack| {
        about_gzip(&pack.modules.iter().map(|module| &modules[&**module][..]).collect::<Vec<_>>().concat())
            * MERGED_PERCENT
            / 100
    };
    // What a first visit keeps for times without a network takes nothing along of what it does not keep.
    let kept = (0..names.len()).filter(|bit| !precache::is_later_part(names[*bit])).fold(0, |all, bit| all | 1 << bit);
    let packs = fitted(&packs, &room, kept, size);
    Ok((names, packs))
}

/// These parts, and those that come only after one of them: a module that is there costs them nothing.
fn with_followers(mut parts: Set, names: &[&str]) -> Set {
    for (end, before) in AFTER {
        for (bit, lab) in names.iter().enumerate().filter_map(|(bit, name)| Some((bit, name.strip_suffix(end)?))) {
            let first = names.iter().position(|name| name.strip_prefix(lab) == Some(before));
            parts |= first.map_or(0, |first| (parts >> first & 1) << bit);
        }
    }
    parts
}

/// How many bytes with gzip a part may load, so that its pages reach their aims; none for a part that comes
/// when its page can be used already.
fn room(name: &str, names: &[&str], main: u64) -> Option<u64> {
    let is_lab = names.contains(&format!("{name}_picture").as_str());
    let is_late = names.iter().any(|other| name.strip_prefix(other).is_some_and(|rest| rest.starts_with('_')));
    let aim = match name {
        _ if is_lab => LARGER.iter().find(|(lab, _)| *lab == name).map_or(AIM_OF_LAB, |(_, aim)| *aim),
        "opening" | "reading" => AIM_OF_LAB,
        _ => AIM,
    };
    let texts = TEXTS.iter().find(|(part, _)| *part == name).map_or(0, |(_, bytes)| *bytes);
    (!is_late).then(|| (aim - BESIDE - texts).saturating_sub(main).max(1))
}

/// Merges packs so that parts exceed their rooms by as little as can be. What a part loads without need has
/// a weight, which grows with each round in which the part is too full, and falls where there is room. Packs that
/// a `kept` part needs stay apart from the others.
fn fitted(packs: &[Pack], room: &[Option<u64>], kept: Set, size: impl Fn(&Pack) -> u64) -> Vec<Pack> {
    let [first, least, most, late] = WEIGHTS;
    let mut weights: Vec<u64> = room.iter().map(|room| if room.is_some() { first } else { late }).collect();
    let mut best: Option<(u64, Vec<Pack>)> = None;
    for _ in 0..ROUNDS {
        let (at_once, later) = packs.iter().cloned().partition(|pack| pack.parts & kept != 0);
        let found = [merged(at_once, &weights), merged(later, &weights)].concat();
        let sizes: Vec<u64> = found.iter().map(&size).collect();
        let load = |part: usize| -> u64 {
            let own = found.iter().zip(&sizes).filter(|(pack, _)| pack.parts >> part & 1 == 1);
            own.map(|(_, size)| size).sum()
        };
        let mut excess = 0;
        for (part, room) in room.iter().enumerate() {
            let Some(room) = room else { continue };
            let permille = load(part) * 1_000 / room;
            excess += permille.saturating_sub(1_000).pow(2);
            // Each hundredth above its room makes a part weigh a seventh more, but a third at least: rounds are few.
            let least_factor = if permille > 1_000 { 1_333 } else { 600 };
            let factor = (1_000 + 14 * permille).saturating_sub(14_000).clamp(least_factor, 1_800);
            weights[part] = (weights[part] * factor / 1_000).clamp(least, most);
        }
        if best.as_ref().is_none_or(|(least, _)| excess < *least) {
            best = Some((excess, found));
        }
        if excess == 0 {
            break;
        }
    }
    best.map(|(_, packs)| packs).unwrap_or_default()
}

/// Merges packs as long as the requests that this saves are worth more than what parts then load without need.
fn merged(packs: Vec<Pack>, weights: &[u64]) -> Vec<Pack> {
    // The weights of parts are added up millions of times: by bytes, a table for each.
    let sum = |byte: usize, bits: usize| -> u64 {
        let own = weights.iter().skip(8 * byte).take(8).enumerate();
        own.filter(|(bit, _)| bits >> bit & 1 == 1).map(|(_, weight)| weight).sum()
    };
    const N_BYTES: usize = size_of::<Set>();
    let tables: [[u64; 256]; N_BYTES] = from_fn(|byte| from_fn(|bits| sum(byte, bits)));
    let weight = |parts: Set| -> u64 {
        let bytes = parts.to_le_bytes();
        tables.iter().zip(bytes).map(|(table, bits)| table[usize::from(bits)]).sum()
    };
    let gain = |one: &Pack, other: &Pack| {
        let saved = REQUEST * weight(one.parts & other.parts);
        let needless = one.bytes * weight(other.parts & !one.parts) + other.bytes * weight(one.parts & !other.parts);
        saved.checked_sub(needless).filter(|gain| *gain > 0)
    };
    let mut packs: Vec<Option<Pack>> = packs.into_iter().map(Some).collect();
    // The best partner of each pack among those before it.
    let partner = |packs: &[Option<Pack>], at: usize| {
        let one = packs[at].as_ref()?;
        let others = packs[..at].iter().enumerate().filter_map(|(at, other)| Some((gain(one, other.as_ref()?)?, at)));
        others.max()
    };
    let mut partners: Vec<Option<(u64, usize)>> = (0..packs.len()).map(|at| partner(&packs, at)).collect();
    loop {
        let best = partners.iter().enumerate().filter_map(|(one, best)| best.map(|(gain, other)| (gain, one, other)));
        let Some((_, one, other)) = best.max() else { return packs.into_iter().flatten().collect() };
        let (Some(pack), Some(into)) = (packs[one].take(), packs[other].as_mut()) else {
            unreachable!("partners are there")
        };
        into.parts |= pack.parts;
        into.bytes += pack.bytes;
        into.modules.extend(pack.modules);
        for at in 0..packs.len() {
            let has_lost_it = partners[at].is_some_and(|(_, partner)| partner == one || partner == other);
            if at == one || at == other || has_lost_it {
                partners[at] = partner(&packs, at);
            } else if at > other
                && let (Some(own), Some(into)) = (&packs[at], &packs[other])
            {
                partners[at] = partners[at].max(gain(own, into).map(|gain| (gain, other)));
            }
        }
    }
}

/// Compresses a file in its place.
fn compress(path: &Path) -> Result<()> {
    fs::read(path)
        .and_then(|bytes| fs::write(path, gzip(&bytes)))
        .with_context(|| format!("cannot compress {}", path.display()))
}

/// Names each file once: most parts share most of theirs, and every page reads the script.
fn our_script(template: &str, files: &BTreeMap<&str, Vec<String>>) -> Result<String> {
    const PLACE: &str = "const FILES = [];";
    ensure!(template.contains(PLACE), "xtask/tools/parts.js has no `{PLACE}`");
    let mut all: Vec<&String> = Vec::new();
    let mut exports = String::new();
    for (name, files) in files {
        let place = |file| {
            all.iter().position(|known| *known == file).unwrap_or_else(|| {
                all.push(file);
                all.len() - 1
            })
        };
        let places: Vec<usize> = files.iter().map(place).collect();
        writeln!(exports, "export const __wasm_split_load_{name} = part({places:?});")?;
    }
    Ok(template.replace(PLACE, &format!("const FILES = {all:?};")) + &exports)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pack(parts: Set, bytes: u64) -> Pack {
        Pack { parts, modules: vec![format!("{parts:b}")], bytes }
    }

    #[test]
    fn small_modules_that_several_parts_share_stand_together_and_large_ones_alone() {
        let check = |packs: Vec<Pack>, expect: &[&[&str]]| {
            let mut found: Vec<Vec<String>> = merged(packs, &[1, 1, 1]).into_iter().map(|pack| pack.modules).collect();
            found.iter_mut().for_each(|modules| modules.sort());
            found.sort();
            assert_eq!(found, expect);
        };
        check(vec![pack(0b011, 100), pack(0b111, 100)], &[&["11", "111"]]);
        check(vec![pack(0b01, 100_000), pack(0b10, 100_000), pack(0b11, 100_000)], &[&["1"], &["10"], &["11"]]);
        // Parts that share nothing never load each other's code.
        check(vec![pack(0b01, 1), pack(0b10, 1)], &[&["1"], &["10"]]);
    }

    #[test]
    fn what_a_lab_has_loaded_is_there_for_its_later_parts_but_not_for_a_lesson() {
        let names = ["cap", "cap_below", "cap_picture", "cap_search", "raft_below"];
        assert_eq!([0b1, 0b10, 0b100].map(|parts| with_followers(parts, &names)), [0b1011, 0b1010, 0b100]);
    }

    #[test]
    fn a_part_that_is_nearly_full_loads_less_without_need() {
        let packs =
            [pack(0b001, 400_000), pack(0b010, 50_000), pack(0b011, 1_000), pack(0b111, 2_500), pack(0b100, 900)];
        let load = |packs: &[Pack], part: u32| -> u64 {
            packs.iter().filter(|pack| pack.parts >> part & 1 == 1).map(|pack| pack.bytes).sum()
        };
        let found = fitted(&packs, &[Some(403_500), Some(500_000), Some(500_000)], Set::MAX, |pack| pack.bytes);
        assert_eq!(load(&found, 0), 403_500, "{found:?}");
        assert!(found.len() < packs.len(), "requests are spared where there is room: {found:?}");
    }

    #[test]
    fn the_list_tells_which_parts_need_a_module() {
        let (names, packs) =
            planned("a x.wasm y.wasm\nb y.wasm\n", |_| Ok(vec![0; 1_000_000]), 0).expect("all are there");
        assert_eq!(names, ["a", "b"]);
        assert_eq!(packs.iter().map(|pack| pack.parts).collect::<Vec<_>>(), [0b01, 0b11]);
    }

    #[test]
    fn the_script_exports_each_part_by_the_name_that_the_program_imports() {
        let template = fs::read_to_string(crate::root().join("xtask/tools/parts.js")).expect("the script");
        let own = |name: &'static str| (name, vec!["shared_0.bin".to_string(), format!("{name}.bin")]);
        let script = our_script(&template, &BTreeMap::from([own("cap"), own("raft")])).expect("it has the place");
        assert!(script.contains(r#"const FILES = ["shared_0.bin", "cap.bin", "raft.bin"];"#), "{script}");
        assert!(script.ends_with("export const __wasm_split_load_raft = part([0, 2]);\n"), "{script}");
    }
}
