//! The language of terminal output, and the [`t!`] macro for translated messages.

use std::{cell::Cell, env, sync::LazyLock};

use clap::{ValueEnum, builder::PossibleValue};
use include_dir::{Dir, include_dir};
use slotscope_tutorial::{self as tutorial, i18n::Catalog};

use crate::platform;

static LOCALES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/locales");

/// The messages in `locales/<language>/cli/*.ftl`. Use them through [`t!`].
pub(crate) static MESSAGES: Catalog = Catalog::new(&LOCALES, "cli");

/// A language, as `--lang` takes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Lang(tutorial::Lang);

thread_local! {
    /// English until a command opts in. Commands share messages, and a partly translated command
    /// would mix languages.
    static CURRENT: Cell<Lang> = const { Cell::new(Lang::En) };
}

/// Formats a translated message: `t!("id", name = value)` in the current language, or
/// `t!(lang, "id", name = value)` in the given one. A bare `name` is short for `name = name`.
///
/// The id must be a literal, so that tests can check every call against the catalog.
macro_rules! t {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($id:literal $($args:tt)*) => {
        $crate::lang::t!($crate::lang::Lang::current(), $id $($args)*)
    };
    ($lang:expr, $id:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::lang::MESSAGES.format(
            $lang.into(),
            $id,
            &[$((stringify!($name), &$crate::lang::t!(@value $name $($value)?))),*],
        )
    };
}
pub(crate) use t;

impl From<Lang> for tutorial::Lang {
    fn from(lang: Lang) -> Self {
        lang.0
    }
}

impl ValueEnum for Lang {
    fn value_variants<'a>() -> &'a [Self] {
        static ALL: LazyLock<Vec<Lang>> = LazyLock::new(|| tutorial::Lang::ALL.map(Lang).into());
        &ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.id()))
    }
}

#[expect(non_upper_case_globals, reason = "named like the variants that they wrap")]
impl Lang {
    pub(crate) const En: Self = Self(tutorial::Lang::En);
    #[cfg(test)]
    pub(crate) const Zh: Self = Self(tutorial::Lang::Zh);

    /// The language of the terminal, or else of the desktop. Falls back to English.
    pub(crate) fn detect() -> Self {
        let variables = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter();
        let locale =
            variables.filter_map(|name| env::var(name).ok()).find(|value| !value.is_empty());
        Self::from_tag(&locale.or_else(platform::system_language).unwrap_or_default())
    }

    /// The language of a tag such as `zh_CN.UTF-8`. Falls back to English.
    pub(crate) fn from_tag(tag: &str) -> Self {
        Self(tutorial::Lang::of_tag(tag).unwrap_or_default())
    }

    /// The same language as the tutorial crate's type.
    pub(crate) const fn to_tutorial(self) -> tutorial::Lang {
        self.0
    }

    /// Makes this the language of [`t!`] on this thread.
    pub(crate) fn set_current(self) {
        CURRENT.set(self);
    }

    /// The language of [`t!`] on this thread.
    pub(crate) fn current() -> Self {
        CURRENT.get()
    }

    /// The id that file names use, such as `en`.
    pub(crate) const fn id(self) -> &'static str {
        self.0.id()
    }
}

#[cfg(test)]
mod tests;
