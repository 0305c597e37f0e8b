//! Plays the simulated year in the diagram: quickly while every component runs, and with pauses at its failures.

use std::rc::Rc;

use faultline_lab_kit::page_state::cues::use_is_cued;
use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::units::tick::Tick;
use faultline_platform::content::ViewOption;
use faultline_platform::query_values::parse_seed;
use faultline_viz::playback::{PlaySegment, Playhead, Timeline, use_timeline};
use yew::prelude::*;

use crate::run::AvailabilityRun;
use crate::settings::AvailabilityConfig;
use crate::view::builder::editor::Press;
use crate::view::context::EditorContext;

/// The screen time of a year without failures, of a failure that a spare hides, and of an outage.
const YEAR_ON_SCREEN: Tick = Tick::from_secs(3);
const FAILURE_ON_SCREEN: Tick = Tick::from_millis(350);
const OUTAGE_ON_SCREEN: Tick = Tick::from_millis(600);

/// The most failures at which a student's own year pauses. It may have hundreds, and must play in a few seconds.
const OWN_PAUSES_MAX: usize = 6;

const WHOLE_YEAR: PlaySegment = PlaySegment { from: Some(Tick::ZERO), until: None, lasts_ms: None };

/// Maps screen time to the time of year.
#[derive(Debug, Default)]
pub struct YearPlayback {
    /// The screen time and the time of year of each failure and repair, and of the year's start and end.
    moments: Vec<(Tick, Tick)>,
}

/// A part of the year in which nothing fails or is repaired.
struct Stretch {
    from: Tick,
    to: Tick,
    is_outage: bool,
    has_failure: bool,
}

impl Stretch {
    fn screen_time(&self) -> Tick {
        if self.is_outage {
            OUTAGE_ON_SCREEN
        } else if self.has_failure {
            FAILURE_ON_SCREEN
        } else {
            let speed_up = Tick::YEAR.0 / YEAR_ON_SCREEN.0;
            Tick((self.to.0 - self.from.0) / speed_up + 1)
        }
    }
}

/// Divides a year at each failure and repair.
fn stretches(year: &Simulation) -> Vec<Stretch> {
    let outages = year.instances.iter().flat_map(|instance| &instance.down);
    let mut times: Vec<Tick> = outages.flat_map(|(from, to)| [*from, *to]).chain([Tick::ZERO, Tick::YEAR]).collect();
    times.sort_unstable();
    times.dedup();

    let stretch = |(&from, &to)| {
        let has_failure = year.instances.iter().any(|instance| is_down(instance, from));
        Stretch { from, to, is_outage: is_down(&year.system, from), has_failure }
    };
    times.iter().zip(&times[1..]).map(stretch).collect()
}

/// Returns the starts of the `n` worst stretches with a failure: outages before hidden failures, and longer ones first.
fn worst_failures(stretches: &[Stretch], n: usize) -> Vec<Tick> {
    let mut failures: Vec<&Stretch> = stretches.iter().filter(|stretch| stretch.has_failure).collect();
    failures.sort_unstable_by_key(|stretch| (stretch.is_outage, stretch.to.0 - stretch.from.0, stretch.from));
    failures.iter().rev().take(n).map(|stretch| stretch.from).collect()
}

impl YearPlayback {
    /// Creates a playback that pauses at up to `n_pauses` failures. It skips the others, so that they do not flicker.
    fn new(year: &Simulation, n_pauses: usize) -> YearPlayback {
        // The model stores only the first outages, so the rest of the year would seem to have none.
        if year.instances.iter().chain([&year.system]).any(|timeline| timeline.n_omitted() > 0) {
            return YearPlayback::default();
        }

        let stretches = stretches(year);
        let pauses = worst_failures(&stretches, n_pauses);

        let mut screen = Tick::ZERO;
        let mut moments = vec![(screen, Tick::ZERO)];
        for stretch in stretches {
            if !stretch.has_failure || pauses.contains(&stretch.from) {
                screen = screen + stretch.screen_time();
            }
            moments.push((screen, stretch.to));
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

fn is_down(timeline: &OutageTimeline, at: Tick) -> bool {
    let n_over = timeline.down.partition_point(|(_, to)| *to <= at);
    timeline.down.get(n_over).is_some_and(|(from, _)| *from <= at)
}

/// Returns the ids of the instances that are down at a time of year.
pub fn down_at(year: &Simulation, at: Tick) -> Vec<String> {
    year.instances.iter().filter(|instance| is_down(instance, at)).map(|instance| instance.id.clone()).collect()
}

/// Returns the system's downtime up to a time of year.
pub fn downtime_until(year: &Simulation, at: Tick) -> Tick {
    Tick(year.system.down.iter().map(|(from, to)| at.min(*to).0.saturating_sub(from.0)).sum())
}

/// The playback of the year on a page, and the student's control of it.
#[derive(Clone)]
pub struct YearPlayer {
    /// Empty unless the open exercise plays the year, or the student has asked for it.
    pub playback: Rc<YearPlayback>,
    pub playhead: Playhead,
    /// Whether the student has asked for the year on screen, and has changed nothing since.
    pub is_requested: bool,
    /// Plays this year, pauses it or resumes it.
    pub on_play: Callback<()>,
    /// Simulates the next year, and plays it.
    pub on_next_year: Callback<()>,
}

/// Plays the year when a step that shows it opens, and when the student asks for another one.
#[hook]
pub fn use_year_player(context: &EditorContext, run: &AvailabilityRun) -> YearPlayer {
    let session = &context.session;
    let requested = use_state(|| None);
    let is_requested = requested.as_ref() == Some(&session.config) && !session.mode().is_scripted();

    let is_in_step = session.mode().has_view(ViewOption::PlayYear);
    let playback = use_memo((session.config.clone(), is_in_step, is_requested), |_| match &run.first_year {
        Ok(year) if is_in_step => YearPlayback::new(year, usize::MAX),
        Ok(year) if is_requested => YearPlayback::new(year, OWN_PAUSES_MAX),
        _ => YearPlayback::default(),
    });
    let playhead = use_timeline(playback.clone(), playback.end(), &Callback::noop());
    let is_cued = use_is_cued(session);

    let playhead = if session.mode().is_asking() {
        playhead.paused_at(Tick::ZERO)
    } else if is_cued {
        playhead.playing(WHOLE_YEAR)
    } else {
        playhead
    };

    let request = request_handler(context.clone(), requested.setter(), playhead.clone());
    let config = session.config.clone();
    let on_next_year = request.reform(move |()| {
        // The largest seed is followed by the smallest.
        let seed = parse_seed(&(config.seed + 1).to_string()).unwrap_or_default();
        AvailabilityConfig { seed, trace: None, ..config.clone() }
    });

    let (config, paused) = (session.config.clone(), playhead.clone());
    let is_under_way = is_requested && playback.time_of_year(playhead.at).is_some();
    let on_play = Callback::from(move |()| if is_under_way { paused.toggle() } else { request.emit(config.clone()) });
    YearPlayer { playback, playhead, is_requested, on_play, on_next_year }
}

/// Returns the handler that shows a scene, and plays its year.
fn request_handler(
    context: EditorContext,
    requested: UseStateSetter<Option<AvailabilityConfig>>,
    playhead: Playhead,
) -> Callback<AvailabilityConfig> {
    Callback::from(move |scene: AvailabilityConfig| {
        // A component's tools would cover the picture.
        context.press(Press::Select(context.editor.state.selection.clone()));
        if scene != context.session.config {
            context.session.edit(scene.clone());
        }
        requested.set(Some(scene));
        playhead.request_segment(WHOLE_YEAR);
    })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::run::crashes::survives;

    #[test]
    fn the_diagram_is_down_exactly_during_the_years_outages_and_each_one_is_seen() {
        let config: AvailabilityConfig = scene::parse("d=web 99% > (db 95% | db_2 95%)&mttr=22h");
        let run = AvailabilityRun::new(&config);
        let year = run.first_year.as_ref().expect("a year");
        let playback = YearPlayback::new(year, usize::MAX);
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

    #[test]
    fn a_students_year_plays_in_a_few_seconds_and_does_not_flicker() {
        for query in ["d=web_server 99% > database 99%&mttr=6h&seed=2", "d=web 99%", "d=a 50% > b 50%&mttr=24h"] {
            let run = AvailabilityRun::new(&scene::parse(query));
            let year = run.first_year.as_ref().expect("a year");
            let playback = YearPlayback::new(year, OWN_PAUSES_MAX);
            assert!(playback.end() < Tick::from_secs(7), "{query}");

            let frames = (0..).map_while(|frame| playback.time_of_year(Tick::from_millis(frame * 16)));
            let down: Vec<bool> = frames.map(|at| is_down(&year.system, at)).collect();
            let n_crashes_seen = down.windows(2).filter(|pair| pair == &[false, true]).count();
            assert!((1..=OWN_PAUSES_MAX).contains(&n_crashes_seen), "{query}");
        }
    }

    #[test]
    fn a_year_with_more_outages_than_the_model_stores_is_not_played() {
        let run = AvailabilityRun::new(&scene::parse("d=a 90%"));
        let playback = YearPlayback::new(run.first_year.as_ref().expect("a year"), OWN_PAUSES_MAX);
        assert_eq!(playback.time_of_year(Tick::ZERO), None);
    }
}
