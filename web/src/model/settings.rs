//! Settings that come from the reader, the URL or the browser.

use slotscope_core::config::Version;

use super::Cmd;
use crate::{i18n::Lang, scene::Device};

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
    /// The name in attributes and in storage.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The inverse of [`Theme::id`].
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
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
    /// Projector mode (large type and thick lines) was requested; see [`Settings::is_projected`].
    pub projector: bool,
    /// The page is embedded in an article or a slide, and shows only the essentials.
    pub embedded: bool,
    /// A class page controls this page.
    pub in_class: bool,
    /// The reader asked for less motion.
    pub reduced_motion: bool,
    /// The window is that of a phone or a small tablet.
    pub narrow: bool,
    /// The width and height of the stage in CSS pixels, once it has been measured.
    pub stage_size: Option<(u16, u16)>,
    /// The timeline has a lane for each server.
    pub lanes: bool,
    /// The version that the reader runs, if they have chosen one.
    pub reader_version: Option<Version>,
}

impl Settings {
    /// Switches the theme, and returns the command that stores it.
    pub(super) fn toggle_theme(&mut self) -> Cmd {
        self.theme = match self.theme {
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Light,
        };
        Cmd::Store("theme".into(), self.theme.id().into())
    }

    /// Whether projector mode is in effect. It is not on a phone, where the text would cover the
    /// servers.
    #[must_use]
    pub const fn is_projected(&self) -> bool {
        self.projector && !self.narrow
    }

    /// What the stage is shown on.
    #[must_use]
    pub const fn device(&self) -> Device {
        match (self.is_projected(), self.narrow) {
            (true, _) => Device::Projector,
            (false, true) => Device::Phone,
            (false, false) => Device::Desk,
        }
    }
}
