//! Generates the snippets that teachers paste into another page to embed a lab or a card.
//!
//! An [`EmbedConfig`] says what the iframe shows and how. The embed builder keeps it in its own query string
//! (`lab=quorum&n=5&locked=n`). Those keys differ from the keys of the iframe's URL (`lock=n`), which would apply to
//! the builder page itself. `markup` renders the config as HTML, Markdown and URLs; `platforms` has the instructions
//! for Moodle, mdBook and others.
//!
//! Scenario values are passed through unchecked, and only their keys are validated here. The lab's own chunk validates
//! the values and reports problems inside the iframe.

pub mod markup;
pub mod platforms;

use crate::content::{self, Challenge, Lab, Topic};
use crate::labs::{self, Knob};
use crate::platform::query::{self, Fields, Note};
use crate::platform::query_values::{Choices, choice_word, take_choice};
use crate::platform::route::Route;
use platforms::Place;

/// Minimum and maximum iframe height, in pixels.
pub const HEIGHT: (u32, u32) = (200, 2_000);
/// Default iframe height, in pixels.
const HEIGHT_DEFAULT: u32 = 640;
/// The lab embedded when the query names none.
const LAB_DEFAULT: &str = "quorum";

/// The builder's own query keys, excluding the scenario's.
const KEYS: [&str; 10] = ["lab", "card", "preset", "locked", "hidden", "look", "still", "aim", "height", "place"];
/// Query keys of an iframe URL, excluding the scenario's. They are documented in EMBEDDING.md.
#[cfg(test)]
const FRAME_KEYS: [&str; 12] =
    ["embed", "theme", "lang", "lock", "hide", "motion", "goal", "preset", "card", "store", "course", "fit"];
/// Keys of a lab URL that are passed through but are not lockable settings.
const CARRIED: [&str; 3] = ["at", "keys", "trace"];

/// Elements that can be hidden in every lab. They are listed before the lab's own.
const SHARED_PARTS: [Knob; 3] =
    [("title", "Title and question"), ("panels", "All below the picture"), ("open", "The link to the whole page")];

/// Colour theme of an embed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Look {
    /// Follows the user's system preference.
    Auto,
    Light,
    Dark,
    /// Larger type and higher contrast.
    Projector,
}

/// The themes, with their values in the query string.
pub const LOOKS: Choices<Look> =
    &[("auto", Look::Auto), ("light", Look::Light), ("dark", Look::Dark), ("projector", Look::Projector)];

/// The lab or card that an embed shows.
#[derive(Debug, Clone, PartialEq)]
pub enum Framed {
    Lab {
        lab: &'static Lab,
        /// Id of a prediction preset, or empty. A preset brings its own scenario.
        preset: String,
        /// The lab's query parameters, decoded and in their original order.
        scenario: Vec<(String, String)>,
    },
    Card {
        topic: &'static Topic,
        id: &'static str,
    },
}

/// An embed's content and display options.
#[derive(Debug, Clone, PartialEq)]
pub struct Embedding {
    pub framed: Framed,
    /// Keys of the settings that users cannot change.
    pub locked: Vec<&'static str>,
    /// Names of the hidden elements.
    pub hidden: Vec<&'static str>,
    pub look: Look,
    /// Whether autoplay and animation are off.
    pub is_still: bool,
    /// Whether answers may be saved in localStorage.
    pub is_kept: bool,
    /// Goal conditions that the embed tracks, as `name:value,…`, or empty.
    pub goal: String,
    /// Minimum height in pixels, within [`HEIGHT_RANGE`].
    pub height: u32,
    /// The platform that the snippet is for.
    pub place: Place,
}

impl Default for Embedding {
    fn default() -> Self {
        Self::of_lab(content::lab(LAB_DEFAULT).unwrap_or(&content::LABS[0]))
    }
}

impl Embedding {
    /// Creates a config for a lab in its default state.
    pub fn of_lab(lab: &'static Lab) -> Embedding {
        Self::of(Framed::Lab { lab, preset: String::new(), scenario: Vec::new() })
    }

    /// Creates a config for a single card.
    pub fn of_card(topic: &'static Topic, id: &'static str) -> Embedding {
        Embedding { height: 420, ..Self::of(Framed::Card { topic, id }) }
    }

    fn of(framed: Framed) -> Embedding {
        Embedding {
            framed,
            locked: Vec::new(),
            hidden: Vec::new(),
            look: Look::Auto,
            is_still: false,
            is_kept: false,
            goal: String::new(),
            height: HEIGHT_DEFAULT,
            place: Place::Html,
        }
    }

    /// Returns the embedded lab, or `None` for a card.
    pub fn lab(&self) -> Option<&'static Lab> {
        match self.framed {
            Framed::Lab { lab, .. } => Some(lab),
            Framed::Card { .. } => None,
        }
    }

    /// Returns the lab's lockable settings.
    pub fn keys(&self) -> &'static [Knob] {
        self.lab().and_then(|lab| labs::knobs(lab.id)).map_or(&[], |knobs| knobs.keys)
    }

    /// Returns the elements of the lab's page that can be hidden.
    pub fn parts(&self) -> Vec<Knob> {
        let own = self.lab().and_then(|lab| labs::knobs(lab.id));
        own.map_or(Vec::new(), |knobs| [&SHARED_PARTS, knobs.parts].concat())
    }

    /// Parses the builder's query. Never fails: invalid values become warnings.
    pub fn from_query(query: &str) -> (Embedding, Vec<Note>) {
        let mut fields = Fields::parse(query);
        let card = fields.take_known("card", card, |name| format!("there is no card `{name}`; a lab is shown instead"));
        let lab = fields.take_known("lab", content::lab, |name| format!("there is no lab `{name}`"));
        let mut embedding = match card {
            Some((topic, id)) => Self::of_card(topic, id),
            None => lab.map_or_else(Self::default, Self::of_lab),
        };
        embedding.look = take_choice(&mut fields, "look", Look::Auto, LOOKS);
        embedding.is_still = take_choice(&mut fields, "still", false, &[("no", false), ("yes", true)]);
        embedding.is_kept = take_choice(&mut fields, "kept", false, &[("no", false), ("yes", true)]);
        embedding.height = fields.take("height", embedding.height, parse_height);
        embedding.place = take_choice(&mut fields, "place", Place::Html, platforms::PLACES);
        if embedding.lab().is_some() {
            embedding.goal = fields.take_text("aim").unwrap_or_default();
            embedding.locked = take_names(&mut fields, "locked", embedding.keys());
            embedding.hidden = take_names(&mut fields, "hidden", &embedding.parts());
            embedding.take_scenario(&mut fields);
        }
        (embedding, fields.finish(&KEYS))
    }

    /// Sets the goal to a challenge's conditions. A lab still in its default state also gets the challenge's starting
    /// scenario.
    pub fn aim_at(&mut self, challenge: &Challenge) {
        self.goal = goal_of(challenge);
        let is_plain = self.page_query().is_empty();
        if let Framed::Lab { scenario, .. } = &mut self.framed
            && is_plain
        {
            let keys: Vec<&str> = lab_keys(challenge.lab).collect();
            *scenario = Fields::parse(&query::from_readable(challenge.start)).take_all(&keys);
        }
    }

    /// Consumes the preset and the parameters that the lab recognises.
    fn take_scenario(&mut self, fields: &mut Fields) {
        let keys: Vec<&str> = self.lab().map_or(Vec::new(), |lab| lab_keys(lab.id).collect());
        if let Framed::Lab { preset, scenario, .. } = &mut self.framed {
            *preset = fields.take_text("preset").unwrap_or_default();
            *scenario = fields.take_all(&keys);
        }
    }

    /// Serialises the config as the builder's query.
    pub fn to_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        let (usual, preset) = match &self.framed {
            Framed::Card { topic, id } => {
                pairs.push(("card", (*id).to_owned()));
                (Self::of_card(topic, id).height, "")
            }
            Framed::Lab { lab, preset, scenario } => {
                pairs.push(("lab", lab.id.to_owned()));
                pairs.extend(scenario.iter().map(|(key, value)| (key.as_str(), value.clone())));
                (HEIGHT_DEFAULT, preset.as_str())
            }
        };
        let rest = [
            ("preset", preset.to_owned()),
            ("locked", self.locked.join(",")),
            ("hidden", self.hidden.join(",")),
            ("look", self.look_word().to_owned()),
            ("still", if self.is_still { "yes" } else { "" }.to_owned()),
            ("kept", if self.is_kept { "yes" } else { "" }.to_owned()),
            ("aim", self.goal.clone()),
            ("height", if self.height == usual { String::new() } else { self.height.to_string() }),
            (
                "place",
                if self.place == Place::Html { "" } else { choice_word(self.place, platforms::PLACES) }.to_owned(),
            ),
        ];
        pairs.extend(rest.into_iter().filter(|(_, value)| !value.is_empty()));
        query::write(&pairs)
    }

    /// Returns the theme's query value, or an empty string for the default.
    fn look_word(&self) -> &'static str {
        if self.look == Look::Auto { "" } else { choice_word(self.look, LOOKS) }
    }

    /// Returns the lab's query parameters. They are empty if a preset is selected.
    fn scenario(&self) -> &[(String, String)] {
        match &self.framed {
            Framed::Lab { scenario, preset, .. } if preset.is_empty() => scenario,
            _ => &[],
        }
    }

    /// Returns the route of the embedded page.
    pub fn route(&self) -> Route {
        match self.framed {
            Framed::Lab { lab, .. } => Route::Lab(lab),
            Framed::Card { topic, .. } => Route::TopicCards(topic),
        }
    }

    /// Returns the query of the standalone page, without embed options.
    pub fn page_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> =
            self.scenario().iter().map(|(key, value)| (key.as_str(), value.clone())).collect();
        pairs.extend(self.named().map(|(key, value)| (key, value.to_owned())));
        query::write(&pairs)
    }

    /// Returns the query of the iframe's URL.
    pub fn frame_query(&self) -> String {
        let page = self.page_query();
        let settings = query::write(&self.settings().collect::<Vec<_>>());
        let parts = ["embed=1".to_owned(), page, settings];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
    }

    /// Yields the `preset` or `card` parameter, if there is one.
    fn named(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let named = match &self.framed {
            Framed::Lab { preset, .. } => ("preset", preset.as_str()),
            Framed::Card { id, .. } => ("card", *id),
        };
        Some(named).into_iter().filter(|(_, value)| !value.is_empty())
    }

    /// Yields the embed options that differ from their defaults, as iframe URL parameters.
    fn settings(&self) -> impl Iterator<Item = (&'static str, String)> {
        let all = [
            ("theme", self.look_word().to_owned()),
            ("lock", self.locked.join(",")),
            ("hide", self.hidden.join(",")),
            ("goal", self.goal.clone()),
            ("motion", if self.is_still { "off" } else { "" }.to_owned()),
            ("store", if self.is_kept { "1" } else { "" }.to_owned()),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    }

    /// Parses a pasted URL of a lab, a card or an embed.
    ///
    /// # Errors
    /// Returns a message describing the expected URL.
    pub fn from_address(text: &str) -> Result<Embedding, String> {
        let address = text.trim().split('#').next().unwrap_or_default();
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let query = if query.len() > query::QUERY_MAX { "" } else { query };
        let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty() && *part != "index.html").collect();
        let mut fields = Fields::parse(query);
        let mut embedding = match parts[..] {
            [.., "labs", id] => content::lab(id).map(Self::of_lab),
            [.., "cards", _] => {
                fields.take_text("card").and_then(|id| card(&id)).map(|(topic, id)| Self::of_card(topic, id))
            }
            _ => None,
        }
        .ok_or("expected the address of a lab, such as …/labs/quorum/?n=3, or of a card")?;
        embedding.look = take_choice(&mut fields, "theme", Look::Auto, LOOKS);
        embedding.is_still = fields.take_text("motion").is_some_and(|motion| motion == "off");
        embedding.is_kept = fields.take_text("store").is_some_and(|store| store == "1");
        if embedding.lab().is_some() {
            embedding.locked = take_names(&mut fields, "lock", embedding.keys());
            embedding.hidden = take_names(&mut fields, "hide", &embedding.parts());
            embedding.goal = fields.take_text("goal").unwrap_or_default();
            embedding.take_scenario(&mut fields);
        }
        Ok(embedding)
    }
}

/// Formats a challenge's conditions as a `goal=` value. Commas separate conditions, so a condition with a list of
/// values becomes one condition per value.
pub fn goal_of(challenge: &Challenge) -> String {
    let each =
        challenge.conditions.iter().flat_map(|(name, value)| value.split(',').map(move |one| (name, one.trim())));
    each.map(|(name, value)| format!("{name}:{value}")).collect::<Vec<_>>().join(",")
}

/// Returns every query key that a lab accepts.
fn lab_keys(lab: &str) -> impl Iterator<Item = &'static str> {
    let own = labs::knobs(lab).map_or(&[][..], |knobs| knobs.keys);
    own.iter().map(|(key, _)| *key).chain(CARRIED)
}

/// Looks up a card and its published topic.
fn card(id: &str) -> Option<(&'static Topic, &'static str)> {
    let topic = content::topic_of_card(id).filter(|topic| topic.is_open)?;
    let id = content::card_ids(topic.id).iter().find(|known| **known == id)?;
    Some((topic, id))
}

/// Consumes a comma-separated list of names and returns them in the order of `known`. Unknown names become warnings.
fn take_names(fields: &mut Fields, key: &str, known: &[Knob]) -> Vec<&'static str> {
    let text = fields.take_text(key).unwrap_or_default();
    let asked: Vec<&str> = text.split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    for name in asked.iter().filter(|name| !known.iter().any(|(known, _)| known == *name)) {
        fields.note(key, format!("the lab has no `{}`; it was left out", query::shortened(name)));
    }
    known.iter().map(|(name, _)| *name).filter(|name| asked.contains(name)).collect()
}

/// Parses a height in pixels.
///
/// # Errors
/// Returns a message with the valid range.
pub fn parse_height(text: &str) -> Result<u32, String> {
    let (min, max) = HEIGHT;
    let height = text.trim().trim_end_matches("px").trim_end().parse().ok();
    height
        .filter(|height| (min..=max).contains(height))
        .ok_or_else(|| format!("expected a height from {min} to {max} pixels, not `{}`", query::shortened(text)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    fn check(query: &str, expect: Expect) {
        let (embedding, notes) = Embedding::from_query(query);
        let notes: Vec<String> = notes.iter().map(|note| format!("\n{note}")).collect();
        expect.assert_eq(&format!("{}\n{}{}\n", embedding.to_query(), embedding.frame_query(), notes.concat()));
    }

    #[test]
    fn a_labs_own_link_is_what_stands_in_the_frame() {
        check(
            "lab=quorum&n=5&do=0+crash+r1&at=5ms",
            expect![[r#"
                lab=quorum&n=5&do=0+crash+r1&at=5ms
                embed=1&n=5&do=0+crash+r1&at=5ms
            "#]],
        );
    }

    #[test]
    fn what_is_chosen_stands_in_the_frames_address() {
        check(
            "lab=quorum&locked=r,n&hidden=take,challenges&look=projector&still=yes&aim=n_max:5&height=900",
            expect![[r#"
                lab=quorum&locked=n,r&hidden=challenges,take&look=projector&still=yes&aim=n_max:5&height=900
                embed=1&theme=projector&lock=n,r&hide=challenges,take&goal=n_max:5&motion=off
            "#]],
        );
    }

    #[test]
    fn a_preset_has_a_scenario_of_its_own_and_a_card_none() {
        check(
            "lab=quorum&preset=p&n=5",
            expect![[r#"
            lab=quorum&n=5&preset=p
            embed=1&preset=p
        "#]],
        );
        check(
            "card=nines-of-995&look=dark",
            expect![[r#"
                card=nines-of-995&look=dark
                embed=1&card=nines-of-995&theme=dark
            "#]],
        );
    }

    #[test]
    fn what_cannot_be_used_is_named() {
        check(
            "lab=cluster&locked=n,x&hidden=everything&look=pink&height=9&colour=red",
            expect![[r#"
                lab=quorum&locked=n
                embed=1&lock=n
                lab: there is no lab `cluster`
                look: expected auto, light, dark, projector, not `pink`; used auto instead
                height: expected a height from 200 to 2000 pixels, not `9`; used 640 instead
                locked: the lab has no `x`; it was left out
                hidden: the lab has no `everything`; it was left out
                colour: this page has no such setting and ignored it; it knows lab, card, preset, locked, hidden, look, still, aim, height, place
            "#]],
        );
    }

    #[test]
    fn an_address_that_is_pasted_becomes_what_it_shows() {
        let check = |address: &str, query: &str| {
            let embedding = Embedding::from_address(address);
            assert_eq!(embedding.map(|embedding| embedding.to_query()), Ok(query.to_owned()), "{address}");
        };
        check("https://x.example/a/labs/quorum/?n=5&trace=abc#x", "lab=quorum&n=5&trace=abc");
        check(" /labs/cap ", "lab=cap");
        check("labs/cap/index.html?embed=1&theme=dark&lock=nodes&side=ap", "lab=cap&side=ap&locked=nodes&look=dark");
        for bad in ["", "quorum", "https://x.example/labs/", "https://x.example/labs/x/", "cards/quorums/"] {
            assert!(Embedding::from_address(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_challenge_is_a_goal_from_where_it_starts() {
        let challenges = || content::LABS.iter().flat_map(|lab| content::challenges_of(lab.id));
        for challenge in challenges() {
            let mut embedding = Embedding::of_lab(content::lab(challenge.lab).expect("a lab"));
            embedding.aim_at(challenge);
            assert_eq!(embedding.page_query(), query::from_readable(challenge.start), "{}", challenge.id);
            let is_condition = |text: &str| text.split(':').filter(|part| !part.is_empty()).count() == 2;
            assert!(embedding.goal.split(',').all(is_condition), "{}: {}", challenge.id, embedding.goal);
        }
        assert!(challenges().count() > 10);
    }

    #[test]
    fn no_lab_has_a_part_called_like_one_of_every_lab() {
        for lab in content::LABS {
            let parts = Embedding::of_lab(lab).parts();
            for (name, label) in &parts {
                let n = parts.iter().filter(|other| other.0 == *name || other.1 == *label).count();
                assert_eq!(n, 1, "{}: {name}", lab.id);
            }
        }
    }

    #[test]
    fn no_lab_has_a_setting_with_a_name_that_means_something_else_here() {
        for lab in content::LABS {
            for key in lab_keys(lab.id) {
                assert!(!KEYS.contains(&key) && !FRAME_KEYS.contains(&key), "{}: {key}", lab.id);
            }
        }
    }

    proptest! {
        #[test]
        fn any_link_gives_an_embedding_that_survives_its_link(
            query in "((lab|card|preset|locked|hidden|look|still|aim|height|n|do)=[a-z0-9%+,<\"&]{0,12}&?){0,6}"
        ) {
            let (embedding, _) = Embedding::from_query(&query);
            let (again, notes) = Embedding::from_query(&embedding.to_query());
            prop_assert_eq!(again, embedding);
            prop_assert_eq!(notes, vec![]);
        }

        #[test]
        fn a_frames_address_is_read_back(query in "lab=(quorum|cap)&(n=[0-9]&)?(locked=(n|nodes|seed)&)?(look=dark&)?(still=yes)?") {
            let (embedding, _) = Embedding::from_query(&query);
            let address = format!("https://x.example/{}?{}", embedding.route().path(), embedding.frame_query());
            prop_assert_eq!(Embedding::from_address(&address), Ok(embedding));
        }

        #[test]
        fn any_pasted_text_is_read_without_a_panic(text in "\\PC{0,80}") {
            let _ = Embedding::from_address(&text);
        }
    }
}
