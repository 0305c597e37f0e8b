//! The options with which an exercise changes a lab's picture and controls.

use serde::{Deserialize, Serialize};

/// One word of an exercise's `view`. `docs/content.md` says which lab has which.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ViewOption {
    /// Leaves the main controls under Settings.
    NoControls,
    /// Hides R + W > N and its diagram.
    NoRule,
    /// Hides which replicas are in each quorum.
    NoBadges,
    /// Puts the student in the place of server S3.
    AsS3,
    /// Shows only what S3 can know.
    Fog,
    /// Shows how long Ben waits.
    Timed,
    /// Sets the step's table as the letters of an acronym.
    Acronym,
    /// Plays the simulated year.
    PlayYear,
    /// Shows the scale of nines in place of the year.
    Nines,
    /// Shows the result without its controls.
    ResultsOnly,
    /// Hides the simulated year.
    NoYear,
    /// Hides the calculation.
    NoWorking,
    /// Hides the label "series".
    NoSeries,
    /// Hides the label "parallel".
    NoParallel,
    /// Hides the label "single point of failure".
    NoSpof,
    /// Offers no consistency levels or placement.
    SizesOnly,
    /// Hides latency and stale reads.
    NoConsistency,
    /// Hides whether the store survives a node's crash.
    UntriedNode,
    /// Hides whether the store survives a zone's outage.
    UntriedZone,
    /// Hides whether the store survives a region's outage.
    UntriedRegion,
    /// Hides whether the store survives a partition.
    UntriedPartition,
    /// Hides the table and the histogram of false positives.
    NoTradeOff,
    /// Gossip: beliefs show their incarnation numbers from the start.
    Incarnations,
    /// Shows the rate limiters in place of the balancer.
    RateLimits,
    /// Hides where the crash is, during a question.
    AnyPoint,
    /// Shows the parity bit, and no other code.
    ParityOnly,
    /// Shows the parity bit and the checksum.
    SumsOnly,
    /// Shows only ECC memory, and how it locates an error.
    EccOnly,
    /// Hides the consistency models that are weaker than the selected one.
    ModelsSoFar,
}

/// Each option with its word in content files and style sheets.
const WORDS: &[(ViewOption, &str)] = &[
    (ViewOption::NoControls, "no-controls"),
    (ViewOption::NoRule, "no-rule"),
    (ViewOption::NoBadges, "no-badges"),
    (ViewOption::AsS3, "as-s3"),
    (ViewOption::Fog, "fog"),
    (ViewOption::Timed, "timed"),
    (ViewOption::Acronym, "acronym"),
    (ViewOption::PlayYear, "play-year"),
    (ViewOption::Nines, "nines"),
    (ViewOption::ResultsOnly, "results-only"),
    (ViewOption::NoYear, "no-year"),
    (ViewOption::NoWorking, "no-working"),
    (ViewOption::NoSeries, "no-series"),
    (ViewOption::NoParallel, "no-parallel"),
    (ViewOption::NoSpof, "no-spof"),
    (ViewOption::SizesOnly, "sizes-only"),
    (ViewOption::NoConsistency, "no-consistency"),
    (ViewOption::UntriedNode, "untried-node"),
    (ViewOption::UntriedZone, "untried-zone"),
    (ViewOption::UntriedRegion, "untried-region"),
    (ViewOption::UntriedPartition, "untried-partition"),
    (ViewOption::NoTradeOff, "no-trade-off"),
    (ViewOption::Incarnations, "incarnations"),
    (ViewOption::RateLimits, "rate-limits"),
    (ViewOption::AnyPoint, "any-point"),
    (ViewOption::ParityOnly, "parity-only"),
    (ViewOption::SumsOnly, "sums-only"),
    (ViewOption::EccOnly, "ecc-only"),
    (ViewOption::ModelsSoFar, "models-so-far"),
];

impl ViewOption {
    /// Returns the option that a word names.
    pub fn parse(word: &str) -> Option<ViewOption> {
        WORDS.iter().find(|(_, known)| *known == word).map(|(option, _)| *option)
    }

    /// Parses words that are separated by spaces. An unknown one is skipped, so that a lecturer's saved story still opens.
    pub fn parse_all(words: &str) -> Vec<ViewOption> {
        words.split_whitespace().filter_map(ViewOption::parse).collect()
    }

    /// Formats options as [`Self::parse_all`] reads them.
    pub fn write_all(options: &[ViewOption]) -> String {
        let word = |option: &ViewOption| WORDS.iter().find(|(known, _)| known == option).map(|(_, word)| *word);
        options.iter().filter_map(word).collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn known_words_survive_a_round_trip_and_others_are_skipped() {
        let options = ViewOption::parse_all(" fog no-rules  as-s3");
        assert_eq!(options, [ViewOption::Fog, ViewOption::AsS3]);
        assert_eq!(ViewOption::write_all(&options), "fog as-s3");
    }
}
