//! A drill run, stored as the user's steps. The same steps always give the same run.
//!
//! ```text
//! drill 08-too-old          a link is "1", then base64url of: the length of this text in two bytes, the text
//! seed 202612
//! $ log 7005 | tail -3      `*.run` files have these four kinds of rows,
//! wait 10s                  and comments (#), what must be seen (>) and how it ends (expect)
//! hint
//! stage
//! done
//! ```

use std::fmt::{self, Write as _};

use super::{FileError, ParseError, Variant, pasted_outage::Outage, script::parse_duration_ms};
use crate::base64;

const VERSION: char = '1';

/// One action of the user.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Step {
    /// Types a line.
    Line(String),
    /// Waits this many milliseconds.
    Wait(u64),
    /// Asks a colleague.
    Hint,
    /// Looks at the picture of the cluster.
    Stage,
}

/// The origin of a drill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// The folder of this name.
    Folder(String),
    /// An outage of the user's own cluster.
    Pasted(Outage),
}

/// A run of a drill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// The drill.
    pub source: Source,
    /// Its cause and ports.
    pub variant: Variant,
    /// The user's steps.
    pub steps: Vec<Step>,
    /// Whether the user has closed the alert.
    pub is_done: bool,
}

/// The result of decoding a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DecodedRecording {
    /// The complete recording.
    Complete(Recording),
    /// The link is truncated, and these are its first steps.
    Partial(Recording),
    /// A later version of Slotscope made the link.
    NewerVersion,
    /// Nothing can be read.
    Damaged,
}

impl Step {
    /// The steps of a `*.run` file.
    ///
    /// # Errors
    /// The first row that is not valid.
    pub fn parse_all(text: &str) -> Result<Vec<Self>, FileError> {
        let is_step = |(_, row): &(usize, &str)| {
            !row.is_empty() && !row.starts_with(['#', '>']) && !row.starts_with("expect ")
        };
        let read = |(line, row)| {
            Self::parse(row).ok_or_else(|| FileError::at(line, ParseError::InvalidStep))
        };
        (1..).zip(text.lines().map(str::trim)).filter(is_step).map(read).collect()
    }

    fn parse(row: &str) -> Option<Self> {
        Some(match row.split_once(' ').unwrap_or((row, "")) {
            ("$", line) => Self::Line(line.into()),
            ("wait", time) => Self::Wait(parse_duration_ms(time).ok()?),
            ("hint", "") => Self::Hint,
            ("stage", "") => Self::Stage,
            _ => return None,
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(line) => write!(f, "$ {line}"),
            Self::Wait(ms) => write!(f, "wait {ms}ms"),
            Self::Hint => f.write_str("hint"),
            Self::Stage => f.write_str("stage"),
        }
    }
}

impl Recording {
    /// Encodes the recording for a link.
    #[must_use]
    pub fn encode(&self) -> String {
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _infallible = self.write(&mut text);
        let length = u16::try_from(text.len()).unwrap_or(u16::MAX);
        format!("{VERSION}{}", base64::encode(&[&length.to_be_bytes(), text.as_bytes()].concat()))
    }

    fn write(&self, text: &mut String) -> fmt::Result {
        match &self.source {
            Source::Folder(id) => writeln!(text, "drill {id}")?,
            Source::Pasted(Outage { nodes, died, is_permanent: is_for_good }) => {
                writeln!(text, "outage {}", if *is_for_good { "for-good" } else { "passing" })?;
                nodes.lines().try_for_each(|line| writeln!(text, "| {line}"))?;
                died.iter().try_for_each(|port| writeln!(text, "died {port}"))?;
            }
        }
        self.variant.twist.iter().try_for_each(|twist| writeln!(text, "twist {twist}"))?;
        self.variant.first_port.iter().try_for_each(|port| writeln!(text, "ports {port}"))?;
        writeln!(text, "seed {}", self.variant.seed)?;
        self.steps.iter().try_for_each(|step| writeln!(text, "{step}"))?;
        text.write_str(if self.is_done { "done\n" } else { "" })
    }

    /// Decodes the output of [`Recording::encode`], as far as it is intact.
    #[must_use]
    pub fn decode(link: &str) -> DecodedRecording {
        let Some(link) = link.strip_prefix(VERSION) else {
            let is_later = link.starts_with(|first: char| first.is_ascii_digit());
            return if is_later {
                DecodedRecording::NewerVersion
            } else {
                DecodedRecording::Damaged
            };
        };
        let (bytes, _) = base64::decode_prefix(link);
        let Some((length, bytes)) = bytes.split_first_chunk() else {
            return DecodedRecording::Damaged;
        };
        let length = usize::from(u16::from_be_bytes(*length));
        let text = String::from_utf8_lossy(bytes.get(..length).unwrap_or(bytes));
        // A truncated line could be a different command, so it is dropped.
        let mut rows = text.split_inclusive('\n').filter_map(|row| row.strip_suffix('\n'));
        let source = match rows.next().and_then(|row| row.split_once(' ')) {
            Some(("drill", id)) => Source::Folder(id.into()),
            Some(("outage", kind)) => {
                Source::Pasted(Outage { is_permanent: kind == "for-good", ..Outage::default() })
            }
            _ => return DecodedRecording::Damaged,
        };
        let mut recording =
            Self { source, variant: Variant::default(), steps: Vec::new(), is_done: false };
        if rows.all(|row| recording.parse_row(row).is_some()) && bytes.len() >= length {
            DecodedRecording::Complete(recording)
        } else {
            DecodedRecording::Partial(recording)
        }
    }

    fn parse_row(&mut self, row: &str) -> Option<()> {
        match (row.split_once(' ').unwrap_or((row, "")), &mut self.source) {
            (("|", line), Source::Pasted(outage)) => outage.nodes += &format!("{line}\n"),
            (("died", port), Source::Pasted(outage)) => outage.died.push(port.parse().ok()?),
            (("twist", name), _) => self.variant.twist = Some(name.into()),
            (("ports", port), _) => self.variant.first_port = Some(port.parse().ok()?),
            (("seed", seed), _) => self.variant.seed = seed.parse().ok()?,
            (("done", ""), _) => self.is_done = true,
            _ => self.steps.push(Step::parse(row)?),
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn recording() -> Recording {
        Recording {
            source: Source::Folder("08-too-old".into()),
            variant: Variant { twist: Some("dead-disk".into()), seed: 7, first_port: None },
            steps: vec![
                Step::Line("echo 你好".into()),
                Step::Wait(10_000),
                Step::Hint,
                Step::Stage,
            ],
            is_done: true,
        }
    }

    /// Users have shared such links, so this one must always open.
    #[test]
    fn a_link_of_the_first_version_opens() {
        let link = "1AFNkcmlsbCAwOC10b28tb2xkCnR3aXN0IGRlYWQtZGlzawpzZWVkIDcKJCBlY2hvIOS9oOWlvQp3YWl0IDEwMDAwbXMKaGludApzdGFnZQpkb25lCg";
        assert_eq!(recording().encode(), link);
        assert_eq!(Recording::decode(link), DecodedRecording::Complete(recording()));
    }

    #[test]
    fn a_truncated_link_decodes_to_a_prefix_of_its_steps() {
        let link = recording().encode();
        for end in 0..link.len() {
            match Recording::decode(&link[..end]) {
                DecodedRecording::Partial(part) => {
                    assert!(recording().steps.starts_with(&part.steps));
                }
                other => assert_eq!(other, DecodedRecording::Damaged),
            }
        }
        assert_eq!(Recording::decode(&format!("2{}", &link[1..])), DecodedRecording::NewerVersion);
    }
}
