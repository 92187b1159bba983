//! The screen of a lesson: its text and buttons on the left, the cluster on the right.

use slotscope_tutorial::{
    ActionButton, Check, Layer, LinkTarget, NextLink, Player, Press, Quiz, Screen as Step, Stop,
    StopContent, Text, plain, texts,
};
use yew::prelude::*;

use super::{
    ViewContext, album, app::Event, beats, console, lab_actions, prose::spans, sort, stage,
    terminal, versions,
};
use crate::{
    i18n::{reason, seconds},
    model::{ClockMsg, LessonMsg, Msg, Overlay, STORY, is_task},
    platform,
    scene::NodeGlyph,
    source::history::MarkKind,
    t,
};

/// Playback that is sped up by at least this factor is labelled as shortened.
const SHORTENED: u64 = 3;

/// With more task buttons than this, they are laid out side by side and none is primary.
const MANY: usize = 3;

/// The most bytes of text that fit above the buttons on a projector at the normal font size.
const FULL: usize = 170;

/// Renders the text column and the stage.
pub(super) fn sheet(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let lesson = &s.page.lesson;
    let Some((player, stop)) = lesson.player.as_ref().zip(lesson.stop()) else {
        return html! {
            <>
                <main class="text-column"><div class="narration"><p class="aside">{ t!(s.words, "lesson-loading") }</p></div></main>
                { stage::stage(s, canvas) }
            </>
        };
    };
    let step = player.screen(stop);
    let moves = lesson.motion.is_some();
    html! {
        <>
            <main
                class={classes!("text-column", moves.then_some("moving"), is_full(step, stop).then_some("full"))}
                lang={s.page.settings.lang.tag()}
                data-testid="lesson"
                data-lesson={player.lesson().id.clone()}
                data-screen={step.id.clone()}
                data-face={face_id(stop.face)}
                data-moving={(moves || lesson.working).to_string()}
                data-ticks={player.ticks().len().to_string()}
            >
                <div class="narration" aria-live="polite">{ told(s, step, stop) }</div>
                <div class={classes!("action-area", has_many(step, stop).then_some("many"))}>
                    { hand(s, step, stop) }
                    if lesson.working { <p class="working">{ t!(s.words, "working") }</p> }
                </div>
                { terminal::terminal(s, step, stop) }
                { terminal::entry(s) }
                { foot(s, stop) }
            </main>
            { stage::stage(s, canvas) }
        </>
    }
}

/// Lists the facts that differ on the user's server version. Not shown with a question, because
/// they could reveal the answer.
fn otherwise(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let mut all = texts(step, stop.face);
    all.push(&step.leaves_out);
    versions::otherwise(s, &all)
}

/// Whether the screen has so much content that a projector needs a smaller font.
fn is_full(step: &Step, stop: &Stop) -> bool {
    let length: usize = texts(step, stop.face).iter().map(|text| plain(text).len()).sum();
    length > FULL || !step.doors.is_empty() || !step.command.is_empty()
}

/// Whether the screen has too many task buttons for one to be primary.
fn has_many(step: &Step, stop: &Stop) -> bool {
    matches!(stop.face, StopContent::Told)
        && step.deeds.iter().filter(|action| action.task.is_some()).count() > MANY
}

const fn face_id(face: StopContent) -> &'static str {
    match face {
        StopContent::Told => "told",
        StopContent::Asked(_) => "asked",
        StopContent::Answered { .. } => "answered",
    }
}

/// Renders the headline and the text around it. During a transition, interim text replaces them.
fn told(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let render = |text: &Text| spans(s, stop, text);
    let lesson = &s.page.lesson;
    // After a typed command, keep the task visible.
    let is_pressed = |player: &&Player| !matches!(player.presses().last(), Some(Press::Line(_)));
    if let Some((player, to)) = lesson.player.as_ref().filter(is_pressed).zip(lesson.way_to()) {
        return html! { <h1 class="say" data-testid="meanwhile">{ render(&player.meanwhile(to)) }</h1> };
    }
    if !stop.found {
        return html! { <p class="aside" data-testid="not-found">{ t!(s.words, "not-found") }</p> };
    }
    match stop.face {
        StopContent::Asked(at) => {
            let Some(quiz) = step.quizzes.get(at) else { return Html::default() };
            let lead = match at {
                _ if stop.missed => sort::why(s, quiz),
                0 => step.told.clone(),
                _ => vec![quiz.lead.clone()],
            };
            html! {
                <>
                    { for lead.iter().map(|text| html! { <p class="aside">{ render(text) }</p> }) }
                    <h1 class="ask">{ render(&quiz.question) }</h1>
                </>
            }
        }
        StopContent::Answered { quiz, choice, right } => {
            let Some(quiz) = step.quizzes.get(quiz) else { return Html::default() };
            html! {
                <>
                    <p class="aside" data-testid="outcome" data-right={(right == Some(choice)).to_string()}>
                        { outcome(s, stop, quiz, choice, right) }
                    </p>
                    <h1 class="say">{ render(&quiz.rule) }</h1>
                    { beats::command(step) }
                    { for step.checks.iter().filter_map(|check| task(s, stop, check)) }
                    { for album::album(s, stop) }
                    { beats::leaves_out(s, step, stop) }
                    { otherwise(s, step, stop) }
                </>
            }
        }
        StopContent::Told => {
            let verdict = s.page.lesson.player.as_ref().and_then(|player| player.verdict(stop));
            // Report a takeover only if the lesson shows elections.
            let shows_takeover = s.page.lesson.is_free() && s.page.staging.shows(&Layer::Ballot);
            let news = shows_takeover.then(|| news(s)).flatten();
            let last = step.told.len().saturating_sub(1);
            // Once the user starts on the album, drop the introduction to make space for the
            // refusals.
            let is_collecting =
                step.checks.iter().any(|check| check.album) && !stop.done.is_empty();
            let from = if is_collecting { last } else { 0 };
            html! {
                <>
                    { for verdict.map(|text| html! { <p class="aside">{ render(text) }</p> }) }
                    { for step.told.iter().enumerate().skip(from).map(|(at, text)| if at == last {
                        html! { <>{ beats::beats(s, step, stop) }<h1 class="say">{ render(text) }</h1></> }
                    } else {
                        html! { <p class="aside">{ render(text) }</p> }
                    }) }
                    { beats::command(step) }
                    { for step.checks.iter().filter_map(|check| task(s, stop, check)) }
                    { for album::album(s, stop) }
                    { for news.map(|text| html! { <p class="aside" data-testid="news">{ text }</p> }) }
                    { for trouble(s, stop).map(|text| html! { <p class="aside" data-testid="gloss">{ text }</p> }) }
                    { beats::leaves_out(s, step, stop) }
                    { otherwise(s, step, stop) }
                </>
            }
        }
    }
}

/// Summarises the result of the user's actions: the latest takeover and any lost writes.
fn news(s: ViewContext<'_>) -> Option<String> {
    let history = s.run.sim.history();
    let mut past = history.marks().iter().filter(|mark| mark.at <= s.run.now()).rev();
    let mark = past.find(|mark| mark.kind == MarkKind::Elected)?;
    let won = reason::record(s.words, &s.run.picture, history.item(mark.seq)?);
    let lost = s.run.picture.ledgers.iter().map(|ledger| ledger.lost).sum::<u64>();
    let lost = (lost > 0).then(|| t!(s.words, "news-lost", n = lost));
    Some(format!("{won}{}{}", t!(s.words, "stop"), lost.unwrap_or_default()))
}

/// Explains why the user's last command failed.
pub(super) fn trouble(s: ViewContext<'_>, stop: &Stop) -> Option<String> {
    let answer = s.run.details.talks.last().filter(|_| !stop.done.is_empty())?.answer.as_ref()?;
    console::gloss(s.words, answer)
}

/// Compares the user's quiz answer with the correct one.
fn outcome(
    s: ViewContext<'_>,
    stop: &Stop,
    quiz: &Quiz,
    choice: usize,
    right: Option<usize>,
) -> Html {
    let w = s.words;
    let choice_text =
        |at: usize| quiz.choices.get(at).map_or_else(String::new, |it| plain(&it.text));
    let right = right.unwrap_or(choice);
    // On a projector the whole class answered, so "As you said" does not apply.
    if right == choice && !s.page.settings.on_wall() {
        return html! { { t!(w, "as-you-said", answer = choice_text(choice)) } };
    }
    let why = quiz.choices.get(choice).filter(|it| right != choice && !it.why.is_empty());
    html! {
        <>
            if let Some(chosen) = why {
                { t!(w, "you-said", answer = choice_text(choice)) }{ spans(s, stop, &chosen.why) }
            }
            { t!(w, "it-was", answer = choice_text(right)) }
        </>
    }
}

/// Renders a task with the hints requested so far.
fn task(s: ViewContext<'_>, stop: &Stop, check: &Check) -> Option<Html> {
    if !is_task(check) {
        return None;
    }
    let lesson = &s.page.lesson;
    let met = lesson.player.as_ref().is_some_and(|player| player.ticks().contains(&check.id));
    // Reveal one hint automatically once every task button has been tried.
    let step = lesson.screen()?;
    let mut tasks = (0..).zip(&step.deeds).filter(|(_, action)| action.task.is_some()).peekable();
    let tried = tasks.peek().is_some() && tasks.all(|(at, _)| stop.done.contains(&at));
    let shown = lesson.hints_of(&check.id) + usize::from(tried);
    let more = !met && shown < check.hints.len();
    Some(html! {
        <div class={classes!("task", met.then_some("met"))} data-testid="check" data-check={check.id.clone()} data-met={met.to_string()}>
            <p><span class="sign" aria-hidden="true" />{ spans(s, stop, &check.words) }</p>
            { for progress(s, check).filter(|_| !met) }
            if !met { { for check.hints.iter().take(shown).map(|hint| html! { <p class="hint">{ spans(s, stop, hint) }</p> }) } }
            if more {
                <button class="again" data-testid="hint" onclick={s.on(Msg::Lesson(LessonMsg::Hint(check.id.clone())))}>
                    { t!(s.words, "hint") }
                </button>
            }
        </div>
    })
}

/// Shows how much longer the check has to hold, or that it failed.
fn progress(s: ViewContext<'_>, check: &Check) -> Option<Html> {
    let report = s.page.lesson.player.as_ref()?.report(&check.id)?;
    let text = if report.is_missed() {
        let lost: u64 = s.run.picture.ledgers.iter().map(|app| app.lost).sum();
        let errors: u64 = s.run.picture.ledgers.iter().map(|app| app.errors).sum();
        t!(s.words, "task-missed", lost = lost, errors = errors)
    } else {
        let left_ms = report.clauses.iter().find_map(|clause| clause.left_ms)?;
        t!(s.words, "task-left", seconds = left_ms.div_ceil(1000))
    };
    Some(html! { <p class="hint">{ text }</p> })
}

/// Renders the screen's buttons. The primary button comes first and keeps its position.
fn hand(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let (lesson, w) = (&s.page.lesson, s.words);
    let press = |press: Press| Msg::Lesson(LessonMsg::Pressed(press));
    if lesson.motion.is_some() {
        return html! { <>{ main(s, "skips", t!(w, "skip"), Msg::Lesson(LessonMsg::Skipped)) }{ for lesson.way().map(|(simulated_ms, playback_ms)| html! { <p class="again">{ shortened(s, simulated_ms, playback_ms) }</p> }) }</> };
    }
    if lesson.looks_back() {
        return html! {
            <>
                if step.clock.free { { by_hand(s) } }
                if lesson.left_open() { { main(s, "", t!(w, "take-up"), Msg::Lesson(LessonMsg::TakenUp)) } }
                { main(s, if lesson.left_open() { "quiet" } else { "" }, t!(w, "forth"), Msg::Lesson(LessonMsg::Forth)) }
                if lesson.has_bench() && !lesson.left_open() { { main(s, "quiet", t!(w, "try-again"), Msg::Lesson(LessonMsg::TakenUp)) } }
                { see_again(s, stop) }
            </>
        };
    }
    let sorts = step.quizzes.iter().any(|quiz| quiz.sorts);
    if let StopContent::Asked(at) = stop.face {
        if sorts {
            return sort::columns(s, step, Some(at));
        }
        let choices = step.quizzes.get(at).map(|quiz| quiz.choices.iter().enumerate());
        let choices: Vec<(usize, &Text)> =
            choices.into_iter().flatten().map(|(n, choice)| (n, &choice.text)).collect();
        // Show node icons only if every choice is a node; a single icon would stand out.
        let servers = choices.iter().all(|(_, text)| server(s, text).is_some());
        return html! { <>{ for choices.iter().map(|(n, text)| answer(s, stop, *n, text, servers)) }</> };
    }
    let wrong = matches!(stop.face, StopContent::Answered { quiz: 0, choice, right }
        if right.is_some_and(|right| right != choice) && step.quizzes.len() > 1);
    if wrong {
        return html! { <>{ main(s, "", t!(w, "another-case"), press(Press::Again)) }{ see_again(s, stop) }</> };
    }
    if !step.doors.is_empty() {
        let player = lesson.player.as_ref();
        let has_manual_steps = player.is_some_and(|player| !player.lesson().hands.is_empty());
        return html! {
            <>
                { for step.doors.iter().enumerate().map(|(at, item)| door(s, stop, at, item)) }
                if has_manual_steps {
                    <p class="again">
                        <button data-testid="lesson-hands" onclick={s.on(Msg::Overlaid(Some(Overlay::Hands)))}>{ t!(w, "by-hand") }</button>
                        { for player.map(|player| terminal::copy(s, player)) }
                    </p>
                }
            </>
        };
    }
    let tasks: Vec<(usize, &ActionButton)> =
        step.deeds.iter().enumerate().filter(|(_, action)| action.task.is_some()).collect();
    // While tasks remain, their buttons are primary.
    let is_busy = lesson.has_work_left();
    let leading = step.deeds.iter().enumerate().find(|(_, action)| action.task.is_none());
    html! {
        <>
            { for tasks.iter().map(|(at, item)| deed(s, *at, item, is_busy && !item.begins_again(), stop.done.contains(at))) }
            if step.clock.free { { by_hand(s) } }
            if let Some((at, item)) = leading {
                { deed(s, at, item, true, false) }
            } else {
                { main(s, if is_busy { "quiet" } else { "leads" }, if is_busy { t!(w, "leave-open") } else { t!(w, "go-on") }, press(Press::On)) }
            }
            if !tasks.is_empty() && stop.over_ms == 0 && !s.page.settings.still {
                // Reserve the replay button's space, so that nothing shifts after the first press.
                <p class="again" aria-hidden="true"><button class="hidden" disabled={true}>{ t!(w, "see-again") }</button></p>
            }
            { see_again(s, stop) }
            if sorts { { sort::columns(s, step, None) } }
        </>
    }
}

/// Renders a primary button.
fn main(s: ViewContext<'_>, class: impl Into<Classes>, label: String, msg: Msg) -> Html {
    html! {
        <button class={classes!("main", class.into())} key="main" data-testid="lesson-main" onclick={s.on(msg)}>{ label }</button>
    }
}

fn see_again(s: ViewContext<'_>, stop: &Stop) -> Html {
    if stop.over_ms == 0 || s.page.settings.still {
        return Html::default();
    }
    html! {
        <p class="again">
            <button data-testid="lesson-again" onclick={s.on(Msg::Lesson(LessonMsg::SeenAgain))}>{ t!(s.words, "see-again") }</button>
            { shortened(s, stop.at.ms_since(stop.from), stop.over_ms) }
        </p>
    }
}

/// Renders a note if playback is much faster than simulated time.
fn shortened(s: ViewContext<'_>, simulated_ms: u64, playback_ms: u64) -> Html {
    if simulated_ms < SHORTENED * playback_ms {
        return Html::default();
    }
    let (passes, lasts) = (seconds(simulated_ms), seconds(playback_ms));
    html! { <span data-testid="shortened">{ t!(s.words, "shortened", passes = passes, lasts = lasts) }</span> }
}

/// Returns the node whose port is `text`.
fn server<'a>(s: ViewContext<'a>, text: &Text) -> Option<&'a NodeGlyph> {
    s.run.scene.by_port(plain(text).parse().ok()?)
}

/// Renders a quiz choice, with the node's shape and colour if the choices are nodes.
fn answer(s: ViewContext<'_>, stop: &Stop, at: usize, text: &Text, servers: bool) -> Html {
    let node = server(s, text).filter(|_| servers);
    let port = node.map(|node| node.port);
    let point = |port: Option<u16>| s.on(Msg::Lesson(LessonMsg::Pointed(port)));
    let glyph = node.map(|node| {
        let class = classes!("glyph", node.role.id(), ViewContext::shard_class(node.shard));
        html! {
            <svg {class} width="26" height="26" viewBox="-13 -13 26 26" aria-hidden="true">
                if node.role == crate::scene::Role::Replica {
                    <rect class="body" x="-10.5" y="-10.5" width="21" height="21" rx="6" />
                } else {
                    <circle class="body" r="11" />
                }
            </svg>
        }
    });
    let pointed = port.is_some() && s.page.lesson.pointed == port;
    html! {
        <button
            class={classes!("answer", pointed.then_some("meant"))}
            key={format!("answer-{at}")}
            data-testid="lesson-answer"
            data-value={at.to_string()}
            data-guess={s.page.frame_mode.is_guess(at).then_some("")}
            onclick={s.on(Msg::Lesson(LessonMsg::Pressed(Press::Answer(at))))}
            onmouseenter={port.map(|port| point(Some(port)))}
            onmouseleave={port.map(|_| point(None))}
        >{ for glyph }<span>{ spans(s, stop, text) }</span></button>
    }
}

/// Renders an action button with its input fields.
fn deed(
    s: ViewContext<'_>,
    at: usize,
    action: &ActionButton,
    is_primary: bool,
    done: bool,
) -> Html {
    let state = &s.page.lesson;
    let value = |blank: usize| {
        let typed = state.fields.get(&(at, blank)).cloned();
        typed.unwrap_or_else(|| action.blanks[blank].values.first().cloned().unwrap_or_default())
    };
    let press = |filled: Vec<(String, String)>| {
        Msg::Lesson(LessonMsg::Pressed(if action.acts.is_empty() {
            Press::On
        } else {
            Press::Deed(at, filled)
        }))
    };
    let label = plain(&action.label);
    // The value most recently picked on this screen.
    let picked = state.player.as_ref().filter(|_| done).and_then(|player| {
        let mut presses = player.presses().iter().rev();
        presses.find_map(|press| match press {
            Press::Deed(of, filled) if *of == at => filled.first().map(|(_, value)| value.clone()),
            _ => None,
        })
    });
    if let Some(picks) = action.blanks.first().filter(|blank| blank.picks) {
        return html! {
            <fieldset class="picks">
                <legend>{ label.clone() }</legend>
                <div class="one-of">{ for picks.values.iter().map(|pick| html! {
                    <button
                        class={classes!("main", (!is_primary || picked.is_some()).then_some("quiet"), (picked.as_ref() == Some(pick)).then_some("picked"))}
                        aria-pressed={(picked.as_ref() == Some(pick)).to_string()}
                        data-testid="lesson-pick"
                        data-deed={at.to_string()}
                        data-value={pick.clone()}
                        aria-label={format!("{label} {pick}")}
                        onclick={s.on(press(vec![(picks.name.clone(), pick.clone())]))}
                    >{ pick.clone() }</button>
                }) }</div>
            </fieldset>
        };
    }
    let filled: Vec<(String, String)> =
        (0..action.blanks.len()).map(|n| (action.blanks[n].name.clone(), value(n))).collect();
    let go = press(filled);
    let entered = go.clone();
    let onkeydown = s.link.batch_callback(move |e: KeyboardEvent| {
        (e.key() == "Enter").then(|| Event::Page(entered.clone()))
    });
    let fields = (0..action.blanks.len()).map(|n| {
        let oninput = s.link.callback(move |e: InputEvent| {
            Event::Page(Msg::Lesson(LessonMsg::Field(at, n, platform::value_of_input(&e))))
        });
        html! {
            <input
                class="field"
                data-testid="lesson-field"
                aria-label={format!("{label} {}", n + 1)}
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                value={value(n)}
                {oninput}
                onfocus={Callback::from(|e: FocusEvent| platform::select_all(&e))}
                onkeydown={onkeydown.clone()}
            />
        }
    });
    let class = match (is_primary, action.breaks()) {
        (false, _) => "quiet",
        (true, true) => "breaks",
        (true, false) => "",
    };
    html! {
        <div class="action-row">
            { for fields }
            // No tick after a failed check: it would reward the action that caused the failure.
            { main(s, classes!(class, (done && !state.has_missed()).then_some("did")), label, go) }
        </div>
    }
}

/// Renders the node actions and clock controls of a free-play screen.
fn by_hand(s: ViewContext<'_>) -> Html {
    let (w, playing) = (s.words, s.page.play.playing);
    html! {
        <>
            <div class="by-hand">{ lab_actions::of_server_basic(s) }</div>
            <div class="clock-row">
                <button data-testid="play" aria-pressed={playing.to_string()} onclick={s.on(Msg::Clock(ClockMsg::Play))}>
                    { if playing { t!(w, "pause") } else { t!(w, "play") } }
                </button>
                <button data-testid="begin-again" onclick={s.on(Msg::Lesson(LessonMsg::SeenAgain))}>{ t!(w, "begin-again") }</button>
                <span class="clock" data-testid="clock">{ t!(w, "n-seconds", n = seconds(s.run.now().as_millis())) }</span>
            </div>
        </>
    }
}

/// Renders a link to the next lesson, the course map or the Lab.
fn door(s: ViewContext<'_>, stop: &Stop, at: usize, link: &NextLink) -> Html {
    let w = s.words;
    let (to, destination) = match &link.to {
        LinkTarget::Lesson(id) => {
            (format!("lesson-{id}"), t!(w, "door-lesson", n = id.trim_start_matches('0')))
        }
        LinkTarget::Map => ("map".into(), t!(w, "learn")),
        LinkTarget::Situation(_) => ("lab".into(), t!(w, "door-lab-scene")),
        LinkTarget::Lab(None) => ("lab".into(), t!(w, "door-lab")),
        LinkTarget::Lab(Some(_)) => ("lab".into(), t!(w, "door-lab-scene")),
    };
    html! {
        <button
            class={classes!("link-card", (at == 0).then_some("first"))}
            key={format!("door-{at}")}
            data-testid="lesson-door"
            data-to={to}
            onclick={s.on(Msg::Lesson(LessonMsg::Door(at)))}
        >
            <b>{ spans(s, stop, &link.label) }</b>{ destination }
            <svg class="go" width="20" height="14" viewBox="0 0 20 14" aria-hidden="true"><path d="M1 7h17M12 1l6 6-6 6" /></svg>
        </button>
    }
}

/// Renders the Back button and one progress bar per screen, ticked if a task was completed there.
fn foot(s: ViewContext<'_>, stop: &Stop) -> Html {
    let Some(player) = &s.page.lesson.player else { return Html::default() };
    let back = (stop.screen > 0).then(|| html! {
        <button data-testid="lesson-back" onclick={s.on(Msg::Lesson(LessonMsg::Back))}>{ t!(s.words, "back") }</button>
    });
    if player.lesson().id == STORY {
        return html! { <nav class="foot">{ for back }</nav> };
    }
    let reached = player.last().screen;
    let bars = player.lesson().screens.iter().enumerate().map(|(at, step)| {
        // Only tasks earn a tick; visiting a screen does not.
        let mut tasks = step.checks.iter().filter(|check| is_task(check));
        let ticked = tasks.any(|check| player.ticks().contains(&check.id));
        let class = classes!(
            (at <= reached).then_some("seen"),
            (at == stop.screen).then_some("now"),
            ticked.then_some("tick"),
        );
        html! { <i {class} title={step.title.clone()} /> }
    });
    let place =
        t!(s.words, "lesson-place", n = stop.screen + 1, of = player.lesson().screens.len());
    html! {
        <nav class="foot" aria-label={t!(s.words, "lesson-screens")}>
            { for back }
            <span class="screens" role="img" aria-label={place}>{ for bars }</span>
            { versions::sign(s) }
        </nav>
    }
}
