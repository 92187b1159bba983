//! Reads logs of any size as a stream.
//!
//! Each line is unwrapped, looked up, counted and dropped. A line that is unknown, or as wide as a
//! terminal, is held back until the next one arrives, which may be its continuation.

use std::collections::BTreeMap;

use super::{
    LineGroup, Refusal, Report, answer,
    clean::clean,
    envelope::{self, Envelope},
    fields,
    findings::Analysis,
    line_kinds::{LINE_INDEX, LineMatch},
    lines::{Line, LineSplitter},
    outage,
    render::Renderer,
    secrets,
    server_name::{self, Heading},
    status, summary,
    tally::{self, ParsedLogLine, Tally},
    time,
    timeline::Timeline,
};
use crate::Lang;

/// The limit for all files together. More would take minutes, and the hour around the problem gives
/// the same diagnosis.
pub const LIMIT_BYTES: u64 = 1 << 30;
/// A file is rejected if this many bytes have no line of a server, and few lines with a time.
const PROBE_BYTES: usize = 256 * 1024;
/// The maximum nesting of records: a collector's around Docker's around Valkey's own.
const DEPTH_MAX: u8 = 3;
/// The most server names whose file is remembered.
const NAMES_MAX: usize = 256;
/// The number and the maximum length of cached lines of other programs.
const FOREIGN_MAX: usize = 2000;
const FOREIGN_BYTES: usize = 400;
/// Common terminal widths at which lines wrap, and the maximum length of a rejoined line.
const TERMINAL_WIDTHS: [usize; 2] = [80, 120];
const JOINED_BYTES: usize = 2000;

/// Reads logs in chunks, with bounded memory.
#[derive(Debug)]
pub struct Reader {
    lines: LineSplitter,
    parser: LineParser,
    lang: Lang,
    bytes: u64,
    /// The bytes read from this file, up to [`PROBE_BYTES`].
    probed: usize,
    refusal: Option<Refusal>,
}

/// Parses lines and passes them to the tally.
#[derive(Debug)]
struct LineParser {
    tally: Tally,
    file: File,
    /// A server's line that is held back, because it is unknown or may have been wrapped.
    pending: Option<ParsedLogLine>,
    /// If the held line is as wide as a terminal, the text that wrapping removed: a space or
    /// nothing.
    wrap_separator: Option<&'static str>,
    /// The file in which each server name first appeared in a prefix.
    first_files: BTreeMap<String, String>,
    /// A cache of unknown lines without a stamp, by their shape. Such lines are the slowest to look
    /// up, and a system log repeats them all day.
    foreign: BTreeMap<Vec<u8>, ParsedLogLine>,
    has_server: bool,
}

/// The state of the current file.
#[derive(Debug, Default)]
struct File {
    name: String,
    heading: Option<Heading>,
    /// The latest prefix, and the name in it.
    prefix: (String, String),
    has_server: bool,
    lines: u64,
    timed_lines: u64,
}

impl Reader {
    /// Creates a reader that reports in `lang`.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        let parser = LineParser {
            tally: Tally::new(lang),
            file: File::default(),
            pending: None,
            wrap_separator: None,
            first_files: BTreeMap::new(),
            foreign: BTreeMap::new(),
            has_server: false,
        };
        Self { lines: LineSplitter::default(), parser, lang, bytes: 0, probed: 0, refusal: None }
    }

    /// Starts another file: the log of the server `name`, unless its lines name others. A single
    /// log needs no name.
    pub fn begin(&mut self, name: &str) {
        self.end_file();
        self.parser.tally.begin_file();
        self.parser.file = File { name: clean(name), ..File::default() };
        (self.lines, self.probed) = (LineSplitter::default(), 0);
    }

    /// Reads the next chunk, which may end anywhere.
    ///
    /// # Errors
    ///
    /// If the input is rejected. The report then contains only that refusal.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        self.bytes = self.bytes.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        if self.bytes > LIMIT_BYTES {
            self.refusal.get_or_insert(Refusal::TooLarge);
        }
        let (first, rest) = bytes.split_at(bytes.len().min(PROBE_BYTES - self.probed));
        self.read(first)?;
        self.probed += first.len();
        let File { has_server, lines, timed_lines, .. } = self.parser.file;
        let is_due = self.probed == PROBE_BYTES && !first.is_empty();
        if is_due && !has_server && timed_lines * 4 <= lines {
            self.refusal = Some(Refusal::NotALog);
        }
        self.read(rest)
    }

    /// Diagnoses everything that was read.
    #[must_use]
    pub fn finish(mut self) -> Report {
        self.end_file();
        let unknown_error = self.parser.tally.unknown_error();
        let report = self.parser.tally.into_report();
        let is_foreign = report.lines > 0 && !self.parser.has_server;
        if let Some(refusal) = self.refusal.or(is_foreign.then_some(Refusal::NotALog)) {
            return Report { refusal: Some(refusal), ..Report::default() };
        }
        let timeline = Timeline::new(&report.events);
        let renderer = Renderer::new(self.lang, &timeline);
        let analysis = Analysis::new(&renderer);
        let mut answers =
            answer::find(&renderer, &analysis, &report, unknown_error.as_ref()).into_iter();
        let status = (report.lines > 0).then(|| status::at_end(&renderer, &analysis));
        let (outage, timeline) = (outage::longest(&renderer, &analysis), summary::build(&renderer));
        Report {
            status,
            outage,
            timeline,
            answer: answers.next(),
            also: answers.collect(),
            ..report
        }
    }

    fn read(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        if self.refusal.is_none() {
            self.lines.feed(bytes, &mut |line| self.parser.line(line));
            self.refusal = self.lines.refusal();
        }
        self.refusal.map_or(Ok(()), Err)
    }

    fn end_file(&mut self) {
        self.lines.finish(&mut |line| self.parser.line(line));
        self.parser.flush();
        self.refusal = self.refusal.or(self.lines.refusal());
    }
}

/// Explains each distinct line of any text, in the order of first occurrence. A [`Reader`] also diagnoses.
#[must_use]
pub fn explain_lines(log: &str, lang: Lang) -> Vec<LineGroup> {
    let mut reader = Reader::new(lang);
    reader.lines.feed(log.as_bytes(), &mut |line| reader.parser.line(line));
    reader.end_file();
    reader.parser.tally.into_groups()
}

impl LineParser {
    fn line(&mut self, line: Line<'_>) {
        if line.is_cut {
            self.tally.count_cut();
        }
        self.file.lines += 1;
        self.unpack(
            line.text,
            &ParsedLogLine { number: line.number, ..ParsedLogLine::default() },
            DEPTH_MAX,
        );
    }

    /// `outer` has the fields of the records that enclose `text`.
    fn unpack(&mut self, text: &str, outer: &ParsedLogLine, depth: u8) {
        let line = clean(text);
        // A server's line may quote a record; then its stamp comes before any quote.
        let quotes = |(before, _): (&str, &str)| {
            envelope::parse_stamped(before).is_some_and(|it| it.0.pid.is_some())
        };
        let record = fields::record(&line).filter(|_| !line.split_once('"').is_some_and(quotes));
        if let Some(record) = record.filter(|_| depth > 0) {
            let before = line.split_once('{').map(|(prefix, _)| self.name(prefix));
            let named = record.who.map(|who| server_name::from_prefix(&clean(&who)));
            let outer = ParsedLogLine {
                who: named
                    .or(before)
                    .filter(|who| !who.is_empty())
                    .unwrap_or_else(|| outer.who.clone()),
                is_stamped: record.role.is_some(),
                pid: record.pid,
                role: record.role,
                time: record.time.or_else(|| outer.time.clone()),
                ..outer.clone()
            };
            return record
                .message
                .split('\n')
                .for_each(|line| self.unpack(line, &outer, depth - 1));
        }
        let mut rest = line.as_str();
        while let Some((envelope, after)) = envelope::parse_stamped(rest) {
            self.flush();
            // In a text with headings, a heading may share a line with the first message below it.
            if envelope.prefix.ends_with(": ")
                && matches!(self.file.heading, Some(Heading::Name(_)))
            {
                self.file.heading = server_name::parse_heading(envelope.prefix.trim_end())
                    .or(self.file.heading.take());
            }
            let redacted = secrets::redact(envelope.text);
            let envelope =
                Envelope { text: redacted.as_deref().unwrap_or(envelope.text), ..envelope };
            let message = ParsedLogLine { is_stamped: true, ..self.build_message(envelope, outer) };
            self.wrap_separator = wrap_separator(&line).filter(|_| after.is_empty());
            match LINE_INDEX.find(&message.text).filter(|_| self.wrap_separator.is_none()) {
                Some(found) => self.count(&message, Some(&found)),
                None => self.pending = Some(message).filter(|message| !message.text.is_empty()),
            }
            self.file.has_server = true;
            rest = after;
        }
        let is_fence =
            rest.trim_start_matches(['>', ' ']).starts_with("```") && !rest.contains(' ');
        if !rest.trim_matches(['>', ' ', '"', ',', ';']).is_empty() && !is_fence {
            self.parse_unstamped(rest, outer);
        }
    }

    fn parse_unstamped(&mut self, line: &str, outer: &ParsedLogLine) {
        if self.append_continuation(line) {
            return;
        }
        self.flush();
        let shape = (line.len() <= FOREIGN_BYTES && !outer.is_stamped).then(|| tally::shape(line));
        if let Some(first) = shape.as_ref().and_then(|shape| self.foreign.get(shape)) {
            self.file.timed_lines += u64::from(first.time.is_some());
            return self.tally.add(first, None);
        }
        // Redact first, because the apparent prefix may be the keyword before a secret.
        let redacted = secrets::redact(line);
        let line = redacted.as_deref().unwrap_or(line);
        let message = self.build_message(envelope::parse_unstamped(line), outer);
        if let Some(found) = LINE_INDEX.find(&message.text) {
            return self.count(&message, Some(&found));
        }
        for (prefix, text) in envelope::candidate_splits(line) {
            if let Some(found) = LINE_INDEX.find_loose(text) {
                let message =
                    self.build_message(Envelope { prefix, text, ..Envelope::default() }, outer);
                return self.count(&message, Some(&found));
            }
        }
        if let Some(found) = LINE_INDEX.find_by_letters(&message.text) {
            return self.count(&message, Some(&found));
        }
        let is_plain = message.time.is_none() || line.ends_with("<==");
        if is_plain && let Some(heading) = server_name::parse_heading(line) {
            self.file.heading = Some(heading);
        } else if message.text.contains(char::is_alphanumeric) {
            // Lines without letters or digits are skipped: they are separators, brackets or parts
            // of a logo.
            self.count(&message, None);
            if let Some(shape) = shape.filter(|_| self.foreign.len() < FOREIGN_MAX) {
                self.foreign.insert(shape, message);
            }
        }
    }

    /// Appends `line` to the held line if it is its continuation, and returns whether it was.
    fn append_continuation(&mut self, line: &str) -> bool {
        let Some(first) = &mut self.pending else { return false };
        // A trailing placeholder matches any text, so `line` must also look like a continuation.
        if LINE_INDEX.find(&first.text).is_some() {
            let is_rest = line.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
                && envelope::parse_unstamped(line).prefix.is_empty()
                && time::find(line).is_none()
                && first.text.len() < JOINED_BYTES;
            let Some(separator) = self.wrap_separator.filter(|_| is_rest) else { return false };
            let whole = format!("{}{separator}{line}", first.text);
            let whole = secrets::redact(&whole).unwrap_or(whole);
            let is_whole = LINE_INDEX.find(&whole).is_some() && LINE_INDEX.find(line).is_none();
            if is_whole {
                (first.text, self.wrap_separator) = (whole, wrap_separator(line));
            }
            return is_whole;
        }
        let joined = [" ", ""].map(|separator| format!("{}{separator}{line}", first.text));
        let mut candidates =
            joined.into_iter().map(|whole| secrets::redact(&whole).unwrap_or(whole));
        let Some(text) = candidates.find(|whole| LINE_INDEX.find(whole).is_some()) else {
            return false;
        };
        (first.text, self.wrap_separator) = (text, wrap_separator(line));
        true
    }

    fn flush(&mut self) {
        if let Some(message) = self.pending.take() {
            let text = message.text.as_str();
            let found = LINE_INDEX
                .find(text)
                .or_else(|| LINE_INDEX.find_loose(text))
                .or_else(|| LINE_INDEX.find_by_letters(text))
                .or_else(|| {
                    LINE_INDEX.find(envelope::strip_tag(text)?).filter(|found| found.is_distinctive)
                })
                .or_else(|| LINE_INDEX.find_truncated(text))
                // `systemctl status` leaves out the middle of a long line.
                .or_else(|| {
                    LINE_INDEX.find_truncated(text.split_once("...").or(text.split_once('…'))?.0)
                });
            self.count(&message, found.as_ref());
        }
    }

    fn count(&mut self, message: &ParsedLogLine, found: Option<&LineMatch<'_>>) {
        self.file.has_server |=
            message.is_stamped || found.is_some_and(|found| found.is_distinctive);
        self.has_server |= self.file.has_server;
        self.file.timed_lines += u64::from(message.time.is_some());
        self.tally.add(message, found);
    }

    fn build_message(&mut self, envelope: Envelope<'_>, outer: &ParsedLogLine) -> ParsedLogLine {
        let mut named = envelope.port.map_or_else(|| self.name(envelope.prefix), String::from);
        if named.is_empty() {
            named.clone_from(&outer.who);
        }
        ParsedLogLine {
            who: self.resolve_name(named),
            pid: envelope.pid.or(outer.pid),
            role: envelope.role.or(outer.role),
            time: envelope
                .time
                .or_else(|| time::find(envelope.prefix))
                .or_else(|| outer.time.clone()),
            number: outer.number,
            text: envelope.text.into(),
            is_stamped: outer.is_stamped,
            is_merged: envelope.port.is_some(),
        }
    }

    /// The name in a prefix. Most lines have the prefix of the line before.
    fn name(&mut self, prefix: &str) -> String {
        if self.file.prefix.0 != prefix {
            self.file.prefix = (prefix.into(), server_name::from_prefix(prefix));
        }
        self.file.prefix.1.clone()
    }

    /// The server's name, given the name in the line's own prefix (which may be empty).
    fn resolve_name(&mut self, named: String) -> String {
        let file = &self.file.name;
        match &self.file.heading {
            Some(Heading::File(name)) => name.clone(),
            Some(Heading::Name(name)) if named.is_empty() && file.is_empty() => name.clone(),
            _ if named.is_empty() => file.clone(),
            _ if file.is_empty() => named,
            // Containers on different machines often have the same name.
            Some(Heading::Name(_)) | None => {
                if self.first_files.len() < NAMES_MAX && !self.first_files.contains_key(&named) {
                    self.first_files.insert(named.clone(), file.clone());
                }
                let is_taken =
                    self.first_files.get(&named).is_some_and(|first_file| first_file != file);
                if is_taken { format!("{named} ({file})") } else { named }
            }
        }
    }
}

/// If a terminal may have wrapped after this line, the text that was lost at the break.
fn wrap_separator(line: &str) -> Option<&'static str> {
    let fills = |lost: usize| TERMINAL_WIDTHS.contains(&(line.len() + lost));
    fills(0).then_some("").or_else(|| fills(1).then_some(" "))
}
