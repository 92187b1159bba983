//! How is a line read? As a POSIX shell reads it, as far as somebody on call types: quotes, `$name`, `$( )`,
//! pipes, `;`, `&&`, `||`, `for`, `while` and `until`. An error is the id of its sentence.

use std::{iter::Peekable, str::Chars};

use super::{builtins::unescaped, error::SyntaxError};

/// So deep `$( )` and loops may lie within each other.
const DEPTH_MAX: u8 = 4;
/// `{1..n}` and `seq` give at most so many numbers: one for each slot.
pub(super) const COUNT_MAX: u32 = 16_384;

type Read<T> = Result<T, SyntaxError>;
pub(super) type Script = Vec<(Then, Pipeline)>;
pub(super) type Pipeline = Vec<Stage>;

/// When a pipeline runs, after the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Then {
    Anyway,
    IfGood,
    IfBad,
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
    /// `while condition; do body; done`, or `until` if it goes on while the condition fails.
    While {
        condition: Script,
        goes_on_if: bool,
        body: Script,
    },
    /// `>/dev/null` behind the stage before it.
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
    Then(Then),
}

/// A line as it was meant: phones and Chinese keyboards type other signs, and a pasted line has its prompt.
pub(super) fn as_meant(line: &str) -> String {
    let plain = |sign| match sign {
        '‘' | '’' => '\'',
        '“' | '”' => '"',
        '\u{a0}' | '\u{3000}' => ' ',
        '！'..='～' => char::from_u32(u32::from(sign) - 0xFEE0).unwrap_or(sign),
        _ => sign,
    };
    let line: String = line.replace(['—', '–'], "--").chars().map(plain).collect();
    line.trim().trim_start_matches("$ ").to_owned()
}

pub(super) fn read(line: &str) -> Read<Script> {
    within(&mut line.chars().peekable(), None, 0)
}

pub(super) const fn is_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || sign == '_'
}

/// `{7000..7002}` is three words, and so are `700{0..2}` and `{tag}:{0..2}`; any other is one.
pub(super) fn counted(word: &str) -> Vec<String> {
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

/// The statements up to the sign that ends them, or to the end of the line.
fn within(signs: &mut Peekable<Chars<'_>>, end: Option<char>, depth: u8) -> Read<Script> {
    if depth > DEPTH_MAX {
        return Err(SyntaxError::TooDeep);
    }
    let mut tokens = Vec::new();
    loop {
        let next = signs.peek().copied();
        let token = match next {
            _ if next == end => break,
            None => return Err(SyntaxError::UnclosedBracket),
            Some('#') if end.is_none() => break,
            Some(' ' | '\t') => None,
            Some('>' | '&') if discards(signs) => {
                tokens.push(Token::Discard);
                continue;
            }
            Some(';') => Some(Token::Then(Then::Anyway)),
            Some(sign @ ('|' | '&')) => {
                signs.next();
                match (sign, signs.peek() == Some(&sign)) {
                    ('|', true) => Some(Token::Then(Then::IfBad)),
                    ('|', false) => {
                        tokens.push(Token::Pipe);
                        continue;
                    }
                    (_, true) => Some(Token::Then(Then::IfGood)),
                    (_, false) => return Err(SyntaxError::Background),
                }
            }
            Some(_) => {
                tokens.extend(word(signs, end, depth)?.map(Token::Word));
                continue;
            }
        };
        signs.next();
        tokens.extend(token);
    }
    signs.next();
    statements(&mut tokens.into_iter().peekable(), depth, None)
}

/// Takes `>/dev/null` in one of its spellings, if that comes next.
fn discards(signs: &mut Peekable<Chars<'_>>) -> bool {
    let spellings = [">/dev/null", "> /dev/null", "&>/dev/null", "&> /dev/null"];
    let found = spellings.iter().find(|it| signs.clone().take(it.len()).eq(it.chars()));
    found.is_some_and(|it| signs.nth(it.len() - 1).is_some())
}

/// One word; `None` for `2>&1` and `2>/dev/null`, which change nothing here.
fn word(signs: &mut Peekable<Chars<'_>>, end: Option<char>, depth: u8) -> Read<Option<Word>> {
    for habit in ["2>&1", "2>/dev/null"] {
        if signs.clone().take(habit.len()).eq(habit.chars()) {
            signs.nth(habit.len() - 1);
            return Ok(None);
        }
    }
    let (mut word, mut quote) = (Word::default(), None);
    while let Some(sign) =
        signs.next_if(|sign| quote.is_some() || !" \t;|&".contains(*sign) && Some(*sign) != end)
    {
        match (quote, sign) {
            (Some(open), _) if sign == open => quote = None,
            (Some('\''), _) => word.push(sign),
            (None, '\'' | '"') => (quote, word.is_quoted) = (Some(sign), true),
            (None, '\\') => {
                word.is_quoted = true;
                word.push(signs.next().unwrap_or(sign));
            }
            (Some(_), '\\') => {
                word.push(signs.next_if(|next| "\"\\$`".contains(*next)).unwrap_or(sign));
            }
            (None, '<' | '>') => return Err(SyntaxError::Redirection),
            (_, '`') => word.parts.push(Part::Output(within(signs, Some('`'), depth + 1)?)),
            (None, '$') if signs.next_if_eq(&'\'').is_some() => {
                let text: String = std::iter::from_fn(|| signs.next_if(|it| *it != '\'')).collect();
                signs.next().ok_or(SyntaxError::UnclosedQuote)?;
                word.is_quoted = true;
                word.parts.push(Part::Text(unescaped(&text)));
            }
            (_, '$') if signs.next_if_eq(&'(').is_some() => {
                word.parts.push(Part::Output(within(signs, Some(')'), depth + 1)?));
            }
            (_, '$') if signs.peek().is_some_and(|next| is_name(*next) || *next == '{') => {
                let has_braces = signs.next_if_eq(&'{').is_some();
                let name = std::iter::from_fn(|| signs.next_if(|next| is_name(*next))).collect();
                if has_braces && signs.next() != Some('}') {
                    return Err(SyntaxError::UnclosedBracket);
                }
                word.parts.push(Part::Variable(name));
            }
            _ => word.push(sign),
        }
    }
    if quote.is_some() { Err(SyntaxError::UnclosedQuote) } else { Ok(Some(word)) }
}

type Tokens = Peekable<std::vec::IntoIter<Token>>;

/// The pipelines up to a keyword of a loop, or up to the end.
fn statements(tokens: &mut Tokens, depth: u8, end: Option<&str>) -> Read<Script> {
    if depth > DEPTH_MAX {
        return Err(SyntaxError::TooDeep);
    }
    let (mut script, mut then) = (Script::new(), Then::Anyway);
    loop {
        if let Some(Token::Then(next)) = tokens.next_if(|token| matches!(token, Token::Then(_))) {
            then = next;
        } else if end.is_some_and(|keyword| takes(tokens, keyword)) {
            return Ok(script);
        } else if tokens.peek().is_none() {
            return if end.is_some() { Err(SyntaxError::MalformedLoop) } else { Ok(script) };
        } else {
            script.push((then, pipeline(tokens, depth)?));
        }
    }
}

fn pipeline(tokens: &mut Tokens, depth: u8) -> Read<Pipeline> {
    let mut stages = Vec::new();
    loop {
        stages.push(stage(tokens, depth)?);
        stages.extend(tokens.next_if_eq(&Token::Discard).map(|_| Stage::Discard));
        if tokens.next_if_eq(&Token::Pipe).is_none() {
            return Ok(stages);
        }
    }
}

fn stage(tokens: &mut Tokens, depth: u8) -> Read<Stage> {
    let body = |tokens: &mut Tokens| statements(tokens, depth + 1, Some("done"));
    if takes(tokens, "for") {
        let head = words(tokens);
        tokens.next_if_eq(&Token::Then(Then::Anyway));
        let [name, is_in, values @ ..] = head.as_slice() else {
            return Err(SyntaxError::MalformedLoop);
        };
        let name = name.plain().filter(|_| is_in.plain() == Some("in") && takes(tokens, "do"));
        let name = name.ok_or(SyntaxError::MalformedLoop)?.to_owned();
        return Ok(Stage::For { name, values: values.to_vec(), body: body(tokens)? });
    }
    for (keyword, goes_on_if) in [("while", true), ("until", false)] {
        if takes(tokens, keyword) {
            let condition = statements(tokens, depth + 1, Some("do"))?;
            if condition.is_empty() {
                return Err(SyntaxError::MalformedLoop);
            }
            return Ok(Stage::While { condition, goes_on_if, body: body(tokens)? });
        }
    }
    Some(words(tokens))
        .filter(|words| !words.is_empty())
        .map(Stage::Command)
        .ok_or(SyntaxError::EmptyPipe)
}

fn words(tokens: &mut Tokens) -> Vec<Word> {
    let mut words = Vec::new();
    while let Some(Token::Word(word)) = tokens.next_if(|token| matches!(token, Token::Word(_))) {
        words.push(word);
    }
    words
}

fn takes(tokens: &mut Tokens, keyword: &str) -> bool {
    tokens
        .next_if(|token| matches!(token, Token::Word(word) if word.plain() == Some(keyword)))
        .is_some()
}

impl Word {
    fn push(&mut self, sign: char) {
        match self.parts.last_mut() {
            Some(Part::Text(text)) => text.push(sign),
            Some(Part::Variable(_) | Part::Output(_)) | None => {
                self.parts.push(Part::Text(sign.into()));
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
