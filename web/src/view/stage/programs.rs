//! Programs at the foot of the stage: the application with its writes, the reader's own client with
//! its slot map and questions, or what was typed at a server.

use slotscope_core::sim::{ClientEvent, What};
use slotscope_tutorial::{Highlight, Layer, ReaderClient};
use yew::prelude::*;

use super::{
    super::{app::Event, console},
    ViewContext, at, moves, questions,
};
use crate::{
    model::{Msg, Route, Tab},
    scene::{CommandExchange, NodeGlyph, Role, layout::on_ruler, reader_client},
    t,
};

/// Half the height of the strip.
pub(super) const HALF: f64 = 24.0;
/// Writes that the strip remembers.
const WRITES: usize = 100;
/// Writes that it remembers at most, closer to one another, so that the lost ones are still there when
/// they are counted.
const WRITES_MAX: usize = 400;
/// Typed lines that find room.
const LINES_MAX: usize = 5;
/// Letters of an answer that find room below the stage.
const ANSWER_MAX: usize = 60;

/// Whatever stands at the foot.
pub(super) fn programs(s: ViewContext<'_>) -> Html {
    let staging = &s.page.staging;
    let lab = matches!(s.page.route, Route::Lab { .. });
    html! {
        <>
            if lab {
                { for s.run.scene.programs.iter().map(|(n, x, wide)| program(s, *n, *x, *wide)) }
            } else if staging.shows(&Layer::App) {
                if s.run.scene.watched.is_some() {
                    { for s.run.scene.programs.iter().map(|(n, x, wide)| application(s, *n, *x, *wide)) }
                } else if staging.shows(&Layer::Waits) {
                    { for s.run.scene.programs.iter().map(|(n, x, wide)| moves::waits(s, *n, *x, *wide)) }
                } else if staging.has_room(Highlight::App) {
                    { application(s, 0, s.run.scene.frame.centre.0, s.run.scene.frame.foot.1) }
                }
            }
            if let Some(you) = staging.you.as_ref().filter(|_| staging.shows(&Layer::You)) {
                { client(s, you) }
            } else if !lab && !staging.shows(&Layer::App) && !staging.shows(&Layer::Shell) {
                { typed(s, &s.run.details.talks.iter().collect::<Vec<_>>(), typed_foot(s)) }
            }
        </>
    }
}

/// From the application to whoever may answer it.
pub(super) fn wires(s: ViewContext<'_>, nodes: &[&NodeGlyph]) -> Html {
    let programs = s.run.scene.programs.iter();
    // From the middles of two programs, the lines to the top server would run behind the two below it.
    let is_near = s.page.staging.layers.is_some() && s.page.staging.shows(&Layer::Waits);
    let lines = programs.flat_map(|(of, x, wide)| {
        // Applications stand with the first group of a wall.
        let ledger = s.run.picture.ledgers.get(usize::from(*of));
        let only = ledger.and_then(|app| app.only);
        let y = s.run.scene.frame_of(*of).foot.0 - HALF;
        let reached = move |n: &&&NodeGlyph| {
            // Where not everybody belongs to one cluster, it reaches whom it knows.
            if s.run.scene.watched.is_some() {
                let mut known = ledger.into_iter().flat_map(|app| &app.map);
                return known.any(|(.., owner)| *owner == n.host);
            }
            let sides = &s.run.scene.sides;
            let keeps = |slot| {
                let view = s.run.picture.view(n.host);
                view.is_some_and(|view| view.owner(slot).is_some_and(|owner| owner.id == view.id))
            };
            n.role == Role::Voter
                && sides.get(usize::from(n.host.0)).is_none_or(|side| *side <= 1)
                && only.is_none_or(keeps)
        };
        nodes.iter().filter(reached).map(move |n| {
            let (to_x, to_y) = at(s, n);
            let reach = if is_near { (wide / 2.0 - HALF / 2.0).max(0.0) } else { 0.0 };
            let x = to_x.max(x - reach).min(x + reach);
            html! { <path key={format!("{of}-{}", n.port)} class="wire" d={format!("M{x} {y}L{to_x:.1} {to_y:.1}")} /> }
        })
    });
    html! { <g class={classes!(s.page.staging.tone(Highlight::App))}>{ for lines }</g> }
}

/// A program in the lab: its name, its own map of the slots, and what it met. Its writes stand on the
/// line of time below.
fn program(s: ViewContext<'_>, n: u16, x: f64, wide: f64) -> Html {
    let (page, w) = (s.page, s.words);
    let Some(ledger) = s.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let (left, middle) = (x - wide / 2.0, s.run.scene.frame_of(n).foot.0);
    let text = s.run.scene.frame.text;
    let (name, wall) = (
        if n == 0 { t!(w, "application") } else { t!(w, "application-n", n = n + 1) },
        page.settings.on_wall(),
    );
    let (in_x, in_wide) = (left + 20.0, wide - 40.0);
    let notes = ledger.map.iter().map(|(from, to, owner)| {
        let at = in_x + on_ruler(u32::from(from.get()), in_wide);
        let long = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, in_wide).max(1.0);
        html! { <rect class={classes!("band", ViewContext::shard_class(s.run.picture.letter(*owner)))} x={at.to_string()} y={(middle + 9.0).to_string()} width={long.to_string()} height="5" /> }
    });
    // What is worst is told.
    let (count, bad) = match (ledger.lost, ledger.errors) {
        (0, errors) => (t!(w, "app-errors", n = errors), errors > 0),
        (lost, _) => (t!(w, "app-lost", n = lost), true),
    };
    let high = if wall { 60.0 } else { 46.0 };
    // What became of its writes; the tab does the same for the keyboard.
    let open = s.link.callback(|e: MouseEvent| {
        e.stop_propagation();
        Event::Page(Msg::TabChosen(Tab::Writes))
    });
    html! {
        <g key={format!("program-{n}")} onclick={open} class={classes!("pressed", "app", ledger.failing.then_some("failing"))} data-testid="application" data-errors={ledger.errors.to_string()} data-lost={ledger.lost.to_string()}>
            <rect class="program" x={left.to_string()} y={(middle - 24.0).to_string()} width={wide.to_string()} height={high.to_string()} rx="20" />
            <text class="name" x={in_x.to_string()} y={(middle + text * 0.1).to_string()}>{ name }</text>
            <text class={classes!("count", bad.then_some("trouble"))} x={(in_x + in_wide).to_string()} y={(middle + text * 0.1).to_string()} text-anchor="end">{ count }</text>
            <g aria-hidden="true">{ for notes }</g>
        </g>
    }
}

/// The application: a tick for each write, longer and red where it failed.
fn application(s: ViewContext<'_>, n: u16, x: f64, wide: f64) -> Html {
    let (page, w) = (s.page, s.words);
    let Some(ledger) = s.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let middle = s.run.scene.frame_of(n).foot.0;
    let (left, half, is_half) = (x - wide / 2.0, HALF, s.run.scene.watched.is_some());
    let about_lost = page.staging.layers.is_some() && page.staging.shows(&Layer::Lost);
    let lost = about_lost && ledger.lost > 0;
    let both = lost && ledger.errors > 0 && !page.staging.sparse && wide > 400.0;
    // Between its name and the count, which are larger on a wall.
    let wall = page.settings.on_wall();
    let begins = if page.settings.narrow || is_half || wall { 0.35 } else { 0.29 };
    let ends = match (both, wall) {
        (true, _) => 0.6,
        (false, true) => 0.67,
        (false, false) => 0.73,
    };
    let (from, to) = (left + wide * begins, left + wide * ends);
    let past = s.run.sim.history().until(s.run.picture.now).iter().rev();
    let events = past.filter_map(|record| match &record.what {
        What::Client { client, event } if *client == n => Some(event),
        _ => None,
    });
    let mut gone = Vec::new();
    let writes = events.filter_map(|event| match event {
        ClientEvent::Acked { write } if gone.contains(write) => Some("write lost"),
        ClientEvent::Acked { .. } => Some("write"),
        ClientEvent::Error { .. } => Some("write error"),
        ClientEvent::LostWrite { write, .. } => {
            gone.push(*write);
            None
        }
        ClientEvent::Sent { .. }
        | ClientEvent::Copied { .. }
        | ClientEvent::Moved { .. }
        | ClientEvent::Stale { .. }
        | ClientEvent::MapLoaded(_) => None,
    });
    let mut paths =
        [("write", String::new()), ("write error", String::new()), ("write lost", String::new())];
    // Large letters leave no room for ticks in one half.
    let room = match (wall && is_half, lost) {
        (true, _) => 0,
        (false, true) => WRITES_MAX,
        (false, false) => WRITES,
    };
    let writes: Vec<&str> = writes.take(room).collect();
    let first_lost = writes.iter().rposition(|class| *class == "write lost");
    let shown = first_lost.map_or(WRITES, |at| WRITES.max(at + 10));
    let step = (to - from) / f64::from(u32::try_from(shown).unwrap_or(1));
    for (at, class) in (0_u32..).zip(writes.into_iter().take(shown)) {
        let x = to - f64::from(at) * step;
        let half = if class == "write" { 5.0 } else { 11.0 };
        if let Some((_, path)) = paths.iter_mut().find(|(name, _)| *name == class) {
            path.push_str(&format!("M{x:.1} {}v{}", middle - half, half * 2.0));
        }
    }
    let errors = t!(w, "app-errors", n = ledger.errors);
    let count = match (lost, both) {
        (false, _) => errors,
        (true, false) => t!(w, "app-lost", n = ledger.lost),
        (true, true) => format!("{errors}{}{}", t!(w, "list"), t!(w, "app-lost", n = ledger.lost)),
    };
    let class = classes!(
        "app",
        ledger.failing.then_some("failing"),
        about_lost.then_some("about-lost"),
        page.staging.tone(Highlight::App)
    );
    html! {
        <g
            {class}
            data-testid="application"
            data-failing={ledger.failing.to_string()}
            data-errors={ledger.errors.to_string()}
            data-lost={ledger.lost.to_string()}
        >
            <rect class="program" x={left.to_string()} y={(middle - half).to_string()} width={wide.to_string()} height="48" rx="24" />
            <text class="name" x={(left + 20.0).to_string()} y={(middle + 5.0).to_string()}>{ t!(w, "application") }</text>
            { for paths.into_iter().map(|(class, d)| html! { <path {class} {d} /> }) }
            <text class="count" x={(left + wide - 20.0).to_string()} y={(middle + 5.0).to_string()} text-anchor="end">{ count }</text>
        </g>
    }
}

/// The last line of what was typed: as low as the stage goes, so that many lines cover no server.
fn typed_foot(s: ViewContext<'_>) -> f64 {
    let frame = &s.run.scene.frame;
    (frame.size.1 - frame.text * 0.4).min(frame.foot.0 + frame.text * 1.4)
}

/// What was typed at a server, and what it said; the last line stands at `foot`.
fn typed(s: ViewContext<'_>, talks: &[&CommandExchange], foot: f64) -> Html {
    let frame = s.run.scene.frame;
    let x = frame.centre.0.to_string();
    let row = frame.text * if s.page.settings.on_wall() { 0.8 } else { 1.12 };
    // What was typed at every server is said once.
    let servers = s.run.scene.nodes.len();
    let is_first = |at: usize| at == 0 || talks[at - 1].words != talks[at].words;
    let to_all = |words: &[String]| {
        servers > 1 && talks.iter().filter(|talk| talk.words == words).count() >= servers
    };
    let told = (0..talks.len()).filter(|at| is_first(*at) || !to_all(&talks[*at].words));
    let talks: Vec<&CommandExchange> = told.map(|at| talks[at]).collect();
    let first = talks.len().saturating_sub(if s.page.staging.sparse { 3 } else { LINES_MAX });
    let mut y = foot;
    let lines = talks[first..].iter().rev().map(|talk| {
        let question = line(s, talk);
        let answer = talk.answer.as_ref().map(|answer| short(s, answer, ANSWER_MAX));
        let length = question.chars().count() + answer.as_ref().map_or(0, |a| a.chars().count());
        // A long answer has a line of its own.
        let is_long = length > if s.page.staging.sparse { 34 } else { 76 };
        let at = if is_long { y - row } else { y };
        y = at - row;
        html! {
            <text class="code said" x={x.clone()} y={at.to_string()} text-anchor="middle">
                <tspan class="unit">
                    if to_all(&talk.words) { { t!(s.words, "to-all") } } else { { s.run.picture.port(talk.host) } }{ "> " }
                </tspan>
                { question }
                if let Some(answer) = answer {
                    if is_long {
                        <tspan class="answer-is" x={x.clone()} dy={row.to_string()}>{ answer }</tspan>
                    } else {
                        <tspan class="answer-is" dx="10">{ answer }</tspan>
                    }
                }
            </text>
        }
    });
    html! { <g data-testid="typed">{ for lines.collect::<Vec<_>>().into_iter().rev() }</g> }
}

/// A command as it would be typed; the names of nodes are long, so they are described.
pub(super) fn line(s: ViewContext<'_>, talk: &CommandExchange) -> String {
    let word = |word: &String| {
        let host = word.strip_prefix("@n").and_then(|n| n.parse().ok());
        host.map_or_else(
            || console::quoted(word),
            |n| {
                t!(
                    s.words,
                    "id-of",
                    port = s.run.picture.port(slotscope_core::sim::HostIdx(n)).to_string()
                )
            },
        )
    };
    talk.words.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// The beginning of an answer: what counts of an error stands in front.
pub(super) fn short(s: ViewContext<'_>, answer: &str, most: usize) -> String {
    let sparse = s.page.staging.sparse;
    let most = if sparse { most.min(34) } else { most };
    if answer.lines().count() > 1 {
        return t!(s.words, "answer-lines");
    }
    let answer = answer.strip_prefix("(error) ").unwrap_or(answer);
    // A small stage has no room for the host; the port says which server.
    if sparse && (answer.starts_with("MOVED ") || answer.starts_with("ASK ")) {
        return answer.replace("127.0.0.1", "");
    }
    if answer.chars().count() <= most {
        return answer.into();
    }
    let mut kept = String::new();
    for word in answer.split(' ') {
        if kept.chars().count() + word.chars().count() > most - 2 {
            break;
        }
        kept.push_str(word);
        kept.push(' ');
    }
    kept + "…"
}

/// The reader's client with what it knows, and its last questions.
fn client(s: ViewContext<'_>, you: &ReaderClient) -> Html {
    let (page, w) = (s.page, s.words);
    let frame = s.run.scene.frame;
    let talks = &s.run.details.talks;
    let narrow = page.settings.narrow;
    let (of_admin, of_program): (Vec<&CommandExchange>, Vec<&CommandExchange>) =
        talks.iter().partition(|talk| talk.is_admin());
    // A phone has room for one of the two.
    if narrow && !page.staging.means(Highlight::You) {
        return typed(s, &of_admin, frame.foot.0 + 14.0);
    }
    let (x, y, wide, high) = reader_client::client(&frame, narrow, page.settings.on_wall());
    let (notes_x, notes_w) = (x + 24.0, wide - 48.0);
    let (name_y, notes_y) = if narrow { (y + 21.0, y + 30.0) } else { (y + 31.0, y + high - 38.0) };
    let notes = you.map.ranges().iter().map(|(from, to, owner)| {
        let left = notes_x + on_ruler(u32::from(from.get()), notes_w);
        let span = on_ruler(u32::from(to.get()) - u32::from(from.get()) + 1, notes_w);
        let shard = s.run.picture.by_port(owner.port).and_then(|host| s.run.picture.letter(host));
        // A single slot is less than a hair: it stands out above and below.
        let (wide, out) = if span < 4.0 { (5.0, 4.0) } else { (span, 0.0) };
        let piece = html! {
            <rect class={classes!("band", ViewContext::shard_class(shard), (out > 0.0).then_some("single"))} x={left.to_string()} y={(notes_y - out).to_string()} width={wide.to_string()} height={(12.0 + 2.0 * out).to_string()} />
        };
        (out > 0.0, piece)
    });
    let mut notes: Vec<(bool, Html)> = notes.collect();
    notes.sort_by_key(|(single, _)| *single);
    let knows = if you.map.ranges().is_empty() {
        t!(w, "knows-port", port = you.last.port.to_string())
    } else {
        t!(w, "slot-map-of-it")
    };
    html! {
        <g class={classes!("you", page.staging.tone(Highlight::You))} data-testid="client" data-notes={you.map.ranges().len().to_string()}>
            { questions::questions(s, &of_program, (x, y, wide)) }
            if !page.staging.sparse && !of_admin.is_empty() { { by_admin(s, &of_admin) } }
            <rect class="program" x={x.to_string()} y={y.to_string()} width={wide.to_string()} height={high.to_string()} rx="20" />
            <text class="name" x={notes_x.to_string()} y={name_y.to_string()}>{ t!(w, "your-program") }</text>
            <text class="small" x={(notes_x + notes_w).to_string()} y={name_y.to_string()} text-anchor="end">{ knows }</text>
            <rect class="notes" x={notes_x.to_string()} y={notes_y.to_string()} width={notes_w.to_string()} height="12" rx="2" />
            { for notes.into_iter().map(|(_, piece)| piece) }
        </g>
    }
}

/// What the person who runs the cluster does stands apart from the program, under the slots.
fn by_admin(s: ViewContext<'_>, talks: &[&CommandExchange]) -> Html {
    let frame = s.run.scene.frame;
    let (x, top) =
        (frame.ruler.0 + frame.ruler.2, frame.ruler.1 + frame.ruler.3 + frame.text * 2.0);
    let first = talks.len().saturating_sub(LINES_MAX);
    let lines = (1_u32..).zip(&talks[first..]).map(|(down, talk)| {
        html! {
            <text class="code said" x={x.to_string()} y={(top + f64::from(down) * frame.text * 1.12).to_string()} text-anchor="end">
                <tspan class="unit">{ s.run.picture.port(talk.host) }{ "> " }</tspan>{ line(s, talk) }
                if let Some(answer) = &talk.answer { <tspan class="answer-is" dx="10">{ short(s, answer, ANSWER_MAX) }</tspan> }
            </text>
        }
    });
    html! {
        <g data-testid="typed">
            <text class="small" x={x.to_string()} y={top.to_string()} text-anchor="end">{ t!(s.words, "done-by") }</text>
            { for lines }
        </g>
    }
}
