//! The page's end of a drill: wishes wait for the worker, one at a time, and its replies become the screen.
//!
//! The run is in the address, and all else is the worker's (`web/drills`). Only the stage is the page's own, and
//! so are the wishes that move its clock or fill the clipboard: they do not wait for a price.

use std::{cell::RefCell, rc::Rc};

use slotscope_annex::drills::{DrillAddress, MORE, Reply, Request, Scene};
use slotscope_core::{
    sim::{Plan, TimedAction},
    time::Instant,
};
use slotscope_tutorial::{Highlight, Layer};

use super::{Cmd, LessonState, Notice, Page, Route, Speed};
use crate::{i18n::Lang, scene::Staging, source::sim::Sim};

/// Under this key the browser keeps what was achieved.
pub const DRILLS_KEY: &str = "drills";
/// A stretch that is longer than this is played faster.
const SHORT_MS: u64 = 30_000;
/// On its way to a moment the stage looks at the clock of the frame after so much of its own time.
const STRIDE_MS: u64 = 500;
/// The application has its strips below the stage, and heartbeats would hide what happened.
const LAYERS: [Layer; 7] = [
    Layer::Nodes,
    Layer::Ruler,
    Layer::Owners,
    Layer::Copies,
    Layer::Halo,
    Layer::Wait,
    Layer::Ballot,
];

/// Something about a drill.
#[derive(Clone, Debug)]
pub enum DrillMsg {
    /// The reader wants something: a word, and what belongs to it.
    Wished(String),
    /// The worker has answered, or failed.
    Replied(Result<Vec<u8>, String>),
}

/// What the page holds of the drills.
#[derive(Debug, Default)]
pub struct Drills {
    /// The last reply; none before the first.
    pub shown: Option<Reply>,
    /// The browser's words for why the worker has failed; nothing is asked of a new one until somebody wishes.
    pub failure: Option<String>,
    /// Shared with the handlers of the terminal's keys, which cannot wait for a message.
    pub typed: Rc<RefCell<Typed>>,
    waiting: Vec<String>,
    asked: Asked,
    /// The language of the last request.
    lang: Option<Lang>,
    /// What is on the stage, without its world.
    scene: Scene,
    /// The reader has moved the stage's clock.
    is_moved: bool,
    bound_for: Option<Instant>,
}

/// The lines that were typed, for the arrow keys.
#[derive(Debug, Default)]
pub struct Typed {
    lines: Vec<String>,
    /// So many steps back in them the terminal's line is.
    pub back: usize,
}

impl Typed {
    /// The line before or after the one that was recalled last; behind the newest there is an empty one.
    pub fn recall(&mut self, is_earlier: bool) -> String {
        let back = if is_earlier { self.back + 1 } else { self.back.saturating_sub(1) };
        self.back = back.min(self.lines.len());
        self.lines.get(self.lines.len() - self.back).cloned().unwrap_or_default()
    }
}

/// What the worker is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Asked {
    #[default]
    Nothing,
    Wish,
    Price,
    /// Something for an address that has been left.
    Outdated,
}

impl Drills {
    /// Whether something that the reader wants has no answer yet.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.asked == Asked::Wish || !self.waiting.is_empty()
    }

    /// The moment to which the stage is on its way.
    #[must_use]
    pub const fn bound_for(&self) -> Option<Instant> {
        self.bound_for
    }

    pub(super) fn staging(&self) -> Staging {
        let ringed = self.scene.ringed.iter().filter(|_| !self.is_moved);
        Staging {
            layers: Some(LAYERS.into()),
            points: ringed.map(|port| Highlight::Node(*port)).collect(),
            ringed: true,
            since: Instant::NEVER,
            ..Staging::default()
        }
    }

    /// The address has changed.
    pub(super) fn went(&mut self, route: &Route) {
        if !matches!(route, Route::Drills { .. }) {
            *self = Self::default();
            return;
        }
        if self.asked != Asked::Nothing {
            self.asked = Asked::Outdated;
        }
        (self.waiting, self.failure) = (vec![String::new()], None);
    }
}

impl Page {
    /// What the worker is to be asked now, if anything. The browser's part of it is still to be filled in.
    pub fn drill_request(&mut self) -> Option<Request> {
        let (drills, lang) = (&mut self.drills, self.settings.lang);
        let Route::Drills { id, run } = &self.route else { return None };
        if drills.asked != Asked::Nothing || drills.failure.is_some() {
            return None;
        }
        let (asked, wish) = if !drills.waiting.is_empty() {
            (Asked::Wish, drills.waiting.remove(0))
        } else if drills.lang != Some(lang) {
            (Asked::Wish, String::new())
        } else {
            drills.shown.as_ref().filter(|shown| shown.has_more)?;
            (Asked::Price, MORE.into())
        };
        (drills.asked, drills.lang) = (asked, Some(lang));
        let (place, staged) =
            (DrillAddress { id: id.clone(), run: run.clone() }, drills.scene.name.clone());
        Some(Request { place, wish, lang: lang.id().into(), staged, ..Request::default() })
    }

    pub(super) fn in_drill(&mut self, msg: DrillMsg) -> Vec<Cmd> {
        match msg {
            _ if !matches!(self.route, Route::Drills { .. }) => Vec::new(),
            DrillMsg::Wished(wish) => self.wish_in_drill(wish),
            DrillMsg::Replied(bytes) => {
                let asked = core::mem::take(&mut self.drills.asked);
                match bytes
                    .and_then(|bytes| postcard::from_bytes(&bytes).map_err(|e| e.to_string()))
                {
                    Ok(reply) => self.take_reply(reply, asked),
                    Err(words) => {
                        (self.drills.failure, self.drills.waiting) = (Some(words), Vec::new());
                        Vec::new()
                    }
                }
            }
        }
    }

    fn wish_in_drill(&mut self, wish: String) -> Vec<Cmd> {
        let (word, rest) = wish.split_once(' ').unwrap_or((&wish, ""));
        let (first, last) = rest.split_once(' ').unwrap_or((rest, rest));
        let now = self.drills.bound_for.unwrap_or(self.run.sim.now());
        let [from, until] =
            [first, last].map(|ms| Instant::from_millis(ms.parse::<u32>().unwrap_or(0).into()));
        match word {
            "link" => {
                self.notice = Some(Notice::Copied { carried: 0, left_out: 0 });
                return vec![Cmd::CopyLink(self.route.fragment()), Cmd::CloseNotice];
            }
            "copy" => {
                self.notice = Some(Notice::TextCopied);
                return vec![Cmd::Copy(rest.into()), Cmd::CloseNotice];
            }
            "seek" | "see" => self.play_stretch(from, until),
            "play" if self.play.playing => self.play_stretch(now, now),
            "play" if now < until => self.play_stretch(now, until),
            "play" => self.play_stretch(Instant::ZERO, until),
            _ => {
                self.drills.failure = None;
                self.drills.waiting.push(wish);
            }
        }
        Vec::new()
    }

    fn play_stretch(&mut self, from: Instant, until: Instant) {
        (self.drills.is_moved, self.drills.bound_for) = (true, Some(from));
        self.dress_stage();
        let speed = if until.ms_since(from) > SHORT_MS { "5" } else { "2" };
        self.play.speed = Speed::of_id(speed).unwrap_or_default();
        (self.play.playing, self.play.until) = (from < until, Some(until));
    }

    /// Brings the stage nearer to `at`, within one frame: ten minutes at once would hold up the page. True when it
    /// is there.
    pub(super) fn stride_to(&mut self, at: Instant, mut has_time: impl FnMut() -> bool) -> bool {
        let sim = &mut self.run.sim;
        loop {
            sim.seek(at.min(sim.now().plus_ms(STRIDE_MS)));
            if sim.now() >= at {
                break;
            } else if !has_time() {
                return false;
            }
        }
        self.drills.bound_for = None;
        self.jumped();
        true
    }

    fn take_reply(&mut self, mut reply: Reply, asked: Asked) -> Vec<Cmd> {
        let mut cmds =
            Vec::from_iter(reply.keep.take().map(|text| Cmd::Remember(DRILLS_KEY.into(), text)));
        if asked == Asked::Outdated {
            return cmds;
        }
        let DrillAddress { id, run } = reply.place.clone();
        let route = Route::Drills { id, run };
        if route != self.route {
            cmds.push(Cmd::Readdress(route.fragment()));
            self.route = route;
        }
        match reply.scene.take() {
            Some(scene) => self.stage_scene(scene),
            None => self.play.playing = false,
        }
        cmds.extend((asked == Asked::Wish).then(|| Cmd::ShowDrill(reply.focus.take())));
        self.drills.typed.borrow_mut().lines = core::mem::take(&mut reply.typed);
        self.drills.shown = Some(reply);
        cmds
    }

    fn stage_scene(&mut self, mut scene: Scene) {
        let (at, world) = (Instant::from_micros(scene.at_us), core::mem::take(&mut scene.world));
        if let Ok((plan, journal)) = postcard::from_bytes::<(Plan, Vec<TimedAction>)>(&world) {
            match Sim::open(plan, &journal, Instant::ZERO) {
                Ok(sim) => {
                    self.change(sim);
                    self.run.is_from_drill = true;
                }
                Err(words) => self.notice = Some(Notice::Core(words)),
            }
            (self.lesson, self.drills.is_moved) = (LessonState::default(), false);
        } else if self.drills.is_moved || scene == self.drills.scene {
            // A price may point at another moment, but the clock is the reader's by now.
            return;
        }
        (self.drills.scene, self.drills.bound_for, self.play.playing) = (scene, Some(at), false);
        self.dress_stage();
    }
}

#[cfg(test)]
mod tests;
