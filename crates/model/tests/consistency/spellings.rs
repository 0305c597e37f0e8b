//! Histories as textbooks write them.

use expect_test::expect;
use faultline_model::analysis::consistency::{History, Model, QUICK_BUDGET, assess};
use proptest::prelude::*;

use super::parse;

#[test]
fn each_spelling_is_read_as_the_plain_notation() {
    let cases = [
        ("P1: W(x)a ; P2: R(x)None R(x)- R(x)_ R(x)undefined R(x)⊥", "P1: W(x)a; P2: R(x)0 R(x)0 R(x)0 R(x)0 R(x)0"),
        ("P1: W(x)0@1..3; P2: R(x)NIL@5..7 R(x)⊥@8..9", "init nil; P1: W(x)0@1..3; P2: R(x)nil@5..7 R(x)nil@8..9"),
        ("init 0; A: W(x)0 R(x)NIL", "A: W(x)0 R(x)0"),
        ("A: W(x)None R(x)None R(y)None", "A: W(x)None R(x)None R(y)0"),
        ("P1: W1(x)a W₁(x)b; Ana: W_2(x)c", "P1: W(x)a W(x)b; Ana: W(x)c"),
        ("W1(x)a R₂(x)a, R1(x)a", "P1: W(x)a R(x)a; P2: R(x)a"),
        ("A: set(x,1) put(x, 2) get(x) → 1", "A: W(x)1 W(x)2 R(x)1"),
        ("A: write(x, 1) => ok, read(x) => 1, read(x) ⇒ 1 W(x)2 -> ok", "A: W(x)1 R(x)1 R(x)1 W(x)2"),
        ("A: cas(x,0,1) => true cas(x,0,2) ⇒ false write(x,3) => timeout", "A: CAS(x)0>1 CAS(x)0>2! W(x)3?"),
        ("A: Wx1 Rx1 -> ry0", "A: W(x)1 R(x)1 R(y)0"),
        ("A: W(x,\"a\") R(x)'a' W(“user:1”)\"draft one\"", "A: W(x)a R(x)a W(\"user:1\")\"draft one\""),
        ("Client 1: W(x)1", "Client 1: W(x)1"),
        ("p1: w(x)1; r(y)0; p2: r(x)0;", "p1: W(x)1 R(y)0; p2: R(x)0"),
        ("init x=5\nA: R(x)5", "init 5; A: R(x)5"),
        ("Initially x = y = 5, z=1; A: R(x)5 R(y)NIL", "init 5; A: R(x)5 R(y)5"),
        ("init: W(x)1", "init: W(x)1"),
        ("A: W(x)1 -> R(x)1 → R(x)1", "A: W(x)1 R(x)1 R(x)1"),
    ];
    for (typed, plain) in cases {
        assert_eq!(parse(typed).to_text("; "), plain);
        assert_eq!(parse(plain).to_text("; "), plain);
    }
}

#[test]
fn what_cannot_be_read_names_the_real_cause() {
    let texts = ["init x=5; A: R(x)5 R(y)0", "P1: W2(x)1", "A: W(x)1\nR(x)1"];
    expect![[r#"
        line 1: x starts as 5 and y as 0, but all keys start with one value; begin with a write such as `W(y)0` instead
        line 1: `W2(x)1` has the number of another client than P1; correct one of them
        line 2: `R(x)1` needs a client in front, as in `P1: W(x)1`"#]]
    .assert_eq(&texts.map(|text| text.parse::<History>().unwrap_err().to_string()).join("\n"));
}

#[test]
fn a_write_that_nearly_matches_a_read_is_pointed_out() {
    for write in ["W(X)1", "W(x)１", "W(x)1.0", "W(x)01"] {
        let assessment = assess(&parse(&format!("A: {write} R(x)1")), Model::Sequential, QUICK_BUDGET);
        let sentence = &assessment.conflict().unwrap().sentence;
        assert!(sentence.contains(&format!("A’s {write} comes close")), "{sentence}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 2_000, ..ProptestConfig::default() })]

    #[test]
    fn any_mix_of_tokens_is_read_or_explained(
        text in r#"(A: |P1: |init |W|R|CAS|get|\(x\)|\(x,|\)|1|é|₁|⊥|"|“|=>|>|=|@1\.\.|2|\?|!|;| |\n){0,14}"#
    ) {
        match text.parse::<History>() {
            Ok(history) if history.has_notation() => prop_assert!(history.to_text(";").parse::<History>().is_ok()),
            Ok(_) => {}
            Err(error) => prop_assert!(error.line > 0 && !error.message.is_empty()),
        }
    }
}
