//! The builder's presses, without a page.

use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::reliability::block_diagram::{BlockPath, Edit};
use faultline_platform::query_values::parse_builtin;
use proptest::prelude::*;

use super::editor::{EditorState, Press, Preview};
use super::edits::Addition;
use crate::picture::layout::{Layout, Room};
use crate::picture::tree::{AllNeeded, PartRef};
use crate::run::AvailabilityRun;
use crate::run::gain::Standing;
use crate::settings::AvailabilityConfig;
use crate::strings::figures;

const STARTS: [&str; 6] = [
    "d=web_server 99% > database 99%&mttr=6h&target=99.99",
    "d=lb 99.9% > 2 of 3 app 90% > (db1 99% | db2 95%)&beta=10",
    "d=web1 99% > db 99% | web2 99% > db",
    "d=bridge (a 90% | b 90% | c 90% | d 90% | e 80%) > standby 8 u mttf 90h",
    "d=1 of 2 (a mttf 1000h > b 90%) > standby 2 u mttf 900h&t=200h",
    "d=2 of 62 node 50%",
];

fn pressed(config: &AvailabilityConfig, press: Press) -> Option<AvailabilityConfig> {
    EditorState::default().press(config, press).scene
}

fn layout(config: &AvailabilityConfig) -> Layout {
    Layout::new(config, &Room::bare((900.0, 400.0), AllNeeded::Group))
}

fn part(config: &AvailabilityConfig, nth: usize) -> PartRef {
    let parts = layout(config).parts;
    parts[nth % parts.len()].0.at.clone()
}

/// Returns an addition at a stage or at a component.
fn addition(config: &AvailabilityConfig, nth: usize) -> Addition {
    let Layout { columns, parts, .. } = layout(config);
    let stages = columns.into_iter().map(|column| column.path);
    let paths: Vec<BlockPath> = stages.chain(parts.into_iter().map(|(part, _)| part.at.path)).collect();
    [Addition::Before, Addition::After, Addition::Beside][nth % 3](paths[nth / 3 % paths.len()].clone())
}

/// Returns a press that is no addition.
fn other_press(config: &AvailabilityConfig, kind: u8, nth: usize) -> Press {
    let groups = layout(config).groups;
    match (kind, groups.get(nth % 3)) {
        (0, _) => Press::Remove(part(config, nth)),
        (1, Some(group)) => Press::Edit(Edit::SetK { path: group.path.clone(), k: (nth % 4) as u8 }),
        (2, _) => Press::Rename(part(config, nth), format!("part {}", nth % 5)),
        _ => Press::Crash(part(config, nth)),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn every_preview_equals_the_result_of_its_press(
        start in prop::sample::select(&STARTS[..]),
        presses in prop::collection::vec((0..8_u8, 0..200_usize), 1..10),
    ) {
        let mut config: AvailabilityConfig = scene::parse(start);
        for (kind, nth) in presses {
            if kind < 4 {
                config = pressed(&config, other_press(&config, kind, nth)).unwrap_or(config);
                continue;
            }

            let addition = addition(&config, nth);
            let preview = Preview::new(&config, &addition).map(|preview| (preview.scene, preview.standing));
            let Some(next) = pressed(&config, Press::Add(addition)) else {
                prop_assert_eq!(preview, None);
                continue;
            };

            // The result is that of the page after a reload.
            config = AvailabilityConfig::from_query(&next.to_query()).0;
            let result = AvailabilityRun::new(&config).system().map(|system| (next, Standing::new(&config, system)));
            prop_assert_eq!(preview, result);
        }
    }
}

#[test]
fn each_press_of_a_design_session_gives_its_figures() {
    let stage = |nth| BlockPath(vec![nth]);
    let shown = |config: &AvailabilityConfig| {
        let Standing { system, n_machines } = Standing::of(config).expect("a small diagram");
        format!("{}, {}, {n_machines}\n", figures::percent(config, system), figures::downtime(config, system))
    };

    let mut config: AvailabilityConfig = scene::parse(STARTS[0]);
    let mut lines = shown(&config);
    for nth in [1, 0, 0, 0, 1] {
        config = pressed(&config, Press::Add(Addition::Beside(stage(nth)))).expect("a spare");
        lines += &shown(&config);
    }
    lines += &shown(&AvailabilityConfig { beta: parse_builtin("10"), ..config.clone() });
    for press in [Press::Edit(Edit::SetK { path: stage(0), k: 3 }), Press::Add(Addition::Before(stage(0)))] {
        config = pressed(&config, press).expect("an edit");
        lines += &shown(&config);
    }

    expect_test::expect![[r#"
        98.01 %, 7 d 6 h, 2
        98.99 %, 3 d 17 h, 3
        99.98 %, 1 h 45 min, 4
        99.9899 %, 53 min 7 s, 5
        99.989999 %, 52 min 36 s, 6
        99.999899 %, 31.9 s, 7
        99.8 %, 17 h 32 min, 7
        99.9407 %, 5 h 12 min, 7
        98.941 %, 3 d 21 h, 8
    "#]]
    .assert_eq(&lines.replace('\u{a0}', " "));
}

#[test]
fn removing_a_replica_leaves_the_others_and_renaming_restarts_nothing() {
    let config: AvailabilityConfig = scene::parse("d=3 of 3 app 99% > db 99%&down=db");
    let after = |press| pressed(&config, press).expect("an edit");

    assert_eq!(after(Press::Remove(part(&config, 1))), scene::parse("d=2 of 2 app 99% > db 99%&down=db"));
    let renamed = after(Press::Rename(part(&config, 3), " main  store".to_owned()));
    assert_eq!(renamed, scene::parse("d=3 of 3 app 99% > main_store 99%&down=main_store"));
}
