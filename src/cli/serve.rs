//! `faultline serve`: serves the site that is embedded in the binary (see `build/site.rs`) on the loopback interface.

use std::process::Command;
use std::sync::Arc;

use super::site;

const NO_SITE: &str = "this debug build has no embedded site. Run `cargo xtask serve` and open the file at \
                       http://127.0.0.1:8080/play/, or install a release with `cargo install --path .`";

/// The page to open in the browser.
#[derive(Default)]
pub struct StartPage {
    /// Relative to the site root, such as `play/?given=1`.
    pub url: String,
    /// A file to serve in addition to the site: its path from the site root, and its contents.
    pub extra_file: Option<(String, Vec<u8>)>,
}

/// Serves the site until the process is stopped.
pub fn serve(port: u16, open_browser: bool, page: StartPage) -> Result<(), String> {
    if site::is_empty() {
        return if page.url.is_empty() { run_dev_server(port) } else { Err(NO_SITE.to_owned()) };
    }
    let (listener, address) = faultline_static_server::listen(port, "faultline")?;
    let url = format!("http://{address}/{}", page.url);
    println!("Faultline runs at {url} (stop with Ctrl-C)");
    if open_browser && let Err(error) = open::that_detached(&url) {
        println!("Could not open your browser ({error}). Open the URL above yourself.");
    }
    let extra_file = Arc::new(page.extra_file);
    let read = move |path: &str| match &*extra_file {
        Some((extra_path, bytes)) if extra_path == path => Some(bytes.clone()),
        _ => site::read(path),
    };
    faultline_static_server::serve(&listener, move |request| faultline_static_server::serve_file(request, &read));
    Ok(())
}

/// Returns the embedded site's licence notices, which also cover the crates in this binary.
pub fn licences() -> Result<String, String> {
    let text = site::read("LICENSE.txt").and_then(|bytes| String::from_utf8(bytes).ok());
    let missing = "this debug build has no embedded site. Run `cargo xtask build` and read dist/LICENSE.txt";
    text.ok_or_else(|| missing.to_owned())
}

/// Delegates to `cargo xtask serve`, so that `cargo run` works in a checkout.
fn run_dev_server(port: u16) -> Result<(), String> {
    let status = Command::new(env!("CARGO"))
        .args(["run", "--quiet", "--package", "xtask", "--", "serve", "--port", &port.to_string()])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .status();
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err("the development server failed; see its output above".to_owned()),
        Err(error) => Err(format!(
            "this debug build has no embedded site, and the development server did not start ({error}). \
             Install a release with `cargo install --path .`"
        )),
    }
}
