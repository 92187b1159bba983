//! What a reader set, or their browser says for them.

use slotscope_core::config::Version;

use crate::{
    i18n::Lang,
    scene::{
        layout::{DESK, FLAT, Frame, LAB, LAB_PHONE, LAB_WALL, PHONE, PROJECTOR},
        sentinels::{self, Pair},
    },
};

/// Light or dark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on white.
    #[default]
    Light,
    /// Light text on near-black.
    Dark,
}

impl Theme {
    /// As attributes and storage have it.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// Back from [`Theme::id`].
    #[must_use]
    pub fn of_id(id: &str) -> Option<Self> {
        [Self::Light, Self::Dark].into_iter().find(|t| t.id() == id)
    }
}

/// Settings of the reader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    /// The language.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// Large type and thick lines were asked for, for a wall; see [`Settings::on_wall`].
    pub projector: bool,
    /// The lab stands in a frame of an article or a slide, and shows no more than has to be there.
    pub excerpt: bool,
    /// The reader asked for less motion.
    pub still: bool,
    /// The window is that of a phone or a small tablet.
    pub narrow: bool,
    /// A lane for each server stands above the line of time.
    pub lanes: bool,
    /// What the reader's own servers are, if that was said.
    pub servers: Option<Version>,
}

impl Settings {
    /// Whether the page looks as it does on a wall: not in the window of a phone, where the words would
    /// lie on the servers.
    #[must_use]
    pub const fn on_wall(&self) -> bool {
        self.projector && !self.narrow
    }

    /// The measures of the lab's stage: time lies below it.
    #[must_use]
    pub const fn lab_frame(&self) -> &'static Frame {
        match (self.on_wall(), self.narrow) {
            (true, _) => &LAB_WALL,
            (false, true) => &LAB_PHONE,
            (false, false) => &LAB,
        }
    }

    /// The measures where two systems stand beside each other.
    #[must_use]
    pub const fn pair(&self) -> &'static Pair {
        match (self.on_wall(), self.narrow) {
            (true, _) => &sentinels::PROJECTOR,
            (false, true) => &sentinels::PHONE,
            (false, false) => &sentinels::DESK,
        }
    }

    /// The measures of the stage in this window. Without servers a phone's is flat.
    #[must_use]
    pub const fn frame(&self, has_servers: bool) -> &'static Frame {
        match (self.on_wall(), self.narrow) {
            (true, _) => &PROJECTOR,
            (false, true) if has_servers => &PHONE,
            (false, true) => &FLAT,
            (false, false) => &DESK,
        }
    }
}
