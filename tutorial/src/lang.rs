//! Which languages are there? The one list of them, for the page, the bundler, a class and the terminal.
//!
//! A new language is a line in the list and a folder `web/locales/<id>`. Whatever it does not say yet is said in
//! English: a message, a lesson, a situation, a step of a sheet, a speaker's note.

/// Makes [`Lang`] of the list, so that no second one can fall behind.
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
    // In files and addresses; in HTML; its own name; what stands between thousands; how it is written.
    En: "en", "en", "English", ",", Spaced;
    Zh: "zh", "zh-CN", "中文", "", Han;
}

/// How a language is written, as far as breaking a line has to know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Script {
    /// Blanks stand between words and between sentences.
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
    /// The language in which everything is said, and which stands in for what another one lacks.
    pub const FIRST: Self = Self::En;

    /// As addresses, storage and the names of files have it.
    #[must_use]
    pub const fn id(self) -> &'static str {
        ROWS[self as usize].id
    }

    /// As the `lang` attribute has it.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        ROWS[self as usize].tag
    }

    /// As its readers call it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        ROWS[self as usize].name
    }

    /// What stands between the thousands of a large number.
    #[must_use]
    pub const fn thousands(self) -> &'static str {
        ROWS[self as usize].thousands
    }

    /// How it is written.
    #[must_use]
    pub const fn script(self) -> Script {
        ROWS[self as usize].script
    }

    /// Back from [`Lang::id`].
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
