//! Pauses Play at an anomaly or a milestone, and puts its notice on the page.

use std::cell::Cell;

use faultline_model::analysis::explain::Anomaly;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use faultline_platform::format::capitalised;
use faultline_ui::term::with_terms;
use faultline_viz::cluster::labels::Term;
use faultline_viz::playback::Playhead;
use faultline_viz::wording::Wording;
use yew::prelude::*;

use super::inquiry::Subject;
use super::lab::Explained;
use super::milestone::{self, Milestone};
use super::notice::{self, Notice};
use super::open_inquiry::run_identity;
use super::page::{RunOnScreen, Why, WhyContext};
use super::state::WhyState;
use crate::layout::LabLayout;

const PAUSE_LABEL: &str = "Pause when something goes wrong";

thread_local! {
    /// Whether Play pauses at anomalies. The choice holds for every lab, until the page is reloaded.
    static PAUSES_AT_ANOMALIES: Cell<bool> = const { Cell::new(true) };
}

/// Shows the notice that stands, and sets the next pause.
pub fn show_notice<C: Explained>(context: &WhyContext<C>, state: &WhyState, on_ask: &Callback<Subject>) -> Why {
    let WhyContext { session, layout, playhead, run, .. } = context;
    if let Some(start) = session.config.start_of_act(playhead.at) {
        return Why { offer: ask_about_act(run, start, on_ask), ..Why::default() };
    }

    let surprises = session.config.surprises(&run.systems[0]);
    let anomalies: Vec<&[Anomaly]> = match &surprises {
        Some(surprises) => vec![surprises],
        None => run.systems.iter().map(|facts| facts.anomalies()).collect(),
    };
    let milestones = pausing_milestones::<C>(run);
    let mut notices = notice::notices(&anomalies, &run.moves);
    // Requests time out during any election, and a pause for one would interrupt the vote.
    for notice in notices.iter_mut().filter(|notice| notice.anomaly.kind.is_failure()) {
        notice.pauses &= !milestone::follows_same_move(&milestones, &run.moves, notice.anomaly.at);
    }

    let anomaly_pauses = notices.iter().filter(|notice| notice.pauses).map(|notice| notice.anomaly.at);
    let pauses = anomaly_pauses.chain(milestones.iter().map(|milestone| milestone.at));
    if PAUSES_AT_ANOMALIES.get()
        && let Some(next) = pauses.filter(|at| *at > run.reached).min()
    {
        let drag = session.drag.clone();
        playhead.pause_at(next, Callback::from(move |()| !drag.get()));
    }

    let standing = notice::current(&notices, &run.moves, run.reached).map(|notice| {
        let latest = notice::latest_failure(notice, &anomalies, run.reached);
        let is_repeat = latest != notice;
        let notice = latest;
        let facts = &run.systems[notice.system];
        let is_paused = !playhead.is_playing && playhead.at == notice.anomaly.at;
        let caveat = session.config.caveat(facts, &notice.anomaly);
        let own_term = session.config.term(facts, &notice.anomaly);
        StandingNotice { notice, is_paused, is_repeat, caveat, own_term, run, layout, playhead, on_ask }
    });
    let is_at_anomaly = standing.as_ref().is_some_and(|standing| standing.is_paused);
    let reached_milestone = milestones.iter().find(|milestone| !playhead.is_playing && playhead.at == milestone.at);
    if (is_at_anomaly || reached_milestone.is_some()) && run.is_live {
        state.paused_run.replace(Some(run_identity(&session.config.to_query())));
    }

    if let Some(milestone) = reached_milestone.filter(|_| !is_at_anomaly) {
        return milestone_parts(milestone, playhead);
    }

    match standing {
        Some(standing) if surprises.is_none() => standing.parts(),
        Some(standing) if standing.is_paused => standing.brief_parts(),
        _ if surprises.is_some() => Why { beside_result: ask_about_latest(run, on_ask), ..Why::default() },
        _ => Why::default(),
    }
}

fn pausing_milestones<C: Explained>(run: &RunOnScreen) -> Vec<Milestone> {
    let live_model = run.model.as_deref().filter(|_| run.is_live);
    milestone::pausing(live_model.map(C::milestones).unwrap_or_default(), &run.moves)
}

/// Renders the notice of a milestone. Its button stands beside the caption, which leaves the controls in view.
fn milestone_parts(Milestone { term, statement, .. }: &Milestone, playhead: &Playhead) -> Why {
    let lead_in = format!("[{}](term:{}):", capitalised(term.text.to_owned()), term.id);
    let notice = html! {
        <div class="why-notice milestone">
            <p class="say"><b>{ with_terms(&lead_in) }</b>{ " " }{ with_terms(statement) }</p>
            <p class="hidden-name">{ "The run is paused." }</p>
        </div>
    };

    let is_shown = true;
    Why {
        caption: Some(format!("Paused at the {}.", term.text)),
        offer: Some(resume_button(playhead, is_shown)),
        notice: Some(notice),
        ..Why::default()
    }
}

/// Renders the button that asks about the latest anomaly, if there has been one since the user's last move.
fn ask_about_latest(run: &RunOnScreen, on_ask: &Callback<Subject>) -> Option<Html> {
    let system = 0;
    let last_move = run.moves.iter().rfind(|at| **at <= run.reached).copied();
    let latest = run.systems[system].anomalies().iter().rfind(|anomaly| anomaly.at <= run.reached)?;
    (Some(latest.at) > last_move).then(|| ask_button("why-beside", run, system, *latest, on_ask))
}

/// Renders the button that asks about the gravest anomaly so far of the act that began at `start`.
fn ask_about_act(run: &RunOnScreen, start: Tick, on_ask: &Callback<Subject>) -> Option<Html> {
    let systems = run.systems.iter().enumerate();
    let anomalies = systems.flat_map(|(system, facts)| facts.anomalies().iter().map(move |anomaly| (system, anomaly)));
    let of_act = anomalies.filter(|(_, anomaly)| (start..=run.reached).contains(&anomaly.at));

    let (system, gravest) = of_act.min_by_key(|(_, anomaly)| (notice::rank(anomaly), anomaly.at))?;
    Some(ask_button("why-beside", run, system, *gravest, on_ask))
}

fn ask_button(
    class: &'static str,
    run: &RunOnScreen,
    system: usize,
    anomaly: Anomaly,
    on_ask: &Callback<Subject>,
) -> Html {
    let facts = run.systems[system].clone();
    let onclick =
        on_ask.reform(move |_| Subject { system, facts: facts.clone(), op: anomaly.op, anomaly: Some(anomaly) });
    html! { <button type="button" {class} {onclick}>{ "Why?" }</button> }
}

/// The notice that stands, on its page.
struct StandingNotice<'a> {
    notice: Notice,
    /// Whether the playhead rests at its anomaly.
    is_paused: bool,
    /// Whether it has replaced the notice of an earlier failure. A screen reader is told only of the first.
    is_repeat: bool,
    caveat: Option<&'static str>,
    own_term: Option<&'static Term>,
    run: &'a RunOnScreen,
    layout: &'a LabLayout,
    playhead: &'a Playhead,
    on_ask: &'a Callback<Subject>,
}

impl StandingNotice<'_> {
    /// Renders the notice with its buttons.
    fn parts(&self) -> Why {
        let ask_button = self.ask_button("primary");
        let notice = html! {
            <div class="why-notice">
                { self.words() }
                <div class="why-offer">
                    { ask_button.clone() }
                    { resume_button(self.playhead, self.has_paused_run()) }
                    <div class="if-roomy">{ pause_switch(self.playhead) }</div>
                </div>
            </div>
        };

        let is_out_of_sight = self.layout.room.tab().is_some();
        Why {
            caption: self.caption(),
            offer: (self.has_paused_run() && is_out_of_sight).then_some(ask_button),
            notice: Some(notice),
            ..Why::default()
        }
    }

    /// Renders the notice for a panel that is full of read-outs. Its buttons stand beside those and beside the caption.
    fn brief_parts(&self) -> Why {
        let term = self.term();
        Why {
            caption: self.has_paused_run().then(|| format!("Paused at this {}.", term.text)),
            offer: self.has_paused_run().then(|| resume_button(self.playhead, self.has_paused_run())),
            notice: Some(html! { <div class="why-notice">{ self.words() }</div> }),
            beside_result: Some(self.ask_button("why-beside primary")),
            ..Why::default()
        }
    }

    fn wording(&self) -> Wording<'_> {
        Wording { facts: &self.run.systems[self.notice.system], names: self.run.names, is_live: self.run.is_live }
    }

    fn term(&self) -> &'static Term {
        self.own_term.unwrap_or_else(|| self.wording().term(&self.notice.anomaly))
    }

    /// Returns whether the notice has paused the run. Only the first of a kind does, and none does at the end of a run.
    fn has_paused_run(&self) -> bool {
        self.is_paused && self.notice.pauses && self.playhead.at < self.playhead.end
    }

    fn caption(&self) -> Option<String> {
        let term = self.term();
        self.has_paused_run().then(|| format!("Paused at the first {}.", term.text))
    }

    fn ask_button(&self, class: &'static str) -> Html {
        ask_button(class, self.run, self.notice.system, self.notice.anomaly, self.on_ask)
    }

    fn words(&self) -> Html {
        let Notice { system, anomaly, .. } = &self.notice;
        let term = self.term();
        let mut statement = self.wording().statement(anomaly);
        statement.extend(self.caveat.map(|caveat| format!(" {caveat}")));

        let in_system = self.run.titles.get(*system).map(|title| format!(" ({title})")).unwrap_or_default();
        let lead_in = if self.is_paused {
            format!("[{}](term:{}){in_system}:", capitalised(term.text.to_owned()), term.id)
        } else if anomaly.kind.is_failure() {
            // The statement of a failure already names it.
            format!("Earlier{in_system}:")
        } else {
            format!("Earlier, a [{}](term:{}){in_system}:", term.text, term.id)
        };

        html! {
            <>
                <p class="say" data-unspoken={self.is_repeat.then_some("")}>
                    <b>{ with_terms(&lead_in) }</b>{ " " }{ with_terms(&statement) }
                </p>
                <p class="hidden-name" hidden={!self.has_paused_run()}>{ "The run is paused." }</p>
            </>
        }
    }
}

fn resume_button(playhead: &Playhead, is_shown: bool) -> Html {
    let playhead = playhead.clone();
    let onclick = Callback::from(move |_| {
        playhead.toggle();
        browser::focus(".player .play");
    });
    html! { <button type="button" hidden={!is_shown} {onclick}>{ "Keep playing" }</button> }
}

pub fn pause_switch(playhead: &Playhead) -> Html {
    let playhead = playhead.clone();
    let onchange = Callback::from(move |_: Event| {
        PAUSES_AT_ANOMALIES.set(!PAUSES_AT_ANOMALIES.get());
        playhead.redraw();
    });

    html! {
        <label class="check why-pausing" data-unspoken="">
            <input type="checkbox" checked={PAUSES_AT_ANOMALIES.get()} {onchange} />{ PAUSE_LABEL }
        </label>
    }
}
