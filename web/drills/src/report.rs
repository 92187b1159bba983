//! What are the pages of a class told of drills? JSON; `web/TESTIDS.md` lists its fields.

use serde_json::{Value, json};
use slotscope_tutorial::{
    Lang,
    drill::{
        Debrief, Drill, DrillSession, Entry, Folder, Messages, Recording, Step, Variant,
        WriteTimeline,
    },
};

use crate::{Runs, runs};

/// All drills, each with a run for each of its causes.
#[must_use]
pub fn shelf(lang: &str) -> Value {
    let lang = words(lang).0;
    let row = |folder: Folder| {
        let Drill { source, script, story, .. } =
            Drill::read(&folder, &Variant::default(), lang).ok()?;
        let cause = |twist: Option<String>| {
            let recording =
                runs::untouched(source.clone(), Variant { twist, ..Variant::default() });
            json!({ "twist": recording.variant.twist, "run": recording.packed(), "fragment": runs::fragment(&recording) })
        };
        let twists = [None].into_iter().chain(script.twists.iter().cloned().map(Some));
        Some(json!({
            "drill": folder.number(), "level": script.level, "minutes": script.minutes,
            "lessons": script.lessons, "title": story.title, "from": story.from, "alert": story.alert,
            "causes": twists.map(cause).collect::<Value>(),
        }))
    };
    Folder::shelf().into_iter().filter_map(row).collect()
}

/// A run; with its verdict if it is over.
///
/// # Errors
/// A sentence: the run cannot be read, or this version has no such drill.
pub fn run(runs: &mut Runs, run: &str, lang: &str) -> Result<Value, String> {
    let words = words(lang);
    let recording = recording(run, words)?;
    if recording.is_done {
        let debrief = runs.debrief(&recording, words.0)?;
        debrief.finish_odds();
        Ok(told(&debrief.session, Some(debrief)))
    } else {
        Ok(told(runs.session(&recording, words.0)?, None))
    }
}

/// What a line would answer after a run. The run stays as it is.
///
/// # Errors
/// As [`run`]; or the line would be refused.
pub fn peek(runs: &mut Runs, run: &str, line: &str, lang: &str) -> Result<Value, String> {
    let words = words(lang);
    let mut copy = runs.session(&recording(run, words)?, words.0)?.clone();
    copy.take(Step::Line(line.into())).map(step)
}

fn words(lang: &str) -> Messages {
    Messages(Lang::of_tag(lang).unwrap_or(Lang::FIRST))
}

/// Of a fragment, a packed run, or the number of a drill.
fn recording(run: &str, words: Messages) -> Result<Recording, String> {
    let run = run.strip_prefix("#/drills/").unwrap_or(run);
    match run.split_once("?run=") {
        None if run.len() <= 2 => runs::first_play(run, words),
        parts => {
            runs::unpacked(parts.map_or(run, |(_, run)| run), words).map(|(recording, _)| recording)
        }
    }
}

fn told(session: &DrillSession, debrief: Option<&Debrief>) -> Value {
    let Drill { source, variant, script, story, words, good, .. } = session.drill();
    let recording = session.recording(debrief.is_some());
    let impact = debrief.map_or_else(|| session.impact(), |it| it.own.findings.impact);
    let last = session.entries().iter().rfind(|entry| matches!(entry.step, Step::Line(_)));
    let verdict = debrief.map(|it| {
        let (verdict, sentences) = (it.own.judgement.verdict(), it.own.judgement.sentences(*words));
        let sentences = [sentences, it.odds()].concat();
        json!({
            "id": verdict.id(), "words": it.headline(), "gamble": it.is_gamble(), "sentence": sentences.first(),
            "sentences": sentences, "numbers": it.numbers(),
        })
    });
    json!({
        "drill": runs::number(source), "twist": variant.twist, "seed": variant.seed,
        "run": recording.packed(), "fragment": runs::fragment(&recording),
        "closed": runs::fragment(&session.recording(true)), "done": recording.is_done,
        "open": script.open.as_millis(), "now": session.now().as_millis(),
        "prompt": session.prompt().to_string(), "ports": script.ports(),
        "errors": impact.errors, "lost": impact.lost, "felt": impact.say(*words),
        "verdict": verdict,
        "strip": debrief.map_or_else(|| strip(&session.strip(), session), |it| strip(&it.own.strip, session)),
        "goodStrip": debrief.map(|it| strip(&it.good.strip, &it.good_session)),
        "last": last.map(step),
        "story": {
            "title": story.title, "from": story.from, "alert": story.alert, "context": story.context,
            "hints": story.hints, "cause": story.cause, "repair": story.repair, "notes": story.notes,
            "procedures": story.procedures.iter().map(|it| it.how_to_read(*words)).collect::<Value>(),
        },
        "good": runs::lines(good),
        "goodSteps": good.iter().map(Step::to_string).collect::<Value>(),
    })
}

fn strip(strip: &WriteTimeline, session: &DrillSession) -> Value {
    let mark = |entry: &Entry| json!({ "at": entry.at.as_millis(), "step": entry.step.to_string(), "deed": entry.is_deed });
    json!({
        "ok": strip.seconds.iter().map(|second| second.ok).collect::<Value>(),
        "failed": strip.seconds.iter().map(|second| second.failed).collect::<Value>(),
        "lost": strip.lost.iter().map(|at| at.as_millis()).collect::<Value>(),
        "marks": session.entries().iter().map(mark).collect::<Value>(),
    })
}

fn step(entry: &Entry) -> Value {
    json!({
        "at": entry.at.as_millis(), "prompt": entry.prompt.to_string(),
        "line": runs::lines([&entry.step]).pop(), "output": entry.said, "deed": entry.is_deed,
    })
}
