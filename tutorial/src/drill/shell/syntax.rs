//! Parses the subset of POSIX shell syntax that operators type: quotes, `$name`, `$( )`, pipes,
//! `;`, `&&`, `||`, `for`, `while` and `until`.

use std::{iter::Peekable, str::Chars};

use super::{builtins::unescape, error::SyntaxError};

/// The maximum nesting of `$( )` and loops.
const DEPTH_MAX: u8 = 4;
/// The maximum count for `{1..n}` and `seq`: one number for each slot.
pub(super) const COUNT_MAX: u32 = 16_384;

type ParseResult<T> = Result<T, SyntaxError>;
pub(super) type Script = Vec<(RunIf, Pipeline)>;
pub(super) type Pipeline = Vec<Stage>;

/// The condition for running a pipeline: `;`, `&&` or `||`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RunIf {
    Always,
    Success,
    Failure,
}

/// One part of a pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Command(Vec<Word>),
    /// `for name in values; do body; done`
    For {
        name: String,
        values: Vec<Word>,
        body: Script,
    },
    /// `while condition; do body; done`, or `until` if the loop continues while the condition
    /// fails.
    While {
        condition: Script,
        continues_if: bool,
        body: Script,
    },
    /// `>/dev/null` after the previous stage.
    Discard,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Word {
    pub parts: Vec<Part>,
    pub is_quoted: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Text(String),
    Variable(String),
    Output(Script),
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Token {
    Word(Word),
    Pipe,
    /// `>/dev/null`
    Discard,
    Separator(RunIf),
}

/// Replaces the typographic and full-width characters of phones and input methods with ASCII, and
/// removes a pasted prompt.
pub(super) fn normalize(line: &str) -> String {
    let plain = |ch| match ch {
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '\u{a0}' | '\u{3000}' => ' ',
        '！'..='～' => char::from_u32(u32::from(ch) - 0xFEE0).unwrap_or(ch),
        _ => ch,
    };
    let line: String = line.replace(['—', '–'], "--").chars().map(plain).collect();
    line.trim().trim_start_matches("$ ").to_owned()
}

pub(super) fn parse(line: &str) -> ParseResult<Script> {
    parse_until(&mut line.chars().peekable(), None, 0)
}

pub(super) const fn is_name(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || ch == '_'
}

/// Expands a range such as `{7000..7002}`, `700{0..2}` or `{tag}:{0..2}`. Other words are
/// unchanged.
pub(super) fn expand_braces(word: &str) -> Vec<String> {
    let range = |(brace, _)| {
        let before = &word[..brace];
        let (range, after) = word[brace + 1..].split_once('}')?;
        let (first, last) = range.split_once("..")?;
        let (first, last): (u32, u32) = (first.parse().ok()?, last.parse().ok()?);
        let words = (first..=last).map(|n| format!("{before}{n}{after}"));
        (last.checked_sub(first)? < COUNT_MAX).then(|| words.collect())
    };
    word.match_indices('{').find_map(range).unwrap_or_else(|| vec![word.into()])
}

/// Parses statements up to the character `end`, or to the end of the line.
fn parse_until(
    chars: &mut Peekable<Chars<'_>>,
    end: Option<char>,
    depth: u8,
) -> ParseResult<Script> {
    if depth > DEPTH_MAX {
        return Err(SyntaxError::TooDeep);
    }
    let mut tokens = Vec::new();
    loop {
        let next = chars.peek().copied();
        let token = match next {
            _ if next == end => break,
            None => return Err(SyntaxError::UnclosedBracket),
            Some('#') if end.is_none() => break,
            Some(' ' | '\t') => None,
            Some('>' | '&') if eat_discard(chars) => {
                tokens.push(Token::Discard);
                continue;
            }
            Some(';') => Some(Token::Separator(RunIf::Always)),
            Some(ch @ ('|' | '&')) => {
                chars.next();
                match (ch, chars.peek() == Some(&ch)) {
                    ('|', true) => Some(Token::Separator(RunIf::Failure)),
                    ('|', false) => {
                        tokens.push(Token::Pipe);
                        continue;
                    }
                    (_, true) => Some(Token::Separator(RunIf::Success)),
                    (_, false) => return Err(SyntaxError::Background),
                }
            }
            Some(_) => {
                tokens.extend(parse_word(chars, end, depth)?.map(Token::Word));
                continue;
            }
        };
        chars.next();
        tokens.extend(token);
    }
    chars.next();
    parse_statements(&mut tokens.into_iter().peekable(), depth, None)
}

/// Consumes `>/dev/null` in any of its spellings, if it comes next.
fn eat_discard(chars: &mut Peekable<Chars<'_>>) -> bool {
    let spellings = [">/dev/null", "> /dev/null", "&>/dev/null", "&> /dev/null"];
    let found =
        spellings.iter().find(|spelling| chars.clone().take(spelling.len()).eq(spelling.chars()));
    found.is_some_and(|spelling| chars.nth(spelling.len() - 1).is_some())
}

/// One word; `None` for `2>&1` and `2>/dev/null`, which change nothing here.
fn parse_word(
    chars: &mut Peekable<Chars<'_>>,
    end: Option<char>,
    depth: u8,
) -> ParseResult<Option<Word>> {
    for redirection in ["2>&1", "2>/dev/null"] {
        if chars.clone().take(redirection.len()).eq(redirection.chars()) {
            chars.nth(redirection.len() - 1);
            return Ok(None);
        }
    }
    let (mut word, mut quote) = (Word::default(), None);
    while let Some(ch) =
        chars.next_if(|ch| quote.is_some() || !" \t;|&".contains(*ch) && Some(*ch) != end)
    {
        match (quote, ch) {
            (Some(open), _) if ch == open => quote = None,
            (Some('\''), _) => word.push(ch),
            (None, '\'' | '"') => (quote, word.is_quoted) = (Some(ch), true),
            (None, '\\') => {
                word.is_quoted = true;
                word.push(chars.next().unwrap_or(ch));
            }
            (Some(_), '\\') => {
                word.push(chars.next_if(|next| "\"\\$`".contains(*next)).unwrap_or(ch));
            }
            (None, '<' | '>') => return Err(SyntaxError::Redirection),
            (_, '`') => word.parts.push(Part::Output(parse_until(chars, Some('`'), depth + 1)?)),
            (None, '$') if chars.next_if_eq(&'\'').is_some() => {
                let text: String =
                    std::iter::from_fn(|| chars.next_if(|next| *next != '\'')).collect();
                chars.next().ok_or(SyntaxError::UnclosedQuote)?;
                word.is_quoted = true;
                word.parts.push(Part::Text(unescape(&text)));
            }
            (_, '$') if chars.next_if_eq(&'(').is_some() => {
                word.parts.push(Part::Output(parse_until(chars, Some(')'), depth + 1)?));
            }
            (_, '$') if chars.peek().is_some_and(|next| is_name(*next) || *next == '{') => {
                let has_braces = chars.next_if_eq(&'{').is_some();
                let name = std::iter::from_fn(|| chars.next_if(|next| is_name(*next))).collect();
                if has_braces && chars.next() != Some('}') {
                    return Err(SyntaxError::UnclosedBracket);
                }
                word.parts.push(Part::Variable(name));
            }
            _ => word.push(ch),
        }
    }
    if quote.is_some() { Err(SyntaxError::UnclosedQuote) } else { Ok(Some(word)) }
}

type Tokens = Peekable<std::vec::IntoIter<Token>>;

/// The pipelines up to a keyword of a loop, or up to the end.
fn parse_statements(tokens: &mut Tokens, depth: u8, end: Option<&str>) -> ParseResult<Script> {
    if depth > DEPTH_MAX {
        return Err(SyntaxError::TooDeep);
    }
    let (mut script, mut then) = (Script::new(), RunIf::Always);
    loop {
        if let Some(Token::Separator(next)) =
            tokens.next_if(|token| matches!(token, Token::Separator(_)))
        {
            then = next;
        } else if end.is_some_and(|keyword| eat_keyword(tokens, keyword)) {
            return Ok(script);
        } else if tokens.peek().is_none() {
            return if end.is_some() { Err(SyntaxError::MalformedLoop) } else { Ok(script) };
        } else {
            script.push((then, parse_pipeline(tokens, depth)?));
        }
    }
}

fn parse_pipeline(tokens: &mut Tokens, depth: u8) -> ParseResult<Pipeline> {
    let mut stages = Vec::new();
    loop {
        stages.push(parse_stage(tokens, depth)?);
        stages.extend(tokens.next_if_eq(&Token::Discard).map(|_| Stage::Discard));
        if tokens.next_if_eq(&Token::Pipe).is_none() {
            return Ok(stages);
        }
    }
}

fn parse_stage(tokens: &mut Tokens, depth: u8) -> ParseResult<Stage> {
    let body = |tokens: &mut Tokens| parse_statements(tokens, depth + 1, Some("done"));
    if eat_keyword(tokens, "for") {
        let head = parse_words(tokens);
        tokens.next_if_eq(&Token::Separator(RunIf::Always));
        let [name, keyword_in, values @ ..] = head.as_slice() else {
            return Err(SyntaxError::MalformedLoop);
        };
        let name =
            name.plain().filter(|_| keyword_in.plain() == Some("in") && eat_keyword(tokens, "do"));
        let name = name.ok_or(SyntaxError::MalformedLoop)?.to_owned();
        return Ok(Stage::For { name, values: values.to_vec(), body: body(tokens)? });
    }
    for (keyword, continues_if) in [("while", true), ("until", false)] {
        if eat_keyword(tokens, keyword) {
            let condition = parse_statements(tokens, depth + 1, Some("do"))?;
            if condition.is_empty() {
                return Err(SyntaxError::MalformedLoop);
            }
            return Ok(Stage::While { condition, continues_if, body: body(tokens)? });
        }
    }
    Some(parse_words(tokens))
        .filter(|words| !words.is_empty())
        .map(Stage::Command)
        .ok_or(SyntaxError::EmptyPipe)
}

fn parse_words(tokens: &mut Tokens) -> Vec<Word> {
    let mut words = Vec::new();
    while let Some(Token::Word(word)) = tokens.next_if(|token| matches!(token, Token::Word(_))) {
        words.push(word);
    }
    words
}

fn eat_keyword(tokens: &mut Tokens, keyword: &str) -> bool {
    tokens
        .next_if(|token| matches!(token, Token::Word(word) if word.plain() == Some(keyword)))
        .is_some()
}

impl Word {
    fn push(&mut self, ch: char) {
        match self.parts.last_mut() {
            Some(Part::Text(text)) => text.push(ch),
            Some(Part::Variable(_) | Part::Output(_)) | None => {
                self.parts.push(Part::Text(ch.into()));
            }
        }
    }

    fn plain(&self) -> Option<&str> {
        match self.parts.as_slice() {
            [Part::Text(text)] if !self.is_quoted => Some(text),
            _ => None,
        }
    }
}
