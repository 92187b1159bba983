//! What draws messages and diagrams: the canvas of the page, or a file.
//!
//! Few verbs, so that a picture looks the same in both.

use core::fmt::Write as _;

/// A point.
pub type Point = (f64, f64);

/// An area.
#[derive(Clone, Copy, Debug)]
pub enum Area<'a> {
    /// Around a middle, with a radius.
    Disc(Point, f64),
    /// Between corners.
    Corners(&'a [Point]),
}

/// How a line looks.
#[derive(Clone, Copy, Debug)]
pub struct Stroke<'a> {
    /// Its colour.
    pub ink: &'a str,
    /// Its width.
    pub width: f64,
    /// Dash and gap; none: it has no gaps.
    pub dashes: Option<(f64, f64)>,
    /// How much of it is seen, up to 1.
    pub alpha: f64,
}

impl<'a> Stroke<'a> {
    /// A line without gaps.
    #[must_use]
    pub const fn plain(ink: &'a str, width: f64) -> Self {
        Self { ink, width, dashes: None, alpha: 1.0 }
    }
}

/// How letters look.
#[derive(Clone, Copy, Debug)]
pub struct TextStyle<'a> {
    /// Their colour.
    pub ink: &'a str,
    /// Their size.
    pub size: f64,
    /// Their weight, 400 is that of prose.
    pub weight: u16,
    /// The colour around them, where lines run below.
    pub around: Option<&'a str>,
}

/// What draws.
pub trait Pen {
    /// Lines, each from a point to a point.
    fn lines(&mut self, lines: &[(Point, Point)], stroke: Stroke<'_>);
    /// An area, with an edge if need be.
    fn area(&mut self, area: Area<'_>, fill: &str, edge: Option<Stroke<'_>>);
    /// A word, its middle at a point.
    fn word(&mut self, at: Point, text: &str, letters: TextStyle<'_>);
}

/// A drawing that becomes a file: SVG, written as text. `about` are attributes, as they stand there.
#[derive(Debug, Default)]
pub struct Sketch {
    /// What was drawn so far.
    pub svg: String,
}

impl Sketch {
    /// A text on its base line.
    pub fn text(&mut self, (x, y): Point, about: &str, text: &str) {
        let text = escaped(text);
        self.put(format_args!("<text x=\"{x:.1}\" y=\"{y:.1}\" {about}>{text}</text>"));
    }

    /// Lines, each from a point to a point.
    pub fn ways(&mut self, lines: &[(Point, Point)], about: &str) {
        self.put(format_args!("<path fill=\"none\" {about} d=\""));
        for ((x1, y1), (x2, y2)) in lines {
            self.put(format_args!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"));
        }
        self.put(format_args!("\"/>"));
    }

    /// An area between corners.
    pub fn corners(&mut self, corners: &[Point], about: &str) {
        self.put(format_args!("<polygon {about} points=\""));
        for (x, y) in corners {
            self.put(format_args!("{x:.1},{y:.1} "));
        }
        self.put(format_args!("\"/>"));
    }

    /// A disc.
    pub fn disc(&mut self, (x, y): Point, r: f64, about: &str) {
        self.put(format_args!("<circle cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"{r:.1}\" {about}/>"));
    }

    fn put(&mut self, text: core::fmt::Arguments<'_>) {
        // Writing to a string cannot fail.
        let _infallible = self.svg.write_fmt(text);
    }
}

impl Pen for Sketch {
    fn lines(&mut self, lines: &[(Point, Point)], stroke: Stroke<'_>) {
        self.ways(lines, &edge(stroke));
    }

    fn area(&mut self, area: Area<'_>, fill: &str, stroke: Option<Stroke<'_>>) {
        let about = format!("fill=\"{fill}\" {}", stroke.map(edge).unwrap_or_default());
        match area {
            Area::Disc(at, r) => self.disc(at, r, &about),
            Area::Corners(corners) => self.corners(corners, &about),
        }
    }

    fn word(&mut self, (x, y): Point, text: &str, letters: TextStyle<'_>) {
        let TextStyle { ink, size, weight, around } = letters;
        // Letters stand on a line a third of their size below their middle.
        let at = (x, y + size * 0.35);
        let about = format!("font-size=\"{size}\" font-weight=\"{weight}\" text-anchor=\"middle\"");
        // Some programs draw the edge of letters over them, so it has letters of its own.
        if let Some(around) = around {
            let edge = edge(Stroke::plain(around, 4.0));
            self.text(at, &format!("{about} fill=\"{around}\" {edge} aria-hidden=\"true\""), text);
        }
        self.text(at, &format!("{about} fill=\"{ink}\""), text);
    }
}

fn edge(Stroke { ink, width, dashes, alpha }: Stroke<'_>) -> String {
    // Without gaps it is one long dash.
    let (dash, gap) = dashes.unwrap_or((1.0, 0.0));
    format!(
        "stroke=\"{ink}\" stroke-width=\"{width}\" stroke-dasharray=\"{dash} {gap}\" opacity=\"{alpha:.2}\""
    )
}

/// Text in a file of markup.
#[must_use]
pub fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// A colour as every program reads it. Browsers have newer words for those that they mixed.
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
    fn a_sketch_is_markup_whatever_is_written_in_it() {
        let mut sketch = Sketch::default();
        let letters = TextStyle { ink: "#000", size: 10.0, weight: 400, around: None };
        sketch.word((1.0, 2.0), "a<b & \"c\"", letters);
        assert!(sketch.svg.ends_with(">a&lt;b &amp; &quot;c&quot;</text>"), "{}", sketch.svg);
    }

    #[test]
    fn colours_are_those_that_old_programs_know() {
        assert_eq!(plain_colour("color(srgb 0.5 0 1)"), "rgb(128,0,255)");
        assert_eq!(plain_colour("color(srgb 0.5 0 1 / 0.5)"), "rgb(128,0,255)");
        assert_eq!(plain_colour("rgb(1, 2, 3)"), "rgb(1, 2, 3)");
        assert_eq!(plain_colour("url(\"#hatch\")"), "url(#hatch)");
        assert_eq!(plain_colour("rgba(0, 0, 0, 0)"), "none");
    }
}
