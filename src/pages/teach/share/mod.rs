//! The Share dialogue, for stories, runs, cards and programming tasks. It has the output on the left, and what
//! students get on the right. Outputs that do not apply are left out.

pub mod copy;
mod embed;
mod link;
mod picture;
mod preview;
mod worksheet;

use faultline_platform::browser;
use faultline_platform::content::OwnStory;
use faultline_platform::embed::is_embedded;
use faultline_platform::navigation::use_site;
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_ui::dialog::Dialog;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::{hint, radio_group};
use yew::prelude::*;

pub use self::embed::Builder;
use super::embed_snippet::EmbedConfig;

const FILE_NAME_MAX: usize = 40;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Output {
    Link,
    Present,
    Embed,
    Picture,
    File,
    Worksheet,
}

impl Output {
    const ALL: [(Output, &str); 6] = [
        (Output::Link, "Link"),
        (Output::Present, "Present"),
        (Output::Embed, "Embed"),
        (Output::Picture, "Picture"),
        (Output::File, "File"),
        (Output::Worksheet, "Worksheet"),
    ];

    fn applies_to(self, ShareRequest { route, story, run, .. }: &ShareRequest) -> bool {
        // The host of an embed controls the screen, and has embedded the page already.
        let can_teach = !is_embedded() && run.as_ref().is_none_or(|run| run.no_link.is_none());
        match self {
            Output::Link => true,
            Output::Present => can_teach && matches!(route, Route::Lab(_)),
            Output::Embed => can_teach,
            Output::Picture => run.is_some(),
            Output::File => story.is_some() && !is_embedded(),
            Output::Worksheet => story.is_some() || run.is_some(),
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct ShareDialogProps {
    pub request: ShareRequest,
    /// The output that is open at first.
    pub first: Output,
    /// Further fields for the link.
    #[prop_or_default]
    pub link_extras: Html,
    /// The embed's first options, and who hears of every change. With them, the lab can be chosen too.
    #[prop_or_default]
    pub builder: Option<Builder>,
    pub on_close: Callback<()>,
}

/// Renders the dialogue that a lab's Share button opens.
pub fn render((request, on_close): &(ShareRequest, Callback<()>)) -> Html {
    html! { <ShareDialog request={request.clone()} first={Output::Link} {on_close} /> }
}

#[component]
pub fn ShareDialog(ShareDialogProps { request, first, link_extras, builder, on_close }: &ShareDialogProps) -> Html {
    let site = use_site();
    let open = use_state_eq(|| *first);
    let config =
        use_state_eq(|| builder.as_ref().map_or_else(|| EmbedConfig::from_request(request), |it| it.config.clone()));

    let (outputs, names): (Vec<Output>, Vec<&str>) =
        Output::ALL.into_iter().filter(|(it, _)| it.applies_to(request)).unzip();
    let selected = outputs.iter().position(|output| *output == *open).unwrap_or_default();
    let body = match outputs[selected] {
        Output::Link => link::link(&site, request, link_extras.clone()),
        Output::Present => link::present(&site, request, on_close),
        Output::Embed => embed::embed(&site, request, &config, builder.as_ref()),
        Output::Picture => html! { <picture::PictureOutput request={request.clone()} /> },
        Output::File => request.story.as_deref().map(file).unwrap_or_default(),
        Output::Worksheet => html! { <worksheet::WorksheetOutput request={request.clone()} /> },
    };

    // A dialogue focuses its first radio button, even if another is selected.
    use_effect_with((), |()| browser::focus(".share > .radio-row :checked"));
    let on_select = Callback::from(move |nth: usize| open.set(outputs[nth]));
    html! {
        <Dialog title="Share" class="share" on_close={on_close.reform(|_| ())}>
            { radio_group("What to share", &names, selected, on_select) }
            <form method="dialog"><button class="icon-button" aria-label="Close">{ icon(icon::CROSS) }</button></form>
            <><div key={selected} class="share-body">{ body }</div></>
        </Dialog>
    }
}

/// Renders an output's two halves.
fn halves(form: Html, preview: Html) -> Html {
    html! { <><div class="share-form">{ form }</div><section class="share-preview" aria-label="Preview">{ preview }</section></> }
}

/// Returns the name of the file for a story or course with this title.
pub fn file_name(title: &str) -> String {
    format!("{}.toml", file_stem(title))
}

/// Returns a title as a file's name, without an extension.
pub fn file_stem(title: &str) -> String {
    let words: Vec<&str> = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let stem: String = words.join("-").to_lowercase().chars().take(FILE_NAME_MAX).collect();
    if stem.is_empty() { "untitled" } else { stem.trim_end_matches('-') }.to_owned()
}

/// Saves a story's or a course's file. The browser shows its own message if it blocks the download.
pub fn save_toml(title: &str, text: &str) {
    let _ = browser::save_file(&file_name(title), "application/toml", text);
}

fn file(story: &OwnStory) -> Html {
    let title = story.title.clone();
    let text = story.file.clone();
    let form = html! {
        <>
            <p class="lead">{ "Keep the story, edit it as text, or send it to a colleague." }</p>
            <button type="button" class="primary" onclick={move |_| save_toml(&title, &text)}>{ "Download the file" }</button>
            { hint(format!("{} includes the answers. The page Teach opens it again.", file_name(&story.title))) }
        </>
    };
    halves(form, html! { <pre tabindex="0" aria-label="The file">{ story.file.clone() }</pre> })
}
