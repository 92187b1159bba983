//! The terminal of lessons, the Lab and drills: a header, the transcript, and the prompt.

mod errors;
mod keypad;
mod prompt;
mod transcript;

pub(super) use errors::{answer_link, explain_error};
pub(super) use prompt::INPUT_ID;

use yew::prelude::*;

use super::{ViewContext, icon::Icon, shard_letter};
use crate::{
    model::{ConsoleMsg, HISTORY_KEY, Msg, PanelSize, PromptState, Route},
    platform, t,
};

/// In a lower window, an open terminal leaves the stage too little room.
const LOW_WINDOW: &str = "(max-height: 780px)";
const LAB_EXAMPLES: [&str; 3] = ["CLUSTER NODES", "SET hello world", "redis-cli --cluster check"];

/// The test ids of the terminal's parts, which also tell a test on which screen it is.
#[derive(Clone, Copy, PartialEq, Eq)]
struct TestIds {
    input: &'static str,
    log: &'static str,
    row: &'static str,
    output: &'static str,
}

impl TestIds {
    const fn of(route: &Route) -> Self {
        let [input, log, row, output] = match route {
            Route::Drills { .. } => ["drill-line", "drill-log", "drill-entry", "drill-said"],
            Route::Lesson { .. } => {
                ["terminal-line", "terminal", "terminal-row", "terminal-output"]
            }
            _ => ["console-line", "console-said", "console-typed", "console-answer"],
        };
        Self { input, log, row, output }
    }
}

/// Gives the model the stored history, and keeps it informed of the window's height.
pub(super) fn connect(send: Callback<ConsoleMsg>) {
    send.emit(ConsoleMsg::HistoryLoaded(platform::load(HISTORY_KEY).unwrap_or_default()));
    let measure = move || send.emit(ConsoleMsg::WindowIsLow(platform::matches_media(LOW_WINDOW)));
    measure();
    platform::on_window("resize", measure);
}

/// The terminal of a lesson, if its screen has one.
pub(super) fn terminal(cx: ViewContext<'_>) -> Html {
    html! { if cx.page.shows_terminal() { { panel(cx, None, None) } } }
}

/// The terminal of the Lab. `other` replaces the transcript.
pub(super) fn terminal_with_tabs(cx: ViewContext<'_>, tabs: Html, other: Option<Html>) -> Html {
    panel(cx, Some(tabs), other)
}

/// The terminal of a drill, which fills the room that it is given.
pub(super) fn drill_terminal(cx: ViewContext<'_>) -> Html {
    panel(cx, None, None)
}

fn panel(cx: ViewContext<'_>, tabs: Option<Html>, other: Option<Html>) -> Html {
    let (w, size) = (cx.messages, cx.page.terminal_size());
    let size_name = match size {
        PanelSize::Folded => "folded",
        PanelSize::Small => "small",
        PanelSize::Open => "open",
        PanelSize::Large => "large",
    };
    let resize = |size| cx.on::<MouseEvent>(Msg::Console(ConsoleMsg::Resize(size)));
    let (label, next) = match size {
        PanelSize::Folded => (t!(w, "terminal-open"), PanelSize::Open),
        PanelSize::Small | PanelSize::Open => (t!(w, "terminal-enlarge"), PanelSize::Large),
        PanelSize::Large => (t!(w, "terminal-shrink"), PanelSize::Open),
    };
    // The button disappears, so its neighbour takes the focus.
    let fold = resize(PanelSize::Folded).reform(|event| {
        platform::focus_id("terminal-resize");
        event
    });
    html! {
        <section id="terminal" class={classes!("terminal", tabs.is_some().then_some("terminal-tabbed"))} data-testid="terminal-panel" data-size={size_name} aria-label={t!(w, "terminal-title")}>
            <div class="terminal-head">
                <div class="terminal-tabs" onclick={(size == PanelSize::Folded).then(|| resize(PanelSize::Open))}>
                    { tabs.unwrap_or_else(|| html! { <b class="terminal-title">{ t!(w, "terminal-title") }</b> }) }
                </div>
                <button class="terminal-tool" data-testid="terminal-copy" hidden={other.is_some() || size == PanelSize::Folded} onclick={cx.on(Msg::Console(ConsoleMsg::Copy))}>
                    { Icon::Copy.view() }<span>{ t!(w, "terminal-copy") }</span>
                </button>
                if !matches!(cx.page.route, Route::Drills { .. }) {
                    <button class="terminal-tool" data-testid="terminal-fold" hidden={matches!(size, PanelSize::Folded | PanelSize::Large)} onclick={fold}>
                        { Icon::Expand.view() }<span>{ t!(w, "terminal-fold") }</span>
                    </button>
                    <button class="terminal-tool terminal-resize" id="terminal-resize" data-testid="terminal-resize" onclick={resize(next)}>
                        { Icon::Expand.view() }<span>{ label }</span>
                    </button>
                }
            </div>
            <div class="terminal-body">
                if let Some(other) = other {
                    <div class="terminal-other">{ other }</div>
                } else {
                    { transcript::log(cx, &cx.page.transcript(), welcome(cx)) }
                    if let Some(run) = cx.run.twin() {
                        { transcript::log(ViewContext { run, ..cx }, &run.transcript(), Html::default()) }
                    }
                }
            </div>
            <div>
                if let Some(error) = &cx.page.lesson.terminal.failure {
                    <p class="terminal-note terminal-error" role="alert" data-testid="terminal-failure">{ t!(w, "terminal-failed", error = error.to_string()) }</p>
                }
            </div>
            { prompt::prompt(cx, slot_preview(cx)) }
        </section>
    }
}

/// What an empty transcript shows.
fn welcome(cx: ViewContext<'_>) -> Html {
    let example = |line: &'static str| {
        let onclick = cx
            .on(Msg::Console(ConsoleMsg::Run(line.into())))
            .reform(|_: MouseEvent| platform::focus_id(INPUT_ID));
        html! { <button data-testid="ready-line" {onclick}>{ line }</button> }
    };
    let (test_id, text, examples): (_, _, &[&str]) = match (&cx.page.route, cx.page.prompt_state())
    {
        (Route::Lesson { .. }, _) | (_, PromptState::Blocked(_)) => {
            ("terminal-empty", "terminal-empty", &[])
        }
        (Route::Drills { .. }, _) => {
            ("drill-welcome", "terminal-drill-welcome", &["app", "log", "CLUSTER NODES", "help"])
        }
        _ => ("terminal-empty", "terminal-examples", &LAB_EXAMPLES),
    };
    html! { <p class="terminal-welcome" data-testid={test_id}>{ t!(cx.messages, text) }{ for examples.iter().copied().map(example) }</p> }
}

/// The hash, slot and owner of the key being typed. Outside the Lab they would give answers away.
fn slot_preview(cx: ViewContext<'_>) -> Option<Html> {
    let key =
        cx.page.console.key_location().filter(|_| matches!(cx.page.route, Route::Lab { .. }))?;
    let slot = key.slot.get();
    let segment =
        cx.run.scene.ruler.iter().find(|segment| (segment.from..=segment.to).contains(&slot));
    let owner = segment.and_then(|segment| Some((segment.owner?, segment.shard)));
    let [before, hashed, after] = &key.key;
    Some(html! {
        <small data-testid="console-needle" data-slot={slot.to_string()}>
            { before }<u>{ hashed }</u>{ after }
            { format!(" → CRC16 0x{:04X} → mod 16384 → ", key.crc) }<b>{ slot }</b>
            if let Some((host, shard)) = owner {
                { format!(" → {} ({})", shard_letter(shard), cx.run.picture.port(host)) }
            }
        </small>
    })
}

/// The class that gives a port the colour of its shard. A drill does not reveal the shards.
fn port_class(cx: ViewContext<'_>, port: Option<u16>) -> String {
    let host = port
        .filter(|_| cx.page.drills.report().is_none())
        .and_then(|port| cx.run.picture.by_port(port));
    let shard = host.and_then(|host| cx.run.scene.node(host)?.shard);
    format!("terminal-at {}", ViewContext::shard_class(shard))
}
