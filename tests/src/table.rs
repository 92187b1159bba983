//! The commands of the public cluster tutorials, and their expected output.
//!
//! The header of `tests/data/tutorials.txt` explains the format. Tests run rows by name, and check
//! at the end that none was left out.

/// One step of a tutorial.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The number of the tutorial.
    pub text: u8,
    /// First and last line in it.
    pub lines: (u32, u32),
    /// What the test calls it.
    pub step: String,
    /// The commands as printed, without prompts.
    pub commands: Vec<String>,
    /// A replacement for commands that cannot be typed as printed.
    pub replacement: Option<String>,
    /// The expected output, in order.
    pub expected: Vec<String>,
    /// Why they are not typed.
    pub skip_reason: Option<String>,
}

/// Reads the table.
#[must_use]
pub fn read(table: &str) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for (number, line) in table.lines().enumerate() {
        let location = format!("tutorials.txt:{}", number + 1);
        if line.trim().is_empty() || line.starts_with('#') {
            continue;
        }
        if let Some(header) = parse_header(line) {
            rows.push(header);
            continue;
        }
        let row = rows.last_mut().unwrap_or_else(|| panic!("{location}: a step comes first"));
        // No trimming at the end: a space may be part of what is seen.
        if let Some(command) = line.strip_prefix("    ") {
            row.commands.push(command.to_owned());
        } else if let Some(instead) = line.strip_prefix("  ~ ") {
            row.replacement = Some(instead.to_owned());
        } else if let Some(words) = line.strip_prefix("  > ") {
            row.expected.push(words.to_owned());
        } else if let Some(why) = line.strip_prefix("  ! ") {
            row.skip_reason = Some(why.to_owned());
        } else {
            panic!("{location}: neither step nor command: {line}");
        }
    }
    rows
}

/// `2:168-170 folders`
fn parse_header(line: &str) -> Option<Row> {
    let (location, step) = line.split_once(' ')?;
    let (text, lines) = location.split_once(':')?;
    let (first, last) = lines.split_once('-').unwrap_or((lines, lines));
    Some(Row {
        text: text.parse().ok()?,
        lines: (first.parse().ok()?, last.parse().ok()?),
        step: step.trim().to_owned(),
        commands: Vec::new(),
        replacement: None,
        expected: Vec::new(),
        skip_reason: None,
    })
}

/// Panics unless `whole` contains `parts` in this order.
pub fn assert_contains_in_order(step: &str, whole: &str, parts: &[String]) {
    let mut rest = whole;
    for part in parts {
        let Some(at) = rest.find(part.as_str()) else {
            panic!("step {step:?} does not show {part:?}; it shows:\n{whole}");
        };
        rest = &rest[at + part.len()..];
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every sign of the table's form has its effect, and spaces at the end of a line stay.
    #[test]
    fn reads_a_step() {
        let rows = read("# head\n\n2:5-6 go on\n    a b\n    c\n  ~ d \n  > e: \n1:7 no\n  ! f\n");
        assert_eq!(rows.len(), 2);
        assert_eq!((rows[0].text, rows[0].lines, rows[0].step.as_str()), (2, (5, 6), "go on"));
        assert_eq!(rows[0].commands, ["a b", "c"]);
        assert_eq!(rows[0].replacement.as_deref(), Some("d "));
        assert_eq!(rows[0].expected, ["e: "]);
        assert_eq!(rows[1].skip_reason.as_deref(), Some("f"));
    }
}
