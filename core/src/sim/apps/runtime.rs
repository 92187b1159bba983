//! Starts, pauses and stops named applications, and gives them their inputs.

use alloc::{string::String, vec::Vec};

use super::{
    APPLICATIONS_MAX, AppEvent, AppId, AppKind, AppOperation, AppRefusal, Application, Context,
    Input, client::Client, load::LoadState, lock::LockState, pipeline::PipelineState,
    reader::ReaderState, subscriber::SubscriberState,
};
use crate::{
    rng::{Rng, Seed},
    sim::{Event, digest::Digest, queue, sync::Writers, world_state::Turn},
    time::Instant,
};

/// What is due for an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) enum Due {
    /// Its own timer with this tag.
    Timer(u64),
    /// A request may have timed out.
    Deadline,
    /// Its pause may be over.
    Resume,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Status {
    Running,
    Paused { until: Option<Instant> },
    Stopped,
}

/// What all kinds of application have in common.
#[derive(Clone, Debug)]
pub(in crate::sim) struct App {
    pub name: String,
    pub kind: AppKind,
    pub(super) rng: Rng,
    pub(super) client: Client,
    status: Status,
    /// How many times it has stopped, so that outdated events are recognised.
    generation: u32,
    /// The tags of timers that are due and not yet handled.
    due_timers: Vec<u64>,
}

impl App {
    pub const fn is_paused(&self) -> bool {
        matches!(self.status, Status::Paused { .. })
    }

    pub const fn is_stopped(&self) -> bool {
        matches!(self.status, Status::Stopped)
    }
}

/// All named applications of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Applications(Vec<App>);

impl Applications {
    pub fn get(&self, id: AppId) -> &App {
        &self.0[usize::from(id.0)]
    }

    pub fn iter(&self) -> impl Iterator<Item = (AppId, &App)> {
        (0..).map(AppId).zip(&self.0)
    }

    fn named(&self, name: &str) -> Option<(AppId, &App)> {
        self.iter().find(|(_, app)| app.name == name)
    }

    /// The application of this name and kind, unless it has stopped.
    pub fn running(&self, name: &str, kind: AppKind) -> Option<AppId> {
        self.named(name).filter(|(_, app)| app.kind == kind && !app.is_stopped()).map(|(id, _)| id)
    }

    /// Requests and replies are already part of the world's trace.
    pub fn digest(&self, digest: &mut Digest) {
        for app in &self.0 {
            digest.bytes(app.name.as_bytes());
            digest.word(app.generation.into());
            digest.word(u64::from(app.is_paused()) << 1 | u64::from(app.is_stopped()));
        }
    }
}

impl Turn<'_> {
    pub(super) fn application(&mut self, id: AppId) -> &mut App {
        &mut self.state.applications.0[usize::from(id.0)]
    }

    /// Starts an application, after stopping a running one of that name. Records a refusal if the
    /// name belongs to another kind, or if there are too many names.
    pub(in crate::sim) fn start_application(&mut self, name: &str, kind: AppKind) -> Option<AppId> {
        let id = match self.state.applications.named(name) {
            Some((id, app)) if app.kind == kind => id,
            Some(_) => return self.refuse_application(name, AppRefusal::OtherKind),
            None => self.add_application(name, kind)?,
        };
        self.stop_application(id);
        self.application(id).status = Status::Running;
        self.record_status(id, |app| AppEvent::Started { app });
        Some(id)
    }

    fn add_application(&mut self, name: &str, kind: AppKind) -> Option<AppId> {
        let count = self.state.applications.0.len();
        if count >= APPLICATIONS_MAX {
            return self.refuse_application(name, AppRefusal::TooMany);
        }
        let mut seed = Digest::new();
        seed.word(self.plan.seed);
        seed.bytes(name.as_bytes());
        self.state.applications.0.push(App {
            name: name.into(),
            kind,
            rng: Rng::new(Seed::from_u64(seed.finish())),
            client: Client::default(),
            status: Status::Stopped,
            generation: 0,
            due_timers: Vec::new(),
        });
        u16::try_from(count).ok().map(AppId)
    }

    /// Finds a running or paused application, or records a refusal.
    pub(in crate::sim) fn find_application(&mut self, name: &str, kind: AppKind) -> Option<AppId> {
        let applications = &self.state.applications;
        let reason = match applications.named(name) {
            Some((_, app)) if app.kind != kind => AppRefusal::OtherKind,
            _ => AppRefusal::NotRunning,
        };
        applications.running(name, kind).or_else(|| self.refuse_application(name, reason))
    }

    /// Runs `act` as an application, then sends its requests unless it is paused.
    pub(in crate::sim) fn with_application<A: Application>(
        &mut self,
        id: AppId,
        act: impl FnOnce(&mut A, &mut Context<'_, '_>),
    ) {
        let mut state = core::mem::take(A::of(self.state));
        act(&mut state, &mut Context { turn: self, id });
        *A::of(self.state) = state;
        if self.application(id).status == Status::Running {
            self.send_requests(id);
        }
    }

    pub(in crate::sim) fn apply_app(&mut self, operation: &AppOperation) {
        let name = operation.app();
        let found = self.state.applications.named(name).filter(|(_, app)| !app.is_stopped());
        let Some((id, _)) = found else {
            self.refuse_application(name, AppRefusal::NotRunning);
            return;
        };
        match *operation {
            AppOperation::Pause { ms, .. } => self.pause_application(id, ms),
            AppOperation::Resume { .. } => self.resume_application(id),
            AppOperation::Stop { .. } => self.stop_application(id),
            AppOperation::Place { beside, .. } => {
                self.state.net.placed_apps.insert(id, beside);
                self.drop_blocked_packets();
                self.reset_broken_conns();
            }
        }
    }

    pub(in crate::sim) fn pause_application(&mut self, id: AppId, ms: Option<u64>) {
        let until = ms.map(|ms| self.state.now.plus_ms(ms));
        if let Some(at) = until {
            self.schedule_for(id, at, Due::Resume);
        }
        let status = &mut self.application(id).status;
        if core::mem::replace(status, Status::Paused { until }) == Status::Running {
            self.record_status(id, |app| AppEvent::Paused { app });
            self.dispatch_inputs(id, [Input::Paused].into());
        }
    }

    fn resume_application(&mut self, id: AppId) {
        let app = self.application(id);
        if app.is_paused() {
            app.status = Status::Running;
            app.client.inputs.insert(0, Input::Resumed);
            self.record_status(id, |app| AppEvent::Resumed { app });
            self.run_application(id);
        }
    }

    pub(in crate::sim) fn stop_application(&mut self, id: AppId) {
        if core::mem::replace(&mut self.application(id).status, Status::Stopped) == Status::Stopped
        {
            return;
        }
        self.record_status(id, |app| AppEvent::Stopped { app });
        self.dispatch_inputs(id, [Input::Stopped].into());
        self.reset_client(id);
        let app = self.application(id);
        app.generation += 1;
        app.due_timers.clear();
    }

    pub(super) fn schedule_for(&mut self, app: AppId, at: Instant, due: Due) {
        let generation = self.application(app).generation;
        self.state.queue.push(at, queue::Event::Application { app, generation, due });
    }

    /// Returns false if the event is outdated.
    pub(in crate::sim) fn on_application_due(
        &mut self,
        id: AppId,
        generation: u32,
        due: Due,
    ) -> bool {
        let until = Some(self.state.now);
        let app = self.application(id);
        if app.generation != generation {
            return false;
        }
        match due {
            Due::Timer(tag) => {
                app.due_timers.push(tag);
                self.run_application(id);
            }
            Due::Deadline => self.run_application(id),
            Due::Resume if app.status == (Status::Paused { until }) => self.resume_application(id),
            Due::Resume => return false,
        }
        true
    }

    /// Lets a running application handle all that has happened to it.
    pub(super) fn run_application(&mut self, id: AppId) {
        if self.application(id).status != Status::Running {
            return;
        }
        self.collect_inputs(id);
        let app = self.application(id);
        let mut inputs = core::mem::take(&mut app.client.inputs);
        inputs.extend(app.due_timers.drain(..).map(Input::Timer));
        self.dispatch_inputs(id, inputs);
    }

    fn dispatch_inputs(&mut self, id: AppId, inputs: Vec<Input>) {
        match self.application(id).kind {
            AppKind::Lock => self.handle_inputs::<LockState>(id, inputs),
            AppKind::Reader => self.handle_inputs::<ReaderState>(id, inputs),
            AppKind::Load => self.handle_inputs::<LoadState>(id, inputs),
            AppKind::Pipeline => self.handle_inputs::<PipelineState>(id, inputs),
            AppKind::Subscriber => self.handle_inputs::<SubscriberState>(id, inputs),
            AppKind::Writer => self.handle_inputs::<Writers>(id, inputs),
        }
    }

    fn handle_inputs<A: Application>(&mut self, id: AppId, inputs: Vec<Input>) {
        self.with_application(id, |state: &mut A, cx| {
            for input in inputs {
                state.handle(cx, input);
            }
        });
    }

    fn record_status(&mut self, id: AppId, event: fn(String) -> AppEvent) {
        let name = self.application(id).name.clone();
        self.record_event(None, || Event::App(event(name)));
    }

    pub(super) fn refuse_application(&mut self, name: &str, reason: AppRefusal) -> Option<AppId> {
        self.record_event(None, || Event::App(AppEvent::Refused { app: name.into(), reason }));
        None
    }
}
