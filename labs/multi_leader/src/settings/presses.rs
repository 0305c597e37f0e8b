//! Turns a press in the picture into steps of the finite scenario.

use std::ops::Range;

use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::scenario::actions::forked;
use faultline_lab_kit::scenario::limit::Limit;
use faultline_model::sim::history::{Command, Value};
use faultline_model::sim::scenario::{Action, ClientRequest, STEPS_MAX};
use faultline_model::units::ids::ShortStr;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::cluster::actions::link_between;

use super::MultiConfig;
use crate::run::record::{RunRecord, items};

/// The key of the shopping cart.
pub const CART: &str = "cart";
/// The effect of a press ends at a multiple of this, which keeps the times of later presses readable.
const GRID: Tick = Tick::from_millis(10);
/// The most steps that one press adds.
const STEPS_PER_PRESS: usize = 2;

/// A press in the picture. Data centres are numbered from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CartPress {
    /// The client of a data centre adds an item to the cart, or removes it if it is there.
    Toggle(u8, &'static str),
    /// The client of a data centre replaces the siblings with their union.
    Merge(u8),
    /// Cuts the link between two data centres.
    Cut([u8; 2]),
    Repair([u8; 2]),
}

impl PressableConfig for MultiConfig {
    type Press = CartPress;

    fn press(&mut self, press: &CartPress, at: Tick) -> Range<Tick> {
        let at = Tick(at.0.next_multiple_of(Tick::MILLISECOND.0));
        if self.press_limit(at).is_some() {
            return at..at;
        }
        for action in self.actions_of(*press, at) {
            self.scenario.steps = forked(&self.scenario.steps, at, action);
        }
        let last_change = RunRecord::from_scenario(self).change_times().fold(at, Tick::max);
        at..Tick((last_change.0 + 1).next_multiple_of(GRID.0))
    }
}

impl MultiConfig {
    /// Returns the limit that leaves no room for the steps of one more press.
    pub fn press_limit(&self, at: Tick) -> Option<Limit> {
        let is_full = self.scenario.steps.len() + STEPS_PER_PRESS > STEPS_MAX;
        if is_full { Some(Limit::Steps) } else { Limit::of_time(at) }
    }

    fn actions_of(&self, press: CartPress, at: Tick) -> Vec<Action> {
        let link = |sites: [u8; 2]| link_between(sites.map(|site| self.leader(site)));
        match press {
            CartPress::Toggle(site, item) => self.requests(site, Some(parse_builtin(item)), at),
            CartPress::Merge(site) => self.requests(site, None, at),
            CartPress::Cut(sites) => vec![Action::Partition(link(sites))],
            CartPress::Repair(sites) => vec![Action::Heal(Some(link(sites)))],
        }
    }

    /// Returns the requests that leave a data centre with one cart, in which `toggled` has been added or removed.
    fn requests(&self, site: u8, toggled: Option<ShortStr>, at: Tick) -> Vec<Action> {
        let key = parse_builtin(CART);
        let record = RunRecord::from_scenario(self);
        let carts = record.values_of(self.leader(site), key, at);
        let has_siblings = carts.len() > 1;
        let mut wanted: Vec<ShortStr> = carts.iter().flat_map(|cart| items(&cart.value)).copied().collect();
        let request =
            |command| Action::Request(ClientRequest { client: site, replica: None, key, action: Some(command) });
        match toggled {
            Some(item) if wanted.contains(&item) => wanted.retain(|other| *other != item),
            Some(item) if !has_siblings => return vec![request(Command::Add(item))],
            _ => wanted.extend(toggled),
        }
        // A write replaces only those siblings that its client has read.
        let read = has_siblings.then_some(Command::Read);
        read.into_iter().chain([Command::Write(Value::union(&[], &wanted))]).map(request).collect()
    }
}
