//! Embedding guide: worked examples for each authoring platform.
//!
//! The examples use the Share dialogue's snippet generator, so they cannot go out of date.

use faultline_platform::browser;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::route::Route;
use yew::prelude::*;

use super::embed_snippet::EmbedConfig;
use super::embed_snippet::platforms::{HostPlatform, PLATFORMS, Snippet};

/// The example embed: the quorum lab with five replicas, where users choose the quorum sizes.
const EXAMPLE: &str = "lab=quorum&n=5&locked=n&hidden=challenges";
/// Placeholder site URL, used when the page does not know its own.
const ROOT: &str = "https://example.org/faultline/";

/// The guide to embedding a lab, with a section for each platform.
#[component]
pub fn EmbeddingPage() -> Html {
    let site = use_site();
    let example = EmbedConfig::from_query(EXAMPLE).0;
    // A prerendered page does not know its host, and the single-file build has none.
    let has_host = browser::IS_BROWSER && !site.root.is_single_file();
    let root = if has_host { browser::absolute_url(&site.href(&Route::Home, "")) } else { ROOT.to_owned() };
    let contents = PLATFORMS.iter().map(|(id, platform)| {
        html! { <li key={*id}><a href={format!("#{id}")}>{ platform.name() }</a></li> }
    });

    html! {
        <div class="page prose">
            <h1 tabindex="-1">{ Route::Embedding.title() }</h1>
            <p class="lead">
                { "One piece of HTML puts a lab into your own page. Press " }
                <Link to={Route::EmbedBuilder} query={EXAMPLE}>{ "Share" }</Link>
                { " in any lab to get the code. This page shows where it goes." }
            </p>
            if site.root.is_single_file() {
                <p key="none">
                    { "Other pages can’t load Faultline from this file. Put the site on a web server, and write its address \
                       in the place of " }<code>{ ROOT }</code>{ "." }
                </p>
            }
            <ul>{ for contents }</ul>
            { for PLATFORMS.iter().map(|(id, platform)| section(id, *platform, &example, &root)) }
            { hosting() }
        </div>
    }
}

fn section(id: &'static str, platform: HostPlatform, example: &EmbedConfig, root: &str) -> Html {
    let text = |Snippet { name, text }: Snippet| {
        html! { <div key={name}><h3>{ name }</h3><pre tabindex="0" aria-label={name}>{ text }</pre></div> }
    };
    html! {
        <section key={id}>
            <h2 {id}>{ platform.name() }</h2>
            <ol>{ for platform.steps(example).iter().map(|step| html! { <li key={*step}>{ *step }</li> }) }</ol>
            { for platform.snippets(example, root).into_iter().map(text) }
        </section>
    }
}

/// Renders advice on HTTP headers for self-hosted copies.
fn hosting() -> Html {
    html! {
        <section>
            <h2 id="hosting">{ "Your own copy of the site" }</h2>
            <p>
                { "Faultline is a folder of files. Any web server can host it, at any path. Three headers are worth setting." }
            </p>
            <ul>
                <li><code>{ "Access-Control-Allow-Origin: *" }</code>{ " lets labs run in frames with " }
                    <code>{ "sandbox=\"allow-scripts\"" }</code>{ ", whose pages have no origin." }</li>
                <li><code>{ "Cache-Control: max-age=31536000, immutable" }</code>{ " for the files in " }
                    <code>{ "assets/" }</code>{ ". A file that changes gets a new name." }</li>
                <li><code>{ "Content-Type: application/wasm" }</code>{ " for programs, so that they compile while they are fetched." }</li>
            </ul>
            <p>
                { "Do not send " }<code>{ "X-Frame-Options" }</code>{ " or a policy with " }<code>{ "frame-ancestors" }</code>
                { ", unless it names every page that may embed Faultline." }
            </p>
            <p>
                { "Without a server: the page " }<Link to={Route::Teachers}>{ "Teach" }</Link>
                { " has packages for learning platforms, and the whole site in one file." }
            </p>
        </section>
    }
}
