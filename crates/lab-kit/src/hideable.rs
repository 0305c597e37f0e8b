//! The elements that several labs have and that an embed can hide, each as its CSS class and label.

use crate::settings::setting::EmbedOption;

/// The predictions, which every lab has.
pub const PREDICTIONS: EmbedOption = ("predictions", crate::guide::challenges::PREDICT_FIRST);
/// The goals in Challenges mode.
pub const CHALLENGES: EmbedOption = ("challenges", crate::guide::challenges::CHALLENGES);
/// The share tab, which every lab has.
pub const SHARE: EmbedOption = ("take", crate::frame::share::SHARE);
/// The recordings of real systems.
pub const REAL_SYSTEM: EmbedOption = ("real-system", crate::frame::tabs::REAL_SYSTEM);
/// The settings that imitate real systems.
pub const NAMED_CONFIGS: EmbedOption = ("named-configs", crate::real_system::named_configs::TITLE);
/// The timeline, in labs that use the simulator.
pub const TIMELINE: EmbedOption = ("timeline", faultline_viz::strings::TIMELINE);
