//! What a screen reader gets in place of each lab's picture, and the sentences of the core labs' verdicts.

use std::collections::BTreeSet;

use faultline::content;
use faultline::lab_kit::settings::setting::Config;
use faultline::labs::{
    self, StaticViewProps, availability, cap, membership, multi_leader, quorum, raft, single_leader, store,
};
use faultline::platform::query::encode_query;
use faultline::ui::viewport::Viewport;

use super::page::{Page, open, set};
use crate::card_pictures::draw;

/// Markup, and notation that cannot be followed by ear.
const NOTATION: [&str; 8] = ["](", "**", "`", " | ", "% >", "→", "{", "}"];

/// Checks that each step of the story and each prediction has a plain description, and that it follows the scene.
pub fn check<C: Config>() {
    let exercises = content::exercises(C::LAB);
    let described = |query: String| {
        let text = Page::new(&open::<C>(&query)).description();
        assert!(text.split(' ').count() >= 5, "{query} has no description: “{text}”");
        assert!(NOTATION.iter().all(|sign| !text.contains(sign)), "{query} has notation: {text}");
        text
    };
    for step in 1..=exercises.story.len() {
        described(format!("step={step}"));
    }
    let scenes = exercises.predictions().take(4).map(|question| &question.scene.query);
    let in_play: BTreeSet<String> =
        scenes.map(|scene| described(encode_query(&format!("{scene}&mode=play")))).collect();
    assert!(in_play.len() > 1, "other settings and faults have the same description: {in_play:?}");
}

/// Opens a query that is not encoded.
fn page<C: Config>(query: &str) -> Page {
    Page::new(&open::<C>(&encode_query(query)))
}

/// Returns the name of a lab's picture as a lesson shows it.
fn figure(lab: &str, query: &str) -> String {
    let request = StaticViewProps { query: encode_query(query), viewport: Viewport::default() };
    let view = labs::static_view(lab).expect("a lab").value;
    let elements = draw(move || view(&request));
    elements.iter().find_map(|element| element.get("aria-label")).expect("a name").replace('\u{a0}', " ")
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "“{part}” is not in: {text}");
    }
}

#[test]
fn a_stale_read_is_described_alike_on_the_page_and_in_a_lesson() {
    let query = "r=1&do=0 write c0 r0 x=1;50 partition r0 | r2;60 write c0 r0 x=2;100 read c1 r2 x&at=200ms";
    let expected = "The system has 3 replicas. Writes wait for 2, and reads for 1. A and B hold 2. C holds the old 1. \
                    A’s link to C is cut. Ana uses A. Ana saved 2. Ben uses C. Ben got 1 (should be 2): stale read. \
                    A and B confirmed the latest write. C answered the latest read.";
    assert_eq!(page::<quorum::Spec>(query).description(), expected);
    assert_eq!(figure("quorum", query), expected);
}

#[test]
fn a_live_quorum_run_names_its_crashes_and_its_clients_cut_links() {
    let text = page::<quorum::Spec>("live=100ms&w=1&do=0 crash r1;0 partition c0 | r2").description();
    assert_has(
        &text,
        &["Writes wait for 1,", "B is down, and holds the old 0.", "C holds the old 0.", "Ana’s link to C is cut."],
    );
}

#[test]
fn the_quorum_rule_is_a_sentence() {
    let verdict = |query| page::<quorum::Spec>(query).spoken_text("result-text");
    assert_has(&verdict("live=100ms&r=2&w=2"), &["R plus W is 4, greater than N, 3.", "every completed write."]);
    assert_has(&verdict("live=100ms&r=1&w=2"), &["R plus W is 3, not greater than N, 3."]);
    assert!(!verdict("live=100ms&r=2&w=2").contains('>'));
}

#[test]
fn cap_says_who_is_cut_off_and_which_guarantee_is_lost() {
    let steps = "0 write c0 r0 x=1;50 partition r0 r1 | r2;60 write c0 r0 x=2;100 read c1 r2 x";
    let open = |side| page::<cap::Spec>(&format!("side={side}&do={steps}&at=400ms"));
    assert_eq!(
        open("ap").description(),
        "AP system: always answers. S1 and S2 hold 2. S3 holds the old 1. \
         The network is partitioned: S1 and S2 cannot reach S3. Ana uses S1. Ana saved 2. Ben uses S3. \
         Ben got 1 (should be 2): stale read. Consistency is lost, and availability is kept."
    );
    assert_has(&open("cp").description(), &["Ben was refused", "and availability is lost."]);
    let both = ["CP system: consistency is", "AP system: consistency is lost, and availability is kept."];
    assert_has(&open("both").spoken_text("result-text"), &both);
}

#[test]
fn a_server_in_the_fog_knows_only_its_own_value() {
    let story = &content::exercises("cap").story;
    let step = story.iter().position(|step| step.has_view(content::ViewOption::Fog)).expect("a step in the fog");
    let text = page::<cap::Spec>(&format!("step={}", step + 1)).description();
    assert_has(&text, &["You are S3, and cannot see S1 and S2. S3 holds 1."]);
    assert!(["the old", "S2 hold", "Ana saved"].iter().all(|it| !text.contains(it)), "{text}");
}

#[test]
fn leaders_logs_and_beliefs_are_described() {
    let text =
        page::<single_leader::Spec>("followers=2&do=0 write c0 x=1;30 crash r2;40 write c0 x=2&at=90ms").description();
    assert_has(
        &text,
        &["a leader and 2 followers.", "A (leader) and B (follower) hold a log that ends with 1 and 2.", "C is down"],
    );
    let text = page::<raft::Spec>("do=0 write c0 r0 x=1;30 crash r2&at=40ms").description();
    assert_has(
        &text,
        &["Every safety rule is on. A is the leader in term 1.", "C is down.", "from term 1, with commit index"],
    );
    let text = page::<multi_leader::Spec>("do=0 write c0 r0 x=1;1 partition r0 | r2&at=500ms").description();
    assert_has(&text, &["The leader in Oslo holds 1 for key x (timestamp", "The link between Oslo and Rome is cut."]);
    let text = page::<membership::Spec>("do=100 crash r3&at=200ms").description();
    assert_has(&text, &["servers watch each other. D has crashed. It is thought alive by A, B, C, E"]);
}

#[test]
fn a_diagram_is_described_by_its_structure_and_then_its_result() {
    let query = "d=web_server 99% > (database 99% | database_2 99%)";
    let structure = "The system has 2 blocks in series: web server (99 %) and group 1. \
                     Group 1 has 2 blocks in parallel: database (99 %) and database 2 (99 %).";
    let page = page::<availability::Spec>(query);
    assert_eq!(
        page.description(),
        format!(
            "{structure} Its availability is 99.99 %. The single point of failure is web server. \
             The system’s availability is 98.99 %. Downtime is 3 d 16 h a year."
        )
    );
    assert_eq!(figure("availability", query), format!("{structure} Result: 98.99 %, down 3 d 16 h a year."));
    let weak_points: Vec<&str> = page.sentences().filter(|name| name.ends_with(", single point of failure")).collect();
    assert_eq!(weak_points, ["web server, 99\u{a0}%, single point of failure"]);
}

#[test]
fn an_open_question_keeps_the_result_out_of_the_description() {
    for question in content::exercises("availability").predictions().filter(|question| !question.is_text_only) {
        let text = page::<availability::Spec>(&format!("challenge={}", question.id)).description();
        assert!(["system’s", "Downtime", "single point", "Its "].iter().all(|it| !text.contains(it)), "{text}");
    }
    for question in content::exercises("store").predictions().filter(|question| !question.is_text_only) {
        let text = page::<store::Spec>(&format!("challenge={}", question.id)).description();
        assert!(text.starts_with("The cluster has") && !text.contains("of the keys"), "{text}");
    }
}

#[test]
fn the_store_says_where_the_key_is_and_what_the_clients_can_do() {
    let text = page::<store::Spec>("regions=1&zones=1&nodes=3&n=3&w=all&r=one&down=A").description();
    assert_has(
        &text,
        &[
            "The cluster has 3 nodes in 1 zone. Each key has 3 replicas. Ana writes at level ALL, and Ben reads at level ONE. \
             Node A is down.",
            "A (zone 1) is down, and holds 0.",
            "Ana can write 0 % of the keys. Ben can read 100 % of the keys.",
        ],
    );
}

#[test]
fn a_brief_reads_out_its_requirements_and_then_its_result() {
    let start = open::<store::Spec>("challenge=user-accounts");
    let words = Page::new(&start).spoken_text("words");
    assert_has(&words, &["Requirements: ", "No stale reads", "Within 10 ms with any zone down"]);
    assert!(!words.contains("passed"), "{words}");
    let tested = Page::new(&set(&start, "test", "on"));
    assert_has(&tested.spoken_text("words"), &["2 of 3 passed. Failed: Within 10 ms with any zone down."]);
    assert_eq!(tested.spoken_text("size-value"), "1 region. 1 zone. 3 nodes. 1 replica.");
}
