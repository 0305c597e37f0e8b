//! Builds packages for a learning management system (LMS): SCORM 1.2, SCORM 2004 and cmi5.
//!
//! ```text
//! imsmanifest.xml      the manifest (cmi5.xml in a cmi5 package)
//! cap.html             a topic's launch page: the player, with the topic's data inlined
//! LICENSE.txt          the site's licence notices
//! course/…             the player's scripts and style sheet
//! site/…               unmodified pages of the site, and everything they refer to
//! ```
//!
//! A topic's package contains that topic's pages and the labs they link to. [`package`] lists the packages and the
//! items in each.
//!
//! Packages are reproducible: entries are sorted and timestamps are fixed. Each file is compressed only once, however
//! many packages contain it.
//!
//! The `.xsd` schemas that the SCORM conformance tests expect next to the manifest are omitted. No LMS reads them, and
//! we may not redistribute them.

mod listing;
mod manifest;
mod package;
mod zip;

use anyhow::{Context, Result, ensure};
use listing::Course;
use package::{Item, Package};
use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
    path::Path,
};
use xtask::{
    build::PACKAGES_DIR,
    chunk_table,
    files::{self, file_name},
    first_load::{self, Scope},
    licences,
    shell::progress,
    sizes::kilobytes,
};
use zip::ZipPool;

/// The route of the protocol editor.
const EDITOR_ROUTE: &str = "write/";
/// The page that plays a lecturer's deck.
const DECK_PAGE: &str = "cards/index.html";
/// The player's HTML template.
const LAUNCH_TEMPLATE: &str = "course.html";
/// The directory of the player's other files within a package.
const PLAYER_DIR: &str = "course/";
/// The directory of the site within a package.
const SITE_DIR: &str = "site/";

/// The protocol between a package and the LMS.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Standard {
    /// SCORM 1.2.
    Scorm12,
    /// SCORM 2004, 4th edition.
    Scorm2004,
    /// cmi5, a profile of xAPI.
    Cmi5,
}

impl Standard {
    const ALL: [Standard; 3] = [Standard::Scorm12, Standard::Scorm2004, Standard::Cmi5];

    /// Returns the identifier used in package names and by the player.
    fn id(self) -> &'static str {
        match self {
            Standard::Scorm12 => "scorm12",
            Standard::Scorm2004 => "scorm2004",
            Standard::Cmi5 => "cmi5",
        }
    }

    /// Returns the player's CSP `connect-src`. SCORM talks to a JavaScript object in a parent window, whereas xAPI
    /// sends requests to an endpoint given at launch.
    fn connect_src(self) -> &'static str {
        match self {
            Standard::Scorm12 | Standard::Scorm2004 => "'none'",
            Standard::Cmi5 => "https: http:",
        }
    }
}

/// Adds all packages to the finished `site`.
///
/// `player` is the directory of the player's files, `listing` is the prerenderer's course listing, and `chunk_list`
/// names each chunk's files.
pub fn write(site: &Path, player: &Path, listing: &Path, chunk_list: &str) -> Result<()> {
    let text = files::read_to_string(listing)?;
    let courses = listing::parse(&text)?;
    let mut packager = Packager::new(site, player, chunk_list)?;
    let dir = site.join(PACKAGES_DIR);
    let mut package_count = 0;
    let mut total_bytes = 0;
    for standard in Standard::ALL {
        for package in package::all(standard, &courses) {
            let name = format!("faultline-{}{}.zip", standard.id(), package.name_suffix);
            let bytes = packager.archive(standard, &package).with_context(|| format!("cannot build {name}"))?;
            package_count += 1;
            total_bytes += bytes.len() as u64;
            files::write(&dir.join(&name), bytes)?;
        }
    }
    progress(format!("  {package_count} packages, {} in total", kilobytes(total_bytes)));
    Ok(())
}

/// The inputs and the compression cache shared by all packages.
struct Packager<'a> {
    site: &'a Path,
    /// One line per chunk, with its name and its files.
    chunk_list: &'a str,
    /// The contents of [`LAUNCH_TEMPLATE`].
    template: String,
    /// The paths of the files that every package contains: the player's other files and the licence notices.
    common_files: Vec<String>,
    /// The results of [`Packager::site_files`], since each course is in several packages.
    files_by_course: BTreeMap<String, BTreeSet<String>>,
    pool: ZipPool,
}

impl Packager<'_> {
    fn new<'a>(site: &'a Path, player: &Path, chunk_list: &'a str) -> Result<Packager<'a>> {
        let mut pool = ZipPool::default();
        pool.add(licences::FILE_NAME, &files::read(&site.join(licences::FILE_NAME))?)?;
        let mut paths = vec![licences::FILE_NAME.to_owned()];
        let template = files::read_to_string(&player.join(LAUNCH_TEMPLATE))?;
        for name in files::list(player)?.into_iter().filter(|name| name != LAUNCH_TEMPLATE) {
            let path = format!("{PLAYER_DIR}{name}");
            pool.add(&path, &files::read(&player.join(&name))?)?;
            paths.push(path);
        }
        Ok(Packager { site, chunk_list, template, common_files: paths, files_by_course: BTreeMap::new(), pool })
    }

    /// Builds a package's zip archive.
    fn archive(&mut self, standard: Standard, package: &Package) -> Result<Vec<u8>> {
        let mut shared: BTreeSet<String> = self.common_files.iter().cloned().collect();
        let mut generated: Vec<(String, Vec<u8>)> = Vec::new();
        for item in &package.items {
            for course in item.courses {
                shared.extend(self.site_files(course)?);
            }
            generated.push((item.launch_file(), self.launch_page(standard, item, &shared)?.into_bytes()));
        }
        if package.is_base_of_own_courses() {
            let paths = first_load::reachable_files(self.site, DECK_PAGE, Scope::IncludingLazy)?;
            shared.extend(self.add_to_pool(paths)?);
        }
        let (name, text) = manifest::render(standard, package, &shared);
        generated.insert(0, (name.to_owned(), text.into_bytes()));
        self.pool.archive(&generated, &shared)
    }

    /// Adds the site files that a course needs to the pool. Returns their paths within a package.
    fn site_files(&mut self, course: &Course) -> Result<BTreeSet<String>> {
        if let Some(paths) = self.files_by_course.get(&course.id) {
            return Ok(paths.clone());
        }

        let mut paths = self.chunk_files(course);
        for page in course.pages() {
            paths.extend(self.page_files(page)?);
        }
        // The protocol editor links to packages for download. They do not belong inside another package.
        paths.retain(|path| !path.starts_with(&format!("{PACKAGES_DIR}/")));

        let is_listed = |path: &str| course.content_bundles.iter().any(|bundle| bundle == file_name(path));
        paths
            .extend(files::list(self.site)?.into_iter().filter(|path| first_load::is_content(path) && is_listed(path)));
        let content_count = paths.iter().filter(|path| first_load::is_content(path)).count();
        ensure!(
            content_count >= course.content_bundles.len(),
            "content bundles are missing for {}: see the `words` lines of its listing",
            course.id
        );

        let package_paths = self.add_to_pool(paths)?;
        self.files_by_course.insert(course.id.clone(), package_paths.clone());
        Ok(package_paths)
    }

    /// Returns the files that the page at `route` may load.
    fn page_files(&self, route: &str) -> Result<BTreeSet<String>> {
        let mut paths = first_load::reachable_files(self.site, &format!("{route}index.html"), Scope::IncludingLazy)?;
        if route == EDITOR_ROUTE {
            // The app starts the script worker at run time, so no page refers to it.
            let is_script_worker = |path: &String| path.contains(&format!("/{}", xtask::wasm::SCRIPT_WORKER_DIR));
            paths.extend(files::list(self.site)?.into_iter().filter(is_script_worker));
        }
        Ok(paths)
    }

    /// Adds files of the site to the pool. Returns their paths within a package.
    fn add_to_pool(&mut self, paths: impl IntoIterator<Item = String>) -> Result<BTreeSet<String>> {
        let mut package_paths = BTreeSet::new();
        for path in paths {
            let bytes = files::read(&self.site.join(&path))?;
            let path = format!("{SITE_DIR}{path}");
            self.pool.add(&path, &bytes)?;
            package_paths.insert(path);
        }
        Ok(package_paths)
    }

    /// Returns the files of a course's chunks, including lazy views such as a lab's tabs, which no page refers to.
    fn chunk_files(&self, course: &Course) -> BTreeSet<String> {
        let is_needed = |chunk: &str| course.chunks.iter().any(|owner| chunk_table::owner(chunk) == Some(owner));
        let lines = self.chunk_list.lines().filter_map(|line| line.split_once(' '));
        let needed = lines.filter(|(chunk, _)| is_needed(chunk));
        needed.flat_map(|(_, files)| files.split_whitespace().map(str::to_owned)).collect()
    }

    /// Renders the page that the LMS opens for an item. It takes the site's style sheet from the package's `files`.
    fn launch_page(&self, standard: Standard, item: &Item, files: &BTreeSet<String>) -> Result<String> {
        let styles = files.iter().filter(|path| file_name(path).starts_with("site-") && path.ends_with(".css"));
        let links: Vec<String> = styles.map(|path| format!("<link rel=\"stylesheet\" href=\"{path}\">")).collect();
        let page = self
            .template
            .replace("%CONNECT%", standard.connect_src())
            .replace("%SITE_STYLE%", &links.concat())
            .replace("%TITLE%", &html_escape::encode_text(item.title))
            .replace("%DATA%", &launch_data(standard, item));
        ensure!(!page.contains('%'), "{LAUNCH_TEMPLATE} has an unfilled placeholder");
        Ok(page)
    }
}

/// Returns the player's data about an item, as JSON that is safe inside a script element. An item that combines several
/// courses lists them as `units`.
fn launch_data(standard: Standard, item: &Item) -> String {
    let fields = match item.courses {
        [course] if course.id == item.id => course_fields(course),
        courses => {
            let units = json_list(courses.iter().map(|course| format!("{{{}}}", course_fields(course))));
            format!("\"id\":{},\"title\":{},\"units\":{units}", json_string(item.id), json_string(item.title))
        }
    };
    format!("{{\"standard\":{},{fields}}}", json_string(standard.id()))
}

/// Formats a course as the members of a JSON object.
fn course_fields(course: &Course) -> String {
    let steps = course.steps.iter().map(|step| {
        let kind = json_string(&step.kind);
        let path = json_string(&step.path);
        let title = json_string(&step.title);
        format!("{{\"kind\":{kind},\"path\":{path},\"title\":{title}}}")
    });
    let cards = course.cards.iter().map(|card| format!("[{},{}]", json_string(&card.id), card.is_auto_graded));
    let fields = [
        ("id", json_string(&course.id)),
        ("title", json_string(&course.title)),
        ("steps", json_list(steps)),
        ("also", json_list(course.linked_pages.iter().map(|path| json_string(path)))),
        ("cards", json_list(cards)),
    ];
    fields.map(|(name, value)| format!("\"{name}\":{value}")).join(",")
}

fn json_list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(","))
}

/// Formats a JSON string literal. It also escapes `<`, which could end the script element, and `%`, which marks the
/// template's placeholders.
fn json_string(text: &str) -> String {
    let mut result = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => result.extend(['\\', c]),
            '<' | '>' | '&' | '%' | '\u{0}'..='\u{1f}' | '\u{2028}' | '\u{2029}' => {
                let _ = write!(result, "\\u{:04x}", u32::from(c));
            }
            c => result.push(c),
        }
    }
    result + "\""
}

#[cfg(test)]
mod tests;
