//! Folded and removed settings are out of sight in Play. A link that sets one shows it, and it stays while it is used.

use faultline::lab_kit::page_state::{Action, Move};
use faultline::lab_kit::settings::setting::{Config, Control, Prominence, Setting};
use faultline::labs::{placement, storm};
use faultline::platform::query;

use super::page::{Page, offered_values, open, press, set};

/// Of these texts, every field accepts one.
const TYPED: [&str; 7] = ["7", "0.7", "7ms", "7s", "7h", "10m 7%", "700ms"];

pub fn check<C: Config>() {
    let play = open::<C>("mode=play");
    assert_eq!(open::<C>(&play.to_query()).revealed(), [""; 0], "after a reload");
    let page = Page::new(&play);
    let rows = || C::SETTINGS.iter().filter(|row| row.prominence != Prominence::Shown && !row.label.is_empty());
    for row in rows() {
        let key = row.key;
        let is_folded = matches!(row.prominence, Prominence::Advanced { .. } | Prominence::InAdvancedPanel);
        let expected = if is_folded { vec![false] } else { vec![] };
        assert_eq!(page.controls_in_tabs(key), expected, "`{key}` in Play");

        let pair = query::write(&[(key, other_value(row, play.scene()))]);
        let rest = query::with_value(&play.scene().to_query(), key, None);
        let link = format!("{pair}&{rest}");
        assert_eq!(Page::at::<C>(&link).controls_in_tabs(key), [true], "{link}");

        let linked = play.reduce(Action::Open(link));
        let restored = set(&linked, key, &row.value.write(play.scene()));
        assert!(restored.revealed().contains(&key), "`{key}` vanishes at its usual value");
        assert!(!press(&restored, Move::OpenStep(0)).revealed().contains(&key), "`{key}` stays for the story");
    }
    for row in C::SETTINGS {
        let is_known = |choice: &&str| row.value.read(&mut C::default(), choice).is_ok();
        assert!(row.advanced_choices.iter().all(is_known), "`{}` folds an unknown choice", row.key);
    }
}

/// Returns a valid value that differs from the one in `scene`.
fn other_value<C: Config>(row: &Setting<C>, scene: &C) -> String {
    let control: Control = row.value.control(scene);
    let candidates = offered_values(&control).unwrap_or_else(|| TYPED.map(str::to_owned).into());
    let differs = |text: &String| {
        let mut changed = scene.clone();
        row.value.read(&mut changed, text).is_ok() && row.value.write(&changed) != row.value.write(scene)
    };
    candidates.into_iter().find(differs).unwrap_or_else(|| panic!("no other value for `{}`", row.key))
}

#[test]
fn a_link_shows_a_removed_setting_that_it_sets_to_the_default() {
    assert_eq!(Page::at::<placement::Spec>("n=100&rr=60").controls_in_tabs("rr"), [true]);
}

#[test]
fn a_story_has_only_the_controls_that_it_needs_or_that_a_link_has_changed() {
    let step = open::<storm::Spec>("step=3");
    let page = Page::new(&step);
    assert!(page.has_control("breaker") && !page.has_control("budget"));
    let changed = set(&step, "budget", "10");
    assert!(Page::new(&changed).has_control("budget"));
    assert!(!set(&changed, "budget", "off").story_omits("budget"));
    // The guide has three main controls, and the others begin the Settings tab.
    assert_eq!(Page::new(&press(&step, Move::Play)).controls_in_tabs("budget"), [true]);
}
