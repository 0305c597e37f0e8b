//! Play's run in three acts. It is a finite scenario with its own `bubbles`, `caption` and `timeline`.

mod bubbles;
mod caption;
pub mod score;
mod timeline;

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::{MessageHop, TimeSeries};
use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::history::Operation;
use faultline_model::units::tick::Tick;

use self::score::Score;
use self::timeline::ActTimeline;
use super::SideRun;
use super::register::is_shown;
use crate::picture::layout::acts_layout;
use crate::settings::{Act, CapConfig, Schedule, Side, Split};

/// What one system did in the three acts.
pub struct PlayedActs {
    side: Side,
    nodes: u8,
    split: Split,
    schedule: Schedule,
    score: Score,
    facts: Rc<RunFacts>,
}

impl PlayedActs {
    pub fn new(config: &CapConfig, (split, schedule): (Split, Schedule), run: &SideRun, facts: Rc<RunFacts>) -> Self {
        PlayedActs { side: run.side, nodes: config.nodes, split, schedule, score: Score::new(run, schedule), facts }
    }

    /// Returns the requests of the act at a time that have begun by then.
    fn requests_so_far(&self, at: Tick) -> impl DoubleEndedIterator<Item = &Operation> {
        let start = self.schedule.start(self.schedule.act_at(at));
        self.facts.operations().iter().filter(move |operation| (start..=at).contains(&operation.invoked))
    }

    /// Returns how many servers a request needs, if its own is not enough.
    fn n_needed(&self, request: &Operation) -> Option<u8> {
        match self.side {
            Side::Cp => Some(self.nodes / 2 + 1),
            Side::Ca if request.command.is_write() => Some(self.nodes),
            _ => None,
        }
    }

    /// Returns whether most servers are on a client's side of the fault line.
    fn is_with_majority(&self, client: u8) -> bool {
        2 * self.split.side_of(client, self.nodes).len() > self.nodes.into()
    }

    /// Returns the times at which an act, a request or a loss begins or ends, in order.
    fn milestones(&self) -> Vec<Tick> {
        let acts = Act::ALL.into_iter().filter(|act| *act <= self.schedule.last_act);
        let mut times: Vec<Tick> = acts.flat_map(|act| [self.schedule.start(act), self.schedule.rest(act)]).collect();
        times.extend(self.facts.operations().iter().flat_map(|it| it.returned.into_iter().chain([it.invoked])));
        times.extend(self.facts.anomalies().iter().map(|anomaly| anomaly.at));

        times.sort_unstable();
        times.dedup();
        times
    }

    /// Makes the run of a single system play as three acts.
    pub fn stage(self, finite: &mut FiniteRun, is_narrow: bool) {
        finite.layouts = vec![Rc::new(acts_layout(self.split, self.nodes, is_narrow, None))];
        finite.rows = Rc::default();

        let panel = finite.panel_mut(0);
        panel.layouts = TimeSeries::default();
        panel.speech = bubbles::bubbles(&self, panel);

        // A server retries its hints for as long as the partition lasts, so they would never let an act come to rest.
        let is_retry =
            |hop: &MessageHop| hop.lost.is_some() && !panel.requests.has_pending_throughout(hop.sent, hop.sent);
        panel.hops = panel.hops.iter().filter(|hop| is_shown(hop, self.side) && !is_retry(hop)).cloned().collect();

        finite.timeline = Rc::new(ActTimeline::new(self.schedule, self.milestones(), finite.run.model.clone()));
        finite.caption = Rc::new(move |instant| caption::caption(&self, instant.at));
    }
}
