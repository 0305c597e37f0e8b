//! The steps of the site build that only a release needs. [`xtask::build`] runs each as `faultline-release STEP PATH`.
//!
//! They are a package of their own so that `cargo xtask serve` compiles neither them nor their libraries.

mod chunks;
mod crate_licences;
mod lms;
mod single_file;

use anyhow::{Result, bail};
use std::{env, path::PathBuf};
use xtask::{build::WorkDir, files, wasm};

const USAGE: &str = "usage: faultline-release chunks|lms|single-file WORK_DIR, or faultline-release licences FILE";

fn main() -> Result<()> {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    let [step, path] = &arguments[..] else { bail!(USAGE) };
    let path = PathBuf::from(path);
    let work = WorkDir::from(path.clone());
    match step.to_str() {
        Some("chunks") => files::write(&work.chunk_list(), chunks::merge(&work.sources().join(wasm::BUNDLE_DIR))?),
        Some("lms") => {
            let chunk_list = files::read_to_string(&work.chunk_list())?;
            lms::write(&work.staging(), &work.sources().join("static/course"), &work.course_listing(), &chunk_list)
        }
        Some("single-file") => single_file::write(&work.staging(), &work.sources().join("static"), &path),
        Some("licences") => files::write(&path, files::read_to_string(&path)? + &crate_licences::notices()?),
        _ => bail!(USAGE),
    }
}
