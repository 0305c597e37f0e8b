//! The theme picker: light, dark or system. `theme.js` applies the stored choice before the first paint.

use faultline_platform::browser::{self, storage};
use yew::prelude::*;

use super::widgets::select;

const KEY: &str = "faultline.theme";

/// The user's colour theme.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Theme {
    System,
    Light,
    Dark,
}

impl Theme {
    const ALL: [Theme; 3] = [Theme::System, Theme::Light, Theme::Dark];

    fn id(self) -> &'static str {
        match self {
            Theme::System => "system",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    fn name(self) -> &'static str {
        match self {
            Theme::System => "System",
            Theme::Light => "Light",
            Theme::Dark => "Dark",
        }
    }

    fn from_id(id: &str) -> Theme {
        Self::ALL.into_iter().find(|theme| theme.id() == id).unwrap_or(Theme::System)
    }

    fn apply(self) {
        match self {
            Theme::System => {
                browser::set_root_attribute("data-theme", None);
                // If storage is blocked, the choice simply lasts until the page closes.
                let _ = storage::remove(KEY);
            }
            _ => {
                browser::set_root_attribute("data-theme", Some(self.id()));
                let _ = storage::write(KEY, self.id());
            }
        }
    }
}

#[component]
pub fn ThemePicker() -> Html {
    let theme = use_state(|| Theme::System);
    {
        let theme = theme.setter();
        use_effect_with((), move |()| {
            if let Some(id) = browser::root_attribute("data-theme") {
                theme.set(Theme::from_id(&id));
            }
        });
    }
    let on_select = {
        let theme = theme.setter();
        Callback::from(move |id: String| {
            let chosen = Theme::from_id(&id);
            chosen.apply();
            theme.set(chosen);
        })
    };
    let themes = Theme::ALL.map(|theme| (theme.id().to_owned(), theme.name().to_owned())).to_vec();
    html! { <div class="theme-choice">{ select("Theme", themes, theme.id(), on_select) }</div> }
}
