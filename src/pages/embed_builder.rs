//! Embed builder: configures an embed, previews it and generates the snippet to paste into a page.
//!
//! All options are in the query string, so the builder's state can be shared. The preview is the real iframe.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::content::{self, TextBundle};
use crate::labs::EmbedOption;
use crate::pages::embed_snippet::markup::{oembed_url, title};
use crate::pages::embed_snippet::platforms::{HostPlatform, PLATFORMS, Snippet};
use crate::pages::embed_snippet::{EmbedConfig, EmbedContent, THEMES, Theme, goal_param, markable_goals, parse_height};
use crate::pages::query_state::use_query_state;
use crate::platform::browser;
use crate::platform::course_path;
use crate::platform::loader::{LoadState, use_exercises, use_text_bundles};
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::number::Quantity;
use crate::platform::query;
use crate::platform::query_values::choice_name;
use crate::platform::route::Route;
use crate::ui::auto_iframe::AutoIframe;
use crate::ui::notice::query_warnings;
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{client_only, placeholder, select};

/// Value of the `<option>` for a setting that matches no predefined option.
const CUSTOM: &str = "=";
const CARD: &str = "card";

/// Replaces the snippets in the single-file build, which has no URL to embed.
const SINGLE_FILE_NOTICE: &str = "Other pages can’t load Faultline from this file. Put the site on a web server, and open this page \
                          there to copy the HTML.";

/// Help text for each group of options.
const OPTION_HELP: [(&str, &str); 6] = [
    (
        "What is shown",
        "a single card, or a lab. The lab can open as usual, in the state of a link that you copied, or with a prediction to make first.",
    ),
    (
        "What is fixed",
        "settings that readers can see but not change, so that your task stays the same. A note beside each control says so.",
    ),
    ("What is hidden", "panels that your text does not need. The picture always stays."),
    (
        "A goal",
        "the conditions of a challenge. The frame marks them while readers work. The element also tells your page when the goal is reached.",
    ),
    (
        "Light or dark",
        "the reader’s own setting, or always the same. For a projector, there is larger type and more contrast.",
    ),
    (
        "Nothing is kept",
        "the frame loads nothing from other sites, and knows nothing about the page around it. It saves nothing in the reader’s browser, unless you let it keep answers.",
    ),
];

/// Applies an edit to the embed configuration.
type Change = Rc<dyn Fn(&dyn Fn(&mut EmbedConfig))>;

#[component]
pub fn EmbedBuilder() -> Html {
    let site = use_site();
    let (config, warnings) = EmbedConfig::from_query(&site.location.query);
    let loading_status = use_exercises(config.lab().map_or(content::LABS[0].id, |lab| lab.id));
    let bundles = if config.lab().is_none() { vec![TextBundle::Lists] } else { Vec::new() };
    let _ = use_text_bundles(bundles);
    let copy_status = use_state(String::new);
    let latest = use_query_state(&config);
    let change: Change = {
        let (site, copy_status) = (site.clone(), copy_status.setter());
        Rc::new(move |change: &dyn Fn(&mut EmbedConfig)| {
            change(&mut latest.borrow_mut());
            let query = latest.borrow().to_query();
            copy_status.set(String::new());
            site.replace_query.emit(query);
        })
    };
    let copy = {
        let copy_status = copy_status.setter();
        move |name: &'static str, text: String| {
            let copy_status = copy_status.clone();
            spawn_local(async move {
                copy_status.set(match browser::copy(&text).await {
                    Ok(()) => format!("{name}: copied"),
                    Err(()) => "The browser did not allow copying. Select the text and copy it.".to_owned(),
                });
            });
        }
    };
    html! {
        <div class="page">
            <h1 tabindex="-1">{ Route::EmbedBuilder.title() }</h1>
            <p class="lead">{ "Choose what readers see, look at it, and copy it into your page." }</p>
            { query_warnings(&warnings) }
            { client_only(|| html! {
                <div class="building">
                    <section class="panel choosing-embed" aria-label="What readers see">
                        { options_form(&config, &change, &loading_status) }
                    </section>
                    <section class="panel" aria-labelledby="copy-title">
                        <h2 id="copy-title">{ "Copy it" }</h2>
                        if site.root.is_single_file() {
                            <p key="none">{ SINGLE_FILE_NOTICE }</p>
                        } else {
                            { snippets(&config, &change, &browser::absolute_url(&site.href(&Route::Home, "")), copy) }
                        }
                        <p class="message" role="status">{ &*copy_status }</p>
                    </section>
                    <section class="preview" aria-label="Preview">
                        { for browser::IS_BROWSER.then(|| preview(&config, &site)) }
                    </section>
                </div>
            }) }
            <section class="prose">
                <h2>{ "What you can choose" }</h2>
                <ul>{ for OPTION_HELP.iter().map(|(name, meaning)| html! {
                    <li key={*name}><strong>{ *name }</strong>{ ": " }{ *meaning }</li>
                }) }</ul>
                <p>
                    { "How each program takes it: " }
                    <Link to={Route::Embedding}>{ Route::Embedding.title() }</Link>
                    { "." }
                </p>
            </section>
        </div>
    }
}

/// Renders the form with all embed options.
fn options_form(config: &EmbedConfig, change: &Change, loading_status: &LoadState) -> Html {
    let content_fields = match &config.content {
        EmbedContent::Lab { .. } => {
            html! { <div class="fields pairs" key="lab">{ initial_state_fields(config, change, loading_status) }</div> }
        }
        EmbedContent::Card { .. } => {
            html! { <div class="fields pairs" key="card">{ card_picker(config, change) }</div> }
        }
    };
    html! {
        <>
            <div class="fields">{ content_picker(config, change) }</div>
            { content_fields }
            <div class="fields pairs">
                { theme_select(config, change) }
                { height_field(config, change) }
                { checkbox("still", "Nothing moves by itself", config.is_motion_off, change, |config, is_on| {
                    config.is_motion_off = is_on;
                }) }
                { checkbox("kept", "Answers may be kept in the reader’s browser", config.allows_storage, change,
                    |config, is_on| config.allows_storage = is_on) }
            </div>
            { embed_options(config, change) }
        </>
    }
}

/// Renders the selector for a lab or card, and the field for pasting its URL.
fn content_picker(config: &EmbedConfig, change: &Change) -> Html {
    let labs = content::LABS.iter().map(|lab| (lab.id.to_owned(), lab.title.to_owned()));
    let options = labs.chain([(CARD.to_owned(), "A card".to_owned())]).collect();
    let on_select = {
        let change = change.clone();
        Callback::from(move |id: String| {
            change(&|config| {
                // Keep the options that do not depend on the lab.
                let EmbedConfig { theme, is_motion_off, allows_storage, platform, .. } = *config;
                let first =
                    content::published_topics().find_map(|topic| Some((topic, *content::card_ids(topic.id).first()?)));
                let defaults = match (content::lab(&id), first) {
                    (None, Some((topic, id))) => EmbedConfig::for_card(topic, id),
                    (lab, _) => lab.map_or_else(EmbedConfig::default, EmbedConfig::for_lab),
                };
                *config = EmbedConfig { theme, is_motion_off, allows_storage, platform, ..defaults };
            });
        })
    };
    let on_input = {
        let change = change.clone();
        Callback::from(move |input: InputValue| {
            if let Ok(pasted) = EmbedConfig::from_url(&input.text) {
                change(&|config| {
                    let (platform, height) = (config.platform, config.height);
                    *config = EmbedConfig { platform, height, ..pasted.clone() };
                });
            }
        })
    };
    let validate: Validator = Rc::new(|text: &str| match text.trim() {
        "" => Ok(String::new()),
        text => EmbedConfig::from_url(text).map(|_| text.to_owned()).map_err(error_sentence),
    });
    let selected = config.lab().map_or(CARD, |lab| lab.id);
    html! {
        <>
            { select("What to embed", options, selected, on_select) }
            <TextField id="address" label="Or paste the link of a lab or a card" value="" {validate} {on_input}
                is_live=true chars_max={query::QUERY_MAX as u32} />
        </>
    }
}

/// Renders the selectors for the lab's initial state and goal.
fn initial_state_fields(config: &EmbedConfig, change: &Change, loading_status: &LoadState) -> Html {
    let EmbedContent::Lab { lab, preset, scenario } = &config.content else { return placeholder() };
    let (lab, presets) = (*lab, content::exercises(lab.id).predictions());
    let mut options = vec![(String::new(), "The usual start".to_owned())];
    if !scenario.is_empty() {
        options.push((CUSTOM.to_owned(), "The state of the link".to_owned()));
    }
    options.extend(presets.map(|preset| (preset.id.to_owned(), format!("Predict: {}", preset.title))));
    let selected = match (preset.as_str(), scenario.is_empty()) {
        ("", true) => "",
        ("", false) => CUSTOM,
        (preset, _) => preset,
    };
    let on_select = {
        let change = change.clone();
        Callback::from(move |id: String| {
            change(&|config| {
                if let EmbedContent::Lab { preset, scenario, .. } = &mut config.content {
                    if id.is_empty() {
                        scenario.clear();
                    }
                    *preset = if id == CUSTOM { String::new() } else { id.clone() };
                }
            });
        })
    };
    html! {
        <>
            { select("Start with", options, selected, on_select) }
            { goal_select(config, lab.id, change) }
            { loading_status.error_view() }
        </>
    }
}

/// Renders the selector for the challenge whose goal the embed tracks.
fn goal_select(config: &EmbedConfig, lab: &'static str, change: &Change) -> Html {
    let mut options = vec![(String::new(), "None".to_owned())];
    options.extend(markable_goals(lab).map(|challenge| (challenge.id.to_owned(), challenge.title.to_owned())));
    let known = markable_goals(lab).find(|challenge| goal_param(challenge) == config.goal);
    let selected = match known {
        Some(challenge) => challenge.id.as_str(),
        None if config.goal.is_empty() => "",
        None => CUSTOM,
    };
    if selected == CUSTOM {
        options.push((CUSTOM.to_owned(), query::truncate(&config.goal)));
    }
    let change = change.clone();
    let on_select = Callback::from(move |id: String| {
        change(&|config| match markable_goals(lab).find(|challenge| challenge.id == id) {
            Some(challenge) => config.set_challenge(challenge),
            None if id.is_empty() => config.goal.clear(),
            None => {}
        });
    });
    select("Goal to mark", options, selected, on_select)
}

/// Renders the topic and card selectors.
fn card_picker(config: &EmbedConfig, change: &Change) -> Html {
    let EmbedContent::Card { topic, id } = config.content else { return placeholder() };
    let topics = course_path::topics().filter(|topic| !content::card_ids(topic.id).is_empty());
    let topics = topics.map(|topic| (topic.id.to_owned(), topic.title.to_owned())).collect();
    let prompt = |id: &str| {
        let entry = content::prompts().iter().find(|entry| entry.id == id);
        entry.map_or_else(|| id.to_owned(), |entry| query::truncate(&entry.text))
    };
    let set = (!config.card_set.is_empty()).then(|| (String::new(), "The cards of the pasted address".to_owned()));
    let cards = content::card_ids(topic.id).iter().map(|id| ((*id).to_owned(), prompt(id)));
    let cards = set.clone().into_iter().chain(cards).collect();
    let on_topic = {
        let change = change.clone();
        Callback::from(move |selected: String| {
            let first = content::topic(&selected).zip(content::card_ids(&selected).first());
            change(&|config| {
                if let Some((topic, id)) = first {
                    (config.content, config.card_set) = (EmbedContent::Card { topic, id }, String::new());
                }
            });
        })
    };
    let on_card = {
        let change = change.clone();
        Callback::from(move |selected: String| {
            let id = content::card_ids(topic.id).iter().find(|id| **id == selected);
            change(&|config| {
                if let Some(id) = id {
                    (config.content, config.card_set) = (EmbedContent::Card { topic, id }, String::new());
                }
            });
        })
    };
    html! { <>{ select("Topic", topics, topic.id, on_topic) }{ select("Card", cards, if set.is_some() { "" } else { id }, on_card) }</> }
}

fn theme_select(config: &EmbedConfig, change: &Change) -> Html {
    let name = |theme: Theme| match theme {
        Theme::Auto => "The reader’s own setting",
        Theme::Light => "Light",
        Theme::Dark => "Dark",
        Theme::Projector => "For a projector",
    };
    let options = THEMES.iter().map(|(value, theme)| ((*value).to_owned(), name(*theme).to_owned())).collect();
    let change = change.clone();
    let on_select = Callback::from(move |value: String| {
        let theme = THEMES.iter().find(|(known, _)| *known == value).map_or(Theme::Auto, |(_, theme)| *theme);
        change(&|config| config.theme = theme);
    });
    select("Light or dark", options, choice_name(config.theme, THEMES), on_select)
}

fn height_field(config: &EmbedConfig, change: &Change) -> Html {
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
            hint="A plain frame keeps this height. The element grows with its content." quantity={Quantity::Integer} />
    }
}

/// Renders the lists of locked settings and hidden panels.
fn embed_options(config: &EmbedConfig, change: &Change) -> Html {
    if config.lab().is_none() {
        return placeholder();
    }
    let (keys, hideable) = (config.lockable().to_vec(), config.hideable());
    html! {
        <>
            { option_list("Readers cannot change", keys, &config.locked, change, |it| &mut it.locked) }
            { option_list("Not shown", hideable, &config.hidden, change, |it| &mut it.hidden) }
        </>
    }
}

/// Renders a collapsible checkbox list whose summary shows how many are ticked.
fn option_list(
    name: &'static str,
    all: Vec<EmbedOption>,
    selected: &[&'static str],
    change: &Change,
    list: fn(&mut EmbedConfig) -> &mut Vec<&'static str>,
) -> Html {
    let names: Rc<[&'static str]> = all.iter().map(|(name, _)| *name).collect();
    let option_checkbox = |(key, label): &EmbedOption| {
        let (key, names) = (*key, names.clone());
        checkbox(key, label, selected.contains(&key), change, move |config, is_on| {
            let list = list(config);
            let is_chosen = |other: &&str| if *other == key { is_on } else { list.contains(other) };
            *list = names.iter().copied().filter(is_chosen).collect();
        })
    };
    let n_chosen = if selected.is_empty() { "nothing".to_owned() } else { selected.len().to_string() };
    html! {
        <details key={name}>
            <summary>{ name }{ ": " }{ n_chosen }</summary>
            <fieldset>
                <legend class="hidden-name">{ name }</legend>
                { for all.iter().map(option_checkbox) }
            </fieldset>
        </details>
    }
}

fn checkbox(
    key: &'static str,
    label: &'static str,
    is_on: bool,
    change: &Change,
    set: impl Fn(&mut EmbedConfig, bool) + 'static,
) -> Html {
    let change = change.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let is_on = field.checked();
        change(&|config| set(config, is_on));
    });
    html! { <label {key} class="check"><input type="checkbox" checked={is_on} {onchange} />{ " " }{ label }</label> }
}

/// Renders the target platform selector, its instructions and the snippets to copy.
fn snippets(
    config: &EmbedConfig,
    change: &Change,
    root: &str,
    copy: impl Fn(&'static str, String) + Clone + 'static,
) -> Html {
    let options = PLATFORMS.iter().map(|(value, platform)| ((*value).to_owned(), platform.name().to_owned())).collect();
    let change = change.clone();
    let on_select = Callback::from(move |value: String| {
        let platform =
            PLATFORMS.iter().find(|(known, _)| *known == value).map_or(HostPlatform::Html, |(_, platform)| *platform);
        change(&|config| config.platform = platform);
    });
    let text = |Snippet { name, text }: Snippet| {
        let onclick = {
            let (copy, text) = (copy.clone(), text.clone());
            Callback::from(move |_: MouseEvent| copy(name, text.clone()))
        };
        html! {
            <div class="snippet" key={name}>
                <h3>{ name }</h3>
                <button type="button" class="primary" {onclick} aria-label={format!("Copy: {name}")}>{ "Copy" }</button>
                <pre tabindex="0" aria-label={name}>{ text }</pre>
            </div>
        }
    };
    html! {
        <>
            { select("Into", options, choice_name(config.platform, PLATFORMS), on_select) }
            <ol class="steps-of-place">
                { for config.platform.steps().iter().map(|step| html! { <li key={*step}>{ *step }</li> }) }
            </ol>
            { for config.platform.snippets(config, root).into_iter().chain(oembed(config)).map(text) }
        </>
    }
}

/// Returns the lab's oEmbed URL. It exists only if the site was built with its public URL.
fn oembed(config: &EmbedConfig) -> Option<Snippet> {
    let lab = config.lab().filter(|_| config.platform == HostPlatform::Elsewhere)?;
    let url = browser::meta_property("og:url")?;
    let site = url.strip_suffix(&Route::EmbedBuilder.path())?;
    Some(Snippet { name: "oEmbed, of the lab as it comes", text: format!("{}\n", oembed_url(lab, site)) })
}

/// Renders the live preview. The iframe is recreated on every change, because changing its `src` would add a browser
/// history entry.
fn preview(config: &EmbedConfig, site: &Site) -> Html {
    let supports_iframes = !site.root.is_single_file();
    let src = site.href(&config.route(), &config.iframe_query());
    html! {
        <>
            <h2>{ "What readers see" }</h2>
            if supports_iframes {
                <AutoIframe key={src.clone()} src={src.clone()} title={title(config)} min_height={config.height} />
            } else {
                <p key="none">{ "The site in one file shows no frames. Readers need a site on a host." }</p>
            }
        </>
    }
}
