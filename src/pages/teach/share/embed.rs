//! The output Embed: the code for a course page or a slide, and its options.

use std::rc::Rc;

use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::browser;
use faultline_platform::content::{self, OwnStory};
use faultline_platform::navigation::{Link, Site};
use faultline_platform::number::Quantity;
use faultline_platform::query::{QueryWarning, truncate, value_of};
use faultline_platform::query_values::{Choices, choice_name};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_ui::notice::query_warnings;
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::widgets::{checkbox, hint, select};
use yew::prelude::*;

use super::copy::CopyButton;
use super::halves;
use super::link::{TOO_LONG, is_too_long};
use super::preview::Preview;
use crate::pages::teach::embed_snippet::markup::{iframe_url, oembed_url};
use crate::pages::teach::embed_snippet::platforms::{HostPlatform, PLATFORMS, Snippet};
use crate::pages::teach::embed_snippet::{EmbedConfig, THEMES, Theme, parse_height};

const SINGLE_FILE: &str = "Other pages can’t load Faultline from this file. Put the site on a web server, and open it \
                           there to copy the code.";
/// The width of a course page on a phone, in pixels.
const PHONE_WIDTH: u32 = 358;

/// What the address `embed/` adds to the dialogue.
#[derive(Clone, PartialEq)]
pub struct Builder {
    pub config: EmbedConfig,
    pub warnings: Vec<QueryWarning>,
    pub on_change: Callback<EmbedConfig>,
}

/// Applies an edit to the embed's options.
type ChangeConfig = Rc<dyn Fn(&dyn Fn(&mut EmbedConfig))>;

/// Renders the embed code for the chosen platform, beside a preview.
pub fn embed(
    site: &Site,
    request: &ShareRequest,
    state: &UseStateHandle<EmbedConfig>,
    builder: Option<&Builder>,
) -> Html {
    if let Some(reason) = obstacle(site, request) {
        return halves(html! { <p class="lead">{ reason }</p> }, Html::default());
    }

    let config = EmbedConfig { story: request.story.clone(), ..(**state).clone() };
    let platform = config.platform;
    let change = changer(state, builder);
    let root = browser::absolute_url(&site.href(&Route::Home, ""));

    let builder_fields =
        builder.map(|builder| html! { <>{ query_warnings(&builder.warnings) }{ lab_choice(&config, &change) }</> });
    let snippets = platform.snippets(&config, &root).into_iter().chain(oembed(site, &config));
    let steps = platform.steps(&config).iter().map(|step| html! { <li key={*step}>{ *step }</li> });
    let form = html! {
        <>
            { for builder_fields }
            { choice("Where will it go?", PLATFORMS, HostPlatform::name, platform, &change, |it, to| it.platform = to) }
            <>{ for snippets.enumerate().map(snippet) }</>
            <ol class="hint">{ for steps }</ol>
            <details><summary>{ "Options" }</summary>{ options(&config, &change) }</details>
        </>
    };

    let sized_config = platform.sized(&config);
    let preview = html! {
        <EmbedPreview src={iframe_url(&sized_config, &root)} size={(platform.width(), sized_config.height)} />
    };
    halves(form, preview)
}

/// Says why nothing can be embedded, if that is so.
fn obstacle(site: &Site, request: &ShareRequest) -> Option<&'static str> {
    if site.root.is_single_file() {
        return Some(SINGLE_FILE);
    }
    is_too_long(site, request).then_some(TOO_LONG)
}

fn changer(state: &UseStateHandle<EmbedConfig>, builder: Option<&Builder>) -> ChangeConfig {
    let state = state.clone();
    let on_change = builder.map(|builder| builder.on_change.clone());
    Rc::new(move |change| {
        let mut config = (*state).clone();
        change(&mut config);
        if let Some(on_change) = &on_change {
            on_change.emit(config.clone());
        }
        state.set(config);
    })
}

#[derive(Properties, PartialEq)]
struct EmbedPreviewProps {
    src: String,
    size: (u32, u32),
}

#[component]
fn EmbedPreview(EmbedPreviewProps { src, size: (width, height) }: &EmbedPreviewProps) -> Html {
    let is_phone = use_state_eq(|| false);
    let size = (if *is_phone { PHONE_WIDTH } else { *width }, *height);
    let switch = checkbox("phone", "On a phone".to_owned(), *is_phone, move |is_on| is_phone.set(is_on));
    html! { <Preview src={src.clone()} {size} is_live=true>{ switch }</Preview> }
}

fn snippet((nth, Snippet { name, text }): (usize, Snippet)) -> Html {
    let class = if nth == 0 { "primary" } else { "" };
    html! {
        <div class="snippet" key={name}>
            <pre tabindex="0" aria-label={name}>{ text.clone() }</pre>
            <CopyButton name={format!("Copy the {name}")} {text} done="Copied" {class} />
        </div>
    }
}

/// Returns the lab's oEmbed URL. It exists only if the site was built with its public URL.
fn oembed(site: &Site, config: &EmbedConfig) -> Option<Snippet> {
    if config.platform != HostPlatform::Elsewhere || config.story.is_some() {
        return None;
    }
    let lab = config.lab()?;
    let url = browser::meta_property("og:url")?;
    let root = url.strip_suffix(&site.location.route.path())?;
    Some(Snippet { name: "lab’s oEmbed address", text: format!("{}\n", oembed_url(lab, root)) })
}

fn choice<T: Copy + PartialEq + 'static>(
    label: &'static str,
    choices: Choices<T>,
    name: fn(T) -> &'static str,
    selected: T,
    change: &ChangeConfig,
    set: fn(&mut EmbedConfig, T),
) -> Html {
    let options = choices.iter().map(|(value, it)| ((*value).to_owned(), name(*it).to_owned())).collect();
    let change = change.clone();
    let on_select = Callback::from(move |value: String| {
        if let Some((_, chosen)) = choices.iter().find(|(known, _)| *known == value) {
            change(&|config| set(config, *chosen));
        }
    });
    select(label, options, choice_name(selected, choices), on_select)
}

fn lab_choice(config: &EmbedConfig, change: &ChangeConfig) -> Html {
    let cards = config.lab().is_none().then(|| (String::new(), "The cards in this link".to_owned()));
    let labs = content::LABS.iter().map(|lab| (lab.id.to_owned(), lab.title.to_owned()));
    let change = change.clone();
    let on_select = Callback::from(move |id: String| {
        let Some(lab) = content::lab(&id) else { return };
        change(&|config| {
            // Keep the options that do not depend on the lab.
            let EmbedConfig { theme, is_motion_off, allows_storage, platform, .. } = *config;
            *config = EmbedConfig { theme, is_motion_off, allows_storage, platform, ..EmbedConfig::for_lab(lab) };
        });
    });
    html! {
        <>
            { select("What to embed", cards.into_iter().chain(labs).collect(), config.lab().map_or("", |lab| lab.id), on_select) }
            <p class="hint">{ "To embed cards, choose them under Quiz in " }<Link to={Route::OwnCourse}>{ "Your course" }</Link>{ "." }</p>
        </>
    }
}

fn options(config: &EmbedConfig, change: &ChangeConfig) -> Html {
    let mut lockable = config.lockable().to_vec();
    if let Some(story) = &config.story {
        lockable.retain(|(key, _)| !changes(story, key));
    }
    let lock_note = (config.story.is_none() && !config.locked.is_empty())
        .then(|| hint("With a lock, the lab opens without its story."));

    html! {
        <>
            { choice("Theme", THEMES, theme_name, config.theme, change, |config, theme| config.theme = theme) }
            { height_field(config, change) }
            { switches(config, change) }
            { option_list("Lock settings", lockable, &config.locked, change, |it| &mut it.locked) }
            <div>{ for lock_note }</div>
            { option_list("Hide parts", config.hideable(), &config.hidden, change, |it| &mut it.hidden) }
            <p>{ "There is also a " }<Link to={Route::Embedding}>{ "step-by-step guide" }</Link>{ "." }</p>
        </>
    }
}

fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::Auto => "The student’s own setting",
        Theme::Light => "Light",
        Theme::Dark => "Dark",
        Theme::Projector => "For a projector",
    }
}

fn switches(config: &EmbedConfig, change: &ChangeConfig) -> Html {
    let switch = |key, name: &str, is_on, set: fn(&mut EmbedConfig, bool)| {
        let change = change.clone();
        checkbox(key, name.to_owned(), is_on, move |is_on| change(&|config| set(config, is_on)))
    };
    let goal = (!config.goal.is_empty()).then(|| {
        let name = format!("Mark the goal {}", truncate(&config.goal));
        // The switch is there only while there is a goal, so it can only be turned off.
        let is_on = true;
        switch("goal", &name, is_on, |config, _| config.goal.clear())
    });

    html! {
        <div>
            { switch("kept", "Remember students’ answers", config.allows_storage, |it, on| it.allows_storage = on) }
            { switch("still", "Nothing moves by itself", config.is_motion_off, |it, on| it.is_motion_off = on) }
            { for goal }
        </div>
    }
}

/// Returns whether a story changes a setting, from one step to the next or during a live run.
fn changes(story: &OwnStory, key: &str) -> bool {
    let steps = story.exercises.story.iter();
    let shown = steps.flat_map(|step| step.outcomes.iter().map(|outcome| &outcome.shown).chain([step]));
    let scenes: Vec<&str> = shown.map(|exercise| exercise.scene.query.as_str()).collect();
    let timed = format!(" {key}=");
    scenes.iter().any(|scene| scene.contains(&timed) || value_of(scene, key) != value_of(scenes[0], key))
}

fn height_field(config: &EmbedConfig, change: &ChangeConfig) -> Html {
    let change = change.clone();
    let on_input = Callback::from(move |input: InputValue| {
        if let Ok(height) = parse_height(&input.text) {
            change(&|config| config.height = height);
        }
    });
    let validate: Validator =
        Rc::new(|text: &str| parse_height(text).map(|height| height.to_string()).map_err(error_sentence));
    html! {
        <TextField id="height" label="Height, in pixels" value={config.height.to_string()} {validate} {on_input}
            quantity={Quantity::Integer} />
    }
}

/// Renders a collapsible list of checkboxes, whose summary says how many are ticked.
fn option_list(
    name: &'static str,
    all: Vec<EmbedOption>,
    selected: &[&'static str],
    change: &ChangeConfig,
    list: fn(&mut EmbedConfig) -> &mut Vec<&'static str>,
) -> Html {
    let names: Rc<[&'static str]> = all.iter().map(|(name, _)| *name).collect();
    let option = |&(key, label): &EmbedOption| {
        let names = names.clone();
        let change = change.clone();
        checkbox(key, label.to_owned(), selected.contains(&key), move |is_on| {
            change(&|config| {
                let list = list(config);
                let is_chosen = |other: &&str| if *other == key { is_on } else { list.contains(other) };
                *list = names.iter().copied().filter(is_chosen).collect();
            });
        })
    };
    let count = if selected.is_empty() { String::new() } else { format!(" ({})", selected.len()) };
    html! {
        <details hidden={all.is_empty()}>
            <summary>{ name }{ count }</summary>
            <div role="group" aria-label={name}>{ for all.iter().map(option) }</div>
        </details>
    }
}
