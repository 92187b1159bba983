//! The commands behind one press in a lesson.

use slotscope_core::sim::Record;
use slotscope_tutorial::{Player, Press, StopContent, plain_text};

use super::{Exchange, Label, transcript::exchanges};
use crate::source::picture::Picture;

/// The commands that led to the stop with this index, as far as `records` has them.
pub(super) fn rows_of_stop(
    player: &Player,
    index: usize,
    records: &[Record],
    picture: &Picture,
) -> Vec<Exchange> {
    // Each press made one stop.
    let Some(previous) = index.checked_sub(1) else { return Vec::new() };
    let (stop, screen) = (&player.stops()[index], player.screen(&player.stops()[previous]));
    let records = &records[..records.partition_point(|record| record.at <= stop.at)];
    let records = &records[records.partition_point(|record| record.at <= stop.from)..];
    let sent = exchanges(records, &[], picture);
    let (has_own_lines, origin) = match (&player.presses()[previous], stop.content) {
        (Press::Line(typed), _) => {
            // The output was not stored. It equals the reply only for a single command.
            let output = match &sent[..] {
                [only] if !typed.line.contains(['|', '$']) => &only.output,
                _ => "",
            };
            return vec![Exchange::typed(None, &typed.line, output, &[])];
        }
        (Press::Button(at, inputs), _) => {
            let button = &screen.buttons[*at];
            // The label of a picker ends where its value follows.
            let picked = inputs.iter().zip(&button.inputs).filter(|(_, input)| input.is_picker);
            let label = picked
                .fold(plain_text(&button.label), |label, ((_, value), _)| label + " " + value);
            // The next screen's own actions may be what the reader has to find out.
            let has_setup = button.task.is_none() && !player.screen(stop).plan.actions.is_empty();
            (!button.shell_lines.is_empty() || has_setup || button.is_reset(), Label::Text(label))
        }
        (Press::Answer(_), StopContent::Answered { quiz, .. }) => (
            !screen.quizzes[quiz].shell_lines.is_empty(),
            Label::Message("terminal-by-lesson".into()),
        ),
        (Press::Answer(_) | Press::Next | Press::SecondQuiz, _) => return Vec::new(),
    };
    let mut rows = if has_own_lines { with_replies(&stop.shell_lines, sent) } else { sent };
    if let Some(first) = rows.first_mut() {
        first.origin = Some(origin);
    }
    rows
}

/// The lines that the lesson gives for a press, each with the reply to the matching command.
fn with_replies(lines: &[String], mut sent: Vec<Exchange>) -> Vec<Exchange> {
    let row = |line: &String| {
        let is_match = |exchange: &Exchange| {
            let words = |count| exchange.line.split(' ').take(count).collect::<Vec<_>>().join(" ");
            line.contains(
                &exchange.port.map_or_else(|| words(3), |port| format!("{port} {}", words(2))),
            )
        };
        let found = sent.iter().position(is_match).map(|at| sent.remove(at)).unwrap_or_default();
        if found.port.is_some()
            && line.starts_with("redis-cli")
            && !line.contains(['|', ';'])
            && !line.contains("--cluster")
        {
            return found;
        }
        let pattern = line.split_once("| grep ").map_or("", |(_, pattern)| pattern);
        let output = found.output.split_inclusive('\n').filter(|line| line.contains(pattern));
        Exchange { line: line.clone(), output: output.collect(), ..Exchange::default() }
    };
    lines.iter().map(row).collect()
}
