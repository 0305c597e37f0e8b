//! Tests of what students can do on every lab's page. Each presses buttons through the reducer, and then renders the
//! page from the URL that the reducer has produced, as a reload would.

mod access;
mod addresses;
mod cache_lab;
mod challenge_list;
mod closed_tabs;
mod descriptions;
mod goal_measures;
mod goals;
mod healing_lab;
mod instants;
pub mod live;
mod multi_leader_lab;
mod number_fields;
mod outcomes;
mod own_story;
pub mod page;
mod predictions;
mod presses;
mod prominence;
mod queues_story;
mod random_presses;
mod retry_storm;
mod run_limits;
mod sliders;
mod store_lab;
mod texts;

use self::live::{LiveControls, NotLive, Probe};

macro_rules! lab_tests {
    ($($lab:ident $row:ident $static_chunk:ident),*) => {$(
        mod $lab {
            // Labs with a live run have `Probe::LIVE` of their own.
            #[allow(unused_imports)]
            use super::NotLive as _;
            use super::{LiveControls, Probe, challenge_list, descriptions, goals, number_fields, predictions, prominence, random_presses};
            use faultline::labs::$lab::Spec;

            const LIVE: Option<LiveControls<Spec>> = Probe::<Spec>::LIVE;

            #[test]
            fn every_released_challenge_opens() {
                challenge_list::check_released::<Spec>();
            }

            #[test]
            fn goals_start_unmet_and_are_reached_with_the_controls_on_screen() {
                goals::check::<Spec>(LIVE);
            }

            #[test]
            fn questions_show_their_own_scene_and_only_they_hide_its_outcome() {
                predictions::check::<Spec>();
            }

            #[test]
            fn the_picture_is_described_in_plain_sentences_that_follow_the_scene() {
                descriptions::check::<Spec>();
            }

            #[test]
            fn numeric_settings_take_or_reject_a_decimal_comma_and_reject_a_huge_value() {
                number_fields::check::<Spec>();
            }

            #[test]
            fn a_link_shows_the_folded_or_removed_setting_that_it_sets() {
                prominence::check::<Spec>();
            }

            #[test]
            fn random_presses_keep_text_picture_and_url_together() {
                random_presses::check::<Spec>(LIVE);
            }
        }
    )*};
}

faultline::with_labs!(lab_tests);
