//! The controls of the shopping cart in Play: the rule for conflicts with its gain and its price, and the link.

use faultline_lab_kit::cluster::Participant;
use faultline_lab_kit::controls::read_out::{Glyph, ReadOut, trade_off};
use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::page_state::{Action, Mode, PressableConfig};
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::units::tick::Tick;
use faultline_ui::icon;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::cluster::actions::is_link_down;
use faultline_viz::cluster::view_model::NEVER;
use yew::prelude::*;

use super::controls::main_controls;
use crate::run::prices::{Leftover, Prices};
use crate::settings::MultiConfig;
use crate::settings::presses::CartPress;

/// The least time between the run's last step and a press of the link's button.
const PAUSE: Tick = Tick::from_millis(10);

thread_local! {
    static PRICES: LastResult<Conflicts, Prices> = const { LastResult::new() };
}

/// Returns the controls of any mode. The story and the challenges let the student find the prices.
pub fn controls(session: &Session<MultiConfig>) -> Controls {
    let plain = main_controls(session);
    let config = &session.config;
    if *session.mode() != Mode::Play || !config.has_cart() || config.sites > 2 {
        return plain;
    }

    let controls = Controls::default()
        .with("conflicts", trade_off(field(session, "conflicts"), &figures(config.conflicts)))
        .with("do", link_button(session))
        .fields(session, &["sites", "between", "topology"])
        .with_n_main(2);
    Controls { working: plain.working, opens_working: plain.opens_working, ..controls }
}

fn figures(conflicts: Conflicts) -> [ReadOut; 2] {
    let Prices { keeps_both, leftover } =
        *PRICES.with(|cache| cache.get_or_compute(&conflicts, |it| Prices::measure(*it)));

    let (glyph, additions) = if keeps_both { (Glyph::NoRisk, "both kept") } else { (Glyph::Risk(0.5), "one is lost") };
    let price = match leftover {
        Leftover::Nothing => ReadOut::new(Glyph::NoRisk, "The app must", "do nothing", ""),
        Leftover::Siblings(n) => ReadOut::new(Glyph::Icon(icon::PEN), "The app must", format!("merge {n} carts"), ""),
        Leftover::UndoneRemoval => {
            ReadOut::new(Glyph::Icon(icon::UNDO), "Removed items", "can return", "").bad_if(true)
        }
    };
    [ReadOut::new(glyph, "Two additions", additions, "").bad_if(!keeps_both), price]
}

/// Renders the button that cuts or repairs the link. It acts at the end of the run, wherever the playhead is.
fn link_button(session: &Session<MultiConfig>) -> Html {
    let config = &session.config;
    let [oslo, rome] = [0, 1].map(|site| Participant::Server(config.leader(site)));
    let is_cut = is_link_down(&user_actions(config), NEVER, oslo, rome);
    let (label, press) =
        if is_cut { ("Repair the link", CartPress::Repair([0, 1])) } else { ("Cut the link", CartPress::Cut([0, 1])) };

    let after_last_step = config.scenario.steps.last().map_or(Tick::ZERO, |step| step.at + PAUSE);
    let at = config.scenario.at.unwrap_or_default().max(after_last_step);
    let session = session.clone();
    let onclick = Callback::from(move |_| {
        session.dispatch(Action::Press { at, change: Box::new(move |config, at| config.press(&press, at)) });
    });
    html! { <button type="button" class={is_cut.then_some("primary")} {onclick}>{ dynamic_text(label) }</button> }
}
