//! What each message changes. Pure but for the world that the page owns.

use slotscope_core::{
    explain::Why,
    sim::{Action, ClientEvent, HostIdx, Terminal, What},
    time::Instant,
};

use slotscope_tutorial::Layer;

use super::{
    ClockMsg, Cmd, LessonMsg, Msg, Notice, Overlay, Page, Playback, Route, Settings, ShareScope,
    Tab, Theme, Tool, WhyQuestion, playback, progress_transfer,
};
use crate::{i18n::Lang, scene::id_of, source::ledger};

/// Screen time between two looks at the world while it runs: the panels' rate.
pub const LOOK_EVERY_MS: f64 = 100.0;

impl Page {
    /// Lets screen time pass. True when the panels have to be drawn again.
    pub fn frame(
        &mut self,
        screen_ms: f64,
        passed_ms: f64,
        since_look_ms: f64,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        let moved = self.pass(screen_ms, passed_ms, since_look_ms, &mut has_time);
        // The run itself comes first.
        self.run.forecast.look_on(has_time) || moved
    }

    fn pass(
        &mut self,
        screen_ms: f64,
        passed_ms: f64,
        since_look_ms: f64,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        self.run.air.settle(screen_ms);
        if self.route == Route::Attach {
            return self.attached.pass(screen_ms, since_look_ms);
        }
        if self.drills.seek_target().is_some() {
            let has_arrived = self.drills.continue_seek(&mut self.run.sim, has_time);
            if has_arrived {
                self.jumped();
            }
            return has_arrived;
        }
        if self.run.turning.look_on(&mut has_time) {
            return true;
        }
        if !self.play.playing {
            return false;
        }
        let before = (self.run.sim.world().next_seq(), self.run.sim.history().marks().len());
        if self.lesson.motion.is_some() {
            if self.move_on(passed_ms, has_time) {
                self.arrive();
                return true;
            }
        } else {
            self.play.tick(passed_ms);
            let clock = Instant::from_micros(self.play.clock_us);
            self.run.sim.advance(self.play.until.map_or(clock, |until| until.min(clock)), has_time);
            // When the budget did not reach, the clock waits for the world.
            self.play.clock_us = self.play.clock_us.min(self.run.sim.now().as_micros());
        }
        if self.arrived_at_news() {
            return true;
        }
        let speed = (!self.settings.still).then_some(self.play.tempo.speed);
        // What had landed before the way of a lesson began is not seen again.
        let began = self.lesson.motion.as_ref().map(|motion| motion.from);
        self.run.take_off(&self.staging, screen_ms, speed, began);
        self.knock(screen_ms);
        if let Some(other) = self.run.bring_along() {
            other.air.settle(screen_ms);
            other.take_off(&self.staging, screen_ms, speed, None);
        }
        let eventful = self.run.sim.history().marks().len() != before.1;
        if !eventful && since_look_ms < LOOK_EVERY_MS {
            return false;
        }
        let worked = self.run.picture.terminal != Terminal::Free;
        self.look();
        if worked && self.run.picture.terminal == Terminal::Free {
            self.told_end();
        }
        if self.lesson.motion.is_none() {
            self.play.tempo =
                playback::tempo(self.play.speed, &self.run.sim, &self.run.picture, &self.run.scene);
        }
        true
    }

    /// The cluster manager has ended: whoever did not read along hears how.
    fn told_end(&mut self) {
        let past = self.run.sim.history().until(self.run.picture.now).iter().rev();
        let good = past.clone().find_map(|record| match record.what {
            What::Ended { good } => Some(good),
            _ => None,
        });
        let job = past.into_iter().find_map(|record| match &record.what {
            What::Did(Action::Manage(words)) => Some(words.clone()),
            _ => None,
        });
        if let (Some(good), Some(words)) = (good, job) {
            self.notice = Some(Notice::Ended {
                job: crate::source::history::manager_subcommand(&words).into(),
                good,
            });
            self.later.push(Cmd::CloseNotice);
        }
    }

    /// Where ports are the subject, one sees who tries to get through a closed one.
    fn knock(&mut self, screen_ms: f64) {
        if self.lesson.motion.is_none() || !self.staging.shows(&Layer::Ports) {
            return;
        }
        let side = |host: HostIdx| self.run.scene.sides.get(usize::from(host.0));
        for from in self.run.picture.each() {
            let peers = self.run.picture.view(from).into_iter().flat_map(|view| &view.peers);
            for peer in peers.filter(|peer| peer.handshake && !peer.linked) {
                let to = peer.addr.and_then(|addr| self.run.picture.by_port(addr.port));
                if let Some(to) = to.filter(|to| side(*to) != side(from)) {
                    self.run.air.knock(from, to, screen_ms);
                }
            }
        }
    }

    /// Takes in a message; answers what is to be done outside.
    pub fn update(&mut self, msg: Msg) -> Vec<Cmd> {
        let cmds = self.take_in(msg);
        self.keep_twin();
        self.start_counterfactual();
        self.start_counterfactual_when();
        self.look_ahead();
        cmds
    }

    fn take_in(&mut self, msg: Msg) -> Vec<Cmd> {
        match msg {
            Msg::Went(fragment) => return self.open_address(&fragment),
            Msg::ProgressWanted(how) => return vec![Cmd::Carry(how)],
            Msg::ProgressBrought(word) => return self.unpack(&word),
            Msg::Sent(route) => return vec![Cmd::Address(route.fragment())],
            Msg::NodeChosen(host) => match self.answer_of(host) {
                Some(press) => return self.in_lesson(LessonMsg::Pressed(press)),
                None => self.node_chosen(host),
            },
            Msg::NodeFocused(host) => {
                self.run.selected = Some(host);
                return vec![Cmd::Focus(self.run.picture.port(host))];
            }
            Msg::LetGo => self.let_go(),
            Msg::EyesTurned { god } => self.turn_eyes(god),
            Msg::EyesChosen(port) => {
                self.run.eyes = port.and_then(|port| self.run.picture.by_port(port));
                self.look();
            }
            Msg::Did(deed) => self.deed(deed),
            Msg::WallBuilt => {
                if let Some(groups) = self.run.tool.groups() {
                    self.run.tool = Tool::None;
                    self.act(Action::Partition(groups));
                }
            }
            Msg::Asked(host, why) => self.ask(host, why),
            Msg::WhyPressed => self.why_pressed(),
            Msg::Turned => self.turn(),
            Msg::LogFiltered(host) => self.run.log_of = host,
            Msg::TabChosen(tab) => self.tab = tab,
            Msg::LangChosen(lang) => return self.lang_chosen(lang),
            Msg::ThemeFlipped => return self.theme_flipped(),
            Msg::ProfileFlipped => self.profile_flipped(),
            Msg::LanesFlipped => self.settings.lanes ^= true,
            Msg::GroupChosen(group) => {
                self.group = group;
                self.run.form = None;
            }
            Msg::AllToolsWanted => self.show_all_tools(),
            Msg::Form(msg) => self.fill(msg),
            Msg::BranchChosen(id) => self.go_to_branch(id),
            Msg::Compared(id) => self.compare(id),
            Msg::LossAsked(app, write) => self.ask_loss(app, write),
            Msg::FileOpened(text) => {
                self.overlay = None;
                self.open_link(text.trim());
            }
            Msg::SituationsCame(all) => return self.situations_came(all),
            Msg::Version(msg) => return self.about_versions(msg),
            Msg::FactsCame(lang, all) if lang == self.settings.lang => self.by_version = all,
            Msg::FactsCame(..) => {}
            Msg::Log(msg) => return self.about_log(msg),
            Msg::Drill(msg) => return self.in_drill(msg),
            Msg::Heard(report) => return self.heard(report.map(|report| *report)),
            Msg::CopyWanted => return self.copy_living(),
            Msg::SituationChosen(at) => return self.choose_situation(at),
            Msg::RuleChosen(at) => return self.choose_rule(at),
            Msg::Overlaid(overlay) => self.lay_over(overlay),
            Msg::FileWanted(what) => return vec![Cmd::Make(what)],
            Msg::SharePressed => return self.share(ShareScope::Run),
            Msg::Shared(what) => return self.send(what),
            Msg::WantedInFull => {
                self.play.playing = false;
                return vec![Cmd::Open(self.part(""))];
            }
            Msg::ExcerptCopied => return self.share(ShareScope::Excerpt),
            Msg::Wished(wish) => return self.wished(wish),
            Msg::Noticed(notice) => self.notice = Some(notice),
            Msg::NoticeClosed => self.notice = None,
            Msg::Restarted => self.restart(),
            Msg::Resized { narrow } => {
                self.settings.narrow = narrow;
                self.dress_stage();
                self.look();
            }
            Msg::Clock(msg) => self.clock(msg),
            Msg::Console(msg) => return self.console(msg),
            Msg::Lesson(msg) => return self.in_lesson(msg),
            Msg::Typing(msg) => return self.in_terminal(msg),
        }
        Vec::new()
    }

    fn lay_over(&mut self, overlay: Option<Overlay>) {
        // A picture is of the moment at which somebody wanted it. In a lesson time has its own reasons.
        if overlay == Some(Overlay::Files) && matches!(self.route, Route::Lab { .. }) {
            self.play.playing = false;
        }
        self.overlay = overlay;
    }

    pub(super) fn clock(&mut self, msg: ClockMsg) {
        if msg != ClockMsg::On {
            self.play.until = None;
        }
        match msg {
            ClockMsg::On => self.click_on(),
            ClockMsg::Back => self.click_back(),
            ClockMsg::Play => {
                self.play.playing ^= true;
                // The picture may be a tenth of a second old, which at 30x is three.
                self.look();
            }
            ClockMsg::Speed(speed) => self.play.speed = speed,
            ClockMsg::Shift { up } => self.play.speed = self.play.speed.shifted(up),
            ClockMsg::Zoomed { closer } => {
                self.play.zoom(closer, self.run.sim.now(), self.run.sim.end());
            }
            ClockMsg::Step => {
                self.play.playing = false;
                self.run.sim.step();
                self.jumped();
            }
            ClockMsg::StepBack => {
                self.play.playing = false;
                self.run.sim.step_back();
                self.jumped();
            }
            ClockMsg::Next => {
                self.play.playing = false;
                if self.next_in_both() {
                    self.stand_at_mark();
                } else {
                    self.notice = Some(Notice::Quiet);
                    self.later.push(Cmd::CloseNotice);
                    self.jumped();
                }
            }
            ClockMsg::Previous => {
                let before = self.run.sim.history().news_before(self.run.sim.now());
                self.stop_at(before.map_or(Instant::ZERO, |m| m.at));
                self.stand_at_mark();
            }
            ClockMsg::ToStart => self.stop_at(Instant::ZERO),
            ClockMsg::ToEnd => self.stop_at(self.run.sim.end()),
            ClockMsg::Dragged(at) => {
                // What was read was about another moment. A lost write is not.
                self.run.asked =
                    self.run.asked.filter(|card| matches!(card, WhyQuestion::Loss(..)));
                self.stop_at(at.min(self.run.sim.end()));
            }
            ClockMsg::To(at) => self.stop_at(at.min(self.run.sim.end())),
            ClockMsg::ToRecord(seq, at) => {
                self.stop_at(at);
                self.open_card(seq);
                if let Some(host) = self.run.sim.history().item(seq).and_then(|r| r.host) {
                    self.run.selected = Some(host);
                }
            }
        }
        if self.play.playing && self.play.until.is_none() {
            self.play.until = self.last_line();
        }
        self.play.tempo =
            playback::tempo(self.play.speed, &self.run.sim, &self.run.picture, &self.run.scene);
    }

    /// Goes on to what happens next in the run on the stage, or in the one beside it.
    fn next_in_both(&mut self) -> bool {
        let now = self.run.sim.now();
        let found = self.run.sim.next_interesting().then(|| self.run.sim.now());
        let beside = self.run.beside.as_mut().filter(|beside| beside.later_us == 0);
        let other = beside.map(|beside| &mut beside.run.sim);
        let other = other.and_then(|sim| sim.next_interesting().then(|| sim.now()));
        let first = found.into_iter().chain(other).min();
        self.run.sim.seek(first.unwrap_or(now));
        first.is_some()
    }

    /// Where the story of a rule or of two versions is told, if it is being told: there the clock stops by itself.
    fn last_line(&self) -> Option<Instant> {
        let told = self.run.situation.as_ref();
        let told = told.filter(|one| one.rule.is_some() || one.beside.is_some())?;
        (self.run.beside.is_some() && self.run.sim.now() < told.ends).then_some(told.ends)
    }

    pub(super) fn stop_at(&mut self, at: Instant) {
        self.play.playing = false;
        self.run.echo.clear();
        self.run.sim.seek(at);
        self.jumped();
    }

    /// The Why card opens by itself when the clock stops at an interesting moment.
    fn stand_at_mark(&mut self) {
        self.jumped();
        if let Some(mark) = self.mark_here() {
            self.open_card(mark.seq);
        }
    }

    /// The card of a record. A lost write is the same write in other futures, too.
    fn card_of(&self, seq: u64) -> WhyQuestion {
        match self.run.sim.history().item(seq).map(|record| &record.what) {
            Some(What::Client { client, event: ClientEvent::LostWrite { write, .. } }) => {
                WhyQuestion::Loss(*client, *write)
            }
            _ => WhyQuestion::Record(seq),
        }
    }

    fn open_card(&mut self, seq: u64) {
        self.run.asked = Some(self.card_of(seq));
        // Whoever reads something else goes on reading it.
        if self.tab == Tab::Node {
            self.tab = Tab::Why;
        }
    }

    fn open_address(&mut self, fragment: &str) -> Vec<Cmd> {
        if let Some(word) = fragment.strip_prefix(progress_transfer::LINK) {
            return self.unpack(word);
        }
        self.went(match Route::of_fragment(fragment) {
            // An article tells its own story.
            Route::Start if self.settings.excerpt => Route::Lab { run: None },
            route => route,
        })
    }

    pub(super) fn went(&mut self, route: Route) -> Vec<Cmd> {
        if self.route.is_told() {
            self.run.known = self.run.sim.world().journal().len();
        }
        if route == Route::Attach || self.route == Route::Attach {
            // Who was chosen belongs to another cluster.
            (self.run.selected, self.run.eyes, self.run.tool) = (None, None, Tool::None);
        }
        if matches!(self.route, Route::Drills { .. }) {
            self.play = Playback { clock_us: self.play.clock_us, ..Playback::default() };
        }
        self.drills.on_navigate(&route);
        self.lesson.typing.leave();
        self.route = route.clone();
        let mut cmds = Vec::from_iter(route.needs(self.settings.lang));
        match route {
            Route::Start => {
                // The story begins at its beginning whenever somebody comes back to it.
                self.lesson = super::LessonState::default();
                self.play.playing = true;
            }
            Route::Map | Route::Situations { .. } => {}
            // Nobody sees the stage, and a long log is not drawn ten times a second.
            Route::Explain | Route::Repairs { .. } => self.play.playing = false,
            Route::Drills { .. } => (self.play.playing, self.lesson.motion) = (false, None),
            Route::Attach => {
                self.play.playing = false;
                cmds.extend(self.attached.listen());
            }
            Route::Lab { run: None } => {
                // What is on the stage goes on, wherever the reader came from.
                if core::mem::take(&mut self.run.is_from_drill) {
                    self.notice = Some(Notice::FromDrill);
                }
                self.lesson.motion = None;
                self.run.eyes = None;
                // A ready situation stands until its reader has read what it is about.
                self.play.playing = self.run.situation.is_none() && !self.settings.on_wall();
            }
            Route::Lab { run: Some(run) } => self.open_link(&run),
            Route::Lesson { id, at } => {
                if self.lesson.player.as_ref().is_some_and(|player| player.lesson().id == id) {
                    self.stand();
                    return at.map_or_else(Vec::new, |at| self.led(&at));
                }
                self.lesson = super::LessonState::default();
                self.play.playing = false;
            }
        }
        self.dress_stage();
        self.look();
        cmds
    }

    fn turn_eyes(&mut self, god: bool) {
        let living: Vec<HostIdx> =
            self.run.picture.each().filter(|h| self.run.picture.view(*h).is_some()).collect();
        self.run.eyes = match (god, self.run.eyes) {
            (true, _) => None,
            (false, None) => living.first().copied(),
            (false, Some(now)) => living.iter().copied().find(|h| *h > now),
        };
        self.look();
    }

    fn ask_loss(&mut self, app: u16, write: u64) {
        let (history, now) = (self.run.sim.history(), self.run.sim.now());
        let lost = ledger::writes(history, now, 0).into_iter();
        let Some(lost) = lost.into_iter().find(|w| (w.app, w.number) == (app, write)) else {
            return;
        };
        let forecast = ledger::loss_cause(history, &self.run.picture, &lost);
        self.run.asked = Some(WhyQuestion::Loss(app, write));
        self.tab = Tab::Why;
        if let Some((at, ..)) = forecast {
            self.stop_at(at);
        }
    }

    fn ask(&mut self, host: HostIdx, why: Why) {
        self.run.asked = Some(WhyQuestion::Question(host, why));
        self.tab = Tab::Why;
    }

    /// The last decision of the selected node; pressed again, the question that its state raises.
    fn why_pressed(&mut self) {
        self.tab = Tab::Why;
        let Some(host) = self.run.selected else {
            self.run.asked = self.mark_here().map(|m| self.card_of(m.seq)).or(self.run.asked);
            return;
        };
        let now = self.run.picture.now;
        let past = self.run.sim.history().marks();
        let upto = past.partition_point(|m| m.at <= now);
        let last = past[..upto].iter().rev().find(|m| m.host == Some(host));
        let record = last.map(|m| self.card_of(m.seq));
        if record.is_some() && self.run.asked != record {
            self.run.asked = record;
            return;
        }
        let replica = self.run.scene.node(host).is_some_and(|n| n.master.is_some());
        if self.run.picture.view(host).is_some() {
            let why = if replica { Why::NotElected } else { Why::Serving };
            self.run.asked = Some(WhyQuestion::Question(host, why));
        } else if let (Some(id), Some(judge)) = (
            id_of(&self.run.picture, host),
            self.run.picture.each().find(|h| self.run.picture.view(*h).is_some()),
        ) {
            self.run.asked = Some(WhyQuestion::Question(judge, Why::NotFailed(id)));
        }
    }

    fn lang_chosen(&mut self, lang: Lang) -> Vec<Cmd> {
        self.settings.lang = lang;
        let keep = Cmd::Remember("lang".into(), lang.id().into());
        if matches!(self.route, Route::Lab { .. }) {
            // The lesson in the other language is no longer the one to show.
            self.lesson = super::LessonState::default();
        }
        core::iter::once(keep).chain(self.route.needs(lang)).collect()
    }

    fn theme_flipped(&mut self) -> Vec<Cmd> {
        let Settings { theme, .. } = &mut self.settings;
        *theme = match theme {
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Light,
        };
        vec![Cmd::Remember("theme".into(), theme.id().into())]
    }

    fn profile_flipped(&mut self) {
        self.settings.projector ^= true;
        if self.settings.projector {
            // A wall needs the contrast of white.
            self.settings.theme = Theme::Light;
            self.play.playing = false;
        }
        self.dress_stage();
        self.look();
    }

    /// The *n*th machine, for the number keys.
    #[must_use]
    pub fn nth(&self, n: usize) -> Option<HostIdx> {
        self.run.picture.here().nth(n)
    }
}
