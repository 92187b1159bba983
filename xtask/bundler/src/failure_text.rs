//! Writes the text for browsers that cannot run the page into `index.html`.
//!
//! Without JavaScript no language can be selected, so all of them are included.

use std::{fs, path::Path};

use anyhow::{Result, ensure};
use slotscope_tutorial::{
    Lang,
    i18n::{Catalog, LOCALES},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "page-failure");

const PLACEHOLDER: &str = "<!-- STARTUP_MESSAGES -->";
const SERVER_COMMAND: &str = "python3 -m http.server";

/// Replaces the placeholder in the page at `path`.
pub fn insert(path: &Path) -> Result<()> {
    let page = fs::read_to_string(path)?;
    ensure!(page.contains(PLACEHOLDER), "{} has no {PLACEHOLDER}", path.display());
    Ok(fs::write(path, page.replace(PLACEHOLDER, &Lang::ALL.map(section).join("\n")))?)
}

fn section(lang: Lang) -> String {
    let html = |id: &str| {
        let text = MESSAGES.format(lang, id, &[("command", &SERVER_COMMAND)]);
        let escaped = text.replace('&', "&amp;").replace('<', "&lt;");
        escaped.replace(SERVER_COMMAND, &format!("<code>{SERVER_COMMAND}</code>"))
    };
    let reasons = ["script", "wasm", "file", "start"].map(|reason| {
        // A script reveals the reason that applies. If none runs, that is the reason.
        let hidden = if reason == "script" { "" } else { " hidden" };
        format!(r#"<b data-why="{reason}"{hidden}>{}</b>"#, html(&format!("cannot-start.{reason}")))
    });
    format!(
        r#"<div lang="{}"><p>{}</p><p>{}</p></div>"#,
        lang.tag(),
        html("intro"),
        reasons.concat()
    )
}
