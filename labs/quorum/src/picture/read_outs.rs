//! The four read-outs of the sliders: crashes survived, the two waits, and stale reads.

use faultline_lab_kit::controls::read_out::{Glyph, ReadOut};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{counted, rounded_ms};

use crate::run::prices::{Prices, Situation, Staleness, stale_percent};
use crate::settings::QuorumConfig;

/// The read-outs of one moment.
pub struct ReadOuts {
    pub situation: Situation,
    pub prices: Prices,
    pub crashes: ReadOut,
    pub write_wait: ReadOut,
    pub read_wait: ReadOut,
    pub staleness: ReadOut,
}

impl ReadOuts {
    /// Returns the read-outs under the faults at `at`, or `None` if the scene has none.
    pub fn at(config: &QuorumConfig, at: Tick) -> Option<ReadOuts> {
        if !config.has_read_outs() || config.scenario.live.until.is_none() {
            return None;
        }
        let situation = Situation::at(config, at)?;
        let prices = situation.prices();

        let write_wait = Wait { time: prices.write_wait, timeout: config.timeout, is_mean: true };
        let read_wait = Wait { time: prices.read_wait, timeout: config.timeout, is_mean: !situation.has_formula() };
        Some(ReadOuts {
            crashes: crashes(prices.n_crashes, situation.has_crash()),
            write_wait: write_wait.read_out(["Ana", "Ana waits"], Glyph::WriteWait),
            read_wait: read_wait.read_out(["Ben", "Ben waits"], Glyph::ReadWait),
            staleness: staleness(prices.staleness),
            situation,
            prices,
        })
    }

    /// Returns all four as sentences.
    pub fn sentences(self) -> [String; 4] {
        [self.write_wait, self.read_wait, self.staleness, self.crashes].map(|read_out| read_out.sentence)
    }
}

fn crashes(n_survived: Option<u8>, has_crash: bool) -> ReadOut {
    let read_out = |name, value, sentence| ReadOut {
        glyph: Glyph::Crash,
        name,
        value,
        qualifier: "",
        is_bad: n_survived.is_none(),
        sentence,
    };

    match n_survived {
        None => read_out("Quorum", "lost".to_owned(), "A quorum is out of reach.".to_owned()),
        Some(n) if has_crash => {
            let crashes = counted(n.into(), "more crash", "more crashes");
            read_out("Survives", format!("{n} more"), format!("Both quorums survive {crashes}."))
        }
        Some(n) => {
            let crashes = counted(n.into(), "crash", "crashes");
            read_out("Survives", crashes.clone(), format!("Both quorums survive {crashes}."))
        }
    }
}

/// How long one client's requests take.
struct Wait {
    /// `None` if they all time out.
    time: Option<Tick>,
    timeout: Tick,
    /// Whether the time varies.
    is_mean: bool,
}

impl Wait {
    fn read_out(&self, [client, client_waits]: [&'static str; 2], glyph: fn(f64) -> Glyph) -> ReadOut {
        let Some(time) = self.time else {
            let value = "times out".to_owned();
            let sentence = format!("{client} times out.");
            return ReadOut { glyph: glyph(1.0), name: client, value, qualifier: "", is_bad: true, sentence };
        };

        let value = rounded_ms(time.0 as f64, 0);
        let (qualifier, in_words) = if self.is_mean { (" avg.", " on average") } else { ("", "") };
        ReadOut {
            glyph: glyph(time.0 as f64 / self.timeout.0 as f64),
            name: client_waits,
            sentence: format!("{client_waits} {value}{in_words}."),
            value,
            qualifier,
            is_bad: false,
        }
    }
}

fn staleness(staleness: Staleness) -> ReadOut {
    let (glyph, value, sentence) = match staleness {
        Staleness::Never => (Glyph::NoRisk, "Never".to_owned(), "No read is stale.".to_owned()),
        Staleness::Possible => (Glyph::Risk(0.0), "Possible".to_owned(), "Stale reads are possible.".to_owned()),
        Staleness::Share(share) => {
            let percent = stale_percent(share, 0);
            let sentence = format!("Of the reads just after a write, {percent} are stale.");
            (Glyph::Risk(share), percent, sentence)
        }
    };
    ReadOut { glyph, name: "Stale reads", value, qualifier: "", is_bad: staleness != Staleness::Never, sentence }
}
