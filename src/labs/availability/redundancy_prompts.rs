//! Questions about whether parallel blocks are really redundant. Pure.
//!
//! A diagram cannot show this: blocks replace each other only if one can carry the whole load, and a cache is rarely a
//! spare for its database. So the page asks, and each answer edits the diagram.

use faultline_model::block_diagram::{Block, BlockPath, Diagram, Edit, Name};

use super::strings;

/// Larger groups get no prompt, and are edited with the number field.
const MEMBERS_MAX: usize = 8;

/// A question about how many members of a group must work.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ask {
    pub path: BlockPath,
    pub question: String,
    /// Why the diagram is probably wrong here; empty if there is no such reason.
    pub doubt: &'static str,
    /// The group's k and n.
    pub needed: u8,
    pub n: u8,
}

/// A component's role, guessed from its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Cache,
    Database,
    Queue,
    Other,
}

/// Name prefixes and suffixes that identify each role.
const KINDS: [(Kind, &[&str]); 3] = [
    (Kind::Cache, &["cache", "redis", "memcached", "varnish", "cdn"]),
    (
        Kind::Database,
        &["database", "db", "postgres", "postgresql", "mysql", "mariadb", "mongo", "mongodb", "cassandra"],
    ),
    (Kind::Queue, &["queue", "kafka", "rabbitmq", "sqs"]),
];

impl Kind {
    fn of(name: &Name) -> Kind {
        let name = name.as_str().to_lowercase();
        let mut words = name.split(|c: char| !c.is_alphabetic());
        let is_one = |word: &str, of: &&str| word.starts_with(of) || word.ends_with(of);
        let found = words.find_map(|word| KINDS.iter().find(|(_, all)| all.iter().any(|of| is_one(word, of))));
        found.map_or(Kind::Other, |(kind, _)| *kind)
    }
}

/// Returns all prompts for a diagram, in reading order.
pub fn asks(diagram: &Diagram) -> Vec<Ask> {
    diagram.blocks().into_iter().filter_map(|at| ask(at.path, at.block)).collect()
}

fn ask(path: BlockPath, block: &Block) -> Option<Ask> {
    let (needed, n, (question, doubt)) = match block {
        Block::Parallel(members) => (1, members.len(), about(members)),
        Block::KOfN { k, members } => (*k, members.len(), about(members)),
        Block::Replicas { k, n, of } => (*k, usize::from(*n), (strings::ask_replicas(&first(of)), "")),
        Block::Component(_) | Block::Series(_) => return None,
    };
    (n <= MEMBERS_MAX).then_some(Ask { path, question, doubt, needed, n: n as u8 })
}

/// Returns the question for a parallel group, and a warning if its members have different roles.
fn about(members: &[Block]) -> (String, &'static str) {
    let names: Vec<Name> = members.iter().map(first).collect();
    let find = |kind: Kind| names.iter().find(|name| Kind::of(name) == kind);
    match (find(Kind::Cache), find(Kind::Queue), find(Kind::Database)) {
        (Some(cache), _, Some(database)) => (strings::ask_spare(cache, database), strings::CACHE_KNOWS),
        (None, Some(queue), Some(database)) => (strings::ask_spare(queue, database), strings::QUEUE_KEEPS),
        _ => (strings::ask_members(&names), ""),
    }
}

/// Returns the first component of a block, which is used as its name.
fn first(block: &Block) -> Name {
    match block {
        Block::Component(name) => name.clone(),
        _ => first(&block.children()[0]),
    }
}

impl Ask {
    /// Returns the edit for the answer that `needed` members must work.
    pub fn answer(&self, needed: u8) -> Edit {
        Edit::SetK { path: self.path.clone(), k: needed }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platform::query_values::ours;

    fn asked(text: &str) -> Vec<String> {
        let diagram: Diagram = text.parse().expect("notation");
        asks(&diagram).into_iter().map(|ask| ask.question).collect()
    }

    #[test]
    fn a_drawing_is_asked_what_it_cannot_know() {
        assert_eq!(asked("web 99% > db 99%"), Vec::<String>::new());
        assert_eq!(
            asked("load balancer 99% > (zone a 99% > app a 99% | zone b 99% > app b 99%) > (redis 99% | postgres 99%)"),
            [
                "How many of zone a and zone b must work, to carry all the load?",
                "Is redis a spare for postgres, or does postgres need it?"
            ]
        );
        assert_eq!(asked("2 of 3 app 99%"), ["How many app must work, to carry all the load?"]);
        assert_eq!(asked("2 of 30 app 99%"), Vec::<String>::new());
    }

    #[test]
    fn an_answer_changes_the_diagram() {
        let diagram: Diagram = ours("cache 99% | database 99%");
        let ask = &asks(&diagram)[0];
        assert_eq!((ask.needed, ask.n, ask.doubt), (1, 2, strings::CACHE_KNOWS));
        let both = diagram.apply(&ask.answer(2)).expect("both are needed").diagram;
        assert_eq!((both.to_string().as_str(), asks(&both)[0].needed), ("2 of (cache 99% | database 99%)", 2));
        assert_eq!(both.apply(&asks(&both)[0].answer(1)).expect("one is enough").diagram, diagram);
    }

    #[test]
    fn names_say_what_a_part_is() {
        let kinds = ["postgres-main", "userdb", "Redis", "cache_2", "feedback", "app", "orders.queue"];
        let found = kinds.map(|name| Kind::of(&ours(name)));
        use Kind::{Cache, Database, Other, Queue};
        assert_eq!(found, [Database, Database, Cache, Cache, Other, Other, Queue]);
    }
}
