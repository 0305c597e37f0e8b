//! The sentences of the log editor: who can win and why, what may be committed, and why logs are impossible.

use std::cmp::Ordering;

use faultline_lab_kit::cluster::server_list;
use faultline_model::protocols::raft::{EntryOutlook, ImpossibleLogs, InitialLogs, SafetyRules};
use faultline_platform::format::join_words;

use super::narration::name;
use crate::settings::{FIGURE_7, FIGURE_8C, FIGURE_8E};

pub const OUTLOOKS: [EntryOutlook; 3] = [EntryOutlook::MayBeCommitted, EntryOutlook::MaySurvive, EntryOutlook::Doomed];

/// Returns an outlook's CSS class and description.
pub fn outlook_strings(outlook: EntryOutlook) -> (&'static str, &'static str) {
    match outlook {
        EntryOutlook::MayBeCommitted => ("committed", "may already be committed"),
        EntryOutlook::MaySurvive => ("open", "not committed, but may survive"),
        EntryOutlook::Doomed => ("doomed", "held by no server that can win"),
    }
}

/// Says who can become leader and which entries may be committed.
pub fn summary(logs: &InitialLogs) -> String {
    let winners: Vec<u8> = (0..logs.n_servers()).filter(|server| logs.can_win(*server)).collect();
    let committed = match logs.committable_prefix().len() {
        0 => "No entry is committed yet.".to_owned(),
        1 => "Only the entry at index 1 may be committed.".to_owned(),
        n => format!("The commit index is at most {n}."),
    };
    format!("{} can become leader. {committed}", server_list(&winners))
}

/// Returns the name that the Raft paper gives a server, if the logs are one of its figures.
pub fn paper_name(logs: &InitialLogs, server: u8) -> Option<String> {
    match logs.to_string().as_str() {
        FIGURE_7 if server == 0 => Some("the leader".to_owned()),
        FIGURE_7 => Some(format!("({})", char::from(b'a' + server - 1))),
        FIGURE_8C | FIGURE_8E => Some(format!("S{}", server + 1)),
        _ => None,
    }
}

/// Gives the paper's names for one of its figures, and otherwise says which checks the logs get. A warning
/// takes their place if the run will not follow the rules that the answers assume.
pub fn scope(logs: &InitialLogs, rules: SafetyRules) -> String {
    if rules != SafetyRules::ALL {
        return "These answers assume all safety rules, but not all are on.".to_owned();
    }
    let renamed = |server| Some(format!("{} is {}", name(server), paper_name(logs, server)?));
    match (0..logs.n_servers()).map(renamed).collect::<Option<Vec<_>>>() {
        Some(names) => format!("In the paper, {}.", join_words(&names, "and")),
        None => "Checked: terms never decrease, logs match, and each term starts at one index. Not checked: whether \
                 elections could have chosen these terms’ leaders."
            .to_owned(),
    }
}

/// Compares a voter's log with the candidate's: last terms first, then lengths.
pub fn comparison(logs: &InitialLogs, voter: u8, candidate: u8) -> String {
    let own = logs.last(voter);
    let theirs = logs.last(candidate);
    let sign = |order| match order {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    match own.term.cmp(&theirs.term) {
        _ if voter == candidate => "votes for itself".to_owned(),
        Ordering::Equal => format!("same last term, length {} {} {}", own.index, sign(own.cmp(&theirs)), theirs.index),
        order => format!("last term {} {} {}", own.term, sign(order), theirs.term),
    }
}

/// Explains why Raft cannot produce the logs.
pub fn impossibility(logs: &InitialLogs, problem: ImpossibleLogs) -> String {
    let names: Vec<String> = (0..logs.n_servers()).map(|server| name(server).to_owned()).collect();
    impossibility_of(logs, problem, &names)
}

/// Like [`impossibility`], for servers with these names.
pub fn impossibility_of(logs: &InitialLogs, problem: ImpossibleLogs, names: &[String]) -> String {
    let name = |server: u8| &names[usize::from(server)];
    let term_at = |server, index: u32| logs.log(server)[index as usize - 1];
    match problem {
        ImpossibleLogs::TermDecreases { server, index } => format!(
            "In {}’s log, term {} comes after term {}. [Terms](term:leader-term) never decrease along a log, because a leader only appends, and its term is at least as high as any that it holds.",
            name(server),
            term_at(server, index),
            term_at(server, index - 1)
        ),
        ImpossibleLogs::LogMatching { servers, differs, shared } => format!(
            "{} and {} both have term {} at index {shared}, yet they differ at index {differs}. By the log matching property, logs that share an entry are identical up to that entry.",
            name(servers[0]),
            name(servers[1]),
            term_at(servers[0], shared)
        ),
        ImpossibleLogs::TermStartsTwice { term, servers, indexes } => format!(
            "Term {term} starts at index {} on {}, but at index {} on {}. A [term](term:leader-term) has only one leader, so its entries start at the same index everywhere.",
            indexes[0],
            name(servers[0]),
            indexes[1],
            name(servers[1])
        ),
    }
}

/// Returns the server and index of each entry that the explanation mentions.
pub fn blamed_entries(problem: ImpossibleLogs) -> Vec<(u8, u32)> {
    match problem {
        ImpossibleLogs::TermDecreases { server, index } => {
            vec![(server, index - 1), (server, index)]
        }
        ImpossibleLogs::LogMatching { servers: [one, other], differs, shared } => {
            vec![(one, differs), (other, differs), (one, shared), (other, shared)]
        }
        ImpossibleLogs::TermStartsTwice { servers, indexes, .. } => servers.into_iter().zip(indexes).collect(),
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::settings::EXAMPLES;

    #[test]
    fn the_papers_figures_get_its_names_and_other_logs_the_limits_of_the_check() {
        let scope_of = |text: &str| scope(&text.parse().expect(text), SafetyRules::ALL);
        assert!(scope_of(EXAMPLES[1].0).starts_with("In the paper, A is the leader, B is (a), C is (b)"));
        assert!(scope_of(EXAMPLES[2].0).ends_with("and E is S5."));
        assert!(scope_of("1 2;1 3;1 4").contains("Not checked: whether elections"));
    }

    #[test]
    fn the_examples_get_the_answers_of_the_paper() {
        let answer = |(text, _): &(&str, &str)| {
            let logs: InitialLogs = text.parse().expect(text);
            assert_eq!(logs.to_string(), *text, "the menu finds an example by its canonical form");
            logs.check().map_or_else(|problem| impossibility(&logs, problem), |()| summary(&logs)) + "\n"
        };
        expect![[r#"
            A, B and C can become leader. The commit index is at most 3.
            A, B, D and E can become leader. The commit index is at most 9.
            A, B, C and E can become leader. Only the entry at index 1 may be committed.
            A, B and C can become leader. The commit index is at most 3.
            A and B both have term 2 at index 3, yet they differ at index 2. By the log matching property, logs that share an entry are identical up to that entry.
        "#]]
        .assert_eq(&EXAMPLES.iter().map(answer).collect::<String>());
    }

    #[test]
    fn the_answers_carry_a_warning_while_a_rule_is_off() {
        let config: crate::settings::RaftConfig = faultline_lab_kit::page_state::scene::parse("newest=off");
        let logs: InitialLogs = EXAMPLES[0].0.parse().expect("valid logs");
        assert!(scope(&logs, config.rules).contains("assume all safety rules"));
    }
}
