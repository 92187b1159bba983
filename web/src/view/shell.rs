//! The frame around every screen: one white sheet with a quiet line on top.

use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{ViewContext, app::Event, drills, overlay, timeline};
use crate::{
    i18n::{Lang, reason, seconds},
    model::{AttachState, LessonMsg, Msg, Notice, Overlay, Route, ShareScope, Tab, Theme},
    t,
};

/// The whole page.
pub(super) fn shell(s: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    let page = s.page;
    let settings = &page.settings;
    let class = classes!(
        "app",
        format!("on-{}", page.route.id()),
        page.route.is_document().then_some("is-document"),
        page.has_lanes().then_some("with-lanes"),
        s.run.beside.is_some().then_some("side-by-side"),
        (settings.excerpt && page.route.id() == "lab").then_some("embedded"),
        page.lesson.aimed.then_some("aimed"),
        (!page.staging.shows(&Layer::Nodes)).then_some("flat"),
        page.lesson.is_busy().then_some("busy"),
        (page.route == Route::Attach && page.attached.bridge == AttachState::Lost)
            .then_some("lost"),
    );
    let in_lesson = page.route.is_told();
    let onmousemove = (in_lesson && !page.lesson.aimed).then(|| {
        s.link.batch_callback(|e: MouseEvent| {
            let moved = e.movement_x() != 0 || e.movement_y() != 0;
            moved.then_some(Event::Page(Msg::Lesson(LessonMsg::Aimed)))
        })
    });
    let body = super::screen(s, canvas, other);
    html! {
        <div
            {class}
            {onmousemove}
            data-testid="app"
            data-lang={settings.lang.id()}
            data-theme={settings.theme.id()}
            data-route={page.route.id()}
            data-time-us={s.run.picture.now.as_micros().to_string()}
            data-digest={format!("{:016x}", s.run.picture.digest)}
            data-playing={page.play.playing.to_string()}
            data-epoch={s.run.picture.epoch().to_string()}
            data-covered={s.run.scene.served.to_string()}
            data-seq={s.run.picture.seq.to_string()}
            data-tab={tab_name(page.tab)}
        >
            { header(s) }
            { notice(s) }
            { body }
            { overlay::overlay(s) }
            <p class="unseen" role="status" aria-live="polite">{ announcement(s) }</p>
        </div>
    }
}

/// The name of a tab in attributes.
pub(super) const fn tab_name(tab: Tab) -> &'static str {
    match tab {
        Tab::Why => "why",
        Tab::Node => "node",
        Tab::Writes => "writes",
        Tab::Matrix => "matrix",
        Tab::Log => "log",
        Tab::Console => "console",
    }
}

fn header(s: ViewContext<'_>) -> Html {
    let (page, words) = (s.page, s.words);
    let place = |route: Route, text: String| {
        let (here, href) = (page.route.id() == route.id(), route.fragment());
        html! { <a {href} class={here.then_some("here")} aria-current={here.then_some("page")}>{ text }</a> }
    };
    let lesson = page.lesson.player.as_ref().map(slotscope_tutorial::Player::lesson);
    let lesson = lesson.filter(|_| matches!(page.route, Route::Lesson { .. })).map(|lesson| {
        let number = t!(words, "lesson-n", n = lesson.id.trim_start_matches('0'));
        ("#/learn", t!(words, "learn"), number, lesson.title.clone())
    });
    let drill = drills::header_title(s)
        .map(|name| ("#/drills", t!(words, "drills"), t!(words, "drills"), name));
    let title = lesson.or(drill).map(|(href, title, number, name)| {
        html! {
            <a class="lesson-name" {href} {title}>
                <span class="lesson-number">{ number }</span>{ "\u{2002}" }
                <span class="here">{ name }</span>
            </a>
        }
    });
    let languages = Lang::ALL.into_iter().filter(|lang| *lang != page.settings.lang).map(|lang| {
        let id = format!("lang-{}", lang.id());
        html! { <button data-testid={id} lang={lang.tag()} onclick={s.on(Msg::LangChosen(lang))}>{ lang.name() }</button> }
    });
    html! {
        <header class="top">
            <a class="brand" href="#/" aria-label="Slotscope">
                <svg viewBox="0 0 32 32" width="20" height="20" aria-hidden="true">
                    <circle cx="16" cy="16" r="13" class="brand-ring" />
                    <circle cx="16" cy="16" r="6" class="brand-dot" />
                </svg>
                if title.is_none() { <span>{ "Slotscope" }</span> }
            </a>
            if let Some(title) = title { { title } } else {
                <nav aria-label={t!(words, "screens")}>
                    { place(Route::Map, t!(words, "learn")) }
                    { place(Route::Situations { id: None }, t!(words, "situations")) }
                    { place(Route::Lab { run: None }, t!(words, "lab")) }
                    // A phone has no room for it, nor has the lab beside its futures: there it is in the menu.
                    if !page.settings.narrow && !matches!(page.route, Route::Lab { .. }) {
                        { place(Route::Drills { id: None, run: None }, t!(words, "drills")) }
                    }
                </nav>
            }
            if matches!(page.route, Route::Lab { .. }) && !page.settings.narrow { { timeline::futures(s) } }
            <span class="grow" />
            if matches!(page.route, Route::Lab { .. }) && !page.settings.narrow {
                <button data-testid="share" onclick={s.on(Msg::SharePressed)}>{ t!(words, "share") }</button>
            }
            { for languages }
            { menu(s) }
        </header>
    }
}

/// Rare things.
fn menu(s: ViewContext<'_>) -> Html {
    let (page, w) = (s.page, s.words);
    let theme = match page.settings.theme {
        Theme::Light => t!(w, "theme-to-dark"),
        Theme::Dark => t!(w, "theme-to-light"),
    };
    let profile = if page.settings.on_wall() { t!(w, "to-desk") } else { t!(w, "to-wall") };
    let in_lesson = matches!(page.route, Route::Lesson { .. });
    // The browser closes a popover by itself: on Escape, on a click elsewhere, and on a choice.
    let item = |id: &'static str, text: String, msg: Msg| {
        html! { <button data-testid={id} popovertarget="menu" popovertargetaction="hide" onclick={s.on(msg)}>{ text }</button> }
    };
    html! {
        <>
            <button class="more" data-testid="menu" popovertarget="menu" aria-label={t!(w, "menu")}>{ "•••" }</button>
            <div class="menu" id="menu" popover="auto">
                if !page.settings.on_wall() { { item("theme-switch", theme, Msg::ThemeFlipped) } }
                if !page.settings.narrow { { item("profile-switch", profile, Msg::ProfileFlipped) } }
                if in_lesson {
                    { item("start-over", t!(w, "start-over"), Msg::Lesson(LessonMsg::StartedOver)) }
                    { item("to-map", t!(w, "learn"), Msg::Sent(Route::Map)) }
                    { item("to-lab", t!(w, "lab"), Msg::Sent(Route::Lab { run: None })) }
                }
                if in_lesson || matches!(page.route, Route::Lab { .. }) {
                    { item("files", t!(w, "files"), Msg::Overlaid(Some(Overlay::Files))) }
                }
                { item("versions", t!(w, "versions-menu"), Msg::Overlaid(Some(Overlay::Versions))) }
                { item("to-drills", t!(w, "drills"), Msg::Sent(Route::Drills { id: None, run: None })) }
                { item("to-explain", t!(w, "explain"), Msg::Sent(Route::Explain)) }
                { item("to-repairs", t!(w, "repairs"), Msg::Sent(Route::Repairs { id: None })) }
                { item("to-attach", t!(w, "attach"), Msg::Sent(Route::Attach)) }
                if matches!(page.route, Route::Lab { .. }) {
                    if page.settings.narrow { { item("share", t!(w, "share"), Msg::SharePressed) } }
                    { item("keys-help", t!(w, "keys"), Msg::Overlaid(Some(Overlay::Keys))) }
                    { item("run-about", t!(w, "run-title"), Msg::Overlaid(Some(Overlay::Run))) }
                }
            </div>
        </>
    }
}

fn notice(s: ViewContext<'_>) -> Html {
    let Some(notice) = &s.page.notice else { return Html::default() };
    let w = s.words;
    let (kind, text) = match notice {
        Notice::LinkOld => ("link-old", t!(w, "notice-link-old")),
        Notice::LinkDamaged => ("link-damaged", t!(w, "notice-link-damaged")),
        Notice::LinkPartial(n) => ("link-partial", t!(w, "notice-link-partial", n = *n)),
        Notice::LinkDiffers => ("link-differs", t!(w, "notice-link-differs")),
        Notice::FromDrill => ("from-drill", t!(w, "notice-from-drill")),
        Notice::Quiet => ("quiet", t!(w, "notice-quiet")),
        Notice::LinesCopied => ("copied", t!(w, "notice-lines-copied")),
        Notice::TextCopied => ("copied", t!(w, "notice-text-copied")),
        Notice::Copied { carried: 0, .. } => ("copied", t!(w, "notice-copied")),
        Notice::Copied { carried, .. } => ("copied", t!(w, "notice-copied-with", n = *carried)),
        Notice::NotCopied(_) => ("not-copied", t!(w, "notice-not-copied")),
        Notice::Saved => ("saved", t!(w, "notice-saved")),
        Notice::TellsAddresses(_) => ("addresses", t!(w, "notice-addresses")),
        Notice::Unclear => ("unclear", t!(w, "notice-unclear")),
        Notice::LessonMissing(e) => ("lesson", t!(w, "notice-lesson-missing", error = e.as_str())),
        Notice::NotKept => ("not-kept", t!(w, "notice-not-kept")),
        Notice::ProgressOld => ("progress-old", t!(w, "notice-progress-old")),
        Notice::Luggage(key) => (*key, w.say(key, &[])),
        Notice::Ended { job, good } => {
            let key = if *good { "notice-done" } else { "notice-failed" };
            ("ended", w.say(key, &[("what", reason::job(w, job).into())]))
        }
        Notice::Core(e) => ("core", t!(w, "notice-core", error = e.as_str())),
    };
    html! {
        <p class="notice" role="status" data-testid="notice" data-kind={kind}>
            <span>{ text }</span>
            { offer(s, notice) }
            <button class="icon" aria-label={t!(w, "close")} onclick={s.on(Msg::NoticeClosed)}>
                { "✕" }
            </button>
        </p>
    }
}

/// What can be done about a notice.
fn offer(s: ViewContext<'_>, notice: &Notice) -> Html {
    let w = s.words;
    let send = |what: ShareScope, text: String| {
        html! { <button class="offer" data-testid="notice-offer" onclick={s.on(Msg::Shared(what))}>{ text }</button> }
    };
    match notice {
        Notice::Copied { left_out: n @ 1.., .. } => {
            send(ShareScope::All, t!(w, "share-all", n = *n))
        }
        Notice::TellsAddresses(what) => send(*what, t!(w, "share-own")),
        // One click selects all of it.
        Notice::NotCopied(text) => {
            html! { <code class="to-copy" tabindex="0" data-testid="notice-text">{ text.clone() }</code> }
        }
        _ => Html::default(),
    }
}

/// One sentence for each interesting event, for screen readers.
fn announcement(s: ViewContext<'_>) -> String {
    // A lesson tells by itself what matters.
    if !matches!(s.page.route, Route::Lab { .. }) {
        return String::new();
    }
    let Some(mark) = s.run.announced else { return String::new() };
    let Some(record) = s.run.sim.history().item(mark.seq) else { return String::new() };
    let seconds = seconds(record.at.as_millis());
    let what = reason::record(s.words, &s.run.picture, record);
    t!(s.words, "announce", seconds = seconds, what = what)
}
