//! Chooses which of a topic's cards a URL opens: the essential ones, unless it names another.

use faultline_platform::content::{self, ListEntry, TextBundle, Topic};

/// The cards of one tier of a topic.
#[derive(Clone, Copy, PartialEq)]
pub enum TopicList {
    Essential(&'static Topic),
    Extra(&'static Topic),
}

impl TopicList {
    /// Returns the list that has `card`, or `None` for a card of the topic's file that its rounds do not ask.
    pub fn with_card(topic: &'static Topic, card: &str) -> Option<TopicList> {
        let listed =
            [TopicList::Essential(topic), TopicList::Extra(topic)].into_iter().find(|it| it.ids().contains(&card));
        listed.or((!content::topic_has_card(topic, card)).then_some(TopicList::Essential(topic)))
    }

    pub fn ids(self) -> &'static [&'static str] {
        match self {
            TopicList::Essential(topic) => content::essential_cards(topic),
            TopicList::Extra(topic) => content::extra_cards(topic),
        }
    }

    /// Returns the bundles that have its cards. Some are in the file of an earlier topic.
    pub fn bundles(self) -> Vec<TextBundle> {
        let mut bundles: Vec<_> = self.ids().iter().copied().filter_map(bundle_of).collect();
        bundles.dedup();
        bundles
    }

    /// Lists the cards. A question's text is empty until its bundle has loaded.
    pub fn entries(self) -> Vec<ListEntry> {
        let title = |id: &str| Some(bundle_of(id)?.texts()?.cards.iter().find(|card| card.id == id)?.title());
        self.ids().iter().map(|id| ListEntry { id: (*id).to_owned(), text: title(id).unwrap_or_default() }).collect()
    }

    /// Returns the topic's other list.
    pub fn other(self) -> TopicList {
        match self {
            TopicList::Essential(topic) => TopicList::Extra(topic),
            TopicList::Extra(topic) => TopicList::Essential(topic),
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            TopicList::Essential(_) => "Essentials",
            TopicList::Extra(_) => "Extra practice",
        }
    }
}

fn bundle_of(card: &str) -> Option<TextBundle> {
    content::topic_of_card(card).map(TextBundle::Cards)
}
