//! The frame of every lab. A lab supplies [`PageSlots`], and `static/css/frame/` gives each part its place.
//!
//! ```text
//! Stacked    Side by side
//! bar        bar                 bar      title, modes and menu
//! stage      stage    panel      stage    picture, strip and caption
//! panel      player   tabs       panel    the guide with the main controls, or the open tab
//! player                         player   Undo, then a story's steps or a run's clock
//! tabs
//! ```

mod bar;
mod main_controls;
mod panel;
mod player;
pub mod share;
mod stage;
pub mod tabs;

use std::rc::Rc;

use faultline_platform::content::ViewOption;
use faultline_ui::notice::query_warnings;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

pub use self::bar::{Bar, Heading, close_menu, menu_keys};
use self::panel::PlacedControls;
use self::share::fingerprint_notice;
pub use self::stage::{STAGE_ID, caption, caption_of, squared};
use super::controls::Controls;
use super::layout::LabLayout;
use crate::controls::list::ControlItem;
use crate::controls::undo_keys;
use crate::guide::presenter::PresenterMode;
use crate::page_state::session::Session;
use crate::page_state::{Access, Mode, Shown};
use crate::settings::setting::Config;

/// The parts that a lab supplies.
#[derive(Default)]
pub struct PageSlots<'a> {
    /// The lab's CSS class.
    pub class: &'static str,
    /// The ARIA labels of the stage and the panel.
    pub aria_labels: [&'static str; 2],
    /// Computes the run's fingerprint. Only called if the URL has one to compare with.
    pub fingerprint: Option<&'a dyn Fn() -> String>,
    /// Whether the picture still shows the run for earlier settings.
    pub is_stale: bool,
    /// A notice shown above the frame.
    pub notice: Html,
    /// It is scaled to fit, and must be legible at 688 × 320 px, or at 390 × 300 px if the viewport is narrow.
    pub picture: Html,
    /// The run's history. It moves to This run if it does not fit below the picture.
    pub strip: Option<Html>,
    /// Whether the picture needs a laptop's whole stage, so that the strip goes under This run there.
    pub is_picture_tall: bool,
    /// Made by [`caption`] or [`caption_of`], and optionally followed by a button.
    pub caption: Html,
    /// The progress bar of a slow run.
    pub progress: Html,
    /// The playhead, if the story and the challenges drive the picture.
    pub playhead: Option<Playhead>,
    /// The controls that play the run.
    pub clock: Option<Html>,
    /// Replaces the lab's sentence in Play mode, if that does not fit the scene.
    pub play_prompt: Option<&'static str>,
    /// Shown in Play mode, below the lab's sentence.
    pub play: Html,
    /// Whether the goal of an embed's host stands in the guide, rather than above the frame.
    pub has_goal_in_guide: bool,
    /// The anomaly that Play names, in place of the lab's sentence.
    pub anomaly: Option<Html>,
    /// An open "Why?", which takes the place of the guide and the main controls.
    pub inquiry: Option<Html>,
    pub controls: Controls,
    /// The tools of the part that is selected in the picture.
    pub selection: Option<Html>,
    /// The lazily loaded tabs.
    pub tabs: Html,
}

impl PageSlots<'_> {
    /// Returns the lab's board, if the guide is open and has its picture.
    fn board(&self, layout: &LabLayout) -> Option<&ControlItem> {
        let has_place = layout.room.tab().is_none() && layout.access.shown.picture && self.inquiry.is_none();
        self.controls.board.as_ref().filter(|_| has_place)
    }

    /// Renders the notice that the run on screen does not have the `expected` fingerprint.
    fn mismatch_notice(&self, expected: Option<&str>) -> Html {
        match self.fingerprint {
            Some(actual) if !self.is_stale => fingerprint_notice(expected, actual),
            _ => fingerprint_notice(None, String::new),
        }
    }
}

impl LabLayout {
    /// Renders the page.
    pub fn view<C: Config>(&self, session: &Session<C>, mut page: PageSlots) -> Html {
        page.controls.mark_unused(&|key| session.state.story_omits(key));
        self.frame(page, query_warnings(&session.state.warnings), session.config.fingerprint().as_deref())
    }

    /// Non-generic body of `view`, so that it is compiled only once for all labs.
    fn frame(&self, page: PageSlots, warnings: Html, expected: Option<&str>) -> Html {
        self.playhead.replace(page.playhead.clone());

        let mut shown = self.access.shown;
        shown.controls &= page.inquiry.is_none();
        let mode_name = if page.inquiry.is_some() { "why" } else { self.mode_name() };
        let options = self.mode.shown().map(|shown| ViewOption::write_all(&shown.view));

        let view = html! {
            <div class={classes!("lab-view", page.class)} data-mode={mode_name}
                data-asking={self.is_asking().then_some("")} data-scripted={self.mode.is_scripted().then_some("")}
                data-stale={page.is_stale.then_some("")} data-text-only={(!shown.picture).then_some("")}
                data-view={options.filter(|options| !options.is_empty())} onkeydown={undo_keys(&self.on_move)}>
                { warnings }
                { page.mismatch_notice(expected) }
                { page.notice.clone() }
                <>{ for (!page.has_goal_in_guide).then(|| html! { <div ref={&self.banner_host}></div> }) }</>
                <div class="frame">{ self.bench(&page, shown, mode_name == "goal") }</div>
                <PresenterMode is_on={self.is_presented} on_move={&self.on_move} />
            </div>
        };
        html! { <ContextProvider<Rc<Access>> context={&self.access}>{ view }</ContextProvider<Rc<Access>>> }
    }

    /// Renders the grid of the bar, the panel, the stage and the player.
    fn bench(&self, page: &PageSlots, shown: Shown, is_goal: bool) -> Html {
        let placed = PlacedControls::new(self, page, shown);
        let story_film = self.is_editing().then(|| html! { <div class="story-film" ref={&self.step_host}></div> });

        // The style sheets cannot ask with `:has()`, which would search the picture after each of its changes.
        let has_choices = self.mode.exercise().is_some_and(|(exercise, _)| !exercise.choices().is_empty());
        let has_input = placed.has_controls || (has_choices && self.mode.awaits_answer());

        html! {
            <div class="bench" data-room={self.room.name()} data-tab={panel::tab_id(self.room.tab())}
                data-selecting={page.selection.is_some().then_some("")} data-goal={is_goal.then_some("")}
                data-priced={page.controls.is_priced.then_some("")} data-board={page.board(self).map(|_| "")}
                data-no-input={(!has_input).then_some("")} onkeydown={self.room.on_escape()}>
                <Bar share_hosts={self.share_hosts.clone()}>{ bar::mode_switch(self) }</Bar>
                { panel::tab_list(self, page) }
                { panel::panel(self, page, shown, placed) }
                { stage::stage(self, page, shown) }
                { player::player(self, page, shown) }
                { for story_film }
            </div>
        }
    }

    /// Returns the value of `data-mode`.
    fn mode_name(&self) -> &'static str {
        if self.is_editing() {
            return "play";
        }
        if self.is_presented {
            return "story";
        }

        match &self.mode {
            Mode::Story { .. } | Mode::Summary => "story",
            Mode::Play => "play",
            Mode::ChallengeList => "list",
            Mode::Challenge { exercise, .. } if exercise.is_goal() => "goal",
            Mode::Challenge { .. } => "prediction",
        }
    }
}
