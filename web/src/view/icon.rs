//! The small line icons of the site.

use yew::prelude::*;

/// An icon. It is decorative: its control needs a label.
#[derive(Clone, Copy, Debug)]
pub enum Icon {
    /// A magnifying glass.
    Search,
    /// An arrow out of a box.
    Share,
    /// Three dots.
    More,
    /// Three lines.
    Menu,
    /// An arrow to the right.
    Next,
    /// A chevron that points down.
    Expand,
    /// Two sheets.
    Copy,
    /// A cross.
    Close,
    /// A tick.
    Check,
    /// An arrow that turns back.
    Retry,
}

impl Icon {
    /// Renders it in the colour of the text.
    pub fn view(self) -> Html {
        let d = match self {
            Self::Search => "M11.75 7a4.75 4.75 0 1 1-9.5 0 4.75 4.75 0 0 1 9.5 0M10.5 10.5 14 14",
            Self::Share => "M8 10V2M5 4.7 8 2l3 2.7M3 8.5V12a2 2 0 0 0 2 2h6a2 2 0 0 0 2-2V8.5",
            Self::More => "M3 7.5v1h-1v-1zM8.5 7.5v1h-1v-1zM14 7.5v1h-1v-1z",
            Self::Menu => "M2 4h12M2 8h12M2 12h12",
            Self::Next => "M3 8h10M9 4l4 4-4 4",
            Self::Retry => "M2.5 2.5V6H6M2.9 6a5.5 5.5 0 1 1-.3 3",
            Self::Check => "m3 8.5 3.5 3.5L13 4.5",
            Self::Copy => "M5.5 5.5H14V14H5.5zM10.5 3V2H2v8.5h1",
            Self::Close => "m4 4 8 8M12 4l-8 8",
            Self::Expand => "m4 6 4 4 4-4",
        };
        html! { <svg class="site-icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
    }
}
