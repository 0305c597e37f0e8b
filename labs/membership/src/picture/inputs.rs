//! The parts of both pictures that can be pressed: servers, their menus and their links.

use faultline_lab_kit::cluster::Participant;
use faultline_lab_kit::editing::presses::{PressTarget, Presses, press_button};
use faultline_model::sim::scenario::Action;
use faultline_ui::icon::{CLOCK, CRASH};
use faultline_viz::cluster::actions::{link_between, name_action};
use faultline_viz::cluster::canvas::{CanvasInput, Press};
use faultline_viz::shapes::{Tone, disc, pressable, rect, server_box, stroke, toned_glyph};
use yew::prelude::*;

use crate::run::faults::Faults;
use crate::run::observations::name;

const MENU_SIZE: [i32; 2] = [26, 24];

/// What receives the presses. By default, nothing can be pressed.
#[derive(Default)]
pub struct Inputs {
    /// Opens a menu, or injects a fault into a live run.
    pub canvas: Option<CanvasInput>,
    /// Extends a finite scenario. A live run has none.
    pub presses: Option<Presses<Action>>,
    pub has_menus: bool,
}

impl Inputs {
    pub fn are_offered(&self) -> bool {
        self.canvas.is_some() && self.presses.as_ref().is_none_or(Presses::are_offered)
    }

    /// Makes `content` the button for an action, if actions are offered.
    fn button(&self, action: Action, [x, y]: [i32; 2], size: [i32; 2], content: Html) -> Html {
        let Some(canvas) = &self.canvas else { return content };
        let corner = [x - size[0] / 2, y - size[1] / 2];
        let is_suggested = canvas.suggested.as_ref() == Some(&action);
        let target = PressTarget { label: name_action(&[], &action), press: action, corner, size };
        match &self.presses {
            Some(presses) => presses.button(target, content),
            None => press_button(target, is_suggested, &canvas.on_press.reform(Press::Act), content),
        }
    }

    /// Makes `content` the button that crashes or restarts a server.
    pub fn server_button(&self, faults: Faults, server: u8, centre: [i32; 2], size: [i32; 2], content: Html) -> Html {
        let action = if faults.is_down(server) { Action::Restart(server) } else { Action::Crash(server) };
        self.button(action, centre, size, content)
    }

    /// Draws a server's box with `content` in it, and its menu in the top right corner if it `has_menu`.
    pub fn server(&self, faults: Faults, server: u8, place: ServerPlace, content: Html) -> Html {
        let ServerPlace { centre, size, has_menu } = place;
        let class = classes!("server", faults.is_down(server).then_some("down"));
        let content = html! { <><g {class}>{ server_box(centre, size) }</g>{ content }</> };
        let corner = [centre[0] + size[0] / 2 - MENU_SIZE[0], centre[1] - size[1] / 2];
        let menu = if has_menu { self.menu(server, corner) } else { None };

        html! {
            <g>
                { self.server_button(faults, server, centre, size, content) }
                <g>{ for menu }</g>
            </g>
        }
    }

    fn menu(&self, server: u8, corner: [i32; 2]) -> Option<Html> {
        if !self.has_menus || !self.are_offered() {
            return None;
        }

        let canvas = self.canvas.as_ref()?;
        let on_press = canvas.on_press.reform(move |()| Press::Menu(Participant::Server(server)));
        let dots = format!("M{} {}h.01m5 0h.01m5 0h.01", corner[0] + 10, corner[1] + 10);
        let content = html! { <>{ stroke("thick", dots, Tone::Pen) }{ rect("touch-target", corner, MENU_SIZE) }</> };
        Some(pressable(format!("More faults for {}", name(server)), None, on_press, content))
    }

    /// Draws the mark on a link that shows its fault, as the button that cuts or repairs it.
    pub fn link(&self, faults: Faults, [one, other]: [u8; 2], centre: [i32; 2], side: i32) -> Html {
        let link = link_between([one.min(other), one.max(other)]);
        let action = if faults.is_cut([one, other]) { Action::Heal(Some(link)) } else { Action::Partition(link) };
        let knob = || if self.are_offered() { disc(centre, 6, Tone::Plain) } else { Html::default() };
        let mark = link_fault(faults, [one, other], centre).unwrap_or_else(knob);
        self.button(action, centre, [side; 2], html! { <g>{ mark }</g> })
    }
}

/// Where a server is drawn.
#[derive(Clone, Copy)]
pub struct ServerPlace {
    pub centre: [i32; 2],
    pub size: [i32; 2],
    pub has_menu: bool,
}

/// Draws the mark of a link that is cut or delayed.
pub fn link_fault(faults: Faults, link: [u8; 2], centre: [i32; 2]) -> Option<Html> {
    let (icon, tone) = if faults.is_cut(link) {
        (CRASH, Tone::Bad)
    } else if faults.is_held(link) {
        (CLOCK, Tone::Glow)
    } else {
        return None;
    };
    Some(html! { <g class="link-fault">{ disc(centre, 10, tone) }{ toned_glyph(icon, centre, tone) }</g> })
}
