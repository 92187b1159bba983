//! Exports the stage as an SVG file.
//!
//! In the page the style sheets say how each part looks. A file that opens anywhere has none: what they
//! say is computed by the browser and written beside each part. It is always that of paper, whatever the
//! page wears.

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, Node};

use crate::scene::pen::{escaped, plain_colour};

/// What is copied as it stands: places and measures. Nothing here can point out of the file.
const PLACED: [&str; 16] = [
    "id",
    "x",
    "y",
    "dx",
    "dy",
    "width",
    "height",
    "rx",
    "cx",
    "cy",
    "r",
    "d",
    "clip-path",
    "viewBox",
    "patternUnits",
    "patternTransform",
];

/// Styles that a part has from what it stands in, unless it has its own.
const HANDED_DOWN: [&str; 11] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "font-family",
    "font-size",
    "font-weight",
    "letter-spacing",
    "text-anchor",
];

/// The stage as SVG, with `more` drawn on top of it.
pub fn stage_svg(more: &str) -> Option<String> {
    let document = super::document()?;
    let stage = document.query_selector("[data-testid=stage] svg").ok()??;
    let html = document.document_element()?;
    let worn = ["data-theme", "data-motion"].map(|name| html.get_attribute(name));
    let wear = |name: &str, value: Option<&str>| {
        html.set_attribute(name, value.unwrap_or_default()).unwrap_or(());
    };
    // Without motion colours change at once, and nobody sees it: the browser draws when this is over.
    wear("data-motion", Some("reduced"));
    wear("data-theme", Some("light"));
    let mut svg = String::new();
    copy(&mut svg, &stage, None, more);
    wear("data-theme", worn[0].as_deref());
    // Asking for a style makes the old colours count before anything may move again.
    drop(style(&stage).map(|style| style.get_property_value("fill")));
    wear("data-motion", worn[1].as_deref());
    Some(svg)
}

fn style(element: &Element) -> Option<CssStyleDeclaration> {
    super::window()?.get_computed_style(element).ok()?
}

/// Copies a part with all that stands in it. `around`: the styles of what it stands in.
fn copy(to: &mut String, element: &Element, around: Option<&CssStyleDeclaration>, more: &str) {
    let Some(style) = style(element) else { return };
    let said =
        |of: &CssStyleDeclaration, name: &str| of.get_property_value(name).unwrap_or_default();
    let own = |name: &str| said(&style, name);
    if own("display") == "none" || own("visibility") == "hidden" {
        return;
    }
    let name = element.tag_name();
    // Lines run below some letters, which have an edge of paper. Not every program draws that edge
    // first, so it has letters of its own.
    let is_edged =
        name == "text" && own("paint-order").starts_with("stroke") && own("stroke") != "none";
    let (mut about, mut edge) = (String::new(), String::new());
    let add = |to: &mut String, name: &str, value: &str| {
        to.push_str(&format!(" {name}=\"{}\"", escaped(value)));
    };
    for name in PLACED {
        if let Some(value) = element.get_attribute(name) {
            add(&mut about, name, &value);
        }
    }
    for name in HANDED_DOWN {
        let value = plain_colour(&own(name));
        if is_edged && name.starts_with("stroke") {
            add(&mut edge, name, &value);
        } else if around.is_none_or(|around| plain_colour(&said(around, name)) != value) {
            add(&mut about, name, &value);
        }
    }
    if own("opacity") != "1" {
        add(&mut about, "opacity", &own("opacity"));
    }
    let (scale, moved) = (own("scale"), own("transform"));
    let scale = if scale == "none" { String::new() } else { format!("scale({scale})") };
    let moved = scale + moved.strip_prefix("none").unwrap_or(&moved);
    // A pattern says it in words of its own.
    if !moved.is_empty() && name != "pattern" {
        add(&mut about, "transform", &moved);
    }

    let mut inside = String::new();
    let nodes = element.child_nodes();
    for node in (0..nodes.length()).filter_map(|n| nodes.get(n)) {
        match node.dyn_ref::<Element>() {
            Some(element) => copy(&mut inside, element, Some(&style), ""),
            None if node.node_type() == Node::TEXT_NODE => {
                inside.push_str(&escaped(&node.text_content().unwrap_or_default()));
            }
            None => {}
        }
    }
    if around.is_none() {
        add(&mut about, "xmlns", "http://www.w3.org/2000/svg");
        let size = element.get_attribute("viewBox").unwrap_or_default();
        for (name, value) in ["width", "height"].into_iter().zip(size.split(' ').skip(2)) {
            add(&mut about, name, value);
        }
        // Paper below everything: the drawing may end up on any ground.
        inside = format!("<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>{inside}{more}");
    }
    if is_edged {
        to.push_str(&format!("<text{about}{edge} aria-hidden=\"true\">{inside}</text>"));
        add(&mut about, "stroke", "none");
    }
    to.push_str(&format!("<{name}{about}>{inside}</{name}>"));
}
