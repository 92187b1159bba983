//! Draws `CRC16(key) mod 16384` for the keys in use: hashed part, checksum, slot and owner.

use slotscope_core::slot::{checksum, hashed_part, key_slot};
use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{ViewContext, ruler};
use crate::{scene::NodeGlyph, t};

/// The width of the figure, in its own units. It is scaled to the room that it gets.
const WIDTH: f64 = 520.0;
const SCALE_MAX: f64 = 1.3;
/// Below this scale, the text is too small to read.
const SCALE_MIN: f64 = 0.62;
const TITLE_HEIGHT: f64 = 52.0;
/// The distance between two steps of a single key.
const STEP_HEIGHT: f64 = 100.0;
/// The distance between two rows of the table.
const ROW_HEIGHT: f64 = 52.0;
const HEADER_HEIGHT: f64 = 24.0;
/// The centres of the table's columns: key, checksum, slot and owner.
const COLUMNS: [f64; 4] = [-132.0, 40.0, 124.0, 212.0];
/// Each of the three parts of a key is shortened to this many characters.
const PART_MAX: usize = 24;
/// The width of a character of the monospaced font, as a fraction of its size.
const CHARACTER_WIDTH: f64 = 0.6;

/// Draws the calculation step by step for one key, or as a table for several or on a low stage.
pub(super) fn slot_formula(cx: ViewContext<'_>) -> Html {
    let frame = &cx.run.scene.frame;
    let keys = ruler::marked_keys(cx);
    let (x, y, width, ruler_height) = frame.ruler;
    // The key markers are above the figure.
    let top = y + ruler_height + 3.8 * frame.font_size;
    let room = frame.floor - top;
    let arrows = if cx.page.staging.shows(&Layer::Owners) { 3.0 } else { 2.0 };
    let steps_height = TITLE_HEIGHT + arrows * STEP_HEIGHT + 56.0;
    let (body, height) = if keys.len() > 1 || room < steps_height * SCALE_MIN {
        let rows = f64::from(u32::try_from(keys.len().max(1)).unwrap_or(1));
        (table(cx, &keys), TITLE_HEIGHT + HEADER_HEIGHT + rows * ROW_HEIGHT)
    } else {
        (steps(cx, keys.first().map(String::as_str)), steps_height)
    };
    let scale = (width / WIDTH).min(room / height).min(SCALE_MAX);
    let (x, y) = (x + width / 2.0, top + (room - height * scale) / 3.0);
    html! {
        <g class="formula" data-testid="formula" transform={format!("translate({x:.1} {y:.1}) scale({scale:.3})")}>
            <text class="formula-title" y="26">{ "slot = CRC16(key) mod 16384" }</text>
            <g transform={format!("translate(0 {TITLE_HEIGHT})")}>{ body }</g>
        </g>
    }
}

/// Draws the steps from top to bottom. Without a key, they show the range of each value.
fn steps(cx: ViewContext<'_>, key: Option<&str>) -> Html {
    let w = cx.messages;
    let number = |value: Option<u16>, range: &'static str| match value {
        Some(value) => html! { <text class="formula-value" y="38">{ value }</text> },
        None => html! { <text class="figure-note" y="34">{ range }</text> },
    };
    let unknown = || number(None, "?");
    let slot = key.map(|key| key_slot(key.as_bytes()).get());
    let crc = key.map(|key| checksum(key.as_bytes()));
    let mut rows = vec![
        (None, t!(w, "formula-key"), key.map_or_else(unknown, |key| key_name(key, 28.0, 380.0))),
        (Some("CRC16".to_owned()), t!(w, "formula-checksum"), number(crc, "0–65535")),
        (Some("mod 16384".to_owned()), t!(w, "formula-slot"), number(slot, "0–16383")),
    ];
    if cx.page.staging.shows(&Layer::Owners) {
        let owner = slot.and_then(|slot| owner(cx, slot));
        let value = owner.map_or_else(unknown, |node| owner_badge(node, 0.0, 28.0));
        rows.push((Some(t!(w, "formula-look-up")), t!(w, "formula-owner"), value));
    }
    let rows = (0_u32..).zip(rows).map(|(index, (operation, name, value))| {
        html! {
            <g transform={format!("translate(0 {})", f64::from(index) * STEP_HEIGHT)}>
                if let Some(operation) = operation {
                    <path class="formula-arrow" d="M0-38v31m-7-8 7 8 7-8" />
                    <text class="formula-start figure-strong" x="20" y="-16">{ operation }</text>
                }
                { background(56.0) }
                <text class="formula-start figure-note" x={(18.0 - WIDTH / 2.0).to_string()} y="34">{ name }</text>
                { value }
            </g>
        }
    });
    html! { <g data-testid="formula-key" data-slot={slot.map(|slot| slot.to_string())}>{ for rows }</g> }
}

/// Draws a row for each key, with its steps from left to right.
fn table(cx: ViewContext<'_>, keys: &[String]) -> Html {
    let w = cx.messages;
    let mut titles = vec![t!(w, "formula-key"), "CRC16".to_owned(), t!(w, "formula-slot")];
    if cx.page.staging.shows(&Layer::Owners) {
        titles.push(t!(w, "formula-owner"));
    }
    let note = |x: f64, y: &'static str, text: &str| html! { <text class="figure-note" x={x.to_string()} {y}>{ text }</text> };
    let [key_x, checksum_x, slot_x, owner_x] = COLUMNS;
    let rows = (0_u32..).zip(keys).map(|(index, key)| {
        let slot = key_slot(key.as_bytes()).get();
        html! {
            <g data-testid="formula-key" data-slot={slot.to_string()} transform={format!("translate(0 {})", f64::from(index) * ROW_HEIGHT)}>
                { background(ROW_HEIGHT - 6.0) }
                <g transform={format!("translate({key_x} 0)")}>{ key_name(key, 23.0, 244.0) }</g>
                <text x={checksum_x.to_string()} y="30">{ checksum(key.as_bytes()) }</text>
                <text class="formula-slot" x={slot_x.to_string()} y="30">{ slot }</text>
                { for owner(cx, slot).map(|node| owner_badge(node, owner_x, 23.0)) }
            </g>
        }
    });
    html! {
        <g transform={format!("translate(0 {HEADER_HEIGHT})")}>
            { for titles.iter().zip(COLUMNS).map(|(title, x)| note(x, "-10", title)) }
            if keys.is_empty() {
                { background(ROW_HEIGHT - 6.0) }
                { for COLUMNS.iter().take(titles.len()).map(|x| note(*x, "30", "?")) }
            }
            { for rows }
        </g>
    }
}

fn background(height: f64) -> Html {
    html! { <rect class="figure-card" x={(-WIDTH / 2.0).to_string()} width={WIDTH.to_string()} height={height.to_string()} rx="12" /> }
}

/// The owner of a slot, once the lesson has introduced owners.
fn owner(cx: ViewContext<'_>, slot: u16) -> Option<&NodeGlyph> {
    let range = cx.run.scene.ruler.iter().find(|range| (range.from..=range.to).contains(&slot))?;
    cx.run.scene.node(range.owner?).filter(|_| cx.page.staging.shows(&Layer::Owners))
}

fn owner_badge(node: &NodeGlyph, x: f64, y: f64) -> Html {
    html! {
        <g class={classes!("formula-owner", ViewContext::shard_class(node.shard))} data-testid="formula-owner" transform={format!("translate({x} {y})")}>
            <rect x="-40" y="-17" width="80" height="34" rx="17" />
            <text y="7">{ node.port }</text>
        </g>
    }
}

/// Draws a key with its hashed part highlighted, centred on `y` and at most `room` wide.
fn key_name(key: &str, y: f64, room: f64) -> Html {
    let [before, hashed, after] = split_key(key).map(shorten);
    let [left, middle, right] = [&before, &hashed, &after].map(|part| width_in_em(part));
    let size = (room / (left + middle + right + 0.5)).min(22.0);
    let (centre, half) = ((left - right) * size / 2.0, (middle / 2.0 + 0.2) * size);
    let baseline = format!("{:.1}", y + size * 0.33);
    html! {
        <g class="formula-key" font-size={format!("{size:.1}")} transform={format!("translate({centre:.1} 0)")}>
            <rect x={format!("{:.1}", -half)} y={(y - 17.0).to_string()} width={format!("{:.1}", 2.0 * half)} height="34" rx="6" />
            <text class="formula-end" x={format!("{:.1}", -half - 1.0)} y={baseline.clone()}>{ before }</text>
            <text class="formula-hashed" data-testid="formula-hashed" y={baseline.clone()}>{ hashed }</text>
            <text class="formula-start" x={format!("{:.1}", half + 1.0)} y={baseline}>{ after }</text>
        </g>
    }
}

/// Splits a key into the text before its hashed part, that part, and the text after it.
fn split_key(key: &str) -> [&str; 3] {
    let length = hashed_part(key.as_bytes()).len();
    let start = key.find('{').filter(|_| length < key.len()).map_or(0, |brace| brace + 1);
    let (before, rest) = key.split_at(start);
    let (hashed, after) = rest.split_at(length);
    [before, hashed, after]
}

/// Leaves out the middle of a long text, so that braces at its ends stay visible.
fn shorten(text: &str) -> String {
    let (count, half) = (text.chars().count(), PART_MAX / 2);
    if count <= PART_MAX {
        return text.to_owned();
    }
    text.chars().take(half - 1).chain(['…']).chain(text.chars().skip(count - half)).collect()
}

/// Estimates the width of monospaced text. Chinese characters are square.
pub(super) fn width_in_em(text: &str) -> f64 {
    text.chars().map(|c| if c < '\u{2E80}' { CHARACTER_WIDTH } else { 1.0 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_highlighted_part_is_the_hashed_part() {
        assert_eq!(split_key("foo"), ["", "foo", ""]);
        assert_eq!(split_key("cart:{cart}:{b}"), ["cart:{", "cart", "}:{b}"]);
        assert_eq!(split_key("a{}{b}"), ["", "a{}{b}", ""]);
        assert_eq!(split_key("é{{ü}}"), ["é{", "{ü", "}}"]);
        assert_eq!(split_key("open{"), ["", "open{", ""]);
    }
}
