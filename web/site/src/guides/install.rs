//! The page that says how to install the program, and what was tried on which system.

use yew::Html;

use super::{button, definitions, guide, paragraph, section, terminal};
use crate::{Site, StaticPage};

const PATH: &str = "install/";

const COMMANDS: [(&str, &str); 5] = [
    ("slotscope lab", "install-use-lab"),
    ("slotscope create-cluster start", "install-use-cluster"),
    ("slotscope explain FILE", "install-use-explain"),
    ("slotscope drill", "install-use-drill"),
    ("slotscope class", "install-use-class"),
];
const BUILD_ERRORS: [(&str, &str); 3] = [
    ("linker … not found", "install-error-linker"),
    ("failed to download", "install-error-download"),
    ("… requires rustc …", "install-error-rustc"),
];
const PLATFORMS: [(&str, &str); 3] = [
    ("Linux, x86-64", "install-linux"),
    ("Windows", "install-windows"),
    ("macOS", "install-macos"),
];

pub(super) fn page(site: &Site) -> StaticPage {
    let p = |id| paragraph(site, id);
    let source = [
        p("install-source-needs"),
        terminal("cargo install --locked --path native\nslotscope lab"),
        p("install-source-given"),
        repository_button(site),
    ];
    let commands = [definitions(site, &COMMANDS), p("install-use-limit")];
    let browser = [
        p("install-browser-text"),
        button(site, site.links(PATH).page("learn/"), "install-open-course"),
    ];
    let sections = [
        section(site, "source", "install-source", &source),
        section(site, "commands", "install-use", &commands),
        section(site, "errors", "install-errors", &[definitions(site, &BUILD_ERRORS)]),
        section(site, "platforms", "install-platforms", &[definitions(site, &PLATFORMS)]),
        section(site, "browser", "install-browser", &browser),
    ];
    guide(site, PATH, "install-title", "install-lead", &sections)
}

/// A link to the source code, if `Cargo.toml` has its address.
fn repository_button(site: &Site) -> Html {
    match env!("CARGO_PKG_REPOSITORY") {
        "" => Html::default(),
        url => button(site, url, "install-get-source"),
    }
}
