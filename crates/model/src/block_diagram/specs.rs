//! Map from component name to availability spec.
//!
//! It is a sorted vector with binary search: a diagram has at most 64 components, which does not justify the code size
//! of a `BTreeMap`.

use super::{Name, Spec};

/// Map from component name to [`Spec`], sorted by name.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Specs(Vec<(Name, Spec)>);

impl Specs {
    /// Creates an empty map.
    pub fn new() -> Specs {
        Specs::default()
    }

    /// Iterates over names and specs, sorted by name.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Name, &Spec)> {
        self.0.iter().map(|(name, spec)| (name, spec))
    }

    /// Iterates over the specs, sorted by name.
    pub fn values(&self) -> impl ExactSizeIterator<Item = &Spec> {
        self.0.iter().map(|(_, spec)| spec)
    }

    /// Returns the spec for `name`.
    pub fn get(&self, name: &Name) -> Option<&Spec> {
        self.search(name).ok().map(|i| &self.0[i].1)
    }

    /// Returns whether `name` has a spec.
    pub fn contains_key(&self, name: &Name) -> bool {
        self.search(name).is_ok()
    }

    /// Sets the spec for `name`, replacing any previous one.
    pub fn insert(&mut self, name: Name, spec: Spec) {
        match self.search(&name) {
            Ok(i) => self.0[i].1 = spec,
            Err(i) => self.0.insert(i, (name, spec)),
        }
    }

    /// Removes `name` and returns its spec.
    pub fn remove(&mut self, name: &Name) -> Option<Spec> {
        self.search(name).ok().map(|i| self.0.remove(i).1)
    }

    /// Keeps these names only.
    pub(super) fn retain(&mut self, names: &[Name]) {
        self.0.retain(|(name, _)| names.contains(name));
    }

    /// Returns the index of `name`, or the index at which to insert it.
    fn search(&self, name: &Name) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| other.cmp(name))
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
        self.0.into_iter()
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
