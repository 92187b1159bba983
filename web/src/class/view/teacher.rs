//! The components of the teacher's projector window.

use std::rc::Rc;

use slotscope_tutorial::{
    Lang,
    class::protocol::{JoinInfo, TeacherUpdate},
};
use wasm_bindgen_futures::spawn_local;
use yew::{html::Scope, prelude::*};

use super::{
    PageProps,
    clock::Countdown,
    plans::plan_list,
    poll::poll_overlay,
    run_board::run_board,
    widgets::{Controls, answer_bars},
};
use crate::{
    class::{
        browser::{self, Api, Channel, EmbeddedPage, dom, run_job},
        teacher::{Action, AnswerDisplay, Cmd, DrillAction, Msg, Snapshot, Teacher},
    },
    model::{Direction, FrameEvent},
    platform::{self, Worker},
    worker::drill::report::{ListDrills, ReportRun},
};

/// The test id, message id and action of each item in the "More" menu.
const MENU: [(&str, &str, Action); 7] = [
    ("class-notes", "notes", Action::OpenNotes),
    ("class-how-to-join", "how-to-join", Action::ToggleWelcome),
    ("class-minute", "add-minute", Action::AddMinute),
    ("class-stop", "stop-countdown", Action::StopCountdown),
    ("class-freeze", "freeze", Action::ToggleFreeze),
    ("class-spotlight", "spotlight", Action::ToggleSpotlight),
    ("class-results", "save-results", Action::SaveResults),
];

/// Shows the projector window once the server has accepted the key in the URL.
#[function_component]
pub(super) fn TeacherPage(&PageProps { lang }: &PageProps) -> Html {
    let response = use_state(|| None);
    let setter = response.setter();
    use_effect_with((), |()| {
        spawn_local(async move { setter.set(Some(Api::for_teacher().get::<JoinInfo>(&[]).await)) });
    });
    match (*response).clone() {
        None => Html::default(),
        Some(Ok(join_info)) => html! { <Projector {lang} {join_info} /> },
        Some(Err(_)) => html! {
            <div class="projector">
                <main class="welcome" data-testid="class-welcome"><h1>{ tr!(lang, "error-no-key") }</h1></main>
            </div>
        },
    }
}

#[derive(PartialEq, Properties)]
struct ProjectorProps {
    lang: Lang,
    join_info: JoinInfo,
}

struct Projector {
    state: Teacher,
    controls: Controls,
    api: Api,
    page: EmbeddedPage,
    speaker: Channel<Snapshot>,
    worker: Rc<Worker>,
    /// Replays students' runs, so that a long run does not delay the teacher's next line.
    replay_worker: Worker,
    spotlight: NodeRef,
    menu: NodeRef,
}

impl Component for Projector {
    type Message = Msg;
    type Properties = ProjectorProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (lang, link) = (ctx.props().lang, ctx.link());
        let on_key = link.batch_callback(|event: KeyboardEvent| {
            Direction::from_page_key(&event.key()).map(Action::Clicker).map(Msg::Action)
        });
        platform::on_key(move |event| on_key.emit(event));
        let (api, on_polled) = (Api::for_teacher(), link.callback(Msg::Polled));
        spawn_local(async move {
            api.send(&TeacherUpdate { is_led: Some(true), ..TeacherUpdate::default() }).await.ok();
            api.poll(on_polled).await;
        });
        Self {
            state: Teacher::new(lang),
            controls: Controls { lang, on_action: link.callback(Msg::Action) },
            api: Api::for_teacher(),
            page: EmbeddedPage::new(link.callback(Msg::Frame)),
            speaker: Channel::open(link.callback(Msg::Action)),
            worker: Rc::default(),
            replay_worker: Worker::default(),
            spotlight: NodeRef::default(),
            menu: NodeRef::default(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(FrameEvent::Ready) => self.page.set_ready(),
            // The iframe is in the top left corner, so its coordinates are also the window's.
            Msg::Frame(FrameEvent::PointerMoved(x, y)) => {
                move_spotlight(&self.spotlight, x, y);
                return false;
            }
            // A click outside a popover closes it, unless the click is in an iframe.
            Msg::Frame(FrameEvent::PointerDown) => {
                dom::hide_popover(&self.menu);
                return false;
            }
            _ => {}
        }
        for cmd in self.state.update(msg, browser::unix_ms()) {
            self.execute(cmd, ctx.link());
        }
        self.speaker.send(&self.state.snapshot());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (state, controls, join_info) = (&self.state, &self.controls, &ctx.props().join_info);
        let class = classes!(
            "projector",
            state.is_frozen.then_some("frozen"),
            state.is_disconnected.then_some("disconnected")
        );
        let spotlight = self.spotlight.clone();
        let onpointermove = move |event: PointerEvent| {
            move_spotlight(&spotlight, event.client_x(), event.client_y());
        };
        html! {
            <div {class} {onpointermove}>
                <div class="viewport">
                    { self.page.view("?profile=projector&theme=light", "#/learn", false) }
                    if let Some(poll) = state.drill.visible_poll() { { poll_overlay(controls, poll, &state.class) } }
                    if let Some(drill) = state.drill.number().filter(|_| state.drill.shows_runs) {
                        { run_board(controls, &state.runs.finished(&state.class.runs, drill), state.class.online) }
                    }
                    <div ref={&self.spotlight} class="spotlight" data-testid="class-spotlight" hidden={!state.shows_spotlight} />
                    if let Some(end_ms) = state.countdown_end_ms { <Countdown {end_ms} /> }
                </div>
                { self.dock(join_info) }
                <div ref={&self.menu} id="tools" class="tools" popover="auto">
                    { for MENU.map(|(test_id, label_id, action)| html! {
                        <button data-testid={test_id} popovertarget="tools" popovertargetaction="hide" onclick={controls.onclick(action)}>
                            { tr!(state.lang, label_id) }
                        </button>
                    }) }
                </div>
                { self.welcome(join_info) }
            </div>
        }
    }
}

impl Projector {
    fn execute(&mut self, cmd: Cmd, link: &Scope<Self>) {
        let (api, worker, lang) = (self.api.clone(), Rc::clone(&self.worker), self.state.lang);
        match cmd {
            Cmd::Frame(request) => self.page.send(request),
            Cmd::Publish(position) => {
                link.send_future(async move { Msg::Published(api.send(&position).await) });
            }
            // If one of these two fails, the screen does not change, and the teacher can click again.
            Cmd::Update(request) => spawn_local(async move { _ = api.send(&request).await }),
            Cmd::Remove(request) => spawn_local(async move { _ = api.send(&request).await }),
            Cmd::Report(run) => link.send_future(async move {
                let report = run_job(&worker, ReportRun { run: run.clone(), lang }).await;
                let drills = run_job(&worker, ListDrills { lang }).await;
                Msg::Reported(run, Box::new(report.and_then(|report| Ok((report, drills?)))))
            }),
            Cmd::FindChoices(poll_id, request) => link.send_future(async move {
                let random = usize::try_from(platform::random_seed()).unwrap_or_default();
                Msg::ChoicesFound(
                    poll_id,
                    request.find(async |job| run_job(&worker, job).await, random).await,
                )
            }),
            Cmd::Replay(run) => {
                let job = ReportRun { run: run.clone(), lang };
                self.replay_worker.send(
                    job,
                    link.callback(move |result| Msg::Replayed(run.clone(), Box::new(result))),
                );
            }
            Cmd::SendVerdict(request) => link.send_future(async move {
                api.send(&request).await.ok();
                Msg::VerdictSent(request.run)
            }),
            Cmd::OpenNotes => browser::open_speaker_window(),
            Cmd::SaveResults => spawn_local(browser::save_results(api, lang)),
        }
    }

    fn dock(&self, join_info: &JoinInfo) -> Html {
        let Teacher { lang, ref class, ref drill, ref question, .. } = self.state;
        let (controls, display) = (&self.controls, self.state.answer_display());
        let answered: usize = class.counts.iter().sum();
        let answers = match display {
            AnswerDisplay::Hidden => Html::default(),
            AnswerDisplay::Total => {
                html! { <p>{ tr!(lang, "answered-count", n = answered, total = class.online) }</p> }
            }
            AnswerDisplay::Bars => answer_bars(&question.answers, &class.counts, None),
        };
        html! {
            <footer class="dock">
                <p class="address">
                    { address(join_info) }
                    <b class="join-code" data-testid="class-letters">{ &join_info.code }</b>
                    <span data-testid="class-here">{ tr!(lang, "online-count", n = class.online) }</span>
                </p>
                <div class="bars" data-testid="class-bars">{ answers }</div>
                <nav>
                    if drill.report.is_some() && (drill.shows_runs || !class.is_led) {
                        { controls.button("class-all-runs", if drill.shows_runs { "hide-runs" } else { "all-runs" }, DrillAction::ToggleRuns) }
                    }
                    <button data-testid="class-lead" data-led={class.is_led.to_string()} onclick={controls.onclick(Action::ToggleLead)}>
                        { tr!(lang, if class.is_led { "set-free" } else { "lead" }) }
                    </button>
                    if display == AnswerDisplay::Total {
                        { controls.button("class-show-answers", "show-answers", Action::ToggleAnswers) }
                    }
                    <button data-testid="class-tools" popovertarget="tools">{ tr!(lang, "tools") }</button>
                </nav>
            </footer>
        }
    }

    fn welcome(&self, join_info: &JoinInfo) -> Html {
        let lang = self.state.lang;
        // A margin of two modules lets phones detect the code.
        let view_box = format!("-2 -2 {0} {0}", join_info.qr_size + 4);
        html! {
            <main class="welcome" data-testid="class-welcome" hidden={!self.state.shows_welcome}>
                <section class="join-info">
                    <h1>{ tr!(lang, "join-title") }</h1>
                    <div data-testid="class-picture">
                        <svg viewBox={view_box} role="img"><path d={join_info.qr_path.clone()} /></svg>
                    </div>
                    <p>{ tr!(lang, "or-type") }</p>
                    <p class="address">{ address(join_info) }</p>
                    <p class="join-code" data-testid="class-letters">{ &join_info.code }</p>
                    <p class="online" data-testid="class-here">{ tr!(lang, "online-count", n = self.state.class.online) }</p>
                </section>
                <section class="plans" data-testid="class-plans">
                    { plan_list(&self.controls) }
                    <p class="aside">
                        { self.controls.button("class-notes-first", "notes", Action::OpenNotes) }
                        { tr!(lang, "notes-where") }
                    </p>
                </section>
            </main>
        }
    }
}

fn address(join_info: &JoinInfo) -> Html {
    html! { <b data-testid="class-address">{ join_info.address.trim_start_matches("http://") }</b> }
}

/// Sets the style directly, which saves rendering the whole window on each pointer move.
fn move_spotlight(spotlight: &NodeRef, x: i32, y: i32) {
    dom::set_style(spotlight, "--pointer", &format!("{x}px {y}px"));
}
