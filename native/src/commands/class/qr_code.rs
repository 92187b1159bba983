//! The address of the class as a QR code.

use anyhow::Context as _;
use qrcodegen::{QrCode, QrCodeEcc};

/// Phones need a blank margin to detect the code.
const QUIET_ZONE: i32 = 2;

pub(super) fn encode(link: &str) -> anyhow::Result<QrCode> {
    QrCode::encode_text(link, QrCodeEcc::Medium).context("the address is too long for a picture")
}

/// The dark modules as an SVG path.
pub(super) fn to_svg_path(qr: &QrCode) -> String {
    let size = qr.size();
    let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    dark.filter(|(x, y)| qr.get_module(*x, *y)).map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect()
}

/// Renders dark on light, whatever the terminal's colours are. A character is two modules high.
pub(super) fn to_terminal(qr: &QrCode) -> String {
    let edge = qr.size() + QUIET_ZONE;
    let mut text = String::new();
    for y in (-QUIET_ZONE..edge).step_by(2) {
        text.push_str("\x1b[97;40m");
        for x in -QUIET_ZONE..edge {
            // Modules outside the code are light.
            text.push(match (qr.get_module(x, y), qr.get_module(x, y + 1)) {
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
