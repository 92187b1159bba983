//! Drawing operations for the page's canvas and for SVG files.
//!
//! There are only a few, so that a picture looks the same in both.

use core::fmt::Write as _;

/// A point.
pub type Point = (f64, f64);

/// A shape to fill.
#[derive(Clone, Copy, Debug)]
pub enum Area<'a> {
    /// A centre and a radius.
    Disc(Point, f64),
    /// A polygon.
    Polygon(&'a [Point]),
}

/// The style of a line.
#[derive(Clone, Copy, Debug)]
pub struct Stroke<'a> {
    /// Its colour.
    pub colour: &'a str,
    /// Its width.
    pub width: f64,
    /// The lengths of dash and gap; `None` for a solid line.
    pub dashes: Option<(f64, f64)>,
    /// The opacity, from 0 to 1.
    pub alpha: f64,
}

impl<'a> Stroke<'a> {
    /// A solid, opaque line.
    #[must_use]
    pub const fn solid(ink: &'a str, width: f64) -> Self {
        Self { colour: ink, width, dashes: None, alpha: 1.0 }
    }
}

/// The style of text.
#[derive(Clone, Copy, Debug)]
pub struct TextStyle<'a> {
    /// The colour.
    pub colour: &'a str,
    /// The font size.
    pub size: f64,
    /// The font weight; 400 is normal.
    pub weight: u16,
    /// The colour of an outline, which keeps text legible over lines.
    pub outline: Option<&'a str>,
}

/// A drawing surface.
pub trait Pen {
    /// Draws line segments.
    fn lines(&mut self, lines: &[(Point, Point)], stroke: Stroke<'_>);
    /// Fills a shape, with an optional outline.
    fn area(&mut self, area: Area<'_>, fill: &str, edge: Option<Stroke<'_>>);
    /// Draws text, centred on a point.
    fn centred_text(&mut self, at: Point, text: &str, style: TextStyle<'_>);
}

/// Writes SVG elements. The `attributes` of its methods are inserted verbatim.
#[derive(Debug, Default)]
pub struct SvgWriter {
    /// The elements so far.
    pub svg: String,
}

impl SvgWriter {
    /// Writes text, positioned by its baseline.
    pub fn text(&mut self, (x, y): Point, attributes: &str, text: &str) {
        let text = escape_xml(text);
        self.write(format_args!("<text x=\"{x:.1}\" y=\"{y:.1}\" {attributes}>{text}</text>"));
    }

    /// Writes line segments as one path.
    pub fn path(&mut self, lines: &[(Point, Point)], attributes: &str) {
        self.write(format_args!("<path fill=\"none\" {attributes} d=\""));
        for ((x1, y1), (x2, y2)) in lines {
            self.write(format_args!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"));
        }
        self.write(format_args!("\"/>"));
    }

    /// Writes a polygon.
    pub fn polygon(&mut self, corners: &[Point], attributes: &str) {
        self.write(format_args!("<polygon {attributes} points=\""));
        for (x, y) in corners {
            self.write(format_args!("{x:.1},{y:.1} "));
        }
        self.write(format_args!("\"/>"));
    }

    /// Writes a circle.
    pub fn disc(&mut self, (x, y): Point, r: f64, attributes: &str) {
        self.write(format_args!("<circle cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"{r:.1}\" {attributes}/>"));
    }

    fn write(&mut self, text: core::fmt::Arguments<'_>) {
        // Writing to a string cannot fail.
        let _infallible = self.svg.write_fmt(text);
    }
}

impl Pen for SvgWriter {
    fn lines(&mut self, lines: &[(Point, Point)], stroke: Stroke<'_>) {
        self.path(lines, &stroke_attributes(stroke));
    }

    fn area(&mut self, area: Area<'_>, fill: &str, stroke: Option<Stroke<'_>>) {
        let attributes =
            format!("fill=\"{fill}\" {}", stroke.map(stroke_attributes).unwrap_or_default());
        match area {
            Area::Disc(at, r) => self.disc(at, r, &attributes),
            Area::Polygon(corners) => self.polygon(corners, &attributes),
        }
    }

    fn centred_text(&mut self, (x, y): Point, text: &str, style: TextStyle<'_>) {
        let TextStyle { colour: ink, size, weight, outline: around } = style;
        // The baseline is about a third of the font size below the centre.
        let at = (x, y + size * 0.35);
        let attributes =
            format!("font-size=\"{size}\" font-weight=\"{weight}\" text-anchor=\"middle\"");
        // Some viewers paint the stroke over the fill, so the outline is a separate element.
        if let Some(around) = around {
            let edge = stroke_attributes(Stroke::solid(around, 4.0));
            self.text(
                at,
                &format!("{attributes} fill=\"{around}\" {edge} aria-hidden=\"true\""),
                text,
            );
        }
        self.text(at, &format!("{attributes} fill=\"{ink}\""), text);
    }
}

fn stroke_attributes(Stroke { colour: ink, width, dashes, alpha }: Stroke<'_>) -> String {
    // A solid line is a dash pattern without gaps.
    let (dash, gap) = dashes.unwrap_or((1.0, 0.0));
    format!(
        "stroke=\"{ink}\" stroke-width=\"{width}\" stroke-dasharray=\"{dash} {gap}\" opacity=\"{alpha:.2}\""
    )
}

/// Escapes text for XML.
#[must_use]
pub fn escape_xml(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// Converts a computed CSS colour to a form that every SVG viewer supports. Browsers report mixed
/// colours as `color(srgb …)`.
#[must_use]
pub fn plain_colour(colour: &str) -> String {
    let parts = colour.strip_prefix("color(srgb ").and_then(|rest| rest.strip_suffix(')'));
    let Some(parts) = parts else {
        return if colour == "rgba(0, 0, 0, 0)" { "none".into() } else { colour.replace('"', "") };
    };
    let part = |part: &str| {
        let part = part.parse::<f64>().unwrap_or(0.0).clamp(0.0, 1.0);
        format!("{:.0}", part * 255.0)
    };
    let parts: Vec<String> = parts.split(' ').take(3).map(part).collect();
    format!("rgb({})", parts.join(","))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_escaped() {
        let mut sketch = SvgWriter::default();
        let style = TextStyle { colour: "#000", size: 10.0, weight: 400, outline: None };
        sketch.centred_text((1.0, 2.0), "a<b & \"c\"", style);
        assert!(sketch.svg.ends_with(">a&lt;b &amp; &quot;c&quot;</text>"), "{}", sketch.svg);
    }

    #[test]
    fn modern_colours_are_converted_to_rgb() {
        assert_eq!(plain_colour("color(srgb 0.5 0 1)"), "rgb(128,0,255)");
        assert_eq!(plain_colour("color(srgb 0.5 0 1 / 0.5)"), "rgb(128,0,255)");
        assert_eq!(plain_colour("rgb(1, 2, 3)"), "rgb(1, 2, 3)");
        assert_eq!(plain_colour("url(\"#hatch\")"), "url(#hatch)");
        assert_eq!(plain_colour("rgba(0, 0, 0, 0)"), "none");
    }
}
