//! The tiles of the Teach page: own stories, the own course, class results and offline use.
//!
//! The single-file build has no sibling files, so it hides elements with the class `on-a-host`. A site built without
//! packages hides the class `courses`, and one without an offline cache the class `needs-offline-cache`.

use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use yew::prelude::*;

use super::own_stories::OwnStories;
use crate::pages::common::sketches::Sketch;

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

const STORY: Tool = Tool {
    id: "story",
    class: "",
    title: "Make your own story",
    text: "Act in any lab’s picture, and add your sentences, questions and goals. Then send it as a link, present it, \
           embed it or print it.",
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
const COURSE: Tool = Tool {
    id: "packages",
    class: "",
    title: "Your course",
    text: "Choose and order the topics once, and add your stories and decks. You get a course link, a quiz, \
           homework, cards for Moodle or Anki, and a package for your LMS.",
    sketch: Sketch {
        view_box: VIEW_BOX,
        paths: &[
            ("paper", "M34 14h96v76H34Z"),
            ("pen-line", "M46 32l4 4 8-9M46 52l4 4 8-9M46 72l4 4 8-9M146 52h30m-8-7 8 7-8 7"),
            ("faint", "M68 32h48M68 52h48M68 72h48"),
        ],
        labels: &[
            ("", ["222", "26"], "Link"),
            ("", ["222", "47"], "Exam"),
            ("", ["222", "68"], "Cards"),
            ("", ["222", "89"], "LMS"),
        ],
    },
};
const CLASS_RESULTS: Tool = Tool {
    id: "class",
    class: "",
    title: "See how the class did",
    text: "Paste in your students’ exam reports to find the common mistakes, and the lab runs that correct many of them. \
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
const OFFLINE: Tool = Tool {
    id: "one-file",
    class: "on-a-host",
    title: "Teach offline",
    text: "Get ready the day before, and the whole site works without a network. It fits in one file on a USB stick.",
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

/// Renders the tools in two rows. `root` is the site root relative to the page.
pub fn tools(root: &str) -> Html {
    let link = |to: Route, class: &'static str, text: &'static str| html! { <Link {to} {class}>{ text }</Link> };
    let download_link = html! {
        <a class="button" href={format!("{root}{SINGLE_FILE}")} download={SINGLE_FILE}>{ "Download the file" }</a>
    };
    // `static/offline.js` handles the button and writes the result into the status element.
    let store_button = html! {
        <span class="take needs-offline-cache">
            <button type="button" class="plain" name="offline">{ "Store in this browser" }</button>
            { " " }
            <span data-announce=""></span>
        </span>
    };

    html! {
        <div class="teaching-tools">
            <h2>{ "Make it your own" }</h2>
            { STORY.view(vec![html! { <OwnStories /> }]) }
            { COURSE.view(vec![
                link(Route::OwnCourse, "button", "Open your course"),
                link(Route::Deck, "", "Write or import cards"),
                link(Route::EmbedBuilder, "", "Embed a lab as it is"),
                link(Route::Embedding, "", "Read the embedding guide"),
            ]) }
            <h2>{ "In class and afterwards" }</h2>
            { CLASS_RESULTS.view(vec![link(Route::ClassResults, "button", "Open class results")]) }
            { OFFLINE.view(vec![download_link, store_button]) }
        </div>
    }
}
