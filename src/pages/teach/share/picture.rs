//! The output Picture. `static/picture.js` reads the pictures off the page, or off a hidden frame with the same run as
//! an open question, because only the page knows what each lab hides then.

use faultline_platform::navigation::{Site, use_site};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_platform::{browser, embed};
use faultline_ui::presenter_link;
use faultline_ui::widgets::{checkbox, error_message, select, status};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::halves;

const SCRIPT: &str = "faultline-picture";

/// A picture as an SVG file.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Picture {
    pub title: String,
    /// Its text alternative.
    pub shows: String,
    /// The file as a `data:` URL.
    pub src: String,
    /// The file's name without its extension.
    pub name: String,
    /// The least width at which its labels are legible in print, in CSS pixels.
    #[serde(rename = "paperWidth")]
    pub paper_width: u32,
}

/// What the script has read off a page.
#[derive(Clone, PartialEq, Deserialize)]
pub struct Drawn {
    /// The main picture is the first.
    pub pictures: Vec<Picture>,
    /// The settings beside the picture, as labels and values.
    pub settings: Vec<(String, String)>,
    /// The conditions of the open goal.
    pub checks: Vec<String>,
}

/// Returns whether this page can read another one in a frame.
pub fn has_frames(site: &Site) -> bool {
    !site.root.is_single_file() && !embed::is_embedded()
}

/// Returns the URL of a page that stands still, for a hidden frame.
pub fn still_url(site: &Site, route: &Route, query: &str) -> String {
    site.href(route, &format!("embed=1&motion=off&theme=light&{query}"))
}

/// Returns the URL of the shared run as an open question.
pub fn question_url(site: &Site, ShareRequest { route, run, .. }: &ShareRequest) -> Option<String> {
    let run = run.as_ref().filter(|run| run.no_link.is_none() && has_frames(site))?;
    Some(concealed_url(site, route, &run.question_query))
}

/// Returns the URL of a run without its results.
pub fn concealed_url(site: &Site, route: &Route, query: &str) -> String {
    still_url(site, route, &format!("{query}&mode=play&scene=default&{}=%3F", presenter_link::KEY))
}

/// Draws the pictures of the page at `url`, or of this page.
///
/// # Errors
/// Returns a clause to end an error message with.
pub async fn draw(url: Option<String>, is_white: bool, has_caption: bool) -> Result<Drawn, String> {
    ask_to_draw(&json!({ "action": "draw", "url": url, "isWhite": is_white, "hasCaption": has_caption })).await
}

/// Like [`draw`], on white and in the narrow layout, whose labels stay legible in half a page's width. A picture that
/// `is_silent` lacks what the clients say.
pub async fn draw_for_paper(url: &str, is_silent: bool) -> Result<Drawn, String> {
    let request = json!({ "action": "draw", "url": url, "isWhite": true, "hasCaption": false, "isSilent": is_silent, "isNarrow": true });
    ask_to_draw(&request).await
}

async fn ask_to_draw(request: &Value) -> Result<Drawn, String> {
    serde_json::from_str(&browser::ask_script(SCRIPT, &request.to_string()).await?).map_err(|error| error.to_string())
}

/// Saves or copies a picture, and returns what to tell the user. `action` is `svg`, `png` or `copy`.
pub async fn save(action: &str, picture: &Picture) -> String {
    let request: Value = json!({ "action": action, "picture": picture });
    browser::ask_script(SCRIPT, &request.to_string())
        .await
        .unwrap_or_else(|error| format!("That did not work: {error}."))
}

#[derive(Clone, Copy, PartialEq)]
struct PictureOptions {
    hides_results: bool,
    is_white: bool,
    has_caption: bool,
}

#[derive(Properties, PartialEq)]
pub struct PictureOutputProps {
    pub request: ShareRequest,
}

/// The options and save buttons for the page's pictures, beside a preview.
#[component]
pub fn PictureOutput(PictureOutputProps { request }: &PictureOutputProps) -> Html {
    let question_url = question_url(&use_site(), request);
    let can_hide_results = question_url.is_some();
    let options = use_state_eq(|| PictureOptions { hides_results: false, is_white: true, has_caption: true });
    let chosen_index = use_state_eq(|| 0);
    let save_status = use_state_eq(String::new);
    let drawn = use_drawing(question_url, *options);

    let pictures = match &drawn {
        Some(Ok(drawn)) => drawn.pictures.as_slice(),
        _ => &[],
    };
    let picture = pictures.get(*chosen_index).or(pictures.first());

    let form = html! {
        <>
            <p class="lead">{ "For your slides, your notes or an exam paper." }</p>
            <div hidden={pictures.len() < 2}>{ picture_select(pictures, &chosen_index) }</div>
            <div hidden={!can_hide_results}>
                { switch(&options, "results", "Without the results", |it| &mut it.hides_results) }
            </div>
            <div hidden={options.hides_results}>
                { switch(&options, "white", "On white", |it| &mut it.is_white) }
                { switch(&options, "caption", "With a caption and the link", |it| &mut it.has_caption) }
            </div>
            <p class="actions">
                { save_button(SAVE_SVG, picture, save_status.setter()) }
                { save_button(SAVE_PNG, picture, save_status.setter()) }
                { save_button(COPY, picture, save_status.setter()) }
            </p>
            { status((*save_status).clone()) }
        </>
    };
    let preview = match (picture, &drawn) {
        (Some(Picture { title, shows, src, .. }), _) => {
            html! { <img src={src.clone()} alt={format!("{title}. {shows}")} /> }
        }
        (_, Some(Err(error))) => error_message(format!("The picture could not be drawn: {error}.")),
        _ => status("Drawing the picture …"),
    };
    halves(form, preview)
}

/// Draws the pictures whenever the options change. Returns `None` until there is a result for these.
#[hook]
fn use_drawing(question_url: Option<String>, options: PictureOptions) -> Option<Result<Drawn, String>> {
    // Each result is stored with its options, because a slow one may arrive after a later one.
    let results = use_mut_ref(Vec::<(PictureOptions, Result<Drawn, String>)>::new);
    let redraw = use_force_update();
    use_effect_with(options, {
        let results = results.clone();
        move |&options| {
            spawn_local(async move {
                let url = if options.hides_results { question_url } else { None };
                let is_white = options.is_white || options.hides_results;
                // The caption and its link would give the result away.
                let has_caption = options.has_caption && !options.hides_results;

                let drawn = draw(url, is_white, has_caption).await;
                results.borrow_mut().push((options, drawn));
                redraw.force_update();
            });
        }
    });

    let results = results.borrow();
    results.iter().rfind(|(of, _)| *of == options).map(|(_, drawn)| drawn.clone())
}

fn picture_select(pictures: &[Picture], chosen: &UseStateHandle<usize>) -> Html {
    let titles = pictures.iter().enumerate().map(|(nth, picture)| (nth.to_string(), picture.title.clone())).collect();
    let setter = chosen.setter();
    let on_select = Callback::from(move |nth: String| setter.set(nth.parse().unwrap_or_default()));
    select("Picture", titles, &chosen.to_string(), on_select)
}

/// Renders the checkbox for one `field` of the options.
fn switch(
    options: &UseStateHandle<PictureOptions>,
    key: &'static str,
    name: &str,
    field: fn(&mut PictureOptions) -> &mut bool,
) -> Html {
    let mut current = **options;
    let is_on = *field(&mut current);
    let options = options.clone();
    checkbox(key, name.to_owned(), is_on, move |is_on| {
        let mut next = *options;
        *field(&mut next) = is_on;
        options.set(next);
    })
}

/// A button that saves or copies the picture.
struct SaveButton {
    name: &'static str,
    class: &'static str,
    /// The `action` of [`save`].
    action: &'static str,
}

const SAVE_SVG: SaveButton = SaveButton { name: "Save as SVG", class: "primary", action: "svg" };
const SAVE_PNG: SaveButton = SaveButton { name: "Save as PNG", class: "", action: "png" };
const COPY: SaveButton = SaveButton { name: "Copy", class: "", action: "copy" };

fn save_button(
    SaveButton { name, class, action }: SaveButton,
    picture: Option<&Picture>,
    save_status: UseStateSetter<String>,
) -> Html {
    let disabled = picture.is_none();
    let picture = picture.cloned();
    let onclick = Callback::from(move |_| {
        let Some(picture) = picture.clone() else { return };
        let save_status = save_status.clone();
        spawn_local(async move { save_status.set(save(action, &picture).await) });
    });
    html! { <button type="button" {class} {disabled} {onclick}>{ name }</button> }
}
