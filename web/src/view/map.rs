//! The course map: lessons grouped by part, with their progress. No lesson is hard-coded.

use slotscope_tutorial::CourseEntry;
use yew::prelude::*;

use super::{ViewContext, overlay, versions};
use crate::{
    model::{LessonStatus, Msg, ProgressTransfer, Route, next_lesson},
    platform, t,
};

/// Renders the course map.
pub(super) fn map(cx: ViewContext<'_>) -> Html {
    let (entries, w) = (&cx.page.course_map, cx.messages);
    let mut parts: Vec<u8> = entries.iter().map(|(entry, _)| entry.part).collect();
    parts.dedup();
    let next = next_lesson(entries).map(|(entry, status)| {
        let number = number(entry);
        let label = match status {
            LessonStatus::New if number == "1" => t!(w, "map-begin"),
            LessonStatus::New | LessonStatus::Begun(_) => t!(w, "map-go-on", n = number),
            LessonStatus::Passed | LessonStatus::PassedWithHelp => t!(w, "map-again", n = number),
        };
        let href = Route::Lesson { id: entry.id.clone(), at: None }.fragment();
        html! { <a class="main" data-testid="map-next" {href}>{ label }</a> }
    });
    let parts = parts.into_iter().map(|part| {
        let lessons = entries.iter().filter(|(entry, _)| entry.part == part);
        // A part's width follows its lesson count, so two short parts share a row.
        let style = format!("--lessons: {}", lessons.clone().count().min(6));
        html! {
            <section class="part" key={part.to_string()} {style}>
                <h2>{ t!(w, &format!("part-{part}")) }</h2>
                <div class="cells">{ for lessons.map(|(entry, status)| lesson_card(cx, entry, *status)) }</div>
            </section>
        }
    });
    html! {
        <main class="map" data-testid="map">
            <div class="map-head"><h1 class="say">{ t!(w, "map-title") }</h1>{ for next }</div>
            { versions::user_version_selector(cx) }
            <div class="parts">{ for parts }</div>
            <a class="link-card" data-testid="map-drills" href="#/drills"><b>{ t!(w, "drills") }</b>{ t!(w, "map-drills") }</a>
            <p class="left-out">{ t!(w, "map-more") }</p>
            { progress_transfer(cx) }
        </main>
    }
}

/// Renders the buttons that export and import progress.
fn progress_transfer(cx: ViewContext<'_>) -> Html {
    let button = |id: &'static str, how: ProgressTransfer| {
        html! { <button data-testid={id} onclick={cx.on(Msg::ExportProgress(how))}>{ cx.messages.format(id, &[]) }</button> }
    };
    html! {
        <section class="progress-transfer">
            <p>{ t!(cx.messages, "luggage") }</p>
            { button("luggage-link", ProgressTransfer::Link) }
            { button("luggage-file", ProgressTransfer::File) }
            { overlay::open_file_button(cx, "luggage-open", Msg::ImportProgress) }
        </section>
    }
}

fn number(entry: &CourseEntry) -> String {
    entry.id.trim_start_matches('0').to_owned()
}

fn lesson_card(cx: ViewContext<'_>, entry: &CourseEntry, status: LessonStatus) -> Html {
    let w = cx.messages;
    let status_text = match status {
        LessonStatus::New => t!(w, "minutes", n = entry.minutes),
        LessonStatus::Begun(screen) => {
            t!(w, "status-begun", n = screen + 1, of = entry.screens.len())
        }
        LessonStatus::Passed => t!(w, "status-passed"),
        LessonStatus::PassedWithHelp => t!(w, "status-helped"),
    };
    let bars = matches!(status, LessonStatus::Begun(_)).then(|| {
        let LessonStatus::Begun(here) = status else { return Html::default() };
        let bar = |at| classes!((at <= here).then_some("seen"), (at == here).then_some("now"));
        html! { <span class="screens" aria-hidden="true">{ for (0..entry.screens.len()).map(|at| html! { <i class={bar(at)} /> }) }</span> }
    });
    // A lesson's picture gets its colours once the lesson is started.
    let class = classes!("cell", (status == LessonStatus::New).then_some("later"));
    html! {
        <a
            {class}
            key={entry.id.clone()}
            href={Route::Lesson { id: entry.id.clone(), at: None }.fragment()}
            data-testid="map-lesson"
            data-lesson={entry.id.clone()}
            data-status={status.id()}
        >
            <svg viewBox="0 0 200 112" aria-hidden="true"><use href={platform::asset_url(&format!("lessons/{}.svg#picture", entry.id))} /></svg>
            <b><i>{ number(entry) }</i>{ entry.title.clone() }</b>
            <span class="can">{ entry.goal.clone() }</span>
            <span class="status">{ status_text }</span>
            { for bars }
        </a>
    }
}
