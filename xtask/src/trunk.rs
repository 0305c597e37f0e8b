//! Trunk's post-build hook, which adds everything except the app's own module and `index.html`.
//!
//! The result runs at the root of any static host. Unlike a release, it has no prerendered text, code splitting,
//! offline cache or downloads (the LMS packages and the single file).

use crate::{
    build::{self, Mode, WorkDir},
    content,
    files::{self, file_name},
    first_load,
    native_tools::{self, PRERENDERER, RELEASE_STEPS},
    precache, setup, wasm,
};
use anyhow::{Context, Result};
use std::{
    env,
    path::{Path, PathBuf},
};

/// Completes the site in Trunk's staging directory.
pub fn complete_site() -> Result<()> {
    let site = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let site = site.context("this command is a hook of `trunk serve` and `trunk build`; run one of those instead")?;
    setup::prepare_build(Mode::Development)?;
    let work = WorkDir::new("trunk");
    content::compile(&work)?;
    let tools = native_tools::compile_in_background(Mode::Development, &[PRERENDERER, RELEASE_STEPS]);
    wasm::build_dev_workers(&site)?;
    tools.wait()?;
    // Any Trunk build may be published, so it gets the full licence notices of a release.
    build::copy_static_files(&site, Mode::Unsplit)?;
    files::copy_dir(&site.join("static/root"), &site)?;
    precache::disable(&site)?;
    add_routes_and_content(&site, &work)
}

/// Adds the content files, and a copy of Trunk's page for each route.
///
/// The prerendered pages are not used, because their Content Security Policy would block Trunk's live reload.
fn add_routes_and_content(site: &Path, work: &WorkDir) -> Result<()> {
    let page = files::read_to_string(&site.join("index.html"))?.replace("%DESCRIPTION%", "");
    let page = build::hide_links(&page, &["downloads"]);
    files::recreate_dir(&work.staging())?;
    build::prerender(&page, "", work, &build::Options::new(Mode::Development))?;
    files::list(&work.staging())?.iter().try_for_each(|path| {
        if first_load::is_content(path) {
            files::copy(&work.staging().join(path), &site.join("words").join(file_name(path)))
        } else {
            files::write(&site.join(path), &page)
        }
    })
}
