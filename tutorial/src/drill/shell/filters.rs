//! Text filters such as `grep`, `head` and `tail`, with their common options. They read a pipe or a
//! file.

use regex_lite::RegexBuilder;

use super::{CommandError, CommandResult, Interpreter, TEXT_MAX, builtins::unescape};

pub(super) const NAMES: [&str; 14] = [
    "cat", "less", "more", "grep", "egrep", "head", "tail", "wc", "sort", "uniq", "cut", "awk",
    "tr", "sed",
];

/// A command's options, as letters with their values, and its operands.
#[derive(Default)]
struct Arguments<'a> {
    options: Vec<(char, &'a str)>,
    operands: Vec<&'a str>,
}

impl<'a> Arguments<'a> {
    /// The letters in `switches` take no value, and those in `valued` take one. `-5` means `-n 5`.
    /// Returns `None` for any other option.
    fn parse(args: &[&'a str], switches: &str, valued: &str) -> Option<Self> {
        let (mut parsed, mut args) = (Self::default(), args.iter().copied());
        while let Some(word) = args.next() {
            let Some(mut letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty())
            else {
                parsed.operands.push(word);
                continue;
            };
            if valued.contains('n') && letters.parse::<usize>().is_ok() {
                parsed.options.push(('n', letters));
                continue;
            }
            while let Some(letter) = letters.chars().next() {
                letters = &letters[letter.len_utf8()..];
                if valued.contains(letter) {
                    parsed
                        .options
                        .push((letter, if letters.is_empty() { args.next()? } else { letters }));
                    break;
                }
                parsed.options.push(switches.contains(letter).then_some((letter, ""))?);
            }
        }
        Some(parsed)
    }

    fn value(&self, letter: char) -> Option<&'a str> {
        self.options.iter().find(|(known, _)| *known == letter).map(|(_, value)| *value)
    }

    fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    fn number(&self, letter: char) -> Option<usize> {
        self.value(letter)?.parse().ok()
    }
}

impl Interpreter<'_> {
    pub(super) fn filter(
        &mut self,
        name: &str,
        args: &[&str],
        input: Option<&str>,
    ) -> CommandResult {
        let (switches, valued, form) = match name {
            "grep" | "egrep" => {
                ("ivcEFwoq", "eABC", "grep [-i -v -c -w -o -q -E -F] [-A n] [-B n] [-C n] pattern")
            }
            "head" | "tail" => ("f", "n", "head -n 5, tail -n 5"),
            "wc" => ("l", "", "wc -l"),
            "sort" => ("ru", "", "sort [-r -u]"),
            "uniq" => ("c", "", "uniq [-c]"),
            "cut" => ("", "cdf", "cut -d ' ' -f 1,3; cut -c 1-8"),
            "awk" => ("", "F", "awk [-F :] '{print $1, \"text\" $3}'"),
            "tr" => ("", "d", "tr -d '\\r'; tr '\\n' ' '"),
            "sed" => ("E", "e", "sed [-E] 's/pattern/text/g'"),
            _ => ("", "", "cat 7000/redis.conf"),
        };
        let usage = || CommandError::UnsupportedForm(form.into());
        let mut arguments = Arguments::parse(args, switches, valued).ok_or_else(usage)?;
        if let ("tr", Some(text)) = (name, input) {
            return tr(&arguments, text).ok_or_else(usage);
        }
        let takes_program =
            name == "awk" || (name == "sed" || name.ends_with("grep")) && !arguments.has('e');
        if takes_program && !arguments.operands.is_empty() {
            let program = arguments.operands.remove(0);
            arguments.options.push(('e', program));
        }
        let text = match (arguments.operands.as_slice(), input) {
            _ if name == "tr" => return Err(CommandError::NeedsInput(name.into())),
            ([], Some(text)) => text.to_owned(),
            ([], None) => return Err(CommandError::NeedsInput(name.into())),
            (paths, _) => paths
                .iter()
                .map(|path| self.read_file(path))
                .collect::<Result<Vec<_>, _>>()?
                .join("\n"),
        };
        if name == "egrep" {
            arguments.options.push(('E', ""));
        }
        let lines = apply_filter(name, &arguments, text.lines().collect()).ok_or_else(usage)?;
        self.succeeded = !lines.is_empty() || !name.ends_with("grep");
        Ok(lines.into_iter().filter(|_| !arguments.has('q')).map(|line| line + "\n").collect())
    }
}

fn apply_filter(
    name: &str,
    arguments: &Arguments<'_>,
    mut lines: Vec<&str>,
) -> Option<Vec<String>> {
    let count = || if arguments.has('n') { arguments.number('n') } else { Some(10) };
    match name {
        "grep" | "egrep" => return grep(arguments, &lines),
        "cut" | "awk" => return columns(name, arguments, &lines),
        "wc" => return Some(vec![lines.len().to_string()]),
        "sed" => return sed(arguments, &lines),
        "uniq" if arguments.has('c') => {
            let alike = lines.chunk_by(|a, b| a == b);
            return Some(alike.map(|same| format!("{:>7} {}", same.len(), same[0])).collect());
        }
        "uniq" => lines.dedup(),
        "head" => lines.truncate(count()?),
        "tail" => lines = lines.split_off(lines.len().saturating_sub(count()?)),
        "sort" => {
            lines.sort_by(|a, b| if arguments.has('r') { b.cmp(a) } else { a.cmp(b) });
            lines.dedup_by(|a, b| arguments.has('u') && a == b);
        }
        _ => {}
    }
    Some(lines.into_iter().map(Into::into).collect())
}

/// `tr -d CHARS` and `tr FROM TO`.
fn tr(arguments: &Arguments<'_>, text: &str) -> Option<String> {
    if let Some(deleted) = arguments.value('d').map(unescape) {
        return Some(text.replace(|ch| deleted.contains(ch), ""));
    }
    let [from, to] = <[&str; 2]>::try_from(arguments.operands.as_slice()).ok()?.map(unescape);
    // Ranges and classes are not supported.
    let last = to.chars().last().filter(|_| from.len() < 3 || !from.contains(['-', ':']))?;
    let substitute = |ch| {
        let at = from.chars().position(|source| source == ch);
        at.map_or(ch, |at| to.chars().nth(at).unwrap_or(last))
    };
    Some(text.chars().map(substitute).collect())
}

/// `sed 's/pattern/text/g'`, with `&` and `\1` in the text.
fn sed(arguments: &Arguments<'_>, lines: &[&str]) -> Option<Vec<String>> {
    let mut program = arguments.value('e')?.strip_prefix('s')?.chars();
    let separator = program.next()?;
    let parts: Vec<&str> = program.as_str().split(separator).collect();
    let [pattern, text, flags @ ("" | "g")] = parts[..] else { return None };
    let pattern = if arguments.has('E') { pattern.into() } else { to_extended_regex(pattern) };
    let pattern = RegexBuilder::new(&pattern).size_limit(1 << 16).build().ok()?;
    let text = (1..=9).fold(text.replace('$', "$$").replace('&', "${0}"), |text, n| {
        text.replace(&format!("\\{n}"), &format!("${{{n}}}"))
    });
    let (limit, text) = (usize::from(flags.is_empty()), unescape(&text));
    // Limit the output: every character may be replaced, and a replacement may repeat the whole
    // line.
    let size = lines.iter().map(|line| line.len() + 1).sum::<usize>();
    let growth = if limit == 0 { text.len() } else { text.matches("${").count() };
    let substitute = |line: &&str| pattern.replacen(line, limit, text.as_str()).into_owned();
    (size.saturating_mul(growth) <= TEXT_MAX).then(|| lines.iter().map(substitute).collect())
}

fn grep(arguments: &Arguments<'_>, lines: &[&str]) -> Option<Vec<String>> {
    let to_regex = |(_, pattern): &(char, &str)| match (arguments.has('F'), arguments.has('E')) {
        (true, _) => regex_lite::escape(pattern),
        (false, true) => (*pattern).to_owned(),
        (false, false) => to_extended_regex(pattern),
    };
    let patterns: Vec<String> =
        arguments.options.iter().filter(|(letter, _)| *letter == 'e').map(to_regex).collect();
    let edge = if arguments.has('w') { "\\b" } else { "" };
    let pattern =
        format!("{edge}(?:{}){edge}", Some(patterns).filter(|all| !all.is_empty())?.join("|"));
    // A pattern with huge repetition counts would block the page.
    let pattern = RegexBuilder::new(&pattern)
        .case_insensitive(arguments.has('i'))
        .size_limit(1 << 16)
        .build()
        .ok()?;
    let hits: Vec<bool> =
        lines.iter().map(|line| pattern.is_match(line) != arguments.has('v')).collect();
    if arguments.has('c') {
        return Some(vec![hits.iter().filter(|hit| **hit).count().to_string()]);
    }
    if arguments.has('o') {
        let found =
            lines.iter().flat_map(|line| pattern.find_iter(line)).filter(|found| !found.is_empty());
        return Some(found.map(|found| found.as_str().into()).collect());
    }
    let around = |letter| arguments.number(letter).or(arguments.number('C')).unwrap_or(0).min(1000);
    let is_shown = |at: usize| {
        hits[at.saturating_sub(around('A'))..lines.len().min(at + around('B') + 1)].contains(&true)
    };
    Some((0..lines.len()).filter(|at| is_shown(*at)).map(|at| lines[at].into()).collect())
}

/// Converts a basic regular expression, in which `\|` is alternation and `|` a literal, to an
/// extended one.
fn to_extended_regex(basic: &str) -> String {
    let (mut pattern, mut chars) = (String::new(), basic.chars());
    while let Some(ch) = chars.next() {
        let (is_escaped, ch) =
            if ch == '\\' { (true, chars.next().unwrap_or(ch)) } else { (false, ch) };
        if is_escaped != "|+?(){}".contains(ch) {
            pattern.push('\\');
        }
        pattern.push(ch);
    }
    pattern
}

/// `cut -d ' ' -f 1,3-5` and `awk '/master/ {print $1, $3}'`
fn columns(name: &str, arguments: &Arguments<'_>, lines: &[&str]) -> Option<Vec<String>> {
    if name == "cut" {
        let range = |part: &str| {
            let (first, last) = part.split_once('-').unwrap_or((part, part));
            Some(
                first.parse().ok()?..=if last.is_empty() {
                    usize::MAX
                } else {
                    last.parse().ok()?
                },
            )
        };
        let wanted: Vec<_> = arguments
            .value('f')
            .or(arguments.value('c'))?
            .split(',')
            .map(range)
            .collect::<Option<_>>()?;
        if arguments.has('c') {
            let is_wanted = |(n, _): &(usize, char)| wanted.iter().any(|range| range.contains(n));
            let cut =
                |line: &&str| (1..).zip(line.chars()).filter(is_wanted).map(|(_, ch)| ch).collect();
            return Some(lines.iter().map(cut).collect());
        }
        let delimiter =
            arguments.value('d').filter(|delimiter| !delimiter.is_empty()).unwrap_or("\t");
        let cut = |line: &&str| {
            let fields = (1..)
                .zip(line.split(delimiter))
                .filter(|(n, _)| wanted.iter().any(|range| range.contains(n)));
            fields.map(|(_, field)| field).collect::<Vec<_>>().join(delimiter)
        };
        return Some(lines.iter().map(cut).collect());
    }
    let (only, print) = arguments.value('e')?.split_once('{')?;
    let only = only.trim();
    let only = if only.is_empty() { only } else { only.strip_prefix('/')?.strip_suffix('/')? };
    let only = RegexBuilder::new(only).size_limit(1 << 16).build().ok()?;
    let print = print.trim().strip_suffix('}')?.trim().strip_prefix("print")?;
    let wanted = parse_print_list(print)?;
    let print = |line: &&str| {
        let mut fields = vec![*line];
        match arguments.value('F') {
            Some(delimiter) => fields.extend(line.split(delimiter)),
            None => fields.extend(line.split_whitespace()),
        }
        let part = |part: &Part<'_>| match part {
            Part::Field(n) => fields.get(*n).copied().unwrap_or_default().to_owned(),
            Part::Text(text) => unescape(text),
        };
        wanted.iter().map(part).collect()
    };
    Some(lines.iter().filter(|line| only.is_match(line)).map(print).collect())
}

/// An argument of `print` in `awk`.
enum Part<'a> {
    Field(usize),
    Text(&'a str),
}

/// Parses `$1, "text" $3`. A comma prints a space.
fn parse_print_list(mut list: &str) -> Option<Vec<Part<'_>>> {
    let mut parts = Vec::new();
    while let Some((first, rest)) = list.trim_start().split_at_checked(1) {
        let (part, rest) = match first {
            "," => (Part::Text(" "), rest),
            "\"" => rest.split_once('"').map(|(text, rest)| (Part::Text(text), rest))?,
            "$" => {
                let after = rest.trim_start_matches(|ch: char| ch.is_ascii_digit());
                (Part::Field(rest[..rest.len() - after.len()].parse().ok()?), after)
            }
            _ => return None,
        };
        parts.push(part);
        list = rest;
    }
    (list.trim().is_empty() && !parts.is_empty()).then_some(parts)
}
