//! Prints the alert and the debrief, for simulated and real drills.

use slotscope_tutorial::{
    course,
    drill::{Debrief, Drill, Folder, Source, Step, format_clock},
};

use crate::terminal::print_line;

/// Formats the alert, the reports from other teams, and the machines.
pub(super) fn alert(drill: &Drill) -> String {
    let Drill { story, script, .. } = drill;
    let head = format!("\n{}  {}\n{}\n", format_clock(script.alert_at), story.sender, story.alert);
    let context: String = story.context.iter().map(|line| format!("{line}\n")).collect();
    let ports = |ports: &[u16]| ports.iter().map(u16::to_string).collect::<Vec<_>>().join(" ");
    let machines = script
        .machines
        .iter()
        .map(|machine| format!("{}: {}", machine.name, ports(&machine.ports)));
    format!("{head}\n{context}\n{}\n", machines.collect::<Vec<_>>().join("   "))
}

pub(super) fn print_alert(drill: &Drill) {
    print_line(&alert(drill));
}

/// Prints the verdict with its reasons, the impact, and the cause.
pub(super) fn print_verdict(
    drill: &Drill,
    headline: &str,
    findings: &[String],
    numbers: &[(String, String)],
) {
    let Drill { story, messages, .. } = drill;
    print_line(&format!("\n== {headline} =="));
    findings.iter().for_each(|line| print_line(line));
    print_line("");
    for (name, text) in numbers {
        print_line(&messages.format("pair", &[("name", name), ("what", text)]));
    }
    let has_second_fault = numbers.iter().any(|(name, _)| *name == messages.text("second-fault"));
    story
        .second_fault
        .iter()
        .filter(|_| has_second_fault)
        .for_each(|line| print_line(&format!("({line})")));
    print_line(&format!("\n== {} ==", story.title));
    story.cause.iter().chain(&story.repair).for_each(|line| print_line(line));
    if let Some(lesson) = &drill.script.explained_in {
        print_line(&messages.count("lesson-explains", course::shown_number(lesson)));
    }
    if !story.procedures.is_empty() {
        print_line(&format!(
            "\n== {} ==\n{}",
            messages.text("head-procedures"),
            messages.text("procedures-how")
        ));
        story.procedures.iter().for_each(|procedure| print_line(&procedure.reference(*messages)));
    }
}

/// Prints the effect of each change.
pub(super) fn print_effects(debrief: &Debrief) {
    let messages = debrief.session.drill().messages;
    if !debrief.effects.is_empty() {
        print_line(&format!("\n== {} ==", messages.text("head-prices")));
    }
    for effect in &debrief.effects {
        let entry = &debrief.session.entries()[effect.entry];
        if let Step::Line(line) = &entry.step {
            print_line(&format!("{}  {line}", format_clock(entry.at)));
        }
        effect
            .describe(messages)
            .iter()
            .for_each(|(text, _)| print_line(&format!("          {text}")));
    }
    if debrief.effects.len() > 1 {
        print_line(&format!("({})", messages.text("prices-how")));
    }
    if let Some(turn) = debrief.turning_point().filter(|turn| turn.entry.is_some()) {
        print_line(&messages.format("lost-from", &[("time", &format_clock(turn.at))]));
    }
}

/// The URL that opens a run in the page; `None` for a user's own folder, which the page does not
/// have.
pub(super) fn link(debrief: &Debrief) -> Option<String> {
    let recording = debrief.session.recording(true);
    let name = match &recording.source {
        Source::Folder(id) => Folder::find(id)?.number().to_owned(),
        Source::Pasted(_) => "own".into(),
    };
    Some(format!(
        "http://127.0.0.1:{}/#/drills/{name}?run={}",
        crate::commands::lab::PORT,
        recording.encode()
    ))
}

/// Prints how to play another cause and how to open the run in the page.
pub(super) fn print_next_steps(drill: &Drill, link: Option<&str>) {
    print_line("");
    if let (Some(variant), Source::Folder(id)) = (drill.next_variant(), &drill.source) {
        let name = Folder::find(id).map_or_else(|| id.clone(), |folder| folder.number().into());
        let twist =
            drill.script.twists.iter().position(|known| Some(known) == variant.twist.as_ref());
        let twist = twist.map_or(0, |at| at + 1);
        let line = format!("slotscope drill {name} --twist {twist} --seed {}", variant.seed);
        print_line(&drill.messages.format("other-cause", &[("line", &line)]));
    }
    link.iter().for_each(|link| print_line(&drill.messages.format("link", &[("link", link)])));
}
