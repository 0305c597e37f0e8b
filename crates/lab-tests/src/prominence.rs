//! Folded and removed settings are out of sight in Play. A link that sets one shows it, and it stays while it is used.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Action, Move};
use faultline_lab_kit::settings::setting::{Control, Prominence, Setting};
use faultline_platform::query;

use crate::page::{RenderedPage, offered_values, open, press, set};

/// Of these texts, every field accepts one.
const TYPED: [&str; 7] = ["7", "0.7", "7ms", "7s", "7h", "10m 7%", "700ms"];

pub fn check<C: LabSpec>() {
    let play = open::<C>("mode=play");
    assert_eq!(open::<C>(&play.to_query()).revealed(), [""; 0], "after a reload");
    let page = RenderedPage::new(&play);
    let rows = || C::SETTINGS.iter().filter(|row| row.prominence != Prominence::Shown && !row.label.is_empty());
    for row in rows() {
        let key = row.key;
        let is_folded = matches!(row.prominence, Prominence::Advanced { .. } | Prominence::InAdvancedPanel);
        let expected = if is_folded { vec![false] } else { vec![] };
        assert_eq!(page.controls_in_tabs(key), expected, "`{key}` in Play");

        let pair = query::write(&[(key, other_value(row, play.scene()))]);
        let rest = query::with_value(&play.scene().to_query(), key, None);
        let link = format!("{pair}&{rest}");
        assert_eq!(RenderedPage::at::<C>(&link).controls_in_tabs(key), [true], "{link}");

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
fn other_value<C: LabSpec>(row: &Setting<C>, scene: &C) -> String {
    let control: Control = row.value.control(scene);
    let candidates = offered_values(&control).unwrap_or_else(|| TYPED.map(str::to_owned).into());
    let differs = |text: &String| {
        let mut changed = scene.clone();
        row.value.read(&mut changed, text).is_ok() && row.value.write(&changed) != row.value.write(scene)
    };
    candidates.into_iter().find(differs).unwrap_or_else(|| panic!("no other value for `{}`", row.key))
}
