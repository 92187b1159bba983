//! Parses the texts of the reference pages.

use super::inline;
use crate::{Lang, text::Text};

/// A definition has wrong markup, or a link to something that does not exist.
#[derive(Debug, thiserror::Error)]
#[error("{cause}, in `{text}`")]
pub struct DefinitionError {
    text: String,
    cause: String,
}

/// Parses the definition of a term or a setting, which has the inline markup of lessons.
///
/// # Errors
/// The markup is wrong.
pub fn parse_definition(text: &str, lang: Lang) -> Result<Text, DefinitionError> {
    inline::parse(text, lang.id())
        .map_err(|cause| DefinitionError { text: text.into(), cause: cause.to_string() })
}
