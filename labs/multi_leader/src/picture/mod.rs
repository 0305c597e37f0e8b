//! The lab's one picture: a leader in each city with its clients, the links between the leaders, and below them the
//! comparison that decided between two versions.

pub mod captions;
mod clients;
mod comparison;
mod description;
pub mod hosts;
mod layout;
mod leader;
mod links;
mod values;

use faultline_lab_kit::editing::presses::Presses;
use faultline_model::protocols::multi_leader::Conflicts;
use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::UserAction;
use faultline_viz::cluster::canvas::Press;
use faultline_viz::cluster::spotlight::Spotlight;
use faultline_viz::cluster::view_model::Participant;
use faultline_viz::cluster::view_model::Speech;
use faultline_viz::shapes::{self, Tone, picture_size, rounded_rect};
use yew::prelude::*;

use self::layout::CityLayout;
use super::run::record::{RunRecord, Stored};
use super::settings::presses::CartPress;

/// A run at one time, and how to draw it.
pub struct CityScene<'a> {
    pub record: &'a RunRecord,
    /// The faults of the whole run.
    pub actions: &'a [UserAction],
    pub at: Tick,
    /// Whether the run is about the shopping cart, even before anything is in it.
    pub has_cart: bool,
    pub is_narrow: bool,
    /// Whether a question is open. The comparison is then hidden, because it shows how the rule decides.
    pub is_asking: bool,
    /// What each client says, if the run is live.
    pub speeches: Option<Vec<Speech>>,
    /// The moment that "Why?" explains.
    pub spotlight: Option<&'a Spotlight>,
    pub inputs: Inputs,
}

/// What can be pressed. The default is nothing.
#[derive(Default)]
pub struct Inputs {
    /// Receives the presses that extend a finite scenario.
    pub presses: Presses<CartPress>,
    /// Opens a menu, or injects a fault into a live run.
    pub on_press: Option<Callback<Press>>,
    pub has_menus: bool,
}

impl<'a> CityScene<'a> {
    /// Creates the scene of a finite scenario in which nothing can be pressed.
    pub fn new(record: &'a RunRecord, actions: &'a [UserAction], at: Tick, has_cart: bool, is_narrow: bool) -> Self {
        let inputs = Inputs::default();
        CityScene {
            record,
            actions,
            at,
            has_cart,
            is_narrow,
            is_asking: false,
            speeches: None,
            spotlight: None,
            inputs,
        }
    }

    /// Renders the picture as one image, with its description as its name.
    pub fn image(&self) -> Html {
        self.view(self.description())
    }

    /// Renders the picture with this accessible name.
    pub fn view(&self, label: String) -> Html {
        let layout = CityLayout::new(self.n_sites(), self.has_cart, self.is_narrow);
        let grounds = layout.sites.iter().filter_map(|site| site.ground);
        let grounds = grounds.map(|ground| rounded_rect(Tone::Paper, ground.corner(), ground.size(), 8));
        let sites = (0..).zip(&layout.sites).map(|(site, place)| {
            html! { <g>{ clients::clients(self, site, place) }{ leader::leader(self, site, place.leader) }</g> }
        });
        let content = html! {
            <g class="city-leaders">
                <g>{ for grounds }</g>
                <g>{ for sites }</g>
                { links::links(self, &layout) }
                { comparison::comparison(self, &layout) }
                <g aria-hidden="true">{ links::updates(self, &layout) }</g>
            </g>
        };
        shapes::picture(picture_size(self.is_narrow), label, self.inputs.on_press.is_some(), content)
    }

    fn n_sites(&self) -> u8 {
        self.record.protocol().sites
    }

    fn is_live(&self) -> bool {
        self.speeches.is_some()
    }

    /// Returns whether the cart can be changed in the picture.
    fn offers_cart(&self) -> bool {
        self.has_cart && self.inputs.presses.are_offered()
    }

    /// Returns the handler that opens a participant's menu, if menus are offered.
    fn menu_opener(&self, participant: Participant) -> Option<Callback<()>> {
        if !self.inputs.has_menus {
            return None;
        }
        let on_press = self.inputs.on_press.as_ref()?;
        Some(on_press.reform(move |()| Press::Menu(participant)))
    }

    /// Returns the class that dims a participant whom the explained moment is not about.
    fn dimming(&self, participant: Participant) -> Option<&'static str> {
        self.spotlight.filter(|spotlight| !spotlight.lights(participant)).map(|_| "faded")
    }

    /// Formats a version vector with an entry for each data centre: `[2, 0]`.
    fn vector_text(&self, vector: VersionVector) -> String {
        let counts = (0..self.n_sites()).map(|site| vector.count(self.record.leader(site)).to_string());
        format!("[{}]", counts.collect::<Vec<_>>().join(", "))
    }

    /// Returns the name and the text of what decides a value's conflicts.
    fn metadata(&self, stored: &Stored) -> (&'static str, String) {
        match self.record.rule(self.at) {
            Conflicts::LastWriteWins => {
                let latest = stored.versions.iter().map(|version| version.stamp.clock).max();
                ("timestamp", timestamp_text(latest.unwrap_or_default()))
            }
            Conflicts::Siblings | Conflicts::Merge => ("version vector", self.vector_text(stored.vector())),
        }
    }
}

/// Formats a timestamp without rounding, because any digit may decide a conflict.
fn timestamp_text(clock: Tick) -> String {
    format!("{} ms", ms(clock))
}
