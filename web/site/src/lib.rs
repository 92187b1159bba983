//! Renders every page of the site to static HTML, with Yew and from the same sources as the live page.
//!
//! Each module of pages turns the content of one language into `StaticPage`s; `document` adds the head, the
//! navigation bar and the scripts. The bundler calls [`build`].

mod answers;
#[cfg(feature = "cards")]
mod cards;
mod document;
mod guides;
mod highlight;
mod lessons;
mod live;
mod not_found;
mod output;
mod page;
mod reference;
mod search;
mod sitemap;
mod start;
mod text;

pub use output::{Options, Output, build};
pub use page::BUILD_PLACEHOLDER;
use page::{Site, StaticPage};
