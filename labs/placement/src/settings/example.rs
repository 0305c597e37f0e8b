//! The settings of the twelve-key example, and their values in URLs.

use faultline_lab_kit::settings::setting::{Control, SettingValue};
use faultline_model::partitioning::placement::example::{Axis, ExampleOutcome, KeySet, Ranges, Workload, place};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::query::truncate;
use faultline_platform::query_values::Choices;

use super::super::settings::PlacementConfig;

pub const KEY_SETS: Choices<Option<KeySet>> =
    &[("names", Some(KeySet::Names)), ("times", Some(KeySet::Timestamps)), ("off", None)];
pub const IS_HASHED: Choices<bool> = &[("range", false), ("hash", true)];
pub const REQUESTS: Choices<Requests> =
    &[("ordinary", Requests::Ordinary), ("scan", Requests::RangeQuery), ("hot", Requests::HotKey)];

/// The kind of workload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Requests {
    Ordinary,
    RangeQuery,
    HotKey,
}

/// The example's configuration. Settings that do not apply have their defaults, so equal pictures have equal URLs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExampleConfig {
    /// Whether the lab shows the example; otherwise it shows a large run.
    pub is_shown: bool,
    pub keys: KeySet,
    pub ranges: Ranges,
    pub requests: Requests,
    /// Indices of the range query's first and last key.
    pub scan: [usize; 2],
    /// Index of the hot key.
    pub hot_key: usize,
    /// Number of the hot key's sub-keys; 1 without salting.
    pub n_sub_keys: u8,
}

impl Default for ExampleConfig {
    fn default() -> Self {
        ExampleConfig {
            is_shown: false,
            keys: KeySet::Names,
            ranges: Ranges::equal(Axis::FirstLetter),
            requests: Requests::Ordinary,
            scan: [3, 5],
            hot_key: 1,
            n_sub_keys: 1,
        }
    }
}

impl ExampleConfig {
    /// Returns the example's keys, or `None` for a large run.
    pub fn shown_keys(&self) -> Option<KeySet> {
        self.is_shown.then_some(self.keys)
    }

    /// Switches to other keys with equal ranges and ordinary requests, or with `None` to a large run.
    pub fn show_keys(&mut self, keys: Option<KeySet>) {
        match keys {
            _ if keys == self.shown_keys() => {}
            None => *self = ExampleConfig::default(),
            Some(keys) => {
                let axis = if self.is_hashed() { Axis::Hash } else { keys.sorted_axis() };
                *self = ExampleConfig { is_shown: true, keys, ranges: Ranges::equal(axis), ..ExampleConfig::default() };
            }
        }
    }

    pub fn is_hashed(&self) -> bool {
        self.ranges.axis() == Axis::Hash
    }

    /// Switches between hash and range partitioning. The new axis starts with equal ranges.
    pub fn set_hashed(&mut self, is_hashed: bool) {
        if is_hashed != self.is_hashed() {
            self.ranges = Ranges::equal(if is_hashed { Axis::Hash } else { self.keys.sorted_axis() });
        }
    }

    pub fn set_requests(&mut self, requests: Requests) {
        if requests != self.requests {
            let ExampleConfig { scan, hot_key, n_sub_keys, .. } = ExampleConfig::default();
            *self = ExampleConfig { requests, scan, hot_key, n_sub_keys, ..*self };
        }
    }

    /// Queries the keys from one index to another, in either order.
    pub fn query(&mut self, [one, other]: [usize; 2]) {
        self.set_requests(Requests::RangeQuery);
        self.scan = [one.min(other), one.max(other)];
    }

    /// Makes a key hot, or returns to ordinary requests if it is hot already.
    pub fn toggle_hot(&mut self, key: usize) {
        if self.hot() == Some(key) {
            return self.set_requests(Requests::Ordinary);
        }
        self.set_requests(Requests::HotKey);
        self.hot_key = key;
    }

    /// Returns the index of the hot key, if there is one.
    pub fn hot(&self) -> Option<usize> {
        (self.requests == Requests::HotKey).then_some(self.hot_key)
    }

    /// Returns the first and last key of the range query, if there is one.
    pub fn queried(&self) -> Option<[usize; 2]> {
        (self.requests == Requests::RangeQuery).then_some(self.scan)
    }

    pub fn key(&self, index: usize) -> &'static str {
        self.keys.keys()[index]
    }

    pub fn run(&self) -> ExampleOutcome {
        let workload = match self.requests {
            Requests::Ordinary => Workload::Ordinary,
            Requests::RangeQuery => Workload::RangeQuery(self.scan),
            Requests::HotKey => Workload::HotKey { key: self.hot_key, n_sub_keys: self.n_sub_keys },
        };
        place(self.keys, self.ranges, workload)
    }

    /// Returns a short hash of every key's place and load, and of the servers queried.
    pub fn fingerprint(&self) -> String {
        let outcome = self.run();
        let mut hash = Fnv1a::default();
        for record in &outcome.records {
            hash.bytes(record.name.as_bytes());
            let position = record.position.into();
            let server = record.server as u32;
            let is_match = record.is_match.into();
            [position, server, record.writes, record.reads, is_match].into_iter().for_each(|it| hash.word(it.into()));
        }
        outcome.servers.iter().for_each(|server| hash.word(server.is_queried.into()));
        base32_id(hash.finalize())
    }

    fn parse_key(&self, text: &str) -> Option<usize> {
        self.keys.keys().iter().position(|key| *key == text)
    }

    fn expected_keys(&self, what: &str, text: &str) -> String {
        format!("expected {what} of the keys {}, not `{}`", self.keys.keys().join(" "), truncate(text))
    }
}

/// A setting that applies only in some states of the example. In others it is rejected, not silently ignored.
pub struct Conditional {
    pub applies: fn(&ExampleConfig) -> bool,
    /// The part of a URL that makes it apply.
    pub needs: &'static str,
    pub value: &'static dyn SettingValue<PlacementConfig>,
}

impl Conditional {
    /// Creates a setting that applies whenever the example is shown.
    pub const fn in_example(value: &'static dyn SettingValue<PlacementConfig>) -> Conditional {
        Conditional { applies: |example| example.is_shown, needs: "example=names or example=times", value }
    }

    /// Creates a setting that applies to a hot key.
    pub const fn of_hot_key(value: &'static dyn SettingValue<PlacementConfig>) -> Conditional {
        Conditional { applies: |example| example.hot().is_some(), needs: "requests=hot", value }
    }

    /// Creates a setting that applies to a range query.
    pub const fn of_query(value: &'static dyn SettingValue<PlacementConfig>) -> Conditional {
        Conditional { applies: |example| example.queried().is_some(), needs: "requests=scan", value }
    }
}

impl SettingValue<PlacementConfig> for Conditional {
    fn read(&self, config: &mut PlacementConfig, text: &str) -> Result<(), String> {
        if (self.applies)(&config.example) {
            self.value.read(config, text)
        } else {
            Err(format!("this setting needs {}", self.needs))
        }
    }

    fn write(&self, config: &PlacementConfig) -> String {
        self.value.write(config)
    }

    fn control(&self, config: &PlacementConfig) -> Control {
        self.value.control(config)
    }
}

/// A setting that is edited in the picture, and whose values depend on the keys and the axis.
pub struct InPicture {
    read: fn(&mut ExampleConfig, &str) -> Result<(), String>,
    write: fn(&ExampleConfig) -> String,
}

impl SettingValue<PlacementConfig> for InPicture {
    fn read(&self, config: &mut PlacementConfig, text: &str) -> Result<(), String> {
        (self.read)(&mut config.example, text)
    }

    fn write(&self, config: &PlacementConfig) -> String {
        (self.write)(&config.example)
    }

    fn control(&self, _: &PlacementConfig) -> Control {
        Control::Hidden
    }
}

/// The boundaries, as positions on the axis: `3 6 12`.
pub const BOUNDARIES: InPicture = InPicture {
    read: |example, text| {
        let axis = example.ranges.axis();
        let positions: Option<Vec<u8>> = words(text).map(|word| word.parse().ok()).collect();
        let ranges = positions.and_then(|positions| Ranges::new(axis, positions.try_into().ok()?));
        example.ranges = ranges.ok_or_else(|| {
            let last = axis.size() - 1;
            format!("expected three rising positions from 1 to {last}, such as 3 6 12, not `{}`", truncate(text))
        })?;
        Ok(())
    },
    write: |example| example.ranges.boundaries().map(|position| position.to_string()).join(" "),
};

/// The range query's first and last key: `dev fay`.
pub const SCAN: InPicture = InPicture {
    read: |example, text| {
        let keys: Option<Vec<usize>> = words(text).map(|word| example.parse_key(word)).collect();
        let ends = keys.and_then(|keys| keys.try_into().ok()).ok_or_else(|| example.expected_keys("two", text))?;
        example.query(ends);
        Ok(())
    },
    write: |example| example.scan.map(|key| example.key(key)).join(" "),
};

/// The hot key: `ben`.
pub const HOT_KEY: InPicture = InPicture {
    read: |example, text| {
        example.hot_key = example.parse_key(text.trim()).ok_or_else(|| example.expected_keys("one", text))?;
        Ok(())
    },
    write: |example| example.key(example.hot_key).to_owned(),
};

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', ',']).filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn invalid_and_inapplicable_values_are_reported() {
        settings::check::<PlacementConfig>(
            "by=hash&subkeys=3",
            expect![[r#"

            by: this setting needs example=names or example=times; used range instead
            subkeys: this setting needs requests=hot; used 1 instead"#]],
        );
        settings::check::<PlacementConfig>(
            "example=names&cuts=6 6 30&requests=scan&scan=dev&hotkey=ana",
            expect![[r#"
                example=names&requests=scan
                cuts: expected three rising positions from 1 to 25, such as 3 6 12, not `6 6 30`; used 6 13 19 instead
                scan: expected two of the keys ana ben cleo dev eli fay gus ivy leo mia tom zoe, not `dev`; used dev fay instead
                hotkey: this setting needs requests=hot; used ben instead"#]],
        );
        settings::check::<PlacementConfig>(
            "example=times&cuts=1,2,59&requests=hot&hotkey=ben&subkeys=9",
            expect![[r#"
                example=times&cuts=1+2+59&requests=hot
                hotkey: expected one of the keys 14:00 14:05 14:10 14:15 14:20 14:25 14:30 14:35 14:40 14:45 14:50 14:55, not `ben`; used 14:05 instead
                subkeys: expected a number from 1 to 8, not `9`; used 1 instead"#]],
        );
    }

    #[test]
    fn a_change_resets_the_settings_that_no_longer_apply() {
        let after = |change: fn(&mut ExampleConfig)| {
            let mut config: PlacementConfig = scene::parse("example=names&by=hash&cuts=1 2 99&requests=hot&subkeys=3");
            change(&mut config.example);
            config.to_query()
        };
        assert_eq!(after(|it| it.set_hashed(false)), "example=names&requests=hot&subkeys=3");
        assert_eq!(after(|it| it.show_keys(Some(KeySet::Timestamps))), "example=times&by=hash");
        assert_eq!(after(|it| it.show_keys(None)), "");
        assert_eq!(after(|it| it.toggle_hot(1)), "example=names&by=hash&cuts=1+2+99");
        assert_eq!(after(|it| it.toggle_hot(0)), "example=names&by=hash&cuts=1+2+99&requests=hot&hotkey=ana&subkeys=3");
        assert_eq!(after(|it| it.query([2, 0])), "example=names&by=hash&cuts=1+2+99&requests=scan&scan=ana+cleo");
    }
}
