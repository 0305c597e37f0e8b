//! Embed builder: configures an embed, previews it and generates the snippet to paste into a page.
//!
//! All options are in the query string, so the builder's state can be shared. The preview is the real iframe.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::content::{self, Pack};
use crate::labs::Knob;
use crate::pages::embed_snippet::markup::{oembed_address, title};
use crate::pages::embed_snippet::platforms::{PLACES, Place, Text};
use crate::pages::embed_snippet::{Embedding, Framed, LOOKS, Look, goal_of, parse_height};
use crate::pages::query_state::use_linked;
use crate::platform::browser;
use crate::platform::loader::{use_lessons, use_loading};
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::query;
use crate::platform::query_values::choice_word;
use crate::platform::route::Route;
use crate::ui::auto_iframe::PageFrame;
use crate::ui::notice::link_notes;
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::{nothing, once_running, select};

/// Value of the `<option>` for a setting that matches no predefined option.
const AS_GIVEN: &str = "=";
const CARD: &str = "card";

/// Replaces the snippets in the single-file build, which has no URL to embed.
const NO_ADDRESS: &str = "Other pages can’t load Faultline from this file. Put the site on a web server, and open this page \
                          there to copy the HTML.";

/// Help text for each group of options.
const CHOICES: [(&str, &str); 6] = [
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
type Change = Rc<dyn Fn(&dyn Fn(&mut Embedding))>;

#[component]
pub fn EmbedBuilder() -> Html {
    let site = use_site();
    let (embedding, notes) = Embedding::from_query(&site.location.query);
    let waiting = use_lessons(embedding.lab().map_or(content::LABS[0].id, |lab| lab.id));
    let parts = if embedding.lab().is_none() { vec![Pack::Lists] } else { Vec::new() };
    let _ = use_loading(parts);
    let copy_status = use_state(String::new);
    let newest = use_linked(&embedding);
    let change: Change = {
        let (site, copy_status) = (site.clone(), copy_status.setter());
        Rc::new(move |change: &dyn Fn(&mut Embedding)| {
            change(&mut newest.borrow_mut());
            let query = newest.borrow().to_query();
            copy_status.set(String::new());
            site.write_query.emit(query);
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
            <h1 tabindex="-1">{ Route::Builder.title() }</h1>
            <p class="lead">{ "Choose what readers see, look at it, and copy it into your page." }</p>
            { link_notes(&notes) }
            { once_running(|| html! {
                <div class="building">
                    <section class="panel choosing-embed" aria-label="What readers see">
                        { choices(&embedding, &change, &waiting) }
                    </section>
                    <section class="panel" aria-labelledby="copy-title">
                        <h2 id="copy-title">{ "Copy it" }</h2>
                        if site.root.is_one_file() {
                            <p key="none">{ NO_ADDRESS }</p>
                        } else {
                            { copying(&embedding, &change, &browser::absolute(&site.href(&Route::Home, "")), copy) }
                        }
                        <p class="message" role="status">{ &*copy_status }</p>
                    </section>
                    <section class="preview" aria-label="Preview">
                        { preview(&embedding, &site) }
                    </section>
                </div>
            }) }
            <section class="prose">
                <h2>{ "What you can choose" }</h2>
                <ul>{ for CHOICES.iter().map(|(name, meaning)| html! {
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
fn choices(embedding: &Embedding, change: &Change, waiting: &AttrValue) -> Html {
    let of_framed = match &embedding.framed {
        Framed::Lab { .. } => {
            html! { <div class="fields pairs" key="lab">{ opening(embedding, change, waiting) }</div> }
        }
        Framed::Card { .. } => html! { <div class="fields pairs" key="card">{ which_card(embedding, change) }</div> },
    };
    html! {
        <>
            <div class="fields">{ framed(embedding, change) }</div>
            { of_framed }
            <div class="fields pairs">
                { look(embedding, change) }
                { height(embedding, change) }
                { checkbox("still", "Nothing moves by itself", embedding.is_still, change, |embedding, is_on| {
                    embedding.is_still = is_on;
                }) }
                { checkbox("kept", "Answers may be kept in the reader’s browser", embedding.is_kept, change,
                    |embedding, is_on| embedding.is_kept = is_on) }
            </div>
            { knobs(embedding, change) }
        </>
    }
}

/// Renders the selector for a lab or card, and the field for pasting its URL.
fn framed(embedding: &Embedding, change: &Change) -> Html {
    let labs = content::LABS.iter().map(|lab| (lab.id.to_owned(), lab.title.to_owned()));
    let options = labs.chain([(CARD.to_owned(), "A card".to_owned())]).collect();
    let on_select = {
        let change = change.clone();
        Callback::from(move |id: String| {
            change(&|embedding| {
                // Keep the options that do not depend on the lab.
                let Embedding { look, is_still, is_kept, place, .. } = *embedding;
                let first =
                    content::open_topics().find_map(|topic| Some((topic, *content::card_ids(topic.id).first()?)));
                let of_another = match (content::lab(&id), first) {
                    (None, Some((topic, id))) => Embedding::of_card(topic, id),
                    (lab, _) => lab.map_or_else(Embedding::default, Embedding::of_lab),
                };
                *embedding = Embedding { look, is_still, is_kept, place, ..of_another };
            });
        })
    };
    let on_give = {
        let change = change.clone();
        Callback::from(move |given: Given| {
            if let Ok(pasted) = Embedding::from_address(&given.text) {
                change(&|embedding| {
                    let (place, height) = (embedding.place, embedding.height);
                    *embedding = Embedding { place, height, ..pasted.clone() };
                });
            }
        })
    };
    let read: Read = Rc::new(|text: &str| match text.trim() {
        "" => Ok(String::new()),
        text => Embedding::from_address(text).map(|_| text.to_owned()).map_err(sentence),
    });
    let chosen = embedding.lab().map_or(CARD, |lab| lab.id);
    html! {
        <>
            { select("What to embed", options, chosen, on_select) }
            <TextField id="address" label="Or paste the link of a lab or a card" value="" {read} {on_give}
                is_live=true chars_max={query::QUERY_MAX as u32} />
        </>
    }
}

/// Renders the selectors for the lab's initial state and goal.
fn opening(embedding: &Embedding, change: &Change, waiting: &AttrValue) -> Html {
    let Framed::Lab { lab, preset, scenario } = &embedding.framed else { return nothing() };
    let (lab, presets) = (*lab, content::presets_of(lab.id));
    let mut options = vec![(String::new(), "The usual start".to_owned())];
    if !scenario.is_empty() {
        options.push((AS_GIVEN.to_owned(), "The state of the link".to_owned()));
    }
    options.extend(presets.iter().map(|preset| (preset.id.to_owned(), format!("Predict: {}", preset.title))));
    let chosen = match (preset.as_str(), scenario.is_empty()) {
        ("", true) => "",
        ("", false) => AS_GIVEN,
        (preset, _) => preset,
    };
    let on_select = {
        let change = change.clone();
        Callback::from(move |id: String| {
            change(&|embedding| {
                if let Framed::Lab { preset, scenario, .. } = &mut embedding.framed {
                    if id.is_empty() {
                        scenario.clear();
                    }
                    *preset = if id == AS_GIVEN { String::new() } else { id.clone() };
                }
            });
        })
    };
    html! {
        <>
            { select("Start with", options, chosen, on_select) }
            { goal(embedding, lab.id, change) }
            <p class="hint" role="status" hidden={content::lessons(lab.id).is_some()}>{ waiting }</p>
        </>
    }
}

/// Renders the selector for the challenge whose goal the embed tracks.
fn goal(embedding: &Embedding, lab: &'static str, change: &Change) -> Html {
    let challenges = content::challenges_of(lab);
    let mut options = vec![(String::new(), "None".to_owned())];
    options.extend(challenges.iter().map(|challenge| (challenge.id.to_owned(), challenge.title.to_owned())));
    let known = challenges.iter().find(|challenge| goal_of(challenge) == embedding.goal);
    let chosen = match known {
        Some(challenge) => challenge.id,
        None if embedding.goal.is_empty() => "",
        None => AS_GIVEN,
    };
    if chosen == AS_GIVEN {
        options.push((AS_GIVEN.to_owned(), query::shortened(&embedding.goal)));
    }
    let change = change.clone();
    let on_select = Callback::from(move |id: String| {
        change(&|embedding| match content::challenges_of(lab).iter().find(|challenge| challenge.id == id) {
            Some(challenge) => embedding.aim_at(challenge),
            None if id.is_empty() => embedding.goal.clear(),
            None => {}
        });
    });
    select("Goal to mark", options, chosen, on_select)
}

/// Renders the topic and card selectors.
fn which_card(embedding: &Embedding, change: &Change) -> Html {
    let Framed::Card { topic, id } = embedding.framed else { return nothing() };
    let topics = content::open_topics().filter(|topic| !content::card_ids(topic.id).is_empty());
    let topics = topics.map(|topic| (topic.id.to_owned(), topic.title.to_owned())).collect();
    let prompt = |id: &str| {
        let line = content::prompts().iter().find(|line| line.id == id);
        line.map_or_else(|| id.to_owned(), |line| query::shortened(&line.text))
    };
    let cards = content::card_ids(topic.id).iter().map(|id| ((*id).to_owned(), prompt(id))).collect();
    let on_topic = {
        let change = change.clone();
        Callback::from(move |chosen: String| {
            let first = content::topic(&chosen).zip(content::card_ids(&chosen).first());
            change(&|embedding| {
                if let Some((topic, id)) = first {
                    embedding.framed = Framed::Card { topic, id };
                }
            });
        })
    };
    let on_card = {
        let change = change.clone();
        Callback::from(move |chosen: String| {
            let id = content::card_ids(topic.id).iter().find(|id| **id == chosen);
            change(&|embedding| {
                if let Some(id) = id {
                    embedding.framed = Framed::Card { topic, id };
                }
            });
        })
    };
    html! { <>{ select("Topic", topics, topic.id, on_topic) }{ select("Card", cards, id, on_card) }</> }
}

fn look(embedding: &Embedding, change: &Change) -> Html {
    let name = |look: Look| match look {
        Look::Auto => "The reader’s own setting",
        Look::Light => "Light",
        Look::Dark => "Dark",
        Look::Projector => "For a projector",
    };
    let options = LOOKS.iter().map(|(word, look)| ((*word).to_owned(), name(*look).to_owned())).collect();
    let change = change.clone();
    let on_select = Callback::from(move |word: String| {
        let look = LOOKS.iter().find(|(known, _)| *known == word).map_or(Look::Auto, |(_, look)| *look);
        change(&|embedding| embedding.look = look);
    });
    select("Light or dark", options, choice_word(embedding.look, LOOKS), on_select)
}

fn height(embedding: &Embedding, change: &Change) -> Html {
    let change = change.clone();
    let on_give = Callback::from(move |given: Given| {
        if let Ok(height) = parse_height(&given.text) {
            change(&|embedding| embedding.height = height);
        }
    });
    let read: Read = Rc::new(|text: &str| parse_height(text).map(|height| height.to_string()).map_err(sentence));
    html! {
        <TextField id="height" label="Height, in pixels" value={embedding.height.to_string()} {read} {on_give}
            hint="A plain frame keeps this height. The element grows with its content." chars_max=6 />
    }
}

/// Renders the lists of locked settings and hidden panels.
fn knobs(embedding: &Embedding, change: &Change) -> Html {
    if embedding.lab().is_none() {
        return nothing();
    }
    let (keys, parts) = (embedding.keys().to_vec(), embedding.parts());
    html! {
        <>
            { knob_list("Readers cannot change", keys, &embedding.locked, change, |it| &mut it.locked) }
            { knob_list("Not shown", parts, &embedding.hidden, change, |it| &mut it.hidden) }
        </>
    }
}

/// Renders a collapsible checkbox list whose summary shows how many are ticked.
fn knob_list(
    name: &'static str,
    all: Vec<Knob>,
    chosen: &[&'static str],
    change: &Change,
    list: fn(&mut Embedding) -> &mut Vec<&'static str>,
) -> Html {
    let names: Rc<[&'static str]> = all.iter().map(|(name, _)| *name).collect();
    let one = |(key, label): &Knob| {
        let (key, names) = (*key, names.clone());
        checkbox(key, label, chosen.contains(&key), change, move |embedding, is_on| {
            let list = list(embedding);
            let is_chosen = |other: &&str| if *other == key { is_on } else { list.contains(other) };
            *list = names.iter().copied().filter(is_chosen).collect();
        })
    };
    let n_chosen = if chosen.is_empty() { "nothing".to_owned() } else { chosen.len().to_string() };
    html! {
        <details key={name}>
            <summary>{ name }{ ": " }{ n_chosen }</summary>
            <fieldset>
                <legend class="hidden-name">{ name }</legend>
                { for all.iter().map(one) }
            </fieldset>
        </details>
    }
}

fn checkbox(
    key: &'static str,
    label: &'static str,
    is_on: bool,
    change: &Change,
    set: impl Fn(&mut Embedding, bool) + 'static,
) -> Html {
    let change = change.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let is_on = field.checked();
        change(&|embedding| set(embedding, is_on));
    });
    html! { <label {key} class="check"><input type="checkbox" checked={is_on} {onchange} />{ " " }{ label }</label> }
}

/// Renders the target platform selector, its instructions and the snippets to copy.
fn copying(
    embedding: &Embedding,
    change: &Change,
    root: &str,
    copy: impl Fn(&'static str, String) + Clone + 'static,
) -> Html {
    let options = PLACES.iter().map(|(word, place)| ((*word).to_owned(), place.name().to_owned())).collect();
    let change = change.clone();
    let on_select = Callback::from(move |word: String| {
        let place = PLACES.iter().find(|(known, _)| *known == word).map_or(Place::Html, |(_, place)| *place);
        change(&|embedding| embedding.place = place);
    });
    let text = |Text { name, text }: Text| {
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
            { select("Into", options, choice_word(embedding.place, PLACES), on_select) }
            <ol class="steps-of-place">
                { for embedding.place.steps().iter().map(|step| html! { <li key={*step}>{ *step }</li> }) }
            </ol>
            { for embedding.place.texts(embedding, root).into_iter().chain(oembed(embedding)).map(text) }
        </>
    }
}

/// Returns the lab's oEmbed URL. It exists only if the site was built with its public URL.
fn oembed(embedding: &Embedding) -> Option<Text> {
    let lab = embedding.lab().filter(|_| embedding.place == Place::Elsewhere)?;
    let address = browser::meta_property("og:url")?;
    let site = address.strip_suffix(&Route::Builder.path())?;
    Some(Text { name: "oEmbed, of the lab as it comes", text: format!("{}\n", oembed_address(lab, site)) })
}

/// Renders the live preview. The iframe is recreated on every change, because changing its `src` would add a browser
/// history entry.
fn preview(embedding: &Embedding, site: &Site) -> Html {
    let has_frames = !site.root.is_one_file();
    let src = site.href(&embedding.route(), &embedding.frame_query());
    html! {
        <>
            <h2>{ "What readers see" }</h2>
            if has_frames {
                <PageFrame key={src.clone()} src={src.clone()} title={title(embedding)} least={embedding.height} />
            } else {
                <p key="none">{ "The site in one file shows no frames. Readers need a site on a host." }</p>
            }
        </>
    }
}
