//! Exports the stage as an SVG file.
//!
//! A standalone file has no style sheets, so the computed style of each element is written into its
//! attributes. The export always uses the light theme.

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, Node};

use crate::scene::pen::{escape_xml, plain_colour};

/// Attributes that are copied unchanged. None of them refers to anything outside the file.
const GEOMETRY_ATTRIBUTES: [&str; 16] = [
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

/// Inherited properties, which are written only where they differ from the parent's.
const INHERITED_PROPERTIES: [&str; 11] = [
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

/// The stage as SVG, with `overlay` drawn on top of it.
pub fn stage_svg(overlay: &str) -> Option<String> {
    let document = super::document()?;
    let stage = document.query_selector("[data-testid=stage] svg").ok()??;
    let html = document.document_element()?;
    let original = ["data-theme", "data-motion"].map(|name| html.get_attribute(name));
    let set = |name: &str, value: Option<&str>| {
        html.set_attribute(name, value.unwrap_or_default()).unwrap_or(());
    };
    // Without transitions the colours change immediately. The browser does not paint until they
    // have been restored.
    set("data-motion", Some("reduced"));
    set("data-theme", Some("light"));
    let mut svg = String::new();
    write_element(&mut svg, &stage, None, overlay);
    set("data-theme", original[0].as_deref());
    // Force a style recalculation, so that the old colours are back before transitions are.
    drop(style(&stage).map(|style| style.get_property_value("fill")));
    set("data-motion", original[1].as_deref());
    Some(svg)
}

fn style(element: &Element) -> Option<CssStyleDeclaration> {
    super::window()?.get_computed_style(element).ok()?
}

/// Serializes an element and its descendants. `parent` is the style of its parent.
fn write_element(
    out: &mut String,
    element: &Element,
    parent: Option<&CssStyleDeclaration>,
    overlay: &str,
) {
    let Some(style) = style(element) else { return };
    let property =
        |of: &CssStyleDeclaration, name: &str| of.get_property_value(name).unwrap_or_default();
    let own = |name: &str| property(&style, name);
    if own("display") == "none" || own("visibility") == "hidden" {
        return;
    }
    let name = element.tag_name();
    // Some text has a white outline that hides the lines behind it. Not every viewer supports
    // `paint-order`, so the outline becomes a separate element.
    let has_outline =
        name == "text" && own("paint-order").starts_with("stroke") && own("stroke") != "none";
    let (mut attributes, mut outline) = (String::new(), String::new());
    let add = |out: &mut String, name: &str, value: &str| {
        out.push_str(&format!(" {name}=\"{}\"", escape_xml(value)));
    };
    for name in GEOMETRY_ATTRIBUTES {
        if let Some(value) = element.get_attribute(name) {
            add(&mut attributes, name, &value);
        }
    }
    for name in INHERITED_PROPERTIES {
        let value = plain_colour(&own(name));
        if has_outline && name.starts_with("stroke") {
            add(&mut outline, name, &value);
        } else if parent.is_none_or(|parent| plain_colour(&property(parent, name)) != value) {
            add(&mut attributes, name, &value);
        }
    }
    if own("opacity") != "1" {
        add(&mut attributes, "opacity", &own("opacity"));
    }
    let (scale, transform) = (own("scale"), own("transform"));
    let scale = if scale == "none" { String::new() } else { format!("scale({scale})") };
    let transform = scale + transform.strip_prefix("none").unwrap_or(&transform);
    // A pattern has `patternTransform` instead.
    if !transform.is_empty() && name != "pattern" {
        add(&mut attributes, "transform", &transform);
    }

    let mut children = String::new();
    let nodes = element.child_nodes();
    for node in (0..nodes.length()).filter_map(|n| nodes.get(n)) {
        match node.dyn_ref::<Element>() {
            Some(element) => write_element(&mut children, element, Some(&style), ""),
            None if node.node_type() == Node::TEXT_NODE => {
                children.push_str(&escape_xml(&node.text_content().unwrap_or_default()));
            }
            None => {}
        }
    }
    if parent.is_none() {
        add(&mut attributes, "xmlns", "http://www.w3.org/2000/svg");
        let size = element.get_attribute("viewBox").unwrap_or_default();
        for (name, value) in ["width", "height"].into_iter().zip(size.split(' ').skip(2)) {
            add(&mut attributes, name, value);
        }
        // Add a white background, because the file may be shown on any colour.
        children =
            format!("<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>{children}{overlay}");
    }
    if has_outline {
        out.push_str(&format!("<text{attributes}{outline} aria-hidden=\"true\">{children}</text>"));
        add(&mut attributes, "stroke", "none");
    }
    out.push_str(&format!("<{name}{attributes}>{children}</{name}>"));
}
