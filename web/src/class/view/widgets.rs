//! Small pieces of markup that several class pages use.

use slotscope_tutorial::Lang;
use yew::prelude::*;

use crate::{class::teacher::Action, worker::drill::report::LineOutput};

/// Stands in for a variable while a message is formatted, so that [`with_code`] can put markup there.
pub(super) const CODE_PLACEHOLDER: char = '\u{fffc}';
/// An answer that is wider than this many Latin letters needs two lines on the projector.
const SHORT_ANSWER_WIDTH: usize = 12;

/// What the views of both teacher windows need for their buttons.
#[derive(Clone, PartialEq)]
pub(super) struct Controls {
    pub lang: Lang,
    pub on_action: Callback<Action>,
}

impl Controls {
    pub(super) fn onclick(&self, action: impl Into<Action>) -> Callback<MouseEvent> {
        let action = action.into();
        self.on_action.reform(move |_| action.clone())
    }

    /// Ignores the second click of a double click, which would repeat the action or hit the next button.
    pub(super) fn onclick_once(&self, action: impl Into<Action>) -> Callback<MouseEvent> {
        let onclick = self.onclick(action);
        Callback::from(move |event: MouseEvent| {
            if event.detail() < 2 {
                onclick.emit(event);
            }
        })
    }

    /// A plain button with the message `label_id`.
    pub(super) fn button(
        &self,
        test_id: &'static str,
        label_id: &str,
        action: impl Into<Action>,
    ) -> Html {
        html! { <button data-testid={test_id} onclick={self.onclick(action)}>{ tr!(self.lang, label_id) }</button> }
    }
}

/// Text in which backticks mark code.
pub(super) fn prose(text: &str) -> Html {
    (text.split('`').enumerate())
        .map(|(index, part)| {
            if index % 2 == 1 {
                html! { <code>{ part }</code> }
            } else {
                part.into()
            }
        })
        .collect()
}

pub(super) fn paragraphs<'a>(texts: impl IntoIterator<Item = &'a String>) -> Html {
    texts.into_iter().map(|text| html! { <p>{ prose(text) }</p> }).collect()
}

/// A message with `code` in place of its [`CODE_PLACEHOLDER`].
pub(super) fn with_code(message: &str, code: &str) -> Html {
    let (before, after) = message.split_once(CODE_PLACEHOLDER).unwrap_or((message, ""));
    html! { <>{ before }<code>{ code }</code>{ after }</> }
}

/// A typed line and its output.
pub(super) fn terminal_output(LineOutput { prompt, line, output, .. }: &LineOutput) -> Html {
    html! {
        <pre class="output" data-testid="class-printed">
            <b>{ format!("{prompt} {line}") }</b>
            { for output.split('\n').map(|line| html! { <span>{ line }</span> }) }
        </pre>
    }
}

/// A bar that is filled to `count / total`.
pub(super) fn bar(count: usize, total: usize) -> Html {
    html! { <i style={format!("--share: {}", count as f64 / total.max(1) as f64)} /> }
}

/// A bar for each answer to a lesson question. With `controls`, a click on a bar chooses that answer.
pub(super) fn answer_bars(
    answers: &[String],
    counts: &[usize],
    controls: Option<&Controls>,
) -> Html {
    let total = counts.iter().sum();
    let view = |(index, (answer, &count)): (usize, (&String, &usize))| {
        // CJK characters are twice as wide as Latin letters.
        let width: usize = answer.chars().map(|c| if c >= '\u{2e80}' { 2 } else { 1 }).sum();
        html! {
            <p
                data-testid="class-bar"
                data-count={count.to_string()}
                role={controls.map(|_| "button")}
                tabindex={controls.map(|_| "0")}
                onclick={controls.map(|controls| controls.onclick(Action::Answer(index)))}
            >
                <span class={(width > SHORT_ANSWER_WIDTH).then_some("long")}>{ answer }</span>
                <b>{ count }</b>
                { bar(count, total) }
            </p>
        }
    };
    answers.iter().zip(counts).enumerate().map(view).collect()
}
