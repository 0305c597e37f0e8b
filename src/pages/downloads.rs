//! What can be taken along: the course packages, for whoever runs a course system, and the site in one file.
//!
//! The build puts them beside the pages (`xtask/src/course`, `xtask/src/single.rs`); here are their names. In the one
//! file nothing stands beside the pages: there it hides what has the class `on-a-host`. A site that was built without
//! the packages hides `courses`.

use yew::prelude::*;

use crate::content::{self, Topic};
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// The standards that a topic and a challenge have a package of their own in: in names of files, and for people.
pub const STANDARDS: [(&str, &str); 2] = [("scorm12", "SCORM 1.2"), ("scorm2004", "SCORM 2004")];
/// The site in one file.
const ONE_FILE: &str = "faultline.html";
/// The standard of which there is the whole course alone.
const WHOLE: (&str, &str) = ("cmi5", "cmi5 (xAPI)");

/// The section. `root` is the address of the site's root, seen from the page.
pub fn packages(root: &str) -> Html {
    let wholes = STANDARDS.into_iter().chain([WHOLE]);
    html! {
        <section class="packages courses on-a-host" aria-labelledby="packages">
            <h2 id="packages">{ "Course packages" }</h2>
            <p>
                { "For Moodle, Canvas, Blackboard and other course systems: upload a package, and each student reads, \
                   tries the labs and answers the cards inside your course. It reports the share of cards known, each \
                   answer, and when all are answered, and it goes on where the student left off. A package works by \
                   itself: nothing is loaded from here." }
            </p>
            <p class="transfer">{ for wholes.map(|(word, name)| {
                file(root, word, "", [&format!("The whole course, {name}"), ""], "button")
            }) }</p>
            <details>
                <summary>{ "A package for each topic" }</summary>
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ "Topic" }</th>
                            { for STANDARDS.iter().map(|(word, name)| html! {
                                <th key={*word} scope="col">{ *name }</th>
                            }) }
                        </tr>
                    </thead>
                    <tbody>{ for content::open_topics().map(|topic| row(root, topic)) }</tbody>
                </table>
            </details>
            { challenges(root) }
        </section>
    }
}

/// The challenges of "Write it yourself". Each has a package of its own, which its page offers.
fn challenges(root: &str) -> Html {
    let wholes = STANDARDS.into_iter().chain([WHOLE]);
    html! {
        <details>
            <summary>{ "Programs that students write" }</summary>
            <p>
                { "The eight challenges of " }<Link to={Route::Write}>{ Route::Write.title() }</Link>
                { ". Each reports 100 points once we find no run that breaks the student’s program, and the course \
                   system keeps the program. To set a single one, open it and choose “Set it as homework”." }
            </p>
            <p class="transfer">{ for wholes.map(|(word, name)| {
                file(root, word, "-write", [&format!("All challenges, {name}"), ""], "button")
            }) }</p>
        </details>
    }
}

/// The section about the site in one file.
pub fn one_file(root: &str) -> Html {
    html! {
        <section class="packages on-a-host" aria-labelledby="one-file">
            <h2 id="one-file">{ "The whole site in one file" }</h2>
            <p>
                { "For a USB stick or a room without a network: every lab, text and card in a single page of some \
                   megabytes, which a browser opens from the disk." }
            </p>
            <p class="transfer">
                <a class="button" href={format!("{root}{ONE_FILE}")} download={ONE_FILE}>{ "Faultline in one file" }</a>
            </p>
            <p>
                { "If you bring your own browser, it can store this site instead. Do that the day before, and open the \
                   same address in the room." }
            </p>
            // `static/offline.js` acts on it, and says below what came of it.
            <p class="take transfer">
                <button type="button" name="offline">{ "Keep everything on this device" }</button>
                { " " }
                <span role="status"></span>
            </p>
        </section>
    }
}

fn row(root: &str, topic: &Topic) -> Html {
    let cell = |(word, name): &(&'static str, &'static str)| {
        let hidden_name = format!(" of {}, {name}", topic.title);
        let link = file(root, word, &format!("-{}", topic.id), ["Package", &hidden_name], "");
        html! { <td key={*word}>{ link }</td> }
    };
    html! {
        <tr key={topic.id}>
            <th scope="row">{ topic.title }</th>
            { for STANDARDS.iter().map(cell) }
        </tr>
    }
}

/// A link to a package: what is shown of its name, and what only a screen reader says because a table shows it.
fn file(root: &str, word: &str, ending: &str, [shown, hidden_name]: [&str; 2], class: &'static str) -> Html {
    let name = format!("faultline-{word}{ending}.zip");
    html! {
        <a key={name.clone()} href={format!("{root}packages/{name}")} download={name} {class}>
            { shown }<span class="hidden-name">{ hidden_name }</span>
        </a>
    }
}
