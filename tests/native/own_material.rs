//! A lecturer's stories and courses: the released files, links and drafts still open, and replay the same runs.

use faultline::labs;
use faultline_platform::query::encode_query;
use faultline_study::own::course::{Course, Item};
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::Kind;
use faultline_study::own::joined::Joined;
use faultline_study::own::pack::{LINK_MAX, Source, pack, unpack};
use faultline_study::own::sent_deck;
use faultline_study::own::story_file::{Story, check, compile, finished};

use crate::reports;

const STORY: &str = include_str!("../saved/story-1.toml");
const COURSE: &str = include_str!("../saved/course-file-1.toml");

fn story() -> Story {
    Story::parse(STORY).unwrap()
}

#[test]
fn a_released_story_opens_from_its_file_link_and_draft() {
    let (_, link) = include_str!("../saved/story-link-1.txt").trim().split_once("#story=").unwrap();
    assert_eq!(unpack(link, "story"), Ok(Source::Text(STORY.to_owned())));
    let draft = Kind::Story.parse("a", include_str!("../saved/story-draft-1.txt")).unwrap();
    assert_eq!(finished(&Story::parse(&draft.text).unwrap()).to_text(), story().to_text());

    check(&story()).unwrap();
    let played = compile(&story(), link.to_owned(), &[]);
    assert_eq!((played.title.as_str(), played.exercises.story.len()), ("Week 6: quorums", 4));
    assert!(played.exercises.story[3].is_goal());
}

#[test]
fn a_released_storys_runs_still_have_their_fingerprints() {
    let scenarios = STORY.lines().filter_map(|line| line.strip_prefix("scenario = \"")?.strip_suffix('"'));
    let traced: Vec<&str> = scenarios.filter(|scenario| scenario.contains("&trace=")).collect();
    assert_eq!(traced.len(), 3);
    for scenario in traced {
        let (query, trace) = scenario.split_once("&trace=").unwrap();
        let report = reports::report(labs::descriptor("quorum").unwrap(), &encode_query(query));
        assert_eq!(report.warnings, Vec::new(), "{query}");
        assert!(format!("{:?}", report.fingerprint).contains(trace.split_once('.').unwrap().1), "{query}");
    }
}

#[test]
fn a_released_course_opens_from_its_file_link_and_draft() {
    let course = Course::parse(COURSE).unwrap();
    let [Item::Topic(_), Item::Topic(_), Item::Story { id, file }, Item::Deck(deck)] = &course.items[..] else {
        panic!("{course:?}");
    };
    assert_eq!((id.as_str(), file.as_str()), ("week6", STORY));
    assert_eq!(sent_deck::parse(deck).unwrap().cards.len(), 1);

    let joined = Joined::parse(include_str!("../saved/joined-1.txt")).unwrap();
    assert_eq!(joined.former_topics, ["quorums", "cap"]);
    assert_eq!(unpack(&joined.link, "course"), Ok(Source::Text(COURSE.to_owned())));

    let draft = Kind::Course.parse("a", include_str!("../saved/course-draft-1.txt")).unwrap();
    assert!(matches!(Course::parse(&draft.text).unwrap().items[..], [_, _, Item::SavedStory(_), Item::SavedDeck(_)]));
}

#[test]
fn a_course_file_keeps_its_handouts() {
    let course = Course::parse(include_str!("../saved/course-file-1-handouts.toml")).unwrap();
    let handouts = &course.handouts;
    assert_eq!((handouts.quiz_up_to.as_str(), handouts.quiz_date.as_str()), ("reliability", "2027-02-15"));
    assert_eq!(handouts.exam, "seed=7&n=6&minutes=10&edition=2");
    assert_eq!(Course::parse(&course.to_text()), Ok(course));
}

#[test]
fn a_link_has_room_for_eight_such_stories() {
    assert!(8 * pack(STORY).len() < LINK_MAX);
}
