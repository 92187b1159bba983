//! The address of the class as a QR code.

use anyhow::Context as _;
use qrcodegen::{QrCode, QrCodeEcc};

/// Around the picture there is nothing, or phones do not find it.
const MARGIN: i32 = 2;

pub(super) fn drawn(link: &str) -> anyhow::Result<QrCode> {
    QrCode::encode_text(link, QrCodeEcc::Medium).context("the address is too long for a picture")
}

/// For the page: the dark squares, as the path of an SVG.
pub(super) fn path(picture: &QrCode) -> String {
    let size = picture.size();
    let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    dark.filter(|(x, y)| picture.get_module(*x, *y))
        .map(|(x, y)| format!("M{x} {y}h1v1h-1z"))
        .collect()
}

/// For a terminal, dark on light whatever its colours are; a character is two squares high.
pub(super) fn printed(picture: &QrCode) -> String {
    let edge = picture.size() + MARGIN;
    let mut text = String::new();
    for y in (-MARGIN..edge).step_by(2) {
        text.push_str("\x1b[97;40m");
        for x in -MARGIN..edge {
            // Outside of the picture all is light.
            text.push(match (picture.get_module(x, y), picture.get_module(x, y + 1)) {
                (false, false) => '█',
                (false, true) => '▀',
                (true, false) => '▄',
                (true, true) => ' ',
            });
        }
        text.push_str("\x1b[0m\n");
    }
    text
}
