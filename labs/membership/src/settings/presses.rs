//! Turns a press in the picture into a step of the finite scenario.

use std::ops::Range;

use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::scenario::actions::forked;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_model::sim::scenario::{AT_MAX, Action, STEPS_MAX};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::link_between;

use super::MembershipConfig;
use crate::picture::focus::Focus;
use crate::run::observations::WatchVerdict;
use crate::run::record::ClusterRecord;

/// The effect of a press ends at a multiple of this, which keeps the times of later presses readable.
const GRID: Tick = Tick::from_millis(100);
/// How many probe intervals a press plays if it changes nothing.
const N_QUIET_INTERVALS: u64 = 3;

impl PressableConfig for MembershipConfig {
    type Press = Action;

    fn press(&mut self, action: &Action, at: Tick) -> Range<Tick> {
        let at = Tick(at.0.next_multiple_of(Tick::MILLISECOND.0));
        if self.scenario.steps.len() >= STEPS_MAX || at > AT_MAX {
            return at..at;
        }
        self.scenario.steps = forked(&self.scenario.steps, at, action.clone());
        let record = ClusterRecord::from_scenario(self);
        let actions = user_actions(self);
        let focus = Focus::new(&record, &actions, at);
        let quiet_end = at + Tick(N_QUIET_INTERVALS * self.interval.0);
        let end = agreement(focus).or_else(|| probe_over(action, focus)).unwrap_or(quiet_end);
        at..Tick((end.0 + 1).next_multiple_of(GRID.0)).min(record.end).max(at)
    }
}

/// Returns when the observers next agree that the subject is alive or dead, after one has changed its mind. If they
/// never do, returns the last change.
fn agreement(focus: Focus) -> Option<Tick> {
    let changes = focus.record.views.changes.iter();
    let mut times = changes.filter(|change| change.about == focus.subject && change.at > focus.at).map(|it| it.at);
    let is_agreed = |at: &Tick| {
        let tally = focus.moved_to(*at).tally();
        tally.count == tally.total && tally.verdict != WatchVerdict::Suspected
    };
    times.clone().find(is_agreed).or_else(|| times.next_back())
}

/// Returns the end of the next probe that uses the link which `action` cuts or repairs.
fn probe_over(action: &Action, focus: Focus) -> Option<Tick> {
    let (Action::Partition(link) | Action::Heal(Some(link))) = action else { return None };
    let mut later = focus.record.probes.iter().filter(|probe| probe.start >= focus.at && probe.about == focus.subject);
    let probe = later.find(|probe| link_between([probe.by.min(probe.about), probe.by.max(probe.about)]) == *link)?;
    probe.legs.iter().map(|(_, hop)| hop.end()).chain([probe.end]).max()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::picture::captions::caption;

    /// Returns the caption at the end of each press's effect.
    fn captions_after(presses: &[Action]) -> Vec<String> {
        let mut config: MembershipConfig = scene::parse("servers=6&do=");
        let mut at = Tick::SECOND;
        let press = |action| {
            at = config.press(action, at).end;
            let record = ClusterRecord::from_scenario(&config);
            caption(Focus::new(&record, &user_actions(&config), at))
        };
        presses.iter().map(press).collect()
    }

    #[test]
    fn a_press_plays_until_its_effect_shows() {
        let captions = captions_after(&[Action::Crash(1), Action::Restart(1), Action::Partition(link_between([1, 4]))]);
        assert!(captions[0].starts_with("All running servers had declared B dead"), "{captions:?}");
        assert!(captions[1].ends_with("B is alive."), "{captions:?}");
        assert!(captions[2].starts_with("E asked ") && captions[2].ends_with("got an ack in time."), "{captions:?}");
    }
}
