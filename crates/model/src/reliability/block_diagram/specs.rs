//! Map from component name to availability spec.

use std::collections::BTreeMap;

use super::{Name, Rating, Spec};
use crate::units::calendar::Calendar;
use crate::units::tick::Tick;

/// Map from component name to [`Spec`], sorted by name.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Specs(BTreeMap<Name, Entry>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Entry {
    /// What was entered.
    rating: Rating,
    /// The availability that follows from the rating.
    spec: Spec,
    is_standby: bool,
}

impl Specs {
    /// Creates an empty map.
    pub fn new() -> Specs {
        Specs::default()
    }

    /// Iterates over names and specs, sorted by name.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Name, &Spec)> {
        self.0.iter().map(|(name, entry)| (name, &entry.spec))
    }

    /// Iterates over the specs, sorted by name.
    pub fn values(&self) -> impl ExactSizeIterator<Item = &Spec> {
        self.0.values().map(|entry| &entry.spec)
    }

    /// Returns the spec for `name`.
    pub fn get(&self, name: &Name) -> Option<&Spec> {
        self.0.get(name).map(|entry| &entry.spec)
    }

    /// Returns whether `name` has a spec.
    pub fn contains_key(&self, name: &Name) -> bool {
        self.0.contains_key(name)
    }

    /// Sets the spec for `name`, replacing any previous one.
    pub fn insert(&mut self, name: Name, spec: Spec) {
        self.rate(name, Rating::Spec(spec));
    }

    /// Returns what was entered for `name`.
    pub(super) fn rating(&self, name: &Name) -> Option<&Rating> {
        self.0.get(name).map(|entry| &entry.rating)
    }

    /// Sets the rating for `name`, and the spec that it gives with an hour to repair and the average calendar.
    pub(super) fn rate(&mut self, name: Name, rating: Rating) {
        let spec = rating.to_spec(Tick::HOUR, Calendar::Average);
        let is_standby = self.is_standby(&name);
        self.0.insert(name, Entry { rating, spec, is_standby });
    }

    /// Derives every spec from its rating again.
    pub(super) fn resolve(&mut self, default_mttr: Tick, calendar: Calendar) {
        self.0.values_mut().for_each(|entry| entry.spec = entry.rating.to_spec(default_mttr, calendar));
    }

    /// Returns whether the replicas of `name` are in cold standby.
    pub(super) fn is_standby(&self, name: &Name) -> bool {
        self.0.get(name).is_some_and(|entry| entry.is_standby)
    }

    pub(super) fn set_standby(&mut self, name: &Name, is_standby: bool) {
        if let Some(entry) = self.0.get_mut(name) {
            entry.is_standby = is_standby;
        }
    }

    /// Moves everything known about a component to an unused name. Returns whether there is such a component.
    pub(super) fn rename(&mut self, from: &Name, to: &Name) -> bool {
        let Some(entry) = self.0.remove(from) else { return false };
        self.0.insert(to.clone(), entry);
        true
    }

    /// Removes `name` and returns its spec.
    pub fn remove(&mut self, name: &Name) -> Option<Spec> {
        self.0.remove(name).map(|entry| entry.spec)
    }

    /// Keeps these names only.
    pub(super) fn retain(&mut self, names: &[Name]) {
        self.0.retain(|name, _| names.contains(name));
    }
}

impl FromIterator<(Name, Spec)> for Specs {
    fn from_iter<T: IntoIterator<Item = (Name, Spec)>>(rows: T) -> Specs {
        let mut specs = Specs::new();
        rows.into_iter().for_each(|(name, spec)| specs.insert(name, spec));
        specs
    }
}

impl IntoIterator for Specs {
    type Item = (Name, Spec);
    type IntoIter = std::vec::IntoIter<(Name, Spec)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter().map(|(name, entry)| (name, entry.spec)).collect::<Vec<_>>().into_iter()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_sorted_and_unique() {
        let rows = [("b", "1%"), ("a", "2%"), ("c", "3%"), ("b", "4%")];
        let row = |(name, spec): (&str, &str)| (name.parse::<Name>().expect(name), spec.parse::<Spec>().expect(spec));
        let mut specs: Specs = rows.into_iter().map(row).collect();
        let text = |specs: &Specs| specs.iter().map(|(name, spec)| format!("{name} {spec}, ")).collect::<String>();
        assert_eq!(text(&specs), "a 2%, b 4%, c 3%, ");
        let (b, spec) = row(("b", "4%"));
        assert_eq!(specs.get(&b), Some(&spec));
        assert_eq!(specs.remove(&b), Some(spec));
        assert_eq!(specs.remove(&b), None);
        assert_eq!(text(&specs), "a 2%, c 3%, ");
    }
}
