//! Style rules that Chromium accepts, and that do nothing in another supported browser.

use super::{assert_none, files};

/// A feature, and what has to be beside it.
const FALLBACKS: [(&str, &str); 5] = [
    (" user-select:", "-webkit-user-select:"),
    (" backdrop-filter:", "-webkit-backdrop-filter:"),
    (" box-decoration-break:", "-webkit-box-decoration-break:"),
    ("text-decoration: underline ", "text-decoration-line:"),
    (":popover-open", r".\:popover-open"),
];

#[test]
fn styles_have_their_fallbacks_for_safari() {
    let mut found = Vec::new();
    for file in files(".css") {
        for (line, number) in file.text.lines().zip(1..) {
            for (feature, fallback) in FALLBACKS {
                if line.contains(feature) && !line.contains(fallback) {
                    found.push(format!("{}:{number}: {fallback}", file.path));
                }
            }
        }
    }
    assert_none("missing beside the standard form", &found);
}
