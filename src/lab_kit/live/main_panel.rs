//! The main panel of live mode: cluster views, caption, history chart and playback controls.

use std::rc::Rc;

use faultline_model::scenario::{AT_MAX, Action, Links, STEPS_MAX};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::actions::{What, deed_sentence, hurts};
use super::clock::Clock;
use super::draw;
use super::history_chart::{Strip, icon};
use super::lab::Words;
use super::layout::Board;
use super::run_cache::Played;
use super::ui_state::{Glance, Turner, turn};
use super::view_model::{End, Feeling, Felt};
use crate::lab_kit::predictions::PICTURE_ID;
use crate::platform::browser;
use crate::ui::widgets::changing;

const SHEET: &str = "The living system";
const NOW: &str = "Back to now";
const PLAY: &str = "Play";
const PAUSE: &str = "Pause";
const NEXT_SECOND: &str = "Next second";
const STEP: &str = "One step";
const CLOSE: &str = "Close";
const FULL: &str = "A link holds no more deeds than these. Start again to go on.";
const OVER: &str = "This run is as long as a link can hold. Start again to go on.";

/// The longest interval before a response that is replayed when its mark is selected.
const BEFORE: Tick = Tick(16_000);

/// Summarises client results as sentence fragments, each flagged if it reports an anomaly.
type Summary = fn(&[Felt], Tick) -> Vec<(String, bool)>;

/// Inputs of the main panel. Not generic over the lab.
pub struct Sheet {
    pub words: &'static Words,
    pub boards: Vec<Rc<Board>>,
    /// The links between the two sides, for a lab whose network can only be partitioned as a whole.
    pub divide: Rc<Option<Links>>,
    pub changed: fn(&str, &str) -> (String, String),
    /// The server whose menu is open, and the menu's actions.
    pub rare: Option<(u8, Vec<(&'static str, Action)>)>,
    pub summary: Summary,
    pub is_tall: bool,
    pub clock: Clock,
    pub played: Played,
    pub glance: Glance,
    pub turner: Turner,
    pub on_deed: Callback<Action>,
}

impl Sheet {
    /// Renders the panel. `tools` is appended to the playback controls.
    pub fn view(&self, tools: Html) -> Html {
        html! {
            <section id={PICTURE_ID} class="living" aria-label={SHEET}>
                { self.pictures() }
                { self.caption() }
                { self.felt() }
                { self.transport(tools) }
            </section>
        }
    }

    /// Renders the caption, which explains the latest notable event. An open server menu replaces it.
    fn caption(&self) -> Html {
        if let Some((server, deeds)) = &self.rare {
            return self.rare_deeds(*server, deeds);
        }
        let back = {
            let (clock, turner) = (self.clock.clone(), self.turner.clone());
            Callback::from(move |_: MouseEvent| {
                clock.return_to_now();
                turn(&turner, |glance| glance.picked = None);
                // The pressed button is about to be hidden.
                browser::focus("[data-hand]");
            })
        };
        html! {
            <div class="caption">
                <p aria-live="polite">{ changing(self.sentence()) }</p>
                <button type="button" class="primary" hidden={!self.clock.is_past} onclick={back}>{ NOW }</button>
            </div>
        }
    }

    fn rare_deeds(&self, server: u8, deeds: &[(&'static str, Action)]) -> Html {
        let close = {
            let turner = self.turner.clone();
            Callback::from(move |_: MouseEvent| turn(&turner, |glance| glance.more = None))
        };
        let deed = |(name, action): &(&'static str, Action)| {
            let sign = icon(action);
            let onclick = {
                let action = action.clone();
                self.on_deed.reform(move |_: MouseEvent| action.clone())
            };
            html! {
                <button key={*name} type="button" {onclick}>
                    <svg viewBox="-12 -12 24 24" aria-hidden="true"><path class="icon" d={sign} /></svg>{ *name }
                </button>
            }
        };
        let name = draw::name(End::Server(server));
        html! {
            <div class="caption more" role="group" aria-label={format!("More for {name}")}>
                <p>{ format!("Server {name}") }</p>
                { for deeds.iter().map(deed) }
                <button type="button" class="plain" onclick={close}>{ CLOSE }</button>
            </div>
        }
    }

    fn sentence(&self) -> String {
        let (Played { record, deeds, .. }, at) = (&self.played, self.clock.at);
        if deeds.iter().filter(|deed| matches!(deed.what, What::Step(_))).count() >= STEPS_MAX {
            return FULL.to_owned();
        }
        if at >= AT_MAX {
            return OVER.to_owned();
        }
        if let Some(picked) = self.glance.picked.filter(|picked| *picked < record.felt.len()) {
            return (record.why)(picked);
        }
        let n_felt = record.n_felt(at);
        let deed = deeds.iter().rev().find(|deed| deed.at <= at);
        let since = deed.map_or(Tick::ZERO, |deed| deed.at);
        // Anomalies take priority over failures.
        let found = |felt: &Felt| felt.gone.filter(|gone| *gone <= at).unwrap_or(felt.heard);
        let recent = (n_felt.saturating_sub(6)..n_felt).rev();
        let is_fresh = |place: &usize| {
            let felt = &record.felt[*place];
            found(felt) + Tick(1_000) > since && at < found(felt) + Tick(70_000 * self.words.haste)
        };
        let wronged = recent.clone().find(|place| record.felt[*place].is_wrong(at) && is_fresh(place));
        let empty = recent.clone().find(|place| {
            let felt = &record.felt[*place];
            (felt.feeling == Feeling::Nothing || felt.has_refusal) && is_fresh(place)
        });
        if let Some(place) = wronged.or(empty) {
            return (record.why)(place);
        }
        let Some(deed) = deed else { return self.words.hint.to_owned() };
        if let Some(last) = n_felt.checked_sub(1).filter(|last| self.words.has_news && record.felt[*last].heard > since)
        {
            return (record.why)(last);
        }
        match &deed.what {
            What::Set(key, value) => (self.changed)(key, value).0,
            What::Step(action) => {
                let after = deed.at + Tick(12_000 * self.words.haste);
                let n_after = n_felt - record.n_felt(after).min(n_felt);
                let more = if hurts(action) && n_after > 1 { " Nobody has noticed yet." } else { "" };
                format!("{}{more}", deed_sentence(action))
            }
        }
    }

    /// Renders the summary of recent results and the history chart.
    fn felt(&self) -> Html {
        let Played { record, deeds, .. } = &self.played;
        let on_pick = {
            let (clock, turner, record) = (self.clock.clone(), self.turner.clone(), record.clone());
            Callback::from(move |place: usize| {
                let Some(felt) = record.felt.get(place) else { return };
                // A lost write is replayed from its acknowledgement to its loss.
                let (from, until) = match felt.gone {
                    Some(gone) => (felt.heard, gone),
                    None => (felt.asked.max(Tick(felt.heard.0.saturating_sub(BEFORE.0))), felt.heard),
                };
                clock.visit(from, until + Tick(200));
                turn(&turner, move |glance| (glance.picked, glance.more) = (Some(place), None));
            })
        };
        let parts = (self.summary)(&record.felt[..record.n_felt(self.clock.now)], self.clock.now);
        let part = |(key, (text, is_bad)): (usize, (String, bool))| match is_bad {
            true => html! { <b key={key} class="bad">{ changing(text) }</b> },
            false => html! { <span key={key}>{ changing(text) }</span> },
        };
        let strip = Strip {
            record,
            deeds,
            rows: self.words.rows,
            changed: self.changed,
            is_tall: self.is_tall,
            is_wide: self.words.is_wide,
            haste: self.words.haste,
            now: self.clock.now,
            at: self.clock.at,
            is_past: self.clock.is_past,
            picked: self.glance.picked,
        };
        html! {
            <div class="strip">
                <p class="felt">{ for parts.into_iter().enumerate().map(part) }</p>
                { strip.view(&on_pick) }
            </div>
        }
    }

    fn transport(&self, tools: Html) -> Html {
        let clock = &self.clock;
        let on = |act: fn(&Clock)| {
            let clock = clock.clone();
            Callback::from(move |_: MouseEvent| act(&clock))
        };
        let (name, sign) = match (clock.is_still, clock.is_playing && !clock.is_past) {
            (true, _) => (NEXT_SECOND, ""),
            (false, true) => (PAUSE, "M8.5 6V18M15.5 6V18"),
            (false, false) => (PLAY, "M8 5.5V18.5L18.5 12Z"),
        };
        let step = {
            let (clock, record) = (clock.clone(), self.played.record.clone());
            Callback::from(move |_: MouseEvent| {
                let next = record.panels.iter().filter_map(|panel| panel.next_after(clock.now)).min();
                clock.step_to(next.unwrap_or(clock.now + Tick(3_000)));
            })
        };
        html! {
            <div class="transport">
                <button type="button" class={if clock.is_still { "" } else { "play" }} aria-label={name}
                    onclick={on(Clock::toggle)}>
                    if clock.is_still { { name } } else {
                        <svg viewBox="0 0 24 24" aria-hidden="true"><path d={sign} /></svg>
                    }
                </button>
                <button type="button" onclick={step}>{ STEP }</button>
                <span class="speed" role="group" aria-label="Speed" hidden={clock.is_still}>
                    <button type="button" class="quiet" aria-label="Slower"
                        onclick={on(|clock| clock.change_speed(false))}>{ "−" }</button>
                    <output>{ changing(clock.speed()) }</output>
                    <button type="button" class="quiet" aria-label="Faster"
                        onclick={on(|clock| clock.change_speed(true))}>{ "+" }</button>
                </span>
                <span class="far"></span>
                { tools }
            </div>
        }
    }
}
