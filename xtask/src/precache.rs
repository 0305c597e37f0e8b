//! What the service worker keeps: a list of files and the hashes of their bytes, made from the finished site.
//!
//! `static/root/sw.js` is the program; here it gets the line that it expects before its own. The list has the program
//! with all its parts, the words, scripts and style sheets, the manifest and the icons: everything that any page needs
//! to work. Of the pages only the one without text is fetched at once, because the program can draw every page in it.
//! The others are kept as they are visited; their hashes tell whether they still belong to this build. So are parts of
//! the program that few readers open ([`is_later_part`]), and readers who come back get those unasked. Downloads
//! (packages, the single file), pictures for other sites' previews and what other people's pages load are not kept.
//!
//! A build without a list gets a worker that takes its stores along and goes: for development, where nothing old may
//! stand in the way, and for a host who wants to be rid of it.

use crate::assets::{self, short_hash};
use crate::wasm;
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, fs, path::Path, sync::LazyLock};

/// The worker, at the site's root.
const WORKER: &str = "sw.js";
/// The page without text.
const SHELL: &str = "shell.html";
/// What the page for installing says, and where its pictures are.
const MANIFEST: &str = "manifest.webmanifest";
const ICONS: &str = "icons/";
/// The parts of the program that a first visit keeps, by how their names begin: the pages that readers use, what
/// several parts share, and what a lecture hall sees. All others are kept by readers who come back: the pages for
/// teachers, decks of the reader's own, exams.
const AT_ONCE: [&str; 7] = ["opening", "reading", "studying", "tonight", "progress", "shared_", "hall"];
/// The labs that a first visit keeps, as their rows say. A fault in the rows is told when the texts are built.
static LABS_AT_ONCE: LazyLock<Vec<String>> = LazyLock::new(|| {
    let rows = fs::read_to_string(crate::root().join("content/labs.toml"));
    rows.ok().and_then(|rows| labs_at_once(&rows)).unwrap_or_default()
});
/// How the names of parts end that come once somebody asks for them: what looks for a run which breaks a promise, and
/// what lets people go on writing and reading.
const ASKED_FOR: [&str; 2] = ["_search", "_living"];
/// How the names of scripts begin that are fetched when they are needed: what reads workbooks, and what makes QR codes.
const LATER_SCRIPTS: [&str; 4] = ["workbook-", "fflate-", "numfmt-", "qr-"];
/// How the name of a file begins that only such parts share.
pub const SHARED_LATER: &str = "later_";
/// The kinds of assets that pages work with.
const KINDS: [&str; 7] = [".js", ".css", ".wasm", ".svg", ".bin", ".txt", ".woff2"];

/// Gives the worker in `folder` its list, or what makes it retire.
///
/// `base_path` is where 404.html expects the site: the worker corrects it by where the site turns out to be.
pub fn write(folder: &Path, base_path: &str, is_kept: bool) -> Result<()> {
    let worker = folder.join(WORKER);
    let program = fs::read_to_string(&worker).with_context(|| format!("cannot read {}", worker.display()))?;
    let line = if is_kept { listed(&hashes(folder)?, base_path) } else { "const SITE = null;\n".to_string() };
    fs::write(&worker, line + &program).with_context(|| format!("cannot write {}", worker.display()))
}

/// The hashes of all files that are kept, by path.
fn hashes(folder: &Path) -> Result<BTreeMap<String, String>> {
    let mut hashes = BTreeMap::new();
    for path in assets::files(folder)?.into_iter().filter(|path| has_place(path)) {
        ensure!(
            path.is_ascii() && !path.contains(['"', '\\', '%', ' ']),
            "`{path}` cannot stand in an address as it is"
        );
        let bytes = fs::read(folder.join(&path)).with_context(|| format!("cannot read {path}"))?;
        hashes.insert(path, short_hash(&bytes));
    }
    Ok(hashes)
}

/// Whether a file belongs to what is kept.
fn has_place(path: &str) -> bool {
    let is_asset = path.starts_with("assets/") && KINDS.iter().any(|kind| path.ends_with(kind));
    is_page(path) || is_asset || path == MANIFEST || path.starts_with(ICONS)
}

/// Whether a file is kept before anybody asks for it.
pub fn is_fetched_at_once(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_later = name.starts_with(SHARED_LATER)
        || [wasm::WORKER, wasm::JOBS].iter().any(|folder| path.contains(&format!("/{folder}")))
        || LATER_SCRIPTS.iter().any(|script| name.starts_with(script))
        || name.strip_suffix(".bin").is_some_and(|part| path.contains("/program-") && is_later_part(part));
    has_place(path) && (path == SHELL || !is_page(path)) && !is_later
}

/// Whether a first visit leaves out a part of the program.
pub fn is_later_part(name: &str) -> bool {
    let mut at_once = AT_ONCE.into_iter().chain(LABS_AT_ONCE.iter().map(String::as_str));
    ASKED_FOR.iter().any(|end| name.ends_with(end)) || !at_once.any(|part| name.starts_with(part))
}

fn labs_at_once(rows: &str) -> Option<Vec<String>> {
    let file = toml::de::DeTable::parse(rows).ok()?.into_inner();
    let rows = file.get("lab")?.get_ref().as_array()?.iter().map(|row| row.get_ref());
    let kept = rows.filter(|row| row.get("is_kept_at_once").and_then(|it| it.get_ref().as_bool()) == Some(true));
    kept.map(|row| Some(row.get("id")?.get_ref().as_str()?.to_owned())).collect()
}

/// Whether it is a page of the site, which is kept once it was visited.
fn is_page(path: &str) -> bool {
    path == SHELL || path == "404.html" || path.rsplit('/').next() == Some("index.html")
}

/// The line before the worker. Its version is the hash of the rest, so that equal sites have equal workers.
fn listed(hashes: &BTreeMap<String, String>, base_path: &str) -> String {
    let (files, pages): (Vec<_>, Vec<_>) = hashes.iter().partition(|(path, _)| is_fetched_at_once(path));
    let list = |files: Vec<(&String, &String)>| {
        files.iter().map(|(path, hash)| format!("\"{path}\":\"{hash}\"")).collect::<Vec<_>>().join(",")
    };
    let rest = format!("\"base\":\"{base_path}\",\"files\":{{{}}},\"pages\":{{{}}}", list(files), list(pages));
    format!("const SITE = {{\"version\":\"{}\",{rest}}};\n", short_hash(rest.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_row_of_a_lab_says_whether_a_first_visit_keeps_it() {
        let parts = ["quorum", "quorum_below", "quorum_search", "flips"];
        assert_eq!(parts.map(is_later_part), [false, false, true, true]);
    }
    use crate::build;

    const FILES: [(&str, &str); 10] = [
        (WORKER, "go();"),
        ("index.html", "home"),
        ("labs/cap/index.html", "lab"),
        ("404.html", "lost"),
        (SHELL, "shell"),
        ("assets/a-1.wasm", "wasm"),
        ("assets/words-1/x.bin", "words"),
        ("icons/icon-192.png", "icon"),
        ("packages/course.zip", "zip"),
        ("faultline.html", "everything"),
    ];

    /// The worker of a site with these files.
    fn worker(name: &str, files: &[(&str, &str)], is_kept: bool) -> String {
        let folder = std::env::temp_dir().join(format!("faultline-{name}-{}", std::process::id()));
        build::empty(&folder).expect("a folder");
        for (path, text) in files {
            let path = folder.join(path);
            fs::create_dir_all(path.parent().expect("a parent")).expect("a folder");
            fs::write(path, text).expect("a file");
        }
        write(&folder, "/base/", is_kept).expect("the worker is written");
        let text = fs::read_to_string(folder.join(WORKER)).expect("the worker");
        fs::remove_dir_all(folder).expect("the folder goes");
        text
    }

    #[test]
    fn the_list_has_what_pages_need_with_the_hash_of_its_bytes_and_nothing_else() {
        let text = worker("listed", &FILES, true);
        let (line, program) = text.split_once('\n').expect("two lines");
        assert_eq!(program, "go();");
        assert!(line.contains("\"base\":\"/base/\""), "{line}");
        for path in FILES.map(|(path, _)| path) {
            let is_expected = ![WORKER, "packages/course.zip", "faultline.html"].contains(&path);
            assert_eq!(line.contains(&format!("\"{path}\":\"")), is_expected, "{path} in {line}");
        }
        // Pages are kept once they were visited, except for the one that can show them all.
        let (files, pages) = line.split_once("\"pages\":").expect("a list of pages");
        assert!(files.contains("\"shell.html\":") && !files.contains("index.html"), "{files}");
        assert!(pages.contains("\"labs/cap/index.html\":"), "{pages}");
        // `printf home | sha256sum`
        assert!(line.contains("\"index.html\":\"4ea140588150773c\""), "{line}");
    }

    #[test]
    fn a_lab_that_nobody_has_entered_here_is_kept_later() {
        for part in
            ["a_new_lab", "a_new_lab_below", "a_new_lab_picture", "teaching", "later_7", "quorum_search", "cap_living"]
        {
            assert!(is_later_part(part), "{part}");
        }
        for part in ["quorum", "quorum_below", "cap_picture", "shared_3", "studying"] {
            assert!(!is_later_part(part), "{part}");
        }
    }

    #[test]
    fn the_programs_of_workers_are_kept_later() {
        for file in ["worker/worker.js", "jobs/jobs.js", "jobs/faultline.js", "jobs/jobs.bin"] {
            let path = format!("assets/program-1/{file}");
            assert!(has_place(&path) && !is_fetched_at_once(&path), "{path}");
        }
    }

    #[test]
    fn the_version_follows_the_bytes() {
        let version = |files: &[(&str, &str)], name: &str| {
            worker(name, files, true).split('"').nth(3).expect("a version").to_string()
        };
        let mut other = FILES;
        other[1].1 = "Home";
        let first = version(&FILES, "first");
        assert_eq!(first, version(&FILES, "again"));
        assert_ne!(first, version(&other, "other"));
        other = FILES;
        other[9].1 = "something else that is not kept";
        assert_eq!(first, version(&other, "unkept"));
    }

    #[test]
    fn without_a_list_the_worker_retires() {
        assert_eq!(worker("retired", &FILES, false), "const SITE = null;\ngo();");
    }

    #[test]
    fn a_path_that_would_be_encoded_is_refused() {
        let folder = std::env::temp_dir().join(format!("faultline-odd-{}", std::process::id()));
        build::empty(&folder).expect("a folder");
        fs::create_dir_all(folder.join("icons")).expect("a folder");
        fs::write(folder.join("icons/an icon.png"), "").expect("a file");
        let error = hashes(&folder).expect_err("it has a space").to_string();
        assert!(error.contains("`icons/an icon.png` cannot stand"), "{error}");
        fs::remove_dir_all(folder).expect("the folder goes");
    }
}
