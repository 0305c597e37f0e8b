//! Parses figures: lab runs embedded in a lesson, written as a Markdown image in a paragraph of its own.
//!
//! ```text
//! ![Ben asks only C.](<lab:quorum?r=1&at=155ms&do=…> "from 20ms; r = 1, 2, 3; shows c1 read x: 1")
//! ```
//!
//! The image title holds options, separated by `;`:
//!
//! - `from`: the time at which playback starts. It ends at the query's `at`, which is also the initial frame.
//! - `key = a, b, c`: a setting that the student can change, with its values. Write `off|Off` to give a value a label,
//!   and `Servers that wait: key = a, b` to override the setting's label. The figure opens with the first value unless
//!   the query sets another.
//! - `shows` (at least one): a line of the report that proves the caption. `with b shows …` asserts a line for another
//!   value of the setting.
//!
//! A figure's initial frame is prerendered into the lesson's HTML. The code that animates it is a chunk per lab
//! (`<lab>_static`), which the lesson fetches once its text is readable.

use crate::markdown::parse_target;
use crate::types::{Figure, FigureControl, Inline, Target};

const EXAMPLE: &str = "such as `![Ben asks only C.](<lab:quorum?r=1> \"shows Stale reads: 0\")`";

/// Parses a figure from an image's URL, title and alt text.
///
/// # Errors
/// Describes the problem and its fix.
pub(crate) fn parse(target: &str, details: &str, caption: Vec<Inline>) -> Result<Figure, String> {
    let Ok(Target::Lab(lab, query)) = parse_target(target) else {
        return Err(format!("an image must link to a lab run, {EXAMPLE}"));
    };
    let mut figure =
        Figure { lab, query, from_ms: None, control: None, caption, shows: Vec::new(), shows_with: Vec::new() };
    for detail in details.split(';').map(str::trim).filter(|detail| !detail.is_empty()) {
        add_detail(&mut figure, detail)?;
    }

    if figure.caption.is_empty() {
        return Err(format!("a figure needs a caption, {EXAMPLE}"));
    }
    check_assertions(&figure)?;
    if let Some(control) = &figure.control {
        set_initial_value(control, &mut figure.query)?;
    }
    let has_end = figure.query.split('&').any(|pair| pair.starts_with("at="));
    if figure.from_ms.is_some() && !has_end {
        return Err("a figure with `from` needs an end time: add `at=…` to its link".to_owned());
    }
    Ok(figure)
}

fn add_detail(figure: &mut Figure, detail: &str) -> Result<(), String> {
    if let Some(line) = detail.strip_prefix("shows ") {
        figure.shows.push(line.to_owned());
    } else if let Some((value, line)) = detail.strip_prefix("with ").and_then(|with| with.split_once(" shows ")) {
        figure.shows_with.push((value.to_owned(), line.to_owned()));
    } else if let Some(from) = detail.strip_prefix("from ") {
        let ms = from.strip_suffix("ms").and_then(|ms| ms.trim().parse().ok());
        figure.from_ms = Some(ms.ok_or_else(|| format!("expected a start time such as `from 20ms`, not `{from}`"))?);
    } else if let Some((key, values)) = detail.split_once(" = ") {
        figure.control = Some(parse_control(key, values)?);
    } else {
        return Err(format!("expected a figure option such as `from 20ms`, `r = 1, 2` or `shows …`, not `{detail}`"));
    }
    Ok(())
}

fn check_assertions(figure: &Figure) -> Result<(), String> {
    if figure.shows.is_empty() {
        return Err(format!("the figure has no assertions: add a report line with `shows`, {EXAMPLE}"));
    }
    for (value, _) in &figure.shows_with {
        let mut offered = figure.control.iter().flat_map(|control| &control.values);
        if !offered.any(|(offered, _)| offered == value) {
            return Err(format!("`with {value} shows …` needs a setting that offers `{value}`"));
        }
    }
    Ok(())
}

/// Ensures that the query sets the control's initial value. It defaults to the first value.
fn set_initial_value(control: &FigureControl, query: &mut String) -> Result<(), String> {
    let FigureControl { key, values, .. } = control;
    let current = query.split('&').filter_map(|pair| pair.split_once('=')).find(|(name, _)| name == key);
    match current {
        Some((_, value)) if values.iter().any(|(offered, _)| offered == value) => {}
        Some((_, value)) => {
            return Err(format!("the figure opens with `{key}={value}`, which `{key} = …` does not offer"));
        }
        None if query.is_empty() => *query = format!("{key}={}", values[0].0),
        None => *query = format!("{key}={}&{query}", values[0].0),
    }
    Ok(())
}

fn parse_control(key: &str, values: &str) -> Result<FigureControl, String> {
    let value = |value: &str| {
        let (value, label) = value.split_once('|').unwrap_or((value, value));
        (value.trim().to_owned(), label.trim().to_owned())
    };
    let values: Vec<(String, String)> = values.split(',').map(value).collect();
    if !(2..=7).contains(&values.len()) || values.iter().any(|(value, _)| value.is_empty()) {
        return Err(format!("the setting `{key}` needs two to seven values, such as `{key} = 1, 2, 3`"));
    }
    let (label, key) = key.rsplit_once(": ").unwrap_or(("", key));
    Ok(FigureControl { key: key.trim().to_owned(), label: label.trim().to_owned(), values })
}

#[cfg(test)]
mod tests {
    use crate::parse_blocks;
    use crate::types::Block;

    fn error(source: &str) -> String {
        parse_blocks(source).expect_err(source).remove(0).1
    }

    #[test]
    fn a_figure_has_a_start_time_a_control_and_assertions() {
        let source = "![Ben asks *one*.](<lab:quorum?r=1&at=9ms&do=0 write c0 x=1;5 heal> \"from 5ms; r = 1, 2|two; \
                      shows c1 read x: 1\")";
        let blocks = parse_blocks(source).expect(source);
        let [Block::Figure(figure)] = blocks.as_slice() else { panic!("{blocks:?}") };
        assert_eq!((figure.lab.as_str(), figure.from_ms), ("quorum", Some(5)));
        assert_eq!(figure.query, "r=1&at=9ms&do=0 write c0 x=1;5 heal");
        let control = figure.control.as_ref().expect("r can be changed");
        let values: Vec<(&str, &str)> =
            control.values.iter().map(|(value, label)| (value.as_str(), label.as_str())).collect();
        assert_eq!((control.key.as_str(), values), ("r", vec![("1", "1"), ("2", "two")]));
        assert_eq!(control.label, "", "the lab's own label");
        assert_eq!(figure.shows, ["c1 read x: 1"]);
        assert_eq!(crate::types::plain(&figure.caption), "Ben asks one.");
    }

    #[test]
    fn a_figure_can_relabel_its_setting() {
        let source = "![a](lab:quorum \"Ben asks: r = 1|one server, 2|two servers; shows x; with 2 shows y\")";
        let blocks = parse_blocks(source).expect(source);
        let [Block::Figure(figure)] = blocks.as_slice() else { panic!("{blocks:?}") };
        let control = figure.control.as_ref().expect("r can be changed");
        assert_eq!((control.label.as_str(), control.key.as_str()), ("Ben asks", "r"));
        assert_eq!(figure.query, "r=1");
        assert_eq!(figure.shows_with, [("2".to_owned(), "y".to_owned())]);
    }

    #[test]
    fn invalid_figures_are_reported() {
        assert!(error("![a](lab:quorum)").contains("has no assertions"));
        assert!(error("![a](https://example.org/a.png \"shows x\")").contains("must link to a lab run"));
        assert!(error("![a](lab:quorum \"shows x; r = 1\")").contains("two to seven values"));
        assert!(error("![a](lab:quorum?r=3 \"shows x; r = 1, 2\")").contains("does not offer"));
        assert!(parse_blocks("![a](lab:quorum?n=3 \"shows x; r = 1, 2\")").is_ok());
        assert!(error("![a](lab:quorum \"shows x; r = 1, 2; with 3 shows y\")").contains("offers `3`"));
        assert!(error("![a](lab:quorum \"shows x; from 5\")").contains("`from 20ms`"));
        assert!(error("![a](lab:quorum \"shows x; from 5ms\")").contains("needs an end"));
        assert!(error("![a](lab:quorum?lat=2ms \"shows x; from 5ms\")").contains("needs an end"));
        assert!(error("![a](lab:quorum \"shows x; loud\")").contains("not `loud`"));
        assert!(error("![](lab:quorum \"shows x\")").contains("needs a caption"));
        assert!(error("![a](lab:quorum \"shows x\") Text").contains("alone in its paragraph"));
        assert!(error("Text ![a](lab:quorum \"shows x\")").contains("a paragraph of its own"));
    }
}
