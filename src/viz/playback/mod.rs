//! The playhead: where in a run the pictures are, and how it moves.
//!
//! While it plays, each animation frame moves what is already drawn ([`Playhead::watch`]), and the component that owns
//! the playhead is rendered anew only where something happened, at most ten times a second. The run is not computed
//! again, and the caller hears of a place only once the playhead rests there.
//!
//! Where the system asks for less motion, playing goes from event to event and nothing glides.

mod clock;
pub mod controls;
pub mod event_list;
pub mod player;
pub mod reveal;
mod speed;
pub mod trace_index;
pub mod tween;

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use self::clock::Clock;
pub use self::clock::Part;
pub use self::speed::speeds;
use super::playback::trace_index::Film;
use crate::platform::browser::IS_LIVE;

/// The playhead, as it was when its component was rendered.
#[derive(Clone)]
pub struct Playhead {
    pub at: Tick,
    pub is_playing: bool,
    /// The end of the run.
    pub end: Tick,
    /// How many microseconds of the run pass in a second.
    pub speed: u64,
    clock: Rc<Clock>,
}

/// The playhead of these runs, which start and play together. Where `at` changes, it goes there; `on_rest` hears where
/// it came to rest otherwise.
#[hook]
pub fn use_playhead(films: &[Rc<Film>], at: Tick, on_rest: &Callback<Tick>) -> Playhead {
    let clock = use_memo((), |()| Clock::default());
    *clock.update.borrow_mut() = Some(use_force_update());
    {
        let clock = clock.clone();
        use_effect_with((), move |()| move || clock.end_frames());
    }
    clock.begin_rendering(films, at, on_rest);
    {
        // What was rendered stands where vdom put it: move it to where it belongs.
        let clock = clock.clone();
        use_effect(move || {
            clock.move_all();
            clock.look_soon();
        });
    }
    Playhead::of(&clock)
}

impl Playhead {
    /// One that stands, for tests to look at.
    #[cfg(test)]
    pub fn standing(films: &[Rc<Film>], at: Tick) -> Playhead {
        Playhead::of(&Rc::new(Clock::standing(films, at)))
    }

    fn of(clock: &Rc<Clock>) -> Playhead {
        Playhead {
            at: clock.at.get(),
            is_playing: clock.is_playing.get(),
            end: clock.end(),
            speed: clock.speed(),
            clock: clock.clone(),
        }
    }

    /// Calls the mover with every frame until the next rendering, and after this one.
    pub fn watch(&self, mover: impl Fn(Tick, bool) + 'static) {
        if IS_LIVE {
            self.clock.movers.borrow_mut().push(Box::new(mover));
        }
    }

    /// Calls the function soon after this rendering, when it has been drawn: it may ask where things stand in the page.
    pub fn watch_last(&self, look: impl Fn() + 'static) {
        if IS_LIVE {
            self.clock.lookers.borrow_mut().push(Box::new(look));
        }
    }

    /// Something that outlives renderings as long as each of them asks for it by the same name.
    pub fn keep<T: 'static>(&self, name: String, make: impl FnOnce() -> T) -> Rc<T> {
        self.clock.keep(name, make)
    }

    /// Where the playhead is this moment; it moves between renderings.
    pub fn now(&self) -> Tick {
        self.clock.at.get()
    }

    /// Goes to a time; stops playing.
    pub fn go(&self, at: Tick) {
        self.clock.pause();
        self.clock.go(at);
    }

    /// Goes to a time and plays on if it was playing: for dragging.
    pub fn scrub(&self, at: Tick) {
        self.clock.go(at);
    }

    /// Goes to the next event, or the one before.
    pub fn step(&self, is_forward: bool) {
        let at = self.clock.at.get();
        let stop = if is_forward { self.clock.stop_after(at) } else { self.clock.stop_before(at) };
        self.go(stop.unwrap_or(if is_forward { self.clock.end() } else { Tick::ZERO }));
    }

    /// Goes back to the last event that is so long ago, but not beyond `from`.
    pub fn go_back(&self, by: Tick, from: Tick) {
        let wanted = Tick(self.now().0.saturating_sub(by.0)).max(from);
        let stop = self.clock.stop_before(wanted + Tick(1));
        self.go(stop.unwrap_or(from).max(from));
    }

    /// Plays, from the start if it stood at the end; or pauses.
    pub fn toggle(&self) {
        match self.clock.is_playing.get() {
            true => {
                self.clock.pause();
                self.clock.settle();
            }
            false => self.clock.play(),
        }
        self.clock.redraw();
    }

    /// A callback for whoever asks for a run in order to watch it.
    pub fn on_run(&self) -> Callback<()> {
        let clock = self.clock.clone();
        Callback::from(move |()| clock.replay_soon())
    }

    /// From a handler: asks for a rendering, and plays a part of the run that is there by then.
    pub fn ask_for_part(&self, part: Part) {
        self.clock.ask_for_part(part);
    }

    /// Within a rendering: plays a part of the run from now on, before anything of it is drawn.
    pub fn playing(self, part: Part) -> Playhead {
        if IS_LIVE {
            self.clock.begin_part(part);
        }
        Playhead::of(&self.clock)
    }

    /// Chooses how many microseconds of the run pass in a second.
    pub fn set_speed(&self, speed: u64) {
        self.clock.speed.set(Some(speed));
        self.clock.redraw();
    }

    /// Keys where the focus is in a picture: space plays and pauses, arrows go from event to event.
    pub fn on_key(&self) -> Callback<KeyboardEvent> {
        let playhead = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key();
            if !is_modified && !is_in_control(&event) && playhead.take_key(&event.key()) {
                event.prevent_default();
            }
        })
    }

    /// Does what a key asks for, if it asks for anything.
    pub fn take_key(&self, key: &str) -> bool {
        match key {
            " " => self.toggle(),
            "ArrowLeft" => self.step(false),
            "ArrowRight" => self.step(true),
            "Home" => self.go(Tick::ZERO),
            "End" => self.go(self.end),
            _ => return false,
        }
        true
    }
}

/// Whether a key belongs to a control: a button is pressed by space.
fn is_in_control(event: &KeyboardEvent) -> bool {
    let target = event.target_dyn_into::<web_sys::Element>();
    target.is_some_and(|it| matches!(it.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT" | "BUTTON" | "SUMMARY"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::test_trace::{ms, small_run};

    #[test]
    fn steps_go_to_the_next_and_to_the_previous_event_and_stay_within_the_run() {
        let playhead = Playhead::standing(&[small_run().film()], Tick(5_500));
        let after = |key: &str| {
            assert!(playhead.take_key(key), "{key}");
            playhead.clock.at.get()
        };
        assert_eq!(after("ArrowRight"), ms(7));
        assert_eq!(after("ArrowLeft"), ms(5));
        assert_eq!(after("Home"), ms(0));
        assert_eq!(after("ArrowLeft"), ms(0));
        assert_eq!(after("End"), ms(12));
        assert_eq!(after("ArrowRight"), ms(12));
        assert!(!playhead.take_key("x"));
    }

    #[test]
    fn a_few_moves_lead_back_to_where_a_part_began() {
        let playhead = Playhead::standing(&[small_run().film()], ms(12));
        let places: Vec<Tick> = (0..4)
            .map(|_| {
                playhead.go_back(ms(3), Tick(2_500));
                playhead.now()
            })
            .collect();
        assert_eq!(places, [ms(9), ms(5), Tick(2_500), Tick(2_500)]);
    }

    #[test]
    fn what_is_kept_is_made_once() {
        let playhead = Playhead::standing(&[], Tick::ZERO);
        let first = playhead.keep("a".to_owned(), || 1);
        assert_eq!((*first, *playhead.keep("a".to_owned(), || 2), *playhead.keep("b".to_owned(), || 3)), (1, 1, 3));
    }
}
