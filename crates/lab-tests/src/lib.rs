//! The checks that every lab runs on itself, and the tools for a lab's own tests.
//!
//! A lab's `tests` module calls [`lab_tests!`] with its config, and [`live_run_tests!`] and [`why_tests!`] if they apply.
//! The tests press buttons through the reducer, and then render the [`page`] from the resulting URL, as a reload would.

pub mod challenge_list;
pub mod content;
pub mod counterexample;
pub mod descriptions;
pub mod goals;
pub mod instants;
pub mod laws;
pub mod links;
pub mod live;
pub mod manual;
pub mod number_fields;
pub mod one_picture;
pub mod outcomes;
pub mod own_story;
pub mod page;
pub mod predictions;
pub mod problems;
pub mod prominence;
pub mod random_presses;
pub mod reports;
pub mod round_trip;
pub mod run_cache;
pub mod run_limits;
pub mod sample;
pub mod seeds;
pub mod settings;
pub mod texts;
pub mod url_keys;
pub mod why;

use std::path::Path;

/// Returns the project's root folder.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("this crate is in `crates/`")
}

/// Declares the tests that every lab has. It also declares `LIVE`, the controls of the lab's live run if it has one.
#[macro_export]
macro_rules! lab_tests {
    ($config:ty) => {
        $crate::lab_tests!($config, $crate::url_keys::KeyNotes::NONE);
    };
    ($config:ty, $key_notes:expr) => {
        const LIVE: Option<$crate::live::LiveControls<$config>> = {
            // A lab with a live run has a `Probe::LIVE` of its own.
            #[allow(unused_imports)]
            use $crate::live::NotLive as _;
            $crate::live::Probe::<$config>::LIVE
        };

        #[test]
        fn any_query_round_trips() {
            $crate::round_trip::check::<$config>();
        }

        #[test]
        fn the_manual_lists_the_url_keys() {
            $crate::url_keys::check::<$config>(&$key_notes);
        }

        #[test]
        fn every_released_challenge_opens() {
            $crate::challenge_list::check_released::<$config>();
        }

        #[test]
        fn goals_start_unmet_and_are_reached_with_the_controls_on_screen() {
            $crate::goals::check::<$config>(LIVE);
        }

        #[test]
        fn questions_show_their_own_scene_and_only_they_hide_its_outcome() {
            $crate::predictions::check::<$config>();
        }

        #[test]
        fn predictions_hold_for_twenty_seeds() {
            $crate::seeds::check::<$config>();
        }

        #[test]
        fn the_picture_is_described_in_plain_sentences_that_follow_the_scene() {
            $crate::descriptions::check::<$config>();
        }

        #[test]
        fn numeric_settings_take_or_reject_a_decimal_comma_and_reject_a_huge_value() {
            $crate::number_fields::check::<$config>();
        }

        #[test]
        fn a_link_shows_the_folded_or_removed_setting_that_it_sets() {
            $crate::prominence::check::<$config>();
        }

        #[test]
        fn random_presses_keep_text_picture_and_url_together() {
            $crate::random_presses::check::<$config>(LIVE);
        }
    };
}

/// Declares the tests of a lab that has a live run in the shared cluster page.
#[macro_export]
macro_rules! live_run_tests {
    ($config:ty) => {
        #[test]
        fn bubbles_captions_and_counters_describe_the_instant_on_screen() {
            $crate::instants::check::<$config>();
        }

        #[test]
        fn a_live_run_stops_at_its_limits_of_time_and_steps() {
            $crate::run_limits::check_limits::<$config>();
        }
    };
}

/// Declares the tests of a lab that answers "Why?". `$raw_runs` returns the raw run of each system on screen.
#[macro_export]
macro_rules! why_tests {
    ($config:ty, $raw_runs:expr) => {
        #[test]
        fn every_anomaly_is_explained_by_moments_of_its_trace() {
            $crate::why::check_facts::<$config>();
        }

        #[test]
        fn every_change_does_what_it_claims() {
            $crate::why::check_changes::<$config>();
        }

        #[test]
        fn every_reason_holds_in_seeded_runs() {
            $crate::why::reasons::check_seeded::<$config>($raw_runs);
        }

        #[test]
        fn every_verdict_is_about_the_request_in_question() {
            $crate::why::reasons::check_requests::<$config>();
        }

        #[test]
        fn every_reason_holds_in_the_links_of_the_content() {
            $crate::why::reasons::check_links::<$config>($raw_runs);
        }
    };
}
