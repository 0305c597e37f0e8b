//! The working for a diagram: one formula for each group, as a student would write it in an exam. Pure.
//!
//! The formulas assume independent failures. [`Dependence`] says when that does not hold.

use faultline_model::reliability::block_diagram::{Block, BlockPath};
use faultline_model::reliability::derivation::{self, Formula, Rule};
use faultline_model::statistics::probability::Probability;
use faultline_platform::digits::{Digits, decimal, precise, six_digits};

use super::{common_cause, shared_components};
use crate::settings::AvailabilityConfig;

/// A longer sum of binomial terms is written with Σ.
const TERMS_MAX: usize = 4;
/// The combinations of a larger group of unequal members are not written out.
const MEMBERS_MAX: usize = 4;

/// The calculation for one group.
#[derive(Debug, Clone, PartialEq)]
pub struct WorkingStep {
    pub path: BlockPath,
    pub formula: String,
    pub value: Probability,
}

/// The reason why components do not fail independently.
#[derive(Debug, Clone, PartialEq)]
pub enum Dependence {
    /// The name of a component that appears more than once.
    Shared(String),
    CommonCause,
}

/// Returns why the formulas do not apply to a configuration, if they do not.
pub fn dependence(config: &AvailabilityConfig) -> Option<Dependence> {
    let shared = shared_components(&config.diagram).into_iter().next().map(|(name, _)| Dependence::Shared(name));
    shared.or(has_common_cause(config).then_some(Dependence::CommonCause))
}

/// Returns whether a common cause affects any group.
pub fn has_common_cause(config: &AvailabilityConfig) -> bool {
    common_cause(config).beta_percent().digits() > 0 && !config.diagram.structure().groups.is_empty()
}

/// Returns how the picture writes probabilities.
pub fn digits(config: &AvailabilityConfig) -> Digits {
    if config.mission.is_some() { precise } else { decimal }
}

/// Returns a step for each group, innermost first. The last one is the whole system, unless that is one component.
pub fn steps(config: &AvailabilityConfig) -> Vec<WorkingStep> {
    let all = derivation::derive_ignoring_shared(&config.diagram, config.mission).into_iter();
    let write = |step: derivation::Step| WorkingStep {
        formula: formula(config, &step, digits(config)),
        path: step.path,
        value: step.value,
    };
    all.filter(|step| step.given.is_empty()).map(write).collect()
}

/// Writes the formula of one step of a derivation.
pub fn formula(config: &AvailabilityConfig, step: &derivation::Step, digits: Digits) -> String {
    match &step.rule {
        Rule::Formula(formula) => {
            let is_series = matches!(config.diagram.block(&step.path), Some(Block::Series(_)));
            let style = if is_series || !step.given.is_empty() { Factors::Listed } else { Factors::Powers };
            expression(formula, style, digits)
        }
        Rule::Standby { n, ratio } => standby(usize::from(*n), &six_digits(*ratio), config.mission.is_some()),
        Rule::Cases { weight, if_up, if_down, .. } => {
            format!("{} + {}", product([*weight, *if_up], digits), product([weight.inverted(), *if_down], digits))
        }
        _ => digits(step.value),
    }
}

/// How equal factors are written: `a × a` or `a²`.
#[derive(Clone, Copy, PartialEq)]
enum Factors {
    Listed,
    Powers,
}

/// Writes a formula, whose members may be groups.
fn expression(formula: &Formula, style: Factors, digits: Digits) -> String {
    let Formula { k, members, value, .. } = formula;
    if members.is_empty() {
        return digits(*value);
    }

    let factors =
        |write: fn(&Formula, Digits) -> String| members.iter().map(|it| write(it, digits)).collect::<Vec<_>>();
    if style == Factors::Listed && *k == members.len() {
        factors(factor).join(" × ")
    } else if style == Factors::Listed && *k == 1 {
        format!("1 − {}", factors(complement).join(" × "))
    } else {
        at_least(*k, &members.iter().map(|member| member.value).collect::<Vec<_>>(), digits)
    }
}

/// Writes the probability that a member is up, in brackets unless it is a product.
fn factor(member: &Formula, digits: Digits) -> String {
    let written = expression(member, Factors::Listed, digits);
    let is_product = member.k == member.members.len();
    if is_product { written } else { format!("({written})") }
}

/// Writes the probability that a member is down, as a factor.
fn complement(member: &Formula, digits: Digits) -> String {
    if member.members.is_empty() {
        digits(member.value.inverted())
    } else {
        format!("(1 − {})", factor(member, digits))
    }
}

/// Writes the probability of `n` units in cold standby, where `x` is t / MTTF on a mission and else MTTR / MTTF.
fn standby(n: usize, x: &str, is_mission: bool) -> String {
    let term = |i: usize| match i {
        0 => "1".to_owned(),
        1 => x.to_owned(),
        _ => format!("{}/{}", power(x, i), (1..=i).product::<usize>()),
    };
    let sum = |n_terms: usize| (0..n_terms).map(term).collect::<Vec<_>>().join(" + ");
    if is_mission { format!("e^(−{x}) × ({})", sum(n)) } else { format!("1 − ({}) / ({})", term(n), sum(n + 1)) }
}

/// Returns how many of a block's members must be up, and how many it has.
pub fn k_of_n(block: &Block) -> (usize, usize) {
    match block {
        Block::Component(_) => (1, 1),
        Block::Series(members) => (members.len(), members.len()),
        Block::Parallel(members) => (1, members.len()),
        Block::KOfN { k, members } => (usize::from(*k), members.len()),
        Block::Replicas { k, n, .. } => (usize::from(*k), usize::from(*n)),
    }
}

/// Writes the probability that at least `k` members are up.
pub fn at_least(k: usize, members: &[Probability], digits: Digits) -> String {
    let n = members.len();
    let first = members[0];
    if members.iter().all(|member| *member == first) {
        return at_least_of_equals(k, n, first, digits);
    }

    if k == 1 {
        format!("1 − {}", product(members.iter().map(|member| member.inverted()), digits))
    } else if k == n {
        product(members.iter().copied(), digits)
    } else if n > MEMBERS_MAX {
        format!("the sum over all combinations with at least {k} of {n} up")
    } else {
        combinations(k, members, digits)
    }
}

/// Writes the binomial sum for `n` equal members.
fn at_least_of_equals(k: usize, n: usize, member: Probability, digits: Digits) -> String {
    let up = digits(member);
    let down = digits(member.inverted());
    if k == 1 {
        return format!("1 − {}", power(&down, n));
    }
    if n - k >= TERMS_MAX {
        return format!("Σ C({n}, i) × {up}ⁱ × {down}^({n} − i) for i ≥ {k}");
    }

    let mut terms = vec![power(&up, n)];
    let mut n_ways = 1;
    for n_down in 1..=n - k {
        n_ways = n_ways * (n - n_down + 1) / n_down;
        terms.push(format!("{n_ways} × {} × {}", power(&up, n - n_down), power(&down, n_down)));
    }
    terms.join(" + ")
}

/// Writes a term for each set of failed members that leaves at least `k` up.
fn combinations(k: usize, members: &[Probability], digits: Digits) -> String {
    let n = members.len();
    let mut terms = Vec::new();
    for failed in (0..1_u32 << n).filter(|failed| failed.count_ones() as usize <= n - k) {
        let states = (0..n).map(|i| if failed >> i & 1 == 1 { members[i].inverted() } else { members[i] });
        terms.push(product(states, digits));
    }
    terms.join(" + ")
}

fn product(factors: impl IntoIterator<Item = Probability>, digits: Digits) -> String {
    factors.into_iter().map(digits).collect::<Vec<_>>().join(" × ")
}

const SUPERSCRIPTS: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];

fn power(base: &str, exponent: usize) -> String {
    let mut text = base.to_owned();
    if exponent > 1 {
        text.extend(exponent.to_string().bytes().map(|digit| SUPERSCRIPTS[usize::from(digit - b'0')]));
    }
    text
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::query::encode_query;
    use proptest::prelude::*;

    use super::*;
    use crate::run::AvailabilityRun;

    fn config(query: &str) -> AvailabilityConfig {
        let (config, warnings) = AvailabilityConfig::from_query(&encode_query(query));
        assert_eq!(warnings, Vec::new(), "{query}");
        config
    }

    fn exact(config: &AvailabilityConfig) -> Probability {
        AvailabilityRun::new(config).exact.expect("a small diagram").system
    }

    /// Works out a printed formula, as a student with a calculator would.
    fn calculate(formula: &str) -> f64 {
        let factor = |text: &str| {
            let base = text.trim_end_matches(SUPERSCRIPTS);
            let digit = |c| SUPERSCRIPTS.iter().position(|other| *other == c).expect("a superscript") as i32;
            let exponent = text[base.len()..].chars().fold(0, |number, c| number * 10 + digit(c));
            base.parse::<f64>().expect("a number").powi(exponent.max(1))
        };
        match formula.strip_prefix("1 − ") {
            Some(rest) => 1.0 - calculate(rest),
            None => formula.split(" + ").map(|term| term.split(" × ").map(factor).product::<f64>()).sum(),
        }
    }

    #[test]
    fn each_kind_of_group_has_its_textbook_formula() {
        let text =
            "d=(a 99% | b 99%) > (c 90% | d 99% > e 99%) > 2 of 3 f 99% > 2 of (g 90% | h 80% | i 50%) > 5 of 9 j 50%";
        let line = |step: &WorkingStep| format!("{} = {}\n", step.formula, decimal(step.value));
        expect![[r#"
            1 − 0.01² = 0.9999
            0.99 × 0.99 = 0.9801
            1 − 0.1 × 0.0199 = 0.99801
            0.99³ + 3 × 0.99² × 0.01 = 0.999702
            0.9 × 0.8 × 0.5 + 0.1 × 0.8 × 0.5 + 0.9 × 0.2 × 0.5 + 0.9 × 0.8 × 0.5 = 0.85
            Σ C(9, i) × 0.5ⁱ × 0.5^(9 − i) for i ≥ 5 = 0.5
            0.9999 × 0.99801 × 0.999702 × 0.85 × 0.5 = 0.424
        "#]]
        .assert_eq(&steps(&config(text)).iter().map(line).collect::<String>());
    }

    #[test]
    fn dependence_is_reported_exactly_where_the_formulas_fail() {
        for (query, expected) in [
            ("d=(a 99% > db 99%) | (b 99% > db)", Some(Dependence::Shared("db".to_owned()))),
            ("d=a 99% | b 99%&beta=5", Some(Dependence::CommonCause)),
            ("d=a 99% > b 99%&beta=5", None),
            ("d=a 99% | b 99%", None),
        ] {
            let config = config(query);
            let by_formula = steps(&config).last().expect("a group").value;
            assert_eq!(by_formula.percent() == exact(&config).percent(), expected.is_none(), "{query}");
            assert_eq!(dependence(&config), expected, "{query}");
        }
    }

    /// Generates diagrams in which `@` stands for a name.
    fn notation() -> impl Strategy<Value = String> {
        let component = prop::sample::select(vec!["@ 0%", "@ 80%", "@ 99%", "@ 99.95%", "@ 2.5 nines", "@ 100%"]);
        component.prop_map(str::to_owned).prop_recursive(2, 12, 4, |member| {
            (prop::collection::vec(member, 2..=4), 0..4, 1..=4_usize).prop_map(|(members, kind, k)| match kind {
                0 => format!("({})", members.join(" > ")),
                1 | 2 if members.iter().all(|member| member.starts_with('@')) => {
                    format!("{} of ({})", k.min(members.len()), members.join(" | "))
                }
                1 | 2 => format!("2 of ({} | {})", members[0], members[1].replace("1 of (", "2 of (")),
                _ => format!("{k} of 4 ({})", members[0]),
            })
        })
    }

    proptest! {
        #[test]
        fn the_working_gives_the_models_exact_result(text in notation()) {
            let named: String = text.split('@').enumerate()
                .map(|(i, rest)| if i == 0 { rest.to_owned() } else { format!("c{i}{rest}") })
                .collect();
            let config = config(&format!("d=first 99% > {named}"));
            let steps = steps(&config);
            let (system, exact) = (steps.last().expect("a series").value, exact(&config));
            prop_assert!((system.down - exact.down).abs() <= exact.down * 1e-9, "{system:?} {exact:?}");
            for step in steps.iter().filter(|step| !step.formula.starts_with("the sum") && !step.formula.contains('%')) {
                // Each printed factor is rounded to four significant digits.
                let tolerance = step.value.down * 5e-3 + 1e-12 + if step.formula.contains('+') { 5e-4 } else { 0.0 };
                prop_assert!((calculate(&step.formula) - step.value.up).abs() <= tolerance, "{step:?}");
            }
        }
    }
}
