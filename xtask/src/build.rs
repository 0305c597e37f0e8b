//! The build pipeline behind `cargo xtask build`.
//!
//! 1. [`wasm`] compiles the app and its workers, splits the app into chunks and optimises the result.
//!    `xtask/release` merges and packs the chunks.
//! 2. `static/` and the HTML template are added, [`minify`] lowers the scripts and style sheets for older browsers,
//!    and [`assets`] gives each file a content-hashed name.
//! 3. The native `faultline pages` command prerenders every route and writes the content bundles, and
//!    `faultline-previews` renders the link preview images.
//! 4. [`precache`] writes the service worker's manifest, and `xtask/release` the files for the LMS packages and the
//!    self-contained HTML file.
//! 5. [`verify_site`] checks every page, and the finished site replaces `dist/`.
//!
//! Everything happens in a [`WorkDir`] until the last step, so a failed build leaves the previous site in place. A
//! development build skips splitting, optimisation, minification, previews, the offline cache and the downloads.

use crate::{
    assets,
    build_info::{self, HostDetails},
    content, editor, files, first_load, gzip, licences, minify, native_tools, precache, setup, shell, size_ceilings,
    styles, verify_site, wasm,
};
use anyhow::{Result, ensure};
use std::{
    path::{Path, PathBuf},
    time::Instant,
};

/// The parent of all intermediate site files, relative to the repository's root.
pub const WORK_DIR: &str = "target/site";
/// The directory of the files for the LMS packages, relative to the site's root.
pub const PACKAGES_DIR: &str = "packages";
/// The whole site in one file, relative to the site's root.
pub const SINGLE_FILE: &str = "faultline.html";
/// The source of the HTML template. Its URLs are root-relative, as `trunk serve` requires.
const TEMPLATE: &str = "index.html";
/// Where the template's preloads go. The prerenderer adds each page's own, and explains the position.
const PRELOADS_MARKER: &str = "<!-- preloads -->";

/// The kind of site to build.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mode {
    /// Fast to build and slow to load.
    Development,
    /// Optimised and code-split: each page lazy-loads the chunks it needs.
    Release,
    /// A release without code splitting. Pages load more wasm, but the build does not depend on the splitter.
    Unsplit,
}

impl Mode {
    pub fn is_dev(self) -> bool {
        self == Mode::Development
    }

    pub fn is_split(self) -> bool {
        self == Mode::Release
    }
}

/// The options of `cargo xtask build`.
#[derive(Debug, PartialEq)]
pub struct Options {
    pub mode: Mode,
    /// The site's path on its host. Only the fallback pages, such as `404.html`, depend on it.
    pub base_path: String,
    /// The public URL of the site's root, which link previews need.
    pub site_url: Option<String>,
    /// Whether the service worker precaches a release. If not, it clears any existing cache and unregisters.
    pub offline_cache: bool,
    /// Whether a release includes the files for the LMS packages.
    pub lms_packages: bool,
    /// What the About page says about the host.
    pub host: HostDetails,
    /// The directory that the finished site replaces.
    pub out_dir: PathBuf,
}

impl Options {
    /// Returns the defaults: a complete site in `dist/`, for the root of a host.
    pub fn new(mode: Mode) -> Options {
        let out_dir = crate::root().join("dist");
        let host = HostDetails::default();
        Options { mode, base_path: "/".into(), site_url: None, offline_cache: true, lms_packages: true, host, out_dir }
    }
}

/// The directory for one build's intermediate files. Builds that may run concurrently use different ones.
pub struct WorkDir(PathBuf);

impl From<PathBuf> for WorkDir {
    fn from(path: PathBuf) -> WorkDir {
        WorkDir(path)
    }
}

impl WorkDir {
    pub fn new(name: &str) -> WorkDir {
        WorkDir(crate::root().join(WORK_DIR).join(name))
    }

    pub fn join(&self, path: &str) -> PathBuf {
        self.0.join(path)
    }

    /// Returns the directory of the wasm bundle, the static files and the template before hashing.
    pub fn sources(&self) -> PathBuf {
        self.join("sources")
    }

    /// Returns the directory in which the site is assembled.
    pub fn staging(&self) -> PathBuf {
        self.join("staging")
    }

    /// Returns the file in which the prerenderer lists each course's pages, for the LMS packages.
    pub fn course_listing(&self) -> PathBuf {
        self.join("courses.json")
    }

    /// Returns the file that has one line per chunk, with its name and its files.
    pub fn chunk_list(&self) -> PathBuf {
        self.join("parts.txt")
    }

    /// Returns the directory in which the prerenderer describes each link preview image.
    fn preview_inputs(&self) -> PathBuf {
        self.join("previews")
    }

    /// Moves the staged site to `out_dir`.
    pub fn publish(&self, out_dir: &Path) -> Result<()> {
        files::replace_dir(&self.staging(), out_dir, &self.join("backup"))
    }
}

/// Builds the site and, for a release, prints its sizes.
pub fn run(options: &Options) -> Result<()> {
    let start = Instant::now();
    build_site(options, &WorkDir::new("dist"))?;
    // Only the tests enforce the ceilings, because another compiler version may need a few more bytes.
    if !options.mode.is_dev()
        && let Some(violations) = size_ceilings::report(&options.out_dir)?
    {
        println!("note: {violations:#}");
    }
    if options.site_url.is_none() {
        println!("note: without `--site-url`, link previews on other sites cannot embed a lab");
    }
    println!("Built dist/ in {}", shell::format_duration(start.elapsed()));
    Ok(())
}

/// Returns the path of `dist/`, or an error if it contains no site.
pub fn existing_dist() -> Result<PathBuf> {
    let dist = crate::root().join("dist");
    ensure!(dist.join("index.html").exists(), "dist/ contains no site; build one with `cargo xtask build`");
    Ok(dist)
}

/// Runs the whole pipeline.
pub fn build_site(options: &Options, work: &WorkDir) -> Result<()> {
    setup::prepare_build(options.mode)?;
    content::compile(work)?;
    let tools = native_tools::compile_in_background(options.mode, native_tools::for_mode(options.mode));
    wasm::build(work, options.mode)?;
    tools.wait()?;
    assemble(options, work)
}

/// Merges and packs the chunks of a split build. Returns the chunk list, which is empty for any other build.
fn merge_chunks(mode: Mode, work: &WorkDir) -> Result<String> {
    if !mode.is_split() {
        return Ok(String::new());
    }
    shell::progress("Merging the chunks");
    native_tools::release_step("chunks", &work.0)?;
    files::read_to_string(&work.chunk_list())
}

/// Runs the rest of the pipeline after [`wasm::build`]. The [`native_tools`] must have been compiled.
pub fn assemble(options: &Options, work: &WorkDir) -> Result<()> {
    let staging = work.staging();
    let chunk_list = merge_chunks(options.mode, work)?;
    let is_release = !options.mode.is_dev();
    let mut site = stage_assets(options.mode, work)?;
    site.template = hide_links(&site.template, &omitted_features(options));

    // Make the paths relative to the site's root: `quorum assets/program-…/quorum.bin …`.
    let chunk_list = chunk_list.replace(' ', &format!(" {}", site.bundle_dir));
    prerender(&site.template, &chunk_list, work, options)?;
    if is_release {
        compress_content_bundles(&staging)?;
        render_previews(work)?;
    }
    precache::write(&staging, &options.base_path, options.offline_cache && is_release)?;

    if is_release {
        build_downloads(options, work)?;
    }
    // Pages link to the single file, although a development bundle is too large for one.
    let omitted: &[&str] = if is_release { &[] } else { &[SINGLE_FILE] };
    verify_site::verify(&staging, &options.base_path, omitted)?;
    work.publish(&options.out_dir)
}

/// Builds the files for the LMS packages, and the single file.
fn build_downloads(options: &Options, work: &WorkDir) -> Result<()> {
    if options.lms_packages {
        shell::progress("Collecting the files for the LMS packages");
        native_tools::release_step("lms", &work.0)?;
    }

    shell::progress("Building the single-file version");
    native_tools::release_step("single-file", &work.0)
}

/// Returns the names of what a build leaves out, for [`hide_links`].
fn omitted_features(options: &Options) -> Vec<&'static str> {
    let features = [("courses", options.lms_packages), ("offline", options.offline_cache)];
    let omitted = features.into_iter().filter(|(_, is_wanted)| !is_wanted || options.mode.is_dev());
    omitted.map(|(name, _)| name).collect()
}

/// Marks a page so that `teach.css` hides what the site omits: `courses`, the `offline` cache, or all `downloads`.
pub fn hide_links(page: &str, omitted: &[&str]) -> String {
    if omitted.is_empty() {
        return page.to_owned();
    }
    page.replacen("<html ", &format!("<html data-without=\"{}\" ", omitted.join(" ")), 1)
}

/// Adds the static files to the wasm bundle, and writes all assets to a new staging directory under hashed names.
pub fn stage_assets(mode: Mode, work: &WorkDir) -> Result<assets::HashedSite> {
    let sources = work.sources();
    copy_static_files(&sources, mode)?;
    files::write(&sources.join(TEMPLATE), template(mode)?)?;
    if !mode.is_dev() {
        minify::run(&sources)?;
    }
    shell::progress("Hashing assets");
    let site = assets::hash_dir(&sources)?;
    // An imported style sheet looks unreferenced, because esbuild has inlined it.
    for path in site.unreferenced.iter().filter(|path| !mode.is_dev() && !path.ends_with(".css")) {
        shell::progress(format!("  omitting {path}: nothing refers to it"));
    }
    files::recreate_dir(&work.staging())?;
    site.write_files(&work.staging())?;
    Ok(site)
}

/// Derives the template for all pages from the page that `trunk serve` uses.
///
/// URLs become relative, so that the site works under any path, and `boot.js` replaces Trunk's loader. A split build
/// drops the combined lab style sheet, because each lab's styles load with its chunk.
fn template(mode: Mode) -> Result<String> {
    let page = files::read_to_string(&crate::root().join(TEMPLATE))?;
    let is_dropped =
        |line: &str| line.contains("data-trunk") || mode.is_split() && line.contains(styles::COMBINED_SHEET);
    let lines = page.split_inclusive('\n').filter(|line| !is_dropped(line));
    let page = lines.collect::<String>().replace("=\"/", "=\"./");
    let glue = wasm::GLUE;
    let main = if mode.is_split() { wasm::PACKED_MAIN_MODULE } else { wasm::MAIN_MODULE };
    // The glue imports the chunk loader. Preloading both saves a round trip.
    let scripts = [glue].into_iter().chain(mode.is_split().then_some(wasm::CHUNK_LOADER));
    let preloads: String = scripts.map(|path| format!("<link rel=\"modulepreload\" href=\"./{path}\">")).collect();
    let boot = format!(
        "{preloads}\
         <link rel=\"preload\" href=\"./{main}\" as=\"fetch\" crossorigin>\
         <script type=\"module\" src=\"./static/boot.js\" data-js=\"./{glue}\" data-wasm=\"./{main}\" \
         data-wasm-bytes=\"0\"></script>{PRELOADS_MARKER}"
    );
    Ok(page.replace(PRELOADS_MARKER, &boot))
}

/// Copies `static/`, and adds the labs' style sheets, the combined licence file and the vendored npm modules.
pub fn copy_static_files(sources: &Path, mode: Mode) -> Result<()> {
    let from = crate::root().join("static");
    let to = sources.join("static");
    let is_copied =
        |path: &String| !path.starts_with(licences::FONT_LICENCE_PREFIX) && !path.starts_with(editor::EDITOR_SOURCES);
    for path in files::list(&from)?.into_iter().filter(is_copied) {
        files::copy(&from.join(&path), &to.join(&path))?;
    }
    styles::gather(&crate::root(), &sources.join(styles::DIR))?;
    licences::write(&to.join("root"), mode)?;
    for (name, file) in setup::vendored_modules() {
        files::copy(&file, &to.join(format!("{name}.js")))?;
    }
    Ok(())
}

/// Writes every page and the content files to the staging directory.
pub fn prerender(template: &str, chunk_list: &str, work: &WorkDir, options: &Options) -> Result<()> {
    shell::progress("Prerendering pages");
    let template_file = work.join("template.html");
    let chunk_list_file = work.chunk_list();
    files::write(&template_file, build_info::stamp(template, &options.host))?;
    files::write(&chunk_list_file, chunk_list)?;
    let mut command = native_tools::command(native_tools::PRERENDERER);
    command.arg("pages").arg("--template").arg(template_file).arg("--chunks").arg(chunk_list_file);
    command.arg("--out").arg(work.staging()).args(["--base-path", &options.base_path]);
    command.arg("--courses").arg(work.course_listing());
    if options.mode.is_split() {
        command.arg("--stylesheets").arg(work.sources().join(styles::DIR).join(styles::CHUNKS_DIR));
    }
    if !options.mode.is_dev() {
        files::recreate_dir(&work.preview_inputs())?;
        command.arg("--previews").arg(work.preview_inputs());
    }
    if let Some(url) = &options.site_url {
        command.args(["--site-url", url]);
    }
    shell::run(&mut command, "prerendering")
}

/// Gzips the binary content bundles, because many hosts do not compress unknown file types. The app detects gzip.
fn compress_content_bundles(site: &Path) -> Result<()> {
    let is_bundle = |path: &&String| first_load::is_content(path) && path.ends_with(".bin");
    files::list(site)?.iter().filter(is_bundle).try_for_each(|path| gzip::compress_in_place(&site.join(path)))
}

/// Renders the Open Graph images.
fn render_previews(work: &WorkDir) -> Result<()> {
    shell::progress("Rendering link preview images");
    let mut command = native_tools::command(native_tools::PREVIEW_RENDERER);
    // The renderer needs the sheets as they were written, and those in the sources have been lowered.
    let sheets = work.join("styles");
    styles::gather(&crate::root(), &sheets)?;
    command.arg("--styles").arg(sheets);
    command.arg("--pages").arg(work.preview_inputs()).arg("--out").arg(work.staging().join(first_load::PREVIEWS_DIR));
    shell::run(&mut command, "rendering link preview images")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_names_the_features_that_its_build_omits() {
        let page = |options: &Options| hide_links("<html lang>", &omitted_features(options));
        let release = Options::new(Mode::Release);
        assert_eq!(page(&release), "<html lang>");
        assert_eq!(page(&Options { offline_cache: false, ..release }), r#"<html data-without="offline" lang>"#);
        assert_eq!(page(&Options::new(Mode::Development)), r#"<html data-without="courses offline" lang>"#);
    }

    #[test]
    fn the_template_boots_the_app_and_has_only_relative_urls() {
        let template = template(Mode::Release).unwrap();
        for text in ["src=\"./static/boot.js\"", "data-js=\"./program/faultline.js\"", "href=\"./static/css/site.css\""]
        {
            assert!(template.contains(text), "{text} in {template}");
        }
        for text in ["=\"/", "data-trunk", styles::COMBINED_SHEET] {
            assert!(!template.contains(text), "{text} in {template}");
        }
    }
}
