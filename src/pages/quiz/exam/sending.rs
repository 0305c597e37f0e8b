//! Sends an exam's report, by copying it or saving it as a file. The page itself sends nothing to anyone.

use faultline_platform::browser;
use faultline_study::exam::NAME_MAX;
use faultline_ui::widgets::status;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::pages::teach::share::copy::CopyButton;
use crate::pages::teach::share::file_stem;

const COPIED: &str = "Copied. Now paste it into your message.";
const COPIED_WITHOUT_NAME: &str = "Copied, but the report has no name. Type your name above, and copy it again.";

#[derive(Properties, PartialEq)]
pub struct SendReportProps {
    pub text: String,
    /// The student's name as typed.
    pub name: String,
    pub on_name: Callback<String>,
    /// The exam's title, for the name of the file.
    pub title: String,
    /// Whether sending is what the student should do next.
    pub is_primary: bool,
}

/// The field for the student's name, and the buttons that copy or save the report.
#[component]
pub fn SendReport(SendReportProps { text, name, on_name, title, is_primary }: &SendReportProps) -> Html {
    // The report that was saved last, and what to say about it.
    let saved = use_state(<(String, String)>::default);
    let (saved_text, saved_message) = &*saved;
    let save_status = if saved_text == text { saved_message.clone() } else { String::new() };

    let has_name = !name.trim().is_empty();
    let oninput = on_name.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let on_save = {
        let text = text.clone();
        let saved = saved.setter();
        let file_name = format!("{}.txt", file_stem(&format!("{title} {name}")));
        Callback::from(move |_: MouseEvent| saved.set((text.clone(), save(&file_name, &text, has_name))))
    };

    html! {
        <div class="send-report">
            <label class="field name">
                <span>{ "Your name (it goes only into the report)" }</span>
                <input type="text" dir="auto" autocomplete="name" maxlength={NAME_MAX.to_string()} value={name.clone()} {oninput} />
            </label>
            <div class="transfer">
                <CopyButton name="Copy the report" text={text.clone()} done={if has_name { COPIED } else { COPIED_WITHOUT_NAME }}
                    class={if *is_primary { "primary" } else { "" }} />
                <button type="button" onclick={on_save}>{ "Save as a file" }</button>
            </div>
            { status(save_status) }
        </div>
    }
}

/// Saves the report, and says what to do next.
fn save(file: &str, report: &str, has_name: bool) -> String {
    match browser::save_file(file, "text/plain", report) {
        Ok(()) if has_name => format!("Saved as {file}. Now upload that file, or attach it to an email."),
        Ok(()) => format!("Saved as {file}, but the report has no name. Type your name above, and save it again."),
        Err(_) => "The browser did not let the page save a file. Copy the report instead.".to_owned(),
    }
}
