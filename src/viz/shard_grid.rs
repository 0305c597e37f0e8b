//! A grid of shards or keys with one row per node, which highlights those that moved.
//!
//! A cell is in the row of its current node and has the colour of its previous node, so a row is uniform if nothing
//! moved. A moved cell is outlined and labelled with its previous node. With too many nodes for rows, cells are drawn
//! in their own order, in the colour of their current node.

use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use super::hash_ring::layout::{N_STYLES, node_style};

/// Maximum number of nodes for the layout in rows.
pub const ROWS_MAX: usize = 16;
/// Maximum number of cells drawn. Callers with more should sample.
pub const CELLS_MAX: usize = 360;
const WIDTH: i32 = 420;
const HEIGHT: i32 = 420;
const NAME_WIDTH: i32 = 40;
const CELL_MAX: i32 = 30;
const ROW_MAX: i32 = 44;
/// Height of the caption.
const CAPTION_HEIGHT: i32 = 64;
/// Minimum cell size that fits a label.
const LABELLED_MIN: i32 = 13;

/// The previous and current node of a shard or key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cell {
    /// `None` for a new cell.
    pub before: Option<u16>,
    pub after: u16,
}

impl Cell {
    /// Returns whether the cell changed node.
    pub fn is_moved(self) -> bool {
        self.before.is_some_and(|before| before != self.after)
    }
}

/// A positioned label.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Text {
    x: i32,
    y: i32,
    text: String,
}

/// The view model of the shard grid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShardGrid {
    height: i32,
    /// One path per colour.
    fills: Vec<(usize, String)>,
    moved: String,
    selected: String,
    names: Vec<Text>,
    numbers: Vec<Text>,
}

/// Lays out at most [`CELLS_MAX`] cells. `nodes` lists, in order, every node that has or had cells.
pub fn shard_grid(cells: &[Cell], nodes: &[u16], selected: Option<usize>) -> ShardGrid {
    let cells = &cells[..cells.len().min(CELLS_MAX)];
    let has_rows = nodes.len() <= ROWS_MAX;
    let rects = if has_rows { in_rows(cells, nodes) } else { in_order(cells) };
    let mut fills = vec![String::new(); N_STYLES];
    let (mut moved, mut numbers) = (String::new(), Vec::new());
    for (cell, rect) in cells.iter().zip(&rects) {
        let node = if has_rows { cell.before.unwrap_or(cell.after) } else { cell.after };
        fills[node_style(node)].push_str(&rect.path(1));
        if cell.is_moved() {
            moved.push_str(&rect.path(1));
            let is_numbered = has_rows && rect.width >= LABELLED_MIN && rect.height >= LABELLED_MIN;
            numbers.extend(is_numbered.then(|| rect.middle(node_label(node))));
        }
    }
    let names = nodes.iter().enumerate().filter(|_| has_rows);
    let row = row_height(nodes.len());
    let height = rects.iter().map(|rect| rect.y + rect.height + 3).max().unwrap_or(HEIGHT);
    ShardGrid {
        height: if has_rows { row * nodes.len() as i32 } else { height },
        fills: fills.into_iter().enumerate().filter(|(_, path)| !path.is_empty()).collect(),
        moved,
        selected: selected.and_then(|at| rects.get(at)).map(|rect| rect.path(0)).unwrap_or_default(),
        names: names.map(|(at, node)| name(row, at, *node)).collect(),
        numbers,
    }
}

#[derive(Debug, Clone, Copy)]
struct Rect {
    x: i32,
    y: i32,
    width: i32,
    height: i32,
}

impl Rect {
    /// Returns the outline as path data, inset by `inset`.
    fn path(self, inset: i32) -> String {
        let (width, height) = ((self.width - 2 * inset).max(1), (self.height - 2 * inset).max(1));
        format!("M{} {}h{width}v{height}h-{width}z", self.x + inset, self.y + inset)
    }

    fn middle(self, text: String) -> Text {
        Text { x: self.x + self.width / 2, y: self.y + self.height / 2 + 4, text }
    }
}

fn row_height(n_rows: usize) -> i32 {
    (HEIGHT / n_rows.max(1) as i32).min(ROW_MAX)
}

fn name(row: i32, at: usize, node: u16) -> Text {
    Text { x: NAME_WIDTH - 8, y: row * at as i32 + row / 2 + 4, text: node_label(node) }
}

/// Places the cells in one row per node.
fn in_rows(cells: &[Cell], nodes: &[u16]) -> Vec<Rect> {
    let mut counts = vec![0; nodes.len()];
    let slots: Vec<(usize, i32)> = cells
        .iter()
        .map(|cell| {
            let row = nodes.iter().position(|node| *node == cell.after).unwrap_or_default();
            counts[row] += 1;
            (row, counts[row] - 1)
        })
        .collect();
    let most = counts.iter().copied().max().unwrap_or(1).max(1);
    let (width, row) = (((WIDTH - NAME_WIDTH) / most).clamp(1, CELL_MAX), row_height(nodes.len()));
    let height = row - 5;
    let rect = |(at, nth): (usize, i32)| Rect {
        x: NAME_WIDTH + nth * width,
        y: at as i32 * row + (row - height) / 2,
        width,
        height,
    };
    slots.into_iter().map(rect).collect()
}

/// Places the cells in reading order in a square.
fn in_order(cells: &[Cell]) -> Vec<Rect> {
    let n_columns = (1..).find(|n| n * n >= cells.len()).unwrap_or(1).max(1) as i32;
    let size = (WIDTH / n_columns).min(CELL_MAX);
    let rect = |at: i32| Rect { x: at % n_columns * size, y: at / n_columns * size, width: size, height: size };
    (0..cells.len() as i32).map(rect).collect()
}

/// The caption below the grid, for pages that have no other legend.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GridCaption {
    /// Text that says how many cells moved.
    pub total: String,
    /// Legend text for an outlined cell labelled `A`.
    pub from_a: String,
    /// Legend text for an outlined cell without a label.
    pub moved: String,
}

/// Renders the grid. `label` is its text alternative.
pub fn render(grid: &ShardGrid, label: String, footer: Option<&GridCaption>) -> Html {
    let fill = |(at, (colour, path)): (usize, &(usize, String))| {
        html! { <path key={at} class={format!("cell look-{colour}")} d={path.clone()} /> }
    };
    let texts = |class: &'static str, texts: &[Text]| -> Html {
        let text = |(at, it): (usize, &Text)| {
            html! { <text key={at} x={it.x.to_string()} y={it.y.to_string()}>{ &it.text }</text> }
        };
        html! { <g {class}>{ for texts.iter().enumerate().map(text) }</g> }
    };
    let height = grid.height + footer.map_or(0, |_| CAPTION_HEIGHT);
    html! {
        <svg class="cell-map" role="img" aria-label={label} viewBox={format!("0 0 {WIDTH} {height}")}>
            <g>{ for grid.fills.iter().enumerate().map(fill) }</g>
            <path class="moved" d={grid.moved.clone()} />
            <path class="selected" d={grid.selected.clone()} />
            { texts("names", &grid.names) }
            { texts("numbers", &grid.numbers) }
            { for footer.map(|footer| legend(grid, footer)) }
        </svg>
    }
}

/// Renders the total and the legend for a moved cell.
fn legend(grid: &ShardGrid, footer: &GridCaption) -> Html {
    let has_labels = !grid.numbers.is_empty();
    let y = grid.height + 28;
    let sample = Rect { x: 0, y: y + 12, width: 20, height: 20 };
    let letter = sample.middle("A".to_owned());
    let caption = if has_labels { &footer.from_a } else { &footer.moved };
    html! {
        <g class="legend">
            <text class="total" x="0" y={y.to_string()}>{ &footer.total }</text>
            if !grid.moved.is_empty() {
                <path class="cell look-0" d={sample.path(1)} />
                <path class="moved" d={sample.path(1)} />
                if has_labels {
                    <g class="numbers"><text x={letter.x.to_string()} y={letter.y.to_string()}>{ letter.text }</text></g>
                }
                <text x="28" y={(y + 27).to_string()}>{ caption }</text>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cell(before: u16, after: u16) -> Cell {
        Cell { before: Some(before), after }
    }

    #[test]
    fn a_cell_has_its_new_nodes_row_and_its_old_nodes_colour() {
        let grid = shard_grid(&[cell(0, 0), cell(0, 1), cell(1, 1)], &[0, 1], None);
        let styles: Vec<usize> = grid.fills.iter().map(|(style, _)| *style).collect();
        assert_eq!(styles, [0, 1]);
        assert_eq!(grid.numbers.iter().map(|number| number.text.as_str()).collect::<Vec<_>>(), ["A"]);
        assert_eq!(grid.moved.matches('M').count(), 1);
        assert_eq!(grid.names.iter().map(|name| name.text.as_str()).collect::<Vec<_>>(), ["A", "B"]);
    }

    #[test]
    fn more_nodes_than_rows_are_drawn_in_order() {
        let nodes: Vec<u16> = (0..40).collect();
        let cells: Vec<Cell> = nodes.iter().map(|node| cell(*node, (*node + 1) % 40)).collect();
        let grid = shard_grid(&cells, &nodes, Some(0));
        assert!(
            grid.names.is_empty()
                && grid.numbers.is_empty()
                && grid.fills.len() == N_STYLES
                && !grid.selected.is_empty()
        );
    }

    #[test]
    fn cells_stay_within_the_grid() {
        for n in [1_usize, 7, 100, CELLS_MAX + 9] {
            for n_nodes in [1_u16, 5, 16, 17] {
                let nodes: Vec<u16> = (0..n_nodes).collect();
                let cells: Vec<Cell> = (0..n).map(|at| cell(0, at as u16 % n_nodes)).collect();
                let visible = &cells[..n.min(CELLS_MAX)];
                let rects = if nodes.len() <= ROWS_MAX { in_rows(visible, &nodes) } else { in_order(visible) };
                let is_within = |p: &Rect| p.x >= 0 && p.x + p.width <= WIDTH && p.y >= 0 && p.y + p.height <= HEIGHT;
                assert!(rects.iter().all(is_within), "{n} cells on {n_nodes} nodes");
            }
        }
    }
}
