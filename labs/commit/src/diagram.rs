//! The space-time diagram of one run: three lifelines, the messages between them, and each bank's lock.
//!
//! Time is not to scale. Each kind of event has a fixed place, so that moving the crash moves nothing else.

use faultline_model::topics::two_phase_commit::Participant::{A, B};
use faultline_model::topics::two_phase_commit::{CommitEvent, Decision, Execution, Participant, STEPS, Step, Verdict};
use faultline_ui::icon;
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::shapes::{
    SMALL, Tone, arrow, chip, circle, disc, lines, pressable, rounded_rect, server_box_with_overshoot, straight,
    stroke, text, toned_glyph,
};
use yew::prelude::*;

use super::strings;
use super::view_model::{Reveal, shown_events};

// Times, as x coordinates of the wide picture. Pairs are for A and B.
const START: i32 = 88;
/// The crash points: one before each step, and one after the last.
const CRASHES: [i32; 6] = [104, 178, 252, 340, 400, 460];
const PREPARED: [i32; 2] = [141, 215];
const LOGGED: i32 = 296;
const TOLD: [i32; 2] = [386, 446];
const TAKEOVER: i32 = 504;
const TIMEOUT: i32 = 506;
const ANSWERED: i32 = 520;
const RECOVERY: i32 = 554;
/// The time that the decision of a replica or a restarted coordinator takes to reach a bank.
const RESOLVING: i32 = 14;
const END: i32 = 580;

/// The length of a span of time in the upright picture, in per cent of that in the wide one.
const UPRIGHT_SCALE: i32 = 47;

/// The number of coins that stand for the payments that wait for a lock.
const N_COINS: i32 = 5;

/// The direction of time: to the right, or downwards on a phone.
#[derive(Clone, Copy)]
pub struct Frame {
    pub is_upright: bool,
}

impl Frame {
    pub const UPRIGHT: Frame = Frame { is_upright: true };
    /// The size of an upright diagram without the verdicts beside it.
    pub const UPRIGHT_SIZE: [i32; 2] = [300, 300];

    /// Returns the position of a time on a lane: -100 for bank A, 0 for the coordinator and 100 for bank B.
    pub fn at(self, time: i32, lane: i32) -> [i32; 2] {
        if self.is_upright {
            [150 + lane * 106 / 100, 43 + (time - CRASHES[0]) * UPRIGHT_SCALE / 100]
        } else {
            [time, 138 + lane * 88 / 100]
        }
    }

    /// Returns the position of a crash point on the coordinator's lane.
    pub fn crash_point(self, crash: Option<usize>) -> [i32; 2] {
        self.at(time_of(crash), 0)
    }

    /// Returns the first value in a wide picture, and the second in an upright one.
    pub fn pick<T>(self, wide: T, upright: T) -> T {
        if self.is_upright { upright } else { wide }
    }

    /// Returns the time from a PREPARE's arrival to the lock, and from there to the vote. It keeps their names apart.
    fn locking_time(self) -> i32 {
        self.pick(5, 16)
    }

    fn line(self, class: &'static str, [from, to]: [i32; 2], lane: i32, tone: Tone) -> Html {
        let [x0, y0] = self.at(from, lane);
        let [x1, y1] = self.at(to, lane);
        stroke(class, format!("M{x0} {y0}L{x1} {y1}"), tone)
    }
}

fn time_of(crash: Option<usize>) -> i32 {
    CRASHES[crash.unwrap_or(STEPS.len())]
}

fn lane(bank: Participant) -> i32 {
    if bank == A { -100 } else { 100 }
}

/// The times and lanes at which a message is sent and received.
#[derive(Clone, Copy)]
struct Route {
    times: [i32; 2],
    lanes: [i32; 2],
}

impl Route {
    fn prepare(bank: Participant, frame: Frame) -> Route {
        Route { times: [-30, -frame.locking_time()].map(|by| PREPARED[bank as usize] + by), lanes: [0, lane(bank)] }
    }

    fn vote(bank: Participant, frame: Frame) -> Route {
        Route { times: [frame.locking_time(), 30].map(|by| PREPARED[bank as usize] + by), lanes: [lane(bank), 0] }
    }

    fn tell(bank: Participant) -> Route {
        Route { times: [-30, 0].map(|by| TOLD[bank as usize] + by), lanes: [0, lane(bank)] }
    }

    /// Returns the position that is `percent` of the way from sender to receiver.
    fn along(self, frame: Frame, percent: i32) -> [i32; 2] {
        let between = |[from, to]: [i32; 2]| from + (to - from) * percent / 100;
        frame.at(between(self.times), between(self.lanes))
    }

    fn arrow(self, frame: Frame, class: &'static str, tone: Tone) -> Html {
        // The arrow stops short of the symbol on the receiver's lane.
        let gap = 1_300 / (self.lanes[1] - self.lanes[0]).abs();
        arrow(class, straight(self.along(frame, gap / 2), self.along(frame, 100 - gap)), tone)
    }
}

/// Renders a message's name.
fn pill([x, y]: [i32; 2], tone: Tone, label: &str) -> Html {
    let width = label.len() as i32 * 7 + 9;
    html! {
        <g class={tone.class()}>
            { rounded_rect(tone, [x - width / 2, y - 9], [width, 18], 9) }
            { lines("toned", [x, y], SMALL, label) }
        </g>
    }
}

/// One run, and how much of it to draw.
pub struct Diagram<'a> {
    pub frame: Frame,
    pub run: &'a Execution,
    pub reveal: Reveal,
    pub is_view_of_b: bool,
}

impl Diagram<'_> {
    /// Renders everything but the crash. With `on_vote`, bank B's vote is a button.
    pub fn render(&self, on_vote: Option<&Callback<()>>) -> Html {
        let unseen = self.is_view_of_b.then_some("faded");
        html! {
            <>
                { self.names() }
                <g class={unseen}>{ self.coordinator() }{ self.bank(A) }</g>
                { self.bank(B) }
                <g>{ self.event_layer(true, on_vote) }</g>
                <g class={unseen}>
                    <g>{ self.event_layer(false, on_vote) }</g>
                    { self.ending(A) }
                    { for (!self.frame.is_upright).then(|| self.ana()) }
                </g>
                { self.ending(B) }
            </>
        }
    }

    /// Renders either the events that bank B sees, or the others.
    fn event_layer(&self, is_seen_by_b: bool, on_vote: Option<&Callback<()>>) -> Html {
        let events = self.events().iter().filter(|event| event.involves(B) == is_seen_by_b);
        // Latest first, so that a recovery covers the start of its messages.
        events.rev().map(|event| self.event(*event, on_vote)).collect()
    }

    fn events(&self) -> &[CommitEvent] {
        shown_events(self.run, self.reveal)
    }

    fn names(&self) -> Html {
        let name = |(name, lane): (&str, i32)| {
            let at = self.frame.pick(self.frame.at(44, lane), [self.frame.at(0, lane)[0], 15]);
            html! { <g class="server">{ server_box_with_overshoot(at, [76, 24], 2) }{ lines("", at, 13, name) }</g> }
        };
        [("Bank A", lane(A)), ("Coordinator", 0), ("Bank B", lane(B))].into_iter().map(name).collect()
    }

    /// Renders the coordinator's lifeline, and in dashes the steps that the crash has prevented.
    fn coordinator(&self) -> Html {
        let frame = self.frame;
        let crash = self.run.crash();
        let down_from = crash.map_or(END, |_| time_of(crash));
        let prevented = |step: &Step| match *step {
            Step::Prepare(bank) => Route::prepare(bank, frame).arrow(frame, "dashed thin unsent", Tone::Ghost),
            Step::Decide => self.log_record(Tone::Ghost, "empty"),
            Step::Tell(bank) => Route::tell(bank).arrow(frame, "dashed thin unsent", Tone::Ghost),
        };
        html! {
            <g>
                { frame.line("", [START, down_from], 0, Tone::Ink) }
                { frame.line("dashed thin", [down_from, END], 0, Tone::Ghost) }
                <g>{ for STEPS[crash.unwrap_or(STEPS.len())..].iter().map(prevented) }</g>
            </g>
        }
    }

    fn log_record(&self, tone: Tone, record: &str) -> Html {
        let (size, gap) = self.frame.pick(([46, 32], '\n'), ([80, 16], ' '));
        chip(self.frame.at(LOGGED, 0), size, tone, SMALL, &format!("log:{gap}{record}"))
    }

    /// Returns when a bank decides alone: before its peer asks it, and after a replica has taken over.
    fn timeout(&self) -> i32 {
        let is_asked = self.events().iter().any(|event| matches!(event, CommitEvent::AskPeer { .. }));
        match (is_asked, self.has_takeover()) {
            (true, _) => TOLD[1],
            (_, true) => RECOVERY,
            _ => TIMEOUT,
        }
    }

    /// Returns when the coordinator's work resumes. A replica beats the banks' timeouts, and a restart does not.
    fn recovery(&self) -> i32 {
        if self.has_takeover() { TAKEOVER } else { RECOVERY }
    }

    fn has_takeover(&self) -> bool {
        self.events().iter().any(|event| matches!(event, CommitEvent::TakeOver(_)))
    }

    /// Returns when and how a bank settles the transaction, among the events that are shown.
    fn settlement(&self, bank: Participant) -> Option<(i32, Decision)> {
        self.events().iter().find_map(|event| match *event {
            CommitEvent::Vote { from, is_yes: false } if from == bank => {
                Some((PREPARED[bank as usize], Decision::Abort))
            }
            CommitEvent::Tell(to, decision) if to == bank => Some((TOLD[bank as usize], decision)),
            CommitEvent::Timeout(own, decision) if own == bank => Some((self.timeout(), decision)),
            CommitEvent::AskPeer { from, answer } if from == bank => Some((ANSWERED, answer?)),
            CommitEvent::Resolve(to, decision) if to == bank => Some((self.recovery() + RESOLVING, decision)),
            _ => None,
        })
    }

    /// Renders a bank's lifeline, with the time for which it is in doubt.
    fn bank(&self, bank: Participant) -> Html {
        let lifeline = self.frame.line("", [START, END], lane(bank), Tone::Ink);
        let has_voted_yes = self.events().contains(&CommitEvent::Vote { from: bank, is_yes: true });
        if !has_voted_yes {
            return html! { <g>{ lifeline }</g> };
        }

        let from = PREPARED[bank as usize];
        let last_shown = if self.reveal == Reveal::Everything { END - 6 } else { time_of(self.run.crash()) };
        let until = self.settlement(bank).map_or(last_shown, |(time, _)| time);

        let [x, y] = self.frame.at(from, lane(bank));
        html! {
            <g>
                { self.frame.line("locked", [from, until], lane(bank), Tone::Lit) }
                { lifeline }
                { disc([x, y], 12, Tone::Lit) }
                <path class="shackle" d={format!("M{} {}v-3a4 4 0 0 1 8 0v3", x - 4, y - 2)} />
                <path class="padlock" d={format!("M{} {}h12v9h-12z", x - 6, y - 2)} />
                { self.in_doubt_note(from, bank) }
            </g>
        }
    }

    fn in_doubt_note(&self, time: i32, bank: Participant) -> Html {
        let [x, y] = self.beside(time, bank);
        if !self.frame.is_upright {
            return text("start doubt haloed", [x - 12, y + 4], SMALL, "in doubt: account locked");
        }

        html! {
            <g transform={format!("translate({} {}) rotate(90)", x - 4, y + 16)}>
                { text("start doubt haloed", [0, 0], SMALL, "in doubt: locked") }
            </g>
        }
    }

    /// Returns a position on the outer side of a bank's lane.
    fn beside(&self, time: i32, bank: Participant) -> [i32; 2] {
        self.frame.at(time, lane(bank) * self.frame.pick(127, 120) / 100)
    }

    fn event(&self, event: CommitEvent, on_vote: Option<&Callback<()>>) -> Html {
        match event {
            CommitEvent::Prepare(to) => {
                self.message(Route::prepare(to, self.frame), self.frame.pick(42, 52), "PREPARE")
            }
            CommitEvent::Vote { from: A, is_yes } => self.vote(A, is_yes, None),
            CommitEvent::Vote { from: B, is_yes } => self.vote(B, is_yes, on_vote),
            CommitEvent::Log(decision) => self.log_record(Tone::Pen, strings::verb(decision)),
            CommitEvent::Tell(to, decision) => {
                self.message(Route::tell(to), self.frame.pick(46, 52), strings::message(decision))
            }
            CommitEvent::AskPeer { from, answer } => self.peer_exchange(from, answer),
            CommitEvent::TakeOver(_) => self.recovery_chip("a replica\ntakes over"),
            CommitEvent::Restart(_) if self.has_logged() => self.recovery_chip("restarts,\nreads log"),
            CommitEvent::Restart(decision) => {
                self.recovery_chip(&format!("restarts,\nlogs {}", strings::verb(decision)))
            }
            CommitEvent::Resolve(to, decision) => {
                let route = Route { times: [self.recovery(), self.recovery() + RESOLVING], lanes: [0, lane(to)] };
                self.message(route, 56, strings::message(decision))
            }
            _ => Html::default(),
        }
    }

    fn has_logged(&self) -> bool {
        self.events().iter().any(|event| matches!(event, CommitEvent::Log(_)))
    }

    /// Renders a bank's question to its peer, and the reply.
    fn peer_exchange(&self, from: Participant, answer: Option<Decision>) -> Html {
        let question = Route { times: [472, 490], lanes: [lane(from), lane(from.peer())] };
        let reply = Route { times: [502, ANSWERED], lanes: [lane(from.peer()), lane(from)] };
        let answer = answer.map_or("IN DOUBT", strings::message);
        html! { <>{ self.message(question, 17, "ASK") }{ self.message(reply, 66, answer) }</> }
    }

    fn recovery_chip(&self, label: &str) -> Html {
        let at = self.frame.at(self.recovery() + self.frame.pick(0, RESOLVING), 0);
        chip(at, [64, self.frame.pick(32, 30)], Tone::Ink, SMALL, label)
    }

    /// Renders a message with its name `percent` of the way along. The coordinator's messages are blue.
    fn message(&self, route: Route, percent: i32, name: &str) -> Html {
        let (line, label) = if route.lanes[0] == 0 { (Tone::Pen, Tone::Wash) } else { (Tone::Grey, Tone::Plain) };
        html! { <g>{ route.arrow(self.frame, "", line) }{ pill(route.along(self.frame, percent), label, name) }</g> }
    }

    fn vote(&self, from: Participant, is_yes: bool, on_press: Option<&Callback<()>>) -> Html {
        let route = Route::vote(from, self.frame);
        let name = if is_yes { "YES" } else { "NO" };
        let Some(on_press) = on_press else { return self.message(route, 30, name) };
        let at = route.along(self.frame, 30);
        let label = html! { <>{ circle("touch-target", at, 16) }{ pill(at, Tone::Ink, name) }</> };
        let vote = pressable(vote_button(name), None, on_press.clone(), label);
        html! { <g>{ route.arrow(self.frame, "", Tone::Grey) }{ vote }</g> }
    }

    /// Renders how a bank's run ends: the moment at which it settles or the payments that wait, and its final state.
    fn ending(&self, bank: Participant) -> Html {
        let moment = match self.settlement(bank) {
            Some((time, decision)) => self.settlement_mark(bank, time, decision),
            None if self.reveal == Reveal::Everything && !self.frame.is_upright => self.waiting_payments(bank),
            None => Html::default(),
        };

        let (state, tone) = self.final_state(bank);
        let state = if self.frame.is_upright {
            let x = if bank == A { 72 } else { 228 };
            chip([x, 289], [136, 20], tone, 13, &state.replace('\n', ": "))
        } else {
            chip(self.frame.at(636, lane(bank)), [88, 40], tone, 13, state)
        };

        html! { <g><g>{ moment }</g>{ state }</g> }
    }

    fn settlement_mark(&self, bank: Participant, time: i32, decision: Decision) -> Html {
        let at = self.frame.at(time, lane(bank));
        if self.events().contains(&CommitEvent::Timeout(bank, decision)) {
            return chip(at, [58, 32], Tone::Ink, SMALL, &format!("timeout:\n{}", strings::verb(decision)));
        }

        match decision {
            Decision::Commit => html! { <>{ disc(at, 10, Tone::Wash) }{ toned_glyph(icon::TICK, at, Tone::Pen) }</> },
            Decision::Abort => html! { <>{ disc(at, 10, Tone::Ink) }{ toned_glyph(icon::CROSS, at, Tone::Ink) }</> },
        }
    }

    /// Returns the label of a bank's final state, and its tone.
    fn final_state(&self, bank: Participant) -> (&'static str, Tone) {
        if self.reveal != Reveal::Everything {
            return ("?", Tone::Ghost);
        }

        let unless_violated = |tone| if self.is_violated() { Tone::Bad } else { tone };
        match self.run.outcome(bank) {
            None => ("blocked\nstill locked", Tone::Lit),
            Some((Decision::Abort, _)) => ("aborted\nno change", unless_violated(Tone::Ink)),
            Some(_) if bank == A => ("committed\nAna −£80", unless_violated(Tone::Pen)),
            Some(_) => ("committed\nShop +£80", unless_violated(Tone::Pen)),
        }
    }

    fn waiting_payments(&self, bank: Participant) -> Html {
        let coin = |nth: i32| {
            let at = self.beside(END - 10 - nth * 19, bank);
            html! { <>{ disc(at, 8, Tone::Ink) }{ lines("", at, SMALL, "£") }</> }
        };
        let [x, y] = self.beside(END - 4 - N_COINS * 19, bank);
        let note = text("end soft haloed", [x, y + 4], SMALL, "payments wait");
        (0..N_COINS).map(coin).chain([note]).collect()
    }

    fn is_violated(&self) -> bool {
        matches!(self.run.verdict(), Verdict::NotAtomic | Verdict::AgainstLog(_))
    }

    fn ana(&self) -> Html {
        let expression = if self.reveal != Reveal::Everything {
            Expression::Calm
        } else if self.is_violated() {
            Expression::Bad
        } else if matches!(self.run.verdict(), Verdict::Agreed(Decision::Commit)) {
            Expression::Good
        } else {
            Expression::Calm
        };
        html! { <>{ avatar(0, [636, 130], ".6", expression) }{ text("", [636, 172], SMALL, "Ana") }</> }
    }
}

/// Returns the accessible name of bank B's vote in the picture.
fn vote_button(vote: &str) -> String {
    format!("Change bank B’s vote from {vote}")
}
