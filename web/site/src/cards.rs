//! Renders the preview cards that chat programs and social networks show for a link.
//!
//! Cards use the system's fonts: the site's own are WOFF2 files, which resvg cannot read, and have
//! no Chinese characters.

use std::{
    cell::RefCell,
    collections::{BTreeMap, btree_map::Entry},
};

use anyhow::{Context as _, Result, ensure};
use resvg::{
    tiny_skia::{Color, Pixmap, Transform},
    usvg::{self, Group, Node, Tree, fontdb::Database},
};
use slotscope_web::view::diagram::svg::{self, count};
use yew::prelude::*;

use crate::{answers::wrap::wrap, page::render};

const WIDTH: u16 = 1200;
const HEIGHT: u16 = 630;
const MARGIN: i32 = 64;
const CONTENT_WIDTH: u16 = 1072;
const TITLE_TOP: i32 = 104;
/// The title gets the largest of these sizes at which it fits on two lines.
const TITLE_SIZES: [u16; 4] = [64, 56, 48, 40];

/// Font families in order of preference. Those with Chinese characters come first, because a line
/// that needs a second font is not always set in the same weight.
const SANS: [&str; 7] = [
    "Noto Sans CJK SC",
    "PingFang SC",
    "Microsoft YaHei",
    "Inter",
    "Noto Sans",
    "Arial",
    "DejaVu Sans",
];
const FONT_ADVICE: &str =
    "install Noto Sans CJK (on Debian: fonts-noto-cjk), or a font for the page's script";

pub(crate) struct CardRenderer {
    options: usvg::Options,
    fonts: usvg::FontdbResolver,
    /// The measured width of each character of a title, in em.
    widths: RefCell<BTreeMap<char, f32>>,
}

impl CardRenderer {
    pub fn new() -> Result<Self> {
        let mut fonts = Database::new();
        fonts.load_system_fonts();
        Self::with_fonts(fonts)
    }

    fn with_fonts(fonts: Database) -> Result<Self> {
        let is_installed = |family: &&str| {
            fonts.faces().flat_map(|face| &face.families).any(|(name, _)| name == family)
        };
        let family = SANS
            .into_iter()
            .find(is_installed)
            .with_context(|| format!("no font for preview cards: {FONT_ADVICE}"))?;
        let options = usvg::Options {
            font_family: family.into(),
            style_sheet: Some(style_sheet(family)),
            ..usvg::Options::default()
        };
        let fonts = usvg::FontdbResolver::new(move || fonts);
        Ok(Self { options, fonts, widths: RefCell::default() })
    }

    /// A card with the site's name, `title`, and an `<svg>` element that has a `viewBox` but no size.
    pub fn png(&self, title: &str, figure_svg: &str) -> Result<Vec<u8>> {
        let (size, lines) = self.fit_title(title)?;
        let line_height = i32::from(size) * 6 / 5;
        let top = TITLE_TOP + count(lines.len()) * line_height + 44;
        let height = i32::from(HEIGHT) - top - 40;
        let lines = (1..).zip(lines).map(|(n, line)| {
            svg::text("diagram-bold", (MARGIN, TITLE_TOP + n * line_height), line)
        });
        let head = render(
            html! { <g class="diagram-image">{ brand() }<g font-size={size.to_string()}>{ for lines }</g></g> },
        );
        let placed =
            format!(r#"<svg x="{MARGIN}" y="{top}" width="{CONTENT_WIDTH}" height="{height}""#);
        let tree = self.parse(&(head + &figure_svg.replacen("<svg", &placed, 1)))?;
        check_glyphs(tree.root())
            .with_context(|| format!("cannot draw the preview card of \"{title}\""))?;
        let mut pixmap = Pixmap::new(WIDTH.into(), HEIGHT.into()).expect("the size is not zero");
        pixmap.fill(Color::WHITE);
        resvg::render(&tree, Transform::identity(), &mut pixmap.as_mut());
        Ok(pixmap.encode_png()?)
    }

    fn parse(&self, content: &str) -> Result<Tree> {
        let source = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}">{content}</svg>"#
        );
        let resolvers = usvg::Resolvers { font: &self.fonts, ..usvg::Resolvers::default() };
        Ok(Tree::from_str(&source, &self.options, &resolvers)?)
    }

    /// The font size and the lines of a title.
    fn fit_title(&self, title: &str) -> Result<(u16, Vec<String>)> {
        let mut widths = self.widths.borrow_mut();
        for c in title.chars().chain(['…']) {
            if let Entry::Vacant(entry) = widths.entry(c) {
                entry.insert(self.measure(c)?);
            }
        }
        let lines = |size: u16, width: u16| {
            wrap(title, 3, |line| {
                line.chars().map(|c| widths[&c]).sum::<f32>() * f32::from(size) <= f32::from(width)
            })
        };
        let Some(size) =
            TITLE_SIZES.into_iter().find(|size| lines(*size, CONTENT_WIDTH).len() <= 2)
        else {
            let [.., smallest] = TITLE_SIZES;
            return Ok((smallest, lines(smallest, CONTENT_WIDTH)));
        };
        // The narrowest box that needs no further line balances the lines, but would split a Chinese
        // clause.
        let full = lines(size, CONTENT_WIDTH);
        if title.contains(['，', '：']) {
            return Ok((size, full));
        }
        let mut narrower =
            (CONTENT_WIDTH * 2 / 3..CONTENT_WIDTH).step_by(16).map(|width| lines(size, width));
        Ok((size, narrower.find(|it| it.len() == full.len()).unwrap_or(full)))
    }

    fn measure(&self, c: char) -> Result<f32> {
        // A space alone has no bounding box, so the character is measured between two others.
        let width = |text: &str| -> Result<f32> {
            let tree = self
                .parse(&format!(r#"<text class="diagram-bold" font-size="100">|{text}|</text>"#))?;
            Ok(tree.root().bounding_box().context("cannot measure a title")?.width() / 100.0)
        };
        Ok(width(&format!("&#{};", u32::from(c)))? - width("")?)
    }
}

fn brand() -> Html {
    html! {
        <g class="diagram-hue-0" font-size="26">
            <circle cx="80" cy="68" r="13" fill="none" stroke="currentColor" stroke-width="4" />
            { svg::circle("diagram-error", (80, 68), 6) }
            <text x="106" y="77">
                <tspan class="diagram-bold">{ "Slotscope" }</tspan>
                <tspan class="diagram-muted" dx="20">{ "Redis / Valkey Cluster" }</tspan>
            </text>
        </g>
    }
}

/// The diagrams' style sheet with the light theme's values filled in: resvg has no `var()`.
fn style_sheet(family: &str) -> String {
    let css =
        include_str!("../../style/diagram.css").replace("var(--sans)", &format!("'{family}'"));
    let declarations = include_str!("../../style/tokens.css")
        .split([';', '\n'])
        .filter_map(|it| it.trim().split_once(": "));
    // The light theme comes first in the file.
    declarations.fold(css, |css, (name, value)| css.replace(&format!("var({name})"), value))
}

/// Fails if a character would be drawn as an empty box, which is glyph 0 of every font.
fn check_glyphs(group: &Group) -> Result<()> {
    for node in group.children() {
        if let Node::Group(group) = node {
            check_glyphs(group)?;
        } else if let Node::Text(text) = node {
            for glyph in text.layouted().iter().flat_map(|span| &span.positioned_glyphs) {
                ensure!(glyph.id.0 != 0, "no installed font has {:?}: {FONT_ADVICE}", glyph.text);
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIGURE: &str = r#"<svg viewBox="0 0 2 2"><g class="diagram-hue-2"><circle class="diagram-filled" cx="1" cy="1" r="1"/></g></svg>"#;

    #[test]
    fn a_card_shows_the_figure_in_the_light_theme() {
        let png = CardRenderer::new().unwrap().png("MOVED <slot> & 重定向", FIGURE).unwrap();
        let card = Pixmap::decode_png(&png).unwrap();
        assert_eq!((card.width(), card.height()), (1200, 630));
        let pixel = card.pixel(600, 420).unwrap();
        assert_eq!([pixel.red(), pixel.green(), pixel.blue()], [0x17, 0x7C, 0x52]);
    }

    #[test]
    fn a_missing_font_or_glyph_says_what_to_install() {
        let no_font = CardRenderer::with_fonts(Database::new()).err().unwrap();
        let no_glyph = CardRenderer::new().unwrap().png("Slot \u{DFFF0}", FIGURE).unwrap_err();
        for error in [no_font, no_glyph] {
            assert!(format!("{error:#}").contains("fonts-noto-cjk"), "{error:#}");
        }
    }
}
