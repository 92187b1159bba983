//! SVG elements with whole-number coordinates. Their classes are in `diagram.css`.

use yew::prelude::*;

/// A position or a size, as `(x, y)`.
pub type Point = (i32, i32);

/// Converts a count for use in coordinates.
#[must_use]
pub fn count(n: usize) -> i32 {
    i32::try_from(n).unwrap_or(i32::MAX)
}

/// An `<svg>` element. Without a text alternative, it is decorative.
pub fn image((width, height): Point, alternative: Option<String>, content: Html) -> Html {
    let role = alternative.is_some().then_some("img");
    html! {
        <svg
            class="diagram-image" viewBox={format!("0 0 {width} {height}")} {role}
            aria-hidden={role.is_none().then_some("true")} aria-label={alternative}
        >
            { content }
        </svg>
    }
}

/// Moves `content` by an offset.
pub fn translate((x, y): Point, content: Html) -> Html {
    html! { <g transform={format!("translate({x} {y})")}>{ content }</g> }
}

/// One line of text, positioned by its baseline.
pub fn text(class: impl Into<Classes>, (x, y): Point, text: impl Into<String>) -> Html {
    let (class, text): (Classes, String) = (class.into(), text.into());
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ text }</text> }
}

/// A path.
pub fn path(class: &'static str, d: impl Into<AttrValue>) -> Html {
    let d: AttrValue = d.into();
    html! { <path {class} {d} /> }
}

/// Straight lines through `points`.
pub fn polyline(class: &'static str, points: &[Point]) -> Html {
    let points: Vec<_> = points.iter().map(|(x, y)| format!("{x} {y}")).collect();
    path(class, format!("M{}", points.join("L")))
}

/// A circle.
pub fn circle(class: &'static str, (x, y): Point, radius: i32) -> Html {
    html! { <circle {class} cx={x.to_string()} cy={y.to_string()} r={radius.to_string()} /> }
}

/// A rectangle with rounded corners, positioned by its top left corner.
pub fn rect(class: &'static str, corner: Point, size: Point, radius: i32) -> Html {
    let [x, y, width, height, rx] =
        [corner.0, corner.1, size.0, size.1, radius].map(|n| n.to_string());
    html! { <rect {class} {x} {y} {width} {height} {rx} /> }
}
