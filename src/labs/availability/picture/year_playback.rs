//! Plays the simulated year in the diagram: quickly while every component runs, and with a pause at each failure.

use std::rc::Rc;

use faultline_model::maths::outages::{OutageTimeline, Simulation};
use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::content::ViewOption;
use crate::lab_kit::page_state::cues::use_is_cued;
use crate::lab_kit::page_state::session::Session;
use crate::labs::availability::run::AvailabilityRun;
use crate::labs::availability::settings::AvailabilityConfig;
use crate::viz::playback::{PlaySegment, Playhead, Timeline, use_timeline};

/// The screen time of a year without failures, of a failure that a spare hides, and of an outage.
const YEAR_ON_SCREEN: Tick = Tick::from_secs(3);
const FAILURE_ON_SCREEN: Tick = Tick::from_millis(350);
const OUTAGE_ON_SCREEN: Tick = Tick::from_millis(600);

/// Maps screen time to the time of year.
#[derive(Debug, Default)]
pub struct YearPlayback {
    /// The screen time and the time of year of each failure and repair, and of the year's start and end.
    moments: Vec<(Tick, Tick)>,
}

impl YearPlayback {
    fn new(year: &Simulation) -> YearPlayback {
        let outages = year.instances.iter().flat_map(|instance| &instance.down);
        let mut times: Vec<Tick> =
            outages.flat_map(|(from, to)| [*from, *to]).chain([Tick::ZERO, Tick::YEAR]).collect();
        times.sort_unstable();
        times.dedup();

        let mut screen = Tick::ZERO;
        let mut moments = vec![(screen, Tick::ZERO)];
        for (from, to) in times.iter().zip(&times[1..]) {
            screen = screen + screen_time(year, *from, *to);
            moments.push((screen, *to));
        }
        YearPlayback { moments }
    }

    /// Returns the time of year at a screen time, or `None` once the year is over.
    pub fn time_of_year(&self, at: Tick) -> Option<Tick> {
        let next = self.moments.partition_point(|(screen, _)| *screen <= at);
        let (start, from) = *self.moments.get(next.checked_sub(1)?)?;
        let (end, to) = *self.moments.get(next)?;
        Some(from + Tick((to.0 - from.0) / (end.0 - start.0) * (at.0 - start.0)))
    }
}

impl Timeline for YearPlayback {
    fn end(&self) -> Tick {
        self.moments.last().map_or(Tick::ZERO, |(screen, _)| *screen)
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.moments.iter().map(|(screen, _)| *screen).find(|screen| *screen > at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.moments.iter().map(|(screen, _)| *screen).rfind(|screen| *screen < at)
    }

    fn speed(&self) -> u64 {
        1_000_000
    }
}

/// Returns how long it takes to play a stretch of the year in which nothing fails or is repaired.
fn screen_time(year: &Simulation, from: Tick, to: Tick) -> Tick {
    if is_down(&year.system, from) {
        OUTAGE_ON_SCREEN
    } else if year.instances.iter().any(|instance| is_down(instance, from)) {
        FAILURE_ON_SCREEN
    } else {
        let speed_up = Tick::YEAR.0 / YEAR_ON_SCREEN.0;
        Tick((to.0 - from.0) / speed_up + 1)
    }
}

fn is_down(timeline: &OutageTimeline, at: Tick) -> bool {
    timeline.down.iter().any(|(from, to)| (*from..*to).contains(&at))
}

/// Returns the ids of the instances that are down at a time of year.
pub fn down_at(year: &Simulation, at: Tick) -> Vec<String> {
    year.instances.iter().filter(|instance| is_down(instance, at)).map(|instance| instance.id.clone()).collect()
}

/// Returns the system's downtime up to a time of year.
pub fn downtime_until(year: &Simulation, at: Tick) -> Tick {
    Tick(year.system.down.iter().map(|(from, to)| at.min(*to).0.saturating_sub(from.0)).sum())
}

/// Returns the playback of the year and its playhead. The playback is empty unless the open exercise plays the year.
#[hook]
pub fn use_year_playback(session: &Session<AvailabilityConfig>, run: &AvailabilityRun) -> (Rc<YearPlayback>, Playhead) {
    let playback = Rc::new(match &run.first_year {
        Ok(year) if session.mode().has_view(ViewOption::PlayYear) => YearPlayback::new(year),
        _ => YearPlayback::default(),
    });
    let playhead = use_timeline(playback.clone(), playback.end(), &Callback::noop());
    let is_cued = use_is_cued(session);

    let playhead = if session.mode().is_asking() {
        playhead.paused_at(Tick::ZERO)
    } else if is_cued {
        playhead.playing(PlaySegment { from: Some(Tick::ZERO), until: None, lasts_ms: None })
    } else {
        playhead
    };
    (playback, playhead)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::page_state::scene;
    use crate::labs::availability::run::crashes::survives;

    #[test]
    fn the_diagram_is_down_exactly_during_the_years_outages_and_each_one_is_seen() {
        let config: AvailabilityConfig = scene::parse("d=web 99% > (db 95% | db_2 95%)&mttr=22h");
        let run = AvailabilityRun::new(&config);
        let year = run.first_year.as_ref().expect("a year");
        let playback = YearPlayback::new(year);
        let times: Vec<Tick> = (0..).map_while(|tenth| playback.time_of_year(Tick(tenth * 100_000))).collect();
        assert!(times.is_sorted() && !year.system.down.is_empty());
        for at in &times {
            assert_eq!(survives(&config.diagram, &down_at(year, *at)), !is_down(&year.system, *at), "{at}");
        }
        for (from, to) in &year.system.down {
            assert!(times.iter().filter(|at| (from..to).contains(at)).count() >= 5, "{from}");
        }
        assert_eq!(downtime_until(year, Tick::YEAR), year.system.down_total);
    }
}
