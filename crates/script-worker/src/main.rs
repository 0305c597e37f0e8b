//! The wasm module that runs users' scripts in a Web Worker, so that no script can block the page.
//! `xtask/tools/worker.js` calls its exports.
//!
//! Only the protocol editor loads it. It contains the interpreter, the simulator and the checks. The single-file build
//! cannot spawn a worker, so there `static/single.js` drives this module in slices on the main thread. Under `trunk
//! serve`, the app itself does the same.

use std::cell::RefCell;

use faultline_script::rpc::ScriptService;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static SERVICE: RefCell<ScriptService> = RefCell::default();
}

/// The module only responds to calls from its script.
fn main() {}

/// Handles a request about a script (see `faultline_script::rpc`).
#[wasm_bindgen]
pub fn ask(request: &str) -> String {
    SERVICE.with_borrow_mut(|service| service.handle_text(request))
}

/// Advances the running search by one slice, and returns its progress or result.
#[wasm_bindgen]
pub fn go_on() -> String {
    SERVICE.with_borrow_mut(|service| service.poll().to_text())
}
