//! The two choices of Play, each with what it does to the scorecard.

use faultline_lab_kit::controls::read_out::{Glyph, ReadOut, trade_off};
use faultline_lab_kit::controls::{Controls, field};
use faultline_lab_kit::page_state::session::Session;
use faultline_platform::format::rounded_ms;
use faultline_ui::icon;

use crate::run::score::{Grade, Score, Scores};
use crate::settings::FamiliesConfig;
use crate::settings::cases::Case;

/// Adds the controls for conflicts and for synchronous followers.
pub fn with_trade_offs(session: &Session<FamiliesConfig>, scores: &Scores, controls: Controls) -> Controls {
    controls
        .with("conflicts", trade_off(field(session, "conflicts"), &conflict_figures(scores)))
        .with("acks", trade_off(field(session, "acks"), &leader_figures(scores)))
}

/// Sums up the rows of the two designs that have conflicts.
fn conflict_figures(scores: &Scores) -> [ReadOut; 2] {
    let cells: Vec<&Score> =
        scores.iter().flat_map(|[_, multi_leader, leaderless]| [multi_leader, leaderless]).collect();
    let n_with_siblings = cells.iter().filter(|score| score.has_siblings).count();
    let siblings = format!("{n_with_siblings} of {}", cells.len());
    [losses("Conflicts lose in", &cells), ReadOut::new(Glyph::Icon(icon::PEN), "App merges in", siblings, " runs")]
}

fn leader_figures(scores: &Scores) -> [ReadOut; 2] {
    let cells: Vec<&Score> = scores.iter().map(|[single_leader, ..]| single_leader).collect();
    let wait = rounded_ms(cells[Case::NoFault as usize].ana_waited.0 as f64, 0);
    [losses("Failover loses in", &cells), ReadOut::new(Glyph::Icon(icon::CLOCK), "Ana waits", wait, "")]
}

fn losses(name: &'static str, cells: &[&Score]) -> ReadOut {
    let n_lost = cells.iter().filter(|score| score.grade == Grade::Harm).count();
    ReadOut::new(Glyph::risk(n_lost, cells.len()), name, format!("{n_lost} of {}", cells.len()), " runs")
        .bad_if(n_lost > 0)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::run::score::scores;
    use crate::settings::cases::CASES;

    fn values(figures: fn(&Scores) -> [ReadOut; 2], query: &str) -> [String; 2] {
        let config = scene::parse(&format!("between=20ms&{query}"));
        figures(&CASES.map(|case| scores(&config, case))).map(|figure| figure.value.replace('\u{a0}', " "))
    }

    #[test]
    fn each_choice_trades_lost_writes_for_something_else() {
        assert_eq!(values(conflict_figures, "conflicts=lww"), ["3 of 8", "0 of 8"]);
        assert_eq!(values(conflict_figures, "conflicts=siblings"), ["0 of 8", "3 of 8"]);
        assert_eq!(values(leader_figures, "acks=0"), ["1 of 4", "2 ms"]);
        assert_eq!(values(leader_figures, "acks=1"), ["0 of 4", "44 ms"]);
    }
}
