//! Reads the reader's settings from the URL, the storage and the browser, in that order.

use crate::{
    i18n::Lang,
    model::{Query, READER_VERSION_KEY, Settings, Theme, parse_reader_version},
    platform::{self, location},
};

pub(super) fn settings() -> Settings {
    let search = platform::query();
    let query = Query(&search);
    let stored = platform::load("lang");
    let lang = query
        .value("lang")
        .and_then(Lang::of_tag)
        .or_else(location::language)
        .or_else(|| stored.as_deref().and_then(Lang::of_tag))
        .or_else(|| platform::languages().iter().find_map(|l| Lang::of_tag(l)))
        .unwrap_or_default();
    let projector = query.value("profile") == Some("projector");
    let stored = platform::load("theme");
    let dark = platform::matches_media("(prefers-color-scheme: dark)");
    let theme = query
        .value("theme")
        .and_then(Theme::from_id)
        .or_else(|| stored.as_deref().and_then(Theme::from_id))
        .unwrap_or(if dark { Theme::Dark } else { Theme::Light });
    let still = query.value("motion") == Some("reduced")
        || platform::matches_media("(prefers-reduced-motion: reduce)");
    Settings {
        lang,
        // A projector needs the contrast of the light theme.
        theme: if projector { Theme::Light } else { theme },
        projector,
        embedded: location::is_embedded(),
        in_class: platform::iframe::class_window().is_some(),
        narrow: platform::is_narrow(),
        reduced_motion: still,
        reader_version: platform::load(READER_VERSION_KEY)
            .as_deref()
            .and_then(parse_reader_version),
        ..Settings::default()
    }
}
