//! The choices of a prediction. They keep their places while the run plays, and are marked afterwards.

use slotscope_tutorial::{
    Press, Quiz, Screen, Stop, StopContent, Text, lesson::TaskState, plain_text,
};
use yew::prelude::*;

use crate::{
    model::{FrameMode, LessonMsg, Msg},
    scene::{NodeGlyph, Role},
    t,
    view::{ViewContext, lesson_blocks::sign, prose::spans},
};

/// The reader's answer, and the right one as soon as the run has shown it.
#[derive(Clone, Copy)]
struct Answer {
    chosen: usize,
    right: Option<usize>,
}

/// Renders the choices of the stop's quiz.
pub(super) fn choices(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let lesson = &cx.page.lesson;
    let (index, answer) = match (stop.content, lesson.next_stop().map(|next| next.content)) {
        (StopContent::Answered { quiz, choice, right }, _) => {
            // If the run confirms no single choice, the author's choice counts.
            let written = || screen.quizzes.get(quiz)?.choices.iter().position(|it| it.is_right);
            (quiz, Some(Answer { chosen: choice, right: right.or_else(written) }))
        }
        (_, Some(StopContent::Answered { quiz, choice, .. })) => {
            (quiz, Some(Answer { chosen: choice, right: None }))
        }
        (StopContent::Asked(quiz), _) => (quiz, None),
        (StopContent::Told, _) => return Html::default(),
    };
    let Some(quiz) = screen.quizzes.get(index) else { return Html::default() };
    // Show node icons only if every choice is a node; a single icon would stand out.
    let are_nodes = quiz.choices.iter().all(|choice| find_node(cx, &choice.text).is_some());
    let rows = quiz.choices.iter().enumerate().map(|(at, choice)| {
        let node = find_node(cx, &choice.text).filter(|_| are_nodes);
        let text = spans(cx, lesson.question_stop().unwrap_or(stop), &choice.text);
        let label =
            html! { <span class="lesson-choice-text">{ for node.map(node_icon) }{ text }</span> };
        let row = match answer {
            Some(answer) => marked_choice(cx, stop, quiz, (at, label), answer),
            None => choice_button(cx, at, label, node.map(|node| node.port)),
        };
        html! { <li>{ row }</li> }
    });
    html! {
        <>
            <ul class="lesson-choices">{ for rows }</ul>
            <p class="unseen" role="status">{ for answer.and_then(|answer| announcement(cx, quiz, answer)) }</p>
        </>
    }
}

/// Renders a choice that can be picked. Pointing at it highlights the server with `port`.
pub(in crate::view) fn choice_button(
    cx: ViewContext<'_>,
    at: usize,
    label: Html,
    port: Option<u16>,
) -> Html {
    let point = |port: Option<u16>| cx.on(Msg::Lesson(LessonMsg::Hover(port)));
    let is_pointed_at = port.is_some() && cx.page.lesson.hovered_port == port;
    html! {
        <button
            class={classes!("lesson-choice", is_pointed_at.then_some("is-pointed-at"))}
            data-testid="lesson-answer"
            data-value={at.to_string()}
            data-guess={cx.page.frame_mode.is_guess(at).then_some("")}
            onclick={cx.on(Msg::Lesson(LessonMsg::Pressed(Press::Answer(at))))}
            onmouseenter={port.map(|port| point(Some(port)))}
            onmouseleave={port.map(|_| point(None))}
        >{ sign(TaskState::Open) }{ label }</button>
    }
}

/// Renders a choice after the answer. The chosen one and the right one get a sign, a word and a reason.
fn marked_choice(
    cx: ViewContext<'_>,
    stop: &Stop,
    quiz: &Quiz,
    (at, label): (usize, Html),
    answer: Answer,
) -> Html {
    let is_chosen = at == answer.chosen;
    let (mark, state, reason) = match answer.right {
        Some(right) if right == at => ("right", TaskState::Passed, Some(&quiz.explanation)),
        Some(_) if is_chosen => {
            ("wrong", TaskState::Failed, quiz.choices.get(at).map(|it| &it.feedback))
        }
        _ => ("none", TaskState::Open, None),
    };
    // In a class, somebody else may have answered.
    let is_own = !cx.page.settings.is_projected()
        && !matches!(cx.page.frame_mode, FrameMode::Following { guess: None });
    let word = match (state, is_chosen, is_own) {
        (TaskState::Passed, true, true) => Some(t!(cx.messages, "choice-yours-correct")),
        (TaskState::Passed, ..) => Some(t!(cx.messages, "choice-correct")),
        (_, true, true) => Some(t!(cx.messages, "choice-yours")),
        (_, true, false) => Some(t!(cx.messages, "choice-chosen")),
        (_, false, _) => None,
    };
    html! {
        <div class="lesson-choice" data-testid="lesson-choice" data-mark={mark} data-chosen={is_chosen.to_string()}>
            { sign(state) }{ label }
            if let Some(word) = word { <small>{ word }</small> }
            if let Some(reason) = reason.filter(|text| !text.is_empty()) { <p>{ spans(cx, stop, reason) }</p> }
        </div>
    }
}

/// The result in one sentence, for screen readers.
fn announcement(cx: ViewContext<'_>, quiz: &Quiz, answer: Answer) -> Option<Html> {
    let right = plain_text(&quiz.choices.get(answer.right?)?.text);
    let is_right = answer.right == Some(answer.chosen);
    let text = if is_right {
        t!(cx.messages, "choice-was-right", answer = right)
    } else {
        t!(cx.messages, "choice-was-wrong", answer = right)
    };
    Some(html! { <span data-testid="outcome" data-right={is_right.to_string()}>{ text }</span> })
}

/// Returns the node whose port is `text`.
fn find_node<'a>(cx: ViewContext<'a>, text: &Text) -> Option<&'a NodeGlyph> {
    cx.run.scene.by_port(plain_text(text).parse().ok()?)
}

/// Renders the node's shape in its colour.
fn node_icon(node: &NodeGlyph) -> Html {
    let class = classes!("glyph", node.role.id(), ViewContext::shard_class(node.shard));
    html! {
        <svg {class} viewBox="-13 -13 26 26" aria-hidden="true">
            if node.role == Role::Replica {
                <rect class="body" x="-10.5" y="-10.5" width="21" height="21" rx="6" />
            } else {
                <circle class="body" r="11" />
            }
        </svg>
    }
}
