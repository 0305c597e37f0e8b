//! Runs the servers that readers write, in a thread of its own beside the page: whatever a program does, the page goes
//! on. `xtask/tools/worker.js` calls it.

use std::cell::RefCell;

use faultline_script::rpc::Workshop;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static WORKSHOP: RefCell<Workshop> = RefCell::default();
}

/// There is nothing to do before somebody asks.
fn main() {}

/// Answers a question about a program.
#[wasm_bindgen]
pub fn ask(question: &str) -> String {
    WORKSHOP.with_borrow_mut(|workshop| workshop.ask_text(question))
}

/// Goes on with what takes longer.
#[wasm_bindgen]
pub fn go_on() -> String {
    WORKSHOP.with_borrow_mut(|workshop| workshop.go_on().to_text())
}
