//! Download sections: LMS course packages (SCORM, cmi5) and the single-file build.
//!
//! The build writes these files next to the pages, and this module must use the same file names. The single-file build
//! has no sibling files, so it hides elements with the class `on-a-host`. A site built without packages hides the class
//! `courses`.

use yew::prelude::*;

use crate::content::{self, Topic};
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// Standards for which each topic and challenge has its own package, as (file name slug, display name).
pub const STANDARDS: [(&str, &str); 2] = [("scorm12", "SCORM 1.2"), ("scorm2004", "SCORM 2004")];
/// File name of the single-file build.
const SINGLE_FILE: &str = "faultline.html";
/// The standard that is offered only for the whole course.
const WHOLE_COURSE_STANDARD: (&str, &str) = ("cmi5", "cmi5 (xAPI)");

/// Renders the course packages section. `root` is the site root relative to the page.
pub fn packages(root: &str) -> Html {
    html! {
        <section class="packages courses on-a-host" aria-labelledby="packages">
            <h2 id="packages">{ "Course packages" }</h2>
            <p>
                { "For Moodle, Canvas, Blackboard and other course systems: upload a package, and each student reads, \
                   tries the labs and answers the cards inside your course. The score is the percentage of cards that the \
                   student knows. Below the pass mark of 80 %, the student can come back and improve it. A package is \
                   self-contained: it loads nothing from this site." }
            </p>
            { downloads(root, "The whole course", "-all-topics", "") }
            <p>
                { "The SCORM packages report one score for the whole course, so Moodle’s default settings give the \
                   right grade. The cmi5 package reports a score for each topic once all its cards are answered." }
            </p>
            <details>
                <summary>{ "A package for each topic" }</summary>
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ "Topic" }</th>
                            { for STANDARDS.iter().map(|(slug, name)| html! {
                                <th key={*slug} scope="col">{ *name }</th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>{ for content::published_topics().map(|topic| row(root, topic)) }</tbody>
                </table>
            </details>
            { challenges(root) }
            { itemised(root) }
        </section>
    }
}

/// Renders the packages of all protocol editor challenges. Single challenges are offered on their own pages.
fn challenges(root: &str) -> Html {
    html! {
        <details>
            <summary>{ "Programs that students write" }</summary>
            <p>
                { "The eight challenges of " }<Link to={Route::ProtocolEditor}>{ Route::ProtocolEditor.title() }</Link>
                { ". A challenge is solved once we find no run that breaks the student’s program. The SCORM score is \
                   the percentage solved. To set a single challenge, open it and choose “Set it as homework”." }
            </p>
            { downloads(root, "All challenges", "-all-challenges", "-write") }
        </details>
    }
}

/// Renders the SCORM packages in which each topic or challenge is an item with its own score.
fn itemised(root: &str) -> Html {
    let links = |label: &'static str, suffix: &'static str| {
        STANDARDS.map(|(slug, name)| package_link(root, slug, suffix, [&format!("{label}, {name}"), ""], "button"))
    };
    html! {
        <details>
            <summary>{ "Packages with a separate score for each topic or challenge" }</summary>
            <p>
                { "Use these to update a package that already lists its topics or challenges as separate items: your \
                   students keep their progress. In Moodle, set the grading method to “Learning objects”. With the \
                   default, “Highest grade”, one perfect item gives full marks." }
            </p>
            <p class="transfer">{ for links("Separate topics", "").into_iter().chain(links("Separate challenges", "-write")) }</p>
        </details>
    }
}

/// Renders a download button for each standard. The suffixes end the packages' file names.
fn downloads(root: &str, label: &str, scorm_suffix: &str, cmi5_suffix: &str) -> Html {
    let standards = STANDARDS.into_iter().map(|standard| (standard, scorm_suffix));
    html! {
        <p class="transfer">{ for standards.chain([(WHOLE_COURSE_STANDARD, cmi5_suffix)]).map(|((slug, name), suffix)| {
            package_link(root, slug, suffix, [&format!("{label}, {name}"), ""], "button")
        }) }</p>
    }
}

/// Renders the section for the single-file build and the offline cache.
pub fn single_file(root: &str) -> Html {
    html! {
        <section class="packages on-a-host" aria-labelledby="one-file">
            <h2 id="one-file">{ "The whole site in one file" }</h2>
            <p>
                { "For a USB stick or a room without a network: every lab, text and card in a single page of some \
                   megabytes, which a browser opens from the disk." }
            </p>
            <p class="transfer">
                <a class="button" href={format!("{root}{SINGLE_FILE}")} download={SINGLE_FILE}>{ "Faultline in one file" }</a>
            </p>
            <p>
                { "If you bring your own browser, it can store this site instead. Do that the day before, and open the \
                   same address in the room." }
            </p>
            // `static/offline.js` handles the button and writes the result into the status element.
            <p class="take transfer">
                <button type="button" name="offline">{ "Keep everything on this device" }</button>
                { " " }
                <span role="status"></span>
            </p>
        </section>
    }
}

fn row(root: &str, topic: &Topic) -> Html {
    let cell = |(slug, name): &(&'static str, &'static str)| {
        let hidden_name = format!(" of {}, {name}", topic.title);
        let link = package_link(root, slug, &format!("-{}", topic.id), ["Package", &hidden_name], "");
        html! { <td key={*slug}>{ link }</td> }
    };
    html! {
        <tr key={topic.id}>
            <th scope="row">{ topic.title }</th>
            { for STANDARDS.iter().map(cell) }
        </tr>
    }
}

/// Renders a download link. `hidden_name` gives screen readers the context that sighted users get from the table.
fn package_link(root: &str, slug: &str, suffix: &str, [label, hidden_name]: [&str; 2], class: &'static str) -> Html {
    let name = format!("faultline-{slug}{suffix}.zip");
    html! {
        <a key={name.clone()} href={format!("{root}packages/{name}")} download={name} {class}>
            { label }<span class="hidden-name">{ hidden_name }</span>
        </a>
    }
}
