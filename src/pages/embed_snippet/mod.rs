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

use crate::content::{self, Exercise, Lab, Topic};
use crate::labs::{self, EmbedOption};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::query_values::{Choices, choice_name, take_choice};
use crate::platform::route::{CHOSEN_KEY, Route};
use platforms::HostPlatform;

/// Minimum and maximum iframe height, in pixels.
pub const HEIGHT_RANGE: (u32, u32) = (200, 2_000);
/// The height of a lab's sheet, in pixels.
const HEIGHT_DEFAULT: u32 = 600;
/// The height of a card, and of a slide, in pixels.
pub const CARD_HEIGHT: u32 = 540;
/// The value of [`EmbedConfig::card_set`] for all cards of a topic.
const WHOLE_TOPIC: &str = "all";
/// The lab embedded when the query names none.
const LAB_DEFAULT: &str = "quorum";

/// The builder's own query keys, excluding the scenario's.
const KEYS: [&str; 10] = ["lab", "card", "preset", "locked", "hidden", "look", "still", "aim", "height", "platform"];
/// Query keys of an iframe URL, excluding the scenario's. They are documented in EMBEDDING.md.
#[cfg(test)]
const IFRAME_KEYS: [&str; 12] =
    ["embed", "theme", "lang", "lock", "hide", "motion", "goal", "preset", "card", "store", "course", "fit"];
/// Keys of a lab URL that are passed through but are not lockable settings.
const PASS_THROUGH_KEYS: [&str; 7] = ["at", "keys", "load", "photo", "run", "view", "trace"];

/// Elements that can be hidden in every lab. They are listed before the lab's own.
const SHARED_HIDEABLE: [EmbedOption; 3] =
    [("title", "Title and question"), ("panels", "All below the picture"), ("open", "The link to the whole page")];

/// Colour theme of an embed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Theme {
    /// Follows the user's system preference.
    Auto,
    Light,
    Dark,
    /// Larger type and higher contrast.
    Projector,
}

/// The themes, with their values in the query string.
pub const THEMES: Choices<Theme> =
    &[("auto", Theme::Auto), ("light", Theme::Light), ("dark", Theme::Dark), ("projector", Theme::Projector)];

/// The lab or card that an embed shows.
#[derive(Debug, Clone, PartialEq)]
pub enum EmbedContent {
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
pub struct EmbedConfig {
    pub content: EmbedContent,
    /// The cards to show in place of the one: their comma-separated ids, [`WHOLE_TOPIC`], or empty.
    pub card_set: String,
    /// Keys of the settings that users cannot change.
    pub locked: Vec<&'static str>,
    /// Names of the hidden elements.
    pub hidden: Vec<&'static str>,
    pub theme: Theme,
    /// Whether autoplay and animation are off.
    pub is_motion_off: bool,
    /// Whether answers may be saved in localStorage.
    pub allows_storage: bool,
    /// Goal conditions that the embed tracks, as `name:value,…`, or empty.
    pub goal: String,
    /// Minimum height in pixels, within [`HEIGHT_RANGE`].
    pub height: u32,
    /// The platform that the snippet is for.
    pub platform: HostPlatform,
}

impl Default for EmbedConfig {
    fn default() -> Self {
        Self::for_lab(content::lab(LAB_DEFAULT).unwrap_or(&content::LABS[0]))
    }
}

impl EmbedConfig {
    /// Creates a config for a lab in its default state.
    pub fn for_lab(lab: &'static Lab) -> EmbedConfig {
        Self::new(EmbedContent::Lab { lab, preset: String::new(), scenario: Vec::new() })
    }

    /// Creates a config for a single card.
    pub fn for_card(topic: &'static Topic, id: &'static str) -> EmbedConfig {
        EmbedConfig { height: CARD_HEIGHT, ..Self::new(EmbedContent::Card { topic, id }) }
    }

    /// Creates a config for what a topic's card page shows with these parameters: chosen cards, one card or all.
    fn for_cards(topic: &str, params: &mut QueryParams) -> Option<EmbedConfig> {
        let (first, card_set) = match (params.take_text(CHOSEN_KEY), params.take_text("card")) {
            (Some(ids), _) => (ids.split(',').next()?.trim().to_owned(), ids),
            (None, Some(id)) => (id, String::new()),
            (None, None) => ((*content::card_ids(topic).first()?).to_owned(), WHOLE_TOPIC.to_owned()),
        };
        find_card(&first).map(|(topic, id)| EmbedConfig { card_set, ..Self::for_card(topic, id) })
    }

    fn new(content: EmbedContent) -> EmbedConfig {
        EmbedConfig {
            content,
            card_set: String::new(),
            locked: Vec::new(),
            hidden: Vec::new(),
            theme: Theme::Auto,
            is_motion_off: false,
            allows_storage: false,
            goal: String::new(),
            height: HEIGHT_DEFAULT,
            platform: HostPlatform::Html,
        }
    }

    /// Returns the embedded lab, or `None` for a card.
    pub fn lab(&self) -> Option<&'static Lab> {
        match self.content {
            EmbedContent::Lab { lab, .. } => Some(lab),
            EmbedContent::Card { .. } => None,
        }
    }

    /// Returns the lab's lockable settings.
    pub fn lockable(&self) -> &'static [EmbedOption] {
        self.lab().and_then(|lab| labs::embed_options(lab.id)).map_or(&[], |options| options.lockable)
    }

    /// Returns the elements of the lab's page that can be hidden.
    pub fn hideable(&self) -> Vec<EmbedOption> {
        let options = self.lab().and_then(|lab| labs::embed_options(lab.id));
        options.map_or(Vec::new(), |options| [&SHARED_HIDEABLE, options.hideable].concat())
    }

    /// Parses the builder's query. Never fails: invalid values become warnings.
    pub fn from_query(query: &str) -> (EmbedConfig, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let card =
            params.take_known("card", find_card, |name| format!("there is no card `{name}`; a lab is shown instead"));
        let lab = params.take_known("lab", content::lab, |name| format!("there is no lab `{name}`"));
        let mut config = match card {
            Some((topic, id)) => Self::for_card(topic, id),
            None => lab.map_or_else(Self::default, Self::for_lab),
        };
        config.theme = take_choice(&mut params, "look", Theme::Auto, THEMES);
        config.is_motion_off = take_choice(&mut params, "still", false, &[("no", false), ("yes", true)]);
        config.allows_storage = take_choice(&mut params, "kept", false, &[("no", false), ("yes", true)]);
        config.height = params.take("height", config.height, parse_height);
        // Released links say `place`, which is also a setting of one lab.
        if config.lab().is_none_or(|lab| lab_keys(lab.id).all(|key| key != "place")) {
            params.rename("place", "platform", |_| true);
        }
        config.platform = take_choice(&mut params, "platform", HostPlatform::Html, platforms::PLATFORMS);
        if config.lab().is_some() {
            config.goal = params.take_text("aim").unwrap_or_default();
            config.locked = take_names(&mut params, "locked", config.lockable());
            config.hidden = take_names(&mut params, "hidden", &config.hideable());
            config.take_scenario(&mut params);
        } else {
            config.card_set = params.take_text(CHOSEN_KEY).unwrap_or_default();
        }
        (config, params.finish(&KEYS))
    }

    /// Sets the goal to a challenge's conditions. A lab still in its default state also gets the challenge's starting
    /// scenario.
    pub fn set_challenge(&mut self, challenge: &Exercise) {
        self.goal = goal_param(challenge);
        let is_default = self.page_query().is_empty();
        if let EmbedContent::Lab { lab, scenario, .. } = &mut self.content
            && is_default
        {
            let keys: Vec<&str> = lab_keys(lab.id).collect();
            *scenario = QueryParams::parse(&query::encode_query(&challenge.scene.query)).take_all(&keys);
        }
    }

    /// Consumes the preset and the parameters that the lab recognises.
    fn take_scenario(&mut self, params: &mut QueryParams) {
        let keys: Vec<&str> = self.lab().map_or(Vec::new(), |lab| lab_keys(lab.id).collect());
        if let EmbedContent::Lab { preset, scenario, .. } = &mut self.content {
            *preset = params.take_text("preset").unwrap_or_default();
            *scenario = params.take_all(&keys);
        }
    }

    /// Serialises the config as the builder's query.
    pub fn to_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        let (default_height, preset) = match &self.content {
            EmbedContent::Card { topic, id } => {
                pairs.push(("card", (*id).to_owned()));
                (Self::for_card(topic, id).height, "")
            }
            EmbedContent::Lab { lab, preset, scenario } => {
                pairs.push(("lab", lab.id.to_owned()));
                pairs.extend(scenario.iter().map(|(key, value)| (key.as_str(), value.clone())));
                (HEIGHT_DEFAULT, preset.as_str())
            }
        };
        let rest = [
            (CHOSEN_KEY, self.card_set.clone()),
            ("preset", preset.to_owned()),
            ("locked", self.locked.join(",")),
            ("hidden", self.hidden.join(",")),
            ("look", self.theme_value().to_owned()),
            ("still", if self.is_motion_off { "yes" } else { "" }.to_owned()),
            ("kept", if self.allows_storage { "yes" } else { "" }.to_owned()),
            ("aim", self.goal.clone()),
            ("height", if self.height == default_height { String::new() } else { self.height.to_string() }),
            (
                "platform",
                if self.platform == HostPlatform::Html { "" } else { choice_name(self.platform, platforms::PLATFORMS) }
                    .to_owned(),
            ),
        ];
        pairs.extend(rest.into_iter().filter(|(_, value)| !value.is_empty()));
        query::write(&pairs)
    }

    /// Returns the theme's query value, or an empty string for the default.
    fn theme_value(&self) -> &'static str {
        if self.theme == Theme::Auto { "" } else { choice_name(self.theme, THEMES) }
    }

    /// Returns the lab's query parameters. They are empty if a preset is selected.
    fn scenario(&self) -> &[(String, String)] {
        match &self.content {
            EmbedContent::Lab { scenario, preset, .. } if preset.is_empty() => scenario,
            _ => &[],
        }
    }

    /// Returns the route of the embedded page.
    pub fn route(&self) -> Route {
        match self.content {
            EmbedContent::Lab { lab, .. } => Route::Lab(lab),
            EmbedContent::Card { topic, .. } => Route::TopicCards(topic),
        }
    }

    /// Returns the query of the standalone page, without embed options.
    pub fn page_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> =
            self.scenario().iter().map(|(key, value)| (key.as_str(), value.clone())).collect();
        pairs.extend(self.content_param().map(|(key, value)| (key, value.to_owned())));
        query::write(&pairs)
    }

    /// Returns the query of the iframe's URL.
    pub fn iframe_query(&self) -> String {
        let page = self.page_query();
        let settings = query::write(&self.settings().collect::<Vec<_>>());
        let parts = ["embed=1".to_owned(), page, settings];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
    }

    /// Yields the `preset`, `card` or `cards` parameter, if there is one.
    fn content_param(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let named = match &self.content {
            EmbedContent::Lab { preset, .. } => ("preset", preset.as_str()),
            EmbedContent::Card { .. } if self.card_set == WHOLE_TOPIC => return None.into_iter(),
            EmbedContent::Card { .. } if !self.card_set.is_empty() => (CHOSEN_KEY, self.card_set.as_str()),
            EmbedContent::Card { id, .. } => ("card", *id),
        };
        Some(named).filter(|(_, value)| !value.is_empty()).into_iter()
    }

    /// Yields the embed options that differ from their defaults, as iframe URL parameters.
    fn settings(&self) -> impl Iterator<Item = (&'static str, String)> {
        let all = [
            ("theme", self.theme_value().to_owned()),
            ("lock", self.locked.join(",")),
            ("hide", self.hidden.join(",")),
            ("goal", self.goal.clone()),
            ("motion", if self.is_motion_off { "off" } else { "" }.to_owned()),
            ("store", if self.allows_storage { "1" } else { "" }.to_owned()),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    }

    /// Parses a pasted URL of a lab, a card or an embed.
    ///
    /// # Errors
    /// Returns a message describing the expected URL.
    pub fn from_url(text: &str) -> Result<EmbedConfig, String> {
        let url = text.trim().split('#').next().unwrap_or_default();
        let (path, query) = url.split_once('?').unwrap_or((url, ""));
        let query = if query.len() > query::QUERY_MAX { "" } else { query };
        let segments: Vec<&str> = path.split('/').filter(|part| !part.is_empty() && *part != "index.html").collect();
        let mut params = QueryParams::parse(query);
        let mut config = match segments[..] {
            [.., "labs", id] => content::lab(id).map(Self::for_lab),
            [.., "cards", topic] => Self::for_cards(topic, &mut params),
            [.., "cards"] => Self::for_cards("", &mut params),
            _ => None,
        }
        .ok_or("expected the address of a lab, such as …/labs/quorum/?n=3, or of cards")?;
        config.height = params.take("fit", config.height, parse_height);
        config.theme = take_choice(&mut params, "theme", Theme::Auto, THEMES);
        config.is_motion_off = params.take_text("motion").is_some_and(|motion| motion == "off");
        config.allows_storage = params.take_text("store").is_some_and(|store| store == "1");
        if config.lab().is_some() {
            config.locked = take_names(&mut params, "lock", config.lockable());
            config.hidden = take_names(&mut params, "hide", &config.hideable());
            config.goal = params.take_text("goal").unwrap_or_default();
            config.take_scenario(&mut params);
        }
        Ok(config)
    }
}

/// Returns a lab's goals that `goal=` can express: those about a finished run.
pub fn markable_goals(lab: &str) -> impl Iterator<Item = &'static Exercise> + use<> {
    content::exercises(lab).goals().filter(|goal| !goal.requirements().is_empty())
}

/// Formats a challenge's conditions as a `goal=` value. Commas separate conditions, so a condition with a list of
/// values becomes one condition per value.
pub fn goal_param(challenge: &Exercise) -> String {
    let conditions =
        challenge.requirements().iter().flat_map(|it| it.value.split(',').map(|one| (&it.name, one.trim())));
    conditions.map(|(name, value)| format!("{name}:{value}")).collect::<Vec<_>>().join(",")
}

/// Returns every query key that a lab accepts.
fn lab_keys(lab: &str) -> impl Iterator<Item = &'static str> {
    let settings = labs::embed_options(lab).map_or(&[][..], |options| options.lockable);
    settings.iter().map(|(key, _)| *key).chain(PASS_THROUGH_KEYS)
}

/// Looks up a card and its published topic.
fn find_card(id: &str) -> Option<(&'static Topic, &'static str)> {
    let topic = content::topic_of_card(id).filter(|topic| topic.is_published)?;
    let id = content::card_ids(topic.id).iter().find(|known| **known == id)?;
    Some((topic, id))
}

/// Consumes a comma-separated list of names and returns them in the order of `known`. Unknown names become warnings.
fn take_names(params: &mut QueryParams, key: &str, known: &[EmbedOption]) -> Vec<&'static str> {
    let text = params.take_text(key).unwrap_or_default();
    let requested: Vec<&str> = text.split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    for name in requested.iter().filter(|name| !known.iter().any(|(known, _)| known == *name)) {
        params.warn(key, format!("the lab has no `{}`; it was left out", query::truncate(name)));
    }
    known.iter().map(|(name, _)| *name).filter(|name| requested.contains(name)).collect()
}

/// Parses a height in pixels.
///
/// # Errors
/// Returns a message with the valid range.
pub fn parse_height(text: &str) -> Result<u32, String> {
    let (min, max) = HEIGHT_RANGE;
    let height = text.trim().trim_end_matches("px").trim_end().parse().ok();
    height
        .filter(|height| (min..=max).contains(height))
        .ok_or_else(|| format!("expected a height from {min} to {max} pixels, not `{}`", query::truncate(text)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    fn check(query: &str, expect: Expect) {
        let (config, warnings) = EmbedConfig::from_query(query);
        let warnings: Vec<String> = warnings.iter().map(|note| format!("\n{note}")).collect();
        expect.assert_eq(&format!("{}\n{}{}\n", config.to_query(), config.iframe_query(), warnings.concat()));
    }

    #[test]
    fn lab_params_are_passed_to_the_iframe() {
        check(
            "lab=quorum&n=5&do=0+crash+r1&at=5ms",
            expect![[r#"
                lab=quorum&n=5&do=0+crash+r1&at=5ms
                embed=1&n=5&do=0+crash+r1&at=5ms
            "#]],
        );
    }

    #[test]
    fn options_appear_in_the_iframe_url() {
        check(
            "lab=quorum&locked=r,n&hidden=take,challenges&look=projector&still=yes&aim=n_max:5&height=900",
            expect![[r#"
                lab=quorum&locked=n,r&hidden=challenges,take&look=projector&still=yes&aim=n_max:5&height=900
                embed=1&theme=projector&lock=n,r&hide=challenges,take&goal=n_max:5&motion=off
            "#]],
        );
    }

    #[test]
    fn presets_and_cards_omit_scenario_params() {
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
    fn invalid_values_are_reported() {
        check(
            "lab=cluster&locked=n,x&hidden=everything&look=pink&height=9&colour=red",
            expect![[r#"
                lab=quorum&locked=n
                embed=1&lock=n
                lab: there is no lab `cluster`
                look: expected auto, light, dark, projector, not `pink`; used auto instead
                height: expected a height from 200 to 2000 pixels, not `9`; used 600 instead
                locked: the lab has no `x`; it was left out
                hidden: the lab has no `everything`; it was left out
                colour: this page has no such setting and ignored it; it knows lab, card, preset, locked, hidden, look, still, aim, height, platform
            "#]],
        );
    }

    #[test]
    fn pasted_urls_are_parsed_into_a_config() {
        let check = |url: &str, query: &str| {
            let config = EmbedConfig::from_url(url);
            assert_eq!(config.map(|config| config.to_query()), Ok(query.to_owned()), "{url}");
        };
        check("https://x.example/a/labs/quorum/?n=5&trace=abc#x", "lab=quorum&n=5&trace=abc");
        check(" /labs/cap ", "lab=cap");
        check("labs/cap/index.html?embed=1&theme=dark&lock=nodes&side=ap", "lab=cap&side=ap&locked=nodes&look=dark");
        for bad in ["", "quorum", "https://x.example/labs/", "https://x.example/labs/x/", "cards/none/", "cards/"] {
            assert!(EmbedConfig::from_url(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn pasted_urls_of_several_cards_keep_the_set() {
        let set_of = |url: &str| EmbedConfig::from_url(url).map(|config| config.card_set);
        let ids = content::card_ids("quorums")[..2].join(",");
        assert_eq!(set_of("cards/quorums/"), Ok(WHOLE_TOPIC.to_owned()));
        assert_eq!(set_of(&format!("https://x.example/cards/?embed=1&cards={ids}")), Ok(ids));
    }

    #[test]
    fn a_challenge_sets_the_goal_and_starting_scenario() {
        let challenges = || content::LABS.iter().flat_map(|lab| markable_goals(lab.id).map(move |goal| (lab, goal)));
        for (lab, challenge) in challenges() {
            let mut config = EmbedConfig::for_lab(lab);
            config.set_challenge(challenge);
            assert_eq!(config.page_query(), query::encode_query(&challenge.scene.query), "{}", challenge.id);
            let is_condition = |text: &str| text.split(':').filter(|part| !part.is_empty()).count() == 2;
            assert!(config.goal.split(',').all(is_condition), "{}: {}", challenge.id, config.goal);
        }
        assert!(challenges().count() > 10);
    }

    #[test]
    fn hideable_names_do_not_clash_with_the_shared_ones() {
        for lab in content::LABS {
            let elements = EmbedConfig::for_lab(lab).hideable();
            for (name, label) in &elements {
                let n = elements.iter().filter(|other| other.0 == *name || other.1 == *label).count();
                assert_eq!(n, 1, "{}: {name}", lab.id);
            }
        }
    }

    #[test]
    fn place_names_the_platform_unless_the_lab_has_that_setting() {
        let rewritten = |query| EmbedConfig::from_query(query).0.to_query();
        assert_eq!(rewritten("lab=quorum&place=moodle"), "lab=quorum&platform=moodle");
        assert_eq!(rewritten("lab=store&place=ring&platform=moodle"), "lab=store&place=ring&platform=moodle");
    }

    #[test]
    fn lab_keys_do_not_clash_with_embed_keys() {
        for lab in content::LABS {
            for key in lab_keys(lab.id) {
                assert!(!KEYS.contains(&key) && !IFRAME_KEYS.contains(&key), "{}: {key}", lab.id);
            }
        }
    }

    proptest! {
        #[test]
        fn any_query_round_trips(
            query in "((lab|card|preset|locked|hidden|look|still|aim|height|n|do)=[a-z0-9%+,<\"&]{0,12}&?){0,6}"
        ) {
            let (config, _) = EmbedConfig::from_query(&query);
            let (reparsed, warnings) = EmbedConfig::from_query(&config.to_query());
            prop_assert_eq!(reparsed, config);
            prop_assert_eq!(warnings, vec![]);
        }

        #[test]
        fn iframe_url_round_trips(query in "lab=(quorum|cap)&(n=[0-9]&)?(locked=(n|nodes|seed)&)?(look=dark&)?(still=yes)?") {
            let (config, _) = EmbedConfig::from_query(&query);
            let url = format!("https://x.example/{}?{}", config.route().path(), config.iframe_query());
            prop_assert_eq!(EmbedConfig::from_url(&url), Ok(config));
        }

        #[test]
        fn from_url_never_panics(text in "\\PC{0,80}") {
            let _ = EmbedConfig::from_url(&text);
        }
    }
}
