//! The requests and events between this page and a class page (`web/class`) that embeds it.
//!
//! Each message has a type. How they travel, and from whom they are taken, is in `platform/iframe.rs`.

use slotscope_tutorial::{Press, StopContent};

use super::{Cmd, DrillMsg, Page, Route, ShareScope};
use crate::worker::drill::{Command, PASTED_OUTAGE_ID};

/// What the holder asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FrameRequest {
    /// The run on the stage, to hand it in.
    Run,
    /// This answer to the question on the screen.
    Answer(usize),
    /// This line, typed into the terminal of the drill on the screen.
    Line(String),
}

/// What the holder is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FrameEvent {
    /// The page is somewhere else now: the fragment that leads another one there.
    Place(String),
    /// The fragment that opens the run on the stage.
    Run(String),
    /// The run stays here: it would tell where the servers of somebody's own cluster are.
    Private,
}

impl Page {
    /// The fragment that leads another page to where this one is; none while its lesson is on its way.
    #[must_use]
    pub fn place(&self) -> Option<String> {
        if self.is_own_drill() {
            return Some(Route::Drills { id: None, run: None }.fragment());
        }
        let Route::Lesson { id, .. } = &self.route else { return Some(self.route.fragment()) };
        self.lesson.player.as_ref().filter(|player| player.lesson().id == *id)?;
        let at = Some(self.lesson.progress().written());
        Some(Route::Lesson { id: id.clone(), at }.fragment())
    }

    pub(super) fn wished(&mut self, wish: FrameRequest) -> Vec<Cmd> {
        match wish {
            FrameRequest::Line(line) => self.in_drill(DrillMsg::Command(Command::Line(line))),
            FrameRequest::Run if self.is_own_drill() => vec![Cmd::Tell(FrameEvent::Private)],
            FrameRequest::Run if matches!(self.route, Route::Drills { .. }) => {
                vec![Cmd::Tell(FrameEvent::Run(self.route.fragment()))]
            }
            FrameRequest::Run if self.tells_addresses(ShareScope::Run) => {
                vec![Cmd::Tell(FrameEvent::Private)]
            }
            FrameRequest::Run => {
                let run = Some(self.run.packed(ShareScope::Run));
                vec![Cmd::Tell(FrameEvent::Run(Route::Lab { run }.fragment()))]
            }
            // The question may have been answered while the message was on its way.
            FrameRequest::Answer(choice) if self.offers(choice) => {
                self.press(&Press::Answer(choice))
            }
            FrameRequest::Answer(_) => Vec::new(),
        }
    }

    /// Whether the address may hold what somebody has pasted of their own cluster.
    fn is_own_drill(&self) -> bool {
        matches!(&self.route, Route::Drills { id: Some(id), .. } if id == PASTED_OUTAGE_ID)
    }

    /// Whether a question with such an answer is on the screen.
    fn offers(&self, choice: usize) -> bool {
        let Some(StopContent::Asked(quiz)) = self.lesson.stop().map(|stop| stop.face) else {
            return false;
        };
        let quiz = self.lesson.screen().and_then(|screen| screen.quizzes.get(quiz));
        self.route.is_told() && quiz.is_some_and(|quiz| choice < quiz.choices.len())
    }
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Action, HostIdx};

    use super::*;
    use crate::model::{
        FormKind, FormMsg, Msg, Settings,
        tests::{at_lesson, screen},
    };

    fn lab() -> Page {
        let mut page = Page::new(Settings::default(), 42).unwrap();
        page.update(Msg::Went("#/lab".into()));
        page
    }

    #[test]
    fn a_run_is_handed_over_without_a_word_on_the_screen() {
        let mut page = lab();
        page.act(Action::Kill(HostIdx(2)));
        let cmds = page.update(Msg::Wished(FrameRequest::Run));
        let [Cmd::Tell(FrameEvent::Run(link))] = cmds.as_slice() else { panic!("{cmds:?}") };
        assert_eq!(page.notice, None);
        let mut other = lab();
        other.update(Msg::Went(link.clone()));
        assert!(!other.run.picture.is_up(HostIdx(2)));
    }

    #[test]
    fn somebody_s_own_cluster_is_not_handed_over() {
        const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0-failed.txt");
        let mut page = lab();
        for msg in [FormMsg::Opened(FormKind::Own), FormMsg::Filled(0, NODES.into()), FormMsg::Done]
        {
            page.update(Msg::Form(msg));
        }
        assert_eq!(page.update(Msg::Wished(FrameRequest::Run)), [Cmd::Tell(FrameEvent::Private)]);
    }

    #[test]
    fn an_answer_counts_once_and_the_place_leads_to_it() {
        let (mut front, mut student) = (at_lesson("09", None), at_lesson("09", None));
        (front.settings.still, student.settings.still) = (true, true);
        let begin = front.place().unwrap();
        front.update(Msg::Went("#/learn/09?at=first".into()));
        let asked = front.place();
        front.update(Msg::Wished(FrameRequest::Answer(9)));
        assert_eq!((front.place(), &front.notice), (asked.clone(), &None));
        front.update(Msg::Wished(FrameRequest::Answer(0)));
        let answered = front.place();
        front.update(Msg::Wished(FrameRequest::Answer(1)));
        assert_ne!(answered, asked);
        assert_eq!((front.place(), &front.notice), (answered.clone(), &None));
        student.update(Msg::Went(answered.unwrap()));
        assert_eq!(
            (screen(&student), student.run.picture.digest),
            ("first", front.run.picture.digest)
        );
        student.update(Msg::Went(begin));
        assert_eq!(screen(&student), "spares");
        student.update(Msg::Went("#/learn/10".into()));
        assert_eq!(student.place(), None);
    }
}
