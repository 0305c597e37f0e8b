//! The text in which attempts are stored: a header, and a paragraph for each attempt.
//!
//! ```text
//! faultline-exam,3
//!
//! exam,7k2m0aq,seed=7&n=3&minutes=none&questions=…&title=Week+3&homework=r2q5cz9
//! clock,1764000000000,65000,1764000065000      start, milliseconds spent, last tick
//! revised,1763900000000                        when the lecturer made this version
//! changed,1764000065000
//! joined,1764000040000                         the starts of attempts from other devices
//! name,Ana
//! at,2
//! asked,nines-week,w-equals-n,problem-votes-a
//! flagged,w-equals-n
//! answer,nines-week,7,1764000060000,9k2m0aq,About 10 min,choice 2
//! written,explain-cap-theorem,1764000950000,marked,0 2,During a partition%2C …
//! handed,1764000900000
//! ```
//!
//! An answer has its question's id, the seed of the numbers, its time, a hash of the question, the response in
//! percent-encoded words, and the response. A corrupt line loses only its own data, except for an attempt's first two.
//!
//! A written answer has its card's id, its time, whether it is `open` or `marked`, the ticked points and the
//! percent-encoded text. Version 2 has no written answers.
//!
//! Version 1 has one attempt, without a blank line. In place of `asked`, `flagged` and `answer`, it has a line such as
//! `card,nines-week,flag,choice 2` for each question. Such an answer has `exam-<fingerprint>` for its hash later.

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};

use super::answer::{Answer, Context};
use super::attempt::{Attempt, Paper};
use super::attempts::Attempts;
use super::clock::ExamClock;
use super::written::WrittenAnswer;
use crate::question::Response;

const FORMAT: &str = "faultline-exam";
const VERSION: u32 = 3;
const ENCODED: &AsciiSet = &CONTROLS.add(b'%').add(b',');
const FINGERPRINT_PREFIX: &str = "exam-";

impl Attempts {
    /// Parses stored attempts. Also returns the lines that could not be read.
    ///
    /// # Errors
    /// Returns the text's format version if it is newer than this build's.
    pub fn parse(text: &str) -> Result<(Attempts, String), u32> {
        let lines: Vec<&str> = text.lines().collect();
        match lines.first().and_then(|header| version(header)) {
            Some(version) if version > VERSION => return Err(version),
            Some(1..) => {}
            _ => return Ok((Attempts::default(), text.to_owned())),
        }

        let mut attempts = Attempts::default();
        let mut corrupt = Vec::new();
        for paragraph in lines[1..].split(|line| line.is_empty()) {
            if let Some(attempt) = parse_attempt(paragraph, &mut corrupt) {
                attempts.insert(attempt);
            }
        }
        Ok((attempts, corrupt.iter().flat_map(|line| [line, "\n"]).collect()))
    }

    /// Serialises the attempts for storage.
    pub fn to_text(&self) -> String {
        let mut text = format!("{FORMAT},{VERSION}\n");
        for attempt in self.iter() {
            text += &format!("\n{}\n", attempt_lines(attempt).join("\n"));
        }
        text
    }
}

fn version(header: &str) -> Option<u32> {
    header.strip_prefix(FORMAT)?.strip_prefix(',')?.parse().ok()
}

fn attempt_lines(attempt: &Attempt) -> Vec<String> {
    let Paper { fingerprint, query, revised_at, asked } = &attempt.paper;
    let ExamClock { started_at, spent_ms, last_tick } = attempt.clock;
    let joined: Vec<String> = attempt.joined.iter().map(u64::to_string).collect();
    let flagged: Vec<&str> = attempt.flagged.iter().map(String::as_str).collect();

    let mut fields = vec![
        ("exam", format!("{fingerprint},{query}")),
        ("clock", format!("{started_at},{spent_ms},{last_tick}")),
        ("revised", if *revised_at > 0 { revised_at.to_string() } else { String::new() }),
        ("changed", attempt.changed_at.to_string()),
        ("joined", joined.join(",")),
        ("name", attempt.name.clone()),
        ("at", attempt.at.to_string()),
        ("asked", asked.join(",")),
        ("flagged", flagged.join(",")),
    ];
    fields.extend(attempt.answers.iter().map(|answer| ("answer", format_answer(answer))));
    fields.extend(attempt.written.iter().map(|(card, answer)| ("written", format_written(card, answer))));
    fields.extend(attempt.submitted_at.map(|at| ("handed", at.to_string())));

    fields.retain(|(_, value)| !value.is_empty());
    fields.iter().map(|(key, value)| format!("{key},{value}")).collect()
}

fn format_answer(Answer { card, numbers, changed_at, response, context }: &Answer) -> String {
    let context = match context {
        Context::Wording { prompt, said } => format!("{prompt},{}", utf8_percent_encode(said, ENCODED)),
        Context::Fingerprint(fingerprint) => format!("{FINGERPRINT_PREFIX}{fingerprint},"),
    };
    let response = response.as_ref().map(Response::to_string).unwrap_or_default();
    format!("{card},{numbers},{changed_at},{context},{response}")
}

fn format_written(card: &str, WrittenAnswer { text, ticks, is_marked, changed_at }: &WrittenAnswer) -> String {
    let state = if *is_marked { "marked" } else { "open" };
    let ticks: Vec<String> = ticks.iter().map(usize::to_string).collect();
    format!("{card},{changed_at},{state},{},{}", ticks.join(" "), utf8_percent_encode(text, ENCODED))
}

/// Parses one paragraph, and adds the lines that it cannot use to `corrupt`.
fn parse_attempt<'a>(lines: &[&'a str], corrupt: &mut Vec<&'a str>) -> Option<Attempt> {
    let Some(mut attempt) = parse_start(lines) else {
        corrupt.extend(lines);
        return None;
    };

    for (index, line) in lines.iter().enumerate().skip(2) {
        // The blank line before another attempt is lost, and that one's answers must not become this one's.
        if line.starts_with("exam,") || line.starts_with("clock,") {
            corrupt.extend(&lines[index..]);
            break;
        }
        if parse_line(&mut attempt, line).is_none() {
            corrupt.push(line);
        }
    }
    Some(attempt)
}

fn parse_start(lines: &[&str]) -> Option<Attempt> {
    let (fingerprint, query) = lines.first()?.strip_prefix("exam,")?.split_once(',')?;
    let paper =
        Paper { fingerprint: fingerprint.to_owned(), query: query.to_owned(), revised_at: 0, asked: Vec::new() };

    let [started_at, spent_ms, last_tick] = parse_numbers(lines.get(1)?.strip_prefix("clock,")?)?.try_into().ok()?;
    let clock = ExamClock { started_at, spent_ms, last_tick };
    Some(Attempt { clock, ..Attempt::begin(paper, last_tick) })
}

fn parse_numbers(text: &str) -> Option<Vec<u64>> {
    text.split(',').map(|number| number.parse().ok()).collect()
}

/// Adds a line's data to `attempt`. Returns `None` if the line is corrupt.
fn parse_line(attempt: &mut Attempt, line: &str) -> Option<()> {
    let (key, value) = line.split_once(',')?;
    match key {
        "revised" => attempt.paper.revised_at = value.parse().ok()?,
        "changed" => attempt.changed_at = value.parse().ok()?,
        "joined" => attempt.joined.extend(parse_numbers(value)?),
        "name" => attempt.set_name(value),
        "at" => attempt.at = value.parse().ok()?,
        "asked" => attempt.paper.asked = ids(value).collect(),
        "flagged" => attempt.flagged = ids(value).collect(),
        "answer" => attempt.put(parse_answer(value)?),
        "written" => attempt.written.extend([parse_written(value)?]),
        "handed" => attempt.submitted_at = Some(value.parse().ok()?),
        "card" => parse_released_card(attempt, value)?,
        _ => return None,
    }
    Some(())
}

fn ids(list: &str) -> impl Iterator<Item = String> {
    list.split(',').filter(|id| !id.is_empty()).map(str::to_owned)
}

fn parse_answer(text: &str) -> Option<Answer> {
    let [card, numbers, changed_at, prompt, said, response] =
        text.splitn(6, ',').collect::<Vec<_>>().try_into().ok()?;
    let context = match prompt.strip_prefix(FINGERPRINT_PREFIX) {
        Some(fingerprint) => Context::Fingerprint(fingerprint.to_owned()),
        None => {
            let said = percent_decode_str(said).decode_utf8().ok()?;
            Context::Wording { prompt: prompt.to_owned(), said: said.into_owned() }
        }
    };

    Some(Answer {
        card: card.to_owned(),
        numbers: numbers.parse().ok()?,
        changed_at: changed_at.parse().ok()?,
        response: if response.is_empty() { None } else { Some(Response::parse(response)?) },
        context,
    })
}

fn parse_written(line: &str) -> Option<(String, WrittenAnswer)> {
    let [card, changed_at, state, ticks, text] = line.splitn(5, ',').collect::<Vec<_>>().try_into().ok()?;
    let answer = WrittenAnswer {
        text: percent_decode_str(text).decode_utf8().ok()?.into_owned(),
        ticks: ticks.split_whitespace().map(|tick| tick.parse().ok()).collect::<Option<_>>()?,
        is_marked: state == "marked",
        changed_at: changed_at.parse().ok()?,
    };
    Some((card.to_owned(), answer))
}

/// Adds a question in the form of version 1, whose answers have no times of their own.
fn parse_released_card(attempt: &mut Attempt, text: &str) -> Option<()> {
    let [card, flag, response] = text.splitn(3, ',').collect::<Vec<_>>().try_into().ok()?;
    if card.is_empty() {
        return None;
    }
    attempt.paper.asked.push(card.to_owned());
    if flag == "flag" {
        attempt.flagged.insert(card.to_owned());
    }

    if !response.is_empty() {
        attempt.put(Answer {
            card: card.to_owned(),
            numbers: attempt.usual_numbers(&attempt.config()),
            changed_at: attempt.clock.last_tick,
            response: Some(Response::parse(response)?),
            context: Context::Fingerprint(attempt.paper.fingerprint.clone()),
        });
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const SAVED: &str = include_str!("../../../../tests/saved/exam-2.txt");

    fn parse(text: &str) -> (Attempts, String) {
        Attempts::parse(text).expect("the version is known")
    }

    #[test]
    fn every_released_format_version_loads_whole() {
        for (text, n_asked, is_submitted) in [
            (include_str!("../../../../tests/saved/exam-1.txt"), 20, false),
            (include_str!("../../../../tests/saved/exam-1-handed-in.txt"), 10, true),
        ] {
            let (attempts, corrupt) = parse(text);
            let attempt = attempts.iter().next().unwrap();
            assert_eq!((attempt.paper.asked.len(), attempt.submitted_at.is_some()), (n_asked, is_submitted));
            assert_eq!(corrupt, "");

            let cards: Vec<&str> = text.lines().filter(|line| line.starts_with("card,")).collect();
            assert_eq!(attempt.n_answered(), cards.iter().filter(|line| !line.ends_with(',')).count());
            assert_eq!(attempt.flagged.len(), cards.iter().filter(|line| line.contains(",flag,")).count());
            assert_eq!(parse(&attempts.to_text()), (attempts, String::new()));
        }
        assert_eq!(parse(SAVED).0.to_text(), SAVED.replace("faultline-exam,2", "faultline-exam,3"));
        let with_written = include_str!("../../../../tests/saved/exam-3.txt");
        assert_eq!(parse(with_written).0.to_text(), with_written);
        assert_eq!(Attempts::parse("faultline-exam,4\n"), Err(4));
    }

    #[test]
    fn a_corrupt_line_is_set_aside_and_moves_no_answer_to_another_attempt() {
        let (intact, _) = parse(SAVED);
        assert!(intact.iter().count() > 1);

        for damaged_at in 0..SAVED.lines().count() {
            let lines = SAVED.lines().enumerate().map(|(at, line)| if at == damaged_at { "answer,?" } else { line });
            let damaged = lines.collect::<Vec<_>>().join("\n");
            let (attempts, corrupt) = parse(&damaged);

            let kept = attempts.to_text() + &corrupt;
            for line in damaged.lines().filter(|line| *line != "faultline-exam,2") {
                assert!(kept.contains(line), "{line} is lost with line {damaged_at}");
            }
            for attempt in attempts.iter() {
                let original = intact.get(&attempt.id()).unwrap();
                assert!(attempt.answers.iter().all(|answer| original.answers.contains(answer)), "line {damaged_at}");
            }
        }
    }

    proptest! {
        #[test]
        fn arbitrary_text_never_panics_and_round_trips(
            text in "(card,|answer,a,1,2,|written,a,1,open,|flag,|choice |name,|asked,|handed,|exam,|clock,|%|[0-9a-z,=&\n]|\\PC){0,60}",
        ) {
            for head in ["", "faultline-exam,1\n", "faultline-exam,2\n\nexam,a,b\nclock,1,2,3\n"] {
                let (attempts, _) = parse(&format!("{head}{text}"));
                prop_assert_eq!(parse(&attempts.to_text()), (attempts, String::new()));
            }
        }
    }
}
