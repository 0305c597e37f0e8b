//! End-to-end test of the binary: a page's text file becomes a PNG of the same name.

use std::process::Command;
use std::{env, fs};

#[test]
fn a_page_file_becomes_a_png_of_the_same_name() {
    let folder = env::temp_dir().join(format!("faultline-previews-{}", std::process::id()));
    let (pages, out) = (folder.join("pages"), folder.join("out"));
    fs::create_dir_all(&pages).expect("a folder can be made");
    fs::write(pages.join("cap.txt"), "CAP\nWhat must be given up?\n\n").expect("a file can be written");
    let styles = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/css");
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline-previews"));
    command.args(["--styles", styles, "--pages"]).arg(&pages).arg("--out").arg(&out);
    assert!(command.status().expect("the binary runs").success());
    let png = fs::read(out.join("cap.png")).expect("the image exists");
    assert!(png.starts_with(b"\x89PNG") && png.len() > 1_000, "{} bytes", png.len());
    fs::remove_dir_all(folder).expect("the folder can be removed");
}
