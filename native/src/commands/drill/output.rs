//! Prints the alert and the debrief, for simulated and real drills.

use slotscope_tutorial::drill::{Debrief, Drill, Folder, Source, Step, clock};

use crate::terminal::say;

/// Formats the alert, the reports from other teams, and the machines.
pub(super) fn alert(drill: &Drill) -> String {
    let Drill { story, script, .. } = drill;
    let head = format!("\n{}  {}\n{}\n", clock(script.open), story.from, story.alert);
    let context: String = story.context.iter().map(|line| format!("{line}\n")).collect();
    let ports = |ports: &[u16]| ports.iter().map(u16::to_string).collect::<Vec<_>>().join(" ");
    let machines = script
        .machines
        .iter()
        .map(|machine| format!("{}: {}", machine.name, ports(&machine.ports)));
    format!("{head}\n{context}\n{}\n", machines.collect::<Vec<_>>().join("   "))
}

pub(super) fn print_alert(drill: &Drill) {
    say(&alert(drill));
}

/// Prints the verdict with its reasons, the impact, and the cause.
pub(super) fn print_verdict(
    drill: &Drill,
    headline: &str,
    findings: &[String],
    numbers: &[(String, String)],
) {
    let Drill { story, words: messages, .. } = drill;
    say(&format!("\n== {headline} =="));
    findings.iter().for_each(|line| say(line));
    say("");
    for (name, text) in numbers {
        say(&messages.with("pair", &[("name", name), ("what", text)]));
    }
    let has_second_fault = numbers.iter().any(|(name, _)| *name == messages.say("same-blow"));
    story.again.iter().filter(|_| has_second_fault).for_each(|line| say(&format!("({line})")));
    say(&format!("\n== {} ==", story.title));
    story.cause.iter().chain(&story.repair).for_each(|line| say(line));
    if let Some(lesson) = &drill.script.explained_in {
        say(&messages.count("lesson-explains", lesson.trim_start_matches('0')));
    }
    if !story.procedures.is_empty() {
        say(&format!(
            "\n== {} ==\n{}",
            messages.say("head-procedures"),
            messages.say("procedures-how")
        ));
        story.procedures.iter().for_each(|procedure| say(&procedure.how_to_read(*messages)));
    }
}

/// Prints the effect of each change.
pub(super) fn print_effects(debrief: &Debrief) {
    let messages = debrief.session.drill().words;
    if !debrief.prices.is_empty() {
        say(&format!("\n== {} ==", messages.say("head-prices")));
    }
    for effect in &debrief.prices {
        let entry = &debrief.session.entries()[effect.entry];
        if let Step::Line(line) = &entry.step {
            say(&format!("{}  {line}", clock(entry.at)));
        }
        effect.say(messages).iter().for_each(|(text, _)| say(&format!("          {text}")));
    }
    if debrief.prices.len() > 1 {
        say(&format!("({})", messages.say("prices-how")));
    }
    if let Some(turn) = debrief.turn().filter(|turn| turn.entry.is_some()) {
        say(&messages.with("lost-from", &[("time", &clock(turn.at))]));
    }
}

/// The URL that opens a run in the page; `None` for a user's own folder, which the page does not
/// have.
pub(super) fn link(debrief: &Debrief) -> Option<String> {
    let recording = debrief.session.recording(true);
    let name = match &recording.source {
        Source::Folder(id) => Folder::named(id)?.number().to_owned(),
        Source::Own(_) => "own".into(),
    };
    Some(format!(
        "http://127.0.0.1:{}/#/drills/{name}?run={}",
        crate::commands::lab::PORT,
        recording.packed()
    ))
}

/// Prints how to play another cause and how to open the run in the page.
pub(super) fn print_next_steps(drill: &Drill, link: Option<&str>) {
    say("");
    if let (Some(variant), Source::Folder(id)) = (drill.other_cause(), &drill.source) {
        let name = Folder::named(id).map_or_else(|| id.clone(), |folder| folder.number().into());
        let twist =
            drill.script.twists.iter().position(|known| Some(known) == variant.twist.as_ref());
        let twist = twist.map_or(0, |at| at + 1);
        let line = format!("slotscope drill {name} --twist {twist} --seed {}", variant.seed);
        say(&drill.words.with("other-cause", &[("line", &line)]));
    }
    link.iter().for_each(|link| say(&drill.words.with("link", &[("link", link)])));
}
