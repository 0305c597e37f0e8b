//! Reads a list of outages as people paste it: in a line, in a column, or from an uptime monitor.
//!
//! A line break, a tab or a semicolon always ends an outage. A comma or a space may also join the parts of one, as in
//! `1 hour, 20 minutes`. Where both readings are possible, the reader asks.

use faultline_model::reliability::block_diagram::outage_log::split_outages;
use faultline_model::units::calendar::Span;
use faultline_platform::number::{self, NumberError, Quantity};
use faultline_platform::query::truncate;

/// The units of time, from the shortest.
const UNITS: [&str; 7] = ["ms", "s", "m", "h", "d", "w", "y"];

const ONLY_DURATIONS: &str = "only the durations of outages are read, not their starts and ends. Merge incidents that \
                              overlap, and then list how long each lasted, as in `90 min, 30 min`";

/// Returns each outage in the strict notation, such as `1h 20m`. One without a unit takes that of the next.
///
/// # Errors
/// Returns the question to ask about an ambiguous list.
pub fn split(list: &str) -> Result<Vec<String>, String> {
    reject_dates(list)?;

    let lines = lines(list);
    let is_column = lines.len() > 1;
    let mut outages = Vec::new();
    for line in &lines {
        for item in items(line, is_column)? {
            outages.extend(split_at_spaces(&item)?);
        }
    }
    Ok(outages)
}

/// Parses a list of outages, which may be empty.
///
/// # Errors
/// Names the problem and the fix.
pub fn parse(list: &str) -> Result<Vec<Span>, String> {
    let mut outages = Vec::new();
    let mut next_unit = String::new();
    for item in split(list)?.iter().rev() {
        let unit = item.split(|c: char| !c.is_alphabetic()).find(|word| !word.is_empty());
        let with_unit = if unit.is_some() { item.clone() } else { format!("{item}{next_unit}") };
        let invalid = |_| format!("expected how long an outage lasted, such as `25 min`, not `{}`", truncate(item));
        outages.push(with_unit.parse().map_err(invalid)?);

        if let Some(unit) = unit {
            unit.clone_into(&mut next_unit);
        }
    }
    outages.reverse();
    Ok(outages)
}

/// Fails if a word of the text starts with a date, such as `2026-03-02` or `2/3/2026`.
pub fn reject_dates(text: &str) -> Result<(), String> {
    let is_date = |word: &str| {
        let lengths = |separator: char| -> Vec<usize> {
            word.split(separator).map(|part| part.bytes().take_while(u8::is_ascii_digit).count()).collect()
        };
        ['-', '/', '.']
            .into_iter()
            .any(|separator| matches!(lengths(separator)[..], [4, 2, 2, ..] | [1 | 2, 1 | 2, 4, ..]))
    };
    let has_date = text.split(|c: char| c.is_whitespace() || ",;\"".contains(c)).any(is_date);
    if has_date { Err(ONLY_DURATIONS.to_owned()) } else { Ok(()) }
}

/// Splits a list wherever an outage must end. A unit in a cell of its own stays with the number before it.
fn lines(list: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for cell in list.split(['\n', '\r', '\t', ';']) {
        let cell: String = cell.chars().map(number::to_ascii).collect();
        let cell = cell.trim_matches([' ', ',', '"']);
        match lines.last_mut() {
            Some(last) if number::time_unit(cell).is_some() => *last += &format!(" {cell}"),
            _ if cell.is_empty() => {}
            _ => lines.push(cell.to_owned()),
        }
    }
    lines
}

/// Splits a line at its commas, unless they join the parts of one outage.
fn items(line: &str, is_in_column: bool) -> Result<Vec<String>, String> {
    let items = split_outages(line);
    let may_continue = |pair: &&[String]| match (spelt_unit(&pair[0]), spelt_unit(&pair[1])) {
        (Some(first), Some(second)) => first > second,
        _ => false,
    };
    let Some(pair) = items.windows(2).find(may_continue) else { return Ok(items) };

    let is_one_outage = is_in_column && items.windows(2).all(|pair| may_continue(&pair));
    if is_one_outage {
        return Ok(vec![items.join(" ")]);
    }
    let (first, second) = (truncate(&pair[0]), truncate(&pair[1]));
    Err(format!("`{first}, {second}` could be one outage or two; write `{first} {second}` or `{first}; {second}`"))
}

/// Returns the rank of an item's last unit, if that is written as a word.
fn spelt_unit(item: &str) -> Option<usize> {
    let word = item.rsplit(|c: char| !c.is_alphabetic()).next()?;
    let is_symbol = word.len() < 3 || matches!(word, "min" | "sec");
    if is_symbol { None } else { rank(number::time_unit(word)?) }
}

fn rank(unit: &str) -> Option<usize> {
    UNITS.iter().position(|known| *known == unit)
}

/// Rewrites an item in the strict notation. It is one outage if its units descend, and several if they never do.
fn split_at_spaces(item: &str) -> Result<Vec<String>, String> {
    if item.contains(':') {
        return item.split_whitespace().map(clock_time).collect();
    }

    let unclear =
        || format!("`{}` could be one outage or several; put a comma and a space between outages", truncate(item));
    let words: Vec<&str> = item.split_whitespace().collect();
    let is_digit = |c: char| c.is_ascii_digit();
    if words.windows(2).any(|pair| pair[0].ends_with(is_digit) && pair[1].starts_with(is_digit)) {
        return Err(unclear());
    }

    let plain = match number::normalise(item, Quantity::Duration, "") {
        Ok(plain) => plain,
        Err(NumberError::Invalid) => return Ok(vec![item.to_owned()]),
        Err(NumberError::Ambiguous(question)) => return Err(question),
    };
    let parts = amounts(&plain);
    let ranks: Option<Vec<usize>> =
        parts.iter().map(|part| rank(part.trim_start_matches(|c: char| !c.is_alphabetic()))).collect();

    // The parser reports an unknown unit.
    let Some(ranks) = ranks else { return Ok(vec![plain]) };
    let n_descents = ranks.windows(2).filter(|pair| pair[0] > pair[1]).count();
    if n_descents + 1 >= ranks.len() {
        return Ok(vec![plain]);
    }
    if n_descents == 0 { Ok(parts) } else { Err(unclear()) }
}

/// Splits `1h 20m` or `1h20m` into its amounts.
fn amounts(plain: &str) -> Vec<String> {
    let mut amounts = vec![String::new()];
    for c in plain.chars().filter(|c| *c != ' ') {
        match amounts.last_mut() {
            Some(last) if c.is_alphabetic() || !last.ends_with(char::is_alphabetic) => last.push(c),
            _ => amounts.push(c.into()),
        }
    }
    amounts
}

/// Rewrites `01:30:00` as a duration.
fn clock_time(word: &str) -> Result<String, String> {
    let fields: Option<Vec<u32>> = word.split(':').map(|field| field.parse().ok()).collect();
    match fields.as_deref() {
        Some([hours, minutes @ ..60, seconds @ ..60]) => Ok(format!("{hours}h {minutes}m {seconds}s")),
        Some([first, second]) => {
            Err(format!("`{word}` could be hours or minutes; write `{first}h {second}m` or `{first}m {second}s`"))
        }
        _ => Err(ONLY_DURATIONS.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(list: &str) -> Result<String, String> {
        Ok(parse(list)?.iter().map(Span::to_string).collect::<Vec<_>>().join(", "))
    }

    #[test]
    fn a_line_break_or_a_tab_never_joins_two_numbers() {
        for (typed, expected) in [
            ("25\n140\nmin", "25m, 140m"),
            ("25\t140\t300 min", "25m, 140m, 300m"),
            ("2 h\r\n30 min\r\n", "2h, 30m"),
            ("25\tmin\n2\thours", "25m, 2h"),
            ("1h; 2h; 5h", "1h, 2h, 5h"),
            ("1 hour, 20 minutes\n35 minutes", "1h20m, 35m"),
            ("01:30:00, 00:45:10", "1h30m, 45m10s"),
            ("30m 2h", "30m, 2h"),
            ("2h 30m", "2h30m"),
            ("1h, 20 min and 35 min", "1h, 20m, 35m"),
        ] {
            assert_eq!(read(typed).as_deref(), Ok(expected), "{typed}");
        }
    }

    #[test]
    fn an_unclear_list_is_asked_about() {
        for (typed, question) in [
            ("1 hour, 20 minutes, 35 minutes", "one outage or two"),
            ("2 days and 3 hours", "one outage or two"),
            ("25 140 min", "one outage or several"),
            ("30m 2h 15m", "one outage or several"),
            ("25,140 min", "25140 or 25.14"),
            ("1:30", "hours or minutes"),
            ("09:00-10:00", "only the durations"),
            ("start,end\n2026-03-02T09:00Z,2026-03-02T10:00Z", "Merge incidents that overlap"),
            ("25\n140", "such as `25 min`"),
        ] {
            assert!(read(typed).is_err_and(|error| error.contains(question)), "{typed}: {:?}", read(typed));
        }
    }
}
