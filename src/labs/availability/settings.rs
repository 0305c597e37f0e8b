//! The availability lab's settings and their URL parameters.

use faultline_model::block_diagram::{Diagram, Name};
use faultline_model::decimal::Decimal;
use faultline_model::tick::{Tick, parse_duration};

use super::strings;
use crate::lab_kit::setting::{
    Config, Control, DURATION_FIELD, SeedSetting, Setting, SettingValue, TextSetting, fingerprint_field, lens, row,
    state_row,
};
use crate::platform::number::Quantity;
use crate::platform::query::truncate;
use crate::platform::query_values::{parse_builtin, parse_count, parse_percent};

/// The choices for the number of replicas that must be up.
const COUNTS: [&str; 5] = ["1", "2", "3", "4", "5"];
const DIAGRAM: &str = "lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.95%)";

/// The lab's configuration.
#[derive(Debug, Clone, PartialEq)]
pub struct AvailabilityConfig {
    pub diagram: Diagram,
    /// The common-cause factor β: the percentage of a redundant component's unavailability that hits its whole group at
    /// once.
    pub beta: Decimal,
    /// The default mean time to repair.
    pub mttr: Tick,
    /// The availability target, in percent, once the user has set one.
    pub target: Option<Decimal>,
    /// The ids of the instances that the user has crashed. They affect the picture, not the availability.
    pub crashed: Vec<String>,
    /// The component for the replica calculator. It is kept when an edit removes the component, so that undo restores
    /// it.
    pub part: Option<Name>,
    /// How many of its replicas must be up: one of [`COUNTS`].
    pub needed: u8,
    pub seed: u64,
    /// The run's fingerprint at the time the permalink was created.
    pub trace: Option<String>,
}

impl Default for AvailabilityConfig {
    fn default() -> Self {
        AvailabilityConfig {
            diagram: parse_builtin(DIAGRAM),
            beta: Decimal::default(),
            mttr: Tick::HOUR,
            target: None,
            crashed: Vec::new(),
            part: None,
            needed: 1,
            seed: 1,
            trace: None,
        }
    }
}

impl AvailabilityConfig {
    /// Returns the target in percent. The report and the replica calculator assume four nines if there is none.
    pub fn target_or_default(&self) -> Decimal {
        self.target.unwrap_or_else(|| parse_builtin("99.99"))
    }

    /// Replaces the diagram, and forgets crashes of components that it no longer has.
    pub fn set_diagram(&mut self, diagram: Diagram) {
        let instances = diagram.instances();
        // A component that has been replicated lives on as its first replica.
        let same = |id: &String| {
            [id.clone(), format!("{id}#1")].into_iter().find(|id| instances.iter().any(|it| it.id == *id))
        };
        self.crashed = self.crashed.iter().filter_map(same).collect();
        self.diagram = diagram;
    }

    /// Returns the replica calculator's component, if the diagram still has it.
    pub fn chosen_component(&self) -> Option<Name> {
        self.part.clone().filter(|part| self.diagram.names().contains(part))
    }
}

impl Config for AvailabilityConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "d",
            strings::NOTATION_LABEL,
            &TextSetting {
                lens: lens!(diagram),
                parse: parse_diagram,
                format: Diagram::to_string,
                control: Control::Hidden,
            },
        ),
        row(
            "beta",
            strings::BETA_LABEL,
            &TextSetting {
                lens: lens!(beta),
                parse: parse_percent,
                format: Decimal::to_string,
                control: Control::Hidden,
            },
        ),
        row(
            "mttr",
            strings::MTTR_LABEL,
            &TextSetting {
                lens: lens!(mttr),
                parse: parse_mttr,
                format: |mttr| mttr.compact(),
                control: DURATION_FIELD,
            },
        ),
        row(
            "target",
            strings::TARGET_PERCENT,
            &TextSetting {
                lens: lens!(target),
                parse: |text| {
                    if text.trim().is_empty() { Ok(None) } else { parse_percent(text).map(Some) }
                },
                format: |target| target.as_ref().map(Decimal::to_string).unwrap_or_default(),
                control: Control::Number(Quantity::Availability),
            },
        )
        .hint(strings::TARGET_HINT),
        row("part", strings::COMPONENT, &ComponentValue),
        row("need", strings::NEEDED, &NeededValue),
        row("seed", strings::SEED_LABEL, &SeedSetting { lens: lens!(seed) }),
        state_row("down", &CrashedValue),
    ];

    fingerprint_field!(trace);
}

/// Parses a diagram. Only text that is invalid as it stands is read as typed text, so released links keep their meaning.
fn parse_diagram(text: &str) -> Result<Diagram, String> {
    text.parse().or_else(|_| super::notation::normalise(text)?.parse().map_err(|error| format!("{error}")))
}

fn parse_mttr(text: &str) -> Result<Tick, String> {
    match parse_duration(text) {
        Ok(Tick::ZERO) => Err("a repair takes longer than nothing, such as 1h or 30m".to_owned()),
        Ok(mttr) => Ok(mttr),
        Err(error) => Err(error.to_string()),
    }
}

/// The `part` setting: the name of the replica calculator's component.
struct ComponentValue;

impl SettingValue<AvailabilityConfig> for ComponentValue {
    fn read(&self, config: &mut AvailabilityConfig, text: &str) -> Result<(), String> {
        let part = config.diagram.names().into_iter().find(|name| name.as_str() == text);
        let part = part.ok_or_else(|| format!("the diagram has no component `{}`", truncate(text)))?;
        config.part = Some(part);
        Ok(())
    }

    fn write(&self, config: &AvailabilityConfig) -> String {
        config.chosen_component().as_ref().map(Name::to_string).unwrap_or_default()
    }

    fn control(&self, _: &AvailabilityConfig) -> Control {
        Control::Hidden
    }
}

/// The `down` setting: the ids of the crashed instances, separated by commas.
struct CrashedValue;

impl SettingValue<AvailabilityConfig> for CrashedValue {
    fn read(&self, config: &mut AvailabilityConfig, text: &str) -> Result<(), String> {
        let instances = config.diagram.instances();
        let mut crashed: Vec<String> = Vec::new();
        for id in text.split(',').map(str::trim).filter(|id| !id.is_empty()) {
            if instances.iter().all(|instance| instance.id != id) {
                return Err(format!("the diagram has no component `{}`", truncate(id)));
            }
            if crashed.iter().all(|other| other != id) {
                crashed.push(id.to_owned());
            }
        }
        config.crashed = crashed;
        Ok(())
    }

    fn write(&self, config: &AvailabilityConfig) -> String {
        config.crashed.join(",")
    }

    fn control(&self, _: &AvailabilityConfig) -> Control {
        Control::Hidden
    }
}

/// The `need` setting. It has so few values that it is a drop-down.
struct NeededValue;

impl SettingValue<AvailabilityConfig> for NeededValue {
    fn read(&self, config: &mut AvailabilityConfig, text: &str) -> Result<(), String> {
        config.needed = parse_count(text, 1, COUNTS.len() as u8)?;
        Ok(())
    }

    fn write(&self, config: &AvailabilityConfig) -> String {
        config.needed.to_string()
    }

    fn control(&self, _: &AvailabilityConfig) -> Control {
        Control::Choice(COUNTS.map(|count| (count, count)).to_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::session::testing;
    use crate::platform::query;
    use expect_test::expect;

    #[test]
    fn query_omits_default_values() {
        testing::check::<AvailabilityConfig>(
            "d=a 99% | b 99%&seed=1&beta=5&mttr=60m",
            expect![[r#"
                d=a+99%25+|+b+99%25&beta=5
            "#]],
        );
    }

    #[test]
    fn invalid_values_are_reported_with_their_fallback() {
        testing::check::<AvailabilityConfig>(
            "d=a 99% >&beta=200&mttr=0s&target=x&part=nobody&seed=-1&color=red",
            expect![[r#"

                d: expected a component such as `app 99.9%`, a group in parentheses, or `2 of 3 app 99.9%`, but the text ends here; used lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.95%) instead
                beta: expected a percentage from 0 to 100, such as 99.9, not `200`; used 0 instead
                mttr: a repair takes longer than nothing, such as 1h or 30m; used 1h instead
                target: expected a number such as `99.95`, not `x`; ignored
                part: the diagram has no component `nobody`; ignored
                seed: expected a whole number such as 7, not `-1`; used 1 instead
                color: this page has no such setting and ignored it; it knows d, beta, mttr, target, part, need, seed, down, trace"#]],
        );
    }

    #[test]
    fn a_crash_survives_the_addition_of_a_spare() {
        for (edited, expected) in [("a 99% > (b 99% | c 99%)", "b"), ("a 99% > 1 of 2 b 99%", "b#1"), ("a 99%", "")] {
            let (mut config, _) = AvailabilityConfig::from_query(&query::encode_query("d=a 99% > b 99%&down=b"));
            config.set_diagram(parse_builtin(edited));
            assert_eq!(config.crashed.join(","), expected);
        }
    }

    #[test]
    fn query_omits_a_removed_component() {
        let (config, _) = AvailabilityConfig::from_query(&query::encode_query("d=a 99% > b 99%&part=b"));
        let edited = AvailabilityConfig { diagram: parse_builtin("a 99%"), ..config };
        assert_eq!(edited.to_query(), "d=a+99%25");
    }

    #[test]
    fn a_diagram_in_a_link_takes_numbers_as_the_fields_do() {
        let typed = parse_diagram("a 99,95 % > b mtbf 1,000,000 h mttr 4 hours").expect("the numbers are clear");
        assert_eq!(Ok(typed), parse_diagram("a 99.95% > b mtbf 1000000h mttr 4h"));
        assert!(parse_diagram("a mtbf 1,000 h mttr 1h").is_err_and(|question| question.contains("1000 or 1.")));
    }
}
