//! Modal dialogs, such as the keyboard shortcuts, the timeline legend and the run details.

use yew::prelude::*;

use super::{ViewContext, app::Event, files, versions};
use crate::{
    model::{Msg, Overlay},
    platform, t,
};

/// Each shortcut with the message ID of its description.
const KEYS: [(&str, &str); 19] = [
    ("Space", "key-play"),
    ("→ ←", "key-step"),
    (". ,", "key-next"),
    ("[ ]", "key-speed"),
    ("Home End", "key-ends"),
    ("↑ ↓", "key-nodes"),
    ("1 – 9", "key-nth"),
    ("Enter", "key-inspect"),
    ("W", "key-why"),
    ("E  ⇧E", "key-eyes"),
    ("M", "key-matrix"),
    ("/", "key-console"),
    ("K R Z", "key-faults"),
    ("P X", "key-walls"),
    ("Ctrl+Z", "key-undo"),
    ("+ −  T", "key-zoom"),
    ("S", "key-share"),
    ("PgDn PgUp", "key-clicker"),
    ("Esc", "key-escape"),
];

/// Renders the open dialog, if any.
pub(super) fn overlay(cx: ViewContext<'_>) -> Html {
    let (title, id, body) = match cx.page.overlay {
        None => return Html::default(),
        Some(Overlay::Blank) => {
            return html! { <div class="blank" data-testid="blank" onclick={cx.on(Msg::SetOverlay(None))} /> };
        }
        Some(Overlay::Shortcuts) => (t!(cx.messages, "keys"), "keys-card", keys(cx)),
        Some(Overlay::TimelineLegend) => {
            (t!(cx.messages, "signs"), "signs-card", timeline_legend(cx))
        }
        Some(Overlay::RunInfo) => (t!(cx.messages, "run-title"), "run-card", run_details(cx)),
        Some(Overlay::Files) => (t!(cx.messages, "files"), "files-card", files::export_dialog(cx)),
        Some(Overlay::Versions) => {
            (t!(cx.messages, "versions"), "versions-card", versions::versions_dialog(cx))
        }
        Some(Overlay::Worksheet) => (t!(cx.messages, "by-hand"), "hands-card", manual_steps(cx)),
    };
    let world = cx.run.sim.world();
    html! {
        <div class="modal-backdrop" onclick={cx.on(Msg::SetOverlay(None))}>
            <section
                class="card"
                role="dialog"
                aria-modal="true"
                aria-label={title.clone()}
                data-testid={id}
                data-seed={world.plan().seed.to_string()}
                data-digest={format!("{:016x}", cx.run.picture.digest)}
                onclick={|e: MouseEvent| e.stop_propagation()}
            >
                <h2>
                    { title }
                    <button
                        class="icon"
                        id="overlay-close"
                        aria-label={t!(cx.messages, "close")}
                        onclick={cx.on(Msg::SetOverlay(None))}
                    >{ "✕" }</button>
                </h2>
                { body }
            </section>
        </div>
    }
}

/// The kinds of timeline mark in the legend. Each is also a CSS class.
const MARK_KINDS: [&str; 11] = [
    "action", "pfail", "fail", "election", "elected", "demoted", "serving", "epoch", "client",
    "lost", "broken",
];

fn timeline_legend(cx: ViewContext<'_>) -> Html {
    let rows = MARK_KINDS.iter().map(|kind| {
        let text = cx.messages.format(&format!("sign-{kind}"), &[]);
        html! { <><dt><i class={classes!("mark", *kind)} /></dt><dd>{ text }</dd></> }
    });
    html! { <dl class="keys signs">{ for rows }</dl> }
}

fn keys(cx: ViewContext<'_>) -> Html {
    let rows = KEYS.iter().map(|(key, message)| {
        html! { <><dt><kbd>{ *key }</kbd></dt><dd>{ cx.messages.format(message, &[]) }</dd></> }
    });
    html! { <dl class="keys">{ for rows }</dl> }
}

/// Renders the steps for repeating the lesson on real servers. Tests run all of these commands.
fn manual_steps(cx: ViewContext<'_>) -> Html {
    let lesson = cx.page.lesson.player.as_ref().map(slotscope_tutorial::Player::lesson);
    let steps = lesson.into_iter().flat_map(|lesson| &lesson.worksheet).map(|step| {
        let typed = step.commands.iter().map(|typed| {
            html! {
                <>
                    <code>{ format!("{}\n", typed.command) }</code>
                    { for typed.shown_outputs().into_iter().map(|output| html! { <samp>{ format!("{output}\n") }</samp> }) }
                </>
            }
        });
        html! { <li><p>{ step.text.clone() }</p><pre class="command">{ for typed }</pre></li> }
    });
    html! { <><p>{ t!(cx.messages, "by-hand-about") }</p><ol class="manual-steps">{ for steps }</ol></> }
}

/// Renders a button that opens a `.slotscope` file. `id` is both its test ID and its message ID.
pub(super) fn open_file_button(
    cx: ViewContext<'_>,
    id: &'static str,
    opened: fn(String) -> Msg,
) -> Html {
    let link = cx.link.clone();
    let open = Callback::from(move |e: yew::Event| {
        let link = link.clone();
        platform::read_file(&e, move |text| link.send_message(Event::Page(opened(text))));
    });
    html! {
        <label class="open">{ cx.messages.format(id, &[]) }<input type="file" class="unseen" accept=".slotscope" data-testid={id} onchange={open} /></label>
    }
}

fn run_details(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let world = cx.run.sim.world();
    let plan = world.plan();
    let row = |term: String, value: String| {
        html! { <><dt>{ term }</dt><dd class="mono">{ value }</dd></> }
    };
    let net = format!(
        "{}–{} ms",
        plan.net.latency_us / 1000,
        (plan.net.latency_us + plan.net.jitter_us) / 1000
    );
    let directives: Vec<String> =
        plan.config.iter().map(|(name, value)| format!("{name} {value}")).collect();
    html! {
        <>
            <p>{ t!(w, "run-text") }</p>
            <dl class="facts">
                { row(t!(w, "seed"), plan.seed.to_string()) }
                { row(t!(w, "run-digest"), format!("{:016x}", cx.run.picture.digest)) }
                { row(t!(w, "time"), format!("{} s", cx.run.picture.now)) }
                { row(t!(w, "run-records"), cx.run.picture.seq.to_string()) }
                { row(t!(w, "run-actions"), world.operations().len().to_string()) }
                { row(t!(w, "run-nodes"), plan.nodes.len().to_string()) }
                { row(t!(w, "run-latency"), net) }
                { row("redis.conf".into(), directives.join(", ")) }
            </dl>
            <p class="row">
                <button class="strong" onclick={cx.on(Msg::Share)}>{ t!(w, "share") }</button>
                <button data-testid="restart-run" onclick={cx.link.callback(|_| {
                    platform::focus_id("stage");
                    Event::Page(Msg::Restart)
                })}>{ t!(w, "run-again") }</button>
                { open_file_button(cx, "run-open", Msg::ImportRun) }
            </p>
        </>
    }
}
