//! Writes the archive from which `static/package.js` makes every package for a learning management system (LMS).
//!
//! ```text
//! catalogue.json       each topic and challenge, with the files that its package needs
//! course.html          the template of the launch pages
//! LICENSE.txt          the site's licence notices
//! course/…             the player's scripts and style sheet
//! site/…               unmodified pages of the site, and everything they refer to
//! ```
//!
//! The browser could fetch the same files from the site. One archive is never a mixture of two releases, and has no
//! page that the host has edited.

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use std::{
    collections::{BTreeMap, BTreeSet},
    io::{Cursor, Write},
    path::Path,
};
use xtask::{
    build::PACKAGES_DIR,
    chunk_table,
    files::{self, file_name},
    first_load::{self, Scope},
    licences,
};
use zip::{CompressionMethod, DateTime, ZipWriter, write::SimpleFileOptions};

/// The archive's name within [`PACKAGES_DIR`].
const ARCHIVE: &str = "files.zip";
const CATALOGUE: &str = "catalogue.json";
const LAUNCH_TEMPLATE: &str = "course.html";
/// The directory of the player's other files within a package.
const PLAYER_DIR: &str = "course/";
/// The directory of the site within a package.
const SITE_DIR: &str = "site/";
/// The route of the protocol editor.
const EDITOR_ROUTE: &str = "write/";
/// The route of the page that plays a lecturer's deck.
const DECK_ROUTE: &str = "cards/";

/// Which files go into which package, by their paths within the archive.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Catalogue {
    /// The player and the licence notices, which every package has.
    common_files: BTreeSet<String>,
    /// What a lecturer's course needs besides the files of all topics.
    deck_files: BTreeSet<String>,
    courses: Vec<Course>,
}

/// A topic or challenge of the prerenderer's listing. The catalogue has its `files` in place of its `needs`.
#[derive(Deserialize, Serialize)]
struct Course {
    id: String,
    #[serde(skip_serializing)]
    needs: Needs,
    #[serde(skip_deserializing)]
    files: BTreeSet<String>,
    /// What only the browser reads.
    #[serde(flatten)]
    details: serde_json::Map<String, serde_json::Value>,
}

#[derive(Deserialize)]
struct Needs {
    /// The routes of the course's pages.
    pages: Vec<String>,
    /// The chunks that its pages load. Each stands for all chunks that it [owns](xtask::chunk_table).
    chunks: Vec<String>,
    /// The file names of the content bundles that its pages fetch.
    bundles: Vec<String>,
}

/// Adds the archive to the finished `site`.
///
/// `player` is the directory of the player's files, `listing` is the prerenderer's course listing, and `chunk_list`
/// has one line per chunk, with its name and its files.
pub fn write(site: &Path, player: &Path, listing: &Path, chunk_list: &str) -> Result<()> {
    let mut courses: Vec<Course> =
        serde_json::from_str(&files::read_to_string(listing)?).context("the course listing is invalid")?;

    let mut entries = BTreeMap::new();
    entries.insert(licences::FILE_NAME.to_owned(), files::read(&site.join(licences::FILE_NAME))?);
    for name in files::list(player)?.into_iter().filter(|name| name != LAUNCH_TEMPLATE) {
        entries.insert(format!("{PLAYER_DIR}{name}"), files::read(&player.join(name))?);
    }
    let common_files = entries.keys().cloned().collect();

    let deck_files = add_site_files(&mut entries, site, page_files(site, DECK_ROUTE)?)?;
    for course in &mut courses {
        course.files = add_site_files(&mut entries, site, course_files(site, course, chunk_list)?)?;
    }

    entries.insert(LAUNCH_TEMPLATE.to_owned(), files::read(&player.join(LAUNCH_TEMPLATE))?);
    entries.insert(CATALOGUE.to_owned(), serde_json::to_vec(&Catalogue { common_files, deck_files, courses })?);
    files::write(&site.join(PACKAGES_DIR).join(ARCHIVE), archive(&entries)?)
}

/// File contents by their paths within the archive.
type Entries = BTreeMap<String, Vec<u8>>;

/// Adds files of the site to `entries`. Returns their paths within the archive.
fn add_site_files(entries: &mut Entries, site: &Path, paths: BTreeSet<String>) -> Result<BTreeSet<String>> {
    let mut added = BTreeSet::new();
    for path in paths {
        let entry = format!("{SITE_DIR}{path}");
        entries.insert(entry.clone(), files::read(&site.join(path))?);
        added.insert(entry);
    }
    Ok(added)
}

/// Returns the files of the site that a course needs.
fn course_files(site: &Path, Course { id, needs, .. }: &Course, chunk_list: &str) -> Result<BTreeSet<String>> {
    let mut paths = chunk_files(&needs.chunks, chunk_list);
    for route in &needs.pages {
        paths.extend(page_files(site, route)?);
    }

    let site_files = files::list(site)?;
    for bundle in &needs.bundles {
        let is_bundle = |path: &&String| first_load::is_content(path) && file_name(path) == bundle;
        paths.extend(site_files.iter().find(is_bundle).cloned());
    }
    let content_count = paths.iter().filter(|path| first_load::is_content(path)).count();
    ensure!(content_count >= needs.bundles.len(), "content bundles are missing for {id}: see its listing");
    Ok(paths)
}

/// Returns the files that the page at `route` may load.
fn page_files(site: &Path, route: &str) -> Result<BTreeSet<String>> {
    let mut paths = first_load::reachable_files(site, &format!("{route}index.html"), Scope::IncludingLazy)?;
    if route == EDITOR_ROUTE {
        // The app starts the script worker at run time, so no page refers to it.
        let is_script_worker = |path: &String| path.contains(&format!("/{}", xtask::wasm::SCRIPT_WORKER_DIR));
        paths.extend(files::list(site)?.into_iter().filter(is_script_worker));
    }
    Ok(paths)
}

/// Returns the files of some chunks, including lazy views such as a lab's tabs, which no page refers to.
fn chunk_files(owners: &[String], chunk_list: &str) -> BTreeSet<String> {
    let is_needed = |chunk: &str| owners.iter().any(|owner| chunk_table::owner(chunk) == Some(owner));
    let lines = chunk_list.lines().filter_map(|line| line.split_once(' '));
    let needed = lines.filter(|(chunk, _)| is_needed(chunk));
    needed.flat_map(|(_, files)| files.split_whitespace().map(str::to_owned)).collect()
}

fn archive(entries: &Entries) -> Result<Vec<u8>> {
    // A fixed timestamp (the format's epoch) and fixed permissions keep the archive reproducible.
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .compression_level(Some(9))
        .last_modified_time(DateTime::default())
        .unix_permissions(0o644);

    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in entries {
        writer.start_file(path, options)?;
        writer.write_all(bytes)?;
    }
    Ok(writer.finish()?.into_inner())
}

#[cfg(test)]
mod tests;
