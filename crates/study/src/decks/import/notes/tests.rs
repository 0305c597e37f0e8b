use expect_test::{Expect, expect};
use faultline_platform::content::plain;
use proptest::prelude::*;

use crate::decks::{self, DraftKind, ParsedDeck, inline_markdown};

fn read(text: &str) -> ParsedDeck {
    decks::parse("", text, Default::default()).expect("the text is unambiguous")
}

/// Checks the cards as a student sees them, with `¶` for a line break, and what was skipped.
fn check(text: &str, expect: Expect) {
    let shown = |text: &str| plain(&inline_markdown::parse(text)).replace('\n', " ¶ ").replace('\u{a0}', "_");
    let parsed = read(text);

    let cards = parsed.cards.iter().map(|card| format!("{} → {}\n", shown(&card.prompt), shown(&card.answer)));
    let unanswered = parsed.unanswered.iter().map(|it| format!("line {}: {} → nothing\n", it.line, it.question));
    let errors = parsed.errors.iter().map(|error| format!("{error}\n"));
    expect.assert_eq(&cards.chain(unanswered).chain(errors).collect::<String>());
}

#[test]
fn labels_are_read_in_their_usual_spellings() {
    for (question, answer) in [
        ("Q: ", "A: "),
        ("**Q:** ", "**A:** "),
        ("**Q**: ", "**A**: "),
        ("**Q:**", "**A:**"),
        ("__Q:__ ", "__A:__ "),
        ("Q. ", ""),
        (" Q. ", "A. "),
        ("Q1. ", "A1. "),
        ("Q.1) ", "Ans:- "),
        ("Q 12 - ", "Ans. "),
        ("- Q: ", "- A: "),
        ("3. Question: ", "   Answer: "),
        ("**Question 1:** ", "**Answer:**\n\n"),
        ("QUESTION 2\n", "ANSWER\n"),
        ("## Question 4\n\n", "## Answer\n\n"),
        ("> **Q:** ", "> **A:** "),
    ] {
        let text =
            format!("Week 3\n\n{question}Name one, or two\n{answer}Leases, locks\n\n{question}And?\n{answer}No\n");
        let cards: Vec<_> = read(&text).cards.into_iter().map(|card| card.prompt + " → " + &card.answer).collect();
        assert_eq!(cards, ["Name one, or two → Leases, locks", "And? → No"], "{text}");
    }
}

#[test]
fn a_labelled_answer_runs_to_the_next_question_heading_or_rule() {
    check(
        "Q. Explain **leases**.\n\nThey *end*.\n\n- Why would they?\n\t- Holders crash.\n---\nAside\nQ: Open?\n\
         ## Locks\nQ: Short? A: Yes.\nQ: Given x = 1,\nwhat is x?\nA: One\n\n## Reading\n\nChapter 5\n\nQ: short?\nNo.",
        expect![[r#"
            Explain leases. → They end. ¶ - Why would they? ¶ ____- Holders crash.
            Short? → Yes.
            Given x = 1, ¶ what is x? → One
            line 9: Open? → nothing
            line 20, column 1: this question repeats line 11; join the two answers
        "#]],
    );
    check(
        "Q: One?\nA: Yes\n\n## Reading\n\nChapter 5\n",
        expect![[r#"
            One? → Yes
        "#]],
    );
}

#[test]
fn headings_and_list_items_ask_if_they_are_worded_as_questions() {
    check(
        "# Week 6\n## 1. Why replicate?\nTo survive.\n### In short\nCopies.\n## Dates\nMonday\n## Explain lag\nDelay.\n\
         # More\n      #### Why shard?\n   - To grow.\nProse\n- Open?\n- Why hash?\n    - To spread.\n- A fact\n",
        expect![[r#"
            Why replicate? → To survive. ¶ In short ¶ Copies.
            Explain lag → Delay.
            Why shard? → - To grow.
            Why hash? → - To spread.
            line 14: Open? → nothing
        "#]],
    );
}

#[test]
fn numbered_and_bare_questions_need_no_indentation() {
    check(
        "1. What is a lease?\nA lock that ends.\n2) Describe failover.\n1. Detect\n2. Elect\n3. Redirect\n\n\
         **3. Why?**\nBecause, as we saw.\n4. Open?\n5. A statement\n\n**What is gossip?**\nTelling neighbours.\n\nAnd then?\nAll know.",
        expect![[r#"
            What is a lease? → A lock that ends.
            Describe failover. → 1. Detect ¶ 2. Elect ¶ 3. Redirect
            Why? → Because, as we saw.
            What is gossip? → Telling neighbours.
            And then? → All know.
            line 10: Open? → nothing
        "#]],
    );
}

#[test]
fn obsidian_flashcards_are_read_on_one_line_or_several() {
    check(
        "---\ntags: flashcards\n---\n#flashcards/ds\nQuorum::A majority\n<!--SR:!2027-01-01,3,250-->\n\
         What is `std::vec`? ::: A list, of sorts\nOpen::\n\nThe leader\ncrashes\n?\nA follower\ntakes over\n\nAside\n\nOne\n??\n1\nTwo\n?\n2",
        expect![[r#"
            Quorum → A majority
            What is std::vec? → A list, of sorts
            The leader ¶ crashes → A follower ¶ takes over
            One → 1
            Two → 2
            line 8: Open → nothing
        "#]],
    );
}

#[test]
fn formulas_and_code_keep_their_text() {
    for answer in [
        "2*3*4 and (a)*b*(c), but 1 * 2",
        "a_i + b_i < N, R + W > N",
        r"$\sum_{i=k}^{n} \binom{n}{i} p^i$ or \(x\) or \[y\]",
        "__init__ of Vec<T> in std::vector & co",
        "$$\nA = 1 \\\\\n- q^n\n$$",
    ] {
        let parsed = read(&format!("## Why?\n{answer}"));
        assert_eq!(plain(&inline_markdown::parse(&parsed.cards[0].answer)), answer);
    }
    check(
        "Q: What prints?\n```py\n# Why?\nQ: no\nif a:\n    print(a * b * c, r'\\[')\n```\nA: `**x`, W \\+ R\n\n```\nQ: not one\n```",
        expect![[r#"
            What prints? ¶ # Why? ¶ Q: no ¶ if a: ¶ ____print(a * b * c, r'\[') → **x, W + R ¶ Q: not one
        "#]],
    );
}

#[test]
fn lettered_options_with_a_key_make_a_choice() {
    for options in [
        "A: HTTP\nB: Raft\nC: DNS\nCorrect: B",
        "a) HTTP\nb) Raft\nc) DNS\n\nAnswer: b",
        "(A) HTTP\n(B) Raft\n(C) DNS\n**Correct answer:** B) Raft",
        "a) HTTP\nb) Raft ✓\nc) DNS",
        "a. HTTP\n*b. Raft\nc. DNS",
        "- a) HTTP\n- b) Raft (correct)\n- c) DNS",
    ] {
        let text = format!("# Week 1\nQ: Why?\nA: So.\n\nQ: Which elects?\n{options}\n\nQ: List two.\na) One\nb) Two");
        let cards = read(&text).cards;
        let is_written: Vec<bool> = cards.iter().map(|card| card.kind == DraftKind::Recall).collect();
        assert_eq!(is_written, [true, false, true], "{options}");
        assert_eq!([&cards[1].prompt, &cards[1].answer], ["Which elects?", "Raft"], "{options}");
    }
}

#[test]
fn an_answer_key_at_the_end_is_paired_by_number() {
    check(
        "1. What is CAP?\n2. Why?\nQ3. How?\n\nAnswers:\n\n1. A theorem\nof Brewer\n3) Thus\n## More\nText",
        expect![[r#"
            What is CAP? → A theorem ¶ of Brewer
            How? → Thus
            line 2: Why? → nothing
        "#]],
    );
    check(
        "Q: What does a server send?\nAnswers\n",
        expect![[r#"
            What does a server send? → Answers
        "#]],
    );
}

#[test]
fn a_list_of_definitions_has_a_card_for_each_line() {
    for text in [
        "Quorum: a majority\nLeader: takes writes",
        "# Terms\n- **Quorum**: a majority\n- **Leader:** takes writes",
        "1. Quorum -> a majority\n2. Leader = takes writes",
    ] {
        let cards: Vec<_> = read(text).cards.into_iter().map(|card| card.prompt + " → " + &card.answer).collect();
        assert_eq!(cards, ["Quorum → a majority", "Leader → takes writes"], "{text}");
    }
    check(
        "What is a quorum? A majority.\nWhy replicate? To survive: crashes happen.",
        expect![[r#"
            What is a quorum? → A majority.
            Why replicate? → To survive: crashes happen.
        "#]],
    );
    check(
        "Raft needs a {{c1::majority}}, always.\nThe {{c1::leader}} sends heartbeats.",
        expect![[r#"
            Raft needs a […], always. → majority
            The […] sends heartbeats. → leader
        "#]],
    );
    check(
        "| Term | Meaning | Example |\n|---|---|---|\n| Quorum | majority | 2 of 3 |",
        expect![[r#"
            Quorum → majority
        "#]],
    );
    assert_eq!(read("Note: disks fail.\nSo do links.\nSee also: people.\nWe cope.").n_questions(), 0);
}

#[test]
fn the_marks_of_other_tools_are_left_out() {
    check(
        "> [!question]- What is CAP?\n> A theorem of [[Eric Brewer|Brewer]], see [[PACELC]] and m[[1]].\n\n\
         Q: Why?\nAns- So\nQ: How?\nSolution: Thus\nQ: When?\nA: ???",
        expect![[r#"
            What is CAP? → A theorem of Brewer, see PACELC and m[[1]].
            Why? → So
            How? → Thus
            line 8: When? → nothing
        "#]],
    );
}

#[test]
fn a_deck_in_a_code_block_is_unwrapped() {
    check(
        "Here you are:\n```markdown\n**Q:** Why?\n**A:** So.\n```\nMore?",
        expect![[r#"
            Why? → So.
        "#]],
    );
}

#[test]
fn prose_makes_no_cards_and_a_table_stays_a_table() {
    let prose = read("# Faults\n\nDisks fail, links fail, and people err.\nWe cope, mostly.\nIt costs, of course.\n");
    assert_eq!((prose.n_questions(), prose.outside_lines), (0, vec![1, 3, 4, 5]));

    check(
        "What is std::vec?,A list\nWhat is a lease?,A lock\nWhy?,So",
        expect![[r#"
            What is std::vec? → A list
            What is a lease? → A lock
            Why? → So
        "#]],
    );
    check(
        "1. Why?\tSo\nand so\nQ: How?\tThus",
        expect![[r#"
            1. Why? → So ¶ and so
            Q: How? → Thus
        "#]],
    );
}

#[test]
fn notes_are_named_by_their_first_heading() {
    assert_eq!(read("# Week 6\nQ: Why?\nSo.").title.as_deref(), Some("Week 6"));
    assert_eq!(read("# Why?\nSo.").title, None);
}

proptest! {
    #[test]
    fn no_text_panics(text in "(Q|A|Question|[:.?#>*_`$~\\\\-]|::|```|---|1|ö|<b>|\\[\\[|]]|\\[!|a\\) |b\\) |Answers|\t| |\n){0,60}") {
        let parsed = super::parse(&text);
        prop_assert_eq!(parsed.cards.len(), parsed.card_lines.len());
    }
}
