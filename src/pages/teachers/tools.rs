//! The tiles of the Teach page: embeds, LMS packages, exams, class results, card exports and offline use.
//!
//! The single-file build has no sibling files, so it hides elements with the class `on-a-host`. A site built without
//! packages hides the class `courses`.

use yew::prelude::*;

use super::packages::PackagePicker;
use crate::pages::sketches::Sketch;
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// The file name of the single-file build.
const SINGLE_FILE: &str = "faultline.html";
const VIEW_BOX: &str = "0 0 300 104";

struct Tool {
    id: &'static str,
    class: &'static str,
    title: &'static str,
    text: &'static str,
    sketch: Sketch,
}

const EMBED: Tool = Tool {
    id: "embed",
    class: "",
    title: "Embed a lab",
    text: "Put a live lab in your notes or slides. Any link to a lab keeps its settings and its run.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[
            ("paper", "M64 8H236V110H64Z"),
            ("faint", "M78 22H170M78 32H222"),
            ("wash", "M78 42H222V98H78Z"),
            ("pen-line", "M86 70H152V57H208V83H152V70M208 70H216"),
            ("paper", "M100 61h34v18h-34ZM164 49h32v16h-32ZM164 75h32v16h-32Z"),
        ],
        labels: &[],
    },
};
const PACKAGES: Tool = Tool {
    id: "packages",
    class: "courses on-a-host",
    title: "Add it to your LMS",
    text: "Self-contained packages for Moodle, Canvas or Blackboard. Students read the lessons, try the labs and answer \
           the cards inside your course.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[
            ("paper", "M44 24h66v56H44ZM166 14h96v76h-96Z"),
            ("pen-line", "M122 52h30m-8-7 8 7-8 7M178 32l4 4 8-9M178 52l4 4 8-9"),
            ("faint", "M200 32h48M200 52h48M200 72h48M178 72l4 4 8-9"),
        ],
        labels: &[("pen", ["77", "58"], ".zip")],
    },
};
const EXAM: Tool = Tool {
    id: "exam",
    class: "",
    title: "Set a practice exam",
    text: "One link gives everyone the same timed questions. A determined student can find the answers in the page, so \
           do not use it for grades.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[
            ("paper", "M70 10H180V110H70Z"),
            ("faint", "M100 32h56M100 82h44"),
            ("paper", "M176 56a30 30 0 1 0 60 0a30 30 0 1 0-60 0M198 18h16M206 18v8"),
            ("pen-line", "M100 57h66M206 38V56l12 8"),
        ],
        labels: &[("", ["86", "37"], "A"), ("pen", ["86", "62"], "B"), ("", ["86", "87"], "C")],
    },
};
const CLASS_RESULTS: Tool = Tool {
    id: "class",
    class: "",
    title: "See how the class did",
    text: "Paste in your students’ exam reports to find the common mistakes, each with the run that corrects it. \
           Nothing is uploaded or kept.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[("paper", "M68 17h34v18H68Z"), ("solid", "M68 44h92v18H68Z"), ("failed", "M68 71h72v18H68Z")],
        labels: &[
            ("", ["52", "32"], "A"),
            ("", ["52", "59"], "B"),
            ("", ["52", "86"], "C"),
            ("pen", ["196", "59"], "correct"),
            ("", ["214", "86"], "common mistake"),
        ],
    },
};
const EXPORT: Tool = Tool {
    id: "export",
    class: "",
    title: "Export or print cards",
    text: "Take any of the cards to Anki, Moodle or a spreadsheet, or print a worksheet with or without answers.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[
            ("paper", "M32 23 145 13 151 83 38 93Z"),
            ("paper", "M34 17H150V88H34Z"),
            ("faint", "M52 34h80M52 46h60M54 60h18v18H54ZM112 60h18v18h-18Z"),
            ("solid", "M83 60h18v18H83Z"),
            ("pen-line", "M164 52h30m-8-7 8 7-8 7"),
        ],
        labels: &[
            ("", ["232", "26"], "Anki"),
            ("", ["232", "47"], "Moodle"),
            ("", ["232", "68"], "CSV"),
            ("", ["232", "89"], "Paper"),
        ],
    },
};
const OFFLINE: Tool = Tool {
    id: "one-file",
    class: "on-a-host",
    title: "Teach offline",
    text: "Get the whole site as one file for a USB stick, or store it in this browser the day before.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[("paper", "M84 10H216V86H84ZM68 93H232"), ("pen-line", "M150 26V58m-12-12 12 12 12-12M128 70h44")],
        labels: &[],
    },
};

impl Tool {
    fn view(&self, actions: Vec<Html>) -> Html {
        html! {
            <section id={self.id} class={classes!("tile", self.class)}>
                <div class="thumbnail">{ self.sketch.view() }</div>
                <h3>{ self.title }</h3>
                <p>{ self.text }</p>
                <div class="tool-actions">{ for actions }</div>
            </section>
        }
    }
}

/// Renders the tools in three columns. `root` is the site root relative to the page.
pub fn tools(root: &str) -> Html {
    let link = |to: Route, class: &'static str, text: &'static str| html! { <Link {to} {class}>{ text }</Link> };
    let single_file = html! {
        <a class="button" href={format!("{root}{SINGLE_FILE}")} download={SINGLE_FILE}>{ "Download the file" }</a>
    };
    // `static/offline.js` handles the button and writes the result into the status element.
    let store = html! {
        <span class="take">
            <button type="button" class="plain" name="offline">{ "Store in this browser" }</button>
            { " " }
            <span role="status"></span>
        </span>
    };
    html! {
        <div class="teaching-tools">
            <div>
                <h2>{ "Set homework" }</h2>
                { EMBED.view(vec![link(Route::EmbedBuilder, "button", "Make an embed"), link(Route::Embedding, "", "Step-by-step guide")]) }
                { PACKAGES.view(vec![html! { <PackagePicker /> }]) }
            </div>
            <div>
                <h2>{ "Check what stuck" }</h2>
                { EXAM.view(vec![link(Route::Exam, "button", "Set up an exam")]) }
                { CLASS_RESULTS.view(vec![link(Route::ClassResults, "button", "Open class results")]) }
            </div>
            <div>
                <h2>{ "Take it with you" }</h2>
                { EXPORT.view(vec![link(Route::CardExport, "button", "Choose cards"), link(Route::Deck, "", "Write your own")]) }
                { OFFLINE.view(vec![single_file, store]) }
            </div>
        </div>
    }
}
