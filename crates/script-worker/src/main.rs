//! The wasm module that runs users' programs in a Web Worker, so that no program can block the page. `js/service.js`
//! calls its exports, and supplies the JavaScript engine.
//!
//! Only the protocol editor loads it. It contains the simulator and the judge. The single-file build cannot spawn a
//! worker, so there `static/single.js` drives this module in slices on the main thread.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_script::javascript::{self, Engine};
use faultline_script::rpc::ScriptService;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

thread_local! {
    static SERVICE: RefCell<ScriptService> = RefCell::default();
}

#[wasm_bindgen]
extern "C" {
    /// An engine from `js/quickjs.js`.
    pub type QuickJs;

    #[wasm_bindgen(method, catch, js_name = call)]
    fn run(this: &QuickJs, input: &str) -> Result<String, JsValue>;

    #[wasm_bindgen(method)]
    fn polls(this: &QuickJs) -> u32;
}

impl Engine for QuickJs {
    fn call(&self, input: &str) -> Result<String, String> {
        self.run(input).map_err(|exception| exception.as_string().unwrap_or_default())
    }

    fn n_polls(&self) -> u32 {
        self.polls()
    }
}

/// The module only responds to calls from its script.
fn main() {}

/// Handles a request about a program (see `faultline_script::rpc`) on an unused engine.
#[wasm_bindgen]
pub fn ask(request: &str, engine: QuickJs) -> String {
    SERVICE.with_borrow_mut(|service| service.handle_text(request, Rc::new(engine)))
}

/// Advances the running search by one slice, and returns its progress or result.
#[wasm_bindgen]
pub fn go_on() -> String {
    SERVICE.with_borrow_mut(|service| service.poll().to_text())
}

/// Returns the script that a new engine evaluates first.
#[wasm_bindgen]
pub fn runtime() -> String {
    javascript::RUNTIME.to_owned()
}

#[wasm_bindgen]
pub fn polls_max() -> u32 {
    javascript::POLLS_MAX
}

#[wasm_bindgen]
pub fn memory_max() -> usize {
    javascript::MEMORY_MAX
}
