//! The stage of a simulator lab: the picture, its caption, the history chart and the playback controls.

use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_ui::callback::filtered;
use faultline_ui::icon::icon;
use faultline_ui::lazy::RenderFn;
use faultline_ui::memo::memo;
use faultline_ui::term::with_terms;
use faultline_viz::cluster::actions::DescribeChange;
use faultline_viz::cluster::canvas::{Canvas, Press};
use faultline_viz::cluster::clients::Summarise;
use faultline_viz::cluster::history_chart::{EarlierRun, action_icon};
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::description::description;
use faultline_viz::names::Names;
use faultline_viz::playback::transport::{Progress, transport};
use faultline_viz::playback::{AfterJump, Playhead, Rewind, animated};
use yew::prelude::*;

use super::history_strip::StripProps;
use super::state::ClusterPageState;
use crate::cluster::finite::Caption;
use crate::cluster::{ClusterLab, DrawPicture};
use crate::controls::list::ControlItem;
use crate::frame::{PageSlots, caption_of};
use crate::why::Why;

const NOW: &str = "Back to now";

/// Inputs of the stage. Not generic over the lab.
pub struct StageView {
    pub canvas: Canvas,
    /// From [`ClusterPicture::picture`](crate::cluster::ClusterPicture::picture): [`Canvas::view`], unless the lab has its own.
    pub draw: DrawPicture,
    pub playhead: Playhead,
    pub caption: Caption,
    /// Row labels of the history chart.
    pub rows: Rc<[&'static str]>,
    pub has_wide_marks: bool,
    pub time_scale: f64,
    pub is_narrow: bool,
    pub describe_change: DescribeChange,
    pub summarise: Summarise,
    /// Renders the history chart, once its code has loaded.
    pub history: Option<RenderFn<StripProps>>,
    /// The run that the history chart shows before this one.
    pub earlier: Option<Rc<EarlierRun>>,
    /// The time slider, which a run without an end does not have.
    pub scrubber: Option<Html>,
    /// See [`Controls::board`](crate::controls::Controls::board).
    pub board: Option<ControlItem>,
    pub why: Why,
}

impl StageView {
    /// Creates a stage without a history chart or a time slider.
    pub fn new<C: ClusterLab>(page: &ClusterPageState<C>, canvas: Canvas, caption: Caption) -> StageView {
        StageView {
            canvas,
            draw: C::picture(&page.picture_host()),
            playhead: page.playback.playhead.clone(),
            caption,
            rows: Rc::default(),
            has_wide_marks: false,
            time_scale: 1.0,
            is_narrow: page.layout.viewport.is_narrow,
            describe_change: C::describe_change,
            summarise: page.config().summariser(),
            history: None,
            earlier: page.earlier_run.clone(),
            scrubber: None,
            board: None,
            why: page.why.clone(),
        }
    }

    /// Returns the picture, strip, caption and clock. `current` has the settings at the playhead.
    pub fn slots<C: ClusterLab>(self, page: &ClusterPageState<C>, current: &C) -> PageSlots<'static> {
        // It follows the page's renders, and so costs nothing in an animation frame.
        let mut sentences = vec![current.describe(&self.canvas, self.playhead.at)];

        // The read-outs would answer an open question.
        if let Some(rest) = page.rest.get().filter(|_| !self.canvas.is_asking) {
            sentences.extend((rest.shared.describe_read_outs)(current, self.playhead.at));
        }
        self.slots_with(description(sentences.join(" ")))
    }

    /// Non-generic body of [`Self::slots`], so that it is compiled only once for all labs.
    fn slots_with(mut self, description: Html) -> PageSlots<'static> {
        let playhead = self.playhead.clone();
        let on_press = Callback::from(move |()| playhead.set_rewind(Rewind { selected: None, ..playhead.rewind() }));
        let progress = self.scrubber.take().map_or_else(|| Progress::Tally(self.tally()), Progress::Scrubber);
        let stage = Rc::new(self);
        let part = |view: fn(&StageView, Tick) -> Html| {
            let drawn = stage.clone();
            animated(&stage.playhead, move |at| view(&drawn, at))
        };
        let charted = stage.clone();
        PageSlots {
            picture: html! { <>{ description }{ part(StageView::picture) }</> },
            strip: stage.history.map(|render| animated(&stage.playhead, move |at| render(&(charted.clone(), at)))),
            caption: stage.why.caption_or(|| part(StageView::caption)),
            clock: Some(transport(&stage.playhead, progress, on_press)),
            ..PageSlots::default()
        }
    }

    fn picture(&self, at: Tick) -> Html {
        html! { <div class={classes!("living", (at < self.playhead.rewind().from && self.why.held_at.is_none()).then_some("past"))}>{ (self.draw)(&self.canvas, at) }</div> }
    }

    /// Renders the caption at `at`, and the button that leads back from a rewound run.
    fn caption(&self, at: Tick) -> Html {
        let Rewind { from: rewound_from, selected } = self.playhead.rewind();
        let is_past = at < rewound_from;
        let model = &self.canvas.run.model;
        let replayed_result = selected.filter(|selected| is_past && *selected < model.results.len());
        let text = match replayed_result {
            Some(result) => model.explain_with(result, rewound_from, self.why.narrate),
            None => (self.caption)(&self.canvas.instant(at)),
        };

        let playhead = self.playhead.clone();
        memo((text, is_past), move |(text, is_past)| {
            let playhead = playhead.clone();
            let onclick = Callback::from(move |_: MouseEvent| {
                let reached = playhead.rewind().from;
                playhead.set_rewind(Rewind::default());
                playhead.jump(reached, AfterJump::Pause);
                // The pressed button is about to be hidden.
                browser::focus(".player .play, .player .restart");
            });
            html! {
                <>
                    { caption_of(with_terms(text)) }
                    <button type="button" hidden={!is_past} {onclick}>{ NOW }</button>
                </>
            }
        })
    }

    fn tally(&self) -> Html {
        let canvas = self.canvas.clone();
        let playhead = self.playhead.clone();
        let summarise = self.summarise;
        animated(&self.playhead, move |at| {
            let now = canvas.instant(at.max(playhead.rewind().from));
            memo(summarise(now.results(), now.at), |parts| {
                let part = |(text, is_bad): &(String, bool)| html! { <span class={classes!(is_bad.then_some("bad"))}>{ with_terms(text) }</span> };
                html! { <p class="felt">{ for parts.iter().map(part) }</p> }
            })
        })
    }
}

/// Inputs of a server's menu.
pub struct MenuProps {
    pub server: u8,
    pub names: Names,
    pub actions: Vec<(&'static str, Action)>,
    /// Closes the menu if it receives the same server.
    pub on_press: Callback<Press>,
}

/// Renders the rarer faults for a server of a live run.
pub fn server_menu(&MenuProps { server, names, ref actions, ref on_press }: &MenuProps) -> Html {
    let button = |(name, action): (&'static str, Action)| {
        let path = action_icon(&action);
        let onclick = on_press.reform(move |_: MouseEvent| Press::Act(action.clone()));
        html! { <button type="button" {onclick}>{ icon(path) }{ name }</button> }
    };
    let close = on_press.reform(move |()| Press::Menu(Participant::Server(server)));
    let onkeydown = filtered(&close, |event: KeyboardEvent| (event.key() == "Escape").then_some(()));
    let title = format!("More faults for {}", names.server(server));
    html! {
        <div class="server-menu" role="group" aria-label={title.clone()} {onkeydown}>
            <p>{ title }</p>
            { for actions.iter().cloned().map(button) }
            <button type="button" class="plain" onclick={close.reform(|_| ())}>{ "Close" }</button>
        </div>
    }
}
