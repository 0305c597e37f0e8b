//! What a rule for conflicts gains and costs, found by running the story's two partitions under it.

use faultline_lab_kit::page_state::scene;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;

use super::record::{RunRecord, Stored, items};
use crate::settings::MultiConfig;
use crate::settings::presses::CART;

const TWO_ADDITIONS: &str = "0 add c0 cart=bread;60 partition r0 | r1;70 add c0 cart=milk;80 add c1 cart=eggs;90 heal";
const REMOVAL_AND_ADDITION: &str =
    "0 write c0 cart={bread, milk};60 partition r0 | r1;70 write c0 cart={milk};80 add c1 cart=eggs;90 heal";

/// What is left for the application to deal with, once the leaders agree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Leftover {
    Nothing,
    /// This many carts, which it must merge.
    Siblings(usize),
    /// An item that a merge has brought back.
    UndoneRemoval,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Prices {
    /// Whether both of two concurrent additions survive.
    pub keeps_both: bool,
    pub leftover: Leftover,
}

impl Prices {
    pub fn measure(conflicts: Conflicts) -> Prices {
        let additions = run(conflicts, TWO_ADDITIONS);
        let carts = final_carts(&additions);
        let has = |item: &str| carts.iter().any(|cart| items(&cart.value).contains(&parse_builtin(item)));
        let keeps_both = has("milk") && has("eggs");

        let removal = run(conflicts, REMOVAL_AND_ADDITION);
        let undoes_removal = final_carts(&removal).iter().any(|cart| !removal.undone_removals(cart).is_empty());

        let leftover = match carts.len() {
            n @ 2.. => Leftover::Siblings(n),
            _ if undoes_removal => Leftover::UndoneRemoval,
            _ => Leftover::Nothing,
        };
        Prices { keeps_both, leftover }
    }
}

fn run(conflicts: Conflicts, steps: &str) -> RunRecord {
    let config: MultiConfig = scene::parse(&format!("story=cart&followers=0&do={steps}"));
    RunRecord::from_scenario(&MultiConfig { conflicts, ..config })
}

fn final_carts(record: &RunRecord) -> Vec<&Stored> {
    record.values_of(0, parse_builtin(CART), Tick::HOUR)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_has_its_own_price() {
        let prices = [Conflicts::LastWriteWins, Conflicts::Siblings, Conflicts::Merge].map(Prices::measure);
        let expected = [(false, Leftover::Nothing), (true, Leftover::Siblings(2)), (true, Leftover::UndoneRemoval)];
        assert_eq!(prices.map(|it| (it.keeps_both, it.leftover)), expected);
    }
}
