//! What the pages about a lecturer's own stories and courses share: new drafts, files, and editable titles.

use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::file_import::{self, DecodeError, load_importers, normalise_line_endings};
use faultline_platform::navigation::Location;
use faultline_platform::route::Route;
use faultline_platform::{attachment, browser, query};
use faultline_study::decks::SAVED_BYTES_MAX;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::DraftStorage;
use faultline_study::own::hashed_id;
use faultline_study::own::story_file::Story;
use faultline_ui::icon::{self, icon};
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::labs;

pub fn now() -> u64 {
    browser::now_ms() as u64
}

/// Returns an id that no draft has.
pub fn new_id() -> String {
    hashed_id(&format!("{} {:?}", now(), browser::new_seed()))
}

/// Stores a story as a draft, unless it is one already. Returns the draft's id.
pub fn save_as_draft(story: &Story) -> String {
    story.store(&DraftStorage, &story.id, now())
}

/// Returns the location of the story editor with this draft.
pub fn edit_location(lab: &str, id: &str) -> Location {
    Location { route: Route::lab(lab), query: format!("{}={id}", attachment::EDIT) }
}

/// Returns a draft's title with the note on where it came from.
pub fn with_note(title: &str, note: &str) -> String {
    if note.is_empty() { title.to_owned() } else { format!("{title} ({note})") }
}

/// Renders a button that opens a story or course file. `on_text` gets its text, or why it cannot be read.
pub fn file_button(name: &'static str, on_text: Callback<Result<String, String>>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let Some(file) = field.files().and_then(|files| files.get(0)) else { return };
        field.set_value("");

        let on_text = on_text.clone();
        spawn_local(async move { on_text.emit(read_text(&file).await) });
    });
    html! {
        <label class="button file"><span>{ name }</span><input type="file" accept=".toml,.txt" {onchange} /></label>
    }
}

async fn read_text(file: &File) -> Result<String, String> {
    let name = file.name();
    if file.size() > SAVED_BYTES_MAX as f64 {
        return Err(format!("{name} is too large for a story or a course."));
    }

    let bytes = file_import::read_bytes(file).await.unwrap_or_default();
    let text = match (load_importers().await?.decode)(&bytes) {
        Err(error @ DecodeError::NotUtf8) => return Err(format!("{name} was not opened. {}", error.message())),
        text => normalise_line_endings(&text.unwrap_or_default()),
    };
    if text.trim().is_empty() {
        return Err(format!("{name} is empty, or is not a text file. Choose the .toml file that Faultline saved."));
    }
    Ok(text)
}

/// Renders a heading's text as a field.
pub fn title_field(label: &'static str, value: &str, chars_max: usize, on_input: Callback<String>) -> Html {
    let oninput = on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label class="title-field">
            <input type="text" dir="auto" aria-label={label} maxlength={chars_max.to_string()} value={value.to_owned()} {oninput} />
            { icon(icon::PEN) }
        </label>
    }
}

/// Renders a button that shows only an icon. It stays focusable while disabled.
pub fn icon_button(path: &'static str, name: String, on_press: Option<Callback<MouseEvent>>) -> Html {
    html! {
        <button type="button" class="icon-button" title={name.clone()} aria-label={name}
            aria-disabled={on_press.is_none().to_string()} onclick={on_press}>{ icon(path) }</button>
    }
}

/// Renders an [`icon_button`] that removes an item. It ignores the second half of a double click, which would remove
/// the item that has taken its place.
pub fn removal_button(path: &'static str, name: String, on_remove: Option<Callback<MouseEvent>>) -> Html {
    let on_press = on_remove.map(|on_remove| {
        Callback::from(move |event: MouseEvent| {
            if event.detail() < 2 {
                on_remove.emit(event);
            }
        })
    });
    icon_button(path, name, on_press)
}

/// Returns the settings that a goal in `scene` can lock, with their labels.
pub fn lockable(lab: &str, scene: &str) -> Vec<EmbedOption> {
    let settings = labs::embed_options(lab).map_or(&[][..], |options| options.lockable);
    let named = |&(key, label): &EmbedOption| match key {
        // The steps of a live run are the faults that its user causes.
        "do" if query::is_live(scene) => (key, "Crashes and cuts"),
        "seed" => (key, "Random numbers (seed)"),
        _ => (key, label),
    };
    settings.iter().map(named).collect()
}
