//! A block diagram's probability in the steps that one would take by hand.
//!
//! Groups are reduced from the inside out. Where a component is shared, or is the middle of a bridge, the calculation
//! splits into the cases that it works and that it has failed: P = p·P(up | works) + (1 − p)·P(up | failed). This is
//! pivotal decomposition (Barlow and Proschan 1975, *Statistical Theory of Reliability and Life Testing*, chapter 2).

use super::mission::{Life, hours};
use super::standby;
use crate::reliability::block_diagram::{Block, BlockPath, Diagram, Name};
use crate::statistics::probability::Probability;
use crate::units::tick::Tick;

/// Maximum number of times that a derivation splits into two cases.
pub const SPLITS_MAX: usize = 16;

/// One step of a derivation.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Step {
    /// The group whose probability this is.
    pub path: BlockPath,
    /// The components that are assumed to work (`true`) or to have failed.
    pub given: Vec<(Name, bool)>,
    /// How the probability is found.
    pub rule: Rule,
    /// The probability that the group is up, under the assumptions.
    pub value: Probability,
}

/// The calculation in a [`Step`].
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Rule {
    /// The formulas for independent members.
    Formula(Formula),
    /// Cold standby; see [`super::standby`].
    Standby {
        /// The number of units.
        n: u8,
        /// t / MTTF on a mission, and MTTR / MTTF with repair.
        ratio: f64,
    },
    /// The weighted sum of two cases.
    Cases {
        /// The component that decides the case.
        pivot: Name,
        /// Its probability.
        weight: Probability,
        /// The group's probability if it works.
        if_up: Probability,
        /// The group's probability if it has failed.
        if_down: Probability,
    },
}

/// A known probability, or a group of independent members.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Formula {
    /// The probability of being up.
    pub value: Probability,
    /// How many of the members must be up.
    pub k: usize,
    /// Empty for a known probability.
    pub members: Vec<Formula>,
}

/// Returns a component's reliability on a mission, or its availability if there is none.
pub fn component(diagram: &Diagram, name: &Name, mission: Option<Tick>) -> Probability {
    diagram.spec(name).map_or(Probability::UP, |spec| match mission {
        Some(t) => Life::from_spec(spec).reliability(hours(t)),
        None => Probability::from_spec(spec),
    })
}

/// Derives the reliability on a mission, or else the availability. The last step is the whole system, unless that is
/// one component. Returns `None` if shared components need more than [`SPLITS_MAX`] splits.
pub fn derive(diagram: &Diagram, mission: Option<Tick>) -> Option<Vec<Step>> {
    let drawn = diagram.root().drawn_components();
    Deriver { diagram, mission, drawn, steps: Vec::new(), splits_left: SPLITS_MAX }.finish()
}

/// Like [`derive()`], but makes the common mistake of treating each place of a shared component as independent.
pub fn derive_ignoring_shared(diagram: &Diagram, mission: Option<Tick>) -> Vec<Step> {
    let deriver = Deriver { diagram, mission, drawn: Vec::new(), steps: Vec::new(), splits_left: usize::MAX };
    deriver.finish().unwrap_or_default()
}

/// A part of the diagram that has not been reduced to a number yet.
#[derive(Clone, PartialEq)]
enum Term {
    /// Certainly up or down, in the current case.
    Certain(bool),
    /// Independent of everything else. The path tells equal probabilities apart.
    Known(BlockPath, Probability),
    Shared(Name),
    AtLeast(usize, Vec<Term>),
    /// The middle component, and the bridge while it works and after it has failed.
    Bridge(Name, Box<[Term; 2]>),
}

struct Deriver<'a> {
    diagram: &'a Diagram,
    mission: Option<Tick>,
    /// Every component at each of its places.
    drawn: Vec<Name>,
    steps: Vec<Step>,
    splits_left: usize,
}

fn count(names: &[Name], name: &Name) -> usize {
    names.iter().filter(|other| *other == name).count()
}

impl Deriver<'_> {
    fn finish(mut self) -> Option<Vec<Step>> {
        self.reduce(self.diagram.root(), BlockPath::default())?;
        Some(self.steps)
    }

    fn leaf(&self, name: &Name, path: BlockPath) -> Term {
        match count(&self.drawn, name) {
            ..2 => Term::Known(path, component(self.diagram, name, self.mission)),
            _ => Term::Shared(name.clone()),
        }
    }

    /// Reduces a block to a number, unless it shares a component with the rest of the diagram.
    fn reduce(&mut self, block: &Block, path: BlockPath) -> Option<Term> {
        if let Some((rule, value)) = self.standby(block) {
            self.steps.push(Step { path: path.clone(), given: Vec::new(), rule, value });
            return Some(Term::Known(path, value));
        }
        if let Block::Component(name) = block {
            return Some(self.leaf(name, path));
        }
        let term = match block.as_bridge() {
            Some(names) => self.bridge_term(&names, &path),
            None => self.group_term(block, &path)?,
        };

        let inside = block.drawn_components();
        let shares_a_component = inside.iter().any(|name| count(&inside, name) < count(&self.drawn, name));
        if shares_a_component {
            return Some(term);
        }
        let value = self.solve(&term, &path, &[])?;
        Some(Term::Known(path, value))
    }

    /// Returns a bridge's two cases: with its fifth component up, and with it down.
    fn bridge_term(&self, names: &[Name; 5], path: &BlockPath) -> Term {
        let [a, b, c, d] = [0, 1, 2, 3].map(|i| self.leaf(&names[i], path.child(i)));
        let both = |one: &Term, other: &Term| Term::AtLeast(2, vec![one.clone(), other.clone()]);
        let either = |one: &Term, other: &Term| Term::AtLeast(1, vec![one.clone(), other.clone()]);

        let if_up = both(&either(&a, &b), &either(&c, &d));
        let if_down = either(&both(&a, &c), &both(&b, &d));
        Term::Bridge(names[4].clone(), Box::new([if_up, if_down]))
    }

    /// Reduces the members of a group, and returns the term that combines them.
    fn group_term(&mut self, block: &Block, path: &BlockPath) -> Option<Term> {
        if let Block::Replicas { k, n, of } = block {
            let replica = self.reduce(of, path.child(0))?;
            return Some(Term::AtLeast((*k).into(), vec![replica; (*n).into()]));
        }

        let members = block.children().iter().enumerate().map(|(i, member)| self.reduce(member, path.child(i)));
        let members: Vec<Term> = members.collect::<Option<_>>()?;
        let k = match block {
            Block::Parallel(_) => 1,
            Block::KOfN { k, .. } => (*k).into(),
            _ => members.len(),
        };
        Some(Term::AtLeast(k, members))
    }

    /// Returns the step for a standby group. Units with a fixed probability are simply in parallel.
    fn standby(&self, block: &Block) -> Option<(Rule, Probability)> {
        let (name, n) = self.diagram.as_standby(block)?;
        let spec = self.diagram.spec(name)?;
        Some(match self.mission {
            Some(t) => {
                let ratio = hours(t) / Life::from_spec(spec).mttf()?;
                (Rule::Standby { n, ratio }, standby::reliability(n, ratio))
            }
            None => {
                let unit = Some(Probability::from_spec(spec)).filter(|unit| unit.up > 0.0)?;
                (Rule::Standby { n, ratio: unit.down / unit.up }, standby::availability(n, unit))
            }
        })
    }

    fn solve(&mut self, term: &Term, path: &BlockPath, given: &[(Name, bool)]) -> Option<Probability> {
        let (rule, value) = match term.pivot() {
            Some(pivot) => {
                self.splits_left = self.splits_left.checked_sub(1)?;
                let mut case = |is_up: bool| {
                    let given = [given, &[(pivot.clone(), is_up)]].concat();
                    self.solve(&term.assuming(&pivot, is_up), path, &given)
                };
                let if_up = case(true)?;
                let if_down = case(false)?;
                let weight = component(self.diagram, &pivot, self.mission);
                let mix = |works: f64, failed: f64| (weight.up * works + weight.down * failed).min(1.0);
                let value = Probability { up: mix(if_up.up, if_down.up), down: mix(if_up.down, if_down.down) };
                (Rule::Cases { pivot, weight, if_up, if_down }, value)
            }
            None => {
                let formula = self.formula(term);
                let value = formula.value;
                (Rule::Formula(formula), value)
            }
        };
        self.steps.push(Step { path: path.clone(), given: given.to_vec(), rule, value });
        Some(value)
    }

    /// Converts a term without a pivot.
    fn formula(&self, term: &Term) -> Formula {
        let known = |value| Formula { value, k: 0, members: Vec::new() };
        match term {
            Term::Certain(is_up) => known(if *is_up { Probability::UP } else { Probability::DOWN }),
            Term::Known(_, value) => known(*value),
            Term::Shared(name) => known(component(self.diagram, name, self.mission)),
            Term::AtLeast(k, members) => {
                let members: Vec<Formula> = members.iter().map(|member| self.formula(member)).collect();
                let values: Vec<Probability> = members.iter().map(|member| member.value).collect();
                Formula { value: Probability::at_least(*k, &values), k: *k, members }
            }
            Term::Bridge(..) => unreachable!("a bridge has a pivot"),
        }
    }
}

impl Term {
    /// Returns the component to split on: the middle of a bridge, or else the one with the most places.
    fn pivot(&self) -> Option<Name> {
        let mut shared = Vec::new();
        let mut stack = vec![self];
        while let Some(term) = stack.pop() {
            match term {
                Term::Bridge(middle, _) => return Some(middle.clone()),
                Term::Shared(name) => shared.push(name.clone()),
                Term::AtLeast(_, members) => stack.extend(members.iter().rev()),
                Term::Certain(_) | Term::Known(..) => {}
            }
        }
        // Of equally frequent components, the last to appear is the likeliest to link the others.
        let firsts = shared.iter().enumerate().filter(|(i, name)| !shared[..*i].contains(name)).map(|(_, name)| name);
        firsts.filter(|name| count(&shared, name) > 1).max_by_key(|name| count(&shared, name)).cloned()
    }

    /// Returns what remains of the term once a component's state is known.
    fn assuming(&self, name: &Name, is_up: bool) -> Term {
        match self {
            Term::Shared(own) if own == name => Term::Certain(is_up),
            Term::Bridge(middle, cases) if middle == name => cases[usize::from(!is_up)].clone(),
            Term::Bridge(middle, cases) => {
                Term::Bridge(middle.clone(), Box::new(cases.each_ref().map(|case| case.assuming(name, is_up))))
            }
            Term::AtLeast(k, members) => Term::group(*k, members.iter().map(|it| it.assuming(name, is_up)).collect()),
            _ => self.clone(),
        }
    }

    /// Creates a group without its certain members, and without parallel branches that another makes redundant.
    fn group(k: usize, mut members: Vec<Term>) -> Term {
        let k = k.saturating_sub(members.iter().filter(|member| **member == Term::Certain(true)).count());
        members.retain(|member| !matches!(member, Term::Certain(_)));
        if k == 1 {
            Term::remove_redundant(&mut members);
        }

        if k == 0 {
            Term::Certain(true)
        } else if k > members.len() {
            Term::Certain(false)
        } else if members.len() == 1 {
            members.remove(0)
        } else {
            Term::AtLeast(k, members)
        }
    }

    /// Removes each parallel branch that has all the stages of another.
    fn remove_redundant(branches: &mut Vec<Term>) {
        for i in (0..branches.len()).rev() {
            let needs_all_of = |other: &Term| other.stages().iter().all(|stage| branches[i].stages().contains(stage));
            if branches.iter().enumerate().any(|(j, other)| j != i && needs_all_of(other)) {
                branches.remove(i);
            }
        }
    }

    /// Returns the members of a series, or else the term itself.
    fn stages(&self) -> &[Term] {
        match self {
            Term::AtLeast(k, members) if *k == members.len() => members,
            _ => std::slice::from_ref(self),
        }
    }
}
