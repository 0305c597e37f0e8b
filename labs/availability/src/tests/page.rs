//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{figure, page};
use faultline_lab_tests::number_fields::check_bare_fraction;
use faultline_lab_tests::one_picture::check_one_picture;
use faultline_lab_tests::page::RenderedPage;
use faultline_lab_tests::texts::check_shown;
use faultline_platform::content;

use crate::AvailabilityConfig;

#[test]
fn a_diagram_is_described_by_its_structure_and_then_its_result() {
    let query = "d=web_server 99% > (database 99% | database_2 99%)";
    let structure = "The system has 2 blocks in series: web server (99 %) and group 1. \
                     Group 1 has 2 blocks in parallel: database (99 %) and database 2 (99 %).";
    let page = page::<AvailabilityConfig>(query);
    assert_eq!(
        page.description(),
        format!(
            "{structure} Its availability is 99.99 %. The single point of failure is web server. \
             The system’s availability is 98.99 %. Downtime is 3 d 17 h a year. \
             The web server stage is down the longest, for 3 d 16 h a year."
        )
    );
    assert_eq!(figure::<AvailabilityConfig>(query), format!("{structure} Result: 98.99 %, down 3 d 17 h a year."));
    let weak_points: Vec<&str> = page.sentences().filter(|name| name.ends_with(", single point of failure")).collect();
    assert_eq!(weak_points, ["web server, 99\u{a0}%, single point of failure"]);
}

#[test]
fn an_open_question_keeps_the_result_out_of_the_description() {
    for question in content::exercises("availability").predictions().filter(|question| !question.is_text_only) {
        let text = page::<AvailabilityConfig>(&format!("challenge={}", question.id)).description();
        assert!(["system’s", "Downtime", "single point", "Its "].iter().all(|it| !text.contains(it)), "{text}");
    }
}

#[test]
fn the_ledger_covers_k_of_n_and_nested_groups_and_the_caption_says_when_it_does_not_apply() {
    let check =
        |query, expected: &[&str]| check_shown::<AvailabilityConfig>(query, &["ledger", "stage-caption"], expected);
    check("d=2 of 3 a 99%", &["0.99³ + 3 × 0.99² × 0.01 = 0.999702"]);
    check("d=a 99% > b 99% | c 90%", &["1 − 0.0199 × 0.1 = 0.99801"]);
    check("d=1 of 3 a 99% > b 99%", &["0.999999 × 0.99 ≈ 0.99"]);
    check("d=a 99% > (b 90% | c 90%)", &["1 − 0.1²", "0.99 × 0.99 = 0.9801"]);
    check("d=a 99% > (b 99% | c 99%)", &["3 d 16 h · weakest", "52 min 36 s"]);
    check("d=a 99% > db 99% | b 99% > db", &["A ≈ 0.9899", "“db” is shared", "simple product does not apply"]);
    check("d=(a 90% | b 90%) > (a | c 90%)", &["“a” is shared, so no product applies: A = 0.981"]);
    check("d=a 99.9% | b 99.9%&beta=5", &["(1 − 0.00095²) × 0.99995 ≈ 0.9999491"]);
    check("d=a 99.9% | b 99.9%&beta=5", &["5 % of each linked component’s downtime"]);
    check("d=app 99.95% > (db 99.99% | queue 99.9%)&beta=10", &["10 % of the geometric mean"]);
    check("d=a 90% | b 90% | c 90% > d 90%&beta=5", &["It links a and b.", "Independent failures would give 0.9981."]);
    check("d=bridge (a 90% | b 90% | c 90% | d 90% | e 90%)&beta=10", &["It links a and b; another links c and d."]);
}

#[test]
fn an_open_question_has_no_plus_and_no_figure_in_its_picture() {
    let steps = content::exercises("availability").story.iter().enumerate().filter(|(_, step)| step.is_question());
    let steps = steps.map(|(index, _)| format!("step={}", index + 1));
    let predictions = content::exercises("availability").predictions().map(|it| format!("challenge={}", it.id));

    for query in steps.chain(predictions) {
        let page = RenderedPage::at::<AvailabilityConfig>(&query);
        assert!(["plus", "band", "hero"].iter().all(|class| !page.has_class(class)), "{query}");
        assert!(!page.visible_text("canvas").contains("99.995"), "{query}");
    }
}

#[test]
fn an_availability_that_may_be_a_fraction_is_refused_wherever_it_comes_from() {
    check_bare_fraction::<AvailabilityConfig>("target");
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    check_one_picture::<AvailabilityConfig>("wires");
}
