//! Dispatches each message to the part of the model that handles it.

use slotscope_core::{
    explain::Why,
    sim::{Action, HostIdx, Terminal, What},
    time::Instant,
};

use slotscope_tutorial::Layer;

use super::{
    ClockMsg, Cmd, ConsoleMsg, LessonMsg, Msg, Notice, Overlay, Page, Route, ShareScope, Tab,
    Theme, Tool, WhyQuestion, console::ConsoleEvent, playback,
};
use crate::{i18n::Lang, source::ledger};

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
        if self.lesson.motion.is_some() && self.staging.shows(&Layer::Ports) {
            self.run.knock(screen_ms);
        }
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

    /// Handles a message, and returns its side effects.
    pub fn update(&mut self, msg: Msg) -> Vec<Cmd> {
        let cmds = self.take_in(msg);
        self.keep_twin();
        let card = self.run.asked.filter(|_| self.tab == Tab::Why);
        self.run.update_counterfactual(card, self.play.playing);
        self.run.update_forecast(card);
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
            Msg::EyesTurned { god } => {
                self.run.turn_eyes(god);
                self.look();
            }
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
            Msg::WhyPressed => {
                self.tab = Tab::Why;
                self.run.ask_about_selection();
            }
            Msg::Turned => self.turn(),
            Msg::LogFiltered(host) => self.run.log_of = host,
            Msg::TabChosen(tab) => self.tab = tab,
            Msg::LangChosen(lang) => return self.lang_chosen(lang),
            Msg::ThemeFlipped => return vec![self.settings.toggle_theme()],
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
            Msg::Console(msg) => return self.update_console(msg),
            Msg::Lesson(msg) => return self.in_lesson(msg),
            Msg::Typing(msg) => return self.in_terminal(msg),
        }
        Vec::new()
    }

    fn update_console(&mut self, msg: ConsoleMsg) -> Vec<Cmd> {
        let Some(event) = self.console.update(msg, &mut self.run, &self.pasted) else {
            return Vec::new();
        };
        match event {
            ConsoleEvent::Opened => {
                self.tab = Tab::Console;
                return vec![Cmd::FocusConsole];
            }
            ConsoleEvent::Edited => return vec![Cmd::FocusConsole],
            ConsoleEvent::Interrupted => {}
            ConsoleEvent::Answered => self.play.playing = true,
            ConsoleEvent::Executed { needs_time } => {
                self.tab = Tab::Console;
                self.play.playing |= needs_time;
            }
        }
        self.look();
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
                if self.run.next_in_both() {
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
            self.play.until = self.run.last_line();
        }
        self.play.tempo =
            playback::tempo(self.play.speed, &self.run.sim, &self.run.picture, &self.run.scene);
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
        if let Some(mark) = self.run.mark_here() {
            self.open_card(mark.seq);
        }
    }

    fn open_card(&mut self, seq: u64) {
        self.run.asked = Some(self.run.card_of(seq));
        // Do not leave a tab that the reader has chosen.
        if self.tab == Tab::Node {
            self.tab = Tab::Why;
        }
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

    fn lang_chosen(&mut self, lang: Lang) -> Vec<Cmd> {
        self.settings.lang = lang;
        let store = Cmd::Remember("lang".into(), lang.id().into());
        if matches!(self.route, Route::Lab { .. }) {
            // The loaded lesson is in the old language.
            self.lesson = super::LessonState::default();
        }
        core::iter::once(store).chain(self.route.load(lang)).collect()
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
}
