//! Keeps the browser's address and the document in step with the model.

use yew::Context;

use super::{App, Event};
use crate::{
    model::{Msg, Route, ShareContent, ShareScope},
    platform::{self, location},
    view::{files, start},
};

/// The page as it was rendered at build time. It shows until the live page has its data.
const PRERENDERED: &str = "#prerendered";

impl App {
    /// Goes to a route, with a new history entry.
    pub(super) fn navigate(&self, ctx: &Context<Self>, fragment: String) {
        let current = location::route_fragment();
        if current == fragment {
            return;
        }
        // The URL of a situation redirects to the Lab. In the history, it would trap the Back button.
        if !current.starts_with("#/situations/") {
            location::push(&self.links, &fragment);
        }
        ctx.link().send_message(Event::Page(Msg::UrlChanged(fragment)));
    }

    /// Makes the address follow the screens of a lesson, and the title follow the page.
    pub(super) fn sync_address(&mut self) {
        if !self.page.is_loaded() || self.page.lesson.transition.is_some() {
            return;
        }
        let position = self.page.position();
        if self.synced_position.as_ref() != Some(&position) {
            if matches!(position, Route::Lesson { .. }) && !self.links.uses_fragments {
                location::replace(&self.links, &position.fragment());
            }
            self.synced_position = Some(position);
        }
        platform::set_title(&format!("{} · Slotscope", self.page.title(&self.messages)));
    }

    /// Shows the live page instead of the prerendered one, and carries out a press that came too early for it.
    pub(super) fn replace_prerendered(&self, ctx: &Context<Self>) {
        // A button that is replaced while it is held down gets no click.
        if !self.page.is_loaded() || platform::exists("#prerendered [data-early-press]:active") {
            return;
        }
        let was_pressed = platform::exists("#prerendered [data-early-press=pressed]");
        platform::remove(PRERENDERED);
        if was_pressed && start::is_hero(&self.page) {
            ctx.link().send_message(Event::Page(start::press(&self.page)));
        }
    }

    /// Fills the share menu for what is on the screen.
    pub(super) fn prepare_share(&mut self) {
        let route = self.page.shared_route();
        self.page.share = ShareContent {
            link: Some(self.links.page(&route.url())),
            embed: route.embed_url().map(|url| self.links.page(&url)),
            picture: files::picture(&self.page, &self.messages),
            reveals_addresses: matches!(route, Route::Lab { .. })
                && self.page.reveals_addresses(ShareScope::Run),
        };
    }
}
