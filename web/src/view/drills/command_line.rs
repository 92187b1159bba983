//! The input line of a drill's terminal, with a keypad of words for phones.

use slotscope_tutorial::drill::{Messages, Prompt};
use yew::prelude::*;

use crate::{
    model::{HistoryCursor, Recall},
    view::line_input::{self, INPUT_ID, TerminalKey},
    worker::drill::{Command, screen::Suggestion},
};

// The keypad is the same in every drill, so that it gives nothing away.
const PROGRAMS: &str =
    "log,app,redis-cli --cluster,help,start,stop,restart,| grep,| tail,map,jobs,df,ping,ls,du,rm";
const COMMANDS: &str = "CLUSTER,NODES,FAILOVER,FORCE,TAKEOVER,INFO,replication,CONFIG,GET,SET,REWRITE,\
                        DBSIZE,REPLICATE,FORGET,persistence,cluster-*,cluster-node-timeout,\
                        cluster-require-full-coverage,cluster-announce-port,masterauth,appendonly,yes,no,''";
const MANAGER_SUBCOMMANDS: [&str; 3] = ["check", "fix", "call"];

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub prompt: Prompt,
    /// The lines that the arrow keys recall, oldest first.
    pub history: Vec<String>,
    pub ports: Vec<u16>,
    pub suggestions: Vec<Suggestion>,
    pub on_command: Callback<Command>,
    pub messages: Messages,
}

#[component]
pub(super) fn CommandLine(props: &Props) -> Html {
    let cursor = use_mut_ref(HistoryCursor::default);
    let submit = {
        let cursor = cursor.clone();
        props.on_command.reform(move |command| {
            cursor.take();
            command
        })
    };
    let onsubmit = submit.reform(|event: SubmitEvent| {
        event.prevent_default();
        Command::Line(line_input::take())
    });
    let history = props.history.clone();
    let on_key = Callback::from(move |key| match key {
        TerminalKey::Recall(direction) => {
            line_input::replace_with(|_| cursor.borrow_mut().recall(&history, direction));
        }
        TerminalKey::Interrupt => {
            line_input::take();
            submit.emit(Command::Interrupt);
        }
    });
    let keypad = keypad(props, &on_key);
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(key) = line_input::intercept_key(&event) {
            on_key.emit(key);
        }
    };
    html! {
        <>
            { keypad }
            <form class="typing" {onsubmit}>
                <span id="drill-prompt" data-testid="drill-prompt">{ props.prompt.to_string() }</span>
                <input
                    id={INPUT_ID}
                    data-testid="drill-line"
                    aria-label={props.messages.text("page-line")}
                    aria-describedby="drill-prompt"
                    autocapitalize="off"
                    autocomplete="off"
                    autocorrect="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    {onkeydown}
                />
                <button type="submit" data-testid="drill-send" aria-label={props.messages.text("page-send")}>{ "↵" }</button>
            </form>
        </>
    }
}

fn keypad(props: &Props, on_key: &Callback<TerminalKey>) -> Html {
    let word = |word: &str| word_button("drill-tap", word, word);
    let key = |symbol: &str, name: &str, onclick: Callback<MouseEvent>| {
        let label = props.messages.text(&format!("page-key-{name}"));
        html! { <button class="tap" type="button" data-testid={format!("drill-{name}")} aria-label={label} {onclick}>{ symbol }</button> }
    };
    let interrupt = key("^C", "interrupt", on_key.reform(|_| TerminalKey::Interrupt));
    let first_row = match props.prompt {
        Prompt::Shell => {
            html! { <>{ word("redis-cli -p") }{ for PROGRAMS.split(',').map(word) }</> }
        }
        Prompt::Cli { .. } => html! { <>{ interrupt }{ word("exit") }</> },
        Prompt::Answer => html! { <>{ interrupt }{ word("yes") }{ word("no") }</> },
    };
    let delete_word = Callback::from(|_| {
        line_input::replace_with(|line| line.trim_end().trim_end_matches(|c| c != ' ').into());
    });
    html! {
        <div class="taps" role="group" aria-label={props.messages.text("page-taps")}>
            <div>{ first_row }</div>
            <div class="two-rows">
                <div>
                    { key("⌫", "rub", delete_word) }
                    { key("↑", "earlier", on_key.reform(|_| TerminalKey::Recall(Recall::Earlier))) }
                    for port in &props.ports { { word(&port.to_string()) } }
                    for suggestion in &props.suggestions { { word_button("drill-seen", &suggestion.word, &suggestion.label) } }
                    { for MANAGER_SUBCOMMANDS.map(word) }
                    for port in &props.ports { { word(&format!("127.0.0.1:{port}")) } }
                </div>
                <div>{ for COMMANDS.split(',').map(word) }</div>
            </div>
        </div>
    }
}

/// A button that appends a word to the line.
fn word_button(test_id: &'static str, word: &str, label: &str) -> Html {
    let suffix = format!(" {word} ");
    let onclick = move |_| {
        line_input::replace_with(|line| format!("{}{suffix}", line.trim_end()).trim_start().into());
    };
    html! { <button class="tap" type="button" data-testid={test_id} data-word={word.to_owned()} {onclick}>{ label }</button> }
}
