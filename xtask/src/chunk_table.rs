//! The build's view of the app's chunk table, and of the labs in `content/labs.toml`.
//!
//! Every chunk has an *owner*: the row or lab with its name, or the one that it is named after. `quorum` owns
//! `quorum_rest`.

use anyhow::{Result, bail};
use std::{collections::BTreeMap, fs, sync::LazyLock};

macro_rules! chunk_table {
    (
        pages { $($(#[$_doc:meta])* $_variant:ident: $page:ident, $_view:path, precached: $page_flag:literal;)* }
        shared { $($shared:ident: $_users:pat, precached: $shared_flag:literal;)* }
    ) => {
        /// Each row's chunk, and whether it is precached.
        const ROWS: &[(&str, bool)] = &[$((stringify!($page), $page_flag),)* $((stringify!($shared), $shared_flag),)*];
        /// The rows of lazy views, which no page waits for.
        const SHARED: &[&str] = &[$(stringify!($shared),)*];
    };
}

include!("../../src/app/chunks/table.rs");

/// Each lab's id, and whether it is precached. The content build reports any errors in the file.
static LABS: LazyLock<BTreeMap<String, bool>> = LazyLock::new(|| {
    let labs_toml = fs::read_to_string(crate::root().join("content/labs.toml"));
    labs_toml.ok().and_then(|text| parse_labs(&text)).unwrap_or_default()
});

/// The name suffix of the counterexample search, which is deferred in every lab.
const SEARCH_SUFFIX: &str = "_search";

pub fn labs() -> impl Iterator<Item = &'static str> {
    LABS.keys().map(String::as_str)
}

pub fn is_lab(name: &str) -> bool {
    LABS.contains_key(name)
}

/// Returns the name of a chunk's owner.
pub fn owner(chunk: &str) -> Option<&'static str> {
    owning_row(chunk).map(|(name, _)| name)
}

/// Returns whether a chunk is part of some page's first load.
pub fn is_blocking(chunk: &str) -> bool {
    owner(chunk).is_none_or(|owner| owner == chunk) && !SHARED.contains(&chunk)
}

/// Returns whether a chunk is left out of the first visit's precache.
pub fn is_deferred(chunk: &str) -> bool {
    let is_precached = |(name, flag): (&str, bool)| flag && chunk.strip_prefix(name) != Some(SEARCH_SUFFIX);
    !owning_row(chunk).is_some_and(is_precached)
}

/// Fails if a chunk has no owner, because the LMS packages would lack it.
pub fn check_owners(chunks: &[&str]) -> Result<()> {
    if let Some(chunk) = chunks.iter().find(|chunk| owner(chunk).is_none()) {
        bail!("unknown chunk `{chunk}`: name it `<lab or page chunk>_…`, or add it to src/app/chunks/table.rs");
    }
    Ok(())
}

fn owning_row(chunk: &str) -> Option<(&'static str, bool)> {
    let rows = ROWS.iter().copied().chain(LABS.iter().map(|(id, is_precached)| (id.as_str(), *is_precached)));
    let owns = |name: &str| chunk.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('_'));
    // The longest name wins, because one lab's id may start with another's.
    rows.filter(|(name, _)| owns(name)).max_by_key(|(name, _)| name.len())
}

fn parse_labs(labs_toml: &str) -> Option<BTreeMap<String, bool>> {
    let document = toml::de::DeTable::parse(labs_toml).ok()?.into_inner();
    let labs = document.get("lab")?.get_ref().as_array()?.iter().map(|lab| lab.get_ref());
    labs.map(|lab| {
        let is_precached = lab.get("is_kept_at_once").and_then(|flag| flag.get_ref().as_bool()) == Some(true);
        Some((lab.get("id")?.get_ref().as_str()?.to_owned(), is_precached))
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;

    #[test]
    fn a_chunk_belongs_to_the_row_or_lab_that_it_is_named_after() {
        let chunks = ["cap", "single_leader_rest", "studying_player", "real_system"];
        assert_eq!(chunks.map(owner), ["cap", "single_leader", "studying", "real_system"].map(Some));
        assert_eq!(chunks.map(is_blocking), [true, false, false, false]);
        assert!(check_owners(&chunks).is_ok());
        assert!(check_owners(&["capsule"]).unwrap_err().to_string().contains("unknown chunk `capsule`"));
    }

    /// Returns the chunks that a source file names for its lazy views. Those that are macro parameters are left out.
    fn lazy_chunks(source: &str) -> Vec<&str> {
        let names = ["lazy_view! {", "lazy_rest! {"].into_iter().flat_map(|start| {
            source.split(start).skip(1).filter_map(move |declaration| {
                let rest = declaration.split(" =").skip(1).find(|rest| !rest.starts_with('>'))?;
                rest.trim_start().split([':', '(']).next()
            })
        });
        names.filter(|name| !name.starts_with('$')).collect()
    }

    /// Only a split build compiles the names of the chunks.
    #[test]
    fn every_lazy_view_is_in_a_chunk_with_an_owner() {
        let mut source = String::new();
        for folder in ["src", "crates", "labs"].map(|name| crate::root().join(name)) {
            let paths = files::list(&folder).unwrap().into_iter().filter(|path| path.ends_with(".rs"));
            source.extend(paths.map(|path| files::read_to_string(&folder.join(path)).unwrap()));
        }
        let chunks = lazy_chunks(&source);
        assert!(["sharing", "raft_rest", "store_rest"].iter().all(|chunk| chunks.contains(chunk)), "{chunks:?}");
        check_owners(&chunks).unwrap();
    }
}
