//! The layout of a history: the times at which it is drawn, the window in view, and the rows and coordinates.

use std::rc::Rc;

use faultline_model::consistency::{Assessment, Conflict, Evidence, History, POINTS_PER_TICK};

/// The width of the picture in ticks is a multiple of this, and at least twice as much.
const TICK_STEP: u32 = 8;
/// The most ticks that are shown without scrolling, and the limits of zooming.
const UNSCROLLED_MAX: u32 = 24;
pub const SPAN_RANGE: [u32; 2] = [10, 120];
/// With more clients in view, those outside the conflict share rows.
const LANES_MAX: usize = 7;
/// The height of the value strip and the footer.
const FOOTER: i32 = 52;

/// Returns the tick at which the picture ends.
pub fn last_tick(history: &History) -> u32 {
    history.end().next_multiple_of(TICK_STEP).max(2 * TICK_STEP)
}

/// Returns the history with the times at which it is drawn.
pub fn drawn(original: &Rc<History>) -> Rc<History> {
    let mut history = History::clone(original);
    let n = original.ops.len();
    if !history.is_timed {
        for op in 0..n {
            let previous =
                op.checked_sub(1).map(|op| &history.ops[op]).filter(|it| it.client == history.ops[op].client);
            let start = previous.map_or(0, |previous| previous.end + 1);
            history.ops[op].start = start;
            history.ops[op].end = start + 3;
        }
    } else if history.has_instantaneous_ops() {
        history.spread();
    } else if history.is_long() || history.end() > (4 * n as u32).next_multiple_of(TICK_STEP).max(UNSCROLLED_MAX) {
        history.compact();
    }
    // An operation without a response gets a short bar.
    for op in (0..n).rev() {
        let next = history.ops.get(op + 1).filter(|next| next.client == history.ops[op].client).map(|next| next.start);
        let op = &mut history.ops[op];
        op.end = if op.end > op.start { op.end } else { next.unwrap_or(u32::MAX).min(op.start + 3) };
    }
    if history == **original { original.clone() } else { history.into() }
}

/// Returns the history to check: the drawn one, unless drawing has had to order operations with equal times.
pub fn judged<'a>(original: &'a Rc<History>, drawn: &'a Rc<History>) -> &'a Rc<History> {
    if original.has_instantaneous_ops() { original } else { drawn }
}

/// The ticks in view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Window {
    pub from: u32,
    pub span: u32,
}

impl Window {
    /// Shows the whole history if it fits, and otherwise its conflict or its beginning.
    pub fn initial(history: &History, assessment: Option<&Assessment>, is_narrow: bool) -> Window {
        let total = last_tick(history);
        let Some(conflict) = assessment.and_then(Assessment::conflict).filter(|_| total > UNSCROLLED_MAX) else {
            return Window { from: 0, span: if total > UNSCROLLED_MAX { 2 * TICK_STEP } else { total } };
        };
        let start = conflict.ops.iter().map(|op| history.ops[*op].start).min().unwrap_or_default();
        let end = history.ops[conflict.culprit].end + 2;
        let span = (end + 2).saturating_sub(start).max(2 * TICK_STEP).min(if is_narrow { UNSCROLLED_MAX } else { 40 });
        Window::around(((start + end) / 2).max(end.saturating_sub(span / 2)), span, total)
    }

    pub fn whole(history: &History) -> Window {
        Window { from: 0, span: last_tick(history) }
    }

    /// Returns the window that is centred on `middle`, as far as a picture of `total` ticks allows.
    pub fn around(middle: u32, span: u32, total: u32) -> Window {
        let span = span.min(total);
        Window { from: middle.saturating_sub(span / 2).min(total - span), span }
    }

    pub fn to(self) -> u32 {
        self.from + self.span
    }

    /// Moves as little as possible to include the ticks from `start` to `end`.
    pub fn including(self, start: u32, end: u32) -> Window {
        Window { from: self.from.max(end.saturating_sub(self.span)).min(start), ..self }
    }
}

/// The coordinates of a picture.
#[derive(Debug, Clone, Copy)]
pub struct Geometry {
    pub size: [i32; 2],
    pub window: Window,
    /// The horizontal extent of the window.
    pub left: i32,
    pub right: i32,
    top: i32,
    /// The distance between two rows, and the height of a bar.
    pub pitch: i32,
    pub bar: i32,
}

impl Geometry {
    /// Returns the position of an instant in units of 1 / [`POINTS_PER_TICK`], limited to the window.
    pub fn x_of_point(&self, point: u64) -> i32 {
        let [from, span] = [self.window.from, self.window.span].map(|ticks| u64::from(ticks) * POINTS_PER_TICK);
        self.left + (point.saturating_sub(from).min(span) * (self.right - self.left) as u64 / span) as i32
    }

    pub fn x(&self, tick: u32) -> i32 {
        self.x_of_point(u64::from(tick) * POINTS_PER_TICK)
    }

    /// Returns the middle of a row.
    pub fn y(&self, row: usize) -> i32 {
        self.top + row as i32 * self.pitch + self.pitch / 2
    }

    /// Returns the top of the strip with the register's value.
    pub fn strip(&self) -> i32 {
        self.size[1] - FOOTER + 6
    }

    /// Converts a horizontal distance to the nearest number of ticks.
    pub fn ticks(&self, distance: i32) -> i32 {
        let width = self.right - self.left;
        (2 * distance * self.window.span as i32 + width).div_euclid(2 * width)
    }

    pub fn row_at(&self, y: i32) -> usize {
        ((y - self.top).max(0) / self.pitch) as usize
    }
}

/// A history as it is drawn.
pub struct Scene<'a> {
    pub history: &'a History,
    /// `None` while the verdicts are hidden or unknown.
    pub assessment: Option<&'a Assessment>,
    pub geometry: Geometry,
    /// Each row's client, or `None` for a row that several share.
    pub rows: Vec<Option<usize>>,
    /// The operations in view, each with its row.
    pub shown: Vec<(usize, usize)>,
    /// The linearization points of each key or of all, as operation and instant.
    pub points: Vec<Vec<(usize, u64)>>,
    pub is_narrow: bool,
    /// Whether it is the lab's own picture, rather than a figure with its verdict inside.
    pub is_interactive: bool,
}

impl<'a> Scene<'a> {
    pub fn new(
        history: &'a History,
        assessment: Option<&'a Assessment>,
        window: Window,
        is_narrow: bool,
        is_interactive: bool,
    ) -> Scene<'a> {
        let orders = match assessment.map(|it| (it.model as usize, &it.evidence)) {
            Some((0, Evidence::Order(order))) => std::slice::from_ref(order),
            Some((_, Evidence::KeyOrders(orders))) => orders,
            _ => &[],
        };
        let with_points = |order: &Vec<usize>| order.iter().copied().zip(history.linearization_points(order)).collect();
        let is_in_view = |op: &usize| {
            history.ops[*op].start < window.to() && history.ops[*op].end >= window.from + 1.min(window.from)
        };
        let in_view: Vec<usize> = (0..history.ops.len()).filter(is_in_view).collect();
        let (rows, shown) = assign_rows(history, &in_view, assessment.and_then(Assessment::conflict));
        let n_rows = rows.len().max(2) as i32;
        let header = if is_interactive { 6 } else { 34 };
        let height = match (is_narrow, is_interactive) {
            (false, true) => (n_rows * 18 + FOOTER + header).max(320),
            (true, _) => n_rows * if history.is_long() { 30 } else { 48 } + FOOTER + header,
            (false, false) => n_rows * 66 + FOOTER + header,
        };
        let (width, left, margin) = if is_narrow { (360, 42, 8) } else { (606, 66, 16) };
        let pitch = ((height - FOOTER - header) / n_rows).min(96);
        let geometry = Geometry {
            size: [width, height],
            window,
            left,
            right: width - margin,
            top: header + (height - FOOTER - header - pitch * n_rows) / 2,
            pitch,
            bar: (pitch - if history.is_long() || pitch < 44 { 4 } else { 16 }).min(if is_narrow { 32 } else { 38 }),
        };
        // Operations with equal times are drawn in one order, and may take effect in another.
        let is_on_bar = |&(op, at): &(usize, u64)| {
            history.ops[op].is_timed_out() || at <= u64::from(history.ops[op].end) * POINTS_PER_TICK
        };
        let points = orders.iter().map(with_points).filter(|points: &Vec<_>| points.iter().all(is_on_bar)).collect();
        Scene { history, assessment, geometry, rows, shown, points, is_narrow, is_interactive }
    }

    pub fn conflict(&self) -> Option<&'a Conflict> {
        self.assessment?.conflict()
    }

    /// Returns the middle of an operation's bar, if it is in view.
    pub fn y(&self, op: usize) -> Option<i32> {
        self.shown.iter().find(|(shown, _)| *shown == op).map(|(_, row)| self.geometry.y(*row))
    }
}

/// Returns the rows' clients, and each operation in view with its row.
fn assign_rows(
    history: &History,
    in_view: &[usize],
    conflict: Option<&Conflict>,
) -> (Vec<Option<usize>>, Vec<(usize, usize)>) {
    let client = |op: &usize| Some(history.ops[*op].client);
    let mut rows: Vec<_> = (0..history.clients.len()).map(Some).collect();
    if rows.len() > LANES_MAX {
        rows = in_view.iter().map(client).collect();
        rows.dedup();
    }
    if rows.len() > LANES_MAX {
        let is_involved = |op: &&usize| conflict.is_some_and(|it| it.ops.contains(op) || it.sources.contains(op));
        rows = in_view.iter().filter(is_involved).map(client).collect();
        rows.dedup();
    }
    let mut shown: Vec<(usize, usize)> = Vec::new();
    for &index in in_view {
        let op = &history.ops[index];
        let is_free = |row: usize| {
            let mut others =
                shown.iter().filter(|(_, other_row)| *other_row == row).map(|(other, _)| &history.ops[*other]);
            others.all(|other| other.end < op.start || op.end < other.start)
        };
        let own = rows.iter().position(|row| *row == Some(op.client));
        let row =
            own.or_else(|| (0..rows.len()).find(|row| rows[*row].is_none() && is_free(*row))).unwrap_or(rows.len());
        rows.resize(rows.len().max(row + 1), None);
        shown.push((index, row));
    }
    (rows, shown)
}

#[cfg(test)]
mod tests {
    use faultline_model::consistency::generate::long_history;
    use faultline_model::consistency::{Model, QUICK_BUDGET, assess};

    use super::*;

    #[test]
    fn small_times_are_drawn_as_given_and_others_are_laid_out() {
        let text = |text: &str| {
            History { is_timed: true, ..History::clone(&drawn(&Rc::new(text.parse().unwrap()))) }.to_text("; ")
        };
        assert_eq!(text("A: W(x)1?@1.. R(x)1@3..20"), "A: W(x)1?@1..3 R(x)1@3..20");
        assert_eq!(text("A: W(x)1@100..186; B: R(x)1@190..191"), "A: W(x)1@0..2; B: R(x)1@3..5");
        assert_eq!(text("A: W(x)1 R(x)1; B: R(x)0"), "A: W(x)1@0..3 R(x)1@4..7; B: R(x)0@0..3");
    }

    #[test]
    fn operations_at_one_instant_get_bars_but_are_judged_as_concurrent() {
        let original: Rc<History> =
            Rc::new("A: W(x)1@5..5 W(x)2@5..5 W(x)3@5..5; B: R(x)0@5..5 R(x)0@5..5 R(x)0@5..5".parse().unwrap());
        let history = drawn(&original);
        let assessment = assess(judged(&original, &history), Model::Linearizable, QUICK_BUDGET);
        assert!(history.ops.iter().all(|op| op.start < op.end) && assessment.conflict().is_none());
        assert!(
            Scene::new(&history, Some(&assessment), Window::initial(&history, None, false), false, true)
                .points
                .is_empty()
        );
    }

    #[test]
    fn a_long_history_opens_at_its_first_violation() {
        let history = drawn(&long_history(1, 5_000, true).into());
        let assessment = assess(&history, Model::Linearizable, QUICK_BUDGET);
        let window = Window::initial(&history, Some(&assessment), false);
        let scene = Scene::new(&history, Some(&assessment), window, false, true);
        assert!(window.from > 0 && scene.conflict().unwrap().ops.iter().all(|op| scene.y(*op).is_some()));
    }

    #[test]
    fn many_clients_share_rows_without_overlap() {
        let text: String = (0..12).map(|nth| format!("P{nth}: R(x)0@{nth}..{};", nth + 2)).collect();
        let history: History = text.parse().unwrap();
        let scene = Scene::new(&history, None, Window::initial(&history, None, false), false, true);
        assert_eq!((scene.rows, scene.shown.len()), (vec![None; 3], 12));
    }
}
