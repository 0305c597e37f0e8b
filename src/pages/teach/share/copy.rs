//! A button that copies a text, and says whether that worked.

use faultline_platform::attachment::is_attached;
use faultline_platform::browser;
use faultline_platform::format::format_thousands;
use faultline_platform::navigation::Site;
use faultline_study::own::pack::LINK_SAFE;
use faultline_ui::widgets::{dynamic_text, placeholder};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

const NOT_COPIED: &str = "The browser did not allow copying. Copy the text here:";

#[derive(Properties, PartialEq)]
pub struct CopyButtonProps {
    pub name: AttrValue,
    pub text: AttrValue,
    /// What it says once the text is copied.
    pub done: &'static str,
    #[prop_or("primary")]
    pub class: &'static str,
}

#[component]
pub fn CopyButton(CopyButtonProps { name, text, done, class }: &CopyButtonProps) -> Html {
    // The text that was copied last, and whether that worked.
    let outcome = use_state(|| None::<(AttrValue, bool)>);
    let is_copied = outcome.as_ref().filter(|(copied, _)| copied == text).map(|(_, is_copied)| *is_copied);
    let copied = text.clone();
    let onclick = Callback::from(move |_| {
        let text = copied.clone();
        let outcome = outcome.setter();
        spawn_local(async move { outcome.set(Some((text.clone(), browser::copy(&text).await.is_ok()))) });
    });
    html! {
        <div class="copy">
            <button type="button" class={*class} {onclick}>{ dynamic_text(name) }</button>
            <div data-announce="">
                { for is_copied.map(|is_copied| dynamic_text(if is_copied { *done } else { NOT_COPIED })) }
                { for (is_copied == Some(false)).then(|| html! { <pre tabindex="0">{ text }</pre> }) }
            </div>
        </div>
    }
}

/// Renders a link as text that is selected as a whole, with a warning if some programs would cut it off.
pub fn link_field(label: &'static str, url: &str) -> Html {
    let onfocus = Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select());
    html! {
        <>
            <label class="field"><span>{ label }</span><input type="text" readonly=true value={url.to_owned()} {onfocus} /></label>
            { length_warning(url) }
        </>
    }
}

fn length_warning(url: &str) -> Html {
    if url.len() <= LINK_SAFE {
        return placeholder();
    }
    let warning = format!(
        "This link has {} characters. Outlook, Excel and Google Classroom may cut it off after about {}. Post it on a \
         course page{}.",
        format_thousands(url.len() as u64),
        format_thousands(LINK_SAFE as u64),
        if url.split(['#', '?', '&']).any(is_attached) { ", or hand out the file or the LMS package" } else { "" }
    );
    html! { <p class="notice">{ dynamic_text(warning) }</p> }
}

/// Renders the warning that a copy of the site on a disk has no address for others.
pub fn local_warning(site: &Site) -> Html {
    if site.root.is_single_file() && browser::absolute_url("").starts_with("file:") {
        html! { <p class="fault">{ "Faultline is open from a file, so this link works only on this computer. Put the site on a web server to share links." }</p> }
    } else {
        placeholder()
    }
}
