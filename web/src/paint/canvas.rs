//! Implements the drawing operations on an HTML canvas.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::scene::pen::{Area, Pen, Point, Stroke, TextStyle};

/// A canvas that uses the stage's coordinates.
#[derive(Debug)]
pub(super) struct Canvas(CanvasRenderingContext2d);

/// Resizes the canvas to its element, clears it, and scales it to the stage.
pub(super) fn prepare(canvas: &HtmlCanvasElement, (width, height): (f64, f64)) -> Option<Canvas> {
    let context = canvas.get_context("2d").ok()??;
    let context: CanvasRenderingContext2d = context.dyn_into().ok()?;
    let ratio = web_sys::window().map_or(1.0, |w| w.device_pixel_ratio()).clamp(1.0, 3.0);
    let (w, h) = (f64::from(canvas.client_width()), f64::from(canvas.client_height()));
    let (pixels_w, pixels_h) = (pixels(w * ratio), pixels(h * ratio));
    if canvas.width() != pixels_w || canvas.height() != pixels_h {
        canvas.set_width(pixels_w);
        canvas.set_height(pixels_h);
    }
    context.set_transform(1.0, 0.0, 0.0, 1.0, 0.0, 0.0).ok()?;
    context.clear_rect(0.0, 0.0, f64::from(pixels_w), f64::from(pixels_h));
    // As `preserveAspectRatio="xMidYMid meet"` does for the SVG below.
    let scale = (w / width).min(h / height) * ratio;
    let left = (w * ratio - width * scale) / 2.0;
    let top = (h * ratio - height * scale) / 2.0;
    context.set_transform(scale, 0.0, 0.0, scale, left, top).ok()?;
    context.set_text_align("center");
    context.set_text_baseline("middle");
    Some(Canvas(context))
}

fn pixels(n: f64) -> u32 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "clamped")]
    let n = n.round().clamp(1.0, 8192.0) as u32;
    n
}

impl Canvas {
    fn stroke(&self, stroke: Stroke<'_>) {
        self.dash(stroke.dashes);
        self.0.set_stroke_style_str(stroke.colour);
        self.0.set_line_width(stroke.width);
        self.0.set_global_alpha(stroke.alpha);
        self.0.stroke();
        self.0.set_global_alpha(1.0);
        if stroke.dashes.is_some() {
            self.dash(Some((1.0, 0.0)));
        }
    }

    /// Skips the browser call for solid lines, which are the most common.
    fn dash(&self, dashes: Option<(f64, f64)>) {
        if let Some((dash, gap)) = dashes {
            let dashes = js_sys::Array::of2(&JsValue::from_f64(dash), &JsValue::from_f64(gap));
            self.0.set_line_dash(&dashes).unwrap_or(());
        }
    }
}

impl Pen for Canvas {
    fn lines(&mut self, lines: &[(Point, Point)], stroke: Stroke<'_>) {
        self.0.begin_path();
        for (from, to) in lines {
            self.0.move_to(from.0, from.1);
            self.0.line_to(to.0, to.1);
        }
        self.stroke(stroke);
    }

    fn area(&mut self, area: Area<'_>, fill: &str, edge: Option<Stroke<'_>>) {
        self.0.begin_path();
        match area {
            // An arc of a finite radius is always accepted.
            Area::Disc((x, y), r) => self.0.arc(x, y, r, 0.0, core::f64::consts::TAU).unwrap_or(()),
            Area::Polygon(corners) => {
                for (x, y) in corners {
                    self.0.line_to(*x, *y);
                }
                self.0.close_path();
            }
        }
        self.0.set_fill_style_str(fill);
        self.0.fill();
        if let Some(edge) = edge {
            self.stroke(edge);
        }
    }

    fn centred_text(&mut self, (x, y): Point, text: &str, style: TextStyle<'_>) {
        let TextStyle { colour: ink, size, weight, outline } = style;
        self.0.set_font(&format!("{weight} {size}px system-ui, sans-serif"));
        if let Some(outline) = outline {
            self.0.set_stroke_style_str(outline);
            self.0.set_line_width(4.0);
            self.0.stroke_text(text, x, y).unwrap_or(());
        }
        self.0.set_fill_style_str(ink);
        self.0.fill_text(text, x, y).unwrap_or(());
    }
}
