//! Parses tokens into a predicate. Names of events, fields and paths are validated here, so that a
//! typo in a lesson is found at build time.

use super::{
    ast::{Expr, Mode, Op, Pattern, Predicate, Source, Term},
    error::{Cause, PredicateError},
    lexer::{Token, TokenKind, tokens},
    schema::{event_schema, events},
};

/// How deep brackets may nest.
const DEPTH_MAX: usize = 32;

pub(super) fn parse(text: &str) -> Result<Predicate, PredicateError> {
    let mut parser = Parser::new(text)?;
    let source = parser.source()?;
    let mode = parser.mode_word();
    let expr = parser.expr()?;
    let mode = parser.mode(mode, source)?;
    parser.end()?;
    Ok(Predicate { text: text.trim().into(), source, mode, expr })
}

/// Parses a source and one term, such as `S:node(7005).offset`.
pub(super) fn parse_value(text: &str) -> Result<(Source, Term), PredicateError> {
    let mut parser = Parser::new(text)?;
    let source = parser.source()?;
    let term = parser.term()?;
    parser.end()?;
    Ok((source, term))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ModeWord {
    Plain,
    Eventually,
    Always,
    Stable,
    Never,
}

pub(super) struct Parser<'a> {
    text: &'a str,
    tokens: Vec<Token>,
    pos: usize,
    depth: usize,
    source: Source,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str) -> Result<Self, PredicateError> {
        Ok(Self { text, tokens: tokens(text)?, pos: 0, depth: 0, source: Source::Trace })
    }

    pub(super) fn error(&self, cause: Cause) -> PredicateError {
        let column = self.tokens.get(self.pos).map_or(self.text.chars().count() + 1, |t| t.column);
        PredicateError { cause, column, text: self.text.into() }
    }

    fn end(&self) -> Result<(), PredicateError> {
        if self.pos == self.tokens.len() { Ok(()) } else { Err(self.error(Cause::TrailingInput)) }
    }

    fn peek(&self) -> Option<&TokenKind> {
        self.tokens.get(self.pos).map(|token| &token.kind)
    }

    fn next(&mut self) -> Option<TokenKind> {
        let kind = self.peek().cloned();
        self.pos += usize::from(kind.is_some());
        kind
    }

    pub(super) fn is_next(&self, symbol: &str) -> bool {
        matches!(self.peek(), Some(TokenKind::Symbol(s)) if *s == symbol)
    }

    pub(super) fn eat(&mut self, symbol: &str) -> bool {
        let found = self.is_next(symbol);
        self.pos += usize::from(found);
        found
    }

    pub(super) fn eat_word(&mut self, word: &str) -> bool {
        let found = matches!(self.peek(), Some(TokenKind::Name(name)) if name == word);
        self.pos += usize::from(found);
        found
    }

    pub(super) fn expect_symbol(&mut self, symbol: &'static str) -> Result<(), PredicateError> {
        if self.eat(symbol) { Ok(()) } else { Err(self.error(Cause::ExpectedSymbol(symbol))) }
    }

    pub(super) fn name(&mut self) -> Result<String, PredicateError> {
        if let Some(TokenKind::Name(name)) = self.peek() {
            let name = name.clone();
            self.pos += 1;
            return Ok(name);
        }
        Err(self.error(Cause::ExpectedName))
    }

    /// Parses one of the `known` field names.
    pub(super) fn field(
        &mut self,
        known: &'static [&'static str],
    ) -> Result<&'static str, PredicateError> {
        let name = self.name()?;
        known.iter().find(|field| **field == name).copied().ok_or_else(|| {
            self.pos -= 1;
            self.error(Cause::UnknownField { known })
        })
    }

    fn source(&mut self) -> Result<Source, PredicateError> {
        let letter = self.name()?;
        self.source = match letter.as_str() {
            "S" => Source::State,
            "T" => Source::Trace,
            "L" => Source::Ledger,
            "A" => Source::Actions,
            _ => {
                self.pos -= 1;
                return Err(self.error(Cause::ExpectedSource));
            }
        };
        self.expect_symbol(":")?;
        Ok(self.source)
    }

    fn mode_word(&mut self) -> ModeWord {
        let keywords = [
            ("now", ModeWord::Plain),
            ("eventually", ModeWord::Eventually),
            ("always", ModeWord::Always),
            ("stable", ModeWord::Stable),
            ("never", ModeWord::Never),
        ];
        let found = keywords.into_iter().find(|(word, _)| self.eat_word(word));
        found.map_or(ModeWord::Plain, |(_, mode)| mode)
    }

    /// Parses the modifiers after the expression: `within 30s`, `for 5s`, `since kill{7002}`.
    fn mode(&mut self, word: ModeWord, source: Source) -> Result<Mode, PredicateError> {
        let within_ms = if self.eat_word("within") { Some(self.duration()?) } else { None };
        let for_ms = if self.eat_word("for") { Some(self.duration()?) } else { None };
        let since = self.since()?;
        let uses_state = matches!(source, Source::State | Source::Ledger);
        match (word, within_ms, for_ms) {
            (ModeWord::Plain, None, None) if since.is_none() => Ok(Mode::Now),
            (ModeWord::Eventually, within_ms, None) => Ok(Mode::Eventually { within_ms, since }),
            (ModeWord::Always, None, None) if uses_state => Ok(Mode::Always { since }),
            (ModeWord::Stable, None, Some(for_ms)) if uses_state && since.is_none() => {
                Ok(Mode::Stable { for_ms })
            }
            (ModeWord::Never, None, for_ms) => {
                Ok(Mode::Never { since, for_ms: for_ms.unwrap_or(0) })
            }
            _ => Err(self.error(Cause::InvalidMode)),
        }
    }

    fn since(&mut self) -> Result<Option<Pattern>, PredicateError> {
        if !self.eat_word("since") || self.eat_word("start") {
            return Ok(None);
        }
        self.pattern().map(Some)
    }

    fn duration(&mut self) -> Result<u64, PredicateError> {
        if let Some(TokenKind::Duration(ms)) = self.peek() {
            let ms = u64::try_from(*ms).unwrap_or(0);
            self.pos += 1;
            return Ok(ms);
        }
        Err(self.error(Cause::ExpectedDuration))
    }

    fn expr(&mut self) -> Result<Expr, PredicateError> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(self.error(Cause::TooDeep));
        }
        let mut any = vec![self.all()?];
        while self.eat("|") || self.eat_word("or") {
            any.push(self.all()?);
        }
        self.depth -= 1;
        Ok(if any.len() == 1 { any.swap_remove(0) } else { Expr::Or(any) })
    }

    fn all(&mut self) -> Result<Expr, PredicateError> {
        let mut all = vec![self.unary()?];
        while self.eat("&") || self.eat_word("and") {
            all.push(self.unary()?);
        }
        Ok(if all.len() == 1 { all.swap_remove(0) } else { Expr::And(all) })
    }

    fn unary(&mut self) -> Result<Expr, PredicateError> {
        if self.eat("!") || self.eat_word("not") {
            self.depth += 1;
            if self.depth > DEPTH_MAX {
                return Err(self.error(Cause::TooDeep));
            }
            let inner = self.unary()?;
            self.depth -= 1;
            return Ok(Expr::Not(Box::new(inner)));
        }
        if self.eat("(") {
            let inner = self.expr()?;
            self.expect_symbol(")")?;
            return Ok(inner);
        }
        match self.source {
            Source::State | Source::Ledger => self.state_expr(),
            Source::Trace | Source::Actions => self.event_expr(),
        }
    }

    fn state_expr(&mut self) -> Result<Expr, PredicateError> {
        if self.eat_word("for") {
            if !self.eat_word("all") {
                return Err(self.error(Cause::ExpectedForAll));
            }
            let mut names = vec![self.variable()?];
            while self.eat(",") {
                names.push(self.variable()?);
            }
            self.expect_symbol(":")?;
            return Ok(Expr::ForAll(names, Box::new(self.expr()?)));
        }
        self.comparison()
    }

    fn event_expr(&mut self) -> Result<Expr, PredicateError> {
        if self.eat_word("used") {
            return self.used();
        }
        if matches!(self.peek(), Some(TokenKind::Name(name)) if ["count", "distinct", "after"].contains(&name.as_str()))
        {
            return self.comparison();
        }
        self.eat_word("saw");
        let mut chain = vec![self.pattern()?];
        while self.eat_word("before") || self.eat("<") {
            chain.push(self.pattern()?);
        }
        Ok(Expr::Chain(chain))
    }

    /// `used("CLUSTER FAILOVER") on 7005`: short for a `command` event. Without `on`, the line of an
    /// `operation` matches too.
    fn used(&mut self) -> Result<Expr, PredicateError> {
        let from = self.pos - 1;
        self.expect_symbol("(")?;
        let Some(TokenKind::Text(command)) = self.next() else {
            return Err(self.error(Cause::ExpectedCommand));
        };
        self.expect_symbol(")")?;
        let mut fields = vec![("text", Op::Has, Term::Text(command))];
        let has_node = self.eat_word("on");
        if has_node {
            fields.push(("node", Op::Eq, self.term()?));
        }
        let saw = |name| {
            Expr::Chain(vec![Pattern { text: self.text_from(from), name, fields: fields.clone() }])
        };
        Ok(if has_node { saw("command") } else { Expr::Or(vec![saw("command"), saw("operation")]) })
    }

    fn comparison(&mut self) -> Result<Expr, PredicateError> {
        let left = self.term()?;
        let symbols = [
            ("==", Op::Eq),
            ("=", Op::Eq),
            ("!=", Op::Ne),
            ("<=", Op::Le),
            (">=", Op::Ge),
            ("<", Op::Lt),
            (">", Op::Gt),
        ];
        if let Some((_, op)) = symbols.into_iter().find(|(symbol, _)| self.eat(symbol)) {
            return Ok(Expr::Compare(left, op, self.term()?));
        }
        if self.eat_word("has") {
            return Ok(Expr::Compare(left, Op::Has, self.term()?));
        }
        if self.eat_word("in") {
            let low = self.int()?;
            self.expect_symbol("..")?;
            return Ok(Expr::Compare(left, Op::In, Term::Between(low, self.int()?)));
        }
        // A boolean path needs no comparison: `view(7000).knows(7001)`.
        Ok(Expr::Compare(left, Op::Eq, Term::Word("yes".into())))
    }

    pub(super) fn variable(&mut self) -> Result<char, PredicateError> {
        let name = self.name()?;
        as_variable(&name).ok_or_else(|| {
            self.pos -= 1;
            self.error(Cause::ExpectedVariable)
        })
    }

    fn int(&mut self) -> Result<i64, PredicateError> {
        if let Some(TokenKind::Int(n) | TokenKind::Duration(n)) = self.peek() {
            let n = *n;
            self.pos += 1;
            return Ok(n);
        }
        Err(self.error(Cause::ExpectedNumber))
    }

    pub(super) fn term(&mut self) -> Result<Term, PredicateError> {
        match self.peek().cloned() {
            Some(TokenKind::Int(n)) => {
                self.pos += 1;
                if matches!(self.peek(), Some(TokenKind::Symbol("-"))) {
                    self.pos -= 1;
                    return self.slots();
                }
                Ok(Term::Int(n))
            }
            Some(TokenKind::Duration(ms)) => {
                self.pos += 1;
                Ok(Term::Duration(ms))
            }
            Some(TokenKind::Text(text)) => {
                self.pos += 1;
                Ok(Term::Text(text))
            }
            Some(TokenKind::Name(name)) => {
                self.pos += 1;
                self.named_term(&name)
            }
            Some(TokenKind::Symbol(_)) | None => Err(self.error(Cause::ExpectedValue)),
        }
    }

    /// `0-5460,10923-16383`
    fn slots(&mut self) -> Result<Term, PredicateError> {
        let mut ranges = Vec::new();
        loop {
            let from = self.slot()?;
            let to = if self.eat("-") { self.slot()? } else { from };
            ranges.push((from, to));
            if !self.eat(",") {
                return Ok(Term::Slots(ranges));
            }
        }
    }

    fn slot(&mut self) -> Result<u16, PredicateError> {
        let n = self.int()?;
        u16::try_from(n).ok().filter(|n| *n < slotscope_core::slot::SLOTS).ok_or_else(|| {
            self.pos -= 1;
            self.error(Cause::SlotOutOfRange)
        })
    }

    fn named_term(&mut self, name: &str) -> Result<Term, PredicateError> {
        match name {
            "count" | "after" => {
                self.expect_symbol("(")?;
                let pattern = self.pattern()?;
                self.expect_symbol(")")?;
                Ok(if name == "count" { Term::Count(pattern) } else { Term::After(pattern) })
            }
            "distinct" | "first" => {
                self.expect_symbol("(")?;
                let pattern = self.pattern()?;
                self.expect_symbol(".")?;
                let (_, known) = event_schema(pattern.name).unwrap_or_default();
                let field = self.field(known)?;
                self.expect_symbol(")")?;
                let constructor = if name == "first" { Term::First } else { Term::Distinct };
                Ok(constructor(pattern, field))
            }
            "replica" if self.eat_word("of") => Ok(Term::ReplicaOf(Box::new(self.term()?))),
            _ => {
                if let Some(path) = self.path(name, self.source == Source::Ledger)? {
                    return Ok(Term::Path(path));
                }
                Ok(as_variable(name).map_or_else(|| Term::Word(name.into()), Term::Var))
            }
        }
    }

    fn pattern(&mut self) -> Result<Pattern, PredicateError> {
        let from = self.pos;
        let name = self.name()?;
        let Some((name, known)) = event_schema(&name) else {
            self.pos -= 1;
            let names: Vec<&str> = events().map(|(name, _)| name).collect();
            return Err(self.error(Cause::UnknownEvent { known: names }));
        };
        let mut fields = Vec::new();
        if self.eat("{") && !self.eat("}") {
            loop {
                fields.push(self.condition(known)?);
                if self.eat("}") {
                    break;
                }
                self.expect_symbol(",")?;
            }
        }
        Ok(Pattern { text: self.text_from(from), name, fields })
    }

    /// `field:value`, `field >= value`, or a value alone, meant for the first field.
    fn condition(
        &mut self,
        known: &'static [&'static str],
    ) -> Result<(&'static str, Op, Term), PredicateError> {
        let symbols = [
            (":", Op::Eq),
            ("==", Op::Eq),
            ("=", Op::Eq),
            ("!=", Op::Ne),
            ("<=", Op::Le),
            (">=", Op::Ge),
            ("<", Op::Lt),
            (">", Op::Gt),
        ];
        let is_named = matches!(self.tokens.get(self.pos + 1).map(|token| &token.kind),
            Some(TokenKind::Symbol(symbol)) if symbols.iter().any(|(known, _)| known == symbol));
        if !is_named {
            let first = known.first().copied();
            let first = first.ok_or_else(|| self.error(Cause::EventWithoutFields))?;
            return Ok(condition_on(first, Op::Eq, self.term()?));
        }
        let field = self.field(known)?;
        let op =
            symbols.into_iter().find(|(symbol, _)| self.eat(symbol)).map_or(Op::Eq, |(_, op)| op);
        Ok(condition_on(field, op, self.term()?))
    }

    /// The text from token `from` to the last one read.
    fn text_from(&self, from: usize) -> String {
        let range = self.tokens.get(from).zip(self.tokens.get(self.pos.saturating_sub(1)));
        range.map_or_else(String::new, |(first, last)| self.text[first.from..last.to].into())
    }
}

/// Equality with a quoted string means "contains".
fn condition_on(field: &'static str, op: Op, term: Term) -> (&'static str, Op, Term) {
    let op = if op == Op::Eq && matches!(term, Term::Text(_)) { Op::Has } else { op };
    (field, op, term)
}

fn as_variable(name: &str) -> Option<char> {
    let mut letters = name.chars();
    letters.next().filter(|first| first.is_ascii_lowercase() && letters.next().is_none())
}
