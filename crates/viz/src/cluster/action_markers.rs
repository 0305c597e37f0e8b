//! Places the icons and labels in the history chart's row of user actions. Lengths are in SVG units.
//!
//! Crowded markers keep their order and only move right: one that stood before its time would seem to cause the earlier
//! results.

const ICON_WIDTH: f64 = 20.0;
const CHAR_WIDTH: f64 = 7.5;
/// How far a label may push the next one of the same setting. A label that needs more room is left out.
const PUSH_MAX: f64 = 25.0;

/// The icon of a fault, or the label of a changed setting.
pub struct Marker {
    /// The index of its action.
    pub index: usize,
    pub left: f64,
    /// Empty for an icon, and for a label that is left out.
    pub label: String,
    setting: Option<&'static str>,
    width: f64,
}

impl Marker {
    pub fn icon(index: usize, x: f64) -> Marker {
        Marker { index, left: x - ICON_WIDTH / 2.0, label: String::new(), setting: None, width: ICON_WIDTH }
    }

    pub fn label(index: usize, x: f64, setting: &'static str, label: String) -> Marker {
        Marker { index, left: x, width: label.chars().count() as f64 * CHAR_WIDTH + 8.0, label, setting: Some(setting) }
    }

    pub fn right(&self) -> f64 {
        self.left + self.width
    }
}

/// Moves markers apart. They must be in the order of their actions.
pub fn arrange(markers: impl Iterator<Item = Marker>) -> Vec<Marker> {
    let mut row: Vec<Marker> = markers.collect();
    let mut free_from = 0.0;
    for nth in 0..row.len() {
        let next = row[nth + 1..].iter().find(|next| next.setting == row[nth].setting);
        let limit = next.map_or(f64::INFINITY, |next| next.left + PUSH_MAX);
        let marker = &mut row[nth];
        marker.left = marker.left.max(free_from);
        if !marker.label.is_empty() && marker.right() > limit {
            marker.label = String::new();
            marker.width = 0.0;
        }
        free_from = marker.right();
    }
    row
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(actions: &[(f64, &'static str)]) -> String {
        let markers = actions.iter().enumerate().map(|(index, &(x, label))| match label {
            "" => Marker::icon(index, x),
            _ => Marker::label(index, x, &label[..1], label.to_owned()),
        });
        let shown = arrange(markers).into_iter().filter(|marker| marker.width > 0.0);
        shown.map(|marker| format!("{} at {}", marker.index, marker.left)).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn markers_keep_their_order_and_no_label_precedes_its_time() {
        assert_eq!(row(&[(43.0, ""), (75.0, "Wait for 1"), (76.0, "")]), "0 at 33, 1 at 75, 2 at 158");
        assert_eq!(row(&[(10.0, ""); 4]), "0 at 0, 1 at 20, 2 at 40, 3 at 60");
    }

    #[test]
    fn a_label_gives_way_only_to_a_later_value_of_its_setting() {
        let story = [(10.0, "timeout 150 ms"), (115.0, "timeout 450 ms"), (155.0, "")];
        assert_eq!(row(&story), "0 at 10, 1 at 123, 2 at 236");
        assert_eq!(row(&[(10.0, "N = 12"), (16.0, "W = 12"), (22.0, "")]), "0 at 10, 1 at 63, 2 at 116");
        assert_eq!(row(&[(10.0, "Wait for 1"), (20.0, "Wait for 2")]), "1 at 20");
        assert_eq!(row(&[(10.0, "N = 4"), (13.0, "N = 5")]), "1 at 13");
        assert_eq!(row(&[(10.0, "W = 1"), (10.0, "R = 1")]), "0 at 10, 1 at 55.5");
    }
}
