//! Teaching a class: the protocol between `slotscope class` and its pages, lesson plans, and speaker's notes.

pub mod notes;
pub mod plans;
pub mod protocol;

use crate::i18n::{Catalog, LOCALES};

/// The messages of the class pages.
pub static MESSAGES: Catalog = Catalog::new(&LOCALES, "class");
