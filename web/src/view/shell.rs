//! The layout that every screen shares: the header, the menu and notices.

use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{
    ViewContext,
    app::Event,
    lesson_title, overlay,
    share_menu::{ShareCallbacks, share_menu},
    start, timeline,
    top_bar::TopBar,
};
use crate::{
    i18n::{format_seconds, reason},
    model::{AttachState, LessonMsg, Msg, Notice, Overlay, Route, ShareScope, Tab, Theme},
    t,
};

/// The whole page.
pub(super) fn shell(cx: ViewContext<'_>, canvas: &NodeRef, other: &NodeRef) -> Html {
    let page = cx.page;
    let settings = &page.settings;
    let class = classes!(
        "app",
        format!("on-{}", page.route.id()),
        page.route.is_document().then_some("is-document"),
        page.has_lanes().then_some("with-lanes"),
        cx.run.beside.is_some().then_some("side-by-side"),
        (settings.embedded && page.route.id() == "lab").then_some("embedded"),
        (settings.embedded && page.route.is_lesson()).then_some("embedded-lesson"),
        start::is_hero(page).then_some("is-hero"),
        page.lesson.has_pointer_moved.then_some("aimed"),
        (!page.staging.shows(&Layer::Nodes) && !page.staging.shows(&Layer::Formula))
            .then_some("flat"),
        page.lesson.is_interactive().then_some("busy"),
        (page.route == Route::Attach && page.attached.connection == AttachState::Lost)
            .then_some("lost"),
    );
    let in_lesson = page.route.is_lesson();
    let onmousemove = (in_lesson && !page.lesson.has_pointer_moved).then(|| {
        cx.link.batch_callback(|e: MouseEvent| {
            let moved = e.movement_x() != 0 || e.movement_y() != 0;
            moved.then_some(Event::Page(Msg::Lesson(LessonMsg::PointerMoved)))
        })
    });
    let body = super::screen(cx, canvas, other);
    html! {
        <div
            {class}
            {onmousemove}
            onclick={super::lab::menu::close_on_click_outside(cx)}
            data-testid="app"
            data-live={(cfg!(target_arch = "wasm32") && page.is_loaded()).to_string()}
            data-fragment={page.route.fragment()}
            data-lang={settings.lang.id()}
            data-theme={settings.theme.id()}
            data-route={page.route.id()}
            data-time-us={cx.run.picture.now.as_micros().to_string()}
            data-digest={format!("{:016x}", cx.run.picture.digest)}
            data-playing={page.playback.playing.to_string()}
            data-epoch={cx.run.picture.epoch().to_string()}
            data-covered={cx.run.scene.served.to_string()}
            data-seq={cx.run.picture.seq.to_string()}
            data-tab={tab_name(page.tab)}
        >
            { header(cx) }
            { lesson_title::lesson_title(cx) }
            { notice(cx) }
            { body }
            { overlay::overlay(cx) }
            <p class="unseen" role="status" aria-live="polite">{ announcement(cx) }</p>
        </div>
    }
}

/// The name of a tab in attributes.
pub(super) const fn tab_name(tab: Tab) -> &'static str {
    match tab {
        Tab::Events => "events",
        Tab::Writes => "writes",
        Tab::Matrix => "matrix",
        Tab::Log => "log",
        Tab::Console => "console",
    }
}

fn header(cx: ViewContext<'_>) -> Html {
    let ViewContext { page, messages, links, .. } = cx;
    let in_lab = matches!(page.route, Route::Lab { .. });
    let controls = html! {
        if in_lab && !page.settings.narrow && cx.run.beside.as_ref().is_some_and(|it| !it.is_twin) {
            { timeline::branch_selector(cx) }
        }
    };
    let callbacks = ShareCallbacks {
        on_open: Some(cx.link.callback(|_| Event::ShareOpened)),
        on_copy_link: in_lab.then(|| cx.on(Msg::Share)),
        on_more: (in_lab || page.route.is_lesson())
            .then(|| cx.on(Msg::SetOverlay(Some(Overlay::Files)))),
    };
    TopBar {
        messages,
        links,
        path: &page.route.path(),
        controls,
        share: share_menu(messages, &page.share, callbacks),
        menu: menu(cx),
        on_language: Some(cx.link.callback(|lang| Event::Page(Msg::SetLang(lang)))),
    }
    .view()
}

/// The live page's entries of the menu.
fn menu(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let theme = match page.settings.theme {
        Theme::Light => t!(w, "theme-to-dark"),
        Theme::Dark => t!(w, "theme-to-light"),
    };
    let profile = if page.settings.is_projected() { t!(w, "to-desk") } else { t!(w, "to-wall") };
    let in_lesson = matches!(page.route, Route::Lesson { .. });
    // The browser closes a popover by itself: on Escape, on a click elsewhere, and on a choice.
    let item = |id: &'static str, text: String, msg: Msg| {
        html! { <button class="needs-js" data-testid={id} popovertarget="menu" popovertargetaction="hide" onclick={cx.on(msg)}>{ text }</button> }
    };
    html! {
        <>
            if !page.settings.is_projected() { { item("theme-switch", theme, Msg::ToggleTheme) } }
            if !page.settings.narrow { { item("profile-switch", profile, Msg::ToggleProjector) } }
            if in_lesson { { item("start-over", t!(w, "start-over"), Msg::Lesson(LessonMsg::StartOver)) } }
            if in_lesson || matches!(page.route, Route::Lab { .. }) {
                { item("files", t!(w, "files"), Msg::SetOverlay(Some(Overlay::Files))) }
            }
            { item("versions", t!(w, "versions-menu"), Msg::SetOverlay(Some(Overlay::Versions))) }
            { item("to-explain", t!(w, "explain"), Msg::Navigate(Route::Explain)) }
            { item("to-repairs", t!(w, "repairs"), Msg::Navigate(Route::Repairs { id: None })) }
            { item("to-attach", t!(w, "attach"), Msg::Navigate(Route::Attach)) }
            if matches!(page.route, Route::Lab { .. }) {
                { item("keys-help", t!(w, "keys"), Msg::SetOverlay(Some(Overlay::Shortcuts))) }
                { item("run-about", t!(w, "run-title"), Msg::SetOverlay(Some(Overlay::RunInfo))) }
            }
        </>
    }
}

fn notice(cx: ViewContext<'_>) -> Html {
    let Some(notice) = &cx.page.notice else { return Html::default() };
    let w = cx.messages;
    let (kind, text) = match notice {
        Notice::LinkOld => ("link-old", t!(w, "notice-link-old")),
        Notice::LinkDamaged => ("link-damaged", t!(w, "notice-link-damaged")),
        Notice::LinkPartial(n) => ("link-partial", t!(w, "notice-link-partial", n = *n)),
        Notice::LinkDiffers => ("link-differs", t!(w, "notice-link-differs")),
        Notice::FromDrill => ("from-drill", t!(w, "notice-from-drill")),
        Notice::NoEventAhead => ("quiet", t!(w, "notice-quiet")),
        Notice::LinesCopied => ("copied", t!(w, "notice-lines-copied")),
        Notice::TextCopied => ("copied", t!(w, "notice-text-copied")),
        Notice::LinkCopied { included: 0, .. } => ("copied", t!(w, "notice-copied")),
        Notice::LinkCopied { included: carried, .. } => {
            ("copied", t!(w, "notice-copied-with", n = *carried))
        }
        Notice::ClipboardDenied(_) => ("not-copied", t!(w, "notice-not-copied")),
        Notice::Saved => ("saved", t!(w, "notice-saved")),
        Notice::RevealsAddresses(_) => ("addresses", t!(w, "notice-addresses")),
        Notice::LessonMissing(e) => ("lesson", t!(w, "notice-lesson-missing", error = e.as_str())),
        Notice::StorageDenied => ("not-kept", t!(w, "notice-not-kept")),
        Notice::ProgressOld => ("progress-old", t!(w, "notice-progress-old")),
        Notice::ProgressTransfer(key) => (*key, w.format(key, &[])),
        Notice::Error(e) => ("core", t!(w, "notice-core", error = e.as_str())),
    };
    html! {
        <p class="notice" role="status" data-testid="notice" data-kind={kind}>
            <span>{ text }</span>
            { offer(cx, notice) }
            <button class="icon" aria-label={t!(w, "close")} onclick={cx.on(Msg::CloseNotice)}>
                { "✕" }
            </button>
        </p>
    }
}

/// What can be done about a notice.
fn offer(cx: ViewContext<'_>, notice: &Notice) -> Html {
    let w = cx.messages;
    let send = |what: ShareScope, text: String| {
        html! { <button class="offer" data-testid="notice-offer" onclick={cx.on(Msg::ShareConfirmed(what))}>{ text }</button> }
    };
    match notice {
        Notice::LinkCopied { left_out: n @ 1.., .. } => {
            send(ShareScope::All, t!(w, "share-all", n = *n))
        }
        Notice::RevealsAddresses(what) => send(*what, t!(w, "share-own")),
        // One click selects all of it.
        Notice::ClipboardDenied(text) => {
            html! { <code class="to-copy" tabindex="0" data-testid="notice-text">{ text.clone() }</code> }
        }
        _ => Html::default(),
    }
}

/// One sentence for each interesting event, for screen readers.
fn announcement(cx: ViewContext<'_>) -> String {
    // A lesson's own text describes its events.
    if !matches!(cx.page.route, Route::Lab { .. }) {
        return String::new();
    }
    let Some(mark) = cx.run.announced else { return String::new() };
    let Some(record) = cx.run.sim.history().record(mark.seq) else { return String::new() };
    let seconds = format_seconds(record.at.as_millis());
    let what = reason::describe_record(cx.messages, &cx.run.picture, record);
    t!(cx.messages, "announce", seconds = seconds, what = what)
}
