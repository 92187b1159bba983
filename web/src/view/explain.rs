//! Logs, outputs and errors of real servers, explained: a field for them, the state, the answers with their repair
//! procedures, the timeline, the servers, and the list of log messages.

use slotscope_tutorial::{
    course,
    diagnose::logs::{Candidate, TimelineEntry},
    repairs::{Procedure, Reference},
};
use yew::{html, html::Scope, prelude::*};

use super::{
    ViewContext,
    app::{App, Event},
    repairs, sentence,
};
use crate::{
    i18n::Lang,
    model::{FIELD_CHARS_MAX, LogExplainer, LogMsg, Msg, Route},
    platform::{self, UserFile, Worker},
    t,
    worker::explain::{Answer, Group, LogExplanation, Row, Sentence},
};

/// The browser resources for reading logs: the files that [`LogExplainer`] lists, and the worker.
#[derive(Debug, Default)]
pub(super) struct LogReader {
    files: Vec<UserFile>,
    worker: Worker,
}

impl LogReader {
    /// Adds the files that are not duplicates, and returns their labels.
    pub(super) fn add(
        &mut self,
        pasted: &LogExplainer,
        mut files: Vec<UserFile>,
    ) -> Vec<(String, u32)> {
        self.files.truncate(pasted.files.len());
        files.retain(|file| !self.files.iter().any(|had| had.is_same_file(file)));
        let labels = files.iter().map(UserFile::label).collect();
        self.files.append(&mut files);
        labels
    }

    /// Starts analysing the logs if needed, cancelling any analysis in progress.
    pub(super) fn explain(&mut self, pasted: &mut LogExplainer, lang: Lang, link: &Scope<App>) {
        self.files.truncate(pasted.files.len());
        if let Some(request) = pasted.next_job(lang) {
            let then =
                link.callback(|reply| Event::Page(Msg::Log(LogMsg::Response(Box::new(reply)))));
            let field = Some(&pasted.log).filter(|log| !log.trim().is_empty());
            let field = field.and_then(|log| UserFile::from_text(log));
            let files: Vec<UserFile> = field.iter().chain(&self.files).cloned().collect();
            self.worker.terminate();
            self.worker.send_with_files(request, &files, then);
        } else if !pasted.is_reading {
            self.stop();
        }
    }

    /// Terminates the worker, which frees its copy of the logs.
    pub(super) fn stop(&mut self) {
        self.worker.terminate();
    }
}

/// Renders the Explain screen.
pub(super) fn explain(cx: ViewContext<'_>) -> Html {
    let (pasted, w) = (&cx.page.log_explainer, cx.messages);
    let diagnosis = &pasted.explanation;
    let error_text = match &pasted.failure {
        None => diagnosis.error.clone(),
        Some(error) => t!(w, "explain-failed", error = error.to_string()),
    };
    // Files can be dropped anywhere. Dropped text keeps the browser's default handling.
    let ondrop = cx.link.callback(|e: DragEvent| Event::LogFilesAdded(UserFile::from_drop(&e)));
    html! {
        <main class="map logs" data-testid="explain" aria-busy={pasted.is_reading.to_string()} {ondrop} ondragover={|e: DragEvent| e.prevent_default()}>
            <h1 class="say">{ t!(w, "explain-title") }</h1>
            { for [field(cx)] }
            { file_picker(cx) }
            if !error_text.is_empty() { <p class="aside" role="alert" data-testid="log-wrong">{ error_text }</p> }
            { for diagnosis.status.as_ref().map(|it| state_line(cx, it.state.id(), &it.text)) }
            { for diagnosis.answers.first().map(|first| answer(cx, first, "answer")) }
            if diagnosis.replay.is_some() {
                <button class="main" data-testid="log-stage" onclick={cx.on(Msg::Log(LogMsg::ReplayInLab))}>{ t!(w, "explain-stage") }</button>
            }
            { for timeline(cx, diagnosis) }
            if diagnosis.answers.len() > 1 { <h2>{ diagnosis.findings_heading.clone() }</h2> }
            { for diagnosis.answers.iter().skip(1).map(|other| answer(cx, other, "also")) }
            { for diagnosis.notes.iter().map(|note| html! { <p data-testid="log-note">{ sentence(cx, note) }</p> }) }
            { for servers(diagnosis) }
            { for diagnosis.groups.iter().map(|one| group(cx, one)) }
        </main>
    }
}

/// Renders the status line of a diagnosis. The Lab and the attach screen use it too.
pub(super) fn state_line(cx: ViewContext<'_>, state: &str, text: &str) -> Html {
    html! { <p class="cluster-state" role="status" data-testid="cluster-state" data-state={state.to_owned()}>{ sentence(cx, text) }</p> }
}

fn field(cx: ViewContext<'_>) -> Html {
    let (pasted, w) = (&cx.page.log_explainer, cx.messages);
    let oninput = cx.link.callback(|e: InputEvent| {
        Event::Page(Msg::Log(LogMsg::Input(platform::value_of_input(&e))))
    });
    let onpaste = cx
        .link
        .callback(|e: yew::Event| Event::LogFilesAdded(UserFile::from_paste(&e, FIELD_CHARS_MAX)));
    // Only Yew's own `html!` macro supports `defaultvalue`.
    html! {
        <textarea key={pasted.cleared} data-testid="log" spellcheck="false" aria-label={t!(w, "explain-title")} placeholder={t!(w, "explain-hint")} defaultvalue={pasted.log.clone()} {oninput} {onpaste} />
    }
}

/// Renders the file picker, the chosen files and the reading status.
fn file_picker(cx: ViewContext<'_>) -> Html {
    let (pasted, w) = (&cx.page.log_explainer, cx.messages);
    let onchange = cx.link.callback(|e: yew::Event| Event::LogFilesAdded(UserFile::from_input(&e)));
    let file = |(name, kb): &(String, u32)| {
        let name = if name.is_empty() { t!(w, "explain-text") } else { name.clone() };
        let size = if *kb < 2000 { format!("{kb} kB") } else { format!("{} MB", kb / 1000) };
        html! { <span data-testid="log-file">{ format!("{name} ({size})") }</span> }
    };
    let status = match pasted.explanation.lines {
        _ if pasted.is_reading => t!(w, "explain-reading"),
        0 => String::new(),
        lines => t!(w, "explain-lines", n = lines),
    };
    html! {
        <div class="chosen-files">
            <label>{ t!(w, "explain-choose") }<input class="unseen" type="file" multiple=true data-testid="log-choose" {onchange} /></label>
            { for pasted.files.iter().map(file) }
            <span role="status" data-testid="log-status">{ status }</span>
            if !pasted.is_empty() {
                <button class="link" data-testid="log-clear" onclick={cx.on(Msg::Log(LogMsg::Clear))}>{ t!(w, "explain-clear") }</button>
            }
        </div>
    }
}

fn answer(cx: ViewContext<'_>, answer: &Answer, class: &'static str) -> Html {
    let candidate = |it: &Candidate| {
        html! { <li data-testid="log-candidate"><p>{ sentence(cx, &it.cause) }</p><p>{ sentence(cx, &it.check) }</p></li> }
    };
    let part = |part: &Sentence| {
        html! {
            <div>
                <dt>{ part.label.clone() }</dt>
                <dd>
                    <p>{ sentence(cx, &part.text) }</p>
                    { for part.proof.iter().map(|line| html! { <code data-testid="log-proof">{ line.clone() }</code> }) }
                    if !part.candidates.is_empty() { <ol class="candidates">{ for part.candidates.iter().map(candidate) }</ol> }
                </dd>
            </div>
        }
    };
    html! {
        <section class={format!("log-{class}")} data-testid={format!("log-{class}")} data-answer={answer.id.clone()}>
            <dl>{ for answer.sentences.iter().map(part) }</dl>
            { for answer.procedures.iter().map(|it| procedure(cx, it)) }
            // A new tab, because the pasted text is not stored and would be lost.
            if let Some(page) = &answer.page {
                <p><a data-testid="log-answer-page" href={cx.links.page(page)} target="_blank">{ t!(cx.messages, "explain-answer-page") }</a></p>
            }
            { for lesson_link(cx, &answer.lesson).map(|(href, name)| html! { <a {href}>{ name }</a> }) }
        </section>
    }
}

/// Renders a collapsed repair procedure.
fn procedure(cx: ViewContext<'_>, procedure: &Procedure) -> Html {
    let text = |text: &String| html! { <p>{ sentence(cx, text) }</p> };
    let other = |it: &Reference| html! { <p>{ repairs::link(cx, &it.id, &it.title) }</p> };
    let mut steps_before = 0;
    let sections = procedure.sections.iter().map(|section| {
        let start = (steps_before + 1).to_string();
        steps_before += section.steps.len();
        html! { <><h3>{ section.heading.clone() }</h3><ol {start}>{ for section.steps.iter().map(repairs::step) }</ol></> }
    });
    let sections: Vec<Html> = sections.collect();
    html! {
        <details class="log-repair" data-testid="log-repair" data-repair={procedure.id.clone()}>
            <summary>{ procedure.title.clone() }</summary>
            { text(&procedure.when) }
            { text(&procedure.placeholders) }
            { for sections }
            <h3>{ procedure.loss_heading.clone() }</h3>
            { text(&procedure.loss) }
            if !procedure.see_also.is_empty() { <h3>{ procedure.see_also_heading.clone() }</h3> }
            { for procedure.see_also.iter().map(other) }
        </details>
    }
}

fn timeline(cx: ViewContext<'_>, diagnosis: &LogExplanation) -> Option<Html> {
    let entry = |it: &TimelineEntry| {
        html! { <li><code>{ format!("{} {}", it.at, it.who) }</code><span>{ sentence(cx, &it.text) }</span></li> }
    };
    (!diagnosis.timeline.is_empty()).then(|| html! {
        <>
            <h2>{ diagnosis.timeline_heading.clone() }</h2>
            <ol class="log-rows" data-testid="log-timeline">{ for diagnosis.timeline.iter().map(entry) }</ol>
        </>
    })
}

fn servers(diagnosis: &LogExplanation) -> Option<Html> {
    let row = |[name, role]: &[String; 2]| {
        html! { <li><code>{ name.clone() }</code><span>{ role.clone() }</span></li> }
    };
    (!diagnosis.servers.is_empty()).then(|| {
        html! {
            <ul class="log-rows" data-testid="log-servers">{ for diagnosis.servers.iter().map(row) }</ul>
        }
    })
}

fn group(cx: ViewContext<'_>, group: &Group) -> Html {
    let row = |row: &Row| {
        let (href, lesson) = lesson_link(cx, &row.lesson).unzip();
        html! {
            <a class="cell" {href} data-testid="told" data-rule={row.rule.clone()} data-times={row.count.to_string()}>
                <b>{ sentence(cx, &row.meaning) }</b>
                <code>{ row.line.clone() }</code>
                <span class="status">{ for lesson }</span>
            </a>
        }
    };
    html! {
        <>
            <h2>{ group.heading.clone() }</h2>
            { for group.rows.iter().map(row) }
            if group.left_out > 0 { <p>{ t!(cx.messages, "explain-left-out", n = group.left_out) }</p> }
        </>
    }
}

/// Returns the link and label of a lesson, or `None` if `id` is empty.
fn lesson_link(cx: ViewContext<'_>, id: &str) -> Option<(String, String)> {
    let href = cx.links.route(&Route::Lesson { id: id.into(), at: None });
    (!id.is_empty()).then(|| (href, t!(cx.messages, "lesson-n", n = course::shown_number(id))))
}

/// Lists the known and the guessed facts of a Lab run that was reconstructed from logs.
pub(super) fn incident_facts(cx: ViewContext<'_>) -> Option<Html> {
    let w = cx.messages;
    let list = |is_known: bool, heading: String| {
        let facts = cx.run.facts.iter().filter(|fact| fact.is_known == is_known);
        html! {
            <>
                <b>{ heading }</b>
                <ul>{ for facts.map(|fact| html! { <li data-testid="incident-fact" data-known={is_known.to_string()}>{ fact.text.clone() }</li> }) }</ul>
            </>
        }
    };
    (!cx.run.facts.is_empty()).then(|| html! {
        <details class="incident" data-testid="incident">
            <summary>{ t!(w, "incident-facts") }</summary>
            { list(true, t!(w, "incident-known")) }
            { list(false, t!(w, "incident-guessed")) }
            <a data-testid="incident-back" href={cx.links.route(&Route::Explain)}>{ t!(w, "incident-back") }</a>
        </details>
    })
}
