//! Lays out and rasterises an Open Graph image of 1200 × 630 pixels, the size that messengers, forums and wikis
//! display.
//!
//! It shows the page's title and description and, if the page has a lab, its SVG on a card. The card goes beside or
//! below the text, whichever makes the SVG larger. Lines are wrapped by measuring the text in its actual font.

use html_escape::encode_double_quoted_attribute as escape;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{self, Options, Tree, fontdb::Database};

use crate::styles::{Styles, TEXT_FONT};

/// The image size in pixels.
pub const SIZE: (u32, u32) = (1_200, 630);
/// The outer margin in pixels.
const MARGIN: f32 = 64.0;
/// The candidate layouts: card beside the text, and card below it.
const LAYOUTS: [ImageLayout; 2] = [
    ImageLayout { text: [MARGIN, 188.0, 400.0], title_px: 46.0, body_px: 24.0, card: [500.0, 56.0, 644.0, 518.0] },
    ImageLayout { text: [MARGIN, 158.0, 1_072.0], title_px: 46.0, body_px: 24.0, card: [56.0, 242.0, 1_088.0, 338.0] },
];
/// The layout for a page without a lab.
const PLAIN: ImageLayout = ImageLayout { text: [MARGIN, 224.0, 800.0], title_px: 72.0, body_px: 36.0, card: [0.0; 4] };
/// The card's padding in pixels.
const PADDING: f32 = 22.0;

/// The positions and font sizes of a layout, in pixels.
struct ImageLayout {
    /// The left edge, the title's first baseline and the width.
    text: [f32; 3],
    title_px: f32,
    body_px: f32,
    /// The left edge, the top, the width and the height.
    card: [f32; 4],
}

impl ImageLayout {
    /// Returns the scale at which an SVG of this size fits the card.
    fn scale(&self, [width, height]: [f32; 2]) -> f32 {
        ((self.card[2] - 2.0 * PADDING) / width).min((self.card[3] - 2.0 * PADDING) / height)
    }

    /// Returns the layout in which an SVG of this size is largest.
    fn best_for(size: [f32; 2]) -> &'static ImageLayout {
        let [beside, below] = &LAYOUTS;
        if below.scale(size) > beside.scale(size) { below } else { beside }
    }
}

/// The content of a preview image.
#[derive(Debug, PartialEq)]
pub struct PreviewPage<'a> {
    pub title: &'a str,
    pub description: &'a str,
    /// The lab's CSS classes and SVG. `None` for a page without a lab.
    pub lab_svg: Option<(&'a str, &'a str)>,
}

/// Renders preview images.
pub struct Painter<'a> {
    styles: Styles<'a>,
    options: Options<'a>,
}

impl<'a> Painter<'a> {
    /// Creates a painter that takes its colours and SVG styles from these style sheets.
    pub fn new(sheets: &'a [String]) -> Painter<'a> {
        let mut fonts = Database::new();
        for font in [notosans::REGULAR_TTF, notosans::BOLD_TTF, dejavu::sans_mono::regular(), dejavu::sans_mono::bold()]
        {
            fonts.load_font_data(font.to_vec());
        }
        // Loaded last, as a fallback for glyphs that Noto Sans lacks.
        fonts.load_font_data(dejavu::sans::regular().to_vec());
        fonts.load_font_data(dejavu::sans::bold().to_vec());
        let options = Options { font_family: TEXT_FONT.to_owned(), fontdb: fonts.into(), ..Options::default() };
        Painter { styles: Styles::parse(sheets), options }
    }

    /// Renders a page's image as a PNG.
    ///
    /// # Errors
    /// Fails if the lab's SVG is invalid.
    pub fn png(&self, page: &PreviewPage) -> Result<Vec<u8>, String> {
        let tree = Tree::from_str(&self.svg(page)?, &self.options).map_err(|error| error.to_string())?;
        let mut pixels = Pixmap::new(SIZE.0, SIZE.1).ok_or("the image size is zero")?;
        resvg::render(&tree, Transform::identity(), &mut pixels.as_mut());
        pixels.encode_png().map_err(|error| error.to_string())
    }

    fn svg(&self, page: &PreviewPage) -> Result<String, String> {
        let (width, height) = SIZE;
        let paper = self.styles.root("--paper");
        let (layout, artwork) = match page.lab_svg {
            Some(artwork) => self.card(artwork)?,
            None => (&PLAIN, self.logo(780.0, 110.0, 17.0, 0.1)),
        };
        let text = self.text(page, layout);
        let brand = self.logo(MARGIN, MARGIN - 8.0, 1.3, 1.0);
        Ok(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\">\
             <rect width=\"{width}\" height=\"{height}\" fill=\"{paper}\"/>{artwork}{brand}{text}</svg>"
        ))
    }

    /// Draws the logo: rock strata with a fault line.
    fn logo(&self, x: f32, y: f32, scale: f32, opacity: f32) -> String {
        let layers = self.styles.root("--ink");
        let fault = self.styles.root("--bad");
        format!(
            "<g transform=\"translate({x} {y}) scale({scale})\" opacity=\"{opacity}\" stroke-width=\"2.6\" stroke-linecap=\"round\">\
             <path stroke=\"{layers}\" d=\"M3 9H10.5M3 16H9M3 23H7.5M21 7H27M19.5 14H27M18 21H27\"/>\
             <path stroke=\"{fault}\" stroke-width=\"3.4\" d=\"M18 3 12 27\"/></g>"
        )
    }

    /// Draws the site name, the page title and the description.
    fn text(&self, page: &PreviewPage, layout: &ImageLayout) -> String {
        let ink = self.styles.root("--ink");
        let soft = self.styles.root("--soft");
        let [x, mut y, width] = layout.text;
        let title_px = layout.title_px;
        let body_px = layout.body_px;
        let mut text = self.line("Faultline", MARGIN + 50.0, MARGIN + 22.0, 26.0, "700", &ink);
        for line in self.wrap(page.title, width, title_px, "700") {
            text.push_str(&self.line(&line, x, y, title_px, "700", &ink));
            y += title_px * 1.16;
        }
        y += body_px * 1.95 - title_px * 1.16;
        for line in self.wrap(page.description, width, body_px, "400") {
            text.push_str(&self.line(&line, x, y, body_px, "400", &soft));
            y += body_px * 1.42;
        }
        text
    }

    fn line(&self, text: &str, x: f32, y: f32, px: f32, weight: &str, colour: &str) -> String {
        format!(
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{px}\" font-weight=\"{weight}\" fill=\"{colour}\">{}</text>",
            escape(text)
        )
    }

    /// Wraps text to a maximum width. A longer word gets a line of its own.
    fn wrap(&self, text: &str, width: f32, px: f32, weight: &str) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split_whitespace() {
            let longer = lines.last().map(|line| format!("{line} {word}"));
            match longer.filter(|longer| self.width(longer, px, weight) <= width) {
                Some(longer) => *lines.last_mut().expect("`longer` extends the last line") = longer,
                None => lines.push(word.to_owned()),
            }
        }
        lines
    }

    /// Measures the rendered width of a text.
    fn width(&self, text: &str, px: f32, weight: &str) -> f32 {
        let line = self.line(text, 0.0, 0.0, px, weight, "black");
        let svg = format!("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"9\" height=\"9\">{line}</svg>");
        Tree::from_str(&svg, &self.options).map_or(0.0, |tree| tree.root().abs_bounding_box().width())
    }

    /// Draws a lab's SVG on its card, as large as possible, and returns it with the chosen layout.
    fn card(&self, (class, svg): (&str, &str)) -> Result<(&'static ImageLayout, String), String> {
        let markup = self.styles.resolve(&format!("<svg class=\"{class}\">{svg}</svg>"))?;
        let inner = inner(&markup).ok_or("the SVG is empty")?;
        let [left, top, view_width, view_height] = view_box(svg).ok_or("the SVG has no viewBox")?;
        let layout = ImageLayout::best_for([view_width, view_height]);
        let scale = layout.scale([view_width, view_height]);
        let [x, y, width, height] = layout.card;
        let drawn_width = view_width * scale;
        let drawn_height = view_height * scale;
        let drawn_x = x + (width - drawn_width) / 2.0;
        let drawn_y = y + (height - drawn_height) / 2.0;
        let sheet = self.styles.root("--sheet");
        let line = self.styles.root("--line");
        let card = format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"12\" fill=\"{sheet}\" stroke=\"{line}\" \
             stroke-width=\"1.5\"/>\
             <svg x=\"{drawn_x}\" y=\"{drawn_y}\" width=\"{drawn_width}\" height=\"{drawn_height}\" \
             viewBox=\"{left} {top} {view_width} {view_height}\">{inner}</svg>"
        );
        Ok((layout, card))
    }
}

/// Returns the markup inside a document's two outermost `<svg>` elements.
fn inner(document: &str) -> Option<&str> {
    let markup = document.get(document.find('>')? + 1..document.rfind("</svg>")?)?;
    markup.get(markup.find('>')? + 1..markup.rfind("</svg>")?)
}

/// Parses the root element's `viewBox`.
fn view_box(svg: &str) -> Option<[f32; 4]> {
    let document = usvg::roxmltree::Document::parse(svg).ok()?;
    let view: Vec<f32> =
        document.root_element().attribute("viewBox")?.split(' ').filter_map(|number| number.parse().ok()).collect();
    view.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CSS: &str = ":root { --paper: #fbfaf6; --sheet: #fff; --line: #ddd; --ink: #000; --soft: #555; \
                       --link: #00f; --bad: #f00 } .a rect { fill: teal }";

    fn render_png(page: &PreviewPage) -> Vec<u8> {
        let sheets = [CSS.to_owned()];
        Painter::new(&sheets).png(page).expect("a valid image")
    }

    #[test]
    fn images_are_reproducible_pngs_of_the_right_size() {
        let svg = "<svg viewBox=\"0 0 40 20\"><rect width=\"40\" height=\"20\"></rect></svg>";
        let page = PreviewPage { title: "Quorums", description: "How many?", lab_svg: Some(("a", svg)) };
        let png = render_png(&page);
        let number = |at: usize| u32::from_be_bytes(png[at..at + 4].try_into().expect("four bytes"));
        assert_eq!((&png[1..4], number(16), number(20)), (&b"PNG"[..], SIZE.0, SIZE.1));
        assert!(png == render_png(&page), "reproducible");
        assert!(png != render_png(&PreviewPage { lab_svg: None, ..page }), "the lab's SVG is drawn");
    }

    #[test]
    fn wrapped_lines_fit_the_width() {
        let sheets = [CSS.to_owned()];
        let painter = Painter::new(&sheets);
        let lines = painter.wrap("How many replicas must answer before a read can be trusted?", 300.0, 30.0, "400");
        assert!(lines.len() > 2, "{lines:?}");
        for line in &lines {
            let width = painter.width(line, 30.0, "400");
            assert!(width > 40.0 && width <= 300.0, "{line}: {width}");
        }
        assert_eq!(painter.wrap("Unbreakable", 10.0, 30.0, "400"), ["Unbreakable"]);
    }

    #[test]
    fn a_wide_svg_goes_below_the_text_and_a_tall_one_beside_it() {
        assert_eq!(ImageLayout::best_for([400.0, 400.0]).card, LAYOUTS[0].card);
        assert_eq!(ImageLayout::best_for([830.0, 200.0]).card, LAYOUTS[1].card);
    }

    #[test]
    fn an_invalid_svg_is_an_error() {
        let sheets = [CSS.to_owned()];
        for svg in ["<svg", "<svg></svg>"] {
            let page = PreviewPage { title: "", description: "", lab_svg: Some(("a", svg)) };
            assert!(Painter::new(&sheets).png(&page).is_err(), "{svg}");
        }
    }
}
