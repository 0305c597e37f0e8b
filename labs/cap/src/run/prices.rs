//! What each system costs Ben in a live run: his everyday wait, and what a partition does to him. Both come from short runs.

use faultline_lab_kit::cluster::{ClientResult, OpStatus};
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::units::tick::Tick;

use super::register::{round_length, simulate};
use crate::settings::{CapConfig, LIVE_NODES, Show, Side};

/// The number of rounds in each run. The latency may be random.
const N_ROUNDS: u64 = 6;

/// One system's price.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Price {
    /// Ben's mean wait without any fault, as a time and as a share of his timeout. `None` if he gets no answer.
    pub wait: Option<(Tick, f64)>,
    pub in_partition: Harm,
}

/// What happens to Ben's reads.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Harm {
    None,
    Stale,
    Refused,
    TimedOut,
}

impl Price {
    pub fn new(config: &CapConfig, side: Side) -> Price {
        let mut config = CapConfig { show: Show::Only(side), nodes: LIVE_NODES, ..config.clone() };
        let until = Tick(N_ROUNDS * round_length(&config).0);

        config.scenario.steps.clear();
        let healthy = simulate(&config, until);
        let answered = healthy.results.iter().filter(|result| result.is_read && result.status != OpStatus::Failed);
        let waits: Vec<u64> = answered.map(|read| (read.returned - read.invoked).0).collect();
        let mean = waits.iter().sum::<u64>().checked_div(waits.len() as u64);
        let wait = mean.map(|mean| (Tick(mean), mean as f64 / healthy.panels[0].timeout.0 as f64));

        config.scenario.steps = vec![Step::once(round_length(&config), Action::Partition(config.partition()))];
        let partitioned = simulate(&config, until);
        let last_read = partitioned.results.iter().rfind(|result| result.is_read);
        Price { wait, in_partition: last_read.map_or(Harm::TimedOut, Harm::of) }
    }
}

impl Harm {
    fn of(read: &ClientResult) -> Harm {
        match read.status {
            OpStatus::Ok => Harm::None,
            OpStatus::Anomaly => Harm::Stale,
            OpStatus::Failed if read.has_refusal => Harm::Refused,
            OpStatus::Failed => Harm::TimedOut,
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn cp_pays_with_round_trips_and_refusals_and_ap_with_old_values() {
        let config: CapConfig = scene::parse("live=68ms&side=cp&workload=value&lat=3ms&timeout=24ms&do=9 crash r2");
        let price = |side| {
            let price = Price::new(&config, side);
            (price.wait.map(|(time, _)| time), price.in_partition)
        };

        // Ben's link takes 3 ms each way. CP adds two round trips between servers.
        assert_eq!(price(Side::Cp), (Some(Tick::from_millis(18)), Harm::Refused));
        assert_eq!(price(Side::Ap), (Some(Tick::from_millis(6)), Harm::Stale));
    }
}
