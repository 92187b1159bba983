//! How is a log read that does not fit into memory?
//!
//! Line by line, as its pieces come: each is taken out of its frame, looked up and counted, and then it is
//! gone. Only a line that is not known, or fills a window, waits for the next, which may be its second half.

use std::collections::BTreeMap;

use super::{
    LineGroup, Refusal, Report, answer,
    clean::clean,
    envelope::{self, Unwrapped},
    fields,
    findings::Analysis,
    line_kinds::{LINE_INDEX, LineMatch},
    lines::{Line, LineSplitter},
    outage,
    render::Renderer,
    secrets,
    speaker::{self, Heading},
    status, summary,
    tally::{self, LogMessage, Tally},
    time,
    timeline::Timeline,
};
use crate::Lang;

/// The most that is read, of all files together. More would take minutes, and the hour around the trouble
/// says the same.
pub const LIMIT_BYTES: u64 = 1 << 30;
/// A file is refused when so much of it has neither a line of a server nor mostly lines with a time.
const PROBE_BYTES: usize = 256 * 1024;
/// Records in records are unpacked so deep: a collector around docker around Valkey's own.
const DEPTH: u8 = 3;
/// Names whose file is remembered.
const NAMES: usize = 256;
/// Lines of other programs that are remembered, and how long they may be.
const FOREIGN: usize = 2000;
const FOREIGN_BYTES: usize = 400;
/// The usual widths of windows that break longer lines, and how long a line may grow by mending that.
const WIDTHS: [usize; 2] = [80, 120];
const MENDED_BYTES: usize = 2000;

/// Reads logs in pieces, with bounded memory.
#[derive(Debug)]
pub struct Reader {
    lines: LineSplitter,
    sorter: Sorter,
    lang: Lang,
    bytes: u64,
    /// Bytes of this file, up to the probe.
    probed: usize,
    refusal: Option<Refusal>,
}

/// Takes lines apart, and hands them to the tally.
#[derive(Debug)]
struct Sorter {
    tally: Tally,
    file: File,
    /// A line of a server that is not known as it is, or that a window may have broken.
    waiting: Option<LogMessage>,
    /// If that line fills a window: what the break has swallowed, a blank or nothing.
    seam: Option<&'static str>,
    /// In which file a prefix named a server first.
    homes: BTreeMap<String, String>,
    /// Lines without a stamp that were not known, by their shape. Finding that out is the dearest way through
    /// this file, and the log of a whole machine repeats such lines all day.
    foreign: BTreeMap<Vec<u8>, LogMessage>,
    has_server: bool,
}

/// What is known of the file that is being read.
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
    /// A reader that has read nothing.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        let sorter = Sorter {
            tally: Tally::new(lang),
            file: File::default(),
            waiting: None,
            seam: None,
            homes: BTreeMap::new(),
            foreign: BTreeMap::new(),
            has_server: false,
        };
        Self { lines: LineSplitter::default(), sorter, lang, bytes: 0, probed: 0, refusal: None }
    }

    /// What is fed from now on is another file: the log of the server `name`, unless its lines name others.
    /// A single log needs no name.
    pub fn begin(&mut self, name: &str) {
        self.end_file();
        self.sorter.tally.begin_file();
        self.sorter.file = File { name: clean(name), ..File::default() };
        (self.lines, self.probed) = (LineSplitter::default(), 0);
    }

    /// Reads the next piece, which may end anywhere.
    ///
    /// # Errors
    ///
    /// When it is clear that reading on is useless. The report then says the same, and nothing else.
    pub fn feed(&mut self, bytes: &[u8]) -> Result<(), Refusal> {
        self.bytes = self.bytes.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        if self.bytes > LIMIT_BYTES {
            self.refusal.get_or_insert(Refusal::TooLarge);
        }
        let (first, rest) = bytes.split_at(bytes.len().min(PROBE_BYTES - self.probed));
        self.read(first)?;
        self.probed += first.len();
        let File { has_server, lines, timed_lines, .. } = self.sorter.file;
        let is_due = self.probed == PROBE_BYTES && !first.is_empty();
        if is_due && !has_server && timed_lines * 4 <= lines {
            self.refusal = Some(Refusal::NotALog);
        }
        self.read(rest)
    }

    /// All that the log says.
    #[must_use]
    pub fn finish(mut self) -> Report {
        self.end_file();
        let alarm = self.sorter.tally.alarm();
        let report = self.sorter.tally.report();
        let is_foreign = report.lines > 0 && !self.sorter.has_server;
        if let Some(refusal) = self.refusal.or(is_foreign.then_some(Refusal::NotALog)) {
            return Report { refusal: Some(refusal), ..Report::default() };
        }
        let timeline = Timeline::new(&report.events);
        let renderer = Renderer::new(self.lang, &timeline);
        let analysis = Analysis::new(&renderer);
        let mut answers = answer::find(&renderer, &analysis, &report, alarm.as_ref()).into_iter();
        let status = (report.lines > 0).then(|| status::at_the_end(&renderer, &analysis));
        let (outage, timeline) = (outage::longest(&renderer, &analysis), summary::of(&renderer));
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
            self.lines.feed(bytes, &mut |line| self.sorter.line(line));
            self.refusal = self.lines.refusal();
        }
        self.refusal.map_or(Ok(()), Err)
    }

    fn end_file(&mut self) {
        self.lines.finish(&mut |line| self.sorter.line(line));
        self.sorter.flush();
        self.refusal = self.refusal.or(self.lines.refusal());
    }
}

/// Explains each distinct line of any text, in the order of first occurrence. A [`Reader`] also diagnoses.
#[must_use]
pub fn explain_lines(log: &str, lang: Lang) -> Vec<LineGroup> {
    let mut reader = Reader::new(lang);
    reader.lines.feed(log.as_bytes(), &mut |line| reader.sorter.line(line));
    reader.end_file();
    reader.sorter.tally.list()
}

impl Sorter {
    fn line(&mut self, line: Line<'_>) {
        if line.is_cut {
            self.tally.count_cut();
        }
        self.file.lines += 1;
        self.unpack(line.text, &LogMessage { number: line.number, ..LogMessage::default() }, DEPTH);
    }

    /// `outer` is what the records around this text have said.
    fn unpack(&mut self, text: &str, outer: &LogMessage, depth: u8) {
        let line = clean(text);
        // A server's line may quote a record; then its stamp comes before any quote.
        let quotes = |(before, _): (&str, &str)| {
            envelope::stamped(before).is_some_and(|it| it.0.pid.is_some())
        };
        let record = fields::record(&line).filter(|_| !line.split_once('"').is_some_and(quotes));
        if let Some(record) = record.filter(|_| depth > 0) {
            let before = line.split_once('{').map(|(prefix, _)| self.name(prefix));
            let named = record.who.map(|who| speaker::named(&clean(&who)));
            let outer = LogMessage {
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
        while let Some((framed, behind)) = envelope::stamped(rest) {
            self.flush();
            // Among headings, one may stand in front of the first of its lines.
            if framed.prefix.ends_with(": ") && matches!(self.file.heading, Some(Heading::Name(_)))
            {
                self.file.heading =
                    speaker::heading(framed.prefix.trim_end()).or(self.file.heading.take());
            }
            let shown = secrets::hidden(framed.text);
            let framed = Unwrapped { text: shown.as_deref().unwrap_or(framed.text), ..framed };
            let said = LogMessage { is_stamped: true, ..self.said(framed, outer) };
            self.seam = seam(&line).filter(|_| behind.is_empty());
            match LINE_INDEX.find(&said.text).filter(|_| self.seam.is_none()) {
                Some(found) => self.count(&said, Some(&found)),
                None => self.waiting = Some(said).filter(|said| !said.text.is_empty()),
            }
            self.file.has_server = true;
            rest = behind;
        }
        let is_fence =
            rest.trim_start_matches(['>', ' ']).starts_with("```") && !rest.contains(' ');
        if !rest.trim_matches(['>', ' ', '"', ',', ';']).is_empty() && !is_fence {
            self.unstamped(rest, outer);
        }
    }

    fn unstamped(&mut self, line: &str, outer: &LogMessage) {
        if self.completes(line) {
            return;
        }
        self.flush();
        let shape = (line.len() <= FOREIGN_BYTES && !outer.is_stamped).then(|| tally::shape(line));
        if let Some(first) = shape.as_ref().and_then(|shape| self.foreign.get(shape)) {
            self.file.timed_lines += u64::from(first.time.is_some());
            return self.tally.add(first, None);
        }
        // What looks like a frame may be the very words that announce a secret.
        let shown = secrets::hidden(line);
        let line = shown.as_deref().unwrap_or(line);
        let said = self.said(envelope::unstamped(line), outer);
        if let Some(found) = LINE_INDEX.find(&said.text) {
            return self.count(&said, Some(&found));
        }
        for (prefix, text) in envelope::beginnings(line) {
            if let Some(found) = LINE_INDEX.find_loose(text) {
                let said = self.said(Unwrapped { prefix, text, ..Unwrapped::default() }, outer);
                return self.count(&said, Some(&found));
            }
        }
        if let Some(found) = LINE_INDEX.find_by_letters(&said.text) {
            return self.count(&said, Some(&found));
        }
        let is_plain = said.time.is_none() || line.ends_with("<==");
        if is_plain && let Some(heading) = speaker::heading(line) {
            self.file.heading = Some(heading);
        } else if said.text.contains(char::is_alphanumeric) {
            // What has neither a letter nor a digit is a rule, a bracket or a part of a logo.
            self.count(&said, None);
            if let Some(shape) = shape.filter(|_| self.foreign.len() < FOREIGN) {
                self.foreign.insert(shape, said);
            }
        }
    }

    /// Whether `line` is the second half of the line that waits; then both are counted as one.
    fn completes(&mut self, line: &str) -> bool {
        let Some(first) = &mut self.waiting else { return false };
        // A gap at the end of a form takes any text, so here the look of the second half has to decide.
        if LINE_INDEX.find(&first.text).is_some() {
            let is_rest = line.starts_with(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
                && envelope::unstamped(line).prefix.is_empty()
                && time::within(line).is_none()
                && first.text.len() < MENDED_BYTES;
            let Some(blank) = self.seam.filter(|_| is_rest) else { return false };
            let whole = format!("{}{blank}{line}", first.text);
            let whole = secrets::hidden(&whole).unwrap_or(whole);
            let is_whole = LINE_INDEX.find(&whole).is_some() && LINE_INDEX.find(line).is_none();
            if is_whole {
                (first.text, self.seam) = (whole, seam(line));
            }
            return is_whole;
        }
        let halves = [" ", ""].map(|blank| format!("{}{blank}{line}", first.text));
        let mut wholes = halves.into_iter().map(|whole| secrets::hidden(&whole).unwrap_or(whole));
        let Some(text) = wholes.find(|whole| LINE_INDEX.find(whole).is_some()) else {
            return false;
        };
        (first.text, self.seam) = (text, seam(line));
        true
    }

    fn flush(&mut self) {
        if let Some(said) = self.waiting.take() {
            let text = said.text.as_str();
            let found = LINE_INDEX
                .find(text)
                .or_else(|| LINE_INDEX.find_loose(text))
                .or_else(|| LINE_INDEX.find_by_letters(text))
                .or_else(|| {
                    LINE_INDEX.find(envelope::untagged(text)?).filter(|found| found.is_distinctive)
                })
                .or_else(|| LINE_INDEX.find_truncated(text))
                // `systemctl status` leaves out the middle of a long line.
                .or_else(|| {
                    LINE_INDEX.find_truncated(text.split_once("...").or(text.split_once('…'))?.0)
                });
            self.count(&said, found.as_ref());
        }
    }

    fn count(&mut self, said: &LogMessage, found: Option<&LineMatch<'_>>) {
        self.file.has_server |= said.is_stamped || found.is_some_and(|found| found.is_distinctive);
        self.has_server |= self.file.has_server;
        self.file.timed_lines += u64::from(said.time.is_some());
        self.tally.add(said, found);
    }

    fn said(&mut self, framed: Unwrapped<'_>, outer: &LogMessage) -> LogMessage {
        let mut named = framed.port.map_or_else(|| self.name(framed.prefix), String::from);
        if named.is_empty() {
            named.clone_from(&outer.who);
        }
        LogMessage {
            who: self.who(named),
            pid: framed.pid.or(outer.pid),
            role: framed.role.or(outer.role),
            time: framed
                .time
                .or_else(|| time::within(framed.prefix))
                .or_else(|| outer.time.clone()),
            number: outer.number,
            text: framed.text.into(),
            is_stamped: outer.is_stamped,
            is_story: framed.port.is_some(),
        }
    }

    /// The name in a prefix. Most lines have the prefix of the line before.
    fn name(&mut self, prefix: &str) -> String {
        if self.file.prefix.0 != prefix {
            self.file.prefix = (prefix.into(), speaker::named(prefix));
        }
        self.file.prefix.1.clone()
    }

    /// Who speaks, when the line itself names `named`.
    fn who(&mut self, named: String) -> String {
        let file = &self.file.name;
        match &self.file.heading {
            Some(Heading::File(name)) => name.clone(),
            Some(Heading::Name(name)) if named.is_empty() && file.is_empty() => name.clone(),
            _ if named.is_empty() => file.clone(),
            _ if file.is_empty() => named,
            // Containers on different machines are often called the same.
            Some(Heading::Name(_)) | None => {
                if self.homes.len() < NAMES && !self.homes.contains_key(&named) {
                    self.homes.insert(named.clone(), file.clone());
                }
                let is_taken = self.homes.get(&named).is_some_and(|home| home != file);
                if is_taken { format!("{named} ({file})") } else { named }
            }
        }
    }
}

/// What is lost between a line and the next, if a window has broken them.
fn seam(line: &str) -> Option<&'static str> {
    let fills = |lost: usize| WIDTHS.contains(&(line.len() + lost));
    fills(0).then_some("").or_else(|| fills(1).then_some(" "))
}
