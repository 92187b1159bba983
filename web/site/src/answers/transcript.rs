//! Shows the commands and replies of a simulated run or of a real server.

use slotscope_tutorial::answer::{AnswerRun, Entry, RealTranscript};
use slotscope_web::{i18n::Messages, t};
use yew::prelude::*;

use super::seconds;

/// Whether this output of `redis-cli` reports a failure.
pub(super) fn is_failure(output: &str) -> bool {
    ["(error)", "[ERR]", "Could not connect"].iter().any(|start| output.starts_with(start))
}

pub(super) fn simulated(run: &AnswerRun, messages: &Messages) -> Html {
    let entry = |entry: &Entry| {
        let time = html! { <small>{ seconds(messages, entry.at().as_millis()) }</small> };
        match entry {
            Entry::Exchange(exchange) => html! {
                <>
                    <div><span><b>{ format!("{}> ", exchange.port) }</b>{ &exchange.command }</span>{ time }</div>
                    <samp class={is_failure(&exchange.reply).then_some("answer-rejected")}>
                        { &exchange.reply }if exchange.is_shortened { { " …" } }
                    </samp>
                </>
            },
            Entry::Log { port, line, .. } => html! {
                <div><samp><b>{ t!(messages, "figure-log", port = port.to_string()) }{ " " }</b>{ line }</samp>{ time }</div>
            },
            Entry::Action { text, .. } => {
                html! { <div class="answer-event"><span>{ text }</span>{ time }</div> }
            }
        }
    };
    html! { <div class="site-terminal answer-transcript">{ for run.transcript.iter().map(entry) }</div> }
}

pub(super) fn real(transcript: &RealTranscript, messages: &Messages) -> Html {
    let output = |line: &String| {
        html! { <samp class={is_failure(line).then_some("answer-rejected")}>{ line }</samp> }
    };
    html! {
        <div class="site-terminal answer-transcript">
            <div class="answer-event"><span>{ t!(messages, "answers-recorded", server = transcript.server.as_str()) }</span></div>
            { for transcript.steps.iter().map(|step| html! {
                <><div><span><b>{ "$ " }</b>{ &step.command }</span></div>{ for step.output.iter().map(output) }</>
            }) }
        </div>
    }
}
