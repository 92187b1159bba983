//! The list of languages, for the page, the bundler, a class and the terminal.
//!
//! A new language is one line here, and the files that `docs/translating.md` lists. Missing text is
//! shown in English.

/// Defines [`Lang`] and its table from one list.
macro_rules! languages {
    ($($lang:ident: $id:literal, $tag:literal, $name:literal, $thousands:literal, $script:ident;)+) => {
        /// A language that a learner can read.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
        pub enum Lang {
            $(#[doc = $name] $lang,)+
        }

        impl Lang {
            /// All of them, English first.
            pub const ALL: [Self; [$($id),+].len()] = [$(Self::$lang),+];
        }

        const ROWS: &[Row] = &[$(
            Row { id: $id, tag: $tag, name: $name, thousands: $thousands, script: Script::$script },
        )+];
    };
}

languages! {
    // Id in files and URLs, HTML tag, native name, thousands separator, script.
    En: "en", "en", "English", ",", Spaced;
    Zh: "zh", "zh-CN", "中文", "", Han;
}

/// How a language is written, as far as breaking a line has to know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Script {
    /// Spaces separate words and sentences.
    Spaced,
    /// Chinese characters without blanks: a dictionary has to tell where words end.
    Han,
}

struct Row {
    id: &'static str,
    tag: &'static str,
    name: &'static str,
    thousands: &'static str,
    script: Script,
}

impl Default for Lang {
    fn default() -> Self {
        Self::FIRST
    }
}

impl Lang {
    /// The fallback language, which has every message.
    pub const FIRST: Self = Self::En;

    /// The id in URLs, storage and file names.
    #[must_use]
    pub const fn id(self) -> &'static str {
        ROWS[self as usize].id
    }

    /// The value of the HTML `lang` attribute.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        ROWS[self as usize].tag
    }

    /// The value of `hreflang`. Simplified Chinese is offered to its readers in every region.
    #[must_use]
    pub fn hreflang(self) -> &'static str {
        if self == Self::Zh { "zh-Hans" } else { self.tag() }
    }

    /// The native name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ROWS[self as usize].name
    }

    /// The thousands separator.
    #[must_use]
    pub const fn thousands(self) -> &'static str {
        ROWS[self as usize].thousands
    }

    /// How it is written.
    #[must_use]
    pub const fn script(self) -> Script {
        ROWS[self as usize].script
    }

    /// The language with this [`Lang::id`].
    #[must_use]
    pub fn of_id(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lang| lang.id() == id)
    }

    /// The language of a tag such as `zh-TW` or `en_GB.UTF-8`; `None` for one that is not in the list.
    #[must_use]
    pub fn of_tag(tag: &str) -> Option<Self> {
        let language = tag.split(['-', '_', '.']).next().unwrap_or("");
        Self::ALL.into_iter().find(|lang| lang.id().eq_ignore_ascii_case(language))
    }
}
