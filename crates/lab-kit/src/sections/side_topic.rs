//! A subject that a lesson teaches with a lab's model, but that the lab's picture does not show.
//!
//! A query that names one of its settings is about that subject. The Theory tab then begins with it.

use faultline_platform::query;
use faultline_ui::widgets::panel;
use yew::prelude::*;

use crate::controls::fields;
use crate::page_state::session::Session;
use crate::settings::setting::Config;

pub struct SideTopic {
    /// The name by which an embed's `hide=` removes it.
    pub part: &'static str,
    pub title: &'static str,
    /// The keys of its settings.
    pub keys: &'static [&'static str],
}

impl SideTopic {
    pub fn is_named_in(&self, query: &str) -> bool {
        self.keys.iter().any(|key| query::value_of(query, key).is_some())
    }

    pub fn is_revealed<C: Config>(&self, session: &Session<C>) -> bool {
        self.keys.iter().any(|key| session.reveals(key))
    }

    /// Renders `figure` below the controls of the settings that the link has set.
    pub fn view<C: Config>(&self, session: &Session<C>, figure: Html) -> Html {
        let keys: Vec<&str> = self.keys.iter().copied().filter(|key| session.reveals(key)).collect();
        html! { <div class="side-topic">{ panel(self.part, self.title, vec![fields(session, "", &keys), figure]) }</div> }
    }
}
