//! Formats a procedure for a terminal.

use super::{Procedure, Step};

impl Procedure {
    /// The whole procedure as plain text that ends with a newline. Lines are not wrapped, so that a command can be
    /// copied.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut lines = vec![
            format!("{} (slotscope repairs {})", self.title, self.id),
            self.when.clone(),
            self.placeholders.clone(),
        ];
        let mut numbers = 1..;
        for section in &self.sections {
            lines.extend([String::new(), section.heading.clone()]);
            for (step, number) in section.steps.iter().zip(&mut numbers) {
                lines.extend(step_lines(step, number));
            }
        }
        lines.extend([String::new(), self.loss_heading.clone(), format!("  {}", self.loss)]);
        if !self.see_also.is_empty() {
            lines.extend([String::new(), self.see_also_heading.clone()]);
            lines.extend(
                self.see_also
                    .iter()
                    .map(|other| format!("  {} (slotscope repairs {})", other.title, other.id)),
            );
        }
        lines.join("\n") + "\n"
    }
}

fn step_lines(step: &Step, number: u32) -> Vec<String> {
    let mut lines = vec![format!("{number:>3}. {}", step.text)];
    lines.extend(step.commands.iter().map(|command| format!("       {command}")));
    if let Some(check) = &step.check {
        let sentences = std::iter::once(&check.text).chain(&check.otherwise);
        lines.extend(sentences.map(|sentence| format!("     {sentence}")));
    }
    lines
}
