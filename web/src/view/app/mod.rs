//! The root component. It owns the model, runs the animation frames and executes commands.

mod navigation;
mod settings;

use std::{cell::RefCell, collections::BTreeMap, rc::Rc};

use gloo_timers::callback::Timeout;
use slotscope_tutorial::{CourseEntry, Press};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use self::settings::settings;
use super::{
    ViewContext, class_bridge::ClassBridge, dispatch::Dispatch, drills, explain, files, keys,
    shell, terminal,
};
use crate::{
    i18n::{Lang, Messages},
    model::{
        ClockMsg, Cmd, ConsoleMsg, DRILLS_KEY, DrillMsg, LessonMsg, LessonStatus, Links, LogMsg,
        Msg, Notice, Page, Progress, ProgressTransfer, Query, Route, Run, Tab, WhyQuestion,
        fragment_to_url,
    },
    paint,
    platform::{self, FetchError, Worker, location},
    scene::message_animations,
    t,
    worker::drill::{Environment, Focus},
};

/// The time that the simulation may take of each frame, while playing and while paused.
const BUDGET_MS: f64 = 8.0;
const STILL_BUDGET_MS: f64 = 12.0;
/// One frame, so that the busy state is rendered before a long computation.
const BUSY_DELAY_MS: u32 = 20;
/// Debounces writes to storage.
const STORE_DELAY_MS: u32 = 400;
/// How long a success notice stays.
const NOTICE_MS: u32 = 4000;

/// The messages of the root component.
#[derive(Clone, Debug)]
pub(crate) enum Event {
    /// A message for the model.
    Page(Msg),
    /// A link to the route with this fragment was clicked.
    LinkClicked(String),
    /// The share menu is about to open.
    ShareOpened,
    /// The reader is leaving the document.
    Leaving,
    /// The pending write of this key has succeeded.
    Stored(String),
    /// A key was pressed.
    Key(KeyboardEvent),
    /// The stage has this new size.
    StageResized((u16, u16)),
    /// A frame is due.
    Frame(f64),
    /// A press that was delayed until the busy state was rendered.
    DelayedPress(Press),
    /// The Fluent source of another language has been fetched.
    MessagesLoaded(Lang, String),
    /// The reader has added log files.
    LogFilesAdded(Vec<platform::UserFile>),
}

/// The Fluent source of the reader's language.
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct AppProps {
    text: String,
}

/// The application.
pub(crate) struct App {
    page: Page,
    messages: Messages,
    links: Links,
    /// The position that was last written to the address bar.
    synced_position: Option<Route>,
    /// The language whose messages were asked for last.
    requested_lang: Lang,
    canvas: NodeRef,
    /// The canvas of the run that is compared.
    other: NodeRef,
    last_frame: f64,
    last_refresh: f64,
    /// The canvas shows something.
    painted: bool,
    /// The page was rendered since the last frame. Nothing else changes the canvas of a paused run.
    was_rendered: bool,
    /// The console's line gets the focus as soon as it is on the page.
    focus_console: bool,
    /// A dialog is open.
    has_dialog: bool,
    /// Values that are not in storage yet, by key, with their debounce timers.
    pending_writes: BTreeMap<String, (String, Timeout)>,
    notice: Option<Timeout>,
    logs: explain::LogReader,
    drill_worker: Worker,
    /// The argument of a [`Cmd::RevealDrillOutput`] that waits for the next render.
    drill_reveal: Option<Option<Focus>>,
    /// Runs the shell of a lesson's terminal.
    shell_worker: Worker,
    /// The ready situations are on the screen.
    shows_situations: bool,
    /// The repair procedure on the screen. When it changes, the page scrolls to the top.
    repair: Option<Route>,
    class_bridge: ClassBridge,
    /// Identifies the text on the screen. When it changes, the text scrolls to the top.
    read: (usize, Tab, Option<WhyQuestion>, u32),
}

/// Mounts the page.
pub fn start() {
    platform::install_panic_hook();
    let Some(root) = platform::root() else { return };
    spawn_local(async move {
        match fetch_messages(settings().lang).await {
            Ok(text) => {
                drop(yew::Renderer::<App>::with_root_and_props(root, AppProps { text }).render());
            }
            Err(error) => platform::show_start_failure(&error.to_string()),
        }
    });
}

/// The file with all messages of a language.
async fn fetch_messages(lang: Lang) -> Result<String, FetchError> {
    let bytes = platform::fetch(&format!("words/{}.ftl", lang.id())).await?;
    Ok(String::from_utf8(bytes)?)
}

impl Component for App {
    type Message = Event;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        let settings = settings();
        let search = platform::query();
        let seed = Query(&search).value("seed").and_then(|s| s.parse().ok());
        let messages = Messages::parse(settings.lang, ctx.props().text.clone());
        let page = Page::new(settings, seed.unwrap_or_else(platform::random_seed))
            .expect("the built-in plan always starts");
        location::on_change(ctx.link().callback(|fragment| Event::Page(Msg::UrlChanged(fragment))));
        location::on_link(ctx.link().callback(Event::LinkClicked));
        let link = ctx.link().clone();
        platform::on_window("pagehide", move || link.send_message(Event::Leaving));
        let link = ctx.link().clone();
        platform::on_resize(move |narrow| link.send_message(Event::Page(Msg::Resized { narrow })));
        let link = ctx.link().clone();
        platform::on_key(move |key| link.send_message(Event::Key(key)));
        terminal::connect(ctx.link().callback(|msg| Event::Page(Msg::Console(msg))));
        let class_bridge = ClassBridge::new(
            ctx.link().callback(|request| Event::Page(Msg::FrameRequest(request))),
        );
        ctx.link().send_message(Event::Page(Msg::UrlChanged(location::route_fragment())));
        let link = Rc::new(RefCell::new(ctx.link().clone()));
        platform::every_frame(move |ms| link.borrow().send_message(Event::Frame(ms)));
        fetch_facts(ctx, messages.lang());
        let now = platform::now_ms();
        Self {
            requested_lang: messages.lang(),
            links: location::links(messages.lang()),
            synced_position: None,
            page,
            messages,
            canvas: NodeRef::default(),
            other: NodeRef::default(),
            last_frame: now,
            last_refresh: now,
            painted: false,
            was_rendered: false,
            focus_console: false,
            has_dialog: false,
            pending_writes: BTreeMap::new(),
            notice: None,
            logs: explain::LogReader::default(),
            drill_worker: Worker::default(),
            drill_reveal: None,
            shell_worker: Worker::default(),
            shows_situations: false,
            repair: None,
            class_bridge,
            read: (0, Tab::Console, None, 0),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: Event) -> bool {
        let Some(event) = self.class_bridge.filter(event, &self.page) else { return false };
        match event {
            Event::Frame(ms) => {
                self.measure_stage(ctx);
                let redraw = self.frame(ms);
                for cmd in core::mem::take(&mut self.page.deferred) {
                    self.execute(ctx, cmd);
                }
                return redraw;
            }
            Event::Key(key) => {
                if key.key() == "Escape" {
                    platform::blur(".word:focus, .word :focus");
                }
                if platform::is_key_for_target(&key) {
                    return false;
                }
                let Some(msg) = keys::shortcut_message(&key, &self.page) else { return false };
                key.prevent_default();
                self.dispatch(ctx, msg);
            }
            Event::Page(Msg::Lesson(LessonMsg::Pressed(press))) => {
                if !core::mem::replace(&mut self.page.lesson.is_computing, true) {
                    let link = ctx.link().clone();
                    let due = move || link.send_message(Event::DelayedPress(press));
                    Timeout::new(BUSY_DELAY_MS, due).forget();
                }
            }
            Event::LinkClicked(fragment) => self.navigate(ctx, fragment),
            Event::StageResized(size) => {
                self.page.settings.stage_size = Some(size);
                self.page.refresh();
            }
            Event::ShareOpened => self.prepare_share(),
            Event::Leaving => {
                for (key, (value, _)) in core::mem::take(&mut self.pending_writes) {
                    platform::store(&key, &value);
                }
            }
            Event::Stored(key) => {
                self.pending_writes.remove(&key);
                return false;
            }
            Event::Page(Msg::UrlChanged(fragment)) => {
                // This also turns the link of an earlier release into today's address.
                location::replace(&self.links, &fragment);
                self.synced_position = None;
                self.dispatch(ctx, Msg::UrlChanged(fragment));
            }
            Event::DelayedPress(press) => {
                self.page.lesson.is_computing = false;
                self.dispatch(ctx, Msg::Lesson(LessonMsg::Pressed(press)));
            }
            Event::Page(msg @ Msg::Log(LogMsg::Response(_))) => {
                self.logs.stop();
                self.dispatch(ctx, msg);
            }
            Event::Page(msg) => self.dispatch(ctx, msg),
            Event::LogFilesAdded(files) if files.is_empty() => return false,
            Event::LogFilesAdded(files) => self.add_log_files(ctx, files),
            Event::MessagesLoaded(lang, text) => {
                if lang == self.requested_lang {
                    self.messages = Messages::parse(lang, text);
                }
            }
        }
        self.last_refresh = self.class_bridge.now_ms();
        self.paint(self.last_frame);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let screen = ViewContext {
            page: &self.page,
            run: &self.page.run,
            messages: &self.messages,
            links: &self.links,
            link: &Dispatch(ctx.link().callback(|event| event)),
        };
        shell::shell(screen, &self.canvas, &self.other)
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.was_rendered = true;
        self.replace_prerendered(ctx);
        self.sync_address();
        self.class_bridge.sync(&self.page, &self.messages);
        let settings = &self.page.settings;
        // Two clusters side by side need the desktop's sizes.
        let is_projected = settings.is_projected() && self.page.run.beside.is_none();
        let profile = if is_projected { "projector" } else { "desk" };
        platform::set_html_attributes(&[
            ("lang", settings.lang.tag()),
            ("data-lang", settings.lang.id()),
            ("data-theme", settings.theme.id()),
            ("data-profile", profile),
            ("data-motion", if settings.reduced_motion { "reduced" } else { "full" }),
            ("data-screen-kind", self.page.route.id()),
        ]);
        self.measure_stage(ctx);
        if let Some(focus) = self.drill_reveal.take() {
            drills::reveal(focus, settings.narrow);
        }
        let page = &self.page;
        let read = (page.lesson.shown, page.tab, page.run.question, page.run.branches.current.id);
        if self.read != read {
            self.read = read;
            platform::scroll_to_top(".text-column");
            platform::scroll_to_top(".lab-body");
            platform::scroll_to_end(".terminal-log");
        }
        let is_situations =
            matches!(page.route, Route::Situations { .. }) && !page.situations.is_empty();
        if is_situations && !core::mem::replace(&mut self.shows_situations, is_situations) {
            platform::scroll_to("chosen");
        }
        self.shows_situations = is_situations;
        let repair = matches!(page.route, Route::Repairs { .. }).then(|| page.route.clone());
        if self.repair != repair {
            self.repair = repair;
            platform::scroll_to("repairs-title");
        }
        let has_dialog = page.overlay.is_some();
        if let Some(id) = self.page.lab.focus.take() {
            if self.page.settings.narrow && id == crate::model::PANEL_ID {
                // Focusing alone would centre the panel, and push the stage out of sight.
                platform::scroll_to(&id);
            }
            // The panel is gone if an action has nothing to report.
            platform::focus_id(if platform::exists(&format!("#{id}")) {
                &id
            } else {
                "lab-actions"
            });
        }
        if has_dialog && !core::mem::replace(&mut self.has_dialog, has_dialog) {
            // Focus the dialog, so that Page Down scrolls it.
            platform::focus_id("overlay-close");
        }
        self.has_dialog = has_dialog;
        if core::mem::take(&mut self.focus_console) {
            platform::focus_id(terminal::INPUT_ID);
        }
    }
}

impl App {
    /// Reports a change of the stage's size, which depends on the window and on the terminal.
    fn measure_stage(&self, ctx: &Context<Self>) {
        let size = self.canvas.cast().and_then(|canvas| paint::size_of(&canvas));
        if let Some(size) = size.filter(|size| Some(*size) != self.page.settings.stage_size) {
            ctx.link().send_message(Event::StageResized(size));
        }
    }

    fn frame(&mut self, ms: f64) -> bool {
        let passed = ms - self.last_frame;
        self.last_frame = ms;
        let began = platform::now_ms();
        let budget = if self.page.playback.playing { BUDGET_MS } else { STILL_BUDGET_MS };
        let has_time = || platform::now_ms() - began < budget;
        let redraw = self.page.frame(ms, passed, ms - self.last_refresh, has_time);
        if redraw {
            self.last_refresh = ms;
        }
        if core::mem::take(&mut self.was_rendered) || self.page.playback.playing {
            self.paint(ms);
        }
        redraw
    }

    fn paint(&mut self, ms: f64) {
        let page = &self.page;
        let still = !page.playback.playing || page.settings.reduced_motion;
        let dots_of = |run: &Run| {
            let mut dots = if still {
                message_animations::paused_dots(&run.scene, &page.flights_of(run), run.sim.now())
            } else {
                run.animations.dots(&run.scene, ms)
            };
            dots.retain(|dot| page.staging.shows_message(dot.kind));
            dots
        };
        if let Some((canvas, other)) = self.other.cast().zip(page.run.other()) {
            paint::paint(&canvas, &dots_of(other), still, page, other);
        }
        let Some(canvas) = self.canvas.cast() else { return };
        let dots = dots_of(&page.run);
        let moves = !dots.is_empty() || page.client_packet().is_some();
        if !moves && !self.painted {
            return;
        }
        self.painted = moves;
        paint::paint(&canvas, &dots, still, page, &page.run);
    }

    fn dispatch(&mut self, ctx: &Context<Self>, msg: Msg) {
        let old_notice = self.page.notice.clone();
        let cmds = self.page.update(msg);
        if !self.page.lesson.terminal.has_shell() {
            self.shell_worker.terminate();
        }
        if self.page.notice != old_notice {
            // Cancel the previous notice's timer, which would close this one.
            self.notice = None;
        }
        for cmd in cmds {
            self.execute(ctx, cmd);
        }
        self.send_drill_job(ctx);
        let lang = self.page.settings.lang;
        if core::mem::replace(&mut self.requested_lang, lang) != lang {
            self.links.lang = lang;
            location::replace(&self.links, &location::route_fragment());
            fetch_facts(ctx, lang);
            let link = ctx.link().clone();
            spawn_local(async move {
                link.send_message(match fetch_messages(lang).await {
                    Ok(text) => Event::MessagesLoaded(lang, text),
                    Err(error) => Event::Page(Msg::ShowNotice(Notice::error(error))),
                });
            });
        }
    }

    fn send_drill_job(&mut self, ctx: &Context<Self>) {
        if !matches!(self.page.route, Route::Drills { .. }) {
            return self.drill_worker.terminate();
        }
        let progress = self.stored(DRILLS_KEY).unwrap_or_default();
        let environment = || Environment {
            progress,
            base_url: self.links.page(""),
            year_month: platform::year_month(),
        };
        let Page { drills, route, settings, .. } = &mut self.page;
        if let Some(job) = drills.next_job(route, settings.lang, environment) {
            let respond = |result| Event::Page(Msg::Drill(DrillMsg::Response(Box::new(result))));
            self.drill_worker.send(job, ctx.link().callback(respond));
        }
    }

    fn add_log_files(&mut self, ctx: &Context<Self>, files: Vec<platform::UserFile>) {
        let labels = self.logs.add(&self.page.log_explainer, files);
        self.dispatch(ctx, Msg::Log(LogMsg::FilesAdded(labels)));
    }

    /// The stored value of a key, including a pending write.
    fn stored(&self, key: &str) -> Option<String> {
        let waiting = self.pending_writes.get(key).map(|(value, _)| value.clone());
        waiting.or_else(|| platform::load(key))
    }

    fn transfer_progress(&mut self, ctx: &Context<Self>, what: &ProgressTransfer) {
        let (notice, cmds) = what.execute(&|key| self.stored(key));
        (self.page.notice, self.notice) = (Some(notice), None);
        for cmd in cmds {
            self.execute(ctx, cmd);
        }
    }

    fn execute(&mut self, ctx: &Context<Self>, cmd: Cmd) {
        match cmd {
            Cmd::Store(key, value) => {
                let link = ctx.link().clone();
                let (name, stored) = (key.clone(), value.clone());
                let write = move || {
                    if platform::store(&key, &value) {
                        link.send_message(Event::Stored(key));
                    } else {
                        link.send_message(Event::Page(Msg::ShowNotice(Notice::StorageDenied)));
                    }
                };
                self.pending_writes.insert(name, (stored, Timeout::new(STORE_DELAY_MS, write)));
            }
            Cmd::TransferProgress(what) => self.transfer_progress(ctx, &what),
            Cmd::CloseNoticeLater => {
                let link = ctx.link().clone();
                let close = move || link.send_message(Event::Page(Msg::CloseNotice));
                self.notice = Some(Timeout::new(NOTICE_MS, close));
            }
            Cmd::Navigate(fragment) => self.navigate(ctx, fragment),
            Cmd::ReplaceFragment(fragment) => location::replace(&self.links, &fragment),
            Cmd::RevealDrillOutput(focus) => self.drill_reveal = Some(focus),
            Cmd::RunLine(job) => {
                let respond = |result| Event::Page(Msg::Console(ConsoleMsg::Response(result)));
                self.shell_worker.send(*job, ctx.link().callback(respond));
            }
            Cmd::Download(name, text) => platform::download(&name, text.as_bytes()),
            Cmd::Export(what) => files::save(what, &self.page, &self.messages),
            Cmd::Copy(text) => copy(ctx, &text),
            // Some commands were mistakes on purpose, so add a warning.
            Cmd::CopyCommands(lines) => {
                copy(ctx, &format!("# {}\n{lines}\n", t!(self.messages, "typed-copy")));
            }
            Cmd::OpenWindow(url) => platform::open_window(&self.links.page(&url)),
            Cmd::CopyLink(fragment) => copy(ctx, &self.links.page(&fragment_to_url(&fragment))),
            Cmd::PostToParent(event) => platform::iframe::emit(&event),
            Cmd::Redirect(fragment) if fragment == location::route_fragment() => {}
            Cmd::Redirect(fragment) => {
                ctx.link().send_message(Event::Page(Msg::UrlChanged(fragment)));
            }
            Cmd::FetchFigure { id, lang } => {
                fetch(ctx, format!("answers/{id}.{}", lang.id()), Msg::PlayFigure);
            }
            Cmd::FocusNode(port) => platform::focus_node(port),
            Cmd::FocusConsole => self.focus_console = true,
            Cmd::FetchLesson { id, lang } => {
                let stored =
                    self.stored(&format!("lesson-{id}")).filter(|_| !self.page.settings.embedded);
                fetch(ctx, format!("lessons/{id}.{}", lang.id()), |lesson| {
                    Msg::Lesson(LessonMsg::Loaded(Box::new(lesson), stored))
                });
            }
            Cmd::FetchSituations(lang) => {
                let path = format!("lessons/situations.{}", lang.id());
                fetch(ctx, path, Msg::SituationsLoaded);
            }
            Cmd::ExplainLogs(lang) => {
                self.logs.explain(&mut self.page.log_explainer, lang, ctx.link());
            }
            Cmd::AddLogFile(log) => {
                self.add_log_files(ctx, Vec::from_iter(platform::UserFile::from_text(&log)));
            }
            Cmd::PollLiveCluster { since, after_ms } => {
                let link = ctx.link().clone();
                let ask = move || {
                    spawn_local(async move {
                        let report = platform::poll_live_cluster(since).await.map(Box::new);
                        link.send_message(Event::Page(Msg::LiveReport(report)));
                    });
                };
                Timeout::new(after_ms, ask).forget();
            }
            Cmd::FetchMap(lang) => self.fetch_course_map(ctx, lang),
        }
    }

    fn fetch_course_map(&self, ctx: &Context<Self>, lang: Lang) {
        // Progress that is not in storage yet counts, too.
        let unsaved: BTreeMap<String, String> = self
            .pending_writes
            .iter()
            .map(|(key, (value, _))| (key.clone(), value.clone()))
            .collect();
        let with_status = move |entry: CourseEntry| {
            let key = format!("lesson-{}", entry.id);
            let stored = unsaved.get(&key).cloned().or_else(|| platform::load(&key));
            let progress = stored.and_then(|stored| Progress::decode(&stored, &entry.id));
            let status = progress.map_or(LessonStatus::New, |progress| progress.status(&entry));
            (entry, status)
        };
        fetch(ctx, format!("lessons/map.{}", lang.id()), move |entries: Vec<CourseEntry>| {
            Msg::Lesson(LessonMsg::MapLoaded(entries.into_iter().map(with_status).collect()))
        });
    }
}

/// Puts a text into the clipboard; where the browser does not let it, the text is shown.
fn copy(ctx: &Context<App>, text: &str) {
    let link = ctx.link().clone();
    let shown = text.to_owned();
    platform::copy(text, move || {
        link.send_message(Event::Page(Msg::ShowNotice(Notice::ClipboardDenied(shown))));
    });
}

/// Fetches the version facts.
fn fetch_facts(ctx: &Context<App>, lang: Lang) {
    fetch(ctx, format!("facts/{}", lang.id()), move |all| Msg::VersionFactsLoaded(lang, all));
}

/// Fetches and decodes a file of the course, and sends the result or the error to the model.
fn fetch<T: serde::de::DeserializeOwned + 'static>(
    ctx: &Context<App>,
    path: String,
    then: impl FnOnce(T) -> Msg + 'static,
) {
    ctx.link().send_future(async move {
        let decode = |bytes: Vec<u8>| postcard::from_bytes(&bytes).map_err(FetchError::Decode);
        Event::Page(match platform::fetch(&path).await.and_then(decode) {
            Ok(content) => then(content),
            Err(error) => Msg::Lesson(LessonMsg::LoadFailed(error.to_string())),
        })
    });
}

impl From<ClockMsg> for Msg {
    fn from(msg: ClockMsg) -> Self {
        Self::Clock(msg)
    }
}

impl From<LessonMsg> for Msg {
    fn from(msg: LessonMsg) -> Self {
        Self::Lesson(msg)
    }
}
