//! Dispatches each message to the part of the model that handles it.

use slotscope_core::{explain::Why, sim::HostIdx, time::Instant};

use slotscope_tutorial::Layer;

use super::{
    ClockMsg, Cmd, LabMsg, LessonMsg, Msg, Notice, Overlay, Page, Route, ShareScope, Theme,
    WhyQuestion, playback,
};
use crate::{
    i18n::Lang,
    source::{history::MarkKind, ledger},
};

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
        let moved = self.advance(screen_ms, elapsed_ms, since_refresh_ms, &mut has_time);
        // The forecast gets the part of the frame budget that the run has left.
        self.run.forecast.advance(has_time) || moved
    }

    fn advance(
        &mut self,
        screen_ms: f64,
        elapsed_ms: f64,
        since_refresh_ms: f64,
        mut has_time: impl FnMut() -> bool,
    ) -> bool {
        self.run.animations.remove_finished(screen_ms);
        if self.route == Route::Attach {
            return self.attached.tick(screen_ms, since_refresh_ms);
        }
        if self.drills.seek_target().is_some() {
            let has_arrived = self.drills.continue_seek(&mut self.run.sim, has_time);
            if has_arrived {
                self.after_seek();
            }
            return has_arrived;
        }
        if self.run.counterfactual.advance(&mut has_time) {
            return true;
        }
        if !self.playback.playing {
            return false;
        }
        let before = (self.run.sim.world().next_seq(), self.run.sim.history().marks().len());
        if self.lesson.transition.is_some() {
            if self.advance_animation(elapsed_ms, has_time) {
                self.finish_animation();
                return true;
            }
        } else if self.playback.wait_ms > 0.0 {
            self.playback.wait_ms -= elapsed_ms;
        } else {
            self.playback.tick(elapsed_ms);
            let clock = Instant::from_micros(self.playback.clock_us);
            let pause = self.run.next_figure_pause().filter(|_| self.settings.embedded);
            let limits = self.playback.until.into_iter().chain(pause.map(|(at, _)| at));
            self.run.sim.advance(limits.fold(clock, Instant::min), has_time);
            if let Some((_, wait_ms)) = pause.filter(|(at, _)| *at <= self.run.sim.now()) {
                self.playback.wait_ms = wait_ms;
            }
            // If the frame budget ran out, the clock waits for the simulation.
            self.playback.clock_us = self.playback.clock_us.min(self.run.sim.now().as_micros());
        }
        if self.pause_if_at_target() {
            return true;
        }
        let speed = (!self.settings.reduced_motion).then_some(self.playback.tempo.speed);
        // Messages that arrived before a lesson's animation began are not shown again.
        let began = self.lesson.transition.as_ref().map(|motion| motion.from);
        self.run.animate_messages(&self.staging, screen_ms, speed, began);
        if self.lesson.transition.is_some() && self.staging.shows(&Layer::Ports) {
            self.run.animate_blocked_dials(screen_ms);
        }
        if let Some(other) = self.run.sync_other() {
            other.animations.remove_finished(screen_ms);
            other.animate_messages(&self.staging, screen_ms, speed, None);
        }
        // While slots move, an epoch changes in every frame.
        let mut new_marks = self.run.sim.history().marks().iter().skip(before.1);
        let eventful = new_marks.any(|mark| mark.kind != MarkKind::Epoch);
        if !eventful && since_refresh_ms < REFRESH_INTERVAL_MS {
            return false;
        }
        self.refresh();
        self.advance_operations();
        if self.lesson.transition.is_none() {
            self.playback.tempo = playback::tempo(
                self.playback.speed,
                &self.run.sim,
                &self.run.picture,
                &self.run.scene,
            );
        }
        true
    }

    /// Handles a message, and returns its side effects.
    pub fn update(&mut self, msg: Msg) -> Vec<Cmd> {
        if matches!(msg, Msg::UrlChanged(_) | Msg::SetOverlay(_)) {
            self.update_lab(LabMsg::LeaveMenu);
        }
        let cmds = self.dispatch(msg);
        self.sync_twin();
        self.sync_console();
        self.advance_operations();
        let card = self.run.question;
        self.run.update_counterfactual(card, self.playback.playing);
        self.run.update_forecast(card);
        self.plan_next_press();
        cmds
    }

    fn dispatch(&mut self, msg: Msg) -> Vec<Cmd> {
        match msg {
            Msg::UrlChanged(fragment) => return self.open_fragment(&fragment),
            Msg::ExportProgress(transfer) => return vec![Cmd::TransferProgress(transfer)],
            Msg::ImportProgress(encoded) => return self.import_progress(&encoded),
            Msg::Navigate(route) => return vec![Cmd::Navigate(route.fragment())],
            Msg::NodeClicked(host) => match self.quiz_answer_for(host) {
                Some(press) => return self.update_lesson(LessonMsg::Pressed(press)),
                None => self.on_node_clicked(host),
            },
            Msg::NodeFocused(host) => {
                self.run.selected = Some(host);
                return vec![Cmd::FocusNode(self.run.picture.port(host))];
            }
            Msg::Dismiss => self.dismiss(),
            Msg::NextObserver { reset: god } => {
                self.run.next_observer(god);
                self.refresh();
            }
            Msg::SetObserver(port) => {
                self.run.observer = port.and_then(|port| self.run.picture.by_port(port));
                self.refresh();
            }
            Msg::QuickAction(action) => self.apply_quick_action(action),
            Msg::ConfirmPartition => self.confirm_partition(),
            Msg::AskWhy(host, why) => self.ask(host, why),
            Msg::WhyPressed => self.run.ask_about_selection(),
            Msg::OpenCounterfactual => self.open_counterfactual(),
            Msg::FilterLog(host) => self.run.log_filter = host,
            Msg::SelectTab(tab) => self.tab = tab,
            Msg::SetLang(lang) => return self.set_lang(lang),
            Msg::ToggleTheme => return vec![self.settings.toggle_theme()],
            Msg::ToggleProjector => self.toggle_projector(),
            Msg::ToggleLanes => self.settings.lanes ^= true,
            Msg::Lab(msg) => self.update_lab(msg),
            Msg::ShowAllTools => self.show_all_tools(),
            Msg::Form(msg) => self.update_form(msg),
            Msg::SelectBranch(id) => self.go_to_branch(id),
            Msg::CompareBranch(id) => self.compare(id),
            Msg::ExplainLostWrite(app, write) => self.ask_loss(app, write),
            Msg::ImportRun(text) => {
                self.overlay = None;
                self.open_link(text.trim());
            }
            Msg::SituationsLoaded(all) => return self.on_situations_loaded(all),
            Msg::Version(msg) => return self.update_versions(msg),
            Msg::VersionFactsLoaded(lang, all) if lang == self.settings.lang => {
                self.version_facts = all;
            }
            Msg::VersionFactsLoaded(..) => {}
            Msg::Log(msg) => return self.update_log_explainer(msg),
            Msg::Drill(msg) => return self.update_drill(msg),
            Msg::LiveReport(report) => return self.on_live_report(report.map(|report| *report)),
            Msg::SimulateLiveCluster => return self.simulate_live_cluster(),
            Msg::OpenSituation(at) => return self.open_situation(at),
            Msg::CompareWithoutRule(at) => return self.compare_without_rule(at),
            Msg::SetOverlay(overlay) => self.set_overlay(overlay),
            Msg::Export(what) => return vec![Cmd::Export(what)],
            Msg::Share => return self.share(ShareScope::Run),
            Msg::ShareConfirmed(what) => return self.share_confirmed(what),
            Msg::OpenFullPage => return vec![Cmd::OpenWindow(self.shared_route().url())],
            Msg::PlayFigure(figure) => self.play_figure(figure),
            Msg::FilterSituations(filter) => return self.filter_situations(filter),
            Msg::FrameRequest(wish) => return self.handle_frame_request(wish),
            Msg::ShowNotice(notice) => self.notice = Some(notice),
            Msg::CloseNotice => self.notice = None,
            Msg::Restart => self.restart(),
            Msg::Resized { narrow } => {
                self.settings.narrow = narrow;
                self.update_staging();
                self.refresh();
            }
            Msg::Clock(msg) => self.update_clock(msg),
            Msg::Console(msg) => return self.update_console(msg),
            Msg::Lesson(msg) => return self.update_lesson(msg),
        }
        Vec::new()
    }

    fn filter_situations(&mut self, filter: Option<String>) -> Vec<Cmd> {
        self.route = Route::Situations { id: None, filter };
        vec![Cmd::ReplaceFragment(self.route.fragment())]
    }

    fn set_overlay(&mut self, overlay: Option<Overlay>) {
        // Pause, so that an exported picture shows this moment. A lesson controls its own clock.
        if overlay == Some(Overlay::Files) && matches!(self.route, Route::Lab { .. }) {
            self.playback.playing = false;
        }
        self.overlay = overlay;
    }

    pub(super) fn update_clock(&mut self, msg: ClockMsg) {
        if msg != ClockMsg::ClickerForward {
            self.playback.until = None;
        }
        match msg {
            ClockMsg::ClickerForward => self.clicker_forward(),
            ClockMsg::ClickerBack => self.clicker_back(),
            ClockMsg::TogglePlay => {
                self.playback.playing ^= true;
                // The picture may be 0.1 s old, which is three simulated seconds at 30x.
                self.refresh();
            }
            ClockMsg::Speed(speed) => self.playback.speed = speed,
            ClockMsg::ShiftSpeed { up } => self.playback.speed = self.playback.speed.shifted(up),
            ClockMsg::Zoom { closer } => {
                self.playback.zoom(closer, self.run.sim.now(), self.run.sim.end());
            }
            ClockMsg::Step => {
                self.playback.playing = false;
                self.run.sim.step();
                self.after_seek();
            }
            ClockMsg::StepBack => {
                self.playback.playing = false;
                self.run.sim.step_back();
                self.after_seek();
            }
            ClockMsg::Next => {
                self.playback.playing = false;
                if self.run.seek_next_event() {
                    self.open_card_at_mark();
                } else {
                    self.notice = Some(Notice::NoEventAhead);
                    self.deferred.push(Cmd::CloseNoticeLater);
                    self.after_seek();
                }
            }
            ClockMsg::Previous => {
                let before = self.run.sim.history().key_event_before(self.run.sim.now());
                self.pause_at(before.map_or(Instant::ZERO, |m| m.at));
                self.open_card_at_mark();
            }
            ClockMsg::ToStart => self.pause_at(Instant::ZERO),
            ClockMsg::ToEnd => self.pause_at(self.run.sim.end()),
            ClockMsg::Dragged(at) => {
                // The open card is about another time, unless it is about a lost write.
                self.run.question =
                    self.run.question.filter(|card| matches!(card, WhyQuestion::LostWrite(..)));
                self.pause_at(at.min(self.run.sim.end()));
            }
            ClockMsg::To(at) => self.pause_at(at.min(self.run.sim.end())),
            ClockMsg::ToRecord(seq, at) => {
                self.pause_at(at);
                self.open_card(seq);
                self.lab.focus_card();
                if let Some(host) = self.run.sim.history().record(seq).and_then(|r| r.host) {
                    self.run.selected = Some(host);
                }
            }
        }
        if self.playback.playing && self.playback.until.is_none() {
            self.playback.until = self.run.situation_end().or_else(|| self.run.figure_end());
        }
        self.playback.tempo =
            playback::tempo(self.playback.speed, &self.run.sim, &self.run.picture, &self.run.scene);
    }

    pub(super) fn pause_at(&mut self, at: Instant) {
        self.playback.playing = false;
        self.run.sim.seek(at);
        self.after_seek();
    }

    /// The Why card opens by itself when the clock stops at an interesting moment.
    fn open_card_at_mark(&mut self) {
        self.after_seek();
        if let Some(mark) = self.run.current_mark() {
            self.open_card(mark.seq);
        }
    }

    fn open_card(&mut self, seq: u64) {
        self.run.question = Some(self.run.card_for(seq));
    }

    fn ask_loss(&mut self, app: u16, write: u64) {
        let (history, now) = (self.run.sim.history(), self.run.sim.now());
        let lost = ledger::writes(history, now, 0).into_iter();
        let Some(lost) = lost.into_iter().find(|w| (w.app, w.number) == (app, write)) else {
            return;
        };
        let cause = ledger::loss_cause(history, &self.run.picture, &lost);
        self.run.question = Some(WhyQuestion::LostWrite(app, write));
        self.lab.focus_card();
        if let Some((at, ..)) = cause {
            self.pause_at(at);
        }
    }

    fn ask(&mut self, host: HostIdx, why: Why) {
        self.run.question = Some(WhyQuestion::Question(host, why));
        self.lab.focus_card();
    }

    fn set_lang(&mut self, lang: Lang) -> Vec<Cmd> {
        self.settings.lang = lang;
        let store = Cmd::Store("lang".into(), lang.id().into());
        if matches!(self.route, Route::Lab { .. }) {
            // The loaded lesson is in the old language.
            self.lesson = super::LessonState::default();
        }
        core::iter::once(store).chain(self.route.load(lang)).collect()
    }

    fn toggle_projector(&mut self) {
        self.settings.projector ^= true;
        if self.settings.projector {
            // A projector needs the contrast of the light theme.
            self.settings.theme = Theme::Light;
            self.playback.playing = false;
        }
        self.update_staging();
        self.refresh();
    }
}
