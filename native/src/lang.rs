//! In which language does the terminal speak?
//!
//! In any of the course's list. What stands in files follows it; the few sentences of the program itself
//! are written in English and Chinese.

use std::{cell::Cell, env, sync::LazyLock};

use clap::{ValueEnum, builder::PossibleValue};
use slotscope_tutorial::Lang as Listed;

use crate::platform;

/// A language, as `--lang` takes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Lang(Listed);

thread_local! {
    /// Commands share many sentences, and only some commands speak both languages throughout: these say so.
    static SPOKEN: Cell<Lang> = const { Cell::new(Lang::En) };
}

/// As `format!`, in the language that the command speaks: `worded!("{port} runs", "{port} 运行中")`.
macro_rules! worded {
    ($en:literal, $zh:literal $(,)?) => {
        $crate::lang::Lang::spoken().pick(format!($en), format!($zh))
    };
}
pub(crate) use worded;

impl ValueEnum for Lang {
    fn value_variants<'a>() -> &'a [Self] {
        static ALL: LazyLock<Vec<Lang>> = LazyLock::new(|| Listed::ALL.map(Lang).into());
        &ALL
    }

    fn to_possible_value(&self) -> Option<PossibleValue> {
        Some(PossibleValue::new(self.tag()))
    }
}

#[expect(non_upper_case_globals, reason = "named as in the list")]
impl Lang {
    pub(crate) const En: Self = Self(Listed::En);
    pub(crate) const Zh: Self = Self(Listed::Zh);

    /// What the terminal is set to, or else the desktop; English if that is not in the list.
    pub(crate) fn here() -> Self {
        let set = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter();
        let said = set.filter_map(|name| env::var(name).ok()).find(|value| !value.is_empty());
        Self::of(&said.or_else(platform::system_language).unwrap_or_default())
    }

    /// That of a tag such as `zh_CN.UTF-8`; English if it is not in the list.
    pub(crate) fn of(tag: &str) -> Self {
        Self(Listed::of_tag(tag).unwrap_or_default())
    }

    /// As the course has it.
    pub(crate) const fn listed(self) -> Listed {
        self.0
    }

    /// From now on the command speaks this one.
    pub(crate) fn speak(self) {
        SPOKEN.set(self);
    }

    /// The one that it speaks; English unless it has chosen.
    pub(crate) fn spoken() -> Self {
        SPOKEN.get()
    }

    /// As the names and rows of files have it.
    pub(crate) const fn tag(self) -> &'static str {
        self.0.id()
    }

    /// A sentence of the program itself in this language, else in English.
    pub(crate) fn pick<T>(self, en: T, zh: T) -> T {
        if self == Self::Zh { zh } else { en }
    }
}
