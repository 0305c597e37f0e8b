//! [`Controls`]: a lab's controls with their result, which it hands to the frame.

use faultline_ui::memo::{Memo, MemoKey};
use yew::prelude::*;

use super::field;
use crate::page_state::Tab;
use crate::page_state::session::Session;
use crate::settings::setting::Config;

/// A lab's controls, the most important first. Those that the guide has no room for begin the Settings tab.
#[derive(Clone, Default)]
pub struct Controls {
    pub items: Vec<ControlItem>,
    pub n_main: Option<usize>,
    /// Replaces the lab's sentence in Play with one about these settings and faults.
    pub prompt: Option<&'static str>,
    /// Whether the main controls have read-outs, for which a small frame takes some height from the picture.
    pub is_priced: bool,
    /// A figure that follows the run, and is itself the control of some settings. The guide has it in place of
    /// their usual controls.
    pub board: Option<ControlItem>,
    /// What the settings lead to, in one sentence or formula.
    pub result: Option<Html>,
    /// The result's figure. Only a large frame has it in the guide.
    pub figure: Option<Html>,
    /// What follows the controls under Settings.
    pub settings: Html,
    /// What follows the result under Working.
    pub working: Option<Html>,
    /// The tabs that would only repeat the guide or the picture, and so are not offered.
    pub lacks: &'static [Tab],
    /// Whether the scene names a part of the working, so that its link opens that tab.
    pub opens_working: bool,
    /// An editor that replaces the guide, and draws into the empty canvas.
    pub editor: Option<Html>,
}

#[derive(Clone)]
pub struct ControlItem {
    /// The keys of the settings that it changes, separated by spaces.
    pub keys: &'static str,
    pub view: Html,
    /// Whether the open story never uses it.
    pub is_unused: bool,
}

impl ControlItem {
    pub fn changes(&self, key: &str) -> bool {
        self.keys.split(' ').any(|own| own == key)
    }
}

impl Controls {
    /// Adds a control of the lab's own. `keys` names its settings, separated by spaces.
    pub fn with(mut self, keys: &'static str, view: Html) -> Controls {
        self.items.push(ControlItem { keys, view, is_unused: false });
        self
    }

    /// Like [`Self::with`], for a control that comes before all others.
    pub fn with_first(mut self, keys: &'static str, view: Html) -> Controls {
        self.items.insert(0, ControlItem { keys, view, is_unused: false });
        self
    }

    /// Adds the usual control of each setting.
    pub fn fields<C: Config>(self, session: &Session<C>, keys: &[&'static str]) -> Controls {
        keys.iter().fold(self, |all, key| all.with(key, field(session, key)))
    }

    /// Sets the number of main controls: fewer if they are wide, or more for a brief that needs them all.
    pub fn with_n_main(self, n: usize) -> Controls {
        Controls { n_main: Some(n), ..self }
    }

    pub fn with_result(self, result: Html) -> Controls {
        Controls { result: Some(result), ..self }
    }

    /// Lets every part skip rendering while `memo_key` stays the same.
    pub fn memoised(mut self, memo_key: &MemoKey) -> Controls {
        let optional = [&mut self.result, &mut self.figure, &mut self.working].into_iter().flatten();
        for part in self.items.iter_mut().map(|item| &mut item.view).chain(optional).chain([&mut self.settings]) {
            let view = std::mem::take(part);
            *part = html! { <Memo memo_key={memo_key.clone()} view={Callback::from(move |()| view.clone())} /> };
        }
        self
    }
}
