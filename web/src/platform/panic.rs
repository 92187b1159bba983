//! Shows a card when the page panics, instead of leaving it frozen without explanation.

use slotscope_tutorial::{
    Lang,
    i18n::{Catalog, LOCALES},
};

/// Compiled in, because a panic may happen before the page's own messages are loaded.
static MESSAGES: Catalog = Catalog::new(&LOCALES, "page-failure");

/// Installs the panic hook. The module stops after a panic, but the page stays readable.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        let details = info.to_string();
        web_sys::console::error_1(&details.as_str().into());
        show_card(&details);
    }));
}

/// The model cannot be asked for the reader's language here, so the card has all languages.
fn show_card(details: &str) -> Option<()> {
    let document = super::document()?;
    let card = document.create_element("section").ok()?;
    for (name, value) in [("class", "panic"), ("role", "alert"), ("data-testid", "panic-card")] {
        card.set_attribute(name, value).ok()?;
    }
    let append = |tag: &str, text: &str| {
        let element = document.create_element(tag).ok()?;
        element.set_text_content(Some(text));
        card.append_child(&element).ok().map(|_| element)
    };
    let translations = |id| Lang::ALL.map(|lang| MESSAGES.text(lang, id));
    append("h2", &translations("panic-title").join(" · "))?;
    append("p", &translations("panic-advice").join(" / "))?;
    append("pre", details)?;
    append("a", &translations("panic-reload").join(" · "))?.set_attribute("href", "").ok()?;
    document.body()?.append_child(&card).ok().map(drop)
}
