//! Plain-text report of the logical clocks lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::logical_time::Relation;

use super::settings::ClocksConfig;
use super::view_model::DiagramScene;
use super::{problem, strings};

/// Formats the configuration's results, or those of its problem.
pub fn report(config: &ClocksConfig) -> String {
    if config.exam == 0 {
        return results(config);
    }
    let question = problem::question(config.exam);
    format!("{}\n{}", question.report(), results(&question.scene))
}

/// Formats the timestamps, the selected event's relations, the cut or the deliveries, and then the caption.
fn results(config: &ClocksConfig) -> String {
    let scene = DiagramScene::with_results(config);
    let mut lines = vec![format!("Diagram: {}", scene.diagram.to_text(" ; "))];

    for (event, stamp) in scene.stamps.iter().enumerate() {
        let name = scene.diagram.name(event);
        let vector = strings::vector(&stamp.vector);
        lines.push(format!("{name}: Lamport {}, vector {vector}, wall clock {} ms", stamp.lamport, stamp.wall_ms));
    }

    if scene.centre().is_some() {
        lines.push(relation_line(&scene, "Past of", Relation::Before));
        lines.push(relation_line(&scene, "Future of", Relation::After));
        lines.push(relation_line(&scene, "Concurrent with", Relation::Concurrent));
    }

    for (process, tick) in scene.cut.iter().enumerate() {
        lines.push(format!("Cut on {}: after tick {tick}", scene.process_name(process)));
    }

    if let Some(run) = &scene.run {
        lines.extend((0..run.deliveries.len()).map(|process| strings::deliveries(&scene, run, process)));
        for (name, holds) in strings::orders_kept(run) {
            lines.push(format!("{name} order: {}", if holds { "yes" } else { "no" }));
        }
    }

    let caption = strings::caption(&scene);
    lines.push(format!("{} {}", caption.verdict, caption.reason).trim_start().to_owned());
    lines.join("\n")
}

/// Lists the events that have this relation to the selected one.
fn relation_line(scene: &DiagramScene, label: &str, relation: Relation) -> String {
    let events: Vec<String> = scene.related(relation).into_iter().map(|event| scene.diagram.name(event)).collect();
    let list = if events.is_empty() { "nothing".to_owned() } else { events.join(" ") };
    format!("{label} {}: {list}", scene.config.pick)
}
