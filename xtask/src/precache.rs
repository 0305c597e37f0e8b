//! Generates the service worker's precache manifest: the files of the offline cache, with their content hashes.
//!
//! The manifest is one line, prepended to `static/root/sw.js`. It has two lists:
//!
//! - `files` are precached on the first visit: the main module, the commonly used chunks, content bundles, scripts,
//!   style sheets and the web app manifest. The only page among them is the app shell, in which the app can
//!   render any route.
//! - `pages` are cached when first requested, and the hash shows whether a cached copy belongs to this build. They are
//!   the prerendered pages and the rarely used chunks ([`chunk_table::is_deferred`]), which returning visitors also prefetch.
//!
//! Downloads (LMS packages, the single-file build), link previews and the embed script are never cached.
//!
//! With a null manifest, the service worker deletes its caches and unregisters. That keeps stale files out of
//! development, and lets a host turn offline support off.

use crate::{
    assets::short_hash,
    chunk_table,
    files::{self, file_name},
    wasm,
};
use anyhow::{Result, ensure};
use std::{collections::BTreeMap, path::Path};

const SERVICE_WORKER: &str = "sw.js";
const APP_SHELL: &str = "shell.html";
const WEB_APP_MANIFEST: &str = "manifest.webmanifest";
const ICONS_DIR: &str = "icons/";
/// Extensions of the cacheable files in `assets/`.
const ASSET_EXTENSIONS: [&str; 7] = [".js", ".css", ".wasm", ".svg", ".bin", ".txt", ".woff2"];

/// Name prefixes of lazy-loaded scripts: the XLSX reader, the QR code generator and the maker of LMS packages.
const DEFERRED_SCRIPTS: [&str; 8] =
    ["workbook-", "fflate-", "numfmt-", "qr-", "package-", "state-", "combined-state-", "answer-keys-"];
/// Name prefixes of the files that belong to one lab: its style sheet, exercises and embed options.
const LAB_FILE_PREFIXES: [&str; 3] = ["looks-", "exercises-", "lab-"];
/// The name prefix of the labs' thumbnails, which pages can do without.
const THUMBNAIL_PREFIX: &str = "thumbnail-";
/// The name prefix of a file that only deferred chunks share.
pub const DEFERRED_PREFIX: &str = "later_";
/// The name prefix of any other file that chunks share.
pub const SHARED_PREFIX: &str = "shared_";

/// Prepends the manifest to the service worker in `site`, or a null manifest unless `enabled` is set.
///
/// `base_path` is the path that `404.html` was built for. The service worker rewrites it to the site's actual path.
pub fn write(site: &Path, base_path: &str, enabled: bool) -> Result<()> {
    let path = site.join(SERVICE_WORKER);
    let script = files::read_to_string(&path)?;
    let manifest = if enabled { manifest(&content_hashes(site)?, base_path) } else { "const SITE = null;\n".into() };
    files::write(&path, manifest + &script)
}

/// Prepends a null manifest to the service worker in `site`, which turns the offline cache off.
pub fn disable(site: &Path) -> Result<()> {
    let enabled = false;
    write(site, "/", enabled)
}

/// Returns the hash of every cacheable file, by path.
fn content_hashes(site: &Path) -> Result<BTreeMap<String, String>> {
    let mut hashes = BTreeMap::new();
    for path in files::list(site)?.into_iter().filter(|path| is_cacheable(path)) {
        ensure!(
            path.is_ascii() && !path.contains(['"', '\\', '%', ' ']),
            "`{path}` would need URL encoding; rename it"
        );
        let hash = short_hash(&files::read(&site.join(&path))?);
        hashes.insert(path, hash);
    }
    Ok(hashes)
}

fn is_cacheable(path: &str) -> bool {
    let is_asset = path.starts_with("assets/") && ASSET_EXTENSIONS.iter().any(|extension| path.ends_with(extension));
    is_page(path) || is_asset || path == WEB_APP_MANIFEST || path.starts_with(ICONS_DIR)
}

fn is_page(path: &str) -> bool {
    path == APP_SHELL || path == "404.html" || file_name(path) == "index.html"
}

/// Returns whether the service worker fetches a file on the first visit.
pub fn is_precached(path: &str) -> bool {
    let name = file_name(path);
    let is_in_worker =
        [wasm::SCRIPT_WORKER_DIR, wasm::JOBS_WORKER_DIR].iter().any(|dir| path.contains(&format!("/{dir}")));
    let is_in_bundle = path.contains("/program-");
    let is_deferred = name.starts_with(DEFERRED_PREFIX)
        // Browsers read the app icons only while they install the app.
        || path.starts_with(ICONS_DIR)
        || name.starts_with(THUMBNAIL_PREFIX)
        || belongs_to_deferred_lab(name)
        || is_in_worker
        || DEFERRED_SCRIPTS.iter().any(|prefix| name.starts_with(prefix))
        || (is_in_bundle && name.strip_suffix(".bin").is_some_and(is_deferred_chunk));
    let is_other_page = path != APP_SHELL && is_page(path);
    is_cacheable(path) && !is_other_page && !is_deferred
}

/// Returns whether the wasm bundle's file with this stem is left out of the first visit's precache.
fn is_deferred_chunk(stem: &str) -> bool {
    let is_main_module = file_name(wasm::PACKED_MAIN_MODULE).strip_suffix(".bin") == Some(stem);
    !is_main_module && !stem.starts_with(SHARED_PREFIX) && chunk_table::is_deferred(stem)
}

/// Returns whether a file is of use only to a lab whose code is deferred.
fn belongs_to_deferred_lab(name: &str) -> bool {
    // The sheets of Solve draw these labs' diagrams.
    const USED_BY_SOLVE: [&str; 2] = ["looks-history", "looks-clocks"];
    let stem = name.split('.').next().unwrap_or_default();
    if USED_BY_SOLVE.contains(&stem) {
        return false;
    }

    LAB_FILE_PREFIXES
        .iter()
        .filter_map(|prefix| stem.strip_prefix(prefix))
        .any(|id| chunk_table::is_lab(id) && chunk_table::is_deferred(id))
}

/// Formats the manifest. Its version is a hash of the other fields, so identical sites get identical service workers.
fn manifest(hashes: &BTreeMap<String, String>, base_path: &str) -> String {
    let (precached, on_demand): (Vec<_>, Vec<_>) = hashes.iter().partition(|(path, _)| is_precached(path));
    let json = |entries: Vec<(&String, &String)>| {
        entries.iter().map(|(path, hash)| format!("\"{path}\":\"{hash}\"")).collect::<Vec<_>>().join(",")
    };
    let fields =
        format!("\"base\":\"{base_path}\",\"files\":{{{}}},\"pages\":{{{}}}", json(precached), json(on_demand));
    format!("const SITE = {{\"version\":\"{}\",{fields}}};\n", short_hash(fields.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::TempDir;

    const FILES: [(&str, &str); 10] = [
        (SERVICE_WORKER, "go();"),
        ("index.html", "home"),
        ("labs/cap/index.html", "lab"),
        ("404.html", "not found"),
        (APP_SHELL, "shell"),
        ("assets/a-1.wasm", "wasm"),
        ("assets/words-1/x.bin", "content"),
        ("icons/icon-192.png", "icon"),
        ("packages/course.zip", "zip"),
        ("faultline.html", "everything"),
    ];

    /// Returns the generated service worker of a site with these files.
    fn service_worker(site_files: &[(&str, &str)], enabled: bool) -> String {
        let site = TempDir::new(site_files);
        write(&site.0, "/base/", enabled).unwrap();
        files::read_to_string(&site.0.join(SERVICE_WORKER)).unwrap()
    }

    #[test]
    fn labs_toml_decides_which_labs_are_precached() {
        let chunks = ["quorum", "quorum_rest", "quorum_search", "flips"];
        assert_eq!(chunks.map(is_deferred_chunk), [false, false, true, true]);
        let files = ["looks-quorum.css", "looks-pages.css", "cards-cap.bin", "looks-flips.css", "exercises-flips.bin"];
        assert_eq!(files.map(|name| is_precached(&format!("assets/words-1/{name}"))), [true, true, true, false, false]);
    }

    #[test]
    fn the_manifest_lists_exactly_the_cacheable_files_with_their_hashes() {
        let text = service_worker(&FILES, true);
        let (manifest, script) = text.split_once('\n').unwrap();
        assert_eq!(script, "go();");
        assert!(manifest.contains("\"base\":\"/base/\""), "{manifest}");
        for path in FILES.map(|(path, _)| path) {
            let is_expected = ![SERVICE_WORKER, "packages/course.zip", "faultline.html"].contains(&path);
            assert_eq!(manifest.contains(&format!("\"{path}\":\"")), is_expected, "{path} in {manifest}");
        }
        // The app shell is the only precached page.
        let (precached, on_demand) = manifest.split_once("\"pages\":").unwrap();
        assert!(precached.contains("\"shell.html\":") && !precached.contains("index.html"), "{precached}");
        assert!(on_demand.contains("\"labs/cap/index.html\":"), "{on_demand}");
        // `printf home | sha256sum`
        assert!(manifest.contains("\"index.html\":\"4ea140588150773c\""), "{manifest}");
    }

    #[test]
    fn unlisted_and_on_demand_chunks_are_deferred() {
        for chunk in
            ["a_new_lab", "a_new_lab_rest", "a_new_lab_static", "teaching", "later_7", "quorum_search", "real_system"]
        {
            assert!(is_deferred_chunk(chunk), "{chunk}");
        }
        for chunk in ["quorum", "quorum_rest", "cap_static", "shared_3", "faultline_bg", "studying"] {
            assert!(!is_deferred_chunk(chunk), "{chunk}");
        }
    }

    #[test]
    fn web_workers_are_cacheable_but_deferred() {
        for file in ["worker/worker.js", "jobs/jobs.js", "jobs/faultline.js", "jobs/jobs.bin"] {
            let path = format!("assets/program-1/{file}");
            assert!(is_cacheable(&path) && !is_precached(&path), "{path}");
        }
    }

    #[test]
    fn the_version_changes_only_with_cacheable_files() {
        let version = |files: &[(&str, &str)]| service_worker(files, true).split('"').nth(3).unwrap().to_string();
        let original = version(&FILES);
        assert_eq!(original, version(&FILES));
        let mut changed = FILES;
        changed[1].1 = "Home";
        assert_ne!(original, version(&changed));
        changed = FILES;
        changed[9].1 = "a different download";
        assert_eq!(original, version(&changed));
    }

    #[test]
    fn a_disabled_cache_gets_a_null_manifest() {
        assert_eq!(service_worker(&FILES, false), "const SITE = null;\ngo();");
    }

    #[test]
    fn rejects_paths_that_need_url_encoding() {
        let site = TempDir::new(&[("icons/an icon.png", "")]);
        let error = content_hashes(&site.0).unwrap_err().to_string();
        assert!(error.contains("`icons/an icon.png` would need URL encoding"), "{error}");
    }
}
