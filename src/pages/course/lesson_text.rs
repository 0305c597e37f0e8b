//! Renders a lesson's blocks as HTML: headings, paragraphs, tables and interactive figures.

use faultline_platform::content::lesson::{Section, anchor, sections};
use faultline_platform::content::{Block, Inline, plain};
use faultline_ui::rich_text::rich_text;
use faultline_ui::table::{Row, table};
use yew::prelude::*;

use super::lesson_figure::LessonFigure;
use super::lesson_fold::fold;

/// Renders the body of a lesson. The page opens the section with the anchor `asked`, and scrolls to it.
pub fn blocks(lesson: &'static [Block], asked: Option<&str>) -> Html {
    let sections = sections(lesson);
    // Folded figures are numbered last, so that the open text has no gaps.
    let (folded, open): (Vec<_>, Vec<_>) = sections.iter().partition(|section| section.is_folded);
    let in_order = open.into_iter().chain(folded).flat_map(|section| section.blocks);
    let figures: Vec<&Block> = in_order.filter(|item| matches!(item, Block::Figure(_))).collect();
    let view = |item: &'static Block| {
        let n_before = figures.iter().take_while(|figure| !std::ptr::eq(**figure, item)).count();
        block(item, n_before + 1, asked)
    };
    let section_view = |section: &Section<'static>| match section.blocks {
        [heading, text @ ..] if section.is_folded => {
            fold(view(heading), anchor(heading) == asked, text.iter().map(view).collect())
        }
        all => all.iter().map(view).collect(),
    };
    sections.iter().map(section_view).collect()
}

/// Renders one block. `nth` is its number if it is a figure.
fn block(block: &'static Block, nth: usize, section: Option<&str>) -> Html {
    let asked = |id: &str| (section == Some(id)).then_some("");
    match block {
        Block::Heading { level: 2, id, text, .. } => {
            html! { <h2 id={id.clone()} data-asked={asked(id)}>{ rich_text(text) }</h2> }
        }
        Block::Heading { id, text, .. } => {
            html! { <h3 id={id.clone()} data-asked={asked(id)}>{ rich_text(text) }</h3> }
        }
        Block::Paragraph(text) => html! { <p>{ rich_text(text) }</p> },
        Block::Quote(text) => html! { <blockquote><p>{ rich_text(text) }</p></blockquote> },
        Block::Code(code) => html! { <pre translate="no"><code>{ code }</code></pre> },
        Block::Note(text) => html! { <div class="note" role="note">{ rich_text(text) }</div> },
        Block::ModelAnswer(text) => html! {
            <div class="define" role="note"><p class="title">{ "In an interview, say:" }</p><p>{ rich_text(text) }</p></div>
        },
        Block::Figure(figure) => html! { <LessonFigure {figure} {nth} /> },
        Block::List { is_ordered: true, items } => html! { <ol>{ for items.iter().map(|item| list_item(item)) }</ol> },
        Block::List { items, .. } => html! { <ul>{ for items.iter().map(|item| list_item(item)) }</ul> },
        Block::Table { head, rows } => {
            let names: Vec<String> = head.iter().map(|cell| plain(cell)).collect();
            let columns: Vec<Html> = head.iter().map(|inline| cell(inline)).collect();
            let named: &[String] = if needs_stacking(rows) { &names } else { &[] };
            table(names.join(", "), &columns, rows.iter().map(|row| table_row(row, named)).collect())
        }
    }
}

fn list_item(item: &[Inline]) -> Html {
    html! { <li>{ rich_text(item) }</li> }
}

/// Renders a table cell. Short cells, such as `3, 2, 2`, do not wrap.
fn cell(text: &[Inline]) -> Html {
    if is_short(text) {
        html! { <span class="short">{ rich_text(text) }</span> }
    } else {
        rich_text(text)
    }
}

fn is_short(text: &[Inline]) -> bool {
    const SHORT_MAX: usize = 12;
    let has_link = text.iter().any(|inline| matches!(inline, Inline::Link(..)));
    !has_link && plain(text).chars().count() <= SHORT_MAX
}

/// Returns whether the table is too wide for a phone: it has several columns that contain sentences.
fn needs_stacking(rows: &[Vec<Vec<Inline>>]) -> bool {
    const COLUMNS_MIN: usize = 3;
    rows.iter().any(|row| row.len() >= COLUMNS_MIN && row[1..].iter().any(|text| !is_short(text)))
}

/// Builds a table row. Each cell carries its column name, which is shown when cells are stacked on a phone. So does the
/// row's header, because one such as `3, 3, 1` means nothing by itself.
fn table_row(row: &[Vec<Inline>], columns: &[String]) -> Row {
    let mut cells = row.iter().enumerate().map(|(at, text)| named_cell(text, columns.get(at)));
    let name = cells.next().unwrap_or_default();
    Row { name, cells: cells.collect(), ..Row::default() }
}

fn named_cell(text: &[Inline], column: Option<&String>) -> Html {
    let Some(column) = column else { return cell(text) };
    let colon = if column.ends_with(['?', '…']) { "" } else { ":" };
    html! { <span class="named" data-column={format!("{column}{colon}")}>{ cell(text) }</span> }
}
