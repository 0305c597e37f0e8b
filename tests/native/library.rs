//! Checks that `faultline-model` works as a standalone package.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::project::{self, TemporaryFolder};

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder can be made");
    for entry in fs::read_dir(from).expect("the folder can be read") {
        let entry = entry.expect("the folder can be read");
        let to = to.join(entry.file_name());
        match entry.path().is_dir() {
            true => copy(&entry.path(), &to),
            false => drop(fs::copy(entry.path(), to).expect("a file can be copied")),
        }
    }
}

#[test]
fn the_model_crate_loads_outside_the_workspace() {
    let folder = TemporaryFolder::new("model");
    copy(&project::root().join("crates/model"), folder.path());
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--offline", "--no-deps", "--format-version", "1"]).current_dir(folder.path());
    let output = cargo.output().expect("Cargo is there");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert!(String::from_utf8_lossy(&output.stdout).contains("\"name\":\"faultline-model\""));
}

#[test]
fn the_model_manifest_matches_the_workspace_metadata() {
    let read = |path: &str| fs::read_to_string(project::root().join(path)).expect("the file can be read");
    let (workspace, model) = (read("Cargo.toml"), read("crates/model/Cargo.toml"));
    let package = workspace.split("[workspace.package]\n").nth(1).and_then(|text| text.split("\n\n").next());
    let lines: Vec<&str> = package.expect("the workspace has a package table").lines().collect();
    assert!(
        lines.len() > 3 && lines.iter().all(|line| model.lines().any(|model_line| model_line == *line)),
        "{lines:?}"
    );
}
