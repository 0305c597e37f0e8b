//! "Present a lab": a menu of labs with their teaching notes, and links to presenter mode.

use faultline_platform::content::{self, LABS, Lab, rows};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_platform::{browser, course_path};
use faultline_ui::icon::{self, icon};
use faultline_ui::presenter_link;
use faultline_ui::widgets::{dynamic_text, select};
use yew::prelude::*;

use crate::pages::common::thumbnail::thumbnail;

const NOTE_HEADINGS: [&str; 4] = ["Aim", "Key terms", "Common mistake", "Ask the class"];

#[component]
pub fn LecturePicker() -> Html {
    let chosen = use_state(|| rows::QUORUM.id.to_owned());
    let lab = content::lab(&chosen).unwrap_or(&LABS[0]);
    let on_select = Callback::from(move |id| chosen.set(id));

    html! {
        <div onclick={Callback::from(enter_fullscreen)}>
            { lecture(lab, on_select) }
            { notes_table() }
        </div>
    }
}

/// Renders the menu of labs, with the notes and the picture of the chosen one.
fn lecture(lab: &'static Lab, on_select: Callback<String>) -> Html {
    let options = labs().map(|lab| (lab.id.to_owned(), lab.title.to_owned())).collect();
    let time = format!("About {} minutes, with a vote and a short discussion.", lab.guide().minutes);
    let facts = NOTE_HEADINGS.into_iter().zip(notes(lab)).chain([("Time", time)]);
    let facts = facts.map(|(name, text)| html! { <><dt>{ name }</dt><dd>{ dynamic_text(text) }</dd></> });

    html! {
        <section class="lecture" id="present">
            <div class="lecture-guide">
                <h2>{ "Present a lab" }</h2>
                <p>
                    { "The story fills the screen, the class votes by a show of hands, and the run gives the answer. A \
                       presentation remote works too." }
                </p>
                <div class="lecture-choice">
                    { select("Lab to present", options, lab.id, on_select) }
                    { present_link(lab, "button primary", html! { <>{ icon(icon::PLAY) }{ "Present" }</> }) }
                </div>
                <dl>{ for facts }</dl>
            </div>
            <div class="lecture-slide">
                <p>{ dynamic_text(lab.title.to_owned()) }</p>
                { thumbnail(lab) }
            </div>
        </section>
    }
}

fn notes_table() -> Html {
    let headings = ["Lab"].into_iter().chain(NOTE_HEADINGS).map(|name| html! { <th scope="col">{ name }</th> });
    html! {
        <details class="teaching-notes">
            <summary>{ format!("Teaching notes for all {} labs", LABS.len()) }</summary>
            <table>
                <thead><tr>{ for headings }</tr></thead>
                <tbody>{ for labs().map(notes_row) }</tbody>
            </table>
            <p class="hint">
                { "The minutes are our estimates. To present a single challenge or a run that you have prepared, open \
                   the lab and choose Share, then Present." }
            </p>
        </details>
    }
}

fn labs() -> impl Iterator<Item = &'static Lab> {
    course_path::labs()
}

/// Returns a lab's teaching notes, in the order of [`NOTE_HEADINGS`].
fn notes(lab: &Lab) -> [String; 4] {
    let guide = lab.guide();
    [guide.aim.to_owned(), lab.summary().key_terms.to_owned(), format!("“{}”", guide.belief), guide.ask.to_owned()]
}

fn notes_row(lab: &'static Lab) -> Html {
    let cell = |(heading, text): (&'static str, String)| html! { <td data-heading={heading}>{ text }</td> };
    html! {
        <tr>
            <th scope="row">
                { present_link(lab, "", html! { { lab.title } }) }
                <small>{ format!(" {} min", lab.guide().minutes) }</small>
            </th>
            { for NOTE_HEADINGS.into_iter().zip(notes(lab)).map(cell) }
        </tr>
    }
}

fn present_link(lab: &'static Lab, class: &'static str, label: Html) -> Html {
    html! { <Link to={Route::Lab(lab)} query={format!("{}=1", presenter_link::KEY)} {class}>{ label }</Link> }
}

/// Requests fullscreen if the click followed a link, which is the only thing here that prevents the default action.
fn enter_fullscreen(event: MouseEvent) {
    if event.default_prevented() {
        browser::set_fullscreen(true);
    }
}
