//! Presses in the picture of the slots, and their list in the query string: `do=get cat;edit cat;get cat x12`.

use std::ops::Range;

use faultline_lab_kit::lens;
use faultline_lab_kit::page_state::PressableConfig;
use faultline_lab_kit::settings::press_list::PressListSetting;
use faultline_model::topics::caching::cache_aside::Operation;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;

use super::{CacheConfig, CacheView, TYPED_MAX};
use crate::run::timeline::start_of;

/// The names of the photos. A photo's key is its index.
pub const PHOTOS: [&str; 4] = ["cat", "boat", "tree", "moon"];
/// Number of users who ask at once in a stampede.
pub const CROWD: u32 = 12;
/// Maximum number of presses. They must all play within the range of `at`.
pub const PRESSES_MAX: usize = 100;

impl CacheConfig {
    /// The value of `do=`.
    pub const PRESS_LIST: PressListSetting<Self, Operation> = PressListSetting {
        lens: lens!(presses),
        max: PRESSES_MAX,
        add: |_, presses, item| parse_press(item).map(|press| presses.push(press)),
        format: |press| format_press(*press),
    };

    /// Returns the number of requests and edits in the picture of the slots.
    pub fn n_operations(&self) -> usize {
        if self.view == CacheView::Typed { self.requests().1.len() } else { self.presses.len() }
    }

    /// Returns whether the run has no room for another press.
    pub fn is_full(&self) -> bool {
        self.n_operations() >= if self.view == CacheView::Typed { TYPED_MAX } else { PRESSES_MAX }
    }
}

impl PressableConfig for CacheConfig {
    type Press = Operation;

    /// Adds the operation at the end of the run, wherever the playhead is. Typed requests stay in their own list.
    fn press(&mut self, press: &Operation, _: Tick) -> Range<Tick> {
        let n_before = self.n_operations();
        match self.view {
            _ if self.is_full() => {}
            CacheView::Photos => self.presses.push(*press),
            CacheView::Typed => {
                if let Some(name) = self.requests().0.get(press.key() as usize) {
                    self.typed = format!("{} {name}", self.typed);
                }
            }
            CacheView::ColdStart | CacheView::Policies => {}
        }
        start_of(n_before)..start_of(self.n_operations())
    }
}

fn parse_press(item: &str) -> Result<Operation, String> {
    let words: Vec<&str> = item.split_whitespace().collect();
    let key = |name: &str| match PHOTOS.iter().position(|photo| *photo == name) {
        Some(key) => Ok(key as u32),
        None => Err(format!("expected cat, boat, tree or moon, not `{}`", truncate(name))),
    };
    match words[..] {
        ["get", name] => Ok(Operation::read(key(name)?, 1)),
        ["get", name, count] if count == format!("x{CROWD}") => Ok(Operation::read(key(name)?, CROWD)),
        ["edit", name] => Ok(Operation::write(key(name)?)),
        _ => Err(format!("expected `get cat`, `get cat x{CROWD}` or `edit cat`, not `{}`", truncate(item))),
    }
}

/// Formats a press on a photo as `do=` has it.
pub fn format_press(press: Operation) -> String {
    let name = PHOTOS[press.key() as usize];
    match press.n_readers() {
        None => format!("edit {name}"),
        Some(1) => format!("get {name}"),
        Some(n) => format!("get {name} x{n}"),
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::settings;

    use super::*;
    use crate::settings::END;

    #[test]
    fn an_invalid_press_is_reported_and_the_others_are_kept() {
        settings::check::<CacheConfig>(
            "show=photos&do=get  cat; get dog;edit cat x12;;get moon x12;edit tree",
            expect![[r#"
                show=photos&do=get+cat;get+moon+x12;edit+tree
                do: expected cat, boat, tree or moon, not `dog`; ignored
                do: expected `get cat`, `get cat x12` or `edit cat`, not `edit cat x12`; ignored"#]],
        );
    }

    #[test]
    fn a_long_list_is_cut_with_a_warning_and_takes_no_more_presses() {
        let (mut config, warnings) = CacheConfig::from_query(&format!("show=photos&do={}", "get+cat;".repeat(101)));
        assert_eq!(warnings[0].message, "a run has at most 100 presses, so remove those from `get cat` on; ignored");
        let effect = config.press(&Operation::write(0), Tick::ZERO);
        assert_eq!(config.presses, [Operation::read(0, 1); PRESSES_MAX]);
        assert!(effect.is_empty() && effect.end <= END);
    }
}
