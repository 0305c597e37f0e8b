//! Serves the playground that the program has within itself (`build/site.rs`) to the browsers of this machine.

use std::process::Command;
use std::sync::Arc;

use include_dir::{Dir, include_dir};

/// The built site; empty in a development build.
static SITE: Dir = include_dir!("$OUT_DIR/site");

/// What is opened, and what is there beside the site.
#[derive(Default)]
pub struct Page {
    /// From the site's root: `play/?given=1`.
    pub address: String,
    /// A file by its path from there.
    pub file: Option<(String, Vec<u8>)>,
}

/// Serves until stopped, and opens the browser where that is wished.
pub fn serve(port: u16, is_opened: bool, page: Page) -> Result<(), String> {
    if SITE.entries().is_empty() {
        return if page.address.is_empty() { serve_source(port) } else { Err(NO_SITE.to_owned()) };
    }
    let (server, address) = faultline_server::listen(port, "faultline")?;
    let address = format!("http://{address}/{}", page.address);
    println!("Faultline runs at {address} (stop with Ctrl-C)");
    if is_opened && let Err(error) = open::that_detached(&address) {
        println!("Your browser could not be opened ({error}): open that address yourself.");
    }
    let file = Arc::new(page.file);
    let read = move |path: &str| match &*file {
        Some((own, bytes)) if own == path => Some(bytes.clone()),
        _ => SITE.get_file(path).map(|file| file.contents().to_vec()),
    };
    faultline_server::serve(&server, move |request| faultline_server::serve_file(request, &read));
    Ok(())
}

const NO_SITE: &str = "This is a development build, which has no site within itself. Start `cargo xtask serve`, and open the \
                       file at http://127.0.0.1:8080/play/. `cargo install` without `--debug` makes the whole program.";

/// In its source, the program serves what the source says now.
fn serve_source(port: u16) -> Result<(), String> {
    let serve = Command::new(env!("CARGO"))
        .args(["run", "--quiet", "--package", "xtask", "--", "serve", "--port", &port.to_string()])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .status();
    match serve {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err("The playground could not be served; see above.".to_owned()),
        Err(error) => Err(format!(
            "This is a development build, which has no site within itself, and its source cannot be served ({error}). \
             Install a release: `cargo install` without `--debug`."
        )),
    }
}
