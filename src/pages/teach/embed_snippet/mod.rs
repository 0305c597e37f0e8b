//! Generates the snippets that teachers paste into another page to embed a lab, cards or a programming task.
//!
//! An [`EmbedConfig`] says what the iframe shows and how. The address `embed/` has it in its query string
//! (`lab=quorum&n=5&locked=n`). Those keys differ from the keys of the iframe's URL (`lock=n`), which would apply to
//! that page itself. `markup` renders the config as HTML, Markdown and URLs; `platforms` has the instructions
//! for Moodle, mdBook and others.
//!
//! Scenario values are passed through unchecked, and only their keys are validated here. The lab's own chunk validates
//! the values and reports problems inside the iframe.

pub mod markup;
pub mod platforms;

use std::rc::Rc;

use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::content::{self, Lab, OwnStory, Sheet, Topic};
use faultline_platform::query::{self, Query, QueryParams, QueryWarning, key_of};
use faultline_platform::query_values::{Choices, choice_name, take_choice};
use faultline_platform::route::{CHOSEN_KEY, Route};
use faultline_platform::share_request::ShareRequest;
use platforms::HostPlatform;

use crate::labs;

/// Minimum and maximum iframe height, in pixels.
pub const HEIGHT_RANGE: (u32, u32) = (200, 2_000);
/// The height of a lab's sheet, in pixels.
const HEIGHT_DEFAULT: u32 = 600;
/// The height of a card, and of a slide, in pixels.
pub const CARD_HEIGHT: u32 = 540;
/// The query value of [`CardSet::Topic`].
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
const PASS_THROUGH_KEYS: [&str; 10] =
    ["at", "keys", "load", "photo", "run", "view", "trace", "live", "set", "challenge"];
/// The keys of a programming task, besides its challenge.
const TASK_KEYS: [&str; 4] = ["say", "starter", "promise", "run"];
/// The least height of a programming task, in pixels.
const TASK_HEIGHT: u32 = 900;

/// Elements that can be hidden in every lab. They are listed before the lab's own.
const SHARED_HIDEABLE: [EmbedOption; 3] =
    [("title", "Title and question"), ("panels", "Tabs and challenges"), ("open", "The link to the whole page")];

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

/// What an embed shows.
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
    Task {
        /// The name of its challenge.
        challenge: String,
        /// What the lecturer has changed in it, decoded.
        changes: Vec<(String, String)>,
    },
    Sheet {
        sheet: &'static Sheet,
        /// The exercise's query parameters, decoded.
        givens: Vec<(String, String)>,
    },
}

/// The cards that an embed of a card shows.
#[derive(Debug, Clone, PartialEq)]
pub enum CardSet {
    /// That card alone.
    One,
    /// All cards of its topic.
    Topic,
    /// The cards with these comma-separated ids.
    Chosen(String),
}

impl CardSet {
    fn take(params: &mut QueryParams) -> CardSet {
        match params.take_text(CHOSEN_KEY).unwrap_or_default().as_str() {
            "" => CardSet::One,
            WHOLE_TOPIC => CardSet::Topic,
            ids => CardSet::Chosen(ids.to_owned()),
        }
    }

    fn query_value(&self) -> &str {
        match self {
            CardSet::One => "",
            CardSet::Topic => WHOLE_TOPIC,
            CardSet::Chosen(ids) => ids,
        }
    }
}

/// An embed's content and display options.
#[derive(Debug, Clone, PartialEq)]
pub struct EmbedConfig {
    pub content: EmbedContent,
    /// The lecturer's story that the lab plays.
    pub story: Option<Rc<OwnStory>>,
    pub card_set: CardSet,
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

    fn new(content: EmbedContent) -> EmbedConfig {
        EmbedConfig {
            content,
            story: None,
            card_set: CardSet::One,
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

    /// Returns the embedded lab, if it is one.
    pub fn lab(&self) -> Option<&'static Lab> {
        match self.content {
            EmbedContent::Lab { lab, .. } => Some(lab),
            EmbedContent::Card { .. } | EmbedContent::Task { .. } | EmbedContent::Sheet { .. } => None,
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

        config.take_display_options(&mut params);
        match config.lab() {
            Some(lab) => config.take_lab_options(lab, &mut params),
            None => config.card_set = CardSet::take(&mut params),
        }
        (config, params.finish(&KEYS))
    }

    /// Consumes the options that every embed has.
    fn take_display_options(&mut self, params: &mut QueryParams) {
        self.theme = take_choice(params, "look", Theme::Auto, THEMES);
        self.is_motion_off = take_choice(params, "still", false, &[("no", false), ("yes", true)]);
        self.allows_storage = take_choice(params, "kept", false, &[("no", false), ("yes", true)]);
        self.height = params.take("height", self.height, parse_height);
        self.platform = take_choice(params, "platform", HostPlatform::Html, platforms::PLATFORMS);
    }

    /// Consumes the goal, the locks, the hidden elements, the preset and the parameters that the lab recognises.
    fn take_lab_options(&mut self, lab: &Lab, params: &mut QueryParams) {
        self.goal = params.take_text("aim").unwrap_or_default();
        self.locked = take_names(params, "locked", self.lockable());
        self.hidden = take_names(params, "hidden", &self.hideable());

        if let EmbedContent::Lab { preset, scenario, .. } = &mut self.content {
            let keys: Vec<&str> = lab_keys(lab.id).collect();
            *preset = params.take_text("preset").unwrap_or_default();
            *scenario = params.take_all(&keys);
        }
    }

    /// Serialises the config as the builder's query.
    pub fn to_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        match &self.content {
            EmbedContent::Card { id, .. } => pairs.push(("card", (*id).to_owned())),
            EmbedContent::Lab { lab, scenario, .. } => {
                pairs.push(("lab", lab.id.to_owned()));
                pairs.extend(scenario.iter().map(|(key, value)| (key.as_str(), value.clone())));
            }
            // The address `embed/` has no form for a task or a sheet.
            EmbedContent::Task { .. } | EmbedContent::Sheet { .. } => {}
        }

        // An option that has its default is empty, and is left out.
        let preset = if let EmbedContent::Lab { preset, .. } = &self.content { preset.as_str() } else { "" };
        let height = if self.height == self.default_height() { String::new() } else { self.height.to_string() };
        let platform =
            if self.platform == HostPlatform::Html { "" } else { choice_name(self.platform, platforms::PLATFORMS) };
        let options = [
            (CHOSEN_KEY, self.card_set.query_value().to_owned()),
            ("preset", preset.to_owned()),
            ("locked", self.locked.join(",")),
            ("hidden", self.hidden.join(",")),
            ("look", self.theme_value().to_owned()),
            ("still", if self.is_motion_off { "yes" } else { "" }.to_owned()),
            ("kept", if self.allows_storage { "yes" } else { "" }.to_owned()),
            ("aim", self.goal.clone()),
            ("height", height),
            ("platform", platform.to_owned()),
        ];
        pairs.extend(options.into_iter().filter(|(_, value)| !value.is_empty()));
        query::write(&pairs)
    }

    fn default_height(&self) -> u32 {
        match self.content {
            EmbedContent::Lab { .. } | EmbedContent::Sheet { .. } => HEIGHT_DEFAULT,
            EmbedContent::Card { .. } => CARD_HEIGHT,
            EmbedContent::Task { .. } => TASK_HEIGHT,
        }
    }

    /// Returns the theme's query value, or an empty string for the default.
    fn theme_value(&self) -> &'static str {
        if self.theme == Theme::Auto { "" } else { choice_name(self.theme, THEMES) }
    }

    /// Returns the lab's query parameters. They are empty if a preset is selected.
    fn scenario(&self) -> &[(String, String)] {
        match &self.content {
            EmbedContent::Lab { scenario, preset, .. } if preset.is_empty() => scenario,
            EmbedContent::Task { changes, .. } => changes,
            EmbedContent::Sheet { givens, .. } => givens,
            _ => &[],
        }
    }

    /// Returns the route of the embedded page.
    pub fn route(&self) -> Route {
        match self.content {
            EmbedContent::Lab { lab, .. } => Route::Lab(lab),
            // A topic's page has only that topic's cards.
            EmbedContent::Card { .. } if matches!(self.card_set, CardSet::Chosen(_)) => Route::Cards,
            EmbedContent::Card { topic, .. } => Route::TopicCards(topic),
            EmbedContent::Task { .. } => Route::ProtocolEditor,
            EmbedContent::Sheet { sheet, .. } => Route::Sheet(sheet),
        }
    }

    /// Returns the query of the standalone page, without embed options.
    pub fn page_query(&self) -> String {
        let mut pairs: Vec<(&str, String)> =
            self.scenario().iter().map(|(key, value)| (key.as_str(), value.clone())).collect();
        pairs.extend(self.content_param().map(|(key, value)| (key, value.to_owned())));
        query::write(&pairs)
    }

    /// Returns the query of a link. Only an embed has a goal or locks, so a link with them opens as one.
    pub fn link_query(&self) -> String {
        if self.goal.is_empty() && self.locked.is_empty() { self.page_query() } else { self.iframe_query() }
    }

    /// Returns the query of the iframe's URL.
    pub fn iframe_query(&self) -> String {
        let page = self.page_query();
        let settings = query::write(&self.settings().collect::<Vec<_>>());
        let parts = ["embed=1".to_owned(), page, settings];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
    }

    /// Yields the `preset`, `card`, `cards` or `c` parameter, if there is one.
    fn content_param(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let named = match &self.content {
            EmbedContent::Lab { preset, .. } => ("preset", preset.as_str()),
            EmbedContent::Card { id, .. } => match &self.card_set {
                CardSet::One => ("card", *id),
                CardSet::Topic => return None.into_iter(),
                CardSet::Chosen(ids) => (CHOSEN_KEY, ids.as_str()),
            },
            EmbedContent::Task { challenge, .. } => ("c", challenge.as_str()),
            EmbedContent::Sheet { .. } => return None.into_iter(),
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

    /// Creates the config that embeds what a page shares. A lab's story starts from its beginning.
    pub fn from_request(ShareRequest { route, query, story, .. }: &ShareRequest) -> EmbedConfig {
        let mut params = QueryParams::parse(query);
        match route {
            Route::Lab(lab) if story.is_some() || params.has("step") => EmbedConfig::for_lab(lab),
            Route::Lab(lab) => {
                // A challenge brings its own scene, whatever the lecturer has tried in it.
                let challenge = params.take_all(&["challenge"]);
                let keys: Vec<&str> = lab_keys(lab.id).collect();
                let scenario = if challenge.is_empty() { params.take_all(&keys) } else { challenge };
                Self::new(EmbedContent::Lab { lab, preset: String::new(), scenario })
            }
            Route::Sheet(sheet) => {
                let keys: Vec<&str> = Query::new(query).pairs().map(key_of).collect();
                Self::new(EmbedContent::Sheet { sheet, givens: params.take_all(&keys) })
            }
            Route::ProtocolEditor => {
                let challenge = params.take_text("c").unwrap_or_default();
                let changes = params.take_all(&TASK_KEYS);
                let content = EmbedContent::Task { challenge, changes };
                EmbedConfig { hidden: vec!["hint", "solution"], height: TASK_HEIGHT, ..Self::new(content) }
            }
            _ => {
                let card_set = CardSet::take(&mut params);
                let first = card_set.query_value().split(',').next().and_then(find_card);
                first.map_or_else(Self::default, |(topic, id)| EmbedConfig { card_set, ..Self::for_card(topic, id) })
            }
        }
    }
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
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    use super::*;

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
    fn what_a_page_shares_is_embedded_from_its_start() {
        let embedded = |route: Route, query: &str| {
            let config =
                EmbedConfig::from_request(&ShareRequest { route, query: query.to_owned(), story: None, run: None });
            format!("{}?{}", config.route().path(), config.iframe_query())
        };
        let quorum = || Route::lab("quorum");
        assert_eq!(embedded(quorum(), "step=3&r=1&trace=2.a"), "labs/quorum/?embed=1");
        assert_eq!(
            embedded(quorum(), "challenge=catalogue&help=solution&n=4"),
            "labs/quorum/?embed=1&challenge=catalogue"
        );
        assert_eq!(embedded(quorum(), "live=60ms&set=40ms+r%3D2"), "labs/quorum/?embed=1&live=60ms&set=40ms+r=2");
        assert_eq!(embedded(Route::ProtocolEditor, "c=raft&say=Go"), "write/?embed=1&say=Go&c=raft&hide=hint,solution");
        let ids = ["quorums", "cap"].map(|topic| content::card_ids(topic)[0]).join(",");
        assert_eq!(embedded(Route::Cards, &format!("cards={ids}")), format!("cards/?embed=1&cards={ids}"));
    }

    #[test]
    fn a_link_keeps_its_goal_and_its_locks() {
        let link = |query| EmbedConfig::from_query(query).0.link_query();
        assert_eq!(link("lab=quorum&n=5&look=dark"), "n=5");
        assert_eq!(link("lab=quorum&n=5&locked=n&aim=n_max:5"), "embed=1&n=5&lock=n&goal=n_max:5");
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
    fn a_labs_place_is_not_the_platform() {
        let rewritten = |query| EmbedConfig::from_query(query).0.to_query();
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
    }
}
