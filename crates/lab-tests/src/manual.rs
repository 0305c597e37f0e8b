//! Keeps a lab's rows in a table of the manual up to date. `UPDATE_EXPECT=1` rewrites them.

use std::fs;

use expect_test::expect_file;

/// Asserts that `rows` are exactly those rows of the table below `header` which start with `first_cell`.
///
/// Rows that are new to the table belong at its end.
pub fn check_rows(file: &str, header: &str, first_cell: &str, rows: &[String]) {
    let path = crate::root().join(file);
    let text = fs::read_to_string(&path).expect("the manual is readable");
    let (before, rest) = text.split_once(header).expect("the manual has the table");
    let (table, after) = rest.split_once("\n\n").expect("text follows the table");

    let mut lines: Vec<&str> = table.lines().collect();
    let position = lines.iter().position(|line| line.starts_with(first_cell)).unwrap_or(lines.len());
    lines.retain(|line| !line.starts_with(first_cell));
    lines.splice(position..position, rows.iter().map(String::as_str));

    expect_file![path].assert_eq(&format!("{before}{header}{}\n\n{after}", lines.join("\n")));
}
