//! The reruns of a simulator lab's scenario, for "Why?".

use faultline_model::explain::{is_fault, without_fault};
use faultline_model::fault_state::FaultState;
use faultline_model::ids::Endpoint;
use faultline_model::network::for_each_link;
use faultline_model::scenario::{AT_MAX, Action, HoldTarget, Links, Step, ms};
use faultline_model::tick::Tick;

use super::live_params::config_at;
use super::scenario::{Scenario, SimConfig};
use crate::lab_kit::why::{Fault, Rerun};
use crate::ui::format::join_words;
use crate::viz::names::Names;

impl<C: SimConfig> Rerun for C {
    fn is_live(&self) -> bool {
        self.scenario().live.until.is_some()
    }

    fn faults(&self, names: Names) -> Vec<Fault> {
        let steps = &self.scenario().steps;
        let owner = if self.is_live() { "your" } else { "the" };
        let faults: Vec<&Step> = steps.iter().filter(|step| is_fault(&step.deed)).collect();
        let n_cuts = faults.iter().filter(|step| matches!(step.deed, Action::Partition(_))).count();
        let naming = Naming { names, owner, n_servers: self.n_replicas(), has_several_cuts: n_cuts > 1 };
        let fault = |step: &&Step| {
            let name = naming.name(&step.deed);
            let is_ambiguous = faults.iter().filter(|other| naming.name(&other.deed) == name).count() > 1;
            let name = if is_ambiguous { format!("{name} at {}\u{a0}ms", ms(step.at)) } else { name };
            Fault { at: step.at, notation: step.to_string(), name }
        };
        faults.iter().map(fault).collect()
    }

    fn without_fault(&self, index: usize) -> C {
        edited(self, |scenario| {
            let mut faults = scenario.steps.iter().enumerate().filter(|(_, step)| is_fault(&step.deed));
            if let Some((index, _)) = faults.nth(index) {
                scenario.steps = without_fault(&scenario.steps, index);
            }
        })
    }

    fn without_faults(&self) -> C {
        edited(self, |scenario| scenario.steps.retain(|step| matches!(step.deed, Action::Ask(_))))
    }

    fn without_moves_after(&self, at: Tick) -> C {
        edited(self, |scenario| {
            if scenario.live.until.is_some() {
                scenario.steps.retain(|step| step.at <= at);
                scenario.live.changes.retain(|change| change.at <= at);
            }
        })
    }

    fn with_moves_delayed(&self, delay: Tick) -> C {
        let later = |at: &mut Tick| *at = (*at + delay).min(AT_MAX);
        edited(self, |scenario| {
            // A script's faults are timed to fit its requests, so they stay.
            let is_live = scenario.live.until.is_some();
            if is_live {
                for step in &mut scenario.steps {
                    later(&mut step.at);
                    step.repeat.iter_mut().for_each(|repeat| later(&mut repeat.until));
                }
            }
            scenario.live.changes.iter_mut().for_each(|change| later(&mut change.at));
        })
    }

    fn with_seed_offset(&self, offset: u64) -> C {
        edited(self, |scenario| scenario.seed = scenario.seed.wrapping_add(offset))
    }

    fn with_setting(&self, key: &str, value: &str) -> Option<C> {
        let mut changed = edited(self, |scenario| scenario.live.changes.retain(|change| change.key != key));
        C::SETTINGS.iter().find(|setting| setting.key == key)?.value.read(&mut changed, value).ok()?;
        Some(changed)
    }

    fn paused_at(&self, end: Tick) -> C {
        let end = end.min(AT_MAX);
        edited(self, |scenario| {
            scenario.live.until = scenario.live.until.and(Some(end));
            scenario.at = Some(end);
        })
    }

    fn in_force(&self, at: Tick) -> C {
        config_at(self, at)
    }
}

fn edited<C: SimConfig>(config: &C, edit: impl FnOnce(&mut Scenario)) -> C {
    let mut config = config.clone();
    edit(config.scenario_mut());
    config
}

/// Names the faults of one run.
struct Naming {
    names: Names,
    /// `your` or `the`.
    owner: &'static str,
    n_servers: u8,
    has_several_cuts: bool,
}

impl Naming {
    fn name(&self, fault: &Action) -> String {
        let of = |server: &u8, noun: &str| format!("{}’s {noun}", self.names.server(*server));
        match fault {
            Action::Crash(server) => of(server, "crash"),
            Action::Stand(server) => of(server, "early election"),
            Action::Slow(server, _) => of(server, "slowness"),
            Action::Skew(server, _) => of(server, "clock skew"),
            Action::Partition(_) if FaultState::after([fault]).is_partitioned(self.n_servers) => {
                format!("{} partition", self.owner)
            }
            Action::Partition(links) => self.cut(links),
            Action::Hold(HoldTarget::Links(links)) => match self.ends(links) {
                Some([one, other]) => format!("the delay between {one} and {other}"),
                None => "the delayed messages".to_owned(),
            },
            Action::Hold(_) => "the delayed message".to_owned(),
            Action::Drop(_) => "the dropped message".to_owned(),
            _ => "the duplicated message".to_owned(),
        }
    }

    /// Names a cut. Its ends are named only to tell it from other cuts.
    fn cut(&self, links: &Links) -> String {
        let owner = self.owner;
        if !self.has_several_cuts {
            return format!("{owner} cut");
        }
        if let Some([one, other]) = self.ends(links) {
            return format!("{owner} cut between {one} and {other}");
        }

        match links {
            Links::Between(groups) if groups.len() == 2 => {
                format!("{owner} cut of {} from {}", self.group(&groups[0]), self.group(&groups[1]))
            }
            _ => format!("{owner} cut"),
        }
    }

    fn group(&self, ends: &[Endpoint]) -> String {
        join_words(&ends.iter().map(|end| self.names.name(*end)).collect::<Vec<_>>(), "and")
    }

    /// Names the ends of a single link.
    fn ends(&self, links: &Links) -> Option<[String; 2]> {
        let mut all: Vec<[Endpoint; 2]> = Vec::new();
        for_each_link(links, &mut |from, to| all.push([from, to]));
        let [from, to] = *all.first()?;
        let is_single = all.iter().all(|link| *link == [from, to] || *link == [to, from]);
        is_single.then(|| [from, to].map(|end| self.names.name(end)))
    }
}
