//! The two read-outs beside the choice of system: Ben's everyday wait, and what a partition does to him.

use faultline_lab_kit::controls::read_out::{Glyph, ReadOut};
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::units::tick::Tick;
use faultline_platform::format::rounded_ms;

use crate::run::prices::{Harm, Price};
use crate::settings::{CapConfig, Side, Workload};
use crate::strings;

thread_local! {
    static READ_OUTS: LastResult<CapConfig, [ReadOut; 2]> = const { LastResult::new() };
}

/// Returns the read-outs, or `None` unless Ana and Ben write and read in a live run.
pub fn read_outs(config: &CapConfig) -> Option<[ReadOut; 2]> {
    if config.scenario.live.until.is_none() || config.workload != Workload::Value {
        return None;
    }

    // They depend on neither the faults nor the time.
    let mut settings = config.without_playhead();
    settings.scenario.steps.clear();
    settings.scenario.live.until = Some(Tick::ZERO);
    let both = READ_OUTS.with(|cache| cache.get_or_compute(&settings, compute));
    Some((*both).clone())
}

fn compute(config: &CapConfig) -> [ReadOut; 2] {
    let prices: Vec<(Side, Price)> =
        config.show.live_sides().iter().map(|side| (*side, Price::new(config, *side))).collect();
    [wait(&prices), in_partition(&prices)]
}

fn wait(prices: &[(Side, Price)]) -> ReadOut {
    let time =
        |price: &Price| price.wait.map_or_else(|| "in vain".to_owned(), |(time, _)| rounded_ms(time.0 as f64, 0));
    let sentences =
        prices.iter().map(|(side, price)| format!("With {}, Ben usually waits {}.", strings::side(*side), time(price)));
    let times: Vec<String> = prices.iter().map(|(_, price)| time(price)).collect();
    let (_, first) = prices[0];

    ReadOut {
        glyph: Glyph::ReadWait(first.wait.map_or(1.0, |(_, share)| share)),
        name: if prices.len() > 1 { "Usual wait (CP / AP)" } else { "Ben usually waits" },
        value: times.join(" / "),
        qualifier: "",
        is_bad: prices.iter().any(|(_, price)| price.wait.is_none()),
        sentence: sentences.collect::<Vec<_>>().join(" "),
    }
}

fn in_partition(prices: &[(Side, Price)]) -> ReadOut {
    let sentences = prices
        .iter()
        .map(|(side, price)| format!("With {}, in a partition, {}.", strings::side(*side), clause(price.in_partition)));
    let (name, value) = match prices {
        [(_, only)] => ("In a partition", clause(only.in_partition).to_owned()),
        _ => {
            let words: Vec<&str> = prices.iter().map(|(_, price)| word(price.in_partition)).collect();
            ("In a partition (CP / AP)", words.join(" / "))
        }
    };

    let sentence = sentences.collect::<Vec<_>>().join(" ");
    ReadOut { glyph: Glyph::Partition, name, value, qualifier: "", is_bad: false, sentence }
}

fn clause(harm: Harm) -> &'static str {
    match harm {
        Harm::None => "Ben gets the latest value",
        Harm::Stale => "Ben gets old values",
        Harm::Refused => "Ben is refused",
        Harm::TimedOut => "Ben gets no answer",
    }
}

fn word(harm: Harm) -> &'static str {
    match harm {
        Harm::None => "up to date",
        Harm::Stale => "stale",
        Harm::Refused => "refused",
        Harm::TimedOut => "no answer",
    }
}
