//! The component of the speaker's window.

use slotscope_tutorial::{class::notes::NoteText, course};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    PageProps,
    clock::{Countdown, Stopwatch},
    plans::plan_list,
    speaker_drill::DrillPanel,
    widgets::{Controls, answer_bars},
};
use crate::{
    class::{
        browser::{self, Api, Channel, dom},
        format::display_name,
        speaker::{Cmd, Msg, Speaker},
        teacher::{Action, Snapshot},
    },
    model::Direction,
    platform,
};

pub(super) struct SpeakerPage {
    state: Speaker,
    controls: Controls,
    projector: Channel<Action>,
    line_input: NodeRef,
}

impl Component for SpeakerPage {
    type Message = Msg;
    type Properties = PageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (lang, link) = (ctx.props().lang, ctx.link());
        let on_key = link.batch_callback(|event| {
            clicker_direction(&event).map(Action::Clicker).map(Msg::Action)
        });
        platform::on_key(move |event| on_key.emit(event));
        // The notes are still useful if the facts fail to load.
        link.send_future_batch(async {
            Api::for_teacher().get(&[]).await.ok().map(Msg::FactsLoaded)
        });
        let projector = Channel::open(link.callback(Msg::Snapshot));
        projector.send(&Action::RequestSnapshot);
        Self {
            state: Speaker::new(lang),
            controls: Controls { lang, on_action: link.callback(Msg::Action) },
            projector,
            line_input: NodeRef::default(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let lang = self.state.lang;
        for cmd in self.state.update(msg, browser::unix_ms()) {
            match cmd {
                Cmd::Send(action) => self.projector.send(&action),
                Cmd::LoadNotes(lesson) => ctx.link().send_future_batch(async move {
                    // A lesson without notes has no file.
                    let bytes =
                        platform::fetch(&format!("../class/notes/{lesson}.{}.json", lang.id()))
                            .await
                            .ok()?;
                    Some(Msg::NotesLoaded(lesson, serde_json::from_slice(&bytes).ok()?))
                }),
                Cmd::ScrollToTop => browser::scroll_to_top(),
                Cmd::SaveResults => spawn_local(browser::save_results(Api::for_teacher(), lang)),
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let projector = &self.state.projector;
        let drill = projector.drill.as_ref().map(|drill| DrillPanel {
            drill,
            screen: &projector.frame.drill,
            class: &projector.class,
            proposals: &self.state.proposals,
            controls: &self.controls,
            line_input: &self.line_input,
            on_hover: ctx.link().callback(Msg::HoverProposals),
        });
        html! {
            <div class="speaker">
                <header>
                    <span data-testid="notes-place">{ for self.title() }</span>
                    <span class="grow" />
                    if let Some(start_ms) = self.state.started_ms { <Stopwatch {start_ms} /> }
                    if let Some(end_ms) = projector.countdown_end_ms { <Countdown {end_ms} /> }
                </header>
                if let Some(drill) = drill { { drill.view() } } else { { self.lesson_notes() } }
                { self.toolbar() }
                { self.lists() }
            </div>
        }
    }
}

impl SpeakerPage {
    fn title(&self) -> Option<String> {
        let projector = &self.state.projector;
        let Some(drill) = &projector.drill else {
            return Some(self.lesson_name(&projector.frame.lesson.as_ref()?.id));
        };
        let name = tr!(self.state.lang, "drill", n = drill.number()?);
        Some(format!("{name} · {}", drill.report.as_ref()?.story.title))
    }

    fn lesson_name(&self, id: &str) -> String {
        tr!(self.state.lang, "lesson", n = course::shown_number(id))
    }

    fn lesson_notes(&self) -> Html {
        let (lang, controls, notes) = (self.state.lang, &self.controls, self.state.current_notes());
        let Snapshot { frame, class, answers, .. } = &self.state.projector;
        html! {
            <main>
                <div class="script" data-testid="notes-say">
                    if let Some(notes) = notes {
                        { for notes.script.iter().map(|text| html! { <p>{ self.with_facts([text]) }</p> }) }
                    } else {
                        <p>{ tr!(lang, if self.state.is_before_class() { "notes-begin" } else { "no-notes" }) }</p>
                    }
                </div>
                <div class="next">
                    <p data-testid="notes-do">{ for notes.map(|notes| self.with_facts(&notes.actions)) }</p>
                    <p class="buttons">
                        if let Some(label) = &frame.next_label {
                            <button class="main" data-testid="notes-next" onclick={controls.onclick(Action::Clicker(Direction::Forward))}>
                                { label }
                            </button>
                        }
                        if let Some(id) = notes.and_then(|notes| notes.next_lesson.as_ref()) {
                            <button class="main" data-testid="notes-go" onclick={controls.onclick(Action::teach_from_start(&format!("#/learn/{id}")))}>
                                { self.lesson_name(id) }
                            </button>
                        }
                    </p>
                    <div class="bars" data-testid="class-bars">
                        if answers.len() == class.counts.len() {
                            { answer_bars(answers, &class.counts, class.is_open.then_some(controls)) }
                        }
                    </div>
                </div>
                <div class="questions" data-testid="notes-asked">
                    { for notes.iter().flat_map(|notes| &notes.questions).map(|(question, answer)| html! {
                        <p>
                            <span>{ tr!(lang, "may-ask") }</span>
                            <b>{ self.with_facts([question]) }</b>
                            { self.with_facts([answer]) }
                        </p>
                    }) }
                </div>
            </main>
        }
    }

    /// Joins notes into one paragraph, followed by the version-dependent facts that they link to.
    fn with_facts<'a>(&'a self, notes: impl IntoIterator<Item = &'a NoteText> + Copy) -> Html {
        let texts: Vec<&str> = notes.into_iter().map(|note| note.text.as_str()).collect();
        let facts = notes.into_iter().flat_map(|note| self.state.fact_lines(note));
        html! { <>{ texts.join(" ") }{ for facts.map(|line| html! { <small>{ line }</small> }) }</> }
    }

    fn toolbar(&self) -> Html {
        let Snapshot { class, drill, .. } = &self.state.projector;
        let controls = &self.controls;
        html! {
            <nav data-testid="notes-tools">
                if drill.is_none() { { controls.button("notes-back", "back", Action::Clicker(Direction::Back)) } }
                { controls.button("notes-lead", if class.is_led { "set-free" } else { "lead" }, Action::ToggleLead) }
                if drill.is_none() { { controls.button("notes-answers", "show-answers", Action::ToggleAnswers) } }
                { controls.button("notes-freeze", "freeze", Action::ToggleFreeze) }
                { controls.button("notes-spotlight", "spotlight", Action::ToggleSpotlight) }
                { controls.button("notes-minute", "add-minute", Action::AddMinute) }
                { controls.button("notes-stop", "stop-countdown", Action::StopCountdown) }
                { controls.button("notes-how-to-join", "how-to-join", Action::ToggleWelcome) }
                { controls.button("notes-results", "save-results", Action::SaveResults) }
            </nav>
        }
    }

    /// The students, their runs, and the plans.
    fn lists(&self) -> Html {
        let Snapshot { class, answers, .. } = &self.state.projector;
        let lang = self.state.lang;
        let answered: usize = class.counts.iter().sum();
        html! {
            <section class="lists">
                <details open=true>
                    <summary data-testid="class-here">
                        { tr!(lang, "online-count", n = class.online) }
                        if answered > 0 && !answers.is_empty() {
                            { " · " }{ tr!(lang, "answered-count", n = answered, total = class.online) }
                        }
                    </summary>
                    <ul class="students" data-testid="class-seats">
                        { for class.students.iter().map(|student| html! {
                            <li data-online={student.is_online.to_string()} data-answered={student.has_answered.to_string()}>
                                { display_name(lang, &student.name, student.number) }
                            </li>
                        }) }
                    </ul>
                </details>
                <details open=true>
                    <summary>{ tr!(lang, "runs") }</summary>
                    <ul data-testid="class-runs">
                        { for class.runs.iter().enumerate().map(|(index, run)| html! {
                            <li key={index}>
                                <button onclick={self.controls.onclick(Action::Open(run.run.clone()))}>
                                    { display_name(lang, &run.name, run.number) }
                                    if let Some(verdict) = &run.verdict { { " · " }{ verdict } }
                                </button>
                            </li>
                        }) }
                    </ul>
                </details>
                <details open=true>
                    <summary>{ tr!(lang, "plans") }</summary>
                    <div data-testid="class-plans">{ plan_list(&self.controls) }</div>
                </details>
            </section>
        }
    }
}

/// The arrow keys work like a clicker too, except in a text field.
fn clicker_direction(event: &KeyboardEvent) -> Option<Direction> {
    let is_typing = dom::is_in_text_field(event);
    match event.key().as_str() {
        "ArrowRight" if !is_typing => Some(Direction::Forward),
        "ArrowLeft" if !is_typing => Some(Direction::Back),
        key => Direction::from_page_key(key),
    }
}
