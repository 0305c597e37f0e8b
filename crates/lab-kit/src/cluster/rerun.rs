//! The reruns of a simulator lab's scenario, for "Why?".

use faultline_model::analysis::explain::{is_fault, without_fault};
use faultline_model::analysis::fault_state::FaultState;
use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{AT_MAX, Action, HoldTarget, Links, Step, ms};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;
use faultline_viz::names::Names;

use crate::scenario::live_params::config_at;
use crate::scenario::{Scenario, SimConfig};
use crate::why::{Fault, Rerun};

/// The settings that disturb the network, each with its name as a fault.
const NETWORK_FAULTS: [(&str, &str); 2] = [("loss", "message loss"), ("dup", "message duplication")];

impl<C: SimConfig> Rerun for C {
    fn faults(&self, names: Names) -> Vec<Fault> {
        let steps = &self.scenario().steps;
        let owner = if self.is_live() { "your" } else { "the" };
        let faults: Vec<&Step> = steps.iter().filter(|step| is_fault(&step.action)).collect();
        let n_cuts = faults.iter().filter(|step| matches!(step.action, Action::Partition(_))).count();
        let naming = Naming { names, owner, n_servers: self.n_replicas(), has_several_cuts: n_cuts > 1 };
        let fault = |step: &&Step| {
            let name = naming.name(&step.action);
            let namesakes = || faults.iter().filter(|other| naming.name(&other.action) == name);
            let name = match step.action {
                // Several messages can be held at one time.
                Action::Hold(HoldTarget::Message(id)) | Action::Drop(id) | Action::Duplicate(id)
                    if namesakes().filter(|other| other.at == step.at).count() > 1 =>
                {
                    format!("{name} {id}")
                }
                _ if namesakes().count() > 1 => format!("{name} at {}\u{a0}ms", ms(step.at)),
                _ => name,
            };
            Fault { at: step.at, notation: step.to_string(), name }
        };
        faults.iter().map(fault).chain(network_faults(self).map(|(_, fault)| fault)).collect()
    }

    fn without_fault(&self, index: usize) -> C {
        let steps = &self.scenario().steps;
        let positions: Vec<usize> = (0..steps.len()).filter(|position| is_fault(&steps[*position].action)).collect();
        if let Some(position) = positions.get(index) {
            return edited(self, |scenario| scenario.steps = without_fault(steps, *position));
        }

        let key = network_faults(self).nth(index - positions.len()).map(|(key, _)| key);
        key.and_then(|key| self.with_setting(key, "0")).unwrap_or_else(|| self.clone())
    }

    fn without_faults(&self) -> C {
        let config = edited(self, |scenario| scenario.steps.retain(|step| matches!(step.action, Action::Request(_))));
        network_faults(self).fold(config, |config, (key, _)| config.with_setting(key, "0").unwrap_or(config))
    }

    fn without_moves_after(&self, at: Tick) -> C {
        edited(self, |scenario| {
            if scenario.live.until.is_some() {
                scenario.steps.retain(|step| step.at <= at);
                scenario.live.changes.retain(|change| change.at <= at);
            }
        })
    }

    fn without_requests_after(&self, at: Tick) -> C {
        let is_request = |step: &Step| matches!(step.action, Action::Request(_));
        edited(self, |scenario| {
            scenario.steps.retain(|step| !is_request(step) || step.at <= at);
            let repeats = scenario.steps.iter_mut().filter(|step| is_request(step)).flat_map(|step| &mut step.repeat);
            repeats.for_each(|repeat| repeat.until = repeat.until.min(at));
        })
    }

    fn move_times(&self) -> Vec<Tick> {
        let Scenario { steps, live, .. } = self.scenario();
        let steps = steps.iter().filter(|_| self.is_live()).map(|step| step.at);
        steps.chain(live.changes.iter().map(|change| change.at)).collect()
    }

    fn with_moves_at(&self, new_time: &dyn Fn(Tick) -> Tick) -> C {
        let retime = |at: &mut Tick| *at = new_time(*at).min(AT_MAX);
        edited(self, |scenario| {
            // A script's faults are timed to fit its requests, so they stay.
            let is_live = scenario.live.until.is_some();
            if is_live {
                for step in &mut scenario.steps {
                    retime(&mut step.at);
                    step.repeat.iter_mut().for_each(|repeat| retime(&mut repeat.until));
                }
            }
            scenario.live.changes.iter_mut().for_each(|change| retime(&mut change.at));
        })
    }

    fn with_seed_offset(&self, offset: u64) -> C {
        edited(self, |scenario| scenario.seed = scenario.seed.wrapping_add(offset))
    }

    fn with_setting(&self, key: &str, value: &str) -> Option<C> {
        let mut changed = edited(self, |scenario| scenario.live.changes.retain(|change| change.key != key));
        changed.set(key, value).then_some(changed)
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

/// Returns the network's faults that are switched on, each with its key.
fn network_faults<C: SimConfig>(config: &C) -> impl Iterator<Item = (&'static str, Fault)> {
    NETWORK_FAULTS.into_iter().filter_map(|(key, name)| {
        let share = C::SETTINGS.iter().find(|setting| setting.key == key)?.value.write(config);
        let fault = Fault { at: Tick::ZERO, notation: format!("{key}={share}"), name: name.to_owned() };
        (share != "0").then_some((key, fault))
    })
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
            Action::ElectionTimeout(server) => of(server, "early election"),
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
