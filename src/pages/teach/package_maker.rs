//! Has `static/package.js` make an LMS package, and shows its progress and the outcome.

use faultline_platform::browser;
use faultline_platform::navigation::use_site;
use faultline_platform::route::Route;
use faultline_ui::widgets::{placeholder, status};
use serde_json::json;
use yew::platform::spawn_local;
use yew::prelude::*;

/// Handle to the making of packages, one at a time.
#[derive(Clone)]
pub struct PackageMaker {
    /// The site's root, relative to the page.
    root: String,
    /// The share of the work that is done, while a package is being made.
    progress: UseStateHandle<Option<f64>>,
    message: UseStateHandle<String>,
}

#[hook]
pub fn use_package_maker() -> PackageMaker {
    let root = use_site().href(&Route::Home, "");
    let progress = use_state_eq(|| None);
    let message = use_state_eq(String::new);
    PackageMaker { root, progress, message }
}

impl PackageMaker {
    pub fn is_busy(&self) -> bool {
        self.progress.is_some()
    }

    /// Returns the URL of the site, which every request names.
    pub fn root_url(&self) -> String {
        browser::absolute_url(&self.root)
    }

    /// Makes and saves the package that `request` describes. Calls `on_saved` unless that fails.
    pub fn make(&self, request: String, on_saved: impl FnOnce() + 'static) {
        if self.is_busy() {
            return;
        }
        let progress = self.progress.setter();
        let message = self.message.setter();
        progress.set(Some(0.0));
        message.set("Making the package …".to_owned());

        spawn_local(async move {
            let on_progress = {
                let progress = progress.clone();
                move |share| progress.set(Some(share))
            };
            match browser::ask_script_with_progress("faultline-package", &request, on_progress).await {
                Ok(name) => {
                    on_saved();
                    message.set(format!("Saved as {name}."));
                }
                Err(error) => message.set(format!("The package could not be made: {error}.")),
            }
            progress.set(None);
        });
    }

    /// Returns the handler of a button that makes `faultline-{standard}{suffix}.zip`.
    pub fn on_ready_made(&self, standard: &'static str, suffix: String) -> Callback<MouseEvent> {
        let maker = self.clone();
        Callback::from(move |_| {
            let request = json!({ "root": maker.root_url(), "standard": standard, "suffix": suffix }).to_string();
            maker.make(request, || ());
        })
    }

    pub fn clear_message(&self) {
        self.message.set(String::new());
    }

    pub fn view(&self) -> Html {
        let bar = |share: f64| html! { <progress max="1" value={share.to_string()} aria-label="Making the package" /> };
        html! {
            <div class="package-status">
                { self.progress.map_or_else(placeholder, bar) }
                { status((*self.message).clone()) }
            </div>
        }
    }
}
