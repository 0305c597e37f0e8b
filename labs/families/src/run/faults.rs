//! The faults of a run over time, which all three designs share.

use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, HoldTarget, Links, Step};
use faultline_model::sim::trace::{Event, EventKind};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::TimeSeries;

use crate::settings::SITES;

/// A flag for each sending and each receiving server.
type LinkFlags = [[bool; 3]; 3];

/// The faults at one time, and the traces of earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Faults {
    is_down: [bool; 3],
    was_down: [bool; 3],
    is_slow: [bool; 3],
    was_cut_off: [bool; 3],
    cut: LinkFlags,
    was_cut: LinkFlags,
    held: LinkFlags,
}

/// The most important thing to say about a data centre.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SiteState {
    Down,
    CutOff,
    CutFrom(u8),
    /// Messages to it are slow or held.
    Lagging,
    Restarted,
    Reconnected,
    Normal,
}

impl Faults {
    /// Returns the faults after each step of a run.
    pub fn over_time(events: &[Event], steps: &[Step]) -> TimeSeries<Faults> {
        let mut series = TimeSeries::default();
        let mut faults = Faults::default();
        for event in events {
            if let EventKind::Step(step) = event.kind {
                faults.apply(&steps[usize::from(step)].action);
                series.push(event.at, faults);
            }
        }
        series
    }

    pub fn is_down(&self, server: u8) -> bool {
        self.is_down[usize::from(server)]
    }

    /// Returns whether messages between two servers are dropped in either direction.
    pub fn is_cut(&self, one: u8, other: u8) -> bool {
        either_way(&self.cut, one, other)
    }

    /// Returns whether the link between two servers is cut, or has been.
    pub fn was_cut(&self, one: u8, other: u8) -> bool {
        either_way(&self.was_cut, one, other)
    }

    pub fn is_partitioned(&self) -> bool {
        self.cut != LinkFlags::default()
    }

    pub fn site(&self, server: u8) -> SiteState {
        let index = usize::from(server);
        let unreachable = (0..SITES).find(|peer| self.is_cut(server, *peer) && !self.is_cut_off(*peer));
        if self.is_down[index] {
            SiteState::Down
        } else if self.is_cut_off(server) {
            SiteState::CutOff
        } else if let Some(peer) = unreachable {
            SiteState::CutFrom(peer)
        } else if self.is_slow[index] || self.held.iter().any(|to| to[index]) {
            SiteState::Lagging
        } else if self.was_down[index] {
            SiteState::Restarted
        } else if self.was_cut_off[index] {
            SiteState::Reconnected
        } else {
            SiteState::Normal
        }
    }

    fn is_cut_off(&self, server: u8) -> bool {
        (0..SITES).all(|peer| peer == server || self.is_cut(server, peer))
    }

    fn apply(&mut self, action: &Action) {
        match *action {
            Action::Crash(server @ ..SITES) => self.is_down[usize::from(server)] = true,
            Action::Restart(server @ ..SITES) => self.is_down[usize::from(server)] = false,
            Action::Slow(server @ ..SITES, by) => self.is_slow[usize::from(server)] = by > Tick::ZERO,
            Action::Partition(ref links) => {
                set(&mut self.cut, links, true);
                set(&mut self.was_cut, links, true);
            }
            Action::Heal(Some(ref links)) => set(&mut self.cut, links, false),
            Action::Heal(None) => self.cut = LinkFlags::default(),
            Action::Hold(HoldTarget::Links(ref links)) => set(&mut self.held, links, true),
            Action::Release(Some(HoldTarget::Links(ref links))) => set(&mut self.held, links, false),
            Action::Release(None) => self.held = LinkFlags::default(),
            _ => {}
        }
        for server in 0..SITES {
            self.was_cut_off[usize::from(server)] |= self.is_cut_off(server);
            self.was_down[usize::from(server)] |= self.is_down(server);
        }
    }
}

fn either_way(flags: &LinkFlags, one: u8, other: u8) -> bool {
    let one = usize::from(one);
    let other = usize::from(other);
    flags[one][other] || flags[other][one]
}

fn set(flags: &mut LinkFlags, links: &Links, value: bool) {
    for_each_link(links, &mut |from, to| {
        if let (Endpoint::Replica(from @ ..SITES), Endpoint::Replica(to @ ..SITES)) = (from, to) {
            flags[usize::from(from)][usize::from(to)] = value && from != to;
        }
    });
}
