use proptest::prelude::*;

use super::*;
use crate::decks::{Edit, N_CARDS_MAX, csv, parse};

/// Imports a table, and returns it as it comes back from storage.
fn deck(table: &str) -> UserDeck {
    let parsed = parse("x.csv", table, Default::default()).expect("the table is unambiguous");
    assert_eq!(parsed.errors, [], "{table}");
    let stored = csv::parse_stored(&csv::write(&parsed.cards));
    stored.into_deck("x.csv", 0)
}

/// Imports rows of a question and an answer.
fn rows(rows: &str) -> UserDeck {
    deck(&format!("question,answer\n{rows}\n"))
}

/// Lists each card's old index, with `?` if it is in doubt, or `new`.
fn describe(matching: &DeckMatching) -> String {
    let word = |found: &CardMatch| match (found.verdict, found.old) {
        (MatchVerdict::Same, Some(old)) => old.to_string(),
        (MatchVerdict::InDoubt, Some(old)) => format!("{old}?"),
        _ => "new".to_owned(),
    };
    matching.matches().iter().map(word).collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn check(old: &UserDeck, new: &UserDeck, expected: &str) {
    assert_eq!(describe(&DeckMatching::new(old, new)), expected, "{}", csv::write(&new.cards));
}

fn ids(deck: &UserDeck) -> Vec<&str> {
    deck.cards.iter().map(|card| card.id.as_str()).collect()
}

#[test]
fn reordered_rows_and_columns_and_corrected_answers_are_sure() {
    let old = deck("question,answer,wrong 1\nIs it safe?,Yes,No\nWho leads?,Ana,Ben\n");
    let new = deck("wrong 1,answer,question\nAna,Ben,who  leads?\nNo,Yes,Is it safe?\n");
    check(&old, &new, "1 0");
}

#[test]
fn a_card_that_could_not_be_read_keeps_its_old_version() {
    let old = rows("Who leads?,Ana\nWhy do leases expire?,Holders crash\nIs it safe?,Yes");
    let file = "question,answer\nWho leads?,Ana\nWhy do leases expire?,\nHow many replicas?,Three\nIs it safe?,Yes\n";
    let new = parse("x.csv", file, Default::default()).expect("the table is unambiguous").into_deck("x.csv", 0);

    let mut matching = DeckMatching::new(&old, &new).sparing_unclaimed();
    matching.in_doubt().into_iter().for_each(|index| matching.reject(index));
    assert_eq!(matching.tally(), Tally { n_kept: 3, n_new: 1, n_removed: 0, n_in_doubt: 0 });
    let replaced = matching.apply(&old, &new).expect("every doubt is settled");
    assert_eq!((replaced.cards.len(), &replaced.cards[1]), (4, &old.cards[1]));
}

#[test]
fn a_small_rewording_with_the_same_answers_is_sure() {
    for (before, after, answer) in [
        ("Is Raft linerizable?", "Is Raft linearizable?", "Yes"),
        ("Can a quourm be empty", "Can the *quorum* be empty?", "No"),
        ("What does a quorum guarantee?", "What does a quorum ensure?", "Overlapping replicas"),
        ("Why do leases expire?", "Why do leases eventually expire?", "Their holder may crash"),
        ("Was heißt das für Ben?", "Was bedeutet das für Ben?", "Er wartet"),
    ] {
        check(&rows(&format!("{before},{answer}")), &rows(&format!("{after},{answer}")), "0");
    }
}

#[test]
fn a_small_change_that_may_ask_something_else_is_in_doubt() {
    for (before, after, answer) in [
        ("With N = 3 does a write survive a crash?", "With N = 5 does a write survive a crash?", "It surely survives"),
        ("Is R + W > N enough?", "Is R + W < N enough?", "That depends on timing"),
        ("Is a skew of 5 ms safe?", "Is a skew of -5 ms safe?", "Yes"),
        ("Is Raft linearizable?", "Is Paxos linearizable?", "Yes"),
        ("Is a lease safe?", "Is a lock safe?", "Yes"),
        ("Which replicas answer a read?", "Which replicas answer a write?", "Any majority of them"),
        ("Is synchronous replication durable?", "Is asynchronous replication durable?", "That depends on disks"),
        ("Which failure is detected?", "Which failure is not detected?", "A slow disk"),
        ("Does A happen before B?", "Does B happen before A?", "Nobody can tell"),
        ("Does safety imply liveness?", "Does liveness imply safety?", "No"),
    ] {
        check(&rows(&format!("{before},{answer}")), &rows(&format!("{after},{answer}")), "0?");
    }
}

#[test]
fn a_rewritten_card_is_in_doubt_wherever_it_stands() {
    let old = rows("What does a timeout tell a client?,Nothing about the effect\nIs it safe?,Yes");
    let same_answer = "A request got no reply in time. What follows?,Nothing about the effect";
    let both_changed = "What can a client conclude from a timeout?,Nothing at all";
    check(&old, &rows(&format!("Is it safe?,Yes\n{same_answer}")), "1 0?");
    check(&old, &rows(&format!("Is it safe?,Yes\n{both_changed}")), "1 0?");
}

#[test]
fn an_unrelated_card_is_in_doubt_only_in_the_row_of_a_card_that_has_gone() {
    let old = rows("Who leads?,Ana\nIs it safe?,Yes");
    check(&old, &rows("Why wait?,Clocks drift\nIs it safe?,Yes"), "0? 1");
    check(&old, &rows("Is it safe?,Yes\nWhy wait?,Clocks drift"), "1 new");
}

#[test]
fn reworded_siblings_are_compared_with_their_own_old_cards() {
    let old = rows("Majority of N = 3?,2\nMajority of N = 5?,3");
    let new = rows("How large is a majority if N = 5?,3\nHow large is a majority if N = 3?,2");
    check(&old, &new, "1? 0?");
}

#[test]
fn several_candidates_are_in_doubt() {
    let old = rows("Do the replicas agree?,Yes");
    check(&old, &rows("Do replicas agree?,Yes\nDoes the replica agree?,Yes"), "0? new");
}

#[test]
fn cards_with_one_question_are_told_apart_by_their_answers() {
    let old = rows("Which is true?,Clocks drift\nWhich is true?,Disks fail");
    let swapped = rows("Which is true?,Disks fail\nWhich is true?,Clocks drift");
    check(&old, &swapped, "1 0");
    check(&old, &rows("Which is true?,Disks fail"), "1");
    check(&old, &rows("Which is true?,Links break\nWhich is true?,Disks fail"), "0? 1");

    let replaced = DeckMatching::new(&old, &swapped).apply(&old, &swapped).expect("nothing is in doubt");
    assert_eq!(ids(&replaced), [&old.cards[1].id, &old.cards[0].id]);
}

#[test]
fn identical_cards_keep_their_ids() {
    let twins = rows("Who leads?,Ana\nWho leads?,Ana");
    check(&twins, &twins, "0 1");
}

#[test]
fn a_question_whose_choices_are_all_replaced_is_in_doubt() {
    let old = deck("question,answer,wrong 1\nWhich is true?,Clocks drift,Clocks agree\n");
    check(&old, &deck("question,answer,wrong 1\nWhich is true?,Disks fail,Disks last\n"), "0?");
}

#[test]
fn an_explicit_id_is_sure_unless_the_rows_were_renumbered() {
    let old = deck("id,question,answer\n1,Who leads?,Ana\n2,Is it safe?,Yes\n3,Why wait?,Clocks drift\n");
    check(&old, &deck("id,question,answer\n3,What is skew?,An offset\n"), "2");

    let inserted = deck("id,question,answer\n1,What is skew?,An offset\n2,Who leads?,Ana\n3,Is it safe?,Yes\n");
    check(&old, &inserted, "new 0 1");
    let replaced = DeckMatching::new(&old, &inserted).apply(&old, &inserted).expect("nothing is in doubt");
    assert_eq!(ids(&replaced)[1..], ["1", "2"]);
    assert!(!ids(&old).contains(&ids(&replaced)[0]));
    check(&replaced, &inserted, "0 1 2");
}

#[test]
fn a_card_that_was_edited_in_the_page_is_known_by_either_text() {
    let mut old = rows("Who leads?,Ana");
    let mut texts = old.cards[0].editable_texts();
    texts.question = "Which server won the election?".to_owned();
    Edit::Rewrite(old.cards[0].clone(), texts).apply(&mut old).expect("the edit is valid");

    check(&old, &rows("Who leads?,Ana"), "0");
    check(&old, &rows("Which server won the election?,Ana"), "0");

    let both = rows("Who leads?,Ana\nWhich server won the election?,Ana");
    let replaced = DeckMatching::new(&old, &both).apply(&old, &both).expect("nothing is in doubt");
    assert_ne!(replaced.cards[0].id, old.cards[0].id);
    assert_eq!(replaced.cards[1].id, old.cards[0].id);
}

#[test]
fn the_author_can_link_any_two_cards_but_no_old_card_twice() {
    let old = rows("Who leads?,Ana\nIs it safe?,Yes");
    let new = rows("Why wait?,Clocks drift\nIs it safe?,Yes\nName the winner.,Server 1");
    let mut matching = DeckMatching::new(&old, &new);
    assert_eq!(matching.tally(), Tally { n_kept: 1, n_new: 1, n_removed: 0, n_in_doubt: 1 });
    assert_eq!(matching.apply(&old, &new), None);

    matching.confirm(0);
    matching.compare(2, Some(0));
    matching.confirm(2);
    assert_eq!(describe(&matching), "0? 1 0");

    matching.reject(0);
    let replaced = matching.apply(&old, &new).expect("nothing is in doubt");
    assert_eq!(ids(&replaced), [&new.cards[0].id, &old.cards[1].id, &old.cards[0].id]);
}

#[test]
fn shuffled_wrong_choices_keep_their_indices_unless_their_order_is_shown() {
    let order_after = |header: &str, row: &str| {
        let old = deck("question,answer,wrong 1,wrong 2,wrong 3\nWho?,Ana,Ben,Cy,Di\n");
        let new = deck(&format!("question,answer,wrong 1,wrong 2,wrong 3{header}\n{row}\n"));
        let replaced = DeckMatching::new(&old, &new).apply(&old, &new).expect("nothing is in doubt");
        replaced.cards[0].editable_texts().wrong_choices.into_iter().flatten().collect::<Vec<_>>()
    };
    assert_eq!(order_after("", "Who?,Ana,Di,Ben,Eve"), ["Ben", "Eve", "Di"]);
    assert_eq!(order_after(",answer position", "Who?,Ana,Di,Ben,Eve,1"), ["Di", "Ben", "Eve"]);
}

#[test]
fn a_deck_is_recognised_by_its_texts_and_not_by_its_ids() {
    let old = deck("id,question,answer\n1,Who leads?,Ana\n2,Why wait?,Clocks drift\n3,Is it safe?,Yes\n");
    assert_eq!(overlap(&old, &rows("Who leads?,Ana\nWhy the delay?,Clocks drift\nNew?,Yes")), Some(2));
    assert_eq!(overlap(&old, &deck("id,question,answer\n1,Is it up?,Yes\n2,Who follows?,Ana\n")), None);
}

#[test]
fn the_largest_deck_is_matched_when_every_card_is_reworded_and_moved() {
    let old: Vec<String> = (0..N_CARDS_MAX).map(|n| format!("Does replica {n} surive a crash?,Yes")).collect();
    let new: Vec<String> = old.iter().rev().map(|row| row.replace("surive", "survive")).collect();
    let matching = DeckMatching::new(&rows(&old.join("\n")), &rows(&new.join("\n")));

    let continued: Vec<usize> = matching.matches().iter().filter_map(|found| found.continued()).collect();
    assert_eq!(continued, (0..N_CARDS_MAX).rev().collect::<Vec<_>>());
}

fn any_deck() -> impl Strategy<Value = UserDeck> {
    let row = "([123]?),(Is (it|Raft) safe|Who leads N = [35])\\?,(Yes|Clocks drift)\n";
    prop::collection::vec(row, 0..6).prop_map(|rows| {
        let table = format!("id,question,answer\n{}", rows.concat());
        csv::parse_stored(&table).into_deck("x.csv", 0)
    })
}

proptest! {
    #[test]
    fn only_a_card_that_is_the_same_gets_an_old_id(old in any_deck(), new in any_deck(), is_same: [bool; 6]) {
        let mut matching = DeckMatching::new(&old, &new);
        for index in matching.in_doubt() {
            if is_same[index] {
                matching.confirm(index);
            } else {
                matching.reject(index);
            }
        }

        let replaced = matching.apply(&old, &new).expect("every doubt is settled");
        prop_assert_eq!(BTreeSet::from_iter(ids(&replaced)).len(), new.cards.len());
        for (card, found) in replaced.cards.iter().zip(matching.matches()) {
            prop_assert_eq!(old.cards.iter().position(|old| old.id == card.id), found.continued());
        }
    }

    #[test]
    fn an_unchanged_deck_raises_no_doubt(deck in any_deck()) {
        prop_assert_eq!(DeckMatching::new(&deck, &deck).apply(&deck, &deck), Some(deck));
    }
}
