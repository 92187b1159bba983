//! The messages about an incident.

use std::fmt::Display;

use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
};

static CATALOG: Catalog = Catalog::new(&LOCALES, "incident");

/// The message with this id.
pub(super) fn say(lang: &str, id: &str, values: &[(&str, &str)]) -> String {
    let args: Vec<_> = values.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
    CATALOG.format(Lang::of_id(lang).unwrap_or_default(), id, &args)
}
