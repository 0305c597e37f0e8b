//! Settings of the multi-leader lab and their query-string encoding.

use std::fmt;

use faultline_model::decimal::Decimal;
use faultline_model::maths::latency::Latency;
use faultline_model::network::{NetworkSetup, Sites};
use faultline_model::protocols::multi_leader::{Conflicts, MultiLeader, Topology};
use faultline_model::scenario::{Action, parse_steps};
use faultline_model::tick::Tick;
use faultline_model::version::{Dot, VersionVector};
use faultline_model::world::{Routing, Setup};

use super::strings;
use crate::lab_kit::setting::{
    Choice, Config, Control, Count, FIELD, Percent, Place, Setting, Text, keeps_trace, place, row,
};
use crate::lab_kit::sim::live_params;
use crate::lab_kit::sim::scenario::{self, Script, Scripted};
use crate::platform::query::shortened;
use crate::platform::query_values::{
    Choices, millionths, n_clients, parse_count, parse_latency, parse_span, steps_pair,
};

/// Minimum and maximum number of data centres.
const SITES: (u8, u8) = (2, 3);
/// Maximum number of followers per leader.
const FOLLOWERS_MAX: u8 = 2;
/// Maximum one-way latency between data centres.
const BETWEEN_MAX: Tick = Tick(200_000);
/// Maximum delay between Ana's write and Cleo's in live mode.
const GAP_MAX: Tick = Tick(12_000);
/// Maximum counter in the version vectors that the user compares.
pub const COUNT_MAX: u8 = 5;

const STORIES: Choices<Story> =
    &[("register", Story::Register), ("cart", Story::Cart), ("likes", Story::Likes), ("text", Story::Text)];
pub const TOPOLOGIES: Choices<Topology> =
    &[("all", Topology::AllToAll), ("ring", Topology::Ring), ("star", Topology::Star)];
const CONFLICTS: Choices<Conflicts> =
    &[("lww", Conflicts::LastWriteWins), ("siblings", Conflicts::Siblings), ("merge", Conflicts::Merge)];
const ASKS: Choices<Routing> = &[("home", Routing::Sticky), ("turns", Routing::Rotate)];

/// Lens for the workload. Setting it also replaces the scenario's steps.
const STORY: Place<MultiConfig, Story> = Place { get: |of| of.story, set: |of, story| *of = of.with_story(story) };
/// The slider moves in whole milliseconds, but a URL may contain fractions.
const BETWEEN: Control = Control::Slider { min: 0, max: (BETWEEN_MAX.0 / 1_000) as i32, unit: "ms" };

/// An example workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Story {
    /// Writes and reads of a single value.
    Register,
    /// A shopping cart that is filled in two data centres.
    Cart,
    /// A counter that two data centres increment.
    Likes,
    /// A title that two clients edit.
    Text,
}

/// Per-leader counters of a version vector that the user edits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Counts(pub [u8; SITES.1 as usize]);

#[derive(Debug, Clone, PartialEq)]
pub struct MultiConfig {
    pub story: Story,
    /// Number of data centres, within [`SITES`].
    pub sites: u8,
    /// Followers per data centre, up to [`FOLLOWERS_MAX`].
    pub followers: u8,
    pub topology: Topology,
    pub conflicts: Conflicts,
    /// Additional one-way latency between data centres.
    pub between: Tick,
    pub routing: Routing,
    /// One-way latency within a data centre.
    pub latency: Latency,
    /// Message loss in per cent.
    pub loss: Decimal,
    /// Message duplication in per cent.
    pub duplication: Decimal,
    /// Live mode: delay between Ana's write and Cleo's.
    pub gap: Tick,
    /// The two version vectors that the user compares.
    pub compared: (Counts, Counts),
    pub script: Script,
}

impl Story {
    /// Returns the workload's default steps: an initial write replicates, two data centres update it concurrently, and
    /// both read the result.
    pub fn steps(self) -> &'static str {
        match self {
            Story::Register => {
                "0 write c0 x=1;200 write c0 x=2;201 write c1 x=3;220 read c0 x;220 read c1 x;400 read c0 x;\
                 400 read c1 x"
            }
            Story::Cart => {
                "0 add c0 cart=milk;200 add c0 cart=bread;201 add c1 cart=eggs;400 read c0 cart;400 read c1 cart"
            }
            Story::Likes => {
                "0 write c0 likes=10;200 increment c0 likes=1;201 increment c1 likes=1;400 read c0 likes;\
                 400 read c1 likes"
            }
            Story::Text => {
                "0 write c0 title=draft;200 write c0 title=dawn;201 write c1 title=dusk;400 read c0 title;\
                 400 read c1 title"
            }
        }
    }
}

impl Counts {
    /// Returns the version vector of the first `sites` leaders, given `size` replicas per data centre.
    pub fn vector(self, sites: u8, size: u8) -> VersionVector {
        let mut vector = VersionVector::default();
        for (site, counter) in (0..sites).zip(self.0) {
            vector.insert(Dot { replica: site * size, counter: counter.into() });
        }
        vector
    }
}

impl Default for MultiConfig {
    fn default() -> Self {
        MultiConfig {
            story: Story::Register,
            sites: 2,
            followers: 1,
            topology: Topology::AllToAll,
            conflicts: Conflicts::LastWriteWins,
            between: Tick(50_000),
            routing: Routing::Sticky,
            latency: Latency::Constant(Tick::MILLISECOND),
            loss: Decimal::default(),
            duplication: Decimal::default(),
            gap: Tick(12_000),
            compared: COMPARED,
            script: Script::of(Story::Register.steps()),
        }
    }
}

impl MultiConfig {
    /// Returns the multi-leader protocol.
    pub fn protocol(&self) -> MultiLeader {
        MultiLeader {
            followers: self.followers,
            topology: self.topology,
            conflicts: self.conflicts,
            retry: self.retry(),
            ..MultiLeader::new(self.sites)
        }
    }

    /// Returns the protocol for the same replicas with a single leader in the first data centre. That leader replicates
    /// asynchronously and has no failover.
    pub fn one_leader(&self) -> MultiLeader {
        MultiLeader { followers: self.n_replicas() - 1, retry: self.retry(), ..MultiLeader::new(1) }
    }

    /// Returns the retransmission interval, which exceeds the round trip between data centres.
    fn retry(&self) -> Tick {
        Tick(50_000 + 3 * self.between.0)
    }

    /// Returns the assignment of replicas and clients to data centres.
    pub fn places(&self) -> Sites {
        Sites { n: self.sites, size: 1 + self.followers, between: self.between }
    }

    /// Returns the cluster and scenario.
    pub fn setup(&self) -> Setup {
        let network = NetworkSetup {
            latency: self.latency,
            loss_ppm: millionths(self.loss),
            duplication_ppm: millionths(self.duplication),
            sites: Some(self.places()),
            ..NetworkSetup::default()
        };
        Setup {
            seed: self.script.seed,
            n_replicas: self.n_replicas(),
            n_clients: n_clients(&self.script.steps, self.sites),
            network,
            // Long enough for a round trip to a remote leader.
            patience: Tick(50_000 + 3 * self.between.0),
            routing: self.routing,
            settle: self.settle(),
            steps: self.script.steps.clone(),
            ..Setup::default()
        }
    }

    /// Returns the settling time at the end of a run. A lost update is retransmitted within two retry intervals and
    /// must then be forwarded. If nothing can be lost, there is no need to wait for that.
    fn settle(&self) -> Tick {
        let is_sound = |deed: &Action| matches!(deed, Action::Ask(_) | Action::Skew(..) | Action::Slow(..));
        match millionths(self.loss) == 0 && self.script.steps.iter().all(|step| is_sound(&step.deed)) {
            true => Tick(self.between.0 / 2),
            false => Tick(4 * self.retry().0),
        }
    }

    /// Returns the configuration without the settings that do not affect the runs: the compared vectors and the
    /// playhead position.
    pub fn scenario(&self) -> Self {
        MultiConfig { compared: COMPARED, story: Story::Register, ..self.timeless() }
    }

    /// Returns the configuration with another workload and that workload's steps.
    pub fn with_story(&self, story: Story) -> Self {
        let mut config = MultiConfig { story, ..self.timeless() };
        config.script.steps = parse_steps(story.steps()).0;
        config
    }
}

impl Scripted for MultiConfig {
    const LIVING: &'static str = "live=156ms&followers=0&between=0ms&lat=10ms&do=";

    fn script(&self) -> &Script {
        &self.script
    }

    fn script_mut(&mut self) -> &mut Script {
        &mut self.script
    }

    fn n_replicas(&self) -> u8 {
        self.sites * (1 + self.followers)
    }

    /// Starts the playhead at the end of a custom scenario. In a built-in workload, starts it while both updates are in
    /// flight.
    fn opening(&self, end: Tick) -> Tick {
        let is_story = steps_pair(&self.script.steps, self.story.steps()).is_none();
        if is_story { Tick(226_000) } else { end }
    }
}

/// The default vectors to compare, which are concurrent.
const COMPARED: (Counts, Counts) = (Counts([2, 1, 0]), Counts([1, 2, 0]));

impl Config for MultiConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        live_params::until(),
        row("story", strings::STORY, &Choice { place: STORY, choices: STORIES, name: strings::story }),
        row("sites", strings::SITES, &Count { place: place!(sites), min: SITES.0, max: |_| SITES.1 }),
        row("followers", strings::FOLLOWERS, &Count { place: place!(followers), min: 0, max: |_| FOLLOWERS_MAX }),
        row(
            "topology",
            strings::TOPOLOGY,
            &Choice { place: place!(topology), choices: TOPOLOGIES, name: strings::topology },
        ),
        row(
            "conflicts",
            strings::CONFLICTS,
            &Choice { place: place!(conflicts), choices: CONFLICTS, name: strings::conflicts },
        ),
        row(
            "between",
            strings::BETWEEN,
            &Text { place: place!(between), parse: parse_between, show: |between| between.compact(), control: BETWEEN },
        ),
        row("ask", strings::ASK, &Choice { place: place!(routing), choices: ASKS, name: strings::ask }),
        row(
            "lat",
            strings::LATENCY,
            &Text { place: place!(latency), parse: parse_latency, show: Latency::to_string, control: FIELD },
        )
        .hint(strings::LATENCY_HINT),
        row("loss", strings::LOSS, &Percent { place: place!(loss) }),
        row("dup", strings::DUPLICATION, &Percent { place: place!(duplication) }),
        row(
            "a",
            strings::VERSION_A,
            &Text {
                place: place!(compared.0),
                parse: parse_counts,
                show: Counts::to_string,
                control: Control::Elsewhere,
            },
        ),
        row(
            "b",
            strings::VERSION_B,
            &Text {
                place: place!(compared.1),
                parse: parse_counts,
                show: Counts::to_string,
                control: Control::Elsewhere,
            },
        ),
        scenario::seed(),
        scenario::steps(),
        scenario::at(),
        row(
            "gap",
            strings::GAP,
            &Text {
                place: place!(gap),
                parse: |text| parse_span(text, Tick::ZERO, GAP_MAX),
                show: |gap| format!("{}ms", gap.0 / 1_000),
                control: Control::Slider { min: 0, max: (GAP_MAX.0 / 1_000) as i32, unit: "ms" },
            },
        ),
        live_params::changes(),
    ];

    keeps_trace!(script.trace);
}

fn parse_between(text: &str) -> Result<Tick, String> {
    parse_span(text, Tick::ZERO, BETWEEN_MAX)
}

/// Parses counters such as `2.1`. Omitted counters are zero.
fn parse_counts(text: &str) -> Result<Counts, String> {
    let mut counts = [0; SITES.1 as usize];
    let mut parts = text.split('.');
    for (count, part) in counts.iter_mut().zip(&mut parts) {
        *count = parse_count(part, 0, COUNT_MAX)?;
    }
    match parts.next() {
        None => Ok(Counts(counts)),
        Some(_) => {
            Err(format!("expected a number for each of three leaders, such as 2.1.0, not `{}`", shortened(text)))
        }
    }
}

/// Formats as `2.1.0`.
impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [first, second, third] = self.0;
        write!(f, "{first}.{second}.{third}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use expect_test::expect;
    use faultline_model::version::Order;
    use proptest::prelude::*;

    #[test]
    fn a_link_says_only_what_differs_from_the_default() {
        testing::check::<MultiConfig>(
            "sites=2&followers=1&between=0.05s&conflicts=merge&ask=home&a=2.1&lat=1ms",
            expect![[r#"
            conflicts=merge
        "#]],
        );
        testing::check::<MultiConfig>(
            "story=cart&sites=3&do=0 crash r2&at=12ms&b=0.0.5",
            expect![[r#"
            story=cart&sites=3&b=0.0.5&do=0+crash+r2&at=12ms
        "#]],
        );
    }

    #[test]
    fn bad_values_are_named_with_what_was_used_instead() {
        testing::check::<MultiConfig>(
            "story=x&sites=4&followers=3&topology=line&conflicts=no&between=1s&ask=me&lat=fast&loss=101&a=1.2.3.4&b=9&c=1",
            expect![[r#"

                story: expected register, cart, likes, text, not `x`; used register instead
                sites: expected a number from 2 to 3, not `4`; used 2 instead
                followers: expected a number from 0 to 2, not `3`; used 1 instead
                topology: expected all, ring, star, not `line`; used all instead
                conflicts: expected lww, siblings, merge, not `no`; used lww instead
                between: expected a duration from 0s to 200ms, not `1s`; used 50ms instead
                ask: expected home, turns, not `me`; used home instead
                lat: expected a latency such as `5ms`, `2ms..8ms` or `exp 5ms`, or one of `lnkd-ssd`, `lnkd-disk`, `ymmr` or `wan`, not `fast`; used 1ms instead
                loss: expected a percentage from 0 to 100, such as 99.9, not `101`; used 0 instead
                a: expected a number for each of three leaders, such as 2.1.0, not `1.2.3.4`; used 2.1.0 instead
                b: expected a number from 0 to 5, not `9`; used 1.2.0 instead
                c: this page has no such setting and ignored it; it knows live, story, sites, followers, topology, conflicts, between, ask, lat, loss, dup, a, b, seed, do, at, gap, set, trace"#]],
        );
    }

    #[test]
    fn a_story_brings_its_steps() {
        for (word, story) in STORIES {
            assert_eq!(parse_steps(story.steps()).1, [], "{word}");
            let config = MultiConfig::default().with_story(*story);
            assert_eq!(config, MultiConfig::from_query(&format!("story={word}")).0);
        }
    }

    #[test]
    fn a_client_is_patient_enough_for_a_leader_far_away() {
        for between in ["0ms", "200ms"] {
            let config = MultiConfig::from_query(&format!("between={between}")).0;
            assert!(config.setup().patience.0 > 2 * config.between.0 + 10_000);
        }
    }

    #[test]
    fn only_the_leaders_that_are_there_are_compared() {
        let compare = |sites| {
            let (a, b) = (Counts([1, 1, 0]), Counts([1, 0, 1]));
            a.vector(sites, 2).compare(&b.vector(sites, 2))
        };
        assert_eq!((compare(2), compare(3)), (Order::After, Order::Concurrent));
    }

    proptest! {
        #[test]
        fn any_query_gives_a_configuration_that_survives_its_link(
            query in "((story|sites|followers|topology|conflicts|between|ask|lat|loss|dup|a|b|seed|do|at|trace)=[a-z0-9 .;=-]{0,12}&?){0,8}",
        ) {
            testing::survives_its_link::<MultiConfig>(&query)?;
        }
    }
}
