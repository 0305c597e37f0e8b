//! No numeric setting silently ends up with a number other than the typed one.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::settings::setting::{Control, Setting};
use faultline_platform::content;
use faultline_platform::number::{Quantity, normalise};

const MILLISECONDS: [(&str, f64); 6] =
    [("ms", 1.0), ("s", 1e3), ("m", 6e4), ("h", 36e5), ("d", 864e5), ("y", 31_556_952e3)];

/// Checks each numeric setting in the default scene and in those of the story.
pub fn check<C: LabSpec>() {
    let story = content::exercises(C::LAB).story.iter().map(|step| scene::parse::<C>(&step.scene.query));
    for config in story.chain([C::default()]) {
        // A row without a label has no field.
        for setting in C::SETTINGS.iter().filter(|setting| !setting.label.is_empty()) {
            let quantity = match setting.value.control(&config) {
                Control::Number(quantity) => quantity,
                Control::Examples { .. } => Quantity::Duration,
                Control::Seed => Quantity::Integer,
                _ => continue,
            };
            check_setting(&config, setting, quantity);
        }
    }
}

fn check_setting<C: LabSpec>(config: &C, setting: &Setting<C>, quantity: Quantity) {
    let key = setting.key;
    let original = setting.value.write(config);
    // Returns the value in effect, or `None` if the text is rejected.
    let enter = |typed: &str| {
        let mut edited = config.clone();
        let plain = normalise(typed, quantity, setting.label).ok()?;
        if let Err(message) = setting.value.read(&mut edited, &plain) {
            assert!(!message.is_empty() && edited == *config, "{key} does not reject {typed} cleanly");
            return None;
        }
        Some(setting.value.write(&edited))
    };
    let too_large = match key {
        "seed" => "50000000000000000",
        _ if original.contains(char::is_alphabetic) => "500000y",
        _ => "50000000",
    };
    assert_eq!(enter(too_large), None, "{key} takes {too_large}");

    let typed = with_decimal_comma(&original);
    let Some(value) = enter(&typed) else { return };
    // In a list of weights, the comma separates two numbers.
    let meant = typed.replacen(',', if key == "weights" { " " } else { "." }, 1);
    assert!((amount(&value) - amount(&meant)).abs() < 5e-7, "{key}: {typed} became {value}");
}

/// Checks that an availability which may be meant as a fraction is refused, in its field and in a link.
pub fn check_bare_fraction<C: LabSpec>(key: &str) {
    let setting = C::SETTINGS.iter().find(|setting| setting.key == key).expect(key);
    let mut config = C::default();
    assert!(setting.value.read(&mut config, "0.99").is_err(), "{key}");

    for query in [format!("{key}=0.99"), format!("live=on&set=200ms+{key}=0.99")] {
        let (linked, warnings) = C::from_query(&query);
        assert_eq!(setting.value.write(&linked), setting.value.write(&config), "{query}");
        assert!(warnings.iter().any(|warning| warning.key == key || warning.key == "set"), "{query}");
    }

    assert_eq!(setting.value.read(&mut config, "0.99%"), Ok(()));
    assert_eq!(setting.value.write(&config), "0.99%");
}

fn is_numeric(c: char) -> bool {
    c.is_ascii_digit() || c == '.'
}

/// Gives the first number in a text the fraction `,5`.
fn with_decimal_comma(text: &str) -> String {
    let Some(start) = text.find(|c: char| c.is_ascii_digit()) else { return "2,5".to_owned() };
    let after_whole = text[start..].trim_start_matches(|c: char| c.is_ascii_digit());
    let before = &text[..text.len() - after_whole.len()];
    format!("{before},5{}", after_whole.trim_start_matches(is_numeric))
}

/// Adds up the numbers in a text, with durations in milliseconds, so that `10.5m` equals `10m30s`.
fn amount(text: &str) -> f64 {
    let Some(start) = text.find(|c: char| c.is_ascii_digit()) else { return 0.0 };
    let rest = text[start..].trim_start_matches(is_numeric);
    let number: f64 = text[start..text.len() - rest.len()].parse().expect(text);
    let unit = MILLISECONDS.iter().find(|(unit, _)| rest.starts_with(unit));
    number * unit.map_or(1.0, |(_, factor)| *factor) + amount(rest)
}
