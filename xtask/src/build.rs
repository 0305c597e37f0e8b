//! From source to site.
//!
//! ```text
//! program ──┐
//! static/ ──┼─▶ sources ─hash▶ assets/ ─prerender▶ pages ─pack▶ courses, one file ─check▶ ─swap▶ dist/
//! index.html┘
//! ```
//!
//! [`wasm`] makes the program's files; the rest of the sources are the scripts and style sheets of `static/`, and
//! the template of all pages. All steps work in `target/site/`; `dist/` is replaced at the end, so that a failing
//! build keeps the last good one. A development build skips the shrinking and what nobody looks at while developing.

use crate::{
    assets, first_load, licences, lms, precache, setup, shell, single_file, size_budget,
    sizes::{Size, gzip, kilobytes},
    verify_site, wasm,
};
use anyhow::{Context, Result, ensure};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::Instant,
};

/// The page that all others are made from. It names its files from the site's root, as `trunk serve` needs it.
const PAGE: &str = "index.html";
/// Where all steps work, and what they make the site of.
pub const WORK: &str = "target/site";
const SOURCES: &str = "target/site/sources";
/// Where the prerenderer lists what belongs to each topic, in `target/site/`.
const COURSES: &str = "courses.txt";
/// Where the prerenderer writes what stands on the pictures for links, in `target/site/`.
const PREVIEWS: &str = "previews";

/// The style sheets of single labs, and the one that has all of them, for builds in one piece.
const LOOKS: &str = "static/css/labs";
const LOOKS_OF_ALL: &str = "static/css/labs.css";

/// What the root element of a page says where the site has no packages: `teach.css` hides the links to them.
const WITHOUT_COURSES: &str = "data-without=\"courses\"";

/// The script that other sites load, and what it may weigh in bytes, minified.
const ELEMENT: &str = "embed.js";
const ELEMENT_MAX: u64 = 3_000;

/// Which site is built.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// Fast to build rather than fast to load.
    Development,
    /// Cut into parts that a page fetches when it needs them.
    Release,
    /// As complete, but with the program in one piece: it loads more at once, and needs no splitter.
    InOnePiece,
}

impl Kind {
    /// Whether it is for looking at pages only.
    pub fn is_dev(self) -> bool {
        self == Kind::Development
    }

    /// Whether the program is cut into parts.
    pub fn is_split(self) -> bool {
        self == Kind::Release
    }
}

/// Where the programs are that write pages and draw pictures on this machine.
#[derive(Clone, Copy)]
enum Natives {
    /// Cargo compiles what is not there.
    Compiled,
    /// `cargo test --workspace` has just compiled them. Cargo would do it again, because other packages at its side
    /// ask for other features of what they share.
    OfTests,
}

/// What to build and where to.
#[derive(Debug, PartialEq)]
pub struct Plan {
    pub kind: Kind,
    /// Where the site will stand on its host; only 404.html needs to know.
    pub base_path: String,
    /// The address of its root there, if it is known: links to its pages unfold on other sites.
    pub site_url: Option<String>,
    /// Whether browsers keep the site for times without a network; else those that do so are told to forget it.
    pub is_kept: bool,
    /// Whether the packages for course systems are made, which are three quarters of a site.
    pub has_courses: bool,
    /// The folder that is replaced.
    pub out: PathBuf,
}

impl Plan {
    /// A complete site in `dist/`, for the root of some host.
    pub fn new(kind: Kind) -> Plan {
        let out = crate::root().join("dist");
        Plan { kind, base_path: "/".into(), site_url: None, is_kept: true, has_courses: true, out }
    }
}

/// Builds `dist/` and prints what is in it, and what it weighs.
pub fn run(plan: Plan) -> Result<()> {
    setup::begin_build(plan.kind.is_split())?;
    let start = Instant::now();
    let dev = plan.kind.is_dev();
    let plan = Plan { is_kept: plan.is_kept && !dev, ..plan };
    let parts = program(plan.kind)?;
    assemble(&plan, &parts, Natives::Compiled)?;
    // The sizes of a development build mean nothing.
    if !dev && let Some(excess) = weigh(&plan.out)? {
        println!("note: {excess:#}");
    }
    if plan.site_url.is_none() {
        println!("links to this site will unfold without a frame elsewhere: `--site-url` says where it will stand");
    }
    println!("dist/ built in {}", shell::duration(start.elapsed()));
    Ok(())
}

/// Builds the site that the tests use, of a program that was made before, after the native tests.
pub fn tested(parts: &str) -> Result<()> {
    assemble(&Plan::new(Kind::Release), parts, Natives::OfTests)
}

/// Makes the program's files among the site's sources; gives its parts.
pub fn program(kind: Kind) -> Result<String> {
    let sources = crate::root().join(SOURCES);
    empty(&sources)?;
    wasm::make(&sources, kind)
}

/// From the program's files to the site.
fn assemble(plan: &Plan, parts: &str, natives: Natives) -> Result<()> {
    let (work, dev) = (crate::root().join(WORK), plan.kind.is_dev());
    let (sources, next) = (crate::root().join(SOURCES), work.join("next"));
    let mut site = named(plan.kind, &next)?;
    if !plan.has_courses {
        site.template = site.template.replacen("<html ", &format!("<html {WITHOUT_COURSES} "), 1);
    }
    // From the root: `quorum assets/program-…/quorum.bin …`.
    let parts = parts.replace(' ', &format!(" {}", site.program));
    prerender(natives, &site, &parts, &work, &next, plan)?;
    if !dev {
        pack_words(&next)?;
        draw_previews(natives, &work, &next)?;
    }
    precache::write(&next, &plan.base_path, plan.is_kept)?;
    let has_courses = plan.has_courses && !dev;
    if has_courses {
        lms::write(&next, &sources.join("static/course"), &work.join(COURSES), &parts)?;
    }
    if !dev {
        println!("putting everything into one file");
        single_file::write(&next, &sources.join("static"), &work)?;
    }
    // A development build is for looking at pages: its program is large, and nobody takes it along.
    let absent = [(has_courses, lms::FOLDER), (!dev, single_file::FILE)];
    let absent: Vec<&str> = absent.into_iter().filter(|(is_there, _)| !is_there).map(|(_, name)| name).collect();
    verify_site::check(&next, &plan.base_path, &absent)?;
    swap(&next, &plan.out, &work.join("last"))
}

/// Names all files by what is in them, and writes them, without pages, into the folder `next`.
pub fn named(kind: Kind, next: &Path) -> Result<assets::Site> {
    let (sources, dev) = (crate::root().join(SOURCES), kind.is_dev());
    copy_static(&sources)?;
    fs::write(sources.join(PAGE), template(kind)?).context("cannot write the template")?;
    if !dev {
        minify(&sources)?;
    }
    println!("naming files");
    let site = assets::read(&sources)?;
    // Style sheets are in the one that imports them.
    for path in site.unused.iter().filter(|path| !dev && !path.ends_with(".css")) {
        println!("  nothing refers to {path}: left out");
    }
    empty(next)?;
    assets::write(&site, next)?;
    Ok(site)
}

/// The template of all pages, from the page that `trunk serve` shows: paths start at the page, since nobody knows where
/// a site will stand, and a script of ours starts the program. The labs' looks come with their parts of the program.
fn template(kind: Kind) -> Result<String> {
    let page = fs::read_to_string(crate::root().join(PAGE)).with_context(|| format!("cannot read {PAGE}"))?;
    let is_out = |line: &str| line.contains("data-trunk") || kind.is_split() && line.contains(LOOKS_OF_ALL);
    let lines = page.split_inclusive('\n').filter(|line| !is_out(line));
    let page = lines.collect::<String>().replace("=\"/", "=\"./");
    let (glue, main) = (wasm::GLUE, wasm::MAIN);
    // The glue imports what fetches the parts: a browser would ask for that a round trip later.
    let scripts = [glue].into_iter().chain(kind.is_split().then_some(wasm::PART_LOADER));
    let scripts: String = scripts.map(|path| format!("<link rel=\"modulepreload\" href=\"./{path}\">")).collect();
    let start = format!(
        "{scripts}\
         <link rel=\"preload\" href=\"./{main}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\
         <script type=\"module\" src=\"./static/boot.js\" data-js=\"./{glue}\" data-wasm=\"./{main}\" \
         data-wasm-bytes=\"0\"></script></head>"
    );
    Ok(page.replace("</head>", &start))
}

/// Copies our scripts and style sheets, and puts the modules of others beside those that import them.
fn copy_static(sources: &Path) -> Result<()> {
    let from = crate::root().join("static");
    for path in assets::files(&from)?.into_iter().filter(|path| !path.starts_with(licences::OF_FONTS)) {
        copy(&from.join(&path), &sources.join("static").join(&path))?;
    }
    fs::write(sources.join("static/root/LICENSE.txt"), licences::of_site()?).context("cannot write LICENSE.txt")?;
    for (name, file) in setup::script_modules() {
        copy(&file, &sources.join("static").join(format!("{name}.js")))?;
    }
    Ok(())
}

pub fn copy(from: &Path, to: &Path) -> Result<()> {
    let parent = to.parent().unwrap_or(to);
    fs::create_dir_all(parent)
        .and_then(|()| fs::copy(from, to).map(drop))
        .with_context(|| format!("cannot copy {} to {}", from.display(), to.display()))
}

/// Takes comments and spaces out of the scripts and style sheets, and makes one sheet of those that import others.
fn minify(sources: &Path) -> Result<()> {
    let (sheets, scripts): (Vec<String>, Vec<String>) = assets::files(sources)?
        .into_iter()
        .filter(|path| path.ends_with(".js") || path.ends_with(".css"))
        .partition(|path| path.ends_with(".css"));
    let esbuild = |files: &[String], more: &[&str]| {
        let mut esbuild = setup::esbuild();
        esbuild.current_dir(sources).args(files).args(more);
        esbuild.args(["--minify", "--allow-overwrite", "--log-level=warning", "--outdir=.", "--outbase=."]);
        shell::run_quietly(&mut esbuild, "minifying scripts and style sheets", "esbuild")
    };
    esbuild(&sheets, &["--bundle", "--external:*.woff2"])?;
    esbuild(&scripts, &[])
}

/// Runs one of our programs on this machine.
fn native(natives: Natives, package: &str) -> Command {
    match natives {
        Natives::OfTests => shell::command(shell::target().join("debug").join(package)),
        Natives::Compiled => {
            let mut cargo = shell::cargo();
            cargo.args(["run", "--package", package, "--"]);
            cargo
        }
    }
}

fn prerender(natives: Natives, site: &assets::Site, parts: &str, work: &Path, out: &Path, plan: &Plan) -> Result<()> {
    println!("prerendering the pages");
    let (template, list) = (work.join("template.html"), work.join("parts.txt"));
    fs::write(&template, &site.template).with_context(|| format!("cannot write {}", template.display()))?;
    fs::write(&list, parts).with_context(|| format!("cannot write {}", list.display()))?;
    let mut command = native(natives, "faultline");
    command.arg("pages").arg("--template").arg(template).arg("--parts").arg(list);
    command.arg("--out").arg(out).args(["--base-path", &plan.base_path]);
    command.arg("--courses").arg(work.join(COURSES));
    if plan.kind.is_split() {
        command.arg("--looks").arg(crate::root().join(SOURCES).join(LOOKS));
    }
    if !plan.kind.is_dev() {
        empty(&work.join(PREVIEWS))?;
        command.arg("--previews").arg(work.join(PREVIEWS));
    }
    if let Some(url) = &plan.site_url {
        command.args(["--site-url", url]);
    }
    shell::run(&mut command, "prerendering the pages")
}

/// Compresses the words that are fetched apart from the program. Many hosts compress no file of a type that they don't
/// know; the program finds out by itself whether it must unpack them.
fn pack_words(site: &Path) -> Result<()> {
    let is_packed = |path: &String| first_load::is_words(path) && path.ends_with(".bin");
    for path in assets::files(site)?.into_iter().filter(is_packed).map(|path| site.join(path)) {
        let step = || format!("cannot compress {}", path.display());
        let bytes = fs::read(&path).with_context(step)?;
        fs::write(&path, gzip(&bytes)).with_context(step)?;
    }
    Ok(())
}

/// Draws the pictures that other sites show beside links.
fn draw_previews(natives: Natives, work: &Path, out: &Path) -> Result<()> {
    println!("drawing the pictures for links");
    let mut command = native(natives, "faultline-previews");
    command.arg("--styles").arg(crate::root().join("static/css"));
    command.arg("--pages").arg(work.join(PREVIEWS)).arg("--out").arg(out.join(first_load::PREVIEWS));
    shell::run(&mut command, "drawing the pictures for links")
}

/// Puts `next` in the place of `out`; on failure the old `out` comes back.
pub fn swap(next: &Path, out: &Path, last: &Path) -> Result<()> {
    let step = || format!("cannot put the new site into {}", out.display());
    if last.exists() {
        fs::remove_dir_all(last).with_context(step)?;
    }
    let had = out.exists();
    if had {
        fs::rename(out, last).with_context(step)?;
    }
    if let Err(error) = fs::rename(next, out) {
        if had {
            fs::rename(last, out).with_context(step)?;
        }
        return Err(error).with_context(step);
    }
    if had {
        fs::remove_dir_all(last).with_context(step)?;
    }
    Ok(())
}

/// Makes an empty folder, whatever was there.
pub fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("cannot empty {}", folder.display()))?;
    }
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))
}

/// Prints what is in a site and what it weighs; gives what is above the limits.
fn weigh(dist: &Path) -> Result<Option<anyhow::Error>> {
    let sizes = first_load::sizes(dist)?;
    let (pages, assets): (Vec<_>, Vec<_>) = sizes.iter().partition(|(path, _)| path.ends_with(".html"));
    ensure!(!pages.is_empty(), "the site is empty");
    let element = sizes.get(ELEMENT).context("the site has no embed.js")?;
    ensure!(element.raw < ELEMENT_MAX, "{ELEMENT} has {} bytes: EMBEDDING.md promises less than 3 kB", element.raw);

    let row = |name: &str, size: Size| println!("{name:<44}{:>10}{:>10}", size.raw, size.gzip);
    println!("\n{:<44}{:>10}{:>10}", "file", "bytes", "gzip");
    for (path, size) in assets {
        row(path, *size);
    }
    row(&format!("{} pages", pages.len()), pages.iter().map(|(_, size)| **size).sum());
    let loads = first_load::loads(dist, &sizes)?;
    for load in &loads {
        row(&format!("first load of {}", load.name()), load.total());
    }
    println!("copy for times without a network: {} with gzip", kilobytes(size_budget::offline_copy(&sizes)));
    Ok(size_budget::check(&loads, &sizes).err())
}

/// Holds a site against the limits. Only the tests insist on them: another compiler may need some bytes more.
pub fn check_sizes(dist: &Path) -> Result<()> {
    weigh(dist)?.map_or(Ok(()), Err)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_template_starts_the_program_and_knows_no_place() {
        let template = template(Kind::Release).expect("the page is there");
        for part in ["src=\"./static/boot.js\"", "data-js=\"./program/faultline.js\"", "href=\"./static/css/site.css\""]
        {
            assert!(template.contains(part), "{part} in {template}");
        }
        for part in ["=\"/", "data-trunk", LOOKS_OF_ALL] {
            assert!(!template.contains(part), "{part} in {template}");
        }
    }

    #[test]
    fn a_new_site_replaces_the_old_one_and_leaves_nothing_behind() {
        let folder = std::env::temp_dir().join(format!("faultline-swap-{}", std::process::id()));
        let [next, out, last] = ["next", "out", "last"].map(|name| folder.join(name));
        for text in ["first", "second"] {
            empty(&next).expect("a folder");
            fs::write(next.join("page"), text).expect("a file");
            swap(&next, &out, &last).expect("a swap");
            assert_eq!(fs::read_to_string(out.join("page")).expect("the page"), text);
            assert!(!next.exists() && !last.exists());
        }
        assert!(swap(&next, &out, &last).is_err(), "there is nothing to swap in");
        assert_eq!(fs::read_to_string(out.join("page")).expect("the page"), "second");
        fs::remove_dir_all(folder).expect("the folder goes");
    }
}
