//! Splits a predicate into tokens.

use super::error::{Cause, PredicateError};

/// A token with the column where it starts and the byte range that it covers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Token {
    pub(super) kind: TokenKind,
    pub(super) column: usize,
    pub(super) from: usize,
    pub(super) to: usize,
}

/// Kinds of tokens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TokenKind {
    Name(String),
    Int(i64),
    /// Milliseconds.
    Duration(i64),
    Text(String),
    Symbol(&'static str),
}

/// Longer symbols come first, so that `<=` is not read as `<`.
const SYMBOLS: [&str; 19] = [
    "==", "!=", "<=", ">=", "..", "<", ">", "{", "}", "(", ")", ":", ",", ".", "&", "|", "!", "-",
    "=",
];

pub(super) fn tokens(text: &str) -> Result<Vec<Token>, PredicateError> {
    let mut output = Vec::new();
    let mut offset = 0;
    while let Some(first) = text[offset..].chars().next() {
        let from = offset;
        let column = text[..offset].chars().count() + 1;
        let error = |cause| PredicateError { cause, column, text: text.into() };
        if first.is_whitespace() {
            offset += first.len_utf8();
            continue;
        }
        let rest = &text[offset..];
        let prefix_len =
            |accepts: fn(char) -> bool| rest.find(|c| !accepts(c)).unwrap_or(rest.len());
        let kind = if first.is_ascii_alphabetic() {
            offset += prefix_len(|c| c.is_ascii_alphanumeric() || c == '_');
            TokenKind::Name(text[from..offset].into())
        } else if first.is_ascii_digit() {
            let digits = prefix_len(|c| c.is_ascii_digit());
            let number = rest[..digits].parse().map_err(|_| error(Cause::NumberTooLarge))?;
            let unit = rest[digits..].find(|c: char| !c.is_ascii_alphabetic());
            let unit = &rest[digits..][..unit.unwrap_or(rest.len() - digits)];
            offset += digits + unit.len();
            number_token(number, unit).ok_or_else(|| error(Cause::UnknownUnit))?
        } else if first == '"' {
            let len = rest[1..].find('"').ok_or_else(|| error(Cause::UnterminatedString))?;
            offset += len + 2;
            TokenKind::Text(rest[1..=len].into())
        } else {
            let symbol = SYMBOLS.into_iter().find(|symbol| rest.starts_with(symbol));
            let symbol = symbol.ok_or_else(|| error(Cause::UnknownSymbol))?;
            offset += symbol.len();
            TokenKind::Symbol(symbol)
        };
        output.push(Token { kind, column, from, to: offset });
    }
    Ok(output)
}

fn number_token(number: i64, unit: &str) -> Option<TokenKind> {
    match unit {
        "" => Some(TokenKind::Int(number)),
        "ms" => Some(TokenKind::Duration(number)),
        "s" => number.checked_mul(1000).map(TokenKind::Duration),
        _ => None,
    }
}
