//! Passes the lines of a paste to the parsers.
//!
//! Lines of a server's log are skipped. So are crash reports: the `INFO` and `CLUSTER NODES` in
//! them show the moment of the crash, not the present.

use super::{
    errors::ErrorsParser, evidence::Evidence, info::InfoParser, nodes::NodesParser,
    replies::RepliesParser, rules::Finding, view::NODES_LIMIT,
};
use crate::diagnose::logs::{
    QuotedLine,
    clean::clean,
    envelope,
    lines::{Line, LineSplitter},
    secrets,
};

/// How much of a line is quoted.
const QUOTED_CHARS: usize = 280;
/// How much of that may come before the error itself.
const LEAD_BYTES: usize = 120;

/// Where a line is.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct LineLocation<'a> {
    pub file: &'a str,
    pub number: u64,
    /// The server whose prompt came last, or else the name of the file.
    pub server: &'a str,
}

impl LineLocation<'_> {
    pub fn proof(&self, line: &str) -> QuotedLine {
        let line = sanitize(line, QUOTED_CHARS);
        QuotedLine { who: self.file.into(), at: String::new(), number: self.number, line }
    }

    /// Quotes the part of a line around byte `at`.
    pub fn proof_around(&self, line: &str, at: usize) -> QuotedLine {
        // Redact first, because the keyword before a secret may be in the part that is cut off.
        let line = sanitize(line, usize::MAX);
        let from = line.floor_char_boundary(at.min(line.len()).saturating_sub(LEAD_BYTES));
        let ellipsis = if from > 0 { "…" } else { "" };
        QuotedLine {
            line: truncate(&format!("{ellipsis}{}", &line[from..]), QUOTED_CHARS),
            ..self.proof("")
        }
    }
}

/// Reads pastes in chunks.
#[derive(Debug, Default)]
pub(super) struct Scanner {
    lines: LineSplitter,
    file: File,
    errors: ErrorsParser,
    evidence: Evidence,
}

#[derive(Debug, Default)]
struct File {
    name: String,
    prompt: Option<String>,
    nodes: NodesParser,
    replies: RepliesParser,
    info: InfoParser,
    has_asked_slots: bool,
    empty_slots: Option<Finding>,
    is_in_crash_report: bool,
    has_log: bool,
    /// Nodes in the files before this one.
    earlier_nodes: usize,
    lines: u64,
    garbled_lines: u64,
}

impl Scanner {
    /// Starts another file.
    pub fn begin(&mut self, name: &str) {
        let earlier_nodes = self.end_file();
        self.errors.begin_file();
        self.file = File { name: sanitize(name, 80), earlier_nodes, ..File::default() };
    }

    pub fn feed(&mut self, bytes: &[u8]) {
        self.lines.feed(bytes, &mut |line| self.file.line(line, &mut self.errors));
    }

    /// Whether this file has shown the state of a cluster so far, and no line of a log.
    pub fn is_state_only(&self) -> bool {
        !self.file.has_log && self.file.has_state()
    }

    /// Whether any cluster state or error has been found.
    pub fn has_any(&self) -> bool {
        self.file.has_state() || self.errors.has_any()
    }

    /// Whether most lines of this file are not valid text.
    pub const fn is_binary(&self) -> bool {
        self.file.garbled_lines * 2 >= self.file.lines
    }

    pub fn finish(mut self) -> Evidence {
        self.evidence.is_over_limit = self.end_file() > NODES_LIMIT;
        Evidence { errors: self.errors.finish(), ..self.evidence }
    }

    /// Returns how many nodes have been read in all.
    fn end_file(&mut self) -> usize {
        std::mem::take(&mut self.lines).finish(&mut |line| self.file.line(line, &mut self.errors));
        let file = std::mem::take(&mut self.file);
        let (count, evidence) = (file.node_count(), &mut self.evidence);
        evidence.has_log |= file.has_log;
        evidence.fields.extend(file.info.finish().into_iter().chain(file.empty_slots));
        let mut views = file.replies.finish();
        let is_saved_file = file.nodes.is_saved_file;
        evidence.has_saved_file |= is_saved_file;
        match file.nodes.finish() {
            Ok(mut found) => {
                // A server saves its file before it has connected to the others.
                let servers = found.iter_mut().flat_map(|view| &mut view.servers);
                servers.for_each(|server| server.is_connected |= is_saved_file);
                views.extend(found);
            }
            Err(nodes_error) => {
                evidence.nodes_error = evidence.nodes_error.take().or(Some(nodes_error));
            }
        }
        if count > NODES_LIMIT {
            // The output in which the limit was reached is incomplete.
            views.pop();
        }
        // A log may quote one line of a nodes.conf.
        views.retain(|view| !file.has_log || view.servers.len() > 1 || view.myself().is_some());
        evidence.views.extend(views);
        count
    }
}

impl File {
    fn line(&mut self, line: Line<'_>, errors: &mut ErrorsParser) {
        self.lines += 1;
        if line.text.contains("BUG REPORT") {
            self.is_in_crash_report = line.text.contains("BUG REPORT START");
        }
        if has_usual_stamp(line.text) {
            // A report that was cut short ends with the next start.
            self.is_in_crash_report &= !line.text.contains(" is starting");
            self.has_log = true;
            return;
        }
        self.garbled_lines += u64::from(line.text.contains(char::REPLACEMENT_CHARACTER));
        let text = clean(line.text);
        if self.is_in_crash_report
            || envelope::parse_stamped(&text).is_some_and(|it| it.0.pid.is_some())
        {
            self.has_log = true;
            return;
        }
        if let Some(address) = prompt(&text) {
            self.prompt = Some(sanitize(address, 80));
        }
        let is_below_limit = self.node_count() <= NODES_LIMIT;
        let server = self.prompt.as_deref().unwrap_or(&self.name);
        let location = LineLocation { file: &self.name, number: line.number, server };
        // An empty reply is meaningful only directly after its command.
        if self.has_asked_slots && text.starts_with("(empty") && self.empty_slots.is_none() {
            let (proof, seen_by) = (vec![location.proof(&text)], server.to_owned());
            self.empty_slots = Some(Finding { proof, seen_by, ..Finding::new("slots.empty") });
        }
        self.has_asked_slots = text.ends_with("cluster slots") || text.ends_with("CLUSTER SLOTS");
        self.nodes.keep(line.text, line.number);
        if is_below_limit && !self.nodes.line(&text, location) {
            self.replies.line(&text, line.is_cut, server);
        }
        if text.contains('_') || ["role", "slave", "loading"].iter().any(|it| text.contains(it)) {
            self.info.line(&text, location);
        }
        errors.line(&text, location);
    }

    const fn node_count(&self) -> usize {
        self.earlier_nodes + self.nodes.count + self.replies.count
    }

    fn has_state(&self) -> bool {
        self.node_count() > self.earlier_nodes || self.info.has_any()
    }
}

/// A fast test for `1234:M 21 May`, which lets nearly all lines of a long log skip the other work.
fn has_usual_stamp(line: &str) -> bool {
    let digits = line.bytes().take_while(u8::is_ascii_digit).count();
    digits > 0
        && matches!(
            &line.as_bytes()[digits..],
            [b':', b'M' | b'S' | b'C' | b'X', b' ', b'0'..=b'3', ..]
        )
}

/// The address in `10.0.0.1:6379> cluster info`.
fn prompt(line: &str) -> Option<&str> {
    let address = line.split(' ').next()?.strip_suffix('>')?;
    address.rsplit_once(':')?.1.parse::<u16>().is_ok().then_some(address)
}

pub(super) fn is_node_id(word: &str) -> bool {
    word.len() == 40 && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Makes the user's text safe to show: removes control characters and passwords, and truncates it.
pub(super) fn sanitize(text: &str, chars_max: usize) -> String {
    let text = clean(text);
    let text = secrets::redact(&text).unwrap_or(text);
    // `user:password@host` has no keyword before it. `10.0.0.1:7000@17000` is a node's address.
    let hide = |word: &str| match word.rsplit_once('@') {
        Some((login, host)) if login.contains(':') && !is_bus_port(host) => {
            format!("(hidden)@{host}")
        }
        _ => word.to_owned(),
    };
    truncate(&text.split(' ').map(hide).collect::<Vec<_>>().join(" "), chars_max)
}

fn is_bus_port(after_at: &str) -> bool {
    after_at.split([',', '\'']).next().is_some_and(|port| port.parse::<u16>().is_ok())
}

fn truncate(text: &str, chars_max: usize) -> String {
    text.chars().take(chars_max).chain(text.chars().nth(chars_max).map(|_| '…')).collect()
}
