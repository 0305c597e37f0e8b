//! Exam problems about writes on both sides of a partition, and what is left of them when it heals. The answers come
//! from runs.

use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::problem::equation::Equation;
use faultline_lab_kit::problem::{Expected, Part, Posed, Problem};
use faultline_lab_kit::settings::setting::Config;
use faultline_model::units::prng::{SimRng, pick};
use faultline_viz::avatar::Expression;

use super::picture::{Between, ClientSide, picture};
use super::{Split, value_read};
use crate::run::SideRun;
use crate::settings::{CapConfig, Side};

const NAMES: [&str; 2] = ["Ana", "Ben"];

/// A partition during which both clients write.
#[derive(Clone, Copy)]
struct Conflict {
    split: Split,
    /// The values that Ana and Ben write.
    values: [u32; 2],
    /// The client who writes first.
    first: usize,
}

/// What happens in one system.
struct ConflictOutcome {
    /// Whether Ana's and Ben's writes are acknowledged.
    is_acknowledged: [bool; 2],
    n_lost: u32,
    /// The value that is read after the partition has healed.
    value: u32,
}

impl Conflict {
    fn draw(rng: &mut SimRng) -> Conflict {
        let split = Split::draw(rng);
        let values = [split.new, split.new + pick(rng, &[1, 2, 3])];
        Conflict { split, values, first: pick(rng, &[0, 1]) }
    }

    fn statement(self) -> String {
        let Conflict { split, values, first } = self;
        let second = 1 - first;
        format!(
            "All {} servers hold x = {} when the network is partitioned as shown. {} tries to write x = {}, and a \
             little later {} tries to write x = {}. Then the partition heals.",
            split.n, split.old, NAMES[first], values[first], NAMES[second], values[second]
        )
    }

    /// Returns a client that is about to write.
    fn client_side(self, client: usize) -> ClientSide {
        ClientSide {
            servers: self.split.sides[client],
            value: self.split.old,
            expression: Expression::Calm,
            words: ["Write".to_owned(), self.values[client].to_string()],
        }
    }

    fn scene(self) -> CapConfig {
        let Split { n, sides, old, .. } = self.split;
        let [anas, bens] = sides.map(Split::servers);
        let write = |client: usize| {
            let server = sides[client].trailing_zeros();
            format!("write c{client} r{server} x={}", self.values[client])
        };
        let first = write(self.first);
        let second = write(1 - self.first);
        scene::parse(&format!(
            "nodes={n}&do=0 write c0 r0 x={old};40 partition {anas} c0 | {bens} c1;50 {first};130 {second};400 heal;\
             900 read c0 r0 x"
        ))
    }

    fn outcome(self, side: Side) -> ConflictOutcome {
        let run = SideRun::new(&self.scene(), side);
        let operations = run.stats.operations();
        let writes = [operations[1 + self.first].clone(), operations[2 - self.first].clone()];
        ConflictOutcome {
            is_acknowledged: writes.each_ref().map(|write| write.outcome.is_done()),
            n_lost: writes.iter().filter(|write| run.stats.is_lost(write.id)).count() as u32,
            value: value_read(&operations[3]).unwrap_or(self.split.old),
        }
    }
}

pub fn pose(rng: &mut SimRng) -> (CapConfig, Posed) {
    let conflict = Conflict::draw(rng);
    let [cp, ap] = [Side::Cp, Side::Ap].map(|side| conflict.outcome(side));
    let scene = conflict.scene();
    let query = scene.to_query();

    let problem = Problem {
        statement: conflict.statement(),
        remark: "",
        parts: vec![
            acknowledged(conflict.split, &cp),
            cp_value(conflict, &cp),
            ap_value(conflict, &ap),
            lost(conflict, &ap),
        ],
        picture: Box::new(move |figure| {
            picture([0, 1].map(|client| conflict.client_side(client)), Between::Partition, figure)
        }),
        run: Box::new(move |_| query.clone()),
    };
    (scene, Ok(problem))
}

fn acknowledged(split: Split, cp: &ConflictOutcome) -> Part {
    const OPTIONS: [(&str, &str); 4] = [
        ("Neither", "A side with a majority carries on."),
        ("Only Ana’s", "Ana’s side has no majority."),
        ("Only Ben’s", "Ben’s side has no majority."),
        ("Both", "Two sides cannot both have a majority."),
    ];
    let right = usize::from(cp.is_acknowledged[0]) + 2 * usize::from(cp.is_acknowledged[1]);
    let [anas, bens] = split.sides.map(u32::count_ones);
    let title =
        format!("A write needs {} of {}. Ana’s side has {anas}, and Ben’s has {bens}", split.majority(), split.n);
    let options = OPTIONS.map(|(text, mistake)| (text.to_owned(), mistake.to_owned())).into();
    Part::new(
        "A CP system uses majority quorums. Which writes does it acknowledge?",
        Expected::Choice { options, right },
        vec![Equation::new(title, String::new(), OPTIONS[right].0.to_owned())],
    )
}

/// Asks for a value. `mistake` says why either client's value is wrong, if it is.
fn value_part(question: &str, conflict: Conflict, right: u32, [mistake, title]: [&str; 2]) -> Part {
    let wrong = conflict.values.into_iter().filter(|value| *value != right);
    let mistakes = wrong.map(|value| (f64::from(value), mistake.to_owned())).collect();
    let working = vec![Equation::new(title.to_owned(), String::new(), right.to_string())];
    Part::new(question, Expected::Count { right, unit: "", mistakes }, working)
}

fn cp_value(conflict: Conflict, cp: &ConflictOutcome) -> Part {
    let title = if cp.is_acknowledged.contains(&true) {
        "Every read reaches a majority, and so finds the one acknowledged write"
    } else {
        "Both writes were refused, so x has not changed"
    };
    let mistake = "That write was refused before any server stored it, and nobody sends it again.";
    value_part("Afterwards, which value does a read get from the CP system?", conflict, cp.value, [mistake, title])
}

fn ap_value(conflict: Conflict, ap: &ConflictOutcome) -> Part {
    let question =
        "Now the same happens in an AP system with last write wins. Which value do its servers agree on in the end?";
    let mistake = "The size of a side plays no part. The write with the later timestamp wins.";
    let title = format!("Both sides accept their write, and {}’s has the later timestamp", NAMES[1 - conflict.first]);
    value_part(question, conflict, ap.value, [mistake, &title])
}

fn lost(conflict: Conflict, ap: &ConflictOutcome) -> Part {
    let mistakes = vec![(0.0, "Both writes were acknowledged, but only one value survives.".to_owned())];
    let title = format!("{}’s write was acknowledged, and is discarded although nobody saw it", NAMES[conflict.first]);
    Part::new(
        "How many of the two writes does the AP system acknowledge and then lose?",
        Expected::Count { right: ap.n_lost, unit: "", mistakes },
        vec![Equation::new(title, String::new(), ap.n_lost.to_string())],
    )
}

#[cfg(test)]
mod tests {
    use faultline_model::protocols::quorum_system::first;

    use super::*;

    #[test]
    fn the_runs_agree_with_the_working_for_every_split() {
        for (n, k) in (3..=7).flat_map(|n| (1..n).map(move |k| (n, k))) {
            let split = Split { n, sides: [first(k), first(n) & !first(k)], old: 3, new: 4 };
            let has_majority = split.sides.map(|side| side.count_ones() >= split.majority());
            let kept = has_majority.iter().position(|has| *has).map_or(3, |client| [4, 5][client]);
            for client in [0, 1] {
                let conflict = Conflict { split, values: [4, 5], first: client };
                let [cp, ap] = [Side::Cp, Side::Ap].map(|side| conflict.outcome(side));
                assert_eq!((cp.is_acknowledged, cp.value, cp.n_lost), (has_majority, kept, 0), "{k} of {n}");
                assert_eq!((ap.is_acknowledged, ap.value, ap.n_lost), ([true; 2], [5, 4][client], 1), "{k} of {n}");
            }
        }
    }
}
