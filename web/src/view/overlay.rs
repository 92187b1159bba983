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
    ("K R Z", "key-deeds"),
    ("P X", "key-walls"),
    ("Ctrl+Z", "key-undo"),
    ("+ −  T", "key-zoom"),
    ("S", "key-share"),
    ("PgDn PgUp", "key-clicker"),
    ("Esc", "key-escape"),
];

/// Renders the open dialog, if any.
pub(super) fn overlay(s: ViewContext<'_>) -> Html {
    let (title, id, body) = match s.page.overlay {
        None => return Html::default(),
        Some(Overlay::Blank) => {
            return html! { <div class="blank" data-testid="blank" onclick={s.on(Msg::Overlaid(None))} /> };
        }
        Some(Overlay::Keys) => (t!(s.words, "keys"), "keys-card", keys(s)),
        Some(Overlay::Signs) => (t!(s.words, "signs"), "signs-card", signs(s)),
        Some(Overlay::Run) => (t!(s.words, "run-title"), "run-card", run(s)),
        Some(Overlay::Files) => (t!(s.words, "files"), "files-card", files::files(s)),
        Some(Overlay::Versions) => (t!(s.words, "versions"), "versions-card", versions::card(s)),
        Some(Overlay::Hands) => (t!(s.words, "by-hand"), "hands-card", hands(s)),
    };
    let world = s.run.sim.world();
    html! {
        <div class="modal-backdrop" onclick={s.on(Msg::Overlaid(None))}>
            <section
                class="card"
                role="dialog"
                aria-modal="true"
                aria-label={title.clone()}
                data-testid={id}
                data-seed={world.plan().seed.to_string()}
                data-digest={format!("{:016x}", s.run.picture.digest)}
                onclick={|e: MouseEvent| e.stop_propagation()}
            >
                <h2>
                    { title }
                    <button
                        class="icon"
                        id="overlay-close"
                        aria-label={t!(s.words, "close")}
                        onclick={s.on(Msg::Overlaid(None))}
                    >{ "✕" }</button>
                </h2>
                { body }
            </section>
        </div>
    }
}

/// The kinds of timeline mark in the legend. Each is also a CSS class.
const SIGNS: [&str; 11] = [
    "action", "pfail", "fail", "election", "elected", "demoted", "serving", "epoch", "client",
    "lost", "broken",
];

fn signs(s: ViewContext<'_>) -> Html {
    let rows = SIGNS.iter().map(|kind| {
        let text = s.words.say(&format!("sign-{kind}"), &[]);
        html! { <><dt><i class={classes!("mark", *kind)} /></dt><dd>{ text }</dd></> }
    });
    html! { <dl class="keys signs">{ for rows }</dl> }
}

fn keys(s: ViewContext<'_>) -> Html {
    let rows = KEYS.iter().map(|(key, message)| {
        html! { <><dt><kbd>{ *key }</kbd></dt><dd>{ s.words.say(message, &[]) }</dd></> }
    });
    html! { <dl class="keys">{ for rows }</dl> }
}

/// Renders the steps for repeating the lesson on real servers. Tests run all of these commands.
fn hands(s: ViewContext<'_>) -> Html {
    let lesson = s.page.lesson.player.as_ref().map(slotscope_tutorial::Player::lesson);
    let steps = lesson.into_iter().flat_map(|lesson| &lesson.hands).map(|step| {
        let typed = step.typed.iter().map(|typed| {
            html! {
                <>
                    <code>{ format!("{}\n", typed.command) }</code>
                    if !typed.shows.is_empty() { <samp>{ format!("{}\n", typed.shows) }</samp> }
                </>
            }
        });
        html! { <li><p>{ step.words.clone() }</p><pre class="command">{ for typed }</pre></li> }
    });
    html! { <><p>{ t!(s.words, "by-hand-about") }</p><ol class="manual-steps">{ for steps }</ol></> }
}

/// Renders a button that opens a `.slotscope` file. `id` is both its test ID and its message ID.
pub(super) fn opener(s: ViewContext<'_>, id: &'static str, opened: fn(String) -> Msg) -> Html {
    let link = s.link.clone();
    let open = Callback::from(move |e: yew::Event| {
        let link = link.clone();
        platform::read_file(&e, move |text| link.send_message(Event::Page(opened(text))));
    });
    html! {
        <label class="open">{ s.words.say(id, &[]) }<input type="file" class="unseen" accept=".slotscope" data-testid={id} onchange={open} /></label>
    }
}

fn run(s: ViewContext<'_>) -> Html {
    let w = s.words;
    let world = s.run.sim.world();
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
                { row(t!(w, "run-digest"), format!("{:016x}", s.run.picture.digest)) }
                { row(t!(w, "time"), format!("{} s", s.run.picture.now)) }
                { row(t!(w, "run-records"), s.run.picture.seq.to_string()) }
                { row(t!(w, "run-actions"), world.journal().len().to_string()) }
                { row(t!(w, "run-nodes"), plan.nodes.len().to_string()) }
                { row(t!(w, "run-latency"), net) }
                { row("redis.conf".into(), directives.join(", ")) }
            </dl>
            <p class="row">
                <button class="strong" onclick={s.on(Msg::SharePressed)}>{ t!(w, "share") }</button>
                <button data-testid="excerpt" onclick={s.on(Msg::ExcerptCopied)}>{ t!(w, "run-excerpt") }</button>
                <button data-testid="restart-run" onclick={s.link.callback(|_| {
                    platform::focus_id("stage");
                    Event::Page(Msg::Restarted)
                })}>{ t!(w, "run-again") }</button>
                { opener(s, "run-open", Msg::FileOpened) }
            </p>
        </>
    }
}
