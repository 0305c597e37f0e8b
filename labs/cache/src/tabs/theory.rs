//! The main idea of the caching lab: the database sees only the misses, so it depends on the hit ratio.

use faultline_lab_kit::sections::theory::{Chapter, NamedBar, main_idea, named_bars};
use faultline_model::topics::caching::cold_start::ColdStartOutcome;
use faultline_platform::format::{format_thousands, percent_from_ppm};
use yew::prelude::*;

use crate::run::{CacheRun, warm_misses};
use crate::settings::CacheConfig;

pub fn theory(config: &CacheConfig, run: &CacheRun) -> Html {
    main_idea(Chapter {
        part: "",
        title: "The database sees only the misses",
        paragraphs: vec![
            "*Database load = traffic × (1 − hit ratio)*. Raising the [hit ratio](term:hit-ratio) from 90\u{a0}% to \
             95\u{a0}% halves that load."
                .to_owned(),
            "So a site can serve far more traffic than its database could. But then it depends on its cache: after a \
             restart every request misses, and the [stampede](term:stampede) can keep the cache from filling again."
                .to_owned(),
        ],
        figure: match run {
            CacheRun::ColdStart(run) => cold_start_figure(config, run),
            _ => hit_ratio_figure(),
        },
        note: Html::default(),
    })
}

fn cold_start_figure(config: &CacheConfig, run: &ColdStartOutcome) -> Html {
    let warm = format!("Misses of the warm cache, at {} hits", percent_from_ppm(run.warm_ppm, 1));
    let rows = vec![
        ("Capacity of the database".to_owned(), config.capacity),
        (warm, warm_misses(run)),
        ("Misses of an empty cache: all the traffic".to_owned(), run.rate),
    ];
    load_bars("Queries per second", rows, config.capacity)
}

fn hit_ratio_figure() -> Html {
    let row = |percent: u32| (format!("Hit ratio {percent}\u{a0}%"), 10 * (100 - percent));
    load_bars("Database queries per 1,000 requests", [0, 80, 90, 95].map(row).into(), u32::MAX)
}

/// Renders a bar for each number of queries, and marks those above `capacity`.
fn load_bars(title: &str, rows: Vec<(String, u32)>, capacity: u32) -> Html {
    let row = |(name, n): (String, u32)| {
        let class = if n > capacity { "wrong" } else { "" };
        NamedBar { name, length: n.into(), value: format_thousands(n.into()), class }
    };
    named_bars(title, rows.into_iter().map(row).collect())
}
