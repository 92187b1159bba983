//! The reader's position: what the address bar shows, and what a link to a lesson screen opens.

use slotscope_tutorial::{course, repairs};

use super::{Cmd, Page, Route};
use crate::{i18n::Messages, t};

impl Page {
    /// The route of what is on the screen. In a lesson, it names the screen.
    #[must_use]
    pub fn position(&self) -> Route {
        match (&self.route, self.lesson.screen()) {
            (Route::Lesson { id, .. }, Some(screen)) => {
                Route::Lesson { id: id.clone(), at: Some(screen.id.clone()) }
            }
            (route, _) => route.clone(),
        }
    }

    /// Whether the screen's data has arrived, or has failed to.
    #[must_use]
    pub const fn is_loaded(&self) -> bool {
        self.notice.is_some()
            || match self.route {
                Route::Start | Route::Lesson { .. } => self.lesson.player.is_some(),
                Route::Map => !self.course_map.is_empty(),
                Route::Situations { .. } => !self.situations.is_empty(),
                Route::Figure { .. } => false,
                Route::Lab { .. }
                | Route::Explain
                | Route::Repairs { .. }
                | Route::Attach
                | Route::Drills { .. } => true,
            }
    }

    /// The title of the window, without the site's name.
    #[must_use]
    pub fn title(&self, messages: &Messages) -> String {
        match (&self.route, &self.lesson.player) {
            (Route::Lesson { id, .. }, Some(player)) => {
                format!(
                    "{} · {}",
                    player.lesson().title,
                    t!(messages, "lesson-n", n = course::shown_number(id))
                )
            }
            (Route::Lesson { .. } | Route::Map, _) => t!(messages, "title-course"),
            (Route::Start, _) => t!(messages, "title-start"),
            (Route::Situations { .. }, _) => t!(messages, "title-situations"),
            (Route::Lab { .. } | Route::Figure { .. }, _) => t!(messages, "title-lab"),
            (Route::Explain, _) => t!(messages, "title-explain"),
            (Route::Repairs { id }, _) => id
                .as_ref()
                .and_then(|id| repairs::find(id, messages.lang()))
                .map_or_else(|| t!(messages, "title-repairs"), |procedure| procedure.title),
            (Route::Attach, _) => t!(messages, "attach"),
            (Route::Drills { .. }, _) => t!(messages, "text-drills-title"),
        }
    }

    /// Opens the position in a lesson's link. A screen that the reader has already reached is only shown again:
    /// a reload or a search result must not undo their progress.
    pub(super) fn open_position(&mut self, at: &str) -> Vec<Cmd> {
        let reached =
            self.lesson.player.as_ref().filter(|_| !self.settings.in_class).and_then(|player| {
                let screen = player.lesson().screen_index(at)?;
                player.stops().iter().rposition(|stop| stop.screen == screen)
            });
        let Some(stop) = reached else { return self.follow_teacher(at) };
        self.lesson.shown = stop;
        self.load_stop();
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use crate::model::{LessonMsg, Msg, tests::at_lesson};

    #[test]
    fn a_link_to_an_earlier_screen_keeps_the_progress() {
        let mut page = at_lesson("09", None);
        let first = page.position();
        page.update(Msg::UrlChanged("#/learn/09?at=votes".into()));
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
        assert_eq!(page.position().url(), "learn/failover/#votes");
        let progress = page.lesson.progress();
        assert_eq!(page.update(Msg::UrlChanged(first.fragment())), []);
        assert_eq!((page.position(), page.lesson.progress()), (first, progress));
    }
}
