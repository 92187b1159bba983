//! The Lab's `redis-cli`-style console: its input line and transcript.

use slotscope_core::sim::{Action, Record, Terminal, What};
use yew::prelude::*;

use super::{ViewContext, app::Event, shard_letter};
use crate::{
    i18n::Messages,
    model::{ClockMsg, ConsoleError, ConsoleMsg, Msg, Tab, expand_node_ref, manager_line},
    platform, t,
};

/// The maximum number of records shown. Rewinding the clock reveals earlier ones.
const MAX_RECORDS: usize = 200;
/// Common snippets, offered as buttons on narrow screens.
const SNIPPETS: [&str; 5] = ["GET", "SET", "CLUSTER", "{", "}"];

/// Renders the commands and replies so far.
pub(super) fn transcript(cx: ViewContext<'_>) -> Html {
    let past = cx.run.sim.history().until(cx.run.picture.now);
    let records = past.iter().rev().filter(|record| is_console_record(record)).take(MAX_RECORDS);
    let mut records: Vec<&Record> = records.collect();
    records.reverse();
    // Cluster manager output arrives in chunks; join adjacent ones.
    let mut entries: Vec<Html> = Vec::new();
    let mut printed = String::new();
    let flush = |printed: &mut String, entries: &mut Vec<Html>| {
        if !printed.is_empty() {
            entries.push(output(&core::mem::take(printed)));
        }
    };
    for record in records {
        if let What::Printed(text) = &record.what {
            printed.push_str(text);
            continue;
        }
        flush(&mut printed, &mut entries);
        entries.extend(transcript_entry(cx, record));
    }
    flush(&mut printed, &mut entries);
    // Newest first: the stylesheet reverses the order, which keeps the newest entry in view.
    entries.reverse();
    html! {
        <div class="console-transcript" data-testid="console-said" role="log">
            { example_commands(cx) }
            if entries.is_empty() { <p class="hint">{ t!(cx.messages, "console-empty") }</p> }
            { for entries }
        </div>
    }
}

/// Renders example commands as buttons.
fn example_commands(cx: ViewContext<'_>) -> Html {
    let port = cx.page.run.console_node().map_or(7000, |host| cx.run.picture.port(host));
    let lines = [
        ("--cluster check", format!("redis-cli --cluster check 127.0.0.1:{port}")),
        ("CLUSTER NODES", "CLUSTER NODES".into()),
        ("SET hello world", "SET hello world".into()),
    ];
    let lines = lines.into_iter().map(|(text, line)| {
        html! { <button data-testid="ready-line" onclick={cx.on(Msg::Console(ConsoleMsg::Run(line)))}>{ text }</button> }
    });
    html! { <p class="ready">{ for lines }</p> }
}

fn is_console_record(record: &Record) -> bool {
    matches!(
        &record.what,
        What::Answer(_) | What::Printed(_) | What::Did(Action::Command(..) | Action::Manage(_))
    )
}

/// Renders cluster manager output, styled by its `[OK]`, `[ERR]`, `>>>` and `***` markers.
fn output(text: &str) -> Html {
    // Elide the middle of a long list of slot moves.
    let moves = |line: &&str| line.starts_with("Moving slot");
    let all: Vec<&str> = text.lines().collect();
    let (first, last) = (all.iter().position(&moves), all.iter().rposition(&moves));
    let hidden = first.zip(last).filter(|(a, b)| b - a > 5).map(|(a, b)| a + 2..b - 1);
    let lines = all.into_iter().enumerate().map(|(n, line)| {
        if let Some(hidden) = hidden.clone().filter(|hidden| hidden.contains(&n)) {
            return if n == hidden.start {
                html! { { format!("⋮ {}\n", hidden.len()) } }
            } else {
                Html::default()
            };
        }
        let class = match () {
            () if line.contains("[ERR]") || line.starts_with("***") => "bad",
            () if line.starts_with(">>>") || line.starts_with("[OK]") => "head-line",
            () => "",
        };
        html! { <span {class}>{ line }{ "\n" }</span> }
    });
    html! { <pre class="printed" data-testid="console-printed">{ for lines }</pre> }
}

/// Renders the input line with its completions, slot preview and buttons.
pub(super) fn input_line(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let port = page.run.console_node().map_or(0, |host| cx.run.picture.port(host));
    let prompt = match cx.run.picture.terminal {
        Terminal::Free => format!("{port}>"),
        Terminal::Busy => t!(w, "console-busy"),
        Terminal::Asks => "?".into(),
    };
    let oninput = cx.link.callback(|e: InputEvent| {
        Event::Page(Msg::Console(ConsoleMsg::Input(platform::value_of_input(&e))))
    });
    let onkeydown = cx.link.batch_callback(|e: KeyboardEvent| {
        let msg = match e.key().as_str() {
            "Enter" if !e.is_composing() => ConsoleMsg::Submit,
            "ArrowUp" => ConsoleMsg::Earlier,
            "ArrowDown" => ConsoleMsg::Later,
            // On an empty line, Tab moves the focus as usual.
            "Tab" if !e.shift_key() && !platform::value_of_key(&e).trim().is_empty() => {
                ConsoleMsg::Complete
            }
            "c" if e.ctrl_key() => ConsoleMsg::Interrupt,
            _ => return None,
        };
        e.prevent_default();
        Some(Event::Page(Msg::Console(msg)))
    });
    let pieces = SNIPPETS.into_iter().map(|piece| {
        html! {
            <button onclick={cx.on(Msg::Console(ConsoleMsg::Append(piece)))}>{ piece }</button>
        }
    });
    html! {
        <div class="console">
            <div class="console-entry">
                <label for="console-line">{ prompt }</label>
                <input
                    id="console-line"
                    data-testid="console-line"
                    data-node={port.to_string()}
                    type="text"
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    placeholder={t!(w, "console-placeholder")}
                    value={page.console.line.clone()}
                    {oninput}
                    {onkeydown}
                />
                if cx.run.picture.terminal != Terminal::Free {
                    <button class="quiet mono" data-testid="console-end" onclick={cx.on(Msg::Console(ConsoleMsg::Interrupt))}>{ "Ctrl+C" }</button>
                }
                <button
                    class="quiet mono"
                    data-testid="console-follow"
                    aria-pressed={page.console.follows_redirects.to_string()}
                    title={t!(w, "console-follow")}
                    aria-label={t!(w, "console-follow")}
                    onclick={cx.on(Msg::Console(ConsoleMsg::ToggleFollowRedirects))}
                >{ "-c" }</button>
            </div>
            if !page.console.completions.is_empty() {
                <p class="offers" data-testid="console-offers">{ page.console.completions.join("  ") }</p>
            }
            { slot_preview(cx) }
            { input_error(cx) }
            if page.settings.narrow && page.tab == Tab::Console {
                <div class="console-pieces" role="group" aria-label={t!(w, "console-pieces")}>
                    { for pieces }
                    <button
                        aria-label={t!(w, "console-earlier")}
                        onclick={cx.on(Msg::Console(ConsoleMsg::Earlier))}
                    >{ "↑" }</button>
                </div>
            }
        </div>
    }
}

/// Renders a command or a reply. Known errors get an explanation.
fn transcript_entry(cx: ViewContext<'_>, record: &Record) -> Option<Html> {
    match &record.what {
        What::Did(Action::Command(host, args)) => {
            let port = cx.run.picture.port(*host);
            let shard = cx.run.scene.node(*host).and_then(|node| node.shard);
            let args: Vec<String> = args
                .iter()
                .map(|word| quote_arg(&expand_node_ref(&cx.run.picture, word)))
                .collect();
            Some(html! {
                <button
                    key={record.seq.to_string()}
                    class={classes!("console-typed", ViewContext::shard_class(shard))}
                    data-testid="console-typed"
                    data-node={port.to_string()}
                    title={record.at.to_string()}
                    onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(record.seq, record.at)))}
                >
                    <span class="console-at">{ format!("127.0.0.1:{port}>") }</span>
                    { " " }{ args.join(" ") }
                </button>
            })
        }
        What::Did(Action::Manage(args)) => Some(html! {
            <button
                key={record.seq.to_string()}
                class="console-typed shard-none"
                data-testid="console-typed"
                title={record.at.to_string()}
                onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(record.seq, record.at)))}
            ><span class="console-at">{ "$" }</span>{ " " }{ manager_line(&cx.run.picture, args) }</button>
        }),
        What::Answer(text) => {
            let error = text.starts_with("(error)");
            let follows = cx.page.console.follows_redirects && text.starts_with("(error) MOVED");
            Some(html! {
                <div key={record.seq.to_string()} class="console-answer">
                    <pre data-testid="console-answer" data-error={error.to_string()}>{ for text.lines().map(reply_line) }</pre>
                    if let Some(gloss) = explain_error(cx.messages, text).filter(|_| !follows) { <p class="gloss">{ gloss }</p> }
                </div>
            })
        }
        _ => None,
    }
}

/// Renders one line of a reply. Only the first 8 of a node ID's 40 characters are visible; the rest
/// stay in the DOM so that they can be copied.
fn reply_line(line: &str) -> Html {
    let words = line.split(' ').enumerate().map(|(n, word)| {
        let space = if n == 0 { "" } else { " " };
        let is_id = word.len() == 40 && word.bytes().all(|b| b.is_ascii_hexdigit());
        if !is_id {
            return html! { <>{ space }{ word }</> };
        }
        html! { <>{ space }{ &word[..8] }<span class="rest">{ &word[8..] }</span></> }
    });
    html! { <span class="row">{ for words }{ "\n" }</span> }
}

/// Quotes an argument if it is empty or contains spaces or quotes.
pub(super) fn quote_arg(word: &str) -> String {
    if word.is_empty() || word.contains([' ', '"', '\'']) {
        format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\""))
    } else {
        word.to_owned()
    }
}

/// Returns a beginner's explanation of an error reply.
pub(super) fn explain_error(w: &Messages, answer: &str) -> Option<String> {
    let error = answer.strip_prefix("(error) ")?;
    Some(match error.split(' ').next()? {
        "MOVED" => t!(w, "gloss-moved"),
        "ASK" => t!(w, "gloss-ask"),
        "TRYAGAIN" => t!(w, "gloss-tryagain"),
        "CROSSSLOT" => t!(w, "gloss-crossslot"),
        "CLUSTERDOWN" => t!(w, "gloss-clusterdown"),
        "READONLY" => t!(w, "gloss-readonly"),
        "WRONGTYPE" => t!(w, "gloss-wrongtype"),
        _ if error.starts_with("ERR unknown command") => t!(w, "gloss-unknown"),
        _ if error.contains("send CLUSTER FAILOVER to a replica") => t!(w, "gloss-master"),
        _ if error.contains("CLUSTER FAILOVER FORCE") => t!(w, "gloss-force"),
        _ => return None,
    })
}

/// Shows the hash, slot and owner of the key being typed.
fn slot_preview(cx: ViewContext<'_>) -> Html {
    let Some(needle) = cx.page.console.key_location() else { return Html::default() };
    let slot = needle.slot.get();
    let segment =
        cx.run.scene.ruler.iter().find(|segment| (segment.from..=segment.to).contains(&slot));
    let owner = segment.and_then(|segment| Some((segment.owner?, segment.shard)));
    let [before, hashed, after] = &needle.key;
    html! {
        <p class="console-slot" data-testid="console-needle" data-slot={slot.to_string()}>
            <span class="dim">{ before }</span><u>{ hashed }</u><span class="dim">{ after }</span>
            { format!(" → CRC16 0x{:04X} → mod 16384 → ", needle.crc) }<b>{ slot }</b>
            if let Some((host, shard)) = owner {
                { format!(" → {} ({})", shard_letter(shard), cx.run.picture.port(host)) }
            }
        </p>
    }
}

fn input_error(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let text = match cx.page.console.error {
        None => return Html::default(),
        Some(ConsoleError::Quotes) => t!(w, "console-quotes"),
        Some(ConsoleError::NoSuchPort) => t!(w, "console-no-port"),
        Some(ConsoleError::NoSuchAddress) => t!(w, "console-no-address"),
        Some(ConsoleError::PortTaken) => t!(w, "console-port-taken"),
    };
    html! { <p class="console-error" role="alert" data-testid="console-trouble">{ text }</p> }
}
