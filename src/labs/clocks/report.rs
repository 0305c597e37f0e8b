//! Plain-text report of the logical clocks lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::logical_time::Relation;

use super::settings::ClocksConfig;
use super::view_model::Scene;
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
    let scene = Scene::new(config, true);
    let diagram = scene.diagram;
    let mut lines = vec![format!("Diagram: {}", diagram.to_text(" ; "))];
    lines.extend(scene.stamps.iter().enumerate().map(|(event, stamp)| {
        let name = diagram.name(event);
        let vector = strings::vector(&stamp.vector);
        format!("{name}: Lamport {}, vector {vector}, wall clock {} ms", stamp.lamport, stamp.wall_ms)
    }));
    for (name, relation) in
        [("Past of", Relation::Before), ("Future of", Relation::After), ("Concurrent with", Relation::Concurrent)]
    {
        let events: Vec<String> = scene.related(relation).into_iter().map(|event| diagram.name(event)).collect();
        let list = if events.is_empty() { "nothing".to_owned() } else { events.join(" ") };
        lines.extend(scene.centre().map(|_| format!("{name} {}: {list}", config.pick)));
    }
    lines.extend(
        scene
            .cut
            .iter()
            .enumerate()
            .map(|(process, tick)| format!("Cut on {}: after tick {tick}", scene.process_name(process))),
    );
    if let Some(run) = &scene.run {
        lines.extend((0..run.deliveries.len()).map(|process| strings::deliveries(&scene, run, process)));
        lines.extend(
            strings::orders_kept(run)
                .map(|(name, holds)| format!("{name} order: {}", if holds { "yes" } else { "no" })),
        );
    }
    let caption = strings::caption(&scene);
    lines.push(format!("{} {}", caption.verdict, caption.reason).trim_start().to_owned());
    lines.join("\n")
}
