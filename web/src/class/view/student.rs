//! The component of a student's page.

use std::{cell::Cell, rc::Rc};

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::{html::Scope, prelude::*};

use super::{PageProps, clock::Countdown, join_form::JoinForm, student_drill::GroupDrillView};
use crate::{
    class::{
        browser::{Api, EmbeddedPage, dom, set_input_value, unix_ms},
        student::{Cmd, GroupDrill, Msg, Student, Submission},
    },
    model::FrameEvent,
    platform::{self, Worker},
    worker::drill::report::ReportRun,
};

/// How long the hand-in button shows the result of a hand-in.
const NOTICE_MS: u32 = 4000;

pub(super) struct StudentPage {
    state: Student,
    page: EmbeddedPage,
    worker: Worker,
    countdown_end_ms: Option<u64>,
    /// Numbers the submissions, so that only the latest one is retried.
    latest_submission: Rc<Cell<u64>>,
    notice_timer: Option<Timeout>,
    status_bar: NodeRef,
    drill_input: NodeRef,
    drill_question: NodeRef,
    /// The drill question that was last scrolled into view.
    scrolled_to: Option<u64>,
}

impl Component for StudentPage {
    type Message = Msg;
    type Properties = PageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut component = Self {
            state: Student::new(ctx.props().lang, platform::load),
            page: EmbeddedPage::new(ctx.link().callback(Msg::Frame)),
            worker: Worker::default(),
            countdown_end_ms: None,
            latest_submission: Rc::default(),
            notice_timer: None,
            status_bar: NodeRef::default(),
            drill_input: NodeRef::default(),
            drill_question: NodeRef::default(),
            scrolled_to: None,
        };
        if component.state.key.is_some() {
            component.execute(Cmd::Poll, ctx.link());
        }
        component
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        if let Msg::Polled(Ok(class)) = &msg {
            self.countdown_end_ms = class.countdown_ms.map(|ms| unix_ms().saturating_add(ms));
        } else if matches!(msg, Msg::Frame(FrameEvent::Ready)) {
            self.page.set_ready();
        }
        for cmd in self.state.update(msg) {
            self.execute(cmd, ctx.link());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (state, lang, link) = (&self.state, self.state.lang, ctx.link());
        let group_drill = state.group_drill.as_ref().map(|drill| GroupDrillView {
            drill,
            lang,
            input: &self.drill_input,
            question: &self.drill_question,
            on_input: link.callback(Msg::Drill),
        });
        let onanimationend = |event: AnimationEvent| dom::end_flash(&event);
        html! {
            <div class="student" data-testid="class-student" data-state={state.status().id()}>
                <header ref={&self.status_bar} class="status-bar" hidden={state.key.is_none()} {onanimationend}>
                    <span data-testid="class-state" role="status">{ state.status_text() }</span>
                    <span class="grow" />
                    if let Some(end_ms) = self.countdown_end_ms { <Countdown {end_ms} /> }
                    if state.can_hand_in() {
                        <button data-testid="class-hand-in" onclick={link.callback(|_| Msg::HandIn)}>
                            { tr!(lang, state.hand_in_notice.unwrap_or("hand-in")) }
                        </button>
                    }
                </header>
                if let Some(fragment) = &state.initial_fragment {
                    { self.page.view(&platform::query(), fragment, state.class.is_none() || group_drill.is_some()) }
                }
                if let Some(drill) = &group_drill { { drill.view() } }
                if state.key.is_none() {
                    <JoinForm {lang} error={state.join_error.map(|id| tr!(lang, id))} on_join={link.callback(Msg::Join)} />
                }
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let question = self.state.group_drill.as_ref().and_then(GroupDrill::open_question);
        if question.is_some() && question != self.scrolled_to {
            dom::scroll_into_view(&self.drill_question);
        }
        self.scrolled_to = question;
    }
}

impl StudentPage {
    fn execute(&mut self, cmd: Cmd, link: &Scope<Self>) {
        let api = Api { key: self.state.key.clone().unwrap_or_default() };
        match cmd {
            Cmd::Join(request) => link.send_future(async move {
                let result = api.post(&request).await;
                Msg::Joined(request, result)
            }),
            Cmd::Poll => spawn_local(api.poll(link.callback(Msg::Polled))),
            // Without storage, the student has to join again after a reload.
            Cmd::Store(key, value) => _ = platform::store(key, &value),
            Cmd::Frame(request) => self.page.send(request),
            Cmd::Submit(submission) => {
                let latest = Rc::clone(&self.latest_submission);
                let number = latest.get() + 1;
                latest.set(number);
                link.send_future_batch(async move {
                    let is_latest = || latest.get() == number;
                    let result = match &submission {
                        Submission::Answer(body) => api.send_while(body, is_latest).await,
                        Submission::Guess(body) => api.send_while(body, is_latest).await,
                        Submission::Propose(body) | Submission::Second(body) => {
                            api.send_while(body, is_latest).await
                        }
                    };
                    (result.is_ok() || is_latest()).then_some(Msg::Submitted(submission, result))
                });
            }
            Cmd::Report(run) => {
                let job = ReportRun { run, lang: self.state.lang };
                self.worker.send(job, link.callback(|result| Msg::Reported(Box::new(result))));
            }
            Cmd::HandIn(request) => link.send_future(async move {
                let result = api.send(&request).await;
                Msg::HandedIn(request, result)
            }),
            Cmd::ExpireNotice => {
                let link = link.clone();
                self.notice_timer =
                    Some(Timeout::new(NOTICE_MS, move || link.send_message(Msg::NoticeExpired)));
            }
            Cmd::FlashStatus => dom::flash(&self.status_bar),
            Cmd::ClearInput => set_input_value(&self.drill_input, ""),
        }
    }
}
