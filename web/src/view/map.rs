//! The course map: the core lessons as one path, then the optional ones by part. No lesson is hard-coded.

use slotscope_tutorial::{CourseEntry, course};
use yew::prelude::*;

use super::{ViewContext, icon::Icon, overlay, versions};
use crate::{
    model::{LessonStatus, Msg, ProgressTransfer, Route, next_lesson},
    t,
};

type Entries = [(CourseEntry, LessonStatus)];

/// Renders the course map.
pub(super) fn map(cx: ViewContext<'_>) -> Html {
    let (entries, w) = (&cx.page.course_map, cx.messages);
    let (core, optional): (Vec<_>, Vec<_>) =
        entries.chunk_by(|(a, _), (b, _)| a.part == b.part).partition(|lessons| is_core(lessons));
    let lessons = core.iter().copied().flatten();
    let minutes: u32 = lessons.clone().map(|(entry, _)| u32::from(entry.minutes)).sum();
    let lead = (!entries.is_empty())
        .then(|| t!(w, "course-lead", n = lessons.count(), minutes = (minutes + 5) / 10 * 10));
    html! {
        <main class="site-page course" data-testid="map">
            { header(cx, &lead.unwrap_or_default()) }
            <div class="course-core">{ for core.iter().map(|lessons| part(cx, lessons)) }</div>
            <div class="course-optional">{ for optional.iter().map(|lessons| part(cx, lessons)) }</div>
            <div class="course-foot">
                <a class="course-drills" data-testid="map-drills" href={cx.links.route(&Route::Drills { id: None, run: None })}>
                    <b>{ t!(w, "course-drills") }{ Icon::Next.view() }</b>{ t!(w, "map-drills") }
                </a>
                { progress_transfer(cx) }
            </div>
        </main>
    }
}

/// Renders the title and the tabs that the map shares with the situations.
pub(super) fn header(cx: ViewContext<'_>, lead: &str) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let next = next_lesson(&page.course_map).map(|(entry, status)| {
        let label = match status {
            LessonStatus::New if entry.number == 1 => t!(w, "map-begin"),
            LessonStatus::New | LessonStatus::Begun(_) => t!(w, "map-go-on", n = entry.number),
            LessonStatus::Passed | LessonStatus::PassedWithHelp => t!(w, "map-again", n = entry.number),
        };
        html! { <a class="site-button filled" data-testid="map-next" href={href(cx, entry)}>{ label }{ Icon::Next.view() }</a> }
    });
    let tab = |route: Route, label: String, count: usize| {
        let is_current = (route == Route::Map) == (page.route == Route::Map);
        html! {
            <a href={cx.links.route(&route)} aria-current={is_current.then_some("page")}>
                { label }if count > 0 { <small>{ count }</small> }
            </a>
        }
    };
    html! {
        <>
            <div class="course-head">
                <div><h1 class="site-title">{ t!(w, "course-title") }</h1><p class="site-lead">{ lead }</p></div>
                { for next }
            </div>
            <div class="course-tabs">
                <nav aria-label={t!(w, "course-tabs")}>
                    { tab(Route::Map, t!(w, "course-lessons"), page.course_map.len()) }
                    { tab(Route::Situations { id: None, filter: None }, t!(w, "situations"), page.situations.len()) }
                </nav>
                <div class="needs-js">{ versions::user_version_selector(cx) }</div>
            </div>
        </>
    }
}

/// Renders the start page's link to where the reader left off. It is empty before and after the course.
pub(super) fn resume_card(cx: ViewContext<'_>) -> Html {
    let (entries, w) = (&cx.page.course_map, cx.messages);
    let has_begun = entries.iter().any(|(_, status)| *status != LessonStatus::New);
    let (entry, label) = match next_lesson(entries) {
        Some((entry, LessonStatus::Begun(screen))) => (
            entry,
            t!(w, "course-resume", n = entry.number, screen = screen + 1, of = entry.screens.len()),
        ),
        Some((entry, LessonStatus::New)) if has_begun => {
            (entry, t!(w, "map-go-on", n = entry.number))
        }
        _ => return Html::default(),
    };
    html! {
        <a class="course-resume" data-testid="resume" href={href(cx, entry)}>
            { picture(cx, entry) }
            <span>{ label }<b>{ &entry.title }</b></span>
            { Icon::Next.view() }
        </a>
    }
}

/// The part that these lessons belong to, unless it is one that the course does not have.
fn listed_part(lessons: &Entries) -> Option<&'static course::Part> {
    course::parts().get(usize::from(lessons.first()?.0.part).checked_sub(1)?)
}

fn is_core(lessons: &Entries) -> bool {
    listed_part(lessons).is_some_and(|part| part.is_core)
}

fn part(cx: ViewContext<'_>, lessons: &Entries) -> Html {
    let (w, is_core) = (cx.messages, is_core(lessons));
    let id = listed_part(lessons).map_or("other", |part| &part.id);
    let path = if is_core { t!(w, "course-core") } else { t!(w, "course-optional") };
    html! {
        <section>
            <h2>{ t!(w, &format!("course-part-{id}")) }{ " " }<small>{ path }</small></h2>
            <div>{ for lessons.iter().map(|(entry, status)| lesson(cx, entry, *status, is_core)) }</div>
        </section>
    }
}

fn lesson(cx: ViewContext<'_>, entry: &CourseEntry, status: LessonStatus, is_core: bool) -> Html {
    let w = cx.messages;
    let note = match status {
        LessonStatus::New if is_core => t!(w, "minutes", n = entry.minutes),
        LessonStatus::New => entry.subtitle.as_ref().unwrap_or(&entry.goal).clone(),
        LessonStatus::Begun(screen) => {
            t!(w, "course-begun", n = screen + 1, of = entry.screens.len())
        }
        LessonStatus::Passed => t!(w, "course-passed"),
        LessonStatus::PassedWithHelp => t!(w, "course-helped"),
    };
    html! {
        <a
            class="course-lesson"
            key={entry.id.clone()}
            href={href(cx, entry)}
            title={entry.goal.clone()}
            data-testid="map-lesson"
            data-lesson={entry.id.clone()}
            data-status={status.id()}
        >
            { picture(cx, entry) }
            <span class="course-number"><i>{ entry.number }</i></span>
            <b>{ &entry.title }</b>
            <small>{ note }</small>
        </a>
    }
}

fn href(cx: ViewContext<'_>, entry: &CourseEntry) -> String {
    cx.links.route(&Route::Lesson { id: entry.id.clone(), at: None })
}

fn picture(cx: ViewContext<'_>, entry: &CourseEntry) -> Html {
    let href = cx.links.asset(&format!("lessons/{}.svg#picture", entry.id));
    html! { <svg class="course-picture" viewBox="0 0 200 112" aria-hidden="true"><use {href} /></svg> }
}

/// Renders the buttons that export and import progress.
fn progress_transfer(cx: ViewContext<'_>) -> Html {
    let button = |id: &'static str, how: ProgressTransfer| {
        html! { <button data-testid={id} onclick={cx.on(Msg::ExportProgress(how))}>{ cx.messages.format(id, &[]) }</button> }
    };
    html! {
        <section class="progress-transfer needs-js">
            <p>{ t!(cx.messages, "luggage") }</p>
            { button("luggage-link", ProgressTransfer::Link) }
            { button("luggage-file", ProgressTransfer::File) }
            { overlay::open_file_button(cx, "luggage-open", Msg::ImportProgress) }
        </section>
    }
}
