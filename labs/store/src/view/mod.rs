//! The lab's page: the picture with its caption, scorecard and player, the guide and the controls, and the tabs.

pub mod brief_view;
mod controls;
pub mod exhibit;
mod playback;

use std::rc::Rc;

use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::layout::use_layout;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::page_state::{Cause, Mode, Move, next_tenth};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::why::{RenderWhy, RunOnScreen, Why, render_why, use_why};
use faultline_model::partitioning::store::{Change, Client};
use faultline_model::units::tick::Tick;
use faultline_ui::memo::{MemoKey, memo, use_stable_callback};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::description::description;
use faultline_viz::playback::transport::{Progress, transport};
use faultline_viz::playback::{Playhead, animated};
use yew::prelude::*;

use self::controls::controls;
use self::exhibit::{Exhibit, RunDrills, use_testing};
use self::playback::use_playback;
use super::picture::caption::{caption, restart, situation, tally};
use super::picture::description::describe;
use super::picture::scorecard::{Reveal, scorecard};
use super::picture::{Input, Picture};
use super::run::brief::run_drills;
use super::run::frame::StoreFrame;
use super::run::playable::Playable;
use super::settings::StoreConfig;
use super::tabs::{self, StoreTabProps};

pub const CONTROLS: &str = "Guide and controls";
/// What the lab's first screen does without.
struct StoreRest {
    tabs: fn(&StoreTabProps) -> Html,
    run_drills: RunDrills,
    why: RenderWhy<StoreConfig>,
}

lazy_rest! { static REST: StoreRest = store_rest(StoreRest { tabs: tabs::render_tabs, run_drills, why: render_why }); }

/// The page's state, as of the current render.
#[derive(Clone)]
struct StorePageState {
    session: Session<StoreConfig>,
    playhead: Playhead,
    exhibit: Option<Rc<Exhibit>>,
}

/// The lab's root component.
#[component]
pub fn StoreLab() -> Html {
    let session = use_session::<StoreConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let testing = use_testing(&session, rest.get().map(|rest| rest.run_drills));
    let exhibit = testing.exhibit();
    let (playable, playhead) = use_playback(&session, &exhibit);
    let page = StorePageState { session: session.clone(), playhead: playhead.clone(), exhibit };

    // Only Play pauses at an anomaly, so only Play needs the explanations at once.
    let loaded = if layout.mode == Mode::Play { rest.require() } else { rest.get() };
    let why = use_why(loaded.map(|rest| rest.why), &session, &layout, &playhead, page.run_on_screen(&playable));
    let on_press = use_stable_callback(page.handler(StorePageState::press));

    let epoch = playable.epoch(playhead.at);
    // A drill has its own time, which the scene must not record.
    let own_playhead = page.exhibit.is_none().then(|| playhead.clone());
    let mut config_at_playhead = session.config.clone();
    config_at_playhead.scenario.topology = epoch.cluster.topology().clone();
    let current = session.at_playhead(config_at_playhead, own_playhead);

    let picture = page.picture_options(layout.viewport.is_narrow, &why, on_press);
    let description = description(describe(&picture, &playable, playhead.at));
    let mode = session.mode();
    let reveal = Reveal::new(mode, session.config.awaits_test(mode));
    let score = memo((epoch.cluster.clone(), session.config.parts, epoch.key, reveal), scorecard);
    let player = page.player(playable.clone());
    let controls = use_memo(MemoKey::new((current.memo_key(), page.exhibit.is_some())), |memo_key| {
        controls(&current).memoised(memo_key)
    });

    let props = StoreTabProps {
        session: session.clone(),
        current: current.clone(),
        layout: layout.clone(),
        playable: playable.clone(),
        playhead: playhead.clone(),
        testing,
        why: why.clone(),
    };
    let slots = PageSlots {
        class: "simulated store",
        aria_labels: ["The system", CONTROLS],
        fingerprint: Some(&|| session.config.run_fingerprint()),
        caption: why.caption_or(|| page.caption(playable.clone())),
        picture: html! { <>{ description }{ page.picture(playable, picture) }</> },
        strip: Some(score),
        clock: Some(player),
        playhead: Some(playhead),
        controls: (*controls).clone(),
        tabs: rest.view(|rest| (rest.tabs)(&props)),
        ..PageSlots::default()
    };
    layout.view(&session, why.fill(slots))
}

impl StorePageState {
    fn handler<T: 'static>(&self, handle: fn(&StorePageState, T)) -> Callback<T> {
        let page = self.clone();
        Callback::from(move |value| handle(&page, value))
    }

    fn scenario_keys(&self) -> Rc<[faultline_model::partitioning::store::Key]> {
        self.exhibit.as_ref().map_or(&self.session.config.scenario, |exhibit| &exhibit.scenario).keys.as_slice().into()
    }

    /// Returns the story's next step, if a press in the picture opens it, and that press.
    fn suggestion(&self) -> Option<(usize, Change)> {
        let (index, next) = self.session.state.next_step()?;
        Some((index, next.opened_by.parse().ok()?))
    }

    /// Records the playhead, so that Undo returns to it and a new run starts from there. A drill has its own time.
    fn record_time(&self) -> Tick {
        let at = self.playhead.now();
        if self.exhibit.is_none() {
            self.session.update_view_state(move |config| config.at = Some(at));
        }
        at
    }

    /// Applies a press in the picture. In a drill, the student takes its run over.
    fn press(&self, change: Change) {
        if let Some((next, _)) = self.suggestion().filter(|(_, suggested)| *suggested == change) {
            return self.session.go(Move::OpenStep(next));
        }
        let at = next_tenth(self.record_time());
        let drill = self.exhibit.clone();
        self.session.change(UndoStep::New, move |config| {
            if let Some(drill) = drill {
                config.scenario = drill.scenario.clone();
                config.scenario.delayed = 0;
            }
            config.add_event(at, change);
        });
    }

    fn run_on_screen(&self, playable: &Playable) -> RunOnScreen {
        let scenario = &self.session.config.scenario;
        RunOnScreen {
            model: None,
            systems: vec![playable.run.facts().clone()],
            titles: Vec::new(),
            names: super::strings::names(&scenario.final_topology()),
            is_live: true,
            moves: scenario.events.iter().map(|(at, _)| *at).collect(),
            reached: self.playhead.at,
            on_hold: Callback::noop(),
        }
    }

    fn picture_options(&self, is_narrow: bool, why: &Why, on_press: Callback<Change>) -> Picture {
        let can_press = self.session.access.can_inject_faults && why.held_at.is_none();
        let is_brief = self.session.mode().goal().is_some();
        Picture {
            is_narrow,
            // On a phone, a brief's controls need their room.
            has_bars: !(is_narrow && is_brief),
            keys: self.scenario_keys(),
            is_asking: self.session.mode().is_asking(),
            data_gb: self.exhibit.as_ref().and_then(|exhibit| exhibit.data_gb),
            spotlight: why.spotlight.as_deref().cloned(),
            input: can_press.then(|| self.input(on_press)),
        }
    }

    fn input(&self, on_press: Callback<Change>) -> Input {
        let access = &self.session.access;
        Input {
            on_press,
            suggested: self.suggestion().map(|(_, change)| change),
            can_join: self.session.mode().goal().is_none() && !access.locks("join"),
            can_follow: !access.locks("key"),
        }
    }

    fn player(&self, playable: Rc<Playable>) -> Html {
        let tally = animated(&self.playhead, move |at| {
            memo(tally(&playable, at), |text| html! { <p class="felt">{ dynamic_text(text.clone()) }</p> })
        });
        transport(&self.playhead, Progress::Tally(tally), Callback::noop())
    }

    fn picture(&self, playable: Rc<Playable>, picture: Picture) -> Html {
        let svg =
            animated(&self.playhead, move |at| picture.view(&playable, Rc::new(StoreFrame::at(&playable, at)), at));
        html! { <div class="living"><div class="pictures"><div class="scene">{ svg }</div></div></div> }
    }

    fn caption(&self, playable: Rc<Playable>) -> Html {
        let mode = self.session.mode();
        let is_asking = mode.is_asking();
        let exhibit = self.exhibit.clone();
        let scripted = mode.shown().map(|shown| shown.caption.clone()).filter(|text| !text.is_empty());
        let tells_all = !self.playhead.is_playing || mode.is_scripted();
        let has_restarted = *mode == Mode::Play
            && self.session.state.cause == Cause::Edit
            && self.session.config.scenario.events.is_empty();
        let first_read = playable.next_result(Client::Reader, Tick::ZERO);

        animated(&self.playhead, move |at| {
            let frame = StoreFrame::at(&playable, at);
            let text = match (&exhibit, &scripted) {
                (Some(exhibit), _) => drill_caption(exhibit, &playable, &frame),
                (None, Some(text)) => text.clone(),
                (None, None) if is_asking => situation(&frame.epoch),
                (None, None) if has_restarted && at < first_read => restart(&frame.epoch),
                (None, None) => caption(&playable, &frame, at, tells_all),
            };
            caption_of(dynamic_text(text))
        })
    }
}

/// Returns a drill's note, followed by the result of its latest request if its run plays.
fn drill_caption(exhibit: &Exhibit, playable: &Playable, frame: &StoreFrame) -> String {
    if exhibit.witness.is_none() {
        return exhibit.note.clone();
    }
    let latest = frame.bubbles.iter().flatten().max_by_key(|bubble| bubble.request);
    let ended = latest.filter(|bubble| bubble.result.is_some());
    let result = ended.map(|bubble| super::strings::result(playable, bubble.request)).unwrap_or_default();
    format!("{} {result}", exhibit.note)
}
