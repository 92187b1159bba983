//! Dispatches each message to the part of the model that handles it.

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

/// The interval at which the panels are refreshed during playback.
pub const REFRESH_INTERVAL_MS: f64 = 100.0;

impl Page {
    /// Advances by one animation frame. Returns true if the panels must be rendered again.
    pub fn frame(
        &mut self,
        screen_ms: f64,
        elapsed_ms: f64,
        since_refresh_ms: f64,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        let moved = self.pass(screen_ms, elapsed_ms, since_refresh_ms, &mut has_time);
        // The forecast gets the part of the frame budget that the run has left.
        self.run.forecast.look_on(has_time) || moved
    }

    fn pass(
        &mut self,
        screen_ms: f64,
        elapsed_ms: f64,
        since_refresh_ms: f64,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        self.run.air.settle(screen_ms);
        if self.route == Route::Attach {
            return self.attached.pass(screen_ms, since_refresh_ms);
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
            if self.move_on(elapsed_ms, has_time) {
                self.arrive();
                return true;
            }
        } else {
            self.play.tick(elapsed_ms);
            let clock = Instant::from_micros(self.play.clock_us);
            self.run.sim.advance(self.play.until.map_or(clock, |until| until.min(clock)), has_time);
            // If the frame budget ran out, the clock waits for the simulation.
            self.play.clock_us = self.play.clock_us.min(self.run.sim.now().as_micros());
        }
        if self.arrived_at_news() {
            return true;
        }
        let speed = (!self.settings.still).then_some(self.play.tempo.speed);
        // Messages that arrived before a lesson's animation began are not shown again.
        let began = self.lesson.motion.as_ref().map(|motion| motion.from);
        self.run.take_off(&self.staging, screen_ms, speed, began);
        self.knock(screen_ms);
        if let Some(other) = self.run.bring_along() {
            other.air.settle(screen_ms);
            other.take_off(&self.staging, screen_ms, speed, None);
        }
        let eventful = self.run.sim.history().marks().len() != before.1;
        if !eventful && since_refresh_ms < REFRESH_INTERVAL_MS {
            return false;
        }
        let was_manager_running = self.run.picture.terminal != Terminal::Free;
        self.look();
        if was_manager_running && self.run.picture.terminal == Terminal::Free {
            self.told_end();
        }
        if self.lesson.motion.is_none() {
            self.play.tempo =
                playback::tempo(self.play.speed, &self.run.sim, &self.run.picture, &self.run.scene);
        }
        true
    }

    /// Reports the exit status of the cluster manager, for readers who are not watching the
    /// console.
    fn told_end(&mut self) {
        let past = self.run.sim.history().until(self.run.picture.now).iter().rev();
        let good = past.clone().find_map(|record| match record.what {
            What::Ended { good } => Some(good),
            _ => None,
        });
        let job = past.into_iter().find_map(|record| match &record.what {
            What::Did(Action::Manage(args)) => Some(args.clone()),
            _ => None,
        });
        if let (Some(good), Some(args)) = (good, job) {
            self.notice = Some(Notice::Ended {
                job: crate::source::history::manager_subcommand(&args).into(),
                good,
            });
            self.later.push(Cmd::CloseNotice);
        }
    }

    /// In a lesson about ports, animates the attempts to connect to a blocked port.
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

    /// Handles a message, and returns its side effects.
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
            Msg::ProgressWanted(transfer) => return vec![Cmd::Carry(transfer)],
            Msg::ProgressBrought(encoded) => return self.unpack(&encoded),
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
            Msg::Did(action) => self.deed(action),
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
        // Pause, so that an exported picture shows this moment. A lesson controls its own clock.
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
                // The picture may be 0.1 s old, which is three simulated seconds at 30x.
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
                // The open card is about another time, unless it is about a lost write.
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

    /// Seeks to the next notable event in either of the two compared runs. Returns false if there
    /// is none.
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

    /// The end of a situation that compares two runs, if it lies ahead. Playback pauses there.
    fn last_line(&self) -> Option<Instant> {
        let situation = self.run.situation.as_ref();
        let situation = situation.filter(|one| one.rule.is_some() || one.beside.is_some())?;
        (self.run.beside.is_some() && self.run.sim.now() < situation.ends).then_some(situation.ends)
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

    /// The card for a record. A lost write gets a card that stays valid in other branches.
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
        // Do not leave a tab that the reader has chosen.
        if self.tab == Tab::Node {
            self.tab = Tab::Why;
        }
    }

    fn open_address(&mut self, fragment: &str) -> Vec<Cmd> {
        if let Some(encoded) = fragment.strip_prefix(progress_transfer::LINK) {
            return self.unpack(encoded);
        }
        self.went(match Route::of_fragment(fragment) {
            // An embedded page skips the start story.
            Route::Start if self.settings.excerpt => Route::Lab { run: None },
            route => route,
        })
    }

    pub(super) fn went(&mut self, route: Route) -> Vec<Cmd> {
        if self.route.is_told() {
            self.run.known = self.run.sim.world().journal().len();
        }
        if route == Route::Attach || self.route == Route::Attach {
            // The selection refers to a node of another cluster.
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
                // The start story restarts on every visit.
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
                // The run on the stage continues, whichever screen it came from.
                if core::mem::take(&mut self.run.is_from_drill) {
                    self.notice = Some(Notice::FromDrill);
                }
                self.lesson.motion = None;
                self.run.eyes = None;
                // A situation stays paused, so that its description can be read first.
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

    fn turn_eyes(&mut self, reset: bool) {
        let running: Vec<HostIdx> =
            self.run.picture.each().filter(|h| self.run.picture.view(*h).is_some()).collect();
        self.run.eyes = match (reset, self.run.eyes) {
            (true, _) => None,
            (false, None) => running.first().copied(),
            (false, Some(now)) => running.iter().copied().find(|h| *h > now),
        };
        self.look();
    }

    fn ask_loss(&mut self, app: u16, write: u64) {
        let (history, now) = (self.run.sim.history(), self.run.sim.now());
        let lost = ledger::writes(history, now, 0).into_iter();
        let Some(lost) = lost.into_iter().find(|w| (w.app, w.number) == (app, write)) else {
            return;
        };
        let cause = ledger::loss_cause(history, &self.run.picture, &lost);
        self.run.asked = Some(WhyQuestion::Loss(app, write));
        self.tab = Tab::Why;
        if let Some((at, ..)) = cause {
            self.stop_at(at);
        }
    }

    fn ask(&mut self, host: HostIdx, why: Why) {
        self.run.asked = Some(WhyQuestion::Question(host, why));
        self.tab = Tab::Why;
    }

    /// Explains the selected node's last decision, or on a second press its current state.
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
        } else if let (Some(id), Some(observer)) = (
            id_of(&self.run.picture, host),
            self.run.picture.each().find(|h| self.run.picture.view(*h).is_some()),
        ) {
            self.run.asked = Some(WhyQuestion::Question(observer, Why::NotFailed(id)));
        }
    }

    fn lang_chosen(&mut self, lang: Lang) -> Vec<Cmd> {
        self.settings.lang = lang;
        let store = Cmd::Remember("lang".into(), lang.id().into());
        if matches!(self.route, Route::Lab { .. }) {
            // The loaded lesson is in the old language.
            self.lesson = super::LessonState::default();
        }
        core::iter::once(store).chain(self.route.needs(lang)).collect()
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
            // A projector needs the contrast of the light theme.
            self.settings.theme = Theme::Light;
            self.play.playing = false;
        }
        self.dress_stage();
        self.look();
    }

    /// The node that the number key `n + 1` selects.
    #[must_use]
    pub fn nth(&self, n: usize) -> Option<HostIdx> {
        self.run.picture.here().nth(n)
    }
}
