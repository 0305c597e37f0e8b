//! Text processing for search: tokenisation, stop words, stemming and edit distance.

/// Words that are ignored in queries.
const STOP_WORDS: &str = " a about after an and are as at be between but can difference do does for from happen happens has \
                     have how i if in into is it its many me much my need of on or our see should so than that the \
                     their them then there they this to versus vs was we were what when where which who why will with \
                     work works you your ";

/// Verbs that introduce a question. They are ignored too.
const QUESTION_VERBS: [&str; 7] = ["compare", "define", "describe", "discuss", "explain", "outline", "summarise"];
const QUESTION_WORDS: [&str; 7] = ["does", "how", "if", "what", "when", "which", "why"];

/// Returns whether a query is phrased as a question.
pub fn is_question(text: &str) -> bool {
    let starts_one =
        |first: &String| QUESTION_VERBS.contains(&first.as_str()) || QUESTION_WORDS.contains(&first.as_str());
    text.trim_end().ends_with('?') || tokenise(text).first().is_some_and(starts_one)
}

/// Splits text into lower-case words and operators, so `R+W>N` equals `R + W > N` and `read-repair` equals `read
/// repair`.
pub fn tokenise(text: &str) -> Vec<String> {
    let normalise = |c: char| match c {
        '+' | '<' | '>' | '=' | '%' | '≤' | '≥' => format!(" {c} "),
        '’' | '“' | '”' | '–' | '…' | '·' => " ".to_owned(),
        _ if c.is_ascii() && !c.is_ascii_alphanumeric() => " ".to_owned(),
        _ => c.to_ascii_lowercase().to_string(),
    };
    text.chars().map(normalise).collect::<String>().split_whitespace().map(str::to_owned).collect()
}

/// Returns the stems to index for a text. A hyphenated word is also indexed joined up, so `timeout` finds `time-out`.
pub fn stems_of(text: &str) -> Vec<String> {
    let compounds = text.split_whitespace().filter(|word| word.contains('-')).map(|word| word.replace('-', ""));
    let compounds: Vec<String> = compounds.flat_map(|word| tokenise(&word)).collect();
    tokenise(text).iter().chain(&compounds).map(|word| stem(word).to_owned()).collect()
}

/// Returns whether a word is not a stop word.
pub fn is_significant(word: &str) -> bool {
    !STOP_WORDS.contains(&format!(" {word} ")) && !QUESTION_VERBS.contains(&word)
}

/// Strips inflectional suffixes, so `quorums` matches `quorum` and `caching` matches `cache`. The stem need not be a
/// word.
pub fn stem(word: &str) -> &str {
    let is_plural = !["ss", "us", "is"].iter().any(|suffix| word.ends_with(suffix));
    let singular = if is_plural { strip_any_suffix(word, &["s"]) } else { word };
    let mut stem = strip_any_suffix(singular, &["ing", "ed"]);
    let mut last = stem.bytes().rev();
    if stem.len() < singular.len() && last.next().filter(|c| !b"ls".contains(c)) == last.next() {
        stem = &stem[..stem.len() - 1]; // doubled consonant: logging, dropped
    }
    strip_any_suffix(stem, &["ie", "e", "y"])
}

/// Strips the first matching suffix, unless fewer than three letters would remain.
fn strip_any_suffix<'a>(word: &'a str, suffixes: &[&str]) -> &'a str {
    let stripped = suffixes.iter().find_map(|suffix| word.strip_suffix(suffix));
    stripped.filter(|rest| rest.len() > 2).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forms_of_a_word_have_one_stem() {
        for forms in [
            "quorum quorums",
            "cache caches caching cached",
            "shard shards sharding sharded",
            "replica replicas",
            "retry retries",
            "query queries",
            "log logs logging",
            "time-out time-outs",
            "crash crashed crashing",
            "write writes writing",
            "process processing",
        ] {
            let stems: Vec<&str> = forms.split(' ').map(stem).collect();
            assert!(stems.iter().all(|stem| *stem == stems[0]), "{stems:?}");
        }
        for (a, b) in [("raft", "rate"), ("wal", "walk"), ("cap", "chap"), ("lag", "lead")] {
            assert_ne!(stem(a), stem(b));
        }
    }
}
