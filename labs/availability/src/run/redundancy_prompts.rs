//! Questions about whether parallel blocks are really redundant. Pure.
//!
//! A diagram cannot show this: blocks replace each other only if one can carry the whole load, and a cache is rarely a
//! spare for its database. So the page asks, and each answer edits the diagram.

use faultline_model::reliability::block_diagram::{Block, BlockAt, BlockPath, Diagram, Edit, Name};
use faultline_platform::format::join_words;

use crate::strings;

/// Larger groups get no prompt, and are edited with the number field.
const MEMBERS_MAX: usize = 8;

/// A question about how many members of a group must work.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RedundancyPrompt {
    pub path: BlockPath,
    pub question: String,
    /// Why the diagram is probably wrong here; empty if there is no such reason.
    pub warning: &'static str,
    /// The group's k and n.
    pub needed: u8,
    pub n: u8,
}

/// A component's role, guessed from its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Role {
    Cache,
    Database,
    Queue,
    Other,
}

/// Name prefixes and suffixes that identify each role.
const ROLE_NAMES: [(Role, &[&str]); 3] = [
    (Role::Cache, &["cache", "redis", "memcached", "varnish", "cdn"]),
    (
        Role::Database,
        &["database", "db", "postgres", "postgresql", "mysql", "mariadb", "mongo", "mongodb", "cassandra"],
    ),
    (Role::Queue, &["queue", "kafka", "rabbitmq", "sqs"]),
];

impl Role {
    fn from_name(name: &Name) -> Role {
        let name = name.as_str().to_lowercase();
        let mut words = name.split(|c: char| !c.is_alphabetic());
        let has_affix = |word: &str, affix: &&str| word.starts_with(affix) || word.ends_with(affix);
        let found =
            words.find_map(|word| ROLE_NAMES.iter().find(|(_, all)| all.iter().any(|affix| has_affix(word, affix))));
        found.map_or(Role::Other, |(role, _)| *role)
    }
}

/// Returns all prompts for a diagram, in reading order.
pub fn redundancy_prompts(diagram: &Diagram) -> Vec<RedundancyPrompt> {
    // Bridges and standby groups have no count to change.
    let has_count = |at: &BlockAt| {
        at.block.as_bridge().is_none()
            && diagram.enclosing_bridge(&at.path).is_none()
            && diagram.as_standby(at.block).is_none()
    };
    diagram.blocks().into_iter().filter(has_count).filter_map(|at| prompt_for(at.path, at.block)).collect()
}

fn prompt_for(path: BlockPath, block: &Block) -> Option<RedundancyPrompt> {
    let (needed, n, (question, warning)) = match block {
        Block::Parallel(members) => (1, members.len(), group_question(members)),
        Block::KOfN { k, members } => (*k, members.len(), group_question(members)),
        Block::Replicas { k, n, of } => (*k, usize::from(*n), (ask_replicas(of), "")),
        Block::Component(_) | Block::Series(_) => return None,
    };
    (n <= MEMBERS_MAX).then_some(RedundancyPrompt { path, question, warning, needed, n: n as u8 })
}

fn ask_replicas(of: &Block) -> String {
    replicas_question(&member_names(std::slice::from_ref(of), &[first_component(of)]).concat())
}

fn replicas_question(name: &str) -> String {
    format!("How many replicas of {name} must be up to carry the load?")
}

const CACHE_WARNING: &str = "A cache holds only data that was requested before.";

/// Returns the question for a parallel group, and a warning if its members have different roles.
fn group_question(members: &[Block]) -> (String, &'static str) {
    let names: Vec<Name> = members.iter().map(first_component).collect();
    let find = |role: Role| names.iter().find(|name| Role::from_name(name) == role);
    match (find(Role::Cache), find(Role::Queue), find(Role::Database)) {
        (Some(cache), _, Some(database)) => (ask_spare(cache, database), CACHE_WARNING),
        (None, Some(queue), Some(database)) => {
            (ask_spare(queue, database), "A queue stores requests, but cannot answer them.")
        }
        _ => (ask_members(&member_names(members, &names)), ""),
    }
}

fn ask_spare(one: &Name, other: &Name) -> String {
    let [one, other] = [one, other].map(strings::component_label);
    format!("Is {one} a spare for {other}, or does {other} need it?")
}

fn ask_members(members: &[String]) -> String {
    let names = if members.len() > 4 { format!("the {} branches", members.len()) } else { join_words(members, "and") };
    format!("How many of {names} must be up to carry the load?")
}

/// Names each member by its first component or, if those are not distinct, by all its components: `a–e–d`.
fn member_names(members: &[Block], firsts: &[Name]) -> Vec<String> {
    let are_distinct = (1..firsts.len()).all(|i| !firsts[..i].contains(&firsts[i]));
    let name = |member: &Block| {
        if member.as_bridge().is_some() {
            return "the bridge".to_owned();
        }
        let components = member.drawn_components();
        let shown = components.iter().take(if are_distinct { 1 } else { usize::MAX });
        shown.map(strings::component_label).collect::<Vec<_>>().join("–")
    };
    members.iter().map(name).collect()
}

/// Returns the first component of a block, which is used as its name.
fn first_component(block: &Block) -> Name {
    match block {
        Block::Component(name) => name.clone(),
        _ => first_component(&block.children()[0]),
    }
}

impl RedundancyPrompt {
    /// Returns the edit for the answer that `needed` members must work.
    pub fn answer(&self, needed: u8) -> Edit {
        Edit::SetK { path: self.path.clone(), k: needed }
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::query_values::parse_builtin;

    use super::*;

    fn questions(text: &str) -> Vec<String> {
        let diagram: Diagram = text.parse().expect("notation");
        redundancy_prompts(&diagram).into_iter().map(|prompt| prompt.question).collect()
    }

    #[test]
    fn small_redundant_groups_get_a_prompt() {
        assert_eq!(questions("web 99% > db 99%"), Vec::<String>::new());
        assert_eq!(
            questions(
                "load balancer 99% > (zone a 99% > app a 99% | zone b 99% > app b 99%) > (redis 99% | postgres 99%)"
            ),
            [
                "How many of zone a and zone b must be up to carry the load?",
                "Is redis a spare for postgres, or does postgres need it?"
            ]
        );
        assert_eq!(questions("2 of 3 app 99%"), ["How many replicas of app must be up to carry the load?"]);
        assert_eq!(questions("2 of 30 app 99%"), Vec::<String>::new());
    }

    #[test]
    fn branches_that_start_alike_are_named_in_full() {
        let asked = questions("a 90% > c 90% | b 90% > d 90% | a > e 90% > d | b > e > c");
        assert_eq!(asked, ["How many of a–c, b–d, a–e–d and b–e–c must be up to carry the load?"]);
        assert_eq!(questions("bridge (a 9% | b 9% | c 9% | d 9% | e 9%) > standby 2 u 9%"), Vec::<String>::new());
    }

    #[test]
    fn an_answer_changes_the_diagram() {
        let diagram: Diagram = parse_builtin("cache 99% | database 99%");
        let first_prompt = &redundancy_prompts(&diagram)[0];
        assert_eq!((first_prompt.needed, first_prompt.n, first_prompt.warning), (1, 2, CACHE_WARNING));
        let both = diagram.apply(&first_prompt.answer(2)).expect("both are needed").diagram;
        assert_eq!(
            (both.to_string().as_str(), redundancy_prompts(&both)[0].needed),
            ("2 of (cache 99% | database 99%)", 2)
        );
        assert_eq!(both.apply(&redundancy_prompts(&both)[0].answer(1)).expect("one is enough").diagram, diagram);
    }

    #[test]
    fn roles_are_guessed_from_names() {
        let names = ["postgres-main", "userdb", "Redis", "cache_2", "feedback", "app", "orders.queue"];
        let found = names.map(|name| Role::from_name(&parse_builtin(name)));
        use Role::{Cache, Database, Other, Queue};
        assert_eq!(found, [Database, Database, Cache, Cache, Other, Other, Queue]);
    }
}
