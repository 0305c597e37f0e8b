//! The list of a task's other versions: programs from another tab, a link or a backup that differ from the current one.

use faultline_study::programs::Program;
use faultline_ui::widgets::{button, dynamic_text, hint, placeholder};
use yew::prelude::*;

const VERSIONS: &str = "Other versions";
const VERSIONS_HINT: &str = "These are your older programs, or came from another tab, a link or a backup. \
    If you open one, it swaps with your current program, so nothing is lost.";

/// Renders each version with its text, and the buttons that open and delete it.
pub fn other_versions(versions: &[Program], on_open: &Callback<Program>, on_delete: &Callback<Program>) -> Html {
    if versions.is_empty() {
        return placeholder();
    }

    let entries = (1..).zip(versions).map(|(number, version)| version_entry(number, version, on_open, on_delete));
    html! {
        <section aria-label={VERSIONS}>
            <h3>{ VERSIONS }</h3>
            { hint(VERSIONS_HINT) }
            <div>{ for entries }</div>
        </section>
    }
}

fn version_entry(number: usize, version: &Program, on_open: &Callback<Program>, on_delete: &Callback<Program>) -> Html {
    let action = |label: &'static str, callback: &Callback<Program>| {
        let version = version.clone();
        button(label, callback.reform(move |_: MouseEvent| version.clone()))
    };

    html! {
        // Keyed by its text, so that a second click on Delete cannot land on the next version.
        <details class="solution" key={format!("{} {}", version.needs_rewrite, version.source)}>
            <summary>{ dynamic_text(format!("Version {number}")) }</summary>
            <pre tabindex="0"><code>{ version.source.clone() }</code></pre>
            <p class="actions">
                { action("Open this version", on_open) }
                { action("Delete this version", on_delete) }
            </p>
        </details>
    }
}
