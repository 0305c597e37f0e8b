//! Reads quorums and sides that an exercise gives as sets, in its own names.
//!
//! The model's notation knows only the letters A to P, so other names are replaced by letters before it parses them.

use faultline_model::protocols::quorum_system::{NAMED_MAX, Quorum, letters};
use faultline_platform::format::join_words;
use faultline_platform::query::truncate;
use faultline_study::solve::Refusal;

/// The words of the model's notation.
const KEYWORDS: [&str; 8] = ["and", "or", "of", "one", "grid", "row", "column", "cover"];
const BY_NAMES: &str = "write the sets as in `Oslo Rome | Oslo Lima` or `{s1, s2}, {s1, s3}`";

/// How the texts of an exercise name their replicas.
pub enum Naming {
    Letters,
    /// 1 is A, 2 is B, and so on.
    Numbers,
    /// In the order in which they first appear.
    Names(Vec<String>),
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn is_name(word: &str) -> bool {
    let is_grid_sign = word.trim_end_matches(|c: char| c.is_ascii_digit()) == "x" && word.len() == 1;
    word.starts_with(char::is_alphabetic) && !KEYWORDS.contains(&word.to_lowercase().as_str()) && !is_grid_sign
}

/// Returns whether a word is a run of the model's letters, such as `AB`. `Ed` is a name.
fn is_letters(word: &str) -> bool {
    word.chars().all(|c| matches!(c, 'A'..='P')) || word.chars().all(|c| matches!(c, 'a'..='p'))
}

impl Naming {
    /// Finds the naming of both an exercise's texts.
    pub fn of(both: &str) -> Naming {
        let used: Vec<&str> = words(both).filter(|word| is_name(word)).collect();
        if used.is_empty() && both.contains('{') {
            return Naming::Numbers;
        }
        if used.iter().all(|word| is_letters(word)) {
            return Naming::Letters;
        }

        let mut names: Vec<String> = Vec::new();
        for name in used.into_iter().flat_map(names_in) {
            if position(&names, &name).is_none() {
                names.push(name);
            }
        }
        Naming::Names(names)
    }

    /// Returns the names of the first `n` replicas.
    pub fn names(&self, n: u8) -> Vec<String> {
        match self {
            Naming::Letters => (0..n).map(|replica| letters(1 << replica)).collect(),
            Naming::Numbers => (1..=n).map(|number| number.to_string()).collect(),
            Naming::Names(names) => names.clone(),
        }
    }

    /// Parses quorums. Also returns them in the lab's notation.
    pub fn parse(&self, text: &str) -> Result<(Quorum, String), Refusal> {
        let one_line =
            text.lines().filter(|line| !line.trim().is_empty()).map(|line| line.trim().trim_end_matches([',', '|']));
        let one_line = one_line.collect::<Vec<_>>().join(" | ");

        let Naming::Names(names) = self else {
            let quorum = one_line.parse::<Quorum>().map_err(|error| error.to_string())?;
            return Ok((quorum, one_line));
        };
        if names.len() > NAMED_MAX.into() {
            return Err(Refusal::limit(format!("this sheet takes up to {NAMED_MAX} replicas, not {}", names.len())));
        }
        let lettered = in_letters(&one_line, names);
        Ok((lettered.parse().map_err(|_| BY_NAMES)?, lettered))
    }
}

/// Splits a run of capitals such as `XYZ` into its letters. Any other word is one name.
fn names_in(word: &str) -> Vec<String> {
    if word.chars().all(|c| c.is_ascii_uppercase()) {
        word.chars().map(String::from).collect()
    } else {
        vec![word.to_owned()]
    }
}

fn position(names: &[String], name: &str) -> Option<usize> {
    names.iter().position(|other| other.to_lowercase() == name.to_lowercase())
}

/// Replaces each name by its letter. Names that only a space or `+` separates are all needed.
fn in_letters(text: &str, names: &[String]) -> String {
    let mut lettered = String::new();
    let mut follows_name = false;
    for piece in text.replace('+', " ").split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        let sign = &piece[word.len()..];

        if is_name(word) {
            let set = names_in(word).iter().filter_map(|name| position(names, name)).fold(0, |set, nth| set | 1 << nth);
            lettered += if follows_name { "> " } else { "" };
            lettered += &letters(set);
        } else {
            lettered += word;
        }
        lettered += sign;
        follows_name = (is_name(word) || follows_name && word.is_empty()) && sign.trim().is_empty();
    }
    lettered
}

/// Parses `A B | C D` or `{Oslo}, {Rome, Lima}` into a set for each side.
pub fn parse_sides(text: &str, names: &[String]) -> Result<Vec<u32>, Refusal> {
    let separated = text.replace(" vs ", "|").replace(" versus ", "|");
    let mut sides = Vec::new();
    let mut placed = 0;

    for side in separated.split(['|', ';', '/', '}', ')', '\n']) {
        let mut set = 0_u32;
        for word in words(side).filter(|word| *word != "and") {
            for nth in replicas_in(word, names)? {
                if placed >> nth & 1 == 1 {
                    return Err(format!("`{}` appears twice; put each replica on one side", names[nth]).into());
                }
                placed |= 1 << nth;
                set |= 1 << nth;
            }
        }
        sides.extend((set != 0).then_some(set));
    }

    // A comma may separate replicas or sides, so it cannot be the only sign.
    if sides.is_empty() || sides.len() == 1 && text.contains(',') && !text.contains('{') {
        return Err("put `|` between the sides, as in `A B | C`".into());
    }
    Ok(sides)
}

/// Returns the replica that a word names, or those whose letters it has.
fn replicas_in(word: &str, names: &[String]) -> Result<Vec<usize>, Refusal> {
    let by_letters = || word.chars().map(|letter| position(names, &letter.to_string())).collect();
    let found = position(names, word).map(|nth| vec![nth]).or_else(by_letters);
    found.ok_or_else(|| format!("there is no replica `{}`; use {}", truncate(word), join_words(names, "and")).into())
}
